//! Finds where `MySQL` commits implicitly: before a `BEGIN` within a transaction.

use crate::errors::Engine;
use consistory_kernel::{Map, ProcessId};

/// Follows the transaction blocks of all sessions through their operations.
pub(crate) struct Blocks {
    engine: Engine,
    sessions: Map<ProcessId, State>,
}

#[derive(Default)]
struct State {
    is_open: bool,
    is_autocommit_off: bool,
}

impl Blocks {
    /// `open` are the clients that are already in a transaction.
    pub(crate) fn new(engine: Engine, open: impl IntoIterator<Item = ProcessId>) -> Self {
        let sessions = open.into_iter().map(|client| (client, State { is_open: true, ..State::default() }));
        Self { engine, sessions: sessions.collect() }
    }

    /// Records a client's next operation, and returns whether a commit must precede it.
    pub(crate) fn commits_before(&mut self, client: ProcessId, operation: &str) -> bool {
        let state = self.sessions.entry(client).or_default();
        let is_begin = operation.starts_with("begin");
        let commits = is_begin && state.is_open && self.engine == Engine::MySql;
        match operation {
            "commit" | "rollback" => state.is_open = false,
            "set autocommit off" => state.is_autocommit_off = true,
            "set autocommit on" if state.is_autocommit_off => *state = State::default(),
            _ if operation.starts_with("set ") => {}
            _ => state.is_open |= is_begin || state.is_autocommit_off,
        }
        commits
    }
}
