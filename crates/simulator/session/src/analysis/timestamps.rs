//! Computes the physical, Lamport, hybrid and vector timestamps that any run's events would have.

use crate::api::Session;
use crate::views::spacetime::Relation;
use consistory_kernel::{MS, ProcessId, StepId, Time};
use consistory_protocol_api::blocks::causality::{HybridClock, VectorClock};
use std::cmp::Ordering;

/// The maximum number of events times processes, since each event stores a vector clock.
const WORK_MAX: u64 = 500_000;

/// The timestamps of an event.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Timestamps {
    /// The process at which it happened.
    pub process: ProcessId,
    /// That process's local clock, in microseconds.
    pub physical: Time,
    /// Its Lamport time.
    pub lamport: u32,
    /// Its hybrid time.
    pub hybrid: HybridClock,
    /// Its vector time.
    pub vector: VectorClock,
}

impl Timestamps {
    /// Returns the timestamps of the current branch's events up to `last`, or `None` if that would take too long.
    pub fn up_to(session: &dyn Session, last: StepId) -> Option<Vec<Self>> {
        let timeline = session.as_run()?.timeline();
        let mut latest: Vec<Option<usize>> = timeline.tip().process_ids().map(|_| None).collect();
        if u64::from(last.0).max(latest.len() as u64) * latest.len() as u64 > WORK_MAX
            || timeline.record(last).is_none()
        {
            return None;
        }
        let (mut all, mut next) = (Vec::<Self>::new(), 0);
        timeline.replay(last, &mut |world| {
            for record in (next..world.steps().0).filter_map(|step| timeline.record(StepId(step))) {
                let process = record.actor;
                let physical = world.process(process).map_or(record.time, |state| state.local_time(record.time));
                let (mut lamport, mut hybrid, mut vector) = (0, HybridClock::default(), VectorClock::default());
                let before = latest.get_mut(process.index()).and_then(|latest| latest.replace(all.len()));
                let cause = (record.kind != consistory_kernel::StepKind::Lose).then_some(record.cause.0 as usize);
                for predecessor in [before, cause].into_iter().filter_map(|index| all.get(index?)) {
                    lamport = lamport.max(predecessor.lamport);
                    hybrid = hybrid.max(predecessor.hybrid);
                    vector.join(&predecessor.vector);
                }
                vector.tick(process);
                all.push(Self { process, physical, lamport: lamport + 1, hybrid: hybrid.next(physical / MS), vector });
            }
            next = world.steps().0;
        });
        Some(all)
    }

    /// Returns the causal relation to another event, which only the vector clocks determine.
    pub fn relation(&self, other: &Self) -> Relation {
        match (other.vector.covers(&self.vector), self.vector.covers(&other.vector)) {
            (true, true) => Relation::Same,
            (true, false) => Relation::Before,
            (false, true) => Relation::After,
            (false, false) => Relation::Concurrent,
        }
    }

    /// Returns the translation key that describes the relation to another event, and which clock is misleading about
    /// it.
    pub fn relation_key(&self, other: &Self) -> &'static str {
        match (self.relation(other), self.physical.cmp(&other.physical)) {
            (Relation::Before, Ordering::Greater) | (Relation::After, Ordering::Less) => "stamps.backwards",
            (Relation::Before | Relation::Same, _) => "stamps.before",
            (Relation::After, _) => "stamps.after",
            (Relation::Concurrent, _) if self.lamport == other.lamport => "stamps.concurrent",
            (Relation::Concurrent, _) => "stamps.false",
        }
    }
}
