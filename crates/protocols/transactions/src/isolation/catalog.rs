//! The tables of a run, with their names resolved and their indexes in the engine's order.
//!
//! The rows of a table are stored in its first index, which is usually the primary key. The columns of that index are
//! called the table's "key".
//!
//! A "short statement", such as `read x`, is a shorthand for SQL that the module `short` defines. Short statements use
//! a built-in table of keys and integers.

use super::error::{Error, Place};
use super::key::{IndexId, Key};
use super::language::{
    ColumnDefinition, ColumnType, Expression, IndexDefinition, IndexKind, Kind, Misfit, Name, TableDefinition, Value,
};
use super::positions::Positions;
use super::prepare::Resolver;
use super::short::{KeyType, Schema};
use super::store::Row;
use super::{Config, Engine};
use consistory_scene::sort;
use std::rc::Rc;

/// The greatest number of tables in a run.
pub(super) const TABLES_MAX: usize = 4;
/// The greatest number of columns in a table.
pub(super) const COLUMNS_MAX: usize = 64;
/// The greatest number of indexes in a table, as in `MySQL`.
pub(super) const INDEXES_MAX: usize = 64;
/// The set of all columns, as bits.
pub(super) const ALL_COLUMNS: u128 = u128::MAX;
/// Resolving an expression needs the current time. A table's definition is resolved with this placeholder time.
const DEFINITION_TIME: u32 = 0;

pub(super) fn is_same_name(one: &str, other: &str) -> bool {
    one.eq_ignore_ascii_case(other)
}

/// An index. An entry of a secondary index consists of the indexed columns, followed by the key of the row.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(super) struct Index {
    pub(super) id: IndexId,
    pub(super) name: Name,
    /// The positions of the indexed columns. The list is empty in the first index of a table without a key, whose rows
    /// are numbered instead.
    pub(super) columns: Positions,
    pub(super) is_unique: bool,
}

/// The order of a table's indexes: the primary key, then the unique indexes, then the others.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
struct IndexRank {
    kind: IndexKind,
    /// `MySQL` puts the unique indexes that have a nullable column after the other unique ones.
    is_nullable_in_mysql: bool,
}

impl IndexRank {
    /// Returns whether an index of this rank can serve as the table's key. `MySQL` also accepts a unique index without
    /// nullable columns.
    fn can_hold_rows(self, engine: Engine) -> bool {
        let is_key = self.kind == IndexKind::Primary || (engine == Engine::MySql && self.kind == IndexKind::Unique);
        is_key && !self.is_nullable_in_mysql
    }
}

/// A table's definition, with its indexes and constraints resolved.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Table {
    pub(super) definition: TableDefinition,
    pub(super) indexes: Vec<Index>,
    /// The `CHECK` constraints with their names, in the order in which they are tested.
    checks: Vec<(Name, Expression)>,
    /// Whether texts are compared case-insensitively. Binary columns are always case-sensitive.
    ignores_case: bool,
    /// Whether this is the table of the short statements, whose key column takes both integers and texts.
    pub(super) is_short: bool,
}

/// The tables of a run. A run without `CREATE TABLE` has only the built-in table of the short statements.
#[derive(Clone, Debug, Default, Hash)]
pub(super) struct Catalog {
    pub(super) tables: Vec<Rc<Table>>,
}

impl Catalog {
    /// Returns the declared tables if there are any, and otherwise the table of the short statements.
    pub(super) fn new(declared: &[Rc<Table>], schema: Option<&Schema>, config: &Config) -> Self {
        if declared.is_empty() {
            let table = Table::short(schema.unwrap_or(&Schema::default()), config);
            Self { tables: vec![table.into()] }
        } else {
            Self { tables: declared.to_vec() }
        }
    }

    /// Returns the tables that `CREATE TABLE` has declared.
    pub(super) fn declared(&self) -> &[Rc<Table>] {
        if self.tables.iter().any(|table| table.is_short) { &[] } else { &self.tables }
    }

    /// Resolves a table's definition and adds it, in place of the table of the short statements.
    pub(super) fn define(&mut self, definition: &TableDefinition, config: &Config) -> Result<Rc<Table>, Error> {
        let declared = self.declared();
        if declared.len() == TABLES_MAX || declared.iter().any(|table| is_same_name(table.name(), &definition.name)) {
            return Err(Error::TableExists(definition.name.clone()));
        }
        let table = Rc::new(Table::new(definition.clone(), declared.len(), config)?);
        self.tables.retain(|table| !table.is_short);
        self.tables.push(table.clone());
        Ok(table)
    }

    pub(super) fn named(&self, name: &Name) -> Result<&Rc<Table>, Error> {
        let found = self.tables.iter().find(|table| is_same_name(table.name(), name));
        found.ok_or_else(|| Error::UnknownTable(name.clone()))
    }

    pub(super) fn table_of(&self, key: &Key) -> &Rc<Table> {
        &self.tables[key.index.table]
    }

    /// Returns the number of sessions in the SQL script that this run was made from, or 0. The transaction numbers T1,
    /// T2 and so on are reserved for these sessions.
    pub(super) fn sessions(&self) -> u8 {
        self.tables.iter().map(|table| table.definition.sessions).max().unwrap_or(0)
    }

    /// Formats a key's values in the columns of its index. A row of a table without a key is formatted as its number,
    /// such as `#3`.
    pub(super) fn value_of(&self, key: &Key) -> String {
        let column_count = self.table_of(key).indexes[key.index.position].columns.len();
        let is_row_number = column_count == 0 && key.integer().is_some();
        if is_row_number {
            return format!("#{key}");
        }
        // Show one value for each column. If the index has no columns, the key can only be the marker for the start or
        // the end of the index. That marker has a single value, which is shown.
        let value_count = column_count.max(1);
        key.prefix(value_count).to_string()
    }

    /// Names a key for a reader: `x`, `id=1`, or `jobs.id=1` if there are several tables.
    pub(super) fn describe(&self, key: &Key) -> String {
        let table = self.table_of(key);
        let index = &table.indexes[key.index.position];
        if table.is_short {
            return key.to_string();
        }
        let prefix = if self.tables.len() > 1 { format!("{}.", table.name()) } else { String::new() };
        match index.columns[..] {
            [] => format!("{prefix}{}", self.value_of(key)),
            [_] => format!("{prefix}{}={}", table.names_of(&index.columns, ""), self.value_of(key)),
            _ => format!("{prefix}({})=({})", table.names_of(&index.columns, ","), self.value_of(key)),
        }
    }
}

impl Table {
    /// Returns the built-in table of the short statements, whose first column is the key and whose second is the value.
    fn short(schema: &Schema, config: &Config) -> Self {
        let default_key_type =
            if schema.key_type == KeyType::Text { ColumnType(Kind::Text) } else { ColumnType::BIGINT };
        // The declared types of the key column and of the value column, if the schema has any.
        let types = schema.types.0.unwrap_or([default_key_type, ColumnType::BIGINT]);
        let mut definition = TableDefinition::new(schema.table.as_str().into());
        for (name, column_type) in [&schema.key, &schema.value].into_iter().zip(types) {
            let column = ColumnDefinition::new(name.as_str().into(), column_type);
            definition.columns.push(ColumnDefinition { is_required: true, ..column });
        }
        definition.sessions = schema.sessions;
        let name = if config.engine == Engine::MySql { "PRIMARY".to_owned() } else { format!("{}_pkey", schema.table) };
        let key = Index { id: IndexId::FIRST, name: name.into(), columns: Positions(vec![0]), is_unique: true };
        let ignores_case = config.has_innodb_details();
        Self { definition, indexes: vec![key], checks: Vec::new(), ignores_case, is_short: true }
    }

    /// Resolves the definition of the table at `position` in the catalog.
    fn new(definition: TableDefinition, position: usize, config: &Config) -> Result<Self, Error> {
        let ignores_case = config.has_innodb_details();
        let mut table = Self { definition, indexes: Vec::new(), checks: Vec::new(), ignores_case, is_short: false };
        table.check_shape()?;
        let primary = table.definition.indexes.iter().find(|index| index.kind == IndexKind::Primary);
        let key = primary.map_or(Ok(Vec::new()), |primary| table.positions(&primary.columns))?;
        for (column_position, column) in table.definition.columns.iter_mut().enumerate() {
            if key.contains(&column_position) || column.generation.is_some() {
                column.is_required = true;
            }
            if config.engine == Engine::MySql && column.column_type.0 == Kind::Boolean {
                // In `MySQL`, `BOOLEAN` is a synonym of `TINYINT`.
                column.column_type = ColumnType(Kind::Integer { bits: 8, is_unsigned: false });
            }
        }
        table.indexes = table.resolve_indexes(position, config.engine)?;
        table.checks = table.resolve_checks(config.engine)?;
        // Refuse the table if the default of any column is invalid.
        let resolver = Resolver::new(&table, config.engine, DEFINITION_TIME);
        for column in 0..table.columns().len() {
            resolver.assigned(column, &Expression::Default)?;
        }
        Ok(table)
    }

    fn check_shape(&self) -> Result<(), Error> {
        let TableDefinition { name, columns, indexes, .. } = &self.definition;
        // The names are distinct if looking up each column by its name finds that column, and not an earlier column.
        let has_distinct_names =
            || columns.iter().enumerate().all(|(position, column)| self.position(&column.name) == Ok(position));
        let primary_keys = indexes.iter().filter(|index| index.kind == IndexKind::Primary).count();
        let generated_columns = columns.iter().filter(|column| column.generation.is_some()).count();
        let is_valid = (1..=COLUMNS_MAX).contains(&columns.len())
            && indexes.len() <= INDEXES_MAX
            && indexes.iter().all(|index| !index.columns.is_empty())
            && primary_keys <= 1
            && generated_columns <= 1
            && has_distinct_names();
        if is_valid { Ok(()) } else { Err(Error::refused(format!("CREATE TABLE {name}"))) }
    }

    /// Names and orders the indexes of the table at `position` in the catalog.
    ///
    /// The first index of the result holds the rows. Normally it is the primary key. Without a primary key, `MySQL`
    /// uses the first unique index that has no nullable column. If no index qualifies, an index without columns is
    /// added.
    fn resolve_indexes(&self, position: usize, engine: Engine) -> Result<Vec<Index>, Error> {
        let mut ranked: Vec<(IndexRank, Index)> = Vec::new();
        for definition in &self.definition.indexes {
            let columns = self.positions(&definition.columns)?;
            let is_unique = definition.kind != IndexKind::Plain;
            let has_null = is_unique && columns.iter().any(|column| !self.columns()[*column].is_required);
            let is_taken = |name: &str| ranked.iter().any(|(_, index)| is_same_name(&index.name, name));
            let name = self.index_name(definition, engine, &is_taken);
            let rank = IndexRank { kind: definition.kind, is_nullable_in_mysql: engine == Engine::MySql && has_null };
            // The id is a placeholder until the indexes are sorted.
            ranked.push((rank, Index { id: IndexId::rows_of(position), name, columns: Positions(columns), is_unique }));
        }
        sort::by_key(&mut ranked, |(rank, _)| *rank);
        let has_key = ranked.first().is_some_and(|(rank, _)| rank.can_hold_rows(engine));
        let mut indexes = Vec::new();
        if !has_key {
            let id = IndexId::rows_of(position);
            indexes.push(Index { id, name: "".into(), columns: Positions(Vec::new()), is_unique: false });
        }
        for (_, index) in ranked {
            indexes.push(Index { id: IndexId { table: position, position: indexes.len() }, ..index });
        }
        Ok(indexes)
    }

    /// Returns an index's declared name, or the name that the engine would generate.
    fn index_name(&self, index: &IndexDefinition, engine: Engine, is_taken: &dyn Fn(&str) -> bool) -> Name {
        let table = self.name();
        let columns = index.columns.join("_");
        match (engine, index.kind, &index.name) {
            (Engine::MySql, IndexKind::Primary, _) => "PRIMARY".into(),
            (_, _, Some(name)) => name.clone(),
            // `MySQL` names an index after its first column, and numbers duplicates from 2: `a`, `a_2`, `a_3`.
            (Engine::MySql, ..) => unused_name(&index.columns[0], "_", 2, is_taken),
            (_, IndexKind::Primary, _) => format!("{table}_pkey").into(),
            (_, IndexKind::Unique, _) => unused_name(&format!("{table}_{columns}_key"), "", 1, is_taken),
            (_, IndexKind::Plain, _) => unused_name(&format!("{table}_{columns}_idx"), "", 1, is_taken),
        }
    }

    /// Names the `CHECK` constraints and sorts them by name, which is the order in which both engines test them.
    fn resolve_checks(&self, engine: Engine) -> Result<Vec<(Name, Expression)>, Error> {
        let mut checks: Vec<(Name, Expression)> = Vec::new();
        let mut unnamed = 0;
        for check in &self.definition.checks {
            let condition = Resolver::new(self, engine, DEFINITION_TIME).condition(&check.condition)?;
            // `PostgreSQL` includes the column in the name of a constraint on a single column.
            let used = condition.column_mask();
            let only_column = used.is_power_of_two().then(|| &self.columns()[used.trailing_zeros() as usize]);
            let column = only_column.map_or(String::new(), |column| format!("_{}", column.name));
            let is_taken = |name: &str| checks.iter().any(|(taken, _)| **taken == *name);
            if check.name.is_none() {
                unnamed += 1;
            }
            let name = check.name.clone().unwrap_or_else(|| match engine {
                Engine::MySql => format!("{}_chk_{unnamed}", self.name()).into(),
                Engine::Postgres => unused_name(&format!("{}{column}_check", self.name()), "", 1, &is_taken),
            });
            let sorted_position = checks.partition_point(|(other, _)| *other < name);
            checks.insert(sorted_position, (name, condition));
        }
        Ok(checks)
    }

    pub(super) fn name(&self) -> &Name {
        &self.definition.name
    }

    pub(super) fn columns(&self) -> &[ColumnDefinition] {
        &self.definition.columns
    }

    /// Returns the index that holds the rows.
    pub(super) fn key(&self) -> &Index {
        &self.indexes[0]
    }

    pub(super) fn position(&self, name: &Name) -> Result<usize, Error> {
        // The two columns of the built-in table can also be called `key` and `value`, as in the short statements.
        let aliases: &[&str] = if self.is_short { &["key", "value"] } else { &[] };
        let alias = aliases.iter().position(|alias| is_same_name(alias, name));
        let declared = self.columns().iter().position(|column| is_same_name(&column.name, name));
        declared.or(alias).ok_or_else(|| Error::UnknownColumn(name.clone()))
    }

    pub(super) fn positions(&self, names: &[Name]) -> Result<Vec<usize>, Error> {
        names.iter().map(|name| self.position(name)).collect()
    }

    pub(super) fn names_of(&self, columns: &[usize], separator: &str) -> String {
        columns.iter().map(|column| &*self.columns()[*column].name).collect::<Vec<_>>().join(separator)
    }

    /// Returns the positions of the key column and of the value column, if this is a key-value table. A key-value table
    /// has exactly two columns, and its value column has integers.
    pub(super) fn key_value_columns(&self) -> Option<[usize; 2]> {
        let [key] = self.key().columns[..] else { return None };
        if self.columns().len() != 2 {
            return None;
        }
        // If the key is column 0, the value is column 1, and vice versa.
        let value = 1 - key;
        (self.columns()[value].column_type.key_type() == KeyType::Integer).then_some([key, value])
    }

    /// Describes the table for the short statements, if they can use it.
    pub(super) fn schema(&self) -> Option<Schema> {
        let [key, value] = self.key_value_columns()?;
        let columns = self.columns();
        let mut schema = Schema {
            table: self.definition.name.to_string(),
            key: columns[key].name.to_string(),
            value: columns[value].name.to_string(),
            is_value_first: value < key,
            sessions: self.definition.sessions,
            ..Schema::default()
        };
        schema.set_types(columns[key].column_type, columns[value].column_type);
        Some(schema)
    }

    /// Applies a column's collation to a value: a text becomes caseless if the column ignores case.
    pub(super) fn collated(&self, column: usize, value: &Value) -> Value {
        let is_caseless = self.ignores_case && !self.columns()[column].is_binary;
        match value {
            Value::Text(text) if is_caseless => Value::Caseless(text.clone()),
            _ => value.clone(),
        }
    }

    /// Converts a value to a column's type and collation. `row` is used only in an error message: it says which of the
    /// statement's rows has the value, counting from 1.
    pub(super) fn store(&self, column: usize, value: &Value, row: usize) -> Result<Value, Error> {
        let column_type = self.columns()[column].column_type;
        let stored = match value {
            // The key column of the built-in table takes integers and texts as they are.
            Value::Integer(_) | Value::Text(_) if self.is_short && column == 0 => {
                column_type.holds(value).then(|| value.clone()).ok_or(Misfit::TooLarge)
            }
            _ => column_type.store(value),
        };
        let unfit = |misfit| Error::Unfit { place: self.place(column, row), misfit, value: value.to_string().into() };
        Ok(self.collated(column, &stored.map_err(unfit)?))
    }

    /// Describes a column for an error message. `row` counts the statement's rows from 1.
    pub(super) fn place(&self, column: usize, row: usize) -> Rc<Place> {
        let ColumnDefinition { name, column_type, .. } = &self.columns()[column];
        Place { table: self.name().clone(), column: name.clone(), column_type: *column_type, row }.into()
    }

    /// Checks the `NOT NULL` and `CHECK` constraints, and builds a row. The values must come from [`Self::store`].
    pub(super) fn checked_row(&self, values: Vec<Value>) -> Result<Row, Error> {
        let is_missing = |(column, value): (&ColumnDefinition, &Value)| column.is_required && value.is_null();
        if let Some(column) = self.columns().iter().zip(&values).position(is_missing) {
            let first_row = 1;
            return Err(Error::Null { place: self.place(column, first_row), is_omitted: false });
        }
        for (name, condition) in &self.checks {
            if condition.evaluate(&values)?.truth() == Some(false) {
                return Err(Error::Check { table: self.name().clone(), name: name.clone() });
            }
        }
        Ok(Row::new(values, self.is_short))
    }

    /// Returns the key of the row that an entry of any index belongs to.
    pub(super) fn row_key(&self, entry: &Key) -> Key {
        let key_start = if entry.index.is_primary() { 0 } else { self.indexes[entry.index.position].columns.len() };
        Key::new(self.key().id, entry.values[key_start..].iter().cloned())
    }

    /// Returns the columns by which an index is ordered.
    pub(super) fn order_of(&self, index: &Index) -> Vec<usize> {
        let key = if index.id.is_primary() { &[] } else { &self.key().columns[..] };
        [&index.columns[..], key].concat()
    }
}

impl Index {
    /// Returns a row's values in the indexed columns, as a key prefix.
    pub(super) fn prefix(&self, row: &[Value]) -> Key {
        Key::new(self.id, self.columns.iter().map(|column| row[*column].clone()))
    }

    /// Returns this index's entry for the row with the given key.
    pub(super) fn entry(&self, key: &Key, row: &[Value]) -> Key {
        if self.id.is_primary() { key.clone() } else { self.prefix(row).extended(&key.values) }
    }

    /// Returns an entry's values in the indexed columns, which no other row may share. Returns `None` if the index is
    /// not unique, or if one of these values is absent or `NULL`.
    pub(super) fn unique_part(&self, entry: &Key) -> Option<Key> {
        let part = entry.prefix(self.columns.len());
        let is_whole = part.values.len() == self.columns.len() && !part.values.iter().any(Value::is_null);
        (self.is_unique && is_whole).then_some(part)
    }
}

/// Returns a set of columns as bits: bit `n` stands for the column at position `n`.
pub(super) fn bits(columns: &[usize]) -> u128 {
    columns.iter().fold(0, |bits, column| bits | (1 << column))
}

/// Returns whether a set of columns, given as bits, contains a column.
pub(super) fn has_bit(columns: u128, column: usize) -> bool {
    (columns >> column) & 1 == 1
}

/// Returns `name` if it is free. Otherwise appends `separator` and the least number from `first` that makes it free.
fn unused_name(name: &str, separator: &str, first: usize, is_taken: &dyn Fn(&str) -> bool) -> Name {
    let mut candidate = name.to_owned();
    let mut number = first;
    while is_taken(&candidate) {
        candidate = format!("{name}{separator}{number}");
        number += 1;
    }
    candidate.into()
}
