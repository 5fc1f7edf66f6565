//! How the leader serves producers and consumers.

use super::broker::{Effect, Replica};
use super::leader::Leader;
use super::log::{Log, Record};
use super::message::Error;
use super::node::{Write, at_offset};
use super::{Acks, Cx, Kafka, Mutant, why};
use consistory_kernel::{Map, ProcessId, Request, RequestError, Response, trace};
use consistory_protocol_api::blocks::kv::Key;
use consistory_protocol_api::blocks::register::{Op, Reply};
use consistory_protocol_api::decisions::{Decision, because};
use consistory_scene::text;

/// A producer's record in the log.
#[derive(Clone, Copy, Debug, Hash)]
pub(super) struct Produced {
    pub(super) sequence: u32,
    pub(super) offset: u32,
}

/// The leader's state for its clients.
#[derive(Clone, Debug, Default, Hash)]
pub(super) struct Clients {
    /// Each producer's last record.
    producers: Map<ProcessId, Produced>,
    /// The records with `acks=all` that wait for the high watermark.
    pub(super) waiting: Map<ProcessId, Produced>,
    /// The offset of each key's last record before `indexed`.
    latest: Map<Key, u32>,
    indexed: u32,
}

impl Clients {
    pub(super) fn new(cx: &Cx<'_>, log: &Log) -> Self {
        let mut clients = Self::default();
        if !cx.has_mutant(Mutant::ForgetProducers) {
            for (offset, record) in (0..).zip(log.records_from(0)) {
                clients.producers.insert(record.producer, Produced { sequence: record.sequence, offset });
            }
        }
        clients
    }

    /// Responds to the producers whose records are below the high watermark.
    pub(super) fn complete(&mut self, cx: &mut Cx<'_>, replica: &mut Replica, in_sync: u16) {
        self.waiting.retain(|&producer, &mut Produced { sequence, offset }| {
            if offset >= replica.high_watermark {
                return true;
            }
            trace!(cx, "complete", offset);
            if u32::from(in_sync) < cx.config().minimum_isr(cx.node_count()) {
                trace!(cx, "too-few-after");
                let decision = || why::on_record(cx, replica, offset, "kafka.why.too_few.after", Decision::cause);
                because(cx, || decision().settling(producer, sequence));
                let error = RequestError::fatal(Error::NotEnoughReplicasAfterAppend.word());
                cx.reply_error(producer, sequence, error.uncertain());
            } else {
                trace!(cx, "acknowledge");
                because(cx, || why::on_record(cx, replica, offset, "kafka.why.acknowledges", Decision::cause));
                replica.effects.0.push(Effect::Acknowledged(offset));
                cx.reply(producer, sequence, Response::Done(Reply::Written));
            }
            false
        });
    }

    pub(super) fn redirect(&self, cx: &mut Cx<'_>, leader: Option<ProcessId>) {
        for (&producer, &Produced { sequence, offset }) in self.waiting.iter() {
            because(cx, || Decision::cause(text!("kafka.why.resigns", offset)).for_request(producer, sequence));
            let error = RequestError::retriable(Error::NotLeaderOrFollower.word(), leader);
            cx.reply_error(producer, sequence, error.uncertain());
        }
    }

    fn produce(&mut self, cx: &mut Cx<'_>, replica: &mut Replica, record: Record) {
        let Record { producer, sequence, .. } = record;
        let acks = cx.config().acks;
        trace!(cx, "produce", producer, sequence);
        let minimum = cx.config().minimum_isr(cx.node_count());
        trace!(cx, "enough-replicas", replica.metadata.isr.count(), minimum);
        if acks == Acks::All && u32::from(replica.metadata.isr.count()) < minimum {
            trace!(cx, "too-few");
            because(cx, || why::rejects(cx, replica, record));
            return cx.reply_error(producer, sequence, RequestError::fatal(Error::NotEnoughReplicas.word()));
        }
        let last = self.producers.get(&producer).copied().filter(|_| cx.config().is_idempotent());
        trace!(cx, "is-old");
        if last.is_some_and(|last| sequence < last.sequence) {
            trace!(cx, "out-of-order");
            return cx.reply_error(producer, sequence, RequestError::fatal(Error::OutOfOrderSequenceNumber.word()));
        }
        trace!(cx, "is-duplicate");
        let produced = if let Some(last) = last.filter(|last| sequence == last.sequence) {
            trace!(cx, "duplicate", last.offset);
            because(cx, || why::on_record(cx, replica, last.offset, "kafka.why.deduplicates", Decision::step));
            cx.note("kafka.deduplicates", &at_offset(cx, last.offset));
            last
        } else {
            let offset = replica.log().end();
            trace!(cx, "append", offset);
            because(cx, || why::appends(cx, replica, record));
            cx.note("kafka.appends", &at_offset(cx, offset));
            cx.apply_and_persist(&mut replica.disk, Write::Append(vec![record]));
            Produced { sequence, offset }
        };
        self.producers.insert(producer, produced);
        trace!(cx, "acks");
        if acks != Acks::All {
            replica.effects.0.push(Effect::Acknowledged(produced.offset));
        } else if self.waiting.get(&producer).is_none_or(|waiting| waiting.sequence < sequence) {
            self.waiting.insert(producer, produced);
        }
        if acks == Acks::Leader {
            trace!(cx, "acknowledge-now");
            cx.reply(producer, sequence, Response::Done(Reply::Written));
        }
    }

    fn read(&mut self, cx: &mut Cx<'_>, replica: &mut Replica, key: Key) -> Option<i64> {
        let end = if cx.has_mutant(Mutant::ReadUncommitted) { replica.log().end() } else { replica.high_watermark };
        for (offset, record) in (self.indexed..end).zip(replica.log().records_from(self.indexed)) {
            self.latest.insert(record.key, offset);
            self.indexed = offset + 1;
        }
        let offset = self.latest.get(&key).copied();
        trace!(cx, "read-record", offset);
        replica.effects.0.extend(offset.map(Effect::Read));
        Some(replica.log().get(offset?)?.value)
    }
}

impl Leader {
    pub(super) fn on_request(&mut self, cx: &mut Cx<'_>, replica: &mut Replica, request: &Request<Kafka>) {
        let Request { client, serial, op } = *request;
        let key = op.key();
        if let Op::Write(_, value) = op {
            let record =
                Record { epoch: replica.metadata.leader_epoch, producer: client, sequence: serial, key, value };
            return self.clients.produce(cx, replica, record);
        }
        trace!(cx, "read", client);
        if replica.high_watermark < self.epoch_start {
            trace!(cx, "read-early");
            let text = || text!("kafka.why.reads.early", offset = replica.high_watermark, start = self.epoch_start);
            because(cx, || Decision::cause(text()).for_request(client, serial));
            let error = RequestError::retriable(Error::OffsetNotAvailable.word(), Some(cx.me()));
            return cx.reply_error(client, serial, error);
        }
        let value = self.clients.read(cx, replica, key);
        let is_committed = !cx.has_mutant(Mutant::ReadUncommitted);
        because(cx, || why::reads(replica, key, value, is_committed).for_request(client, serial));
        cx.reply(client, serial, Response::Done(Reply::Read(value)));
    }
}
