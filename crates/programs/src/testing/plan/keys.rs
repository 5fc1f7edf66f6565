//! Draws transactions and the operations of `kafka` as Jepsen does: from a pool of keys, each of which is replaced by a
//! new key after a few writes.
//!
//! A `kafka` client polls only the keys that are assigned to it. From time to time it gets a new assignment.

use super::random::Random;
use crate::contract::{Access, LogOp, Transaction, Workload};
use crate::options::{KeyLimits, Options, SECOND};
use consistory_kernel::Time;
use std::collections::{BTreeMap, BTreeSet};

/// Jepsen assigns new keys to a client once in this many operations.
const OPERATIONS_PER_ASSIGNMENT_MAX: u16 = 64;
/// The intended time between two assignments. If requests are rare, Jepsen's frequency would give a short run hardly
/// any assignments, so the number of operations per assignment is lowered to match this time.
const ASSIGNMENT_INTERVAL: Time = SECOND / 2;
/// The number of operations per assignment is never lowered below this.
const OPERATIONS_PER_ASSIGNMENT_MIN: u16 = 8;

/// The keys in use.
pub(super) struct Pool {
    limits: KeyLimits,
    /// Each key is drawn twice as often as the next one.
    active: Vec<Key>,
    next_key: u32,
}

#[derive(Clone, Copy)]
struct Key {
    name: u32,
    /// The number of writes to the key. The values count from 1, so this is also the last value written.
    writes: u32,
}

impl Pool {
    pub(super) fn new(limits: KeyLimits) -> Self {
        Self { limits, active: (0..limits.count).map(|name| Key { name, writes: 0 }).collect(), next_key: limits.count }
    }

    /// Draws the index of a key from a geometric distribution, by counting coin tosses.
    fn draw_index(&self, random: &mut Random) -> usize {
        let mut tails = 0;
        while random.below(2) == 0 {
            tails += 1;
        }
        tails % self.active.len()
    }

    fn draw_key_to_read(&self, random: &mut Random) -> u32 {
        self.active[self.draw_index(random)].name
    }

    /// Draws a key and counts a write to it. A key that has had all its writes is first replaced by a new one.
    fn draw_key_to_write(&mut self, random: &mut Random) -> Key {
        let index = self.draw_index(random);
        let key = &mut self.active[index];
        if key.writes == self.limits.writes {
            *key = Key { name: self.next_key, writes: 0 };
            self.next_key += 1;
        }
        key.writes += 1;
        *key
    }

    pub(super) fn transaction(&mut self, workload: Workload, random: &mut Random) -> Transaction {
        let length = 1 + random.below(self.limits.transaction_length);
        let access = |_| {
            if random.below(2) == 0 {
                return Access::Read { key: self.draw_key_to_read(random) };
            }
            // The n-th write to a key writes the value n.
            let Key { name: key, writes: value } = self.draw_key_to_write(random);
            if workload == Workload::TxnListAppend {
                Access::Append { key, value }
            } else {
                Access::Write { key, value }
            }
        };
        Transaction::new((0..length).map(access).collect())
    }
}

/// Which logs each client polls.
pub(super) struct Assignments {
    by_client: BTreeMap<u16, Vec<u32>>,
    /// The keys with recent writes. From time to time they are all assigned to a client, and the set is emptied.
    unread: BTreeSet<u32>,
    operations_per_assignment: u16,
}

impl Assignments {
    pub(super) fn new(options: &Options) -> Self {
        let time_between_requests = options.gap.unwrap_or(SECOND);
        let operations = u16::try_from(ASSIGNMENT_INTERVAL / time_between_requests).unwrap_or(u16::MAX);
        Self {
            by_client: BTreeMap::new(),
            unread: BTreeSet::new(),
            operations_per_assignment: operations.clamp(OPERATIONS_PER_ASSIGNMENT_MIN, OPERATIONS_PER_ASSIGNMENT_MAX),
        }
    }

    pub(super) fn send(&mut self, pool: &mut Pool, random: &mut Random) -> LogOp {
        // The n-th message of a key is the number n.
        let Key { name: key, writes: message } = pool.draw_key_to_write(random);
        self.unread.insert(key);
        LogOp::Send { key, message }
    }

    /// Returns a client's next operation as a consumer. That is usually a poll of the client's assigned keys.
    /// Occasionally the client gets a new assignment instead, and asks for the committed offsets of its new keys.
    pub(super) fn consume(&mut self, client: u16, pool: &Pool, random: &mut Random) -> LogOp {
        let keys = self.by_client.entry(client).or_default();
        // Half of all operations are sends, which never get here.
        let calls_per_assignment = self.operations_per_assignment / 2;
        let keeps_assignment = !keys.is_empty() && random.below(calls_per_assignment) > 0;
        if keeps_assignment {
            return LogOp::Consume(keys.clone());
        }
        let mut assigned = BTreeSet::from([pool.draw_key_to_read(random)]);
        // One assignment in three also includes all keys with recent writes.
        if random.below(3) == 0 {
            assigned.append(&mut self.unread);
        }
        *keys = assigned.into_iter().collect();
        LogOp::ListCommitted(keys.clone())
    }
}
