//! The master (§3.2, §3.3, §3.6). After a restart it reruns the job but keeps the output that is already committed.

use super::job::{Counts, Job};
use super::node::{Attempt, Input, Message, Outcome, Timer};
use super::{Config, MapReduce, Mutant, job};
use crate::blocks::control_nodes::{Silence, servers};
use crate::blocks::numbers::small;
use consistory_kernel::{Cx, Event, Fact, Map, MarkKind, ProcessId};
use std::rc::Rc;

/// The state stored in the shared file system.
#[derive(Clone, Debug, Default, Hash)]
pub struct Kept {
    pub(super) start: u32,
    pub(super) job: Rc<Job>,
    /// The committed output of each reduce task.
    pub(super) output: Map<u32, Rc<Counts>>,
}

#[derive(Clone, Debug, Hash)]
pub(super) struct Master {
    pub(super) kept: Kept,
    /// The workers that hold the output of each completed map task.
    mapped: Map<u32, Vec<ProcessId>>,
    /// The last attempt that each worker reported as finished.
    heard: Map<ProcessId, Attempt>,
    /// Each worker's assigned attempt, and its age in ticks.
    pub(super) running: Map<ProcessId, (Attempt, u32)>,
    number: u32,
    /// The number of times in this job that an assignment or a task's input did not arrive.
    setbacks: u32,
    silence: Silence,
}

impl Master {
    pub(super) fn start(cx: &mut Cx<'_, MapReduce>, kept: &Kept) -> Self {
        cx.wake_in(Timer::Tick, cx.config().heartbeat);
        let mut master = Self {
            kept: kept.clone(),
            mapped: Map::new(),
            heard: Map::new(),
            running: Map::new(),
            number: 0,
            setbacks: 0,
            silence: Silence::new(cx.nodes()),
        };
        if !cx.is_founding() {
            master.begin(cx);
        }
        master
    }

    fn begin(&mut self, cx: &mut Cx<'_, MapReduce>) {
        self.kept.start += 1;
        self.setbacks = 0;
        self.mapped.clear();
        self.running.clear();
        cx.persist(Rc::new(self.kept.clone()));
    }

    pub(super) fn is_finished(&self, config: &Config) -> bool {
        self.kept.job.words.is_empty() || self.kept.output.len() == config.reduces as usize
    }

    pub(super) fn is_done(&self, config: &Config, task: u32) -> bool {
        self.is_finished(config)
            || match task.checked_sub(config.maps) {
                Some(part) => self.kept.output.contains_key(&part),
                None => self.mapped.contains_key(&task),
            }
    }

    pub(super) fn step(&mut self, cx: &mut Cx<'_, MapReduce>, event: Event<MapReduce>) {
        match event {
            Event::Timer(_) => self.tick(cx),
            Event::Message { message: Message::Submit(job), .. } => {
                self.kept.job = job;
                self.kept.output.clear();
                self.begin(cx);
            }
            Event::Message { from, message } => {
                self.silence.end(from);
                match message {
                    Message::Done(attempt, outcome) => {
                        self.on_done(cx, from, attempt, outcome);
                        self.schedule(cx);
                        if !self.running.contains_key(&from) {
                            cx.send(from, Message::Release(attempt));
                        }
                        self.check(cx, from, Some(attempt));
                    }
                    Message::Beat(doing) => self.check(cx, from, doing),
                    _ => {}
                }
            }
        }
        self.schedule(cx);
    }

    /// Releases an old assignment that the worker is not running, because the message was lost or the worker restarted.
    fn check(&mut self, cx: &mut Cx<'_, MapReduce>, worker: ProcessId, doing: Option<Attempt>) {
        // The master has lost its disk. Move to a later epoch so that workers do not ignore new tasks as stale.
        if let Some(later) = doing.filter(|attempt| (attempt.start, attempt.number) > (self.kept.start, self.number)) {
            self.kept.start = later.start;
            self.begin(cx);
        }
        if self
            .running
            .get(&worker)
            .is_some_and(|(attempt, ticks)| Some(*attempt) != doing && *ticks >= self.patience())
        {
            self.setbacks += 1;
            self.running.remove(&worker);
        }
    }

    /// Returns the timeout in ticks. It grows with each failure, because the network may be slow rather than broken.
    fn patience(&self) -> u32 {
        u32::from(Silence::LIMIT) + self.setbacks.min(20)
    }

    fn tick(&mut self, cx: &mut Cx<'_, MapReduce>) {
        cx.wake_in(Timer::Tick, cx.config().heartbeat);
        for (_, ticks) in self.running.values_mut() {
            *ticks += 1;
        }
        for dead in self.silence.tick() {
            let before = self.mapped.len();
            self.running.remove(&dead);
            self.forget(|_, worker| worker == dead);
            cx.mark(
                MarkKind::Milestone,
                "map-reduce.misses",
                &[("worker", Fact::Process(dead)), ("count", Fact::count(before - self.mapped.len()))],
            );
        }
    }

    fn forget(&mut self, is_gone: impl Fn(u32, ProcessId) -> bool) {
        self.mapped.retain(|task, workers| {
            workers.retain(|worker| !is_gone(*task, *worker));
            !workers.is_empty()
        });
    }

    fn on_done(
        &mut self,
        cx: &mut Cx<'_, MapReduce>,
        from: ProcessId,
        attempt @ Attempt { start, task, .. }: Attempt,
        outcome: Outcome,
    ) {
        if start != self.kept.start || self.heard.insert(from, attempt) == Some(attempt) {
            return;
        }
        self.running.retain(|_, (given, _)| *given != attempt);
        let (is_new, facts) = (
            !self.is_done(cx.config(), task),
            [("worker", Fact::Process(from)), ("task", cx.config().name(task).fact())],
        );
        match outcome {
            Outcome::Missing(sources) => {
                self.setbacks += 1;
                return self.forget(|task, worker| sources.contains(&(worker, task)));
            }
            Outcome::Mapped if is_new || cx.is_off(Mutant::CountEveryMap) => {
                self.mapped.entry(task).or_default().push(from);
            }
            Outcome::Reduced(counts) if is_new || cx.is_off(Mutant::AppendOutput) => {
                job::add(Rc::make_mut(self.kept.output.entry(task - cx.config().maps).or_default()), &counts);
                cx.persist(Rc::new(self.kept.clone()));
            }
            _ => return cx.mark(MarkKind::Milestone, "map-reduce.ignores", &facts),
        }
        cx.note("map-reduce.accepts", &facts);
        if self.is_finished(cx.config()) {
            cx.mark(MarkKind::Commit, "map-reduce.finished", &[]);
        }
    }

    /// Assigns each idle worker an unassigned task or, if backup tasks are enabled, one with a single running attempt.
    fn schedule(&mut self, cx: &mut Cx<'_, MapReduce>) {
        let config = cx.config().clone();
        if self.is_finished(&config) {
            return self.running.clear();
        }
        let is_mapped = self.mapped.len() == config.maps as usize;
        let phase = if is_mapped { config.maps..config.maps + config.reduces } else { 0..config.maps };
        // After a failure, start at a random worker: another one may be able to reach the input.
        let (workers, first) = (servers(cx.nodes()), if self.setbacks > 0 { cx.pick(cx.nodes().into()) } else { 0 });
        for worker in workers.clone().cycle().skip(first).take(workers.len()) {
            if self.silence.is_dead(worker) || self.running.contains_key(&worker) {
                continue;
            }
            let open = phase
                .clone()
                .filter(|task| !self.is_done(&config, *task))
                .map(|task| (self.running.values().filter(|(attempt, _)| attempt.task == task).count(), task));
            let Some((_, task)) = open.min().filter(|(doing, _)| *doing <= config.backups.into()) else { return };
            let input = if is_mapped {
                Input::Sources {
                    from: self
                        .mapped
                        .iter()
                        .flat_map(|(task, workers)| workers.iter().map(|worker| (*worker, *task)))
                        .collect(),
                    words: small(self.kept.job.words.len()),
                    patience: self.patience(),
                }
            } else {
                Input::Words(self.kept.job.split(task, config.maps).to_vec())
            };
            self.number += 1;
            let attempt = Attempt { start: self.kept.start, number: self.number, task };
            self.running.insert(worker, (attempt, 0));
            cx.send(worker, Message::Assign(attempt, input));
        }
    }
}
