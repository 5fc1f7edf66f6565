//! Checks that need a global view of the ring, which no node has.

use super::Chord;
use super::node::Node;
use crate::blocks::kv::Key;
use crate::partitioning::dht;
use crate::partitioning::dht::Item;
use consistory_kernel::{Observation, ProcessId};

pub(super) fn member<'a>(seen: &Observation<'a, Chord>, id: ProcessId) -> Option<&'a Node> {
    seen.nodes[id.index()].as_deref().filter(|node| node.is_member())
}

/// Iterates over the ring members clockwise, starting at `position`.
pub(super) fn members<'a>(seen: &'a Observation<'_, Chord>, place: u32) -> impl Iterator<Item = ProcessId> + 'a {
    seen.config.ids.circle.from(place).filter(|id| member(seen, *id).is_some())
}

/// Follows each member's first live successor. Returns a member where the chain ends, forms a second ring, or wraps
/// around the identifier space more than once.
pub(super) fn break_in(seen: &Observation<'_, Chord>) -> Option<ProcessId> {
    let best = |id| member(seen, id)?.successors.iter().copied().find(|next| member(seen, *next).is_some());
    let mut reached_from = vec![None; seen.nodes.len()];
    let mut rounds = 0;
    for start in members(seen, 0) {
        let mut at = start;
        while reached_from[at.index()].is_none() {
            reached_from[at.index()] = Some(start);
            let Some(next) = best(at) else { return Some(at) };
            at = next;
        }
        if reached_from[at.index()] != Some(start) {
            continue;
        }
        let first = at;
        while let Some(next) = best(at) {
            rounds += u32::from(seen.config.place(next) <= seen.config.place(at));
            at = next;
            if at == first {
                break;
            }
        }
        if rounds > 1 {
            return Some(first);
        }
    }
    None
}

/// Counts the live nodes that have not joined, or have a wrong successor list or predecessor.
pub(super) fn mistaken(seen: &Observation<'_, Chord>) -> usize {
    let ring: Vec<ProcessId> = members(seen, 0).collect();
    let is_right = |place: &usize| {
        member(seen, ring[*place]).is_some_and(|node| {
            let after = |steps| ring[(place + steps) % ring.len()];
            node.predecessor == Some(after(ring.len() - 1))
                && node.successors.iter().copied().eq((1..=seen.config.copies().min(ring.len())).map(after))
        })
    };
    seen.up().count() - (0..ring.len()).filter(is_right).count()
}

/// Returns whether a key is on all nodes that should replicate it, or `None` if no node has it.
pub(super) fn is_placed(seen: &Observation<'_, Chord>, key: Key, item: Item) -> Option<bool> {
    let has = |id: ProcessId| {
        seen.nodes[id.index()].as_ref().and_then(|node| node.keys.get(&key)).is_some_and(|held| held.item >= item)
    };
    let place = dht::place_of(key);
    seen.config.ids.circle.from(place).any(has).then(|| members(seen, place).take(seen.config.copies()).all(has))
}
