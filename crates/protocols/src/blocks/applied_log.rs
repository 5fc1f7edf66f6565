//! Monitor state for checking a replicated log as one consensus instance per index: the requests that clients made, and
//! the entries that each node applied.

use consistory_kernel::{Chunks, Digest, Map, ProcessId};
use core::hash::{Hash, Hasher};

/// A value that hashing ignores, because it is not protocol state. Nodes use it for data that serves only the monitor
/// or saves messages.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Aside<T>(pub T);

impl<T> Hash for Aside<T> {
    fn hash<H: Hasher>(&self, _: &mut H) {}
}

/// A client request that a node has received.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Heard<Op> {
    /// The client.
    pub client: ProcessId,
    /// The operation's sequence number at the client, from 1.
    pub serial: u32,
    /// The operation.
    pub op: Op,
}

/// The client requests that any node has received.
#[derive(Clone, Debug, Default, Hash)]
pub struct Asked {
    /// The digest of each operation, indexed by client and then by sequence number. 0 if no node has received it.
    of: Vec<Chunks<u64>>,
}

impl Asked {
    /// Records a request.
    pub fn hear<Op: Hash>(&mut self, heard: &Heard<Op>) {
        let (place, serial) = (heard.client.index(), heard.serial as usize);
        if self.of.len() <= place {
            self.of.resize(place + 1, Chunks::default());
        }
        let asked = &mut self.of[place];
        while asked.len() < serial {
            asked.push(0);
        }
        if let Some(known) = serial.checked_sub(1).and_then(|place| asked.get_mut(place)) {
            *known = digest_of(&heard.op);
        }
    }

    /// Returns whether exactly this request was recorded.
    pub fn has<Op: Hash>(&self, heard: &Heard<Op>) -> bool {
        let asked = self.of.get(heard.client.index());
        let known = asked.zip(heard.serial.checked_sub(1)).and_then(|(asked, place)| asked.get(place as usize));
        known == Some(&digest_of(&heard.op))
    }
}

fn digest_of<Op: Hash>(op: &Op) -> u64 {
    let mut digest = Digest::default();
    op.hash(&mut digest);
    digest.value()
}

/// What was applied at each log index, as the digest of the log up to that index.
#[derive(Clone, Debug, Default, Hash)]
pub struct Applied {
    /// The first digest applied at each index.
    first: Chunks<u64>,
    /// The digests that differ from the first, by node and index.
    others: Map<(ProcessId, u32), u64>,
    /// The highest index that each node has ever applied, across restarts.
    reached: Vec<u32>,
}

/// How an applied entry differs from those applied earlier at the same index.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Difference {
    /// The digest that was applied first, if it is different.
    pub from_first: Option<u64>,
    /// Whether the same node applied something different earlier.
    pub from_itself: bool,
}

impl Applied {
    /// Records that node `id` applied the entry at `index` (from 1). `digest` covers its log up to that index.
    pub fn apply(&mut self, id: ProcessId, place: u32, chain: u64) -> Difference {
        if self.reached.len() <= id.index() {
            self.reached.resize(id.index() + 1, 0);
        }
        let has_been = place <= self.reached[id.index()];
        self.reached[id.index()] = self.reached[id.index()].max(place);
        let Some(first) = self.first.get(place as usize - 1).copied() else {
            if place as usize == self.first.len() + 1 {
                self.first.push(chain);
            }
            return Difference::default();
        };
        let own = self.others.get(&(id, place)).copied().unwrap_or(first);
        if first != chain && !has_been {
            self.others.insert((id, place), chain);
        }
        Difference { from_first: (first != chain).then_some(first), from_itself: has_been && own != chain }
    }
}

#[cfg(test)]
mod tests {
    use super::{Applied, Asked, Difference, Heard};
    use consistory_kernel::ProcessId;

    const SAME: Difference = Difference { from_first: None, from_itself: false };

    #[test]
    fn what_others_applied_differs_and_what_one_itself_applied() {
        let (one, two) = (ProcessId(0), ProcessId(1));
        let mut applied = Applied::default();
        assert_eq!(applied.apply(one, 1, 7), SAME);
        assert_eq!(applied.apply(two, 1, 7), SAME);
        assert_eq!(applied.apply(one, 2, 8), SAME);
        // The second node diverges, and applies the same entries again after a restart.
        let other = Difference { from_first: Some(8), from_itself: false };
        assert_eq!(applied.apply(two, 2, 9), other);
        assert_eq!(applied.apply(two, 1, 7), SAME);
        assert_eq!(applied.apply(two, 2, 9), other);
        // Each node then contradicts its own earlier entry.
        assert_eq!(applied.apply(two, 2, 8), Difference { from_first: None, from_itself: true });
        assert_eq!(applied.apply(one, 2, 9), Difference { from_first: Some(8), from_itself: true });
    }

    #[test]
    fn only_what_a_client_asked_is_known_under_its_number() {
        let heard = |client, serial, op: &'static str| Heard { client: ProcessId(client), serial, op };
        let mut asked = Asked::default();
        asked.hear(&heard(5, 2, "b"));
        assert!(asked.has(&heard(5, 2, "b")));
        for other in [heard(5, 2, "c"), heard(5, 1, "b"), heard(5, 3, "b"), heard(4, 2, "b"), heard(5, 0, "b")] {
            assert!(!asked.has(&other), "{other:?}");
        }
    }
}
