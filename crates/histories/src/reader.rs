//! Reads a file, either at once or incrementally so that the caller can interleave other work.

use crate::document::Document;
use crate::{Format, Mistake, Reading, Recorded, history, text};
use std::borrow::Cow;

/// An incremental parser for a history file.
pub struct Reader<'t> {
    text: Cow<'t, str>,
    format: Format,
    document: Document,
}

impl<'t> Reader<'t> {
    /// Decodes the bytes of a file and prepares to parse them.
    pub fn new(bytes: Cow<'t, [u8]>, reading: &Reading<'_>) -> Result<Self, Mistake> {
        let text = text::decode(bytes, reading.most_bytes)?;
        let format = reading.format.unwrap_or_else(|| Format::of(&text, reading.name));
        let document = Document::new(&text, format, reading.most)?;
        Ok(Self { text, format, document })
    }

    /// Parses up to `records` more records. Returns `false` at the end of the file.
    pub fn go_on(&mut self, records: usize) -> Result<bool, Mistake> {
        for _ in 0..records {
            if !self.document.read_next(&self.text, self.format)? {
                return Ok(false);
            }
        }
        Ok(true)
    }

    /// Builds the history from the records parsed so far. Pass the same [`ReadOptions`] as to [`Self::new`].
    pub fn finish(self, reading: &Reading<'_>) -> Result<Recorded, Mistake> {
        let Self { format, mut document, .. } = self;
        if format == Format::Json {
            document.sort_by_time();
        }
        history::assemble(document, format, reading)
    }
}
