//! Phase 1: a candidate collects promises for one ballot in all slots at once, then re-proposes what the acceptors
//! report.

use super::log::{Command, Proposal, SlotEntry};
use super::message::Message;
use super::node::{LeaderState, MonitorEvent, Node, Role, ballot_facts, leader_fact};
use super::{Cx, Mutant, Timer, why};
use crate::ballot::Ballot;
use consistory_kernel::{Fact, Map, MarkKind, NodeSet, ProcessId, trace};
use consistory_protocol_api::decisions::because;
use std::collections::VecDeque;

impl Node {
    /// Handles an election timeout, whether it elapsed or was forced. A node that has granted a lease postpones its
    /// campaign, since its own promise would count toward the majority.
    pub(super) fn on_election_timeout(&mut self, cx: &mut Cx<'_>) {
        trace!(cx, "election-timeout");
        if self.bound {
            trace!(cx, "postpone");
            because(cx, why::postpones);
            self.eager = true;
            cx.note("multi-paxos.election.waits", &[leader_fact(self.leader)]);
            Self::reset_election_timer(cx);
            return;
        }
        trace!(cx, "start-campaign");
        self.campaign(cx);
    }

    /// Starts a ballot higher than any that this node knows of, and promises it locally.
    pub(super) fn campaign(&mut self, cx: &mut Cx<'_>) {
        let me = cx.me();
        let ballot = Ballot { round: self.highest.round.saturating_add(1), proposer: me };
        because(cx, || why::campaigns(cx, self, ballot));
        self.leader = None;
        self.eager = false;
        self.promise(cx, ballot);
        let from = self.log.prefix() + 1;
        trace!(cx, "campaign", ballot.round, me, from);
        let own = if cx.has_mutant(Mutant::SkipOwnLog) { Vec::new() } else { self.log.entries_from(from) };
        let reported = own.iter().map(|entry| (entry.slot, entry.proposal())).collect();
        self.role = Role::Candidate { from, promises: NodeSet::single(me), reported };
        Self::reset_election_timer(cx);
        let facts = [("round", Fact::count(ballot.round)), ("slot", Fact::count(from))];
        cx.mark(MarkKind::Milestone, "multi-paxos.election", &facts);
        if Self::quorum(cx) == 1 {
            self.become_leader(cx);
            return;
        }
        self.send_prepares(cx);
    }

    /// Sends `Prepare` to the nodes that have not promised yet, and schedules a retry after one heartbeat interval.
    pub(super) fn send_prepares(&self, cx: &mut Cx<'_>) {
        let Role::Candidate { from, promises, .. } = &self.role else { return };
        for peer in cx.peers().filter(|peer| !promises.contains(*peer)) {
            cx.send(peer, Message::Prepare { ballot: self.promised, from: *from });
        }
        cx.set_timer_after(Timer::PrepareRetry, cx.config().heartbeat);
    }

    /// Phase 1b: promises the ballot, unless a higher one is promised or a lease is still in effect.
    pub(super) fn on_prepare(&mut self, cx: &mut Cx<'_>, from: ProcessId, ballot: Ballot, first: u32) {
        trace!(cx, "on-prepare", from);
        trace!(cx, "prepare-check", ballot.round, ballot.proposer, self.promised.round, self.promised.owner());
        if ballot < self.promised {
            trace!(cx, "prepare-reject");
            self.reject(cx, from, ballot);
            return;
        }
        let [round, _] = ballot_facts(ballot);
        let candidate = ("candidate", Fact::Process(from));
        trace!(cx, "lease-check");
        if ballot > self.promised {
            if self.is_lease_active(cx) {
                trace!(cx, "prepare-ignore");
                because(cx, || why::ignores_prepare(ballot));
                cx.note("multi-paxos.prepare.bound", &[candidate, round, leader_fact(self.leader)]);
                return;
            }
            self.promise(cx, ballot);
            self.step_down(cx, from, ballot);
            self.leader = None;
        }
        self.eager = false;
        Self::reset_election_timer(cx);
        let accepted = self.log.entries_from(first);
        let reported = u32::try_from(accepted.len()).unwrap_or(u32::MAX);
        let facts = [candidate, round, ("slot", Fact::count(first)), ("count", Fact::count(reported))];
        trace!(cx, "promise", reported);
        because(cx, || why::promises(ballot, first, reported));
        cx.note("multi-paxos.promises", &facts);
        cx.send(from, Message::Promise { ballot, chosen: self.log.prefix(), accepted });
    }

    /// Counts a promise, and keeps the reported proposal with the highest ballot for each slot.
    pub(super) fn on_promise(
        &mut self,
        cx: &mut Cx<'_>,
        from: ProcessId,
        ballot: Ballot,
        chosen: u32,
        accepted: &[SlotEntry],
    ) {
        trace!(cx, "on-promise", from);
        let current = self.promised;
        let Role::Candidate { promises, reported, .. } = &mut self.role else { return };
        if ballot != current && !cx.has_mutant(Mutant::CountOldPromises) || promises.contains(from) {
            return;
        }
        promises.insert(from);
        trace!(cx, "keep-highest");
        trace!(cx, "count-promises", promises.count(), Self::quorum(cx));
        let has_quorum = usize::from(promises.count()) >= Self::quorum(cx);
        for entry in accepted {
            let known = reported.entry(entry.slot).or_insert_with(|| entry.proposal());
            if entry.ballot > known.ballot {
                *known = entry.proposal();
            }
        }
        // A slot that the acceptor knows to be chosen needs no new ballot.
        for entry in accepted.iter().filter(|entry| entry.slot <= chosen) {
            self.learn(*entry);
        }
        self.apply_chosen(cx);
        if has_quorum {
            trace!(cx, "majority");
            self.become_leader(cx);
        }
    }

    /// Handles a `Nack`: an acceptor has promised a higher ballot, so this node abandons its own.
    pub(super) fn on_nack(&mut self, cx: &mut Cx<'_>, from: ProcessId, refused: Ballot, promised: Ballot) {
        trace!(cx, "nack", promised.round, promised.proposer);
        self.highest = self.highest.max(promised);
        if refused == self.promised && refused.proposer == cx.me() && promised > refused {
            trace!(cx, "preempted");
            self.step_down(cx, from, promised);
            if self.leader == Some(cx.me()) {
                self.leader = None;
            }
        }
    }

    /// Rejects a ballot that is too low, and reports the promised one.
    pub(super) fn reject(&self, cx: &mut Cx<'_>, sender: ProcessId, refused: Ballot) {
        let [_, owner] = ballot_facts(self.promised);
        let current = ("current", Fact::count(self.promised.round));
        let facts = [("sender", Fact::Process(sender)), ("round", Fact::count(refused.round)), current, owner];
        cx.note("multi-paxos.refuses", &facts);
        because(cx, || why::rejects(refused, self.promised));
        cx.send(sender, Message::Nack { refused, promised: self.promised });
    }

    /// Becomes leader once a majority has promised, which completes phase 1 for every slot.
    fn become_leader(&mut self, cx: &mut Cx<'_>) {
        let Role::Candidate { promises, reported, .. } = core::mem::replace(&mut self.role, Role::Follower) else {
            return;
        };
        because(cx, || why::leads(self.promised, promises));
        cx.cancel_timer(Timer::Election);
        cx.cancel_timer(Timer::PrepareRetry);
        let reported_last = reported.last_key_value().map_or(0, |(slot, _)| *slot);
        let last = reported_last.max(self.log.last());
        self.role = Role::Leader(LeaderState {
            next: last + 1,
            recovered: last,
            flight: Map::new(),
            queue: VecDeque::new(),
            granted: vec![0; usize::from(cx.node_count())],
            leased: Self::quorum(cx) == 1,
            retransmit_below: 0,
            holes: Vec::new(),
        });
        self.leader = Some(cx.me());
        let facts = [("round", Fact::count(self.promised.round)), ("slot", Fact::count(last + 1))];
        cx.mark(MarkKind::Leader, "multi-paxos.leader", &facts);
        trace!(cx, "elected");
        self.recover(cx, last, &reported);
        self.send_heartbeat(cx);
    }

    /// Re-proposes the highest-ballot value in each slot where a value may have been chosen, then fills the holes.
    fn recover(&mut self, cx: &mut Cx<'_>, last: u32, reported: &Map<u32, Proposal>) {
        let open: Vec<u32> = (self.log.prefix() + 1..=last).filter(|slot| !self.log.is_chosen(*slot)).collect();
        let mut holes = Vec::new();
        for slot in open {
            let own = self.log.proposal(slot);
            let found = if cx.has_mutant(Mutant::IgnoreAccepted) { own } else { reported.get(&slot).copied() };
            because(cx, || why::recovers(cx, self, slot, found, reported.get(&slot).copied()));
            let Some(Proposal { ballot, command }) = found else {
                holes.push(slot);
                continue;
            };
            if ballot.proposer != cx.me() {
                self.happened.push(MonitorEvent::Adopted);
            }
            let [round, owner] = ballot_facts(ballot);
            cx.note("multi-paxos.adopts", &[("slot", Fact::count(slot)), round, owner]);
            trace!(cx, "adopt", slot, ballot.round, ballot.proposer);
            let is_renumbered = cx.has_mutant(Mutant::RenumberAdopted);
            self.propose_at(cx, slot, if is_renumbered { renumbered(command) } else { command });
        }
        trace!(cx, "gaps", holes.len());
        for slot in holes {
            self.fill_hole(cx, slot);
        }
        self.apply_chosen(cx);
    }

    /// "We let it fill the gap immediately by proposing, as commands 136 and 137, a special no-op command that leaves
    /// the state unchanged" (Paxos Made Simple, §3).
    fn fill_hole(&mut self, cx: &mut Cx<'_>, slot: u32) {
        if cx.has_mutant(Mutant::SkipGap) {
            if let Role::Leader(state) = &mut self.role {
                state.holes.push(slot);
            }
            return;
        }
        trace!(cx, "fill-gap", slot);
        cx.note("multi-paxos.fills", &[("slot", Fact::count(slot)), ("round", Fact::count(self.promised.round))]);
        self.propose_at(cx, slot, Command::NoOp);
    }
}

/// Returns the command with the next serial number, which its client never requested. Used by
/// [`Mutant::RenumberAdopted`].
fn renumbered(command: Command) -> Command {
    match command {
        Command::Client { client, serial, op } => Command::Client { client, serial: serial.saturating_add(1), op },
        Command::NoOp | Command::Given(_) => command,
    }
}
