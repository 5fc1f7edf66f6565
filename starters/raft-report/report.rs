//! Prints a Raft node's state for `consistory check-logs`. It needs the crate `serde_json`.

use serde_json::{Value, json};
use std::time::UNIX_EPOCH;

/// Remembers what was last printed. Give each Raft node its own `Reporter`.
#[derive(Default)]
pub(crate) struct Reporter {
    /// An id that changes when the node restarts.
    boot: Option<String>,
    /// The number of the next line.
    seq: u64,
    // The arguments of the last call that returned a line.
    state: Value,
    first: usize,
    log: Vec<(u64, String)>,
}

impl Reporter {
    /// Returns the line to print, if anything has changed. Print it after persisting, and before responding.
    ///
    /// `state` is like `json!({"raft": 0, "members": 3, "role": "leader", "term": 2, "vote": 0, "commit": 1})`.
    /// The field `raft` is the id of the node.
    /// `log` has the term and the command of each entry from the index `first` on.
    pub(crate) fn line(&mut self, state: Value, first: usize, log: Vec<(u64, String)>) -> Option<String> {
        if state == self.state && first == self.first && log == self.log {
            return None;
        }
        // Leave out the leading entries that are the same as last time.
        let common_prefix = log.iter().zip(&self.log).take_while(|(new, old)| new == old);
        let unchanged = if first == self.first { common_prefix.count() } else { 0 };
        let now = UNIX_EPOCH.elapsed().unwrap_or_default();
        let mut record = state.clone();
        record["boot"] = json!(self.boot.get_or_insert_with(|| now.as_nanos().to_string()));
        record["seq"] = json!(self.seq);
        record["ms"] = json!(now.as_secs_f64() * 1000.0);
        record["from"] = json!(first + unchanged);
        record["entries"] = json!(log[unchanged..]);
        *self = Self { boot: self.boot.take(), seq: self.seq + 1, state, first, log };
        Some(record.to_string())
    }
}
