//! The identifiers of nodes: hashed or chosen by the user, in a space of up to 32 bits.
//!
//! The protocols compute with 32-bit positions. A shorter identifier is the leading bits of a position, and a node is at
//! the last position with its identifier, so that it owns the keys whose identifier equals its own.

use consistory_kernel::{Cx, Fact, MarkKind, ProcessId, Protocol};
use consistory_protocol_api::blocks::hashing::HashRing;
use consistory_protocol_api::blocks::why::number;
use consistory_protocol_api::lists::{ListParameter, entry_problem, first_duplicate};
use consistory_protocol_api::settings::SettingNotes;
use consistory_scene::{Arg, Text, text};
use core::ops::RangeInclusive;
use std::collections::BTreeSet;
use std::rc::Rc;

/// How many bits are shown of identifiers that are too long to show in full.
const SHOWN_BITS: RangeInclusive<u32> = 8..=16;

/// The parameter `ids`, which gives each node its identifier.
pub(crate) const LISTS: &[ListParameter] =
    &[ListParameter::new("ids", "dht.parameter.ids", "dht.hint.ids", "hashed").determining("nodes", 0)];

/// The identifiers of all possible nodes. Each is a hash of the node's name, so any node can compute it.
#[derive(Debug, Default)]
pub(crate) struct NodeIds {
    /// The nodes sorted by identifier.
    pub circle: HashRing,
    /// The identifiers, indexed by node id.
    pub of: Vec<u32>,
    /// The number of initial members.
    pub founders: u16,
}

impl NodeIds {
    /// Computes the identifiers of `nodes` nodes, of which the last `spare` are not initial members.
    pub(crate) fn new(nodes: u16, spare: u32, seed: u64) -> Self {
        let circle = HashRing::new(seed, &(0..nodes).map(ProcessId).collect::<Vec<_>>(), 1);
        let mut of = vec![0; nodes.into()];
        for (position, node) in &circle.points {
            of[node.index()] = *position;
        }
        Self { circle, of, founders: super::initial_members(nodes, spare) }
    }

    /// Gives the first nodes the `chosen` identifiers, and shortens the others to `bits` bits. A node whose identifier is
    /// taken gets the next free one. Returns the resulting space.
    pub(crate) fn assign(&mut self, bits: u32, chosen: &[u32]) -> IdSpace {
        let bits = bits.max(least_bits(self.of.len(), chosen));
        let space = IdSpace { bits, shown_bits: bits };
        if bits < u32::BITS || !chosen.is_empty() {
            let mut taken = BTreeSet::new();
            for (index, position) in self.of.iter_mut().enumerate() {
                *position = space.position(chosen.get(index).copied().unwrap_or(space.id(*position)));
                while !taken.insert(*position) {
                    *position = space.position(space.id(*position).wrapping_add(1));
                }
            }
            self.circle.points = self.of.iter().copied().zip((0..).map(ProcessId)).collect();
            self.circle.points.sort_unstable();
        }
        if bits <= *SHOWN_BITS.end() {
            return space;
        }
        let distinguishing = self.circle.points.windows(2).map(|pair| (pair[0].0 ^ pair[1].0).leading_zeros() + 1);
        IdSpace { bits, shown_bits: distinguishing.fold(*SHOWN_BITS.start(), u32::max).min(*SHOWN_BITS.end()) }
    }
}

/// Returns the length of the shortest identifiers that suffice for this many nodes and for the chosen ones.
fn least_bits(nodes: usize, chosen: &[u32]) -> u32 {
    chosen.iter().map(|id| u32::BITS - id.leading_zeros()).fold(nodes.next_power_of_two().ilog2(), u32::max)
}

/// Parses the entries of `ids`, which are distinct numbers.
pub(crate) fn parse_ids(entries: &[&str]) -> Result<Rc<[u32]>, Text> {
    let parse = |entry: &&str| entry.parse().map_err(|_| entry_problem("dht.problem.id", entry));
    let ids = entries.iter().map(parse).collect::<Result<Vec<u32>, _>>()?;
    first_duplicate(ids.iter().copied()).map_or(Ok(ids.into()), |id| Err(entry_problem("dht.problem.duplicate", &id)))
}

/// Checks that the chosen identifiers fit into `bits` bits.
pub(crate) fn check_ids(bits: u32, chosen: &[u32]) -> Result<(), Text> {
    let needed = least_bits(1, chosen);
    let Some(id) = chosen.iter().max().filter(|_| needed > bits) else { return Ok(()) };
    let text = entry_problem("dht.problem.range", id).with("bits", number(bits)).with("needed", number(needed));
    Err(text.with("last", Arg::Plain(((1_u32 << bits) - 1).to_string())))
}

/// Records where `spare`, `bits` and the statement `lookup` do not take effect as written.
pub(crate) fn note_limits(node_count: u16, spare: u32, bits: u32, chosen: &[u32], notes: &mut SettingNotes) {
    // One node must be an initial member.
    notes.limit("spare", spare, node_count.saturating_sub(super::initial_members(node_count, spare)).into(), "nodes");
    if least_bits(1, chosen) > bits {
        notes.adjust("bits", "dht.setting.bits");
    }
    notes.limit("bits", bits, bits.max(least_bits(node_count.into(), &[])), "nodes");
    if bits > *SHOWN_BITS.end() {
        notes.adjust("lookup", "dht.setting.lookup");
    }
}

/// The length of identifiers, and how many of their leading bits the user sees.
#[derive(Clone, Copy, Debug)]
pub(crate) struct IdSpace {
    pub(crate) bits: u32,
    pub(crate) shown_bits: u32,
}

impl Default for IdSpace {
    fn default() -> Self {
        Self { bits: u32::BITS, shown_bits: *SHOWN_BITS.start() }
    }
}

impl IdSpace {
    /// Returns the identifier at a position.
    pub(crate) fn id(self, position: u32) -> u32 {
        position >> (u32::BITS - self.bits)
    }

    /// Returns the position of an identifier, which is taken modulo the size of the space.
    fn position(self, id: u32) -> u32 {
        id << (u32::BITS - self.bits) | u32::MAX.checked_shr(self.bits).unwrap_or(0)
    }

    /// Returns the position of an identifier that a scenario looks up, and tells the user if it is outside the space.
    pub(crate) fn target<P: Protocol>(self, cx: &mut Cx<'_, P>, id: u32) -> u32 {
        let position = self.position(id);
        if self.id(position) != id {
            let facts = [("given", id), ("bits", self.bits), ("id", self.id(position))];
            cx.mark(MarkKind::Milestone, "dht.wraps", &facts.map(|(name, value)| (name, Fact::count(value))));
        }
        position
    }

    /// Returns the identifier at a position as the user sees it.
    pub(crate) fn shown(self, position: u32) -> u32 {
        position >> (u32::BITS - self.shown_bits)
    }

    /// Returns whether the user sees whole identifiers.
    pub(crate) fn is_shown_in_full(self) -> bool {
        self.shown_bits == self.bits
    }

    /// Says what the numbers in a diagram are.
    pub(crate) fn caption(self) -> Text {
        let key = if self.is_shown_in_full() { "dht.diagram.space" } else { "dht.diagram.leading_bits" };
        let text = text!(key, bits = number(self.bits), shown = number(self.shown_bits));
        text.with("last", number(self.shown(u32::MAX)))
    }
}
