//! A node's state, client requests, and the handling of received updates.

use super::item::{Database, Item, StoredItem, Timestamp, Write};
use super::message::Message;
use super::op::{Op, Reply};
use super::rumours::Rumour;
use super::{Dissemination, Epidemics, Mutant, why};
use consistory_kernel::{Cx, Event, Fact, ProcessId, Request, Response, Time, trace};
use consistory_protocol_api::blocks::deduplication::DedupTable;
use consistory_protocol_api::blocks::kv::Key;
use consistory_protocol_api::decisions::because;

/// The in-memory state of a node.
#[derive(Clone, Debug, Default, Hash)]
pub(crate) struct Node {
    /// The node's items, sorted by key.
    pub known: Vec<StoredItem>,
    /// The hot rumours. They are lost in a crash.
    pub rumours: Vec<Rumour>,
    /// The number of incoming contacts since this node's last round.
    pub(super) connections_accepted: u32,
    /// The number of further peers that the node may try in this round.
    pub(super) hunts_left: u32,
    /// In-memory copies of [`Database::last`] and [`Database::served`].
    last: Time,
    served: DedupTable,
    /// The monitor events of the last step.
    pub deeds: Vec<MonitorEvent>,
}

/// An event that a step reports to the monitor.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(crate) enum MonitorEvent {
    /// A client wrote this item.
    Asked(Item),
    /// The node stored an item. The timestamp is that of the version it replaced.
    Heard(Item, Option<Timestamp>),
    /// The node sent an update to a peer.
    Sent(Key, Timestamp),
    /// A busy peer rejected an update that was sent earlier.
    Refused(Key, Timestamp),
}

impl Node {
    /// Boots a node. Items loaded from disk are not hot rumours.
    pub(super) fn start(cx: &mut Cx<'_, Epidemics>, database: &Database) -> Self {
        trace!(cx, "start");
        because(cx, || why::starts(cx, database));
        Self::schedule_round(cx, true);
        let known = database.items.iter().map(|item| StoredItem { item: *item, since: 0, from: None }).collect();
        Self { known, last: database.last, served: database.served.clone(), ..Self::default() }
    }

    pub(super) fn step(&mut self, cx: &mut Cx<'_, Epidemics>, event: Event<Epidemics>) {
        self.deeds.clear();
        match event {
            Event::Message { from, message } => self.on_message(cx, from, message),
            Event::Timer(_) => self.on_round(cx),
            Event::Client(request) => self.on_request(cx, &request),
        }
    }

    /// Returns the node's version of an item.
    pub(crate) fn get(&self, key: Key) -> Option<&StoredItem> {
        self.known.binary_search_by_key(&key, |known| known.item.key).ok().and_then(|index| self.known.get(index))
    }

    pub(super) fn item(&self, key: Key) -> Option<Item> {
        self.get(key).map(|known| known.item)
    }

    /// Serves a read or write from the local replica.
    fn on_request(&mut self, cx: &mut Cx<'_, Epidemics>, request: &Request<Epidemics>) {
        let Request { client, serial, op } = *request;
        match op {
            Op::Read(key) => {
                let value = self.get(key).and_then(|known| known.item.value);
                trace!(cx, "read", key.fact(), value);
                because(cx, || why::reads(cx, key, self.item(key)).for_request(client, serial));
                cx.reply(client, serial, Response::Done(Reply::Read(value)));
            }
            Op::Write(key, value) => {
                // Duplicate requests and requests that the client has superseded are not executed.
                let last = self.served.last(client);
                if serial > last {
                    let item = Item { key, stamp: self.next_stamp(cx, key), value };
                    trace!(cx, "write", key.fact(), value);
                    trace!(cx, "stamp", Fact::Time(item.stamp.time));
                    cx.persist(Write::Serve { item, client, serial });
                    self.served.remember(client, serial);
                    cx.note("epidemics.writes", &[("client", Fact::Process(client)), ("key", key.fact())]);
                    because(cx, || why::writes(cx, item).for_request(client, serial));
                    self.deeds.push(MonitorEvent::Asked(item));
                    self.store_and_spread(cx, item, None);
                }
                if serial >= last {
                    cx.reply(client, serial, Response::Done(Reply::Written));
                }
            }
        }
    }

    /// Returns a timestamp later than the item's current one, so that the write takes effect, and later than all that
    /// this node has issued, so that it is unique.
    fn next_stamp(&mut self, cx: &Cx<'_, Epidemics>, key: Key) -> Timestamp {
        let current = self.get(key).map_or(0, |known| known.item.stamp.time);
        self.last = cx.now().max(self.last.max(current) + 1);
        Timestamp { time: self.last, node: cx.me() }
    }

    /// Stores a received item unless the node already has that version or a newer one. Returns whether the item was new
    /// as of `before`, the start of the round in which it was sent.
    pub(super) fn receive(&mut self, cx: &mut Cx<'_, Epidemics>, from: ProcessId, item: Item, before: Time) -> bool {
        let current = self.get(item.key).map(|known| (known.item.stamp, known.since));
        let is_newer = current.is_none_or(|(stamp, _)| item.stamp > stamp);
        let is_same = current.is_some_and(|(stamp, _)| item.stamp == stamp);
        let is_expired = item.value.is_none() && is_certificate_expired(cx, item.stamp);
        trace!(cx, "receive", item.key.fact(), item.value);
        if is_expired {
            trace!(cx, "ignore-expired");
        } else {
            trace!(cx, "is-newer", Fact::Time(item.stamp.time), current.map(|(stamp, _)| Fact::Time(stamp.time)));
        }
        if !is_expired && (is_newer || !is_same && cx.has_mutant(Mutant::TakeAny)) {
            trace!(cx, "store");
            because(cx, || why::stores(cx, from, item, self.item(item.key)));
            cx.persist(Write::Hear(item));
            cx.note("epidemics.hears", &[("from", Fact::Process(from)), ("key", item.key.fact())]);
            self.store_and_spread(cx, item, Some(from));
            return true;
        }
        because(cx, || why::ignores(from, item, self.item(item.key)));
        // If two peers send the same update in one round, it counts as new for both.
        is_same && current.is_some_and(|(_, since)| since >= before)
    }

    /// Stores an item in memory and disseminates it by the configured method.
    fn store_and_spread(&mut self, cx: &mut Cx<'_, Epidemics>, received: Item, from: Option<ProcessId>) {
        let key = received.key;
        let index = self.known.binary_search_by_key(&key, |known| known.item.key);
        let current = index.ok().and_then(|index| self.known.get(index)).map(|known| known.item);
        let mut item = received;
        if let Some(current) = current.filter(|_| from.is_some() && cx.has_mutant(Mutant::HalfMerge)) {
            item.value = current.value;
        }
        let known = StoredItem { item, since: cx.now(), from };
        match index {
            Ok(index) => self.known[index] = known,
            Err(index) => self.known.insert(index, known),
        }
        self.deeds.push(MonitorEvent::Heard(item, current.map(|current| current.stamp)));
        self.rumours.retain(|rumour| rumour.key != key);
        match cx.config().spread {
            Dissemination::Rumour => {
                trace!(cx, "make-hot", key.fact());
                self.rumours.push(Rumour::new(key, item.stamp));
            }
            Dissemination::AntiEntropy => {}
            Dissemination::DirectMail if from.is_some() => {}
            Dissemination::DirectMail | Dissemination::Flood => self.mail(cx, item, from),
        }
    }

    /// Sends an update to every peer except its sender.
    fn mail(&mut self, cx: &mut Cx<'_, Epidemics>, item: Item, from: Option<ProcessId>) {
        trace!(cx, "mail", item.key.fact());
        for peer in cx.config().peers.peers_of(cx.me(), cx.node_count()).filter(|peer| Some(*peer) != from) {
            if cx.is_member(peer) {
                cx.send(peer, Message::Mail(item));
                self.deeds.push(MonitorEvent::Sent(item.key, item.stamp));
            }
        }
    }
}

/// Returns whether a death certificate with this timestamp has expired (§2).
pub(super) fn is_certificate_expired(cx: &Cx<'_, Epidemics>, stamp: Timestamp) -> bool {
    cx.now() > stamp.time.saturating_add(cx.config().certificates)
}
