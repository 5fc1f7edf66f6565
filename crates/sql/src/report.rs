//! What became of a script: each result, and the notes that qualify it.

use crate::errors::Result;
use crate::results::{self, Entry, Response, explain};
use crate::script::Script;
use consistory_kernel::{Map, ProcessId};
use consistory_scene::Text;
use consistory_session::Session;
use consistory_session::words::args::{count, nested, plain};

/// The results of a [`Script`].
#[derive(Clone, Debug, Default)]
#[non_exhaustive]
pub struct Report {
    /// The results, in the order in which the sessions see them.
    pub rows: Vec<Row>,
    /// What the user should know about some of them.
    pub notes: Vec<Note>,
    /// The sessions that have statements.
    pub sessions: Vec<ProcessId>,
    /// Those that still wait for a lock at the end.
    pub waiting: Vec<ProcessId>,
    /// Those whose transactions have not ended. Most anomalies are found only at a commit.
    pub open: Vec<ProcessId>,
}

/// One result.
#[derive(Clone, Debug)]
#[non_exhaustive]
pub struct Row {
    /// The statement and its response.
    pub entry: Entry,
    /// Whether it belongs to the setup.
    pub is_setup: bool,
    /// Whether an earlier row has the same statement, which waited.
    pub is_resumed: bool,
    /// Its indices in [`Report::notes`].
    pub notes: Vec<usize>,
}

/// A note on some statements.
#[derive(Clone, Debug)]
#[non_exhaustive]
pub struct Note {
    /// What it says.
    pub text: Text,
    /// The lines of those statements.
    pub lines: Vec<u32>,
}

impl Report {
    /// Replays the run of a script up to its cursor.
    pub fn new(script: &Script, run: &mut dyn Session) -> Result<Self> {
        let mut report = Self { sessions: script.sessions(), ..Self::default() };
        let mut sent = Map::<ProcessId, usize>::new();
        let end = run.now();
        for (time, entry) in results::until(run, end)? {
            let client = entry.client;
            let is_resumed = report.waiting.contains(&client);
            report.waiting.retain(|other| *other != client);
            report.waiting.extend((entry.response == Response::Waits).then_some(client));
            let sent = sent.entry(client).or_default();
            *sent += usize::from(!is_resumed);
            let statement = script.all_statements().filter(|own| own.client == client).nth(*sent - 1);
            let written = statement.iter().flat_map(|own| own.notes.iter().cloned());
            let texts = written.chain(entry.caveats.iter().copied().map(explain));
            let notes = texts.map(|text| report.add_note(text, statement.and_then(|own| own.line))).collect();
            report.rows.push(Row { entry, is_setup: time < script.time_of(0), is_resumed, notes });
        }
        let console = results::console(run)?;
        report.open = report.sessions.iter().copied().filter(|client| console.is_in_transaction(*client)).collect();
        Ok(report)
    }

    /// Returns how many sessions were found, and how to mark them if that is only one.
    pub fn sessions_text(&self) -> Text {
        match self.sessions.len() {
            0 | 1 => Text::key("sql.sessions.unmarked").with("count", count(self.sessions.len())),
            found => Text::key("sql.sessions").with("count", count(found)).with("names", plain(names(&self.sessions))),
        }
    }

    /// Returns which transactions have not ended, if any.
    pub fn open_text(&self) -> Option<Text> {
        (!self.open.is_empty()).then(|| Text::key("sql.left_open").with("names", plain(names(&self.open))))
    }

    /// Returns everything but the rows as one paragraph.
    pub fn summary(&self) -> Text {
        let found = Text::key("sql.found").with("sessions", nested(self.sessions_text()));
        let notes = self.notes.iter().map(|Note { text, lines }| {
            let lines: Vec<String> = lines.iter().map(ToString::to_string).collect();
            if lines.is_empty() {
                return text.clone();
            }
            Text::key("sql.at_lines").with("lines", plain(lines.join(", "))).with("note", nested(text.clone()))
        });
        let join = |first, second| Text::key("sql.joined").with("first", nested(first)).with("second", nested(second));
        self.open_text().into_iter().chain(notes).fold(found, join)
    }

    fn add_note(&mut self, text: Text, line: Option<u32>) -> usize {
        let index = self.notes.iter().position(|note| note.text == text).unwrap_or_else(|| {
            self.notes.push(Note { text, lines: Vec::new() });
            self.notes.len() - 1
        });
        let lines = &mut self.notes[index].lines;
        lines.extend(line.filter(|line| !lines.contains(line)));
        index
    }
}

fn names(sessions: &[ProcessId]) -> String {
    sessions.iter().map(|client| format!("T{}", client.0)).collect::<Vec<_>>().join(", ")
}
