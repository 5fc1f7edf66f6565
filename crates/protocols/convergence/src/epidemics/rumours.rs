//! Hot rumours, and the rules for losing interest in them (§1.4).

use super::item::Timestamp;
use super::{Epidemics, StopRule};
use consistory_kernel::{ChoiceEnum, Cx, trace};
use consistory_protocol_api::blocks::kv::Key;

/// A hot rumour: an update that a node is spreading.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(crate) struct Rumour {
    pub key: Key,
    /// The timestamp of the write.
    pub stamp: Timestamp,
    /// The number of rounds with only unnecessary contacts since the rumour last infected a peer.
    pub vain: u32,
    /// The number of times the rumour was sent in this round.
    sent: u32,
    /// The numbers of recipients that reported the rumour as new and as already known.
    new_count: u32,
    known_count: u32,
}

impl Rumour {
    pub(super) fn new(key: Key, stamp: Timestamp) -> Self {
        Self { key, stamp, vain: 0, sent: 0, new_count: 0, known_count: 0 }
    }

    pub(super) fn record_sent(&mut self) {
        self.sent += 1;
    }

    /// Undoes the count for a send that a busy peer rejected.
    pub(super) fn undo_sent(&mut self) {
        self.sent = self.sent.saturating_sub(1);
    }

    /// Records a recipient's feedback.
    pub(super) fn record_feedback(&mut self, was_new: bool) {
        if was_new {
            self.new_count += 1;
        } else {
            self.known_count += 1;
        }
    }

    /// Evaluates the finished round. Returns whether the node loses interest.
    pub(super) fn loses_interest(&mut self, cx: &mut Cx<'_, Epidemics>) -> bool {
        let feedback = cx.config().feedback;
        let (sent, new_count, known_count) = (self.sent, self.new_count, self.known_count);
        (self.sent, self.new_count, self.known_count) = (0, 0, 0);
        trace!(cx, "review", self.key.fact());
        trace!(cx, "was-new", new_count);
        if feedback && new_count > 0 {
            trace!(cx, "reset-counter");
            self.vain = 0;
            return false;
        }
        // In the blind variant every contact counts as unnecessary.
        let was_unnecessary = if feedback { known_count > 0 } else { sent > 0 };
        trace!(cx, "was-redundant", if feedback { known_count } else { sent });
        if !was_unnecessary {
            return false;
        }
        self.vain += 1;
        let k = cx.config().k;
        trace!(cx, "count-redundant", self.vain);
        let stops = match cx.config().stop {
            StopRule::Counter => self.vain >= k,
            StopRule::Coin => cx.choose("coin", k) == 0,
        };
        trace!(cx, "stop-rule", cx.config().stop.choice().name, k);
        if stops {
            trace!(cx, "lose-interest");
        }
        stops
    }
}
