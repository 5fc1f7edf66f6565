//! A client's prompt in an open run: what its input does, how far the run then advances, and its history.

use crate::blocks::Blocks;
use crate::errors::{Engine, Result, about};
use crate::expression::Scope;
use crate::names::Mark;
use crate::report::Report;
use crate::results::console;
use crate::script::{INTERVAL, Script};
use crate::split::split;
use crate::translate::{Translated, creates_table};
use consistory_kernel::{MS, ProcessId, Time};
use consistory_session::{EditCommand, LiveRun, Opened, Overrides, Session, SessionError};

/// The parameters that the run of a script takes over.
const KEPT: [&str; 3] = ["engine", "level", "page_locks"];
/// The longest time for which a statement's messages are followed.
const WAIT_MAX: Time = 1_000 * MS;

/// What to do with an input.
pub enum Submission {
    /// Applies these edits at the cursor, advancing to each [`next_stop`] after every one.
    Statements(Vec<EditCommand>),
    /// Shows this run instead: the input creates a table, or has several sessions.
    Run(Box<Opened>),
}

/// Reads what was entered at a client's prompt. If any statement is refused, none is sent.
pub fn read(session: &dyn Session, client: ProcessId, text: &str) -> Result<Submission> {
    let console = console(session)?;
    let overrides = kept_settings(session);
    let engine = Engine::of(&overrides.settings);
    let schema = console.schema();
    let sources = split(text, engine)?;
    if sources.iter().any(|source| creates_table(source) || source.mark != sources[0].mark) {
        let script = Script::new(&sources, engine, schema, &console.dump())?;
        let mut opened = script.open(&overrides)?.boxed();
        let summary = Report::new(&script, &mut *opened.session)?.summary();
        opened.notice.get_or_insert(SessionError::new(summary));
        return Ok(Submission::Run(Box::new(opened)));
    }
    let scope = Scope { schema: &schema, engine };
    let clients: Vec<ProcessId> = session.scene().clients.iter().map(|known| known.id).collect();
    let mut blocks = Blocks::new(engine, clients.iter().copied().filter(|known| console.is_in_transaction(*known)));
    let mut edits = Vec::new();
    for source in &sources {
        let client = if let Some(Mark::Session(number)) = source.mark { ProcessId(number.into()) } else { client };
        if !clients.contains(&client) {
            return Err(source.locate(about("sql.no_session", format!("T{}", client.0))));
        }
        let Translated::Operation(operation) = scope.translate(source)?.result else {
            return Err(source.locate(about("sql.one_table", source.text())));
        };
        if blocks.commits_before(client, &operation) {
            edits.push(EditCommand::Invoke { client, operation: "commit".to_owned(), target: None });
        }
        edits.push(EditCommand::Invoke { client, operation, target: None });
    }
    Ok(Submission::Statements(edits))
}

fn kept_settings(session: &dyn Session) -> Overrides {
    let kept = session.parameters().into_iter().filter(|parameter| KEPT.contains(&parameter.name));
    let settings = kept.map(|parameter| (parameter.name.to_owned(), parameter.value)).collect();
    let mut mutants = Vec::new();
    if let Some(run) = session.as_any().downcast_ref::<LiveRun>() {
        let disabled =
            (0..).zip(run.setup().spec.mutants).filter(|(number, _)| run.timeline().world().has_mutant(*number));
        mutants.extend(disabled.map(|(_, mutant)| mutant.id.to_owned()));
    }
    Overrides { settings, mutants, until: None }
}

/// Returns the next time to advance to after a statement was sent, or `None` once it has its result or waits for a lock.
///
/// An idle run advances a little further, so that under other settings a session that it unblocks has time to catch up.
pub fn next_stop(session: &dyn Session, sent_at: Time) -> Option<Time> {
    let now = session.now();
    let deadline = sent_at + WAIT_MAX;
    let rest = sent_at + 2 * INTERVAL;
    let is_in_flight = session.scene().flights.iter().any(|flight| (now..deadline).contains(&flight.arrives_at));
    match session.next_event() {
        // Time passes even without latency, so that the deadline is reached.
        Some(next) if is_in_flight && next < deadline => Some(next.max(now + 1)),
        Some(next) if next <= rest => None,
        _ => (now < rest).then_some(rest),
    }
}

/// The earlier inputs of all prompts, the oldest first.
#[derive(Debug, Default)]
pub struct History {
    inputs: Vec<String>,
}

/// A prompt's position in the [`History`].
#[derive(Debug, Default)]
pub struct Recall {
    /// How many inputs it has gone back.
    depth: usize,
    /// What was typed before that.
    draft: String,
}

impl History {
    /// Adds an input, or moves it to the end.
    pub fn push(&mut self, input: &str) {
        self.inputs.retain(|earlier| earlier != input);
        self.inputs.push(input.to_owned());
    }

    /// Returns the input before the one that a prompt shows.
    pub fn previous(&self, recall: &mut Recall, shown: &str) -> Option<String> {
        let input = self.inputs.iter().nth_back(recall.depth)?;
        if recall.depth == 0 {
            shown.clone_into(&mut recall.draft);
        }
        recall.depth += 1;
        Some(input.clone())
    }

    /// Returns the input after the one that a prompt shows, and finally its draft.
    pub fn next(&self, recall: &mut Recall) -> Option<String> {
        recall.depth = recall.depth.checked_sub(1)?;
        self.inputs.iter().chain([&recall.draft]).nth_back(recall.depth).cloned()
    }
}
