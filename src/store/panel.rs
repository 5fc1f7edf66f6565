//! The contents of the side panel, and their numbers in links.

/// A panel that can be made active.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) enum Panel {
    /// The walkthrough and its suggestions.
    #[default]
    Story,
    /// The event feed.
    Feed,
    /// The details of the selection.
    Inspector,
    /// The log matrix.
    Log,
    /// The space-time diagram.
    Diagram,
    /// Messages in flight.
    Messages,
    /// The client history.
    History,
    /// The differences between two instants or branches.
    Compare,
    /// The checked properties.
    Safety,
    Parameters,
    /// The protocol's rules, and what goes wrong without them.
    Rules,
    /// The live pseudocode, and the article about the protocol.
    Algorithm,
    /// The outcomes of the same actions under other settings.
    Outcomes,
    /// The editor of the run's SQL script.
    Script,
    /// The sequence diagram.
    Sequence,
}

impl Panel {
    /// All panels. Links store the index, so the order must not change.
    pub(crate) const ALL: [Self; 15] = [
        Self::Log,
        Self::Messages,
        Self::History,
        Self::Safety,
        Self::Inspector,
        Self::Parameters,
        Self::Story,
        Self::Feed,
        Self::Diagram,
        Self::Compare,
        Self::Rules,
        Self::Algorithm,
        Self::Outcomes,
        Self::Script,
        Self::Sequence,
    ];

    /// The number in a link that was made while the side panel was closed.
    pub(crate) const NONE: u8 = u8::MAX;

    /// Returns the panel with this number in a link. An unknown number, as from a newer version, gives none.
    pub(crate) fn in_link(number: u8) -> Option<Self> {
        Self::ALL.get(usize::from(number)).copied()
    }

    /// Returns the panel's number in a link.
    pub(crate) fn number(self) -> u8 {
        let position = Self::ALL.iter().position(|panel| *panel == self);
        position.and_then(|position| u8::try_from(position).ok()).unwrap_or(0)
    }
}
