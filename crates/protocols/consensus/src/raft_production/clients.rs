//! Client requests. Writes go through the log exactly once (§6.3); reads may bypass it with a read index (§6.4) or a
//! lease (§6.4.1).

use super::node::{Node, Role};
use super::properties::MonitorEvent;
use super::storage::Content;
use super::{Config, Cx, Mutant, RaftProduction, Reads, why};
use crate::raft::node::note_redirect;
use crate::raft::why::{redirects, repeats};
use consistory_kernel::{Fact, ProcessId, Request, Response, Time, trace};
use consistory_protocol_api::blocks::kv::Op;
use consistory_protocol_api::blocks::raft::log::Command;
use consistory_protocol_api::blocks::raft::rules::number;
use consistory_protocol_api::decisions::{Decision, because};
use consistory_scene::text;

/// A read that is waiting for a quorum to acknowledge a round of heartbeats.
#[derive(Clone, Copy, Debug, Hash)]
pub(super) struct Read {
    pub(super) client: ProcessId,
    pub(super) serial: u32,
    pub(super) round: u32,
    pub(super) op: Op,
}

impl Node {
    pub(super) fn on_request(&mut self, cx: &mut Cx<'_>, request: &Request<RaftProduction>) {
        let Request { client, serial, op } = *request;
        trace!(cx, "request", client, serial);
        let Some(state) = self.leader_state() else { return self.redirect(cx, client, serial) };
        trace!(cx, "is-read");
        if matches!(op, Op::Read(_)) && cx.config().reads != Reads::Log {
            return self.on_read(cx, Read { client, serial, round: state.round + 1, op });
        }
        trace!(cx, "is-transferring");
        if let Some(transferee) = state.transferee {
            trace!(cx, "redirect-target", transferee);
            let text = || text!("raft-production.sends_on", client, to = transferee);
            because(cx, || Decision::cause(text()).for_request(client, serial));
            let facts = [("client", Fact::Process(client)), ("to", Fact::Process(transferee))];
            cx.note("raft-production.sends_on", &facts);
            return cx.reply(client, serial, Response::Redirect(Some(transferee)));
        }
        trace!(cx, "append-command");
        match self.store.session(client) {
            Some((last, reply)) if *last == serial => {
                because(cx, || repeats(client, serial, op));
                cx.reply(client, serial, Response::Done(reply.clone()));
            }
            Some((last, _)) if *last > serial => {}
            _ if self.is_uncommitted(client, serial) => {}
            _ => self.append_as_leader(cx, Content::Command(Command::Client { client, serial, op })),
        }
    }

    /// Redirects a client to the leader. A non-voter may never hear from a leader, and a candidate may have been
    /// removed without knowing it, so without a known leader these suggest their known voters in round-robin order.
    fn redirect(&mut self, cx: &mut Cx<'_>, client: ProcessId, serial: u32) {
        let voters = self.members().voting();
        let expects_leader = self.leader.is_some() || matches!(self.role, Role::Follower) && voters.contains(cx.me());
        let others = || voters.without(cx.me()).nodes();
        let next = others().find(|id| *id > self.last_redirect).or_else(|| others().next()).filter(|_| !expects_leader);
        if let Some(to) = next {
            self.last_redirect = to;
            cx.note("raft-production.refers", &[("client", Fact::Process(client)), ("to", Fact::Process(to))]);
        } else {
            note_redirect(cx, client, self.leader);
        }
        because(cx, || redirects(cx.me(), self.leader, client, serial));
        trace!(cx, "redirect", next.or(self.leader));
        cx.reply(client, serial, Response::Redirect(next.or(self.leader)));
    }

    fn on_read(&mut self, cx: &mut Cx<'_>, read: Read) {
        let is_leased = self.holds_lease(cx.config(), cx.now());
        let client = read.client;
        let Role::Leader(state) = &mut self.role else { return };
        trace!(cx, "read");
        if state.reads.iter().any(|pending| pending.client == client && pending.serial >= read.serial) {
            return;
        }
        state.reads.retain(|pending| pending.client != client);
        self.events.0.push(MonitorEvent::ReadReceived(client));
        trace!(cx, "has-lease");
        if is_leased {
            trace!(cx, "lease-read");
            because(cx, || why::leased(self, read, cx.now()));
            self.events.0.push(MonitorEvent::LeaseReadServed(client));
            return self.respond_to_read(cx, read, "raft-production.read.leased");
        }
        trace!(cx, "queue-read");
        state.reads.push(read);
        if !cx.has_mutant(Mutant::SkipReadRound) {
            trace!(cx, "read-round", read.round);
            state.round = read.round;
            cx.note("raft-production.read.round", &[("client", Fact::Process(client)), ("round", number(read.round))]);
            self.broadcast(cx);
            let knows_commit = self.has_committed_in_term() || cx.has_mutant(Mutant::ReadBeforeCommit);
            because(cx, || why::defers(self, cx.config(), read, knows_commit));
        }
        self.serve_reads(cx);
    }

    /// Responds to the confirmed reads. The state machine is at the commit index, and so at or past their read index.
    pub(super) fn serve_reads(&mut self, cx: &mut Cx<'_>) {
        let knows_commit = self.has_committed_in_term() || cx.has_mutant(Mutant::ReadBeforeCommit);
        let members = self.members();
        while let Role::Leader(state) = &mut self.role
            && let Some(&read) = state.reads.first()
        {
            trace!(cx, "read-waits", read.client);
            if !knows_commit {
                return;
            }
            let acknowledged = state.nodes_where(&|replica| replica.context.round >= read.round);
            trace!(cx, "read-quorum", acknowledged);
            if !members.is_quorum(acknowledged) && !cx.has_mutant(Mutant::SkipReadRound) {
                return;
            }
            trace!(cx, "index-read", self.commit);
            state.reads.remove(0);
            self.events.0.push(MonitorEvent::IndexReadServed(read.client));
            because(cx, || why::serves(self, read, acknowledged));
            self.respond_to_read(cx, read, "raft-production.read.served");
        }
    }

    fn respond_to_read(&mut self, cx: &mut Cx<'_>, read: Read, note: &'static str) {
        cx.note(note, &[("client", Fact::Process(read.client)), ("index", number(self.commit))]);
        cx.reply(read.client, read.serial, Response::Done(self.store.execute(read.op)));
    }

    /// Returns whether this server may serve reads locally when its clock reads `clock`.
    pub(super) fn holds_lease(&self, config: &Config, clock: Time) -> bool {
        let Some(state) = self.leader_state() else { return false };
        let is_granted = || self.members().is_quorum(state.nodes_where(&|replica| replica.context.until > clock));
        config.reads == Reads::Lease && !state.lease_revoked && self.has_committed_in_term() && is_granted()
    }

    /// Returns whether an uncommitted entry holds a client's request.
    fn is_uncommitted(&self, client: ProcessId, serial: u32) -> bool {
        let mut entries =
            (self.commit + 1..=self.durable.log.last_index()).filter_map(|index| self.durable.log.entry(index));
        entries.any(|entry| matches!(entry.command, Content::Command(command) if command.is_request(client, serial)))
    }
}

/// Returns the expiry of a lease requested now, or 0 without leases. A tenth is reserved for clock drift of up to 5 %
/// either way.
pub(super) fn lease_expiry(cx: &Cx<'_>) -> Time {
    let Config { reads, lease, .. } = *cx.config();
    if reads == Reads::Lease { cx.now() + lease - lease / 10 } else { 0 }
}
