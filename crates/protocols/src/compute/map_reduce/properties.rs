//! Checks the output against a sequential word count, and records each worker's task attempts.

use super::job::{Counts, Job};
use super::master::Kept;
use super::node::{Attempt, Deed, Node};
use super::worker::Worker;
use super::{MapReduce, job};
use crate::api::metadata::properties;
use crate::blocks::measurement::Series;
use crate::blocks::numbers::small;
use consistory_kernel::{Map, Observation, Observer, ProcessId, Ruling, Set, Time};
use consistory_scene::Harm;
use std::rc::Rc;

properties! { "map-reduce.property." {
    /// Every output partition equals the result of a sequential, failure-free run.
    COUNTED_ONCE = always "counted-once" from "§3.3";
    /// A task finishes twice, so any side effect, such as sending an email, happens twice.
    RAN_TWICE = sometimes "ran-twice" from "§3.3", harmful(Harm::Setback);
    /// All output partitions are committed.
    FINISHED = eventually "finished" from "§3.1";
} }

/// The time span of one attempt on a worker.
#[derive(Clone, Debug, Hash)]
pub(super) struct Bar {
    pub(super) worker: ProcessId,
    pub(super) attempt: Attempt,
    pub(super) from: Time,
    pub(super) to: Option<Time>,
    /// Whether the task had an earlier attempt.
    pub(super) is_repeated: bool,
}

/// Checks the properties during a run and collects metrics.
#[derive(Clone, Debug, Default, Hash)]
pub struct Monitor {
    job: Rc<Job>,
    /// The output partitions that have been checked.
    judged: Map<u32, Rc<Counts>>,
    /// The first epoch of this job, and its start time.
    pub(super) begun: (u32, Time),
    pub(super) took: Option<Time>,
    pub(super) bars: Vec<Bar>,
    finished: Set<u32>,
    pub(super) twice: u64,
    pub(super) curve: Series,
}

impl Observer<MapReduce> for Monitor {
    fn observe(&mut self, seen: &Observation<'_, MapReduce>, ruling: &mut Ruling) {
        let (me, config) = (seen.changed, seen.config);
        if let Some(master) = seen.node().and_then(Node::master) {
            let Kept { start, job, output } = &master.kept;
            if !Rc::ptr_eq(job, &self.job) {
                *self = Self {
                    job: Rc::clone(job),
                    begun: (*start, seen.time),
                    curve: core::mem::take(&mut self.curve),
                    ..Self::default()
                };
            }
            if job.words.is_empty() {
                return;
            }
            for (part, counts) in output.iter() {
                let is_judged =
                    self.judged.insert(*part, Rc::clone(counts)).is_some_and(|old| Rc::ptr_eq(&old, counts));
                if !is_judged && **counts != job::map(&job.words, config.reduces)[*part as usize] {
                    ruling.violate(COUNTED_ONCE, &[me]);
                }
            }
            if master.is_finished(config) {
                self.took.get_or_insert(seen.time - self.begun.1);
            }
            return self.curve.set(
                seen.time,
                small((0..config.maps + config.reduces).filter(|task| master.is_done(config, *task)).count()),
            );
        }
        let doing =
            seen.node().and_then(Node::worker).and_then(Worker::doing).filter(|attempt| attempt.start >= self.begun.0);
        let open = self.bars.iter_mut().rfind(|bar| bar.worker == me).filter(|bar| bar.to.is_none());
        if open.as_ref().map(|bar| bar.attempt) != doing {
            if let Some(bar) = open {
                bar.to = Some(seen.time);
            }
            self.bars.extend(doing.map(|attempt| Bar {
                worker: me,
                attempt,
                from: seen.time,
                to: None,
                is_repeated: self.bars.iter().any(|bar| bar.attempt.task == attempt.task),
            }));
        }
        for Deed::Finished(attempt) in seen.node().into_iter().flat_map(|node| &node.deeds.0) {
            if attempt.start >= self.begun.0 && !self.finished.insert(attempt.task) {
                self.twice += 1;
                ruling.reach(RAN_TWICE);
            }
        }
    }
}
