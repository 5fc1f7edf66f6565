//! The guarantees of each extension, and the Raft properties that the extensions put at risk, checked after every step.

use super::members::Members;
use super::node::Node;
use super::{RaftProduction, Reads};
use crate::raft::properties as basic;
use consistory_kernel::{Map, MonitorReport, NodeSet, Observer, ProcessId, Time};
use consistory_protocol_api::blocks::acknowledged_writes::{AcknowledgedWrites, Effect};
use consistory_protocol_api::blocks::applied_log::{AppliedLog, Unhashed};
use consistory_protocol_api::blocks::raft::log::Position;
use consistory_protocol_api::blocks::raft::rules::is_behind;
use consistory_protocol_api::{Property, properties};
use consistory_scene::Severity;

type Observation<'a> = consistory_kernel::Observation<'a, RaftProduction>;

/// Returns a property of basic Raft, citing a section of the dissertation instead of the paper.
const fn inherited(number: u8, source: &'static str) -> Property {
    Property { source, part: None, ..basic::ROWS[number as usize] }
}

properties! { "raft-production.property." {
    /// A term has at most one leader.
    ELECTION_SAFETY = (inherited(basic::ELECTION_SAFETY, "§3.4"));
    /// Every committed entry is in the logs of all later leaders.
    LEADER_COMPLETENESS = (inherited(basic::LEADER_COMPLETENESS, "§3.6"));
    /// No two servers apply different entries at one index.
    STATE_MACHINE_SAFETY = (inherited(basic::STATE_MACHINE_SAFETY, "§3.6.3"));
    /// With Pre-Vote, a new term is started only by a server that a quorum would vote for, or by a transfer target.
    BACKED_TERMS = always "backed-terms" from "§9.6";
    /// With Check Quorum, a leader stays in power only if a quorum has responded since the last check.
    LEADER_IN_TOUCH = always "leader-in-touch" from "§6.2";
    /// A read reflects every write acknowledged before it arrived. Lease reads require clock drift to stay within its
    /// bound.
    FRESH_READS = always "fresh-reads" from "§6.4";
    /// No server holds a lease once a later leader is elected, as long as clock drift stays within its bound.
    EXCLUSIVE_LEASE = always "exclusive-lease" from "§6.4.1";
    /// A server that is sent `TimeoutNow` has the leader's whole log.
    SUCCESSOR_READY = always "successor-ready" from "§3.10";
    /// A server that lacks a committed entry has no quorum, in its own configuration, whose logs would let it win.
    QUORUMS_OVERLAP = always "quorums-overlap" from "§4.1";
    /// A read is served after a round of heartbeats.
    INDEX_READ = sometimes "index-read" from "§6.4";
    /// A read is served under a lease.
    LEASE_READ = sometimes "lease-read" from "§6.4.1";
    /// A read is served from a state that lacks an acknowledged write to any key, with or without clock drift.
    STALE_READ = sometimes "stale-read" from "§6.4.1", harmful(Severity::Damage);
    /// The target of a leadership transfer wins the next term.
    TRANSFERRED = sometimes "transferred" from "§3.10";
    /// A learner becomes a voter.
    PROMOTED = sometimes "promoted" from "§4.2.1";
    /// One leader, known to a quorum, has committed its whole log.
    PROGRESS = (inherited(basic::PROGRESS, "§3.9"));
    /// A server responds to every `PreVote`, unless it believes that a leader is alive. Without a leader, the response
    /// may be the only message from which the sender can learn of a later term.
    PRE_VOTES_ANSWERED = always "pre-votes-answered" from "§3.3";
} }

/// An event of a step that the monitor cannot infer from the server's state afterwards.
#[derive(Clone, Copy, Debug)]
pub(super) enum MonitorEvent {
    /// A `PreVote` from this candidate arrived.
    PreVoteReceived(ProcessId),
    /// The server responded to it.
    PreVoteAnswered,
    /// The server granted a pre-vote to this candidate for this term.
    PreVoteGranted(ProcessId, u32),
    /// The server won an election.
    Elected,
    /// The leader received an `AppendEntries` response from this server.
    ResponseReceived(ProcessId),
    /// The leader stayed in power after a quorum check.
    QuorumChecked,
    /// The leader sent `TimeoutNow` to this server.
    TimeoutNowSent(ProcessId),
    /// The leader committed the entries up to this index.
    Committed(u32),
    /// The leader responded to the write at this index.
    WriteAcknowledged(u32, Effect),
    /// A read from this client arrived.
    ReadReceived(ProcessId),
    /// The leader served this client's read by read index.
    IndexReadServed(ProcessId),
    /// The leader served this client's read under its lease.
    LeaseReadServed(ProcessId),
}

/// Checks the properties during a run.
#[derive(Clone, Debug, Default, Hash)]
pub struct Monitor {
    states: Vec<ServerState>,
    /// The highest term that any server has reached.
    term: u32,
    /// The highest term that had a leader, and when that leader was elected.
    won: (u32, Unhashed<Time>),
    leaders: Map<u32, ProcessId>,
    /// By term: the last index that its leader committed, and the digest of the log up to there.
    committed: Map<u32, (u32, u64)>,
    pub(super) applied: AppliedLog,
    /// The index of the write that the first stale read missed.
    pub(super) missed: Unhashed<Option<u32>>,
    /// The first server that could be elected without a committed entry, the entry's index, and the server's voters.
    pub(super) rival: Unhashed<Option<(ProcessId, u32, NodeSet)>>,
    /// For each property, the first set of supporters that a server has mistaken for a quorum.
    pub(super) minorities: Unhashed<Map<u8, NodeSet>>,
    /// The highest index of an acknowledged write.
    acknowledged: u32,
    /// By server and client: the value of `acknowledged` when the read arrived.
    read_floors: Map<(ProcessId, ProcessId), u32>,
    /// The highest term that had begun when a clock drifted by more than 5 % between two steps. The leases of later
    /// terms are not affected.
    drift_term: Unhashed<u32>,
    pub(super) writes: AcknowledgedWrites,
}

/// A server's state after its last step, even if it has crashed since.
#[derive(Clone, Copy, Debug, Default, Hash)]
struct ServerState {
    term: u32,
    last: Position,
    members: Members,
    commit: u32,
    /// The simulation time, and the server's clock reading.
    times: Unhashed<(Time, Time)>,
    /// The servers that granted it a pre-vote for a term that has not started yet.
    pre_votes: NodeSet,
    /// The last term that a leader told it to start with `TimeoutNow`.
    transfer_term: u32,
    heard: NodeSet,
}

impl Observer<RaftProduction> for Monitor {
    fn observe(&mut self, world: &Observation<'_>, report: &mut MonitorReport) {
        self.states.resize(world.nodes.len(), ServerState::default());
        let me = world.changed;
        let Some(node) = world.node() else { return };
        let before = self.states[me.index()];
        let log = &node.durable.log;
        let members = node.members();
        let (time, clock) = before.times.0;
        let passed = world.made_at.saturating_sub(time);
        // Clocks round to microseconds.
        if node.clock.0.abs_diff(clock + passed) > passed / 20 + 2 {
            self.drift_term = Unhashed(self.term);
        }
        if node.term() > self.term {
            let backers = before.pre_votes.with(me);
            if world.config.pre_vote {
                let is_backed = before.transfer_term == node.term() || before.members.is_quorum(backers);
                self.check_support(BACKED_TERMS, is_backed, me, backers, report);
            } else {
                report.excuse(BACKED_TERMS);
            }
            self.term = node.term();
            for states in &mut self.states {
                states.pre_votes = NodeSet::EMPTY;
            }
        }
        let states = &mut self.states[me.index()];
        *states = ServerState {
            term: node.term(),
            last: log.last(),
            members,
            commit: node.commit,
            times: Unhashed((world.made_at, node.clock.0)),
            ..*states
        };
        for event in &node.events.0 {
            self.on_event(world, node, before.members, *event, report);
        }
        for index in before.commit + 1..=node.commit {
            let is_known = self.applied.contains(index);
            let divergence = self.applied.apply(me, index, log.chain(index));
            if is_known {
                report.check(STATE_MACHINE_SAFETY, divergence.from_first.is_none(), &[me]);
            }
        }
        if node.leader_state().is_some() && !(before.members.learners & members.voters).is_empty() {
            report.reach(PROMOTED);
        }
        if node.holds_lease(world.config, node.clock.0) {
            let is_superseded = self.won.0 > node.term() && self.won.1.0 <= world.made_at;
            self.check_lease(me, node.term(), !is_superseded, report);
        }
    }
}

impl Monitor {
    /// Returns the leader of the highest term that had one.
    pub(super) fn last_leader(&self) -> Option<ProcessId> {
        self.leaders.get(&self.won.0).copied()
    }

    /// Returns each term with the last index that its leader committed, and the digest of the log up to there.
    pub(super) fn committed_prefixes(&self) -> impl Iterator<Item = (u32, u32, u64)> {
        self.committed.iter().map(|(term, (index, chain))| (*term, *index, *chain))
    }

    /// Checks one event of a server whose configuration was `members` at the start of the step.
    fn on_event(
        &mut self,
        world: &Observation<'_>,
        node: &Node,
        members: Members,
        event: MonitorEvent,
        report: &mut MonitorReport,
    ) {
        let me = world.changed;
        let log = &node.durable.log;
        match event {
            MonitorEvent::PreVoteGranted(candidate, term) if term > self.term => {
                self.states[candidate.index()].pre_votes.insert(me);
            }
            MonitorEvent::PreVoteGranted(..) | MonitorEvent::PreVoteAnswered => {}
            MonitorEvent::PreVoteReceived(candidate) => {
                let is_answered = node.events.0.iter().any(|event| matches!(event, MonitorEvent::PreVoteAnswered));
                let holds = is_answered || node.ignores_candidates(world.config);
                report.check(PRE_VOTES_ANSWERED, holds, &[me, candidate]);
            }
            MonitorEvent::Elected => self.on_leader(world, node, report),
            MonitorEvent::ResponseReceived(from) => self.states[me.index()].heard.insert(from),
            MonitorEvent::QuorumChecked => {
                let heard = core::mem::take(&mut self.states[me.index()].heard).with(me);
                if world.config.check_quorum {
                    self.check_support(LEADER_IN_TOUCH, members.is_quorum(heard), me, heard, report);
                } else {
                    report.excuse(LEADER_IN_TOUCH);
                }
            }
            MonitorEvent::TimeoutNowSent(to) => {
                let transferee = &mut self.states[to.index()];
                transferee.transfer_term = transferee.transfer_term.max(node.term() + 1);
                if transferee.term <= node.term() {
                    report.check(SUCCESSOR_READY, transferee.last == log.last(), &[me.min(to), me.max(to)]);
                }
            }
            MonitorEvent::Committed(index) => self.on_commit(world, node, index, report),
            MonitorEvent::WriteAcknowledged(index, effect) => {
                self.acknowledged = self.acknowledged.max(index);
                self.writes.record(index, log.chain(index), effect, report);
            }
            MonitorEvent::ReadReceived(client) => {
                self.read_floors.insert((me, client), self.acknowledged);
            }
            MonitorEvent::IndexReadServed(client) | MonitorEvent::LeaseReadServed(client) => {
                let is_leased = matches!(event, MonitorEvent::LeaseReadServed(_));
                report.reach(if is_leased { LEASE_READ } else { INDEX_READ });
                let Some(&floor) = self.read_floors.get(&(me, client)).filter(|floor| **floor > 0) else { return };
                if node.commit < floor {
                    report.reach(STALE_READ);
                }
                if is_leased && node.term() <= self.drift_term.0 {
                    report.excuse(FRESH_READS);
                } else {
                    report.check(FRESH_READS, node.commit >= floor, &[me]);
                    self.missed.0 = self.missed.0.or((node.commit < floor).then_some(floor));
                }
            }
        }
    }

    fn on_leader(&mut self, world: &Observation<'_>, node: &Node, report: &mut MonitorReport) {
        let me = world.changed;
        let term = node.term();
        let log = &node.durable.log;
        self.states[me.index()].heard = NodeSet::EMPTY;
        if self.states[me.index()].transfer_term == term {
            report.reach(TRANSFERRED);
        }
        let is_first_leader = self.leaders.is_empty();
        let first = *self.leaders.entry(term).or_insert(me);
        if !is_first_leader {
            report.check(ELECTION_SAFETY, first == me, &[first.min(me), first.max(me)]);
        }
        for (_, (index, chain)) in self.committed.iter().filter(|(earlier, _)| **earlier < term) {
            report.check(LEADER_COMPLETENESS, log.chain(*index) == *chain, &[me]);
        }
        for (id, other) in world.up().filter(|(_, other)| other.term() < term) {
            if world.config.reads == Reads::Lease && other.leader_state().is_some() {
                let (time, clock) = self.states[id.index()].times.0;
                let holds_lease = other.holds_lease(world.config, clock + (world.time - time));
                self.check_lease(id, other.term(), !holds_lease, report);
            }
        }
        if term > self.won.0 {
            self.won = (term, Unhashed(world.time));
            self.writes.compare(|index| log.chain(index), report);
        }
    }

    /// Reports whether server `id` has enough support, and keeps the first set of `nodes` that was too small.
    fn check_support(&mut self, property: u8, holds: bool, id: ProcessId, nodes: NodeSet, report: &mut MonitorReport) {
        if !holds {
            self.minorities.0.entry(property).or_insert(nodes);
        }
        report.check(property, holds, &[id]);
    }

    /// Reports a check of the lease of leader `id`, unless a clock has drifted during its term.
    fn check_lease(&self, id: ProcessId, term: u32, is_exclusive: bool, report: &mut MonitorReport) {
        if term <= self.drift_term.0 {
            report.excuse(EXCLUSIVE_LEASE);
        } else {
            report.check(EXCLUSIVE_LEASE, is_exclusive, &[id]);
        }
    }

    /// Checks that no server without the committed entry leads a later term or could be elected.
    fn on_commit(&mut self, world: &Observation<'_>, node: &Node, index: u32, report: &mut MonitorReport) {
        let term = node.term();
        let chain = node.durable.log.chain(index);
        self.committed.insert(term, (index, chain));
        for (id, other) in world.up() {
            if other.leader_state().is_some() && other.term() > term {
                report.check(LEADER_COMPLETENESS, other.durable.log.chain(index) == chain, &[id]);
            }
        }
        let servers = || (0..).map(ProcessId).zip(&self.states);
        for (id, rival) in servers().filter(|(_, rival)| is_behind(rival.last, Position { index, term })) {
            let willing = servers().filter(|(_, voter)| !is_behind(rival.last, voter.last)).map(|(id, _)| id);
            if rival.members.voting().contains(id) {
                let willing: NodeSet = willing.collect();
                let could_win = rival.members.is_quorum(willing);
                self.rival.0 = self.rival.0.or(could_win.then(|| (id, index, willing & rival.members.voting())));
                report.check(QUORUMS_OVERLAP, !could_win, &[id.min(world.changed), id.max(world.changed)]);
            }
        }
    }
}
