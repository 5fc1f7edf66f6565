//! Experiments over many runs: soak tests under random faults, counterexample search with shrinking, seed sweeps, and
//! model checking.
//!
//! **Implementation detail** of the page and the command.
//!
//! Everything works with any protocol and runs both natively and in a browser, because it uses no clock, thread or
//! file. For a time budget, pass a closure that says when to stop. For parallelism, give each thread its own seeds.
//!
//! # Example
//!
//! Let Raft nodes vote twice in a term, and search for a run that elects two leaders.
//!
//! ```
//! use consistory_lab::{DiskFaults, Search, SearchTarget};
//! use consistory_protocols::spec_of;
//! # consistory_protocols::install();
//!
//! let raft = spec_of("raft").expect("Raft is registered");
//! let mutant = raft.mutants.iter().position(|mutant| mutant.id == "vote-twice").expect("Raft has this mutant");
//! let target = SearchTarget::for_mutants(raft, 1 << mutant, DiskFaults::Kept);
//!
//! let (_seed, example) = Search::Violation(raft, target).run(1..10_000).found.expect("the mutant is unsafe");
//! assert!(example.scenario.contains("expect election-safety violated"));
//! ```

#![forbid(unsafe_code)]

mod continuations;
mod coverage;
mod equal_rows;
pub mod experiments;
pub mod explore;
mod fork;
mod futures;
mod goal_search;
mod grid;
mod indicator;
mod injector;
mod profile;
mod removal;
mod rng;
mod run;
mod search;
mod shrink;
mod soak;
mod sweep;
pub mod workload;

#[cfg(test)]
use consistory_testing as _;

pub use consistory_session::views::statistics::{Pool, Summary};
pub use continuations::Continuations;
pub use coverage::{Coverage, ORACLE, PropertyCoverage};
pub use equal_rows::{EqualRows, SweptMetric};
pub(crate) use futures::FuturesOfStep;
pub use futures::{Curve, Futures, Jump};
pub use goal_search::{Bounds, GoalSearch};
pub use grid::{Axis, Grid};
pub(crate) use indicator::Indicator;
pub use indicator::property_metrics;
pub use injector::{DiskFaults, FaultInjector};
pub use run::{Run, share_link};
pub(crate) use search::Minimiser;
pub use search::{Example, SEARCH_RUNS, Search, SearchResult, SearchTarget, Trial};
pub use shrink::EditShrinker;
pub use soak::{SoakError, SoakErrorKind, SoakReport, run_oracle, soak, soak_with_coverage};
pub(crate) use sweep::open_seed;
pub use sweep::{Sample, SeedOutcome, run_seed};
