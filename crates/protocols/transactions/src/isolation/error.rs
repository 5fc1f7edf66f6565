//! Why a statement fails, and the error messages that `psql` and `mysql` print.

use super::Engine;
use super::language::{ColumnType, Interruption, Kind, Misfit, Mode, Name, Statement, TimeForm};
use consistory_scene::{Text, text};
use std::rc::Rc;

/// The column and the row in which an error has occurred.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(crate) struct Place {
    pub(super) table: Name,
    pub(super) column: Name,
    pub(super) column_type: ColumnType,
    /// Which of the statement's rows has the error, counting from 1.
    pub(super) row: usize,
}

/// Why a statement fails.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(crate) enum Error {
    /// The row to be written has been updated by a concurrent transaction that has committed.
    ConcurrentUpdate,
    /// Like `ConcurrentUpdate`, but the row to be written has been deleted.
    ConcurrentDelete,
    /// Serializable snapshot isolation has found read/write dependencies that could form a cycle.
    Dependencies,
    Deadlock,
    DuplicateKey {
        table: Name,
        index: Name,
        entry: Rc<str>,
    },
    OutOfRange,
    /// The transaction was aborted earlier.
    Aborted,
    Disconnected,
    /// The transaction has been open for more statements than the simulator allows.
    TooOld,
    /// The transaction's isolation level can no longer be set.
    LateLevel,
    TableExists(Name),
    /// A column cannot store a value.
    Unfit {
        place: Rc<Place>,
        misfit: Misfit,
        value: Rc<str>,
    },
    /// Arithmetic on an unsigned column has a negative result, which `MySQL` refuses.
    BelowZero,
    /// `PostgreSQL` cannot lock the rows of an aggregate.
    LockedAggregate(Mode),
    /// A column that is `NOT NULL` would be `NULL`.
    Null {
        place: Rc<Place>,
        /// Whether the statement gives no value for the column, rather than an explicit `NULL`.
        is_omitted: bool,
    },
    /// A row violates the `CHECK` constraint called `name`.
    Check {
        table: Name,
        name: Name,
    },
    DivisionByZero,
    /// A statement with `NOWAIT` would have to wait for a row of this table.
    Locked(Name),
    /// An upsert in `PostgreSQL` has two rows with the same key.
    AffectedTwice,
    UnknownTable(Name),
    UnknownColumn(Name),
    /// A part of the statement is invalid, or not simulated. The text quotes that part.
    Refused(Rc<str>),
    /// A wait for a lock has timed out or has been cancelled.
    Interrupted(Interruption),
    /// Arithmetic on integers of this many bits has overflowed, in `PostgreSQL`.
    Overflow {
        bits: u8,
    },
    /// A computed text is longer than the simulator allows.
    LongText,
}

impl Error {
    pub(super) fn refused(sql: impl AsRef<str>) -> Self {
        Self::Refused(sql.as_ref().into())
    }

    /// Returns the translation key of the error's name.
    pub(super) fn name(&self) -> &'static str {
        self.translation_keys()[0]
    }

    /// Returns two translation keys: the error's name, and a sentence that gives its cause.
    pub(super) fn translation_keys(&self) -> [&'static str; 2] {
        match self {
            Self::ConcurrentUpdate | Self::ConcurrentDelete => {
                ["isolation.error.concurrent_update", "isolation.cause.concurrent_update"]
            }
            Self::Dependencies => ["isolation.error.dependencies", "isolation.cause.dependencies"],
            Self::Deadlock => ["isolation.error.deadlock", "isolation.cause.deadlock"],
            Self::DuplicateKey { .. } | Self::AffectedTwice => {
                ["isolation.error.duplicate_key", "isolation.cause.duplicate_key"]
            }
            Self::OutOfRange => ["isolation.error.out_of_range", "isolation.cause.out_of_range"],
            Self::Aborted => ["isolation.error.aborted", "isolation.cause.aborted"],
            Self::Disconnected => ["isolation.error.disconnected", "isolation.cause.disconnected"],
            Self::TooOld => ["isolation.error.too_old", "isolation.cause.too_old"],
            Self::LateLevel => ["isolation.error.late_level", "isolation.cause.late_level"],
            Self::TableExists(_) => ["isolation.error.table_exists", "isolation.cause.table_exists"],
            Self::Unfit { .. } | Self::BelowZero | Self::Overflow { .. } => {
                ["isolation.error.out_of_range", "isolation.cause.unfit"]
            }
            Self::LockedAggregate(_) => ["isolation.error.locked_aggregate", "isolation.cause.locked_aggregate"],
            Self::Null { .. } | Self::Check { .. } => ["isolation.error.constraint", "isolation.cause.constraint"],
            Self::DivisionByZero => ["isolation.error.division", "isolation.cause.division"],
            Self::Locked(_) => ["isolation.error.locked", "isolation.cause.locked"],
            Self::Interrupted(_) => ["isolation.error.interrupted", "isolation.cause.interrupted"],
            Self::UnknownTable(_) | Self::UnknownColumn(_) => ["isolation.error.unknown", "isolation.cause.unknown"],
            Self::Refused(_) | Self::LongText => ["isolation.error.refused", "isolation.cause.refused"],
        }
    }

    /// Returns the engine's message for the error or, if the engine has none, the simulator's own.
    pub(super) fn text(&self, engine: Engine, statement: &Statement) -> Text {
        match (self.message(engine, statement), self) {
            (Some(message), _) => Text::plain(message),
            (None, Self::Refused(part)) => text!("isolation.error.refused_part", sql = part.to_string()),
            (None, Self::LongText) => Text::key("isolation.error.long_text"),
            (None, _) => Text::key(self.name()),
        }
    }

    /// Returns what the engine's client prints, or `None` if the engine has no such error.
    pub(super) fn message(&self, engine: Engine, statement: &Statement) -> Option<String> {
        match engine {
            // `psql` reports the commit of an aborted transaction as a rollback, not as an error.
            Engine::Postgres if *self == Self::Aborted && *statement == Statement::Commit => {
                Some("ROLLBACK".to_owned())
            }
            Engine::Postgres => self.postgres_message().map(|message| format!("ERROR: {message}")),
            Engine::MySql => self.mysql_message().map(|message| format!("ERROR {message}")),
        }
    }

    fn postgres_message(&self) -> Option<String> {
        let message = match self {
            Self::ConcurrentUpdate => "could not serialize access due to concurrent update",
            Self::ConcurrentDelete => "could not serialize access due to concurrent delete",
            Self::Dependencies => "could not serialize access due to read/write dependencies among transactions",
            Self::Deadlock => "deadlock detected",
            Self::DuplicateKey { index, .. } => &format!("duplicate key value violates unique constraint \"{index}\""),
            Self::OutOfRange => "bigint out of range",
            Self::Overflow { bits: ..=16 } => "smallint out of range",
            Self::Overflow { .. } => "integer out of range",
            Self::Aborted => "current transaction is aborted, commands ignored until end of transaction block",
            Self::LateLevel => "SET TRANSACTION ISOLATION LEVEL must be called before any query",
            Self::TableExists(table) => &format!("relation \"{table}\" already exists"),
            Self::Unfit { place, misfit, value } => &postgres_misfit(place.column_type, *misfit, value),
            Self::LockedAggregate(Mode::Shared) => "FOR SHARE is not allowed with aggregate functions",
            Self::LockedAggregate(Mode::Exclusive) => "FOR UPDATE is not allowed with aggregate functions",
            Self::Null { place, .. } => &format!(
                "null value in column \"{}\" of relation \"{}\" violates not-null constraint",
                place.column, place.table
            ),
            Self::Check { table, name } => {
                &format!("new row for relation \"{table}\" violates check constraint \"{name}\"")
            }
            Self::DivisionByZero => "division by zero",
            Self::Locked(table) => &format!("could not obtain lock on row in relation \"{table}\""),
            Self::Interrupted(Interruption::Timeout) => "canceling statement due to lock timeout",
            Self::Interrupted(Interruption::Cancel) => "canceling statement due to user request",
            Self::AffectedTwice => "ON CONFLICT DO UPDATE command cannot affect row a second time",
            Self::UnknownTable(table) => &format!("relation \"{table}\" does not exist"),
            Self::UnknownColumn(column) => &format!("column \"{column}\" does not exist"),
            Self::BelowZero | Self::Disconnected | Self::TooOld | Self::Refused(_) | Self::LongText => return None,
        };
        Some(message.to_owned())
    }

    fn mysql_message(&self) -> Option<String> {
        let message = match self {
            Self::Deadlock => "1213 (40001): Deadlock found when trying to get lock; try restarting transaction",
            Self::DuplicateKey { table, index, entry } => {
                &format!("1062 (23000): Duplicate entry '{entry}' for key '{table}.{index}'")
            }
            Self::OutOfRange => "1690 (22003): BIGINT value is out of range",
            Self::LateLevel => {
                "1568 (25001): Transaction characteristics can't be changed while a transaction is in progress"
            }
            Self::TableExists(table) => &format!("1050 (42S01): Table '{table}' already exists"),
            Self::Unfit { place, misfit, value } => {
                let cause = mysql_misfit(place.column_type, *misfit, value);
                &format!("{cause} for column '{}' at row {}", place.column, place.row)
            }
            Self::BelowZero => "1690 (22003): BIGINT UNSIGNED value is out of range",
            Self::Null { place, is_omitted: true } => {
                &format!("1364 (HY000): Field '{}' doesn't have a default value", place.column)
            }
            Self::Null { place, .. } => &format!("1048 (23000): Column '{}' cannot be null", place.column),
            Self::Check { name, .. } => &format!("3819 (HY000): Check constraint '{name}' is violated."),
            Self::DivisionByZero => "1365 (22012): Division by 0",
            Self::Locked(_) => {
                "3572 (HY000): Statement aborted because lock(s) could not be acquired immediately and NOWAIT is set."
            }
            Self::Interrupted(Interruption::Timeout) => {
                "1205 (HY000): Lock wait timeout exceeded; try restarting transaction"
            }
            Self::Interrupted(Interruption::Cancel) => "1317 (70100): Query execution was interrupted",
            Self::UnknownTable(table) => &format!("1146 (42S02): Table '{table}' doesn't exist"),
            Self::UnknownColumn(column) => &format!("1054 (42S22): Unknown column '{column}'"),
            Self::ConcurrentUpdate
            | Self::ConcurrentDelete
            | Self::Dependencies
            | Self::LockedAggregate(_)
            | Self::AffectedTwice
            | Self::Aborted
            | Self::Disconnected
            | Self::TooOld
            | Self::Overflow { .. }
            | Self::LongText
            | Self::Refused(_) => return None,
        };
        Some(message.to_owned())
    }
}

/// Returns `PostgreSQL`'s message for a value that does not fit its column.
fn postgres_misfit(column_type: ColumnType, misfit: Misfit, value: &str) -> String {
    let name = match column_type.0 {
        Kind::Integer { bits, .. } if bits <= 16 => "smallint",
        Kind::Integer { bits, .. } if bits <= 32 => "integer",
        Kind::Integer { .. } => "bigint",
        Kind::Char(length) => return format!("value too long for type character({length})"),
        Kind::Varchar(length) => return format!("value too long for type character varying({length})"),
        Kind::Decimal { .. } if misfit == Misfit::TooLarge => return "numeric field overflow".to_owned(),
        Kind::Decimal { .. } | Kind::Numeric => "numeric",
        Kind::Double => "double precision",
        Kind::Text => "text",
        Kind::Boolean => "boolean",
        Kind::Time { form: TimeForm::Date, .. } => "date",
        Kind::Time { form: TimeForm::TimeOfDay, .. } => "time",
        Kind::Time { form: TimeForm::Timestamp, .. } => "timestamp",
    };
    match misfit {
        Misfit::TooLarge => format!("{name} out of range"),
        Misfit::Invalid => format!("invalid input syntax for type {name}: \"{value}\""),
    }
}

/// Returns the start of `MySQL`'s message for a value that does not fit. The caller adds the column and the row.
fn mysql_misfit(column_type: ColumnType, misfit: Misfit, value: &str) -> String {
    match (misfit, column_type.0) {
        (Misfit::TooLarge, _) if column_type.is_text() => "1406 (22001): Data too long".to_owned(),
        (Misfit::TooLarge, _) => "1264 (22003): Out of range value".to_owned(),
        (Misfit::Invalid, Kind::Time { .. }) => format!("1292 (22007): Incorrect datetime value: '{value}'"),
        (Misfit::Invalid, Kind::Integer { .. }) => format!("1366 (HY000): Incorrect integer value: '{value}'"),
        (Misfit::Invalid, _) => format!("1366 (HY000): Incorrect decimal value: '{value}'"),
    }
}
