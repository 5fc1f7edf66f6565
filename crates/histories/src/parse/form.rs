//! Parses EDN and JSON into one data model.

use super::cursor::Cursor;
use crate::{Message, ParseError, Position};
use clojure_reader::edn::Edn;
use clojure_reader::error::{Code, Error};
use consistory_checks::Value;
use serde::Deserialize;
use serde::de::{Deserializer, MapAccess, SeqAccess, Visitor};
use std::borrow::Cow;
use std::fmt;
use std::mem::{replace, take};

/// The maximum nesting depth of forms.
const DEPTH_MAX: usize = 100;

/// A parsed EDN or JSON value. Strings borrow from the file where possible.
#[derive(Clone, Debug, PartialEq)]
pub(crate) enum Form<'t> {
    Nil,
    Bool(bool),
    Number(i64),
    /// A floating-point number, or an integer that does not fit in an `i64`.
    Float(f64),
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
        match self {
            Self::Text(word) | Self::Word(word) => Some(word.trim_start_matches(':')),
            Self::Nil
            | Self::Bool(_)
            | Self::Number(_)
            | Self::Float(_)
            | Self::List(_)
            | Self::Set(_)
            | Self::Map(_) => None,
        }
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
            Self::Text(text) | Self::Word(text) => Value::text(text),
            Self::List(members) => Value::list(all(members)?),
            Self::Set(members) => Value::set(all(members)?),
            Self::Map(_) => return Err(Message::new("value.map")),
        })
    }

    /// Like [`Self::value`], but converts a map to a list of pairs.
    pub(crate) fn value_with_map(&self) -> Result<Value, Message> {
        let Self::Map(pairs) = self else { return self.value() };
        let pair = |(key, value): &(Self, Self)| Ok(Value::list([number_or_value(key)?, number_or_value(value)?]));
        Ok(Value::list(pairs.iter().map(pair).collect::<Result<Vec<_>, Message>>()?))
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
    let form = match serde_json::from_str(text) {
        Ok(form) => form,
        // Input that is not JSON is EDN if it starts like EDN, and a plain string otherwise.
        Err(_) if text == "nil" => Form::Nil,
        Err(_) if text.starts_with(['[', '(', '{', '#', ':', '"']) => {
            let invalid = || Message::new("value.typed");
            check_depth(Cursor::new(text), text).map_err(|_| invalid())?;
            clojure_reader::edn::read_string(text).map_err(|_| invalid())?.into()
        }
        Err(_) => Form::Text(Cow::Borrowed(text)),
    };
    form.value_with_map()
}

/// Parses the next JSON form, and returns it with its length in bytes.
pub(crate) fn json<'t>(cursor: &Cursor<'t>) -> Result<(Form<'t>, usize), ParseError> {
    let mut stream = serde_json::Deserializer::from_str(cursor.rest()).into_iter::<Form<'t>>();
    match stream.next() {
        Some(Ok(form)) => Ok((form, stream.byte_offset())),
        Some(Err(error)) => Err(json_error(cursor.position(), &error)),
        None => Err(ParseError::at(cursor.position(), Message::new("document.open"))),
    }
}

fn json_error(start: Position, error: &serde_json::Error) -> ParseError {
    let description = error.to_string();
    let why = description.split_once(" at line ").map_or(description.as_str(), |(what, _)| what);
    let (line, column) = (error.line().max(1), error.column().max(1));
    let column = if line == 1 { start.column + column - 1 } else { column };
    let position = Position { line: start.line + line - 1, column };
    ParseError::at(position, Message::new("document.json").with("why", why))
}

/// Parses the next EDN form, and returns it with its length in bytes.
pub(crate) fn edn<'t>(cursor: &Cursor<'t>) -> Result<(Form<'t>, usize), ParseError> {
    let rest = cursor.rest();
    match clojure_reader::edn::read(rest) {
        Ok((form, after)) => Ok((form.into(), rest.len() - after.len())),
        Err(error) => Err(edn_error(cursor, &error)),
    }
}

fn edn_error(cursor: &Cursor<'_>, error: &Error) -> ParseError {
    let message = match &error.code {
        Code::UnexpectedEOF => Message::new("edn.end"),
        Code::UnmatchedDelimiter(character) => Message::new("edn.unmatched").with("letter", character),
        Code::InvalidNumber => Message::new("edn.number"),
        Code::InvalidKeyword => Message::new("edn.keyword"),
        Code::HashMapDuplicateKey => Message::new("edn.key-twice"),
        Code::SetDuplicateKey => Message::new("edn.member-twice"),
        other => Message::new("edn.other").with("why", format!("{other:?}")),
    };
    ParseError::at(cursor.position_after(error.ptr.unwrap_or(0)), message)
}

/// Rejects nesting deep enough to overflow the stack of a recursive parser.
pub(crate) fn check_depth(cursor: Cursor<'_>, text: &str) -> Result<(), ParseError> {
    let (mut depth, mut is_in_string, mut is_in_comment, mut is_escaped) = (0_usize, false, false, false);
    for (offset, byte) in text.bytes().enumerate() {
        match byte {
            _ if is_escaped => is_escaped = false,
            _ if is_in_comment => is_in_comment = byte != b'\n',
            b'\\' => is_escaped = true,
            b'"' => is_in_string = !is_in_string,
            b';' if !is_in_string => is_in_comment = true,
            b'[' | b'(' | b'{' if !is_in_string => depth += 1,
            b']' | b')' | b'}' if !is_in_string => depth = depth.saturating_sub(1),
            _ => {}
        }
        if depth > DEPTH_MAX {
            let message = Message::new("document.deep").with("limit", DEPTH_MAX);
            return Err(ParseError::at(cursor.position_after(offset), message));
        }
    }
    Ok(())
}

impl<'t> From<Edn<'t>> for Form<'t> {
    fn from(mut form: Edn<'t>) -> Self {
        let all = |members: &mut Vec<Edn<'t>>| take(members).into_iter().map(Self::from).collect();
        match &mut form {
            Edn::Nil => Self::Nil,
            Edn::Bool(boolean) => Self::Bool(*boolean),
            Edn::Int(number) => Self::Number(*number),
            Edn::Str(text) => Self::Text(take(text)),
            Edn::Key(text) | Edn::Symbol(text) => Self::Word(take(text)),
            Edn::Vector(members) | Edn::List(members) => Self::List(all(members)),
            Edn::Set(members) => Self::Set(take(members).into_iter().map(Self::from).collect()),
            Edn::Map(pairs) => {
                Self::Map(take(pairs).into_iter().map(|(key, value)| (key.into(), value.into())).collect())
            }
            // Newer versions of Jepsen tag each operation with its type.
            Edn::Tagged(_, inner) => replace(&mut **inner, Edn::Nil).into(),
            // Floats, ratios and characters are only compared, so their text is enough.
            other => Self::Text(Cow::Owned(other.to_string())),
        }
    }
}

impl<'t> Deserialize<'t> for Form<'t> {
    fn deserialize<D: Deserializer<'t>>(deserializer: D) -> Result<Self, D::Error> {
        deserializer.deserialize_any(Json)
    }
}

struct Json;

impl<'t> Visitor<'t> for Json {
    type Value = Form<'t>;

    fn expecting(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        formatter.write_str("JSON")
    }

    fn visit_unit<E>(self) -> Result<Form<'t>, E> {
        Ok(Form::Nil)
    }

    fn visit_bool<E>(self, boolean: bool) -> Result<Form<'t>, E> {
        Ok(Form::Bool(boolean))
    }

    fn visit_i64<E>(self, number: i64) -> Result<Form<'t>, E> {
        Ok(Form::Number(number))
    }

    fn visit_u64<E>(self, number: u64) -> Result<Form<'t>, E> {
        #[expect(
            clippy::cast_precision_loss,
            reason = "such numbers are rejected; the error needs only an approximation"
        )]
        Ok(i64::try_from(number).map_or(Form::Float(number as f64), Form::Number))
    }

    fn visit_f64<E>(self, number: f64) -> Result<Form<'t>, E> {
        Ok(Form::Float(number))
    }

    fn visit_borrowed_str<E>(self, text: &'t str) -> Result<Form<'t>, E> {
        Ok(Form::Text(Cow::Borrowed(text)))
    }

    fn visit_str<E>(self, text: &str) -> Result<Form<'t>, E> {
        Ok(Form::Text(Cow::Owned(text.to_owned())))
    }

    fn visit_seq<A: SeqAccess<'t>>(self, mut members: A) -> Result<Form<'t>, A::Error> {
        let mut list = Vec::new();
        while let Some(member) = members.next_element()? {
            list.push(member);
        }
        Ok(Form::List(list))
    }

    fn visit_map<A: MapAccess<'t>>(self, mut members: A) -> Result<Form<'t>, A::Error> {
        let mut pairs = Vec::new();
        while let Some(pair) = members.next_entry()? {
            pairs.push(pair);
        }
        Ok(Form::Map(pairs))
    }
}
