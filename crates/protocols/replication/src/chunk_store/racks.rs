//! Replica placement (§4.2). Servers are assigned to racks round robin: n1 to the first, n2 to the second.

use super::node::ChunkSet;
use super::{Config, PlacementPolicy};
use consistory_kernel::{ProcessId, Set};
use consistory_protocol_api::blocks::control_nodes::servers;
use consistory_protocol_api::blocks::hashing::hash_of;
use std::rc::Rc;

pub(super) fn rack(config: &Config, server: ProcessId) -> u32 {
    u32::from(server.0 - 1) % config.racks + 1
}

/// Returns the penalty for adding a replica on `server`, given the current `holders`. Lower is better.
pub(super) fn placement_penalty(config: &Config, holders: &[ProcessId], server: ProcessId) -> usize {
    let near = holders.iter().filter(|id| rack(config, **id) == rack(config, server)).count();
    match config.placement {
        PlacementPolicy::Racks => near,
        PlacementPolicy::Random => 0,
        PlacementPolicy::OneRack => holders.len() - near,
    }
}

/// Returns the replica to delete: the last in a fixed order that ranks one replica per rack before any rack's second.
/// The first replicas in that order are never deleted, however stale the master's information is.
pub(super) fn excess_replica(config: &Config, chunk: u32, holders: &[ProcessId]) -> Option<ProcessId> {
    let rank = |id: ProcessId| hash_of(0, chunk.into(), id.0.into());
    let precedes = |one: ProcessId, other| rack(config, one) == rack(config, other) && rank(one) < rank(other);
    let rank_in_rack = |id| holders.iter().filter(|other| precedes(**other, id)).count();
    holders.iter().copied().max_by_key(|id| (rank_in_rack(*id), rank(*id)))
}

/// Returns the initial chunks of each node.
pub(super) fn initial_placement(config: &Config, count: u16, seed: u64) -> Rc<[ChunkSet]> {
    let mut initial_chunks = vec![Set::new(); count.into()];
    for chunk in 0..config.chunks {
        let mut holders = Vec::new();
        for _ in 0..config.copies {
            let cost =
                |id: &ProcessId| (placement_penalty(config, &holders, *id), hash_of(seed, chunk.into(), id.0.into()));
            let best = servers(count).filter(|id| !holders.contains(id)).min_by_key(cost);
            holders.extend(best);
        }
        for holder in holders {
            initial_chunks[holder.index()].insert(chunk);
        }
    }
    initial_chunks.into_iter().map(Rc::new).collect()
}
