//! Tries seeds until a run shows what is wanted, and shrinks that run.
//!
//! A trial depends only on its seed. Callers that take the lowest successful seed therefore get the same result with
//! any number of threads.

use crate::shrink::{Shrinker, is_violated, until_violation};
use crate::{DiskFaults, FaultInjector, GoalSearch, Run};
use consistory_kernel::{AnyWorld, StepId, Time};
use consistory_protocol_api::AnySpec;
use consistory_scene::Expectation;
use consistory_session::scenario;
use consistory_session::views::halt::Halt;

/// The number of seeds after which a search usually gives up. Every mutant's counterexample takes fewer.
pub const SEARCH_RUNS: u32 = 10_000;

/// What a search looks for, and where.
#[derive(Clone)]
pub enum Search {
    /// A violation on random clusters of a protocol.
    Violation(&'static AnySpec, SearchTarget),
    /// A goal, from a moment of a given run.
    Goal(Box<GoalSearch>),
}

/// The violation that a search looks for.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct SearchTarget {
    /// A bit mask of the active mutants, that is, of the disabled rules.
    pub mutants: u32,
    /// The index of the property to violate; `None` for any safety property.
    pub property: Option<u8>,
    /// What crashes do to disks.
    pub disks: DiskFaults,
}

impl SearchTarget {
    /// Creates a target for a set of mutants. For a single mutant it is the property that the mutant is known to break;
    /// otherwise it is any safety property.
    pub fn for_mutants(spec: &'static AnySpec, mutants: u32, disks: DiskFaults) -> Self {
        let off = spec.mutants.iter().enumerate().filter(|(number, _)| mutants >> number & 1 == 1);
        let breaks = off.map(|(_, mutant)| mutant.breaks).next().filter(|_| mutants.is_power_of_two());
        let property = (0..).zip(spec.properties).find(|(_, property)| Some(property.id) == breaks);
        Self { mutants, property: property.map(|(number, _)| number), disks }
    }

    /// Injects the faults of a seed until the property is violated.
    fn trial(self, spec: &'static AnySpec, seed: u32, mut injector: FaultInjector) -> Trial {
        let violated = |world: &AnyWorld| match self.property {
            Some(property) => is_violated(world, property).then_some(property),
            None => first_violated(spec, world),
        };
        injector.inject(&|world| violated(world).is_some() || world.halted().is_some());
        let property = violated(injector.world());
        let (halt, memory) = (injector.halt().filter(|_| property.is_none()), injector.world().memory());
        let found = property.map(|property| {
            Minimiser::new(Wanted::Violation { property, seed }, Shrinker::new(&injector.into_run(), property))
        });
        Trial { found, faults: 0, halt, memory }
    }
}

/// The result of one seed.
pub struct Trial {
    /// The run, if it shows what is wanted.
    pub found: Option<Minimiser>,
    /// The number of faults that were added to a given run.
    pub faults: usize,
    /// The limit that stopped the run, if any.
    pub halt: Option<Halt>,
    /// Its estimated memory, in bytes.
    pub memory: u64,
}

/// The result of many seeds.
#[derive(Default)]
pub struct SearchResult {
    /// The first seed that succeeded, with its shrunk run.
    pub found: Option<(u32, Example)>,
    /// The number of seeds tried.
    pub runs: u64,
    /// The sum of their [`Trial::faults`].
    pub faults: usize,
    /// The seeds whose runs stopped at a limit, and so were not searched to their end.
    pub halts: Vec<(u32, Halt)>,
}

impl Search {
    /// Executes the run of one seed.
    pub fn trial(&self, seed: u32) -> Trial {
        match self {
            Self::Violation(spec, target) => {
                target.trial(spec, seed, FaultInjector::new(spec, seed.into(), target.mutants, target.disks))
            }
            Self::Goal(search) => search.trial(seed),
        }
    }

    /// Tries the seeds in order until one succeeds, and shrinks its run.
    pub fn run(&self, seeds: impl IntoIterator<Item = u32>) -> SearchResult {
        let mut result = SearchResult::default();
        for seed in seeds {
            let trial = self.trial(seed);
            result.runs += 1;
            result.faults += trial.faults;
            result.halts.extend(trial.halt.map(|halt| (seed, halt)));
            if let Some(mut minimiser) = trial.found {
                while minimiser.step() {}
                result.found = Some((seed, minimiser.example()));
                break;
            }
        }
        result
    }
}

/// What a run must still show after it is shrunk. A goal must be met after the `kept` edits of the given run.
pub(crate) enum Wanted {
    Violation { property: u8, seed: u32 },
    Goal { search: Box<GoalSearch>, kept: usize },
}

/// A successful run that is being shrunk.
pub struct Minimiser {
    wanted: Wanted,
    shrinker: Shrinker,
    is_finished: bool,
}

/// A run that shows what a search looked for.
#[derive(Clone)]
pub struct Example {
    /// The run.
    pub run: Run,
    /// The run as a scenario. It opens at the step that shows what was wanted, and ends by expecting that.
    pub scenario: String,
    /// What it expects.
    pub expectations: Vec<String>,
    /// The time of that step.
    pub time: Time,
    /// The number of its steps.
    pub steps: u32,
    /// The number of edits that the search added.
    pub edits: usize,
}

impl Minimiser {
    pub(crate) fn new(wanted: Wanted, shrinker: Shrinker) -> Self {
        Self { wanted, shrinker, is_finished: false }
    }

    /// Tries one smaller run. Returns `false` when there is nothing left to try.
    pub fn step(&mut self) -> bool {
        self.is_finished = self.is_finished
            || !self.shrinker.step(|run| match &self.wanted {
                Wanted::Violation { property, .. } => until_violation(run, *property),
                Wanted::Goal { search, kept } => search.until_goal(run, *kept),
            });
        !self.is_finished
    }

    /// Returns the number of added edits in the smallest run so far.
    pub fn edits(&self) -> usize {
        let kept = if let Wanted::Goal { kept, .. } = self.wanted { kept } else { 0 };
        self.shrinker.best.edits.len() - kept
    }

    /// Returns the smallest run so far.
    pub fn example(&self) -> Example {
        let run = self.shrinker.best.clone();
        let (mut scenario, timeline, expectations, edits) = match &self.wanted {
            Wanted::Violation { property, seed } => {
                let steps = run.execute(|world| is_violated(world, *property)).0.steps();
                let mut timeline = run.timeline();
                // Later steps at the same time may already have overwritten the evidence.
                if steps < timeline.world().steps() {
                    timeline.seek_before(steps);
                }
                let expectation = format!("{} violated", run.setup.spec.properties[usize::from(*property)].id);
                (format!("# Found by counterexample search, seed {seed}.\n"), timeline, vec![expectation], self.edits())
            }
            Wanted::Goal { search, kept } => {
                let timeline = search.record_exactly(&run, *kept);
                let (expectations, edits) = (search.goal.expectations(timeline.world()), timeline.world().edits());
                (String::new(), timeline, expectations, edits as usize - kept)
            }
        };
        scenario.push_str(&scenario::print(&run.setup, &timeline, None, &[]));
        scenario.extend(expectations.iter().flat_map(|expectation| ["expect ", expectation, "\n"]));
        let (time, StepId(steps)) = (timeline.world().time(), timeline.world().steps());
        Example { run, scenario, expectations, time, steps, edits }
    }
}

pub(crate) fn first_violated(spec: &'static AnySpec, world: &AnyWorld) -> Option<u8> {
    let always = |property: u8| {
        let known = spec.properties.get(usize::from(property));
        known.is_some_and(|property| property.expectation == Expectation::Always)
    };
    world.violations().iter().map(|violation| violation.property).find(|property| always(*property))
}

#[cfg(test)]
mod tests {
    use super::{Search, SearchTarget};
    use crate::{DiskFaults, FaultInjector};
    use consistory_kernel::Limits;

    #[test]
    fn a_run_that_halts_is_recorded() {
        let raft = consistory_protocols::spec_of("raft").expect("Raft is registered");
        let target = SearchTarget::for_mutants(raft, 0, DiskFaults::Kept);
        let result = Search::Violation(raft, target).run([1]);
        assert!(result.found.is_none() && result.halts.is_empty());
        let limits = Limits { steps: 20, ..Limits::default() };
        let trial = target.trial(raft, 1, FaultInjector::new(raft, 1, 0, DiskFaults::Kept).with_limits(limits));
        assert_eq!(trial.halt.map(|halt| (halt.limit, halt.step.0)), Some(("steps", 19)));
    }
}
