//! Which acknowledged writes a replicated log still has, and how many were lost: nothing that any node knows.

use consistory_kernel::{Chunks, MonitorReport, Set};
use core::cmp::Ordering;
use core::hash::{Hash, Hasher};

/// The writes that clients were told of and that the latest leader has. It is a count, no part of any state: hashing leaves
/// it out.
#[derive(Clone, Debug, Default)]
pub struct Acknowledged {
    /// By place in the log: where, and the digest of the log up to there.
    kept: Chunks<(u32, u64)>,
    /// Those that are gone: a leader that comes back may acknowledge them once more.
    lost: Set<(u32, u64)>,
}

impl Hash for Acknowledged {
    fn hash<H: Hasher>(&self, _: &mut H) {}
}

impl Acknowledged {
    /// How many were lost so far.
    pub fn lost(&self) -> u64 {
        self.lost.len() as u64
    }

    /// A leader acknowledges the write at a place of its log, which is `chain` up to there.
    pub fn acknowledge(&mut self, place: u32, chain: u64, ruling: &mut MonitorReport) {
        let is_next = self.kept.last().is_none_or(|(last, _)| *last < place);
        if is_next {
            self.kept.push((place, chain));
        } else if self.at(place) != Some(chain) {
            // A later leader has acknowledged something else there.
            self.lose((place, chain), ruling);
        }
    }

    /// A later leader has a log with these digests: what it lacks is lost. As each digest is of all that comes before, that
    /// is everything from some place on.
    pub fn compare(&mut self, chain: impl Fn(u32) -> u64, ruling: &mut MonitorReport) {
        while let Some(write) = self.kept.last().copied().filter(|(place, of)| chain(*place) != *of) {
            self.kept.truncate(self.kept.len() - 1);
            self.lose(write, ruling);
        }
    }

    /// A leader applies what is chosen for a place, whatever it has elsewhere: `digest` is of that alone. Who was told of
    /// another write there was told in vain.
    pub fn choose(&mut self, place: u32, digest: u64, is_write: bool, ruling: &mut MonitorReport) {
        match self.at(place) {
            Some(known) if known != digest => self.lose((place, known), ruling),
            None if is_write && self.kept.last().is_none_or(|(last, _)| *last < place) => {
                self.kept.push((place, digest));
            }
            Some(_) | None => {}
        }
    }

    /// What is known of a place; halving finds it.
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
        // The later leader acknowledges the first again, and something of its own; the earlier one does not know of it.
        writes.acknowledge(1, 10, &mut ruling);
        writes.acknowledge(2, 21, &mut ruling);
        assert_eq!(writes.lost(), 2);
        writes.acknowledge(2, 22, &mut ruling);
        assert_eq!(writes.lost(), 3);
        // What it has acknowledged before is lost only once.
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
        // Another leader has nothing there.
        writes.choose(4, 1, false, &mut ruling);
        writes.choose(4, 1, false, &mut ruling);
        assert_eq!(writes.lost(), 1);
    }
}
