//! ABD's diagram: each replica's value and tag, the quorum of the last query, and the write quorum that it must meet.

use super::message::{Cause, Message, Round, Tag, Version};
use super::mutants::Mutant;
use super::view::{tag, tag_text, tone, value_text, version_text};
use super::{Abd, properties};
use crate::api::diagram::{DiagramContext, PastNote};
use crate::blocks::kv::Key;
use crate::blocks::labels::{named, plain_label};
use crate::blocks::quorum_diagram::{self, Freshness, Phase, Trace, key_of, nested};
use crate::blocks::why::{has_mutant, names, node_text, nodes, number};
use consistory_kernel::{NodeSet, Payload, ProcessId, Violation, World};
use consistory_scene::diagram::{Alert, Block, Chip, Chips, Diagram, Frame, Label, Priority};
use consistory_scene::{Arg, Text, Tone};

/// The notes that start a query phase, a write's update phase, and a read's write-back.
const QUERIES: &[&str] = &["abd.read.begun", "abd.write.begun"];
const WRITES: &[&str] = &["abd.write.tagged", "abd.write.counted", "abd.write.resumed"];
const WRITE_BACKS: &[&str] = &["abd.read.differed", "abd.read.agreed", "abd.read.nothing"];
/// The notes that end a query phase, and an update phase.
const QUERY_ENDS: &[&str] =
    &["abd.write.tagged", "abd.read.differed", "abd.read.agreed", "abd.read.nothing", "abd.read.not_written_back"];
const UPDATE_ENDS: &[&str] = &["abd.write.done", "abd.read.done", "abd.read.done.nothing"];
/// How many recent update phases are searched for the one that a query must meet.
const UPDATES_MAX: usize = 16;

/// The phases that the diagram shows.
#[derive(Default)]
struct Shown<'a> {
    query: Option<Phase<'a>>,
    update: Option<Phase<'a>>,
}

impl<'a> Shown<'a> {
    /// Finds the phases of the operation that recorded `latest`.
    fn around(cx: &DiagramContext<'a, Abd>, latest: PastNote<'a>, key: Key) -> Self {
        if WRITES.contains(&latest.key) {
            return Self { query: None, update: Some(follow(cx, latest, key)) };
        }
        let operation = |note: &PastNote<'_>| (note.actor(), note.process("client"));
        let start = cx.notes().find(|note| QUERIES.contains(&note.key) && operation(note) == operation(&latest));
        let Some(query) = start.map(|start| follow(cx, start, key)) else { return Self::default() };
        let earlier = cx.notes().filter(|note| query.end.is_none_or(|end| note.step.id < end.step.id));
        let updates = earlier.filter(|note| is_update(note) && key_of(note) == Some(key));
        let updates: Vec<_> = updates.filter(|note| version_in(note).value.is_some()).take(UPDATES_MAX).collect();
        let greatest = updates.iter().map(|note| version_in(note).tag).max();
        let candidates = updates.into_iter().filter(|note| Some(version_in(note).tag) == greatest);
        let mut update = candidates
            .map(|note| follow(cx, note, key))
            .max_by_key(|update| (update.precedes(&query), WRITES.contains(&update.start.key)));
        // A read that finds an unfinished write completes it.
        let is_unfinished = update.as_ref().is_some_and(|update| !update.precedes(&query));
        if is_unfinished && is_update(&latest) && Some(version_in(&latest).tag) == greatest {
            update = Some(follow(cx, latest, key));
        }
        Self { query: Some(query), update }
    }

    fn intersection(&self) -> NodeSet {
        let both = self.query.as_ref().zip(self.update.as_ref());
        both.map_or(NodeSet::EMPTY, |(query, update)| query.members & update.members)
    }
}

fn is_update(note: &PastNote<'_>) -> bool {
    WRITES.contains(&note.key) || WRITE_BACKS.contains(&note.key)
}

/// Returns the phase that a note starts. Its coordinator counts itself.
fn follow<'a>(cx: &DiagramContext<'a, Abd>, start: PastNote<'a>, key: Key) -> Phase<'a> {
    let round = Round { life: 0, number: 0 };
    let (response, ends) = if is_update(&start) {
        (Message::UpdateReply { round }, UPDATE_ENDS)
    } else {
        (Message::QueryReply { round, key, version: Version::INITIAL }, QUERY_ENDS)
    };
    let mut phase = Phase::follow(cx, start, Trace { response: response.kind(), retry: Some("abd.retried"), ends });
    phase.members.insert(start.actor());
    phase
}

/// Returns the version that a note is about. A writer does not name itself.
fn version_in(note: &PastNote<'_>) -> Version {
    let number = note.number("number").and_then(|number| number.try_into().ok()).unwrap_or(0);
    let writer = note.process("writer").unwrap_or_else(|| note.actor());
    Version { tag: Tag { number, writer }, value: note.number("value") }
}

fn assignment(key: Key, version: Version) -> String {
    format!("{key} = {}", value_text(version))
}

pub(super) fn diagram(cx: &DiagramContext<'_, Abd>) -> Diagram {
    let (world, total) = (cx.world, cx.world.node_count());
    let needed = (total / 2 + 1 - u16::from(has_mutant(world, Mutant::SmallQuorum))).max(1);
    let latest = cx.notes().find(|note| QUERIES.contains(&note.key) || is_update(note));
    let stored = || nodes(world).find_map(|id| world.disk(id)?.registers.keys().next().copied());
    let key = latest.as_ref().and_then(key_of).or_else(stored);
    let shown = latest.zip(key).map(|(latest, key)| Shown::around(cx, latest, key)).unwrap_or_default();

    let version = |id| key.zip(world.disk(id)).map_or(Version::INITIAL, |(key, disk)| disk.version(key));
    let newest = nodes(world).map(|id| version(id).tag).max().unwrap_or(Tag::INITIAL);
    let frames = nodes(world).map(|id| replica(id, key, version(id), newest, shown.intersection().contains(id)));
    let rule = Text::key(if 2 * needed > total { "abd.diagram.intersect" } else { "abd.diagram.disjoint" });
    let rule = Label::new(rule.with("quorum", number(needed)).with("total", number(total)));
    let root =
        Block::column([Block::clients(), quorum_diagram::row(frames), Block::of(rule).priority(Priority::Legend)]);

    let about = |word, phase: &Phase<'_>| {
        let written = key.map(|key| assignment(key, version_in(&phase.start))).unwrap_or_default();
        let text = Text::key(word).with("write", Arg::Plain(written));
        phase.quorum(text.with("count", quorum_diagram::responses(phase.members, needed.into())))
    };
    let update = shown.update.as_ref().map(|update| {
        about(if WRITES.contains(&update.start.key) { "abd.diagram.write" } else { "abd.diagram.write_back" }, update)
    });
    let query = shown.query.as_ref().map(|query| {
        about(if query.start.key == "abd.read.begun" { "abd.diagram.read" } else { "abd.diagram.query" }, query)
    });
    let (sentence, tone) = note(world, &shown);
    quorum_diagram::diagram(root, total, update, query).toned_note(sentence.with("quorum", number(needed)), tone)
}

fn replica(id: ProcessId, key: Option<Key>, version: Version, newest: Tag, is_in_both: bool) -> Frame {
    let is_empty = version.value.is_none();
    let value = quorum_diagram::value(key, value_text(version), if is_empty { Tone::Muted } else { tone(version.tag) });
    let stamp = Label::new(if is_empty { Text::key("abd.diagram.unwritten") } else { tag(version.tag) });
    let status = if is_in_both {
        Some(Chip::new(Text::key("abd.diagram.in_both")).strong())
    } else {
        (version.tag < newest).then(|| Chip::from(Text::key("abd.diagram.behind")).tone(Tone::Warning))
    };
    let status = Chips::new(format!("status/{}", id.0), status);
    Frame::card(
        id,
        Block::column([
            value,
            Block::of(stamp.or_shorter(Text::plain(tag_text(version.tag)))).priority(Priority::Detail),
            Block::of(status),
        ]),
    )
}

/// Says why the read returns its value, or what the operation is waiting for.
fn note(world: &World<Abd>, shown: &Shown<'_>) -> (Text, Tone) {
    let value = |note: &PastNote<'_>| Arg::Plain(value_text(version_in(note)));
    let about = |key, phase: &Phase<'_>| {
        let client = phase.start.process("client").unwrap_or_else(|| phase.start.actor());
        node_text(key, phase.start.actor()).with("client", Arg::Process(client))
    };
    let Some(query) = &shown.query else {
        let Some(update) = &shown.update else { return (Text::key("abd.diagram.idle"), Tone::Neutral) };
        let text = about(if update.end.is_some() { "abd.diagram.written" } else { "abd.diagram.writing" }, update);
        let text = text.with("written", value(&update.start)).with("tag", nested(tag(version_in(&update.start).tag)));
        return (text, Tone::Neutral);
    };
    let Some(end) = query.end else {
        let is_read = query.start.key == "abd.read.begun";
        return (about(if is_read { "abd.diagram.reading" } else { "abd.diagram.tagging" }, query), Tone::Neutral);
    };
    let Some(update) = &shown.update else {
        return (about("abd.diagram.no_write", query).with("value", value(&end)), Tone::Neutral);
    };
    let freshness = Freshness::of(update, query, version_in(&end).tag >= version_in(&update.start).tag);
    let key = match freshness {
        Freshness::Fresh => "abd.diagram.fresh",
        Freshness::Lucky => "abd.diagram.lucky",
        Freshness::Stale => "abd.diagram.stale",
        Freshness::Lost => "abd.diagram.lost",
        Freshness::Early if end.key == "abd.read.not_written_back" => "abd.diagram.not_written_back",
        Freshness::Early => "abd.diagram.early",
        Freshness::Concurrent => "abd.diagram.concurrent",
    };
    let text = about(key, query).with("value", value(&end)).with("written", value(&update.start));
    (text.with("nodes", names(world, &shown.intersection().to_vec())), freshness.tone())
}

pub(super) fn message_label(message: &Message) -> Text {
    match message {
        Message::Query { key, .. } => named("Query", key),
        Message::QueryReply { key, version, .. } if version.value.is_none() => plain_label(assignment(*key, *version)),
        Message::QueryReply { key, version, .. } => plain_label(format_args!("{key} = {}", version_text(*version))),
        Message::Update { key, version, cause: Cause::Write, .. } => named("Update", assignment(*key, *version)),
        Message::Update { key, version, cause: Cause::Read, .. } => {
            Text::key("abd.diagram.writes_back").with("write", Arg::Plain(assignment(*key, *version)))
        }
        Message::UpdateReply { .. } => Text::key("abd.diagram.ack"),
    }
}

pub(super) fn violation(world: &World<Abd>, violation: &Violation) -> Option<Alert> {
    let id = *violation.nodes.first()?;
    Some(Alert::new(match violation.property {
        properties::ATOMICITY => {
            let done = world.node(id)?.completed?;
            let key = if done.asked.op.is_write() { "abd.diagram.old_write" } else { "abd.diagram.old_read" };
            Text::key(key)
                .with("client", Arg::Process(done.asked.client))
                .with("value", Arg::Plain(value_text(done.version)))
                .with("tag", nested(tag(done.version.tag)))
                .with("floor", nested(tag(world.monitor().floor(done.asked.client)?)))
        }
        properties::UNIQUE_TAGS => {
            let (reused, first, second) = world.monitor().reuse.0?;
            let sentence = node_text("abd.diagram.reused_tag", id).with("tag", nested(tag(reused)));
            sentence.with("first", Arg::Number(first)).with("second", Arg::Number(second))
        }
        properties::MONOTONE_REPLICAS => {
            let (key, before, after) = world.monitor().decrease.0?;
            let sentence = node_text("abd.diagram.went_back", id).with("key", Arg::Plain(key.to_string()));
            sentence.with("before", nested(tag(before))).with("after", nested(tag(after)))
        }
        _ => return None,
    }))
}
