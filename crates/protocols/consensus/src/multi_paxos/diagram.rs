//! The diagram: the logs aligned by slot, the phase of the proposer with the highest ballot, and its quorum.
//!
//! [`Seats`] draw a quorum as a row of places that fill as nodes respond. A node's prefix is `n` if the node knows
//! that slots 1 to `n` are all chosen. A slot is open if the leader has proposed a command that is not yet chosen.

use super::log::{Command, Proposal, SlotEntry};
use super::message::Message;
use super::node::{Node, Role};
use super::view::{ROUND, brief_ballot, command_text, log_of};
use super::{MultiPaxos, properties};
use crate::ballot::Ballot;
use consistory_kernel::{ProcessId, Violation, World};
use consistory_protocol_api::ClientOp;
use consistory_protocol_api::blocks::conflict::{Contradiction, Fact, broken_promise, fact};
use consistory_protocol_api::blocks::log_diagram::{self, LogSource, detail, entry_key, pair_text};
use consistory_protocol_api::blocks::log_evidence;
use consistory_protocol_api::blocks::replicated_log::leader;
use consistory_protocol_api::blocks::why::{alive, has_mutant, local_time, names, node_text, nodes, number};
use consistory_protocol_api::diagram::DiagramContext;
use consistory_protocol_api::internal::quorum_diagram::nested;
use consistory_scene::diagram::{self, Alert, Boundary, ConflictFact, Diagram, Log, Logs, Remark, Seats};
use consistory_scene::{LogContent, Text, Tone, text};

const SOURCE: LogSource<MultiPaxos> = LogSource {
    index_word: "multi-paxos.diagram.slot",
    epoch_word: "multi-paxos.diagram.round",
    indices: |world, id| 1..1 + log_of(world, id).map_or(0, |(log, _)| log.last()),
    entry: |world, id, slot| {
        let (log, _) = log_of(world, id)?;
        Some(entry(log.entry(slot)?).committed(log.is_chosen(slot)))
    },
};

pub(super) fn diagram(cx: &DiagramContext<'_, MultiPaxos>) -> Diagram {
    let world = cx.world;
    let mut logs = SOURCE.logs(cx, nodes(world));
    logs.voters = nodes(world).collect();
    log_diagram::annotate(&mut logs, |logs, log| seats(world, logs, log), |id| facts(world, id));
    let mut proposers: Vec<_> = alive(world).filter(|(_, node)| node.role != Role::Follower).collect();
    proposers.sort_by_key(|(_, node)| core::cmp::Reverse(node.promised));
    let boundary = |(id, node): &(ProcessId, &Node)| {
        Boundary::new(*id, node.log.prefix() + 1, Text::key("multi-paxos.diagram.prefix"))
            .mentioned_as(Text::key("multi-paxos.diagram.prefix_words"))
    };
    logs.boundaries = proposers.iter().map(boundary).collect();
    let proposer = proposers.first().copied();
    logs.status = Some(status(proposer.map(|(_, node)| node)));
    Diagram::new(logs).note(note(world, proposer))
}

fn entry(SlotEntry { slot, ballot, command }: SlotEntry) -> diagram::DrawnEntry {
    log_diagram::entry(slot, command.op().map(|op| op.label()), ballot.round, ROUND)
}

/// Returns the names of the two phases with the current one in bold, and the number of commands that the leader has
/// queued.
fn status(proposer: Option<&Node>) -> Vec<Remark> {
    let phase_index = proposer.map(|node| match node.role {
        Role::Follower | Role::Candidate { .. } => 0,
        Role::Leader(_) => 1,
    });
    let mut status = log_diagram::phases(&["multi-paxos.diagram.phase_1", "multi-paxos.diagram.phase_2"], phase_index);
    if let Some(state) = proposer.and_then(Node::leader_state).filter(|state| !state.queue.is_empty()) {
        status.push(Remark::new(text!("multi-paxos.diagram.queued", count = number(state.queue.len())), Tone::Client));
    }
    status
}

/// Returns the quorum on a node's card. A candidate shows its promises. A leader usually shows the acceptors of its
/// first open slot. [`chosen_seats`] and [`new_leader_seats`] are the exceptions.
fn seats(world: &World<MultiPaxos>, logs: &Logs, log: &Log) -> Option<Seats> {
    let node = world.node(log.id)?;
    match &node.role {
        Role::Follower => None,
        Role::Candidate { promises, .. } => {
            let tone = Tone::nth(node.promised.round.into());
            let label = Text::key("multi-paxos.diagram.promises");
            Some(log_diagram::seats(log.id, promises.nodes(), quorum(world), tone, label))
        }
        Role::Leader(state) => {
            let Some((slot, accepted)) = state.flight.first_key_value() else { return chosen_seats(world, logs, log) };
            if let Some(promises) = new_leader_seats(world, logs, log.id, node.promised) {
                return Some(promises);
            }
            let entry = log.entries.iter().find(|entry| entry.index == *slot)?;
            let label = text!("multi-paxos.diagram.accepted", slot = number(*slot));
            let seats = log_diagram::seats(log.id, accepted.nodes(), quorum(world), entry.tone, label);
            // The brief label is used if the full label does not fit.
            Some(seats.label(Text::key("multi-paxos.diagram.accepted_briefly")))
        }
    }
}

/// Returns the acceptors of a leader's last slot, if that slot is chosen and no other node knows it yet.
fn chosen_seats(world: &World<MultiPaxos>, logs: &Logs, leader: &Log) -> Option<Seats> {
    // The leader counts acceptances for no slot, so `awaited` considers only the leader's last entry.
    let is_counted = |_slot| false;
    let entry = log_diagram::awaited(logs, leader, is_counted).filter(|entry| entry.is_committed)?;
    let ballot = |id| proposal_at(world, id, entry.index).map(|proposal| proposal.ballot);
    let acceptors = nodes(world).filter(|id| ballot(*id) == ballot(leader.id));
    let label = text!("multi-paxos.diagram.is_chosen", slot = number(entry.index));
    Some(log_diagram::seats(leader.id, acceptors, quorum(world), Tone::Good, label))
}

/// Returns the promises that have elected a leader. Returns `None` once another node has accepted one of the leader's
/// proposals.
fn new_leader_seats(world: &World<MultiPaxos>, logs: &Logs, leader: ProcessId, ballot: Ballot) -> Option<Seats> {
    if logs.logs.iter().any(|other| other.id != leader && has_accepted(world, other, ballot)) {
        return None;
    }
    let has_promised = |id: &ProcessId| world.node(*id).is_some_and(|node| node.promised == ballot);
    // Even if the quorum is 1, require two promises. The leader's own promise alone is not worth showing.
    if nodes(world).filter(has_promised).count() < quorum(world).max(2) {
        return None;
    }
    let label = Text::key("multi-paxos.diagram.elected");
    Some(log_diagram::seats(leader, nodes(world).filter(has_promised), quorum(world), Tone::Good, label))
}

/// Returns the proposal that a node has for a slot.
fn proposal_at(world: &World<MultiPaxos>, id: ProcessId, slot: u32) -> Option<Proposal> {
    let (log, _) = log_of(world, id)?;
    log.proposal(slot)
}

/// Returns whether any of the shown entries of a log was accepted in `ballot`.
fn has_accepted(world: &World<MultiPaxos>, log: &Log, ballot: Ballot) -> bool {
    let ballot_at = |slot| proposal_at(world, log.id, slot).map(|proposal| proposal.ballot);
    log.entries.iter().any(|entry| ballot_at(entry.index) == Some(ballot))
}

/// Returns the remarks on a node's card: a follower's promise, and a leader's lease.
fn facts(world: &World<MultiPaxos>, id: ProcessId) -> Vec<Remark> {
    let Some(node) = world.node(id) else { return Vec::new() };
    let mut facts = Vec::new();
    if node.role == Role::Follower && node.promised != Ballot::NONE {
        // `about` names the remark, so that a step of a walkthrough can show or hide it.
        facts.push(detail(with_ballot("multi-paxos.diagram.promised", node.promised)).about("promises"));
    }
    let uses_leases = world.config().lease > 0;
    if !uses_leases {
        return facts;
    }
    let holds_lease = |id, node: &Node| node.holds_lease(quorum(world), local_time(world, id));
    if let Some(state) = node.leader_state() {
        let until = holds_lease(id, node).then(|| state.lease_until(quorum(world)));
        facts.push(log_diagram::lease_bar(world, id, until, world.config().lease));
    } else if node.bound && !alive(world).any(|(id, node)| holds_lease(id, node)) {
        // No leader holds a lease, but this node is still bound by the lease that it has granted.
        facts.push(detail(Text::key("diagram.log.promised")));
    }
    facts
}

fn with_ballot(key: &'static str, ballot: Ballot) -> Text {
    text!(key, round = number(ballot.round), node = ballot.proposer)
}

/// Returns the sentence below the diagram. `proposer` is the candidate or leader with the highest ballot.
pub(super) fn note(world: &World<MultiPaxos>, proposer: Option<(ProcessId, &Node)>) -> Text {
    let with_quorum = |text: Text| text.with("quorum", number(quorum(world)));
    let Some((id, node)) = leader(world) else {
        return with_quorum(match proposer.map(|(id, node)| (id, &node.role)) {
            Some((id, Role::Candidate { from, .. })) => {
                node_text("multi-paxos.diagram.preparing", id).with("slot", number(*from))
            }
            _ => Text::key("multi-paxos.diagram.no_leader"),
        });
    };
    if let Some((old, _)) = alive(world).find(|(other, node)| *other != id && node.is_leader()) {
        return pair_text("multi-paxos.diagram.stale_leader", id, old);
    }
    let prefix = node.log.prefix();
    let slot_text = |key, slot: u32, nodes: &[ProcessId]| {
        let text = node_text(key, id).with("prefix", number(prefix)).with("slot", number(slot));
        with_quorum(text.with("nodes", names(world, nodes)))
    };
    let command = |id| proposal_at(world, id, prefix).map(|proposal| proposal.command);
    let first_open_slot = node.leader_state().and_then(|state| state.flight.first_key_value());
    match first_open_slot {
        Some((slot, accepted)) => {
            let key = if prefix == 0 { "multi-paxos.diagram.first_pending" } else { "multi-paxos.diagram.pending" };
            slot_text(key, *slot, &accepted.to_vec())
        }
        // Nothing has been proposed yet. The sentence for this case ignores the slot and the list of nodes.
        None if prefix == 0 => slot_text("multi-paxos.diagram.ready", 0, &[]),
        None => {
            let holders: Vec<_> = nodes(world).filter(|other| command(*other) == command(id)).collect();
            slot_text("multi-paxos.diagram.chosen", prefix, &holders)
        }
    }
}

pub(super) fn log_content(world: &World<MultiPaxos>, to: ProcessId, message: &Message) -> Option<LogContent> {
    match message {
        Message::Accept { entry: proposed, .. } => LogContent::of([*proposed], entry),
        Message::Chosen { entries } => LogContent::of(entries, |chosen| entry(*chosen).committed(true)),
        Message::Prepare { from, .. } => Some(LogContent::starting_at(*from)),
        Message::Accepted { slot, .. } | Message::CatchUp { from: slot, .. } => Some(LogContent::at(*slot)),
        Message::Promise { accepted, .. } => {
            // Show the slots from the first slot that the candidate asked about to the last slot in the promise. A slot
            // for which the acceptor reports nothing is shown as a dash.
            let mut first = accepted.first()?.slot;
            if let Some(Role::Candidate { from, .. }) = world.node(to).map(|node| &node.role) {
                first = first.min(*from);
            }
            let nothing =
                |slot| log_diagram::unrequested(slot, Text::key("multi-paxos.diagram.nothing"), "–", Tone::Muted);
            let report = |slot| match accepted.binary_search_by_key(&slot, |reported| reported.slot) {
                Ok(index) => entry(accepted[index]),
                Err(_) => nothing(slot),
            };
            LogContent::of(first..=accepted.last()?.slot, report)
        }
        Message::Nack { .. } | Message::Heartbeat { .. } | Message::HeartbeatReply { .. } => None,
    }
}

pub(super) fn message_label(message: &Message) -> Text {
    let slots = |name: &str, first: u32, last: u32| {
        Text::plain(if first == last { format!("{name} {first}") } else { format!("{name} {first}–{last}") })
    };
    match message {
        Message::Prepare { ballot, from, .. } => {
            text!("multi-paxos.diagram.prepare", round = number(ballot.round), slot = number(*from))
        }
        Message::Promise { ballot, accepted, .. } => match accepted.last().map(|reported| reported.command) {
            Some(command) => text!("multi-paxos.diagram.reports", command = command_text(command)),
            None => with_ballot("multi-paxos.diagram.promise", *ballot),
        },
        Message::Nack { promised, .. } => with_ballot("multi-paxos.diagram.nack", *promised),
        Message::Accept { entry, .. } => text!("multi-paxos.diagram.accept", proposal = command_text(entry.command)),
        Message::Accepted { slot, .. } => slots("Accepted", *slot, *slot),
        Message::Heartbeat { .. } => Text::key("multi-paxos.diagram.heartbeat"),
        Message::HeartbeatReply { .. } => Text::key("multi-paxos.diagram.lease_granted"),
        Message::CatchUp { from, to } => slots("CatchUp", *from, *to),
        Message::Chosen { entries } => {
            let slot = |entry: Option<&SlotEntry>| entry.map_or(0, |entry| entry.slot);
            slots("Chosen", slot(entries.first()), slot(entries.last()))
        }
    }
}

/// If a node has applied two entries at the same slot, returns the earlier entry for the alert.
pub(super) fn earlier_fact(cx: &DiagramContext<'_, MultiPaxos>, violation: &Violation) -> Option<ConflictFact> {
    if violation.property != properties::INTEGRITY {
        return None;
    }
    SOURCE.first_applied(cx, violation, |world| &world.monitor().applied)
}

/// Returns one side of a conflict: the command that was proposed for a slot in a ballot, and the logs that have it.
fn ballot_fact(world: &World<MultiPaxos>, heading: &'static str, slot: u32, ballot: Ballot) -> Fact {
    let accepted_by = |id| proposal_at(world, id, slot).filter(|proposal| proposal.ballot == ballot);
    let value = match nodes(world).find_map(accepted_by) {
        Some(proposal) => command_text(proposal.command),
        None => Text::key("multi-paxos.conflict.overwritten"),
    };
    let holders = nodes(world).filter(|id| accepted_by(*id).is_some());
    let side = holders.map(|id| entry_key(id, slot)).fold(fact(heading, nested(value)), Fact::shown_by);
    side.with("ballot", nested(brief_ballot(ballot))).tone(Tone::nth(ballot.round.into()))
}

pub(super) fn violation(world: &World<MultiPaxos>, violation: &Violation) -> Option<Alert> {
    const CHOSEN: &str = "multi-paxos.conflict.chosen";
    const APPLIED_TWICE: &str = "multi-paxos.diagram.applied_twice";
    let id = *violation.nodes.first()?;
    let monitor = world.monitor();
    // The monitor records the details of each violation. They are wrapped in `Unhashed`.
    let evidence = monitor.evidence.0;
    // Returns a sentence with two ballots as its arguments `one` and `other`.
    let about_ballots = |key, one, other| text!(key, node = id, one = brief_ballot(one), other = brief_ballot(other));
    // Returns an alert that contrasts the command chosen for a slot with a rival command from another ballot.
    let slot_conflict = |key, slot, chosen_ballot, rival_ballot, rival_heading| {
        let holders = nodes(world).filter(|id| proposal_at(world, *id, slot).is_some());
        Alert::new(about_ballots(key, chosen_ballot, rival_ballot).with("index", number(slot)))
            .marking(holders.map(|id| entry_key(id, slot)))
            .between(
                "multi-paxos.conflict.slot",
                ballot_fact(world, CHOSEN, slot, chosen_ballot),
                ballot_fact(world, rival_heading, slot, rival_ballot),
            )
    };
    Some(match violation.property {
        properties::AGREEMENT => {
            let SlotEntry { slot, ballot, .. } = evidence.disagreeing?;
            let (chosen_ballot, _) = monitor.slots.conflict(slot)?;
            slot_conflict("multi-paxos.diagram.conflict", slot, chosen_ballot, ballot, CHOSEN)
        }
        properties::CHOSEN_IS_STABLE => {
            let slot = evidence.unstable?;
            let (chosen, rival) = monitor.slots.conflict(slot)?;
            slot_conflict("multi-paxos.diagram.unstable", slot, chosen, rival, "multi-paxos.conflict.accepted")
        }
        properties::STATE_MACHINE_SAFETY => {
            SOURCE.applied(world, &monitor.applied, ["multi-paxos.diagram.applied_differently", APPLIED_TWICE])?
        }
        properties::INTEGRITY => {
            let (_, slot) = monitor.applied.first_change()?;
            SOURCE.reapplied(world, APPLIED_TWICE, id, slot)
        }
        properties::PROMISE_KEPT => {
            let (ballot, promised) = evidence.broken_promise?;
            let alert = Alert::new(about_ballots("multi-paxos.diagram.broken_promise", ballot, promised));
            // `broken_promise` takes the two ballots from the sentence's arguments. `about_ballots` has put the
            // promised ballot into the argument "other", and the lower ballot into the argument "one".
            broken_promise(alert, "other", "one")
        }
        properties::VALIDITY => {
            let SlotEntry { slot, command: Command::Client { client, serial, .. }, .. } = evidence.unrequested? else {
                return None;
            };
            SOURCE.unrequested(world, "multi-paxos.diagram.unrequested", (client, serial), (id, slot))
        }
        properties::FRESH_READS => {
            let (_, applied) = log_of(world, id)?;
            log_evidence::stale_read(world, id, applied, monitor.acknowledged)
        }
        _ => return None,
    })
}

/// Returns the quorum size that the nodes use.
fn quorum(world: &World<MultiPaxos>) -> usize {
    Node::quorum_of(world.node_count(), has_mutant(world, super::Mutant::SmallQuorum))
}
