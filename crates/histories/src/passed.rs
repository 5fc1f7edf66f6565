//! Counts the skipped records by reason.

use crate::{PassedOver, Place, Sentence};

/// The records and lines skipped so far.
#[derive(Clone, Debug, Default)]
pub(crate) struct Passed(Vec<PassedOver>);

impl Passed {
    /// Counts one more skipped record. `reason` is a key of [`WORDS`](crate::WORDS).
    pub(crate) fn add(&mut self, reason: &'static str, place: Place) {
        match self.0.iter_mut().find(|passed| passed.reason.key == reason) {
            Some(passed) => passed.count += 1,
            None => self.0.push(PassedOver { count: 1, first: place, reason: Sentence::new(reason) }),
        }
    }

    pub(crate) fn into_list(self) -> Vec<PassedOver> {
        self.0
    }
}
