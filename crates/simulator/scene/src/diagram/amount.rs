//! [`Amount`]: a count drawn as a row or an upright stack of small boxes, called units.
//!
//! The "pitch" is the length of one unit, including the gap after it.

use super::Chip;
use super::block::{Element, into_block};
use super::canvas::{CHARACTER, CHIP_HEIGHT, Canvas, Layer};
use super::sizing::Sizing;
use crate::graphics::scale::{height, line, radius, space};
use crate::graphics::{Align, Fill, Font, Ink, Item, Shape};
use crate::{Rect, Text, Tone};

/// The greatest pitch in a row.
const ROW_PITCH_MAX: f64 = 24.0;
/// The least pitch at which units are drawn one by one.
const SEPARATE_PITCH_MIN: f64 = 4.0;
/// The least pitch at which dashed units in a stack can be told apart.
const DASHED_PITCH_MIN: f64 = 12.0;
/// The greatest width of a stack.
const STACK_WIDTH_MAX: f64 = 88.0;
/// The greatest pitch in a stack.
const STACK_PITCH_MAX: f64 = height::TALL;
/// The room that a row reserves for its number.
const NUMBER_WIDTH: f64 = 38.0;
/// The gap between the last unit and the number.
const NUMBER_GAP: f64 = 5.0;
/// The greatest height of a row with a number.
const NUMBERED_HEIGHT_MAX: f64 = height::TWO_LINES;
/// The preferred width of a stack.
const STACK_WIDTH: f64 = CHARACTER * 4.0;
/// The preferred width of a row.
const ROW_WIDTH: f64 = CHARACTER * 16.0;
/// The least height of a stack.
const STACK_HEIGHT_MIN: f64 = CHIP_HEIGHT * 2.0;

/// A row or a stack of units, which merge into a bar if there are too many. Two amounts have the same scale if they
/// have the same capacity and are given the same space.
#[derive(Clone, Debug, PartialEq)]
pub struct Amount {
    key: String,
    title: Text,
    capacity: u32,
    is_upright: bool,
    parts: Vec<Part>,
    number: Option<Chip>,
    /// The label of the units that [`Self::missing`] has added.
    missing: Option<Text>,
}

/// Consecutive units that look alike.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
struct Part {
    count: u32,
    tone: Tone,
    fill: Fill,
}

impl Amount {
    /// Creates an empty amount with room for `capacity` units. `title` is its tooltip and text alternative.
    pub fn new(key: impl Into<String>, title: Text, capacity: u32) -> Self {
        Self { key: key.into(), title, capacity, is_upright: false, parts: Vec::new(), number: None, missing: None }
    }

    /// Stacks the units from the bottom, instead of lining them up from the left.
    #[must_use]
    pub fn upright(self) -> Self {
        Self { is_upright: true, ..self }
    }

    /// Writes a number directly after the last unit of a row, and makes the row as tall as its space allows.
    #[must_use]
    pub fn number(self, number: Chip) -> Self {
        Self { number: Some(number), ..self }
    }

    /// Appends solid units.
    #[must_use]
    pub fn solid(mut self, count: u32, tone: Tone) -> Self {
        self.parts.push(Part { count, tone, fill: Fill::Settled });
        self
    }

    /// Appends dashed units. They stand for things that are waiting, or that are about to be added.
    #[must_use]
    pub fn pending(mut self, count: u32, tone: Tone) -> Self {
        self.parts.push(Part { count, tone, fill: Fill::Pending });
        self
    }

    /// Appends an empty outline for units that are lost, or that only other replicas have. `word` is written in the
    /// outline if it fits.
    #[must_use]
    pub fn missing(mut self, count: u32, word: Text) -> Self {
        self.parts.push(Part { count, tone: Tone::Bad, fill: Fill::Empty });
        Self { missing: (count > 0).then_some(word), ..self }
    }

    /// Returns the box of a piece, which is one unit or a bar of merged units. `start` is measured from the bottom of a
    /// stack, or from the left of a row.
    fn piece(&self, rect: Rect, start: f64, length: f64) -> Rect {
        if self.is_upright {
            let width = rect.width.min(STACK_WIDTH_MAX);
            Rect::from_top_left(rect.centre.x - width / 2.0, rect.bottom() - start - length, width, length)
        } else {
            let height = if self.number.is_some() { rect.height.min(NUMBERED_HEIGHT_MAX) } else { CHIP_HEIGHT };
            Rect::from_top_left(rect.left() + start, rect.centre.y - height / 2.0, length, height)
        }
    }
}

impl Element for Amount {
    fn width(&self, _: &Sizing<'_>) -> f64 {
        if self.is_upright { STACK_WIDTH } else { ROW_WIDTH }
    }

    fn height(&self, _: &Sizing<'_>, _: f64) -> f64 {
        if self.is_upright { STACK_HEIGHT_MIN } else { CHIP_HEIGHT }
    }

    fn is_flexible(&self) -> bool {
        self.is_upright
    }

    fn is_content(&self) -> bool {
        true
    }

    fn paint(&self, canvas: &mut Canvas<'_>, rect: Rect) {
        let total: f64 = self.parts.iter().map(|part| f64::from(part.count)).sum();
        let reserved = if self.number.is_some() { NUMBER_WIDTH } else { 0.0 };
        let room = if self.is_upright { rect.height } else { rect.width - reserved };
        let pitch_max = if self.is_upright { STACK_PITCH_MAX } else { ROW_PITCH_MAX };
        let units_to_fit = total.max(f64::from(self.capacity));
        let pitch = (room / units_to_fit).min(pitch_max);
        // The gap takes at most a quarter of the pitch, so that small units remain visible.
        let gap = (pitch / 4.0).min(space::XXS);
        let mut item = Item::new(&self.key, self.piece(rect, 0.0, total * pitch));
        let mut start = 0.0;
        for part in self.parts.iter().filter(|part| part.count > 0) {
            let are_dashes_too_close = self.is_upright && part.fill == Fill::Pending && pitch < DASHED_PITCH_MIN;
            let is_one_bar = are_dashes_too_close || part.fill == Fill::Empty || pitch < SEPARATE_PITCH_MIN;
            let pieces = if is_one_bar { 1 } else { part.count };
            let units_per_piece = if is_one_bar { part.count } else { 1 };
            let length = pitch * f64::from(units_per_piece);
            // All pieces of the part form one shape. Start with an empty SVG path, and append each piece's outline.
            let mut shape = Shape::polyline(&[]);
            for _ in 0..pieces {
                // A piece is at least one pixel long, so that it stays visible.
                let piece = self.piece(rect, start, (length - gap).max(1.0));
                shape.path += &Shape::rounded(piece, radius::CHIP).path;
                start += length;
            }
            let ink = Ink::Tone(part.tone);
            if part.fill == Fill::Empty
                && let Some(word) = &self.missing
            {
                let word = canvas.translate(word);
                // The missing units are a single piece, and `start` is now at the end of that piece.
                let place = self.piece(rect, start - length, length - gap);
                canvas.describe(format!("{word}: {}", part.count));
                if Font::REGULAR.fits(&word, place.width - space::S) && place.height >= height::TEXT {
                    item.write_centred(word, place.centre, Font::REGULAR, ink);
                }
            }
            item.shapes.push(match part.fill {
                Fill::Settled => shape.filled(ink),
                Fill::Empty => shape.stroked(ink, line::THIN).dashed(),
                Fill::Pending => shape.tinted(part.tone).stroked(ink, line::THIN).dashed(),
            });
        }
        canvas.set_title(&mut item, canvas.translate(&self.title));
        canvas.add(Layer::Content, item);
        if let Some(number) = &self.number {
            let remaining = rect.width - start - NUMBER_GAP;
            let large = number.clone().large();
            let number = if large.natural_width(canvas) <= remaining { &large } else { number };
            let place = self.piece(rect, start + NUMBER_GAP, number.natural_width(canvas).min(remaining));
            number.paint(canvas, "number", place, Align::Start);
            canvas.describe(number.describe(canvas));
        }
    }
}

into_block!(Amount);
