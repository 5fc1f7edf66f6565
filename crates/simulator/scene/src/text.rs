//! Translatable text and semantic colours.

use crate::key::{self, Key};
use consistory_kernel::{Fact, ProcessId, Time};
use serde::{Deserialize, Serialize};

/// The key of the template `%{text}`.
const PLAIN: &str = "plain";

/// A sentence or label: a key from a `words.yml`, and the arguments for its `%{name}` placeholders.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Text {
    /// The word key, for example `raft.role.leader`.
    #[serde(deserialize_with = "key::deserialize")]
    pub key: Key,
    /// Arguments by placeholder name.
    #[serde(deserialize_with = "key::deserialize_pairs")]
    pub args: Vec<(Key, Arg)>,
}

impl Default for Text {
    fn default() -> Self {
        Self::plain("")
    }
}

/// A function that writes a [`Text`] in the reader's language.
pub type Translate<'a> = &'a dyn Fn(&Text) -> String;

/// The value of a placeholder in a [`Text`].
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Arg {
    /// A plain number.
    Number(i64),
    /// A process, shown by its name (`n1`, `c1`).
    Process(ProcessId),
    /// A virtual time or duration in microseconds, shown in milliseconds.
    Time(Time),
    /// Untranslated text from a user or protocol, such as a key, a value or a file position.
    Plain(String),
    /// Another word key without arguments.
    Word(#[serde(deserialize_with = "key::deserialize")] Key),
    /// Another text.
    Text(Box<Text>),
}

impl From<Fact> for Arg {
    fn from(fact: Fact) -> Self {
        match fact {
            Fact::Number(number) => Self::Number(number),
            Fact::Process(process) => Self::Process(process),
            Fact::Time(time) => Self::Time(time),
            Fact::Word(key) => Self::Word(key),
            Fact::Name(name) => Self::Plain(name.into_iter().take_while(|byte| *byte != 0).map(char::from).collect()),
        }
    }
}

/// Creates a [`Text`] from its key and its arguments: `text!("key", node = id, term = 3)`. A name without a value, as in
/// `text!("key", node)`, stands for the variable of that name.
#[macro_export]
macro_rules! text {
    (@value $name:ident) => { $name };
    (@value $name:ident $value:expr) => { $value };
    ($key:expr $(, $name:ident $(= $value:expr)?)* $(,)?) => {
        $crate::Text::key($key)
            $(.with(stringify!($name), $crate::IntoArg::into_arg($crate::text!(@value $name $($value)?))))*
    };
}

/// A value that can fill a placeholder. A time is a plain `u64`, so it needs [`Arg::Time`].
pub trait IntoArg {
    /// Converts it.
    fn into_arg(self) -> Arg;
}

macro_rules! conversions {
    ($($type:ty => $convert:expr,)*) => {$(
        impl IntoArg for $type {
            #[inline]
            fn into_arg(self) -> Arg {
                $convert(self)
            }
        }
    )*};
}

conversions! {
    Arg => core::convert::identity,
    ProcessId => Arg::Process,
    String => Arg::Plain,
    Text => |text| Arg::Text(Box::new(text)),
    usize => |count| Arg::Number(i64::try_from(count).unwrap_or(i64::MAX)),
    i64 => Arg::Number,
    u32 => |number: u32| Arg::Number(number.into()),
    u16 => |number: u16| Arg::Number(number.into()),
    u64 => |number: u64| Arg::Plain(number.to_string()),
    char => |letter: char| Arg::Plain(letter.to_string()),
}

impl<T: IntoArg + Clone> IntoArg for &T {
    fn into_arg(self) -> Arg {
        self.clone().into_arg()
    }
}

impl Text {
    /// Creates a text without arguments.
    pub fn key(key: &'static str) -> Self {
        Self { key, args: Vec::new() }
    }

    /// Adds an argument.
    #[must_use]
    pub fn with(mut self, name: &'static str, arg: Arg) -> Self {
        self.args.push((name, arg));
        self
    }

    /// Creates a text that is shown verbatim, for data that has no translation.
    pub fn plain(text: impl Into<String>) -> Self {
        Self { key: PLAIN, args: vec![("text", Arg::Plain(text.into()))] }
    }

    /// Returns whether the text has no words of its own, and only shows its argument `text`.
    pub fn is_plain(&self) -> bool {
        self.key == PLAIN
    }

    /// Returns a copy in which each argument, also of nested texts, is replaced if `change` returns another.
    #[must_use]
    pub fn map_args(&self, change: &dyn Fn(&Arg) -> Option<Arg>) -> Self {
        let changed = |arg: &Arg| match arg {
            Arg::Text(inner) => inner.map_args(change).into_arg(),
            _ => change(arg).unwrap_or_else(|| arg.clone()),
        };
        Self { key: self.key, args: self.args.iter().map(|(name, arg)| (*name, changed(arg))).collect() }
    }

    /// Returns the argument for a placeholder.
    pub fn arg(&self, name: &str) -> Option<&Arg> {
        self.args.iter().find(|(placeholder, _)| *placeholder == name).map(|(_, arg)| arg)
    }
}

/// A semantic colour. The page maps it to a colour, a pattern and a weight.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub enum Tone {
    /// No particular meaning.
    #[default]
    Neutral,
    /// Less important than its surroundings.
    Muted,
    /// The term, ballot or epoch with this number modulo 6.
    Epoch(u8),
    /// A success.
    Good,
    /// A failure or a violation.
    Bad,
    /// Worth attention.
    Warning,
    /// Client activity.
    Client,
}

impl Tone {
    /// The names of the tones in stylesheets.
    pub const NAMES: [&str; 12] = [
        "epoch-0", "epoch-1", "epoch-2", "epoch-3", "epoch-4", "epoch-5", "neutral", "muted", "good", "bad", "warning",
        "client",
    ];

    /// Returns its index in [`Tone::NAMES`].
    pub fn index(self) -> usize {
        match self {
            Self::Epoch(epoch) => usize::from(epoch % 6),
            Self::Neutral => 6,
            Self::Muted => 7,
            Self::Good => 8,
            Self::Bad => 9,
            Self::Warning => 10,
            Self::Client => 11,
        }
    }

    /// Returns the tone of a ballot, or of another number for which 0 means that there is none. The tone of 0 is
    /// neutral.
    pub fn epoch(number: u64) -> Self {
        if number == 0 { Self::Neutral } else { Self::nth(number) }
    }

    /// Returns the tone of a term, a view or an epoch. They are counted from 0, which has a colour like any other.
    pub fn nth(number: u64) -> Self {
        Self::Epoch(u8::try_from(number % 6).unwrap_or(0))
    }
}
