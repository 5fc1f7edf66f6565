//! Detects the format of a history from its content, or else from its file name.

use super::table;
use crate::Format;
use std::path::Path;

/// Detects the format of `text`, read from a file called `name`.
pub(crate) fn detect_format(text: &str, name: &str) -> Format {
    let text = text.trim_start();
    if !text.starts_with(['[', '(', '{', '#', ';']) {
        return if text.lines().any(table::is_row) { Format::Table } else { from_name(name) };
    }
    let inside = text.trim_start_matches(|character: char| character.is_whitespace() || "[({,".contains(character));
    // A JSON object starts with a quoted field name followed by a colon.
    let after_field = inside.strip_prefix('"').and_then(|field| field.split_once('"'));
    match after_field {
        Some((_, after)) if after.trim_start().starts_with(':') => Format::Json,
        None if !inside.starts_with([':', '#', ';']) => from_name(name),
        Some(_) | None => Format::Edn,
    }
}

fn from_name(name: &str) -> Format {
    let name = name.to_ascii_lowercase();
    let name = Path::new(name.strip_suffix(".gz").unwrap_or(&name));
    if name.extension().is_some_and(|end| end == "edn") { Format::Edn } else { Format::Json }
}
