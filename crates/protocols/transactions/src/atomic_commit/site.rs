//! The state common to all nodes of a commit protocol, and the traits through which shared code calls a protocol.

use super::checker::{Checker, MonitorEvent, Role};
use super::execution::{Execution, RecentTxns, Sessions};
use super::log::{Durable, Log, LogWrite, Write};
use super::op::{Action, Reply, Transaction};
use super::placement::Placement;
use super::store::Store;
use super::{MANAGER, Member, TxnId, TxnOutcome};
use consistory_kernel::{Cx, Map, ProcessId, Protocol, Response, Time, trace};
use consistory_protocol_api::Spec;
use core::hash::Hash;

/// An atomic commit protocol.
pub(crate) trait CommitProtocol:
    Spec<Op = Transaction, Durable = Durable<<Self as CommitProtocol>::Record>>
{
    /// A record of a node's log.
    type Record: LogRecord;
    /// The state of an undecided transaction at a participant.
    type Part: UndecidedTxn;
    /// How a transaction ended at a participant.
    type Ended: Copy + From<TxnOutcome>;

    /// Returns the node's protocol-independent state.
    fn site(node: &Self::Node) -> &Site<Self::Record, Self::Part, Self::Ended>;
    /// Returns the node's protocol-independent state, mutably.
    fn site_mut(node: &mut Self::Node) -> &mut Site<Self::Record, Self::Part, Self::Ended>;
    /// Returns the monitor's checker of the atomic commit properties.
    fn judge(monitor: &Self::Monitor) -> &Checker;
    /// Returns the settings of the execution phase for a cluster of `nodes` nodes.
    fn terms(config: &Self::Config, nodes: u16) -> ExecutionConfig;
    /// Returns the protocol's timer for a timeout of the execution phase.
    fn timer(wait: Wait, txn: TxnId) -> Self::Timer;
    /// Returns the message that asks a participant to execute `actions`.
    fn work(txn: TxnId, actions: Vec<Action>) -> Self::Message;
    /// Returns the response of a participant in incarnation `life`: the values read, or `None` if it aborted.
    fn worked(txn: TxnId, life: u32, reads: Option<Vec<Option<i64>>>) -> Self::Message;
    /// Returns the message that tells a participant to abort.
    fn undo(txn: TxnId) -> Self::Message;

    /// Starts the commit protocol at the home node, after every participant has executed its part.
    fn begin_commit(
        node: &mut Self::Node,
        cx: &mut Cx<'_, Self>,
        txn: TxnId,
        members: Vec<Member>,
        reads: Vec<Option<i64>>,
    );

    /// Returns whether a mutant makes participants execute a transaction that has ended.
    fn accepts_late_work(_cx: &Cx<'_, Self>) -> bool {
        false
    }

    /// Lets a participant report an earlier execution of the same operation to the home node. Returns `true` if it did,
    /// in which case it skips its part of `txn`.
    fn tells_of_earlier(_node: &mut Self::Node, _cx: &mut Cx<'_, Self>, _home: ProcessId, _txn: TxnId) -> bool {
        false
    }

    /// Returns whether no earlier execution of the same operation can commit, so that the client may be sent an abort
    /// reply when the execution phase times out.
    fn is_certain(_node: &Self::Node, _txn: TxnId) -> bool {
        true
    }

    /// Records a transaction's reply and sends it, unless the client has moved on to a later operation.
    fn answer(node: &mut Self::Node, cx: &mut Cx<'_, Self>, txn: TxnId, reply: Reply) {
        if Self::site_mut(node).sessions.end(txn, reply.clone()) {
            Self::tell_client(node, cx, txn, reply);
        }
    }

    /// Sends a reply to the client. An abort is persisted first; otherwise a duplicate request that arrives after a
    /// restart would execute a transaction that was reported as aborted.
    fn tell_client(node: &Self::Node, cx: &mut Cx<'_, Self>, txn: TxnId, reply: Reply) {
        if reply == Reply::Aborted && !Self::site(node).has_just_logged_abort(txn) {
            trace!(cx, "report-abort");
            cx.persist(Write::Refused(txn));
        }
        cx.reply(txn.client, txn.serial, Response::Done(reply));
    }

    /// Returns the transactions that the node coordinates, other than as a participant, and whether each is undecided.
    fn coordinated(_node: &Self::Node) -> Vec<(TxnId, bool)> {
        Vec::new()
    }
}

/// A record of a commit protocol's log.
pub(crate) trait LogRecord: Clone + Hash + 'static {
    fn txn(&self) -> TxnId;
    /// Returns the decision, if this is a decision record.
    fn outcome(&self) -> Option<TxnOutcome>;
    /// Creates the record of a participant that has learned the decision, or has aborted before voting yes.
    fn ended(txn: TxnId, outcome: TxnOutcome) -> Self;
}

/// The state of an undecided transaction at a participant.
pub(crate) trait UndecidedTxn {
    /// Creates the state of a transaction that has just begun.
    fn begun(home: ProcessId) -> Self;
    /// Returns the home node: the node that executes the transaction.
    fn home(&self) -> ProcessId;
    /// Returns whether this node has voted yes and so must follow the decision.
    fn is_in_doubt(&self) -> bool;
    /// Returns whether this node, `me`, replies to the client when the transaction ends here.
    fn answers(&self, me: ProcessId) -> bool;
}

#[derive(Clone, Copy, Debug)]
pub(crate) struct ExecutionConfig {
    /// The assignment of keys to participants.
    pub placement: Placement,
    /// Whether the home node is the participant that stores the transaction's first key, rather than the manager.
    pub is_executed_by_holder: bool,
    /// How long the home node waits for its participants, and a participant for the prepare request, in microseconds.
    pub work_timeout: Time,
    /// How long a transaction waits for a lock, in microseconds.
    pub lock_timeout: Time,
}

impl ExecutionConfig {
    /// Returns the home node: the node that executes the transaction and replies to its client.
    pub(crate) fn home(&self, op: &Transaction) -> ProcessId {
        match op.actions().first() {
            Some(first) if self.is_executed_by_holder => self.placement.holder(first.key()),
            _ => MANAGER,
        }
    }
}

/// A wait during the execution phase. Each has a timeout.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Wait {
    /// The home node waits for its participants.
    Work,
    /// A participant that has executed its part waits for the prepare request.
    Request,
    /// A participant waits for a lock.
    Lock,
}

/// The protocol-independent state of a node: its log, its database and its open transactions.
#[derive(Clone, Debug, Hash)]
pub(crate) struct Site<R, T, E = TxnOutcome> {
    /// The node's incarnation (boot count).
    pub life: u32,
    pub log: Log<R>,
    /// The node's partition of the database.
    pub store: Store,
    /// The transactions in their execution phase for which this is the home node.
    pub running: Map<TxnId, Execution>,
    pub sessions: Sessions,
    /// The undecided transactions in which the node participates.
    pub parts: Map<TxnId, T>,
    /// The recent transactions in which the node participated, and how they ended.
    pub past: RecentTxns<E>,
    /// Whether the node's next vote is no.
    pub is_unwilling: bool,
    /// The events of the last step, for the checker.
    pub happened: Vec<MonitorEvent>,
}

impl<R: LogRecord, T: UndecidedTxn, E: Copy + From<TxnOutcome>> Site<R, T, E> {
    /// Starts a new incarnation of a node, from its stable storage.
    pub(crate) fn boot<P: CommitProtocol<Record = R>>(cx: &mut Cx<'_, P>, durable: &Durable<R>) -> Self {
        cx.persist(Write::Log(LogWrite::Boot));
        let life = durable.life + 1;
        let mut sessions = Sessions::default();
        for txn in durable.refused.values() {
            sessions.end(*txn, Reply::Aborted);
        }
        Self {
            life,
            log: Log::recover(&durable.log),
            store: Store::default(),
            running: Map::new(),
            sessions,
            parts: Map::new(),
            past: RecentTxns::default(),
            is_unwilling: durable.is_unwilling && life == 1,
            happened: Vec::new(),
        }
    }

    /// Forces a record to disk before this step sends anything.
    pub(crate) fn force<P: CommitProtocol<Record = R>>(&mut self, cx: &mut Cx<'_, P>, record: R) {
        self.happened.push(MonitorEvent::Forced { txn: record.txn() });
        cx.persist(Write::Log(LogWrite::Force(self.log.force(record))));
    }

    /// Tells the checker that the node has decided a transaction in this step.
    pub(crate) fn report_decision(&mut self, cx: &Cx<'_, impl Protocol>, txn: TxnId, outcome: TxnOutcome, role: Role) {
        self.happened.push(MonitorEvent::Decided { txn, outcome, role, delays: cx.message_delays() });
    }

    /// Returns whether the node participates in `txn` and has not voted yes.
    pub(crate) fn is_working(&self, txn: TxnId) -> bool {
        self.parts.get(&txn).is_some_and(|part| !part.is_in_doubt())
    }

    /// Returns whether the node participates in any transaction on which it has not voted yes.
    pub(crate) fn has_work(&self) -> bool {
        self.parts.values().any(|part| !part.is_in_doubt())
    }

    /// Returns whether the node is in doubt about any transaction.
    pub(crate) fn has_doubt(&self) -> bool {
        self.parts.values().any(T::is_in_doubt)
    }

    /// Returns whether the last record on disk is the abort record of `txn`.
    fn has_just_logged_abort(&self, txn: TxnId) -> bool {
        let last = self.log.last_forced();
        last.is_some_and(|record| record.txn() == txn && record.outcome() == Some(TxnOutcome::Abort))
    }

    /// Returns the logged decision on a transaction, if any.
    pub(crate) fn recorded(&self, txn: TxnId) -> Option<TxnOutcome> {
        let records = self.log.iter().filter(|(record, _)| record.txn() == txn);
        records.filter_map(|(record, _)| record.outcome()).last()
    }
}
