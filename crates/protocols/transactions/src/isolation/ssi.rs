//! Serializable snapshot isolation, as in `PostgreSQL`'s `predicate.c` (Ports and Grittner 2012).
//!
//! A read-write conflict leads from a reader to a concurrent writer whose version the reader did not see. Every
//! dependency cycle under snapshot isolation contains two consecutive conflicts, `in → pivot → out`, where the
//! transaction `out` commits first. This is called a dangerous structure, and one of its transactions is "doomed": it
//! must abort.
//!
//! Commits are numbered, and a snapshot is the number of commits that it sees. The setting `server_details` makes the
//! model follow a real server more closely.

use super::caveats::Caveat;
use super::database::{Database, Event};
use super::dependencies::{Dependency, Edge};
use super::error::Error;
use super::execution::Executor;
use super::key::{Key, Range};
use super::prepare::Prepared;
use super::store::{Snapshot, Version};
use super::{Cx, Mutant, TxnId};
use consistory_kernel::{Fact, Map, Set, trace};
use consistory_protocol_api::decisions::because;
use consistory_scene::sort;

/// `max_pred_locks_per_page`: a transaction that reads more rows of a page than this locks the whole page instead.
/// Here, each table is one page.
const ROW_LOCKS_MAX: usize = 2;

/// A conflict `pivot → out` whose writer, the transaction `out`, has committed.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
struct Out {
    /// The number of the writer's commit. It is the first field, so the conflicts sort in the order of the commits.
    commit: u32,
    key: Key,
    writer: TxnId,
}

pub(super) fn conflict(reader: TxnId, key: Key, writer: TxnId) -> Edge {
    Edge { from: reader, to: writer, dependency: Dependency::ReadWrite, key }
}

/// The state of a serializable transaction, which is a member of [`Conflicts`]. The state is kept after the commit for
/// as long as a concurrent transaction is open.
///
/// The fields `versions`, `pages`, `tables` and `ranges` are the transaction's predicate locks. They record what it has
/// read, and never block. A table is identified by its position in the catalog.
#[derive(Clone, Debug, Default, Hash)]
pub(super) struct Member {
    snapshot: u32,
    commit: Option<u32>,
    has_written: bool,
    /// Whether the transaction must abort at its next read, write or commit.
    pub(super) is_doomed: bool,
    /// The numbers of the versions that the transaction has read, by table.
    versions: Map<usize, Set<u32>>,
    /// The tables whose whole page the transaction has locked, after reading more than [`ROW_LOCKS_MAX`] versions
    /// there. Such a lock covers existing rows, but not insertions.
    pub(super) pages: Set<usize>,
    /// The tables that the transaction has scanned without an index.
    pub(super) tables: Set<usize>,
    /// The ranges of indexes that the transaction has searched.
    pub(super) ranges: Set<Range>,
    /// The number of the transaction's first statement that searched an index of a table or, for `None`, scanned the
    /// table. The key has the positions of the table and the index.
    searched_at: Map<(usize, Option<usize>), u32>,
    /// The writers to which this transaction has a conflict, each with the conflicting key.
    pub(super) writers: Map<TxnId, Key>,
    /// The outgoing conflict whose writer committed first. Only writers that committed before this transaction count.
    first_out: Option<Out>,
    /// The readers that have had a conflict to this transaction, in the order in which the conflicts were found.
    readers: Vec<TxnId>,
}

impl Member {
    /// Returns whether this transaction can have the role `in` of a dangerous structure that ends with `out`.
    fn can_start_structure(&self, out: &Out) -> bool {
        // The transaction `out` must come first in the serial order.
        let comes_after_out = match self.commit {
            None => true,
            Some(commit) if self.has_written => out.commit <= commit,
            // A read-only transaction is ordered by its snapshot, not by its commit.
            Some(_) => out.commit <= self.snapshot,
        };
        !self.is_doomed && comes_after_out
    }
}

/// The serializable transactions, with the conflicts between them.
#[derive(Clone, Debug, Default, Hash)]
pub(super) struct Conflicts(pub(super) Map<TxnId, Member>);

impl Conflicts {
    /// Starts to track the snapshot's transaction, if it is not tracked yet.
    pub(super) fn join(&mut self, snapshot: Snapshot) {
        self.0.entry(snapshot.owner).or_insert_with(|| Member { snapshot: snapshot.commits, ..Member::default() });
    }

    pub(super) fn remove(&mut self, txn: TxnId) {
        self.0.remove(&txn);
        for member in self.0.values_mut() {
            member.writers.remove(&txn);
        }
    }

    /// Forgets the transactions whose commits every open snapshot sees.
    pub(super) fn forget_before(&mut self, oldest_snapshot: u32) {
        self.0.retain(|_, member| member.commit.is_none_or(|commit| commit > oldest_snapshot));
    }

    /// Locks what a scan covers, so that a later insertion there is a conflict. `statement` is the number of the
    /// scanning statement.
    pub(super) fn lock_plan(&mut self, cx: &mut Cx<'_>, txn: TxnId, prepared: &Prepared, statement: u32) {
        let Some(member) = self.0.get_mut(&txn) else { return };
        if cx.has_mutant(Mutant::NoRangeLocks) {
            return;
        }
        let plan = &prepared.plan;
        let index = plan.uses_index(prepared).then_some(plan.index.position);
        member.searched_at.entry((plan.index.table, index)).or_insert(statement);
        for range in &plan.ranges {
            trace!(cx, "ssi-range");
            if cx.config().server_details && !plan.uses_index(prepared) {
                member.tables.insert(plan.index.table);
            } else {
                member.ranges.insert(if cx.config().page_locks { Range::all(plan.index) } else { range.clone() });
            }
        }
    }

    /// Returns a transaction's state, or `None` if the transaction is not serializable. Fails if it is doomed.
    fn member_unless_doomed(&mut self, cx: &mut Cx<'_>, txn: TxnId) -> Result<Option<&mut Member>, Error> {
        let Some(member) = self.0.get_mut(&txn) else { return Ok(None) };
        trace!(cx, "ssi");
        trace!(cx, "ssi-is-doomed");
        if member.is_doomed {
            trace!(cx, "ssi-doomed");
            return Err(Error::Dependencies);
        }
        Ok(Some(member))
    }

    fn member(&mut self, txn: TxnId) -> &mut Member {
        self.0.get_mut(&txn).expect("the transaction is serializable")
    }

    /// Records a conflict from `pivot`, which is still running, to a writer that has committed. Returns the dangerous
    /// structure that this conflict completes, if there is one.
    fn add_out(&mut self, pivot: TxnId, out: Out) -> Option<[Edge; 2]> {
        let first_out = &mut self.member(pivot).first_out;
        if first_out.as_ref().is_none_or(|first| out <= *first) {
            *first_out = Some(out.clone());
        }
        // Look for the structure's `in`: a transaction that has a conflict to the pivot.
        let mut candidates = self.0.iter().filter(|(_, member)| member.can_start_structure(&out));
        let (reader, key) = candidates.find_map(|(txn, member)| Some((*txn, member.writers.get(&pivot)?.clone())))?;
        Some([conflict(reader, key, pivot), conflict(pivot, out.key, out.writer)])
    }
}

impl Executor<'_, '_> {
    /// Records the read of a row. `read` is the version that the transaction has seen, and `writers` wrote the later
    /// versions that it has missed.
    pub(super) fn check_read(&mut self, key: &Key, read: Option<&Version>, writers: &[TxnId]) -> Result<(), Error> {
        let Some(member) = self.database.conflicts.member_unless_doomed(self.cx, self.txn)? else { return Ok(()) };
        trace!(self.cx, "ssi-read", key.fact());
        let table = key.index.table;
        let versions = member.versions.entry(table).or_default();
        if let Some(read) = read
            && read.writer != self.txn
            && read.row.is_some()
        {
            versions.insert(read.number);
        }
        if self.cx.config().server_details && versions.len() > ROW_LOCKS_MAX {
            member.pages.insert(table);
        }
        writers.iter().try_for_each(|writer| self.add_conflict(self.txn, key, *writer))
    }

    /// Records a write that replaces or deletes a version.
    pub(super) fn check_replacement(&mut self, key: &Key, old: &Version) -> Result<(), Error> {
        let table = key.index.table;
        // The transaction now holds a row lock, so a real server drops the transaction's predicate lock on the version.
        let read_versions =
            self.database.conflicts.0.get_mut(&self.txn).and_then(|member| member.versions.get_mut(&table));
        if let Some(versions) = read_versions
            && self.cx.config().server_details
        {
            versions.remove(&old.number);
        }
        self.check_write(key, None, &|reader| {
            let has_version = reader.versions.get(&table).is_some_and(|versions| versions.contains(&old.number));
            has_version || reader.pages.contains(&table) || reader.tables.contains(&table)
        })
    }

    /// Records the insertion of a key into an index.
    pub(super) fn check_insertion(&mut self, entry: &Key) -> Result<(), Error> {
        let key = self.database.catalog.table_of(entry).row_key(entry);
        self.check_write(&key, Some(entry.index.position), &|reader| {
            reader.ranges.iter().any(|range| range.contains(entry))
        })
    }

    /// Records that a table gets a new row, which happens before its indexes are checked.
    pub(super) fn check_table_write(&mut self, key: &Key) -> Result<(), Error> {
        if !self.cx.config().server_details {
            return Ok(());
        }
        self.check_write(key, None, &|reader| reader.tables.contains(&key.index.table))
    }

    /// Records a write, and adds a conflict from each concurrent transaction that has read the written data. `has_read`
    /// decides that from a transaction's predicate locks. `index` is the position of the written index, or `None` for the table.
    fn check_write(
        &mut self,
        key: &Key,
        index: Option<usize>,
        has_read: &dyn Fn(&Member) -> bool,
    ) -> Result<(), Error> {
        let Some(member) = self.database.conflicts.member_unless_doomed(self.cx, self.txn)? else { return Ok(()) };
        trace!(self.cx, "ssi-write", key.fact());
        member.has_written = true;
        let snapshot = member.snapshot;
        let concurrent =
            self.database.conflicts.0.iter().filter(|(_, other)| other.commit.is_none_or(|commit| commit > snapshot));
        let mut readers: Vec<_> = concurrent.filter(|(_, other)| has_read(other)).map(|(reader, _)| *reader).collect();
        if self.cx.config().server_details {
            // The server finds predicate locks in the order in which they were taken, but those on a whole table last.
            let table = key.index.table;
            sort::by_key(&mut readers, |reader| {
                let searched_at = &self.database.conflicts.0[reader].searched_at;
                let searches = searched_at.iter().filter(|((searched, _), _)| *searched == table);
                (searched_at.get(&(table, index)), searches.map(|(_, statement)| statement).min())
            });
        }
        readers.into_iter().try_for_each(|reader| self.add_conflict(reader, key, self.txn))
    }

    /// Adds a conflict, and dooms a transaction if that completes a dangerous structure. The call fails if it dooms the
    /// statement's own transaction.
    fn add_conflict(&mut self, reader: TxnId, key: &Key, writer: TxnId) -> Result<(), Error> {
        let state_unless_doomed = |txn| self.database.conflicts.0.get(&txn).filter(|member| !member.is_doomed);
        let Some(reader_state) = state_unless_doomed(reader) else { return Ok(()) };
        let Some(writer_state) = state_unless_doomed(writer) else { return Ok(()) };
        if reader == writer || reader_state.writers.contains_key(&writer) {
            return Ok(());
        }
        trace!(self.cx, "ssi-conflict", reader, writer);
        let facts = [("reader", Fact::count(reader)), ("writer", Fact::count(writer)), ("key", key.fact())];
        self.cx.note("isolation.conflicts", &facts);
        let writer_commit = writer_state.commit;
        let conflict_from_writer = writer_state.first_out.clone().filter(|out| reader_state.can_start_structure(out));
        self.database.conflicts.member(reader).writers.insert(writer, key.clone());
        self.database.conflicts.member(writer).readers.push(reader);
        if self.database.note_running(self.txn) {
            // Which transaction fails depends on the order of the conflicts and the commits.
            self.database.note_race(Caveat::Timing);
        }
        // The new conflict can complete a structure in two ways:
        // - `reader → writer → out`, where the writer is the pivot;
        // - `in → reader → writer`, where the reader is the pivot and the writer has committed.
        let structure = match (conflict_from_writer, writer_commit) {
            (Some(out), _) => Some([conflict(reader, key.clone(), writer), conflict(writer, out.key, out.writer)]),
            (None, Some(commit)) => self.database.conflicts.add_out(reader, Out { commit, key: key.clone(), writer }),
            (None, None) => None,
        };
        let Some(structure) = structure else { return Ok(()) };
        // A writer that has committed can no longer abort.
        let victim = if writer_commit.is_none() { writer } else { reader };
        self.database.doom(self.cx, victim, structure);
        if victim == self.txn { Err(Error::Dependencies) } else { Ok(()) }
    }
}

impl Database {
    /// Records the commit that is about to happen. If the committing transaction thereby becomes the `out` of a
    /// dangerous structure, this dooms the structure's pivot.
    pub(super) fn check_commit(&mut self, cx: &mut Cx<'_>, txn: TxnId) -> Result<(), Error> {
        let Some(member) = self.conflicts.member_unless_doomed(cx, txn)? else { return Ok(()) };
        let commit = self.store.commits + 1;
        member.commit = Some(commit);
        let readers = member.readers.clone();
        trace!(cx, "ssi-commit");
        // A real server wakes a statement just before it marks the blocker as committed. If the statement commits within
        // that moment, and the blocker could be a pivot, the statement fails.
        let may_be_pivot = |other: TxnId| self.conflicts.0.get(&other).is_some_and(|other| !other.readers.is_empty());
        let is_race =
            |event: &Event| matches!(event, Event::Committed(other) if readers.contains(other) && may_be_pivot(*other));
        if self.events.0.iter().any(is_race) {
            self.note_race(Caveat::Timing);
        }
        let open = self.conflicts.0.iter().filter(|(_, other)| other.commit.is_none() && !other.is_doomed);
        // Each running transaction with a conflict to `txn` may be a pivot. List these with the conflicting keys.
        let mut pivots: Vec<_> =
            open.filter_map(|(pivot, other)| Some((*pivot, other.writers.get(&txn)?.clone()))).collect();
        if cx.config().server_details {
            // Check the pivots in the order of their conflicts, as the server does. The order matters, because a pivot
            // that has been doomed no longer counts as the `in` of another structure.
            sort::by_key(&mut pivots, |(pivot, _)| readers.iter().position(|reader| reader == pivot));
        }
        for (pivot, key) in pivots {
            let structure = self.conflicts.add_out(pivot, Out { commit, key, writer: txn });
            if let Some(structure) = structure
                && !cx.has_mutant(Mutant::NoCommitCheck)
            {
                self.doom(cx, pivot, structure);
            }
        }
        Ok(())
    }

    fn doom(&mut self, cx: &mut Cx<'_>, victim: TxnId, structure: [Edge; 2]) {
        trace!(cx, "ssi-dangerous", victim);
        self.conflicts.member(victim).is_doomed = true;
        because(cx, || self.explain_doom(victim, &structure));
        self.events.0.push(Event::Dangerous(structure));
        cx.note("isolation.dooms", &[("txn", Fact::count(victim))]);
    }
}
