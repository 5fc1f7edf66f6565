//! The diagram of chain replication: the servers' histories from head to tail. An update is dashed while it is in its
//! server's `Sent` list, which holds the updates that the server has passed on but that the tail has not acknowledged.
//!
//! Servers keep their places when the master reorders the chain, so the arrows show the chain's order.
//!
//! A chain's `links` are its servers, from head to tail. An update's index counts from 1, as in the diagram.
//! Ranges of updates use positions, which count from 0: the range `2..5` holds the updates with indices 3 to 5.

use super::node::{Chain, History, Message, Node, Update, digest};
use super::server::Server;
use super::spec::chain as master_chain;
use super::view::CHAIN;
use super::{ChainReplication, properties};
use consistory_kernel::{ProcessId, StepKind, Violation, World};
use consistory_protocol_api::ClientOp;
use consistory_protocol_api::blocks::conflict::{Contradiction, worded};
use consistory_protocol_api::blocks::control_nodes::{MASTER, servers};
use consistory_protocol_api::blocks::log_diagram::{self, LogSource, detail, pair_text};
use consistory_protocol_api::blocks::numbers::saturating_u32;
use consistory_protocol_api::blocks::why::{names, node_text, number};
use consistory_protocol_api::diagram::DiagramContext;
use consistory_scene::diagram::{Alert, Boundary, Diagram, DrawnEntry, Remark};
use consistory_scene::{Arg, LogContent, Text, Tone, text};
use core::ops::Range;

/// The offset from a server to its successor in the chain.
const SUCCESSOR: isize = 1;

/// Tells the shared log diagram how to read the servers' histories.
const SOURCE: LogSource<ChainReplication> = LogSource {
    index_word: "chain-replication.diagram.position",
    epoch_word: "diagram.log.epoch",
    indices: |world, id| 1..1 + world.disk(id).map_or(0, |disk| saturating_u32(disk.history.len())),
    entry: |world, id, index| {
        let (update, _) = world.disk(id)?.history.get(index as usize - 1)?;
        Some(entry(world, index, update).committed(server(world, id).is_some_and(|server| index <= server.acked)))
    },
};

pub(super) fn diagram(cx: &DiagramContext<'_, ChainReplication>) -> Diagram {
    let chain = chain_in_use(cx.world);
    let view = View { world: cx.world, resend: find_resend(cx, &chain), chain };
    let mut logs = SOURCE.logs(cx, servers(cx.world.node_count()));
    // The shared log diagram calls the remarks on a card "facts".
    logs.has_facts = true;
    for log in &mut logs.logs {
        log.facts = view.remarks(log.id);
        for entry in &mut log.entries {
            if let Some(lost) = view.lost_entry(log.id, entry.index) {
                *entry = lost;
            }
        }
    }
    logs.chain = Some(view.chain.links.clone());
    if let Some(&tail) = joined_servers(&view.chain).last() {
        let first_uncommitted = view.length(tail) + 1;
        let boundary = Boundary::new(tail, first_uncommitted, Text::key("figure.committed"));
        logs.boundaries.push(boundary.mentioned_as(Text::key("diagram.log.commit_words")));
    }
    let (note, tone) = view.note();
    Diagram::new(logs).toned_note(note, tone)
}

/// Returns the master's chain. If the master can reach no running server, returns the latest chain that a server knows.
fn chain_in_use(world: &World<ChainReplication>) -> Chain {
    let running = || servers(world.node_count()).filter_map(|id| Some((id, server(world, id)?)));
    let is_master_cut_off = running().all(|(id, _)| !world.network().can_reach(MASTER, id));
    let known = running().map(|(_, server)| &server.chain).max_by_key(|chain| chain.epoch);
    match known {
        Some(known) if is_master_cut_off => known.clone(),
        _ => master_chain(world),
    }
}

fn entry(world: &World<ChainReplication>, index: u32, update: &Update) -> DrawnEntry {
    log_diagram::entry(index, Some(update.op.label()), world.monitor().epoch_of(index), CHAIN)
}

pub(super) fn log_content(world: &World<ChainReplication>, message: &Message) -> Option<LogContent> {
    match message {
        Message::Updates { after, updates, .. } => {
            LogContent::of((after + 1..).zip(updates), |(index, update)| entry(world, index, update))
        }
        Message::Transfer { history, .. } => {
            LogContent::of((1..).zip(history.iter()), |(index, (update, _))| entry(world, index, update))
        }
        Message::Ack { length, .. } => Some(LogContent::at(*length)),
        Message::Beat { .. } | Message::Links { .. } => None,
    }
}

fn server(world: &World<ChainReplication>, id: ProcessId) -> Option<&Server> {
    world.node(id).and_then(Node::server)
}

/// Returns the servers of a chain, except a new tail that is still joining.
fn joined_servers(chain: &Chain) -> &[ProcessId] {
    if chain.is_growing { &chain.links[..chain.links.len() - 1] } else { &chain.links }
}

/// Finds a server that must resend its `Sent` list to a new successor, or is resending it. Returns that server and the
/// successor.
fn find_resend(cx: &DiagramContext<'_, ChainReplication>, chain: &Chain) -> Option<(ProcessId, ProcessId)> {
    let joined = joined_servers(chain);
    let running: Vec<_> = joined.iter().filter_map(|id| Some((*id, server(cx.world, *id)?))).collect();
    for pair in running.windows(2) {
        let (id, sender) = pair[0];
        let (next, _) = pair[1];
        // The master has given the server a new successor, but the server does not know that yet.
        let has_new_successor =
            chain.neighbour(id, SUCCESSOR) == Some(next) && sender.chain.neighbour(id, SUCCESSOR) != Some(next);
        if has_new_successor && sender.acked < sender.length() {
            return Some((id, next));
        }
    }
    log_diagram::in_flight(cx.world).find_map(|(flight, message)| {
        // A retransmission does not count if the successor has crashed or already has every update.
        let is_needed = server(cx.world, flight.to)?.length() < server(cx.world, flight.from)?.length();
        let cause = cx.step(flight.cause)?.record;
        // Updates are resent after a timeout, or when the master announces a new chain.
        let is_repeated = cause.kind == StepKind::Timer || cause.peer == MASTER;
        (is_needed && is_repeated && matches!(message, Message::Updates { .. })).then_some((flight.from, flight.to))
    })
}

/// Formats a range of zero-based positions as one-based indices: `2..5` becomes "3–5".
fn format_updates(updates: &Range<u32>) -> String {
    match updates.len() {
        0 => "–".to_owned(),
        1 => updates.end.to_string(),
        _ => format!("{}–{}", updates.start + 1, updates.end),
    }
}

/// The world, with the chain that is in use.
struct View<'a> {
    world: &'a World<ChainReplication>,
    chain: Chain,
    /// The server that resends its `Sent` list, and its successor.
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

    /// Returns the entry to draw for a server's update if that update is lost. An update is lost if its server has been
    /// removed from the chain and the head lacks the update, because no server will then propagate it.
    ///
    /// The entry has no epoch, because its index may now belong to an update of a later epoch.
    fn lost_entry(&self, id: ProcessId, index: u32) -> Option<DrawnEntry> {
        if self.chain.links.contains(&id) {
            return None;
        }
        let head = *self.chain.links.first()?;
        let digest_up_to_index = |id| digest(self.history(id)?, index as usize);
        if digest_up_to_index(head) == digest_up_to_index(id) {
            return None;
        }
        let (update, _) = self.history(id)?.get(index as usize - 1)?;
        let mut entry = log_diagram::requested(index, update.op.label(), Tone::Muted);
        entry.is_lost = true;
        Some(entry)
    }

    /// Returns the remarks on a server's card. The first says which client requests it serves, or that it has been
    /// removed from the chain. The second is its `Sent` list.
    fn remarks(&self, id: ProcessId) -> Vec<Remark> {
        let serves = |key| detail(Text::key(key));
        // A server acts on the chain that it knows, which may be older than the master's.
        let known = server(self.world, id).map(|server| &server.chain);
        let is_head = known.is_some_and(|chain| chain.links.first() == Some(&id));
        let is_tail = known.is_some_and(|chain| chain.tail() == Some(id));
        let mut remarks = match (is_head, is_tail) {
            _ if !self.chain.links.contains(&id) => {
                vec![Remark::new(Text::key("chain-replication.diagram.removed"), Tone::Neutral)]
            }
            (true, true) => vec![serves("chain-replication.diagram.all_requests")],
            (true, false) => vec![serves("chain-replication.diagram.writes")],
            (false, true) => vec![serves("chain-replication.diagram.reads")],
            (false, false) => Vec::new(),
        };
        let sent = self.sent(id);
        if !sent.is_empty() {
            let is_resent = self.resend.is_some_and(|(from, _)| from == id);
            let key = if is_resent { "chain-replication.diagram.resend" } else { "chain-replication.diagram.sent" };
            remarks.push(detail(text!(key, updates = format_updates(&sent))).about("sent"));
        }
        remarks
    }

    /// If a server has crashed but is still in the chain, says how the chain will be repaired.
    fn failure_note(&self) -> Option<Text> {
        let links = joined_servers(&self.chain);
        let is_up = |id: ProcessId| self.world.node(id).is_some();
        let failed_index = links.iter().position(|id| !is_up(*id))?;
        let before = links[..failed_index].last().copied();
        let after = links[failed_index..].iter().copied().find(|id| is_up(*id));
        let failure_text = |key, other| pair_text(key, links[failed_index], other);
        Some(match (before, after) {
            (None, None) => Text::key("chain-replication.diagram.all_down"),
            (None, Some(next)) => failure_text("chain-replication.diagram.head_down", next),
            (Some(previous), None) => failure_text("chain-replication.diagram.tail_down", previous),
            (Some(previous), Some(next)) => {
                failure_text("chain-replication.diagram.middle_down", previous).with("next", Arg::Process(next))
            }
        })
    }

    fn note(&self) -> (Text, Tone) {
        let links = &self.chain.links[..];
        let (Some(&head), Some(&tail)) = (links.first(), links.last()) else {
            return (Text::key("chain-replication.diagram.all_down"), Tone::Warning);
        };
        if let Some(text) = self.failure_note() {
            return (text, Tone::Warning);
        }
        if let Some((node, other)) = self.resend.filter(|(from, _)| !self.sent(*from).is_empty()) {
            let updates = format_updates(&self.sent(node));
            return (text!("chain-replication.diagram.resends", node, other, updates), Tone::Warning);
        }
        if self.chain.is_growing
            && let &[.., previous, _] = links
        {
            return (pair_text("chain-replication.diagram.joins", tail, previous), Tone::Neutral);
        }
        // An update is committed once the tail has it.
        let received = self.length(head);
        let committed = self.length(tail);
        // A removed server may have updates that the head lacks. Those updates are lost.
        let mut removed = servers(self.world.node_count()).filter(|id| !links.contains(id));
        if let Some(id) = removed.find(|id| self.length(*id) > received) {
            let updates = format_updates(&(received..self.length(id)));
            return (text!("chain-replication.diagram.lost", node = id, updates), Tone::Warning);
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

pub(super) fn message_label(world: &World<ChainReplication>, message: &Message) -> Text {
    match message {
        Message::Updates { after, updates, .. } => {
            let positions = *after..after + saturating_u32(updates.len());
            Text::plain(format!("Update {}", format_updates(&positions)))
        }
        Message::Ack { length, .. } => Text::plain(format!("Ack {length}")),
        Message::Transfer { history, .. } => {
            Text::plain(format!("History {}", format_updates(&(0..saturating_u32(history.len())))))
        }
        Message::Beat { .. } => Text::key("chain-replication.diagram.heartbeat"),
        Message::Links { chain, .. } => {
            text!("chain-replication.diagram.chain", nodes = names(world, &chain.links))
        }
    }
}

pub(super) fn violation(world: &World<ChainReplication>, violation: &Violation) -> Option<Alert> {
    let history = |id: ProcessId| world.disk(id).map(|disk| &disk.history);
    // Returns the index of the first update of `reference` that `other` does not have in the same place.
    let first_missing = |reference: &History, other: &History| {
        (1..=reference.len()).find(|length| digest(reference, *length) != digest(other, *length)).map(saturating_u32)
    };
    Some(match (violation.property, &violation.nodes[..]) {
        (properties::UPDATE_PROPAGATION, &[previous, id]) => {
            let index = first_missing(history(id)?, history(previous)?)?;
            SOURCE.differing(world, "chain-replication.diagram.diverged", [id, previous], index)
        }
        (properties::STRONG_CONSISTENCY, &[id]) => {
            // Each reply to a client is based on a server's history. This is the longest of those histories.
            let replied_history = &world.monitor().longest_reply;
            let Some(index) = first_missing(replied_history, history(id)?) else {
                // The server now has all of that history, so there is no missing update to point to.
                return Some(Alert::new(node_text("chain-replication.diagram.forked", id)).between(
                    "chain-replication.conflict.forked",
                    worded("chain-replication.conflict.earlier", "chain-replication.conflict.history"),
                    worded("chain-replication.conflict.now", "chain-replication.conflict.other_history"),
                ));
            };
            let replied_digest = digest(replied_history, index as usize);
            let has_update =
                |id: &ProcessId| history(*id).is_some_and(|updates| digest(updates, index as usize) == replied_digest);
            let holders: Vec<ProcessId> = servers(world.node_count()).filter(has_update).collect();
            let sentence = Text::key("chain-replication.diagram.stale");
            SOURCE.lacking(world, sentence, "chain-replication.conflict.reflected", (id, index), &holders)
        }
        _ => return None,
    })
}
