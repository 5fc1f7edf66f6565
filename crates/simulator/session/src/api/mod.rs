//! The protocol-independent interface to a run: [`Session`], [`Command`] and [`Topics`].

mod command;
mod comparison;
mod large_queries;
mod session;
mod walkthrough;

pub use command::{Command, Direction, EditCommand, Topics};
pub(crate) use comparison::Origin;
pub(crate) use comparison::Replayed;
pub use comparison::{ComparedRun, Comparison, ComparisonRun, Participant, ScriptStep, SharedSession};
pub use session::{Opened, Session, Violation};
pub use walkthrough::{Walkthrough, WalkthroughLine};
