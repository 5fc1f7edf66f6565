//! The master (§3.2, §3.3, §3.6). After a restart it reruns the job but keeps the output that is already committed.

use super::job::{Counts, Job};
use super::node::{Attempt, Input, Message, TaskOutcome, Timer};
use super::{Config, Cx, MapReduce, Mutant, job, why};
use consistory_kernel::{Event, Fact, Map, MarkKind, ProcessId, trace};
use consistory_protocol_api::blocks::applied_log::Unhashed;
use consistory_protocol_api::blocks::control_nodes::{MissedHeartbeats, servers};
use consistory_protocol_api::blocks::numbers::saturating_u32;
use consistory_protocol_api::decisions::because;
use std::rc::Rc;

/// The state stored in the shared file system.
#[derive(Clone, Debug, Default, Hash)]
pub(crate) struct Durable {
    pub(super) start: u32,
    pub(super) job: Rc<Job>,
    /// The committed output of each reduce task.
    pub(super) output: Map<u32, Rc<Counts>>,
}

#[derive(Clone, Debug, Default, Hash)]
pub(crate) struct Master {
    pub(super) durable: Durable,
    /// The workers that hold the output of each completed map task.
    pub(super) mapped: Map<u32, Vec<ProcessId>>,
    /// The last attempt that each worker reported as finished.
    last_reported: Map<ProcessId, Attempt>,
    /// Each worker's assigned attempt, and its age in ticks.
    pub(super) running: Map<ProcessId, (Attempt, u32)>,
    /// The worker whose output was committed last. Only the monitor uses it.
    pub(super) last_reducer: Unhashed<Option<ProcessId>>,
    number: u32,
    /// The number of times in this job that an assignment or a task's input did not arrive.
    failures: u32,
    silence: MissedHeartbeats,
}

impl Master {
    pub(super) fn start(cx: &mut Cx<'_>, durable: &Durable) -> Self {
        cx.set_timer_after(Timer::Tick, cx.config().heartbeat);
        let silence = MissedHeartbeats::new(cx.node_count());
        let mut master = Self { durable: durable.clone(), silence, ..Self::default() };
        if !cx.is_initial_boot() {
            because(cx, || why::restarts(cx, &master));
            master.restart_job(cx);
        }
        master
    }

    fn restart_job(&mut self, cx: &mut Cx<'_>) {
        trace!(cx, "job", cx.config().maps, cx.config().reduces);
        self.durable.start += 1;
        self.failures = 0;
        self.mapped.clear();
        self.running.clear();
        cx.persist(Rc::new(self.durable.clone()));
    }

    pub(super) fn is_finished(&self, config: &Config) -> bool {
        self.durable.job.words.is_empty() || self.durable.output.len() == config.reduces as usize
    }

    pub(super) fn is_done(&self, config: &Config, task: u32) -> bool {
        self.is_finished(config)
            || match task.checked_sub(config.maps) {
                Some(part) => self.durable.output.contains_key(&part),
                None => self.mapped.contains_key(&task),
            }
    }

    pub(super) fn step(&mut self, cx: &mut Cx<'_>, event: Event<MapReduce>) {
        match event {
            Event::Timer(_) => self.tick(cx),
            Event::Message { message: Message::Submit(job), .. } => {
                because(cx, || why::submits(cx, self));
                self.durable.job = job;
                self.durable.output.clear();
                self.restart_job(cx);
            }
            Event::Message { from, message } => {
                self.silence.reset(from);
                match message {
                    Message::Done(attempt, outcome) => {
                        self.on_done(cx, from, attempt, outcome);
                        self.schedule(cx);
                        if !self.running.contains_key(&from) {
                            cx.send(from, Message::Release(attempt));
                        }
                        self.check_assignment(cx, from, Some(attempt));
                    }
                    Message::Heartbeat(current_attempt) => self.check_assignment(cx, from, current_attempt),
                    _ => {}
                }
            }
        }
        self.schedule(cx);
    }

    /// Releases an old assignment that the worker is not running, because the message was lost or the worker restarted.
    fn check_assignment(&mut self, cx: &mut Cx<'_>, worker: ProcessId, current_attempt: Option<Attempt>) {
        trace!(cx, "on-heartbeat");
        // The master has lost its disk. Move to a later epoch so that workers do not ignore new tasks as stale.
        if let Some(newer) =
            current_attempt.filter(|attempt| (attempt.start, attempt.number) > (self.durable.start, self.number))
        {
            self.durable.start = newer.start;
            self.restart_job(cx);
        }
        let assigned = self.running.get(&worker);
        if assigned.is_some_and(|(attempt, ticks)| Some(*attempt) != current_attempt && *ticks >= self.timeout_ticks())
        {
            self.failures += 1;
            trace!(cx, "cancel");
            because(cx, || why::cancels(cx, self, worker));
            self.running.remove(&worker);
        }
    }

    /// Returns the timeout in ticks. It grows with each failure, because the network may be slow rather than broken.
    fn timeout_ticks(&self) -> u32 {
        u32::from(MissedHeartbeats::LIMIT) + self.failures.min(20)
    }

    fn tick(&mut self, cx: &mut Cx<'_>) {
        trace!(cx, "check");
        cx.set_timer_after(Timer::Tick, cx.config().heartbeat);
        for (_, ticks) in self.running.values_mut() {
            *ticks += 1;
        }
        for dead in self.silence.tick() {
            because(cx, || why::suspects(cx, self, dead));
            let before = self.mapped.len();
            self.running.remove(&dead);
            self.forget_outputs(|_, worker| worker == dead);
            trace!(cx, "failed", dead);
            let lost = before - self.mapped.len();
            trace!(cx, "outputs-lost", lost);
            let facts = [("worker", Fact::Process(dead)), ("count", Fact::count(lost))];
            cx.mark(MarkKind::Milestone, "map-reduce.misses", &facts);
        }
    }

    fn forget_outputs(&mut self, is_gone: impl Fn(u32, ProcessId) -> bool) {
        self.mapped.retain(|task, workers| {
            workers.retain(|worker| !is_gone(*task, *worker));
            !workers.is_empty()
        });
    }

    fn on_done(&mut self, cx: &mut Cx<'_>, from: ProcessId, attempt: Attempt, outcome: TaskOutcome) {
        let Attempt { start, task, .. } = attempt;
        trace!(cx, "done", cx.config().name(task).fact(), from);
        if start != self.durable.start && !cx.has_mutant(Mutant::AcceptOldReports)
            || self.last_reported.insert(from, attempt) == Some(attempt)
        {
            return;
        }
        self.running.retain(|_, (assigned, _)| *assigned != attempt);
        if let TaskOutcome::Missing(sources) = &outcome {
            trace!(cx, "missing", sources.len());
            because(cx, || why::loses_outputs(cx, self, from, sources));
            self.failures += 1;
            return self.forget_outputs(|task, worker| sources.contains(&(worker, task)));
        }
        let is_new = !self.is_done(cx.config(), task);
        let facts = [("worker", Fact::Process(from)), ("task", cx.config().name(task).fact())];
        trace!(cx, "is-completed");
        match outcome {
            TaskOutcome::Mapped if is_new || cx.has_mutant(Mutant::CountEveryMap) => {
                trace!(cx, "is-map");
                trace!(cx, "mapped");
                self.mapped.entry(task).or_default().push(from);
            }
            TaskOutcome::Reduced(counts) if is_new || cx.has_mutant(Mutant::AppendOutput) => {
                trace!(cx, "is-map");
                trace!(cx, "commit");
                self.last_reducer.0 = Some(from);
                job::reduce(Rc::make_mut(self.durable.output.entry(task - cx.config().maps).or_default()), &counts);
                cx.persist(Rc::new(self.durable.clone()));
            }
            _ => {
                trace!(cx, "ignore");
                because(cx, || why::ignores(cx, from, task));
                return cx.mark(MarkKind::Milestone, "map-reduce.ignores", &facts);
            }
        }
        cx.note("map-reduce.accepts", &facts);
        because(cx, || why::accepts(cx, self, from, task, is_new && start == self.durable.start));
        if self.is_finished(cx.config()) {
            cx.mark(MarkKind::Commit, "map-reduce.finished", &[]);
        }
    }

    /// Assigns each idle worker an unassigned task or, if backup tasks are enabled, one with a single running attempt.
    fn schedule(&mut self, cx: &mut Cx<'_>) {
        let config = cx.config().clone();
        if self.is_finished(&config) {
            return self.running.clear();
        }
        let is_mapped = self.mapped.len() == config.maps as usize;
        let phase = if is_mapped { config.maps..config.maps + config.reduces } else { 0..config.maps };
        // After a failure, start at a random worker: another one may be able to reach the input.
        let workers = servers(cx.node_count());
        let first = if self.failures > 0 { cx.random_index(cx.node_count().into()) } else { 0 };
        for worker in workers.clone().cycle().skip(first).take(workers.len()) {
            if self.silence.is_dead(worker) || self.running.contains_key(&worker) {
                continue;
            }
            let attempts = |task| self.running.values().filter(|(attempt, _)| attempt.task == task).count();
            let open = phase.clone().filter(|task| !self.is_done(&config, *task)).map(|task| (attempts(task), task));
            let Some((attempts, task)) = open.min().filter(|(attempts, _)| *attempts <= config.backups.into()) else {
                return;
            };
            trace!(cx, "schedule", worker);
            trace!(cx, "all-mapped", self.mapped.len(), config.maps);
            let input = if is_mapped {
                trace!(cx, "reduce-phase");
                let outputs = self.mapped.iter().flat_map(|(task, workers)| workers.iter().map(|id| (*id, *task)));
                let words = saturating_u32(self.durable.job.words.len());
                Input::Sources { from: outputs.collect(), words, timeout_ticks: self.timeout_ticks() }
            } else {
                trace!(cx, "map-phase");
                Input::Words(self.durable.job.split(task, config.maps).to_vec())
            };
            trace!(cx, "has-idle");
            if attempts == 0 {
                trace!(cx, "assign", config.name(task).fact());
            } else {
                trace!(cx, "backup", config.name(task).fact());
            }
            because(cx, || why::assigns(cx, self, worker, task));
            self.number += 1;
            let attempt = Attempt { start: self.durable.start, number: self.number, task };
            self.running.insert(worker, (attempt, 0));
            cx.send(worker, Message::Assign(attempt, input));
        }
    }
}
