//! Rumours that a node spreads, and when it loses interest in them (§1.4).

use super::item::Stamp;
use super::{Epidemics, Stop};
use crate::blocks::kv::Key;
use consistory_kernel::Cx;

/// A rumour that a node spreads.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Rumour {
    /// Which item.
    pub key: Key,
    /// Which write.
    pub stamp: Stamp,
    /// Rounds in vain since it was news to somebody.
    pub vain: u32,
    /// How often the node has told it since its last call.
    told: u32,
    /// To how many of these it was news, and to how many it was not, as far as they have said so.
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

    /// Who was called did not listen.
    pub(super) fn take_back(&mut self) {
        self.told = self.told.saturating_sub(1);
    }

    /// Somebody says whether it was news.
    pub(super) fn hear_back(&mut self, was_news: bool) {
        if was_news {
            self.news += 1;
        } else {
            self.known += 1;
        }
    }

    /// Counts the round that is over; whether the node has lost interest.
    pub(super) fn cools(&mut self, cx: &mut Cx<'_, Epidemics>) -> bool {
        let feedback = cx.config().feedback;
        let (told, news, known) = (self.told, self.news, self.known);
        (self.told, self.news, self.known) = (0, 0, 0);
        if feedback && news > 0 {
            self.vain = 0;
            return false;
        }
        // Who does not ask counts every telling.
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
