//! Checks the store's guarantees after every step, and counts the anomalies that it permits.
//!
//! If R + W > N, the owners that respond to a read intersect those that acknowledged a write. The monitor therefore
//! groups acknowledged writes by the number of owners that stored them, and compares each read's result with them.

use super::coordinator::{Completed, Operation};
use super::node::Node;
use super::op::Op;
use super::staleness::{AgeHistogram, Predictions};
use super::version::{Version, VersionSet};
use super::write_log::{Position, WriteLog};
use super::{QuorumStore, Versioning, ring};
use consistory_kernel::{Map, MonitorReport, Observation, Observer, ProcessId, Set, Time};
use consistory_protocol_api::blocks::applied_log::Unhashed;
use consistory_protocol_api::blocks::kv::Key;
use consistory_protocol_api::properties;
use consistory_scene::Severity;
use std::rc::Rc;

const DYNAMO: &str = "DeCandia et al. 2007, §4.5";
const HINTS: &str = "DeCandia et al. 2007, §4.6";
const TREES: &str = "DeCandia et al. 2007, §4.7";
const REPAIR: &str = "DeCandia et al. 2007, §5";
const STALENESS: &str = "Bailis et al. 2012, §2";
const DOTS: &str = "Almeida et al. 2014";
const TOMBSTONES: &str = "Apache Cassandra, Tombstones";

properties! { "quorum-store.property." {
    /// Quorum intersection: W distinct nodes store each acknowledged write. If the owners among them must intersect
    /// those that a read contacted, the read returns that write or a version that supersedes it. Under
    /// last-writer-wins, that may be an earlier write.
    QUORUMS_MEET = always "quorums-meet" from DYNAMO;
    /// A node removes a stored version only when a newer one supersedes it, or when it is an expired tombstone.
    COPIES_GROW = always "copies-grow" from DYNAMO;
    /// A fallback node keeps a hint until the owner has stored it.
    HINTS_ARRIVE = always "hints-arrive" from HINTS;
    /// No version is a sibling of one whose writer had seen it. Version vectors with per-server entries do not
    /// guarantee this.
    TRUE_SIBLINGS = always "true-siblings" from DOTS;
    /// A read returns a value older than a write that was acknowledged before the read began.
    STALE_READ = sometimes "stale-read" from STALENESS, harmful(Severity::Damage);
    /// An acknowledged write is discarded although no later write followed it.
    LOST_UPDATE = sometimes "lost-update" from DOTS, harmful(Severity::Damage);
    /// A version is a sibling of one whose writer had seen it.
    FALSE_SIBLING = sometimes "false-sibling" from DOTS, harmful(Severity::Setback);
    /// A key has siblings: concurrent versions.
    SIBLINGS = sometimes "siblings" from DYNAMO;
    /// A fallback node stores a hint.
    STANDS_IN = sometimes "stands-in" from HINTS;
    /// Read repair updates a stale replica.
    READ_REPAIRS = sometimes "read-repairs" from REPAIR;
    /// No running node has a pending operation or a hint.
    PROGRESS = eventually "progress" from HINTS;
    /// Convergence: all running nodes that own or store a key have the same versions.
    AGREEMENT = eventually "agreement" from TREES;
    /// A replica stores a deleted value again, after the tombstone has expired.
    RESURRECTION = sometimes "resurrection" from TOMBSTONES, harmful(Severity::Damage);
} }

/// The acknowledged versions of a key, indexed by the number of owners that had stored them.
type Acknowledged = Rc<Vec<VersionSet>>;

type View<'a> = Observation<'a, QuorumStore>;

/// The state of a key when a coordinator begins a read.
#[derive(Clone, Debug, Default, Hash)]
struct KeySnapshot {
    acknowledged: Acknowledged,
    /// The time since the last write was acknowledged.
    age: Unhashed<Option<Time>>,
}

/// The largest number of missed writes that the histogram distinguishes.
const BEHIND_MAX: usize = 15;

/// The versions of a key that a replica or a read should have had, and the number of nodes that store them.
#[derive(Clone, Debug)]
pub(super) struct Evidence {
    pub(super) key: Key,
    pub(super) expected: VersionSet,
    pub(super) holders: usize,
}

/// Checks the properties over a run.
#[derive(Clone, Debug, Default, Hash)]
pub(crate) struct Monitor {
    /// The replicas on each node's disk. A replica that was purged or lost is empty.
    copies: Map<(ProcessId, Key), Rc<VersionSet>>,
    /// The hints, by fallback node, key and owner.
    hints: Map<(ProcessId, Key, ProcessId), Rc<VersionSet>>,
    /// The merge of the tombstones that any node has purged.
    purged: Map<Key, Rc<VersionSet>>,
    acknowledged: Map<Key, Acknowledged>,
    /// The state of each read's key when it began, by coordinator and operation number.
    began: Map<(ProcessId, u32), KeySnapshot>,
    logs: Map<Key, WriteLog>,
    /// The serial number and key of each client's acknowledged write, until the client has received the reply.
    replies: Map<ProcessId, (u32, Key)>,
    /// The serial number of each client's last read and, until it is counted, when it first reached a node.
    reads: Map<ProcessId, (u32, Option<Position>)>,
    written_at: Unhashed<Map<Key, Time>>,
    pub(super) ages: Unhashed<AgeHistogram>,
    pub(super) predictions: Predictions,
    /// What each property's last violation was about.
    pub(super) evidence: Unhashed<Map<u8, Evidence>>,
    /// The number of reads that returned a value older than a write acknowledged before they began.
    pub stale_reads: u64,
    /// A histogram of reads by the number of writes that they were behind. The last bucket includes larger numbers.
    pub behind: [u32; BEHIND_MAX + 1],
    /// The number of lost updates, except those that lost to a write that overlapped them in time. A linearizable store
    /// also keeps only one of two such writes, so comparisons do not count them.
    pub lost_writes: u64,
    /// The number of acknowledged writes that were discarded although no later write followed them.
    pub lost_updates: u64,
}

impl Observer<QuorumStore> for Monitor {
    /// Checks the node that has just taken a step.
    fn observe(&mut self, world: &View<'_>, report: &mut MonitorReport) {
        self.complete_writes(world);
        let Some(node) = world.node() else { return self.on_crash(world, report) };
        if let Some(number) = node.last.begun
            && let Some(operation) = node.running.get(&number)
        {
            self.on_begin(world, node, number, operation);
        }
        for key in &node.last.stored {
            self.on_stored(world, *key, &node.durable.replica(*key), report);
        }
        self.check_hint(world, node, report);
        if node.last.repaired {
            report.reach(READ_REPAIRS);
        }
        match &node.last.done {
            Some(done) if matches!(done.asked.op, Op::Read(_)) => {
                self.check_intersection(world, done, report);
                self.count_read(done, report);
            }
            Some(done) => self.on_written(world, done, report),
            None => {}
        }
    }
}

impl Monitor {
    /// Returns the keys that were ever stored, sorted.
    pub(crate) fn keys(&self) -> impl Iterator<Item = Key> {
        self.copies.keys().map(|(_, key)| *key).collect::<Set<Key>>().into_iter()
    }

    /// Checks a property at the node that has taken the step. If it fails, records the versions of the key that were
    /// expected.
    fn require(
        &mut self,
        world: &View<'_>,
        property: u8,
        holds: bool,
        (key, expected): (Key, &VersionSet),
        report: &mut MonitorReport,
    ) {
        report.check(property, holds, &[world.changed]);
        if !holds {
            self.keep_evidence(world, property, key, expected);
        }
    }

    fn keep_evidence(&mut self, world: &View<'_>, property: u8, key: Key, expected: &VersionSet) {
        let held =
            stored(&self.copies, &self.hints, key).filter(|(_, held)| world.config.versions.knows(held, expected));
        let holders = held.map(|(node, _)| node).collect::<Set<_>>().len();
        self.evidence.0.insert(property, Evidence { key, expected: expected.clone(), holders });
    }

    /// Records the acknowledgements that have reached their clients since the last step.
    fn complete_writes(&mut self, world: &View<'_>) {
        self.replies.retain(|client, (serial, key)| {
            let last = world.last_acknowledged(*client);
            if last == *serial {
                self.logs.entry(*key).or_default().complete(*client, *serial);
            }
            last < *serial
        });
    }

    /// Forgets a crashed node's reads, and whatever its disk has lost.
    fn on_crash(&mut self, world: &View<'_>, report: &mut MonitorReport) {
        let me = world.changed;
        let disk = world.disk();
        self.began.retain(|(coordinator, _), _| *coordinator != me);
        for ((_, key), copy) in self.copies.iter_mut().filter(|((node, _), _)| *node == me) {
            *copy = disk.replica(*key);
        }
        self.hints.retain(|(node, ..), _| *node != me);
        for ((key, owner), hint) in &disk.hints {
            self.hints.insert((me, *key, *owner), Rc::clone(hint));
        }
        for key in self.logs.keys().copied().collect::<Vec<_>>() {
            self.count_lost(world, key, report);
        }
    }

    fn on_begin(&mut self, world: &View<'_>, node: &Node, number: u32, operation: &Operation) {
        let me = world.changed;
        let request = &operation.asked;
        let key = operation.asked.op.key();
        let log = self.logs.entry(key).or_default();
        if let Some(version) = &operation.version {
            return log.begin(request, version);
        }
        if self.reads.get(&request.client).is_none_or(|(serial, _)| *serial < request.serial) {
            self.reads.insert(request.client, (request.serial, Some(log.now())));
        }
        self.began.retain(|(coordinator, number), _| *coordinator != me || node.running.contains_key(number));
        let age = Unhashed(self.written_at.0.get(&key).map(|time| world.time - time));
        let acknowledged = self.acknowledged.get(&key).cloned().unwrap_or_default();
        self.began.insert((me, number), KeySnapshot { acknowledged, age });
    }

    fn on_stored(&mut self, world: &View<'_>, key: Key, after: &Rc<VersionSet>, report: &mut MonitorReport) {
        let me = world.changed;
        let versioning = world.config.versions;
        let before = self.copies.insert((me, key), Rc::clone(after)).unwrap_or_default();
        let log = self.logs.entry(key).or_default();
        if after.versions.is_empty() && before.is_deleted() {
            log.expire(&before);
            let purged = self.purged.entry(key).or_default();
            *purged = Rc::new(versioning.merge(purged, &before));
            return;
        }
        log.replace(&before, after);
        self.count_lost(world, key, report);
        if !before.versions.is_empty() {
            self.require(world, COPIES_GROW, versioning.covers(after, &before), (key, &before), report);
        }
        if let Some(purged) = self.purged.get(&key) {
            let is_deleted = |version: &Version| match versioning {
                Versioning::LastWriterWins => Some(version) < purged.newest(),
                Versioning::Server | Versioning::Client | Versioning::Dotted => purged.seen.knows(version.dot),
            };
            if after.live().any(|version| is_deleted(version) && !before.has(version.dot)) {
                report.reach(RESURRECTION);
            }
        }
        if after.versions.len() > 1 {
            report.reach(SIBLINGS);
        }
        let is_false = after.false_sibling().is_some();
        if is_false {
            report.reach(FALSE_SIBLING);
        }
        // A false sibling can arise only where versions meet.
        if !before.versions.is_empty() || after.versions.len() > 1 {
            match versioning {
                Versioning::LastWriterWins => {}
                Versioning::Server => report.excuse(TRUE_SIBLINGS),
                Versioning::Client | Versioning::Dotted => {
                    self.require(world, TRUE_SIBLINGS, !is_false, (key, after), report);
                }
            }
        }
    }

    fn check_hint(&mut self, world: &View<'_>, node: &Node, report: &mut MonitorReport) {
        let Some((key, owner)) = node.last.hinted else { return };
        let me = world.changed;
        let versioning = world.config.versions;
        if let Some(hint) = node.durable.hints.get(&(key, owner)) {
            report.reach(STANDS_IN);
            let before = self.hints.insert((me, key, owner), Rc::clone(hint)).unwrap_or_default();
            self.logs.entry(key).or_default().replace(&before, hint);
        } else if let Some(hint) = self.hints.remove(&(me, key, owner)) {
            let copy = self.copies.get(&(owner, key)).cloned().unwrap_or_default();
            let is_delivered = versioning.covers(&copy, &hint);
            if !is_delivered && self.is_purged(versioning, key, &copy, &hint) {
                report.excuse(HINTS_ARRIVE);
            } else {
                self.require(world, HINTS_ARRIVE, is_delivered, (key, &hint), report);
            }
        }
        self.count_lost(world, key, report);
    }

    /// Compares a read's result with the versions that were acknowledged before its coordinator began it.
    fn check_intersection(&mut self, world: &View<'_>, done: &Completed, report: &mut MonitorReport) {
        let Some(before) = self.began.remove(&(world.changed, done.number)) else { return };
        let versioning = world.config.versions;
        let key = done.asked.op.key();
        let is_returned = |version_set: &&VersionSet| versioning.knows(&done.kept, version_set);
        if let Some(age) = before.age.0 {
            self.ages.0.count(world.config, age, !before.acknowledged.iter().all(|written| is_returned(&written)));
        }
        let groups = before.acknowledged.iter().enumerate().filter(|(_, written)| !written.versions.is_empty());
        let intersecting = groups.filter(|(owners, _)| owners + done.owners > owner_count(world));
        let due: Vec<&VersionSet> = intersecting.map(|(_, written)| written).collect();
        let missed: Vec<&VersionSet> = due.iter().copied().filter(|written| !is_returned(written)).collect();
        let is_expired = |written: &&VersionSet| self.is_purged(versioning, key, &done.kept, written);
        if !due.is_empty() && (missed.is_empty() || !missed.iter().all(is_expired)) {
            self.require(world, QUORUMS_MEET, missed.is_empty(), (key, missed.first().unwrap_or(&due[0])), report);
        } else if !before.acknowledged.is_empty() {
            report.excuse(QUORUMS_MEET);
        }
    }

    /// Counts a read, once even if its client retried it at several nodes.
    fn count_read(&mut self, done: &Completed, report: &mut MonitorReport) {
        let read = self.reads.get_mut(&done.asked.client).filter(|(serial, _)| *serial == done.asked.serial);
        let Some(began) = read.and_then(|(_, began)| began.take()) else { return };
        let missed = self.logs.get(&done.asked.op.key()).map_or(0, |log| log.missed_by(&done.kept, began));
        self.behind[missed.min(BEHIND_MAX)] += 1;
        if missed > 0 {
            self.stale_reads += 1;
            report.reach(STALE_READ);
        }
    }

    fn on_written(&mut self, world: &View<'_>, done: &Completed, report: &mut MonitorReport) {
        let versioning = world.config.versions;
        let copies = owner_count(world);
        let (client, serial, key) = (done.asked.client, done.asked.serial, done.asked.op.key());
        self.written_at.0.insert(key, world.time);
        let acknowledged = Rc::make_mut(self.acknowledged.entry(key).or_default());
        acknowledged.resize(copies + 1, VersionSet::default());
        let slot = &mut acknowledged[done.owners.min(copies)];
        *slot = versioning.merge(slot, &done.kept);

        let quorum = done.contacted.min(world.config.write_quorum as usize);
        let holders = stored(&self.copies, &self.hints, key).filter(|(_, held)| versioning.knows(held, &done.kept));
        let is_quorum = holders.map(|(node, _)| node).collect::<Set<_>>().len() >= quorum;
        // Only reads count as evaluations of the property, since only they test the intersection.
        if !is_quorum && !self.is_purged(versioning, key, &VersionSet::default(), &done.kept) {
            report.violate(QUORUMS_MEET, &[world.changed]);
            self.keep_evidence(world, QUORUMS_MEET, key, &done.kept);
        }

        let is_latest = self.replies.get(&client).is_none_or(|(last, _)| *last < serial);
        if is_latest && world.last_acknowledged(client) < serial {
            self.replies.insert(client, (serial, key));
        }
        self.logs.entry(key).or_default().acknowledge(client, serial);
        self.count_lost(world, key, report);
    }

    /// Counts the acknowledged writes of a key that have just disappeared from the last disk.
    fn count_lost(&mut self, world: &View<'_>, key: Key, report: &mut MonitorReport) {
        let stored: Vec<&VersionSet> = stored(&self.copies, &self.hints, key).map(|(_, held)| held).collect();
        let lost = self.logs.get_mut(&key).map(|log| log.take_lost(&stored)).unwrap_or_default();
        if lost.total > 0 {
            let by_timestamp = world.config.versions == Versioning::LastWriterWins;
            self.lost_updates += lost.total;
            self.lost_writes += lost.total - if by_timestamp { lost.concurrent } else { 0 };
            report.reach(LOST_UPDATE);
        }
    }

    /// Returns whether purged tombstones account for everything in `expected` that `found` lacks.
    fn is_purged(&self, versioning: Versioning, key: Key, found: &VersionSet, expected: &VersionSet) -> bool {
        self.purged.get(&key).is_some_and(|purged| versioning.knows(&versioning.merge(found, purged), expected))
    }
}

/// Iterates over the replicas and hints of a key, each with the node that stores it.
fn stored<'a>(
    copies: &'a Map<(ProcessId, Key), Rc<VersionSet>>,
    hints: &'a Map<(ProcessId, Key, ProcessId), Rc<VersionSet>>,
    key: Key,
) -> impl Iterator<Item = (ProcessId, &'a VersionSet)> {
    let copies = copies.iter().map(|((node, key), held)| (*node, *key, held));
    let hints = hints.iter().map(|((node, key, _), held)| (*node, *key, held));
    copies.chain(hints).filter(move |(_, other, _)| *other == key).map(|(node, _, held)| (node, &**held))
}

fn owner_count(world: &View<'_>) -> usize {
    ring::owner_count(world.config.replicas, u16::try_from(world.nodes.len()).unwrap_or(u16::MAX))
}
