//! Finds the first result of a script that depends on when `InnoDB` purges deleted entries.
//!
//! The simulator purges an entry as soon as no snapshot needs it, whereas a real server does so in the background. The
//! script is therefore run again with a further session, whose snapshot prevents every purge.

use crate::editor::settings::overrides;
use crate::errors::Result;
use crate::results::{self, Caveat, ConsoleEntry};
use crate::script::{Script, Statement};
use consistory_kernel::{ProcessId, Time};
use consistory_session::Session;
use consistory_transactions::isolation::language::{self, Level, Scope};

/// Adds [`Caveat::Purge`] to the first of a run's `rows` that is different without a purge.
pub(crate) async fn add_caveat(rows: &mut [(Time, ConsoleEntry)], script: &Script, run: &dyn Session) -> Result<()> {
    if script.sessions().len() < 2 || !results::console(run)?.has_purged() {
        return Ok(());
    }
    let mut unpurged = script.clone();
    unpurged.sessions += 1;
    let holder = ProcessId(unpurged.sessions.into());
    let level = language::Statement::SetLevel(Scope::Transaction, Level::RepeatableRead);
    let snapshot = [level, language::Statement::BeginWithSnapshot];
    unpurged.setup.extend(snapshot.map(|statement| Statement::implied(holder, statement)));
    let mut other_run = unpurged.open_in_slices(&overrides(run, script.engine, None)).await?.session;
    let end = other_run.now();
    let others = results::until(&mut other_run, end).await?.into_iter().filter(|(_, other)| other.client != holder);
    for ((_, entry), (_, other)) in rows.iter_mut().zip(others) {
        if entry.client != other.client || entry.response != other.response {
            entry.caveats.push(Caveat::Purge);
            break;
        }
    }
    Ok(())
}
