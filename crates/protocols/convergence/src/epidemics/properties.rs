//! Checks the properties after every step, and tracks which nodes have received each update.

use super::item::{Item, Timestamp};
use super::node::MonitorEvent;
use super::{Config, Epidemics};
use consistory_kernel::{Map, MonitorReport, Observation, Observer, ProcessId, Time};
use consistory_protocol_api::blocks::kv::Key;
use consistory_protocol_api::blocks::numbers::saturating_u32;
use consistory_protocol_api::blocks::statistics::{NodeBitSet, TimeSeries};
use consistory_protocol_api::internal::memo::Memo;
use consistory_protocol_api::properties;
use consistory_scene::Severity;
use core::ops::Bound;

const DEATH: &str = "Demers et al. 1987, §2";
const DEMERS: &str = "Demers et al. 1987";
const RUMOURS: &str = "Demers et al. 1987, §1.4";
const UPDATES: &str = "Demers et al. 1987, §1.1";

properties! { "epidemics.property." {
    /// Every stored value was written by a client.
    ONLY_WRITTEN = always "only-written" from UPDATES;
    /// No node replaces a version with an older one.
    NEVER_OLDER = always "never-older" from UPDATES;
    /// An update has reached every node.
    EVERYBODY = sometimes "everybody" from DEMERS;
    /// No node is infective, yet some node has not received the latest update of an item (the paper's residue).
    LEFT_OUT = sometimes "left-out" from RUMOURS, harmful(Severity::Setback);
    /// A deleted item is resurrected at a node that had received its death certificate.
    CAME_BACK = sometimes "came-back" from DEATH, harmful(Severity::Damage);
    /// All live nodes have the same items, apart from death certificates.
    AGREEMENT = eventually "agreement" from DEMERS, unless(Some("epidemics.beyond"));
} }

/// An update and its propagation statistics.
#[derive(Clone, Debug, Default, Hash)]
pub(crate) struct Update {
    /// The update's position in write order, starting at 1.
    pub number: u32,
    /// The written value, or `None` for a deletion.
    pub value: Option<i64>,
    /// The time of the write.
    pub written_at: Time,
    /// The time at which the update last reached a new node.
    pub last: Time,
    /// The number of current members that have received the update.
    pub count: u32,
    /// The number of copies sent, excluding rejected ones.
    pub sent: u64,
    /// `count` over time.
    pub curve: TimeSeries,
    /// The nodes that have received the update. Cleared once all have.
    receivers: NodeBitSet,
}

impl Update {
    /// Returns whether `node` has ever received the update.
    pub(super) fn was_received_by(&self, node: ProcessId) -> bool {
        self.has_reached_all() || self.count > 0 && self.receivers.contains(node)
    }

    fn has_reached_all(&self) -> bool {
        self.count > 0 && self.receivers == NodeBitSet::default()
    }
}

/// Checks the properties during a run and collects metrics.
#[derive(Clone, Debug, Default, Hash)]
pub(crate) struct Monitor {
    /// The updates, by key and timestamp.
    pub updates: Map<(Key, Timestamp), Update>,
    /// The most recently written update.
    pub last: Option<(Key, Timestamp)>,
    /// The infective nodes and their number.
    infective: NodeBitSet,
    pub(super) spreading: u32,
    /// The nodes that are not cluster members.
    absent: NodeBitSet,
    /// Whether a deleted item has come back.
    pub(super) has_resurrected: bool,
    /// The expected spread, by parameters and number of members.
    pub(super) expectations: Memo<(Config, u16), Vec<(Time, u32)>>,
}

impl Observer<Epidemics> for Monitor {
    fn observe(&mut self, observation: &Observation<'_, Epidemics>, report: &mut MonitorReport) {
        if !observation.is_member(observation.changed) {
            self.leave(observation, report);
        } else if self.absent.remove(observation.changed) {
            self.join(observation);
        }
        let Some(node) = observation.node() else { return self.set_spreading(observation, false, report) };
        for event in &node.deeds {
            match event {
                MonitorEvent::Asked(item) => self.write(observation, item),
                MonitorEvent::Heard(item, before) => self.record_receipt(observation, item, *before, report),
                MonitorEvent::Sent(key, stamp) => self.update_sent_count(*key, *stamp, |sent| sent + 1),
                MonitorEvent::Refused(key, stamp) => {
                    self.update_sent_count(*key, *stamp, |sent| sent.saturating_sub(1));
                }
            }
        }
        self.set_spreading(observation, !node.rumours.is_empty(), report);
    }
}

impl Monitor {
    /// Returns the most recently written update, with its key and timestamp.
    pub(crate) fn newest(&self) -> Option<((Key, Timestamp), &Update)> {
        let last = self.last?;
        Some((last, self.updates.get(&last)?))
    }

    /// Returns the latest update written at or before `time`, or the first update if there is none yet.
    pub(crate) fn newest_at(&self, time: Time) -> Option<(Key, &Update)> {
        let updates = || self.updates.iter().map(|((key, _), update)| (*key, update));
        let before = updates().filter(|(_, update)| update.written_at <= time).max_by_key(|(_, update)| update.number);
        before.or_else(|| updates().min_by_key(|(_, update)| update.number))
    }

    /// Records that a node left the cluster. A node that later joins with its id has received nothing.
    fn leave(&mut self, observation: &Observation<'_, Epidemics>, report: &mut MonitorReport) {
        if !self.absent.insert(observation.changed) {
            return;
        }
        let members = members(observation);
        for update in self.updates.values_mut() {
            let had_reached_all = update.has_reached_all();
            if had_reached_all || update.receivers.remove(observation.changed) {
                update.count -= 1;
                update.curve.push(observation.time, update.count);
            }
            if !had_reached_all && update.count == members && members > 0 {
                update.receivers = NodeBitSet::default();
                report.reach(EVERYBODY);
            }
        }
    }

    /// Records that a node joined. Updates that had reached every member now lack this one.
    fn join(&mut self, observation: &Observation<'_, Epidemics>) {
        let others = (0..).map(ProcessId).take(observation.nodes.len());
        let others = others.filter(|node| *node != observation.changed && observation.is_member(*node));
        let mut all = NodeBitSet::default();
        for node in others {
            all.insert(node);
        }
        for update in self.updates.values_mut().filter(|update| update.has_reached_all()) {
            update.receivers = all.clone();
        }
    }

    fn write(&mut self, observation: &Observation<'_, Epidemics>, item: &Item) {
        let number = saturating_u32(self.updates.len() + 1);
        let (written_at, last) = (observation.made_at, observation.made_at);
        let update = Update { number, value: item.value, written_at, last, ..Update::default() };
        self.last = Some((item.key, item.stamp));
        self.updates.insert((item.key, item.stamp), update);
    }

    fn update_sent_count(&mut self, key: Key, stamp: Timestamp, count: impl FnOnce(u64) -> u64) {
        if let Some(update) = self.updates.get_mut(&(key, stamp)) {
            update.sent = count(update.sent);
        }
    }

    /// Records that the node that took the step stored an item.
    fn record_receipt(
        &mut self,
        observation: &Observation<'_, Epidemics>,
        item: &Item,
        before: Option<Timestamp>,
        report: &mut MonitorReport,
    ) {
        // A node's own writes satisfy both properties by construction.
        if item.stamp.node != observation.changed {
            report.evaluate(ONLY_WRITTEN);
            if before.is_some() {
                report.evaluate(NEVER_OLDER);
            }
        }
        if before.is_some_and(|before| before > item.stamp) {
            report.violate(NEVER_OLDER, &[observation.changed]);
        }
        if item.value.is_some() && before.is_none() && self.has_newer_certificate(observation.changed, item) {
            self.has_resurrected = true;
            report.reach(CAME_BACK);
        }
        let id = (item.key, item.stamp);
        let Some(update) = self.updates.get_mut(&id).filter(|update| update.value == item.value) else {
            report.violate(ONLY_WRITTEN, &[observation.changed]);
            return;
        };
        let total = members(observation);
        if update.count < total && update.receivers.insert(observation.changed) {
            update.count += 1;
            update.last = observation.time;
            update.curve.push(observation.time, update.count);
            if update.count == total {
                update.receivers = NodeBitSet::default();
                report.reach(EVERYBODY);
            }
        }
    }

    /// Returns whether `node` has received a death certificate that is newer than `item`.
    fn has_newer_certificate(&self, node: ProcessId, item: &Item) -> bool {
        let latest = Timestamp { time: Time::MAX, node: ProcessId(u16::MAX) };
        let newer = (Bound::Excluded((item.key, item.stamp)), Bound::Included((item.key, latest)));
        let mut newer = self.updates.range(newer).map(|(_, update)| update);
        newer.any(|update| update.value.is_none() && update.was_received_by(node))
    }

    /// Records whether the node that took the step is infective.
    fn set_spreading(&mut self, observation: &Observation<'_, Epidemics>, infective: bool, report: &mut MonitorReport) {
        if infective {
            self.spreading += u32::from(self.infective.insert(observation.changed));
        } else if self.infective.remove(observation.changed) {
            self.spreading -= 1;
            if self.spreading == 0 && self.has_residue(members(observation)) {
                report.reach(LEFT_OUT);
            }
        }
    }

    /// Returns whether some node has not received the latest update of some item.
    pub(super) fn has_residue(&self, nodes: u32) -> bool {
        let mut updates = self.updates.iter().peekable();
        while let Some(((key, _), update)) = updates.next() {
            let is_last = updates.peek().is_none_or(|((next, _), _)| next != key);
            if is_last && update.count < nodes {
                return true;
            }
        }
        false
    }
}

fn members(observation: &Observation<'_, Epidemics>) -> u32 {
    saturating_u32(observation.members())
}
