//! Counts the acknowledged writes that a replicated log has lost. For monitors: no node has this information.

use consistory_kernel::{Chunks, MonitorReport, Set};
use core::cmp::Ordering;
use core::hash::{Hash, Hasher};

/// The writes that were acknowledged to clients. This is a statistic rather than protocol state, so hashing ignores it.
#[derive(Clone, Debug, Default)]
pub struct Acknowledged {
    /// The writes that the latest leader has, sorted: each one's log index and the digest of the log up to it.
    kept: Chunks<(u32, u64)>,
    /// The lost writes. A set, because a returning leader may acknowledge them again.
    lost: Set<(u32, u64)>,
}

impl Hash for Acknowledged {
    fn hash<H: Hasher>(&self, _: &mut H) {}
}

impl Acknowledged {
    /// Returns the number of writes lost so far.
    pub fn lost(&self) -> u64 {
        self.lost.len() as u64
    }

    /// Records that a leader acknowledged the write at `index`. `digest` covers its log up to that index.
    pub fn acknowledge(&mut self, place: u32, chain: u64, ruling: &mut MonitorReport) {
        let is_next = self.kept.last().is_none_or(|(last, _)| *last < place);
        if is_next {
            self.kept.push((place, chain));
        } else if self.at(place) != Some(chain) {
            // A later leader has acknowledged a different write at this index.
            self.lose((place, chain), ruling);
        }
    }

    /// Marks the writes that a later leader lacks as lost. `digest_at` returns the digest of its log up to an index, so
    /// the lost writes are a suffix.
    pub fn compare(&mut self, chain: impl Fn(u32) -> u64, ruling: &mut MonitorReport) {
        while let Some(write) = self.kept.last().copied().filter(|(place, of)| chain(*place) != *of) {
            self.kept.truncate(self.kept.len() - 1);
            self.lose(write, ruling);
        }
    }

    /// Records that a leader applied the value chosen for `index`. Here `digest` covers only that value. A different
    /// write acknowledged at the same index is lost.
    pub fn choose(&mut self, place: u32, digest: u64, is_write: bool, ruling: &mut MonitorReport) {
        match self.at(place) {
            Some(known) if known != digest => self.lose((place, known), ruling),
            None if is_write && self.kept.last().is_none_or(|(last, _)| *last < place) => {
                self.kept.push((place, digest));
            }
            Some(_) | None => {}
        }
    }

    /// Returns the digest recorded for `index`, by binary search.
    fn at(&self, place: u32) -> Option<u64> {
        let (mut low, mut high) = (0, self.kept.len());
        while low < high {
            let middle = low.midpoint(high);
            let (known, digest) = *self.kept.get(middle)?;
            match known.cmp(&place) {
                Ordering::Less => low = middle + 1,
                Ordering::Greater => high = middle,
                Ordering::Equal => return Some(digest),
            }
        }
        None
    }

    fn lose(&mut self, write: (u32, u64), ruling: &mut MonitorReport) {
        ruling.lose_writes(u32::from(self.lost.insert(write)));
    }
}

#[cfg(test)]
mod tests {
    use super::Acknowledged;
    use consistory_kernel::MonitorReport;

    #[test]
    fn what_a_later_leader_lacks_is_lost_once() {
        let (mut writes, mut ruling) = (Acknowledged::default(), MonitorReport::default());
        for place in [1, 2, 4] {
            writes.acknowledge(place, u64::from(place) * 10, &mut ruling);
        }
        writes.compare(|place| u64::from(place) * 10, &mut ruling);
        assert_eq!(writes.lost(), 0);
        let shorter = |place: u32| if place == 1 { 10 } else { 0 };
        writes.compare(shorter, &mut ruling);
        writes.compare(shorter, &mut ruling);
        assert_eq!(writes.lost(), 2);
        // The new leader acknowledges the first write again, and one of its own that the old leader does not know.
        writes.acknowledge(1, 10, &mut ruling);
        writes.acknowledge(2, 21, &mut ruling);
        assert_eq!(writes.lost(), 2);
        writes.acknowledge(2, 22, &mut ruling);
        assert_eq!(writes.lost(), 3);
        // A write that is already lost is not counted again.
        writes.acknowledge(2, 20, &mut ruling);
        assert_eq!(writes.lost(), 3);
    }

    #[test]
    fn what_is_chosen_twice_is_lost_to_one_of_them() {
        let (mut writes, mut ruling) = (Acknowledged::default(), MonitorReport::default());
        for (place, digest, is_write) in [(1, 7, true), (2, 8, false), (4, 9, true), (1, 7, true), (2, 5, true)] {
            writes.choose(place, digest, is_write, &mut ruling);
        }
        assert_eq!(writes.lost(), 0);
        // Another leader chooses a no-op for the index.
        writes.choose(4, 1, false, &mut ruling);
        writes.choose(4, 1, false, &mut ruling);
        assert_eq!(writes.lost(), 1);
    }
}
