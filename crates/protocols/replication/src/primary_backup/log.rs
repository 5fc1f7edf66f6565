//! The replicated log. Entries are indexed from 1, and each has a digest of the log up to it.

use consistory_kernel::{Chunks, ProcessId};
use consistory_protocol_api::blocks::applied_log::digest_of;
use consistory_protocol_api::blocks::kv::Op;
use consistory_protocol_api::blocks::raft::log::Command;

/// A primary's term. Epochs are ordered by round and then by node, so no two candidates claim the same one.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(crate) struct Epoch {
    /// Increases with every failover attempt.
    pub round: u32,
    /// The epoch's candidate or primary.
    pub node: ProcessId,
}

impl Epoch {
    /// The epoch before the first entry, lower than all others.
    pub(crate) const NONE: Self = Self { round: 0, node: ProcessId(0) };
    /// The initial epoch on every empty disk, in which the first node is the primary.
    pub(crate) const BOOT: Self = Self { round: 1, node: ProcessId(0) };
}

impl Default for Epoch {
    fn default() -> Self {
        Self::NONE
    }
}

/// The position of an entry, or of the end of a log. The log that ends at the greater position is more advanced: the
/// last entry's epoch is compared first, then the length.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(crate) struct Position {
    /// The epoch of the entry.
    pub epoch: Epoch,
    /// The index, from 1; 0 before the first entry.
    pub index: u32,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(crate) struct LogEntry {
    /// The epoch whose primary appended it.
    pub epoch: Epoch,
    /// A new primary starts with a no-op. Acknowledging that acknowledges all earlier entries.
    pub command: Command,
}

#[derive(Clone, Copy, Debug, Hash)]
struct Slot {
    entry: LogEntry,
    chain: u64,
}

#[derive(Clone, Debug, Default, Hash)]
pub(crate) struct Log {
    slots: Chunks<Slot>,
}

impl Log {
    /// Appends an entry at the next index.
    pub(crate) fn append(&mut self, entry: LogEntry) {
        let chain = digest_of(&(self.prefix_digest(self.last_index()), &entry));
        self.slots.push(Slot { entry, chain });
    }

    /// Removes the entry at `index` and all that follow it.
    pub(crate) fn truncate_from(&mut self, index: u32) {
        self.slots.truncate(index.saturating_sub(1) as usize);
    }

    /// Returns the index of the last entry, or 0 if the log is empty.
    pub(crate) fn last_index(&self) -> u32 {
        u32::try_from(self.slots.len()).unwrap_or(u32::MAX)
    }

    /// Returns the position of the last entry.
    pub(crate) fn last(&self) -> Position {
        self.position(self.last_index())
    }

    /// Returns the position of the entry at `index`, which must not be past the end.
    pub(crate) fn position(&self, index: u32) -> Position {
        Position { epoch: self.epoch(index).unwrap_or(Epoch::NONE), index }
    }

    /// Returns the epoch of the entry at `index`: [`Epoch::NONE`] at index 0, and `None` past the end.
    pub(crate) fn epoch(&self, index: u32) -> Option<Epoch> {
        match index.checked_sub(1) {
            None => Some(Epoch::NONE),
            Some(slot) => self.slots.get(slot as usize).map(|slot| slot.entry.epoch),
        }
    }

    /// Returns the entry at `index`.
    pub(crate) fn entry(&self, index: u32) -> Option<LogEntry> {
        self.slots.get(index.checked_sub(1)? as usize).map(|slot| slot.entry)
    }

    /// Returns the operation of the entry at `index`, or `None` for a no-op and past the end.
    pub(crate) fn op(&self, index: u32) -> Option<Op> {
        self.entry(index)?.command.op()
    }

    /// Returns a digest of the entries up to `index`, or 0 at index 0 and past the end. Equal digests mean equal
    /// prefixes.
    pub(crate) fn prefix_digest(&self, index: u32) -> u64 {
        index.checked_sub(1).and_then(|slot| self.slots.get(slot as usize)).map_or(0, |slot| slot.chain)
    }

    /// Returns at most `limit` entries, starting at `index`.
    pub(crate) fn entries_from(&self, index: u32, limit: u32) -> Vec<LogEntry> {
        if index > self.last_index() {
            return Vec::new();
        }
        let start = index.max(1) as usize - 1;
        self.slots.iter_from(start).take(limit as usize).map(|slot| slot.entry).collect()
    }

    /// Returns the first index of the run of entries that have the same epoch as the entry at `index`.
    pub(crate) fn first_of_epoch_at(&self, index: u32) -> u32 {
        let epoch = self.epoch(index);
        let before = (1..=index).rev().take_while(|earlier| self.epoch(*earlier) == epoch);
        before.last().unwrap_or(index)
    }

    /// Returns the last index at or before `limit` whose entry has the given epoch.
    pub(crate) fn last_of_epoch(&self, epoch: Epoch, limit: u32) -> Option<u32> {
        let candidates = (1..=limit.min(self.last_index())).rev();
        candidates.take_while(|index| self.epoch(*index) >= Some(epoch)).find(|index| self.epoch(*index) == Some(epoch))
    }

    /// Returns whether the entry at `index` is the client's operation with this sequence number.
    pub(crate) fn holds_request(&self, index: u32, client: ProcessId, serial: u32) -> bool {
        self.entry(index).is_some_and(|entry| entry.command.is_request(client, serial))
    }
}

#[cfg(test)]
mod tests {
    use super::{Command, Epoch, Log, LogEntry, Position};
    use consistory_kernel::ProcessId;

    fn epoch(round: u32) -> Epoch {
        Epoch { round, node: ProcessId(0) }
    }

    fn log(rounds: &[u32]) -> Log {
        let mut log = Log::default();
        for round in rounds {
            log.append(LogEntry { epoch: epoch(*round), command: Command::NoOp });
        }
        log
    }

    #[test]
    fn indices_start_at_one() {
        let log = log(&[1, 1, 4]);
        assert_eq!(log.last(), Position { epoch: epoch(4), index: 3 });
        assert_eq!((log.epoch(0), log.epoch(1), log.epoch(4)), (Some(Epoch::NONE), Some(epoch(1)), None));
        assert_eq!(log.entries_from(2, 10).len(), 2);
        assert_eq!(log.entries_from(4, 10).len(), 0);
        assert_eq!(Log::default().last(), Position::default());
    }

    #[test]
    fn the_epoch_of_the_last_entry_counts_before_the_length() {
        assert!(log(&[1, 2]).last() > log(&[1, 1, 1]).last());
        assert!(log(&[1, 1]).last() < log(&[1, 1, 1]).last());
        let (low, high) = (Epoch { round: 2, node: ProcessId(1) }, Epoch { round: 2, node: ProcessId(2) });
        assert!(Epoch::NONE < Epoch::BOOT && Epoch::BOOT < low && low < high && high < epoch(3));
    }

    #[test]
    fn prefix_digests_distinguish_prefixes() {
        let (one, other) = (log(&[1, 1, 4]), log(&[1, 2, 4]));
        assert_eq!(one.prefix_digest(1), other.prefix_digest(1));
        assert_ne!(one.prefix_digest(2), other.prefix_digest(2));
        assert_ne!(one.prefix_digest(3), other.prefix_digest(3), "same entry, different prefix");
    }

    #[test]
    fn runs_of_an_epoch_are_found() {
        let log = log(&[1, 1, 4, 4, 5]);
        assert_eq!(log.first_of_epoch_at(4), 3);
        assert_eq!(log.first_of_epoch_at(2), 1);
        assert_eq!(log.last_of_epoch(epoch(4), 5), Some(4));
        assert_eq!(log.last_of_epoch(epoch(3), 5), None);
        assert_eq!(log.last_of_epoch(epoch(1), 1), Some(1));
    }
}
