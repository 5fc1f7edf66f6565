//! The general checker: an exhaustive search for an order of the operations that explains their results.
//!
//! [`models`] reduces each consistency model to one or more ordering problems ([`problem`]). [`saturate`] adds implied
//! constraints, [`dfs`] searches, and [`conflict`] shrinks an unsolvable problem to a minimal conflict.

pub(crate) mod conflict;
mod demands;
mod dfs;
mod footprint;
mod memo;
pub(crate) mod models;
mod precedence;
mod problem;
mod relax;
mod saturate;
mod transitions;
