//! Experiments over many runs: soak tests under random faults, counterexample search with shrinking, seed sweeps, and
//! model checking.
//!
//! Everything works with any protocol and runs both natively and in a browser, because it uses no clock, thread or
//! file. For a time budget, pass a closure that says when to stop. For parallelism, give each thread its own seeds.
//!
//! # Example
//!
//! Let Raft nodes vote twice in a term, and search for a run that elects two leaders.
//!
//! ```
//! use consistory_lab::{DiskFaults, SearchTarget, find_counterexample};
//! use consistory_protocols::spec_of;
//!
//! let raft = spec_of("raft").expect("Raft is registered");
//! let mutant = raft.mutants.iter().position(|mutant| mutant.id == "vote-twice").expect("Raft has this mutant");
//! let target = SearchTarget::for_mutants(raft, 1 << mutant, DiskFaults::Kept);
//!
//! let outcome = find_counterexample(raft, target, |runs| runs < 10_000);
//! let counterexample = outcome.catch.expect("the mutant is unsafe");
//! assert!(counterexample.text().contains("expect election-safety violated"));
//! ```

#![forbid(unsafe_code)]

pub mod explore;
mod incremental;
mod injector;
mod profile;
mod rng;
mod run;
mod search;
mod shrink;
mod soak;
mod statistics;
mod sweep;
pub mod workload;

pub use incremental::{Hunter, Progress};
pub use injector::{Disks, Storm};
pub use run::{Run, link_of};
pub use search::{Catch, Hunted, Hunting, Quarry, hunt};
pub use shrink::shrink;
pub use soak::{Failure, Soaked, Trouble, soak};
pub use statistics::{Pool, Summary};
pub use sweep::{Sample, Sweep, metrics_of, sample};
