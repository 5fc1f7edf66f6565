//! The declared type of a column, which limits its values.

use super::key::{Key, KeyType};
use core::fmt;

/// The names of the integer types, with their numbers of bits.
const INTEGERS: [(&str, u8); 5] = [("tinyint", 8), ("smallint", 16), ("mediumint", 24), ("int", 32), ("bigint", 64)];

/// A type of SQL. It displays as one word: `int`, `int-unsigned`, `varchar(8)` or `text`.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct ColumnType(pub(super) Kind);

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(super) enum Kind {
    Integer { bits: u8, is_unsigned: bool },
    Char(u32),
    Varchar(u32),
    Text,
}

impl ColumnType {
    /// Parses the word that it displays as.
    pub fn parse(word: &str) -> Option<Self> {
        let length = |name: &str| word.strip_prefix(name)?.strip_prefix('(')?.strip_suffix(')')?.parse().ok();
        let signed = word.strip_suffix("-unsigned");
        let integer = INTEGERS.iter().find(|(name, _)| *name == signed.unwrap_or(word));
        let kind = match integer {
            Some(&(_, bits)) => Kind::Integer { bits, is_unsigned: signed.is_some() },
            None if word == "text" => Kind::Text,
            None => length("char").map(Kind::Char).or(length("varchar").map(Kind::Varchar))?,
        };
        Some(Self(kind))
    }

    /// Returns whether it holds integers or texts.
    pub fn key_type(self) -> KeyType {
        match self.0 {
            Kind::Integer { .. } => KeyType::Integer,
            Kind::Char(_) | Kind::Varchar(_) | Kind::Text => KeyType::Text,
        }
    }

    pub(super) fn is_unsigned(self) -> bool {
        matches!(self.0, Kind::Integer { is_unsigned: true, .. })
    }

    /// Returns whether a column of this type can store a value.
    pub(super) fn holds(self, value: Key) -> bool {
        match (self.0, value) {
            (Kind::Integer { bits, is_unsigned }, Key::Integer(number)) => {
                let count = 1_i128 << bits;
                let least = if is_unsigned { 0 } else { -count / 2 };
                (least..least + count).contains(&number.into())
            }
            (Kind::Char(most) | Kind::Varchar(most), Key::Text(text)) => text.to_string().len() <= most as usize,
            _ => true,
        }
    }
}

impl fmt::Display for ColumnType {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self.0 {
            Kind::Integer { bits, is_unsigned } => {
                let (name, _) = INTEGERS.iter().find(|(_, own)| *own == bits).ok_or(fmt::Error)?;
                write!(formatter, "{name}{}", if is_unsigned { "-unsigned" } else { "" })
            }
            Kind::Char(most) => write!(formatter, "char({most})"),
            Kind::Varchar(most) => write!(formatter, "varchar({most})"),
            Kind::Text => formatter.write_str("text"),
        }
    }
}
