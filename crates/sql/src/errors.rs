//! Why a statement is not sent: in the engine's words if a real server would refuse it too, and otherwise in ours.

use consistory_protocols::transactions::isolation::console::Schema;
use consistory_scene::{Arg, Text};
use consistory_session::SessionError;
use consistory_session::words::args::count;
use sqlparser::tokenizer::Location;
use std::fmt::Display;

/// The greatest number of characters that an error quotes.
const QUOTE_MAX: usize = 60;

pub(crate) type Result<T> = std::result::Result<T, SessionError>;

/// The database that a script is written for, and in whose words errors are reported.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum Engine {
    /// `PostgreSQL`.
    Postgres,
    /// `MySQL`.
    MySql,
}

impl Engine {
    /// Returns the engine that a run with these settings has.
    pub fn of(settings: &[(String, String)]) -> Self {
        let chosen = settings.iter().rfind(|(name, _)| name == "engine");
        if chosen.is_some_and(|(_, value)| value == "mysql") { Self::MySql } else { Self::Postgres }
    }

    /// Returns the value of the parameter `level` that a real server starts with.
    pub fn default_level(self) -> &'static str {
        match self {
            Self::Postgres => "read-committed",
            Self::MySql => "repeatable-read",
        }
    }

    /// `near` is empty at the end of the statement.
    pub(crate) fn syntax_error(self, near: &str) -> SessionError {
        let near = quote(near);
        let message = match self {
            Self::Postgres if near.is_empty() => "ERROR: syntax error at end of input".to_owned(),
            Self::Postgres => format!("ERROR: syntax error at or near \"{near}\""),
            Self::MySql => format!("ERROR 1064 (42000): You have an error in your SQL syntax near '{near}'"),
        };
        SessionError::new(Text::key("sql.syntax").with("message", Arg::Plain(message)))
    }

    pub(crate) fn unknown_table(self, name: impl Display, schema: &Schema) -> SessionError {
        let name = quote(name);
        let message = match self {
            Self::Postgres => format!("ERROR: relation \"{name}\" does not exist"),
            Self::MySql => format!("ERROR 1146 (42S02): Table '{name}' doesn't exist"),
        };
        with_table("sql.unknown_table", message, schema)
    }

    pub(crate) fn unknown_column(self, name: impl Display, schema: &Schema) -> SessionError {
        let name = quote(name);
        let message = match self {
            Self::Postgres => format!("ERROR: column \"{name}\" does not exist"),
            Self::MySql => format!("ERROR 1054 (42S22): Unknown column '{name}'"),
        };
        with_table("sql.unknown_column", message, schema)
    }
}

fn with_table(key: &'static str, message: String, schema: &Schema) -> SessionError {
    let [first, second] = schema.in_order(&schema.key, &schema.value);
    let table = format!("{}({first}, {second})", schema.table);
    SessionError::new(Text::key(key).with("message", Arg::Plain(message)).with("table", Arg::Plain(table)))
}

/// Shortens SQL for a message.
pub(crate) fn quote(sql: impl Display) -> String {
    let text = sql.to_string();
    match text.char_indices().nth(QUOTE_MAX) {
        Some((end, _)) => format!("{}…", &text[..end]),
        None => text,
    }
}

/// Gives an error its place in the text.
pub(crate) fn at(error: SessionError, Location { line, column }: Location) -> SessionError {
    error.at(line.try_into().unwrap_or(u32::MAX), column.try_into().unwrap_or(u32::MAX))
}

/// Returns an error that quotes a part of a statement.
pub(crate) fn about(key: &'static str, sql: impl Display) -> SessionError {
    SessionError::new(Text::key(key).with("sql", Arg::Plain(quote(sql))))
}

/// Returns an error that names a limit.
pub(crate) fn limit(key: &'static str, most: usize) -> SessionError {
    SessionError::new(Text::key(key).with("most", count(most)))
}

pub(crate) fn unsupported(sql: impl Display) -> SessionError {
    about("sql.unsupported", sql)
}

/// Requires that a statement consists of only the parts that were translated, and names the others.
///
/// The parser knows hundreds of clauses. Comparing the texts finds any of them, also those of its later versions.
pub(crate) fn require_only(whole: impl Display, translated: &str) -> Result<()> {
    let whole = whole.to_string();
    let words: Vec<&str> = whole.split_whitespace().collect();
    let known: Vec<&str> = translated.split_whitespace().collect();
    if words == known {
        return Ok(());
    }
    let is_same = |(one, other): &(&&str, &&str)| one == other;
    let start = words.iter().zip(&known).take_while(is_same).count();
    let suffix = words[start..].iter().rev().zip(known[start..].iter().rev()).take_while(is_same).count();
    let others = words[start..words.len() - suffix].join(" ");
    Err(unsupported(if others.is_empty() { &whole } else { &others }))
}
