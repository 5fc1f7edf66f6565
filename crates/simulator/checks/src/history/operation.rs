//! Client operations: their calls, their results, and the intervals in which they may have taken effect.

use crate::{Action, Value};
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

impl Call {
    /// Returns the value with which it replaces a register's state, if it does.
    pub(crate) fn new_value(&self) -> Option<&Value> {
        if let Self::Write(value) | Self::CompareAndSet(_, value) = self { Some(value) } else { None }
    }
}

/// The outcome of an operation as its client knows it. Failed operations are kept apart, in
/// [`History::aborted`](crate::History::aborted).
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum CallOutcome {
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
    pub outcome: CallOutcome,
    /// The position of its invocation in the sequence of all invocations and completions.
    pub invoked: u32,
    /// The position of its completion, or `u32::MAX` if the outcome is unknown.
    pub ended: u32,
    /// The invocation time, in the recording's unit. Positions decide the order of events; see
    /// [`History::make_ties_concurrent`](crate::History::make_ties_concurrent).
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
            CallOutcome::Ok(value) => Some(value),
            CallOutcome::Unknown => None,
        }
    }

    /// Returns whether the operation leaves every object unchanged.
    pub fn is_read_only(&self) -> bool {
        match &self.call {
            Call::Read | Call::Contains(_) => true,
            Call::CompareAndSet(..) => matches!(self.outcome, CallOutcome::Ok(Value::Bool(false))),
            Call::Dequeue => matches!(self.outcome, CallOutcome::Ok(Value::Nil)),
            Call::Transaction(actions) => actions.iter().all(|action| matches!(action, Action::Read(_))),
            Call::Write(_)
            | Call::Append(_)
            | Call::Add(_)
            | Call::Remove(_)
            | Call::Increment(_)
            | Call::Enqueue(_)
            | Call::Acquire
            | Call::Release => false,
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
        reads && self.outcome != CallOutcome::Unknown
    }

    /// Returns whether it is read-only and its outcome is unknown, so that it constrains nothing.
    pub(crate) fn is_unknown_read(&self) -> bool {
        self.is_read_only() && self.outcome == CallOutcome::Unknown
    }
}
