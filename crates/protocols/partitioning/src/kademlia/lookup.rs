//! The node lookup (§2.3): α concurrent queries, until the k closest known nodes have all responded.

use super::node::{Message, MonitorEvent, Node, Timer};
use super::{Config, Cx, Mutant, why};
use crate::dht::{ClientRequest, Item, LookupResult};
use consistory_kernel::{Fact, Map, ProcessId, Response, Time, trace};
use consistory_protocol_api::blocks::applied_log::Unhashed;
use consistory_protocol_api::blocks::kv::Key;
use consistory_protocol_api::blocks::register::Reply;
use consistory_protocol_api::decisions::{Decision, because};
use consistory_scene::{LARGE_CLUSTER_MIN, text};
use std::rc::Rc;

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(super) enum Purpose {
    Join,
    Refresh,
    Scenario,
    Get(Key, ClientRequest),
    Put(Key, Item, Option<ClientRequest>),
}

impl Purpose {
    /// Returns whether a client or a scenario requested the lookup, as opposed to routine maintenance.
    pub(super) fn is_requested(self) -> bool {
        matches!(self, Self::Scenario | Self::Get(..) | Self::Put(_, _, Some(_)))
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(super) enum QueryState {
    Unqueried,
    InFlight,
    Responded,
    Failed,
}

#[derive(Clone, Debug, Hash)]
pub(super) struct Candidate {
    pub(super) id: ProcessId,
    pub(super) state: QueryState,
    returned_by: Option<ProcessId>,
}

impl Candidate {
    fn unqueried(id: ProcessId, returned_by: ProcessId) -> Self {
        Self { id, state: QueryState::Unqueried, returned_by: Some(returned_by) }
    }
}

/// The originator's state for a pending lookup.
#[derive(Clone, Debug, Hash)]
pub(super) struct PendingLookup {
    pub(super) purpose: Purpose,
    pub(super) position: u32,
    pub(super) started_at: Time,
    /// The shortlist, keyed by XOR distance to the target.
    pub(super) candidates: Map<u32, Candidate>,
    /// The number of responses and timeouts since a response last returned a closer node.
    without_progress: u32,
}

impl PendingLookup {
    fn closest_k(&mut self, k: u32) -> impl Iterator<Item = &mut Candidate> {
        self.candidates.values_mut().filter(|candidate| candidate.state != QueryState::Failed).take(k as usize)
    }

    /// Returns the originator, followed by the chain of contacts through which it learned of the candidate `end`.
    pub(super) fn path_to(&self, config: &Config, end: ProcessId) -> Vec<ProcessId> {
        let returned_by = |id: &ProcessId| self.candidates.get(&(config.position(*id) ^ self.position))?.returned_by;
        let mut path: Vec<_> = core::iter::successors(Some(end), returned_by).collect();
        path.reverse();
        path
    }

    /// Returns the path to the closest node that has responded.
    pub(super) fn path_so_far(&self, config: &Config) -> Option<Vec<ProcessId>> {
        let closest = self.candidates.values().find(|candidate| candidate.state == QueryState::Responded)?;
        Some(self.path_to(config, closest.id))
    }
}

impl Node {
    pub(super) fn start_lookup(&mut self, cx: &mut Cx<'_>, position: u32, purpose: Purpose) {
        trace!(cx, "lookup", cx.config().space.shown(position));
        self.number += 1;
        let me = cx.me();
        let mut candidates = Map::new();
        // A joining node looks for its neighbours, so it excludes itself.
        let state = if purpose == Purpose::Join { QueryState::Failed } else { QueryState::Responded };
        candidates.insert(cx.config().position(me) ^ position, Candidate { id: me, state, returned_by: None });
        // Stale contacts are queried too: it may be this node that was disconnected.
        for id in &self.contacts {
            candidates.insert(cx.config().position(*id) ^ position, Candidate::unqueried(*id, me));
        }
        self.monitor_events.0.push(MonitorEvent::Consulted(position));
        let lookup = PendingLookup { purpose, position, started_at: cx.now(), candidates, without_progress: 0 };
        self.pending_lookups.insert(self.number, lookup);
        if let Purpose::Get(key, _) = purpose
            && let Some(item) = self.stored(key)
        {
            return self.finish_lookup(cx, self.number, me, Some(item.value));
        }
        trace!(cx, "begin");
        self.advance_lookup(cx, self.number);
    }

    /// Handles the contacts that a queried node returned, or its timeout if `contacts` is `None`.
    pub(super) fn on_response(
        &mut self,
        cx: &mut Cx<'_>,
        number: u32,
        from: ProcessId,
        contacts: Option<&[ProcessId]>,
    ) {
        trace!(cx, "response", from);
        cx.cancel_timer(Timer::Query(number, from));
        let Some(lookup) = self.pending_lookups.get_mut(&number) else { return };
        let PendingLookup { purpose, position, candidates, without_progress, .. } = lookup;
        let Some(sender) = candidates.get_mut(&(cx.config().position(from) ^ *position)) else { return };
        trace!(cx, "has-responded");
        sender.state = if contacts.is_some() { QueryState::Responded } else { QueryState::Failed };
        if contacts.is_some() {
            trace!(cx, "nodes");
        } else {
            trace!(cx, "query-timeout");
            if purpose.is_requested() {
                let skips = || Decision::step(text!("kademlia.why.skips", other = from)).suspecting(from);
                because(cx, || why::for_purpose(skips().sets((number, from)), *purpose));
            }
        }
        *without_progress += 1;
        for id in contacts.filter(|_| !cx.has_mutant(Mutant::OneRound)).unwrap_or_default() {
            let distance = cx.config().position(*id) ^ *position;
            if candidates.keys().next() > Some(&distance) {
                *without_progress = 0;
            }
            candidates.entry(distance).or_insert(Candidate::unqueried(*id, from));
        }
        trace!(cx, "continue");
        self.advance_lookup(cx, number);
    }

    fn advance_lookup(&mut self, cx: &mut Cx<'_>, number: u32) {
        let Some(lookup) = self.pending_lookups.get_mut(&number) else { return };
        let Config { k, alpha, timeout, .. } = *cx.config();
        trace!(cx, "advance");
        let has_responded = |candidate: &&mut Candidate| candidate.state == QueryState::Responded;
        trace!(cx, "all-responded", lookup.closest_k(k).filter(has_responded).count(), lookup.closest_k(k).count());
        if lookup.closest_k(k).all(|candidate| has_responded(&candidate)) {
            let closest = lookup.closest_k(k).next().map_or(cx.me(), |candidate| candidate.id);
            trace!(cx, "converged", closest);
            return self.finish_lookup(cx, number, closest, None);
        }
        // After a round without progress, query all of the k closest.
        let width = if lookup.without_progress >= alpha { k } else { alpha } as usize;
        trace!(cx, "width", width);
        let in_flight = lookup.candidates.values().filter(|candidate| candidate.state == QueryState::InFlight).count();
        let room = width.saturating_sub(in_flight);
        let query = if let Purpose::Get(key, _) = lookup.purpose {
            Message::FindValue { number, key }
        } else {
            Message::FindNode { number, position: lookup.position, shown_bits: Unhashed(cx.config().space.shown_bits) }
        };
        let PendingLookup { purpose, position, .. } = *lookup;
        for candidate in lookup.closest_k(k).filter(|candidate| candidate.state == QueryState::Unqueried).take(room) {
            trace!(cx, "query", candidate.id);
            if purpose.is_requested() {
                let queries = || Decision::cause(why::about(cx, "kademlia.why.queries", candidate.id, position));
                because(cx, || why::for_purpose(queries().for_peer(candidate.id).awaiting([candidate.id]), purpose));
            }
            candidate.state = QueryState::InFlight;
            cx.send(candidate.id, query.clone());
            cx.set_timer_after(Timer::Query(number, candidate.id), timeout);
        }
    }

    pub(super) fn finish_lookup(&mut self, cx: &mut Cx<'_>, number: u32, found: ProcessId, value: Option<i64>) {
        let Some(mut lookup) = self.pending_lookups.remove(&number) else { return };
        let (path, took) = (lookup.path_to(cx.config(), found), cx.now().saturating_sub(lookup.started_at));
        let result = Rc::new(LookupResult { place: lookup.position, path, found: Some(found), took });
        if lookup.purpose.is_requested() {
            because(cx, || why::ends(cx, &lookup, number, found, value));
            let hops = Fact::count(result.path.len() - 1);
            cx.note("kademlia.found", &[("other", Fact::Process(found)), ("count", hops)]);
            self.last = Unhashed(Some(Rc::clone(&result)));
            self.last_lookup = Unhashed((cx.node_count() < LARGE_CLUSTER_MIN).then(|| Rc::new(lookup.clone())));
            let failed = lookup.candidates.values().filter(|candidate| candidate.state == QueryState::Failed);
            let timed_out = failed.map(|candidate| candidate.id).collect();
            self.monitor_events.0.push(MonitorEvent::LookupResult { result, has_value: value.is_some(), timed_out });
        }
        match lookup.purpose {
            Purpose::Join => {
                trace!(cx, "joined");
                because(cx, || Decision::step(text!("kademlia.why.joins", count = self.contacts.len())).on_card());
                for bucket in 0..self.depth(cx) {
                    self.refresh(cx, bucket);
                }
            }
            Purpose::Get(_, (client, serial)) => {
                trace!(cx, "read", value);
                cx.reply(client, serial, Response::Done(Reply::Read(value)));
            }
            Purpose::Put(key, item, request) => {
                trace!(cx, "write", key.fact());
                for candidate in lookup.closest_k(cx.config().k) {
                    self.send_or_handle(cx, candidate.id, Message::Store { key, item, request });
                }
                if request.is_none() && lookup.closest_k(cx.config().k).all(|candidate| candidate.id != cx.me()) {
                    self.age_stray_replica(cx, key);
                }
            }
            Purpose::Refresh | Purpose::Scenario => {}
        }
    }
}
