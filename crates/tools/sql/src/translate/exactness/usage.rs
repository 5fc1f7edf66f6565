//! Finds the places in which columns and literals meet, and groups those that are connected by a column.

use super::Sent;
use crate::errors::{Engine, Result, about, unsupported};
use consistory_kernel::ProcessId;
use consistory_transactions::isolation::language::{
    Aggregate, Assignment, ColumnDefinition, Expression, Function, IndexKind, Name, OnConflict, Operator, Output,
    Query, Statement, TableDefinition, Tables, Value, Verb,
};

/// What a statement does with values.
#[derive(Clone, Copy, Default, PartialEq, Eq)]
pub(super) enum Role {
    #[default]
    Shown,
    /// The result is stored in the first column of the usage.
    Stored,
    Summed,
    /// `=`, `<>`, `IN`, or a unique index.
    Equated,
    /// `LIKE`.
    Matched,
    /// `<` and the like, `ORDER BY`, `min`, `max`, or an index of `MySQL`, whose order decides which gaps are locked.
    Ordered,
}

/// The operands of one comparison, assignment or output.
#[derive(Clone, Default)]
pub(super) struct Usage<'a> {
    pub(super) role: Role,
    /// The client of the statement, or `None` in the setup.
    pub(super) client: Option<ProcessId>,
    /// Whether the statement changes rows.
    pub(super) is_write: bool,
    pub(super) columns: Vec<&'a ColumnDefinition>,
    /// The literals other than `NULL`.
    pub(super) literals: Vec<&'a Value>,
    /// The arithmetic operators.
    pub(super) operators: Vec<Operator>,
    pub(super) functions: Vec<Function>,
    /// The total length of the intervals, in seconds.
    pub(super) interval: i64,
}

impl Usage<'_> {
    pub(super) fn is_comparison(&self) -> bool {
        matches!(self.role, Role::Equated | Role::Matched | Role::Ordered)
    }

    pub(super) fn calls(&self, function: Function) -> bool {
        self.functions.contains(&function)
    }
}

/// Usages between which values can pass.
#[derive(Default)]
pub(super) struct Group<'a> {
    pub(super) columns: Vec<&'a ColumnDefinition>,
    pub(super) usages: Vec<Usage<'a>>,
}

impl<'a> Group<'a> {
    pub(super) fn has(&self, role: Role) -> bool {
        self.usages.iter().any(|usage| usage.role == role)
    }

    pub(super) fn is_compared(&self) -> bool {
        self.usages.iter().any(Usage::is_comparison)
    }

    pub(super) fn calls(&self, function: Function) -> bool {
        self.usages.iter().any(|usage| usage.calls(function))
    }

    pub(super) fn literals(&self) -> impl Iterator<Item = &'a Value> {
        self.usages.iter().flat_map(|usage| usage.literals.iter().copied())
    }
}

pub(super) fn groups(usages: Vec<Usage<'_>>) -> Vec<Group<'_>> {
    let has = |columns: &[&ColumnDefinition], column| columns.iter().any(|known| std::ptr::eq(*known, column));
    let mut groups: Vec<Group<'_>> = Vec::new();
    // Showing values passes them nowhere. Only the arithmetic on them can differ.
    let matters = |usage: &Usage<'_>| {
        usage.role != Role::Shown || (!usage.operators.is_empty() && !usage.calls(Function::Concat))
    };
    for usage in usages.into_iter().filter(matters) {
        let is_connected = |group: &mut Group<'_>| usage.columns.iter().any(|column| has(&group.columns, *column));
        let mut connected = groups.extract_if(.., is_connected);
        let mut merged = connected.next().unwrap_or_default();
        for group in connected {
            merged.columns.extend(group.columns);
            merged.usages.extend(group.usages);
        }
        for column in &usage.columns {
            if !has(&merged.columns, *column) {
                merged.columns.push(column);
            }
        }
        merged.usages.push(usage);
        groups.push(merged);
    }
    groups
}

pub(super) fn collect<'a>(tables: &'a Tables, sent: &[Sent<'a>], engine: Engine) -> Result<Vec<Usage<'a>>> {
    let mut usages = Vec::new();
    for table in tables.definitions() {
        let mut collector = Collector { engine, table, client: None, is_write: true, usages: &mut usages };
        collector.read_definition()?;
        // The definition of the built-in table does not list the index on its first column.
        if !tables.has_declared() && engine == Engine::MySql {
            collector.add(Role::Ordered, table.columns.first(), [])?;
        }
        for &(client, statement) in sent {
            if let Statement::Query(query) = statement
                && query.table.eq_ignore_ascii_case(&table.name)
            {
                collector.client = client;
                collector.is_write = !matches!(query.verb, Verb::Select(_));
                collector.read_query(query)?;
            }
        }
    }
    Ok(usages)
}

/// Collects the usages of one statement.
struct Collector<'a, 'u> {
    engine: Engine,
    table: &'a TableDefinition,
    client: Option<ProcessId>,
    is_write: bool,
    usages: &'u mut Vec<Usage<'a>>,
}

impl<'a> Collector<'a, '_> {
    fn read_definition(&mut self) -> Result<()> {
        for index in &self.table.indexes {
            let role = match (self.engine, index.kind) {
                (Engine::MySql, _) => Role::Ordered,
                (Engine::Postgres, IndexKind::Plain) => continue,
                (Engine::Postgres, IndexKind::Primary | IndexKind::Unique) => Role::Equated,
            };
            index.columns.iter().try_for_each(|name| self.add(role, self.column(name), []))?;
        }
        self.table.checks.iter().try_for_each(|check| self.add(Role::Shown, None, [&check.condition]))
    }

    fn read_query(&mut self, query: &'a Query) -> Result<()> {
        match &query.verb {
            Verb::Insert(insertion) => {
                for row in &insertion.rows {
                    for (position, column) in self.table.columns.iter().enumerate() {
                        let listed = insertion.columns.iter().position(|name| name.eq_ignore_ascii_case(&column.name));
                        let index = if insertion.columns.is_empty() { Some(position) } else { listed };
                        self.store(column, index.and_then(|index| row.get(index)).unwrap_or(&Expression::Default))?;
                    }
                }
                if let OnConflict::Update { assignments, condition, .. } = &insertion.on_conflict {
                    self.assign(assignments)?;
                    self.add(Role::Shown, None, condition)?;
                }
            }
            Verb::Update(assignments) => self.assign(assignments)?,
            Verb::Select(_) | Verb::Delete => {}
        }
        self.add(Role::Shown, None, &query.selection.condition)?;
        query.selection.order.iter().try_for_each(|term| self.add(Role::Ordered, None, [&term.value]))?;
        query.outputs.iter().try_for_each(|output| match output {
            Output::All => Ok(()),
            // A quotient that is only shown has the right digits in `MySQL`, too.
            Output::Value(Expression::Binary(left, Operator::Divide, right)) => {
                let mut usage = Usage { operators: vec![Operator::Divide], ..self.usage(Role::Shown) };
                [left, right].into_iter().try_for_each(|operand| self.read_operand(operand, &mut usage))?;
                self.usages.push(usage);
                Ok(())
            }
            Output::Value(value) | Output::Aggregate(Aggregate::Count, value) => self.add(Role::Shown, None, [value]),
            Output::Aggregate(Aggregate::Sum, value) => self.add(Role::Summed, None, [value]),
            Output::Aggregate(Aggregate::Min | Aggregate::Max, value) => self.add(Role::Ordered, None, [value]),
        })
    }

    fn assign(&mut self, assignments: &'a [Assignment]) -> Result<()> {
        for column in self.table.columns.iter().filter(|column| column.has_update_time) {
            let usage = Usage { columns: vec![column], functions: vec![Function::Now], ..self.usage(Role::Stored) };
            self.usages.push(usage);
        }
        for Assignment { column, value } in assignments {
            self.column(column).map_or(Ok(()), |column| self.store(column, value))?;
        }
        Ok(())
    }

    fn store(&mut self, column: &'a ColumnDefinition, value: &'a Expression) -> Result<()> {
        let value = if *value == Expression::Default { column.default.as_ref() } else { Some(value) };
        self.add(Role::Stored, Some(column), value)
    }

    fn add(
        &mut self,
        role: Role,
        column: Option<&'a ColumnDefinition>,
        operands: impl IntoIterator<Item = &'a Expression>,
    ) -> Result<()> {
        let mut usage = Usage { columns: column.into_iter().collect(), ..self.usage(role) };
        operands.into_iter().try_for_each(|operand| self.read_operand(operand, &mut usage))?;
        self.usages.push(usage);
        Ok(())
    }

    /// Adds the parts of a value to a usage. A condition within the value is a usage of its own.
    fn read_operand(&mut self, operand: &'a Expression, usage: &mut Usage<'a>) -> Result<()> {
        let parts = operand.operands();
        match operand {
            Expression::Column(name) | Expression::Proposed(name) => usage.columns.extend(self.column(name)),
            Expression::Literal(Value::Null) => {}
            Expression::Literal(value) => usage.literals.push(value),
            Expression::Interval(seconds) => usage.interval = usage.interval.saturating_add(seconds.saturating_abs()),
            Expression::Call(function, _) => usage.functions.push(*function),
            Expression::In(..) | Expression::Binary(_, Operator::Equal | Operator::Unequal, _) => {
                return self.add(Role::Equated, None, parts);
            }
            Expression::Binary(_, Operator::Like, _) => return self.add(Role::Matched, None, parts),
            Expression::Binary(_, Operator::Less | Operator::AtMost | Operator::Greater | Operator::AtLeast, _) => {
                return self.add(Role::Ordered, None, parts);
            }
            Expression::Not(_) | Expression::IsNull(_) | Expression::Binary(_, Operator::And | Operator::Or, _) => {
                return parts.into_iter().try_for_each(|part| self.add(Role::Shown, None, [part]));
            }
            Expression::Binary(left, operator, right) => {
                self.check_mysql_arithmetic(left, *operator, right)?;
                usage.operators.push(*operator);
            }
            _ => {}
        }
        parts.into_iter().try_for_each(|part| self.read_operand(part, usage))
    }

    fn check_mysql_arithmetic(&self, left: &Expression, operator: Operator, right: &Expression) -> Result<()> {
        let is_unsigned =
            |name| self.column(name).is_some_and(|column| column.column_type.to_string().ends_with("unsigned"));
        match (left, operator, right) {
            _ if self.engine != Engine::MySql => Ok(()),
            // `MySQL` shows four more digits of a quotient, but computes with further ones. A divisor of 10,000 leaves
            // no further digits.
            (_, Operator::Divide, Expression::Literal(Value::Integer(divisor)))
                if 10_000_i64.checked_rem(*divisor).is_none_or(|remainder| remainder == 0) =>
            {
                Ok(())
            }
            (_, Operator::Divide, _) => Err(about("sql.inexact.quotient", "/")),
            // `-n` is translated as `0 - n`, but only the latter fails for an unsigned column.
            (Expression::Literal(Value::Integer(0)), Operator::Subtract, Expression::Column(name))
                if is_unsigned(name) =>
            {
                Err(unsupported(format!("-{name}")))
            }
            _ => Ok(()),
        }
    }

    fn usage(&self, role: Role) -> Usage<'a> {
        Usage { role, client: self.client, is_write: self.is_write, ..Usage::default() }
    }

    fn column(&self, name: &Name) -> Option<&'a ColumnDefinition> {
        self.table.columns.iter().find(|column| column.name.eq_ignore_ascii_case(name))
    }
}
