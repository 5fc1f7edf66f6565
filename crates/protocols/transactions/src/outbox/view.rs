//! How the protocol is displayed: each node's card, the labels of messages, and the table that compares the database's
//! rows with the consumer's.

use super::event::Event;
use super::message::Message;
use super::node::{Node, Timer};
use super::{CONSUMER, DATABASE, Outbox, diagram, why};
use consistory_kernel::{ProcessId, World};
use consistory_protocol_api::blocks::cards::{arc, data_field, field, first_entries, plain_card};
use consistory_protocol_api::blocks::labels::named;
use consistory_protocol_api::blocks::register::Reply;
use consistory_protocol_api::blocks::replica_table;
use consistory_protocol_api::capabilities::{DiagramOptions, Narration};
use consistory_protocol_api::diagram::DiagramContext;
use consistory_protocol_api::message_style::StyledMessage;
use consistory_protocol_api::steps::Goal;
use consistory_protocol_api::{Glyph, Render, forward, metrics};
use consistory_scene::diagram::Diagram;
use consistory_scene::{Arg, Board, Card, Cell, Emphasis, Field, Sign, Text, Tone, text};

impl Render for Outbox {
    const NARRATION: Narration<Self> = Narration {
        data: why::data,
        goal: Some(Goal::new("all-applied", "outbox.step.reached", "outbox.step.pending")),
        ..Narration::DECISIONS
    };
    const BOARD_TITLE: Option<&'static str> = replica_table::TITLE;

    fn card(world: &World<Self>, id: ProcessId, node: &Node) -> Card {
        let role = match node {
            Node::Database(_) => "outbox.role.database",
            Node::Relay(_) => "outbox.role.relay",
            Node::Broker(_) => "outbox.role.broker",
            Node::Consumer(_) => "outbox.role.consumer",
            Node::Service(_) => "outbox.role.service",
        };
        let summary = match node {
            Node::Database(database) => field("outbox.line.outbox", database.durable.outbox.len()),
            Node::Broker(broker) => field("outbox.line.log", broker.durable.published()),
            Node::Consumer(consumer) => field("outbox.line.applied", consumer.durable.history.len()),
            Node::Relay(_) | Node::Service(_) => {
                field("outbox.line.memory", first_entries(node.pending().iter().map(Event::to_string)))
            }
        };
        let rows = node.durable().into_iter().flat_map(|durable| durable.rows.values());
        // A card shows the node's next retry. The consumer has none: its only timer is a delay.
        let timeout = if id == CONSUMER { None } else { world.timers(id).iter().min_by_key(|armed| armed.fires_at) };
        Card {
            timer: timeout.map(|armed| arc("outbox.timer.retry", armed)),
            fields: [summary].into_iter().chain(rows.map(|row| data_field(row.key, row.value))).collect(),
            ..plain_card(world, id, role, Emphasis::Plain)
        }
    }

    fn timer_name(timer: Timer) -> Option<Text> {
        Some(Text::key(match timer {
            Timer::Task(_) | Timer::Change | Timer::Publish(_) | Timer::Deliver(_) => "kernel.timer.retry",
            Timer::Apply => "kernel.timer.wait",
        }))
    }

    const DIAGRAM_OPTIONS: DiagramOptions<Self> =
        DiagramOptions { optional_details: &[diagram::RELAY_NAME], ..DiagramOptions::DEFAULT };

    fn diagram(cx: &DiagramContext<'_, Self>) -> Option<Diagram> {
        let shows_relay = !cx.hides(diagram::RELAY_NAME);
        Some(diagram::diagram(cx.world, shows_relay))
    }

    fn message_label(_: &World<Self>, message: &Message) -> Option<Text> {
        Some(named(message.look().name, contents(*message)?))
    }

    fn glyph(message: &Message) -> Glyph {
        message.look().glyph(Sign::None, message.event().map_or(Tone::Neutral, tone))
    }

    forward!(violation => diagram::violation);

    fn message_fields(message: &Message) -> Vec<Field> {
        let mut fields = Vec::from_iter(contents(*message).map(|contents| field("outbox.field.contents", contents)));
        if let Some(event) = message.event() {
            fields.push(Field { name: Text::key("outbox.field.id"), value: id_text(event) });
        }
        if let Message::Deliver(_, position) = message {
            fields.push(field("outbox.field.partition", position.partition));
            fields.push(field("outbox.field.offset", position.offset));
        }
        fields
    }

    fn board(world: &World<Self>) -> Option<Board> {
        let mut board = replica_table::board("outbox.says.board", world.node_count(), &|id| {
            let rows = world.disk(id).into_iter().flat_map(|disk| disk.rows.values());
            // A row is stored as the event that last wrote it.
            rows.map(|row| (row.key, Cell::new(row.value.to_string(), tone(*row), id_text(*row)))).collect()
        });
        board.rows.retain(|(id, _)| matches!(*id, DATABASE | CONSUMER));
        Some(Board { exhibits: vec![metrics::widget(world)], ..board })
    }
}

/// Returns the colour of an event. Events with the same value have the same colour.
pub(super) fn tone(event: Event) -> Tone {
    Tone::nth(event.value.unsigned_abs())
}

pub(super) fn id_text(event: Event) -> Text {
    text!("outbox.id", client = event.id.client, serial = Arg::Number(event.id.serial.into()))
}

/// Returns the text with the translation key `key`, and fills in its placeholder `event`.
pub(super) fn event_text(key: &'static str, event: Event) -> Text {
    text!(key, event = event.to_string())
}

/// Formats the key, the result or the event that a message carries.
fn contents(message: Message) -> Option<String> {
    match message {
        Message::Query(_, key) => Some(key.to_string()),
        Message::Result(_, value) => Some(Reply::Read(value).to_string()),
        _ => message.event().map(|event| event.to_string()),
    }
}
