//! The schemes without a ring: a table that derives the owners of the first keys, below the servers that store them.

use super::{CARDS_MAX, ROWS_MAX, State, tone};
use crate::blocks::cards::{count_badge, process_text};
use crate::blocks::control_nodes::{MASTER, servers};
use crate::blocks::numbers::index;
use crate::blocks::why::{node_text, number};
use crate::partitioning::placement::Scheme;
use crate::partitioning::placement::schemes::{self, Layout, MAGLEV_TABLE_SIZE, Owners};
use consistory_kernel::ProcessId;
use consistory_scene::diagram::{Block, Chip, Chips, Frame, Label, Table};
use consistory_scene::{Text, Tone};

/// The greatest number of keys that are shown.
const KEYS_SHOWN: u32 = 10;

pub(super) fn figure(state: &State<'_>) -> Block {
    let shown = state.world.config().keys.min(KEYS_SHOWN);
    let parts = [state.scheme_label(), derivation(state, shown)].into_iter().chain(state.sample_label(shown));
    let derivation = Block::list(parts).weight(0);
    if state.server_count() > CARDS_MAX {
        return Block::row([derivation.width(48), state.load_table()]);
    }
    let buckets = Block::row(servers(state.world.node_count()).map(|id| bucket(state, id, shown)));
    // Messages between the servers pass above them.
    Block::column([Block::processes([MASTER]), Block::message_room(1), buckets, derivation])
}

/// Returns a table with a column per key: what the scheme computes for it, and where it moves.
fn derivation(state: &State<'_>, shown: u32) -> Block {
    let (layout, previous) = (state.view.layout, state.change.from);
    let hash = |key| state.world.config().hash(key);
    let names = (0..shown).map(|key| Text::plain(state.key_name(key)));
    let mut table = Table::new("derivation", [Text::key("placement.diagram.key")].into_iter().chain(names));
    let mut row = |heading: Text, cell: &dyn Fn(u32) -> Chip| {
        table.push([Chip::from(heading)].into_iter().chain((0..shown).map(cell)));
    };
    let server = |id| Chip::new(process_text(id)).tone(tone(id));
    let old = |key: u32| state.change.owners[key as usize];
    let has_hashes = state.world.config().small_ring().is_some();
    if has_hashes {
        row(Text::key("placement.diagram.hash"), &|key| Chip::plain(hash(key)).bare());
    }
    let mut lines = 3;
    match layout.scheme {
        Scheme::Rendezvous => {
            lines = state.server_count().min(ROWS_MAX) + 1;
            for id in layout.members.nodes().take(ROWS_MAX.into()) {
                row(node_text("placement.diagram.score", id), &|key| {
                    let chip = Chip::plain(schemes::score(hash(key), id) / (u64::MAX / 1_000 + 1));
                    if state.owners(key).all.contains(id) { chip.tone(tone(id)).strong() } else { chip.bare() }
                });
            }
        }
        Scheme::Maglev => {
            row(Text::key("placement.diagram.slot"), &|key| Chip::plain(index(hash(key), MAGLEV_TABLE_SIZE)));
            if previous != layout {
                row(Text::key("placement.diagram.before"), &|key| server(old(key).first));
            }
        }
        _ => {
            let word =
                if layout.scheme == Scheme::Jump { "placement.diagram.jump" } else { "placement.diagram.modulo" };
            let cell =
                |of: Layout, owners: Owners| Chip::plain(bucket_number(of, owners.first)).tone(tone(owners.first));
            if previous.scheme == layout.scheme && previous.members != layout.members {
                row(count_badge(word, previous.members.count()), &|key| cell(previous, old(key)));
            }
            row(count_badge(word, layout.members.count()), &|key| cell(layout, state.owners(key)));
        }
    }
    if previous == layout {
        row(Text::key("placement.diagram.server"), &|key| server(state.owners(key).first));
    } else {
        row(Text::key("placement.diagram.moves_to"), &|key| match state.movement(key) {
            Some((_, to)) if state.holds(to, key) => server(to).solid(),
            Some((_, to)) => server(to).dashed(),
            None => Chip::plain("–").bare().tone(Tone::Muted),
        });
    }
    Block::of(table.elastic(1..1 + shown as usize)).height(lines + u16::from(has_hashes))
}

fn bucket_number(layout: Layout, id: ProcessId) -> usize {
    layout.members.nodes().take_while(|member| *member != id).count()
}

/// Returns a server with the shown keys that it stores, and the numbers that it gains and gives up. A key that belongs
/// elsewhere is dashed.
fn bucket(state: &State<'_>, id: ProcessId, shown: u32) -> Frame {
    let chip = |key: u32| {
        let chip = state.key_chip(key, Text::plain(state.key_name(key)));
        match state.movement(key) {
            _ if !state.owners(key).all.contains(id) => chip.dashed(),
            Some((_, to)) if to == id => chip.solid(),
            _ => chip.tone(tone(id)),
        }
    };
    let label = match state.view.layout.scheme {
        _ if !state.is_member(id) => Text::key("placement.diagram.outside"),
        Scheme::Modulo | Scheme::Jump => count_badge("placement.diagram.bucket", bucket_number(state.view.layout, id)),
        _ => Text::plain(""),
    };
    let keys = Chips::new(format!("keys/{}", id.0), (0..shown).filter(|key| state.holds(id, *key)).map(chip));
    let traffic = match state.change.traffic[id.index()] {
        [0, 0] => Text::plain(""),
        [gained, given] => {
            Text::key("placement.diagram.traffic").with("gained", number(gained)).with("given", number(given))
        }
    };
    let lines = [Label::new(label).into(), Block::of(keys).height(2), Label::new(traffic).into()];
    Frame::card(id, Block::list(lines).weight(0))
}
