//! The decisions that explain a run.

use super::message::{Tag, Version};
use super::node::{ClientRequest, Node, Operation, Phase};
use super::view::{tag_text, value_text};
use super::{Abd, Cx};
use crate::holdings::{ITEMS_MAX, assignment, holdings};
use consistory_kernel::World;
use consistory_protocol_api::ClientOp;
use consistory_protocol_api::blocks::kv::Key;
use consistory_protocol_api::decisions::{Decision, Weight, listed};
use consistory_scene::{IntoArg, Text, text};

/// Says which replicas store which values.
pub(super) fn data(world: &World<Abd>) -> Option<Text> {
    holdings(world.node_count(), &|id| {
        let registers = world.disk(id)?.registers.iter().take(ITEMS_MAX + 1);
        Some(registers.map(|(key, version)| value(*key, *version)).collect())
    })
}

/// The coordinator starts a phase, and waits for its peers.
pub(super) fn begins(cx: &Cx<'_>, text: Text, request: ClientRequest) -> Decision {
    let text = text.with("operation", request.op.caption().into_arg());
    for_request(Decision::cause(with_quorum(cx, text)), request).awaiting(cx.peers())
}

/// A write takes a tag above the number that its query has found, and above the last one that this writer has `used`.
pub(super) fn tags(cx: &Cx<'_>, request: ClientRequest, number: u32, query: Option<&Operation>, used: u32) -> Decision {
    let tag = tag_text(Tag { number, writer: cx.me() });
    let text = match query {
        Some(Operation { phase: Phase::Query { greatest, .. }, answered, .. }) => {
            let found = greatest.tag.number;
            let key = if number > found.saturating_add(1) { "abd.why.tags.used" } else { "abd.why.tags" };
            text!(key, tag, found, used, nodes = listed(answered.nodes()))
        }
        _ => text!("abd.why.tags.alone", tag),
    };
    begins(cx, text, request)
}

/// A read has its responses, and writes the greatest version back.
pub(super) fn writes_back(cx: &Cx<'_>, operation: &Operation, agreed: bool) -> Decision {
    let (key, weight) =
        if agreed { ("abd.why.writes_back.agreed", Weight::Cause) } else { ("abd.why.writes_back", Weight::Step) };
    let decision = Decision::new(about(key, cx, operation), weight);
    for_request(decision, operation.asked).awaiting(cx.peers())
}

/// The coordinator replies to the client.
pub(super) fn responds(cx: &Cx<'_>, operation: &Operation) -> Decision {
    let key = match operation.phase {
        Phase::Query { .. } => "abd.why.returns.early",
        Phase::Update { .. } if operation.asked.op.is_write() => "abd.why.acknowledges",
        Phase::Update { version: Version::INITIAL } => "abd.why.returns.nothing",
        Phase::Update { .. } => "abd.why.returns",
    };
    for_request(Decision::cause(about(key, cx, operation)), operation.asked)
}

pub(super) fn retries(cx: &Cx<'_>, operation: &Operation) -> Decision {
    let key =
        if matches!(operation.phase, Phase::Query { .. }) { "abd.why.retries.query" } else { "abd.why.retries.update" };
    let silent = || cx.peers().filter(|peer| !operation.answered.contains(*peer));
    let decision = Decision::attempt(about(key, cx, operation), "step.timeouts");
    for_request(decision, operation.asked).missing(silent()).awaiting(silent())
}

/// A replica compares the tag of an update with that of the version that it has.
pub(super) fn compares(key: Key, old: Version, new: Version, is_taken: bool) -> Decision {
    let text = |word| {
        text!(word, old = value(key, old), new = value(key, new), own = tag_text(old.tag), tag = tag_text(new.tag))
    };
    let decision = match (is_taken, new.tag > old.tag) {
        (true, _) if old == Version::INITIAL => Decision::cause(text("abd.why.stores.first")),
        (true, true) => Decision::cause(text("abd.why.stores")),
        (true, false) => Decision::step(text("abd.why.stores.older")),
        (false, _) if new == Version::INITIAL => Decision::cause(text("abd.why.keeps.only")),
        (false, _) => Decision::step(text("abd.why.keeps")),
    };
    decision.on_card()
}

/// Returns a sentence with an operation, the version and the responders of its phase, and the quorum.
fn about(key: &'static str, cx: &Cx<'_>, operation: &Operation) -> Text {
    let (Phase::Query { greatest: version, .. } | Phase::Update { version }) = operation.phase;
    let (op, tag, nodes) = (operation.asked.op, tag_text(version.tag), listed(operation.answered.nodes()));
    with_quorum(cx, text!(key, operation = op.caption(), value = value(op.key(), version), tag, nodes))
}

fn with_quorum(cx: &Cx<'_>, text: Text) -> Text {
    text.with("quorum", Node::quorum(cx).into_arg()).with("total", cx.node_count().into_arg())
}

fn for_request(decision: Decision, request: ClientRequest) -> Decision {
    decision.for_request(request.client, request.serial).on_card()
}

fn value(key: Key, version: Version) -> Text {
    assignment(key, &value_text(version))
}
