//! What the diagram shows of the past: the last statements, each client's transaction, and the last cycle, anomaly or error.

use super::database::{Change, Event, Execution};
use super::dependencies::{Dependency, Edge};
use super::key::Key;
use super::locks::Lock;
use super::op::Error;
use super::statement::{Output, Statement};
use super::table::Version;
use super::{Level, TxnId};
use consistory_kernel::{Map, ProcessId, Set};
use std::collections::VecDeque;

/// The number of lines that are kept.
const LINES_MAX: usize = 14;
/// The same in a run with SQL, whose scripts are longer.
const SQL_LINES_MAX: usize = 24;

/// A statement, or its end if that is an error or follows a wait.
#[derive(Clone, Debug)]
pub(super) struct Line {
    pub(super) client: ProcessId,
    pub(super) txn: TxnId,
    /// Its position among the statements of all clients. An end has none.
    pub(super) number: Option<u32>,
    pub(super) statement: Statement,
    pub(super) outcome: Outcome,
    /// Whether it is a `begin` within a transaction.
    pub(super) is_repeated_begin: bool,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) enum Outcome {
    Waits,
    /// A later line has its end.
    Waited,
    /// The next line has its error.
    Failed,
    Rows(Vec<Row>),
    Error(Error),
}

/// A row of a result, with the transaction that wrote its value.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct Row {
    pub(super) key: Key,
    pub(super) value: i64,
    pub(super) writer: TxnId,
    /// Whether a repeatable-read transaction has written the value that another one had already given it.
    pub(super) is_rewritten: bool,
    /// Whether the statement has only created rows.
    pub(super) is_new: bool,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Status {
    Open,
    Committed,
    Aborted(Option<Error>),
}

#[derive(Clone, Debug)]
pub(super) struct Terminal {
    pub(super) txn: TxnId,
    pub(super) level: Level,
    pub(super) status: Status,
    /// Whether its transaction has received a statement.
    has_statement: bool,
}

#[derive(Clone, Copy, Debug)]
pub(super) enum Finding {
    /// The index of its property.
    Anomaly(u8),
    Error(TxnId, Error),
}

/// Everything but the counts starts afresh when a transaction begins while no other is open. A run with SQL
/// does so only after T0, so that a final query does not clear its script.
#[derive(Clone, Debug, Default)]
pub(super) struct Terminals {
    pub(super) clients: Map<ProcessId, Terminal>,
    pub(super) lines: VecDeque<Line>,
    /// The greatest number of lines so far.
    pub(super) longest: usize,
    /// The number of lines so far, including those that are no longer kept.
    pub(super) total: usize,
    /// Whether a statement has had a form that stands for SQL.
    pub(super) has_sql: bool,
    /// Whether a statement has named an isolation level.
    pub(super) has_own_level: bool,
    statements: u32,
    /// The result of the statement that is about to get its response.
    result: Vec<Row>,
    pub(super) finding: Option<Finding>,
    pub(super) edges: Vec<Edge>,
    pub(super) commits: u64,
    /// The transactions that the database has aborted.
    pub(super) aborts: u64,
    pub(super) cycles: u64,
}

/// Returns the edges of a deadlock.
pub(super) fn waits(cycle: &[Lock]) -> Vec<Edge> {
    let edge = |(from, to): (&Lock, &Lock)| {
        Some(Edge { from: from.owner, to: to.owner, dependency: Dependency::Waits, key: from.resource.key()? })
    };
    cycle.iter().zip(cycle.iter().cycle().skip(1)).filter_map(edge).collect()
}

fn rows(execution: &Execution) -> Vec<Row> {
    let is_rewrite = |change: &&Change| {
        let is_same = |old: Version| old.value == change.new.value && old.writer != execution.txn;
        execution.level == Level::RepeatableRead && change.old.is_some_and(is_same)
    };
    let rewritten: Set<Key> = execution.changes.iter().filter(is_rewrite).map(|change| change.key).collect();
    let is_new = execution.changes.iter().all(|change| change.old.is_none_or(|old| old.value.is_none()));
    let row = |&(key, value): &(Key, i64)| {
        let read = if execution.changes.is_empty() { execution.seen.get(&key) } else { None };
        let writer = read.map_or(execution.txn, |version| version.writer);
        Row { key, value, writer, is_rewritten: rewritten.contains(&key), is_new }
    };
    execution.rows.iter().map(row).collect()
}

/// A part of a result as it is shown.
pub(super) struct Cell {
    pub(super) text: String,
    /// The transaction that wrote it. An aggregate has none.
    pub(super) writer: Option<TxnId>,
}

/// Returns what a statement shows of its rows.
pub(super) fn cells(statement: &Statement, rows: &[Row]) -> Vec<Cell> {
    let each =
        |text: fn(&Row) -> String| rows.iter().map(|row| Cell { text: text(row), writer: Some(row.writer) }).collect();
    let aggregate = |text| vec![Cell { text, writer: None }];
    let usual = if statement.is_single() { Output::Values } else { Output::Rows };
    match statement.scan().and_then(|scan| scan.output.0).unwrap_or(usual) {
        Output::Rows => each(|row| format!("{}={}", row.key, row.value)),
        Output::Keys => each(|row| row.key.to_string()),
        Output::Values => each(|row| row.value.to_string()),
        Output::Count => aggregate(rows.len().to_string()),
        Output::Sum if rows.is_empty() => aggregate("NULL".to_owned()),
        Output::Sum => aggregate(rows.iter().map(|row| i128::from(row.value)).sum::<i128>().to_string()),
    }
}

impl Terminals {
    pub(super) fn record(&mut self, event: &Event) {
        match *event {
            Event::Began(txn, client, level) => {
                self.clear_if_idle();
                self.clients.insert(client, Terminal { txn, level, status: Status::Open, has_statement: false });
            }
            Event::LevelChanged(client, level) => {
                if let Some(terminal) = self.clients.get_mut(&client) {
                    terminal.level = level;
                }
            }
            Event::Received(client, ref statement) => {
                if matches!(statement, Statement::SetLevel(..)) {
                    self.clear_if_idle();
                }
                if self.has_sql && matches!(statement, Statement::Begin(_)) && self.open_count() == 1 {
                    self.finding = None;
                    self.edges.clear();
                }
                self.has_sql |= statement.is_sql();
                self.has_own_level |= matches!(statement, Statement::Begin(Some(_)) | Statement::SetLevel(..));
                let txn = self.clients.get(&client).map_or(0, |terminal| terminal.txn);
                let open = self.clients.get_mut(&client).filter(|terminal| terminal.status == Status::Open);
                let is_continued = open.is_some_and(|terminal| core::mem::replace(&mut terminal.has_statement, true));
                let is_repeated_begin = is_continued && matches!(statement, Statement::Begin(_));
                let statement = statement.clone();
                self.statements += 1;
                let number = Some(self.statements);
                self.push(Line { client, txn, number, statement, outcome: Outcome::Waits, is_repeated_begin });
            }
            Event::Responded(client, ref result) => self.respond(client, result.as_ref().err().copied()),
            Event::Deadlock(ref cycle) => self.edges = waits(cycle),
            Event::Dangerous(conflicts) => {
                self.edges =
                    conflicts.map(|(from, key, to)| Edge { from, to, dependency: Dependency::ReadWrite, key }).into();
            }
            Event::Committed(txn) => self.end(txn, Status::Committed),
            Event::Aborted(txn, error) => self.end(txn, Status::Aborted(error)),
            Event::Executed(ref execution) => self.result = rows(execution),
        }
    }

    pub(super) fn crash(&mut self) {
        let open = self.clients.values().filter(|terminal| terminal.status == Status::Open);
        for txn in open.map(|terminal| terminal.txn).collect::<Vec<_>>() {
            self.end(txn, Status::Aborted(Some(Error::Disconnected)));
        }
    }

    /// Returns whether a recent statement of a client's last transaction has read or written a value.
    pub(super) fn has_returned(&self, client: ProcessId, key: Key, value: i64) -> bool {
        let txn = self.clients.get(&client).map(|terminal| terminal.txn);
        let has_value = |rows: &[Row]| rows.iter().any(|row| row.key == key && row.value == value);
        self.lines
            .iter()
            .any(|line| Some(line.txn) == txn && matches!(&line.outcome, Outcome::Rows(rows) if has_value(rows)))
    }

    fn open_count(&self) -> usize {
        self.clients.values().filter(|terminal| terminal.status == Status::Open).count()
    }

    fn clear_if_idle(&mut self) {
        let is_after_setup = self.clients.values().map(|terminal| terminal.txn).eq([0]);
        if self.open_count() == 0 && (is_after_setup || !self.has_sql) {
            let Self { longest, total, has_sql, has_own_level, commits, aborts, cycles, .. } = *self;
            *self = Self { longest, total, has_sql, has_own_level, commits, aborts, cycles, ..Self::default() };
        }
    }

    fn push(&mut self, line: Line) {
        self.total += 1;
        let capacity = if self.has_sql { SQL_LINES_MAX } else { LINES_MAX };
        if self.lines.len() == capacity {
            self.lines.pop_front();
        }
        self.lines.push_back(line);
        self.longest = self.longest.max(self.lines.len());
    }

    fn respond(&mut self, client: ProcessId, error: Option<Error>) {
        let rows = core::mem::take(&mut self.result);
        if let Some(terminal) = self.clients.get(&client)
            && let Some(error) = error.filter(|error| *error != Error::Aborted)
        {
            self.finding = Some(Finding::Error(terminal.txn, error));
        }
        let Some(line) = self.lines.iter_mut().rfind(|line| line.client == client && line.outcome == Outcome::Waits)
        else {
            return;
        };
        let has_waited = line.number != Some(self.statements);
        if !has_waited && error.is_none() {
            line.outcome = Outcome::Rows(rows);
            return;
        }
        line.outcome = if has_waited { Outcome::Waited } else { Outcome::Failed };
        let end = Line { number: None, outcome: error.map_or(Outcome::Rows(rows), Outcome::Error), ..line.clone() };
        self.push(end);
    }

    fn end(&mut self, txn: TxnId, status: Status) {
        if let Some(terminal) = self.clients.values_mut().find(|terminal| terminal.txn == txn) {
            terminal.status = status;
        }
        self.commits += u64::from(status == Status::Committed);
        if let Status::Aborted(Some(error)) = status {
            self.aborts += 1;
            self.finding = Some(Finding::Error(txn, error));
        }
    }
}
