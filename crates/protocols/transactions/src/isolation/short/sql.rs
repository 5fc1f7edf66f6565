//! Writes any statement as SQL for people to read.
//!
//! A short statement, such as `read x`, names no table or column. Its SQL takes those names from a [`Schema`].

use super::{Action, Insert, Keys, Output, Scan, Schema};
use crate::isolation::Level;
use crate::isolation::language::{Expression, Mode, Scope, Spelling, Statement};
use consistory_kernel::ChoiceEnum;

pub(crate) fn sql(statement: &Statement, schema: &Schema) -> String {
    let table = &schema.table;
    match statement {
        Statement::Begin(Some(level)) => format!("BEGIN {}", level_clause(*level)),
        Statement::Begin(None) | Statement::Commit | Statement::Rollback => statement.to_string().to_ascii_uppercase(),
        Statement::SetLevel(Scope::Transaction, level) => format!("SET TRANSACTION {}", level_clause(*level)),
        Statement::SetLevel(Scope::Session | Scope::SessionTransaction, level) => {
            format!("SET SESSION TRANSACTION {}", level_clause(*level))
        }
        Statement::SetLevel(Scope::Characteristics, level) => {
            format!("SET SESSION CHARACTERISTICS AS TRANSACTION {}", level_clause(*level))
        }
        Statement::SetAutocommit(is_on) => format!("SET autocommit={}", u8::from(*is_on)),
        // `CREATE TABLE` uses the schema that it creates, not the schema that was passed.
        Statement::Create(new_schema) => create_sql(new_schema),
        Statement::Insert(_) | Statement::InsertSeveral(_) => {
            // `in_order` puts the key and the value into the order of the table's columns.
            let row_text = |row: &Insert| schema.in_order(row.key.sql(), row.value.to_string()).join(",");
            let rows: Vec<String> = statement.inserts().iter().map(row_text).collect();
            let verb = if statement.inserts()[0].is_upsert { "UPSERT" } else { "INSERT" };
            format!("{verb} INTO {table} VALUES ({})", rows.join("), ("))
        }
        Statement::Scan(scan) => scan_sql(scan, schema),
        Statement::Query(query) => query.text(Spelling::Sql),
        Statement::Define(table) => table.text(Spelling::Sql),
        Statement::SelectLiterals(values) => format!("SELECT {}", Spelling::Sql.literals(values)),
        Statement::BeginWithSnapshot | Statement::SelectConstant => statement.to_string(),
    }
}

fn level_clause(level: Level) -> String {
    // `read-committed` becomes `READ COMMITTED`.
    let name = level.choice().name;
    format!("ISOLATION LEVEL {}", name.replace('-', " ").to_ascii_uppercase())
}

fn create_sql(schema: &Schema) -> String {
    let Schema { table, key, value, .. } = schema;
    let [key_type, value_type] = match schema.types.0 {
        // `int-unsigned` becomes `int unsigned`.
        Some(types) => types.map(|declared| declared.to_string().replace('-', " ")),
        None => [schema.key_type_name(), "int"].map(str::to_owned),
    };
    let columns = schema.in_order(format!("{key} {key_type} PRIMARY KEY"), format!("{value} {value_type}"));
    format!("CREATE TABLE {table} ({})", columns.join(", "))
}

/// Like [`sql`], but avoids `UPSERT`, which neither `PostgreSQL` nor `MySQL` accepts. `has_created_rows` says whether
/// all rows of the upsert were new.
///
/// - If all rows were new, the upsert is written as an `INSERT`.
/// - Otherwise, an upsert of one row is written as an `UPDATE`.
/// - Any other upsert keeps its short notation.
pub(crate) fn portable_sql(statement: &Statement, schema: &Schema, has_created_rows: bool) -> String {
    let Schema { table, key, value, .. } = schema;
    match statement.inserts() {
        [row, ..] if row.is_upsert && has_created_rows => sql(statement, schema).replacen("UPSERT", "INSERT", 1),
        [row] if row.is_upsert => format!("UPDATE {table} SET {value}={} WHERE {key}={}", row.value, row.key.sql()),
        [row, ..] if row.is_upsert => statement.to_string(),
        _ => sql(statement, schema),
    }
}

fn scan_sql(scan: &Scan, schema: &Schema) -> String {
    let Schema { table, key, value, .. } = schema;
    let filter = where_clause(scan, schema);
    let columns = match scan.output.0 {
        Some(Output::Rows) => "*",
        Some(Output::Keys) => key,
        Some(Output::Values) | None => value,
        Some(Output::Count) => "count(*)",
        Some(Output::Sum) => &format!("sum({value})"),
    };
    match &scan.action {
        Action::Read => format!("SELECT {columns} FROM {table}{filter}"),
        Action::Lock(Mode::Shared) => format!("SELECT {columns} FROM {table}{filter} FOR SHARE"),
        Action::Lock(Mode::Exclusive) => format!("SELECT {columns} FROM {table}{filter} FOR UPDATE"),
        Action::Update(new) => format!("UPDATE {table} SET {value}={new}{filter}"),
        Action::Add(amount) => format!("UPDATE {table} SET {value}={value}{amount:+}{filter}"),
        Action::Compute(new) => format!("UPDATE {table} SET {value}={}{filter}", with_column_names(new, schema)),
        Action::Delete => format!("DELETE FROM {table}{filter}"),
    }
}

fn where_clause(Scan { keys, condition, .. }: &Scan, schema: &Schema) -> String {
    let range = match keys.single() {
        Some(key) => format!("{}={}", schema.key, key.sql()),
        None => format!("{} BETWEEN {} AND {}", schema.key, keys.low.sql(), keys.high.sql()),
    };
    match condition {
        None if *keys == Keys::ALL => String::new(),
        None => format!(" WHERE {range}"),
        Some(condition) if *keys == Keys::ALL => format!(" WHERE {}", with_column_names(condition, schema)),
        // A single comparison such as `value > 5` needs no parentheses.
        Some(condition) if condition.as_operation_on_value().is_some() => {
            format!(" WHERE {range} AND {}", with_column_names(condition, schema))
        }
        Some(condition) => format!(" WHERE {range} AND ({})", with_column_names(condition, schema)),
    }
}

/// Writes an expression with the names of the table's columns.
fn with_column_names(expression: &Expression, schema: &Schema) -> String {
    // In a short statement, field 0 is the key and field 1 is the value.
    let names = [&schema.key, &schema.value];
    expression.with_fields(&|field| Expression::Column(names[field].as_str().into())).text(Spelling::Sql)
}
