//! Reads words, names, literals and expressions from the text of a statement.
//!
//! The statement is SQL, or a "short statement" in the simulator's own notation, such as `read all where value > 5`.

use super::expression::Precedence;
use super::{Expression, Function, Name, Operator, Value};
use consistory_protocol_api::blocks::kv;

/// The greatest number of operands in an expression. It also bounds the recursion.
const OPERANDS_MAX: usize = 256;

pub(super) fn is_name_character(character: char) -> bool {
    character.is_alphanumeric() || character == '_' || character == '$'
}

/// A cursor in the text of a statement. A method that returns `None` may have consumed a part of the text.
pub(super) struct Reader<'a> {
    rest: &'a str,
    /// Whether the text is a short statement, which has only `key`, `value` and integer arithmetic.
    is_short: bool,
    /// How many more operands the current expression may have.
    operands_left: usize,
}

impl Expression {
    /// Parses the expression of a short statement.
    pub(crate) fn parse_short(text: &str) -> Option<Self> {
        let mut reader = Reader { is_short: true, ..Reader::new(text) };
        let expression = reader.expression()?;
        reader.is_at_end().then_some(expression)
    }
}

impl<'a> Reader<'a> {
    pub(super) fn new(text: &'a str) -> Self {
        Self { rest: text, is_short: false, operands_left: 0 }
    }

    pub(super) fn is_at_end(&self) -> bool {
        self.rest.trim().is_empty()
    }

    /// Consumes `tokens`, a list of symbols and keywords separated by spaces, and returns `true` if they all come next.
    /// Otherwise consumes nothing.
    pub(super) fn skip(&mut self, tokens: &str) -> bool {
        // A fast path: most attempts fail at the first character.
        let first_byte = |text: &str| text.bytes().next().map(|byte| byte.to_ascii_lowercase());
        if first_byte(self.rest.trim_start()) != first_byte(tokens) {
            return false;
        }
        let mut rest = self.rest;
        for token in tokens.split(' ') {
            let Some((next, after)) = rest.trim_start().split_at_checked(token.len()) else { return false };
            // A keyword must not match the beginning of a longer name.
            let ends_inside_name = next.ends_with(char::is_alphabetic) && after.starts_with(is_name_character);
            if !next.eq_ignore_ascii_case(token) || ends_inside_name {
                return false;
            }
            rest = after;
        }
        self.rest = rest;
        true
    }

    /// Consumes the tokens of the first alternative that comes next, and returns its meaning.
    pub(super) fn one_of<T: Clone>(&mut self, alternatives: &[(&str, T)]) -> Option<T> {
        alternatives.iter().find(|(tokens, _)| self.skip(tokens)).map(|(_, meaning)| meaning.clone())
    }

    /// Consumes `tokens`, or returns `None` if they do not come next.
    pub(super) fn expect(&mut self, tokens: &str) -> Option<()> {
        self.skip(tokens).then_some(())
    }

    /// Reads an optional clause: calls `read` if `tokens` come next. Returns `Some(None)` if they do not, and `None`
    /// for a syntax error.
    #[expect(clippy::option_option, reason = "every method returns `None` for a syntax error")]
    pub(super) fn optional_clause<T>(
        &mut self,
        tokens: &str,
        read: impl FnOnce(&mut Self) -> Option<T>,
    ) -> Option<Option<T>> {
        if self.skip(tokens) { read(self).map(Some) } else { Some(None) }
    }

    /// Reads one or more items that are separated by commas.
    pub(super) fn list<T>(&mut self, mut read: impl FnMut(&mut Self) -> Option<T>) -> Option<Vec<T>> {
        let mut items = vec![read(self)?];
        while self.skip(",") {
            items.push(read(self)?);
        }
        Some(items)
    }

    /// Reads a list in parentheses, which may be empty.
    pub(super) fn enclosed<T>(&mut self, read: impl FnMut(&mut Self) -> Option<T>) -> Option<Vec<T>> {
        self.expect("(")?;
        if self.skip(")") {
            return Some(Vec::new());
        }
        let items = self.list(read)?;
        self.expect(")")?;
        Some(items)
    }

    /// Returns whether `symbol` comes next, without consuming it.
    pub(super) fn is_next(&self, symbol: char) -> bool {
        self.rest.trim_start().starts_with(symbol)
    }

    /// Reads the longest run of characters that pass a test.
    pub(super) fn take(&mut self, accepts: impl Fn(char) -> bool) -> &'a str {
        let text = self.rest.trim_start();
        self.rest = text.trim_start_matches(accepts);
        let consumed_length = text.len() - self.rest.len();
        &text[..consumed_length]
    }

    pub(super) fn name(&mut self) -> Option<Name> {
        let name = if self.skip("`") { self.quoted('`')? } else { self.take(is_name_character).to_owned() };
        (!name.is_empty()).then(|| name.into())
    }

    pub(super) fn integer<T: core::str::FromStr>(&mut self) -> Option<T> {
        self.number_text().parse().ok()
    }

    fn number_text(&mut self) -> &'a str {
        let text = self.rest.trim_start();
        let after_sign = text.trim_start_matches(['+', '-']);
        self.rest = after_sign.trim_start_matches(|next: char| next.is_ascii_digit() || next == '.');
        let consumed_length = text.len() - self.rest.len();
        &text[..consumed_length]
    }

    /// Reads a quoted text after its opening quote. There are two kinds of escapes. Two quotes in a row stand for one
    /// quote. A hexadecimal code between backslashes stands for a character, so `\23\` is U+0023.
    fn quoted(&mut self, quote: char) -> Option<String> {
        let mut text = String::new();
        loop {
            // Copy the text up to the next quote or backslash. Both delimiters are one byte long.
            let delimiter_position = self.rest.find([quote, '\\'])?;
            let (plain, from_delimiter) = self.rest.split_at(delimiter_position);
            text.push_str(plain);
            self.rest = &from_delimiter[1..];
            if from_delimiter.starts_with('\\') {
                let (code, rest) = self.rest.split_once('\\')?;
                text.push(char::from_u32(u32::from_str_radix(code, 16).ok()?)?);
                self.rest = rest;
            } else if let Some(rest) = self.rest.strip_prefix(quote) {
                text.push(quote);
                self.rest = rest;
            } else {
                return Some(text);
            }
        }
    }

    pub(super) fn expression(&mut self) -> Option<Expression> {
        self.operands_left = OPERANDS_MAX;
        self.tighter_than(Precedence::None)
    }

    /// Reads an expression whose operators bind tighter than `outer`, by precedence climbing.
    fn tighter_than(&mut self, outer: Precedence) -> Option<Expression> {
        let mut left = self.operand(outer)?;
        let is_short = self.is_short;
        let applies = |operator: Operator| {
            let is_sql_only = matches!(operator, Operator::Like | Operator::Divide);
            operator.precedence() > outer && !(is_short && is_sql_only)
        };
        loop {
            // Try each spelling in turn. `skip` consumes the first spelling that matches.
            let mut operators = Operator::SPELLINGS.into_iter().filter(|(_, operator)| applies(*operator));
            if let Some((_, operator)) = operators.find(|(symbol, _)| self.skip(symbol)) {
                left = Expression::binary(left, operator, self.tighter_than(operator.precedence())?);
            } else if outer < Precedence::Comparison && self.skip("in") {
                left = Expression::In(left.into(), self.arguments().filter(|list| !list.is_empty())?);
            } else if outer < Precedence::Comparison && !is_short && self.skip("is null") {
                // `IS NULL` deepens the expression, so it counts towards the limit like an operand.
                self.operands_left = self.operands_left.checked_sub(1)?;
                left = Expression::IsNull(left.into());
            } else {
                return Some(left);
            }
        }
    }

    fn arguments(&mut self) -> Option<Vec<Expression>> {
        self.enclosed(|reader| reader.tighter_than(Precedence::None))
    }

    fn operand(&mut self, outer: Precedence) -> Option<Expression> {
        // Fail if the expression has too many operands.
        self.operands_left = self.operands_left.checked_sub(1)?;
        if outer <= Precedence::Not && self.skip("not") {
            Some(Expression::Not(self.tighter_than(Precedence::Not)?.into()))
        } else if self.skip("(") {
            let enclosed = self.tighter_than(Precedence::None)?;
            self.expect(")")?;
            Some(enclosed)
        } else if self.skip("'") {
            let text = self.quoted('\'')?;
            // The only texts in a short statement are keys.
            if self.is_short && kv::Key::parse(&text).is_none() {
                return None;
            }
            Some(Expression::Literal(Value::Text(text.into())))
        } else if self.is_short {
            self.short_operand()
        } else {
            self.sql_operand()
        }
    }

    fn short_operand(&mut self) -> Option<Expression> {
        if self.skip("key") {
            Some(Expression::KEY)
        } else if self.skip("value") {
            Some(Expression::VALUE)
        } else {
            Some(Expression::Literal(Value::Integer(self.integer()?)))
        }
    }

    fn sql_operand(&mut self) -> Option<Expression> {
        let constants = [("null", Value::Null), ("true", Value::Boolean(true)), ("false", Value::Boolean(false))];
        if let Some(value) = self.one_of(&constants) {
            Some(Expression::Literal(value))
        } else if let Some((_, function)) = Function::NAMES.into_iter().find(|(name, _)| self.skip_function_name(name))
        {
            Some(Expression::Call(function, self.arguments()?))
        } else if self.skip("default") {
            Some(Expression::Default)
        } else if self.skip("interval '") {
            let seconds = self.integer()?;
            self.expect("' second")?;
            Some(Expression::Interval(seconds))
        } else if self.skip("excluded .") {
            // In an upsert, `excluded.x` is the column `x` of the row that could not be inserted.
            self.name().map(Expression::Proposed)
        } else if self.rest.trim_start().starts_with(|next: char| next.is_ascii_digit() || "+-".contains(next)) {
            Value::number(self.number_text()).map(Expression::Literal)
        } else {
            self.name().map(Expression::Column)
        }
    }

    /// Consumes `name` and returns `true` if the name comes next and is followed by `(`. The parenthesis is not
    /// consumed.
    pub(super) fn skip_function_name(&mut self, name: &str) -> bool {
        let mut lookahead = Self::new(self.rest);
        let is_call = lookahead.skip(name) && lookahead.is_next('(');
        is_call && self.skip(name)
    }
}
