//! The sequential specification of each object type.

use super::transaction;
use crate::{Call, Value};
use std::collections::BTreeSet;
use std::rc::Rc;

/// A type of shared object.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Object {
    /// Holds one value: read, write.
    Register,
    /// A register with compare-and-set.
    CasRegister,
    /// A register per key: read, write, compare-and-set, append.
    KeyValue,
    /// A list per key: read, append.
    ListAppend,
    /// A set: add, remove, contains, read.
    Set,
    /// A counter: increment, read.
    Counter,
    /// A FIFO queue: enqueue, dequeue.
    Queue,
    /// A lock: acquire, release. Any process may release it.
    Lock,
    /// All keys as one object, accessed by transactions.
    Transactions,
}

impl Object {
    /// Every object type.
    pub const ALL: [Self; 9] = [
        Self::Register,
        Self::CasRegister,
        Self::KeyValue,
        Self::ListAppend,
        Self::Set,
        Self::Counter,
        Self::Queue,
        Self::Lock,
        Self::Transactions,
    ];

    /// Returns the id used on the command line.
    pub fn id(self) -> &'static str {
        match self {
            Self::Register => "register",
            Self::CasRegister => "cas-register",
            Self::KeyValue => "kv",
            Self::ListAppend => "list-append",
            Self::Set => "set",
            Self::Counter => "counter",
            Self::Queue => "queue",
            Self::Lock => "lock",
            Self::Transactions => "transactions",
        }
    }

    /// Returns the default initial state. For transactions, a state is a list of key–value pairs.
    pub fn initial(self) -> Value {
        match self {
            Self::Register | Self::CasRegister | Self::KeyValue => Value::Nil,
            Self::ListAppend | Self::Queue | Self::Transactions => Value::list([]),
            Self::Set => Value::set([]),
            Self::Counter => Value::Number(0),
            Self::Lock => Value::Bool(false),
        }
    }

    /// Returns whether this object type supports `call`.
    pub fn supports(self, call: &Call) -> bool {
        match call {
            Call::Read => !matches!(self, Self::Queue | Self::Lock | Self::Transactions),
            Call::Write(_) => matches!(self, Self::Register | Self::CasRegister | Self::KeyValue),
            Call::CompareAndSet(..) => matches!(self, Self::CasRegister | Self::KeyValue),
            Call::Append(_) => matches!(self, Self::KeyValue | Self::ListAppend),
            Call::Add(_) | Call::Remove(_) | Call::Contains(_) => self == Self::Set,
            Call::Increment(_) => self == Self::Counter,
            Call::Enqueue(_) | Call::Dequeue => self == Self::Queue,
            Call::Acquire | Call::Release => self == Self::Lock,
            Call::Transaction(_) => self == Self::Transactions,
        }
    }

    /// Returns the state after `call`, or `None` if `returned` contradicts `state`. Pass `None` if the result is
    /// unknown.
    pub fn apply(self, state: &Value, call: &Call, returned: Option<&Value>) -> Option<Value> {
        let unless = |contradicts: bool, next: Value| (!contradicts).then_some(next);
        match call {
            Call::Read => unless(returned.is_some_and(|seen| !self.matches_state(seen, state)), state.clone()),
            Call::Write(value) => Some(value.clone()),
            Call::CompareAndSet(expected, new) => {
                let holds = state == expected;
                let contradicts = matches!(returned, Some(Value::Bool(result)) if *result != holds);
                unless(contradicts, if holds { new.clone() } else { state.clone() })
            }
            Call::Append(value) => appended(state, value).or_else(|| returned.is_none().then(|| state.clone())),
            Call::Add(value) => Some(with_members(state, |set| set.insert(value.clone()))),
            Call::Remove(value) => Some(with_members(state, |set| set.remove(value))),
            Call::Contains(value) => {
                let has = state.members().any(|member| member == value);
                unless(matches!(returned, Some(Value::Bool(result)) if *result != has), state.clone())
            }
            Call::Increment(by) => match state {
                Value::Number(sum) => Some(Value::Number(sum.wrapping_add(*by))),
                Value::Nil | Value::Bool(_) | Value::Text(_) | Value::List(_) | Value::Set(_) => None,
            },
            Call::Enqueue(value) => appended(state, value),
            Call::Dequeue => {
                let head = state.members().next().cloned().unwrap_or_default();
                unless(returned.is_some_and(|seen| *seen != head), Value::list(state.members().skip(1).cloned()))
            }
            Call::Acquire => unless(returned.is_some() && *state == Value::Bool(true), Value::Bool(true)),
            Call::Release => unless(returned.is_some() && *state == Value::Bool(false), Value::Bool(false)),
            Call::Transaction(actions) => transaction::execute(state, actions, returned),
        }
    }

    /// Returns the state of a replica after it applies another process's operation. Only the effect counts; the result
    /// was determined at the origin.
    pub fn apply_remote(self, state: &Value, call: &Call, returned: Option<&Value>) -> Value {
        let after = match (call, returned) {
            // A compare-and-set with an unknown outcome has an effect only if it succeeded.
            (Call::CompareAndSet(_, new), None | Some(Value::Bool(true))) => return new.clone(),
            (Call::Dequeue, Some(taken)) => {
                let position = state.members().position(|member| member == taken);
                let rest = state.members().enumerate().filter(|(index, _)| Some(*index) != position);
                return Value::list(rest.map(|(_, member)| member.clone()));
            }
            (_, _) => self.apply(state, call, None),
        };
        after.unwrap_or_else(|| state.clone())
    }

    /// Returns whether grow-only operations can turn `state` into `seen`; see [`Self::is_grow_only`].
    pub(crate) fn can_grow_to(self, state: &Value, seen: &Value) -> bool {
        match (state, seen) {
            (Value::Number(state), Value::Number(seen)) if self == Self::Counter => state <= seen,
            (Value::Text(state), Value::Text(seen)) => seen.starts_with(&**state),
            (Value::Set(_), _) => state.members().all(|member| seen.members().any(|other| other == member)),
            (Value::List(_), Value::List(_)) => {
                let mut seen = seen.members();
                state.members().all(|member| seen.next() == Some(member))
            }
            // An empty state can grow into anything.
            (_, _) => state.members().next().is_none(),
        }
    }

    /// Returns whether `call` never removes anything from the state.
    pub(crate) fn is_grow_only(call: &Call) -> bool {
        match call {
            Call::Read | Call::Append(_) | Call::Add(_) | Call::Contains(_) => true,
            Call::Increment(by) => *by >= 0,
            Call::Write(_)
            | Call::CompareAndSet(..)
            | Call::Remove(_)
            | Call::Enqueue(_)
            | Call::Dequeue
            | Call::Acquire
            | Call::Release
            | Call::Transaction(_) => false,
        }
    }

    /// Returns whether the read result `seen` matches `state`. An empty list may be read as nil.
    fn matches_state(self, seen: &Value, state: &Value) -> bool {
        if seen == state {
            return true;
        }
        if !matches!((self, seen), (Self::ListAppend | Self::Set, Value::Nil | Value::List(_) | Value::Set(_))) {
            return false;
        }
        let (seen, state): (Vec<_>, Vec<_>) = (seen.members().collect(), state.members().collect());
        if self == Self::ListAppend {
            return seen == state;
        }
        let distinct: BTreeSet<_> = seen.iter().collect();
        distinct.len() == seen.len() && distinct == state.iter().collect()
    }
}

/// Appends `value` to a list or string. Returns `None` if `state` is neither.
fn appended(state: &Value, value: &Value) -> Option<Value> {
    match (state, value) {
        (Value::Text(text), Value::Text(more)) => Some(Value::text(&format!("{text}{more}"))),
        (Value::Nil | Value::List(_), _) => Some(Value::list(state.members().chain([value]).cloned())),
        (Value::Bool(_) | Value::Number(_) | Value::Text(_) | Value::Set(_), _) => None,
    }
}

fn with_members(state: &Value, change: impl FnOnce(&mut BTreeSet<Value>) -> bool) -> Value {
    let mut set: BTreeSet<Value> = state.members().cloned().collect();
    change(&mut set);
    Value::Set(Rc::new(set))
}
