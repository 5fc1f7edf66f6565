//! The replicated state machine that clients talk to: a key-value store with client sessions.
//!
//! Sessions make a retried command apply once: each client's last serial number is kept with its reply
//! (Raft dissertation §6.3, after Lampson's and Liskov's session tables).

use crate::blocks::labels::{key_value, ok, plain_label};
use crate::internal::kv_labels;
use crate::spec::ClientOp;
use consistory_checks as checks;
use consistory_checks::{Call, Object};
use consistory_kernel::{Fact, Map, Meter, OpKind, Operation, ProcessId};
use consistory_scene::{Arg, Text, text};
use std::fmt;
use std::rc::Rc;

/// A key: 1 to 8 letters, digits or underscores.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Key(pub [u8; 8]);

impl Key {
    /// Parses a key. Returns `None` unless `name` is 1 to 8 ASCII letters, digits or underscores.
    pub fn parse(name: &str) -> Option<Self> {
        let bytes = name.as_bytes();
        if !(1..=8).contains(&bytes.len()) || !bytes.iter().all(|byte| byte.is_ascii_alphanumeric() || *byte == b'_') {
            return None;
        }
        let mut padded = [0; 8];
        padded[..bytes.len()].copy_from_slice(bytes);
        Some(Self(padded))
    }

    /// Returns the key of a register for generated workloads: `x`, `y`, `z`, ….
    pub fn numbered(number: u32) -> Self {
        Self::one_of(*b"xyzuvw", number)
    }

    fn one_of(names: [u8; 6], number: u32) -> Self {
        let mut padded = [0; 8];
        padded[0] = names[usize::try_from(number).unwrap_or(0) % names.len()];
        Self(padded)
    }

    /// Returns the key as a fact for the journal.
    pub fn fact(self) -> Fact {
        Fact::Name(self.0)
    }
}

impl fmt::Display for Key {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        let bytes = self.0.iter().take_while(|byte| **byte != 0);
        bytes.copied().try_for_each(|byte| write!(formatter, "{}", char::from(byte)))
    }
}

impl fmt::Debug for Key {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        fmt::Display::fmt(self, formatter)
    }
}

/// An operation.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Op {
    /// Reads a key.
    Read(Key),
    /// Sets a key to a number.
    Write(Key, i64),
    /// Sets a key to the second number if it holds the first.
    CompareAndSet(Key, i64, i64),
    /// Appends a number to the list at a key.
    Append(Key, i64),
}

/// The value of a key.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Value {
    /// A number.
    Number(i64),
    /// A list of numbers.
    List(Rc<Vec<i64>>),
}

impl fmt::Display for Value {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Number(number) => write!(formatter, "{number}"),
            Self::List(list) => write!(formatter, "{list:?}"),
        }
    }
}

/// The result of an operation.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Reply {
    /// The value, if the key holds one.
    Read(Option<Value>),
    /// The write was applied.
    Written,
    /// Whether the comparison succeeded and the key was set.
    Swapped(bool),
    /// The number was appended.
    Appended,
    /// The key holds a list where a number is needed, or a number where a list is; nothing was changed.
    WrongKind,
}

impl fmt::Display for Reply {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Read(Some(value)) => write!(formatter, "{value}"),
            Self::Read(None) => write!(formatter, "∅"),
            Self::Written | Self::Appended | Self::Swapped(true) => write!(formatter, "ok"),
            Self::Swapped(false) => write!(formatter, "≠"),
            Self::WrongKind => write!(formatter, "!"),
        }
    }
}

/// The key-value state and the client sessions.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Store {
    values: Map<Key, Value>,
    sessions: Map<ProcessId, (u32, Reply)>,
}

impl Store {
    /// Applies a client's operation at most once. A repeated serial number gets the cached reply; an older one gets
    /// `None`.
    pub fn apply(&mut self, client: ProcessId, serial: u32, op: Op) -> Option<Reply> {
        match self.sessions.get(&client) {
            Some((last, _)) if serial < *last => return None,
            Some((last, reply)) if serial == *last => return Some(reply.clone()),
            _ => {}
        }
        let reply = self.execute(op);
        self.sessions.insert(client, (serial, reply.clone()));
        Some(reply)
    }

    /// Returns the serial number and the reply of a client's last applied operation.
    pub fn session(&self, client: ProcessId) -> Option<&(u32, Reply)> {
        self.sessions.get(&client)
    }

    /// Returns the keys and values, in key order.
    pub fn values(&self) -> impl Iterator<Item = (Key, &Value)> {
        self.values.iter().map(|(key, value)| (*key, value))
    }

    /// Returns a snapshot chunk of at most `limit` keys starting at `offset`, and whether it is the last. The last
    /// chunk includes the sessions.
    pub fn chunk(&self, offset: u32, limit: u32) -> (Self, bool) {
        let values = self.values().skip(offset as usize).take(limit as usize).map(|(key, value)| (key, value.clone()));
        let is_last = (offset + limit) as usize >= self.values.len();
        let sessions = if is_last { self.sessions.clone() } else { Map::new() };
        (Self { values: values.collect(), sessions }, is_last)
    }

    /// Adds the next snapshot chunk.
    pub fn extend(&mut self, chunk: &Self) {
        for (key, value) in chunk.values() {
            self.values.insert(key, value.clone());
        }
        self.sessions = chunk.sessions.clone();
    }

    /// Clears the sessions, so that a retried operation is applied again.
    pub fn forget_sessions(&mut self) {
        self.sessions.clear();
    }

    /// Returns the number of keys.
    pub fn keys(&self) -> u32 {
        u32::try_from(self.values.len()).unwrap_or(u32::MAX)
    }

    /// Returns the size on the wire: 8 bytes per key or number, and 16 per session.
    pub fn bytes(&self) -> u32 {
        let numbers = |value: &Value| match value {
            Value::Number(_) => 2,
            Value::List(list) => 1 + list.len(),
        };
        u32::try_from(8 * self.values.values().map(numbers).sum::<usize>() + 16 * self.sessions.len())
            .unwrap_or(u32::MAX)
    }

    /// Counts the memory of a store in a message. Its lists may be shared with other messages.
    pub fn measure_shared(&self, meter: &mut Meter) {
        meter.add_bytes(32 * (self.values.len() + self.sessions.len()) as u64);
        for value in self.values.values() {
            if let Value::List(list) = value {
                meter.add_shared(list);
            }
        }
    }

    /// Applies an operation without deduplication.
    pub fn execute(&mut self, op: Op) -> Reply {
        match op {
            Op::Read(key) => Reply::Read(self.values.get(&key).cloned()),
            Op::Write(key, number) => {
                self.values.insert(key, Value::Number(number));
                Reply::Written
            }
            Op::CompareAndSet(key, expected, new) => match self.values.get_mut(&key) {
                Some(Value::Number(number)) if *number == expected => {
                    *number = new;
                    Reply::Swapped(true)
                }
                Some(Value::Number(_)) | None => Reply::Swapped(false),
                Some(Value::List(_)) => Reply::WrongKind,
            },
            Op::Append(key, number) => match self.values.entry(key).or_insert_with(|| Value::List(Rc::default())) {
                Value::List(list) => {
                    // Replies and snapshots keep versions of the list, so each has little spare capacity.
                    match Rc::get_mut(list) {
                        Some(numbers) => {
                            if numbers.len() == numbers.capacity() {
                                numbers.reserve_exact(4 + numbers.len() / 16);
                            }
                            numbers.push(number);
                        }
                        None => *list = Rc::new([list.as_slice(), &[number]].concat()),
                    }
                    Reply::Appended
                }
                Value::Number(_) => Reply::WrongKind,
            },
        }
    }
}

impl Op {
    /// Returns the key that the operation accesses.
    pub fn key(self) -> Key {
        let (Self::Read(key) | Self::Write(key, _) | Self::CompareAndSet(key, ..) | Self::Append(key, _)) = self;
        key
    }
}

impl fmt::Display for Op {
    /// Formats the operation in the scenario language: `read x`, `write x 1`, `cas x 1 2`, `append x 3`.
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Read(key) => write!(formatter, "read {key}"),
            Self::Write(key, number) => write!(formatter, "write {key} {number}"),
            Self::CompareAndSet(key, expected, new) => write!(formatter, "cas {key} {expected} {new}"),
            Self::Append(key, number) => write!(formatter, "append {key} {number}"),
        }
    }
}

impl Operation for Op {
    type Reply = Reply;
    type Memory = ();

    /// Creates an operation on the register or list numbered `key`. A compare-and-set expects `value - 1`.
    fn of_kind(kind: OpKind, key: u32, value: i64) -> Option<Self> {
        let register = Key::numbered(key);
        let list = Key::one_of(*b"lmnopq", key);
        Some(match kind {
            OpKind::Write => Self::Write(register, value),
            OpKind::Read => Self::Read(register),
            OpKind::ReadList => Self::Read(list),
            OpKind::CompareAndSet => Self::CompareAndSet(register, value - 1, value),
            OpKind::Append => Self::Append(list, value),
        })
    }
}

impl ClientOp for Op {
    const OBJECT: Object = Object::KeyValue;
    const FORMS: &'static [&'static str] = &["read x", "write x 1", "cas x 1 2", "append l 3"];

    fn parse(text: &str) -> Option<Self> {
        let words: Vec<&str> = text.split_whitespace().collect();
        let number = |word: &str| word.parse::<i64>().ok();
        match words.as_slice() {
            ["read", key] => Some(Self::Read(Key::parse(key)?)),
            ["write", key, value] => Some(Self::Write(Key::parse(key)?, number(value)?)),
            ["cas", key, expected, new] => Some(Self::CompareAndSet(Key::parse(key)?, number(expected)?, number(new)?)),
            ["append", key, value] => Some(Self::Append(Key::parse(key)?, number(value)?)),
            _ => None,
        }
    }

    fn text(&self) -> String {
        self.to_string()
    }

    fn label(&self) -> Text {
        match *self {
            Self::Read(key) => text!(kv_labels::READ, key = plain(key)),
            Self::Write(key, value) => text!(kv_labels::WRITE, key = plain(key), value),
            Self::CompareAndSet(key, old, new) => text!("kv.cas", key = plain(key), old, new),
            Self::Append(key, value) => text!(kv_labels::APPEND, key = plain(key), value),
        }
    }

    fn answered(&self, reply: &Reply) -> Text {
        match (*self, reply) {
            (Self::Read(key), Reply::Read(Some(value))) => {
                text!("kv.read.value", key = plain(key), value = value.to_string())
            }
            (Self::Read(key), Reply::Read(None)) => text!("kv.read.nothing", key = plain(key)),
            (Self::CompareAndSet(key, old, new), Reply::Swapped(false)) => {
                text!("kv.cas.refused", old, new, key = plain(key))
            }
            (op, Reply::WrongKind) => text!("kv.wrong_kind", operation = op.to_string()),
            (op, Reply::Read(_) | Reply::Written | Reply::Swapped(_) | Reply::Appended) => op.label(),
        }
    }

    fn response_label(&self, reply: &Reply) -> Text {
        match (*self, reply) {
            (Self::Read(key), Reply::Read(value)) => plain_label(key_value(key, value.as_ref())),
            (Self::CompareAndSet(key, old, _), Reply::Swapped(false)) => plain_label(format_args!("{key} ≠ {old}")),
            (_, Reply::WrongKind) => Text::key("diagram.response.wrong_kind"),
            (_, Reply::Read(_) | Reply::Written | Reply::Swapped(_) | Reply::Appended) => ok(),
        }
    }

    fn call(&self) -> (checks::Value, Call) {
        let number = checks::Value::Number;
        let call = match *self {
            Self::Read(_) => Call::Read,
            Self::Write(_, value) => Call::Write(number(value)),
            Self::CompareAndSet(_, expected, new) => Call::CompareAndSet(number(expected), number(new)),
            Self::Append(_, value) => Call::Append(number(value)),
        };
        (checks::Value::text(&self.key().to_string()), call)
    }

    fn returned(reply: &Reply) -> Option<checks::Value> {
        Some(match reply {
            Reply::Read(Some(Value::Number(number))) => checks::Value::Number(*number),
            Reply::Read(Some(Value::List(list))) => {
                checks::Value::list(list.iter().copied().map(checks::Value::Number))
            }
            Reply::Read(None) | Reply::Written | Reply::Appended => checks::Value::Nil,
            Reply::Swapped(swapped) => checks::Value::Bool(*swapped),
            Reply::WrongKind => return None,
        })
    }

    fn reply_text(reply: &Reply) -> String {
        reply.to_string()
    }
}

fn plain(key: Key) -> Arg {
    Arg::Plain(key.to_string())
}

#[cfg(test)]
mod tests {
    use super::{Key, Op, Reply, Store, Value};
    use crate::ClientOp;
    use consistory_kernel::ProcessId;
    use std::rc::Rc;

    const CLIENT: ProcessId = ProcessId(7);

    fn op(text: &str) -> Op {
        Op::parse(text).expect(text)
    }

    #[test]
    fn a_retried_command_applies_once() {
        let mut store = Store::default();
        assert_eq!(store.apply(CLIENT, 1, op("append x 1")), Some(Reply::Appended));
        assert_eq!(store.apply(CLIENT, 1, op("append x 1")), Some(Reply::Appended));
        assert_eq!(store.apply(CLIENT, 2, op("read x")), Some(Reply::Read(Some(Value::List(Rc::new(vec![1]))))));
        assert_eq!(store.apply(CLIENT, 1, op("append x 1")), None, "an older serial number is ignored");
    }

    #[test]
    fn operations_return_the_expected_replies() {
        let mut store = Store::default();
        let mut serial = 0;
        let mut apply = |text| {
            serial += 1;
            store.apply(CLIENT, serial, op(text)).expect("a new serial number")
        };
        assert_eq!(apply("read x"), Reply::Read(None));
        assert_eq!(apply("cas x 0 1"), Reply::Swapped(false));
        assert_eq!(apply("write x 5"), Reply::Written);
        assert_eq!(apply("cas x 4 6"), Reply::Swapped(false));
        assert_eq!(apply("cas x 5 6"), Reply::Swapped(true));
        assert_eq!(apply("read x"), Reply::Read(Some(Value::Number(6))));
        assert_eq!(apply("append x 1"), Reply::WrongKind);
    }

    #[test]
    fn the_text_form_round_trips() {
        for text in ["read x", "write key_1 -3", "cas a 1 2", "append list 9"] {
            assert_eq!(op(text).to_string(), text);
        }
        for text in ["", "read", "write x", "write x y", "read toolongkey", "read x y", "grow x 1"] {
            assert_eq!(Op::parse(text), None, "{text}");
        }
        assert_eq!(Key::parse("x!"), None);
    }
}
