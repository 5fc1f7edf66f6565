//! Values that clients write and read.

use std::collections::BTreeSet;
use std::fmt;
use std::rc::Rc;

/// A value in a client history.
#[derive(Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Value {
    /// No value; the content of an unwritten key.
    #[default]
    Nil,
    /// A boolean.
    Bool(bool),
    /// An integer.
    Number(i64),
    /// A string.
    Text(Rc<str>),
    /// An ordered list.
    List(Rc<[Value]>),
    /// An unordered set.
    Set(Rc<BTreeSet<Value>>),
}

impl Value {
    /// Creates a list.
    pub fn list(values: impl IntoIterator<Item = Self>) -> Self {
        Self::List(values.into_iter().collect())
    }

    /// Creates a set.
    pub fn set(values: impl IntoIterator<Item = Self>) -> Self {
        Self::Set(Rc::new(values.into_iter().collect()))
    }

    /// Creates a string.
    pub fn text(text: &str) -> Self {
        Self::Text(Rc::from(text))
    }

    /// Iterates over the members of a list or set, in order. Other values have none.
    pub fn members(&self) -> Box<dyn Iterator<Item = &Self> + '_> {
        match self {
            Self::List(list) => Box::new(list.iter()),
            Self::Set(set) => Box::new(set.iter()),
            Self::Nil | Self::Bool(_) | Self::Number(_) | Self::Text(_) => Box::new(std::iter::empty()),
        }
    }

    /// Returns the members of a list of two.
    pub fn as_pair(&self) -> Option<(&Self, &Self)> {
        let Self::List(list) = self else { return None };
        if let [first, second] = &**list { Some((first, second)) } else { None }
    }
}

impl From<i64> for Value {
    fn from(number: i64) -> Self {
        Self::Number(number)
    }
}

impl fmt::Display for Value {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        let (open, close) = match self {
            Self::Nil => return formatter.write_str("nil"),
            Self::Bool(boolean) => return write!(formatter, "{boolean}"),
            Self::Number(number) => return write!(formatter, "{number}"),
            Self::Text(text) => return write!(formatter, "{text:?}"),
            Self::List(_) => ("[", "]"),
            Self::Set(_) => ("{", "}"),
        };
        formatter.write_str(open)?;
        for (index, member) in self.members().enumerate() {
            if index > 0 {
                formatter.write_str(" ")?;
            }
            write!(formatter, "{member}")?;
        }
        formatter.write_str(close)
    }
}
