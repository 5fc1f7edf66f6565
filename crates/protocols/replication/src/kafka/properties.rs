//! The properties, and the monitor that checks them.

use super::Kafka;
use super::broker::{Broker, Effect, Replica};
use super::log::{Log, Record};
use super::message::Metadata;
use super::node::Node;
use consistory_kernel::{Chunks, Map, MonitorReport, Observation, Observer, ProcessId};
use consistory_protocol_api::blocks::applied_log::Unhashed;
use consistory_protocol_api::properties;
use consistory_scene::Severity;
use std::rc::Rc;

properties! { "kafka.property." {
    /// The latest leader has every record that a producer considers written.
    ACKNOWLEDGED_WRITES_SURVIVE = always "acknowledged-writes-survive" from "§2.5", unless(Some("kafka.beyond.lost"));
    /// Every replica in the controller's ISR or ELR has every committed record.
    COMPLETE_ISR = always "complete-isr" from "§6.5", unless(Some("kafka.beyond.unclean"));
    /// Below their high watermarks, all logs are equal.
    LOG_MATCHING = always "log-matching" from "§6.6", unless(Some("kafka.beyond.unclean"));
    /// No write is committed twice.
    NO_DUPLICATES = always "no-duplicates" from "§6.1", unless(Some("kafka.beyond.duplicates"));
    /// Consumers read only committed records.
    COMMITTED_READS = always "committed-reads" from "§2.7";
    /// A follower truncates its log.
    TRUNCATED = sometimes "truncated" from "§3.2";
    /// The partition has no leader.
    OFFLINE = sometimes "offline" from "§2.8", harmful(Severity::Setback);
    /// Every running broker is in the ISR, and has committed the leader's whole log.
    IN_SYNC = eventually "in-sync" from "§2.9";
} }

/// The record that violated a property.
#[derive(Clone, Copy, Debug)]
pub(super) struct Evidence {
    pub(super) offset: u32,
    pub(super) record: Record,
}

/// Checks the properties.
#[derive(Clone, Debug, Default, Hash)]
pub(crate) struct Monitor {
    /// The controller's.
    pub(super) metadata: Rc<Metadata>,
    /// The records that a high watermark has passed.
    committed: Log,
    /// Which of each producer's sequence numbers are among them.
    committed_sequences: Map<ProcessId, Chunks<bool>>,
    /// The leader with the highest epoch, its log, and which of its records are acknowledged.
    leader: Option<(u32, ProcessId)>,
    latest: Log,
    acknowledged: Chunks<bool>,
    pub(super) lost_writes: u64,
    pub(super) duplicates: u64,
    pub(super) evidence: Unhashed<Map<u8, Evidence>>,
}

impl Observer<Kafka> for Monitor {
    fn observe(&mut self, observation: &Observation<'_, Kafka>, report: &mut MonitorReport) {
        match observation.node() {
            Some(Node::Controller(controller)) => self.metadata = Rc::clone(&controller.metadata),
            Some(Node::Broker(broker)) => self.observe_broker(observation.changed, broker, report),
            None => return,
        }
        if self.metadata.leader.is_none() {
            report.reach(OFFLINE);
        }
        let candidates = self.metadata.candidates();
        for (id, node) in observation.up().filter(|(id, _)| candidates.contains(*id)) {
            // A broker that has restarted is fenced before it can lead.
            if let Some(broker) = node.broker().filter(|broker| broker.replica.epoch_in(&self.metadata, id).is_some()) {
                let missing = evidence(&self.committed, self.committed.common_end(broker.replica.log()));
                self.check(COMPLETE_ISR, missing, id, report);
            }
        }
    }
}

impl Monitor {
    fn observe_broker(&mut self, id: ProcessId, broker: &Broker, report: &mut MonitorReport) {
        let replica = &broker.replica;
        let log = broker.replica.log();
        let leader = broker.leader().map(|_| (replica.metadata.leader_epoch, id));
        if leader.is_some() && leader >= self.leader {
            self.leader = leader;
            self.copy_latest(id, log, report);
        }
        self.commit(id, replica, report);
        for effect in &replica.effects.0 {
            match *effect {
                Effect::Acknowledged(offset) => match self.acknowledged.get_mut(offset as usize) {
                    Some(is_acknowledged) if self.latest.get(offset) == log.get(offset) => *is_acknowledged = true,
                    _ => self.lose(evidence(log, offset), self.leader.map_or(id, |(_, leader)| leader), report),
                },
                Effect::Discarded => self.lose(None, id, report),
                Effect::Read(offset) => {
                    let uncommitted = evidence(log, offset).filter(|_| offset >= replica.high_watermark);
                    self.check(COMMITTED_READS, uncommitted, id, report);
                }
                Effect::Truncated => report.reach(TRUNCATED),
            }
        }
    }

    /// Makes `latest` equal to the leader's log. Acknowledged records that this removes are lost.
    fn copy_latest(&mut self, id: ProcessId, log: &Log, report: &mut MonitorReport) {
        report.evaluate(ACKNOWLEDGED_WRITES_SURVIVE);
        let common = self.latest.common_end(log);
        for offset in common..self.latest.end() {
            if self.acknowledged.get(offset as usize) == Some(&true) {
                self.lose(evidence(&self.latest, offset), id, report);
            }
        }
        self.latest.truncate(common);
        self.acknowledged.truncate(common as usize);
        for record in log.records_from(common) {
            self.latest.push(record);
            self.acknowledged.push(false);
        }
    }

    fn lose(&mut self, evidence: Option<Evidence>, id: ProcessId, report: &mut MonitorReport) {
        self.lost_writes += 1;
        report.lose_writes(1);
        self.check(ACKNOWLEDGED_WRITES_SURVIVE, evidence, id, report);
    }

    fn commit(&mut self, id: ProcessId, replica: &Replica, report: &mut MonitorReport) {
        let log = replica.log();
        let common = self.committed.common_end(replica.log());
        let different = evidence(&self.committed, common).filter(|_| common < replica.high_watermark);
        self.check(LOG_MATCHING, different, id, report);
        if different.is_some() {
            return;
        }
        for (offset, record) in (common..replica.high_watermark).zip(log.records_from(common)) {
            let seen = self.committed_sequences.entry(record.producer).or_default();
            let sequence = record.sequence as usize;
            while seen.len() <= sequence {
                seen.push(false);
            }
            let is_duplicate = seen.get_mut(sequence).is_some_and(|is_seen| core::mem::replace(is_seen, true));
            self.duplicates += u64::from(is_duplicate);
            self.check(NO_DUPLICATES, is_duplicate.then_some(Evidence { offset, record }), id, report);
            self.committed.push(record);
        }
    }

    fn check(&mut self, property: u8, evidence: Option<Evidence>, id: ProcessId, report: &mut MonitorReport) {
        report.check(property, evidence.is_none(), &[id]);
        if let Some(evidence) = evidence {
            self.evidence.0.entry(property).or_insert(evidence);
        }
    }
}

fn evidence(log: &Log, offset: u32) -> Option<Evidence> {
    log.get(offset).map(|record| Evidence { offset, record })
}
