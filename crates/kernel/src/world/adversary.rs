//! The adversary of Fischer, Lynch and Paterson: it delays the one message whose arrival would decide.
//!
//! Every message still arrives: one that would decide now is put off and tried again, and is let through as soon as it
//! decides nothing any more. No node fails, and yet nothing need ever be decided ("Impossibility of Distributed Consensus
//! with One Faulty Process", 1985).
//!
//! What a message would do depends on nothing but the nodes. So one that was put off is tried again only after some node
//! has changed, and of several that are alike only the first: what waits costs nothing, however long it waits.

use super::AnyWorld;
use crate::journal::{Journal, StepKind};
use crate::queue::{Scheduled, What};
use crate::slab::Slab;
use crate::{Body, Fact, Fate, Flight, MS, StepId, Time};

/// How long a message that would decide is put off at a time.
const PUT_OFF: Time = 20 * MS;

/// Messages that are put off and that nobody could tell apart.
#[derive(Clone, Debug)]
pub(super) struct Withheld {
    /// Where they are, in the order in which they came.
    slots: Vec<u32>,
    /// How often nodes had changed when the first was tried last.
    tried: u64,
    /// Whether the first is to be tried again.
    is_due: bool,
}

impl AnyWorld {
    /// Whether the adversary is at work.
    pub fn has_adversary(&self) -> bool {
        self.core.adversary
    }

    /// Puts off a message that has just come if it would decide; whether it did.
    pub(super) fn put_off(&mut self, slot: u32, journal: &mut Journal) -> bool {
        let now = self.core.time;
        if !self.withhold(slot, now) {
            return false;
        }
        let Some(flight) = self.flights.get(slot) else { return false };
        let (id, from, to) = (flight.id, flight.from, flight.to);
        self.core.suffered.delays = true;
        self.begin(journal, StepKind::Fault, StepId::NONE, to, from, id.0, 0);
        let facts = [("from", Fact::Process(from)), ("to", Fact::Process(to))];
        journal.note(self.core.current(), to, None, "kernel.adversary.delays", &facts);
        true
    }

    /// Whether the next entry of the queue is a message that was put off before, and still has to wait: it waits aside.
    /// As nothing else comes before it, it can be tried now.
    pub(super) fn still_waits(&mut self, entry: Scheduled) -> bool {
        let What::Flight(slot) = entry.what else { return false };
        let was_put_off = self.flights.get(slot).is_some_and(|flight| flight.is_put_off);
        was_put_off && self.core.adversary && self.withhold(slot, entry.time.max(self.core.time))
    }

    /// Sets a message aside that would decide at that time; whether it would.
    fn withhold(&mut self, slot: u32, at: Time) -> bool {
        let Some(flight) = self.flights.get(slot) else { return false };
        let alike = flight.fingerprint();
        let changes = self.core.changes;
        let is_known = self.withheld.get(&alike).is_some_and(|withheld| withheld.tried == changes);
        if !is_known && !self.would_decide(flight, at) {
            if let Some(withheld) = self.withheld.remove(&alike) {
                withheld.slots.into_iter().filter(|other| *other != slot).for_each(|other| self.try_again(other));
            }
            return false;
        }
        let new = || Withheld { slots: Vec::new(), tried: changes, is_due: false };
        let withheld = self.withheld.entry(alike).or_insert_with(new);
        (withheld.tried, withheld.is_due) = (changes, false);
        if withheld.slots.first() != Some(&slot) {
            withheld.slots.push(slot);
        }
        if let Some(flight) = self.flights.get_mut(slot) {
            flight.is_put_off = true;
            flight.arrives_at = at + PUT_OFF;
            flight.sequence = self.core.queue.unused();
        }
        true
    }

    /// After nodes have changed, one of each kind of messages that wait is tried again.
    pub(super) fn reconsider(&mut self) {
        let changes = self.core.changes;
        let mut due = Vec::new();
        for withheld in self.withheld.values_mut().filter(|withheld| withheld.tried != changes && !withheld.is_due) {
            withheld.is_due = true;
            due.extend(withheld.slots.first());
        }
        for slot in due {
            self.try_again(slot);
        }
    }

    /// Whatever waits comes again in its time, each by itself: somebody is about to interfere.
    pub(super) fn free_withheld(&mut self) {
        for withheld in core::mem::take(&mut self.withheld).into_values() {
            withheld.slots.into_iter().for_each(|slot| self.try_again(slot));
        }
    }

    /// A message that was put off comes again, a whole number of delays after it came first.
    fn try_again(&mut self, slot: u32) {
        let now = self.core.time;
        let Some(flight) = self.flights.get_mut(slot) else { return };
        flight.arrives_at += now.saturating_sub(flight.arrives_at).next_multiple_of(PUT_OFF);
        flight.sequence = self.core.queue.push(flight.arrives_at, What::Flight(slot));
    }

    /// Tries what the delivery of a message leads to, in a copy of the world in which nothing else travels.
    fn would_decide(&self, flight: &Flight, at: Time) -> bool {
        let Some(decided) = self.manners.decided else { return false };
        let is_decided = |world: &Self| world.core.reached >> decided & 1 == 1;
        let travels = matches!(flight.fate, Fate::Travelling) && matches!(flight.body, Body::Peer { .. });
        if !travels || is_decided(self) {
            return false;
        }
        let mut trial = self.with_flights(Slab::default());
        trial.core.adversary = false;
        trial.core.time = at;
        let slot = trial.flights.vacancy();
        trial.flights.fill(slot, flight.clone());
        trial.end_flight(slot, &mut Journal::off());
        trial.end_all_writing(&mut Journal::off());
        is_decided(&trial)
    }
}
