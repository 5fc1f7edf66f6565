//! What a replica sends without a Merkle tree: its whole table, or its log of changes.

use super::{LINES, entry_chip, stored};
use crate::blocks::why::{names, nodes, number};
use crate::convergence::data_sync::table::Table;
use crate::convergence::data_sync::{DataSync, Method};
use consistory_kernel::{ProcessId, Set, World};
use consistory_scene::diagram::{self, Block, Chip};
use consistory_scene::{Text, Tone};

/// The number of entries that a frame lists. Its other lines hold the headings and the count of the rest.
const LISTED_MAX: usize = LINES as usize - 2;

/// Returns the indices that any replica has written.
fn written(world: &World<DataSync>) -> Set<u32> {
    nodes(world).filter_map(|id| world.disk(id)).flat_map(Table::non_empty).map(|entry| entry.index).collect()
}

/// Returns the indices at which the replicas do not all have the same entry.
pub(super) fn differing(world: &World<DataSync>) -> Set<u32> {
    let tables: Vec<&Table> = nodes(world).filter_map(|id| world.disk(id)).collect();
    let differs = |index: &u32| tables.windows(2).any(|pair| stored(pair[0], *index) != stored(pair[1], *index));
    written(world).into_iter().filter(differs).collect()
}

pub(super) fn table(world: &World<DataSync>, id: ProcessId, differing: &Set<u32>) -> diagram::Table {
    let key = format!("table/{}", id.0);
    match world.disk(id) {
        Some(table) if world.config().method == Method::Delta => changes(world, key, id, table, differing),
        Some(table) => entries(world, key, id, table, differing),
        None => diagram::Table::new(key, []),
    }
}

/// Lists the same entries for every replica: by preference those that differ, then those that are not empty.
fn entries(world: &World<DataSync>, key: String, id: ProcessId, table: &Table, differing: &Set<u32>) -> diagram::Table {
    let (size, mut listed) = (world.config().entries, Set::new());
    for index in differing.iter().copied().chain(written(world)).chain(0..size) {
        if listed.len() == LISTED_MAX {
            break;
        }
        listed.insert(index);
    }
    let mut rows = diagram::Table::new(key, ["data-sync.diagram.index", "data-sync.diagram.value"].map(Text::key));
    for index in &listed {
        let differs = differing.contains(index);
        let sign = if differs { Chip::plain("≠").tone(Tone::Warning) } else { Chip::plain("=").tone(Tone::Good) };
        rows.push([Chip::plain(index).bare(), entry_chip(id, table, *index, differs), sign.bare()]);
        rows.highlight_last(differs.then_some(Tone::Warning));
    }
    push_rest(&mut rows, size as usize - listed.len());
    rows
}

/// Lists a replica's latest changes, each with the peers that have not acknowledged it.
fn changes(world: &World<DataSync>, key: String, id: ProcessId, table: &Table, differing: &Set<u32>) -> diagram::Table {
    let headings = ["data-sync.diagram.change", "data-sync.diagram.value", "data-sync.diagram.unacked"];
    let mut rows = diagram::Table::new(key, headings.map(Text::key));
    let mut log: Vec<(u32, u32)> = table.entries.iter().map(|(index, (change, _))| (*change, *index)).collect();
    log.sort_unstable();
    let older = log.len().saturating_sub(LISTED_MAX);
    push_rest(&mut rows, older);
    let acked = |peer: ProcessId| world.node(id).map_or(0, |node| node.acked_up_to[peer.index()]);
    for &(change, index) in &log[older..] {
        let peers: Vec<ProcessId> = nodes(world).filter(|peer| *peer != id && acked(*peer) < change).collect();
        let pending = match peers.len() {
            0 => Chip::plain("✓").bare().tone(Tone::Good).title(Text::key("data-sync.diagram.acknowledged")),
            1 | 2 => Chip::new(Text::key("plain").with("text", names(world, &peers))).dashed(),
            count => Chip::new(Text::key("data-sync.diagram.peers").with("count", number(count))).dashed(),
        };
        rows.push([Chip::plain(change).bare(), entry_chip(id, table, index, differing.contains(&index)), pending]);
    }
    rows.when_empty(Text::key("data-sync.diagram.no_changes"))
}

fn push_rest(rows: &mut diagram::Table, count: usize) {
    if count > 0 {
        let rest = Text::key("data-sync.diagram.rest").with("count", number(count));
        rows.push([Chip::plain("⋮").bare().tone(Tone::Muted), Chip::from(rest).tone(Tone::Muted)]);
    }
}

/// Lists the totals of the run.
pub(super) fn cost(world: &World<DataSync>) -> Block {
    let mut table = diagram::Table::new("cost", []);
    for (name, count) in [
        ("data-sync.diagram.total_sent", world.monitor().entries.0),
        ("data-sync.diagram.total_bytes", world.counters().bytes),
    ] {
        let count = Chip::from(Text::key("plain").with("text", number(count))).strong();
        table.push([Chip::from(Text::key(name)).tone(Tone::Muted), count]);
    }
    table.into()
}

pub(super) fn note(world: &World<DataSync>, differing: usize) -> Text {
    let key = match world.config().method {
        _ if world.node_count() == 1 => "data-sync.diagram.alone",
        Method::Delta => "data-sync.diagram.delta",
        Method::Full | Method::Tree => "data-sync.diagram.full",
    };
    Text::key(key).with("count", number(differing)).with("total", number(world.config().entries))
}
