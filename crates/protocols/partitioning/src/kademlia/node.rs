//! A node and the paper's four RPCs. Nothing is durable, so a restarted node joins again.

use super::keys::Replica;
use super::lookup::{PendingLookup, Purpose};
use super::{Cx, Kademlia};
use crate::dht;
use crate::dht::{Item, LookupResult};
use consistory_kernel::{Event, Fact, Map, MarkKind, ProcessId, Request, Response, Time, trace};
use consistory_protocol_api::Message;
use consistory_protocol_api::blocks::applied_log::Unhashed;
use consistory_protocol_api::blocks::deduplication::DedupTable;
use consistory_protocol_api::blocks::kv::Key;
use consistory_protocol_api::blocks::numbers::saturating_u32;
use consistory_protocol_api::blocks::register::{Op, Reply};
use consistory_protocol_api::decisions::{Decision, because};
use consistory_scene::text;
use std::rc::Rc;

#[derive(Clone, Debug, Hash, Message)]
#[message(prefix = "kademlia", bytes = 40)]
pub(crate) enum Message {
    /// A scenario command to start a lookup.
    #[message(filled('L', Hexagon))]
    Lookup,
    #[message(filled('P', Circle), periodic)]
    Ping,
    #[message(hollow('P', Circle))]
    Pong,
    #[message(filled('F', Diamond))]
    FindNode {
        number: u32,
        position: u32,
        /// How many bits of the position the user sees.
        shown_bits: Unhashed<u32>,
    },
    #[message(filled('V', Diamond))]
    FindValue { number: u32, key: Key },
    #[message(hollow('F', Diamond), bytes = 32 + 10 * nodes.len())]
    Nodes { number: u32, nodes: Vec<ProcessId> },
    #[message(hollow('V', Diamond), name = "Value", positive)]
    Found { number: u32, value: i64 },
    #[message(filled('S', Square))]
    Store { key: Key, item: Item, request: Option<(ProcessId, u32)> },
    #[message(hollow('S', Square), positive)]
    Stored { key: Key, request: (ProcessId, u32) },
    /// The keys of a leaving node.
    #[message(filled('H', Square), bytes = 32 + 24 * _0.len())]
    HandOver(Vec<(Key, Item)>),
    /// A scenario command to look up this identifier.
    #[message(filled('I', Hexagon), says = "dht.says.lookup_id")]
    LookupId(u32),
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(crate) enum Timer {
    Refresh,
    Join,
    Ping(ProcessId),
    Query(u32, ProcessId),
    Leave,
}

/// An event that a step reports to the monitor.
#[derive(Clone, Debug)]
pub(super) enum MonitorEvent {
    /// The node pinged a contact to decide whether to replace it.
    Probed(ProcessId),
    /// The node received a message from this sender.
    Heard(ProcessId),
    Evicted(ProcessId),
    /// The node consulted its routing table for this position.
    Consulted(u32),
    LookupResult {
        result: Rc<LookupResult>,
        has_value: bool,
        /// The queried nodes that did not respond in time.
        timed_out: Vec<ProcessId>,
    },
}

/// The in-memory state of a node.
#[derive(Clone, Debug, Default, Hash)]
pub(crate) struct Node {
    /// The contacts of all buckets, least recently seen first.
    pub(super) contacts: Vec<ProcessId>,
    /// The number of consecutive RPCs that each contact has failed to respond to, if any.
    pub(super) timeouts: Map<ProcessId, u8>,
    /// The replacement cache: maps each pinged contact to the node that replaces it if it turns out to be stale.
    pub(super) pinged: Map<ProcessId, ProcessId>,
    pub(super) keys: Map<Key, Replica>,
    pub(super) pending_lookups: Map<u32, PendingLookup>,
    pub(super) number: u32,
    /// The bootstrap node that was last contacted, or `None` once it has responded.
    pub(super) bootstrap: Option<ProcessId>,
    queued_lookups: u32,
    refreshed_bucket: u32,
    served: DedupTable,
    pub(super) started_at: Unhashed<Time>,
    /// When a contact was last added or removed, or stopped or resumed responding.
    pub(super) table_changed_at: Unhashed<Time>,
    pub(super) last: Unhashed<Option<Rc<LookupResult>>>,
    /// The final state of that lookup, for the diagram. A large cluster does not keep it.
    pub(super) last_lookup: Unhashed<Option<Rc<PendingLookup>>>,
    pub(super) monitor_events: Unhashed<Vec<MonitorEvent>>,
}

impl Node {
    pub(super) fn start(cx: &mut Cx<'_>) -> Self {
        let number = saturating_u32(cx.random_index(1 << 30));
        let now = Unhashed(cx.now());
        let mut node = Self { number, started_at: now, table_changed_at: now, ..Self::default() };
        if cx.is_initial_boot() {
            node.fill_buckets(cx);
            let starts = || text!("kademlia.why.starts", count = node.contacts.len(), k = cx.config().k);
            because(cx, || Decision::cause(starts()).on_card());
        } else {
            node.contact_bootstrap(cx);
        }
        cx.set_timer(Timer::Refresh, 1..=cx.config().refresh);
        node
    }

    pub(super) fn step(&mut self, cx: &mut Cx<'_>, event: Event<Kademlia>) {
        self.monitor_events.0.clear();
        match event {
            Event::Client(Request { client, serial, op }) => {
                let purpose = match op {
                    Op::Read(key) => Purpose::Get(key, (client, serial)),
                    Op::Write(key, value) => {
                        Purpose::Put(key, Item { written: cx.now(), value }, Some((client, serial)))
                    }
                };
                self.start_lookup(cx, dht::key_position(op.key()), purpose);
            }
            Event::Message { from, message } => {
                self.monitor_events.0.push(MonitorEvent::Heard(from));
                if !matches!(message, Message::HandOver(_)) {
                    self.observe_contact(cx, from, !matches!(message, Message::Ping | Message::Pong));
                }
                self.on_message(cx, from, message);
            }
            Event::Timer(Timer::Join) => self.contact_bootstrap(cx),
            Event::Timer(Timer::Leave) => self.leave(cx),
            Event::Timer(Timer::Ping(unresponsive)) => self.on_ping_timeout(cx, unresponsive),
            Event::Timer(Timer::Query(number, unresponsive)) => {
                self.record_timeout(cx, unresponsive);
                self.on_response(cx, number, unresponsive, None);
            }
            Event::Timer(Timer::Refresh) => {
                trace!(cx, "refresh");
                cx.set_timer_after(Timer::Refresh, cx.config().refresh);
                self.refreshed_bucket = (self.refreshed_bucket + 1) % (self.depth(cx) + 1);
                if self.responsive_contacts().next().is_none() {
                    self.contact_bootstrap(cx);
                }
                if !self.contacts.is_empty() {
                    self.refresh(cx, self.refreshed_bucket);
                }
                self.republish(cx);
            }
        }
        while self.queued_lookups > 0 && self.pending_lookups.len() < dht::CONCURRENT_LOOKUPS_MAX {
            self.queued_lookups -= 1;
            let position = dht::random_position(cx);
            self.start_lookup(cx, position, Purpose::Scenario);
        }
    }

    /// Pings the next candidate bootstrap node to obtain a first contact.
    fn contact_bootstrap(&mut self, cx: &mut Cx<'_>) {
        self.bootstrap = cx.peer_after(self.bootstrap.unwrap_or(cx.me()));
        if let Some(bootstrap) = self.bootstrap {
            trace!(cx, "bootstrap", bootstrap);
            let bootstraps = || Decision::cause(text!("kademlia.why.bootstraps", bootstrap));
            because(cx, || bootstraps().awaiting([bootstrap]).on_card());
            cx.send(bootstrap, Message::Ping);
            cx.set_timer_after(Timer::Join, cx.config().timeout);
        }
    }

    pub(super) fn on_message(&mut self, cx: &mut Cx<'_>, from: ProcessId, message: Message) {
        match message {
            Message::Lookup => self.queued_lookups += 1,
            Message::LookupId(id) => {
                let position = cx.config().space.target(cx, id);
                self.start_lookup(cx, position, Purpose::Scenario);
            }
            Message::Ping => {
                trace!(cx, "ping");
                cx.send(from, Message::Pong);
            }
            Message::Pong => {
                trace!(cx, "pong");
                if self.bootstrap.take().is_some() {
                    trace!(cx, "join");
                    cx.cancel_timer(Timer::Join);
                    self.start_lookup(cx, cx.config().position(cx.me()), Purpose::Join);
                }
            }
            Message::FindNode { number, position, .. } => {
                trace!(cx, "find-node", cx.config().space.shown(position));
                cx.send(from, Message::Nodes { number, nodes: self.closest(cx, position) });
            }
            Message::FindValue { number, key } => {
                trace!(cx, "find-value", key.fact());
                if let Some(item) = self.stored(key) {
                    trace!(cx, "has-value", item.value);
                    cx.send(from, Message::Found { number, value: item.value });
                } else {
                    trace!(cx, "no-value");
                    cx.send(from, Message::Nodes { number, nodes: self.closest(cx, dht::key_position(key)) });
                }
            }
            Message::Nodes { number, nodes } => self.on_response(cx, number, from, Some(&nodes)),
            Message::Found { number, value } => {
                trace!(cx, "found");
                trace!(cx, "end-lookup");
                cx.cancel_timer(Timer::Query(number, from));
                self.finish_lookup(cx, number, from, Some(value));
            }
            Message::Store { key, item, request } => {
                trace!(cx, "store", key.fact(), item.value);
                self.store(key, item);
                trace!(cx, "keep-newer");
                let value = || self.stored(key).unwrap_or(item).value;
                let stores = || text!("kademlia.why.stores", key = key.to_string(), value = value(), from);
                because(cx, || Decision::cause(stores()).on_card());
                if let Some(request) = request {
                    self.send_or_handle(cx, from, Message::Stored { key, request });
                }
            }
            Message::Stored { key, request: (client, serial) } => {
                trace!(cx, "stored");
                if self.served.last(client) < serial {
                    trace!(cx, "written");
                    let acknowledges = || text!("kademlia.why.acknowledges", key = key.to_string(), from);
                    because(cx, || Decision::cause(acknowledges()).for_request(client, serial));
                    self.served.remember(client, serial);
                    cx.mark(MarkKind::Commit, "kademlia.stored", &[("key", key.fact()), ("from", Fact::Process(from))]);
                    cx.reply(client, serial, Response::Done(Reply::Written));
                }
            }
            Message::HandOver(items) => self.on_hand_over(cx, items),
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
}
