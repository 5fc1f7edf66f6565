//! ABD's diagram: each replica's value and tag, the quorum of the last query, and the write quorum that it must
//! intersect.
//!
//! An operation has a query phase and an update phase. The diagram reconstructs them from notes, which are the entries
//! that the nodes record in the run's journal.

use super::message::{Message, MessageKind, Tag, Version};
use super::node::Node;
use super::view::{tag, tag_text, tone, value_text, version_text};
use super::{Abd, Mutant, notes, properties};
use consistory_kernel::{NodeSet, ProcessId, Violation, World};
use consistory_protocol_api::blocks::applied_log::Unhashed;
use consistory_protocol_api::blocks::conflict::{Contradiction, stated};
use consistory_protocol_api::blocks::kv::Key;
use consistory_protocol_api::blocks::labels::{named, plain_label};
use consistory_protocol_api::blocks::why::{alive, has_mutant, names, node_text, nodes, number};
use consistory_protocol_api::diagram::{DiagramContext, PastNote};
use consistory_protocol_api::internal::quorum_diagram::{
    self, Exchange, Freshness, Operation, Phase, Trace, key_of, nested,
};
use consistory_protocol_api::internal::store_rows;
use consistory_scene::diagram::{Alert, Chip, Coordinator, Diagram, Replica, Replicas};
use consistory_scene::{Arg, Text, Tone, text};

/// The notes that start a query phase.
const QUERIES: &[&str] = &[notes::READ_BEGUN, notes::WRITE_BEGUN];
/// The notes that start a write's update phase.
const WRITES: &[&str] = &[notes::WRITE_TAGGED, notes::WRITE_COUNTED, notes::WRITE_RESUMED];
/// The notes that start a read's update phase, its write-back.
const WRITE_BACKS: &[&str] = &[notes::READ_DIFFERED, notes::READ_AGREED, notes::READ_NOTHING];
/// The notes that end a query phase.
const QUERY_ENDS: &[&str] =
    &[notes::WRITE_TAGGED, notes::READ_DIFFERED, notes::READ_AGREED, notes::READ_NOTHING, notes::READ_NOT_WRITTEN_BACK];
/// The notes that end an update phase.
const UPDATE_ENDS: &[&str] = &[notes::WRITE_DONE, notes::READ_DONE, notes::READ_DONE_NOTHING];
/// The messages of a query phase.
const QUERY: Exchange =
    Exchange { requests: &[MessageKind::Query.name()], responses: &[MessageKind::QueryReply.name()] };
/// The messages of an update phase.
const UPDATE: Exchange =
    Exchange { requests: &[MessageKind::Update.name()], responses: &[MessageKind::UpdateReply.name()] };
/// The messages of both phases.
const BOTH: Exchange = Exchange {
    requests: &[MessageKind::Query.name(), MessageKind::Update.name()],
    responses: &[MessageKind::QueryReply.name(), MessageKind::UpdateReply.name()],
};
/// A query is shown together with an earlier update phase, which is chosen among this many recent updates.
const UPDATES_MAX: usize = 16;

/// The phases that the diagram shows.
#[derive(Default)]
struct Shown<'a> {
    query: Option<Phase<'a>>,
    update: Option<Phase<'a>>,
}

impl<'a> Shown<'a> {
    /// Chooses the phases to show for the operation that recorded the note `latest`. A write in its update phase is
    /// shown alone. Any other operation is shown as its query phase, with the update that the query should see.
    fn for_operation(cx: &DiagramContext<'a, Abd>, latest: PastNote<'a>, key: Key) -> Self {
        if WRITES.contains(&latest.key) {
            return Self { query: None, update: Some(phase_of(cx, latest)) };
        }
        let Some(query) = query_of(cx, latest) else { return Self::default() };
        // The query should see the greatest tag among the updates that began before the query ended. If the query
        // is still running, all updates count. `cx.notes()` lists the newest note first.
        let earlier = cx.notes().filter(|note| query.end.is_none_or(|end| note.step.id < end.step.id));
        let updates = earlier.filter(|note| is_update(note) && key_of(note) == Some(key));
        let updates: Vec<_> = updates.filter(|note| version_in(note).value.is_some()).take(UPDATES_MAX).collect();
        let greatest = updates.iter().map(|note| version_in(note).tag).max();
        let candidates = updates.into_iter().filter(|note| Some(version_in(note).tag) == greatest);
        // Several updates may have that tag. Prefer an update that ended before the query began. If that leaves a tie,
        // a client's write wins over a read's write-back.
        let mut update = candidates
            .map(|note| phase_of(cx, note))
            .max_by_key(|update| (update.precedes(&query), WRITES.contains(&update.start.key)));
        // Suppose that the chosen update was still unfinished when the query began. If the operation then writes the
        // same tag back, the diagram shows that write-back instead.
        let is_unfinished = update.as_ref().is_some_and(|update| !update.precedes(&query));
        if is_unfinished && is_update(&latest) && Some(version_in(&latest).tag) == greatest {
            update = Some(phase_of(cx, latest));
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

/// Returns the phase that a note starts. The coordinator is a member of its own quorum.
fn phase_of<'a>(cx: &DiagramContext<'a, Abd>, start: PastNote<'a>) -> Phase<'a> {
    let (response, ends) =
        if is_update(&start) { (MessageKind::UpdateReply, UPDATE_ENDS) } else { (MessageKind::QueryReply, QUERY_ENDS) };
    let mut phase = Phase::follow(cx, start, Trace { response: response as u8, retry: Some(notes::RETRIED), ends });
    phase.members.insert(start.actor());
    phase
}

/// Returns the query phase of the operation that recorded `latest`.
fn query_of<'a>(cx: &DiagramContext<'a, Abd>, latest: PastNote<'a>) -> Option<Phase<'a>> {
    let operation = |note: &PastNote<'_>| (note.actor(), note.process("client"));
    let start = cx.notes().find(|note| QUERIES.contains(&note.key) && operation(note) == operation(&latest))?;
    Some(phase_of(cx, start))
}

/// Returns the version that a note is about. If the note names no writer, the node that recorded it is the writer.
fn version_in(note: &PastNote<'_>) -> Version {
    let number = note.number("number").and_then(|number| number.try_into().ok()).unwrap_or(0);
    let writer = note.process("writer").unwrap_or_else(|| note.actor());
    Version { tag: Tag { number, writer }, value: note.number("value") }
}

pub(super) fn diagram(cx: &DiagramContext<'_, Abd>) -> Diagram {
    let world = cx.world;
    let needed = usize::from(Node::quorum_of(world.node_count(), has_mutant(world, Mutant::SmallQuorum)));
    let busy_nodes = alive(world).filter(|(_, node)| !node.running.is_empty()).map(|(id, _)| id).collect();
    let is_start = |note: &PastNote<'_>| QUERIES.contains(&note.key) || is_update(note);
    // The notes that start the current operations on one key. The diagram is mainly about the first of them.
    let starts = quorum_diagram::current_of_one_key(cx, &is_start, violated_key(cx), busy_nodes);
    let first_stored_key = || nodes(world).find_map(|id| world.disk(id)?.registers.keys().next().copied());
    let key = starts.first().and_then(key_of).or_else(|| Some(cx.awaited()?.op.key())).or_else(first_stored_key);
    let shown = starts.first().zip(key).map(|(latest, key)| Shown::for_operation(cx, *latest, key)).unwrap_or_default();

    let update = shown.update.as_ref().map(|update| {
        let name = if WRITES.contains(&update.start.key) { "diagram.quorum.write" } else { "abd.diagram.write_back" };
        quorum_diagram::bracket(update.members, needed, Text::key(name), tone(version_in(&update.start)))
    });
    let query = shown.query.as_ref().map(|query| {
        let name = if query.start.key == notes::READ_BEGUN { "diagram.quorum.read" } else { "abd.diagram.query" };
        quorum_diagram::bracket(query.members, needed, Text::key(name), Tone::Client)
    });
    let phases = shown.update.as_ref().zip(shown.query.as_ref());
    let must_intersect = phases.is_some_and(|(update, query)| update.precedes(query) && query.end.is_some());
    // When runs are compared side by side, a table replaces this diagram. The table has a row for each replica and a
    // column for each key.
    let table_entry = |id, key, column| {
        let version = *world.disk(id)?.registers.get(&key)?;
        Some(store_rows::entry(column, key, value_text(version), tone(version)))
    };
    let comparison_table =
        store_rows::of_keys(cx, |disk| disk.registers.keys(), table_entry, [update.clone(), query.clone()]);
    let replicas = Replicas::new(nodes(world).map(|id| replica(world, id, key)))
        .quorums(update, query)
        .overlap(must_intersect.then(|| quorum_diagram::overlap(world, shown.intersection())));
    let operations: Vec<Operation> = starts.iter().filter_map(|start| operation(cx, *start, needed)).collect();
    let (sentence, tone) = caption(world, &shown);
    let diagram = quorum_diagram::diagram(replicas, &operations, BOTH, quorum_diagram::messages(cx));
    diagram.compared_as(comparison_table).toned_note(sentence.with("quorum", number(needed)), tone)
}

/// Returns the key of the violation that the diagram is about.
fn violated_key(cx: &DiagramContext<'_, Abd>) -> Option<Key> {
    let violation = cx.violation()?;
    if violation.property == properties::MONOTONE_REPLICAS
        && let Unhashed(Some((key, ..))) = cx.world.monitor().decrease
    {
        return Some(key);
    }
    cx.step(violation.step)?.notes().find_map(|note| key_of(&note))
}

fn replica(world: &World<Abd>, id: ProcessId, key: Option<Key>) -> Replica {
    let empty = || Replica::new(id).values([quorum_diagram::absent(key)]);
    let Some(key) = key else { return empty() };
    let version = world.disk(id).map_or(Version::INITIAL, |disk| disk.version(key));
    if version.value.is_none() {
        return empty();
    }
    let value = quorum_diagram::value(key, &value_text(version), tone(version));
    Replica::new(id).values([value.tag(Text::plain(tag_text(version.tag)))])
}

/// Describes an operation by a chip at its coordinator. `start` is the note that began the operation's latest phase.
/// After a read's query has ended, the chip keeps showing the highest tag that the query found.
fn operation(cx: &DiagramContext<'_, Abd>, start: PastNote<'_>, needed: usize) -> Option<Operation> {
    let node = start.actor();
    let key = key_of(&start)?;
    let phase = phase_of(cx, start);
    // The note that names the operation's version. A query has none until it ends.
    let version_note = if is_update(&start) { Some(start) } else { phase.end };
    let chip = if let Some(version) = version_note.as_ref().map(version_in) {
        let with_value = |text_key| node_text(text_key, node).with("value", Arg::Plain(value_text(version)));
        let highest = text!("abd.diagram.highest", tag = tag_text(version.tag));
        if WRITES.contains(&start.key) {
            Chip::new(with_value("diagram.quorum.writes")).tone(tone(version)).tag(tag(version.tag))
        } else if phase.end.is_none() {
            Chip::new(with_value("abd.diagram.writing_back")).tone(tone(version)).tag(highest)
        } else {
            Chip::new(with_value("diagram.quorum.returns")).tone(tone(version)).tag(highest)
        }
    } else {
        let is_write = start.key == notes::WRITE_BEGUN;
        let title = if is_write { node_text("abd.diagram.queries", node) } else { quorum_diagram::reads(node, key) };
        Chip::new(title).tone(Tone::Client).tag(phase.progress(needed))
    };
    let figure = Coordinator::new(node, chip, phase.waiting_client());
    Some(Operation { node, figure, phase: if is_update(&start) { UPDATE } else { QUERY } })
}

/// Says why the read returns its value, or what the operation is waiting for.
fn caption(world: &World<Abd>, shown: &Shown<'_>) -> (Text, Tone) {
    let value = |note: &PastNote<'_>| Arg::Plain(value_text(version_in(note)));
    let phase_text = |text_key, phase: &Phase<'_>| {
        let client = phase.start.process("client").unwrap_or_else(|| phase.start.actor());
        node_text(text_key, phase.start.actor()).with("client", Arg::Process(client))
    };
    let Some(query) = &shown.query else {
        let Some(update) = &shown.update else { return (Text::key("abd.diagram.idle"), Tone::Neutral) };
        let text = phase_text(if update.end.is_some() { "abd.diagram.written" } else { "abd.diagram.writing" }, update);
        let text = text.with("written", value(&update.start)).with("tag", nested(tag(version_in(&update.start).tag)));
        return (text, Tone::Neutral);
    };
    let Some(end) = query.end else {
        let is_read = query.start.key == notes::READ_BEGUN;
        return (phase_text(if is_read { "abd.diagram.reading" } else { "abd.diagram.tagging" }, query), Tone::Neutral);
    };
    let Some(update) = &shown.update else {
        return (phase_text("abd.diagram.no_write", query).with("value", value(&end)), Tone::Neutral);
    };
    let saw_update = version_in(&end).tag >= version_in(&update.start).tag;
    let freshness = Freshness::of(update, query, saw_update);
    let text_key = match freshness {
        // The update had a quorum before the query began. The query saw the update, and the two quorums intersect.
        Freshness::Fresh => "abd.diagram.fresh",
        // The query saw the update, although the quorums are disjoint.
        Freshness::Lucky => "abd.diagram.lucky",
        // The query missed the update, and the quorums are disjoint.
        Freshness::Stale => "abd.diagram.stale",
        // The query missed the update, although the quorums intersect.
        Freshness::Lost => "abd.diagram.lost",
        // The query saw the update, although the update had no quorum when the query began.
        Freshness::Early if end.key == notes::READ_NOT_WRITTEN_BACK => "abd.diagram.not_written_back",
        Freshness::Early => "abd.diagram.early",
        // The query missed the update, which had no quorum when the query began.
        Freshness::Concurrent => "abd.diagram.concurrent",
    };
    let text = phase_text(text_key, query).with("value", value(&end)).with("written", value(&update.start));
    (text.with("nodes", names(world, &shown.intersection().to_vec())), freshness.tone())
}

pub(super) fn message_label(message: &Message) -> Text {
    match message {
        Message::Query { key, .. } => named("Query", key),
        Message::QueryReply { key, version, .. } | Message::Update { key, version, .. } => match version.value {
            Some(_) => plain_label(version_text(*version)),
            None => plain_label(format_args!("{key} = ∅")),
        },
        Message::UpdateReply { .. } => Text::key("abd.diagram.ack"),
    }
}

pub(super) fn violation(world: &World<Abd>, violation: &Violation) -> Option<Alert> {
    let id = *violation.nodes.first()?;
    Some(match violation.property {
        properties::ATOMICITY => {
            let done = world.node(id)?.completed?;
            let request = &done.asked;
            // The floor is the greatest tag among the operations that had completed when this operation began.
            let floor = world.monitor().floor(request.client)?;
            let (text_key, heading) = if request.op.is_write() {
                ("abd.diagram.old_write", "abd.conflict.wrote")
            } else {
                ("abd.diagram.old_read", "abd.conflict.read")
            };
            let (client, key, value) = (request.client, request.op.key(), value_text(done.version));
            let sentence =
                text!(text_key, client, key = key.to_string(), value, tag = tag(done.version.tag), floor = tag(floor));
            let has_floor_tag = |id: &ProcessId| world.disk(*id).is_some_and(|disk| disk.version(key).tag == floor);
            let alert = Alert::new(sentence).contrasting(nodes(world).filter(has_floor_tag).map(Replica::value_key));
            alert.between("abd.conflict.old", stated("abd.conflict.completed", "floor"), stated(heading, "tag"))
        }
        properties::UNIQUE_TAGS => {
            let Unhashed(Some((reused, first, second))) = world.monitor().reuse else { return None };
            let alert = Alert::new(text!("abd.diagram.reused_tag", node = id, tag = tag(reused), first, second));
            let later = stated("conflict.later", "second").shown_by(Coordinator::key_of(id));
            alert.between("abd.conflict.reused_tag", stated("conflict.first", "first"), later)
        }
        properties::MONOTONE_REPLICAS => {
            let Unhashed(Some((key, before, after))) = world.monitor().decrease else { return None };
            let (key, before, after) = (key.to_string(), tag(before), tag(after));
            let alert = Alert::new(text!("abd.diagram.went_back", node = id, key, before, after));
            let alert = alert.marking([Replica::value_key(id)]);
            alert.between("conflict.went_back", stated("conflict.before", "before"), stated("conflict.after", "after"))
        }
        _ => return None,
    })
}
