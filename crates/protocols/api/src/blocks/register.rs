//! Client operations on read/write registers.

use crate::OperationOptions;
use crate::blocks::kv::Key;
use crate::blocks::labels::{ok, plain_label};
use crate::internal::kv_labels;
use crate::spec::ClientOp;
use consistory_checks as checks;
use consistory_checks::{Call, Object};
use consistory_kernel::{OpKind, Operation};
use consistory_scene::{Arg, Text, text};
use std::any::Any;
use std::fmt;

/// The result of an operation.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Reply {
    /// The value, if the register holds one.
    Read(Option<i64>),
    /// The write was applied.
    Written,
    /// The last two of several concurrent values, and how many there are. If there are more, the response carries all
    /// of them as a [`Siblings`] extension. A history records the last, since the consistency models know only one value.
    Siblings([i64; 2], u8),
}

/// All concurrent values of a register, in timestamp order: the [extension](consistory_kernel::Opaque::extension) of a
/// [`Reply::Siblings`] with more than two.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Siblings(pub Vec<i64>);

impl fmt::Display for Siblings {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        formatter.write_str(&self.0.iter().map(i64::to_string).collect::<Vec<_>>().join(" | "))
    }
}

impl fmt::Display for Reply {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Read(Some(value)) => write!(formatter, "{value}"),
            Self::Read(None) => write!(formatter, "∅"),
            Self::Siblings([one, other], count) => {
                write!(formatter, "{}{one} | {other}", if *count > 2 { "… | " } else { "" })
            }
            Self::Written => write!(formatter, "ok"),
        }
    }
}

impl Reply {
    /// Returns the reply as a return value in a history.
    pub fn value(&self) -> checks::Value {
        match self {
            Self::Read(Some(value)) | Self::Siblings([_, value], _) => checks::Value::Number(*value),
            Self::Read(None) | Self::Written => checks::Value::Nil,
        }
    }

    /// Returns the values that the reply itself holds.
    pub fn values(&self) -> &[i64] {
        match self {
            Self::Read(value) => value.as_slice(),
            Self::Written => &[],
            Self::Siblings(values, _) => values,
        }
    }

    /// Returns the label of a completed read, `x → 1`, or `None` for a write.
    pub fn read_label(&self, key: Key) -> Option<Text> {
        let name = Arg::Plain(key.to_string());
        match self {
            Self::Read(Some(_)) | Self::Siblings(..) => {
                Some(text!("kv.read.value", key = name, value = self.to_string()))
            }
            Self::Read(None) => Some(text!("kv.read.nothing", key = name)),
            Self::Written => None,
        }
    }

    /// Returns the label of this reply to an operation on `key`, while it is in flight.
    pub fn response_label(&self, key: Key) -> Text {
        if *self == Self::Written { ok() } else { plain_label(format_args!("{key} = {self}")) }
    }
}

/// An operation on the register of a key.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Op {
    /// Reads the register.
    Read(Key),
    /// Writes a number to the register.
    Write(Key, i64),
}

impl fmt::Display for Op {
    /// Formats the operation in the scenario language: `read x`, `write x 1`.
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Read(key) => write!(formatter, "read {key}"),
            Self::Write(key, value) => write!(formatter, "write {key} {value}"),
        }
    }
}

impl Operation for Op {
    type Reply = Reply;
    type Memory = ();

    /// Creates an operation on the register numbered `key`. Returns `None` for kinds that registers do not support.
    fn of_kind(kind: OpKind, key: u32, value: i64) -> Option<Self> {
        match kind {
            OpKind::Read => Some(Self::Read(Key::numbered(key))),
            OpKind::Write => Some(Self::Write(Key::numbered(key), value)),
            OpKind::CompareAndSet | OpKind::Append | OpKind::ReadList => None,
        }
    }
}

impl Op {
    /// Returns the register's key.
    pub fn key(self) -> Key {
        match self {
            Self::Read(key) | Self::Write(key, _) => key,
        }
    }

    /// Returns whether the operation is a write.
    pub fn is_write(self) -> bool {
        matches!(self, Self::Write(..))
    }
}

impl ClientOp for Op {
    const OBJECT: Object = Object::KeyValue;
    const FORMS: &'static [&'static str] = &["read x", "write x 1"];
    const OPTIONS: OperationOptions<Self> = OperationOptions {
        answered_extended: |op, reply, extension| {
            let values = Arg::Plain(with_siblings(reply, extension));
            text!("kv.read.value", key = op.key().to_string(), value = values)
        },
        reply_text_extended: with_siblings,
        ..OperationOptions::DEFAULT
    };

    fn parse(text: &str) -> Option<Self> {
        let words: Vec<&str> = text.split_whitespace().collect();
        match words.as_slice() {
            ["read", key] => Some(Self::Read(Key::parse(key)?)),
            ["write", key, value] => Some(Self::Write(Key::parse(key)?, value.parse().ok()?)),
            _ => None,
        }
    }

    fn text(&self) -> String {
        self.to_string()
    }

    fn label(&self) -> Text {
        let name = Arg::Plain(self.key().to_string());
        match self {
            Self::Read(_) => text!(kv_labels::READ, key = name),
            Self::Write(_, value) => text!(kv_labels::WRITE, key = name, value = Arg::Number(*value)),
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
            Self::Write(_, value) => Call::Write(checks::Value::Number(*value)),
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

fn with_siblings(reply: &Reply, extension: &dyn Any) -> String {
    extension.downcast_ref().map_or_else(|| reply.to_string(), Siblings::to_string)
}
