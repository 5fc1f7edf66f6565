//! Searches for a run that breaks a property, and makes it small.

use crate::shrink::{Shrinking, is_broken};
use crate::{Disks, Run, Storm};
use consistory_kernel::AnyWorld;
use consistory_protocols::AnySpec;
use consistory_scene::Expectation;

/// What is hunted.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Quarry {
    /// Rules that are switched off, one bit a mutant.
    pub mutants: u32,
    /// The property that is to be broken, by its number; any if not given.
    pub property: Option<u8>,
    /// What crashes do to disks.
    pub disks: Disks,
}

impl Quarry {
    /// What goes wrong without these rules: what one prevents is known, and of several any may matter.
    pub fn without(spec: &'static AnySpec, mutants: u32, disks: Disks) -> Self {
        let off = spec.mutants.iter().enumerate().filter(|(number, _)| mutants >> number & 1 == 1);
        let breaks = off.map(|(_, mutant)| mutant.breaks).next().filter(|_| mutants.is_power_of_two());
        let property = (0..).zip(spec.properties).find(|(_, property)| Some(property.id) == breaks);
        Self { mutants, property: property.map(|(number, _)| number), disks }
    }
}

/// What a hunt came to.
#[derive(Clone)]
pub struct Hunted {
    /// The violation, if one was found.
    pub catch: Option<Catch>,
    /// Runs that were tried.
    pub runs: u64,
}

/// A violation that was found.
#[derive(Clone)]
pub struct Catch {
    /// The number of the property.
    pub property: u8,
    /// The seed whose storm broke it.
    pub seed: u64,
    /// The run, as small as could be found. It ends when the property breaks.
    pub run: Run,
    /// Events of that run.
    pub steps: u32,
    /// Edits of the run before it was made small.
    pub edits_before: usize,
}

impl Catch {
    /// The run in the scenario language, with what it is to show.
    pub fn text(&self) -> String {
        let property = self.run.setup.spec.properties[usize::from(self.property)].id;
        format!("# Found by a hunt, seed {}.\n{}expect {property} violated\n", self.seed, self.run.text())
    }
}

/// Tries the storms of the seeds 1, 2, …, as long as `go_on` agrees; it is told how many runs there were.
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

/// A hunt, one run after the other.
pub struct Hunting {
    spec: &'static AnySpec,
    quarry: Quarry,
    runs: u64,
    found: Option<Found>,
}

/// A violation that is being made small.
struct Found {
    property: u8,
    edits: usize,
    shrinking: Shrinking,
}

impl Hunting {
    /// Nothing was tried yet.
    pub fn new(spec: &'static AnySpec, quarry: Quarry) -> Self {
        Self { spec, quarry, runs: 0, found: None }
    }

    /// Storms that were tried.
    pub fn runs(&self) -> u64 {
        self.runs
    }

    /// How many edits the smallest violating run has so far; none as long as nothing was violated.
    pub fn edits(&self) -> Option<usize> {
        self.found.as_ref().map(|found| found.shrinking.best.edits.len())
    }

    /// Tries one run; the violation, once there is one that cannot be made smaller.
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
