//! Processing of one event: pop it, run its handler, apply the effects, and check the properties.

use super::AnyWorld;
use crate::core::Transit;
use crate::journal::{Journal, MarkKind, StepKind};
use crate::machines::{Input, MonitorInput, StepEnv, UnsyncedStep};
use crate::protocol::Accepted;
use crate::queue::EventKind;
use crate::{
    ArmedTimer, Body, Fact, Fate, Fault, Flight, LossCause, MessageId, ProcessId, ProcessStatus, Response, StepId,
    StepRecord, notes,
};
use std::rc::Rc;

impl AnyWorld {
    /// Processes the next event. Returns `false` if there is none or the run has halted.
    pub fn step(&mut self, journal: &mut Journal) -> bool {
        if self.core.halted.is_some() {
            return false;
        }
        let Some(entry) = self.core.queue.pop() else { return false };
        self.core.time = self.core.time.max(entry.time);
        self.deferred_early.clear();
        if self.is_by_hand() {
            self.record_lateness();
        }
        match entry.kind {
            EventKind::Flight(slot) if self.core.adversary && self.postpone(slot, journal) => {}
            EventKind::Flight(slot) => self.end_flight(slot, journal),
            EventKind::Timer(node) => self.fire(node, entry.sequence, journal),
            EventKind::Retry(client) => self.retry(client, journal),
            EventKind::GiveUp(client) => self.give_up(client, journal),
            EventKind::Arrival(client) => self.arrive(client, journal),
            EventKind::Flap(index) => self.toggle_flap(index, journal),
            EventKind::Written(node) => self.complete_writes(node, journal),
            EventKind::Fault => self.next_fault(journal),
            EventKind::ClearFault => self.on_fault_end(entry.sequence, journal),
        }
        self.finish_step(journal);
        true
    }

    /// Boots a node at the start of the run.
    pub(super) fn boot(&mut self, node: ProcessId, journal: &mut Journal) {
        self.begin(journal, StepKind::Boot, StepId::NONE, node, node, u32::from(node.0), 0);
        self.handle(node, Input::Boot, journal);
    }

    #[expect(clippy::too_many_arguments, reason = "these are the columns of a step record")]
    pub(super) fn begin(
        &mut self,
        journal: &mut Journal,
        kind: StepKind,
        cause: StepId,
        actor: ProcessId,
        peer: ProcessId,
        item: u32,
        detail: u8,
    ) {
        self.core.count_step(kind as u8, actor, item);
        self.core.delays = 0;
        journal.begin(StepRecord { time: self.core.time, cause, kind, detail, actor, peer, item, has_notes: false });
    }

    pub(super) fn end_flight(&mut self, slot: u32, journal: &mut Journal) {
        let Some(flight) = self.flights.take(slot) else { return };
        let loss = self.loss_of(&flight);
        journal.message_ended(self.steps(), &flight, loss);
        if let Some(loss) = loss {
            self.lose(&flight, loss, journal);
            return;
        }
        let Flight { id, from, to, cause, delays, body, sent_at, .. } = flight;
        self.begin(journal, StepKind::Deliver, cause, to, from, id.0, body.kind());
        self.core.counters.delivered += 1;
        match body {
            Body::Peer { message, .. } => {
                self.core.delays = delays.saturating_add(u16::from(self.core.counts_delays));
                self.handle(to, Input::Message { from, message }, journal);
            }
            Body::Request { serial, op } => {
                self.track_request(to, from, serial, self.core.time - sent_at, journal);
                self.handle(to, Input::Request { client: from, serial, op }, journal);
            }
            Body::Response { serial, answer } => {
                self.core.delays = delays;
                self.on_response(to, from, serial, answer, journal);
            }
        }
    }

    /// Returns why a message would be lost if it ended now.
    pub fn loss_of(&self, flight: &Flight) -> Option<LossCause> {
        if let Fate::Doomed { cause, .. } = flight.fate {
            return Some(cause);
        }
        let blocked = self.core.network.blockage(flight.from, flight.to);
        blocked.or(match self.core.processes[flight.to].status {
            ProcessStatus::Crashed => Some(LossCause::ReceiverCrashed),
            ProcessStatus::Absent => Some(LossCause::ReceiverAbsent),
            ProcessStatus::Up | ProcessStatus::Paused => None,
        })
    }

    pub(super) fn lose(&mut self, flight: &Flight, loss: LossCause, journal: &mut Journal) {
        let Flight { from, to, .. } = *flight;
        let is_down = matches!(self.core.processes[to].status, ProcessStatus::Crashed | ProcessStatus::Absent);
        if !is_down && from.0.max(to.0) < self.core.nodes {
            self.core.suffered.add(Fault::Message);
        }
        self.begin(journal, StepKind::Lose, flight.cause, to, from, flight.id.0, flight.body.kind());
        self.core.counters.dropped += 1;
        let facts = [("from", Fact::Process(from)), ("to", Fact::Process(to))];
        journal.note(self.core.current(), to, None, notes::of_loss(loss), &facts);
        if matches!(flight.body, Body::Peer { .. }) && self.machines.observes_losses() {
            self.check_properties(to, journal);
        }
    }

    fn fire(&mut self, node: ProcessId, sequence: u32, journal: &mut Journal) {
        let Some(&ArmedTimer { cause, delays, .. }) = self.machines.timer_by_sequence(node, sequence) else { return };
        self.begin(journal, StepKind::Timer, cause, node, node, 0, 0);
        self.core.delays = delays;
        self.handle(node, Input::Timer(sequence), journal);
    }

    /// Runs one step of a node and applies its writes, timers and messages, in that order. The properties are checked
    /// once the writes are complete.
    pub(super) fn handle(&mut self, id: ProcessId, input: Input, journal: &mut Journal) {
        let before = self.snapshot_if_slow_disk(id);
        let env = StepEnv { core: &mut self.core, clients: &self.clients, outbox: &mut self.outbox, journal };
        self.machines.run(env, id, input);
        if !self.outbox.sends.is_empty() {
            let mut sends = core::mem::take(&mut self.outbox.sends);
            self.core.counters.messages += sends.len() as u64;
            self.core.counters.bytes += sends.iter().map(|(_, body)| u64::from(body.size())).sum::<u64>();
            self.send_all(id, &mut sends);
            self.outbox.sends = sends;
        }
        if !self.outbox.replies.is_empty() {
            let mut replies = core::mem::take(&mut self.outbox.replies);
            for (client, body) in &replies {
                if let Body::Response { serial, answer } = body {
                    self.track_response(id, *client, *serial, answer, journal);
                    if let Response::Done(reply) = answer
                        && answer.error().is_none()
                    {
                        self.count_sent_reply(reply);
                    }
                }
            }
            self.send_all(id, &mut replies);
            self.outbox.replies = replies;
        }
        self.check_when_durable(id, before, journal);
    }

    fn send_all(&mut self, from: ProcessId, bodies: &mut Vec<(ProcessId, Body)>) {
        for (to, body) in bodies.drain(..) {
            body.hash_into(&mut self.core.digest);
            self.send(from, to, body);
        }
    }

    /// Checks the properties after node `changed` has changed.
    pub(super) fn check_properties(&mut self, changed: ProcessId, journal: &mut Journal) {
        self.run_monitor(changed, None, None, journal);
    }

    /// Runs the monitor and records its report. `late` is the step being checked, if it had to wait for its disk.
    pub(super) fn run_monitor(
        &mut self,
        changed: ProcessId,
        late: Option<&UnsyncedStep>,
        accepted: Option<Accepted<'_>>,
        journal: &mut Journal,
    ) {
        self.core.changes += 1;
        let input = MonitorInput {
            core: &self.core,
            clients: &self.clients,
            flights: &self.flights,
            unsynced: &self.unsynced,
            changed,
            late,
            accepted,
        };
        self.machines.observe(&input, &mut self.report);
        self.core.reached |= self.report.reached;
        self.core.excused |= self.report.excused;
        let lost = core::mem::take(&mut self.report.lost);
        if lost > 0 {
            let facts = [("count", Fact::Number(i64::from(lost)))];
            journal.note(self.core.current(), changed, Some(MarkKind::Loss), notes::WRITES_LOST, &facts);
        }
        if self.report.violated.is_empty() {
            return;
        }
        for (property, nodes) in core::mem::take(&mut self.report.violated) {
            let facts = [("property", Fact::Number(i64::from(property)))];
            if self.core.record_violation(property, nodes) {
                journal.note(self.core.current(), changed, Some(MarkKind::Finding), notes::VIOLATION, &facts);
            }
        }
    }

    /// Puts a message on the network.
    pub(super) fn send(&mut self, from: ProcessId, to: ProcessId, body: Body) {
        let transit = self.transit(from, to, body.size(), &body);
        self.core.counters.sent += 1;
        self.core.digest.word(u64::from(to.0) << 48 ^ transit.arrives);
        let kind = body.kind();
        let original = transit.copy.map(|arrives| (arrives, body.clone()));
        let id = self.launch(from, to, transit, None, body);
        if let Some((arrives, body)) = original {
            self.launch(from, to, Transit { arrives, fate: Fate::Travelling, ..transit }, Some(id), body);
        }
        if self.core.network.find_interceptor(from, to, kind).is_some()
            && let Some(act) = Rc::make_mut(&mut self.core.network).take_interceptor(from, to, kind)
            && let Some(slot) = self.flights.find(|flight| flight.id == id)
        {
            self.apply_action(slot, act);
        }
    }

    /// Draws the timing, loss and duplication of a message of size `bytes`.
    #[inline]
    pub(super) fn transit(&mut self, from: ProcessId, to: ProcessId, bytes: u32, body: &Body) -> Transit {
        self.core.transit(from, to, bytes, body.message().and_then(|message| self.machines.latency(message)))
    }

    pub(super) fn launch(
        &mut self,
        from: ProcessId,
        to: ProcessId,
        transit: Transit,
        copy_of: Option<MessageId>,
        body: Body,
    ) -> MessageId {
        if copy_of.is_some() {
            self.track_duplicate(from.max(to), &body);
        }
        let id = MessageId(self.core.next_message);
        self.core.next_message += 1;
        let Transit { departs: departed_at, arrives: arrives_at, fate, .. } = transit;
        let ends_at = match fate {
            Fate::Doomed { at, .. } => at,
            Fate::Travelling | Fate::Held { .. } => arrives_at,
        };
        let slot = self.flights.reserve_slot();
        let sequence = self.core.queue.push(ends_at, EventKind::Flight(slot));
        let flight = Flight {
            id,
            copy_of,
            from,
            to,
            sent_at: self.core.time,
            departed_at,
            arrives_at,
            cause: self.core.current(),
            delays: self.core.delays,
            fate,
            body,
            sequence,
            is_postponed: false,
        };
        self.flights.fill(slot, flight);
        id
    }
}
