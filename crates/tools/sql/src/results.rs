//! What the sessions of a run have seen.

use crate::errors::Result;
use consistory_kernel::Time;
use consistory_scene::{Text, text};
use consistory_session::scenario::slices::checkpoint;
use consistory_session::{Command, Session, SessionError};
pub use consistory_transactions::isolation::console::{Access, Caveat, Console, ConsoleEntry, Response, Trouble};

/// The id of the protocol that runs SQL.
pub const PROTOCOL: &str = consistory_transactions::isolation::LISTING.id;

/// Returns the state of the SQL sessions at the cursor. Fails for a run of another protocol, and for a comparison.
pub fn console(session: &dyn Session) -> Result<Console<'_>> {
    match session.as_run() {
        Some(run) if session.protocol() == PROTOCOL => Ok(Console::new(run.timeline().world())),
        _ => Err(SessionError::new(Text::key("sql.other_protocol"))),
    }
}

/// Replays a run up to a time, and returns each statement's entry in the console with the time at which it appeared.
pub async fn until(session: &mut dyn Session, end: Time) -> Result<Vec<(Time, ConsoleEntry)>> {
    let mut entries = Vec::new();
    // How much of the console's output has been collected.
    let mut position = 0;
    let mut next_time = Some(0);
    while let Some(time) = next_time.filter(|time| *time <= end) {
        session.apply(Command::Seek { to: time })?;
        let console = console(session)?;
        entries.extend(console.entries_since(position).into_iter().map(|entry| (time, entry)));
        position = console.position();
        // Continue at the time of the next event, if there is a later one.
        next_time = session.next_event().filter(|next| *next > time);
        checkpoint().await;
    }
    session.apply(Command::Seek { to: end })?;
    Ok(entries)
}

/// Describes a response in a few words.
pub fn describe(response: &Response) -> Text {
    match response {
        Response::Waits => Text::key("sql.result.waits"),
        Response::Selected(rows) if rows.is_empty() => Text::key("sql.result.no_rows"),
        Response::Selected(rows) => Text::plain(rows.join(" ")),
        Response::Changed(1) => Text::key("sql.result.one_row"),
        Response::Changed(rows) => text!("sql.result.rows", count = *rows),
        Response::Error(message) => message.clone(),
        Response::Done => Text::key("sql.result.done"),
    }
}

/// Returns a note on how a real server may differ from the simulation.
pub fn explain(caveat: Caveat) -> Text {
    Text::key(match caveat {
        Caveat::PageLocks => "sql.note.page_locks",
        Caveat::ScanOrder => "sql.note.scan_order",
        Caveat::Collation => "sql.note.collation",
        Caveat::SameValue => "sql.note.same_value",
        Caveat::GeneratedKey => "sql.note.generated_key",
        Caveat::UnsignedCondition => "sql.note.unsigned_condition",
        Caveat::Purge => "sql.note.purge",
        Caveat::Timing => "sql.note.timing",
        Caveat::RepeatedBegin => "sql.note.repeated_begin",
    })
}
