//! Counts the runs of a sweep or a search that went wrong in one way, and keeps the first as an example.

use crate::halt;
use consistory_session::views::halt::Halt;
use serde::{Deserialize, Serialize};

/// A number of runs, and what happened in the one with the lowest seed. This is also its JSON form.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct Tally {
    pub(crate) runs: u64,
    pub(crate) seed: u64,
    #[serde(skip_serializing_if = "Option::is_none")]
    limit: Option<String>,
    #[serde(skip_serializing_if = "Option::is_none")]
    at_us: Option<u64>,
    pub(crate) note: String,
}

impl Tally {
    /// Counts one run that stopped at a limit.
    pub(crate) fn halted(seed: u64, halt: Halt) -> Self {
        Self { runs: 1, seed, limit: Some(halt.limit.to_owned()), at_us: Some(halt.time), note: halt::describe(halt) }
    }

    /// Counts one run that did not meet the expectation on a line of its scenario.
    pub(crate) fn unmet(seed: u64, line: u32) -> Self {
        Self { runs: 1, seed, limit: None, at_us: None, note: format!("The expectation on line {line} is not met.") }
    }

    /// Counts one run that skipped some of its actions.
    pub(crate) fn skipped(seed: u64, actions: usize) -> Self {
        Self { runs: 1, seed, limit: None, at_us: None, note: format!("{actions} skipped.") }
    }

    /// Adds up tallies. The result does not depend on their order.
    pub(crate) fn sum(tallies: impl IntoIterator<Item = Self>) -> Option<Self> {
        tallies.into_iter().reduce(|one, other| {
            let runs = one.runs + other.runs;
            Self { runs, ..std::cmp::min_by_key(one, other, |tally| tally.seed) }
        })
    }

    /// Adds `more` to a running total.
    pub(crate) fn add(total: &mut Option<Self>, more: Option<Self>) {
        *total = Self::sum(total.take().into_iter().chain(more));
    }

    /// Says how many of `total` runs did `what`, and describes the first.
    pub(crate) fn describe(&self, total: u64, what: &str) -> String {
        format!("{} of {total} runs {what}. Seed {}: {}", self.runs, self.seed, self.note)
    }
}
