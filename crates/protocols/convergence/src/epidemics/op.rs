//! Client operations on the database, and their responses.

use consistory_checks as checks;
use consistory_checks::{Call, Object};
use consistory_kernel::{OpKind, Operation};
use consistory_protocol_api::ClientOp;
use consistory_protocol_api::blocks::kv::Key;
pub(crate) use consistory_protocol_api::blocks::register::Reply;
use consistory_protocol_api::internal::kv_labels;
use consistory_scene::{Text, text};

/// An operation on an item.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(crate) enum Op {
    /// Reads the item.
    Read(Key),
    /// Writes a value, or deletes the item if the value is `None`.
    Write(Key, Option<i64>),
}

impl Operation for Op {
    type Reply = Reply;
    type Memory = ();

    /// Builds a workload operation on the numbered key. Returns `None` for kinds that the database does not support.
    fn of_kind(kind: OpKind, key: u32, value: i64) -> Option<Self> {
        match kind {
            OpKind::Read => Some(Self::Read(Key::numbered(key))),
            OpKind::Write => Some(Self::Write(Key::numbered(key), Some(value))),
            OpKind::CompareAndSet | OpKind::Append | OpKind::ReadList => None,
        }
    }
}

impl Op {
    pub(crate) fn key(self) -> Key {
        match self {
            Self::Read(key) | Self::Write(key, _) => key,
        }
    }
}

impl ClientOp for Op {
    const OBJECT: Object = Object::KeyValue;
    const FORMS: &'static [&'static str] = &["write x 1", "read x", "delete x"];

    fn parse(text: &str) -> Option<Self> {
        let words: Vec<&str> = text.split_whitespace().collect();
        match words.as_slice() {
            ["read", key] => Some(Self::Read(Key::parse(key)?)),
            ["write", key, value] => Some(Self::Write(Key::parse(key)?, Some(value.parse().ok()?))),
            ["delete", key] => Some(Self::Write(Key::parse(key)?, None)),
            _ => None,
        }
    }

    fn text(&self) -> String {
        match self {
            Self::Read(key) => format!("read {key}"),
            Self::Write(key, Some(value)) => format!("write {key} {value}"),
            Self::Write(key, None) => format!("delete {key}"),
        }
    }

    fn label(&self) -> Text {
        let name = self.key().to_string();
        match self {
            Self::Read(_) => text!(kv_labels::READ, key = name),
            Self::Write(_, Some(value)) => text!(kv_labels::WRITE, key = name, value),
            Self::Write(_, None) => text!("epidemics.delete", key = name),
        }
    }

    fn answered(&self, reply: &Reply) -> Text {
        reply.read_label(self.key()).unwrap_or_else(|| self.label())
    }

    fn response_label(&self, reply: &Reply) -> Text {
        reply.response_label(self.key())
    }

    fn call(&self) -> (checks::Value, Call) {
        let call = match self {
            Self::Read(_) => Call::Read,
            Self::Write(_, value) => Call::Write(value.map_or(checks::Value::Nil, checks::Value::Number)),
        };
        (checks::Value::text(&self.key().to_string()), call)
    }

    fn returned(reply: &Reply) -> Option<checks::Value> {
        Some(reply.value())
    }

    fn reply_text(reply: &Reply) -> String {
        reply.to_string()
    }
}
