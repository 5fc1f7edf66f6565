//! Both directions between two nodes, made reliable and ordered by numbers, acknowledgements and repetition.

use super::node::Message;
use consistory_kernel::Map;

/// Messages that are repeated at once.
const REPEATED_MAX: usize = 16;

/// One end.
#[derive(Clone, Debug, Default, Hash)]
pub(super) struct Channel {
    sent: u32,
    pub(super) unacknowledged: Map<u32, Message>,
    /// How many had been sent when it was last asked what is overdue.
    old: u32,
    /// How many have arrived without a gap.
    pub(super) received: u32,
    /// Those behind a gap; none for what was handed on nevertheless.
    early: Map<u32, Option<Message>>,
}

impl Channel {
    /// Gives a message its number, and keeps it.
    pub(super) fn post(&mut self, numbered: impl FnOnce(u32) -> Message) -> Message {
        self.sent += 1;
        *self.unacknowledged.entry(self.sent).or_insert(numbered(self.sent))
    }

    /// What is to be handed on now that a message has arrived.
    pub(super) fn receive(&mut self, message: Message, in_order: bool) -> Vec<Message> {
        let (number, mut due) = (message.number(), Vec::new());
        if number > self.received && !self.early.contains_key(&number) {
            self.early.insert(number, in_order.then_some(message));
            due.extend((!in_order).then_some(message));
        }
        while let Some(next) = self.early.remove(&(self.received + 1)) {
            self.received += 1;
            due.extend(next);
        }
        due
    }

    /// What has been without an acknowledgement since the last call.
    pub(super) fn overdue(&mut self) -> impl Iterator<Item = Message> {
        let old = core::mem::replace(&mut self.old, self.sent);
        self.unacknowledged.range(..=old).map(|(_, message)| *message).take(REPEATED_MAX)
    }
}
