//! Client histories: operations, their results, and the intervals in which they may have taken effect.

use crate::{Action, Value};
use std::collections::BTreeMap;
use std::fmt;
use std::rc::Rc;

/// A client's request to an object.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Call {
    /// Reads the whole value.
    Read,
    /// Sets the value.
    Write(Value),
    /// Sets the value to the second if it is the first.
    CompareAndSet(Value, Value),
    /// Appends an element to a list, or a string to a string.
    Append(Value),
    /// Adds a member to a set.
    Add(Value),
    /// Removes a member from a set.
    Remove(Value),
    /// Tests whether a set contains a member.
    Contains(Value),
    /// Adds to a counter; a negative number subtracts.
    Increment(i64),
    /// Adds a value to the tail of a queue.
    Enqueue(Value),
    /// Removes and returns the value at the head of a queue.
    Dequeue,
    /// Acquires a lock.
    Acquire,
    /// Releases a lock.
    Release,
    /// Executes these actions in order, atomically.
    Transaction(Rc<[Action]>),
}

/// The outcome of an operation as its client knows it. Failed operations are kept apart, in [`History::aborted`].
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Outcome {
    /// It took effect between invocation and completion, and returned this value: the result of a read or dequeue,
    /// whether a compare-and-set succeeded, whether a set contains a member, the list of a transaction's read results
    /// in order, or otherwise nil.
    Ok(Value),
    /// It may take effect at any time after its invocation, or never.
    Unknown,
}

/// One operation of a client.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Operation {
    /// The client process. A process has at most one pending operation.
    pub process: u64,
    /// The key of the object. Nil if there is only one object, as with transactions.
    pub key: Value,
    /// The request.
    pub call: Call,
    /// The result.
    pub outcome: Outcome,
    /// The position of its invocation in the sequence of all invocations and completions.
    pub invoked: u32,
    /// The position of its completion, or `u32::MAX` if the outcome is unknown.
    pub ended: u32,
    /// The invocation time, in the recording's unit. Used only for display.
    pub invoked_at: u64,
    /// The completion time, if known.
    pub ended_at: Option<u64>,
    /// Whether this is a final read: the system was quiescent, so a later read by this process would return the same.
    pub is_final: bool,
}

impl Operation {
    /// Returns the result, or `None` if the outcome is unknown.
    pub fn returned(&self) -> Option<&Value> {
        match &self.outcome {
            Outcome::Ok(value) => Some(value),
            Outcome::Unknown => None,
        }
    }

    /// Returns whether the operation leaves every object unchanged.
    pub fn is_read_only(&self) -> bool {
        match (&self.call, &self.outcome) {
            (Call::Read | Call::Contains(_), _)
            | (Call::CompareAndSet(..), Outcome::Ok(Value::Bool(false)))
            | (Call::Dequeue, Outcome::Ok(Value::Nil)) => true,
            (Call::Transaction(actions), _) => actions.iter().all(|action| matches!(action, Action::Read(_))),
            (
                Call::Write(_)
                | Call::CompareAndSet(..)
                | Call::Append(_)
                | Call::Add(_)
                | Call::Remove(_)
                | Call::Increment(_)
                | Call::Enqueue(_)
                | Call::Dequeue
                | Call::Acquire
                | Call::Release,
                _,
            ) => false,
        }
    }

    /// Returns whether its result reveals something about the state it ran in. It may have written as well.
    pub fn has_read(&self) -> bool {
        let reads = match &self.call {
            Call::Read
            | Call::Contains(_)
            | Call::CompareAndSet(..)
            | Call::Dequeue
            | Call::Acquire
            | Call::Release
            | Call::Transaction(_) => true,
            Call::Write(_)
            | Call::Append(_)
            | Call::Add(_)
            | Call::Remove(_)
            | Call::Increment(_)
            | Call::Enqueue(_) => false,
        };
        reads && self.outcome != Outcome::Unknown
    }

    /// Returns whether it is read-only and its outcome is unknown, so that it constrains nothing.
    pub fn is_unknown_read(&self) -> bool {
        self.is_read_only() && self.outcome == Outcome::Unknown
    }
}

/// A client history, in invocation order.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct History {
    operations: Vec<Operation>,
    aborted: Vec<Operation>,
}

impl History {
    /// Returns the operations that took effect or may have.
    pub fn operations(&self) -> &[Operation] {
        &self.operations
    }

    /// Returns the operations that failed, in invocation order. Models do not order them, but reading a value written
    /// by an aborted transaction is an anomaly.
    pub fn aborted(&self) -> &[Operation] {
        &self.aborted
    }

    /// Returns a history of only the operations at `indices`, which must be sorted.
    pub(crate) fn only(&self, indices: &[usize]) -> Self {
        Self { operations: indices.iter().map(|index| self.operations[*index].clone()).collect(), aborted: Vec::new() }
    }
}

/// An event could not be added to a history.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum RecordError {
    /// The process invoked an operation while its previous one was pending.
    StillWaiting {
        /// The process.
        process: u64,
    },
    /// The process has no pending operation to complete.
    NothingInvoked {
        /// The process.
        process: u64,
    },
    /// The history has more events than a `u32` position can count.
    TooLong,
}

impl fmt::Display for RecordError {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::StillWaiting { process } => {
                write!(
                    formatter,
                    "process {process} invokes an operation while its last one has not ended; a process does one thing at a time"
                )
            }
            Self::NothingInvoked { process } => {
                write!(formatter, "an operation of process {process} ends that was never invoked")
            }
            Self::TooLong => write!(formatter, "the history is too long"),
        }
    }
}

/// Builds a history from invocations and completions, given in real-time order.
#[derive(Clone, Debug, Default)]
pub struct Recorder {
    operations: Vec<Option<Operation>>,
    aborted: Vec<Operation>,
    open: BTreeMap<u64, usize>,
    position: u32,
}

impl Recorder {
    /// Records that `process` invoked `call` on `key` at time `at`.
    pub fn invoke(&mut self, process: u64, key: Value, call: Call, at: u64) -> Result<(), RecordError> {
        if self.open.contains_key(&process) {
            return Err(RecordError::StillWaiting { process });
        }
        let invoked = self.next()?;
        self.open.insert(process, self.operations.len());
        let outcome = Outcome::Unknown;
        let (ended, ended_at, is_final) = (u32::MAX, None, false);
        let operation = Operation { process, key, call, outcome, invoked, ended, invoked_at: at, ended_at, is_final };
        self.operations.push(Some(operation));
        Ok(())
    }

    /// Records that the pending operation of `process` took effect and returned `returned`.
    pub fn succeed(&mut self, process: u64, returned: Value, at: u64) -> Result<(), RecordError> {
        let ended = self.next()?;
        let index = self.end(process)?;
        if let Some(operation) = &mut self.operations[index] {
            operation.outcome = Outcome::Ok(returned);
            operation.ended = ended;
            operation.ended_at = Some(at);
        }
        Ok(())
    }

    /// Marks the pending operation of `process` as a final read; see [`Operation::is_final`]. Call it before completing
    /// the operation.
    pub fn mark_final(&mut self, process: u64) -> Result<(), RecordError> {
        let index = *self.open.get(&process).ok_or(RecordError::NothingInvoked { process })?;
        if let Some(operation) = &mut self.operations[index] {
            operation.is_final = true;
        }
        Ok(())
    }

    /// Records that the pending operation of `process` did not take effect: a write was rejected or a transaction
    /// aborted.
    pub fn fail(&mut self, process: u64, at: u64) -> Result<(), RecordError> {
        let ended = self.next()?;
        let index = self.end(process)?;
        let failed = self.operations[index].take();
        self.aborted.extend(failed.map(|operation| Operation { ended, ended_at: Some(at), ..operation }));
        Ok(())
    }

    /// Records that `process` gave up on its pending operation without learning the outcome.
    pub fn mark_unknown(&mut self, process: u64, at: u64) -> Result<(), RecordError> {
        self.next()?;
        let index = self.end(process)?;
        if let Some(operation) = &mut self.operations[index] {
            operation.ended_at = Some(at);
        }
        Ok(())
    }

    /// Returns the pending operation of `process`.
    pub fn pending(&self, process: u64) -> Option<&Operation> {
        self.operations.get(*self.open.get(&process)?)?.as_ref()
    }

    /// Returns the history so far. Pending operations have an unknown outcome.
    pub fn history(&self) -> History {
        let mut aborted = self.aborted.clone();
        aborted.sort_by_key(|operation| operation.invoked);
        History { operations: self.operations.iter().flatten().cloned().collect(), aborted }
    }

    fn next(&mut self) -> Result<u32, RecordError> {
        let position = self.position;
        self.position = position.checked_add(1).filter(|next| *next < u32::MAX).ok_or(RecordError::TooLong)?;
        Ok(position)
    }

    fn end(&mut self, process: u64) -> Result<usize, RecordError> {
        self.open.remove(&process).ok_or(RecordError::NothingInvoked { process })
    }
}
