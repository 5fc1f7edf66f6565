//! Keys on servers that come and go. A master says who is there; a scheme says whose each key is; servers hand keys over.
//!
//! `schemes` has the six of them, `master` the membership, `server` the hand-over.

mod master;
mod node;
pub mod properties;
mod schemes;
mod server;
mod spec;
mod view;

use crate::api::metadata::mutants;
use crate::blocks::control_nodes::servers;
use crate::partitioning::dht;
use consistory_kernel::{Chosen, Cx, Event, MS, Never, Parameter, ParameterKind, Protocol, Time, choices, parameters};
use std::rc::Rc;

pub use Placement as Registered;

/// The protocol.
#[derive(Clone, Copy, Debug)]
pub struct Placement;

/// Parameters.
#[derive(Clone, Debug)]
pub struct Config {
    /// Scheme.
    scheme: Scheme,
    /// Points of a server on the ring.
    points: u32,
    /// Copies of a key.
    replicas: u32,
    /// Keys.
    keys: u32,
    /// Keys are hashed; otherwise they are the numbers from 1 on.
    hashed: bool,
    /// Servers that may join later.
    spare: u32,
    /// Time between heartbeats.
    heartbeat: Time,
    /// What all hashes of the run depend on.
    salt: u64,
    /// The view that it starts with.
    first: Option<Rc<master::View>>,
}

impl Default for Config {
    fn default() -> Self {
        Self {
            scheme: Scheme::Ring,
            points: 16,
            replicas: 1,
            keys: 24,
            hashed: true,
            spare: 0,
            heartbeat: 60 * MS,
            salt: 0,
            first: None,
        }
    }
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
    /// A server forgets a key as it sends it.
    HandOverBeforeCopy = "hand-over-before-copy" breaks "moved-safely",
    /// A server believes a receipt that was given under another view.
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

    const PARAMETERS: &'static [Parameter<Config>] = parameters! { "placement.parameter." {
        live scheme: ParameterKind::Choice(Scheme::CHOICES),
        live points: ParameterKind::Number(1, 1_000),
        live replicas: ParameterKind::Number(1, 9),
        fixed keys: ParameterKind::Number(1, 20_000),
        fixed hashed: ParameterKind::SWITCH,
        fixed spare: ParameterKind::Number(0, 62),
        live heartbeat: ParameterKind::Duration(5 * MS, 60_000 * MS),
    } };
    const IS_OPEN: bool = true;
    const FAREWELL: Option<node::Timer> = Some(node::Timer::Leave);

    fn founders(config: &Config, count: u16) -> u16 {
        1 + dht::founders(count - 1, config.spare)
    }

    fn derive(config: &mut Config, count: u16, seed: u64) {
        config.salt = seed;
        let members = servers(Self::founders(config, count)).collect();
        config.first = Some(master::View::new(config, 1, schemes::Layout::new(config, members), members));
    }

    fn start(cx: &mut Cx<'_, Self>, disk: &Self::Durable) -> Self::Node {
        node::Node::start(cx, disk)
    }

    fn step(cx: &mut Cx<'_, Self>, node: &mut Self::Node, event: Event<Self>) {
        node.step(cx, event);
    }
}
