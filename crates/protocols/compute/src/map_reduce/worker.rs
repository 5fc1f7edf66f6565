//! A worker. Map output is stored locally and is lost when the worker fails.

use super::job::Counts;
use super::node::{Attempt, Input, Message, TaskOutcome, Timer};
use super::{Cx, MapReduce, Mutant, job, why};
use consistory_kernel::{Event, Map, ProcessId, trace};
use consistory_protocol_api::blocks::applied_log::Unhashed;
use consistory_protocol_api::blocks::control_nodes::MASTER;
use consistory_protocol_api::blocks::numbers::permille;
use consistory_protocol_api::decisions::{Decision, because};
use consistory_scene::text;
use std::rc::Rc;

/// The stage of the current attempt.
#[derive(Clone, Debug, Hash)]
pub(super) enum Stage {
    Mapping(Vec<Rc<str>>),
    Fetching {
        missing: Vec<(ProcessId, u32)>,
        sum: Counts,
        words: u32,
        ticks: u32,
        timeout_ticks: u32,
    },
    Reducing(Counts),
    /// The worker reports the outcome repeatedly until the master responds.
    Ended(TaskOutcome),
}

#[derive(Clone, Debug, Default, Hash)]
pub(crate) struct Worker {
    /// The most recently assigned attempt.
    last: Option<Attempt>,
    pub(super) stage: Option<Stage>,
    pub(super) outputs: Map<u32, Rc<[Counts]>>,
    /// The speed in percent.
    pub(super) speed: u32,
    /// The attempt that the last step finished, for the monitor.
    pub(super) finished: Unhashed<Option<Attempt>>,
}

impl Worker {
    pub(super) fn start(cx: &mut Cx<'_>) -> Self {
        cx.set_timer(Timer::Tick, 1..=cx.config().heartbeat);
        because(cx, || Decision::cause(text!("map-reduce.why.starts")).on_card());
        Self { speed: 100, ..Self::default() }
    }

    /// Returns the attempt that is in progress.
    pub(super) fn current_attempt(&self) -> Option<Attempt> {
        self.last.filter(|_| !matches!(self.stage, None | Some(Stage::Ended(_))))
    }

    pub(super) fn step(&mut self, cx: &mut Cx<'_>, event: Event<MapReduce>) {
        self.finished.0 = None;
        if matches!(event, Event::Timer(Timer::Tick)) {
            trace!(cx, "heartbeat");
        }
        match (event, self.last, &mut self.stage) {
            (Event::Message { from, message }, ..) => return self.on_message(cx, from, message),
            (Event::Timer(Timer::Finish), Some(attempt), Some(Stage::Mapping(words))) => {
                trace!(cx, "map", cx.config().name(attempt.task).fact(), words.len());
                because(cx, || why::at_worker(cx, "map-reduce.why.mapped", attempt));
                self.outputs.insert(attempt.task, job::map(words, cx.config().reduces).into());
                self.stage = Some(Stage::Ended(TaskOutcome::Mapped));
                self.finished.0 = Some(attempt);
            }
            (Event::Timer(Timer::Finish), Some(attempt), Some(Stage::Reducing(sum))) => {
                trace!(cx, "reduce", cx.config().name(attempt.task).fact(), sum.len());
                because(cx, || why::at_worker(cx, "map-reduce.why.reduced", attempt));
                self.stage = Some(Stage::Ended(TaskOutcome::Reduced(core::mem::take(sum))));
                self.finished.0 = Some(attempt);
            }
            (Event::Timer(Timer::Tick), _, Some(Stage::Fetching { missing, ticks, timeout_ticks, .. })) => {
                *ticks += 1;
                if *ticks > *timeout_ticks {
                    trace!(cx, "fetch-timeout", missing.len());
                    because(cx, || why::stops_fetching(cx, missing));
                    self.stage = Some(Stage::Ended(TaskOutcome::Missing(core::mem::take(missing))));
                } else if *ticks > 1 {
                    self.fetch(cx);
                }
            }
            _ => {}
        }
        cx.set_timer_after(Timer::Tick, cx.config().heartbeat);
        match (self.last, &self.stage) {
            (Some(attempt), Some(Stage::Ended(outcome))) => cx.send(MASTER, Message::Done(attempt, outcome.clone())),
            _ => cx.send(MASTER, Message::Heartbeat(self.last)),
        }
    }

    fn on_message(&mut self, cx: &mut Cx<'_>, from: ProcessId, message: Message) {
        let is_current = |attempt: Attempt| self.last.is_some_and(|last| last.start == attempt.start);
        match message {
            Message::Speed(speed) => self.speed = speed,
            Message::Release(attempt) if self.last == Some(attempt) => {
                trace!(cx, "release");
                trace!(cx, "released");
                because(cx, || why::at_worker(cx, "map-reduce.why.idles", attempt));
                self.stage = None;
            }
            Message::Assign(attempt, input) if Some(attempt) > self.last => {
                if !is_current(attempt) {
                    self.outputs.clear();
                }
                self.last = Some(attempt);
                cx.cancel_timer(Timer::Finish);
                match input {
                    Input::Words(words) => {
                        trace!(cx, "map-task", cx.config().name(attempt.task).fact());
                        self.work(cx, Stage::Mapping(words), 1_000);
                        trace!(cx, "start-map");
                        because(cx, || why::runs(cx, attempt, self.speed));
                    }
                    Input::Sources { from: mut missing, words, timeout_ticks } => {
                        trace!(cx, "reduce-task", cx.config().name(attempt.task).fact());
                        for (source, _) in missing.iter_mut().filter(|(_, task)| self.outputs.contains_key(task)) {
                            *source = cx.me();
                        }
                        because(cx, || why::fetches(cx, attempt, &missing));
                        self.stage =
                            Some(Stage::Fetching { missing, sum: Counts::new(), words, ticks: 0, timeout_ticks });
                        self.fetch(cx);
                    }
                }
            }
            Message::Fetch(attempt, tasks) if is_current(attempt) => {
                trace!(cx, "fetch", cx.config().name(attempt.task).fact());
                let part = |task: u32| {
                    Some((task, self.outputs.get(&task)?[(attempt.task - cx.config().maps) as usize].clone()))
                };
                let parts = tasks.into_iter().filter_map(part).collect();
                self.send_or_handle(cx, from, Message::Part(attempt, parts));
            }
            Message::Part(attempt, parts) if self.last == Some(attempt) => {
                trace!(cx, "part", from);
                let Some(Stage::Fetching { missing, sum, words, .. }) = &mut self.stage else { return };
                trace!(cx, "take-missing");
                for (task, counts) in parts {
                    if let Some(index) = missing.iter().position(|source| *source == (from, task)) {
                        missing.remove(index);
                        job::reduce(sum, &counts);
                    } else if cx.has_mutant(Mutant::CountDuplicates) {
                        because(cx, || why::counts_twice(cx, task));
                        job::reduce(sum, &counts);
                    }
                }
                trace!(cx, "all-parts", missing.len());
                if missing.is_empty() {
                    trace!(cx, "shuffled");
                    because(cx, || why::runs(cx, attempt, self.speed));
                    let share = permille(u64::from(sum.values().sum::<u32>() * cx.config().reduces), (*words).into());
                    let stage = Stage::Reducing(core::mem::take(sum));
                    self.work(cx, stage, share.unwrap_or(0));
                }
            }
            _ => trace!(cx, "outdated"),
        }
    }

    /// Starts a stage that takes `share` thousandths of an average task's time.
    fn work(&mut self, cx: &mut Cx<'_>, stage: Stage, share: u64) {
        self.stage = Some(stage);
        cx.set_timer_after(Timer::Finish, cx.config().task * share / (10 * u64::from(self.speed)));
    }

    fn fetch(&mut self, cx: &mut Cx<'_>) {
        let (Some(attempt), Some(Stage::Fetching { missing, .. })) = (self.last, &self.stage) else { return };
        let mut wanted: Map<ProcessId, Vec<u32>> = Map::new();
        for (worker, task) in missing {
            wanted.entry(*worker).or_default().push(*task);
        }
        for (worker, tasks) in wanted {
            self.send_or_handle(cx, worker, Message::Fetch(attempt, tasks));
        }
    }

    /// Sends a message, or handles it directly if it is addressed to this node.
    fn send_or_handle(&mut self, cx: &mut Cx<'_>, to: ProcessId, message: Message) {
        if to == cx.me() {
            self.on_message(cx, to, message);
        } else {
            cx.send(to, message);
        }
    }
}
