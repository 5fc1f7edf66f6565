//! The quorum store's diagram: one key's replicas and preference list, and the quorums of its last write and read.

use super::message::{Message, Round};
use super::op::{Op, Reply, contents, values};
use super::value;
use super::version::{Version, VersionSet};
use super::view::{tone, vector_entries};
use super::{QuorumStore, Versioning, properties, ring};
use crate::api::diagram::{DiagramContext, PastNote};
use crate::api::message_style::StyledMessage;
use crate::api::spec::process_name;
use crate::blocks::kv::Key;
use crate::blocks::labels::{named, named_list, plain_label};
use crate::blocks::quorum_diagram::{self, Freshness, Phase, Trace, key_of};
use crate::blocks::why::{names, node_text, nodes, number};
use consistory_kernel::{NodeSet, Payload, ProcessId, Violation, World};
use consistory_scene::diagram::{Alert, Block, Chip, Chips, Diagram, Frame, Label, Priority, Ring, Stroke};
use consistory_scene::{Arg, Text, Tone};
use std::rc::Rc;

/// The notes that start and end a write and a read.
const WRITES: &[&str] = &["quorum-store.write.begun", "quorum-store.delete.begun"];
const READ: &str = "quorum-store.read.begun";
const WRITE_ENDS: &[&str] = &["quorum-store.write.done", "quorum-store.delete.done"];
const READ_ENDS: &[&str] = &["quorum-store.read.done", "quorum-store.read.siblings"];

/// The key that was accessed last, and its operations.
struct Shown<'a> {
    key: Option<Key>,
    owners: Vec<ProcessId>,
    write: Option<Phase<'a>>,
    /// The last read, unless it ended before the write began.
    read: Option<Phase<'a>>,
    /// The replicas that store a value although its deletion was acknowledged and no tombstone is left.
    undeleted: Vec<ProcessId>,
}

impl<'a> Shown<'a> {
    fn new(cx: &DiagramContext<'a, QuorumStore>) -> Self {
        let world = cx.world;
        let starts = || cx.notes().filter(|note| note.key == READ || WRITES.contains(&note.key));
        let stored = || nodes(world).find_map(|id| world.disk(id)?.copies.keys().next().copied());
        let Some(key) = starts().next().as_ref().and_then(key_of).or_else(stored) else {
            return Self { key: None, owners: Vec::new(), write: None, read: None, undeleted: Vec::new() };
        };
        let last = |is_read: bool, response: Message, ends| {
            let start = starts().find(|note| (note.key == READ) == is_read && key_of(note) == Some(key))?;
            Some(Phase::follow(
                cx,
                start,
                Trace { response: response.kind(), retry: Some("quorum-store.waited"), ends },
            ))
        };
        let (round, owner) = (Round { life: 0, number: 0 }, ProcessId(0));
        let write = last(false, Message::Ack { round, owner }, WRITE_ENDS);
        let read = last(true, Message::Response { round, key, owner, kept: Rc::default() }, READ_ENDS);
        let read = read.filter(|read| write.as_ref().is_none_or(|write| !read.precedes(write)));
        let owners = ring::owners(key, world.config().replicas, world.node_count()).collect();
        let undeleted = write.as_ref().map_or_else(Vec::new, |write| undeleted(world, key, write));
        // A read that still found the tombstone says nothing about the value that is left.
        let found_nothing =
            |read: &Phase<'_>| read.end.is_some_and(|end| end.fact("value").and_then(value::of_fact).is_none());
        let read = read.filter(|read| undeleted.is_empty() || !found_nothing(read));
        Self { key: Some(key), owners, write, read, undeleted }
    }

    fn intersection(&self) -> NodeSet {
        let both = self.write.as_ref().zip(self.read.as_ref());
        both.map_or(NodeSet::EMPTY, |(write, read)| write.members & read.members)
    }

    /// Returns whether a fallback node is part of a quorum.
    fn is_sloppy(&self, phase: &Phase<'_>) -> bool {
        phase.members.nodes().any(|id| !self.owners.contains(&id))
    }
}

/// If `write` is an acknowledged deletion whose tombstones are all gone, returns the nodes that still store a value.
fn undeleted(world: &World<QuorumStore>, key: Key, write: &Phase<'_>) -> Vec<ProcessId> {
    let is_deleted = write.end.is_some() && write.start.fact("value").and_then(value::of_fact).is_none();
    let has_tombstone = || newest(world, Some(key)).versions.iter().any(|(version, _)| version.is_tombstone());
    if !is_deleted || has_tombstone() {
        return Vec::new();
    }
    let is_older = |version: &Version| version.at < write.start.time();
    let stores = |id: &ProcessId| {
        world.disk(*id).and_then(|disk| disk.copies.get(&key)).is_some_and(|held| held.live().any(is_older))
    };
    nodes(world).filter(stores).collect()
}

/// Returns N, R and W, as far as the cluster's size allows them.
fn sizes(world: &World<QuorumStore>) -> [usize; 3] {
    let config = world.config();
    let copies = ring::owner_count(config.replicas, world.node_count());
    [copies, copies.min(config.read_quorum as usize), copies.min(config.write_quorum as usize)]
}

fn with_sizes(text: Text, world: &World<QuorumStore>) -> Text {
    let [copies, read, write] = sizes(world);
    text.with("n", number(copies)).with("r", number(read)).with("w", number(write))
}

/// Names the value of a write, or a tombstone.
fn written(start: &PastNote<'_>) -> Arg {
    start
        .fact("value")
        .and_then(value::of_fact)
        .map_or(Arg::Word("quorum-store.diagram.a_tombstone"), |value| Arg::Plain(value::text(value)))
}

pub(super) fn diagram(cx: &DiagramContext<'_, QuorumStore>) -> Diagram {
    let (world, shown) = (cx.world, Shown::new(cx));
    let name = || Arg::Plain(shown.key.map(|key| key.to_string()).unwrap_or_default());
    let [copies, readers, writers] = sizes(world);
    let rule = if readers + writers > copies { "quorum-store.diagram.strict" } else { "quorum-store.diagram.partial" };
    let list = if shown.key.is_some() { "quorum-store.diagram.preference" } else { "quorum-store.diagram.no_key" };
    let rule = Block::of(Label::heading(with_sizes(Text::key(rule), world)));
    let list = Block::of(Label::new(Text::key(list).with("key", name()).with("nodes", names(world, &shown.owners))));
    let list = match world.monitor().lost_writes {
        0 => list,
        count => Label::new(Text::key("diagram.callout.lost").with("count", number(count))).tone(Tone::Bad).into(),
    };
    let summary = Block::column([rule.clone().width(34), list.clone().priority(Priority::Detail), Block::clients()]);
    let circle = Block::of(hash_ring(world, &shown)).height(4);
    let beside = Block::row([summary.weight(2), circle.clone().width(26)]);
    let above = Block::row([Block::column([rule.height(2), list.height(3)]).width(22), circle.width(18)]);
    let narrow = Block::column([above, Block::clients()]).weight(0);
    let newest = newest(world, shown.key);
    let replicas = quorum_diagram::row(nodes(world).map(|id| replica(cx, &shown, id, &newest)));
    let root = Block::column([Block::either(beside, narrow), replicas]);

    let quorum = |key, phase: &Phase<'_>, needed| {
        let text = Text::key(key).with("count", quorum_diagram::responses(phase.members, needed));
        let write = shown
            .key
            .zip(phase.start.fact("value").and_then(value::of_fact))
            .map(|(key, value)| format!("{key} = {}", value::text(value)));
        phase.quorum(text.with("write", write.map_or(Arg::Word("quorum-store.diagram.deletion"), Arg::Plain)))
    };
    let upper = shown.write.as_ref().map(|write| {
        quorum(
            if shown.is_sloppy(write) { "quorum-store.diagram.sloppy" } else { "quorum-store.diagram.write" },
            write,
            writers,
        )
    });
    let lower = shown.read.as_ref().map(|read| quorum("quorum-store.diagram.read", read, readers));
    let (sentence, tone) = note(world, &shown);
    let mut sentence = with_sizes(sentence, world);
    if shown.read.as_ref().is_some_and(|read| is_followed(cx, read)) {
        sentence = Text::key("quorum-store.diagram.previous").with("text", quorum_diagram::nested(sentence));
    }
    quorum_diagram::diagram(root, world.node_count(), upper, lower).toned_note(sentence, tone)
}

/// Returns whether a client has invoked another read since this one ended. No coordinator has begun it yet.
fn is_followed(cx: &DiagramContext<'_, QuorumStore>, read: &Phase<'_>) -> bool {
    let Some(end) = read.end else { return false };
    let mut later = cx.operations().take_while(|operation| operation.invoked_at >= end.time());
    later.any(|operation| matches!(operation.op, Op::Read(_)) && operation.ended_at.is_none())
}

/// Returns the ring, with an arc from the key clockwise over its owners.
fn hash_ring(world: &World<QuorumStore>, shown: &Shown<'_>) -> Ring {
    let positions = ring::render(world.node_count(), shown.key.into_iter());
    let mut circle = Ring::new(0);
    for (id, position) in nodes(world).zip(&positions.nodes) {
        let (tone, name) = if shown.owners.contains(&id) {
            (Tone::Neutral, Chip::from(id).strong())
        } else {
            (Tone::Muted, id.into())
        };
        circle.dot(*position, tone, Some(name.tone(tone)));
    }
    if let Some(((position, name), last)) = positions.keys.first().zip(shown.owners.last()) {
        circle.arc(*position, positions.nodes[last.index()], Stroke::thin(Tone::Neutral));
        circle.key(*position, Chip::plain(name).mentioned_as(name));
    }
    circle
}

/// Returns the merge of all replicas of a key and all hints for it.
fn newest(world: &World<QuorumStore>, key: Option<Key>) -> VersionSet {
    let stored = nodes(world).filter_map(|id| world.disk(id)).flat_map(|disk| {
        let hints = disk.hints.iter().filter(move |((hinted, _), _)| Some(*hinted) == key).map(|(_, hint)| hint);
        key.and_then(|key| disk.copies.get(&key)).into_iter().chain(hints)
    });
    stored.fold(VersionSet::default(), |all, one| world.config().versions.merge(&all, one))
}

/// Returns the value that the read returned, if it came from this node and the node has replaced it since.
fn outdated_reply(cx: &DiagramContext<'_, QuorumStore>, shown: &Shown<'_>, id: ProcessId) -> Option<i64> {
    let read = shown.read.as_ref()?;
    let (returned, response) =
        (read.end?.fact("value").and_then(value::of_fact)?, read.responses.iter().find(|it| it.record.actor == id)?);
    let is_store = |note: &PastNote<'_>| note.actor() == id && note.fact("from").is_some() && key_of(note) == shown.key;
    let mut stores = cx.notes().filter(is_store);
    stores
        .next()
        .filter(|last| last.step.id > response.id && last.fact("value").and_then(value::of_fact) != Some(returned))?;
    stores
        .find(|note| note.step.id < response.id)?
        .fact("value")
        .and_then(value::of_fact)
        .filter(|value| *value == returned)
}

fn replica(cx: &DiagramContext<'_, QuorumStore>, shown: &Shown<'_>, id: ProcessId, newest: &VersionSet) -> Frame {
    let world = cx.world;
    let (disk, is_owner) = (world.disk(id), shown.owners.contains(&id));
    let hints = disk.into_iter().flat_map(|disk| &disk.hints).filter(|((key, _), _)| Some(*key) == shown.key);
    let hints: Vec<_> = hints.map(|((_, owner), hint)| (*owner, hint)).collect();
    let own = shown.key.zip(disk).and_then(|(key, disk)| disk.copies.get(&key));
    let held = hints.first().map(|(_, hint)| *hint).or(own);
    let (value, stamp) = match (shown.key, held) {
        (Some(key), Some(held)) => (
            quorum_diagram::value(
                (held.versions.len() <= 1).then_some(key),
                contents(held),
                held.newest().map_or(Tone::Neutral, tone),
            ),
            stamp(world, held),
        ),
        (key, _) => {
            let is_spare = key.is_some() && !is_owner;
            let reason = if is_spare { "quorum-store.diagram.not_owner" } else { "quorum-store.diagram.empty" };
            (quorum_diagram::value(None, if is_spare { "–" } else { "∅" }.to_owned(), Tone::Muted), Text::key(reason))
        }
    };
    let remark = |key| Chip::from(Text::key(key));
    let status = if !hints.is_empty() {
        let hint = |(owner, _): &(ProcessId, _)| {
            Chip::new(node_text("quorum-store.diagram.hint_for", *owner))
                .or_shorter(node_text("quorum-store.diagram.hint", *owner))
                .dashed()
        };
        hints.iter().map(hint).collect()
    } else if shown.intersection().contains(id) {
        vec![Chip::new(Text::key("quorum-store.diagram.in_both")).strong()]
    } else if let Some(value) = outdated_reply(cx, shown, id) {
        let [full, short] = ["quorum-store.diagram.replied", "quorum-store.diagram.sent"]
            .map(|key| Text::key(key).with("value", value::arg(value)));
        vec![Chip::new(full).or_shorter(short).tone(Tone::Warning)]
    } else if is_owner && !world.config().versions.knows(&own.cloned().unwrap_or_default(), newest) {
        vec![remark("quorum-store.diagram.behind").tone(Tone::Warning)]
    } else if held.is_some_and(|held| held.versions.len() > 1) {
        vec![remark("quorum-store.diagram.siblings")]
    } else if held.is_some_and(|held| held.is_deleted()) {
        vec![remark("quorum-store.tombstone").or_shorter(Text::key("quorum-store.diagram.deleted"))]
    } else {
        Vec::new()
    };
    let status = Chips::new(format!("status/{}", id.0), status);
    let stamp = Block::of(Label::new(stamp));
    Frame::card(
        id,
        Block::column([
            value,
            stamp.clone().or_slim(stamp.height(2)).or_abridged(Block::space(0, 0)),
            Block::of(status),
        ]),
    )
}

/// Returns what orders a replica's versions: the timestamp, each sibling's dot, or the version vector.
fn stamp(world: &World<QuorumStore>, held: &VersionSet) -> Text {
    let dot = |(Version { dot, .. }, _): &(Version, _)| {
        format!("{}:{}", process_name(world.node_count(), dot.actor.process), dot.number)
    };
    match world.config().versions {
        Versioning::LastWriterWins => {
            Text::key("quorum-store.diagram.timestamp").with("time", Arg::Time(held.newest().map_or(0, |it| it.at)))
        }
        Versioning::Dotted if held.versions.len() > 1 => {
            let separator = if held.versions.len() > 2 { "|" } else { " | " };
            Text::plain(held.versions.iter().map(dot).collect::<Vec<_>>().join(separator))
        }
        Versioning::Server | Versioning::Client | Versioning::Dotted => {
            Text::plain(format!("[{}]", vector_entries(world, held).join(" ")))
        }
    }
}

/// Says why the read was fresh or stale, or what the operation is waiting for.
fn note(world: &World<QuorumStore>, shown: &Shown<'_>) -> (Text, Tone) {
    let client = |phase: &Phase<'_>| phase.start.process("client").unwrap_or_else(|| phase.start.actor());
    let about =
        |key, phase: &Phase<'_>| node_text(key, phase.start.actor()).with("client", Arg::Process(client(phase)));
    let Some(read) = &shown.read else {
        let Some(write) = &shown.write else { return (Text::key("quorum-store.diagram.idle"), Tone::Neutral) };
        if !shown.undeleted.is_empty() {
            return (
                Text::key("quorum-store.diagram.undeleted").with("nodes", names(world, &shown.undeleted)),
                Tone::Bad,
            );
        }
        let [copies, readers, _] = sizes(world);
        let key = match write.end {
            None if world.node(write.start.actor()).is_none() => "quorum-store.diagram.interrupted",
            None => "quorum-store.diagram.writing",
            Some(_) if shown.is_sloppy(write) => "quorum-store.diagram.written_sloppily",
            Some(_) if usize::from(write.members.count()) + readers > copies => "quorum-store.diagram.written",
            Some(_) => "quorum-store.diagram.written_partially",
        };
        return (about(key, write), Tone::Neutral);
    };
    let Some(end) = read.end else { return (about("quorum-store.diagram.reading", read), Tone::Neutral) };
    // The note has only the last sibling. The coordinator remembers the whole reply until it crashes.
    let result = match world.node(read.start.actor()).and_then(|node| node.answered.get(&client(read))) {
        Some((_, Reply::Read(result))) => Some(result),
        Some((_, Reply::Written(_))) | None => None,
    };
    let last = end.fact("value").and_then(value::of_fact);
    let value = result.map_or_else(|| last.map_or_else(|| "∅".to_owned(), value::text), |it| values(it));
    let about = |key| about(key, read).with("value", Arg::Plain(value.clone()));
    let Some(write) = &shown.write else { return (about("quorum-store.diagram.no_write"), Tone::Neutral) };
    let wanted = write.start.fact("value").and_then(value::of_fact);
    let is_wanted = |version: &Version| version.value() == wanted;
    let is_returned = last == wanted || result.is_some_and(|it| it.versions.iter().any(|(it, _)| is_wanted(it)));
    let is_overruled = world.config().versions == Versioning::LastWriterWins
        && result.and_then(|it| it.newest()).is_some_and(|newest| newest.at > write.start.time());
    let freshness = Freshness::of(write, read, is_returned);
    let key = match freshness {
        Freshness::Fresh if end.key == "quorum-store.read.siblings" => "quorum-store.diagram.read_siblings",
        Freshness::Fresh => "quorum-store.diagram.fresh",
        Freshness::Lucky => "quorum-store.diagram.lucky",
        Freshness::Stale if shown.is_sloppy(write) => "quorum-store.diagram.stale_sloppy",
        Freshness::Stale => "quorum-store.diagram.stale",
        Freshness::Lost if is_overruled => "quorum-store.diagram.overruled",
        Freshness::Lost if wanted.is_none() => "quorum-store.diagram.resurrected",
        Freshness::Lost => "quorum-store.diagram.lost",
        Freshness::Early => "quorum-store.diagram.early",
        Freshness::Concurrent => "quorum-store.diagram.concurrent",
    };
    let text = about(key).with("written", written(&write.start));
    (text.with("nodes", names(world, &shown.intersection().to_vec())), freshness.tone())
}

pub(super) fn message_label(message: &Message) -> Text {
    let name = message.look().name;
    let entry = |key: &Key, version_set: &VersionSet| format!("{key} = {}", contents(version_set));
    match message {
        Message::Write { key, kept, .. } | Message::Repair { key, kept } | Message::Handoff { key, kept } => {
            named(name, entry(key, kept))
        }
        Message::Ack { .. } => Text::key("quorum-store.diagram.stored"),
        Message::Read { key, .. } | Message::Taken { key, .. } => named(name, key),
        Message::Response { key, kept, .. } => plain_label(entry(key, kept)),
        Message::Compare { hashes } => named_list(name, hashes.iter().map(|(_, hash)| format!("{:04x}", hash >> 48))),
        Message::Exchange { entries, .. } => named_list(name, entries.iter().map(|(key, kept)| entry(key, kept))),
    }
}

pub(super) fn violation(world: &World<QuorumStore>, violation: &Violation) -> Option<Alert> {
    let id = *violation.nodes.first()?;
    let node = world.node(id)?;
    let about = |sentence, key: Key| node_text(sentence, id).with("key", Arg::Plain(key.to_string()));
    Some(Alert::new(match violation.property {
        properties::QUORUMS_MEET => {
            let done = node.last.done.as_ref()?;
            let sentence = match done.asked.op {
                Op::Read(_) => "quorum-store.diagram.missed",
                Op::Write(..) => "quorum-store.diagram.too_few",
            };
            with_sizes(about(sentence, done.asked.op.key()), world).with("value", Arg::Plain(values(&done.kept)))
        }
        properties::COPIES_GROW => about("quorum-store.diagram.went_back", *node.last.stored.first()?),
        properties::HINTS_ARRIVE => {
            let (key, owner) = node.last.hinted?;
            about("quorum-store.diagram.dropped_hint", key).with("owner", Arg::Process(owner))
        }
        properties::TRUE_SIBLINGS => {
            let old = |key: &Key| Some((*key, node.durable.replica(*key).false_sibling()?.clone()));
            let (key, version) = node.last.stored.iter().find_map(old)?;
            about("quorum-store.diagram.false_sibling", key).with("value", Arg::Plain(super::op::content(&version)))
        }
        _ => return None,
    }))
}
