//! Searches for a run that violates a property, and shrinks it.

use crate::shrink::{Shrinking, is_broken};
use crate::{Disks, Run, Storm};
use consistory_kernel::AnyWorld;
use consistory_protocols::AnySpec;
use consistory_scene::Expectation;

/// What a search looks for.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Quarry {
    /// A bit mask of the active mutants, that is, of the disabled rules.
    pub mutants: u32,
    /// The index of the property to violate; `None` for any safety property.
    pub property: Option<u8>,
    /// What crashes do to disks.
    pub disks: Disks,
}

impl Quarry {
    /// Creates a target for a set of mutants. For a single mutant it is the property that the mutant is known to break;
    /// otherwise it is any safety property.
    pub fn without(spec: &'static AnySpec, mutants: u32, disks: Disks) -> Self {
        let off = spec.mutants.iter().enumerate().filter(|(number, _)| mutants >> number & 1 == 1);
        let breaks = off.map(|(_, mutant)| mutant.breaks).next().filter(|_| mutants.is_power_of_two());
        let property = (0..).zip(spec.properties).find(|(_, property)| Some(property.id) == breaks);
        Self { mutants, property: property.map(|(number, _)| number), disks }
    }
}

/// The result of a search.
#[derive(Clone)]
pub struct Hunted {
    /// The counterexample, if one was found.
    pub catch: Option<Catch>,
    /// The number of seeds tried.
    pub runs: u64,
}

/// A run that violates a property.
#[derive(Clone)]
pub struct Catch {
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

impl Catch {
    /// Returns the run as a scenario that expects the violation.
    pub fn text(&self) -> String {
        let property = self.run.setup.spec.properties[usize::from(self.property)].id;
        format!("# Found by a hunt, seed {}.\n{}expect {property} violated\n", self.seed, self.run.text())
    }
}

/// Injects random faults with seeds 1, 2, … until a property is violated, then shrinks the run.
///
/// `should_continue` is called before each seed with the number of seeds tried. The search ends if it returns `false`.
pub fn hunt(spec: &'static AnySpec, quarry: Quarry, mut go_on: impl FnMut(u64) -> bool) -> Hunted {
    let mut hunting = Hunting::new(spec, quarry);
    loop {
        if hunting.found.is_none() && !go_on(hunting.runs) {
            return Hunted { catch: None, runs: hunting.runs };
        }
        if let Some(catch) = hunting.go_on() {
            return Hunted { catch: Some(catch), runs: hunting.runs };
        }
    }
}

/// A counterexample search that executes one run per step.
pub struct Hunting {
    spec: &'static AnySpec,
    quarry: Quarry,
    runs: u64,
    found: Option<Found>,
}

/// A violation that is being shrunk.
struct Found {
    property: u8,
    edits: usize,
    shrinking: Shrinking,
}

impl Hunting {
    /// Creates a search that has not tried any seed.
    pub fn new(spec: &'static AnySpec, quarry: Quarry) -> Self {
        Self { spec, quarry, runs: 0, found: None }
    }

    /// Returns the number of seeds tried.
    pub fn runs(&self) -> u64 {
        self.runs
    }

    /// Returns the number of edits of the smallest violating run so far, or `None` before the first violation.
    pub fn edits(&self) -> Option<usize> {
        self.found.as_ref().map(|found| found.shrinking.best.edits.len())
    }

    /// Executes one run. Returns the counterexample once one has been found and fully shrunk.
    pub fn go_on(&mut self) -> Option<Catch> {
        let Some(mut found) = self.found.take() else {
            self.runs += 1;
            self.found = try_seed(self.spec, self.quarry, self.runs);
            return None;
        };
        if found.shrinking.go_on() {
            self.found = Some(found);
            return None;
        }
        let (property, run) = (found.property, found.shrinking.best);
        let (world, _) = run.perform(|world| is_broken(world, property));
        Some(Catch { property, seed: self.runs, run, steps: world.steps().0, edits_before: found.edits })
    }
}

fn try_seed(spec: &'static AnySpec, quarry: Quarry, seed: u64) -> Option<Found> {
    let broken = |world: &AnyWorld| match quarry.property {
        Some(property) => is_broken(world, property),
        None => first_broken(spec, world).is_some(),
    };
    let mut storm = Storm::new(spec, seed, quarry.mutants, quarry.disks);
    storm.rage(&broken);
    let property = quarry.property.or_else(|| first_broken(spec, storm.world()));
    let property = property.filter(|property| is_broken(storm.world(), *property))?;
    let run = storm.into_run();
    Some(Found { property, edits: run.edits.len(), shrinking: Shrinking::new(&run, property) })
}

fn first_broken(spec: &'static AnySpec, world: &AnyWorld) -> Option<u8> {
    let always = |property: u8| {
        let known = spec.properties.get(usize::from(property));
        known.is_some_and(|property| property.expectation == Expectation::Always)
    };
    world.findings().iter().map(|finding| finding.property).find(|property| always(*property))
}
