//! A script as the user edits it: texts that need not be valid, and statements that are not yet assigned to a session.

use crate::assembly::Assembly;
use crate::errors::{Engine, Result, about, limit};
use crate::paste::{self, Doubt, Item, KIB_MAX, STATEMENTS_MAX, Schedule};
use crate::placeholders;
use crate::proposal::proposal;
use crate::script::{SESSIONS_MAX, Script};
use crate::source::Source;
use consistory_session::SessionError;
use consistory_session::scenario::slices::checkpoint;
use sqlparser::tokenizer::Location;

/// A script in the editor.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Document {
    /// The statements that create and fill the tables, as typed. They may have prompts and output.
    pub setup: String,
    /// The statements of the sessions, in the order in which they are sent.
    pub lines: Vec<Line>,
    /// The statements that the user has yet to place, in the order of the pasted text.
    pub unassigned: Vec<Line>,
}

/// A statement of a [`Document`].
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Line {
    /// The session's number, from 1. An unassigned statement has one if the text names it.
    pub session: Option<u8>,
    /// The text as typed. It may be empty, and may have comments or several statements.
    pub text: String,
    /// The values of its [placeholders](Self::placeholders).
    pub values: Vec<String>,
    /// The output that was pasted with it.
    pub printed: String,
    /// The prose and the comments that were pasted before and beside it.
    pub context: String,
}

/// Why a [`Document`] cannot run.
#[derive(Clone, Debug)]
pub struct Fault {
    /// The part that the user must change.
    pub place: Place,
    /// The error. Its line and column count from the start of that part.
    pub error: SessionError,
}

impl Fault {
    /// Places an error at the line with the index `origin`, or else in the setup.
    pub(crate) fn at(origin: Option<usize>, error: SessionError) -> Self {
        Self { place: origin.map_or(Place::Setup, Place::Line), error }
    }
}

impl From<SessionError> for Fault {
    fn from(error: SessionError) -> Self {
        Self::at(None, error)
    }
}

impl From<Fault> for SessionError {
    fn from(fault: Fault) -> Self {
        fault.error
    }
}

/// A part of a [`Document`].
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Place {
    /// [`Document::setup`].
    Setup,
    /// The line with this index in [`Document::lines`].
    Line(usize),
    /// [`Document::unassigned`].
    Unassigned,
}

impl Line {
    fn of(item: Item) -> Self {
        let session = item.session.filter(|session| *session <= SESSIONS_MAX);
        Self { session, text: item.text, values: Vec::new(), printed: item.printed, context: item.context }
    }

    /// Returns the placeholders that need a value, such as `$1` and `?`.
    pub fn placeholders(&self, engine: Engine) -> Vec<String> {
        placeholders::names(&self.sources(engine).unwrap_or_default())
    }

    fn sources(&self, engine: Engine) -> Result<Vec<Source>> {
        Source::split(&self.text, engine, Location::new(1, 1))
    }
}

impl Document {
    /// The highest number that a session can have.
    pub const SESSIONS_MAX: u8 = SESSIONS_MAX;

    /// Reads a pasted text. Unless the text states every session and the order, its statements are unassigned. Fails
    /// only if the text is too large.
    pub fn read(text: &str, engine: Engine) -> Result<Self> {
        paste::read(text, engine, None).map(Self::of)
    }

    /// Reads the transcript of one session.
    pub fn read_session(text: &str, engine: Engine, session: u8) -> Result<Self> {
        paste::read(text, engine, Some(session)).map(Self::of)
    }

    fn of(Schedule { setup, statements, doubt }: Schedule) -> Self {
        let mut document = Self::default();
        let is_evidence =
            |line: &str| paste::is_error(line) || paste::is_rule(line) || paste::selected_count(line).is_some();
        for Item { text, printed, .. } in setup {
            document.setup.extend([&text, ";\n"]);
            // Rows and errors are kept as evidence. A mere confirmation says nothing.
            if printed.lines().any(is_evidence) {
                document.setup.extend([&printed, "\n"]);
            }
        }
        let lines: Vec<Line> = statements.into_iter().map(Line::of).collect();
        if doubt.is_none() && lines.iter().all(|line| line.session.is_some()) {
            document.lines = lines;
        } else {
            document.unassigned = lines;
        }
        document
    }

    /// Translates the document, without running it.
    pub async fn script(&self, engine: Engine) -> Result<Script, Fault> {
        if let Some(first) = self.unassigned.first() {
            return Err(Fault { place: Place::Unassigned, error: about("sql.unassigned", &first.text) });
        }
        let mut assembly = Assembly::new(engine);
        let mut size = self.setup.len();
        let setup = self.setup_sources(engine)?;
        for source in &setup {
            assembly.add(source)?;
            checkpoint().await;
        }
        let mut count = setup.len();
        for (index, line) in self.lines.iter().enumerate() {
            let mut add = || {
                size += line.text.len();
                if size > KIB_MAX * 1024 {
                    return Err(limit("sql.too_large", KIB_MAX));
                }
                let mut sources = line.sources(engine)?;
                count += sources.len();
                if count > STATEMENTS_MAX {
                    return Err(limit("sql.too_many_statements", STATEMENTS_MAX));
                }
                placeholders::fill(&mut sources, &line.values, engine)?;
                if let Some(last) = sources.last_mut() {
                    last.set_printed(&line.printed);
                }
                let session = line.session.or(Some(1));
                sources
                    .into_iter()
                    .try_for_each(|source| assembly.add(&Source { session, origin: Some(index), ..source }))
            };
            add().map_err(|error| Fault::at(Some(index), error))?;
            checkpoint().await;
        }
        assembly.check_exactness()?;
        Ok(assembly.finish())
    }

    fn setup_sources(&self, engine: Engine) -> Result<Vec<Source>> {
        let schedule = paste::read(&self.setup, engine, Some(1))?;
        if let Some(Doubt::Other(error)) = schedule.doubt {
            let text = consistory_scene::Text { key: "sql.setup_prose", ..error.text.clone() };
            return Err(SessionError { text, ..error });
        }
        Ok(schedule.sources(engine)?.into_iter().map(|source| Source { session: None, ..source }).collect())
    }

    /// Returns SQL that would create and fill the tables that the statements use without creating them, or an empty
    /// string if there are none.
    pub fn proposed_tables(&self, engine: Engine) -> String {
        let mut sources = self.setup_sources(engine).unwrap_or_default();
        for line in self.lines.iter().chain(&self.unassigned) {
            let mut own = line.sources(engine).unwrap_or_default();
            if placeholders::fill(&mut own, &line.values, engine).is_ok() {
                sources.extend(own);
            }
        }
        proposal(&sources, engine)
    }
}
