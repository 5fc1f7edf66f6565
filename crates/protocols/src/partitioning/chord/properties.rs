//! Chord's guarantees. They hold while the number of consecutive failed nodes is less than the successor list length.

use super::node::MonitorEvent;
use super::{Chord, Config, audit};
use crate::api::metadata::properties;
use crate::blocks::kv::Key;
use crate::blocks::numbers::saturating_u32;
use crate::blocks::statistics::TimeSeries;
use crate::partitioning::dht;
use crate::partitioning::dht::{Item, LookupStats};
use consistory_kernel::{Map, MonitorReport, Observation, Observer, ProcessId, Time};
use consistory_scene::{LARGE_CLUSTER_MIN, Severity};

properties! { "chord.property." {
    /// Following live successors from any member leads to a single ordered ring, within the failure bound.
    ONE_RING = always "one-ring" from "Zave 2017", unless(dht::CAVEAT);
    /// Once the ring has had time to stabilise, a lookup finds the first member at or after the key.
    RIGHT_LOOKUPS = always "right-lookups" from "Stoica et al. 2001", unless(dht::CAVEAT);
    /// An acknowledged key survives while fewer consecutive nodes fail than it has replicas.
    NO_KEY_LOST = always "no-key-lost" from "Stoica et al. 2001", unless(dht::CAVEAT);
    /// The failure bound is exceeded before repair. No guarantee holds until the ring has recovered.
    OVERWHELMED = sometimes "overwhelmed" from "Zave 2017", harmful(Severity::Setback);
    /// No node has an acknowledged key any more.
    KEY_LOST = sometimes "key-lost" from "Stoica et al. 2001", harmful(Severity::Damage);
    /// All successor lists and predecessors are correct, and every key is on the right nodes.
    IDEAL = eventually "ideal" from "Zave 2017", unless(dht::CAVEAT);
} }

/// A node's membership since the ring was last stable.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
enum Membership {
    Absent,
    Survived,
    Failed,
}

/// Checks the properties during a run and collects metrics.
#[derive(Clone, Debug, Default, Hash)]
pub struct Monitor {
    memberships: Vec<Membership>,
    is_member: Vec<bool>,
    /// The number of joins and departures since the ring was last stable, and the time of the last one.
    changes: u64,
    changed_at: Time,
    is_overwhelmed: bool,
    /// The number of steps since the first change that has not been audited.
    unaudited: Option<u32>,
    pub(super) ideal_since: Option<Time>,
    /// The acknowledged keys, each with the time since when no node has had it. Such a key may still be in flight.
    pub(super) acknowledged: Map<Key, (Item, Option<Time>)>,
    pub(super) lost: u64,
    pub(super) moved: u64,
    pub(super) lookups: LookupStats,
    pub(super) incorrect_nodes: TimeSeries,
}

impl Observer<Chord> for Monitor {
    fn observe(&mut self, observation: &Observation<'_, Chord>, report: &mut MonitorReport) {
        let (config, me) = (observation.config, observation.changed);
        if self.memberships.is_empty() {
            self.is_member =
                (0..).map(ProcessId).take(observation.nodes.len()).map(|id| config.is_initial_member(id)).collect();
            self.mark_stable();
        }
        // After four timeouts, no earlier message or timer remains.
        if self.changes > 0 && self.ideal_since.is_some_and(|since| observation.time > since + 4 * config.timeout) {
            self.mark_stable();
        }
        let is_member = audit::member(observation, me).is_some();
        if core::mem::replace(&mut self.is_member[me.index()], is_member) != is_member {
            if !is_member {
                self.memberships[me.index()] = Membership::Failed;
            }
            (self.changes, self.changed_at, self.ideal_since) = (self.changes + 1, observation.time, None);
        }
        for event in observation.node().map_or(&[MonitorEvent::Changed][..], |node| &node.monitor_events.0) {
            match event {
                MonitorEvent::Changed => {
                    self.unaudited.get_or_insert(0);
                }
                MonitorEvent::Received => self.moved += 1,
                MonitorEvent::Acknowledged(key, item) => {
                    let (acknowledged, _) = self.acknowledged.entry(*key).or_insert((*item, None));
                    *acknowledged = (*acknowledged).max(*item);
                    self.unaudited.get_or_insert(0);
                }
                MonitorEvent::LookupResult { result, is_counted } => {
                    let expected = audit::members(observation, result.place).next();
                    if *is_counted {
                        self.lookups.add(result, expected);
                    }
                    let needed = (self.changes + 1) * (config.stabilise + 3 * config.timeout);
                    let is_stable =
                        self.changes == 0 || observation.time > self.changed_at + needed && !self.is_overwhelmed;
                    if is_stable && result.found.is_some() && result.found != expected {
                        report.violate(RIGHT_LOOKUPS, &[me]);
                    }
                }
            }
        }
        let Some(steps) = &mut self.unaudited else { return };
        *steps += 1;
        let is_booting = observation.time == 0 && self.changes == 0 && me.0 + 1 < config.ids.founders;
        // Audit less often when there are many nodes or keys, so that the amortised cost per step is constant.
        let size_delay = if observation.nodes.len() < LARGE_CLUSTER_MIN.into() { 0 } else { observation.members() };
        if !is_booting && *steps as usize >= size_delay + self.acknowledged.len() / 16 {
            self.audit(observation, report);
        }
    }
}

impl Monitor {
    fn mark_stable(&mut self) {
        self.memberships =
            self.is_member.iter().map(|is| if *is { Membership::Survived } else { Membership::Absent }).collect();
        (self.changes, self.is_overwhelmed) = (0, false);
    }

    /// Returns whether a whole successor list's worth of nodes failed between two survivors, or no node survived.
    fn exceeds_failure_bound(&self, config: &Config) -> bool {
        let (mut failed, points) = (0, &config.ids.circle.points);
        !self.memberships.contains(&Membership::Survived)
            || points.iter().chain(points).any(|(_, id)| {
                match self.memberships[id.index()] {
                    Membership::Survived => failed = 0,
                    Membership::Failed => failed += 1,
                    Membership::Absent => {}
                }
                failed >= config.successors
            })
    }

    fn audit(&mut self, observation: &Observation<'_, Chord>, report: &mut MonitorReport) {
        self.unaudited = None;
        self.is_overwhelmed = self.exceeds_failure_bound(observation.config);
        if self.is_overwhelmed {
            report.reach(OVERWHELMED);
        } else if let Some(id) = audit::find_ring_violation(observation) {
            report.violate(ONE_RING, &[id]);
        }
        let incorrect_nodes = audit::incorrect_nodes(observation);
        self.incorrect_nodes.set(observation.time, saturating_u32(incorrect_nodes));
        let (mut is_ideal, before) = (incorrect_nodes == 0, self.acknowledged.len());
        self.acknowledged.retain(|key, (item, missing)| {
            let is_placed = audit::is_placed(observation, *key, *item);
            is_ideal &= is_placed == Some(true);
            *missing = is_placed.is_none().then(|| missing.unwrap_or(observation.time));
            if missing.is_some() {
                self.unaudited = Some(0);
            }
            missing.is_none_or(|since| observation.time < since + observation.config.timeout)
        });
        if self.acknowledged.len() < before {
            self.lost += (before - self.acknowledged.len()) as u64;
            report.reach(KEY_LOST);
            if !self.is_overwhelmed {
                report.violate(NO_KEY_LOST, &[]);
            }
        }
        self.ideal_since = is_ideal.then(|| self.ideal_since.unwrap_or(observation.time));
    }
}
