//! The coordinator's three phases: votes, PRE-COMMITs, and the decision. A new coordinator enters at the second.

use super::message::Message;
use super::mutants::Mutant;
use super::node::{CoordinatorState, Node, SiteTxn, Stage, role};
use super::record::Record;
use super::{Cx, MANAGER, ThreePhaseCommit, Timer, notes, why};
use crate::atomic_commit::checker::MonitorEvent;
use crate::atomic_commit::notes::ASKS;
use crate::atomic_commit::op::Reply;
use crate::atomic_commit::site::CommitProtocol;
use crate::atomic_commit::why::{awaits, decides, ids, next_entry, records, times_out};
use crate::atomic_commit::work::wake;
use crate::atomic_commit::{Member, TxnId, TxnOutcome, Vote, fact, number};
use consistory_kernel::{Fact, MarkKind, NodeSet, ProcessId, trace};
use consistory_protocol_api::decisions::Decision;
use consistory_scene::text;

impl Node {
    /// Phase 1: the manager sends a vote request to every participant.
    pub(super) fn coordinate(&mut self, cx: &mut Cx<'_>, txn: TxnId, members: &[Member], reads: Vec<Option<i64>>) {
        self.site.past.begin(txn);
        trace!(cx, "begin", txn.fact());
        records(cx, &self.site.log, txn, || awaits("transaction.why.collects", ids(members)));
        self.site.force(cx, Record::Start { txn, members: members.to_vec() });
        let lead = Some(CoordinatorState::Votes(NodeSet::EMPTY));
        self.site.parts.insert(txn, SiteTxn { reads, lead, ..SiteTxn::new(members, Stage::Working) });
        cx.note(ASKS, &[fact(txn), number("participants", members.len())]);
        for id in members.iter().map(|member| member.id) {
            self.send_staggered(cx, id, Message::VoteReq { txn, members: members.to_vec() });
        }
        Self::wait_for_round(cx, txn);
    }

    /// Commits in a single-node cluster, where no agreement is needed.
    pub(super) fn commit_alone(&mut self, cx: &mut Cx<'_>, txn: TxnId, reads: Vec<Option<i64>>) {
        let members = vec![Member { id: MANAGER, life: self.site.life }];
        let changes = self.site.store.changes(txn);
        self.site.happened.push(MonitorEvent::Voted { txn, vote: Vote::Yes });
        let log = &self.site.log;
        records(cx, log, txn, || Decision::cause(text!("three-phase-commit.why.alone")).on_entry(next_entry(log) + 1));
        self.site.log.write(Record::Yes { txn, members, changes });
        if let Some(part) = self.site.parts.get_mut(&txn) {
            part.reads = reads;
        }
        trace!(cx, "decide", TxnOutcome::Commit.fact());
        trace!(cx, "force-decision");
        self.finish(cx, txn, TxnOutcome::Commit);
    }

    /// Arms the timeout after which processes that have not responded count as failed.
    pub(super) fn wait_for_round(cx: &mut Cx<'_>, txn: TxnId) {
        cx.set_timer_after(Timer::Round(txn), cx.config().round_timeout);
    }

    pub(super) fn on_vote(&mut self, cx: &mut Cx<'_>, from: ProcessId, txn: TxnId, vote: Vote) {
        trace!(cx, "on-vote", from, Fact::Word(vote.word()));
        let Some(part) = self.site.parts.get_mut(&txn) else { return };
        let members = part.group().without(MANAGER);
        let Some(CoordinatorState::Votes(yes)) = &mut part.lead else { return };
        trace!(cx, "is-no");
        if vote == Vote::No {
            trace!(cx, "decide-no");
            let facts = [fact(txn), ("participant", Fact::Process(from))];
            cx.mark(MarkKind::Milestone, notes::DECIDES_NO, &facts);
            records(cx, &self.site.log, txn, || Decision::cause(text!("transaction.why.vetoed", from)));
            self.decide(cx, txn, TxnOutcome::Abort);
            return;
        }
        *yes |= NodeSet::single(from) & members;
        let missing = members - *yes;
        let facts = [fact(txn), ("participant", Fact::Process(from)), number("missing", missing.count())];
        cx.note(notes::VOTED, &facts);
        trace!(cx, "all-yes", yes.count(), members.count());
        if missing.is_empty() {
            trace!(cx, "votes-complete");
            let key = if cx.has_mutant(Mutant::SkipPreCommit) {
                "three-phase-commit.why.skips"
            } else {
                "three-phase-commit.why.pre_commits"
            };
            records(cx, &self.site.log, txn, || awaits(key, members.to_vec()));
            self.on_all_yes(cx, txn);
        } else {
            decides(cx, txn, || awaits("transaction.why.collecting", missing.to_vec()));
        }
    }

    /// Starts phase 2 after all participants have voted yes.
    fn on_all_yes(&mut self, cx: &mut Cx<'_>, txn: TxnId) {
        if cx.has_mutant(Mutant::SkipPreCommit) {
            cx.mark(MarkKind::Milestone, notes::DECIDES_SKIPS, &[fact(txn)]);
            self.decide(cx, txn, TxnOutcome::Commit);
            return;
        }
        let Some(part) = self.site.parts.get(&txn) else { return };
        let members = part.group().without(cx.me());
        cx.note(notes::PRE_COMMITS, &[fact(txn), number("participants", members.count())]);
        self.pre_commit(cx, txn, members);
    }

    /// Phase 2: logs that all voted yes, sends PRE-COMMIT to `waiting`, and waits for their acknowledgements.
    pub(super) fn pre_commit(&mut self, cx: &mut Cx<'_>, txn: TxnId, waiting: NodeSet) {
        let Some(part) = self.site.parts.get_mut(&txn) else { return };
        part.lead = Some(CoordinatorState::Acks { waiting });
        trace!(cx, "pre-commit", waiting);
        if part.stage != Stage::Committable {
            part.stage = Stage::Committable;
            let reads = part.reads.clone();
            if !cx.has_mutant(Mutant::ForgetDecision) || cx.me() != MANAGER {
                self.site.force(cx, Record::PreCommit { txn, reads });
            }
        }
        if waiting.is_empty() {
            self.on_all_acknowledged(cx, txn);
            return;
        }
        for id in waiting.nodes() {
            self.send_staggered(cx, id, Message::PreCommit { txn });
        }
        Self::wait_for_round(cx, txn);
    }

    /// Handles the acknowledgement of a PRE-COMMIT.
    pub(super) fn on_ack(&mut self, cx: &mut Cx<'_>, from: ProcessId, txn: TxnId) {
        trace!(cx, "on-ack");
        let Some(part) = self.site.parts.get_mut(&txn) else { return };
        let Some(CoordinatorState::Acks { waiting }) = &mut part.lead else { return };
        waiting.remove(from);
        trace!(cx, "acked", from, waiting.count());
        if waiting.is_empty() {
            self.on_all_acknowledged(cx, txn);
        }
    }

    /// Commits, because no operational process is uncertain any more.
    pub(super) fn on_all_acknowledged(&mut self, cx: &mut Cx<'_>, txn: TxnId) {
        trace!(cx, "all-acked");
        cx.mark(MarkKind::Commit, notes::DECIDES_COMMIT, &[fact(txn)]);
        records(cx, &self.site.log, txn, || why::commits(cx.me(), &self.site.parts[&txn]));
        self.decide(cx, txn, TxnOutcome::Commit);
    }

    /// Treats the processes that did not respond in time as failed. A missing vote counts as no; a missing state or
    /// acknowledgement is ignored.
    pub(super) fn on_round_timeout(&mut self, cx: &mut Cx<'_>, txn: TxnId) {
        let Some(part) = self.site.parts.get(&txn) else { return };
        match part.lead.clone() {
            None => {}
            Some(CoordinatorState::Votes(yes)) => {
                let missing = part.group().without(MANAGER) - yes;
                let facts = [fact(txn), number("missing", missing.count())];
                trace!(cx, "vote-timeout", missing);
                if cx.has_mutant(Mutant::SilenceIsYes) {
                    cx.mark(MarkKind::Milestone, notes::DECIDES_SILENCE_IS_YES, &facts);
                    records(cx, &self.site.log, txn, || times_out("transaction.why.silence_is_yes", missing.to_vec()));
                    self.on_all_yes(cx, txn);
                } else {
                    cx.mark(MarkKind::Milestone, notes::DECIDES_SILENCE, &facts);
                    records(cx, &self.site.log, txn, || times_out("transaction.why.vote_timeout", missing.to_vec()));
                    self.decide(cx, txn, TxnOutcome::Abort);
                }
            }
            Some(CoordinatorState::Acks { waiting }) => {
                self.drop_silent(cx, txn, waiting, "three-phase-commit.why.no_ack");
                self.on_all_acknowledged(cx, txn);
            }
            Some(CoordinatorState::States { waiting, .. }) => {
                self.drop_silent(cx, txn, waiting, "three-phase-commit.why.no_state");
                self.apply_termination_rules(cx, txn);
            }
        }
    }

    /// Removes the processes that have not responded from the UP set. `reason` is the key of the explanation.
    fn drop_silent(&mut self, cx: &mut Cx<'_>, txn: TxnId, silent: NodeSet, reason: &'static str) {
        let Some(part) = self.site.parts.get_mut(&txn) else { return };
        part.up = part.up - silent;
        trace!(cx, "drop-silent", silent);
        cx.note("three-phase-commit.ignores_failed", &[fact(txn), number("missing", silent.count())]);
        records(cx, &self.site.log, txn, || why::ignores(reason, silent));
        self.log_view(cx, txn);
    }

    /// Phase 3: forces the decision and sends it to all processes, including those suspected to have failed.
    pub(super) fn decide(&mut self, cx: &mut Cx<'_>, txn: TxnId, outcome: TxnOutcome) {
        let Some(part) = self.site.parts.get(&txn) else { return };
        let others = part.others(cx.me());
        trace!(cx, "decide", outcome.fact());
        trace!(cx, "force-decision");
        self.finish(cx, txn, outcome);
        for id in others {
            self.send_staggered(cx, id, Message::Decision { txn, outcome });
        }
    }

    /// Logs a decision and applies it locally: commits or rolls back, releases the locks and, at the manager, replies
    /// to the client.
    pub(super) fn finish(&mut self, cx: &mut Cx<'_>, txn: TxnId, outcome: TxnOutcome) {
        let Some(part) = self.site.parts.remove(&txn) else { return };
        self.drop_round(cx, txn);
        for timer in [Timer::Request, Timer::Lock, Timer::Round, Timer::Doubt, Timer::Ask] {
            cx.cancel_timer(timer(txn));
        }
        let me = cx.me();
        if me != MANAGER || !cx.has_mutant(Mutant::ForgetDecision) {
            self.site.force(cx, Record::Decided { txn, outcome, reads: part.reads.clone() });
        }
        self.site.past.end(txn, outcome);
        self.site.report_decision(cx, txn, outcome, role(me));
        let done = self.site.store.end(txn, outcome);
        if me == MANAGER {
            ThreePhaseCommit::answer(self, cx, txn, Reply::from_outcome(outcome, part.reads));
        }
        wake(self, cx, done);
    }
}
