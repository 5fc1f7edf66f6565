//! The termination protocol. An in-doubt participant repeatedly requests the decision from the coordinator or, in the
//! cooperative termination protocol (§7.4), from all processes. It is blocked while every process that it reaches is
//! also in doubt.

use super::message::Message;
use super::mutants::Mutant;
use super::node::{Ended, Node, Phase};
use super::{COORDINATOR, Cx, Timer, notes};
use crate::atomic_commit::checker::MonitorEvent;
use crate::atomic_commit::site::UndecidedTxn;
use crate::atomic_commit::why::{self, decides, records};
use crate::atomic_commit::work::abort_work;
use crate::atomic_commit::{TxnId, TxnOutcome, fact, number};
use consistory_kernel::{Fact, MarkKind, ProcessId, trace};
use consistory_protocol_api::decisions::Decision;
use consistory_scene::text;

impl Node {
    /// Handles an in-doubt participant's timeout while it waits for the decision.
    pub(super) fn on_decision_timeout(&mut self, cx: &mut Cx<'_>, txn: TxnId) {
        if !self.site.parts.get(&txn).is_some_and(UndecidedTxn::is_in_doubt) {
            return;
        }
        trace!(cx, "doubt-timeout", txn.fact());
        trace!(cx, "stay-in-doubt");
        if cx.has_mutant(Mutant::AbortInDoubt) {
            cx.mark(MarkKind::Milestone, notes::ABORTS_IN_DOUBT, &[fact(txn)]);
            records(cx, &self.site.log, txn, || {
                why::times_out("two-phase-commit.why.aborts_in_doubt", vec![COORDINATOR])
            });
            self.learn(cx, txn, TxnOutcome::Abort);
            return;
        }
        decides(cx, txn, || why::asks(COORDINATOR));
        self.request_decision(cx, txn);
    }

    /// Sends the decision requests and arms the retry timer.
    pub(super) fn request_decision(&mut self, cx: &mut Cx<'_>, txn: TxnId) {
        let Some(part) = self.site.parts.get_mut(&txn) else { return };
        let Phase::Prepared { asked, helpless } = &mut part.phase else { return };
        let key = match *asked {
            0 => "two-phase-commit.asks_decision",
            _ => "two-phase-commit.blocked",
        };
        let facts = [fact(txn), number("helpless", helpless.len())];
        if *asked == 1 {
            cx.mark(MarkKind::Milestone, key, &facts);
        } else {
            cx.note(key, &facts);
        }
        *asked = asked.saturating_add(1);
        helpless.clear();
        trace!(cx, "ask");
        let mut requests = vec![(COORDINATOR, 0)];
        if cx.config().cooperative {
            trace!(cx, "ask-peers");
            let peers = part.members.iter().filter(|member| member.id != COORDINATOR);
            requests.extend(peers.map(|member| (member.id, member.life)));
        }
        self.site.happened.push(MonitorEvent::Doubted { txn });
        let me = cx.me();
        for (id, life) in requests.into_iter().filter(|(id, _)| *id != me) {
            self.send(cx, id, Message::DecisionReq { txn, life });
        }
        cx.set_timer_after(Timer::Doubt(txn), cx.config().decision_timeout);
    }

    /// Handles an in-doubt participant's decision request.
    pub(super) fn on_decision_req(&mut self, cx: &mut Cx<'_>, from: ProcessId, txn: TxnId, life: u32) {
        if cx.me() == COORDINATOR {
            self.on_coordinator_decision_req(cx, from, txn);
            return;
        }
        let asker = ("asker", Fact::Process(from));
        trace!(cx, "peer-req", from);
        if let Some(outcome) = self.known_outcome(cx, txn, life) {
            trace!(cx, "help", outcome.fact());
            cx.note("transaction.helps", &[fact(txn), asker, ("outcome", outcome.fact())]);
            self.send(cx, from, Message::Decision { txn, outcome });
        } else {
            trace!(cx, "cannot-help");
            cx.note("two-phase-commit.cannot_help", &[fact(txn), asker]);
            self.send(cx, from, Message::Uncertain { txn });
        }
    }

    /// Returns the outcome that this participant can report: the decision if it knows it, or abort if it has not voted
    /// yes and never will. Returns `None` if it is in doubt or may have voted read-only.
    fn known_outcome(&mut self, cx: &mut Cx<'_>, txn: TxnId, life: u32) -> Option<TxnOutcome> {
        if let Some(part) = self.site.parts.get(&txn) {
            if part.is_in_doubt() {
                return None;
            }
            // If it executed its part in an earlier incarnation, it may have voted read-only then.
            if life != self.site.life && cx.config().read_only {
                return None;
            }
            records(cx, &self.site.log, txn, || Decision::step(text!("transaction.why.unvoted")));
            abort_work(self, cx, txn);
            return Some(TxnOutcome::Abort);
        }
        match self.site.past.ended(txn) {
            Some(Ended::Decided(outcome)) => Some(outcome),
            Some(Ended::ReadOnly) => None,
            None => match self.site.recorded(txn) {
                Some(outcome) => Some(outcome),
                None if cx.config().read_only => None,
                None => {
                    self.site.past.end(txn, Ended::Decided(TxnOutcome::Abort));
                    Some(TxnOutcome::Abort)
                }
            },
        }
    }

    /// Records that another participant does not know the decision either.
    pub(super) fn on_uncertain(&mut self, cx: &mut Cx<'_>, from: ProcessId, txn: TxnId) {
        trace!(cx, "on-uncertain");
        let Some(part) = self.site.parts.get_mut(&txn) else { return };
        let Phase::Prepared { helpless, .. } = &mut part.phase else { return };
        if !helpless.contains(&from) {
            helpless.push(from);
        }
        cx.note("two-phase-commit.no_help", &[fact(txn), ("from", Fact::Process(from))]);
        let is_no_help = |id| id == cx.me() || id == COORDINATOR || helpless.contains(&id);
        if part.members.iter().all(|member| is_no_help(member.id)) {
            decides(cx, txn, || Decision::step(text!("two-phase-commit.why.no_help")).awaiting([COORDINATOR]));
        }
    }
}
