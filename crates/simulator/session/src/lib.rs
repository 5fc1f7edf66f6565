//! A live run behind a protocol-independent interface: commands, the scenario language and share links.
//!
//! **Library.** Programs may depend on it.
//!
//! Elect a Raft leader, crash it, and share the run as a link:
//!
//! ```
//! use consistory_session::{Command, EditCommand, ViewState, codec, open, open_scenario};
//!
//! consistory_protocols::install();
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
//! fragment, and [`open_scenario`] from a text in the [`scenario`] language.
//!
//! A session returns the data in [`views`]. [`analysis`] checks and explains that data, and [`export`] writes it in
//! other formats. A [`comparison`] runs several protocols on one script, and the [`guide`] uses comparisons to
//! recommend one.

#![forbid(unsafe_code)]

mod added;
pub mod analysis;
pub mod anomaly_matrix;
mod api;
pub mod causes;
pub mod comparison;
mod error;
pub mod export;
pub mod gallery;
pub mod guide;
mod link_check;
pub mod links;
mod live;
pub mod narration;
pub mod node_view;
mod open;
pub mod registry;
pub mod scenario;
pub mod trace;
pub mod typing;
pub mod views;
pub mod what_if;
pub mod words;

#[cfg(test)]
use consistory_testing as _;

pub use added::{AddProtocolError, add_protocol, added_protocols};
pub use api::{
    Change, Command, Direction, EditCommand, Opened, Session, Topics, Violation, Walkthrough, WalkthroughLine,
};
pub use error::{ErrorKind, ErrorMessage, MissingCode, SessionError};
pub use gallery::{
    GalleryItem, TOUR, family_of, find, gallery, introduction_address, is_introduction, scenarios_of, summary_of,
};
pub use link_check::check_link;
pub use links::address::{
    extract_fragment, is_script, play_mode_of, question_of, viewer_of, with_question, with_viewer,
};
pub use links::codec::{codec, link_from_versioned_bytes};
pub use links::payload::ViewState;
pub use links::text::{pack_text, unpack_text};
pub use live::{LiveRun, TracedStep, message_label, sandbox};
pub use open::{
    COMPARISONS, Source, check_operation, needs_full_open, open, open_gallery, open_in_slices, open_run,
    open_run_in_slices, open_run_within, open_saved, open_scenario, open_text, open_with, register_comparisons,
    statement_examples,
};
pub use registry::{
    answers as inspector, loaded_spec, loaded_template, messages, protocol_ids, register_answers, register_spec,
    register_words,
};
pub use scenario::lists::ListInfo;
pub use scenario::parameters::{Overrides, ParameterInfo};
pub use scenario::rules::Rule;
pub use views::spacetime::Selection;

pub use consistory_kernel::RuleState;

// Type-erased protocols, for callers that load them lazily.
pub use consistory_protocol_api::{AnyInspector, AnySpec};

// Parsing and formatting of values, for forms that show them in separate input fields.
pub use consistory_kernel::Choice;
pub use consistory_protocol_api::notation::{milliseconds_text, parse_duration, percent_text};
