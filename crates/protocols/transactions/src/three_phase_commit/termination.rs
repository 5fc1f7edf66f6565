//! The termination protocol. A participant that times out considers the coordinator failed. The first operational
//! process takes over, collects the others' states and decides by four termination rules (§7.5).
//!
//! A process that has crashed takes no part even after it restarts; it requests the decision instead.

use super::message::{Message, State};
use super::mutants::Mutant;
use super::node::{CoordinatorState, Node, Stage};
use super::{Cx, MANAGER, Timer, notes, why};
use crate::atomic_commit::checker::MonitorEvent;
use crate::atomic_commit::site::UndecidedTxn;
use crate::atomic_commit::why::{records, times_out};
use crate::atomic_commit::work::abort_work;
use crate::atomic_commit::{TxnId, TxnOutcome, fact, number};
use consistory_kernel::{Fact, Map, MarkKind, NodeSet, ProcessId, trace};
use consistory_protocol_api::decisions::Decision;
use consistory_scene::{Arg, text};

impl Node {
    /// Handles the timeout of a participant that voted yes: it suspects its coordinator and elects the first process in
    /// its UP set. `reason` explains that, given the old and the new coordinator.
    pub(super) fn on_decision_timeout(
        &mut self,
        cx: &mut Cx<'_>,
        txn: TxnId,
        reason: fn(ProcessId, ProcessId) -> Decision,
    ) {
        let Some(part) = self.site.parts.get_mut(&txn).filter(|part| !part.has_failed && part.is_in_doubt()) else {
            return;
        };
        trace!(cx, "doubt-timeout", txn.fact());
        trace!(cx, "stay-undecided");
        if cx.has_mutant(Mutant::CommitWhenUncertain) && part.stage == Stage::Uncertain {
            cx.mark(MarkKind::Milestone, notes::DECIDES_UNCERTAIN, &[fact(txn)]);
            records(cx, &self.site.log, txn, || {
                times_out("three-phase-commit.why.commits_uncertain", vec![part.coordinator])
            });
            self.finish(cx, txn, TxnOutcome::Commit);
            return;
        }
        let suspected = part.coordinator;
        part.up.remove(suspected);
        let me = cx.me();
        let first = part.up.to_vec().first().copied().unwrap_or(me);
        let facts = [fact(txn), ("suspected", Fact::Process(suspected)), ("first", Fact::Process(first))];
        cx.mark(MarkKind::Milestone, "three-phase-commit.suspects", &facts);
        records(cx, &self.site.log, txn, || reason(suspected, first));
        self.site.happened.push(MonitorEvent::Doubted { txn });
        trace!(cx, "suspect", suspected, part.up);
        if first == me {
            trace!(cx, "elect-self");
            self.take_over(cx, txn);
            return;
        }
        trace!(cx, "elect-other", first);
        part.coordinator = first;
        self.log_view(cx, txn);
        self.send(cx, first, Message::Elected { txn });
        Self::wait_for_coordinator(cx, txn);
    }

    /// Handles UR-ELECTED: the sender has found that all processes before this one have failed.
    pub(super) fn on_elected(&mut self, cx: &mut Cx<'_>, from: ProcessId, txn: TxnId) {
        trace!(cx, "on-elected");
        let Some(part) = self.site.parts.get(&txn) else {
            trace!(cx, "tell-elector");
            let outcome = self.outcome_or_abort(txn);
            self.send(cx, from, Message::Decision { txn, outcome });
            return;
        };
        if part.has_failed {
            self.send(cx, from, Message::State { txn, state: State::Failed });
        } else if part.stage == Stage::Working {
            trace!(cx, "tell-elector");
            self.abort_unvoted(cx, txn);
            self.send(cx, from, Message::Decision { txn, outcome: TxnOutcome::Abort });
        } else if part.lead.is_none() {
            trace!(cx, "accept-election");
            self.take_over(cx, txn);
        }
    }

    /// Aborts unilaterally, as a participant that has not voted or as the manager while it collects votes.
    pub(super) fn abort_unvoted(&mut self, cx: &mut Cx<'_>, txn: TxnId) {
        records(cx, &self.site.log, txn, || Decision::step(text!("transaction.why.unvoted")));
        if cx.me() == MANAGER {
            self.decide(cx, txn, TxnOutcome::Abort);
        } else {
            abort_work(self, cx, txn);
        }
    }

    /// Becomes the new coordinator, as the first operational process, and requests the others' states.
    fn take_over(&mut self, cx: &mut Cx<'_>, txn: TxnId) {
        let me = cx.me();
        let Some(part) = self.site.parts.get_mut(&txn) else { return };
        // All earlier processes have failed.
        part.up = (part.up - NodeSet::below(me)).with(me);
        part.coordinator = me;
        let waiting = part.up.without(me);
        trace!(cx, "take-over", part.up);
        part.lead = Some(CoordinatorState::States { told: Map::from([(me, part.state())]), waiting });
        self.has_taken_over = true;
        cx.cancel_timer(Timer::Doubt(txn));
        cx.mark(MarkKind::Leader, notes::TAKES_OVER, &[fact(txn), number("asked", waiting.count())]);
        records(cx, &self.site.log, txn, || {
            Decision::milestone(text!("three-phase-commit.why.takes_over")).awaiting(waiting.to_vec())
        });
        self.log_view(cx, txn);
        if waiting.is_empty() {
            self.apply_termination_rules(cx, txn);
            return;
        }
        for id in waiting.to_vec() {
            self.send_staggered(cx, id, Message::StateReq { txn });
        }
        Self::wait_for_round(cx, txn);
    }

    /// Handles STATE-REQ. A process that already follows a later coordinator ignores it, because the sender has failed.
    pub(super) fn on_state_req(&mut self, cx: &mut Cx<'_>, from: ProcessId, txn: TxnId) {
        trace!(cx, "on-state-req", from);
        let Some(part) = self.site.parts.get_mut(&txn) else {
            let state = State::from(self.outcome_or_abort(txn));
            trace!(cx, "state-req", Fact::Word(state.word()));
            self.send(cx, from, Message::State { txn, state });
            return;
        };
        if !part.has_failed && part.stage == Stage::Working {
            self.abort_unvoted(cx, txn);
            trace!(cx, "state-req", Fact::Word(State::Aborted.word()));
            self.send(cx, from, Message::State { txn, state: State::Aborted });
            return;
        }
        let state = part.state();
        if !part.has_failed {
            if from < part.coordinator {
                return;
            }
            part.lead = None;
            let up = (part.up - NodeSet::below(from)).with(from);
            if (part.coordinator, part.up) != (from, up) {
                part.coordinator = from;
                part.up = up;
                records(cx, &self.site.log, txn, || {
                    Decision::cause(text!("three-phase-commit.why.follows", from, state = Arg::Word(state.word())))
                        .awaiting([from])
                });
                self.log_view(cx, txn);
            }
            cx.cancel_timer(Timer::Round(txn));
            Self::wait_for_coordinator(cx, txn);
        }
        let facts = [fact(txn), ("coordinator", Fact::Process(from)), ("state", Fact::Word(state.word()))];
        trace!(cx, "state-req", Fact::Word(state.word()));
        cx.note("three-phase-commit.tells_state", &facts);
        self.send(cx, from, Message::State { txn, state });
    }

    /// Handles a state report. Outside a round of STATE-REQs, `Failed` is the response to UR-ELECTED.
    pub(super) fn on_state(&mut self, cx: &mut Cx<'_>, from: ProcessId, txn: TxnId, state: State) {
        trace!(cx, "on-state", from);
        let Some(part) = self.site.parts.get_mut(&txn) else { return };
        let has_failed = state == State::Failed;
        match &mut part.lead {
            Some(CoordinatorState::States { told: states, waiting }) => {
                waiting.remove(from);
                states.insert(from, state);
                trace!(cx, "record-state");
                let is_settled = matches!(state, State::Aborted | State::Committed) || waiting.is_empty();
                if has_failed {
                    part.up.remove(from);
                    records(cx, &self.site.log, txn, || {
                        Decision::cause(text!("three-phase-commit.why.leaves_out", from))
                    });
                    self.log_view(cx, txn);
                }
                if is_settled {
                    self.apply_termination_rules(cx, txn);
                }
            }
            None if has_failed && !part.has_failed && part.coordinator == from => {
                self.on_decision_timeout(cx, txn, why::passes_over);
            }
            Some(CoordinatorState::Votes(_) | CoordinatorState::Acks { .. }) | None => {}
        }
    }

    /// Applies the termination rules TR1 to TR4 to the states of the operational processes.
    pub(super) fn apply_termination_rules(&mut self, cx: &mut Cx<'_>, txn: TxnId) {
        let lead = self.site.parts.get(&txn).and_then(|part| part.lead.clone());
        let Some(CoordinatorState::States { told: states, .. }) = lead else { return };
        let in_state = |state: State| states.iter().filter(move |(_, known)| **known == state).map(|(id, _)| *id);
        let count = |state: State| in_state(state).count();
        let facts =
            [fact(txn), number("uncertain", count(State::Uncertain)), number("committable", count(State::Committable))];
        let explain = |cx: &mut Cx<'_>, note, key, state| {
            cx.mark(MarkKind::Milestone, note, &facts);
            records(cx, &self.site.log, txn, || why::step(key, in_state(state).collect()));
        };
        trace!(cx, "rules", txn.fact());
        trace!(cx, "any-aborted", count(State::Aborted));
        if count(State::Aborted) > 0 {
            trace!(cx, "tr1");
            explain(cx, notes::RULE_ABORTED, "three-phase-commit.why.tr1", State::Aborted);
            self.decide(cx, txn, TxnOutcome::Abort);
            return;
        }
        trace!(cx, "any-committed", count(State::Committed));
        if count(State::Committed) > 0 {
            trace!(cx, "tr2");
            explain(cx, notes::RULE_COMMITTED, "three-phase-commit.why.tr2", State::Committed);
            self.decide(cx, txn, TxnOutcome::Commit);
            return;
        }
        trace!(cx, "all-uncertain", count(State::Committable));
        if count(State::Committable) == 0 {
            trace!(cx, "tr3");
            explain(cx, notes::RULE_UNCERTAIN, "three-phase-commit.why.tr3", State::Uncertain);
            self.decide(cx, txn, TxnOutcome::Abort);
        } else if cx.has_mutant(Mutant::AbortWhenCommittable) {
            explain(cx, notes::RULE_OFF, "three-phase-commit.why.tr4_off", State::Committable);
            self.decide(cx, txn, TxnOutcome::Abort);
        } else {
            trace!(cx, "tr4");
            explain(cx, notes::RULE_COMMITTABLE, "three-phase-commit.why.tr4", State::Committable);
            let me = cx.me();
            let uncertain = in_state(State::Uncertain).filter(|id| *id != me).collect::<NodeSet>();
            self.pre_commit(cx, txn, uncertain);
        }
    }
}
