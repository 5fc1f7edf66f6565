//! The life of a transaction in both engines: its snapshot, its waits and deadlocks, and its commit or abort.

use super::key::Key;
use super::locks::{Lock, Locks};
use super::op::{Error, Reply};
use super::schema::Schema;
use super::sessions::{Record, Session};
use super::ssi::Conflicts;
use super::statement::{Action, Output, Scan, Statement};
use super::table::{Snapshot, Table, Version};
use super::{Cx, Engine, Level, Mutant, TxnId};
use consistory_kernel::{ChoiceEnum, Fact, Map, MarkKind, ProcessId, trace};
use consistory_protocol_api::blocks::applied_log::Unhashed;
use std::rc::Rc;

/// The number of statements, of all clients, for which a transaction may stay open. It bounds the version chains.
const AGE_MAX: u16 = 1_000;

#[derive(Clone, Debug, Hash)]
pub(super) struct Transaction {
    pub(super) client: ProcessId,
    pub(super) level: Level,
    /// Whether it consists of one statement outside `begin` and `commit`.
    pub(super) is_autocommit: bool,
    /// Below repeatable read, it has one only during a statement.
    pub(super) snapshot: Option<Snapshot>,
    /// The statement that has started, and waits.
    pub(super) blocked: Option<Execution>,
    /// The level that its commit makes the session's.
    pub(super) later_level: Option<Level>,
    /// Whether it has started a statement on rows, which fixes its level.
    has_queried: bool,
    age: u16,
}

/// A new version, and the one that it follows.
#[derive(Clone, Copy, Debug, Hash)]
pub(super) struct Change {
    pub(super) key: Key,
    pub(super) old: Option<Version>,
    pub(super) new: Version,
}

/// The progress of a statement. After a wait it continues with the key that it waited for.
#[derive(Clone, Debug, Hash)]
pub(super) struct Execution {
    pub(super) txn: TxnId,
    pub(super) level: Level,
    pub(super) statement: Statement,
    /// The last key that it has finished with.
    pub(super) done: Option<Key>,
    /// The number of ranges that `InnoDB` has finished with.
    pub(super) ranges_done: usize,
    pub(super) rows: Vec<(Key, i64)>,
    /// The version on which it has tested its filter, for each key.
    pub(super) seen: Map<Key, Version>,
    pub(super) changes: Vec<Change>,
}

/// Why a statement has not completed.
pub(super) enum Stop {
    Wait(Lock),
    Fail(Error),
}

impl From<Error> for Stop {
    fn from(error: Error) -> Self {
        Self::Fail(error)
    }
}

/// What a step reports to the monitor.
#[derive(Clone, Debug)]
pub(super) enum Event {
    Began(TxnId, ProcessId, Level),
    LevelChanged(ProcessId, Level),
    Received(ProcessId, Statement),
    Executed(Execution),
    Responded(ProcessId, Result<Vec<(Key, i64)>, Error>),
    /// The waiting requests of a cycle, in its order.
    Deadlock(Vec<Lock>),
    /// The two rw conflicts for which a transaction must abort.
    Dangerous([(TxnId, Key, TxnId); 2]),
    Committed(TxnId),
    Aborted(TxnId, Option<Error>),
}

/// The state of the database server.
#[derive(Clone, Debug, Default, Hash)]
pub struct Database {
    pub(super) table: Table,
    pub(super) locks: Locks,
    pub(super) conflicts: Conflicts,
    pub(super) open: Map<TxnId, Transaction>,
    pub(super) sessions: Map<ProcessId, Session>,
    /// The table, if a statement has created it.
    pub(super) schema: Option<Rc<Schema>>,
    /// The number of the next transaction.
    pub(super) begun: TxnId,
    pub(super) events: Unhashed<Vec<Event>>,
}

impl Database {
    pub(super) fn transaction_of(&self, client: ProcessId) -> Option<TxnId> {
        self.open.iter().find(|(_, transaction)| transaction.client == client).map(|(txn, _)| *txn)
    }

    pub(super) fn begin(&mut self, cx: &mut Cx<'_>, client: ProcessId, first: &Statement) -> TxnId {
        let chosen = if let Statement::Begin(level) = *first { level } else { None };
        let settings = &mut self.session(client).settings.0;
        let is_autocommit = !matches!(first, Statement::Begin(_)) && !settings.is_manual.0;
        let level = cx.config().effective(chosen.or(settings.next_level.take()).or(settings.level));
        let txn = self.take_number(client);
        trace!(cx, "begin", txn, level.choice().name);
        self.open.insert(
            txn,
            Transaction {
                client,
                level,
                is_autocommit,
                snapshot: None,
                blocked: None,
                later_level: None,
                has_queried: false,
                age: 0,
            },
        );
        self.events.0.push(Event::Began(txn, client, level));
        let level = ("level", Fact::Word(level.choice().label));
        cx.note("isolation.begins", &[("client", Fact::Process(client)), ("txn", Fact::count(txn)), level]);
        txn
    }

    /// Changes the level of an open transaction, which only `PostgreSQL` allows, and only before its first query.
    pub(super) fn change_level(&mut self, cx: &Cx<'_>, txn: TxnId, level: Level) -> Result<(), Error> {
        let level = cx.config().effective(Some(level));
        let transaction = self.transaction(txn);
        if cx.config().engine == Engine::MySql || (transaction.has_queried && transaction.level != level) {
            return Err(Error::LateLevel);
        }
        transaction.level = level;
        let event = Event::LevelChanged(transaction.client, level);
        self.events.0.push(event);
        Ok(())
    }

    /// Returns a transaction's snapshot, or the one that it would take now.
    pub(super) fn view(&self, txn: TxnId) -> Snapshot {
        let Transaction { snapshot, level, .. } = self.open[&txn];
        snapshot.unwrap_or(Snapshot {
            owner: txn,
            commits: self.table.commits,
            is_dirty: level == Level::ReadUncommitted,
        })
    }

    /// Returns a transaction's snapshot, and first takes one if it has none.
    pub(super) fn snapshot(&mut self, cx: &mut Cx<'_>, txn: TxnId) -> Snapshot {
        let mut snapshot = self.view(txn);
        snapshot.is_dirty |= cx.has_mutant(Mutant::SeeUncommitted);
        trace!(cx, "snapshot");
        trace!(cx, "has-no-snapshot");
        if self.transaction(txn).snapshot.replace(snapshot).is_none() {
            trace!(cx, "take-snapshot", snapshot.commits);
        }
        trace!(cx, "visibility");
        snapshot
    }

    pub(super) fn start(&mut self, cx: &mut Cx<'_>, txn: TxnId, statement: Statement) {
        trace!(cx, "on-other");
        self.transaction(txn).has_queried = true;
        let (level, rows, changes) = (self.open[&txn].level, Vec::new(), Vec::new());
        self.transaction(txn).blocked =
            Some(Execution { txn, level, statement, done: None, ranges_done: 0, rows, seen: Map::new(), changes });
        self.run(cx, txn);
    }

    /// Executes a transaction's statement until it completes, fails or has to wait.
    pub(super) fn run(&mut self, cx: &mut Cx<'_>, txn: TxnId) {
        let mut execution = self.transaction(txn).blocked.take().expect("a waiting transaction has a statement");
        trace!(cx, "run", txn);
        let result = match cx.config().engine {
            engine if let Err(error) = self.validate(engine, &execution.statement) => Err(error.into()),
            Engine::Postgres => self.execute_postgres(cx, &mut execution),
            Engine::MySql => self.execute_innodb(cx, &mut execution),
        };
        self.locks.stop_waiting(txn);
        let Transaction { client, is_autocommit, .. } = self.open[&txn];
        match result {
            Ok(()) => self.complete(cx, execution),
            Err(Stop::Wait(request)) => {
                self.transaction(txn).blocked = Some(execution);
                self.wait(cx, request);
            }
            Err(Stop::Fail(error)) => {
                trace!(cx, "error");
                if cx.config().engine == Engine::Postgres || is_autocommit {
                    self.abort(cx, txn, Some(error));
                } else if let Some(first) = execution.changes.first() {
                    self.table.undo(txn, first.new.number);
                }
                self.respond(cx, client, Err(error));
            }
        }
    }

    /// Finds the errors that do not depend on the table's rows.
    fn validate(&self, engine: Engine, statement: &Statement) -> Result<(), Error> {
        if let Some(Scan { action: Action::Lock(mode), output, .. }) = statement.scan()
            && engine == Engine::Postgres
            && matches!(output.0, Some(Output::Count | Output::Sum))
        {
            return Err(Error::LockedAggregate(*mode));
        }
        let Some(schema) = &self.schema else { return Ok(()) };
        statement.inserts().iter().enumerate().try_for_each(|(index, row)| schema.check_row(index, row.key, row.value))
    }

    /// Applies an action to a selected row.
    pub(super) fn apply(
        &mut self,
        cx: &mut Cx<'_>,
        execution: &mut Execution,
        action: &Action,
        (key, value): (Key, i64),
    ) -> Result<(), Error> {
        let new = match *action {
            Action::Read | Action::Lock(_) => Some(value),
            Action::Update(new) => Some(new),
            Action::Add(amount) => Some(value.checked_add(amount).ok_or(Error::OutOfRange)?),
            Action::Compute(ref new) => Some(new.evaluate(key, value).and_then(Key::integer).ok_or(Error::OutOfRange)?),
            Action::Delete => None,
        };
        if let (Some(schema), Some(new)) = (&self.schema, new) {
            let is_unsigned_result = cx.config().engine == Engine::MySql && new < 0 && !action.overwrites();
            let checked = schema.check_row(execution.rows.len(), key, new);
            checked.map_err(|error| match error {
                Error::Unfit { column_type, .. } if is_unsigned_result && column_type.is_unsigned() => Error::BelowZero,
                other => other,
            })?;
        }
        execution.rows.push((key, new.unwrap_or(value)));
        if !action.is_read() {
            let old = self.table.latest(key);
            self.check_write(cx, execution.txn, key, old)?;
            execution.changes.push(Change { key, old, new: self.table.write(key, execution.txn, new) });
        }
        Ok(())
    }

    pub(super) fn commit(&mut self, cx: &mut Cx<'_>, txn: TxnId) -> Result<(), Error> {
        trace!(cx, "commit", txn);
        if let Err(error) = self.check_commit(cx, txn) {
            self.abort(cx, txn, Some(error));
            return Err(error);
        }
        if let Transaction { client, later_level: Some(level), .. } = self.open[&txn] {
            self.session(client).settings.0.level = Some(level);
        }
        let rows = self.table.commit(txn);
        trace!(cx, "install", self.table.commits);
        if !rows.is_empty() && !cx.has_mutant(Mutant::VolatileCommit) {
            cx.persist(Record::Commit(rows));
        }
        cx.mark(MarkKind::Commit, "isolation.commits", &[("txn", Fact::count(txn))]);
        self.events.0.push(Event::Committed(txn));
        self.end(txn);
        Ok(())
    }

    pub(super) fn abort(&mut self, cx: &mut Cx<'_>, txn: TxnId, error: Option<Error>) {
        trace!(cx, "abort", txn);
        self.table.undo(txn, 0);
        if cx.config().engine == Engine::MySql {
            self.inherit_gaps(cx, txn);
        }
        self.conflicts.remove(txn);
        cx.note("isolation.aborts", &[("txn", Fact::count(txn))]);
        self.events.0.push(Event::Aborted(txn, error));
        self.end(txn);
    }

    /// Aborts a transaction that is idle or waiting, and fails its statement.
    pub(super) fn kill(&mut self, cx: &mut Cx<'_>, txn: TxnId, error: Error) {
        let (client, is_blocked) = (self.open[&txn].client, self.open[&txn].blocked.is_some());
        self.abort(cx, txn, Some(error));
        if error == Error::Deadlock && cx.config().engine == Engine::MySql {
            // The session's next statement is a transaction of its own.
            self.session(client).is_in_block = false;
        }
        if is_blocked {
            self.respond(cx, client, Err(error));
        }
    }

    pub(super) fn abort_old_transactions(&mut self, cx: &mut Cx<'_>) {
        self.open.values_mut().for_each(|transaction| transaction.age += 1);
        let too_old = self.open.iter().find(|(_, transaction)| transaction.age > AGE_MAX);
        if let Some((&txn, _)) = too_old {
            self.kill(cx, txn, Error::TooOld);
        }
    }

    /// Numbers a client's new transaction. After T0, one number is reserved for each session of a script.
    fn take_number(&mut self, client: ProcessId) -> TxnId {
        let reserved = self.schema.as_ref().map_or(0, |schema| TxnId::from(schema.sessions));
        let own = TxnId::from(client.0);
        let next = self.begun;
        let settings = &mut self.session(client).settings.0;
        if next > 0 && own <= reserved && !settings.has_used_number {
            settings.has_used_number = true;
            return own;
        }
        self.begun = next.max(reserved) + 1;
        next
    }

    pub(super) fn transaction(&mut self, txn: TxnId) -> &mut Transaction {
        self.open.get_mut(&txn).expect("the transaction is open")
    }

    fn complete(&mut self, cx: &mut Cx<'_>, execution: Execution) {
        let (txn, rows) = (execution.txn, execution.rows.clone());
        let Transaction { client, level, is_autocommit, .. } = self.open[&txn];
        let is_single = execution.statement.is_single();
        self.events.0.push(Event::Executed(execution));
        trace!(cx, "is-weak", level.choice().name);
        if level < Level::RepeatableRead || cx.has_mutant(Mutant::NewSnapshots) {
            trace!(cx, "drop-snapshot");
            self.transaction(txn).snapshot = None;
        }
        trace!(cx, "complete");
        if cx.has_mutant(Mutant::ShortLocks) {
            self.locks.release_all(txn);
        }
        let result = if is_autocommit { self.commit(cx, txn) } else { Ok(()) };
        self.respond(
            cx,
            client,
            result.map(|()| Reply { serial: 0, txn: Some(txn), is_committed: is_autocommit, is_single, rows }),
        );
    }

    fn wait(&mut self, cx: &mut Cx<'_>, request: Lock) {
        let (txn, holder) = (request.owner, self.locks.blockers(request).next().unwrap_or_default());
        trace!(cx, "wait", txn, holder);
        self.locks.waiting.push(request);
        cx.note("isolation.waits", &[("txn", Fact::count(txn)), ("holder", Fact::count(holder))]);
        if cx.has_mutant(Mutant::NoDeadlockDetection) {
            return;
        }
        while let Some(cycle) = self.locks.deadlock(txn) {
            let victim = if cx.config().engine == Engine::MySql { self.lightest(&cycle) } else { txn };
            trace!(cx, "deadlock", victim);
            self.events.0.push(Event::Deadlock(cycle.iter().filter_map(|txn| self.locks.awaited_by(*txn)).collect()));
            self.kill(cx, victim, Error::Deadlock);
        }
    }

    fn end(&mut self, txn: TxnId) {
        self.open.remove(&txn);
        self.locks.release_all(txn);
        let snapshots = self.open.values().filter_map(|transaction| transaction.snapshot);
        let oldest = snapshots.map(|snapshot| snapshot.commits).fold(self.table.commits, u32::min);
        self.table.vacuum(oldest);
        self.conflicts.forget_before(oldest);
    }
}
