//! A chunkserver: reports its chunks to the master, and copies one chunk at a time.

use super::ChunkStore;
use super::node::{ChunkSet, Message, Timer};
use crate::blocks::control_nodes::MASTER;
use consistory_kernel::{Cx, Event, Fact, ProcessId};
use std::rc::Rc;

#[derive(Clone, Debug, Hash)]
pub(super) struct Server {
    pub(super) held: ChunkSet,
    pub(super) sending: Option<(u32, ProcessId)>,
}

impl Server {
    pub(super) fn start(cx: &mut Cx<'_, ChunkStore>, disk: &ChunkSet) -> Self {
        cx.set_timer(Timer::Tick, 1..=cx.config().heartbeat);
        let held = Rc::clone(if cx.is_initial_boot() { &cx.config().initial_chunks[cx.me().index()] } else { disk });
        if cx.is_initial_boot() {
            cx.persist(Rc::clone(&held));
        }
        Self { held, sending: None }
    }

    pub(super) fn step(&mut self, cx: &mut Cx<'_, ChunkStore>, event: Event<ChunkStore>) {
        match event {
            Event::Timer(Timer::Tick) => self.report(cx),
            Event::Timer(Timer::Sent) => {
                if let Some((chunk, to)) = self.sending.take() {
                    cx.send(to, Message::Chunk(chunk));
                }
            }
            Event::Message { message: Message::Repair { chunk, to }, .. }
                if self.sending.is_none() && self.held.contains(&chunk) =>
            {
                self.sending = Some((chunk, to));
                cx.set_timer_after(Timer::Sent, cx.config().copy_time());
            }
            Event::Message { from, message: Message::Chunk(chunk) } => {
                Rc::make_mut(&mut self.held).insert(chunk);
                cx.note("chunk-store.stores", &[("chunk", Fact::count(chunk + 1)), ("from", Fact::Process(from))]);
                cx.persist(Rc::clone(&self.held));
                self.report(cx);
            }
            Event::Message { message: Message::Delete(chunks), .. } => {
                for chunk in chunks {
                    Rc::make_mut(&mut self.held).remove(&chunk);
                }
                cx.persist(Rc::clone(&self.held));
                self.report(cx);
            }
            Event::Message { .. } => {}
        }
    }

    fn report(&self, cx: &mut Cx<'_, ChunkStore>) {
        cx.send(MASTER, Message::Report(Rc::clone(&self.held)));
        cx.set_timer_after(Timer::Tick, cx.config().heartbeat);
    }
}
