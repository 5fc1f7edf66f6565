//! A hunt for those who cannot wait for its end.

use crate::{Disks, Hunting, Quarry};
use consistory_protocols::AnySpec;

/// A hunt that goes on a run at a time.
pub struct Hunter(Hunting);

/// How far a hunt is.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Progress {
    /// So many runs under random faults were tried, and nothing was violated.
    Searching(u64),
    /// Something was violated; the run that shows it has so many edits by now.
    Shrinking(usize),
    /// The smallest run that was found, as a scenario whose cursor is where the violation is.
    Caught(String),
}

impl Hunter {
    /// Begins a hunt in a protocol without these rules, by the ids of their mutants.
    pub fn new(spec: &'static AnySpec, off: &[&str]) -> Self {
        let off = spec.mutants.iter().enumerate().filter(|(_, mutant)| off.contains(&mutant.id));
        let mutants = off.fold(0, |mutants, (number, _)| mutants | 1 << number);
        Self(Hunting::new(spec, Quarry::without(spec, mutants, Disks::Kept)))
    }

    /// Tries one more run: about a millisecond.
    pub fn go_on(&mut self) -> Progress {
        match self.0.go_on() {
            Some(catch) => Progress::Caught(catch.text()),
            None => self.0.edits().map_or(Progress::Searching(self.0.runs()), Progress::Shrinking),
        }
    }
}
