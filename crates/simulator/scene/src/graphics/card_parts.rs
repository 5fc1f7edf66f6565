//! The parts that all forms of a card share: its border, its role and the tags on its edge.

use super::scale::{dashes, font_size, line, space, symbol};
use super::{Font, Ink, Item, Shape, Variant};
use crate::layout::Point;
use crate::{Card, Emphasis, Rect, Text, Tone, Translate};
use consistory_kernel::ProcessStatus;

/// The distance between the lines that hatch a paused card.
const HATCH_SPACING: f64 = 9.0;
/// The height of a tag, which is a small label on a card's edge.
const TAG_HEIGHT: f64 = font_size::SMALL + space::S;
/// The space between a tag's text and each of its ends.
const TAG_PADDING: f64 = space::M;
/// Half the width of a cross that is drawn in a circle, relative to the circle's radius.
const CROSS_PER_RADIUS: f64 = 0.4;

impl Card {
    /// Returns whether the node is crashed or not a member.
    pub(crate) fn is_down(&self) -> bool {
        matches!(self.status, ProcessStatus::Crashed | ProcessStatus::Absent)
    }

    /// Returns whether the node is paused or has an emphasised role, such as leader. A notable role is shown even on
    /// the smallest cards.
    pub(crate) fn has_notable_role(&self) -> bool {
        self.status == ProcessStatus::Paused || (self.status == ProcessStatus::Up && self.emphasis != Emphasis::Plain)
    }

    /// Returns the colour of the node's name.
    pub(crate) fn name_ink(&self) -> Ink {
        if self.is_down() { Ink::Faint } else { Ink::Text }
    }

    /// Returns the colour of [the node's role or status](Self::shown_role).
    pub(crate) fn role_ink(&self) -> Ink {
        match (self.status, self.emphasis) {
            (ProcessStatus::Crashed, _) => Ink::Tone(Tone::Bad),
            (ProcessStatus::Absent, _) => Ink::Faint,
            (ProcessStatus::Paused, _) => Ink::Text,
            (ProcessStatus::Up, Emphasis::Plain) => Ink::Soft,
            (ProcessStatus::Up, Emphasis::Tentative | Emphasis::Strong) => Ink::of_text(self.tone),
        }
    }

    /// Returns the tone of things that matter only while the node is up, such as its timer.
    pub(crate) fn running_tone(&self) -> Tone {
        if self.status == ProcessStatus::Up { self.tone } else { Tone::Muted }
    }
}

/// Returns the background of a card: grey if the node is down, and hatched if it is paused.
pub(crate) fn background(card: &Card, rect: Rect, radius: f64) -> Vec<Shape> {
    let ink = match card.status {
        ProcessStatus::Up | ProcessStatus::Paused => Ink::Card,
        ProcessStatus::Crashed => Ink::Panel,
        ProcessStatus::Absent => Ink::Paper,
    };
    let mut shapes = vec![Shape::rounded(rect, radius).filled(ink)];
    if card.status == ProcessStatus::Paused {
        // The inset keeps the hatching inside the rounded corners.
        let area = rect.expanded(-radius / 3.0);
        // Each hatch line rises to the right at 45°. It starts at `start_x`, at the height of the bottom edge.
        // The first lines start to the left of the area, so that the top left corner is hatched too.
        let starts = (1..).map(|number| area.left() - area.height + f64::from(number) * HATCH_SPACING);
        let clipped_line = |start_x: f64| {
            let left = start_x.max(area.left());
            let right = (start_x + area.height).min(area.right());
            [left, right].map(|x| Point { x, y: area.bottom() - (x - start_x) })
        };
        let lines = starts.take_while(|x| *x < area.right()).map(clipped_line);
        shapes.push(Shape::segments(lines).stroked(Ink::Line, line::THIN));
    }
    shapes
}

/// Returns the border of a card, whose style shows the role. If a violation involves the node, `mark` is the
/// tone that replaces the border's usual colour.
pub(crate) fn border(card: &Card, rect: Rect, radius: f64, mark: Option<Tone>) -> Shape {
    let emphasis = if card.is_down() { Emphasis::Plain } else { card.emphasis };
    let width = match emphasis {
        Emphasis::Strong => line::HEAVY,
        Emphasis::Plain if mark.is_none() => line::THIN,
        Emphasis::Plain | Emphasis::Tentative => line::THICK,
    };
    let role_ink = if emphasis == Emphasis::Plain { Ink::LineStrong } else { Ink::Tone(card.tone) };
    let is_dashed = emphasis == Emphasis::Tentative || card.status == ProcessStatus::Absent;
    // With this inset, a thin border lies exactly inside the card.
    let inset = line::THIN / 2.0;
    let line = Shape::rounded(rect.expanded(-inset), radius).stroked(mark.map_or(role_ink, Ink::Tone), width);
    Shape { dashes: is_dashed.then_some(dashes::LONG), is_border: true, ..line }
}

/// Returns a cross of the usual size. It marks a crashed node or a lost message.
pub(crate) fn cross(centre: Point) -> Shape {
    cross_in(Rect::square(centre, symbol::CROSS), line::THICK)
}

/// Returns a cross in a circle, which hides the lines behind it.
pub(crate) fn circled_cross(centre: Point, radius: f64, scale: f64) -> [Shape; 2] {
    let circle = Shape::circle(centre, radius).filled(Ink::Card).stroked(Ink::Tone(Tone::Bad), line::THIN * scale);
    [circle, cross_in(Rect::square(centre, CROSS_PER_RADIUS * radius), line::REGULAR * scale)]
}

/// Returns a cross from corner to corner of a box.
pub(crate) fn cross_in(rect: Rect, width: f64) -> Shape {
    let diagonal = |from: f64, to: f64| [Point { x: rect.left(), y: from }, Point { x: rect.right(), y: to }];
    let diagonals = [diagonal(rect.top(), rect.bottom()), diagonal(rect.bottom(), rect.top())];
    Shape::segments(diagonals.into_iter()).stroked(Ink::Tone(Tone::Bad), width)
}

/// Returns a short text in a box with round ends. The box starts at `left`, and is vertically centred on `y`.
pub(crate) fn tag(text: String, tone: Tone, left: f64, y: f64) -> Item {
    let width = Font::REGULAR.width(&text) + 2.0 * TAG_PADDING;
    let mut item = Item::at("tag", Rect::from_top_left(left, y - TAG_HEIGHT / 2.0, width, TAG_HEIGHT));
    let pill = Shape::rounded(item.bounds.centred(), TAG_HEIGHT / 2.0);
    item.shapes.push(pill.filled(Ink::Card).stroked(Ink::Tone(tone), line::THIN));
    item.write_centred(text, Point::default(), Font::REGULAR, Ink::of_text(tone));
    item
}

/// Returns where the fault tags of a standard card start, which is below the card's outline.
pub(crate) fn fault_tags_start(card: Rect, outline: Rect, variant: Variant) -> Point {
    Point { x: card.left() + variant.inset(), y: outline.bottom() + space::S }
}

/// Returns a tag for each fault of a node, in a row that starts at `start`.
pub(crate) fn fault_tags(card: &Card, start: Point, translate: Translate<'_>) -> Vec<Item> {
    let mut left = start.x;
    let mut tags = Vec::new();
    for fault in card.health.labels() {
        let tag = tag(translate(&fault.text), Tone::Bad, left, start.y);
        left = tag.bounds.right() + space::XXS;
        let title = Some(translate(&Text::key(fault.explanation)));
        tags.push(Item { key: fault.explanation.to_owned(), title, ..tag });
    }
    tags
}
