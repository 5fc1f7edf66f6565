//! A run's events as points of a space-time diagram, with the happens-before relation. Points are compact, because a
//! run has tens of thousands.

use consistory_kernel::MessageId;
use consistory_kernel::{Body, ProcessId, StepId, StepKind, Time};
use consistory_protocol_api::Recording;

/// An item selected for inspection.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Selection {
    /// A node or a client.
    Process(ProcessId),
    /// A message.
    Message(MessageId),
    /// A step.
    Step(StepId),
    /// An entry of a node's log, by its 1-based index.
    Entry(ProcessId, u32),
}

/// One event at a process, or between processes.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct EventPoint {
    /// The event's step.
    pub step: StepId,
    /// The virtual time, in microseconds.
    pub time: Time,
    /// The process at which it happened.
    pub process: ProcessId,
    /// The kind of event.
    pub kind: EventPointKind,
    /// The event that sent the message or armed the timer; [`StepId::NONE`] if there is none.
    pub cause: StepId,
    /// The message's sender, or the process itself if there is no message.
    pub from: ProcessId,
    /// Whether it is notable: an election, a fault or a client operation.
    pub is_notable: bool,
}

/// The kind of an event.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum EventPointKind {
    /// A message between nodes arrived.
    Received,
    /// A client request or a response arrived.
    Asked,
    /// A message was lost.
    Lost,
    /// A boot, a timer or a completed disk write.
    Local,
    /// A client's action or timeout.
    Client,
    /// An edit or an injected fault.
    Fault,
}

impl EventPoint {
    /// Returns the event that causally precedes this one: its cause, unless the message was lost.
    fn causal_predecessor(&self) -> StepId {
        if self.kind == EventPointKind::Lost { StepId::NONE } else { self.cause }
    }

    /// Returns whether a message was delivered or lost here.
    pub(crate) fn ends_message(&self) -> bool {
        matches!(self.kind, EventPointKind::Received | EventPointKind::Asked | EventPointKind::Lost)
    }
}

/// The events of a branch from some step on.
#[derive(Clone, Debug, PartialEq)]
pub struct EventPoints {
    /// The branch.
    pub branch: u32,
    /// The events, in order.
    pub list: Vec<EventPoint>,
}

/// Returns the events of the current branch from step `from` on.
pub(crate) fn spots(timeline: &Recording, from: StepId) -> EventPoints {
    let list = (from.0..timeline.tip().steps().0).filter_map(|step| point_at(timeline, StepId(step))).collect();
    EventPoints { branch: timeline.current().0, list }
}

fn point_at(timeline: &Recording, step: StepId) -> Option<EventPoint> {
    let journal = timeline.journal_of(step);
    let record = journal.step(step)?;
    let is_client_message = record.detail == Body::CLIENT_KIND;
    let kind = match record.kind {
        StepKind::Deliver if is_client_message => EventPointKind::Asked,
        StepKind::Deliver => EventPointKind::Received,
        StepKind::Lose => EventPointKind::Lost,
        StepKind::Boot | StepKind::Timer | StepKind::Disk => EventPointKind::Local,
        StepKind::Client => EventPointKind::Client,
        StepKind::Edit | StepKind::Fault => EventPointKind::Fault,
    };
    Some(EventPoint {
        step,
        time: record.time,
        process: record.actor,
        kind,
        cause: record.cause,
        from: record.peer,
        is_notable: record.kind == StepKind::Edit || journal.notes_of(step).iter().any(|note| note.mark.is_some()),
    })
}

/// An event's causal past and future, each stored as one boundary step per process.
///
/// The relation is Lamport's happens-before: program order at a process, and from a send to its receipt.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct CausalCone {
    /// The event itself.
    pub step: StepId,
    /// The process at which it happened.
    pub process: ProcessId,
    /// For each process, its last event in the causal past.
    past: Vec<Option<StepId>>,
    /// For each process, its first event in the causal future.
    future: Vec<Option<StepId>>,
}

/// The causal relation of one event to another.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Relation {
    /// They are the same event.
    Same,
    /// It happened before.
    Before,
    /// It happened after.
    After,
    /// Neither happened before the other.
    Concurrent,
}

impl CausalCone {
    /// Computes the cone of `step` among the events of its branch. Returns `None` if there is no such event.
    pub fn new(points: &[EventPoint], step: StepId, processes: usize) -> Option<Self> {
        let index = points.binary_search_by_key(&step, |point| point.step).ok()?;
        let mut cone =
            Self { step, process: points[index].process, past: vec![None; processes], future: vec![None; processes] };
        cone.compute_past(&points[..=index]);
        cone.compute_future(&points[index..]);
        Some(cone)
    }

    fn compute_past(&mut self, points: &[EventPoint]) {
        let process_of = |step: StepId| {
            points.binary_search_by_key(&step, |point| point.step).ok().map(|index| points[index].process)
        };
        if let Some(last) = self.past.get_mut(self.process.index()) {
            *last = Some(self.step);
        }
        for point in points.iter().rev() {
            let boundary = self.past.get(point.process.index()).copied().flatten();
            if boundary.is_none_or(|last| point.step > last) {
                continue;
            }
            if let Some(process) = process_of(point.causal_predecessor())
                && let Some(last) = self.past.get_mut(process.index())
            {
                *last = (*last).max(Some(point.cause));
            }
        }
    }

    fn compute_future(&mut self, points: &[EventPoint]) {
        if let Some(first) = self.future.get_mut(self.process.index()) {
            *first = Some(self.step);
        }
        // Only events from the cone's own step on need searching: an older cause cannot be in its future.
        for (index, point) in points.iter().enumerate() {
            let in_future = |step: StepId, process: ProcessId| {
                self.future.get(process.index()).copied().flatten().is_some_and(|first| first <= step)
            };
            if in_future(point.step, point.process) {
                continue;
            }
            let cause = points[..index].binary_search_by_key(&point.causal_predecessor(), |point| point.step).ok();
            if cause.is_some_and(|cause| in_future(points[cause].step, points[cause].process))
                && let Some(first) = self.future.get_mut(point.process.index())
            {
                *first = Some(point.step);
            }
        }
    }

    /// Returns the relation of the event `step` at `process` to the cone's event.
    pub fn relation(&self, step: StepId, process: ProcessId) -> Relation {
        let at = |list: &[Option<StepId>]| list.get(process.index()).copied().flatten();
        if step == self.step {
            Relation::Same
        } else if at(&self.past).is_some_and(|last| step <= last) {
            Relation::Before
        } else if at(&self.future).is_some_and(|first| step >= first) {
            Relation::After
        } else {
            Relation::Concurrent
        }
    }
}

/// Returns the step that a selection refers to: the step itself, a message's send, or a process's last step.
pub(crate) fn step_of(timeline: &Recording, selection: Selection) -> Option<StepId> {
    match selection {
        Selection::Step(step) => Some(step),
        Selection::Message(id) => timeline.world().flights().find(|flight| flight.id == id).map(|flight| flight.cause),
        Selection::Process(id) | Selection::Entry(id, _) => {
            let steps = (0..timeline.world().steps().0).rev().map(StepId);
            steps.into_iter().find(|step| timeline.record(*step).is_some_and(|record| record.actor == id))
        }
    }
}
