//! A script of several sessions, and the scenario that runs it.

use crate::blocks::Blocks;
use crate::errors::{Engine, Result, about, limit};
use crate::expression::Scope;
use crate::names::Mark;
use crate::results::{self, Response};
use crate::split::{Source, split};
use crate::translate::{Translated, Translation, creates_table};
use consistory_kernel::{MS, ProcessId, Set, Time};
use consistory_protocols::api::notation::duration_text;
use consistory_protocols::transactions::isolation::console::Schema;
use consistory_scene::Text;
use consistory_session::words::args::plain;
use consistory_session::{Command, LiveRun, Opened, Overrides, Session, SessionError, open_run};

/// The numbers of sessions for which the diagram has columns.
const SESSIONS_MIN: u8 = 2;
const SESSIONS_MAX: u8 = 4;
/// The time between statements. It lets a session that is unblocked catch up on nine of its own before the next one.
pub(crate) const INTERVAL: Time = 20 * MS;
const LATENCY: Time = MS;
/// The client that runs the setup.
const FIRST: ProcessId = ProcessId(1);

/// A statement of a [`Script`].
#[derive(Clone, Debug)]
#[non_exhaustive]
pub struct Statement {
    /// Its client. That of session T1 has the id 1.
    pub client: ProcessId,
    /// The line on which it starts, unless the script only implies it.
    pub line: Option<u32>,
    /// Its text, without comments.
    pub text: String,
    /// The same in the scenario language.
    pub operation: String,
    /// What the user should know about how it was read.
    pub(crate) notes: Vec<Text>,
}

impl Statement {
    fn implied(client: ProcessId, operation: &str) -> Self {
        Self { client, line: None, text: operation.to_owned(), operation: operation.to_owned(), notes: Vec::new() }
    }

    fn written(source: &Source, operation: String, note: Option<Text>) -> Self {
        let line = source.line().try_into().ok();
        Self { client: FIRST, line, text: source.text(), operation, notes: note.into_iter().collect() }
    }

    fn is(&self, verbs: &[&str]) -> bool {
        verbs.iter().any(|verb| self.operation.starts_with(verb))
    }
}

/// Statements of up to four sessions, in one order.
///
/// A session is marked by a name such as `T1` or `Session A`, before, after or above its statements, and `either` is one
/// of its own. The statements before the first mark are the setup, which runs as the transaction T0.
#[derive(Clone, Debug)]
pub struct Script {
    schema: Schema,
    setup: Vec<Statement>,
    statements: Vec<Statement>,
}

impl Script {
    /// Reads a script. Without `CREATE TABLE`, it has the empty table `t(k, v)`.
    pub fn read(text: &str, engine: Engine) -> Result<Self> {
        Self::new(&split(text, engine)?, engine, Schema::default(), &[])
    }

    /// Translates a script that starts with a table and the operations that fill it, unless it creates its own.
    pub(crate) fn new(sources: &[Source], engine: Engine, schema: Schema, rows: &[String]) -> Result<Self> {
        if sources.is_empty() {
            return Err(SessionError::new(Text::key("sql.empty")));
        }
        let setup = rows.iter().map(|row| Statement::implied(FIRST, row)).collect();
        let mut script = Self { schema, setup, statements: Vec::new() };
        let number = |source: &Source| if let Some(Mark::Session(number)) = source.mark { number } else { 0 };
        let either = sources.iter().map(number).max().unwrap_or(0).saturating_add(1);
        let has_marks = sources.iter().any(|source| source.mark.is_some());
        let mut sessions = SESSIONS_MIN;
        let mut blocks = Blocks::new(engine, []);
        let mut create = Statement::implied(FIRST, "");
        let mut is_first = true;
        for (index, source) in sources.iter().enumerate() {
            let Translation { result, note } = (Scope { schema: &script.schema, engine }).translate(source)?;
            let operation = match result {
                Translated::Operation(operation) => operation,
                Translated::Drop if is_first && sources[index..].iter().any(creates_table) => continue,
                Translated::Create(schema) if is_first => {
                    script.schema = schema;
                    script.setup.clear();
                    create = Statement::written(source, String::new(), note);
                    is_first = false;
                    continue;
                }
                Translated::Drop | Translated::Create(_) => {
                    return Err(source.locate(about("sql.one_table", source.text())));
                }
            };
            is_first = false;
            let statement = Statement::written(source, operation, note);
            if source.mark.is_none()
                && script.statements.is_empty()
                && (has_marks || statement.is(&["insert", "write"]))
            {
                script.add_setup(statement).map_err(|error| source.locate(error))?;
                continue;
            }
            let session = if let Some(Mark::Session(number)) = source.mark { number } else { either };
            if !(1..=SESSIONS_MAX).contains(&session) {
                return Err(source.locate(limit("sql.too_many_sessions", SESSIONS_MAX.into())));
            }
            let mut statement = Statement { client: ProcessId(session.into()), ..statement };
            if let Some(Mark::Session(other)) = source.remark.filter(|remark| *remark != Mark::Session(session)) {
                statement
                    .notes
                    .push(Text::key("sql.note.remark").with("other", plain(other)).with("own", plain(session)));
            }
            if blocks.commits_before(statement.client, &statement.operation) {
                let notes = vec![Text::key("sql.note.implicit_commit")];
                script.statements.push(Statement { notes, ..Statement::implied(statement.client, "commit") });
            }
            sessions = sessions.max(session);
            script.statements.push(statement);
        }
        script.schema.sessions = sessions;
        script.complete_setup(create);
        Ok(script)
    }

    fn add_setup(&mut self, statement: Statement) -> Result<()> {
        if statement.is(&["set", "rollback"]) {
            return Err(about("sql.needs_session", statement.text));
        }
        if !statement.is(&["begin", "commit"]) {
            self.setup.push(statement);
        }
        Ok(())
    }

    /// Makes the setup create the table, and take exactly one transaction if anything follows that.
    fn complete_setup(&mut self, create: Statement) {
        if self.setup.len() > 1 || (self.setup.is_empty() && !self.statements.is_empty()) {
            self.setup.insert(0, Statement::implied(FIRST, "begin"));
            self.setup.push(Statement::implied(FIRST, "commit"));
        }
        self.setup.insert(0, Statement { operation: self.schema.to_string(), ..create });
    }

    /// Returns the statements after the setup.
    pub fn statements(&self) -> &[Statement] {
        &self.statements
    }

    /// Returns the setup, and then the other statements.
    pub(crate) fn all_statements(&self) -> impl Iterator<Item = &Statement> {
        self.setup.iter().chain(&self.statements)
    }

    /// Returns the clients of the statements after the setup, each once.
    pub(crate) fn sessions(&self) -> Vec<ProcessId> {
        let clients: Set<ProcessId> = self.statements.iter().map(|statement| statement.client).collect();
        clients.iter().copied().collect()
    }

    /// Returns the time at which the one with this index is sent.
    pub fn time_of(&self, index: usize) -> Time {
        (self.setup.len() + index) as Time * INTERVAL
    }

    /// Runs it to its end. An error in the setup is an error of the script.
    pub fn open(&self, overrides: &Overrides) -> Result<Opened<LiveRun>> {
        let scenario = self.scenario();
        let mut opened =
            open_run(consistory_session::Source::Text(&scenario), overrides).map_err(SessionError::without_position)?;
        let end = opened.session.now();
        for (statement, (_, entry)) in
            self.setup.iter().zip(results::until(&mut opened.session, self.time_of(0).min(end))?)
        {
            if let Response::Error(message) = entry.response {
                return Err(SessionError::new(message).at(statement.line.unwrap_or(1), 1));
            }
        }
        opened.session.apply(Command::Seek { to: end })?;
        Ok(opened)
    }

    fn scenario(&self) -> String {
        // All statements may still be queued behind the last one.
        let rest = self.statements.len() as Time * 2 * LATENCY + LATENCY;
        let mut lines = vec![
            "protocol isolation".to_owned(),
            format!("set clients={} latency=const:{}", self.schema.sessions, duration_text(LATENCY)),
            format!("cursor {}", duration_text(self.time_of(self.statements.len()) + rest)),
        ];
        for Statement { client, operation, .. } in self.all_statements() {
            lines.push(format!("client c{} {operation}\nrun {}", client.0, duration_text(INTERVAL)));
        }
        lines.push(format!("run {}", duration_text(rest)));
        lines.join("\n")
    }
}
