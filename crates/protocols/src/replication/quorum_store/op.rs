//! What clients ask, what they are told, and what they keep of it for their next write.

use super::version::{Context, Kept};
use crate::api::spec::ClientOp;
use crate::blocks::kv::Key;
use consistory_checks as checks;
use consistory_checks::{Call, Object};
use consistory_kernel::{Map, OpKind, Operation};
use consistory_scene::{Arg, Text};
use std::fmt;
use std::rc::Rc;

/// An operation on a key.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Op {
    /// Reads it.
    Read(Key),
    /// Sets it to a number; with what the client has seen of it.
    Write(Key, i64, Context),
}

impl Operation for Op {
    type Reply = Reply;
    type Memory = Memory;

    /// An operation of that kind on a key by its number; none for what the store cannot do.
    fn of_kind(kind: OpKind, key: u32, value: i64) -> Option<Self> {
        match kind {
            OpKind::Read => Some(Self::Read(Key::numbered(key))),
            OpKind::Write => Some(Self::Write(Key::numbered(key), value, Context::default())),
            OpKind::CompareAndSet | OpKind::Append | OpKind::ReadList => None,
        }
    }

    fn remember(&self, reply: &Reply, memory: &mut Memory) {
        memory.keep(self, reply);
    }

    fn recall(&mut self, memory: &Memory) {
        if let Self::Write(key, _, context) = self {
            *context = memory.of(*key);
        }
    }
}

impl Op {
    /// The key that it is about.
    pub fn key(&self) -> Key {
        match self {
            Self::Read(key) | Self::Write(key, ..) => *key,
        }
    }
}

/// What a client is told.
#[derive(Clone, PartialEq, Eq, Hash)]
pub enum Reply {
    /// All values that stand side by side. The client takes the last one, and knows of the others.
    Read(Rc<Kept>),
    /// The write was done; what the client has seen with it.
    Written(Context),
}

impl fmt::Debug for Reply {
    /// As transcripts print it: the values alone.
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Read(kept) => write!(formatter, "Read({})", values(kept)),
            Self::Written(_) => write!(formatter, "Written"),
        }
    }
}

/// The values of a copy in a row; a sign for none.
pub fn values(kept: &Kept) -> String {
    if kept.versions.is_empty() {
        return "∅".to_owned();
    }
    let values = kept.versions.iter().map(|(version, _)| version.value.to_string());
    values.collect::<Vec<_>>().join(" | ")
}

/// What a client has seen of each key: it goes with its next write, which replaces that and nothing else.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Memory(Map<Key, Context>);

impl Memory {
    /// Keeps what a reply says.
    pub fn keep(&mut self, op: &Op, reply: &Reply) {
        let seen = match reply {
            Reply::Read(kept) => &kept.seen,
            Reply::Written(seen) => seen,
        };
        self.0.entry(op.key()).or_default().join(seen);
    }

    /// What was seen of a key.
    pub fn of(&self, key: Key) -> Context {
        self.0.get(&key).cloned().unwrap_or_default()
    }
}

impl ClientOp for Op {
    const OBJECT: Object = Object::KeyValue;
    const FORMS: &'static [&'static str] = &["read x", "write x 1"];

    fn parse(text: &str) -> Option<Self> {
        let words: Vec<&str> = text.split_whitespace().collect();
        match words.as_slice() {
            ["read", key] => Some(Self::Read(Key::parse(key)?)),
            ["write", key, value] => Some(Self::Write(Key::parse(key)?, value.parse().ok()?, Context::default())),
            _ => None,
        }
    }

    fn text(&self) -> String {
        match self {
            Self::Read(key) => format!("read {key}"),
            Self::Write(key, value, _) => format!("write {key} {value}"),
        }
    }

    fn label(&self) -> Text {
        let name = Arg::Plain(self.key().to_string());
        match self {
            Self::Read(_) => Text::key("kv.read").with("key", name),
            Self::Write(_, value, _) => Text::key("kv.write").with("key", name).with("value", Arg::Number(*value)),
        }
    }

    fn answered(&self, reply: &Reply) -> Text {
        let Reply::Read(kept) = reply else { return self.label() };
        let name = Arg::Plain(self.key().to_string());
        if kept.versions.is_empty() {
            return Text::key("kv.read.nothing").with("key", name);
        }
        Text::key("kv.read.value").with("key", name).with("value", Arg::Plain(values(kept)))
    }

    fn call(&self) -> (checks::Value, Call) {
        let call = match self {
            Self::Read(_) => Call::Read,
            Self::Write(_, value, _) => Call::Write(checks::Value::Number(*value)),
        };
        (checks::Value::text(&self.key().to_string()), call)
    }

    fn returned(reply: &Reply) -> Option<checks::Value> {
        let newest = match reply {
            Reply::Read(kept) => kept.newest().map(|version| version.value),
            Reply::Written(_) => None,
        };
        Some(newest.map_or(checks::Value::Nil, checks::Value::Number))
    }

    fn reply_text(reply: &Reply) -> String {
        match reply {
            Reply::Read(kept) => values(kept),
            Reply::Written(_) => "ok".to_owned(),
        }
    }
}
