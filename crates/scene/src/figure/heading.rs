//! Decides where the badge and the role go on a card that has two lines.

use super::font::Font;
use crate::Card;

/// The horizontal padding and border of the card, the room for its timer, and the gap before its badge.
const INSETS: f64 = 16.0;
const TIMER: f64 = 15.0;
const GAP: f64 = 3.0;
/// The horizontal padding of a badge.
const BADGE_PADDING: f64 = 6.0;
/// The font of a node's name, which is serif and no wider than this one.
const NAME_FONT: Font = Font::sized(14.0);

/// The texts of a small card, fitted to its width.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct CardHeading {
    /// The role, on the second line.
    pub role: String,
    /// The badge.
    pub badge: String,
    /// Whether the badge is beside the role, because it does not fit beside the name.
    pub is_badge_below: bool,
}

impl CardHeading {
    /// Fits the translated role and badge into a card of `width`, and truncates them if there is no other way.
    pub fn fit(card: &Card, role: &str, badge: &str, width: f64) -> Self {
        let (font, room) = (Font::REGULAR, width - INSETS);
        let timer = if card.timer.is_some() { TIMER } else { 0.0 };
        let beside = |used: f64| room - used - GAP - BADGE_PADDING;
        let (above, below) = (beside(timer + NAME_FONT.width(&card.name)), beside(font.width(role)));
        let is_badge_below = font.width(badge) > above && below > above;
        let badge = font.truncate(badge, above.max(below));
        Self { role: font.truncate(role, room), badge, is_badge_below }
    }
}
