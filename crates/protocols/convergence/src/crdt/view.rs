//! Renders each replica's state and the last merge.

use super::node::{Message, Node};
use super::{Crdt, Datatype, diagram, why};
use consistory_kernel::{ProcessId, World};
use consistory_protocol_api::blocks::cards::{arc, field, first_entries, plain_card, tone_of};
use consistory_protocol_api::blocks::labels::shortened;
use consistory_protocol_api::blocks::replica_table;
use consistory_protocol_api::blocks::why::{node_text, nodes, obstacle};
use consistory_protocol_api::capabilities::Narration;
use consistory_protocol_api::internal::actors;
use consistory_protocol_api::steps::Goal;
use consistory_protocol_api::{ClientOp, Render, forward};
use consistory_scene::{Board, Card, Cell, Editor, Emphasis, Field, Strip, Text, Widget};

impl<D: Datatype> Render for Crdt<D> {
    const NARRATION: Narration<Self> =
        Narration { data: why::data, goal: Some(Goal::convergence("agreement")), ..Narration::DECISIONS };
    const BOARD_TITLE: Option<&'static str> = replica_table::TITLE;

    fn timer_name((): Self::Timer) -> Option<Text> {
        Some(Text::key("crdt.timer"))
    }

    fn card(world: &World<Self>, id: ProcessId, node: &Node<D>) -> Card {
        let role = if world.is_node_view() {
            // A replica cannot know what it lacks.
            "kernel.status.running"
        } else if node.clock().covers(world.monitor().updates.counts()) {
            "crdt.role.current"
        } else {
            "crdt.role.behind"
        };
        let value = node.data().value();
        // A single replica has no peer to send to.
        let timer = world.timers(id).first().filter(|_| world.node_count() > 1);
        Card {
            tone: tone_of(id),
            badge: Text::plain(if value.chars().count() <= 6 { value.as_str() } else { "" }),
            timer: timer.map(|armed| arc("crdt.timer", armed)),
            strip: Self::stored(&node.durable),
            fields: vec![field("crdt.field.value", truncated(&value))],
            ..plain_card(world, id, role, Emphasis::Plain)
        }
    }

    fn stored(disk: &Self::Durable) -> Option<Strip> {
        Some(Strip::last(D::SAYS, disk.state.data.cells().into_iter()))
    }

    forward!(diagram::{diagram, violation});

    fn message_label(world: &World<Self>, message: &Message<D>) -> Option<Text> {
        Some(diagram::message_label(message, world.node_count()))
    }

    fn node_fields(world: &World<Self>, _: ProcessId, node: &Node<D>) -> Vec<Field> {
        vec![
            field("crdt.field.value", node.data().value()),
            field("crdt.field.updates", node.clock().text(world.node_count())),
            field("crdt.field.bytes", node.data().bytes()),
        ]
    }

    fn message_fields(message: &Message<D>) -> Vec<Field> {
        match message {
            Message::State(state) | Message::Delta(state, _) => vec![
                field("crdt.field.value", truncated(&state.data.kept())),
                field("crdt.field.updates", state.clock.text(1)),
            ],
            Message::Operations(updates) => {
                vec![field("crdt.field.updates", first_entries(updates.iter().map(|update| update.op.text())))]
            }
            Message::Ack(clock, _) | Message::SyncRequest(clock) => vec![field("crdt.field.updates", clock.text(1))],
        }
    }

    fn board(world: &World<Self>) -> Option<Board> {
        let replacements = world.monitor().updates.counts().counts().map(|(actor, _)| actor);
        let sources: Vec<_> = nodes(world).chain(replacements.filter(|actor| actors::is_replacement(*actor))).collect();
        let counts = |id| {
            let clock = world.disk(id).map(|disk| disk.state.clock.clone()).unwrap_or_default();
            let strip = |source| {
                let name = Text::plain(actors::name(source));
                let cell = Cell::new(clock.get(source).to_string(), diagram::author_tone(source), name);
                let is_behind = clock.get(source) < world.monitor().updates.counts().get(source);
                Strip::set("crdt.says.board", [if is_behind { cell.uncommitted() } else { cell }].into_iter())
            };
            sources.iter().copied().map(strip).collect()
        };
        let columns = sources.iter().map(|source| Text::plain(actors::name(*source))).collect();
        let mut board = replica_table::table("crdt.says.board", world.node_count(), columns, &counts);
        let editors: Vec<Editor> = nodes(world).filter_map(|id| editor(world, id)).collect();
        if !editors.is_empty() {
            board.exhibits.push(Widget::Editors(editors));
        }
        if let Some(([at, from], [local, remote, merged])) = &world.monitor().merge.0 {
            let parts =
                [("crdt.says.had", at, local), ("crdt.says.sent", from, remote), ("crdt.says.merged", at, merged)];
            let parts = parts.map(|(key, id, state)| Field {
                name: node_text(key, *id),
                value: Text::plain(truncated(&state.data.kept())),
            });
            board.exhibits.push(Widget::Join(Box::new(parts)));
        }
        Some(board)
    }
}

/// Builds the text editor for a replica.
fn editor<D: Datatype>(world: &World<Crdt<D>>, node: ProcessId) -> Option<Editor> {
    let client = diagram::typist(world, node)?;
    let is_ready = world.client(client)?.pending.is_none() && obstacle(world, client, node).is_none();
    let is_offline = nodes(world).all(|other| other == node || !world.network().can_reach(node, other));
    Some(Editor { node, client, is_ready, is_offline, stretches: world.disk(node)?.state.data.stretches()? })
}

fn truncated(text: &str) -> String {
    shortened(text, 60)
}
