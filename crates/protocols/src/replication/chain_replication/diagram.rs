//! The diagram of the paper's Figure 2: the servers from head to tail, each with its history and its `Sent` list.
//!
//! Servers keep their places when the master reorders the chain, so the arrows show its order.

use super::node::{Chain, History, Message, Node, digest};
use super::server::Server;
use super::spec::chain;
use super::{ChainReplication, properties};
use crate::api::diagram::DiagramContext;
use crate::api::spec::ClientOp;
use crate::blocks::control_nodes::{MASTER, servers};
use crate::blocks::log_diagram::{entries_alert, entry_key, numbered, pair_text, store_summary};
use crate::blocks::numbers::saturating_u32;
use crate::blocks::why::{names, node_text, number};
use consistory_kernel::{Body, ProcessId, StepKind, Violation, World};
use consistory_scene::diagram::{Alert, Arrow, Block, CardDetail, Chip, Chips, Diagram, Frame, Stroke};
use consistory_scene::{Arg, Text, Tone};
use core::ops::Range;

/// The greatest number of updates that a list shows.
const LISTED_MAX: u32 = 6;
/// The width of a server's state in digits, with and without room for the commands.
const WIDTHS: (u16, u16) = (19, 12);

pub(super) fn diagram(cx: &DiagramContext<'_, ChainReplication>) -> Diagram {
    let chain = chain(cx.world);
    let view = View { world: cx.world, resend: resend(cx, &chain), chain };
    let servers = || servers(cx.world.node_count());
    let in_a_row = |is_wide: bool| {
        let gap = || Block::space(if is_wide { 3 } else { 0 }, 0);
        let blocks = servers().flat_map(|id| [gap(), view.column(id, is_wide)]).skip(1);
        Block::column([
            Block::processes([MASTER]),
            Block::message_room(1),
            Block::row(blocks),
            Block::message_room(0),
            Block::clients(),
        ])
    };
    let lines = [Block::processes([MASTER])].into_iter().chain(servers().map(|id| view.line(id)));
    let downward = Block::column(lines.chain([Block::clients()]));
    let (note, tone) = view.note();
    Diagram::new(Block::either(in_a_row(true), Block::either(in_a_row(false), downward)))
        .cards(CardDetail::Heading)
        .arrows(view.chain.links.windows(2).map(|pair| view.link(pair[0], pair[1])))
        .toned_note(note, tone)
}

fn server(world: &World<ChainReplication>, id: ProcessId) -> Option<&Server> {
    world.node(id).and_then(Node::server)
}

/// Returns a server that must resend its `Sent` list or is resending it, and the receiver.
fn resend(cx: &DiagramContext<'_, ChainReplication>, chain: &Chain) -> Option<(ProcessId, ProcessId)> {
    let settled = &chain.links[..chain.links.len() - usize::from(chain.is_growing)];
    let running: Vec<_> = settled.iter().filter_map(|id| Some((*id, server(cx.world, *id)?))).collect();
    let has_gap = |pair: &&[(ProcessId, &Server)]| {
        let (id, own) = pair[0];
        own.acked < own.length() && own.chain.neighbour(id, 1) != Some(pair[1].0)
    };
    let upcoming = running.windows(2).find(has_gap).map(|pair| (pair[0].0, pair[1].0));
    upcoming.or_else(|| {
        let mut flights = cx.world.flights();
        flights.find_map(|flight| {
            let Body::Peer { message, .. } = &flight.body else { return None };
            let cause = cx.step(flight.cause)?.record;
            let is_repeated = cause.kind == StepKind::Timer || cause.peer == MASTER;
            (is_repeated && matches!(message.get(), Message::Updates { .. })).then_some((flight.from, flight.to))
        })
    })
}

/// Formats the numbers of the updates at these zero-based positions.
fn span(updates: &Range<u32>) -> String {
    match updates.len() {
        0 => "–".to_owned(),
        1 => updates.end.to_string(),
        _ => format!("{}–{}", updates.start + 1, updates.end),
    }
}

/// The world, with the chain according to the master.
struct View<'a> {
    world: &'a World<ChainReplication>,
    chain: Chain,
    resend: Option<(ProcessId, ProcessId)>,
}

impl View<'_> {
    fn history(&self, id: ProcessId) -> Option<&History> {
        self.world.disk(id).map(|disk| &disk.history)
    }

    fn length(&self, id: ProcessId) -> u32 {
        self.history(id).map_or(0, |history| saturating_u32(history.len()))
    }

    /// Returns the positions of the updates in a server's `Sent` list, which a crash erases.
    fn sent(&self, id: ProcessId) -> Range<u32> {
        server(self.world, id).map_or(0..0, |server| server.acked..server.length())
    }

    fn command(&self, id: ProcessId, position: u32) -> Text {
        let update = self.history(id).and_then(|history| history.get(position as usize));
        update.map_or(Text::plain(""), |(update, _)| update.op.caption())
    }

    /// Returns whether a server has an update that the head lacks, so that no server will propagate it.
    fn is_lost(&self, id: ProcessId, position: u32) -> bool {
        let prefix = |id| digest(self.history(id)?, position as usize + 1);
        !self.chain.links.contains(&id) && self.chain.links.first().is_some_and(|head| prefix(*head) != prefix(id))
    }

    fn lists(&self, id: ProcessId, is_wide: bool) -> [Block; 2] {
        let list = |key: String, heading, updates: Range<u32>, chip: &dyn Fn(u32) -> Chip| {
            let first = updates.start.max(updates.end.saturating_sub(LISTED_MAX));
            let chips = (first..updates.end).map(|position| chip(position).title(self.command(id, position)));
            let chips = Chips::new(key, chips).omitted((first - updates.start) as usize).keeping_last();
            Block::of(chips.heading(Text::key(heading)).when_empty(Text::key("chain-replication.diagram.empty")))
        };
        let stored = |position: u32| {
            let chip = Chip::plain(position + 1).key(entry_key(id, position + 1));
            match server(self.world, id) {
                _ if self.is_lost(id, position) => chip.tone(Tone::Bad).struck(),
                None => chip,
                Some(server) if position < server.acked => chip.tone(Tone::Client).solid(),
                Some(_) => chip.tone(Tone::Client).dashed(),
            }
        };
        let pending = |position: u32| {
            let label = numbered(position + 1, self.command(id, position));
            let chip = if is_wide && self.sent(id).len() == 1 { Chip::new(label) } else { Chip::plain(position + 1) };
            let is_resent = self.resend.is_some_and(|(from, _)| from == id);
            if is_resent { chip.tone(Tone::Warning).strong() } else { chip.tone(Tone::Client) }.dashed()
        };
        let heading = if is_wide { "chain-replication.diagram.history" } else { "chain-replication.diagram.hist" };
        [
            list(format!("history/{}", id.0), heading, 0..self.length(id), &stored),
            list(format!("sent/{}", id.0), "chain-replication.diagram.sent", self.sent(id), &pending),
        ]
    }

    /// Returns which requests a server takes from clients, or that it is not part of the chain.
    fn ports(&self, id: ProcessId) -> Block {
        let text = match (self.chain.links.first() == Some(&id), self.chain.tail() == Some(id)) {
            (true, true) => Some("chain-replication.diagram.all_requests"),
            (true, false) => Some("chain-replication.diagram.writes"),
            (false, true) => Some("chain-replication.diagram.reads"),
            (false, false) => None,
        };
        let port = text.map(|key| Chip::from(Text::key(key)).tone(Tone::Client).strong());
        let removed = || Chip::from(Text::key("chain-replication.diagram.removed")).tone(Tone::Muted);
        let chip = port.or_else(|| (!self.chain.links.contains(&id)).then(removed));
        Chips::new(format!("ports/{}", id.0), chip).into()
    }

    /// Returns a server for a chain that runs from left to right.
    fn column(&self, id: ProcessId, is_wide: bool) -> Block {
        let store = server(self.world, id).map(|server| &server.store);
        let state = Chips::new(format!("state/{}", id.0), [store_summary(store)]);
        let state = state.heading(Text::key("chain-replication.diagram.state"));
        let content = Block::column(self.lists(id, is_wide).into_iter().chain([state.into()]));
        let frame = Frame::card(id, content.width(if is_wide { WIDTHS.0 } else { WIDTHS.1 }));
        Block::column([frame.into(), self.ports(id)]).weight(0)
    }

    /// Returns a server for a chain that runs downward.
    fn line(&self, id: ProcessId) -> Block {
        let content = Block::column(self.lists(id, true)).width(WIDTHS.0);
        Block::row([Block::processes([id]), Block::space(4, 0), content].map(|block| block.weight(0))).height(3)
    }

    /// Returns the arrow to a server's successor. It curves around the servers between them.
    fn link(&self, from: ProcessId, to: ProcessId) -> Arrow {
        let is_resent = self.resend == Some((from, to));
        let stroke = Stroke::thick(if is_resent { Tone::Warning } else { Tone::Neutral });
        let is_joining = self.chain.is_growing && self.chain.links.last() == Some(&to);
        let is_broken = self.world.node(from).is_none() || self.world.node(to).is_none();
        let arrow =
            Arrow::new(from, to, if is_joining || is_broken { stroke.dashed() } else { stroke }).carrying(from, to);
        let lines = match from.0.abs_diff(to.0) {
            1 => return arrow,
            2 => 5,
            _ => 6,
        };
        let arrow = arrow.bent(if from < to { lines } else { -lines });
        let label = Text::key("chain-replication.diagram.resend").with("updates", Arg::Plain(span(&self.sent(from))));
        if is_resent { arrow.label(Chip::new(label).tone(Tone::Warning)) } else { arrow }
    }

    /// Says what the failure of a server that is still in the chain will require.
    fn failure_note(&self) -> Option<Text> {
        let links = &self.chain.links[..self.chain.links.len() - usize::from(self.chain.is_growing)];
        let is_up = |id: &&ProcessId| self.world.node(**id).is_some();
        let at = links.iter().position(|id| !is_up(&id))?;
        let (before, after) = (links[..at].last().copied(), links[at..].iter().find(is_up).copied());
        let about = |key, other| pair_text(key, links[at], other);
        Some(match (before, after) {
            (None, None) => Text::key("chain-replication.diagram.all_down"),
            (None, Some(next)) => about("chain-replication.diagram.head_down", next),
            (Some(previous), None) => about("chain-replication.diagram.tail_down", previous),
            (Some(previous), Some(next)) => {
                about("chain-replication.diagram.middle_down", previous).with("next", Arg::Process(next))
            }
        })
    }

    fn note(&self) -> (Text, Tone) {
        let with_updates = |text: Text, updates: Range<u32>| text.with("updates", Arg::Plain(span(&updates)));
        let links = &self.chain.links[..];
        let (Some(&head), Some(&tail)) = (links.first(), links.last()) else {
            return (Text::key("chain-replication.diagram.all_down"), Tone::Warning);
        };
        if let Some(text) = self.failure_note() {
            return (text, Tone::Warning);
        }
        if let Some((from, to)) = self.resend.filter(|(from, _)| !self.sent(*from).is_empty()) {
            return (
                with_updates(pair_text("chain-replication.diagram.resends", from, to), self.sent(from)),
                Tone::Warning,
            );
        }
        if let (&[.., previous, _], true) = (links, self.chain.is_growing) {
            return (pair_text("chain-replication.diagram.joins", tail, previous), Tone::Neutral);
        }
        let (received, committed) = (self.length(head), self.length(tail));
        let mut removed = servers(self.world.node_count()).filter(|id| !links.contains(id));
        if let Some(id) = removed.find(|id| self.length(*id) > received) {
            return (
                with_updates(node_text("chain-replication.diagram.lost", id), received..self.length(id)),
                Tone::Warning,
            );
        }
        let text = if received > committed {
            let holders: Vec<_> = links.iter().copied().filter(|id| self.length(*id) > committed).collect();
            let text = node_text("chain-replication.diagram.pending", tail).with("nodes", names(self.world, &holders));
            text.with("index", number(committed + 1))
        } else if committed == 0 {
            pair_text("chain-replication.diagram.idle", head, tail)
        } else {
            node_text("chain-replication.diagram.committed", tail).with("index", number(committed))
        };
        (text, Tone::Neutral)
    }
}

pub(super) fn message_label(message: &Message) -> Text {
    let with_epoch = |key, epoch: u32| Text::key(key).with("epoch", number(epoch));
    match message {
        Message::Updates { after, updates, .. } => match &updates[..] {
            [update] => Text::key("chain-replication.diagram.update")
                .with("update", Arg::Text(Box::new(numbered(after + 1, update.op.caption())))),
            _ => Text::plain(format!("Update({})", span(&(*after..after + saturating_u32(updates.len()))))),
        },
        Message::Ack { length, .. } => Text::plain(format!("Ack({length})")),
        Message::Transfer { history, .. } => {
            Text::plain(format!("History({})", span(&(0..saturating_u32(history.len())))))
        }
        Message::Beat { .. } => Text::key("chain-replication.diagram.heartbeat"),
        Message::Links { chain, .. } => with_epoch("chain-replication.diagram.chain", chain.epoch),
    }
}

pub(super) fn violation(world: &World<ChainReplication>, violation: &Violation) -> Option<Alert> {
    let history = |id: ProcessId| world.disk(id).map(|disk| &disk.history);
    // Returns the number of the first update of `whole` that `other` does not have in the same place.
    let first_missing = |whole: &History, other: &History| {
        (1..=whole.len()).find(|length| digest(whole, *length) != digest(other, *length)).map(saturating_u32)
    };
    Some(match (violation.property, &violation.nodes[..]) {
        (properties::UPDATE_PROPAGATION, &[previous, id]) => {
            let index = first_missing(history(id)?, history(previous)?)?;
            entries_alert("chain-replication.diagram.diverged", id, previous, index)
        }
        (properties::STRONG_CONSISTENCY, &[id]) => {
            let Some(index) = first_missing(world.monitor().longest_reply(), history(id)?) else {
                return Some(Alert::new(node_text("chain-replication.diagram.forked", id)));
            };
            let sentence = node_text("chain-replication.diagram.stale", id).with("index", number(index));
            Alert::new(sentence).marking(servers(world.node_count()).map(|id| entry_key(id, index)))
        }
        _ => return None,
    })
}
