//! The two roles and their messages. Keys are integers and are stored only in memory.

use super::master::{Master, View};
use super::server::Server;
use super::store::Store;
use super::{Cx, Placement};
use consistory_kernel::{Event, Meter, ProcessId};
use consistory_protocol_api::Message;
use consistory_protocol_api::blocks::control_nodes::MASTER;
use std::rc::Rc;

#[derive(Clone, Debug, Hash, Message)]
#[message(prefix = "placement", bytes = 32, measure = Self::measure_shared)]
pub(crate) enum Message {
    /// A heartbeat. `incarnation` is chosen at random on each restart.
    #[message(filled('H', Circle), says = "placement.says.beat", periodic)]
    Heartbeat { incarnation: u32, epoch: u32 },
    #[message(filled('B', Triangle), name = "Leave", alias = "Goodbye")]
    Goodbye { incarnation: u32 },
    #[message(filled('V', Diamond), name = "View", says = "placement.says.view")]
    Members(Rc<View>),
    #[message(filled('O', Square), bytes = 32 + 4 * _0.len())]
    Offer(Vec<u32>),
    #[message(filled('K', Square), bytes = 32 + 100 * _0.len())]
    Keys(Vec<u32>),
    /// The keys of a node that is leaving, with the epoch of its view.
    #[message(filled('L', Square), alias = "Bequest", says = "placement.says.bequest", bytes = 32 + 100 * _1.len())]
    Handoff(u32, Vec<u32>),
    #[message(hollow('K', Square), name = "Ack", alias = "Receipt", bytes = 32 + 4 * (has.len() + lacks.len()))]
    #[message(positive = lacks.is_empty())]
    Receipt { epoch: u32, has: Vec<u32>, lacks: Vec<u32> },
}

impl Message {
    /// Counts the message's memory. Messages share a view, whose owners are not hashed.
    fn measure_shared(&self, meter: &mut Meter) {
        match self {
            Self::Members(view) => {
                if meter.add_shared(view) {
                    meter.add_bytes(16 * view.owners.0.len() as u64);
                }
            }
            _ => meter.add(self),
        }
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(crate) enum Timer {
    Tick,
    Leave,
}

/// A message that carries keys.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(super) struct Transfer {
    pub(super) from: ProcessId,
    pub(super) to: ProcessId,
    /// The sender's epoch if it is leaving, and so keeps no copy.
    pub(super) handoff: Option<u32>,
    pub(super) keys: Vec<u32>,
}

/// An event that a step reports to the monitor.
#[derive(Clone, Debug)]
pub(super) enum MonitorEvent {
    Stored(u32),
    Deleted(u32),
    Sent(Transfer),
    Received(Transfer),
    Leaving,
}

/// The in-memory state of a node.
#[derive(Clone, Debug, Hash)]
pub(crate) enum Node {
    Master(Master),
    Server(Server),
}

impl Node {
    pub(super) fn start(cx: &mut Cx<'_>, disk: &Rc<u32>) -> Self {
        if cx.me() == MASTER { Self::Master(Master::start(cx, disk)) } else { Self::Server(Server::start(cx)) }
    }

    pub(super) fn step(&mut self, cx: &mut Cx<'_>, event: Event<Placement>) {
        match self {
            Self::Master(master) => master.step(cx, event),
            Self::Server(server) => server.step(cx, event),
        }
    }

    pub(super) fn store(&self) -> &Store {
        match self {
            Self::Master(master) => &master.store,
            Self::Server(server) => &server.store,
        }
    }

    pub(super) fn server(&self) -> Option<&Server> {
        if let Self::Server(server) = self { Some(server) } else { None }
    }
}
