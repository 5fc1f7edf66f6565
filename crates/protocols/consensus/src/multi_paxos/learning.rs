//! Learning chosen values, catching up, and applying commands to the state machine.
//!
//! Acceptors report only to the leader, which is the distinguished learner (Paxos Made Simple, §2.3). The leader
//! piggybacks the end of its chosen prefix on its messages. A node that accepted the leader's own proposal in one of
//! those slots has the chosen value. A node with no proposal there, or one from an older ballot, requests the entry.

use super::log::{Command, SlotEntry};
use super::message::Message;
use super::node::{MonitorEvent, Node};
use super::{Cx, Mutant, Timer, why};
use crate::ballot::Ballot;
use consistory_kernel::{Fact, ProcessId, Response, trace};
use consistory_protocol_api::blocks::applied_log::digest_of;
use consistory_protocol_api::decisions::because;

impl Node {
    /// Records that a value is chosen.
    pub(super) fn learn(&mut self, entry: SlotEntry) {
        if self.log.is_chosen(entry.slot) {
            return;
        }
        self.log.choose(entry);
        self.happened.push(MonitorEvent::Learned(entry));
        self.record.chosen.push(entry);
    }

    /// Learns from the leader of `ballot` that all slots up to `chosen` are chosen.
    pub(super) fn learn_up_to(&mut self, cx: &mut Cx<'_>, ballot: Ballot, chosen: u32) {
        trace!(cx, "learn", chosen);
        self.heard = self.heard.max(chosen);
        let any_ballot = cx.has_mutant(Mutant::LearnAnyBallot);
        for slot in self.log.prefix() + 1..=chosen.min(self.log.last()) {
            let Some(stored) = self.log.entry(slot) else { continue };
            trace!(cx, "same-ballot", stored.ballot.round, stored.ballot.proposer, ballot.round, ballot.proposer);
            // The leader proposed only one value in this slot and ballot, so an accepted proposal of that ballot has
            // the chosen value.
            if stored.ballot == ballot || any_ballot {
                trace!(cx, "learn-slot", slot);
                if !self.log.is_chosen(slot) {
                    because(cx, || why::learns(cx, stored, ballot));
                }
                self.learn(stored);
            }
        }
        self.apply_chosen(cx);
        self.maybe_catch_up(cx);
    }

    /// Requests the missing chosen entries from the leader, one batch at a time.
    fn maybe_catch_up(&mut self, cx: &mut Cx<'_>) {
        trace!(cx, "may-catch-up");
        let first = self.log.prefix() + 1;
        let Some(leader) = self.leader.filter(|leader| *leader != cx.me()) else { return };
        if self.fetching || first > self.heard {
            return;
        }
        self.fetching = true;
        trace!(cx, "catch-up", first, self.heard);
        let facts =
            [("slot", Fact::count(first)), ("last", Fact::count(self.heard)), ("leader", Fact::Process(leader))];
        cx.note("multi-paxos.catches_up", &facts);
        cx.send(leader, Message::CatchUp { from: first, to: self.heard });
        cx.set_timer_after(Timer::CatchUp, cx.config().heartbeat);
    }

    /// Retries a catch-up request with the current leader.
    pub(super) fn on_catch_up_timer(&mut self, cx: &mut Cx<'_>) {
        self.fetching = false;
        self.maybe_catch_up(cx);
    }

    /// Responds to a catch-up request with up to one batch of chosen entries.
    pub(super) fn on_catch_up(&self, cx: &mut Cx<'_>, from: ProcessId, first: u32, last: u32) {
        trace!(cx, "on-catch-up");
        let entries = self.log.chosen_between(first, last, cx.config().batch);
        if !entries.is_empty() {
            trace!(cx, "send-chosen", entries.len());
            cx.send(from, Message::Chosen { entries });
        }
    }

    /// Handles a catch-up response. Chosen values are final, so any sender will do. Leaders and candidates ignore the
    /// response, because they recover through phase 1.
    pub(super) fn on_chosen(&mut self, cx: &mut Cx<'_>, from: ProcessId, entries: &[SlotEntry]) {
        trace!(cx, "on-chosen", entries.len());
        if self.is_leader() || self.candidate_ballot().is_some() {
            return;
        }
        trace!(cx, "store-chosen");
        let before = self.log.prefix();
        for entry in entries {
            if !self.log.is_chosen(entry.slot) {
                because(cx, || why::fetches(self, from, *entry));
            }
            self.learn(*entry);
        }
        let prefix = self.log.prefix();
        if prefix == before {
            return;
        }
        self.apply_chosen(cx);
        let facts = [("slot", Fact::count(before + 1)), ("last", Fact::count(prefix)), ("source", Fact::Process(from))];
        cx.note("multi-paxos.learns", &facts);
        because(cx, || why::catches_up(from, before + 1, prefix));
        self.fetching = false;
        cx.cancel_timer(Timer::CatchUp);
        if prefix >= self.heard {
            self.happened.push(MonitorEvent::CaughtUp);
        }
        self.maybe_catch_up(cx);
    }

    /// Applies chosen commands in slot order, stopping at the first slot that is not chosen.
    pub(super) fn apply_chosen(&mut self, cx: &mut Cx<'_>) {
        loop {
            let slot = self.applied + 1;
            let before = self.chain(self.applied);
            let is_ready = self.log.is_chosen(slot) || cx.has_mutant(Mutant::ApplyAccepted);
            match self.log.entry(slot).filter(|_| is_ready) {
                Some(entry) => {
                    trace!(cx, "apply", slot);
                    self.chain.push(digest_of(&(before, &entry.command)));
                    self.applied = slot;
                    self.execute(cx, entry.command);
                }
                None if cx.has_mutant(Mutant::SkipGap) && self.is_chosen_after(slot) => {
                    self.chain.push(before);
                    self.applied = slot;
                }
                None => return,
            }
        }
    }

    /// Returns whether any slot after `slot` is known to be chosen.
    fn is_chosen_after(&self, slot: u32) -> bool {
        (slot + 1..=self.log.last()).any(|later| self.log.is_chosen(later))
    }

    /// Executes a command on the store. A leader also responds to the client.
    pub(super) fn execute(&mut self, cx: &mut Cx<'_>, command: Command) {
        match command {
            Command::NoOp => {}
            Command::Client { client, serial, op } => {
                let reply = self.store.apply(client, serial, op);
                if let (Some(reply), true) = (reply, self.is_leader()) {
                    cx.reply(client, serial, Response::Done(reply));
                }
            }
            // The slot number serves as the serial number, so that each slot is a new operation.
            Command::Given(op) => {
                self.store.apply(NO_CLIENT, self.applied, op);
            }
        }
    }
}

/// The placeholder client of the operations in an initial log.
const NO_CLIENT: ProcessId = ProcessId(u16::MAX);
