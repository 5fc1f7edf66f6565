//! The space-time diagram of the payments and markers between the branches of a bank, with the cut of one snapshot.
//! Above the diagram is the sum of the balances and channel states that the snapshot has recorded.
//!
//! Each branch has a lane. Time runs along the lanes, and is counted in steps called rows.
//!
//! A payment crosses the cut forward if it is sent before the cut and received after it. The opposite, a backward
//! crossing, is an inconsistency.

use super::ledger::{Crossing, Ledger, LedgerEntry, Sent, Snapshot};
use super::node::{Message, SnapshotId};
use super::{ChandyLamport, properties};
use crate::space_time::{TraceEvent, TraceMessage, Trail, flights_where};
use consistory_kernel::{ProcessId, Violation, World};
use consistory_protocol_api::blocks::conflict::{Contradiction, stated, worded};
use consistory_protocol_api::blocks::labels::named;
use consistory_protocol_api::blocks::why::{names, node_text, nodes};
use consistory_protocol_api::diagram::DiagramContext;
use consistory_protocol_api::message_style::StyledMessage;
use consistory_scene::diagram::{Alert, Block, CardDetail, Chip, Chips, Cut, Diagram, Gestures, LaneEvent, Stroke};
use consistory_scene::{Arg, Text, Tone, text};
use core::ops::Range;

/// The tone of the markers and the recorded balances.
const RECORDED: Tone = Tone::Epoch(1);
/// The tone of payments and of channel states.
pub(super) const PAYMENT: Tone = Tone::Epoch(2);
/// If there are more branches than this, the sum shows the total of their balances as a single term.
const TERMS_MAX: u16 = 3;

fn ledger(world: &World<ChandyLamport>) -> &Ledger {
    &world.monitor().ledger.0
}

/// Returns whether this is the snapshot that the diagram shows.
fn is_shown_snapshot(world: &World<ChandyLamport>, id: SnapshotId) -> bool {
    ledger(world).snapshot.as_ref().is_some_and(|snapshot| snapshot.id == id)
}

fn channel_text(key: &'static str, from: ProcessId, to: ProcessId, amount: i64) -> Text {
    text!(key, amount, from, to)
}

pub(super) fn diagram(cx: &DiagramContext<'_, ChandyLamport>) -> Diagram {
    let world = cx.world;
    let trace = &ledger(world).trace;
    let snapshot = ledger(world).snapshot.as_ref();
    let is_traced = |message: &Message| matches!(message, Message::Money(..) | Message::Marker(..));
    let traced = flights_where(world, is_traced);
    let crash_and_restart_labels = ["chandy-lamport.diagram.crash", "chandy-lamport.diagram.restart"];
    let final_trace = &ledger(cx.end()).trace;
    let mut lanes = trace.lanes(final_trace, cx, &traced, crash_and_restart_labels, |message| trail(world, message));
    for event in trace.events() {
        lanes.event(lane_event(world, event));
    }
    if let Some(snapshot) = snapshot {
        lanes.cut(cut(cx, snapshot));
        if let Some((payment, _)) = latest_crossing(world, Crossing::Forward)
            && let Some(rows) = recording_rows(cx, snapshot, payment)
        {
            let label = Chip::from(Text::key("chandy-lamport.diagram.recording")).tone(PAYMENT).strong();
            // Shade the receiver's lane for as long as the receiver records the channel.
            lanes.wait(payment.to.index(), rows, label);
        }
    }
    if world.config().scripted {
        // The user sends a payment by dragging from one lane to another, and starts a snapshot by clicking on a lane.
        // Each gesture runs a statement of the scenario language.
        let gestures = Gestures::new("send {from} {to} 10", Text::key("chandy-lamport.diagram.gestures"));
        lanes.accept(gestures.click("snapshot {from}"));
    }
    let note = snapshot.map_or_else(|| Text::key("chandy-lamport.diagram.idle"), |snapshot| note(world, snapshot));
    let others = flights_where(world, |message| !is_traced(message));
    let root = Block::column([Block::of(sum(world, snapshot)).weight(0), lanes.into()]);
    Diagram::new(root).cards(CardDetail::Name).without_badges().receding(others).note(note)
}

/// Styles the arrow of a message. Payments that cross the cut are emphasised.
fn trail(world: &World<ChandyLamport>, message: &TraceMessage<Sent>) -> Trail {
    let emphasised =
        |key, amount: i64, tone| (Stroke::thick(tone), Some(Chip::new(text!(key, amount)).tone(tone).solid()));
    let (stroke, label) = match message.data {
        Sent::Marker(id) if is_shown_snapshot(world, id) => (Stroke::thin(RECORDED), None),
        Sent::Marker(_) => (Stroke::FAINT, None),
        Sent::Payment(_, amount) => {
            match ledger(world).snapshot.as_ref().and_then(|snapshot| snapshot.crossing(message)) {
                Some(Crossing::Forward) => emphasised("chandy-lamport.diagram.in_flight", amount, PAYMENT),
                Some(Crossing::Backward) => emphasised("chandy-lamport.diagram.twice", amount, Tone::Bad),
                None => (Stroke::thin(PAYMENT), Some(Chip::plain(amount).tone(PAYMENT))),
            }
        }
    };
    Trail { stroke, label, is_reliable: true }
}

fn lane_event(world: &World<ChandyLamport>, event: &TraceEvent<LedgerEntry>) -> LaneEvent {
    let recorded = |balance, tone| Chip::plain(balance).tone(tone).tag(Text::key("chandy-lamport.diagram.recorded"));
    event.drawn(match event.data {
        LedgerEntry::Balance(balance) => Chip::plain(balance).tag(Text::key("chandy-lamport.balance")),
        LedgerEntry::Recorded(id, balance) if is_shown_snapshot(world, id) => recorded(balance, RECORDED).solid(),
        LedgerEntry::Recorded(_, balance) => recorded(balance, Tone::Muted),
        LedgerEntry::Marker => Chip::plain("").tone(RECORDED).solid(),
    })
}

/// Returns the rows during which a payment's channel is recorded. The receiver starts recording the channel when it
/// records its own state, and stops when the channel's marker arrives. Returns `None` if nothing is recorded for the
/// channel.
fn recording_rows(
    cx: &DiagramContext<'_, ChandyLamport>,
    snapshot: &Snapshot,
    payment: &TraceMessage<Sent>,
) -> Option<Range<u64>> {
    let TraceMessage { from, to, .. } = *payment;
    let (start, _balance) = snapshot.records.get(&to)?;
    let mut messages = ledger(cx.end()).trace.messages();
    let marker =
        messages.find(|message| (message.from, message.to, message.data) == (from, to, Sent::Marker(snapshot.id)));
    let end = marker.and_then(|marker| marker.received).unwrap_or(ledger(cx.world).trace.present());
    // `snapshot.channels` is keyed by the receiver and then the sender.
    let is_recorded =
        open_channels(cx.world, snapshot, to).contains(&from) || snapshot.channels.contains_key(&(to, from));
    is_recorded.then_some(*start..end + 1)
}

/// Returns the cut, which is dashed until every branch has recorded its state. If a branch has not recorded its state
/// yet, the cut passes through the row in which the branch's first marker is expected.
fn cut(cx: &DiagramContext<'_, ChandyLamport>, snapshot: &Snapshot) -> Cut {
    let trace = &ledger(cx.world).trace;
    let final_trace = &ledger(cx.end()).trace;
    let row = |id| {
        let markers = trace.messages().filter(|message| message.to == id && message.data == Sent::Marker(snapshot.id));
        let expected = markers.map(|marker| trace.arrival(final_trace, marker)).min().unwrap_or(trace.present());
        snapshot.records.get(&id).map_or(expected, |(row, _)| *row)
    };
    let line = Stroke::thick(RECORDED);
    let line = if snapshot.records.len() < cx.world.node_count().into() { line.dashed() } else { line };
    let label = Chip::from(Text::key("chandy-lamport.diagram.cut")).tone(RECORDED).large();
    Cut::before(nodes(cx.world).map(row), label).line(line)
}

/// Returns the peers whose channels a branch is still recording.
fn open_channels(world: &World<ChandyLamport>, snapshot: &Snapshot, id: ProcessId) -> Vec<ProcessId> {
    let record = world.disk(id).and_then(|state| state.records.get(&snapshot.id));
    record.map(|record| record.open.to_vec()).unwrap_or_default()
}

/// Adds up the recorded balances and channel states. A term is dashed while it can still change.
fn sum(world: &World<ChandyLamport>, snapshot: Option<&Snapshot>) -> Chips {
    let unknown = || Chip::plain("?").tone(Tone::Muted).dashed();
    let balance = |id| snapshot?.records.get(&id).map(|(_, balance)| *balance);
    // The sum is `None` until every branch has recorded its balance.
    let in_branches: Option<i64> = nodes(world).map(balance).sum();
    let term = |amount: Option<i64>, placeholder| {
        amount.map_or(placeholder, |amount| Chip::plain(amount).tone(RECORDED).solid())
    };
    let terms = if world.node_count() > TERMS_MAX {
        vec![term(in_branches, unknown())]
    } else {
        nodes(world).map(|id| term(balance(id), Chip::from(id).tone(Tone::Muted).dashed())).collect()
    };
    let mut chips: Vec<Chip> = terms.into_iter().flat_map(|term| [term, Chip::plain("+").bare()]).collect();
    let in_channels: i64 = snapshot.iter().flat_map(|snapshot| snapshot.channels.values()).sum();
    let channels = Chip::new(text!("chandy-lamport.diagram.in_flight", amount = in_channels)).tone(PAYMENT);
    let is_complete = snapshot.is_some_and(|snapshot| snapshot.is_complete);
    let (channels, total) = match in_branches {
        Some(in_branches) if is_complete => {
            let recorded = in_branches + in_channels;
            let is_correct = snapshot.is_some_and(|snapshot| snapshot.deposited == recorded);
            let tone = if is_correct { Tone::Good } else { Tone::Bad };
            (channels.solid(), Chip::plain(recorded).tone(tone).solid())
        }
        _ if in_channels > 0 => (channels.dashed(), unknown()),
        _ => (Chip::new(Text::key("chandy-lamport.diagram.channels")).tone(Tone::Muted).dashed(), unknown()),
    };
    chips.extend([channels, Chip::plain("=").bare(), total.key("total")]);
    let heading = Chip::from(Text::key("chandy-lamport.held")).tone(Tone::Muted);
    // If not all chips fit, `keeping_last` drops the first chips, so that the total stays visible.
    Chips::new("sum", [heading].into_iter().chain(chips.into_iter().map(Chip::large))).keeping_last()
}

/// Returns the latest payment that crosses the cut in a direction, and its amount.
fn latest_crossing(world: &World<ChandyLamport>, direction: Crossing) -> Option<(&TraceMessage<Sent>, i64)> {
    let Ledger { trace, snapshot, .. } = ledger(world);
    let snapshot = snapshot.as_ref()?;
    let message = trace.messages().rfind(|message| snapshot.crossing(message) == Some(direction))?;
    if let Sent::Payment(_, amount) = message.data { Some((message, amount)) } else { None }
}

fn note(world: &World<ChandyLamport>, snapshot: &Snapshot) -> Text {
    if let Some((message, amount)) = latest_crossing(world, Crossing::Backward) {
        return channel_text("chandy-lamport.diagram.backward", message.from, message.to, amount);
    }
    if let Some((message, amount)) = latest_crossing(world, Crossing::Forward) {
        return channel_text("chandy-lamport.diagram.forward", message.from, message.to, amount);
    }
    // The trace shows no payment that crosses the cut, but the snapshot may still have recorded money in a channel.
    if let Some(((to, from), amount)) = snapshot.channels.first_key_value() {
        return channel_text("chandy-lamport.diagram.forward", *from, *to, *amount);
    }
    for id in nodes(world) {
        let peers = open_channels(world, snapshot, id);
        if !peers.is_empty() {
            return node_text("chandy-lamport.diagram.open", id).with("nodes", names(world, &peers));
        }
    }
    Text::key("chandy-lamport.diagram.no_crossing")
}

pub(super) fn message_label(world: &World<ChandyLamport>, message: &Message) -> Option<Text> {
    let name = message.look().name;
    Some(match message {
        Message::Money(_, amount) | Message::Report(.., amount) => named(name, amount),
        Message::Marker(_, id @ (_, number)) if is_shown_snapshot(world, *id) => named(name, format_args!("#{number}")),
        Message::Marker(_, (initiator, _)) => node_text("chandy-lamport.diagram.marker_label", *initiator),
        Message::Relay(.., node, amount) => text!("chandy-lamport.diagram.relay_label", node, amount),
        Message::Ack(sequence) => named(name, format_args!("#{sequence}")),
        Message::Command(_) => return None,
    })
}

pub(super) fn violation(world: &World<ChandyLamport>, violation: &Violation) -> Option<Alert> {
    // Returns the keys of a message's send event and receive event.
    let event_keys = |message: &TraceMessage<Sent>| {
        let trace = &ledger(world).trace;
        let send = trace.event_at(message.from, message.sent);
        let receive = message.received.and_then(|row| trace.event_at(message.to, row));
        send.into_iter().chain(receive).map(TraceEvent::key)
    };
    match violation.property {
        properties::CONSISTENT_CUT => {
            let (alert, title_key) = if let Some((message, amount)) = latest_crossing(world, Crossing::Backward) {
                let sentence = channel_text("chandy-lamport.diagram.backward", message.from, message.to, amount);
                (Alert::new(sentence).marking(event_keys(message)), "chandy-lamport.conflict.backward")
            } else {
                // The offending payment does not cross the shown cut, so the alert refers to another cut.
                // The monitor remembers the sender and the receiver of the offending payment.
                let [from, to] = world.monitor().backward.0?;
                (Alert::new(text!("chandy-lamport.diagram.other_cut", from, to)), "chandy-lamport.conflict.other_cut")
            };
            Some(alert.despite(
                title_key,
                worded("chandy-lamport.conflict.sent", "chandy-lamport.conflict.after"),
                worded("chandy-lamport.conflict.received", "chandy-lamport.conflict.before"),
            ))
        }
        properties::MONEY_KEPT => {
            let (cut, _payments, recorded_total, _completed_at) = world.monitor().last.0.as_ref()?;
            let deposited = Arg::Number(cut.values().map(|branch| branch.deposited).sum());
            let sentence = text!("chandy-lamport.diagram.wrong_total", amount = recorded_total, deposited);
            let missed =
                latest_crossing(world, Crossing::Forward).into_iter().flat_map(|(message, _)| event_keys(message));
            Some(Alert::new(sentence).marking(missed).between(
                "chandy-lamport.conflict.wrong_total",
                stated("chandy-lamport.conflict.deposited", "deposited"),
                stated("chandy-lamport.conflict.recorded", "amount"),
            ))
        }
        _ => None,
    }
}
