//! Resolves the names in an expression, and converts its literals to the types that they are used with.

use crate::isolation::Engine;
use crate::isolation::catalog::Table;
use crate::isolation::error::Error;
use crate::isolation::language::{ColumnType, Expression, Function, Kind, Operator, Spelling, Time, TimeForm, Value};

/// The type of an expression, as far as it matters for conversions.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Class {
    Number,
    /// An integer without a sign, in `MySQL`.
    Unsigned,
    Boolean,
    Text,
    Time(TimeForm),
    Interval,
    /// `NULL` or a quoted literal, which takes the class of what it is used with.
    Unknown,
}

impl Class {
    fn of(ColumnType(kind): ColumnType) -> Self {
        match kind {
            Kind::Integer { is_unsigned: true, .. } => Self::Unsigned,
            Kind::Integer { .. } | Kind::Decimal { .. } | Kind::Numeric | Kind::Double => Self::Number,
            Kind::Char(_) | Kind::Varchar(_) | Kind::Text => Self::Text,
            Kind::Boolean => Self::Boolean,
            Kind::Time { form, .. } => Self::Time(form),
        }
    }

    /// Returns whether the class can be used as a number. A boolean counts as a number.
    fn is_number(self) -> bool {
        matches!(self, Self::Number | Self::Unsigned | Self::Boolean)
    }

    fn compares_with(self, other: Self) -> bool {
        let has_date = |class| matches!(class, Self::Time(TimeForm::Date | TimeForm::Timestamp));
        self == other || (self.is_number() && other.is_number()) || (has_date(self) && has_date(other))
    }
}

struct Typed {
    expression: Expression,
    class: Class,
}

/// The rows whose columns an expression may use.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum VisibleRows {
    None,
    Existing,
    /// The existing row, and the row that an upsert has proposed to insert.
    ExistingAndProposed,
}

/// Resolves the expressions of a statement on one table.
pub(crate) struct Resolver<'a> {
    table: &'a Table,
    engine: Engine,
    /// The seconds since the start of the database's clock.
    clock: u32,
    rows: VisibleRows,
    /// Whether a division by zero gives `NULL` instead of an error.
    allows_zero_divisor: bool,
}

impl<'a> Resolver<'a> {
    pub(crate) fn new(table: &'a Table, engine: Engine, clock: u32) -> Self {
        Self { table, engine, clock, rows: VisibleRows::Existing, allows_zero_divisor: false }
    }

    /// Adapts the resolver to a `SELECT`, in which `MySQL` only warns about a division by zero.
    pub(super) fn for_select(self) -> Self {
        Self { allows_zero_divisor: self.engine == Engine::MySql, ..self }
    }

    pub(super) fn with_rows(&self, rows: VisibleRows) -> Self {
        Self { rows, ..*self }
    }

    /// Resolves an expression that must yield a value. An interval on its own is refused.
    pub(super) fn value(&self, expression: &Expression) -> Result<Expression, Error> {
        let typed = self.resolve(expression)?;
        if typed.class == Class::Interval { Err(refused(expression)) } else { Ok(typed.expression) }
    }

    pub(crate) fn condition(&self, expression: &Expression) -> Result<Expression, Error> {
        self.converted(self.resolve(expression)?, Class::Boolean).ok_or_else(|| refused(expression))
    }

    /// Resolves a value that is assigned to a column. Returns `None` for the default of a column with generated ids.
    pub(crate) fn assigned(&self, column: usize, value: &Expression) -> Result<Option<Expression>, Error> {
        let column = &self.table.columns()[column];
        match (value, &column.default) {
            (Expression::Default, _) if column.generation.is_some() => Ok(None),
            (Expression::Default, Some(default)) => self.with_rows(VisibleRows::None).value(default).map(Some),
            (Expression::Default, None) => Ok(Some(Expression::Literal(Value::Null))),
            _ => self.value(value).map(Some),
        }
    }

    fn resolve(&self, expression: &Expression) -> Result<Typed, Error> {
        let typed = |expression, class| Some(Typed { expression, class });
        let resolved = match expression {
            Expression::Column(name) | Expression::Proposed(name) => {
                let is_proposed = matches!(expression, Expression::Proposed(_));
                let is_visible = match self.rows {
                    VisibleRows::None => false,
                    VisibleRows::Existing => !is_proposed,
                    VisibleRows::ExistingAndProposed => true,
                };
                if !is_visible {
                    return Err(Error::UnknownColumn(name.clone()));
                }
                let column = self.table.position(name)?;
                let columns = self.table.columns();
                // The fields of the proposed row are numbered after those of the existing row.
                let field = if is_proposed { columns.len() + column } else { column };
                typed(Expression::Field(field), Class::of(columns[column].column_type))
            }
            Expression::Literal(Value::Null | Value::Text(_)) => typed(expression.clone(), Class::Unknown),
            Expression::Literal(Value::Boolean(_)) => typed(expression.clone(), Class::Boolean),
            Expression::Literal(_) => typed(expression.clone(), Class::Number),
            Expression::Interval(_) => typed(expression.clone(), Class::Interval),
            Expression::Not(operand) => typed(Expression::Not(self.condition(operand)?.into()), Class::Boolean),
            Expression::IsNull(operand) => typed(Expression::IsNull(self.value(operand)?.into()), Class::Boolean),
            Expression::Binary(left, operator @ (Operator::And | Operator::Or), right) => {
                typed(Expression::binary(self.condition(left)?, *operator, self.condition(right)?), Class::Boolean)
            }
            Expression::Binary(left, operator, right) => {
                let result = self.binary(self.resolve(left)?, *operator, self.resolve(right)?);
                // `PostgreSQL` computes constants while it plans, so their errors do not depend on any row.
                if let Some(Typed { expression, .. }) = &result
                    && self.engine == Engine::Postgres
                    && expression.column_mask() == 0
                {
                    expression.evaluate(&[])?;
                }
                result
            }
            Expression::In(operand, list) => {
                // Convert the operand and the list's items to one class together, and then separate them again.
                let operand_and_items = self.resolve_all(core::iter::once(operand.as_ref()).chain(list))?;
                self.unify(operand_and_items).and_then(|(mut converted, _class)| {
                    let operand = converted.remove(0);
                    typed(Expression::In(operand.into(), converted), Class::Boolean)
                })
            }
            Expression::Call(function, arguments) => self.call(*function, self.resolve_all(arguments.iter())?),
            Expression::Field(_) | Expression::Default => None,
        };
        resolved.ok_or_else(|| refused(expression))
    }

    fn resolve_all<'e>(&self, expressions: impl Iterator<Item = &'e Expression>) -> Result<Vec<Typed>, Error> {
        expressions.map(|expression| self.resolve(expression)).collect()
    }

    /// Builds a comparison or an arithmetic operation, and finds its class. Returns `None` if the operands do not suit
    /// the operator.
    fn binary(&self, left: Typed, operator: Operator, right: Typed) -> Option<Typed> {
        let is_add_or_subtract = matches!(operator, Operator::Add | Operator::Subtract);
        if is_add_or_subtract && matches!((left.class, right.class), (Class::Time(_), Class::Interval)) {
            let expression = Expression::binary(left.expression, operator, right.expression);
            return Some(Typed { expression, class: left.class });
        }
        if operator.is_comparison() || operator == Operator::Like {
            let (operands, class) = self.unify(vec![left, right])?;
            if operator == Operator::Like && class != Class::Text {
                return None;
            }
            let [left, right] = operands.try_into().ok()?;
            return Some(Typed { expression: Expression::binary(left, operator, right), class: Class::Boolean });
        }
        let is_mysql = self.engine == Engine::MySql;
        // In `MySQL`, integer arithmetic with an unsigned operand fails if its result is negative.
        let is_unsigned = is_mysql
            && [left.class, right.class].contains(&Class::Unsigned)
            && !self.is_fractional(&left)
            && !self.is_fractional(&right);
        let left = self.converted(left, Class::Number)?;
        let mut right = self.converted(right, Class::Number)?;
        if self.allows_zero_divisor && matches!(operator, Operator::Divide | Operator::Remainder) {
            right = Expression::Call(Function::NonZero, vec![right]);
        }
        Some(if is_mysql && operator == Operator::Divide {
            Typed { expression: Expression::Call(Function::Quotient, vec![left, right]), class: Class::Number }
        } else if is_unsigned && operator != Operator::Remainder {
            let result = Expression::binary(left, operator, right);
            Typed { expression: Expression::Call(Function::Unsigned, vec![result]), class: Class::Unsigned }
        } else {
            Typed { expression: self.range_checked(Expression::binary(left, operator, right)), class: Class::Number }
        })
    }

    /// Makes arithmetic fail if `PostgreSQL` would compute it with fewer than 64 bits, and its result needs more.
    fn range_checked(&self, result: Expression) -> Expression {
        match self.bits(&result) {
            bits @ ..64 if self.engine == Engine::Postgres => Expression::Call(Function::Within(bits), vec![result]),
            _ => result,
        }
    }

    /// Returns the size of a resolved expression's integer type, which is that of its widest operand. Any other type
    /// counts as 64 bits.
    fn bits(&self, expression: &Expression) -> u8 {
        let columns = self.table.columns();
        match expression {
            Expression::Field(field)
                if let Kind::Integer { bits, .. } = columns[field % columns.len()].column_type.0 =>
            {
                bits
            }
            Expression::Literal(Value::Integer(number)) if i32::try_from(*number).is_ok() => 32,
            Expression::Call(Function::Within(bits), _) => *bits,
            _ => expression.operands().into_iter().map(|operand| self.bits(operand)).max().unwrap_or(64),
        }
    }

    /// Returns whether an operand is a decimal literal, or a numeric column whose type is not an integer.
    fn is_fractional(&self, operand: &Typed) -> bool {
        match operand.expression {
            Expression::Field(field) if operand.class == Class::Number => {
                let columns = self.table.columns();
                // In an upsert, each column has two fields: one in the existing row, and one in the proposed row.
                let column = field % columns.len();
                !matches!(columns[column].column_type.0, Kind::Integer { .. })
            }
            Expression::Literal(Value::Decimal(_)) => true,
            _ => false,
        }
    }

    fn call(&self, function: Function, arguments: Vec<Typed>) -> Option<Typed> {
        let convert_all = |arguments: Vec<Typed>, class| {
            arguments.into_iter().map(|argument| self.converted(argument, class)).collect::<Option<Vec<_>>>()
        };
        let timestamp = Class::Time(TimeForm::Timestamp);
        let (arguments, class) = match (function, arguments.len()) {
            (Function::Now, 0) => {
                let now = Value::Time(Time::after_start(self.clock));
                return Some(Typed { expression: Expression::Literal(now), class: timestamp });
            }
            (Function::Date, 1) => (convert_all(arguments, timestamp)?, Class::Time(TimeForm::Date)),
            (Function::Abs, 1) => {
                let result = Expression::Call(function, convert_all(arguments, Class::Number)?);
                return Some(Typed { expression: self.range_checked(result), class: Class::Number });
            }
            (Function::Coalesce, 1..) => self.unify(arguments)?,
            (Function::Concat, 1..) => {
                (arguments.into_iter().map(|argument| argument.expression).collect(), Class::Text)
            }
            _ => return None,
        };
        Some(Typed { expression: Expression::Call(function, arguments), class })
    }

    /// Converts operands to a common class, and returns them with that class.
    fn unify(&self, operands: Vec<Typed>) -> Option<(Vec<Expression>, Class)> {
        let classes = || operands.iter().map(|operand| operand.class);
        let first_numeric = classes().find(|class| class.is_number());
        let first_known = classes().find(|class| *class != Class::Unknown);
        let class = first_numeric.or(first_known).unwrap_or(Class::Text);
        if class == Class::Interval {
            return None;
        }
        let converted = operands.into_iter().map(|operand| self.converted(operand, class));
        Some((converted.collect::<Option<_>>()?, class))
    }

    /// Converts an expression to the `target` class, or returns `None` if the engine would not.
    fn converted(&self, Typed { expression, class }: Typed, target: Class) -> Option<Expression> {
        if class.compares_with(target) {
            return Some(expression);
        }
        if class == Class::Text && target.is_number() && self.engine == Engine::MySql {
            // `MySQL` converts the text to a number. An index on the text is then useless, so the statement scans and
            // locks the whole table.
            return Some(Expression::Call(Function::Number, vec![expression]));
        }
        // Otherwise, only a quoted literal or `NULL` can be converted.
        let (Expression::Literal(literal), Class::Unknown) = (&expression, class) else { return None };
        // If the literal is not a text, it is `NULL`, which needs no conversion.
        let Some(text) = literal.text() else { return Some(expression) };
        Some(Expression::Literal(match target {
            Class::Number | Class::Unsigned => Value::number(text.trim())?,
            Class::Boolean => ColumnType(Kind::Boolean).store(literal).ok()?,
            Class::Time(_) => Value::Time(Time::parse(text)?),
            Class::Text | Class::Unknown | Class::Interval => literal.clone(),
        }))
    }
}

/// Returns the error for an expression that the database does not accept.
fn refused(expression: &Expression) -> Error {
    Error::refused(expression.text(Spelling::Sql))
}
