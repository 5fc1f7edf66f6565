//! Renders each server's load and keys, and the cost of the last membership change under each scheme.

use super::master::View;
use super::node::{Message, Node, Timer};
use super::schemes::Layout;
use super::{Placement, Scheme, diagram, why};
use consistory_kernel::{ChoiceEnum, ProcessId, World};
use consistory_protocol_api::blocks::cards::{count_badge, field, plain_card};
use consistory_protocol_api::blocks::control_nodes::{MASTER, servers};
use consistory_protocol_api::blocks::numbers::saturating_u32;
use consistory_protocol_api::blocks::why::alive;
use consistory_protocol_api::capabilities::Narration;
use consistory_protocol_api::message_style::StyledMessage;
use consistory_protocol_api::steps::{Goal, Situation};
use consistory_protocol_api::{Glyph, Render, Spec, forward, metrics, names_of};
use consistory_scene::diagram::{Chip, Table};
use consistory_scene::{Board, Card, Emphasis, Field, Gauge, LineStyle, Plot, Text, Tone, Widget, text};
use std::rc::Rc;

impl Render for Placement {
    const NARRATION: Narration<Self> = Narration {
        data: loads,
        situation: lost_keys,
        goal: Some(Goal::new("placed", "placement.step.reached", "placement.step.pending")),
        ..Narration::DECISIONS
    };
    const BOARD_TITLE: Option<&'static str> = Some("placement.held");

    fn card(world: &World<Self>, id: ProcessId, node: &Node) -> Card {
        let Some(server) = node.server() else {
            let kept = node.store().keys().count();
            return Card {
                fields: (kept > 0).then(|| field("placement.held", kept)).into_iter().collect(),
                badge: current_view(world).map_or(Text::plain(""), |view| count_badge("placement.view", view.epoch)),
                ..plain_card(world, id, "placement.role.master", Emphasis::Strong)
            };
        };
        let have = saturating_u32(server.store.keys().count());
        let config = world.config();
        let members = server.store.view.as_ref().map_or(1, |view| view.layout.members.count().into());
        let even = (config.keys * config.replicas / members).min(config.keys);
        let says = count_badge("placement.share", even);
        Card {
            tone: diagram::tone(id),
            badge: diagram::position_badge(config, id).unwrap_or_else(|| count_badge("placement.keys", have)),
            gauge: Some(Gauge { says, have, mark: even, of: 2 * even }),
            ..plain_card(world, id, "placement.role.server", Emphasis::Plain)
        }
    }

    fn timer_name(timer: Timer) -> Option<Text> {
        Some(Text::key(match timer {
            Timer::Tick => "kernel.timer.periodic",
            Timer::Leave => "kernel.timer.leave",
        }))
    }

    fn glyph(message: &Message) -> Glyph {
        let is_control = matches!(message, Message::Heartbeat { .. } | Message::Members(_));
        message.look().glyph(message.sign(), if is_control { Tone::Muted } else { Tone::Neutral })
    }

    forward!(diagram::{diagram, message_label, violation});

    fn message_fields(message: &Message) -> Vec<Field> {
        match message {
            Message::Keys(keys)
            | Message::Handoff(_, keys)
            | Message::Offer(keys)
            | Message::Receipt { has: keys, .. } => {
                vec![field("placement.held", keys.len())]
            }
            _ => Vec::new(),
        }
    }

    fn board(world: &World<Self>) -> Option<Board> {
        let is_absent = |id: &ProcessId| {
            world.process(*id).is_some_and(|process| process.status == consistory_kernel::ProcessStatus::Absent)
        };
        let offers = [
            ("placement.says.join", "join", servers(world.node_count()).find(is_absent)),
            ("placement.says.leave", "leave", servers(world.node_count()).filter(|id| !is_absent(id)).skip(1).last()),
        ];
        let names = names_of(world);
        let offer = |(name, verb, id): (_, _, Option<_>)| Some((name, format!("{verb} {}", names.name(id?))));
        let offers = offers.into_iter().filter_map(offer).collect();
        let widgets =
            [Some(Widget::Offers(offers)), Some(key_plot(world)), compared(world), Some(metrics::widget(world))];
        Some(metrics::board("placement.says.board", widgets.into_iter().flatten().collect()))
    }
}

/// Says how evenly the keys are spread, once they are placed.
fn loads(world: &World<Placement>) -> Option<Text> {
    let loads = || alive(world).filter_map(|(_, node)| Some(node.server()?.store.keys().count()));
    let text = text!("placement.end.loads", least = loads().min()?, most = loads().max()?);
    Placement::eventually(world, 0).then_some(text)
}

fn lost_keys(world: &World<Placement>) -> Option<Situation> {
    let lost: Vec<u32> =
        (0..).zip(&world.monitor().keys).filter(|(_, copies)| copies.is_lost()).map(|(key, _)| key).collect();
    lost.first()?;
    Situation::of("keys-lost", vec![MASTER], text!("placement.step.lost", keys = why::names(world.config(), &lost)))
}

pub(super) fn current_view(world: &World<Placement>) -> Option<&Rc<View>> {
    world.node(MASTER)?.store().view.as_ref()
}

/// Plots one row per server with a tick for each key, coloured by the key's initial owner.
fn key_plot(world: &World<Placement>) -> Widget {
    let mut plot = Plot::new(Text::key("placement.says.band"));
    let config = world.config();
    let lane = consistory_protocol_api::blocks::control_nodes::lanes(&mut plot, world.node_count());
    let initial_owners = config.first.iter().flat_map(|view| &view.owners.0);
    for ((key, copies), initial) in (0..300).zip(&world.monitor().keys).zip(initial_owners) {
        let x = (u64::from(config.position(config.hash(key))) * Plot::SIDE) >> 32;
        for id in copies.holders.without(MASTER).nodes() {
            plot.line(LineStyle::Thick, diagram::tone(initial.first), &[(x, lane(id).0), (x, lane(id).1)]);
        }
    }
    Widget::Plot(plot)
}

fn compared(world: &World<Placement>) -> Option<Widget> {
    let view = current_view(world)?;
    let compare = |&scheme| Layout { scheme, ..view.layout }.compare(world.config(), view.before);
    let all = view.compared.0.get_or_init(|| Scheme::VALUES.iter().map(compare).collect());
    let mut table = Table::new("schemes", []);
    for (index, (scheme, [moved, fullest])) in Scheme::CHOICES.iter().zip(all).enumerate() {
        table.push([Text::key(scheme.label).into(), Chip::plain(moved), Chip::plain(fullest)]);
        table.highlight_last((index == view.layout.scheme as usize).then_some(Tone::Neutral));
    }
    let headings = &["placement.parameter.scheme", "placement.says.moved", "placement.says.fullest"];
    Some(table.into_widget(Text::key("placement.says.compared"), headings))
}
