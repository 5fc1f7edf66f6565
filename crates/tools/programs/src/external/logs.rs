//! [`LogLimit`]: limits how much of the processes' log output a run keeps.

use super::recording::{LOG_BYTES_MAX, recorded_size};
use crate::raft::Printed;
use consistory_kernel::ProcessId;
use consistory_protocol_api::blocks::labels::shortened;
use consistory_protocol_api::blocks::statistics::push_bounded;
use std::collections::{BTreeMap, VecDeque};

/// The length to which a line is cut, in characters.
const LINE_MAX: usize = 2_000;
/// A run keeps only [`LOG_BYTES_MAX`] bytes of logs. After that, this many of each node's latest lines are held back.
/// If the node's process ends, its held lines are added to the run, because they may explain why it ended.
const HELD_MAX: usize = 100;

#[derive(Default)]
pub(super) struct LogLimit {
    /// The size of the lines that the run has kept.
    bytes: usize,
    held: BTreeMap<ProcessId, VecDeque<String>>,
}

impl LogLimit {
    /// Returns the text that the run keeps for a line.
    ///
    /// Once the logs are full, lines are held back instead. For a node's first held line, the result is a notice
    /// that logs are omitted. For its later lines, the result is `None`.
    pub(super) fn admit(&mut self, node: ProcessId, line: &str) -> Option<String> {
        // A program can print its Raft state as a marked line. Such a line is not cut, because after a restart it
        // contains the node's whole Raft log.
        let is_kept_whole = self.bytes < LOG_BYTES_MAX && Printed::is_marked(line);
        let line = if is_kept_whole { line.to_owned() } else { shortened(line, LINE_MAX) };
        if self.bytes < LOG_BYTES_MAX {
            self.bytes += recorded_size(&line);
            return Some(line);
        }
        let held = self.held.entry(node).or_default();
        push_bounded(held, HELD_MAX, line);
        let is_first_held = held.len() == 1;
        is_first_held.then(|| "(further logs are omitted)".to_owned())
    }

    /// Takes a node's latest lines that were not admitted.
    pub(super) fn take_held(&mut self, node: ProcessId) -> VecDeque<String> {
        self.held.remove(&node).unwrap_or_default()
    }
}
