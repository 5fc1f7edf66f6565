//! The values of a metric at one point of a sweep, each with the run that it comes from.
//!
//! A [`crate::Pool`] has the same statistics in half the memory, but cannot tell which run has a value.

use crate::experiments::explanation::Reason;
use crate::experiments::report::float;
use crate::experiments::{Pick, RunId};
use consistory_session::views::statistics::{mean, nearest_rank};
use std::ops::Range;

#[derive(Clone, Copy, PartialEq)]
pub(super) struct Sample {
    pub(super) value: f64,
    pub(super) seed: u32,
    /// Its position among the values of its run.
    position: u32,
}

/// The statistics require a call of [`Samples::sort`] after the last addition.
#[derive(Default)]
pub(super) struct Samples {
    point: u32,
    list: Vec<Sample>,
    /// The number of leading samples that are sorted.
    sorted: usize,
}

impl Samples {
    pub(super) fn new(point: u32) -> Self {
        Self { point, list: Vec::new(), sorted: 0 }
    }

    pub(super) fn add(&mut self, seed: u32, values: &[f64]) {
        self.list.extend((0..).zip(values).map(|(position, value)| Sample { value: *value, seed, position }));
    }

    /// Sorts by value, and equal values by seed.
    pub(super) fn sort(&mut self) {
        // The second sort only has to merge two sorted sequences.
        for start in [self.sorted, 0] {
            self.list[start..].sort_by(|one, other| one.value.total_cmp(&other.value));
        }
        self.sorted = self.list.len();
    }

    pub(super) fn in_run_order(&self) -> Vec<Sample> {
        let mut list = self.list.clone();
        list.sort_unstable_by_key(|sample| (sample.seed, sample.position));
        list
    }

    /// Returns whether both have values, and the same ones for each seed.
    pub(super) fn equals(&self, other: &Self) -> bool {
        !self.list.is_empty() && self.list == other.list
    }

    pub(super) fn len(&self) -> usize {
        self.list.len()
    }

    pub(super) fn are_whole(&self) -> bool {
        self.list.iter().all(|sample| sample.value.fract() == 0.0)
    }

    pub(super) fn average(&self) -> f64 {
        mean(self.list.iter().map(|sample| sample.value))
    }

    pub(super) fn value_of(&self, pick: Pick) -> Option<f64> {
        let is_picked = |sample: &&Sample| sample.seed == pick.run.seed && sample.position == pick.position;
        self.list.iter().find(is_picked).map(|sample| sample.value)
    }

    /// Returns the mean, and the first run with the smallest value that is not below it.
    pub(super) fn mean(&self) -> Option<(f64, Pick)> {
        let mean = self.average();
        let (_, run) = self.get(self.below(mean.min(self.list.last()?.value)), Reason::Mean)?;
        Some((mean, run))
    }

    /// Returns a percentile by the nearest rank, and its run.
    pub(super) fn percentile(&self, percent: usize) -> Option<(f64, Pick)> {
        self.get(nearest_rank(self.len(), percent), Reason::Percentile(percent))
    }

    /// Returns the percentage of the values that are in a range, and the run of their median.
    pub(super) fn share(&self, range: Range<f64>) -> Option<(f64, Pick)> {
        let start = self.below(range.start);
        let end = self.below(range.end);
        if start >= end {
            return None;
        }
        let (_, run) = self.get(start.midpoint(end), Reason::Bin)?;
        Some((100.0 * float(end - start) / float(self.len()), run))
    }

    fn below(&self, bound: f64) -> usize {
        self.list.partition_point(|sample| sample.value < bound)
    }

    fn get(&self, rank: usize, reason: Reason) -> Option<(f64, Pick)> {
        let Sample { value, seed, position } = *self.list.get(rank)?;
        Some((value, Pick { run: RunId { point: self.point, seed }, reason, position }))
    }
}
