//! A leader as a participant: two-phase locking with wound-wait, prepare records and their outcomes (§4.2.1).

use super::message::{Access, Command, Message, Part, TxnId};
use super::node::{Node, Phase, Report};
use super::{Cx, Mutant, RETRY_TICKS, why};
use consistory_kernel::{Fact, Map, Time, trace};
use consistory_protocol_api::decisions::{Weight, because};
use consistory_scene::text;

/// How far a transaction has come at this shard.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(super) enum Stage {
    #[default]
    Reading,
    /// It has asked for its write locks.
    Locking,
    /// It has all its locks, and only its coordinator can end it.
    Prepared,
    /// Its outcome is being replicated.
    Finishing,
}

/// A transaction in the lock table.
#[derive(Clone, Debug, Default, Hash)]
pub(super) struct Holder {
    pub(super) stage: Stage,
    pub(super) held: Vec<Access>,
    /// The locks that it waits for. They are granted together.
    pub(super) wanted: Vec<Access>,
    /// Whether its coordinator has been asked to abort it since the last heartbeat.
    is_wounded: bool,
    ticks: u32,
}

impl Access {
    pub(super) fn conflicts_with(&self, other: &Self) -> bool {
        self.key == other.key && self.write.or(other.write).is_some()
    }
}

/// Returns the transactions that have a lock that this one wants, or are older and want one too.
pub(super) fn blockers(locks: &Map<TxnId, Holder>, txn: TxnId) -> Vec<TxnId> {
    let wanted = locks.get(&txn).map_or(&[][..], |holder| &holder.wanted);
    let conflicts = |other: &Access| wanted.iter().any(|own| own.conflicts_with(other));
    let blocks = |(other, holder): &(&TxnId, &Holder)| {
        **other != txn && holder.held.iter().any(conflicts) || **other < txn && holder.wanted.iter().any(conflicts)
    };
    locks.iter().filter(blocks).map(|(other, _)| *other).collect()
}

impl Node {
    pub(super) fn on_lock_request(&mut self, cx: &mut Cx<'_>, txn: TxnId, accesses: Vec<Access>, phase: Phase) {
        let stage = if phase == Phase::Reading { Stage::Reading } else { Stage::Locking };
        trace!(cx, "lock-request", txn.client);
        let is_past = self.locks().iter().any(|(other, holder)| {
            *other == TxnId { attempt: other.attempt, ..txn } && (other.attempt, holder.stage) > (txn.attempt, stage)
        });
        trace!(cx, "is-current");
        if is_past {
            trace!(cx, "repeat-prepared");
            self.send_prepared(cx, txn);
        } else {
            let holder = self.locks().entry(txn).or_default();
            trace!(cx, "want");
            (holder.stage, holder.wanted) = (stage, accesses);
            if cx.is_explaining() && !cx.has_mutant(Mutant::NoLocks) {
                let locks = self.locks();
                if let Some(older) = blockers(locks, txn).into_iter().find(|other| *other < txn) {
                    let is_retry = (older.client, older.serial) == (txn.client, txn.serial);
                    let key = if is_retry { "spanner.why.waits_for_itself" } else { "spanner.why.waits" };
                    because(cx, || why::conflict(key, locks, txn, older));
                }
            }
        }
    }

    /// Grants what it can, to the oldest transaction first.
    pub(super) fn grant_locks(&mut self, cx: &mut Cx<'_>) {
        let waiting: Vec<_> =
            self.locks().iter().filter(|(_, holder)| !holder.wanted.is_empty()).map(|(txn, _)| *txn).collect();
        for txn in waiting {
            trace!(cx, "waiter", txn.client);
            if !cx.has_mutant(Mutant::NoLocks) {
                for younger in blockers(self.locks(), txn).into_iter().filter(|other| txn < *other) {
                    self.wound(cx, txn, younger);
                }
                trace!(cx, "is-blocked");
                if !blockers(self.locks(), txn).is_empty() {
                    trace!(cx, "keep-waiting");
                    continue;
                }
            }
            self.grant(cx, txn);
        }
    }

    pub(super) fn send_prepared(&mut self, cx: &mut Cx<'_>, txn: TxnId) {
        if let Some(part) = self.store.prepared.get(&txn).filter(|_| self.is_ready()) {
            self.tell_coordinator(cx, txn, Message::Prepared(txn, part.timestamp));
        }
    }

    pub(super) fn on_decision(&mut self, cx: &mut Cx<'_>, txn: TxnId, timestamp: Option<Time>) {
        trace!(cx, "decision", timestamp.map(Fact::Time));
        let is_remote = txn.shard != self.shard;
        trace!(cx, "has-record");
        let Some(holder) = self.locks().get_mut(&txn).filter(|holder| is_remote && holder.stage >= Stage::Prepared)
        else {
            trace!(cx, "release");
            self.locks().remove(&txn);
            return;
        };
        trace!(cx, "log-finish");
        if core::mem::replace(&mut holder.stage, Stage::Finishing) == Stage::Prepared {
            let key = if timestamp.is_some() { "spanner.why.finishes" } else { "spanner.why.discards" };
            because(cx, || txn.decision(Weight::Cause, text!(key)));
            self.log(cx, &Command::Finish(txn, timestamp));
        }
    }

    /// Asks for the outcome of the transactions that have been in the lock table for a while.
    pub(super) fn inquire(&mut self, cx: &mut Cx<'_>) {
        let mut overdue = Vec::new();
        for (txn, holder) in self.locks().iter_mut().filter(|(_, holder)| holder.stage != Stage::Finishing) {
            (holder.ticks, holder.is_wounded) = (holder.ticks.saturating_add(1), false);
            overdue.extend((holder.ticks > RETRY_TICKS).then_some(*txn));
        }
        overdue.retain(|txn| txn.shard != self.shard && self.is_ready());
        for txn in overdue {
            trace!(cx, "inquire", txn.client);
            let leader = self.leader_of(cx, txn.shard);
            if cx.has_mutant(Mutant::AbortInDoubt) {
                because(cx, || txn.decision(Weight::Step, text!("spanner.why.aborts_alone")).missing([leader]));
                self.on_decision(cx, txn, None);
            } else {
                if self.store.prepared.contains_key(&txn) {
                    let weight = Weight::Attempt("spanner.why.asked");
                    because(cx, || txn.decision(weight, text!("spanner.why.inquires")).missing([leader]));
                }
                self.send_to_shard(cx, txn.shard, &Message::Inquire(txn));
            }
        }
    }

    /// Rebuilds a new leader's lock table from the prepare records. All other locks were lost with the last leader.
    pub(super) fn recover_locks(&mut self) {
        let holder = |part: &Part| Holder {
            stage: Stage::Prepared,
            held: part.accesses.iter().collect(),
            ticks: RETRY_TICKS,
            ..Holder::default()
        };
        if let Some(leader) = &mut self.leader {
            leader.locks = self.store.prepared.iter().map(|(txn, part)| (*txn, holder(part))).collect();
        }
    }

    fn locks(&mut self) -> &mut Map<TxnId, Holder> {
        &mut self.leader.as_mut().expect("only a leader is a participant").locks
    }

    fn tell_coordinator(&mut self, cx: &mut Cx<'_>, txn: TxnId, message: Message) {
        self.send(cx, self.leader_of(cx, txn.shard), message);
    }

    fn wound(&mut self, cx: &mut Cx<'_>, older: TxnId, victim: TxnId) {
        let holder = self.locks().get_mut(&victim);
        let Some(holder) = holder.filter(|it| !it.is_wounded && it.stage != Stage::Finishing) else { return };
        trace!(cx, "wound", victim.client);
        holder.is_wounded = true;
        let loses_locks = holder.stage < Stage::Prepared || cx.has_mutant(Mutant::WoundPrepared);
        let key = if loses_locks { "spanner.why.wounds" } else { "spanner.why.wounds_prepared" };
        because(cx, || why::conflict(key, self.locks(), older, victim).for_request(victim.client, victim.serial));
        if loses_locks {
            self.locks().remove(&victim);
        }
        self.reports.0.push(Report::Wounded);
        cx.note("spanner.wounds", &[("older", Fact::Process(older.client)), ("client", Fact::Process(victim.client))]);
        self.tell_coordinator(cx, victim, Message::Wound(victim));
    }

    fn grant(&mut self, cx: &mut Cx<'_>, txn: TxnId) {
        let Some((timestamp, holder)) = self.next_timestamp(0).zip(self.locks().get_mut(&txn)) else { return };
        holder.held = core::mem::take(&mut holder.wanted);
        let accesses = holder.held.clone();
        trace!(cx, "is-read");
        if holder.stage == Stage::Reading {
            trace!(cx, "send-values");
            let versions = accesses.iter().map(|access| (access.key, self.store.versions.latest(access.key)));
            return self.tell_coordinator(cx, txn, Message::Values(txn, versions.collect()));
        }
        holder.stage = Stage::Prepared;
        // A wound or a change of leader may have taken the read locks away in the meantime.
        let is_outdated =
            |access: &Access| access.read.is_some_and(|read| read != self.store.versions.latest(access.key).timestamp);
        trace!(cx, "is-outdated");
        if accesses.iter().any(is_outdated) && !cx.has_mutant(Mutant::NoValidation) {
            because(cx, || {
                let key = accesses.iter().find(|access| is_outdated(access)).map(|access| access.key.to_string());
                txn.decision(Weight::Step, text!("spanner.why.outdated", key = key.unwrap_or_default()))
            });
            trace!(cx, "refuse");
            self.locks().remove(&txn);
            return self.tell_coordinator(cx, txn, Message::Wound(txn));
        }
        trace!(cx, "is-own");
        if txn.shard == self.shard {
            trace!(cx, "skip-record");
            return self.tell_coordinator(cx, txn, Message::Prepared(txn, 0));
        }
        trace!(cx, "log-prepare", Fact::Time(timestamp));
        cx.note("spanner.prepares", &[("client", Fact::Process(txn.client)), ("timestamp", Fact::Time(timestamp))]);
        because(cx, || txn.at("spanner.why.prepares", timestamp, self).awaiting(self.peers(cx)));
        self.log(cx, &Command::Prepare(Part { txn, timestamp, accesses: accesses.into_iter().collect() }));
    }
}
