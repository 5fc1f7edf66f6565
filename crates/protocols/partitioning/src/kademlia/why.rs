//! The decisions that explain a run. Lookups for maintenance report none.

use super::Cx;
use super::lookup::{PendingLookup, Purpose, QueryState};
use consistory_kernel::ProcessId;
use consistory_protocol_api::decisions::{Decision, listed};
use consistory_scene::{Text, text};

/// Returns a sentence about `other`, with its XOR `distance` from the target `id`.
pub(super) fn about(cx: &Cx<'_>, key: &'static str, other: ProcessId, position: u32) -> Text {
    let space = cx.config().space;
    text!(key, other, id = space.shown(position), distance = space.shown(cx.config().position(other) ^ position))
}

/// Makes a decision a cause of the request that a lookup serves, if any.
pub(super) fn for_purpose(decision: Decision, purpose: Purpose) -> Decision {
    let (Purpose::Get(_, (client, serial)) | Purpose::Put(_, _, Some((client, serial)))) = purpose else {
        return decision;
    };
    decision.for_request(client, serial)
}

/// Explains how the requested lookup with this number has ended at `found`.
pub(super) fn ends(cx: &Cx<'_>, lookup: &PendingLookup, number: u32, found: ProcessId, value: Option<i64>) -> Decision {
    let k = cx.config().k;
    let (mut closest, mut failed) = (Vec::new(), Vec::new());
    for candidate in lookup.candidates.values() {
        if closest.len() < k as usize {
            if candidate.state == QueryState::Failed { &mut failed } else { &mut closest }.push(candidate.id);
        }
    }
    let nodes = listed(closest.clone());
    let decision = match (lookup.purpose, value) {
        (Purpose::Get(key, _), Some(value)) => {
            Decision::cause(text!("kademlia.why.reads", key = key.to_string(), value, found))
        }
        (Purpose::Get(key, _), None) => Decision::cause(text!("kademlia.why.misses", key = key.to_string(), nodes, k)),
        (Purpose::Put(key, item, _), _) => {
            Decision::cause(text!("kademlia.why.writes", key = key.to_string(), value = item.value, nodes, k))
                .awaiting(closest)
        }
        _ => {
            let path = listed(lookup.path_to(cx.config(), found));
            Decision::step(about(cx, "kademlia.why.ends", found, lookup.position).with("path", path))
        }
    };
    for_purpose(failed.iter().fold(decision, |decision, other| decision.uses((number, *other))), lookup.purpose)
}
