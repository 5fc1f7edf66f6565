//! A server offers each key to its owners. It deletes a key that it does not own once all owners have confirmed it.

use super::master::View;
use super::node::{Message, MonitorEvent, Timer};
use super::schemes::Layout;
use super::{Mutant, Placement};
use crate::blocks::control_nodes::MASTER;
use crate::blocks::numbers::saturating_u32;
use consistory_kernel::{Cx, Event, Fact, Map, NodeSet, ProcessId};
use std::rc::Rc;

#[derive(Clone, Debug, Hash)]
pub(super) struct Server {
    incarnation: u32,
    /// The servers that have left during this view. Their receipts are ignored.
    departed: NodeSet,
    pub(super) view: Option<Rc<View>>,
    /// For each key that this server holds, the other servers known to hold it in this view.
    pub(super) held: Vec<Option<NodeSet>>,
}

impl Server {
    pub(super) fn start(cx: &mut Cx<'_, Placement>) -> Self {
        cx.set_timer(Timer::Tick, 1..=cx.config().heartbeat);
        let view = cx.config().first.clone().filter(|_| cx.is_initial_boot());
        let held = (0..cx.config().keys as usize)
            .map(|key| Some(view.as_ref()?.owners.0[key].all).filter(|all| all.contains(cx.me())))
            .collect();
        Self {
            incarnation: if view.is_some() { 0 } else { 1 + saturating_u32(cx.random_index(1 << 30)) },
            view,
            held,
            departed: NodeSet::EMPTY,
        }
    }

    pub(super) fn epoch(&self) -> u32 {
        self.view.as_ref().map_or(0, |view| view.epoch)
    }

    pub(super) fn keys(&self) -> impl Iterator<Item = u32> {
        (0..).zip(&self.held).filter(|(_, held)| held.is_some()).map(|(key, _)| key)
    }

    pub(super) fn step(
        &mut self,
        cx: &mut Cx<'_, Placement>,
        event: Event<Placement>,
        monitor_events: &mut Vec<MonitorEvent>,
    ) {
        let epoch = self.epoch();
        match event {
            Event::Timer(Timer::Tick) => {
                cx.set_timer_after(Timer::Tick, cx.config().heartbeat);
                cx.send(MASTER, Message::Heartbeat { incarnation: self.incarnation, epoch });
                if let Some(view) = &self.view {
                    self.send_to_owners(cx, view, &|keys| Message::Offer(keys));
                }
            }
            Event::Timer(Timer::Leave) => {
                cx.send(MASTER, Message::Goodbye { incarnation: self.incarnation });
                let rest = self
                    .view
                    .as_ref()
                    .map(|view| Layout { members: view.layout.members.without(cx.me()), ..view.layout });
                if let Some(rest) = rest.filter(|rest| !rest.members.is_empty()) {
                    self.send_to_owners(cx, &View::new(cx.config(), epoch, rest, rest.members), &|keys| {
                        Message::Handoff(epoch, keys)
                    });
                }
            }
            Event::Message { from, message } => self.on_message(cx, from, message, monitor_events),
        }
    }

    /// Sends each owner the keys that it is not known to hold.
    fn send_to_owners(&self, cx: &mut Cx<'_, Placement>, view: &View, message: &dyn Fn(Vec<u32>) -> Message) {
        let mut batches: Map<ProcessId, Vec<u32>> = Map::new();
        for ((key, held), owners) in (0..).zip(&self.held).zip(&view.owners.0) {
            for owner in (owners.all.without(cx.me()) - held.unwrap_or(NodeSet::ALL)).nodes() {
                batches.entry(owner).or_default().push(key);
            }
        }
        while let Some((owner, keys)) = batches.pop_first() {
            cx.send(owner, message(keys));
        }
    }

    fn on_message(
        &mut self,
        cx: &mut Cx<'_, Placement>,
        from: ProcessId,
        message: Message,
        monitor_events: &mut Vec<MonitorEvent>,
    ) {
        let own = self.epoch();
        match message {
            Message::Members(view) if view.epoch > own => {
                (self.view, self.departed) = (Some(view), NodeSet::EMPTY);
                for known in self.held.iter_mut().flatten() {
                    *known = NodeSet::EMPTY;
                }
            }
            Message::Offer(keys) => {
                let (has, lacks) = keys.iter().partition(|key| self.held[**key as usize].is_some());
                cx.send(from, Message::Receipt { epoch: own, has, lacks });
            }
            Message::Handoff(epoch, keys) => {
                // A later view either excludes the sender or contains a new server with its id.
                if epoch >= own {
                    self.departed.insert(from);
                }
                for known in self.held.iter_mut().flatten() {
                    known.remove(from);
                }
                self.on_message(cx, from, Message::Keys(keys), monitor_events);
            }
            Message::Receipt { .. } if self.departed.contains(from) => {}
            Message::Keys(keys) => {
                for key in &keys {
                    self.held[*key as usize].get_or_insert_with(|| {
                        monitor_events.push(MonitorEvent::Stored(*key));
                        NodeSet::EMPTY
                    });
                }
                if !monitor_events.is_empty() {
                    cx.note(
                        "placement.takes",
                        &[("from", Fact::Process(from)), ("count", Fact::count(monitor_events.len()))],
                    );
                }
                cx.send(from, Message::Receipt { epoch: own, has: keys, lacks: Vec::new() });
            }
            // Receipts from another view are unsafe, because their sender may be about to delete the keys.
            Message::Receipt { epoch, mut has, mut lacks } if epoch == own || cx.has_mutant(Mutant::AnyView) => {
                let Some(view) = &self.view else { return };
                lacks.retain(|key| self.held[*key as usize].is_some());
                if cx.has_mutant(Mutant::HandOverBeforeCopy) {
                    has.extend(&lacks);
                }
                if !lacks.is_empty() {
                    cx.send(from, Message::Keys(lacks));
                }
                for key in has {
                    let (held, owners) = (&mut self.held[key as usize], view.owners.0[key as usize].all);
                    let is_spare = |known: &mut NodeSet| {
                        known.insert(from);
                        !owners.contains(cx.me()) && (owners - *known).is_empty()
                    };
                    if held.take_if(is_spare).is_some() {
                        monitor_events.push(MonitorEvent::Deleted(key));
                    }
                }
            }
            _ => {}
        }
    }
}
