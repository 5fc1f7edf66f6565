//! The log. Slots are numbered from 1, and each has its last accepted proposal and whether it is known to be chosen.
//! Unlike Raft's log, it may have holes.

use crate::ballot::Ballot;
use consistory_kernel::{Chunks, ProcessId};
use consistory_protocol_api::blocks::applied_log::digest_of;
use consistory_protocol_api::blocks::kv::{Key, Op};

/// A command for the state machine.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(crate) enum Command {
    /// The no-op that a new leader proposes in a slot for which no accepted proposal was reported.
    NoOp,
    /// A client's operation. `client` and `serial` identify it, so that it is applied only once.
    Client {
        /// The client that sent the request.
        client: ProcessId,
        /// The client's sequence number for the operation.
        serial: u32,
        op: Op,
    },
    /// An operation in a scenario's initial log. No client waits for it.
    Given(Op),
}

impl Command {
    /// Returns the command that an initial log holds in a slot. It depends on the round: `x ← 1135` is slot 135 of
    /// round 1.
    pub(crate) fn given(slot: u32, round: u32) -> Self {
        let key = Key([b'x', 0, 0, 0, 0, 0, 0, 0]);
        Self::Given(Op::Write(key, 1_000 * i64::from(round) + i64::from(slot)))
    }

    /// Returns a digest of the command. Equal digests mean equal commands.
    pub(crate) fn digest(&self) -> u64 {
        digest_of(self)
    }

    /// Returns the operation, or `None` for a no-op.
    pub(crate) fn op(self) -> Option<Op> {
        if let Self::Client { op, .. } | Self::Given(op) = self { Some(op) } else { None }
    }

    /// Returns whether this is the client's operation with this serial number.
    pub(crate) fn is_request(&self, client: ProcessId, serial: u32) -> bool {
        matches!(*self, Self::Client { client: sender, serial: number, .. } if (sender, number) == (client, serial))
    }
}

/// A proposal in some slot: "a proposal consists of a proposal number and a value" (Paxos Made Simple, §2.2).
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(crate) struct Proposal {
    /// The ballot in which it was proposed.
    pub ballot: Ballot,
    /// The value.
    pub command: Command,
}

/// A proposal and its slot.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(crate) struct SlotEntry {
    /// The slot, from 1: the instance of Paxos.
    pub slot: u32,
    /// The ballot in which it was proposed.
    pub ballot: Ballot,
    /// The value.
    pub command: Command,
}

impl SlotEntry {
    /// Returns the proposal without its slot.
    pub(crate) fn proposal(&self) -> Proposal {
        Proposal { ballot: self.ballot, command: self.command }
    }
}

#[derive(Clone, Copy, Debug, Default, Hash)]
struct Slot {
    accepted: Option<Proposal>,
    chosen: bool,
}

/// A node's log of accepted and chosen proposals.
#[derive(Clone, Debug, Default, Hash)]
pub(crate) struct Log {
    slots: Chunks<Slot>,
    prefix: u32,
}

impl Log {
    /// Accepts a proposal, replacing the one previously accepted in its slot.
    pub(crate) fn accept(&mut self, entry: SlotEntry) {
        if let Some(slot) = self.slot_mut(entry.slot) {
            slot.accepted = Some(entry.proposal());
        }
    }

    /// Records that a value is chosen. If a higher ballot was accepted in the slot, that ballot is kept; its value is
    /// the same (P2b).
    pub(crate) fn choose(&mut self, entry: SlotEntry) {
        if let Some(slot) = self.slot_mut(entry.slot) {
            let ballot = slot.accepted.map_or(entry.ballot, |stored| stored.ballot.max(entry.ballot));
            slot.accepted = Some(Proposal { ballot, command: entry.command });
            slot.chosen = true;
        }
        while self.is_chosen(self.prefix + 1) {
            self.prefix += 1;
        }
    }

    /// Returns a slot for writing, extending the log up to it.
    fn slot_mut(&mut self, slot: u32) -> Option<&mut Slot> {
        let index = slot.checked_sub(1)? as usize;
        while self.slots.len() <= index {
            self.slots.push(Slot::default());
        }
        self.slots.get_mut(index)
    }

    /// Returns the end of the chosen prefix: all slots up to this one are known to be chosen.
    pub(crate) fn prefix(&self) -> u32 {
        self.prefix
    }

    /// Returns the last slot with an accepted proposal, or 0 if the log is empty.
    pub(crate) fn last(&self) -> u32 {
        u32::try_from(self.slots.len()).unwrap_or(u32::MAX)
    }

    /// Returns the proposal last accepted in a slot, or `None` for a hole and past the end.
    pub(crate) fn proposal(&self, slot: u32) -> Option<Proposal> {
        self.slots.get(slot.checked_sub(1)? as usize)?.accepted
    }

    /// Returns the proposal last accepted in a slot, together with the slot number.
    pub(crate) fn entry(&self, slot: u32) -> Option<SlotEntry> {
        self.proposal(slot).map(|Proposal { ballot, command }| SlotEntry { slot, ballot, command })
    }

    /// Returns whether a slot is known to be chosen.
    pub(crate) fn is_chosen(&self, slot: u32) -> bool {
        let index = slot.checked_sub(1).map(|index| index as usize);
        index.and_then(|index| self.slots.get(index)).is_some_and(|slot| slot.chosen)
    }

    /// Returns all accepted entries from slot `first` on, in order.
    pub(crate) fn entries_from(&self, first: u32) -> Vec<SlotEntry> {
        (first.max(1)..=self.last()).filter_map(|slot| self.entry(slot)).collect()
    }

    /// Returns up to `limit` entries in `first..=last` that are known to be chosen.
    pub(crate) fn chosen_between(&self, first: u32, last: u32, limit: u32) -> Vec<SlotEntry> {
        let slots = (first.max(1)..=last.min(self.last())).filter(|slot| self.is_chosen(*slot));
        slots.filter_map(|slot| self.entry(slot)).take(limit as usize).collect()
    }

    /// Returns whether a slot holds the client's operation with this serial number.
    pub(crate) fn holds_request(&self, slot: u32, client: ProcessId, serial: u32) -> bool {
        self.proposal(slot).is_some_and(|stored| stored.command.is_request(client, serial))
    }
}

#[cfg(test)]
mod tests {
    use super::{Ballot, Command, Log, SlotEntry};
    use consistory_kernel::ProcessId;

    fn entry(slot: u32, round: u32) -> SlotEntry {
        SlotEntry { slot, ballot: Ballot { round, proposer: ProcessId(0) }, command: Command::given(slot, round) }
    }

    fn slots(entries: &[SlotEntry]) -> Vec<u32> {
        entries.iter().map(|entry| entry.slot).collect()
    }

    #[test]
    fn a_log_may_have_holes() {
        let mut log = Log::default();
        log.accept(entry(2, 1));
        log.accept(entry(5, 1));
        assert_eq!((log.last(), log.prefix()), (5, 0));
        assert_eq!((log.proposal(1), log.proposal(0), log.proposal(6)), (None, None, None));
        assert_eq!(slots(&log.entries_from(1)), [2, 5]);
        assert_eq!(slots(&log.entries_from(3)), [5]);
    }

    #[test]
    fn the_prefix_grows_over_what_was_chosen_out_of_order() {
        let mut log = Log::default();
        for slot in [1, 2, 4, 5] {
            log.choose(entry(slot, 1));
        }
        assert_eq!(log.prefix(), 2);
        log.choose(entry(3, 1));
        assert_eq!(log.prefix(), 5);
        assert_eq!(slots(&log.chosen_between(2, 9, 3)), [2, 3, 4]);
    }

    #[test]
    fn a_later_ballot_replaces_and_a_choice_keeps_the_higher_ballot() {
        let mut log = Log::default();
        log.accept(entry(1, 1));
        log.accept(entry(1, 3));
        assert_eq!(log.entry(1), Some(entry(1, 3)));
        log.choose(SlotEntry { ballot: Ballot { round: 2, proposer: ProcessId(0) }, ..entry(1, 3) });
        assert!(log.is_chosen(1));
        assert_eq!(log.entry(1), Some(entry(1, 3)));
        assert_ne!(Command::given(1, 1).digest(), Command::given(1, 3).digest());
    }
}
