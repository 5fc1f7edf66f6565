//! The coordinator: executes the steps in order, and undoes them after a rejection, a timeout or a crash.

use super::node::{Deed, Message, Node, Write};
use super::{COORDINATOR, Mutant, Saga, Style};
use crate::blocks::applied_log::Aside;
use crate::transactions::atomic_commit::op::{Action, Reply, Transaction};
use crate::transactions::atomic_commit::placement::Placement;
use consistory_kernel::{Answer, Cx, Fact, MarkKind, ProcessId, Request};
use std::rc::Rc;

/// The maximum number of open transactions. Further requests are dropped.
const OPEN_MAX: usize = 64;

/// The phase of a transaction.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(super) enum Phase {
    Forward,
    Confirming,
    Backward,
}

/// A transaction in the coordinator's log.
#[derive(Clone, Debug, Hash)]
pub struct Run {
    pub(super) client: ProcessId,
    pub(super) serial: u32,
    pub(super) op: Transaction,
    /// One step per participant, in the order in which their keys appear in the transaction.
    pub(super) steps: Vec<(ProcessId, Vec<Action>)>,
    /// The read results of each completed step.
    pub(super) reads: Vec<Vec<Option<i64>>>,
    pub(super) phase: Phase,
    /// The participants that have yet to confirm or undo their step.
    pub(super) owing: Vec<ProcessId>,
}

impl Run {
    /// Returns the participants whose responses are awaited. A saga compensates one step at a time in reverse order;
    /// TCC confirms or cancels all reservations at once.
    pub(super) fn awaited(&self, style: Style) -> Vec<ProcessId> {
        match (self.phase, style) {
            (Phase::Forward, _) => vec![self.steps[self.reads.len()].0],
            (_, Style::Saga) => self.owing.last().copied().into_iter().collect(),
            (_, Style::Tcc) => self.owing.clone(),
        }
    }

    /// Leaves the forward phase. The first `steps` steps must be confirmed or undone.
    fn turn(&mut self, phase: Phase, steps: usize) {
        self.phase = phase;
        self.owing = self.steps.iter().take(steps).map(|(holder, _)| *holder).collect();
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

impl Node {
    pub(super) fn on_request(&mut self, cx: &mut Cx<'_, Saga>, &Request { client, serial, ref op }: &Request<Saga>) {
        if cx.me() != COORDINATOR {
            return cx.reply(client, serial, Answer::Redirect(Some(COORDINATOR)));
        }
        match self.durable.asked.get(&client) {
            Some((last, Some(reply))) if *last == serial => {
                return cx.reply(client, serial, Answer::Done(reply.clone()));
            }
            Some((last, _)) if *last >= serial => return,
            _ if self.durable.runs.len() >= OPEN_MAX => return,
            _ => {}
        }
        let placement = Placement::new(ProcessId(u16::from(cx.nodes() > 1)), cx.nodes() - 1);
        let mut parts = placement.split(op.actions());
        let holders = op.actions().iter().map(|action| placement.holder(action.key()));
        let steps = holders.filter_map(|holder| Some((holder, parts.remove(&holder)?))).collect();
        let run =
            Run { client, serial, op: op.clone(), steps, reads: Vec::new(), phase: Phase::Forward, owing: Vec::new() };
        let id = self.durable.begun + 1;
        cx.note("saga.begins", &[("id", Fact::count(id)), ("client", Fact::Process(client))]);
        self.deed = Aside(Some((id, Deed::Began(Rc::new(run.clone())))));
        self.log(cx, id, run);
        self.drive(cx, id);
    }

    pub(super) fn on_done(&mut self, cx: &mut Cx<'_, Saga>, from: ProcessId, id: u32, reads: Option<Vec<Option<i64>>>) {
        let Some(mut run) = self.awaiting(cx, id, from).filter(|run| run.phase == Phase::Forward) else { return };
        match reads {
            Some(reads) => run.reads.push(reads),
            None => run.turn(Phase::Backward, run.reads.len()),
        }
        if run.reads.len() == run.steps.len() {
            run.turn(Phase::Confirming, if cx.config().style == Style::Tcc { run.steps.len() } else { 0 });
        }
        self.log(cx, id, run);
        self.drive(cx, id);
    }

    pub(super) fn on_settled(&mut self, cx: &mut Cx<'_, Saga>, from: ProcessId, id: u32, is_done: bool) {
        let Some(mut run) = self.awaiting(cx, id, from).filter(|_| is_done || cx.is_off(Mutant::GiveUp)) else {
            return;
        };
        run.owing.retain(|holder| *holder != from);
        self.log(cx, id, run);
        if cx.config().style == Style::Saga {
            self.drive(cx, id);
        }
    }

    /// Starts backward recovery. The unanswered step may have been executed, so it is undone too. A transaction that is
    /// past the forward phase is retried indefinitely.
    pub(super) fn recover(&mut self, cx: &mut Cx<'_, Saga>, id: u32) {
        if let Some(mut run) =
            self.durable.runs.get(&id).filter(|run| run.phase == Phase::Forward).map(|run| Run::clone(run))
        {
            cx.note("saga.turns_back", &[("id", Fact::count(id))]);
            run.turn(Phase::Backward, run.reads.len() + 1);
            self.log(cx, id, run);
        }
        self.drive(cx, id);
    }

    /// Sends or resends a transaction's outstanding requests.
    pub(super) fn drive(&mut self, cx: &mut Cx<'_, Saga>, id: u32) {
        let Some(run) = self.durable.runs.get(&id) else { return };
        for holder in run.awaited(cx.config().style) {
            let is_here = |(_, other): &(&u32, &Rc<Run>)| other.steps.iter().any(|(at, _)| *at == holder);
            let floor = self.durable.runs.iter().find(is_here).map_or(id, |(first, _)| *first);
            cx.send(
                holder,
                match run.phase {
                    Phase::Forward => Message::Do(id, run.steps[run.reads.len()].1.clone(), floor),
                    Phase::Confirming => Message::Confirm(id),
                    Phase::Backward => Message::Undo(id),
                },
            );
        }
        *self.attempts.entry(id).or_default() += 1;
        cx.set_timer(id, cx.config().retry..=cx.config().retry);
    }

    fn awaiting(&self, cx: &Cx<'_, Saga>, id: u32, holder: ProcessId) -> Option<Run> {
        self.durable
            .runs
            .get(&id)
            .filter(|run| run.awaited(cx.config().style).contains(&holder))
            .map(|run| Run::clone(run))
    }

    /// Logs a transaction's progress, and replies to the client if it has finished.
    fn log(&mut self, cx: &mut Cx<'_, Saga>, id: u32, run: Run) {
        self.attempts.remove(&id);
        if run.phase == Phase::Forward || !run.owing.is_empty() {
            return cx.store(&mut self.durable, Write::Log(id, Rc::new(run)));
        }
        let commits = run.phase == Phase::Confirming;
        let (mark, word) =
            if commits { (MarkKind::Commit, "saga.completes") } else { (MarkKind::Milestone, "saga.undone") };
        cx.mark(mark, word, &[("id", Fact::count(id))]);
        cx.store(&mut self.durable, Write::End(id, run.reply()));
        cx.reply(run.client, run.serial, Answer::Done(run.reply()));
        cx.cancel_timer(id);
        self.deed = Aside(Some((id, Deed::Ended { commits })));
    }
}
