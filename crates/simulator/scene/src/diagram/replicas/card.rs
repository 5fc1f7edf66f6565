//! [`Replica`]: a node's card with the state that it holds.

use crate::diagram::block::Element;
use crate::diagram::canvas::{Canvas, Layer};
use crate::diagram::sizing::Sizing;
use crate::diagram::{Block, Chip, Frame};
use crate::graphics::scale::{font_size, height, space};
use crate::graphics::{Font, Length, Stack};
use crate::{Card, Emphasis, Rect, Text, Tone};
use consistory_kernel::ProcessId;

/// The height of a value: in the regular diagram, and in the abridged one that is used where space is short.
const VALUE_HEIGHT: (f64, f64) = (2.0 * height::CHIP, height::TALL);
/// The gap between two lines of a card, and between two values in a line.
const GAP: f64 = space::S;
/// The fraction of a card's width that its lines take.
const CONTENT_FRACTION: f64 = 0.9;

/// A card in [`super::Replicas`]. Its lines appear in the order in which they are added. Throughout a run, the card
/// must have the same kinds of lines, although their contents may change.
#[derive(Clone, Debug, PartialEq)]
pub struct Replica {
    pub(super) id: ProcessId,
    badge_wordings: Vec<Text>,
    tone: Tone,
    lines: Vec<Block>,
}

impl Replica {
    /// Creates a card with only the node's name.
    pub fn new(id: ProcessId) -> Self {
        Self { id, badge_wordings: Vec::new(), tone: Tone::Neutral, lines: Vec::new() }
    }

    /// Sets the badge, a short text beside the node's name. The first of `wordings` that fits is used.
    #[must_use]
    pub fn badge(self, wordings: impl IntoIterator<Item = Text>, tone: Tone) -> Self {
        Self { badge_wordings: wordings.into_iter().collect(), tone, ..self }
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

    /// Returns the vertical layout of a card of this width: the name at the top, and then the lines.
    pub(super) fn stack(&self, sizing: &Sizing<'_>, width: f64) -> Stack<&Block> {
        let mut stack = Stack::new();
        // The name takes the height of an ordinary card.
        stack.gap(sizing.card().height);
        for line in &self.lines {
            stack.add(line, line.least_height(sizing, CONTENT_FRACTION * width));
            stack.gap(GAP);
        }
        // Any spare height goes below the last line.
        let weight = 1.0;
        stack.gap(Length::growing(GAP / 2.0, weight));
        stack
    }

    pub(super) fn paint(&self, canvas: &mut Canvas<'_>, rect: Rect) {
        let Some(card) = canvas.sizing.scene.card(self.id) else { return };
        let badge_room = rect.width - Font::HEADING.width(&card.name) - 2.0 * space::L - space::XXS;
        let badge =
            self.badge_wordings.iter().find(|badge| Font::REGULAR.width(&canvas.translate(badge)) <= badge_room);
        let badge = badge.cloned().unwrap_or_else(|| Text::plain(""));
        // The frame's padding would take too much of a narrow card. The frame is therefore drawn empty, and the lines
        // are drawn over it.
        Frame::card(self.id, Block::space(0, 0)).filling().paint(canvas, rect);
        canvas.set_content(Card { badge, tone: self.tone, emphasis: Emphasis::Plain, strip: None, ..card.clone() });
        canvas.describe(self.badge_wordings.first().map(|badge| canvas.translate(badge)).unwrap_or_default());

        canvas.owner = Some(self.id);
        for (line, place) in self.stack(&canvas.sizing, rect.width).down(rect) {
            line.paint(canvas, Rect { width: CONTENT_FRACTION * rect.width, ..place });
        }
        canvas.owner = None;
    }
}

/// Chips that share the width of a line. A chip that has no room for its text keeps its colour and its tooltip.
#[derive(Debug, PartialEq)]
pub(super) struct Values {
    pub(super) key: String,
    pub(super) chips: Vec<Chip>,
}

impl Element for Values {
    fn width(&self, _: &Sizing<'_>) -> f64 {
        // A value prefers to be square.
        let (regular, _) = VALUE_HEIGHT;
        regular
    }

    fn height(&self, sizing: &Sizing<'_>, _: f64) -> f64 {
        sizing.abridge(VALUE_HEIGHT)
    }

    fn paint(&self, canvas: &mut Canvas<'_>, rect: Rect) {
        for (chip, place) in self.chips.iter().zip(rect.columns(self.chips.len(), GAP)) {
            let is_crowded = self.chips.len() > 1 && chip.least_width(canvas) > place.width;
            let shown = if is_crowded { chip.without_text() } else { chip.clone() };
            let shown = if canvas.owner.is_some_and(|id| canvas.is_down(id)) { shown.inactive() } else { shown };
            let item = shown.tile(canvas, &self.key, place, font_size::VALUE);
            canvas.describe(item.title.clone().unwrap_or_default());
            canvas.add(Layer::Content, item);
            chip.declare(canvas, &self.key);
        }
        canvas.cover(rect);
    }
}
