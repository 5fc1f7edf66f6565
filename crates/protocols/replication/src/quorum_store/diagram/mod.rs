//! The quorum store's diagram: one key's replicas and preference list, and the quorums of its last write and read.
//!
//! The diagram reconstructs reads and writes from notes, which are the entries that the nodes record in the run's
//! journal. Each read or write has a single round of requests, and so is represented by one [`Phase`]. The phase's
//! `members` are the nodes that have responded.
//!
//! The "followed" operation is the operation whose key the diagram shows.

mod cards;
mod evidence;

pub(super) use evidence::violation;

use super::coordinator::ReplicaRequest;
use super::message::{Message, MessageKind};
use super::op::{Op, Reply, contents, values};
use super::version::{Version, VersionSet};
use super::{QuorumStore, Versioning, notes, ring, value, view};
use consistory_kernel::{NodeSet, ProcessId, World};
use consistory_protocol_api::blocks::kv::Key;
use consistory_protocol_api::blocks::labels::{named, named_list, plain_label};
use consistory_protocol_api::blocks::why::{alive, names, node_text, nodes, number};
use consistory_protocol_api::diagram::{DiagramContext, PastNote};
use consistory_protocol_api::internal::quorum_diagram::{self, Exchange, Freshness, Operation, Phase, Trace, key_of};
use consistory_protocol_api::internal::store_rows;
use consistory_protocol_api::message_style::StyledMessage;
use consistory_scene::diagram::{Arrow, Bracket, Chip, Coordinator, Diagram, Replicas, Stroke};
use consistory_scene::{Arg, Text, Tone, text};

/// The notes that start a write.
const WRITES: &[&str] = &[notes::WRITE_BEGUN, notes::DELETE_BEGUN];
/// The notes that end a write.
const WRITE_ENDS: &[&str] = &[notes::WRITE_DONE, notes::DELETE_DONE];
/// The notes that end a read.
const READ_ENDS: &[&str] = &[notes::READ_DONE, notes::READ_SIBLINGS];
/// The messages of a write.
const WRITING: Exchange = Exchange { requests: &[MessageKind::Write.name()], responses: &[MessageKind::Ack.name()] };
/// The messages of a read.
const READING: Exchange = Exchange {
    requests: &[MessageKind::Read.name(), MessageKind::Repair.name()],
    responses: &[MessageKind::Response.name()],
};
/// The messages of both kinds of operation.
const BOTH: Exchange = Exchange {
    requests: &[MessageKind::Write.name(), MessageKind::Read.name(), MessageKind::Repair.name()],
    responses: &[MessageKind::Ack.name(), MessageKind::Response.name()],
};

/// The key that the diagram shows, with the last write and the last read of that key.
struct Shown<'a> {
    key: Option<Key>,
    /// The key's preference list.
    owners: Vec<ProcessId>,
    write: Option<Phase<'a>>,
    /// The last read, unless it ended before the write began.
    read: Option<Phase<'a>>,
    /// The replicas that store a value although its deletion was acknowledged and no tombstone is left.
    undeleted: Vec<ProcessId>,
}

impl<'a> Shown<'a> {
    /// `followed` is the note that starts the followed operation. Without that note, the first stored key is shown.
    fn new(cx: &DiagramContext<'a, QuorumStore>, followed: Option<&PastNote<'_>>) -> Self {
        let world = cx.world;
        let starts = || cx.notes().filter(is_start);
        let first_stored_key = || nodes(world).find_map(|id| world.disk(id)?.copies.keys().next().copied());
        let Some(key) = followed.and_then(key_of).or_else(|| Some(cx.awaited()?.op.key())).or_else(first_stored_key)
        else {
            return Self { key: None, owners: Vec::new(), write: None, read: None, undeleted: Vec::new() };
        };
        // The notes are listed from the latest, so `find` returns the last operation.
        let last_start =
            |note_ids: &[&str]| starts().find(|note| note_ids.contains(&note.key) && key_of(note) == Some(key));
        let write = last_start(WRITES).map(|start| follow(cx, start));
        let read = last_start(&[notes::READ_BEGUN]).map(|start| follow(cx, start));
        let read = read.filter(|read| write.as_ref().is_none_or(|write| !read.precedes(write)));
        let owners = ring::owners(key, world.config().replicas, world.node_count()).collect();
        let undeleted = write.as_ref().map_or_else(Vec::new, |write| undeleted(world, key, write));
        // Hide a read that found nothing if some replica still has the deleted value. The read would distract from that
        // replica.
        let found_nothing = |read: &Phase<'_>| read.end.is_some_and(|end| value_in(&end).is_none());
        let read = read.filter(|read| undeleted.is_empty() || !found_nothing(read));
        Self { key: Some(key), owners, write, read, undeleted }
    }

    /// Returns the nodes that have responded to both the write and the read.
    fn intersection(&self) -> NodeSet {
        let both = self.write.as_ref().zip(self.read.as_ref());
        both.map_or(NodeSet::EMPTY, |(write, read)| write.members & read.members)
    }

    /// Returns whether an operation's quorum includes a node that is not on the key's preference list.
    fn is_sloppy(&self, phase: &Phase<'_>) -> bool {
        phase.members.nodes().any(|id| !self.owners.contains(&id))
    }
}

fn is_start(note: &PastNote<'_>) -> bool {
    note.key == notes::READ_BEGUN || WRITES.contains(&note.key)
}

/// Returns the read or the write that a note starts.
fn follow<'a>(cx: &DiagramContext<'a, QuorumStore>, start: PastNote<'a>) -> Phase<'a> {
    let is_read = start.key == notes::READ_BEGUN;
    let (response, ends) = if is_read { (MessageKind::Response, READ_ENDS) } else { (MessageKind::Ack, WRITE_ENDS) };
    Phase::follow(cx, start, Trace { response: response as u8, retry: Some(notes::WAITED), ends })
}

/// Returns all versions in the result of a completed read. The read's note has only the last sibling, so the versions
/// are taken from the reply that the coordinator remembers.
fn returned<'a>(world: &'a World<QuorumStore>, read: &Phase<'_>) -> Option<&'a VersionSet> {
    let client = read.end?.process("client")?;
    match world.node(read.start.actor())?.answered.get(&client)? {
        (_, Reply::Read(result)) => Some(result),
        (_, Reply::Written(_)) => None,
    }
}

/// If `write` is an acknowledged deletion whose tombstones are all gone, returns the nodes that still store a value.
fn undeleted(world: &World<QuorumStore>, key: Key, write: &Phase<'_>) -> Vec<ProcessId> {
    let is_deleted = write.end.is_some() && value_in(&write.start).is_none();
    let has_tombstone = || merged_versions(world, key).versions.iter().any(|(version, _)| version.is_tombstone());
    if !is_deleted || has_tombstone() {
        return Vec::new();
    }
    let predates_deletion = |version: &Version| version.at < write.start.time();
    let stores_old_value = |id: &ProcessId| {
        world.disk(*id).and_then(|disk| disk.copies.get(&key)).is_some_and(|held| held.live().any(predates_deletion))
    };
    nodes(world).filter(stores_old_value).collect()
}

/// Returns N, R and W: the number of replicas, and the sizes of the read and write quorums. None exceeds the number of
/// nodes.
fn sizes(world: &World<QuorumStore>) -> [usize; 3] {
    let config = world.config();
    let copies = ring::owner_count(config.replicas, world.node_count());
    [copies, copies.min(config.read_quorum as usize), copies.min(config.write_quorum as usize)]
}

fn with_sizes(text: Text, world: &World<QuorumStore>) -> Text {
    let [copies, read, write] = sizes(world);
    text.with("n", number(copies)).with("r", number(read)).with("w", number(write))
}

fn value_in(note: &PastNote<'_>) -> Option<i64> {
    note.fact("value").and_then(value::of_fact)
}

/// Names what a write stores: its value, or a tombstone if the write is a deletion.
fn written(start: &PastNote<'_>) -> Arg {
    value_in(start).map_or(Arg::Word("quorum-store.diagram.a_tombstone"), |value| Arg::Plain(value::text(value)))
}

/// Returns the notes that start the operations to draw. The first note starts the followed operation.
fn current_starts<'a>(cx: &DiagramContext<'a, QuorumStore>) -> Vec<PastNote<'a>> {
    let world = cx.world;
    let busy_coordinators =
        alive(world).filter(|(_, node)| node.running.values().any(|operation| !operation.is_answered));
    // After a violation, an operation on the affected key is preferred.
    let evidence = cx.violation().and_then(|violation| world.monitor().evidence.0.get(&violation.property));
    let preferred_key = evidence.map(|evidence| evidence.key);
    quorum_diagram::current_of_one_key(cx, &is_start, preferred_key, busy_coordinators.map(|(id, _)| id).collect())
}

/// Draws a bracket around the nodes that have responded to an operation.
///
/// `name_key` is the translation key of the quorum's name. Once `needed` nodes have responded, the bracket is labelled
/// with the text for `complete_key`.
fn quorum_bracket(
    world: &World<QuorumStore>,
    phase: &Phase<'_>,
    needed: usize,
    name_key: &'static str,
    complete_key: &'static str,
    tone: Tone,
) -> Bracket {
    if usize::from(phase.members.count()) < needed {
        return quorum_diagram::bracket(phase.members, needed, Text::key(name_key), tone);
    }
    let label = with_sizes(Text::key(complete_key), world).with("quorum", Arg::Word(name_key));
    Bracket::new(phase.members.nodes(), label, tone).mentioned_as(Text::key(name_key))
}

pub(super) fn diagram(cx: &DiagramContext<'_, QuorumStore>) -> Diagram {
    let world = cx.world;
    let starts = current_starts(cx);
    let shown = Shown::new(cx, starts.first());
    let [copies, read_size, write_size] = sizes(world);
    let write = shown.write.as_ref().map(|write| {
        let name = if shown.is_sloppy(write) { "quorum-store.diagram.sloppy" } else { "diagram.quorum.write" };
        quorum_bracket(world, write, write_size, name, "quorum-store.diagram.write", cards::tone_in(&write.start))
    });
    let read = shown.read.as_ref().map(|read| {
        quorum_bracket(world, read, read_size, "diagram.quorum.read", "quorum-store.diagram.read", Tone::Client)
    });
    let phases = shown.write.as_ref().zip(shown.read.as_ref());
    let must_intersect = phases.is_some_and(|(write, read)| write.precedes(read) && read.end.is_some());
    let entry = |id, key, column| cards::entry(world, id, key, column);
    let comparison_table = store_rows::of_keys(cx, |disk| disk.copies.keys(), entry, [write.clone(), read.clone()]);
    let preference_list = Bracket::new(shown.owners.clone(), Text::key("quorum-store.diagram.list"), Tone::Muted);
    // The preference list gets a bracket only if some nodes are not on the list.
    let replicas = Replicas::new(nodes(world).map(|id| cards::replica(world, &shown, id)))
        .group((copies < world.node_count().into()).then_some(preference_list))
        .quorums(write, read)
        .overlap(must_intersect.then(|| quorum_diagram::overlap(world, shown.intersection())));
    let (operations, response_arrows): (Vec<_>, Vec<_>) =
        starts.iter().filter_map(|start| operation(cx, *start)).unzip();
    let (sentence, tone) = explanation(world, &shown);
    let mut sentence = with_sizes(sentence, world);
    // While a newer read is pending, say that the explanation is about the previous read.
    if shown.read.as_ref().is_some_and(|read| has_later_read(cx, read)) {
        sentence = text!("quorum-store.diagram.previous", text = quorum_diagram::nested(sentence));
    }
    let diagram = quorum_diagram::diagram(replicas, &operations, BOTH, quorum_diagram::messages(cx));
    diagram.arrows(response_arrows.into_iter().flatten()).compared_as(comparison_table).toned_note(sentence, tone)
}

/// Returns the operation that a note starts, and the arrows of its responses.
fn operation(cx: &DiagramContext<'_, QuorumStore>, start: PastNote<'_>) -> Option<(Operation, Vec<Arrow>)> {
    let node = start.actor();
    let key = key_of(&start)?;
    let phase = follow(cx, start);
    let [_, read_size, write_size] = sizes(cx.world);
    let chip = if start.key == notes::READ_BEGUN {
        let pending = Chip::new(quorum_diagram::reads(node, key)).tone(Tone::Client).tag(phase.progress(read_size));
        result(cx.world, &phase).unwrap_or(pending)
    } else {
        let title = match start.fact("value") {
            Some(_) => node_text("diagram.quorum.writes", node).with("value", written(&start)),
            None => node_text("quorum-store.diagram.deletes", node).with("key", Arg::Plain(key.to_string())),
        };
        Chip::new(title).tone(cards::tone_in(&start)).tag(phase.progress(write_size))
    };
    let figure = Coordinator::new(node, chip, phase.waiting_client());
    let response_arrows = responses(cx.world, &phase, &figure);
    let exchange = if start.key == notes::READ_BEGUN { READING } else { WRITING };
    // Once the operation has ended, further responses no longer change the result, so they are left out.
    let exchange = if phase.end.is_some() { Exchange { responses: &[], ..exchange } } else { exchange };
    Some((Operation { node, figure, phase: exchange }, response_arrows))
}

/// Returns an arrow for each response in the quorum of the coordinator's latest operation. Responses to a read are
/// labelled with their values.
fn responses(world: &World<QuorumStore>, phase: &Phase<'_>, figure: &Coordinator) -> Vec<Arrow> {
    let Some(coordinator) = world.node(phase.start.actor()) else { return Vec::new() };
    // Operations are numbered consecutively, so the count of operations is also the latest operation's number.
    let latest_number = coordinator.operations;
    let Some(operation) = coordinator.running.get(&latest_number) else { return Vec::new() };
    let arrow = |request: &ReplicaRequest| {
        let ReplicaRequest { answer: responder, told: returned_versions, .. } = request;
        let responder = responder.filter(|id| phase.members.contains(*id))?;
        // A response to a read returns versions, which give the arrow its tone. A response to a write returns none, so
        // the arrow gets the tone of the written versions.
        let versions = returned_versions.as_ref().unwrap_or(&operation.kept);
        let tone = versions.newest().map_or(Tone::Muted, view::tone);
        let arrow = Arrow::new(responder, figure.key(), Stroke::thin(tone));
        let Some(returned_versions) = returned_versions else { return Some(arrow) };
        Some(arrow.label(Chip::plain(contents(returned_versions)).tone(tone).solid()))
    };
    operation.places.iter().filter_map(arrow).collect()
}

/// Shows what a completed read returned. With last-writer-wins, it also shows the winning timestamp.
fn result(world: &World<QuorumStore>, read: &Phase<'_>) -> Option<Chip> {
    let versions = returned(world, read)?;
    let tone = if versions.versions.len() == 1 { cards::tone_in(&read.end?) } else { Tone::Neutral };
    let winner = if world.config().versions == Versioning::LastWriterWins { versions.newest() } else { None };
    let title = |value| text!("diagram.quorum.returns", value);
    let chip = Chip::new(title(values(versions))).tone(tone).or_shorter(title("…".to_owned()));
    let Some(winner) = winner else { return Some(chip) };
    Some(chip.tag(text!("quorum-store.diagram.newest", time = Arg::Time(winner.at))))
}

/// Returns whether a client has invoked another read since `read` ended, and the new read is still pending.
fn has_later_read(cx: &DiagramContext<'_, QuorumStore>, read: &Phase<'_>) -> bool {
    let Some(end) = read.end else { return false };
    // The operations are listed from the latest to the earliest.
    let mut later = cx.operations().take_while(|operation| operation.invoked_at >= end.time());
    later.any(|operation| matches!(operation.op, Op::Read(_)) && operation.ended_at.is_none())
}

/// Returns the merge of all replicas of a key and all hints for it.
fn merged_versions(world: &World<QuorumStore>, key: Key) -> VersionSet {
    let stored = nodes(world).filter_map(|id| world.disk(id)).flat_map(|disk| {
        let hints = disk.hints.iter().filter(move |((hinted, _), _)| *hinted == key).map(|(_, hint)| hint);
        disk.copies.get(&key).into_iter().chain(hints)
    });
    stored.fold(VersionSet::default(), |merged, versions| world.config().versions.merge(&merged, versions))
}

/// Returns the sentence that says why the read was fresh or stale, or what an operation is waiting for.
fn explanation(world: &World<QuorumStore>, shown: &Shown<'_>) -> (Text, Tone) {
    let client = |phase: &Phase<'_>| phase.start.process("client").unwrap_or_else(|| phase.start.actor());
    let phase_text = |sentence, phase: &Phase<'_>| {
        node_text(sentence, phase.start.actor()).with("client", Arg::Process(client(phase)))
    };
    let Some(read) = &shown.read else {
        let Some(write) = &shown.write else { return (Text::key("quorum-store.diagram.idle"), Tone::Neutral) };
        if !shown.undeleted.is_empty() {
            let holders = names(world, &shown.undeleted);
            return (text!("quorum-store.diagram.undeleted", nodes = holders), Tone::Bad);
        }
        let [copies, read_size, _] = sizes(world);
        let sentence = match write.end {
            None if world.node(write.start.actor()).is_none() => "quorum-store.diagram.interrupted",
            None => "quorum-store.diagram.writing",
            Some(_) if shown.is_sloppy(write) => "quorum-store.diagram.written_sloppily",
            // Every read quorum intersects the nodes that have acknowledged the write.
            Some(_) if usize::from(write.members.count()) + read_size > copies => "quorum-store.diagram.written",
            Some(_) => "quorum-store.diagram.written_partially",
        };
        return (phase_text(sentence, write), Tone::Neutral);
    };
    let Some(end) = read.end else { return (phase_text("quorum-store.diagram.reading", read), Tone::Neutral) };
    let result = returned(world, read);
    let noted_value = value_in(&end);
    let value = match (result, noted_value) {
        (Some(versions), _) => values(versions),
        (None, Some(noted_value)) => value::text(noted_value),
        (None, None) => "∅".to_owned(),
    };
    let read_text = |sentence| phase_text(sentence, read).with("value", Arg::Plain(value.clone()));
    let Some(write) = &shown.write else { return (read_text("quorum-store.diagram.no_write"), Tone::Neutral) };
    let written_value = value_in(&write.start);
    let has_written_value =
        |result: &VersionSet| result.versions.iter().any(|(version, _)| version.value() == written_value);
    let is_returned = noted_value == written_value || result.is_some_and(has_written_value);
    // With last-writer-wins, a version with a later timestamp overrules the write.
    let is_overruled = world.config().versions == Versioning::LastWriterWins
        && result.and_then(VersionSet::newest).is_some_and(|newest| newest.at > write.start.time());
    let freshness = Freshness::of(write, read, is_returned);
    let sentence = match freshness {
        Freshness::Fresh if end.key == notes::READ_SIBLINGS => "quorum-store.diagram.read_siblings",
        Freshness::Fresh => "quorum-store.diagram.fresh",
        // The read returned the write, although the two quorums are disjoint.
        Freshness::Lucky => "quorum-store.diagram.lucky",
        Freshness::Stale if shown.is_sloppy(write) => "quorum-store.diagram.stale_sloppy",
        Freshness::Stale => "quorum-store.diagram.stale",
        Freshness::Lost if is_overruled => "quorum-store.diagram.overruled",
        Freshness::Lost if written_value.is_none() => "quorum-store.diagram.resurrected",
        Freshness::Lost => "quorum-store.diagram.lost",
        // The read returned a write that had no quorum yet when the read began.
        Freshness::Early if write.end.is_some() => "quorum-store.diagram.early_then_written",
        Freshness::Early => "quorum-store.diagram.early",
        Freshness::Concurrent => "quorum-store.diagram.concurrent",
    };
    let text = read_text(sentence).with("written", written(&write.start));
    (text.with("nodes", names(world, &shown.intersection().to_vec())), freshness.tone())
}

pub(super) fn message_label(world: &World<QuorumStore>, message: &Message) -> Text {
    let name = message.look().name;
    let entry = |key: &Key, version_set: &VersionSet| format!("{key} = {}", contents(version_set));
    if let Message::Response { kept, .. } = message
        && let Some(newest) = kept.newest()
        && world.config().versions == Versioning::LastWriterWins
    {
        let label = text!("quorum-store.diagram.response", value = contents(kept));
        return label.with("time", Arg::Time(newest.at));
    }
    match message {
        Message::Repair { key, kept } | Message::Handoff { key, kept } => named(name, entry(key, kept)),
        Message::Ack { .. } => Text::key("quorum-store.diagram.stored"),
        Message::Read { key, .. } | Message::Taken { key, .. } => named(name, key),
        Message::Write { key, kept, .. } | Message::Response { key, kept, .. } => plain_label(entry(key, kept)),
        // Only the top 16 bits of each 64-bit hash are shown, as four hexadecimal digits.
        Message::Compare { hashes } => named_list(name, hashes.iter().map(|(_, hash)| format!("{:04x}", hash >> 48))),
        Message::Exchange { entries, .. } => named_list(name, entries.iter().map(|(key, kept)| entry(key, kept))),
    }
}
