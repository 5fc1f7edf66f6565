//! [`IndexLine`]: a database's index, drawn as a line of entries with gaps between them.
//!
//! Each transaction has a *lane* below the line, which shows its locks on entries and on gaps.

use super::block::{Element, into_block};
use super::canvas::{CHARACTER, CHIP_HEIGHT, Canvas, Layer};
use super::chip::Chip;
use super::overlay::Stroke;
use super::sizing::Sizing;
use crate::graphics::scale::{dashes, font_size, height, line, radius, space};
use crate::graphics::{Align, Font, Ink, Item, Shape, as_length};
use crate::layout::Point;
use crate::route::straight;
use crate::{Rect, Text, Tone};

/// The width of the lanes' names.
const NAME_WIDTH: f64 = 28.0;
/// The distance between two lanes, which leaves room for an arrow.
const PITCH: f64 = 36.0;
/// The distance between more than two lanes in a low view.
const CLOSE_PITCH: f64 = 30.0;
/// The height of a lock.
const MARK_HEIGHT: f64 = height::LINE;
/// The least width of a gap, in which a gap lock is still visible between the locks on two entries.
const GAP_WIDTH_MIN: f64 = MARK_HEIGHT + space::L;
/// The share of the spare width for a gap at an end of the line, relative to an ordinary gap.
const END_GAP_SHARE: f64 = 0.5;
/// The share of the spare width for a gap in which a request waits, relative to an ordinary gap.
const REQUEST_GAP_SHARE: f64 = 4.0;
/// The preferred width of the whole element, in characters.
const PREFERRED_CHARACTERS: f64 = 36.0;

/// An index as a line, with a lane below it for each transaction.
///
/// A *place* numbers the gaps and the entries in turn: 0 is the gap before the first entry, 1 is the first entry, 2 is
/// the gap after it, and so on.
#[derive(Clone, Debug, PartialEq)]
pub struct IndexLine {
    key: String,
    heading: Chip,
    entries: Vec<Chip>,
    lanes: Vec<IndexLane>,
    /// What is drawn instead if the entries do not fit.
    shorter: Option<Box<Self>>,
}

/// The locks of one transaction.
#[derive(Clone, Debug, PartialEq)]
pub struct IndexLane {
    name: String,
    tone: Tone,
    marks: Vec<IndexMark>,
    request: Option<IndexRequest>,
}

/// A lock on an entry, or on the gaps between two places.
#[derive(Clone, Debug, PartialEq)]
pub struct IndexMark {
    first: usize,
    last: usize,
    kind: LockKind,
    title: Text,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum LockKind {
    Gap,
    SharedEntry,
    ExclusiveEntry,
}

/// A request that waits at a place, with an arrow to the lane that blocks it.
#[derive(Clone, Debug, PartialEq)]
pub struct IndexRequest {
    place: usize,
    chip: Chip,
    blocker: Option<usize>,
}

impl IndexMark {
    /// Creates a lock on the entry at a place.
    pub fn entry(place: usize, is_exclusive: bool, title: Text) -> Self {
        let kind = if is_exclusive { LockKind::ExclusiveEntry } else { LockKind::SharedEntry };
        Self { first: place, last: place, kind, title }
    }

    /// Creates a lock on what lies between two places.
    pub fn gap(first: usize, last: usize, title: Text) -> Self {
        Self { first, last, kind: LockKind::Gap, title }
    }

    fn is_on_entry(&self) -> bool {
        self.kind != LockKind::Gap
    }
}

impl IndexRequest {
    /// Creates a request. `blocker` is the index of the lane that blocks it.
    pub fn new(place: usize, chip: Chip, blocker: Option<usize>) -> Self {
        Self { place, chip, blocker }
    }
}

impl IndexLane {
    /// Creates a lane without locks.
    pub fn new(name: String, tone: Tone) -> Self {
        Self { name, tone, marks: Vec::new(), request: None }
    }

    /// Adds a lock. It replaces any lock that would be drawn in the same place.
    pub fn hold(&mut self, mark: IndexMark) {
        let extent = |mark: &IndexMark| (mark.first, mark.last, mark.is_on_entry());
        self.marks.retain(|other| extent(other) != extent(&mark));
        self.marks.push(mark);
    }

    /// Sets the request for which the transaction is waiting.
    pub fn wait(&mut self, request: IndexRequest) {
        self.request = Some(request);
    }
}

impl IndexLine {
    /// Creates a line without lanes.
    pub fn new(key: String, heading: Chip, entries: Vec<Chip>) -> Self {
        Self { key, heading, entries, lanes: Vec::new(), shorter: None }
    }

    /// Sets a line with the same lanes and fewer entries, which is drawn if this line's entries do not fit.
    #[must_use]
    pub fn or_shorter(self, shorter: Self) -> Self {
        Self { shorter: Some(shorter.into()), ..self }
    }

    /// Adds a lane below the others.
    pub fn push(&mut self, lane: IndexLane) {
        self.lanes.push(lane);
    }

    fn pitch(&self, sizing: &Sizing<'_>) -> f64 {
        if sizing.is_abridged && self.lanes.len() > 2 { CLOSE_PITCH } else { PITCH }
    }

    fn paint_entries(&self, canvas: &mut Canvas<'_>, grid: &Grid) {
        let axis = [grid.left, grid.right].map(|x| Point { x, y: grid.axis });
        let mut item = Item::around(&format!("{}/axis", self.key), &axis);
        let entry_box = |(index, entry): (usize, &Chip)| {
            let centre = Point { x: grid.x(2 * index + 1), y: grid.axis };
            fitting_box(entry, canvas, centre, grid.entry_rooms[index])
        };
        let boxes: Vec<Rect> = self.entries.iter().enumerate().map(entry_box).collect();
        // The line is interrupted at each entry. `ends` lists the start and the end of each remaining piece.
        let mut ends = vec![grid.left];
        ends.extend(boxes.iter().flat_map(|rect| [rect.left(), rect.right()]));
        ends.push(grid.right);
        let pieces =
            ends.chunks_exact(2).map(|pair| [Point { x: pair[0], y: grid.axis }, Point { x: pair[1], y: grid.axis }]);
        item.shapes.push(Shape::segments(pieces).stroked(Ink::Soft, line::REGULAR));
        // The dotted guides run from each entry down to the lower edge of the locks on the last lane.
        let next_free_lane_y = grid.lane_y(self.lanes.len());
        let last_lane_y = next_free_lane_y - grid.pitch;
        let bottom = last_lane_y + MARK_HEIGHT / 2.0;
        let guides = boxes.iter().map(|rect| [rect.bottom(), bottom].map(|y| Point { x: rect.centre.x, y }));
        item.shapes.push(Shape::segments(guides).stroked(Ink::Soft, line::THIN).patterned(dashes::DOTTED));
        canvas.add(Layer::Lines, item);
        for (index, (entry, rect)) in self.entries.iter().zip(boxes).enumerate() {
            entry.paint(canvas, &format!("{}/entry/{index}", self.key), rect, Align::Middle);
        }
    }

    fn paint_locks(&self, canvas: &mut Canvas<'_>, grid: &Grid, index: usize) {
        let lane = &self.lanes[index];
        let y = grid.lane_y(index);
        let ink = Ink::Tone(lane.tone);
        let font = Font::bold(font_size::SMALL);
        let name = Rect::from_top_left(grid.left - NAME_WIDTH, y - CHIP_HEIGHT / 2.0, NAME_WIDTH, CHIP_HEIGHT);
        let name_chip = Chip::plain(&lane.name).bare().strong().tone(lane.tone);
        name_chip.paint(canvas, &format!("{}/lane/{index}", self.key), name, Align::Start);
        for mark in &lane.marks {
            let [left, right] = if mark.is_on_entry() {
                let middle = grid.x(mark.first);
                [middle - MARK_HEIGHT / 2.0, middle + MARK_HEIGHT / 2.0]
            } else if self.entries.is_empty() {
                [grid.left, grid.right]
            } else {
                grid.gap_lock_edges(mark.first, mark.last)
            };
            if right - left < space::S {
                continue;
            }
            let rect = Rect::from_top_left(left, y - MARK_HEIGHT / 2.0, right - left, MARK_HEIGHT);
            let mut item = Item::new(&format!("{}/lock/{index}/{}/{}", self.key, mark.first, mark.last), rect);
            let circle = || Shape::circle(rect.centre, MARK_HEIGHT / 2.0);
            let gap_word = || canvas.translate(&Text::key("figure.gap"));
            let (shape, text, text_ink) = match mark.kind {
                LockKind::ExclusiveEntry => (circle().filled(ink), "X".to_owned(), Ink::Upon(lane.tone)),
                LockKind::SharedEntry => (circle().filled(Ink::Card), "S".to_owned(), ink),
                LockKind::Gap => (Shape::rounded(rect, radius::CHIP).tinted(lane.tone), gap_word(), ink),
            };
            item.shapes.push(shape.stroked(ink, line::THIN));
            let is_under_request =
                lane.request.as_ref().is_some_and(|request| (mark.first..=mark.last).contains(&request.place));
            if mark.is_on_entry() || (!is_under_request && font.fits(&text, rect.width - space::S)) {
                item.write_centred(text, rect.centre, font, text_ink);
            }
            canvas.set_title(&mut item, canvas.translate(&mark.title));
            canvas.add(Layer::Content, item);
        }
    }

    fn paint_request(&self, canvas: &mut Canvas<'_>, grid: &Grid, index: usize) {
        let lane = &self.lanes[index];
        let Some(request) = &lane.request else { return };
        // Rivals are the lanes that wait at the same place, including this one.
        let is_rival = |lane: &&IndexLane| lane.request.as_ref().is_some_and(|other| other.place == request.place);
        let rival_count = self.lanes.iter().filter(is_rival).count();
        let rivals_above = self.lanes[..index].iter().filter(is_rival).count();
        let is_in_gap = is_gap(request.place);
        // A request in a gap leaves a wider margin, so that the gap's lock stays visible on both sides.
        let room = if is_in_gap { grid.gap_width(request.place) - 3.0 * MARK_HEIGHT } else { 0.0 };
        let chip_box = fitting_box(&request.chip, canvas, Point::default(), room.max(request.chip.short_width(canvas)));
        // If the transaction already has a lock on the entry, its request moves aside. Rivals take alternate sides.
        let has_own_lock = lane.marks.iter().any(|mark| mark.is_on_entry() && mark.first == request.place);
        let direction = if rivals_above % 2 == 0 { 1.0 } else { -1.0 };
        let shift = if has_own_lock { direction * (chip_box.width + MARK_HEIGHT + space::S) / 2.0 } else { 0.0 };
        let half_width = chip_box.width / 2.0;
        let x = (grid.x(request.place) + shift).min(grid.right - half_width).max(grid.left + half_width);
        let rect = Rect { centre: Point { x, y: grid.lane_y(index) }, ..chip_box };
        let key = format!("{}/request/{index}", self.key);
        let backing = Shape::rounded(rect, radius::CHIP).filled(Ink::Card);
        canvas.add(Layer::Content, Item::new(&format!("{key}/backing"), rect).with(backing));
        request.chip.paint(canvas, &key, rect, Align::Middle);
        let Some(blocker) = request.blocker.filter(|blocker| *blocker != index) else { return };
        canvas.describe(format!("{}: {} → {}", lane.name, request.chip.describe(canvas), self.lanes[blocker].name));
        // Rivals in one gap have parallel arrows, which are centred on the gap as a group.
        let arrow_shift =
            if is_in_gap { (as_length(rivals_above) - as_length(rival_count - 1) / 2.0) * space::XXL } else { 0.0 };
        let is_blocker_below = blocker > index;
        let y_direction = if is_blocker_below { 1.0 } else { -1.0 };
        let start = Point { x: rect.centre.x + arrow_shift, y: rect.centre.y + y_direction * rect.height / 2.0 };
        let end =
            Point { x: grid.x(request.place) + arrow_shift, y: grid.lane_y(blocker) - y_direction * MARK_HEIGHT / 2.0 };
        let arrow = Item::around(&format!("{key}/arrow"), &[start, end]);
        let shapes = Stroke::thick(request.chip.tone).arrow_shapes(straight(start, end)).into();
        canvas.add(Layer::Labels, Item { shapes, ..arrow });
    }
}

/// Returns the box for a chip's full text if that fits into `room`, and otherwise for its shorter text.
fn fitting_box(chip: &Chip, canvas: &Canvas<'_>, centre: Point, room: f64) -> Rect {
    let width_max = if chip.natural_width(canvas) <= room { room } else { chip.short_width(canvas).min(room) };
    chip.rect_at(canvas, centre, width_max)
}

/// Returns whether a place is a gap. Gaps have the even places, and entries have the odd places.
fn is_gap(place: usize) -> bool {
    place.is_multiple_of(2)
}

/// The coordinates of the places and the lanes.
struct Grid {
    left: f64,
    right: f64,
    /// The x coordinates of the borders of the gaps: the line's left end, the middle of each entry, and the right end.
    gap_borders: Vec<f64>,
    /// The width that is available to each entry.
    entry_rooms: Vec<f64>,
    /// Whether every entry has room for at least its shorter text.
    fits: bool,
    /// The y coordinate of the line.
    axis: f64,
    /// The distance between two lanes.
    pitch: f64,
    /// The place of the last gap, which follows the last entry.
    last_place: usize,
}

impl Grid {
    /// Gives each gap the width that its two entries and its requests need, and then a share of the spare width.
    fn new(line: &IndexLine, canvas: &Canvas<'_>, left: f64, right: f64, axis: f64) -> Self {
        let last_place = 2 * line.entries.len();
        let entry_widths: Vec<f64> = line.entries.iter().map(|entry| entry.short_width(canvas)).collect();
        // The part of a gap that the halves of its entries take, with the distance between them.
        let covered =
            |gap: usize| entry_widths.iter().take(gap + 1).skip(gap.saturating_sub(1)).sum::<f64>() / 2.0 + space::S;
        let least_and_share = |place: usize| {
            let is_at_end = place == 0 || place == last_place;
            let least =
                covered(place / 2).max(if is_at_end { GAP_WIDTH_MIN - MARK_HEIGHT / 2.0 } else { GAP_WIDTH_MIN });
            let requests = line.lanes.iter().filter_map(|lane| lane.request.as_ref());
            let waiting_here = requests.filter(|request| request.place == place);
            match waiting_here.map(|request| request.chip.short_width(canvas)).reduce(f64::max) {
                Some(request_width) => (least.max(request_width + GAP_WIDTH_MIN), REQUEST_GAP_SHARE),
                None => (least, if is_at_end { END_GAP_SHARE } else { 1.0 }),
            }
        };
        let gaps: Vec<(f64, f64)> = (0..=last_place).step_by(2).map(least_and_share).collect();
        let needed: f64 = gaps.iter().map(|(least, _)| least).sum();
        let spare_per_share = (right - left - needed).max(0.0) / gaps.iter().map(|(_, share)| share).sum::<f64>();
        // If even the shortest line is too long, everything shrinks alike.
        let scale = ((right - left) / needed).min(1.0);
        let widths: Vec<f64> = gaps.iter().map(|(least, share)| least * scale + share * spare_per_share).collect();
        let mut gap_borders = vec![left];
        for width in &widths {
            gap_borders.push(gap_borders[gap_borders.len() - 1] + width);
        }
        // An entry is centred, so it grows equally into both of its gaps, and leaves half of each to its neighbour.
        let free = |gap: usize| widths[gap] - covered(gap) * scale;
        let room = |(index, width): (usize, &f64)| width * scale + free(index).min(free(index + 1));
        let entry_rooms = entry_widths.iter().enumerate().map(room).collect();
        let pitch = line.pitch(&canvas.sizing);
        Self { left, right, gap_borders, entry_rooms, fits: needed <= right - left, axis, pitch, last_place }
    }

    /// Returns the x coordinate of the middle of a place.
    fn x(&self, place: usize) -> f64 {
        if is_gap(place) {
            let gap_index = place / 2;
            f64::midpoint(self.gap_borders[gap_index], self.gap_borders[gap_index + 1])
        } else {
            // An entry is centred on the right border of the gap before it.
            let entry_index = place / 2;
            self.gap_borders[entry_index + 1]
        }
    }

    /// Returns the width of the gap at an even place.
    fn gap_width(&self, place: usize) -> f64 {
        let left_border = place / 2;
        self.gap_borders[left_border + 1] - self.gap_borders[left_border]
    }

    /// Returns the x coordinates of the left and right edges of a gap lock between two places.
    fn gap_lock_edges(&self, first: usize, last: usize) -> [f64; 2] {
        // Each end of the gap lock moves inward by this radius, to leave room for the circle of an entry lock.
        let radius = MARK_HEIGHT / 2.0;
        // A lock on the first or the last gap should still reach the end of the line. Its end therefore starts one
        // radius beyond the line.
        let outer_x = |place: usize| match place {
            0 => self.left - radius,
            _ if place >= self.last_place => self.right + radius,
            _ => self.x(place),
        };
        [outer_x(first) + radius, outer_x(last) - radius]
    }

    /// Returns the y coordinate of a lane.
    fn lane_y(&self, index: usize) -> f64 {
        self.axis + CHIP_HEIGHT + space::S + self.pitch * as_length(index)
    }
}

impl Element for IndexLine {
    fn width(&self, _: &Sizing<'_>) -> f64 {
        PREFERRED_CHARACTERS * CHARACTER
    }

    fn height(&self, sizing: &Sizing<'_>, _: f64) -> f64 {
        // The heading, the entries and the first lane each take the height of a chip.
        3.0 * CHIP_HEIGHT + space::L + self.pitch(sizing) * as_length(self.lanes.len().saturating_sub(1))
    }

    fn is_content(&self) -> bool {
        true
    }

    fn paint(&self, canvas: &mut Canvas<'_>, rect: Rect) {
        let top = Rect::from_top_left(rect.left(), rect.top(), rect.width, CHIP_HEIGHT);
        let grid = Grid::new(self, canvas, rect.left() + NAME_WIDTH, rect.right(), top.bottom() + CHIP_HEIGHT / 2.0);
        if !grid.fits
            && let Some(shorter) = &self.shorter
        {
            return shorter.paint(canvas, rect);
        }
        let heading = self.heading.clone().bare().strong();
        heading.paint(canvas, &format!("{}/heading", self.key), top, Align::Start);
        canvas.describe(format!("{}: {}", heading.describe(canvas), canvas.list(&self.entries)));
        self.paint_entries(canvas, &grid);
        for index in 0..self.lanes.len() {
            self.paint_locks(canvas, &grid, index);
        }
        for index in 0..self.lanes.len() {
            self.paint_request(canvas, &grid, index);
        }
    }
}

into_block!(IndexLine);
