//! The statements on a table of keys and numbers.

use super::Level;
use super::appended::Appended;
use super::expression::Expression;
use super::filter::Filter;
use super::key::Key;
use super::schema::Schema;
use std::rc::Rc;

/// The mode of a row lock.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(super) enum Mode {
    Shared,
    Exclusive,
}

/// What a statement does with each selected row.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(super) enum Action {
    Read,
    Lock(Mode),
    Update(i64),
    Add(i64),
    Delete,
    /// Any other update.
    Compute(Expression),
}

impl Action {
    /// Returns the lock that it needs at every level.
    pub(super) fn mode(&self) -> Option<Mode> {
        match self {
            Self::Read => None,
            Self::Lock(mode) => Some(*mode),
            Self::Update(_) | Self::Add(_) | Self::Compute(_) | Self::Delete => Some(Mode::Exclusive),
        }
    }

    pub(super) fn is_read(&self) -> bool {
        matches!(self, Self::Read | Self::Lock(_))
    }

    pub(super) fn is_update(&self) -> bool {
        matches!(self, Self::Update(_) | Self::Add(_) | Self::Compute(_))
    }

    /// Returns whether it writes a value that does not depend on the old one.
    pub(super) fn overwrites(&self) -> bool {
        matches!(self, Self::Update(_)) || matches!(self, Self::Compute(new) if !new.uses(&Expression::Value))
    }
}

/// What a `SELECT` shows of its rows. It reads and locks them alike.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(super) enum Output {
    Rows,
    Keys,
    Values,
    Count,
    Sum,
}

/// A statement that looks for rows.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(super) struct Scan {
    pub(super) action: Action,
    pub(super) filter: Filter,
    pub(super) output: Appended<Option<Output>>,
}

/// A new row.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(super) struct Insert {
    pub(super) key: Key,
    pub(super) value: i64,
    /// Whether it updates an existing row instead of failing.
    pub(super) is_upsert: bool,
}

/// What an isolation level is set for.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(super) enum Scope {
    /// The current transaction in `PostgreSQL`, and the next one in `MySQL`.
    Transaction,
    /// The client's later transactions, except within a transaction of `PostgreSQL`.
    Session,
    /// `SET SESSION TRANSACTION`: the session in `MySQL`, but only the current transaction in `PostgreSQL`.
    SessionTransaction,
    /// `SET SESSION CHARACTERISTICS`: the client's later transactions, unless the current one aborts.
    Characteristics,
}

/// A statement. Digests include the position of its variant.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(super) enum Statement {
    Begin(Option<Level>),
    Commit,
    Rollback,
    Scan(Rc<Scan>),
    Insert(Insert),
    InsertSeveral(Rc<[Insert]>),
    SetLevel(Scope, Level),
    Create(Rc<Schema>),
    SetAutocommit(bool),
}

impl Statement {
    pub(super) fn ends_transaction(&self) -> bool {
        matches!(self, Self::Commit | Self::Rollback)
    }

    /// Returns whether it begins a transaction if its client has none.
    pub(super) fn needs_transaction(&self) -> bool {
        matches!(self, Self::Begin(_) | Self::Scan(_) | Self::Insert(_) | Self::InsertSeveral(_))
    }

    pub(super) fn scan(&self) -> Option<&Scan> {
        if let Self::Scan(scan) = self { Some(scan) } else { None }
    }

    pub(super) fn action(&self) -> Option<&Action> {
        self.scan().map(|scan| &scan.action)
    }

    /// Returns the rows that it inserts.
    pub(super) fn inserts(&self) -> &[Insert] {
        match self {
            Self::Insert(insert) => core::slice::from_ref(insert),
            Self::InsertSeveral(inserts) => inserts,
            Self::Begin(_)
            | Self::Commit
            | Self::Rollback
            | Self::Scan(_)
            | Self::SetLevel(..)
            | Self::Create(_)
            | Self::SetAutocommit(_) => &[],
        }
    }

    /// Returns whether it names at most one key, so that its result is a value instead of a list.
    pub(super) fn is_single(&self) -> bool {
        self.inserts().len() <= 1 && self.scan().is_none_or(|scan| scan.filter.single().is_some())
    }

    /// Returns whether it has a form that stands for SQL, and is best shown as that.
    pub(super) fn is_sql(&self) -> bool {
        match self {
            Self::Begin(_) | Self::Commit | Self::Rollback | Self::Insert(_) => false,
            Self::InsertSeveral(_) | Self::SetLevel(..) | Self::Create(_) | Self::SetAutocommit(_) => true,
            Self::Scan(scan) => {
                scan.output.0.is_some()
                    || matches!(scan.action, Action::Compute(_))
                    || scan.filter.condition.as_ref().is_some_and(|condition| condition.on_value().is_none())
            }
        }
    }
}
