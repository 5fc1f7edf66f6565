//! [`Scan`]: the final polls of one node, which read every log from its start.
//!
//! A scan polls its keys in batches. It polls each batch again until a poll returns no new messages.

use std::rc::Rc;

/// The number of keys in one poll. A node may fetch every message separately from a storage service, so a poll of many
/// keys could time out.
const BATCH_KEYS: usize = 10;
/// The maximum number of polls of the same keys. Maelstrom's clients poll five times a second for ten seconds.
const ROUNDS_MAX: u32 = 50;
/// The number of errors and timeouts in a row after which a key is skipped.
const KEY_FAILURES_MAX: u32 = 2;
/// The number of errors and timeouts in a row after which the scan ends.
const FAILURES_MAX: u32 = 5;

/// The state of a scan before one of its polls.
#[derive(Clone, Debug, PartialEq, Hash)]
pub(crate) struct Scan {
    /// The keys that are left.
    pub(super) keys: Rc<[u32]>,
    /// Whether no other scan follows.
    pub(crate) is_last: bool,
    /// Whether a poll has failed. The keys are then polled one by one, because a node may refuse to poll a key whose
    /// sends have all failed.
    has_failed: bool,
    /// Which poll of the current batch this is, from 1.
    round: u32,
    /// The number of consecutive polls that have failed.
    failures: u32,
}

impl Scan {
    pub(crate) fn new(keys: &[u32], is_last: bool) -> Self {
        Self { keys: keys.into(), is_last, has_failed: false, round: 1, failures: 0 }
    }

    /// Returns the keys of the next poll.
    pub(super) fn batch(&self) -> &[u32] {
        let batch_size = if self.has_failed { 1 } else { BATCH_KEYS };
        &self.keys[..self.keys.len().min(batch_size)]
    }

    /// Returns the scan's state after a successful poll, or `None` if the scan is over.
    pub(super) fn after_result(&self, has_messages: bool) -> Option<Self> {
        let same_batch = Self { round: self.round + 1, failures: 0, ..self.clone() };
        if has_messages && self.round < ROUNDS_MAX { Some(same_batch) } else { same_batch.next_batch() }
    }

    /// Returns the scan's state after an error or a timeout, or `None` if the scan is over.
    pub(super) fn after_failure(&self) -> Option<Self> {
        let same_batch = Self { has_failed: true, failures: self.failures + 1, ..self.clone() };
        if same_batch.failures == FAILURES_MAX {
            None
        } else if same_batch.failures >= KEY_FAILURES_MAX {
            same_batch.next_batch()
        } else {
            Some(same_batch)
        }
    }

    /// Moves on to the keys after the current batch. Returns `None` if there are none.
    fn next_batch(&self) -> Option<Self> {
        let rest = &self.keys[self.batch().len()..];
        (!rest.is_empty()).then(|| Self { keys: rest.into(), round: 1, ..*self })
    }
}
