//! A node's state as manager, RM, acceptor and leader, and event dispatch.

use super::acceptor::{AcceptorEvent, AcceptorState};
use super::ballot::Votes;
use super::leader::LeaderState;
use super::message::{Message, TxnHeader};
use super::record::Record;
use super::{Cx, PaxosCommit, Timer};
use crate::atomic_commit::checker::MonitorEvent;
use crate::atomic_commit::execution::{Admission, RecentTxns};
use crate::atomic_commit::op::Reply;
use crate::atomic_commit::outbox::Outbox;
use crate::atomic_commit::site::{CommitProtocol, Site, UndecidedTxn};
use crate::atomic_commit::{TxnId, TxnOutcome, work};
use consistory_kernel::{Event, Map, ProcessId, trace};
use std::rc::Rc;

/// A running node. The fields of roles that it does not have stay empty.
#[derive(Clone, Debug, Hash)]
pub(crate) struct Node {
    /// The protocol-independent state.
    pub site: Site<Record, ParticipantTxn>,
    /// Maps an earlier execution of an operation to the re-execution under whose id the client awaits the reply.
    pub(super) reexecuted_as: Map<TxnId, TxnId>,
    /// The undecided transactions that this node leads.
    pub leading: Map<TxnId, LeaderState>,
    /// The transactions that this node has led in this incarnation, or whose outcome it learned as a candidate.
    pub(super) led: RecentTxns<TxnOutcome>,
    /// The acceptor state of each client's recent transactions.
    pub ballots: Map<TxnId, AcceptorState>,
    /// The node that this node believes to be the leader.
    pub leader: ProcessId,
    /// The unsent messages of the current rounds.
    pub outbox: Outbox<Message>,
    /// Whether the last step decided in a ballot above 0.
    pub has_raised: bool,
    /// The promises and acceptances of the last step, for the checker.
    pub(super) events: Vec<AcceptorEvent>,
}

/// An RM's state for an undecided transaction.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(crate) struct ParticipantTxn {
    /// The home node, which executes the transaction.
    pub home: ProcessId,
    /// The transaction's header, once the commit has begun.
    pub head: Option<Rc<TxnHeader>>,
    pub phase: Phase,
    /// The values that each acceptor has accepted in ballot 0. Used only in Faster Paxos Commit.
    pub told: Map<ProcessId, Votes>,
}

/// The progress of a transaction at an RM.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(crate) enum Phase {
    /// The RM may still abort unilaterally.
    Working,
    /// The RM is prepared, and in doubt until it learns the decision.
    Prepared {
        /// The number of times that it has requested the decision.
        asked: u16,
    },
}

impl UndecidedTxn for ParticipantTxn {
    fn begun(home: ProcessId) -> Self {
        Self { home, head: None, phase: Phase::Working, told: Map::new() }
    }

    fn home(&self) -> ProcessId {
        self.home
    }

    fn is_in_doubt(&self) -> bool {
        matches!(self.phase, Phase::Prepared { .. })
    }

    fn answers(&self, me: ProcessId) -> bool {
        self.head.as_ref().is_some_and(|head| head.home == me)
    }
}

impl ParticipantTxn {
    /// Returns whether the RM has requested the decision from all `candidates` possible leaders and timed out.
    pub(crate) fn is_blocked(&self, candidates: usize) -> bool {
        match self.phase {
            Phase::Working => false,
            Phase::Prepared { asked } => usize::from(asked) > candidates,
        }
    }
}

impl Node {
    pub(super) fn step(&mut self, cx: &mut Cx<'_>, event: Event<PaxosCommit>) {
        self.site.happened.clear();
        self.events.clear();
        self.has_raised = false;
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
            Message::Earlier { txn, head, outcome } => self.on_earlier(cx, from, txn, &head, outcome),
            Message::BeginCommit { head, vote } => self.on_begin_commit(cx, from, &head, vote),
            Message::Prepare { head } => self.on_prepare(cx, from, &head),
            Message::Phase1a { head, ballot } => self.on_phase_1a(cx, from, &head, ballot),
            Message::Phase1b { txn, ballot, accepted } => self.on_phase_1b(cx, from, txn, ballot, accepted),
            Message::Phase2a { head, ballot, votes } => self.on_phase_2a(cx, from, &head, ballot, votes),
            Message::Phase2b { txn, ballot, votes } => self.on_phase_2b(cx, from, txn, ballot, &votes),
            Message::Nack { txn, ballot, promised } => self.on_nack(cx, from, txn, ballot, promised),
            Message::Decision { txn, outcome } => self.on_decision(cx, from, txn, outcome),
            Message::DecisionReq { head } => self.on_decision_req(cx, from, &head),
        }
    }

    fn on_timer(&mut self, cx: &mut Cx<'_>, timer: Timer) {
        match timer {
            Timer::Work(txn) => work::on_work_timeout(self, cx, txn),
            Timer::Request(txn) => work::on_request_timeout(self, cx, txn),
            Timer::Lock(txn) => work::on_lock_timeout(self, cx, txn),
            Timer::Ballot(txn) => self.on_ballot_timeout(cx, txn),
            Timer::Doubt(txn) => self.on_decision_timeout(cx, txn),
            Timer::Outbox => self.send_next(cx),
        }
    }

    /// Sends and counts a message of the commit protocol. A message to this node is handled at once and not counted.
    pub(super) fn send(&mut self, cx: &mut Cx<'_>, to: ProcessId, message: Message) {
        if to == cx.me() {
            self.on_message(cx, to, message);
        } else {
            self.site.happened.push(MonitorEvent::Message { txn: message.txn() });
            cx.send(to, message);
        }
    }

    /// Sends one message of a round, through the outbox if rounds are staggered.
    pub(super) fn send_staggered(&mut self, cx: &mut Cx<'_>, to: ProcessId, message: Message) {
        let stagger = cx.config().stagger;
        let is_at_once = to == cx.me() || stagger == 0 && self.outbox.is_empty();
        if is_at_once {
            self.send(cx, to, message);
        } else if self.outbox.push(to, message) {
            cx.set_timer_after(Timer::Outbox, stagger);
        }
    }

    /// Sends a message to several nodes. This node comes last, because handling the message may end the transaction.
    pub(super) fn broadcast(&mut self, cx: &mut Cx<'_>, to: &[ProcessId], message: &Message) {
        let me = cx.me();
        for id in to.iter().filter(|id| **id != me) {
            self.send_staggered(cx, *id, message.clone());
        }
        if to.contains(&me) {
            self.send(cx, me, message.clone());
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

    /// Replies to the client of a finished transaction, at most once and only if the client has not moved on.
    pub(super) fn answer(&mut self, cx: &mut Cx<'_>, txn: TxnId, reply: Reply) {
        let name = self.reexecuted_as.remove(&txn).unwrap_or(txn);
        let is_answered = matches!(self.site.sessions.admit(name.client, name.serial), Admission::Answered(_));
        if !is_answered && self.site.sessions.end(name, reply.clone()) {
            PaxosCommit::tell_client(self, cx, name, reply);
        }
    }

    /// Returns the decision that this node knows in any of its roles. Having aborted its own part counts as an abort.
    pub(super) fn known_outcome(&self, txn: TxnId) -> Option<TxnOutcome> {
        self.site.past.ended(txn).or_else(|| self.led.ended(txn)).or_else(|| self.site.recorded(txn))
    }
}
