//! [`Fan`]: one node, called the source, with a line to each of the nodes that it directs. The cards of the directed
//! nodes are wide rows, one below the other.

use super::Stroke;
use super::block::{Block, Element, into_block};
use super::canvas::{Canvas, Layer};
use super::routing::{Carried, Carrier};
use super::sizing::Sizing;
use crate::graphics::scale::{breakpoint, line, radius, space};
use crate::graphics::{Font, Ink, Item, Length, Shape, Stack, Target, as_length};
use crate::layout::Point;
use crate::{Rect, Text, Tone};
use consistory_kernel::ProcessId;

/// The preferred width.
const WIDTH: f64 = 600.0;
/// The width of a row's name.
const NAME_WIDTH: f64 = 42.0;
/// The space around a row's content.
const INSET: f64 = space::XS;
/// The least gap between two rows.
const GAP_MIN: f64 = space::XS;
/// The greatest gap between two rows.
const GAP_MAX: f64 = space::XXL;
/// If there is spare height, a row grows to at most this multiple of its minimum height.
const GROWTH_MAX: f64 = 3.6;
/// Replaces [`GROWTH_MAX`] in a fan whose rows have bars.
const BAR_GROWTH_MAX: f64 = 1.8;

/// A horizontal strip of a fan.
enum Part {
    Source,
    Rows,
}

/// The lengths that depend on the width of the view.
struct Spacing {
    /// The width of the strip at the left of the rows, through which the lines run.
    lines_width: f64,
    /// The width of a card that is followed by a bar.
    card_width: f64,
    /// The width of the strip at the right of the rows, which holds the names of groups.
    group_width: f64,
    /// The height of the space above the rows.
    heading_height: f64,
}

/// The spacing if the source is beside the rows.
const WIDE: Spacing = Spacing { lines_width: 140.0, card_width: 128.0, group_width: 52.0, heading_height: 28.0 };
/// The spacing if the source is above the rows.
const NARROW: Spacing = Spacing { lines_width: 42.0, card_width: 96.0, group_width: 20.0, heading_height: 50.0 };
/// The least width for the spacing [`INDENTED`].
const INDENTED_MIN: f64 = breakpoint::PHONE + space::L;
/// The spacing of a narrow fan with bars, if there is still room for a label on the lines.
const INDENTED: Spacing = Spacing { lines_width: 70.0, ..NARROW };
/// The spacing of a narrow fan with bars, if there is no room for a label on the lines.
const TIGHT: Spacing = Spacing { lines_width: 24.0, ..NARROW };

/// A source, such as a master or a load balancer, beside the rows of its servers, or above them in a narrow view. The
/// messages between them travel on the lines. The diagram must use [`super::CardDetail::Name`].
#[derive(Clone, Debug, PartialEq)]
pub struct Fan {
    source: ProcessId,
    /// The block with the source's card in a wide view, where the source is beside the rows.
    beside: Block,
    /// The block with the source's card in a narrow view, where the source is above the rows.
    above: Block,
    heading: Option<Block>,
    rows: Vec<FanRow>,
}

/// A server's card in a [`Fan`]: its name, followed by its state.
#[derive(Clone, Debug, PartialEq)]
pub struct FanRow {
    id: ProcessId,
    content: Block,
    stroke: Option<Stroke>,
    bar: Option<Block>,
    group: Option<Text>,
}

impl FanRow {
    /// Creates a row with a faint line from the source.
    pub fn new(id: ProcessId, content: impl Into<Block>) -> Self {
        Self { id, content: content.into(), stroke: None, bar: None, group: None }
    }

    /// Draws the line from the source as an arrow with this stroke. `None` keeps the faint line.
    #[must_use]
    pub fn arrow(self, stroke: Option<Stroke>) -> Self {
        Self { stroke, ..self }
    }

    /// Shortens the card, and gives the rest of the row to a bar, such as the length of a queue.
    #[must_use]
    pub fn bar(self, bar: impl Into<Block>) -> Self {
        Self { bar: Some(bar.into()), ..self }
    }

    /// Puts the row into one box with its neighbours of the same group, such as a rack.
    #[must_use]
    pub fn group(self, name: Text) -> Self {
        Self { group: Some(name), ..self }
    }

    fn paint_card(&self, canvas: &mut Canvas<'_>, rect: Rect) {
        canvas.place_framed(self.id, rect.left_part(NAME_WIDTH), rect, None);
        canvas.describe(canvas.name(self.id));
        canvas.reserved.content.push(rect);
        canvas.add(Layer::Frames, canvas.frame_background(self.id, rect));
        self.content.paint(canvas, content_area(rect));
    }
}

fn content_area(row: Rect) -> Rect {
    row.inset(2.0 * INSET, INSET).with_left(row.left() + NAME_WIDTH)
}

impl Fan {
    /// Creates a fan. `beside` and `above` are the blocks with the source's card for a wide and for a narrow view.
    pub fn new(source: ProcessId, beside: Block, above: Block, rows: impl IntoIterator<Item = FanRow>) -> Self {
        Self { source, beside, above, heading: None, rows: rows.into_iter().collect() }
    }

    /// Sets a one-line heading above the rows. The heading is aligned with the content of the rows.
    #[must_use]
    pub fn heading(self, heading: impl Into<Block>) -> Self {
        Self { heading: Some(heading.into()), ..self }
    }

    fn has_bars(&self) -> bool {
        self.rows.iter().any(|row| row.bar.is_some())
    }

    /// Returns the rows from top to bottom, and how many of them the source can reach. The rows that a partition cuts
    /// off from it come last, unless they belong to groups.
    fn ordered_rows(&self, canvas: &Canvas<'_>) -> (Vec<&FanRow>, usize) {
        let stays = |row: &&FanRow| row.group.is_some() || !canvas.routing.separates(self.source, row.id);
        let (reached, cut_off): (Vec<_>, Vec<_>) = self.rows.iter().partition(stays);
        let count = reached.len();
        ([reached, cut_off].concat(), count)
    }

    /// Returns the least distance from one row to the next.
    fn least_row_spacing(&self, sizing: &Sizing<'_>) -> f64 {
        let heights = self.rows.iter().map(|row| row.content.least_height(sizing, WIDTH));
        heights.fold(0.0, f64::max) + 2.0 * INSET + GAP_MIN
    }

    /// Divides the fan's height into strips: the source, if it is above the rows, then room for the heading, and then
    /// the rows.
    fn parts(&self, sizing: &Sizing<'_>, width: f64) -> Stack<Part> {
        let growth = if self.has_bars() { BAR_GROWTH_MAX } else { GROWTH_MAX };
        let rows_height = self.least_row_spacing(sizing) * as_length(self.rows.len());
        let mut height_min = rows_height;
        let mut stack = Stack::new();
        if width >= breakpoint::WIDE {
            height_min = rows_height.max(self.beside.least_height(sizing, self.beside.preferred_width(sizing)));
            stack.gap(WIDE.heading_height);
        } else {
            stack.add(Part::Source, self.above.least_height(sizing, width));
            stack.gap(NARROW.heading_height);
        }
        let extra_height_max = (growth * rows_height - height_min).max(0.0);
        stack.add(Part::Rows, Length::growing(height_min, 1.0).by_at_most(extra_height_max));
        stack
    }

    /// Draws the source, and returns the area of the lines and the rows.
    fn paint_source(&self, canvas: &mut Canvas<'_>, rect: Rect) -> Rect {
        let sizing = canvas.sizing;
        let mut rows = rect;
        for (part, area) in self.parts(&sizing, rect.width).down(rect) {
            match part {
                Part::Source => self.above.paint(canvas, area),
                Part::Rows => rows = area,
            }
        }
        if rect.width < breakpoint::WIDE {
            return rows;
        }
        let source = rows.left_part(self.beside.preferred_width(&sizing));
        let height = self.beside.least_height(&sizing, source.width);
        // The source is level with the rows that it can reach.
        let (_, reached) = self.ordered_rows(canvas);
        let share = if reached == 0 { 1.0 } else { as_length(reached) / as_length(self.rows.len()) };
        let level = source.top_part(share * source.height);
        let top = (level.centre.y - height / 2.0).min(level.bottom() - height).max(rect.top());
        self.beside.paint(canvas, Rect::from_top_left(source.left(), top, source.width, height));
        rows.with_left(source.right())
    }

    /// Draws the line from the source to a row, through `strip`, which is the space at the left of the row.
    fn paint_line(&self, canvas: &mut Canvas<'_>, row: &FanRow, strip: Rect) {
        let Some(source) = canvas.find(&self.source.into()) else { return };
        let end = Point { x: strip.right() - space::XXS, ..strip.centre };
        // The extra pixel allows for rounding errors.
        let is_source_beside = source.right() <= strip.left() + 1.0;
        // The four points of a cubic Bézier curve: an S from the source's side, or an L from its bottom.
        let curve = if is_source_beside {
            let start = Point { x: source.right(), ..source.centre };
            [start, Point { x: strip.centre.x, ..start }, strip.centre, end]
        } else {
            // The line runs down near the left edge of the strip. If the strip is wider than in the `NARROW` spacing,
            // the extra width stays empty at the left of the line.
            let left = strip.left().max(strip.right() - NARROW.lines_width);
            let start = Point { x: left + 2.0 * INSET, y: source.bottom() };
            let corner = Point { x: start.x, ..end };
            [start, corner, corner, end]
        };
        let key = format!("line/{}", row.id.0);
        let plain_line = || Item::around(&key, &curve).with(Shape::curve(curve).stroked(Ink::Line, line::REGULAR));
        // Draw no arrow across a partition, since it would suggest that messages get through.
        match row.stroke.filter(|_| !canvas.routing.separates(self.source, row.id)) {
            Some(stroke) => canvas.add(Layer::Lines, stroke.arrow(&key, curve)),
            None => canvas.add(Layer::Frames, plain_line()),
        }
        // Make all messages from the source to this row travel on the line.
        let carries = Carried::Link(self.source, row.id);
        canvas.routing.carriers.push(Carrier { carries, curve, is_labelled: false });
        let mut back = curve;
        back.reverse();
        // Messages back to the source also travel on the line. Only the messages that are now in flight are registered,
        // one by one. `Carried::Link` would also match heartbeats that have already arrived, and highlight their paths.
        let flights = canvas.sizing.scene.flights.iter();
        for flight in flights.filter(|flight| flight.from == row.id && flight.to == self.source) {
            canvas.routing.carriers.push(Carrier { carries: Carried::One(flight.id), curve: back, is_labelled: false });
        }
    }
}

/// Draws the box of a group around its cards, with its name in a strip of `width` at the right.
fn paint_group(canvas: &mut Canvas<'_>, key: &str, name: &Text, cards: Rect, width: f64) {
    let name = canvas.translate(name);
    let strip = Rect::from_top_left(cards.right(), cards.top(), width, cards.height);
    let mut item = Item::new(key, cards.union(strip));
    item.shapes.push(Shape::rounded(item.bounds, radius::CARD).tinted(Tone::Muted));
    if Font::BOLD.width(&name) <= width {
        item.write_centred(name.clone(), strip.centre, Font::BOLD, Ink::Soft);
    } else if Font::BOLD.width(&name) <= strip.height {
        item.write_upward(name.clone(), strip.centre, Font::BOLD, Ink::Soft);
    }
    canvas.vocabulary.add(&name, Tone::Neutral, Target::Item(key.to_owned()));
    canvas.set_title(&mut item, name);
    canvas.add(Layer::Regions, item);
    canvas.reserved.has_shaded_groups = true;
}

impl Element for Fan {
    fn width(&self, _: &Sizing<'_>) -> f64 {
        WIDTH
    }

    fn height(&self, sizing: &Sizing<'_>, width: f64) -> f64 {
        self.parts(sizing, width).least()
    }

    fn is_flexible(&self) -> bool {
        true
    }

    fn processes(&self, sizing: &Sizing<'_>, placed: &mut Vec<ProcessId>) {
        self.beside.list_processes(sizing, placed);
        placed.extend(self.rows.iter().map(|row| row.id));
    }

    fn paint(&self, canvas: &mut Canvas<'_>, rect: Rect) {
        let spacing = if rect.width >= breakpoint::WIDE {
            WIDE
        } else if self.has_bars() {
            if rect.width >= INDENTED_MIN { INDENTED } else { TIGHT }
        } else {
            NARROW
        };
        let area = self.paint_source(canvas, rect);
        let left = area.left() + spacing.lines_width;
        let right =
            area.right() - if self.rows.iter().any(|row| row.group.is_some()) { spacing.group_width } else { 0.0 };
        let row_spacing = area.height / as_length(self.rows.len().max(1));
        // Half of a row's spare height goes to the gap.
        let gap = (GAP_MIN + (row_spacing - self.least_row_spacing(&canvas.sizing)) / 2.0).min(GAP_MAX);
        // The heading is directly above the rows. A narrow view leaves more space there, but the heading itself always
        // has the height from `WIDE`.
        let heading_area =
            Rect::from_top_left(left, area.top() - WIDE.heading_height, right - left, WIDE.heading_height);
        if let Some(heading) = &self.heading {
            heading.paint(canvas, content_area(heading_area));
        }
        let mut top = area.top() + gap / 2.0;
        let (ordered, _) = self.ordered_rows(canvas);
        for (index, rows) in ordered.chunk_by(|one, other| one.group == other.group).enumerate() {
            if let Some(name) = &rows[0].group {
                let cards = Rect::from_top_left(left, top, right - left, row_spacing * as_length(rows.len()) - gap);
                // The group's box extends a quarter of the gap beyond its cards, so that two boxes do not touch.
                let margin = gap / 4.0;
                let key = format!("group/{index}");
                paint_group(canvas, &key, name, cards.expanded(margin), spacing.group_width - margin);
            }
            for row in rows {
                let strip = Rect::from_top_left(area.left(), top, spacing.lines_width, row_spacing - gap);
                self.paint_line(canvas, row, strip);
                let width = if row.bar.is_some() { spacing.card_width } else { right - left };
                row.paint_card(canvas, Rect::from_top_left(left, top, width, row_spacing - gap));
                if let Some(bar) = &row.bar {
                    let start = left + width + 2.0 * INSET;
                    let room = Rect::from_top_left(start, top, right - start, row_spacing - gap);
                    canvas.reserved.parts.push((row.id, room));
                    bar.paint(canvas, room);
                }
                top += row_spacing;
            }
        }
    }
}

into_block!(Fan);
