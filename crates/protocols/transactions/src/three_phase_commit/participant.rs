//! The participant role in the three phases: vote, PRE-COMMIT and decision.

use super::message::Message;
use super::mutants::Mutant;
use super::node::{Node, Stage};
use super::record::Record;
use super::{Cx, MANAGER, Timer, notes};
use crate::atomic_commit::checker::MonitorEvent;
use crate::atomic_commit::notes::{LEARNS, VOTES_NO};
use crate::atomic_commit::why::{self, decides, records};
use crate::atomic_commit::work::{abort_work, wake};
use crate::atomic_commit::{Member, TxnId, TxnOutcome, Vote, fact};
use consistory_kernel::{Fact, ProcessId, trace};
use consistory_protocol_api::decisions::Decision;
use consistory_scene::text;

impl Node {
    pub(super) fn on_vote_req(&mut self, cx: &mut Cx<'_>, txn: TxnId, members: Vec<Member>) {
        trace!(cx, "vote-req");
        let me = Member { id: cx.me(), life: self.site.life };
        let is_ready = members.contains(&me) && self.site.store.is_done(txn);
        match self.site.parts.get(&txn).map(|part| part.stage) {
            Some(Stage::Working) if is_ready => self.vote(cx, txn, members),
            Some(Stage::Working) => {
                trace!(cx, "vote", txn.fact());
                trace!(cx, "vote-no");
                cx.note(notes::VOTES_LOST, &[fact(txn)]);
                records(cx, &self.site.log, txn, || why::lacks_part(&members, me, txn));
                abort_work(self, cx, txn);
                self.send(cx, MANAGER, Message::Vote { txn, vote: Vote::No });
            }
            // The request is a duplicate.
            Some(Stage::Uncertain | Stage::Committable) => {}
            None => {
                if self.outcome_or_abort(txn) == TxnOutcome::Abort {
                    decides(cx, txn, || why::lacks_part(&members, me, txn));
                    trace!(cx, "vote", txn.fact());
                    trace!(cx, "vote-no");
                    self.send(cx, MANAGER, Message::Vote { txn, vote: Vote::No });
                }
            }
        }
    }

    /// Votes on the executed part. Before it sends a yes, it forces a record with everything needed to commit.
    fn vote(&mut self, cx: &mut Cx<'_>, txn: TxnId, members: Vec<Member>) {
        cx.cancel_timer(Timer::Request(txn));
        trace!(cx, "vote", txn.fact());
        if core::mem::take(&mut self.site.is_unwilling) {
            trace!(cx, "vote-no");
            cx.note(VOTES_NO, &[fact(txn)]);
            records(cx, &self.site.log, txn, || Decision::step(text!("transaction.why.no")));
            self.site.happened.push(MonitorEvent::Voted { txn, vote: Vote::No });
            abort_work(self, cx, txn);
            self.send(cx, MANAGER, Message::Vote { txn, vote: Vote::No });
            return;
        }
        let changes = self.site.store.changes(txn);
        let Some(part) = self.site.parts.get_mut(&txn) else { return };
        part.members.clone_from(&members);
        part.stage = Stage::Uncertain;
        part.up = part.group();
        trace!(cx, "vote-yes");
        cx.note(notes::VOTES_YES, &[fact(txn)]);
        records(cx, &self.site.log, txn, || why::awaits("transaction.why.yes", vec![MANAGER]));
        self.site.happened.push(MonitorEvent::Voted { txn, vote: Vote::Yes });
        self.site.force(cx, Record::Yes { txn, members, changes });
        self.send(cx, MANAGER, Message::Vote { txn, vote: Vote::Yes });
        Self::wait_for_coordinator(cx, txn);
        if cx.has_mutant(Mutant::UnlockAtVote) {
            let done = self.site.store.release(txn);
            wake(self, cx, done);
        }
    }

    /// Restarts the timeout after which the coordinator counts as failed.
    pub(super) fn wait_for_coordinator(cx: &mut Cx<'_>, txn: TxnId) {
        cx.set_timer_after(Timer::Doubt(txn), cx.config().decision_timeout);
    }

    /// Handles PRE-COMMIT. It is ignored if this process has failed or the sender is not its current coordinator. The
    /// committable state is forced before the acknowledgement, because recovery from a total failure needs it.
    pub(super) fn on_pre_commit(&mut self, cx: &mut Cx<'_>, from: ProcessId, txn: TxnId) {
        trace!(cx, "committable", from);
        let Some(part) = self.site.parts.get_mut(&txn) else { return };
        if part.has_failed || from != part.coordinator || part.lead.is_some() {
            return;
        }
        match part.stage {
            Stage::Working => return,
            Stage::Uncertain => {
                part.stage = Stage::Committable;
                cx.note(notes::COMMITTABLE, &[fact(txn), ("from", Fact::Process(from))]);
                records(cx, &self.site.log, txn, || why::awaits("three-phase-commit.why.committable", vec![from]));
                self.site.force(cx, Record::PreCommit { txn, reads: Vec::new() });
            }
            Stage::Committable => {}
        }
        trace!(cx, "become-committable");
        self.send(cx, from, Message::Ack { txn });
        Self::wait_for_coordinator(cx, txn);
    }

    pub(super) fn on_decision(&mut self, cx: &mut Cx<'_>, from: ProcessId, txn: TxnId, outcome: TxnOutcome) {
        trace!(cx, "learn", outcome.fact());
        let Some(part) = self.site.parts.get(&txn) else {
            // A transaction that has not begun here must not begin later.
            if self.site.past.begin(txn) {
                self.site.past.end(txn, outcome);
            }
            return;
        };
        trace!(cx, "apply-decision");
        cx.note(LEARNS, &[fact(txn), ("from", Fact::Process(from)), ("outcome", outcome.fact())]);
        records(cx, &self.site.log, txn, || why::learns(from, outcome, part.has_failed));
        if part.stage == Stage::Working && outcome == TxnOutcome::Abort && cx.me() != MANAGER {
            abort_work(self, cx, txn);
        } else {
            self.finish(cx, txn, outcome);
        }
    }
}
