//! Decides where the badge and the role go on a small card, so that neither is truncated.

use crate::Card;
use crate::graphics::scale::{font_size, space};
use crate::graphics::{Font, Variant};

/// The width that a card's timer takes from the name's line.
pub(super) const TIMER_ROOM: f64 = 14.0;
/// The gap between two texts on a line.
const GAP: f64 = space::XXS;
/// The font of a node's name.
const NAME_FONT: Font = Font::sized(font_size::BODY);
const FONT: Font = Font::REGULAR;

/// The position of a badge, at the right side of its card.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum BadgePlace {
    /// Beside the name.
    Name,
    /// Beside the last line of the role.
    Role,
    /// On a line below the role.
    Below,
    /// On the card's top edge.
    Edge,
}

/// The texts of a small card, fitted to its width.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct CardHeading {
    /// The role, in one or two lines below the name.
    pub role: Vec<String>,
    /// Whether the role starts beside the name instead, aligned right, because the card has only two lines.
    pub is_role_raised: bool,
    /// The badge.
    pub badge: String,
    /// Where the badge is.
    pub badge_place: BadgePlace,
}

impl CardHeading {
    /// The total horizontal padding of a badge.
    pub const BADGE_PADDING: f64 = 4.0;

    /// Fits the translated role and badge into a card of `width`. Only a text that no arrangement has room for is
    /// truncated.
    pub fn fit(card: &Card, role: &str, badge: &str, variant: Variant, width: f64) -> Self {
        let room = width - 2.0 * variant.inset();
        let timer_room = if card.timer.is_some() { TIMER_ROOM } else { 0.0 };
        let beside_name = room - timer_room - NAME_FONT.width(&card.name) - GAP;
        let has_third_line = matches!(variant, Variant::Compact | Variant::Mini);
        let first_line = if has_third_line { room } else { beside_name };
        let split_role = if FONT.width(role) > room { split(role, first_line) } else { None };
        let lines = match split_role {
            Some((first, second)) => vec![first.to_owned(), FONT.truncate(second, room)],
            // A long word may reach into the padding.
            None => vec![FONT.truncate(role, room + variant.inset())],
        };
        let is_role_raised = lines.len() > 1 && !has_third_line;
        let beside_role = room - lines.last().map_or(0.0, |line| FONT.width(line)) - GAP;
        let fits = |room: f64| !is_role_raised && FONT.width(badge) + Self::BADGE_PADDING <= room;
        let badge_place = if badge.is_empty() || fits(beside_name) {
            BadgePlace::Name
        } else if fits(beside_role) {
            BadgePlace::Role
        } else if has_third_line && lines.len() == 1 {
            BadgePlace::Below
        } else {
            BadgePlace::Edge
        };
        // A card of one line shows its badge whole or not at all.
        let is_one_line = matches!(variant, Variant::Name | Variant::Tiny);
        let badge = if is_one_line { badge.to_owned() } else { FONT.truncate(badge, room - Self::BADGE_PADDING) };
        Self { role: lines, is_role_raised, badge, badge_place }
    }

    /// Returns the number of lines inside the card, including the name's.
    pub fn lines(&self) -> usize {
        usize::from(!self.is_role_raised) + self.role.len() + usize::from(self.badge_place == BadgePlace::Below)
    }
}

/// Splits a text after the longest part that fits into `width`: at a space, after a hyphen or within Chinese.
fn split(text: &str, width: f64) -> Option<(&str, &str)> {
    let parts = text.char_indices().skip(1).map(|(index, _)| text.split_at(index));
    // Chinese characters start at U+2E80. A line may break before any of them, but not before closing punctuation.
    let is_break = |(first, second): &(&str, &str)| {
        first.ends_with([' ', '-']) || second.starts_with(|next| next >= '\u{2e80}' && !"，、）".contains(next))
    };
    let parts = parts.filter(is_break).map(|(first, second)| (first.trim_end(), second));
    parts.take_while(|(first, _)| FONT.width(first) <= width).last()
}
