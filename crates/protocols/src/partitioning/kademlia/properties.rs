//! Kademlia's guarantees for lookups and buckets.

use super::Kademlia;
use super::node::{MonitorEvent, Node};
use crate::api::metadata::properties;
use crate::partitioning::dht;
use consistory_kernel::{MonitorReport, Observation, Observer, ProcessId, Time};
use consistory_scene::Severity;

properties! { "kademlia.property." {
    /// A lookup finds the node closest to its key, provided there is no churn and the queried routing tables are
    /// complete.
    FINDS_CLOSEST = always "finds-closest" from "§3", unless(dht::CAVEAT);
    /// A live contact is never evicted from a bucket.
    KEEPS_THE_LIVING = always "keeps-the-living" from "§2.2", unless(dht::CAVEAT);
    /// A lookup returns a node other than the closest.
    MISSED = sometimes "missed" from "§3", harmful(Severity::Setback);
} }

/// Checks the properties during a run and collects metrics.
#[derive(Clone, Debug, Default, Hash)]
pub struct Monitor {
    up_since: Vec<Option<Time>>,
    /// The last time a node joined, left, or consulted a routing table with a gap or a dead contact.
    disturbed: Option<Time>,
    pub(super) lookups: dht::LookupStats,
}

impl Observer<Kademlia> for Monitor {
    fn observe(&mut self, observation: &Observation<'_, Kademlia>, report: &mut MonitorReport) {
        let me = observation.changed;
        self.up_since.resize(observation.nodes.len(), None);
        let since = &mut self.up_since[me.index()];
        if since.is_some() != observation.node().is_some() {
            *since = observation.node().map(|_| observation.time);
            if observation.node().is_none_or(|node| node.bootstrap.is_some()) {
                self.disturbed = Some(observation.time);
            }
        }
        let Some(node) = observation.node() else { return };
        for event in &node.monitor_events.0 {
            match event {
                MonitorEvent::Evicted(other) => {
                    if self.up_since[other.index()]
                        .is_some_and(|since| since + observation.config.timeout < observation.time)
                    {
                        report.violate(KEEPS_THE_LIVING, &[me, *other]);
                    }
                }
                MonitorEvent::Consulted(position) => {
                    if self.disturbed.is_some() && !can_route(observation, node, *position) {
                        self.disturbed = Some(observation.time);
                    }
                }
                MonitorEvent::LookupResult { result, has_value } => {
                    let expected = if *has_value { result.found } else { closest(observation, result.place) };
                    self.lookups.add(result, expected);
                    if result.found != expected {
                        report.reach(MISSED);
                        if self.disturbed.is_none_or(|time| time + result.took < observation.time) {
                            report.violate(FINDS_CLOSEST, &[me]);
                        }
                    }
                }
            }
        }
    }
}

/// Returns the live node closest to `position`.
fn closest(observation: &Observation<'_, Kademlia>, position: u32) -> Option<ProcessId> {
    let within = |bits| {
        observation
            .config
            .subtree(position, bits)
            .iter()
            .filter(|(_, id)| observation.nodes[id.index()].is_some())
            .min_by_key(|(at, _)| at ^ position)
    };
    (0..=observation.nodes.len().ilog2()).rev().find_map(within).map(|(_, id)| *id)
}

/// Returns whether all of a node's contacts are live and it has one in the bucket that leads to `position`.
fn can_route(observation: &Observation<'_, Kademlia>, node: &Node, position: u32) -> bool {
    let bucket = |id| observation.config.bucket(observation.changed, id);
    node.contacts.iter().all(|id| observation.nodes[id.index()].is_some())
        && closest(observation, position).is_some_and(|purpose| {
            purpose == observation.changed || node.contacts.iter().any(|id| bucket(*id) == bucket(purpose))
        })
}
