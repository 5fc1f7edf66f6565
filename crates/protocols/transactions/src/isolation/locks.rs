//! The lock queue, and the cycles among the transactions that wait in it.
//!
//! A [`Lock`] is either granted, or a "request" that waits.
//!
//! In `InnoDB`, a next-key lock covers an index entry and the gap before it. Here it is stored as two locks: one on the
//! entry, and one on the gap. The module `innodb::queue` releases locks, and has `InnoDB`'s own order of granting them.

use super::TxnId;
use super::innodb::Wait;
use super::key::{IndexId, Key, Range};
use super::language::Mode;
use consistory_kernel::Map;
use consistory_protocol_api::blocks::applied_log::Unhashed;
use consistory_scene::sort;
use std::collections::VecDeque;

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(super) enum Resource {
    /// A row, or an entry of a secondary index.
    Row(Key, Mode),
    /// The keys strictly between two bounds. Each bound is an entry, or the start or end of the index. A lock on a gap
    /// blocks only insertions.
    Gap(Key, Key),
    /// The permission to insert a key into its gap. It is only ever requested, never held.
    Insertion(Key),
    /// The commit or abort of a transaction that has locked a row. `PostgreSQL` waits for that transaction to end, and
    /// then looks at the row again.
    End(TxnId, Key),
}

impl Resource {
    /// Returns the resource's key. For a gap, that is its upper end.
    pub(super) fn key(&self) -> &Key {
        match self {
            Self::Row(key, _) | Self::Insertion(key) | Self::End(_, key) | Self::Gap(_, key) => key,
        }
    }

    pub(super) fn conflicts_with(&self, other: &Lock) -> bool {
        match (self, &other.resource) {
            (Self::Row(key, mode), Self::Row(other_key, other_mode)) => {
                let is_either_exclusive = *mode == Mode::Exclusive || *other_mode == Mode::Exclusive;
                key == other_key && is_either_exclusive
            }
            (Self::Insertion(key), Self::Gap(low, high)) => low < key && key < high,
            (Self::End(txn, key), Self::Row(other_key, _)) => other.owner == *txn && key == other_key,
            _ => false,
        }
    }
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(super) struct Lock {
    pub(super) owner: TxnId,
    pub(super) resource: Resource,
}

impl Lock {
    pub(super) fn row(owner: TxnId, key: &Key, mode: Mode) -> Self {
        Self { owner, resource: Resource::Row(key.clone(), mode) }
    }
}

/// A lock that has been granted.
#[derive(Clone, Debug, Hash)]
pub(super) struct Held {
    pub(super) lock: Lock,
    pub(super) form: Form,
    /// A sequence number. A lock that was granted later has a higher number.
    order: Unhashed<u64>,
    /// The number of the statement that has acquired the lock. The statements of all clients are numbered together.
    pub(super) statement: Unhashed<u32>,
}

/// How `InnoDB` stores a lock.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(super) enum Form {
    /// The lock is one of `PostgreSQL`, or the setting `server_details` is off.
    Plain,
    /// The lock is not in the lock table: the writer's uncommitted version, which has this number, serves as the lock.
    Implicit(u32),
    /// The gap of a next-key request that still waits for its entry. It blocks only later requests.
    Pending,
    /// The lock is in the group with this number.
    Grouped(Group, Unhashed<u64>),
}

impl Form {
    pub(super) fn group_number(self) -> Option<u64> {
        if let Self::Grouped(_, Unhashed(number)) = self { Some(number) } else { None }
    }
}

/// What a lock of `InnoDB` covers.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(super) enum Kind {
    /// An intention lock on a table. In the simulator, it never blocks a statement.
    Table,
    Record,
    Gap,
    /// A record and the gap before it.
    NextKey,
    InsertIntention,
}

/// A transaction's locks of one kind and mode in one index. `InnoDB` stores them together, and counts them as one when
/// it chooses the victim of a deadlock.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(super) struct Group {
    pub(super) owner: TxnId,
    pub(super) index: IndexId,
    pub(super) kind: Kind,
    pub(super) mode: Mode,
}

#[derive(Clone, Debug, Default, Hash)]
pub(super) struct Locks {
    /// The granted locks by [`Resource::key`].
    granted: Map<Key, Vec<Held>>,
    /// The requests that wait, the oldest first. A transaction has at most one.
    pub(super) waiting: Vec<Lock>,
    /// With `InnoDB`'s own order, what each request waits for, the oldest first.
    pub(super) waits: Vec<Wait>,
    /// The groups with their sequence numbers, the oldest first.
    pub(super) groups: Vec<(Group, Unhashed<u64>)>,
    /// With `InnoDB`'s own order, the locks that were released in this step while a statement waited.
    pub(super) just_released: Unhashed<Vec<Lock>>,
    /// The last sequence number of a lock or a group.
    sequence: Unhashed<u64>,
    /// The number of the statement that is being executed.
    pub(super) statement: Unhashed<u32>,
}

impl Locks {
    /// Returns the granted locks, the oldest first. A lock that is in several groups is listed once.
    pub(super) fn granted(&self) -> Vec<&Held> {
        let is_first = |held: &&Held| {
            let same_key = self.at(held.lock.resource.key());
            !same_key.iter().any(|other| other.lock == held.lock && other.order.0 < held.order.0)
        };
        oldest_first(self.granted.values().flatten().filter(is_first))
    }

    /// Returns the granted locks and the requests, in no particular order.
    pub(super) fn all(&self) -> impl Iterator<Item = &Lock> {
        self.granted.values().flatten().map(|held| &held.lock).chain(&self.waiting)
    }

    pub(super) fn is_empty(&self) -> bool {
        self.granted.is_empty() && self.waiting.is_empty()
    }

    /// Returns the locks on a key and on the gap before it.
    pub(super) fn at(&self, key: &Key) -> &[Held] {
        self.granted.get(key).map_or(&[], Vec::as_slice)
    }

    /// Returns whether the requester already has this lock or a stronger one.
    pub(super) fn holds(&self, request: &Lock) -> bool {
        let covers = |held: &Resource| match (held, &request.resource) {
            // An exclusive lock on a row also covers a shared request for it.
            (Resource::Row(_, Mode::Exclusive), Resource::Row(..)) => true,
            _ => *held == request.resource,
        };
        let mut granted = self.at(request.resource.key()).iter();
        granted.any(|held| held.lock.owner == request.owner && covers(&held.lock.resource))
    }

    /// Returns the granted locks that conflict with a request, the oldest first.
    pub(super) fn obstacles(&self, request: &Lock) -> Vec<&Held> {
        let key = request.resource.key();
        // A gap lock is stored under the gap's upper end. To find the gaps around an inserted key, the search must
        // therefore continue to the end of the index.
        let last_key =
            if matches!(request.resource, Resource::Insertion(_)) { Range::all(key.index).end } else { key.clone() };
        let candidates = self.granted.range(key.clone()..=last_key).flat_map(|(_, held)| held);
        let blocks = |held: &&Held| held.lock.owner != request.owner && request.resource.conflicts_with(&held.lock);
        oldest_first(candidates.filter(blocks))
    }

    /// Returns the transactions that hold a conflicting lock, or have requested a conflicting lock earlier. A request in
    /// `InnoDB`'s own queue has only one blocker.
    pub(super) fn blockers(&self, request: &Lock) -> Vec<TxnId> {
        if let Some(wait) = self.waits.iter().find(|wait| wait.request == *request) {
            return wait.blocker.into_iter().collect();
        }
        // In an upgrade, the requester already has a shared lock on the row, and now wants an exclusive lock.
        let is_upgrade = match &request.resource {
            Resource::Row(key, Mode::Exclusive) => self.holds(&Lock::row(request.owner, key, Mode::Shared)),
            _ => false,
        };
        let blocks = |other: &&Lock| {
            // An upgrade overtakes other exclusive requests for the row, because those requests are waiting for the
            // requester's shared lock.
            let is_overtaken = is_upgrade && other.resource == request.resource;
            !is_overtaken && other.owner != request.owner && request.resource.conflicts_with(other)
        };
        let holders = self.obstacles(request).into_iter().map(|held| held.lock.owner);
        let earlier_requests = self.waiting.iter().take_while(|other| *other != request);
        holders.chain(earlier_requests.filter(blocks).map(|other| other.owner)).collect()
    }

    pub(super) fn must_wait(&self, request: &Lock) -> bool {
        !self.holds(request) && !self.blockers(request).is_empty()
    }

    /// Grants a lock to the statement that is being executed, unless its transaction has it already.
    pub(super) fn grant(&mut self, lock: Lock, form: Form) {
        if !self.holds(&lock) {
            self.add(lock, form, self.statement);
        }
    }

    /// Adds a lock for the statement with this number, unless it exists in the same form.
    pub(super) fn add(&mut self, lock: Lock, form: Form, statement: Unhashed<u32>) {
        self.sequence.0 += 1;
        let locks_at_key = self.granted.entry(lock.resource.key().clone()).or_default();
        if !locks_at_key.iter().any(|held| held.lock == lock && held.form == form) {
            locks_at_key.push(Held { lock, form, order: self.sequence, statement });
        }
    }

    /// Returns the locks on a key and on the gap before it. A caller must not move them to another key.
    pub(super) fn at_mut(&mut self, key: &Key) -> &mut [Held] {
        self.granted.get_mut(key).map_or(&mut [], Vec::as_mut_slice)
    }

    /// Takes out the locks on a key and on the gap before it.
    pub(super) fn take_at(&mut self, key: &Key) -> Vec<Held> {
        self.granted.remove(key).unwrap_or_default()
    }

    /// Takes out the granted locks that pass a test.
    pub(super) fn take_if(&mut self, test: &dyn Fn(&Held) -> bool) -> Vec<Held> {
        let mut taken = Vec::new();
        self.granted.retain(|_, locks_at_key| {
            taken.extend(locks_at_key.extract_if(.., |held| test(held)));
            !locks_at_key.is_empty()
        });
        taken
    }

    /// Turns any implicit lock on a key into an ordinary lock. `InnoDB` does this before it locks that key.
    pub(super) fn make_explicit(&mut self, key: &Key) {
        let is_implicit = |held: &Held| matches!(held.form, Form::Implicit(_));
        if let Some(position) = self.at(key).iter().position(is_implicit) {
            let owner = self.at(key)[position].lock.owner;
            let form = self.join_group(Group { owner, index: key.index, kind: Kind::Record, mode: Mode::Exclusive });
            self.at_mut(key)[position].form = form;
        }
    }

    /// Returns the form of a lock in the newest such group, which is created if there is none.
    pub(super) fn join_group(&mut self, group: Group) -> Form {
        match self.groups.iter().rfind(|(other, _)| *other == group) {
            Some(&(_, number)) => Form::Grouped(group, number),
            None => self.new_group(group),
        }
    }

    pub(super) fn new_group(&mut self, group: Group) -> Form {
        self.sequence.0 += 1;
        self.groups.push((group, self.sequence));
        Form::Grouped(group, self.sequence)
    }

    pub(super) fn awaited_by(&self, txn: TxnId) -> Option<&Lock> {
        self.waiting.iter().find(|request| request.owner == txn)
    }

    pub(super) fn is_awaited(&self, request: &Lock) -> bool {
        self.awaited_by(request.owner) == Some(request)
    }

    pub(super) fn stop_waiting(&mut self, txn: TxnId) {
        self.waiting.retain(|request| request.owner != txn);
    }

    /// Returns the waiting transactions that can continue, the longest-waiting first.
    pub(super) fn unblocked(&self) -> impl Iterator<Item = TxnId> {
        let ended = self.waits.iter().filter(|wait| wait.blocker.is_none()).map(|wait| &wait.request);
        ended.chain(self.waiting.iter().filter(|request| !self.must_wait(request))).map(|request| request.owner)
    }

    /// Returns a cycle of waiting transactions that includes `txn`, if there is one.
    pub(super) fn deadlock(&self, txn: TxnId) -> Option<Vec<TxnId>> {
        shortest_cycle(txn, &|txn| self.awaited_by(txn).map(|request| self.blockers(request)).unwrap_or_default())
    }

    /// Returns the waiting request of each transaction in a cycle.
    pub(super) fn requests_of(&self, cycle: &[TxnId]) -> Vec<Lock> {
        cycle.iter().filter_map(|txn| self.awaited_by(*txn)).cloned().collect()
    }
}

fn oldest_first<'a>(held: impl Iterator<Item = &'a Held>) -> Vec<&'a Held> {
    let mut held: Vec<&Held> = held.collect();
    sort::by_key(&mut held, |held| held.order.0);
    held
}

/// Returns the transactions of a shortest cycle through `start`, beginning with `start`. The search is breadth-first.
pub(super) fn shortest_cycle(start: TxnId, successors: &dyn Fn(TxnId) -> Vec<TxnId>) -> Option<Vec<TxnId>> {
    let mut parents = Map::new();
    let mut queue = VecDeque::from([start]);
    while let Some(txn) = queue.pop_front() {
        for next in successors(txn) {
            if next == start {
                // Follow the parents back to `start`.
                let mut cycle: Vec<_> = core::iter::successors(Some(txn), |txn| parents.get(txn).copied()).collect();
                cycle.reverse();
                return Some(cycle);
            }
            if !parents.contains_key(&next) {
                parents.insert(next, txn);
                queue.push_back(next);
            }
        }
    }
    None
}
