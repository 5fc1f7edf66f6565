//! The public items at commit a06be81e, hidden ones included, without those that the earlier lists already name.
//!
//! A module with several paths has its items listed under one of them. The page's two functions are checked in `src/lib.rs`,
//! because naming them here would compile the page natively a second time.

mod analysis;
mod catalog;
mod checks;
mod cli;
mod compute;
mod conformance;
mod consensus;
mod convergence;
mod course;
mod experiments;
mod export;
mod exported_macros;
mod grading;
mod guide;
mod histories;
mod implementations;
mod kernel;
mod lab;
mod links;
mod membership;
mod ordering;
mod pages;
mod partitioning;
mod programs;
mod protocol_api;
mod protocol_build;
mod protocols;
mod replication;
mod resources;
mod runs;
mod scenario;
mod scene;
mod session;
mod sql;
mod transactions;
mod views;
mod words;

/// Stands for an argument in the call of a generic method, which `methods!` cannot name.
fn any<T>() -> T {
    unreachable!()
}
