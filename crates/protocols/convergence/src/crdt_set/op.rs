//! Client operations on a set, and their responses.

use consistory_checks::{Call, Object, Value};
use consistory_kernel::{OpKind, Operation};
use consistory_protocol_api::ClientOp;
use consistory_protocol_api::blocks::kv::Key;
use consistory_protocol_api::blocks::labels::{listed, ok, plain_label};
use consistory_scene::Text;

/// An operation on the set.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(crate) enum Op {
    Read,
    Add(Key),
    Remove(Key),
}

/// The elements for a read, and `None` for an update.
pub(super) type Reply = Option<Vec<Key>>;

impl Operation for Op {
    type Reply = Reply;
    type Memory = ();

    fn of_kind(kind: OpKind, key: u32, _: i64) -> Option<Self> {
        Some(match kind {
            OpKind::Read | OpKind::ReadList => Self::Read,
            OpKind::Write | OpKind::Append => Self::Add(Key::numbered(key)),
            OpKind::CompareAndSet => Self::Remove(Key::numbered(key)),
        })
    }
}

impl ClientOp for Op {
    const OBJECT: Object = Object::Set;
    const FORMS: &'static [&'static str] = &["add milk", "remove milk", "read"];

    fn parse(text: &str) -> Option<Self> {
        match text.split_whitespace().collect::<Vec<_>>()[..] {
            ["read"] => Some(Self::Read),
            ["add", member] => Key::parse(member).map(Self::Add),
            ["remove", member] => Key::parse(member).map(Self::Remove),
            _ => None,
        }
    }

    fn text(&self) -> String {
        match self {
            Self::Read => "read".to_owned(),
            Self::Add(member) => format!("add {member}"),
            Self::Remove(member) => format!("remove {member}"),
        }
    }

    fn label(&self) -> Text {
        Text::plain(match self {
            Self::Read => "{ ? }".to_owned(),
            Self::Add(member) => format!("+ {member}"),
            Self::Remove(member) => format!("− {member}"),
        })
    }

    fn caption(&self) -> Text {
        if *self == Self::Read { Text::key("diagram.operation.read_all") } else { self.label() }
    }

    fn answered(&self, reply: &Reply) -> Text {
        reply.as_ref().map_or_else(|| self.label(), |members| Text::plain(format!("→ {}", format_elements(members))))
    }

    fn response_label(&self, reply: &Reply) -> Text {
        reply.as_ref().map_or_else(ok, |members| plain_label(format_args!("{{{}}}", listed(members, 20))))
    }

    fn call(&self) -> (Value, Call) {
        let call = match *self {
            Self::Read => Call::Read,
            Self::Add(member) => Call::Add(history_value(member)),
            Self::Remove(member) => Call::Remove(history_value(member)),
        };
        (Value::Nil, call)
    }

    fn returned(reply: &Reply) -> Option<Value> {
        Some(reply.as_ref().map_or(Value::Nil, |members| Value::set(members.iter().copied().map(history_value))))
    }

    fn reply_text(reply: &Reply) -> String {
        reply.as_deref().map_or_else(|| "ok".to_owned(), format_elements)
    }
}

fn history_value(member: Key) -> Value {
    Value::text(&member.to_string())
}

pub(super) fn format_elements(members: &[Key]) -> String {
    if members.is_empty() { "∅".to_owned() } else { members.iter().map(Key::to_string).collect::<Vec<_>>().join(" ") }
}
