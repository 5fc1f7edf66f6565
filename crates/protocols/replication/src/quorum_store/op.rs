//! Client operations, their replies, and the contexts that a client keeps for its next write.

use super::value;
use super::version::{Context, DELETION, RETURNING, Version, VersionSet};
use consistory_checks as checks;
use consistory_checks::{Call, Object};
use consistory_kernel::{Map, OpKind, Operation};
use consistory_protocol_api::ClientOp;
use consistory_protocol_api::blocks::kv::Key;
use consistory_protocol_api::blocks::labels::{ok, plain_label};
use consistory_protocol_api::internal::kv_labels;
use consistory_scene::{Arg, Text, text};
use std::fmt;
use std::rc::Rc;

/// An operation on a key.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(crate) enum Op {
    Read(Key),
    /// Writes a value, with the context that the client has seen for the key, or [deletes](Op::delete) the key.
    Write(Key, i64, Context),
}

impl Operation for Op {
    type Reply = Reply;
    /// A client's context for each key. It is sent with the next write, which supersedes exactly the versions in it.
    type Memory = Map<Key, Context>;

    /// Generates an operation on the key with this number. Returns `None` for kinds that the store does not support.
    fn of_kind(kind: OpKind, key: u32, value: i64) -> Option<Self> {
        match kind {
            OpKind::Read => Some(Self::Read(Key::numbered(key))),
            OpKind::Write => Some(Self::Write(Key::numbered(key), value, Context::default())),
            OpKind::CompareAndSet | OpKind::Append | OpKind::ReadList => None,
        }
    }

    fn remember(&self, reply: &Reply, contexts: &mut Self::Memory) {
        let seen = match reply {
            Reply::Read(version_set) => &version_set.seen,
            Reply::Written(seen) => seen,
        };
        contexts.entry(self.key()).or_default().join(seen);
    }

    fn recall(&mut self, contexts: &Self::Memory) {
        if let Self::Write(key, _, context) = self {
            let marks = [DELETION, RETURNING].into_iter().filter(|mark| context.has_mark(*mark));
            *context = marks.fold(contexts.get(key).cloned().unwrap_or_default(), Context::marked);
        }
    }
}

impl Op {
    /// Returns the operation that deletes a key by writing a tombstone: a `Write` whose context carries a mark, and
    /// whose value is unused.
    pub(crate) fn delete(key: Key, context: Context) -> Self {
        Self::Write(key, 0, context.marked(DELETION))
    }

    /// Returns the key that the operation accesses.
    pub(crate) fn key(&self) -> Key {
        match self {
            Self::Read(key) | Self::Write(key, ..) => *key,
        }
    }

    /// Returns whether the operation is a deletion.
    pub(crate) fn is_delete(&self) -> bool {
        matches!(self, Self::Write(_, _, context) if context.has_mark(DELETION))
    }
}

/// The reply to a client.
#[derive(Clone, PartialEq, Eq, Hash)]
pub(crate) enum Reply {
    /// All siblings, for a read or a write that is `returning` them. The client sees their values, and its context also
    /// covers the tombstones.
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

/// Formats the values of a version set as a client sees them, or `∅` if there are none.
pub(crate) fn values(version_set: &VersionSet) -> String {
    join(version_set.live())
}

/// Formats a version set as a node stores it, including tombstones.
pub(super) fn contents(version_set: &VersionSet) -> String {
    join(version_set.versions.iter().map(|(version, _)| version))
}

/// Formats a version's value, or `†` for a tombstone.
pub(super) fn content(version: &Version) -> String {
    version.value().map_or_else(|| "†".to_owned(), value::text)
}

fn join<'a>(versions: impl Iterator<Item = &'a Version>) -> String {
    let contents: Vec<String> = versions.map(content).collect();
    if contents.is_empty() { "∅".to_owned() } else { contents.join(" | ") }
}

impl ClientOp for Op {
    const OBJECT: Object = Object::KeyValue;
    const FORMS: &'static [&'static str] = &["read x", "write x 1", "delete x", "write cart milk returning"];

    fn parse(text: &str) -> Option<Self> {
        let words: Vec<&str> = text.split_whitespace().collect();
        match words.as_slice() {
            ["read", key] => Some(Self::Read(Key::parse(key)?)),
            ["write", key, value] => Some(Self::Write(Key::parse(key)?, value::parse(value)?, Context::default())),
            ["write", key, value, "returning"] => {
                Some(Self::Write(Key::parse(key)?, value::parse(value)?, Context::default().marked(RETURNING)))
            }
            ["delete", key] => Some(Self::delete(Key::parse(key)?, Context::default())),
            _ => None,
        }
    }

    fn text(&self) -> String {
        match self {
            Self::Read(key) => format!("read {key}"),
            Self::Write(key, ..) if self.is_delete() => format!("delete {key}"),
            Self::Write(key, value, context) => {
                let option = if context.has_mark(RETURNING) { " returning" } else { "" };
                format!("write {key} {}{option}", value::text(*value))
            }
        }
    }

    fn label(&self) -> Text {
        let name = Arg::Plain(self.key().to_string());
        match self {
            Self::Read(_) => text!(kv_labels::READ, key = name),
            Self::Write(..) if self.is_delete() => text!("quorum-store.delete", key = name),
            Self::Write(_, value, _) => text!(kv_labels::WRITE, key = name, value = value::arg(*value)),
        }
    }

    fn answered(&self, reply: &Reply) -> Text {
        let Reply::Read(version_set) = reply else { return self.label() };
        if let Self::Write(..) = self {
            return text!("quorum-store.write.returned", write = self.label(), values = values(version_set));
        }
        let name = Arg::Plain(self.key().to_string());
        if version_set.live().next().is_none() {
            return text!("kv.read.nothing", key = name);
        }
        text!("kv.read.value", key = name, value = values(version_set))
    }

    fn response_label(&self, reply: &Reply) -> Text {
        match reply {
            Reply::Read(version_set) => plain_label(format_args!("{} = {}", self.key(), values(version_set))),
            Reply::Written(_) => ok(),
        }
    }

    fn call(&self) -> (checks::Value, Call) {
        let call = match self {
            Self::Read(_) => Call::Read,
            Self::Write(..) if self.is_delete() => Call::Write(checks::Value::Nil),
            Self::Write(_, value, _) => Call::Write(value::in_history(*value)),
        };
        (checks::Value::text(&self.key().to_string()), call)
    }

    fn returned(reply: &Reply) -> Option<checks::Value> {
        let newest = match reply {
            Reply::Read(version_set) => version_set.live().next_back().and_then(Version::value),
            Reply::Written(_) => None,
        };
        Some(newest.map_or(checks::Value::Nil, value::in_history))
    }

    fn reply_text(reply: &Reply) -> String {
        match reply {
            Reply::Read(version_set) => values(version_set),
            Reply::Written(_) => "ok".to_owned(),
        }
    }
}
