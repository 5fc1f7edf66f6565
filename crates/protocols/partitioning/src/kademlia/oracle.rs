//! The end-to-end oracle. Kademlia is best effort under churn, so the exact checks apply to the writes that follow the
//! last change to any routing table.

use super::node::Node;
use super::{Config, Kademlia};
use crate::dht;
use crate::dht::{Item, oracle};
use consistory_kernel::{Outcome, ProcessId};
use consistory_protocol_api::blocks::kv::Key;
use consistory_protocol_api::blocks::register::{Op, Reply};
use consistory_protocol_api::oracle::{FinalState, OracleError, require};

pub(super) fn check(state: &FinalState<'_, Kademlia>) -> Result<(), OracleError> {
    oracle::check_assumptions(state)?;
    let items = state.nodes().flat_map(|(_, node)| node.keys.iter().map(|(key, replica)| (*key, replica.item)));
    let writes = oracle::client_writes(state);
    let newest = oracle::newest_items(items);
    oracle::require_written_values(state, &writes, &newest)?;
    oracle::require_durable_writes(state, &writes, &newest, |node| node.started_at.0)?;
    if !state.nodes().all(|(id, node)| has_full_buckets(state.config(), id, node)) {
        return Ok(());
    }
    let stable_since = state.nodes().map(|(_, node)| node.table_changed_at.0).max().unwrap_or(0);
    let mut stable_items = newest.iter().filter(|(_, item)| item.written > stable_since);
    let are_placed = stable_items.all(|(key, item)| is_on_closest_nodes(state, *key, *item));
    require(are_placed, "the placement of each value on the k closest nodes")?;
    let operations = state.operations();
    let history = state.history();
    let mut stable_writes = operations.iter().filter(|write| {
        matches!(write.op, Op::Write(..)) && oracle::invoked_at(&history, write.op) > Some(stable_since)
    });
    let is_missed = stable_writes.any(|write| {
        let mut empty_reads = operations.iter().filter(|read| read.outcome == Outcome::Ok(Reply::Read(None)));
        empty_reads.any(|read| read.op.key() == write.op.key() && write.precedes(read))
    });
    require(!is_missed, "the visibility of acknowledged writes")
}

/// Returns whether each bucket holds k responsive contacts, or all nodes of its subtree. Lookups are then exact.
fn has_full_buckets(config: &Config, id: ProcessId, node: &Node) -> bool {
    let others = (0..).map(ProcessId).take(config.ids.of.len()).filter(|other| *other != id);
    node.timeouts.is_empty()
        && (0..u32::BITS).all(|bucket| {
            let is_in_bucket = |other: &ProcessId| config.bucket(id, *other) == bucket;
            let size = others.clone().filter(is_in_bucket).count().min(config.k as usize);
            node.contacts.iter().copied().filter(is_in_bucket).count() == size
        })
}

/// Returns whether the k nodes closest to a key store the item, and no other node does.
fn is_on_closest_nodes(state: &FinalState<'_, Kademlia>, key: Key, item: Item) -> bool {
    let mut nodes: Vec<_> = state.nodes().collect();
    nodes.sort_by_key(|(id, _)| state.config().position(*id) ^ dht::key_position(key));
    (0..).zip(nodes).all(|(rank, (_, node))| (node.stored(key) == Some(item)) == (rank < state.config().k))
}
