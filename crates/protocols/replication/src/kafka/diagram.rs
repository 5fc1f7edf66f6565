//! Kafka's diagram: the brokers' logs, aligned by offset, with the high watermark and the in-sync replicas (ISR). This
//! module also builds the alerts that explain violations.

use super::broker::Broker;
use super::log::Record;
use super::message::{Fetched, Message};
use super::spec::{broker, leader};
use super::view::{self, EPOCH, record_text};
use super::{Acks, Kafka, Mutant, Timer, properties};
use consistory_kernel::{MS, ProcessId, Time, Violation, World};
use consistory_protocol_api::blocks::conflict::{Contradiction, worded};
use consistory_protocol_api::blocks::control_nodes::servers;
use consistory_protocol_api::blocks::log_diagram::{self, LogSource, entry_key};
use consistory_protocol_api::blocks::log_evidence;
use consistory_protocol_api::blocks::why::{has_mutant, names, node_text, number};
use consistory_protocol_api::diagram::DiagramContext;
use consistory_scene::diagram::{Alert, Boundary, Bracket, Diagram, DrawnEntry, Remark};
use consistory_scene::{LogContent, Text, Tone, text};

/// Tells the shared log diagram how to read the brokers' logs.
const SOURCE: LogSource<Kafka> = LogSource {
    index_word: "kafka.diagram.offset",
    epoch_word: "diagram.log.epoch",
    indices: |world, id| 0..world.disk(id).map_or(0, |disk| disk.log.end()),
    entry: |world, id, offset| {
        let is_committed = broker(world, id).is_some_and(|broker| offset < broker.replica.high_watermark);
        Some(entry(offset, world.disk(id)?.log.get(offset)?).committed(is_committed))
    },
};

pub(super) fn diagram(cx: &DiagramContext<'_, Kafka>) -> Diagram {
    let world = cx.world;
    let isr = world.monitor().metadata.isr;
    let mut logs = SOURCE.logs(cx, servers(world.node_count()));
    for log in &mut logs.logs {
        log.facts.extend(if isr.contains(log.id) {
            lag_remark(cx, log.id)
        } else {
            Some(remark_outside_isr(world, log.id))
        });
    }
    let bracket = Bracket::new(isr.nodes(), Text::key("kafka.diagram.isr"), Tone::Neutral);
    // A caption can refer to the bracket by the synonyms in `isr_words`.
    logs.brackets.push(bracket.mentioned_as(Text::key("kafka.diagram.isr_words")));
    logs.boundaries.extend(leader(world).map(|(id, broker)| {
        let boundary = Boundary::new(id, broker.replica.high_watermark, Text::key("figure.committed"));
        boundary.named(Text::key("kafka.diagram.high_watermark"))
    }));
    let (note, tone) = describe(world);
    Diagram::new(logs).toned_note(note, tone)
}

/// Returns the remark for a broker outside the ISR. It says the first of these that applies: the broker may still be
/// elected; it is the last known leader; it has caught up with the leader; it is out of sync.
fn remark_outside_isr(world: &World<Kafka>, id: ProcessId) -> Remark {
    // A broker has caught up if its log has the same length and the same last record as the leader's log.
    let log_tail = |id| {
        let log = &world.disk(id)?.log;
        let last_record = log.get(log.end().saturating_sub(1));
        Some((log.end(), last_record))
    };
    let eligibility = world.monitor().metadata.eligibility;
    if eligibility.replicas.contains(id) {
        let remark = Remark::new(Text::key("kafka.diagram.eligible"), Tone::Good).strong();
        remark.or_shorter(Text::key("kafka.diagram.eligible_briefly"))
    } else if eligibility.last_leader == Some(id) {
        Remark::new(Text::key("kafka.diagram.last_leader"), Tone::Warning)
    } else if broker(world, id).is_some() && leader(world).is_some_and(|(leader, _)| log_tail(leader) == log_tail(id)) {
        Remark::new(Text::key("kafka.diagram.caught_up"), Tone::Neutral)
    } else {
        Remark::new(Text::key("kafka.diagram.out_of_sync"), Tone::Bad)
    }
}

/// Returns the remark for a follower that is in the ISR but lags behind the leader. The remark says how much time the
/// follower has left to catch up, or that this time has run out.
fn lag_remark(cx: &DiagramContext<'_, Kafka>, id: ProcessId) -> Option<Remark> {
    let world = cx.world;
    let remark = |keys: [&'static str; 2], time: Time, tone| {
        let [full, shorter] = keys.map(|key| text!(key, time = (time / MS).to_string()));
        Remark::new(full, tone).or_shorter(shorter)
    };
    // The leader has a lag timer for each follower that still has time to catch up. `view::timer` returns that timer
    // only while the follower is behind and no response is on its way to the follower.
    if let Some(timer) = view::timer(world, id) {
        let keys = ["kafka.diagram.time_left", "kafka.diagram.time_left_briefly"];
        return Some(remark(keys, timer.fires_at.saturating_sub(cx.now()), Tone::Neutral));
    }
    let (leader, _) = leader(world).filter(|(leader, _)| *leader != id)?;
    // If the lag timer is still running here, the follower is up to date or is catching up, and needs no remark. If the
    // timer is gone, the follower's time has run out.
    let has_lag_timer = world.timers(leader).iter().any(|armed| armed.timer == Timer::Lag(id));
    let keys = ["kafka.diagram.lagged", "kafka.diagram.lagged_briefly"];
    (!has_lag_timer).then(|| remark(keys, world.config().replica_lag_time_max, Tone::Bad))
}

fn entry(offset: u32, record: Record) -> DrawnEntry {
    log_diagram::entry(offset, Some(record_text(record)), record.epoch, EPOCH)
}

pub(super) fn log_content(world: &World<Kafka>, [_from, to]: [ProcessId; 2], message: &Message) -> Option<LogContent> {
    match message {
        Message::Fetch(fetch) => Some(LogContent::at(fetch.offset)),
        // A response has no offsets. The follower fetched from the end of its log, and appends the records there.
        Message::FetchResponse(_, Fetched::Records { records, .. }) => {
            LogContent::of((world.disk(to)?.log.end()..).zip(records), |(offset, record)| entry(offset, *record))
        }
        Message::FetchResponse(_, Fetched::Diverging(end)) => Some(LogContent::at(end.offset)),
        _ => None,
    }
}

pub(super) fn violation(world: &World<Kafka>, violation: &Violation) -> Option<Alert> {
    let &properties::Evidence { offset, record } = world.monitor().evidence.0.get(&violation.property)?;
    let id = *violation.nodes.first()?;
    let key = match violation.property {
        properties::ACKNOWLEDGED_WRITES_SURVIVE => "kafka.violation.lost",
        properties::COMPLETE_ISR if world.monitor().metadata.eligibility.replicas.contains(id) => {
            "kafka.violation.eligible"
        }
        properties::COMPLETE_ISR => "kafka.violation.incomplete",
        properties::LOG_MATCHING => "kafka.violation.different",
        properties::NO_DUPLICATES => "kafka.violation.duplicate",
        _ => "kafka.violation.uncommitted",
    };
    let has_record = |id| world.disk(id).is_some_and(|disk| disk.log.get(offset) == Some(record));
    // If the broker lacks the record, the brokers that have it are shown for contrast.
    let broker_lacks_record = !has_record(id);
    let holders = servers(world.node_count()).filter(|other| broker_lacks_record && has_record(*other));
    // The text names the epoch, because a retried write may be at the same offset in two logs, with different epochs.
    let text = text!("kafka.violation.record", record = record_text(record), epoch = number(record.epoch));
    let alert = SOURCE.alert(text!(key, record = text), id, offset);
    let alert = alert.contrasting(holders.map(|holder| entry_key(holder, offset)));
    // A duplicate may have another epoch than the original record, so the comparison ignores the epoch.
    let is_same_write = |earlier: &u32| {
        let stored = world.disk(id).and_then(|disk| disk.log.get(*earlier));
        stored.is_some_and(|stored| Record { epoch: record.epoch, ..stored } == record)
    };
    let original_offset = (0..offset).rfind(is_same_write);
    let record_fact = |heading| log_evidence::entry_fact(heading, &entry(offset, record));
    Some(match violation.property {
        properties::NO_DUPLICATES => alert.marking(original_offset.map(|earlier| entry_key(id, earlier))).between(
            "kafka.conflict.duplicate",
            worded("kafka.conflict.produced", "conflict.once"),
            worded(log_evidence::COMMITTED, "conflict.twice"),
        ),
        properties::COMMITTED_READS => alert.despite(
            "kafka.conflict.uncommitted",
            worded("kafka.conflict.offset", "figure.uncommitted"),
            record_fact("kafka.conflict.read"),
        ),
        property => {
            let is_acknowledged = property == properties::ACKNOWLEDGED_WRITES_SURVIVE;
            let status = if is_acknowledged { log_evidence::ACKNOWLEDGED } else { log_evidence::COMMITTED };
            alert.between(log_evidence::LACKING, record_fact(status), SOURCE.fact(world, id, offset))
        }
    })
}

/// Says in what state the partition is.
fn describe(world: &World<Kafka>) -> (Text, Tone) {
    let metadata = &world.monitor().metadata;
    let config = world.config();
    let Some(id) = metadata.leader else {
        return (describe_offline(world), Tone::Bad);
    };
    let Some(broker) = broker(world, id).filter(|broker| broker.replica.epoch_in(metadata, id).is_some()) else {
        return (node_text("kafka.state.down", id), Tone::Warning);
    };
    let offset = broker.replica.high_watermark;
    let text = |key| node_text(key, id).with("offset", number(offset));
    let minimum = config.minimum_isr(world.node_count());
    if broker.replica.metadata.leader_epoch != metadata.leader_epoch {
        (node_text("kafka.state.elected", id), Tone::Neutral)
    } else if let Some(text) = stopped_watermark(world, id, broker) {
        (text, Tone::Warning)
    } else if offset < broker.replica.log().end() {
        (text("kafka.state.waiting").with("nodes", names(world, &behind(world, broker, offset))), Tone::Neutral)
    } else if config.acks == Acks::All && u32::from(broker.replica.metadata.isr.count()) < minimum {
        (node_text("kafka.state.too_few", id).with("minimum", number(minimum)), Tone::Warning)
    } else {
        (text("kafka.state.committed"), Tone::Neutral)
    }
}

/// Says which brokers a partition without a leader waits for.
fn describe_offline(world: &World<Kafka>) -> Text {
    let metadata = &world.monitor().metadata;
    let awaited = names(world, &metadata.candidates().to_vec());
    match metadata.eligibility.last_leader {
        Some(id) if metadata.candidates().is_empty() => node_text("kafka.state.awaits_last_leader", id),
        Some(_) => text!("kafka.state.awaits_eligible", nodes = awaited),
        None => text!("kafka.state.offline", nodes = awaited),
    }
}

/// If a leader's ISR is too small for its high watermark to advance, returns a sentence that says so.
fn stopped_watermark(world: &World<Kafka>, id: ProcessId, broker: &Broker) -> Option<Text> {
    broker.leader()?;
    let metadata = &broker.replica.metadata;
    if metadata.eligibility.allows_commits(metadata.isr) || has_mutant(world, Mutant::CommitBelowMinIsr) {
        return None;
    }
    Some(node_text("kafka.state.stopped", id).with("minimum", number(metadata.eligibility.min_isr)))
}

/// Returns the followers that keep a leader's high watermark from passing an offset.
fn behind(world: &World<Kafka>, broker: &Broker, offset: u32) -> Vec<ProcessId> {
    let Some(leader) = broker.leader() else { return Vec::new() };
    let awaited = leader.awaited(&broker.replica, has_mutant(world, Mutant::ShrinkAlone));
    awaited.filter(|(_, progress)| progress.end <= Some(offset)).map(|(id, _)| *id).collect()
}
