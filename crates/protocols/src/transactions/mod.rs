//! Distributed transactions: atomic commit (two-phase, three-phase and Paxos Commit) and sagas.

pub mod atomic_commit;
pub mod paxos_commit;
pub mod saga;
pub mod three_phase_commit;
pub mod two_phase_commit;
