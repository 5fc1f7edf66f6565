//! A transaction's footprint on each key that it accesses: the value before and the value after.

use crate::task::{Item, Role};
use crate::transaction::{appended, is_nothing, sum};
use crate::{Action, Call, Value};
use std::collections::BTreeMap;

/// What a transaction read from and wrote to one key.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Footprint<'h> {
    pub(crate) key: &'h Value,
    /// The value that the key held when the transaction took effect, if its reads reveal it.
    pub(crate) found: Option<Value>,
    /// Whether it adds or appends to a previous value that its reads do not reveal. That value must be a number, a list
    /// or nil.
    pub(crate) depends: bool,
    pub(crate) left: Left,
}

/// A transaction's effect on a key.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum Left {
    /// It only reads the key.
    Unchanged,
    /// It writes this value, whatever the previous one was.
    Value(Value),
    /// The new value depends on the previous one.
    Anything,
}

impl Footprint<'_> {
    pub(crate) fn writes(&self) -> bool {
        self.left != Left::Unchanged
    }

    /// Returns whether the key may hold `value` as a result of this transaction.
    pub(crate) fn may_leave(&self, value: &Value) -> bool {
        match &self.left {
            Left::Unchanged => false,
            Left::Value(left) => left == value,
            Left::Anything => true,
        }
    }
}

/// Returns the footprints of `item`, sorted by key, or `None` if it contradicts itself and is valid in no state. Read
/// results count only for an item with [`Role::Checked`].
pub(crate) fn footprints<'h>(item: &Item<'h>) -> Option<Vec<Footprint<'h>>> {
    let Call::Transaction(actions) = &item.operation.call else { return Some(Vec::new()) };
    let returned = item.operation.returned().filter(|_| item.role == Role::Judged);
    let mut returned = returned.map(Value::members);
    let mut tracks: BTreeMap<&'h Value, Track> = BTreeMap::new();
    for action in &**actions {
        let track = tracks.entry(action.key()).or_default();
        match action {
            Action::Read(_) => {
                if let Some(returned) = &mut returned {
                    track.read(returned.next()?)?;
                }
            }
            Action::Write(_, value) => track.write(value),
            Action::Add(_, by) => track.add(*by)?,
            Action::Append(_, value) => track.append(value)?,
        }
    }
    if returned.is_some_and(|mut rest| rest.next().is_some()) {
        return None;
    }
    Some(tracks.into_iter().map(|(key, track)| track.footprint(key)).collect())
}

/// Groups the writing footprints by key, each with the index of its item.
pub(crate) fn writers<'f, 'h>(all: &'f [Vec<Footprint<'h>>]) -> BTreeMap<&'h Value, Vec<(usize, &'f Footprint<'h>)>> {
    let mut writers: BTreeMap<&'h Value, Vec<(usize, &'f Footprint<'h>)>> = BTreeMap::new();
    for (place, of_item) in all.iter().enumerate() {
        for footprint in of_item.iter().filter(|footprint| footprint.writes()) {
            writers.entry(footprint.key).or_default().push((place, footprint));
        }
    }
    writers
}

/// Tracks one key through a transaction.
#[derive(Default)]
struct Track {
    found: Option<Value>,
    depends: bool,
    writes: bool,
    now: Now,
}

/// What is known about a key's value partway through a transaction.
#[derive(Default)]
enum Now {
    /// The value from before the transaction.
    #[default]
    Found,
    /// The value from before the transaction, plus this amount.
    Added(i64),
    /// The list from before the transaction, followed by these elements.
    Appended(Vec<Value>),
    /// Exactly this value.
    Known(Value),
}

impl Track {
    /// Records a read of `seen`. Returns `None` if that is impossible.
    fn read(&mut self, seen: &Value) -> Option<()> {
        let seen = &normal(seen);
        match &self.now {
            Now::Found => self.found = Some(seen.clone()),
            Now::Added(sum) => {
                let Value::Number(number) = seen else { return None };
                let before = number.wrapping_sub(*sum);
                // A difference of 0 is ambiguous: the key held either 0 or nil.
                if before != 0 {
                    self.found = Some(Value::Number(before));
                    self.depends = false;
                }
            }
            Now::Appended(own) => {
                let Value::List(list) = seen else { return None };
                let before = list.strip_suffix(own.as_slice())?;
                self.found = Some(normal(&Value::list(before.iter().cloned())));
                self.depends = false;
            }
            Now::Known(value) if value != seen => return None,
            Now::Known(_) => {}
        }
        self.now = Now::Known(seen.clone());
        Some(())
    }

    fn write(&mut self, value: &Value) {
        self.writes = true;
        self.now = Now::Known(normal(value));
    }

    /// Records an addition. Returns `None` if the value is known not to be a number.
    fn add(&mut self, by: i64) -> Option<()> {
        self.writes = true;
        self.now = match &self.now {
            Now::Found => {
                self.depends = true;
                Now::Added(by)
            }
            Now::Added(before) => Now::Added(before.wrapping_add(by)),
            Now::Appended(_) => return None,
            Now::Known(value) => Now::Known(sum(Some(value), by)?),
        };
        Some(())
    }

    /// Records an append. Returns `None` if the value is known not to be a list.
    fn append(&mut self, value: &Value) -> Option<()> {
        self.writes = true;
        match &mut self.now {
            Now::Found => {
                self.depends = true;
                self.now = Now::Appended(vec![value.clone()]);
            }
            Now::Added(_) => return None,
            Now::Appended(own) => own.push(value.clone()),
            Now::Known(held) => *held = appended(Some(held), std::slice::from_ref(value))?,
        }
        Some(())
    }

    fn footprint(self, key: &Value) -> Footprint<'_> {
        let left = match self.now {
            Now::Known(value) if self.writes => Left::Value(value),
            Now::Added(_) | Now::Appended(_) => Left::Anything,
            Now::Found | Now::Known(_) => Left::Unchanged,
        };
        Footprint { key, found: self.found, depends: self.depends, left }
    }
}

/// Normalises a value the way states do: an empty list becomes nil.
fn normal(value: &Value) -> Value {
    if is_nothing(value) { Value::Nil } else { value.clone() }
}
