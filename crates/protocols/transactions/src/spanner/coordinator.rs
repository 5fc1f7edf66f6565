//! A leader as the coordinator of read-write transactions: their reads, two-phase commit and timestamps (§4.2.1).

use super::layout::{Layout, Shard};
use super::message::{Access, Command, List, Message, Part, TxnId, Version};
use super::node::{Node, Phase, Report};
use super::stalls::Wait;
use super::{Cx, RETRY_TICKS, Spanner, why};
use crate::atomic_commit::op::{Action, Reply, Transaction};
use consistory_kernel::{Fact, Map, MarkKind, ProcessId, Request, Response, Set, Time, trace};
use consistory_protocol_api::blocks::kv::Key;
use consistory_protocol_api::decisions::{Decision, Weight, because, listed};
use consistory_scene::text;

/// A transaction at its coordinator.
#[derive(Clone, Debug, Hash)]
pub(super) struct Coordination {
    transaction: Transaction,
    pub(super) phase: Phase,
    /// The shards that have yet to respond in this phase.
    pub(super) awaited: Set<Shard>,
    read: Map<Key, Version>,
    /// The greatest prepare timestamp.
    prepared: Time,
    ticks: u32,
}

impl Coordination {
    fn is_undecided(&self) -> bool {
        matches!(self.phase, Phase::Reading | Phase::Preparing)
    }

    fn shards(&self, layout: Layout) -> Set<Shard> {
        self.transaction.actions().iter().map(|action| layout.holder(action.key())).collect()
    }

    /// Executes the actions on the versions that were read. Returns the accesses, and the results of the reads.
    fn execute(&self) -> (Map<Key, Access>, Vec<Option<i64>>) {
        let mut accesses = Map::new();
        let mut results = Vec::new();
        for action in self.transaction.actions() {
            let key = action.key();
            let stored = self.read.get(&action.key()).copied().unwrap_or_default();
            let read = (!matches!(action, Action::Write(..))).then_some(stored.timestamp);
            let access = accesses.entry(key).or_insert(Access { key, read, write: None });
            let value = access.write.or(stored.value);
            match *action {
                Action::Read(_) => results.push(value),
                Action::Write(_, new) => access.write = Some(new),
                Action::Add(_, amount) => access.write = Some(value.unwrap_or(0).wrapping_add(amount)),
            }
        }
        (accesses, results)
    }

    /// Returns the request of this phase to a shard, if there is one.
    fn request(&self, txn: TxnId, layout: Layout, shard: Shard) -> Option<Message> {
        let accesses = self.execute().0.into_values().filter(|access| layout.holder(access.key) == shard);
        if self.phase == Phase::Preparing {
            return Some(Message::Prepare(txn, accesses.collect()));
        }
        let reads: Vec<_> =
            accesses.filter(|access| access.read.is_some()).map(|access| Access { write: None, ..access }).collect();
        (!reads.is_empty()).then_some(Message::Read(txn, reads))
    }
}

impl Node {
    pub(super) fn on_read_write(&mut self, cx: &mut Cx<'_>, Request { client, serial, op }: Request<Spanner>) {
        let shard = cx.config().layout.holder(op.actions()[0].key());
        trace!(cx, "read-write", client);
        trace!(cx, "is-elsewhere");
        if shard != self.shard || !self.has_lease() {
            trace!(cx, "redirect", self.leader_of(cx, shard));
            because(cx, || self.explain_redirect(cx, shard).for_request(client, serial));
            return cx.reply(client, serial, Response::Redirect(Some(self.leader_of(cx, shard))));
        }
        let is_running = self.transactions().keys().any(|txn| txn.client == client && txn.serial >= serial);
        let committed = self.store.sessions.get(&client).filter(|(last, _)| *last >= serial);
        if is_running || committed.is_some() {
            trace!(cx, "duplicate");
            if let Some((last, reads)) = committed {
                because(cx, || Decision::cause(text!("spanner.why.repeats", client)).for_request(client, serial));
                cx.reply(client, *last, Response::Done(Reply::Committed(reads.iter().collect())));
            }
            return;
        }
        trace!(cx, "first-attempt");
        let term = self.durable.term;
        let index = self.durable.log.last_index();
        self.attempt(cx, TxnId { started: self.now.latest, client, serial, shard, term, attempt: 0, index }, op);
    }

    pub(super) fn on_values(&mut self, cx: &mut Cx<'_>, from: ProcessId, txn: TxnId, versions: Vec<(Key, Version)>) {
        let Some(coordination) = self.accept_response(cx, from, txn, Phase::Reading) else { return };
        coordination.read.extend(versions);
        if coordination.awaited.is_empty() {
            self.enter(cx, txn, Phase::Preparing);
        }
    }

    pub(super) fn on_prepared(&mut self, cx: &mut Cx<'_>, from: ProcessId, txn: TxnId, timestamp: Time) {
        let Some(coordination) = self.accept_response(cx, from, txn, Phase::Preparing) else { return };
        coordination.prepared = coordination.prepared.max(timestamp);
    }

    /// Assigns a timestamp to each transaction that is prepared everywhere, and logs its commit record.
    pub(super) fn decide(&mut self, cx: &mut Cx<'_>) {
        let ready = self.transactions().iter().filter(|(_, it)| it.phase == Phase::Preparing && it.awaited.is_empty());
        let ready: Vec<_> =
            ready.map(|(txn, coordination)| (*txn, coordination.prepared, coordination.execute())).collect();
        for (txn, prepared, (accesses, reads)) in ready {
            let Some(timestamp) = self.next_timestamp(prepared) else { continue };
            trace!(cx, "decide", txn.client);
            trace!(cx, "timestamp", Fact::Time(timestamp));
            cx.note("spanner.assigns", &[("client", Fact::Process(txn.client)), ("timestamp", Fact::Time(timestamp))]);
            because(cx, || txn.at("spanner.why.assigns", timestamp, self).awaiting(self.peers(cx)));
            let ticks = self.transactions()[&txn].ticks;
            self.backoff.on_success(txn.client, ticks);
            self.reports.0.push(Report::Succeeded { client: txn.client, serial: txn.serial });
            self.set_phase(txn, Phase::CommitWait(timestamp));
            let accesses =
                accesses.into_values().filter(|access| cx.config().layout.holder(access.key) == txn.shard).collect();
            self.log(cx, &Command::Commit(Part { txn, timestamp, accesses }, reads.into_iter().collect()));
        }
    }

    pub(super) fn is_in_commit_wait(&self) -> bool {
        let mut transactions = self.leader.iter().flat_map(|leader| leader.transactions.values());
        transactions.any(|transaction| matches!(transaction.phase, Phase::CommitWait(_)))
    }

    /// Notes which commit timestamps have passed, and returns the next that has not.
    pub(super) fn end_commit_waits(&mut self) -> Option<Time> {
        let timestamp = |(txn, it): (&TxnId, &Coordination)| {
            if let Phase::CommitWait(time) = it.phase { Some((time, *txn)) } else { None }
        };
        loop {
            let (timestamp, txn) = self.leader.as_ref()?.transactions.iter().filter_map(timestamp).min()?;
            if self.now.earliest <= timestamp {
                return Some(timestamp);
            }
            self.set_phase(txn, Phase::Replicating);
        }
    }

    /// Tells the client and the participants of a commit that this leader has coordinated.
    pub(super) fn announce_commit(&mut self, cx: &mut Cx<'_>, part: &Part, reads: &List<Option<i64>>) {
        let TxnId { client, serial, .. } = part.txn;
        if self.end(cx, part.txn, Some(part.timestamp)).is_some() {
            trace!(cx, "announce");
            let facts = [("client", Fact::Process(client)), ("timestamp", Fact::Time(part.timestamp))];
            cx.mark(MarkKind::Commit, "spanner.commits", &facts);
            let key =
                if part.timestamp < self.now.earliest { "spanner.why.commits" } else { "spanner.why.commits_early" };
            because(cx, || part.txn.at(key, part.timestamp, self));
            cx.reply(client, serial, Response::Done(Reply::Committed(reads.iter().collect())));
        }
    }

    pub(super) fn on_wound(&mut self, cx: &mut Cx<'_>, txn: TxnId) {
        trace!(cx, "on-wound", txn.client);
        trace!(cx, "is-undecided");
        if self.transactions().get(&txn).is_some_and(Coordination::is_undecided)
            && let Some(aborted) = self.end(cx, txn, None)
        {
            trace!(cx, "restart");
            cx.note("spanner.retries", &[("client", Fact::Process(txn.client))]);
            because(cx, || txn.decision(Weight::Cause, text!("spanner.why.retries")));
            self.attempt(cx, txn, aborted.transaction);
        }
    }

    /// Answers with the logged commit, or else with an abort: only the leader that started an attempt can commit it.
    pub(super) fn on_inquire(&mut self, cx: &mut Cx<'_>, from: ProcessId, txn: TxnId) {
        trace!(cx, "on-inquire", txn.client);
        trace!(cx, "has-ended", txn.term, self.durable.term);
        if txn.term <= self.durable.term && !self.transactions().contains_key(&txn) {
            let commit = (txn.index + 1..=self.store.applied).find_map(|index| {
                let Command::Commit(part, _) = self.durable.log.entry(index)?.command else { return None };
                (part.txn == txn).then_some(part.timestamp)
            });
            trace!(cx, "answer", commit.map(Fact::Time));
            cx.send(from, Message::Decision(txn, commit));
        }
    }

    pub(super) fn retry_transactions(&mut self, cx: &mut Cx<'_>) {
        let mut overdue = Vec::new();
        for (txn, coordination) in self.transactions().iter_mut().filter(|(_, it)| it.is_undecided()) {
            coordination.ticks += 1;
            if coordination.ticks >= RETRY_TICKS {
                overdue.push((*txn, coordination.clone()));
            }
        }
        for (txn, coordination) in overdue {
            if coordination.ticks >= self.backoff.request_ticks(cx.config(), txn.client) {
                trace!(cx, "abandon", txn.client);
                cx.note("spanner.abandons", &[("client", Fact::Process(txn.client))]);
                let shards = || coordination.awaited.iter().copied().collect::<Vec<_>>();
                because(cx, || why::abandons(cx, txn.client, txn.serial, &shards()));
                self.backoff.on_abandoned(cx.config(), txn.client);
                self.reports.0.push(Report::TimedOut(Wait::Attempt(txn)));
                self.end(cx, txn, None);
                continue;
            }
            trace!(cx, "repeat", txn.client);
            for &shard in coordination.awaited.iter() {
                if let Some(request) = coordination.request(txn, cx.config().layout, shard) {
                    self.send_to_shard(cx, shard, &request);
                }
            }
        }
    }

    fn transactions(&mut self) -> &mut Map<TxnId, Coordination> {
        &mut self.leader.as_mut().expect("only a leader coordinates").transactions
    }

    fn attempt(&mut self, cx: &mut Cx<'_>, txn: TxnId, transaction: Transaction) {
        let Some(leader) = &mut self.leader else { return };
        leader.attempts += 1;
        let txn = TxnId { attempt: leader.attempts, ..txn };
        let phase = Phase::Reading;
        let state = Coordination { transaction, phase, awaited: Set::new(), read: Map::new(), prepared: 0, ticks: 0 };
        leader.transactions.insert(txn, state);
        self.enter(cx, txn, phase);
    }

    fn set_phase(&mut self, txn: TxnId, phase: Phase) -> &mut Coordination {
        self.reports.0.push(Report::Entered(txn.client, phase));
        let coordination = self.transactions().get_mut(&txn).expect("the transaction is in progress");
        coordination.phase = phase;
        coordination.ticks = 0;
        coordination
    }

    /// Sends the requests of the reading or the preparing phase.
    fn enter(&mut self, cx: &mut Cx<'_>, txn: TxnId, phase: Phase) {
        if phase == Phase::Reading {
            trace!(cx, "attempt", txn.client);
        } else {
            trace!(cx, "prepare", txn.client);
        }
        let layout = cx.config().layout;
        let coordination = self.set_phase(txn, phase);
        let request = |shard: &Shard| Some((*shard, coordination.request(txn, layout, *shard)?));
        let requests: Vec<_> = coordination.shards(layout).iter().filter_map(request).collect();
        coordination.awaited = requests.iter().map(|(shard, _)| *shard).collect();
        if requests.is_empty() {
            return self.enter(cx, txn, Phase::Preparing);
        }
        because(cx, || {
            let leaders = || requests.iter().map(|(shard, _)| self.leader_of(cx, *shard));
            let key = if phase == Phase::Reading { "spanner.why.locks" } else { "spanner.why.asks" };
            txn.decision(Weight::Cause, text!(key, nodes = listed(leaders()))).awaiting(leaders())
        });
        for (shard, request) in requests {
            self.send(cx, self.leader_of(cx, shard), request);
        }
    }

    fn accept_response(
        &mut self,
        cx: &mut Cx<'_>,
        from: ProcessId,
        txn: TxnId,
        phase: Phase,
    ) -> Option<&mut Coordination> {
        trace!(cx, "response", from);
        trace!(cx, "is-awaited");
        if !self.transactions().contains_key(&txn) {
            self.reports.0.push(Report::LateResponse(Wait::Attempt(txn)));
        }
        let coordination = self.transactions().get_mut(&txn).filter(|coordination| coordination.phase == phase)?;
        coordination.awaited.remove(&cx.config().layout.shard_of(from)).then(|| {
            trace!(cx, "record-response");
            coordination
        })
    }

    /// Sends the decision on a transaction that this leader coordinates, and returns the transaction.
    fn end(&mut self, cx: &mut Cx<'_>, txn: TxnId, commit: Option<Time>) -> Option<Coordination> {
        let coordination = self.leader.as_mut()?.transactions.remove(&txn)?;
        self.reports.0.push(Report::Entered(txn.client, Phase::Ended));
        for &shard in coordination.shards(cx.config().layout).iter() {
            self.send(cx, self.leader_of(cx, shard), Message::Decision(txn, commit));
        }
        Some(coordination)
    }
}
