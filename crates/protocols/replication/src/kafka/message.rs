//! The messages, the metadata and the errors.

use super::Cx;
use super::eligibility::Eligibility;
use super::log::{EpochEnd, Record};
use consistory_kernel::{Map, NodeSet, ProcessId};
use consistory_protocol_api::Message;
use consistory_protocol_api::blocks::control_nodes::servers;
use std::rc::Rc;

/// One uptime of a broker.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub(super) struct Registration {
    /// The id that the broker chose when it started.
    pub(super) incarnation: u32,
    /// The broker epoch, which the controller assigned.
    pub(super) epoch: u32,
    pub(super) is_fenced: bool,
}

/// The state of the controller's metadata log.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub(crate) struct Metadata {
    /// The length of that log.
    pub(super) version: u32,
    pub(super) brokers: Map<ProcessId, Registration>,
    pub(super) leader: Option<ProcessId>,
    pub(super) leader_epoch: u32,
    /// Counts the changes of the leader and the ISR.
    pub(super) partition_epoch: u32,
    pub(super) isr: NodeSet,
    pub(super) eligibility: Eligibility,
}

impl Metadata {
    /// Returns the metadata of a new partition on running brokers.
    pub(super) fn initial(cx: &Cx<'_>) -> Self {
        let nodes = cx.node_count();
        let eligibility = Eligibility { min_isr: Eligibility::configured_min_isr(cx), ..Eligibility::default() };
        let brokers = servers(nodes).map(|id| (id, Registration::default())).collect();
        let (leader, isr) = (servers(nodes).next(), servers(nodes).collect());
        Self { version: 1, brokers, leader, isr, eligibility, ..Self::default() }
    }

    /// Returns the replicas that must have every committed record: the ISR and the ELR.
    pub(super) fn candidates(&self) -> NodeSet {
        self.isr | self.eligibility.replicas
    }

    /// Returns a broker's epoch, unless it is fenced.
    pub(super) fn live_epoch(&self, broker: ProcessId) -> Option<u32> {
        self.brokers.get(&broker).filter(|registration| !registration.is_fenced).map(|registration| registration.epoch)
    }

    /// Returns a broker's epoch, if this incarnation of it is registered.
    pub(super) fn epoch_of(&self, broker: ProcessId, incarnation: u32) -> Option<u32> {
        self.brokers.get(&broker).filter(|known| known.incarnation == incarnation).map(|known| known.epoch)
    }
}

/// Orders a follower's fetches and identifies their responses, as a connection would.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(crate) struct FetchId {
    pub(super) broker_epoch: u32,
    pub(super) number: u32,
}

/// A request for the records from the follower's log end offset on.
#[derive(Clone, Copy, Debug, Hash)]
pub(crate) struct Fetch {
    pub(super) id: FetchId,
    pub(super) leader_epoch: u32,
    pub(super) offset: u32,
    /// The epoch of the follower's last record.
    pub(super) last_epoch: Option<u32>,
}

/// The response to a fetch.
#[derive(Clone, Debug, Hash)]
pub(crate) enum Fetched {
    Records { records: Vec<Record>, high_watermark: u32 },
    Diverging(EpochEnd),
    Error(Error),
}

/// A leader's proposal of another ISR.
#[derive(Clone, Copy, Debug, Hash)]
pub(crate) struct IsrChange {
    pub(super) partition_epoch: u32,
    pub(super) isr: NodeSet,
    /// The replica that it adds, with the broker epoch in which that has caught up.
    pub(super) added: Option<(ProcessId, u32)>,
}

/// A message between nodes.
#[derive(Clone, Debug, Hash, Message)]
#[message(prefix = "kafka", bytes = 24)]
pub(crate) enum Message {
    #[message(filled('F', Circle), periodic)]
    Fetch(Fetch),
    #[message(hollow('F', Circle))]
    #[message(bytes = if let Fetched::Records { records, .. } = _1 { 16 + 32 * records.len() } else { 24 })]
    FetchResponse(FetchId, Fetched),
    #[message(filled('R', Square))]
    Register { incarnation: u32 },
    #[message(filled('H', Square), periodic)]
    Heartbeat { broker_epoch: u32, version: u32 },
    #[message(filled('A', Diamond))]
    AlterPartition(IsrChange),
    #[message(filled('M', Diamond), bytes = 24 + 12 * _0.brokers.len())]
    Metadata(Rc<Metadata>),
    /// The user's command `elect`.
    #[message(filled('E', Triangle))]
    ElectLeader(ProcessId),
}

/// An error code of Kafka's protocol.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(crate) enum Error {
    NotLeaderOrFollower,
    NotEnoughReplicas,
    NotEnoughReplicasAfterAppend,
    OutOfOrderSequenceNumber,
    OffsetNotAvailable,
    FencedLeaderEpoch,
    UnknownLeaderEpoch,
    DuplicateBrokerRegistration,
    InvalidUpdateVersion,
    IneligibleReplica,
    PreferredLeaderNotAvailable,
    ElectionNotNeeded,
}

impl Error {
    pub(super) fn word(self) -> &'static str {
        match self {
            Self::NotLeaderOrFollower => "kafka.error.NotLeaderOrFollower",
            Self::NotEnoughReplicas => "kafka.error.NotEnoughReplicas",
            Self::NotEnoughReplicasAfterAppend => "kafka.error.NotEnoughReplicasAfterAppend",
            Self::OutOfOrderSequenceNumber => "kafka.error.OutOfOrderSequenceNumber",
            Self::OffsetNotAvailable => "kafka.error.OffsetNotAvailable",
            Self::FencedLeaderEpoch => "kafka.error.FencedLeaderEpoch",
            Self::UnknownLeaderEpoch => "kafka.error.UnknownLeaderEpoch",
            Self::DuplicateBrokerRegistration => "kafka.error.DuplicateBrokerRegistration",
            Self::InvalidUpdateVersion => "kafka.error.InvalidUpdateVersion",
            Self::IneligibleReplica => "kafka.error.IneligibleReplica",
            Self::PreferredLeaderNotAvailable => "kafka.error.PreferredLeaderNotAvailable",
            Self::ElectionNotNeeded => "kafka.error.ElectionNotNeeded",
        }
    }
}
