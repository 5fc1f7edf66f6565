//! A live run behind a protocol-free interface: commands, the scenario language and share links.
//!
//! The page, the command line and the tests know a run only as [`Session`]. [`open()`] makes one from an address,
//! [`open_scenario`] from a text. Only this crate knows the format of links.

#![forbid(unsafe_code)]

mod address;
pub mod anomalies;
mod api;
mod asked;
mod asking;
pub mod atlas;
pub mod because;
pub mod cap;
pub mod compare;
pub mod contest;
mod edits;
mod error;
pub mod export;
mod feed;
pub mod figures;
mod gallery;
pub mod guide;
pub mod happenings;
pub mod history;
mod known;
mod link;
mod live;
pub mod metrics;
mod open;
pub mod orders;
pub mod parameters;
mod payload;
pub mod recorded;
pub mod repeats;
mod rules;
pub mod scenario;
pub mod spacetime;
pub mod stamps;
pub mod still;
pub mod trace;
pub mod typing;
pub mod verdicts;
mod whole;
pub mod words;

pub use address::{fragment_in, is_script};
pub use api::{
    Answered, Command, Dial, DialKind, Direction, Disk, EditCommand, FindingLine, Rule, Selection, Session, Story,
    StoryLine, Topics, ViewState,
};
pub use error::Problem;
pub use gallery::{GalleryItem, family_of, find, gallery, summary_of};
pub use known::{Lack, learn_answers, learn_spec, learn_words, learned};
pub use link::{Codec, codec};
pub use live::LiveRun;
pub use whole::open_whole;

pub use open::{
    Opened, Overrides, Source, check_operation, needs_more, open, open_listed, open_run, open_scenario, open_text,
    open_with,
};

pub use consistory_kernel::RuleState;

// Type-erased protocols, for callers that load them lazily.
pub use consistory_protocols::{AnyAnswers, AnySpec, folders, kits};

// The papers that protocols cite.
pub use consistory_protocols::references::{Work, cited, is_place};

/// Returns the legend of a protocol's messages, client messages included. Empty if the protocol is not loaded.
pub fn messages(protocol: &str) -> Vec<consistory_scene::MessageSign> {
    learned(protocol).map(consistory_protocols::looks::messages).unwrap_or_default()
}

// Parsing and formatting of values, for forms that show them in separate input fields.
pub use consistory_kernel::Choice;
pub use consistory_protocols::script::{milliseconds_text, parse_duration, percent_text};

/// Returns a version 1 link with a valid checksum around arbitrary bytes, for testing the decoder with hostile input.
pub fn link_of_bytes(bytes: &[u8], flag: u8) -> String {
    link_of_version('1', bytes, flag)
}

/// Returns a link of the given version with a valid checksum around arbitrary bytes.
#[doc(hidden)]
pub fn link_of_version(version: char, bytes: &[u8], flag: u8) -> String {
    let mut sealed = vec![flag];
    sealed.extend_from_slice(bytes);
    format!("#/s/{}", link::seal(version, &sealed))
}
