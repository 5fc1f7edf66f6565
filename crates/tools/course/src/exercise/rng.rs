//! Random draws that are the same on every platform and in every release.
//!
//! Quiz links depend on the order of a generator's draws, and on the order of the lists that it draws from.

use consistory_kernel::{Chooser, Purpose};

/// The number of draws after which [`Rng::retry`] gives up.
const TRIES_MAX: usize = 2_000;

/// The kernel's PCG generator, whose output share links already depend on.
pub(super) struct Rng(Chooser);

impl Rng {
    /// Creates the generator of a topic. Topics that share a seed draw unrelated numbers.
    pub(super) fn new(topic: &str, seed: u64) -> Self {
        const FNV_PRIME: u64 = 0x100_0000_01b3;
        Self(Chooser::seeded(topic.bytes().fold(seed, |seed, byte| (seed ^ u64::from(byte)).wrapping_mul(FNV_PRIME))))
    }

    /// Returns a number in `low..=high`.
    pub(super) fn between(&mut self, low: u64, high: u64) -> u64 {
        self.0.range(Purpose::Protocol, low, high)
    }

    /// Returns a count or an index in `low..=high`.
    pub(super) fn count(&mut self, low: usize, high: usize) -> usize {
        usize::try_from(self.between(low as u64, high as u64)).unwrap_or(low)
    }

    /// Returns `true` with a probability in percent.
    pub(super) fn percent(&mut self, percent: u64) -> bool {
        self.between(0, 99) < percent
    }

    pub(super) fn shuffled<T>(&mut self, items: impl IntoIterator<Item = T>) -> Vec<T> {
        let mut items: Vec<T> = items.into_iter().collect();
        for last in (1..items.len()).rev() {
            items.swap(last, self.count(0, last));
        }
        items
    }

    /// Returns `count` of the items, or all if there are fewer, in ascending order.
    pub(super) fn subset<T: Ord>(&mut self, items: impl IntoIterator<Item = T>, count: usize) -> Vec<T> {
        let mut items = self.shuffled(items);
        items.truncate(count);
        items.sort();
        items
    }

    /// Returns one of the items, or `None` if there are none.
    pub(super) fn pick<T>(&mut self, items: impl IntoIterator<Item = T>) -> Option<T> {
        let mut items: Vec<T> = items.into_iter().collect();
        let last = items.len().checked_sub(1)?;
        Some(items.swap_remove(self.count(0, last)))
    }

    /// Repeats a draw until it succeeds, a bounded number of times.
    pub(super) fn retry<T>(&mut self, mut draw: impl FnMut(&mut Self) -> Option<T>) -> Option<T> {
        (0..TRIES_MAX).find_map(|_| draw(self))
    }
}

/// Returns `None` unless the condition holds, so that `?` discards a draw.
pub(super) fn require(condition: bool) -> Option<()> {
    condition.then_some(())
}
