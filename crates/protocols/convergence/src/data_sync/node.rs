//! A peer. It serves clients from its local replica and repairs corrupt entries from the other peers.

use super::table::{Table, TableEntry, Write, index_of};
use super::wire::Batch;
use super::{Conflicts, Cx, DataSync, Mutant, notes, why};
use crate::identity::{Identity, Record};
use crate::lost_updates::{Access, Dot};
use crate::multi_value;
use consistory_kernel::{Event, Fact, MarkKind, ProcessId, Request, Response, trace};
use consistory_protocol_api::Message;
use consistory_protocol_api::blocks::applied_log::Unhashed;
use consistory_protocol_api::blocks::causality::VectorClock;
use consistory_protocol_api::blocks::kv::Key;
use consistory_protocol_api::blocks::register::{Op, Reply};
use consistory_protocol_api::blocks::versions::Version;
use consistory_protocol_api::decisions::{Decision, because};
use consistory_scene::{Text, text};
use std::rc::Rc;

/// The wire sizes of a message's header, and of a hash with its position in the tree.
pub(super) const HEADER_BYTES: usize = 28;
pub(super) const HASH_BYTES: usize = 12;

#[derive(Clone, Debug, Hash, Message)]
#[message(prefix = "data-sync", bytes = self.size())]
pub(crate) enum Message {
    #[message(filled('Q', Circle), name = "SyncRequest", alias = "Ask", says = "data-sync.says.ask")]
    Request(Selection),
    #[message(filled('E', Square))]
    Entries(Batch, Purpose),
    /// Merkle tree nodes with their hashes, and the initiator of the comparison.
    #[message(filled('H', Diamond))]
    Hashes(Vec<(u32, u64)>, ProcessId),
    /// Acknowledges the receiver's changes up to this sequence number.
    #[message(hollow('A', Circle), alias = "Got", says = "data-sync.says.got")]
    Ack(u32),
}

impl Message {
    /// Returns the wire size in bytes: the header plus the payload.
    pub(super) fn size(&self) -> u32 {
        let body = match self {
            Self::Request(Selection::Indices(indices)) => 4 * indices.len(),
            Self::Request(_) | Self::Ack(_) => 0,
            Self::Entries(encoded, _) => encoded.bytes.len(),
            Self::Hashes(hashes, _) => HASH_BYTES * hashes.len(),
        };
        u32::try_from(HEADER_BYTES + body).unwrap_or(u32::MAX)
    }
}

/// Selects the entries to transfer.
#[derive(Clone, Debug, Hash)]
pub(crate) enum Selection {
    All,
    /// The entries that changed after this sequence number.
    Since(u32),
    Indices(Vec<u32>),
    /// The entry at this index, which was discarded in the change with this sequence number.
    Repair(u32, u32),
}

/// The purpose of a batch of entries.
#[derive(Clone, Copy, Debug, Hash)]
pub(crate) enum Purpose {
    Copy,
    /// The batch holds all changes after the first sequence number, up to and including the second.
    Changes(u32, u32),
    Repair(u32, u32),
}

/// An event that a step reports to the monitor.
#[derive(Clone, Debug)]
pub(super) enum MonitorEvent {
    Wrote(u32, Version),
    /// The node merged these received versions into its entry.
    Merged(TableEntry),
    Served(TableEntry),
    Discarded(u32),
    Rejected,
    Sent(usize),
    /// The node sent entries that a tree comparison found to differ.
    SentDifferences {
        to: ProcessId,
        bytes: u32,
    },
    /// The initiator and the responder, and each compared tree node with whether its hashes differ.
    Compared([ProcessId; 2], Vec<(u32, bool)>),
}

/// The in-memory state of a peer.
#[derive(Clone, Debug, Hash)]
pub(crate) struct Node {
    pub(super) table: Table,
    /// For each peer, the last of its changes that this node has received, and the last of this node's changes that it
    /// has acknowledged.
    pub(super) received_up_to: Vec<u32>,
    pub(super) acked_up_to: Vec<u32>,
    last_peer: ProcessId,
    /// Whether the disk has been scrubbed since the last round.
    is_scrubbed: bool,
    pub(super) monitor_events: Unhashed<Vec<MonitorEvent>>,
    /// The client's access in the last step, for the monitor.
    pub(super) access: Unhashed<Option<Access>>,
}

impl Node {
    pub(super) fn start(cx: &mut Cx<'_>, table: &Table) -> Self {
        trace!(cx, "start");
        let zeros = vec![0; usize::from(cx.node_count())];
        let mut node = Self {
            table: Table { identity: table.identity.at_boot(cx), ..table.clone() },
            received_up_to: zeros.clone(),
            acked_up_to: zeros,
            last_peer: cx.me(),
            is_scrubbed: false,
            monitor_events: Unhashed::default(),
            access: Unhashed(None),
        };
        let entries = cx.config().entries;
        if cx.is_initial_boot() && table.scattered > entries {
            let facts = [("count", Fact::count(entries)), ("requested", Fact::count(table.scattered))];
            cx.mark(MarkKind::Milestone, "data-sync.fills", &facts);
        }
        for number in table.writes..table.scattered.min(entries) {
            // The stride is a prime greater than the table size, so it visits each entry once.
            let key =
                Key::parse(&format!("k{}", number * 1_657 % entries)).expect("the key has at most five characters");
            node.write(cx, key, i64::from(number) + 1, None);
        }
        let count = || node.table.non_empty().count();
        because(cx, || Decision::cause(text!("data-sync.why.starts", count = count(), entries)).on_card());
        Self::schedule_round(cx);
        node
    }

    pub(super) fn step(&mut self, cx: &mut Cx<'_>, event: Event<DataSync>) {
        self.monitor_events.0.clear();
        self.access = Unhashed(None);
        self.scrub(cx);
        match event {
            Event::Client(request) => self.on_request(cx, &request),
            Event::Timer(()) => self.on_round(cx),
            Event::Message { from, message } => match message {
                Message::Request(selection) => {
                    trace!(cx, "sync-request", from);
                    self.send_entries(cx, from, selection);
                }
                Message::Entries(encoded, purpose) => self.on_entries(cx, from, &encoded, purpose),
                Message::Hashes(hashes, initiator) => self.on_hashes(cx, from, &hashes, initiator),
                Message::Ack(change) => {
                    trace!(cx, "ack", from, change);
                    self.acked_up_to[from.index()] = change;
                    trace!(cx, "note-ack");
                }
            },
        }
    }

    fn on_request(&mut self, cx: &mut Cx<'_>, &Request { client, serial, op }: &Request<DataSync>) {
        let index = index_of(op.key(), cx.config().entries);
        match op {
            Op::Read(key) => {
                self.access = Unhashed(Some(Access { client, serial, key, written: None }));
                let entry = self.table.entry(index);
                let reply = entry.versions.read(key);
                trace!(cx, "read", key.fact());
                if reply == Reply::Read(None) && self.table.pending_repairs.contains_key(&index) {
                    trace!(cx, "fail-read");
                    because(cx, || why::refuses_read(&self.table, index).for_request(client, serial));
                    cx.reply(client, serial, Response::Failed);
                } else {
                    trace!(cx, "respond");
                    because(cx, || why::reads(cx, &self.table, &entry).for_request(client, serial));
                    multi_value::respond(cx, (client, serial), reply, &entry.versions.0, Some(key));
                }
                self.monitor_events.0.push(MonitorEvent::Served(entry));
            }
            Op::Write(key, value) => {
                if serial > self.table.served.last(client) {
                    trace!(cx, "write", key.fact(), value, index);
                    let written = Some(self.write(cx, key, value, Some((client, serial))));
                    self.access = Unhashed(Some(Access { client, serial, key, written }));
                    because(cx, || why::writes(cx, key, value).for_request(client, serial));
                    let facts = [("key", key.fact()), ("value", Fact::Number(value)), ("entry", Fact::count(index))];
                    cx.mark(MarkKind::Commit, notes::WRITES, &facts);
                }
                cx.reply(client, serial, Response::Done(Reply::Written));
            }
        }
    }

    fn write(&mut self, cx: &mut Cx<'_>, key: Key, value: i64, request: Option<(ProcessId, u32)>) -> Dot {
        let TableEntry { index, mut versions, .. } = self.table.entry(index_of(key, cx.config().entries));
        let writer = self.actor(cx);
        let number = self.table.writes + 1;
        let mut seen = VectorClock::default();
        if cx.config().conflicts == Conflicts::KeepBoth {
            versions.for_key(key).for_each(|version| seen.join(&version.seen));
            seen.raise(writer, number);
        }
        let version = Version { key, time: versions.stamp(key, cx.now()), writer, number, value, seen };
        versions.insert(&version);
        let entry = Rc::new(TableEntry::new(index, versions));
        cx.apply_and_persist(&mut self.table, Record::Data(Write::Local(entry, request)));
        self.monitor_events.0.push(MonitorEvent::Wrote(index, version));
        (writer, number)
    }

    /// Returns the id under which this node numbers its writes. After the loss of its disk it takes a new one.
    fn actor(&mut self, cx: &mut Cx<'_>) -> ProcessId {
        if self.table.identity == Identity::Missing {
            let identity = Identity::draw(cx, |actor| {
                let mut versions = self.table.non_empty().flat_map(|entry| &entry.versions.0);
                versions.any(|version| version.writer == actor || version.seen.get(actor) > 0)
            });
            cx.apply_and_persist(&mut self.table, Record::Identity(identity));
            cx.note("data-sync.renames", &[]);
            because(cx, || Decision::step(Text::key("data-sync.renames")));
        }
        self.table.identity.actor(cx.me())
    }

    fn on_round(&mut self, cx: &mut Cx<'_>) {
        Self::schedule_round(cx);
        if let Some(peer) = cx.peer_after(self.last_peer) {
            self.last_peer = peer;
            self.request_repairs(cx, peer);
            self.start_exchange(cx, peer);
        }
        let indices: Vec<u32> = self.table.non_empty().map(|entry| entry.index).collect();
        if !indices.is_empty() && cx.random_bool(cx.config().rot) {
            let index = indices[cx.choose("data-sync.choice.rot", u32::try_from(indices.len()).unwrap_or(1)) as usize];
            trace!(cx, "rot", index);
            cx.mark(MarkKind::Fault, notes::ROTS, &[("entry", Fact::count(index))]);
            cx.apply_and_persist(&mut self.table, Record::Data(Write::Rot(index)));
            because(cx, || why::damage(cx, "data-sync.why.rots", &self.table, index));
        }
        self.is_scrubbed = false;
    }

    /// Discards entries that fail their checksum, before they can be used.
    fn scrub(&mut self, cx: &mut Cx<'_>) {
        if cx.has_mutant(Mutant::NoChecksum) || core::mem::replace(&mut self.is_scrubbed, true) {
            return;
        }
        let corrupt_indices: Vec<u32> =
            self.table.non_empty().filter(|entry| !entry.is_intact()).map(|entry| entry.index).collect();
        for index in corrupt_indices {
            trace!(cx, "discard", index);
            because(cx, || why::damage(cx, "data-sync.why.discards", &self.table, index).awaiting(cx.peers()));
            cx.mark(MarkKind::Milestone, "data-sync.discards", &[("entry", Fact::count(index))]);
            cx.apply_and_persist(&mut self.table, Record::Data(Write::Discard(index, cx.peers().collect())));
            self.monitor_events.0.push(MonitorEvent::Discarded(index));
            for peer in cx.peers() {
                self.request_repairs(cx, peer);
            }
        }
    }

    /// Requests the entries that still need `peer`'s copy. Every peer is asked, because any of them may hold a version
    /// that the others lack and believe that this node has it.
    fn request_repairs(&self, cx: &mut Cx<'_>, peer: ProcessId) {
        for (index, (change, _)) in self.table.pending_repairs.iter().filter(|(_, (_, peers))| peers.contains(peer)) {
            cx.send(peer, Message::Request(Selection::Repair(*index, *change)));
        }
    }

    fn schedule_round(cx: &mut Cx<'_>) {
        let every = cx.config().every;
        cx.set_timer((), every / 2..=every);
    }
}
