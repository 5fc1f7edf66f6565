//! Failover: a backup suspects the primary, fences a quorum, adopts the most advanced log, and becomes primary.

use super::attempts::Attempts;
use super::log::{Epoch, LogEntry, Position};
use super::message::{FenceAnswer, Message};
use super::node::{Node, Progress, Role, primary_fact};
use super::shipping::BATCH_MAX;
use super::{Cx, Mutant, Timer, why};
use consistory_kernel::{Fact, MarkKind, NodeSet, ProcessId, trace};
use consistory_protocol_api::blocks::raft::log::Command;
use consistory_protocol_api::decisions::{Decision, because};
use consistory_scene::text;

impl Node {
    /// Becomes a candidate in a new epoch, after the failure detection timeout or on an operator's command.
    pub(super) fn on_suspect(&mut self, cx: &mut Cx<'_>) {
        if !self.is_backup() {
            return;
        }
        let me = cx.me();
        let owner = if cx.has_mutant(Mutant::ReuseEpoch) { ProcessId(0) } else { me };
        let epoch = Epoch { round: self.durable.epoch.round.saturating_add(1), node: owner };
        trace!(cx, "suspect", epoch.round, epoch.node);
        let suspected = primary_fact(self.primary);
        because(cx, || why::suspects(cx, self, epoch.round));
        self.set_epoch(cx, epoch, false);
        cx.mark(MarkKind::Milestone, "primary-backup.candidate", &[("epoch", Fact::count(epoch.round)), suspected]);
        self.become_candidate(cx);
    }

    /// Resumes a candidacy that a crash interrupted, so that a manual failover needs only one command.
    pub(super) fn resume_candidacy(&mut self, cx: &mut Cx<'_>) {
        let epoch = Fact::count(self.durable.epoch.round);
        cx.mark(MarkKind::Milestone, "primary-backup.candidate.resumed", &[("epoch", epoch)]);
        self.become_candidate(cx);
    }

    fn become_candidate(&mut self, cx: &mut Cx<'_>) {
        self.primary = None;
        self.role = Role::Candidate { answers: vec![None; usize::from(cx.node_count())] };
        cx.cancel_timer(Timer::Suspect);
        self.fence(cx);
    }

    /// Sends a candidate's fence request to all peers, and arms the retry timer. Peers that have already responded get
    /// it too, because it stops them from becoming candidates.
    pub(super) fn fence(&mut self, cx: &mut Cx<'_>) {
        if !matches!(self.role, Role::Candidate { .. }) {
            return;
        }
        trace!(cx, "fence");
        if !cx.config().fencing {
            trace!(cx, "unfenced");
            because(cx, || why::promotes(cx, self));
            let epoch = Fact::count(self.durable.epoch.round);
            cx.mark(MarkKind::Leader, "primary-backup.office.unfenced", &[("epoch", epoch)]);
            self.become_primary(cx);
            return;
        }
        trace!(cx, "is-bound", Fact::Time(self.clock), Fact::Time(self.promised_until));
        if self.has_granted_lease() {
            trace!(cx, "wait-for-lease");
            because(cx, || why::role(self, "primary-backup.why.waits_for_lease"));
            let wait = self.promised_until - self.clock;
            cx.note("primary-backup.fence.waits", &[("until", Fact::Time(self.promised_until))]);
            cx.set_timer_after(Timer::FenceRetry, wait);
            return;
        }
        trace!(cx, "count-self");
        self.maybe_become_primary(cx);
        if self.is_primary() {
            return;
        }
        trace!(cx, "send-fence");
        because(cx, || why::fences(cx, self));
        let (epoch, last) = (self.durable.epoch, self.durable.log.last());
        for peer in cx.peers() {
            cx.send(peer, Message::Fence { epoch, last, next: last.index + 1 });
        }
        cx.set_timer_after(Timer::FenceRetry, cx.config().heartbeat);
    }

    /// Handles a fence request: promises to reject lower epochs and returns the entries that the candidate lacks,
    /// unless this node is in a higher epoch or has granted a lease that is still valid.
    pub(super) fn on_fence(&mut self, cx: &mut Cx<'_>, from: ProcessId, epoch: Epoch, last: Position, next: u32) {
        let mine = self.durable.epoch;
        let (name, requested) = (("candidate", Fact::Process(from)), ("epoch", Fact::count(epoch.round)));
        trace!(cx, "on-fence", from);
        trace!(cx, "fence-epoch", epoch.round, epoch.node, mine.round, mine.node);
        if epoch < mine {
            trace!(cx, "refuse-fence");
            self.refuse(cx, "primary-backup.fence.refused", "candidate", from, epoch);
            cx.send(from, Message::Fenced { epoch: mine, answer: FenceAnswer::Refused });
            return;
        }
        if !cx.config().fencing {
            return;
        }
        trace!(cx, "fence-lease", Fact::Time(self.clock), Fact::Time(self.promised_until));
        // Leases protect the primary and do not bind it, so it can step down at once.
        if !self.is_primary() && self.has_granted_lease() {
            trace!(cx, "defer-fence");
            because(cx, || Decision::cause(text!("primary-backup.why.defers", from)));
            cx.note("primary-backup.fence.deferred", &[name, requested, ("until", Fact::Time(self.promised_until))]);
            return;
        }
        trace!(cx, "promise");
        if epoch > mine {
            self.set_epoch(cx, epoch, false);
            self.primary = None;
            let own = self.durable.log.last();
            let facts =
                [name, requested, ("index", Fact::count(own.index)), ("last_epoch", Fact::count(own.epoch.round))];
            cx.note("primary-backup.fenced", &facts);
            because(cx, || why::role(self, "primary-backup.why.fenced"));
            self.become_backup(cx, from);
        } else if self.is_backup() {
            Self::wait_for_primary(cx);
        }
        let answer = self.build_promise(last, next);
        cx.send(from, Message::Fenced { epoch, answer });
    }

    /// Builds the promise. If this log is more advanced than one that ends at `last`, includes entries from index
    /// `next`.
    fn build_promise(&self, last: Position, next: u32) -> FenceAnswer {
        let log = &self.durable.log;
        let own = log.last();
        if own <= last {
            return FenceAnswer::Promised { last: own, previous: Position::default(), entries: Vec::new() };
        }
        // A more advanced log can still be shorter.
        let next = next.clamp(1, own.index.max(1));
        let entries = log.entries_from(next, BATCH_MAX);
        FenceAnswer::Promised { last: own, previous: log.position(next - 1), entries }
    }

    /// Handles a response to a fence request: counts the promise, and adopts any entries that the candidate lacks.
    pub(super) fn on_fenced(&mut self, cx: &mut Cx<'_>, from: ProcessId, epoch: Epoch, answer: &FenceAnswer) {
        let FenceAnswer::Promised { last, previous, ref entries } = *answer else {
            return self.on_refused(cx, from, epoch);
        };
        trace!(cx, "on-fenced", from);
        let Role::Candidate { answers } = &mut self.role else { return };
        if epoch != self.durable.epoch && !cx.has_mutant(Mutant::CountOldResponses) {
            return;
        }
        let last = if cx.has_mutant(Mutant::IgnoreLongerLog) { Position::default() } else { last };
        answers[from.index()] = Some(last);
        trace!(cx, "is-newer");
        if last > self.durable.log.last() {
            trace!(cx, "adopt");
            let next = self.adopt_entries(cx, from, previous, entries);
            let own = self.durable.log.last();
            if last > own {
                cx.send(from, Message::Fence { epoch, last: own, next });
            }
        }
        trace!(cx, "count-other");
        self.maybe_become_primary(cx);
    }

    /// Adopts entries from a more advanced log, and returns the next index to request. Acknowledged entries are in both
    /// logs and are kept.
    fn adopt_entries(&mut self, cx: &mut Cx<'_>, from: ProcessId, previous: Position, entries: &[LogEntry]) -> u32 {
        let log = &self.durable.log;
        if log.epoch(previous.index) != Some(previous.epoch) {
            // The logs diverge earlier. Skip back over a whole epoch of this log, or to its end.
            let end = log.last_index() + 1;
            return if previous.index < end { log.first_of_epoch_at(previous.index) } else { end };
        }
        self.append_entries(cx, from, previous.index, entries);
        self.apply_received();
        let last = previous.index + u32::try_from(entries.len()).unwrap_or(0);
        cx.note("primary-backup.took_over", &[("source", Fact::Process(from)), ("index", Fact::count(last))]);
        last + 1
    }

    /// Becomes primary once a quorum is fenced whose logs are no more advanced than this one. The quorum intersects the
    /// nodes that stored any acknowledged write, so this log has every acknowledged write.
    fn maybe_become_primary(&mut self, cx: &mut Cx<'_>) {
        let needed = if cx.has_mutant(Mutant::SkipFenceQuorum) { 1 } else { cx.config().fence_quorum(cx.node_count()) };
        let fenced = self.fenced(cx.me()).count();
        trace!(cx, "count-fenced");
        trace!(cx, "has-quorum", fenced, needed);
        if fenced < needed {
            return;
        }
        trace!(cx, "promote");
        because(cx, || why::promotes(cx, self));
        let facts = [("epoch", Fact::count(self.durable.epoch.round)), ("fenced", Fact::count(fenced))];
        cx.mark(MarkKind::Leader, "primary-backup.office", &facts);
        self.become_primary(cx);
    }

    /// Returns this candidate, and the fenced nodes whose logs are no more advanced than its own. Returns no nodes if
    /// it is not a candidate.
    pub(super) fn fenced(&self, me: ProcessId) -> NodeSet {
        let Role::Candidate { answers } = &self.role else { return NodeSet::EMPTY };
        let own = self.durable.log.last();
        let others = (0..).zip(answers).filter(|(_, last)| last.is_some_and(|last| last <= own));
        others.map(|(id, _)| ProcessId(id)).chain([me]).collect()
    }

    /// Steps down after a peer reports a higher epoch.
    pub(super) fn on_refused(&mut self, cx: &mut Cx<'_>, from: ProcessId, epoch: Epoch) {
        trace!(cx, "step-down", epoch.round, epoch.node);
        if self.is_backup() || epoch <= self.durable.epoch || !cx.config().fencing {
            return;
        }
        trace!(cx, "follow-epoch");
        self.set_epoch(cx, epoch, false);
        self.primary = None;
        self.become_backup(cx, from);
    }

    /// Resumes as primary after a restart. The first node of a new run starts the same way.
    pub(super) fn resume_primary(&mut self, cx: &mut Cx<'_>) {
        let key = if self.is_fresh() { "primary-backup.office.boot" } else { "primary-backup.office.resumed" };
        because(cx, || why::resumes(cx, self));
        cx.mark(MarkKind::Leader, key, &[("epoch", Fact::count(self.durable.epoch.round))]);
        self.become_primary(cx);
    }

    /// Returns whether the node is still in the boot epoch with an empty log.
    fn is_fresh(&self) -> bool {
        self.durable.epoch == Epoch::BOOT && self.durable.log.last_index() == 0
    }

    /// Becomes primary. Existing entries may have been acknowledged earlier; they count as acknowledged again once the
    /// no-op entry that starts this term is.
    fn become_primary(&mut self, cx: &mut Cx<'_>) {
        cx.cancel_timer(Timer::Suspect);
        cx.cancel_timer(Timer::FenceRetry);
        if !self.durable.in_office {
            self.set_epoch(cx, self.durable.epoch, true);
        }
        let is_fresh = self.is_fresh();
        let next = self.durable.log.last_index() + 1;
        let peers =
            vec![Progress { next, stored: 0, granted: 0, attempts: Attempts::default() }; usize::from(cx.node_count())];
        self.role = Role::Primary { since: if is_fresh { 0 } else { next }, peers };
        self.primary = Some(cx.me());
        if is_fresh {
            self.ship(cx);
        } else {
            self.append(cx, Command::NoOp);
        }
        cx.set_timer_after(Timer::Heartbeat, cx.config().heartbeat);
    }
}
