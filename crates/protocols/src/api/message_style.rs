//! The style and description of each kind of message, from which the cluster view and its legend are drawn.

use crate::{AnySpec, Glyph};
use consistory_kernel::Payload;
use consistory_scene::{LegendEntry, Shape, Sign, Text, Tone};

/// How a kind of message is drawn and described.
#[derive(Clone, Copy, Debug)]
pub struct MessageLook {
    /// The message's name in the paper. Empty for client requests and responses.
    pub name: &'static str,
    /// The letter on the glyph.
    pub letter: char,
    /// The shape of the glyph.
    pub shape: Shape,
    /// Whether the glyph is filled (requests and notifications) or hollow (responses).
    pub filled: bool,
    /// The translation key of the description.
    pub says: &'static str,
}

/// A message type with a style for each kind. Implement it with the `messages!` macro.
pub trait Looks: Payload {
    /// One style per kind, indexed by [`Payload::kind`], followed by any alternative style.
    const LOOKS: &'static [MessageLook];

    /// Returns the style of this message's kind.
    fn look(&self) -> &'static MessageLook {
        &Self::LOOKS[usize::from(self.kind())]
    }
}

/// The style of client requests.
pub const REQUEST: MessageLook = MessageLook::filled("", 'C', Shape::Hexagon, "message.says.request");

/// The style of responses to clients.
pub const RESPONSE: MessageLook = MessageLook::hollow("", 'C', Shape::Hexagon, "message.says.response");

impl MessageLook {
    /// Creates the style of a request or notification.
    pub const fn filled(name: &'static str, letter: char, shape: Shape, says: &'static str) -> Self {
        Self { name, letter, shape, filled: true, says }
    }

    /// Creates the style of a response.
    pub const fn hollow(name: &'static str, letter: char, shape: Shape, says: &'static str) -> Self {
        Self { name, letter, shape, filled: false, says }
    }

    /// Returns a glyph in this style, with an outcome and a colour.
    pub const fn glyph(&self, sign: Sign, tone: Tone) -> Glyph {
        Glyph { letter: self.letter, shape: self.shape, filled: self.filled, sign, tone }
    }

    fn explained(&self, name: Text, tone: Tone) -> LegendEntry {
        let Self { letter, shape, filled, says, .. } = *self;
        LegendEntry { letter, shape, filled, tone, name, says: Text::key(says) }
    }
}

/// Returns a legend entry for each of a protocol's messages, followed by the client request and response.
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

    /// Styles are unique within a protocol, so that the legend is unambiguous.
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
