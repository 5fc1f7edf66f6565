//! A sketch of a primary with backups to start from; replace it, file by file, by what your source describes.
//!
//! The first node is the primary. It performs what clients ask, forces it to its disk, and answers; the other nodes are
//! backups, which fetch its log entry by entry. [`node`] holds the state machine, [`properties`] judges it, [`mutants`]
//! switches a rule off, [`view`] draws, [`spec`] describes it to the registry.

pub mod mutants;
pub mod node;
pub mod properties;
mod spec;
#[cfg(test)]
mod tests;
mod view;

use crate::blocks::kv;
use consistory_kernel::{Cx, Event, MS, Parameter, ParameterKind, ProcessId, Protocol, Time, parameters};
use mutants::Mutant;
use node::{Durable, Entry, Node};

pub use Newcomer as Registered;

/// The node that serves the clients.
pub const PRIMARY: ProcessId = ProcessId(0);

/// The protocol.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Newcomer;

/// Parameters, the same on every node.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Config {
    /// How long a backup waits at most before it asks for the next entry, in microseconds.
    pub interval: Time,
}

/// What nodes send each other.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Message {
    /// A backup asks for what follows the first `have` entries.
    Fetch {
        /// How many entries the backup has.
        have: u32,
    },
    /// The primary's answer, if there is something.
    Copy {
        /// How many entries stand before it.
        after: u32,
        /// The entry.
        entry: Entry,
    },
}

impl Message {
    /// Bytes on the wire.
    fn size(&self) -> u32 {
        match self {
            Self::Fetch { .. } => 8,
            Self::Copy { .. } => 40,
        }
    }
}

/// The timers of a node.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Timer {
    /// A backup's next question.
    Fetch,
}

impl Protocol for Newcomer {
    type Config = Config;
    type Node = Node;
    type Durable = Durable;
    type Message = Message;
    type Timer = Timer;
    type Op = kv::Op;
    type Mutant = Mutant;
    type Monitor = properties::Monitor;

    const PARAMETERS: &'static [Parameter<Config>] = parameters! { "newcomer.parameter." {
        live interval: ParameterKind::Duration(MS, 60_000 * MS),
    } };

    fn start(cx: &mut Cx<'_, Self>, durable: &Durable) -> Node {
        Node::start(cx, durable)
    }

    fn step(cx: &mut Cx<'_, Self>, node: &mut Node, event: Event<Self>) {
        node.step(cx, event);
    }

    fn times_out(timer: Timer) -> bool {
        timer == Timer::Fetch
    }
}
