//! Leases and fencing tokens. A lock service grants a lease to one worker at a time (Gray and Cheriton 1989). The
//! holder increments a counter in a store with a read followed by a write. With fencing, the store rejects tokens lower
//! than the highest it has seen (Burrows 2006; Kleppmann 2016).

mod diagram;
mod node;
mod notes;
mod oracle;
pub(crate) mod properties;
mod spec;
mod view;
mod why;

use consistory_kernel::{MS, Never, Parameter, Protocol, Time};
use consistory_protocol_api::{Parameters, forward, mutants};
use std::rc::Rc;

consistory_protocol_api::register!(Leases);

#[derive(Clone, Copy, Debug)]
pub(crate) struct Leases;

#[derive(Clone, Debug, Parameters)]
#[parameters(prefix = "leases")]
pub(crate) struct Config {
    /// Whether the store checks fencing tokens.
    #[parameter(fixed, switch, default = true)]
    fencing: bool,
    #[parameter(fixed, duration = 100 * MS..=600_000 * MS, default = 300 * MS)]
    lease: Time,
}

mutants! { "leases.mutant." {
    /// The store records a new token only on writes, not on reads.
    UnfencedReads = "unfenced-reads" breaks "no-lost-update",
    /// After a restart, the lock service issues tokens from 1 again.
    ForgetToken = "forget-token" breaks "tokens-rise",
    /// After a restart, the lock service does not wait for the previous lease to expire.
    NoGrace = "no-grace" breaks "one-lease",
} }

impl Protocol for Leases {
    type Config = Config;
    type Node = node::Node;
    type Durable = Rc<node::Durable>;
    type Message = node::Message;
    type Timer = node::Timer;
    type Op = Never;
    type Mutant = Mutant;
    type Monitor = properties::Monitor;

    const PARAMETERS: &'static [Parameter<Config>] = Config::PARAMETERS;

    forward!(start => node::Node::start, step => node::Node::step);
}
