//! Converts the records of Jepsen's nemesis to fault intervals.

use crate::Fault;
use crate::parse::record::Record;
use std::collections::BTreeMap;
use std::mem::take;

/// Returns the fault intervals, given each nemesis record with its time.
pub(crate) fn faults<'r>(records: impl Iterator<Item = (&'r Record, u64)>) -> Vec<Fault> {
    let mut faults: Vec<Fault> = Vec::new();
    // The index of each fault that has not ended, by name.
    let mut open: BTreeMap<&str, usize> = BTreeMap::new();
    let mut begun = None;
    for (record, time) in records {
        let Some(function) = record.function.as_deref() else { continue };
        // The nemesis logs each action twice: before and after.
        if begun.take() == Some(function) {
            continue;
        }
        begun = Some(function);
        match event(function, open.contains_key("kill")) {
            Some(Event::Begins(what)) if !open.contains_key(what) => {
                open.insert(what, faults.len());
                faults.push(Fault { what: what.to_owned(), from: time, until: None });
            }
            Some(Event::Ends(Some(what))) => {
                if let Some(index) = open.remove(what) {
                    faults[index].until = Some(time);
                }
            }
            Some(Event::Ends(None)) => {
                for index in take(&mut open).into_values() {
                    faults[index].until = Some(time);
                }
            }
            Some(Event::Begins(_)) | None => {}
        }
    }
    faults
}

enum Event<'f> {
    Begins(&'f str),
    /// Ends the named fault, or all faults if `None`.
    Ends(Option<&'f str>),
}

/// Interprets a nemesis function by the names that Jepsen's built-in nemeses use.
fn event(function: &str, has_killed: bool) -> Option<Event<'_>> {
    Some(match function {
        // After a kill, `start` restarts the database and ends the fault.
        "start" if has_killed => Event::Ends(Some("kill")),
        "start" => Event::Begins("fault"),
        "stop" | "heal" | "recover" => Event::Ends(None),
        "resume" => Event::Ends(Some("pause")),
        "restart" => Event::Ends(Some("kill")),
        "reset-clock" | "reset" => Event::Ends(Some("clock")),
        "bump-clock" | "strobe-clock" | "bump" | "strobe" => Event::Begins("clock"),
        "kill" | "pause" | "isolate" | "partition" => Event::Begins(function),
        _ if let Some(what) = function.strip_prefix("start-") => Event::Begins(what),
        _ if let Some(what) = function.strip_prefix("stop-") => Event::Ends(Some(what)),
        _ if let Some(what) = function.strip_suffix("-start") => Event::Begins(what),
        _ => Event::Ends(Some(function.strip_suffix("-stop")?)),
    })
}
