//! Hot rumours, and the rules for losing interest in them (§1.4).

use super::item::Stamp;
use super::{Epidemics, Stop};
use crate::blocks::kv::Key;
use consistory_kernel::Cx;

/// A hot rumour: an update that a node is spreading.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Rumour {
    /// The item's key.
    pub key: Key,
    /// The timestamp of the write.
    pub stamp: Stamp,
    /// The number of rounds with only unnecessary contacts since the rumour last infected a peer.
    pub vain: u32,
    /// The number of times the rumour was sent in this round.
    told: u32,
    /// The numbers of recipients that reported the rumour as new and as already known.
    news: u32,
    known: u32,
}

impl Rumour {
    pub(super) fn new(key: Key, stamp: Stamp) -> Self {
        Self { key, stamp, vain: 0, told: 0, news: 0, known: 0 }
    }

    pub(super) fn tell(&mut self) {
        self.told += 1;
    }

    /// Undoes the count for a send that a busy peer rejected.
    pub(super) fn take_back(&mut self) {
        self.told = self.told.saturating_sub(1);
    }

    /// Records a recipient's feedback.
    pub(super) fn hear_back(&mut self, was_news: bool) {
        if was_news {
            self.news += 1;
        } else {
            self.known += 1;
        }
    }

    /// Evaluates the finished round. Returns whether the node loses interest.
    pub(super) fn cools(&mut self, cx: &mut Cx<'_, Epidemics>) -> bool {
        let feedback = cx.config().feedback;
        let (told, news, known) = (self.told, self.news, self.known);
        (self.told, self.news, self.known) = (0, 0, 0);
        if feedback && news > 0 {
            self.vain = 0;
            return false;
        }
        // In the blind variant every contact counts as unnecessary.
        let was_in_vain = if feedback { known > 0 } else { told > 0 };
        if !was_in_vain {
            return false;
        }
        self.vain += 1;
        let k = cx.config().k;
        match cx.config().stop {
            Stop::Counter => self.vain >= k,
            Stop::Coin => cx.choose("coin", k) == 0,
        }
    }
}
