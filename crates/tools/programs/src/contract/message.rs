//! Messages: one JSON object with `src`, `dest` and `body` per line.

use consistory_checks::Value;
use consistory_protocol_api::blocks::labels::shortened;
use consistory_scene::{Text, text};
use consistory_session::words::args::plain;
use serde::Deserialize;
use serde_json::Value as Json;
use serde_json::value::RawValue;
use std::collections::BTreeMap;
use std::rc::Rc;

/// The maximum length of a message, in bytes.
pub const LINE_BYTES_MAX: usize = 4 << 20;

/// The fields of a body, as they were written.
pub(crate) type Fields<'a> = BTreeMap<String, &'a RawValue>;

/// A well-formed message.
#[derive(Clone, Debug)]
pub(crate) struct Message {
    /// The line, as its sender wrote it.
    pub(crate) text: Rc<str>,
    pub(crate) src: Rc<str>,
    pub(crate) dest: Rc<str>,
    /// The body's `type`, or empty.
    pub(crate) name: Rc<str>,
    /// The number that the run gives to that `type`. It is set when the message is sent.
    pub(crate) kind: u8,
    pub(crate) in_reply_to: Option<u64>,
    /// The line of the script that sent it.
    pub(crate) line: Option<u32>,
}

#[derive(Deserialize)]
struct Envelope<'a> {
    src: Rc<str>,
    dest: Rc<str>,
    #[serde(borrow)]
    body: Fields<'a>,
}

impl Message {
    pub(crate) fn parse(text: &str, line: Option<u32>) -> Result<Self, Text> {
        // Serde would also accept an array of the three fields.
        if !text.trim_start().starts_with('{') {
            return Err(quoting("program.error.not-message", text));
        }
        let Envelope { src, dest, body } = serde_json::from_str(text).map_err(|error| malformed(text, &error))?;
        let name = field(&body, "type").unwrap_or_default();
        Ok(Self { text: text.into(), src, dest, name, kind: 0, in_reply_to: field(&body, "in_reply_to"), line })
    }

    pub(crate) fn fields(&self) -> Fields<'_> {
        serde_json::from_str(&self.text).map(|envelope: Envelope<'_>| envelope.body).unwrap_or_default()
    }

    /// Returns the name under which its `type` is shown.
    pub(crate) fn short_name(&self) -> String {
        if self.name.is_empty() { "…".to_owned() } else { shortened(&self.name, 24) }
    }

    /// Returns an error that quotes this message.
    pub(crate) fn error(&self, key: &'static str) -> Text {
        quoting(key, &self.text)
    }
}

/// Says why a line that begins like an object is no message.
fn malformed(text: &str, error: &serde_json::Error) -> Text {
    /// The name of each field, the character with which its JSON must start, and the word key of the error if it does
    /// not.
    const EXPECTED: [(&str, char, &str); 3] = [
        ("src", '"', "program.error.envelope-string"),
        ("dest", '"', "program.error.envelope-string"),
        ("body", '{', "program.error.envelope-object"),
    ];
    let invalid = |error: &serde_json::Error| quoting("program.error.json", text).with("reason", plain(error));
    let fields: Fields<'_> = match serde_json::from_str(text) {
        Ok(fields) => fields,
        Err(error) => return invalid(&error),
    };
    // An object with none of the envelope's fields is probably a line of a structured log.
    if !fields.keys().any(|key| EXPECTED.iter().any(|(name, ..)| key.eq_ignore_ascii_case(name))) {
        return quoting("program.error.not-message", text);
    }
    for (name, start, mistyped) in EXPECTED {
        let key = match fields.get(name) {
            Some(json) if json.get().starts_with(start) => continue,
            Some(_) => mistyped,
            None => "program.error.envelope-missing",
        };
        return quoting(key, text).with("field", plain(name));
    }
    invalid(error)
}

fn quoting(key: &'static str, output: &str) -> Text {
    text!(key, output = plain(shortened(output, 300)))
}

/// Formats a message. The names need no escapes.
pub(crate) fn envelope(src: &str, dest: &str, fields: &str) -> String {
    format!(r#"{{"src":"{src}","dest":"{dest}","body":{{{fields}}}}}"#)
}

/// Gives a well-formed message an `id`, which Maelstrom adds to every envelope. A forwarded one loses its old id.
pub(crate) fn with_id(message: &str, id: u64) -> String {
    let without_id = || {
        let mut fields: Fields<'_> = serde_json::from_str(message).ok()?;
        fields.remove("id")?;
        serde_json::to_string(&fields).ok()
    };
    let rewritten = if message.contains(r#""id""#) { without_id() } else { None };
    let message = rewritten.as_deref().unwrap_or(message).trim_end();
    format!(r#"{},"id":{id}}}"#, message.strip_suffix('}').unwrap_or(message))
}

/// Returns a field, if it exists and has the expected type.
pub(super) fn field<'a, T: Deserialize<'a>>(fields: &Fields<'a>, name: &str) -> Option<T> {
    serde_json::from_str(fields.get(name)?.get()).ok()
}

/// Converts JSON for the checkers. Equal JSON values give equal results, and different ones different results.
pub(super) fn value(json: &RawValue) -> Option<Value> {
    // The parser rejects deeply nested JSON, which bounds the recursion below.
    Some(match serde_json::from_str(json.get()).ok()? {
        Json::Null => Value::Nil,
        Json::Bool(value) => Value::Bool(value),
        Json::String(text) => Value::text(&text),
        // Any number but a 64-bit integer is kept as its text, because an id may have more digits than a float. The set
        // around the text distinguishes it from a string.
        Json::Number(number) => number.as_i64().map_or_else(|| Value::set([Value::text(json.get())]), Value::Number),
        Json::Array(_) => {
            let items: Vec<&RawValue> = serde_json::from_str(json.get()).ok()?;
            Value::List(items.into_iter().map(value).collect::<Option<_>>()?)
        }
        Json::Object(_) => {
            let fields: Fields<'_> = serde_json::from_str(json.get()).ok()?;
            let pairs = fields.iter().map(|(name, json)| Some(Value::list([Value::text(name), value(json)?])));
            Value::set(pairs.collect::<Option<Vec<_>>>()?)
        }
    })
}
