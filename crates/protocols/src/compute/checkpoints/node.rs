//! The master assigns the same task to all workers, and the next one once all have finished.

use super::{Checkpoints, Mutant};
use crate::blocks::control_nodes::{MASTER, servers};
use crate::blocks::hashing::hash_of;
use consistory_kernel::{Cx, Event, Fact, Latency, Map, MarkKind, ProcessId, Time};
use std::rc::Rc;

/// A step number and the value after that step: a worker's state or, on the master, the sum of all states.
pub(super) type State = (u32, u64);

/// Identifies a task by the master's incarnation and a sequence number.
type Turn = (u32, u32);

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Task {
    /// Computes the step that follows the given one.
    Compute(State),
    /// Writes a checkpoint. Checkpoints older than `complete` can be deleted.
    Save {
        step: u32,
        complete: u32,
    },
    Restore(u32),
}

/// Messages between nodes.
#[derive(Clone, Debug, Hash)]
pub enum Message {
    Do(Turn, Task),
    Done(Turn, u64),
    Lost(Turn),
}

/// The timers of a node.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Timer {
    Retry,
    Finish,
    Fail,
}

/// Durable state, which survives a crash.
#[derive(Clone, Debug, Default, Hash)]
pub struct Saved {
    life: u32,
    /// The checkpoints by step. The master stores only the last complete one. Step 0 needs no checkpoint.
    pub(super) states: Map<u32, u64>,
}

impl Saved {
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
pub struct Node {
    pub(super) saved: Saved,
    /// The current state, or `None` on a worker that has lost it.
    pub(super) state: Option<State>,
    turn: Turn,
    /// The task in progress.
    pub(super) task: Option<Task>,
    /// On the master: the results of the workers that have finished the task.
    pub(super) done: Map<ProcessId, u64>,
}

impl Node {
    pub(super) fn start(cx: &mut Cx<'_, Checkpoints>, saved: &Saved) -> Self {
        let mut node = Self { saved: saved.clone(), state: cx.is_founding().then_some((0, 0)), ..Self::default() };
        if cx.me() != MASTER {
            Self::expect_failure(cx);
        } else if cx.is_founding() {
            node.give(cx, Task::Compute((0, 0)));
        } else {
            node.saved.life += 1;
            cx.persist(Rc::new(node.saved.clone()));
            node.roll_back(cx);
        }
        node
    }

    pub(super) fn step(&mut self, cx: &mut Cx<'_, Checkpoints>, event: Event<Checkpoints>) {
        match event {
            Event::Timer(Timer::Retry) => self.ask(cx, 0),
            Event::Timer(Timer::Finish) => self.finish(cx),
            Event::Timer(Timer::Fail) => {
                (self.state, self.task) = (None, None);
                cx.mark(MarkKind::Fault, "checkpoints.fails", &[]);
                self.report(cx);
                Self::expect_failure(cx);
            }
            Event::Message { from, message } => match message {
                Message::Do(turn, task) if turn > self.turn => {
                    self.turn = turn;
                    self.task = Some(task).filter(|task| self.state.is_some() || matches!(task, Task::Restore(_)));
                    if self.task.is_some() {
                        cx.wake_in(Timer::Finish, cx.config().duration(task));
                    } else {
                        self.report(cx);
                    }
                }
                Message::Do(turn, _) if turn == self.turn && self.task.is_none() => self.report(cx),
                Message::Done(turn, state) if turn == self.turn => {
                    self.done.insert(from, state);
                    if self.done.len() + 1 == usize::from(cx.nodes()) {
                        self.go_on(cx);
                    }
                }
                Message::Lost(turn) if turn == self.turn => self.roll_back(cx),
                _ => {}
            },
        }
    }

    fn expect_failure(cx: &mut Cx<'_, Checkpoints>) {
        if cx.config().mtbf > 0 {
            let after = cx.draw(&Latency::Exponential(cx.config().mtbf));
            cx.wake_in(Timer::Fail, after);
        }
    }

    fn report(&self, cx: &mut Cx<'_, Checkpoints>) {
        cx.send(MASTER, self.state.map_or(Message::Lost(self.turn), |(_, state)| Message::Done(self.turn, state)));
    }

    fn finish(&mut self, cx: &mut Cx<'_, Checkpoints>) {
        let Some(task) = self.task.take() else { return };
        match task {
            Task::Compute((after, sum)) => {
                self.state = self
                    .state
                    .filter(|(step, _)| *step == after)
                    .map(|(step, state)| (step + 1, compute(cx.me(), state, sum)));
            }
            Task::Restore(step) if cx.is_off(Mutant::RestoreNewest) => self.state = Some((step, self.saved.newest().1)),
            Task::Restore(0) => self.state = Some((0, 0)),
            Task::Restore(step) => self.state = self.saved.states.get(&step).map(|state| (step, *state)),
            Task::Save { step, complete } => {
                self.state.take_if(|(at, _)| *at != step);
                if let Some((_, state)) = self.state {
                    self.saved.states.retain(|old, _| *old >= complete && !cx.is_off(Mutant::Overwrite));
                    self.saved.states.insert(step, state);
                    cx.persist(Rc::new(self.saved.clone()));
                }
            }
        }
        self.report(cx);
    }

    fn give(&mut self, cx: &mut Cx<'_, Checkpoints>, task: Task) {
        (self.turn, self.task) = ((self.saved.life, self.turn.1 + 1), Some(task));
        self.done.clear();
        self.ask(cx, cx.config().duration(task));
    }

    fn ask(&self, cx: &mut Cx<'_, Checkpoints>, takes: Time) {
        let Some(task) = self.task else { return };
        for worker in servers(cx.nodes()).filter(|id| !self.done.contains_key(id)) {
            cx.send(worker, Message::Do(self.turn, task));
        }
        cx.wake_in(Timer::Retry, takes + cx.config().retry);
    }

    fn go_on(&mut self, cx: &mut Cx<'_, Checkpoints>) {
        let step = self.state.map_or(0, |(step, _)| step) + u32::from(matches!(self.task, Some(Task::Compute(_))));
        let state = *self.state.insert((step, self.done.values().fold(0, |sum, state| state.wrapping_add(sum))));
        if let Some(Task::Save { .. }) = self.task {
            self.saved.states = [state].into_iter().collect();
            cx.persist(Rc::new(self.saved.clone()));
            cx.mark(MarkKind::Commit, "checkpoints.complete", &[("step", Fact::count(step))]);
        }
        let complete = self.saved.newest().0;
        self.give(
            cx,
            if step >= complete + cx.config().every { Task::Save { step, complete } } else { Task::Compute(state) },
        );
    }

    fn roll_back(&mut self, cx: &mut Cx<'_, Checkpoints>) {
        let (step, _) = *self.state.insert(self.saved.newest());
        cx.mark(MarkKind::Milestone, "checkpoints.back", &[("step", Fact::count(step))]);
        self.give(cx, Task::Restore(step));
    }
}
