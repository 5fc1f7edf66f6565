//! Renders the histories. An update appears from head to tail, and turns solid as its acknowledgement travels back.

use super::node::{Disk, Message, Node, Role, Timer};
use super::{ChainReplication, diagram, why};
use consistory_kernel::{ProcessId, World};
use consistory_protocol_api::blocks::cards::{data_field, plain_card, store_fields, text_field};
use consistory_protocol_api::blocks::control_nodes::MASTER;
use consistory_protocol_api::blocks::numbers::saturating_u32;
use consistory_protocol_api::blocks::replica_table;
use consistory_protocol_api::blocks::why::names;
use consistory_protocol_api::capabilities::Narration;
use consistory_protocol_api::message_style::StyledMessage;
use consistory_protocol_api::{ClientOp, EpochName, Glyph, Render, forward, metrics};
use consistory_scene::{Board, Card, Cell, Emphasis, Field, Sign, Strip, Text, Tone, text};

pub(super) const CHAIN: EpochName = EpochName { word: "chain-replication.epoch", number: "epoch" };

impl Render for ChainReplication {
    const NARRATION: Narration<Self> = Narration { data: why::data, ..Narration::DECISIONS };
    const BOARD_TITLE: Option<&'static str> = Some("chain-replication.held");
    const EPOCHS: Option<EpochName> = Some(CHAIN);

    fn card(world: &World<Self>, id: ProcessId, node: &Node) -> Card {
        let (chain, card) = match &node.role {
            Role::Master(master) => {
                let links = text!("plain", text = names(world, &master.chain.links));
                let card = plain_card(world, id, "chain-replication.role.master", Emphasis::Plain);
                (&master.chain, Card { fields: vec![text_field("chain-replication.links", links)], ..card })
            }
            Role::Server(server) => {
                let chain = &server.chain;
                let (role, emphasis) = match (chain.links.first() == Some(&id), chain.tail() == Some(id)) {
                    _ if !server.is_linked(id) => ("chain-replication.role.joins", Emphasis::Tentative),
                    (true, true) => ("chain-replication.role.both", Emphasis::Strong),
                    (true, false) => ("chain-replication.role.head", Emphasis::Strong),
                    (false, true) => ("chain-replication.role.tail", Emphasis::Strong),
                    (false, false) => ("chain-replication.role.middle", Emphasis::Plain),
                };
                let (strip, fields) = (Some(strip(&server.disk, server.acked)), store_fields(&server.store));
                (chain, Card { strip, fields, ..plain_card(world, id, role, emphasis) })
            }
        };
        Card { tone: Tone::nth(chain.epoch.into()), badge: CHAIN.of(chain.epoch.into()), ..card }
    }

    fn timer_name(timer: Timer) -> Option<Text> {
        Some(Text::key(match timer {
            Timer::Tick => "kernel.timer.periodic",
            Timer::Served => "kernel.timer.work",
        }))
    }

    fn stored(disk: &Disk) -> Option<Strip> {
        Some(strip(disk, 0))
    }

    fn glyph(message: &Message) -> Glyph {
        let tone = match message {
            Message::Beat { .. } => Tone::Muted,
            Message::Ack { .. } => Tone::Good,
            Message::Updates { epoch, .. } | Message::Transfer { epoch, .. } => Tone::nth((*epoch).into()),
            Message::Links { chain, .. } => Tone::nth(chain.epoch.into()),
        };
        message.look().glyph(Sign::None, tone)
    }

    forward!(diagram::{diagram, message_label, violation});
    forward!(log_content => |world, _, message| diagram::log_content(world, message));

    fn message_fields(message: &Message) -> Vec<Field> {
        let Message::Updates { after, updates, .. } = message else { return Vec::new() };
        (after + 1..).zip(updates).take(8).map(|(index, update)| data_field(index, update.op)).collect()
    }

    fn board(world: &World<Self>) -> Option<Board> {
        let acked = |id| world.node(id).and_then(Node::server).map_or(0, |server| server.acked);
        let row = |id| Vec::from_iter(world.disk(id).map(|disk| strip(disk, acked(id))));
        let columns = vec![Text::key("chain-replication.held")];
        let mut board = replica_table::table("chain-replication.cells", world.node_count(), columns, &row);
        board.rows.remove(MASTER.index());
        Some(Board { exhibits: vec![metrics::widget(world)], ..board })
    }
}

fn strip(disk: &Disk, acked: u32) -> Strip {
    let cell = |index: usize| {
        let title = disk.history.get(index).map_or(Text::plain(""), |(update, _)| update.op.label());
        Cell { committed: saturating_u32(index) < acked, ..Cell::new((index + 1).to_string(), Tone::Client, title) }
    };
    Strip::last("chain-replication.cells", (0..disk.history.len()).map(cell))
}
