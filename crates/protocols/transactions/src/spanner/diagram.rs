//! Draws each server's uncertainty interval around the true time, and the timestamps and waits of transactions on the
//! same time axis.
//!
//! Each process has a horizontal "lane". The "window" is the visible part of the time axis. A "trail" is the path of a
//! past message between lanes.
//!
//! The monitor's `statistics.0.phases` lists, for each client, when its transactions changed from one phase to the
//! next.

use super::clock::Interval;
use super::message::{Message, MessageKind};
use super::node::{Node, Phase};
use super::view::{leader, stamp, true_time, version_text};
use super::{MASTER, Spanner, properties, why};
use consistory_kernel::{MS, ProcessId, StepKind, Time, Violation, World};
use consistory_protocol_api::blocks::conflict::{Contradiction, Fact, fact, stated, worded};
use consistory_protocol_api::blocks::why::{names, nodes};
use consistory_protocol_api::diagram::{DiagramContext, PastOperation, PastStep};
use consistory_protocol_api::internal::timeline_diagram::{
    Access, History, TimeAxis, aged, lanes_diagram, message_name, minor_messages,
};
use consistory_scene::diagram::{Alert, Chip, Diagram, Lanes, Stroke};
use consistory_scene::{Arg, Text, Tone, text};
use core::ops::Range;

/// The length of the window. It does not depend on the clocks, so that compared runs have the same scale.
const WINDOW: Time = 200 * MS;
/// The least part of the window that lies in the future.
const FUTURE: Time = 50 * MS;
/// The time that the window shows before the first visible operation.
const MARGIN: Time = 15 * MS;
/// The labels of an interval's two ends only fit side by side if the uncertainty is at least this large.
const NAMED_UNCERTAINTY_MIN: Time = 20 * MS;
/// The number of clients that have a lane.
const CLIENTS_MAX: usize = 3;
/// With more nodes than this, only the first replica of each shard has its clock drawn below its lane.
const ALL_CLOCKS_NODES_MAX: u16 = 6;
/// The number of nodes in a run with two servers and the time master. Such a run has room for the clients' messages.
const SMALL_RUN_NODES: u16 = 3;
/// The tone of an uncertainty interval.
pub(super) const CLOCK: Tone = Tone::Epoch(1);
/// The tone of a commit timestamp and of the wait for it.
const COMMIT: Tone = Tone::Warning;
/// The translation key of the earlier of two overlapping leases. It also identifies that lease's bar in the diagram.
const OLD_LEASE: &str = "spanner.diagram.old_lease";
/// The translation key and the diagram key of the later lease.
const NEW_LEASE: &str = "spanner.diagram.new_lease";

pub(super) fn diagram(cx: &DiagramContext<'_, Spanner>) -> Diagram {
    let history = History::new(cx);
    let is_minor = |message: &Message| matches!(message, Message::Appended(..) | Message::ReadAt(..));
    lanes_diagram(lanes(cx, &history).into())
        .receding(minor_messages(cx, &is_minor))
        .note(why::summary(cx.world, history.now))
}

pub(super) fn violation(world: &World<Spanner>, violation: &Violation) -> Option<Alert> {
    // The monitor records whom or what the violation concerns, and two times. The times' meaning depends on the
    // property. They become the arguments "first" and "second" of the alert's sentence.
    //
    // Below the sentence, the alert contrasts two facts. `stated(heading, "first")` is a fact that shows the time
    // `first` under a heading.
    let (subject, [first, second]) = *world.monitor().evidence.0.get(&violation.property)?;
    let alert = |key| {
        let sentence = text!(key, subject = Arg::from(subject), first = Arg::Time(first), second = Arg::Time(second));
        Alert::new(sentence).marking(violation.nodes.iter().copied())
    };
    Some(match violation.property {
        properties::EXTERNAL_CONSISTENCY => alert("spanner.violation.order").not_increasing(
            "spanner.conflict.order",
            stated("spanner.conflict.committed", "second"),
            stated("spanner.conflict.timestamp", "first"),
        ),
        properties::ATOMICITY => alert("spanner.violation.atomicity").between(
            "spanner.conflict.atomicity",
            worded("spanner.conflict.one_shard", "figure.committed"),
            worded("spanner.conflict.other_shard", "spanner.conflict.aborted"),
        ),
        properties::DISJOINT_LEASES => alert("spanner.violation.lease").despite(
            "spanner.conflict.lease",
            stated("spanner.conflict.lease_ends", "second").shown_by(OLD_LEASE),
            stated("spanner.conflict.lease_begins", "first").shown_by(NEW_LEASE),
        ),
        properties::TRUE_TIME => alert("spanner.violation.clock").despite(
            "spanner.conflict.clock",
            fact("spanner.diagram.true_time", Arg::Time(violation.time)),
            missed_bound(violation.time, first..second),
        ),
        // The remaining properties are about reads.
        _ => alert("spanner.violation.read").despite(
            "spanner.conflict.read",
            stated("spanner.conflict.version", "second"),
            stated("spanner.conflict.missed", "first"),
        ),
    })
}

/// Returns the fact that shows how a clock's `interval` has missed the true `time`: it gives the interval's nearer end.
///
/// That end may be so close to `time` that both would be formatted alike. The fact then says only whether the end is
/// "earlier" or "later" than the true time.
fn missed_bound(time: Time, interval: Range<Time>) -> Fact {
    let (heading, bound, direction_key) = if time < interval.start {
        ("spanner.conflict.earliest", interval.start, "spanner.conflict.later")
    } else {
        ("spanner.conflict.latest", interval.end, "spanner.conflict.earlier")
    };
    let resolution = MS / 10;
    if bound.abs_diff(time) < resolution { worded(heading, direction_key) } else { fact(heading, Arg::Time(bound)) }
}

/// Draws the time master and the first client above the servers, and the other clients below them.
fn lanes(cx: &DiagramContext<'_, Spanner>, history: &History<'_>) -> Lanes {
    let world = cx.world;
    let layout = world.config().layout;
    // Each lane starts with a process's card instead of a text heading, so no width is reserved for headings.
    let heading_width = 0;
    let mut axis = TimeAxis::new("time", window(cx, history.now), heading_width);
    let servers = || nodes(world).filter(|id| *id != MASTER);
    let shows_clock = |id| {
        let is_first_replica = || layout.first(layout.shard_of(id)) == id;
        servers().any(|server| server == id) && (world.node_count() <= ALL_CLOCKS_NODES_MAX || is_first_replica())
    };
    let mut process_above = None;
    let above_servers = [MASTER].into_iter().chain(cx.clients().take(1));
    let below_servers = cx.clients().take(CLIENTS_MAX).skip(1);
    for id in above_servers.chain(servers()).chain(below_servers) {
        let lane = axis.lanes.card_lane(id);
        let is_first_client = cx.clients().next() == Some(id);
        // Move the lane close to the lane above, unless the space between them is needed. The space may hold the clock
        // of the process above, or the messages of a small run.
        let is_below_clock = process_above.is_some_and(shows_clock);
        let has_message_room = world.node_count() <= SMALL_RUN_NODES && !is_first_client;
        if !is_below_clock && !has_message_room {
            axis.lanes.close_up(lane);
        }
        process_above = Some(id);
    }
    let lease_violation = cx.violation().filter(|violation| violation.property == properties::DISJOINT_LEASES);
    for id in servers() {
        let Some((lane, node)) = axis.lanes.lane_of(id).zip(world.node(id)) else { continue };
        if let Some(violation) = lease_violation.filter(|violation| violation.nodes.contains(&id)) {
            draw_overlap(&mut axis, world, lane, violation.time);
            continue;
        }
        if let Some(chip) = delay_chip(world, node) {
            axis.lanes.state((lane, history.now), chip);
        } else if leader(world, node.shard).is_none() && node.durable.lease_vote > node.now.earliest {
            // The shard has no leader. This replica cannot vote for a new leader until its clock has certainly passed
            // the time `lease_vote`.
            let vote = Chip::new(stamped("spanner.diagram.lease_vote", node.durable.lease_vote));
            let span = history.now..node.durable.lease_vote.max(history.now);
            axis.lanes.labelled_span(lane, span, vote.tone(COMMIT).dashed());
        } else {
            draw_versions(&mut axis, lane, node);
        }
        if shows_clock(id) {
            draw_clock(&mut axis, world, history.now, id);
        }
    }
    for client in cx.clients() {
        draw_phases(&mut axis, world, history.now, client);
        draw_timestamp(&mut axis, world, client);
    }
    axis.add_operations(cx, &|operation| access(world, operation));
    axis.add_trails(history, &|step| trail_stroke(world, step));
    // The two messages of a read get no labels, because the labels would cover the read's timestamp.
    let is_read = |step: &PastStep<'_>| {
        // If the step delivered or lost a message between nodes, `detail` is the index of the message's kind.
        let is_message = message_name::<Message>(step).is_some();
        let kind = MessageKind::from_index(step.record.detail);
        is_message && matches!(kind, Some(MessageKind::ReadAt | MessageKind::Snapshot))
    };
    let label_tone =
        |step: &PastStep<'_>| (trail_stroke(world, step).is_some() && !is_read(step)).then_some(Tone::Muted);
    axis.name_trails::<Message>(history, &label_tone);
    let mut lanes = axis.finish(history, world);
    lanes.follow(history.now, Text::key("spanner.diagram.true_time"));
    lanes
}

/// Returns a window that starts shortly before the latest burst of operations. The window stays fixed until the present
/// nears its end, so that the clocks move across the figure while the timestamps stay in place.
fn window(cx: &DiagramContext<'_, Spanner>, now: Time) -> Range<Time> {
    let earliest_start = (now + FUTURE).saturating_sub(WINDOW);
    let invocations = cx.operations().map(|operation| operation.invoked_at);
    // The operations are listed from the latest to the earliest. Going back in time, extend the burst to each operation
    // that was invoked less than `gap_max` before the burst's start.
    let gap_max = WINDOW - FUTURE;
    let burst_start = invocations.reduce(|start, earlier| if start < earlier + gap_max { earlier } else { start });
    let start = burst_start.unwrap_or(0).saturating_sub(MARGIN).max(earliest_start);
    // A written walkthrough keeps one scale for all its steps.
    let is_fitted = cx.selected_client().is_some();
    start..start + if is_fitted { (now + FUTURE).saturating_sub(start).clamp(WINDOW / 2, WINDOW) } else { WINDOW }
}

/// Returns the stroke of a past message, or `None` to hide it. These messages are shown:
///
/// - the requests of clients, and the replies to them;
/// - messages between servers that go to another shard, were lost, or caused a note in the journal;
/// - the time master's messages, until the first transaction, if there is room.
fn trail_stroke(world: &World<Spanner>, step: &PastStep<'_>) -> Option<Stroke> {
    // A client's request or reply is not a `Message`, so it has no name.
    if message_name::<Message>(step).is_none() {
        return Some(Stroke::thin(Tone::Client));
    }
    let ends = [step.record.peer, step.record.actor];
    let [from, to] = ends.map(|id| world.config().layout.shard_of(id));
    let is_notable = from != to || step.record.has_notes() || step.record.kind == StepKind::Lose;
    let has_no_transactions = world.monitor().statistics.0.phases.is_empty();
    let is_about_clock = |violation: &Violation| violation.property == properties::TRUE_TIME;
    let is_only_about_clocks = has_no_transactions && world.violations().iter().all(is_about_clock);
    let shows_master = is_only_about_clocks && world.node_count() <= ALL_CLOCKS_NODES_MAX;
    let is_shown = if ends.contains(&MASTER) { shows_master } else { is_notable };
    is_shown.then_some(Stroke::FAINT)
}

/// Classifies an operation as a read, a stale read, a write or both, which determines how it is drawn.
fn access(world: &World<Spanner>, operation: &PastOperation<'_, Spanner>) -> Access {
    let actions = operation.op.actions();
    let write_count = actions.iter().filter(|action| action.changes()).count();
    if is_stale(world, operation) {
        Access::StaleRead
    } else if write_count == 0 {
        Access::Read
    } else if write_count == actions.len() {
        Access::Write
    } else {
        Access::Both
    }
}

/// Returns whether `phase` is a snapshot read at a timestamp that violates external consistency.
fn is_misordered(world: &World<Spanner>, phase: Phase) -> bool {
    let evidence = world.monitor().evidence.0.get(&properties::EXTERNAL_CONSISTENCY);
    let Some((_client, conflicting_timestamps)) = evidence else { return false };
    matches!(phase, Phase::Snapshot(timestamp) if conflicting_timestamps.contains(&timestamp))
}

/// Returns whether an operation has read a snapshot that violates external consistency.
fn is_stale(world: &World<Spanner>, operation: &PastOperation<'_, Spanner>) -> bool {
    let during = operation.invoked_at..operation.ended_at.unwrap_or(Time::MAX);
    let mut changes = world.monitor().statistics.0.phases.get(&operation.client).into_iter().flatten();
    changes.any(|change| during.contains(&change.time) && is_misordered(world, change.phase))
}

fn stamped(key: &'static str, time: Time) -> Text {
    text!(key, time = stamp(time).to_string())
}

/// Returns a chip that says why a server delays others: reads wait for its safe time, or transactions hold locks. The
/// locks are not shown during a commit wait.
fn delay_chip(world: &World<Spanner>, node: &Node) -> Option<Chip> {
    if !node.reads.waiting.is_empty() {
        let time = node.store.safe_time();
        // The long text is "read waits: safe only up to …", and the short text is "safe time …".
        let chip = Chip::new(stamped("spanner.diagram.unsafe", time));
        return Some(chip.or_shorter(stamped("spanner.diagram.safe", time)).strong());
    }
    let locks = node.leader.iter().flat_map(|leader| leader.locks.iter());
    let holders: Vec<ProcessId> =
        locks.filter(|(_, holder)| !holder.held.is_empty()).map(|(txn, _)| txn.client).collect();
    let text = text!("spanner.diagram.locked", clients = names(world, &holders));
    (!holders.is_empty() && !node.is_in_commit_wait()).then(|| Chip::new(text).tone(Tone::Client))
}

/// Draws two overlapping leases of a shard: the new one, which begins at `time`, and the rest of the old one.
fn draw_overlap(axis: &mut TimeAxis, world: &World<Spanner>, lane: usize, time: Time) {
    let Some((_shard, [_new_start, old_end])) = world.monitor().evidence.0.get(&properties::DISJOINT_LEASES) else {
        return;
    };
    let chip = |key, tone| Chip::new(Text::key(key)).tone(tone).solid().key(key);
    axis.lanes.state((lane, time), chip(NEW_LEASE, Tone::Bad));
    axis.lanes.bar(lane, time..time.max(*old_end), chip(OLD_LEASE, Tone::Good));
}

/// Draws the last two versions of the key that was written last, each starting at its timestamp. The older one is
/// omitted if it was replaced before the window begins.
fn draw_versions(axis: &mut TimeAxis, lane: usize, node: &Node) {
    let versions = &node.store.versions;
    let Some(&key) = versions.0.keys().max_by_key(|key| versions.latest(**key).timestamp) else { return };
    for (index, version) in versions.newest_first(key).take(2).enumerate() {
        let arrow = if version.timestamp < axis.window.start { "← " } else { "" };
        let chip = Chip::plain(format!("{arrow}{}", version_text(key, version))).tone(Tone::Good);
        let is_newest = index == 0;
        let chip = if is_newest { chip.solid() } else { chip.pale() };
        axis.lanes.state((lane, version.timestamp), chip.key(format!("version/{lane}/{}", version.timestamp)));
        if version.timestamp < axis.window.start {
            break;
        }
    }
}

/// Draws a server's uncertainty interval. The interval of the server that acted last is emphasised, and its ends are
/// labelled.
fn draw_clock(axis: &mut TimeAxis, world: &World<Spanner>, now: Time, id: ProcessId) {
    let Some((lane, interval)) = axis.lanes.lane_of(id).zip(true_time(world, id, now)) else { return };
    let tone = if interval.contains(now) { CLOCK } else { Tone::Bad };
    let changes = world.monitor().statistics.0.phases.values().flatten();
    let latest_change = changes.max_by_key(|change| change.time);
    let is_active = latest_change.is_none_or(|change| change.server == id);
    let uncertainty = Text::plain(format!("±{}", stamp(interval.uncertainty())));
    let chip = Chip::new(Text::key("spanner.diagram.clock")).or_shorter(uncertainty).tone(tone).tinted();
    axis.lanes.bar(lane, interval.earliest..interval.latest, if is_active { chip.strong() } else { chip });
    let is_partitioned = !world.network().groups().is_empty();
    if is_active && interval.uncertainty() >= NAMED_UNCERTAINTY_MIN && !is_partitioned {
        label_interval(&mut axis.lanes, lane, interval, tone);
    }
}

/// Names both ends of an interval below a lane.
pub(super) fn label_interval(lanes: &mut Lanes, lane: usize, interval: Interval, tone: Tone) {
    for (key, time) in [("spanner.diagram.earliest", interval.earliest), ("spanner.diagram.latest", interval.latest)] {
        lanes.label_bar((lane, time), Chip::from(stamped(key, time)).tone(tone));
    }
}

/// Draws the phases of a client's transactions on their coordinators' lanes.
fn draw_phases(axis: &mut TimeAxis, world: &World<Spanner>, now: Time, client: ProcessId) {
    let Some(changes) = world.monitor().statistics.0.phases.get(&client) else { return };
    // A phase ends when the next one begins, and the last one lasts until now.
    let ends = changes.iter().skip(1).map(|next| next.time).chain([now]);
    for (change, end) in changes.iter().zip(ends) {
        if let Some((lane, chip)) = axis.lanes.lane_of(change.server).zip(phase_chip(change.phase)) {
            // A commit wait is solid while it lasts. The other phases are always pale, because solid grey would look
            // like a crash.
            let chip = if matches!(change.phase, Phase::CommitWait(_)) { aged(chip, end, now) } else { chip.pale() };
            axis.span(lane, change.time..end, chip);
        }
    }
}

/// Draws a client's last timestamp across the servers' lanes.
fn draw_timestamp(axis: &mut TimeAxis, world: &World<Spanner>, client: ProcessId) {
    for change in world.monitor().statistics.0.phases.get(&client).into_iter().flatten().rev() {
        let (time, key, tone) = match change.phase {
            Phase::CommitWait(time) => (time, "spanner.diagram.timestamp", COMMIT),
            Phase::Snapshot(time) if is_misordered(world, change.phase) => (time, "spanner.diagram.read_at", Tone::Bad),
            Phase::Snapshot(time) => (time, "spanner.diagram.read_at", Tone::Client),
            Phase::Reading | Phase::Preparing | Phase::Replicating | Phase::Ended => continue,
        };
        let last_server_lane = nodes(world).last().and_then(|server| axis.lanes.lane_of(server)).unwrap_or(0);
        axis.lanes.deadline(0..=last_server_lane, time, Chip::new(stamped(key, time)).tone(tone).solid());
        return;
    }
}

fn phase_chip(phase: Phase) -> Option<Chip> {
    let chip = |key| Chip::new(Text::key(key)).tone(Tone::Muted);
    Some(match phase {
        Phase::Reading => chip("spanner.diagram.reading"),
        Phase::Preparing => chip("spanner.diagram.preparing"),
        Phase::CommitWait(_) => {
            chip("spanner.diagram.commit_wait").or_shorter(Text::key("spanner.diagram.wait")).tone(COMMIT)
        }
        Phase::Replicating => chip("spanner.diagram.replicating"),
        Phase::Snapshot(_) | Phase::Ended => return None,
    })
}
