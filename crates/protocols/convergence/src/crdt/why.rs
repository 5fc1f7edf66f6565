//! The decisions that explain a run. The data type supplies the rule of each update and each conflict.

use super::node::{State, Update};
use super::{Crdt, Datatype, Mutant, ReplicationMode};
use crate::why::differences;
use consistory_kernel::{Cx, NodeSet, ProcessId, World};
use consistory_protocol_api::ClientOp;
use consistory_protocol_api::blocks::causality::VectorClock;
use consistory_protocol_api::blocks::labels::shortened;
use consistory_protocol_api::blocks::why::nodes;
use consistory_protocol_api::decisions::{Decision, VALUE_LENGTH_MAX, Weight, listed};
use consistory_protocol_api::internal::actors::node_of;
use consistory_scene::{Arg, Text, text};

/// Says which values the replicas have on their disks.
pub(super) fn data<D: Datatype>(world: &World<Crdt<D>>) -> Option<Text> {
    let values: Vec<String> = nodes(world).map(|id| Some(Crdt::data(world, id)?.headline())).collect::<Option<_>>()?;
    Some(match differences("crdt.why.at", &values) {
        Some(values) => text!("crdt.why.differ", values),
        None => text!("crdt.why.same", value = shortened(values.first()?, VALUE_LENGTH_MAX)),
    })
}

pub(super) fn starts<D: Datatype>(cx: &Cx<'_, Crdt<D>>, data: &D) -> Decision {
    changes(cx, Decision::cause(Text::key("crdt.why.starts")), data, data)
}

pub(super) fn reads<D: Datatype>(cx: &Cx<'_, Crdt<D>>, state: &State<D>, op: &D::Op) -> Decision {
    let decision = Decision::cause(text!("crdt.why.reads", vector = state.clock.text(cx.node_count())));
    let Some(key) = D::key(op) else { return decision.uses(cx.me()) };
    let versions = state.data.versions().iter().filter(|version| version.key == key);
    versions.fold(decision, |decision, version| decision.uses((cx.me(), version.writer, version.number)))
}

/// Explains a client's update before it is applied to `data`.
pub(super) fn updates<D: Datatype>(
    cx: &Cx<'_, Crdt<D>>,
    data: &D,
    update: &Update<D>,
    client: ProcessId,
    serial: u32,
) -> Decision {
    let rule = if cx.has_mutant(Mutant::Naive) { None } else { data.update_rule(cx, &update.op, &update.effect) };
    let has_no_effect = rule.as_ref().is_some_and(|rule| rule.weight == Weight::Step);
    let decision = Decision::cause(text!("crdt.why.updates", update = update.op.caption()));
    let decision = with_rule(changes(cx, decision, data, &applied(data, update)), rule.map(|rule| rule.text));
    if has_no_effect { decision.settling(client, serial) } else { decision.for_request(client, serial) }
}

pub(super) fn merges<D: Datatype>(
    cx: &Cx<'_, Crdt<D>>,
    from: ProcessId,
    [local, remote, merged]: [&State<D>; 3],
) -> Decision {
    let is_concurrent = !remote.clock.covers(&local.clock);
    let rule = if cx.has_mutant(Mutant::Naive) || cx.has_mutant(Mutant::LongerWins) {
        Some(Text::key(if merged.data == remote.data { "crdt.why.overwrites" } else { "crdt.why.keeps_own" }))
    } else if is_concurrent {
        local.data.merge_rule(cx, &remote.data, &merged.data)
    } else {
        None
    };
    let key = if cx.config().ship == ReplicationMode::Deltas { "crdt.why.merges_delta" } else { "crdt.why.merges" };
    let weight = if is_concurrent && rule.is_some() { Weight::Step } else { Weight::Cause };
    with_rule(changes(cx, Decision::new(text!(key, from), weight), &local.data, &merged.data), rule)
}

/// Explains another replica's update before it is applied to `local`.
pub(super) fn applies<D: Datatype>(cx: &Cx<'_, Crdt<D>>, local: &State<D>, update: &Update<D>) -> Decision {
    let after = applied(&local.data, update);
    let rule = if update.number() <= local.clock.get(update.source) {
        Some(Text::key("crdt.why.unchecked"))
    } else if !local.clock.covers(&update.dependencies) {
        Some(Text::key("crdt.why.too_early"))
    } else if update.dependencies.covers(&local.clock) {
        None
    } else if cx.has_mutant(Mutant::Naive) {
        Some(Text::key("crdt.why.naive"))
    } else {
        local.data.merge_rule(cx, &after.delta(&update.effect), &after)
    };
    let weight = if rule.is_some() { Weight::Step } else { Weight::Cause };
    with_rule(changes(cx, Decision::new(about("crdt.why.applies", update), weight), &local.data, &after), rule)
}

pub(super) fn buffers<D: Datatype>(clock: &VectorClock, update: &Update<D>) -> Decision {
    let lacking = update.dependencies.counts().filter(|(actor, count)| clock.get(*actor) < *count);
    let sources: NodeSet = lacking.map(|(actor, _)| node_of(actor)).collect();
    let text = about("crdt.why.buffers", update).with("nodes", listed(sources.nodes()));
    Decision::step(text).missing(sources.nodes()).awaiting(sources.nodes()).on_card()
}

/// Returns a sentence that names an update and its source.
pub(super) fn about<D: Datatype>(key: &'static str, update: &Update<D>) -> Text {
    text!(key, update = update.op.caption(), from = node_of(update.source))
}

fn applied<D: Datatype>(data: &D, update: &Update<D>) -> D {
    let mut after = data.clone();
    after.apply(update.applied_effect());
    after
}

/// Adds the new value to a decision, and makes it the cause of the card and of later reads.
fn changes<D: Datatype>(cx: &Cx<'_, Crdt<D>>, mut decision: Decision, before: &D, after: &D) -> Decision {
    decision.text = decision.text.with("value", Arg::Plain(shortened(&after.headline(), VALUE_LENGTH_MAX)));
    let added = after.versions().iter().filter(|version| !before.versions().contains(version));
    let decision = decision.on_card().sets(cx.me());
    added.fold(decision, |decision, version| decision.sets((cx.me(), version.writer, version.number)))
}

/// Ends a decision's sentence with a colon and a rule, if there is one.
fn with_rule(decision: Decision, rule: Option<Text>) -> Decision {
    let clause = rule.map_or_else(|| Text::plain(""), |rule| text!("crdt.why.rule", rule));
    Decision { text: decision.text.with("rule", Arg::Text(Box::new(clause))), ..decision }
}
