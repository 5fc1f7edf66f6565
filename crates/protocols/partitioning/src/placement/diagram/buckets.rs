//! Draws the schemes without a ring. With many keys, each server gets a column whose height is its number of keys. With
//! few keys, a table shows how the scheme derives each key's owner.

use super::{CARDS_MAX, KEYS_MAX, KeyTraffic, ROWS_MAX, State, tone};
use crate::placement::Scheme;
use crate::placement::schemes::{self, Layout, MAGLEV_TABLE_SIZE, Owners};
use consistory_kernel::ProcessId;
use consistory_protocol_api::blocks::cards::{count_badge, process_text};
use consistory_protocol_api::blocks::control_nodes::{MASTER, servers};
use consistory_protocol_api::blocks::numbers::{index, saturating_u32};
use consistory_protocol_api::blocks::why::node_text;
use consistory_scene::diagram::{Amount, Block, Chip, Chips, Frame, Label, Priority, Table};
use consistory_scene::{Text, text};

/// The greatest number of keys that are shown.
const KEYS_SHOWN: usize = 8;

pub(super) fn figure(state: &State<'_>) -> Block {
    if state.world.config().keys > KEYS_MAX && state.server_count() <= CARDS_MAX {
        let row = |width| Block::row(servers(state.world.node_count()).map(|id| column(state, id).width(width)));
        return Block::column([
            Block::processes([MASTER]),
            Block::message_room(0),
            Block::either(row(12), row(7)),
            Label::large(state.summary()).into(),
        ]);
    }
    let shown = &sample(state);
    let sample =
        state.sample_label(u32::try_from(shown.len()).unwrap_or(0)).map(|label| label.priority(Priority::Legend));
    let parts = [state.scheme_label().priority(Priority::Detail), derivation(state, shown)].into_iter().chain(sample);
    let derivation = Block::list(parts).weight(0);
    if state.server_count() > CARDS_MAX {
        return Block::row([derivation.width(48), state.load_table()]);
    }
    let row = |is_narrow| Block::row(servers(state.world.node_count()).map(|id| bucket(state, id, shown, is_narrow)));
    let buckets = Block::either(row(false), row(true));
    // Messages between the servers pass above them.
    Block::column([Block::processes([MASTER]), Block::message_room(1), buckets, derivation])
}

/// Returns a server with its keys as a column, each in the colour of the server that had it before the last change.
fn column(state: &State<'_>, id: ProcessId) -> Block {
    // For each node, how many of this server's keys came from it.
    let mut origins = vec![0; state.world.node_count().into()];
    for key in state.world.node(id).into_iter().flat_map(|node| node.store().keys()) {
        let old = state.change.owners[key as usize];
        let origin = if old.all.contains(id) { id } else { old.first };
        origins[origin.index()] += 1;
    }
    let title = count_badge("placement.diagram.keys", state.loads[id.index()]);
    let fair_share =
        state.world.config().keys * state.view.layout.replicas / u32::from(state.change.from.members.count().max(1));
    let fullest = saturating_u32(state.loads.iter().copied().max().unwrap_or(0));
    let mut keys =
        Amount::new(format!("keys/{}", id.0), title.clone(), fullest.max(fair_share + fair_share / 4)).upright();
    for origin in [id].into_iter().chain(servers(state.world.node_count()).filter(|other| *other != id)) {
        keys = keys.solid(origins[origin.index()], tone(origin));
    }
    let count = Label::new(title).or_shorter(Text::plain(state.loads[id.index()].to_string())).tone(tone(id));
    Frame::card(id, Block::column([Block::of(keys).heights(7, 3), count.into()])).tone(tone(id)).into()
}

/// Returns the first keys that move and the first that stay, in about the ratio of all keys.
fn sample(state: &State<'_>) -> Vec<u32> {
    let count = state.world.config().keys;
    let moved = state.change.moved;
    let proportional = ((count as usize - moved) * KEYS_SHOWN).div_ceil(count.max(1) as usize);
    // If any key moves, at least one place is left for it.
    let staying = if moved > 0 { proportional.min(KEYS_SHOWN - 1) } else { proportional.min(KEYS_SHOWN) };
    let first = |moves: bool, most| (0..count).filter(move |key| state.movement(*key).is_some() == moves).take(most);
    let mut keys: Vec<u32> = first(false, staying).collect();
    keys.extend(first(true, (KEYS_SHOWN - keys.len()).min(moved)));
    if let Some(dropped) = state.dropped.filter(|key| !keys.contains(key)) {
        keys.pop();
        keys.push(dropped);
    }
    keys.sort_unstable();
    keys
}

/// Returns a table with a column per key: what the scheme computes for it, and where it moves.
fn derivation(state: &State<'_>, shown: &[u32]) -> Block {
    let layout = state.view.layout;
    let previous = state.change.from;
    let hash = |key| state.world.config().hash(key);
    let names = shown.iter().copied().map(|key| Text::plain(state.key_name(key)));
    let mut table = Table::new("derivation", [Text::key("placement.diagram.key")].into_iter().chain(names));
    let mut row = |heading: Text, cell: &dyn Fn(u32) -> Chip| {
        table.push([Chip::from(heading)].into_iter().chain(shown.iter().copied().map(cell)));
    };
    let server = |id| Chip::new(process_text(id)).tone(tone(id));
    let old = |key: u32| state.change.owners[key as usize];
    let has_hashes = state.world.config().small_ring().is_some();
    if has_hashes {
        row(Text::key("placement.diagram.hash"), &|key| Chip::plain(hash(key)).bare());
    } else if layout.scheme == Scheme::Modulo {
        // A hash has 20 digits, so show only its remainder by a multiple of both the old and the new number of buckets.
        let [old, new] = [previous, layout].map(|layout| u64::from(layout.members.count().max(1)));
        let modulus = if old == new { new * (new + 1) } else { new * old };
        row(count_badge("placement.diagram.modulo", modulus), &|key| Chip::plain(hash(key) % modulus).bare());
    }
    let mut lines = 3;
    match layout.scheme {
        Scheme::Rendezvous => {
            lines = state.server_count().min(ROWS_MAX) + 1;
            for id in layout.members.nodes().take(ROWS_MAX.into()) {
                row(node_text("placement.diagram.score", id), &|key| {
                    // The score is scaled down to three digits.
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
            let cell = |layout: Layout, owners: Owners| {
                Chip::plain(bucket_number(layout, owners.first)).tone(tone(owners.first))
            };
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
            None => Chip::from(Text::key("placement.diagram.stays")).or_shorter(Text::plain("–")).faint(),
        });
    }
    let has_hash_row = has_hashes || layout.scheme == Scheme::Modulo;
    Block::of(table.elastic(1..1 + shown.len())).height(lines + u16::from(has_hash_row))
}

fn bucket_number(layout: Layout, id: ProcessId) -> usize {
    layout.members.nodes().take_while(|member| *member != id).count()
}

/// Returns a server's card with those of the `shown` keys that it stores, and how many keys it gains and gives up. A
/// key that belongs elsewhere is dashed.
fn bucket(state: &State<'_>, id: ProcessId, shown: &[u32], is_narrow: bool) -> Block {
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
    let stored = shown.iter().copied().filter(|key| state.holds(id, *key)).map(chip);
    let lacking = state.dropped.filter(|key| state.owners(*key).first == id);
    let lacking = lacking.map(|key| state.key_chip(key, Text::plain(state.key_name(key))).missing());
    let keys = Chips::new(format!("keys/{}", id.0), stored.chain(lacking));
    let traffic = match state.change.traffic[id.index()] {
        KeyTraffic { gained: 0, given: 0 } => Text::plain(""),
        KeyTraffic { gained, given } => text!("placement.diagram.traffic", gained, given),
    };
    let label_lines = if is_narrow { 2 } else { 1 };
    let [label, traffic] = [label, traffic].map(|text| Block::of(Label::new(text)).height(label_lines));
    let keys = Block::of(keys).height(2).or_abridged(Block::space(0, 0));
    let frame = Block::of(Frame::card(id, Block::list([label, keys, traffic]).weight(0)));
    if is_narrow { frame.width(7) } else { frame }
}
