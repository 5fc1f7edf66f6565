//! Generates random transactions and `kafka` operations. As in Jepsen, their keys are drawn from a pool. After a few
//! writes, a key leaves the pool and a new key takes its place.
//!
//! A `kafka` client polls only the keys that are assigned to it. From time to time it gets a new assignment.

use super::random::Random;
use crate::contract::{Access, LogOp, Transaction, Workload};
use crate::options::{KeyLimits, Options, SECOND};
use consistory_kernel::Time;
use std::collections::{BTreeMap, BTreeSet};

/// The intended time between two assignments of keys. It is converted into a number of operations, which is then
/// clamped to the two bounds below.
const ASSIGNMENT_INTERVAL: Time = SECOND / 2;
/// Jepsen always uses this number. With few requests per second, that would leave a short run with hardly any
/// assignments, so smaller numbers are allowed here.
const OPERATIONS_PER_ASSIGNMENT_MAX: u16 = 64;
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
        let tails = std::iter::repeat_with(|| random.below(2)).take_while(|toss| *toss == 0).count();
        // Wrap around if there were more tails than keys.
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

/// Which keys each client polls.
pub(super) struct Assignments {
    by_client: BTreeMap<u16, Vec<u32>>,
    /// The keys with recent writes. From time to time they are all assigned to a client, and the set is emptied.
    recently_written: BTreeSet<u32>,
    operations_per_assignment: u16,
}

impl Assignments {
    pub(super) fn new(options: &Options) -> Self {
        let time_between_requests = options.gap.unwrap_or(SECOND);
        let operations = u16::try_from(ASSIGNMENT_INTERVAL / time_between_requests).unwrap_or(u16::MAX);
        Self {
            by_client: BTreeMap::new(),
            recently_written: BTreeSet::new(),
            operations_per_assignment: operations.clamp(OPERATIONS_PER_ASSIGNMENT_MIN, OPERATIONS_PER_ASSIGNMENT_MAX),
        }
    }

    pub(super) fn send(&mut self, pool: &mut Pool, random: &mut Random) -> LogOp {
        // The n-th message of a key is the number n.
        let Key { name: key, writes: message } = pool.draw_key_to_write(random);
        self.recently_written.insert(key);
        LogOp::Send { key, message }
    }

    /// Returns a client's next operation as a consumer. That is usually a poll of the client's assigned keys.
    /// Occasionally the client gets a new assignment instead, and asks for the committed offsets of its new keys.
    pub(super) fn consume(&mut self, client: u16, pool: &Pool, random: &mut Random) -> LogOp {
        let keys = self.by_client.entry(client).or_default();
        // Only half of all operations are consumer operations. The other half are sends.
        let consumes_per_assignment = self.operations_per_assignment / 2;
        // A client without keys always gets an assignment. Otherwise the chance is 1 in `consumes_per_assignment`.
        let gets_new_assignment = keys.is_empty() || random.below(consumes_per_assignment) == 0;
        if !gets_new_assignment {
            return LogOp::Consume(keys.clone());
        }
        let mut assigned = BTreeSet::from([pool.draw_key_to_read(random)]);
        // One assignment in three also includes all keys with recent writes.
        if random.below(3) == 0 {
            assigned.append(&mut self.recently_written);
        }
        *keys = assigned.into_iter().collect();
        LogOp::ListCommitted(keys.clone())
    }
}
