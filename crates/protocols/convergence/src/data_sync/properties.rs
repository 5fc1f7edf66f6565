//! The properties of synchronisation, and its cost metrics.

use super::DataSync;
use super::node::{HASH_BYTES, HEADER_BYTES, MonitorEvent};
use super::table::index_of;
use crate::lost_updates::LostUpdates;
use consistory_kernel::{Fingerprint, Map, MonitorReport, Observation, Observer, ProcessId};
use consistory_protocol_api::blocks::applied_log::Unhashed;
use consistory_protocol_api::blocks::causality::OriginLog;
use consistory_protocol_api::blocks::versions::{Version, Versions};
use consistory_protocol_api::properties;
use consistory_scene::Severity;

const DEMERS: &str = "Demers et al. 1987";
const SALTZER: &str = "Saltzer et al. 1984";

properties! { "data-sync.property." {
    /// A node loses a version only if the conflict rule supersedes it or its entry is corrupt.
    NO_LOST_UPDATE = always "no-lost-update" from DEMERS;
    /// Every version accepted from a peer or returned to a client equals what was written.
    NO_CORRUPTION = always "no-corruption" from SALTZER;
    /// A checksum fails.
    DAMAGE_FOUND = sometimes "damage-found" from SALTZER;
    /// A corrupt entry held the only copy of a version.
    LAST_COPY = sometimes "last-copy" from SALTZER, harmful(Severity::Damage);
    /// All live nodes have the same entries.
    AGREEMENT = eventually "agreement" from DEMERS;
    /// An acknowledged write is discarded although no later write followed it.
    LOST_UPDATE = sometimes "lost-update" from DEMERS, harmful(Severity::Damage);
} }

/// A Merkle tree comparison: the initiator and the responder, and whether each visited tree node differs.
#[derive(Clone, Debug)]
pub(super) struct TreeComparison {
    pub(super) pair: [ProcessId; 2],
    pub(super) branches: Map<u32, bool>,
    /// The sizes of the messages that carried the hashes, and of those that carried the entries.
    pub(super) hash_bytes: u64,
    pub(super) entry_bytes: u64,
}

impl TreeComparison {
    fn new(pair: [ProcessId; 2]) -> Self {
        Self { pair, branches: Map::new(), hash_bytes: 0, entry_bytes: 0 }
    }

    /// Records the hashes of one message, unless they belong to another comparison.
    fn record_hashes(&mut self, branches: &[(u32, bool)]) {
        let before = self.branches.len();
        for &(branch, differs) in branches {
            if before == 0 || self.branches.get(&(branch / 2)) == Some(&true) {
                self.branches.insert(branch, differs);
            }
        }
        if self.branches.len() > before {
            self.hash_bytes += (HEADER_BYTES + HASH_BYTES * (self.branches.len() - before)) as u64;
        }
    }

    /// Records a message with entries, unless it belongs to another comparison.
    fn record_entries(&mut self, route: [ProcessId; 2], bytes: u32, leaves: u32) {
        let has_reached_leaves = self.branches.range(leaves..).next().is_some();
        if has_reached_leaves && route.iter().all(|id| self.pair.contains(id)) {
            self.entry_bytes += u64::from(bytes);
        }
    }
}

/// Checks the properties during a run.
#[derive(Clone, Debug, Default, Hash)]
pub(crate) struct Monitor {
    pub(super) written: OriginLog<Version>,
    /// For each entry and node, the result of applying the conflict rule to all versions that the node has received.
    pub(super) expected: Map<(u32, ProcessId), Versions>,
    pub(super) hashes: Unhashed<u64>,
    pub(super) entries: Unhashed<u64>,
    /// The last comparison in which the root hashes differed.
    pub(super) comparison: Unhashed<Option<TreeComparison>>,
    lost_updates: Unhashed<LostUpdates>,
}

impl Observer<DataSync> for Monitor {
    fn observe(&mut self, observation: &Observation<'_, DataSync>, report: &mut MonitorReport) {
        let me = observation.changed;
        let table = observation.disk();
        let is_on_disk = |key, dot| {
            let entry = table.entries.get(&index_of(key, observation.config.entries));
            entry.is_some_and(|(_, entry)| entry.versions.0.iter().any(|stored| stored.dot() == dot))
        };
        if self.lost_updates.0.observe(observation, observation.node().and_then(|node| node.access.0), is_on_disk) {
            report.reach(LOST_UPDATE);
        }
        let Some(node) = observation.node() else {
            if observation.has_lost_disk() && table.entries.is_empty() {
                self.expected.retain(|(_, holder), _| *holder != me);
            }
            return;
        };
        for event in &node.monitor_events.0 {
            let mut check_retained = |index: u32, versions: &[Version]| {
                let expected = self.expected.entry((index, me)).or_default();
                for version in versions {
                    expected.insert(version);
                }
                let stored = node.table.entry(index).versions;
                let is_stored = |expected: &Version| stored.0.iter().any(|stored| stored.dot() == expected.dot());
                if !expected.0.is_empty() {
                    report.check(NO_LOST_UPDATE, expected.0.iter().all(is_stored), &[me]);
                }
            };
            match event {
                MonitorEvent::Wrote(index, version) => {
                    check_retained(*index, core::slice::from_ref(version));
                    self.written.put(version.writer, version.number, version.clone());
                }
                MonitorEvent::Merged(entry) | MonitorEvent::Served(entry) => {
                    check_retained(entry.index, &entry.versions.0);
                    for version in &entry.versions.0 {
                        let is_intact = self.written.get(version.writer, version.number) == Some(version);
                        report.check(NO_CORRUPTION, is_intact, &[me]);
                    }
                }
                MonitorEvent::Discarded(index) => {
                    report.reach(DAMAGE_FOUND);
                    let discarded = self.expected.remove(&(*index, me)).unwrap_or_default();
                    if !discarded.0.iter().all(|version| self.expected.values().any(|stored| stored.covers(version))) {
                        report.reach(LAST_COPY);
                    }
                }
                MonitorEvent::Rejected => report.reach(DAMAGE_FOUND),
                MonitorEvent::Sent(count) => self.entries.0 += *count as u64,
                MonitorEvent::SentDifferences { to, bytes } => {
                    if let Some(comparison) = &mut self.comparison.0 {
                        let leaves = observation.config.entries.next_power_of_two();
                        comparison.record_entries([me, *to], *bytes, leaves);
                    }
                }
                MonitorEvent::Compared(pair, branches) => {
                    self.hashes.0 += branches.len() as u64;
                    if branches[..] == [(1, true)] {
                        self.comparison = Unhashed(Some(TreeComparison::new(*pair)));
                    }
                    if let Some(comparison) = self.comparison.0.as_mut().filter(|comparison| comparison.pair == *pair) {
                        comparison.record_hashes(branches);
                    }
                }
            }
        }
    }

    fn fingerprint(&self, fingerprint: &mut Fingerprint) {
        fingerprint.add(&(self, &self.lost_updates.0));
    }
}
