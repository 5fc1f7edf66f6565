//! The protocols that Consistory simulates, grouped by family.
//!
//! [`api`] defines what a protocol implements, and [`blocks`] holds code that several families share. Every other module
//! is a family with one folder per protocol. A folder holds the state machine, its properties and mutants, its view, its
//! translations, its documentation and its scenarios. See `docs/adding-a-protocol.md`.

#![forbid(unsafe_code)]

pub mod api;
pub mod blocks;
#[doc(hidden)]
mod compat;
pub mod compute;
pub mod consensus;
pub mod convergence;
pub mod membership;
pub mod ordering;
pub mod partitioning;
mod registry;
pub mod replication;
pub mod transactions;

/// The template that `cargo xtask new-protocol` copies. It is included here so that it is compiled and tested.
#[cfg(test)]
#[path = "../template/mod.rs"]
pub mod newcomer;

pub use api::erased::{AnyAnswers, AnyParameter, AnySetup, AnySpec, Explained, Instruments, Recording, Shown};
pub use api::spec::{
    Bears, ClientOp, EpochName, Glyph, Group, Metric, MutantInfo, Names, Part, Picture, Property, Spec, message_name,
    names_of, parse_process, process_name,
};
#[doc(hidden)]
pub use compat::*;
pub use registry::{FIRST, IDS, SPECS, TITLES, kits, spec_of};
