//! Limits on the number of values that a sweep holds in memory and writes to a file.

use crate::arguments::Sweep as Arguments;
use crate::output::CliError;

/// A maximum number of values. Each metric counts at least once per run, and once more for each further value.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct ValueLimit {
    max: u64,
    subject: &'static str,
    remedy: &'static str,
}

impl ValueLimit {
    /// Exact percentiles need every value.
    pub(super) const SUMMARY: Self =
        Self { max: 100_000_000, subject: "a sweep", remedy: "use fewer seeds or metrics" };
    /// A row takes about ten times the memory of a value.
    pub(super) const CSV: Self =
        Self { max: 10_000_000, subject: "a sweep with --csv", remedy: "use fewer seeds or metrics, or --json" };
    /// This keeps every shard within the file size that `sweep-merge` reads.
    const SHARD: Self = Self { max: 5_000_000, subject: "a shard", remedy: "divide the sweep into more shards" };

    /// Refuses a sweep that is too large even with one value per run and metric. Returns the limit to check while its
    /// values are collected.
    pub(super) fn for_sweep(arguments: &Arguments, values_per_seed: usize) -> Result<Self, CliError> {
        let values = |seeds: u64| seeds.saturating_mul(values_per_seed as u64);
        let whole = if arguments.csv { Self::CSV } else { Self::SUMMARY };
        whole.check(values(arguments.seeds.count()))?;
        let Some(shard) = arguments.shard else { return Ok(whole) };
        Self::SHARD.check(values(shard.count(arguments.seeds)))?;
        Ok(Self::SHARD)
    }

    pub(super) fn check(self, values: u64) -> Result<(), CliError> {
        let Self { max, subject, remedy } = self;
        if values > max {
            return Err(CliError::new(format!(
                "too many values: {subject} may have {max}, and this one has at least {values}; {remedy}."
            )));
        }
        Ok(())
    }
}
