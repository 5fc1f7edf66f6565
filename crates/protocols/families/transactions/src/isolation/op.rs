//! A statement as a client operation, with its reply and its errors.

use super::appended::Appended;
use super::column_type::ColumnType;
use super::filter::Filter;
use super::key::{Key, KeyType, Keys};
use super::statement::{Action, Insert, Mode, Scan, Statement};
use super::{TxnId, history};
use consistory_checks::{Call, Object, Value};
use consistory_kernel::{OpKind, Operation, OperationEvent};
use consistory_protocol_api::blocks::kv;
use consistory_protocol_api::blocks::labels::{key_value, ok, plain_label, plain_list};
use consistory_protocol_api::{ClientOp, ObservedTransaction};
use consistory_scene::Text;

/// A statement from a client.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Op {
    pub(super) statement: Statement,
    /// The serial number of the last reply that the client has received. It reveals a lost reply, as a connection would.
    pub(super) received: u32,
}

/// The result of a statement that succeeded.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Reply {
    pub(super) serial: u32,
    /// Its transaction. A `commit` or `rollback` may have none.
    pub(super) txn: Option<TxnId>,
    pub(super) is_committed: bool,
    /// Whether the statement names one key, so that its result is a value instead of a list.
    pub(super) is_single: bool,
    /// The rows that it has read, written or deleted, like SQL's `RETURNING`.
    pub(super) rows: Vec<(Key, i64)>,
}

/// Why a statement fails.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(super) enum Error {
    ConcurrentUpdate,
    /// The same, for a row to be written that has been deleted.
    ConcurrentDelete,
    Dependencies,
    Deadlock,
    DuplicateKey(Key),
    OutOfRange,
    /// The transaction was aborted earlier.
    Aborted,
    Disconnected,
    TooOld,
    /// The level of the transaction can no longer be set.
    LateLevel,
    TableExists,
    /// A column cannot store a value of the statement's row with this number.
    Unfit {
        column_type: ColumnType,
        is_key: bool,
        row: u32,
    },
    /// `MySQL` computes with an unsigned column in unsigned arithmetic.
    BelowZero,
    /// `PostgreSQL` cannot lock the rows of an aggregate.
    LockedAggregate(Mode),
}

impl Error {
    /// Returns the word keys of its name and of its cause.
    pub(super) fn words(self) -> [&'static str; 2] {
        match self {
            Self::ConcurrentUpdate | Self::ConcurrentDelete => {
                ["isolation.error.concurrent_update", "isolation.cause.concurrent_update"]
            }
            Self::Dependencies => ["isolation.error.dependencies", "isolation.cause.dependencies"],
            Self::Deadlock => ["isolation.error.deadlock", "isolation.cause.deadlock"],
            Self::DuplicateKey(_) => ["isolation.error.duplicate_key", "isolation.cause.duplicate_key"],
            Self::OutOfRange => ["isolation.error.out_of_range", "isolation.cause.out_of_range"],
            Self::Aborted => ["isolation.error.aborted", "isolation.cause.aborted"],
            Self::Disconnected => ["isolation.error.disconnected", "isolation.cause.disconnected"],
            Self::TooOld => ["isolation.error.too_old", "isolation.cause.too_old"],
            Self::LateLevel => ["isolation.error.late_level", "isolation.cause.late_level"],
            Self::TableExists => ["isolation.error.table_exists", "isolation.cause.table_exists"],
            Self::Unfit { .. } | Self::BelowZero => ["isolation.error.out_of_range", "isolation.cause.unfit"],
            Self::LockedAggregate(_) => ["isolation.error.locked_aggregate", "isolation.cause.locked_aggregate"],
        }
    }
}

/// Formats rows as `x=1 y=2`, or as `∅`.
fn rows_text(rows: &[(Key, i64)]) -> String {
    let rows: Vec<String> = rows.iter().map(|(key, value)| format!("{key}={value}")).collect();
    if rows.is_empty() { "∅".to_owned() } else { rows.join(" ") }
}

/// Formats a statement's result, unless that follows from the statement.
pub(super) fn result_text(statement: &Statement, rows: &[(Key, i64)]) -> Option<String> {
    let Scan { action, filter, .. } = statement.scan()?;
    match (filter.single(), rows) {
        (Some(_), [_]) if matches!(action, Action::Update(_) | Action::Delete) => None,
        (Some(_), [(_, value)]) => Some(value.to_string()),
        _ => Some(rows_text(rows)),
    }
}

impl Operation for Op {
    type Reply = Reply;
    type Memory = u32;

    fn of_kind(kind: OpKind, key: u32, value: i64) -> Option<Self> {
        let key = Key::Text(kv::Key::numbered(key));
        let row = Keys::between(key, key);
        let scan = |action, keys| {
            Statement::Scan(Scan { action, filter: Filter::new(keys, None), output: Appended(None) }.into())
        };
        let statement = match kind {
            OpKind::Read => scan(Action::Read, row),
            OpKind::ReadList => scan(Action::Read, Keys::ALL),
            OpKind::Write => Statement::Insert(Insert { key, value, is_upsert: true }),
            OpKind::Append => scan(Action::Add(1), row),
            OpKind::CompareAndSet => return None,
        };
        Some(Self { statement, received: 0 })
    }

    fn remember(&self, reply: &Reply, received: &mut u32) {
        *received = reply.serial;
    }

    fn recall(&mut self, received: &u32) {
        self.received = *received;
    }
}

impl ClientOp for Op {
    const OBJECT: Object = Object::Transactions;
    const FORMS: &'static [&'static str] = &[
        "begin",
        "read x",
        "write x 1",
        "add x 1",
        "commit",
        "rollback",
        "begin serializable",
        "read x for update",
        "read a..m for share",
        "read all where value > 5",
        "insert y 2",
        "update x 2 where value = 1",
        "delete x",
    ];

    fn parse(text: &str) -> Option<Self> {
        Some(Self { statement: Statement::parse(text, KeyType::Text)?, received: 0 })
    }

    fn text(&self) -> String {
        self.statement.to_string()
    }

    fn label(&self) -> Text {
        Text::plain(self.text())
    }

    fn request_label(&self) -> Text {
        plain_label(&self.statement)
    }

    fn answered(&self, reply: &Reply) -> Text {
        let result = result_text(&self.statement, &reply.rows);
        result.map_or_else(|| self.label(), |result| Text::plain(format!("{} → {result}", self.statement)))
    }

    fn response_label(&self, reply: &Reply) -> Text {
        match self.statement.action() {
            None if self.statement == Statement::Commit && reply.is_committed => {
                Text::key("diagram.response.committed")
            }
            Some(Action::Delete) if !reply.rows.is_empty() => ok(),
            Some(_) => plain_list(reply.rows.iter().map(|(key, value)| key_value(key, Some(value)))),
            None => ok(),
        }
    }

    /// A statement is no call by itself: see [`ClientOp::transactions`].
    fn call(&self) -> (Value, Call) {
        (Value::Nil, Call::Transaction([].into()))
    }

    fn returned(reply: &Reply) -> Option<Value> {
        let mut values = reply.rows.iter().map(|(_, value)| Value::Number(*value));
        Some(if reply.is_single { values.next_back().unwrap_or_default() } else { Value::list(values) })
    }

    fn reply_text(reply: &Reply) -> String {
        rows_text(&reply.rows)
    }

    fn transactions(events: &[&OperationEvent]) -> Option<Vec<ObservedTransaction>> {
        Some(history::transactions(events))
    }
}
