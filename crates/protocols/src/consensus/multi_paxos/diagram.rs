//! The diagram: the logs aligned by slot, and below them the phase that the proposer with the highest ballot is in.

use super::ballot::Ballot;
use super::log::{Command, Entry, Proposal};
use super::message::Message;
use super::node::{LeaderState, Node, Role};
use super::view::{badge, command_text, log_of};
use super::{MultiPaxos, properties};
use crate::api::spec::Render;
use crate::blocks::log_diagram::{self, applied_alert, entry_alert, entry_key, numbered, pair_text};
use crate::blocks::replicated_log::{leader, quorum};
use crate::blocks::why::{alive, local_time, names, node_text, nodes, number};
use consistory_kernel::{NodeSet, ProcessId, Violation, World};
use consistory_scene::diagram::{Alert, Block, Chip, Chips, Diagram, Priority};
use consistory_scene::{Arg, Cell, Text, Tone};

/// The greatest number of slots or commands that a line lists.
const LISTED_MAX: usize = 8;

pub(super) fn diagram(world: &World<MultiPaxos>) -> Option<Diagram> {
    let matrix = MultiPaxos::matrix(world)?;
    let promised = |id| {
        let ballot = world.node(id).map(|node| node.promised).or_else(|| Some(world.disk(id)?.promised));
        Chip::from(ballot.filter(|ballot| *ballot > Ballot::NONE).map_or(Text::plain("–"), badge))
    };
    let columns = [("multi-paxos.promised", nodes(world).map(promised).collect())];
    let highlighted = leader(world).map(|(id, node)| (id, Tone::epoch(node.promised.round.into())));
    let table = log_diagram::table(&matrix, &columns, highlighted, "multi-paxos.diagram.prefix", round_label);
    let holders = log_diagram::commit_quorum(
        &matrix,
        highlighted.map(|(id, _)| id),
        "multi-paxos.diagram.holders",
        quorum(world),
    );
    let proposers = alive(world).filter(|(_, node)| node.role != Role::Follower);
    let proposer = proposers.max_by_key(|(_, node)| node.promised);
    let details = Block::column([holders.priority(Priority::Detail), details(world, proposer)]);
    Some(log_diagram::diagram(world, table, "multi-paxos.diagram.key", details).note(note(world, proposer)))
}

/// Labels a proposal with its round, and marks no-ops.
fn round_label(cell: &Cell) -> Text {
    Text::plain(format!("{}{}", cell.label, if cell.title.key == "multi-paxos.no_op" { "∅" } else { "" }))
}

fn with_ballot(key: &'static str, ballot: Ballot) -> Text {
    Text::key(key).with("round", number(ballot.round)).with("node", Arg::Process(ballot.node))
}

fn list(heading: &'static str, chips: impl ExactSizeIterator<Item = Chip>) -> Chips {
    let omitted = chips.len().saturating_sub(LISTED_MAX);
    log_diagram::line(Text::key(heading), chips.take(LISTED_MAX)).omitted(omitted)
}

/// Returns a candidate's promises and what they report, or a leader's window, followed by the leases.
fn details(world: &World<MultiPaxos>, proposer: Option<(ProcessId, &Node)>) -> Block {
    let promise_line = |promises: NodeSet| {
        let members = nodes(world).map(|id| (id, promises.contains(id)));
        log_diagram::tally(Text::key("multi-paxos.diagram.promises"), members, Some(quorum(world)))
    };
    let report = |(slot, proposal): (&u32, &Proposal)| {
        Chip::new(numbered(*slot, command_text(proposal.command))).tone(Tone::epoch(proposal.ballot.round.into()))
    };
    let (title, lines) = match proposer.map(|(_, node)| (node.promised, &node.role)) {
        Some((ballot, Role::Leader(state))) => {
            let title = with_ballot("multi-paxos.diagram.phase_2", ballot);
            (title.with("window", number(world.config().window)), window(world, state))
        }
        Some((ballot, Role::Candidate { promises, reported, .. })) => (
            with_ballot("multi-paxos.diagram.phase_1", ballot),
            [promise_line(*promises), list("multi-paxos.diagram.reported", reported.iter().map(report))],
        ),
        _ => (
            Text::key("multi-paxos.diagram.no_proposer"),
            [promise_line(NodeSet::EMPTY), list("multi-paxos.diagram.reported", core::iter::empty())],
        ),
    };
    let leases = (world.config().lease > 0).then(|| {
        let lease = |(id, node): (ProcessId, &Node)| {
            let (state, now) = (node.leader_state()?, local_time(world, id));
            let grantors = || log_diagram::grantors(state.granted.iter().copied(), now);
            Some((id, node.holds_lease(quorum(world), now).then(grantors)))
        };
        log_diagram::leases(
            world,
            alive(world).filter_map(lease),
            alive(world).filter(|(_, node)| node.bound && !node.is_leader()).map(|(id, _)| id),
        )
    });
    log_diagram::details(title, lines.into_iter().chain(leases))
}

/// Returns the slots in flight with their acceptances, and the queued commands.
fn window(world: &World<MultiPaxos>, state: &LeaderState) -> [Chips; 2] {
    let slot = |(slot, accepted): (&u32, &NodeSet)| {
        let text = Text::key("multi-paxos.diagram.slot").with("slot", number(*slot));
        Chip::new(text.with("count", number(accepted.count())).with("quorum", number(quorum(world)))).dashed()
    };
    let queued = state.queue.iter().map(|command| Chip::new(command_text(*command)).tone(Tone::Client));
    [list("multi-paxos.diagram.in_flight", state.flight.iter().map(slot)), list("multi-paxos.queue", queued)]
}

fn note(world: &World<MultiPaxos>, proposer: Option<(ProcessId, &Node)>) -> Text {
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
    let about = |key, slot: u32, nodes: &[ProcessId]| {
        let text = node_text(key, id).with("prefix", number(prefix)).with("slot", number(slot));
        with_quorum(text.with("nodes", names(world, nodes)))
    };
    let command = |id| Some(log_of(world, id)?.0.proposal(prefix)?.command);
    match node.leader_state().and_then(|state| state.flight.first_key_value()) {
        Some((slot, accepted)) if prefix == 0 => about("multi-paxos.diagram.first_pending", *slot, &accepted.to_vec()),
        Some((slot, accepted)) => about("multi-paxos.diagram.pending", *slot, &accepted.to_vec()),
        None if prefix == 0 => about("multi-paxos.diagram.ready", 0, &[]),
        None => {
            let holders: Vec<_> = nodes(world).filter(|other| command(*other) == command(id)).collect();
            about("multi-paxos.diagram.chosen", prefix, &holders)
        }
    }
}

pub(super) fn message_label(message: &Message) -> Text {
    let slots = |name: &str, first: u32, last: u32| {
        Text::plain(if first == last { format!("{name}({first})") } else { format!("{name}({first}–{last})") })
    };
    match message {
        Message::Prepare { ballot, .. } => with_ballot("multi-paxos.diagram.prepare", *ballot),
        Message::Promise { ballot, .. } => with_ballot("multi-paxos.diagram.promise", *ballot),
        Message::Nack { promised, .. } => with_ballot("multi-paxos.diagram.nack", *promised),
        Message::Accept { entry, .. } => {
            let proposal = numbered(entry.slot, command_text(entry.command));
            Text::key("multi-paxos.diagram.accept").with("proposal", Arg::Text(Box::new(proposal)))
        }
        Message::Accepted { slot, .. } => slots("Accepted", *slot, *slot),
        Message::Heartbeat { .. } => Text::key("multi-paxos.diagram.heartbeat"),
        Message::HeartbeatReply { .. } => Text::key("multi-paxos.diagram.lease_granted"),
        Message::CatchUp { from, to } => slots("CatchUp", *from, *to),
        Message::Chosen { entries } => {
            let slot = |entry: Option<&Entry>| entry.map_or(0, |entry| entry.slot);
            slots("Chosen", slot(entries.first()), slot(entries.last()))
        }
    }
}

pub(super) fn violation(world: &World<MultiPaxos>, violation: &Violation) -> Option<Alert> {
    const APPLIED_TWICE: &str = "multi-paxos.diagram.applied_twice";
    let (id, monitor) = (*violation.nodes.first()?, world.monitor());
    let evidence = monitor.evidence.0;
    let about_ballots = |key, one, other| {
        let argument = |ballot| Arg::Text(Box::new(badge(ballot)));
        node_text(key, id).with("one", argument(one)).with("other", argument(other))
    };
    let conflict = |key, slot, one, other| {
        let has_proposal = |id: &ProcessId| log_of(world, *id).is_some_and(|(log, _)| log.proposal(slot).is_some());
        Alert::new(about_ballots(key, one, other).with("index", number(slot)))
            .marking(nodes(world).filter(has_proposal).map(|id| entry_key(id, slot)))
    };
    Some(match violation.property {
        properties::AGREEMENT => {
            let Entry { slot, ballot, .. } = evidence.disagreeing?;
            conflict("multi-paxos.diagram.conflict", slot, monitor.slots.conflict(slot)?.0, ballot)
        }
        properties::CHOSEN_IS_STABLE => {
            let slot = evidence.unstable?;
            let (chosen, rival) = monitor.slots.conflict(slot)?;
            conflict("multi-paxos.diagram.unstable", slot, chosen, rival)
        }
        properties::STATE_MACHINE_SAFETY => {
            applied_alert(&monitor.applied, "multi-paxos.diagram.applied_differently", APPLIED_TWICE)?
        }
        properties::INTEGRITY => entry_alert(APPLIED_TWICE, id, monitor.applied.first_change()?.1),
        properties::PROMISE_KEPT => {
            let (ballot, promised) = evidence.broken_promise?;
            Alert::new(about_ballots("multi-paxos.diagram.broken_promise", ballot, promised))
        }
        properties::VALIDITY => {
            let Entry { slot, command: Command::Client { client, serial, .. }, .. } = evidence.unrequested? else {
                return None;
            };
            entry_alert("multi-paxos.diagram.unrequested", id, slot)
                .reworded(|sentence| sentence.with("client", Arg::Process(client)).with("serial", number(serial)))
        }
        properties::FRESH_READS => log_diagram::stale_read_alert(world, id, log_of(world, id)?.1, monitor.acknowledged),
        _ => return None,
    })
}
