//! The scenario language: one text form for everything that can be done to a run.
//!
//! [`parse`] reads a text into a [`Script`], [`execute`] runs it on a timeline, [`print`](print()) writes a run back as
//! text, and [`transcript`](transcript()) lists its events. The language is described in `docs/scenario-language.md`.

mod own;
pub mod parse;
mod print;
mod run;
mod token;
mod transcript;

pub use own::{Narration, Own, Said};
pub use parse::{Action, Condition, Expected, Line, Script, Statement};
pub use print::{print, statement};
pub use run::edits_of_statement;
pub use run::{Performed, TIME_MAX, expect, perform, start};
pub(crate) use run::{edits_of, order, placed};
pub use transcript::transcript;
