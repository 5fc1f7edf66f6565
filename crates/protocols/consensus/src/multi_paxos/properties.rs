//! The properties, checked after every step, and the counters behind the metrics.
//!
//! Each node reports the events of its last step, so checking costs time proportional to them. Unlike any node, the
//! monitor sees all acceptors: a value is chosen the instant a majority has accepted it.

use super::MultiPaxos;
use super::log::{Command, SlotEntry};
use super::node::{MonitorEvent, Node};
use super::slot_tracker::{SlotOutcome, SlotTracker};
use crate::ballot::Ballot;
use consistory_kernel::{Chunks, Map, MonitorReport, NodeSet, Observer, ProcessId, Time};
use consistory_protocol_api::blocks::acknowledged_writes::{AcknowledgedWrites, Effect};
use consistory_protocol_api::blocks::applied_log::{AppliedLog, ReceivedRequest, RequestLog, Unhashed, digest_of};
use consistory_protocol_api::blocks::kv::Op;
use consistory_protocol_api::{ConsensusProperty, properties};
use consistory_scene::Severity;

type Observation<'a> = consistory_kernel::Observation<'a, MultiPaxos>;

const CATCHING_UP: &str = "Chandra et al. 2007";
const CHOOSING: &str = "Lamport 2001, §2.2";
/// Paxos Made Live: leases, catching up.
const LEASES: &str = "Chandra et al. 2007, §5.2";
/// Paxos Made Moderately Complex: pre-emption.
const PRE_EMPTION: &str = "van Renesse, Altinbuken 2015, §2";
const PROGRESSING: &str = "Lamport 2001, §2.4";
const SAFETY: &str = "Lamport 2001, §2.1";
/// Paxos Made Simple: implementing a state machine.
const STATE_MACHINES: &str = "Lamport 2001, §3";

properties! { "multi-paxos.property." {
    /// "Only a single value is chosen" in each slot, and "a process never learns that a value has been chosen unless it
    /// actually has been" (Paxos Made Simple, §2.1).
    AGREEMENT = always "agreement" from SAFETY, with_part(ConsensusProperty::Agreement);
    /// "If a proposal with value v is chosen, then every higher-numbered proposal accepted by any acceptor has value v"
    /// (P2a, Paxos Made Simple, §2.2, which follows from P2b).
    CHOSEN_IS_STABLE = always "chosen-is-stable" from CHOOSING;
    /// "An acceptor can accept a proposal numbered n iff it has not responded to a prepare request having a number
    /// greater than n" (P1a, Paxos Made Simple, §2.2). Its promise also never decreases.
    PROMISE_KEPT = always "promise-kept" from CHOOSING;
    /// Of the command sequences that any two nodes have applied, one is a prefix of the other (Paxos Made Simple, §3).
    STATE_MACHINE_SAFETY = always "state-machine-safety" from STATE_MACHINES;
    /// "Only a value that has been proposed may be chosen" (Paxos Made Simple, §2.1): no-ops and client requests.
    VALIDITY = always "validity" from SAFETY, with_part(ConsensusProperty::Validity);
    /// A read served under the leader's lease reflects every write acknowledged before it (Paxos Made Live, §5.2).
    FRESH_READS = always "fresh-reads" from LEASES;
    /// A majority promises a candidate's ballot.
    LEADER_ELECTED = sometimes "leader-elected" from STATE_MACHINES;
    /// A value is chosen: a majority of acceptors has accepted one proposal.
    CHOSEN = sometimes "chosen" from CHOOSING;
    /// A new leader re-proposes a value from another node's ballot.
    VALUE_ADOPTED = sometimes "value-adopted" from STATE_MACHINES;
    /// A no-op that a new leader proposed in a hole is chosen.
    GAP_FILLED = sometimes "gap-filled" from STATE_MACHINES;
    /// A leader has several slots in flight at once.
    PIPELINED = sometimes "pipelined" from STATE_MACHINES;
    /// A node receives chosen entries that it was missing.
    CAUGHT_UP = sometimes "caught-up" from CATCHING_UP;
    /// A ballot ends without a majority, because a higher one has started.
    BALLOT_PRE_EMPTED = sometimes "ballot-pre-empted" from PRE_EMPTION, harmful(Severity::Setback);
    /// A leader serves a read locally.
    LOCAL_READ = sometimes "local-read" from LEASES;
    /// A leader serves a read locally from a state that lacks an acknowledged write to any key.
    STALE_READ = sometimes "stale-read" from LEASES, harmful(Severity::Damage);
    /// A majority follows one leader, and all of its proposals are chosen.
    PROGRESS = eventually "progress" from PROGRESSING, with_part(ConsensusProperty::Termination);
    /// No node ever applies two different commands in one slot, even after a restart.
    INTEGRITY = always "integrity" from STATE_MACHINES, with_part(ConsensusProperty::Integrity);
} }

/// Checks the properties during a run, and collects the metrics.
#[derive(Clone, Debug, Default, Hash)]
pub(crate) struct Monitor {
    states: Vec<NodeState>,
    pub(super) slots: SlotTracker,
    pub(super) applied: AppliedLog,
    pub(super) evidence: Unhashed<Evidence>,
    requests: RequestLog,
    /// The highest ballot started so far; `won` says whether it got a majority.
    begun: Ballot,
    won: bool,
    /// The highest slot with an acknowledged write.
    pub(super) acknowledged: u32,
    /// The acknowledged writes, and how many of them were lost.
    pub writes: AcknowledgedWrites,
    /// The highest ballot that had begun when a clock drifted or jumped beyond the lease margin. The leases of higher
    /// ballots are not affected.
    drift_ballot: Ballot,
    /// Number of ballots started.
    pub elections: u64,
    /// Number of ballots that got no majority before a higher one started: the equivalent of Raft's split votes.
    pub split_votes: u64,
    /// For each slot, the time from the first proposal until a node learned the chosen value, in microseconds.
    pub commit_latencies: Chunks<Time>,
    /// For each node, when it last became leader.
    pub won_at: Map<ProcessId, Time>,
    /// When the first leader was elected.
    pub(super) first_won_at: Unhashed<Option<Time>>,
}

/// What first violated each property, for the diagram.
#[derive(Clone, Copy, Debug, Default)]
pub(super) struct Evidence {
    /// The entry that was chosen or learned in a slot with another chosen value.
    pub(super) disagreeing: Option<SlotEntry>,
    /// The slot in which another value was accepted after one was chosen.
    pub(super) unstable: Option<u32>,
    /// The ballot that a node took part in, and the higher one that it had promised.
    pub(super) broken_promise: Option<(Ballot, Ballot)>,
    /// The learned entry that no client requested.
    pub(super) unrequested: Option<SlotEntry>,
}

/// A node's state after its last step.
#[derive(Clone, Debug, Default, Hash)]
struct NodeState {
    up: bool,
    promised: Ballot,
    /// The highest promise that is certainly on disk, because it was made before the last step.
    durable_promise: Ballot,
    candidate_ballot: Option<Ballot>,
    leader_ballot: Option<Ballot>,
    applied: u32,
    /// The simulation time of the step; `clock` is the node's clock reading.
    time: Time,
    clock: Time,
    /// The slots and ballots accepted in the last step, which a crash may undo if the disk is slow.
    accepted: Vec<(u32, Ballot)>,
}

impl Observer<MultiPaxos> for Monitor {
    /// Checks the node that has just taken a step.
    fn observe(&mut self, world: &Observation<'_>, report: &mut MonitorReport) {
        self.states.resize(world.nodes.len(), NodeState::default());
        let me = world.changed;
        let before = core::mem::take(&mut self.states[me.index()]);
        let Some(node) = world.node() else {
            for (slot, ballot) in before.accepted {
                self.slots.forget(slot, ballot, me, majority(world));
            }
            self.states[me.index()] = NodeState { durable_promise: before.durable_promise, ..NodeState::default() };
            return;
        };
        let mut now = NodeState {
            up: true,
            promised: node.promised,
            durable_promise: before.durable_promise.max(before.promised),
            candidate_ballot: node.candidate_ballot(),
            leader_ballot: node.leader_ballot(),
            applied: node.applied,
            time: world.made_at,
            clock: node.clock,
            accepted: Vec::new(),
        };
        if before.up {
            if drifts(&before, &now) {
                self.drift_ballot = self.begun;
            }
            if now.promised != before.promised && now.durable_promise > Ballot::NONE {
                self.check_promise(me, now.promised, now.durable_promise, report);
            }
            for event in &node.happened {
                self.on_event(world, node, *event, &mut now, report);
            }
        } else {
            self.on_boot(world, node, report);
        }
        self.on_ballot(world, &before, &now, report);
        if node.applied > before.applied {
            self.on_apply(world, node, before.applied, report);
        }
        if node.leader_state().is_some_and(|state| state.flight.len() > 1) {
            report.reach(PIPELINED);
        }
        self.states[me.index()] = now;
    }
}

impl Monitor {
    /// Records the accepted and chosen entries on a booting node's disk, which come from before a crash or from its
    /// initial log.
    fn on_boot(&mut self, world: &Observation<'_>, node: &Node, report: &mut MonitorReport) {
        for entry in node.log.entries_from(1) {
            let outcome = self.slots.accept(entry, world.changed, majority(world), world.time);
            self.report_outcome(entry, outcome, world.changed, report);
            if node.log.is_chosen(entry.slot) {
                let outcome = self.slots.learn(entry, world.time);
                self.report_outcome(entry, outcome, world.changed, report);
            }
        }
    }

    fn on_event(
        &mut self,
        world: &Observation<'_>,
        node: &Node,
        event: MonitorEvent,
        now: &mut NodeState,
        report: &mut MonitorReport,
    ) {
        let me = world.changed;
        match event {
            MonitorEvent::Asked(heard) => self.requests.record(&heard),
            MonitorEvent::Accepted(entry) => {
                if now.durable_promise > Ballot::NONE {
                    self.check_promise(me, entry.ballot, now.durable_promise, report);
                }
                now.accepted.push((entry.slot, entry.ballot));
                let outcome = self.slots.accept(entry, me, majority(world), world.time);
                self.report_outcome(entry, outcome, me, report);
            }
            MonitorEvent::Learned(entry) => self.on_learn(world, entry, report),
            MonitorEvent::Adopted => report.reach(VALUE_ADOPTED),
            MonitorEvent::CaughtUp => report.reach(CAUGHT_UP),
            MonitorEvent::Read => {
                report.reach(LOCAL_READ);
                if self.acknowledged == 0 {
                    return;
                }
                if node.applied < self.acknowledged {
                    report.reach(STALE_READ);
                }
                if node.promised <= self.drift_ballot {
                    report.excuse(FRESH_READS);
                } else {
                    report.check(FRESH_READS, node.applied >= self.acknowledged, &[me]);
                }
            }
        }
    }

    /// Checks Agreement and Validity for a learned entry.
    fn on_learn(&mut self, world: &Observation<'_>, entry: SlotEntry, report: &mut MonitorReport) {
        let me = world.changed;
        if let Command::Client { client, serial, op } = entry.command {
            let is_requested = self.requests.has(&ReceivedRequest { client, serial, op });
            report.check(VALIDITY, is_requested, &[me]);
            if !is_requested {
                self.evidence.0.unrequested.get_or_insert(entry);
            }
        }
        let mut outcome = self.slots.learn(entry, world.time);
        if outcome.agrees.take_if(|agrees| !*agrees).is_some() {
            let differs = |node: &Node| {
                node.log.is_chosen(entry.slot)
                    && node.log.proposal(entry.slot).is_some_and(|stored| stored.command != entry.command)
            };
            let other: NodeSet =
                world.up().filter(|(id, node)| *id != me && differs(node)).take(1).map(|(id, _)| id).collect();
            report.check(AGREEMENT, false, &other.with(me).to_vec());
            self.evidence.0.disagreeing.get_or_insert(entry);
        }
        self.report_outcome(entry, outcome, me, report);
        if let Some(latency) = outcome.latency {
            self.commit_latencies.push(latency);
            if entry.command == Command::NoOp {
                report.reach(GAP_FILLED);
            }
        }
    }

    /// Counts the ballots started, and those pre-empted by a higher one.
    fn on_ballot(&mut self, world: &Observation<'_>, before: &NodeState, now: &NodeState, report: &mut MonitorReport) {
        let leader_ballot = now.leader_ballot.filter(|_| now.leader_ballot != before.leader_ballot);
        // A node that is a quorum by itself campaigns and wins in one step.
        let begun = now.candidate_ballot.or(leader_ballot).filter(|ballot| before.candidate_ballot != Some(*ballot));
        if let Some(ballot) = begun {
            self.elections += 1;
            let pre_empts = self.begun > Ballot::NONE && !self.won;
            if ballot < self.begun || pre_empts {
                self.split_votes += 1;
                report.reach(BALLOT_PRE_EMPTED);
            }
            if ballot > self.begun {
                self.begun = ballot;
                self.won = false;
            }
        }
        if let Some(ballot) = leader_ballot {
            report.reach(LEADER_ELECTED);
            self.won |= ballot == self.begun;
            self.first_won_at.0.get_or_insert(world.time);
            self.won_at.insert(world.changed, world.time);
        }
    }

    /// Checks State Machine Safety and Integrity, and records acknowledged writes.
    fn on_apply(&mut self, world: &Observation<'_>, node: &Node, from: u32, report: &mut MonitorReport) {
        if self.applied.contains(from + 1) {
            report.evaluate(STATE_MACHINE_SAFETY);
        }
        if self.applied.was_applied_by(world.changed, from + 1) {
            report.evaluate(INTEGRITY);
        }
        for slot in from + 1..=node.applied {
            let chain = node.chain(slot);
            let command = node.log.proposal(slot).map(|stored| stored.command);
            let is_write = matches!(command, Some(Command::Client { op, .. }) if !matches!(op, Op::Read(_)));
            if node.is_leader() {
                let has_written = matches!(command, Some(Command::Client { client, serial, op })
                    if Effect::of(&node.store, client, serial, op) == Effect::Written);
                self.writes.choose(slot, digest_of(&command), has_written, report);
                if is_write {
                    self.acknowledged = self.acknowledged.max(slot);
                }
            }
            let difference = self.applied.apply(world.changed, slot, chain);
            if difference.from_itself {
                report.violate(INTEGRITY, &[world.changed]);
            }
            if let Some(first) = difference.from_first {
                let holder = world.up().find(|(_, node)| node.chain(slot) == first);
                let nodes: NodeSet = holder.map(|(id, _)| id).into_iter().collect();
                report.violate(STATE_MACHINE_SAFETY, &nodes.with(world.changed).to_vec());
            }
        }
    }

    /// Checks that a node takes part in no ballot below its promise.
    fn check_promise(&mut self, node: ProcessId, ballot: Ballot, promised: Ballot, report: &mut MonitorReport) {
        report.check(PROMISE_KEPT, ballot >= promised, &[node]);
        if ballot < promised {
            self.evidence.0.broken_promise.get_or_insert((ballot, promised));
        }
    }

    /// Reports the properties that an observation of an entry at `node` reached or violated.
    fn report_outcome(&mut self, entry: SlotEntry, outcome: SlotOutcome, node: ProcessId, report: &mut MonitorReport) {
        if outcome.chosen {
            report.reach(CHOSEN);
        }
        if let Some(agrees) = outcome.agrees {
            report.check(AGREEMENT, agrees, &[node]);
            if !agrees {
                self.evidence.0.disagreeing.get_or_insert(entry);
            }
        }
        if outcome.follows_choice {
            report.evaluate(CHOSEN_IS_STABLE);
        }
        if !outcome.unstable.is_empty() {
            report.violate(CHOSEN_IS_STABLE, &outcome.unstable.to_vec());
            self.evidence.0.unstable.get_or_insert(entry.slot);
        }
    }
}

/// Returns whether a clock ran more than 5 % fast or slow between two steps, or was set.
fn drifts(before: &NodeState, now: &NodeState) -> bool {
    let elapsed = now.time - before.time;
    let measured = now.clock.saturating_sub(before.clock);
    now.clock < before.clock || elapsed.abs_diff(measured) > elapsed / 20 + 2
}

fn majority(world: &Observation<'_>) -> u32 {
    u32::try_from(world.nodes.len() / 2 + 1).unwrap_or(u32::MAX)
}
