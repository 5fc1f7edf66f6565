//! `CREATE TABLE`.

use crate::errors::{Result, about, require_only, unsupported};
use consistory_protocols::transactions::isolation::console::{KeyType, Schema};
use sqlparser::ast::{ColumnDef, ColumnOption, CreateTable, Expr, Ident, TableConstraint};

const INTEGER_TYPES: [&str; 11] =
    ["INT", "INTEGER", "BIGINT", "MEDIUMINT", "SMALLINT", "TINYINT", "INT2", "INT4", "INT8", "SERIAL", "BIGSERIAL"];
const TEXT_TYPES: [&str; 6] = ["TEXT", "VARCHAR", "CHAR", "CHARACTER", "CHARACTER VARYING", "VARBINARY"];

pub(crate) fn schema(create: &CreateTable) -> Result<Schema> {
    let shape = || about("sql.table_shape", &create.name);
    let [first, second] = &create.columns[..] else { return Err(shape()) };
    require_plain(create)?;
    let mut schema = Schema::default();
    schema.is_value_first = is_key(create, second);
    if is_key(create, first) == schema.is_value_first {
        return Err(shape());
    }
    let [key, value] = schema.in_order(first, second);
    if column_type(value)? != KeyType::Integer || key.name.value.eq_ignore_ascii_case(&value.name.value) {
        return Err(shape());
    }
    schema.table = name(create.name.0.last().and_then(|part| part.as_ident()).ok_or_else(shape)?)?;
    schema.key = name(&key.name)?;
    schema.key_type = column_type(key)?;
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

fn column_type(column: &ColumnDef) -> Result<KeyType> {
    let text = column.data_type.to_string().to_ascii_uppercase();
    let name = text.split('(').next().unwrap_or_default().trim_end_matches(" UNSIGNED");
    if INTEGER_TYPES.contains(&name) {
        Ok(KeyType::Integer)
    } else if TEXT_TYPES.contains(&name) {
        Ok(KeyType::Text)
    } else {
        Err(about("sql.column_type", &column.data_type))
    }
}

fn name(name: &Ident) -> Result<String> {
    if Schema::is_name(&name.value) { Ok(name.value.clone()) } else { Err(about("sql.name", name)) }
}
