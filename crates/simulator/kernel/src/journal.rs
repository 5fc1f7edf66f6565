//! The record of a run: steps, notes and client operations. It uses flat vectors and does not allocate per step.

use crate::facts::{Fact, Facts};
use crate::{EndedMessage, Evidence, Flight, LossCause, Opaque, Outcome, ProcessId, StepId, Time, Trace, TraceValue};
use core::cell::RefCell;

/// The kind of a step.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum StepKind {
    /// A node booted at the start of the run.
    Boot,
    /// A message was delivered.
    Deliver,
    /// A message was lost.
    Lose,
    /// A timer fired.
    Timer,
    /// A client retried, timed out, or started a workload operation.
    Client,
    /// An edit was applied.
    Edit,
    /// Random fault injection, a flapping link or the adversary acted.
    Fault,
    /// A slow disk completed the writes of an earlier step, which now takes effect.
    Disk,
}

/// The record of one step.
#[derive(Clone, Copy, Debug)]
pub struct StepRecord {
    /// When it happened.
    pub time: Time,
    /// The step that sent the message or armed the timer.
    pub cause: StepId,
    /// Its kind.
    pub kind: StepKind,
    /// The kind of the message, or [`crate::Body::CLIENT_KIND`].
    pub detail: u8,
    /// The process that it happened to.
    pub actor: ProcessId,
    /// The sender of the message, if there is one; otherwise the actor.
    pub peer: ProcessId,
    /// The id of the message, or the index of the edit on its branch.
    pub item: u32,
    pub(crate) has_notes: bool,
}

impl StepRecord {
    /// Returns whether the step recorded a note.
    pub fn has_notes(&self) -> bool {
        self.has_notes
    }
}

/// A note: the id of an event, and the facts that fill the placeholders of its sentence.
#[derive(Clone, Copy, Debug)]
pub struct NoteRecord {
    /// The id, as in transcripts and in [`crate::notes`]. It is also the word key of the sentence.
    pub key: &'static str,
    /// The step that recorded it.
    pub step: StepId,
    /// The process that recorded it.
    pub actor: ProcessId,
    /// Its timeline mark, if it has one.
    pub mark: Option<MarkKind>,
    facts_start: u32,
    facts_count: u8,
}

/// The kind of a mark on the timeline.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum MarkKind {
    /// A node became leader or coordinator.
    Leader,
    /// A crash, restart, pause or skew.
    Fault,
    /// A partition or a cut link, or its healing.
    Network,
    /// A client operation started by an edit.
    Client,
    /// A property was violated, or a limit reached.
    Finding,
    /// Any other protocol milestone.
    Milestone,
    /// A value was irrevocably committed or decided.
    Commit,
    /// Acknowledged writes were lost.
    Loss,
}

impl MarkKind {
    /// Every kind.
    pub const ALL: [Self; 8] = [
        Self::Leader,
        Self::Fault,
        Self::Network,
        Self::Client,
        Self::Finding,
        Self::Milestone,
        Self::Commit,
        Self::Loss,
    ];
}

/// The invocation or completion of a client operation.
#[derive(Clone, Debug)]
pub struct OperationEvent {
    /// The step in which it happened.
    pub step: StepId,
    /// When it happened.
    pub time: Time,
    /// The client.
    pub client: ProcessId,
    /// The operation's serial number at that client.
    pub serial: u32,
    /// Node-to-node message delays between request and response; 0 for an invocation.
    pub delays: u16,
    /// Whether the operation was invoked or completed.
    pub stage: OperationStage,
}

/// The kind of an [`OperationEvent`].
#[derive(Clone, Debug)]
pub enum OperationStage {
    /// It was invoked.
    Invoked(Opaque),
    /// It completed with this outcome.
    Ended(Outcome<Opaque>),
}

/// A node's receipt of a client request, or its response, while the network is partitioned.
#[derive(Clone, Copy, Debug)]
pub struct PartitionedRequest {
    /// The step in which it happened.
    pub step: StepId,
    /// When it happened.
    pub time: Time,
    /// The node.
    pub node: ProcessId,
    /// A bit mask of the partition's groups that the node is in. Two nodes can communicate if they share a group.
    pub groups: u32,
    /// The client.
    pub client: ProcessId,
    /// The operation's serial number at that client.
    pub serial: u32,
    /// What happened.
    pub stage: RequestStage,
}

/// The kind of a [`PartitionedRequest`]. Redirects are not recorded.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum RequestStage {
    /// The node received the request.
    Received {
        /// The time since the client sent it.
        latency: Time,
    },
    /// The node had received the request and not responded when the partition began.
    Outstanding,
    /// The node sent a result.
    Answered,
    /// The node responded that the operation failed.
    Rejected,
}

/// The step count at which a run is assumed to continue to the default step limit: about an eighth of that limit.
const LONG_RUN_STEPS: usize = 1 << 18;

/// The estimated sizes of records, in bytes. An operation's includes the allocation of the operation or its reply.
const NOTE_BYTES: u64 = 32;
const FACT_BYTES: u64 = 4;
const OPERATION_BYTES: u64 = 96;
const OTHER_RECORD_BYTES: u64 = 40;

/// The record of a contiguous range of steps. The default is [disabled](Journal::disabled).
#[derive(Clone, Debug, Default)]
pub struct Journal {
    on: bool,
    /// The size of the records other than steps since [`Journal::take_growth`]. A disabled journal counts them too.
    growth: u64,
    first: u32,
    steps: Vec<StepRecord>,
    notes: Vec<NoteRecord>,
    facts: Facts,
    /// Indices of the notes that carry a mark.
    marks: Vec<u32>,
    /// The same indices, by the kind of the mark.
    marks_by_kind: [Vec<u32>; MarkKind::ALL.len()],
    operations: Vec<OperationEvent>,
    partitioned_requests: Vec<PartitionedRequest>,
    /// The steps at which a new highest epoch was reached.
    epochs: Vec<(Time, StepId, u64)>,
    /// The markers passed so far, if the journal collects them. Code that has only a `&Cx` passes markers too.
    traces: Option<RefCell<Vec<Trace>>>,
    /// The random values that nodes have drawn, if the journal collects markers.
    draws: Vec<u64>,
    evidence: Option<Box<Evidence>>,
}

impl Journal {
    /// Creates an empty journal whose first step will be `first`.
    pub fn from_step(first: StepId) -> Self {
        Self { on: true, first: first.0, ..Self::default() }
    }

    /// Creates a journal that records nothing, for replays.
    pub fn disabled() -> Self {
        Self::default()
    }

    /// Creates a journal that records only the [markers](crate::trace!) that nodes pass.
    pub fn tracing() -> Self {
        Self::disabled().with_tracing()
    }

    /// Makes the journal also collect markers, and the nodes' random draws.
    #[must_use]
    pub fn with_tracing(self) -> Self {
        Self { traces: Some(RefCell::default()), ..self }
    }

    /// Makes the journal also collect [`Evidence`].
    #[must_use]
    pub fn with_evidence(self) -> Self {
        Self { evidence: Some(Box::default()), ..self }
    }

    /// Returns the evidence, if the journal collects it.
    #[inline]
    pub fn evidence(&self) -> Option<&Evidence> {
        self.evidence.as_deref()
    }

    #[inline]
    pub(crate) fn message_ended(&mut self, step: StepId, flight: &Flight, loss: Option<LossCause>) {
        if let Some(evidence) = &mut self.evidence {
            evidence.messages.push(EndedMessage { step, flight: flight.clone(), loss });
        }
    }

    /// Returns the random values that nodes have drawn, in order. Only a tracing journal has any.
    pub fn draws(&self) -> &[u64] {
        &self.draws
    }

    /// Records a node's random draw if the journal is tracing, and returns it.
    #[inline]
    pub(crate) fn drawn<T: Copy + Into<u64>>(&mut self, value: T) -> T {
        if self.is_tracing() {
            self.push_draw(value.into());
        }
        value
    }

    #[cold]
    #[inline(never)]
    fn push_draw(&mut self, value: u64) {
        self.draws.push(value);
    }

    /// Removes and returns the markers passed so far. Only a [tracing](Journal::tracing) journal has any.
    pub fn take_traces(&mut self) -> Vec<Trace> {
        self.traces.as_ref().map(RefCell::take).unwrap_or_default()
    }

    #[inline]
    pub(crate) fn is_tracing(&self) -> bool {
        self.traces.is_some()
    }

    #[cold]
    #[inline(never)]
    pub(crate) fn trace(&self, node: ProcessId, marker: &'static str, values: &[TraceValue]) {
        if let Some(traces) = &self.traces {
            traces.borrow_mut().push(Trace::new(node, marker, values));
        }
    }

    pub(crate) fn begin(&mut self, record: StepRecord) {
        if self.on {
            if self.steps.len() == LONG_RUN_STEPS {
                self.reserve_for_long_run();
            }
            self.steps.push(record);
        }
    }

    /// Reserves space for a run of maximum length. WebAssembly never releases memory, so each doubling would leave the
    /// old buffer behind, whereas pages that are never written cost nothing.
    #[cold]
    fn reserve_for_long_run(&mut self) {
        // If a reservation fails, the vector grows on demand as usual.
        let _ = self.steps.try_reserve_exact(7 * LONG_RUN_STEPS);
        let _ = self.notes.try_reserve_exact(8 * self.notes.len());
        let _ = self.operations.try_reserve_exact(8 * self.operations.len());
        self.facts.reserve_multiple(10);
    }

    pub(crate) fn note(
        &mut self,
        step: StepId,
        actor: ProcessId,
        mark: Option<MarkKind>,
        key: &'static str,
        facts: &[(&'static str, Fact)],
    ) {
        self.growth += NOTE_BYTES + FACT_BYTES * facts.len() as u64;
        if !self.on {
            return;
        }
        let facts_start = self.facts.end();
        let facts_count = u8::try_from(facts.len()).unwrap_or(u8::MAX);
        for (name, fact) in facts {
            self.facts.push(name, *fact);
        }
        if let Some(last) = self.steps.last_mut() {
            last.has_notes = true;
        }
        if let Some(mark) = mark {
            let index = u32::try_from(self.notes.len()).unwrap_or(u32::MAX);
            self.marks.push(index);
            self.marks_by_kind[mark as usize].push(index);
        }
        self.notes.push(NoteRecord { key, step, actor, mark, facts_start, facts_count });
    }

    pub(crate) fn operation(&mut self, event: OperationEvent) {
        self.growth += OPERATION_BYTES;
        if self.on {
            self.operations.push(event);
        }
    }

    pub(crate) fn partitioned_request(&mut self, event: PartitionedRequest) {
        self.growth += OTHER_RECORD_BYTES;
        if self.on {
            self.partitioned_requests.push(event);
        }
    }

    pub(crate) fn epoch(&mut self, time: Time, step: StepId, epoch: u64) {
        self.growth += OTHER_RECORD_BYTES;
        if self.on {
            self.epochs.push((time, step, epoch));
        }
    }

    /// Returns the estimated size of what was recorded since the last call, apart from steps.
    pub(crate) fn take_growth(&mut self) -> u64 {
        core::mem::take(&mut self.growth)
    }

    /// Returns the id of the first step.
    pub fn first(&self) -> StepId {
        StepId(self.first)
    }

    /// Returns the id one past the last step.
    pub fn end_step(&self) -> StepId {
        StepId(self.first + u32::try_from(self.steps.len()).unwrap_or(0))
    }

    /// Returns the record of a step, or `None` if it is not in this journal.
    pub fn step(&self, step: StepId) -> Option<&StepRecord> {
        self.steps.get(step.0.checked_sub(self.first)? as usize)
    }

    /// Returns all steps, in order.
    pub fn steps(&self) -> &[StepRecord] {
        &self.steps
    }

    /// Returns the last notable step before `before`.
    ///
    /// A delivery, timer, boot or disk completion at a node (an id below `nodes`) is notable only if it has notes.
    pub fn last_notable_step(&self, before: StepId, nodes: u16) -> Option<StepId> {
        let known = before.0.saturating_sub(self.first).min(u32::try_from(self.steps.len()).unwrap_or(u32::MAX));
        (0..known as usize).rev().find_map(|index| {
            let record = &self.steps[index];
            let is_routine =
                matches!(record.kind, StepKind::Deliver | StepKind::Timer | StepKind::Boot | StepKind::Disk);
            let is_notable = record.has_notes || !is_routine || record.actor.0 >= nodes;
            is_notable.then(|| StepId(self.first + u32::try_from(index).unwrap_or(u32::MAX)))
        })
    }

    /// Returns the notes of a step.
    pub fn notes_of(&self, step: StepId) -> &[NoteRecord] {
        if !self.step(step).is_some_and(|record| record.has_notes) {
            return &[];
        }
        let rest = &self.notes[self.notes.partition_point(|note| note.step < step)..];
        &rest[..rest.iter().take_while(|note| note.step == step).count()]
    }

    /// Returns the facts of one of this journal's notes.
    pub fn facts_of(&self, note: &NoteRecord) -> Vec<(&'static str, Fact)> {
        self.facts.read(note.facts_start, note.facts_count)
    }

    /// Returns all notes, in order.
    pub fn notes(&self) -> &[NoteRecord] {
        &self.notes
    }

    /// Iterates over the marked notes, in order.
    pub fn marked(&self) -> impl DoubleEndedIterator<Item = &NoteRecord> {
        self.marks.iter().map(|index| &self.notes[*index as usize])
    }

    /// Returns the marks of one kind before step `before`, in order, as indices into [`Self::notes`].
    pub fn marks_before(&self, kind: MarkKind, before: StepId) -> &[u32] {
        let marks = &self.marks_by_kind[kind as usize];
        &marks[..marks.partition_point(|index| self.notes[*index as usize].step < before)]
    }

    /// Returns the number of marked notes.
    pub fn mark_count(&self) -> usize {
        self.marks.len()
    }

    /// Returns the invocations and completions of client operations, in order.
    pub fn operations(&self) -> &[OperationEvent] {
        &self.operations
    }

    /// Returns the part of [`Self::operations`] that precedes step `before`.
    pub fn operations_before(&self, before: StepId) -> &[OperationEvent] {
        &self.operations[..self.operations.partition_point(|event| event.step < before)]
    }

    /// Returns the requests that nodes received, and their responses, while the network was partitioned.
    pub fn partitioned_requests(&self) -> &[PartitionedRequest] {
        &self.partitioned_requests
    }

    /// Returns `(time, step, epoch)` for each new highest epoch.
    pub fn epochs(&self) -> &[(Time, StepId, u64)] {
        &self.epochs
    }
}
