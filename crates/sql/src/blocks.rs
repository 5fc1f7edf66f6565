//! Follows the transaction blocks of all sessions, to find where `MySQL` commits implicitly: before a `BEGIN` inside an
//! open block.

use crate::errors::Engine;
use consistory_kernel::{Map, ProcessId};
use consistory_protocols::transactions::isolation::language::Statement;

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
    /// Creates a tracker. `open` lists the clients that are already in a transaction.
    pub(crate) fn new(engine: Engine, open: impl IntoIterator<Item = ProcessId>) -> Self {
        let sessions = open.into_iter().map(|client| (client, State { is_open: true, ..State::default() }));
        Self { engine, sessions: sessions.collect() }
    }

    /// Returns the clients that are within a block.
    pub(crate) fn open(&self) -> impl Iterator<Item = ProcessId> {
        self.sessions.iter().filter(|(_, state)| state.is_open).map(|(client, _)| *client)
    }

    /// Records a client's next statement, and returns whether a commit must precede it.
    pub(crate) fn record_and_needs_commit(&mut self, client: ProcessId, statement: &Statement) -> bool {
        let state = self.sessions.entry(client).or_default();
        let needs_commit = statement.is_begin() && state.is_open && self.engine == Engine::MySql;
        match statement {
            Statement::Commit | Statement::Rollback => state.is_open = false,
            Statement::SetAutocommit(false) => state.is_autocommit_off = true,
            // Turning autocommit back on commits the open transaction.
            Statement::SetAutocommit(true) if state.is_autocommit_off => *state = State::default(),
            _ => {
                let begins_implicitly = state.is_autocommit_off && statement.uses_rows();
                if statement.is_begin() || begins_implicitly {
                    state.is_open = true;
                }
            }
        }
        needs_commit
    }
}
