//! Consensus on a single value and on a replicated log: majority voting, Paxos, Multi-Paxos, Raft, Zab and PBFT.
//!
//! **Implementation detail** of `consistory-protocols`.

#![forbid(unsafe_code)]

mod applied_data;
mod ballot;
pub mod majority_vote;
pub mod multi_paxos;
mod oracle;
pub mod paxos;
pub mod pbft;
pub mod raft;
pub mod raft_production;
mod single_value;
pub mod zab;
