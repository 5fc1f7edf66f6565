//! What a pasted or typed text does to a worksheet.

use super::Worksheet;
use crate::document::{Document, Line};
use crate::errors::{Engine, Result};
use crate::source::Source;
use crate::translate::is_definition;
use consistory_scene::Text;
use consistory_session::SessionError;
use consistory_session::scenario::slices::complete;
use consistory_transactions::isolation::console::Schema;
use consistory_transactions::isolation::language::Statement;
use sqlparser::tokenizer::Location;

impl Worksheet {
    /// Reads a whole script, which replaces the statements. It keeps the tables if it uses them without creating any.
    /// A text that only creates, fills or drops tables adds to the setup instead.
    pub fn paste(&mut self, text: &str) -> Result<()> {
        let inferred = Engine::of_text(text);
        let engine = inferred.unwrap_or(self.engine);
        let mut pasted = Document::read(text, engine)?;
        if pasted == Document::default() {
            return Err(SessionError::new(Text::key("sql.editor.no_statement")));
        }
        if statements_of(&pasted).next().is_none() {
            self.infer(inferred);
            self.add_tables(&pasted.setup);
            return Ok(());
        }
        if !defines_tables(&pasted, engine) && self.has_tables_for(&pasted, engine) {
            self.add_to_setup(&pasted.setup);
            pasted.setup = std::mem::take(&mut self.document.setup);
        }
        pasted.setup.truncate(pasted.setup.trim_end().len());
        *self = Self { document: pasted, engine, is_inferred: inferred.is_some() };
        Ok(())
    }

    /// Adds a statement or a transcript to a session. A text that marks several sessions is a whole script instead.
    pub fn paste_into(&mut self, session: u8, text: &str) -> Result<()> {
        if has_several_sessions(text, self.engine) {
            return self.paste(text);
        }
        let is_transcript = text.trim().contains('\n');
        let inferred = Engine::of_text(text).filter(|_| is_transcript);
        let engine = inferred.unwrap_or(self.engine);
        let Document { setup, mut lines, unassigned } = Document::read_session(text, engine, session)?;
        self.infer(inferred);
        let line = |text: &str| Line { session: Some(session), text: text.trim().to_owned(), ..Line::default() };
        if has_definition(&setup, engine) {
            self.add_tables(&setup);
        } else if lines.is_empty() && (unassigned.is_empty() || !is_transcript) {
            // A text that is not understood stays as typed, and gets its error there.
            self.document.lines.push(line(text));
            return Ok(());
        } else if !setup.is_empty() {
            lines.insert(0, line(&setup));
        }
        let Document { lines: placed, unassigned: unplaced, .. } = &mut self.document;
        // Two transcripts do not say how their statements are interleaved.
        let is_other_transcript = |lines: &[Line]| {
            lines.len() > 1
                && lines.iter().all(|line| line.session == lines[0].session && line.session != Some(session))
        };
        if is_transcript && lines.len() > 1 && unplaced.is_empty() && is_other_transcript(placed) {
            unplaced.append(placed);
        }
        if is_transcript && !unplaced.is_empty() {
            unplaced.append(&mut lines);
        } else {
            placed.append(&mut lines);
        }
        unplaced.extend(unassigned);
        Ok(())
    }

    /// Adds the proposed tables before the setup, whose statements may fill them.
    pub fn add_proposal(&mut self, proposal: &str) {
        let rest = std::mem::replace(&mut self.document.setup, proposal.to_owned());
        self.add_to_setup(&rest);
    }

    fn infer(&mut self, engine: Option<Engine>) {
        if let Some(engine) = engine {
            (self.engine, self.is_inferred) = (engine, true);
        }
    }

    /// Adds statements to the setup. They replace it if they can run only by themselves, as a new definition of a table
    /// does, or if it has only the built-in table and nothing uses that.
    fn add_tables(&mut self, sql: &str) {
        let is_valid = |setup: &str| {
            complete(Document { setup: setup.to_owned(), ..Document::default() }.script(self.engine)).is_ok()
        };
        let mut extended = self.clone();
        extended.add_to_setup(sql);
        let is_unused = self.has_built_in_table() && statements_of(&self.document).next().is_none();
        let creates = verbs(sql, self.engine).iter().any(|verb| verb == "create");
        if creates && (is_unused || !is_valid(&extended.document.setup)) && (is_valid(sql) || is_unused) {
            self.document.setup.clear();
        }
        self.add_to_setup(sql);
    }

    fn has_built_in_table(&self) -> bool {
        self.document.setup.starts_with(&Statement::Create(Schema::default().into()).as_typed())
    }

    /// Returns whether the setup has any of the tables that a document uses without creating them.
    fn has_tables_for(&self, document: &Document, engine: Engine) -> bool {
        let missing = document.proposed_tables(engine);
        // The name of the built-in table is so common that it is no sign of the same table.
        let still_missing =
            || Document { setup: self.document.setup.clone(), ..document.clone() }.proposed_tables(engine);
        missing.is_empty() || !self.has_built_in_table() && still_missing() != missing
    }
}

/// Returns whether a text marks statements of several sessions.
pub fn has_several_sessions(text: &str, engine: Engine) -> bool {
    Document::read(text, engine).is_ok_and(|document| {
        let mut sessions = statements_of(&document).filter_map(|line| line.session);
        sessions.next().is_some_and(|first| sessions.any(|other| other != first))
    })
}

/// Returns the statements after the setup, whether or not they are assigned.
pub(crate) fn statements_of(document: &Document) -> impl Iterator<Item = &Line> {
    document.lines.iter().chain(&document.unassigned)
}

/// Returns whether a document creates, changes or drops a table anywhere.
pub(crate) fn defines_tables(document: &Document, engine: Engine) -> bool {
    has_definition(&document.setup, engine) || statements_of(document).any(|line| has_definition(&line.text, engine))
}

/// Returns the first word of each statement.
pub(crate) fn verbs(sql: &str, engine: Engine) -> Vec<String> {
    sources(sql, engine).iter().map(Source::verb).collect()
}

fn has_definition(sql: &str, engine: Engine) -> bool {
    sources(sql, engine).iter().any(is_definition)
}

/// Splits SQL into statements. If pasted output between them keeps it from being split, returns the first.
fn sources(sql: &str, engine: Engine) -> Vec<Source> {
    let split = |sql| Source::split(sql, engine, Location::new(1, 1));
    split(sql).or_else(|_| split(sql.lines().next().unwrap_or_default())).unwrap_or_default()
}
