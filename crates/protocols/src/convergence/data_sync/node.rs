//! A peer. It serves clients from its local replica and repairs corrupt entries from the other peers.

use super::table::{Entry, Table, Write, place_of};
use super::wire::Parcel;
use super::{Conflicts, DataSync, Mutant};
use crate::blocks::applied_log::Aside;
use crate::blocks::causality::VectorClock;
use crate::blocks::kv::Key;
use crate::blocks::register::{Op, Reply};
use crate::blocks::versions::Version;
use consistory_kernel::{Answer, Cx, Event, Fact, MarkKind, ProcessId, Request};
use std::rc::Rc;

/// Messages between peers.
#[derive(Clone, Debug, Hash)]
pub enum Message {
    Ask(Wish),
    Entries(Parcel, Cause),
    /// Merkle tree nodes with their hashes, and the initiator of the comparison.
    Hashes(Vec<(u32, u64)>, ProcessId),
    /// Acknowledges the receiver's changes up to this sequence number.
    Got(u32),
}

/// Selects the entries to transfer.
#[derive(Clone, Debug, Hash)]
pub enum Wish {
    All,
    /// The entries that changed after this sequence number.
    Since(u32),
    These(Vec<u32>),
    /// The entry at this index, which was discarded in the change with this sequence number.
    Repair(u32, u32),
}

/// The purpose of a batch of entries.
#[derive(Clone, Copy, Debug, Hash)]
pub enum Cause {
    Copy,
    /// The batch holds all changes after the first sequence number, up to and including the second.
    Changes(u32, u32),
    Repair(u32, u32),
}

/// An event that a step reports to the monitor.
#[derive(Clone, Debug)]
pub(super) enum Deed {
    Wrote(u32, Version),
    /// The node merged these received versions into its entry.
    Took(Entry),
    Served(Entry),
    Discarded(u32),
    Refused,
    Sent(usize),
    /// The initiator and the responder, and each compared tree node with whether its hashes differ.
    Compared([ProcessId; 2], Vec<(u32, bool)>),
}

/// The in-memory state of a peer.
#[derive(Clone, Debug, Hash)]
pub struct Node {
    pub(super) table: Table,
    /// For each peer, the last of its changes that this node has received, and the last of this node's changes that it
    /// has acknowledged.
    pub(super) heard: Vec<u32>,
    pub(super) told: Vec<u32>,
    last_peer: ProcessId,
    /// Whether the disk has been scrubbed since the last round.
    is_checked: bool,
    pub(super) deeds: Aside<Vec<Deed>>,
}

impl Node {
    pub(super) fn start(cx: &mut Cx<'_, DataSync>, table: &Table) -> Self {
        let zeros = vec![0; usize::from(cx.nodes())];
        let mut node = Self {
            table: table.clone(),
            heard: zeros.clone(),
            told: zeros,
            last_peer: cx.me(),
            is_checked: false,
            deeds: Aside::default(),
        };
        let entries = cx.config().entries;
        for number in table.writes..table.scattered.min(entries) {
            // The stride is a prime greater than the table size, so it visits each entry once.
            let key = Key::parse(&format!("k{}", number * 1_657 % entries)).expect("five letters at most");
            node.write(cx, key, i64::from(number) + 1, None);
        }
        Self::wait(cx);
        node
    }

    pub(super) fn step(&mut self, cx: &mut Cx<'_, DataSync>, event: Event<DataSync>) {
        self.deeds.0.clear();
        self.check(cx);
        match event {
            Event::Client(request) => self.on_request(cx, &request),
            Event::Timer(()) => self.on_round(cx),
            Event::Message { from, message } => match message {
                Message::Ask(wish) => self.give(cx, from, wish),
                Message::Entries(parcel, cause) => self.on_entries(cx, from, &parcel, cause),
                Message::Hashes(hashes, caller) => self.on_hashes(cx, from, &hashes, caller),
                Message::Got(change) => self.told[from.index()] = change,
            },
        }
    }

    fn on_request(&mut self, cx: &mut Cx<'_, DataSync>, &Request { client, serial, op }: &Request<DataSync>) {
        let place = place_of(op.key(), cx.config().entries);
        let answer = match op {
            Op::Read(key) => {
                let entry = self.table.entry(place);
                let reply = entry.versions.read(key);
                self.deeds.0.push(Deed::Served(entry));
                let is_missing = reply == Reply::Read(None) && self.table.wanted.contains_key(&place);
                if is_missing { Answer::Failed } else { Answer::Done(reply) }
            }
            Op::Write(key, value) => {
                if serial > self.table.served.last(client) {
                    self.write(cx, key, value, Some((client, serial)));
                    cx.mark(
                        MarkKind::Commit,
                        "data-sync.writes",
                        &[("key", key.fact()), ("value", Fact::Number(value)), ("entry", Fact::count(place))],
                    );
                }
                Answer::Done(Reply::Written)
            }
        };
        cx.reply(client, serial, answer);
    }

    fn write(&mut self, cx: &mut Cx<'_, DataSync>, key: Key, value: i64, request: Option<(ProcessId, u32)>) {
        let Entry { place, mut versions, .. } = self.table.entry(place_of(key, cx.config().entries));
        let (writer, number, mut seen) = (cx.me(), self.table.writes + 1, VectorClock::default());
        if cx.config().conflicts == Conflicts::KeepBoth {
            versions.of(key).for_each(|version| seen.join(&version.seen));
            seen.raise(writer, number);
        }
        let version = Version { key, time: versions.stamp(key, cx.now()), writer, number, value, seen };
        versions.keep(&version);
        cx.store(&mut self.table, Write::Own(Rc::new(Entry::new(place, versions)), request));
        self.deeds.0.push(Deed::Wrote(place, version));
    }

    fn on_round(&mut self, cx: &mut Cx<'_, DataSync>) {
        Self::wait(cx);
        if let Some(peer) = cx.peer_after(self.last_peer) {
            self.last_peer = peer;
            self.ask_for_repairs(cx, peer);
            self.call(cx, peer);
        }
        let filled: Vec<u32> = self.table.filled().map(|entry| entry.place).collect();
        if !filled.is_empty() && cx.happens(cx.config().rot) {
            let place = filled[cx.choose("data-sync.choice.rot", u32::try_from(filled.len()).unwrap_or(1)) as usize];
            cx.mark(MarkKind::Fault, "data-sync.rots", &[("entry", Fact::count(place))]);
            cx.store(&mut self.table, Write::Rot(place));
        }
        self.is_checked = false;
    }

    /// Discards entries that fail their checksum, before they can be used.
    fn check(&mut self, cx: &mut Cx<'_, DataSync>) {
        if cx.is_off(Mutant::NoChecksum) || core::mem::replace(&mut self.is_checked, true) {
            return;
        }
        let damaged: Vec<u32> =
            self.table.filled().filter(|entry| !entry.is_sound()).map(|entry| entry.place).collect();
        for place in damaged {
            cx.mark(MarkKind::Milestone, "data-sync.discards", &[("entry", Fact::count(place))]);
            cx.store(&mut self.table, Write::Discard(place, cx.peers().collect()));
            self.deeds.0.push(Deed::Discarded(place));
            for peer in cx.peers() {
                self.ask_for_repairs(cx, peer);
            }
        }
    }

    /// Requests the entries that still need `peer`'s copy. Every peer is asked, because any of them may hold a version
    /// that the others lack and believe that this node has it.
    fn ask_for_repairs(&self, cx: &mut Cx<'_, DataSync>, peer: ProcessId) {
        for (place, (change, _)) in self.table.wanted.iter().filter(|(_, (_, peers))| peers.contains(peer)) {
            cx.send(peer, Message::Ask(Wish::Repair(*place, *change)));
        }
    }

    fn wait(cx: &mut Cx<'_, DataSync>) {
        let every = cx.config().every;
        cx.set_timer((), every / 2..=every);
    }
}
