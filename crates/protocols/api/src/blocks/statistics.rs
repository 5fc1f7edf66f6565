//! Data structures in which monitors collect statistics: node sets, time series and histograms.

use consistory_kernel::{Chunks, Map, ProcessId, Time};
use consistory_scene::{Curve, Text};
use core::hash::{Hash, Hasher};
use std::collections::VecDeque;

/// Appends an item, and drops the oldest if there would be more than `length_max`.
pub fn push_bounded<T>(recent: &mut VecDeque<T>, length_max: usize, item: T) {
    if recent.len() == length_max {
        recent.pop_front();
    }
    recent.push_back(item);
}

/// A set of nodes, stored as a bit set that grows as needed.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct NodeBitSet {
    words: Vec<u64>,
}

impl NodeBitSet {
    /// Adds a node. Returns whether it was absent.
    pub fn insert(&mut self, node: ProcessId) -> bool {
        let (word, bit) = word_and_bit(node);
        if self.words.len() <= word {
            self.words.resize(word + 1, 0);
        }
        let is_new = self.words[word] & bit == 0;
        self.words[word] |= bit;
        is_new
    }

    /// Removes a node. Returns whether it was present.
    pub fn remove(&mut self, node: ProcessId) -> bool {
        let (word, bit) = word_and_bit(node);
        let Some(word) = self.words.get_mut(word).filter(|word| **word & bit != 0) else { return false };
        *word &= !bit;
        true
    }

    /// Returns whether the set contains a node.
    pub fn contains(&self, node: ProcessId) -> bool {
        let (word, bit) = word_and_bit(node);
        self.words.get(word).is_some_and(|word| word & bit != 0)
    }
}

fn word_and_bit(node: ProcessId) -> (usize, u64) {
    (node.index() / 64, 1 << (node.index() % 64))
}

/// A time series that is downsampled to at most [`TimeSeries::POINTS`] points. Hashing ignores it, because it is not
/// protocol state.
#[derive(Clone, Debug, Default)]
pub struct TimeSeries {
    points: Vec<(Time, u32)>,
    /// The minimum interval between points.
    min_interval: Time,
}

impl Hash for TimeSeries {
    fn hash<H: Hasher>(&self, _: &mut H) {}
}

impl TimeSeries {
    /// The maximum number of points.
    pub(crate) const POINTS: usize = 512;

    /// Appends a point. Times must not decrease.
    pub fn push(&mut self, time: Time, number: u32) {
        self.add((time, number));
        if self.points.len() > Self::POINTS {
            self.min_interval = (time - self.points[0].0) / (Self::POINTS as u64 / 2) + 1;
            for point in core::mem::take(&mut self.points) {
                self.add(point);
            }
        }
    }

    /// Appends a point, replacing the last one while the new point is too close to the one before that.
    fn add(&mut self, point: (Time, u32)) {
        let before = self.points.len().checked_sub(2).map(|index| self.points[index].0);
        if before.is_some_and(|before| point.0 < before + self.min_interval) {
            self.points.pop();
        }
        self.points.push(point);
    }

    /// Appends a point if the value has changed.
    pub fn set(&mut self, time: Time, number: u32) {
        if self.points.last().is_none_or(|last| last.1 != number) {
            self.push(time, number);
        }
    }

    /// Returns the series as a curve for the timeline.
    pub fn curve(&self, says: Text, of: Option<u32>) -> Curve {
        Curve { says, of, measured: self.points.clone(), theory: Vec::new() }
    }

    /// Returns the points in time order.
    pub fn points(&self) -> &[(Time, u32)] {
        &self.points
    }
}

/// Samples and their histogram. Hashing ignores them.
#[derive(Clone, Debug, Default)]
pub struct Histogram {
    values: Chunks<u64>,
    sum: u64,
    /// The number of samples per bucket. A bucket is a value rounded down to seven significant bits.
    buckets: Map<u64, u64>,
}

impl Hash for Histogram {
    fn hash<H: Hasher>(&self, _: &mut H) {}
}

impl Histogram {
    /// Adds a sample.
    pub fn add(&mut self, value: u64) {
        self.values.push(value);
        self.sum = self.sum.saturating_add(value);
        let dropped = value.max(1).ilog2().saturating_sub(6);
        *self.buckets.entry(value >> dropped << dropped).or_default() += 1;
    }

    /// Returns the number of samples.
    pub fn count(&self) -> u64 {
        self.values.len() as u64
    }

    /// Returns the mean multiplied by `scale`, or `None` if there are no samples.
    pub fn mean(&self, scale: u64) -> Option<u64> {
        self.sum.saturating_mul(scale).checked_div(self.count())
    }

    /// Returns a percentile, which is less than 2% below the exact value.
    pub fn percentile(&self, percent: u64) -> Option<u64> {
        let mut below = 0;
        self.buckets().find_map(|(bucket, count)| {
            below += count;
            (below * 100 >= percent * self.count()).then_some(bucket)
        })
    }

    /// Returns each bucket with its number of samples, in ascending order.
    pub fn buckets(&self) -> impl Iterator<Item = (u64, u64)> {
        self.buckets.iter().map(|(bucket, count)| (*bucket, *count))
    }

    /// Returns all samples.
    pub fn values(&self) -> Vec<u64> {
        self.values.iter().copied().collect()
    }
}

#[cfg(test)]
mod tests {
    use super::{NodeBitSet, TimeSeries};
    use consistory_kernel::ProcessId;

    #[test]
    fn a_set_contains_the_inserted_nodes() {
        let mut set = NodeBitSet::default();
        assert!(set.insert(ProcessId(9_999)) && !set.insert(ProcessId(9_999)) && set.insert(ProcessId(0)));
        assert!(
            set.contains(ProcessId(9_999)) && !set.contains(ProcessId(9_998)) && !set.contains(ProcessId(u16::MAX))
        );
        assert!(set.remove(ProcessId(0)) && !set.remove(ProcessId(0)) && !set.remove(ProcessId(u16::MAX)));
    }

    /// The first and last points are exact, and the points in between stay close together.
    #[test]
    fn a_series_stays_small_and_keeps_its_shape() {
        for step in [1, 7, 1_000] {
            let mut series = TimeSeries::default();
            for number in 0..20_000_u32 {
                series.push(u64::from(number) * step, number);
            }
            let points = series.points();
            assert!((100..=TimeSeries::POINTS).contains(&points.len()), "{}", points.len());
            assert_eq!((points[0], points[points.len() - 1]), ((0, 0), (19_999 * step, 19_999)));
            assert!(points.windows(2).all(|pair| pair[0].0 < pair[1].0 && pair[1].1 - pair[0].1 <= 400));
        }
    }
}
