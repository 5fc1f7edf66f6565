//! [`Replica`]: the state that one node's records add up to.

use super::change::Change;
use super::log::{Log, LogUpdate};
use super::record::{Continuity, Record, Role, Source, Vote};
use consistory_kernel::{Cx, ProcessId};
use consistory_protocol_api::Render;

#[derive(Clone, Default)]
pub(crate) struct Replica {
    pub(crate) state: State,
    pub(crate) log: Log,
    /// Whether the node has reported anything.
    pub(crate) is_reported: bool,
    /// The index after the last entry that the node has ever committed. A restart does not lower it.
    pub(super) highest_commit_end: u32,
}

/// A node's state besides its log, as far as it is known.
#[derive(Clone, Copy, Default)]
pub(crate) struct State {
    pub(crate) role: Option<Role>,
    pub(crate) term: Option<u32>,
    pub(crate) vote: Option<Vote>,
    /// The index after the last committed entry.
    pub(crate) commit_end: u32,
}

impl State {
    /// Returns the node's term, if the node is a leader.
    pub(crate) fn led_term(self) -> Option<u32> {
        if self.role == Some(Role::Leader) { self.term } else { None }
    }

    /// Returns the candidate that the node has voted for.
    pub(crate) fn candidate(self) -> Option<ProcessId> {
        if let Vote::For(candidate) = self.vote? { Some(candidate) } else { None }
    }

    /// Returns the state after a record of the node `id`.
    pub(crate) fn after(self, id: ProcessId, record: &Record) -> Self {
        // What a record omits is unchanged, but only if it directly follows the previous record.
        let previous = if record.continuity == Continuity::Next { self } else { Self::default() };
        let term = record.term.or(previous.term);
        // A role and a vote last only for their term.
        let previous_in_term = if term == previous.term { previous } else { Self::default() };
        // A leader that steps down may print a line after it has raised its term but before it has changed its role.
        // Such a line has the role of leader and a higher term, but the node has not voted for itself in that term.
        let is_stepping_down = record.source == Source::Printed
            && record.role == Some(Role::Leader)
            && record.vote.is_some_and(|vote| vote != Vote::For(id))
            && self.led_term().zip(term).is_some_and(|(old_term, new_term)| old_term < new_term);
        Self {
            role: if is_stepping_down { Some(Role::Follower) } else { record.role.or(previous_in_term.role) },
            term,
            vote: record.vote.or(previous_in_term.vote),
            commit_end: record.commit_end.unwrap_or(previous.commit_end),
        }
    }
}

/// What a record has changed.
pub(crate) struct Update {
    pub(crate) before: State,
    pub(super) log: LogUpdate,
    pub(super) has_new_snapshot: bool,
    pub(crate) changes: Vec<Change>,
}

impl Replica {
    /// Takes in the next record of the node `id`.
    pub(crate) fn apply(&mut self, id: ProcessId, record: &Record) -> Update {
        let mut log_before_restart = None;
        match record.continuity {
            Continuity::Next => {}
            Continuity::Start => log_before_restart = Some(std::mem::take(&mut self.log)),
            Continuity::Gap => self.log.mark_uncertain(),
            // The record may be older than the previous record, so nothing that is known can be relied on.
            Continuity::Unordered => *self = Self { highest_commit_end: self.highest_commit_end, ..Self::default() },
        }
        let before = self.state;
        self.state = before.after(id, record);
        let new_snapshot = record.snapshot.filter(|snapshot| Some(*snapshot) != self.log.snapshot);
        if let Some(snapshot) = new_snapshot {
            self.log.compact(snapshot);
        }
        let log = record.suffix.as_ref().map(|suffix| self.log.replace(suffix)).unwrap_or_default();
        let mut update = Update { before, log, has_new_snapshot: new_snapshot.is_some(), changes: Vec::new() };
        if let Some(log_before_restart) = log_before_restart {
            update.log.removed = self.log.first_lost(&log_before_restart);
            update.log.restored = self.log.first_restored(&log_before_restart);
            let term = self.state.term.filter(|_| self.is_reported);
            update.changes.extend(term.map(|term| Change::Restarts { term, last: self.log.last() }));
            // If the node starts as a candidate or a leader, report that role. Do not report `EntersTerm`, because the
            // node has only restored its term. Comparing with a state that has the same term but no role achieves both.
            let without_role = State { term: self.state.term, ..State::default() };
            update.changes.extend(self.role_change(without_role));
        } else {
            update.changes = self.changes(id, &update);
        }
        update.changes.extend(record.lost_leader.map(Change::LosesLeader));
        let commit_end = self.state.commit_end.min(self.log.indices().end).max(self.log.snapshot_end());
        self.highest_commit_end = self.highest_commit_end.max(commit_end);
        self.is_reported = true;
        update
    }

    /// Applies a record during a simulated step, and adds the resulting changes to the run's journal.
    pub(crate) fn play<P: Render>(&mut self, cx: &mut Cx<'_, P>, record: &Record) -> Vec<Change> {
        let changes = self.apply(cx.me(), record).changes;
        for change in &changes {
            change.note(cx);
        }
        cx.report_epoch(self.state.term.unwrap_or(0).into());
        changes
    }

    /// Returns the change of the node's role or term since the state `before`, if any.
    fn role_change(&self, before: State) -> Option<Change> {
        let term = self.state.term?;
        let is_new_term = before.term.unwrap_or(0) != term;
        if self.state.role == before.role && !is_new_term {
            return None;
        }
        match self.state.role {
            Some(Role::Leader) => Some(Change::Leads { term }),
            Some(Role::Candidate) => Some(Change::Campaigns { term }),
            Some(Role::PreCandidate) => Some(Change::AsksPreVotes { term }),
            Some(Role::Follower) if before.role == Some(Role::Leader) => Some(Change::StepsDown { term }),
            Some(Role::Follower) | None => is_new_term.then_some(Change::EntersTerm { term }),
        }
    }

    /// Returns the change of the node's vote since the state `before`, if any.
    fn vote_change(&self, id: ProcessId, before: State) -> Option<Change> {
        let term = self.state.term?;
        let earlier_vote = if before.term == Some(term) { before.candidate() } else { None };
        match self.state.vote? {
            Vote::For(candidate) if earlier_vote == Some(candidate) => None,
            // A node's first vote for itself is part of its campaign, which is reported anyway.
            Vote::For(candidate) if earlier_vote.is_none() && candidate == id => None,
            Vote::For(candidate) => Some(Change::Votes { term, candidate }),
            Vote::Nobody => earlier_vote.map(|candidate| Change::ClearsVote { term, candidate }),
        }
    }

    /// Returns the change for the entries that the node has committed since the state `before`, if any.
    fn commit_change(&self, before: State, is_leader: bool) -> Option<Change> {
        // Some programs number their entries from 0, and others from 1.
        let counts_from_one = self.log.reported(0).is_none();
        let first = if counts_from_one && before.commit_end == 0 { 1 } else { before.commit_end };
        let last = (first..self.state.commit_end).next_back()?;
        Some(Change::Commits { first, last, is_leader })
    }

    /// Detects a leader that has entered a later term without an election, and still acts as leader.
    fn kept_leadership(&self, before: State) -> Option<Change> {
        let term = self.state.led_term()?;
        // An elected leader would have voted for itself in the new term.
        let is_unelected = before.led_term()? < term && self.state.vote == Some(Vote::Nobody);
        is_unelected.then_some(Change::KeepsLeading { term })
    }

    fn changes(&self, id: ProcessId, update: &Update) -> Vec<Change> {
        let is_leader = self.state.role == Some(Role::Leader);
        let vote = self.vote_change(id, update.before);
        let mut role = self.role_change(update.before);
        // The sentence about a vote already names the new term.
        if vote.is_some() && matches!(role, Some(Change::EntersTerm { .. })) {
            role = None;
        }
        let snapshot = if update.has_new_snapshot { self.log.snapshot.map(Change::Compacts) } else { None };
        let deletion = update.log.removed.as_ref().map(|removed| Change::Deletes(removed.position()));
        let last_added = update.log.added.clone().next_back().and_then(|index| self.log.position(index));
        let addition = last_added.map(|last| Change::Stores { first: update.log.added.start, last, is_leader });
        let commit = self.commit_change(update.before, is_leader);
        let kept_leadership = self.kept_leadership(update.before);
        [kept_leadership, role, vote, snapshot, deletion, addition, commit].into_iter().flatten().collect()
    }
}
