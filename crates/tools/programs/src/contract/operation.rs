//! The clients' operations: their requests, the responses that they accept, and their form in a history.

use super::json::AsJson;
use super::label::label;
use super::log::{LogOp, Positions};
use super::message::{Message, field, value};
use super::transaction::Transaction;
use super::workload::Workload;
use crate::options::{Options, Version};
use crate::script::{Fault, FaultKind};
use Op::{Add, AddElement, Broadcast, Log, Subtract, Write};
use consistory_checks::{Call, Object, Value};
use consistory_kernel::{Operation, RequestError};
use consistory_protocol_api::ClientOp;
use consistory_protocol_api::blocks::labels::shortened;
use consistory_scene::Text;
use consistory_session::words::args::plain;
use serde_json::Value as Json;

pub(super) const KEY_DOES_NOT_EXIST: i64 = 20;
pub(super) const PRECONDITION_FAILED: i64 = 22;
/// The errors after which an operation has not happened and never will.
const DEFINITE: [i64; 9] = [1, 10, 11, 12, 14, KEY_DOES_NOT_EXIST, 21, PRECONDITION_FAILED, 30];

/// An operation of any workload. Digests depend on the order of the variants.
#[derive(Clone, Debug, PartialEq, Hash)]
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
    AddElement(u32),
    Subtract(u32),
    Log(LogOp),
    Txn(Transaction),
}

impl Op {
    /// Returns the `type` of its request.
    pub(crate) fn name(&self) -> &'static str {
        match self {
            Self::Echo(_) => "echo",
            Self::Generate => "generate",
            Self::Broadcast(_) => "broadcast",
            Self::Add(_) | Self::AddElement(_) | Self::Subtract(_) => "add",
            Self::Read { .. } => "read",
            Self::Write { .. } => "write",
            Self::Cas { .. } => "cas",
            Self::Log(op) => op.name(),
            Self::Txn(_) => "txn",
        }
    }

    fn arguments(&self) -> Vec<(&'static str, Json)> {
        match *self {
            Self::Generate | Self::Read { key: None, .. } => Vec::new(),
            Self::Echo(number) => vec![("echo", number.into())],
            Self::Broadcast(message) => vec![("message", message.into())],
            Self::Add(delta) => vec![("delta", delta.into())],
            Self::Subtract(delta) => vec![("delta", (-i64::from(delta)).into())],
            Self::AddElement(element) => vec![("element", element.into())],
            Self::Read { key: Some(key), .. } => vec![("key", key.into())],
            Self::Write { key, value } => vec![("key", key.into()), ("value", value.into())],
            Self::Cas { key, from, to } => vec![("key", key.into()), ("from", from.into()), ("to", to.into())],
            Self::Log(ref op) => op.arguments(),
            Self::Txn(ref transaction) => vec![("txn", transaction.json())],
        }
    }

    /// Returns the arguments as they are shown.
    fn shown_arguments(&self) -> Vec<String> {
        match self {
            Self::Txn(transaction) => transaction.words(),
            _ => self.arguments().iter().map(|(_, json)| json.to_string()).collect(),
        }
    }

    pub(crate) fn is_final(&self) -> bool {
        match self {
            Self::Read { is_final, .. } | Self::Txn(Transaction { is_final, .. }) => *is_final,
            _ => matches!(self, Self::Log(op) if op.scan().is_some()),
        }
    }

    /// Returns whether its response is only an acknowledgement.
    fn has_no_result(&self) -> bool {
        matches!(self, Broadcast(_) | Add(_) | Subtract(_) | AddElement(_) | Write { .. } | Log(LogOp::Commit(_)))
    }

    pub(crate) fn belongs_to(&self, workload: Workload) -> bool {
        match self {
            Self::Echo(_) => workload == Workload::Echo,
            Self::Generate => workload == Workload::UniqueIds,
            Self::Broadcast(_) => workload == Workload::Broadcast,
            Self::Add(_) => matches!(workload, Workload::GCounter | Workload::PnCounter),
            Self::Subtract(_) => workload == Workload::PnCounter,
            Self::AddElement(_) => workload == Workload::GSet,
            Self::Read { key: None, .. } => workload.is_eventual(),
            Self::Read { .. } | Self::Write { .. } | Self::Cas { .. } => workload == Workload::LinKv,
            Self::Log(_) => workload == Workload::Kafka,
            Self::Txn(transaction) => transaction.belongs_to(workload),
        }
    }

    /// Formats the operation with its result, which is cut to about `characters` characters.
    pub(crate) fn with_result(&self, result: &Value, characters: usize) -> String {
        match self {
            _ if self.has_no_result() => self.to_string(),
            Self::Txn(transaction) => {
                shortened(&transaction.format_with_reads(result), self.to_string().len() + characters)
            }
            Self::Log(op) => format!("{self} → {}", shortened(&op.result_text(result), characters)),
            _ => format!("{self} → {}", shortened(&self.result_json(result).to_string(), characters)),
        }
    }

    /// Returns the text that must be echoed.
    pub(crate) fn payload(&self) -> Option<String> {
        if let Self::Echo(number) = self { Some(format!("Please echo {number}")) } else { None }
    }

    /// Returns the fields of its request.
    pub(crate) fn request(&self, id: u32) -> String {
        let mut fields = vec![format!(r#""type":"{}","msg_id":{id}"#, self.name())];
        match self.payload() {
            Some(payload) => fields.push(format!(r#""echo":"{payload}""#)),
            None => fields.extend(self.arguments().iter().map(|(name, json)| format!(r#""{name}":{json}"#))),
        }
        fields.join(",")
    }

    /// Reads a response. The outer error says why the response is invalid. The inner error is a valid `error` response.
    pub(crate) fn result(&self, options: &Options, response: &Message) -> Result<Result<Value, RequestError>, Fault> {
        let workload = options.workload;
        let fields = response.fields();
        let malformed = |text| Fault { kind: FaultKind::MalformedResponse, text, line: response.line };
        let lacks = |key, name: &str| malformed(response.error(key).with("field", plain(name)));
        let integer = |name| field::<i64>(&fields, name).ok_or_else(|| lacks("program.error.integer", name));
        let any_value =
            |name| fields.get(name).copied().and_then(value).ok_or_else(|| lacks("program.error.field", name));
        if &*response.name == "error" {
            let code = if options.version < Version::Third { Some(integer("code")?) } else { field(&fields, "code") };
            return Ok(self.error(code));
        }
        if response.name.strip_suffix("_ok") != Some(self.name()) {
            return Err(malformed(response.error("program.error.type").with("request", plain(self.name()))));
        }
        Ok(Ok(match (self, workload) {
            (Self::Echo(_), _) => any_value("echo")?,
            (Self::Generate, _) => any_value("id")?,
            (Self::Cas { .. }, _) => Value::Bool(true),
            (Self::Broadcast(_) | Self::Add(_) | Self::Subtract(_) | Self::AddElement(_) | Self::Write { .. }, _) => {
                Value::Nil
            }
            (Self::Log(op), _) => op.result(response).map_err(malformed)?,
            (Self::Txn(transaction), _) => {
                transaction.result(workload, response).map_err(|text| Fault::new(text, response.line))?
            }
            (Self::Read { .. }, Workload::GCounter | Workload::PnCounter) => integer("value")?.into(),
            (Self::Read { .. }, Workload::Broadcast | Workload::GSet) => {
                let name = if workload == Workload::GSet { "value" } else { "messages" };
                let list = match any_value(name)? {
                    Value::List(list) => list,
                    // Go encodes an empty slice like this, and Maelstrom's schema allows it.
                    Value::Nil => [].into(),
                    _ => return Err(lacks("program.error.array", name)),
                };
                // A result with duplicates stays a list, so that the checker reports them.
                let set = Value::set(list.iter().cloned());
                if set.members().count() == list.len() { set } else { Value::List(list) }
            }
            (Self::Read { .. }, _) => any_value("value")?,
        }))
    }

    /// Interprets an error code. Errors 20 and 22 say something about the state, so unlike in Maelstrom they count as
    /// results that the checker must explain.
    fn error(&self, code: Option<i64>) -> Result<Value, RequestError> {
        match (self, code) {
            (Self::Read { key: Some(_), .. }, Some(KEY_DOES_NOT_EXIST)) => Ok(Value::Nil),
            (Self::Cas { .. }, Some(KEY_DOES_NOT_EXIST | PRECONDITION_FAILED)) => Ok(Value::Bool(false)),
            (_, Some(code)) if DEFINITE.contains(&code) => Err(RequestError::fatal("program.response.definite")),
            // The operation may still take effect.
            _ => Err(RequestError::fatal("program.response.indefinite").uncertain()),
        }
    }
}

impl Operation for Op {
    type Reply = Value;
    type Memory = Positions;

    fn remember(&self, reply: &Value, positions: &mut Positions) {
        if let Self::Log(op) = self {
            op.remember(reply, positions);
        }
    }

    fn recall(&mut self, positions: &Positions) {
        if let Self::Log(op) = self {
            op.resolve_to_poll(positions);
        }
    }

    fn follow_up(&self, reply: Option<&Value>) -> Option<Self> {
        if let Self::Log(op) = self { op.follow_up(reply).map(Self::Log) } else { None }
    }
}

impl ClientOp for Op {
    const OBJECT: Object = Workload::LinKv.object();
    const FORMS: &'static [&'static str] = Workload::LinKv.forms();

    fn parse(text: &str) -> Option<Self> {
        let words: Vec<&str> = text.split_whitespace().collect();
        let (&name, arguments) = words.split_first()?;
        match (name, arguments) {
            ("txn", _) => return Transaction::parse(arguments.iter().copied()).map(Self::Txn),
            ("final-txn", _) => {
                return Transaction::final_read([&Transaction::parse(arguments.iter().copied())?]).map(Self::Txn);
            }
            ("add", [delta]) if delta.starts_with('-') => {
                return delta[1..].parse().ok().filter(|delta| *delta > 0).map(Self::Subtract);
            }
            _ => {}
        }
        let numbers: Vec<u32> = arguments.iter().map(|word| word.parse().ok()).collect::<Option<_>>()?;
        Some(match (name, numbers.as_slice()) {
            ("echo", &[number]) => Self::Echo(number),
            ("generate", []) => Self::Generate,
            ("broadcast", &[message]) => Self::Broadcast(message),
            ("add", &[delta]) => Self::Add(delta),
            ("read" | "final-read", [] | [_]) => Self::Read { key: numbers.first().copied(), is_final: name != "read" },
            ("write", &[key, value]) => Self::Write { key, value },
            ("cas", &[key, from, to]) => Self::Cas { key, from, to },
            ("add-element", &[element]) => Self::AddElement(element),
            _ => Self::Log(LogOp::parse(name, &numbers)?),
        })
    }

    fn text(&self) -> String {
        let name = match self {
            Self::Log(op) => return op.text(),
            Self::AddElement(_) => "add-element".to_owned(),
            _ if self.is_final() => format!("final-{}", self.name()),
            _ => self.name().to_owned(),
        };
        [vec![name], self.shown_arguments()].concat().join(" ")
    }

    fn label(&self) -> Text {
        Text::plain(self.to_string())
    }

    fn request_label(&self) -> Text {
        match self {
            Self::Txn(transaction) => label(self.name(), &[("txn", transaction.words().join(", "))]),
            _ => label(self.name(), &self.arguments()),
        }
    }

    fn answered(&self, reply: &Value) -> Text {
        Text::plain(self.with_result(reply, 40))
    }

    fn response_label(&self, reply: &Value) -> Text {
        let name = format!("{}_ok", self.name());
        match (self, reply) {
            (Self::Read { key: Some(_), .. }, Value::Nil) => Text::key("program.response.no-value"),
            (Self::Cas { .. }, Value::Bool(false)) => Text::key("program.response.not-swapped"),
            _ if self.has_no_result() || matches!(self, Self::Cas { .. }) => Text::plain(name),
            (Self::Log(op), _) => label(&name, &[("value", op.result_text(reply))]),
            _ => label(&name, &[("value", self.result_json(reply))]),
        }
    }

    fn call(&self) -> (Value, Call) {
        let number = |number: u32| Value::Number(number.into());
        match *self {
            // These are checked without a history.
            Self::Echo(_) | Self::Generate | Self::Log(_) => (Value::Nil, Call::Write(Value::Nil)),
            Self::Broadcast(element) | Self::AddElement(element) => (Value::Nil, Call::Add(number(element))),
            Self::Subtract(delta) => (Value::Nil, Call::Increment(-i64::from(delta))),
            Self::Txn(ref transaction) => (Value::Nil, transaction.call()),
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
        // An empty set is either a read without elements or an empty object. The operation is unknown here, so assume
        // the read, which is much more common.
        if *reply == Value::set([]) { "[]".to_owned() } else { shortened(&AsJson(reply).to_string(), 200) }
    }
}

impl std::fmt::Display for Op {
    fn fmt(&self, formatter: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        write!(formatter, "{}({})", self.name(), self.shown_arguments().join(", "))
    }
}
