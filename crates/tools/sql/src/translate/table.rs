//! Translates `CREATE TABLE`, and the indexes and constraints that are added to a table.

use super::expression::Scope;
use super::{listed, name};
use crate::errors::{Engine, Result, require_only, unsupported};
use consistory_transactions::isolation::language::{
    CheckDefinition, IndexDefinition, IndexKind, Name, TableDefinition,
};
use sqlparser::ast::{
    AlterTable, AlterTableOperation, CheckConstraint, CreateIndex, CreateTable, Expr, Ident, IndexColumn,
    TableConstraint,
};

/// The table options that are ignored, because no result depends on them. The list also has the words that only
/// introduce an option, such as `DEFAULT` in `DEFAULT CHARSET`.
const HARMLESS_OPTIONS: [&str; 9] = [
    "DEFAULT",
    "CHARACTER",
    "COMMENT",
    "ROW_FORMAT",
    "STATS_PERSISTENT",
    "STATS_AUTO_RECALC",
    "WITH",
    "FILLFACTOR",
    "AUTOVACUUM_ENABLED",
];
/// The phrases that make an index behave differently from a plain B-tree. `USING GI` matches `GIN` and `GIST`.
const SPECIAL_INDEX_PHRASES: [&str; 8] =
    ["NULLS NOT DISTINCT", " INCLUDE ", " WHERE ", "USING GI", "USING BRIN", "USING HASH", "USING SPGIST", "INVISIBLE"];

/// The indexes and constraints that a statement adds to a table.
pub(crate) struct Addition {
    pub(super) engine: Engine,
    pub(crate) table: Name,
    pub(crate) indexes: Vec<IndexDefinition>,
    pub(crate) checks: Vec<CheckDefinition>,
}

impl Addition {
    pub(super) fn new(engine: Engine, table: Name) -> Self {
        Self { engine, table, indexes: Vec::new(), checks: Vec::new() }
    }

    /// Returns whether existing rows could violate what is added.
    pub(crate) fn has_constraint(&self) -> bool {
        !self.checks.is_empty() || self.indexes.iter().any(|index| index.kind != IndexKind::Plain)
    }

    pub(crate) fn apply(self, table: &mut TableDefinition) {
        table.indexes.extend(self.indexes);
        table.checks.extend(self.checks);
    }

    pub(super) fn add_check(&mut self, name: Option<&Ident>, check: &CheckConstraint) -> Result<()> {
        // A check is enforced unless it says `NOT ENFORCED`.
        if check.enforced.unwrap_or(true) {
            let condition = Scope::new(self.engine, &self.table).expression(&check.expr)?;
            self.checks.push(CheckDefinition { name: optional_name(name.or(check.name.as_ref())), condition });
        }
        Ok(())
    }

    fn add(&mut self, constraint: &TableConstraint) -> Result<()> {
        let (name, kind, columns) = match constraint {
            TableConstraint::PrimaryKey(key) => (key.name.as_ref(), IndexKind::Primary, &key.columns),
            TableConstraint::Unique(key) => {
                (key.index_name.as_ref().or(key.name.as_ref()), IndexKind::Unique, &key.columns)
            }
            TableConstraint::Index(key) => (key.name.as_ref(), IndexKind::Plain, &key.columns),
            TableConstraint::Check(check) => return self.add_check(None, check),
            _ => return Err(unsupported(constraint)),
        };
        require_plain(constraint)?;
        self.indexes.push(IndexDefinition { name: optional_name(name), kind, columns: index_columns(columns)? });
        Ok(())
    }
}

pub(super) fn optional_name(name: Option<&Ident>) -> Option<Name> {
    name.map(|name| name.value.as_str().into())
}

/// Refuses an index that is not a plain B-tree.
pub(super) fn require_plain(index: impl core::fmt::Display) -> Result<()> {
    let text = index.to_string();
    let upper = text.to_ascii_uppercase();
    if SPECIAL_INDEX_PHRASES.iter().any(|special| upper.contains(special)) { Err(unsupported(text)) } else { Ok(()) }
}

/// Returns the names of an index's columns. Refuses an index on a prefix of a column, on an expression, or with
/// an option such as `DESC`, because each of these would order the entries differently.
fn index_columns(columns: &[IndexColumn]) -> Result<Vec<Name>> {
    let column_name = |column: &IndexColumn| match &column.column.expr {
        Expr::Identifier(name) if column.to_string().trim_end_matches(" ASC") == name.to_string() => {
            Ok(name.value.as_str().into())
        }
        _ => Err(unsupported(format!("KEY ({column})"))),
    };
    columns.iter().map(column_name).collect()
}

pub(super) fn create(create: &CreateTable, engine: Engine) -> Result<TableDefinition> {
    // Rebuild the statement's text from only the supported clauses. `require_only` compares that text with the whole
    // statement, and so refuses any other clause.
    let CreateTable { columns, constraints, table_options, .. } = create;
    let parts: Vec<String> =
        columns.iter().map(ToString::to_string).chain(constraints.iter().map(ToString::to_string)).collect();
    let if_not_exists = if create.if_not_exists { "IF NOT EXISTS" } else { "" };
    let supported = format!("CREATE TABLE {if_not_exists} {} ({}) {table_options}", create.name, listed(&parts));
    require_only(create, &supported)?;
    let mut table = TableDefinition::new(name(&create.name)?);
    let collation = read_options(&table_options.to_string(), &mut table)?;
    let mut addition = Addition::new(engine, table.name.clone());
    for definition in columns {
        table.columns.push(addition.read_column(definition, &collation)?);
    }
    constraints.iter().try_for_each(|constraint| addition.add(constraint))?;
    addition.apply(&mut table);
    Ok(table)
}

/// Reads the options after the columns, and returns the table's collation, or else its character set.
fn read_options(options: &str, table: &mut TableDefinition) -> Result<String> {
    // Empty the string literals, so that `COMMENT='a b'` becomes `COMMENT=''`. When the text is split at its quotes,
    // every second part is the content of a literal.
    let unquoted = options.split('\'').step_by(2).collect::<Vec<_>>().join("''").to_ascii_uppercase();
    let spaced = unquoted.replace('=', " = ").replace(['(', ')', ','], " ");
    let mut words = spaced.split_whitespace().peekable();
    let mut collation = String::new();
    while let Some(name) = words.next() {
        let has_value = words.next_if_eq(&"=").is_some() || ["COMMENT", "COLLATE", "CHARSET", "SET"].contains(&name);
        let value = if has_value { words.next().unwrap_or_default() } else { "" };
        match (name, value) {
            ("ENGINE", "INNODB") => {}
            ("AUTO_INCREMENT", first_id) => {
                // Generated ids start at 1, even with `AUTO_INCREMENT=0`.
                table.first_id = first_id.parse::<i64>().map_err(|_| unsupported(options))?.max(1);
            }
            // `SET` is the second word of `CHARACTER SET`. A collation's name begins with its character set.
            ("CHARSET" | "SET", _) if !collation.is_empty() => {}
            ("COLLATE" | "CHARSET" | "SET", name) if name != "''" => {
                collation = name.trim_matches('`').to_ascii_lowercase();
            }
            _ if HARMLESS_OPTIONS.contains(&name) => {}
            (_, value) => return Err(unsupported(format!("{name} {value}").trim())),
        }
    }
    Ok(collation)
}

pub(super) fn index(index: &CreateIndex, engine: Engine) -> Result<Addition> {
    require_plain(index)?;
    let kind = if index.unique { IndexKind::Unique } else { IndexKind::Plain };
    let index_name = index.name.as_ref().map(name).transpose()?;
    let definition = IndexDefinition { name: index_name, kind, columns: index_columns(&index.columns)? };
    Ok(Addition { indexes: vec![definition], ..Addition::new(engine, name(&index.table_name)?) })
}

pub(super) fn alteration(alter: &AlterTable, engine: Engine) -> Result<Addition> {
    let mut addition = Addition::new(engine, name(&alter.name)?);
    for operation in &alter.operations {
        match operation {
            AlterTableOperation::AddConstraint { constraint, not_valid: false } => addition.add(constraint)?,
            AlterTableOperation::OwnerTo { .. } => {}
            _ => return Err(unsupported(operation)),
        }
    }
    Ok(addition)
}
