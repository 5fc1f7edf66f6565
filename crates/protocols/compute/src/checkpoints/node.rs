//! The master assigns the same task to all workers, and the next one once all have finished.

use super::{Checkpoints, Cx, Mutant, notes, why};
use consistory_kernel::{Event, Fact, Latency, Map, MarkKind, ProcessId, Time, trace};
use consistory_protocol_api::Message;
use consistory_protocol_api::blocks::control_nodes::{MASTER, servers};
use consistory_protocol_api::blocks::hashing::hash_of;
use consistory_protocol_api::decisions::because;
use std::rc::Rc;

/// A step number and the value after that step: a worker's state or, on the master, the sum of all states.
pub(super) type State = (u32, u64);

/// Identifies a task by the master's incarnation and a sequence number.
type TaskId = (u32, u32);

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(crate) enum Task {
    /// Computes the step that follows the given one.
    Compute(State),
    /// Writes a checkpoint. Checkpoints older than `complete` can be deleted.
    Save {
        step: u32,
        complete: u32,
    },
    Restore(u32),
}

#[derive(Clone, Debug, Hash, Message)]
#[message(prefix = "checkpoints", bytes = 40)]
pub(crate) enum Message {
    #[message(filled('T', Square), name = "Task", says = "checkpoints.says.task")]
    Assign(TaskId, Task),
    #[message(hollow('T', Square), positive)]
    Done(TaskId, u64),
    #[message(hollow('X', Triangle), name = "StateLost", alias = "Lost", negative)]
    Lost(TaskId),
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(crate) enum Timer {
    Retry,
    Finish,
    Fail,
}

/// Durable state, which survives a crash.
#[derive(Clone, Debug, Default, Hash)]
pub(crate) struct Durable {
    incarnation: u32,
    /// The checkpoints by step. The master stores only the last complete one. Step 0 needs no checkpoint.
    pub(super) states: Map<u32, u64>,
}

impl Durable {
    pub(super) fn newest(&self) -> State {
        self.states.last_key_value().map_or((0, 0), |(step, state)| (*step, *state))
    }
}

/// Returns a worker's next state, given its current state and the sum of all states.
pub(super) fn compute(worker: ProcessId, state: u64, sum: u64) -> u64 {
    hash_of(worker.0.into(), state, sum)
}

/// The in-memory state of a node.
#[derive(Clone, Debug, Default, Hash)]
pub(crate) struct Node {
    pub(super) durable: Durable,
    /// The current state, or `None` on a worker that has lost it.
    pub(super) state: Option<State>,
    task_id: TaskId,
    /// The task in progress.
    pub(super) task: Option<Task>,
    /// On the master: the results of the workers that have finished the task.
    pub(super) done: Map<ProcessId, u64>,
}

impl Node {
    pub(super) fn start(cx: &mut Cx<'_>, durable: &Durable) -> Self {
        let mut node =
            Self { durable: durable.clone(), state: cx.is_initial_boot().then_some((0, 0)), ..Self::default() };
        if cx.me() != MASTER {
            if node.state.is_none() {
                trace!(cx, "restart");
                because(cx, || why::loses_state(cx, "checkpoints.why.forgets"));
            }
            Self::schedule_failure(cx);
        } else if cx.is_initial_boot() {
            trace!(cx, "start");
            because(cx, || why::computes(cx, 1));
            node.assign(cx, Task::Compute((0, 0)));
        } else {
            node.durable.incarnation += 1;
            trace!(cx, "master-restart", node.durable.incarnation);
            cx.persist(Rc::new(node.durable.clone()));
            node.roll_back(cx, None);
        }
        node
    }

    pub(super) fn step(&mut self, cx: &mut Cx<'_>, event: Event<Checkpoints>) {
        match event {
            Event::Timer(Timer::Retry) => {
                trace!(cx, "retry");
                because(cx, || why::retries(cx, self));
                self.send_task(cx, 0);
            }
            Event::Timer(Timer::Finish) => self.finish(cx),
            Event::Timer(Timer::Fail) => {
                trace!(cx, "fail");
                self.state = None;
                self.task = None;
                cx.mark(MarkKind::Fault, notes::FAILS, &[]);
                because(cx, || why::loses_state(cx, notes::FAILS));
                self.report(cx);
                Self::schedule_failure(cx);
            }
            Event::Message { from, message } => match message {
                Message::Assign(task_id, task) if task_id > self.task_id => {
                    self.task_id = task_id;
                    self.task = Some(task).filter(|task| self.state.is_some() || matches!(task, Task::Restore(_)));
                    trace!(cx, "task");
                    if self.task.is_some() {
                        because(cx, || why::begins(task));
                        trace!(cx, "begin", Fact::Time(cx.config().duration(task)));
                        cx.set_timer_after(Timer::Finish, cx.config().duration(task));
                    } else {
                        trace!(cx, "refuse");
                        self.report(cx);
                    }
                }
                Message::Assign(task_id, _) if task_id == self.task_id && self.task.is_none() => {
                    trace!(cx, "repeated");
                    self.report(cx);
                }
                Message::Done(task_id, state) if task_id == self.task_id => {
                    self.done.insert(from, state);
                    trace!(cx, "done", from);
                    trace!(cx, "all-done", self.done.len(), cx.node_count() - 1);
                    if self.done.len() + 1 == usize::from(cx.node_count()) {
                        trace!(cx, "barrier");
                        self.advance(cx);
                    }
                }
                Message::Lost(task_id) if task_id == self.task_id => self.roll_back(cx, Some(from)),
                _ => trace!(cx, "outdated"),
            },
        }
    }

    fn schedule_failure(cx: &mut Cx<'_>) {
        if cx.config().mtbf > 0 {
            let after = cx.random_duration(&Latency::Exponential(cx.config().mtbf));
            cx.set_timer_after(Timer::Fail, after);
        }
    }

    fn report(&self, cx: &mut Cx<'_>) {
        trace!(cx, "report");
        if let Some((step, state)) = self.state {
            trace!(cx, "send-done", step);
            cx.send(MASTER, Message::Done(self.task_id, state));
        } else {
            trace!(cx, "send-lost");
            cx.send(MASTER, Message::Lost(self.task_id));
        }
    }

    fn finish(&mut self, cx: &mut Cx<'_>) {
        let Some(task) = self.task.take() else {
            trace!(cx, "abandoned");
            return;
        };
        because(cx, || why::finishes(cx, self, task));
        match task {
            Task::Compute((after, sum)) => {
                trace!(cx, "compute", after + 1);
                let before = self.state.filter(|(step, _)| *step == after);
                self.state = before.map(|(step, state)| (step + 1, compute(cx.me(), state, sum)));
            }
            Task::Restore(step) => {
                trace!(cx, "restore", step);
                trace!(cx, "newest", self.durable.newest().0);
                self.state = match step {
                    _ if cx.has_mutant(Mutant::RestoreNewest) => Some((step, self.durable.newest().1)),
                    0 => Some((0, 0)),
                    _ => self.durable.states.get(&step).map(|state| (step, *state)),
                };
            }
            Task::Save { step, complete } => {
                self.state.take_if(|(at, _)| *at != step);
                if let Some((_, state)) = self.state {
                    trace!(cx, "save", step, complete);
                    self.durable.states.retain(|old, _| *old >= complete && !cx.has_mutant(Mutant::Overwrite));
                    self.durable.states.insert(step, state);
                    cx.persist(Rc::new(self.durable.clone()));
                }
            }
        }
        self.report(cx);
    }

    fn assign(&mut self, cx: &mut Cx<'_>, task: Task) {
        self.task_id = (self.durable.incarnation, self.task_id.1 + 1);
        self.task = Some(task);
        self.done.clear();
        self.send_task(cx, cx.config().duration(task));
    }

    fn send_task(&self, cx: &mut Cx<'_>, takes: Time) {
        let Some(task) = self.task else { return };
        for worker in servers(cx.node_count()).filter(|id| !self.done.contains_key(id)) {
            cx.send(worker, Message::Assign(self.task_id, task));
        }
        cx.set_timer_after(Timer::Retry, takes + cx.config().retry);
    }

    fn advance(&mut self, cx: &mut Cx<'_>) {
        let step = self.state.map_or(0, |(step, _)| step) + u32::from(matches!(self.task, Some(Task::Compute(_))));
        let state = *self.state.insert((step, self.done.values().fold(0, |sum, state| state.wrapping_add(sum))));
        trace!(cx, "advance", step);
        if let Some(Task::Save { .. }) = self.task {
            trace!(cx, "complete");
            because(cx, || why::completes(self, step));
            self.durable.states = [state].into_iter().collect();
            cx.persist(Rc::new(self.durable.clone()));
            cx.mark(MarkKind::Commit, notes::COMPLETE, &[("step", Fact::count(step))]);
        }
        let complete = self.durable.newest().0;
        trace!(cx, "is-due", step, complete, cx.config().every);
        if step >= complete + cx.config().every {
            trace!(cx, "send-save");
            because(cx, || why::saves(cx, step, complete));
            self.assign(cx, Task::Save { step, complete });
        } else {
            trace!(cx, "send-compute");
            because(cx, || why::computes(cx, step + 1));
            self.assign(cx, Task::Compute(state));
        }
    }

    /// Rolls back because the worker `failed` has lost its state, or else because the master has restarted.
    fn roll_back(&mut self, cx: &mut Cx<'_>, failed: Option<ProcessId>) {
        because(cx, || why::rolls_back(cx, self, failed));
        let (step, _) = *self.state.insert(self.durable.newest());
        trace!(cx, "roll-back", step);
        cx.mark(MarkKind::Milestone, notes::BACK, &[("step", Fact::count(step))]);
        self.assign(cx, Task::Restore(step));
    }
}
