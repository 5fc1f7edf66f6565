//! Renders balances, local snapshots, and the cut through the payments.

use super::node::{LocalSnapshot, Message, Node, Timer};
use super::properties::{Cut, Payment};
use super::{ChandyLamport, diagram, why};
use consistory_kernel::{MS, ProcessId, Time, World};
use consistory_protocol_api::blocks::cards::{arc, count_badge, field, plain_card, process_text};
use consistory_protocol_api::blocks::replica_table;
use consistory_protocol_api::blocks::why::{armed_timer, nodes, number};
use consistory_protocol_api::capabilities::Narration;
use consistory_protocol_api::message_style::StyledMessage;
use consistory_protocol_api::steps::Goal;
use consistory_protocol_api::{Glyph, Render, forward};
use consistory_scene::{
    Board, Card, Cell, Emphasis, Field, LineStyle, Plot, QuorumProgress, Sign, Strip, Text, Tone, Widget,
};
use std::collections::VecDeque;

const PARTS: [&str; 2] = ["chandy-lamport.balance", "chandy-lamport.in_flight"];

impl Render for ChandyLamport {
    const NARRATION: Narration<Self> = Narration {
        data: why::data,
        goal: Some(Goal::new("complete", "chandy-lamport.step.reached", "chandy-lamport.step.pending")),
        ..Narration::DECISIONS
    };
    const BOARD_TITLE: Option<&'static str> = Some("chandy-lamport.held");

    fn card(world: &World<Self>, id: ProcessId, node: &Node) -> Card {
        let record = node.state.records.values().next();
        let (role, emphasis) = match (record, node.state.count) {
            (Some(_), _) => ("chandy-lamport.role.recording", Emphasis::Tentative),
            (None, Some(_)) => ("chandy-lamport.role.counting", Emphasis::Strong),
            (None, None) => ("chandy-lamport.role.branch", Emphasis::Plain),
        };
        let total: u16 = nodes(world).map(|peer| u16::from(world.config().channels.has(peer, id))).sum();
        Card {
            tone: if record.is_some() { Tone::epoch(1) } else { Tone::Neutral },
            badge: count_badge("chandy-lamport.badge", node.state.balance),
            timer: armed_timer(world, id, Timer::Pay).map(|armed| arc("chandy-lamport.timer", armed)),
            dots: record.map(|record| QuorumProgress { have: total - record.open.count(), quorum: total, total }),
            strip: record.map(|record| Strip::set("chandy-lamport.cells", cells(record).into_iter())),
            fields: vec![field(PARTS[0], node.state.balance)],
            ..plain_card(world, id, role, emphasis)
        }
    }

    fn timer_name(timer: Timer) -> Option<Text> {
        Some(Text::key(match timer {
            Timer::Pay => "chandy-lamport.timer",
            Timer::Retransmit => "kernel.timer.retry",
        }))
    }

    forward!(diagram::{diagram, message_label, violation});

    fn glyph(message: &Message) -> Glyph {
        let tone = match message {
            Message::Money(..) => diagram::PAYMENT,
            Message::Marker(..) | Message::Report(..) | Message::Relay(..) => Tone::epoch(1),
            Message::Ack(_) | Message::Command(_) => Tone::Muted,
        };
        message.look().glyph(Sign::None, tone)
    }

    fn message_fields(message: &Message) -> Vec<Field> {
        let mut fields = vec![field("chandy-lamport.field.number", message.number())];
        if let Message::Money(_, amount) | Message::Report(.., amount) | Message::Relay(.., amount) = message {
            fields.push(field("chandy-lamport.field.amount", amount));
        }
        fields
    }

    fn board(world: &World<Self>) -> Option<Board> {
        let monitor = world.monitor();
        let open = monitor.open.first_key_value();
        let last = monitor.last.0.as_ref().map(|(cut, payments, _, end)| (cut, payments, *end));
        let shown = open.map(|(_, cut)| (cut, &monitor.payments.0, world.time())).or(last);
        let row = |id| {
            let closed = shown.and_then(|(cut, ..)| cut.get(&id)?.record);
            let record = closed.or_else(|| world.disk(id)?.records.get(open?.0).copied());
            let strip = |cell| Strip::set("chandy-lamport.cells", [cell].into_iter());
            record.map(|record| cells(&record).map(strip)).unwrap_or_default().into()
        };
        let mut board =
            replica_table::table("chandy-lamport.cells", world.node_count(), PARTS.map(Text::key).into(), &row);
        let plot = shown.map(|(cut, payments, end)| plot(world.node_count(), cut, payments, end));
        board.exhibits.extend(plot.map(Widget::Plot));
        if world.client(ProcessId(world.node_count())).is_some() {
            board.exhibits.push(Widget::Offers(vec![("chandy-lamport.says.take", "client c1 read".to_owned())]));
        }
        Some(board)
    }
}

fn cells(record: &LocalSnapshot) -> [Cell; 2] {
    let in_flight = Cell::new(record.in_flight.to_string(), Tone::Good, Text::key(PARTS[1]));
    [
        Cell::new(record.balance.to_string(), Tone::epoch(1), Text::key(PARTS[0])),
        Cell { committed: record.open.is_empty(), ..in_flight },
    ]
}

/// Plots a space-time diagram with one lane per branch and time running to the right.
fn plot(branches: u16, cut: &Cut, payments: &VecDeque<Payment>, end: Time) -> Plot {
    let begin = cut.values().map(|history| history.time.0).min().unwrap_or(0);
    let arrived =
        || payments.iter().filter_map(|payment| Some((payment, payment.arrived_at.filter(|time| *time >= begin)?)));
    let start = arrived().map(|(payment, _)| payment.sent_at).fold(begin, Time::min).saturating_sub(5 * MS);
    let lane = |id: ProcessId| Plot::SIDE * (2 * u64::from(id.0) + 1) / (2 * u64::from(branches));
    let at = |id, time: Time| (Plot::SIDE * (time - start) / (end - start + 1), lane(id));
    let mut plot = Plot::new(Text::key("chandy-lamport.says.cut"));
    let mut forward = 0;
    let mut backward = 0;
    for id in (0..branches).map(ProcessId) {
        plot.line(LineStyle::Thin, Tone::Muted, &[(0, lane(id)), (Plot::SIDE, lane(id))]);
        plot.rows.push((lane(id), process_text(id)));
    }
    for (&Payment { from, to, number, sent_at, .. }, arrived_at) in arrived() {
        let was_sent = cut.get(&from).is_none_or(|history| number <= history.sent.get(to));
        let was_received =
            cut.get(&to).is_none_or(|history| arrived_at <= history.time.0 && number <= history.received.get(from));
        let (style, tone) = match (was_sent, was_received) {
            (true, false) => (LineStyle::Thick, Tone::Good),
            (false, true) => (LineStyle::Thick, Tone::Bad),
            _ => (LineStyle::Thin, Tone::Neutral),
        };
        forward += i64::from(tone == Tone::Good);
        backward += i64::from(tone == Tone::Bad);
        plot.line(style, tone, &[at(from, sent_at), at(to, arrived_at)]);
    }
    let points: Vec<_> = cut.iter().map(|(id, history)| at(*id, history.time.0)).collect();
    for style in [LineStyle::Dashed, LineStyle::Dots] {
        plot.line(style, Tone::epoch(1), &points);
    }
    Plot { says: plot.says.with("forward", number(forward)).with("backward", number(backward)), ..plot }
}
