//! Renders the timestamps of each node's last event.

use super::diagram::label_without;
use super::node::{Message, Node, State, Timestamps};
use super::{ClockKind, Clocks, diagram, why};
use consistory_kernel::{ProcessId, World};
use consistory_protocol_api::blocks::cards::{arc, data_field, field, plain_card, process_text, tone_of};
use consistory_protocol_api::blocks::replica_table;
use consistory_protocol_api::blocks::why::number;
use consistory_protocol_api::capabilities::{DiagramOptions, Narration};
use consistory_protocol_api::message_style::StyledMessage;
use consistory_protocol_api::steps::Goal;
use consistory_protocol_api::{Glyph, Render, forward};
use consistory_scene::{Board, Card, Cell, Emphasis, Field, Sign, Strip, Text, Widget, text};

impl Render for Clocks {
    const NARRATION: Narration<Self> =
        Narration { data: why::data, goal: Some(Goal::convergence("agreement")), ..Narration::DECISIONS };
    const BOARD_TITLE: Option<&'static str> = Some("clocks.held");

    fn card(world: &World<Self>, id: ProcessId, node: &Node) -> Card {
        let State { last, values, .. } = &node.state;
        let count = |node_id| Cell::new(last.vector.get(node_id).to_string(), tone_of(node_id), process_text(node_id));
        Card {
            tone: tone_of(id),
            badge: match world.config().decides {
                ClockKind::Physical => text!("clocks.diagram.milliseconds", number = number(last.physical)),
                ClockKind::Hybrid => Text::plain(last.hybrid.to_string()),
                ClockKind::Lamport | ClockKind::Vector => Text::plain(format!("L {}", last.lamport)),
            },
            timer: world.timers(id).first().map(|armed| arc("clocks.timer", armed)),
            strip: Some(Strip::last("clocks.cells", (0..world.node_count()).map(ProcessId).map(count))),
            fields: values.0.iter().map(|version| data_field(version.key, version.value)).collect(),
            ..plain_card(world, id, "clocks.role", Emphasis::Plain)
        }
    }

    const DIAGRAM_OPTIONS: DiagramOptions<Self> =
        DiagramOptions { optional_details: &[diagram::VECTORS], label_without, ..DiagramOptions::DEFAULT };

    forward!(diagram::{diagram, message_label, violation});

    fn glyph(message: &Message) -> Glyph {
        message.look().glyph(Sign::None, diagram::PAST)
    }

    fn node_fields(world: &World<Self>, _: ProcessId, node: &Node) -> Vec<Field> {
        readings(&node.state.last, world.node_count()).map(|(name, value)| field(name, value)).into()
    }

    fn message_fields(message: &Message) -> Vec<Field> {
        let Message::Sync(stamps, _) = message else { return Vec::new() };
        readings(stamps, 1).map(|(name, value)| field(name, value)).into()
    }

    fn board(world: &World<Self>) -> Option<Board> {
        let row = |id| {
            let strip = |(name, value)| {
                Strip::set("clocks.says.board", [Cell::new(value, tone_of(id), Text::key(name))].into_iter())
            };
            world.disk(id).map(|state| readings(&state.last, world.node_count()).map(strip).into()).unwrap_or_default()
        };
        let columns = readings(&Timestamps::default(), 0).map(|(name, _)| Text::key(name)).into();
        let offers = [("clocks.says.forward", "jump n1 +200ms"), ("clocks.says.back", "jump n1 -200ms")];
        let exhibits = vec![Widget::Offers(offers.map(|(name, statement)| (name, statement.to_owned())).into())];
        Some(Board { exhibits, ..replica_table::table("clocks.says.board", world.node_count(), columns, &row) })
    }
}

fn readings(stamps: &Timestamps, nodes: u16) -> [(&'static str, String); 4] {
    [
        ("clocks.physical", stamps.physical.to_string()),
        ("clocks.lamport", stamps.lamport.to_string()),
        ("clocks.hybrid", stamps.hybrid.to_string()),
        ("clocks.vector", stamps.vector.text(nodes)),
    ]
}
