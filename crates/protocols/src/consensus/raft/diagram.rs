//! Raft's diagram: the aligned logs of the paper's Figure 6, the labels of messages, and the evidence of violations.

use super::log::Command;
use super::message::{Message, Outcome};
use super::node::Role;
use super::{Raft, properties};
use crate::api::spec::Render;
use crate::blocks::applied_log::AppliedLog;
use crate::blocks::log_diagram::{self, applied_alert, entries_alert, entry_alert, entry_key, extra_column, pair_text};
use crate::blocks::replicated_log::{leader, quorum};
use crate::blocks::why::{alive, node_text, nodes, number};
use consistory_kernel::{ProcessId, Violation, World};
use consistory_scene::diagram::{Alert, Block, Diagram, Priority};
use consistory_scene::{Arg, Text, Tone};

pub(super) fn diagram(world: &World<Raft>) -> Option<Diagram> {
    let (matrix, leader) = (Raft::matrix(world)?, leader(world));
    let highlighted = leader.map(|(id, node)| (id, Tone::epoch(node.term().into())));
    let columns = [extra_column(&matrix, 0, "raft.diagram.next"), extra_column(&matrix, 1, "raft.diagram.match")];
    let table = log_diagram::table(&matrix, &columns, highlighted, "diagram.log.commit", log_diagram::epoch_label);
    let quorum = quorum(world);
    let note =
        leader.and_then(|(id, node)| log_diagram::commit_note(&matrix, &matrix.rows[id.index()], node.commit, quorum));
    let note = note.unwrap_or_else(|| Text::key("raft.diagram.no_leader").with("quorum", number(quorum)));
    let has_snapshot = log_diagram::has_label(&matrix, &["S", "·"]);
    let key = if has_snapshot { "raft.diagram.snapshot_key" } else { "raft.diagram.key" };
    let holders = log_diagram::commit_quorum(&matrix, leader.map(|(id, _)| id), "raft.diagram.holders", quorum);
    let holders = votes(world).unwrap_or(holders);
    Some(log_diagram::diagram(world, table, key, holders.priority(Priority::Detail)).note(note))
}

/// Lists who has voted for the latest candidate, until it has committed an entry of its term as leader.
fn votes(world: &World<Raft>) -> Option<Block> {
    let vote = |id| world.disk(id).map(|disk| (disk.term, disk.vote));
    let latest = alive(world).map(|(_, node)| node.term()).max()?;
    let voters = |candidate| nodes(world).map(move |id| (id, vote(id) == Some((latest, Some(candidate)))));
    let candidates = alive(world).filter(|(_, node)| node.term() == latest && !matches!(node.role, Role::Follower));
    let (id, node) = candidates.max_by_key(|(id, _)| voters(*id).filter(|(_, has_voted)| *has_voted).count())?;
    let is_established = node.durable.log.entry(node.commit).is_some_and(|entry| entry.term == latest);
    (!is_established)
        .then(|| log_diagram::tally(node_text("raft.diagram.voters", id), voters(id), Some(quorum(world))).into())
}

pub(super) fn message_label(message: &Message) -> Option<Text> {
    let with_term = |key| Text::key(key).with("term", number(message.term()));
    Some(match message {
        Message::RequestVote { .. } => with_term("raft.diagram.request_vote"),
        Message::Vote { granted: true, .. } => Text::key("raft.diagram.granted"),
        Message::Vote { granted: false, .. } => Text::key("raft.diagram.denied"),
        Message::AppendEntries { entries, .. } if entries.is_empty() => Text::key("raft.diagram.heartbeat"),
        Message::AppendEntries { previous, entries, .. } => append_label(previous.index, entries.len()),
        Message::Appended { outcome, .. } => outcome_label(outcome),
        Message::InstallSnapshot { .. } | Message::Installed { .. } => return None,
    })
}

/// Labels an `AppendEntries` request with the indices of its `count` entries.
pub(crate) fn append_label(previous: u32, count: usize) -> Text {
    let (first, last) = (previous as usize + 1, previous as usize + count);
    Text::plain(if count == 1 { format!("AppendEntries({first})") } else { format!("AppendEntries({first}–{last})") })
}

/// Labels the response to an `AppendEntries` request.
pub(crate) fn outcome_label(outcome: &Outcome) -> Text {
    match outcome {
        Outcome::Accepted { matched } => Text::key("raft.diagram.accepted").with("index", number(*matched)),
        Outcome::Rejected { previous, .. } => Text::key("raft.diagram.rejected").with("index", number(*previous)),
        Outcome::Stale => Text::key("raft.diagram.stale"),
    }
}

pub(super) fn violation(world: &World<Raft>, violation: &Violation) -> Option<Alert> {
    let (monitor, log) = (world.monitor(), |id: ProcessId| world.disk(id).map(|disk| &disk.log));
    Some(match (violation.property, &violation.nodes[..]) {
        (properties::ELECTION_SAFETY, &[one, other]) => {
            let term = world.disk(one)?.term.min(world.disk(other)?.term);
            Alert::new(pair_text("raft.diagram.two_leaders", one, other).with("term", number(term)))
        }
        (properties::LEADER_APPEND_ONLY, &[leader]) => entry_alert("raft.diagram.deleted", leader, monitor.deleted.0?),
        (properties::LEADER_COMPLETENESS, &[leader]) => {
            let own = log(leader)?;
            let (index, chain) = monitor.committed_entries().find(|(index, chain)| own.chain(*index) != *chain)?;
            let holders = nodes(world).filter(|id| log(*id).is_some_and(|log| log.chain(index) == chain));
            // The diagram draws an entry as committed only once a leader knows that it is.
            let is_known = index as usize <= monitor.commit_latencies.len();
            let sentence = node_text(if is_known { "raft.diagram.lost" } else { "raft.diagram.lost_early" }, leader);
            Alert::new(sentence.with("index", number(index)).with("term", number(monitor.term_of(index, chain)?)))
                .marking([entry_key(leader, index)])
                .contrasting(holders.map(|id| entry_key(id, index)))
        }
        (properties::LOG_MATCHING, &[one, other]) => {
            let (mine, theirs) = (log(one)?, log(other)?);
            let index = (1..=mine.last_index()).find(|index| mine.chain(*index) != theirs.chain(*index))?;
            entries_alert("raft.diagram.logs_differ", one, other, index)
        }
        (properties::STATE_MACHINE_SAFETY, _) => conflict_alert(&monitor.applied)?,
        (properties::INTEGRITY, _) => {
            let (id, index) = monitor.applied.first_change()?;
            entry_alert("raft.diagram.applied_twice", id, index)
        }
        (properties::VALIDITY, &[id]) => {
            let index = monitor.unrequested.0?;
            let Command::Client { client, serial, .. } = log(id)?.entry(index)?.command else { return None };
            entry_alert("raft.diagram.unrequested", id, index)
                .reworded(|sentence| sentence.with("client", Arg::Process(client)).with("serial", number(serial)))
        }
        (properties::FAITHFUL_SNAPSHOTS, &[id]) => {
            let disk = world.disk(id)?;
            let (index, client) = (1..=disk.log.base).rev().find_map(|index| {
                let Command::Client { client, .. } = disk.log.entry(index)?.command else { return None };
                disk.snapshot.session(client).is_none().then_some((index, client))
            })?;
            entry_alert("raft.diagram.no_session", id, index)
                .reworded(|sentence| sentence.with("client", Arg::Process(client)))
        }
        _ => return None,
    })
}

/// Describes the two entries that were applied at one index.
pub(crate) fn conflict_alert(applied: &AppliedLog) -> Option<Alert> {
    applied_alert(applied, "raft.diagram.applied_differently", "raft.diagram.applied_twice")
}
