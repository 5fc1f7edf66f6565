//! What the protocol promises, judged after every step by what acceptors have promised and accepted.
//!
//! A value is chosen when a quorum of acceptors has accepted it in the same ballot, whether anybody knows it or not
//! ("Paxos Made Simple", §2.2); the monitor sees that at once, and the picture reads it here. What a step has written
//! is sure only once its node makes another step, or others have heard of it: a crash while the disk is busy undoes
//! the write, and what the step would have sent. Until then a value may count as chosen, but nobody is judged by it.

use super::Paxos;
use super::message::{Ballot, Vote};
use super::node::{Did, Node};
use super::proposer::Phase;
use crate::api::metadata::properties;
use crate::consensus::single_value;
use crate::consensus::single_value::{Consensus, Proposal, Rules, Standing};
use consistory_kernel::{Chunks, Map, NodeSet, Observation, Observer, ProcessId, Ruling, Time};
use consistory_scene::Harm;

/// Quorums that do not intersect choose two values, by design of the parameters.
const QUORUMS: Option<&str> = Some("paxos.beyond.quorums");

properties! { "paxos.property." {
    /// At most one value is chosen, and no two nodes learn different ones; see [`crate::consensus::single_value::agreement`].
    AGREEMENT = (single_value::agreement(QUORUMS));
    /// See [`crate::consensus::single_value::validity`].
    VALIDITY = (single_value::validity(None));
    /// See [`crate::consensus::single_value::integrity`].
    INTEGRITY = (single_value::integrity(QUORUMS));
    /// No acceptor accepts a ballot below one that it has promised (P1a).
    PROMISE_KEPT = always "promise-kept" from "Lamport 2001, P1a";
    /// No proposal with a higher ballot than the chosen one is issued with another value (P2b).
    CHOSEN_IS_KEPT = always "chosen-is-kept" from "Lamport 2001, P2b", unless(QUORUMS);
    /// No ballot has two values: different proposals have different numbers (§2.2).
    UNIQUE_BALLOTS = always "unique-ballots" from "Lamport 2001, §2.2";
    /// What a node takes for chosen is chosen (§2.3).
    LEARNED_WAS_CHOSEN = always "learned-was-chosen" from "Lamport 2001, §2.3";
    /// A value is chosen.
    CHOSEN = sometimes "chosen" from "Lamport 2001, §2.2";
    /// An acceptor refuses to accept, because a higher ballot was promised meanwhile (§2.4).
    DUEL = sometimes "duel" from "Lamport 2001, §2.4", harmful(Harm::Setback);
    /// A proposer proposes a value that another ballot had brought (P2c).
    VALUE_ADOPTED = sometimes "value-adopted" from "Lamport 2001, P2c";
    /// A proposer is told that its ballot is refused.
    NACK = sometimes "nack" from "Lamport 2001, §2.2";
    /// See [`crate::consensus::single_value::termination`].
    TERMINATION = (single_value::termination(None));
} }

const RULES: Rules = Rules { agreement: AGREEMENT, validity: VALIDITY, integrity: INTEGRITY };

/// As many ballots are remembered, the highest: an acceptor that has gone on to higher ones accepts no lower one.
const BALLOTS_MAX: usize = 64;

/// What judges the properties along a run.
#[derive(Clone, Debug, Default, Hash)]
pub struct Monitor {
    /// Who has learned what.
    pub consensus: Consensus,
    /// The value that was chosen first.
    pub chosen: Option<Chosen>,
    /// How many ballots were begun.
    pub ballots: u64,
    /// Message delays from a client's request to the step in which its proposer learned, for each request that waited.
    pub delays: Chunks<u64>,
    seen: Vec<Seen>,
    tallies: Map<Ballot, Tally>,
}

/// A chosen value.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Chosen {
    /// In which ballot.
    pub ballot: Ballot,
    /// The value.
    pub value: Proposal,
    /// When, in microseconds.
    pub at: Time,
    /// Whether no crash can undo it any more.
    is_sure: bool,
}

/// A node as it was after its last step.
#[derive(Clone, Copy, Debug, Default, Hash)]
struct Seen {
    is_up: bool,
    /// The highest promise that is sure, over all lives.
    promised: Ballot,
    /// A promise that its last step may still be writing.
    promising: Option<Ballot>,
    /// What it has accepted last.
    accepted: Option<Vote>,
    /// Its ballot as a proposer.
    attempt: Option<Ballot>,
}

/// What is known of a ballot.
#[derive(Clone, Copy, Debug, Hash)]
struct Tally {
    value: Proposal,
    /// Whether its proposer has surely issued it.
    is_issued: bool,
    /// Who has surely accepted it.
    sure: NodeSet,
    /// Whose last step has accepted it.
    fresh: NodeSet,
}

impl Tally {
    /// Whether its proposal was issued, as whatever somebody has accepted was.
    fn is_proposed(&self) -> bool {
        self.is_issued || self.count() > 0
    }

    fn count(&self) -> u16 {
        (self.sure | self.fresh).count()
    }
}

impl Observer<Paxos> for Monitor {
    /// Judges the node that has just made a step.
    fn observe(&mut self, world: &Observation<'_, Paxos>, ruling: &mut Ruling) {
        if self.seen.len() < world.nodes.len() {
            self.seen.resize(world.nodes.len(), Seen::default());
        }
        let (me, now) = (world.changed, world.time);
        let Some(node) = world.node() else {
            // What its last step was writing may be gone, or not: its disk will tell.
            let seen = &mut self.seen[me.index()];
            (seen.is_up, seen.promising, seen.attempt) = (false, None, None);
            self.consensus.observe(me, None, now, RULES, ruling);
            return;
        };
        self.on_deeds(node, now, ruling);
        let has_written = node.did.contains(&Did::Wrote);
        self.on_last_step(me, node, now, ruling);
        self.on_attempt(me, node, ruling);
        self.on_accepted(me, node, has_written, now, ruling);
        self.on_hearsay(me, node, now, ruling);
        let decided = node.learner.decided;
        let standing = Standing { decided: decided.map(|value| value.value), has_written };
        self.consensus.observe(me, Some(standing), now, RULES, ruling);
        if decided.is_some_and(|value| !self.was_chosen(value, node)) {
            ruling.violate(LEARNED_WAS_CHOSEN, &[me]);
        }
    }
}

impl Monitor {
    /// What the step did, as far as it is only counted.
    fn on_deeds(&mut self, node: &Node, now: Time, ruling: &mut Ruling) {
        for did in &node.did {
            match did {
                Did::Wrote => {}
                Did::Heard(asked) => self.consensus.propose(asked.value, now),
                Did::Began => self.ballots += 1,
                Did::Adopted => ruling.reach(VALUE_ADOPTED),
                Did::Preempted => ruling.reach(DUEL),
                Did::Nacked => ruling.reach(NACK),
                Did::Answered(delays) => self.delays.push(u64::from(*delays)),
            }
        }
    }

    /// What the node's step before this one has written is sure now; of a node that was down, what its disk has kept.
    fn on_last_step(&mut self, me: ProcessId, node: &Node, now: Time, ruling: &mut Ruling) {
        let is_back = !self.seen[me.index()].is_up;
        let kept = node.durable.accepted.map(|vote| vote.ballot);
        let seen = &mut self.seen[me.index()];
        let promising = seen.promising.take().unwrap_or(Ballot::NONE);
        seen.promised = seen.promised.max(promising);
        let mut made_sure = Vec::new();
        for (ballot, tally) in self.tallies.iter_mut().filter(|(_, tally)| tally.fresh.contains(me)) {
            tally.fresh.remove(me);
            if !is_back || kept == Some(*ballot) {
                tally.sure.insert(me);
                made_sure.push(*ballot);
            }
        }
        if is_back {
            self.tallies.retain(|_, tally| tally.is_issued || !(tally.sure | tally.fresh).is_empty());
            let quorum = node.quorums.phase2;
            let is_undone = |chosen: &Chosen| {
                let count = self.tallies.get(&chosen.ballot).map_or(0, Tally::count);
                !chosen.is_sure && count < quorum
            };
            self.chosen = self.chosen.filter(|chosen| !is_undone(chosen));
        }
        for ballot in made_sure {
            self.on_sure(ballot, node, now, ruling);
        }
    }

    /// Unique Ballots, of a proposer that asks to accept. A ballot that its last step had already begun is on its disk.
    fn on_attempt(&mut self, me: ProcessId, node: &Node, ruling: &mut Ruling) {
        let attempt = node.proposer.attempt;
        let seen = &mut self.seen[me.index()];
        let before = core::mem::replace(&mut seen.attempt, attempt.map(|attempt| attempt.ballot));
        let Some(attempt) = attempt.filter(|attempt| before == Some(attempt.ballot)) else { return };
        let Phase::Accept { value, .. } = attempt.phase else { return };
        let tally = self.tally(attempt.ballot, value);
        tally.is_issued = true;
        if tally.value != value {
            ruling.violate(UNIQUE_BALLOTS, &[me]);
        }
        if !self.keeps_chosen(attempt.ballot, value) {
            ruling.violate(CHOSEN_IS_KEPT, &[me]);
        }
    }

    /// Whether a proposal has the value that is surely chosen, or a ballot that is no higher.
    fn keeps_chosen(&self, ballot: Ballot, value: Proposal) -> bool {
        self.chosen.is_none_or(|chosen| ballot <= chosen.ballot || value == chosen.value || !chosen.is_sure)
    }

    /// Promise Kept, and what else is wrong with a proposal that the node has just accepted.
    fn on_accepted(&mut self, me: ProcessId, node: &Node, has_written: bool, now: Time, ruling: &mut Ruling) {
        let seen = &mut self.seen[me.index()];
        let was_up = core::mem::replace(&mut seen.is_up, true);
        let before = core::mem::replace(&mut seen.accepted, node.durable.accepted);
        let floor = seen.promised;
        if has_written && was_up {
            seen.promising = Some(node.durable.promised);
        } else {
            seen.promised = floor.max(node.durable.promised);
        }
        let Some(vote) = node.durable.accepted.filter(|vote| before != Some(*vote) && was_up) else { return };
        if vote.ballot < floor {
            ruling.violate(PROMISE_KEPT, &[me]);
        }
        if !self.keeps_chosen(vote.ballot, vote.value) {
            ruling.violate(CHOSEN_IS_KEPT, &[vote.ballot.proposer]);
        }
        let tally = self.tally(vote.ballot, vote.value);
        tally.fresh.insert(me);
        if tally.value != vote.value {
            ruling.violate(UNIQUE_BALLOTS, &[vote.ballot.proposer]);
        }
        if tally.count() >= node.quorums.phase2 && self.chosen.is_none() {
            self.chosen = Some(Chosen { ballot: vote.ballot, value: vote.value, at: now, is_sure: false });
            ruling.reach(CHOSEN);
        }
    }

    /// What the node has heard from acceptors has left them, and so is on their disks.
    fn on_hearsay(&mut self, me: ProcessId, node: &Node, now: Time, ruling: &mut Ruling) {
        for (ballot, (_, acceptors)) in &node.learner.heard {
            let told = acceptors.without(me);
            let Some(tally) = self.tallies.get_mut(ballot).filter(|tally| !(tally.fresh & told).is_empty()) else {
                continue;
            };
            tally.sure |= tally.fresh & told;
            tally.fresh = tally.fresh - told;
            self.on_sure(*ballot, node, now, ruling);
        }
    }

    /// Agreement, Validity and P2b, of a ballot that some acceptor more has surely accepted.
    fn on_sure(&mut self, ballot: Ballot, node: &Node, now: Time, ruling: &mut Ruling) {
        let Some(tally) = self.tallies.get(&ballot).copied() else { return };
        if tally.sure.count() < node.quorums.phase2 {
            return;
        }
        let acceptors: Vec<ProcessId> = tally.sure.nodes().collect();
        let other = self.chosen.filter(|chosen| chosen.ballot != ballot);
        if let Some(other) = other.filter(|other| other.is_sure) {
            if other.value != tally.value {
                ruling.violate(AGREEMENT, &acceptors);
            }
            return;
        }
        let first = self.chosen.filter(|chosen| chosen.ballot == ballot);
        if first.is_some_and(|chosen| chosen.is_sure) {
            return;
        }
        if !self.consensus.has_proposed(tally.value.value) {
            ruling.violate(VALIDITY, &[ballot.proposer]);
        }
        let at = first.or(other).map_or(now, |chosen| chosen.at);
        self.chosen = Some(Chosen { ballot, value: tally.value, at, is_sure: true });
        let later = self.tallies.iter().filter(|(later, _)| **later > ballot);
        for (later, changed) in later.filter(|(_, later)| later.value != tally.value && later.is_proposed()) {
            ruling.violate(CHOSEN_IS_KEPT, &[later.proposer]);
            if changed.count() >= node.quorums.phase2 {
                ruling.violate(AGREEMENT, &acceptors);
            }
        }
    }

    /// What is known of a ballot, from now on at least that.
    fn tally(&mut self, ballot: Ballot, value: Proposal) -> &mut Tally {
        let chosen = self.chosen.map(|chosen| chosen.ballot);
        if self.tallies.len() >= BALLOTS_MAX && !self.tallies.contains_key(&ballot) {
            let oldest = self.tallies.keys().copied().find(|oldest| Some(*oldest) != chosen);
            oldest.and_then(|oldest| self.tallies.remove(&oldest));
        }
        self.tallies.entry(ballot).or_insert(Tally {
            value,
            is_issued: false,
            sure: NodeSet::EMPTY,
            fresh: NodeSet::EMPTY,
        })
    }

    /// Whether a value is chosen: that which was chosen first, or, where things have gone wrong, any.
    fn was_chosen(&self, value: Proposal, node: &Node) -> bool {
        let is_first = self.chosen.is_some_and(|chosen| chosen.value == value);
        let has_quorum = |tally: &Tally| tally.value == value && tally.count() >= node.quorums.phase2;
        is_first || self.tallies.values().any(has_quorum)
    }

    /// The acceptors that are known to have accepted a ballot, as it stands.
    pub(super) fn acceptors_of(&self, ballot: Ballot) -> NodeSet {
        self.tallies.get(&ballot).map_or(NodeSet::EMPTY, |tally| tally.sure | tally.fresh)
    }

    /// The ballot that most acceptors have accepted, with its value.
    pub(super) fn leading(&self) -> Option<Vote> {
        let leading = self.tallies.iter().filter(|(_, tally)| tally.count() > 0);
        let leading = leading.max_by_key(|(ballot, tally)| (tally.count(), **ballot));
        leading.map(|(ballot, tally)| Vote { ballot: *ballot, value: tally.value })
    }
}
