//! Checks that need a global view of the ring, which no node has.

use super::Chord;
use super::node::Node;
use crate::dht;
use crate::dht::Item;
use consistory_kernel::{Observation, ProcessId};
use consistory_protocol_api::blocks::kv::Key;

pub(super) fn member<'a>(observation: &Observation<'a, Chord>, id: ProcessId) -> Option<&'a Node> {
    observation.nodes[id.index()].as_deref().filter(|node| node.is_member())
}

/// Iterates over the ring members clockwise, starting at `position`.
pub(super) fn members(observation: &Observation<'_, Chord>, position: u32) -> impl Iterator<Item = ProcessId> {
    observation.config.ids.circle.successors(position).filter(|id| member(observation, *id).is_some())
}

/// A defect of the ring, with a member at which it shows.
#[derive(Clone, Copy, Debug)]
pub(super) enum RingViolation {
    /// The member has no live successor.
    DeadEnd(ProcessId),
    /// The member is on a second ring, or on one that wraps around the identifier space more than once.
    Split(ProcessId),
}

/// Follows each member's first live successor, and returns the first defect.
pub(super) fn find_ring_violation(observation: &Observation<'_, Chord>) -> Option<RingViolation> {
    let best =
        |id| member(observation, id)?.successors.iter().copied().find(|next| member(observation, *next).is_some());
    if let Some(id) = members(observation, 0).find(|id| best(*id).is_none()) {
        return Some(RingViolation::DeadEnd(id));
    }
    let mut reached_from = vec![None; observation.nodes.len()];
    let mut rounds = 0;
    for start in members(observation, 0) {
        let mut at = start;
        while reached_from[at.index()].is_none() {
            reached_from[at.index()] = Some(start);
            at = best(at)?;
        }
        if reached_from[at.index()] != Some(start) {
            continue;
        }
        let first = at;
        while let Some(next) = best(at) {
            rounds += u32::from(observation.config.position(next) <= observation.config.position(at));
            at = next;
            if at == first {
                break;
            }
        }
        if rounds > 1 {
            return Some(RingViolation::Split(first));
        }
    }
    None
}

/// Counts the live nodes that have not joined, or have a wrong successor list or predecessor.
pub(super) fn incorrect_nodes(observation: &Observation<'_, Chord>) -> usize {
    let ring: Vec<ProcessId> = members(observation, 0).collect();
    let is_correct = |index: &usize| {
        member(observation, ring[*index]).is_some_and(|node| {
            let after = |steps| ring[(index + steps) % ring.len()];
            let successors = (1..=observation.config.replication_factor().min(ring.len())).map(after);
            node.predecessor == Some(after(ring.len() - 1)) && node.successors.iter().copied().eq(successors)
        })
    };
    observation.up().count() - (0..ring.len()).filter(is_correct).count()
}

/// Returns whether a key is on all nodes that should replicate it, or `None` if no node has it.
pub(super) fn is_placed(observation: &Observation<'_, Chord>, key: Key, item: Item) -> Option<bool> {
    let has = |id: ProcessId| {
        let node = observation.nodes[id.index()].as_ref();
        node.and_then(|node| node.keys.get(&key)).is_some_and(|replica| replica.item >= item)
    };
    let position = dht::key_position(key);
    let exists = observation.config.ids.circle.successors(position).any(has);
    exists.then(|| members(observation, position).take(observation.config.replication_factor()).all(has))
}
