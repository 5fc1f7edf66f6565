//! Distributed snapshots (Chandy and Lamport 1985). Bank branches transfer money to each other, and a read sums all of
//! it without pausing any branch.
//!
//! `channel` provides the reliable FIFO channels that the paper assumes, `node` implements the two marker rules, and
//! `why` explains a run.

mod channel;
mod diagram;
mod ledger;
mod node;
mod oracle;
pub(crate) mod properties;
mod spec;
mod topology;
mod view;
mod why;

use consistory_kernel::{MS, Parameter, Protocol, Time};
use consistory_protocol_api::{Parameters, forward, mutants};

consistory_protocol_api::register!(ChandyLamport);

#[derive(Clone, Copy, Debug)]
pub(crate) struct ChandyLamport;

#[derive(Clone, Debug, Parameters)]
#[parameters(prefix = "chandy-lamport")]
pub(crate) struct Config {
    #[parameter(live, duration = MS..=600_000 * MS, default = 100 * MS)]
    every: Time,
    #[parameter(live, duration = MS..=600_000 * MS, default = 150 * MS)]
    retry: Time,
    /// Whether branches pay only when a statement tells them to, and never acknowledge or retransmit.
    #[parameter(fixed, switch, default = false)]
    scripted: bool,
    #[parameter(skip)]
    channels: topology::Topology,
}

mutants! { "chandy-lamport.mutant." {
    /// Channels deliver in arrival order, so a payment can overtake a marker.
    NoFifo = "no-fifo" breaks "consistent-cut",
    /// Channel state is not recorded, only balances.
    IgnoreChannels = "ignore-channels" breaks "money-kept",
    /// A channel delivers a retransmitted message again.
    DeliverDuplicates = "deliver-duplicates" breaks "money-kept",
} }

impl Protocol for ChandyLamport {
    type Config = Config;
    type Node = node::Node;
    type Durable = std::rc::Rc<node::State>;
    type Message = node::Message;
    type Timer = node::Timer;
    type Op = consistory_protocol_api::blocks::counter::Op;
    type Mutant = Mutant;
    type Monitor = properties::Monitor;

    const PARAMETERS: &'static [Parameter<Config>] = Config::PARAMETERS;

    forward!(start => node::Node::start, step => node::Node::step);

    fn times_out(timer: node::Timer) -> bool {
        timer == node::Timer::Pay
    }
}
