//! A run's client history, in the form that the consistency checkers and the panels use.

use consistory_checks::{Call, Case, History, Object, Recorder, Value};
use consistory_kernel::{BranchId, Fault, Opaque, OperationStage, Outcome, ProcessId, StepId, Time, notes};
use consistory_protocol_api::{ObservedTransaction, Recording};
use consistory_scene::{OperationState, Text, text};
use std::collections::BTreeMap;

/// The invocation or completion of a client operation.
#[derive(Clone, Debug, PartialEq)]
pub struct OperationEvent {
    /// The step in which it happened.
    pub step: StepId,
    /// The virtual time, in microseconds.
    pub time: Time,
    /// The client.
    pub client: ProcessId,
    /// The client's process number in the history. As in Jepsen, a client continues as a new process after an unknown
    /// outcome, because the old operation may still take effect.
    pub process: u64,
    /// The key that the operation accesses.
    pub key: Value,
    /// The requested call.
    pub call: Call,
    /// The operation, with its reply once there is one.
    pub label: Text,
    /// The number of message delays between nodes from request to response. 0 for an invocation.
    pub delays: u16,
    /// Whether this is the invocation, or how the operation completed.
    pub stage: Stage,
}

/// The invocation of an operation, or its outcome.
#[derive(Clone, Debug, PartialEq)]
pub enum Stage {
    /// It was invoked.
    Invoked,
    /// It took effect and returned this value.
    Ok(Value),
    /// It never took effect.
    Failed,
    /// Its outcome is unknown.
    Unknown,
}

/// Returns the operation events on the current branch before step `until`.
pub fn operation_events(timeline: &Recording, until: StepId) -> Vec<OperationEvent> {
    operation_events_on(timeline, timeline.current(), until)
}

/// Returns the operation events on `branch` before step `until`. An interactive transaction is one operation.
pub(crate) fn operation_events_on(timeline: &Recording, branch: BranchId, until: StepId) -> Vec<OperationEvent> {
    let requests = request_events(timeline, branch, until);
    let recorded = timeline.operations_on(branch, until);
    let Some(transactions) = timeline.spec.transactions(&recorded.collect::<Vec<_>>()) else { return requests };
    let event = |(index, transaction, outcome): (usize, &ObservedTransaction, _)| {
        let stage = match outcome {
            None => Stage::Invoked,
            Some(Outcome::Ok(reads)) => Stage::Ok(reads),
            Some(Outcome::Failed) => Stage::Failed,
            Some(Outcome::Unknown) => Stage::Unknown,
        };
        let label = transaction_label(transaction, &requests);
        OperationEvent { call: transaction.call(), label, stage, ..requests[index].clone() }
    };
    ObservedTransaction::boundaries(&transactions).into_iter().map(event).collect()
}

/// Lists a transaction's first statements, with their results.
fn transaction_label(transaction: &ObservedTransaction, requests: &[OperationEvent]) -> Text {
    const STATEMENTS_MAX: usize = 8;
    let statements = transaction.events.chunks(2);
    let ellipsis = (statements.len() > STATEMENTS_MAX).then(|| Text::plain("…"));
    let labels = statements.take(STATEMENTS_MAX).filter_map(|events| Some(requests[*events.last()?].label.clone()));
    let both = |first, rest| text!("diagram.operation.both", first, rest);
    labels.chain(ellipsis).reduce(both).unwrap_or_else(|| Text::plain(""))
}

/// Like [`operation_events_on`], with each statement of an interactive transaction as an operation.
pub(crate) fn request_events(timeline: &Recording, branch: BranchId, until: StepId) -> Vec<OperationEvent> {
    let world = timeline.tip();
    let nodes = world.node_count();
    let clients = world.process_ids().filter(|id| world.client(*id).is_some()).count() as u64;
    // For each client: its current operation, and how often it has continued as a new process.
    let mut per_client: Vec<(Option<&Opaque>, u64)> = world.process_ids().map(|_| (None, 0)).collect();
    let mut events = Vec::new();
    for event in timeline.operations_on(branch, until) {
        let Some((invoked, incarnation)) = per_client.get_mut(event.client.index()) else { continue };
        let process = u64::from(event.client.0 - nodes) + 1 + *incarnation * clients;
        if let OperationStage::Invoked(op) = &event.stage {
            *invoked = Some(op);
        }
        let Some(op) = *invoked else { continue };
        let (stage, label) = match &event.stage {
            OperationStage::Invoked(_) => (Stage::Invoked, timeline.spec.label(op)),
            OperationStage::Ended(Outcome::Failed) => (Stage::Failed, timeline.spec.label(op)),
            OperationStage::Ended(Outcome::Unknown) => (Stage::Unknown, timeline.spec.label(op)),
            OperationStage::Ended(Outcome::Ok(reply)) => {
                (timeline.spec.returned(reply).map_or(Stage::Failed, Stage::Ok), timeline.spec.answered(op, reply))
            }
        };
        if stage == Stage::Unknown {
            *incarnation += 1;
        }
        let (key, call) = timeline.spec.call(op);
        let consistory_kernel::OperationEvent { step, time, client, delays, .. } = *event;
        events.push(OperationEvent { step, time, client, process, key, call, label, delays, stage });
    }
    events
}

/// The clients' operations, and the faults that were active meanwhile.
#[derive(Clone, Debug, PartialEq)]
pub struct ClientHistory {
    /// The operations, in the order of invocation.
    pub operations: Vec<ObservedOperation>,
    /// The operations in the form that checkers take, without those that failed.
    pub history: History,
    /// The type of the object that the clients share.
    pub object: Object,
    /// The initial value of each key.
    pub initial: Value,
    /// Faults, in the order in which they began.
    pub faults: Vec<FaultSpan>,
}

/// An operation as its client observed it.
#[derive(Clone, Debug, PartialEq)]
pub struct ObservedOperation {
    /// The client.
    pub client: ProcessId,
    /// The request, with its result if known.
    pub label: Text,
    /// Its outcome so far.
    pub state: OperationState,
    /// When it was invoked.
    pub invoked_at: Time,
    /// When it ended, unless it is pending.
    pub ended_at: Option<Time>,
    /// The step that invoked it.
    pub step: StepId,
    /// The step that ended it, unless it is pending.
    pub last_step: Option<StepId>,
    /// Its index in [`ClientHistory::history`], or `None` if it failed.
    pub place: Option<usize>,
}

impl ObservedOperation {
    /// Creates an operation that belongs to no step, and has no place in the checkers' history.
    pub(crate) fn new(
        client: ProcessId,
        label: Text,
        state: OperationState,
        invoked_at: Time,
        ended_at: Option<Time>,
    ) -> Self {
        Self { client, label, state, invoked_at, ended_at, step: StepId::NONE, last_step: None, place: None }
    }
}

/// The interval during which a fault was active.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct FaultSpan {
    /// The kind of fault.
    pub kind: FaultKind,
    /// The affected process: the first endpoint for a cut link, `None` for a partition.
    pub process: Option<ProcessId>,
    /// The start time, in microseconds.
    pub from: Time,
    /// The end time, or `None` if the fault is still active.
    pub until: Option<Time>,
}

/// The kinds of [`Fault`] whose intervals a history shows.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum FaultKind {
    /// A node was down.
    Crash,
    /// A node was paused.
    Pause,
    /// The network was partitioned.
    Partition,
    /// A link was cut in at least one direction.
    Cut,
    /// A node processed events slowly.
    Slow,
    /// A node's forced writes were slow.
    SlowDisk,
}

/// The start or end of a fault.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct FaultEvent {
    /// The virtual time, in microseconds.
    pub time: Time,
    /// The kind of fault.
    pub kind: FaultKind,
    /// The affected process: the first endpoint for a cut link, `None` for a partition.
    pub process: Option<ProcessId>,
    /// `true` if the fault starts, `false` if it ends.
    pub begins: bool,
}

/// Returns the starts and ends of faults before the cursor, whether edited in, injected at random or automatic.
pub(crate) fn fault_events(timeline: &Recording) -> Vec<FaultEvent> {
    let steps = timeline.world().steps();
    let mut events = Vec::new();
    for segment in timeline.path() {
        let end = segment.until.min(steps);
        for note in segment.journal.notes().iter().take_while(|note| note.step < end) {
            let Some((kind, begins)) = fault_of(note.key) else { continue };
            let Some(record) = segment.journal.step(note.step) else { continue };
            let process = (kind != FaultKind::Partition).then_some(note.actor);
            let mut push = |kind, process, begins| events.push(FaultEvent { time: record.time, kind, process, begins });
            match (kind, begins) {
                // A crash ends a pause.
                (FaultKind::Crash, true) => push(FaultKind::Pause, process, false),
                // A new partition or slowdown replaces the previous one.
                (FaultKind::Partition | FaultKind::Slow | FaultKind::SlowDisk, true) => push(kind, process, false),
                // Healing restores every cut link.
                (FaultKind::Partition, false) if note.key == notes::HEALED => push(FaultKind::Cut, None, false),
                (_, _) => {}
            }
            push(kind, process, begins);
        }
    }
    events
}

/// Returns the kind of fault that a note reports, and whether the fault starts.
fn fault_of(key: &str) -> Option<(FaultKind, bool)> {
    let (fault, begins) = Fault::of_note(key)?;
    let kind = match fault {
        Fault::Crash => FaultKind::Crash,
        Fault::Pause => FaultKind::Pause,
        Fault::Partition => FaultKind::Partition,
        Fault::Cut => FaultKind::Cut,
        Fault::Slow => FaultKind::Slow,
        Fault::SlowDisk => FaultKind::SlowDisk,
        _ => return None,
    };
    Some((kind, begins))
}

impl ClientHistory {
    /// Creates a history without faults.
    pub(crate) fn new(operations: Vec<ObservedOperation>, history: History, object: Object, initial: Value) -> Self {
        Self { operations, history, object, initial, faults: Vec::new() }
    }

    /// Returns what the checkers take.
    pub(crate) fn case(&self) -> Case<'_> {
        Case { history: &self.history, object: self.object, initial: &self.initial }
    }

    /// Converts an index into [`Self::history`] to an index into [`Self::operations`].
    pub fn position(&self, checked_index: usize) -> Option<usize> {
        // Both lists have the same order, but the checkers' history omits failed operations.
        let mut low = checked_index;
        loop {
            let found = self.operations.get(low)?.place;
            match found {
                Some(found) if found == checked_index => return Some(low),
                Some(found) if found < checked_index => low += checked_index - found,
                Some(_) => return None,
                None => low += 1,
            }
        }
    }

    /// Builds a history from operation events and fault events.
    pub fn from_events(events: Vec<OperationEvent>, object: Object, faults: &[FaultEvent]) -> Self {
        let mut recorder = Recorder::default();
        let mut operations: Vec<ObservedOperation> = Vec::new();
        let mut open: BTreeMap<ProcessId, usize> = BTreeMap::new();
        for event in events {
            let OperationEvent { process, client, time, label, .. } = event;
            let state = match &event.stage {
                Stage::Invoked => OperationState::Pending,
                Stage::Ok(_) => OperationState::Ok,
                Stage::Failed => OperationState::Failed,
                Stage::Unknown => OperationState::Unknown,
            };
            // The kernel's clients have one operation in progress at a time, so recording cannot fail.
            let _ = match event.stage {
                Stage::Invoked => recorder.invoke(process, event.key, event.call, time),
                Stage::Ok(returned) => recorder.succeed(process, returned, time),
                Stage::Failed => recorder.fail(process, time),
                Stage::Unknown => recorder.mark_unknown(process, time),
            };
            if state == OperationState::Pending {
                open.insert(client, operations.len());
                let invoked = ObservedOperation::new(client, label, state, time, None);
                operations.push(ObservedOperation { step: event.step, ..invoked });
            } else if let Some(operation) = open.remove(&client).and_then(|index| operations.get_mut(index)) {
                let ended_at = Some(time);
                let last_step = Some(event.step);
                *operation = ObservedOperation { label, state, ended_at, last_step, ..operation.clone() };
            }
        }
        let took_effect = operations.iter_mut().filter(|operation| operation.state != OperationState::Failed);
        for (index, operation) in took_effect.enumerate() {
            operation.place = Some(index);
        }
        Self { operations, history: recorder.history(), object, initial: object.initial(), faults: spans(faults) }
    }
}

/// Pairs the starts and ends of faults into intervals.
pub(crate) fn spans(events: &[FaultEvent]) -> Vec<FaultSpan> {
    let mut spans: Vec<FaultSpan> = Vec::new();
    for FaultEvent { time, kind, process, begins } in events {
        if *begins {
            spans.push(FaultSpan { kind: *kind, process: *process, from: *time, until: None });
            continue;
        }
        // An end without a process, such as healing, applies to every process.
        let ends = |span: &FaultSpan| span.kind == *kind && (process.is_none() || span.process == *process);
        for span in spans.iter_mut().filter(|span| span.until.is_none() && ends(span)) {
            span.until = Some(*time);
        }
    }
    spans
}
