//! The protocol-independent interface to a run: [`Session`], [`Command`] and [`Topics`].

mod command;
mod comparison;
mod large_queries;
mod session;
mod walkthrough;

pub use command::{Change, Command, Direction, EditCommand, Topics};
pub use comparison::{ComparedRun, Comparison, ComparisonRun, Participant, ScriptStep, SharedSession};
pub(crate) use comparison::{Origin, Replayed};
pub use session::{Opened, Session, Violation};
pub use walkthrough::{Walkthrough, WalkthroughLine};
