//! Sends a round of messages one at a time, so that a crash can fall between them.

use consistory_kernel::ProcessId;
use std::collections::VecDeque;

/// A queue of unsent messages, lost in a crash.
///
/// A simulator step is atomic, but a real coordinator can crash after sending to only some of its participants.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(crate) struct Outbox<M> {
    waiting: VecDeque<(ProcessId, M)>,
}

impl<M> Default for Outbox<M> {
    fn default() -> Self {
        Self { waiting: VecDeque::new() }
    }
}

impl<M> Outbox<M> {
    /// Queues a message. Returns whether the queue was empty, in which case the caller must arm the send timer.
    pub(crate) fn push(&mut self, to: ProcessId, message: M) -> bool {
        self.waiting.push_back((to, message));
        self.waiting.len() == 1
    }

    /// Removes and returns the next message to send.
    pub(crate) fn pop(&mut self) -> Option<(ProcessId, M)> {
        self.waiting.pop_front()
    }

    pub(crate) fn is_empty(&self) -> bool {
        self.waiting.is_empty()
    }
}
