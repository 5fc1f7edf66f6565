//! Chord (Stoica et al. 2001), with the corrections of Zave (2017).
//!
//! `ring` implements join, stabilise and rectify. `lookup` routes queries and maintains the finger table. `keys`
//! stores, replicates and transfers keys. `audit` and `principals` inspect the whole ring for the property checks.
//! `diagram` draws the identifier circle, with the lookup that `trace` reconstructs. `why` words the decisions.

mod audit;
mod diagram;
mod keys;
mod lookup;
mod node;
mod oracle;
mod principals;
pub mod properties;
mod ring;
mod spec;
mod trace;
mod view;
mod why;

use crate::dht;
use consistory_kernel::{Fact, MS, Membership, Parameter, ProcessId, Protocol, Time};
use consistory_protocol_api::blocks::kv::Key;
use consistory_protocol_api::{Parameters, forward, mutants};
use std::rc::Rc;

consistory_protocol_api::register!(Chord);

type Cx<'a> = consistory_kernel::Cx<'a, Chord>;

#[derive(Clone, Copy, Debug)]
pub(crate) struct Chord;

#[derive(Clone, Debug, Parameters)]
#[parameters(prefix = "chord")]
pub(crate) struct Config {
    /// Whether the run starts with a fully stabilised ring.
    #[parameter(fixed, switch, default = true)]
    stable: bool,
    /// The length of the successor list, which is also the replication factor.
    #[parameter(fixed, number = 1..=32, default = 3)]
    successors: u32,
    /// Whether lookups also route through successor lists, as in the journal version of the paper.
    #[parameter(live, switch, default = false)]
    shortcuts: bool,
    /// The number of keys stored at the start.
    #[parameter(fixed, number = 0..=1_000, default = 6)]
    keys: u32,
    /// The number of nodes that may join later.
    #[parameter(fixed, number = 0..=1_000, default = 0)]
    spare: u32,
    /// The stabilisation interval.
    #[parameter(fixed, duration = 10 * MS..=600_000 * MS, default = 500 * MS)]
    stabilise: Time,
    /// The interval between finger refreshes.
    #[parameter(live, duration = 10 * MS..=600_000 * MS, default = 5_000 * MS)]
    fix_fingers: Time,
    /// The failure detection timeout.
    #[parameter(fixed, duration = MS..=60_000 * MS, default = 60 * MS)]
    timeout: Time,
    /// The ring identifiers of the nodes.
    #[parameter(skip)]
    ids: Rc<dht::NodeIds>,
    /// The length of identifiers, as set.
    #[parameter(fixed, number = 1..=32, default = u32::BITS, label = "dht.parameter.bits")]
    bits: u32,
    /// The identifiers that the user chose for the nodes. Empty if they are hashed.
    #[parameter(skip)]
    chosen_ids: Rc<[u32]>,
    /// The identifier space in use.
    #[parameter(skip)]
    space: dht::IdSpace,
    /// The keys that each node starts with, indexed by node id.
    #[parameter(skip)]
    initial_keys: Rc<Vec<Vec<(Key, dht::Item)>>>,
}

impl Config {
    fn replication_factor(&self) -> usize {
        self.successors as usize
    }

    fn position(&self, node: ProcessId) -> u32 {
        self.ids.of[node.index()]
    }

    /// Returns a node's identifier as the user sees it.
    fn shown_id(&self, node: ProcessId) -> u32 {
        self.space.shown(self.position(node))
    }

    /// Returns whether a node is in the ring from the start.
    fn is_initial_member(&self, node: ProcessId) -> bool {
        node.0 < if self.stable { self.ids.founders } else { 1 }
    }

    /// Iterates over the initial members clockwise, starting at `position`.
    fn initial_members_from(&self, position: u32) -> impl Iterator<Item = ProcessId> {
        self.ids.circle.successors(position).filter(|id| self.is_initial_member(*id))
    }

    /// Returns whether `position` lies in (from, to]. If `from == to`, the interval is the whole ring.
    fn is_within(&self, from: ProcessId, position: u32, to: ProcessId) -> bool {
        let first = self.position(from).wrapping_add(1);
        position.wrapping_sub(first) <= self.position(to).wrapping_sub(first)
    }

    /// Returns whether `node` lies in (from, to).
    fn is_between(&self, from: ProcessId, node: ProcessId, to: ProcessId) -> bool {
        node != to && self.is_within(from, self.position(node), to)
    }

    /// Returns the key of a note about a position, and the fact for that position: `with_id` and the identifier if the
    /// user sees it in full, and otherwise `released` and the angle in degrees, which released transcripts record.
    fn note_at<'a>(&self, position: u32, released: &'a str, with_id: &'a str) -> (&'a str, (&'static str, Fact)) {
        if self.space.is_shown_in_full() {
            (with_id, ("id", Fact::count(self.space.id(position))))
        } else {
            (released, ("place", Fact::count((u64::from(position) * 360) >> 32)))
        }
    }
}

mutants! { "chord.mutant." {
    /// A node keeps only one successor.
    NoSuccessorList = "no-successor-list" breaks "one-ring",
    /// Nodes never run stabilisation.
    NoStabilise = "no-stabilise" breaks "right-lookups",
    /// A node deletes keys as soon as it sends them to a new predecessor.
    HandOverBeforeCopy = "hand-over-before-copy" breaks "no-key-lost",
    /// The protocol as first published: a joining node learns only one successor, a new successor is adopted without
    /// being contacted, and a node whose last successor fails does not rejoin.
    Original = "original" breaks "one-ring",
} }

impl Protocol for Chord {
    type Config = Config;
    type Node = node::Node;
    type Durable = ();
    type Message = node::Message;
    type Timer = node::Timer;
    type Op = consistory_protocol_api::blocks::register::Op;
    type Mutant = Mutant;
    type Monitor = properties::Monitor;

    const PARAMETERS: &'static [Parameter<Config>] = Config::PARAMETERS;
    const MEMBERSHIP: Option<Membership<Self>> = Some(Membership {
        founders: |config, nodes| dht::initial_members(nodes, config.spare),
        farewell: Some(node::Timer::Leave),
    });

    fn derive(config: &mut Config, nodes: u16, seed: u64) {
        let mut ids = dht::NodeIds::new(nodes, config.spare, seed);
        config.space = ids.assign(config.bits, &config.chosen_ids);
        config.ids = Rc::new(ids);
        let mut initial_keys = vec![Vec::new(); nodes.into()];
        for (value, key) in (1..).zip((1..=config.keys).filter_map(|number| Key::parse(&format!("k{number}")))) {
            for holder in config.initial_members_from(dht::key_position(key)).take(config.replication_factor()) {
                initial_keys[holder.index()].push((key, dht::Item { written: 0, value }));
            }
        }
        config.initial_keys = Rc::new(initial_keys);
    }

    forward!(start => |cx, &()| node::Node::start(cx), step => node::Node::step);
}
