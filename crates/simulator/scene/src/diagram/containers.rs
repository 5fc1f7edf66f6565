//! The containers: rows, columns, lists, outlines, and the choice between a wide and a narrow arrangement.
//!
//! Every part of a container has a least length and a weight. Spare space is divided in proportion to the weights.
//!
//! A diagram that does not fit its view is first "abridged": blocks switch to their shorter forms. If that is not
//! enough, it becomes "slim": each card has only one line.

use super::block::{Block, Element};
use super::canvas::{Canvas, ROW};
use super::sizing::Sizing;
use crate::Rect;
use crate::graphics::scale::{TOLERANCE, space};
use crate::graphics::{Length, Stack, as_length};
use consistory_kernel::ProcessId;

/// The least horizontal gap between blocks. The first value is for a regular layout, and the second for a tight layout.
/// `Sizing::spacing` chooses between them.
const GAP_ACROSS: (f64, f64) = (space::XL, space::M);
/// The least vertical gap between blocks or between the lines of a wrapped row, also for a regular and a tight layout.
const GAP_DOWN: (f64, f64) = (space::L, space::S);
/// How horizontal gaps grow.
const GROWTH_ACROSS: GapGrowth = GapGrowth { relative_weight: 0.5, max: 2.0 * space::XL };
/// How vertical gaps grow.
const GROWTH_DOWN: GapGrowth = GapGrowth { relative_weight: 1.0 / 3.0, max: space::XL };
/// Blocks still count as fitting if they are too wide by this much, which allows for rounding errors.
const WIDTH_TOLERANCE: f64 = 0.5;

/// How the gaps between the parts of a row or a column grow into spare space.
#[derive(Clone, Copy)]
struct GapGrowth {
    /// The total weight of the gaps, divided by the total weight of the parts.
    relative_weight: f64,
    /// The greatest length that is added to one gap.
    max: f64,
}

impl Block {
    /// Places blocks from top to bottom. Unlike in a [`Block::column`], the gaps start very small, and all spare height
    /// goes to the gaps instead of the blocks.
    pub fn list(blocks: impl IntoIterator<Item = impl Into<Self>>) -> Self {
        Self::new(Column { blocks: blocks.into_iter().map(Into::into).collect(), is_list: true })
    }

    /// Gives the block a shorter form. The shorter form is used if the diagram is still too tall for the view after
    /// its collapsible blocks have been hidden. Both forms must place the same processes.
    #[must_use]
    pub fn or_abridged(self, short: impl Into<Self>) -> Self {
        Self::new(Choice { usual: self, fallback: short.into(), condition: Condition::Abridged })
    }

    /// Gives the block a slim form, which is used when cards have only one line. That is the last resort before
    /// scrolling, and the first choice in a [narrow view](super::Diagram::slim_below). Both forms must place the same
    /// processes.
    #[must_use]
    pub fn or_slim(self, slim: impl Into<Self>) -> Self {
        Self::new(Choice { usual: self, fallback: slim.into(), condition: Condition::Slim })
    }

    /// Gives the block two heights, in lines of text. `lines` is the normal height, and `least` is the height of the
    /// block's [shorter form](Self::or_abridged).
    #[must_use]
    pub fn heights(self, lines: u16, least: u16) -> Self {
        self.clone().height(lines).or_abridged(self.height(least.min(lines)))
    }
}

/// Blocks side by side.
#[derive(Debug, PartialEq)]
pub(super) struct Row(pub(super) Vec<Block>);

/// The blocks in one line of a row. Each `Rect` gives only the block's width and its offset from the row's left edge.
type Line<'a> = Vec<(&'a Block, Rect)>;

impl Row {
    /// Wraps the row into as few lines as possible for a width, and returns those lines as a vertical stack.
    fn lines(&self, sizing: &Sizing<'_>, width: f64) -> Stack<Line<'_>> {
        let fits_line = |line| horizontal_stack(line, sizing).least() <= width + WIDTH_TOLERANCE;
        let fits = |blocks_per_line: &usize| self.0.chunks(*blocks_per_line).all(fits_line);
        let count = self.0.len();
        // Try one line, then two lines and so on, with the blocks divided evenly among the lines.
        let mut blocks_per_line_to_try = (1..=count).map(|line_count| count.div_ceil(line_count));
        let blocks_per_line = blocks_per_line_to_try.find(fits).unwrap_or(1);
        let gap = sizing.spacing(GAP_ACROSS);
        let mut lines = Vec::new();
        for blocks in self.0.chunks(blocks_per_line) {
            // A last line with fewer blocks is narrower and centred, so that its blocks are no wider than those above.
            // To divide the width evenly, count a gap after every block, and remove the final gap afterwards.
            let full_line_with_gap = width + gap;
            let line_with_gap = full_line_with_gap * as_length(blocks.len()) / as_length(blocks_per_line);
            let line_width = line_with_gap - gap;
            let area = Rect::from_top_left((width - line_width) / 2.0, 0.0, line_width, 0.0);
            let line =
                if let [block] = blocks { vec![(block, area)] } else { horizontal_stack(blocks, sizing).across(area) };
            let height = line.iter().map(|(block, rect)| block.least_height(sizing, rect.width)).fold(0.0, f64::max);
            let weight = blocks.iter().map(|block| flexibility(block, sizing)).fold(0.0, f64::max);
            lines.push(Part { content: line, least: height, weight });
        }
        vertical_stack(lines, sizing)
    }
}

/// Something in a row or a column, with its least length and its share of the spare space.
struct Part<T> {
    content: T,
    least: f64,
    weight: f64,
}

/// Arranges parts in a sequence, with gaps that are at least `gap` long.
fn spaced<T>(parts: Vec<Part<T>>, gap: f64, growth: GapGrowth) -> Stack<T> {
    let total_weight: f64 = parts.iter().map(|part| part.weight).sum();
    // The gaps grow even if no part does.
    let weight_of_all_gaps = growth.relative_weight * total_weight.max(1.0);
    let gap_count = parts.len().saturating_sub(1);
    let gap_weight = weight_of_all_gaps / as_length(gap_count.max(1));
    let parts = parts.into_iter().map(|part| (part.content, Length::growing(part.least, part.weight)));
    Stack::with_gaps(parts, Length::growing(gap, gap_weight).by_at_most(growth.max))
}

/// Arranges blocks from left to right.
fn horizontal_stack<'a>(blocks: &'a [Block], sizing: &Sizing<'_>) -> Stack<&'a Block> {
    let part =
        |block: &'a Block| Part { content: block, least: block.preferred_width(sizing), weight: block.share(sizing) };
    spaced(blocks.iter().map(part).collect(), sizing.spacing(GAP_ACROSS), GROWTH_ACROSS)
}

/// Arranges parts from top to bottom.
fn vertical_stack<T>(parts: Vec<Part<T>>, sizing: &Sizing<'_>) -> Stack<T> {
    spaced(parts, sizing.spacing(GAP_DOWN), GROWTH_DOWN)
}

/// Returns a block's share of spare height, which is 0 if more height would not improve it.
fn flexibility(block: &Block, sizing: &Sizing<'_>) -> f64 {
    if block.is_flexible() { block.share(sizing) } else { 0.0 }
}

impl Element for Row {
    fn width(&self, sizing: &Sizing<'_>) -> f64 {
        horizontal_stack(&self.0, sizing).least()
    }

    fn height(&self, sizing: &Sizing<'_>, width: f64) -> f64 {
        self.lines(sizing, width).least()
    }

    fn is_flexible(&self) -> bool {
        self.0.iter().any(Block::is_flexible)
    }

    fn processes(&self, sizing: &Sizing<'_>, placed: &mut Vec<ProcessId>) {
        self.0.iter().for_each(|block| block.list_processes(sizing, placed));
    }

    fn paint(&self, canvas: &mut Canvas<'_>, rect: Rect) {
        for (line, area) in self.lines(&canvas.sizing, rect.width).down(rect) {
            for (block, relative) in line {
                let left = area.left() + relative.left();
                block.paint(canvas, area.with_left(left).left_part(relative.width));
            }
        }
    }
}

/// Blocks from top to bottom.
#[derive(Debug, PartialEq)]
pub(super) struct Column {
    pub(super) blocks: Vec<Block>,
    /// Whether the column is a [`Block::list`].
    pub(super) is_list: bool,
}

impl Column {
    fn stack(&self, sizing: &Sizing<'_>, width: f64) -> Stack<&Block> {
        let heights = self.blocks.iter().map(|block| (block, block.least_height(sizing, width)));
        if self.is_list {
            // A list's gaps grow from `XXS` to at most `XXL`.
            let gap = Length::growing(space::XXS, 1.0).by_at_most(space::XXL - space::XXS);
            return Stack::with_gaps(heights.map(|(block, height)| (block, height.into())), gap);
        }
        // A block without height is left out, so that it adds no gap.
        let visible = heights.filter(|(_, height)| *height > 0.0);
        let parts = visible.map(|(block, least)| Part { content: block, least, weight: flexibility(block, sizing) });
        vertical_stack(parts.collect(), sizing)
    }
}

impl Element for Column {
    fn width(&self, sizing: &Sizing<'_>) -> f64 {
        self.blocks.iter().map(|block| block.preferred_width(sizing)).fold(0.0, f64::max)
    }

    fn height(&self, sizing: &Sizing<'_>, width: f64) -> f64 {
        self.stack(sizing, width).least()
    }

    fn is_flexible(&self) -> bool {
        if self.is_list { self.blocks.len() > 1 } else { self.blocks.iter().any(Block::is_flexible) }
    }

    fn processes(&self, sizing: &Sizing<'_>, placed: &mut Vec<ProcessId>) {
        self.blocks.iter().for_each(|block| block.list_processes(sizing, placed));
    }

    fn paint(&self, canvas: &mut Canvas<'_>, rect: Rect) {
        for (block, area) in self.stack(&canvas.sizing, rect.width).down(rect) {
            block.paint(canvas, area);
        }
    }
}

/// Empty space through which messages travel between the blocks above and below. The field is its least height, in
/// lines of text.
#[derive(Debug, PartialEq)]
pub(super) struct MessageRoom(pub(super) u16);

impl Element for MessageRoom {
    fn width(&self, _: &Sizing<'_>) -> f64 {
        0.0
    }

    fn height(&self, sizing: &Sizing<'_>, _: f64) -> f64 {
        // Keep the height above 0, because a column leaves out a block of height 0 together with its gap. The layout
        // would jump by that gap as soon as the room started to grow.
        (f64::from(self.0) * ROW).max(TOLERANCE) + sizing.message_room
    }

    fn paint(&self, canvas: &mut Canvas<'_>, rect: Rect) {
        canvas.reserved.rooms.push(rect.expanded(canvas.sizing.spacing(GAP_DOWN)));
    }
}

/// Two forms of the same content.
#[derive(Debug, PartialEq)]
pub(super) struct Choice {
    pub(super) usual: Block,
    pub(super) fallback: Block,
    pub(super) condition: Condition,
}

/// When a [`Choice`] takes its fallback.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Condition {
    /// The usual form would wrap.
    Narrow,
    Abridged,
    Slim,
}

impl Choice {
    /// An infinite `width` stands for any width, and saves measuring the usual form.
    fn falls_back(&self, sizing: &Sizing<'_>, width: f64) -> bool {
        match self.condition {
            Condition::Narrow => width.is_finite() && self.usual.preferred_width(sizing) > width + WIDTH_TOLERANCE,
            Condition::Abridged => sizing.is_abridged,
            Condition::Slim => sizing.is_slim,
        }
    }

    fn chosen(&self, sizing: &Sizing<'_>, width: f64) -> &Block {
        if self.falls_back(sizing, width) { &self.fallback } else { &self.usual }
    }
}

impl Element for Choice {
    fn width(&self, sizing: &Sizing<'_>) -> f64 {
        self.chosen(sizing, f64::INFINITY).preferred_width(sizing)
    }

    fn height(&self, sizing: &Sizing<'_>, width: f64) -> f64 {
        self.chosen(sizing, width).least_height(sizing, width)
    }

    fn is_flexible(&self) -> bool {
        self.usual.is_flexible() || (self.condition == Condition::Narrow && self.fallback.is_flexible())
    }

    fn processes(&self, sizing: &Sizing<'_>, placed: &mut Vec<ProcessId>) {
        self.chosen(sizing, f64::INFINITY).list_processes(sizing, placed);
    }

    fn paint(&self, canvas: &mut Canvas<'_>, rect: Rect) {
        canvas.is_narrow |= self.condition == Condition::Narrow && self.falls_back(&canvas.sizing, rect.width);
        self.chosen(&canvas.sizing, rect.width).paint(canvas, rect);
    }
}
