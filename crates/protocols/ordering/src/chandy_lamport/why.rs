//! The decisions that explain a run.

use super::node::{Collection, LocalSnapshot, Message, SnapshotId, State};
use super::{ChandyLamport, Mutant};
use consistory_kernel::{Cx, ProcessId, World};
use consistory_protocol_api::blocks::why::nodes;
use consistory_protocol_api::decisions::{Decision, Weight, listed};
use consistory_scene::{Arg, Text, text};

/// Says which reports a snapshot lacks, or what the last one has counted.
pub(super) fn data(world: &World<ChandyLamport>) -> Option<Text> {
    if let Some((node, count)) = nodes(world).find_map(|id| Some((id, world.disk(id)?.count?))) {
        return Some(text!("chandy-lamport.why.incomplete", node, nodes = listed(count.missing.nodes())));
    }
    let (cut, _, sum, _) = world.monitor().last.0.as_ref().filter(|_| world.monitor().open.is_empty())?;
    let deposited: i64 = cut.values().map(|history| history.deposited).sum();
    let balances: i64 = cut.values().filter_map(|history| history.record).map(|record| record.balance).sum();
    Some(if deposited == *sum {
        text!("chandy-lamport.why.total", sum, balances, in_flight = sum - balances)
    } else {
        text!("chandy-lamport.why.wrong_total", sum, deposited)
    })
}

pub(super) fn starts(state: &State) -> Decision {
    match (state.records.first_key_value(), &state.count) {
        (Some((_, record)), _) => recording(record),
        (None, Some(count)) => collecting(count),
        (None, None) => balance(state, Text::key("chandy-lamport.why.starts")),
    }
}

/// Reports a new balance. While a branch takes part in a snapshot, its card is about that instead.
pub(super) fn balance(state: &State, text: Text) -> Decision {
    let decision = Decision::cause(text.with("balance", Arg::Number(state.balance)));
    if state.records.is_empty() && state.count.is_none() { decision.on_card() } else { decision }
}

pub(super) fn records(cx: &Cx<'_, ChandyLamport>, state: &State, from: ProcessId) -> Decision {
    if from == cx.me() {
        Decision::step(text!("chandy-lamport.why.initiates", balance = state.balance))
    } else {
        detail(cx, text!("chandy-lamport.why.records", from, balance = state.balance))
    }
}

/// Explains a payment that arrives while its channel is open.
pub(super) fn catches(cx: &Cx<'_, ChandyLamport>, from: ProcessId, amount: i64) -> Decision {
    if cx.has_mutant(Mutant::IgnoreChannels) {
        Decision::step(text!("chandy-lamport.why.omits", from, amount))
    } else {
        detail(cx, text!("chandy-lamport.why.catches", from, amount))
    }
}

pub(super) fn recording(record: &LocalSnapshot) -> Decision {
    let text = text!("chandy-lamport.why.recording", nodes = listed(record.open.nodes()));
    Decision::cause(text).awaiting(record.open.nodes()).on_card()
}

pub(super) fn reports(cx: &Cx<'_, ChandyLamport>, record: &LocalSnapshot, snapshot: SnapshotId) -> Decision {
    let LocalSnapshot { balance, in_flight, .. } = *record;
    let text = text!("chandy-lamport.why.reports", amount = balance + in_flight, balance, in_flight);
    Decision::cause(text).on_card().sets((cx.me(), snapshot))
}

pub(super) fn collecting(count: &Collection) -> Decision {
    let text = text!("chandy-lamport.why.collecting", sum = count.sum, nodes = listed(count.missing.nodes()));
    Decision::cause(text).awaiting(count.missing.nodes()).on_card().for_request(count.request.0, count.request.1)
}

pub(super) fn counts(cx: &Cx<'_, ChandyLamport>, snapshot: SnapshotId, sum: i64) -> Decision {
    let decision = Decision::step(text!("chandy-lamport.why.counts", sum)).on_card();
    (0..cx.node_count()).fold(decision, |decision, branch| decision.uses((ProcessId(branch), snapshot)))
}

pub(super) fn busy(state: &State, weight: Weight) -> Decision {
    let missing = state.count.map(|count| count.missing).unwrap_or_default();
    Decision::new(text!("chandy-lamport.why.busy", nodes = listed(missing.nodes())), weight).missing(missing.nodes())
}

/// Explains what a channel does with a message other than the `expected` one.
pub(super) fn out_of_order(cx: &Cx<'_, ChandyLamport>, from: ProcessId, message: Message, expected: u32) -> Decision {
    let name = match message {
        Message::Money(_, amount) => text!("chandy-lamport.why.payment", amount),
        Message::Marker(..) => Text::key("chandy-lamport.why.marker"),
        _ => Text::key("chandy-lamport.why.report"),
    };
    let about = |key| text!(key, from, message = name);
    if message.number() < expected {
        Decision::step(about("chandy-lamport.why.duplicate"))
    } else if cx.has_mutant(Mutant::NoFifo) {
        Decision::step(about("chandy-lamport.why.overtakes"))
    } else {
        Decision::cause(about("chandy-lamport.why.holds")).missing([from])
    }
}

/// Makes a decision about a snapshot a cause of the request for it, if this branch is its initiator.
pub(super) fn for_initiator(cx: &Cx<'_, ChandyLamport>, state: &State, id: SnapshotId, decision: Decision) -> Decision {
    match state.count {
        Some(Collection { request: (client, serial), .. }) if id.0 == cx.me() => decision.for_request(client, serial),
        _ => decision,
    }
}

/// Returns a decision that is a step only in a script. Branches that pay by themselves make too many of them.
fn detail(cx: &Cx<'_, ChandyLamport>, text: Text) -> Decision {
    Decision::new(text, if cx.config().scripted { Weight::Step } else { Weight::Cause })
}
