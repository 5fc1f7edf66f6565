//! [`Pipeline`]: a sequence of nodes that pass items on. Each node's card shows the items that the node holds.
//!
//! A *line* is one list of items on a card, and a *slot* is the box of one item in a line. A *place* is a position in
//! the sequence: the clients have place 0, and the first node has place 1.

use super::block::{Block, Element, into_block};
use super::canvas::{Canvas, Layer};
use super::sizing::Sizing;
use super::{Chip, Frame};
use crate::graphics::scale::{client, font_size, height, radius, space};
use crate::graphics::{Align, Font, Ink, Item, Length, Shape, Stack, as_length, floor_count, from_middle};
use crate::layout::Point;
use crate::{Rect, Text};
use consistory_kernel::ProcessId;

/// The least width of a card if the cards are in two rows.
const CARD_WIDTH_MIN: f64 = 150.0;
/// The greatest width of a card.
const CARD_WIDTH_MAX: f64 = 260.0;
/// The preferred distance from one card to the next.
const PREFERRED_PITCH: f64 = 250.0;
/// The least horizontal gap between cards, which has room for a message.
const COLUMN_GAP_MIN: f64 = 70.0;
/// The least vertical gap between cards, which has room for a message.
const ROW_GAP_MIN: f64 = 61.0;
/// The greatest amount of spare height that is added to a vertical gap.
const GAP_GROWTH_MAX: f64 = 44.0;
/// The least height of a line of items.
const LINE_HEIGHT: f64 = height::CHIP + 1.0;
/// The greatest amount of spare height that is added to a line of items.
const LINE_GROWTH_MAX: f64 = 34.0;
/// From this height on, a line has its heading above the items instead of beside them.
const TALL_LINE_HEIGHT: f64 = HEADING_HEIGHT + LINE_HEIGHT;
const HEADING_WIDTH: f64 = 50.0;
const HEADING_HEIGHT: f64 = height::LINE;
/// The preferred width of a slot.
const SLOT_WIDTH: f64 = 46.0;
/// A line has at least this many slots, unless its items' texts are too long for that.
const SLOTS_MIN: usize = 3;
/// The least gap between two slots.
const SLOT_GAP: f64 = space::XXS;
/// With more clients than this, only their names are shown, without their operations.
const DETAILED_CLIENTS_MAX: usize = 2;
/// In a wide figure, the gap between two columns is the figure's width divided by this number.
const COLUMN_GAP_DIVISOR: f64 = 8.5;
/// Spare height is shared out by weight. A line of items has the weight 1, and a vertical gap has this weight.
const GAP_WEIGHT: f64 = 0.5;

/// The clients and a sequence of nodes, arranged in the shape of a U. The two legs of the U are rows, or columns in a
/// narrow view. Each node is next to its successor, and opposite a node in the other leg.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Pipeline {
    stages: Vec<Stage>,
}

#[derive(Clone, Debug, PartialEq)]
struct Stage {
    frame: Block,
    line_count: usize,
}

impl Pipeline {
    /// Appends a node. Its number of lines must not change during a run.
    #[must_use]
    pub fn stage(mut self, id: ProcessId, lines: Vec<PipelineLine>) -> Self {
        self.stages
            .push(Stage { line_count: lines.len(), frame: Frame::card(id, Block::new(Lines(lines))).filling().into() });
        self
    }

    /// Appends an empty space instead of a node.
    #[must_use]
    pub fn gap(mut self) -> Self {
        self.stages.push(Stage { line_count: 0, frame: Block::space(0, 0) });
        self
    }

    /// Returns the number of places in each leg of the U. The clients have the first place.
    fn leg_length(&self) -> usize {
        (self.stages.len() + 1).div_ceil(2)
    }

    fn grid(&self, sizing: &Sizing<'_>, width: f64) -> Grid {
        let leg_length = self.leg_length();
        let is_wide = as_length(leg_length) * (CARD_WIDTH_MIN + COLUMN_GAP_MIN) - COLUMN_GAP_MIN <= width;
        let columns = if is_wide { leg_length } else { 2 };
        let gap = COLUMN_GAP_MIN.max(width / COLUMN_GAP_DIVISOR);
        let pitch = (width + gap) / as_length(columns);
        // Even the narrowest card has room for the headings of its lines.
        let card_width = (pitch - gap).clamp(HEADING_WIDTH, CARD_WIDTH_MAX);
        let rows = vec![GridRow::default(); if is_wide { 2 } else { leg_length }];
        let mut grid = Grid { leg_length, is_wide, columns, card_width, gap, rows };
        grid.rows[0].height = Block::client_names().least_height(sizing, card_width);
        for (place, stage) in (1..).zip(&self.stages) {
            let (row, _) = grid.cell(place);
            let row = &mut grid.rows[row];
            row.height = row.height.max(stage.frame.least_height(sizing, card_width));
            row.line_count = row.line_count.max(as_length(stage.line_count));
        }
        grid
    }
}

/// The places of a pipeline at one width.
struct Grid {
    leg_length: usize,
    /// Whether the legs of the U are rows rather than columns.
    is_wide: bool,
    columns: usize,
    card_width: f64,
    gap: f64,
    rows: Vec<GridRow>,
}

/// A row of cards.
#[derive(Clone, Copy, Default)]
struct GridRow {
    /// The least height of the row.
    height: f64,
    /// The greatest number of lines on one of its cards.
    line_count: f64,
}

impl Grid {
    /// Returns the row and the column of a place.
    fn cell(&self, place: usize) -> (usize, usize) {
        let leg = place / self.leg_length;
        // The second leg runs backward, so the last place is opposite place 0.
        let last_place = 2 * self.leg_length - 1;
        let index_in_leg = if leg == 0 { place } else { last_place - place };
        if self.is_wide { (leg, index_in_leg) } else { (index_in_leg, leg) }
    }

    /// Returns the vertical layout of the rows.
    fn stack(&self) -> Stack<GridRow> {
        // A row takes one share of the spare height for each of its lines.
        let height =
            |row: &GridRow| Length::growing(row.height, row.line_count).by_at_most(row.line_count * LINE_GROWTH_MAX);
        let gap = Length::growing(ROW_GAP_MIN, GAP_WEIGHT).by_at_most(GAP_GROWTH_MAX);
        Stack::with_gaps(self.rows.iter().map(|row| (*row, height(row))), gap)
    }

    /// Places the clients so that no request passes another client. They are stacked if their requests go to the right,
    /// and side by side if their requests go down.
    fn place_clients(&self, canvas: &mut Canvas<'_>, cell: Rect) {
        let clients = &canvas.sizing.scene.clients;
        if clients.len() > DETAILED_CLIENTS_MAX {
            let names = Block::client_names();
            let height = names.least_height(&canvas.sizing, cell.width);
            return names.paint(canvas, Rect { height, ..cell });
        }
        let height = as_length(clients.len()) * (client::HEIGHT + space::M) - space::M;
        let places: Vec<Rect> = if self.is_wide {
            Rect { height, ..cell }.rows(clients.len(), space::M).collect()
        } else {
            cell.columns(clients.len(), space::M).collect()
        };
        for (client, place) in clients.iter().zip(places) {
            canvas.place(client.id, Rect { width: place.width.min(client::WIDTH), height: client::HEIGHT, ..place });
        }
    }
}

impl Element for Pipeline {
    fn width(&self, _: &Sizing<'_>) -> f64 {
        as_length(self.leg_length()) * PREFERRED_PITCH
    }

    fn height(&self, sizing: &Sizing<'_>, width: f64) -> f64 {
        self.grid(sizing, width).stack().least()
    }

    fn is_flexible(&self) -> bool {
        true
    }

    fn processes(&self, sizing: &Sizing<'_>, placed: &mut Vec<ProcessId>) {
        for stage in &self.stages {
            stage.frame.list_processes(sizing, placed);
        }
        placed.extend(sizing.scene.client_ids());
    }

    fn paint(&self, canvas: &mut Canvas<'_>, rect: Rect) {
        let grid = self.grid(&canvas.sizing, rect.width);
        let rows = grid.stack().down(rect);
        let cell = |place| {
            let (row, column) = grid.cell(place);
            let (_, row_box) = rows[row];
            let centre = row_box.centre.moved(from_middle(column, grid.columns, grid.card_width + grid.gap), 0.0);
            Rect { centre, width: grid.card_width, ..row_box }
        };
        grid.place_clients(canvas, cell(0));
        for (place, stage) in (1..).zip(&self.stages) {
            let (row_index, _) = grid.cell(place);
            let (row, row_box) = rows[row_index];
            // A card with fewer lines than the others in its row grows less.
            let growth = (row_box.height - row.height) * as_length(stage.line_count) / row.line_count.max(1.0);
            let height = stage.frame.least_height(&canvas.sizing, grid.card_width) + growth;
            stage.frame.paint(canvas, Rect { height, ..cell(place) });
        }
    }
}

into_block!(Pipeline);

/// A named sequence of items on a card of a [`Pipeline`]. The last items are shown in slots, and the earlier items are
/// summed up by a count such as "+3".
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
        let heading_width = self.heading.natural_width(canvas) + SLOT_GAP;
        let mut heading = Rect::from_top_left(rect.left() + SLOT_GAP, rect.top(), heading_width, HEADING_HEIGHT);
        let slots = if rect.height >= TALL_LINE_HEIGHT {
            rect.with_top(heading.bottom())
        } else {
            heading.centre.y = rect.centre.y;
            rect.with_left(rect.left() + HEADING_WIDTH)
        };
        self.heading.paint(canvas, &self.key, heading, Align::Start);
        self.paint_slots(canvas, slots);
        let items = if self.items.is_empty() { "∅".to_owned() } else { canvas.list(&self.items) };
        canvas.describe(format!("{}: {items}", self.heading.describe(canvas)));
    }

    fn paint_slots(&self, canvas: &mut Canvas<'_>, rect: Rect) {
        let text_widths = self.items.iter().map(|item| Font::REGULAR.width(&canvas.translate(&item.text)));
        let slot_width_min = text_widths.fold(0.0, f64::max) + 2.0 * SLOT_GAP;
        let item_count = self.omitted + self.items.len();
        let preferred_slots = floor_count(rect.width / SLOT_WIDTH).clamp(SLOTS_MIN, Self::ITEMS_MAX);
        let fitting_slots = floor_count(rect.width / slot_width_min);
        // Several items need at least two slots: one for the last item, and one for the count of the earlier items.
        let required_slots = item_count.clamp(1, 2);
        let slot_count = preferred_slots.min(fitting_slots).max(required_slots);

        // If not all items fit, the first slot holds the count of the hidden items.
        let item_slots = if item_count > slot_count { slot_count - 1 } else { slot_count };
        let visible_count = self.items.len().min(item_slots);
        let counter = (item_count > visible_count).then(|| Chip::more(item_count - visible_count));
        let mut chips = counter.iter().chain(&self.items[self.items.len() - visible_count..]);

        let pitch = (rect.width / as_length(slot_count)).max(space::M);
        // The gaps are wider if the texts have room to spare and the slots have nearly their preferred width.
        let is_roomy = pitch >= (slot_width_min + space::M).max(SLOT_WIDTH - space::L);
        let gap = if is_roomy { space::S } else { SLOT_GAP };
        for index in 0..slot_count {
            let centre = Point { x: rect.left() + (as_length(index) + 0.5) * pitch, ..rect.centre };
            let slot = Rect { centre, width: pitch - gap, height: rect.height - gap };
            let key = format!("{}/slot{index}", self.key);
            if let Some(chip) = chips.next() {
                paint_item(canvas, chip, chip.key.as_deref().unwrap_or(&key), slot);
            } else {
                let empty = Shape::rounded(slot, radius::CHIP).filled(Ink::Panel);
                canvas.add(Layer::Lines, Item::new(&key, slot).with(empty));
            }
        }
    }
}

/// Draws a chip that fills a slot. A user's text can have any length, so it is truncated, and the tooltip shows the
/// full text.
fn paint_item(canvas: &mut Canvas<'_>, chip: &Chip, key: &str, slot: Rect) {
    let mut fitted = chip.clone();
    fitted.text = Text::plain(Font::REGULAR.truncate(&canvas.translate(&chip.text), slot.width - SLOT_GAP));
    let mut item = fitted.tile(canvas, key, slot, font_size::VALUE);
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
        for (line, row) in self.0.iter().zip(rect.rows(self.0.len(), 0.0)) {
            line.paint(canvas, row);
        }
    }
}
