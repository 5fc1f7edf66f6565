//! Time and order: logical clocks, ordered broadcast and consistent snapshots.

pub mod broadcast;
pub mod chandy_lamport;
pub mod clocks;
mod space_time;
