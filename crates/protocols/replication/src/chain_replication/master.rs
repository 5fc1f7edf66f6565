//! The master (§3). It never removes the last server that has the history.

use super::node::{Chain, Disk, Message, Timer, Write};
use super::{ChainReplication, Cx, Mutant, server, why};
use consistory_kernel::{Event, Fact, MarkKind, ProcessId, Request, Response, trace};
use consistory_protocol_api::blocks::control_nodes::MissedHeartbeats;
use consistory_protocol_api::decisions::{Decision, because};
use consistory_scene::text;

#[derive(Clone, Debug, Hash)]
pub(super) struct Master {
    pub(super) chain: Chain,
    incarnations: Vec<u32>,
    silence: MissedHeartbeats,
}

impl Master {
    pub(super) fn start(cx: &mut Cx<'_>, disk: &Disk) -> Self {
        trace!(cx, "master-start");
        cx.set_timer_after(Timer::Tick, cx.config().heartbeat);
        Self {
            chain: disk.chain.clone().unwrap_or_else(|| Chain::first(cx.node_count())),
            incarnations: vec![0; cx.node_count().into()],
            silence: MissedHeartbeats::new(cx.node_count()),
        }
    }

    pub(super) fn step(&mut self, cx: &mut Cx<'_>, event: &Event<ChainReplication>) {
        match *event {
            Event::Client(Request { client, serial, op }) => {
                trace!(cx, "master-request", client);
                because(cx, || why::redirects(op, server::server_for(&self.chain, op)).for_request(client, serial));
                cx.reply(client, serial, Response::Redirect(server::server_for(&self.chain, op)));
            }
            Event::Timer(_) => {
                cx.set_timer_after(Timer::Tick, cx.config().heartbeat);
                trace!(cx, "check");
                self.silence.tick();
                for link in self.chain.links.clone() {
                    if self.silence.is_dead(link) {
                        trace!(cx, "dead", link);
                        self.remove(cx, link);
                    }
                }
            }
            Event::Message { from, message: Message::Beat { life, epoch, since } } => {
                trace!(cx, "on-heartbeat", from);
                self.silence.reset(from);
                self.incarnations[from.index()] = life;
                let is_new = self.chain.is_growing && self.chain.links.last() == Some(&from);
                if since == 0 && !is_new {
                    trace!(cx, "disk-lost");
                    self.remove(cx, from);
                }
                trace!(cx, "has-history");
                if is_new && since == self.chain.epoch {
                    trace!(cx, "promote");
                    because(cx, || {
                        Decision::milestone(text!("chain-replication.why.promotes", server = from)).on_card()
                    });
                    self.chain.is_growing = false;
                    self.announce(cx, "chain-replication.promotes", from);
                    return;
                }
                trace!(cx, "is-outside");
                if !self.chain.is_growing && !self.chain.links.contains(&from) {
                    trace!(cx, "add");
                    because(cx, || Decision::step(text!("chain-replication.why.adds", server = from)).on_card());
                    self.chain.links.push(from);
                    self.chain.is_growing = !cx.has_mutant(Mutant::NoHistory);
                    self.announce(cx, "chain-replication.adds", from);
                    return;
                }
                trace!(cx, "is-outdated", epoch, self.chain.epoch);
                if epoch < self.chain.epoch {
                    trace!(cx, "send-chain");
                    cx.send(from, Message::Links { life, chain: self.chain.clone() });
                }
            }
            Event::Message { .. } => {}
        }
    }

    fn remove(&mut self, cx: &mut Cx<'_>, server: ProcessId) {
        trace!(cx, "remove", server);
        let Chain { links, is_growing, .. } = &mut self.chain;
        let is_new = *is_growing && links.last() == Some(&server);
        if !links.contains(&server) {
            return;
        }
        if !is_new && links.len() - usize::from(*is_growing) == 1 {
            because(cx, || Decision::step(text!("chain-replication.why.keeps", server)).on_card());
            return;
        }
        trace!(cx, "unlink");
        links.retain(|id| *id != server);
        *is_growing &= !is_new;
        because(cx, || why::removes(&self.chain, server, self.silence.is_dead(server)));
        self.announce(cx, "chain-replication.removes", server);
    }

    fn announce(&mut self, cx: &mut Cx<'_>, what: &'static str, server: ProcessId) {
        self.chain.epoch += 1;
        trace!(cx, "announce", self.chain.epoch);
        cx.persist(Write::Links(self.chain.clone()));
        cx.report_epoch(self.chain.epoch.into());
        cx.mark(MarkKind::Milestone, what, &[("server", Fact::Process(server))]);
        for link in &self.chain.links {
            cx.send(*link, Message::Links { life: self.incarnations[link.index()], chain: self.chain.clone() });
        }
    }
}
