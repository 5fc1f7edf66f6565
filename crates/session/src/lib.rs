//! A live run behind a protocol-independent interface: commands, the scenario language and share links.
//!
//! Elect a Raft leader, crash it, and share the run as a link:
//!
//! ```
//! use consistory_session::{Command, EditCommand, ViewState, codec, open, open_scenario};
//!
//! let scenario = "
//!     protocol raft
//!     set nodes=3 seed=7
//!     timeout n1
//!     await leader n1 within 1s
//! ";
//! let mut session = open_scenario(scenario)?.session;
//!
//! // Times are virtual microseconds.
//! session.apply(Command::Seek { to: 200_000 })?;
//! session.apply(Command::Edit(EditCommand::Statement("crash n1".to_owned())))?;
//! session.apply(Command::Advance { to: 1_000_000 })?;
//! assert!(session.findings().is_empty(), "no property is violated");
//!
//! // The link replays the same run, event for event.
//! let link = session.checked_link(ViewState::default(), codec())?;
//! assert_eq!(open(&link)?.session.digest(), session.digest());
//! # Ok::<(), consistory_session::SessionError>(())
//! ```
//!
//! The page, the command line and the tests use a run only through [`Session`]. [`open()`] creates one from a URL
//! fragment, and [`open_scenario`] from a text in the [`scenario`] language. Only this crate knows the link format.
//!
//! A session returns the data in [`views`]. [`analysis`] checks and explains that data, and [`export`] writes it in
//! other formats. A [`comparison`] runs several protocols on one script, and the [`guide`] uses comparisons to
//! recommend one.

#![forbid(unsafe_code)]

pub mod analysis;
mod api;
pub mod comparison;
#[doc(hidden)]
mod compat;
mod error;
pub mod export;
mod gallery;
pub mod guide;
mod link;
mod live;
mod open;
mod queries;
mod registry;
pub mod scenario;
pub mod typing;
mod utf16;
pub mod views;
pub mod words;
mod wrapped;

pub use api::{
    Command, Direction, Disk, EditCommand, Opened, ResponseOrigin, Session, Topics, Violation, Walkthrough,
    WalkthroughLine,
};
#[doc(hidden)]
pub use compat::*;
pub use error::{MissingCode, SessionError};
pub use gallery::{GalleryItem, family_of, find, gallery, summary_of};
pub use link::address::{extract_fragment, is_script};
pub use link::check::check_link;
pub use link::codec::{Codec, codec, link_from_bytes, link_from_versioned_bytes};
pub use link::payload::ViewState;
pub use live::{LiveRun, TracedStep};
pub use open::{
    Source, check_operation, needs_full_open, open, open_gallery, open_run, open_run_within, open_saved, open_scenario,
    open_text, open_with, statement_examples,
};
pub use registry::{loaded_spec, loaded_template, messages, register_answers, register_spec, register_words};
pub use scenario::lists::ListInfo;
pub use scenario::parameters::{Overrides, ParameterInfo, ParameterType};
pub use scenario::rules::Rule;
pub use utf16::decode_utf16;
pub use views::spacetime::Selection;

pub use consistory_kernel::RuleState;

// Type-erased protocols, for callers that load them lazily.
pub use consistory_protocols::{AnyInspector, AnySpec, descriptors, folders};

// The translations of `Rule::statement`, for callers that load them lazily.
pub use consistory_protocols::api::words::RULES as RULE_WORDS;

// The papers that protocols cite.
pub use consistory_protocols::api::references::{Reference, is_section, resolve as resolve_reference};

// Parsing and formatting of values, for forms that show them in separate input fields.
pub use consistory_kernel::Choice;
pub use consistory_protocols::api::notation::{milliseconds_text, parse_duration, percent_text};
