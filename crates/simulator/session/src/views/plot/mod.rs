//! The layout of the space-time diagram: time runs downward, each process has a column, and arrows lead from send to
//! receipt.
//!
//! A [`Plot`] holds the events and a viewport, filters and hit-tests them, and draws them on a [`Surface`]: the side
//! panel's canvas or an SVG document. The cost of drawing depends on the viewport, not on the length of the run. All
//! lengths are in CSS pixels.

mod columns;
mod draw;
mod surface;
#[cfg(test)]
mod tests;
mod ticks;

pub(crate) use draw::EventTexts;
pub use draw::Overlay;
pub(crate) use surface::Part;
pub use surface::{Label, Pen, Surface};

use super::spacetime::{EventPoint, EventPointKind};
use columns::Header;
use consistory_kernel::{MS, ProcessId, StepId, Time};
use consistory_scene::figure::{Font, LaneGrid};
use consistory_scene::layout::Point;
use consistory_scene::{as_length, floor_count, length, round_to_u64, to_f64};

/// The gap on each side of the time labels.
const TIME_LABEL_GAP: f64 = 4.0;
/// The space above the first row, where rows are not [`Axis::Order`]'s.
const TOP_MARGIN: f64 = 8.0;
/// The height of a millisecond on [`Axis::Spaced`], and the limits of the distance between two events.
const SPACED_MILLISECOND: f64 = 3.0;
const SPACED_RANGE: (f64, f64) = (14.0, 96.0);
/// The distance from the time labels to the first column on [`Axis::Spaced`], which leaves the rest to labels.
const SPACED_INSET: f64 = 24.0;
/// The default row height on [`Axis::Order`].
const ROW_HEIGHT: f64 = 18.0;
/// The approximate maximum number of events drawn at once.
const MAX_DRAWN: usize = 3_000;
/// The minimum and maximum scale, in pixels per row or per millisecond.
const SCALE_RANGE: (f64, f64) = (0.002, 60.0);

/// The meaning of the vertical axis.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Axis {
    /// Each event has its own row, so that none overlap.
    Order,
    /// A row is a millisecond, so that distances are durations.
    Time,
    /// Distances are durations, within a minimum that keeps events apart and a maximum that shortens pauses.
    Spaced,
}

/// Selects the events that are shown. Notable events are shown whatever their kind.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Filter {
    /// Whether to show starts and timers.
    pub local: bool,
    /// Whether to show messages between nodes.
    pub messages: bool,
    /// Whether to show client events, requests and responses.
    pub clients: bool,
    /// A bit set of the hidden processes.
    pub hidden: u128,
}

impl Filter {
    /// Only processes with an id below this can be hidden.
    pub const MAX_HIDEABLE: u16 = 128;
    /// Shows everything.
    pub const ALL: Self = Self { local: true, messages: true, clients: true, hidden: 0 };

    /// Returns whether a process has a column.
    pub fn has(self, process: ProcessId) -> bool {
        process.0 >= Self::MAX_HIDEABLE || self.hidden >> process.0 & 1 == 0
    }

    fn shows(self, event: &EventPoint) -> bool {
        let kind = match event.kind {
            EventPointKind::Received | EventPointKind::Lost => self.messages,
            EventPointKind::Asked | EventPointKind::Client => self.clients,
            EventPointKind::Local => self.local,
            EventPointKind::Fault => true,
        };
        self.has(event.process) && (kind || event.is_notable)
    }
}

/// The events of the diagram, and its viewport.
#[derive(Debug)]
pub struct Plot {
    /// Every event, in order.
    events: Vec<EventPoint>,
    /// The processes that have a column, from left to right. Events of other processes are not shown.
    columns: Vec<ProcessId>,
    /// Each of `columns` with its index, sorted by id.
    column_indices: Vec<(ProcessId, usize)>,
    /// The row of each event on [`Axis::Spaced`], and empty on the other axes.
    spaced_rows: Vec<f64>,
    /// The room that the texts of each event need above and below it on [`Axis::Spaced`].
    pub(crate) text_rooms: Vec<[f64; 2]>,
    /// The indices into `events` of the events that pass the filter.
    shown: Vec<u32>,
    /// For each index into `shown`, the earliest row at which a message was sent that ends at that index or later.
    earliest_send: Vec<f64>,
    filter: Filter,
    axis: Axis,
    /// The row at the top of the viewport.
    top: f64,
    /// Pixels per row.
    scale: f64,
    /// The size of the viewport, including the column names and the time labels.
    size: (f64, f64),
    /// The width of the time labels on the left.
    gutter: f64,
    header: Header,
}

/// A visible event and its position.
#[derive(Clone, Copy, Debug)]
struct Mark<'p> {
    event: &'p EventPoint,
    at: Point,
    /// The position of the send event, if this event ends a message.
    sent: Option<Point>,
}

impl Mark<'_> {
    fn is_lost(&self) -> bool {
        self.event.kind == EventPointKind::Lost
    }
}

impl Default for Plot {
    fn default() -> Self {
        Self {
            events: Vec::new(),
            columns: Vec::new(),
            column_indices: Vec::new(),
            spaced_rows: Vec::new(),
            text_rooms: Vec::new(),
            shown: Vec::new(),
            earliest_send: Vec::new(),
            filter: Filter::ALL,
            axis: Axis::Order,
            top: 0.0,
            scale: ROW_HEIGHT,
            size: (0.0, 0.0),
            gutter: 0.0,
            header: Header::default(),
        }
    }
}

impl Plot {
    /// The process of events that affect the whole network.
    pub(crate) const NETWORK: ProcessId = ProcessId(u16::MAX);

    /// Returns the width and height of the viewport.
    pub fn size(&self) -> (f64, f64) {
        self.size
    }

    /// Sets the size of the viewport, and makes room in it for the names of the columns and for the times. Call it after
    /// changing the events or the filter.
    pub fn arrange(&mut self, size: (f64, f64), name: &dyn Fn(ProcessId) -> String, time: &dyn Fn(Time) -> String) {
        self.size = size;
        // Reserving three digits keeps the columns in place at the start of a run.
        let last = self.events.last().map_or(0, |event| event.time).max(100 * MS);
        let ticks = if self.axis == Axis::Spaced { self.ticks() } else { Vec::new() };
        // Measure each 1 as a 0: a 1 is narrower, and an earlier time may have a wider digit in its place.
        let width = |at| Font::REGULAR.width(&time(at).replace('1', "0"));
        let widths = ticks.into_iter().map(|(_, tick)| tick).chain([last]).map(width);
        self.gutter = widths.fold(0.0, f64::max) + 2.0 * TIME_LABEL_GAP;
        let names = self.columns.iter().enumerate().map(|(column, id)| (self.column_x(column), name(*id)));
        self.header = Header::new(&names.collect::<Vec<_>>(), size.0);
    }

    /// Makes the viewport as tall as all events need.
    pub(crate) fn fit_height(&mut self) {
        self.top = 0.0;
        self.size.1 = self.y(self.end()) + self.text_rooms.last().map_or(0.0, |[_, below]| *below) + 3.0 * TOP_MARGIN;
    }

    /// Replaces the events from index `from` onward with `new`.
    pub fn replace_from(&mut self, from: usize, new: &[EventPoint], processes: &[ProcessId]) {
        let is_append = from == self.events.len();
        self.events.truncate(from);
        self.events.extend_from_slice(new);
        if is_append && processes.iter().filter(|id| self.filter.has(**id)).eq(&self.columns) {
            self.show_from(from);
        } else {
            self.show_all(processes);
        }
    }

    /// Changes the filter and the axis, and keeps the top event in place as far as possible.
    pub fn set(&mut self, filter: Filter, axis: Axis, processes: &[ProcessId]) {
        if (filter, axis) == (self.filter, self.axis) {
            return;
        }
        let at_top = self.shown.get(self.first_below(self.top)).copied();
        if axis != self.axis {
            // These scales fit about the same number of events into the viewport.
            self.scale = match axis {
                Axis::Order => ROW_HEIGHT,
                Axis::Time => 4.0,
                Axis::Spaced => 1.0,
            };
        }
        self.filter = filter;
        self.axis = axis;
        self.show_all(processes);
        if let Some(index) = at_top {
            self.top = self.row_of(index as usize);
        }
        self.clamp_scroll();
    }

    fn show_all(&mut self, processes: &[ProcessId]) {
        self.columns = processes.iter().copied().filter(|id| self.filter.has(*id)).collect();
        self.column_indices = self.columns.iter().copied().zip(0..).collect();
        self.column_indices.sort_unstable();
        self.shown.clear();
        self.spaced_rows.clear();
        self.show_from(0);
    }

    fn show_from(&mut self, from: usize) {
        if self.axis == Axis::Spaced {
            for index in from..self.events.len() {
                let elapsed = self.events[index].time.saturating_sub(self.events[index.saturating_sub(1)].time);
                let distance = (milliseconds(elapsed) * SPACED_MILLISECOND).clamp(SPACED_RANGE.0, SPACED_RANGE.1);
                let room = |index: usize| self.text_rooms.get(index).copied().unwrap_or_default();
                let ([above, _], [_, below]) = (room(index), room(index.saturating_sub(1)));
                let distance = distance.max(SPACED_RANGE.0 + above + below);
                self.spaced_rows.push(self.spaced_rows.last().map_or(above, |previous| previous + distance));
            }
        }
        let first = self.shown.len();
        for (index, event) in self.events.iter().enumerate().skip(from) {
            if self.filter.shows(event) && self.column_of(event.process).is_some() {
                self.shown.push(u32::try_from(index).unwrap_or(u32::MAX));
            }
        }
        self.earliest_send.truncate(first);
        self.earliest_send.resize(self.shown.len(), f64::INFINITY);
        let mut earliest = f64::INFINITY;
        for index in (0..self.shown.len()).rev() {
            let event = self.shown_event(index);
            if index >= first {
                if event.ends_message() {
                    earliest = earliest.min(self.row_of_step(event.cause));
                }
            } else if self.earliest_send[index] <= earliest {
                break;
            }
            self.earliest_send[index] = earliest;
        }
    }

    fn shown_event(&self, shown: usize) -> &EventPoint {
        &self.events[self.shown[shown] as usize]
    }

    fn row_of_step(&self, step: StepId) -> f64 {
        let index = self.events.partition_point(|event| event.step < step);
        self.row_of(index.min(self.events.len().saturating_sub(1)))
    }

    /// Returns the row of an event, or the row that it would have if it is filtered out.
    fn row_of(&self, index: usize) -> f64 {
        match self.axis {
            Axis::Time => self.events.get(index).map_or(0.0, |event| milliseconds(event.time)),
            Axis::Spaced => self.spaced_rows.get(index).or(self.spaced_rows.last()).copied().unwrap_or(0.0),
            Axis::Order => as_length(self.shown.partition_point(|shown| (*shown as usize) < index)),
        }
    }

    fn row(&self, shown: usize) -> f64 {
        match self.axis {
            Axis::Time | Axis::Spaced => self.row_of(self.shown[shown] as usize),
            Axis::Order => as_length(shown),
        }
    }

    /// Returns the row at which the events end.
    fn end(&self) -> f64 {
        match self.axis {
            Axis::Time | Axis::Spaced => self.row_of(self.events.len().saturating_sub(1)),
            Axis::Order => as_length(self.shown.len()),
        }
    }

    /// Returns the index into `shown` of the first event at or below `row`.
    fn first_below(&self, row: f64) -> usize {
        match self.axis {
            Axis::Time | Axis::Spaced => self.shown.partition_point(|index| self.row_of(*index as usize) < row),
            Axis::Order => floor_count(row.ceil()).min(self.shown.len()),
        }
    }

    fn rows(&self) -> f64 {
        (self.size.1 - self.header.height).max(1.0) / self.scale
    }

    fn clamp_scroll(&mut self) {
        // Allow half a viewport below the last event, so that it can be centred.
        let max_top = (self.end() - self.rows() / 2.0).max(0.0);
        self.top = self.top.clamp(0.0, max_top);
    }

    /// Scrolls down by `down` pixels.
    pub fn pan(&mut self, down: f64) {
        self.top += down / self.scale;
        self.clamp_scroll();
    }

    /// Zooms by `factor`, keeping the y coordinate `anchor_y` fixed.
    pub fn zoom(&mut self, factor: f64, anchor_y: f64) {
        let fixed = self.top + (anchor_y - self.header.height) / self.scale;
        self.scale = (self.scale * factor).clamp(SCALE_RANGE.0, SCALE_RANGE.1);
        self.top = fixed - (anchor_y - self.header.height) / self.scale;
        self.clamp_scroll();
    }

    /// Scrolls an event into view.
    pub fn reveal(&mut self, step: StepId) {
        let row = self.row_of_step(step);
        let margin = self.rows() / 6.0;
        if row < self.top + margin {
            self.top = row - margin;
        } else if row > self.top + self.rows() - margin {
            self.top = row - self.rows() + margin;
        }
        self.clamp_scroll();
    }

    /// Returns the y coordinate of a row.
    fn y(&self, row: f64) -> f64 {
        self.header.height
            + (row - self.top) * self.scale
            + if self.axis == Axis::Order { self.scale / 2.0 } else { TOP_MARGIN }
    }

    fn column_of(&self, process: ProcessId) -> Option<usize> {
        let index = self.column_indices.binary_search_by_key(&process, |(id, _)| *id).ok()?;
        Some(self.column_indices[index].1)
    }

    /// Returns the distance between two columns.
    fn spacing(&self) -> f64 {
        let inset = if self.axis == Axis::Spaced { SPACED_INSET } else { 0.0 };
        (self.size.0 - self.gutter - inset).max(1.0) / as_length(self.columns.len().max(1))
    }

    fn grid(&self) -> LaneGrid {
        let inset = if self.axis == Axis::Spaced { SPACED_INSET } else { self.spacing() / 2.0 };
        LaneGrid::even(true, self.header.height..self.size.1, self.gutter + inset, self.spacing())
    }

    fn column_x(&self, column: usize) -> f64 {
        self.grid().across(column)
    }

    /// Returns the x coordinate of a process's column, if it has one.
    fn x(&self, process: ProcessId) -> Option<f64> {
        self.column_of(process).map(|column| self.column_x(column))
    }

    /// Returns the y coordinate of the cursor after `steps` steps, at time `now`.
    fn cursor(&self, steps: StepId, now: Time) -> f64 {
        match self.axis {
            Axis::Time => self.y(milliseconds(now)),
            Axis::Order | Axis::Spaced => {
                let index = self.events.partition_point(|event| event.step < steps);
                self.header.height + (self.row_of(index) - self.top) * self.scale
            }
        }
    }

    /// Returns the events and messages that are at least partly in the viewport. Beyond [`MAX_DRAWN`], where they could
    /// not be distinguished anyway, returns an even sample.
    fn visible(&self) -> impl Iterator<Item = Mark<'_>> {
        let bottom = self.top + self.rows();
        let first = self.first_below(self.top - 1.0);
        let stride = (self.first_below(bottom).saturating_sub(first) / MAX_DRAWN).max(1);
        let candidates = (first..self.shown.len()).step_by(stride);
        candidates
            .take_while(move |index| self.row(*index) <= bottom || self.earliest_send[*index] <= bottom)
            .filter_map(move |shown| {
                let event = self.shown_event(shown);
                let row = self.row(shown);
                let sent = self.sent(event);
                if row > bottom && sent.is_none_or(|sent| sent.y > self.size.1) {
                    return None;
                }
                let mut at = Point { x: self.x(event.process)?, y: self.y(row) };
                if let Some(sent) = sent
                    && event.kind == EventPointKind::Lost
                {
                    at.x = LaneGrid::lost_on_way(sent, at).x;
                }
                Some(Mark { event, at, sent })
            })
    }

    /// Returns where the message that an event ends was sent. A send before the first event is above the first row.
    fn sent(&self, event: &EventPoint) -> Option<Point> {
        if !event.ends_message() || event.cause == StepId::NONE {
            return None;
        }
        let lift = if event.cause < self.events.first()?.step { TOP_MARGIN } else { 0.0 };
        Some(Point { x: self.x(event.from)?, y: self.y(self.row_of_step(event.cause)) - lift })
    }

    /// Returns the event nearest to a point, if one is within `radius`.
    pub fn near(&self, point: Point, radius: f64) -> Option<StepId> {
        let distance = |mark: &Mark<'_>| length(mark.at.x - point.x, mark.at.y - point.y);
        let near = self.visible().filter(|mark| distance(mark) <= radius);
        near.min_by(|one, other| distance(one).total_cmp(&distance(other))).map(|mark| mark.event.step)
    }

    /// Returns the shown event `offset` positions after `from`, or the first in the viewport if `from` is `None`.
    pub fn neighbour(&self, from: Option<StepId>, offset: isize) -> Option<StepId> {
        let index = match from {
            Some(step) => {
                let at = self.shown.partition_point(|index| self.events[*index as usize].step < step);
                at.saturating_add_signed(offset).min(self.shown.len().saturating_sub(1))
            }
            None => self.first_below(self.top),
        };
        self.shown.get(index).map(|index| self.events[*index as usize].step)
    }
}

fn milliseconds(time: Time) -> f64 {
    to_f64(time) / 1_000.0
}

fn microseconds(milliseconds: f64) -> Time {
    round_to_u64(milliseconds * 1_000.0)
}
