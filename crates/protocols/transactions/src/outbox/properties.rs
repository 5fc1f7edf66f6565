//! The properties, and the monitor that checks them by following the records that the nodes write to their disks.
//!
//! An event is "at risk" while only one of the database and the broker has it.
//!
//! In the list of properties, `from SOURCE` cites the publication that states a property. Some publishing strategies do
//! not guarantee every property, and `unless(..)` gives the translation key of the explanation.
//!
//! Fields that are wrapped in `Unhashed` do not affect a run's digest. Their value is `.0`.

use super::event::{Event, IdTable};
use super::message::{Message, Tables};
use super::node::Node;
use super::storage::{Durable, Record};
use super::{BROKER, CONSUMER, DATABASE, Outbox, SERVICE, SOURCE};
use consistory_kernel::{Chunks, Map, MonitorReport, Observation, Observer, ProcessId, Set, Time};
use consistory_protocol_api::blocks::applied_log::Unhashed;
use consistory_protocol_api::blocks::kv::Key;
use consistory_protocol_api::properties;

properties! { "outbox.property." {
    /// The event of a committed write has been published, or is still held by a node or a message. Also, the
    /// consumer confirms no event without applying it.
    NO_LOST_EVENT = always "no-lost-event" from SOURCE, unless(Some("outbox.beyond.dual_write"));
    /// The write of a published event has been committed, or is still held by the service or a message.
    NO_PHANTOM_EVENT = always "no-phantom-event" from SOURCE, unless(Some("outbox.beyond.dual_write"));
    /// The consumer applies no event twice.
    APPLIED_ONCE = always "applied-once" from SOURCE, unless(Some("outbox.beyond.duplicates"));
    /// The consumer applies the events of a key in the order of their commits.
    ORDER_PER_KEY = always "order-per-key" from SOURCE, unless(Some("outbox.beyond.order"));
    /// The broker has two copies of an event.
    PUBLISHED_TWICE = sometimes "published-twice" from SOURCE;
    /// The consumer skips a duplicate of an event that it has already applied.
    DUPLICATE_SKIPPED = sometimes "duplicate-skipped" from SOURCE;
    /// The consumer has applied the event of every committed write.
    ALL_APPLIED = eventually "all-applied" from SOURCE, unless(Some("outbox.beyond.dual_write"));
} }

/// What has become of an event.
#[derive(Clone, Copy, Debug, Default, Hash)]
struct Status {
    /// The index of the database's record that wrote the event's row.
    commit: Option<u64>,
    committed_at: Unhashed<Time>,
    /// The number of the event's copies in the outbox.
    in_outbox: u32,
    /// The number of the event's copies at the broker.
    published: u32,
    /// How many times the consumer has applied the event.
    applications: u32,
    /// The index of the consumer's record that last applied the event.
    last_application: u64,
    /// Whether the consumer has confirmed the event without applying it.
    is_discarded: bool,
}

impl Status {
    /// Returns the id of the property that will be violated if the event stays in its current state. Returns `None` if
    /// that state is safe.
    fn risk(self) -> Option<u8> {
        let is_published = self.published > 0 || self.applications > 0;
        match self.commit {
            Some(_) if !is_published && self.in_outbox == 0 => Some(NO_LOST_EVENT),
            None if is_published => Some(NO_PHANTOM_EVENT),
            Some(_) | None => None,
        }
    }

    fn is_unapplied(self) -> bool {
        self.commit.is_some() && self.applications == 0
    }
}

/// Two events of one key that were applied in the opposite order of their commits.
#[derive(Clone, Copy, Debug)]
pub(super) struct Reversal {
    pub(super) older: Event,
    pub(super) newer: Event,
}

/// The metrics of a run, and the evidence of the last violation of each property.
#[derive(Clone, Copy, Debug, Default)]
pub(super) struct Findings {
    pub(super) lost: u64,
    pub(super) phantoms: u64,
    pub(super) reapplied: u64,
    pub(super) republished: u64,
    /// The number of committed writes whose events the consumer has not applied.
    pub(super) unapplied: u64,
    /// The longest time from a commit to the first application of its event.
    pub(super) longest_delay: Option<Time>,
    pub(super) last_lost: Option<Event>,
    pub(super) last_phantom: Option<Event>,
    pub(super) last_reapplied: Option<Event>,
    pub(super) last_reversal: Option<Reversal>,
}

#[derive(Clone, Debug, Default, Hash)]
pub(crate) struct Monitor {
    /// Each node's records as the monitor last observed them. A node's disk may meanwhile have more, if a write was
    /// slow, or fewer, if it was damaged.
    records: Map<ProcessId, Chunks<Record>>,
    statuses: IdTable<Status>,
    /// The number of events in each partition that the consumer has confirmed.
    confirmed: Map<u32, usize>,
    /// The events that have a [risk](Status::risk). An event is removed when its risk has passed or has been reported
    /// as a violation.
    pub(super) at_risk: Set<Event>,
    /// Of each key's applied events, the one that was committed last.
    newest: Map<Key, Event>,
    pub(super) findings: Unhashed<Findings>,
}

impl Observer<Outbox> for Monitor {
    const OBSERVES_LOSSES: bool = true;

    fn observe(&mut self, observation: &Observation<'_, Outbox>, report: &mut MonitorReport) {
        let node = observation.node();
        let durable = node.and_then(Node::durable).unwrap_or(observation.disk());
        let records = &durable.records;
        // Catch up with the node's records: undo those that it has lost, then follow the new ones.
        let mut known = self.records.remove(&observation.changed).unwrap_or_default();
        for index in (records.len()..known.len()).rev() {
            self.undo(*known.get(index).expect("the index is below the length"));
        }
        known.truncate(records.len());
        for record in records.iter_from(known.len()) {
            self.follow(*record, known.len() as u64, observation.time, report);
            if let Record::Advance(partition) = *record {
                self.check_confirmed(durable, partition, report);
            }
            known.push(*record);
        }
        self.records.insert(observation.changed, known);
        if node.and_then(Node::skipped).is_some() {
            report.reach(DUPLICATE_SKIPPED);
        }
        for event in self.at_risk.clone() {
            self.check_risk(observation, event, report);
        }
    }
}

impl Monitor {
    /// Changes an event's status, keeps `unapplied` and `at_risk` up to date, and returns the new status.
    fn update(&mut self, event: Event, change: impl FnOnce(&mut Status)) -> Status {
        let status = self.statuses.get_mut(event.id);
        let before = *status;
        change(status);
        match (before.is_unapplied(), status.is_unapplied()) {
            (false, true) => self.findings.0.unapplied += 1,
            (true, false) => self.findings.0.unapplied -= 1,
            _ => {}
        }
        if status.risk().is_none() {
            self.at_risk.remove(&event);
        } else if status.risk() != before.risk() {
            self.at_risk.insert(event);
        }
        *status
    }

    /// Updates the statuses for a new record, and checks the properties that it affects. `index` is the record's
    /// position on its node's disk.
    fn follow(&mut self, record: Record, index: u64, time: Time, report: &mut MonitorReport) {
        match record {
            Record::Commit(event, tables) => {
                report.evaluate(NO_LOST_EVENT);
                self.update(event, |status| {
                    if tables.has_outbox() {
                        status.in_outbox += 1;
                    }
                    if tables.has_row() {
                        status.commit = Some(index);
                        status.committed_at.0 = time;
                    }
                });
                self.check_order(event, report);
            }
            Record::Delete(event) => {
                report.evaluate(NO_LOST_EVENT);
                self.update(event, |status| status.in_outbox -= 1);
            }
            Record::Append(event, _) => {
                report.evaluate(NO_PHANTOM_EVENT);
                let status = self.update(event, |status| status.published += 1);
                if status.published > 1 {
                    self.findings.0.republished += 1;
                    report.reach(PUBLISHED_TWICE);
                }
            }
            Record::Apply { event, .. } => {
                let status = self.update(event, |status| {
                    status.applications += 1;
                    status.last_application = index;
                });
                report.check(APPLIED_ONCE, status.applications == 1, &[CONSUMER]);
                let findings = &mut self.findings.0;
                if status.applications > 1 {
                    findings.reapplied += 1;
                    findings.last_reapplied = Some(event);
                } else if status.commit.is_some() {
                    let delay = time - status.committed_at.0;
                    findings.longest_delay = findings.longest_delay.max(Some(delay));
                }
                self.check_order(event, report);
            }
            Record::Advance(_) | Record::StoreId(_) => {}
        }
    }

    /// Checks that the consumer has applied the event that it has just confirmed, since the broker will not deliver it
    /// again.
    fn check_confirmed(&mut self, broker: &Durable, partition: u32, report: &mut MonitorReport) {
        let offset = self.confirmed.entry(partition).or_default();
        let event = broker.partitions.get(&partition).and_then(|stored| stored.log.get(*offset)).copied();
        *offset += 1;
        let Some(event) = event else { return };
        let status = self.statuses.get(event.id);
        if status.applications == 0 && !status.is_discarded {
            self.update(event, |status| status.is_discarded = true);
            self.findings.0.lost += 1;
            self.findings.0.last_lost = Some(event);
            report.violate(NO_LOST_EVENT, &[CONSUMER]);
        }
    }

    /// Forgets a record that a damaged disk has lost.
    fn undo(&mut self, record: Record) {
        if let Record::Advance(partition) = record {
            *self.confirmed.entry(partition).or_default() -= 1;
        }
        let Some(event) = record.event() else { return };
        self.update(event, |status| match record {
            Record::Commit(_, tables) => {
                if tables.has_outbox() {
                    status.in_outbox -= 1;
                }
                if tables.has_row() {
                    status.commit = None;
                }
            }
            Record::Delete(_) => status.in_outbox += 1,
            Record::Append(..) => status.published -= 1,
            Record::Apply { .. } => status.applications -= 1,
            Record::Advance(_) | Record::StoreId(_) => {}
        });
    }

    /// Checks an event's order against the newest applied event of the same key. The check waits until the event is
    /// both committed and applied, which can happen in either order.
    fn check_order(&mut self, event: Event, report: &mut MonitorReport) {
        let status = |event: Event| self.statuses.get(event.id);
        let is_comparable = |event| status(event).commit.is_some() && status(event).applications > 0;
        if !is_comparable(event) {
            return;
        }
        let newest = self.newest.get(&event.key).copied().filter(|newest| is_comparable(*newest));
        let Some(newest) = newest else {
            self.newest.insert(event.key, event);
            return;
        };
        let (older, newer) =
            if status(event).commit <= status(newest).commit { (event, newest) } else { (newest, event) };
        self.newest.insert(event.key, newer);
        // The two are the same event if the newest event has been applied again.
        if older != newer {
            let is_ordered = status(older).last_application < status(newer).last_application;
            report.check(ORDER_PER_KEY, is_ordered, &[CONSUMER]);
            if !is_ordered {
                self.findings.0.last_reversal = Some(Reversal { older, newer });
            }
        }
    }

    /// Reports a violation if an event that is at risk can no longer become safe.
    ///
    /// A committed event becomes safe when it reaches the outbox or the broker. An uncommitted event becomes safe when
    /// its row is committed. A running node, a message in flight or a pending disk write may still bring that about.
    fn check_risk(&mut self, observation: &Observation<'_, Outbox>, event: Event, report: &mut MonitorReport) {
        let is_committed = self.is_committed(event);
        let carries_missing_write = |message: &Message| match *message {
            // These messages take an event to the outbox or toward the broker.
            Message::Commit(carried, Tables::Outbox) | Message::Change(carried) | Message::Publish(carried) => {
                carried == event && is_committed
            }
            // This message commits an event's row.
            Message::Commit(carried, Tables::Row | Tables::Both) => carried == event && !is_committed,
            _ => false,
        };
        // A record that is on a node's disk but has not been observed yet belongs to a slow write that is still
        // pending.
        let is_being_written = |node| {
            let observed = self.records.get(&node).map_or(0, Chunks::len);
            observation.disk_of(node).records.iter_from(observed).any(|record| record.event() == Some(event))
        };
        // Only the service can still commit a row, but any node that holds an event can still publish it.
        let can_complete =
            |(id, node): (ProcessId, &Node)| (is_committed || id == SERVICE) && node.has_pending(event.id);
        let is_being_appended = || is_committed && is_being_written(BROKER);
        let mut running_nodes = observation.up();
        if running_nodes.any(can_complete)
            || observation.messages().any(carries_missing_write)
            || is_being_written(DATABASE)
            || is_being_appended()
        {
            return;
        }
        self.at_risk.remove(&event);
        let findings = &mut self.findings.0;
        if is_committed {
            findings.lost += 1;
            findings.last_lost = Some(event);
            report.violate(NO_LOST_EVENT, &[BROKER]);
        } else {
            findings.phantoms += 1;
            findings.last_phantom = Some(event);
            report.violate(NO_PHANTOM_EVENT, &[DATABASE]);
        }
    }

    pub(super) fn is_discarded(&self, event: Event) -> bool {
        self.statuses.get(event.id).is_discarded
    }

    pub(super) fn is_committed(&self, event: Event) -> bool {
        self.statuses.get(event.id).commit.is_some()
    }
}
