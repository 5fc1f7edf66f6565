//! Tracks what the acceptors have accepted in each slot, and so what is chosen, whether or not any node knows.

use super::ballot::Ballot;
use super::log::Entry;
use consistory_kernel::{Chunks, NodeSet, ProcessId, Time};

/// The state of every slot across all acceptors.
#[derive(Clone, Debug, Default, Hash)]
pub(super) struct Slots {
    watched: Chunks<Watched>,
}

/// The state of one slot.
#[derive(Clone, Debug, Default, Hash)]
struct Watched {
    /// Every proposal ever accepted in this slot.
    tallies: Vec<Tally>,
    chosen: Option<Chosen>,
    /// When the first proposal was accepted.
    appeared: Time,
}

/// The acceptors of one proposal.
#[derive(Clone, Copy, Debug, Hash)]
struct Tally {
    ballot: Ballot,
    /// The digest of the command.
    command: u64,
    /// The nodes that accepted it, including those that have since accepted a higher proposal.
    nodes: NodeSet,
}

/// The chosen value of a slot.
#[derive(Clone, Copy, Debug, Hash)]
struct Chosen {
    /// The lowest ballot in which it is known to be chosen.
    ballot: Ballot,
    /// The digest of the command.
    command: u64,
    /// Whether some node has learned it.
    known: bool,
}

/// The result of one observation.
#[derive(Clone, Copy, Debug, Default)]
pub(super) struct Outcome {
    /// A value was chosen in a slot that had none.
    pub(super) chosen: bool,
    /// A value was chosen or learned that differs from the one already chosen.
    pub(super) disagrees: bool,
    /// The nodes that accepted a value other than the one chosen in a lower ballot.
    pub(super) unstable: NodeSet,
    /// The time since the slot's first proposal, if this is the first node to learn the chosen value.
    pub(super) latency: Option<Time>,
}

impl Slots {
    /// Records that a node accepted a proposal.
    pub(super) fn accept(&mut self, entry: Entry, node: ProcessId, majority: u32, time: Time) -> Outcome {
        let Entry { slot, ballot, command } = entry;
        let command = command.digest();
        let mut outcome = Outcome::default();
        let watched = self.at(slot);
        if watched.tallies.is_empty() {
            watched.appeared = time;
        }
        if watched.chosen.is_some_and(|chosen| ballot > chosen.ballot && command != chosen.command) {
            outcome.unstable.insert(node);
        }
        let known = watched.tallies.iter().position(|tally| tally.ballot == ballot && tally.command == command);
        let place = known.unwrap_or(watched.tallies.len());
        if known.is_none() {
            watched.tallies.push(Tally { ballot, command, nodes: NodeSet::EMPTY });
        }
        let tally = &mut watched.tallies[place];
        tally.nodes.insert(node);
        if u32::from(tally.nodes.count()) >= majority {
            watched.choose(Chosen { ballot, command, known: false }, &mut outcome);
        }
        outcome
    }

    /// Records that a node learned a chosen value.
    pub(super) fn learn(&mut self, entry: Entry, time: Time) -> Outcome {
        let mut outcome = Outcome::default();
        let watched = self.at(entry.slot);
        if watched.chosen.is_none_or(|chosen| !chosen.known) {
            outcome.latency = Some(time - watched.appeared);
        }
        let chosen = Chosen { ballot: entry.ballot, command: entry.command.digest(), known: true };
        watched.choose(chosen, &mut outcome);
        outcome
    }

    /// Retracts an acceptance, because the node crashed before it was certainly on disk. A value that depended on it,
    /// and that no node has learned, no longer counts as chosen.
    pub(super) fn forget(&mut self, slot: u32, ballot: Ballot, node: ProcessId, majority: u32) {
        let watched = self.at(slot);
        for tally in watched.tallies.iter_mut().filter(|tally| tally.ballot == ballot) {
            tally.nodes.remove(node);
        }
        let Some(chosen) = watched.chosen.filter(|chosen| !chosen.known && chosen.ballot == ballot) else { return };
        let still = |tally: &Tally| tally.command == chosen.command && u32::from(tally.nodes.count()) >= majority;
        if !watched.tallies.iter().any(still) {
            watched.chosen = None;
        }
    }

    fn at(&mut self, slot: u32) -> &mut Watched {
        let place = slot.saturating_sub(1) as usize;
        while self.watched.len() <= place {
            self.watched.push(Watched::default());
        }
        self.watched.get_mut(place).expect("the slots have just been made up to this one")
    }
}

impl Watched {
    fn choose(&mut self, new: Chosen, outcome: &mut Outcome) {
        if let Some(old) = &mut self.chosen {
            outcome.disagrees |= old.command != new.command;
            old.known |= new.known;
            if old.command == new.command {
                old.ballot = old.ballot.min(new.ballot);
            }
            return;
        }
        outcome.chosen = true;
        let rivals = self.tallies.iter().filter(|tally| tally.ballot > new.ballot && tally.command != new.command);
        outcome.unstable |= rivals.fold(NodeSet::EMPTY, |nodes, tally| nodes | tally.nodes);
        self.chosen = Some(new);
    }
}
