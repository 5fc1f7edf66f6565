//! The properties of synchronisation, and its cost metrics.

use super::DataSync;
use super::node::Deed;
use crate::api::metadata::properties;
use crate::blocks::applied_log::Aside;
use crate::blocks::causality::ByOrigin;
use crate::blocks::versions::{Version, Versions};
use consistory_kernel::{Map, Observation, Observer, ProcessId, Ruling};
use consistory_scene::Harm;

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
    LAST_COPY = sometimes "last-copy" from SALTZER, harmful(Harm::Damage);
    /// All live nodes have the same entries.
    AGREEMENT = eventually "agreement" from DEMERS;
} }

/// A Merkle tree comparison: the initiator and the responder, and whether each visited tree node differs.
#[derive(Clone, Debug)]
pub(super) struct Descent {
    pub(super) pair: [ProcessId; 2],
    pub(super) branches: Map<u32, bool>,
}

/// Checks the properties during a run.
#[derive(Clone, Debug, Default, Hash)]
pub struct Monitor {
    written: ByOrigin<Version>,
    /// For each entry and node, the result of applying the conflict rule to all versions that the node has received.
    due: Map<(u32, ProcessId), Versions>,
    pub(super) hashes: Aside<u64>,
    pub(super) entries: Aside<u64>,
    /// The last comparison in which the root hashes differed.
    pub(super) descent: Aside<Option<Descent>>,
}

impl Observer<DataSync> for Monitor {
    fn observe(&mut self, seen: &Observation<'_, DataSync>, ruling: &mut Ruling) {
        let (me, Some(node)) = (seen.changed, seen.node()) else { return };
        for deed in &node.deeds.0 {
            let mut keeps = |place: u32, versions: &[Version]| {
                let due = self.due.entry((place, me)).or_default();
                for version in versions {
                    due.keep(version);
                }
                let kept = node.table.entry(place).versions;
                let is_there =
                    |due: &Version| kept.0.iter().any(|kept| (kept.writer, kept.number) == (due.writer, due.number));
                if !due.0.iter().all(is_there) {
                    ruling.violate(NO_LOST_UPDATE, &[me]);
                }
            };
            match deed {
                Deed::Wrote(place, version) => {
                    keeps(*place, core::slice::from_ref(version));
                    self.written.put(me, version.number, version.clone());
                }
                Deed::Took(entry) | Deed::Served(entry) => {
                    keeps(entry.place, &entry.versions.0);
                    if entry
                        .versions
                        .0
                        .iter()
                        .any(|version| self.written.get(version.writer, version.number) != Some(version))
                    {
                        ruling.violate(NO_CORRUPTION, &[me]);
                    }
                }
                Deed::Discarded(place) => {
                    ruling.reach(DAMAGE_FOUND);
                    let gone = self.due.remove(&(*place, me)).unwrap_or_default();
                    if !gone.0.iter().all(|version| self.due.values().any(|kept| kept.covers(version))) {
                        ruling.reach(LAST_COPY);
                    }
                }
                Deed::Refused => ruling.reach(DAMAGE_FOUND),
                Deed::Sent(count) => self.entries.0 += *count as u64,
                Deed::Compared(pair, branches) => {
                    self.hashes.0 += branches.len() as u64;
                    if branches[..] == [(1, true)] {
                        self.descent = Aside(Some(Descent { pair: *pair, branches: [(1, true)].into() }));
                    } else if let Some(descent) = self.descent.0.as_mut().filter(|descent| descent.pair == *pair) {
                        for (branch, differs) in branches {
                            if descent.branches.get(&(branch / 2)) == Some(&true) {
                                descent.branches.insert(*branch, *differs);
                            }
                        }
                    }
                }
            }
        }
    }
}
