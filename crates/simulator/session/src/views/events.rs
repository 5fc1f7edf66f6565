//! A run's events with their causes, independent of the protocol: the input of diagrams and exports.

use crate::views::feed;
use consistory_kernel::{Edit, EditScope, MessageId, ProcessId, StepId, StepKind, Time};
use consistory_protocol_api::Recording;
use consistory_scene::Text;

/// One event.
#[derive(Clone, Debug, PartialEq)]
pub struct Event {
    /// The event's step, or [`StepId::NONE`] for a line of narration.
    pub step: StepId,
    /// The virtual time, in microseconds.
    pub time: Time,
    /// The kind of event.
    pub kind: EventKind,
    /// The process at which it happened, or `None` for a network edit or narration.
    pub process: Option<ProcessId>,
    /// The event that sent the message, or armed the timer.
    pub cause: Option<StepId>,
    /// Its feed lines. The first describes the event itself.
    pub lines: Vec<Text>,
    /// Whether it is notable: an election, a fault or a client operation.
    pub is_notable: bool,
}

/// The kind of an event.
#[derive(Clone, Debug, PartialEq)]
pub enum EventKind {
    /// An event without a message: a boot, a timer or an edit.
    Local,
    /// A message arrived.
    Received(EventMessage),
    /// A message to the process was lost.
    Lost(EventMessage),
}

/// The message that an event delivered or lost.
#[derive(Clone, Debug, PartialEq)]
pub struct EventMessage {
    /// Its id.
    pub id: MessageId,
    /// Its sender.
    pub from: ProcessId,
    /// The name of its kind.
    pub name: Text,
}

/// Returns the events of the current branch.
pub fn events(timeline: &Recording) -> Vec<Event> {
    let edits: Vec<(StepId, &Edit)> = timeline.edits().map(|(step, _, edit)| (step, edit)).collect();
    (0..timeline.tip().steps().0).filter_map(|step| event_at(timeline, &edits, StepId(step))).collect()
}

/// Returns a line of narration as an event that belongs to no process.
pub(crate) fn narration(time: Time, text: Text) -> Event {
    let (step, lines) = (StepId::NONE, vec![text]);
    Event { step, time, kind: EventKind::Local, process: None, cause: None, lines, is_notable: true }
}

fn event_at(timeline: &Recording, edits: &[(StepId, &Edit)], step: StepId) -> Option<Event> {
    let record = timeline.record(step)?;
    let message = || EventMessage {
        id: MessageId(record.item),
        from: record.peer,
        name: Text { key: "plain", args: vec![("text", feed::ended_message_name(timeline, record))] },
    };
    let kind = match record.kind {
        StepKind::Deliver => EventKind::Received(message()),
        StepKind::Lose => EventKind::Lost(message()),
        StepKind::Boot | StepKind::Timer | StepKind::Client | StepKind::Edit | StepKind::Fault | StepKind::Disk => {
            EventKind::Local
        }
    };
    let edit = edits.binary_search_by_key(&step, |(step, _)| *step).ok().map(|index| edits[index].1);
    let process = edit.is_none_or(|edit| matches!(edit.scope(), EditScope::Process(_))).then_some(record.actor);
    let lines = feed::of_step(timeline, step);
    Some(Event {
        step,
        time: record.time,
        kind,
        process,
        cause: (record.cause != StepId::NONE).then_some(record.cause),
        is_notable: lines.iter().any(|line| line.notable),
        lines: lines.into_iter().map(|line| line.text).collect(),
    })
}
