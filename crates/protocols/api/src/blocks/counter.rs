//! Client operations on a shared counter.

use crate::blocks::labels::{ok, plain_label};
use crate::blocks::register::Reply;
use crate::spec::ClientOp;
use consistory_checks::{Call, Object, Value};
use consistory_kernel::{OpKind, Operation};
use consistory_scene::Text;

/// An operation on the counter.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Op {
    /// Reads the counter.
    Read,
    /// Adds a number, which may be negative.
    Add(i32),
}

impl Operation for Op {
    type Reply = Reply;
    type Memory = ();

    fn of_kind(kind: OpKind, _: u32, _: i64) -> Option<Self> {
        Some(match kind {
            OpKind::Read | OpKind::ReadList => Self::Read,
            OpKind::Write => Self::Add(1),
            OpKind::Append => Self::Add(10),
            OpKind::CompareAndSet => Self::Add(-1),
        })
    }
}

impl ClientOp for Op {
    const OBJECT: Object = Object::Counter;
    const FORMS: &'static [&'static str] = &["add 1", "add -1", "read"];

    fn parse(text: &str) -> Option<Self> {
        match text.split_whitespace().collect::<Vec<_>>()[..] {
            ["read"] => Some(Self::Read),
            ["add", by] => by.parse().ok().map(Self::Add),
            _ => None,
        }
    }

    fn text(&self) -> String {
        match self {
            Self::Read => "read".to_owned(),
            Self::Add(by) => format!("add {by}"),
        }
    }

    fn label(&self) -> Text {
        Text::plain(match self {
            Self::Read => "Σ ?".to_owned(),
            Self::Add(by) => format!("{by:+}"),
        })
    }

    fn caption(&self) -> Text {
        if *self == Self::Read { Text::key("diagram.operation.read_all") } else { self.label() }
    }

    fn answered(&self, reply: &Reply) -> Text {
        if *self == Self::Read { Text::plain(format!("Σ → {reply}")) } else { self.label() }
    }

    fn response_label(&self, reply: &Reply) -> Text {
        if *self == Self::Read { plain_label(format_args!("Σ = {reply}")) } else { ok() }
    }

    fn call(&self) -> (Value, Call) {
        (Value::Nil, if let Self::Add(by) = *self { Call::Increment(by.into()) } else { Call::Read })
    }

    fn returned(reply: &Reply) -> Option<Value> {
        Some(reply.value())
    }

    fn reply_text(reply: &Reply) -> String {
        reply.to_string()
    }
}
