//! Key placement under changing membership. A master publishes the membership, a hashing scheme assigns keys to
//! servers, and the servers migrate keys to their owners.
//!
//! `schemes` implements the six schemes, `master` the membership, and `store` the migration. `exercise` holds
//! the positions and names that a user has chosen, and `why` words the decisions.

mod diagram;
mod exercise;
mod master;
mod node;
mod oracle;
pub(crate) mod properties;
mod schemes;
mod server;
mod spec;
mod store;
mod view;
mod why;

use crate::dht;
use consistory_kernel::{MS, Membership, Never, Parameter, Protocol, Time, choices};
use consistory_protocol_api::blocks::control_nodes::servers;
use consistory_protocol_api::blocks::numbers::saturating_u32;
use consistory_protocol_api::{Parameters, forward, mutants};
use std::rc::Rc;

consistory_protocol_api::register!(Placement);

type Cx<'a> = consistory_kernel::Cx<'a, Placement>;

#[derive(Clone, Copy, Debug)]
pub(crate) struct Placement;

#[derive(Clone, Debug, Parameters)]
#[parameters(prefix = "placement")]
pub(crate) struct Config {
    #[parameter(live, choice, default = Scheme::Ring)]
    scheme: Scheme,
    /// The number of virtual nodes per server.
    #[parameter(live, number = 1..=1_000, default = 16)]
    points: u32,
    /// The replication factor.
    #[parameter(live, number = 1..=9, default = 1)]
    replicas: u32,
    #[parameter(fixed, number = 1..=20_000, default = 24)]
    keys: u32,
    /// Whether keys are hashed. Otherwise they are consecutive integers starting at 1.
    #[parameter(fixed, switch, default = true)]
    hashed: bool,
    /// The number of servers that may join later.
    #[parameter(fixed, number = 0..=62, default = 0)]
    spare: u32,
    /// The heartbeat interval.
    #[parameter(live, duration = 5 * MS..=60_000 * MS, default = 60 * MS)]
    heartbeat: Time,
    /// The number of positions on the ring, or 0 to leave it to [`Config::small_ring`].
    #[parameter(fixed, number = 0..=exercise::RING_SIZE_MAX, default = 0)]
    ring_size: u32,
    #[parameter(skip)]
    exercise: Rc<exercise::Exercise>,
    /// The salt for all hashes in the run.
    #[parameter(skip)]
    salt: u64,
    /// The initial view.
    #[parameter(skip)]
    first: Option<Rc<master::View>>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
enum Scheme {
    Modulo,
    Ring,
    Rendezvous,
    Jump,
    Maglev,
    BoundedLoads,
}

choices! { Scheme {
    Modulo = "modulo", "placement.parameter.scheme.modulo";
    Ring = "ring", "placement.parameter.scheme.ring";
    Rendezvous = "rendezvous", "placement.parameter.scheme.rendezvous";
    Jump = "jump", "placement.parameter.scheme.jump";
    Maglev = "maglev", "placement.parameter.scheme.maglev";
    BoundedLoads = "bounded-loads", "placement.parameter.scheme.bounded-loads";
} }

mutants! { "placement.mutant." {
    /// A server deletes a key as soon as it sends it.
    HandOverBeforeCopy = "hand-over-before-copy" breaks "moved-safely",
    /// A server trusts a receipt that was issued in a different view.
    AnyView = "any-view" breaks "moved-safely",
} }

impl Protocol for Placement {
    type Config = Config;
    type Node = node::Node;
    type Durable = Rc<u32>;
    type Message = node::Message;
    type Timer = node::Timer;
    type Op = Never;
    type Mutant = Mutant;
    type Monitor = properties::Monitor;

    const PARAMETERS: &'static [Parameter<Config>] = Config::PARAMETERS;
    const MEMBERSHIP: Option<Membership<Self>> = Some(Membership { founders, farewell: Some(node::Timer::Leave) });

    fn derive(config: &mut Config, count: u16, seed: u64) {
        config.salt = seed;
        if !config.exercise.keys.is_empty() {
            config.keys = saturating_u32(config.exercise.keys.len());
        }
        let members = servers(founders(config, count)).collect();
        config.first = Some(master::View::new(config, 1, schemes::Layout::new(config, members), None));
    }

    forward!(start => node::Node::start, step => node::Node::step);
}

/// Returns the number of initial members, including the master.
fn founders(config: &Config, count: u16) -> u16 {
    1 + dht::initial_members(count - 1, config.spare)
}
