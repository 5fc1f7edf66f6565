//! The properties, checked after every step against the order of tags.
//!
//! Atomicity cannot be checked on replica state alone: an operation's result must be compared with the results returned
//! before it began. The monitor keeps the greatest completed tag of each register, and its value at the start of each
//! client's last operation, so a step costs only a few comparisons. As a client sees it, an operation begins when a
//! replica first receives it and ends with its first reply, however many replicas execute it.

use super::Abd;
use super::message::{Tag, Version};
use super::node::{ClientRequest, Completed, Node, Phase};
use super::write_order::WriteOrder;
use consistory_kernel::{Chunks, Map, MonitorReport, Observation, Observer, ProcessId};
use consistory_protocol_api::blocks::applied_log::Unhashed;
use consistory_protocol_api::blocks::kv::Key;
use consistory_protocol_api::blocks::numbers::{partition_point, saturating_u32};
use consistory_protocol_api::properties;

const ABD: &str = "Attiya, Bar-Noy, Dolev 1995";
const MULTI_WRITER: &str = "Lynch, Shvartsman 1997";

properties! { "abd.property." {
    /// An operation that begins after another has completed has a tag at least as great, and a strictly greater one if
    /// it is a write. Operations then take effect in tag order, each between its invocation and its response (Lynch,
    /// "Distributed Algorithms", 1996, Lemma 13.16). For a write with two tags, the one observed first counts.
    ATOMICITY = always "atomicity" from "Lynch 1996, Lemma 13.16", unless(Some("abd.beyond"));
    /// No two values of a register are written with the same tag.
    UNIQUE_TAGS = always "unique-tags" from MULTI_WRITER;
    /// While a replica runs, the tag of its copy of a register never decreases.
    MONOTONE_REPLICAS = always "monotone-replicas" from ABD;
    /// Two clients write the same register concurrently.
    CONCURRENT_WRITES = sometimes "concurrent-writes" from MULTI_WRITER;
    /// A read writes back a version that a replica did not have.
    READ_REPAIRS = sometimes "read-repairs" from ABD;
    /// An operation completes with responses from a majority.
    MAJORITY_ANSWERED = sometimes "majority-answered" from ABD;
    /// No operation waits for a majority at a replica that is up.
    PROGRESS = eventually "progress" from ABD;
} }

/// Checks the properties over a run.
#[derive(Clone, Debug, Default, Hash)]
pub(crate) struct Monitor {
    /// A snapshot of each replica after its last step; empty while it is down.
    seen: Vec<ReplicaSnapshot>,
    /// The greatest tag of a completed operation, by register.
    completed: Map<Key, Tag>,
    /// Each client's last operation.
    last: Map<ProcessId, ClientOperation>,
    /// The operations in progress, by coordinator and client.
    running: Map<(ProcessId, ProcessId), ClientRequest>,
    /// The values written by each writer to each register, in increasing order of tag number.
    written: Map<(Key, ProcessId), Chunks<Written>>,
    /// The values whose tag number was out of order.
    out_of_order: Map<(Key, Tag), Written>,
    write_order: WriteOrder,
    /// The first register whose tag decreased at a replica, with its tags before and after.
    pub(super) decrease: Unhashed<Option<(Key, Tag, Tag)>>,
    /// The first tag that was given to two values, with those values.
    pub(super) reuse: Unhashed<Option<(Tag, i64, i64)>>,
}

/// The value written with a tag.
#[derive(Clone, Copy, Debug, Hash)]
struct Written {
    number: u32,
    value: i64,
    /// Whether a client has read the value or received the write's acknowledgement.
    is_seen: bool,
}

/// A snapshot of a replica after its last step.
#[derive(Clone, Debug, Default, Hash)]
struct ReplicaSnapshot {
    /// The tags of its copies.
    tags: Map<Key, Tag>,
    /// The operation that the step completed.
    completed: Option<Completed>,
}

/// A client's last operation.
#[derive(Clone, Copy, Debug, Hash)]
struct ClientOperation {
    asked: ClientRequest,
    /// The greatest tag of a completed operation when this one began.
    floor: Tag,
    /// The tag behind its first reply.
    answer: Option<Tag>,
    /// Whether the client has received the reply.
    is_delivered: bool,
}

impl Observer<Abd> for Monitor {
    /// Checks the replica that has just taken a step.
    fn observe(&mut self, world: &Observation<'_, Abd>, report: &mut MonitorReport) {
        self.seen.resize(world.nodes.len(), ReplicaSnapshot::default());
        self.on_replies_delivered(world);
        let me = world.changed;
        let Some(node) = world.node() else {
            self.seen[me.index()] = ReplicaSnapshot::default();
            self.running.retain(|(coordinator, _), _| *coordinator != me);
            return;
        };
        let before = core::mem::replace(&mut self.seen[me.index()].completed, node.completed);
        if let Some(done) = node.completed.filter(|done| before != Some(*done)) {
            report.reach(MAJORITY_ANSWERED);
            self.on_completed(me, done, report);
        }
        self.on_running(me, node, report);
        self.check_replica(me, node, report);
        if node.repaired {
            report.reach(READ_REPAIRS);
        }
    }
}

impl Monitor {
    /// Returns the greatest tag of an operation that had completed when a client's last operation began.
    pub(super) fn floor(&self, client: ProcessId) -> Option<Tag> {
        self.last.get(&client).map(|operation| operation.floor)
    }

    /// Checks atomicity for the operation that the step completed.
    fn on_completed(&mut self, me: ProcessId, done: Completed, report: &mut MonitorReport) {
        let Completed { asked: request, version } = done;
        let key = request.op.key();
        self.on_version(key, version, report);
        self.on_tagged(request, version.tag);
        // An operation that began and ended in one step has not been recorded yet.
        self.on_invoked(request);
        let Some(begun) = self.last.get_mut(&request.client).filter(|begun| begun.asked == request) else { return };
        if begun.answer.is_some() {
            // This is a second execution. The client has moved on, or will receive only one of the two replies.
            return;
        }
        begun.answer = Some(version.tag);
        let floor = begun.floor;
        let is_write = request.op.is_write();
        let position =
            if is_write { self.write_order.position(key, version.tag) } else { self.mark_observed(key, version.tag) };
        let is_in_order = if is_write { position > floor } else { position >= floor };
        if floor > Tag::INITIAL {
            report.check(ATOMICITY, is_in_order, &[me]);
        }
        let greatest = self.completed.entry(key).or_insert(Tag::INITIAL);
        *greatest = position.max(*greatest);
    }

    /// Records the writes whose acknowledgements have reached their clients.
    fn on_replies_delivered(&mut self, world: &Observation<'_, Abd>) {
        let is_new = |(client, begun): &(&ProcessId, &mut ClientOperation)| {
            !begun.is_delivered && begun.asked.op.is_write() && world.last_acknowledged(**client) == begun.asked.serial
        };
        let mut heard = Vec::new();
        for (_, begun) in self.last.iter_mut().filter(is_new) {
            begun.is_delivered = true;
            heard.extend(begun.answer.map(|tag| (begun.asked.op.key(), tag)));
        }
        for (key, tag) in heard {
            self.mark_observed(key, tag);
        }
    }

    /// Records that a client observed a tag, and returns the position of its write.
    fn mark_observed(&mut self, key: Key, tag: Tag) -> Tag {
        if let Some(written) = self.written_with(key, tag) {
            written.is_seen = true;
        }
        self.write_order.mark_observed(key, tag)
    }

    /// Tracks the operations that begin and end at a replica, and the tags of writes.
    fn on_running(&mut self, me: ProcessId, node: &Node, report: &mut MonitorReport) {
        let runs = |client: &ProcessId, request: &ClientRequest| {
            node.running.get(client).is_some_and(|operation| operation.asked == *request)
        };
        self.running.retain(|(coordinator, client), request| *coordinator != me || runs(client, request));
        for (client, operation) in &node.running {
            if let Phase::Update { version } = operation.phase {
                self.on_tagged(operation.asked, version.tag);
            }
            if !self.running.contains_key(&(me, *client)) {
                self.on_begun((me, *client), operation.asked, report);
            }
        }
    }

    fn on_begun(&mut self, id: (ProcessId, ProcessId), request: ClientRequest, report: &mut MonitorReport) {
        let key = request.op.key();
        let is_concurrent_write =
            |other: &ClientRequest| other.client != request.client && other.op.is_write() && other.op.key() == key;
        if request.op.is_write() && self.running.values().any(is_concurrent_write) {
            report.reach(CONCURRENT_WRITES);
        }
        self.on_invoked(request);
        self.running.insert(id, request);
    }

    /// Records the start of an operation, unless another replica received it first.
    fn on_invoked(&mut self, request: ClientRequest) {
        if self.last.get(&request.client).is_none_or(|begun| begun.asked.serial < request.serial) {
            let floor = self.completed.get(&request.op.key()).copied().unwrap_or(Tag::INITIAL);
            self.last
                .insert(request.client, ClientOperation { asked: request, floor, answer: None, is_delivered: false });
        }
    }

    /// Records the tag of a write.
    fn on_tagged(&mut self, request: ClientRequest, tag: Tag) {
        if request.op.is_write() {
            let key = request.op.key();
            let written = &self.written;
            let out_of_order = &self.out_of_order;
            let is_seen = |tag: Tag| {
                let known = written.get(&(key, tag.writer)).and_then(|written| written.get(find(written, tag.number)?));
                known.or_else(|| out_of_order.get(&(key, tag))).is_some_and(|written| written.is_seen)
            };
            self.write_order.record_tag(request, tag, is_seen);
        }
    }

    /// Checks that a replica's tags never decrease, and records the versions that it stores.
    fn check_replica(&mut self, me: ProcessId, node: &Node, report: &mut MonitorReport) {
        for (key, version) in &node.durable.registers {
            let before = self.seen[me.index()].tags.insert(*key, version.tag);
            if before == Some(version.tag) {
                continue;
            }
            if let Some(before) = before {
                report.check(MONOTONE_REPLICAS, before < version.tag, &[me]);
                self.decrease.0 = self.decrease.0.or((before > version.tag).then_some((*key, before, version.tag)));
            }
            self.on_version(*key, *version, report);
        }
    }

    /// Checks that the tag of a version that has left its writer is unique.
    fn on_version(&mut self, key: Key, version: Version, report: &mut MonitorReport) {
        let Version { tag, value: Some(value) } = version else { return };
        let new = Written { number: tag.number, value, is_seen: false };
        let written = self.written.entry((key, tag.writer)).or_default();
        if written.last().is_none_or(|last| last.number < tag.number) {
            written.push(new);
            return;
        }
        if find(written, tag.number).is_none() && !self.out_of_order.contains_key(&(key, tag)) {
            self.out_of_order.insert((key, tag), new);
        } else if let Some(first) = self.written_with(key, tag) {
            let first = first.value;
            report.check(UNIQUE_TAGS, first == value, &[tag.writer]);
            self.reuse.0 = self.reuse.0.or((first != value).then_some((tag, first, value)));
        }
    }

    /// Returns the value written with a tag, if it has left its writer.
    fn written_with(&mut self, key: Key, tag: Tag) -> Option<&mut Written> {
        let written = self.written.get_mut(&(key, tag.writer))?;
        match find(written, tag.number) {
            Some(index) => written.get_mut(index),
            None => self.out_of_order.get_mut(&(key, tag)),
        }
    }
}

/// Finds the index of a tag number by binary search.
fn find(written: &Chunks<Written>, number: u32) -> Option<usize> {
    let is_lower = |index: u32| written.get(index as usize).is_some_and(|known| known.number < number);
    let index = partition_point(saturating_u32(written.len()), is_lower) as usize;
    (written.get(index)?.number == number).then_some(index)
}
