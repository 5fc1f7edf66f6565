//! [`Continuations`]: the ways in which random requests and faults can continue a run.
//!
//! An edit is an intervention in a run, such as a request or a fault. The [`Fork`] is the point at which the original
//! run ends and its continuations begin.

use crate::fork::Fork;
use crate::shrink::Shrinker;
use crate::{DiskFaults, FaultInjector, Run};
use consistory_kernel::{AnyWorld, StepId, Time};

/// The random continuations of a run. Their faults are within the protocol's failure model.
pub struct Continuations {
    fork: Fork,
}

impl Continuations {
    /// Returns the continuations from the end of a run.
    ///
    /// A run may have edits at its end time. The continuations then start right after the last of those edits.
    pub fn of(run: &Run) -> Self {
        let timeline = run.timeline();
        let last_edit = timeline.edits().last().filter(|(_, moment, _)| moment.time == run.until);
        let world = last_edit.and_then(|(step, ..)| timeline.world_after(step));
        Self { fork: Fork::new(&run.setup, &timeline, world.unwrap_or_else(|| timeline.tip().clone())) }
    }

    /// Executes the continuation with this seed until time `end`, or until `stop` returns `true` after a step. Returns
    /// the final world, and the whole run.
    pub fn execute(&self, seed: u32, end: Time, stop: &impl Fn(&AnyWorld) -> bool) -> (AnyWorld, Run) {
        let mut injector = FaultInjector::continuing(self.fork.clone(), seed, end, DiskFaults::Kept);
        // So far the seed determines only the injected faults. Make it determine latencies and timeouts too.
        injector.reseed(seed);
        let fault_limit = None;
        injector.inject_within(fault_limit, stop);
        (injector.world().clone(), injector.into_run())
    }

    /// Simplifies a continuation by removing edits and ending it earlier.
    ///
    /// `execute` runs a simplified candidate. It returns the executed run if the candidate still shows what the caller
    /// is looking for. All candidates together take about `steps_max` steps.
    pub fn shrink(&self, run: Run, steps_max: u32, execute: &dyn Fn(&Run) -> Option<Run>) -> Run {
        let original_edits = self.fork.past.edits.len();
        if run.edits.len() <= original_edits {
            return run;
        }
        let StepId(steps) = run.execute(|_| false).0.steps();
        let attempts = steps_max / steps.max(1);
        // The edits of the original run must stay, and so must the edit that gives the continuation its seed.
        let is_reseeded = run.edits[original_edits].1.new_seed().is_some();
        let fixed_edits = original_edits + usize::from(is_reseeded);
        let mut shrinker = Shrinker::keeping(run, Some(fixed_edits));
        let try_candidate = |candidate: &Run| {
            // Reject a candidate with a different initial seed, because that seed would also change the original run.
            if candidate.setup.seed != self.fork.past.setup.seed {
                return None;
            }
            execute(candidate).filter(|executed| executed.edits.len() >= fixed_edits)
        };
        for _ in 0..attempts {
            if !shrinker.step(try_candidate) {
                break;
            }
        }
        shrinker.best
    }
}
