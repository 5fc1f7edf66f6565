//! [`Replica`]: a node's card with the state that it holds.

use crate::diagram::block::Element;
use crate::diagram::canvas::{Canvas, Layer};
use crate::diagram::sizing::Sizing;
use crate::diagram::{Block, Chip, Frame};
use crate::graphics::{Font, as_length};
use crate::{Card, Emphasis, Rect, Text, Tone};
use consistory_kernel::ProcessId;

/// The regular and the abridged height of a value, and its greatest font size.
const VALUE_HEIGHT: (f64, f64) = (44.0, 34.0);
const VALUE_SIZE: f64 = 18.0;
/// The gap between two lines or values.
const GAP: f64 = 4.0;
/// The share of a card's width that its lines take.
const CONTENT_SHARE: f64 = 0.9;

/// A card in [`super::Replicas`]. Its lines are in the order in which they are added, and must not change in kind during a run.
#[derive(Clone, Debug, PartialEq)]
pub struct Replica {
    pub(super) id: ProcessId,
    badges: Vec<Text>,
    tone: Tone,
    lines: Vec<Block>,
}

impl Replica {
    /// Creates a card with only the node's name.
    pub fn new(id: ProcessId) -> Self {
        Self { id, badges: Vec::new(), tone: Tone::Neutral, lines: Vec::new() }
    }

    /// Writes the first of these wordings that fits beside the name.
    #[must_use]
    pub fn badge(self, wordings: impl IntoIterator<Item = Text>, tone: Tone) -> Self {
        Self { badges: wordings.into_iter().collect(), tone, ..self }
    }

    /// Adds a line, such as a label.
    #[must_use]
    pub fn line(mut self, line: impl Into<Block>) -> Self {
        self.lines.push(line.into());
        self
    }

    /// Adds the value that the node holds, or its concurrent values side by side.
    #[must_use]
    pub fn values(self, values: impl IntoIterator<Item = Chip>) -> Self {
        let key = Self::value_key(self.id);
        self.line(Block::new(Values { key, chips: values.into_iter().collect() }))
    }

    /// Returns the key by which alerts refer to a node's first value.
    pub fn value_key(id: ProcessId) -> String {
        format!("value/{}", id.0)
    }

    pub(super) fn height(&self, sizing: &Sizing<'_>, width: f64) -> f64 {
        let lines = self.lines.iter().map(|line| line.least_height(sizing, CONTENT_SHARE * width) + GAP);
        sizing.card().1 + lines.sum::<f64>() + GAP / 2.0
    }

    pub(super) fn paint(&self, canvas: &mut Canvas<'_>, rect: Rect) {
        let Some(card) = canvas.sizing.scene.card(self.id) else { return };
        // The name is up to a fifth wider than in the font of the badge.
        let room = rect.width - 1.2 * Font::BOLD.width(&card.name) - 4.5 * GAP;
        let badge = self.badges.iter().find(|badge| Font::REGULAR.width(&canvas.translate(badge)) <= room);
        let badge = badge.cloned().unwrap_or_else(|| Text::plain(""));
        // The frame's own inset would leave too little of a narrow card for the lines.
        Frame::card(self.id, Block::space(0, 0)).filling().paint(canvas, rect);
        canvas.set_content(Card { badge, tone: self.tone, emphasis: Emphasis::Plain, strip: None, ..card.clone() });
        canvas.describe(self.badges.first().map(|badge| canvas.translate(badge)).unwrap_or_default());

        canvas.owner = Some(self.id);
        let width = CONTENT_SHARE * rect.width;
        let mut top = rect.top() + canvas.sizing.card().1;
        for line in &self.lines {
            let height = line.least_height(&canvas.sizing, width);
            line.paint(canvas, Rect::from_top_left(rect.centre.x - width / 2.0, top, width, height));
            top += height + GAP;
        }
        canvas.owner = None;
    }
}

/// Chips that share the width of a line. One that the others leave no room for its text keeps its colour and its tooltip.
#[derive(Debug, PartialEq)]
pub(super) struct Values {
    pub(super) key: String,
    pub(super) chips: Vec<Chip>,
}

impl Element for Values {
    fn width(&self, _: &Sizing<'_>) -> f64 {
        VALUE_HEIGHT.0
    }

    fn height(&self, sizing: &Sizing<'_>, _: f64) -> f64 {
        sizing.abridge(VALUE_HEIGHT)
    }

    fn paint(&self, canvas: &mut Canvas<'_>, rect: Rect) {
        let pitch = (rect.width + GAP) / as_length(self.chips.len());
        for (index, chip) in self.chips.iter().enumerate() {
            let own = Rect::from_top_left(rect.left() + as_length(index) * pitch, rect.top(), pitch - GAP, rect.height);
            let is_crowded = self.chips.len() > 1 && chip.least_width(canvas) > own.width;
            let shown = if is_crowded { &chip.without_text() } else { chip };
            let item = shown.tile(canvas, &self.key, own, VALUE_SIZE);
            canvas.describe(item.title.clone().unwrap_or_default());
            canvas.add(Layer::Content, item);
            chip.declare(canvas, &self.key);
        }
        canvas.cover(rect);
    }
}
