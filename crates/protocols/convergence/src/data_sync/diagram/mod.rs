//! The diagram of data synchronisation: each replica's Merkle tree or table, and what the exchange has cost.
//!
//! `merkle` draws a tree comparison, and `tables` draws a full or delta transfer.

mod merkle;
mod tables;

use super::node::{HEADER_BYTES, Message, MonitorEvent, Selection};
use super::table::{Table, TableEntry};
use super::view::short as short_hash;
use super::{DataSync, Direction, Method, properties, wire};
use crate::crdt::NARROW_CARD;
use consistory_kernel::{ProcessId, Violation, World};
use consistory_protocol_api::blocks::conflict::{Contradiction, fact, stated};
use consistory_protocol_api::blocks::labels::{plain_list, shortened};
use consistory_protocol_api::blocks::versions::{Version, Versions};
use consistory_protocol_api::blocks::why::{node_text, nodes, number};
use consistory_protocol_api::diagram::DiagramContext;
use consistory_protocol_api::internal::overlay_diagram::in_flight;
use consistory_scene::diagram::{Alert, Amount, Block, CardDetail, Chip, Diagram, Frame, Label};
use consistory_scene::{Arg, Text, Tone, text};
use merkle::Comparison;

/// The colour of what differs between replicas.
const DIFFERS: Tone = Tone::Warning;
/// The colour of what is sent. This protocol has no epochs; `Tone::Epoch` only selects a colour.
const SENT: Tone = Tone::Epoch(1);
/// The number of characters that the narrowest tile has room for.
const SHORT_LENGTH: usize = 4;
/// The number of characters that the narrowest tile shows before an ellipsis.
const LENGTH_BEFORE_ELLIPSIS: usize = SHORT_LENGTH - 2;
/// The width of a card's content in digits, if there are at most two replicas.
const WIDE_CARD: u16 = 42;
/// The number of lines that a card reserves. It is the same for all methods, so that runs shown side by side look
/// alike.
const LINES: u16 = 5;
/// The number of lines that a card reserves when room is short.
const LINES_MIN: u16 = 4;
/// Replaces [`LINES_MIN`] if more than two replicas show tables instead of trees.
const MANY_TABLES_LINES_MIN: u16 = LINES_MIN - 1;
/// A message larger than this many bytes shows only the number of its hashes or entries.
const PAYLOAD_BYTES_MAX: u32 = 220;
/// The length of the longer cost bar. An [`Amount`] is drawn as a row of units. This number is high enough that the row
/// looks like a continuous bar.
const BAR_UNITS: u32 = 10_000;
/// The width of a cost bar's label, in digits.
const BAR_LABEL_WIDTH: u16 = 24;
/// The least width of a cost bar, in digits.
const BAR_WIDTH_MIN: u16 = 5;
/// The weight of a block that takes none of the spare space in its row or column.
const NO_SPARE_SPACE: u16 = 0;

pub(super) fn diagram(cx: &DiagramContext<'_, DataSync>) -> Diagram {
    let world = cx.world;
    let diagram = if world.config().method == Method::Tree {
        let comparison = Comparison::latest(cx);
        arrange(world, &|id, table| comparison.tree(id, table), comparison.bytes()).note(comparison.note())
    } else {
        let differing = tables::differing(world);
        arrange(world, &|id, table| tables::entries(world, id, table, &differing), world.counters().bytes)
            .note(tables::note(world, differing.len()))
    };
    match damage(world) {
        Some(damage) => diagram.toned_note(damage, Tone::Bad),
        None => diagram,
    }
}

/// Places the replicas above the cost bars. `content` draws a replica's table, and `sent` is the number of bytes sent.
fn arrange(world: &World<DataSync>, content: &dyn Fn(ProcessId, &Table) -> Block, sent: u64) -> Diagram {
    let width = if world.node_count() <= 2 { WIDE_CARD } else { NARROW_CARD };
    let has_many_tables = world.node_count() > 2 && world.config().method != Method::Tree;
    let lines_min = if has_many_tables { MANY_TABLES_LINES_MIN } else { LINES_MIN };
    let frame = |id| {
        Frame::card(id, content(id, world.disk(id).unwrap_or(&Table::default())).heights(LINES, lines_min).width(width))
    };
    let replicas = Block::peers(nodes(world).map(frame));
    let small = in_flight(world).filter(|(_, message)| message.size() <= PAYLOAD_BYTES_MAX);
    let routine = in_flight(world)
        .filter(|(_, message)| matches!(message, Message::Ack(_) | Message::Request(Selection::Since(_))));
    Diagram::new(Block::column([replicas, cost(world, sent)]))
        .cards(CardDetail::Name)
        .without_badges()
        .payloads(small.map(|(flight, message)| (flight.id, carried(message))))
        .receding(routine.map(|(flight, _)| flight.id))
}

/// Returns the tiles that are drawn on a message in flight.
fn carried(message: &Message) -> Vec<Chip> {
    match message {
        Message::Hashes(hashes, _) => {
            hashes.iter().map(|(_, hash)| merkle::hash_chip(*hash, "", SENT).solid()).collect()
        }
        Message::Entries(batch, _) => batch.entries().iter().map(|entry| content_tile(entry, SENT).solid()).collect(),
        Message::Request(_) | Message::Ack(_) => Vec::new(),
    }
}

/// Returns the number of bytes that an uncompressed transfer of the largest table would take. If the replicas
/// synchronise in both directions, the table counts twice.
fn full_transfer_bytes(world: &World<DataSync>) -> u64 {
    let config = world.config();
    let empty_entry_bytes = wire::size(&Versions::default());
    let content_bytes =
        |table: &Table| table.non_empty().map(|entry| wire::size(&entry.versions) - empty_entry_bytes).sum::<usize>();
    let largest = nodes(world).filter_map(|id| world.disk(id)).max_by_key(|table| table.non_empty().count());
    let header_bytes = HEADER_BYTES * config.entries.div_ceil(config.batch) as usize;
    let copies = if config.direction == Direction::Both { 2 } else { 1 };
    let table_bytes = header_bytes + empty_entry_bytes * config.entries as usize + largest.map_or(0, content_bytes);
    copies * table_bytes as u64
}

/// Draws two bars: the `sent` bytes, and the bytes that a full transfer would take.
fn cost(world: &World<DataSync>, sent: u64) -> Block {
    let full = full_transfer_bytes(world);
    let longer_bar_bytes = full.max(sent);
    let units =
        |bytes: u64| u32::try_from((bytes * u64::from(BAR_UNITS)).div_ceil(longer_bar_bytes)).unwrap_or(BAR_UNITS);

    let is_tree = world.config().method == Method::Tree;
    let sent_key = if is_tree { "data-sync.diagram.sent" } else { "data-sync.diagram.total_sent" };
    let sent_text = text!(sent_key, count = number(sent));
    let sent_bar = Amount::new("cost/sent", sent_text.clone(), BAR_UNITS).solid(units(sent), SENT);

    let full_text = text!("data-sync.diagram.full_transfer", count = number(full));
    let full_bar = Amount::new("cost/copy", full_text.clone(), BAR_UNITS).pending(units(full), Tone::Muted);

    Block::list([labelled_bar(sent_text, SENT, sent_bar), labelled_bar(full_text, Tone::Muted, full_bar)])
        .weight(NO_SPARE_SPACE)
}

/// Puts a label beside a bar.
fn labelled_bar(text: Text, tone: Tone, bar: Amount) -> Block {
    let label = Block::of(Label::heading(text).tone(tone)).width(BAR_LABEL_WIDTH).weight(NO_SPARE_SPACE);
    let parts = [label, Block::of(bar).width(BAR_WIDTH_MIN)];
    let side_by_side = Block::row(parts.clone());
    let stacked = Block::list(parts);
    // When room is short, the diagram is first abridged and then made slim. In the abridged diagram, the bar goes below
    // its label and gets the full width. In the slim diagram, the two are side by side again.
    side_by_side.clone().or_abridged(stacked).or_slim(side_by_side)
}

/// Returns the key of the tile that shows a replica's entry.
fn entry_key(id: ProcessId, index: u32) -> String {
    format!("entry/{}/{index}", id.0)
}

/// Returns a table's entry, unless it is empty.
fn stored(table: &Table, index: u32) -> Option<&TableEntry> {
    let (_last_change, entry) = table.entries.get(&index)?;
    if entry.versions.0.is_empty() { None } else { Some(entry) }
}

/// Returns a tile with an entry's values. The tile is red if the entry fails its checksum.
fn content_tile(entry: &TableEntry, tone: Tone) -> Chip {
    let text = entry.versions.text();
    // Copies of an entry differ in their latest write, so a narrow tile shows that write. The tile tries "x=1" first,
    // then "1", and finally the start of the full text. A plus sign, as in "+x=1", means that there are more writes.
    let more = if entry.versions.assignments().count() > 1 { "+" } else { "" };
    let latest = entry.versions.0.iter().max_by_key(|version| version.time);
    let forms = latest.map(|latest| [format!("{more}{}={}", latest.key, latest.value), latest.value.to_string()]);
    let fitting_form = forms.and_then(|forms| forms.into_iter().find(|form| form.len() <= SHORT_LENGTH));
    let short = fitting_form.unwrap_or_else(|| shortened(&text, LENGTH_BEFORE_ELLIPSIS));
    let tile = Chip::plain(&text).or_shorter(Text::plain(short));
    let bad_checksum = Text::key("data-sync.diagram.bad_checksum");
    if entry.is_intact() { tile.tone(tone) } else { tile.tone(Tone::Bad).title(bad_checksum) }
}

/// Returns the tile for a replica's entry. The tile has a solid colour if the entry is highlighted or corrupt.
fn entry_tile(id: ProcessId, table: &Table, index: u32, highlight: Option<Tone>) -> Chip {
    let tone = highlight.unwrap_or(Tone::Muted);
    let absent = |key, tone| Chip::new(Text::key(key)).tone(tone).or_shorter(Text::plain("∅"));
    let tile = match stored(table, index) {
        Some(entry) if highlight.is_some() || !entry.is_intact() => content_tile(entry, tone).solid(),
        Some(entry) => content_tile(entry, Tone::Neutral),
        None if table.pending_repairs.contains_key(&index) => absent("data-sync.diagram.discarded", Tone::Bad),
        None => absent("data-sync.diagram.empty", tone),
    };
    tile.key(entry_key(id, index))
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
    let counted = |key, count: usize| text!(key, count);
    let request_one = |entry: u32| text!("data-sync.diagram.request_one", entry);
    match message {
        Message::Hashes(hashes, _) => match hashes[..] {
            [(_, root)] => text!("data-sync.diagram.root", hash = short_hash(root)),
            _ => counted("data-sync.diagram.hashes", hashes.len()),
        },
        Message::Request(Selection::All) => Text::key("data-sync.diagram.request_all"),
        Message::Request(Selection::Since(change)) => text!("data-sync.diagram.request_since", change),
        Message::Request(Selection::Repair(index, _)) => request_one(*index),
        Message::Request(Selection::Indices(indices)) => match indices[..] {
            [index] => request_one(index),
            _ => counted("data-sync.diagram.request_many", indices.len()),
        },
        Message::Entries(batch, _) => match &batch.entries()[..] {
            // A label has room to spell out one or two versions.
            [entry] if (1..=2).contains(&entry.versions.0.len()) => plain_list(entry.versions.assignments()),
            [entry] => text!("data-sync.diagram.entry", entry = number(entry.index)),
            entries => counted("data-sync.diagram.entries", entries.len()),
        },
        Message::Ack(change) => text!("data-sync.diagram.ack", change = number(*change)),
    }
}

pub(super) fn violation(world: &World<DataSync>, violation: &Violation) -> Option<Alert> {
    let id = *violation.nodes.first()?;
    let monitor = world.monitor();
    let write = |version: &Version| Arg::Plain(format!("{}={}", version.key, version.value));
    let alert = |sentence, index| Alert::new(sentence).marking([entry_key(id, index)]);
    match violation.property {
        properties::NO_CORRUPTION => world.node(id)?.monitor_events.0.iter().find_map(|event| {
            let (MonitorEvent::Merged(entry) | MonitorEvent::Served(entry)) = event else { return None };
            entry.versions.0.iter().find_map(|version| {
                // A version is corrupt if it differs from what its writer wrote.
                let written = monitor.written.get(version.writer, version.number)?;
                if written == version {
                    return None;
                }
                let sentence = node_text("data-sync.diagram.never_written", id).with("stored", write(version));
                Some(alert(sentence.with("written", write(written)), entry.index).between(
                    "data-sync.conflict.corrupt",
                    stated("data-sync.conflict.written", "written"),
                    stated("conflict.log.at", "stored"),
                ))
            })
        }),
        properties::NO_LOST_UPDATE => {
            let mut expected_here = monitor.expected.iter().filter(|((_, holder), _)| *holder == id);
            expected_here.find_map(|((index, _), expected)| {
                let remaining = world.disk(id)?.entry(*index).versions;
                let lost = expected.0.iter().find(|version| !remaining.covers(version))?;
                Some(alert(node_text("data-sync.diagram.overwritten", id).with("lost", write(lost)), *index).between(
                    "data-sync.conflict.overwritten",
                    stated("conflict.before", "lost"),
                    fact("conflict.after", Arg::Plain(remaining.text())),
                ))
            })
        }
        _ => None,
    }
}
