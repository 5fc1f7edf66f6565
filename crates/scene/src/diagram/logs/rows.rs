//! Arranges the logs as rows whose slots are aligned by index.

use super::Detours;
use super::heading::{Heading, main_fact, paint_tags};
use super::sides::{Side, Sides};
use super::{Boundary, EntryLabel, Log, Logs, Slots, WIDE, pills, requests};
use crate::diagram::bracket;
use crate::diagram::canvas::{Canvas, Layer};
use crate::diagram::routing::{Columns, Division};
use crate::graphics::{Align, Font, Ink, Item, Shape, as_length};
use crate::layout::Point;
use crate::{Card, Emphasis, Rect, Scene, Text};
use consistory_kernel::ProcessId;

/// The least height of a row, and the greatest in a wide and in a narrow view.
const ROW_MIN: u8 = 20;
const ROW_MAX: u8 = 90;
const NARROW_ROW_MAX: u8 = 70;
/// The gap between two rows, in which messages are read: relative to a row's height, at least and at most.
const GAP_RATIO: f64 = 0.68;
const GAP_MIN: f64 = 20.0;
const GAP_MAX: f64 = 68.0;
/// The least height of a row with a large heading.
const LARGE_ROW: f64 = 52.0;
/// The least height of a row at which the figure has room to spare for seats and labels.
const ROOMY_ROW: f64 = 58.0;
/// The least height of a gap that holds the seats, if they are not beside the logs.
const SEATS_GAP: f64 = 52.0;
/// How far those seats may reach beyond the heading.
const SEATS_REACH: f64 = 54.0;
/// The least width of a view with a detour for the messages of clients on either side, and the width of that.
const SIDE_DETOUR_FROM: f64 = 900.0;
const SIDE_DETOUR: f64 = 56.0;
/// The width of that detour on a phone, where it is only on the right.
const NARROW_DETOUR: f64 = 18.0;
/// The least width of a view that has room for the facts beside the logs.
const FACTS_FROM: f64 = 740.0;
/// The least width of a card above which the status and two clients fit in one line.
const STATUS_BESIDE_FROM: f64 = 820.0;
/// The greatest width of the figure.
const WIDTH_MAX: f64 = 1_200.0;

/// The heights of the parts of the figure.
#[derive(Clone, Copy)]
struct Heights {
    row: f64,
    gap: f64,
    pill: f64,
    /// A line of text: the status, or the indices.
    line: f64,
    /// The line above a side's rows, and that below the indices. One of them has the labels of a boundary.
    above: f64,
    below: f64,
    /// The band around a partition line.
    divider: f64,
    /// The band of the seats, if they are not beside the logs.
    seats: f64,
}

/// The figure in a view of one width.
struct Rows<'a> {
    logs: &'a Logs,
    sides: Sides<'a>,
    is_wide: bool,
    /// The widths of the brackets, of a heading and of the facts.
    margin: f64,
    heading: f64,
    facts: f64,
    /// The width of a card.
    width: f64,
    /// Whether the status is in the band of the clients.
    shares_band: bool,
}

pub(super) fn least_height(logs: &Logs, scene: &Scene, width: f64) -> f64 {
    let rows = Rows::new(logs, scene, width);
    rows.total(rows.heights(ROW_MIN))
}

pub(super) fn paint(logs: &Logs, canvas: &mut Canvas<'_>, area: Rect) {
    let rows = Rows::new(logs, canvas.sizing.scene, area.width);
    let tallest = if rows.is_wide { ROW_MAX } else { NARROW_ROW_MAX };
    let mut candidates = (ROW_MIN..=tallest).rev().map(|row| rows.heights(row));
    let mut heights = candidates.find(|heights| rows.total(*heights) <= area.height).unwrap_or(rows.heights(ROW_MIN));
    let spare = (area.height - rows.total(heights)).max(0.0);
    heights.gap = (heights.gap + spare / as_length(logs.logs.len() + 3)).floor().min(GAP_MAX).max(heights.gap);
    let centred = area.centre.x + (rows.margin - rows.width) / 2.0;
    let left = if rows.is_wide { centred } else { centred.min(area.left() + rows.margin + 3.0) };
    let total = rows.total(heights);
    rows.paint(canvas, Rect::from_top_left(left, area.centre.y - total / 2.0, rows.width, total), heights);
}

impl<'a> Rows<'a> {
    fn new(logs: &'a Logs, scene: &Scene, width: f64) -> Self {
        let is_wide = width >= WIDE;
        let levels = as_length(logs.brackets.len() + usize::from(logs.chain.is_some()));
        let margin = levels * if is_wide { bracket::DEPTH } else { bracket::DEPTH_MIN };
        let heading = if is_wide { (0.21 * width).clamp(186.0, 250.0) } else { 89.0 };
        let facts = if logs.has_facts && width >= FACTS_FROM { (0.15 * width).clamp(140.0, 190.0) } else { 0.0 };
        let outside = if width >= SIDE_DETOUR_FROM {
            2.0 * SIDE_DETOUR
        } else if is_wide {
            32.0
        } else {
            ((width - 350.0) / 1.9).clamp(0.0, NARROW_DETOUR)
        };
        let width = (width - margin - outside).min(WIDTH_MAX).min(heading + facts + Slots::width_max(logs));
        let sides = Sides::of(logs, scene);
        let shares_band =
            width >= STATUS_BESIDE_FROM && (1..=2).contains(&sides.open.len()) && scene.cards.len() == logs.logs.len();
        Self { logs, sides, is_wide, margin, heading, facts, width, shares_band }
    }

    fn heights(&self, row: u8) -> Heights {
        let row = f64::from(row);
        let is_roomy = self.is_wide && row >= LARGE_ROW - 8.0;
        let gap = (GAP_RATIO * row).round().clamp(GAP_MIN, GAP_MAX);
        let has_seats = self.logs.has_facts && self.facts == 0.0;
        let has_seats_in_gap = has_seats && row >= ROOMY_ROW && self.logs.logs.len() > 1 && !self.sides.is_divided();
        let line = if is_roomy { 26.0 } else { 18.0 };
        // Above the rows, the messages of the clients would cross the labels.
        let has_labels_below = row >= ROOMY_ROW && !self.sides.is_divided();
        Heights {
            row,
            gap: if has_seats_in_gap { gap.max(SEATS_GAP) } else { gap },
            pill: if is_roomy { 40.0 } else { (0.62 * row).round().clamp(24.0, 34.0) },
            line,
            above: if has_labels_below { 16.0 } else { line },
            below: if has_labels_below { line - 2.0 } else { 0.0 },
            divider: if is_roomy { 40.0 } else { 26.0 },
            seats: if has_seats && !has_seats_in_gap && row > f64::from(ROW_MIN) {
                (0.6 * row).round().clamp(18.0, 36.0)
            } else {
                0.0
            },
        }
    }

    /// Returns the height of a band of pills, with the room that their messages need besides the line of labels below it.
    fn band(&self, ids: &[ProcessId], heights: Heights) -> f64 {
        if ids.is_empty() {
            return 0.0;
        }
        pills::height(ids.len(), self.width, heights.pill) + (heights.gap - 16.0).max(6.0)
    }

    fn side_height(&self, side: &Side<'_>, heights: Heights) -> f64 {
        let rows = as_length(side.logs.len()) * (heights.row + heights.gap) - heights.gap;
        self.band(&side.others, heights) + heights.above + rows.max(0.0)
    }

    fn status_height(&self, heights: Heights) -> f64 {
        if self.logs.status.is_some() && !self.shares_band {
            heights.line + if heights.row >= ROOMY_ROW { 12.0 } else { 2.0 }
        } else {
            0.0
        }
    }

    fn total(&self, heights: Heights) -> f64 {
        let sides: f64 = self.sides.all.iter().map(|side| self.side_height(side, heights) + heights.divider).sum();
        let below = heights.line + 4.0 + heights.below + heights.seats;
        self.status_height(heights) + self.band(&self.sides.open, heights) + sides - heights.divider + below
    }

    /// Draws the figure in an area that is as wide as a card.
    fn paint(&self, canvas: &mut Canvas<'_>, area: Rect, heights: Heights) {
        let line = |top: f64, height: f64| Rect::from_top_left(area.left(), top, area.width, height);
        let slots = self.slots(area, heights, self.logs.end());
        let mut top = area.top() + self.status_height(heights);
        let middle = self.clients_middle(canvas.sizing.scene, area, heights);
        let free = pills::paint(canvas, self.logs, &self.sides.open, line(top, 0.0), heights.pill, middle);
        let status = Rect::from_top_left(area.left(), top, free - 12.0, heights.pill);
        self.logs.paint_status(canvas, if self.shares_band { status } else { line(area.top(), heights.line) });
        top += self.band(&self.sides.open, heights);

        let mut areas = Vec::new();
        let mut boundaries = Vec::new();
        for side in &self.sides.all {
            let own = line(top, self.side_height(side, heights));
            pills::paint(canvas, self.logs, &side.others, own, heights.pill, None);
            top += self.band(&side.others, heights);
            let mut labels = line(top, heights.above);
            top += heights.above;
            for (position, log) in side.logs.iter().enumerate() {
                let free = self.paint_row(canvas, log, line(top, heights.row), &slots);
                // The tags of the first row reach into the line of labels.
                if position == 0 {
                    labels = Rect::from_top_left(free, labels.top(), labels.right() - free, labels.height);
                }
                top += heights.row + heights.gap;
            }
            let size = if heights.line > 20.0 { 15.0 } else { 12.0 };
            let is_divided = self.sides.is_divided();
            let left =
                if is_divided { side.paint_title(canvas, self.logs, labels, size) + 10.0 } else { labels.left() };
            let is_own = |boundary: &&Boundary| side.logs.iter().any(|log| log.id == boundary.owner);
            if let Some(boundary) = self.logs.boundaries.iter().find(is_own) {
                let below = line(own.bottom() + 4.0 + heights.line, heights.below);
                let (extent, labels) = if heights.below > 0.0 {
                    (line(labels.bottom() - 6.0, 0.0).union(below), below)
                } else {
                    let labels = Rect::from_top_left(left, labels.top(), labels.right() - left, labels.height);
                    (labels.union(line(own.bottom() + 5.0, 0.0)), labels)
                };
                boundaries.extend(boundary.paint(canvas, &slots, self.logs.first_index, extent, labels, size));
            }
            areas.push(own);
            top = own.bottom() + heights.divider;
        }
        top += 4.0 - heights.divider;
        if !self.logs.is_store {
            self.paint_axis(canvas, &slots, line(top, heights.line));
        }
        if heights.seats > 0.0 {
            self.paint_seats_below(canvas, line(top + heights.line + heights.below + 2.0, heights.seats - 2.0));
        } else if self.facts == 0.0 && heights.gap >= SEATS_GAP {
            self.paint_seats_in_gaps(canvas);
        }
        self.paint_margin(canvas);
        if self.sides.is_divided() {
            let margin = (heights.divider / 2.0 - 8.0).min(canvas.view().right() - area.right());
            let areas = areas.into_iter().map(|own| own.expanded(margin)).collect();
            canvas.reserved.division = Some(Division::new(canvas.sizing.scene, areas, self.sides.largest()));
        }
        canvas.reserved.row_lanes = Some(if self.is_wide { 14.0 } else { 8.0 });
        let detours = self.detours(canvas, area);
        let requests =
            if self.sides.is_divided() { Vec::new() } else { requests::paint(canvas, self.logs, &slots, detours) };
        let hubs = |emphasis| canvas.sizing.scene.cards.iter().filter(move |card| card.emphasis == emphasis);
        canvas.routing.columns = Some(Columns {
            rows: self.logs.logs.iter().map(|log| log.id).collect(),
            hubs: [Emphasis::Strong, Emphasis::Tentative].map(|emphasis| hubs(emphasis).map(|card| card.id).collect()),
            inset: inset(heights.row),
            gap: heights.gap,
            slots: slots.clone(),
            boundaries,
            detours,
            requests,
        });
        canvas.routing.token_height = Some((heights.gap - 12.0).clamp(18.0, if self.is_wide { 35.0 } else { 27.0 }));
        canvas.routing.entries = Some(slots);
    }

    /// Returns the middle of the columns that the run's last requests will have, one for each client.
    fn clients_middle(&self, scene: &Scene, area: Rect, heights: Heights) -> Option<f64> {
        let slots = self.slots(area, heights, self.logs.last_index + 1);
        let others = scene.clients.len().saturating_sub(self.logs.idle.len() + 1);
        Some(slots.middle(self.logs.last_request?) - as_length(others) * slots.pitch / 2.0)
    }

    /// Returns the room around the rows, once they and the pills are placed.
    fn detours(&self, canvas: &Canvas<'_>, area: Rect) -> Detours {
        let first = self.sides.all.iter().flat_map(|side| &side.logs).find_map(|log| canvas.card(log.id));
        let clients = canvas.sizing.scene.clients.iter().filter_map(|client| canvas.card(client.id));
        Detours {
            first: first.unwrap_or(area),
            margin: area.left() - self.margin,
            last_pill: clients.map(Rect::right).fold(0.0, f64::max),
            view_right: canvas.view().right(),
        }
    }

    /// Returns the slots while the longest log ends before `end`.
    fn slots(&self, area: Rect, heights: Heights, end: u32) -> Slots {
        let right = if self.facts > 0.0 { self.facts } else { inset(heights.row) - 1.0 };
        let room = Rect::from_top_left(area.left() + self.heading, 0.0, area.width - self.heading - right, 0.0);
        let is_brief = self.logs.label == EntryLabel::Epoch && self.logs.entries().all(|entry| !entry.is_requested);
        let pitch_min = match (self.is_wide, is_brief) {
            (true, true) => 30.0,
            (true, false) => 48.0,
            (false, true) => 20.0,
            (false, false) => 33.0,
        };
        let needed = end.max(self.logs.last_index + 1) - self.logs.first_index;
        let count = Slots::count(needed + u32::from(self.is_wide), room.width, pitch_min);
        let count = if self.logs.is_store { count.min(needed.max(1)) } else { count };
        // A window that has to move keeps a slot free, in which the next entry is seen to land.
        Slots::new(self.logs, room, count, end + u32::from(needed > count && count > 2))
    }

    /// Draws a row, and returns where its tags end.
    fn paint_row(&self, canvas: &mut Canvas<'_>, log: &Log, rect: Rect, slots: &Slots) -> f64 {
        let Some(card) = canvas.sizing.scene.card(log.id) else { return rect.left() };
        let padding = if self.is_wide { 20.0 } else { 7.0 };
        let area = Rect::from_top_left(
            padding - rect.width / 2.0,
            -rect.height / 2.0,
            self.heading - padding - 6.0,
            rect.height,
        );
        // The badge of a store is its value, which the slots show.
        let card = if self.logs.is_store { &Card { badge: Text::plain(""), ..card.clone() } } else { card };
        let heading = Heading::new(canvas, card, rect);
        let mut tagged = main_fact(&log.facts);
        if self.is_wide && rect.height >= LARGE_ROW {
            // Without a column for facts, the heading has room for one.
            heading.large(area, if self.logs.has_facts || card.is_down() { None } else { tagged.take() });
        } else {
            heading.small(area);
        }
        let line = rect.expanded(-inset(rect.height));
        slots.paint(canvas, self.logs, log, line);
        if self.facts == 0.0 {
            return paint_tags(canvas, card, tagged, rect);
        }
        let beside = Rect::from_top_left(
            rect.right() - self.facts + 6.0,
            rect.top() + 4.0,
            self.facts - 14.0,
            rect.height - 8.0,
        );
        if log.seats.is_empty() {
            paint_facts(canvas, log, beside);
            return paint_tags(canvas, card, None, rect);
        }
        let count = as_length(log.seats.len());
        let is_stacked = beside.height / count >= 15.0;
        for (index, seats) in log.seats.iter().enumerate() {
            let part = as_length(index) / count;
            let own = if is_stacked {
                Rect::from_top_left(
                    beside.left(),
                    beside.top() + part * beside.height,
                    beside.width,
                    beside.height / count - 1.0,
                )
            } else {
                Rect::from_top_left(
                    beside.left() + part * beside.width,
                    beside.top(),
                    beside.width / count - 1.0,
                    beside.height,
                )
            };
            for item in seats.items(canvas, own) {
                canvas.add_to_face(log.id, item);
            }
        }
        paint_tags(canvas, card, main_fact(&log.facts), rect)
    }

    /// Draws the seats of the first two quorums below the logs.
    fn paint_seats_below(&self, canvas: &mut Canvas<'_>, band: Rect) {
        let all: Vec<_> = self.logs.logs.iter().flat_map(|log| &log.seats).take(2).collect();
        let width = band.width / as_length(all.len().max(1));
        for (index, seats) in all.into_iter().enumerate() {
            let own =
                Rect::from_top_left(band.left() + as_length(index) * width, band.top(), width, band.height.min(26.0));
            for item in seats.items(canvas, own.translated(Point { x: 0.0, y: band.height - own.height })) {
                canvas.add(Layer::Content, item);
            }
        }
    }

    /// Draws each node's first seats in the gap below its heading, or for the last node above it.
    fn paint_seats_in_gaps(&self, canvas: &mut Canvas<'_>) {
        for (position, log) in self.logs.logs.iter().enumerate() {
            let (Some(seats), Some(card)) = (log.seats.first(), canvas.card(log.id)) else { continue };
            let height = SEATS_GAP - 8.0;
            let top = if position + 1 < self.logs.logs.len() { card.bottom() + 2.5 } else { card.top() - height - 6.0 };
            let own = Rect::from_top_left(card.left() + 2.0, top, self.heading + SEATS_REACH, height);
            if canvas.is_free(own) {
                let size = seats.size(canvas, 12.0, own.width);
                let own = Rect::from_top_left(own.left(), own.top(), size.width.max(self.heading), height);
                for item in seats.items(canvas, own) {
                    canvas.add(Layer::Content, Item { owner: Some(log.id), ..item });
                }
                canvas.cover(own.expanded(-2.0));
            }
        }
    }

    fn paint_axis(&self, canvas: &mut Canvas<'_>, slots: &Slots, line: Rect) {
        let font = Font::sized(if line.height > 20.0 { 14.0 } else { 12.0 });
        let mut item = Item::new("axis", line);
        let word = canvas.translate(&Text::key(self.logs.index_word));
        item.write(word, Point { x: slots.left - 8.0, ..line.centre }, font, Align::End, Ink::Faint);
        let widest = font.width(&slots.indices.end.to_string());
        for index in slots.indices.clone().step_by(if widest + 3.0 > slots.pitch { 2 } else { 1 }) {
            item.write(
                index.to_string(),
                Point { x: slots.middle(index), ..line.centre },
                font,
                Align::Middle,
                Ink::Faint,
            );
        }
        canvas.add(Layer::Content, item);
    }

    /// Draws the brackets and the chain at the left of the cards.
    fn paint_margin(&self, canvas: &mut Canvas<'_>) {
        let depth = if self.is_wide { bracket::DEPTH } else { bracket::DEPTH_MIN };
        let ids: Vec<ProcessId> = self.logs.logs.iter().map(|log| log.id).collect();
        for (level, bracket) in self.logs.brackets.iter().enumerate() {
            bracket.paint(canvas, &ids, level, depth);
        }
        for link in self.logs.chain.iter().flat_map(|chain| chain.windows(2)) {
            let (Some(from), Some(to)) = (canvas.card(link[0]), canvas.card(link[1])) else { continue };
            let direction = (to.centre.y - from.centre.y).signum();
            let start = Point { x: from.left() - 1.0, y: from.centre.y + direction * from.height / 5.0 };
            let end = Point { x: to.left() - 2.0, y: to.centre.y - direction * to.height / 5.0 };
            let out = from.left() - depth * if direction > 0.0 { 0.62 } else { 0.9 };
            let corner = Point { x: out, ..end };
            let mut item =
                Item::new(&format!("chain/{}/{}", link[0].0, link[1].0), Rect::around_points(&[start, corner]));
            let neck = Point { x: end.x - 5.0, ..end };
            item.shapes.push(Shape::line(&[start, Point { x: out, ..start }, corner, neck], Ink::Soft, 2.0));
            item.shapes.push(Shape::arrowhead(corner, end, (0.3 * depth).min(11.0) + 1.0).filled(Ink::Soft));
            canvas.add(Layer::Lines, item);
            canvas.describe(format!("{} → {}", canvas.name_of(&link[0].into()), canvas.name_of(&link[1].into())));
        }
    }
}

/// Returns the space between a row's edge and its slots.
fn inset(row: f64) -> f64 {
    (0.15 * row).round().max(3.0)
}

fn paint_facts(canvas: &mut Canvas<'_>, log: &Log, area: Rect) {
    let font = Font::sized(if area.height >= LARGE_ROW - 8.0 { 14.0 } else { 12.0 });
    let shown = log.facts.iter().filter(|fact| fact.topic.is_none_or(|words| canvas.is_discussed(words)));
    let facts: Vec<_> = shown.take(if area.height >= 30.0 { 2 } else { 1 }).collect();
    let mut item = Item::at("facts", area);
    for (index, fact) in facts.iter().enumerate() {
        let (text, font) = fact.fitted(canvas, font, area.width);
        let y = (as_length(index) - (as_length(facts.len()) - 1.0) / 2.0) * font.line_height();
        item.write(text, Point { x: 8.0 - area.width / 2.0, y }, font, Align::Start, fact.ink());
    }
    canvas.add_to_face(log.id, item);
}
