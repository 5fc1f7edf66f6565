//! The life of a transaction in both engines: its snapshot, its waits and deadlocks, and its commit or abort.

use super::catalog::Catalog;
use super::caveats::Caveat;
use super::dependencies::Edge;
use super::error::Error;
use super::execution::{Execution, Executor, Stop};
use super::language::Statement;
use super::locks::{Lock, Locks, Resource};
use super::op::Reply;
use super::prepare::Prepared;
use super::races::Races;
use super::sessions::{Record, Session};
use super::ssi::Conflicts;
use super::store::{Snapshot, Store};
use super::{Cx, Engine, Level, Mutant, TxnId};
use consistory_kernel::{ChoiceEnum, Fact, Map, MarkKind, ProcessId, trace};
use consistory_protocol_api::blocks::applied_log::Unhashed;
use consistory_protocol_api::decisions::{Weight, because};
use consistory_scene::text;
use std::rc::Rc;

/// A transaction is aborted once all clients together have sent more than this many statements since it began. This
/// bounds the length of the version chains.
const AGE_MAX: u16 = 1_000;
/// How often one statement may make waiting statements continue. If 64 clients wait for one row in `PostgreSQL`, and
/// all of them wake up whenever one ends, they need about half of this.
const RESUMPTIONS_MAX: usize = 4_096;

/// An open transaction.
#[derive(Clone, Debug, Hash)]
pub(super) struct Transaction {
    pub(super) client: ProcessId,
    pub(super) level: Level,
    /// Whether the transaction consists of one statement outside `begin` and `commit`.
    pub(super) is_autocommit: bool,
    /// Below repeatable read, a transaction has a snapshot only during a statement.
    pub(super) snapshot: Option<Snapshot>,
    /// The statement that `Database::run` executes next. Between steps, this is a statement that waits for a lock.
    pub(super) execution: Option<Execution>,
    /// The level that becomes the session's default if this transaction commits.
    pub(super) later_level: Option<Level>,
    /// Whether the transaction has read or written rows, after which its level cannot change.
    pub(super) has_queried: bool,
    /// Whether the current statement has locked an index entry to look for a duplicate key, in `InnoDB`.
    pub(super) checks_duplicates: bool,
    /// How often a real `InnoDB` may have made the transaction wait for a lock that was just being released. Each wait
    /// would add to its weight in a deadlock.
    pub(super) possible_waits: Unhashed<usize>,
    /// The number of the transaction's current statement. Statements are numbered across all clients.
    statement: Unhashed<u32>,
    /// The number of statements that all clients have sent since the transaction began.
    age: u16,
    /// The time of the database's clock when the transaction began.
    began_at: Unhashed<u32>,
}

/// A copy of the locks and the data, taken when a transaction begins to wait. The diagram can show it later.
#[derive(Clone, Debug)]
pub(super) struct Contention {
    /// The waiting requests in the order of the deadlock's cycle, or none if the wait has caused no deadlock.
    pub(super) cycle: Vec<Lock>,
    pub(super) locks: Locks,
    pub(super) store: Store,
}

/// What a step reports to the monitor.
#[derive(Clone, Debug)]
pub(super) enum Event {
    Began(TxnId, ProcessId, Level),
    LevelChanged(ProcessId, Level),
    /// A client's statement has arrived. The number counts the statements of all clients.
    Received(ProcessId, Statement, u32),
    /// The statement that was received last is valid. This is its prepared form.
    Prepared(Rc<Prepared>),
    Executed(Rc<Execution>),
    Responded(ProcessId, Option<Error>),
    Contended(Rc<Contention>),
    /// A transaction must abort because of these two read-write conflicts.
    Dangerous([Edge; 2]),
    Committed(TxnId),
    Aborted(TxnId, Option<Error>),
}

#[derive(Clone, Debug, Default, Hash)]
pub struct Database {
    pub(super) store: Store,
    pub(super) locks: Locks,
    pub(super) conflicts: Conflicts,
    pub(super) open: Map<TxnId, Transaction>,
    pub(super) sessions: Map<ProcessId, Session>,
    pub(super) catalog: Catalog,
    /// Whether a statement has created a table.
    pub(super) has_table: bool,
    /// The next auto-generated id, by table number. A table that has not generated an id yet has no entry.
    pub(super) ids: Map<usize, i64>,
    /// For each table without a key, the last number that was given to a row.
    pub(super) row_numbers: Map<usize, i64>,
    /// The number of statements that the server has received since it started.
    pub(super) received: Unhashed<u32>,
    /// Counts the transaction numbers that have been used or reserved. This is also the next transaction's number.
    pub(super) next_txn: TxnId,
    pub(super) races: Unhashed<Races>,
    pub(super) events: Unhashed<Vec<Event>>,
}

impl Database {
    pub(super) fn transaction_of(&self, client: ProcessId) -> Option<TxnId> {
        self.open.iter().find(|(_, transaction)| transaction.client == client).map(|(txn, _)| *txn)
    }

    /// Begins a transaction for a client. `first` is `BEGIN`, or a statement that starts a transaction implicitly.
    pub(super) fn begin(&mut self, cx: &mut Cx<'_>, client: ProcessId, first: &Statement) -> TxnId {
        let chosen = if let Statement::Begin(level) = *first { level } else { None };
        let settings = &mut self.session(client).settings.0;
        let is_autocommit = !first.is_begin() && !settings.is_autocommit_off.0;
        // `SET TRANSACTION` chooses a level for the next transaction only. That choice is used up now, even if `BEGIN`
        // names another level.
        let next_level = settings.next_level.take();
        let level = cx.config().effective(chosen.or(next_level).or(settings.level));
        let txn = self.take_number(client);
        trace!(cx, "begin", txn, level.choice().name);
        let transaction = Transaction {
            client,
            level,
            is_autocommit,
            snapshot: None,
            execution: None,
            later_level: None,
            has_queried: false,
            checks_duplicates: false,
            possible_waits: Unhashed(0),
            statement: self.received,
            age: 0,
            began_at: Unhashed(self.clock()),
        };
        self.open.insert(txn, transaction);
        self.events.0.push(Event::Began(txn, client, level));
        let level = ("level", Fact::Word(level.choice().label));
        cx.note("isolation.begins", &[("client", Fact::Process(client)), ("txn", Fact::count(txn)), level]);
        txn
    }

    /// Changes the level of an open transaction, which only `PostgreSQL` allows, and only before its first query.
    pub(super) fn change_level(&mut self, cx: &Cx<'_>, txn: TxnId, level: Level) -> Result<(), Error> {
        let level = cx.config().effective(Some(level));
        let transaction = self.transaction(txn);
        let is_too_late = transaction.has_queried && transaction.level != level;
        if cx.config().engine == Engine::MySql || is_too_late {
            return Err(Error::LateLevel);
        }
        transaction.level = level;
        let event = Event::LevelChanged(transaction.client, level);
        self.events.0.push(event);
        Ok(())
    }

    /// Returns a transaction's snapshot, or the one that it would take now.
    pub(super) fn current_snapshot(&self, txn: TxnId) -> Snapshot {
        let Transaction { snapshot, level, .. } = self.open[&txn];
        let is_dirty = level == Level::ReadUncommitted;
        snapshot.unwrap_or(Snapshot { owner: txn, commits: self.store.commits, is_dirty })
    }

    /// Returns a transaction's snapshot, and first takes one if it has none.
    pub(super) fn snapshot(&mut self, cx: &mut Cx<'_>, txn: TxnId) -> Snapshot {
        let mut snapshot = self.current_snapshot(txn);
        snapshot.is_dirty |= cx.has_mutant(Mutant::SeeUncommitted);
        // Each `trace!` marks a line of the pseudocode as executed. "has-no-snapshot" is the line with the `if`, so it
        // is marked whether or not the transaction has a snapshot.
        trace!(cx, "snapshot");
        trace!(cx, "has-no-snapshot");
        let previous_snapshot = self.transaction(txn).snapshot.replace(snapshot);
        if previous_snapshot.is_none() {
            let Transaction { client, level, .. } = self.open[&txn];
            if level >= Level::RepeatableRead {
                because(cx, || self.cause(client, text!("isolation.why.snapshot")).sets(txn));
            }
            trace!(cx, "take-snapshot", snapshot.commits);
        }
        trace!(cx, "visibility");
        snapshot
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

    /// Returns the database's time, in seconds. The clock advances by one with every write, so that it does not depend
    /// on network latencies.
    pub(super) fn clock(&self) -> u32 {
        self.store.writes
    }

    /// Prepares and runs a statement that reads or writes rows.
    pub(super) fn start(&mut self, cx: &mut Cx<'_>, txn: TxnId, statement: Statement) {
        trace!(cx, "on-other");
        let number = self.received;
        let transaction = self.transaction(txn);
        transaction.has_queried = true;
        transaction.checks_duplicates = false;
        transaction.statement = number;
        let level = transaction.level;
        let first_write = self.store.writes + 1;
        // In `PostgreSQL`, `now()` is the start of the transaction. A script's setup stands for separate transactions.
        let is_setup = txn == 0 && self.catalog.sessions() > 0;
        let is_frozen = cx.config().engine == Engine::Postgres && !is_setup;
        let now = if is_frozen { self.open[&txn].began_at.0 } else { self.clock() };
        match Prepared::new(&statement, &self.catalog, cx.config(), now) {
            Ok(prepared) => {
                let prepared = Rc::new(prepared);
                self.events.0.push(Event::Prepared(prepared.clone()));
                // `run` takes its statement from `execution`, for a new statement as well as for a resumed one.
                self.transaction(txn).execution = Some(Execution::new(txn, level, statement, prepared, first_write));
                self.run(cx, txn);
            }
            Err(error) => self.fail(cx, txn, first_write, error),
        }
    }

    /// Continues the waiting statements until all that remain are blocked.
    pub(super) fn resume_waiters(&mut self, cx: &mut Cx<'_>) {
        for _ in 0..RESUMPTIONS_MAX {
            // In `InnoDB`, a cycle can also form when a request gets another blocker.
            self.resolve_deadlocks(cx);
            let Some(txn) = self.locks.unblocked().next() else {
                self.races.0.end_step();
                self.locks.just_released.0.clear();
                return;
            };
            trace!(cx, "resume", txn);
            self.locks.waits.retain(|wait| wait.request.owner != txn);
            self.note_running(txn);
            self.run(cx, txn);
        }
        cx.halt("isolation.halted");
    }

    /// Executes a transaction's statement until it completes, fails or has to wait.
    fn run(&mut self, cx: &mut Cx<'_>, txn: TxnId) {
        let mut execution = self.transaction(txn).execution.take().expect("a waiting transaction has a statement");
        trace!(cx, "run", txn);
        // Every lock that is granted from now on records this statement's number.
        self.locks.statement = self.open[&txn].statement;
        let prepared = execution.prepared.clone();
        let mut executor = Executor { database: self, cx, execution: &mut execution, prepared: &prepared, txn };
        let result = match executor.cx.config().engine {
            Engine::Postgres => executor.execute_postgres(),
            Engine::MySql => executor.execute_innodb(),
        };
        let outputs = execution.rows.iter().try_for_each(|(_, row)| prepared.check_outputs(row));
        let result = outputs.map_err(Stop::Fail).and(result);
        self.locks.stop_waiting(txn);
        match result {
            Ok(()) => self.complete(cx, execution),
            Err(Stop::Wait(request)) => {
                self.transaction(txn).execution = Some(execution);
                self.wait(cx, request);
                self.interrupt_if_scripted(cx, txn);
            }
            Err(Stop::Fail(error) | Stop::Duplicate { error, .. }) => self.fail(cx, txn, execution.first_write, error),
        }
    }

    /// Fails a waiting statement at once if it ends with `UNTIL TIMEOUT` or `UNTIL CANCEL`. A script uses these clauses
    /// to say that the wait is interrupted. This function is called after any deadlock has been resolved.
    fn interrupt_if_scripted(&mut self, cx: &mut Cx<'_>, txn: TxnId) {
        let is_waiting = self.locks.awaited_by(txn).is_some_and(|request| self.locks.must_wait(request));
        if !is_waiting {
            return;
        }
        let execution = self.open.get(&txn).and_then(|transaction| transaction.execution.as_ref());
        let Some(Execution { statement: Statement::Query(query), first_write, .. }) = execution else { return };
        let Some(interruption) = query.until else { return };
        let first_write = *first_write;
        self.transaction(txn).execution = None;
        self.fail(cx, txn, first_write, Error::Interrupted(interruption));
    }

    /// Ends a statement with an error, and undoes either the whole transaction or only the statement. `first_write` is
    /// the number of the first version that the statement could have written.
    fn fail(&mut self, cx: &mut Cx<'_>, txn: TxnId, first_write: u32, error: Error) {
        trace!(cx, "error");
        self.locks.withdraw(txn);
        let Transaction { client, is_autocommit, .. } = self.open[&txn];
        if cx.config().engine == Engine::Postgres || is_autocommit {
            self.abort(cx, txn, Some(error.clone()));
        } else {
            self.undo_from(cx, txn, first_write);
            self.end_statement(cx, txn);
        }
        self.respond(cx, client, Err(error));
    }

    pub(super) fn commit(&mut self, cx: &mut Cx<'_>, txn: TxnId) -> Result<(), Error> {
        trace!(cx, "commit", txn);
        if let Err(error) = self.check_commit(cx, txn) {
            self.abort(cx, txn, Some(error.clone()));
            return Err(error);
        }
        if let Transaction { client, later_level: Some(level), .. } = self.open[&txn] {
            self.session(client).settings.0.level = Some(level);
        }
        let rows = self.store.commit(txn);
        trace!(cx, "install", self.store.commits);
        if !rows.is_empty() && self.open[&txn].level < Level::RepeatableRead {
            // `InnoDB` releases such a transaction's gaps first, when it prepares the commit for the binary log.
            self.locks.release_if(txn, &|held| matches!(held.lock.resource, Resource::Gap(..)));
        }
        if !rows.is_empty() && !cx.has_mutant(Mutant::VolatileCommit) {
            cx.persist(Record::Commit(rows.into()));
        }
        cx.mark(MarkKind::Commit, "isolation.commits", &[("txn", Fact::count(txn))]);
        self.events.0.push(Event::Committed(txn));
        self.end(txn);
        Ok(())
    }

    pub(super) fn abort(&mut self, cx: &mut Cx<'_>, txn: TxnId, error: Option<Error>) {
        trace!(cx, "abort", txn);
        self.undo_all(cx, txn);
        self.conflicts.remove(txn);
        cx.note("isolation.aborts", &[("txn", Fact::count(txn))]);
        self.events.0.push(Event::Aborted(txn, error));
        self.end(txn);
    }

    /// Aborts a transaction that is idle or waits for a lock. A waiting statement fails with `error`.
    pub(super) fn kill(&mut self, cx: &mut Cx<'_>, txn: TxnId, error: Error) {
        let client = self.open[&txn].client;
        let is_blocked = self.open[&txn].execution.is_some();
        self.abort(cx, txn, Some(error.clone()));
        if error == Error::Deadlock && cx.config().engine == Engine::MySql {
            // After a deadlock, `MySQL` also ends the `BEGIN` block. The next statement is a transaction of its own.
            self.session(client).is_in_block = false;
        }
        if is_blocked {
            self.respond(cx, client, Err(error));
        }
    }

    /// Counts a new statement towards the age of every open transaction. Then aborts the first transaction that
    /// is too old.
    pub(super) fn abort_old_transactions(&mut self, cx: &mut Cx<'_>) {
        for transaction in self.open.values_mut() {
            transaction.age += 1;
        }
        let too_old = self.open.iter().find(|(_, transaction)| transaction.age > AGE_MAX);
        if let Some((&txn, _)) = too_old {
            because(cx, || self.verdict(self.open[&txn].client, Weight::Step, text!("isolation.why.too_old")));
            self.kill(cx, txn, Error::TooOld);
        }
    }

    /// Returns the number for a client's new transaction.
    ///
    /// An imported SQL script calls its sessions T1, T2 and so on, and client 1 runs session T1. To match the script,
    /// the first transaction of client 1 is numbered T1, and likewise for the other sessions. The setup transaction T0
    /// comes before all of them. Other transactions get the numbers after the reserved ones.
    fn take_number(&mut self, client: ProcessId) -> TxnId {
        let last_reserved = TxnId::from(self.catalog.sessions());
        let client_number = TxnId::from(client.0);
        let next = self.next_txn;
        let settings = &mut self.session(client).settings.0;
        let is_setup_transaction = next == 0;
        let has_unused_reservation = client_number <= last_reserved && !settings.has_used_number;
        if has_unused_reservation && !is_setup_transaction {
            settings.has_used_number = true;
            return client_number;
        }
        // After T0, the counter skips the reserved numbers. With two sessions, for example, it jumps from 0 to 3.
        self.next_txn = next.max(last_reserved) + 1;
        next
    }

    pub(super) fn transaction(&mut self, txn: TxnId) -> &mut Transaction {
        self.open.get_mut(&txn).expect("the transaction is open")
    }

    /// Returns the number of commits that the oldest snapshot in use sees.
    pub(super) fn oldest_snapshot(&self) -> u32 {
        let snapshots = self.open.values().filter_map(|transaction| transaction.snapshot);
        snapshots.map(|snapshot| snapshot.commits).fold(self.store.commits, u32::min)
    }

    fn complete(&mut self, cx: &mut Cx<'_>, execution: Execution) {
        let txn = execution.txn;
        let Transaction { client, is_autocommit, .. } = self.open[&txn];
        let reply = Reply { is_committed: is_autocommit, ..Reply::of(&execution, &self.catalog, cx.config().engine) };
        because(cx, || self.explain_result(cx, &execution));
        self.events.0.push(Event::Executed(execution.into()));
        self.end_statement(cx, txn);
        trace!(cx, "complete");
        if cx.has_mutant(Mutant::ShortLocks) {
            self.locks.release_all(txn);
        }
        let result = if is_autocommit { self.commit(cx, txn) } else { Ok(()) };
        self.respond(cx, client, result.map(|()| reply));
    }

    pub(super) fn end_statement(&mut self, cx: &mut Cx<'_>, txn: TxnId) {
        let transaction = self.transaction(txn);
        transaction.checks_duplicates = false;
        trace!(cx, "is-weak", transaction.level.choice().name);
        if transaction.level < Level::RepeatableRead || cx.has_mutant(Mutant::NewSnapshots) {
            trace!(cx, "drop-snapshot");
            transaction.snapshot = None;
        }
    }

    /// Queues a lock request. If that closes a cycle, a transaction is aborted.
    fn wait(&mut self, cx: &mut Cx<'_>, request: Lock) {
        let txn = request.owner;
        let holder = self.locks.blockers(&request).first().copied().unwrap_or_default();
        trace!(cx, "wait", txn, holder);
        because(cx, || self.explain_obstacle("isolation.why.waits", Weight::Step, &request));
        self.locks.waiting.push(request);
        cx.note("isolation.waits", &[("txn", Fact::count(txn)), ("holder", Fact::count(holder))]);
        // In a run with `CREATE TABLE`, the diagram shows the locks at every wait. Other runs need only the deadlocks,
        // which are reported below.
        if !self.catalog.declared().is_empty() {
            self.report_contention(Vec::new());
        }
        self.resolve_deadlocks(cx);
    }

    /// Aborts one transaction after another until no deadlock is left.
    fn resolve_deadlocks(&mut self, cx: &mut Cx<'_>) {
        if cx.has_mutant(Mutant::NoDeadlockDetection) {
            return;
        }
        while let Some(cycle) = self.locks.waiting.iter().rev().find_map(|request| self.locks.deadlock(request.owner)) {
            // `InnoDB` aborts the transaction that has done the least work, and `PostgreSQL` aborts the transaction
            // that closes the cycle.
            let victim = if cx.config().engine == Engine::MySql { self.choose_victim(cx, &cycle) } else { cycle[0] };
            if cx.config().engine == Engine::Postgres && self.is_closed_concurrently(&cycle) {
                self.note_race(Caveat::Timing);
            }
            trace!(cx, "deadlock", victim);
            self.report_contention(self.locks.requests_of(&cycle));
            because(cx, || self.explain_deadlock(cx.config().engine, &cycle, victim));
            self.kill(cx, victim, Error::Deadlock);
        }
    }

    fn report_contention(&mut self, cycle: Vec<Lock>) {
        let contention = Contention { cycle, locks: self.locks.clone(), store: self.store.clone() };
        self.events.0.push(Event::Contended(contention.into()));
    }

    fn end(&mut self, txn: TxnId) {
        self.open.remove(&txn);
        self.locks.release_all(txn);
        let oldest = self.oldest_snapshot();
        self.store.vacuum(oldest);
        self.conflicts.forget_before(oldest);
    }
}
