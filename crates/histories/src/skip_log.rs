//! Counts the skipped records by reason.

use crate::{Message, Position, SkippedRecords};

/// The records and lines skipped so far.
#[derive(Clone, Debug, Default)]
pub(crate) struct SkipLog(Vec<SkippedRecords>);

impl SkipLog {
    /// Counts one more skipped record. `reason` is a key of [`WORDS`](crate::WORDS).
    pub(crate) fn add(&mut self, reason: &'static str, position: Position) {
        match self.0.iter_mut().find(|skipped| skipped.reason.key == reason) {
            Some(skipped) => skipped.count += 1,
            None => self.0.push(SkippedRecords { count: 1, first: position, reason: Message::new(reason) }),
        }
    }

    pub(crate) fn into_list(self) -> Vec<SkippedRecords> {
        self.0
    }
}
