//! [`Label`]: text without a box, and [`Input`]: a label that the page replaces by a text field.

use super::block::{Element, into_block};
use super::canvas::{CHARACTER, Canvas, Layer};
use super::sizing::{Sizing, Verdicts};
use crate::graphics::scale::client;
use crate::graphics::{Font, Ink, Item, as_length, floor_count};
use crate::layout::Point;
use crate::{Rect, Text, Tone};
use consistory_kernel::ProcessId;

/// Centred text that wraps. It reserves one line. Text that does not fit gets a smaller font.
#[derive(Clone, Debug, PartialEq)]
pub struct Label {
    text: Text,
    shorter: Option<Text>,
    during_question: Option<Box<Self>>,
    font: Font,
    ink: Ink,
    key: Option<String>,
}

impl Label {
    /// Creates a secondary text, such as a caption.
    pub fn new(text: Text) -> Self {
        Self { font: Font::REGULAR, ink: Ink::Soft, ..Self::heading(text) }
    }

    /// Creates a heading.
    pub fn heading(text: Text) -> Self {
        Self { text, shorter: None, during_question: None, font: Font::HEADING, ink: Ink::Text, key: None }
    }

    /// Creates a large text for the value that matters most.
    pub fn large(text: Text) -> Self {
        Self { font: Font::LARGE, ..Self::heading(text) }
    }

    /// Sets the tone. [`Tone::Neutral`] is the colour of ordinary text.
    #[must_use]
    pub fn tone(self, tone: Tone) -> Self {
        Self { ink: Ink::of_text(tone), ..self }
    }

    /// Sets a key that is unique in the diagram. Arrows and alerts refer to it.
    #[must_use]
    pub fn key(self, key: impl Into<String>) -> Self {
        Self { key: Some(key.into()), ..self }
    }

    /// Sets a text that is shown where the full one does not fit, even in the regular font.
    #[must_use]
    pub fn or_shorter(self, text: Text) -> Self {
        Self { shorter: Some(text), ..self }
    }

    /// Sets the label that is shown while a lesson's question is open, because this one could give the answer away.
    #[must_use]
    pub fn or_during_question(self, label: Self) -> Self {
        Self { during_question: Some(Box::new(label)), ..self }
    }

    pub(crate) fn with_font(self, font: Font) -> Self {
        Self { font, ..self }
    }

    /// Draws the text in the middle of `rect`.
    pub(crate) fn write(&self, canvas: &mut Canvas<'_>, key: &str, rect: Rect) {
        if canvas.sizing.verdicts == Verdicts::Hidden
            && let Some(label) = &self.during_question
        {
            return label.write(canvas, key, rect);
        }
        let text = canvas.translate(&self.text);
        let mut lines = self.font.wrap(&text, rect.width);
        let lines_max = floor_count((rect.height + 0.5) / self.font.line_height()).max(1);
        if lines.len() > lines_max || lines.iter().any(|line| self.font.width(line) > rect.width) {
            if self.font != Font::REGULAR {
                let font = if self.font == Font::LARGE { Font::HEADING } else { Font::REGULAR };
                return self.clone().with_font(font).write(canvas, key, rect);
            } else if let Some(text) = self.shorter.clone() {
                return Self { text, shorter: None, ..self.clone() }.write(canvas, key, rect);
            }
        }
        if lines.len() > lines_max {
            let overflow = lines.split_off(lines_max - 1).join(" ");
            lines.push(canvas.fitted(&overflow, self.font, rect.width));
        }
        let height = as_length(lines.len()) * self.font.line_height();
        let top = rect.centre.y - height / 2.0;
        let mut item = Item::new(key, rect);
        let is_truncated = lines.last().is_some_and(|line| line.ends_with('…'));
        item.title = is_truncated.then(|| text.clone());
        for (index, line) in lines.into_iter().enumerate() {
            let at = Point { x: rect.centre.x, y: top + (as_length(index) + 0.5) * self.font.line_height() };
            item.write_centred(line, at, self.font, self.ink);
        }
        canvas.add(Layer::Content, item);
        canvas.describe(text);
    }
}

impl Element for Label {
    fn width(&self, _: &Sizing<'_>) -> f64 {
        8.0 * CHARACTER
    }

    fn height(&self, _: &Sizing<'_>, _: f64) -> f64 {
        self.font.line_height()
    }

    fn height_of(&self, _: &Sizing<'_>, lines: f64) -> f64 {
        lines * self.font.line_height()
    }

    fn is_content(&self) -> bool {
        self.text != Text::plain("")
    }

    fn paint(&self, canvas: &mut Canvas<'_>, rect: Rect) {
        self.write(canvas, self.key.as_deref().unwrap_or("label"), rect);
    }
}

/// The place where the page shows a node's [`Editor`](crate::Editor). Pictures show a label there instead.
#[derive(Clone, Debug, PartialEq)]
pub struct Input {
    node: ProcessId,
    label: Label,
}

impl Input {
    /// Reserves a line for the editor of `node`. `label` shows the same text.
    pub fn new(node: ProcessId, label: Label) -> Self {
        Self { node, label }
    }
}

impl Element for Input {
    fn width(&self, sizing: &Sizing<'_>) -> f64 {
        self.label.width(sizing)
    }

    fn height(&self, _: &Sizing<'_>, _: f64) -> f64 {
        client::HEIGHT
    }

    fn paint(&self, canvas: &mut Canvas<'_>, rect: Rect) {
        let rect = Rect { height: client::HEIGHT, ..rect };
        self.label.paint(canvas, rect);
        canvas.reserve_input(self.node, rect);
    }
}

into_block!(Label, Input);
