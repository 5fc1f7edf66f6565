//! What each transaction has read and written, and the dependencies that follow (Adya 1999).

use super::TxnId;
use super::catalog::ALL_COLUMNS;
use super::execution::{Change, Execution};
use super::key::Key;
use super::language::Statement;
use super::locks::shortest_cycle;
use super::prepare::Prepared;
use super::store::{Row, Version};
use consistory_kernel::{Map, Set};
use std::rc::Rc;

/// The number of recently committed transactions that are searched for cycles.
const COMMITTED_MAX: usize = 64;

/// Why one transaction must precede another. If there are several reasons, the edge gets the one that is listed first
/// here.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(super) enum Dependency {
    WriteRead,
    WriteWrite,
    ReadWrite,
    /// The writer has added a row to those that the reader's filter selects.
    Phantom,
    /// One open transaction waits for a lock of another. Only the diagram uses such edges.
    Waits,
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(super) struct Edge {
    pub(super) from: TxnId,
    pub(super) to: TxnId,
    pub(super) dependency: Dependency,
    pub(super) key: Key,
}

/// How a read relates to a change of one row.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Timing {
    /// The read saw the state before the change.
    BeforeChange,
    /// The read saw the change, or a later state.
    AfterChange,
    /// The change does not affect the read's result.
    Unaffected,
}

/// A scan, with the version of each key that it has examined.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(super) struct Read {
    pub(super) scan: Rc<Prepared>,
    pub(super) seen: Map<Key, Version>,
    /// Whether the scan may have left out matching rows. It then counts as a read of only the rows that it returned.
    is_partial: bool,
    /// The columns that the scan depends on, as a bit mask. `None` means that the scan depends on each version as a
    /// whole, so every new version counts as a change even if its values are the same.
    pub(super) column_mask: Option<u128>,
}

impl Read {
    /// Returns what a statement has read, or `None` for an insertion. If `tracks_columns` is set, the read
    /// depends on individual columns instead of whole versions.
    pub(super) fn of(execution: &Execution, tracks_columns: bool) -> Option<Self> {
        if execution.prepared.action.is_insert() {
            return None;
        }
        let scan = execution.prepared.clone();
        // A plan has no ranges if the condition excludes all entries of the index. Such a scan reads no row.
        let is_partial = execution.is_partial() || scan.plan.ranges.is_empty();
        let mut seen = execution.seen.clone();
        if is_partial {
            let changed = execution.changes.iter().map(|change| &change.key);
            let returned: Set<&Key> = execution.rows.iter().map(|(key, _)| key).chain(changed).collect();
            seen.retain(|key, _| returned.contains(&key));
        }
        // An SQL query uses only the columns that it names. A short statement such as `read x` normally uses the
        // whole row. If the scan reads only a covering index, a short statement also uses only the named columns.
        let uses_named_columns = matches!(execution.statement, Statement::Query(_)) || scan.plan.is_covering;
        let used = if uses_named_columns { scan.column_mask() } else { ALL_COLUMNS };
        Some(Self { scan, seen, is_partial, column_mask: tracks_columns.then_some(used) })
    }

    /// Returns whether a key is among those that the scan counts as having read, whether or not its row exists.
    pub(super) fn covers(&self, key: &Key) -> bool {
        if self.is_partial { self.seen.contains_key(key) } else { self.scan.filter.covers(key) }
    }

    /// Returns the number of the version of a key that the scan saw, or 0 if it saw none. Returns `None` if the scan
    /// does not cover the key.
    pub(super) fn version_number(&self, key: &Key) -> Option<u32> {
        self.covers(key).then(|| self.seen.get(key).map_or(0, |version| version.number))
    }

    pub(super) fn row(&self, key: &Key) -> Option<&Row> {
        self.seen.get(key)?.row.as_ref()
    }

    pub(super) fn selects(&self, key: &Key) -> bool {
        self.scan.filter.selects(self.row(key))
    }

    pub(super) fn selected(&self) -> impl Iterator<Item = (&Key, &Version)> {
        self.seen.iter().filter(|(_, version)| self.scan.filter.selects(version.row.as_ref()))
    }

    /// Returns whether the scan's result differs between the `old` and the `new` state of a row. `is_selected` says
    /// whether the scan has selected that row.
    pub(super) fn is_affected(&self, is_selected: bool, old: Option<&Row>, new: Option<&Row>) -> bool {
        let changes_selection = self.scan.filter.selects(old) != self.scan.filter.selects(new);
        let is_same = match (self.column_mask, old, new) {
            (Some(column_mask), Some(old), Some(new)) => old.agrees_with(new, column_mask),
            _ => false,
        };
        changes_selection || (is_selected && !is_same)
    }

    /// Returns whether a change affects this read's result, and the read saw the state before the change.
    pub(super) fn has_missed(&self, change: &Change) -> bool {
        self.timing(change) == Timing::BeforeChange
    }

    fn timing(&self, change: &Change) -> Timing {
        let Some(seen_number) = self.version_number(&change.key) else { return Timing::Unaffected };
        if !self.is_affected(self.selects(&change.key), change.old_row(), change.new.row.as_ref()) {
            return Timing::Unaffected;
        }
        // As in `version_number`, 0 stands for a key that has no version.
        let replaced_number = change.old.as_ref().map_or(0, |old| old.number);
        if seen_number <= replaced_number { Timing::BeforeChange } else { Timing::AfterChange }
    }
}

#[derive(Clone, Debug, Default, Hash)]
pub(super) struct Accesses {
    pub(super) reads: Vec<Read>,
    /// The net change of each key.
    pub(super) writes: Map<Key, Change>,
    /// Whether the transaction has overwritten a value that had changed since it read the key.
    pub(super) loses_update: bool,
}

impl Accesses {
    pub(super) fn add(&mut self, read: Option<Read>, changes: &[Change]) {
        if let Some(read) = read {
            // If the same read has occurred before, keep only the latest occurrence.
            self.reads.retain(|earlier| *earlier != read);
            self.reads.push(read);
        }
        for change in changes {
            // The net change keeps the old version of the first write, and takes the new version of the last.
            let net_change = self.writes.entry(change.key.clone()).or_insert_with(|| change.clone());
            net_change.new = change.new.clone();
        }
    }

    /// Returns the dependency that puts this transaction before `other` in a serial order, and the key involved.
    /// Returns `None` if there is no such dependency.
    fn precedes(&self, other: &Self) -> Option<(Dependency, Key)> {
        // The dependencies that arise because `other` has read or overwritten this transaction's writes.
        let from_own_writes = self.writes.values().filter_map(|change| {
            // A statement that blindly overwrites a row does not count as reading it.
            let is_blind_write = |read: &Read| read.scan.only_overwrites() && read.selects(&change.key);
            let has_seen_change = |read: &Read| read.timing(change) == Timing::AfterChange && !is_blind_write(read);
            if other.reads.iter().any(has_seen_change) {
                return Some((Dependency::WriteRead, &change.key));
            }
            let other_change = other.writes.get(&change.key)?;
            let is_overwritten = change.new.number < other_change.new.number;
            is_overwritten.then_some((Dependency::WriteWrite, &change.key))
        });
        // The dependencies that arise because this transaction's reads have missed the writes of `other`.
        let from_own_reads = other.writes.values().flat_map(|change| {
            let reads = self.reads.iter().filter(|read| read.has_missed(change));
            reads.map(|read| {
                // A row is a phantom if a range scan did not select it. A lookup of a single key has no phantoms.
                let has_read_row = read.selects(&change.key) || read.scan.is_single();
                (if has_read_row { Dependency::ReadWrite } else { Dependency::Phantom }, &change.key)
            })
        });
        // The minimum is the dependency that `Dependency` lists first.
        from_own_writes.chain(from_own_reads).min().map(|(dependency, key)| (dependency, key.clone()))
    }
}

/// The serialization graph of the recently committed transactions.
#[derive(Clone, Debug, Default, Hash)]
pub(super) struct Graph {
    pub(super) committed: Map<TxnId, Accesses>,
    edges: Map<TxnId, Vec<Edge>>,
}

impl Graph {
    /// Adds a committed transaction, and returns a shortest cycle through it, if there is any.
    pub(super) fn add(&mut self, txn: TxnId, accesses: Accesses) -> Option<Vec<Edge>> {
        if self.committed.len() == COMMITTED_MAX
            && let Some((oldest, _)) = self.committed.pop_first()
        {
            self.edges.remove(&oldest);
        }
        for (&other, other_accesses) in self.committed.iter() {
            let outgoing = (txn, other, accesses.precedes(other_accesses));
            let incoming = (other, txn, other_accesses.precedes(&accesses));
            for (from, to, reason) in [outgoing, incoming] {
                let edges = self.edges.entry(from).or_default();
                if let Some((dependency, key)) = reason {
                    edges.push(Edge { from, to, dependency, key });
                }
            }
        }
        self.committed.insert(txn, accesses);
        let edges = |from: TxnId| self.edges.get(&from).into_iter().flatten();
        let cycle = shortest_cycle(txn, &|from| edges(from).map(|edge| edge.to).collect())?;
        // Pair each transaction with the next, and the last with the first.
        let pairs = cycle.iter().zip(cycle.iter().cycle().skip(1));
        pairs.map(|(from, to)| edges(*from).find(|edge| edge.to == *to).cloned()).collect()
    }
}
