//! [`Diagram::payloads`]: the state that a message carries, as tiles in its pill.
//!
//! A *pill* is the box that stands for a message, and a *tile* is a small box with one value in it.

use super::block::Element;
use super::canvas::{CHIP_HEIGHT, Canvas};
use super::sizing::Sizing;
use super::tiles::TAG_HEIGHT;
use super::{Block, Chip, Diagram};
use crate::Rect;
use crate::graphics::scale::{line, radius, space};
use crate::graphics::{Font, Ink, Item, Shape};
use consistory_kernel::{MessageId, ProcessId};

const FONT: Font = Font::HEADING;
/// The gap between tiles.
const GAP: f64 = space::XS;
/// The space on each side of a tile's text.
const PADDING: f64 = 5.0;
/// The space on all four sides of the row of tiles.
const MARGIN: f64 = space::S;
/// The additional width of a pill, which is split between its left and right sides.
const EXTRA_WIDTH: f64 = space::S;
/// The greatest total width of the tiles. Further tiles are replaced by their count.
const WIDTH_MAX: f64 = 150.0;

/// Draws a message's pill around the origin, with the chips that fit side by side and a count of the others.
fn pill(canvas: &mut Canvas<'_>, chips: &[Chip]) -> Vec<Item> {
    let width_of = |chip: &Chip| {
        let font = if chip.is_bare() { Font::REGULAR } else { FONT };
        let text_width = font.width(&canvas.translate(&chip.text)).max(Font::REGULAR.width(&chip.tag_text(canvas)));
        (text_width + 2.0 * PADDING).max(CHIP_HEIGHT)
    };
    // The loop adds a gap after every tile. Starting at `-GAP` cancels the gap after the last tile.
    let mut total_width = -GAP;
    let mut shown = Vec::new();
    for (index, chip) in chips.iter().enumerate() {
        // The first tile is always shown. The first tile that overflows is replaced by a count of the remaining tiles.
        let overflows = index > 0 && total_width + width_of(chip) > WIDTH_MAX;
        let chip = if overflows { Chip::more(chips.len() - index) } else { chip.clone() };
        total_width += width_of(&chip) + GAP;
        shown.push((width_of(&chip), chip));
        if overflows {
            break;
        }
    }
    let height = CHIP_HEIGHT + GAP + if chips.iter().any(|chip| chip.tag.is_some()) { TAG_HEIGHT } else { 0.0 };
    let bounds = Rect { width: total_width + EXTRA_WIDTH, height, ..Rect::default() }.expanded(MARGIN);
    // The outline is inset by half a pixel, so that its stroke stays inside the bounds.
    let outline = Shape::rounded(bounds.expanded(-0.5), radius::CARD).filled(Ink::Card).stroked(Ink::Text, line::THIN);
    let mut items = vec![Item::at("token", bounds).with(outline)];
    let mut left = -total_width / 2.0;
    for (index, (width, chip)) in shown.into_iter().enumerate() {
        let rect = Rect::from_top_left(left, -height / 2.0, width, height);
        items.push(chip.tile(canvas, &format!("token/{index}"), rect, FONT.size));
        left += width + GAP;
    }
    items
}

impl Diagram {
    /// Draws each listed message as a row of chips that show its content. A message shows its usual label instead if it
    /// has no chips, or if there is no room for them.
    #[must_use]
    pub fn payloads(self, payloads: impl IntoIterator<Item = (MessageId, Vec<Chip>)>) -> Self {
        Self { root: Block::new(WithPayloads { root: self.root, payloads: payloads.into_iter().collect() }), ..self }
    }
}

/// A diagram's root with its payloads. Wrapping the root keeps this code behind a trait object, so the page downloads
/// it only with the protocols that use it.
#[derive(Debug, PartialEq)]
struct WithPayloads {
    root: Block,
    payloads: Vec<(MessageId, Vec<Chip>)>,
}

impl Element for WithPayloads {
    fn width(&self, sizing: &Sizing<'_>) -> f64 {
        self.root.preferred_width(sizing)
    }

    fn height(&self, sizing: &Sizing<'_>, width: f64) -> f64 {
        self.root.least_height(sizing, width)
    }

    fn is_flexible(&self) -> bool {
        self.root.is_flexible()
    }

    fn fills_view(&self) -> bool {
        self.root.fills_view()
    }

    fn processes(&self, sizing: &Sizing<'_>, placed: &mut Vec<ProcessId>) {
        self.root.list_processes(sizing, placed);
    }

    fn paint(&self, canvas: &mut Canvas<'_>, rect: Rect) {
        self.root.paint(canvas, rect);
        for (message, chips) in self.payloads.iter().filter(|(_, chips)| !chips.is_empty()) {
            let items = pill(canvas, chips);
            canvas.routing.payloads.push((*message, items));
        }
    }
}
