//! Which of a primary's messages to a backup an answer is about, so that a copy of an answer is known as one.
//!
//! A primary that hears of a mismatch ships again at once. If it did so for every copy that the network makes, and each of
//! these messages were copied too, they would multiply without end.

use core::hash::{Hash, Hasher};

/// The number of a message from a primary to a backup.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Attempt(u32);

/// What a primary remembers of its messages to a backup. It begins anew with every boot: an answer to a message of before is
/// at worst taken for a copy, and the next heartbeat asks again.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Attempts {
    sent: u32,
    /// The highest number of which a mismatch is known.
    highest: u32,
    /// Of which of the 64 numbers up to that one it is, the highest first.
    known: u64,
}

impl Attempts {
    /// Another message.
    pub(super) fn begin(&mut self) -> Attempt {
        self.sent = self.sent.wrapping_add(1);
        Attempt(self.sent)
    }

    /// Whether this is the first answer of a mismatch to that message. One that is overtaken by 64 others counts as a copy.
    pub(super) fn is_first(&mut self, Attempt(number): Attempt) -> bool {
        if number > self.highest {
            self.known = self.known.checked_shl(number - self.highest).unwrap_or(0);
            self.highest = number;
        }
        let Some(bit) = 1_u64.checked_shl(self.highest - number) else { return false };
        let is_first = self.known & bit == 0;
        self.known |= bit;
        is_first
    }
}

impl Hash for Attempt {
    /// No part of a digest or of a state: how often something was sent decides nothing else.
    fn hash<H: Hasher>(&self, _: &mut H) {}
}

impl Hash for Attempts {
    /// As for [`Attempt`].
    fn hash<H: Hasher>(&self, _: &mut H) {}
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn copies_are_known_in_any_order() {
        let mut attempts = Attempts::default();
        let sent: Vec<Attempt> = (0..70).map(|_| attempts.begin()).collect();
        let mut is_first = |place: usize| attempts.is_first(sent[place]);
        assert!(is_first(3) && is_first(1) && is_first(2));
        assert!(!is_first(1) && !is_first(2) && !is_first(3));
        assert!(is_first(69) && is_first(6) && !is_first(69), "63 later ones are no hindrance");
        assert!(!is_first(5), "64 are");
    }
}
