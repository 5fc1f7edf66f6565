//! Describes for screen readers the parts of a figure other than the nodes: the sides of a network partition, and the
//! messages in flight.

use crate::{Arg, Delivery, Fate, Loss, Message, Scene, Text, sort, text};
use consistory_kernel::ProcessId;

/// The greatest number of messages that are listed one by one.
const LISTED_MAX: usize = 24;

impl Scene {
    /// Returns a line for each side of the partition, and one for the clients that are on no side.
    pub(crate) fn describe_sides(&self) -> Vec<Text> {
        let sides = self.sides();
        let name_list = |ids: &[ProcessId]| {
            let names: Vec<&str> = ids.iter().filter_map(|id| self.name(*id).map(String::as_str)).collect();
            Arg::Plain(names.join(", "))
        };
        let describe_side = |(number, ids): (i64, &Vec<_>)| text!("figure.side", number, members = name_list(ids));
        let mut lines: Vec<Text> = (1..).zip(&sides).map(describe_side).collect();
        let on_no_side: Vec<_> = self.client_ids().filter(|id| sides.iter().all(|side| !side.contains(id))).collect();
        if !sides.is_empty() && !on_no_side.is_empty() {
            lines.push(text!("figure.no-side", members = name_list(&on_no_side)));
        }
        lines
    }
}

impl Message {
    /// Returns a line for each message in flight. The line says what the message is and what will become of it. If
    /// there are too many messages, routine messages are left out first, and a final line says how many were left out.
    pub fn describe_all(messages: &[Self]) -> Vec<Text> {
        let mut pending: Vec<&Self> = messages.iter().filter(|message| message.delivery == Delivery::Pending).collect();
        // Move the routine messages to the end: `false` sorts before `true`.
        sort::by_key(&mut pending, |message| message.is_routine);
        let mut lines: Vec<Text> = pending.iter().take(LISTED_MAX).map(|message| message.describe()).collect();
        if pending.len() > LISTED_MAX {
            lines.push(text!("figure.more-messages", count = pending.len() - LISTED_MAX));
        }
        lines
    }

    fn describe(&self) -> Text {
        let key = match (self.loss, self.flight.fate) {
            (Some(Loss::Partition), _) => "figure.message.partition",
            (Some(Loss::Receiver), _) => "figure.message.down",
            (Some(Loss::Network), _) | (None, Fate::Doomed { .. }) => "figure.message.dropped",
            (None, Fate::Held { .. }) => "figure.message.held",
            (None, Fate::Travelling) => "figure.message",
        };
        text!(key, from = self.flight.from, to = self.flight.to, message = &self.label)
    }
}
