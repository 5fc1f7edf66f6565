//! [`Pipeline`]: nodes that pass items on, each with the items that it holds on its card.

use super::block::{Block, Element, into_block};
use super::canvas::{Canvas, Layer};
use super::sizing::Sizing;
use super::{Chip, Frame};
use crate::graphics::{Align, Font, Ink, Item, Shape, as_length, whole};
use crate::layout::Point;
use crate::{Rect, Text};
use consistory_kernel::ProcessId;

/// The least width of a card in two rows of cards, and the greatest of any.
const CARD_WIDTH_MIN: f64 = 150.0;
const CARD_WIDTH_MAX: f64 = 260.0;
/// The width of a card and of the gap after it that an enlarged figure keeps.
const PREFERRED_PITCH: f64 = 250.0;
/// The least gaps between cards that hold a message, and the most that the vertical one grows.
const GAP_ACROSS: f64 = 70.0;
const GAP_DOWN: f64 = 61.0;
const GAP_GROWTH_MAX: f64 = 44.0;
/// The least height of a line of items, the most that it grows, and the height from which its heading is above it.
const LINE_HEIGHT: f64 = 23.0;
const LINE_GROWTH_MAX: f64 = 34.0;
const TALL_LINE_HEIGHT: f64 = 41.0;
const HEADING_WIDTH: f64 = 50.0;
const HEADING_HEIGHT: f64 = 17.0;
/// The preferred width of a slot, the least number of slots for short texts, and the gap between two.
const SLOT_WIDTH: f64 = 46.0;
const SLOTS_MIN: usize = 3;
const SLOT_GAP: f64 = 2.0;
const FONT_SIZE_MAX: f64 = 18.0;
/// The greatest number of clients that show their operations, and the size of one.
const DETAILED_CLIENTS_MAX: usize = 2;
const CLIENT_WIDTH_MAX: f64 = 166.0;
const CLIENT_HEIGHT: f64 = 30.0;
const CLIENT_GAP: f64 = 6.0;

/// The clients and a sequence of nodes in the shape of a U: in two rows, or in a narrow view two columns. Each node is next
/// to its successor, and to the node in the other leg of the U.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Pipeline {
    stages: Vec<Stage>,
}

#[derive(Clone, Debug, PartialEq)]
struct Stage {
    frame: Block,
    lines: usize,
}

impl Pipeline {
    /// Appends a node. Its number of lines must not change during a run.
    #[must_use]
    pub fn stage(mut self, id: ProcessId, lines: Vec<PipelineLine>) -> Self {
        self.stages
            .push(Stage { lines: lines.len(), frame: Frame::card(id, Block::new(Lines(lines))).filling().into() });
        self
    }

    /// Returns the number of places in each leg. The clients have the first place.
    fn leg_length(&self) -> usize {
        (self.stages.len() + 1).div_ceil(2)
    }

    fn grid(&self, sizing: &Sizing<'_>, width: f64) -> Grid {
        let leg_length = self.leg_length();
        let is_wide = as_length(leg_length) * (CARD_WIDTH_MIN + GAP_ACROSS) - GAP_ACROSS <= width;
        let columns = as_length(if is_wide { leg_length } else { 2 });
        let gap = GAP_ACROSS.max(width / 8.5);
        let card_width = ((width + gap) / columns - gap).clamp(HEADING_WIDTH, CARD_WIDTH_MAX);
        let rows = vec![GridRow::default(); if is_wide { 2 } else { leg_length }];
        let mut grid = Grid { leg_length, is_wide, columns, card_width, gap, rows };
        grid.rows[0].height = Block::client_names().least_height(sizing, card_width);
        for (place, stage) in (1..).zip(&self.stages) {
            let (row, _) = grid.cell(place);
            let row = &mut grid.rows[row];
            row.height = row.height.max(stage.frame.least_height(sizing, card_width));
            row.lines = row.lines.max(as_length(stage.lines));
        }
        grid
    }
}

/// The places of a pipeline at one width.
struct Grid {
    leg_length: usize,
    is_wide: bool,
    columns: f64,
    card_width: f64,
    gap: f64,
    rows: Vec<GridRow>,
}

/// The least height of a row of cards, and the most lines that one of them has.
#[derive(Clone, Copy, Default)]
struct GridRow {
    height: f64,
    lines: f64,
}

impl Grid {
    /// Returns the row and the column of a place.
    fn cell(&self, place: usize) -> (usize, usize) {
        let leg = place / self.leg_length;
        let along = if leg == 0 { place } else { 2 * self.leg_length - 1 - place };
        if self.is_wide { (leg, along) } else { (along, leg) }
    }

    fn least_height(&self) -> f64 {
        self.rows.iter().map(|row| row.height + GAP_DOWN).sum::<f64>() - GAP_DOWN
    }

    /// Puts the clients in a line across the direction of their requests, so that none is behind another.
    fn place_clients(&self, canvas: &mut Canvas<'_>, cell: Rect) {
        let clients = &canvas.sizing.scene.clients;
        if clients.len() > DETAILED_CLIENTS_MAX {
            let names = Block::client_names();
            let height = names.least_height(&canvas.sizing, cell.width);
            return names.paint(canvas, Rect { height, ..cell });
        }
        let count = as_length(clients.len());
        let share = if self.is_wide { cell.width } else { (cell.width + CLIENT_GAP) / count - CLIENT_GAP };
        let client = Rect { width: share.min(CLIENT_WIDTH_MAX), height: CLIENT_HEIGHT, ..cell };
        for (index, id) in clients.iter().map(|client| client.id).enumerate() {
            let steps = as_length(index) - (count - 1.0) / 2.0;
            let offset = if self.is_wide {
                Point { x: 0.0, y: steps * (client.height + CLIENT_GAP) }
            } else {
                Point { x: steps * (client.width + CLIENT_GAP), y: 0.0 }
            };
            canvas.place(id, client.translated(offset));
        }
    }
}

impl Element for Pipeline {
    fn width(&self, _: &Sizing<'_>) -> f64 {
        as_length(self.leg_length()) * PREFERRED_PITCH
    }

    fn height(&self, sizing: &Sizing<'_>, width: f64) -> f64 {
        self.grid(sizing, width).least_height()
    }

    fn is_flexible(&self) -> bool {
        true
    }

    fn processes(&self, sizing: &Sizing<'_>, placed: &mut Vec<ProcessId>) {
        self.stages.iter().for_each(|stage| stage.frame.list_processes(sizing, placed));
        placed.extend(sizing.scene.clients.iter().map(|client| client.id));
    }

    fn paint(&self, canvas: &mut Canvas<'_>, rect: Rect) {
        let grid = self.grid(&canvas.sizing, rect.width);
        let lines: f64 = grid.rows.iter().map(|row| row.lines).sum();
        let gaps = as_length(grid.rows.len() - 1);
        let spare = (rect.height - grid.least_height()).max(0.0);
        let line_growth = (spare / (lines + gaps / 2.0).max(1.0)).min(LINE_GROWTH_MAX);
        let gap_growth = ((spare - lines * line_growth) / gaps.max(1.0)).min(GAP_GROWTH_MAX);
        let top = rect.top() + (spare - lines * line_growth - gaps * gap_growth) / 2.0;
        let height_of = |row: &GridRow| row.height + row.lines * line_growth;
        let cell = |place| {
            let (row, column) = grid.cell(place);
            let above: f64 = grid.rows[..row].iter().map(|row| height_of(row) + GAP_DOWN + gap_growth).sum();
            let height = height_of(&grid.rows[row]);
            let x = rect.centre.x + (as_length(column) - (grid.columns - 1.0) / 2.0) * (grid.card_width + grid.gap);
            Rect { centre: Point { x, y: top + above + height / 2.0 }, width: grid.card_width, height }
        };
        grid.place_clients(canvas, cell(0));
        for (place, stage) in (1..).zip(&self.stages) {
            let least = stage.frame.least_height(&canvas.sizing, grid.card_width);
            stage.frame.paint(canvas, Rect { height: least + as_length(stage.lines) * line_growth, ..cell(place) });
        }
    }
}

into_block!(Pipeline);

/// A named sequence of items on a card of a [`Pipeline`]. The last ones are shown in slots, and the others are counted.
#[derive(Clone, Debug, PartialEq)]
pub struct PipelineLine {
    key: String,
    heading: Chip,
    items: Vec<Chip>,
    omitted: usize,
}

impl PipelineLine {
    /// The greatest number of items that are shown.
    pub const ITEMS_MAX: usize = 4;

    /// Creates a line. Its heading has room for about seven letters, and `omitted` items precede the given ones.
    pub fn new(key: impl Into<String>, heading: impl Into<Chip>, items: Vec<Chip>, omitted: usize) -> Self {
        Self { key: key.into(), heading: heading.into(), items, omitted }
    }

    fn paint(&self, canvas: &mut Canvas<'_>, rect: Rect) {
        let width = self.heading.natural_width(canvas) + SLOT_GAP;
        let mut heading = Rect::from_top_left(rect.left() + SLOT_GAP, rect.top(), width, HEADING_HEIGHT);
        let slots = if rect.height >= TALL_LINE_HEIGHT {
            Rect::from_top_left(rect.left(), heading.bottom(), rect.width, rect.height - HEADING_HEIGHT)
        } else {
            heading.centre.y = rect.centre.y;
            Rect::from_top_left(rect.left() + HEADING_WIDTH, rect.top(), rect.width - HEADING_WIDTH, rect.height)
        };
        self.heading.paint(canvas, &self.key, heading, Align::Start);
        self.paint_slots(canvas, slots);
        let items: Vec<String> = self.items.iter().map(|item| item.describe(canvas)).collect();
        let items = if items.is_empty() { "∅".to_owned() } else { items.join(", ") };
        canvas.describe(format!("{}: {items}", self.heading.describe(canvas)));
    }

    fn paint_slots(&self, canvas: &mut Canvas<'_>, rect: Rect) {
        let texts = self.items.iter().map(|item| Font::REGULAR.width(&canvas.translate(&item.text)));
        let needed = texts.fold(0.0, f64::max) + 2.0 * SLOT_GAP;
        let total = self.omitted + self.items.len();
        let preferred = whole(rect.width / SLOT_WIDTH).clamp(SLOTS_MIN, Self::ITEMS_MAX);
        // Long texts get fewer slots, but the count of the other items needs one too.
        let count = preferred.min(whole(rect.width / needed)).max(total.clamp(1, 2));
        let shown = self.items.len().min(count - usize::from(total > count));
        let more = (total > shown).then(|| Chip::more(total - shown));
        let mut chips = more.iter().chain(&self.items[self.items.len() - shown..]);
        let pitch = (rect.width / as_length(count)).max(3.0 * SLOT_GAP);
        let gap = if pitch >= needed + 3.0 * SLOT_GAP && pitch > 0.8 * SLOT_WIDTH { 2.0 * SLOT_GAP } else { SLOT_GAP };
        for index in 0..count {
            let centre = Point { x: rect.left() + (as_length(index) + 0.5) * pitch, ..rect.centre };
            let slot = Rect { centre, width: pitch - gap, height: rect.height - gap };
            let key = format!("{}/slot{index}", self.key);
            if let Some(chip) = chips.next() {
                paint_item(canvas, chip, chip.key.as_deref().unwrap_or(&key), slot);
            } else {
                let mut empty = Item::new(&key, slot);
                empty.shapes.push(Shape::rounded(slot, 4.0).filled(Ink::Panel));
                canvas.add(Layer::Lines, empty);
            }
        }
    }
}

/// Draws a chip that fills a slot. A user's text can have any length, so the tooltip has what does not fit.
fn paint_item(canvas: &mut Canvas<'_>, chip: &Chip, key: &str, slot: Rect) {
    let mut fitted = chip.clone();
    fitted.text = Text::plain(Font::REGULAR.truncate(&canvas.translate(&chip.text), slot.width - SLOT_GAP));
    let mut item = fitted.tile(canvas, key, slot, FONT_SIZE_MAX);
    item.title = Some(chip.describe(canvas));
    canvas.add(Layer::Content, item);
    chip.declare(canvas, key);
}

/// The lines of one card, which share its height equally.
#[derive(Debug, PartialEq)]
struct Lines(Vec<PipelineLine>);

impl Element for Lines {
    fn width(&self, _: &Sizing<'_>) -> f64 {
        CARD_WIDTH_MIN
    }

    fn height(&self, _: &Sizing<'_>, _: f64) -> f64 {
        as_length(self.0.len()) * LINE_HEIGHT
    }

    fn paint(&self, canvas: &mut Canvas<'_>, rect: Rect) {
        let height = rect.height / as_length(self.0.len());
        for (index, line) in self.0.iter().enumerate() {
            let top = rect.top() + as_length(index) * height;
            line.paint(canvas, Rect::from_top_left(rect.left(), top, rect.width, height));
        }
    }
}
