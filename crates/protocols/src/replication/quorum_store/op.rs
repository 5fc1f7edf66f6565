//! Client operations, their replies, and the contexts that a client keeps for its next write.

use super::version::{Context, VersionSet};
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
    /// Reads a key.
    Read(Key),
    /// Writes a value, with the context that the client has seen for the key.
    Write(Key, i64, Context),
}

impl Operation for Op {
    type Reply = Reply;
    type Memory = ClientContexts;

    /// Generates an operation on the key with this number. Returns `None` for kinds that the store does not support.
    fn of_kind(kind: OpKind, key: u32, value: i64) -> Option<Self> {
        match kind {
            OpKind::Read => Some(Self::Read(Key::numbered(key))),
            OpKind::Write => Some(Self::Write(Key::numbered(key), value, Context::default())),
            OpKind::CompareAndSet | OpKind::Append | OpKind::ReadList => None,
        }
    }

    fn remember(&self, reply: &Reply, memory: &mut ClientContexts) {
        memory.update(self, reply);
    }

    fn recall(&mut self, memory: &ClientContexts) {
        if let Self::Write(key, _, context) = self {
            *context = memory.context(*key);
        }
    }
}

impl Op {
    /// Returns the key that the operation accesses.
    pub fn key(&self) -> Key {
        match self {
            Self::Read(key) | Self::Write(key, ..) => *key,
        }
    }
}

/// The reply to a client.
#[derive(Clone, PartialEq, Eq, Hash)]
pub enum Reply {
    /// All siblings. The client uses the newest value, and its context covers all of them.
    Read(Rc<VersionSet>),
    /// The write succeeded. Holds the client's new context.
    Written(Context),
}

impl fmt::Debug for Reply {
    /// Prints only the values. Transcripts use this format.
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Read(version_set) => write!(formatter, "Read({})", values(version_set)),
            Self::Written(_) => write!(formatter, "Written"),
        }
    }
}

/// Formats the values of a version set, or `∅` if there are none.
pub fn values(version_set: &VersionSet) -> String {
    if version_set.versions.is_empty() {
        return "∅".to_owned();
    }
    let values = version_set.versions.iter().map(|(version, _)| version.value.to_string());
    values.collect::<Vec<_>>().join(" | ")
}

/// A client's context for each key. It is sent with the next write, which supersedes exactly the versions in it.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct ClientContexts(Map<Key, Context>);

impl ClientContexts {
    /// Merges the context of a reply.
    pub fn update(&mut self, op: &Op, reply: &Reply) {
        let seen = match reply {
            Reply::Read(version_set) => &version_set.seen,
            Reply::Written(seen) => seen,
        };
        self.0.entry(op.key()).or_default().join(seen);
    }

    /// Returns the context of a key.
    pub fn context(&self, key: Key) -> Context {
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
        let Reply::Read(version_set) = reply else { return self.label() };
        let name = Arg::Plain(self.key().to_string());
        if version_set.versions.is_empty() {
            return Text::key("kv.read.nothing").with("key", name);
        }
        Text::key("kv.read.value").with("key", name).with("value", Arg::Plain(values(version_set)))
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
            Reply::Read(version_set) => version_set.newest().map(|version| version.value),
            Reply::Written(_) => None,
        };
        Some(newest.map_or(checks::Value::Nil, checks::Value::Number))
    }

    fn reply_text(reply: &Reply) -> String {
        match reply {
            Reply::Read(version_set) => values(version_set),
            Reply::Written(_) => "ok".to_owned(),
        }
    }
}
