//! The scenario language: one text form for everything that can be done to a run.
//!
//! [`parse`] reads a text into a [`Script`], [`execute()`] runs it on a timeline, [`print`](print()) writes a run back as
//! text, and [`transcript`](transcript()) lists its events. [`spelling`] first rewrites what people type
//! into the form that the parser reads. The language is described in `docs/scenario-language.md`.

mod any_case;
mod clamped;
mod custom_text;
pub(crate) mod edits;
mod execute;
mod expectations;
mod keyword;
pub mod lists;
pub mod notation;
pub mod parameters;
pub mod parse;
mod print;
pub(crate) mod rules;
mod scanner;
mod script;
mod setting_notices;
pub mod spelling;
mod token;
mod transcript;

#[doc(hidden)]
pub use crate::compat::scenario_names::*;
pub(crate) use clamped::ClampedTimes;
pub use custom_text::{Caption, CustomText, Narration};
pub use execute::edits_of_statement;
pub use execute::{Execution, TIME_MAX, execute, expect, start};
pub(crate) use execute::{at_token, edits_of, execute_counting, order};
pub use expectations::Expectations;
pub(crate) use keyword::Keyword;
pub use parse::{Action, Condition, Expected, Line, Script, Statement};
pub(crate) use print::stable_statement;
pub use print::{moment_text, print, statement};
pub use setting_notices::{SettingNotice, setting_notices};
pub use transcript::transcript;
