//! The table on which short statements such as `read x` operate. It has a key column and an integer column.

use super::KeyType;
use crate::isolation::appended::Appended;
use crate::isolation::language::ColumnType;
use core::fmt;

/// The greatest number of characters in a name, as in `MySQL`.
const NAME_MAX: usize = 64;

/// The table's names and types. `Display` writes the statement that creates it, such as
/// `create accounts id int balance sessions 2`.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Schema {
    /// The table's name.
    pub table: String,
    /// The name of the primary key.
    pub key: String,
    /// The type of the primary key.
    pub key_type: KeyType,
    /// The name of the integer column.
    pub value: String,
    /// Whether the integer column comes before the key.
    pub is_value_first: bool,
    /// The number of sessions in an imported SQL script. Each session becomes a client. Transactions are named as in
    /// the script: T0 sets up the data, T1 is the first transaction of client 1, and so on.
    pub sessions: u8,
    /// The declared types of the key and of the value. Without them, the key is any text or 64-bit integer, and the
    /// value any 64-bit integer.
    pub(in crate::isolation) types: Appended<Option<[ColumnType; 2]>>,
}

/// The table `t(k, v)` of a run that creates none.
impl Default for Schema {
    fn default() -> Self {
        let [table, key, value] = ["t", "k", "v"].map(str::to_owned);
        Self { table, key, key_type: KeyType::Text, value, is_value_first: false, sessions: 0, types: Appended(None) }
    }
}

impl Schema {
    /// Returns whether a table or a column can have this name: up to 64 letters of any script, digits, `_`, `-` or `$`.
    pub(crate) fn is_name(name: &str) -> bool {
        (1..=NAME_MAX).contains(&name.chars().count())
            && name.chars().all(|character| character.is_alphanumeric() || "_-$".contains(character))
    }

    /// Sets the types of the columns.
    pub(crate) fn set_types(&mut self, key: ColumnType, value: ColumnType) {
        self.key_type = key.key_type();
        self.types = Appended(Some([key, value]));
    }

    /// Parses the words after `create`: `TABLE KEY int|text VALUE [first] [sessions N] [types KEY_TYPE VALUE_TYPE]`.
    /// The word `first` puts the value column before the key.
    pub(super) fn parse(words: &[&str]) -> Option<Self> {
        let [table, key, key_type, value, ref options @ ..] = *words else { return None };
        let key_type = match key_type {
            "int" => KeyType::Integer,
            "text" => KeyType::Text,
            _ => return None,
        };
        let (options, types) = match options {
            [before @ .., "types", key, value] => (before, Some([ColumnType::parse(key)?, ColumnType::parse(value)?])),
            _ => (options, None),
        };
        // The key's declared type must match the word `int` or `text`. The value's declared type must be an integer.
        if let Some([declared_key, declared_value]) = types
            && (declared_key.key_type() != key_type || declared_value.key_type() != KeyType::Integer)
        {
            return None;
        }
        let (is_value_first, options) = match options {
            ["first", rest @ ..] => (true, rest),
            _ => (false, options),
        };
        let sessions = match options {
            [] => 0,
            ["sessions", count] => count.parse().ok()?,
            _ => return None,
        };
        if ![table, key, value].into_iter().all(Self::is_name) {
            return None;
        }
        let [table, key, value] = [table, key, value].map(str::to_owned);
        Some(Self { table, key, key_type, value, is_value_first, sessions, types: Appended(types) })
    }

    /// Returns `key` and `value` in the order of the table's columns.
    pub(crate) fn in_order<T>(&self, key: T, value: T) -> [T; 2] {
        if self.is_value_first { [value, key] } else { [key, value] }
    }

    pub(super) fn key_type_name(&self) -> &'static str {
        match self.key_type {
            KeyType::Integer => "int",
            KeyType::Text => "text",
        }
    }
}

impl fmt::Display for Schema {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        let Self { table, key, value, sessions, .. } = self;
        let first = if self.is_value_first { " first" } else { "" };
        write!(formatter, "create {table} {key} {} {value}{first} sessions {sessions}", self.key_type_name())?;
        if let Some([key, value]) = self.types.0 {
            write!(formatter, " types {key} {value}")?;
        }
        Ok(())
    }
}
