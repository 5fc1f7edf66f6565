//! Transactions: reads and writes of several keys that take effect atomically.
//!
//! All keys form one object, whose state is a list of key–value pairs sorted by key. Keys that hold nil or an empty
//! list are omitted, so that equal states are equal values.

use crate::Value;
use std::collections::BTreeMap;

/// A transaction's operation on one key.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Action {
    /// Reads a key. The read sees the transaction's own earlier writes.
    Read(Value),
    /// Sets a key (the first field) to a value (the second).
    Write(Value, Value),
    /// Adds to the number in a key; a negative number subtracts. An unwritten key counts as 0, and the sum wraps at 64
    /// bits like a counter.
    Add(Value, i64),
    /// Appends a value (the second field) to the list in a key (the first). An unwritten key is an empty list.
    Append(Value, Value),
}

impl Action {
    /// Returns the key that the action accesses.
    pub fn key(&self) -> &Value {
        match self {
            Self::Read(key) | Self::Write(key, _) | Self::Add(key, _) | Self::Append(key, _) => key,
        }
    }
}

/// Returns the state after a transaction whose reads returned the list `returned`, if known. Returns `None` if a read
/// contradicts the state, or an addition or append meets a value of the wrong type.
pub(crate) fn execute(state: &Value, actions: &[Action], returned: Option<&Value>) -> Option<Value> {
    let mut changed: BTreeMap<&Value, Value> = BTreeMap::new();
    let mut returned = returned.map(Value::members);
    for action in actions {
        let key = action.key();
        let value = changed.get(key).or_else(|| value_of(state, key));
        match action {
            Action::Read(_) => {
                if let Some(returned) = &mut returned
                    && !is_value(value, returned.next()?)
                {
                    return None;
                }
            }
            Action::Write(_, new) => {
                changed.insert(key, new.clone());
            }
            Action::Add(_, by) => {
                let sum = sum(value, *by)?;
                changed.insert(key, sum);
            }
            Action::Append(_, new) => {
                let list = appended(value, std::slice::from_ref(new))?;
                changed.insert(key, list);
            }
        }
    }
    let is_all = returned.is_none_or(|mut rest| rest.next().is_none());
    is_all.then(|| with(state, changed))
}

/// Returns whether `key` holds `value` in `state`. An absent key holds nil.
pub(crate) fn holds(state: &Value, key: &Value, value: &Value) -> bool {
    is_value(value_of(state, key), value)
}

/// Adds `by` to a key's value. Returns `None` if the value is not a number.
pub(crate) fn sum(current: Option<&Value>, by: i64) -> Option<Value> {
    match current {
        None | Some(Value::Nil) => Some(Value::Number(by)),
        Some(Value::Number(number)) => Some(Value::Number(number.wrapping_add(by))),
        Some(Value::Bool(_) | Value::Text(_) | Value::List(_) | Value::Set(_)) => None,
    }
}

/// Appends `more` to a key's value. Returns `None` if the value is not a list.
pub(crate) fn appended(current: Option<&Value>, more: &[Value]) -> Option<Value> {
    match current {
        None | Some(Value::Nil) => Some(Value::list(more.iter().cloned())),
        Some(Value::List(list)) => Some(Value::list(list.iter().chain(more).cloned())),
        Some(Value::Bool(_) | Value::Number(_) | Value::Text(_) | Value::Set(_)) => None,
    }
}

/// Returns whether `value` is nil or an empty list.
pub(crate) fn is_empty_value(value: &Value) -> bool {
    match value {
        Value::Nil => true,
        Value::List(list) => list.is_empty(),
        Value::Bool(_) | Value::Number(_) | Value::Text(_) | Value::Set(_) => false,
    }
}

/// Returns whether a read of a key that holds `current` returns `value`.
pub(crate) fn is_value(current: Option<&Value>, value: &Value) -> bool {
    current
        .map_or(is_empty_value(value), |current| current == value || is_empty_value(current) && is_empty_value(value))
}

/// Returns the value of `key` in `state`.
fn value_of<'s>(state: &'s Value, key: &Value) -> Option<&'s Value> {
    let Value::List(pairs) = state else { return None };
    pairs.iter().filter_map(Value::as_pair).find(|(current, _)| *current == key).map(|(_, value)| value)
}

/// Returns `state` with the `changed` keys updated. The other pairs are shared, not copied.
fn with(state: &Value, changed: BTreeMap<&Value, Value>) -> Value {
    if changed.is_empty() {
        return state.clone();
    }
    let pairs = state.members().filter_map(|member| Some((member.as_pair()?.0, member.clone())));
    let mut pairs: BTreeMap<&Value, Value> = pairs.collect();
    for (key, value) in changed {
        if is_empty_value(&value) {
            pairs.remove(key);
        } else {
            pairs.insert(key, Value::list([key.clone(), value]));
        }
    }
    Value::list(pairs.into_values())
}
