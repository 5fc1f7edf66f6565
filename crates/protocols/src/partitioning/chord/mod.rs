//! Chord (Stoica et al. 2001), with the corrections of Zave (2017).
//!
//! `ring` joins, stabilises and rectifies, `lookup` routes and fixes fingers, `keys` stores, copies and hands over.
//! `audit` looks at the whole ring for the properties.

mod audit;
mod keys;
mod lookup;
mod node;
pub mod properties;
mod ring;
mod spec;
mod view;

use crate::api::metadata::mutants;
use crate::blocks::kv::Key;
use crate::partitioning::dht;
use consistory_kernel::{Cx, Event, MS, Parameter, ParameterKind, ProcessId, Protocol, Time, parameters};
use std::rc::Rc;

pub use Chord as Registered;

/// The protocol.
#[derive(Clone, Copy, Debug)]
pub struct Chord;

/// Parameters.
#[derive(Clone, Debug)]
pub struct Config {
    /// The ring is built at the start.
    stable: bool,
    /// Successors in a list, and copies of a key.
    successors: u32,
    /// Lookups also pass along successor lists, as in the journal version.
    shortcuts: bool,
    /// Keys at the start.
    keys: u32,
    /// Nodes that may join later.
    spare: u32,
    /// Time between stabilisations.
    stabilise: Time,
    /// Time between repairs of a finger.
    fix_fingers: Time,
    /// Silence that means a failure.
    timeout: Time,
    /// The places of the nodes.
    ids: Rc<dht::Ids>,
    /// By node, the keys that it starts with.
    given: Rc<Vec<Vec<(Key, dht::Item)>>>,
}

impl Default for Config {
    fn default() -> Self {
        Self {
            stable: true,
            successors: 3,
            shortcuts: false,
            keys: 6,
            spare: 0,
            stabilise: 500 * MS,
            fix_fingers: 5_000 * MS,
            timeout: 60 * MS,
            ids: Rc::default(),
            given: Rc::default(),
        }
    }
}

impl Config {
    fn copies(&self) -> usize {
        self.successors as usize
    }

    fn place(&self, node: ProcessId) -> u32 {
        self.ids.of[node.index()]
    }

    /// Whether a node is in the ring from the start.
    fn is_founder(&self, node: ProcessId) -> bool {
        node.0 < if self.stable { self.ids.founders } else { 1 }
    }

    /// Whether a place lies in (from, to], which is the whole ring where the two are one.
    fn is_within(&self, from: ProcessId, place: u32, to: ProcessId) -> bool {
        let first = self.place(from).wrapping_add(1);
        place.wrapping_sub(first) <= self.place(to).wrapping_sub(first)
    }

    /// Whether a node lies in (from, to).
    fn is_between(&self, from: ProcessId, node: ProcessId, to: ProcessId) -> bool {
        node != to && self.is_within(from, self.place(node), to)
    }
}

/// A place as readers are told it.
fn degrees(place: u32) -> u64 {
    (u64::from(place) * 360) >> 32
}

mutants! { "chord.mutant." {
    /// A node remembers one successor only.
    NoSuccessorList = "no-successor-list" breaks "one-ring",
    /// Nobody asks its successor who stands between them.
    NoStabilise = "no-stabilise" breaks "right-lookups",
    /// A node forgets keys as it sends them to a new predecessor.
    HandOverBeforeCopy = "hand-over-before-copy" breaks "no-key-lost",
    /// As first published: a newcomer learns one successor, and a successor is adopted without asking it.
    Original = "original" breaks "one-ring",
} }

impl Protocol for Chord {
    type Config = Config;
    type Node = node::Node;
    type Durable = ();
    type Message = node::Message;
    type Timer = node::Timer;
    type Op = crate::blocks::register::Op;
    type Mutant = Mutant;
    type Monitor = properties::Monitor;

    const PARAMETERS: &'static [Parameter<Config>] = parameters! { "chord.parameter." {
        fixed stable: ParameterKind::SWITCH,
        fixed successors: ParameterKind::Number(1, 32),
        live shortcuts: ParameterKind::SWITCH,
        fixed keys: ParameterKind::Number(0, 1_000),
        fixed spare: ParameterKind::Number(0, 1_000),
        fixed stabilise: ParameterKind::Duration(10 * MS, 600_000 * MS),
        live fix_fingers: ParameterKind::Duration(10 * MS, 600_000 * MS),
        fixed timeout: ParameterKind::Duration(MS, 60_000 * MS),
    } };
    const IS_OPEN: bool = true;
    const FAREWELL: Option<node::Timer> = Some(node::Timer::Leave);

    fn founders(config: &Config, nodes: u16) -> u16 {
        dht::founders(nodes, config.spare)
    }

    fn derive(config: &mut Config, nodes: u16, seed: u64) {
        config.ids = Rc::new(dht::Ids::new(nodes, config.spare, seed));
        let mut given = vec![Vec::new(); nodes.into()];
        for (value, key) in (1..).zip((1..=config.keys).filter_map(|number| Key::parse(&format!("k{number}")))) {
            for holder in
                config.ids.circle.from(dht::place_of(key)).filter(|id| config.is_founder(*id)).take(config.copies())
            {
                given[holder.index()].push((key, dht::Item { written: 0, value }));
            }
        }
        config.given = Rc::new(given);
    }

    fn start(cx: &mut Cx<'_, Self>, (): &()) -> Self::Node {
        node::Node::start(cx)
    }

    fn step(cx: &mut Cx<'_, Self>, node: &mut Self::Node, event: Event<Self>) {
        node.step(cx, event);
    }
}
