//! Client requests: the primary serves them, and other nodes redirect to it.

use super::node::{Node, Role, primary_fact};
use super::{Cx, Mutant, PrimaryBackup, why};
use consistory_kernel::{Fact, ProcessId, Request, Response, trace};
use consistory_protocol_api::blocks::kv::{Key, Op, Reply};
use consistory_protocol_api::blocks::raft::log::Command;
use consistory_protocol_api::decisions::{Decision, because};
use consistory_scene::text;

impl Node {
    pub(super) fn on_request(&mut self, cx: &mut Cx<'_>, request: &Request<PrimaryBackup>) {
        let Request { client, serial, op } = *request;
        match op {
            Op::Read(key) => self.on_read(cx, client, serial, key),
            Op::Write(..) | Op::CompareAndSet(..) | Op::Append(..) => self.on_write(cx, client, serial, op),
        }
    }

    /// Serves a read from the store, without a log entry. The primary must know that its store has every write
    /// acknowledged in this or an earlier epoch, and that no later primary exists.
    fn on_read(&mut self, cx: &mut Cx<'_>, client: ProcessId, serial: u32, key: Key) {
        trace!(cx, "read", client);
        if cx.config().reads_anywhere {
            trace!(cx, "read-anywhere");
            self.answer_read(cx, client, serial, key);
            return;
        }
        trace!(cx, "read-role");
        let Role::Primary { since, .. } = self.role else {
            trace!(cx, "redirect-read", self.primary);
            self.redirect(cx, client, serial);
            return;
        };
        trace!(cx, "read-no-op", self.acknowledged, since);
        if self.acknowledged < since {
            trace!(cx, "read-early");
            because(cx, || why::ships(cx, self, since, "primary-backup.why.reads.early").for_request(client, serial));
            let facts = [("client", Fact::Process(client)), ("index", Fact::count(since))];
            cx.note("primary-backup.read.early", &facts);
            cx.reply(client, serial, Response::Redirect(None));
            return;
        }
        trace!(cx, "read-lease", Fact::Time(self.clock), self.lease_end(cx));
        if !self.has_lease(cx) && !cx.has_mutant(Mutant::IgnoreLease) {
            trace!(cx, "read-expired");
            because(cx, || why::lacks_lease(cx, self, "primary-backup.why.no_lease.read").for_request(client, serial));
            cx.note("primary-backup.read.no_lease", &[("client", Fact::Process(client))]);
            cx.reply(client, serial, Response::Redirect(None));
            return;
        }
        trace!(cx, "serve-read");
        self.answer_read(cx, client, serial, key);
    }

    fn answer_read(&mut self, cx: &mut Cx<'_>, client: ProcessId, serial: u32, key: Key) {
        let value = self.store.values().find(|(held, _)| *held == key).map(|(_, value)| value.clone());
        self.reads = self.reads.wrapping_add(1);
        because(cx, || why::reads(cx, self, key).for_request(client, serial));
        let facts = [("client", Fact::Process(client)), ("key", key.fact()), ("index", Fact::count(self.applied))];
        cx.note(if self.is_primary() { "primary-backup.read" } else { "primary-backup.read.backup" }, &facts);
        cx.reply(client, serial, Response::Done(Reply::Read(value)));
    }

    /// Appends a write to the primary's log. The client gets its reply once enough backups have stored it.
    fn on_write(&mut self, cx: &mut Cx<'_>, client: ProcessId, serial: u32, op: Op) {
        trace!(cx, "write", client, serial);
        if !self.is_primary() {
            trace!(cx, "redirect-write", self.primary);
            self.redirect(cx, client, serial);
            return;
        }
        trace!(cx, "is-retry");
        // Ignore a retry of a pending write. Search the log, because a new primary may have applied unacknowledged
        // entries.
        let log = &self.durable.log;
        if let Some(index) =
            (self.acknowledged + 1..=log.last_index()).find(|index| log.holds_request(*index, client, serial))
        {
            trace!(cx, "retry");
            because(cx, || why::ships(cx, self, index, "primary-backup.why.retry.pending"));
            return;
        }
        // A retry of a completed write gets the cached reply.
        if let Some((last, reply)) = self.store.session(client)
            && serial <= *last
        {
            trace!(cx, "retry");
            if serial == *last {
                because(cx, || Decision::cause(text!("primary-backup.why.retry.done")).for_request(client, serial));
                cx.reply(client, serial, Response::Done(reply.clone()));
            }
            return;
        }
        trace!(cx, "write-lease", cx.config().acks_needed(cx.node_count()), self.lease_end(cx));
        // An asynchronous primary acknowledges without contacting any backup, so it needs a lease.
        if cx.config().acks_needed(cx.node_count()) == 0 && !self.has_lease(cx) {
            trace!(cx, "write-expired");
            because(cx, || why::lacks_lease(cx, self, "primary-backup.why.no_lease.write").for_request(client, serial));
            cx.note("primary-backup.write.no_lease", &[("client", Fact::Process(client))]);
            cx.reply(client, serial, Response::Redirect(None));
            return;
        }
        trace!(cx, "accept-write");
        self.append(cx, Command::Client { client, serial, op });
    }

    /// Redirects the client to the primary, if this node knows it.
    fn redirect(&self, cx: &mut Cx<'_>, client: ProcessId, serial: u32) {
        because(cx, || why::redirects(self).for_request(client, serial));
        cx.note("primary-backup.redirected", &[("client", Fact::Process(client)), primary_fact(self.primary)]);
        cx.reply(client, serial, Response::Redirect(self.primary));
    }
}
