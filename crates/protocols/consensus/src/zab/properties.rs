//! The properties, and the monitor that checks them.

use super::Zab;
use super::server::Node;
use super::service::{Effect, Replica};
use super::tree::{Transaction, Tree, Zxid};
use super::worker::{Step, Worker};
use consistory_kernel::{Chunks, Map, MonitorReport, Observation, Observer, ProcessId};
use consistory_protocol_api::blocks::applied_log::Unhashed;
use consistory_protocol_api::properties;
use consistory_scene::Severity;

properties! { "zab.property." {
    /// All servers deliver the same transaction at each position.
    TOTAL_ORDER = always "total-order" from "§III";
    /// A server delivers each leader's transactions in order and without gaps, and none of an earlier leader afterwards.
    PRIMARY_ORDER = always "primary-order" from "§III";
    /// Before a leader broadcasts, it has delivered all that any server delivers from earlier epochs.
    PRIMARY_INTEGRITY = always "primary-integrity" from "§III";
    /// A client never reads from a state before one that it has seen.
    MONOTONIC_READS = always "monotonic-reads" from "Hunt 2010, §4.4";
    /// A worker holds the lock only if its child of `/lock` is the lowest, or its session has expired.
    LOCK_ORDER = always "lock-order" from "Hunt 2010, §2.4";
    /// A read misses a committed write.
    STALE_READ = sometimes "stale-read" from "Hunt 2010, §4.4", harmful(Severity::Setback);
    /// Two workers act as the holder of the lock.
    TWO_HOLDERS = sometimes "two-holders" from "Hunt 2010, §2.4", harmful(Severity::Setback);
    /// A follower discards proposals.
    TRUNCATED = sometimes "truncated" from "§V";
    /// A follower installs a snapshot.
    SNAPSHOT_INSTALLED = sometimes "snapshot-installed" from "§V";
    /// All running servers have delivered the leader's history, and the lock is held if it is wanted.
    PROGRESS = eventually "progress" from "§V";
    /// A server applies a write once, even if retries have put it into the history several times.
    NO_DUPLICATES = always "no-duplicates" from "Hunt 2010, §2.3";
} }

/// What violated a property: the position in the history, what a server had there, and what it should have had.
#[derive(Clone, Copy, Debug)]
pub(super) struct Evidence {
    pub(super) position: u32,
    pub(super) actual: Zxid,
    pub(super) expected: Zxid,
}

/// Checks the properties.
#[derive(Clone, Debug, Default, Hash)]
pub(crate) struct Monitor {
    /// The first transaction that was delivered at each position, and the tree that they give.
    delivered: Chunks<Transaction>,
    pub(super) tree: Tree,
    pub(super) evidence: Unhashed<Map<u8, Evidence>>,
    pub(super) statistics: Unhashed<Statistics>,
}

#[derive(Clone, Debug, Default)]
pub(super) struct Statistics {
    pub(super) stale_reads: u64,
    pub(super) lost_writes: u64,
    /// The highest established epoch.
    pub(super) epoch: u32,
    /// The serial numbers of each client's acknowledged writes that the leader of that epoch has.
    acknowledged: Map<ProcessId, Chunks<u32>>,
}

impl Observer<Zab> for Monitor {
    fn observe(&mut self, observation: &Observation<'_, Zab>, report: &mut MonitorReport) {
        let id = observation.changed;
        match observation.node() {
            Some(Node::Server(server)) => {
                for effect in &server.replica.effects.0 {
                    self.check_effect(id, &server.replica, *effect, report);
                }
            }
            Some(Node::Worker(Worker { step: Step::Holding, session, .. })) => {
                if let Some(first) = self.tree.children.values().next().filter(|_| !self.tree.has_expired(*session)) {
                    report.check(LOCK_ORDER, first == session, &[id, first.worker]);
                }
                let workers = observation.up().filter_map(|(_, node)| node.worker());
                if workers.filter(|other| other.step == Step::Holding).count() > 1 {
                    report.reach(TWO_HOLDERS);
                }
            }
            Some(Node::Worker(_)) | None => {}
        }
    }
}

impl Monitor {
    fn check_effect(&mut self, id: ProcessId, replica: &Replica, effect: Effect, report: &mut MonitorReport) {
        let Replica { tree, disk, .. } = replica;
        let mut check = |property, holds: bool, position, actual, expected| {
            report.check(property, holds, &[id]);
            if !holds {
                self.evidence.0.entry(property).or_insert(Evidence { position, actual, expected });
            }
        };
        match effect {
            Effect::Delivered { position, previous, transaction, is_executed } => {
                let zxid = transaction.zxid;
                let next = if zxid.epoch > previous.epoch {
                    Zxid { counter: 1, ..zxid }
                } else {
                    Zxid { counter: previous.counter + 1, ..previous }
                };
                check(PRIMARY_ORDER, zxid == next, position, zxid, next);
                if let Some(first) = self.delivered.get(position as usize - 1) {
                    check(TOTAL_ORDER, *first == transaction, position, zxid, first.zxid);
                } else {
                    // After a loss of disks, the server's history may not be the one that the monitor has seen.
                    let is_suspect =
                        is_executed && previous == self.tree.zxid && self.tree.reflects(transaction.change);
                    let is_original = |earlier: &&Transaction| earlier.change == transaction.change;
                    let original = if is_suspect { self.delivered.iter().find(is_original) } else { None };
                    check(NO_DUPLICATES, original.is_none(), position, zxid, original.map_or(zxid, |first| first.zxid));
                    self.delivered.push(transaction);
                    self.tree.apply(transaction);
                }
            }
            Effect::Established(epoch) => {
                let mut earlier = (1..).zip(self.delivered.iter()).skip(disk.snapshot.count as usize);
                let missing =
                    earlier.find(|(position, first)| first.zxid.epoch < epoch && disk.get(*position) != Some(**first));
                let (position, expected) = missing.map(|(position, first)| (position, first.zxid)).unwrap_or_default();
                check(PRIMARY_INTEGRITY, missing.is_none(), position, tree.zxid, expected);
                self.statistics.0.count_losses(epoch, tree, report);
            }
            Effect::Read { key, seen } => {
                check(MONOTONIC_READS, seen <= tree.zxid, tree.count + 1, tree.zxid, seen);
                if tree.values.get(&key) != self.tree.values.get(&key) {
                    self.statistics.0.stale_reads += 1;
                    report.reach(STALE_READ);
                }
            }
            Effect::Acknowledged(client, serial) => {
                let serials = self.statistics.0.acknowledged.entry(client).or_default();
                if serials.last() < Some(&serial) {
                    serials.push(serial);
                }
            }
            Effect::Truncated => report.reach(TRUNCATED),
            Effect::Installed => report.reach(SNAPSHOT_INSTALLED),
        }
    }
}

impl Statistics {
    fn count_losses(&mut self, epoch: u32, tree: &Tree, report: &mut MonitorReport) {
        self.epoch = self.epoch.max(epoch);
        for (client, serials) in self.acknowledged.iter_mut().filter(|_| epoch == self.epoch) {
            while serials.last() > Some(&tree.serials.last(*client)) {
                serials.truncate(serials.len() - 1);
                self.lost_writes += 1;
                report.lose_writes(1);
            }
        }
    }
}
