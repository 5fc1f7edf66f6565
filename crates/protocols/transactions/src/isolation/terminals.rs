//! What the diagram shows of the past: the last statements, each client's transaction, and the last cycle,
//! anomaly or error.
//!
//! A "terminal" is one client's view of its session. T0 sets up the data, unless it runs beside another transaction.

use super::database::{Contention, Database, Event};
use super::dependencies::{Dependency, Edge};
use super::error::Error;
use super::key::{IndexId, Key};
use super::language::Statement;
use super::locks::Lock;
use super::prepare::Prepared;
use super::properties::READ_SKEW;
use super::store::Row;
use super::summary::Summary;
use super::{Engine, Isolation, Level, TxnId};
use consistory_kernel::{Map, ProcessId, Set, World};
use std::collections::VecDeque;
use std::rc::Rc;

/// The number of lines that are kept.
const LINES_MAX: usize = 14;
/// The number of lines that are kept in a run with SQL, whose scripts are longer.
const SQL_LINES_MAX: usize = 24;
const SETUP_TXN: TxnId = 0;

/// A line in the diagram's list of statements. Every statement has one. A statement that fails or has waited gets a
/// second line, its "end", with the error or the result.
#[derive(Clone, Debug)]
pub(super) struct Line {
    pub(super) client: ProcessId,
    pub(super) txn: TxnId,
    /// The statement's position in the list, counting the statements of all clients. It is `None` for an end line.
    pub(super) number: Option<u32>,
    /// The number that the database gave the statement on receiving it. The statement's locks have the same number.
    pub(super) received: u32,
    pub(super) statement: Statement,
    /// The prepared form, if the statement is valid and reads or writes rows.
    pub(super) prepared: Option<Rc<Prepared>>,
    pub(super) outcome: StatementOutcome,
    /// Whether the statement is a `begin` inside a transaction that is already open.
    pub(super) is_repeated_begin: bool,
}

#[derive(Clone, Debug)]
pub(super) enum StatementOutcome {
    Waits,
    /// The statement has waited, and a later line has its result or error.
    Waited,
    /// The statement has failed, and the next line has its error.
    Failed,
    /// The statement has succeeded. It has a summary if it reads or writes rows.
    Done(Option<Rc<Summary>>),
    Error(Error),
}

impl Line {
    pub(super) fn summary(&self) -> Option<&Summary> {
        if let StatementOutcome::Done(summary) = &self.outcome { summary.as_deref() } else { None }
    }

    pub(super) fn is_waiting(&self) -> bool {
        matches!(self.outcome, StatementOutcome::Waits)
    }
}

#[derive(Clone, Debug, PartialEq, Eq)]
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
    /// Whether the transaction has received a statement.
    has_statement: bool,
}

#[derive(Clone, Debug)]
pub(super) enum Finding {
    /// An anomaly, given by the index of its property.
    Anomaly(u8),
    Error(TxnId, Error),
}

/// The recent history of all terminals.
///
/// When a transaction begins while no other transaction is open, the history is cleared. Only the totals for the whole
/// run are kept.
///
/// A run with SQL clears the history only once, after T0. An SQL script often ends with a query that shows the
/// outcome, and that query must not erase the script's lines.
#[derive(Clone, Debug, Default)]
pub(super) struct Terminals {
    pub(super) totals: Totals,
    pub(super) clients: Map<ProcessId, Terminal>,
    pub(super) lines: VecDeque<Line>,
    /// The number of statements since the history was last cleared.
    pub(super) statements: u32,
    /// The result of the statement that is about to get its response.
    result: Option<Rc<Summary>>,
    pub(super) finding: Option<Finding>,
    /// The edges of the last dependency cycle, deadlock or dangerous structure.
    pub(super) edges: Vec<Edge>,
    /// Whether a transaction in the last cycle has updated a row after reading an older version of it.
    pub(super) has_update_after_stale_read: bool,
    pub(super) has_lost_update: bool,
    /// The last deadlock or, if there was none, the last wait for a lock. The `u32` is the number of statements that
    /// had arrived by then.
    pub(super) contention: Option<(u32, Rc<Contention>)>,
}

/// What is known about the whole run so far.
#[derive(Clone, Debug, Default)]
#[expect(clippy::struct_excessive_bools, reason = "they are independent")]
pub(super) struct Totals {
    /// The greatest length that [`Terminals::lines`] has had.
    pub(super) longest: usize,
    /// The number of lines so far, including those that are no longer kept.
    pub(super) total: usize,
    /// Whether any statement has come from SQL, according to [`Statement::is_sql`].
    pub(super) has_sql: bool,
    /// Whether a statement has named an isolation level.
    pub(super) has_own_level: bool,
    /// Whether a transaction has begun before T0 had ended.
    has_overlapped_setup: bool,
    /// The columns that statements after the setup have used, as a set of bits, by the number of their table.
    pub(super) used_columns: Map<usize, u128>,
    pub(super) commits: u64,
    /// The number of transactions that the database has aborted.
    pub(super) aborts: u64,
    pub(super) cycles: u64,
    /// The greatest number of rows so far, up to `DIAGRAM_ROWS_MAX`. The diagram reserves room for this many rows.
    pub(super) most_rows: usize,
    /// The indexes whose locks the diagram has shown so far in the run.
    pub(super) locked_indexes: Set<IndexId>,
    /// Whether a statement has waited for a lock so far in the run.
    pub(super) has_waited: bool,
    /// Whether a transaction has had predicate locks so far in the run.
    pub(super) has_had_predicate_locks: bool,
    /// For each kind of `Trouble`, whether it has happened in the run. The index is the kind's discriminant.
    pub(super) troubles: [bool; 3],
}

/// Returns the edges of a deadlock: the owner of each request waits for the owner of the next request. The last request
/// is followed by the first.
pub(super) fn waits(requests: &[Lock]) -> Vec<Edge> {
    let edge = |(from, to): (&Lock, &Lock)| Edge {
        from: from.owner,
        to: to.owner,
        dependency: Dependency::Waits,
        key: from.resource.key().clone(),
    };
    let next_requests = requests.iter().cycle().skip(1);
    requests.iter().zip(next_requests).map(edge).collect()
}

impl Terminals {
    pub(super) fn of(world: &World<Isolation>) -> &Self {
        &world.monitor().terminals.0
    }

    pub(super) fn record(&mut self, event: &Event, database: &Database, engine: Engine) {
        match *event {
            Event::Began(txn, client, level) => {
                self.totals.has_overlapped_setup |=
                    self.clients.values().any(|other| other.txn == SETUP_TXN && other.status == Status::Open);
                self.clear_if_idle();
                self.clients.insert(client, Terminal { txn, level, status: Status::Open, has_statement: false });
            }
            Event::LevelChanged(client, level) => {
                if let Some(terminal) = self.clients.get_mut(&client) {
                    terminal.level = level;
                }
            }
            Event::Received(client, ref statement, received) => {
                if matches!(statement, Statement::SetLevel(..)) {
                    self.clear_if_idle();
                }
                // A run with SQL keeps its lines. But when a transaction begins while no other transaction is open, the
                // earlier findings are out of date.
                if self.totals.has_sql && statement.is_begin() && self.open_count() == 1 {
                    self.finding = None;
                    self.edges.clear();
                    self.contention = None;
                }
                self.totals.has_sql |= statement.is_sql();
                self.totals.has_own_level |= matches!(statement, Statement::Begin(Some(_)) | Statement::SetLevel(..));
                let txn = self.clients.get(&client).map_or(SETUP_TXN, |terminal| terminal.txn);
                let mut is_repeated_begin = false;
                if let Some(terminal) = self.clients.get_mut(&client)
                    && terminal.status == Status::Open
                {
                    is_repeated_begin = terminal.has_statement && statement.is_begin();
                    terminal.has_statement = true;
                }
                let statement = statement.clone();
                self.statements += 1;
                let number = Some(self.statements);
                self.push(Line {
                    client,
                    txn,
                    number,
                    received,
                    statement,
                    prepared: None,
                    outcome: StatementOutcome::Waits,
                    is_repeated_begin,
                });
            }
            Event::Prepared(ref prepared) => self.add_prepared(prepared),
            Event::Responded(client, ref error) => self.respond(client, error.as_ref()),
            Event::Contended(ref contention) => {
                let is_deadlock = !contention.cycle.is_empty();
                if is_deadlock {
                    self.edges = waits(&contention.cycle);
                }
                let has_earlier_deadlock =
                    self.contention.as_ref().is_some_and(|(_, earlier)| !earlier.cycle.is_empty());
                if is_deadlock || !has_earlier_deadlock {
                    self.contention = Some((self.statements, contention.clone()));
                }
            }
            Event::Dangerous(ref conflicts) => self.edges = conflicts.to_vec(),
            Event::Committed(txn) => self.end(txn, Status::Committed),
            Event::Aborted(txn, ref error) => self.end(txn, Status::Aborted(error.clone())),
            Event::Executed(ref execution) => {
                self.result = Some(Summary::of(execution, &database.store, engine).into());
            }
        }
    }

    /// Returns whether a transaction only sets up the data for the others.
    pub(super) fn is_setup(&self, txn: TxnId) -> bool {
        txn == SETUP_TXN && !self.totals.has_overlapped_setup
    }

    pub(super) fn crash(&mut self) {
        let open = self.clients.values().filter(|terminal| terminal.status == Status::Open);
        for txn in open.map(|terminal| terminal.txn).collect::<Vec<_>>() {
            self.end(txn, Status::Aborted(Some(Error::Disconnected)));
        }
    }

    /// Returns the rows with this key that the client's last transaction has read or written. Only the statements that
    /// are still in `lines` count.
    pub(super) fn returned(&self, client: ProcessId, key: &Key) -> Vec<&Row> {
        let txn = self.clients.get(&client).map(|terminal| terminal.txn);
        let summaries = self.lines.iter().filter(|line| Some(line.txn) == txn).filter_map(Line::summary);
        summaries.flat_map(|summary| &summary.rows).filter(|(row_key, _)| row_key == key).map(|(_, row)| row).collect()
    }

    /// Returns whether the current finding is a read skew that only looks like a lost update: a transaction has updated
    /// a row after a stale read, but all updates have taken effect.
    pub(super) fn has_kept_updates(&self) -> bool {
        matches!(self.finding, Some(Finding::Anomaly(READ_SKEW)))
            && self.has_update_after_stale_read
            && !self.has_lost_update
    }

    fn add_prepared(&mut self, prepared: &Rc<Prepared>) {
        let Some(line) = self.lines.back_mut() else { return };
        line.prepared = Some(prepared.clone());
        // `SELECT *` does not say which columns matter, so only its condition counts.
        let selects_all_columns = prepared.outputs.len() >= prepared.table.columns().len();
        let read = if selects_all_columns { prepared.condition_column_mask() } else { prepared.column_mask() };
        let txn = line.txn;
        if !self.is_setup(txn) {
            *self.totals.used_columns.entry(prepared.table.key().id.table).or_default() |= read | prepared.assigned();
        }
    }

    fn open_count(&self) -> usize {
        self.clients.values().filter(|terminal| terminal.status == Status::Open).count()
    }

    /// Clears the history if no transaction is open. A run with SQL is cleared only right after T0.
    fn clear_if_idle(&mut self) {
        let is_right_after_setup =
            self.clients.len() == 1 && self.clients.values().all(|terminal| self.is_setup(terminal.txn));
        if self.open_count() == 0 && (is_right_after_setup || !self.totals.has_sql) {
            *self = Self { totals: core::mem::take(&mut self.totals), ..Self::default() };
        }
    }

    fn push(&mut self, line: Line) {
        self.totals.total += 1;
        let capacity = if self.totals.has_sql { SQL_LINES_MAX } else { LINES_MAX };
        if self.lines.len() == capacity {
            // A waiting statement keeps its line, from which the line of its result is made.
            self.lines.remove(self.lines.iter().position(|line| !line.is_waiting()).unwrap_or(0));
        }
        self.lines.push_back(line);
        self.totals.longest = self.totals.longest.max(self.lines.len());
    }

    fn respond(&mut self, client: ProcessId, error: Option<&Error>) {
        let done = StatementOutcome::Done(self.result.take());
        // `Error::Aborted` only says that the transaction was aborted earlier, so it is not a new finding.
        if let Some(terminal) = self.clients.get(&client)
            && let Some(error) = error
            && *error != Error::Aborted
        {
            self.finding = Some(Finding::Error(terminal.txn, error.clone()));
        }
        let Some(line) = self.lines.iter_mut().rfind(|line| line.client == client && line.is_waiting()) else {
            return;
        };
        // If this statement is no longer the latest statement, it must have waited.
        let has_waited = line.number != Some(self.statements);
        if !has_waited && error.is_none() {
            line.outcome = done;
            return;
        }
        line.outcome = if has_waited { StatementOutcome::Waited } else { StatementOutcome::Failed };
        let outcome = error.cloned().map_or(done, StatementOutcome::Error);
        let end = Line { number: None, outcome, ..line.clone() };
        self.push(end);
    }

    fn end(&mut self, txn: TxnId, status: Status) {
        if let Some(terminal) = self.clients.values_mut().find(|terminal| terminal.txn == txn) {
            terminal.status = status.clone();
        }
        if status == Status::Committed {
            self.totals.commits += 1;
        }
        if let Status::Aborted(Some(error)) = status {
            self.totals.aborts += 1;
            self.finding = Some(Finding::Error(txn, error));
        }
    }
}
