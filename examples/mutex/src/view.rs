//! The cards and the diagram.

use crate::node::Node;
use crate::protocol::Mutex;
use consistory_protocol_api::blocks::cards::{field, or_dash, plain_card};
use consistory_protocol_api::blocks::labels::plain_list;
use consistory_protocol_api::blocks::why::{names, nodes};
use consistory_protocol_api::diagram::DiagramContext;
use consistory_protocol_api::kernel::{ProcessId, Violation, World};
use consistory_protocol_api::scene::diagram::{Alert, Block, Chip, Diagram, Table};
use consistory_protocol_api::scene::{Card, Emphasis, Text, Tone};
use consistory_protocol_api::{Render, names_of};

impl Render for Mutex {
    fn card(world: &World<Self>, id: ProcessId, node: &Node) -> Card {
        let (role, emphasis, tone) = match node.request {
            None => ("mutex.role.idle", Emphasis::Plain, Tone::Neutral),
            Some(_) if node.holds_lock() => ("mutex.role.holding", Emphasis::Strong, Tone::Good),
            Some(_) => ("mutex.role.waiting", Emphasis::Tentative, Tone::Warning),
        };
        let fields = vec![field("mutex.field.counter", node.durable.counter)];
        Card { tone, fields, ..plain_card(world, id, role, emphasis) }
    }

    /// Shows each node's request beside the cluster, and whose replies it lacks.
    fn diagram(cx: &DiagramContext<'_, Self>) -> Option<Diagram> {
        let columns = ["mutex.column.node", "mutex.column.request", "mutex.column.missing"];
        let mut table = Table::new("requests", columns.map(Text::key));
        for id in nodes(cx.world) {
            let node = cx.world.node(id);
            let request = or_dash(node.and_then(|node| node.request));
            let missing = node.into_iter().flat_map(|node| node.missing.nodes());
            let missing = plain_list(missing.map(|id| names_of(cx.world).name(id)));
            table.push([Chip::from(id), Chip::plain(request).bare(), Chip::new(missing).bare()]);
        }
        // The table is 32 digits wide. Its weight of 0 leaves all spare space to the cluster.
        let blocks = Block::row([Block::cluster(), Block::of(table).width(32).weight(0)]);
        Some(Diagram::new(blocks).note(Text::key("mutex.diagram.note")))
    }

    fn violation(world: &World<Self>, violation: &Violation) -> Option<Alert> {
        let sentence = Text::key("mutex.diagram.holders").with("nodes", names(world, &violation.nodes));
        Some(Alert::new(sentence).marking(violation.nodes.iter().copied()))
    }
}
