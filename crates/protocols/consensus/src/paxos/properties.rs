//! The protocol's properties, checked after every step against what the acceptors have promised and accepted.
//!
//! A value is chosen once a quorum of acceptors has accepted it in the same ballot, whether or not any node knows
//! ("Paxos Made Simple", §2.2). The monitor sees this immediately, and the view reads it from here.
//!
//! A step's write is known to be durable only once the node takes another step or another node hears of it: a crash
//! during the write undoes it, along with the step's messages. Until then a value may count as chosen, but no violation
//! is based on it.

use super::Paxos;
use super::message::Vote;
use super::node::{MonitorEvent, Node};
use super::proposer::Phase;
use crate::ballot::Ballot;
use crate::single_value;
use crate::single_value::{Consensus, DecisionStatus, Proposal};
use consistory_kernel::{Chunks, Map, MonitorReport, NodeSet, Observation, Observer, ProcessId, Time};
use consistory_protocol_api::properties;
use consistory_scene::Severity;

/// Quorums configured not to intersect are expected to choose two values.
const UNLESS_DISJOINT: Option<&str> = Some("paxos.beyond.quorums");

properties! { "paxos.property." {
    /// At most one value is chosen, and no two nodes learn different ones; see
    /// [`crate::single_value::agreement`].
    AGREEMENT = (single_value::agreement(UNLESS_DISJOINT));
    /// See [`crate::single_value::validity`].
    VALIDITY = (single_value::validity(None));
    /// See [`crate::single_value::integrity`].
    INTEGRITY = (single_value::integrity(UNLESS_DISJOINT));
    /// No acceptor accepts a ballot below one that it has promised (P1a).
    PROMISE_KEPT = always "promise-kept" from "Lamport 2001, P1a";
    /// No proposal with a ballot higher than the chosen one is issued with a different value (P2b).
    CHOSEN_IS_KEPT = always "chosen-is-kept" from "Lamport 2001, P2b", unless(UNLESS_DISJOINT);
    /// No ballot has two values: different proposals have different numbers (§2.2).
    UNIQUE_BALLOTS = always "unique-ballots" from "Lamport 2001, §2.2";
    /// A node learns only a value that is actually chosen (§2.3).
    LEARNED_WAS_CHOSEN = always "learned-was-chosen" from "Lamport 2001, §2.3";
    /// A value is chosen.
    CHOSEN = sometimes "chosen" from "Lamport 2001, §2.2";
    /// An acceptor rejects a proposal because it has since promised a higher ballot (§2.4).
    DUEL = sometimes "duel" from "Lamport 2001, §2.4", harmful(Severity::Setback);
    /// A proposer adopts a value from another ballot (P2c).
    VALUE_ADOPTED = sometimes "value-adopted" from "Lamport 2001, P2c";
    /// A proposer receives a `Nack` for its ballot.
    NACK = sometimes "nack" from "Lamport 2001, §2.2";
    /// See [`crate::single_value::termination`].
    TERMINATION = (single_value::termination(None));
} }

/// Maximum number of ballots tracked. The highest are kept, since an acceptor that has moved on accepts no lower one.
const BALLOTS_MAX: usize = 64;

/// Checks the properties during a run, and collects the metrics.
#[derive(Clone, Debug, Default, Hash)]
pub(crate) struct Monitor {
    /// The value that each node has learned.
    pub consensus: Consensus,
    /// The value that was chosen first.
    pub chosen: Option<Chosen>,
    /// Number of ballots started.
    pub ballots: u64,
    /// For each request that waited, the message delays until its proposer learned the chosen value.
    pub delays: Chunks<u64>,
    states: Vec<NodeState>,
    tallies: Map<Ballot, Tally>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(crate) struct Chosen {
    /// The ballot in which it was chosen.
    pub ballot: Ballot,
    pub value: Proposal,
    /// When it was chosen, in microseconds.
    pub at: Time,
    /// Whether a crash can no longer undo the choice.
    is_durable: bool,
}

/// A node's state after its last step.
#[derive(Clone, Copy, Debug, Default, Hash)]
struct NodeState {
    is_up: bool,
    /// The highest promise known to be durable, across all restarts.
    promised: Ballot,
    /// A promise that the last step may still be writing.
    pending_promise: Option<Ballot>,
    /// The last accepted proposal.
    accepted: Option<Vote>,
    /// The proposer's current ballot.
    attempt: Option<Ballot>,
}

/// The acceptances of one ballot.
#[derive(Clone, Copy, Debug, Hash)]
struct Tally {
    value: Proposal,
    /// Whether the proposer has certainly issued the proposal.
    is_issued: bool,
    /// The acceptors whose acceptance is known to be durable.
    confirmed: NodeSet,
    /// The acceptors that accepted in their last step, and may still be writing.
    unconfirmed: NodeSet,
}

impl Tally {
    /// Returns whether the proposal was issued, which any acceptance implies.
    fn is_proposed(&self) -> bool {
        self.is_issued || self.count() > 0
    }

    fn count(&self) -> u16 {
        (self.confirmed | self.unconfirmed).count()
    }
}

impl Observer<Paxos> for Monitor {
    /// Checks the node that has just taken a step.
    fn observe(&mut self, world: &Observation<'_, Paxos>, report: &mut MonitorReport) {
        self.states.resize(world.nodes.len(), NodeState::default());
        let me = world.changed;
        let now = world.time;
        let Some(node) = world.node() else {
            // The last step's write may or may not be lost; the disk will show which on restart.
            let state = &mut self.states[me.index()];
            *state = NodeState { is_up: false, pending_promise: None, attempt: None, ..*state };
            self.consensus.observe(me, None, now, report);
            return;
        };
        self.on_events(node, now, report);
        let has_written = node.did.contains(&MonitorEvent::Wrote);
        self.on_last_step(me, node, now, report);
        self.on_attempt(me, node, report);
        self.on_accepted(me, node, has_written, now, report);
        self.on_reported_accepts(me, node, now, report);
        let decided = node.learner.decided;
        let status = DecisionStatus { decided: decided.map(|value| value.value), has_written };
        self.consensus.observe(me, Some(status), now, report);
        if let Some(value) = decided {
            report.check(LEARNED_WAS_CHOSEN, self.was_chosen(value, node), &[me]);
        }
    }
}

impl Monitor {
    /// Records the step's events in the metrics and reachability properties.
    fn on_events(&mut self, node: &Node, now: Time, report: &mut MonitorReport) {
        for event in &node.did {
            match event {
                MonitorEvent::Wrote => {}
                MonitorEvent::Heard(proposal) => self.consensus.propose(proposal.value, now),
                MonitorEvent::Began => self.ballots += 1,
                MonitorEvent::Adopted => report.reach(VALUE_ADOPTED),
                MonitorEvent::Preempted => report.reach(DUEL),
                MonitorEvent::Nacked => report.reach(NACK),
                MonitorEvent::Answered(delays) => self.delays.push(u64::from(*delays)),
            }
        }
    }

    /// Marks the writes of the node's previous step as durable. After a restart, only those that are on its disk count.
    fn on_last_step(&mut self, me: ProcessId, node: &Node, now: Time, report: &mut MonitorReport) {
        let has_restarted = !self.states[me.index()].is_up;
        let on_disk = node.durable.accepted.map(|vote| vote.ballot);
        let states = &mut self.states[me.index()];
        let pending_promise = states.pending_promise.take().unwrap_or(Ballot::NONE);
        states.promised = states.promised.max(pending_promise);
        let mut newly_durable = Vec::new();
        for (ballot, tally) in self.tallies.iter_mut().filter(|(_, tally)| tally.unconfirmed.contains(me)) {
            tally.unconfirmed.remove(me);
            if !has_restarted || on_disk == Some(*ballot) {
                tally.confirmed.insert(me);
                newly_durable.push(*ballot);
            }
        }
        if has_restarted {
            self.tallies.retain(|_, tally| tally.is_issued || !(tally.confirmed | tally.unconfirmed).is_empty());
            let quorum = node.quorums.phase2;
            let is_undone = |chosen: &Chosen| {
                let count = self.tallies.get(&chosen.ballot).map_or(0, Tally::count);
                !chosen.is_durable && count < quorum
            };
            self.chosen = self.chosen.filter(|chosen| !is_undone(chosen));
        }
        for ballot in newly_durable {
            self.on_durable(ballot, node, now, report);
        }
    }

    /// Checks Unique Ballots and P2b for a proposer in phase 2. A ballot that was started before this step is durable.
    fn on_attempt(&mut self, me: ProcessId, node: &Node, report: &mut MonitorReport) {
        let attempt = node.proposer.attempt;
        let states = &mut self.states[me.index()];
        let before = core::mem::replace(&mut states.attempt, attempt.map(|attempt| attempt.ballot));
        let Some(attempt) = attempt.filter(|attempt| before == Some(attempt.ballot)) else { return };
        let Phase::Accept { value, .. } = attempt.phase else { return };
        self.check_unique_ballot(attempt.ballot, value, me, report);
        self.check_chosen_is_kept(attempt.ballot, value, me, report);
        self.tally(attempt.ballot, value).is_issued = true;
    }

    /// Checks that a proposal has the value with which its ballot was first seen.
    fn check_unique_ballot(&self, ballot: Ballot, value: Proposal, proposer: ProcessId, report: &mut MonitorReport) {
        if let Some(tally) = self.tallies.get(&ballot) {
            report.check(UNIQUE_BALLOTS, tally.value == value, &[proposer]);
        }
    }

    /// Checks P2b: a proposal has the value that was durably chosen in a lower ballot, if any.
    fn check_chosen_is_kept(&self, ballot: Ballot, value: Proposal, proposer: ProcessId, report: &mut MonitorReport) {
        if let Some(chosen) = self.chosen.filter(|chosen| chosen.is_durable && chosen.ballot < ballot) {
            report.check(CHOSEN_IS_KEPT, value == chosen.value, &[proposer]);
        }
    }

    /// Checks Promise Kept, P2b and Unique Ballots for a proposal that the node has just accepted.
    fn on_accepted(&mut self, me: ProcessId, node: &Node, has_written: bool, now: Time, report: &mut MonitorReport) {
        let states = &mut self.states[me.index()];
        let was_up = core::mem::replace(&mut states.is_up, true);
        let before = core::mem::replace(&mut states.accepted, node.durable.accepted);
        let floor = states.promised;
        if has_written && was_up {
            states.pending_promise = Some(node.durable.promised);
        } else {
            states.promised = floor.max(node.durable.promised);
        }
        let Some(vote) = node.durable.accepted.filter(|vote| before != Some(*vote) && was_up) else { return };
        if floor > Ballot::NONE {
            report.check(PROMISE_KEPT, vote.ballot >= floor, &[me]);
        }
        self.check_chosen_is_kept(vote.ballot, vote.value, vote.ballot.proposer, report);
        self.check_unique_ballot(vote.ballot, vote.value, vote.ballot.proposer, report);
        let tally = self.tally(vote.ballot, vote.value);
        tally.unconfirmed.insert(me);
        if tally.count() >= node.quorums.phase2 && self.chosen.is_none() {
            self.chosen = Some(Chosen { ballot: vote.ballot, value: vote.value, at: now, is_durable: false });
            report.reach(CHOSEN);
        }
    }

    /// Marks as durable the acceptances that this node has heard of, since acceptors send only after persisting.
    fn on_reported_accepts(&mut self, me: ProcessId, node: &Node, now: Time, report: &mut MonitorReport) {
        for (ballot, (_, acceptors)) in &node.learner.heard {
            let reported = acceptors.without(me);
            let Some(tally) = self.tallies.get_mut(ballot).filter(|tally| !(tally.unconfirmed & reported).is_empty())
            else {
                continue;
            };
            tally.confirmed |= tally.unconfirmed & reported;
            tally.unconfirmed = tally.unconfirmed - reported;
            self.on_durable(*ballot, node, now, report);
        }
    }

    /// Checks Agreement, Validity and P2b for a ballot that has gained a durable acceptance.
    fn on_durable(&mut self, ballot: Ballot, node: &Node, now: Time, report: &mut MonitorReport) {
        let Some(tally) = self.tallies.get(&ballot).copied() else { return };
        if tally.confirmed.count() < node.quorums.phase2 {
            return;
        }
        let acceptors: Vec<ProcessId> = tally.confirmed.nodes().collect();
        let other = self.chosen.filter(|chosen| chosen.ballot != ballot);
        if let Some(other) = other.filter(|other| other.is_durable) {
            report.check(AGREEMENT, other.value == tally.value, &acceptors);
            return;
        }
        let first = self.chosen.filter(|chosen| chosen.ballot == ballot);
        if first.is_some_and(|chosen| chosen.is_durable) {
            return;
        }
        report.check(VALIDITY, self.consensus.has_proposed(tally.value.value), &[ballot.proposer]);
        let at = first.or(other).map_or(now, |chosen| chosen.at);
        self.chosen = Some(Chosen { ballot, value: tally.value, at, is_durable: true });
        let later = self.tallies.iter().filter(|(later, _)| **later > ballot);
        for (ballot, later) in later.filter(|(_, later)| later.is_proposed()) {
            report.check(CHOSEN_IS_KEPT, later.value == tally.value, &[ballot.proposer]);
            if later.count() >= node.quorums.phase2 {
                report.check(AGREEMENT, later.value == tally.value, &acceptors);
            }
        }
    }

    /// Returns a ballot's tally, creating it if needed.
    fn tally(&mut self, ballot: Ballot, value: Proposal) -> &mut Tally {
        let chosen = self.chosen.map(|chosen| chosen.ballot);
        if self.tallies.len() >= BALLOTS_MAX && !self.tallies.contains_key(&ballot) {
            let oldest = self.tallies.keys().copied().find(|oldest| Some(*oldest) != chosen);
            oldest.and_then(|oldest| self.tallies.remove(&oldest));
        }
        let empty = Tally { value, is_issued: false, confirmed: NodeSet::EMPTY, unconfirmed: NodeSet::EMPTY };
        self.tallies.entry(ballot).or_insert(empty)
    }

    /// Returns whether `value` is chosen: either as the first value or, after a violation, as any other.
    fn was_chosen(&self, value: Proposal, node: &Node) -> bool {
        let is_first = self.chosen.is_some_and(|chosen| chosen.value == value);
        let has_quorum = |tally: &Tally| tally.value == value && tally.count() >= node.quorums.phase2;
        is_first || self.tallies.values().any(has_quorum)
    }

    /// Returns the highest promise that an acceptor has certainly persisted.
    pub(super) fn promise_of(&self, id: ProcessId) -> Option<Ballot> {
        self.states.get(id.index()).map(|state| state.promised)
    }

    /// Returns the acceptors currently known to have accepted a ballot.
    pub(super) fn acceptors_of(&self, ballot: Ballot) -> NodeSet {
        self.tallies.get(&ballot).map_or(NodeSet::EMPTY, |tally| tally.confirmed | tally.unconfirmed)
    }

    /// Returns whether the proposer of `ballot` has reached phase 2 with a lower one.
    pub(super) fn has_proposed_below(&self, ballot: Ballot) -> bool {
        self.tallies.keys().any(|earlier| earlier.proposer == ballot.proposer && *earlier < ballot)
    }

    /// Returns the highest-numbered proposal that any acceptor has accepted.
    pub(super) fn highest(&self) -> Option<Vote> {
        let highest = self.tallies.iter().rev().find(|(_, tally)| tally.count() > 0);
        highest.map(|(ballot, tally)| Vote { ballot: *ballot, value: tally.value })
    }

    /// Returns the proposal with the most acceptances.
    pub(super) fn leading(&self) -> Option<Vote> {
        let leading = self.tallies.iter().filter(|(_, tally)| tally.count() > 0);
        let leading = leading.max_by_key(|(ballot, tally)| (tally.count(), **ballot));
        leading.map(|(ballot, tally)| Vote { ballot: *ballot, value: tally.value })
    }
}
