//! Renders each node's probe target and suspicions, and the dissemination of a crash.

use super::members::Update;
use super::node::{HEALTH_MULTIPLIER_MAX, Message, Node, Timer};
use super::{Swim, diagram};
use crate::detection;
use consistory_kernel::{ProcessId, Time, World};
use consistory_protocol_api::blocks::cards::{count_badge, process_text, text_field, timer_arc};
use consistory_protocol_api::capabilities::{LargeCluster, Narration};
use consistory_protocol_api::message_style::StyledMessage;
use consistory_protocol_api::{Glyph, Render, forward};
use consistory_scene::{Board, Card, Curve, Field, Gauge, NodeGlyph, NodeStyle, Text, Tone};

impl Render for Swim {
    const NARRATION: Narration<Self> = Narration { data: detection::summary, ..Narration::DECISIONS };
    const BOARD_TITLE: Option<&'static str> = detection::BOARD_TITLE;
    const LARGE_CLUSTER: LargeCluster<Self> = LargeCluster {
        looks: &[
            NodeStyle { says: "swim.look.unaware", tone: Tone::Muted, sign: NodeGlyph::Point },
            NodeStyle { says: "swim.look.suspects", tone: Tone::Warning, sign: NodeGlyph::Hollow },
            NodeStyle { says: "swim.look.knows", tone: Tone::Epoch(1), sign: NodeGlyph::Full },
        ],
        look_of,
        ..LargeCluster::DEFAULT
    };

    fn card(world: &World<Self>, id: ProcessId, node: &Node) -> Card {
        let probe = node.probe.as_ref().filter(|probe| !probe.is_acked);
        Card {
            tone: Tone::epoch(node.incarnation.into()),
            badge: count_badge("swim.incarnation", node.incarnation),
            timer: timer_arc(world, id, Timer::Period, "swim.timer"),
            gauge: world.config().lifeguard.then(|| Gauge {
                says: count_badge("swim.sickness", node.health_multiplier + 1),
                have: node.health_multiplier,
                mark: 0,
                of: HEALTH_MULTIPLIER_MAX,
            }),
            fields: Vec::from_iter(probe.map(|probe| text_field("swim.pings", process_text(probe.target)))),
            ..detection::card(world, id, node)
        }
    }

    fn timer_name(timer: Timer) -> Option<Text> {
        Some(Text::key(match timer {
            Timer::Period => "swim.timer",
            Timer::Timeout | Timer::Nack(..) => "kernel.timer.timeout",
        }))
    }

    forward!(diagram::{diagram, message_label, violation});

    fn glyph(message: &Message) -> Glyph {
        message.look().glyph(message.sign(), diagram::message_tone(message))
    }

    fn message_fields(message: &Message) -> Vec<Field> {
        let updates = message.packet().updates.iter();
        let field = |update: &Update| Field {
            name: detection::status_text(update.subject, update.state.1),
            value: count_badge("swim.incarnation", update.state.0),
        };
        updates.map(field).collect()
    }

    fn curve(world: &World<Self>, _: Time) -> Option<Curve> {
        world.monitor().last_crashed?;
        Some(world.monitor().curve.curve(Text::key("swim.says.curve"), Some(u32::from(world.node_count()) - 1)))
    }

    fn board(world: &World<Self>) -> Option<Board> {
        Some(detection::board(world, None))
    }
}

fn look_of(world: &World<Swim>, _: ProcessId, node: &Node) -> u8 {
    world.monitor().last_crashed.map_or(0, |last_crashed| node.state(last_crashed).1 as u8)
}
