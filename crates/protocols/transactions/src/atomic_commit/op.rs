//! The client operation: a transaction of several actions, which takes effect atomically.

use super::TxnOutcome;
use consistory_checks as checks;
use consistory_kernel::{OpKind, Operation};
use consistory_protocol_api::ClientOp;
use consistory_protocol_api::blocks::kv::Key;
use consistory_protocol_api::blocks::labels::{key_value, plain_list};
use consistory_scene::{Text, text};
use std::fmt;
use std::rc::Rc;

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(crate) enum Action {
    Read(Key),
    Write(Key, i64),
    /// Adds to a key's value. A key that was never written counts as 0.
    Add(Key, i64),
}

impl Action {
    pub(crate) fn key(self) -> Key {
        match self {
            Self::Read(key) | Self::Write(key, _) | Self::Add(key, _) => key,
        }
    }

    /// Returns whether the action modifies its key.
    pub(crate) fn changes(self) -> bool {
        matches!(self, Self::Write(..) | Self::Add(..))
    }

    /// Formats the action for display, without a read's result: `x ?`, `y ← 2`, `z − 10`.
    fn symbol(self) -> String {
        match self {
            Self::Read(key) => format!("{key} ?"),
            Self::Write(key, value) => format!("{key} ← {value}"),
            Self::Add(key, by) if by < 0 => format!("{key} − {}", by.unsigned_abs()),
            Self::Add(key, by) => format!("{key} + {by}"),
        }
    }

    /// Like [`Action::symbol`], in the notation of the main view.
    fn caption(self) -> Text {
        match self {
            Self::Read(key) => text!("diagram.operation.read", key = key.to_string()),
            Self::Write(key, value) => Text::plain(key_value(key, Some(value))),
            Self::Add(..) => Text::plain(self.symbol()),
        }
    }

    fn parse(text: &str) -> Option<Self> {
        let words: Vec<&str> = text.split_whitespace().collect();
        let number = |word: &str| word.parse::<i64>().ok();
        match words.as_slice() {
            ["read", key] => Some(Self::Read(Key::parse(key)?)),
            ["write", key, value] => Some(Self::Write(Key::parse(key)?, number(value)?)),
            ["add", key, by] => Some(Self::Add(Key::parse(key)?, number(by)?)),
            _ => None,
        }
    }

    fn checked(self) -> checks::Action {
        let name = |key: Key| checks::Value::text(&key.to_string());
        match self {
            Self::Read(key) => checks::Action::Read(name(key)),
            Self::Write(key, value) => checks::Action::Write(name(key), checks::Value::Number(value)),
            Self::Add(key, by) => checks::Action::Add(name(key), by),
        }
    }
}

impl fmt::Display for Action {
    /// Uses the scenario syntax: `read x`, `write y 2`, `add z -10`.
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Read(key) => write!(formatter, "read {key}"),
            Self::Write(key, value) => write!(formatter, "write {key} {value}"),
            Self::Add(key, by) => write!(formatter, "add {key} {by}"),
        }
    }
}

/// A transaction of 1 to [`Transaction::ACTIONS_MAX`] actions. Actions on the same key execute in order.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(crate) struct Transaction(Rc<[Action]>);

impl Operation for Transaction {
    type Reply = Reply;
    type Memory = ();

    /// Generates a transaction on key number `key` and its neighbour, which is at another participant if there are two.
    /// Depending on `kind`, it reads, writes both keys after reading the first, transfers, or adds and reads the sum.
    fn of_kind(kind: OpKind, key: u32, value: i64) -> Option<Self> {
        let one = Key::numbered(key);
        let other = Key::numbered(key ^ 1);
        let amount = value.rem_euclid(10) + 1;
        let actions = match kind {
            OpKind::Read => vec![Action::Read(one), Action::Read(other)],
            OpKind::ReadList => vec![Action::Read(other)],
            OpKind::Write => vec![Action::Read(one), Action::Write(one, value), Action::Write(other, value)],
            OpKind::CompareAndSet => vec![Action::Add(one, -amount), Action::Add(other, amount)],
            OpKind::Append => vec![Action::Read(other), Action::Add(one, amount), Action::Read(one)],
        };
        Some(Self(actions.into()))
    }
}

impl Transaction {
    pub(crate) const ACTIONS_MAX: usize = 8;

    /// Creates a transaction. Returns `None` if there are no actions or too many.
    pub(crate) fn new(actions: &[Action]) -> Option<Self> {
        (1..=Self::ACTIONS_MAX).contains(&actions.len()).then(|| Self(actions.into()))
    }

    pub(crate) fn actions(&self) -> &[Action] {
        &self.0
    }

    /// Formats the transaction for display. `reads` holds the results known so far, in order.
    fn symbols(&self, reads: &[Option<i64>]) -> String {
        let mut reads = reads.iter();
        let symbol = |action: &Action| match action {
            Action::Read(key) => match reads.next() {
                Some(Some(value)) => format!("{key} → {value}"),
                Some(None) => format!("{key} → ∅"),
                None => action.symbol(),
            },
            Action::Write(..) | Action::Add(..) => action.symbol(),
        };
        self.0.iter().map(symbol).collect::<Vec<_>>().join(", ")
    }
}

impl fmt::Display for Transaction {
    /// Uses the scenario syntax: `txn read x, write y 2`.
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        let actions: Vec<String> = self.0.iter().map(ToString::to_string).collect();
        write!(formatter, "txn {}", actions.join(", "))
    }
}

/// The reply to a client.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(crate) enum Reply {
    /// The transaction committed. Holds the results of its reads, in order.
    Committed(Vec<Option<i64>>),
    /// The transaction has not taken effect and never will.
    Aborted,
}

impl Reply {
    /// Returns the reply for an outcome. `reads` is dropped on abort.
    pub(crate) fn from_outcome(outcome: TxnOutcome, reads: Vec<Option<i64>>) -> Self {
        match outcome {
            TxnOutcome::Commit => Self::Committed(reads),
            TxnOutcome::Abort => Self::Aborted,
        }
    }
}

impl ClientOp for Transaction {
    const OBJECT: checks::Object = checks::Object::Transactions;
    const FORMS: &'static [&'static str] = &["txn read x, write y 2, add z -10"];

    fn parse(text: &str) -> Option<Self> {
        let actions = text.trim().strip_prefix("txn").filter(|rest| rest.starts_with(char::is_whitespace))?;
        let actions: Vec<Action> = actions.split(',').map(Action::parse).collect::<Option<_>>()?;
        Self::new(&actions)
    }

    fn text(&self) -> String {
        self.to_string()
    }

    fn label(&self) -> Text {
        Text::plain(self.symbols(&[]))
    }

    fn caption(&self) -> Text {
        self.0.iter().map(|action| action.caption()).reduce(both).unwrap_or_else(|| self.label())
    }

    fn request_label(&self) -> Text {
        /// The number of characters that the label has for the actions.
        const LENGTH_MAX: usize = 22;
        actions_label(&self.0, LENGTH_MAX)
    }

    fn answered(&self, reply: &Reply) -> Text {
        match reply {
            Reply::Committed(reads) => Text::plain(self.symbols(reads)),
            Reply::Aborted => text!("transaction.aborted", operation = self.symbols(&[])),
        }
    }

    fn response_label(&self, reply: &Reply) -> Text {
        let Reply::Committed(reads) = reply else { return Text::key("diagram.response.aborted") };
        if reads.is_empty() {
            return Text::key("diagram.response.committed");
        }
        let keys = self.0.iter().filter_map(|action| if let Action::Read(key) = action { Some(key) } else { None });
        plain_list(keys.zip(reads).map(|(key, value)| key_value(key, *value)))
    }

    fn call(&self) -> (checks::Value, checks::Call) {
        let actions = self.0.iter().copied().map(Action::checked).collect();
        (checks::Value::Nil, checks::Call::Transaction(actions))
    }

    fn returned(reply: &Reply) -> Option<checks::Value> {
        match reply {
            Reply::Committed(reads) => {
                let value = |read: &Option<i64>| read.map_or(checks::Value::Nil, checks::Value::Number);
                Some(checks::Value::list(reads.iter().map(value)))
            }
            Reply::Aborted => None,
        }
    }

    fn reply_text(reply: &Reply) -> String {
        match reply {
            Reply::Committed(reads) => format!("✓ {}", values_text(reads)).trim_end().to_owned(),
            Reply::Aborted => "✗".to_owned(),
        }
    }
}

/// Formats read results as a comma-separated list.
pub(crate) fn values_text(reads: &[Option<i64>]) -> String {
    let text = |read: &Option<i64>| read.map_or("∅".to_owned(), |value| value.to_string());
    reads.iter().map(text).collect::<Vec<_>>().join(", ")
}

/// Lists the first action and as many more as fit into `length` characters. An ellipsis stands for the rest.
pub(crate) fn actions_label(actions: &[Action], length: usize) -> Text {
    let mut used = 0;
    let mut captions = Vec::new();
    for action in actions {
        used += action.symbol().chars().count();
        if matches!(action, Action::Read(_)) {
            // The caption `read x` is three characters longer than the symbol `x ?`.
            used += 3;
        }
        if used > length && !captions.is_empty() {
            captions.push(Text::plain("…"));
            break;
        }
        captions.push(action.caption());
        used += ", ".len();
    }
    captions.into_iter().reduce(both).unwrap_or_else(|| Text::plain("∅"))
}

/// Joins two captions into a list.
fn both(first: Text, rest: Text) -> Text {
    text!("diagram.operation.both", first, rest)
}
