//! Protocol comparisons: two to eight runs on one clock, with the same seed, workload and faults.
//!
//! Like a run, a [`Comparison`] is a small value with a text form:
//!
//! ```text
//! # One partition, three ways to replicate.
//! versus primary-backup acks=0, primary-backup acks=1, raft
//! set seed=4 nodes=5 clients=2
//! at 0ms workload c1 write=2 read=1 every=50ms
//! at 600ms partition {n1 c1} {n2 n3 n4 n5 c2}
//! at 2s heal
//! run 4s
//! ```
//!
//! The first statement lists the participants; a protocol may appear more than once. A parameter applies to every
//! participant that has it, and an action to every participant that supports it. A participant that lacks the node or
//! the client operation skips the action, and reports how many it skipped.
//!
//! `parse` reads the text and `start` creates the runs. [`ComparisonRun`] presents them as one
//! [`Session`](crate::Session), so code that shows or controls a run also works for a comparison. An edit inserts a
//! line into the text and replays it, so the shared text always matches what the user sees. `results` selects and
//! rates the measurements that tell the systems apart, and `walkthrough` narrates those of the bundled comparisons.

mod custom;
mod gallery;
mod indistinguishable;
mod merge;
mod names;
mod navigation;
mod pair;
mod parse;
mod results;
mod run;
mod start;
mod text;
mod trade_offs;
mod walkthrough;

pub use crate::api::{ComparedRun, Comparison, ComparisonRun, Participant, ScriptStep, SharedSession};
pub use custom::{
    check_setting, participant_parameters, relative_to_script, script_of, scripts, shared_settings, text_of,
};
pub(crate) use gallery::is_text;
pub use gallery::{ComparisonItem, comparisons, find, is_address, open};
pub use indistinguishable::indistinguishable_pairs;
pub(crate) use merge::process_name;
pub use merge::resolve_names;
pub(crate) use pair::links_of;
pub use results::{Measurement, ResultCell, ResultRow, SUMMARY_LABELS};
pub use trade_offs::TradeOff;
