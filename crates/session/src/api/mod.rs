//! The protocol-independent interface to a run: [`Session`], [`Command`] and [`Topics`].

mod command;
mod comparison;
mod queries;
mod session;
mod walkthrough;

pub use command::{Command, Direction, Disk, EditCommand, Topics};
pub(crate) use comparison::Origin;
pub use comparison::{Act, Contest, ContestRun, Contestant, Entry, Shared};
pub(crate) use queries::Asked;
pub use session::{Answered, FindingLine, Opened, Session};
pub use walkthrough::{Story, StoryLine};
