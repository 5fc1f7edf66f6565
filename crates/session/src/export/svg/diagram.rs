//! Draws the space-time diagram: time runs downward, each process has a column, and arrows lead from send to receipt.

use super::colours::Colours;
use super::drawing::Drawing;
use super::writer::{
    ALIGN_END, Attributes, BOLD, MIDDLE, NO_FILL, PathPoint, SERIF, advance, arrow_head, count, cross, truncate, width,
};
use crate::export::wording::Wording;
use crate::views::events::{Event, EventKind, EventMessage};
use consistory_kernel::{MS, ProcessId, StepId, Time};
use consistory_scene::layout::Point;
use consistory_scene::{Arg, Rect, Text, Tone, length};
use std::collections::BTreeMap;

/// The maximum number of events in a diagram.
const EVENTS_MAX: usize = 2_000;
/// The width reserved for time labels, left of the first column.
const GUTTER: f64 = 96.0;
/// The distance between columns.
const COLUMN: f64 = 200.0;
/// The distance between columns when there are more than [`WIDE_MAX`].
const COLUMN_NARROW: f64 = 110.0;
/// The maximum number of columns at full spacing.
const WIDE_MAX: usize = 12;
/// The top of the columns, below the headings and the names.
const TOP: f64 = 110.0;
/// The margin below the last event.
const BOTTOM_MARGIN: f64 = 28.0;
/// The minimum distance between rows, at which two dots do not touch.
const ROW: f64 = 12.0;
/// The maximum height of an interval without events.
const ROW_MAX: f64 = 96.0;
/// The height of one microsecond, between those two limits.
const MICROSECOND: f64 = 0.003;
/// The minimum distance between time labels.
const TICK_GAP: f64 = 16.0;
/// The possible intervals between time labels, in milliseconds.
const TICKS: [Time; 16] = [1, 2, 5, 10, 20, 50, 100, 200, 500, 1_000, 2_000, 5_000, 10_000, 60_000, 300_000, 600_000];
/// The font size and line height of labels.
const LABEL: f64 = 11.0;
const LABEL_LINE: f64 = 13.0;
/// The fraction of its path that a lost message travels.
const LOST_AT: f64 = 0.8;

/// Renders the events up to `until` as a space-time diagram, with a column for each of `processes`.
///
/// Each event has its own row, so arrows always point downward. Row spacing is proportional to time, with a minimum
/// that keeps events from overlapping and a maximum that shortens long pauses; the picture says so. Only the last 2,000
/// events are drawn.
///
/// Network edits, if there are any, get an extra column.
pub fn diagram(
    events: &[Event],
    processes: &[ProcessId],
    until: Time,
    wording: &Wording<'_>,
    colours: &Colours,
) -> String {
    let layout = DiagramLayout::new(events, processes, until);
    let title = (wording.sentence)(&Text::key("picture.diagram").with("time", Arg::Time(until)));
    let names: Vec<String> = processes.iter().map(|id| (wording.name)(*id)).collect();
    let description = Text::key("picture.diagram-says")
        .with("count", number(layout.rows.len()))
        .with("processes", Arg::Plain(names.join(", ")));
    let description = (wording.sentence)(&description);
    let mut drawing =
        Drawing::new((layout.width(), layout.bottom() + BOTTOM_MARGIN), &title, &description, wording, colours);
    layout.draw_headings(&mut drawing, &title);
    layout.draw_columns(&mut drawing);
    for row in &layout.rows {
        match &row.event.kind {
            EventKind::Received(message) => layout.draw_received(&mut drawing, row, message),
            EventKind::Lost(message) => layout.draw_lost(&mut drawing, row, message),
            EventKind::Local => {}
        }
    }
    for row in &layout.rows {
        layout.draw_event(&mut drawing, row);
    }
    layout.draw_labels(&mut drawing);
    drawing.svg.finish()
}

fn number(count: usize) -> Arg {
    Arg::Number(i64::try_from(count).unwrap_or(i64::MAX))
}

/// An event with its position.
struct Row<'a> {
    event: &'a Event,
    /// The index of its column.
    column: usize,
    y: f64,
}

/// The layout of a diagram.
struct DiagramLayout<'a> {
    processes: &'a [ProcessId],
    /// Whether there is one more column, for the network.
    has_network: bool,
    rows: Vec<Row<'a>>,
    /// The number of earlier events that are omitted.
    hidden: usize,
    heights: BTreeMap<StepId, f64>,
}

impl<'a> DiagramLayout<'a> {
    fn new(events: &'a [Event], processes: &'a [ProcessId], until: Time) -> Self {
        let visible: Vec<(&Event, usize)> = events
            .iter()
            .filter(|event| event.time <= until)
            .filter_map(|event| Some((event, column_of(processes, event)?)))
            .collect();
        let hidden = visible.len().saturating_sub(EVENTS_MAX);
        let mut y = TOP;
        let mut before = None;
        let position = |(event, column): (&'a Event, usize)| {
            let elapsed = event.time.saturating_sub(before.unwrap_or(event.time));
            before = Some(event.time);
            y += (micros(elapsed) * MICROSECOND).clamp(ROW, ROW_MAX);
            Row { event, column, y }
        };
        let rows: Vec<Row<'a>> = visible.into_iter().skip(hidden).map(position).collect();
        let heights = rows.iter().map(|row| (row.event.step, row.y)).collect();
        let has_network = rows.iter().any(|row| row.column == processes.len());
        Self { processes, has_network, rows, hidden, heights }
    }

    fn columns(&self) -> usize {
        self.processes.len() + usize::from(self.has_network)
    }

    /// Returns the distance between columns.
    fn spacing(&self) -> f64 {
        if self.columns() > WIDE_MAX { COLUMN_NARROW } else { COLUMN }
    }

    fn x(&self, column: usize) -> f64 {
        GUTTER + count(column) * self.spacing()
    }

    fn width(&self) -> f64 {
        // The headings need a minimum width.
        self.x(self.columns()).max(640.0)
    }

    /// Returns the y coordinate at which the columns end.
    fn bottom(&self) -> f64 {
        self.rows.last().map_or(TOP, |row| row.y) + ROW
    }

    /// Draws the title, the legend and a note on omitted events.
    fn draw_headings(&self, drawing: &mut Drawing<'_>, title: &str) {
        let colours = drawing.colours;
        let max_width = self.width() - 36.0;
        let title = truncate(title, max_width, 16.0);
        let paint: &Attributes<'_> = &[("fill", &colours.ink), ("font-family", &SERIF), BOLD];
        drawing.svg.text(Point { x: 18.0, y: 26.0 }, 16.0, &title, paint);
        let scale = if self.rows.is_empty() { "picture.no-events" } else { "picture.scale" };
        let soft = &colours.ink_soft;
        let mut lines = vec![(drawing.translate_key("picture.legend"), soft), (drawing.translate_key(scale), soft)];
        if self.hidden > 0 {
            let text = Text::key("picture.truncated");
            let text = text.with("count", number(self.rows.len())).with("hidden", number(self.hidden));
            lines.push((drawing.translate(&text), &colours.tone(Tone::Warning).fill));
        }
        let mut y = 44.0;
        for (line, fill) in lines {
            let line = truncate(&line, max_width, LABEL);
            drawing.svg.text(Point { x: 18.0, y }, LABEL, &line, &[("fill", fill)]);
            y += LABEL_LINE + 2.0;
        }
    }

    /// Draws the column names, the column lines and the time labels.
    fn draw_columns(&self, drawing: &mut Drawing<'_>) {
        let colours = drawing.colours;
        for (time, y) in self.ticks() {
            let (start, end) = (Point { x: GUTTER - 20.0, y }, Point { x: self.width(), y });
            drawing.svg.line(start, end, &[("stroke", &colours.line), ("stroke-width", &"1")]);
            let time = drawing.translate(&Text::key("plain").with("text", Arg::Time(time)));
            let position = Point { x: GUTTER - 26.0, y: y + 4.0 };
            drawing.svg.text(position, LABEL, &time, &[("fill", &colours.ink_soft), ALIGN_END]);
        }
        for column in 0..self.columns() {
            let name = match self.processes.get(column) {
                Some(id) => (drawing.wording.name)(*id),
                None => drawing.translate_key("picture.network"),
            };
            let x = self.x(column);
            let position = Point { x, y: TOP - 10.0 };
            let name = truncate(&name, self.spacing() - 8.0, 15.0);
            let paint: &Attributes<'_> = &[("fill", &colours.ink), ("font-family", &SERIF), MIDDLE, BOLD];
            drawing.svg.text(position, 15.0, &name, paint);
            let (start, end) = (Point { x, y: TOP }, Point { x, y: self.bottom() });
            let stroke = if column < self.processes.len() { &colours.line_strong } else { &colours.line };
            drawing.svg.line(start, end, &[("stroke", stroke), ("stroke-width", &"1.5")]);
        }
    }

    /// Returns round times with their y coordinates, preceded by the time of the first event.
    fn ticks(&self) -> Vec<(Time, f64)> {
        let (Some(first), Some(last)) = (self.rows.first(), self.rows.last()) else { return Vec::new() };
        let mut ticks = vec![(first.event.time, first.y)];
        let span = last.event.time.saturating_sub(first.event.time);
        // Aim for one tick per three rows.
        let max_ticks = u64::try_from(self.rows.len()).unwrap_or(u64::MAX) / 3 + 2;
        let Some(step) = TICKS.into_iter().map(|step| step * MS).find(|step| span / step <= max_ticks) else {
            return ticks;
        };
        let mut next = (first.event.time / step + 1) * step;
        for pair in self.rows.windows(2) {
            let [above, below] = pair else { continue };
            let (from, to) = (above.event.time, below.event.time);
            while next <= to {
                let part = micros(next.saturating_sub(from)) / micros(to.saturating_sub(from)).max(1.0);
                let y = above.y + (below.y - above.y) * part;
                if ticks.last().is_none_or(|(_, last)| y - last >= TICK_GAP) {
                    ticks.push((next, y));
                }
                next += step;
            }
        }
        ticks
    }

    /// Returns the endpoints of a message's arrow, or `None` if its sender or its cause is unknown.
    fn ends(&self, row: &Row<'_>, message: &EventMessage) -> Option<(Point, Point)> {
        let from = self.processes.iter().position(|id| *id == message.from)?;
        // A message sent by an omitted event starts at the top.
        let sent = self.heights.get(&row.event.cause?).copied().unwrap_or(TOP);
        Some((Point { x: self.x(from), y: sent }, Point { x: self.x(row.column), y: row.y }))
    }

    fn draw_received(&self, drawing: &mut Drawing<'_>, row: &Row<'_>, message: &EventMessage) {
        let Some((sent, received)) = self.ends(row, message) else { return };
        let colours = drawing.colours;
        let title = format!("{} {}", drawing.translate(&message.name), message.id);
        drawing.svg.open_group("message", &title);
        let paint: &Attributes<'_> = &[NO_FILL, ("stroke", &colours.ink_faint), ("stroke-width", &"1")];
        // A message to self loops beside its column.
        let is_to_self = row.event.process == Some(message.from);
        let aside = Point { x: sent.x + 28.0, y: f64::midpoint(sent.y, received.y) };
        let before = if is_to_self { aside } else { sent };
        // The arrowhead ends at the edge of the dot.
        let part = 5.0 / length(received.x - before.x, received.y - before.y).max(5.0);
        let tip = received.toward(before, part.min(0.5));
        let path = if is_to_self {
            format!("M{}Q{} {}", PathPoint(sent), PathPoint(aside), PathPoint(tip))
        } else {
            format!("M{}L{}", PathPoint(sent), PathPoint(tip))
        };
        drawing.svg.path(&path, paint);
        drawing.svg.path(&arrow_head(before, tip), paint);
        drawing.svg.close();
    }

    /// Draws a lost message as a dashed line that ends in a cross.
    fn draw_lost(&self, drawing: &mut Drawing<'_>, row: &Row<'_>, message: &EventMessage) {
        let Some((sent, destination)) = self.ends(row, message) else { return };
        let colours = drawing.colours;
        let name = format!("{} {}", drawing.translate(&message.name), message.id);
        let title = drawing.translate(&Text::key("picture.lost").with("message", Arg::Plain(name)));
        let bad = &colours.tone(Tone::Bad).fill;
        // The cross is short of the receiver's column, but at the height of the loss.
        let lost = Point { x: sent.toward(destination, LOST_AT).x, y: destination.y };
        drawing.svg.open_group("lost", &title);
        drawing.svg.line(sent, lost, &[("stroke", bad), ("stroke-width", &"1"), ("stroke-dasharray", &"5 3")]);
        drawing.svg.path(&cross(lost, 4.5), &[NO_FILL, ("stroke", bad), ("stroke-width", &"2")]);
        drawing.svg.close();
    }

    /// Draws an event as a dot, larger if it is notable. A network edit also gets a line across all columns.
    fn draw_event(&self, drawing: &mut Drawing<'_>, row: &Row<'_>) {
        let Row { event, column, y } = *row;
        if matches!(event.kind, EventKind::Lost(_)) {
            return;
        }
        let colours = drawing.colours;
        let lines: Vec<String> = event.lines.iter().map(|line| drawing.translate(line)).collect();
        drawing.svg.open_group("event", &lines.join(". "));
        let centre = Point { x: self.x(column), y };
        if column == self.processes.len() {
            let stroke = &colours.tone(Tone::Bad).fill;
            let start = Point { x: GUTTER - 20.0, y };
            drawing.svg.line(start, centre, &[("stroke", stroke), ("stroke-dasharray", &"7 5")]);
        }
        if event.is_notable {
            drawing.svg.circle(centre, 5.0, &[("fill", &colours.ink), ("stroke", &colours.paper)]);
        } else {
            drawing.svg.circle(centre, 3.0, &[("fill", &colours.ink_soft)]);
        }
        drawing.svg.close();
    }

    /// Labels notable events to the right of their dots, skipping labels that would overlap the previous one.
    fn draw_labels(&self, drawing: &mut Drawing<'_>) {
        let colours = drawing.colours;
        let max_width = self.spacing() - 16.0;
        let mut lowest = vec![0.0_f64; self.columns()];
        for row in self.rows.iter().filter(|row| row.event.is_notable) {
            let lines = &row.event.lines;
            // The first line only reports the delivery or the timer; the others describe its effects.
            let effects: Vec<String> =
                lines.iter().skip(usize::from(lines.len() > 1)).map(|line| drawing.translate(line)).collect();
            let label = wrapped(&effects.join(" · "), max_width);
            let Some(last) = lowest.get_mut(row.column) else { continue };
            if effects.is_empty() || row.y - LABEL_LINE / 2.0 < *last {
                continue;
            }
            let total_height = count(label.len()) * LABEL_LINE;
            *last = row.y - LABEL_LINE / 2.0 + total_height;
            let box_width = label.iter().map(|line| width(line, LABEL)).fold(0.0, f64::max);
            let left = self.x(row.column) + 9.0;
            // A background keeps the label readable over arrows.
            let background = Rect::from_top_left(left - 2.0, row.y - LABEL_LINE / 2.0, box_width + 4.0, total_height);
            drawing.svg.rect(background, 2.0, &[("fill", &colours.paper), ("fill-opacity", &"0.85")]);
            for (number, line) in label.iter().enumerate() {
                let position = Point { x: left, y: row.y + 4.0 + count(number) * LABEL_LINE };
                drawing.svg.text(position, LABEL, line, &[("fill", &colours.ink)]);
            }
        }
    }
}

/// Returns an event's column: that of its process, or the extra one for a network edit. Returns `None` if the process
/// is not shown.
fn column_of(processes: &[ProcessId], event: &Event) -> Option<usize> {
    match event.process {
        Some(process) => processes.iter().position(|id| *id == process),
        None => Some(processes.len()),
    }
}

/// Converts microseconds to `f64`, saturating at a little over an hour.
fn micros(time: Time) -> f64 {
    f64::from(u32::try_from(time).unwrap_or(u32::MAX))
}

/// Wraps a text into at most two lines, truncating the second with an ellipsis.
fn wrapped(text: &str, max_width: f64) -> Vec<String> {
    let mut used = 0.0;
    let is_beyond = |(_, character): &(usize, char)| {
        used += advance(*character) * LABEL;
        used > max_width
    };
    let Some((end, _)) = text.char_indices().find(is_beyond) else { return vec![text.to_owned()] };
    // Break at a nearby space if there is one; Chinese text can break anywhere.
    let space = text[..end].rfind(' ').filter(|space| space * 2 > end);
    let (first, rest) = text.split_at(space.unwrap_or(end));
    vec![first.to_owned(), truncate(rest.trim_start(), max_width, LABEL)]
}
