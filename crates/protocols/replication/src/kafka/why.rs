//! The decisions that explain a run.

use super::broker::Replica;
use super::leader::Leader;
use super::log::Record;
use super::message::{IsrChange, Metadata};
use super::{Acks, CONTROLLER, Cx, Kafka, Mutant};
use crate::holdings::{ITEMS_MAX, assignment, holdings, with_losses};
use consistory_kernel::{NodeSet, ProcessId, Request, World};
use consistory_protocol_api::ClientOp;
use consistory_protocol_api::blocks::kv::Key;
use consistory_protocol_api::decisions::{Decision, Weight, listed};
use consistory_scene::{Arg, Text, text};

/// The state that decisions [set](Decision::sets) and use.
const ISR: &str = "isr";
const PROPOSAL: &str = "proposal";
const LEADER: &str = "leader";
const RECORD: &str = "record";

/// Says which records the brokers have.
pub(super) fn data(world: &World<Kafka>) -> Option<Text> {
    let items = |id| {
        let log = &world.disk(id).filter(|_| id != CONTROLLER)?.log;
        if log.end() as usize <= ITEMS_MAX {
            return Some(log.records_from(0).map(value).collect());
        }
        Some(vec![text!("kafka.data.many", count = log.end(), last = value(log.get(log.end() - 1)?))])
    };
    with_losses(holdings(world.node_count(), &items), world.monitor().lost_writes)
}

/// The leader is about to append a record.
pub(super) fn appends(cx: &Cx<'_>, replica: &Replica, record: Record) -> Decision {
    let offset = replica.log().end();
    let text = |key| about(key, cx, replica, record, offset);
    let is_same = |other: Record| (other.producer, other.sequence) == (record.producer, record.sequence);
    let is_duplicate = replica.log().records_from(0).any(is_same);
    let decision = match (is_duplicate, cx.config().acks) {
        (true, _) if cx.config().is_idempotent() => Decision::step(text("kafka.why.duplicates.forgotten")),
        (true, _) => Decision::step(text("kafka.why.duplicates")),
        (false, Acks::All) => Decision::cause(text("kafka.why.appends.all")),
        (false, Acks::Leader) => Decision::cause(text("kafka.why.appends.leader")),
        (false, Acks::None) => Decision::cause(text("kafka.why.appends.none")),
    };
    let awaited = if cx.config().acks == Acks::All { replica.metadata.isr.without(cx.me()) } else { NodeSet::EMPTY };
    let decision = if is_duplicate { decision.sets((offset, record)) } else { decision };
    let decision = decision.sets((RECORD, offset)).for_request(record.producer, record.sequence);
    decision.on_entry(offset.into()).awaiting(awaited.nodes())
}

/// Returns a decision of the leader about the record at an offset, and about its request.
pub(super) fn on_record(
    cx: &Cx<'_>,
    replica: &Replica,
    offset: u32,
    key: &'static str,
    weight: fn(Text) -> Decision,
) -> Decision {
    let record = replica.log().get(offset).expect("the leader decides about its own records");
    on_request(cx, replica, record, weight(about(key, cx, replica, record, offset)).uses((offset, record)))
}

/// The leader rejects a record without appending it.
pub(super) fn rejects(cx: &Cx<'_>, replica: &Replica, record: Record) -> Decision {
    on_request(cx, replica, record, Decision::cause(about("kafka.why.too_few", cx, replica, record, 0)))
}

/// Links a decision to a record's request and, if the ISR is incomplete, to its last change.
fn on_request(cx: &Cx<'_>, replica: &Replica, record: Record, decision: Decision) -> Decision {
    let decision = decision.for_request(record.producer, record.sequence);
    let isr = replica.metadata.isr;
    if isr.count() + 1 < cx.node_count() { decision.uses((ISR, isr)) } else { decision }
}

/// The leader is about to raise its high watermark to the lowest log end offset of itself and the awaited followers.
pub(super) fn commits(cx: &Cx<'_>, leader: &Leader, replica: &Replica, offset: u32) -> Decision {
    let awaited: NodeSet = leader.awaited(replica, cx.has_mutant(Mutant::ShrinkAlone)).map(|(id, _)| *id).collect();
    let decision = Decision::cause(text!("kafka.why.commits", offset, nodes = listed(awaited.with(cx.me()).nodes())));
    (replica.high_watermark..offset).fold(decision, |decision, offset| decision.on_entry(offset.into()))
}

pub(super) fn reads(replica: &Replica, key: Key, value: Option<i64>, is_committed: bool) -> Decision {
    let value = value.map_or_else(|| assignment(key, &'∅'), |value| assignment(key, &value));
    let word = if is_committed { "kafka.why.reads" } else { "kafka.why.reads.uncommitted" };
    Decision::cause(text!(word, value, offset = replica.high_watermark, end = replica.log().end()))
}

/// A follower has appended the records from `first` to the end of its log.
pub(super) fn replicates(replica: &Replica, leader: ProcessId, first: u32) -> Decision {
    let end = replica.log().end();
    let decision = Decision::cause(text!("kafka.why.replicates", leader, offset = end - 1));
    (first..end).fold(decision, |decision, offset| decision.on_entry(offset.into()))
}

/// A follower deletes the record at `offset`, because it truncates its log to `end`.
pub(super) fn truncates(key: &'static str, record: Record, offset: u32, end: u32) -> Decision {
    let text = text!(key, record = value(record), offset, end, epoch = record.epoch);
    Decision::step(text).settling(record.producer, record.sequence)
}

/// The leader proposes to remove the `lagging` followers from the ISR.
pub(super) fn shrinks(cx: &Cx<'_>, lagging: NodeSet) -> Decision {
    let text =
        text!("kafka.why.shrinks", nodes = listed(lagging.nodes()), time = Arg::Time(cx.config().replica_lag_time_max));
    Decision::cause(text).missing(lagging.nodes()).awaiting([CONTROLLER]).sets((PROPOSAL, cx.me()))
}

/// The controller accepts a leader's proposal.
pub(super) fn alters(metadata: &Metadata, leader: ProcessId, change: IsrChange) -> Decision {
    let (isr, removed) = (listed(change.isr.nodes()), listed((metadata.isr - change.isr).nodes()));
    let decision = match change.added {
        Some((broker, _)) => Decision::step(text!("kafka.why.adds", broker, leader)),
        None => Decision::step(text!("kafka.why.removes", removed, isr, leader)).uses((PROPOSAL, leader)),
    };
    decision.sets((ISR, change.isr)).on_card()
}

/// The controller fences a broker. `isr` is the ISR that results.
pub(super) fn fences(cx: &Cx<'_>, metadata: &Metadata, broker: ProcessId, isr: NodeSet) -> Decision {
    let text = |key| text!(key, broker, time = Arg::Time(cx.config().broker_session_timeout));
    let decision = if isr == metadata.isr {
        Decision::step(text("kafka.why.fences"))
    } else {
        Decision::step(text("kafka.why.fences.in_sync")).sets((ISR, isr))
    };
    decision.suspecting(broker).on_card()
}

pub(super) fn elects(key: &'static str, metadata: &Metadata, broker: ProcessId) -> Decision {
    Decision::milestone(text!(key, broker, isr = listed(metadata.isr.nodes()))).sets((LEADER, broker)).on_card()
}

/// The controller finds no broker to elect. That is news only if the partition has had a `former` leader until now.
pub(super) fn offline(cx: &Cx<'_>, metadata: &Metadata, former: Option<ProcessId>) -> Decision {
    let candidates = metadata.candidates();
    let awaited = candidates.nodes().chain(metadata.eligibility.last_leader.filter(|_| candidates.is_empty()));
    let key = if cx.config().unclean_leader_election { "kafka.why.offline.all" } else { "kafka.why.offline" };
    let weight = if former.is_some() { Weight::Step } else { Weight::Cause };
    Decision::new(text!(key, nodes = listed(awaited)), weight).on_card()
}

/// A broker takes the role that its metadata gives it. A new leader's log ends where the records that it lacks begin.
pub(super) fn role(cx: &Cx<'_>, replica: &Replica) -> Decision {
    let (metadata, end) = (&replica.metadata, replica.log().end());
    let epoch = metadata.leader_epoch;
    match (replica.epoch_in(metadata, cx.me()), metadata.leader) {
        (None, _) => Decision::cause(text!("kafka.why.registers")).awaiting([CONTROLLER]),
        (_, None) => Decision::cause(text!("kafka.why.leaderless")),
        (_, Some(leader)) if leader != cx.me() => Decision::cause(text!("kafka.why.follows", epoch, leader)),
        _ => Decision::cause(text!("kafka.why.leads", epoch, end)).uses((RECORD, end)).uses((LEADER, cx.me())),
    }
    .on_card()
}

/// A broker learns that it has joined or left the ISR.
pub(super) fn membership(cx: &Cx<'_>, isr: NodeSet) -> Decision {
    let key = if isr.contains(cx.me()) { "kafka.why.in_sync" } else { "kafka.why.out_of_sync" };
    Decision::cause(text!(key)).uses((ISR, isr)).on_card()
}

/// A broker that is not the leader receives a record whose producer expects no response.
pub(super) fn discards(request: &Request<Kafka>) -> Decision {
    Decision::step(text!("kafka.why.discards", record = request.op.caption())).settling(request.client, request.serial)
}

pub(super) fn redirects(leader: Option<ProcessId>) -> Decision {
    Decision::cause(
        leader.map_or_else(|| text!("kafka.why.redirects.nowhere"), |leader| text!("kafka.why.redirects", leader)),
    )
}

/// Returns a sentence with a record, its offset, and the leader's ISR and its minimum.
fn about(key: &'static str, cx: &Cx<'_>, replica: &Replica, record: Record, offset: u32) -> Text {
    let minimum = cx.config().minimum_isr(cx.node_count());
    text!(key, record = value(record), offset, isr = listed(replica.metadata.isr.nodes()), minimum)
}

fn value(record: Record) -> Text {
    assignment(record.key, &record.value)
}
