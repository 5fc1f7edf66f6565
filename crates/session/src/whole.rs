//! A run with all its branches, as a device keeps it between two visits: frozen, versioned, integer-only types.

use crate::error::Problem;
use crate::open::Opened;
use crate::payload::{EditV1, RunV1};
use crate::{LiveRun, known, link};
use serde::{Deserialize, Serialize};

/// Version 1 of a whole run.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct WholeV1 {
    /// The branch that shows, as a link has it.
    pub run: RunV1,
    /// What the run started from.
    pub origin: OriginV1,
    /// The title and what is said, as lines of the scenario language.
    pub words: String,
    /// Every branch, in order; the first is the run as it was first.
    pub branches: Vec<BranchV1>,
    /// The number of the branch that shows.
    pub current: u32,
}

/// Version 1 of what a run started from.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct OriginV1 {
    /// Parameters that replace the scenario's.
    pub overrides: Vec<(String, String)>,
    /// How many edits the scenario itself has; none where the run is no longer a scenario's.
    pub edits: Option<u32>,
    /// Where the cursor stood at first, in microseconds.
    pub cursor: u64,
    /// How far the run goes by its text: time, and ties plus one or 0 for all.
    pub end: Option<(u64, u32)>,
}

/// Version 1 of a branch.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct BranchV1 {
    /// The branch that it left.
    pub parent: u32,
    /// What was done on it; the last says how far it goes.
    pub edits: Vec<EditV1>,
}

/// Opens the text of a whole run, as [`Session::whole`](crate::Session::whole) gives it.
pub fn open_whole(text: &str) -> Result<Opened, Problem> {
    let run = link::decode_whole(text)?;
    LiveRun::of_whole(known::learned(&run.run.protocol)?, &run).map(Opened::boxed)
}
