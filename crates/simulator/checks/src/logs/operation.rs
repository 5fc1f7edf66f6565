//! [`Operation`]: what a client does with Kafka-style logs. A send appends a message to a log, and a poll reads
//! messages from logs.

use crate::Value;
use std::collections::BTreeMap;

/// A message at its place in a log.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Record {
    /// The name of the log.
    pub key: Value,
    /// The position in the log. Offsets need not be consecutive.
    pub offset: i64,
    /// The message.
    pub message: Value,
}

impl Record {
    /// Creates a record.
    pub fn new(key: Value, offset: i64, message: Value) -> Self {
        Self { key, offset, message }
    }
}

/// A send or a poll. The fields are the arguments of [`Access::send`] and [`Access::poll`].
#[derive(Clone, Debug, PartialEq, Eq)]
#[expect(missing_docs, reason = "the constructors describe the variants")]
pub enum Access {
    Send { key: Value, message: Value, offset: Option<i64> },
    Poll { start: BTreeMap<Value, i64>, records: Vec<Record> },
}

impl Access {
    /// A send, with the offset that was acknowledged, if any.
    pub fn send(key: Value, message: Value, offset: Option<i64>) -> Self {
        Self::Send { key, message, offset }
    }

    /// A poll that has returned `records`. For each key in `start`, the poll must continue at the given offset. For any
    /// other key, it may begin at any offset.
    pub fn poll(start: BTreeMap<Value, i64>, records: Vec<Record>) -> Self {
        Self::Poll { start, records }
    }
}

/// One or more sends and polls by a client, and their common outcome.
///
/// An operation is invoked at one instant and ends at another. An instant is a number that only orders the events of
/// the history.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Operation {
    pub(super) producer: u64,
    pub(super) invoked: u64,
    pub(super) accesses: Vec<Access>,
    pub(super) end: End,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum End {
    Unknown,
    Succeeded(u64),
    Failed(u64),
}

impl Operation {
    /// Creates an operation with an unknown outcome. The sends of one producer must get increasing offsets.
    pub fn new(producer: u64, invoked: u64, accesses: Vec<Access>) -> Self {
        Self { producer, invoked, accesses, end: End::Unknown }
    }

    /// Records that the operation has succeeded at an instant.
    #[must_use]
    pub fn succeeded(self, instant: u64) -> Self {
        Self { end: End::Succeeded(instant), ..self }
    }

    /// Records that the operation has failed at an instant, and so has no effect.
    #[must_use]
    pub fn failed(self, instant: u64) -> Self {
        Self { end: End::Failed(instant), ..self }
    }

    pub(super) fn ended(&self) -> Option<u64> {
        match self.end {
            End::Unknown => None,
            End::Succeeded(instant) | End::Failed(instant) => Some(instant),
        }
    }
}
