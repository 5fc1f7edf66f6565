//! Fault-tolerant computation: checkpoints with rollback, and `MapReduce`.

pub mod checkpoints;
pub mod map_reduce;
