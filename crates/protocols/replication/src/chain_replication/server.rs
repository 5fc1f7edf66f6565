//! A chain server (§3). The paper assumes reliable FIFO links; here updates are numbered and retransmitted.

use super::node::{Chain, Disk, History, Message, ServerEvent, Timer, Update, Write};
use super::service::Job;
use super::{ChainReplication, Cx, Mutant, why};
use consistory_kernel::{Event, Fact, Map, MarkKind, ProcessId, Request, Response, trace};
use consistory_protocol_api::blocks::control_nodes::MASTER;
use consistory_protocol_api::blocks::kv;
use consistory_protocol_api::blocks::numbers::saturating_u32;
use consistory_protocol_api::decisions::{Decision, because};
use consistory_scene::text;
use std::collections::VecDeque;

/// Returns the server that handles an operation: the tail for a read, otherwise the head.
pub(super) fn server_for(chain: &Chain, op: kv::Op) -> Option<ProcessId> {
    if let kv::Op::Read(_) = op { chain.links.last() } else { chain.links.first() }.copied()
}

#[derive(Clone, Debug, Default, Hash)]
pub(super) struct Server {
    pub(super) disk: Disk,
    pub(super) chain: Chain,
    pub(super) store: kv::Store,
    life: u32,
    /// The number of updates that the tail is known to have. The rest of the history is the paper's `Sent`.
    pub(super) acked: u32,
    /// The number of ticks for which `acked` has not advanced although updates or a state transfer are outstanding.
    stalled_ticks: u32,
    /// Updates that arrived out of order, by index.
    out_of_order: Map<u32, Update>,
    /// The job in service, and those that wait for it.
    pub(super) queue: VecDeque<Job>,
}

impl Server {
    pub(super) fn start(cx: &mut Cx<'_>, disk: &Disk) -> Self {
        let mut server = Self { disk: disk.clone(), ..Self::default() };
        if cx.is_initial_boot() {
            server.chain = Chain::first(cx.node_count());
            cx.report_epoch(1);
            cx.apply_and_persist(&mut server.disk, Write::Replace(1, History::default()));
        } else {
            server.life = 1 + saturating_u32(cx.random_index(1 << 30));
        }
        trace!(cx, "start", server.length());
        because(cx, || why::role(cx, &server));
        server.replay();
        cx.set_timer(Timer::Tick, 1..=cx.config().heartbeat);
        server
    }

    fn replay(&mut self) {
        self.store = kv::Store::default();
        for (update, _) in self.disk.history.iter() {
            self.store.apply(update.client, update.serial, update.op);
        }
    }

    pub(super) fn length(&self) -> u32 {
        saturating_u32(self.disk.history.len())
    }

    /// Returns whether this server is in the chain and has its history.
    pub(super) fn is_linked(&self, me: ProcessId) -> bool {
        self.chain.links.contains(&me)
            && (!self.chain.is_growing || self.chain.links.last() != Some(&me) || self.disk.since == self.chain.epoch)
    }

    pub(super) fn step(&mut self, cx: &mut Cx<'_>, event: Event<ChainReplication>, events: &mut Vec<ServerEvent>) {
        let before = self.acked;
        match event {
            Event::Client(Request { client, serial, op }) => {
                self.receive(cx, Job::Request(Update { client, serial, op }), events);
            }
            Event::Message { from, message } => self.receive(cx, Job::Message(from, message), events),
            Event::Timer(Timer::Served) => self.on_served(cx, events),
            Event::Timer(Timer::Tick) => {
                trace!(cx, "heartbeat");
                self.send_heartbeat(cx);
                self.stalled_ticks =
                    if self.acked < self.length() || self.chain.is_growing { self.stalled_ticks + 1 } else { 0 };
                trace!(cx, "is-stalled", self.stalled_ticks, self.chain.links.len());
                if self.stalled_ticks > saturating_u32(self.chain.links.len()) {
                    trace!(cx, "stalled");
                    if let Some(next) = self.resend_target(cx.me()) {
                        because(cx, || why::stalls(self, next));
                    }
                    self.retransmit(cx);
                }
            }
        }
        if self.chain.tail() == Some(cx.me()) && self.acked < self.length() {
            trace!(cx, "commit", self.length() - self.acked);
            cx.mark(MarkKind::Commit, "chain-replication.commits", &[("index", Fact::count(self.length()))]);
            self.reply_after(cx, self.acked, events);
            self.acked = self.length();
        }
        if self.acked > before {
            self.stalled_ticks = 0;
            if let Some(previous) = self.chain.neighbour(cx.me(), -1) {
                trace!(cx, "send-ack", self.acked, previous);
                cx.send(previous, Message::Ack { epoch: self.chain.epoch, length: self.acked });
            }
        }
    }

    pub(super) fn handle(&mut self, cx: &mut Cx<'_>, job: Job, events: &mut Vec<ServerEvent>) {
        match job {
            Job::Request(request) => self.on_request(cx, request, events),
            Job::Message(from, message) => self.on_message(cx, from, message),
        }
    }

    fn send_heartbeat(&self, cx: &mut Cx<'_>) {
        cx.set_timer_after(Timer::Tick, cx.config().heartbeat);
        cx.send(MASTER, Message::Beat { life: self.life, epoch: self.chain.epoch, since: self.disk.since });
    }

    fn on_request(&mut self, cx: &mut Cx<'_>, request: Update, events: &mut Vec<ServerEvent>) {
        let Update { client, serial, op } = request;
        let is_read = matches!(op, kv::Op::Read(_));
        let server = server_for(&self.chain, op);
        let redirect = |cx: &mut Cx<'_>| {
            let other = server.filter(|id| *id != cx.me());
            because(cx, || why::redirects(op, other).for_request(client, serial));
            cx.reply(client, serial, Response::Redirect(other));
        };
        if is_read {
            trace!(cx, "read", client);
            trace!(cx, "is-tail", cx.me(), self.chain.tail());
            if self.chain.tail() == Some(cx.me()) || cx.has_mutant(Mutant::ReadAnywhere) && self.is_linked(cx.me()) {
                trace!(cx, "serve-read");
                because(cx, || why::reads(cx, self, op).for_request(client, serial));
                events.push(ServerEvent::Replied { is_read });
                cx.reply(client, serial, Response::Done(self.store.execute(op)));
            } else {
                trace!(cx, "redirect-read");
                redirect(cx);
            }
            return;
        }
        trace!(cx, "write", client);
        trace!(cx, "is-head", cx.me(), server);
        if server == Some(cx.me()) {
            trace!(cx, "accept-write", self.length() + 1);
            // A retry also travels down the chain. It changes nothing, and the tail replies to it.
            self.append(cx, request);
            self.forward(cx, self.length() - 1);
            if cx.has_mutant(Mutant::HeadReplies) {
                self.reply_after(cx, self.length() - 1, events);
            }
        } else {
            trace!(cx, "redirect-write");
            redirect(cx);
        }
    }

    fn on_message(&mut self, cx: &mut Cx<'_>, from: ProcessId, message: Message) {
        let own = self.chain.epoch;
        let length = self.length();
        match message {
            Message::Links { life, chain }
                if life == self.life && chain.epoch > own
                    || (chain.epoch != own && cx.has_mutant(Mutant::AcceptOldChain)) =>
            {
                trace!(cx, "new-chain", chain.epoch, own);
                let former = self.chain.neighbour(cx.me(), 1);
                self.chain = chain;
                self.out_of_order.clear();
                because(cx, || why::role(cx, self));
                if let Some(next) = self.resend_target(cx.me()).filter(|next| former != Some(*next)) {
                    because(cx, || why::resends(self, next));
                }
                self.retransmit(cx);
            }
            Message::Transfer { epoch, history } if epoch == own && !self.is_linked(cx.me()) => {
                trace!(cx, "history", history.len());
                cx.apply_and_persist(&mut self.disk, Write::Replace(epoch, history));
                because(cx, || {
                    Decision::cause(text!("chain-replication.why.receives", from, count = self.length())).on_card()
                });
                self.acked = 0;
                self.replay();
                self.send_heartbeat(cx);
            }
            Message::Updates { epoch, after, updates } if epoch == own && self.is_linked(cx.me()) => {
                trace!(cx, "updates", from);
                let after = if cx.has_mutant(Mutant::SkipGaps) { after.min(length) } else { after };
                for (index, update) in (after..).zip(updates).filter(|(index, _)| *index >= length) {
                    self.out_of_order.insert(index, update);
                }
                while let Some(next) = self.out_of_order.remove(&self.length()) {
                    self.append(cx, next);
                    trace!(cx, "append", self.length());
                }
                trace!(cx, "pass-on");
                self.forward(cx, length);
                if after < self.acked {
                    cx.send(from, Message::Ack { epoch, length: self.acked });
                }
            }
            Message::Ack { epoch, length: acked } if epoch == own => {
                trace!(cx, "ack", acked);
                self.acked = self.acked.max(acked.min(length));
                trace!(cx, "trim-sent");
            }
            _ => trace!(cx, "outdated"),
        }
    }

    fn append(&mut self, cx: &mut Cx<'_>, update: Update) {
        cx.apply_and_persist(&mut self.disk, Write::Append(update));
        because(cx, || why::appends(cx, self, update));
        self.store.apply(update.client, update.serial, update.op);
    }

    fn forward(&self, cx: &mut Cx<'_>, after: u32) {
        trace!(cx, "forward", self.length().saturating_sub(after));
        let Some(next) = self.chain.neighbour(cx.me(), 1).filter(|_| after < self.length()) else { return };
        trace!(cx, "send-updates", next);
        let updates = self.disk.history.iter_from(after as usize).map(|(update, _)| *update).collect();
        cx.send(next, Message::Updates { epoch: self.chain.epoch, after, updates });
    }

    /// Returns the successor, if a retransmission would send it unacknowledged updates.
    fn resend_target(&self, me: ProcessId) -> Option<ProcessId> {
        let next = self.chain.neighbour(me, 1).filter(|_| self.acked < self.length())?;
        (!self.chain.is_growing || self.chain.links.last() != Some(&next)).then_some(next)
    }

    /// Retransmits to the successor, which may be new or may have missed a message.
    fn retransmit(&mut self, cx: &mut Cx<'_>) {
        self.stalled_ticks = 0;
        trace!(cx, "resend");
        match self.chain.links[..] {
            [.., me, new] if me == cx.me() && self.chain.is_growing => {
                trace!(cx, "transfer", new);
                cx.send(new, Message::Transfer { epoch: self.chain.epoch, history: self.disk.history.clone() });
            }
            _ => {
                trace!(cx, "resend-sent");
                self.forward(cx, self.acked);
            }
        }
    }

    fn reply_after(&self, cx: &mut Cx<'_>, after: u32, events: &mut Vec<ServerEvent>) {
        events.push(ServerEvent::Replied { is_read: false });
        for (update @ Update { client, serial, .. }, _) in self.disk.history.iter_from(after as usize) {
            if let Some((_, reply)) = self.store.session(*client).filter(|(last, _)| last == serial) {
                because(cx, || why::replies(cx, self, update));
                cx.reply(*client, *serial, Response::Done(reply.clone()));
                if matches!(reply, kv::Reply::Written | kv::Reply::Appended | kv::Reply::Swapped(true)) {
                    events.push(ServerEvent::Acknowledged { client: *client, serial: *serial });
                }
            }
        }
    }
}
