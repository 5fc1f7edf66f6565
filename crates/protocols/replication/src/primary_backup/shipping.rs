//! Log shipping: the primary sends new entries, backups store them, and an entry is acknowledged once enough backups
//! have.

use super::attempts::Attempt;
use super::log::{Epoch, LogEntry, Position};
use super::message::{Message, Replicate, ReplicationOutcome};
use super::node::{LogWrite, Node, Role};
use super::{Cx, Mutant, Timer, why};
use consistory_kernel::{Fact, MarkKind, ProcessId, Response, Time, trace};
use consistory_protocol_api::blocks::kv::Op;
use consistory_protocol_api::blocks::raft::log::Command;
use consistory_protocol_api::decisions::{Decision, because};
use consistory_scene::text;
use core::cmp::Reverse;

/// The maximum number of entries in one message.
pub(super) const BATCH_MAX: u32 = 64;

impl Node {
    /// Appends a command at the primary and ships it at once.
    pub(super) fn append(&mut self, cx: &mut Cx<'_>, command: Command) {
        let entry = LogEntry { epoch: self.durable.epoch, command };
        self.write_log(cx, LogWrite::Append(entry));
        trace!(cx, "append", self.durable.log.last_index());
        note_append(cx, entry, self.durable.log.last_index());
        because(cx, || why::appends(cx, self, command));
        self.maybe_acknowledge(cx);
        self.ship(cx);
    }

    /// Sends every backup its missing entries, or an empty heartbeat, and so renews the lease.
    pub(super) fn on_heartbeat(&mut self, cx: &mut Cx<'_>) {
        trace!(cx, "heartbeat");
        trace!(cx, "ship");
        self.ship(cx);
        cx.set_timer_after(Timer::Heartbeat, cx.config().heartbeat);
    }

    /// Sends every backup the entries that it has not been sent.
    pub(super) fn ship(&mut self, cx: &mut Cx<'_>) {
        for peer in cx.peers() {
            self.ship_to(cx, peer);
        }
    }

    fn ship_to(&mut self, cx: &mut Cx<'_>, peer: ProcessId) {
        let Role::Primary { peers, .. } = &mut self.role else { return };
        let progress = &mut peers[peer.index()];
        let log = &self.durable.log;
        let previous = log.position(progress.next.saturating_sub(1));
        let entries = log.entries_from(progress.next, BATCH_MAX);
        progress.next += u32::try_from(entries.len()).unwrap_or(0);
        let shipped = Replicate {
            epoch: self.durable.epoch,
            previous,
            entries,
            acknowledged: self.acknowledged,
            stamp: cx.now(),
            lease: cx.config().lease_length(),
            attempt: progress.attempts.begin(),
        };
        cx.send(peer, Message::Replicate(shipped));
    }

    /// Handles `Replicate`: follows the primary, grants the lease, stores and applies the entries, and responds.
    pub(super) fn on_replicate(&mut self, cx: &mut Cx<'_>, from: ProcessId, shipped: &Replicate) {
        let mine = self.durable.epoch;
        trace!(cx, "on-replicate", from);
        trace!(cx, "is-stale", shipped.epoch.round, shipped.epoch.node, mine.round, mine.node);
        if self.refuses(cx, shipped.epoch) {
            trace!(cx, "refuse-entries");
            self.refuse(cx, "primary-backup.replicate.refused", "primary", from, shipped.epoch);
            let outcome = ReplicationOutcome::Refused;
            return cx.send(from, Message::Stored { epoch: mine, outcome, granted: 0, attempt: shipped.attempt });
        }
        trace!(cx, "follow");
        // Record that the epoch has a primary, so that this is known after a restart.
        if shipped.epoch > mine || shipped.epoch == mine && !self.durable.in_office {
            self.set_epoch(cx, shipped.epoch, true);
        }
        if self.primary != Some(from) {
            because(cx, || {
                Decision::cause(text!("primary-backup.why.follows", from, epoch = shipped.epoch.round)).on_card()
            });
        }
        self.become_backup(cx, from);
        self.primary = Some(from);
        // A stale primary never gets a lease, even if the backup accepts its entries.
        let granted = if shipped.epoch < self.durable.epoch { 0 } else { self.grant_lease(cx, shipped) };
        let outcome = self.store_shipped(cx, from, shipped);
        cx.send(from, Message::Stored { epoch: shipped.epoch, outcome, granted, attempt: shipped.attempt });
    }

    /// Notes that this node rejects the stale epoch of `from`, which the note calls `role`.
    pub(super) fn refuse(&self, cx: &mut Cx<'_>, key: &'static str, role: &'static str, from: ProcessId, stale: Epoch) {
        let mine = self.durable.epoch;
        because(cx, || Decision::cause(why::with_epoch(text!("primary-backup.why.refuses", from), mine)));
        let (current, owner) = (("current", Fact::count(mine.round)), ("owner", Fact::Process(mine.node)));
        cx.note(key, &[(role, Fact::Process(from)), ("epoch", Fact::count(stale.round)), current, owner]);
    }

    /// Returns whether this node rejects a primary's epoch as stale. Without fencing, a backup accepts entries from any
    /// primary.
    fn refuses(&self, cx: &Cx<'_>, epoch: Epoch) -> bool {
        if epoch >= self.durable.epoch {
            return false;
        }
        match self.role {
            Role::Backup => cx.config().fencing && !cx.has_mutant(Mutant::AcceptOldEpoch),
            Role::Candidate { .. } | Role::Primary { .. } => true,
        }
    }

    /// Stores the shipped entries if this log has the preceding entry, and returns how far the logs match.
    fn store_shipped(&mut self, cx: &mut Cx<'_>, from: ProcessId, shipped: &Replicate) -> ReplicationOutcome {
        let Replicate { previous, entries, acknowledged, .. } = shipped;
        let found = self.durable.log.epoch(previous.index);
        let Epoch { round, node } = previous.epoch;
        trace!(cx, "check-previous", found.map(|it| it.round), found.map(|it| it.node), round, node);
        // Even the mutant cannot append entries that would leave a gap.
        let is_taken = found == Some(previous.epoch) || found.is_some() && cx.has_mutant(Mutant::NoConsistencyCheck);
        if !is_taken {
            trace!(cx, "mismatch");
            return self.mismatch(cx, from, *previous);
        }
        trace!(cx, "store", entries.len());
        self.append_entries(cx, from, previous.index, entries);
        let last = previous.index + u32::try_from(entries.len()).unwrap_or(0);
        if let Some(entry) = entries.last() {
            let (index, epoch) = (("index", Fact::count(last)), ("epoch", Fact::count(entry.epoch.round)));
            cx.note("primary-backup.stored", &[index, epoch, ("primary", Fact::Process(from))]);
        }
        let known = (*acknowledged).min(last).min(self.durable.log.last_index());
        self.acknowledged = self.acknowledged.max(known);
        self.apply_received();
        ReplicationOutcome::Stored { last }
    }

    /// Builds the response to entries that do not fit this log, which tells the primary how far to back up.
    fn mismatch(&self, cx: &mut Cx<'_>, from: ProcessId, previous: Position) -> ReplicationOutcome {
        let log = &self.durable.log;
        let found = log.epoch(previous.index);
        let primary = ("primary", Fact::Process(from));
        let (index, epoch) = (("index", Fact::count(previous.index)), ("epoch", Fact::count(previous.epoch.round)));
        let first = if let Some(other) = found {
            let facts = [primary, index, epoch, ("found", Fact::count(other.round))];
            cx.note("primary-backup.mismatch.conflict", &facts);
            log.first_of_epoch_at(previous.index)
        } else {
            let facts = [primary, index, epoch, ("last", Fact::count(log.last_index()))];
            cx.note("primary-backup.mismatch.short", &facts);
            log.last_index() + 1
        };
        ReplicationOutcome::Mismatch { previous: previous.index, conflict: found, first }
    }

    /// Handles a backup's response: records its progress, or backs up and retransmits.
    pub(super) fn on_stored(
        &mut self,
        cx: &mut Cx<'_>,
        (from, attempt): (ProcessId, Attempt),
        epoch: Epoch,
        outcome: ReplicationOutcome,
        granted: Time,
    ) {
        if outcome == ReplicationOutcome::Refused {
            self.on_refused(cx, from, epoch);
            return;
        }
        trace!(cx, "on-response", from);
        let Role::Primary { peers, .. } = &mut self.role else { return };
        if epoch != self.durable.epoch && !cx.has_mutant(Mutant::CountOldResponses) {
            return;
        }
        let log = &self.durable.log;
        let progress = &mut peers[from.index()];
        progress.granted = progress.granted.max(granted);
        trace!(cx, "is-stored");
        match outcome {
            ReplicationOutcome::Stored { last } => {
                trace!(cx, "on-stored", from, last);
                progress.stored = progress.stored.max(last);
                progress.next = progress.next.max(last + 1);
                let is_behind = progress.next <= log.last_index();
                self.maybe_acknowledge(cx);
                if is_behind {
                    self.ship_to(cx, from);
                }
            }
            ReplicationOutcome::Mismatch { .. } if !progress.attempts.is_first(attempt) => {}
            ReplicationOutcome::Mismatch { previous, conflict, first } => {
                let known = conflict.and_then(|epoch| log.last_of_epoch(epoch, previous));
                let next = known.map_or(first, |last| last + 1).clamp(1, previous.max(1));
                progress.next = progress.next.min(next);
                // This overrides an earlier response, because without fencing a log can shrink.
                progress.stored = progress.stored.min(progress.next - 1);
                trace!(cx, "on-mismatch", from, progress.next);
                let facts = [("backup", Fact::Process(from)), ("next", Fact::count(progress.next))];
                cx.note("primary-backup.backed_up", &facts);
                self.ship_to(cx, from);
            }
            ReplicationOutcome::Refused => {}
        }
    }

    /// Acknowledges the entries that enough backups have stored. An entry from an earlier epoch counts only once it is
    /// followed by one from the current epoch; alone, it could still lose to a log that ends in an intermediate epoch.
    pub(super) fn maybe_acknowledge(&mut self, cx: &mut Cx<'_>) {
        let Role::Primary { peers, .. } = &self.role else { return };
        let log = &self.durable.log;
        let needed = if cx.has_mutant(Mutant::AcknowledgeEarly) { 0 } else { cx.config().acks_needed(cx.node_count()) };
        let highest = match needed.checked_sub(1) {
            None => log.last_index(),
            Some(rank) => nth_largest(peers.iter().map(|progress| progress.stored), rank),
        };
        trace!(cx, "acknowledge", needed);
        trace!(cx, "is-acknowledged", highest, self.acknowledged);
        let Some(entry_epoch) = log.epoch(highest).filter(|_| highest > self.acknowledged) else { return };
        let (index, epoch) = (("index", Fact::count(highest)), ("epoch", Fact::count(entry_epoch.round)));
        if entry_epoch != self.durable.epoch {
            let current = ("current", Fact::count(self.durable.epoch.round));
            cx.note("primary-backup.acknowledge.old_epoch", &[index, epoch, current]);
            return;
        }
        cx.mark(MarkKind::Commit, "primary-backup.acknowledged", &[index, epoch, ("backups", Fact::count(needed))]);
        trace!(cx, "respond");
        let first = self.acknowledged + 1;
        self.acknowledged = highest;
        self.answer(cx, first);
    }

    /// Applies the acknowledged entries from index `first`, and replies to their clients. Entries that this node
    /// applied as a backup are not applied twice, because the session table has their replies.
    fn answer(&mut self, cx: &mut Cx<'_>, first: u32) {
        for index in first..=self.acknowledged {
            let Some(entry) = self.durable.log.entry(index) else { return };
            self.applied = self.applied.max(index);
            let Command::Client { client, serial, op } = entry.command else { continue };
            if let Some(reply) = self.store.apply(client, serial, op) {
                because(cx, || why::acknowledges(cx, self, index));
                cx.reply(client, serial, Response::Done(reply));
            }
        }
    }
}

/// Returns the value at the zero-based `rank` in descending order, or the default if there are too few values.
pub(super) fn nth_largest<T: Copy + Ord + Default>(values: impl Iterator<Item = T>, rank: u16) -> T {
    let mut values: Vec<T> = values.collect();
    values.sort_unstable_by_key(|value| Reverse(*value));
    values.get(usize::from(rank)).copied().unwrap_or_default()
}

fn note_append(cx: &mut Cx<'_>, entry: LogEntry, index: u32) {
    let (index, epoch) = (("index", Fact::count(index)), ("epoch", Fact::count(entry.epoch.round)));
    let Some(op) = entry.command.op() else { return cx.note("primary-backup.appends.no_op", &[index, epoch]) };
    let (note, key, value) = match op {
        // Reads are not logged.
        Op::Read(_) => return,
        Op::Write(key, value) => ("primary-backup.appends.write", key, value),
        Op::Append(key, value) => ("primary-backup.appends.append", key, value),
        Op::CompareAndSet(key, old, new) => {
            let (old, new) = (("old", Fact::Number(old)), ("new", Fact::Number(new)));
            return cx.note("primary-backup.appends.cas", &[index, epoch, ("key", key.fact()), old, new]);
        }
    };
    cx.note(note, &[index, epoch, ("key", key.fact()), ("value", Fact::Number(value))]);
}
