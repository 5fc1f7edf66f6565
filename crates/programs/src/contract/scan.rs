//! [`Scan`]: the final polls of one node, which read every log from its start.

use std::rc::Rc;

/// The number of keys in one poll. A node that reads each message from a service must not time out.
const BATCH_KEYS: usize = 10;
/// How often the same keys are polled. Maelstrom's clients poll five times a second for ten seconds.
const ROUNDS_MAX: u32 = 50;
/// The number of errors and timeouts in a row after which a key is skipped.
const KEY_FAILURES_MAX: u32 = 2;
/// The number of errors and timeouts in a row after which the scan ends.
const FAILURES_MAX: u32 = 5;

/// The state before one poll.
#[derive(Clone, Debug, PartialEq, Hash)]
pub(crate) struct Scan {
    /// The keys that are left.
    pub(super) keys: Rc<[u32]>,
    /// Whether no other scan follows.
    pub(crate) is_last: bool,
    /// After an error the keys are polled one by one, because a node may refuse one whose sends have all failed.
    has_failed: bool,
    round: u32,
    failures: u32,
}

impl Scan {
    pub(crate) fn new(keys: &[u32], is_last: bool) -> Self {
        Self { keys: keys.into(), is_last, has_failed: false, round: 1, failures: 0 }
    }

    /// Returns the keys of the poll.
    pub(super) fn batch(&self) -> &[u32] {
        &self.keys[..self.keys.len().min(if self.has_failed { 1 } else { BATCH_KEYS })]
    }

    pub(super) fn after_result(&self, has_messages: bool) -> Option<Self> {
        let repeated = Self { round: self.round + 1, failures: 0, ..self.clone() };
        if has_messages && self.round < ROUNDS_MAX { Some(repeated) } else { repeated.next_batch() }
    }

    pub(super) fn after_failure(&self) -> Option<Self> {
        let repeated = Self { has_failed: true, failures: self.failures + 1, ..self.clone() };
        match repeated.failures {
            FAILURES_MAX => None,
            KEY_FAILURES_MAX.. => repeated.next_batch(),
            _ => Some(repeated),
        }
    }

    fn next_batch(&self) -> Option<Self> {
        let rest = &self.keys[self.batch().len()..];
        (!rest.is_empty()).then(|| Self { keys: rest.into(), round: 1, ..*self })
    }
}
