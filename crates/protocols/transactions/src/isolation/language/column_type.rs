//! The declared type of a column, which converts and limits its values.

use super::time::{Time, TimeForm};
use super::value::Value;
use crate::isolation::short::KeyType;
use core::fmt;
use rust_decimal::{Decimal, RoundingStrategy};

/// The names of the integer types, with their numbers of bits.
const INTEGERS: [(&str, u8); 5] = [("tinyint", 8), ("smallint", 16), ("mediumint", 24), ("int", 32), ("bigint", 64)];
/// The types without parameters.
const PLAIN: [(&str, Kind); 5] = [
    ("text", Kind::Text),
    ("boolean", Kind::Boolean),
    ("numeric", Kind::Numeric),
    ("double", Kind::Double),
    ("date", Kind::Time { form: TimeForm::Date, digits: 0 }),
];

/// The SQL type of a column. It displays as one word, such as `int`, `int-unsigned`, `varchar(8)`, `decimal(9,2)` or
/// `timestamp(0)`.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct ColumnType(pub(crate) Kind);

/// The kinds of types. Run digests hash the variants' positions, so their order must not change.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(crate) enum Kind {
    Integer {
        bits: u8,
        is_unsigned: bool,
    },
    Char(u32),
    Varchar(u32),
    Text,
    Boolean,
    Decimal {
        /// The total number of digits.
        digits: u8,
        /// The number of digits after the point.
        scale: u8,
    },
    /// A decimal number of any scale.
    Numeric,
    /// A floating-point number, which the simulator represents as a decimal one.
    Double,
    Time {
        form: TimeForm,
        /// The number of digits in the fraction of a second.
        digits: u8,
    },
}

/// Why a column cannot store a value.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(crate) enum Misfit {
    TooLarge,
    /// The value is not of the type, and does not convert to it.
    Invalid,
}

impl ColumnType {
    pub(crate) const BIGINT: Self = Self(Kind::Integer { bits: 64, is_unsigned: false });

    /// Parses the word that `Display` writes.
    pub fn parse(word: &str) -> Option<Self> {
        let (base_name, is_unsigned) = word.strip_suffix("-unsigned").map_or((word, false), |base| (base, true));
        if let Some(&(_, bits)) = INTEGERS.iter().find(|(name, _)| *name == base_name) {
            return Some(Self(Kind::Integer { bits, is_unsigned }));
        }
        if let Some(&(_, kind)) = PLAIN.iter().find(|(name, _)| *name == word) {
            return Some(Self(kind));
        }
        let (name, arguments) = word.strip_suffix(')')?.split_once('(')?;
        Some(Self(match name {
            "char" => Kind::Char(arguments.parse().ok()?),
            "varchar" => Kind::Varchar(arguments.parse().ok()?),
            "time" => Kind::Time { form: TimeForm::TimeOfDay, digits: arguments.parse().ok()? },
            "timestamp" => Kind::Time { form: TimeForm::Timestamp, digits: arguments.parse().ok()? },
            "decimal" => {
                let (digits, scale) = arguments.split_once(',')?;
                Kind::Decimal { digits: digits.parse().ok()?, scale: scale.parse().ok()? }
            }
            _ => return None,
        }))
    }

    /// Returns how a key of this type is ordered. Every type other than an integer counts as text.
    pub(crate) fn key_type(self) -> KeyType {
        if matches!(self.0, Kind::Integer { .. }) { KeyType::Integer } else { KeyType::Text }
    }

    pub(crate) fn is_unsigned(self) -> bool {
        matches!(self.0, Kind::Integer { is_unsigned: true, .. })
    }

    /// Converts a value as storing it would. Returns `None` if it does not fit.
    pub fn cast(self, value: &Value) -> Option<Value> {
        self.store(value).ok()
    }

    /// Returns whether the type is `char`, `varchar` or `text`.
    pub fn is_text(self) -> bool {
        matches!(self.0, Kind::Char(_) | Kind::Varchar(_) | Kind::Text)
    }

    /// Converts a value to this type, and checks that it is within the type's limits.
    pub(crate) fn store(self, value: &Value) -> Result<Value, Misfit> {
        let stored = if value.is_null() { Value::Null } else { self.convert(value)? };
        if self.holds(&stored) { Ok(stored) } else { Err(Misfit::TooLarge) }
    }

    /// Returns whether a value is within this type's limits. The value must already have this type.
    pub(crate) fn holds(self, value: &Value) -> bool {
        match (self.0, value) {
            (Kind::Integer { bits, is_unsigned }, Value::Integer(number)) => {
                let value_count = 1_i128 << bits;
                let least = if is_unsigned { 0 } else { -value_count / 2 };
                (least..least + value_count).contains(&(*number).into())
            }
            (Kind::Decimal { digits, .. }, Value::Decimal(number)) => {
                // The mantissa is the number without its decimal point: 1250 for 12.50.
                let mantissa = number.mantissa().unsigned_abs();
                let used_digits = if mantissa == 0 { 0 } else { mantissa.ilog10() + 1 };
                used_digits <= digits.into()
            }
            (Kind::Char(length) | Kind::Varchar(length), Value::Text(text)) => text.chars().count() <= length as usize,
            _ => true,
        }
    }

    fn convert(self, value: &Value) -> Result<Value, Misfit> {
        let number = || to_decimal(value).ok_or(Misfit::Invalid);
        Ok(match self.0 {
            Kind::Integer { .. } if let Some(integer) = value.integer() => Value::Integer(integer),
            Kind::Integer { .. } => {
                let whole_number = rounded(number()?, 0).mantissa();
                Value::Integer(whole_number.try_into().map_err(|_| Misfit::TooLarge)?)
            }
            Kind::Decimal { scale, .. } => Value::Decimal(rounded(number()?, scale.into())),
            Kind::Numeric => Value::Decimal(number()?),
            Kind::Double => Value::Decimal(number()?.normalize()),
            Kind::Char(_) => Value::Text(value.to_string().trim_end_matches(' ').into()),
            Kind::Varchar(_) | Kind::Text => Value::Text(value.to_string().into()),
            Kind::Boolean => Value::Boolean(parse_boolean(value).ok_or(Misfit::Invalid)?),
            Kind::Time { form, digits } => {
                let time = if let Value::Time(time) = value { Some(*time) } else { Time::parse(&value.to_string()) };
                Value::Time(time.ok_or(Misfit::Invalid)?.as_form(form, digits))
            }
        })
    }
}

/// Converts a number, or a text that spells a number, to a decimal.
fn to_decimal(value: &Value) -> Option<Decimal> {
    match value.text() {
        Some(text) => Value::number(text.trim())?.decimal(),
        None => value.decimal(),
    }
}

/// Rounds or pads a number to exactly `scale` digits after the point. As in `PostgreSQL` and `MySQL`, a half is rounded
/// away from zero.
pub(super) fn rounded(number: Decimal, scale: u32) -> Decimal {
    let mut rounded = number.round_dp_with_strategy(scale, RoundingStrategy::MidpointAwayFromZero);
    rounded.rescale(scale);
    // Avoid a negative zero.
    if rounded.is_zero() {
        rounded.set_sign_negative(false);
    }
    rounded
}

fn parse_boolean(value: &Value) -> Option<bool> {
    match value.to_string().trim().to_ascii_lowercase().as_str() {
        "t" | "true" | "y" | "yes" | "on" | "1" => Some(true),
        "f" | "false" | "n" | "no" | "off" | "0" => Some(false),
        _ => None,
    }
}

impl fmt::Display for ColumnType {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self.0 {
            Kind::Integer { bits, is_unsigned } => {
                let (name, _) = INTEGERS.iter().find(|(_, width)| *width == bits).ok_or(fmt::Error)?;
                write!(formatter, "{name}{}", if is_unsigned { "-unsigned" } else { "" })
            }
            Kind::Char(length) => write!(formatter, "char({length})"),
            Kind::Varchar(length) => write!(formatter, "varchar({length})"),
            Kind::Decimal { digits, scale } => write!(formatter, "decimal({digits},{scale})"),
            Kind::Time { form: TimeForm::TimeOfDay, digits } => write!(formatter, "time({digits})"),
            Kind::Time { form: TimeForm::Timestamp, digits } => write!(formatter, "timestamp({digits})"),
            plain => {
                let (name, _) = PLAIN.iter().find(|(_, kind)| *kind == plain).ok_or(fmt::Error)?;
                formatter.write_str(name)
            }
        }
    }
}
