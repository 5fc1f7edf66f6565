//! The end-to-end oracle: the final ring, the placement of every key, and the final reads.

use super::Chord;
use super::node::Node;
use crate::dht;
use crate::dht::oracle::Write;
use crate::dht::{Item, oracle};
use consistory_kernel::{Map, Outcome, ProcessId};
use consistory_protocol_api::blocks::kv::Key;
use consistory_protocol_api::blocks::register::Reply;
use consistory_protocol_api::oracle::{FinalState, OracleError, require};

pub(super) fn check(state: &FinalState<'_, Chord>) -> Result<(), OracleError> {
    oracle::check_assumptions(state)?;
    let items = state.nodes().flat_map(|(_, node)| node.keys.iter().map(|(key, replica)| (*key, replica.item)));
    let mut writes = oracle::client_writes(state);
    let newest = oracle::newest_items(items);
    let initial_keys = state.config().initial_keys.iter().flatten();
    let initial_write =
        |&(key, item): &(Key, Item)| Write { key, value: item.value, invoked_at: 0, is_acknowledged: true };
    writes.extend(initial_keys.map(initial_write));
    oracle::require_written_values(state, &writes, &newest)?;
    let durable = oracle::require_durable_writes(state, &writes, &newest, |node| node.started_at.0)?;

    let mut ring: Vec<_> = state.nodes().collect();
    ring.sort_by_key(|(id, _)| state.config().position(*id));
    require_ideal_ring(state, &ring)?;
    let are_placed = newest.iter().all(|(key, item)| is_on_its_successors(state, &ring, *key, *item));
    require(are_placed, "the placement of each key on its successors")?;
    require_final_reads(state, &durable, &newest)
}

fn require_ideal_ring(state: &FinalState<'_, Chord>, ring: &[(ProcessId, &Node)]) -> Result<(), OracleError> {
    let config = state.config();
    let is_ideal = ring.iter().enumerate().all(|(index, (_, node))| {
        let following = ring.iter().cycle().skip(index + 1).take(ring.len()).map(|(id, _)| *id);
        node.predecessor == following.clone().nth(ring.len().saturating_sub(2))
            && node.successors.iter().copied().eq(following.take(config.replication_factor()))
    });
    // Stabilisation cannot repair several rings, or one that winds twice, once all neighbours agree with each other.
    let successor = |node: &Node| state.node(*node.successors.first()?);
    let is_split = ring.iter().all(|(id, node)| successor(node).is_some_and(|next| next.predecessor == Some(*id)))
        && ring.windows(2).any(|pair| pair[0].1.successors[0] != pair[1].0);
    let has_restarted = |(_, node): &&(ProcessId, &Node)| node.started_at.0 > 0;
    let may_exceed_bound = ring.iter().filter(has_restarted).count() >= config.replication_factor()
        || ring.iter().filter(|(id, _)| config.is_initial_member(*id)).all(|entry| has_restarted(&entry));
    if is_split && may_exceed_bound {
        return Err(OracleError::Excused("more failures than a successor list tolerates have split the ring"));
    }
    require(is_ideal, "the order of the ring")
}

/// Returns whether the key's owner and its successors store the item, and no other node has the key.
fn is_on_its_successors(state: &FinalState<'_, Chord>, ring: &[(ProcessId, &Node)], key: Key, item: Item) -> bool {
    let (before, after) =
        ring.split_at(ring.partition_point(|(id, _)| state.config().position(*id) < dht::key_position(key)));
    after.iter().chain(before).enumerate().all(|(rank, (_, node))| {
        node.keys.get(&key).map(|replica| replica.item) == (rank < state.config().replication_factor()).then_some(item)
    })
}

/// Requires that a final read on the ideal ring returns the newest value, or the last write that must have survived.
fn require_final_reads(
    state: &FinalState<'_, Chord>,
    durable: &[Write],
    newest: &Map<Key, Item>,
) -> Result<(), OracleError> {
    let history = state.history();
    let ideal_since = state.nodes().map(|(_, node)| node.neighbours_changed_at.0).max();
    for read in state.operations().into_iter().filter(|operation| operation.is_final) {
        let key = read.op.key();
        let Some(last) = durable.iter().rfind(|write| write.key == key) else { continue };
        if oracle::invoked_at(&history, read.op) > ideal_since {
            let expected = [Some(last.value), newest.get(&key).map(|item| item.value)];
            let is_visible = matches!(read.outcome, Outcome::Ok(Reply::Read(value)) if expected.contains(&value));
            require(is_visible, "the visibility of acknowledged writes")?;
        }
    }
    Ok(())
}
