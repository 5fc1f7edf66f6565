//! [`Experiment`]: what sweeps, searches and random futures have in common.

use crate::SeedOutcome;
use crate::experiments::{Choice, Pick, Report, Translate, TranslateTo};
use consistory_session::{LiveRun, Opened, SessionError};
use serde::{Deserialize, Serialize};

/// The maximum number of runs of an experiment.
pub(crate) const RUNS_MAX: u32 = 1_000_000;

/// Identifies one run of an experiment.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct RunId {
    /// The combination of parameters, the row of a table, or the step after which a future starts.
    pub point: u32,
    /// The seed.
    pub seed: u32,
}

impl RunId {
    /// Returns the run with an index, if all points take turns. Their results then fill in together.
    pub(crate) fn interleaved(index: u32, points: u32, first_seed: u32) -> Self {
        Self { point: index % points, seed: first_seed + index / points }
    }
}

/// What a worker reports about one run.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct RunOutcome {
    pub(crate) values: Vec<f64>,
    /// Whether it stopped at a limit.
    pub(crate) is_halted: bool,
    /// Whether it skipped an action that did not apply.
    pub(crate) has_skipped: bool,
    /// Its estimated memory, in bytes.
    pub(crate) memory: u64,
    /// The shrunk scenario, if it is what a search looks for.
    pub(crate) found: Option<String>,
}

impl RunOutcome {
    /// Reports these values for a run of a sweep.
    pub(crate) fn of_seed(outcome: &SeedOutcome, values: Vec<f64>) -> Self {
        let has_skipped = outcome.skipped_actions > 0;
        Self { values, is_halted: outcome.halt.is_some(), has_skipped, memory: outcome.memory, found: None }
    }
}

/// A list of runs, each of which depends only on its [`RunId`], and the result of the first so many.
///
/// Each worker has its own instance, and only executes runs. The page adds their outcomes to another.
pub trait Experiment {
    /// Returns the number of runs that may be executed. Outcomes can change it.
    fn planned(&self) -> u32;

    /// Returns the run with an index below that number.
    fn run(&self, index: u32) -> RunId;

    /// Simulates once. Returns `None` while the run is being shrunk, and must then be called again.
    fn execute(&mut self, run: RunId) -> Result<Option<RunOutcome>, SessionError>;

    /// Adds the outcome of the next run. An error ends the experiment.
    fn add(&mut self, run: RunId, outcome: RunOutcome) -> Result<(), SessionError>;

    /// Presents the result so far, with one of the [charts](Self::charts).
    fn report(&mut self, chart: &str, translate: Translate<'_>) -> Report;

    /// Opens a run that the report names.
    fn open(&self, run: RunId) -> Result<Opened<LiveRun>, SessionError>;

    /// Opens the same run with a walkthrough. The step at the cursor says why it was chosen and under which settings it
    /// ran, and the next step is the deciding event.
    fn open_explained(&self, pick: Pick, translate: TranslateTo<'_>) -> Result<Opened<LiveRun>, SessionError>;

    /// Returns the number of runs to expect, for showing progress.
    fn expected(&self) -> u32 {
        self.planned()
    }

    /// Returns the number of edits of the run that is being shrunk.
    fn shrinking(&self) -> Option<usize> {
        None
    }

    /// Returns the run that a search has found.
    fn found(&self) -> Option<RunId> {
        None
    }

    /// Returns the charts to choose from. The first is the default.
    fn charts(&self) -> Vec<Choice> {
        Vec::new()
    }

    /// Returns the data so far.
    fn csv(&self) -> Option<String> {
        None
    }

    /// Returns a command for a POSIX shell that gives the same result.
    fn command(&self) -> Option<String> {
        None
    }
}
