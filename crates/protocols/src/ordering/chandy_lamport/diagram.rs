//! The space-time diagram of payments and markers with the cut, and the recorded process and channel states.

use super::ledger::{Crossing, Entry, Ledger, Sent, Snapshot};
use super::node::Message;
use super::{ChandyLamport, Mutant, properties};
use crate::api::message_style::StyledMessage;
use crate::api::spec::names_of;
use crate::blocks::labels::named;
use crate::blocks::why::{has_mutant, names, node_text, nodes, number};
use crate::ordering::space_time::{Missing, TraceEvent, TraceMessage, arrange};
use consistory_kernel::{ProcessId, Violation, World};
use consistory_scene::diagram::{Alert, Block, Chip, Diagram, Gestures, Label, Lanes, Stroke, Table};
use consistory_scene::{Arg, Text, Tone};

/// The tone of the markers and the recorded balances.
const RECORDED: Tone = Tone::Epoch(1);
/// The number of rows that the table reserves at most.
const ROWS_MAX: u16 = 4;

fn ledger(world: &World<ChandyLamport>) -> &Ledger {
    &world.monitor().ledger.0
}

fn with_amount(key: &'static str, amount: i64) -> Text {
    Text::key(key).with("amount", Arg::Number(amount))
}

fn about_channel(key: &'static str, from: ProcessId, to: ProcessId, amount: i64) -> Text {
    with_amount(key, amount).with("from", Arg::Process(from)).with("to", Arg::Process(to))
}

pub(super) fn diagram(world: &World<ChandyLamport>) -> Diagram {
    let snapshot = ledger(world).snapshot.as_ref();
    let legend = Text::key("chandy-lamport.diagram.legend");
    let note = snapshot.map_or_else(|| Text::key("chandy-lamport.diagram.idle"), |snapshot| note(world, snapshot));
    arrange(world, |is_wide| lanes(world, is_wide), recorded_state(world, snapshot), &legend).note(note)
}

fn lanes(world: &World<ChandyLamport>, is_wide: bool) -> Lanes {
    let Ledger { trace, snapshot } = ledger(world);
    let is_followed = |id| snapshot.as_ref().is_some_and(|snapshot| snapshot.id == id);
    let style = |message: &TraceMessage<Sent>| match message.data {
        Sent::Marker(id) => (if is_followed(id) { Stroke::thin(RECORDED) } else { Stroke::FAINT }, None),
        Sent::Payment(_, amount) => match snapshot.as_ref().and_then(|snapshot| snapshot.crossing(message)) {
            Some(crossing) => {
                let tone = if crossing == Crossing::Forward { Tone::Good } else { Tone::Bad };
                (Stroke::thick(tone), Some(Chip::plain(amount).tone(tone).solid()))
            }
            None => (Stroke::thin(Tone::Neutral), Some(Chip::plain(amount))),
        },
    };
    let missing = Missing::Buffered { is_fifo: !has_mutant(world, Mutant::NoFifo) };
    let mut lanes =
        trace.lanes(world, missing, ["chandy-lamport.diagram.crash", "chandy-lamport.diagram.restart"], style);
    for event in trace.events() {
        let (tone, label) = match event.data {
            Entry::Balance(balance) => {
                (Tone::Neutral, Some(Chip::from(with_amount("chandy-lamport.diagram.balance", balance))))
            }
            Entry::Recorded(id, balance) => {
                let text = with_amount("chandy-lamport.diagram.records", balance);
                let chip = if is_wide { Chip::new(text) } else { Chip::plain(balance).title(text) };
                (RECORDED, Some(if is_followed(id) { chip.tone(RECORDED).tinted() } else { chip.faint() }))
            }
            Entry::Marker => (RECORDED, None),
        };
        lanes.event(event.point(), tone, label.map(|label| label.key(event.key())));
    }
    if let Some(snapshot) = snapshot {
        let row = |id| snapshot.records.get(&id).map_or(trace.present(), |(row, _)| *row);
        let label = Chip::from(Text::key("chandy-lamport.diagram.cut")).strong();
        lanes.cut(nodes(world).map(|id| (id.index(), row(id))), Stroke::thick(Tone::Neutral), Some(label));
    }
    if world.config().scripted {
        lanes.accept(
            Gestures::new("send {from} {to} 10", Text::key("chandy-lamport.diagram.gestures")).click("snapshot {from}"),
        );
    }
    lanes
}

/// Returns the peers whose channels a branch is still recording.
fn open_channels(world: &World<ChandyLamport>, snapshot: &Snapshot, id: ProcessId) -> Vec<ProcessId> {
    let record = world.disk(id).and_then(|state| state.records.get(&snapshot.id));
    record.map(|record| record.open.to_vec()).unwrap_or_default()
}

/// Shows the recorded state of a branch's incoming channels. It is dashed while a marker is outstanding.
fn channel_state(world: &World<ChandyLamport>, snapshot: &Snapshot, id: ProcessId) -> Chip {
    let caught: Vec<_> = snapshot.channels.iter().filter(|((to, _), _)| *to == id).collect();
    let is_open = !open_channels(world, snapshot, id).is_empty();
    let chip = match caught[..] {
        [] if is_open => return Chip::new(Text::key("chandy-lamport.diagram.recording")).dashed(),
        [] => return Chip::from(Text::key("chandy-lamport.diagram.empty")).tone(Tone::Muted),
        [((_, from), amount)] => {
            Chip::plain(format!("{} → {}: {amount}", names_of(world).name(*from), names_of(world).name(id)))
        }
        _ => {
            let sum = caught.iter().map(|(_, amount)| **amount).sum();
            Chip::new(with_amount("chandy-lamport.diagram.channels", sum).with("count", number(caught.len())))
        }
    };
    if is_open { chip.tone(Tone::Good).dashed() } else { chip.tone(Tone::Good).solid() }
}

/// Lists the recorded process and channel states, and their sum.
fn recorded_state(world: &World<ChandyLamport>, snapshot: Option<&Snapshot>) -> Block {
    let headings = ["chandy-lamport.diagram.process_state", "chandy-lamport.diagram.channel_state"].map(Text::key);
    let table = Table::new("snapshot", [Text::plain("")].into_iter().chain(headings));
    let (mut table, mut sum) = (table.when_empty(Text::key("chandy-lamport.diagram.no_snapshot")), Text::plain(""));
    if let Some(snapshot) = snapshot {
        for id in nodes(world) {
            let record = snapshot.records.get(&id);
            let not_yet = || Chip::from(Text::key("chandy-lamport.diagram.not_yet")).tone(Tone::Muted);
            let balance =
                record.map_or_else(not_yet, |(_, balance)| Chip::plain(balance).tone(RECORDED).bare().strong());
            table.push([Some(id.into()), Some(balance), record.map(|_| channel_state(world, snapshot, id))]);
        }
        let balances: i64 = snapshot.records.values().map(|(_, balance)| balance).sum();
        let channels: i64 = snapshot.channels.values().sum();
        let key = if snapshot.is_complete { "chandy-lamport.diagram.total" } else { "chandy-lamport.diagram.so_far" };
        sum = Text::key(key).with("sum", Arg::Plain(format!("{balances} + {channels} = {}", balances + channels)));
    }
    Block::column([Block::of(table).height(world.node_count().min(ROWS_MAX)), Label::heading(sum).into()])
}

/// Returns the latest payment that crosses the cut in a direction, and its amount.
fn crossing(world: &World<ChandyLamport>, direction: Crossing) -> Option<(&TraceMessage<Sent>, i64)> {
    let Ledger { trace, snapshot } = ledger(world);
    let snapshot = snapshot.as_ref()?;
    let message = trace.messages().rfind(|message| snapshot.crossing(message) == Some(direction))?;
    if let Sent::Payment(_, amount) = message.data { Some((message, amount)) } else { None }
}

fn note(world: &World<ChandyLamport>, snapshot: &Snapshot) -> Text {
    let about = |direction, key| {
        crossing(world, direction).map(|(message, amount)| about_channel(key, message.from, message.to, amount))
    };
    let caught = || {
        let ((to, from), amount) = snapshot.channels.first_key_value()?;
        Some(about_channel("chandy-lamport.diagram.forward", *from, *to, *amount))
    };
    let recording = || {
        let mut open = nodes(world).map(|id| (id, open_channels(world, snapshot, id)));
        let (id, peers) = open.find(|(_, peers)| !peers.is_empty())?;
        Some(node_text("chandy-lamport.diagram.open", id).with("nodes", names(world, &peers)))
    };
    let crossed = about(Crossing::Backward, "chandy-lamport.diagram.backward");
    let crossed = crossed.or_else(|| about(Crossing::Forward, "chandy-lamport.diagram.forward"));
    crossed.or_else(caught).or_else(recording).unwrap_or_else(|| Text::key("chandy-lamport.diagram.no_crossing"))
}

pub(super) fn message_label(message: &Message) -> Option<Text> {
    let name = message.look().name;
    Some(match message {
        Message::Money(_, amount) | Message::Report(.., amount) => named(name, amount),
        Message::Marker(_, (initiator, _)) => node_text("chandy-lamport.diagram.marker_label", *initiator),
        Message::Relay(.., node, amount) => {
            node_text("chandy-lamport.diagram.relay_label", *node).with("amount", Arg::Number(*amount))
        }
        Message::Ack(sequence) => named(name, format_args!("#{sequence}")),
        Message::Command(_) => return None,
    })
}

pub(super) fn violation(world: &World<ChandyLamport>, violation: &Violation) -> Option<Alert> {
    let ends = |message: &TraceMessage<Sent>| {
        let rows = [(message.from, Some(message.sent)), (message.to, message.received)];
        rows.map(|(id, row)| ledger(world).trace.event_at(id, row?).map(TraceEvent::key)).into_iter().flatten()
    };
    match violation.property {
        properties::CONSISTENT_CUT => {
            let (message, amount) = crossing(world, Crossing::Backward)?;
            let sentence = about_channel("chandy-lamport.diagram.backward", message.from, message.to, amount);
            Some(Alert::new(sentence).marking(ends(message)))
        }
        properties::MONEY_KEPT => {
            let (cut, _, sum, _) = world.monitor().last.0.as_ref()?;
            let deposited = Arg::Number(cut.values().map(|history| history.deposited).sum());
            let sentence = with_amount("chandy-lamport.diagram.wrong_total", *sum).with("deposited", deposited);
            let missed = crossing(world, Crossing::Forward).into_iter().flat_map(|(message, _)| ends(message));
            Some(Alert::new(sentence).marking(missed))
        }
        _ => None,
    }
}
