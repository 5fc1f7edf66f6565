//! Renders the replicas, the visited part of the Merkle tree, and the transfer costs.

use super::node::{Message, Node, Selection};
use super::properties::TreeComparison;
use super::table::{Table, TableEntry};
use super::{DataSync, diagram, why};
use crate::multi_value;
use consistory_kernel::{Map, ProcessId, World};
use consistory_protocol_api::blocks::cards::{arc, field, first_entries, plain_card, word_field};
use consistory_protocol_api::blocks::replica_table;
use consistory_protocol_api::blocks::versions::Version;
use consistory_protocol_api::capabilities::Narration;
use consistory_protocol_api::steps::Goal;
use consistory_protocol_api::{Render, forward};
use consistory_scene::{Board, Card, Cell, Emphasis, Field, LineStyle, Plot, Strip, Text, Tone, Widget, text};

impl Render for DataSync {
    const NARRATION: Narration<Self> =
        Narration { data: why::data, goal: Some(Goal::convergence("agreement")), ..Narration::DECISIONS };
    const BOARD_TITLE: Option<&'static str> = replica_table::TITLE;

    fn card(world: &World<Self>, id: ProcessId, node: &Node) -> Card {
        let root = node.table.hash_of(1, world.config().entries.next_power_of_two());
        let (role, emphasis) = if node.table.pending_repairs.is_empty() {
            ("data-sync.role.peer", Emphasis::Plain)
        } else {
            ("data-sync.role.mending", Emphasis::Tentative)
        };
        let filled = format!("{}/{}", node.table.non_empty().count(), world.config().entries);
        Card {
            tone: Tone::epoch(root),
            badge: if root == 0 { Text::key("data-sync.diagram.empty") } else { Text::plain(short(root)) },
            timer: world.timers(id).first().map(|armed| arc("data-sync.timer", armed)),
            strip: Self::stored(&node.table),
            fields: vec![field("data-sync.field.filled", filled)],
            ..plain_card(world, id, role, emphasis)
        }
    }

    fn stored(disk: &Table) -> Option<Strip> {
        Some(Strip::set("data-sync.cells", versions(disk).into_iter().map(cell)))
    }

    forward!(diagram::{diagram, violation});
    forward!(message_label => |_, message| diagram::message_label(message));

    fn node_fields(world: &World<Self>, id: ProcessId, node: &Node) -> Vec<Field> {
        let versions = node.table.non_empty().flat_map(|entry| &entry.versions.0);
        let mut fields = Self::card(world, id, node).fields;
        fields.push(field("data-sync.field.entries", multi_value::list(versions)));
        fields
    }

    fn message_fields(message: &Message) -> Vec<Field> {
        let entries = |text: String| field("data-sync.field.entries", text);
        vec![match message {
            Message::Request(Selection::All) => word_field("data-sync.field.entries", "data-sync.says.all"),
            Message::Request(Selection::Since(change)) | Message::Ack(change) => {
                field("data-sync.field.change", change)
            }
            Message::Request(Selection::Indices(indices)) => entries(first_entries(indices.iter().map(u32::to_string))),
            Message::Request(Selection::Repair(index, _)) => entries(index.to_string()),
            Message::Entries(encoded, _) => {
                entries(first_entries(encoded.entries().iter().map(|entry| entry.versions.text())))
            }
            Message::Hashes(hashes, _) => {
                field("data-sync.field.hashes", first_entries(hashes.iter().map(|(_, hash)| short(*hash))))
            }
        }]
    }

    fn board(world: &World<Self>) -> Option<Board> {
        let mut board = replica_table::board("data-sync.cells", world.node_count(), &|id| {
            world.disk(id).into_iter().flat_map(versions).map(|held| (held.1.key, cell(held))).collect()
        });
        let monitor = world.monitor();
        let comparison = monitor.comparison.0.as_ref();
        board.exhibits.extend(comparison.map(|comparison| Widget::Plot(tree(comparison, world.config().entries))));
        board.exhibits.push(Widget::Figures(vec![
            field("data-sync.says.compared", monitor.hashes.0),
            field("data-sync.says.sent", monitor.entries.0),
            field("data-sync.says.bytes", world.counters().bytes),
        ]));
        Some(board)
    }
}

pub(super) fn short(hash: u64) -> String {
    format!("#{:04x}", hash >> 48)
}

fn versions(table: &Table) -> Vec<(&TableEntry, &Version)> {
    table.non_empty().flat_map(|entry| entry.versions.0.iter().map(move |version| (entry, version))).collect()
}

fn cell((entry, version): (&TableEntry, &Version)) -> Cell {
    let cell = multi_value::cell(version, "data-sync.version");
    if entry.is_intact() { cell } else { Cell { tone: Tone::Bad, ..cell.uncommitted() } }
}

/// Plots the visited tree nodes. In a sparse tree each level shifts one step left or right, which keeps a deep path
/// readable. In a dense tree each node is placed above its entries.
fn tree(TreeComparison { pair, branches, .. }: &TreeComparison, entries: u32) -> Plot {
    let depth = entries.next_power_of_two().ilog2();
    let found = branches.iter().filter(|(branch, differs)| **differs && branch.ilog2() == depth).count();
    let ([node, other], hashes) = (*pair, branches.len());
    let mut plot = Plot::new(text!("data-sync.says.tree", node, other, hashes, found, total = entries));
    let mut across = Map::<u32, u64>::new();
    let mut last = (u32::MAX, 0);
    for &branch in branches.keys() {
        let preferred =
            across.get(&(branch / 2)).map_or(u64::from(depth), |above| above + 2 * u64::from(branch % 2) - 1);
        last = (branch.ilog2(), if last.0 == branch.ilog2() { preferred.max(last.1 + 2) } else { preferred });
        across.insert(branch, last.1);
    }
    let is_sparse = branches.len() < 100;
    let width = across.values().copied().fold(2 * u64::from(depth), u64::max);
    let height = |level: u32| Plot::SIDE * u64::from(level) / u64::from(depth);
    let at = |branch: u32| {
        let slots = 2_u64 << branch.ilog2();
        let (index, total) =
            if is_sparse { (across[&branch], width) } else { (2 * u64::from(branch) + 1 - slots, slots) };
        (Plot::SIDE * index / total, height(branch.ilog2()))
    };
    for (&branch, &differs) in branches.iter().rev() {
        let tone = if differs { Tone::Warning } else { Tone::Muted };
        let style = if differs && is_sparse { LineStyle::Thick } else { LineStyle::Thin };
        plot.line(style, tone, &[at((branch / 2).max(1)), at(branch)]);
        if is_sparse {
            plot.line(LineStyle::Dots, tone, &[at(branch)]);
        }
        if differs && branch.ilog2() == depth && found <= 3 {
            plot.columns.push((at(branch).0, Text::plain((branch - (1 << depth)).to_string())));
        }
    }
    let row = |level| (height(level), Text::plain((1_u32 << (depth - level)).to_string()));
    plot.rows = (0..=depth).rev().step_by(2).map(row).collect();
    plot
}
