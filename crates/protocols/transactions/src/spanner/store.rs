//! The state machine of a shard: its versions and prepared transactions, commit wait, and the safe time (§4.1.3).

use super::message::{Command, List, Part, TxnId, Version};
use super::node::{Node, Report};
use super::{Cx, Mutant};
use consistory_kernel::{Chunks, Fact, Map, ProcessId, Time, trace};
use consistory_protocol_api::blocks::kv::Key;

/// The versions of each key, in timestamp order.
#[derive(Clone, Debug, Default, Hash)]
pub(super) struct Versions(pub(super) Map<Key, Chunks<Version>>);

impl Versions {
    pub(super) fn newest_first(&self, key: Key) -> impl Iterator<Item = Version> {
        let chains = self.0.get(&key).into_iter();
        chains.flat_map(|chain| (0..chain.len()).rev().filter_map(|index| chain.get(index).copied()))
    }

    pub(super) fn at(&self, key: Key, timestamp: Time) -> Version {
        self.newest_first(key).find(|version| version.timestamp <= timestamp).unwrap_or_default()
    }

    pub(super) fn latest(&self, key: Key) -> Version {
        self.at(key, Time::MAX)
    }

    /// Adds a version unless it is old, since a late duplicate of a `Prepare` commits a second time.
    pub(super) fn add(&mut self, key: Key, version: Version) {
        if self.latest(key).timestamp < version.timestamp {
            self.0.entry(key).or_default().push(version);
        }
    }
}

#[derive(Clone, Debug, Default, Hash)]
pub(super) struct Store {
    pub(super) applied: u32,
    pub(super) versions: Versions,
    pub(super) prepared: Map<TxnId, Part>,
    /// The serial number and the reads of each client's last transaction that this shard has coordinated.
    pub(super) sessions: Map<ProcessId, (u32, List<Option<i64>>)>,
    /// The paper's `t_safe^Paxos`: no record that is yet to be applied has this timestamp or a lower one.
    pub(super) complete: Time,
    /// The leaders' promises for indices that are not yet applied.
    promises: Map<u32, Time>,
}

impl Store {
    pub(super) fn add_promise(&mut self, index: u32, timestamp: Time) {
        let known = if index <= self.applied { &mut self.complete } else { self.promises.entry(index).or_default() };
        *known = timestamp.max(*known);
    }

    /// Returns the paper's `t_safe^TM`: the time before the first prepared transaction.
    pub(super) fn decided(&self) -> Time {
        self.prepared.values().map(|part| part.timestamp - 1).min().unwrap_or(Time::MAX)
    }

    pub(super) fn safe_time(&self) -> Time {
        self.complete.min(self.decided())
    }
}

impl Node {
    /// Returns the timestamp of a replicated commit record that is not yet applied.
    pub(super) fn awaited_timestamp(&self) -> Option<Time> {
        if let Command::Commit(part, _) = self.next_command()? { Some(part.timestamp) } else { None }
    }

    /// Applies the replicated records, up to a commit whose timestamp may still be in the future.
    pub(super) fn apply(&mut self, cx: &mut Cx<'_>) {
        while let Some(command) = self.next_command() {
            trace!(cx, "apply", self.store.applied + 1);
            match &command {
                Command::NoOp => {
                    trace!(cx, "apply-no-op");
                    self.recover_locks();
                }
                Command::Prepare(part) => {
                    trace!(cx, "apply-prepare", Fact::Time(part.timestamp));
                    self.store.add_promise(0, part.timestamp);
                    self.store.prepared.insert(part.txn, *part);
                    self.send_prepared(cx, part.txn);
                }
                Command::Commit(part, reads) => {
                    trace!(cx, "commit-wait", Fact::Time(part.timestamp), Fact::Time(self.now.earliest));
                    if self.now.earliest <= part.timestamp && !cx.has_mutant(Mutant::NoCommitWait) {
                        return;
                    }
                    trace!(cx, "apply-commit");
                    self.store.add_promise(0, part.timestamp);
                    let session = self.store.sessions.entry(part.txn.client).or_insert((0, *reads));
                    if session.0 < part.txn.serial {
                        *session = (part.txn.serial, *reads);
                    }
                    self.finish(part, Some(part.timestamp));
                    self.announce_commit(cx, part, reads);
                }
                Command::Finish(txn, timestamp) => {
                    trace!(cx, "apply-finish", timestamp.map(Fact::Time));
                    if let Some(part) = self.store.prepared.remove(txn) {
                        self.finish(&part, *timestamp);
                    }
                }
            }
            self.store.applied += 1;
            let promised = self.store.promises.remove(&self.store.applied);
            self.store.add_promise(0, promised.unwrap_or(0));
        }
    }

    fn next_command(&self) -> Option<Command> {
        (self.store.applied < self.commit).then(|| Some(self.durable.log.entry(self.store.applied + 1)?.command))?
    }

    /// Writes a transaction's versions if it has committed, and releases its locks.
    fn finish(&mut self, part: &Part, commit: Option<Time>) {
        self.reports.0.push(Report::Finished(self.store.applied + 1, Box::new(*part), commit));
        if let Some(leader) = &mut self.leader {
            leader.locks.remove(&part.txn);
            leader.assigned = leader.assigned.max(commit.unwrap_or(0));
        }
        let Some(timestamp) = commit else { return };
        for access in part.accesses.iter().filter(|access| access.write.is_some()) {
            self.store.versions.add(access.key, Version { timestamp, value: access.write });
        }
    }
}
