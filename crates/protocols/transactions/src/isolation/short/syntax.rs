//! Parses the short statements, such as `read x`, and writes every kind of statement in the syntax of scenario files.
//!
//! An integer key is written with its sign (`{:+}`), which distinguishes it from a text of digits.

use super::{Action, Insert, KeyType, Keys, Output, Scan, Schema};
use crate::isolation::Level;
use crate::isolation::appended::Appended;
use crate::isolation::language::{Expression, Mode, Operator, Scope, Spelling, Statement};
use consistory_kernel::ChoiceEnum;
use core::fmt;

/// The greatest number of rows in one `insert`.
const INSERTS_MAX: usize = 100;

impl Output {
    const ALL: [Self; 5] = [Self::Rows, Self::Keys, Self::Values, Self::Count, Self::Sum];

    fn name(self) -> &'static str {
        match self {
            Self::Rows => "rows",
            Self::Keys => "key",
            Self::Values => "value",
            Self::Count => "count",
            Self::Sum => "sum",
        }
    }
}

impl Scope {
    const ALL: [Self; 4] = [Self::Transaction, Self::Session, Self::SessionTransaction, Self::Characteristics];

    fn name(self) -> &'static str {
        match self {
            Self::Transaction => "transaction",
            Self::Session => "session",
            Self::SessionTransaction => "session-transaction",
            Self::Characteristics => "characteristics",
        }
    }
}

/// Parses a short statement. A key that starts with `+` or `-` is an integer, and any other key has `default_type`.
/// Keywords may be in any letter case, and a final semicolon is ignored.
pub(crate) fn parse(text: &str, default_type: KeyType) -> Option<Statement> {
    let words: Vec<&str> = text.trim_end().trim_end_matches(';').split_whitespace().collect();
    let (verb, rest) = words.split_first()?;
    match (verb.to_ascii_lowercase().as_str(), rest) {
        ("begin" | "start", words) => {
            let name = level_name(words);
            Some(Statement::Begin(if name.is_empty() { None } else { Some(level(&name)?) }))
        }
        ("commit", []) => Some(Statement::Commit),
        ("rollback" | "abort", []) => Some(Statement::Rollback),
        ("set", ["autocommit", value @ ("on" | "off")]) => Some(Statement::SetAutocommit(*value == "on")),
        ("set", [scope, words @ ..]) => {
            let scope = Scope::ALL.into_iter().find(|known| known.name() == *scope)?;
            Some(Statement::SetLevel(scope, level(&level_name(words))?))
        }
        ("create", words) => Some(Statement::Create(Schema::parse(words)?.into())),
        (verb @ ("insert" | "write"), words) => parse_insert(verb, words, default_type),
        ("select", words) => parse_scan("read", words, default_type),
        (verb, words) => parse_scan(verb, words, default_type),
    }
}

/// Converts the words that name an isolation level to one hyphenated name. Both `TRANSACTION ISOLATION LEVEL REPEATABLE
/// READ` and `REPEATABLE READ` give `repeatable-read`.
fn level_name(words: &[&str]) -> String {
    let name = words.join("-").to_ascii_lowercase();
    let without_transaction = name.trim_start_matches("transaction").trim_start_matches('-');
    without_transaction.trim_start_matches("isolation-level-").to_owned()
}

fn level(name: &str) -> Option<Level> {
    Level::VALUES.iter().copied().find(|level| level.choice().name == name)
}

/// Parses the pairs of a key and a value in `insert x 1 y 2` or `write x 1 y 2`.
fn parse_insert(verb: &str, words: &[&str], default_type: KeyType) -> Option<Statement> {
    let row = |pair: &[&str]| {
        let [key, value] = pair else { return None };
        let key = Keys::parse(key, default_type)?.single()?.clone();
        Some(Insert { key, value: value.parse().ok()?, is_upsert: verb == "write" })
    };
    let rows: Vec<Insert> = words.chunks(2).map(row).collect::<Option<_>>()?;
    match rows.len() {
        1 => Some(Statement::Insert(rows[0].clone())),
        2..=INSERTS_MAX => Some(Statement::InsertSeveral(rows.into())),
        _ => None,
    }
}

/// Parses `[KEYS] [ARGUMENTS] [where CONDITION] [for MODE] [returning OUTPUT]`, taking the clauses from the end.
fn parse_scan(verb: &str, words: &[&str], default_type: KeyType) -> Option<Statement> {
    let (words, output) = match split_clause(words, "returning") {
        (words, Some([name])) if verb == "read" => {
            (words, Some(Output::ALL.into_iter().find(|output| output.name() == *name)?))
        }
        _ => (words, None),
    };
    let (words, lock) = split_clause(words, "for");
    let (words, condition) = split_clause(words, "where");
    let condition = match condition {
        Some(words) => Some(Expression::parse_short(&words.join(" "))?),
        None => None,
    };
    let (keys, arguments) = match words.split_first() {
        Some((keys, arguments)) => (Keys::parse(keys, default_type)?, arguments),
        // A statement with a condition may omit its keys.
        None if condition.is_some() => (Keys::ALL, &[][..]),
        None => return None,
    };
    let action = match (verb, arguments, lock) {
        ("read", [], None) => Action::Read,
        ("read", [], Some([mode])) if mode.eq_ignore_ascii_case("share") => Action::Lock(Mode::Shared),
        ("read", [], Some([mode])) if mode.eq_ignore_ascii_case("update") => Action::Lock(Mode::Exclusive),
        ("update", new_value, None) => update_action(Expression::parse_short(&new_value.join(" "))?),
        ("add", [amount], None) => Action::Add(amount.parse().ok()?),
        ("delete", [], None) => Action::Delete,
        _ => return None,
    };
    Some(Statement::Scan(Scan { action, keys, condition, output: Appended(output) }.into()))
}

/// Returns the simplest action that assigns an expression. For example, `5` gives `Update(5)`, and `value - 2` gives
/// `Add(-2)`.
fn update_action(new: Expression) -> Action {
    let constant = new.constant().and_then(|constant| constant.integer());
    let operation_on_old_value = new.as_operation_on_value();
    match (constant, operation_on_old_value) {
        (Some(value), _) => Action::Update(value),
        (_, Some((Operator::Add, amount))) => Action::Add(amount),
        (_, Some((Operator::Subtract, amount))) if amount >= 0 => Action::Add(-amount),
        _ => Action::Compute(new),
    }
}

/// Returns the words before a keyword, and those after it if it occurs.
fn split_clause<'a, 'w>(words: &'a [&'w str], keyword: &str) -> (&'a [&'w str], Option<&'a [&'w str]>) {
    let position = words.iter().position(|word| word.eq_ignore_ascii_case(keyword));
    position.map_or((words, None), |position| (&words[..position], Some(&words[position + 1..])))
}

impl fmt::Display for Statement {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Begin(None) => write!(formatter, "begin"),
            Self::Begin(Some(level)) => write!(formatter, "begin {}", level.choice().name),
            Self::Commit => write!(formatter, "commit"),
            Self::Rollback => write!(formatter, "rollback"),
            Self::SetLevel(scope, level) => write!(formatter, "set {} {}", scope.name(), level.choice().name),
            Self::SetAutocommit(is_on) => write!(formatter, "set autocommit {}", if *is_on { "on" } else { "off" }),
            Self::Create(schema) => schema.fmt(formatter),
            Self::Scan(scan) => scan.fmt(formatter),
            Self::Query(query) => formatter.write_str(&query.text(Spelling::Scenario)),
            Self::Define(table) => formatter.write_str(&table.text(Spelling::Scenario)),
            Self::BeginWithSnapshot => formatter.write_str("START TRANSACTION WITH CONSISTENT SNAPSHOT"),
            // `version()` stands for any `SELECT` that reads no table.
            Self::SelectConstant => formatter.write_str("SELECT version()"),
            // In a scenario, `select 1` is a short statement that reads the key 1.
            Self::SelectLiterals(values) => write!(formatter, "VALUES ({})", Spelling::Scenario.literals(values)),
            Self::Insert(_) | Self::InsertSeveral(_) => {
                formatter.write_str(if self.inserts()[0].is_upsert { "write" } else { "insert" })?;
                self.inserts().iter().try_for_each(|Insert { key, value, .. }| write!(formatter, " {key:+} {value}"))
            }
        }
    }
}

impl fmt::Display for Scan {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        let keys = &self.keys;
        let condition = self.condition.as_ref().map(|condition| condition.text(Spelling::Short));
        let clause = condition.map(|condition| format!(" where {condition}")).unwrap_or_default();
        match &self.action {
            Action::Read => write!(formatter, "read {keys:+}{clause}"),
            Action::Lock(Mode::Shared) => write!(formatter, "read {keys:+}{clause} for share"),
            Action::Lock(Mode::Exclusive) => write!(formatter, "read {keys:+}{clause} for update"),
            Action::Update(value) => write!(formatter, "update {keys:+} {value}{clause}"),
            Action::Compute(new) => write!(formatter, "update {keys:+} {}{clause}", new.text(Spelling::Short)),
            Action::Add(amount) => write!(formatter, "add {keys:+} {amount}{clause}"),
            Action::Delete => write!(formatter, "delete {keys:+}{clause}"),
        }?;
        if let Some(output) = self.output.0 {
            write!(formatter, " returning {}", output.name())?;
        }
        Ok(())
    }
}
