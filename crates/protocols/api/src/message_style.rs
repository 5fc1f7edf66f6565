//! The style and description of each kind of message, from which the cluster view and its legend are drawn.

use crate::{AnySpec, Glyph};
use consistory_kernel::{AnyWorld, Never, Opaque, Payload};
use consistory_scene::{Field, LegendEntry, Shape, Sign, Text, Tone};

/// How a kind of message is drawn and described.
#[derive(Clone, Copy, Debug)]
pub struct MessageStyle {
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

/// Returns the name of a kind of message.
pub type KindNames = fn(u8) -> Option<&'static str>;

/// Names the messages of a protocol in which each run has its own kinds.
pub trait MessageNames: Sync {
    /// Returns the name of a message.
    fn of_message(&self, message: &Opaque) -> Option<String>;

    /// Returns the name of a kind in the run to which `world` belongs.
    fn of_kind(&self, world: &AnyWorld, kind: u8) -> Option<String>;
}

/// A message type with a style for each kind. Implement it with [`#[derive(Message)]`](crate::Message).
pub trait StyledMessage: Payload {
    /// One style per kind, indexed by [`Payload::kind`], followed by any alternative style.
    const LOOKS: &'static [MessageStyle];

    /// The renamed messages, as pairs of the current name and the released name.
    const ALIASES: &'static [(&'static str, &'static str)] = &[];

    /// Names the kinds, if they are known only at run time. [`StyledMessage::look`] must then be overridden.
    const KIND_NAMES: Option<KindNames> = None;

    /// Likewise, if they differ from run to run.
    const RUN_NAMES: Option<&'static dyn MessageNames> = None;

    /// The translation keys that name the [inspector's fields](StyledMessage::inspector_fields), for tests of the
    /// translations.
    const FIELD_KEYS: &'static [&'static str] = &[];

    /// Returns the style of this message's kind.
    fn look(&self) -> &'static MessageStyle {
        &Self::LOOKS[usize::from(self.kind())]
    }

    /// Returns whether this message is a positive or a negative reply.
    fn sign(&self) -> Sign {
        Sign::None
    }

    /// Returns the default of [`Render::message_label`](crate::Render::message_label).
    fn diagram_label(&self) -> Option<Text> {
        None
    }

    /// Returns the default of [`Render::message_fields`](crate::Render::message_fields).
    fn inspector_fields(&self) -> Vec<Field> {
        Vec::new()
    }

    /// Returns the default of [`Render::is_periodic`](crate::Render::is_periodic). Unless it is derived or overridden, it
    /// is true for a message named `Heartbeat`.
    fn is_sent_periodically(&self) -> bool {
        self.look().name == "Heartbeat"
    }
}

impl StyledMessage for Never {
    const LOOKS: &'static [MessageStyle] = &[];
}

/// The style of client requests.
pub(crate) const REQUEST: MessageStyle = MessageStyle::filled("", 'C', Shape::Hexagon, "message.says.request");

/// The style of responses to clients.
pub(crate) const RESPONSE: MessageStyle = MessageStyle::hollow("", 'C', Shape::Hexagon, "message.says.response");

impl MessageStyle {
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

    fn legend_entry(&self, name: Text, tone: Tone) -> LegendEntry {
        let Self { letter, shape, filled, says, .. } = *self;
        LegendEntry { letter, shape, filled, tone, name, says: Text::key(says) }
    }
}

/// Returns a legend entry for each of a protocol's messages, followed by the client request and response.
pub fn legend(spec: &AnySpec) -> Vec<LegendEntry> {
    let name = |style: &MessageStyle| Text::plain(style.name);
    let client_entries = [(REQUEST, "message.request"), (RESPONSE, "message.response")];
    let client_entries = client_entries.map(|(style, name)| style.legend_entry(Text::key(name), Tone::Client));
    spec.messages.iter().map(|style| style.legend_entry(name(style), Tone::Neutral)).chain(client_entries).collect()
}
