//! The master and server roles, their stable storage and the messages.

use super::master::Master;
use super::server::Server;
use super::{ChainReplication, Cx};
use consistory_kernel::{Chunks, Event, Never, ProcessId, Storage};
use consistory_protocol_api::Message;
use consistory_protocol_api::blocks::applied_log::{ReceivedRequest, Unhashed, digest_of};
use consistory_protocol_api::blocks::control_nodes::{MASTER, servers};
use consistory_protocol_api::blocks::kv;
use core::hash::{Hash, Hasher};

/// A configuration of the chain: the servers from head to tail.
#[derive(Clone, Debug, Default, Hash)]
pub(crate) struct Chain {
    pub(super) epoch: u32,
    pub(super) links: Vec<ProcessId>,
    /// Whether the last server still awaits its state transfer. The chain has no tail until then.
    pub(super) is_growing: bool,
}

impl Chain {
    pub(super) fn first(count: u16) -> Self {
        Self { epoch: 1, links: servers(count).collect(), is_growing: false }
    }

    pub(super) fn tail(&self) -> Option<ProcessId> {
        self.links.last().copied().filter(|_| !self.is_growing)
    }

    /// Returns the server `offset` positions after `server`. A negative offset counts towards the head.
    pub(super) fn neighbour(&self, server: ProcessId, offset: isize) -> Option<ProcessId> {
        self.links.get(self.links.iter().position(|id| *id == server)?.checked_add_signed(offset)?).copied()
    }
}

pub(super) type Update = ReceivedRequest<kv::Op>;

/// The paper's `Hist`: each update, with a digest of the history up to it.
pub(super) type History = Chunks<(Update, u64)>;

/// Returns the digest of the first `length` updates.
pub(super) fn digest(history: &History, length: usize) -> Option<u64> {
    length.checked_sub(1).map_or(Some(0), |last| Some(history.get(last)?.1))
}

/// What survives a crash.
#[derive(Clone, Debug, Default, Hash)]
pub(crate) struct Disk {
    /// The current chain. Stored only by the master.
    pub(super) chain: Option<Chain>,
    pub(super) history: History,
    /// The epoch in which the server received its history, or 0 on an empty disk.
    pub(super) since: u32,
}

/// A forced write.
#[derive(Clone, Debug, Hash)]
pub(crate) enum Write {
    Links(Chain),
    Append(Update),
    Replace(u32, History),
}

impl Storage for Disk {
    type Write = Write;
    type Directive = Never;

    fn write(&mut self, write: &Write) {
        match write {
            Write::Links(chain) => self.chain = Some(chain.clone()),
            Write::Replace(since, history) => (self.since, self.history) = (*since, history.clone()),
            Write::Append(update) => {
                let digest = digest_of(&(self.history.last().map(|(_, digest)| *digest), update));
                self.history.push((*update, digest));
            }
        }
    }
}

/// A message between nodes.
#[derive(Clone, Debug, Hash, Message)]
#[message(prefix = "chain-replication", bytes = 32)]
pub(crate) enum Message {
    /// The updates that follow the first `after` updates.
    #[message(filled('U', Square), name = "Update", says = "chain-replication.says.update")]
    #[message(bytes = 32 + 24 * updates.len())]
    Updates { epoch: u32, after: u32, updates: Vec<Update> },
    #[message(hollow('U', Square))]
    Ack { epoch: u32, length: u32 },
    #[message(filled('S', Diamond), name = "History", bytes = 32 + 24 * history.len())]
    Transfer { epoch: u32, history: History },
    /// A heartbeat. `life` is a random incarnation id, drawn at each boot. A server accepts only configurations that
    /// repeat it.
    #[message(filled('H', Circle), name = "Heartbeat", periodic)]
    Beat { life: u32, epoch: u32, since: u32 },
    #[message(filled('L', Triangle), name = "Chain")]
    Links { life: u32, chain: Chain },
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Timer {
    Tick,
    /// The service time of the first job in the queue has passed.
    Served,
}

impl Hash for Timer {
    /// `Tick` adds nothing to the digests of released links.
    fn hash<H: Hasher>(&self, state: &mut H) {
        if *self == Self::Served {
            state.write_u8(1);
        }
    }
}

/// An event that a server reports to the monitor.
#[derive(Clone, Debug)]
pub(super) enum ServerEvent {
    /// The server replied from its history.
    Replied { is_read: bool },
    /// The server acknowledged an update that changed a value.
    Acknowledged { client: ProcessId, serial: u32 },
}

#[derive(Clone, Debug, Hash)]
pub(super) enum Role {
    Master(Master),
    Server(Server),
}

/// A running node.
#[derive(Clone, Debug, Hash)]
pub(crate) struct Node {
    pub(super) role: Role,
    pub(super) events: Unhashed<Vec<ServerEvent>>,
}

impl Node {
    pub(super) fn start(cx: &mut Cx<'_>, disk: &Disk) -> Self {
        let role = if cx.me() == MASTER {
            Role::Master(Master::start(cx, disk))
        } else {
            Role::Server(Server::start(cx, disk))
        };
        Self { role, events: Unhashed::default() }
    }

    pub(super) fn step(&mut self, cx: &mut Cx<'_>, event: Event<ChainReplication>) {
        self.events.0.clear();
        match &mut self.role {
            Role::Master(master) => master.step(cx, &event),
            Role::Server(server) => server.step(cx, event, &mut self.events.0),
        }
    }

    pub(super) fn master(&self) -> Option<&Master> {
        if let Role::Master(master) = &self.role { Some(master) } else { None }
    }

    pub(super) fn server(&self) -> Option<&Server> {
        if let Role::Server(server) = &self.role { Some(server) } else { None }
    }
}
