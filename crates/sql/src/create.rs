//! `CREATE TABLE`.

use crate::errors::{Engine, Result, about, require_only, unsupported};
use consistory_protocols::transactions::isolation::console::{ColumnType, KeyType, Schema};
use sqlparser::ast::{ColumnDef, ColumnOption, CreateTable, Expr, Ident, TableConstraint};

pub(crate) fn schema(create: &CreateTable, engine: Engine) -> Result<Schema> {
    let shape = || about("sql.table_shape", &create.name);
    let [first, second] = &create.columns[..] else { return Err(shape()) };
    require_plain(create)?;
    let mut schema = Schema::default();
    schema.is_value_first = is_key(create, second);
    if is_key(create, first) == schema.is_value_first {
        return Err(shape());
    }
    let [key, value] = schema.in_order(first, second);
    let value_type = column_type(value, engine)?;
    if value_type.key_type() != KeyType::Integer || key.name.value.eq_ignore_ascii_case(&value.name.value) {
        return Err(shape());
    }
    schema.table = name(create.name.0.last().and_then(|part| part.as_ident()).ok_or_else(shape)?)?;
    schema.key = name(&key.name)?;
    schema.set_types(column_type(key, engine)?, value_type);
    schema.value = name(&value.name)?;
    Ok(schema)
}

/// Refuses what would make a real table behave differently: other constraints, indexes and storage engines.
fn require_plain(create: &CreateTable) -> Result<()> {
    let CreateTable { name, columns, constraints, table_options, .. } = create;
    // Every `INSERT` gives both columns, so no default is ever used.
    let is_plain = |option: &ColumnOption| {
        use ColumnOption::{Comment, Default, NotNull, Null, PrimaryKey};
        matches!(option, PrimaryKey(_) | NotNull | Null | Default(_) | Comment(_))
            || option.to_string() == "AUTO_INCREMENT"
    };
    if let Some(other) = columns.iter().flat_map(|column| &column.options).find(|own| !is_plain(&own.option)) {
        return Err(unsupported(other));
    }
    if let Some(other) = constraints.iter().find(|constraint| !matches!(constraint, TableConstraint::PrimaryKey(_))) {
        return Err(unsupported(other));
    }
    let options = table_options.to_string().to_ascii_uppercase();
    if options.contains("ENGINE = ") && !options.contains("ENGINE = INNODB") {
        return Err(unsupported(table_options));
    }
    let parts: Vec<String> =
        columns.iter().map(ToString::to_string).chain(constraints.iter().map(ToString::to_string)).collect();
    let condition = if create.if_not_exists { "IF NOT EXISTS" } else { "" };
    require_only(create, &format!("CREATE TABLE {condition} {name} ({}) {table_options}", parts.join(", ")))
}

/// Returns whether the primary key may be checked later than each row is written.
pub(crate) fn is_deferred(create: &CreateTable) -> bool {
    let text = create.to_string().replace("NOT DEFERRABLE", "");
    text.contains(" DEFERRABLE") || text.contains(" INITIALLY DEFERRED")
}

fn is_key(create: &CreateTable, column: &ColumnDef) -> bool {
    let is_named =
        |expr: &Expr| matches!(expr, Expr::Identifier(name) if name.value.eq_ignore_ascii_case(&column.name.value));
    let has_column = |constraint: &TableConstraint| {
        let TableConstraint::PrimaryKey(key) = constraint else { return false };
        key.columns.iter().any(|part| is_named(&part.column.expr))
    };
    column.options.iter().any(|own| matches!(own.option, ColumnOption::PrimaryKey(_)))
        || create.constraints.iter().any(has_column)
}

fn column_type(column: &ColumnDef, engine: Engine) -> Result<ColumnType> {
    let text = column.data_type.to_string().to_ascii_lowercase();
    let signed = text.trim_end_matches(" unsigned");
    let sign = if signed == text { "" } else { "-unsigned" };
    let (name, length) = signed.split_at(signed.find('(').unwrap_or(signed.len()));
    // The length of an integer is only a width for display.
    let standard = match name {
        "serial" if engine == Engine::MySql => "bigint-unsigned".to_owned(),
        "integer" | "int4" | "serial" => format!("int{sign}"),
        "int2" => format!("smallint{sign}"),
        "int8" | "bigserial" => format!("bigint{sign}"),
        "char" | "character" if length.is_empty() => "char(1)".to_owned(),
        "char" | "character" => format!("char{length}"),
        "varchar" | "character varying" | "varbinary" if length.is_empty() => "text".to_owned(),
        "varchar" | "character varying" | "varbinary" => format!("varchar{length}"),
        _ => format!("{name}{sign}"),
    };
    ColumnType::parse(&standard).ok_or_else(|| about("sql.column_type", &column.data_type))
}

fn name(name: &Ident) -> Result<String> {
    if Schema::is_name(&name.value) { Ok(name.value.clone()) } else { Err(about("sql.name", name)) }
}
