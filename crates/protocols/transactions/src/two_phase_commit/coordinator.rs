//! The coordinator role: collects votes, decides, and resends the decision until it has the required acknowledgements.

use super::message::Message;
use super::mutants::Mutant;
use super::node::{CoordinatorTxn, Node};
use super::record::Record;
use super::{Begin, Cx, Presume, Timer, TwoPhaseCommit, notes, why};
use crate::atomic_commit::checker::{MonitorEvent, Role};
use crate::atomic_commit::notes::ASKS;
use crate::atomic_commit::op::Reply;
use crate::atomic_commit::site::{CommitProtocol, LogRecord};
use crate::atomic_commit::why::{applies, awaits, decides, records, times_out};
use crate::atomic_commit::{Member, TxnId, TxnOutcome, Vote, fact, number};
use consistory_kernel::{Fact, MarkKind, NodeSet, ProcessId, trace};
use consistory_protocol_api::decisions::{Decision, Weight, listed};
use consistory_scene::text;

impl Node {
    /// Phase 1: sends a vote request to every participant that has not voted. `first` is the initiator's vote, if any.
    pub(super) fn coordinate(
        &mut self,
        cx: &mut Cx<'_>,
        txn: TxnId,
        members: Vec<Member>,
        reads: Vec<Option<i64>>,
        first: Option<(ProcessId, Vote)>,
    ) {
        self.begun.begin(txn);
        trace!(cx, "begin", txn.fact());
        records(cx, &self.site.log, txn, || why::collects(cx, &members));
        self.log_start(cx, txn, &members);
        cx.note(ASKS, &[fact(txn), number("participants", members.len())]);
        let votes = first.into_iter().collect();
        let coordination = CoordinatorTxn { members: members.clone(), reads, votes, decided: None };
        self.coordinated.insert(txn, coordination);
        cx.set_timer_after(Timer::Votes(txn), cx.config().vote_timeout);
        let me = cx.me();
        let recipients = members.iter().map(|member| member.id).filter(|id| *id != me);
        for id in recipients.filter(|id| first.is_none_or(|(voted, _)| voted != *id)) {
            self.send_staggered(cx, id, Message::VoteReq { txn, members: members.clone() });
        }
        if members.iter().any(|member| member.id == me) {
            let vote = self.vote(cx, txn, members);
            self.on_vote(cx, me, txn, vote);
        } else {
            trace!(cx, "on-vote");
            self.maybe_decide(cx, txn);
        }
    }

    /// Logs the start of the commit. Presumed commit forces the list of participants, or a restarted coordinator would
    /// presume an undecided transaction committed. Presumed abort logs nothing.
    fn log_start(&mut self, cx: &mut Cx<'_>, txn: TxnId, members: &[Member]) {
        let record = Record::Start { txn, members: members.to_vec() };
        match cx.config().presume {
            Presume::Nothing => self.site.log.write(record),
            Presume::Abort => {}
            Presume::Commit if cx.has_mutant(Mutant::UnforcedStart) => self.site.log.write(record),
            Presume::Commit => self.force(cx, record),
        }
    }

    /// Handles a participant's request to commit a transaction that it executed. A request addressed to an earlier
    /// incarnation is rejected, because that incarnation may have begun it. Within an incarnation, duplicates are
    /// ignored.
    pub(super) fn on_begin_commit(
        &mut self,
        cx: &mut Cx<'_>,
        from: ProcessId,
        txn: TxnId,
        members: Vec<Member>,
        vote: Option<Vote>,
        life: u32,
    ) {
        trace!(cx, "begin-commit");
        if life != self.site.life && !cx.has_mutant(Mutant::AcceptOldBegin) {
            let facts = [fact(txn), ("from", Fact::Process(from)), number("life", self.site.life)];
            cx.note("two-phase-commit.earlier_life", &facts);
            decides(cx, txn, || Decision::step(text!("two-phase-commit.why.old_request")));
            cx.send(from, Message::Hello { life: self.site.life });
            return;
        }
        if self.begun.begin(txn) {
            trace!(cx, "initiated");
            self.coordinate(cx, txn, members, Vec::new(), vote.map(|vote| (from, vote)));
        }
    }

    pub(super) fn on_vote(&mut self, cx: &mut Cx<'_>, from: ProcessId, txn: TxnId, vote: Vote) {
        trace!(cx, "on-vote");
        let Some(coordination) = self.coordinated.get_mut(&txn) else { return };
        let is_member = coordination.members.iter().any(|member| member.id == from);
        let is_late = coordination.decided.is_some() && !cx.has_mutant(Mutant::CountLateVotes);
        if !is_member || is_late || coordination.votes.contains_key(&from) {
            return;
        }
        coordination.votes.insert(from, vote);
        let missing = number("missing", coordination.members.len() - coordination.votes.len());
        let facts = [fact(txn), ("participant", Fact::Process(from)), ("vote", Fact::Word(vote.word())), missing];
        cx.note(notes::VOTED, &facts);
        self.maybe_decide(cx, txn);
    }

    /// Decides once a participant has voted no, or all have voted.
    fn maybe_decide(&mut self, cx: &mut Cx<'_>, txn: TxnId) {
        let Some(coordination) = self.coordinated.get(&txn) else { return };
        let against = coordination.votes.values().any(|vote| *vote == Vote::No);
        let all = coordination.votes.len() == coordination.members.len();
        trace!(cx, "tally", txn.fact());
        if against {
            trace!(cx, "decide-abort");
            cx.mark(MarkKind::Milestone, notes::DECIDES_NO, &[fact(txn)]);
            let first = || listed(coordination.voters(Some(Vote::No)).into_iter().take(1));
            records(cx, &self.site.log, txn, || Decision::cause(text!("transaction.why.vetoed", from = first())));
            self.decide(cx, txn, TxnOutcome::Abort);
            return;
        }
        trace!(cx, "all-voted", coordination.votes.len(), coordination.members.len());
        if all {
            trace!(cx, "decide-commit");
            let facts = [fact(txn), number("participants", coordination.members.len())];
            cx.mark(MarkKind::Commit, notes::DECIDES_COMMIT, &facts);
            records(cx, &self.site.log, txn, || why::commits(coordination));
            self.decide(cx, txn, TxnOutcome::Commit);
        } else if !coordination.votes.is_empty() {
            decides(cx, txn, || awaits("transaction.why.collecting", coordination.voters(None)));
        }
    }

    /// Aborts because a vote did not arrive in time (§7.4).
    pub(super) fn on_vote_timeout(&mut self, cx: &mut Cx<'_>, txn: TxnId) {
        trace!(cx, "vote-timeout");
        let Some(coordination) = self.coordinated.get(&txn).filter(|state| state.decided.is_none()) else { return };
        let missing = number("missing", coordination.members.len() - coordination.votes.len());
        trace!(cx, "abort-silent", coordination.votes.len(), coordination.members.len());
        if cx.has_mutant(Mutant::SilenceIsYes) {
            cx.mark(MarkKind::Milestone, notes::DECIDES_SILENCE_IS_YES, &[fact(txn), missing]);
            records(cx, &self.site.log, txn, || times_out("transaction.why.silence_is_yes", coordination.voters(None)));
            self.decide(cx, txn, TxnOutcome::Commit);
            return;
        }
        cx.mark(MarkKind::Milestone, notes::DECIDES_SILENCE, &[fact(txn), missing]);
        records(cx, &self.site.log, txn, || times_out("transaction.why.vote_timeout", coordination.voters(None)));
        self.decide(cx, txn, TxnOutcome::Abort);
    }

    /// Phase 2: logs the decision, sends it, and replies to the client if this is the home node.
    pub(super) fn decide(&mut self, cx: &mut Cx<'_>, txn: TxnId, outcome: TxnOutcome) {
        cx.cancel_timer(Timer::Votes(txn));
        let Some(coordination) = self.coordinated.get_mut(&txn) else { return };
        let me = cx.me();
        let reads = coordination.reads.clone();
        // A participant that voted no has aborted, and one that voted read-only does not need the decision.
        let needs_decision = |id: &ProcessId| matches!(coordination.votes.get(id), Some(Vote::Yes) | None);
        let mut targets: Vec<ProcessId> =
            coordination.members.iter().map(|member| member.id).filter(needs_decision).collect();
        let is_own = targets.contains(&me);
        targets.retain(|id| *id != me);
        let has_changes = is_own || !targets.is_empty();
        let waiting = if cx.config().is_acknowledged(outcome) { targets.clone() } else { Vec::new() };
        coordination.decided = Some((outcome, waiting));
        let record = Record::Decided { txn, outcome, targets: targets.clone(), reads: reads.clone() };
        trace!(cx, "decide", outcome.fact());
        self.log_decision(cx, record, has_changes);
        self.site.report_decision(cx, txn, outcome, Role::Coordinator);
        trace!(cx, "send-decision", targets.iter().copied().collect::<NodeSet>());
        for target in targets {
            self.send_staggered(cx, target, Message::Decision { txn, outcome });
        }
        if is_own {
            records(cx, &self.site.log, txn, || applies(me, outcome));
            // The shared log already has the decision.
            self.learn(cx, txn, outcome);
        }
        if cx.config().begin(cx.node_count()) != Begin::Participant {
            TwoPhaseCommit::answer(self, cx, txn, Reply::from_outcome(outcome, reads));
        }
        self.await_acknowledgements(cx, txn);
    }

    /// Logs the decision. It is forced before it is sent, unless it is an abort under presumed abort or no participant
    /// has anything to commit or undo.
    fn log_decision(&mut self, cx: &mut Cx<'_>, record: Record, has_changes: bool) {
        let is_presumed = cx.config().presume == Presume::Abort && record.outcome() == Some(TxnOutcome::Abort);
        if is_presumed || !has_changes {
            trace!(cx, "log-decision");
            self.site.log.write(record);
        } else if cx.has_mutant(Mutant::ForgetDecision) {
            self.site.log.write(record);
        } else {
            trace!(cx, "force-decision");
            self.force(cx, record);
        }
    }

    /// Waits for the outstanding acknowledgements, or forgets the transaction if there are none.
    pub(super) fn await_acknowledgements(&mut self, cx: &mut Cx<'_>, txn: TxnId) {
        let Some((_, waiting)) = self.coordinated.get(&txn).and_then(|state| state.decided.as_ref()) else { return };
        if waiting.is_empty() {
            self.forget(cx, txn);
            return;
        }
        cx.set_timer_after(Timer::Resend(txn), cx.config().decision_timeout);
    }

    /// Resends the decision to the participants that have not acknowledged it. `reason` is the key of the explanation.
    pub(super) fn resend(&mut self, cx: &mut Cx<'_>, txn: TxnId, reason: &'static str, weight: Weight) {
        let Some((outcome, waiting)) = self.coordinated.get(&txn).and_then(|state| state.decided.clone()) else {
            return;
        };
        trace!(cx, "resend", outcome.fact());
        let facts = [fact(txn), ("outcome", outcome.fact()), number("waiting", waiting.len())];
        cx.note("two-phase-commit.resends", &facts);
        decides(cx, txn, || why::resends(reason, weight, outcome, &waiting));
        for target in waiting {
            self.send(cx, target, Message::Decision { txn, outcome });
        }
        self.await_acknowledgements(cx, txn);
    }

    /// Handles a participant's acknowledgement that the decision is on its disk.
    pub(super) fn on_ack(&mut self, cx: &mut Cx<'_>, from: ProcessId, txn: TxnId) {
        trace!(cx, "on-ack", from);
        let Some((_, waiting)) = self.coordinated.get_mut(&txn).and_then(|state| state.decided.as_mut()) else {
            return;
        };
        waiting.retain(|id| *id != from);
        trace!(cx, "all-acked", waiting.len());
        if waiting.is_empty() {
            trace!(cx, "end");
            records(cx, &self.site.log, txn, || Decision::cause(text!("two-phase-commit.why.forgets")));
            self.site.log.write(Record::End { txn });
            cx.note("two-phase-commit.ends", &[fact(txn)]);
            self.forget(cx, txn);
        }
    }

    /// Forgets a transaction: either no participant will request its decision, or the presumption gives the right one.
    fn forget(&mut self, cx: &mut Cx<'_>, txn: TxnId) {
        cx.cancel_timer(Timer::Resend(txn));
        if let Some((outcome, _)) = self.coordinated.remove(&txn).and_then(|state| state.decided) {
            self.begun.end(txn, outcome);
        }
    }

    /// Handles an in-doubt participant's decision request at the coordinator.
    pub(super) fn on_coordinator_decision_req(&mut self, cx: &mut Cx<'_>, from: ProcessId, txn: TxnId) {
        trace!(cx, "decision-req", from);
        match self.coordinated.get(&txn).map(|state| state.decided.clone()) {
            Some(Some((outcome, _))) => {
                trace!(cx, "repeat-decision", outcome.fact());
                self.send(cx, from, Message::Decision { txn, outcome });
            }
            // The participant gets the decision once it is made.
            Some(None) => trace!(cx, "is-unknown"),
            None if self.site.running.contains_key(&txn) => trace!(cx, "is-unknown"),
            None => {
                let outcome = cx.config().presumed();
                trace!(cx, "is-unknown");
                trace!(cx, "presume", outcome.fact());
                let facts = [fact(txn), ("asker", Fact::Process(from)), ("outcome", outcome.fact())];
                cx.note("two-phase-commit.presumes", &facts);
                decides(cx, txn, || why::presumes(outcome));
                self.site.happened.push(MonitorEvent::Presumed { txn, outcome, asker: from });
                // A `BeginCommit` that arrives after this response must be ignored.
                self.begun.end(txn, outcome);
                self.send(cx, from, Message::Decision { txn, outcome });
            }
        }
    }
}
