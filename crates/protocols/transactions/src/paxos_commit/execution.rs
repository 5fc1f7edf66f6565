//! Connects Paxos Commit to the shared execution phase, and detects re-executed operations.
//!
//! Only RMs and acceptors log a transaction; its home node does not. After a restart, the home node may therefore
//! re-execute an operation whose first execution is committing or has ended. An RM that prepared the first execution
//! reports it, and that execution counts. An RM that has begun the second never prepares the first.

use super::message::{Message, TxnHeader};
use super::mutants::Mutant;
use super::node::{Node, ParticipantTxn};
use super::record::Record;
use super::roles::Layout;
use super::{Begin, Config, Cx, PaxosCommit};
use crate::atomic_commit::execution::Execution;
use crate::atomic_commit::members::execution_members;
use crate::atomic_commit::op::Reply;
use crate::atomic_commit::site::{CommitProtocol, ExecutionConfig, UndecidedTxn};
use crate::atomic_commit::why::{decides, records};
use crate::atomic_commit::work::{abort_execution, abort_work};
use crate::atomic_commit::{Member, TxnId, TxnOutcome, fact};
use consistory_kernel::{Fact, ProcessId, trace};
use consistory_protocol_api::decisions::Decision;
use consistory_scene::text;
use std::rc::Rc;

impl CommitProtocol for PaxosCommit {
    type Record = Record;
    type Part = ParticipantTxn;
    type Ended = TxnOutcome;

    execution_members!();

    fn accepts_late_work(cx: &Cx<'_>) -> bool {
        cx.has_mutant(Mutant::AcceptLateWork)
    }

    /// If the manager shares a node with an RM, that node executes all transactions regardless of `begin`.
    fn terms(config: &Config, nodes: u16) -> ExecutionConfig {
        let roles = config.roles(nodes);
        ExecutionConfig {
            placement: roles.placement(),
            is_executed_by_holder: config.begin == Begin::Participant && roles.layout != Layout::Together,
            work_timeout: config.work_timeout,
            lock_timeout: config.lock_timeout,
        }
    }

    fn begin_commit(node: &mut Node, cx: &mut Cx<'_>, txn: TxnId, members: Vec<Member>, reads: Vec<Option<i64>>) {
        let home = cx.me();
        let leader = match cx.config().begin {
            Begin::Coordinator => home,
            Begin::Participant => node.leader,
        };
        let head = Rc::new(TxnHeader { txn, home, leader, members, reads });
        if leader == home {
            node.coordinate(cx, &head, None);
        } else {
            node.request_commit(cx, &head);
        }
    }

    fn tells_of_earlier(node: &mut Node, cx: &mut Cx<'_>, home: ProcessId, txn: TxnId) -> bool {
        node.report_earlier_execution(cx, home, txn)
    }

    /// An RM that has begun this execution never prepares an earlier one, and a first incarnation has no earlier ones.
    fn is_certain(node: &Node, txn: TxnId) -> bool {
        let site = &node.site;
        let has_begun = |execution: &Execution| !execution.members().is_empty();
        site.life == 1 || site.parts.contains_key(&txn) || site.running.get(&txn).is_some_and(has_begun)
    }

    fn answer(node: &mut Node, cx: &mut Cx<'_>, txn: TxnId, reply: Reply) {
        node.answer(cx, txn, reply);
    }

    fn coordinated(node: &Node) -> Vec<(TxnId, bool)> {
        node.leading.keys().map(|txn| (*txn, true)).collect()
    }
}

impl Node {
    /// Reports an earlier execution of the same operation to the home node, if this RM prepared one. That execution
    /// counts whatever its outcome, and `txn` is not begun. Earlier executions that are not prepared are aborted.
    /// Returns whether an earlier execution was reported.
    fn report_earlier_execution(&mut self, cx: &mut Cx<'_>, home: ProcessId, txn: TxnId) -> bool {
        let is_earlier =
            |other: TxnId| other.client == txn.client && other.serial == txn.serial && other.attempt < txn.attempt;
        if txn.attempt < 2 {
            return false;
        }
        let working = self.site.parts.iter().filter(|(_, part)| !part.is_in_doubt()).map(|(other, _)| *other);
        for other in working.filter(|other| is_earlier(*other)).collect::<Vec<_>>() {
            records(cx, &self.site.log, other, || Decision::cause(text!("paxos-commit.why.supersedes")));
            abort_work(self, cx, other);
        }
        let prepared = self.site.log.iter().filter_map(|(record, _)| record.prepared());
        let earlier = prepared.filter(|head| is_earlier(head.txn)).last().cloned();
        let Some(head) = earlier else { return false };
        let outcome = self.known_outcome(head.txn);
        let facts = [fact(txn), ("earlier", head.txn.fact()), ("home", Fact::Process(home))];
        cx.note("paxos-commit.tells_earlier", &facts);
        if home == cx.me() {
            self.on_earlier(cx, home, txn, &head, outcome);
        } else {
            cx.send(home, Message::Earlier { txn, head, outcome });
        }
        true
    }

    /// Handles an RM's report of an earlier execution of the same operation: aborts `txn` and adopts the earlier one.
    pub(super) fn on_earlier(
        &mut self,
        cx: &mut Cx<'_>,
        from: ProcessId,
        txn: TxnId,
        head: &Rc<TxnHeader>,
        outcome: Option<TxnOutcome>,
    ) {
        trace!(cx, "duplicate");
        if !self.site.running.contains_key(&txn) {
            return;
        }
        let facts = [fact(txn), ("earlier", head.txn.fact()), ("participant", Fact::Process(from))];
        cx.note("paxos-commit.hears_earlier", &facts);
        decides(cx, txn, || Decision::step(text!("paxos-commit.why.earlier", from)));
        trace!(cx, "finish-earlier");
        abort_execution(self, cx, txn);
        self.reexecuted_as.insert(head.txn, txn);
        match outcome.or_else(|| self.known_outcome(head.txn)) {
            Some(outcome) => self.answer(cx, head.txn, head.reply(outcome)),
            None => self.take_over(cx, head),
        }
    }
}
