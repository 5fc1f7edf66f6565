//! Resolves names, checks types, and writes expressions as the scenario language does.

use crate::errors::{Engine, Result, about};
use consistory_protocols::blocks::kv::Key;
use consistory_protocols::transactions::isolation::console::{KeyType, Schema};
use sqlparser::ast::{BinaryOperator, Expr, Ident, InTarget, ObjectName, UnaryOperator, Value};

#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Column {
    Key,
    Value,
}

/// The table that statements refer to. Names match in any letter case.
#[derive(Clone, Copy)]
pub(crate) struct Scope<'a> {
    pub(crate) schema: &'a Schema,
    pub(crate) engine: Engine,
}

impl Scope<'_> {
    pub(crate) fn require_table(self, name: &ObjectName) -> Result<()> {
        let last = name.0.last().and_then(|part| part.as_ident());
        let is_known = last.is_some_and(|last| last.value.eq_ignore_ascii_case(&self.schema.table));
        if is_known { Ok(()) } else { Err(self.engine.unknown_table(name, self.schema)) }
    }

    /// Returns the column that an expression consists of, if it is a name.
    pub(crate) fn column(self, expr: &Expr) -> Result<Option<Column>> {
        match expr {
            Expr::Identifier(name) => self.resolve(std::slice::from_ref(name)).map(Some),
            Expr::CompoundIdentifier(path) => self.resolve(path).map(Some),
            Expr::Nested(inner) => self.column(inner),
            _ => Ok(None),
        }
    }

    pub(crate) fn named_column(self, name: &ObjectName) -> Result<Column> {
        self.resolve(&name.0.iter().filter_map(|part| part.as_ident()).cloned().collect::<Vec<_>>())
    }

    fn resolve(self, path: &[Ident]) -> Result<Column> {
        let Some((name, table)) = path.split_last() else { return Err(self.engine.syntax_error("")) };
        if !table.is_empty() {
            self.require_table(&table.to_vec().into())?;
        }
        // The built-in table also has the names that the short statements use.
        let is_built_in = self.schema.key == "k" && self.schema.value == "v";
        let is = |own: &str, alias: &str| {
            name.value.eq_ignore_ascii_case(own) || (is_built_in && name.value.eq_ignore_ascii_case(alias))
        };
        if is(&self.schema.key, "key") {
            Ok(Column::Key)
        } else if is(&self.schema.value, "value") {
            Ok(Column::Value)
        } else {
            Err(self.engine.unknown_column(&name.value, self.schema))
        }
    }

    pub(crate) fn condition(self, expr: &Expr) -> Result<String> {
        use BinaryOperator::{And, Eq, Gt, GtEq, Lt, LtEq, NotEq, Or};
        let not = |is_negated: &bool| if *is_negated { "not " } else { "" };
        Ok(match expr {
            Expr::Nested(inner) => format!("({})", self.condition(inner)?),
            Expr::UnaryOp { op: UnaryOperator::Not, expr } => format!("not {}", self.condition(expr)?),
            Expr::BinaryOp { left, op: op @ (And | Or), right } => {
                format!("{} {op} {}", self.condition(left)?, self.condition(right)?)
            }
            Expr::BinaryOp { left, op: op @ (Eq | NotEq | Lt | LtEq | Gt | GtEq), right } => {
                self.comparable(&[left, right])?.join(&format!(" {op} "))
            }
            Expr::Between { expr, negated, low, high } => {
                let from = self.comparable(&[expr, low])?.join(" >= ");
                let to = self.comparable(&[expr, high])?.join(" <= ");
                format!("{}({from} and {to})", not(negated))
            }
            Expr::In { expr, target: InTarget::List(list), negated, global: false } => {
                let operands = self.comparable(&[&**expr].into_iter().chain(list).collect::<Vec<_>>())?;
                format!("{}{} in ({})", not(negated), operands[0], operands[1..].join(", "))
            }
            Expr::Value(literal) if literal.value == Value::Boolean(true) => "1 = 1".to_owned(),
            Expr::Value(literal) if literal.value == Value::Boolean(false) => "1 = 0".to_owned(),
            _ => return Err(about("sql.unsupported_expression", expr)),
        })
    }

    /// Translates the operands of a comparison: as texts if one is a key of that type, and otherwise as integers.
    fn comparable(self, operands: &[&Expr]) -> Result<Vec<String>> {
        let has_key = operands.iter().any(|operand| self.column(operand) == Ok(Some(Column::Key)));
        let is_text = has_key && self.schema.key_type == KeyType::Text;
        let translate = |operand: &&Expr| match self.column(operand)? {
            Some(Column::Key) => Ok("key".to_owned()),
            _ if is_text => Ok(format!("'{}'", text(operand)?)),
            _ => self.arithmetic(operand),
        };
        operands.iter().map(translate).collect()
    }

    pub(crate) fn arithmetic(self, expr: &Expr) -> Result<String> {
        use BinaryOperator::{Minus, Modulo, Multiply, Plus};
        Ok(match (self.column(expr)?, expr) {
            (Some(Column::Value), _) => "value".to_owned(),
            (Some(Column::Key), _) if self.schema.key_type == KeyType::Integer => "key".to_owned(),
            (Some(Column::Key), _) | (_, Expr::Value(_)) => integer(expr)?.to_string(),
            (_, Expr::Nested(inner)) => format!("({})", self.arithmetic(inner)?),
            (_, Expr::UnaryOp { op: op @ (UnaryOperator::Minus | UnaryOperator::Plus), expr: operand }) => {
                match integer(expr) {
                    Ok(number) => number.to_string(),
                    Err(_) => format!("(0 {op} {})", self.arithmetic(operand)?),
                }
            }
            (_, Expr::BinaryOp { left, op: op @ (Plus | Minus | Multiply | Modulo), right }) => {
                // The engines disagree about a divisor of zero.
                if *op == Modulo && !integer(right).is_ok_and(|divisor| divisor != 0) {
                    return Err(about("sql.divisor", expr));
                }
                format!("{} {op} {}", self.arithmetic(left)?, self.arithmetic(right)?)
            }
            _ => return Err(about("sql.unsupported_expression", expr)),
        })
    }
}

/// Reads an integer literal. Both engines also take it in quotes.
pub(crate) fn integer(expr: &Expr) -> Result<i64> {
    expr.to_string().trim_matches('\'').parse().map_err(|_| about("sql.integer", expr))
}

/// Reads a text literal that can be a key.
pub(crate) fn text(expr: &Expr) -> Result<&str> {
    if let Expr::Value(literal) = expr
        && let Value::SingleQuotedString(text) = &literal.value
        && Key::parse(text).is_some()
        && !text.eq_ignore_ascii_case("all")
    {
        return Ok(text);
    }
    Err(about("sql.text", expr))
}
