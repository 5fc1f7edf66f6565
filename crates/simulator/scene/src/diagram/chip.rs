//! [`Chip`]: the labelled box from which the other elements are built.

use super::block::{Element, into_block};
use super::canvas::{CHARACTER, CHIP_HEIGHT, Canvas, Layer};
use super::sizing::Sizing;
use crate::graphics::scale::{font_size, height, line, opacity, radius, space, symbol};
use crate::graphics::{Align, Font, Ink, Item, Shape, Target};
use crate::layout::Point;
use crate::{Rect, Text, Tone, text};

/// The space between a chip's text and its border.
const INSET: f64 = space::S + 1.0;

/// A short text in a box: a key, a log entry, a state or a table cell. Its style carries meaning besides its tone.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Chip {
    pub(super) text: Text,
    pub(super) shorter: Option<Text>,
    pub(crate) tone: Tone,
    pub(super) style: Style,
    is_strong: bool,
    is_large: bool,
    pub(super) key: Option<String>,
    pub(super) title: Option<Text>,
    pub(super) mention: Option<Box<Text>>,
    pub(super) tag: Option<Box<Text>>,
}

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(super) enum Style {
    Bare,
    #[default]
    Outlined,
    Tinted,
    Solid,
    Pale,
    Dashed,
    Faint,
    Struck,
    Expiring,
    Missing,
    /// Filled to this many thousandths of its width.
    Bar(u16),
}

impl Chip {
    /// Creates an outlined chip.
    pub fn new(text: Text) -> Self {
        Self { text, ..Self::default() }
    }

    /// Creates an outlined chip of data that has no translation.
    pub fn plain(data: impl core::fmt::Display) -> Self {
        Self::new(Text::plain(data.to_string()))
    }

    /// Sets the tone.
    #[must_use]
    pub fn tone(self, tone: Tone) -> Self {
        Self { tone, ..self }
    }

    /// Removes the box, as for an ordinary table cell.
    #[must_use]
    pub fn bare(self) -> Self {
        Self { style: Style::Bare, ..self }
    }

    /// Tints the box: active, or worth a look.
    #[must_use]
    pub fn tinted(self) -> Self {
        Self { style: Style::Tinted, ..self }
    }

    /// Fills the box: committed, final or current.
    #[must_use]
    pub fn solid(self) -> Self {
        Self { style: Style::Solid, ..self }
    }

    /// Fills the box lightly, without a border: an interval that is over.
    #[must_use]
    pub fn pale(self) -> Self {
        Self { style: Style::Pale, ..self }
    }

    /// Makes a solid chip pale, as on the card of a crashed node.
    pub(super) fn inactive(self) -> Self {
        if self.style == Style::Solid { self.pale() } else { self }
    }

    /// Dashes the border: uncommitted, pending or tentative.
    #[must_use]
    pub fn dashed(self) -> Self {
        Self { style: Style::Dashed, ..self }
    }

    /// Greys the chip: skipped, or not reached.
    #[must_use]
    pub fn faint(self) -> Self {
        Self { style: Style::Faint, ..self }
    }

    /// Strikes the text through: deleted, undone or rejected.
    #[must_use]
    pub fn struck(self) -> Self {
        Self { style: Style::Struck, ..self }
    }

    /// Dashes the border and strikes the text through: about to be deleted.
    #[must_use]
    pub fn expiring(self) -> Self {
        Self { style: Style::Expiring, ..self }
    }

    /// Makes the chip a bar that is filled to `value` out of `full`. In a table it takes the spare width.
    #[must_use]
    pub fn bar(self, value: u64, full: u64) -> Self {
        let thousandths = u128::from(value.min(full)) * 1_000 / u128::from(full.max(1));
        Self { style: Style::Bar(u16::try_from(thousandths).unwrap_or(1_000)), ..self }
    }

    /// Makes the text bold and the border thick.
    #[must_use]
    pub fn strong(self) -> Self {
        Self { is_strong: true, ..self }
    }

    /// Enlarges the chip, for the value that a card holds. As a block it is taller, and takes the whole width.
    #[must_use]
    pub fn large(self) -> Self {
        Self { is_large: true, ..self }
    }

    /// Sets a key that is unique in the diagram. Arrows and alerts refer to it, and a chip that keeps its key
    /// glides to its new position.
    #[must_use]
    pub fn key(self, key: impl Into<String>) -> Self {
        Self { key: Some(key.into()), ..self }
    }

    /// Sets the description, which is the tooltip and the text alternative.
    #[must_use]
    pub fn title(self, title: Text) -> Self {
        Self { title: Some(title), ..self }
    }

    /// Links the chip to this word of a caption, such as the name of a key. Other chips with a word are then dimmed.
    #[must_use]
    pub fn mentioned_as(self, word: impl Into<String>) -> Self {
        self.named(Text::plain(word))
    }

    /// Does the same as [`Self::mentioned_as`] for translated words, which are separated by `|`.
    #[must_use]
    pub fn named(self, words: Text) -> Self {
        Self { mention: Some(Box::new(words)), ..self }
    }

    /// Sets a text that is shown where the full one does not fit.
    #[must_use]
    pub fn or_shorter(self, text: Text) -> Self {
        Self { shorter: Some(text), ..self }
    }

    /// Returns the box alone, with the text as its tooltip.
    pub(super) fn without_text(&self) -> Self {
        let title = self.title.clone().or(Some(self.text.clone()));
        Self { text: Text::plain(""), shorter: None, title, ..self.clone() }
    }

    pub(super) fn is_bar(&self) -> bool {
        matches!(self.style, Style::Bar(_))
    }

    pub(crate) fn is_bare(&self) -> bool {
        self.style == Style::Bare
    }

    pub(super) fn is_struck(&self) -> bool {
        matches!(self.style, Style::Struck | Style::Expiring)
    }

    pub(super) fn font(&self) -> Font {
        if self.is_large {
            Font::bold(font_size::NAME)
        } else if self.is_strong || self.style == Style::Solid {
            Font::BOLD
        } else {
            Font::REGULAR
        }
    }

    /// Returns the width that fits the text.
    pub(crate) fn natural_width(&self, canvas: &Canvas<'_>) -> f64 {
        self.width_for(canvas, &self.text)
    }

    /// Returns the width that fits the shorter text.
    pub(super) fn short_width(&self, canvas: &Canvas<'_>) -> f64 {
        self.width_for(canvas, self.shorter.as_ref().unwrap_or(&self.text))
    }

    fn width_for(&self, canvas: &Canvas<'_>, text: &Text) -> f64 {
        let text = self.font().width(&canvas.translate(text));
        if self.is_bare() { text } else { (text + 2.0 * INSET).max(CHIP_HEIGHT) }
    }

    /// Returns the least width at which the text is not truncated.
    pub(super) fn least_width(&self, canvas: &Canvas<'_>) -> f64 {
        self.font().width(&canvas.translate(self.shorter.as_ref().unwrap_or(&self.text))) + 2.0 * INSET - space::XS
    }

    /// Returns the box that fits the text around `centre`, but is at most `width_max` wide.
    pub(crate) fn rect_at(&self, canvas: &Canvas<'_>, centre: Point, width_max: f64) -> Rect {
        Rect { centre, width: self.natural_width(canvas).min(width_max), height: CHIP_HEIGHT }
    }

    /// Returns the text alternative.
    pub(super) fn describe(&self, canvas: &Canvas<'_>) -> String {
        let text = canvas.translate(&self.text);
        match self.title.as_ref().map(|title| canvas.translate(title)) {
            Some(title) if !text.is_empty() && title != text => format!("{text} ({title})"),
            Some(title) => title,
            None => text,
        }
    }

    /// Draws the chip. `key` identifies it unless it has its own.
    pub(crate) fn paint(&self, canvas: &mut Canvas<'_>, key: &str, rect: Rect, align: Align) {
        self.paint_from(canvas, key, rect, align, rect.centre);
    }

    /// Draws the chip with this [`Item::origin`].
    pub(super) fn paint_from(&self, canvas: &mut Canvas<'_>, key: &str, rect: Rect, align: Align, origin: Point) {
        let mut item = Item { origin, ..Item::new(self.key.as_deref().unwrap_or(key), rect) };
        item.title = self.title.as_ref().map(|title| canvas.translate(title));
        let local = rect.translated(Point { x: -origin.x, y: -origin.y });
        let inset = if self.is_bare() { 0.0 } else { INSET - space::XXS };
        let full = canvas.translate(&self.text);
        let room = rect.width - 2.0 * inset;
        let text = match &self.shorter {
            Some(shorter) if !self.font().fits(&full, room) => canvas.translate(shorter),
            _ => full,
        };
        let text = canvas.fitted(&text, self.font(), room);
        let ink = self.paint_box(&mut item, local);
        let half = self.font().width(&text) / 2.0;
        let x = match align {
            Align::Start => local.left() + if self.is_bare() { 0.0 } else { INSET } + half,
            Align::Middle | Align::End => local.centre.x,
        };
        if self.is_struck() {
            // Short texts get a slanted line, because a level one would hide a minus sign, and turn a 0 into an 8.
            let rise = if half > CHIP_HEIGHT { 0.0 } else { symbol::CROSS };
            let ends =
                [-1.0, 1.0].map(|side| Point { x: x + side * (half + space::XXS), y: local.centre.y - side * rise });
            item.shapes.push(Shape::line(&ends, ink, line::THIN));
        }
        let x = if align == Align::Start { x - half } else { x };
        item.write(text, Point { x, ..local.centre }, self.font(), align, ink);
        item.is_named = self.mention.is_some();
        self.declare(canvas, &item.key);
        canvas.add(Layer::Content, item);
    }

    /// Links the words by which captions name the chip to the item with this key.
    pub(super) fn declare(&self, canvas: &mut Canvas<'_>, key: &str) {
        if let Some(words) = &self.mention {
            canvas.vocabulary.add_all(&canvas.translate(words), self.tone, &Target::Item(key.to_owned()));
        }
    }

    /// Draws the box, and returns the ink of the text.
    pub(super) fn paint_box(&self, item: &mut Item, rect: Rect) -> Ink {
        let is_neutral = self.tone == Tone::Neutral;
        let tone = Ink::Tone(self.tone);
        let border = if is_neutral && !self.is_strong { Ink::LineStrong } else { tone };
        let ink = Ink::of_text(self.tone);
        let thickness = if self.is_strong { line::THICK } else { line::THIN };
        let shape = || Shape::rounded(rect, radius::CHIP);
        let outlined = || shape().filled(Ink::Card).stroked(border, thickness);
        let dashed = |shape: Shape| shape.stroked(tone, thickness).dashed();
        let (shapes, ink) = match self.style {
            Style::Bare => (Vec::new(), ink),
            Style::Outlined => (vec![outlined()], ink),
            Style::Struck => (vec![outlined()], if is_neutral { Ink::Faint } else { ink }),
            Style::Tinted => (vec![outlined(), shape().tinted(self.tone)], Ink::Text),
            Style::Solid => (vec![shape().filled(tone).stroked(tone, thickness)], Ink::Upon(self.tone)),
            Style::Pale => (vec![shape().filled(Ink::Card), shape().shaded(tone, opacity::PALE)], Ink::Text),
            Style::Dashed if is_neutral => (vec![dashed(shape().filled(Ink::Card))], ink),
            Style::Dashed | Style::Expiring => {
                (vec![shape().filled(Ink::Card), dashed(shape().tinted(self.tone))], Ink::Text)
            }
            Style::Missing => (vec![shape().stroked(Ink::Tone(Tone::Bad), line::THIN).dashed()], Ink::Faint),
            Style::Faint => (vec![shape().filled(Ink::Card).stroked(Ink::Line, line::THIN)], Ink::Faint),
            Style::Bar(thousandths) => {
                let width = rect.width * f64::from(thousandths) / 1_000.0;
                let bar = rect.left_part(width);
                let track = shape().filled(Ink::Card).stroked(Ink::Line, line::THIN);
                (vec![track, Shape::rounded(bar, radius::CHIP).tinted(self.tone).stroked(tone, thickness)], Ink::Text)
            }
        };
        item.shapes.extend(shapes);
        ink
    }
}

impl Element for Chip {
    fn is_content(&self) -> bool {
        self.is_large
    }

    fn width(&self, _: &Sizing<'_>) -> f64 {
        10.0 * CHARACTER
    }

    fn height(&self, _: &Sizing<'_>, _: f64) -> f64 {
        if self.is_large { height::TALL } else { CHIP_HEIGHT }
    }

    fn paint(&self, canvas: &mut Canvas<'_>, rect: Rect) {
        let width = if self.is_bar() || self.is_large { rect.width } else { self.natural_width(canvas) + space::L };
        canvas.describe(self.describe(canvas));
        let height = self.height(&canvas.sizing, width);
        self.paint(canvas, "chip", Rect { width: width.min(rect.width), height, ..rect }, Align::Middle);
    }
}

impl From<Text> for Chip {
    /// Creates a chip without a box.
    fn from(text: Text) -> Self {
        Self::new(text).bare()
    }
}

impl From<consistory_kernel::ProcessId> for Chip {
    /// Creates a chip without a box that names a process.
    fn from(id: consistory_kernel::ProcessId) -> Self {
        text!("plain", text = id).into()
    }
}

into_block!(Chip);
