//! Searches for a run that violates a property, and shrinks it.

use crate::shrink::{Shrinker, is_violated};
use crate::{DiskFaults, FaultInjector, Run};
use consistory_kernel::AnyWorld;
use consistory_protocols::AnySpec;
use consistory_scene::Expectation;

/// What a search looks for.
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
}

/// The result of a search.
#[derive(Clone)]
pub struct SearchOutcome {
    /// The counterexample, if one was found.
    pub catch: Option<Counterexample>,
    /// The number of seeds tried.
    pub runs: u64,
}

/// A run that violates a property.
#[derive(Clone)]
pub struct Counterexample {
    /// The index of the property.
    pub property: u8,
    /// The seed whose faults violated it.
    pub seed: u64,
    /// The shrunk run. It ends at the violation.
    pub run: Run,
    /// The number of steps of that run.
    pub steps: u32,
    /// The number of edits before shrinking.
    pub edits_before: usize,
}

impl Counterexample {
    /// Returns the run as a scenario that expects the violation.
    pub fn text(&self) -> String {
        let property = self.run.setup.spec.properties[usize::from(self.property)].id;
        format!(
            "# Found by counterexample search, seed {}.\n{}expect {property} violated\n",
            self.seed,
            self.run.text()
        )
    }
}

/// Injects random faults with seeds 1, 2, … until a property is violated, then shrinks the run.
///
/// `should_continue` is called before each seed with the number of seeds tried. The search ends if it returns `false`.
pub fn find_counterexample(
    spec: &'static AnySpec,
    target: SearchTarget,
    mut should_continue: impl FnMut(u64) -> bool,
) -> SearchOutcome {
    let mut search = Search::new(spec, target);
    loop {
        if search.found.is_none() && !should_continue(search.runs) {
            return SearchOutcome { catch: None, runs: search.runs };
        }
        if let Some(catch) = search.step() {
            return SearchOutcome { catch: Some(catch), runs: search.runs };
        }
    }
}

/// A counterexample search that executes one run per step.
pub struct Search {
    spec: &'static AnySpec,
    target: SearchTarget,
    runs: u64,
    found: Option<Found>,
}

/// A violation that is being shrunk.
struct Found {
    property: u8,
    edits: usize,
    shrinker: Shrinker,
}

impl Search {
    /// Creates a search that has not tried any seed.
    pub fn new(spec: &'static AnySpec, target: SearchTarget) -> Self {
        Self { spec, target, runs: 0, found: None }
    }

    /// Returns the number of seeds tried.
    pub fn runs(&self) -> u64 {
        self.runs
    }

    /// Returns the number of edits of the smallest violating run so far, or `None` before the first violation.
    pub fn edits(&self) -> Option<usize> {
        self.found.as_ref().map(|found| found.shrinker.best.edits.len())
    }

    /// Executes one run. Returns the counterexample once one has been found and fully shrunk.
    pub fn step(&mut self) -> Option<Counterexample> {
        let Some(mut found) = self.found.take() else {
            self.runs += 1;
            self.found = try_seed(self.spec, self.target, self.runs);
            return None;
        };
        if found.shrinker.step() {
            self.found = Some(found);
            return None;
        }
        let (property, run) = (found.property, found.shrinker.best);
        let (world, _) = run.execute(|world| is_violated(world, property));
        Some(Counterexample { property, seed: self.runs, run, steps: world.steps().0, edits_before: found.edits })
    }
}

fn try_seed(spec: &'static AnySpec, target: SearchTarget, seed: u64) -> Option<Found> {
    let broken = |world: &AnyWorld| match target.property {
        Some(property) => is_violated(world, property),
        None => first_violated(spec, world).is_some(),
    };
    let mut injector = FaultInjector::new(spec, seed, target.mutants, target.disks);
    injector.inject(&broken);
    let property = target.property.or_else(|| first_violated(spec, injector.world()));
    let property = property.filter(|property| is_violated(injector.world(), *property))?;
    let run = injector.into_run();
    Some(Found { property, edits: run.edits.len(), shrinker: Shrinker::new(&run, property) })
}

fn first_violated(spec: &'static AnySpec, world: &AnyWorld) -> Option<u8> {
    let always = |property: u8| {
        let known = spec.properties.get(usize::from(property));
        known.is_some_and(|property| property.expectation == Expectation::Always)
    };
    world.violations().iter().map(|violation| violation.property).find(|property| always(*property))
}
