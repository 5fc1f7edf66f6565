//! The public items of `consistory-protocols`, by top-level module.

mod api;
mod blocks;
mod compute;
mod consensus;
mod convergence;
mod membership;
mod ordering;
mod partitioning;
mod replication;
mod root;
mod transactions;
