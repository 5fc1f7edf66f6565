//! The RM role: proposes prepared or aborted in its own Paxos instance, and applies the decision. A prepared RM that
//! times out requests the decision from the candidate leaders, from one more on each retry.

use super::ballot::{Ballot, Value, Votes, chosen};
use super::message::{Message, TxnHeader};
use super::mutants::Mutant;
use super::node::{Node, Phase};
use super::record::Record;
use super::roles::roles;
use super::{Cx, Timer, notes, why};
use crate::atomic_commit::checker::{MonitorEvent, Role};
use crate::atomic_commit::notes::LEARNS;
use crate::atomic_commit::site::UndecidedTxn;
use crate::atomic_commit::why::{asks, decides, lacks_part, learns, records};
use crate::atomic_commit::work::{abort_work, wake};
use crate::atomic_commit::{Member, TxnId, TxnOutcome, Vote, fact, number};
use consistory_kernel::{Fact, MarkKind, ProcessId, trace};
use consistory_protocol_api::decisions::Decision;
use consistory_scene::text;
use std::rc::Rc;

impl Node {
    /// Asks the leader to commit a transaction that this node executed. If this node is one of its RMs it prepares
    /// first, and aborts the other RMs if it cannot.
    pub(super) fn request_commit(&mut self, cx: &mut Cx<'_>, head: &Rc<TxnHeader>) {
        let me = cx.me();
        let txn = head.txn;
        if !head.has(me) {
            cx.note("paxos-commit.begins", &[fact(txn), ("leader", Fact::Process(head.leader))]);
            self.send(cx, head.leader, Message::BeginCommit { head: Rc::clone(head), vote: None });
            return;
        }
        trace!(cx, "on-prepare");
        match self.vote(cx, head) {
            Value::Prepared => {
                cx.note("paxos-commit.begins", &[fact(txn), ("leader", Fact::Process(head.leader))]);
                self.begin_and_propose(cx, head);
            }
            Value::Aborted => {
                for id in head.ids().filter(|id| *id != me) {
                    cx.send(id, Message::Decision { txn, outcome: TxnOutcome::Abort });
                }
            }
        }
    }

    /// Sends `BeginCommit` to the leader and this RM's proposal to the acceptors. If the leader is an acceptor, one
    /// message carries both (§4.3).
    fn begin_and_propose(&mut self, cx: &mut Cx<'_>, head: &Rc<TxnHeader>) {
        let me = cx.me();
        let used: Vec<ProcessId> = roles(cx).active_acceptors().collect();
        trace!(cx, "propose");
        if !used.contains(&head.leader) {
            self.send_staggered(cx, head.leader, Message::BeginCommit { head: Rc::clone(head), vote: None });
        }
        // The message to this node comes last, because it may end the transaction.
        let (myself, others): (Vec<ProcessId>, Vec<ProcessId>) = used.into_iter().partition(|id| *id == me);
        for id in others.into_iter().chain(myself) {
            let message = if id == head.leader {
                Message::BeginCommit { head: Rc::clone(head), vote: Some(Value::Prepared) }
            } else {
                Message::vote(head, me, Value::Prepared)
            };
            self.send_staggered(cx, id, message);
        }
    }

    /// Phase 2a of ballot 0: proposes `value` in this RM's instance.
    pub(super) fn propose(&mut self, cx: &mut Cx<'_>, head: &Rc<TxnHeader>, value: Value) {
        let used: Vec<ProcessId> = roles(cx).active_acceptors().collect();
        trace!(cx, "propose");
        let message = Message::vote(head, cx.me(), value);
        self.broadcast(cx, &used, &message);
    }

    /// Handles a prepare request. An RM proposes only one value in ballot 0; if a crash made it forget the transaction,
    /// it cannot have been prepared.
    pub(super) fn on_prepare(&mut self, cx: &mut Cx<'_>, from: ProcessId, head: &Rc<TxnHeader>) {
        trace!(cx, "on-prepare");
        self.follow(cx, from);
        let txn = head.txn;
        let me = Member { id: cx.me(), life: self.site.life };
        let is_lost = !head.members.contains(&me);
        let value = match self.site.parts.get(&txn) {
            // Repeat the proposal, which may have been lost.
            Some(part) if part.is_in_doubt() => Value::Prepared,
            Some(_) if !is_lost && self.site.store.is_done(txn) => self.vote(cx, head),
            Some(_) => {
                trace!(cx, "vote");
                trace!(cx, "vote-aborted");
                cx.note("paxos-commit.votes.lost", &[fact(txn)]);
                records(cx, &self.site.log, txn, || lacks_part(&head.members, me, txn));
                abort_work(self, cx, txn);
                Value::Aborted
            }
            None => match self.known_outcome(txn) {
                Some(outcome) if outcome == TxnOutcome::Commit || self.was_prepared(txn) => {
                    self.send(cx, from, Message::Decision { txn, outcome });
                    return;
                }
                Some(_) | None => {
                    trace!(cx, "vote");
                    trace!(cx, "vote-aborted");
                    cx.note("paxos-commit.votes.lost", &[fact(txn)]);
                    decides(cx, txn, || lacks_part(&head.members, me, txn));
                    self.site.past.end(txn, TxnOutcome::Abort);
                    Value::Aborted
                }
            },
        };
        self.propose(cx, head, value);
    }

    /// Returns whether this RM proposed prepared for a transaction that has since ended. If so, it must not propose
    /// aborted.
    fn was_prepared(&self, txn: TxnId) -> bool {
        self.site.log.iter().any(|(record, _)| record.prepared().is_some_and(|head| head.txn == txn))
    }

    /// Prepares or aborts this RM's part, and returns the value to propose. Preparing commits the RM to follow the
    /// decision, so it first forces a record with everything needed to do so.
    pub(super) fn vote(&mut self, cx: &mut Cx<'_>, head: &Rc<TxnHeader>) -> Value {
        let txn = head.txn;
        let Some(part) = self.site.parts.get_mut(&txn) else { return Value::Aborted };
        part.head = Some(Rc::clone(head));
        cx.cancel_timer(Timer::Request(txn));
        trace!(cx, "vote");
        if core::mem::take(&mut self.site.is_unwilling) {
            self.site.happened.push(MonitorEvent::Voted { txn, vote: Vote::No });
            trace!(cx, "vote-aborted");
            cx.note(notes::VOTES_ABORTED, &[fact(txn)]);
            records(cx, &self.site.log, txn, || Decision::step(text!("transaction.why.no")));
            abort_work(self, cx, txn);
            return Value::Aborted;
        }
        trace!(cx, "vote-prepared");
        part.phase = Phase::Prepared { asked: 0 };
        self.site.happened.push(MonitorEvent::Voted { txn, vote: Vote::Yes });
        let changes = self.site.store.changes(txn);
        let record = Record::Prepared { head: Rc::clone(head), changes };
        let waits = |key| Decision::cause(text!(key)).awaiting([self.leader]);
        if cx.has_mutant(Mutant::NoPreparedRecord) {
            cx.note(notes::VOTES_PREPARED_UNLOGGED, &[fact(txn)]);
            records(cx, &self.site.log, txn, || waits("transaction.why.yes_unlogged"));
            self.site.log.write(record);
        } else {
            cx.note(notes::VOTES_PREPARED, &[fact(txn)]);
            records(cx, &self.site.log, txn, || waits("paxos-commit.why.prepares"));
            self.site.force(cx, record);
        }
        cx.set_timer_after(Timer::Doubt(txn), cx.config().decision_timeout);
        if cx.has_mutant(Mutant::UnlockAtVote) {
            let done = self.site.store.release(txn);
            wake(self, cx, done);
        }
        Value::Prepared
    }

    /// Handles ballot 0 votes sent directly by an acceptor. With a quorum, the RM learns the outcome as the leader
    /// would (§5).
    pub(super) fn on_direct_votes(&mut self, cx: &mut Cx<'_>, from: ProcessId, txn: TxnId, votes: &Votes) {
        let quorum = Self::quorum(cx);
        let Some(part) = self.site.parts.get_mut(&txn) else { return };
        part.told.entry(from).or_default().extend(votes);
        let Some(head) = &part.head else { return };
        if let Some(outcome) = chosen(&head.members, &part.told, quorum) {
            let count = number("count", part.told.len());
            cx.note(notes::LEARNS_DIRECTLY, &[fact(txn), count, ("outcome", outcome.fact())]);
            records(cx, &self.site.log, txn, || why::chosen(cx, Ballot::ZERO, &part.told, outcome));
            self.end_part(cx, txn, outcome);
        }
    }

    /// Handles a decision message in the RM role.
    pub(super) fn on_rm_decision(&mut self, cx: &mut Cx<'_>, from: ProcessId, txn: TxnId, outcome: TxnOutcome) {
        if let Some(part) = self.site.parts.get(&txn) {
            cx.note(LEARNS, &[fact(txn), ("from", Fact::Process(from)), ("outcome", outcome.fact())]);
            let has_asked = matches!(part.phase, Phase::Prepared { asked: 1.. });
            records(cx, &self.site.log, txn, || learns(from, outcome, has_asked));
            self.end_part(cx, txn, outcome);
        } else if self.site.past.begin(txn) {
            // A transaction that has not begun here must not begin later.
            self.site.past.end(txn, outcome);
        }
    }

    /// Ends this RM's part of a transaction whose outcome is known.
    pub(super) fn end_part(&mut self, cx: &mut Cx<'_>, txn: TxnId, outcome: TxnOutcome) {
        trace!(cx, "on-decision");
        match self.site.parts.get(&txn) {
            Some(part) if !part.is_in_doubt() && outcome == TxnOutcome::Abort => abort_work(self, cx, txn),
            Some(_) => self.learn(cx, txn, outcome),
            None => {}
        }
    }

    /// Commits or rolls back, and releases the locks. The record is not forced: after a restart the RM requests the
    /// decision again, and it can always be recovered.
    fn learn(&mut self, cx: &mut Cx<'_>, txn: TxnId, outcome: TxnOutcome) {
        let Some(part) = self.site.parts.remove(&txn) else { return };
        cx.cancel_timer(Timer::Doubt(txn));
        cx.cancel_timer(Timer::Request(txn));
        cx.cancel_timer(Timer::Lock(txn));
        trace!(cx, "learn");
        self.site.log.write(Record::Learned { txn, outcome });
        self.site.past.end(txn, outcome);
        self.site.report_decision(cx, txn, outcome, Role::Participant);
        let done = self.site.store.end(txn, outcome);
        if let Some(head) = part.head.filter(|head| head.home == cx.me()) {
            self.answer(cx, txn, head.reply(outcome));
        }
        wake(self, cx, done);
    }

    /// Treats the sender as the leader from now on, if it is a candidate.
    pub(super) fn follow(&mut self, cx: &mut Cx<'_>, from: ProcessId) {
        if from != self.leader && roles(cx).is_candidate(from) {
            cx.note("paxos-commit.follows", &[("leader", Fact::Process(from))]);
            self.leader = from;
        }
    }

    /// Handles a prepared RM's timeout while it waits for the decision.
    pub(super) fn on_decision_timeout(&mut self, cx: &mut Cx<'_>, txn: TxnId) {
        decides(cx, txn, || asks(self.leader));
        self.request_decision(cx, txn);
    }

    /// Requests the decision from the leader, and from one more candidate on each retry. A candidate that does not know
    /// the decision takes over as leader.
    pub(super) fn request_decision(&mut self, cx: &mut Cx<'_>, txn: TxnId) {
        let mut candidates = roles(cx).candidates();
        let index = candidates.iter().position(|candidate| *candidate == self.leader).unwrap_or(0);
        candidates.rotate_left(index);
        let Some(part) = self.site.parts.get_mut(&txn) else { return };
        let Phase::Prepared { asked } = &mut part.phase else { return };
        let Some(head) = part.head.clone() else { return };
        let before = usize::from(*asked);
        *asked = asked.saturating_add(1);
        let candidate_count = candidates.len();
        candidates.truncate(before + 1);
        let facts = [fact(txn), number("count", candidates.len())];
        if before == candidate_count {
            cx.mark(MarkKind::Milestone, "paxos-commit.blocked", &facts);
        } else {
            cx.note("paxos-commit.asks", &facts);
        }
        trace!(cx, "ask");
        self.site.happened.push(MonitorEvent::Doubted { txn });
        cx.set_timer_after(Timer::Doubt(txn), cx.config().decision_timeout);
        let me = cx.me();
        let (myself, others): (Vec<ProcessId>, Vec<ProcessId>) = candidates.into_iter().partition(|id| *id == me);
        for id in others.into_iter().chain(myself) {
            self.send(cx, id, Message::DecisionReq { head: Rc::clone(&head) });
        }
    }

    /// Handles a prepared RM's decision request. An acceptor also treats it as the RM's ballot 0 proposal, which may
    /// have been lost.
    pub(super) fn on_decision_req(&mut self, cx: &mut Cx<'_>, from: ProcessId, head: &Rc<TxnHeader>) {
        let txn = head.txn;
        if self.known_outcome(txn).is_none() {
            self.on_vote(cx, head, from, Value::Prepared);
        }
        trace!(cx, "decision-req");
        let Some(outcome) = self.known_outcome(txn) else {
            trace!(cx, "take-over");
            self.take_over(cx, head);
            return;
        };
        trace!(cx, "help");
        cx.note("transaction.helps", &[fact(txn), ("asker", Fact::Process(from)), ("outcome", outcome.fact())]);
        self.send(cx, from, Message::Decision { txn, outcome });
    }
}
