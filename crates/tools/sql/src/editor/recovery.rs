//! Finds the worksheet of a run: the one that is attached to it, or else one that is made from its statements.

use super::Worksheet;
use super::settings::{PROTOCOL, engine_of};
use crate::errors::Engine;
use crate::results::Console;
use consistory_kernel::{Digest, Edit, ProcessId};
use consistory_session::{LiveRun, Session};
use consistory_transactions::isolation::language::{Generation, Statement};
use std::hash::Hasher;
use std::rc::Rc;

/// A statement in the scenario language, with the client that sends it.
type Sent = (ProcessId, String);

/// What is attached to a run.
struct Attachment {
    /// The number of statements that the run had when the worksheet was attached.
    count: usize,
    /// The digest of those statements.
    digest: u64,
    /// Whether they are the worksheet's.
    has_run: bool,
    worksheet: Worksheet,
}

impl Attachment {
    fn of(run: &LiveRun) -> Option<Self> {
        let mut fields = run.attachment().splitn(4, ' ');
        Some(Self {
            count: fields.next()?.parse().ok()?,
            digest: fields.next()?.parse().ok()?,
            has_run: fields.next()?.parse().ok()?,
            worksheet: Worksheet::decode(fields.next()?)?,
        })
    }
}

impl Worksheet {
    /// Returns the worksheet of a run. Statements that have been sent since one was attached are added to it. If the
    /// run has lost statements, or has no worksheet, one is made from the statements that it has.
    pub fn of_run(run: &LiveRun) -> Self {
        let engine = engine_of(run);
        if run.protocol() != PROTOCOL {
            return Self::new(engine);
        }
        let sent = sent(run);
        let mut worksheet = Self::new(engine);
        if let Some(Attachment { count, digest, has_run, worksheet: attached }) = Attachment::of(run) {
            let later = sent.split_at_checked(count).filter(|(earlier, _)| digest_of(earlier) == digest);
            // A script that has not run is nowhere else, so it stays whatever has happened to the run.
            if later.is_some() || !has_run {
                worksheet = Self { engine, is_inferred: attached.is_inferred && attached.engine == engine, ..attached };
                let later = parsed(later.map_or(&[], |(_, later)| later));
                // A prompt sends an empty transaction first if the tables have no rows.
                let is_empty_first = matches!(later[..], [(_, Statement::Begin(None)), (_, Statement::Commit), ..]);
                let start = if is_empty_first && worksheet.document.lines.is_empty() { 2 } else { 0 };
                worksheet.add_sent(run, &later[start..]);
                return worksheet;
            }
        }
        let sent = parsed(&sent);
        let (setup, statements) = sent.split_at(setup_length(&sent));
        let console = Console::new(run.timeline().tip());
        if !statements.is_empty() || !setup.is_empty() {
            // A run without `CREATE TABLE` has the built-in table.
            let built_in = Statement::Create(console.schema().into());
            let built_in = Some(&built_in).filter(|_| !setup.iter().any(|(_, statement)| is_creation(statement)));
            // The setup's `BEGIN` and `COMMIT` are added again when it runs.
            let is_kept = |statement: &&Statement| !statement.is_begin() && !statement.ends_transaction();
            for statement in built_in.into_iter().chain(setup.iter().map(|(_, statement)| statement)).filter(is_kept) {
                worksheet.add_recovered(console, statement);
            }
        }
        worksheet.add_sent(run, statements);
        worksheet
    }

    /// Returns the attachment for another run, which stays on the screen while this worksheet cannot run.
    pub fn attachment_for_other(&self, run: &LiveRun) -> String {
        self.attachment(run, false)
    }

    /// Returns the attachment for a run. `has_run` says whether that is a run of this worksheet.
    pub(super) fn attachment(&self, run: &LiveRun, has_run: bool) -> String {
        let sent = sent(run);
        format!("{} {} {has_run} {}", sent.len(), digest_of(&sent), self.encode())
    }

    /// Adds a statement of a run to the setup, spelled for the worksheet's engine.
    pub(crate) fn add_recovered(&mut self, console: Console<'_>, statement: &Statement) {
        let mut statement = statement.clone();
        if let Statement::Define(table) = &mut statement
            && self.engine == Engine::Postgres
        {
            let columns = Rc::make_mut(table).columns.iter_mut();
            for column in columns.filter(|column| column.generation == Some(Generation::AutoIncrement)) {
                column.generation = Some(Generation::ByDefault);
            }
        }
        self.add_to_setup(&self.engine.escaped(console.sql(&statement)));
    }

    fn add_sent(&mut self, run: &LiveRun, statements: &[(ProcessId, Statement)]) {
        let console = Console::new(run.timeline().tip());
        for (client, statement) in statements {
            let sql = self.engine.escaped(console.sql(statement));
            self.insert(usize::MAX, u8::try_from(client.0).unwrap_or(u8::MAX), &sql);
        }
    }
}

/// Returns whether a run only holds a worksheet that could not run.
pub(super) fn is_placeholder(run: &LiveRun) -> bool {
    Attachment::of(run).is_some_and(|attachment| !attachment.has_run)
}

/// Returns the statements of a run, each with its client.
pub(crate) fn sent_statements(run: &LiveRun) -> Vec<(ProcessId, Statement)> {
    parsed(&sent(run))
}

fn sent(run: &LiveRun) -> Vec<Sent> {
    let sent = run.all_edits().into_iter().filter_map(|(_, edit)| match edit {
        Edit::Invoke { client, op, .. } => Some((client, run.setup().spec.op_text(&op))),
        _ => None,
    });
    sent.collect()
}

fn parsed(sent: &[Sent]) -> Vec<(ProcessId, Statement)> {
    sent.iter().filter_map(|(client, text)| Some((*client, Statement::parse(text)?))).collect()
}

fn digest_of(sent: &[Sent]) -> u64 {
    let mut digest = Digest::default();
    for (client, text) in sent {
        digest.write(format!("{} {text}\n", client.0).as_bytes());
    }
    digest.value()
}

fn is_creation(statement: &Statement) -> bool {
    matches!(statement, Statement::Create(_) | Statement::Define(_))
}

/// Returns the number of leading statements that form the setup. The setup creates the tables. It also includes the
/// first transaction, if that transaction only inserts rows.
fn setup_length(sent: &[(ProcessId, Statement)]) -> usize {
    let creations = sent.iter().take_while(|(_, statement)| is_creation(statement)).count();
    let Some((client, first)) = sent.get(creations) else { return creations };
    // Without `BEGIN`, the transaction is this single statement.
    if !first.is_begin() {
        return if first.inserted_rows() > 0 { creations + 1 } else { creations };
    }
    let inserts = |(sender, statement): &&(ProcessId, Statement)| sender == client && statement.inserted_rows() > 0;
    let after_begin = creations + 1;
    let end = after_begin + sent[after_begin..].iter().take_while(inserts).count();
    if sent.get(end) == Some(&(*client, Statement::Commit)) { end + 1 } else { creations }
}
