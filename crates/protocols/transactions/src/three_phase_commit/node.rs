//! A node's state as manager and as participant, event dispatch, and the link to the shared execution phase.

use super::message::{Message, State};
use super::record::Record;
use super::{Config, Cx, MANAGER, ThreePhaseCommit, Timer, placement, why};
use crate::atomic_commit::checker::{MonitorEvent, Role};
use crate::atomic_commit::members::execution_members;
use crate::atomic_commit::outbox::Outbox;
use crate::atomic_commit::site::{CommitProtocol, ExecutionConfig, Site, UndecidedTxn};
use crate::atomic_commit::{Member, TxnId, TxnOutcome, work};
use consistory_kernel::{Event, Map, NodeSet, ProcessId, trace};

#[derive(Clone, Debug, Hash)]
pub(crate) struct Node {
    /// The protocol-independent state. The manager has an entry in `parts` for each transaction that it coordinates.
    pub site: Site<Record, SiteTxn>,
    /// The unsent messages of each transaction's current round.
    pub(super) outboxes: Map<TxnId, Outbox<Message>>,
    /// Whether the node became a new coordinator in its last step.
    pub has_taken_over: bool,
    /// Whether the last step decided after a total failure.
    pub has_resolved: bool,
}

/// The state of an undecided transaction at the manager or a participant.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(crate) struct SiteTxn {
    /// The participants, once they are known.
    pub members: Vec<Member>,
    /// The results of the transaction's reads. Set only at the manager.
    pub reads: Vec<Option<i64>>,
    pub stage: Stage,
    /// The coordinator that this process follows.
    pub coordinator: ProcessId,
    /// The UP set: the processes believed to be operational, including this one.
    pub up: NodeSet,
    /// Whether this process has crashed since it voted or pre-committed. If so, it takes no part in termination and
    /// requests the decision instead.
    pub has_failed: bool,
    /// The responses that this process awaits, if it is the coordinator.
    pub lead: Option<CoordinatorState>,
    /// The reports of other recovering processes.
    pub reports: Map<ProcessId, Report>,
}

/// The progress of a transaction at a process.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(crate) enum Stage {
    /// The process has not voted, or is the manager and collects votes. It may abort unilaterally.
    Working,
    /// The process has voted yes.
    Uncertain,
    /// The process knows that all have voted yes.
    Committable,
}

/// The responses that a coordinator is waiting for.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(crate) enum CoordinatorState {
    /// Waits for votes. Holds the participants that have voted yes.
    Votes(NodeSet),
    /// A new coordinator waits for states.
    States {
        /// The states reported so far, including the coordinator's own.
        told: Map<ProcessId, State>,
        /// The processes that have not responded.
        waiting: NodeSet,
    },
    /// Waits for acknowledgements of PRE-COMMIT.
    Acks {
        /// The processes that have not responded.
        waiting: NodeSet,
    },
}

/// The state of a transaction in the log of a failed process.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(crate) struct Report {
    /// The process's progress when it failed.
    pub stage: Stage,
    /// The coordinator that it followed.
    pub coordinator: ProcessId,
    /// The process's UP set: the processes that it believed to be operational.
    pub up: NodeSet,
}

impl SiteTxn {
    /// Creates the state of a transaction whose participants are not known yet.
    pub(super) fn working() -> Self {
        Self {
            members: Vec::new(),
            reads: Vec::new(),
            stage: Stage::Working,
            coordinator: MANAGER,
            up: NodeSet::EMPTY,
            has_failed: false,
            lead: None,
            reports: Map::new(),
        }
    }

    /// Creates the state of a transaction whose processes are all believed to be operational.
    pub(super) fn new(members: &[Member], stage: Stage) -> Self {
        let part = Self { members: members.to_vec(), stage, ..Self::working() };
        Self { up: part.group(), ..part }
    }

    /// Returns the transaction's processes, including the manager.
    pub(crate) fn group(&self) -> NodeSet {
        self.members.iter().fold(NodeSet::single(MANAGER), |set, member| set.with(member.id))
    }

    pub(super) fn others(&self, me: ProcessId) -> Vec<ProcessId> {
        self.group().without(me).to_vec()
    }

    /// Returns the report that this process sends while it is recovering.
    pub(crate) fn report(&self) -> Report {
        Report { stage: self.stage, coordinator: self.coordinator, up: self.up }
    }

    /// Returns the state that this process reports to a new coordinator.
    pub(crate) fn state(&self) -> State {
        match (self.has_failed, self.stage) {
            (true, _) => State::Failed,
            (false, Stage::Working) => State::Aborted,
            (false, Stage::Uncertain) => State::Uncertain,
            (false, Stage::Committable) => State::Committable,
        }
    }
}

impl UndecidedTxn for SiteTxn {
    fn begun(_: ProcessId) -> Self {
        Self::working()
    }

    /// The manager executes all transactions.
    fn home(&self) -> ProcessId {
        MANAGER
    }

    fn is_in_doubt(&self) -> bool {
        self.stage != Stage::Working
    }

    /// Only the manager replies to the client, in its role as coordinator.
    fn answers(&self, _: ProcessId) -> bool {
        false
    }
}

impl Node {
    /// Returns whether any undecided transaction at this node satisfies `predicate`.
    pub(crate) fn has(&self, predicate: impl Fn(&SiteTxn) -> bool) -> bool {
        self.site.parts.values().any(predicate)
    }

    pub(super) fn step(&mut self, cx: &mut Cx<'_>, event: Event<ThreePhaseCommit>) {
        self.site.happened.clear();
        self.has_taken_over = false;
        self.has_resolved = false;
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
            Message::VoteReq { txn, members } => self.on_vote_req(cx, txn, members),
            Message::Vote { txn, vote } => self.on_vote(cx, from, txn, vote),
            Message::PreCommit { txn } => self.on_pre_commit(cx, from, txn),
            Message::Ack { txn } => self.on_ack(cx, from, txn),
            Message::Decision { txn, outcome } => self.on_decision(cx, from, txn, outcome),
            Message::Elected { txn } => self.on_elected(cx, from, txn),
            Message::StateReq { txn } => self.on_state_req(cx, from, txn),
            Message::State { txn, state } => self.on_state(cx, from, txn, state),
            Message::DecisionReq { txn } => self.on_decision_req(cx, from, txn),
            Message::Recovering { txn, report } => self.on_recovering(cx, from, txn, report),
        }
    }

    fn on_timer(&mut self, cx: &mut Cx<'_>, timer: Timer) {
        match timer {
            Timer::Work(txn) => work::on_work_timeout(self, cx, txn),
            Timer::Request(txn) => work::on_request_timeout(self, cx, txn),
            Timer::Lock(txn) => work::on_lock_timeout(self, cx, txn),
            Timer::Round(txn) => self.on_round_timeout(cx, txn),
            Timer::Doubt(txn) => self.on_decision_timeout(cx, txn, why::suspects),
            Timer::Ask(txn) => self.request_decision(cx, txn, why::asks_again),
            Timer::Next(txn) => self.send_next(cx, txn),
        }
    }

    /// Forces the current coordinator and UP set to the log, before the process acts on them.
    pub(super) fn log_view(&mut self, cx: &mut Cx<'_>, txn: TxnId) {
        if let Some(part) = self.site.parts.get(&txn) {
            let record = Record::View { txn, coordinator: part.coordinator, up: part.up };
            self.site.force(cx, record);
        }
    }

    /// Sends and counts a message of the commit protocol.
    pub(super) fn send(&mut self, cx: &mut Cx<'_>, to: ProcessId, message: Message) {
        self.site.happened.push(MonitorEvent::Message { txn: message.txn() });
        cx.send(to, message);
    }

    /// Sends one message of a round, through the outbox if rounds are staggered.
    pub(super) fn send_staggered(&mut self, cx: &mut Cx<'_>, to: ProcessId, message: Message) {
        let txn = message.txn();
        let stagger = cx.config().stagger;
        let is_idle = self.outboxes.get(&txn).is_none_or(Outbox::is_empty);
        if stagger == 0 && is_idle {
            self.send(cx, to, message);
        } else if self.outboxes.entry(txn).or_default().push(to, message) {
            cx.set_timer_after(Timer::Next(txn), stagger);
        }
    }

    fn send_next(&mut self, cx: &mut Cx<'_>, txn: TxnId) {
        trace!(cx, "stagger");
        trace!(cx, "send-next");
        let Some(outbox) = self.outboxes.get_mut(&txn) else { return };
        let next = outbox.pop();
        if outbox.is_empty() {
            self.outboxes.remove(&txn);
        } else {
            cx.set_timer_after(Timer::Next(txn), cx.config().stagger);
        }
        if let Some((to, message)) = next {
            self.send(cx, to, message);
        }
    }

    /// Discards a transaction's unsent messages, which are out of date.
    pub(super) fn drop_round(&mut self, cx: &mut Cx<'_>, txn: TxnId) {
        if self.outboxes.remove(&txn).is_some() {
            cx.cancel_timer(Timer::Next(txn));
        }
    }

    /// Returns the outcome of a transaction that is not open at this process. Without a record the process has not
    /// voted yes and never will, so the outcome is abort.
    pub(super) fn outcome_or_abort(&mut self, txn: TxnId) -> TxnOutcome {
        let known = self.site.past.ended(txn).or_else(|| self.site.recorded(txn));
        let outcome = known.unwrap_or(TxnOutcome::Abort);
        if known.is_none() {
            self.site.past.end(txn, outcome);
        }
        outcome
    }
}

/// Returns the role in which a node decides.
pub(super) fn role(me: ProcessId) -> Role {
    if me == MANAGER { Role::Coordinator } else { Role::Participant }
}

impl CommitProtocol for ThreePhaseCommit {
    type Record = Record;
    /// A participant's state for an undecided transaction.
    type Part = SiteTxn;
    /// What a participant remembers of a transaction that has ended.
    type Ended = TxnOutcome;

    // Defines the items of this trait that are the same for all commit protocols.
    execution_members!();

    fn terms(config: &Config, nodes: u16) -> ExecutionConfig {
        ExecutionConfig {
            placement: placement(nodes),
            // The manager executes every transaction, not the participant that holds the transaction's first key.
            is_executed_by_holder: false,
            work_timeout: config.work_timeout,
            lock_timeout: config.lock_timeout,
        }
    }

    fn begin_commit(node: &mut Node, cx: &mut Cx<'_>, txn: TxnId, members: Vec<Member>, reads: Vec<Option<i64>>) {
        // The manager is itself a participant only in a single-node cluster, which needs no vote.
        let is_participant = node.site.parts.contains_key(&txn);
        if is_participant {
            node.commit_alone(cx, txn, reads);
        } else {
            node.coordinate(cx, txn, &members, reads);
        }
    }
}
