//! [`Change`]: one thing that a node has done. It becomes a note in the journal of a run, or a sentence in a report.

use super::record::Position;
use consistory_kernel::{Cx, Fact, MarkKind, ProcessId};
use consistory_protocol_api::blocks::why::node_text;
use consistory_protocol_api::decisions::{Decision, Weight, because};
use consistory_protocol_api::{Names, Render};
use consistory_scene::{Arg, Text};
use consistory_session::words::args::{nested, plain};

/// One thing that a node has done.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Change {
    /// The node has restarted. `last` is the last entry of its log after the restart. It is [`Position::EMPTY_LOG`] if
    /// the log is empty, and `None` if the log is unknown.
    Restarts { term: u32, last: Option<Position> },
    /// The node has lost its connection to this leader.
    LosesLeader(ProcessId),
    /// The node has moved to a later term.
    EntersTerm { term: u32 },
    /// The node has become a pre-candidate.
    AsksPreVotes { term: u32 },
    /// The node has become a candidate.
    Campaigns { term: u32 },
    /// The node has voted for a candidate.
    Votes { term: u32, candidate: ProcessId },
    /// The node no longer has its vote for this candidate.
    ClearsVote { term: u32, candidate: ProcessId },
    /// The node has become the leader.
    Leads { term: u32 },
    /// A leader has entered a later term without an election, and still acts as leader.
    KeepsLeading { term: u32 },
    /// The node has gone back to being a follower.
    StepsDown { term: u32 },
    /// The node has added entries to its log, at the indices `first..=last.index`.
    Stores { first: u32, last: Position, is_leader: bool },
    /// The node has deleted this entry and all later entries.
    Deletes(Position),
    /// The node has committed the entries at the indices `first..=last`.
    Commits { first: u32, last: u32, is_leader: bool },
    /// The node has a new snapshot, which ends with this entry.
    Compacts(Position),
}

impl Change {
    /// Returns the translation key of the sentence that describes the change.
    fn key(self) -> &'static str {
        match self {
            Self::Restarts { last: None, .. } => "reported.restarts",
            // Real entries have a term of at least 1, so term 0 means that the log is empty.
            Self::Restarts { last: Some(Position { term: 0, .. }), .. } => "reported.restarts_empty",
            Self::Restarts { .. } => "reported.restarts_with",
            Self::LosesLeader(_) => "reported.loses_leader",
            Self::EntersTerm { .. } => "reported.enters_term",
            Self::AsksPreVotes { .. } => "reported.asks_pre_votes",
            Self::Campaigns { .. } => "reported.campaigns",
            Self::Votes { .. } => "reported.votes",
            Self::ClearsVote { .. } => "reported.clears_vote",
            Self::Leads { .. } => "reported.leads",
            Self::KeepsLeading { .. } => "reported.keeps_leading",
            Self::StepsDown { .. } => "reported.steps_down",
            Self::Stores { first, last, .. } if first < last.index => "reported.stores_several",
            Self::Stores { is_leader: true, .. } => "reported.appends",
            Self::Stores { .. } => "reported.stores",
            Self::Deletes(_) => "reported.deletes",
            Self::Commits { is_leader: true, .. } => "reported.commits",
            Self::Commits { .. } => "reported.raises_commit",
            Self::Compacts(_) => "reported.compacts",
        }
    }

    /// Returns the numeric arguments of the change's sentence.
    fn numbers(self) -> Vec<(&'static str, u32)> {
        match self {
            Self::Restarts { term, last: Some(last) } => {
                vec![("term", term), ("index", last.index), ("last_term", last.term)]
            }
            Self::Restarts { term, last: None }
            | Self::EntersTerm { term }
            | Self::AsksPreVotes { term }
            | Self::Campaigns { term }
            | Self::Votes { term, .. }
            | Self::ClearsVote { term, .. }
            | Self::Leads { term }
            | Self::KeepsLeading { term }
            | Self::StepsDown { term } => vec![("term", term)],
            Self::Stores { first, last, .. } => vec![("first", first), ("index", last.index), ("term", last.term)],
            Self::Deletes(entry) | Self::Compacts(entry) => vec![("index", entry.index), ("term", entry.term)],
            Self::Commits { last, .. } => vec![("index", last)],
            Self::LosesLeader(_) => Vec::new(),
        }
    }

    fn other_node(self) -> Option<ProcessId> {
        match self {
            Self::Votes { candidate: other, .. }
            | Self::ClearsVote { candidate: other, .. }
            | Self::LosesLeader(other) => Some(other),
            _ => None,
        }
    }

    /// Adds the change to the journal of a run.
    pub(crate) fn note<P: Render>(self, cx: &mut Cx<'_, P>) {
        let mut facts: Vec<_> = self.numbers().into_iter().map(|(name, value)| (name, Fact::count(value))).collect();
        facts.extend(self.other_node().map(|id| ("other", Fact::Process(id))));
        match self {
            Self::Leads { .. } => cx.mark(MarkKind::Leader, self.key(), &facts),
            // In imported logs, these changes are the only sign of a fault, so mark them on the timeline. In a
            // simulated run, the kernel already marks each fault that it injects.
            Self::Restarts { .. } | Self::LosesLeader(_) if P::NARRATION.is_recorded => {
                cx.mark(MarkKind::Fault, self.key(), &facts);
            }
            _ => cx.note(self.key(), &facts),
        }
        because(cx, || self.decision(cx));
    }

    fn decision<P: Render>(self, cx: &Cx<'_, P>) -> Decision {
        let with_weight = |weight| Decision::new(self.text(cx.me()), weight);
        match self {
            Self::Campaigns { .. } => with_weight(Weight::Attempt("raft.step.elections")).on_card(),
            Self::Leads { .. } => with_weight(Weight::Milestone).on_card(),
            Self::Restarts { .. } | Self::StepsDown { .. } => with_weight(Weight::Step).on_card(),
            Self::Stores { first, last, is_leader } => {
                let is_append = is_leader && first == last.index;
                with_weight(if is_append { Weight::Step } else { Weight::Cause }).on_entry(last.index.into())
            }
            Self::EntersTerm { .. }
            | Self::KeepsLeading { .. }
            | Self::Compacts(_)
            | Self::Commits { is_leader: false, .. } => with_weight(Weight::Cause),
            Self::LosesLeader(_)
            | Self::AsksPreVotes { .. }
            | Self::Votes { .. }
            | Self::ClearsVote { .. }
            | Self::Deletes(_)
            | Self::Commits { .. } => with_weight(Weight::Step),
        }
    }

    /// Says what a node has done, without a full stop.
    pub(crate) fn text(self, node: ProcessId) -> Text {
        let mut text = node_text(self.key(), node);
        text.args.extend(self.numbers().into_iter().map(|(name, value)| (name, plain(value))));
        text.args.extend(self.other_node().map(|id| ("other", Arg::Process(id))));
        text
    }
}

/// Replaces the process ids in a text by their names, so that the text can be shown without its run.
pub(crate) fn with_names(mut text: Text, names: Names) -> Text {
    for (_, arg) in &mut text.args {
        match arg {
            Arg::Process(id) => *arg = plain(names.name(*id)),
            Arg::Text(inner) => *arg = nested(with_names(Text::clone(inner), names)),
            _ => {}
        }
    }
    text
}
