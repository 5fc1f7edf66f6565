//! Recursive lookups. Each node forwards a query to its closest preceding finger, and to the next best after a timeout.

use super::Chord;
use super::node::{Deed, Message, Node, Timer};
use crate::blocks::applied_log::Aside;
use crate::blocks::kv::Key;
use crate::partitioning::dht;
use crate::partitioning::dht::{Ended, Item};
use consistory_kernel::{Cx, Fact, ProcessId, Time};
use smallvec::{SmallVec, smallvec};
use std::rc::Rc;

/// The maximum number of attempts per lookup. A join is retried indefinitely.
const TRIES: u8 = 4;

/// A lookup query in flight.
#[derive(Clone, Debug, Hash)]
pub struct Query {
    number: u32,
    pub(super) place: u32,
    /// The originator, followed by each node that has handled the query.
    pub(super) path: SmallVec<[ProcessId; 8]>,
    /// A join query ends at the predecessor, because the joining node needs its successor list.
    is_join: bool,
}

/// A forwarded query that has not been acknowledged.
#[derive(Clone, Debug, Hash)]
pub(super) struct Hop {
    query: Query,
    to: ProcessId,
    /// The next hops that have already timed out.
    silent: Vec<ProcessId>,
    due: Time,
}

/// A client and the serial number of its request.
pub(super) type Asker = (ProcessId, u32);

/// The purpose of a lookup.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(super) enum Goal {
    Join,
    /// Refreshes a finger. If `all` is set, the lower fingers are refreshed immediately afterwards.
    Finger {
        bit: u8,
        all: bool,
    },
    Place(u32),
    Get(Key, Asker),
    /// Stores a key. Without a client request, it moves a misplaced replica.
    Put(Key, Item, Option<Asker>),
}

impl Goal {
    /// Returns whether a client or a scenario requested the lookup, as opposed to ring maintenance.
    pub(super) fn is_asked(self) -> bool {
        matches!(self, Self::Place(_) | Self::Get(..) | Self::Put(_, _, Some(_)))
    }
}

/// The originator's state for a pending lookup.
#[derive(Clone, Copy, Debug, Hash)]
pub(super) struct Search {
    pub(super) goal: Goal,
    begun: Time,
    tries: u8,
    due: Time,
}

impl Node {
    pub(super) fn search(&mut self, cx: &mut Cx<'_, Chord>, goal: Goal) {
        self.begin(cx, Search { goal, begun: cx.now(), tries: 1, due: 0 });
    }

    fn begin(&mut self, cx: &mut Cx<'_, Chord>, search: Search) {
        let (goal, me, number) = (search.goal, cx.me(), self.next_number());
        let place = match goal {
            Goal::Join => cx.config().place(me),
            Goal::Finger { bit, .. } => cx.config().place(me).wrapping_add(1 << bit),
            Goal::Place(place) => place,
            Goal::Get(key, _) | Goal::Put(key, ..) => dht::place_of(key),
        };
        let patience = cx.config().timeout * u64::from(2 * cx.nodes().ilog2() + cx.config().successors + 2);
        if self.searches.is_empty() {
            cx.wake_in(Timer::Search, patience);
        }
        self.searches.insert(number, Search { due: cx.now() + patience, ..search });
        let query = Query { number, place, path: smallvec![me], is_join: goal == Goal::Join };
        if goal != Goal::Join {
            return self.route(cx, query, Vec::new());
        }
        let contact = cx.peers().find(|id| id.0 >= self.contacts && cx.is_member(*id));
        if let Some(contact) = contact {
            return self.pass(cx, query, contact, false, Vec::new());
        }
        self.contacts = 0;
        if cx.peers().all(|id| id > me || !cx.is_member(id)) {
            self.finish(cx, number);
            self.create(cx);
        }
    }

    pub(super) fn finish(&mut self, cx: &mut Cx<'_, Chord>, number: u32) -> Option<Search> {
        let search = self.searches.remove(&number);
        if self.searches.is_empty() {
            cx.cancel_timer(Timer::Search);
        }
        search
    }

    pub(super) fn renew_searches(&mut self, cx: &mut Cx<'_, Chord>) {
        while let Some((&number, &Search { due, .. })) = self.searches.first_key_value() {
            if due > cx.now() {
                return cx.wake_in(Timer::Search, due - cx.now());
            }
            self.search_again(cx, number);
        }
    }

    fn search_again(&mut self, cx: &mut Cx<'_, Chord>, number: u32) {
        let Some(search) = self.finish(cx, number) else { return };
        if search.tries < TRIES || search.goal == Goal::Join {
            self.begin(cx, Search { tries: search.tries.saturating_add(1), ..search });
        } else if let Goal::Place(place) = search.goal {
            self.deeds.0.push(Deed::Ended {
                ended: Rc::new(Ended { place, path: Vec::new(), found: None, took: 0 }),
                is_counted: true,
            });
        }
    }

    /// Performs one step of the paper's `find_predecessor`.
    pub(super) fn route(&mut self, cx: &mut Cx<'_, Chord>, query: Query, silent: Vec<ProcessId>) {
        let (config, me) = (cx.config(), cx.me());
        let heard = self.successors.iter().copied().filter(|id| !silent.contains(id));
        let Some(next) = heard.clone().next() else { return };
        if config.is_within(me, query.place, next) {
            if query.is_join || next == me {
                return self.tell(cx, query.path[0], Message::Found { successors: heard.collect(), query });
            }
            // The owner itself responds, so that a lookup finds the closest living successor (Theorem 7).
            return self.pass(cx, query, next, true, silent);
        }
        let precedes = |finger: &ProcessId| !config.is_within(me, query.place, *finger) && !silent.contains(finger);
        let finger = self.fingers.into_iter().rfind(precedes).unwrap_or(next);
        let closer = heard.filter(|id| config.shortcuts && config.is_between(me, finger, *id)).rfind(precedes);
        self.pass(cx, query, closer.unwrap_or(finger), false, silent);
    }

    fn pass(&mut self, cx: &mut Cx<'_, Chord>, query: Query, to: ProcessId, is_last: bool, silent: Vec<ProcessId>) {
        let hop = self.next_number();
        if self.hops.is_empty() {
            cx.wake_in(Timer::Hop, cx.config().timeout);
        }
        self.hops.insert(hop, Hop { query: query.clone(), to, silent, due: cx.now() + cx.config().timeout });
        cx.send(to, Message::Find { hop, query, is_last });
    }

    pub(super) fn renew_hops(&mut self, cx: &mut Cx<'_, Chord>) {
        while let Some((&hop, &Hop { due, .. })) = self.hops.first_key_value() {
            if due > cx.now() {
                return cx.wake_in(Timer::Hop, due - cx.now());
            }
            self.on_silent_hop(cx, hop);
        }
    }

    fn on_silent_hop(&mut self, cx: &mut Cx<'_, Chord>, hop: u32) {
        let Some(Hop { query, to, mut silent, .. }) = self.hops.remove(&hop) else { return };
        if self.searches.get(&query.number).is_some_and(|search| search.goal == Goal::Join) {
            self.contacts = to.0 + 1;
            return self.search_again(cx, query.number);
        }
        silent.push(to);
        self.drop_fingers(cx.me(), &silent);
        self.route(cx, query, silent);
    }

    pub(super) fn drop_fingers(&mut self, me: ProcessId, silent: &[ProcessId]) {
        for finger in self.fingers.iter_mut().filter(|finger| silent.contains(finger)) {
            *finger = me;
        }
    }

    pub(super) fn on_found(
        &mut self,
        cx: &mut Cx<'_, Chord>,
        from: ProcessId,
        Query { number, place, path, .. }: Query,
        successors: &[ProcessId],
    ) {
        let Some(&Search { goal, begun, .. }) = self.searches.get(&number) else { return };
        let owner = successors[0];
        let ended =
            Rc::new(Ended { place, path: path.to_vec(), found: Some(owner), took: cx.now().saturating_sub(begun) });
        if goal.is_asked() {
            cx.note(
                "chord.found",
                &[
                    ("place", Fact::count(super::degrees(place))),
                    ("owner", Fact::Process(owner)),
                    ("count", Fact::count(ended.path.len() - 1)),
                ],
            );
            self.last = Aside(Some(Rc::clone(&ended)));
        }
        if goal != Goal::Join {
            self.deeds.0.push(Deed::Ended { ended, is_counted: goal.is_asked() });
        }
        if !matches!(goal, Goal::Get(..) | Goal::Put(..)) {
            self.finish(cx, number);
        }
        match goal {
            Goal::Get(key, _) => self.tell(cx, owner, Message::Get { number, key }),
            Goal::Put(key, item, _) => {
                self.tell(cx, owner, Message::Put { origin: cx.me(), number, key, item, holders: Vec::new() });
            }
            Goal::Join => self.join(cx, from, successors),
            Goal::Finger { bit, all } => {
                self.fingers[usize::from(bit)] = owner;
                if all {
                    self.fix_finger(cx, true);
                }
            }
            Goal::Place(_) => {}
        }
    }

    /// Refreshes the next finger, from the farthest down. Fingers that the successor covers need no lookup.
    pub(super) fn fix_finger(&mut self, cx: &mut Cx<'_, Chord>, all: bool) {
        let (bit, Some(&next)) = (self.next_finger, self.successors.first()) else { return };
        if cx.config().is_within(cx.me(), cx.config().place(cx.me()).wrapping_add(1 << bit), next) {
            self.fingers[..=usize::from(bit)].fill(next);
            self.next_finger = 31;
        } else {
            self.next_finger -= 1;
            self.search(cx, Goal::Finger { bit, all });
        }
    }
}
