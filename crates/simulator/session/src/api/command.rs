//! Commands, and the topics that they change.

use crate::scenario::edits::parse_operation;
use crate::scenario::{self, edits_of_statement_in, parameters};
use crate::{ErrorMessage, SessionError};
use consistory_kernel::{AnyWorld, Edit, ProcessId, StepId, Time};
use consistory_protocol_api::AnySetup;

/// A cursor movement or an edit.
#[derive(Clone, Debug)]
pub enum Command {
    /// Moves the cursor forward to a time, running the simulation as needed.
    Advance {
        /// The virtual time to reach.
        to: Time,
    },
    /// Advances like [`Command::Advance`], but stops after `events` events, so that a large cluster with many
    /// simultaneous events does not block the caller. In a comparison, the limit applies to each run.
    Play {
        /// The virtual time to reach.
        to: Time,
        /// The maximum number of events to process.
        events: u32,
    },
    /// Moves the cursor to any time on the current branch, simulating ahead if necessary.
    Seek {
        /// The virtual time to reach.
        to: Time,
    },
    /// Moves the cursor to just after a step of the current branch.
    SeekStep {
        /// The step.
        step: StepId,
    },
    /// Moves the cursor by one event.
    Step(Direction),
    /// Moves the cursor to the next or previous notable event.
    Jump(Direction),
    /// Moves the cursor to another branch: to the current time, or to the branch's end if that is earlier.
    SwitchBranch {
        /// The branch's number.
        branch: u32,
    },
    /// Edits the run at the cursor. An edit in the past creates a branch, on which the scenario's remaining edits
    /// still run. Those that no longer apply are skipped.
    Edit(EditCommand),
}

/// The direction of a cursor movement.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Direction {
    /// Toward the start.
    Back,
    /// Toward the end.
    Forward,
}

/// What may need a long simulation before it can take effect. See [`Session::prepare`](crate::Session::prepare).
#[derive(Clone, Debug)]
pub enum Change {
    /// An edit at the cursor.
    Edit(EditCommand),
    /// See [`Session::return_to_walkthrough`](crate::Session::return_to_walkthrough).
    ReturnToWalkthrough,
}

/// A change to a run: the kernel's edit, or text that only the run's protocol can parse.
#[derive(Clone, Debug)]
pub enum EditCommand {
    /// An edit that needs no parsing, such as a crash.
    Plain(Edit),
    /// Makes a client invoke an operation.
    Invoke {
        /// The client.
        client: ProcessId,
        /// The operation in the scenario language: `read x`, `write x 1`, `cas x 1 2`, `append x 3`.
        operation: String,
        /// The node to contact first, if not the client's own choice.
        target: Option<ProcessId>,
    },
    /// Changes a parameter while the run is in progress.
    Set {
        /// The parameter's name, as in `set`.
        name: String,
        /// The new value in the scenario language: `2%`, `10ms..20ms`.
        value: String,
    },
    /// Executes an action of the scenario language, given without a time: `slow n2 20ms`, `storm off`.
    Statement(String),
}

impl From<Edit> for EditCommand {
    fn from(edit: Edit) -> Self {
        Self::Plain(edit)
    }
}

impl EditCommand {
    /// Converts the command into kernel edits, given the world at the cursor.
    pub(crate) fn into_edits(self, setup: &AnySetup, world: &AnyWorld) -> Result<Vec<Edit>, SessionError> {
        Ok(vec![match self {
            Self::Plain(edit) => edit,
            Self::Invoke { client, operation, target } => {
                Edit::Invoke { client, op: parse_operation(setup.spec, &operation)?, target }
            }
            Self::Set { name, value } => parameters::live_edit(setup.spec, &name, &value)?,
            Self::Statement(text) => return edits_of_statement_in(setup, &text, Some(world)),
        }])
    }

    /// Converts the command into a statement, which names processes instead of using their ids, and so applies to other
    /// runs too.
    pub(crate) fn to_statement(&self, setup: &AnySetup) -> Result<String, SessionError> {
        Ok(match self {
            // A message id has meaning only within its run.
            Self::Plain(Edit::Message(..)) => return Err(ErrorMessage::MessageInComparison.error()),
            Self::Plain(edit) => scenario::statement(setup, edit),
            Self::Invoke { client, operation, target } => {
                let names = setup.names();
                let via = target.map(|node| format!(" via {}", names.name(node))).unwrap_or_default();
                format!("client {}{via} {operation}", names.name(*client))
            }
            Self::Set { name, value } => format!("set {name}={value}"),
            Self::Statement(text) => text.clone(),
        })
    }
}

/// The set of topics that a command changed. A panel needs to update only for the topics that it shows.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Topics(pub u8);

impl Topics {
    /// Nothing changed, except perhaps the cursor's time.
    pub const NONE: Self = Self(0);
    /// The scene: nodes, messages in flight and partitions.
    pub const SCENE: Self = Self(1);
    /// The feed, the property checks and the current line of narration.
    pub const FEED: Self = Self(2);
    /// The timeline's marks, bands or branches.
    pub const TIMELINE: Self = Self(4);
    /// The parameters.
    pub const PARAMETERS: Self = Self(8);
    /// All topics.
    pub const ALL: Self = Self(15);

    /// Returns whether the two sets have a topic in common.
    pub fn has(self, other: Self) -> bool {
        self.0 & other.0 != 0
    }

    /// Returns the union of the two sets.
    #[must_use]
    pub fn and(self, other: Self) -> Self {
        Self(self.0 | other.0)
    }
}
