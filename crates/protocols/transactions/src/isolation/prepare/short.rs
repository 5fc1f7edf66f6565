//! Prepares a short statement: one in the simulator's own notation, such as `read x`. It applies to the first table,
//! which must consist of a key column and an integer column.

use super::{Action, Filter, NewRows, Prepared, Resolution, ResolvedAssignment};
use crate::isolation::Engine;
use crate::isolation::catalog::{Table, has_bit};
use crate::isolation::error::Error;
use crate::isolation::key::Range;
use crate::isolation::language::{
    Aggregate, Contention, Expression, Function, Locking, Operator, Output, Statement, Value,
};
use crate::isolation::positions::Positions;
use crate::isolation::short::{self, Insert, Scan};
use std::rc::Rc;

/// The number of the table's columns: the key and the value.
const COLUMN_COUNT: usize = 2;

pub(super) fn prepare(statement: &Statement, table: &Rc<Table>, engine: Engine) -> Result<Prepared, Error> {
    // The positions of the key column and of the value column.
    let columns = table.key_value_columns().ok_or_else(|| Error::refused(statement.to_string()))?;
    match statement.scan() {
        Some(scan) => Ok(prepare_scan(scan, table, columns, engine)),
        None => prepare_inserts(statement.inserts(), table, columns),
    }
}

/// Prepares a statement that looks for rows. `columns` has the positions of the table's key and value.
fn prepare_scan(scan: &Scan, table: &Rc<Table>, columns: [usize; 2], engine: Engine) -> Prepared {
    let [key_column, value_column] = columns;
    // A short statement numbers the key 0 and the value 1. This renumbers them to their positions in the table.
    let with_table_positions =
        |expression: &Expression| expression.with_fields(&|field| Expression::Field(columns[field]));
    let action = match (&scan.action, scan.action.new_value()) {
        (_, Some(new_value)) => {
            // The statement must fail if the new value is a text. The column alone would convert a text such as '5' to
            // a number. So assign `new_value + 0`, which fails for a text.
            let zero = Expression::Literal(Value::Integer(0));
            let sum = Expression::binary(with_table_positions(&new_value), Operator::Add, zero);
            // In `MySQL`, arithmetic on an unsigned column fails if its result is negative.
            // `column_mask` is a bit mask of the columns that the expression uses.
            let is_unsigned = engine == Engine::MySql
                && table.columns()[value_column].column_type.is_unsigned()
                && has_bit(sum.column_mask(), value_column);
            let value = if is_unsigned { Expression::Call(Function::Unsigned, vec![sum]) } else { sum };
            Action::Update(vec![ResolvedAssignment { column: value_column, value }])
        }
        (short::Action::Lock(mode), _) => Action::Lock(Locking { mode: *mode, contention: Contention::Wait }),
        (short::Action::Delete, _) => Action::Delete,
        _ => Action::Read,
    };
    // If the key column ignores case, the bounds of the range must ignore case too.
    let with_collation = |bound: &Value| table.collated(key_column, bound);
    let keys = scan.keys.range(&with_collation);
    let filter = Filter::new(table, keys, scan.condition.as_ref().map(with_table_positions));
    let mut prepared = Prepared::unplanned(table, action, filter);
    let names_one_row = prepared.is_single();
    let default_output = if names_one_row { short::Output::Values } else { short::Output::Rows };
    let field = |column| Output::Value(Expression::Field(column));
    if prepared.action.is_read() {
        prepared.outputs = match scan.output.0.unwrap_or(default_output) {
            short::Output::Rows => vec![field(key_column), field(value_column)],
            short::Output::Keys => vec![field(key_column)],
            short::Output::Values => vec![field(value_column)],
            short::Output::Count => vec![Output::Aggregate(Aggregate::Count, Expression::Field(key_column))],
            short::Output::Sum => vec![Output::Aggregate(Aggregate::Sum, Expression::Field(value_column))],
        };
    }
    prepared
}

fn prepare_inserts(
    inserts: &[Insert],
    table: &Rc<Table>,
    [key_column, value_column]: [usize; 2],
) -> Result<Prepared, Error> {
    let mut rows = Vec::new();
    for (row_number, insert) in (1..).zip(inserts) {
        let mut row = vec![None; COLUMN_COUNT];
        for (column, given) in [(key_column, insert.key.clone()), (value_column, Value::Integer(insert.value))] {
            // `store` fails if the value does not fit its column. Its converted value is not needed here.
            table.store(column, &given, row_number)?;
            row[column] = Some(Expression::Literal(given));
        }
        rows.push(row);
    }
    let new = if inserts.iter().any(|insert| insert.is_upsert) {
        // If the key exists, the upsert overwrites the row's value with the new value. In such an assignment, fields 0
        // and 1 refer to the existing row, and fields 2 and 3 refer to the new row.
        let assignments =
            vec![ResolvedAssignment { column: value_column, value: Expression::Field(COLUMN_COUNT + value_column) }];
        // The `arbiters` are the indexes in which a duplicate causes this update instead of an error.
        let arbiters = Positions(vec![table.key().id.position]);
        NewRows { rows, resolution: Resolution::Update { assignments, condition: None }, arbiters }
    } else {
        NewRows { rows, resolution: Resolution::Fail, arbiters: Positions(Vec::new()) }
    };
    Ok(Prepared::unplanned(table, Action::Insert(new), Filter::new(table, Range::all(table.key().id), None)))
}
