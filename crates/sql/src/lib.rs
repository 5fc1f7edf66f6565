//! SQL for the protocol `isolation`: one table with a key and an integer column.
//!
//! **Implementation detail** of the page and the command line.
//!
//! Each statement is translated into an operation of the scenario language, which is the same for both engines. A run and
//! its link therefore need no SQL parser. A [`Script`] becomes a whole scenario, [`prompt`] reads what is typed into an
//! open run, and [`results`] lists what the sessions have seen.

#![forbid(unsafe_code)]

mod blocks;
mod create;
mod errors;
mod expression;
mod lines;
mod names;
pub mod prompt;
pub mod report;
pub mod results;
mod script;
mod split;
mod translate;
mod typed;

pub use errors::Engine;
pub use script::{Script, Statement};

/// The texts of this crate's errors and results.
pub const WORDS: consistory_words::Words = include!(concat!(env!("OUT_DIR"), "/words.rs"));
