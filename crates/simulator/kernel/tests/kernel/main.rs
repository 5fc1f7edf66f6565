//! The kernel's integration tests, which use small purpose-built protocols.

#[path = "../test_protocols/mod.rs"]
mod test_protocols;

mod harness;

mod bad_edits;
mod bad_setups;
mod branches;
mod choices;
mod clients;
mod determinism;
mod effects;
mod extensions;
mod faults;
mod limits;
mod messages;
mod network;
mod protocols;
mod random_faults;
mod seeking;
mod slowness;
mod workloads;
