//! A node: what it knows, what it spreads, and what it does with what it hears.

use super::item::{Database, Item, Known, Stamp, Write};
use super::message::Message;
use super::mutants::Mutant;
use super::op::{Op, Reply};
use super::rumours::Rumour;
use super::{Epidemics, Spread};
use crate::blocks::deduplication::Served;
use crate::blocks::kv::Key;
use consistory_kernel::{Answer, Cx, Event, Fact, ProcessId, Request, Time};

/// A running node.
#[derive(Clone, Debug, Hash)]
pub struct Node {
    /// The items that it has, in the order of their keys.
    pub known: Vec<Known>,
    /// The rumours that it spreads; a crash ends them.
    pub rumours: Vec<Rumour>,
    /// Calls that it has taken since its own last one.
    pub(super) taken: u32,
    /// How many others it may still try in this round.
    pub(super) hunts: u32,
    /// What is on its disk besides the items.
    last: Time,
    served: Served,
    /// What its last step did.
    pub deeds: Vec<Deed>,
}

/// What a step did, for whoever judges and counts.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Deed {
    /// A client has asked to write that.
    Asked(Item),
    /// The node took an item in, and had that of it before.
    Heard(Item, Option<Stamp>),
    /// It sent a copy to somebody.
    Sent(Key, Stamp),
    /// Nobody listened to an earlier copy.
    Refused(Key, Stamp),
}

impl Node {
    /// Boots. What is on the disk is known, and no rumour.
    pub(super) fn start(cx: &mut Cx<'_, Epidemics>, database: &Database) -> Self {
        let known = database.items.iter().map(|item| Known { item: *item, since: 0, from: None });
        let node = Self {
            known: known.collect(),
            rumours: Vec::new(),
            taken: 0,
            hunts: 0,
            last: database.last,
            served: database.served.clone(),
            deeds: Vec::new(),
        };
        Self::wait(cx, true);
        node
    }

    /// Handles one event.
    pub(super) fn step(&mut self, cx: &mut Cx<'_, Epidemics>, event: Event<Epidemics>) {
        self.deeds.clear();
        match event {
            Event::Message { from, message } => self.on_message(cx, from, message),
            Event::Timer(_) => self.on_round(cx),
            Event::Client(request) => self.on_request(cx, &request),
        }
    }

    /// What it has of an item.
    pub fn known(&self, key: Key) -> Option<&Known> {
        self.known.binary_search_by_key(&key, |known| known.item.key).ok().and_then(|place| self.known.get(place))
    }

    /// A client reads what this node has, or changes it here.
    fn on_request(&mut self, cx: &mut Cx<'_, Epidemics>, request: &Request<Epidemics>) {
        let Request { client, serial, op } = *request;
        match op {
            Op::Read(key) => {
                let value = self.known(key).and_then(|known| known.item.value);
                cx.reply(client, serial, Answer::Done(Reply::Read(value)));
            }
            Op::Write(key, value) => {
                // A copy of a request that was served does nothing, and so does one that its client has followed by another.
                let last = self.served.last(client);
                if serial > last {
                    let item = Item { key, stamp: self.next_stamp(cx, key), value };
                    cx.persist(Write::Serve { item, client, serial });
                    self.served.remember(client, serial);
                    cx.note("epidemics.writes", &[("client", Fact::Process(client)), ("key", key.fact())]);
                    self.deeds.push(Deed::Asked(item));
                    self.take(cx, item, None);
                }
                if serial >= last {
                    cx.reply(client, serial, Answer::Done(Reply::Written));
                }
            }
        }
    }

    /// Later than what the node has of that item, so that the write counts; and than all that it has given away, so that no
    /// two writes have the same.
    fn next_stamp(&mut self, cx: &Cx<'_, Epidemics>, key: Key) -> Stamp {
        let held = self.known(key).map_or(0, |known| known.item.stamp.time);
        self.last = cx.now().max(self.last.max(held) + 1);
        Stamp { time: self.last, node: cx.me() }
    }

    /// Takes in what somebody tells, unless it has that or something newer; `before` is when the round began in which it
    /// was told. Whether it was news then.
    pub(super) fn hear(&mut self, cx: &mut Cx<'_, Epidemics>, from: ProcessId, item: Item, before: Time) -> bool {
        let held = self.known(item.key).map(|known| (known.item.stamp, known.since));
        let is_newer = held.is_none_or(|(stamp, _)| item.stamp > stamp);
        let is_same = held.is_some_and(|(stamp, _)| item.stamp == stamp);
        let is_expired = item.value.is_none() && is_old(cx, item.stamp);
        if !is_expired && (is_newer || !is_same && cx.is_off(Mutant::TakeAny)) {
            cx.persist(Write::Hear(item));
            cx.note("epidemics.hears", &[("from", Fact::Process(from)), ("key", item.key.fact())]);
            self.take(cx, item, Some(from));
            return true;
        }
        // Of two that tell the same in one round, it is news to the receiver each time.
        is_same && held.is_some_and(|(_, since)| since >= before)
    }

    /// Has an item from now on, and spreads it as the parameters say.
    fn take(&mut self, cx: &mut Cx<'_, Epidemics>, told: Item, from: Option<ProcessId>) {
        let key = told.key;
        let place = self.known.binary_search_by_key(&key, |known| known.item.key);
        let held = place.ok().and_then(|place| self.known.get(place)).map(|known| known.item);
        let mut item = told;
        if let Some(held) = held.filter(|_| from.is_some() && cx.is_off(Mutant::HalfMerge)) {
            item.value = held.value;
        }
        let known = Known { item, since: cx.now(), from };
        match place {
            Ok(place) => self.known[place] = known,
            Err(place) => self.known.insert(place, known),
        }
        self.deeds.push(Deed::Heard(item, held.map(|held| held.stamp)));
        self.rumours.retain(|rumour| rumour.key != key);
        match cx.config().spread {
            Spread::Rumour => self.rumours.push(Rumour::new(key, item.stamp)),
            Spread::AntiEntropy => {}
            Spread::DirectMail if from.is_some() => {}
            Spread::DirectMail | Spread::Flood => self.mail(cx, item, from),
        }
    }

    /// Sends an update to all that it knows of, but not back.
    fn mail(&mut self, cx: &mut Cx<'_, Epidemics>, item: Item, from: Option<ProcessId>) {
        for peer in cx.config().peers.of(cx.me(), cx.nodes()).filter(|peer| Some(*peer) != from) {
            if !cx.is_member(peer) {
                continue;
            }
            cx.send(peer, Message::Mail(item));
            self.deeds.push(Deed::Sent(item.key, item.stamp));
        }
    }
}

/// Whether a death certificate of that time has served its time (§2.1).
pub(super) fn is_old(cx: &Cx<'_, Epidemics>, stamp: Stamp) -> bool {
    cx.now() > stamp.time.saturating_add(cx.config().certificates)
}
