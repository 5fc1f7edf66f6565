//! Tracks what the acceptors have accepted in each slot, and so what is chosen, whether or not any node knows.

use super::log::SlotEntry;
use crate::ballot::Ballot;
use consistory_kernel::{Chunks, NodeSet, ProcessId, Time};

/// The state of every slot across all acceptors.
#[derive(Clone, Debug, Default, Hash)]
pub(super) struct SlotTracker {
    slots: Chunks<SlotState>,
}

/// The state of one slot.
#[derive(Clone, Debug, Default, Hash)]
struct SlotState {
    /// Every proposal ever accepted in this slot.
    tallies: Vec<Tally>,
    chosen: Option<Chosen>,
    /// When the first proposal was accepted.
    first_accepted_at: Time,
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
pub(super) struct SlotOutcome {
    /// A value was chosen in a slot that had none.
    pub(super) chosen: bool,
    /// A proposal was accepted in a higher ballot than the one in which its slot's value was chosen.
    pub(super) follows_choice: bool,
    /// Whether a value that was chosen or learned equals the one already chosen, if there was one.
    pub(super) agrees: Option<bool>,
    /// The nodes that accepted a value other than the one chosen in a lower ballot.
    pub(super) unstable: NodeSet,
    /// The time since the slot's first proposal, if this is the first node to learn the chosen value.
    pub(super) latency: Option<Time>,
}

impl SlotTracker {
    /// Records that a node accepted a proposal.
    pub(super) fn accept(&mut self, entry: SlotEntry, node: ProcessId, majority: u32, time: Time) -> SlotOutcome {
        let SlotEntry { slot, ballot, command } = entry;
        let command = command.digest();
        let mut outcome = SlotOutcome::default();
        let state = self.slot_mut(slot);
        if state.tallies.is_empty() {
            state.first_accepted_at = time;
        }
        if let Some(chosen) = state.chosen.filter(|chosen| ballot > chosen.ballot) {
            outcome.follows_choice = true;
            if command != chosen.command {
                outcome.unstable.insert(node);
            }
        }
        let known = state.tallies.iter().position(|tally| tally.ballot == ballot && tally.command == command);
        let index = known.unwrap_or(state.tallies.len());
        if known.is_none() {
            state.tallies.push(Tally { ballot, command, nodes: NodeSet::EMPTY });
        }
        let tally = &mut state.tallies[index];
        tally.nodes.insert(node);
        if u32::from(tally.nodes.count()) >= majority {
            state.choose(Chosen { ballot, command, known: false }, &mut outcome);
        }
        outcome
    }

    /// Records that a node learned a chosen value.
    pub(super) fn learn(&mut self, entry: SlotEntry, time: Time) -> SlotOutcome {
        let mut outcome = SlotOutcome::default();
        let state = self.slot_mut(entry.slot);
        if state.chosen.is_none_or(|chosen| !chosen.known) {
            outcome.latency = Some(time - state.first_accepted_at);
        }
        let chosen = Chosen { ballot: entry.ballot, command: entry.command.digest(), known: true };
        state.choose(chosen, &mut outcome);
        outcome
    }

    /// Retracts an acceptance, because the node crashed before it was certainly on disk. A value that depended on it,
    /// and that no node has learned, no longer counts as chosen.
    pub(super) fn forget(&mut self, slot: u32, ballot: Ballot, node: ProcessId, majority: u32) {
        let state = self.slot_mut(slot);
        for tally in state.tallies.iter_mut().filter(|tally| tally.ballot == ballot) {
            tally.nodes.remove(node);
        }
        let Some(chosen) = state.chosen.filter(|chosen| !chosen.known && chosen.ballot == ballot) else { return };
        let has_majority =
            |tally: &Tally| tally.command == chosen.command && u32::from(tally.nodes.count()) >= majority;
        if !state.tallies.iter().any(has_majority) {
            state.chosen = None;
        }
    }

    /// Returns the ballot in which a slot's value was chosen, and the highest in which another value was accepted.
    pub(super) fn conflict(&self, slot: u32) -> Option<(Ballot, Ballot)> {
        let state = self.slots.get(slot.checked_sub(1)? as usize)?;
        let chosen = state.chosen?;
        let rivals = state.tallies.iter().filter(|tally| tally.command != chosen.command);
        Some((chosen.ballot, rivals.map(|tally| tally.ballot).max()?))
    }

    fn slot_mut(&mut self, slot: u32) -> &mut SlotState {
        let index = slot.saturating_sub(1) as usize;
        while self.slots.len() <= index {
            self.slots.push(SlotState::default());
        }
        self.slots.get_mut(index).expect("the slots were just extended to this index")
    }
}

impl SlotState {
    fn choose(&mut self, new: Chosen, outcome: &mut SlotOutcome) {
        if let Some(old) = &mut self.chosen {
            outcome.agrees = Some(old.command == new.command);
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
