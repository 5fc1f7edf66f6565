//! Renders each server's chunks, under-replicated ones last, and a count of chunks by number of replicas.

use super::node::{ChunkSet, Message, Node, Timer};
use super::{ChunkStore, diagram, racks, why};
use consistory_kernel::{ProcessId, Time, World};
use consistory_protocol_api::blocks::cards::{count_badge, field, first_entries, plain_card, timer_arc};
use consistory_protocol_api::blocks::control_nodes;
use consistory_protocol_api::blocks::control_nodes::MASTER;
use consistory_protocol_api::blocks::numbers::saturating_u32;
use consistory_protocol_api::blocks::why::alive;
use consistory_protocol_api::capabilities::{LargeCluster, Narration};
use consistory_protocol_api::internal::axes;
use consistory_protocol_api::message_style::StyledMessage;
use consistory_protocol_api::steps::Goal;
use consistory_protocol_api::{Glyph, Render, forward, metrics, names_of};
use consistory_scene::{
    Board, Card, Cell, Curve, Emphasis, Field, NodeGlyph, NodeStyle, Sign, Strip, Text, Tone, Widget,
};

const CELLS: &str = "chunk-store.cells";

impl Render for ChunkStore {
    const NARRATION: Narration<Self> = Narration {
        data: |world| Some(why::data(world)),
        goal: Some(Goal::new("repaired", "chunk-store.step.reached", "chunk-store.step.pending")),
        ..Narration::DECISIONS
    };
    const BOARD_TITLE: Option<&'static str> = Some("chunk-store.held");
    const LARGE_CLUSTER: LargeCluster<Self> = LargeCluster {
        looks: &[
            NodeStyle { says: "chunk-store.role.server", tone: Tone::Muted, sign: NodeGlyph::Small },
            NodeStyle { says: "chunk-store.role.copies", tone: Tone::Epoch(1), sign: NodeGlyph::Full },
        ],
        look_of: |_, _, node| node.server().is_some_and(|server| server.sending.is_some()).into(),
        ..LargeCluster::DEFAULT
    };

    fn card(world: &World<Self>, id: ProcessId, node: &Node) -> Card {
        let server = match node {
            Node::Master(master) => {
                let fields = vec![field("chunk-store.repairs", master.repairs.len())];
                return Card { fields, ..plain_card(world, id, "chunk-store.role.master", Emphasis::Strong) };
            }
            Node::Server(server) => server,
        };
        let rack = racks::rack(world.config(), id);
        let role = if server.sending.is_some() { "chunk-store.role.copies" } else { "chunk-store.role.server" };
        Card {
            tone: Tone::epoch(rack.into()),
            badge: count_badge("chunk-store.rack", rack),
            strip: Some(strip(world, &server.held)),
            timer: timer_arc(world, id, Timer::Sent, "chunk-store.timer"),
            ..plain_card(world, id, role, Emphasis::Plain)
        }
    }

    fn timer_name(timer: Timer) -> Option<Text> {
        Some(Text::key(match timer {
            Timer::Tick => "kernel.timer.periodic",
            Timer::Sent => "chunk-store.timer",
        }))
    }

    fn stored(disk: &ChunkSet) -> Option<Strip> {
        Some(Strip::set(CELLS, disk.iter().map(|chunk| cell(*chunk, Tone::Muted, Text::key("chunk-store.stored")))))
    }

    fn glyph(message: &Message) -> Glyph {
        let tone = match message {
            Message::Report(_) => Tone::Muted,
            Message::Repair { .. } | Message::Delete(_) => Tone::Neutral,
            Message::Chunk(_) => diagram::COPY,
        };
        message.look().glyph(Sign::None, tone)
    }

    forward!(diagram::{diagram, message_label, violation});

    fn message_fields(message: &Message) -> Vec<Field> {
        let chunks = match message {
            Message::Report(held) => held.iter().copied().collect(),
            Message::Repair { chunk, .. } | Message::Chunk(chunk) => vec![*chunk],
            Message::Delete(chunks) => chunks.clone(),
        };
        vec![field("chunk-store.held", first_entries(chunks.iter().map(|chunk| (chunk + 1).to_string())))]
    }

    /// The predicted recovery time is the number of missing replicas divided by the combined rate of the servers.
    fn curve(world: &World<Self>, _: Time) -> Option<Curve> {
        let config = world.config();
        let mut curve = world.monitor().curve.curve(Text::key("chunk-store.says.short"), None);
        let (time, peak) =
            curve.measured.iter().copied().rev().max_by_key(|(_, under_replicated)| *under_replicated)?;
        let sources = saturating_u32(alive(world).filter(|(id, _)| *id != MASTER).count());
        let sources = if config.repairs == 0 { sources } else { sources.min(config.repairs) };
        let noticed = time + u64::from(control_nodes::MissedHeartbeats::LIMIT) * config.heartbeat;
        if peak > 0 && sources > 0 {
            let repaired = noticed + u64::from(peak.div_ceil(sources)) * config.copy_time();
            curve.theory = vec![(time, peak), (noticed, peak), (repaired, 0)];
        }
        Some(curve)
    }

    fn board(world: &World<Self>) -> Option<Board> {
        let target = world.config().target_replicas();
        let with = |served: u32| {
            let chunks = world.monitor().counts.iter().filter(|count| count[1].min(target) == served);
            Field { name: count_badge("chunk-store.says.with", served), value: axes::count(chunks.count() as u64) }
        };
        let last = alive(world).map(|(id, _)| id).filter(|id| *id != MASTER).last();
        let offer =
            last.map(|id| ("chunk-store.says.destroy", format!("crash {} lose-disk", names_of(world).name(id))));
        let figures = Widget::Figures((0..=target).rev().map(with).collect());
        let widgets = vec![Widget::Offers(Vec::from_iter(offer)), figures, metrics::widget(world)];
        Some(metrics::board("chunk-store.says.board", widgets))
    }
}

fn cell(chunk: u32, tone: Tone, title: Text) -> Cell {
    Cell::new((chunk + 1).to_string(), tone, title)
}

fn strip(world: &World<ChunkStore>, held: &ChunkSet) -> Strip {
    if world.is_node_view() {
        // A server does not know how many replicas its chunks have.
        let own_cell = |chunk: &u32| cell(*chunk, Tone::Neutral, count_badge("chunk-store.own_chunk", chunk + 1));
        return Strip::last(CELLS, held.iter().map(own_cell));
    }
    let served = |chunk: u32| world.monitor().counts[chunk as usize][1];
    let is_replicated = |chunk: u32| served(chunk) >= world.config().target_replicas();
    let (mut chunks, under_replicated): (Vec<u32>, Vec<u32>) = held.iter().partition(|chunk| is_replicated(**chunk));
    chunks.extend(under_replicated);
    let counted_cell = |chunk: u32| {
        let alarm = if served(chunk) > 1 { Tone::Warning } else { Tone::Bad };
        let tone = if is_replicated(chunk) { Tone::Neutral } else { alarm };
        Cell { committed: is_replicated(chunk), ..cell(chunk, tone, count_badge("chunk-store.count", served(chunk))) }
    };
    Strip::last(CELLS, chunks.into_iter().map(counted_cell))
}
