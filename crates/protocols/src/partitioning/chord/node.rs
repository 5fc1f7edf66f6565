//! A node's state, and what it does with each event. It has no disk: who restarts joins anew.

use super::keys::Held;
use super::lookup::{Goal, Hop, Query, Search};
use super::{Chord, Config};
use crate::blocks::applied_log::Aside;
use crate::blocks::kv::Key;
use crate::blocks::numbers::small;
use crate::partitioning::dht;
use crate::partitioning::dht::{Ended, Item};
use consistory_kernel::{Cx, Event, Fact, Map, ProcessId};
use std::rc::Rc;

/// What nodes send each other.
#[derive(Clone, Debug, Hash)]
pub enum Message {
    /// Somebody orders a lookup.
    Lookup,
    Find {
        hop: u32,
        query: Query,
        /// The sender takes the receiver for the owner.
        is_last: bool,
    },
    Taken {
        hop: u32,
    },
    /// The first successor is the owner. A newcomer is told all that its predecessor has.
    Found {
        query: Query,
        successors: Vec<ProcessId>,
    },
    Ask,
    State {
        predecessor: Option<ProcessId>,
        successors: Vec<ProcessId>,
    },
    Notify,
    Goodbye {
        predecessor: Option<ProcessId>,
        successors: Vec<ProcessId>,
    },
    /// It is passed on until enough `holders` have it.
    Put {
        origin: ProcessId,
        number: u32,
        key: Key,
        item: Item,
        holders: Vec<ProcessId>,
    },
    Get {
        number: u32,
        key: Key,
    },
    Done {
        number: u32,
        value: Option<i64>,
    },
    Keys(Vec<(Key, Item)>),
}

/// The timers of a node.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Timer {
    Stabilise,
    FixFinger,
    Join,
    Leave,
    /// The successor, or the one that may become it, is silent.
    Successor,
    Predecessor,
    /// The oldest hop may be due. A timer for each would cost a busy node more than its lookups.
    Hop,
    /// The same of searches.
    Search,
}

/// What a step did, for whoever judges and counts.
#[derive(Clone, Debug)]
pub(super) enum Deed {
    /// Its neighbours or its keys are others now.
    Changed,
    Ended {
        ended: Rc<Ended>,
        is_counted: bool,
    },
    Acknowledged(Key, Item),
    Received,
}

/// A running node.
#[derive(Clone, Debug, Hash)]
pub struct Node {
    /// Empty until it has joined. In a small ring the list ends with the node itself.
    pub(super) successors: Vec<ProcessId>,
    pub(super) predecessor: Option<ProcessId>,
    /// Finger i follows the node's own place + 2ⁱ; the node itself where it knows none.
    pub(super) fingers: [ProcessId; 32],
    pub(super) next_finger: u8,
    /// Whose state it waits for.
    pub(super) asked: Option<ProcessId>,
    /// Who becomes its predecessor if that is silent.
    pub(super) claimant: Option<ProcessId>,
    /// The nodes below this number it has asked in vain to let it in.
    pub(super) contacts: u16,
    pub(super) keys: Map<Key, Held>,
    pub(super) searches: Map<u32, Search>,
    pub(super) hops: Map<u32, Hop>,
    /// Ordered lookups that wait their turn.
    pub(super) ordered: u32,
    number: u32,
    pub(super) last: Aside<Option<Rc<Ended>>>,
    pub(super) deeds: Aside<Vec<Deed>>,
}

impl Node {
    pub(super) fn start(cx: &mut Cx<'_, Chord>) -> Self {
        let mut node = Self {
            successors: Vec::new(),
            predecessor: None,
            fingers: [cx.me(); 32],
            next_finger: 31,
            asked: None,
            claimant: None,
            contacts: 0,
            keys: Map::new(),
            searches: Map::new(),
            hops: Map::new(),
            ordered: 0,
            // Answers to an earlier life must not fit.
            number: small(cx.pick(1 << 30)),
            last: Aside(None),
            deeds: Aside(vec![Deed::Changed]),
        };
        let Config { stable, stabilise, fix_fingers, .. } = *cx.config();
        if !cx.is_founding() {
            node.search(cx, Goal::Join);
        } else if stable || cx.me().0 == 0 {
            node.take_place(cx);
        } else {
            // Twice as many come with each wave.
            let wave = u64::from((cx.me().0 / 8 + 1).ilog2()) * 3 * stabilise;
            cx.set_timer(Timer::Join, wave + 1..=wave + stabilise);
        }
        cx.set_timer(Timer::Stabilise, 1..=stabilise);
        cx.set_timer(Timer::FixFinger, 1..=fix_fingers);
        node
    }

    pub(super) fn step(&mut self, cx: &mut Cx<'_, Chord>, event: Event<Chord>) {
        self.deeds.0.clear();
        match event {
            Event::Client(request) => self.on_request(cx, &request),
            Event::Message { from, message } => self.on_message(cx, from, message),
            Event::Timer(Timer::Stabilise) => {
                cx.wake_in(Timer::Stabilise, cx.config().stabilise);
                if self.is_member() {
                    self.tend_keys(cx);
                    self.stabilise(cx);
                }
            }
            Event::Timer(Timer::FixFinger) => {
                cx.wake_in(Timer::FixFinger, cx.config().fix_fingers);
                self.fix_finger(cx, false);
            }
            Event::Timer(Timer::Join) => self.search(cx, Goal::Join),
            Event::Timer(Timer::Successor) => self.on_silent_successor(cx),
            Event::Timer(Timer::Predecessor) => {
                if let Some(claimant) = self.claimant {
                    self.follow(cx, claimant);
                }
            }
            Event::Timer(Timer::Hop) => self.renew_hops(cx),
            Event::Timer(Timer::Search) => self.renew_searches(cx),
            Event::Timer(Timer::Leave) => self.leave(cx),
        }
        while self.ordered > 0 && self.is_member() && self.searches.len() < dht::AT_ONCE {
            self.ordered -= 1;
            let place = dht::any_place(cx);
            self.search(cx, Goal::Place(place));
        }
    }

    fn on_message(&mut self, cx: &mut Cx<'_, Chord>, from: ProcessId, message: Message) {
        match message {
            Message::Lookup => self.ordered += 1,
            Message::Taken { hop } => {
                self.hops.remove(&hop);
                if self.hops.is_empty() {
                    cx.cancel_timer(Timer::Hop);
                }
            }
            Message::Found { query, successors } => self.on_found(cx, from, query, &successors),
            Message::Done { number, value } => self.on_done(cx, number, value),
            _ if !self.is_member() => {}
            Message::Find { hop, mut query, is_last } => {
                cx.send(from, Message::Taken { hop });
                if is_last {
                    return self.tell(cx, query.path[0], Message::Found { successors: vec![cx.me()], query });
                }
                query.path.push(cx.me());
                self.route(cx, query, Vec::new());
            }
            Message::Ask => self.tell(
                cx,
                from,
                Message::State { predecessor: self.predecessor, successors: self.successors.clone() },
            ),
            Message::State { predecessor, successors } => self.on_state(cx, from, predecessor, &successors),
            Message::Notify => self.rectify(cx, from),
            Message::Goodbye { predecessor, successors } => self.on_goodbye(cx, from, predecessor, &successors),
            Message::Put { origin, number, key, item, mut holders } => {
                self.keep(key, item);
                holders.push(cx.me());
                cx.note("chord.stores", &[("key", key.fact()), ("count", Fact::count(holders.len()))]);
                let next = self.successors[0];
                if holders.len() >= cx.config().copies() || holders.contains(&next) {
                    self.tell(cx, origin, Message::Done { number, value: None });
                } else {
                    cx.send(next, Message::Put { origin, number, key, item, holders });
                }
            }
            Message::Get { number, key } => {
                self.tell(cx, from, Message::Done { number, value: self.keys.get(&key).map(|held| held.item.value) });
            }
            Message::Keys(keys) => self.on_keys(cx, from, &keys),
        }
    }

    /// Sends a message; to itself without the network.
    pub(super) fn tell(&mut self, cx: &mut Cx<'_, Chord>, to: ProcessId, message: Message) {
        if to == cx.me() {
            self.on_message(cx, to, message);
        } else {
            cx.send(to, message);
        }
    }

    pub(super) fn is_member(&self) -> bool {
        !self.successors.is_empty()
    }

    pub(super) fn next_number(&mut self) -> u32 {
        self.number += 1;
        self.number
    }
}
