//! Assigning keys and requests to servers: hashing schemes, distributed hash tables and load balancing.

pub mod chord;
pub mod dht;
pub mod kademlia;
pub mod load_balancing;
pub mod placement;
