//! Failure detection, group membership, leader election and leases.

pub mod detection;
pub mod election;
pub mod heartbeats;
pub mod leases;
pub mod swim;
