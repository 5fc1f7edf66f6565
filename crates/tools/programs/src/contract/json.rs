//! Formats the checkers' values as JSON. This reverses the conversion in [`value`](super::message::value).
//!
//! The checkers' values have no objects, and no numbers other than 64-bit integers. JSON's objects and other numbers
//! are therefore encoded as sets:
//!
//! - The object `{"a": 1}` is the set that contains the list `["a", 1]`.
//! - The number `1.5` is the set that contains only the text `"1.5"`.

use consistory_checks::Value;
use std::fmt::{self, Display, Formatter};

/// Displays a value as JSON. The keys of an object are sorted.
pub(crate) struct AsJson<'a>(pub(crate) &'a Value);

impl Display for AsJson<'_> {
    fn fmt(&self, formatter: &mut Formatter<'_>) -> fmt::Result {
        let members = || self.0.members();
        match self.0 {
            Value::Nil => formatter.write_str("null"),
            Value::Bool(_) | Value::Number(_) => self.0.fmt(formatter),
            Value::Text(text) => serde_json::Value::from(&**text).fmt(formatter),
            // The set encodes an object.
            Value::Set(_) if members().all(|member| entry(member).is_some()) => {
                enclose(formatter, '{', members().filter_map(entry), '}')
            }
            // Any other set encodes a number, or is written as an array. A list is always an array.
            Value::Set(_) | Value::List(_) => match number_text(self.0) {
                Some(number) => formatter.write_str(number),
                None => enclose(formatter, '[', members().map(AsJson), ']'),
            },
        }
    }
}

/// If a value is a set that encodes a number, such as `1.5`, returns the number's text.
fn number_text(value: &Value) -> Option<&str> {
    let Value::Set(members) = value else { return None };
    let Value::Text(text) = members.first()? else { return None };
    (members.len() == 1).then_some(text)
}

/// Displays a member of a set as a field of an object, if it encodes one.
fn entry(member: &Value) -> Option<impl Display> {
    let Value::List(pair) = member else { return None };
    let [key @ Value::Text(_), value] = &**pair else { return None };
    Some(fmt::from_fn(move |formatter| write!(formatter, "{}:{}", AsJson(key), AsJson(value))))
}

impl super::Op {
    /// Displays a result of this operation as JSON.
    ///
    /// A read without a key can return a real set of elements, which is written as an array. [`AsJson`] could mistake
    /// that set for an encoded object or number.
    pub(crate) fn result_json(&self, result: &Value) -> impl Display {
        fmt::from_fn(move |formatter| match (self, result) {
            (Self::Read { key: None, .. }, Value::Set(members)) => {
                enclose(formatter, '[', members.iter().map(AsJson), ']')
            }
            _ => AsJson(result).fmt(formatter),
        })
    }
}

/// Writes items separated by commas, between two brackets.
fn enclose(formatter: &mut Formatter<'_>, open: char, items: impl Iterator<Item: Display>, close: char) -> fmt::Result {
    write!(formatter, "{open}")?;
    for (index, item) in items.enumerate() {
        write!(formatter, "{}{item}", if index == 0 { "" } else { "," })?;
    }
    write!(formatter, "{close}")
}
