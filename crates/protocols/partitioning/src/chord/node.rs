//! A node's state and event dispatch. Nothing is durable, so a restarted node joins again.

use super::keys::Replica;
use super::lookup::{Hop, PendingLookup, Purpose, Query};
use super::{Chord, Config, Cx, why};
use crate::dht;
use crate::dht::{Item, LookupResult};
use consistory_kernel::{Event, Fact, Map, ProcessId, Time, trace};
use consistory_protocol_api::Message;
use consistory_protocol_api::blocks::applied_log::Unhashed;
use consistory_protocol_api::blocks::kv::Key;
use consistory_protocol_api::blocks::numbers::saturating_u32;
use consistory_protocol_api::decisions::{Decision, because};
use consistory_scene::text;
use std::rc::Rc;

#[derive(Clone, Debug, Hash, Message)]
#[message(prefix = "chord", bytes = 32)]
pub(crate) enum Message {
    /// A scenario command to start a lookup.
    #[message(filled('L', Hexagon))]
    Lookup,
    #[message(filled('F', Diamond), says = "chord.says.find")]
    FindSuccessor {
        hop: u32,
        query: Query,
        /// Whether the sender believes that the receiver is the owner.
        is_last: bool,
    },
    #[message(hollow('T', Circle), alias = "Taken", says = "chord.says.taken")]
    Ack { hop: u32 },
    /// The result of a lookup. The first successor is the owner. A joining node receives its predecessor's whole list.
    #[message(hollow('F', Diamond), bytes = 32 + 6 * successors.len())]
    Found { query: Query, successors: Vec<ProcessId> },
    #[message(filled('S', Circle), name = "Stabilise", says = "chord.says.ask", periodic)]
    GetNeighbours,
    #[message(hollow('S', Circle), says = "chord.says.state", bytes = 32 + 6 * successors.len())]
    Neighbours { predecessor: Option<ProcessId>, successors: Vec<ProcessId> },
    #[message(filled('N', Triangle), periodic)]
    Notify,
    #[message(filled('B', Triangle), name = "Leave", alias = "Goodbye", bytes = 32 + 6 * successors.len())]
    Goodbye { predecessor: Option<ProcessId>, successors: Vec<ProcessId> },
    /// Forwarded along the ring until `holders` reaches the replication factor.
    #[message(filled('P', Square), bytes = 32 + 24)]
    Put { origin: ProcessId, number: u32, key: Key, item: Item, holders: Vec<ProcessId> },
    #[message(filled('G', Square))]
    Get { number: u32, key: Key },
    #[message(hollow('D', Square))]
    Done { number: u32, value: Option<i64> },
    #[message(filled('K', Square), bytes = 32 + 24 * _0.len(), periodic)]
    Keys(Vec<(Key, Item)>),
    /// The keys of a leaving node.
    #[message(filled('H', Square), bytes = 32 + 24 * keys.len())]
    HandOver {
        keys: Vec<(Key, Item)>,
        /// Whether the receiver is not the successor, and keeps the keys only in case that node leaves too.
        is_backup: bool,
    },
    /// A scenario command to look up this identifier.
    #[message(filled('I', Hexagon), says = "dht.says.lookup_id")]
    LookupId(u32),
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(crate) enum Timer {
    Stabilise,
    FixFinger,
    Join,
    Leave,
    /// The successor, or a candidate successor, did not respond in time.
    Successor,
    Predecessor,
    /// The oldest forwarded query may have timed out. One timer per query would cost a busy node more than the lookups
    /// do.
    Hop,
    /// The oldest pending lookup may have timed out.
    PendingLookup,
}

/// An event that a step reports to the monitor.
#[derive(Clone, Debug)]
pub(super) enum MonitorEvent {
    /// The node's neighbours or keys changed.
    Changed,
    LookupResult {
        result: Rc<LookupResult>,
        is_counted: bool,
    },
    Acknowledged(Key, Item),
    Received,
    /// The last node in the successor list, or the last bootstrap node, timed out.
    Isolated,
    /// The node is about to leave gracefully.
    Leaving,
}

/// The in-memory state of a node.
#[derive(Clone, Debug, Hash)]
pub(crate) struct Node {
    /// The successor list, empty until the node has joined. In a small ring it ends with the node itself.
    pub(super) successors: Vec<ProcessId>,
    pub(super) predecessor: Option<ProcessId>,
    /// The finger table. Entry i is the successor of this node's position + 2ⁱ, or the node itself if unknown.
    pub(super) fingers: [ProcessId; 32],
    pub(super) next_finger: u8,
    /// The node whose stabilisation response is outstanding.
    pub(super) awaited_successor: Option<ProcessId>,
    /// The node that becomes the predecessor if the current one does not respond.
    pub(super) candidate_predecessor: Option<ProcessId>,
    /// The lowest node id to try as the bootstrap node. Advances when a join request times out.
    pub(super) next_bootstrap_id: u16,
    pub(super) keys: Map<Key, Replica>,
    pub(super) pending_lookups: Map<u32, PendingLookup>,
    pub(super) hops: Map<u32, Hop>,
    /// The number of lookups that a scenario requested and that have not started yet.
    pub(super) queued_lookups: u32,
    number: u32,
    pub(super) started_at: Unhashed<Time>,
    /// When the successor list or the predecessor last changed.
    pub(super) neighbours_changed_at: Unhashed<Time>,
    pub(super) last: Unhashed<Option<Rc<LookupResult>>>,
    pub(super) monitor_events: Unhashed<Vec<MonitorEvent>>,
}

impl Node {
    pub(super) fn start(cx: &mut Cx<'_>) -> Self {
        let mut node = Self {
            successors: Vec::new(),
            predecessor: None,
            fingers: [cx.me(); 32],
            next_finger: 31,
            awaited_successor: None,
            candidate_predecessor: None,
            next_bootstrap_id: 0,
            keys: Map::new(),
            pending_lookups: Map::new(),
            hops: Map::new(),
            queued_lookups: 0,
            // Start at a random number so that responses to a previous incarnation do not match.
            number: saturating_u32(cx.random_index(1 << 30)),
            started_at: Unhashed(cx.now()),
            neighbours_changed_at: Unhashed(cx.now()),
            last: Unhashed(None),
            monitor_events: Unhashed(vec![MonitorEvent::Changed]),
        };
        let Config { stable, stabilise, fix_fingers, .. } = *cx.config();
        if !cx.is_initial_boot() {
            node.start_lookup(cx, Purpose::Join);
        } else if stable || cx.me().0 == 0 {
            node.init_stable(cx);
        } else {
            // Nodes join in waves that double in size.
            let wave = u64::from((cx.me().0 / 8 + 1).ilog2()) * 3 * stabilise;
            cx.set_timer(Timer::Join, wave + 1..=wave + stabilise);
        }
        cx.set_timer(Timer::Stabilise, 1..=stabilise);
        cx.set_timer(Timer::FixFinger, 1..=fix_fingers);
        node
    }

    pub(super) fn step(&mut self, cx: &mut Cx<'_>, event: Event<Chord>) {
        self.monitor_events.0.clear();
        match event {
            Event::Client(request) => self.on_request(cx, &request),
            Event::Message { from, message } => self.on_message(cx, from, message),
            Event::Timer(Timer::Stabilise) => {
                cx.set_timer_after(Timer::Stabilise, cx.config().stabilise);
                if self.is_member() {
                    trace!(cx, "period");
                    self.maintain_keys(cx);
                    self.stabilise(cx);
                } else {
                    trace!(cx, "joining");
                }
            }
            Event::Timer(Timer::FixFinger) => {
                cx.set_timer_after(Timer::FixFinger, cx.config().fix_fingers);
                self.fix_finger(cx, false);
            }
            Event::Timer(Timer::Join) => self.start_lookup(cx, Purpose::Join),
            Event::Timer(Timer::Successor) => self.on_successor_timeout(cx),
            Event::Timer(Timer::Predecessor) => {
                trace!(cx, "probe-timeout");
                if let Some(candidate_predecessor) = self.candidate_predecessor {
                    trace!(cx, "replace-predecessor");
                    if let Some(old) = self.predecessor {
                        because(cx, || Decision::cause(text!("chord.why.drops_predecessor", old)).suspecting(old));
                    }
                    self.set_predecessor(cx, candidate_predecessor);
                }
            }
            Event::Timer(Timer::Hop) => self.on_hop_timeout(cx),
            Event::Timer(Timer::PendingLookup) => self.on_lookup_timeout(cx),
            Event::Timer(Timer::Leave) => self.leave(cx),
        }
        while self.queued_lookups > 0 && self.is_member() && self.pending_lookups.len() < dht::CONCURRENT_LOOKUPS_MAX {
            self.queued_lookups -= 1;
            let position = dht::random_position(cx);
            self.start_lookup(cx, Purpose::Place(position));
        }
    }

    fn on_message(&mut self, cx: &mut Cx<'_>, from: ProcessId, message: Message) {
        match message {
            Message::Lookup => self.queued_lookups += 1,
            Message::LookupId(id) => {
                let position = cx.config().space.target(cx, id);
                self.start_lookup(cx, Purpose::Place(position));
            }
            Message::Ack { hop } => {
                trace!(cx, "ack");
                trace!(cx, "acked");
                self.hops.remove(&hop);
                if self.hops.is_empty() {
                    cx.cancel_timer(Timer::Hop);
                }
            }
            Message::Found { query, successors } => self.on_found(cx, from, query, &successors),
            Message::Done { number, value } => self.on_done(cx, number, value),
            Message::HandOver { keys, is_backup: false } => self.receive_keys(cx, from, &keys),
            Message::HandOver { keys, is_backup: true } => {
                trace!(cx, "keys");
                trace!(cx, "store-keys");
                self.store_backups(&keys);
            }
            _ if !self.is_member() => trace!(cx, "joining"),
            Message::FindSuccessor { hop, mut query, is_last } => {
                trace!(cx, "find", query.shown.0);
                cx.send(from, Message::Ack { hop });
                if is_last {
                    trace!(cx, "is-owner");
                    return self.send_or_handle(cx, query.path[0], Message::Found { successors: vec![cx.me()], query });
                }
                trace!(cx, "continue");
                query.path.push(cx.me());
                self.route(cx, query, Vec::new());
            }
            Message::GetNeighbours => {
                trace!(cx, "get-neighbours", from);
                let (predecessor, successors) = (self.predecessor, self.successors.clone());
                self.send_or_handle(cx, from, Message::Neighbours { predecessor, successors });
            }
            Message::Neighbours { predecessor, successors } => self.on_neighbours(cx, from, predecessor, &successors),
            Message::Notify => self.rectify(cx, from),
            Message::Goodbye { predecessor, successors } => self.on_goodbye(cx, from, predecessor, &successors),
            Message::Put { origin, number, key, item, mut holders } => {
                self.store_replica(key, item);
                holders.push(cx.me());
                trace!(cx, "put", key.fact(), holders.len(), cx.config().successors);
                cx.note("chord.stores", &[("key", key.fact()), ("count", Fact::count(holders.len()))]);
                let next = self.successors[0];
                if holders.len() >= cx.config().replication_factor() || holders.contains(&next) {
                    because(cx, || why::replicated(cx, key, item, holders).uses((origin, number)));
                    self.send_or_handle(cx, origin, Message::Done { number, value: None });
                } else {
                    cx.send(next, Message::Put { origin, number, key, item, holders });
                }
            }
            Message::Get { number, key } => {
                trace!(cx, "get", key.fact());
                let value = self.keys.get(&key).map(|replica| replica.item.value);
                because(cx, || why::reads(key, value).uses((from, number)));
                self.send_or_handle(cx, from, Message::Done { number, value });
            }
            Message::Keys(keys) => self.on_keys(cx, from, &keys),
        }
    }

    /// Sends a message, or handles it directly if it is addressed to this node.
    pub(super) fn send_or_handle(&mut self, cx: &mut Cx<'_>, to: ProcessId, message: Message) {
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
