//! What a protocol says of its properties, its rules and its messages: a row for each.

use consistory_scene::{Expectation, Severity};

/// A property that a protocol promises.
#[derive(Clone, Copy, Debug)]
pub struct Property {
    /// Its id in scenarios and on the command line.
    pub id: &'static str,
    /// The word key of its name; its explanation has the same key with `.says`.
    pub name: &'static str,
    /// The word key of its explanation.
    pub says: &'static str,
    /// Where the source states it.
    pub source: &'static str,
    /// What it promises.
    pub expectation: Expectation,
    /// The word key of a sentence that says when the protocol does not keep it, by design; none if it always does as long
    /// as no disk forgets. A run is told of it only where it is so: see [`crate::AnySpec::beyond`].
    pub beyond: Option<&'static str>,
    /// Which part of consensus it is, for protocols that solve that.
    pub part: Option<Part>,
    /// What harm it is that it has come true.
    pub harm: Option<Severity>,
}

/// A part of consensus, in the order in which it is taught.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Part {
    /// Only what was proposed is decided.
    Validity,
    /// No two decide differently.
    Agreement,
    /// Nobody decides twice and differently.
    Integrity,
    /// Everybody who stays up decides.
    Termination,
}

impl Part {
    /// The word key of its name.
    pub const fn name(self) -> &'static str {
        match self {
            Self::Validity => "part.validity",
            Self::Agreement => "part.agreement",
            Self::Integrity => "part.integrity",
            Self::Termination => "part.termination",
        }
    }
}

impl Property {
    /// A property with nothing beyond what it promises.
    pub const fn new(
        id: &'static str,
        name: &'static str,
        says: &'static str,
        source: &'static str,
        expectation: Expectation,
    ) -> Self {
        Self { id, name, says, source, expectation, beyond: None, part: None, harm: None }
    }

    /// The same, as a part of consensus.
    #[must_use]
    pub const fn of(self, part: Part) -> Self {
        Self { part: Some(part), ..self }
    }

    /// The same, as something that nobody wants to happen.
    #[must_use]
    pub const fn harmful(self, harm: Severity) -> Self {
        Self { harm: Some(harm), ..self }
    }

    /// The same, but for runs that this word key is about: see [`crate::AnySpec::beyond`].
    #[must_use]
    pub const fn unless(self, beyond: Option<&'static str>) -> Self {
        Self { beyond, ..self }
    }

    /// One that holds at every step.
    pub const fn always(id: &'static str, name: &'static str, says: &'static str, source: &'static str) -> Self {
        Self::new(id, name, says, source, Expectation::Always)
    }

    /// One that is reached in some runs.
    pub const fn sometimes(id: &'static str, name: &'static str, says: &'static str, source: &'static str) -> Self {
        Self::new(id, name, says, source, Expectation::Sometimes)
    }

    /// One that is reached once faults stop and a majority is connected.
    pub const fn eventually(id: &'static str, name: &'static str, says: &'static str, source: &'static str) -> Self {
        Self::new(id, name, says, source, Expectation::Eventually)
    }
}

/// The place of a name among others, for constants that number rows.
pub(crate) const fn place(names: &[&str], name: &str) -> u8 {
    let (name, mut place) = (name.as_bytes(), 0);
    loop {
        let other = names[place as usize].as_bytes();
        let mut same = 0;
        while same < name.len() && same < other.len() && name[same] == other[same] {
            same += 1;
        }
        if same == name.len() && same == other.len() {
            return place;
        }
        place += 1;
    }
}

/// The properties of a protocol, after the words that the keys of their names begin with: a row for each, with its id, where
/// the source states it, and what else is to be said of it; or one that several protocols have, in brackets. Each name
/// becomes a constant with the property's number, which monitors and links use.
macro_rules! properties {
    ($words:literal {
        $(
            $(#[doc = $promise:literal])+
            $name:ident = $(($shared:expr))? $($when:ident $id:literal from $source:expr)? $(, $more:ident($with:expr))*;
        )+
    }) => {
        const NAMES: &[&str] = &[$(stringify!($name)),+];

        $($(#[doc = $promise])+ pub const $name: u8 = $crate::api::metadata::place(NAMES, stringify!($name));)+

        /// What the registry knows of them, by their numbers.
        pub const ROWS: &[$crate::Property] =
            &[$($crate::api::metadata::properties!(@row $words $(, $when $id $source)? $(, $shared)?)$(.$more($with))*),+];
    };
    (@row $words:literal, $when:ident $id:literal $source:expr) => {
        $crate::Property::$when($id, concat!($words, $id), concat!($words, $id, ".says"), $source)
    };
    (@row $words:literal, $shared:expr) => { $shared };
}
pub(crate) use properties;

/// A rule that can be switched off.
#[derive(Clone, Copy, Debug)]
pub struct MutantInfo {
    /// Its id in scenarios and on the command line.
    pub id: &'static str,
    /// The word key of what goes wrong.
    pub says: &'static str,
    /// The id of the property that must then fail.
    pub breaks: &'static str,
}

/// The rules of a protocol that can be switched off, after the words that the keys of their sentences begin with: a row for
/// each, with its id and the property that must then fail. Links carry the numbers of the rows.
macro_rules! mutants {
    ($words:literal {
        $($(#[doc = $wrong:literal])+ $rule:ident = $id:literal $(in $own:literal)? breaks $property:literal,)+
    }) => {
        /// A rule of the protocol, by what goes wrong without it.
        #[derive(Clone, Copy, Debug, PartialEq, Eq)]
        #[repr(u8)]
        pub enum Mutant {
            $($(#[doc = $wrong])+ $rule,)+
        }

        impl Mutant {
            /// What the registry knows of them, by their numbers.
            pub const ROWS: &'static [$crate::MutantInfo] = &[$($crate::MutantInfo {
                id: $id,
                says: $crate::api::metadata::mutants!(@key $words $($own)? ; $id),
                breaks: $property,
            }),+];
        }

        impl From<Mutant> for u8 {
            fn from(mutant: Mutant) -> Self {
                mutant as Self
            }
        }
    };
    (@key $words:literal ; $id:literal) => { concat!($words, $id) };
    (@key $words:literal $own:literal ; $id:literal) => { concat!($own, $id) };
}
pub(crate) use mutants;

/// The messages that nodes send each other, after what tells their size on the wire:
/// a row for each kind, with its name in the source, how it looks (filled where it asks
/// or tells, hollow where it answers), and the word key of what it says. Behind them may stand a look that some of them have
/// instead. Links and scenarios carry the numbers and the names.
macro_rules! messages {
    ($message:ident $(<$of:ident: $bound:path>)?, bytes $bytes:expr, {
        $($kind:ident = $name:literal $fill:ident $letter:literal $shape:ident $says:literal,)+
    } $(and $other:expr)?) => {
        impl$(<$of: $bound>)? $crate::api::message_style::Looks for $message$(<$of>)? {
            const LOOKS: &'static [$crate::api::message_style::MessageLook] = &[
                $($crate::api::message_style::MessageLook::$fill($name, $letter, consistory_scene::Shape::$shape, $says),)+
                $($other)?
            ];
        }

        impl$(<$of: $bound>)? consistory_kernel::Payload for $message$(<$of>)? {
            fn kind(&self) -> u8 {
                enum Kind {
                    $($kind,)+
                }
                match self {
                    $(Self::$kind { .. } => Kind::$kind as u8,)+
                }
            }

            fn bytes(&self) -> u32 {
                let bytes: fn(&Self) -> u32 = $bytes;
                bytes(self)
            }
        }
    };
}
pub(crate) use messages;

/// What follows from a protocol's id, among the constants of its [`crate::Spec`]: its name, and the scenarios and words of
/// its folder; `and` those of a module that it shares with a few others.
macro_rules! folder {
    ($id:literal $(and $shared:ident)?) => {
        const ID: &'static str = $id;
        const TITLE: &'static str = concat!($id, ".title");
        const SUMMARY: &'static str = concat!($id, ".summary");
        const SCENARIOS: &'static [&'static str] = $crate::api::scenarios::scenarios!($id);
        const WORDS: &'static [$crate::api::words::Words] = &[$crate::api::words::words!($id) $(, $shared::WORDS)?];
    };
}
pub(crate) use folder;
