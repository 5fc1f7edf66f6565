//! Checks the output against a sequential word count, and records each worker's task attempts.

use super::job::{Counts, Job};
use super::master::Durable;
use super::node::{Attempt, Node};
use super::worker::Worker;
use super::{MapReduce, job};
use consistory_kernel::{Map, MonitorReport, Observation, Observer, ProcessId, Set, Time};
use consistory_protocol_api::blocks::applied_log::Unhashed;
use consistory_protocol_api::blocks::numbers::saturating_u32;
use consistory_protocol_api::blocks::statistics::TimeSeries;
use consistory_protocol_api::properties;
use consistory_scene::Severity;
use std::rc::Rc;

properties! { "map-reduce.property." {
    /// Every output partition equals the result of a sequential, failure-free run.
    COUNTED_ONCE = always "counted-once" from "§3.3";
    /// A task finishes twice, so any side effect, such as sending an email, happens twice.
    RAN_TWICE = sometimes "ran-twice" from "§3.3", harmful(Severity::Setback);
    /// All output partitions are committed.
    FINISHED = eventually "finished" from "§3.1";
} }

/// The time span of one attempt on a worker.
#[derive(Clone, Debug, Hash)]
pub(super) struct AttemptSpan {
    pub(super) worker: ProcessId,
    pub(super) attempt: Attempt,
    pub(super) started_at: Time,
    /// `None` while the task runs.
    pub(super) ended_at: Option<Time>,
    /// Whether the task had an earlier attempt.
    pub(super) is_repeated: bool,
}

/// Checks the properties during a run and collects metrics.
#[derive(Clone, Debug, Default, Hash)]
pub(crate) struct Monitor {
    job: Rc<Job>,
    /// The output partitions that have been checked.
    checked: Map<u32, Rc<Counts>>,
    /// The first epoch of this job, and its start time.
    pub(super) started: (u32, Time),
    pub(super) took: Option<Time>,
    pub(super) spans: Vec<AttemptSpan>,
    /// The worker that has produced each output partition.
    pub(super) reducers: Unhashed<Map<u32, ProcessId>>,
    finished: Set<u32>,
    pub(super) duplicates: u64,
    pub(super) curve: TimeSeries,
}

impl Observer<MapReduce> for Monitor {
    fn observe(&mut self, observation: &Observation<'_, MapReduce>, report: &mut MonitorReport) {
        let me = observation.changed;
        let config = observation.config;
        if let Some(master) = observation.node().and_then(Node::master) {
            let Durable { start, job, output } = &master.durable;
            if !Rc::ptr_eq(job, &self.job) {
                let curve = core::mem::take(&mut self.curve);
                *self = Self { job: Rc::clone(job), started: (*start, observation.time), curve, ..Self::default() };
            }
            if job.words.is_empty() {
                return;
            }
            for (part, counts) in output.iter() {
                let is_checked =
                    self.checked.insert(*part, Rc::clone(counts)).is_some_and(|old| Rc::ptr_eq(&old, counts));
                if !is_checked {
                    if let Some(worker) = master.last_reducer.0 {
                        self.reducers.0.insert(*part, worker);
                    }
                    let expected = &job::map(&job.words, config.reduces)[*part as usize];
                    report.check(COUNTED_ONCE, **counts == *expected, &[me]);
                }
            }
            if master.is_finished(config) {
                self.took.get_or_insert(observation.time - self.started.1);
            }
            let done = (0..config.maps + config.reduces).filter(|task| master.is_done(config, *task));
            return self.curve.set(observation.time, saturating_u32(done.count()));
        }
        let worker = observation.node().and_then(Node::worker);
        let current_attempt =
            worker.and_then(Worker::current_attempt).filter(|attempt| attempt.start >= self.started.0);
        let open = self.spans.iter_mut().rfind(|span| span.worker == me).filter(|span| span.ended_at.is_none());
        if open.as_ref().map(|attempt_span| attempt_span.attempt) != current_attempt {
            if let Some(attempt_span) = open {
                attempt_span.ended_at = Some(observation.time);
            }
            self.spans.extend(current_attempt.map(|attempt| AttemptSpan {
                worker: me,
                attempt,
                started_at: observation.time,
                ended_at: None,
                is_repeated: self.spans.iter().any(|attempt_span| attempt_span.attempt.task == attempt.task),
            }));
        }
        if let Some(attempt) = worker.and_then(|worker| worker.finished.0)
            && attempt.start >= self.started.0
            && !self.finished.insert(attempt.task)
        {
            self.duplicates += 1;
            report.reach(RAN_TWICE);
        }
    }
}
