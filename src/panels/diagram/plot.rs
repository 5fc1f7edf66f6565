//! The layout of the space-time diagram: columns, rows, filtering and hit testing. It does not depend on the browser.

use consistory_kernel::{ProcessId, StepId, Time};
use consistory_session::views::spacetime::{EventPoint, EventPointKind};

/// The width of the time labels on the left, in CSS pixels.
pub(super) const GUTTER_WIDTH: f64 = 68.0;
/// The height of the column names at the top, in CSS pixels.
pub(super) const HEADER_HEIGHT: f64 = 22.0;
/// The default row height on [`Axis::Order`], in CSS pixels.
const ROW_HEIGHT: f64 = 18.0;
/// The approximate maximum number of events drawn at once.
const MAX_DRAWN: usize = 3_000;
/// The minimum and maximum scale, in pixels per row or per millisecond.
const SCALE_RANGE: (f64, f64) = (0.002, 60.0);

/// The meaning of the vertical axis.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Axis {
    /// Each event has its own row, so that none overlap.
    Order,
    /// A row is a millisecond, so that distances are durations.
    Time,
}

/// Selects the events that are shown. Notable events are shown whatever their kind.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct Filter {
    /// Whether to show starts and timers.
    pub(super) local: bool,
    /// Whether to show messages between nodes.
    pub(super) messages: bool,
    /// Whether to show client events, requests and responses.
    pub(super) clients: bool,
    /// A bit set of the hidden processes.
    pub(super) hidden: u128,
}

impl Filter {
    /// Only processes with an id below this can be hidden.
    pub(super) const MAX_HIDEABLE: u16 = 128;
    /// Shows everything.
    pub(super) const ALL: Self = Self { local: true, messages: true, clients: true, hidden: 0 };

    /// Returns whether a process has a column.
    pub(super) fn has(self, process: ProcessId) -> bool {
        process.0 >= Self::MAX_HIDEABLE || self.hidden >> process.0 & 1 == 0
    }

    fn shows(self, spot: &EventPoint) -> bool {
        let kind = match spot.kind {
            EventPointKind::Received | EventPointKind::Lost => self.messages,
            EventPointKind::Asked | EventPointKind::Client => self.clients,
            EventPointKind::Local => self.local,
            EventPointKind::Fault => true,
        };
        self.has(spot.process) && (kind || spot.is_notable)
    }
}

/// The events of the diagram, and its viewport.
pub(super) struct Plot {
    /// Every event, in order.
    pub(super) spots: Vec<EventPoint>,
    /// The processes that have a column, sorted by id. Events of other processes are not shown.
    pub(super) columns: Vec<ProcessId>,
    /// The indices into `spots` of the events that pass the filter.
    shown: Vec<u32>,
    /// For each index into `shown`, the earliest row at which a message was sent that ends at that index or later.
    earliest_send: Vec<f64>,
    filter: Filter,
    axis: Axis,
    /// The row at the top of the viewport.
    top: f64,
    /// Pixels per row.
    scale: f64,
    /// The size of the viewport including the column names, in CSS pixels.
    pub(super) size: (f64, f64),
}

/// A visible event and its position.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(super) struct Mark {
    /// The index into [`Plot::spots`].
    pub(super) index: usize,
    /// The horizontal position, in CSS pixels.
    pub(super) x: f64,
    pub(super) y: f64,
    /// The position of the send event, if this event ends a message.
    pub(super) sent: Option<(f64, f64)>,
}

impl Plot {
    pub(super) fn new() -> Self {
        Self {
            spots: Vec::new(),
            columns: Vec::new(),
            shown: Vec::new(),
            earliest_send: Vec::new(),
            filter: Filter::ALL,
            axis: Axis::Order,
            top: 0.0,
            scale: ROW_HEIGHT,
            size: (0.0, 0.0),
        }
    }

    /// Replaces the events from index `from` onward with `new`.
    pub(super) fn replace_from(&mut self, from: usize, new: &[EventPoint], processes: &[ProcessId]) {
        let is_append = from == self.spots.len();
        self.spots.truncate(from);
        self.spots.extend_from_slice(new);
        if !is_append {
            self.earliest_send.clear();
        }
        let columns: Vec<_> = processes.iter().copied().filter(|id| self.filter.has(*id)).collect();
        if is_append && columns == self.columns {
            self.show_from(from);
        } else {
            self.columns = columns;
            self.shown.clear();
            self.show_from(0);
        }
    }

    /// Changes the filter and the axis, and keeps the top event in place as far as possible.
    pub(super) fn set(&mut self, filter: Filter, axis: Axis, processes: &[ProcessId]) {
        if (filter, axis) == (self.filter, self.axis) {
            return;
        }
        let at_top = self.shown.get(self.first_below(self.top)).copied();
        if axis != self.axis {
            // These scales fit about the same number of events into the viewport.
            self.scale = match axis {
                Axis::Order => ROW_HEIGHT,
                Axis::Time => 4.0,
            };
        }
        (self.filter, self.axis) = (filter, axis);
        self.columns = processes.iter().copied().filter(|id| filter.has(*id)).collect();
        self.shown.clear();
        self.show_from(0);
        if let Some(index) = at_top {
            self.top = self.row_of(index as usize);
        }
        self.clamp_scroll();
    }

    fn show_from(&mut self, from: usize) {
        let first = self.shown.len();
        for (index, spot) in self.spots.iter().enumerate().skip(from) {
            if self.filter.shows(spot) && self.columns.binary_search(&spot.process).is_ok() {
                self.shown.push(u32::try_from(index).unwrap_or(u32::MAX));
            }
        }
        self.earliest_send.truncate(first);
        self.earliest_send.resize(self.shown.len(), f64::INFINITY);
        let mut earliest = f64::INFINITY;
        for index in (0..self.shown.len()).rev() {
            let spot = &self.spots[self.shown[index] as usize];
            if index >= first {
                if spot.ends_message() {
                    earliest = earliest.min(self.row_of_step(spot.cause));
                }
            } else if self.earliest_send[index] <= earliest {
                break;
            }
            self.earliest_send[index] = earliest;
        }
    }

    fn row_of_step(&self, step: StepId) -> f64 {
        let index = self.spots.partition_point(|spot| spot.step < step);
        self.row_of(index.min(self.spots.len().saturating_sub(1)))
    }

    /// Returns the row of an event, or the row that it would have if it is filtered out.
    fn row_of(&self, index: usize) -> f64 {
        match self.axis {
            Axis::Time => self.spots.get(index).map_or(0.0, |spot| milliseconds(spot.time)),
            Axis::Order => count(self.shown.partition_point(|shown| (*shown as usize) < index)),
        }
    }

    fn row(&self, shown: usize) -> f64 {
        match self.axis {
            Axis::Time => self.row_of(self.shown[shown] as usize),
            Axis::Order => count(shown),
        }
    }

    /// Returns the row at which the events end.
    fn end(&self) -> f64 {
        match self.axis {
            Axis::Time => self.spots.last().map_or(0.0, |spot| milliseconds(spot.time)),
            Axis::Order => count(self.shown.len()),
        }
    }

    /// Returns the index into `shown` of the first event at or below `row`.
    fn first_below(&self, row: f64) -> usize {
        match self.axis {
            Axis::Time => self.shown.partition_point(|index| milliseconds(self.spots[*index as usize].time) < row),
            Axis::Order => to_index(row.ceil()).min(self.shown.len()),
        }
    }

    fn rows(&self) -> f64 {
        (self.size.1 - HEADER_HEIGHT).max(1.0) / self.scale
    }

    fn clamp_scroll(&mut self) {
        // Allow half a viewport below the last event, so that it can be centred.
        let max_top = (self.end() - self.rows() / 2.0).max(0.0);
        self.top = self.top.clamp(0.0, max_top);
    }

    /// Scrolls down by `down` pixels.
    pub(super) fn pan(&mut self, down: f64) {
        self.top += down / self.scale;
        self.clamp_scroll();
    }

    /// Zooms by `factor`, keeping the y coordinate `anchor_y` fixed.
    pub(super) fn zoom(&mut self, factor: f64, anchor_y: f64) {
        let fixed = self.top + (anchor_y - HEADER_HEIGHT) / self.scale;
        self.scale = (self.scale * factor).clamp(SCALE_RANGE.0, SCALE_RANGE.1);
        self.top = fixed - (anchor_y - HEADER_HEIGHT) / self.scale;
        self.clamp_scroll();
    }

    /// Scrolls an event into view.
    pub(super) fn reveal(&mut self, step: StepId) {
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
        HEADER_HEIGHT + (row - self.top) * self.scale + if self.axis == Axis::Order { self.scale / 2.0 } else { 4.0 }
    }

    /// Returns the x coordinate of the centre of a process's column, if it has one.
    pub(super) fn x(&self, process: ProcessId) -> Option<f64> {
        let column = self.columns.iter().position(|other| *other == process)?;
        let width = (self.size.0 - GUTTER_WIDTH).max(1.0) / count(self.columns.len().max(1));
        Some(GUTTER_WIDTH + width * (count(column) + 0.5))
    }

    /// Returns the y coordinate of the cursor after `steps` steps, at time `now`.
    pub(super) fn cursor(&self, steps: StepId, now: Time) -> f64 {
        match self.axis {
            Axis::Time => self.y(milliseconds(now)),
            Axis::Order => {
                let index = self.spots.partition_point(|spot| spot.step < steps);
                HEADER_HEIGHT + (self.row_of(index) - self.top) * self.scale
            }
        }
    }

    /// Returns the events and messages that are at least partly in the viewport. Beyond [`MAX_DRAWN`], where they could
    /// not be distinguished anyway, returns an even sample.
    pub(super) fn visible(&self) -> impl Iterator<Item = Mark> + '_ {
        let bottom = self.top + self.rows();
        let first = self.first_below(self.top - 1.0);
        let stride = (self.first_below(bottom).saturating_sub(first) / MAX_DRAWN).max(1);
        let candidates = (first..self.shown.len()).step_by(stride);
        candidates
            .take_while(move |index| self.row(*index) <= bottom || self.earliest_send[*index] <= bottom)
            .filter_map(move |shown| {
                let index = self.shown[shown] as usize;
                let spot = &self.spots[index];
                let sent = spot.ends_message().then(|| self.sent(spot)).flatten();
                let row = self.row(shown);
                let is_in = row <= bottom || sent.is_some_and(|(_, y)| y <= self.size.1);
                is_in.then(|| Some(Mark { index, x: self.x(spot.process)?, y: self.y(row), sent })).flatten()
            })
    }

    fn sent(&self, spot: &EventPoint) -> Option<(f64, f64)> {
        (spot.cause != StepId::NONE).then_some(())?;
        Some((self.x(spot.from)?, self.y(self.row_of_step(spot.cause))))
    }

    /// Returns the event nearest to a point, if one is within `radius`.
    pub(super) fn near(&self, x: f64, y: f64, radius: f64) -> Option<StepId> {
        let distance = |mark: &Mark| (mark.x - x).hypot(mark.y - y);
        let near = self.visible().filter(|mark| distance(mark) <= radius);
        near.min_by(|one, other| distance(one).total_cmp(&distance(other))).map(|mark| self.spots[mark.index].step)
    }

    /// Returns the shown event `offset` positions after `from`, or the first in the viewport if `from` is `None`.
    pub(super) fn neighbour(&self, from: Option<StepId>, offset: isize) -> Option<StepId> {
        let index = match from {
            Some(step) => {
                let at = self.shown.partition_point(|index| self.spots[*index as usize].step < step);
                at.saturating_add_signed(offset).min(self.shown.len().saturating_sub(1))
            }
            None => self.first_below(self.top),
        };
        self.shown.get(index).map(|index| self.spots[*index as usize].step)
    }

    /// Returns the y coordinate and time of each axis label: round times on [`Axis::Time`], and the times of evenly
    /// spaced rows on [`Axis::Order`].
    pub(super) fn ticks(&self) -> Vec<(f64, Time)> {
        /// The minimum distance between labels, in CSS pixels.
        const MIN_GAP: f64 = 44.0;
        let bottom = self.top + self.rows();
        match self.axis {
            Axis::Time => {
                let mut step = 1.0;
                for factor in [2.0, 2.5, 2.0].iter().cycle().take(30) {
                    if step * self.scale >= MIN_GAP {
                        break;
                    }
                    step *= factor;
                }
                let first = (self.top / step).ceil();
                let ticks = (0..200).map(|number: u32| (first + f64::from(number)) * step);
                ticks.take_while(|row| *row <= bottom).map(|row| (self.y(row), microseconds(row))).collect()
            }
            Axis::Order => {
                let stride = to_index((MIN_GAP / self.scale).ceil()).max(1);
                let first = self.first_below(self.top).next_multiple_of(stride);
                let indices = (first..self.shown.len()).step_by(stride).take(200);
                let ticks = indices.map(|shown| (self.row(shown), self.spots[self.shown[shown] as usize].time));
                ticks.take_while(|(row, _)| *row <= bottom).map(|(row, time)| (self.y(row), time)).collect()
            }
        }
    }
}

#[expect(clippy::cast_precision_loss, reason = "a run is shorter than 2^52 microseconds")]
fn milliseconds(time: Time) -> f64 {
    time as f64 / 1_000.0
}

#[expect(clippy::cast_precision_loss, reason = "a run has fewer events than 2^52")]
fn count(number: usize) -> f64 {
    number as f64
}

#[expect(clippy::cast_possible_truncation, clippy::cast_sign_loss, reason = "negative numbers become 0")]
fn to_index(number: f64) -> usize {
    number as usize
}

#[expect(clippy::cast_possible_truncation, clippy::cast_sign_loss, reason = "negative numbers become 0")]
fn microseconds(milliseconds: f64) -> Time {
    (milliseconds * 1_000.0).round() as Time
}

#[cfg(test)]
mod tests {
    use super::{Axis, Filter, GUTTER_WIDTH, HEADER_HEIGHT, Plot};
    use consistory_kernel::{ProcessId, StepId};
    use consistory_session::views::spacetime::{EventPoint, EventPointKind};

    /// Returns a plot of two nodes that take turns sending a message when a timer fires. Events are 10 ms apart.
    fn plot(events: u32) -> Plot {
        let spots: Vec<EventPoint> = (0..events)
            .map(|number| {
                let is_timer = number % 2 == 0;
                let process = ProcessId(u16::try_from(number / 2 % 2).unwrap_or(0));
                EventPoint {
                    step: StepId(number),
                    time: u64::from(number) * 10_000,
                    process,
                    kind: if is_timer { EventPointKind::Local } else { EventPointKind::Received },
                    cause: if is_timer { StepId::NONE } else { StepId(number - 1) },
                    from: if is_timer { process } else { ProcessId(1 - process.0) },
                    is_notable: number == 4,
                }
            })
            .collect();
        let mut plot = Plot::new();
        plot.size = (GUTTER_WIDTH + 200.0, HEADER_HEIGHT + 180.0);
        plot.replace_from(0, &spots, &[ProcessId(0), ProcessId(1)]);
        plot
    }

    fn steps(plot: &Plot) -> Vec<u32> {
        plot.visible().map(|mark| plot.spots[mark.index].step.0).collect()
    }

    #[test]
    fn draws_only_events_in_the_viewport() {
        let mut plot = plot(1_000);
        // 180 pixels are ten rows. Half a row above and below may be visible.
        assert_eq!(steps(&plot), (0..=10).collect::<Vec<_>>());
        plot.pan(18.0 * 500.0);
        assert_eq!(steps(&plot), (499..=510).collect::<Vec<_>>());
        let mark = plot.visible().next().expect("there are events");
        assert_eq!((mark.x, mark.sent.map(|(x, _)| x)), (GUTTER_WIDTH + 150.0, Some(GUTTER_WIDTH + 50.0)));
        plot.pan(1e9);
        assert_eq!(steps(&plot).last(), Some(&999), "scrolling stops at the last event");
    }

    #[test]
    fn samples_when_too_many_events_are_visible() {
        let mut plot = plot(60_000);
        plot.zoom(0.000_1, HEADER_HEIGHT);
        let drawn = steps(&plot);
        assert!((2_000..6_000).contains(&drawn.len()), "{}", drawn.len());
        assert!(drawn.last() > Some(&59_000));
    }

    #[test]
    fn draws_a_message_that_ends_below_the_viewport() {
        let mut plot = plot(100);
        plot.spots[60].cause = StepId(2);
        plot.spots[60].kind = EventPointKind::Received;
        let spots = plot.spots.clone();
        plot.replace_from(0, &spots, &[ProcessId(0), ProcessId(1)]);
        assert_eq!(steps(&plot).last(), Some(&60));
    }

    #[test]
    fn filters_keep_notable_events() {
        let mut plot = plot(20);
        plot.set(Filter { local: false, ..Filter::ALL }, Axis::Order, &[ProcessId(0), ProcessId(1)]);
        assert_eq!(steps(&plot), [1, 3, 4, 5, 7, 9, 11, 13, 15, 17, 19]);
        plot.set(Filter { hidden: 1, ..Filter::ALL }, Axis::Order, &[ProcessId(0), ProcessId(1)]);
        assert!(steps(&plot).iter().all(|step| step / 2 % 2 == 1));
        assert_eq!(plot.x(ProcessId(0)), None);
    }

    #[test]
    fn time_axis_is_proportional_to_duration() {
        let mut plot = plot(100);
        plot.set(Filter::ALL, Axis::Time, &[ProcessId(0), ProcessId(1)]);
        let heights: Vec<f64> = plot.visible().map(|mark| mark.y).collect();
        assert!(heights.windows(2).all(|pair| (pair[1] - pair[0] - 40.0).abs() < 1e-6), "{heights:?}");
        assert_eq!(plot.ticks().iter().map(|(_, time)| *time).take(3).collect::<Vec<_>>(), [0, 20_000, 40_000]);
    }

    #[test]
    fn zoom_keeps_the_event_under_the_pointer() {
        let mut plot = plot(1_000);
        plot.pan(18.0 * 300.0);
        let under = plot.near(GUTTER_WIDTH + 50.0, HEADER_HEIGHT + 90.0, 40.0);
        plot.zoom(2.0, HEADER_HEIGHT + 90.0);
        assert_eq!(plot.near(GUTTER_WIDTH + 50.0, HEADER_HEIGHT + 90.0, 40.0), under);
        assert!(under.is_some());
    }

    #[test]
    fn a_hidden_event_can_be_revealed_and_stepped_from() {
        let mut plot = plot(1_000);
        plot.reveal(StepId(700));
        assert!(steps(&plot).contains(&700));
        assert_eq!(plot.neighbour(Some(StepId(700)), 1), Some(StepId(701)));
        assert_eq!(plot.neighbour(Some(StepId(0)), -1), Some(StepId(0)));
        assert_eq!(plot.neighbour(Some(StepId(999)), 5), Some(StepId(999)));
    }
}
