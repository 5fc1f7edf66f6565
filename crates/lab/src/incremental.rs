//! An incremental counterexample search for interactive callers.

use crate::{Disks, Hunting, Quarry};
use consistory_protocols::AnySpec;

/// A counterexample search that reports its progress after each run.
pub struct Hunter(Hunting);

/// The progress of an [`IncrementalSearch`].
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Progress {
    /// This many seeds have been tried without a violation.
    Searching(u64),
    /// A violation was found and is being shrunk. Its run currently has this many edits.
    Shrinking(usize),
    /// The shrunk counterexample, as a scenario with its cursor at the violation.
    Caught(String),
}

impl Hunter {
    /// Starts a search with the mutants whose ids are in `mutant_ids`.
    pub fn new(spec: &'static AnySpec, off: &[&str]) -> Self {
        let off = spec.mutants.iter().enumerate().filter(|(_, mutant)| off.contains(&mutant.id));
        let mutants = off.fold(0, |mutants, (number, _)| mutants | 1 << number);
        Self(Hunting::new(spec, Quarry::without(spec, mutants, Disks::Kept)))
    }

    /// Executes one more run, which takes about a millisecond.
    pub fn go_on(&mut self) -> Progress {
        match self.0.go_on() {
            Some(catch) => Progress::Caught(catch.text()),
            None => self.0.edits().map_or(Progress::Searching(self.0.runs()), Progress::Shrinking),
        }
    }
}
