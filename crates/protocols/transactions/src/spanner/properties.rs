//! The paper's invariants, and the monitor that checks them against the true time.

use super::Spanner;
use super::layout::Shard;
use super::message::{Access, TxnId, Version};
use super::node::{Node, Phase, Report};
use super::stalls::Stalls;
use super::statistics::Statistics;
use super::store::Versions;
use consistory_kernel::{Fact, Map, MonitorReport, Observation, Observer, ProcessId, Time};
use consistory_protocol_api::blocks::applied_log::Unhashed;
use consistory_protocol_api::blocks::kv::Key;
use consistory_protocol_api::properties;

const CLOCKS: Option<&str> = Some("spanner.beyond");

properties! { "spanner.property." {
    /// A transaction that starts after a read-write transaction has committed gets a greater timestamp.
    EXTERNAL_CONSISTENCY = always "external-consistency" from "§4.1.2", unless(CLOCKS);
    /// A read at a timestamp sees every write up to it.
    STABLE_SNAPSHOTS = always "stable-snapshots" from "§4.1.3", unless(CLOCKS);
    /// A read-write transaction has read the last versions before its timestamp.
    SERIAL_READS = always "serial-reads" from "§4.1.2", unless(CLOCKS);
    /// All shards apply the same outcome and timestamp.
    ATOMICITY = always "atomicity" from "§4.2.1";
    /// The leases of a shard's leaders do not overlap.
    DISJOINT_LEASES = always "disjoint-leases" from "§4.1.1", unless(CLOCKS);
    /// `TT.now()` contains the true time.
    TRUE_TIME = always "true-time" from "§3", unless(CLOCKS);
    /// An older transaction wounds a younger one.
    WOUNDED = sometimes "wounded" from "§4.2.1";
    /// A read waits for the safe time.
    READ_WAITS = sometimes "read-waits" from "§4.1.3";
    /// Every shard has a leader with a lease, and no locks.
    SETTLED = eventually "settled" from "§4.1.1";
} }

/// The number of transactions whose outcomes are compared.
const OUTCOMES_MAX: usize = 256;

#[derive(Clone, Debug, Default, Hash)]
pub(crate) struct Monitor {
    /// The commit timestamp of each recent transaction, and when a shard first applied its outcome.
    outcomes: Map<TxnId, (Option<Time>, Time)>,
    /// When each client's last read-write transaction started.
    started: Map<ProcessId, Time>,
    versions: Versions,
    /// The greatest timestamp at which each key was read, by the property that requires the read to stay valid.
    read: Map<(u8, Key), Time>,
    /// The highest applied index of each shard. A replica behind it repeats what is already checked.
    applied: Map<Shard, u32>,
    /// The term, the end and the start of each shard's last lease.
    leases: Map<Shard, (u32, Time, Time)>,
    /// The subject and the two times of each property's last violation.
    pub(super) evidence: Unhashed<Map<u8, (Fact, [Time; 2])>>,
    pub(super) statistics: Unhashed<Statistics>,
    pub(super) stalls: Unhashed<Stalls>,
}

/// The checks of one step.
struct Checks<'a> {
    monitor: &'a mut Monitor,
    report: &'a mut MonitorReport,
    server: ProcessId,
    /// The true time of the step.
    time: Time,
}

impl Observer<Spanner> for Monitor {
    fn observe(&mut self, observation: &Observation<'_, Spanner>, report: &mut MonitorReport) {
        self.statistics.0.observe(observation);
        self.stalls.0.observe(observation);
        let Some(node) = observation.node().filter(|node| node.clock.is_some()) else { return };
        let applied = self.applied.entry(node.shard).or_default();
        let checked = core::mem::replace(applied, node.store.applied.max(*applied));
        let server = observation.changed;
        let time = observation.made_at;
        let mut checks = Checks { monitor: self, report, server, time };
        checks.require(TRUE_TIME, node.now.contains(time), Fact::Process(server), [node.now.earliest, node.now.latest]);
        checks.lease(node);
        for event in &node.reports.0 {
            match event {
                Report::Entered(client, phase) => checks.phase(*client, *phase),
                Report::Finished(index, part, commit) if *index > checked => {
                    checks.outcome(part.txn, *commit, observation.time);
                    if let Some(timestamp) = *commit {
                        part.accesses.iter().for_each(|access| checks.access(access, timestamp));
                    }
                }
                Report::Served(key, timestamp, version) => {
                    checks.read(STABLE_SNAPSHOTS, *key, *timestamp, version.timestamp);
                }
                Report::Wounded => checks.report.reach(WOUNDED),
                Report::ReadWaits => checks.report.reach(READ_WAITS),
                Report::Finished(..)
                | Report::Synchronised(..)
                | Report::TimedOut(_)
                | Report::LateResponse(_)
                | Report::Succeeded { .. } => {}
            }
        }
    }
}

impl Checks<'_> {
    fn require(&mut self, property: u8, holds: bool, subject: Fact, times: [Time; 2]) {
        self.report.check(property, holds, &[self.server]);
        if !holds {
            self.monitor.evidence.0.insert(property, (subject, times));
        }
    }

    fn lease(&mut self, node: &Node) {
        let Some(leader) = node.leader.as_ref().filter(|leader| node.now.latest < leader.lease_end()) else { return };
        let last = self.monitor.leases.entry(node.shard).or_default();
        let term = node.durable.term;
        let end = leader.lease_end();
        let (last_term, last_end, last_start) = *last;
        if (term, end) > (last_term, last_end) {
            let start = if term == last_term { last_start } else { self.time };
            *last = (term, end, start);
        }
        // Term 0 means that the shard has had no lease yet.
        if last_term != 0 && last_term != term {
            // A step on a slow disk is observed late, so this lease may be earlier than the last one that was recorded.
            let is_disjoint = if last_term < term { last_end <= self.time } else { end <= last_start };
            self.require(DISJOINT_LEASES, is_disjoint, Fact::Process(self.server), [self.time, last_end]);
        }
    }

    fn phase(&mut self, client: ProcessId, phase: Phase) {
        let (started, timestamp) = match phase {
            Phase::Reading => {
                self.monitor.started.insert(client, self.time);
                return;
            }
            Phase::CommitWait(timestamp) => (self.monitor.started[&client].min(self.time), timestamp),
            Phase::Snapshot(timestamp) => (self.time, timestamp),
            Phase::Preparing | Phase::Replicating | Phase::Ended => return,
        };
        let earlier = self.monitor.outcomes.values().filter(|(_, applied)| *applied < started);
        if let Some(last) = earlier.filter_map(|(commit, _)| *commit).max() {
            self.require(EXTERNAL_CONSISTENCY, last < timestamp, Fact::Process(client), [timestamp, last]);
        }
    }

    fn outcome(&mut self, txn: TxnId, commit: Option<Time>, applied: Time) {
        if let Some(&(other, _)) = self.monitor.outcomes.get(&txn) {
            return self.require(ATOMICITY, other == commit, Fact::Process(txn.client), [0; 2]);
        }
        if self.monitor.outcomes.len() == OUTCOMES_MAX {
            self.monitor.outcomes.pop_first();
        }
        self.monitor.outcomes.insert(txn, (commit, applied));
    }

    fn access(&mut self, Access { key, read, write }: Access, timestamp: Time) {
        if let Some(version) = read {
            self.read(SERIAL_READS, key, timestamp - 1, version);
        }
        if write.is_none() || self.monitor.versions.at(key, timestamp).timestamp == timestamp {
            return;
        }
        let latest = self.monitor.versions.latest(key).timestamp;
        self.require(SERIAL_READS, latest < timestamp, key.fact(), [latest, timestamp]);
        self.monitor.versions.add(key, Version { timestamp, value: write });
        for property in [STABLE_SNAPSHOTS, SERIAL_READS] {
            if let Some(&read) = self.monitor.read.get(&(property, key)) {
                self.require(property, read < timestamp, key.fact(), [read, timestamp]);
            }
        }
    }

    /// Requires that a read has returned the last version up to its timestamp, and that none is added later.
    fn read(&mut self, property: u8, key: Key, timestamp: Time, version: Time) {
        let last = self.monitor.versions.at(key, timestamp).timestamp;
        self.require(property, version == last, key.fact(), [timestamp, last]);
        let read = self.monitor.read.entry((property, key)).or_default();
        *read = timestamp.max(*read);
    }
}
