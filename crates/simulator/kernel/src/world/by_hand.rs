//! Play by hand: no event happens until an edit chooses it.
//!
//! After each step, the queue is emptied of all events but the chosen ones. Messages are then held, and the other events
//! are suspended. A chosen event never happens before it is due, so time passes with it and others can become late.

use super::AnyWorld;
use crate::queue::{EventKind, Scheduled};
use crate::{Fate, Fault, Flight, Latency, LossCause, PlayMode, ProcessId, ProcessStatus, Time};

/// The events of a run that is played by hand, besides its held messages.
#[derive(Clone, Debug, Default)]
pub(crate) struct HandEvents {
    /// The timers, workloads, random faults and flapping links, in the order in which they are due.
    suspended: Vec<Scheduled>,
    /// The events that may happen, sorted by sequence number, because one statement can choose thousands.
    chosen: Vec<Scheduled>,
}

impl HandEvents {
    fn choose(&mut self, entry: Scheduled) {
        self.chosen.insert(self.chosen.partition_point(|other| other.sequence < entry.sequence), entry);
    }
}

/// A timer of a node or a client that waits for [`Edit::Fire`](crate::Edit::Fire).
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct WaitingTimer {
    /// Its node or client.
    pub process: ProcessId,
    /// Its variant in lower case, such as `vote-retry`. If the process has several of that kind, the second that is due
    /// is `vote-retry.2`. A client has [`Self::RETRY`] and [`Self::GIVE_UP`].
    pub name: String,
    /// When it is due, which may be in the past.
    pub fires_at: Time,
    /// For a node's timer, its index in [`AnyWorld::armed_timers`].
    pub index: Option<usize>,
    entry: Scheduled,
}

impl WaitingTimer {
    /// The name of the timer at which a client sends its request again.
    pub const RETRY: &str = "retry";
    /// The name of the timer at which a client stops waiting.
    pub const GIVE_UP: &str = "give-up";
}

impl AnyWorld {
    /// Returns whether the run is played by hand.
    pub fn is_by_hand(&self) -> bool {
        self.core.by_hand.is_some()
    }

    /// Returns the timers that can be fired by hand, in the order in which they are due.
    pub fn waiting_timers(&self) -> Vec<WaitingTimer> {
        let mut timers: Vec<WaitingTimer> = Vec::new();
        for &entry in self.core.by_hand.iter().flat_map(|events| &events.suspended) {
            let (process, index, mut name) = match entry.kind {
                EventKind::Retry(client) => (client, None, WaitingTimer::RETRY.to_owned()),
                EventKind::GiveUp(client) => (client, None, WaitingTimer::GIVE_UP.to_owned()),
                EventKind::Timer(node) if self.core.processes[node].status == ProcessStatus::Up => {
                    let index = self.armed_timers(node).position(|armed| armed.sequence == entry.sequence);
                    let Some(index) = index else { continue };
                    (node, Some(index), variant_name(&self.machines.debug_timer(node, index)))
                }
                _ => continue,
            };
            let is_namesake =
                |other: &&WaitingTimer| other.process == process && other.name.split('.').next() == Some(&name);
            let namesakes = timers.iter().filter(is_namesake).count();
            if namesakes > 0 {
                name = format!("{name}.{}", namesakes + 1);
            }
            timers.push(WaitingTimer { process, name, fires_at: entry.time, index, entry });
        }
        timers
    }

    /// Returns the time after which a waiting message between nodes is later than the network's latency allows.
    fn message_deadline(&self) -> Option<Time> {
        let is_awaited =
            |flight: &&Flight| flight.from.0.max(flight.to.0) < self.core.nodes && self.loss_of(flight).is_none();
        let latest_arrival = |flight: &Flight| {
            let own = flight.body.message().and_then(|message| self.machines.latency(message));
            let latency: &Latency = self.core.network.latency_of_message(flight.from, flight.to, own);
            Some(flight.arrives_at.max(flight.departed_at.saturating_add(latency.upper_bound()?)))
        };
        self.flights().filter(is_awaited).filter_map(latest_arrival).min()
    }

    fn timer_deadline(&self) -> Option<Time> {
        let mut suspended = self.core.by_hand.iter().flat_map(|events| &events.suspended);
        suspended.find(|entry| matches!(entry.kind, EventKind::Timer(_))).map(|entry| entry.time)
    }

    /// Records the timing assumptions that have been broken by waiting until now.
    pub(super) fn record_lateness(&mut self) {
        for (deadline, fault) in [(self.message_deadline(), Fault::Message), (self.timer_deadline(), Fault::Clock)] {
            if deadline.is_some_and(|deadline| deadline < self.core.time) {
                self.core.suffered.add(fault);
            }
        }
    }

    pub(super) fn set_play_mode(&mut self, mode: PlayMode) {
        if mode == PlayMode::ByHand {
            self.core.adversary = false;
            self.core.by_hand.get_or_insert_default();
            return;
        }
        let Some(events) = self.core.by_hand.take() else { return };
        for entry in events.suspended {
            self.core.queue.put_back(entry);
        }
        while let Some(slot) = self.flights.find(|flight| matches!(flight.fate, Fate::Held { .. })) {
            self.deliver_when_due(slot);
        }
    }

    /// Lets a message arrive at the time that the network has drawn for it, or now if that has passed.
    pub(super) fn deliver_when_due(&mut self, slot: u32) {
        let Some(flight) = self.flights.get_mut(slot) else { return };
        flight.fate = Fate::Travelling;
        flight.arrives_at = flight.arrives_at.max(self.core.time);
        flight.sequence = self.core.queue.push(flight.arrives_at, EventKind::Flight(slot));
        let (time, sequence) = (flight.arrives_at, flight.sequence);
        self.choose(Scheduled { time, sequence, kind: EventKind::Flight(slot), served: false });
    }

    pub(super) fn waiting_timer(&self, process: ProcessId, name: &str) -> Option<Scheduled> {
        let is_named = |timer: &WaitingTimer| timer.process == process && timer.name == name;
        self.waiting_timers().into_iter().find(is_named).map(|timer| timer.entry)
    }

    /// Lets a timer fire when it is due, or now if that time has passed.
    pub(super) fn fire_when_due(&mut self, entry: Scheduled) {
        if let Some(events) = &mut self.core.by_hand {
            events.suspended.retain(|other| *other != entry);
            self.core.queue.put_back(entry);
        }
        self.choose(entry);
    }

    /// Lets an event in the queue happen although the run is played by hand.
    pub(super) fn choose(&mut self, entry: Scheduled) {
        if let Some(events) = &mut self.core.by_hand {
            events.choose(entry);
        }
    }

    /// Takes the events that have not been chosen out of the queue.
    pub(super) fn suspend_events(&mut self) {
        let Some(mut events) = self.core.by_hand.take() else { return };
        let is_chosen =
            |entry: Scheduled| events.chosen.binary_search_by_key(&entry.sequence, |it| it.sequence).is_ok();
        let mut taken = self.core.queue.take(|entry| !matches!(entry.kind, EventKind::Written(_)) && !is_chosen(entry));
        taken.retain(|entry| !self.is_stale(*entry));
        taken.sort_unstable();
        for entry in taken {
            match entry.kind {
                EventKind::Flight(slot) => _ = self.hold_or_lose(slot, entry).map(|loss| events.choose(loss)),
                _ => events.suspended.push(entry),
            }
        }
        events.suspended.retain(|entry| !self.is_stale(*entry));
        events.suspended.sort_unstable();
        events.chosen.retain(|entry| !self.is_stale(*entry));
        self.core.by_hand = Some(events);
    }

    /// Holds a message. One that cannot arrive leaves nothing to decide, and is lost at once, in the returned event.
    fn hold_or_lose(&mut self, slot: u32, entry: Scheduled) -> Option<Scheduled> {
        let now = self.core.time;
        let flight = self.flights.get_mut(slot)?;
        if matches!(flight.fate, Fate::Doomed { cause: LossCause::Chance, .. }) {
            flight.fate = Fate::Travelling;
        }
        let loss = self.loss_of(self.flights.get(slot)?);
        let flight = self.flights.get_mut(slot)?;
        let Some(cause) = loss else {
            flight.fate = Fate::Held { since: now };
            flight.sequence = u32::MAX;
            return None;
        };
        let time = now.max(flight.departed_at);
        flight.fate = Fate::Doomed { at: time, cause };
        let entry = Scheduled { time, ..entry };
        self.core.queue.put_back(entry);
        Some(entry)
    }
}

/// Turns a timer's `Debug` text, such as `VoteRetry(2)`, into `vote-retry`. A timer without variants is `timer`.
fn variant_name(debug: &str) -> String {
    let mut name = String::new();
    for letter in debug.chars().take_while(char::is_ascii_alphabetic) {
        if letter.is_ascii_uppercase() && !name.is_empty() {
            name.push('-');
        }
        name.push(letter.to_ascii_lowercase());
    }
    if name.is_empty() { "timer".to_owned() } else { name }
}
