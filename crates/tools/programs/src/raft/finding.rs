//! [`Finding`]: a violation of one of Raft's rules. This module also describes a violation to the user, and selects the
//! changes of state that have led to the violation.

use super::change::Change;
use super::log::Indexed;
use super::record::Position;
use super::rule::Rule;
use consistory_kernel::ProcessId;
use consistory_protocol_api::blocks::labels::shortened;
use consistory_protocol_api::blocks::why::node_text;
use consistory_scene::{Arg, Text, text};
use consistory_session::words::args::{list, nested, plain};

/// A description quotes at most this many characters of an entry's command.
const COMMAND_MAX: usize = 40;
/// The maximum number of changes that are listed as leading up to a violation.
const LEAD_UP_MAX: usize = 14;

/// A violation of one of Raft's rules.
#[derive(Clone, Debug)]
pub(crate) struct Finding {
    /// The node that is at fault.
    pub(crate) node: ProcessId,
    /// The term of the node at fault.
    pub(super) term: u32,
    pub(super) defect: Defect,
}

/// The first report that an entry is committed.
#[derive(Clone, Debug)]
pub(super) struct Commit {
    pub(super) entry: Indexed,
    pub(super) by: ProcessId,
    /// The term of the node that has reported the commit. The entry was committed in this term or earlier.
    pub(super) term: u32,
}

/// What the node at fault has done wrong. A field named `own` is an entry of that node's log, and `theirs` is an entry
/// of the other node's log. A field named `before` is the term that the node had before.
#[derive(Clone, Debug)]
pub(super) enum Defect {
    /// The node leads a term that another node already leads.
    SecondLeader { first: ProcessId },
    /// The node has voted for two candidates in one term.
    SecondVote { first: ProcessId, second: ProcessId },
    /// The node's term has decreased without a restart.
    LowerTerm { before: u32 },
    /// The node leads, although only a minority can have voted for it.
    TooFewVotes { voters: Vec<ProcessId>, needed: usize },
    /// The node has voted for a candidate whose log is less up to date.
    VoteForStaleLog { candidate: ProcessId, own: Position, theirs: Position },
    /// The leader has deleted an entry during its term.
    LeaderDeletes(Indexed),
    /// Two logs both have the entry at `shared`, so they should be equal up to that entry. But `own` and `theirs`
    /// differ, whose index is `shared.index` or `shared.index - 1`.
    LogsDiffer { other: ProcessId, shared: Position, own: Indexed, theirs: Indexed },
    /// The leader lacks a committed entry. `voter` stores the entry, and has still voted for the leader.
    LeaderLacks { commit: Commit, voter: Option<ProcessId> },
    /// The node has committed `own` at an index at which a different entry was already committed.
    CommitsAnother { own: Indexed, commit: Commit },
    /// The node has committed an entry that only a minority stores.
    CommitsMinority { entry: Indexed, holders: Vec<ProcessId>, needed: usize },
    /// The leader has committed an entry of an earlier term merely because a majority stores it.
    CommitsOldTerm(Indexed),
    /// The node has deleted a committed entry.
    DeletesCommitted(Commit),
    /// The node has restarted in a lower term.
    LosesTerm { before: u32 },
    /// The node has restarted without its vote.
    LosesVote { candidate: ProcessId },
    /// The node has restarted without an entry that it had persisted.
    LosesEntry(Indexed),
    /// A restart has brought back an entry that the node had deleted.
    RestoresEntry(Indexed),
}

impl Finding {
    pub(crate) fn rule(&self) -> Rule {
        match self.defect {
            Defect::SecondLeader { .. } => Rule::ElectionSafety,
            Defect::SecondVote { .. } => Rule::OneVote,
            Defect::LowerTerm { .. } => Rule::MonotonicTerms,
            Defect::TooFewVotes { .. } => Rule::MajorityVote,
            Defect::VoteForStaleLog { .. } => Rule::ElectionRestriction,
            Defect::LeaderDeletes(_) => Rule::LeaderAppendOnly,
            Defect::LogsDiffer { .. } => Rule::LogMatching,
            Defect::LeaderLacks { .. } => Rule::LeaderCompleteness,
            Defect::CommitsAnother { .. } => Rule::StateMachineSafety,
            Defect::CommitsMinority { .. } => Rule::MajorityCommit,
            Defect::CommitsOldTerm(_) => Rule::OwnTermCommit,
            Defect::DeletesCommitted(_) => Rule::DurableCommit,
            Defect::LosesTerm { .. } | Defect::LosesVote { .. } | Defect::LosesEntry(_) | Defect::RestoresEntry(_) => {
                Rule::Persistence
            }
        }
    }

    /// Returns the node at fault, and the one that it conflicts with.
    pub(crate) fn nodes(&self) -> Vec<ProcessId> {
        let other = match self.defect {
            Defect::SecondLeader { first: other }
            | Defect::VoteForStaleLog { candidate: other, .. }
            | Defect::LogsDiffer { other, .. }
            | Defect::CommitsAnother { commit: Commit { by: other, .. }, .. } => Some(other),
            _ => None,
        };
        std::iter::once(self.node).chain(other.filter(|other| *other != self.node)).collect()
    }

    /// Returns whether the node has fallen back to an initial term, 0 or 1. The finding may then be a false alarm,
    /// because the next test in the same file may have started a new cluster.
    pub(crate) fn may_be_new_cluster(&self) -> bool {
        matches!(self.defect, Defect::LosesTerm { .. } | Defect::LowerTerm { .. }) && self.term <= 1
    }

    /// Returns the log entry that the finding is about, if any.
    pub(super) fn entry(&self) -> Option<Position> {
        match &self.defect {
            Defect::VoteForStaleLog { own, .. } => Some(*own),
            Defect::LeaderDeletes(entry)
            | Defect::LogsDiffer { own: entry, .. }
            | Defect::LeaderLacks { commit: Commit { entry, .. }, .. }
            | Defect::CommitsAnother { own: entry, .. }
            | Defect::CommitsMinority { entry, .. }
            | Defect::CommitsOldTerm(entry)
            | Defect::DeletesCommitted(Commit { entry, .. })
            | Defect::LosesEntry(entry)
            | Defect::RestoresEntry(entry) => Some(entry.position()),
            _ => None,
        }
    }

    /// Names the rule, and says what has happened.
    pub(crate) fn text(&self) -> Text {
        let rule = Arg::Word(self.rule().property().name);
        text!("reported.violated", rule, detail = self.detail())
    }

    /// Says what has happened.
    pub(super) fn detail(&self) -> Text {
        let sentence = |key| node_text(key, self.node).with("term", plain(self.term));
        let with_other = |key, other: &ProcessId| sentence(key).with("other", Arg::Process(*other));
        let with_entry = |key, entry| sentence(key).with("entry", entry_name(entry));
        let with_commit = |key, commit: &Commit| with_other(key, &commit.by).with("entry", entry_name(&commit.entry));
        match &self.defect {
            Defect::SecondLeader { first } => with_other("reported.defect.second_leader", first),
            Defect::SecondVote { first, second } => {
                with_other("reported.defect.second_vote", first).with("second", Arg::Process(*second))
            }
            Defect::LowerTerm { before } => sentence("reported.defect.lower_term").with("before", plain(before)),
            Defect::TooFewVotes { voters, needed } => {
                sentence("reported.defect.few_votes").with("nodes", node_list(voters)).with("needed", plain(needed))
            }
            Defect::VoteForStaleLog { candidate, own, theirs } => {
                let is_empty = theirs.term == Position::EMPTY_LOG.term;
                let key = if is_empty { "reported.defect.empty_log" } else { "reported.defect.stale_log" };
                let [own, theirs] = [own, theirs].map(|position| entry_name(&Indexed::from(*position)));
                with_other(key, candidate).with("own", own).with("entry", theirs)
            }
            Defect::LeaderDeletes(entry) => with_entry("reported.defect.leader_deletes", entry),
            Defect::LogsDiffer { other, shared, own, theirs } => {
                let key =
                    if shared.index == own.index { "reported.defect.commands" } else { "reported.defect.prefixes" };
                let text = with_other(key, other).with("shared", entry_name(&Indexed::from(*shared)));
                text.with("own", entry_name(own)).with("entry", entry_name(theirs))
            }
            Defect::LeaderLacks { commit, voter: None } => with_commit("reported.defect.leader_lacks", commit),
            Defect::LeaderLacks { commit, voter: Some(voter) } => {
                with_commit("reported.defect.voter_had", commit).with("voter", Arg::Process(*voter))
            }
            Defect::CommitsAnother { own, commit } => {
                with_commit("reported.defect.commits_another", commit).with("own", entry_name(own))
            }
            Defect::CommitsMinority { entry, holders, needed } => with_entry("reported.defect.minority", entry)
                .with("nodes", node_list(holders))
                .with("needed", plain(needed)),
            Defect::CommitsOldTerm(entry) => with_entry("reported.defect.old_term", entry),
            Defect::DeletesCommitted(commit) => with_commit("reported.defect.deletes_committed", commit),
            Defect::LosesTerm { before } => sentence("reported.defect.loses_term").with("before", plain(before)),
            Defect::LosesVote { candidate } => with_other("reported.defect.loses_vote", candidate),
            Defect::LosesEntry(entry) => with_entry("reported.defect.loses_entry", entry),
            Defect::RestoresEntry(entry) => with_entry("reported.defect.restores_entry", entry),
        }
    }

    /// Selects the latest changes that have led to the finding, each with its step. `steps` has the node and the changes
    /// of each step of the run. The last step has revealed the violation, so all its changes are relevant.
    pub(crate) fn lead_up<T: Copy>(
        &self,
        steps: impl Iterator<Item = (T, ProcessId, Vec<Change>)>,
    ) -> Vec<(T, Change)> {
        let mut steps = steps.peekable();
        let mut latest = Vec::new();
        while let Some((step, node, mut changes)) = steps.next() {
            if steps.peek().is_some() {
                changes.retain(|change| self.concerns(node, *change));
            }
            latest.extend(changes.into_iter().map(|change| (step, change)));
            latest.drain(..latest.len().saturating_sub(LEAD_UP_MAX));
        }
        latest
    }

    /// Returns whether a node's change helps to understand the finding.
    fn concerns(&self, node: ProcessId, change: Change) -> bool {
        let entry = self.entry();
        let includes_entry = |first, last| entry.is_some_and(|entry| (first..=last).contains(&entry.index));
        let is_involved = || self.nodes().contains(&node);
        // A finding without an entry is about terms or votes.
        let is_about_election =
            entry.is_none() || matches!(self.rule(), Rule::LeaderCompleteness | Rule::ElectionRestriction);
        let term_at_issue = match self.defect {
            Defect::LowerTerm { before } | Defect::LosesTerm { before } => before,
            _ => self.term,
        };
        match change {
            Change::Restarts { term, last } => {
                let Some(entry) = entry else { return term == term_at_issue };
                let has_lost_log = last == Some(Position::EMPTY_LOG);
                has_lost_log || (is_involved() && term >= entry.term)
            }
            Change::Leads { term } => term == term_at_issue || entry.is_some_and(|entry| entry.term == term),
            Change::Campaigns { term } | Change::Votes { term, .. } | Change::ClearsVote { term, .. } => {
                is_about_election && term == term_at_issue
            }
            Change::EntersTerm { term } | Change::KeepsLeading { term } | Change::StepsDown { term } => {
                term == term_at_issue && is_involved()
            }
            Change::Stores { first, last: last_entry, .. } => includes_entry(first, last_entry.index),
            // A deletion removes `deleted` and all later entries. If `deleted` is an earlier entry of the same term,
            // the finding's entry may have been among the later ones.
            Change::Deletes(deleted) => entry.is_some_and(|entry| {
                let is_earlier_in_same_term = deleted.index < entry.index && deleted.term == entry.term;
                deleted.index == entry.index || is_earlier_in_same_term
            }),
            Change::Commits { first, last, is_leader } => includes_entry(first, last) && (is_leader || is_involved()),
            Change::AsksPreVotes { .. } | Change::Compacts(_) | Change::LosesLeader(_) => false,
        }
    }
}

fn entry_name(Indexed { index, entry }: &Indexed) -> Arg {
    let text = match entry.label.as_deref() {
        None | Some("") => Text::key("reported.entry"),
        Some(command) => text!("reported.entry_with", command = plain(shortened(command, COMMAND_MAX))),
    };
    nested(text.with("index", plain(index)).with("term", plain(entry.term)))
}

/// Lists the names of nodes. An empty list becomes the word for nobody.
pub(crate) fn node_list(nodes: &[ProcessId]) -> Arg {
    // The text with the key `plain` consists only of its argument.
    let names = nodes.iter().map(|id| text!("plain", text = *id));
    list(names).map_or(Arg::Word("reported.nobody"), nested)
}
