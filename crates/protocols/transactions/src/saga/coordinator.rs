//! The coordinator: executes the steps in order, and undoes them after a rejection, a timeout or a crash.

use super::node::{Message, Node, StepEvent, Write};
use super::{COORDINATOR, Cx, Mutant, Saga, Style, notes};
use crate::atomic_commit::op::{Action, Reply, Transaction};
use crate::atomic_commit::placement::Placement;
use consistory_kernel::{Fact, MarkKind, NodeSet, ProcessId, Request, Response, trace};
use consistory_protocol_api::blocks::applied_log::Unhashed;
use consistory_protocol_api::decisions::{Decision, Weight, because};
use consistory_scene::text;
use std::rc::Rc;

/// The maximum number of open transactions. Further requests are dropped.
const OPEN_MAX: usize = 64;

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(super) enum Phase {
    Forward,
    Confirming,
    Backward,
}

/// A transaction in the coordinator's log.
#[derive(Clone, Debug, Hash)]
pub(crate) struct SagaTxn {
    pub(super) client: ProcessId,
    pub(super) serial: u32,
    pub(super) op: Transaction,
    /// One step per participant, in the order in which their keys appear in the transaction.
    pub(super) steps: Vec<(ProcessId, Vec<Action>)>,
    /// The read results of each completed step.
    pub(super) reads: Vec<Vec<Option<i64>>>,
    pub(super) phase: Phase,
    /// The participants that have yet to confirm or undo their step.
    pub(super) pending: Vec<ProcessId>,
}

impl SagaTxn {
    /// Returns the participants whose responses are awaited. A saga compensates one step at a time in reverse order;
    /// TCC confirms or cancels all reservations at once.
    pub(super) fn awaited(&self, style: Style) -> Vec<ProcessId> {
        match (self.phase, style) {
            (Phase::Forward, _) => vec![self.steps[self.reads.len()].0],
            (_, Style::Saga) => self.pending.last().copied().into_iter().collect(),
            (_, Style::Tcc) => self.pending.clone(),
        }
    }

    /// Leaves the forward phase. The first `steps` steps must be confirmed or undone.
    fn enter_phase(&mut self, phase: Phase, steps: usize) {
        self.phase = phase;
        self.pending = self.steps.iter().take(steps).map(|(holder, _)| *holder).collect();
    }

    fn reply(&self) -> Reply {
        if self.phase == Phase::Backward {
            return Reply::Aborted;
        }
        let mut reads: Vec<_> = self.reads.iter().map(|reads| reads.iter()).collect();
        let read = |action| *reads[self.steps.iter().position(|(_, actions)| actions.contains(action))?].next()?;
        Reply::Committed(self.op.actions().iter().filter(|action| !action.changes()).map(read).collect())
    }
}

/// Returns the assignment of keys to participants. A single node is its own participant.
pub(super) fn placement(nodes: u16) -> Placement {
    Placement::new(ProcessId(u16::from(nodes > 1)), nodes - 1)
}

/// Splits a transaction into one step per participant, in the order in which their keys appear.
pub(super) fn split(op: &Transaction, nodes: u16) -> Vec<(ProcessId, Vec<Action>)> {
    let placement = placement(nodes);
    let mut parts = placement.split(op.actions());
    let holders = op.actions().iter().map(|action| placement.holder(action.key()));
    holders.filter_map(|holder| Some((holder, parts.remove(&holder)?))).collect()
}

impl Node {
    pub(super) fn on_request(&mut self, cx: &mut Cx<'_>, &Request { client, serial, ref op }: &Request<Saga>) {
        if cx.me() != COORDINATOR {
            return cx.reply(client, serial, Response::Redirect(Some(COORDINATOR)));
        }
        match self.durable.sessions.get(&client) {
            Some((last, Some(reply))) if *last == serial => {
                because(cx, || Decision::cause(text!("saga.why.repeats", client)).for_request(client, serial));
                return cx.reply(client, serial, Response::Done(reply.clone()));
            }
            Some((last, _)) if *last >= serial => return,
            _ if self.durable.txns.len() >= OPEN_MAX => return,
            _ => {}
        }
        let (steps, phase) = (split(op, cx.node_count()), Phase::Forward);
        let txn = SagaTxn { client, serial, op: op.clone(), steps, reads: Vec::new(), phase, pending: Vec::new() };
        let id = self.durable.begun + 1;
        trace!(cx, "begin", id);
        cx.note(notes::BEGINS, &[("id", Fact::count(id)), ("client", Fact::Process(client))]);
        self.event = Unhashed(Some((id, StepEvent::Began(Rc::new(txn.clone())))));
        self.log(cx, id, txn);
        self.drive(cx, id);
    }

    pub(super) fn on_done(&mut self, cx: &mut Cx<'_>, from: ProcessId, id: u32, reads: Option<Vec<Option<i64>>>) {
        trace!(cx, "step-reply", id, from);
        let accepts =
            |phase| phase == Phase::Forward || phase == Phase::Backward && cx.has_mutant(Mutant::AcceptLateReply);
        let Some(mut txn) = self.awaiting(cx, id, from).filter(|txn| accepts(txn.phase)) else { return };
        trace!(cx, "is-rejected");
        if let Some(reads) = reads {
            txn.reads.push(reads);
            trace!(cx, "is-last", txn.reads.len(), txn.steps.len());
        } else {
            trace!(cx, "turn-back");
            because(cx, || txn.decision(Weight::Cause, text!("saga.why.rejected", from)).sets(id));
            txn.enter_phase(Phase::Backward, txn.reads.len());
        }
        if txn.reads.len() == txn.steps.len() {
            trace!(cx, "all-succeeded");
            txn.enter_phase(Phase::Confirming, if cx.config().style == Style::Tcc { txn.steps.len() } else { 0 });
        }
        trace!(cx, "advance");
        self.log(cx, id, txn);
        self.drive(cx, id);
    }

    pub(super) fn on_settled(&mut self, cx: &mut Cx<'_>, from: ProcessId, id: u32, is_done: bool) {
        trace!(cx, "ack", id, from);
        let Some(mut txn) = self.awaiting(cx, id, from) else { return };
        trace!(cx, "is-failure");
        if !is_done && !cx.has_mutant(Mutant::GiveUp) {
            trace!(cx, "ack-failed");
            return;
        }
        trace!(cx, "settled");
        txn.pending.retain(|holder| *holder != from);
        self.log(cx, id, txn);
        if cx.config().style == Style::Saga {
            self.drive(cx, id);
        }
    }

    /// Starts backward recovery. The unanswered step may have been executed, so it is undone too. A transaction that is
    /// past the forward phase is retried indefinitely.
    pub(super) fn recover(&mut self, cx: &mut Cx<'_>, id: u32) {
        trace!(cx, "recover", id);
        if let Some(txn) = self.durable.txns.get(&id).filter(|txn| txn.phase == Phase::Forward) {
            let mut txn = SagaTxn::clone(txn);
            trace!(cx, "give-up-step");
            cx.note("saga.turns_back", &[("id", Fact::count(id))]);
            because(cx, || txn.explain_abort(id, self.attempts.get(&id).copied()));
            txn.enter_phase(Phase::Backward, txn.reads.len() + 1);
            self.log(cx, id, txn);
        }
        trace!(cx, "resume");
        self.drive(cx, id);
    }

    /// Sends or resends a transaction's outstanding requests.
    pub(super) fn drive(&mut self, cx: &mut Cx<'_>, id: u32) {
        let Some(txn) = self.durable.txns.get(&id) else { return };
        let awaited = txn.awaited(cx.config().style);
        trace!(cx, "drive", id);
        if txn.phase == Phase::Forward {
            trace!(cx, "send-step", awaited.first().copied());
        } else {
            trace!(cx, "is-confirming");
            let recipients = || awaited.iter().copied().collect::<NodeSet>();
            if txn.phase == Phase::Confirming {
                trace!(cx, "send-confirm", recipients());
            } else {
                trace!(cx, "send-undo", recipients());
            }
        }
        because(cx, || txn.explain_requests(cx.config().style, &awaited));
        for holder in awaited {
            let is_here = |(_, other): &(&u32, &Rc<SagaTxn>)| other.steps.iter().any(|(at, _)| *at == holder);
            let floor = self.durable.txns.iter().find(is_here).map_or(id, |(first, _)| *first);
            let request = match txn.phase {
                Phase::Forward => Message::Do(id, txn.steps[txn.reads.len()].1.clone(), floor),
                Phase::Confirming => Message::Confirm(id),
                Phase::Backward => Message::Undo(id),
            };
            cx.send(holder, request);
        }
        *self.attempts.entry(id).or_default() += 1;
        cx.set_timer_after(id, cx.config().retry);
    }

    fn awaiting(&self, cx: &Cx<'_>, id: u32, holder: ProcessId) -> Option<SagaTxn> {
        let txn = self.durable.txns.get(&id)?;
        let is_awaited = txn.awaited(cx.config().style).contains(&holder) || cx.has_mutant(Mutant::AcceptAnyReply);
        is_awaited.then(|| SagaTxn::clone(txn))
    }

    /// Logs a transaction's progress, and replies to the client if it has finished.
    fn log(&mut self, cx: &mut Cx<'_>, id: u32, txn: SagaTxn) {
        self.attempts.remove(&id);
        if txn.phase == Phase::Forward || !txn.pending.is_empty() {
            return cx.apply_and_persist(&mut self.durable, Write::Log(id, Rc::new(txn)));
        }
        let commits = txn.phase == Phase::Confirming;
        let (mark, word) =
            if commits { (MarkKind::Commit, notes::COMPLETES) } else { (MarkKind::Milestone, notes::UNDONE) };
        trace!(cx, "end", id);
        cx.mark(mark, word, &[("id", Fact::count(id))]);
        because(cx, || txn.explain_end(id, cx.config().style, &self.durable));
        cx.apply_and_persist(&mut self.durable, Write::End(id, txn.reply()));
        cx.reply(txn.client, txn.serial, Response::Done(txn.reply()));
        cx.cancel_timer(id);
        self.event = Unhashed(Some((id, StepEvent::Ended { commits })));
    }
}
