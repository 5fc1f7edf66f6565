//! Runs the input of a prompt. This is the only code of the page that reaches the SQL parser.

use crate::store::loader::SqlReport;
use crate::store::{Store, ViewChange};
use consistory_kernel::ProcessId;
use consistory_session::sandbox::Takeover;
use consistory_session::{Command, SessionError};
use consistory_sql::prompt::{self, Submission};
use consistory_sql::results::{Console, Entry, console, describe, explain};

/// Sends statements and shows their results at once, or opens the run of a script. Playback is paused afterwards.
pub(crate) fn submit(store: &Store, client: ProcessId, text: &str) -> Result<SqlReport, SessionError> {
    let mut position = 0;
    let submission = store.read(|session| prompt::read(session, client, text))?;
    // The run of a script has its notes in a notice.
    let is_script = matches!(submission, Submission::Run(_));
    match submission {
        Submission::Run(opened) => store.show_run(*opened),
        Submission::Statements(edits) => {
            store.update_view(ViewChange::Play(false));
            position = store.read(|session| console(session).map(Console::position))?;
            for edit in edits {
                let sent_at = store.read(|session| session.now());
                store.as_one_action(Takeover::Everything, || store.try_apply(Command::Edit(edit)))?;
                while let Some(to) = store.read(|session| prompt::next_stop(session, sent_at)) {
                    store.try_apply(Command::Advance { to })?;
                }
            }
        }
    }
    let sentence = |entry: &Entry| {
        format!("{}: {}: {}", store.process_name(entry.client), entry.sql, store.text(&describe(&entry.response)))
    };
    store.read(|session| {
        let console = console(session)?;
        let entries = console.entries_since(position);
        let results: Vec<String> = entries.iter().map(sentence).collect();
        let caveats = entries.iter().filter(|_| !is_script).flat_map(|entry| &entry.caveats);
        let mut notes: Vec<String> = caveats.map(|caveat| store.text(&explain(*caveat))).collect();
        notes.dedup();
        Ok(SqlReport { results: results.join(". "), is_queued: console.has_queued(client), notes: notes.join(" ") })
    })
}
