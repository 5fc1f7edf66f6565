//! [`LiveRun`]: a protocol's timeline behind the protocol-independent [`Session`](crate::Session) interface.

mod assumptions;
mod baseline;
mod captioning;
mod commits;
mod diagram;
mod jumps;
mod large_queries;
mod messages;
mod narrate;
mod panel_cache;
mod panels;
mod provenance;
mod replay;
mod run;
pub mod sandbox;
mod saved;
mod session;
mod start;
mod stops;
mod tracing;
mod trails;
mod walkthrough;

pub(crate) use diagram::{main_violation_in, violation_sentence};
pub use messages::label as message_label;
pub(crate) use messages::{describe as describe_message, ended as ended_messages};
pub(crate) use panels::message_title;
pub(crate) use provenance::Provenance;
pub use run::LiveRun;
pub use tracing::TracedStep;
