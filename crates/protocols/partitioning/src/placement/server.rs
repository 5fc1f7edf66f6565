//! A server. It sends heartbeats to the master, and migrates its keys under the master's latest view.

use super::node::{Message, Timer};
use super::store::Store;
use super::{Cx, Placement, why};
use consistory_kernel::Event;
use consistory_protocol_api::blocks::control_nodes::MASTER;
use consistory_protocol_api::blocks::numbers::saturating_u32;
use consistory_protocol_api::decisions::because;

#[derive(Clone, Debug, Hash)]
pub(crate) struct Server {
    /// 0 for a server that has been up since the start of the run, and otherwise random.
    pub(super) incarnation: u32,
    pub(super) store: Store,
}

impl Server {
    pub(super) fn start(cx: &mut Cx<'_>) -> Self {
        cx.set_timer(Timer::Tick, 1..=cx.config().heartbeat);
        let store = Store::start(cx);
        because(cx, || why::starts(cx.config(), &store));
        Self { incarnation: if store.view.is_some() { 0 } else { 1 + saturating_u32(cx.random_index(1 << 30)) }, store }
    }

    pub(super) fn step(&mut self, cx: &mut Cx<'_>, event: Event<Placement>) {
        let incarnation = self.incarnation;
        match event {
            Event::Timer(Timer::Tick) => cx.send(MASTER, Message::Heartbeat { incarnation, epoch: self.store.epoch() }),
            Event::Timer(Timer::Leave) => cx.send(MASTER, Message::Goodbye { incarnation }),
            Event::Message { .. } => {}
        }
        self.store.step(cx, event);
    }
}
