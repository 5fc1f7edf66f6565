//! The decisions that explain a run.

use super::Cx;
use super::lookup::{Purpose, Query};
use super::node::Node;
use crate::dht::{Item, LookupResult};
use consistory_kernel::ProcessId;
use consistory_protocol_api::blocks::kv::Key;
use consistory_protocol_api::blocks::why::number;
use consistory_protocol_api::decisions::{Decision, because, listed};
use consistory_scene::{Text, text};

/// Returns a sentence about `other`, with its identifier `at` and this node's `own`.
pub(super) fn about(cx: &Cx<'_>, key: &'static str, other: ProcessId) -> Text {
    text!(key, other, at = cx.config().shown_id(other), own = cx.config().shown_id(cx.me()))
}

/// Explains the next hop of a query.
pub(super) fn routes(cx: &Cx<'_>, key: &'static str, query: &Query, other: ProcessId) -> Decision {
    Decision::cause(about(cx, key, other).with("id", number(query.shown.0))).for_peer(other)
}

/// Makes a decision about the lookup with this number a cause of its request, and its last timeout a cause of it.
pub(super) fn for_lookup(decision: Decision, purpose: Purpose, origin: ProcessId, number: u32) -> Decision {
    let decision = decision.uses((origin, number));
    let (Purpose::Get(_, (client, serial)) | Purpose::Put(_, _, Some((client, serial)))) = purpose else {
        return decision;
    };
    decision.for_request(client, serial)
}

/// Explains the result of a requested lookup. It is a step unless a client's request goes on.
pub(super) fn found(cx: &Cx<'_>, purpose: Purpose, result: &LookupResult, owner: ProcessId) -> Decision {
    let (id, at) = (cx.config().space.shown(result.place), cx.config().shown_id(owner));
    let text = text!("chord.why.found", id, owner, at, path = listed(result.path.clone()));
    if matches!(purpose, Purpose::Place(_)) { Decision::step(text) } else { Decision::cause(text).awaiting([owner]) }
}

/// Explains why the last of `holders` confirms a write.
pub(super) fn replicated(cx: &Cx<'_>, key: Key, item: Item, holders: Vec<ProcessId>) -> Decision {
    let (nodes, count) = (listed(holders), cx.config().successors);
    Decision::cause(text!("chord.why.replicated", key = key.to_string(), value = item.value, nodes, count))
}

/// Explains the response to a read.
pub(super) fn reads(key: Key, value: Option<i64>) -> Decision {
    let key = key.to_string();
    Decision::cause(match value {
        Some(value) => text!("chord.why.reads", key, value),
        None => text!("chord.why.lacks", key),
    })
}

/// Reports the range that a node owns, if it knows its predecessor.
pub(super) fn report_range(cx: &Cx<'_>, node: &Node) {
    if let Some(predecessor) = node.predecessor {
        because(cx, || Decision::cause(about(cx, "chord.why.owns", predecessor)).on_card());
    }
}

/// Reports that `other` is about to become the successor, if it is closer than the present one.
pub(super) fn report_adoption(cx: &Cx<'_>, node: &Node, other: ProcessId) {
    let old = node.successors[0];
    if cx.is_explaining() && cx.config().is_between(cx.me(), other, old) {
        because(cx, || Decision::step(text!("chord.why.adopts", other, old)).on_card());
    }
}

/// Explains what has replaced the successor `old`, which has not responded.
pub(super) fn drops(node: &Node, old: ProcessId, was_last: bool) -> Decision {
    let text = match node.successors.first() {
        Some(other) => text!(if was_last { "chord.why.falls_back" } else { "chord.why.drops" }, old, other),
        None => text!("chord.why.stranded", old),
    };
    Decision::step(text).suspecting(old).on_card()
}
