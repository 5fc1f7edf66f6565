//! The diagram of data synchronisation: each replica's Merkle tree or table, and what the exchange has cost.
//!
//! `merkle` draws a tree comparison, and `tables` draws a full or delta transfer.

mod merkle;
mod tables;

use super::node::{Message, MonitorEvent, Selection};
use super::table::{Entry, Table};
use super::view::short;
use super::{DataSync, Method, properties};
use crate::api::diagram::DiagramContext;
use crate::blocks::labels::plain_list;
use crate::blocks::versions::Version;
use crate::blocks::why::{node_text, nodes, number};
use consistory_kernel::{ProcessId, Violation, World};
use consistory_scene::diagram::{Alert, Block, CardDetail, Chip, Diagram, Frame, Priority};
use consistory_scene::{Arg, Text, Tone};
use merkle::Comparison;

/// The greatest number of replicas that each have a frame. In a larger cluster only two of them do.
const FRAMES_MAX: u16 = 3;
/// The lines that a frame reserves.
const LINES: u16 = 8;
/// The width of a frame's columns, and of the gap in which messages travel between two frames, in digits.
const COLUMN_WIDTH: u16 = 9;
const GAP_WIDTH: u16 = 13;

pub(super) fn diagram(cx: &DiagramContext<'_, DataSync>) -> Diagram {
    let world = cx.world;
    let (root, note) = if world.config().method == Method::Tree {
        let comparison = Comparison::latest(world);
        let tree = |id, columns| comparison.tree(id, columns).into();
        (arrange(world, comparison.pair, &tree, comparison.transfers().into(), comparison.cost()), comparison.note())
    } else {
        let first = cx.selected.unwrap_or(ProcessId(0));
        let pair = [first, ProcessId((first.0 + 1) % world.node_count())];
        let differing = tables::differing(world);
        let table = |id, _| tables::table(world, id, &differing).into();
        (arrange(world, pair, &table, Block::space(0, 0), tables::cost(world)), tables::note(world, differing.len()))
    };
    let (note, tone) = damage(world).map_or((note, Tone::Neutral), |damage| (damage, Tone::Bad));
    Diagram::new(root).cards(CardDetail::Heading).toned_note(note, tone)
}

/// Places the replicas side by side above the clients and the cost. `content` draws a replica in a number of columns.
fn arrange(
    world: &World<DataSync>,
    pair: [ProcessId; 2],
    content: &dyn Fn(ProcessId, u16) -> Block,
    between: Block,
    cost: Block,
) -> Block {
    let count = world.node_count();
    let frame = |id: ProcessId, columns: u16| {
        // Three tables take two rows on a phone.
        let least = if count == FRAMES_MAX && world.config().method != Method::Tree { LINES / 2 } else { LINES };
        let content = content(id, columns).width(columns * COLUMN_WIDTH + 2).heights(LINES, least);
        Block::of(if count <= FRAMES_MAX {
            Frame::card(id, content)
        } else {
            Frame::titled(format!("replica/{}", id.0), node_text("data-sync.diagram.replica", id), content)
        })
    };
    let shown =
        if count <= FRAMES_MAX { nodes(world).collect() } else { vec![pair[0].min(pair[1]), pair[0].max(pair[1])] };
    let row = |columns| Block::row(shown.iter().map(|id| frame(*id, columns)));
    let wide = match shown[..] {
        [left, right] => Block::row([frame(left, 4), between.width(GAP_WIDTH).height(1).weight(0), frame(right, 4)]),
        _ => Block::column([Block::message_room(0), row(3)]),
    };
    let cards = (count > FRAMES_MAX).then(|| Block::processes(nodes(world)));
    let footer = Block::row([Block::clients(), cost.width(42).priority(Priority::Detail)]);
    Block::column(
        cards.into_iter().chain([Block::either(wide, Block::column([Block::message_room(0), row(2)])), footer]),
    )
}

/// Returns the key of the chip that shows a replica's entry.
fn entry_key(id: ProcessId, index: u32) -> String {
    format!("entry/{}/{index}", id.0)
}

fn stored(table: &Table, index: u32) -> Option<&Entry> {
    table.entries.get(&index).map(|(_, entry)| &**entry).filter(|entry| !entry.versions.0.is_empty())
}

/// Returns the content of a replica's entry as a chip without a box.
fn entry_chip(id: ProcessId, table: &Table, index: u32, differs: bool) -> Chip {
    let entry = stored(table, index);
    let text = match entry {
        Some(entry) => Text::plain(entry.versions.text()),
        None if table.pending_repairs.contains_key(&index) => Text::key("data-sync.diagram.discarded"),
        None => Text::key("data-sync.diagram.empty"),
    };
    let chip = Chip::from(text).key(entry_key(id, index));
    match entry {
        Some(entry) if !entry.is_intact() => {
            chip.tone(Tone::Bad).strong().title(Text::key("data-sync.diagram.bad_checksum"))
        }
        _ if differs => chip.tone(Tone::Warning).strong(),
        Some(_) => chip,
        None => chip.tone(Tone::Muted),
    }
}

/// Describes a corrupt or discarded entry, if there is one.
fn damage(world: &World<DataSync>) -> Option<Text> {
    nodes(world).find_map(|id| {
        let table = world.disk(id)?;
        let corrupt = table.non_empty().find(|entry| !entry.is_intact());
        let corrupt = corrupt.map(|entry| ("data-sync.diagram.corrupt", entry.index));
        let discarded = table.pending_repairs.keys().find(|index| stored(table, **index).is_none());
        let (key, index) = corrupt.or(discarded.map(|index| ("data-sync.diagram.repairing", *index)))?;
        Some(node_text(key, id).with("entry", number(index)))
    })
}

pub(super) fn message_label(message: &Message) -> Text {
    let counted = |key, count: usize| Text::key(key).with("count", number(count));
    let one = |index: u32| Text::key("data-sync.diagram.request_one").with("entry", number(index));
    match message {
        Message::Hashes(hashes, _) => match hashes[..] {
            [(_, root)] => Text::key("data-sync.diagram.root").with("hash", Arg::Plain(short(root))),
            _ => counted("data-sync.diagram.hashes", hashes.len()),
        },
        Message::Request(Selection::All) => Text::key("data-sync.diagram.request_all"),
        Message::Request(Selection::Since(change)) => {
            Text::key("data-sync.diagram.request_since").with("change", number(*change))
        }
        Message::Request(Selection::Repair(index, _)) => one(*index),
        Message::Request(Selection::Indices(indices)) => match indices[..] {
            [index] => one(index),
            _ => counted("data-sync.diagram.request_many", indices.len()),
        },
        Message::Entries(batch, _) => match &batch.entries()[..] {
            [entry] if (1..=2).contains(&entry.versions.0.len()) => plain_list(entry.versions.assignments()),
            [entry] => Text::key("data-sync.diagram.entry").with("entry", number(entry.index)),
            entries => counted("data-sync.diagram.entries", entries.len()),
        },
        Message::Ack(change) => Text::key("data-sync.diagram.ack").with("change", number(*change)),
    }
}

pub(super) fn violation(world: &World<DataSync>, violation: &Violation) -> Option<Alert> {
    let (id, monitor) = (*violation.nodes.first()?, world.monitor());
    let write = |version: &Version| Arg::Plain(format!("{}={}", version.key, version.value));
    let (sentence, index) = match violation.property {
        properties::NO_CORRUPTION => world.node(id)?.monitor_events.0.iter().find_map(|event| {
            let (MonitorEvent::Merged(entry) | MonitorEvent::Served(entry)) = event else { return None };
            entry.versions.0.iter().find_map(|version| {
                let written = monitor.written.get(version.writer, version.number).filter(|other| *other != version)?;
                let sentence = node_text("data-sync.diagram.never_written", id).with("stored", write(version));
                Some((sentence.with("written", write(written)), entry.index))
            })
        })?,
        properties::NO_LOST_UPDATE => {
            monitor.expected.iter().filter(|((_, holder), _)| *holder == id).find_map(|((index, _), expected)| {
                let kept = world.disk(id)?.entry(*index).versions;
                let lost = expected.0.iter().find(|version| !kept.covers(version))?;
                Some((node_text("data-sync.diagram.overwritten", id).with("lost", write(lost)), *index))
            })?
        }
        _ => return None,
    };
    Some(Alert::new(sentence).marking([entry_key(id, index)]))
}
