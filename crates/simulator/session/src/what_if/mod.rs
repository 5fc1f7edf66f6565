//! Replays the actions of a run under other settings.
//!
//! ```
//! use consistory_session::what_if::{Actions, Changes, Position, complete};
//! # fn example(run: &consistory_session::LiveRun) -> Result<(), consistory_session::SessionError> {
//! let changes = Changes::default().with("acks", "all");
//! let replayed = complete(Actions::of(run).replay(&changes, Position::of(run)))?;
//! println!("{} actions no longer apply", replayed.skipped.len());
//! # Ok(())
//! # }
//! ```
//!
//! An unedited gallery scenario is replayed by executing its script again, so that its `await` lines and its narration
//! follow the new run. Any other run is replayed by repeating each action at its original time.
//!
//! Ids may differ in the replay. The module `translate` therefore matches processes by name, and `messages` finds the
//! message that a fault is aimed at.
//!
//! `controls` describes the settings that the page offers, `table` chooses the values to compare, and `outcome`
//! measures each replay.

mod actions;
mod changes;
mod controls;
mod messages;
mod outcome;
mod table;
mod translate;

pub use crate::scenario::slices::complete;
pub use actions::{Actions, Position, Replay, Replayed};
pub use changes::Changes;
pub use controls::{Control, ControlKind, ControlValue, short_label, suggested_values};
pub use messages::text_without_message_ids;
pub use outcome::{Cost, Finding, WhatIfOutcome};
pub use table::{Group, Row, groups};
pub(crate) use translate::edit as translated_edit;
