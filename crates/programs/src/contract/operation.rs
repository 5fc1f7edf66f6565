//! The clients' operations: their requests, the responses that they accept, and their form in a history.

use super::label::{label, result_text};
use super::message::{Message, abridged, field, value};
use super::workload::Workload;
use consistory_checks::{Call, Object, Value};
use consistory_kernel::{Operation, RequestError};
use consistory_protocols::ClientOp;
use consistory_scene::Text;
use consistory_session::words::args::plain;

pub(super) const KEY_DOES_NOT_EXIST: i64 = 20;
pub(super) const PRECONDITION_FAILED: i64 = 22;
/// The errors after which an operation has not happened and never will.
const DEFINITE: [i64; 9] = [1, 10, 11, 12, 14, KEY_DOES_NOT_EXIST, 21, PRECONDITION_FAILED, 30];

/// An operation of any workload.
#[derive(Clone, Copy, Debug, PartialEq, Hash)]
pub(crate) enum Op {
    Echo(u32),
    Generate,
    Broadcast(u32),
    Add(u32),
    /// A final read follows the recovery from all faults.
    Read {
        key: Option<u32>,
        is_final: bool,
    },
    Write {
        key: u32,
        value: u32,
    },
    Cas {
        key: u32,
        from: u32,
        to: u32,
    },
}

impl Op {
    /// Returns the `type` of its request.
    pub(crate) fn name(self) -> &'static str {
        match self {
            Self::Echo(_) => "echo",
            Self::Generate => "generate",
            Self::Broadcast(_) => "broadcast",
            Self::Add(_) => "add",
            Self::Read { .. } => "read",
            Self::Write { .. } => "write",
            Self::Cas { .. } => "cas",
        }
    }

    fn arguments(self) -> Vec<(&'static str, u32)> {
        match self {
            Self::Generate | Self::Read { key: None, .. } => Vec::new(),
            Self::Echo(number) => vec![("echo", number)],
            Self::Broadcast(message) => vec![("message", message)],
            Self::Add(delta) => vec![("delta", delta)],
            Self::Read { key: Some(key), .. } => vec![("key", key)],
            Self::Write { key, value } => vec![("key", key), ("value", value)],
            Self::Cas { key, from, to } => vec![("key", key), ("from", from), ("to", to)],
        }
    }

    pub(crate) fn is_final(self) -> bool {
        matches!(self, Self::Read { is_final: true, .. })
    }

    pub(crate) fn belongs_to(self, workload: Workload) -> bool {
        let mut examples = workload.forms().iter().filter_map(|form| Self::parse(form));
        examples.any(|example| example.name() == self.name() && example.arguments().len() == self.arguments().len())
    }

    /// Returns the text that must be echoed.
    pub(crate) fn payload(self) -> Option<String> {
        if let Self::Echo(number) = self { Some(format!("Please echo {number}")) } else { None }
    }

    /// Returns the fields of its request.
    pub(crate) fn request(self, id: u32) -> String {
        let mut fields = vec![format!(r#""type":"{}","msg_id":{id}"#, self.name())];
        match self.payload() {
            Some(payload) => fields.push(format!(r#""echo":"{payload}""#)),
            None => fields.extend(self.arguments().iter().map(|(name, number)| format!(r#""{name}":{number}"#))),
        }
        fields.join(",")
    }

    /// Reads a response. The outer error says why it is malformed.
    pub(crate) fn result(self, workload: Workload, response: &Message) -> Result<Result<Value, RequestError>, Text> {
        let fields = response.fields();
        let lacks = |key, name: &str| response.error(key).with("field", plain(name));
        let integer = |name| field::<i64>(&fields, name).ok_or_else(|| lacks("program.error.integer", name));
        let any = |name| fields.get(name).copied().and_then(value).ok_or_else(|| lacks("program.error.field", name));
        if &*response.name == "error" {
            return Ok(self.error(integer("code")?));
        }
        if response.name.strip_suffix("_ok") != Some(self.name()) {
            return Err(response.error("program.error.type").with("request", plain(self.name())));
        }
        Ok(Ok(match (self, workload) {
            (Self::Echo(_), _) => any("echo")?,
            (Self::Generate, _) => any("id")?,
            (Self::Cas { .. }, _) => Value::Bool(true),
            (Self::Broadcast(_) | Self::Add(_) | Self::Write { .. }, _) => Value::Nil,
            (Self::Read { .. }, Workload::GCounter) => integer("value")?.into(),
            (Self::Read { .. }, Workload::Broadcast) => {
                let list = match any("messages")? {
                    Value::List(list) => list,
                    // Go encodes an empty slice like this, and Maelstrom's schema allows it.
                    Value::Nil => [].into(),
                    _ => return Err(lacks("program.error.array", "messages")),
                };
                // The checker reports the duplicates in a list.
                let set = Value::set(list.iter().cloned());
                if set.members().count() == list.len() { set } else { Value::List(list) }
            }
            (Self::Read { .. }, _) => any("value")?,
        }))
    }

    /// Errors 20 and 22 say something about the state, so unlike in Maelstrom they are results that must be explained.
    fn error(self, code: i64) -> Result<Value, RequestError> {
        match (self, code) {
            (Self::Read { key: Some(_), .. }, KEY_DOES_NOT_EXIST) => Ok(Value::Nil),
            (Self::Cas { .. }, KEY_DOES_NOT_EXIST | PRECONDITION_FAILED) => Ok(Value::Bool(false)),
            _ if DEFINITE.contains(&code) => Err(RequestError::fatal("program.response.definite")),
            _ => Err(RequestError::fatal("program.response.indefinite").uncertain()),
        }
    }
}

impl Operation for Op {
    type Reply = Value;
    type Memory = ();
}

impl ClientOp for Op {
    const OBJECT: Object = Workload::LinKv.object();
    const FORMS: &'static [&'static str] = Workload::LinKv.forms();

    fn parse(text: &str) -> Option<Self> {
        let mut words = text.split_whitespace();
        let name = words.next()?;
        let numbers: Vec<u32> = words.map(|word| word.parse().ok()).collect::<Option<_>>()?;
        Some(match (name, numbers.as_slice()) {
            ("echo", &[number]) => Self::Echo(number),
            ("generate", []) => Self::Generate,
            ("broadcast", &[message]) => Self::Broadcast(message),
            ("add", &[delta]) => Self::Add(delta),
            ("read" | "final-read", [] | [_]) => Self::Read { key: numbers.first().copied(), is_final: name != "read" },
            ("write", &[key, value]) => Self::Write { key, value },
            ("cas", &[key, from, to]) => Self::Cas { key, from, to },
            _ => return None,
        })
    }

    fn text(&self) -> String {
        let name = if self.is_final() { "final-read" } else { self.name() };
        self.arguments().iter().fold(name.to_owned(), |text, (_, number)| format!("{text} {number}"))
    }

    fn label(&self) -> Text {
        Text::plain(self.to_string())
    }

    fn request_label(&self) -> Text {
        label(self.name(), &self.arguments())
    }

    fn answered(&self, reply: &Value) -> Text {
        match self {
            Self::Broadcast(_) | Self::Add(_) | Self::Write { .. } => self.label(),
            _ => Text::plain(format!("{self} → {}", abridged(&Self::reply_text(reply), 40))),
        }
    }

    fn response_label(&self, reply: &Value) -> Text {
        let name = format!("{}_ok", self.name());
        match (self, reply) {
            (Self::Read { key: Some(_), .. }, Value::Nil) => Text::key("program.response.no-value"),
            (Self::Cas { .. }, Value::Bool(false)) => Text::key("program.response.not-swapped"),
            (Self::Broadcast(_) | Self::Add(_) | Self::Write { .. } | Self::Cas { .. }, _) => Text::plain(name),
            (Self::Echo(_) | Self::Generate | Self::Read { .. }, _) => label(&name, &[("value", result_text(reply))]),
        }
    }

    fn call(&self) -> (Value, Call) {
        let number = |number: u32| Value::Number(number.into());
        match *self {
            // They observe no shared object, and are checked without a history.
            Self::Echo(_) | Self::Generate => (Value::Nil, Call::Write(Value::Nil)),
            Self::Broadcast(message) => (Value::Nil, Call::Add(number(message))),
            Self::Add(delta) => (Value::Nil, Call::Increment(delta.into())),
            Self::Read { key, .. } => (key.map_or(Value::Nil, number), Call::Read),
            Self::Write { key, value } => (number(key), Call::Write(number(value))),
            Self::Cas { key, from, to } => (number(key), Call::CompareAndSet(number(from), number(to))),
        }
    }

    fn returned(reply: &Value) -> Option<Value> {
        Some(reply.clone())
    }

    fn reply_text(reply: &Value) -> String {
        // The messages of a read were an array.
        let is_array =
            matches!(reply, Value::Set(members) if members.iter().all(|member| matches!(member, Value::Number(_))));
        abridged(&if is_array { Value::list(reply.members().cloned()).to_string() } else { reply.to_string() }, 200)
    }
}

impl std::fmt::Display for Op {
    fn fmt(&self, formatter: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        let numbers: Vec<String> = self.arguments().iter().map(|(_, number)| number.to_string()).collect();
        write!(formatter, "{}({})", self.name(), numbers.join(", "))
    }
}
