//! When did a violation become inevitable? Continues a run at random from earlier steps, and counts the futures that
//! still have the violation.

use crate::fork::Fork;
use crate::shrink::is_violated;
use crate::{DiskFaults, FaultInjector};
use consistory_kernel::{MS, Moment, StepId, Time};
use consistory_protocol_api::{AnySetup, Recording};
use std::collections::BTreeMap;
use std::ops::RangeInclusive;

/// The mean time between the injector's actions.
const FAULT_INTERVAL: Time = 100 * MS;
/// How long futures continue past the time of the original violation.
const MARGIN: Time = 1_000 * MS;
/// The number of equal parts into which the first points of a curve divide the steps.
const PARTS: u32 = 16;
/// The smallest change of the share that is a jump.
const JUMP_MIN: f64 = 0.05;
/// The number of standard errors by which a jump must exceed chance.
const SIGNIFICANCE: f64 = 3.0;

/// The random futures of a run that violates a property.
///
/// A future keeps the run's later requests, commands and changes of the protocol's parameters.
/// It drops the later faults and their
/// ends, and draws new faults, latencies and timeouts. It depends only on its step and its seed.
pub struct Futures<'a> {
    setup: &'a AnySetup,
    timeline: &'a Recording,
    property: u8,
    /// From the last boot to the violation.
    steps: RangeInclusive<u32>,
    end: Time,
    fault_interval: Option<Time>,
}

impl<'a> Futures<'a> {
    /// Returns `None` if the current branch does not violate the property with this index.
    pub fn new(setup: &'a AnySetup, timeline: &'a Recording, property: u8) -> Option<Self> {
        let violation = timeline.tip().violations().iter().find(|violation| violation.property == property)?;
        let first = timeline.world_at(timeline.current(), Moment { time: 0, ties: 0 })?.steps().0 - 1;
        let steps = first..=violation.step.0.max(first);
        let end = violation.time + MARGIN;
        Some(Self { setup, timeline, property, steps, end, fault_interval: Some(FAULT_INTERVAL) })
    }

    /// Makes the futures inject no faults, so that only their timing and their choices differ.
    #[must_use]
    pub(crate) fn without_faults(self) -> Self {
        Self { fault_interval: None, ..self }
    }

    /// Returns the futures that start just after `step`.
    pub fn after(&self, step: StepId) -> FuturesOfStep {
        let world = self.timeline.world_after(step.max(StepId(*self.steps.start())));
        let fork = Fork::new(self.setup, self.timeline, world.unwrap_or_else(|| self.timeline.tip().clone()));
        FuturesOfStep { fork, property: self.property, end: self.end, fault_interval: self.fault_interval }
    }

    /// Returns a curve without points, each of which will have this many futures.
    pub fn curve(&self, futures: u32) -> Curve {
        Curve { steps: self.steps.clone(), futures: futures.max(1), violating: BTreeMap::new() }
    }
}

/// The futures that start after one step.
pub struct FuturesOfStep {
    fork: Fork,
    property: u8,
    end: Time,
    fault_interval: Option<Time>,
}

impl FuturesOfStep {
    /// Returns whether the future with this seed violates the property, or `None` if it stops at a limit first.
    pub fn violates(&self, seed: u32) -> Option<bool> {
        let future = self.execute(seed);
        let violates = is_violated(future.world(), self.property);
        (violates || future.world().halted().is_none()).then_some(violates)
    }

    /// Returns that future as a scenario, which opens where it leaves the original run.
    pub fn scenario(&self, seed: u32) -> String {
        let run = self.execute(seed).into_run();
        let mut timeline = run.timeline();
        timeline.seek(self.fork.world.moment());
        consistory_session::scenario::print(&run.setup, &timeline, None, &[])
    }

    fn execute(&self, seed: u32) -> FaultInjector {
        let mut injector = FaultInjector::continuing(self.fork.clone(), seed, self.end, DiskFaults::Kept);
        injector.reseed(seed);
        injector.inject_steadily(self.fault_interval, &|world| {
            is_violated(world, self.property) || world.halted().is_some()
        });
        injector
    }
}

/// The share of violating futures, by the step after which they start.
///
/// It begins with evenly spaced steps, and then bisects each jump until a single step accounts for it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Curve {
    steps: RangeInclusive<u32>,
    futures: u32,
    violating: BTreeMap<u32, u32>,
}

/// A step that changes the share of violating futures by more than chance explains.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Jump {
    /// The step.
    pub step: StepId,
    /// The share before it, from 0 to 1.
    pub before: f64,
    /// The share after it.
    pub after: f64,
}

impl Curve {
    /// Returns the steps to evaluate next, in any order. There are none once the curve is complete.
    pub fn missing(&self) -> Vec<StepId> {
        let (first, last) = self.steps.clone().into_inner();
        let spaced = (first..last).step_by((last - first).div_ceil(PARTS).max(1) as usize).chain([last]);
        let spaced: Vec<_> = spaced.filter(|step| !self.violating.contains_key(step)).map(StepId).collect();
        if !spaced.is_empty() {
            return spaced;
        }
        let wide = self.changes().filter(|(from, jump)| from + 1 < jump.step.0);
        wide.map(|(from, jump)| StepId(from.midpoint(jump.step.0))).collect()
    }

    /// Adds the number of violating futures of a step.
    pub fn insert(&mut self, step: StepId, violating: u32) {
        self.violating.insert(step.0, violating);
    }

    /// Iterates over the evaluated steps in order, each with its share.
    pub fn points(&self) -> impl Iterator<Item = (StepId, f64)> {
        self.violating.iter().map(|(step, count)| (StepId(*step), f64::from(*count) / f64::from(self.futures)))
    }

    /// Returns the steps that made the violation more likely, in order.
    pub fn causes(&self) -> Vec<Jump> {
        let single = self.changes().filter(|(from, jump)| from + 1 == jump.step.0);
        single.map(|(_, jump)| jump).filter(|jump| jump.after > jump.before).collect()
    }

    /// Iterates over the significant changes between neighbouring points, each with the earlier point's step.
    fn changes(&self) -> impl Iterator<Item = (u32, Jump)> {
        self.points().zip(self.points().skip(1)).filter_map(|((from, before), (step, after))| {
            let pooled = before.midpoint(after);
            let error = (2.0 * pooled * (1.0 - pooled) / f64::from(self.futures)).sqrt();
            ((after - before).abs() >= JUMP_MIN.max(SIGNIFICANCE * error))
                .then_some((from.0, Jump { step, before, after }))
        })
    }
}
