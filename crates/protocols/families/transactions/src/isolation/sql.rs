//! Statements as SQL, and errors as `psql` and `mysql` print them.

use super::Engine;
use super::column_type::{ColumnType, Kind};
use super::filter::Filter;
use super::key::{KeyType, Keys};
use super::op::Error;
use super::schema::Schema;
use super::statement::{Action, Insert, Mode, Output, Scan, Scope, Statement};
use consistory_kernel::ChoiceEnum;

pub(super) fn sql(statement: &Statement, schema: &Schema) -> String {
    let Schema { table, key, value, .. } = schema;
    let level = |level: &super::Level| {
        format!("ISOLATION LEVEL {}", level.choice().name.replace('-', " ").to_ascii_uppercase())
    };
    match statement {
        Statement::Begin(Some(chosen)) => format!("BEGIN {}", level(chosen)),
        Statement::Begin(None) | Statement::Commit | Statement::Rollback => statement.to_string().to_ascii_uppercase(),
        Statement::SetLevel(Scope::Transaction, chosen) => format!("SET TRANSACTION {}", level(chosen)),
        Statement::SetLevel(Scope::Session | Scope::SessionTransaction, chosen) => {
            format!("SET SESSION TRANSACTION {}", level(chosen))
        }
        Statement::SetLevel(Scope::Characteristics, chosen) => {
            format!("SET SESSION CHARACTERISTICS AS TRANSACTION {}", level(chosen))
        }
        Statement::SetAutocommit(is_on) => format!("SET autocommit={}", u8::from(*is_on)),
        Statement::Create(new) if **new != *schema => sql(statement, new),
        Statement::Create(_) => {
            let [key_type, value_type] = match schema.types.0 {
                Some(types) => types.map(|declared| declared.to_string().replace('-', " ")),
                None => [schema.key_type_name(), "int"].map(str::to_owned),
            };
            let columns = schema.in_order(format!("{key} {key_type} PRIMARY KEY"), format!("{value} {value_type}"));
            format!("CREATE TABLE {table} ({})", columns.join(", "))
        }
        Statement::Insert(_) | Statement::InsertSeveral(_) => {
            let row = |row: &Insert| schema.in_order(row.key.literal(), row.value.to_string()).join(",");
            let rows: Vec<String> = statement.inserts().iter().map(row).collect();
            let verb = if statement.inserts()[0].is_upsert { "UPSERT" } else { "INSERT" };
            format!("{verb} INTO {table} VALUES ({})", rows.join("), ("))
        }
        Statement::Scan(scan) => scan_sql(scan, schema),
    }
}

/// Returns a statement as both databases accept it: an upsert is the `INSERT` or the `UPDATE` that it amounts to.
pub(super) fn portable_sql(statement: &Statement, schema: &Schema, is_new: bool) -> String {
    let Schema { table, key, value, .. } = schema;
    match statement.inserts() {
        [row, ..] if row.is_upsert && is_new => sql(statement, schema).replacen("UPSERT", "INSERT", 1),
        [row] if row.is_upsert => format!("UPDATE {table} SET {value}={} WHERE {key}={}", row.value, row.key.literal()),
        [row, ..] if row.is_upsert => statement.to_string(),
        _ => sql(statement, schema),
    }
}

fn scan_sql(scan: &Scan, schema: &Schema) -> String {
    let Schema { table, key, value, .. } = schema;
    let rows = where_clause(&scan.filter, schema);
    let columns = match scan.output.0 {
        Some(Output::Rows) => "*",
        Some(Output::Keys) => key,
        Some(Output::Values) | None => value,
        Some(Output::Count) => "count(*)",
        Some(Output::Sum) => &format!("sum({value})"),
    };
    match &scan.action {
        Action::Read => format!("SELECT {columns} FROM {table}{rows}"),
        Action::Lock(Mode::Shared) => format!("SELECT {columns} FROM {table}{rows} FOR SHARE"),
        Action::Lock(Mode::Exclusive) => format!("SELECT {columns} FROM {table}{rows} FOR UPDATE"),
        Action::Update(new) => format!("UPDATE {table} SET {value}={new}{rows}"),
        Action::Add(amount) => format!("UPDATE {table} SET {value}={value}{amount:+}{rows}"),
        Action::Compute(new) => format!("UPDATE {table} SET {value}={}{rows}", new.text(Some(schema))),
        Action::Delete => format!("DELETE FROM {table}{rows}"),
    }
}

fn where_clause(Filter { keys, condition, .. }: &Filter, schema: &Schema) -> String {
    let range = match keys.single() {
        Some(key) => format!("{}={}", schema.key, key.literal()),
        None => format!("{} BETWEEN {} AND {}", schema.key, keys.start.key.literal(), keys.end.key.literal()),
    };
    match condition {
        None if *keys == Keys::ALL => String::new(),
        None => format!(" WHERE {range}"),
        Some(test) if *keys == Keys::ALL => format!(" WHERE {}", test.text(Some(schema))),
        Some(test) if test.on_value().is_some() => format!(" WHERE {range} AND {}", test.text(Some(schema))),
        Some(test) => format!(" WHERE {range} AND ({})", test.text(Some(schema))),
    }
}

/// Returns what an engine's client prints for a failed statement, unless the error is the simulator's own.
pub(super) fn message(engine: Engine, error: Error, statement: &Statement, schema: &Schema) -> Option<String> {
    match engine {
        Engine::Postgres if error == Error::Aborted && *statement == Statement::Commit => Some("ROLLBACK".to_owned()),
        Engine::Postgres => postgres_message(error, schema),
        Engine::MySql => mysql_message(error, schema),
    }
}

fn postgres_message(error: Error, Schema { table, .. }: &Schema) -> Option<String> {
    let message = match error {
        Error::ConcurrentUpdate => "could not serialize access due to concurrent update",
        Error::ConcurrentDelete => "could not serialize access due to concurrent delete",
        Error::Dependencies => "could not serialize access due to read/write dependencies among transactions",
        Error::Deadlock => "deadlock detected",
        Error::DuplicateKey(_) => &format!("duplicate key value violates unique constraint \"{table}_pkey\""),
        Error::OutOfRange => "bigint out of range",
        Error::Aborted => "current transaction is aborted, commands ignored until end of transaction block",
        Error::LateLevel => "SET TRANSACTION ISOLATION LEVEL must be called before any query",
        Error::TableExists => &format!("relation \"{table}\" already exists"),
        Error::Unfit { column_type: ColumnType(kind), .. } => match kind {
            Kind::Integer { bits: ..=16, .. } => "smallint out of range",
            Kind::Integer { bits: ..=32, .. } => "integer out of range",
            Kind::Integer { .. } => "bigint out of range",
            Kind::Char(most) => &format!("value too long for type character({most})"),
            Kind::Varchar(most) => &format!("value too long for type character varying({most})"),
            Kind::Text => return None,
        },
        Error::LockedAggregate(Mode::Shared) => "FOR SHARE is not allowed with aggregate functions",
        Error::LockedAggregate(Mode::Exclusive) => "FOR UPDATE is not allowed with aggregate functions",
        Error::BelowZero | Error::Disconnected | Error::TooOld => return None,
    };
    Some(format!("ERROR: {message}"))
}

fn mysql_message(error: Error, Schema { table, key, value, .. }: &Schema) -> Option<String> {
    let message = match error {
        Error::Deadlock => "1213 (40001): Deadlock found when trying to get lock; try restarting transaction",
        Error::DuplicateKey(key) => &format!("1062 (23000): Duplicate entry '{key}' for key '{table}.PRIMARY'"),
        Error::OutOfRange => "1690 (22003): BIGINT value is out of range",
        Error::LateLevel => {
            "1568 (25001): Transaction characteristics can't be changed while a transaction is in progress"
        }
        Error::TableExists => &format!("1050 (42S01): Table '{table}' already exists"),
        Error::Unfit { column_type, is_key, row } => {
            let is_text = column_type.key_type() == KeyType::Text;
            let cause = if is_text { "1406 (22001): Data too long" } else { "1264 (22003): Out of range value" };
            &format!("{cause} for column '{}' at row {row}", if is_key { key } else { value })
        }
        Error::BelowZero => "1690 (22003): BIGINT UNSIGNED value is out of range",
        Error::ConcurrentUpdate
        | Error::ConcurrentDelete
        | Error::Dependencies
        | Error::LockedAggregate(_)
        | Error::Aborted
        | Error::Disconnected
        | Error::TooOld => return None,
    };
    Some(format!("ERROR {message}"))
}
