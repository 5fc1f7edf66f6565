//! The chunk store's diagram: the racks with each server's replicas, above the chunks by their number of replicas.

use super::node::{Message, Node};
use super::{ChunkStore, properties, racks};
use crate::blocks::cards::count_badge;
use crate::blocks::control_nodes::{MASTER, servers};
use crate::blocks::labels::{named, named_list};
use crate::blocks::why::{node_text, number};
use consistory_kernel::{ProcessId, Violation, World};
use consistory_scene::diagram::{Alert, Arrow, Block, CardDetail, Chip, Chips, Diagram, Frame, Label, Stroke};
use consistory_scene::{Arg, Text, Tone};
use core::ops::RangeInclusive;

/// With more servers than this, the racks are left out.
const SERVERS_MAX: u16 = 15;
/// The greatest number of chips in a list.
const CHIPS_MAX: usize = 40;
/// The usual size of the list of chunks that have one number of replicas, in digits and lines, and how many fit in it.
const LEVEL: (u16, u16) = (18, 2);
const LEVEL_CHUNKS_MAX: u32 = 8;
/// The width, in digits, below which racks have no frames.
const NARROW: u16 = 64;
/// The tone of a copy in progress.
const COPYING: Tone = Tone::Epoch(1);

/// A replica that is being copied.
struct Transfer {
    chunk: u32,
    from: ProcessId,
    to: ProcessId,
}

struct State<'a> {
    world: &'a World<ChunkStore>,
    target: u32,
    transfers: Vec<Transfer>,
}

pub(super) fn diagram(world: &World<ChunkStore>) -> Diagram {
    let state = State { world, target: world.config().target_replicas(), transfers: transfers(world) };

    let is_narrow = state.rack_count() > 3;
    let wide = if is_narrow { state.racks(13, 4) } else { state.racks(26, 7) };
    let legend =
        Chips::new("legend", [Chip::plain(1), Chip::from(Text::key("chunk-store.diagram.key")).tone(Tone::Muted)]);
    let master = Label::new(Text::key("chunk-store.diagram.master"));
    let top = [Block::of(legend).width(17), Block::processes([MASTER]), Block::of(master).width(15)];
    let racks = shows_racks(world).then(|| {
        [Block::row(top), Block::message_room(0), Block::either(wide, state.racks(10, 3)).or_slim(state.slim_racks())]
    });
    let arrows =
        state.transfers.iter().map(|Transfer { chunk, from, to }| {
            let is_rightward = racks::rack(world.config(), *from) < racks::rack(world.config(), *to);
            Arrow::new(replica_key(*from, *chunk), replica_key(*to, *chunk), Stroke::thick(COPYING))
                .bent(if is_rightward { -2 } else { 2 })
        });
    let (sentence, tone) = state.note();
    let diagram = Diagram::new(Block::list(racks.into_iter().flatten().chain([state.levels().or_slim(state.risks())])));
    diagram.cards(CardDetail::Name).slim_below(NARROW).arrows(arrows).toned_note(sentence, tone)
}

fn shows_racks(world: &World<ChunkStore>) -> bool {
    world.node_count() - 1 <= SERVERS_MAX
}

fn transfers(world: &World<ChunkStore>) -> Vec<Transfer> {
    let sending = servers(world.node_count()).filter_map(|from| {
        let (chunk, to) = world.node(from)?.server()?.sending?;
        Some(Transfer { chunk, from, to })
    });
    let in_flight = world.flights().filter_map(|flight| match flight.body.message()?.get::<Message>() {
        Message::Chunk(chunk) => Some(Transfer { chunk: *chunk, from: flight.from, to: flight.to }),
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

fn list(key: String, chunks: &[u32], chip: impl Fn(u32) -> Chip) -> Chips {
    Chips::new(key, chunks.iter().copied().take(CHIPS_MAX).map(chip)).omitted(chunks.len().saturating_sub(CHIPS_MAX))
}

impl State<'_> {
    fn rack_count(&self) -> u32 {
        self.world.config().racks.min(u32::from(self.world.node_count() - 1)).max(1)
    }

    /// Returns the number of disks that store a chunk, and the number of running servers among them.
    fn counts(&self, chunk: u32) -> [u32; 2] {
        self.world.monitor().counts.get(chunk as usize).copied().unwrap_or([self.target; 2])
    }

    fn with_replicas(&self, range: RangeInclusive<u32>) -> Vec<u32> {
        (0..self.world.config().chunks).filter(|chunk| range.contains(&self.counts(*chunk)[1])).collect()
    }

    fn held(&self, id: ProcessId) -> impl Iterator<Item = u32> {
        self.world.node(id).and_then(Node::server).into_iter().flat_map(|server| server.held.iter().copied())
    }

    fn chip(&self, chunk: u32) -> Chip {
        let [stored, served] = self.counts(chunk);
        let title = count_badge("chunk-store.diagram.chunk", served).with("chunk", number(chunk + 1));
        let chip = Chip::plain(chunk + 1).title(title);
        match served {
            0 if stored == 0 => chip.tone(Tone::Bad).struck(),
            0 => chip.tone(Tone::Bad).dashed(),
            _ if served >= self.target => chip,
            1 => chip.tone(Tone::Bad).solid(),
            _ => chip.tone(Tone::Warning).tinted(),
        }
    }

    /// Groups the chunks by their number of available replicas, from all to none.
    fn levels(&self) -> Block {
        let target = self.target.max(1);
        let between = if target == 3 { "chunk-store.diagram.replicas" } else { "chunk-store.diagram.range" };
        let title = count_badge("chunk-store.diagram.replicas", target);
        let all = (target >= 2).then(|| self.level(target..=u32::MAX, title, None, LEVEL));
        let some = (target >= 3)
            .then(|| self.level(2..=target - 1, count_badge(between, target - 1), Some(Tone::Warning), LEVEL));
        let last = |size| Some(self.level(1..=1, Text::key("chunk-store.diagram.last"), Some(Tone::Bad), size));
        let none = Some(self.level(0..=0, Text::key("chunk-store.diagram.none"), Some(Tone::Bad), LEVEL));
        if target >= 3 || self.world.config().chunks <= LEVEL_CHUNKS_MAX {
            let at_risk = Block::row([last(LEVEL), none.clone()].into_iter().flatten());
            return Block::row([all, some, last(LEVEL), none].into_iter().flatten()).or_abridged(at_risk);
        }
        // A single failure can put many chunks at risk, so their list gets most of the room.
        let wide = Block::row([all.clone(), last((50, 2)), none.clone()].into_iter().flatten());
        let others = Block::row([all, none].into_iter().flatten());
        Block::either(wide, Block::list(last((40, 3)).into_iter().chain([others])))
    }

    /// Lists the chunks whose number of available replicas is in `range`, in a size given in digits and lines.
    fn level(&self, range: RangeInclusive<u32>, title: Text, tone: Option<Tone>, (width, lines): (u16, u16)) -> Block {
        let key = format!("level/{}", range.start());
        let chunks = self.with_replicas(range);
        let chips = list(format!("{key}/chunks"), &chunks, |chunk| self.chip(chunk).key(chunk_key(chunk)));
        let chips = Block::of(chips.when_empty(Text::key("chunk-store.diagram.no_chunks"))).width(width).height(lines);
        tone.filter(|_| !chunks.is_empty()).into_iter().fold(Frame::titled(key, title, chips), Frame::tone).into()
    }

    /// Draws the racks with servers that are `characters` wide, which is room for `per_line` replicas.
    fn racks(&self, characters: u16, per_line: u32) -> Block {
        let (config, all) = (self.world.config(), servers(self.world.node_count()));
        let count = u32::from(self.world.node_count() - 1);
        // There is room for a server's share after another one has failed.
        let share = (config.chunks * self.target).div_ceil(count.saturating_sub(1).max(1)).min(config.chunks);
        let lines_max = if count > self.rack_count() { 14 / per_line.max(4) } else { 5 };
        let lines = share.div_ceil(per_line).clamp(1, lines_max);
        Block::row((1..=self.rack_count()).map(|rack| {
            let members = all.clone().filter(|id| racks::rack(config, *id) == rack).map(|id| {
                // Replicas at risk are bold, so a line may hold one less.
                let replicas = Block::of(self.replicas(id, (lines * (per_line - 1)) as usize));
                Frame::card(id, replicas.width(characters).height(u16::try_from(lines).unwrap_or(1)))
            });
            Frame::titled(format!("rack/{rack}"), count_badge("chunk-store.rack", rack), Block::list(members).weight(0))
        }))
    }

    /// Draws each rack as a column of servers below its name.
    fn slim_racks(&self) -> Block {
        let (config, count) = (self.world.config(), u32::from(self.world.node_count() - 1));
        let (lines, least) = if count > self.rack_count() { (2, 1) } else { (5, 4) };
        Block::row((1..=self.rack_count()).map(|rack| {
            let members = servers(self.world.node_count()).filter(|id| racks::rack(config, *id) == rack);
            let frames =
                members.map(|id| Frame::card(id, Block::of(self.replicas(id, 0)).heights(lines, least)).into());
            let name = Label::heading(count_badge("chunk-store.rack", rack)).key(format!("rack/{rack}"));
            Block::list(frames.chain([Block::of(name)])).width(8)
        }))
    }

    /// Lists the chunks with one replica, and those with none, without frames.
    fn risks(&self) -> Block {
        let line = |count: u32, heading| {
            let chips = list(format!("level/{count}"), &self.with_replicas(count..=count), |chunk| {
                self.chip(chunk).key(chunk_key(chunk))
            });
            Block::of(chips.heading(Text::key(heading)).when_empty(Text::plain("–")))
        };
        let lines = if self.target >= 3 { 2 } else { 3 };
        Block::list([line(0, "chunk-store.diagram.none"), line(1, "chunk-store.diagram.last").height(lines)]).weight(0)
    }

    /// Lists a server's replicas, and those that it is about to receive. If not all fit, the urgent ones come first.
    fn replicas(&self, id: ProcessId, room: usize) -> Chips {
        let key = format!("replicas/{}", id.0);
        if self.world.node(id).is_none() {
            let stored: Vec<u32> = self.world.disk(id).into_iter().flat_map(|disk| disk.iter().copied()).collect();
            let had_none = self.world.config().initial_chunks[id.index()].is_empty();
            let empty = if had_none { "chunk-store.diagram.no_chunks" } else { "chunk-store.diagram.empty" };
            return list(key, &stored, |chunk| Chip::plain(chunk + 1).faint()).when_empty(Text::key(empty));
        }
        let mut chunks: Vec<u32> = self.held(id).collect();
        let is_new = |transfer: &&Transfer| transfer.to == id && chunks.binary_search(&transfer.chunk).is_err();
        let incoming: Vec<&Transfer> = self.transfers.iter().filter(is_new).collect();
        chunks.extend(incoming.iter().map(|transfer| transfer.chunk));
        if chunks.len() > room {
            let is_copied = |chunk: u32| self.transfers.iter().any(|copy| copy.chunk == chunk);
            chunks.sort_by_key(|chunk| (!is_copied(*chunk), self.counts(*chunk)[1].min(self.target)));
        }
        let chip = |chunk: u32| match incoming.iter().find(|transfer| transfer.chunk == chunk) {
            Some(transfer) => {
                let title = node_text("chunk-store.diagram.incoming", transfer.from).with("chunk", number(chunk + 1));
                Chip::plain(chunk + 1).tone(COPYING).dashed().title(title)
            }
            None => self.chip(chunk),
        };
        list(key, &chunks, |chunk| chip(chunk).key(replica_key(id, chunk)))
            .when_empty(Text::key("chunk-store.diagram.no_chunks"))
    }

    /// Returns the number of chunks whose available replicas are all in one rack.
    fn confined(&self) -> usize {
        let config = self.world.config();
        let mut spans = vec![(u32::MAX, 0); config.chunks as usize];
        for id in servers(self.world.node_count()) {
            let rack = racks::rack(config, id);
            for chunk in self.held(id) {
                let span = &mut spans[chunk as usize];
                *span = (rack.min(span.0), rack.max(span.1));
            }
        }
        spans.iter().filter(|(first, last)| first == last).count()
    }

    fn note(&self) -> (Text, Tone) {
        let (monitor, last, unavailable) = (self.world.monitor(), self.with_replicas(1..=1), self.with_replicas(0..=0));
        let holder = |chunk: u32| servers(self.world.node_count()).find(|id| self.held(*id).any(|own| own == chunk));
        if monitor.lost > 0 {
            let sentence = count_badge("chunk-store.diagram.lost", monitor.lost).with("last", number(last.len()));
            (sentence.with("confined", number(self.confined())), Tone::Bad)
        } else if !unavailable.is_empty() {
            (count_badge("chunk-store.diagram.unreachable", unavailable.len()), Tone::Bad)
        } else if let Some((chunk, id)) = last.first().and_then(|chunk| Some((*chunk, holder(*chunk)?))) {
            let sentence = node_text("chunk-store.diagram.at_risk", id).with("chunk", number(chunk + 1));
            (sentence.with("count", number(last.len())), Tone::Bad)
        } else if monitor.under_replicated > 0 {
            let sentence = count_badge("chunk-store.diagram.short", monitor.under_replicated);
            (sentence.with("copies", number(self.transfers.len())), Tone::Warning)
        } else if let confined @ 1.. = self.confined() {
            let chunks = number(self.world.config().chunks);
            (count_badge("chunk-store.diagram.one_rack", confined).with("chunks", chunks), Tone::Warning)
        } else {
            (count_badge("chunk-store.diagram.safe", self.target), Tone::Neutral)
        }
    }
}

pub(super) fn message_label(message: &Message) -> Text {
    match message {
        Message::Report(held) => Text::key("chunk-store.diagram.report").with("count", number(held.iter().count())),
        Message::Repair { chunk, to } => {
            Text::key("chunk-store.diagram.repair").with("chunk", number(chunk + 1)).with("node", Arg::Process(*to))
        }
        Message::Chunk(chunk) => named("Chunk", chunk + 1),
        Message::Delete(chunks) => named_list("Delete", chunks.iter().map(|chunk| chunk + 1)),
    }
}

pub(super) fn violation(world: &World<ChunkStore>, violation: &Violation) -> Option<Alert> {
    let id = *violation.nodes.first().filter(|_| violation.property == properties::ENOUGH_COPIES)?;
    let (target, disk) = (world.config().target_replicas(), world.disk(id)?);
    let short = (0..).zip(&world.monitor().counts).filter(|(chunk, count)| count[0] < target && !disk.contains(chunk));
    // The master has not yet had the server's report, so it still lists the deleted replica.
    let master = world.node(MASTER).and_then(Node::master);
    let is_listed = |chunk: u32| master.is_some_and(|master| master.holders[chunk as usize].contains(&id));
    let (chunk, count): (u32, _) = short.min_by_key(|(chunk, _)| !is_listed(*chunk))?;
    let sentence = node_text("chunk-store.diagram.deleted", id).with("chunk", number(chunk + 1));
    let replicas = servers(world.node_count()).map(|server| replica_key(server, chunk));
    let sentence = sentence.with("count", number(count[0])).with("target", number(target));
    Some(Alert::new(sentence).marking(replicas.chain([chunk_key(chunk)])))
}
