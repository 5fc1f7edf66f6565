//! Renders the roles of the nodes, and the messages of an election.

use super::node::{Message, Node, Timer};
use super::{Election, diagram};
use consistory_kernel::{Fate, Flight, Opaque, ProcessId, Time, World};
use consistory_protocol_api::blocks::cards::{plain_card, process_text, text_field, timer_arc, tone_of};
use consistory_protocol_api::blocks::why::{alive, number};
use consistory_protocol_api::capabilities::{LargeCluster, Narration};
use consistory_protocol_api::message_style::StyledMessage;
use consistory_protocol_api::steps::{Goal, Situation};
use consistory_protocol_api::{Glyph, Render, Spec, forward, metrics};
use consistory_scene::{Board, Card, Curve, Emphasis, NodeGlyph, NodeStyle, Sign, Text, Tone, text};

impl Render for Election {
    const NARRATION: Narration<Self> = Narration {
        data: leader,
        goal: Some(Goal::new("agreed", "election.step.reached", "election.step.pending")),
        situation,
        ..Narration::DECISIONS
    };
    const BOARD_TITLE: Option<&'static str> = Some("election.held");
    const LARGE_CLUSTER: LargeCluster<Self> = LargeCluster {
        looks: &[
            NodeStyle { says: "election.role.electing", tone: Tone::Warning, sign: NodeGlyph::Hollow },
            NodeStyle { says: "election.role.follower", tone: Tone::Epoch(1), sign: NodeGlyph::Small },
            NodeStyle { says: "election.role.leader", tone: Tone::Epoch(1), sign: NodeGlyph::Full },
            NodeStyle { says: "election.role.idle", tone: Tone::Muted, sign: NodeGlyph::Small },
        ],
        look_of,
        ..LargeCluster::DEFAULT
    };

    fn card(world: &World<Self>, id: ProcessId, node: &Node) -> Card {
        let look = usize::from(look_of(world, id, node));
        let emphasis = [Emphasis::Tentative, Emphasis::Plain, Emphasis::Strong, Emphasis::Plain][look];
        Card {
            tone: if node.leader.is_some() { diagram::LEADER } else { diagram::CANDIDATE },
            badge: text!("election.badge", id = number(world.config().id(id))),
            fields: Vec::from_iter(node.leader.map(|leader| text_field("election.role.leader", process_text(leader)))),
            timer: timer_arc(world, id, Timer::Win, "election.timer.win")
                .or_else(|| timer_arc(world, id, Timer::Campaign, "election.timer.stand")),
            ..plain_card(world, id, Self::LARGE_CLUSTER.looks[look].says, emphasis)
        }
    }

    fn timer_name(timer: Timer) -> Option<Text> {
        Some(Text::key(match timer {
            Timer::Campaign => "election.timer.stand",
            Timer::Win => "election.timer.win",
            Timer::Heartbeat => "kernel.timer.heartbeat",
            Timer::Hop(_) => "kernel.timer.timeout",
        }))
    }

    fn glyph(message: &Message) -> Glyph {
        let tone = match message {
            Message::Call => diagram::CANDIDATE,
            Message::Coordinator | Message::Elected { .. } => diagram::LEADER,
            Message::Token { candidate: id, .. } => tone_of(*id),
            Message::Reply => Tone::Neutral,
            Message::Heartbeat | Message::Ack(_) => Tone::Muted,
        };
        message.look().glyph(Sign::None, tone)
    }

    forward!(diagram::{diagram, message_label, violation});

    fn curve(world: &World<Self>, _: Time) -> Option<Curve> {
        Some(world.monitor().curve.curve(Text::key("election.says.leaders"), None))
    }

    fn board(world: &World<Self>) -> Option<Board> {
        Some(metrics::board("election.says.board", vec![metrics::widget(world)]))
    }
}

fn leader(world: &World<Election>) -> Option<Text> {
    let leader = alive(world).next()?.1.leader?;
    Election::eventually(world, 0).then(|| text!("election.end.leader", leader, id = world.config().id(leader)))
}

fn situation(world: &World<Election>) -> Option<Situation> {
    let leaders: Vec<_> = alive(world).filter(|(id, node)| node.leads(*id)).map(|(id, _)| id).collect();
    let may_end_it = |flight: &Flight| {
        let deposes = match flight.body.message().map(Opaque::get) {
            Some(Message::Coordinator | Message::Heartbeat) => {
                leaders.contains(&flight.to) && world.config().is_higher(flight.from, flight.to)
            }
            message => matches!(message, Some(Message::Elected { .. })),
        };
        deposes && matches!(flight.fate, Fate::Travelling) && world.loss_of(flight).is_none()
    };
    if leaders.len() < 2 || world.flights().any(may_end_it) {
        return None;
    }
    Situation::of("split-brain", leaders, Text::key("election.step.split_brain"))
}

fn look_of(_: &World<Election>, id: ProcessId, node: &Node) -> u8 {
    match (node.leader, node.started_at) {
        (None, Some(_)) => 0,
        (Some(leader), _) => 1 + u8::from(leader == id),
        (None, None) => 3,
    }
}
