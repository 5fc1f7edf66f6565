//! Paths and methods of earlier releases, which `consistory-protocols` re-exports. New code should not use them.

pub mod detection {
    pub use crate::detection::*;
    use consistory_kernel::{Observation, ProcessId, Protocol, Time};
    pub use {DetectionStats as Score, Status as Opinion, status_text as text};
    #[doc(hidden)]
    impl DetectionStats {
        pub fn see<P: Protocol>(&mut self, observation: &Observation<'_, P>) {
            self.observe(observation);
        }
        pub fn declare(&mut self, node: ProcessId, now: Time) -> bool {
            self.record_declaration(node, now)
        }
    }
    // This translation table is now empty. It remains so that code which names it still compiles.
    pub const ANSWERS: consistory_protocol_api::Words = consistory_protocol_api::compat::NO_WORDS;
}
