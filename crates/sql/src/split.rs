//! Splits a text into statements, in the order in which they are sent.
//!
//! The SQL is first extracted from the prompts, tables and prose around it. Each extracted line is called a *piece*.

use crate::errors::{Engine, Result, at, limit};
use crate::lines::{self, piece_at};
use crate::paste::{self, Piece};
use crate::source::Source;
use crate::splitter::Splitter;
use crate::typed::Lexicon;
use crate::{reprints, sequence};
use sqlparser::tokenizer::{Location, Span, Tokenizer};

/// The greatest size of a text, in KiB.
const KIB_MAX: usize = 64;
const STATEMENTS_MAX: usize = 200;

/// Maps a location that the tokenizer reports back to the pasted text. The two differ because the tokenizer sees only
/// the extracted SQL, with one line for each piece.
fn location_in_pasted_text(pieces: &[Piece], location: Location) -> Location {
    piece_at(pieces, location.line).place.locate(location.column)
}

pub(crate) fn split(pasted: &str, engine: Engine) -> Result<Vec<Source>> {
    if pasted.len() > KIB_MAX * 1024 {
        return Err(limit("sql.too_large", KIB_MAX));
    }
    let pieces = paste::read(pasted, engine)?;
    let text: String = pieces.iter().flat_map(|piece| [piece.text.as_str(), "\n"]).collect();
    let dialect = Lexicon(engine);
    let tokens = Tokenizer::new(&dialect, &text).tokenize_with_location().map_err(|error| {
        // The error quotes the rest of the line. The tokenizer counts columns from 1.
        let Location { line, column } = error.location;
        let chars_before = usize::try_from(column.saturating_sub(1)).unwrap_or(usize::MAX);
        let rest: String = piece_at(&pieces, line).text.chars().skip(chars_before).collect();
        at(engine.syntax_error(&rest), location_in_pasted_text(&pieces, error.location))
    })?;
    let mut splitter = Splitter::default();
    for line in lines::read(&tokens, &pieces)? {
        splitter.read_line(&line);
    }
    for token in splitter.sources.iter_mut().flat_map(|source| &mut source.tokens) {
        token.span = Span::new(
            location_in_pasted_text(&pieces, token.span.start),
            location_in_pasted_text(&pieces, token.span.end),
        );
    }
    if let Some(first_beyond_limit) = splitter.sources.get(STATEMENTS_MAX) {
        return Err(first_beyond_limit.locate(limit("sql.too_many_statements", STATEMENTS_MAX)));
    }
    // A transcript may show a blocked statement a second time, with its output. Merge the two copies.
    let mut sources = reprints::merge(splitter.finish()?);
    sequence::arrange(&mut sources);
    Ok(sources)
}
