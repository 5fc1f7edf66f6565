//! Statements in `PostgreSQL`: every statement finds its rows in a snapshot, and the first updater of a row wins.
//!
//! The model follows §13.2 of the `PostgreSQL` manual, "Transaction Isolation". The module `scan` finds and locks rows,
//! and `unique` checks new keys.

mod scan;
mod unique;

use super::caveats::Caveat;
use super::database::Database;
use super::error::Error;
use super::execution::{Execution, Stop};
use super::key::Key;
use super::language::Mode;
use super::locks::{Form, Lock, Resource};
use super::prepare::Action;
use super::store::{Snapshot, Version};
use super::{Cx, Level, Mutant, TxnId};
use consistory_protocol_api::decisions::because;

impl Database {
    pub(super) fn execute_postgres(&mut self, cx: &mut Cx<'_>, execution: &mut Execution) -> Result<(), Stop> {
        let snapshot = self.query_snapshot(cx, execution.txn);
        let prepared = execution.prepared.clone();
        match &prepared.action {
            Action::Insert(new) => self.insert(cx, execution, new),
            _ => self.scan(cx, execution, snapshot).inspect(|()| self.note_late_failure(execution)),
        }
    }

    /// A doomed transaction fails at the first version that it meets, even a dead one that has not been removed yet.
    /// The simulator meets no dead versions in an index, so its failure can come later.
    fn note_late_failure(&mut self, execution: &Execution) {
        let is_doomed = self.conflicts.0.get(&execution.txn).is_some_and(|member| member.is_doomed);
        let may_meet_dead = |range| self.races.0.has_undone || self.store.keys(range).next().is_some();
        if is_doomed && execution.prepared.plan.ranges.iter().any(may_meet_dead) {
            self.note_race(Caveat::Purge);
        }
    }

    /// Returns the snapshot for a query. The first query of a serializable transaction also starts the tracking of the
    /// transaction's conflicts.
    pub(super) fn query_snapshot(&mut self, cx: &mut Cx<'_>, txn: TxnId) -> Snapshot {
        let snapshot = self.snapshot(cx, txn);
        if self.open[&txn].level == Level::Serializable {
            self.conflicts.join(snapshot);
        }
        snapshot
    }

    /// Decides whether the statement may continue with a version that is newer than its snapshot. Read committed allows
    /// that. At repeatable read and above, the result is a serialization error.
    fn allow_newer(&self, cx: &Cx<'_>, execution: &Execution, key: &Key, newer: &Version) -> Result<(), Error> {
        let is_allowed = !execution.is_repeatable() || cx.has_mutant(Mutant::LastUpdaterWins);
        if is_allowed {
            return Ok(());
        }
        let client = self.open[&execution.txn].client;
        because(cx, || {
            self.explain_version("isolation.why.first_updater", execution, key, newer).sets(client).uses(execution.txn)
        });
        Err(Error::ConcurrentUpdate)
    }

    /// Returns `Stop::Wait` if other transactions hold a row in a conflicting mode. The statement then waits
    /// until the first of these transactions ends.
    fn wait_for_row(&self, owner: TxnId, key: &Key, mode: Mode) -> Result<(), Stop> {
        match self.locks.blockers(&Lock::row(owner, key, mode)).first() {
            Some(holder) => Err(Stop::Wait(Lock { owner, resource: Resource::End(*holder, key.clone()) })),
            None => Ok(()),
        }
    }

    fn lock_row(&mut self, owner: TxnId, key: &Key, mode: Mode) -> Result<(), Stop> {
        self.wait_for_row(owner, key, mode)?;
        self.locks.grant(Lock::row(owner, key, mode), Form::Plain);
        Ok(())
    }
}
