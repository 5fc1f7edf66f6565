//! The chunk store's diagram: a row for each server in its rack, and a column for each chunk. Chunks are indexed from
//! 0, and shown to the user numbered from 1.

use super::node::{Message, Node};
use super::{ChunkStore, properties, racks};
use consistory_kernel::{ProcessId, Violation, World};
use consistory_protocol_api::blocks::cards::count_badge;
use consistory_protocol_api::blocks::conflict::{Contradiction, stated};
use consistory_protocol_api::blocks::control_nodes::{MASTER, servers};
use consistory_protocol_api::blocks::labels::{named, named_list};
use consistory_protocol_api::blocks::why::{node_text, number};
use consistory_protocol_api::diagram::DiagramContext;
use consistory_protocol_api::internal::overlay_diagram::flight_of;
use consistory_scene::diagram::{Alert, Arrow, Block, CardDetail, Chip, Diagram, Fan, FanRow, Frame, Label, Stroke};
use consistory_scene::{Text, Tone, text};

/// The greatest number of chunks that have a column. If there are more, those with the fewest replicas are shown.
const COLUMNS_MAX: usize = 48;
/// The width of the master's card, in digits.
const MASTER_WIDTH: u16 = 11;
/// The tone of an original replica.
const ORIGINAL: Tone = Tone::Epoch(1);
/// The tone of a copy that repairs a chunk.
pub(super) const COPY: Tone = Tone::Good;

/// A replica that is being copied, or whose copy has been ordered.
struct Transfer {
    chunk: u32,
    from: ProcessId,
    to: ProcessId,
}

/// The world, with the values that several parts of the diagram need.
struct State<'a> {
    world: &'a World<ChunkStore>,
    /// The number of replicas that each chunk should have.
    target: u32,
    transfers: Vec<Transfer>,
}

pub(super) fn diagram(cx: &DiagramContext<'_, ChunkStore>) -> Diagram {
    let world = cx.world;
    let state = State { world, target: world.config().target_replicas(), transfers: transfers(world) };

    let config = world.config();
    let mut chunks: Vec<u32> = (0..config.chunks).collect();
    // Keep the chunks that lack the most replicas, and then restore their numerical order. Surplus replicas are
    // ignored, so all fully replicated chunks rank equally.
    chunks.sort_by_key(|chunk| state.available(*chunk).min(state.target));
    chunks.truncate(COLUMNS_MAX);
    chunks.sort_unstable();
    let mut members: Vec<ProcessId> = servers(world.node_count()).collect();
    members.sort_by_key(|id| racks::rack(config, *id));
    let master_text = if chunks.len() < config.chunks as usize {
        count_badge("chunk-store.diagram.some", chunks.len())
    } else {
        Text::key("chunk-store.role.master")
    };
    let dead: Vec<ProcessId> = members.iter().copied().filter(|id| state.is_declared_dead(*id)).collect();
    let dead_text = match dead[..] {
        [] => Text::plain(""),
        [id] => node_text("chunk-store.diagram.dead", id),
        _ => count_badge("chunk-store.diagram.several_dead", dead.len()),
    };
    let lines = Block::list([Label::new(master_text), Label::heading(dead_text).tone(Tone::Bad)]);
    // The master's card is beside the servers' rows or, in a narrow view, above them.
    let card_beside_rows = Block::of(Frame::card(MASTER, lines.width(MASTER_WIDTH).weight(0)));
    // Above the rows, an empty block takes all the spare width, so that the card keeps its size.
    let card_above_rows = Block::row([card_beside_rows.clone().weight(0), Block::space(0, 0).weight(1)]);
    let fan = Fan::new(MASTER, card_beside_rows, card_above_rows, members.into_iter().map(|id| state.row(id, &chunks)))
        .heading(Block::across(chunks.iter().map(|chunk| Block::cell(state.column_heading(*chunk)))));
    let arrows = state.transfers.iter().map(|&Transfer { chunk, from, to }| {
        Arrow::new(replica_key(from, chunk), replica_key(to, chunk), Stroke::thick(COPY)).carrying(from, to)
    });
    // The heartbeats "recede": they are drawn as small dots.
    let heartbeats = world.flights().filter(|flight| flight.to == MASTER).map(|flight| flight.id);
    let (sentence, tone) = state.note();
    let diagram = Diagram::new(fan).cards(CardDetail::Name).without_badges();
    diagram.arrows(arrows).receding(heartbeats).toned_note(sentence, tone)
}

/// Returns the copies in progress: being sent by a server, in flight, or ordered by a message in flight.
fn transfers(world: &World<ChunkStore>) -> Vec<Transfer> {
    let sending = servers(world.node_count()).filter_map(|from| {
        let (chunk, to) = world.node(from)?.server()?.sending?;
        Some(Transfer { chunk, from, to })
    });
    let in_flight = world.flights().filter_map(|flight| match flight.body.message()?.get::<Message>() {
        Message::Chunk(chunk) => Some(Transfer { chunk: *chunk, from: flight.from, to: flight.to }),
        &Message::Repair { chunk, to } => Some(Transfer { chunk, from: flight.to, to }),
        _ => None,
    });
    sending.chain(in_flight).collect()
}

fn replica_key(server: ProcessId, chunk: u32) -> String {
    format!("replica/{}/{chunk}", server.0)
}

fn chunk_key(chunk: u32) -> String {
    format!("chunk/{chunk}")
}

impl State<'_> {
    /// Returns how many disks store a chunk, and how many of those disks belong to running servers. If the monitor has
    /// no counts for the chunk, the chunk is taken to be fully replicated.
    fn counts(&self, chunk: u32) -> [u32; 2] {
        self.world.monitor().counts.get(chunk as usize).copied().unwrap_or([self.target; 2])
    }

    /// Returns the number of running servers that have a chunk.
    fn available(&self, chunk: u32) -> u32 {
        let [_, available] = self.counts(chunk);
        available
    }

    /// Returns the chunks that have exactly `count` available replicas.
    fn with_replicas(&self, count: u32) -> Vec<u32> {
        (0..self.world.config().chunks).filter(|chunk| self.available(*chunk) == count).collect()
    }

    /// Returns whether the master has declared a server dead, because the server's heartbeats have stopped.
    fn is_declared_dead(&self, id: ProcessId) -> bool {
        self.world.node(MASTER).and_then(Node::master).is_some_and(|master| master.silence.is_dead(id))
    }

    fn held(&self, id: ProcessId) -> impl Iterator<Item = u32> {
        self.world.node(id).and_then(Node::server).into_iter().flat_map(|server| server.held.iter().copied())
    }

    /// Returns the heading of a chunk's column: its number of available replicas.
    fn column_heading(&self, chunk: u32) -> Chip {
        let [stored, available] = self.counts(chunk);
        let chip = |key| Chip::new(count_badge(key, available)).or_shorter(Text::plain(format!("×{available}")));
        let chip = match available {
            0 if stored == 0 => chip("chunk-store.diagram.gone").or_shorter(Text::plain("✗")).tone(Tone::Bad).solid(),
            0 => chip("chunk-store.diagram.none").tone(Tone::Bad).dashed(),
            1 => chip("chunk-store.diagram.last").tone(Tone::Bad).tinted(),
            _ if available < self.target => chip("chunk-store.diagram.replicas").bare().strong(),
            _ => chip("chunk-store.diagram.replicas").tone(Tone::Muted).bare(),
        };
        chip.key(chunk_key(chunk))
            .title(count_badge("chunk-store.diagram.chunk", available).with("chunk", number(chunk + 1)))
    }

    fn row(&self, id: ProcessId, chunks: &[u32]) -> FanRow {
        let tiles = chunks.iter().map(|chunk| Some(self.replica(id, *chunk)?.key(replica_key(id, *chunk))));
        let has_command_in_flight = self.world.flights().any(|flight| flight.from == MASTER && flight.to == id);
        FanRow::new(id, Block::across(tiles.map(Block::cell)))
            .arrow(has_command_in_flight.then_some(Stroke::thin(Tone::Neutral)))
            .group(count_badge("chunk-store.rack", racks::rack(self.world.config(), id)))
    }

    /// Returns the chip for a server's replica of a chunk. A chip is drawn if the server has the replica or is about to
    /// get it. A crashed server that has lost an original replica gets a chip that is struck through.
    fn replica(&self, id: ProcessId, chunk: u32) -> Option<Chip> {
        let labelled = |key| Chip::new(count_badge(key, chunk + 1)).or_shorter(Text::plain((chunk + 1).to_string()));
        let chip = labelled("chunk-store.diagram.name");
        let is_original = self.world.config().initial_chunks[id.index()].contains(&chunk);
        let [stored, _] = self.counts(chunk);
        let Some(running) = self.world.node(id).and_then(Node::server) else {
            // The server is down.
            if self.world.disk(id)?.contains(&chunk) {
                return Some(chip.faint());
            }
            return is_original.then(|| chip.struck().tone(if stored == 0 { Tone::Bad } else { Tone::Neutral }));
        };
        if !running.held.contains(&chunk) {
            let transfer = self.transfers.iter().find(|transfer| transfer.to == id && transfer.chunk == chunk)?;
            let title = node_text("chunk-store.diagram.incoming", transfer.from).with("chunk", number(chunk + 1));
            return Some(chip.tone(COPY).dashed().title(title));
        }
        let chip = if is_original { chip.tone(ORIGINAL) } else { labelled("chunk-store.diagram.new").tone(COPY) };
        Some(chip.solid().named(count_badge("chunk-store.diagram.name", chunk + 1)))
    }

    /// Returns the number of chunks whose available replicas are all in one rack.
    fn count_in_one_rack(&self) -> usize {
        let config = self.world.config();
        // Find the lowest and the highest rack number among each chunk's replicas. The two numbers are equal if all
        // replicas are in one rack. For a chunk without replicas, the numbers stay `u32::MAX` and 0, so that chunk is
        // not counted.
        let mut rack_ranges = vec![(u32::MAX, 0); config.chunks as usize];
        for id in servers(self.world.node_count()) {
            let rack = racks::rack(config, id);
            for chunk in self.held(id) {
                let (lowest, highest) = &mut rack_ranges[chunk as usize];
                *lowest = rack.min(*lowest);
                *highest = rack.max(*highest);
            }
        }
        rack_ranges.iter().filter(|(lowest, highest)| lowest == highest).count()
    }

    fn note(&self) -> (Text, Tone) {
        let monitor = self.world.monitor();
        let with_one_replica = self.with_replicas(1);
        let unavailable = self.with_replicas(0);
        let holder = |chunk: u32| servers(self.world.node_count()).find(|id| self.held(*id).any(|held| held == chunk));
        if monitor.lost > 0 {
            let sentence =
                count_badge("chunk-store.diagram.lost", monitor.lost).with("last", number(with_one_replica.len()));
            (sentence.with("confined", number(self.count_in_one_rack())), Tone::Bad)
        } else if !unavailable.is_empty() {
            (count_badge("chunk-store.diagram.unreachable", unavailable.len()), Tone::Bad)
        } else if let Some((chunk, id)) = with_one_replica.first().and_then(|chunk| Some((*chunk, holder(*chunk)?))) {
            let sentence = node_text("chunk-store.diagram.at_risk", id).with("chunk", number(chunk + 1));
            (sentence.with("count", number(with_one_replica.len())), Tone::Bad)
        } else if monitor.under_replicated > 0 {
            let sentence = count_badge("chunk-store.diagram.short", monitor.under_replicated);
            (sentence.with("copies", number(self.transfers.len())), Tone::Warning)
        } else {
            let in_one_rack = self.count_in_one_rack();
            if in_one_rack == 0 {
                return (count_badge("chunk-store.diagram.safe", self.target), Tone::Neutral);
            }
            let chunks = number(self.world.config().chunks);
            (count_badge("chunk-store.diagram.one_rack", in_one_rack).with("chunks", chunks), Tone::Warning)
        }
    }
}

pub(super) fn message_label(world: &World<ChunkStore>, message: &Message) -> Text {
    match message {
        Message::Report(held) => {
            let report = match flight_of(world, message) {
                Some(flight) => node_text("chunk-store.diagram.report_of", flight.from),
                None => Text::key("chunk-store.diagram.report"),
            };
            report.with("count", number(held.iter().count()))
        }
        Message::Repair { chunk, to } => text!("chunk-store.diagram.repair", chunk = chunk + 1, node = to),
        Message::Chunk(chunk) => named("Chunk", chunk + 1),
        Message::Delete(chunks) => named_list("Delete", chunks.iter().map(|chunk| chunk + 1)),
    }
}

/// Explains that a server has deleted a replica, and has thereby left the chunk with too few replicas.
pub(super) fn violation(world: &World<ChunkStore>, violation: &Violation) -> Option<Alert> {
    if violation.property != properties::ENOUGH_COPIES {
        return None;
    }
    let id = *violation.nodes.first()?;
    let target = world.config().target_replicas();
    let disk = world.disk(id)?;
    // The violation does not name the chunk. The candidates are the under-replicated chunks that this server lacks.
    let counts_by_chunk = (0_u32..).zip(&world.monitor().counts);
    let stored_counts = counts_by_chunk.map(|(chunk, [stored, _available])| (chunk, *stored));
    let mut under_replicated = stored_counts.filter(|(chunk, stored)| *stored < target && !disk.contains(chunk));
    // The master has not heard of the deletion yet, so it still lists the deleted chunk at this server. Prefer a
    // candidate that is listed there.
    let master = world.node(MASTER).and_then(Node::master);
    let is_listed = |chunk: u32| master.is_some_and(|master| master.holders[chunk as usize].contains(&id));
    let listed = under_replicated.clone().find(|(chunk, _)| is_listed(*chunk));
    let (chunk, stored) = listed.or_else(|| under_replicated.next())?;
    let sentence = node_text("chunk-store.diagram.deleted", id).with("chunk", number(chunk + 1));
    let replicas = servers(world.node_count()).map(|server| replica_key(server, chunk));
    let sentence = sentence.with("count", number(stored)).with("target", number(target));
    Some(Alert::new(sentence).marking(replicas.chain([chunk_key(chunk)])).between(
        "chunk-store.conflict.deleted",
        stated("chunk-store.conflict.needed", "target"),
        stated("chunk-store.conflict.left", "count").shown_by(chunk_key(chunk)),
    ))
}
