//! A run as its SQL terminals see it: the table, and the recent statements with their results.

pub use super::caveats::Caveat;
pub use super::column_type::ColumnType;
pub use super::key::KeyType;
pub use super::schema::Schema;
use super::sql::{message, sql};
use super::statement::{Insert, Statement};
use super::terminals::{Line, Outcome, Status, cells};
use super::{DATABASE, Isolation, caveats};
use consistory_kernel::{AnyWorld, ProcessId, World};
use consistory_scene::Text;

/// The terminals of a run at one instant.
#[derive(Clone, Copy)]
pub struct Console<'a>(&'a World<Isolation>);

/// A statement with its result. One that waits has a second entry when it ends.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Entry {
    /// The client that sent it.
    pub client: ProcessId,
    /// The statement, with the table's names.
    pub sql: String,
    /// What the client sees.
    pub response: Response,
    /// Why a real server may respond differently.
    pub caveats: Vec<Caveat>,
}

/// What a client sees of a statement.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum Response {
    /// It waits for a lock.
    Waits,
    /// It has succeeded, and is not about rows.
    Done,
    /// The rows that it has selected, such as `1=10`.
    Selected(Vec<String>),
    /// The number of rows that it has inserted, updated or deleted.
    Changed(usize),
    /// The engine's own message.
    Error(Text),
}

/// Returns the standard form of a statement in the scenario language for a table with these keys, if it is valid.
pub fn operation(text: &str, key_type: KeyType) -> Option<String> {
    Statement::parse(text, key_type).map(|statement| statement.to_string())
}

impl<'a> Console<'a> {
    /// Wraps a world, which must be one of this protocol.
    pub fn new(world: &'a AnyWorld) -> Self {
        Self(world.typed())
    }

    /// Returns whether a client has statements that it sends only after the response to its current one.
    pub fn has_queued(self, client: ProcessId) -> bool {
        self.0.client(client).is_some_and(|client| !client.queue.is_empty())
    }

    /// Returns whether a client has a transaction that has not ended.
    pub fn is_in_transaction(self, client: ProcessId) -> bool {
        self.0.monitor().terminals.0.clients.get(&client).is_some_and(|terminal| terminal.status == Status::Open)
    }

    /// Returns the table.
    pub fn schema(self) -> Schema {
        schema(self.0)
    }

    /// Returns the statements that insert the committed rows, in the scenario language.
    pub fn dump(self) -> Vec<String> {
        let rows = self.0.disk(DATABASE).into_iter().flat_map(|disk| disk.rows.iter());
        let rows = rows.filter_map(|(&key, version)| Some(Insert { key, value: version.value?, is_upsert: false }));
        rows.map(|row| Statement::Insert(row).to_string()).collect()
    }

    /// Returns a position for [`Self::entries_since`].
    pub fn position(self) -> usize {
        self.0.monitor().terminals.0.total
    }

    /// Returns the entries since an earlier position. Only the last dozen are certain to be kept.
    pub fn entries_since(self, position: usize) -> Vec<Entry> {
        let lines = &self.0.monitor().terminals.0.lines;
        let schema = self.schema();
        let new = lines.iter().skip((lines.len() + position).saturating_sub(self.position()));
        new.filter_map(|line| self.entry(line, &schema)).collect()
    }

    fn entry(self, line: &Line, schema: &Schema) -> Option<Entry> {
        let Line { client, statement, outcome, .. } = line;
        let response = match outcome {
            Outcome::Failed => return None,
            Outcome::Waits | Outcome::Waited => Response::Waits,
            Outcome::Error(error) => {
                let own = message(self.0.config().engine, *error, statement, schema);
                Response::Error(own.map_or(Text::key(error.words()[0]), Text::plain))
            }
            Outcome::Rows(rows) => match statement.action() {
                Some(action) if action.is_read() => {
                    Response::Selected(cells(statement, rows).into_iter().map(|cell| cell.text).collect())
                }
                None if rows.is_empty() => Response::Done,
                _ => Response::Changed(rows.len()),
            },
        };
        Some(Entry {
            client: *client,
            sql: sql(statement, schema),
            response,
            caveats: caveats::of(self.0, line, schema),
        })
    }
}

pub(super) fn schema(world: &World<Isolation>) -> Schema {
    world.disk(DATABASE).and_then(|disk| disk.schema.as_deref()).cloned().unwrap_or_default()
}
