//! Builds the data for a live run's panels: the scene, the timeline, the property checks and the inspector.

use super::commits::{add_commit_times, commits, matrix};
use crate::api::Violation;
use crate::registry;
use crate::views::spacetime::Selection;
use crate::views::{feed, routing};
use consistory_kernel::{
    Body, BranchInfo, Edit, Fact, Flight, Journal, Map, MarkKind, MessageId, NoteRecord, Opaque, OperationStage,
    Outcome, ProcessId, Segment, StepId, StepKind, Time,
};
use consistory_protocol_api::scene_builder;
use consistory_protocol_api::{AnyInspector, AnySpec, Property, Recording};
use consistory_scene::{
    Arg, Band, BranchLine, Check, CheckState, ClientOperation, Expectation, FeedLine, Field, Inspection,
    OperationState, Scene, Text, TimelineMark, TimelineView, Tone, text,
};
use std::collections::BTreeMap;

/// The number of recent operations shown for each client.
const OPERATIONS_SHOWN: usize = 3;

/// The approximate maximum number of separate marks of one kind on the timeline.
const MARKS_MAX: u16 = 128;

/// The maximum number of causes that the inspector lists.
const CAUSES_MAX: usize = 8;

pub(super) fn scene(timeline: &Recording) -> Scene {
    let mut scene = scene_builder::scene(timeline.spec, timeline.world());
    for client in scene.clients.iter_mut().filter(|client| !client.is_absent) {
        client.operations = operations(timeline, client.id);
    }
    add_commit_times(timeline, &mut scene.cards);
    // Hiding a detail that is named like a node hides that node's card.
    scene.cards.retain(|card| !timeline.hidden_details().contains(&card.name));
    if timeline.hidden_details().iter().any(|detail| detail == super::diagram::LATENCIES) {
        scene.late.clear();
    }
    scene
}

/// Returns a client's most recent operations, oldest first.
fn operations(timeline: &Recording, client: ProcessId) -> Vec<ClientOperation> {
    let world = timeline.world();
    let steps = world.steps();
    let target = || world.client(client)?.pending.as_ref().map(|pending| pending.asked);
    // Without this bound, a client with few operations would have the whole run searched for more.
    let wanted = world.client(client).map_or(0, |client| OPERATIONS_SHOWN.min(client.serial as usize));
    if wanted == 0 {
        return Vec::new();
    }
    let mut ended = Vec::new();
    let mut operations = Vec::new();
    let path = timeline.path();
    let events = path.iter().rev().flat_map(|segment| {
        let events = segment.journal.operations_before(segment.until.min(steps));
        events.iter().rev().map(|event| (event, segment.journal))
    });
    for (event, journal) in events.filter(|(event, _)| event.client == client) {
        match &event.stage {
            OperationStage::Ended(outcome) => {
                ended.push((event.serial, event.time, outcome, routing::sender(journal, event.step)));
            }
            OperationStage::Invoked(op) => {
                let end = ended.iter().find(|(serial, ..)| *serial == event.serial);
                let (state, label) = match end {
                    None => (OperationState::Pending, timeline.spec.label(op)),
                    Some((_, _, Outcome::Ok(reply), _)) => {
                        // A rejected operation, such as an aborted transaction, did not take effect.
                        let took_effect = timeline.spec.returned(reply).is_some();
                        let state = if took_effect { OperationState::Ok } else { OperationState::Failed };
                        (state, timeline.spec.answered(op, reply))
                    }
                    Some((_, _, Outcome::Failed, _)) => (OperationState::Failed, timeline.spec.label(op)),
                    Some((_, _, Outcome::Unknown, _)) => (OperationState::Unknown, timeline.spec.label(op)),
                };
                let label = if label == timeline.spec.label(op) { timeline.spec.caption(op) } else { label };
                let ended_at = end.map(|(_, time, ..)| *time);
                let server = end.map_or_else(target, |(.., server)| *server);
                operations.push(ClientOperation { label, invoked_at: event.time, ended_at, state, server });
                if operations.len() == wanted {
                    break;
                }
            }
        }
    }
    operations.reverse();
    operations
}

/// Adds the bands and the marks to a timeline's outline.
pub(super) fn timeline(timeline: &Recording, mut view: TimelineView) -> TimelineView {
    view.bands.push(band(timeline.spec, 0, 0));
    for segment in timeline.path() {
        let epochs = segment.journal.epochs().iter().filter(|(_, step, _)| *step < segment.until);
        view.bands.extend(epochs.map(|(time, _, epoch)| band(timeline.spec, *time, *epoch)));
        let groups: Map<u32, u32> =
            MarkKind::ALL.iter().flat_map(|kind| mark_groups(&segment, *kind, view.until)).collect();
        view.marks.extend(groups.into_iter().filter_map(|(index, more)| {
            mark(timeline.spec, segment.journal, &segment.journal.notes()[index as usize], more)
        }));
    }
    view
}

pub(super) fn timeline_outline(timeline: &Recording) -> TimelineView {
    let tip = timeline.tip();
    let current = timeline.current();
    let branches = timeline.branches().map(|branch| branch_line(timeline, branch, branch.id == current)).collect();
    TimelineView { until: tip.time(), steps: tip.steps().0, branches, ..TimelineView::default() }
}

/// Groups the marks of one kind that are too close to distinguish on a timeline that ends at `until`, if they are commits
/// or very many. Returns the note index of each group's first mark, and the number of the others.
fn mark_groups(segment: &Segment<'_>, kind: MarkKind, until: Time) -> Vec<(u32, u32)> {
    let journal = segment.journal;
    let resolution = until / Time::from(MARKS_MAX);
    let mut rest = journal.marks_before(kind, segment.until);
    let width = match kind {
        // A width that changes only by doubling keeps the marks in place while the run grows.
        _ if rest.len() > usize::from(MARKS_MAX) => resolution.next_power_of_two(),
        MarkKind::Commit => resolution,
        _ => 0,
    };
    let time = |index: &u32| journal.step(journal.notes()[*index as usize].step).map_or(0, |record| record.time);
    let mut groups = Vec::new();
    while let Some((first, later)) = rest.split_first() {
        let end = time(first) + width;
        let more = later.partition_point(|index| time(index) < end);
        groups.push((*first, u32::try_from(more).unwrap_or(u32::MAX)));
        rest = &later[more..];
    }
    groups
}

fn band(spec: &'static AnySpec, from: u64, epoch: u64) -> Band {
    Band { from, tone: Tone::nth(epoch), label: spec.epoch.map(|name| name.of(epoch)) }
}

fn mark(spec: &'static AnySpec, journal: &Journal, note: &NoteRecord, more: u32) -> Option<TimelineMark> {
    let time = journal.step(note.step)?.time;
    let kind = note.mark?;
    let label = match kind {
        MarkKind::Finding => finding_label(spec, journal, note),
        MarkKind::Client => {
            let invoked = journal.operations().get(journal.operations_before(note.step).len());
            let invoked = invoked.filter(|event| event.step == note.step);
            match invoked.map(|event| &event.stage) {
                Some(OperationStage::Invoked(op)) => spec.caption(op),
                Some(OperationStage::Ended(_)) | None => process_label(note.actor),
            }
        }
        MarkKind::Network => Text::plain(""),
        MarkKind::Loss => Text::key("kernel.loss"),
        MarkKind::Leader | MarkKind::Fault | MarkKind::Milestone | MarkKind::Commit => process_label(note.actor),
    };
    let says = if kind == MarkKind::Client { label.clone() } else { feed::note_text(spec, journal, note) };
    Some(TimelineMark { step: note.step, time, kind, label, says, more })
}

/// Returns the violated property's name, or the note's text if the run hit a limit.
fn finding_label(spec: &'static AnySpec, journal: &Journal, note: &NoteRecord) -> Text {
    let property = journal.facts_of(note).iter().find_map(|(name, fact)| match fact {
        Fact::Number(number) if *name == "property" => spec.properties.get(usize::try_from(*number).ok()?),
        Fact::Number(_) | Fact::Process(_) | Fact::Time(_) | Fact::Name(_) | Fact::Word(_) => None,
    });
    property.map_or_else(|| feed::note_text(spec, journal, note), |property| Text::key(property.name))
}

fn process_label(id: ProcessId) -> Text {
    text!("plain", text = id)
}

fn branch_line(timeline: &Recording, branch: BranchInfo, current: bool) -> BranchLine {
    let names = timeline.names();
    let label = match timeline.first_edit_of(branch.id).filter(|_| branch.parent.is_some()) {
        Some(edit) => feed::edit_text(timeline.spec, edit, names),
        None if branch.parent.is_some() => Text::key("timeline.without-action"),
        None => Text::key("timeline.original"),
    };
    BranchLine { id: branch.id.0, from: branch.forked_at, until: branch.until, current, label }
}

pub(super) fn checks(timeline: &Recording) -> Vec<Check> {
    let world = timeline.world();
    let unpromised = world.excused() | timeline.spec.unpromised(&timeline.spec.setup_at(world));
    let checks = timeline.spec.properties.iter().enumerate().map(|(number, property)| {
        let state = match property.expectation {
            Expectation::Always => {
                let finding = world.violations().iter().find(|finding| usize::from(finding.property) == number);
                let unviolated =
                    if unpromised >> number & 1 == 1 { CheckState::NotPromised } else { CheckState::Holds };
                finding.map_or(unviolated, |finding| CheckState::Violated {
                    step: finding.step,
                    time: finding.time,
                    nodes: finding.nodes.clone(),
                })
            }
            Expectation::Sometimes if world.reached() >> number & 1 == 1 => CheckState::Reached,
            Expectation::Eventually if timeline.spec.eventually(world, number) => CheckState::Reached,
            Expectation::Sometimes | Expectation::Eventually => CheckState::NotYet,
        };
        Check {
            id: property.id,
            name: Text::key(property.name),
            explanation: Text::key(property.says),
            source: property.source,
            expectation: property.expectation,
            beyond: caveat(timeline, property, number).map(Text::key),
            // Omit the category if it only repeats the property's name.
            part: property.part.filter(|part| part.id() != property.id).map(|part| Text::key(part.name())),
            harm: property.harm,
            state,
        }
    });
    let limit = world.halted().map(|_| Check {
        id: "limit",
        name: Text::key("kernel.limit"),
        explanation: Text::key("kernel.limit.says"),
        source: "",
        expectation: Expectation::Always,
        beyond: None,
        part: None,
        harm: None,
        state: CheckState::Violated {
            step: StepId(world.steps().0.saturating_sub(1)),
            time: world.time(),
            nodes: Vec::new(),
        },
    });
    checks.chain(limit).collect()
}

/// Returns the translation key of the conditions under which a property is not guaranteed. For a violated property,
/// returns it only if those conditions applied at the violation.
pub(super) fn caveat(timeline: &Recording, property: &Property, number: usize) -> Option<&'static str> {
    let world = timeline.world();
    let finding = world.violations().iter().find(|finding| usize::from(finding.property) == number);
    let Some(finding) = finding else { return property.beyond };
    let is_tuned = timeline.edits().any(|(step, _, edit)| step > finding.step && changes_settings(edit));
    let then = if is_tuned { timeline.world_after(finding.step) } else { None };
    timeline.spec.caveat(then.as_ref().unwrap_or(world), property, finding.suffered)
}

fn changes_settings(edit: &Edit) -> bool {
    use Edit::{Calm, Latency, LinkLatency, Loss, Patience, Reordering, Tune};
    matches!(edit, Tune(..) | Patience(..) | Latency(_) | LinkLatency(..) | Loss(_) | Reordering(_) | Calm)
}

/// Describes a violation. Returns `None` if the run only reached a limit.
pub(super) fn finding(timeline: &Recording, violation: &consistory_kernel::Violation) -> Option<Violation> {
    let property = timeline.spec.properties.get(usize::from(violation.property))?.id;
    Some(Violation { property, step: violation.step, time: violation.time, nodes: violation.nodes.clone() })
}

pub(super) fn inspect(timeline: &Recording, selection: Selection) -> Option<Inspection> {
    match selection {
        Selection::Process(id) => inspect_process(timeline, id),
        Selection::Message(id) => inspect_message(timeline, id),
        Selection::Step(step) => inspect_step(timeline, step),
        Selection::Entry(id, index) => inspect_entry(timeline, id, index),
    }
}

/// Inspects a log entry, as shown in the matrix.
fn inspect_entry(timeline: &Recording, id: ProcessId, index: u32) -> Option<Inspection> {
    let matrix = matrix(timeline)?;
    let row = matrix.rows.iter().find(|row| row.id == id)?;
    let cell = row.cells.iter().find(|cell| cell.index == index)?;
    let title = text!("inspect.entry", index = Arg::Number(i64::from(index)), node = id);
    let mut fields = vec![field("inspect.holds", cell.title.clone())];
    let mut causes = Vec::new();
    if let Some((time, is_known)) = matrix.commit_of(cell) {
        let key = if is_known { "inspect.committed" } else { "inspect.committed_elsewhere" };
        fields.push(time_field(key, time));
        // The cause is the feed line of the committing step.
        let commit = commits(timeline, index, 1).into_iter().flatten().next();
        causes.extend(commit.and_then(|(step, _)| summary_line(timeline, step)));
    }
    Some(Inspection { title, fields, causes })
}

fn inspect_process(timeline: &Recording, id: ProcessId) -> Option<Inspection> {
    let world = timeline.world();
    let title = process_label(id);
    let causes = recent_lines(timeline, id);
    if let Some(client) = world.client(id) {
        let target = field("inspect.asks", process_label(client.target));
        let serial = field("inspect.serial", Text::plain(client.serial.to_string()));
        let waiting = field("inspect.waiting", Text::plain(client.queue.len().to_string()));
        return Some(Inspection { title, fields: vec![target, serial, waiting], causes });
    }
    let fields = if let Some(fields) = registry::answers(timeline.spec.id)?.node_fields(world, id) {
        fields
    } else {
        world.process(id)?;
        vec![field("inspect.status", Text::key(scene_builder::status_key(world, id)))]
    };
    Some(Inspection { title, fields, causes })
}

/// Returns the most recent feed lines of a process, newest first.
fn recent_lines(timeline: &Recording, id: ProcessId) -> Vec<FeedLine> {
    let steps = (0..timeline.world().steps().0).rev().map(StepId);
    let own = steps.filter(|step| timeline.record(*step).is_some_and(|record| record.actor == id));
    own.flat_map(|step| feed::of_step(timeline, step).into_iter().rev()).take(CAUSES_MAX).collect()
}

fn inspect_message(timeline: &Recording, id: MessageId) -> Option<Inspection> {
    let flight = timeline.world().flights().find(|flight| flight.id == id)?;
    let inspector = registry::answers(timeline.spec.id)?;
    let mut fields = match &flight.body {
        Body::Peer { message, .. } => inspector.message_fields(message),
        Body::Request { serial, op } => {
            vec![
                field("inspect.operation", timeline.spec.label(op)),
                field("inspect.serial", Text::plain(serial.to_string())),
            ]
        }
        Body::Response { serial, answer } => response_fields(inspector, *serial, answer),
    };
    fields.push(time_field("inspect.sent", flight.sent_at));
    fields.push(time_field("inspect.arrives", flight.arrives_at));
    if let Some(original) = flight.copy_of {
        fields.push(field("inspect.copy_of", Text::plain(original.to_string())));
    }
    Some(Inspection { title: message_title(timeline.spec, flight), fields, causes: chain(timeline, flight.cause) })
}

/// Returns the title of the message that each edit of the current branch acts on, if it names one.
pub(super) fn edited_messages(timeline: &Recording) -> BTreeMap<StepId, Text> {
    let named = |(step, _, edit): (StepId, _, &Edit)| match edit {
        Edit::Message(id, _) => Some((step, *id)),
        _ => None,
    };
    let ids: BTreeMap<StepId, MessageId> = timeline.edits().filter_map(named).collect();
    let mut titles = BTreeMap::new();
    if let Some((last, _)) = ids.last_key_value() {
        // The journal does not have a message that never arrives, so the run is executed again.
        timeline.replay(*last, &mut |world| {
            let flight = ids.get(&world.steps()).and_then(|id| world.flights().find(|flight| flight.id == *id));
            titles.extend(flight.map(|flight| (world.steps(), message_title(timeline.spec, flight))));
        });
    }
    titles
}

/// Returns the kind, id, sender and recipient of a message.
pub(crate) fn message_title(spec: &'static AnySpec, flight: &Flight) -> Text {
    let name = match &flight.body {
        Body::Peer { .. } => Arg::Plain(spec.body_name(&flight.body).unwrap_or_else(|| "?".to_owned())),
        Body::Request { .. } => Arg::Word("message.request"),
        Body::Response { .. } => Arg::Word("message.response"),
    };
    text!("inspect.message", message = name, id = flight.id.to_string(), from = flight.from, to = flight.to)
}

fn response_fields(inspector: &AnyInspector, serial: u32, answer: &consistory_kernel::Response<Opaque>) -> Vec<Field> {
    use consistory_kernel::Response;
    let value = match answer {
        _ if let Some(error) = answer.error() => Text::key(error.word),
        Response::Done(reply) => Text::plain(inspector.reply_text(reply)),
        Response::Redirect(Some(node)) => text!("inspect.redirect", node = *node),
        Response::Redirect(None) => Text::key("inspect.redirect.nowhere"),
        Response::Failed => Text::key("inspect.failed"),
    };
    vec![field("inspect.answer", value), field("inspect.serial", Text::plain(serial.to_string()))]
}

fn field(name: &'static str, value: Text) -> Field {
    Field { name: Text::key(name), value }
}

fn time_field(name: &'static str, time: u64) -> Field {
    field(name, text!("plain", text = Arg::Time(time)))
}

fn inspect_step(timeline: &Recording, step: StepId) -> Option<Inspection> {
    let record = timeline.record(step)?;
    let lines = feed::of_step(timeline, step);
    let title = lines.first().map_or_else(|| process_label(record.actor), |line| line.text.clone());
    let mut fields =
        vec![time_field("inspect.time", record.time), field("inspect.process", process_label(record.actor))];
    fields.extend(lines.into_iter().skip(1).map(|line| field("inspect.fact", line.text)));
    Some(Inspection { title, fields, causes: chain(timeline, step) })
}

/// Returns a step's chain of causes, nearest first, one line each. The chain stops at a timer, which fires because
/// nothing reset it rather than because of the step that armed it.
fn chain(timeline: &Recording, origin: StepId) -> Vec<FeedLine> {
    let mut lines = Vec::new();
    let mut last = timeline.record(origin);
    while lines.len() < CAUSES_MAX
        && let Some(record) = last.filter(|record| record.kind != StepKind::Timer)
    {
        last = timeline.record(record.cause);
        lines.extend(last.and_then(|_| summary_line(timeline, record.cause)));
    }
    lines
}

fn summary_line(timeline: &Recording, step: StepId) -> Option<FeedLine> {
    feed::summary_line(feed::of_step(timeline, step))
}
