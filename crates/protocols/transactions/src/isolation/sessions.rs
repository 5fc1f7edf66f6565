//! The clients' sessions: duplicates, lost messages, transaction blocks, and recovery from a crash.
//!
//! A "block" is an explicit transaction, from `begin` to `commit` or `rollback`.
//!
//! Some fields are wrapped in [`Appended`] or `Unhashed`. These wrappers only control how a value is hashed.

use super::appended::Appended;
use super::catalog::{Catalog, Table};
use super::database::{Database, Event};
use super::error::Error;
use super::key::Key;
use super::language::{Scope, Statement, TableDefinition};
use super::op::Reply;
use super::short::Schema;
use super::store::{KeyMap, Store, Version};
use super::{Config, Cx, Engine, Isolation, Level, TxnId};
use consistory_kernel::{Fact, Map, Never, ProcessId, Request, Response, Storage, trace};
use consistory_protocol_api::decisions::{Weight, because};
use consistory_scene::text;
use std::rc::Rc;

/// A client's connection. It is stored on disk only so that a restarted server can tell the client that the connection
/// was reset, as TCP would.
#[derive(Clone, Debug, Default, Hash)]
pub struct Session {
    /// The serial number of the last statement.
    pub(super) serial: u32,
    /// The response to that statement, once it has one.
    response: Option<Response<Reply>>,
    /// The serial number of the last successful reply. If the client's next request acknowledges another number, that
    /// reply was lost.
    replied: u32,
    /// Whether the client is between `begin` and `commit` or `rollback`. This stays `true` if the server aborts the
    /// block's transaction.
    pub(super) is_in_block: bool,
    pub(super) settings: Appended<Settings>,
}

impl Session {
    /// Returns the transaction of the last statement, if that has succeeded.
    pub(super) fn last_txn(&self) -> Option<TxnId> {
        if let Some(Response::Done(reply)) = &self.response { reply.txn } else { None }
    }
}

/// How a session's transactions begin.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub(super) struct Settings {
    /// The session's default level, which overrides the run's.
    pub(super) level: Option<Level>,
    /// A level that applies to the next transaction only.
    pub(super) next_level: Option<Level>,
    /// In an imported script, each client has a transaction number reserved for its first transaction: T1 for client 1,
    /// and so on. This field says whether the client has used that number.
    pub(super) has_used_number: bool,
    /// Whether autocommit is off, as after `SET autocommit = 0`. A statement outside a block then begins a block.
    pub(super) is_autocommit_off: Appended<bool>,
}

#[derive(Clone, Debug, Default, Hash)]
pub struct Durable {
    /// The last committed version of each key.
    pub(super) rows: KeyMap<Version>,
    sessions: Map<ProcessId, Session>,
    /// The counter from which transactions get their numbers. It is 0 until the first transaction begins.
    next_txn: TxnId,
    /// The table of the short statements, such as `read x`, if it was created explicitly.
    pub(super) schema: Option<Rc<Schema>>,
    /// The tables from `CREATE TABLE`.
    pub(super) tables: Vec<Rc<Table>>,
    /// The next id to generate for each table, by the table's position. A table is listed once it has used an id.
    pub(super) ids: Map<usize, i64>,
}

impl Durable {
    pub(super) fn catalog(&self, config: &Config) -> Catalog {
        Catalog::new(&self.tables, self.schema.as_deref(), config)
    }
}

/// A write to the disk. Run digests hash the variants' positions, so their order must not change.
#[derive(Clone, Debug, Hash)]
pub enum Record {
    Commit(Rc<[(Key, Version)]>),
    /// A session, and the number of the next transaction.
    Session(ProcessId, Session, TxnId),
    /// Creates the table of the short statements.
    Create(Rc<Schema>),
    /// Adds a table from SQL's `CREATE TABLE`.
    Define(Rc<Table>),
    /// A table's position, and its next generated id.
    Ids(usize, i64),
}

impl Storage for Durable {
    type Write = Record;
    type Directive = Never;

    fn write(&mut self, record: &Record) {
        match record {
            Record::Create(schema) => self.schema = Some(schema.clone()),
            Record::Define(table) => self.tables.push(table.clone()),
            Record::Ids(table, next) => {
                self.ids.insert(*table, *next);
            }
            Record::Commit(rows) => {
                for (key, version) in rows.iter() {
                    self.rows.insert_mut(key.clone(), version.clone());
                }
            }
            Record::Session(client, session, next_txn) => {
                self.sessions.insert(*client, session.clone());
                self.next_txn = *next_txn;
            }
        }
    }
}

impl Database {
    /// Builds the database's state from the contents of its disk.
    pub(super) fn stored(durable: &Durable, config: &Config) -> Self {
        let mut store = Store::recover(&durable.rows);
        // Only `InnoDB` removes deleted keys from its indexes in a separate purge. After a restart, all committed
        // deletions count as purged, so the purge has advanced as far as the last commit.
        store.purged = config.has_innodb_details().then_some(store.commits);
        Self {
            store,
            sessions: durable.sessions.clone(),
            catalog: durable.catalog(config),
            has_table: durable.schema.is_some() || !durable.tables.is_empty(),
            ids: durable.ids.clone(),
            next_txn: durable.next_txn,
            ..Self::default()
        }
    }

    pub(super) fn recover(cx: &mut Cx<'_>, durable: &Durable) -> Self {
        trace!(cx, "recover", durable.rows.size());
        let mut database = Self::stored(durable, cx.config());
        for (client, _) in durable.sessions.iter().filter(|(_, session)| session.is_in_block) {
            because(cx, || database.verdict(*client, Weight::Step, text!("isolation.why.crashed")));
        }
        // Fail the statements that the crash has left without a response.
        for (client, _) in durable.sessions.iter().filter(|(_, session)| session.response.is_none()) {
            database.respond(cx, *client, Err(Error::Disconnected));
        }
        database
    }

    pub(super) fn on_request(&mut self, cx: &mut Cx<'_>, request: &Request<Isolation>) {
        let Request { client, serial, ref op } = *request;
        self.events.0.clear();
        trace!(cx, "statement", client);
        let session = self.session(client);
        if serial <= session.serial {
            trace!(cx, "duplicate");
            if serial == session.serial
                && let Some(response) = session.response.clone()
            {
                cx.reply(client, serial, response);
            }
            return;
        }
        // If a statement or a reply was lost, the client has timed out. That breaks the connection, and aborts its
        // transaction.
        let last_reply_received = op.received;
        let has_all_statements = serial == session.serial + 1;
        let has_all_replies = session.response.is_some() && last_reply_received == session.replied;
        let has_timed_out = !has_all_statements || !has_all_replies;
        trace!(cx, "has-timed-out");
        if has_timed_out && let Some(txn) = self.transaction_of(client) {
            trace!(cx, "disconnect");
            because(cx, || self.verdict(client, Weight::Step, text!("isolation.why.disconnected")));
            self.kill(cx, txn, Error::Disconnected);
        }
        self.abort_old_transactions(cx);
        // A real purge runs in the background. It is done here, not at the commit, so that statements which the commit
        // unblocks still find the entries that it deleted.
        self.purge(cx);
        let session = self.session(client);
        session.serial = serial;
        session.response = None;
        session.replied = last_reply_received;
        self.dispatch(cx, client, &op.statement);
        if self.session(client).response.is_none() {
            self.persist_session(cx, client);
        }
        self.resume_waiters(cx);
    }

    pub(super) fn session(&mut self, client: ProcessId) -> &mut Session {
        self.sessions.entry(client).or_default()
    }

    /// Responds to a client's current statement, filling in the reply's serial number.
    pub(super) fn respond(&mut self, cx: &mut Cx<'_>, client: ProcessId, result: Result<Reply, Error>) {
        // The other errors have been explained where they arose.
        if let Err(error) = &result
            && !matches!(error, Error::Deadlock | Error::ConcurrentUpdate | Error::ConcurrentDelete | Error::Locked(_))
        {
            because(cx, || self.explain_error(client, error));
        }
        self.events.0.push(Event::Responded(client, result.as_ref().err().cloned()));
        let session = self.session(client);
        let response = match result {
            Ok(reply) => {
                session.replied = session.serial;
                Response::Done(Reply { serial: session.serial, ..reply })
            }
            Err(error) => {
                cx.note("isolation.fails", &[("client", Fact::Process(client)), ("error", Fact::Word(error.name()))]);
                Response::Failed
            }
        };
        session.response = Some(response.clone());
        cx.reply(client, session.serial, response);
        self.persist_session(cx, client);
    }

    fn persist_session(&mut self, cx: &mut Cx<'_>, client: ProcessId) {
        trace!(cx, "save-session", client);
        cx.persist(Record::Session(client, self.session(client).clone(), self.next_txn));
    }

    fn dispatch(&mut self, cx: &mut Cx<'_>, client: ProcessId, statement: &Statement) {
        let mut txn = self.transaction_of(client);
        // A block without a transaction means that the server has aborted the transaction.
        let is_aborted = txn.is_none() && self.session(client).is_in_block;
        trace!(cx, "is-first");
        if txn.is_none() && !is_aborted && statement.needs_transaction() {
            txn = Some(self.begin(cx, client, statement));
        }
        self.received.0 += 1;
        self.events.0.push(Event::Received(client, statement.clone(), self.received.0));
        let session = self.session(client);
        let Appended(settings) = &mut session.settings;
        let Appended(was_autocommit_off) = settings.is_autocommit_off;
        if let Statement::SetAutocommit(is_on) = *statement {
            settings.is_autocommit_off = Appended(!is_on);
        }
        // Switching autocommit back on commits the open transaction.
        let statement = if was_autocommit_off && *statement == Statement::SetAutocommit(true) {
            &Statement::Commit
        } else {
            statement
        };
        let begins_block = statement.is_begin() || (was_autocommit_off && statement.needs_transaction());
        if statement.ends_transaction() {
            session.is_in_block = false;
            settings.next_level = None;
        } else if begins_block {
            session.is_in_block = true;
        }
        let mut reply = Reply::empty(txn);
        let result = match (statement, txn) {
            _ if is_aborted && *statement != Statement::Rollback => {
                trace!(cx, "in-aborted");
                Err(Error::Aborted)
            }
            (_, Some(txn)) if statement.uses_rows() => return self.start(cx, txn, statement.clone()),
            (Statement::BeginWithSnapshot | Statement::SelectConstant | Statement::SelectLiterals(_), Some(txn)) => {
                self.take_snapshot(cx, txn, statement);
                Ok(())
            }
            (Statement::Define(table), _) => self.define(cx, table),
            (Statement::SetLevel(scope, level), _) => self.set_level(cx, client, *scope, *level),
            (Statement::Create(schema), _) => self.create(cx, schema),
            (Statement::Commit, Some(txn)) => {
                trace!(cx, "on-commit");
                reply.is_committed = true;
                self.commit(cx, txn).inspect(|()| because(cx, || self.cause(client, text!("isolation.why.commits"))))
            }
            (Statement::Rollback, Some(txn)) => {
                trace!(cx, "on-rollback");
                because(cx, || self.cause(client, text!("isolation.why.rolls_back")));
                self.abort(cx, txn, None);
                Ok(())
            }
            _ => Ok(()),
        };
        // In `PostgreSQL`, any error aborts the transaction.
        if let (Err(error), Some(txn), Engine::Postgres) = (&result, self.transaction_of(client), cx.config().engine) {
            self.abort(cx, txn, Some(error.clone()));
        }
        self.respond(cx, client, result.map(|()| reply));
    }

    /// Handles `SET TRANSACTION`, `SET SESSION TRANSACTION` and the other statements that set an isolation level.
    fn set_level(&mut self, cx: &Cx<'_>, client: ProcessId, scope: Scope, level: Level) -> Result<(), Error> {
        let txn = self.transaction_of(client);
        let Appended(settings) = &mut self.session(client).settings;
        match (scope, txn, cx.config().engine) {
            (Scope::Transaction, None, Engine::MySql) => settings.next_level = Some(level),
            // Outside a transaction, `PostgreSQL` only warns.
            (Scope::Transaction | Scope::SessionTransaction, None, Engine::Postgres) => {}
            // Inside a transaction, `PostgreSQL` treats `SET SESSION TRANSACTION` like `SET TRANSACTION`.
            (Scope::Transaction, Some(txn), _)
            | (Scope::Session | Scope::SessionTransaction, Some(txn), Engine::Postgres) => {
                return self.change_level(cx, txn, level);
            }
            // After `SET SESSION CHARACTERISTICS`, the level becomes the session's default only if the transaction
            // commits.
            (Scope::Characteristics, Some(txn), Engine::Postgres) => self.transaction(txn).later_level = Some(level),
            (Scope::Session | Scope::SessionTransaction | Scope::Characteristics, ..) => {
                settings.level = Some(level);
                settings.next_level = None;
            }
        }
        Ok(())
    }

    /// Handles a statement that reads no table but may take a snapshot. `PostgreSQL` always takes a snapshot. `MySQL`
    /// takes one only for `WITH CONSISTENT SNAPSHOT` at repeatable read.
    fn take_snapshot(&mut self, cx: &mut Cx<'_>, txn: TxnId, statement: &Statement) {
        if cx.config().engine == Engine::Postgres {
            self.transaction(txn).has_queried = true;
            self.query_snapshot(cx, txn);
        } else if statement.is_begin() && self.open[&txn].level == Level::RepeatableRead {
            self.snapshot(cx, txn);
        }
        self.end_statement(cx, txn);
    }

    fn has_begun_any_transaction(&self) -> bool {
        self.next_txn > 0
    }

    /// Defines the table of the short statements. Fails if a table exists or a transaction has begun.
    fn create(&mut self, cx: &mut Cx<'_>, schema: &Rc<Schema>) -> Result<(), Error> {
        if self.has_table || self.has_begun_any_transaction() {
            return Err(Error::TableExists(self.catalog.tables[0].name().clone()));
        }
        self.catalog = Catalog::new(&[], Some(schema), cx.config());
        self.has_table = true;
        cx.persist(Record::Create(schema.clone()));
        Ok(())
    }

    /// Adds a table, before the first transaction.
    fn define(&mut self, cx: &mut Cx<'_>, definition: &TableDefinition) -> Result<(), Error> {
        let has_short_table = self.has_table && self.catalog.declared().is_empty();
        if self.has_begun_any_transaction() || has_short_table {
            return Err(Error::refused(format!("CREATE TABLE {}", definition.name)));
        }
        let table = self.catalog.define(definition, cx.config())?;
        self.has_table = true;
        cx.persist(Record::Define(table));
        Ok(())
    }
}
