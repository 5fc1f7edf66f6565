//! The SQL prompt at which a user types statements into an open run. This module turns the input into edits, decides
//! how far the run then advances, and keeps the history of inputs.

use crate::assembly::{check, tables_of};
use crate::blocks::Blocks;
use crate::document::Document;
use crate::editor::pasting::{defines_tables, statements_of, verbs};
use crate::editor::recovery::sent_statements;
use crate::editor::settings::engine_of;
use crate::editor::{Worksheet, has_several_sessions};
use crate::errors::{Engine, Result, about};
use crate::paste::split;
use crate::results::console;
use crate::script::INTERVAL;
use crate::translate::{Translated, exactness, translate};
use consistory_kernel::{MS, ProcessId, Time};
use consistory_session::{EditCommand, LiveRun, Session};
use consistory_transactions::isolation::language::Statement;

/// The longest time that the run advances to wait for a statement's result.
const WAIT_MAX: Time = 1_000 * MS;
/// The time that the run tries to leave between two statements. [`next_stop`] explains why.
const GAP: Time = 2 * INTERVAL;

/// What to do with an input.
#[derive(Debug)]
pub enum Submission {
    /// Apply these edits at the cursor. After each edit, advance the run until [`next_stop`] returns `None`.
    Statements(Vec<EditCommand>),
    /// Run this script instead: the input defines a table, or is more than statements for the open run.
    Script(Worksheet),
}

/// Reads what was entered at a client's prompt. If any statement is refused, none is sent.
pub fn read(session: &dyn Session, client: ProcessId, text: &str) -> Result<Submission> {
    let console = console(session)?;
    let run = session.as_run().expect("only a single run has a console");
    let engine = Engine::of_text(text).unwrap_or(engine_of(session));
    let pasted = Document::read(text, engine)?;
    if !defines_tables(&pasted, engine) && !has_several_sessions(text, engine) {
        let edits = edits(run, client, text);
        // One statement that is refused has more likely been mistyped than pasted.
        let is_refused_script = edits.is_err()
            && statements_of(&pasted).count() > 1
            && (text.trim().contains('\n')
                || !pasted.unassigned.is_empty()
                || !pasted.proposed_tables(engine).is_empty());
        if !is_refused_script {
            return edits.map(Submission::Statements);
        }
    }
    let mut worksheet = Worksheet::of_run(run);
    // The earlier statements may have used the table that is dropped, so the run starts again from their committed rows.
    if verbs(text, engine).first().is_some_and(|verb| verb == "drop") {
        worksheet.document = Document::default();
        for statement in console.setup() {
            worksheet.add_recovered(console, &statement);
        }
    }
    worksheet.paste(text)?;
    Ok(Submission::Script(worksheet))
}

/// Reads the statements that were entered for the open run, and returns the edits that send them.
fn edits(run: &LiveRun, client: ProcessId, text: &str) -> Result<Vec<EditCommand>> {
    let console = console(run)?;
    let engine = engine_of(run);
    let sources = split(text, engine)?;
    let mut tables = tables_of(engine, &console.setup());
    let clients: Vec<ProcessId> = run.scene().clients.iter().map(|client| client.id).collect();
    let clients_in_transaction = clients.iter().copied().filter(|id| console.is_in_transaction(*id));
    let mut blocks = Blocks::new(engine, clients_in_transaction);
    let mut sent = sent_statements(run);
    let mut edits = Vec::new();
    for source in &sources {
        // A statement that names its session, as in `T2: COMMIT`, goes to that session instead of the prompt's client.
        let client = source.session.filter(|_| source.is_marked).map_or(client, |number| ProcessId(number.into()));
        if !clients.contains(&client) {
            return Err(source.locate(about("sql.no_session", format!("T{}", client.0))));
        }
        let translated = translate(source, engine, &tables, &mut Vec::new()).map_err(|error| source.locate(error))?;
        let Translated::Statement(statement) = translated else {
            return Err(source.locate(about("sql.unsupported_statement", source.text())));
        };
        check(&mut tables, &statement, engine).map_err(|error| source.locate(error))?;
        sent.push((client, statement.clone()));
        let borrowed: Vec<_> = sent.iter().map(|(client, statement)| (Some(*client), statement)).collect();
        exactness::check(&tables, &borrowed, engine).map_err(|(_, error)| source.locate(error))?;
        let invoke =
            |statement: Statement| EditCommand::Invoke { client, operation: statement.to_string(), target: None };
        // Unless the first statement loads rows, an empty transaction takes the number T0.
        if edits.is_empty() && console.awaits_setup() && statement.inserted_rows() == 0 {
            edits.extend([Statement::Begin(None), Statement::Commit].map(invoke));
        }
        // In `MySQL`, a `BEGIN` inside a transaction first commits that transaction.
        if blocks.record_and_needs_commit(client, &statement) {
            edits.push(invoke(Statement::Commit));
        }
        edits.push(invoke(statement));
    }
    Ok(edits)
}

/// Returns the next time to advance to after a statement was sent, or `None` if the run should stop.
///
/// The run advances while messages are in flight. After that, the statement either has its result or waits for a lock.
///
/// The run then advances a little further, to leave a gap before the user's next statement. The gap matters in a replay
/// under other settings. In the replay, this statement may unblock another session, which then needs time to run its
/// queued statements.
pub fn next_stop(session: &dyn Session, sent_at: Time) -> Option<Time> {
    let now = session.now();
    let deadline = sent_at + WAIT_MAX;
    let gap_end = sent_at + GAP;
    let has_message_in_flight =
        session.scene().flights.iter().any(|flight| (now..deadline).contains(&flight.arrives_at));
    match session.next_event() {
        // Advance by at least a microsecond. Otherwise a run without latency might never reach the deadline.
        Some(next) if has_message_in_flight && next < deadline => Some(next.max(now + 1)),
        // An unrelated event falls within the gap. Give up the gap, so that the event does not happen yet.
        Some(next) if next <= gap_end => None,
        // Advance to the end of the gap, unless the run is already there.
        _ => (now < gap_end).then_some(gap_end),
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
    /// How many inputs the prompt has gone back. At 0 the prompt shows its draft, and at 1 the latest input.
    depth: usize,
    /// What had been typed before going back.
    draft: String,
}

impl History {
    /// Adds an input, or moves it to the end if the history already has it.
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

    /// Returns the input after the one that a prompt shows. After the latest input comes the prompt's draft.
    pub fn next(&self, recall: &mut Recall) -> Option<String> {
        recall.depth = recall.depth.checked_sub(1)?;
        match recall.depth {
            0 => Some(recall.draft.clone()),
            depth => self.inputs.iter().nth_back(depth - 1).cloned(),
        }
    }
}
