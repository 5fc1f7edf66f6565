//! The containers: rows, columns, lists, outlines, and the choice between a wide and a narrow arrangement.

use super::block::{Block, Element};
use super::canvas::{Canvas, Layer, ROW};
use super::sizing::Sizing;
use crate::graphics::{Ink, Item, Shape, as_length};
use crate::{Rect, Tone};
use consistory_kernel::ProcessId;

/// The least horizontal gap between blocks, regular and tight.
const GAP_ACROSS: (f64, f64) = (12.0, 6.0);
/// The least vertical gap between blocks and between the lines of a wrapped row, regular and tight.
const GAP_DOWN: (f64, f64) = (8.0, 5.0);
/// The most that a horizontal gap grows into spare space. A vertical one grows half as much.
const GAP_GROWTH_MAX: f64 = 24.0;
/// The least and the greatest gap between the blocks of a list.
const LIST_GAP: (f64, f64) = (2.0, 16.0);
/// The horizontal and vertical space between an outline and its content.
const OUTLINE_INSET: (f64, f64) = (3.0, 1.5);

impl Block {
    /// Places blocks from top to bottom, more closely than [`Block::column`] if space is short. Spare height widens the
    /// gaps, not the blocks.
    pub fn list(blocks: impl IntoIterator<Item = impl Into<Self>>) -> Self {
        Self::new(List(blocks.into_iter().map(Into::into).collect()))
    }

    /// Gives the block a shorter form, for a view in which the diagram would scroll even without its details. Both must
    /// place the same processes.
    #[must_use]
    pub fn or_abridged(self, short: impl Into<Self>) -> Self {
        Self::new(Abridgeable { full: self, short: short.into(), is_slim: false })
    }

    /// Gives the block a form for cards of one line. They are the last resort before scrolling, and the first choice in
    /// a [narrow view](super::Diagram::slim_below). Both forms must place the same processes.
    #[must_use]
    pub fn or_slim(self, slim: impl Into<Self>) -> Self {
        Self::new(Abridgeable { full: self, short: slim.into(), is_slim: true })
    }

    /// Reserves `lines` lines, or `least` in the [shorter form](Self::or_abridged).
    #[must_use]
    pub fn heights(self, lines: u16, least: u16) -> Self {
        self.clone().height(lines).or_abridged(self.height(least.min(lines)))
    }

    /// Draws a close outline around the block, where a [`super::Frame`] would be too tall. Arrows and regions refer to it
    /// by `key`.
    #[must_use]
    pub fn outlined(self, key: impl Into<String>, tone: Option<Tone>) -> Self {
        Self::new(Outline { key: key.into(), tone, content: self })
    }
}

/// Blocks side by side.
#[derive(Debug, PartialEq)]
pub(super) struct Row(pub(super) Vec<Block>);

impl Row {
    /// Splits the blocks into the fewest lines that fit.
    fn lines(&self, sizing: &Sizing<'_>, width: f64) -> core::slice::Chunks<'_, Block> {
        let fits = |length: &usize| self.0.chunks(*length).all(|line| line_width(line, sizing) <= width + 0.5);
        let mut lengths = (1..=self.0.len()).map(|lines| self.0.len().div_ceil(lines));
        self.0.chunks(lengths.find(fits).unwrap_or(1))
    }
}

fn line_width(line: &[Block], sizing: &Sizing<'_>) -> f64 {
    let blocks: f64 = line.iter().map(|block| block.preferred_width(sizing)).sum();
    blocks + sizing.spacing(GAP_ACROSS) * as_length(line.len().saturating_sub(1))
}

/// Returns the width of each block of a line, and the gap between them. `slots` is the length of a full line, so that
/// the blocks of a shorter last line are no wider than the others.
fn widths(line: &[Block], sizing: &Sizing<'_>, width: f64, slots: usize) -> (Vec<f64>, f64) {
    let gap = sizing.spacing(GAP_ACROSS);
    let width = (width + gap) * as_length(line.len()) / as_length(slots) - gap;
    let spare = width - line_width(line, sizing);
    let gaps = as_length(line.len() - 1);
    let growth = if spare > 0.0 && gaps > 0.0 { (spare / 3.0 / gaps).min(GAP_GROWTH_MAX) } else { 0.0 };
    let spare = spare - growth * gaps;
    let weights: f64 = line.iter().map(|block| block.share(sizing)).sum();
    let extra = |block: &Block| match line {
        [_] => spare,
        _ => spare.max(0.0) * block.share(sizing) / weights.max(1.0),
    };
    (line.iter().map(|block| block.preferred_width(sizing) + extra(block)).collect(), gap + growth)
}

fn line_height(line: &[Block], sizing: &Sizing<'_>, widths: &[f64]) -> f64 {
    line.iter().zip(widths).map(|(block, width)| block.least_height(sizing, *width)).fold(0.0, f64::max)
}

/// Divides a rectangle from top to bottom among parts, each given by its least height and its weight, which is 0 if it
/// is not flexible. If no part is flexible, they are centred.
fn divide(rect: Rect, parts: &[(f64, f64)], sizing: &Sizing<'_>) -> Vec<Rect> {
    let (gap, gaps) = (sizing.spacing(GAP_DOWN), as_length(parts.len().saturating_sub(1)));
    let spare = (rect.height - parts.iter().map(|part| part.0).sum::<f64>() - gaps * gap).max(0.0);
    let weights: f64 = parts.iter().map(|part| part.1).sum();
    let growth = (spare / if weights > 0.0 { 4.0 } else { 2.0 } / gaps.max(1.0)).min(GAP_GROWTH_MAX / 2.0);
    let spare = spare - growth * gaps;
    let mut top = rect.top() + if weights > 0.0 { 0.0 } else { spare / 2.0 };
    let next = |(least, weight): &(f64, f64)| {
        let height = least + spare * weight / weights.max(1.0);
        top += height + gap + growth;
        Rect::from_top_left(rect.left(), top - height - gap - growth, rect.width, height)
    };
    parts.iter().map(next).collect()
}

fn flexibility(block: &Block, sizing: &Sizing<'_>) -> f64 {
    if block.is_flexible() { block.share(sizing) } else { 0.0 }
}

impl Element for Row {
    fn width(&self, sizing: &Sizing<'_>) -> f64 {
        line_width(&self.0, sizing)
    }

    fn height(&self, sizing: &Sizing<'_>, width: f64) -> f64 {
        let lines = self.lines(sizing, width);
        let slots = lines.clone().next().map_or(1, <[_]>::len);
        let gap = sizing.spacing(GAP_DOWN);
        let heights = lines.map(|line| line_height(line, sizing, &widths(line, sizing, width, slots).0) + gap);
        (heights.sum::<f64>() - gap).max(0.0)
    }

    fn is_flexible(&self) -> bool {
        self.0.iter().any(Block::is_flexible)
    }

    fn processes(&self, sizing: &Sizing<'_>, placed: &mut Vec<ProcessId>) {
        self.0.iter().for_each(|block| block.list_processes(sizing, placed));
    }

    fn paint(&self, canvas: &mut Canvas<'_>, rect: Rect) {
        let sizing = canvas.sizing;
        let lines = self.lines(&sizing, rect.width);
        let slots = lines.clone().next().map_or(1, <[_]>::len);
        let lines: Vec<_> = lines.map(|line| (line, widths(line, &sizing, rect.width, slots))).collect();
        let part = |(line, (widths, _)): &(&[Block], (Vec<f64>, f64))| {
            (
                line_height(line, &sizing, widths),
                line.iter().map(|block| flexibility(block, &sizing)).fold(0.0, f64::max),
            )
        };
        let parts: Vec<_> = lines.iter().map(part).collect();
        for ((line, (widths, gap)), space) in lines.iter().zip(divide(rect, &parts, &sizing)) {
            let total = widths.iter().sum::<f64>() + gap * as_length(line.len() - 1);
            let mut left = space.centre.x - total / 2.0;
            for (block, width) in line.iter().zip(widths) {
                block.paint(canvas, Rect::from_top_left(left, space.top(), *width, space.height));
                left += width + gap;
            }
        }
    }
}

/// Blocks from top to bottom.
#[derive(Debug, PartialEq)]
pub(super) struct Column(pub(super) Vec<Block>);

impl Column {
    /// Returns the blocks that take space, with their least heights.
    fn visible(&self, sizing: &Sizing<'_>, width: f64) -> Vec<(&Block, f64)> {
        let heights = self.0.iter().map(|block| (block, block.least_height(sizing, width)));
        heights.filter(|(_, height)| *height > 0.0).collect()
    }
}

impl Element for Column {
    fn width(&self, sizing: &Sizing<'_>) -> f64 {
        self.0.iter().map(|block| block.preferred_width(sizing)).fold(0.0, f64::max)
    }

    fn height(&self, sizing: &Sizing<'_>, width: f64) -> f64 {
        let gap = sizing.spacing(GAP_DOWN);
        (self.visible(sizing, width).iter().map(|(_, height)| height + gap).sum::<f64>() - gap).max(0.0)
    }

    fn is_flexible(&self) -> bool {
        self.0.iter().any(Block::is_flexible)
    }

    fn processes(&self, sizing: &Sizing<'_>, placed: &mut Vec<ProcessId>) {
        self.0.iter().for_each(|block| block.list_processes(sizing, placed));
    }

    fn paint(&self, canvas: &mut Canvas<'_>, rect: Rect) {
        let blocks = self.visible(&canvas.sizing, rect.width);
        let parts: Vec<_> =
            blocks.iter().map(|(block, height)| (*height, flexibility(block, &canvas.sizing))).collect();
        for ((block, _), space) in blocks.into_iter().zip(divide(rect, &parts, &canvas.sizing)) {
            block.paint(canvas, space);
        }
    }
}

/// Blocks from top to bottom, each in its least height.
#[derive(Debug, PartialEq)]
struct List(Vec<Block>);

impl Element for List {
    fn width(&self, sizing: &Sizing<'_>) -> f64 {
        self.0.iter().map(|block| block.preferred_width(sizing)).fold(0.0, f64::max)
    }

    fn height(&self, sizing: &Sizing<'_>, width: f64) -> f64 {
        (self.0.iter().map(|block| block.least_height(sizing, width) + LIST_GAP.0).sum::<f64>() - LIST_GAP.0).max(0.0)
    }

    fn is_flexible(&self) -> bool {
        self.0.len() > 1
    }

    fn processes(&self, sizing: &Sizing<'_>, placed: &mut Vec<ProcessId>) {
        self.0.iter().for_each(|block| block.list_processes(sizing, placed));
    }

    fn paint(&self, canvas: &mut Canvas<'_>, rect: Rect) {
        let (sizing, gaps) = (canvas.sizing, as_length(self.0.len().saturating_sub(1)));
        let spare = (rect.height - self.height(&sizing, rect.width)).max(0.0);
        let growth = (spare / gaps.max(1.0)).min(LIST_GAP.1 - LIST_GAP.0);
        let mut top = rect.top() + (spare - growth * gaps) / 2.0;
        for block in &self.0 {
            let height = block.least_height(&sizing, rect.width);
            block.paint(canvas, Rect::from_top_left(rect.left(), top, rect.width, height));
            top += height + LIST_GAP.0 + growth;
        }
    }
}

/// Empty space for routes, with its least number of lines.
#[derive(Debug, PartialEq)]
pub(super) struct MessageRoom(pub(super) u16);

impl Element for MessageRoom {
    fn width(&self, _: &Sizing<'_>) -> f64 {
        0.0
    }

    fn height(&self, sizing: &Sizing<'_>, _: f64) -> f64 {
        // A column leaves out a block without height, and the gap after it, so the height would jump as it grows.
        (f64::from(self.0) * ROW).max(0.1) + sizing.message_room
    }

    fn paint(&self, canvas: &mut Canvas<'_>, rect: Rect) {
        canvas.reserved.rooms.push(rect.expanded(canvas.sizing.spacing(GAP_DOWN)));
    }
}

/// A block with a line around it.
#[derive(Debug, PartialEq)]
struct Outline {
    key: String,
    tone: Option<Tone>,
    content: Block,
}

impl Element for Outline {
    fn width(&self, sizing: &Sizing<'_>) -> f64 {
        self.content.preferred_width(sizing) + 2.0 * OUTLINE_INSET.0
    }

    fn height(&self, sizing: &Sizing<'_>, width: f64) -> f64 {
        self.content.least_height(sizing, width - 2.0 * OUTLINE_INSET.0) + 2.0 * OUTLINE_INSET.1
    }

    fn processes(&self, sizing: &Sizing<'_>, placed: &mut Vec<ProcessId>) {
        self.content.list_processes(sizing, placed);
    }

    fn paint(&self, canvas: &mut Canvas<'_>, rect: Rect) {
        let rect = Rect { height: self.height(&canvas.sizing, rect.width), ..rect };
        let (border, thickness) = self.tone.map_or((Ink::Line, 1.0), |tone| (Ink::Tone(tone), 1.5));
        let mut item = Item::new(&self.key, rect);
        item.shapes.push(Shape::rounded(rect, 6.0).filled(Ink::Card).stroked(border, thickness));
        canvas.add(Layer::Frames, item);
        canvas.reserved.content.extend((!self.content.has_processes(&canvas.sizing)).then_some(rect));
        let (width, height) = (rect.width - 2.0 * OUTLINE_INSET.0, rect.height - 2.0 * OUTLINE_INSET.1);
        self.content.paint(canvas, Rect { width, height, ..rect });
    }
}

/// Two arrangements of the same content.
#[derive(Debug, PartialEq)]
pub(super) struct Either {
    pub(super) wide: Block,
    pub(super) narrow: Block,
}

impl Either {
    fn chosen(&self, sizing: &Sizing<'_>, width: f64) -> &Block {
        if self.wide.preferred_width(sizing) <= width + 0.5 { &self.wide } else { &self.narrow }
    }
}

impl Element for Either {
    fn width(&self, sizing: &Sizing<'_>) -> f64 {
        self.wide.preferred_width(sizing)
    }

    fn height(&self, sizing: &Sizing<'_>, width: f64) -> f64 {
        self.chosen(sizing, width).least_height(sizing, width)
    }

    fn is_flexible(&self) -> bool {
        self.wide.is_flexible() || self.narrow.is_flexible()
    }

    fn processes(&self, sizing: &Sizing<'_>, placed: &mut Vec<ProcessId>) {
        self.wide.list_processes(sizing, placed);
    }

    fn paint(&self, canvas: &mut Canvas<'_>, rect: Rect) {
        let chosen = self.chosen(&canvas.sizing, rect.width);
        canvas.is_narrow |= core::ptr::eq(chosen, &raw const self.narrow);
        chosen.paint(canvas, rect);
    }
}

/// A block and its shorter form.
#[derive(Debug, PartialEq)]
struct Abridgeable {
    full: Block,
    short: Block,
    /// Whether the shorter form is the slim one.
    is_slim: bool,
}

impl Abridgeable {
    fn chosen(&self, sizing: &Sizing<'_>) -> &Block {
        let is_short = if self.is_slim { sizing.is_slim } else { sizing.is_abridged };
        if is_short { &self.short } else { &self.full }
    }
}

impl Element for Abridgeable {
    fn width(&self, sizing: &Sizing<'_>) -> f64 {
        self.chosen(sizing).preferred_width(sizing)
    }

    fn height(&self, sizing: &Sizing<'_>, width: f64) -> f64 {
        self.chosen(sizing).least_height(sizing, width)
    }

    fn is_flexible(&self) -> bool {
        self.full.is_flexible()
    }

    fn processes(&self, sizing: &Sizing<'_>, placed: &mut Vec<ProcessId>) {
        self.chosen(sizing).list_processes(sizing, placed);
    }

    fn paint(&self, canvas: &mut Canvas<'_>, rect: Rect) {
        self.chosen(&canvas.sizing).paint(canvas, rect);
    }
}
