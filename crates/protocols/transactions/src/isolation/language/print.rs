//! Writes expressions, queries and tables as SQL.
//!
//! A "scenario" is a text that scripts a run. A "short statement" is the simulator's own notation, such as `read x`.

use super::reader::is_name_character;
use super::{
    Aggregate, Assignment, ColumnDefinition, Contention, Expression, Function, Generation, IndexKind, Insertion, Mode,
    Name, OnConflict, Operator, Output, Query, Selection, TableDefinition, Value, Verb,
};

/// The names that must be quoted in a scenario, because they would otherwise be parsed as keywords.
const KEYWORDS: [&str; 16] = [
    "null",
    "true",
    "false",
    "default",
    "not",
    "interval",
    "excluded",
    "primary",
    "unique",
    "key",
    "constraint",
    "check",
    "from",
    "where",
    "set",
    "values",
];
/// The characters, besides letters and digits, that need no escape in a scenario's quoted text.
const PLAIN_IN_SCENARIO: &str = "-_.:@/+*=%!?()$&";

/// How a statement is written.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Spelling {
    /// As a short statement. The table's two columns are then called `key` and `value`.
    Short,
    /// As SQL for people to read.
    Sql,
    /// As SQL to be read again. Control characters stay as they are, because the engines escape them differently.
    Typed,
    /// As SQL in a scenario. More characters must be escaped there, because the scenario parser splits lines at spaces
    /// and commas, and has its own quotes and comments.
    Scenario,
}

/// Formats each item, and joins the texts with a separator.
pub(crate) fn listed<T>(items: &[T], separator: &str, text: impl Fn(&T) -> String) -> String {
    items.iter().map(text).collect::<Vec<_>>().join(separator)
}

/// Returns whether the scenario parser would replace a character by an ASCII character. The parser does that for
/// full-width forms, for the micro sign and for the Greek letter mu.
fn is_respelled(letter: char) -> bool {
    matches!(letter, '！'..='～' | 'µ' | 'μ')
}

/// Looks up the SQL name of a function in a list of names and functions.
fn name_in<T: PartialEq>(names: &[(&'static str, T)], function: &T) -> &'static str {
    names.iter().find(|(_, candidate)| candidate == function).map_or("", |(name, _)| name)
}

/// Writes a text with control characters as an escape string of `PostgreSQL`, such as `E'a\nb'`.
fn escape_string(text: &str) -> String {
    let escape = |character: char| match character {
        '\'' | '\\' | '\n' | '\r' | '\t' => character.escape_default().to_string(),
        _ if character.is_control() => format!("\\u{:04x}", u32::from(character)),
        _ => character.to_string(),
    };
    format!("E'{}'", text.chars().map(escape).collect::<String>())
}

/// Returns ` KEYWORD content`, or an empty string if the content is missing or empty.
fn clause(keyword: &str, content: Option<String>) -> String {
    match content {
        Some(content) if !content.is_empty() => format!(" {keyword} {content}"),
        _ => String::new(),
    }
}

impl Spelling {
    /// Quotes a text. A quote inside the text is doubled. A character that is not allowed is written as its hexadecimal
    /// code between backslashes, so `#` becomes `\23\` in a scenario.
    fn quoted(self, text: &str, quote: char) -> String {
        let mut quoted = String::from(quote);
        for (offset, character) in text.char_indices() {
            // The scenario parser keeps a comma only if a space follows.
            let is_kept_comma = text[offset..].starts_with(", ");
            // The scenario parser collapses consecutive spaces into one.
            let is_kept_space = character == ' ' && !quoted.ends_with(' ');
            let is_kept_letter = character.is_alphanumeric() && !is_respelled(character);
            let is_safe_in_scenario =
                is_kept_letter || is_kept_comma || is_kept_space || PLAIN_IN_SCENARIO.contains(character);
            let needs_no_escape =
                is_safe_in_scenario || self == Self::Typed || (self != Self::Scenario && !character.is_control());
            if character == quote {
                quoted.extend([quote, quote]);
            } else if needs_no_escape {
                quoted.push(character);
            } else {
                quoted.extend(format!("\\{:x}\\", u32::from(character)).chars());
            }
        }
        quoted.push(quote);
        quoted
    }

    /// Writes a name, in backticks if it needs them.
    pub(crate) fn name(self, name: &str) -> String {
        let is_word = name.starts_with(|first: char| first.is_alphabetic() || first == '_')
            && name.chars().all(|character| is_name_character(character) && !is_respelled(character));
        let is_keyword = self == Self::Scenario && KEYWORDS.iter().any(|keyword| name.eq_ignore_ascii_case(keyword));
        if is_word && !is_keyword { name.to_owned() } else { self.quoted(name, '`') }
    }

    pub(crate) fn literal(self, value: &Value) -> String {
        match value {
            Value::Text(text) | Value::Caseless(text) if self == Self::Sql && text.contains(char::is_control) => {
                escape_string(text)
            }
            Value::Text(_) | Value::Caseless(_) | Value::Time(_) => self.quoted(&value.to_string(), '\''),
            _ => value.to_string(),
        }
    }

    pub(crate) fn literals(self, values: &[Value]) -> String {
        listed(values, ", ", |value| self.literal(value))
    }

    /// Writes ` (a, b)`, or nothing if there are no names.
    fn names(self, names: &[Name]) -> String {
        if names.is_empty() { String::new() } else { format!(" ({})", listed(names, ", ", |name| self.name(name))) }
    }

    fn hint(self, index: Option<&Name>) -> String {
        match index {
            Some(index) if index.is_empty() => " USE INDEX ()".to_owned(),
            _ => clause("FORCE INDEX", index.map(|index| format!("({})", self.name(index)))),
        }
    }

    fn assignments(self, assignments: &[Assignment]) -> String {
        listed(assignments, ", ", |assignment| {
            format!("{}={}", self.name(&assignment.column), assignment.value.text(self))
        })
    }

    fn condition(self, condition: Option<&Expression>) -> String {
        clause("WHERE", condition.map(|condition| condition.text(self)))
    }
}

impl Value {
    /// Formats the value as an SQL literal.
    pub fn sql(&self) -> String {
        Spelling::Sql.literal(self)
    }
}

impl Expression {
    pub(crate) fn text(&self, spelling: Spelling) -> String {
        let is_short = spelling == Spelling::Short;
        let keyword = |word: &str| if is_short { word.to_owned() } else { word.to_ascii_uppercase() };
        let operand_text = |operand: &Self, needs_parentheses: bool| {
            if needs_parentheses { format!("({})", operand.text(spelling)) } else { operand.text(spelling) }
        };
        let first_operand = |operand: &Self| operand_text(operand, operand.precedence() < self.precedence());
        let list = |items: &[Self]| listed(items, ", ", |item| item.text(spelling));
        match self {
            Self::Column(name) => spelling.name(name),
            Self::Proposed(name) => format!("excluded.{}", spelling.name(name)),
            // A field is a column that is identified by its position. A short statement's table has only two columns.
            Self::Field(0) => "key".to_owned(),
            Self::Field(1) => "value".to_owned(),
            Self::Field(field) => format!("${field}"),
            Self::Literal(literal) => spelling.literal(literal),
            Self::Interval(seconds) => format!("INTERVAL '{seconds}' SECOND"),
            Self::Default => "DEFAULT".to_owned(),
            Self::Not(operand) => format!("{} {}", keyword("not"), first_operand(operand)),
            Self::IsNull(operand) => format!("{} IS NULL", first_operand(operand)),
            Self::Binary(left, operator, right) => {
                // Operators associate to the left, so a right operand of the same precedence needs parentheses.
                let right = operand_text(right, right.precedence() <= self.precedence());
                let is_symbol = !matches!(operator, Operator::Or | Operator::And | Operator::Like);
                // SQL is printed without spaces around a symbol, as in `a+1`. But `a - -1` keeps its spaces, since `--`
                // would start a comment.
                let is_compact = !is_short && is_symbol && !right.starts_with('-');
                [first_operand(left), keyword(operator.symbol()), right].join(if is_compact { "" } else { " " })
            }
            Self::In(operand, items) => format!("{} {} ({})", first_operand(operand), keyword("in"), list(items)),
            // Digests hash the text of a `CHECK` constraint, so the test of the range must leave no trace.
            Self::Call(Function::Within(_), arguments) => list(arguments),
            Self::Call(function, arguments) => format!("{}({})", name_in(&Function::NAMES, function), list(arguments)),
        }
    }
}

impl Output {
    fn text(&self, spelling: Spelling) -> String {
        match self {
            Self::All => "*".to_owned(),
            Self::Value(value) => value.text(spelling),
            Self::Aggregate(Aggregate::Count, Expression::Literal(Value::Integer(1))) => "count(*)".to_owned(),
            Self::Aggregate(aggregate, value) => {
                let name = name_in(&Aggregate::NAMES, aggregate);
                format!("{name}({})", value.text(spelling))
            }
        }
    }
}

impl Selection {
    /// Writes the index hint with a leading space, or nothing if there is none.
    pub fn hint(&self) -> String {
        Spelling::Sql.hint(self.index.as_ref())
    }

    /// Writes the clauses from `WHERE` on.
    fn text(&self, spelling: Spelling) -> String {
        let order =
            listed(&self.order, ", ", |term| term.value.text(spelling) + if term.is_descending { " DESC" } else { "" });
        let limit = self.limit.map(|limit| limit.to_string());
        let offset = (self.offset > 0).then(|| self.offset.to_string());
        let condition = spelling.condition(self.condition.as_ref());
        [condition, clause("ORDER BY", Some(order)), clause("LIMIT", limit), clause("OFFSET", offset)].concat()
    }
}

impl Insertion {
    fn text(&self, table: &str, spelling: Spelling) -> String {
        let rows = listed(&self.rows, ", ", |row| format!("({})", listed(row, ",", |value| value.text(spelling))));
        let (verb, ending) = match &self.on_conflict {
            OnConflict::Fail => ("INSERT", String::new()),
            OnConflict::Ignore => ("INSERT IGNORE", String::new()),
            OnConflict::Replace => ("REPLACE", String::new()),
            OnConflict::Nothing { target } => ("INSERT", format!(" ON CONFLICT{} DO NOTHING", spelling.names(target))),
            OnConflict::Update { target, assignments, condition } => {
                let start = if target.is_empty() {
                    "DUPLICATE KEY UPDATE".to_owned()
                } else {
                    format!("CONFLICT{} DO UPDATE SET", spelling.names(target))
                };
                let assignments = spelling.assignments(assignments);
                ("INSERT", format!(" ON {start} {assignments}{}", spelling.condition(condition.as_ref())))
            }
        };
        format!("{verb} INTO {table}{} VALUES {rows}{ending}", spelling.names(&self.columns))
    }
}

impl Query {
    /// Writes the query.
    ///
    /// A query may have an `UNTIL` clause, which says that its wait for a lock times out or is cancelled. That clause
    /// is not real SQL, so it is written only in a scenario.
    pub(crate) fn text(&self, spelling: Spelling) -> String {
        match self.until {
            Some(until) if spelling == Spelling::Scenario => self.clauses(spelling) + &until.clause(),
            _ => self.clauses(spelling),
        }
    }

    fn clauses(&self, spelling: Spelling) -> String {
        let table = spelling.name(&self.table) + &spelling.hint(self.selection.index.as_ref());
        let outputs = listed(&self.outputs, ", ", |output| output.text(spelling));
        let selection = self.selection.text(spelling);
        let change = match &self.verb {
            Verb::Select(None) => return format!("SELECT {outputs} FROM {table}{selection}"),
            Verb::Select(Some(locking)) => {
                let mode = if locking.mode == Mode::Shared { "SHARE" } else { "UPDATE" };
                let contention = match locking.contention {
                    Contention::Wait => "",
                    Contention::Fail => " NOWAIT",
                    Contention::Skip => " SKIP LOCKED",
                };
                return format!("SELECT {outputs} FROM {table}{selection} FOR {mode}{contention}");
            }
            Verb::Insert(insertion) => insertion.text(&table, spelling),
            Verb::Update(assignments) => format!("UPDATE {table} SET {}{selection}", spelling.assignments(assignments)),
            Verb::Delete => format!("DELETE FROM {table}{selection}"),
        };
        change + &clause("RETURNING", Some(outputs))
    }
}

impl ColumnDefinition {
    fn text(&self, spelling: Spelling) -> String {
        let options = [
            (self.is_required, " NOT NULL"),
            (self.generation == Some(Generation::AutoIncrement), " AUTO_INCREMENT"),
            (self.generation == Some(Generation::ByDefault), " GENERATED BY DEFAULT AS IDENTITY"),
            (self.generation == Some(Generation::Always), " GENERATED ALWAYS AS IDENTITY"),
            (self.has_update_time, " ON UPDATE now()"),
        ];
        let options: String = options.into_iter().filter_map(|(is_set, text)| is_set.then_some(text)).collect();
        // `int-unsigned` becomes `int unsigned`.
        let stored_type = self.column_type.to_string().replace('-', " ");
        let column_type = match &self.declared.0 {
            declared if spelling == Spelling::Scenario => {
                let binary = if self.is_binary { " BINARY" } else { "" };
                stored_type + binary + &clause("DECLARED", declared.as_ref().map(|declared| spelling.name(declared)))
            }
            Some(declared) => declared.to_string(),
            None if self.is_binary && self.column_type.is_text() => stored_type + " COLLATE utf8mb4_bin",
            None => stored_type,
        };
        let default = clause("DEFAULT", self.default.as_ref().map(|default| default.text(spelling)));
        format!("{} {column_type}{options}{default}", spelling.name(&self.name))
    }
}

impl TableDefinition {
    pub(crate) fn text(&self, spelling: Spelling) -> String {
        let constraint = |name: Option<&Name>, keyword: &str| match name {
            Some(name) => format!("CONSTRAINT {} {keyword}", spelling.name(name)),
            None => keyword.to_owned(),
        };
        let mut parts: Vec<String> = self.columns.iter().map(|column| column.text(spelling)).collect();
        for index in &self.indexes {
            let start = match (index.kind, &index.name) {
                (IndexKind::Primary, name) => constraint(name.as_ref(), "PRIMARY KEY"),
                (IndexKind::Unique, name) => constraint(name.as_ref(), "UNIQUE"),
                (IndexKind::Plain, Some(name)) => format!("KEY {}", spelling.name(name)),
                (IndexKind::Plain, None) => "KEY".to_owned(),
            };
            parts.push(start + &spelling.names(&index.columns));
        }
        for check in &self.checks {
            parts.push(format!("{} ({})", constraint(check.name.as_ref(), "CHECK"), check.condition.text(spelling)));
        }
        let has_custom_first_id = self.first_id != 1;
        let first_id = clause("AUTO_INCREMENT", has_custom_first_id.then(|| self.first_id.to_string()));
        let has_sessions = spelling == Spelling::Scenario && self.sessions > 0;
        let sessions = clause("SESSIONS", has_sessions.then(|| self.sessions.to_string()));
        format!("CREATE TABLE {} ({}){first_id}{sessions}", spelling.name(&self.name), parts.join(", "))
    }
}
