//! [`RaftReport`]: a script's Raft state, as `raft-state.js` reports it after the script has handled a message or a
//! timer.

use super::Script;
use crate::raft::Printed;
use serde::Deserialize;
use serde_json::value::RawValue;

#[derive(Deserialize)]
pub(crate) struct RaftReport {
    pub(crate) origin: Origin,
    /// The record, if the state has changed. A run keeps every report, so the record is stored as JSON text, which
    /// takes less memory than the parsed form.
    record: Option<Box<RawValue>>,
    /// Locates the handler that has just run. This is the call stack at the time when the script registered the
    /// handler, as line numbers. The innermost call is first.
    lines: Vec<u32>,
}

/// How a script has made its state known.
#[derive(Clone, Copy, PartialEq, Eq, Deserialize)]
#[serde(rename_all = "lowercase")]
pub(crate) enum Origin {
    /// Through `node.reportRaft`.
    Declared,
    /// Through `node.show`.
    Shown,
    /// Through `node.show`, but the script has sent a message after that call.
    Outdated,
    /// Through `node.show`, but with only a part of the log.
    Partial,
}

impl RaftReport {
    /// Parses the record. An unchanged state gives an empty record, and invalid JSON gives `None`.
    pub(crate) fn printed(&self) -> Option<Printed> {
        self.record.as_ref().map_or_else(|| Some(Printed::default()), |json| serde_json::from_str(json.get()).ok())
    }

    /// Returns the number of the line that registered the handler. Programs often register handlers through a wrapper
    /// of `node.on`, so the line that mentions the message's type is preferred. Otherwise the innermost call is used.
    pub(crate) fn handler_line(&self, script: &Script, message_type: Option<&str>) -> Option<u32> {
        let mentions_message_type = |line: &u32| {
            let Some(index) = (*line as usize).checked_sub(1) else { return false };
            script.source().lines().nth(index).zip(message_type).is_some_and(|(text, name)| text.contains(name))
        };
        self.lines.iter().copied().find(mentions_message_type).or(self.lines.first().copied())
    }
}
