//! A cursor that tracks line and column incrementally, so its cost does not depend on the length of the text.

use crate::Place;

/// A position in a text.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Cursor<'t> {
    text: &'t str,
    mark: Mark,
}

/// A saved cursor position that does not borrow the text.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Mark {
    position: usize,
    place: Place,
}

impl<'t> Cursor<'t> {
    pub(crate) fn new(text: &'t str) -> Self {
        Self { text, mark: Mark { position: 0, place: Place { line: 1, column: 1 } } }
    }

    /// Resumes from a `mark` in the same text.
    pub(crate) fn at(text: &'t str, mark: Mark) -> Self {
        Self { text, mark }
    }

    pub(crate) fn mark(&self) -> Mark {
        self.mark
    }

    pub(crate) fn rest(&self) -> &'t str {
        &self.text[self.mark.position..]
    }

    pub(crate) fn place(&self) -> Place {
        self.mark.place
    }

    /// Advances by `bytes` bytes, and returns the text consumed.
    pub(crate) fn pass(&mut self, bytes: usize) -> &'t str {
        let passed = &self.rest()[..bytes];
        self.mark.position += bytes;
        let column = match passed.rfind('\n') {
            Some(last) => {
                self.mark.place.line += passed.matches('\n').count();
                self.mark.place.column = 1;
                &passed[last + 1..]
            }
            None => passed,
        };
        self.mark.place.column += column.chars().count();
        passed
    }

    /// Returns the position `bytes` bytes ahead.
    pub(crate) fn place_after(mut self, bytes: usize) -> Place {
        let bytes = bytes.min(self.rest().len());
        let boundary = (0..=bytes).rev().find(|byte| self.rest().is_char_boundary(*byte));
        self.pass(boundary.unwrap_or(0));
        self.mark.place
    }
}
