//! A node's state as coordinator and as participant, event dispatch, and the link to the shared execution phase.

use super::message::Message;
use super::mutants::Mutant;
use super::record::Record;
use super::{Begin, COORDINATOR, Config, Cx, Timer, TwoPhaseCommit};
use crate::atomic_commit::checker::MonitorEvent;
use crate::atomic_commit::execution::RecentTxns;
use crate::atomic_commit::log::{LogWrite, Write};
use crate::atomic_commit::members::execution_members;
use crate::atomic_commit::outbox::Outbox;
use crate::atomic_commit::site::{CommitProtocol, ExecutionConfig, Site, UndecidedTxn};
use crate::atomic_commit::{Member, TxnId, TxnOutcome, Vote, work};
use consistory_kernel::{Event, Map, ProcessId, trace};
use consistory_protocol_api::decisions::Weight;

/// A running node. A pure coordinator has an empty store, and a pure participant coordinates nothing.
#[derive(Clone, Debug, Hash)]
pub(crate) struct Node {
    /// The protocol-independent state.
    pub site: Site<Record, ParticipantTxn, Ended>,
    pub coordinated: Map<TxnId, CoordinatorTxn>,
    /// The transactions whose commit this node has begun in this incarnation.
    pub(super) begun: RecentTxns<TxnOutcome>,
    /// The coordinator's incarnation, as far as this node knows.
    pub(super) coordinator_incarnation: u32,
    /// The unsent messages of the current rounds.
    pub outbox: Outbox<Message>,
    /// The transactions whose decision is not acknowledged yet, because its record is not on disk.
    pub unacknowledged: Vec<TxnId>,
    /// Whether the last step resolved an in-doubt transaction with a decision from another participant.
    pub is_helped: bool,
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(crate) struct CoordinatorTxn {
    pub members: Vec<Member>,
    /// The results of the reads, if this node replies to the client.
    pub reads: Vec<Option<i64>>,
    pub votes: Map<ProcessId, Vote>,
    /// The decision and the participants that have not acknowledged it, or `None` while votes are collected.
    pub decided: Option<(TxnOutcome, Vec<ProcessId>)>,
}

/// A participant's state for an undecided transaction.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(crate) struct ParticipantTxn {
    /// The home node, which executes the transaction.
    pub home: ProcessId,
    /// The participants, once they are known.
    pub members: Vec<Member>,
    /// The results of all the transaction's reads, if this participant replies to the client.
    pub reply: Option<Vec<Option<i64>>>,
    pub phase: Phase,
}

/// The progress of a transaction at a participant.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(crate) enum Phase {
    /// The participant has not voted, and may still abort unilaterally.
    Working,
    /// The participant has voted yes, and is in doubt until it learns the decision.
    Prepared {
        /// The number of times that it has requested the decision.
        asked: u32,
        /// The participants that responded `Uncertain` to the latest request.
        helpless: Vec<ProcessId>,
    },
}

/// How a transaction has ended at a participant.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(crate) enum Ended {
    /// The participant has voted read-only.
    ReadOnly,
    /// The participant knows the decision.
    Decided(TxnOutcome),
}

impl From<TxnOutcome> for Ended {
    fn from(outcome: TxnOutcome) -> Self {
        Self::Decided(outcome)
    }
}

impl UndecidedTxn for ParticipantTxn {
    fn begun(home: ProcessId) -> Self {
        Self { home, members: Vec::new(), reply: None, phase: Phase::Working }
    }

    fn home(&self) -> ProcessId {
        self.home
    }

    fn is_in_doubt(&self) -> bool {
        matches!(self.phase, Phase::Prepared { .. })
    }

    fn answers(&self, _: ProcessId) -> bool {
        self.reply.is_some()
    }
}

impl ParticipantTxn {
    /// Returns whether the participant has requested the decision and timed out without getting it.
    pub(crate) fn is_blocked(&self) -> bool {
        matches!(self.phase, Phase::Prepared { asked: 2.., .. })
    }
}

impl Node {
    pub(super) fn step(&mut self, cx: &mut Cx<'_>, event: Event<TwoPhaseCommit>) {
        self.site.happened.clear();
        self.is_helped = false;
        match event {
            Event::Message { from, message } => self.on_message(cx, from, message),
            Event::Timer(timer) => self.on_timer(cx, timer),
            Event::Client(request) => work::on_request(self, cx, &request),
        }
    }

    fn on_message(&mut self, cx: &mut Cx<'_>, from: ProcessId, message: Message) {
        match message {
            Message::Work { txn, actions } => work::on_work(self, cx, from, txn, &actions),
            Message::Worked { txn, life, reads } => work::on_worked(self, cx, from, txn, life, reads),
            Message::BeginCommit { txn, members, vote, life } => {
                self.on_begin_commit(cx, from, txn, members, vote, life);
            }
            Message::Hello { life } => {
                trace!(cx, "hello");
                trace!(cx, "note-restart");
                self.coordinator_incarnation = life;
            }
            Message::VoteReq { txn, members } => self.on_vote_req(cx, txn, members),
            Message::Vote { txn, vote } => self.on_vote(cx, from, txn, vote),
            Message::Decision { txn, outcome } => self.on_decision(cx, from, txn, outcome),
            Message::Ack { txn } => self.on_ack(cx, from, txn),
            Message::DecisionReq { txn, life } => self.on_decision_req(cx, from, txn, life),
            Message::Uncertain { txn } => self.on_uncertain(cx, from, txn),
        }
    }

    fn on_timer(&mut self, cx: &mut Cx<'_>, timer: Timer) {
        match timer {
            Timer::Work(txn) => work::on_work_timeout(self, cx, txn),
            Timer::Request(txn) => work::on_request_timeout(self, cx, txn),
            Timer::Lock(txn) => work::on_lock_timeout(self, cx, txn),
            Timer::Votes(txn) => self.on_vote_timeout(cx, txn),
            Timer::Doubt(txn) => self.on_decision_timeout(cx, txn),
            Timer::Resend(txn) => self.resend(cx, txn, "two-phase-commit.why.resends", Weight::Cause),
            Timer::Outbox => self.send_next(cx),
        }
    }

    /// Forces a record to disk before this step sends anything, and acknowledges the decisions flushed with it.
    pub(super) fn force(&mut self, cx: &mut Cx<'_>, record: Record) {
        self.site.force(cx, record);
        self.acknowledge_flushed(cx);
    }

    /// Flushes the log and acknowledges the decisions that were buffered.
    pub(super) fn flush(&mut self, cx: &mut Cx<'_>, txn: TxnId) {
        self.site.happened.push(MonitorEvent::Forced { txn });
        let records = self.site.log.flush();
        cx.persist(Write::Log(LogWrite::Force(records)));
        self.acknowledge_flushed(cx);
    }

    fn acknowledge_flushed(&mut self, cx: &mut Cx<'_>) {
        for txn in core::mem::take(&mut self.unacknowledged) {
            self.acknowledge(cx, txn);
        }
    }

    pub(super) fn acknowledge(&mut self, cx: &mut Cx<'_>, txn: TxnId) {
        self.site.happened.push(MonitorEvent::Acknowledged { txn });
        cx.send(COORDINATOR, Message::Ack { txn });
    }

    /// Sends and counts a message of the commit protocol.
    pub(super) fn send(&mut self, cx: &mut Cx<'_>, to: ProcessId, message: Message) {
        if let Some(txn) = message.txn() {
            self.site.happened.push(MonitorEvent::Message { txn });
        }
        cx.send(to, message);
    }

    /// Sends one message of a round, through the outbox if rounds are staggered.
    pub(super) fn send_staggered(&mut self, cx: &mut Cx<'_>, to: ProcessId, message: Message) {
        let stagger = cx.config().stagger;
        if stagger == 0 && self.outbox.is_empty() {
            self.send(cx, to, message);
        } else if self.outbox.push(to, message) {
            cx.set_timer_after(Timer::Outbox, stagger);
        }
    }

    fn send_next(&mut self, cx: &mut Cx<'_>) {
        trace!(cx, "stagger");
        trace!(cx, "send-next");
        if let Some((to, message)) = self.outbox.pop() {
            self.send(cx, to, message);
        }
        if !self.outbox.is_empty() {
            cx.set_timer_after(Timer::Outbox, cx.config().stagger);
        }
    }

    /// Returns whether this node coordinates an undecided transaction.
    pub(crate) fn is_collecting(&self) -> bool {
        self.coordinated.values().any(|coordination| coordination.decided.is_none())
    }
}

impl CommitProtocol for TwoPhaseCommit {
    type Record = Record;
    type Part = ParticipantTxn;
    type Ended = Ended;

    // Defines the items of this trait that are the same for all commit protocols.
    execution_members!();

    fn accepts_late_work(cx: &Cx<'_>) -> bool {
        cx.has_mutant(Mutant::AcceptLateWork)
    }

    fn terms(config: &Config, nodes: u16) -> ExecutionConfig {
        ExecutionConfig {
            placement: config.placement(nodes),
            // The "holder" is the participant that stores the transaction's first key.
            is_executed_by_holder: config.begin(nodes) == Begin::Participant,
            work_timeout: config.work_timeout,
            lock_timeout: config.lock_timeout,
        }
    }

    fn begin_commit(node: &mut Node, cx: &mut Cx<'_>, txn: TxnId, members: Vec<Member>, reads: Vec<Option<i64>>) {
        if cx.me() == COORDINATOR {
            let initiator_vote = None;
            node.coordinate(cx, txn, members, reads, initiator_vote);
        } else {
            node.request_commit(cx, txn, members, reads);
        }
    }

    /// Returns the transactions that the node coordinates, each with whether it is still undecided.
    fn coordinated(node: &Node) -> Vec<(TxnId, bool)> {
        node.coordinated.iter().map(|(txn, state)| (*txn, state.decided.is_none())).collect()
    }
}
