//! Draws the state that a user's Raft has reported, with the same building blocks as the figure of the built-in Raft.
//!
//! The figure has one row of cells per node, and one cell per log entry. Only a window of indices is shown.

use super::finding::{Defect, Finding};
use super::log::Indexed;
use super::record::{RecordedEntry as ReportedEntry, Role};
use super::replica::Replica;
use consistory_kernel::{ProcessId, World};
use consistory_protocol_api::blocks::cards::{field, or_dash, plain_card};
use consistory_protocol_api::blocks::conflict::{Contradiction, fact};
use consistory_protocol_api::blocks::labels::shortened;
use consistory_protocol_api::blocks::log_diagram::{self, LogSource, entry_key};
use consistory_protocol_api::blocks::log_evidence::{self, COMMITTED, LACKING, entry_fact};
use consistory_protocol_api::blocks::why::node_text;
use consistory_protocol_api::diagram::DiagramContext;
use consistory_protocol_api::{EpochName, Spec, names_of};
use consistory_scene::diagram::{Alert, DrawnEntry, EntryLabel, Logs, Remark, Seats};
use consistory_scene::{Arg, Card, Emphasis, Field, Text, Tone, text};
use consistory_session::words::args::plain;
use std::cmp::Reverse;

pub(crate) const TERM: EpochName = EpochName { word: "raft.term", number: "term" };
/// The lengths to which a command is cut, longest first. A cell shows the longest version that fits.
const LABEL_LENGTHS: [usize; 3] = [12, 6, 3];
/// If any command is longer than this, in bytes, the cells show terms instead of commands.
const COMMAND_BYTES_MAX: usize = 16;
/// The number of log indices that are shown even on a narrow screen.
const SLOTS_MIN: u32 = 5;

/// A protocol whose nodes report Raft's state.
pub(crate) trait Reporting: Spec {
    /// Returns a node's last reported state, also while it is down.
    fn replica(world: &World<Self>, id: ProcessId) -> Option<&Replica>;

    /// Returns the size of a majority, if the voting members are known.
    fn majority(world: &World<Self>) -> Option<usize>;

    /// Returns the run's first violation. In an imported run, the violation is known even before it is played.
    fn finding(world: &World<Self>) -> Option<&Finding>;
}

fn log_source<P: Reporting>() -> LogSource<P> {
    LogSource {
        index_word: "diagram.log.index",
        epoch_word: "diagram.log.term",
        indices: |world, id| {
            match P::replica(world, id).map(|replica| replica.log.indices()) {
                Some(indices) if indices.end > 0 => indices,
                // The node has no log, or its indices are `0..0`. Draw an empty log that starts at index 1.
                _ => 1..1,
            }
        },
        entry: |world, id, index| {
            let replica = P::replica(world, id)?;
            if replica.log.is_compacted(index) {
                return Some(log_diagram::compacted(index));
            }
            Some(cell(index, replica.log.reported(index)?).committed(index < replica.state.commit_end))
        },
    }
}

fn cell(index: u32, entry: &ReportedEntry) -> DrawnEntry {
    let labelled = |label| log_diagram::entry(index, label, entry.term, TERM);
    match entry.label.as_deref() {
        None => {
            // The command is unknown and might be a no-op, so do not draw the entry as a client's request.
            let mut cell = labelled(Some(Text::plain("·")));
            cell.is_requested = false;
            cell
        }
        // An empty command is a no-op.
        Some("") => labelled(None),
        Some(command) => {
            let mut cell = labelled(Some(Text::plain(shortened(command, LABEL_LENGTHS[0]))));
            // For narrow cells, offer shorter labels: first drop the spaces, and then cut off more and more.
            let without_spaces = command.replace(' ', "");
            for length in LABEL_LENGTHS {
                cell = cell.or_shorter(Text::plain(shortened(&without_spaces, length)));
            }
            cell
        }
    }
}

fn replicas<P: Reporting>(world: &World<P>) -> impl Iterator<Item = (ProcessId, &Replica)> {
    (0..world.node_count()).map(ProcessId).filter_map(|id| Some((id, P::replica(world, id)?)))
}

/// Iterates over the running nodes that act as leader, with their terms.
pub(crate) fn leaders<P: Reporting>(world: &World<P>) -> impl Iterator<Item = (ProcessId, u32)> {
    let running = replicas(world).filter(|(id, _)| world.node(*id).is_some());
    running.filter_map(|(id, replica)| Some((id, replica.state.led_term()?)))
}

/// Returns the aligned logs, with each node's vote and the end of the committed entries.
pub(crate) fn logs<P: Reporting>(cx: &DiagramContext<'_, P>) -> Logs {
    let world = cx.world;
    let mut logs = log_source().logs(cx, replicas(world).map(|(id, _)| id));
    logs.focus = focus(cx);
    // If the figure has a focus, each row must hold the entries around that index.
    if let Some(focus) = logs.focus {
        for log in &mut logs.logs {
            let indices_around_focus = focus.saturating_sub(Logs::WINDOW).max(logs.first_index)..focus + Logs::WINDOW;
            let entry_at = log_source().entry;
            log.entries = indices_around_focus.filter_map(|index| entry_at(world, log.id, index)).collect();
        }
    }
    logs.voters = logs.logs.iter().map(|log| log.id).collect();
    // Clients may send to any node, so they are drawn beside all rows, and not next to the node that got the last
    // request.
    logs.last_request = None;
    let longest_log_end = replicas(world).map(|(_, replica)| replica.log.indices().end).max().unwrap_or(0);
    // The window ends at the focus, or else with the longest log. `shown_end` is the first index after the window.
    let shown_end = logs.focus.map_or(longest_log_end, |focus| focus + 1);
    for (_, replica) in replicas(world) {
        for index in shown_end.saturating_sub(Logs::WINDOW)..shown_end {
            let Some(entry) = replica.log.reported(index) else { continue };
            // An entry that a snapshot has replaced is committed, although the node's row no longer shows it.
            // `forgotten` tells the figure about such entries.
            if replica.log.is_compacted(index) {
                logs.forgotten.push(cell(index, entry).committed(true));
            }
            // Test harnesses use long random numbers as commands. Their first digits say less than the entry's term.
            if entry.label.as_ref().is_some_and(|label| label.len() > COMMAND_BYTES_MAX) {
                logs.label = EntryLabel::Epoch;
            }
        }
    }
    // Each row has at most one remark.
    let remarks = |id| Vec::from_iter(log_end_remark(world, id, shown_end).or_else(|| vote_remark(world, id)));
    log_diagram::annotate(&mut logs, |_, log| vote_seats(world, log.id), remarks);
    // An entry is committed once any node has said so, as for the monitor. The latest leader may not know that yet, or
    // a bug may have made it lose the entry. Each side of a partition shows the first boundary of one of its nodes.
    let mut commit_ends: Vec<_> = replicas(world).map(|(id, replica)| (id, replica.highest_commit_end)).collect();
    commit_ends.sort_by_key(|(_, end)| Reverse(*end));
    let boundary = |(id, end): (ProcessId, u32)| Some(log_diagram::commit_boundary(id, end.checked_sub(1)?));
    logs.boundaries = commit_ends.into_iter().filter_map(boundary).collect();
    logs
}

/// Returns the index that must stay in view, or `None` to show the end of the longest log.
///
/// At the time of a violation, this is the index of the violation's entry. Otherwise, if a stale log is at least two
/// entries longer than the latest leader's, it is the end of the leader's log.
fn focus<P: Reporting>(cx: &DiagramContext<'_, P>) -> Option<u32> {
    let world = cx.world;
    let is_at_violation = cx.violation().is_some_and(|violation| violation.time == world.time());
    if is_at_violation && let Some(entry) = P::finding(world).and_then(Finding::entry) {
        return Some(entry.index);
    }
    let (leader, _) = leaders(world).max_by_key(|(_, term)| *term)?;
    let leader_log_end = P::replica(world, leader)?.log.indices().end;
    let has_much_longer_log = replicas(world).any(|(_, other)| other.log.indices().end >= leader_log_end + 2);
    has_much_longer_log.then_some(leader_log_end)
}

/// Returns a candidate's tally of votes. The tally has one placeholder (a seat) for each vote that the candidate needs.
/// A vote fills a seat as soon as it is cast, even before it has arrived.
fn vote_seats<P: Reporting>(world: &World<P>, id: ProcessId) -> Option<Seats> {
    let state = P::replica(world, id)?.state;
    let is_running = world.node(id).is_some();
    if !is_running || state.role != Some(Role::Candidate) || state.vote.is_none() {
        return None;
    }
    let term = state.term?;
    let voters =
        replicas(world).filter(|(_, other)| other.state.term == Some(term) && other.state.candidate() == Some(id));
    let label = Text::key("raft.diagram.votes");
    Some(log_diagram::seats(id, voters.map(|(id, _)| id), P::majority(world)?, Tone::nth(term.into()), label))
}

/// Returns a remark with a log's last index, if the last entry may be outside the visible window of indices.
/// `shown_end` is the index after the window. The window's width depends on the screen, but is at least `SLOTS_MIN`.
fn log_end_remark<P: Reporting>(world: &World<P>, id: ProcessId, shown_end: u32) -> Option<Remark> {
    let last = P::replica(world, id)?.log.indices().next_back()?;
    // The window never ends before the index `SLOTS_MIN`, even if all logs are shorter.
    let window_end = shown_end.max(SLOTS_MIN + 1);
    let is_right_of_window = last >= window_end;
    // On a narrow screen, only the `SLOTS_MIN` indices before `shown_end` are visible.
    let may_be_left_of_window = last + SLOTS_MIN < shown_end;
    let is_hidden = is_right_of_window || may_be_left_of_window;
    is_hidden.then(|| Remark::new(text!("reported.log_end", index = plain(last)), Tone::Neutral))
}

/// Returns a remark that names the candidate for which a node has voted. A vote for itself gets no remark.
fn vote_remark<P: Reporting>(world: &World<P>, id: ProcessId) -> Option<Remark> {
    let candidate = P::replica(world, id)?.state.candidate().filter(|candidate| *candidate != id)?;
    Some(log_diagram::detail(node_text("raft.diagram.voted", candidate)))
}

pub(crate) fn card<P: Spec>(world: &World<P>, id: ProcessId, replica: &Replica) -> Card {
    let emphasis = match replica.state.role {
        Some(Role::Leader) => Emphasis::Strong,
        Some(Role::Candidate | Role::PreCandidate) => Emphasis::Tentative,
        Some(Role::Follower) | None => Emphasis::Plain,
    };
    let card = plain_card(world, id, replica.state.role.map_or("program.role.node", Role::key), emphasis);
    let Some(term) = replica.state.term else { return card };
    Card { badge: TERM.of(term.into()), tone: Tone::nth(term.into()), ..card }
}

/// Returns a node's state for the inspector.
pub(crate) fn fields<P: Spec>(world: &World<P>, replica: &Replica) -> Vec<Field> {
    let state = replica.state;
    vec![
        field("raft.field.term", or_dash(state.term)),
        field("raft.field.voted_for", or_dash(state.candidate().map(|id| names_of(world).name(id)))),
        field("raft.field.last", or_dash(replica.log.last().map(|last| format!("({}, {})", last.index, last.term)))),
        field("raft.field.commit", or_dash(state.commit_end.checked_sub(1))),
    ]
}

/// Marks the entries of a finding, and shows the two facts that conflict.
pub(crate) fn alert<P: Reporting>(world: &World<P>, finding: &Finding) -> Alert {
    let node = finding.node;
    let Some(position) = finding.entry() else { return election_alert(finding) };
    let index = position.index;
    // The other nodes that have the finding's entry.
    let holders = replicas(world).filter(|(id, other)| *id != node && other.log.position(index) == Some(position));
    let alert =
        log_source::<P>().alert(finding.detail(), node, index).contrasting(holders.map(|(id, _)| entry_key(id, index)));
    let reported_fact = |heading, reported: &Indexed| entry_fact(heading, &cell(reported.index, &reported.entry));
    let actual = log_source().fact(world, node, index);
    match &finding.defect {
        Defect::LeaderLacks { commit, .. }
        | Defect::DeletesCommitted(commit)
        | Defect::CommitsAnother { commit, .. } => {
            alert.between(LACKING, reported_fact(COMMITTED, &commit.entry), actual)
        }
        Defect::LeaderDeletes(entry) | Defect::LosesEntry(entry) => {
            alert.between(LACKING, reported_fact("raft.conflict.had", entry), actual)
        }
        Defect::LogsDiffer { other, own, theirs, .. } => alert.marking([entry_key(*other, index)]).between(
            "conflict.log.differing",
            reported_fact("conflict.log.at", theirs).at(*other),
            reported_fact("conflict.log.at", own).at(node),
        ),
        Defect::VoteForStaleLog { candidate, .. } => alert.marking([entry_key(*candidate, index)]),
        _ => alert,
    }
}

/// Returns the alert for a finding that is not about a log entry.
fn election_alert(finding: &Finding) -> Alert {
    let sentence = finding.detail();
    match finding.defect {
        Defect::SecondLeader { first } => {
            // `two_leaders` builds the built-in Raft's alert, with a sentence of its own. `reworded` replaces that
            // sentence by the finding's sentence.
            log_evidence::two_leaders(sentence.key, [first, finding.node], TERM.of(finding.term.into()))
                .reworded(|_| sentence)
        }
        Defect::SecondVote { first, second } => Alert::new(sentence).between(
            "reported.conflict.votes",
            fact("reported.conflict.first", Arg::Process(first)),
            fact("reported.conflict.second", Arg::Process(second)),
        ),
        _ => Alert::new(sentence),
    }
}
