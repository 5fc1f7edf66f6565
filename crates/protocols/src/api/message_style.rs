//! How messages look, and what each of them says: a row for each look, from which the stage and the legend are drawn.

use crate::{AnySpec, Glyph};
use consistory_kernel::Payload;
use consistory_scene::{LegendEntry, Shape, Sign, Text, Tone};

/// How messages of a kind look, and what they say.
#[derive(Clone, Copy, Debug)]
pub struct MessageLook {
    /// The name of the kind in the source; nothing for what clients send and are sent.
    pub name: &'static str,
    /// Its letter.
    pub letter: char,
    /// Its shape.
    pub shape: Shape,
    /// Filled where it asks or tells, hollow where it answers.
    pub filled: bool,
    /// The word key of what such a message says.
    pub says: &'static str,
}

/// Messages that say how they look; `messages!` writes it.
pub trait Looks: Payload {
    /// One of each kind, in the order of their numbers, then what looks otherwise.
    const LOOKS: &'static [MessageLook];

    /// The look of its kind.
    fn look(&self) -> &'static MessageLook {
        &Self::LOOKS[usize::from(self.kind())]
    }
}

/// What clients ask.
pub const REQUEST: MessageLook = MessageLook::filled("", 'C', Shape::Hexagon, "message.says.request");

/// What clients are answered.
pub const RESPONSE: MessageLook = MessageLook::hollow("", 'C', Shape::Hexagon, "message.says.response");

impl MessageLook {
    /// Of a message that asks or tells.
    pub const fn filled(name: &'static str, letter: char, shape: Shape, says: &'static str) -> Self {
        Self { name, letter, shape, filled: true, says }
    }

    /// Of a message that answers.
    pub const fn hollow(name: &'static str, letter: char, shape: Shape, says: &'static str) -> Self {
        Self { name, letter, shape, filled: false, says }
    }

    /// A glyph that looks like that, with an outcome and a tint.
    pub const fn glyph(&self, sign: Sign, tone: Tone) -> Glyph {
        Glyph { letter: self.letter, shape: self.shape, filled: self.filled, sign, tone }
    }

    fn explained(&self, name: Text, tone: Tone) -> LegendEntry {
        let Self { letter, shape, filled, says, .. } = *self;
        LegendEntry { letter, shape, filled, tone, name, says: Text::key(says) }
    }
}

/// Every message of a protocol, with those of clients.
pub fn messages(spec: &AnySpec) -> Vec<LegendEntry> {
    let name = |look: &MessageLook| Text::plain(look.name);
    let of_clients = [(REQUEST, "message.request"), (RESPONSE, "message.response")];
    let of_clients = of_clients.map(|(look, name)| look.explained(Text::key(name), Tone::Client));
    spec.messages.iter().map(|look| look.explained(name(look), Tone::Neutral)).chain(of_clients).collect()
}

#[cfg(test)]
mod tests {
    use super::messages;
    use crate::SPECS;
    use crate::api::words;
    use consistory_scene::LegendEntry;

    #[test]
    fn every_kind_of_message_is_explained_in_both_languages() {
        for spec in SPECS {
            let (id, looks, signs) = (spec.id, spec.messages, messages(spec));
            assert_eq!(signs.len(), looks.len() + 2, "{id}: clients send two kinds");
            for sign in &signs {
                assert!(!sign.name.args.is_empty() || words::template("en", sign.name.key).is_some(), "{id}: {sign:?}");
                for language in ["en", "zh"] {
                    assert!(words::template(language, sign.says.key).is_some(), "{id} in {language}: {sign:?}");
                }
            }
        }
    }

    /// No two messages of a protocol look alike, so that what is on the stage can be looked up.
    #[test]
    fn every_look_has_one_meaning() {
        for spec in SPECS {
            let (id, signs) = (spec.id, messages(spec));
            for (position, sign) in signs.iter().enumerate() {
                let same = |other: &&LegendEntry| {
                    (other.letter, other.shape, other.filled) == (sign.letter, sign.shape, sign.filled)
                };
                assert_eq!(signs[..position].iter().find(same), None, "{id}: {sign:?}");
            }
        }
    }
}
