//! The master and chunkserver roles, and the messages.

use super::master::Master;
use super::server::Server;
use super::{ChunkStore, Cx};
use consistory_kernel::{Event, Meter, ProcessId, Set};
use consistory_protocol_api::Message;
use consistory_protocol_api::blocks::control_nodes::MASTER;
use std::rc::Rc;

/// The chunks on a disk.
pub(super) type ChunkSet = Rc<Set<u32>>;

/// A message between nodes.
#[derive(Clone, Debug, Hash, Message)]
#[message(prefix = "chunk-store", bytes = 64, measure = Self::measure_shared)]
pub(crate) enum Message {
    #[message(filled('H', Circle), name = "Heartbeat", periodic)]
    Report(ChunkSet),
    #[message(filled('R', Diamond))]
    Repair { chunk: u32, to: ProcessId },
    #[message(filled('D', Square), says = "chunk-store.says.data", bytes = 1_000_000)]
    Chunk(u32),
    #[message(filled('X', Triangle))]
    Delete(Vec<u32>),
}

impl Message {
    /// Counts the message's memory. A server's reports share their set of chunks until it changes.
    fn measure_shared(&self, meter: &mut Meter) {
        if let Self::Report(chunks) = self {
            meter.add_shared(chunks);
        } else {
            meter.add(self);
        }
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(crate) enum Timer {
    Tick,
    Sent,
}

/// Returns the chunks that are in only one of the two sets, each with `true` if it was added.
pub(super) fn changes(old: &ChunkSet, new: &ChunkSet) -> Vec<(u32, bool)> {
    if Rc::ptr_eq(old, new) {
        return Vec::new();
    }
    let gone = old.iter().filter(|chunk| !new.contains(chunk)).map(|chunk| (*chunk, false));
    gone.chain(new.iter().filter(|chunk| !old.contains(chunk)).map(|chunk| (*chunk, true))).collect()
}

/// A running node.
#[derive(Clone, Debug, Hash)]
pub(crate) enum Node {
    Master(Master),
    Server(Server),
}

impl Node {
    pub(super) fn start(cx: &mut Cx<'_>, disk: &ChunkSet) -> Self {
        if cx.me() == MASTER { Self::Master(Master::start(cx)) } else { Self::Server(Server::start(cx, disk)) }
    }

    pub(super) fn step(&mut self, cx: &mut Cx<'_>, event: Event<ChunkStore>) {
        match self {
            Self::Master(master) => master.step(cx, event),
            Self::Server(server) => server.step(cx, event),
        }
    }

    pub(super) fn master(&self) -> Option<&Master> {
        if let Self::Master(master) = self { Some(master) } else { None }
    }

    pub(super) fn server(&self) -> Option<&Server> {
        if let Self::Server(server) = self { Some(server) } else { None }
    }
}
