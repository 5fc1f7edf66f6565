//! A chunkserver: reports its chunks to the master, and copies one chunk at a time.

use super::node::{ChunkSet, Message, Timer};
use super::{ChunkStore, Cx};
use consistory_kernel::{Event, Fact, ProcessId, trace};
use consistory_protocol_api::blocks::control_nodes::MASTER;
use consistory_protocol_api::decisions::{Decision, because};
use consistory_scene::text;
use std::rc::Rc;

#[derive(Clone, Debug, Hash)]
pub(crate) struct Server {
    pub(super) held: ChunkSet,
    pub(super) sending: Option<(u32, ProcessId)>,
}

impl Server {
    pub(super) fn start(cx: &mut Cx<'_>, disk: &ChunkSet) -> Self {
        cx.set_timer(Timer::Tick, 1..=cx.config().heartbeat);
        let held = Rc::clone(if cx.is_initial_boot() { &cx.config().initial_chunks[cx.me().index()] } else { disk });
        if cx.is_initial_boot() {
            cx.persist(Rc::clone(&held));
        }
        trace!(cx, "start", held.len());
        because(cx, || Decision::cause(text!("chunk-store.why.starts", count = held.len())).on_card());
        Self { held, sending: None }
    }

    pub(super) fn step(&mut self, cx: &mut Cx<'_>, event: Event<ChunkStore>) {
        match event {
            Event::Timer(Timer::Tick) => {
                trace!(cx, "heartbeat");
                self.report(cx);
            }
            Event::Timer(Timer::Sent) => {
                if let Some((chunk, to)) = self.sending.take() {
                    trace!(cx, "send-chunk", chunk + 1, to);
                    because(cx, || Decision::cause(text!("chunk-store.why.sends", chunk = chunk + 1, to)).on_card());
                    cx.send(to, Message::Chunk(chunk));
                }
            }
            Event::Message { message: Message::Repair { chunk, to }, .. } => {
                trace!(cx, "on-repair", chunk + 1, to);
                if self.sending.is_none() && self.held.contains(&chunk) {
                    trace!(cx, "copy", Fact::Time(cx.config().copy_time()));
                    self.sending = Some((chunk, to));
                    because(cx, || Decision::cause(text!("chunk-store.why.copies", chunk = chunk + 1, to)).on_card());
                    cx.set_timer_after(Timer::Sent, cx.config().copy_time());
                }
            }
            Event::Message { from, message: Message::Chunk(chunk) } => {
                trace!(cx, "on-chunk", chunk + 1, from);
                let text = || text!("chunk-store.why.stores", chunk = chunk + 1, from);
                because(cx, || Decision::cause(text()).uses((chunk, cx.me())).on_card());
                Rc::make_mut(&mut self.held).insert(chunk);
                cx.note("chunk-store.stores", &[("chunk", Fact::count(chunk + 1)), ("from", Fact::Process(from))]);
                cx.persist(Rc::clone(&self.held));
                self.report(cx);
            }
            Event::Message { message: Message::Delete(chunks), .. } => {
                trace!(cx, "on-delete", chunks.len());
                because(cx, || Decision::cause(text!("chunk-store.why.deletes", count = chunks.len())).on_card());
                for chunk in chunks {
                    Rc::make_mut(&mut self.held).remove(&chunk);
                }
                cx.persist(Rc::clone(&self.held));
                self.report(cx);
            }
            Event::Message { .. } => {}
        }
    }

    fn report(&self, cx: &mut Cx<'_>) {
        trace!(cx, "report", self.held.len());
        cx.send(MASTER, Message::Report(Rc::clone(&self.held)));
        cx.set_timer_after(Timer::Tick, cx.config().heartbeat);
    }
}
