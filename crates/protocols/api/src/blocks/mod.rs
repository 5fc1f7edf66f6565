//! Building blocks that protocols of several families share: client operations, logical clocks, monitors and views.

pub mod acknowledged_writes;
pub mod applied_log;
pub mod cards;
pub mod causality;
pub mod command_log;
pub mod conflict;
pub mod control_nodes;
pub mod counter;
pub mod deduplication;
pub mod hashing;
pub mod kv;
pub mod labels;
pub mod log_diagram;
pub mod log_evidence;
pub mod log_view;
pub mod numbers;
pub mod oracle;
pub mod raft;
pub mod register;
pub mod replica_table;
pub mod replicated_log;
pub mod situations;
pub mod statistics;
pub mod versions;
pub mod why;
