//! Kademlia's guarantees for lookups and buckets.

use super::Kademlia;
use super::node::{MonitorEvent, Node};
use crate::dht;
use crate::dht::LookupResult;
use crate::dht::uptime::Uptimes;
use consistory_kernel::{Map, MonitorReport, Observation, Observer, ProcessId, Set, Time};
use consistory_protocol_api::properties;
use consistory_scene::Severity;

properties! { "kademlia.property." {
    /// A lookup finds the node closest to its key, unless that node is new or unreachable, or the lookup ends at a node
    /// that knows no closer live one.
    FINDS_CLOSEST = always "finds-closest" from "§3", unless(dht::CAVEAT);
    /// A contact is never evicted from a bucket unless it is down or has failed to respond to a ping.
    KEEPS_THE_LIVING = always "keeps-the-living" from "§2.2";
    /// A lookup returns a node other than the closest.
    MISSED = sometimes "missed" from "§3", harmful(Severity::Setback);
} }

/// Checks the properties during a run and collects metrics.
#[derive(Clone, Debug, Default, Hash)]
pub(crate) struct Monitor {
    uptimes: Uptimes,
    /// Whether a node has joined or stopped, or a contact has timed out. Until then no routing table may have a gap.
    is_disturbed: bool,
    /// When each node was last consulted for a position towards which it could offer no live node.
    gaps: Map<ProcessId, Time>,
    /// The pings without a response, as (sender, contact).
    unanswered: Set<(ProcessId, ProcessId)>,
    pub(super) lookups: dht::LookupStats,
}

impl Observer<Kademlia> for Monitor {
    fn observe(&mut self, observation: &Observation<'_, Kademlia>, report: &mut MonitorReport) {
        let me = observation.changed;
        if self.uptimes.observe(observation) {
            self.is_disturbed |= observation.node().is_none_or(|node| node.bootstrap.is_some());
            self.unanswered = self.unanswered.iter().copied().filter(|(sender, _)| *sender != me).collect();
        }
        let Some(node) = observation.node() else { return };
        self.is_disturbed |= !node.timeouts.is_empty();
        for event in &node.monitor_events.0 {
            match event {
                MonitorEvent::Probed(other) => {
                    self.unanswered.insert((me, *other));
                }
                MonitorEvent::Heard(other) => {
                    if self.unanswered.remove(&(me, *other)) {
                        report.check(KEEPS_THE_LIVING, node.contacts.contains(other), &[me, *other]);
                    }
                }
                MonitorEvent::Evicted(other) => {
                    let pinged_at = observation.time.saturating_sub(observation.config.timeout);
                    let is_live = self.uptimes.is_up_since(*other, pinged_at);
                    if self.unanswered.remove(&(me, *other)) && is_live {
                        report.excuse(KEEPS_THE_LIVING);
                    } else {
                        report.check(KEEPS_THE_LIVING, !is_live, &[me, *other]);
                    }
                }
                MonitorEvent::Consulted(position) => {
                    if self.is_disturbed && !can_route(observation, node, *position) {
                        self.gaps.insert(me, observation.time);
                    }
                }
                MonitorEvent::LookupResult { result, has_value: true, .. } => self.lookups.add(result, result.found),
                MonitorEvent::LookupResult { result, has_value: false, timed_out } => {
                    let expected = closest(observation, result.place);
                    self.lookups.add(result, expected);
                    if result.found != expected {
                        report.reach(MISSED);
                    }
                    if self.may_miss(observation, result, expected, timed_out) {
                        report.excuse(FINDS_CLOSEST);
                    } else {
                        report.check(FINDS_CLOSEST, result.found == expected, &[me]);
                    }
                }
            }
        }
    }
}

impl Monitor {
    /// Returns whether a correct lookup could have ended at its last node without that being the closest. Nothing that
    /// happened farther from the target matters.
    fn may_miss(
        &self,
        observation: &Observation<'_, Kademlia>,
        result: &LookupResult,
        expected: Option<ProcessId>,
        timed_out: &[ProcessId],
    ) -> bool {
        let (Some(found), Some(expected)) = (result.found, expected) else { return true };
        let started_at = observation.time.saturating_sub(result.took);
        let distance = |id| observation.config.position(id) ^ result.place;
        let was_unreachable =
            |id: &ProcessId| distance(*id) < distance(found) && !self.uptimes.is_down_since(*id, started_at);
        [found, expected].into_iter().any(|id| !self.uptimes.is_up_since(id, started_at))
            || self.gaps.get(&found).is_some_and(|time| *time >= started_at)
            || timed_out.iter().any(was_unreachable)
    }
}

/// Returns the live node closest to `position`.
pub(super) fn closest(observation: &Observation<'_, Kademlia>, position: u32) -> Option<ProcessId> {
    let within = |bits| {
        let subtree = observation.config.subtree(position, bits).iter();
        subtree.filter(|(_, id)| observation.nodes[id.index()].is_some()).min_by_key(|(at, _)| at ^ position)
    };
    (0..=observation.nodes.len().ilog2()).rev().find_map(within).map(|(_, id)| *id)
}

/// Returns whether a node is the closest to `position`, or has a closer live contact that fits into its response.
fn can_route(observation: &Observation<'_, Kademlia>, node: &Node, position: u32) -> bool {
    let distance = |id| observation.config.position(id) ^ position;
    let contacts = node.contacts.iter().copied().filter(|id| !node.is_stale(*id));
    let best = contacts.clone().filter(|id| observation.nodes[id.index()].is_some()).map(distance).min();
    match best.filter(|best| *best < distance(observation.changed)) {
        Some(best) => contacts.filter(|id| distance(*id) < best).count() < observation.config.k as usize,
        None => closest(observation, position) == Some(observation.changed),
    }
}
