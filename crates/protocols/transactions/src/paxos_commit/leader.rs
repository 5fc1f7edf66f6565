//! The leader role: the initial leader, which asks the RMs to prepare, and the leaders that take over from it.
//!
//! A leader learns the value chosen in every instance and announces the outcome. In ballot 0 the RMs propose for
//! themselves. If ballot 0 times out, a leader starts its own ballot in every instance, and proposes aborted for any RM
//! with no reported vote (§4.2). It needs no log records: any candidate can recover the chosen values from a majority
//! of the acceptors.

use super::acceptor::ballot_facts;
use super::ballot::{Accepted, Ballot, Value, Votes, chosen, count_of, proposal};
use super::message::{Message, TxnHeader};
use super::mutants::Mutant;
use super::node::Node;
use super::record::Record;
use super::roles::roles;
use super::{Cx, MANAGER, Timer, notes, why};
use crate::atomic_commit::checker::Role;
use crate::atomic_commit::why::{applies, decides, learns, records};
use crate::atomic_commit::{TxnId, TxnOutcome, fact, number};
use consistory_kernel::{Fact, Map, MarkKind, ProcessId, Response, Set, trace};
use consistory_protocol_api::decisions::{Decision, listed};
use consistory_scene::text;
use std::rc::Rc;

/// A leader's state for an undecided transaction.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(crate) struct LeaderState {
    pub head: Rc<TxnHeader>,
    pub ballot: Ballot,
    /// The highest round seen.
    pub highest: u32,
    /// The phase of the current ballot.
    pub stage: Stage,
}

/// The phase of a ballot at its leader.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(crate) enum Stage {
    /// Phase 1: waits for promises from a majority.
    Promises {
        /// The previously accepted values that each acceptor reported.
        reports: Map<ProcessId, Accepted>,
    },
    /// Phase 2: waits for a majority to accept in every instance.
    Acceptances {
        /// The values that each acceptor has accepted in this ballot.
        told: Map<ProcessId, Votes>,
    },
}

impl LeaderState {
    /// Creates the state for ballot 0, in which the RMs propose for themselves.
    pub(crate) fn new(head: &Rc<TxnHeader>) -> Self {
        let stage = Stage::Acceptances { told: Map::new() };
        Self { head: Rc::clone(head), ballot: Ballot::ZERO, highest: 0, stage }
    }

    /// Returns the acceptors that have responded in the current phase.
    pub(crate) fn answered(&self) -> Vec<ProcessId> {
        match &self.stage {
            Stage::Promises { reports } => reports.keys().copied().collect(),
            Stage::Acceptances { told: accepted_by } => accepted_by.keys().copied().collect(),
        }
    }
}

impl Node {
    /// Returns the number of acceptors that a leader treats as a majority.
    pub(super) fn quorum(cx: &Cx<'_>) -> u16 {
        let roles = roles(cx);
        if cx.has_mutant(Mutant::DecideOnMinority) { roles.faults.max(1) } else { roles.quorum() }
    }

    /// Handles the home node's request that this node lead the commit.
    pub(super) fn on_begin_commit(
        &mut self,
        cx: &mut Cx<'_>,
        from: ProcessId,
        head: &Rc<TxnHeader>,
        vote: Option<Value>,
    ) {
        self.coordinate(cx, head, Some(from));
        if let Some(value) = vote {
            self.on_vote(cx, head, from, value);
        }
    }

    /// Starts the commit: sends `Prepare` to every RM except the initiator, which is already prepared. In Faster Paxos
    /// Commit, a leader that is not the home node has nothing more to do.
    pub(super) fn coordinate(&mut self, cx: &mut Cx<'_>, head: &Rc<TxnHeader>, begun_by: Option<ProcessId>) {
        trace!(cx, "begin");
        let me = cx.me();
        let txn = head.txn;
        // A request from another node may be a duplicate. A transaction that this node executed gets here only once,
        // and is led even if a later transaction of the same client has overtaken it.
        if !self.led.begin(txn) && begun_by.is_some() {
            return;
        }
        trace!(cx, "send-prepare");
        cx.note(notes::ORDERS, &[fact(txn), number("participants", head.members.len())]);
        decides(cx, txn, || Decision::cause(text!("paxos-commit.why.begins", nodes = listed(head.ids()))));
        if !cx.config().fast || head.home == me {
            self.leading.insert(txn, LeaderState::new(head));
            cx.set_timer_after(Timer::Ballot(txn), cx.config().vote_timeout);
        }
        for id in head.ids().filter(|id| *id != me && Some(*id) != begun_by) {
            self.send_staggered(cx, id, Message::Prepare { head: Rc::clone(head) });
        }
        if head.has(me) && begun_by != Some(me) {
            trace!(cx, "on-prepare");
            let value = self.vote(cx, head);
            self.propose(cx, head, value);
        }
    }

    /// Becomes the leader of a transaction and starts a new ballot, to learn or make the decision.
    pub(super) fn take_over(&mut self, cx: &mut Cx<'_>, head: &Rc<TxnHeader>) {
        let txn = head.txn;
        if self.leading.contains_key(&txn) {
            return;
        }
        self.led.begin(txn);
        self.leading.insert(txn, LeaderState::new(head));
        let mark = if cx.me() == MANAGER { MarkKind::Milestone } else { MarkKind::Leader };
        cx.mark(mark, notes::TAKES_OVER, &[fact(txn)]);
        decides(cx, txn, || Decision::milestone(text!("paxos-commit.why.takes_over")));
        self.begin_ballot(cx, txn);
    }

    /// Starts a higher ballot after the current one timed out.
    pub(super) fn on_ballot_timeout(&mut self, cx: &mut Cx<'_>, txn: TxnId) {
        let Some(lead) = self.leading.get(&txn) else { return };
        let answered = number("answered", lead.answered().len());
        decides(cx, txn, || why::times_out(cx, lead));
        if lead.ballot == Ballot::ZERO {
            cx.mark(MarkKind::Milestone, "paxos-commit.silence", &[fact(txn), answered]);
        } else {
            let [round, _] = ballot_facts(lead.ballot);
            cx.note("paxos-commit.ballot_fails", &[fact(txn), round, answered]);
        }
        self.begin_ballot(cx, txn);
    }

    /// Phase 1a: starts a ballot in every instance, higher than any that this leader has seen.
    fn begin_ballot(&mut self, cx: &mut Cx<'_>, txn: TxnId) {
        let promised = self.ballots.get(&txn).map_or(0, |acceptance| acceptance.promised.round);
        let life = self.site.life;
        let Some(lead) = self.leading.get_mut(&txn) else { return };
        let round = lead.highest.max(promised).saturating_add(1);
        let ballot = Ballot { round, leader: cx.me(), life };
        lead.highest = round;
        lead.ballot = ballot;
        lead.stage = Stage::Promises { reports: Map::new() };
        let head = Rc::clone(&lead.head);
        let [round_fact, _] = ballot_facts(ballot);
        trace!(cx, "ballot");
        cx.note("paxos-commit.begins_ballot", &[fact(txn), round_fact]);
        let timeout = cx.config().ballot_timeout;
        cx.set_timer(Timer::Ballot(txn), timeout..=timeout.saturating_mul(2));
        let acceptors: Vec<ProcessId> = roles(cx).acceptors().collect();
        self.broadcast(cx, &acceptors, &Message::Phase1a { head, ballot });
    }

    /// Records a promise. With a majority, starts phase 2a: in each instance, proposes the value that may have been
    /// chosen, or aborted if none can have been.
    pub(super) fn on_phase_1b(
        &mut self,
        cx: &mut Cx<'_>,
        from: ProcessId,
        txn: TxnId,
        ballot: Ballot,
        accepted: Accepted,
    ) {
        trace!(cx, "phase-1b");
        let quorum = usize::from(Self::quorum(cx));
        let free = if cx.has_mutant(Mutant::SilenceIsYes) { Value::Prepared } else { Value::Aborted };
        let Some(lead) = self.leading.get_mut(&txn).filter(|lead| lead.ballot == ballot) else { return };
        let proposes_again = matches!(lead.stage, Stage::Acceptances { .. }) && cx.has_mutant(Mutant::ProposeTwice);
        if proposes_again {
            lead.stage = Stage::Promises { reports: Map::new() };
        }
        let Stage::Promises { reports } = &mut lead.stage else { return };
        reports.insert(from, accepted);
        trace!(cx, "count-promises", reports.len(), quorum);
        if reports.len() < quorum && !proposes_again {
            return;
        }
        trace!(cx, "choose");
        let votes: Votes = if cx.has_mutant(Mutant::IgnoreAccepted) {
            lead.head.ids().map(|id| (id, Value::Aborted)).collect()
        } else {
            proposal(&lead.head.members, &reports.values(), free)
        };
        decides(cx, txn, || why::proposes(cx, ballot, reports, &votes));
        lead.stage = Stage::Acceptances { told: Map::new() };
        let head = Rc::clone(&lead.head);
        let [round, _] = ballot_facts(ballot);
        let prepared = number("prepared", count_of(&votes, Value::Prepared));
        let aborted = number("aborted", count_of(&votes, Value::Aborted));
        cx.note("paxos-commit.proposes", &[fact(txn), round, prepared, aborted]);
        let acceptors: Vec<ProcessId> = roles(cx).acceptors().collect();
        self.broadcast(cx, &acceptors, &Message::Phase2a { head, ballot, votes });
    }

    /// Handles an acceptor's accepted values, as a leader or, in ballot 0, as an RM.
    pub(super) fn on_phase_2b(&mut self, cx: &mut Cx<'_>, from: ProcessId, txn: TxnId, ballot: Ballot, votes: &Votes) {
        trace!(cx, "phase-2b");
        let quorum = Self::quorum(cx);
        if let Some(lead) = self.leading.get_mut(&txn).filter(|lead| lead.ballot == ballot)
            && let Stage::Acceptances { told: accepted_by } = &mut lead.stage
        {
            accepted_by.entry(from).or_default().extend(votes);
            trace!(cx, "is-chosen", accepted_by.len(), quorum);
            if let Some(outcome) = chosen(&lead.head.members, accepted_by, quorum) {
                records(cx, &self.site.log, txn, || why::chosen(cx, ballot, accepted_by, outcome));
                trace!(cx, "decide");
                self.decide(cx, txn, outcome);
            }
        }
        if ballot == Ballot::ZERO && cx.config().fast {
            self.on_direct_votes(cx, from, txn, votes);
        }
    }

    /// Records that an acceptor has promised a higher ballot, so that the next ballot exceeds it. The leader waits for
    /// its timeout before it retries, in case the other leader finishes.
    pub(super) fn on_nack(&mut self, cx: &mut Cx<'_>, from: ProcessId, txn: TxnId, ballot: Ballot, promised: Ballot) {
        trace!(cx, "on-nack");
        let Some(lead) = self.leading.get_mut(&txn) else { return };
        trace!(cx, "note-ballot");
        lead.highest = lead.highest.max(promised.round);
        if lead.ballot == ballot {
            let [round, leader] = ballot_facts(promised);
            cx.note("paxos-commit.is_refused", &[fact(txn), ("from", Fact::Process(from)), round, leader]);
        }
    }

    /// Announces the chosen outcome to the RMs.
    ///
    /// After a ballot above 0, also notifies the other candidates, so that they need not lead, and replies to the
    /// client of a committed transaction, whose home node may be down. Only the home node may report an abort to the
    /// client, because it may be executing the operation again.
    fn decide(&mut self, cx: &mut Cx<'_>, txn: TxnId, outcome: TxnOutcome) {
        let Some(LeaderState { head, ballot, .. }) = self.leading.remove(&txn) else { return };
        let me = cx.me();
        let is_raised = ballot > Ballot::ZERO;
        self.has_raised |= is_raised;
        let [round, _] = ballot_facts(ballot);
        let (mark, key) = match outcome {
            TxnOutcome::Commit => (MarkKind::Commit, notes::DECIDES_COMMIT),
            TxnOutcome::Abort => (MarkKind::Milestone, notes::DECIDES_ABORT),
        };
        cx.mark(mark, key, &[fact(txn), round]);
        self.finish(cx, txn, outcome);
        let mut targets: Set<ProcessId> = Set::new();
        if is_raised {
            targets.extend(roles(cx).candidates());
            targets.insert(head.home);
        }
        if is_raised || !cx.config().fast {
            targets.extend(head.ids());
        }
        targets.remove(&me);
        for target in targets {
            self.send_staggered(cx, target, Message::Decision { txn, outcome });
        }
        if self.site.parts.contains_key(&txn) {
            records(cx, &self.site.log, txn, || applies(me, outcome));
        }
        self.end_part(cx, txn, outcome);
        if head.home == me {
            self.answer(cx, txn, head.reply(outcome));
        } else if is_raised && outcome == TxnOutcome::Commit {
            cx.reply(txn.client, txn.serial, Response::Done(head.reply(outcome)));
        }
    }

    /// Stops leading a decided transaction.
    fn finish(&mut self, cx: &mut Cx<'_>, txn: TxnId, outcome: TxnOutcome) {
        cx.cancel_timer(Timer::Ballot(txn));
        self.led.end(txn, outcome);
        // The record is not forced, because the decision can be recovered from the acceptors.
        self.site.log.write(Record::Decided { txn, outcome });
        self.site.report_decision(cx, txn, outcome, Role::Coordinator);
    }

    /// Handles a decision from another leader, or in response to a decision request.
    pub(super) fn on_decision(&mut self, cx: &mut Cx<'_>, from: ProcessId, txn: TxnId, outcome: TxnOutcome) {
        trace!(cx, "on-decision");
        self.follow(cx, from);
        if let Some(lead) = self.leading.remove(&txn) {
            cx.note(notes::NEED_NOT_LEAD, &[fact(txn), ("from", Fact::Process(from)), ("outcome", outcome.fact())]);
            records(cx, &self.site.log, txn, || learns(from, outcome, false));
            self.finish(cx, txn, outcome);
            if lead.head.home == cx.me() {
                self.answer(cx, txn, lead.head.reply(outcome));
            }
        } else if roles(cx).is_candidate(cx.me()) {
            self.led.end(txn, outcome);
        }
        self.on_rm_decision(cx, from, txn, outcome);
    }
}
