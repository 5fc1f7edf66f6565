//! What monitors keep of a run to draw and count it: who belongs to a set, and how a number has grown.

use consistory_kernel::{Chunks, Map, ProcessId, Time};
use consistory_scene::{Curve, Text};
use core::hash::{Hash, Hasher};

/// A set of nodes, however many there are.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Members {
    words: Vec<u64>,
}

impl Members {
    /// Adds a node; `false` where it was there.
    pub fn insert(&mut self, node: ProcessId) -> bool {
        let (word, bit) = place(node);
        if self.words.len() <= word {
            self.words.resize(word + 1, 0);
        }
        let is_new = self.words[word] & bit == 0;
        self.words[word] |= bit;
        is_new
    }

    /// Takes a node out; `false` where it was not there.
    pub fn remove(&mut self, node: ProcessId) -> bool {
        let (word, bit) = place(node);
        let Some(word) = self.words.get_mut(word).filter(|word| **word & bit != 0) else { return false };
        *word &= !bit;
        true
    }

    /// Whether a node is in it.
    pub fn contains(&self, node: ProcessId) -> bool {
        let (word, bit) = place(node);
        self.words.get(word).is_some_and(|word| word & bit != 0)
    }
}

fn place(node: ProcessId) -> (usize, u64) {
    (node.index() / 64, 1 << (node.index() % 64))
}

/// How a number has changed over time: at most [`Series::POINTS`] points, which thin out as the run grows. It is no part of a
/// state, and so no hash has it.
#[derive(Clone, Debug, Default)]
pub struct Series {
    points: Vec<(Time, u32)>,
    /// Points are at least that far apart.
    apart: Time,
}

impl Hash for Series {
    fn hash<H: Hasher>(&self, _: &mut H) {}
}

impl Series {
    /// A series has at most so many points.
    pub const POINTS: usize = 512;

    /// The number from that time on; times never go back.
    pub fn push(&mut self, time: Time, number: u32) {
        self.add((time, number));
        if self.points.len() > Self::POINTS {
            self.apart = (time - self.points[0].0) / (Self::POINTS as u64 / 2) + 1;
            for point in core::mem::take(&mut self.points) {
                self.add(point);
            }
        }
    }

    /// The last point is always the last number, and moves on as long as it is near the one before it.
    fn add(&mut self, point: (Time, u32)) {
        let before = self.points.len().checked_sub(2).map(|place| self.points[place].0);
        if before.is_some_and(|before| point.0 < before + self.apart) {
            self.points.pop();
        }
        self.points.push(point);
    }

    /// The same, unless it has not changed.
    pub fn set(&mut self, time: Time, number: u32) {
        if self.points.last().is_none_or(|last| last.1 != number) {
            self.push(time, number);
        }
    }

    /// It is drawn above the timeline, under these words.
    pub fn curve(&self, says: Text, of: Option<u32>) -> Curve {
        Curve { says, of, measured: self.points.clone(), theory: Vec::new() }
    }

    /// The points, in order of time.
    pub fn points(&self) -> &[(Time, u32)] {
        &self.points
    }
}

/// Values that were measured. No hash has them.
#[derive(Clone, Debug, Default)]
pub struct Tally {
    values: Chunks<u64>,
    sum: u64,
    /// How many there are of each size, rounded down to seven bits.
    sizes: Map<u64, u64>,
}

impl Hash for Tally {
    fn hash<H: Hasher>(&self, _: &mut H) {}
}

impl Tally {
    /// One more.
    pub fn add(&mut self, value: u64) {
        self.values.push(value);
        self.sum = self.sum.saturating_add(value);
        let dropped = value.max(1).ilog2().saturating_sub(6);
        *self.sizes.entry(value >> dropped << dropped).or_default() += 1;
    }

    /// How many there are.
    pub fn count(&self) -> u64 {
        self.values.len() as u64
    }

    /// Their mean, times a scale.
    pub fn mean(&self, scale: u64) -> Option<u64> {
        self.sum.saturating_mul(scale).checked_div(self.count())
    }

    /// The value that so many percent do not exceed; less than 2 % too small.
    pub fn percentile(&self, percent: u64) -> Option<u64> {
        let mut below = 0;
        self.sizes()
            .find(|(_, count)| {
                below += count;
                below * 100 >= percent * self.count()
            })
            .map(|(size, _)| size)
    }

    /// How many there are of each size, from the smallest.
    pub fn sizes(&self) -> impl Iterator<Item = (u64, u64)> {
        self.sizes.iter().map(|(size, count)| (*size, *count))
    }

    /// All of them, for a metric.
    pub fn values(&self) -> Vec<u64> {
        self.values.iter().copied().collect()
    }
}

#[cfg(test)]
mod tests {
    use super::{Members, Series};
    use consistory_kernel::ProcessId;

    #[test]
    fn a_set_has_what_was_put_in() {
        let mut set = Members::default();
        assert!(set.insert(ProcessId(9_999)) && !set.insert(ProcessId(9_999)) && set.insert(ProcessId(0)));
        assert!(
            set.contains(ProcessId(9_999)) && !set.contains(ProcessId(9_998)) && !set.contains(ProcessId(u16::MAX))
        );
        assert!(set.remove(ProcessId(0)) && !set.remove(ProcessId(0)) && !set.remove(ProcessId(u16::MAX)));
    }

    /// Whatever comes, the first and the last point are exact, and every number in between is near in time.
    #[test]
    fn a_series_stays_small_and_keeps_its_shape() {
        for step in [1, 7, 1_000] {
            let mut series = Series::default();
            for number in 0..20_000_u32 {
                series.push(u64::from(number) * step, number);
            }
            let points = series.points();
            assert!((100..=Series::POINTS).contains(&points.len()), "{}", points.len());
            assert_eq!((points[0], points[points.len() - 1]), ((0, 0), (19_999 * step, 19_999)));
            assert!(points.windows(2).all(|pair| pair[0].0 < pair[1].0 && pair[1].1 - pair[0].1 <= 400));
        }
    }
}
