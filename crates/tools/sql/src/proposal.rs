//! Guesses the tables of a script that has no `CREATE TABLE`, for the user to correct.

use crate::errors::Engine;
use crate::source::Source;
use crate::translate::{Translated, is_definition, translate};
use consistory_transactions::isolation::language::{
    Assignment, Expression, Function, Name, OnConflict, Operator, Output, Query, Statement, Tables, Value, Verb,
};
use std::rc::Rc;

const ROWS_MIN: usize = 2;

/// A column, with the values that the statements use for it.
#[derive(Default)]
struct Column {
    name: Name,
    /// The values that a condition looks for with `=` or `IN`.
    sought: Vec<Value>,
    /// The values that are inserted, assigned, or used with an operator. They reveal the column's type.
    type_samples: Vec<Value>,
    /// The values that an `INSERT` gives the column.
    inserted: Vec<Value>,
    /// Whether the column is used with `now()` or an interval.
    is_time: bool,
    /// Whether an `ON CONFLICT` clause names the column.
    is_unique: bool,
}

#[derive(Default)]
struct Table {
    columns: Vec<Column>,
    /// Whether the database must generate the ids, because an `INSERT` has a list of columns without `id`.
    generates_ids: bool,
}

/// Finds the tables that a script uses without creating them, and returns SQL that would create and fill those tables.
/// Returns an empty string if there is nothing to propose.
pub(crate) fn proposal(sources: &[Source], engine: Engine) -> String {
    let default_tables = Tables::new(engine == Engine::MySql);
    let mut created = Vec::new();
    let mut queries = Vec::new();
    let mut are_definitions_readable = true;
    for source in sources {
        match translate(source, engine, &default_tables, &mut Vec::new()) {
            Ok(Translated::Create(table)) => created.push(table.name),
            Ok(Translated::Statement(Statement::Query(query))) => queries.push(query),
            Err(_) if is_definition(source) => are_definitions_readable = false,
            _ => {}
        }
    }
    // Nothing needs to be proposed if the script creates no table, and the default table accepts all its queries.
    let is_accepted = |query: &Rc<_>| default_tables.clone().accept(&Statement::Query(Rc::clone(query))).is_ok();
    let can_use_default = || created.is_empty() && queries.iter().all(is_accepted);
    if !are_definitions_readable || can_use_default() {
        return String::new();
    }
    // Keep only the queries on tables that the script does not create.
    queries.retain(|query| !created.iter().any(|name| name.eq_ignore_ascii_case(&query.table)));
    propose(&queries, engine)
}

/// Returns `CREATE TABLE` and `INSERT` for each table of these statements.
fn propose(queries: &[Rc<Query>], engine: Engine) -> String {
    let mut names: Vec<&Name> = Vec::new();
    for query in queries {
        if !names.iter().any(|name| name.eq_ignore_ascii_case(&query.table)) {
            names.push(&query.table);
        }
    }
    let table_text = |name: &Name| {
        let mut table = Table::default();
        let table_queries: Vec<&Query> =
            queries.iter().map(|query| &**query).filter(|query| query.table.eq_ignore_ascii_case(name)).collect();
        for query in &table_queries {
            table.read_names(query);
        }
        for query in &table_queries {
            table.read_rows(query);
        }
        table.text(name, engine)
    };
    names.into_iter().map(table_text).collect()
}

impl Table {
    /// Returns the column with this name, and adds it if it is new. The first column is the primary key, so `id` goes
    /// first.
    fn ensure_column(&mut self, name: &Name) -> &mut Column {
        if let Some(position) = self.columns.iter().position(|column| column.name.eq_ignore_ascii_case(name)) {
            return &mut self.columns[position];
        }
        let position = if name.eq_ignore_ascii_case("id") { 0 } else { self.columns.len() };
        self.columns.insert(position, Column { name: name.clone(), ..Column::default() });
        &mut self.columns[position]
    }

    /// Adds the columns that a query names, with the values that its conditions and assignments use.
    fn read_names(&mut self, query: &Query) {
        if let Verb::Insert(insertion) = &query.verb {
            for name in &insertion.columns {
                self.ensure_column(name);
            }
            self.generates_ids |=
                !insertion.columns.is_empty() && !insertion.columns.iter().any(|name| name.eq_ignore_ascii_case("id"));
            if let OnConflict::Nothing { target } | OnConflict::Update { target, .. } = &insertion.on_conflict {
                for name in target {
                    self.ensure_column(name).is_unique = true;
                }
            }
        }
        if let Some(condition) = &query.selection.condition {
            self.read_expression(condition);
        }
        let assignments: &[Assignment] = match &query.verb {
            Verb::Update(assignments) => assignments,
            Verb::Insert(insertion) if let OnConflict::Update { assignments, .. } = &insertion.on_conflict => {
                assignments
            }
            _ => &[],
        };
        for Assignment { column, value } in assignments {
            self.ensure_column(column).note_type(value);
            self.read_expression(value);
        }
        for output in &query.outputs {
            if let Output::Value(value) | Output::Aggregate(_, value) = output {
                self.read_expression(value);
            }
        }
        for term in &query.selection.order {
            self.read_expression(&term.value);
        }
    }

    /// Reads the values of an `INSERT`, and makes up a column for each value whose column is unknown.
    fn read_rows(&mut self, query: &Query) {
        let Verb::Insert(insertion) = &query.verb else { return };
        for (position, value) in insertion.rows.iter().flat_map(|row| row.iter().enumerate()) {
            let name = if let Some(listed_name) = insertion.columns.get(position) {
                listed_name.clone()
            } else if let Some(column) = self.columns.get(position) {
                column.name.clone()
            } else if position == 0 {
                "id".into()
            } else {
                format!("column{}", position + 1).into()
            };
            let column = self.ensure_column(&name);
            column.note_type(value);
            column.inserted.extend(literal(value));
        }
    }

    /// Adds the columns in an expression, with the values that they are compared or combined with.
    fn read_expression(&mut self, expression: &Expression) {
        match expression {
            Expression::Binary(left, operator, right) if let Expression::Column(name) = &**left => {
                let column = self.ensure_column(name);
                column.note_type(right);
                if *operator == Operator::Equal {
                    column.sought.extend(literal(right));
                }
            }
            Expression::In(operand, list) if let Expression::Column(name) = &**operand => {
                self.ensure_column(name).sought.extend(list.iter().filter_map(literal));
            }
            Expression::Column(name) | Expression::Proposed(name) => {
                self.ensure_column(name);
            }
            _ => {}
        }
        for operand in expression.operands() {
            self.read_expression(operand);
        }
    }

    /// Returns the statements that create and fill the table. Its first column is the primary key.
    fn text(&mut self, name: &str, engine: Engine) -> String {
        let first = self.columns.first();
        let has_id = first.is_some_and(|first| first.name.eq_ignore_ascii_case("id"));
        // The first column cannot be the key if no statement looks for or inserts a value of it.
        let lacks_key = first.is_none_or(|first| first.sought.is_empty() && first.inserted.is_empty());
        if !has_id && (self.generates_ids || lacks_key) {
            self.ensure_column(&"id".into());
        }
        let generated = if engine == Engine::MySql { "int AUTO_INCREMENT" } else { "serial" };
        let definition = |(position, column): (usize, &Column)| match position {
            0 if self.generates_ids => format!("{} {generated} PRIMARY KEY", column.name),
            0 => format!("{} {} PRIMARY KEY", column.name, column.type_name()),
            _ => format!("{} {}{}", column.name, column.type_name(), if column.is_unique { " UNIQUE" } else { "" }),
        };
        let definitions: Vec<String> = self.columns.iter().enumerate().map(definition).collect();
        // If the key is generated, the `INSERT` leaves out the key column and starts at column 1.
        let first_column = usize::from(self.generates_ids);
        let keys = self.columns[0].required_values();
        // No rows are proposed if the script inserts rows itself, and looks for no key that it has not inserted.
        let inserts_own_rows = keys.is_empty() && !self.columns[0].inserted.is_empty();
        let row_count = if inserts_own_rows { 0 } else { keys.len().max(ROWS_MIN) };
        let row_text = |row: usize| {
            let columns = self.columns.iter().enumerate().skip(first_column);
            let values: Vec<String> = columns.map(|(position, column)| column.value(row, position == 0)).collect();
            format!("({})", values.join(", "))
        };
        let rows: Vec<String> = (0..row_count).map(row_text).collect();
        let names: Vec<&str> = self.columns.iter().skip(first_column).map(|column| &*column.name).collect();
        let insertion = format!("INSERT INTO {name} ({}) VALUES {};\n", names.join(", "), rows.join(", "));
        format!("CREATE TABLE {name} ({});\n{}", definitions.join(", "), if rows.is_empty() { "" } else { &insertion })
    }
}

impl Column {
    /// Records a value that is used with the column, as evidence of its type.
    fn note_type(&mut self, value: &Expression) {
        self.is_time |= matches!(value, Expression::Call(Function::Now, _) | Expression::Interval(_));
        self.type_samples.extend(literal(value));
    }

    fn type_name(&self) -> &'static str {
        let has = |test: fn(&Value) -> bool| self.type_samples.iter().chain(&self.sought).any(test);
        if self.is_time {
            "timestamp"
        } else if has(|value| matches!(value, Value::Text(_))) {
            "varchar(50)"
        } else if has(|value| matches!(value, Value::Boolean(_))) {
            "boolean"
        } else if has(|value| matches!(value, Value::Decimal(_))) {
            "decimal(12,2)"
        } else {
            "int"
        }
    }

    /// Returns the values that the proposed rows must have: those that a condition looks for and no statement inserts.
    fn required_values(&self) -> Vec<&Value> {
        let mut values: Vec<&Value> = Vec::new();
        for value in self.sought.iter().filter(|value| !self.inserted.contains(value)) {
            if !values.contains(&value) {
                values.push(value);
            }
        }
        values
    }

    /// Returns the column's value in a proposed row, as SQL. A key or unique column has a different value in each row.
    fn value(&self, row: usize, is_key: bool) -> String {
        let required_values = self.required_values();
        let is_distinct = is_key || self.is_unique;
        if let Some(value) = required_values.get(row) {
            return value.sql();
        }
        // Further rows repeat the last required value, if the column allows duplicates.
        if !is_distinct && let Some(value) = required_values.last() {
            return value.sql();
        }
        let is_free =
            |number: &i64| !self.sought.iter().chain(&self.inserted).any(|used| *used == Value::Integer(*number));
        match self.type_name() {
            "timestamp" => "now()".to_owned(),
            // The column's initial and the row's number, such as `'n1'` for `name`.
            "varchar(50)" => format!("'{}{}'", self.name.chars().next().unwrap_or('a'), row + 1),
            "boolean" => "true".to_owned(),
            _ if is_distinct => {
                // The rows after the required values get the smallest numbers that the script does not use.
                let mut free_numbers = (1..).filter(is_free);
                free_numbers.nth(row - required_values.len()).unwrap_or(0).to_string()
            }
            // An arbitrary amount, such as the balance of an account.
            _ => "100".to_owned(),
        }
    }
}

/// Returns the value of a literal other than `NULL`.
fn literal(expression: &Expression) -> Option<Value> {
    match expression {
        Expression::Literal(Value::Null) => None,
        Expression::Literal(value) => Some(value.clone()),
        _ => None,
    }
}
