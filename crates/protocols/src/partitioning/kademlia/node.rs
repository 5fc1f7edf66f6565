//! A node and the paper's four RPCs. Nothing is durable, so a restarted node joins again.

use super::Kademlia;
use super::lookup::{Goal, Search};
use crate::blocks::applied_log::Aside;
use crate::blocks::deduplication::Served;
use crate::blocks::kv::Key;
use crate::blocks::numbers::small;
use crate::blocks::register::{Op, Reply};
use crate::partitioning::dht;
use crate::partitioning::dht::{Ended, Item};
use consistory_kernel::{Answer, Cx, Event, Fact, Map, MarkKind, ProcessId, Request};
use std::rc::Rc;

/// Messages between nodes.
#[derive(Clone, Debug, Hash)]
pub enum Message {
    /// A scenario command to start a lookup.
    Lookup,
    Ping,
    Pong,
    FindNode {
        number: u32,
        place: u32,
    },
    FindValue {
        number: u32,
        key: Key,
    },
    Nodes {
        number: u32,
        nodes: Vec<ProcessId>,
    },
    Found {
        number: u32,
        value: i64,
    },
    Store {
        key: Key,
        item: Item,
        asker: Option<(ProcessId, u32)>,
    },
    Stored {
        key: Key,
        asker: (ProcessId, u32),
    },
}

/// The timers of a node.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Timer {
    Refresh,
    Join,
    Ping(ProcessId),
    Question(u32, ProcessId),
}

/// An event that a step reports to the monitor.
#[derive(Clone, Debug)]
pub(super) enum Deed {
    Evicted(ProcessId),
    /// The node consulted its routing table for this position.
    Consulted(u32),
    Ended {
        ended: Rc<Ended>,
        has_value: bool,
    },
}

/// The in-memory state of a node.
#[derive(Clone, Debug, Default, Hash)]
pub struct Node {
    /// The contacts of all buckets, least recently seen first.
    pub(super) contacts: Vec<ProcessId>,
    /// Maps each pinged contact to the node that replaces it if the ping times out.
    pub(super) pinged: Map<ProcessId, ProcessId>,
    pub(super) keys: Map<Key, Item>,
    pub(super) searches: Map<u32, Search>,
    pub(super) number: u32,
    /// The bootstrap node that was last contacted, or `None` once it has responded.
    pub(super) door: Option<ProcessId>,
    ordered: u32,
    refreshed: u32,
    served: Served,
    pub(super) last: Aside<Option<Rc<Ended>>>,
    pub(super) deeds: Aside<Vec<Deed>>,
}

impl Node {
    pub(super) fn start(cx: &mut Cx<'_, Kademlia>) -> Self {
        let mut node = Self { number: small(cx.pick(1 << 30)), ..Self::default() };
        if cx.is_founding() {
            node.fill_buckets(cx);
        } else {
            node.knock(cx);
        }
        cx.set_timer(Timer::Refresh, 1..=cx.config().refresh);
        node
    }

    pub(super) fn step(&mut self, cx: &mut Cx<'_, Kademlia>, event: Event<Kademlia>) {
        self.deeds.0.clear();
        match event {
            Event::Client(Request { client, serial, op }) => {
                let goal = match op {
                    Op::Read(key) => Goal::Get(key, (client, serial)),
                    Op::Write(key, value) => Goal::Put(key, Item { written: cx.now(), value }, Some((client, serial))),
                };
                self.search(cx, dht::place_of(op.key()), goal);
            }
            Event::Message { from, message } => {
                self.see(cx, from, !matches!(message, Message::Ping | Message::Pong));
                self.on_message(cx, from, message);
            }
            Event::Timer(Timer::Join) => self.knock(cx),
            Event::Timer(Timer::Ping(silent)) => {
                self.evict(cx, silent);
                if let Some(new) = self.pinged.remove(&silent) {
                    self.see(cx, new, false);
                }
            }
            Event::Timer(Timer::Question(number, silent)) => {
                self.evict(cx, silent);
                self.on_answer(cx, number, silent, None);
            }
            Event::Timer(Timer::Refresh) => {
                cx.wake_in(Timer::Refresh, cx.config().refresh);
                self.refreshed = (self.refreshed + 1) % (self.depth(cx) + 1);
                if self.contacts.is_empty() {
                    self.knock(cx);
                } else {
                    self.refresh(cx, self.refreshed);
                }
                for (key, item) in self.keys.clone().iter() {
                    self.search(cx, dht::place_of(*key), Goal::Put(*key, *item, None));
                }
            }
        }
        while self.ordered > 0 && self.searches.len() < dht::AT_ONCE {
            self.ordered -= 1;
            let place = dht::any_place(cx);
            self.search(cx, place, Goal::Ordered);
        }
    }

    /// Pings the next candidate bootstrap node to obtain a first contact.
    fn knock(&mut self, cx: &mut Cx<'_, Kademlia>) {
        self.door = cx.peer_after(self.door.unwrap_or(cx.me()));
        if let Some(door) = self.door {
            cx.send(door, Message::Ping);
            cx.wake_in(Timer::Join, cx.config().timeout);
        }
    }

    pub(super) fn on_message(&mut self, cx: &mut Cx<'_, Kademlia>, from: ProcessId, message: Message) {
        match message {
            Message::Lookup => self.ordered += 1,
            Message::Ping => cx.send(from, Message::Pong),
            Message::Pong => {
                if self.door.take().is_some() {
                    cx.cancel_timer(Timer::Join);
                    self.search(cx, cx.config().place(cx.me()), Goal::Join);
                }
            }
            Message::FindNode { number, place } => {
                cx.send(from, Message::Nodes { number, nodes: self.closest(cx, place) });
            }
            Message::FindValue { number, key } => match self.keys.get(&key) {
                Some(item) => cx.send(from, Message::Found { number, value: item.value }),
                None => self.on_message(cx, from, Message::FindNode { number, place: dht::place_of(key) }),
            },
            Message::Nodes { number, nodes } => self.on_answer(cx, number, from, Some(&nodes)),
            Message::Found { number, value } => {
                cx.cancel_timer(Timer::Question(number, from));
                self.end(cx, number, from, Some(value));
            }
            Message::Store { key, item, asker } => {
                let kept = self.keys.entry(key).or_insert(item);
                *kept = item.max(*kept);
                if let Some(asker) = asker {
                    self.tell(cx, from, Message::Stored { key, asker });
                }
            }
            Message::Stored { key, asker: (client, serial) } => {
                if self.served.last(client) < serial {
                    self.served.remember(client, serial);
                    cx.mark(MarkKind::Commit, "kademlia.stored", &[("key", key.fact()), ("from", Fact::Process(from))]);
                    cx.reply(client, serial, Answer::Done(Reply::Written));
                }
            }
        }
    }

    /// Sends a message, or handles it directly if it is addressed to this node.
    pub(super) fn tell(&mut self, cx: &mut Cx<'_, Kademlia>, to: ProcessId, message: Message) {
        if to == cx.me() {
            self.on_message(cx, to, message);
        } else {
            cx.send(to, message);
        }
    }
}
