//! Phase 2: the leader proposes a command in each slot within the window, and a value accepted by a majority is chosen.

use super::log::{Command, SlotEntry};
use super::message::Message;
use super::node::{Node, Role, ballot_facts};
use super::{Cx, Mutant, Timer, why};
use crate::ballot::Ballot;
use consistory_kernel::{Fact, MarkKind, NodeSet, ProcessId, Time, trace};
use consistory_protocol_api::blocks::kv::Op;
use consistory_protocol_api::decisions::because;

impl Node {
    /// Proposes a new command in the next slot, or queues it until the window has room.
    pub(super) fn propose(&mut self, cx: &mut Cx<'_>, command: Command) {
        let Role::Leader(state) = &mut self.role else { return };
        state.queue.push_back(command);
        self.propose_queued(cx);
        let prefix = self.log.prefix();
        if let Role::Leader(state) = &self.role
            && !state.queue.is_empty()
        {
            let waiting = ("waiting", Fact::count(state.queue.len()));
            let facts = [waiting, ("window", Fact::count(cx.config().window)), ("slot", Fact::count(prefix))];
            cx.note("multi-paxos.window_full", &facts);
            because(cx, || why::queues(cx, self, command));
        }
    }

    /// "It can propose commands i + 1 through i + α after commands 1 through i are chosen" (Paxos Made Simple, §3).
    fn propose_queued(&mut self, cx: &mut Cx<'_>) {
        loop {
            let open = self.log.prefix().saturating_add(cx.config().window);
            let Role::Leader(state) = &mut self.role else { return };
            let slot = state.holes.first().copied().unwrap_or(state.next);
            if slot > open {
                return;
            }
            let Some(command) = state.queue.pop_front() else { return };
            if slot == state.next {
                state.next += 1;
            } else {
                state.holes.remove(0);
            }
            trace!(cx, "dequeue", slot, self.log.prefix(), cx.config().window);
            note_proposal(cx, command, slot, self.promised);
            because(cx, || why::proposes(cx, SlotEntry { slot, ballot: self.promised, command }));
            self.propose_at(cx, slot, command);
        }
    }

    /// Proposes a command in a slot under the leader's ballot. The leader accepts it first.
    pub(super) fn propose_at(&mut self, cx: &mut Cx<'_>, slot: u32, command: Command) {
        trace!(cx, "propose", slot);
        let entry = SlotEntry { slot, ballot: self.promised, command };
        self.accept(cx, entry);
        let Role::Leader(state) = &mut self.role else { return };
        state.flight.insert(slot, NodeSet::single(cx.me()));
        let chosen = self.log.prefix();
        for peer in cx.peers() {
            cx.send(peer, Message::Accept { entry, chosen });
        }
        if Self::quorum(cx) == 1 {
            self.choose(cx, slot);
        }
    }

    /// Phase 2b: accepts the proposal, unless a higher ballot is promised.
    pub(super) fn on_accept(&mut self, cx: &mut Cx<'_>, from: ProcessId, entry: SlotEntry, chosen: u32) {
        let SlotEntry { slot, ballot, .. } = entry;
        trace!(cx, "on-accept", from, slot);
        trace!(cx, "accept-check", ballot.round, ballot.proposer, self.promised.round, self.promised.owner());
        if ballot < self.promised {
            if !cx.has_mutant(Mutant::AcceptLowerBallot) {
                trace!(cx, "accept-reject");
                self.reject(cx, from, ballot);
                return;
            }
            trace!(cx, "accept");
            because(cx, || why::accepts(self, entry));
            self.accept(cx, entry);
            cx.send(from, Message::Accepted { ballot, slot });
            return;
        }
        trace!(cx, "accept-follow");
        self.follow(cx, from, ballot);
        trace!(cx, "accept");
        if self.log.proposal(slot).is_none_or(|stored| stored.ballot < ballot) {
            because(cx, || why::accepts(self, entry));
            self.accept(cx, entry);
            let facts =
                [("slot", Fact::count(slot)), ("round", Fact::count(ballot.round)), ("leader", Fact::Process(from))];
            cx.note("multi-paxos.accepts", &facts);
        }
        cx.send(from, Message::Accepted { ballot, slot });
        trace!(cx, "accept-learn");
        self.learn_up_to(cx, ballot, chosen);
    }

    /// Follows the leader of `ballot`, and promises that ballot if it has not already.
    fn follow(&mut self, cx: &mut Cx<'_>, leader: ProcessId, ballot: Ballot) {
        if ballot > self.promised {
            self.promise(cx, ballot);
        }
        self.step_down(cx, leader, ballot);
        if self.leader != Some(leader) {
            because(cx, || why::follows(leader, ballot));
        }
        self.leader = Some(leader);
        self.eager = false;
        Self::reset_election_timer(cx);
    }

    /// Counts an acceptor's `Accepted` for the current ballot.
    pub(super) fn on_accepted(&mut self, cx: &mut Cx<'_>, from: ProcessId, ballot: Ballot, slot: u32) {
        trace!(cx, "on-accepted", from, slot);
        let current = self.promised;
        let Role::Leader(state) = &mut self.role else { return };
        let Some(nodes) = state.flight.get_mut(&slot).filter(|_| ballot == current) else { return };
        nodes.insert(from);
        trace!(cx, "count-accepted", nodes.count(), Self::quorum(cx));
        if usize::from(nodes.count()) >= Self::quorum(cx) {
            trace!(cx, "chosen");
            self.choose(cx, slot);
        }
    }

    /// Marks a slot as chosen, once a majority has accepted it in one ballot: "the value is chosen when a large enough
    /// set of acceptors have accepted it" (Paxos Made Simple, §2.2).
    fn choose(&mut self, cx: &mut Cx<'_>, slot: u32) {
        let Role::Leader(state) = &mut self.role else { return };
        let acceptors = state.flight.remove(&slot).unwrap_or(NodeSet::EMPTY);
        let Some(entry) = self.log.entry(slot) else { return };
        self.learn(entry);
        why::report_choice(cx, self, entry, acceptors);
        let facts = [("slot", Fact::count(slot)), ("round", Fact::count(entry.ballot.round))];
        cx.mark(MarkKind::Commit, "multi-paxos.chosen", &facts);
        if slot <= self.applied {
            // Only under `SkipGap` can a replica have applied later slots already.
            self.execute(cx, entry.command);
        }
        self.apply_chosen(cx);
        self.propose_queued(cx);
    }

    /// Sends a heartbeat with the end of the chosen prefix. Proposals that were already in flight at the previous
    /// heartbeat are resent to the nodes that have not accepted them.
    pub(super) fn send_heartbeat(&mut self, cx: &mut Cx<'_>) {
        let (ballot, chosen, stamp) = (self.promised, self.log.prefix(), self.clock);
        let Role::Leader(state) = &mut self.role else { return };
        trace!(cx, "heartbeat", chosen);
        let retransmit_below = core::mem::replace(&mut state.retransmit_below, state.next);
        let old = state.flight.range(..retransmit_below);
        let unanswered = old.filter_map(|(slot, nodes)| Some((self.log.entry(*slot)?, *nodes)));
        let unanswered: Vec<(SlotEntry, NodeSet)> = unanswered.collect();
        for peer in cx.peers() {
            cx.send(peer, Message::Heartbeat { ballot, chosen, stamp });
            for (entry, _) in unanswered.iter().filter(|(_, nodes)| !nodes.contains(peer)) {
                cx.send(peer, Message::Accept { entry: *entry, chosen });
            }
        }
        cx.set_timer_after(Timer::Heartbeat, cx.config().heartbeat);
    }

    /// Handles a heartbeat: follows the leader, grants the lease, and learns the chosen slots.
    pub(super) fn on_heartbeat(&mut self, cx: &mut Cx<'_>, from: ProcessId, ballot: Ballot, chosen: u32, stamp: Time) {
        trace!(cx, "on-heartbeat", from);
        trace!(cx, "heartbeat-check", ballot.round, ballot.proposer, self.promised.round, self.promised.owner());
        if ballot < self.promised {
            trace!(cx, "heartbeat-reject");
            self.reject(cx, from, ballot);
            return;
        }
        trace!(cx, "heartbeat-follow");
        self.follow(cx, from, ballot);
        self.grant_lease(cx, from, ballot, stamp);
        self.learn_up_to(cx, ballot, chosen);
    }
}

fn note_proposal(cx: &mut Cx<'_>, command: Command, slot: u32, ballot: Ballot) {
    let [round, _] = ballot_facts(ballot);
    let slot = ("slot", Fact::count(slot));
    let Command::Client { op, .. } = command else { return };
    let (note, key, value) = match op {
        Op::Read(key) => return cx.note("multi-paxos.proposes.read", &[slot, round, ("key", key.fact())]),
        Op::Write(key, value) => ("multi-paxos.proposes.write", key, value),
        Op::Append(key, value) => ("multi-paxos.proposes.append", key, value),
        Op::CompareAndSet(key, old, new) => {
            let (old, new) = (("old", Fact::Number(old)), ("new", Fact::Number(new)));
            return cx.note("multi-paxos.proposes.cas", &[slot, round, ("key", key.fact()), old, new]);
        }
    };
    cx.note(note, &[slot, round, ("key", key.fact()), ("value", Fact::Number(value))]);
}
