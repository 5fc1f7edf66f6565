//! The diagram: Raft's aligned logs, and below them a server's configuration with the majorities that it requires.

use super::members::Members;
use super::message::{Message, Order};
use super::node::{Node, Role};
use super::{RaftProduction, properties};
use crate::api::diagram::DiagramContext;
use crate::api::spec::Render;
use crate::blocks::log_diagram::{self, Column, entries_alert, entry_key, pair_text};
use crate::blocks::replicated_log::leader;
use crate::blocks::why::{alive, names, node_text, nodes, number};
use crate::consensus::raft::diagram::{append_label, conflict_alert, outcome_label};
use consistory_kernel::{NodeSet, ProcessId, Violation, World};
use consistory_scene::diagram::{Alert, Block, Chip, Diagram, Label};
use consistory_scene::{Matrix, Text, Tone};

/// With more servers than this, the table lists voters by their numbers alone.
const NAMED_VOTERS_MAX: u16 = 5;

pub(super) fn diagram(cx: &DiagramContext<'_, RaftProduction>) -> Option<Diagram> {
    let world = cx.world;
    let (matrix, leader) = (RaftProduction::matrix(world)?, leader(world));
    let most_recent = || alive(world).map(|(id, node)| (id, node.term())).max_by_key(|(_, term)| *term);
    let shown = cx.selected.or(leader.map(|(id, _)| id)).or_else(|| Some(most_recent()?.0)).unwrap_or(ProcessId(0));
    let matched = log_diagram::extra_column(&matrix, 1, "raft.diagram.match");
    let columns = match voters_column(world, members(world, shown)) {
        Some(voters) => [matched, voters],
        None => [log_diagram::extra_column(&matrix, 0, "raft.diagram.next"), matched],
    };
    let highlighted = leader.map(|(id, node)| (id, Tone::epoch(node.term().into())));
    let table = log_diagram::table(&matrix, &columns, highlighted, "diagram.log.commit", log_diagram::epoch_label);
    let details = configuration(world, shown);
    let has_changes = log_diagram::has_label(&matrix, &["C", "J"]);
    let key = if has_changes { "raft-production.diagram.key" } else { "raft.diagram.key" };
    let (switch, tone) = if world.config().pre_vote {
        ("raft-production.diagram.pre_vote_on", Tone::Muted)
    } else {
        ("raft-production.diagram.pre_vote_off", Tone::Warning)
    };
    let details = Block::list([details, Label::new(Text::key(switch)).tone(tone).into()]).weight(0);
    Some(log_diagram::diagram(world, table, key, details).note(note(world, &matrix)))
}

/// Returns the configuration that a server uses, or will use after its restart.
fn members(world: &World<RaftProduction>, id: ProcessId) -> Members {
    let stored = || Some(world.disk(id)?.changes.last()?.1);
    world.node(id).map(Node::members).or_else(stored).unwrap_or(Members::first(world.node_count(), world.config()))
}

fn majority(voters: NodeSet) -> usize {
    usize::from(voters.count() / 2 + 1)
}

/// Returns the servers that store the entry that `owner` has at `index`.
fn holders(world: &World<RaftProduction>, owner: ProcessId, index: u32) -> NodeSet {
    let chain = |id| world.disk(id).filter(|disk| disk.log.last_index() >= index).map(|disk| disk.log.chain(index));
    nodes(world).filter(|id| index > 0 && chain(*id) == chain(owner)).collect()
}

/// Returns the voters according to each server, unless all agree with `shown`.
fn voters_column(world: &World<RaftProduction>, shown: Members) -> Option<Column> {
    let voting = |members: Members| Members { learners: NodeSet::EMPTY, ..members };
    let cell = |id| {
        let own = voting(members(world, id));
        let text = own.to_string();
        let chip = Chip::plain(if world.node_count() > NAMED_VOTERS_MAX { text.replace('n', "") } else { text });
        chip.bare().tone(if own == voting(shown) { Tone::Neutral } else { Tone::Warning })
    };
    let differs = nodes(world).any(|id| voting(members(world, id)) != voting(shown));
    differs.then(|| ("raft-production.diagram.own_voters", nodes(world).map(cell).collect()))
}

/// Returns a server's configuration, with the members that have voted for it or, for a leader, acknowledged its last
/// entry. Copies that no leader has counted commit nothing, so a follower has no tally.
fn configuration(world: &World<RaftProduction>, id: ProcessId) -> Block {
    let (members, last) = (members(world, id), world.disk(id).map_or(0, |disk| disk.log.last_index()));
    let (title, counted) = match world.node(id).map(|node| &node.role) {
        Some(Role::Candidate { votes, .. }) => ("raft-production.diagram.with_votes", Some(*votes)),
        Some(Role::Leader(state)) if last > 0 => {
            let acknowledged = nodes(world).zip(&state.progress).filter(|(_, progress)| progress.matched >= last);
            ("raft-production.diagram.with_entry", Some(acknowledged.map(|(id, _)| id).collect()))
        }
        _ => ("raft-production.diagram.configuration", None),
    };
    let line = |key, set: NodeSet, needed: Option<usize>| {
        let members = set.nodes().map(|id| (id, counted.is_some_and(|counted| counted.contains(id))));
        log_diagram::tally(Text::key(key), members, counted.and(needed))
    };
    let voters = |key, set| line(key, set, Some(majority(set)));
    let lines = if members.is_joint() {
        [
            voters("raft-production.says.outgoing", members.outgoing),
            voters("raft-production.diagram.incoming", members.voters),
        ]
    } else {
        [
            voters("raft-production.says.voters", members.voters),
            line("raft-production.says.learners", members.learners, None),
        ]
    };
    log_diagram::details(node_text(title, id).with("index", number(last)), lines)
}

fn note(world: &World<RaftProduction>, matrix: &Matrix) -> Text {
    let Some((id, node)) = leader(world) else { return Text::key("raft-production.diagram.no_leader") };
    let waiting = alive(world).find_map(|(id, node)| Some((id, node.leader_state()?.reads.first()?.client)));
    if let Some((server, client)) = waiting {
        return pair_text("raft-production.diagram.read_waits", server, client);
    }
    if let Some((old, _)) = alive(world).find(|(_, other)| other.leader_state().is_some() && other.term() < node.term())
    {
        return pair_text("raft-production.diagram.stale_leader", id, old).with("term", number(node.term()));
    }
    let (members, last) = (node.members(), node.durable.log.last_index());
    let about = |key| Text::key(key).with("commit", number(node.commit)).with("index", number(last));
    if members.is_joint() {
        let is_pending = node.commit < last;
        return about(if is_pending { "raft-production.diagram.joint_waits" } else { "raft-production.diagram.joint" });
    }
    let voters = names(world, &(holders(world, id, last) & members.voters).to_vec());
    let quorum = majority(members.voters);
    let with_voters = |key| about(key).with("nodes", voters).with("quorum", number(quorum));
    let is_everyone = members.voters.count() == world.node_count();
    let plain = log_diagram::commit_note(matrix, &matrix.rows[id.index()], node.commit, quorum);
    plain.filter(|_| is_everyone).unwrap_or_else(|| with_voters("raft-production.diagram.voters_store"))
}

pub(super) fn message_label(message: &Message) -> Text {
    let with_term = |key| Text::key(key).with("term", number(message.term()));
    match message {
        Message::PreVote(..) => with_term("raft-production.diagram.pre_vote"),
        Message::PreVoted(_, true) => Text::key("raft-production.diagram.pre_vote_granted"),
        Message::PreVoted(_, false) => Text::key("raft-production.diagram.pre_vote_denied"),
        Message::RequestVote(..) => with_term("raft.diagram.request_vote"),
        Message::Vote(_, true) => Text::key("raft.diagram.granted"),
        Message::Vote(_, false) => Text::key("raft.diagram.denied"),
        Message::AppendEntries(_, append) if append.entries.is_empty() => Text::key("raft.diagram.heartbeat"),
        Message::AppendEntries(_, append) => append_label(append.previous.index, append.entries.len()),
        Message::Appended(_, outcome, _) => outcome_label(outcome),
        Message::TimeoutNow(_) => Text::plain("TimeoutNow"),
        Message::Order(Order::Transfer(to)) => node_text("raft-production.diagram.transfer", *to),
        Message::Order(Order::Change(_)) => Text::key("raft-production.diagram.change"),
        Message::Order(Order::Forget) => Text::key("raft-production.diagram.forget"),
    }
}

pub(super) fn violation(world: &World<RaftProduction>, violation: &Violation) -> Option<Alert> {
    let log = |id: ProcessId| world.disk(id).map(|disk| &disk.log);
    let holders = |index, chain| nodes(world).filter(move |id| log(*id).is_some_and(|log| log.chain(index) == chain));
    let ordered = |one, other, is_first: bool| if is_first { (one, other) } else { (other, one) };
    Some(match (violation.property, &violation.nodes[..]) {
        (properties::ELECTION_SAFETY, &[one, other]) => {
            let term = world.disk(one)?.term.min(world.disk(other)?.term);
            Alert::new(pair_text("raft.diagram.two_leaders", one, other).with("term", number(term)))
        }
        (properties::LEADER_COMPLETENESS, &[id]) => {
            let own = log(id)?;
            let (term, index, chain) =
                world.monitor().committed_prefixes().find(|(_, index, chain)| own.chain(*index) != *chain)?;
            let sentence = node_text("raft.diagram.lost", id).with("index", number(index)).with("term", number(term));
            Alert::new(sentence)
                .marking([entry_key(id, index)])
                .contrasting(holders(index, chain).map(|id| entry_key(id, index)))
        }
        (properties::STATE_MACHINE_SAFETY, _) => conflict_alert(&world.monitor().applied)?,
        (properties::QUORUMS_OVERLAP, &[one, other]) => {
            let (rival, index, voters) = world.monitor().rival.0?;
            let leader = if rival == one { other } else { one };
            let stored: Vec<ProcessId> = holders(index, log(leader)?.chain(index)).collect();
            let sentence = pair_text("raft-production.diagram.disjoint", rival, leader).with("index", number(index));
            let sentence =
                sentence.with("stored", names(world, &stored)).with("voters", names(world, &voters.to_vec()));
            Alert::new(sentence).marking(stored.into_iter().chain(voters.nodes()).map(|id| entry_key(id, index)))
        }
        (properties::SUCCESSOR_READY, &[one, other]) => {
            let (leader, successor) = ordered(one, other, world.node(one).and_then(Node::leader_state).is_some());
            entries_alert("raft-production.diagram.unready", leader, successor, log(leader)?.last_index())
        }
        (properties::FRESH_READS, &[id]) => {
            log_diagram::stale_read_alert(world, id, world.node(id)?.commit, world.monitor().missed.0?)
        }
        (properties::EXCLUSIVE_LEASE, &[id]) => {
            let (other, _) = leader(world).filter(|(other, _)| *other != id)?;
            Alert::new(pair_text("raft-production.diagram.kept_lease", id, other)).marking([other])
        }
        (properties::BACKED_TERMS, &[id]) => {
            Alert::new(node_text("raft-production.diagram.unbacked", id).with("term", number(world.node(id)?.term())))
        }
        (properties::LEADER_IN_TOUCH, &[id]) => Alert::new(node_text("raft-production.diagram.out_of_touch", id)),
        _ => return None,
    })
}
