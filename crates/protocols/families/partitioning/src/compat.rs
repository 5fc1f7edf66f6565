//! Paths and methods of earlier releases, which `consistory-protocols` re-exports. They forward to the
//! current names, which new code should use.

pub mod dht {
    pub use crate::dht::*;
    pub use {
        CAVEAT as BEYOND, CONCURRENT_LOOKUPS_MAX as AT_ONCE, LookupResult as Ended, LookupStats as Lookups,
        NodeIds as Ids, WAIT_REASON as WAITS, buttons as offers, initial_members as founders, key_position as place_of,
        lookup_path as thread, parse_command as ordered, random_position as any_place,
    };
    /// An empty translation table, which remains only so that existing code compiles.
    pub const ANSWERS: consistory_protocol_api::Words = consistory_protocol_api::compat::NO_WORDS;
}
