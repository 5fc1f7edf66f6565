//! Read-only transactions: a timestamp, and reads without locks at any replica whose safe time has reached it (§4.1.4).

use super::layout::{Layout, Shard};
use super::message::{Message, ReadId, Version};
use super::node::{Node, Phase, Report, Timer};
use super::stalls::Wait;
use super::{Cx, Mutant, RETRY_TICKS, Spanner, why};
use crate::atomic_commit::op::Reply;
use consistory_kernel::{Fact, Map, ProcessId, Request, Response, trace};
use consistory_protocol_api::blocks::kv::Key;
use consistory_protocol_api::decisions::because;

/// A transaction at the server that its client has contacted.
#[derive(Clone, Debug, Hash)]
pub(super) struct Reader {
    pub(super) id: ReadId,
    keys: Vec<Key>,
    versions: Map<Key, Version>,
    ticks: u32,
}

impl Reader {
    fn missing(&self, layout: Layout) -> Map<Shard, Vec<Key>> {
        let mut missing = Map::<_, Vec<_>>::new();
        for key in self.keys.iter().filter(|key| !self.versions.contains_key(*key)) {
            missing.entry(layout.holder(*key)).or_default().push(*key);
        }
        missing
    }
}

#[derive(Clone, Debug, Default, Hash)]
pub(super) struct Reads {
    /// The last transaction of each client.
    pub(super) readers: Map<ProcessId, Reader>,
    /// The last read that waits for this replica's safe time, by the server that sent it and its client.
    pub(super) waiting: Map<(ProcessId, ProcessId), (ReadId, Vec<Key>)>,
}

impl Node {
    pub(super) fn on_read_only(&mut self, cx: &mut Cx<'_>, Request { client, serial, op }: Request<Spanner>) {
        trace!(cx, "read-only", client);
        trace!(cx, "is-reading");
        if self.reads.readers.get(&client).is_some_and(|reader| reader.id.serial >= serial) {
            trace!(cx, "duplicate-read");
            return;
        }
        let timestamp = if cx.has_mutant(Mutant::ReadAtEarliest) { self.now.earliest } else { self.now.latest };
        trace!(cx, "read-timestamp", Fact::Time(timestamp));
        cx.note("spanner.reads", &[("client", Fact::Process(client)), ("timestamp", Fact::Time(timestamp))]);
        self.reports.0.push(Report::Entered(client, Phase::Snapshot(timestamp)));
        let id = ReadId { client, serial, timestamp };
        let layout = cx.config().layout;
        let keys = op.actions().iter().map(|action| action.key()).collect();
        let reader = Reader { id, keys, versions: Map::new(), ticks: 0 };
        for (shard, keys) in reader.missing(layout).iter() {
            self.send(cx, layout.nearest(*shard, cx.me()), Message::ReadAt(id, keys.clone()));
        }
        if self.reads.readers.is_empty() {
            cx.set_timer_after(Timer::Reads, cx.config().heartbeat);
        }
        self.reads.readers.insert(client, reader);
    }

    pub(super) fn on_read_at(&mut self, cx: &mut Cx<'_>, from: ProcessId, id: ReadId, keys: Vec<Key>) {
        trace!(cx, "read-at", Fact::Time(id.timestamp));
        self.promise(id.timestamp);
        trace!(cx, "queue-read", Fact::Time(self.store.safe_time()));
        let is_new = self.reads.waiting.insert((from, id.client), (id, keys)).is_none();
        if is_new && !self.is_safe(cx, id) {
            self.reports.0.push(Report::ReadWaits);
            because(cx, || self.explain_read_wait(cx, id));
            let facts = [("timestamp", Fact::Time(id.timestamp)), ("safe", Fact::Time(self.store.safe_time()))];
            cx.note("spanner.read_waits", &facts);
        }
    }

    pub(super) fn serve_reads(&mut self, cx: &mut Cx<'_>) {
        let mut waiting = core::mem::take(&mut self.reads.waiting);
        waiting.retain(|(server, _), (id, keys)| {
            if !self.is_safe(cx, *id) {
                return true;
            }
            trace!(cx, "serve", Fact::Time(id.timestamp), Fact::Time(self.store.safe_time()));
            let versions: Vec<_> = keys.iter().map(|key| (*key, self.store.versions.at(*key, id.timestamp))).collect();
            self.reports.0.extend(versions.iter().map(|(key, version)| Report::Served(*key, id.timestamp, *version)));
            self.send(cx, *server, Message::Snapshot(*id, versions));
            false
        });
        self.reads.waiting = waiting;
    }

    pub(super) fn on_snapshot(&mut self, cx: &mut Cx<'_>, id: ReadId, versions: Vec<(Key, Version)>) {
        trace!(cx, "snapshot");
        trace!(cx, "has-all");
        let Some(reader) = self.reads.readers.get_mut(&id.client).filter(|reader| reader.id == id) else {
            return self.reports.0.push(Report::LateResponse(Wait::Read(id)));
        };
        reader.versions.extend(versions);
        let Some(values) = reader.keys.iter().map(|key| Some(reader.versions.get(key)?.value)).collect() else {
            return;
        };
        trace!(cx, "respond-read");
        because(cx, || why::reads(cx, id, &reader.versions));
        self.backoff.on_success(id.client, reader.ticks);
        self.reports.0.push(Report::Succeeded { client: id.client, serial: id.serial });
        cx.reply(id.client, id.serial, Response::Done(Reply::Committed(values)));
        self.end_read(cx, id.client);
    }

    pub(super) fn retry_reads(&mut self, cx: &mut Cx<'_>) {
        trace!(cx, "read-tick");
        cx.set_timer_after(Timer::Reads, cx.config().heartbeat);
        self.reads.readers.values_mut().for_each(|reader| reader.ticks += 1);
        trace!(cx, "retry-reads");
        for reader in self.reads.readers.clone().values().filter(|reader| reader.ticks >= RETRY_TICKS) {
            if reader.ticks >= self.backoff.request_ticks(cx.config(), reader.id.client) {
                cx.note("spanner.abandons", &[("client", Fact::Process(reader.id.client))]);
                let shards = || reader.missing(cx.config().layout).into_keys().collect::<Vec<_>>();
                because(cx, || why::abandons(cx, reader.id.client, reader.id.serial, &shards()));
                self.backoff.on_abandoned(cx.config(), reader.id.client);
                self.reports.0.push(Report::TimedOut(Wait::Read(reader.id)));
                self.end_read(cx, reader.id.client);
                continue;
            }
            for (shard, keys) in reader.missing(cx.config().layout).iter() {
                for replica in cx.config().layout.replicas(*shard) {
                    self.send(cx, replica, Message::ReadAt(reader.id, keys.clone()));
                }
            }
        }
    }

    fn is_safe(&self, cx: &Cx<'_>, id: ReadId) -> bool {
        (id.timestamp <= self.store.complete || cx.has_mutant(Mutant::NoSafeTime))
            && (id.timestamp <= self.store.decided() || cx.has_mutant(Mutant::IgnorePrepared))
    }

    fn end_read(&mut self, cx: &mut Cx<'_>, client: ProcessId) {
        self.reports.0.push(Report::Entered(client, Phase::Ended));
        self.reads.readers.remove(&client);
        if self.reads.readers.is_empty() {
            cx.cancel_timer(Timer::Reads);
        }
    }
}
