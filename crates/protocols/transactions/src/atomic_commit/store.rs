//! A participant's local database, with strict two-phase locking and before-images for undo.
//!
//! Follows Bernstein, Hadzilacos and Goodman 1987. A transaction takes shared locks for reads and exclusive locks for
//! writes, and holds them until it is decided (§3.2), so histories are serialisable and strict. Values are updated in
//! place, and an abort restores the before-images (§6.2). There is no deadlock detector: the participant aborts a
//! transaction whose lock wait times out. A crash loses all locks. Recovery reacquires only the write locks of an
//! in-doubt transaction, because it has finished reading.

use super::op::Action;
use super::{TxnId, TxnOutcome};
use consistory_kernel::{Map, Set};
use consistory_protocol_api::blocks::kv::Key;
use std::collections::VecDeque;

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(crate) enum Mode {
    /// A read lock, compatible with other read locks.
    Shared,
    /// A write lock.
    Exclusive,
}

#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub(crate) struct Lock {
    holders: Vec<(TxnId, Mode)>,
    queue: VecDeque<(TxnId, Mode)>,
}

impl Lock {
    /// Returns the holders: one in exclusive mode, or any number in shared mode.
    pub(crate) fn holders(&self) -> &[(TxnId, Mode)] {
        &self.holders
    }

    /// Returns the waiting transactions in FIFO order, except that a lock upgrade goes first.
    pub(crate) fn queue(&self) -> impl Iterator<Item = (TxnId, Mode)> {
        self.queue.iter().copied()
    }

    /// Acquires the lock or joins the queue. Returns whether the lock was acquired.
    fn acquire(&mut self, txn: TxnId, mode: Mode) -> bool {
        let held = self.holders.iter().find(|(holder, _)| *holder == txn).map(|(_, held)| *held);
        match held {
            Some(held) if held == Mode::Exclusive || mode == Mode::Shared => return true,
            Some(_) => self.queue.push_front((txn, mode)),
            None => self.queue.push_back((txn, mode)),
        }
        self.grant().contains(&txn)
    }

    /// Grants the lock to compatible requests at the front of the queue, and returns their transactions.
    fn grant(&mut self) -> Vec<TxnId> {
        let mut granted = Vec::new();
        while let Some((txn, mode)) = self.queue.front().copied() {
            let mut others = self.holders.iter().filter(|(holder, _)| *holder != txn);
            let is_free = match mode {
                Mode::Shared => others.all(|(_, held)| *held == Mode::Shared),
                Mode::Exclusive => others.next().is_none(),
            };
            if !is_free {
                break;
            }
            self.queue.pop_front();
            self.holders.retain(|(holder, _)| *holder != txn);
            self.holders.push((txn, mode));
            granted.push(txn);
        }
        granted
    }

    /// Removes a transaction from the holders and the queue. Returns the transactions that acquire the lock as a
    /// result.
    fn release(&mut self, txn: TxnId) -> Vec<TxnId> {
        self.holders.retain(|(holder, _)| *holder != txn);
        self.queue.retain(|(waiting, _)| *waiting != txn);
        self.grant()
    }

    /// Returns the transactions that a queued transaction waits for: the holders, and those ahead of it in the queue.
    fn ahead_of(&self, txn: TxnId) -> Vec<TxnId> {
        let before = self.queue.iter().take_while(|(waiting, _)| *waiting != txn);
        let ahead: Set<TxnId> = self.holders.iter().chain(before).map(|(ahead, _)| *ahead).collect();
        ahead.into_iter().filter(|ahead| *ahead != txn).collect()
    }
}

/// The progress of an undecided transaction at this participant.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub(crate) struct Work {
    actions: Vec<Action>,
    /// The number of actions executed.
    done: u8,
    reads: Vec<Option<i64>>,
    /// The before-images of the keys written, in order of first write.
    before: Vec<(Key, Option<i64>)>,
    /// The keys of the executed actions, in order.
    touched: Vec<Key>,
    waits_for: Option<Key>,
}

impl Work {
    /// Returns whether all actions have been executed.
    pub(crate) fn is_done(&self) -> bool {
        self.next().is_none()
    }

    /// Returns the keys of the executed actions, in order.
    pub(crate) fn touched(&self) -> &[Key] {
        &self.touched
    }

    /// Returns the keys written, in order of first write.
    pub(crate) fn changed(&self) -> impl Iterator<Item = Key> {
        self.before.iter().map(|(key, _)| *key)
    }

    pub(crate) fn has_changed(&self, key: Key) -> bool {
        self.changed().any(|changed| changed == key)
    }

    fn next(&self) -> Option<Action> {
        self.actions.get(usize::from(self.done)).copied()
    }
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Wait {
    pub txn: TxnId,
    pub key: Key,
    /// The transactions that it waits for: the lock's holders, and those ahead of it in the queue.
    pub on: Vec<TxnId>,
}

/// The database of a participant.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub(crate) struct Store {
    values: Map<Key, i64>,
    locks: Map<Key, Lock>,
    works: Map<TxnId, Work>,
    version: u32,
}

impl Store {
    /// Starts a transaction and executes its actions until one blocks on a lock. Returns whether all were executed.
    pub(crate) fn begin(&mut self, txn: TxnId, actions: &[Action]) -> bool {
        self.version = self.version.wrapping_add(1);
        self.works.insert(txn, Work { actions: actions.to_vec(), ..Work::default() });
        self.resume(txn)
    }

    /// Makes a transaction's writes final and releases its locks. Returns the waiting transactions that finish
    /// executing as a result.
    pub(crate) fn commit(&mut self, txn: TxnId) -> Vec<TxnId> {
        self.works.remove(&txn);
        self.release(txn)
    }

    /// Rolls a transaction back and releases its locks. Returns the waiting transactions that finish executing as a
    /// result.
    pub(crate) fn abort(&mut self, txn: TxnId) -> Vec<TxnId> {
        let work = self.works.remove(&txn).unwrap_or_default();
        for (key, before) in work.before.into_iter().rev() {
            self.set(key, before);
        }
        self.release(txn)
    }

    /// Commits or aborts a transaction. Returns the waiting transactions that finish executing as a result.
    pub(crate) fn end(&mut self, txn: TxnId, outcome: TxnOutcome) -> Vec<TxnId> {
        match outcome {
            TxnOutcome::Commit => self.commit(txn),
            TxnOutcome::Abort => self.abort(txn),
        }
    }

    /// Reapplies committed writes from the log.
    pub(crate) fn redo(&mut self, changes: &[(Key, i64)]) {
        for (key, value) in changes {
            self.set(*key, Some(*value));
        }
    }

    /// Restores an in-doubt transaction from the log: reapplies its writes and reacquires their locks.
    pub(crate) fn restore(&mut self, txn: TxnId, changes: &[(Key, i64)]) {
        self.version = self.version.wrapping_add(1);
        let before: Vec<_> = changes.iter().map(|(key, _)| (*key, self.value(*key))).collect();
        for (key, _) in changes {
            self.locks.entry(*key).or_default().holders.push((txn, Mode::Exclusive));
        }
        self.redo(changes);
        self.works.insert(txn, Work { before, ..Work::default() });
    }

    /// Executes a transaction's remaining actions until one blocks on a lock. Returns whether all were executed.
    fn resume(&mut self, txn: TxnId) -> bool {
        while let Some(action) = self.works.get(&txn).and_then(Work::next) {
            let key = action.key();
            let mode = if action.changes() { Mode::Exclusive } else { Mode::Shared };
            let is_granted = self.locks.entry(key).or_default().acquire(txn, mode);
            let Some(work) = self.works.get_mut(&txn) else { return false };
            work.waits_for = (!is_granted).then_some(key);
            if !is_granted {
                return false;
            }
            self.execute(txn, action);
        }
        self.works.contains_key(&txn)
    }

    fn execute(&mut self, txn: TxnId, action: Action) {
        let key = action.key();
        let held = self.value(key);
        let Some(work) = self.works.get_mut(&txn) else { return };
        work.done += 1;
        work.touched.push(key);
        if action.changes() && !work.has_changed(key) {
            work.before.push((key, held));
        }
        match action {
            Action::Read(_) => work.reads.push(held),
            Action::Write(_, value) => self.set(key, Some(value)),
            Action::Add(_, by) => self.set(key, Some(held.unwrap_or(0).wrapping_add(by))),
        }
    }

    fn set(&mut self, key: Key, value: Option<i64>) {
        match value {
            Some(value) => self.values.insert(key, value),
            None => self.values.remove(&key),
        };
    }

    /// Releases a transaction's locks, which violates strict two-phase locking if it is undecided. Returns the waiting
    /// transactions that finish executing as a result.
    pub(crate) fn release(&mut self, txn: TxnId) -> Vec<TxnId> {
        self.version = self.version.wrapping_add(1);
        let mut granted: Vec<TxnId> = self.locks.values_mut().flat_map(|lock| lock.release(txn)).collect();
        self.locks.retain(|_, lock| !lock.holders.is_empty());
        // Each transaction that acquired or upgraded a lock continues with its next actions.
        granted.retain(|granted| self.resume(*granted));
        granted
    }

    /// Returns a key's value, including uncommitted writes.
    pub(crate) fn value(&self, key: Key) -> Option<i64> {
        self.values.get(&key).copied()
    }

    /// Returns a key's value without the write of an undecided transaction.
    pub(crate) fn committed_value(&self, key: Key) -> Option<i64> {
        let before_image = self.works.values().flat_map(|work| &work.before).find(|(changed, _)| *changed == key);
        before_image.map_or_else(|| self.value(key), |(_, before)| *before)
    }

    /// Returns every key that has a value or a lock, with both.
    pub(crate) fn entries(&self) -> impl Iterator<Item = (Key, Option<i64>, Option<&Lock>)> {
        let keys: Set<Key> = self.values.keys().chain(self.locks.keys()).copied().collect();
        keys.into_iter().map(move |key| (key, self.value(key), self.locks.get(&key)))
    }

    /// Returns the undecided transactions that have executed actions here or wait for a lock.
    pub(crate) fn works(&self) -> &Map<TxnId, Work> {
        &self.works
    }

    /// Returns whether a transaction has executed all its actions here.
    pub(crate) fn is_done(&self, txn: TxnId) -> bool {
        self.works.get(&txn).is_some_and(Work::is_done)
    }

    /// Returns the results of a transaction's reads at this participant, in order.
    pub(crate) fn reads(&self, txn: TxnId) -> Vec<Option<i64>> {
        self.works.get(&txn).map(|work| work.reads.clone()).unwrap_or_default()
    }

    /// Returns the keys that a transaction has written, with their current values.
    pub(crate) fn changes(&self, txn: TxnId) -> Vec<(Key, i64)> {
        let keys = self.works.get(&txn).into_iter().flat_map(Work::changed);
        keys.filter_map(|key| Some((key, self.value(key)?))).collect()
    }

    /// Returns a holder of a key's lock other than `txn`.
    pub(crate) fn other_holder(&self, key: Key, txn: TxnId) -> Option<TxnId> {
        self.locks.get(&key)?.holders.iter().map(|(holder, _)| *holder).find(|holder| *holder != txn)
    }

    pub(crate) fn waits(&self) -> impl Iterator<Item = Wait> {
        self.works.iter().filter_map(move |(txn, work)| {
            let key = work.waits_for?;
            Some(Wait { txn: *txn, key, on: self.locks.get(&key)?.ahead_of(*txn) })
        })
    }

    /// Returns a counter that increases whenever a transaction begins, resumes or ends here.
    pub(crate) fn version(&self) -> u32 {
        self.version
    }
}
