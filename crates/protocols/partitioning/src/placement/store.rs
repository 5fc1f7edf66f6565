//! The keys that a node holds, and their migration. A node offers each key to its owners, and deletes a key that it does
//! not own once all owners have confirmed it.

use super::master::View;
use super::node::{Message, MonitorEvent, Timer, Transfer};
use super::schemes::Layout;
use super::{Cx, Mutant, Placement, why};
use consistory_kernel::{Event, Fact, Map, NodeSet, ProcessId, trace};
use consistory_protocol_api::blocks::applied_log::Unhashed;
use consistory_protocol_api::blocks::control_nodes::MASTER;
use consistory_protocol_api::decisions::{Decision, because};
use consistory_scene::text;
use std::rc::Rc;

#[derive(Clone, Debug, Hash)]
pub(super) struct Store {
    pub(super) view: Option<Rc<View>>,
    /// For each key that this node holds, the other servers known to hold it in this view.
    held: Vec<Option<NodeSet>>,
    /// The epoch in which each server last left. Its receipts up to that epoch are ignored.
    departed: Map<ProcessId, u32>,
    pub(super) monitor_events: Unhashed<Vec<MonitorEvent>>,
}

impl Store {
    pub(super) fn start(cx: &Cx<'_>) -> Self {
        let view = cx.config().first.clone().filter(|_| cx.is_initial_boot());
        if let Some(view) = &view {
            trace!(cx, "start");
            view.layout.trace_scheme(cx);
        }
        let held = (0..cx.config().keys as usize)
            .map(|key| Some(view.as_ref()?.owners.0[key].all).filter(|all| all.contains(cx.me())))
            .collect();
        Self { view, held, departed: Map::new(), monitor_events: Unhashed::default() }
    }

    pub(super) fn install(&mut self, view: Rc<View>) {
        self.view = Some(view);
        for known in self.held.iter_mut().flatten() {
            *known = NodeSet::EMPTY;
        }
    }

    /// Does the work that the master and the servers have in common, after their own part of the step.
    pub(super) fn step(&mut self, cx: &mut Cx<'_>, event: Event<Placement>) {
        self.monitor_events.0.clear();
        match event {
            Event::Timer(Timer::Tick) => {
                cx.set_timer_after(Timer::Tick, cx.config().heartbeat);
                self.offer(cx);
            }
            Event::Timer(Timer::Leave) => self.hand_off(cx),
            Event::Message { from, message } => self.on_message(cx, from, message),
        }
    }

    fn on_message(&mut self, cx: &mut Cx<'_>, from: ProcessId, message: Message) {
        let own = self.epoch();
        match message {
            Message::Members(view) if view.epoch > own => {
                trace!(cx, "view");
                trace!(cx, "install", view.epoch);
                self.install(view);
            }
            Message::Offer(keys) => {
                let (has, lacks): (Vec<u32>, Vec<u32>) =
                    keys.iter().partition(|key| self.held[**key as usize].is_some());
                trace!(cx, "offered", has.len(), lacks.len());
                cx.send(from, Message::Receipt { epoch: own, has, lacks });
            }
            Message::Keys(keys) => {
                trace!(cx, "keys", from, keys.len());
                self.insert(cx, Transfer { from, to: cx.me(), handoff: None, keys: keys.clone() });
                cx.send(from, Message::Receipt { epoch: own, has: keys, lacks: Vec::new() });
            }
            Message::Handoff(epoch, keys) => {
                trace!(cx, "handoff", from, keys.len());
                let departed = self.departed.entry(from).or_default();
                *departed = epoch.max(*departed);
                trace!(cx, "take-over");
                for known in self.held.iter_mut().flatten() {
                    known.remove(from);
                }
                self.insert(cx, Transfer { from, to: cx.me(), handoff: Some(epoch), keys });
            }
            Message::Receipt { epoch, .. } if self.departed.get(&from).is_some_and(|left| epoch <= *left) => {
                trace!(cx, "receipt", from);
            }
            Message::Receipt { epoch, has, lacks } => {
                trace!(cx, "receipt", from);
                trace!(cx, "other-view", epoch, own);
                // Receipts from another view are unsafe, because their sender may be about to delete the keys.
                if epoch != own && !cx.has_mutant(Mutant::AnyView) {
                    trace!(cx, "ignore");
                    return;
                }
                self.on_receipt(cx, from, has, lacks);
            }
            Message::Members(_) => trace!(cx, "view"),
            Message::Heartbeat { .. } | Message::Goodbye { .. } => {}
        }
    }

    fn insert(&mut self, cx: &mut Cx<'_>, transfer: Transfer) {
        let mut count = 0_usize;
        for key in &transfer.keys {
            self.held[*key as usize].get_or_insert_with(|| {
                count += 1;
                self.monitor_events.0.push(MonitorEvent::Stored(*key));
                NodeSet::EMPTY
            });
        }
        if count > 0 {
            let key = if cx.me() == MASTER { "placement.keeps" } else { "placement.takes" };
            cx.note(key, &[("from", Fact::Process(transfer.from)), ("count", Fact::count(count))]);
        }
        let key = if cx.me() == MASTER { "placement.why.keeps" } else { "placement.why.takes" };
        why::report_keys(cx, &self.monitor_events.0, || text!(key, from = transfer.from));
        self.monitor_events.0.push(MonitorEvent::Received(transfer));
    }

    fn on_receipt(&mut self, cx: &mut Cx<'_>, from: ProcessId, mut has: Vec<u32>, mut lacks: Vec<u32>) {
        let Some(view) = &self.view else { return };
        lacks.retain(|key| self.held[*key as usize].is_some());
        let is_early = cx.has_mutant(Mutant::HandOverBeforeCopy) && !lacks.is_empty();
        if is_early {
            has.extend(&lacks);
        }
        if !lacks.is_empty() {
            trace!(cx, "send-keys", lacks.len());
            send(cx, Transfer { from: cx.me(), to: from, handoff: None, keys: lacks }, &mut self.monitor_events.0);
        }
        trace!(cx, "confirm", has.len());
        for key in has {
            let (held, owners) = (&mut self.held[key as usize], view.owners.0[key as usize].all);
            let is_spare = |known: &mut NodeSet| {
                known.insert(from);
                !owners.contains(cx.me()) && (owners - *known).is_empty()
            };
            if held.take_if(is_spare).is_some() {
                trace!(cx, "delete");
                self.monitor_events.0.push(MonitorEvent::Deleted(key));
            }
        }
        let key = if is_early { "placement.why.deletes_early" } else { "placement.why.deletes" };
        why::report_keys(cx, &self.monitor_events.0, || text!(key, epoch = view.epoch));
    }

    /// Offers each owner the keys that it is not known to hold.
    fn offer(&self, cx: &mut Cx<'_>) {
        trace!(cx, "tick");
        let Some(view) = &self.view else { return };
        for (owner, keys) in self.unconfirmed(cx.me(), view) {
            trace!(cx, "offer", owner, keys.len());
            let offers =
                || text!("placement.why.offers", owner, keys = why::names(cx.config(), &keys), epoch = view.epoch);
            because(cx, || Decision::cause(offers()).for_peer(owner).awaiting([owner]).uses(("view", view.epoch)));
            cx.send(owner, Message::Offer(keys));
        }
    }

    /// Sends the keys to their next owners, in the last step of a node that leaves. It cannot wait for receipts, and the
    /// owners may be leaving too, so the master gets a copy and waits in its place.
    fn hand_off(&mut self, cx: &mut Cx<'_>) {
        trace!(cx, "leave");
        because(cx, || Decision::cause(text!("placement.why.hands_off")));
        let (me, epoch) = (cx.me(), self.epoch());
        let rest = self.view.as_ref().map(|view| Layout { members: view.layout.members.without(me), ..view.layout });
        let mut batches = match rest.filter(|rest| !rest.members.is_empty()) {
            Some(rest) => self.unconfirmed(me, &View::new(cx.config(), epoch, rest, None)),
            None => Map::new(),
        };
        if me != MASTER && self.keys().next().is_some() {
            batches.insert(MASTER, self.keys().collect());
        }
        for (to, keys) in batches {
            send(cx, Transfer { from: me, to, handoff: Some(epoch), keys }, &mut self.monitor_events.0);
        }
        self.monitor_events.0.push(MonitorEvent::Leaving);
    }

    /// Returns, for each other owner in `view`, the keys that it is not known to hold.
    fn unconfirmed(&self, me: ProcessId, view: &View) -> Map<ProcessId, Vec<u32>> {
        let mut batches: Map<ProcessId, Vec<u32>> = Map::new();
        for ((key, held), owners) in (0..).zip(&self.held).zip(&view.owners.0) {
            for owner in (owners.all.without(me) - held.unwrap_or(NodeSet::ALL)).nodes() {
                batches.entry(owner).or_default().push(key);
            }
        }
        batches
    }

    pub(super) fn epoch(&self) -> u32 {
        self.view.as_ref().map_or(0, |view| view.epoch)
    }

    pub(super) fn holds(&self, key: u32) -> bool {
        self.held.get(key as usize).is_some_and(Option::is_some)
    }

    pub(super) fn keys(&self) -> impl Iterator<Item = u32> {
        (0..).zip(&self.held).filter(|(_, held)| held.is_some()).map(|(key, _)| key)
    }
}

fn send(cx: &mut Cx<'_>, transfer: Transfer, monitor_events: &mut Vec<MonitorEvent>) {
    let keys = transfer.keys.clone();
    let message = match transfer.handoff {
        Some(epoch) => Message::Handoff(epoch, keys),
        None => Message::Keys(keys),
    };
    cx.send(transfer.to, message);
    monitor_events.push(MonitorEvent::Sent(transfer));
}
