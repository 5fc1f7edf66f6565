//! Describes the messages that the main view shows: their labels, which are routine, and which have just arrived.
//!
//! A *routine* message belongs to a periodic exchange in which nothing notable happens, such as a heartbeat.

use crate::views::feed::find_invocation;
use consistory_kernel::{
    AnyWorld, Body, Flight, LossCause, MessageId, ProcessStatus, Response, StepId, StepKind, StepRecord, notes,
};
use consistory_protocol_api::Recording;
use consistory_protocol_api::diagram::sides;
use consistory_protocol_api::scene_builder::draw_flight;
use consistory_scene::figure::LABELLED_MESSAGES_MAX;
use consistory_scene::{Delivery, Fate, Loss, Message, Text, separates, sort, text};

/// An exchange counts as routine only if its chain of causes, back to a timer or a boot, has at most this many steps.
const ROUTINE_STEPS_MAX: usize = 4;

/// Returns the label of each message in flight, or nothing if there are too many to read.
pub(super) fn labels(timeline: &Recording) -> Vec<(MessageId, Text)> {
    let world = timeline.world();
    let has_too_many = world.flights().nth(LABELLED_MESSAGES_MAX).is_some();
    if has_too_many {
        return Vec::new();
    }
    world.flights().map(|flight| (flight.id, label(timeline, world, flight))).collect()
}

/// Returns the messages in flight, oldest first.
pub(super) fn in_flight(timeline: &Recording) -> Vec<Message> {
    let world = timeline.world();
    let mut messages: Vec<Message> =
        world.flights().map(|flight| describe(timeline, world, flight, flight.cause)).collect();
    let sides = sides(world);
    // Mark the messages that are going to be lost.
    for (message, kernel_flight) in messages.iter_mut().zip(world.flights()) {
        let flight = &mut message.flight;
        // A message that was sent before a partition is lost when it is due, unless the partition has healed by then.
        // One that has reached a paused node is due only when that resumes.
        let is_waiting = flight.arrives_at <= world.time()
            && world.process(flight.to).is_some_and(|receiver| receiver.status == ProcessStatus::Paused);
        if flight.fate == Fate::Travelling && !is_waiting && !world.network().can_reach(flight.from, flight.to) {
            flight.fate = Fate::Doomed { at: flight.arrives_at };
        }
        // The kernel sets `wall` if a partition or a cut link drops the message, and clears it for a random loss.
        let is_random_loss = matches!(
            kernel_flight.fate,
            consistory_kernel::Fate::Doomed { cause: LossCause::Chance | LossCause::Dropped, .. }
        );
        let is_down = world.process(flight.to).is_some_and(|receiver| receiver.status == ProcessStatus::Crashed);
        message.loss = match flight.fate {
            Fate::Doomed { .. } if !is_random_loss && separates(&sides, flight.from, flight.to) => {
                Some(Loss::Partition)
            }
            Fate::Doomed { .. } => Some(Loss::Network),
            Fate::Travelling if is_down => Some(Loss::Receiver),
            Fate::Travelling | Fate::Held { .. } => None,
        };
    }
    sort::by_key(&mut messages, |message| message.flight.id);
    messages
}

/// Returns the latest messages that were delivered or lost at the cursor's time, at most `limit`.
pub(super) fn just_ended(timeline: &Recording, limit: usize) -> Vec<Message> {
    let now = timeline.world().time();
    let StepId(step_count) = timeline.world().steps();
    let steps = (0..step_count).rev().map(StepId);
    let records = steps.map_while(|step| Some((step, *timeline.record(step)?)));
    let steps_now = records.take_while(|(_, record)| record.time == now);
    let ends: Vec<(StepId, StepRecord)> =
        steps_now.filter(|(_, record)| matches!(record.kind, StepKind::Deliver | StepKind::Lose)).take(limit).collect();
    let mut messages = ended(timeline, &ends);
    // A message that has arrived before a partition would seem to cross it.
    let network = timeline.world().network();
    messages.retain(|Message { flight, delivery, .. }| {
        *delivery == Delivery::Lost || network.can_reach(flight.from, flight.to)
    });
    messages
}

/// Describes messages that have been delivered or lost. `ends` lists the steps that delivered or lost them, the latest
/// first. All of the messages must have been in flight at the same time.
///
/// The journal does not keep the contents of messages, so this function replays the run from a keyframe.
pub(crate) fn ended(timeline: &Recording, ends: &[(StepId, StepRecord)]) -> Vec<Message> {
    // In the world just before the earliest of these steps, all of the messages are still in flight.
    let Some((StepId(earliest), _)) = ends.last() else { return Vec::new() };
    let previous_step = earliest.checked_sub(1).map(StepId);
    let Some(before) = previous_step.and_then(|step| timeline.world_after(step)) else { return Vec::new() };
    let describe_end = |(step, record): &(StepId, StepRecord)| {
        let message_id = MessageId(record.item);
        let flight = before.flights().find(|flight| flight.id == message_id)?;
        let mut message = describe(timeline, &before, flight, *step);
        message.delivery = Delivery::Arrived;
        if record.kind == StepKind::Lose {
            message.delivery = Delivery::Lost;
            message.flight.fate = Fate::Doomed { at: record.time };
            let reason = timeline.journal_of(*step).notes_of(*step).first().map(|note| note.key);
            message.loss = Some(match reason {
                Some(notes::LOST_UNREACHABLE) if separates(&sides(&before), flight.from, flight.to) => Loss::Partition,
                Some(notes::LOST_DOWN | notes::LOST_ABSENT) => Loss::Receiver,
                _ => Loss::Network,
            });
        }
        Some(message)
    };
    ends.iter().rev().filter_map(describe_end).collect()
}

/// Describes a message. For a message in flight, `latest_step` is the step that sent the message. Otherwise
/// `latest_step` is the step that delivered or lost the message.
pub(crate) fn describe(timeline: &Recording, world: &AnyWorld, flight: &Flight, latest_step: StepId) -> Message {
    let mut message = Message::new(draw_flight(timeline.spec, flight));
    message.label = label(timeline, world, flight);
    // The payload is `None` for a client's request and for the response to a client.
    let payload = flight.body.message();
    message.content = payload.and_then(|payload| timeline.spec.log_content(world, [flight.from, flight.to], payload));
    let has_entries = message.content.as_ref().is_some_and(|content| !content.entries.is_empty());
    // Only a periodic message or a response can be routine, and only if it carries no log entries.
    let may_be_routine = !has_entries
        && payload.is_some_and(|payload| message.flight.is_response() || timeline.spec.is_periodic(payload));
    message.is_routine = may_be_routine && has_routine_causes(timeline, latest_step);
    message
}

/// Returns whether a step's chain of causes leads back to a timer or a boot, without any step that has a note.
fn has_routine_causes(timeline: &Recording, mut step: StepId) -> bool {
    for _ in 0..ROUTINE_STEPS_MAX {
        let Some(record) = timeline.record(step).filter(|record| !record.has_notes()) else { return false };
        match record.kind {
            StepKind::Timer | StepKind::Boot => return true,
            StepKind::Deliver | StepKind::Lose | StepKind::Disk => step = record.cause,
            StepKind::Client | StepKind::Edit | StepKind::Fault => return false,
        }
    }
    false
}

/// Returns the label that is drawn for a message.
pub fn label(timeline: &Recording, world: &AnyWorld, flight: &Flight) -> Text {
    let spec = timeline.spec;
    match &flight.body {
        Body::Peer { message, .. } => {
            let name = || Text::plain(spec.body_name(&flight.body).unwrap_or_default());
            // If a detail of the label is hidden in this run, the protocol supplies a label without that detail.
            let without_details =
                timeline.hidden_details().iter().find_map(|detail| spec.label_without(world, message, detail));
            without_details.or_else(|| spec.message_label(world, message)).unwrap_or_else(name)
        }
        Body::Request { op, .. } => spec.request_label(op),
        Body::Response { serial, answer } => match (answer, answer.error()) {
            (_, Some(error)) => Text::key(error.word),
            // The client may already have stopped waiting for its operation, so the journal is searched for it.
            (Response::Done(reply), None) => {
                find_invocation(timeline, timeline.current(), timeline.world().steps(), flight.to, *serial)
                    .map_or_else(|| Text::key("message.response"), |op| spec.response_label(op, reply))
            }
            (Response::Redirect(Some(node)), None) => text!("diagram.redirect", node = *node),
            (Response::Redirect(None), None) => Text::key("diagram.redirect.unknown"),
            (Response::Failed, None) => Text::key("diagram.rejection"),
        },
    }
}
