//! The decisions that explain a run.

use super::item::{Database, Item};
use super::message::Message;
use super::{Dissemination, Epidemics, Mutant, StopRule};
use consistory_kernel::{Cx, ProcessId, World};
use consistory_protocol_api::blocks::kv::Key;
use consistory_protocol_api::blocks::labels::key_value;
use consistory_protocol_api::blocks::why::alive;
use consistory_protocol_api::decisions::{Decision, Weight, listed};
use consistory_protocol_api::internal::overlay_diagram::in_flight;
use consistory_scene::{Arg, LARGE_CLUSTER_MIN, Text, text};

/// Says how many of the nodes that are up have the latest update, and whether it can still spread.
pub(super) fn data(world: &World<Epidemics>) -> Option<Text> {
    let ((key, stamp), update) = world.monitor().newest()?;
    let item = name(Item { key, stamp, value: update.value });
    let held = || alive(world).map(|(id, node)| (id, node.item(key)));
    // A node that has no version of an item agrees with its deletion.
    let lacks = |(_, held): &(ProcessId, Option<Item>)| held.and_then(|held| held.value) != update.value;
    let (total, count) = (held().count(), held().filter(lacks).count());
    let Some((node, other)) = held().find(lacks) else {
        return (total > 0).then(|| match update.value {
            Some(_) => text!("epidemics.why.everywhere", item),
            None => text!("epidemics.why.deleted", key = key.to_string()),
        });
    };
    if let Some(other) = other.filter(|other| other.stamp > stamp) {
        return Some(text!("epidemics.why.superseded", item, node, other = name(other)));
    }
    if let Some(other) = other.filter(|_| update.value.is_none() && update.was_received_by(node)) {
        return Some(text!("epidemics.why.resurrected", node, other = name(other)));
    }
    let has_ended = match world.config().spread {
        Dissemination::AntiEntropy => false,
        Dissemination::Rumour => world.monitor().spreading == 0,
        Dissemination::DirectMail | Dissemination::Flood => true,
    };
    let is_final = has_ended && in_flight(world).all(|(_, message)| message.items().is_empty());
    let key = if is_final { "epidemics.why.residue" } else { "epidemics.why.incomplete" };
    Some(text!(key, item, count, total, nodes = listed(held().filter(lacks).map(|(id, _)| id))))
}

pub(super) fn starts(cx: &Cx<'_, Epidemics>, database: &Database) -> Decision {
    let key = match (database.items.is_empty(), cx.config().spread) {
        (true, _) => "epidemics.why.starts_empty",
        (false, Dissemination::Rumour) => "epidemics.why.restarts_cold",
        (false, _) => "epidemics.why.restarts",
    };
    Decision::cause(Text::key(key)).on_card()
}

pub(super) fn reads(cx: &Cx<'_, Epidemics>, key: Key, item: Option<Item>) -> Decision {
    Decision::cause(text!("epidemics.why.reads", key = key.to_string())).uses(state(cx, key, item))
}

pub(super) fn writes(cx: &Cx<'_, Epidemics>, item: Item) -> Decision {
    let next =
        if cx.config().spread == Dissemination::DirectMail { Text::key("epidemics.why.mails") } else { next(cx) };
    let text = text!("epidemics.why.writes", item = name(item), time = Arg::Time(item.stamp.time), next);
    Decision::cause(text).on_card().sets(state(cx, item.key, Some(item)))
}

/// Explains why a node stores a received item in place of `old`.
pub(super) fn stores(cx: &Cx<'_, Epidemics>, from: ProcessId, item: Item, old: Option<Item>) -> Decision {
    let about = |key| text!(key, item = name(item), from, next = next(cx), old = name(old.unwrap_or(item)));
    let decision = match old {
        None => Decision::cause(about("epidemics.why.first")).uses(state(cx, item.key, None)),
        Some(old) if old.stamp > item.stamp => Decision::step(about("epidemics.why.takes_older")),
        Some(_) if cx.has_mutant(Mutant::HalfMerge) => Decision::step(about("epidemics.why.half")),
        Some(_) => Decision::cause(about("epidemics.why.newer")),
    };
    decision.on_card().sets(state(cx, item.key, Some(item)))
}

/// Explains why a node that has `own` does not store a received item.
pub(super) fn ignores(from: ProcessId, item: Item, own: Option<Item>) -> Decision {
    let about = |key| text!(key, item = name(item), from, own = name(own.unwrap_or(item)));
    Decision::cause(about(match own {
        Some(own) if own.stamp == item.stamp => "epidemics.why.known",
        Some(own) if own.stamp > item.stamp => "epidemics.why.older",
        _ => "epidemics.why.expired",
    }))
}

pub(super) fn contacts(cx: &Cx<'_, Epidemics>, peer: ProcessId, message: &Message) -> Decision {
    match (message.items().last(), message) {
        (Some(item), _) => Decision::cause(text!("epidemics.why.pushes", peer)).uses(state(cx, item.key, Some(*item))),
        (None, Message::Ask { .. }) => Decision::cause(text!("epidemics.why.pulls", peer)),
        (None, _) => Decision::cause(text!("epidemics.why.compares", peer)),
    }
}

pub(super) fn stops(cx: &Cx<'_, Epidemics>, key: Key) -> Decision {
    let rule = match (cx.config().stop, cx.config().feedback) {
        (StopRule::Counter, true) => "epidemics.why.counter",
        (StopRule::Counter, false) => "epidemics.why.blind_counter",
        (StopRule::Coin, true) => "epidemics.why.coin",
        (StopRule::Coin, false) => "epidemics.why.blind_coin",
    };
    // In a small cluster, the moment at which the replicas agree is a step instead.
    let weight = if cx.node_count() < LARGE_CLUSTER_MIN { Weight::Cause } else { Weight::Step };
    Decision::new(text!(rule, key = key.to_string(), k = cx.config().k), weight).on_card()
}

pub(super) fn forgets(cx: &Cx<'_, Epidemics>, key: Key) -> Decision {
    let text = text!("epidemics.why.forgets", key = key.to_string(), time = Arg::Time(cx.config().certificates));
    Decision::step(text).on_card().sets(state(cx, key, None))
}

/// Says what a node does next with an update that is new to it.
fn next(cx: &Cx<'_, Epidemics>) -> Text {
    Text::key(match cx.config().spread {
        Dissemination::Rumour => "epidemics.why.hot",
        Dissemination::AntiEntropy => "epidemics.why.anti_entropy",
        Dissemination::DirectMail => "epidemics.why.keeps",
        Dissemination::Flood => "epidemics.why.floods",
    })
}

/// Identifies the state that this node has a version of a key, or none.
fn state(cx: &Cx<'_, Epidemics>, key: Key, item: Option<Item>) -> impl core::hash::Hash {
    (cx.me(), key, item.map(|item| item.stamp))
}

fn name(item: Item) -> Text {
    match item.value {
        Some(_) => Text::plain(key_value(item.key, item.value)),
        None => text!("epidemics.why.certificate", key = item.key.to_string()),
    }
}
