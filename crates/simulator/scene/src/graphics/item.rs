//! [`Item`]: shapes and texts that belong together.

use super::scale::opacity;
use super::{Font, Shape};
use crate::layout::Point;
use crate::{Rect, Subject, Tone};
use consistory_kernel::ProcessId;

/// The opacity of a filled shape that is dimmed.
pub(crate) const DIMMED_OPACITY: f64 = opacity::PALE;
pub(crate) const DIMMED_LINE_OPACITY: f64 = 0.45;
/// The distance from the middle of a line of text to its baseline, relative to the font size.
const BASELINE_OFFSET: f64 = 0.36;

/// Shapes and text that belong together.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Item {
    /// Identifies the item within the drawing, and from one step to the next.
    pub key: String,
    /// The point to which the shapes and texts are relative. If only the origin changes, the move can be animated.
    pub origin: Point,
    /// The bounding box, in the coordinates of the drawing rather than relative to `origin`.
    pub bounds: Rect,
    /// The shapes, the topmost last.
    pub shapes: Vec<Shape>,
    /// The texts, above the shapes.
    pub texts: Vec<TextLine>,
    /// The tooltip.
    pub title: Option<String>,
    /// What a click selects.
    pub subject: Option<Subject>,
    /// The process whose state the item shows. The item is dimmed together with that process.
    pub owner: Option<ProcessId>,
    /// Whether a walkthrough's caption can refer to the item by a name. When a caption refers to a named item, all
    /// other named items are dimmed.
    pub(crate) is_named: bool,
    /// The item's state if it is the place of a log entry (a *slot*) or of a quorum's member (a *seat*). A change of
    /// the state or of the title is animated.
    pub(crate) fill: Option<Fill>,
}

/// The state of a slot or a seat.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Fill {
    Empty,
    /// The slot holds an entry that is not committed.
    Pending,
    /// The slot holds a committed entry, or the seat holds a member of the quorum.
    Settled,
}

impl Item {
    /// Creates an empty item with absolute coordinates.
    pub(crate) fn new(key: &str, bounds: Rect) -> Self {
        Self { key: key.to_owned(), bounds, ..Self::default() }
    }

    /// Creates an empty item with coordinates relative to its centre.
    pub(crate) fn at(key: &str, bounds: Rect) -> Self {
        Self { origin: bounds.centre, ..Self::new(key, bounds) }
    }

    /// Creates an empty item with absolute coordinates, whose box is the least that contains `points`.
    pub(crate) fn around(key: &str, points: &[Point]) -> Self {
        Self::new(key, Rect::around_points(points))
    }

    /// Returns a copy that is centred on another point. The item's coordinates must be relative to its centre.
    pub(crate) fn moved_to(&self, centre: Point) -> Self {
        Self { origin: centre, bounds: Rect { centre, ..self.bounds }, ..self.clone() }
    }

    /// Returns the item with a further shape.
    pub(crate) fn with(mut self, shape: Shape) -> Self {
        self.shapes.push(shape);
        self
    }

    /// Adds a text that is vertically centred on `at`.
    pub(crate) fn write(&mut self, text: String, at: Point, font: Font, align: Align, ink: Ink) {
        if !text.is_empty() {
            let baseline = font.baseline(at);
            self.texts.push(TextLine { text, baseline, font, align, ink, has_halo: false, is_upward: false });
        }
    }

    /// Adds a text at the left of a line, and returns the rest of the line.
    pub(crate) fn write_from_left(&mut self, text: String, line: Rect, font: Font, ink: Ink) -> Rect {
        let rest = line.with_left(line.left() + font.width(&text));
        self.write(text, line.left_middle(), font, Align::Start, ink);
        rest
    }

    /// Adds a text that is centred on `at`.
    pub(crate) fn write_centred(&mut self, text: String, at: Point, font: Font, ink: Ink) {
        self.write(text, at, font, Align::Middle, ink);
    }

    /// Makes the item permanently pale, with the opacities that dimming uses.
    pub(crate) fn fade(&mut self) {
        for shape in &mut self.shapes {
            if let Some((ink, opacity)) = &mut shape.fill
                && !ink.is_surface()
            {
                *opacity *= DIMMED_OPACITY;
            }
            shape.stroke_opacity *= DIMMED_LINE_OPACITY;
        }
        for line in &mut self.texts {
            line.ink = Ink::Faint;
        }
    }

    /// Adds a text that runs upward, centred on `at`.
    pub(crate) fn write_upward(&mut self, text: String, at: Point, font: Font, ink: Ink) {
        let baseline = Point { x: at.x + BASELINE_OFFSET * font.size, ..at };
        self.texts.push(TextLine { text, baseline, font, align: Align::Middle, ink, has_halo: false, is_upward: true });
    }
}

impl Font {
    /// Creates a bold font.
    pub const fn bold(size: f64) -> Self {
        Self { size, is_bold: true }
    }

    /// Returns the position on the baseline of a text that is vertically centred on `middle`.
    pub fn baseline(self, middle: Point) -> Point {
        Point { y: middle.y + BASELINE_OFFSET * self.size, ..middle }
    }
}

/// A colour of the theme.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Ink {
    /// The background of the view.
    Paper,
    /// The background of something inactive.
    Panel,
    /// The background of a box.
    Card,
    /// A faint line.
    Line,
    /// A border.
    LineStrong,
    /// Ordinary text.
    Text,
    /// Secondary text.
    Soft,
    /// Unimportant text.
    Faint,
    /// What is selected.
    Focus,
    /// A colour with a meaning, such as good or bad.
    Tone(Tone),
    /// Text on an area filled with a tone.
    Upon(Tone),
}

impl Ink {
    /// Returns the colour for text in a tone. Neutral text has the ordinary text colour.
    pub(crate) fn of_text(tone: Tone) -> Self {
        if tone == Tone::Neutral { Self::Text } else { Self::Tone(tone) }
    }

    /// Returns whether it is a background, which stays opaque when its item is dimmed.
    pub fn is_surface(self) -> bool {
        matches!(self, Self::Paper | Self::Panel | Self::Card)
    }

    /// Returns the name of the colour in style sheets, such as `tone-good-upon`.
    pub fn token(self) -> String {
        match self {
            Self::Paper => "paper".to_owned(),
            Self::Panel => "panel".to_owned(),
            Self::Card => "card".to_owned(),
            Self::Line => "line".to_owned(),
            Self::LineStrong => "line-strong".to_owned(),
            Self::Text => "ink".to_owned(),
            Self::Soft => "ink-soft".to_owned(),
            Self::Faint => "ink-faint".to_owned(),
            Self::Focus => "focus".to_owned(),
            Self::Tone(tone) => ["tone-", Tone::NAMES[tone.index()]].concat(),
            Self::Upon(tone) => ["tone-", Tone::NAMES[tone.index()], "-upon"].concat(),
        }
    }
}

/// The point of a text that its position refers to.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Align {
    /// The left end.
    Start,
    /// The middle.
    Middle,
    /// The right end.
    End,
}

impl Align {
    /// Returns the value of SVG's `text-anchor`.
    pub fn anchor(self) -> &'static str {
        match self {
            Self::Start => "start",
            Self::Middle => "middle",
            Self::End => "end",
        }
    }
}

/// One line of translated text.
#[derive(Clone, Debug, PartialEq)]
pub struct TextLine {
    /// The text.
    pub text: String,
    /// Its position on the baseline.
    pub baseline: Point,
    /// Its font.
    pub font: Font,
    /// Its alignment.
    pub align: Align,
    /// Its colour.
    pub ink: Ink,
    /// Whether it has an outline in the colour of the paper, which hides the lines behind it.
    pub has_halo: bool,
    /// Whether the text runs upward, rotated by 90° anticlockwise about [`Self::baseline`].
    pub is_upward: bool,
}

impl TextLine {
    pub(crate) fn bounds(&self) -> Rect {
        let width = self.font.width(&self.text);
        if self.is_upward {
            let centre = Point { x: self.baseline.x - BASELINE_OFFSET * self.font.size, ..self.baseline };
            return Rect { centre, width: self.font.size, height: width };
        }
        let shift = match self.align {
            Align::Start => width / 2.0,
            Align::Middle => 0.0,
            Align::End => -width / 2.0,
        };
        let centre = Point { x: self.baseline.x + shift, y: self.baseline.y - BASELINE_OFFSET * self.font.size };
        Rect { centre, width, height: self.font.size }
    }
}
