//! Client requests: the leader serves them, and other nodes redirect the client.

use super::log::Command;
use super::node::{MonitorEvent, Node, leader_fact};
use super::{Cx, MultiPaxos, why};
use consistory_kernel::{Fact, ProcessId, Request, Response, trace};
use consistory_protocol_api::blocks::applied_log::ReceivedRequest;
use consistory_protocol_api::blocks::kv::{Key, Op, Reply};
use consistory_protocol_api::decisions::because;

impl Node {
    pub(super) fn on_request(&mut self, cx: &mut Cx<'_>, request: &Request<MultiPaxos>) {
        let Request { client, serial, op } = *request;
        self.happened.push(MonitorEvent::Asked(ReceivedRequest { client, serial, op }));
        trace!(cx, "request", client, serial);
        let Some(state) = self.leader_state() else {
            trace!(cx, "redirect", self.leader);
            because(cx, || why::redirects(client, self.leader).for_request(client, serial));
            cx.note("multi-paxos.redirected", &[("client", Fact::Process(client)), leader_fact(self.leader)]);
            cx.reply(client, serial, Response::Redirect(self.leader));
            return;
        };
        trace!(cx, "check-retry");
        // An applied operation is answered from the session; one in progress is answered when it is applied.
        if let Some((last, reply)) = self.store.session(client)
            && serial <= *last
        {
            trace!(cx, "retry");
            if serial == *last {
                because(cx, || why::repeats(client, serial, op));
                cx.reply(client, serial, Response::Done(reply.clone()));
            }
            return;
        }
        let is_queued = state.queue.iter().any(|command| command.is_request(client, serial));
        let mut open = self.applied + 1..=self.log.last();
        if is_queued || open.any(|slot| self.log.holds_request(slot, client, serial)) {
            trace!(cx, "retry");
            return;
        }
        trace!(cx, "is-read");
        match op {
            Op::Read(key) if self.may_read(cx) => self.serve_read(cx, client, serial, key),
            Op::Read(_) | Op::Write(..) | Op::CompareAndSet(..) | Op::Append(..) => {
                trace!(cx, "queue");
                if matches!(op, Op::Read(_)) && cx.config().lease > 0 {
                    because(cx, || why::logs_read(cx, self).for_request(client, serial));
                }
                self.propose(cx, Command::Client { client, serial, op });
            }
        }
    }

    /// Returns whether the store reflects every acknowledged write: the lease rules out another leader, and everything
    /// that earlier leaders may have chosen is applied.
    fn may_read(&self, cx: &Cx<'_>) -> bool {
        trace!(cx, "may-read");
        trace!(cx, "has-lease", self.has_lease(cx));
        let Some(state) = self.leader_state().filter(|_| self.has_lease(cx)) else { return false };
        trace!(cx, "has-recovered", self.applied, state.recovered);
        self.applied >= state.recovered
    }

    /// Serves a read under the lease, without using a slot.
    fn serve_read(&mut self, cx: &mut Cx<'_>, client: ProcessId, serial: u32, key: Key) {
        let value = self.store.values().find(|(stored, _)| *stored == key).map(|(_, value)| value.clone());
        trace!(cx, "local-read");
        because(cx, || why::reads(cx, self, key).for_request(client, serial));
        self.happened.push(MonitorEvent::Read);
        let facts = [("client", Fact::Process(client)), ("key", key.fact()), ("slot", Fact::count(self.applied))];
        cx.note("multi-paxos.reads", &facts);
        cx.reply(client, serial, Response::Done(Reply::Read(value)));
    }
}
