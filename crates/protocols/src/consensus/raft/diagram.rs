//! Raft's diagram: the aligned logs of the paper's Figure 6, the labels of messages, and the evidence of violations.

use super::message::{Message, Outcome};
use super::{Raft, properties};
use crate::api::spec::Render;
use crate::blocks::log_diagram::{self, entry_key, extra_column};
use crate::blocks::replicated_log::leader;
use crate::blocks::why::number;
use consistory_kernel::{ProcessId, Violation, World};
use consistory_scene::diagram::{Alert, Diagram};
use consistory_scene::{Arg, Text, Tone};

pub(super) fn diagram(world: &World<Raft>) -> Option<Diagram> {
    let (matrix, leader) = (Raft::matrix(world)?, leader(world));
    let highlighted = leader.map(|(id, node)| (id, Tone::epoch(node.term().into())));
    let columns = [extra_column(&matrix, 0, "raft.diagram.next"), extra_column(&matrix, 1, "raft.diagram.match")];
    let table = log_diagram::table(&matrix, &columns, highlighted, log_diagram::epoch_label);
    let quorum = usize::from(world.node_count() / 2 + 1);
    let note =
        leader.and_then(|(id, node)| log_diagram::commit_note(&matrix, &matrix.rows[id.index()], node.commit, quorum));
    let note = note.unwrap_or_else(|| Text::key("raft.diagram.no_leader").with("quorum", number(quorum)));
    Some(log_diagram::diagram(world, table, "raft.diagram.key", None).note(note))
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
    let log = |id: ProcessId| world.disk(id).map(|disk| &disk.log);
    let about = |key, one, other| Text::key(key).with("node", Arg::Process(one)).with("other", Arg::Process(other));
    let (sentence, entries) = match (violation.property, &violation.nodes[..]) {
        (properties::ELECTION_SAFETY, &[one, other]) => {
            let term = world.disk(one)?.term.min(world.disk(other)?.term);
            (about("raft.diagram.two_leaders", one, other).with("term", number(term)), Vec::new())
        }
        (properties::LEADER_COMPLETENESS, &[leader]) => {
            let own = log(leader)?;
            let (index, chain) =
                world.monitor().committed_entries().find(|(index, chain)| own.chain(*index) != *chain)?;
            let has_it = |id: &ProcessId| log(*id).is_some_and(|log| log.chain(index) == chain);
            let holders: Vec<ProcessId> = crate::blocks::why::nodes(world).filter(has_it).collect();
            let sentence =
                Text::key("raft.diagram.lost").with("node", Arg::Process(leader)).with("index", number(index));
            (sentence, holders.into_iter().chain([leader]).map(|id| entry_key(id, index)).collect())
        }
        (properties::LOG_MATCHING | properties::STATE_MACHINE_SAFETY, &[one, other]) => {
            let (mine, theirs) = (log(one)?, log(other)?);
            let index = (1..=mine.last_index()).find(|index| mine.chain(*index) != theirs.chain(*index))?;
            let is_applied = violation.property == properties::STATE_MACHINE_SAFETY;
            let key = if is_applied { "raft.diagram.applied_differently" } else { "raft.diagram.logs_differ" };
            (about(key, one, other).with("index", number(index)), vec![entry_key(one, index), entry_key(other, index)])
        }
        _ => return None,
    };
    Some(Alert::new(sentence).marking(entries))
}
