//! Translates expressions. The simulated database later resolves their names and checks their types.

use super::column;
use super::listed;
use super::tokens::CLOCKS;
use crate::errors::{Engine, Result, about, require_only, unsupported};
use consistory_session::SessionError;
use consistory_transactions::isolation::language::{Expression, Function, Name, Operator, Value};
use sqlparser::ast::{
    self, BinaryOperator, DataType, Expr, FunctionArg, FunctionArgExpr, FunctionArguments, Ident, InTarget,
    UnaryOperator,
};

/// The columns that `PostgreSQL` adds to every table. The simulation leaves them out of a result.
pub(crate) const SYSTEM_COLUMNS: [&str; 5] = ["xmin", "xmax", "cmin", "cmax", "ctid"];
/// The supported units of an interval, with their lengths in seconds. Months and years have no fixed length.
const UNITS: [(&str, i64); 5] = [("second", 1), ("minute", 60), ("hour", 3_600), ("day", 86_400), ("week", 604_800)];

const DIGITS_MAX: usize = 28;

/// The names by which a statement refers to its rows.
pub(super) struct Scope {
    pub(super) engine: Engine,
    /// The name of the statement's table, and its alias if it has one.
    pub(super) table_names: Vec<Name>,
    /// In an upsert, the name of the row that was to be inserted, such as `excluded`.
    pub(super) proposed: Option<Name>,
}

/// Returns whether an expression is one of the [`SYSTEM_COLUMNS`].
pub(super) fn is_system_column(expr: &Expr, engine: Engine) -> bool {
    engine == Engine::Postgres && SYSTEM_COLUMNS.iter().any(|name| expr.to_string().eq_ignore_ascii_case(name))
}

fn refused(expr: &Expr) -> SessionError {
    about("sql.unsupported_expression", expr)
}

fn not(condition: Expression) -> Expression {
    Expression::Not(condition.into())
}

fn negated_if(is_negated: bool, condition: Expression) -> Expression {
    if is_negated { not(condition) } else { condition }
}

impl Scope {
    pub(super) fn new(engine: Engine, table: &Name) -> Self {
        Self { engine, table_names: vec![table.clone()], proposed: None }
    }

    pub(super) fn is_table(&self, table: &str) -> bool {
        self.table_names.iter().any(|name| name.eq_ignore_ascii_case(table))
    }

    pub(super) fn optional_expression(&self, expr: Option<&Expr>) -> Result<Option<Expression>> {
        expr.map(|expr| self.expression(expr)).transpose()
    }

    pub(super) fn expression(&self, expr: &Expr) -> Result<Expression> {
        let translate = |operand: &Expr| self.expression(operand);
        // `x IS TRUE` becomes `coalesce(x, false)`, and `x IS FALSE` becomes `coalesce(NOT x, false)`. The `coalesce`
        // is needed because these tests never return `NULL`.
        let truth_test = |operand: &Expr, expected: bool| -> Result<Expression> {
            let test = negated_if(!expected, translate(operand)?);
            Ok(Expression::Call(Function::Coalesce, vec![test, Expression::Literal(Value::Boolean(false))]))
        };
        Ok(match expr {
            Expr::Identifier(name) => self.column(core::slice::from_ref(name))?,
            Expr::CompoundIdentifier(path) => self.column(path)?,
            Expr::Nested(inner) => translate(inner)?,
            Expr::Value(literal) => Expression::Literal(value(&literal.value).ok_or_else(|| refused(expr))?),
            Expr::TypedString(typed) => self.cast(&typed.value.value, &typed.data_type).ok_or_else(|| refused(expr))?,
            Expr::Cast { expr: inner, data_type, format: None, .. } if let Expr::Value(literal) = &**inner => {
                self.cast(&literal.value, data_type).ok_or_else(|| refused(expr))?
            }
            Expr::UnaryOp { op: UnaryOperator::Not, expr } => not(translate(expr)?),
            Expr::UnaryOp { op: UnaryOperator::Plus, expr } => translate(expr)?,
            // `-5` becomes one literal, and any other `-x` becomes `0 - x`.
            Expr::UnaryOp { op: UnaryOperator::Minus, expr: operand } => match Value::number(&expr.to_string()) {
                Some(number) if translate(operand).is_ok() => Expression::Literal(number),
                _ => {
                    Expression::binary(Expression::Literal(Value::Integer(0)), Operator::Subtract, translate(operand)?)
                }
            },
            Expr::BinaryOp { left, op: BinaryOperator::StringConcat, right } if self.engine == Engine::Postgres => {
                Expression::Call(Function::Concat, vec![translate(left)?, translate(right)?])
            }
            Expr::BinaryOp { left, op, right } => {
                Expression::binary(translate(left)?, operator(op).ok_or_else(|| refused(expr))?, translate(right)?)
            }
            Expr::IsNull(operand) => Expression::IsNull(translate(operand)?.into()),
            Expr::IsNotNull(operand) => not(Expression::IsNull(translate(operand)?.into())),
            Expr::IsTrue(operand) => truth_test(operand, true)?,
            Expr::IsFalse(operand) => truth_test(operand, false)?,
            Expr::IsNotTrue(operand) => not(truth_test(operand, true)?),
            Expr::IsNotFalse(operand) => not(truth_test(operand, false)?),
            Expr::Between { expr, negated, low, high } => {
                let from = Expression::binary(translate(expr)?, Operator::AtLeast, translate(low)?);
                let to = Expression::binary(translate(expr)?, Operator::AtMost, translate(high)?);
                negated_if(*negated, Expression::binary(from, Operator::And, to))
            }
            Expr::In { expr, target: InTarget::List(list), negated, global: false } if !list.is_empty() => negated_if(
                *negated,
                Expression::In(translate(expr)?.into(), list.iter().map(translate).collect::<Result<_>>()?),
            ),
            Expr::Like { negated, any: false, expr, pattern, escape_char: None } => {
                negated_if(*negated, Expression::binary(translate(expr)?, Operator::Like, translate(pattern)?))
            }
            Expr::Interval(interval) => Expression::Interval(seconds(interval).ok_or_else(|| refused(expr))?),
            Expr::Function(function) => self.call(function)?.ok_or_else(|| refused(expr))?,
            _ => return Err(refused(expr)),
        })
    }

    /// Applies a cast to a string or to `NULL`. The result is a string again, because the simulated database infers a
    /// literal's type from the context. Returns `None` if that could change its meaning.
    fn cast(&self, literal: &ast::Value, data_type: &DataType) -> Option<Expression> {
        let value = value(literal)?;
        Some(Expression::Literal(match &value {
            Value::Null => value,
            Value::Text(_) => column::cast(&value, data_type, self.engine)?,
            _ => return None,
        }))
    }

    fn column(&self, path: &[Ident]) -> Result<Expression> {
        let Some((last, before)) = path.split_last() else { return Err(self.engine.syntax_error("")) };
        let name: Name = last.value.as_str().into();
        let is_unquoted = |word: &str| last.quote_style.is_none() && name.eq_ignore_ascii_case(word);
        let is_variable = name.starts_with('@');
        let is_system = self.engine == Engine::Postgres && SYSTEM_COLUMNS.into_iter().any(is_unquoted);
        if is_variable || is_system {
            return Err(unsupported(last));
        }
        match before.last().map(|table| table.value.as_str()) {
            None if is_unquoted("default") => Ok(Expression::Default),
            Some(table) if self.proposed.as_ref().is_some_and(|name| name.eq_ignore_ascii_case(table)) => {
                Ok(Expression::Proposed(name))
            }
            Some(table) if !self.is_table(table) => {
                // `listed` gives `t, x`, and the error should quote `t.x`.
                let dotted_path = listed(path).replace(", ", ".");
                Err(self.engine.unknown_column(dotted_path, &self.table_names[0]))
            }
            _ => Ok(Expression::Column(name)),
        }
    }

    /// Translates a function call. Returns `None` if the function is not simulated.
    fn call(&self, function: &ast::Function) -> Result<Option<Expression>> {
        let name = function.name.to_string().to_ascii_lowercase();
        let Some(arguments) = arguments(function)? else { return Ok(None) };
        let arguments: Vec<Expression> =
            arguments.into_iter().map(|argument| self.expression(argument)).collect::<Result<_>>()?;
        let now = Expression::Call(Function::Now, Vec::new());
        let empty = Expression::Literal(Value::Text("".into()));
        Ok(Some(match (name.as_str(), &arguments[..]) {
            ("current_date" | "curdate", []) => Expression::Call(Function::Date, vec![now]),
            // Unlike the other clocks of `PostgreSQL`, this one advances within a transaction.
            ("clock_timestamp", _) => return Ok(None),
            // A clock function may have a precision, as in `now(3)`. The precision is ignored.
            (clock, [] | [Expression::Literal(_)]) if CLOCKS.contains(&clock) => now,
            // In `MySQL`'s upsert, `VALUES(x)` is the value that was to be inserted into the column `x`.
            ("values", [Expression::Column(column)]) => Expression::Proposed(column.clone()),
            ("date_add", [time, interval]) => Expression::binary(time.clone(), Operator::Add, interval.clone()),
            ("date_sub", [time, interval]) => Expression::binary(time.clone(), Operator::Subtract, interval.clone()),
            ("mod", [left, right]) => Expression::binary(left.clone(), Operator::Remainder, right.clone()),
            ("coalesce" | "ifnull", [_, ..]) => Expression::Call(Function::Coalesce, arguments),
            ("abs", [_]) => Expression::Call(Function::Abs, arguments),
            ("date", [_]) => Expression::Call(Function::Date, arguments),
            ("concat", [_, ..]) if self.engine == Engine::MySql => Expression::Call(Function::Concat, arguments),
            // `PostgreSQL` ignores `NULL` arguments, so each is replaced by an empty text.
            ("concat", [_, ..]) => {
                // `Concat` with one argument converts that argument to a text.
                let text = |part: &Expression| Expression::Call(Function::Concat, vec![part.clone()]);
                let parts =
                    arguments.iter().map(|part| Expression::Call(Function::Coalesce, vec![text(part), empty.clone()]));
                Expression::Call(Function::Concat, parts.collect())
            }
            _ => return Ok(None),
        }))
    }
}

/// Returns the arguments of a plain call, or `None` if any of them is not an expression, such as `*`.
pub(super) fn arguments(function: &ast::Function) -> Result<Option<Vec<&Expr>>> {
    let list = match &function.args {
        FunctionArguments::List(list) => list,
        // A function without parentheses, such as `current_timestamp`.
        FunctionArguments::None => return Ok(Some(Vec::new())),
        FunctionArguments::Subquery(_) => return Ok(None),
    };
    require_only(function, &format!("{}({})", function.name, listed(&list.args)))?;
    let plain = list.args.iter().map(|argument| match argument {
        FunctionArg::Unnamed(FunctionArgExpr::Expr(expr)) => Some(expr),
        _ => None,
    });
    Ok(plain.collect())
}

fn value(literal: &ast::Value) -> Option<Value> {
    use ast::Value::{Boolean, EscapedStringLiteral, NationalStringLiteral, Null, Number, SingleQuotedString};
    match literal {
        // A longer number would be rounded, and `7.` would be divided as an integer.
        Number(digits, _) if digits.len() <= DIGITS_MAX && !digits.ends_with('.') => Value::number(digits),
        SingleQuotedString(text) | EscapedStringLiteral(text) | NationalStringLiteral(text) => {
            Some(Value::Text(text.as_str().into()))
        }
        Boolean(holds) => Some(Value::Boolean(*holds)),
        Null => Some(Value::Null),
        _ => None,
    }
}

fn operator(operator: &BinaryOperator) -> Option<Operator> {
    Some(match operator {
        BinaryOperator::Or => Operator::Or,
        BinaryOperator::And => Operator::And,
        BinaryOperator::Eq => Operator::Equal,
        BinaryOperator::NotEq => Operator::Unequal,
        BinaryOperator::Lt => Operator::Less,
        BinaryOperator::LtEq => Operator::AtMost,
        BinaryOperator::Gt => Operator::Greater,
        BinaryOperator::GtEq => Operator::AtLeast,
        BinaryOperator::Plus => Operator::Add,
        BinaryOperator::Minus => Operator::Subtract,
        BinaryOperator::Multiply => Operator::Multiply,
        BinaryOperator::Divide => Operator::Divide,
        BinaryOperator::Modulo => Operator::Remainder,
        _ => return None,
    })
}

/// Reads `INTERVAL '5 minutes'` or `INTERVAL 5 MINUTE`.
fn seconds(interval: &ast::Interval) -> Option<i64> {
    let text = interval.to_string().to_ascii_lowercase().replace('\'', "");
    let ["interval", count, unit] = text.split_whitespace().collect::<Vec<_>>()[..] else { return None };
    let (_, length) = UNITS.into_iter().find(|(name, _)| *name == unit.trim_end_matches('s'))?;
    count.parse::<i64>().ok()?.checked_mul(length)
}
