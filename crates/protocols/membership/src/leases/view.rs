//! Renders a lease as a timer arc and a fencing token as a colour.

use super::node::{LOCK, Message, Node, STORE, Timer};
use super::{Leases, diagram};
use consistory_kernel::{ProcessId, Time, World};
use consistory_protocol_api::blocks::cards::{count_badge, field, plain_card, process_text, text_field, timer_arc};
use consistory_protocol_api::capabilities::{DiagramOptions, Narration};
use consistory_protocol_api::internal::timeline_diagram::REDRAW_INTERVAL;
use consistory_protocol_api::message_style::StyledMessage;
use consistory_protocol_api::{EpochName, Glyph, Render, Spec, forward, metrics};
use consistory_scene::{Board, Card, Curve, Emphasis, Field, Text, Tone, text};

const TOKEN: EpochName = EpochName { word: "leases.token", number: "token" };

impl Render for Leases {
    const NARRATION: Narration<Self> = Narration { data: counter, ..Narration::DECISIONS };
    const DIAGRAM_OPTIONS: DiagramOptions<Self> = DiagramOptions {
        redraw_interval: REDRAW_INTERVAL,
        optional_details: &[diagram::TOKENS],
        label_without: |_, message, detail| (detail == diagram::TOKENS).then(|| diagram::label_without_token(message)),
        ..DiagramOptions::DEFAULT
    };
    const BOARD_TITLE: Option<&'static str> = Some("leases.held");
    const EPOCHS: Option<EpochName> = Some(TOKEN);

    fn card(world: &World<Self>, id: ProcessId, node: &Node) -> Card {
        let token = u64::from(node.current_update.map_or(node.durable.token, |update| update.0));
        let (role, emphasis) = match id {
            LOCK => ("leases.role.lock", Emphasis::Plain),
            STORE => ("leases.role.store", Emphasis::Plain),
            _ if node.current_update.is_some() => ("leases.role.holder", Emphasis::Strong),
            _ => ("leases.role.waits", Emphasis::Plain),
        };
        let holder = if id == LOCK { holder(world) } else { None };
        Card {
            tone: Tone::epoch(token),
            badge: if token == 0 { Text::plain("") } else { TOKEN.of(token) },
            timer: timer_arc(world, id, Timer::Expiry, "leases.timer"),
            fields: Vec::from_iter(holder.map(|holder| text_field("leases.holder", process_text(holder)))),
            role: if id == STORE { count_badge(role, node.durable.counter) } else { Text::key(role) },
            ..plain_card(world, id, role, emphasis)
        }
    }

    fn timer_name(timer: Timer) -> Option<Text> {
        Some(Text::key(match timer {
            Timer::Tick => "kernel.timer.periodic",
            Timer::Expiry => "leases.timer",
        }))
    }

    forward!(diagram::{diagram, violation});
    forward!(message_label => |_, message| diagram::message_label(message));

    fn glyph(message: &Message) -> Glyph {
        message.look().glyph(message.sign(), Tone::epoch(token_and_value(message).0.into()))
    }

    fn message_fields(message: &Message) -> Vec<Field> {
        let (token, value) = token_and_value(message);
        let counter = value.map(|value| field("leases.counter", value));
        [field("leases.says.token", token)].into_iter().chain(counter).collect()
    }

    fn curve(world: &World<Self>, _: Time) -> Option<Curve> {
        Some(world.monitor().curve.curve(Text::key("leases.says.holders"), None))
    }

    fn board(world: &World<Self>) -> Option<Board> {
        Some(metrics::board("leases.says.board", vec![metrics::widget(world)]))
    }
}

fn counter(world: &World<Leases>) -> Option<Text> {
    let (counter, lost) = (world.disk(STORE)?.counter, Leases::lost_writes(world)?);
    Some(if lost == 0 { text!("leases.end.counter", counter) } else { text!("leases.end.lost", counter, lost) })
}

pub(super) fn holder(world: &World<Leases>) -> Option<ProcessId> {
    let (holder, until) = world.node(LOCK)?.lease?;
    (holder != LOCK && consistory_protocol_api::blocks::why::local_time(world, LOCK) < until).then_some(holder)
}

/// Returns the token that a message carries, and its counter value, if any.
fn token_and_value(message: &Message) -> (u32, Option<u32>) {
    match *message {
        Message::Acquire { token, .. }
        | Message::Granted { token, .. }
        | Message::Rejected(token)
        | Message::Read((token, _)) => (token, None),
        Message::Counter((token, _), value) | Message::Write((token, _), value) => (token, Some(value)),
    }
}
