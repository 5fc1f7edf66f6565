//! The replicated log. Entries are numbered from 1, and each stores a digest of the log up to its index.

use crate::blocks::applied_log::digest_of;
use crate::blocks::kv::Op;
use consistory_kernel::{Chunks, ProcessId};
use core::hash::Hash;
use std::rc::Rc;

/// One log entry.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct RaftEntry<C = Command> {
    /// The term in which the leader received the entry.
    pub term: u32,
    /// The command for the state machine.
    pub command: C,
}

/// A command for the state machine.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Command {
    /// The empty entry that a leader appends at the start of its term, to learn which entries are committed (§8).
    NoOp,
    /// A client's operation. `client` and `serial` identify it, so that it is applied only once.
    Client {
        /// The client that sent the request.
        client: ProcessId,
        /// The client's sequence number for the operation.
        serial: u32,
        /// The operation.
        op: Op,
    },
}

impl Command {
    /// Returns whether this is the client's operation with this serial number.
    pub fn is_request(&self, client: ProcessId, serial: u32) -> bool {
        matches!(*self, Self::Client { client: sender, serial: number, .. } if (sender, number) == (client, serial))
    }
}

/// The index and term of an entry. Index 0 with term 0 is the position before the first entry.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub struct Position {
    /// The index, from 1.
    pub index: u32,
    /// The term of the entry at that index.
    pub term: u32,
}

/// The number of entries per stored prefix digest. Each server and its disk hold three copies of the log, so a digest
/// per entry would take twice the memory of the references to the entries.
const DIGEST_STRIDE: usize = 8;

/// Extends the digest of a prefix by the next entry.
fn extend_chain<C: Hash>(chain: u64, entry: &RaftEntry<C>) -> u64 {
    digest_of(&(chain, entry))
}

/// A server's log. Compacted entries are retained only for the property monitor: the protocol reads nothing of them but
/// the term of the last one.
#[derive(Clone, Debug, Hash)]
pub struct Log<C: Clone = Command> {
    /// The entries themselves are shared between all servers and their disks.
    entries: Chunks<Rc<RaftEntry<C>>>,
    /// The digest of each prefix whose length is a positive multiple of [`DIGEST_STRIDE`].
    digests: Chunks<u64>,
    /// The digest of all entries.
    digest: u64,
    /// `lastIncludedIndex`; 0 without a snapshot.
    pub base: u32,
}

impl<C: Clone> Default for Log<C> {
    fn default() -> Self {
        Self { entries: Chunks::default(), digests: Chunks::default(), digest: 0, base: 0 }
    }
}

impl<C: Copy + Hash> Log<C> {
    /// Appends an entry at the next index.
    pub fn append(&mut self, entry: Rc<RaftEntry<C>>) {
        self.digest = extend_chain(self.digest, &entry);
        self.entries.push(entry);
        if self.entries.len().is_multiple_of(DIGEST_STRIDE) {
            self.digests.push(self.digest);
        }
    }

    /// Removes the entry at `index` and all that follow it.
    pub fn truncate_from(&mut self, index: u32) {
        let kept = index.saturating_sub(1).max(self.base).min(self.last_index());
        self.digest = self.chain(kept);
        self.entries.truncate(kept as usize);
        self.digests.truncate(kept as usize / DIGEST_STRIDE);
    }

    /// Returns the index of the last entry, or 0 if the log is empty.
    pub fn last_index(&self) -> u32 {
        u32::try_from(self.entries.len()).unwrap_or(u32::MAX)
    }

    /// Returns the index of the last entry that the snapshot replaces, or 0.
    pub fn snapshot_index(&self) -> u32 {
        self.base
    }

    /// Returns the position of the last entry.
    pub fn last(&self) -> Position {
        let index = self.last_index();
        Position { index, term: self.term(index).unwrap_or(0) }
    }

    /// Returns the term of the entry at `index`: 0 at index 0, and `None` past the end.
    pub fn term(&self, index: u32) -> Option<u32> {
        match index.checked_sub(1) {
            None => Some(0),
            Some(slot) => self.entries.get(slot as usize).map(|entry| entry.term),
        }
    }

    /// Returns the entry at `index`.
    pub fn entry(&self, index: u32) -> Option<RaftEntry<C>> {
        self.entries.get(index.checked_sub(1)? as usize).map(|entry| **entry)
    }

    /// Returns a digest of the entries up to `index`, or 0 at index 0 and past the end. Equal digests mean equal
    /// prefixes.
    pub fn chain(&self, index: u32) -> u64 {
        let length = index as usize;
        if length >= self.entries.len() {
            return if length == self.entries.len() { self.digest } else { 0 };
        }
        let strides = length / DIGEST_STRIDE;
        let rest = length % DIGEST_STRIDE;
        let stored = strides.checked_sub(1).and_then(|last| self.digests.get(last)).map_or(0, |digest| *digest);
        let entries = (length - rest..length).filter_map(|slot| self.entries.get(slot));
        entries.fold(stored, |chain, entry| extend_chain(chain, entry))
    }

    /// Returns up to `limit` entries, starting at `index`.
    ///
    /// # Panics
    /// If `index` is 0 or the entry there has been compacted.
    pub fn entries_from(&self, index: u32, limit: u32) -> Vec<Rc<RaftEntry<C>>> {
        assert!(index > self.base, "a discarded entry cannot be sent");
        if index > self.last_index() {
            return Vec::new();
        }
        let start = index.max(1) as usize - 1;
        self.entries.iter_from(start).take(limit as usize).cloned().collect()
    }

    /// Returns the first index of the run of entries that have the same term as the entry at `index`.
    pub fn first_of_term_at(&self, index: u32) -> u32 {
        let term = self.term(index);
        let before = (self.base.max(1)..=index).rev().take_while(|earlier| self.term(*earlier) == term);
        before.last().unwrap_or(index)
    }

    /// Returns the last index, at or before `limit`, whose entry has the given term.
    pub(crate) fn last_of_term(&self, term: u32, limit: u32) -> Option<u32> {
        let candidates = (self.base.max(1)..=limit.min(self.last_index())).rev();
        candidates.take_while(|index| self.term(*index) >= Some(term)).find(|index| self.term(*index) == Some(term))
    }
}

impl Log {
    /// Returns whether the entry at `index` is the client's operation with this serial number.
    pub fn holds_request(&self, index: u32, client: ProcessId, serial: u32) -> bool {
        self.entry(index).is_some_and(|entry| entry.command.is_request(client, serial))
    }
}

#[cfg(test)]
mod tests {
    use super::{Command, Log, Position, RaftEntry};

    fn log(terms: &[u32]) -> Log {
        let mut log = Log::default();
        for term in terms {
            log.append(RaftEntry { term: *term, command: Command::NoOp }.into());
        }
        log
    }

    #[test]
    fn indices_start_at_one() {
        let log = log(&[1, 1, 4]);
        assert_eq!(log.last(), Position { index: 3, term: 4 });
        assert_eq!((log.term(0), log.term(1), log.term(4)), (Some(0), Some(1), None));
        assert_eq!(log.entries_from(2, 10).len(), 2);
        assert_eq!(log.entries_from(4, 10).len(), 0);
        assert_eq!(<Log>::default().last(), Position::default());
    }

    #[test]
    fn the_digest_distinguishes_prefixes() {
        let one = log(&[1, 1, 4]);
        let other = log(&[1, 2, 4]);
        assert_eq!(one.chain(1), other.chain(1));
        assert_ne!(one.chain(2), other.chain(2));
        assert_ne!(one.chain(3), other.chain(3), "same entry, different prefix");
    }

    #[test]
    fn the_digest_of_a_prefix_does_not_depend_on_later_or_removed_entries() {
        let terms: Vec<u32> = (1..=20).collect();
        let whole = log(&terms);
        for length in 0..=20 {
            let prefix = log(&terms[..length as usize]);
            assert_eq!(whole.chain(length), prefix.chain(length), "length {length}");
            let mut repaired = log(&[&terms[..length as usize], &[99; 9]].concat());
            repaired.truncate_from(length + 1);
            assert_eq!((repaired.chain(length), repaired.chain(length + 1)), (prefix.chain(length), 0));
            for entry in whole.entries_from(length + 1, 20) {
                repaired.append(entry);
            }
            assert!((0..=21).all(|index| repaired.chain(index) == whole.chain(index)), "length {length}");
        }
    }

    #[test]
    fn runs_of_a_term_are_found() {
        let log = log(&[1, 1, 4, 4, 5]);
        assert_eq!(log.first_of_term_at(4), 3);
        assert_eq!(log.first_of_term_at(2), 1);
        assert_eq!(log.last_of_term(4, 5), Some(4));
        assert_eq!(log.last_of_term(3, 5), None);
        assert_eq!(log.last_of_term(1, 1), Some(1));
    }
}
