//! The master. It publishes a new view whenever a server joins, leaves or restarts, or a parameter changes. It also
//! keeps the keys of a server that has left until their owners have confirmed them.

use super::diagram::Change;
use super::node::{Message, Timer};
use super::schemes::{Layout, Owners};
use super::store::Store;
use super::{Config, Cx, Placement, why};
use consistory_kernel::{Event, Fact, Map, MarkKind, NodeSet, ProcessId, trace};
use consistory_protocol_api::blocks::applied_log::Unhashed;
use consistory_protocol_api::blocks::control_nodes::MissedHeartbeats;
use consistory_protocol_api::decisions::{Decision, because};
use consistory_scene::text;
use core::cell::OnceCell;
use std::rc::Rc;

/// A membership view and the resulting key placement.
#[derive(Clone, Debug, Hash)]
pub(crate) struct View {
    pub(super) epoch: u32,
    pub(super) layout: Layout,
    /// The members before the last membership change.
    pub(super) before: NodeSet,
    /// The owners of each key. Any server could derive them from the layout; they are computed once and shared.
    pub(super) owners: Unhashed<Vec<Owners>>,
    /// The result of [`Layout::compare`] for each scheme, computed on first use.
    pub(super) compared: Unhashed<OnceCell<Vec<[u64; 2]>>>,
    /// The layout of the view that this one replaced. Only the diagram uses it.
    pub(super) previous: Unhashed<Option<Layout>>,
    /// The difference from `previous`, computed on first use.
    pub(super) change: Unhashed<OnceCell<Change>>,
}

impl View {
    pub(super) fn new(config: &Config, epoch: u32, layout: Layout, previous: Option<&Self>) -> Rc<Self> {
        let before = previous.map_or(layout.members, |view| {
            if view.layout.members == layout.members { view.before } else { view.layout.members }
        });
        let (owners, previous) = (Unhashed(layout.owners(config)), Unhashed(previous.map(|view| view.layout)));
        let (compared, change) = Default::default();
        Rc::new(Self { epoch, layout, before, owners, compared, previous, change })
    }
}

#[derive(Clone, Debug, Hash)]
pub(crate) struct Master {
    /// The latest view, and the keys that the master keeps for servers that have left.
    pub(super) store: Store,
    epoch: u32,
    incarnations: Map<ProcessId, u32>,
    /// The incarnations that have left. Their heartbeats may still be in flight.
    departed: Map<ProcessId, u32>,
    silence: MissedHeartbeats,
    is_changed: bool,
    /// The number of ticks for which a restarted master still collects heartbeats before it publishes a view.
    recovery_ticks: u8,
}

impl Master {
    pub(super) fn start(cx: &mut Cx<'_>, epoch: &Rc<u32>) -> Self {
        cx.set_timer_after(Timer::Tick, cx.config().heartbeat);
        let store = Store::start(cx);
        let incarnations = store.view.iter().flat_map(|view| view.layout.members.nodes()).map(|id| (id, 0)).collect();
        Self {
            recovery_ticks: if store.view.is_some() { 0 } else { MissedHeartbeats::LIMIT },
            store,
            epoch: (**epoch).max(1),
            incarnations,
            silence: MissedHeartbeats::new(cx.node_count()),
            is_changed: false,
            departed: Map::new(),
        }
    }

    pub(super) fn step(&mut self, cx: &mut Cx<'_>, event: Event<Placement>) {
        match event {
            Event::Message { from, message: Message::Heartbeat { incarnation, epoch } }
                if self.departed.get(&from) != Some(&incarnation) =>
            {
                trace!(cx, "heartbeat");
                trace!(cx, "is-new");
                self.silence.reset(from);
                let known = self.incarnations.insert(from, incarnation);
                if known != Some(incarnation) {
                    trace!(cx, "add", from);
                    let key = if known.is_some() { "placement.why.readmits" } else { "placement.why.admits" };
                    because(cx, || Decision::cause(text!(key, from)).sets(("members", self.epoch)));
                    self.is_changed = true;
                }
                self.is_changed |= epoch > self.epoch;
                self.epoch = self.epoch.max(epoch);
                if let Some(view) = self.store.view.clone().filter(|view| view.epoch > epoch && !self.is_changed) {
                    trace!(cx, "resend-view");
                    cx.send(from, Message::Members(view));
                }
            }
            Event::Message { from, message: Message::Goodbye { incarnation } } => {
                trace!(cx, "check");
                trace!(cx, "remove", from);
                because(cx, || Decision::cause(text!("placement.why.releases", from)).sets(("members", self.epoch)));
                self.departed.insert(from, incarnation);
                self.incarnations.remove(&from);
                self.announce(cx);
            }
            Event::Timer(Timer::Tick) => {
                trace!(cx, "check");
                for dead in self.silence.tick() {
                    trace!(cx, "remove", dead);
                    if self.incarnations.remove(&dead).is_some() {
                        let removes =
                            || text!("placement.why.removes", dead, count = u32::from(MissedHeartbeats::LIMIT));
                        because(cx, || Decision::cause(removes()).suspecting(dead).sets(("members", self.epoch)));
                    }
                }
                self.recovery_ticks = self.recovery_ticks.saturating_sub(1);
                self.announce(cx);
            }
            Event::Message { message: Message::Heartbeat { .. }, .. } => trace!(cx, "heartbeat"),
            Event::Message { .. } | Event::Timer(Timer::Leave) => {}
        }
        self.store.step(cx, event);
    }

    fn announce(&mut self, cx: &mut Cx<'_>) {
        if self.recovery_ticks > 0 || self.incarnations.is_empty() {
            return;
        }
        let layout = Layout::new(cx.config(), self.incarnations.keys().copied().collect());
        if !core::mem::take(&mut self.is_changed) && self.store.view.as_ref().is_some_and(|view| view.layout == layout)
        {
            return;
        }
        self.epoch += 1;
        trace!(cx, "announce", self.epoch);
        layout.trace_scheme(cx);
        cx.persist(Rc::new(self.epoch));
        let view = View::new(cx.config(), self.epoch, layout, self.store.view.as_deref());
        because(cx, || why::announces(cx.config(), self.store.view.as_deref(), &view));
        cx.mark(MarkKind::Milestone, "placement.announces", &[("count", Fact::count(layout.members.count()))]);
        for member in layout.members.nodes() {
            cx.send(member, Message::Members(Rc::clone(&view)));
        }
        self.store.install(view);
    }
}
