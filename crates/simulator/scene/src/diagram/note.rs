//! [`Note`]: a box with a sentence about one event, and the numbers that put such events in order.

use super::block::{Element, into_block};
use super::canvas::{Canvas, Layer};
use super::sizing::Sizing;
use crate::graphics::scale::{breakpoint, font_size, height, line, radius, space};
use crate::graphics::{Font, Ink, Item, Shape, as_length, floor_count};
use crate::layout::Point;
use crate::{Rect, Text, Tone, Translate};

/// The space between a note's text and its border.
const PADDING: Point = Point { x: space::XXL, y: space::M };
/// The room that is reserved for a note's texts, as the length of one line.
const LENGTH: f64 = 1_700.0;
pub(super) const NUMBER_RADIUS: f64 = height::LINE / 2.0 + 1.0;

/// A box with a heading, a sentence, or both.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Note {
    heading: Option<Text>,
    text: Option<Text>,
    tone: Tone,
}

/// A translated line of a note.
type Line = (String, Font, Ink);

impl Note {
    /// Creates a note whose border has a tone.
    pub fn new(text: Option<Text>, tone: Tone) -> Self {
        Self { heading: None, text, tone }
    }

    /// Adds a bold heading in the note's tone. If there is no room for both, the heading is kept.
    #[must_use]
    pub fn heading(self, heading: Text) -> Self {
        Self { heading: Some(heading), ..self }
    }

    /// Returns the height to reserve for any note at a width.
    pub(super) fn least_height(width: f64) -> f64 {
        Self::height_of(floor_count(LENGTH / width.max(breakpoint::ROOMY)) + 1)
    }

    /// Returns the height of a note with this many lines.
    pub(super) fn height_of(lines: usize) -> f64 {
        as_length(lines) * Font::sized(font_size::BODY).line_height() + 2.0 * PADDING.y
    }

    fn lines(&self, size: f64, width: f64, translate: Translate<'_>) -> Vec<Line> {
        let heading = self.heading.iter().map(|text| (text, Font::bold(size), Ink::of_text(self.tone)));
        let parts = heading.chain(self.text.iter().map(|text| (text, Font::sized(size), Ink::Text)));
        let wrap = |(text, font, ink): (&Text, Font, Ink)| {
            font.wrap(&translate(text), width - 2.0 * PADDING.x).into_iter().map(move |line| (line, font, ink))
        };
        parts.flat_map(wrap).collect()
    }

    /// Returns the least box that holds the note in a font size and a width, centred on the origin.
    pub(super) fn size(&self, size: f64, width_max: f64, translate: Translate<'_>) -> Rect {
        let lines = self.lines(size, width_max, translate);
        let width = lines.iter().map(|(line, font, _)| font.width(line)).fold(0.0, f64::max) + 2.0 * PADDING.x + 1.0;
        let height = as_length(lines.len()) * Font::sized(size).line_height() + 2.0 * PADDING.y;
        Rect { width, height, ..Rect::default() }
    }

    pub(super) fn describe(&self, translate: Translate<'_>) -> String {
        self.heading.iter().chain(&self.text).map(translate).collect::<Vec<_>>().join(" ")
    }

    /// Draws the note in the largest font that fits. What does not fit in the smallest is left to the tooltip.
    pub(super) fn item(&self, key: &str, rect: Rect, translate: Translate<'_>) -> Item {
        let lines_max = |size| floor_count((rect.height - 2.0 * PADDING.y + 0.5) / Font::sized(size).line_height());
        let fits = |size: &f64| self.lines(*size, rect.width, translate).len() <= lines_max(*size);
        let size = font_size::up_to(font_size::NAME).find(fits);
        if size.is_none() && self.heading.is_some() && self.text.is_some() {
            let heading = Self { text: None, ..self.clone() }.item(key, rect, translate);
            return Item { title: Some(self.describe(translate)), ..heading };
        }
        let size = size.unwrap_or(font_size::SMALL);
        let lines = self.lines(size, rect.width, translate);
        let shape = || Shape::rounded(rect, radius::CARD);
        let border = if self.tone == Tone::Neutral { shape() } else { shape().tinted(self.tone) };
        let ink = if self.tone == Tone::Neutral { Ink::LineStrong } else { Ink::Tone(self.tone) };
        let mut item = Item::new(key, rect).with(shape().filled(Ink::Card)).with(border.stroked(ink, line::REGULAR));
        item.title = Some(self.describe(translate));
        let line_height = Font::sized(size).line_height();
        let first_y = rect.centre.y - (as_length(lines.len()) - 1.0) * line_height / 2.0;
        for (index, (line, font, ink)) in lines.into_iter().enumerate() {
            item.write_centred(line, Point { y: first_y + as_length(index) * line_height, ..rect.centre }, font, ink);
        }
        item
    }

    /// Draws the note as a violation's rule, which fills `rect`.
    pub(super) fn paint_as_rule(&self, canvas: &mut Canvas<'_>, rect: Rect) {
        canvas.describe(self.describe(canvas.translator()));
        canvas.add(Layer::Above, self.item("rule", rect, canvas.translator()));
    }
}

impl Element for Note {
    fn width(&self, _: &Sizing<'_>) -> f64 {
        breakpoint::PHONE
    }

    fn height(&self, _: &Sizing<'_>, width: f64) -> f64 {
        Self::least_height(width)
    }

    fn paint(&self, canvas: &mut Canvas<'_>, rect: Rect) {
        let room = rect.width - 2.0 * NUMBER_RADIUS;
        let width = self.size(font_size::BODY, room, canvas.translator()).width * font_size::NAME / font_size::BODY;
        self.paint_as_rule(canvas, Rect { width: width.min(room), ..rect });
    }
}

into_block!(Note);

/// Draws a number in a filled circle.
pub(super) fn number(key: &str, number: usize, centre: Point) -> Item {
    let circle = Shape::circle(centre, NUMBER_RADIUS).filled(Ink::Text).stroked(Ink::Paper, line::THIN);
    let mut item = Item::new(key, Rect::square(centre, NUMBER_RADIUS)).with(circle);
    item.write_centred(number.to_string(), centre, Font::BOLD, Ink::Paper);
    item
}
