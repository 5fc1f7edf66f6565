//! Detects the format of a history from its content, or else from its file name.

use crate::table;
use std::path::Path;

/// The format of a history file.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Format {
    /// JSON objects: one per line, concatenated, or in one array.
    Json,
    /// Jepsen's EDN maps: one per line, or in one vector or list.
    Edn,
    /// Jepsen's `history.txt`, or its log: process, type, function and value in columns.
    Table,
}

impl Format {
    /// Detects the format of `text`, read from a file called `name`.
    pub(crate) fn of(text: &str, name: &str) -> Self {
        let text = text.trim_start();
        if !text.starts_with(['[', '(', '{', '#', ';']) {
            return if text.lines().any(table::is_row) { Self::Table } else { Self::of_name(name) };
        }
        let inside = text.trim_start_matches(|character: char| character.is_whitespace() || "[({,".contains(character));
        // A JSON object starts with a quoted field name followed by a colon.
        let after_field = inside.strip_prefix('"').and_then(|field| field.split_once('"'));
        match after_field {
            Some((_, after)) if after.trim_start().starts_with(':') => Self::Json,
            None if !inside.starts_with([':', '#', ';']) => Self::of_name(name),
            Some(_) | None => Self::Edn,
        }
    }

    fn of_name(name: &str) -> Self {
        let name = name.to_ascii_lowercase();
        let name = Path::new(name.strip_suffix(".gz").unwrap_or(&name));
        if name.extension().is_some_and(|end| end == "edn") { Self::Edn } else { Self::Json }
    }
}
