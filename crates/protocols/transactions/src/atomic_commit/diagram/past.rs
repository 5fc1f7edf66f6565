//! Reconstructs a transaction's states and messages from the journal, because the nodes keep neither.
//!
//! The journal lists the steps of a run, and the notes that the nodes recorded in them. The "followed" transaction is
//! the one that the diagram shows. A "fault" here is any change of a node's or a link's health, including a repair.

use super::{CommitDiagram, Focus, Phase, State};
use crate::atomic_commit::{MANAGER, TxnId, TxnOutcome, Vote, notes};
use consistory_kernel::notes::{
    CUT, CUT_ENDED, HEALED, PARTITION_ENDED, PARTITIONED, PAUSED, RESTARTED, RESUMED, is_crash,
};
use consistory_kernel::{Body, Fact, Map, MessageId, NodeSet, ProcessId, Set, StepId, StepKind, Time};
use consistory_protocol_api::blocks::why::nodes;
use consistory_protocol_api::diagram::{DiagramContext, PastNote, PastPartition, PastStep};
use consistory_scene::Loss;

/// The number of steps that are examined.
const STEPS_MAX: usize = 1_500;
/// The diagram replays the run to find out which participants were blocked just before a fault. Replays are expensive,
/// so only this many of the latest faults are examined.
const FAULTS_MAX: usize = 6;

/// A point in the run. Events at the same time have different moments if a fault lies between them.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct Moment {
    pub(super) time: Time,
    /// The number of faults so far.
    faults: u32,
}

impl Moment {
    /// Returns the earliest moment that has this time.
    pub(super) fn first(time: Time) -> Self {
        Self { time, faults: 0 }
    }
}

/// A change of a node's state. `state` is `None` if the node no longer has any state for the transaction.
#[derive(Clone, Copy)]
pub(super) struct Change {
    pub(super) at: Moment,
    pub(super) state: Option<State>,
    /// Whether a fault keeps the node from leaving that state.
    pub(super) is_blocked: bool,
}

/// The step in which a message was sent.
#[derive(Clone, Copy, Default)]
pub(super) struct Origin {
    pub(super) at: Moment,
    /// Whether the step concerns the followed transaction.
    pub(super) is_followed: bool,
    /// The state of the sender after the step.
    pub(super) state: Option<State>,
}

/// A kind of message between nodes.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) struct Kind {
    pub(crate) name: &'static str,
    pub(crate) phase: Phase,
    pub(crate) content: Content,
}

/// What a message reports about its sender. The journal does not record a message's content, so the label is derived
/// from the state in which the sender sent the message.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Content {
    Vote,
    Decision,
    State,
    /// The message's content cannot be derived from the sender's state.
    Other,
}

/// A message that is in flight, or that has been delivered or lost.
#[derive(Clone, Copy)]
pub(super) struct Transfer {
    pub(super) id: MessageId,
    /// `None` for a client's request or response.
    pub(super) kind: Option<Kind>,
    pub(super) from: ProcessId,
    pub(super) to: ProcessId,
    pub(super) origin: Origin,
    /// When the message was delivered or lost, or when it is due to arrive.
    pub(super) end: Moment,
    /// The kind of the step that delivered or lost the message, or `None` while it is in flight.
    pub(super) end_kind: Option<StepKind>,
    /// Why it was lost.
    pub(super) loss: Option<Loss>,
}

impl Transfer {
    /// Returns whether this is a client's request or response that was lost, which explains why the client waits.
    pub(super) fn is_lost_client_message(&self) -> bool {
        self.kind.is_none() && self.end_kind == Some(StepKind::Lose)
    }

    pub(super) fn is_in(&self, phase: Phase) -> bool {
        self.kind.is_some_and(|kind| kind.phase == phase)
    }
}

/// What has happened since the followed transaction began, and the faults that were in effect at that time.
#[derive(Default)]
pub(super) struct Past {
    pub(super) changes: Map<ProcessId, Vec<Change>>,
    pub(super) transfers: Vec<Transfer>,
    /// The votes that the manager has received since it last started.
    pub(super) votes: Map<ProcessId, Vote>,
    /// When the client sent the transaction.
    pub(super) start: Moment,
    pub(super) now: Moment,
    /// The node that last took over from the manager, and when.
    pub(super) takeover: Option<(ProcessId, Moment)>,
    pub(super) partitions: Vec<PastPartition>,
    /// The step and the moment of each fault.
    faults: Vec<(StepId, Moment)>,
    /// An [`Origin`] for each examined step. All messages that a step sends share its origin.
    origins: Map<StepId, Origin>,
}

impl Past {
    pub(super) fn new<P: CommitDiagram>(cx: &DiagramContext<'_, P>, focus: &Focus<'_, P>) -> Self {
        let txn_name = focus.txn.map(TxnId::fact);
        let is_start = |note: PastNote<'_>| note.key == notes::EXECUTES && note.fact("txn") == txn_name;
        let start_step = cx.steps().take(STEPS_MAX).find(|step| step.notes().any(is_start));
        // The step in which the client sent the transaction, if that is recent enough.
        let invocation = || {
            let awaited = cx.awaited()?;
            let since = cx.steps().take(STEPS_MAX).take_while(|step| step.record.time >= awaited.invoked_at);
            Some(since.last()?.id)
        };
        let request = start_step.map(|step| step.record.cause).or_else(invocation);
        let is_since_request = |step: &PastStep<'_>| request.is_none_or(|request| step.id >= request);
        let mut past = Self { partitions: cx.partitions(), ..Self::default() };
        // The steps are listed from the latest to the earliest.
        let mut steps: Vec<_> = cx.steps().take(STEPS_MAX).take_while(is_since_request).collect();
        if let Some(request) = request {
            steps.extend(lasting_faults(cx, &past.partitions, request));
        }
        for step in steps.iter().rev() {
            past.add_step(focus, *step, txn_name);
        }
        // The diagram starts at the client's request. If that step is unknown, it starts at the earliest examined step.
        let first_origin = request.and_then(|request| past.origins.get(&request)).or(past.origins.values().next());
        past.start = first_origin.map(|origin| origin.at).unwrap_or_default();
        for id in nodes(cx.world) {
            past.reconcile(focus, id);
        }
        let blocked = past.blocked_periods(cx, focus);
        for id in nodes(cx.world) {
            past.mark_blocking(id, &blocked);
        }
        past.now.time = cx.now();
        past.remove_irrelevant_messages();
        past.add_messages_in_flight(cx, focus);
        past
    }

    /// Adds the messages in flight. If a message's sending step was not examined, the message is drawn from `start`.
    fn add_messages_in_flight<P: CommitDiagram>(&mut self, cx: &DiagramContext<'_, P>, focus: &Focus<'_, P>) {
        for flight in cx.world.flights() {
            let kind = if let Body::Peer { kind, .. } = flight.body { P::kind(kind) } else { None };
            let mut origin =
                self.origins.get(&flight.cause).copied().unwrap_or(Origin { at: self.start, ..Origin::default() });
            // The sending step may have been about several transactions, so the message itself takes precedence.
            if let Some(txn) = flight.body.message().and_then(|message| P::txn_of(message.get())) {
                origin.is_followed = Some(txn) == focus.txn;
            }
            let end = Moment { time: flight.arrives_at.max(self.now.time), ..self.now };
            let (id, from, to) = (flight.id, flight.from, flight.to);
            self.add_transfer(Transfer { id, kind, from, to, origin, end, end_kind: None, loss: None });
        }
    }

    /// Records a step's notes, and the message that it delivered or lost. `txn_name` is the name that notes use for the
    /// followed transaction.
    fn add_step<P: CommitDiagram>(&mut self, focus: &Focus<'_, P>, step: PastStep<'_>, txn_name: Option<Fact>) {
        let record = step.record;
        self.now.time = record.time;
        // For a step that delivers or loses a message, the cause is the step that sent the message.
        let cause = self.origins.get(&record.cause).copied();
        let mut names_any_txn = false;
        let mut names_followed_txn = false;
        let mut noted_decision = None;
        for note in step.notes() {
            let Some(txn) = note.fact("txn") else {
                self.add_fault(focus, &note);
                continue;
            };
            names_any_txn = true;
            if Some(txn) == txn_name {
                names_followed_txn = true;
                noted_decision = decision_in(&note).or(noted_decision);
                self.add_note(focus, &note);
            }
        }
        // A step that names no transaction belongs to the same one as the step that caused it.
        let is_followed = if names_any_txn { names_followed_txn } else { cause.is_some_and(|cause| cause.is_followed) };
        // If the step has noted a decision, the step's messages are labelled with that decision.
        let state = noted_decision.or(self.state(record.actor));
        self.origins.insert(step.id, Origin { at: self.now, is_followed, state });
        if let Some(cause) = cause
            && matches!(record.kind, StepKind::Deliver | StepKind::Lose)
        {
            // In a step that delivers or loses a message, `detail` is the message's kind and `item` is its id.
            let kind = P::kind(record.detail);
            // A message between nodes belongs to the followed transaction only if both the sending step and the
            // receiving step belong to it. For a client's message, only the receiving step counts.
            let is_client_message = kind.is_none();
            let is_message_followed = if is_client_message { is_followed } else { cause.is_followed && is_followed };
            self.add_transfer(Transfer {
                id: MessageId(record.item),
                kind,
                from: record.peer,
                to: record.actor,
                origin: Origin { is_followed: is_message_followed, ..cause },
                end: self.now,
                end_kind: Some(record.kind),
                loss: step.loss(&self.partitions),
            });
        }
    }

    /// Records the state, takeover or vote that a note about the followed transaction reports.
    fn add_note<P: CommitDiagram>(&mut self, focus: &Focus<'_, P>, note: &PastNote<'_>) {
        let state = match note.key {
            notes::EXECUTES | notes::WORKED | notes::QUEUES => Some(State::Working),
            notes::ASKS => Some(State::Collecting),
            notes::LEARNS => decision_in(note),
            notes::VOTES_NO | notes::REFUSED | notes::WORK_TIMEOUT | notes::LOCK_TIMEOUT | notes::REQUEST_TIMEOUT => {
                Some(State::Decided(TxnOutcome::Abort))
            }
            _ => P::state_noted(note),
        };
        // A node that is both coordinator and participant shows only its states as a participant.
        let is_participant = focus.members.contains(note.actor());
        let is_hidden = |state: State| is_participant && state.is_coordinating();
        if state.is_some_and(|state| !is_hidden(state)) {
            self.enter(note.actor(), self.now, state);
        }
        if Some(note.key) == P::TAKEOVER_NOTE {
            self.takeover = Some((note.actor(), self.now));
        }
        self.votes.extend(P::vote_noted(focus.world, note));
    }

    /// Records the fault that a note reports. Other notes are ignored.
    fn add_fault<P: CommitDiagram>(&mut self, focus: &Focus<'_, P>, note: &PastNote<'_>) {
        let id = note.actor();
        if matches!(note.key, PARTITIONED | PARTITION_ENDED | CUT | CUT_ENDED | HEALED) {
            self.now.faults += 1;
            self.faults.push((note.step.id, self.now));
        }
        let mut states_from_latest = self.changes_of(id).iter().rev().map(|change| change.state);
        let state = match note.key {
            // A restarted node returns to the last state that it has on disk.
            RESTARTED => states_from_latest.flatten().find(|state| focus.record_on_disk(id, *state).is_some()),
            // A resumed node returns to the state before its pause. The latest state is `Paused`, so skip that one.
            RESUMED => states_from_latest.nth(1).flatten(),
            PAUSED => Some(State::Paused),
            key if is_crash(key) => Some(State::Crashed),
            _ => return,
        };
        if id == MANAGER && state == Some(State::Crashed) {
            self.votes.clear();
        }
        self.now.faults += 1;
        self.faults.push((note.step.id, self.now));
        self.enter(id, self.now, state);
    }

    /// Adds a message. Retries must not crowd out the protocol's other messages, so only the first and the latest copy
    /// of a repeated message are kept. For a repeated inquiry, only the latest copy is kept.
    fn add_transfer(&mut self, new: Transfer) {
        let identity = |transfer: &Transfer| (transfer.kind, transfer.from, transfer.to, transfer.origin.is_followed);
        let has_ended_earlier = |old: &Transfer| old.end_kind.is_some() && old.end.time < self.now.time;
        let is_earlier_copy = |old: &Transfer| identity(old) == identity(&new) && has_ended_earlier(old);
        let mut earlier_copies = self.transfers.iter().enumerate().filter(|(_, old)| is_earlier_copy(old));
        // The new message replaces the first copy of an inquiry, or the second copy of any other message.
        let is_inquiry = new.is_in(Phase::Inquiry);
        let replaced = if is_inquiry { earlier_copies.next() } else { earlier_copies.nth(1) };
        if let Some((index, _)) = replaced {
            self.transfers.remove(index);
        }
        self.transfers.push(new);
    }

    /// Removes the past messages of other transactions. Also removes a message that was lost at a crashed manager, if
    /// it was part of a broadcast that reached other nodes. A message that ends right now is always kept.
    fn remove_irrelevant_messages(&mut self) {
        // The messages of one broadcast have the same sender and were sent at the same moment.
        let broadcast = |transfer: &Transfer| (transfer.from, transfer.origin.at);
        let delivered = self.transfers.iter().filter(|transfer| transfer.end_kind == Some(StepKind::Deliver));
        let delivered: Vec<_> = delivered.map(broadcast).collect();
        let is_lost_part_of_broadcast = |transfer: &Transfer| {
            transfer.to == MANAGER
                && transfer.end_kind == Some(StepKind::Lose)
                && delivered.contains(&broadcast(transfer))
                && self.state_at(MANAGER, transfer.origin.at) == Some(State::Crashed)
        };
        let is_kept = |transfer: &Transfer| {
            transfer.end.time == self.now.time
                || transfer.is_lost_client_message()
                || (transfer.origin.is_followed && !is_lost_part_of_broadcast(transfer))
        };
        self.transfers = self.transfers.iter().copied().filter(is_kept).collect();
    }

    /// Makes a node's last recorded state agree with its actual state. The two can differ if no note has reported the
    /// actual state, or if that state began before `start`.
    fn reconcile<P: CommitDiagram>(&mut self, focus: &Focus<'_, P>, id: ProcessId) {
        let actual = if focus.world.node(id).is_some() { focus.state(id) } else { Some(State::Crashed) };
        if actual.is_none() || self.state(id) == Some(State::Paused) {
            return;
        }
        let receipt = self.transfers.iter().rfind(|transfer| transfer.to == id && transfer.origin.is_followed);
        // The node presumably entered the state when it last received a message of the transaction.
        let at = match (self.changes_of(id).last(), receipt) {
            (Some(last), Some(receipt)) => receipt.end.max(last.at),
            (Some(last), None) => last.at,
            (None, _) => self.start,
        };
        self.enter(id, at, actual);
    }

    /// Divides the recent past into periods, with a new one after each fault. Returns the start of each period, with
    /// the participants that were blocked at the end of that period.
    fn blocked_periods<P: CommitDiagram>(
        &self,
        cx: &DiagramContext<'_, P>,
        focus: &Focus<'_, P>,
    ) -> Vec<(Moment, NodeSet)> {
        // `end` is the step of the fault that ends a period, or `None` for the current period.
        let with_blocked = |start: Moment, end: Option<StepId>| {
            let Some(end) = end else { return (start, blocked_participants(focus)) };
            let last_step = StepId(end.0.saturating_sub(1));
            let last_moment = self.origins.get(&last_step).map_or(start, |origin| origin.at);
            // `world_before` replays the run, which is expensive. Only a participant in doubt can be blocked, so the
            // replay is skipped if no participant was in doubt.
            let world = if self.has_doubt_at(last_moment) { cx.world_before(end) } else { None };
            let blocked =
                world.map_or(NodeSet::EMPTY, |world| blocked_participants(&Focus::<P>::on(world.typed(), focus.txn)));
            (start, blocked)
        };
        // Each fault ends one period and starts the next. The first period starts with the run, and the last has no
        // end.
        let starts = [Moment::default()].into_iter().chain(self.faults.iter().map(|(_, at)| *at));
        let ends = self.faults.iter().map(|(step, _)| Some(*step)).chain([None]);
        let skipped_periods = self.faults.len().saturating_sub(FAULTS_MAX);
        starts.zip(ends).skip(skipped_periods).map(|(start, end)| with_blocked(start, end)).collect()
    }

    fn has_doubt_at(&self, at: Moment) -> bool {
        self.changes.keys().any(|id| self.state_at(*id, at).is_some_and(State::is_in_doubt))
    }

    /// Splits a participant's time in doubt at the starts of `periods`, and marks the parts in which it was blocked.
    fn mark_blocking(&mut self, id: ProcessId, periods: &[(Moment, NodeSet)]) {
        let Some(unmarked) = self.changes.get(&id) else { return };
        let starts = periods.iter().map(|(start, _)| *start);
        let moments: Set<Moment> = unmarked.iter().map(|change| change.at).chain(starts).collect();
        let change = |at| {
            let state = self.state_at(id, at);
            let period = periods.iter().rfind(|(start, _)| *start <= at);
            let is_blocked_in_period = period.is_some_and(|(_, blocked)| blocked.contains(id));
            Change { at, state, is_blocked: is_blocked_in_period && state.is_some_and(State::is_in_doubt) }
        };
        // Leave out the moments before the node had any state for the transaction.
        let mut changes: Vec<Change> =
            moments.into_iter().map(change).skip_while(|change| change.state.is_none()).collect();
        // Drop a change that repeats the previous state, unless the participant becomes blocked at that change. A
        // blocked participant is thus shown as blocked until its state changes.
        changes.dedup_by(|later, earlier| {
            let becomes_blocked = later.is_blocked && !earlier.is_blocked;
            later.state == earlier.state && !becomes_blocked
        });
        self.changes.insert(id, changes);
    }

    /// Returns the moment of a step. A step before the transaction began has the earliest moment.
    pub(super) fn moment(&self, step: StepId) -> Moment {
        self.origins.get(&step).map_or(Moment::default(), |origin| origin.at)
    }

    pub(super) fn changes_of(&self, id: ProcessId) -> &[Change] {
        self.changes.get(&id).map_or(&[], Vec::as_slice)
    }

    fn state_at(&self, id: ProcessId, at: Moment) -> Option<State> {
        self.changes_of(id).iter().rfind(|change| change.at <= at)?.state
    }

    /// Records that a node enters a state, unless it is already in it. A change at the same moment is replaced.
    fn enter(&mut self, id: ProcessId, at: Moment, state: Option<State>) {
        if self.state(id) != state {
            let changes = self.changes.entry(id).or_default();
            changes.pop_if(|last| last.at == at);
            changes.push(Change { at, state, is_blocked: false });
        }
    }

    pub(super) fn state(&self, id: ProcessId) -> Option<State> {
        self.changes.get(&id)?.last()?.state
    }
}

fn blocked_participants<P: CommitDiagram>(focus: &Focus<'_, P>) -> NodeSet {
    focus.in_doubt().into_iter().filter(|id| P::blocked_on(focus, *id).is_some()).collect()
}

/// Finds the crashes and partitions that were still in effect at step `until`. Returns the steps in which they began,
/// the latest first.
fn lasting_faults<'a, P: CommitDiagram>(
    cx: &DiagramContext<'a, P>,
    partitions: &[PastPartition],
    until: StepId,
) -> Vec<PastStep<'a>> {
    let lasts = |partition: &&PastPartition| partition.end.is_none_or(|(end, _)| end > until);
    let begins_lasting_partition = |step| partitions.iter().filter(lasts).any(|partition| partition.start.0 == step);
    let mut lasting = Vec::new();
    // The steps are visited from the latest, and only a node's latest change of status counts.
    let mut checked_nodes = NodeSet::EMPTY;
    for note in cx.steps().take(STEPS_MAX).skip_while(|step| step.id >= until).flat_map(PastStep::notes) {
        let is_outage = is_crash(note.key) || note.key == PAUSED;
        if (is_outage || matches!(note.key, RESTARTED | RESUMED)) && !checked_nodes.contains(note.actor()) {
            checked_nodes.insert(note.actor());
            if is_outage {
                lasting.push(note.step);
            }
        } else if note.key == PARTITIONED && begins_lasting_partition(note.step.id) {
            lasting.push(note.step);
        }
    }
    lasting
}

pub(crate) fn decision_in(note: &PastNote<'_>) -> Option<State> {
    let is_noted = |outcome: &TxnOutcome| note.fact("outcome") == Some(outcome.fact());
    [TxnOutcome::Commit, TxnOutcome::Abort].into_iter().find(is_noted).map(State::Decided)
}
