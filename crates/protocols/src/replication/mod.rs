//! Replication without consensus: primary–backup, quorums, chains and chunk servers.

pub mod abd;
pub mod chain_replication;
pub mod chunk_store;
pub mod primary_backup;
pub mod quorum_store;
