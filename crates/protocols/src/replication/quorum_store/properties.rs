//! Checks the store's guarantees after every step, and counts the anomalies that it permits.
//!
//! If R + W > N, the owners that respond to a read intersect those that acknowledged a write. The monitor therefore
//! groups acknowledged writes by the number of owners that stored them, and compares each read's result with them.

use super::coordinator::Completed;
use super::op::Op;
use super::staleness::AgeHistogram;
use super::version::{Context, Version, VersionSet};
use super::{Config, QuorumStore, Versioning, ring};
use crate::api::metadata::properties;
use crate::blocks::applied_log::Unhashed;
use crate::blocks::kv::Key;
use consistory_kernel::{Map, MonitorReport, Observation, Observer, ProcessId, Time};
use consistory_scene::Severity;
use std::rc::Rc;

const DYNAMO: &str = "DeCandia et al. 2007, §4.5";
const HINTS: &str = "DeCandia et al. 2007, §4.6";
const TREES: &str = "DeCandia et al. 2007, §4.7";
const STALENESS: &str = "Bailis et al. 2012, §2";
const DOTS: &str = "Almeida et al. 2014";

properties! { "quorum-store.property." {
    /// Quorum intersection: a read sees every write whose acknowledging owners must intersect the owners that it read.
    QUORUMS_MEET = always "quorums-meet" from DYNAMO;
    /// A node removes a stored version only when a newer one supersedes it.
    COPIES_GROW = always "copies-grow" from DYNAMO;
    /// A fallback node keeps a hint until the owner has stored it.
    HINTS_ARRIVE = always "hints-arrive" from HINTS;
    /// No version is a sibling of one whose writer had seen it. Version vectors with per-server entries do not
    /// guarantee this.
    TRUE_SIBLINGS = always "true-siblings" from DOTS;
    /// A read misses a write that was acknowledged before the read began.
    STALE_READ = sometimes "stale-read" from STALENESS, harmful(Severity::Damage);
    /// An acknowledged write is overwritten by a writer that had not seen it.
    LOST_UPDATE = sometimes "lost-update" from DOTS, harmful(Severity::Damage);
    /// A version is a sibling of one whose writer had seen it.
    FALSE_SIBLING = sometimes "false-sibling" from DOTS, harmful(Severity::Setback);
    /// A key has siblings: concurrent versions.
    SIBLINGS = sometimes "siblings" from DYNAMO;
    /// A fallback node stores a hint.
    STANDS_IN = sometimes "stands-in" from HINTS;
    /// Read repair updates a stale replica.
    READ_REPAIRS = sometimes "read-repairs" from DYNAMO;
    /// No running node has a pending operation or a hint.
    PROGRESS = eventually "progress" from HINTS;
    /// Convergence: all running owners of a key have the same versions.
    AGREEMENT = eventually "agreement" from TREES;
} }

/// The acknowledged versions of a key, indexed by the number of owners that had stored them.
type Acknowledged = Rc<Vec<VersionSet>>;

/// The state of a key when an operation begins.
#[derive(Clone, Debug, Default, Hash)]
struct KeySnapshot {
    acknowledged: Acknowledged,
    recent: Recent,
    /// The time since the last write was acknowledged.
    age: Unhashed<Option<Time>>,
}

/// The most recent acknowledged writes of a key, each with its writer's context, in timestamp order.
type Recent = Rc<Vec<(Version, Rc<Context>)>>;

/// The number of recent writes kept per key, to measure how many versions a read is behind.
const RECENT: usize = 15;

/// Checks the properties over a run.
#[derive(Clone, Debug, Default, Hash)]
pub struct Monitor {
    /// The replicas on each node's disk.
    copies: Map<(ProcessId, Key), Rc<VersionSet>>,
    /// The hints, by fallback node, key and owner.
    hints: Map<(ProcessId, Key, ProcessId), Rc<VersionSet>>,
    acknowledged: Map<Key, Acknowledged>,
    recent: Map<Key, Recent>,
    /// The state of each operation's key when it began, by coordinator and operation number.
    began: Map<(ProcessId, u32), KeySnapshot>,
    written_at: Unhashed<Map<Key, Time>>,
    pub(super) ages: Unhashed<AgeHistogram>,
    /// The number of reads that missed an acknowledged write.
    pub stale_reads: u64,
    /// A histogram of reads by the number of versions that they were behind. The last bucket includes larger numbers.
    pub behind: [u32; RECENT + 1],
    /// The number of acknowledged writes that never became visible, because an earlier write has a later timestamp.
    pub lost_writes: u64,
    /// The number of acknowledged writes that were overwritten unseen.
    pub lost_updates: u64,
}

impl Observer<QuorumStore> for Monitor {
    /// Checks the node that has just taken a step.
    fn observe(&mut self, world: &Observation<'_, QuorumStore>, report: &mut MonitorReport) {
        let me = world.changed;
        let Some(node) = world.node() else {
            self.began.retain(|(coordinator, _), _| *coordinator != me);
            return;
        };
        let config = world.config;
        for key in &node.last.stored {
            self.on_stored(me, *key, &node.durable.replica(*key), config, report);
        }
        if let Some((key, owner)) = node.last.hinted {
            let hint = node.durable.hints.get(&(key, owner));
            self.on_hinted((me, key, owner), hint, config, report);
        }
        if node.last.repaired {
            report.reach(READ_REPAIRS);
        }
        if let Some(number) = node.last.begun {
            self.began.retain(|(coordinator, number), _| *coordinator != me || node.running.contains_key(number));
            let key = node.running.get(&number).map(|operation| operation.asked.op.key());
            let before = key.map(|key| KeySnapshot {
                age: Unhashed(self.written_at.0.get(&key).map(|time| world.time - time)),
                acknowledged: self.acknowledged.get(&key).cloned().unwrap_or_default(),
                recent: self.recent.get(&key).cloned().unwrap_or_default(),
            });
            self.began.insert((me, number), before.unwrap_or_default());
        }
        if let Some(done) = &node.last.done
            && let Some(before) = self.began.remove(&(me, done.number))
        {
            let copies = ring::owner_count(config.replicas, u16::try_from(world.nodes.len()).unwrap_or(u16::MAX));
            match &done.asked.op {
                Op::Read(_) => self.on_read(me, done, &before, copies, config, report),
                Op::Write(key, ..) => {
                    self.written_at.0.insert(*key, world.time);
                    let by_clock = config.versions == Versioning::LastWriterWins;
                    let last = before.recent.last().map(|(version, _)| version);
                    let is_late = last > done.kept.newest();
                    self.lost_writes += u64::from(by_clock && is_late);
                    self.on_written(*key, done, copies, config, report);
                }
            }
        }
    }
}

impl Monitor {
    fn on_stored(
        &mut self,
        me: ProcessId,
        key: Key,
        version_set: &Rc<VersionSet>,
        config: &Config,
        report: &mut MonitorReport,
    ) {
        let before = self.copies.insert((me, key), Rc::clone(version_set));
        if before.is_some_and(|before| !config.versions.covers(version_set, &before)) {
            report.violate(COPIES_GROW, &[me]);
        }
        if version_set.versions.len() > 1 {
            report.reach(SIBLINGS);
        }
        if version_set.false_sibling().is_some() {
            report.reach(FALSE_SIBLING);
            if config.versions != Versioning::Server {
                report.violate(TRUE_SIBLINGS, &[me]);
            }
        }
    }

    fn on_hinted(
        &mut self,
        place: (ProcessId, Key, ProcessId),
        hint: Option<&Rc<VersionSet>>,
        config: &Config,
        report: &mut MonitorReport,
    ) {
        let (me, key, owner) = place;
        if let Some(hint) = hint {
            report.reach(STANDS_IN);
            self.hints.insert(place, Rc::clone(hint));
            return;
        }
        let Some(version_set) = self.hints.remove(&place) else { return };
        let has_it = self.copies.get(&(owner, key)).is_some_and(|copy| config.versions.covers(copy, &version_set));
        if !has_it {
            report.violate(HINTS_ARRIVE, &[me]);
        }
    }

    fn on_read(
        &mut self,
        me: ProcessId,
        done: &Completed,
        before: &KeySnapshot,
        copies: usize,
        config: &Config,
        report: &mut MonitorReport,
    ) {
        let newer = before.recent.iter().filter(|(version, _)| Some(version) > done.kept.newest());
        self.behind[newer.count()] += 1;
        let mut missed = before
            .acknowledged
            .iter()
            .enumerate()
            .filter(|(_, version_set)| !config.versions.knows(&done.kept, version_set));
        // The last one is the write that the most owners had stored.
        let missed = missed.next_back();
        if let Some(age) = before.age.0 {
            self.ages.0.count(config, age, missed.is_some());
        }
        let Some((owners, _)) = missed else { return };
        self.stale_reads += 1;
        report.reach(STALE_READ);
        if owners + done.owners > copies {
            report.violate(QUORUMS_MEET, &[me]);
        }
    }

    fn on_written(&mut self, key: Key, done: &Completed, copies: usize, config: &Config, report: &mut MonitorReport) {
        let acknowledged = Rc::make_mut(self.acknowledged.entry(key).or_default());
        acknowledged.resize(copies + 1, VersionSet::default());
        let slot = &mut acknowledged[done.owners.min(copies)];
        *slot = config.versions.merge(slot, &done.kept);
        let Some(new) = done.kept.versions.last() else { return };
        let recent = Rc::make_mut(self.recent.entry(key).or_default());
        if config.versions == Versioning::LastWriterWins
            && let Some(last) = recent.last()
        {
            let (older, newer) = if new.0 < last.0 { (new, last) } else { (last, new) };
            // Overwriting a value that the writer had seen is not a lost update, but a clock that is ahead can reverse
            // the order.
            let was_replaced = newer.1.knows(older.0.dot) || newer.0.dot == older.0.dot;
            if !was_replaced {
                self.lost_updates += 1;
                report.reach(LOST_UPDATE);
            }
        }
        recent.push(new.clone());
        recent.sort_unstable_by(|(one, _), (other, _)| one.cmp(other));
        recent.drain(..recent.len().saturating_sub(RECENT));
    }

    /// Returns the keys that were ever stored, sorted.
    pub fn keys(&self) -> impl Iterator<Item = Key> {
        let mut keys: Vec<Key> = self.copies.keys().map(|(_, key)| *key).collect();
        keys.sort_unstable();
        keys.dedup();
        keys.into_iter()
    }
}
