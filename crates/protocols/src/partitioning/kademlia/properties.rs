//! Kademlia's guarantees for lookups and buckets.

use super::Kademlia;
use super::node::{Deed, Node};
use crate::api::metadata::properties;
use crate::partitioning::dht;
use consistory_kernel::{Observation, Observer, ProcessId, Ruling, Time};
use consistory_scene::Harm;

properties! { "kademlia.property." {
    /// A lookup finds the node closest to its key, provided there is no churn and the queried routing tables are
    /// complete.
    FINDS_CLOSEST = always "finds-closest" from "§3", unless(dht::BEYOND);
    /// A live contact is never evicted from a bucket.
    KEEPS_THE_LIVING = always "keeps-the-living" from "§2.2", unless(dht::BEYOND);
    /// A lookup returns a node other than the closest.
    MISSED = sometimes "missed" from "§3", harmful(Harm::Setback);
} }

/// Checks the properties during a run and collects metrics.
#[derive(Clone, Debug, Default, Hash)]
pub struct Monitor {
    up_since: Vec<Option<Time>>,
    /// The last time a node joined, left, or consulted a routing table with a gap or a dead contact.
    disturbed: Option<Time>,
    pub(super) lookups: dht::Lookups,
}

impl Observer<Kademlia> for Monitor {
    fn observe(&mut self, seen: &Observation<'_, Kademlia>, ruling: &mut Ruling) {
        let me = seen.changed;
        self.up_since.resize(seen.nodes.len(), None);
        let since = &mut self.up_since[me.index()];
        if since.is_some() != seen.node().is_some() {
            *since = seen.node().map(|_| seen.time);
            if seen.node().is_none_or(|node| node.door.is_some()) {
                self.disturbed = Some(seen.time);
            }
        }
        let Some(node) = seen.node() else { return };
        for deed in &node.deeds.0 {
            match deed {
                Deed::Evicted(other) => {
                    if self.up_since[other.index()].is_some_and(|since| since + seen.config.timeout < seen.time) {
                        ruling.violate(KEEPS_THE_LIVING, &[me, *other]);
                    }
                }
                Deed::Consulted(place) => {
                    if self.disturbed.is_some() && !leads_on(seen, node, *place) {
                        self.disturbed = Some(seen.time);
                    }
                }
                Deed::Ended { ended, has_value } => {
                    let right = if *has_value { ended.found } else { closest(seen, ended.place) };
                    self.lookups.add(ended, right);
                    if ended.found != right {
                        ruling.reach(MISSED);
                        if self.disturbed.is_none_or(|time| time + ended.took < seen.time) {
                            ruling.violate(FINDS_CLOSEST, &[me]);
                        }
                    }
                }
            }
        }
    }
}

/// Returns the live node closest to `position`.
fn closest(seen: &Observation<'_, Kademlia>, place: u32) -> Option<ProcessId> {
    let within = |bits| {
        seen.config
            .subtree(place, bits)
            .iter()
            .filter(|(_, id)| seen.nodes[id.index()].is_some())
            .min_by_key(|(at, _)| at ^ place)
    };
    (0..=seen.nodes.len().ilog2()).rev().find_map(within).map(|(_, id)| *id)
}

/// Returns whether all of a node's contacts are live and it has one in the bucket that leads to `position`.
fn leads_on(seen: &Observation<'_, Kademlia>, node: &Node, place: u32) -> bool {
    let bucket = |id| seen.config.bucket(seen.changed, id);
    node.contacts.iter().all(|id| seen.nodes[id.index()].is_some())
        && closest(seen, place)
            .is_some_and(|goal| goal == seen.changed || node.contacts.iter().any(|id| bucket(*id) == bucket(goal)))
}
