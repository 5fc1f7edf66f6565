//! Gossip (epidemic) protocols that spread updates through a replicated database.
//!
//! Source: Demers, Greene, Hauser, Irish, Larson, Shenker, Sturgis, Swinehart and Terry, "Epidemic Algorithms for
//! Replicated Database Maintenance", 1987. Any node may update an item, and each node periodically contacts a random
//! peer. No node tracks which peers have an update. Direct mail, anti-entropy and rumour mongering are from the paper.
//! Flooding is the usual alternative when each node knows only its neighbours.
//!
//! [`item`] defines the database, [`message`] the messages, [`node`] and `gossip` the state machine, [`rumours`] the
//! stopping rules, [`topology`] the topologies, and [`theory`] the analytical model. [`properties`] checks and
//! measures a run, `oracle` checks its outcome, `view` renders it, and `why` explains it.

mod diagram;
mod gossip;
pub(crate) mod item;
pub(crate) mod message;
pub(crate) mod node;
pub(crate) mod op;
mod oracle;
pub(crate) mod properties;
pub(crate) mod rumours;
mod spec;
#[cfg(test)]
mod tests;
pub(crate) mod theory;
pub(crate) mod topology;
mod view;
mod why;

use consistory_kernel::{MS, Membership, Parameter, Protocol, Time, choices};
use consistory_protocol_api::{Parameters, forward, mutants};
use item::Database;
use message::Message;
use node::Node;
use op::Op;
use properties::Monitor;
use topology::Topology;

consistory_protocol_api::register!(Epidemics);

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(crate) struct Epidemics;

/// Protocol parameters, shared by all nodes.
#[derive(Clone, Debug, PartialEq, Eq, Parameters)]
#[parameters(prefix = "epidemics")]
pub(crate) struct Config {
    /// The dissemination method.
    #[parameter(live, choice, default = Dissemination::Rumour)]
    pub spread: Dissemination,
    /// The direction in which updates flow during an exchange.
    #[parameter(live, choice, default = Direction::Push)]
    pub direction: Direction,
    /// Whether the recipient of a rumour reports if it was new (the paper's feedback, as opposed to blind, variant).
    #[parameter(live, switch, default = true)]
    pub feedback: bool,
    /// The rule by which a node loses interest in a rumour.
    #[parameter(live, choice, default = StopRule::Counter)]
    pub stop: StopRule,
    /// The number of rounds with only unnecessary contacts after which a node loses interest: exact for a counter, the
    /// mean for a coin.
    #[parameter(live, number = 1..=100, default = 2)]
    pub k: u32,
    /// Whether rounds are synchronised across nodes.
    #[parameter(fixed, choice, default = Rounds::Synchronous)]
    pub rounds: Rounds,
    /// The gossip interval, in microseconds.
    #[parameter(live, duration = MS..=60_000 * MS, default = 100 * MS)]
    pub every: Time,
    /// The topology, which determines the peers that a node can contact.
    #[parameter(fixed, choice, default = Topology::All)]
    pub peers: Topology,
    /// The connection limit: how many incoming contacts a node accepts per round. 0 means unlimited.
    #[parameter(live, number = 0..=100, default = 0)]
    pub connections: u32,
    /// The paper's hunt limit: how many other peers a node tries after a busy peer rejects it.
    #[parameter(live, number = 0..=100, default = 0)]
    pub hunt: u32,
    /// The retention time of death certificates (tombstones), in microseconds.
    #[parameter(live, duration = 0..=3_600_000 * MS, default = 60_000 * MS)]
    pub certificates: Time,
}

/// The dissemination method.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(crate) enum Dissemination {
    /// Rumour mongering: an infective node spreads an update until it loses interest (§1.4).
    Rumour,
    /// Anti-entropy: each node periodically compares its whole database with a random peer's (§1.3).
    AntiEntropy,
    /// Direct mail: the node that accepts a write sends it once to all its peers (§1.2).
    DirectMail,
    /// Flooding: on first receipt, a node forwards an update to all neighbours except the sender.
    Flood,
}

/// The direction in which updates flow during an exchange.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(crate) enum Direction {
    /// From the initiator to its peer.
    Push,
    /// From the peer to the initiator.
    Pull,
    /// In both directions.
    PushPull,
}

impl Direction {
    /// Returns whether the initiator sends updates.
    pub(crate) fn pushes(self) -> bool {
        matches!(self, Self::Push | Self::PushPull)
    }

    /// Returns whether the initiator requests updates.
    pub(crate) fn pulls(self) -> bool {
        matches!(self, Self::Pull | Self::PushPull)
    }
}

/// The rule by which a node loses interest in a rumour.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(crate) enum StopRule {
    /// After `k` rounds with only unnecessary contacts. A round that infects a peer resets the count.
    Counter,
    /// With probability 1/k after each round with only unnecessary contacts.
    Coin,
}

/// The timing of gossip rounds.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(crate) enum Rounds {
    /// All nodes gossip at the same time. An update received in one round is forwarded from the next round on.
    Synchronous,
    /// Each node has its own phase, and an update can be forwarded as soon as it is received.
    Continuous,
}

choices! { Dissemination {
    Rumour = "rumour", "epidemics.spread.rumour";
    AntiEntropy = "anti-entropy", "epidemics.spread.anti_entropy";
    DirectMail = "direct-mail", "epidemics.spread.direct_mail";
    Flood = "flood", "epidemics.spread.flood";
} }

choices! { Direction {
    Push = "push", "epidemics.direction.push";
    Pull = "pull", "epidemics.direction.pull";
    PushPull = "push-pull", "epidemics.direction.push_pull";
} }

choices! { StopRule {
    Counter = "counter", "epidemics.stop.counter";
    Coin = "coin", "epidemics.stop.coin";
} }

choices! { Rounds {
    Synchronous = "synchronous", "epidemics.rounds.synchronous";
    Continuous = "continuous", "epidemics.rounds.continuous";
} }

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(crate) enum Timer {
    /// Starts the next gossip round.
    Call,
}

mutants! { "epidemics.mutant." {
    /// A node accepts any received version, even if it has a newer one.
    TakeAny = "take-any" breaks "never-older",
    /// A node that already has an item adopts the newer timestamp but keeps its old value.
    HalfMerge = "half-merge" breaks "only-written",
} }

impl Protocol for Epidemics {
    type Config = Config;
    type Node = Node;
    type Durable = Database;
    type Message = Message;
    type Timer = Timer;
    type Op = Op;
    type Mutant = Mutant;
    type Monitor = Monitor;

    const PARAMETERS: &'static [Parameter<Config>] = Config::PARAMETERS;
    const MEMBERSHIP: Option<Membership<Self>> = Some(Membership::DEFAULT);

    forward!(start => Node::start, step => Node::step);
}
