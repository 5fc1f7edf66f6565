//! [`Seats`]: shows the progress toward a quorum as a row of circles, or *seats*. Each member fills one seat.

use super::block::{Element, into_block};
use super::canvas::{Canvas, Layer};
use super::sizing::Sizing;
use crate::graphics::scale::{font_size, line, space, symbol};
use crate::graphics::{Fill, Font, Ink, Item, Shape, as_length, from_middle};
use crate::layout::Point;
use crate::{IntoArg, Rect, Text, Tone};
use consistory_kernel::ProcessId;

/// The greatest radius of a seat.
const RADIUS_MAX: f64 = 17.0;
/// The least radius at which a seat shows its member's name.
pub(super) const NAMED_RADIUS: f64 = 10.5;
/// The gap between two seats, and between the seats and their label.
const GAP: f64 = space::S;
/// The least height at which the label is below the seats, instead of beside them.
const STACKED_HEIGHT: f64 = 42.0;
/// The fraction of the width that the seats may take if their label is beside them.
const SEATS_SHARE: f64 = 0.55;
/// The preferred width of the element has room for at least this many seats.
const PREFERRED_SEATS_MIN: usize = 4;

/// One seat for each member that a quorum needs, with a label that counts them.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Seats {
    key: String,
    members: Vec<ProcessId>,
    pub(super) needed: usize,
    pub(super) tone: Tone,
    labels: Vec<Text>,
}

impl Seats {
    /// Creates `needed` seats, and fills them with `members` in order. Surplus members are ignored. If `key` stays the
    /// same from step to step, the seats are animated as they fill.
    pub fn new(
        key: impl Into<String>,
        members: impl IntoIterator<Item = ProcessId>,
        needed: usize,
        tone: Tone,
    ) -> Self {
        Self { key: key.into(), members: members.into_iter().take(needed).collect(), needed, tone, labels: Vec::new() }
    }

    /// Adds a wording of the label, which gets the arguments `count` and `needed`. The first wording that fits is used.
    #[must_use]
    pub fn label(mut self, label: Text) -> Self {
        self.labels.push(label.with("count", self.members.len().into_arg()).with("needed", self.needed.into_arg()));
        self
    }

    /// Returns the size of the seats with their label.
    pub(super) fn size(&self, canvas: &Canvas<'_>, radius: f64, width_max: f64) -> Rect {
        let font = font(radius);
        let label = self.wording(canvas, font, width_max);
        let seats_width = as_length(self.needed) * (2.0 * radius + GAP);
        let height = 2.0 * radius + GAP + font.size + space::XXS;
        // If the height is too small for a label below the seats, the label goes beside the seats. That arrangement
        // takes the whole available width.
        let width = if height >= STACKED_HEIGHT { seats_width.max(font.width(&label)) } else { width_max };
        Rect { width: width.min(width_max), height, ..Rect::default() }
    }

    /// Returns the first wording of the label that fits a width, or else a count such as "2/3".
    fn wording(&self, canvas: &Canvas<'_>, font: Font, width: f64) -> String {
        let mut wordings = self.labels.iter().map(|label| canvas.translate(label));
        let count = || format!("{}/{}", self.members.len(), self.needed);
        wordings.find(|wording| font.fits(wording, width)).unwrap_or_else(count)
    }

    /// Returns the seats and their label, centred in a box.
    pub(super) fn items(&self, canvas: &mut Canvas<'_>, rect: Rect) -> Vec<Item> {
        let is_stacked = rect.height >= STACKED_HEIGHT;
        let count = as_length(self.needed.max(1));
        let label_height = space::XXL;
        let radius_for_height = if is_stacked { (rect.height - GAP - label_height) / 2.0 } else { rect.height / 2.0 };
        let seats_room = if is_stacked { rect.width } else { SEATS_SHARE * rect.width };
        let radius_for_width = (seats_room / count - GAP) / 2.0;
        let radius = radius_for_height.min(radius_for_width).clamp(symbol::SMALL_DOT, RADIUS_MAX);
        let font = font(radius);
        let width = count * (2.0 * radius + GAP) - GAP;
        let text = self.wording(canvas, font, if is_stacked { rect.width } else { rect.width - width - 2.0 * GAP });
        let mut label = Rect { width: font.width(&text), height: font.size, ..rect };
        let mut seats = Rect { width, height: 2.0 * radius, ..rect };
        if is_stacked {
            let vertical_gap = GAP + 1.0;
            let half_gap = vertical_gap / 2.0;
            seats.centre.y -= label.height / 2.0 + half_gap;
            label.centre.y += seats.height / 2.0 + half_gap;
        } else {
            seats.centre.x -= label.width / 2.0 + GAP;
            label.centre.x += seats.width / 2.0 + GAP;
        }
        canvas.describe(format!("{}: {}", self.wording(canvas, font, f64::MAX), self.names(canvas).join(", ")));
        let mut items = self.circles(canvas, seats.centre, radius, GAP);
        let mut item = Item::at(&format!("{}/label", self.key), label);
        item.write_centred(text, Point::default(), font, Ink::of_text(self.tone));
        items.push(item);
        items
    }

    pub(super) fn names(&self, canvas: &Canvas<'_>) -> Vec<String> {
        self.members.iter().map(|id| canvas.name(*id)).collect()
    }

    /// Returns the seats alone, in a row around a point.
    pub(super) fn circles(&self, canvas: &Canvas<'_>, centre: Point, radius: f64, gap: f64) -> Vec<Item> {
        let names = self.names(canvas);
        let seat = |index: usize| {
            let x = centre.x + from_middle(index, self.needed, 2.0 * radius + gap);
            self.seat(index, Rect::square(Point { x, ..centre }, radius), names.get(index))
        };
        (0..self.needed).map(seat).collect()
    }

    pub(super) fn is_full(&self) -> bool {
        self.members.len() >= self.needed
    }

    fn seat(&self, index: usize, rect: Rect, name: Option<&String>) -> Item {
        let radius = rect.width / 2.0;
        let mut item = Item::at(&format!("{}/{index}", self.key), rect);
        let circle = Shape::circle(Point::default(), radius);
        let Some(name) = name else {
            item.shapes.push(circle.filled(Ink::Card).stroked(Ink::Tone(self.tone), line::THIN));
            item.fill = Some(Fill::Empty);
            return item;
        };
        item.shapes.push(circle.filled(Ink::Tone(self.tone)));
        item.fill = Some(Fill::Settled);
        if radius >= NAMED_RADIUS {
            let font = Font::bold(font(radius).size);
            item.write_centred(name.clone(), Point::default(), font, Ink::Upon(self.tone));
        }
        item
    }
}

/// Returns the font for seats of this radius. Its size follows the radius, up to the size of body text.
fn font(radius: f64) -> Font {
    Font::sized(font_size::at_most(radius.min(font_size::BODY)))
}

impl Element for Seats {
    fn width(&self, _: &Sizing<'_>) -> f64 {
        as_length(self.needed.max(PREFERRED_SEATS_MIN)) * 2.0 * RADIUS_MAX
    }

    fn height(&self, _: &Sizing<'_>, _: f64) -> f64 {
        STACKED_HEIGHT + GAP
    }

    fn is_content(&self) -> bool {
        true
    }

    fn paint(&self, canvas: &mut Canvas<'_>, rect: Rect) {
        for item in self.items(canvas, rect) {
            canvas.add(Layer::Content, item);
        }
    }
}

into_block!(Seats);
