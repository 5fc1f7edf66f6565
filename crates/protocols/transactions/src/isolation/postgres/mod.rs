//! Statements in `PostgreSQL`: every statement finds its rows in a snapshot, and the first updater of a row wins.
//!
//! The model follows §13.2 of the `PostgreSQL` manual, "Transaction Isolation". The module `scan` finds and locks rows,
//! and `unique` checks new keys.

mod scan;
mod unique;

use super::Mutant;
use super::caveats::Caveat;
use super::error::Error;
use super::execution::{Executor, Stop};
use super::key::Key;
use super::language::Mode;
use super::locks::{Form, Lock, Resource};
use super::prepare::Action;
use super::store::Version;
use consistory_protocol_api::decisions::because;

impl Executor<'_, '_> {
    pub(super) fn execute_postgres(&mut self) -> Result<(), Stop> {
        let snapshot = self.database.query_snapshot(self.cx, self.txn);
        match &self.prepared.action {
            Action::Insert(new) => self.insert(new),
            _ => self.scan(snapshot).inspect(|()| self.note_late_failure()),
        }
    }

    /// A doomed transaction fails at the first version that it meets, even a dead one that has not been removed yet.
    /// The simulator meets no dead versions in an index, so its failure can come later.
    fn note_late_failure(&mut self) {
        let is_doomed = self.database.conflicts.0.get(&self.txn).is_some_and(|member| member.is_doomed);
        let may_meet_dead =
            |range| self.database.races.0.has_undone || self.database.store.keys(range).next().is_some();
        if is_doomed && self.prepared.plan.ranges.iter().any(may_meet_dead) {
            self.database.note_race(Caveat::Purge);
        }
    }

    /// Decides whether the statement may continue with a version that is newer than its snapshot. Read committed allows
    /// that. At repeatable read and above, the result is a serialization error.
    fn allow_newer(&self, key: &Key, newer: &Version) -> Result<(), Error> {
        let is_allowed = !self.execution.is_repeatable() || self.cx.has_mutant(Mutant::LastUpdaterWins);
        if is_allowed {
            return Ok(());
        }
        let client = self.database.open[&self.txn].client;
        let cause = || self.database.explain_version("isolation.why.first_updater", self.execution, key, newer);
        because(self.cx, || cause().sets(client).uses(self.txn));
        Err(Error::ConcurrentUpdate)
    }

    /// Returns `Stop::Wait` if other transactions hold a row in a conflicting mode. The statement then waits
    /// until the first of these transactions ends.
    fn wait_for_row(&self, key: &Key, mode: Mode) -> Result<(), Stop> {
        match self.database.locks.blockers(&Lock::row(self.txn, key, mode)).first() {
            Some(holder) => Err(Stop::Wait(Lock { owner: self.txn, resource: Resource::End(*holder, key.clone()) })),
            None => Ok(()),
        }
    }

    fn lock_row(&mut self, key: &Key, mode: Mode) -> Result<(), Stop> {
        self.wait_for_row(key, mode)?;
        self.database.locks.grant(Lock::row(self.txn, key, mode), Form::Plain);
        Ok(())
    }
}
