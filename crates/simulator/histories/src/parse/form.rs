//! The data model that EDN and JSON are parsed into, and its conversion to history values.

use super::cursor::Cursor;
use super::{edn, json};
use crate::Message;
use consistory_checks::Value;
use std::borrow::Cow;
use std::collections::BTreeSet;

/// A parsed EDN or JSON value. Strings borrow from the file where possible.
#[derive(Clone, Debug, PartialEq)]
pub(crate) enum Form<'t> {
    Nil,
    Bool(bool),
    Number(i64),
    /// A JSON number with a fraction or an exponent, or of more than 64 bits.
    Float(f64),
    /// The text of an integer that does not fit in an `i64`, or of a malformed EDN number.
    OtherNumber(Cow<'t, str>),
    Text(Cow<'t, str>),
    /// An EDN keyword or symbol.
    Word(Cow<'t, str>),
    List(Vec<Form<'t>>),
    Set(Vec<Form<'t>>),
    Map(Vec<(Form<'t>, Form<'t>)>),
}

impl Form<'_> {
    /// Returns the content of a string, keyword or symbol, without leading colons.
    pub(crate) fn word(&self) -> Option<&str> {
        if let Self::Text(word) | Self::Word(word) = self { Some(word.trim_start_matches(':')) } else { None }
    }

    /// Converts the form to a history value.
    pub(crate) fn value(&self) -> Result<Value, Message> {
        let all = |members: &[Self]| members.iter().map(Self::value).collect::<Result<Vec<_>, _>>();
        Ok(match self {
            Self::Nil => Value::Nil,
            Self::Bool(boolean) => Value::Bool(*boolean),
            Self::Number(number) => Value::Number(*number),
            Self::Float(number) => match exact_integer(*number) {
                Some(number) => Value::Number(number),
                None => return Err(Message::new("value.fraction").with("number", number)),
            },
            Self::OtherNumber(number) => return Err(Message::new("value.fraction").with("number", number)),
            Self::Text(text) | Self::Word(text) => Value::text(text),
            Self::List(members) => Value::list(all(members)?),
            Self::Set(members) => {
                let set = Value::set(all(members)?);
                if set.members().count() < members.len() {
                    return Err(Message::new("edn.member-twice"));
                }
                set
            }
            Self::Map(_) => return Err(Message::new("value.map")),
        })
    }

    /// Like [`Self::value`], but converts a map to a list of pairs.
    pub(crate) fn value_with_map(&self) -> Result<Value, Message> {
        let Self::Map(pairs) = self else { return self.value() };
        let pair = |(key, value): &(Self, Self)| Ok(Value::list([number_or_value(key)?, number_or_value(value)?]));
        let pairs = pairs.iter().map(pair).collect::<Result<Vec<_>, Message>>()?;
        let keys: BTreeSet<_> = pairs.iter().map(|pair| pair.members().next()).collect();
        if keys.len() < pairs.len() {
            return Err(Message::new("edn.key-twice"));
        }
        Ok(Value::list(pairs))
    }

    /// Like [`Self::value_with_map`], but also converts the map in each member `[:poll {…}]`.
    pub(crate) fn value_with_polls(&self) -> Result<Value, Message> {
        let Self::List(accesses) = self else { return self.value_with_map() };
        let convert = |access: &Self| match access {
            Self::List(parts) if parts.first().and_then(Self::word) == Some("poll") => {
                parts.iter().map(Self::value_with_map).collect::<Result<Vec<_>, _>>().map(Value::list)
            }
            _ => access.value(),
        };
        accesses.iter().map(convert).collect::<Result<Vec<_>, _>>().map(Value::list)
    }

    /// Converts a generated id, which may be any data because it is only compared. A map becomes a set of pairs, and a
    /// number that a value cannot hold becomes its text.
    pub(crate) fn id(&self) -> Result<Value, Message> {
        let all = |members: &[Self]| members.iter().map(Self::id).collect::<Result<Vec<_>, _>>();
        let pair = |(key, value): &(Self, Self)| Ok(Value::list([key.id()?, value.id()?]));
        match self {
            Self::OtherNumber(number) => Ok(Value::text(number)),
            // A larger number may have lost digits, which would make different ids equal.
            Self::Float(number) if number.fract() != 0.0 => Ok(Value::text(&number.to_string())),
            Self::List(members) => all(members).map(Value::list),
            Self::Set(members) => all(members).map(Value::set),
            Self::Map(pairs) => pairs.iter().map(pair).collect::<Result<Vec<_>, Message>>().map(Value::set),
            Self::Nil | Self::Bool(_) | Self::Number(_) | Self::Float(_) | Self::Text(_) | Self::Word(_) => {
                self.value()
            }
        }
    }
}

/// Converts a float such as `2.0` to an integer. Returns `None` if it has a fraction or is too large to be exact.
pub(crate) fn exact_integer(number: f64) -> Option<i64> {
    const EXACT: f64 = 9_007_199_254_740_992.0;
    #[expect(clippy::cast_possible_truncation, reason = "the value is an integer well within 64 bits")]
    (number.fract() == 0.0 && number.abs() < EXACT).then_some(number as i64)
}

/// Converts a form to a value, treating numeric strings as numbers, because JSON object keys are always strings.
fn number_or_value(form: &Form<'_>) -> Result<Value, Message> {
    let number = form.word().and_then(|word| word.parse().ok());
    number.map_or_else(|| form.value(), |number| Ok(Value::Number(number)))
}

/// Parses a value entered by the user: JSON, EDN, or otherwise a plain string. A map becomes a list of pairs.
pub fn parse_value(text: &str) -> Result<Value, Message> {
    let cursor = Cursor::new(text);
    let is_all = |(_, length): &(Form<'_>, usize)| text[*length..].trim().is_empty();
    let form = match json::read(&cursor).ok().filter(is_all) {
        Some((form, _)) => form,
        // Input that is not JSON is EDN if it starts like EDN, and a plain string otherwise.
        None if text == "nil" => Form::Nil,
        None if text.starts_with(['[', '(', '{', '#', ':', '"']) => {
            edn::read(&cursor, text).ok().filter(is_all).ok_or_else(|| Message::new("value.typed"))?.0
        }
        None => Form::Text(Cow::Borrowed(text)),
    };
    form.value_with_map()
}
