//! The progress of a statement that reads or writes rows. It is kept so that a statement which has waited for a lock
//! can continue where it stopped.

use super::database::Database;
use super::error::Error;
use super::insertion::Stage;
use super::key::Key;
use super::language::{Contention, Statement};
use super::locks::Lock;
use super::prepare::{Action, Prepared};
use super::store::{Row, Version};
use super::writes::Write;
use super::{Cx, Level, TxnId};
use consistory_kernel::Map;
use consistory_protocol_api::decisions::{Weight, because};
use core::cmp::Ordering;
use std::collections::VecDeque;
use std::rc::Rc;

/// A new version of a row, with the row's previous version.
#[derive(Clone, Debug, Hash)]
pub(super) struct Change {
    pub(super) key: Key,
    pub(super) old: Option<Version>,
    pub(super) new: Version,
}

impl Change {
    pub(super) fn old_row(&self) -> Option<&Row> {
        self.old.as_ref()?.row.as_ref()
    }
}

/// Why a statement has not completed.
pub(super) enum Stop {
    Wait(Lock),
    Fail(Error),
    /// A new index entry has the same unique key as `existing`.
    Duplicate {
        existing: Key,
        error: Error,
    },
}

impl From<Error> for Stop {
    fn from(error: Error) -> Self {
        Self::Fail(error)
    }
}

/// The position of a scan in its index.
#[derive(Clone, Debug, Default, Hash)]
pub(super) struct Cursor {
    /// The number of ranges that the scan has finished.
    pub(super) ranges_done: usize,
    /// The last key of the current range that the scan has processed.
    pub(super) done: Option<Key>,
    /// The key at which the scan has waited for a lock. The scan resumes at this key, so it misses any earlier keys
    /// that were inserted during the wait.
    pub(super) waited_at: Option<Key>,
    /// The secondary entry that the scan has newly locked before it began to wait for that entry's row.
    pub(super) provisional: Option<Key>,
    /// Whether the scan has no more keys to look at.
    pub(super) has_ended: bool,
}

/// A row that a scan has found, but that the statement has not yet returned, locked or changed.
#[derive(Clone, Debug, Hash)]
pub(super) struct Found {
    pub(super) key: Key,
    /// The version whose values are used for sorting.
    pub(super) version: Version,
    /// Whether the read of this row has been recorded for serializable snapshot isolation. Only `PostgreSQL` records
    /// reads. In `InnoDB`, this field is always `true`.
    pub(super) is_recorded: bool,
}

/// A statement that reads or writes rows, while it is being executed.
#[derive(Clone, Debug, Hash)]
pub(super) struct Execution {
    pub(super) txn: TxnId,
    pub(super) level: Level,
    pub(super) statement: Statement,
    pub(super) prepared: Rc<Prepared>,
    /// The version number that the statement's first write gets. If the statement fails, versions from this number on
    /// are undone.
    pub(super) first_write: u32,
    pub(super) cursor: Cursor,
    pub(super) found: VecDeque<Found>,
    /// The writes that remain to be done for the current row.
    pub(super) writes: VecDeque<Write>,
    /// The number of rows that an `INSERT` has processed, including the current row.
    pub(super) inserted: usize,
    /// How far the insertion of the current row has got.
    pub(super) stage: Stage,
    /// The `AUTO_INCREMENT` values that `MySQL` has reserved for the statement's remaining rows.
    pub(super) ids: core::ops::Range<i64>,
    /// Whether the id of the current row was generated.
    pub(super) has_generated_id: bool,
    /// The rows that the statement has read, written or deleted, including those that `OFFSET` leaves out.
    pub(super) rows: Vec<(Key, Row)>,
    /// The count of "affected rows" in the statement's result.
    pub(super) affected: usize,
    /// The version of each row that the statement has examined, whether or not the row matched the condition.
    pub(super) seen: Map<Key, Version>,
    pub(super) changes: Vec<Change>,
    /// Whether `SKIP LOCKED` has passed over a row.
    pub(super) has_skipped: bool,
}

impl Execution {
    pub(super) fn new(
        txn: TxnId,
        level: Level,
        statement: Statement,
        prepared: Rc<Prepared>,
        first_write: u32,
    ) -> Self {
        Self {
            txn,
            level,
            statement,
            prepared,
            first_write,
            cursor: Cursor::default(),
            found: VecDeque::new(),
            writes: VecDeque::new(),
            inserted: 0,
            stage: Stage::Next,
            ids: 0..0,
            has_generated_id: false,
            rows: Vec::new(),
            affected: 0,
            seen: Map::new(),
            changes: Vec::new(),
            has_skipped: false,
        }
    }

    /// Returns whether the isolation level is at least repeatable read.
    pub(super) fn is_repeatable(&self) -> bool {
        self.level >= Level::RepeatableRead
    }

    /// Returns whether `count` rows exhaust the statement's `LIMIT` and `OFFSET`.
    pub(super) fn reaches_limit(&self, count: usize) -> bool {
        self.prepared.limit.is_some_and(|limit| count >= limit.saturating_add(self.prepared.offset))
    }

    /// Returns whether the statement may have left out matching rows.
    pub(super) fn is_partial(&self) -> bool {
        self.has_skipped || self.reaches_limit(self.rows.len())
    }

    /// Sorts the found rows by `ORDER BY`. The sort is stable.
    pub(super) fn sort_found(&mut self) {
        let prepared = &self.prepared;
        self.found.make_contiguous().sort_by(|one, other| match (&one.version.row, &other.version.row) {
            (Some(one), Some(other)) => prepared.compare(one, other),
            // Deleted rows, which have no values, sort first.
            (None, Some(_)) => Ordering::Less,
            (Some(_), None) => Ordering::Greater,
            (None, None) => Ordering::Equal,
        });
    }
}

/// Advances an [`Execution`] until it completes, fails or has to wait. The engines and the modules `writes`,
/// `insertion` and `ssi` add its methods.
pub(super) struct Executor<'a, 'c> {
    pub(super) database: &'a mut Database,
    pub(super) cx: &'a mut Cx<'c>,
    pub(super) execution: &'a mut Execution,
    /// The execution's statement, which can be borrowed while the execution changes.
    pub(super) prepared: &'a Prepared,
    pub(super) txn: TxnId,
}

impl Executor<'_, '_> {
    /// Decides what to do about a locked row. Returns `true` if the statement waits for the row. With `SKIP LOCKED`,
    /// notes that a row was skipped and returns `false`. With `NOWAIT`, returns an error.
    pub(super) fn may_wait(&mut self, request: &Lock) -> Result<bool, Error> {
        let Action::Lock(locking) = self.prepared.action else { return Ok(true) };
        match locking.contention {
            Contention::Wait => Ok(true),
            Contention::Skip => {
                because(self.cx, || self.database.explain_obstacle("isolation.why.skips", Weight::Step, request));
                self.execution.has_skipped = true;
                Ok(false)
            }
            Contention::Fail => {
                let client = self.database.open[&self.txn].client;
                let cause = || self.database.explain_obstacle("isolation.why.nowait", Weight::Cause, request);
                because(self.cx, || cause().sets(client));
                Err(Error::Locked(self.prepared.table.name().clone()))
            }
        }
    }
}
