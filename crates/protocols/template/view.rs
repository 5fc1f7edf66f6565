//! The view: node cards, the diagram and a node's fields in the inspector.

use super::node::Node;
use super::{Newcomer, PRIMARY, Timer};
use consistory_kernel::{ProcessId, Violation, World};
use consistory_protocol_api::blocks::cards::{arc, field, or_dash, plain_card, store_fields};
use consistory_protocol_api::blocks::log_view::LogView;
use consistory_protocol_api::blocks::why::{node_text, nodes, number};
use consistory_protocol_api::diagram::DiagramContext;
use consistory_protocol_api::{ClientOp, Render};
use consistory_scene::diagram::{Alert, Block, Chip, Conflict, ConflictFact, Diagram, Table};
use consistory_scene::{Card, Cell, Emphasis, Field, Text, TimerArc, Tone};

impl Render for Newcomer {
    fn card(world: &World<Self>, id: ProcessId, node: &Node) -> Card {
        let (role, emphasis) = if id == PRIMARY {
            ("newcomer.role.primary", Emphasis::Strong)
        } else {
            ("newcomer.role.backup", Emphasis::Plain)
        };
        let cell = |index: u32| Cell {
            index,
            label: index.to_string(),
            tone: Tone::Neutral,
            committed: true,
            applied: true,
            title: node.entry(index).map_or_else(|| Text::plain(""), |entry| entry.op.label()),
        };
        Card {
            timer: timer(world, id),
            strip: Some(LogView { last: node.log_len(), cell }.strip()),
            fields: store_fields(&node.store),
            ..plain_card(world, id, role, emphasis)
        }
    }

    /// Shows the length of each log beside the cluster. `docs/diagrams.md` lists the other elements.
    fn diagram(cx: &DiagramContext<'_, Self>) -> Option<Diagram> {
        let mut table = Table::new("lengths", [Text::plain(""), Text::key("newcomer.field.have")]);
        for id in nodes(cx.world) {
            table.push([Chip::from(id), Chip::plain(or_dash(cx.world.node(id).map(Node::log_len))).bare()]);
        }
        Some(Diagram::new(Block::row([Block::cluster(), Block::of(table).width(14).weight(0)])))
    }

    /// Names the evidence of a violation, marks it in the diagram, and shows the two facts that conflict.
    fn violation(world: &World<Self>, violation: &Violation) -> Option<Alert> {
        let backup = *violation.nodes.first()?;
        let sentence = node_text("newcomer.diagram.ahead", backup).with("index", number(world.node(backup)?.log_len()));
        let length = |id| {
            let value = Text::plain(or_dash(world.node(id).map(Node::log_len)));
            ConflictFact::new(node_text("newcomer.diagram.length", id), value)
        };
        let subject = Text::key("newcomer.diagram.conflict");
        let conflict = Conflict::new(subject, length(PRIMARY).tone(Tone::Good), length(backup).tone(Tone::Bad));
        Some(Alert::new(sentence).marking([backup, PRIMARY]).conflict(conflict))
    }

    fn node_fields(_: &World<Self>, _: ProcessId, node: &Node) -> Vec<Field> {
        vec![field("newcomer.field.have", node.log_len())]
    }
}

/// Returns the arc of a backup's fetch timer.
fn timer(world: &World<Newcomer>, id: ProcessId) -> Option<TimerArc> {
    let armed = world.timers(id).iter().find(|armed| armed.timer == Timer::Fetch)?;
    Some(arc("newcomer.timer.fetch", armed))
}
