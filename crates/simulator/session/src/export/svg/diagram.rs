//! Writes a run's space-time diagram, which [`Plot`] lays out, as an SVG document with headings and tooltips.

use super::colours::Colours;
use super::writer::{Attributes, BOLD, Drawing, PathPoint, Tenths, count, truncate};
use crate::causes::Past;
use crate::export::wording::Wording;
use crate::views::events::{Event, EventKind};
use crate::views::plot::{Axis, EventTexts, Filter, Label, Overlay, Part, Pen, Plot, Surface};
use crate::views::spacetime::{EventPoint, EventPointKind};
use crate::{LiveRun, live};
use consistory_kernel::{Edit, ProcessId, StepId, Time};
use consistory_scene::figure::{Font, Ink};
use consistory_scene::layout::Point;
use consistory_scene::{Arg, Text, Tone, text};
use std::collections::BTreeMap;
use std::fmt::Display;

/// The maximum number of events in a diagram.
const EVENTS_MAX: usize = 2_000;
/// The distance between columns.
const COLUMN: f64 = 150.0;
/// The width of the captions, which are to the right of the columns.
const CAPTION_WIDTH: f64 = 440.0;
/// The distance between columns when there are more than [`WIDE_MAX`].
const COLUMN_NARROW: f64 = 110.0;
/// The maximum number of columns at full spacing.
const WIDE_MAX: usize = 12;
/// The room for the time labels, and the least width that the headings need.
const GUTTER: f64 = 96.0;
const WIDTH_MIN: f64 = 320.0;
/// The margin at the left of the headings and the diagram.
const MARGIN: f64 = 18.0;
/// The height of the headings.
const TOP: f64 = 84.0;

/// Renders the events up to `until` as a space-time diagram, with a column for each of `processes`.
///
/// Each event has its own row, so arrows always point downward. Row spacing is proportional to time, with a minimum
/// that keeps events from overlapping and a maximum that shortens long pauses; the picture says so. Only the last 2,000
/// events are drawn.
///
/// Network edits, if there are any, get an extra column. [`labelled_events`] supplies the events of a run.
pub fn diagram(
    events: &[Event],
    processes: &[ProcessId],
    until: Time,
    wording: &Wording<'_>,
    colours: &Colours,
) -> String {
    let is_shown = |event: &&Event| event.time <= until && event.process.is_none_or(|id| processes.contains(&id));
    let shown: Vec<&Event> = events.iter().filter(is_shown).collect();
    let (hidden, shown) = shown.split_at(shown.len().saturating_sub(EVENTS_MAX));
    let time = |time| (wording.sentence)(&text!("plain", text = Arg::Time(time)));
    let (plot, texts) = lay_out(shown, processes, wording, &time);

    let title = (wording.sentence)(&text!("picture.diagram", time = Arg::Time(until)));
    let names: Vec<String> = processes.iter().map(|id| (wording.name)(*id)).collect();
    let description = text!("picture.diagram-says", count = shown.len(), processes = names.join(", "));
    let (width, height) = plot.size();
    let size = (MARGIN + width + CAPTION_WIDTH + MARGIN, TOP + height);
    let mut drawing = Drawing::new(size, &title, &(wording.sentence)(&description), wording, colours);
    draw_headings(&mut drawing, &title, (shown.len(), hidden.len()), width + CAPTION_WIDTH);

    drawing.svg.open("g", &[("transform", &format_args!("translate({MARGIN} {TOP})"))]);
    let mut sheet = Sheet { drawing, events: shown, pen: None, is_in_part: false };
    plot.draw(&mut sheet, &Overlay::new(&time).with_texts(&texts));
    sheet.drawing.svg.finish()
}

/// Returns the events of a run, in which the latest messages up to `until` have their labels as names. An edit of a
/// message is left out, because the message's arrow shows it.
pub fn labelled_events(run: &LiveRun, until: Time) -> Vec<Event> {
    let timeline = run.timeline();
    let mut events = run.events();
    events.retain(|event| {
        !matches!(timeline.edit_on(timeline.current(), event.step), Some(Edit::Message(..) | Edit::NextMessage { .. }))
    });
    let last = events.iter().rfind(|event| event.time <= until && event.step != StepId::NONE);
    let Some(past) = last.and_then(|last| Past::until(run, StepId(last.step.0 + 1))) else { return events };
    for event in &mut events {
        if let EventKind::Received(message) | EventKind::Lost(message) = &mut event.kind
            && let Some(flight) = past.flight_ended_in(event.step)
        {
            message.name = live::message_label(timeline, past.world(), flight);
        }
    }
    events
}

fn lay_out(
    events: &[&Event],
    processes: &[ProcessId],
    wording: &Wording<'_>,
    time: &dyn Fn(Time) -> String,
) -> (Plot, Vec<EventTexts>) {
    let network = events.iter().any(|event| event.process.is_none()).then_some(Plot::NETWORK);
    let columns: Vec<ProcessId> = processes.iter().copied().chain(network).collect();
    let spacing = if columns.len() > WIDE_MAX { COLUMN_NARROW } else { COLUMN };
    let name =
        |id| if id == Plot::NETWORK { (wording.sentence)(&Text::key("picture.network")) } else { (wording.name)(id) };
    let texts: Vec<_> = events.iter().map(|event| texts(event, spacing, wording)).collect();
    let mut plot = Plot::default();
    plot.text_rooms = texts.iter().map(EventTexts::rooms).collect();
    plot.set(Filter::ALL, Axis::Spaced, &columns);
    plot.replace_from(0, &points(events), &columns);
    plot.arrange(((GUTTER + count(columns.len()) * spacing).max(WIDTH_MIN), 0.0), &name, time);
    plot.fit_height();
    (plot, texts)
}

/// Converts events to points. Narration has no step, so the points are numbered anew from 1, and an omitted cause is 0.
fn points(events: &[&Event]) -> Vec<EventPoint> {
    let numbered = || events.iter().zip((1..).map(StepId));
    let steps: BTreeMap<StepId, StepId> = numbered().map(|(event, step)| (event.step, step)).collect();
    let point = |(event, step): (&&Event, StepId)| {
        let process = event.process.unwrap_or(Plot::NETWORK);
        let (kind, from) = match &event.kind {
            EventKind::Local => (EventPointKind::Local, process),
            EventKind::Received(message) => (EventPointKind::Received, message.from),
            EventKind::Lost(message) => (EventPointKind::Lost, message.from),
        };
        let cause = event.cause.map_or(StepId::NONE, |cause| steps.get(&cause).copied().unwrap_or(StepId(0)));
        EventPoint { step, time: event.time, process, kind, cause, from, is_notable: event.is_notable }
    };
    numbered().map(point).collect()
}

/// Returns the event of a step as [`points`] numbers them.
fn event_at<'e>(events: &[&'e Event], step: StepId) -> Option<&'e Event> {
    events.get(usize::try_from(step.0).ok()?.checked_sub(1)?).copied()
}

/// Returns the label of an event's message, within a width, and the effects of a notable event.
fn texts(event: &Event, width: f64, wording: &Wording<'_>) -> EventTexts {
    let label = match &event.kind {
        EventKind::Received(message) | EventKind::Lost(message) => (wording.sentence)(&message.name),
        EventKind::Local => String::new(),
    };
    // The first of several lines only reports the delivery or the timer.
    let effects = event.lines.iter().skip(usize::from(event.lines.len() > 1)).filter(|_| event.is_notable);
    let caption = effects.flat_map(|line| Font::REGULAR.wrap(&(wording.sentence)(line), CAPTION_WIDTH)).collect();
    EventTexts { label: Font::BOLD.truncate(&label, width), caption }
}

/// Draws the title, the legend and a note on omitted events.
fn draw_headings(drawing: &mut Drawing<'_>, title: &str, (shown, hidden): (usize, usize), max_width: f64) {
    let (colours, size) = (drawing.colours, Font::REGULAR.size);
    let paint: &Attributes<'_> = &[("fill", &colours.ink), BOLD];
    drawing.svg.text(Point { x: MARGIN, y: 26.0 }, 16.0, &truncate(title, max_width, 16.0), paint);
    let scale = if shown == 0 { "picture.no-events" } else { "picture.scale" };
    let truncated = text!("picture.truncated", count = shown, hidden);
    let lines = [Text::key("picture.legend"), Text::key(scale)].map(|line| (line, colours.ink(Ink::Soft)));
    let warning = (hidden > 0).then_some((truncated, colours.fill(Tone::Warning)));
    for (index, (line, fill)) in lines.into_iter().chain(warning).enumerate() {
        let line = truncate(&drawing.translate(&line), max_width, size);
        drawing.svg.text(Point { x: MARGIN, y: 45.0 + 16.0 * count(index) }, size, &line, &[("fill", &fill)]);
    }
}

/// An SVG document as a [`Surface`], with a group and a tooltip for each event and message.
struct Sheet<'a> {
    drawing: Drawing<'a>,
    events: &'a [&'a Event],
    pen: Option<Pen>,
    is_in_part: bool,
}

impl Sheet<'_> {
    fn end_part(&mut self) {
        if core::mem::take(&mut self.is_in_part) {
            self.drawing.svg.close();
        }
    }

    /// Returns the class and the tooltip of a part.
    fn describe(&self, part: Part) -> Option<(&'static str, String)> {
        let (Part::Event(step) | Part::Message(step)) = part;
        let (event, sentence) = (event_at(self.events, step)?, self.drawing.wording.sentence);
        Some(match (part, &event.kind) {
            (Part::Message(_), EventKind::Received(message)) => {
                ("message", format!("{} {}", sentence(&message.name), message.id))
            }
            (Part::Message(_), EventKind::Lost(message)) => {
                let name = format!("{} {}", sentence(&message.name), message.id);
                ("lost", sentence(&text!("picture.lost", message = name)))
            }
            _ => ("event", event.lines.iter().map(sentence).collect::<Vec<_>>().join(". ")),
        })
    }

    /// Calls `write` with the attributes of the current pen.
    fn with_paint(&mut self, write: impl FnOnce(&mut Drawing<'_>, &Attributes<'_>)) {
        let Some(pen) = self.pen else { return };
        let (colour, width) = (self.drawing.colours.ink(pen.ink), pen.width.map(Tenths));
        let dashes = pen.is_dashed.then(|| format!("{} {}", Pen::DASHES[0], Pen::DASHES[1]));
        let mut paint: Vec<(&'static str, &dyn Display)> = match &width {
            Some(width) => vec![("fill", &"none"), ("stroke", &colour), ("stroke-width", width)],
            None => vec![("fill", &colour)],
        };
        if pen.opacity < 1.0 {
            paint.push(("opacity", &pen.opacity));
        }
        if let Some(dashes) = &dashes {
            paint.push(("stroke-dasharray", dashes));
        }
        write(&mut self.drawing, &paint);
    }
}

impl Surface for Sheet<'_> {
    fn set_pen(&mut self, pen: Pen) {
        self.end_part();
        self.pen = Some(pen);
    }

    fn start_part(&mut self, part: Part) {
        self.end_part();
        if let Some((class, title)) = self.describe(part) {
            self.drawing.svg.open_group(class, &title);
            self.is_in_part = true;
        }
    }

    fn polyline(&mut self, points: &[Point]) {
        let points: Vec<String> = points.iter().map(|point| PathPoint(*point).to_string()).collect();
        self.with_paint(|drawing, paint| drawing.svg.path(&format!("M{}", points.join("L")), paint));
    }

    fn circle(&mut self, centre: Point, radius: f64) {
        self.with_paint(|drawing, paint| drawing.svg.circle(centre, radius, paint));
    }

    fn text(&mut self, label: &Label) {
        self.end_part();
        let (fill, anchor) = (self.drawing.colours.ink(label.ink), label.align.anchor());
        let rotation = format!("rotate(-90 {})", PathPoint(label.at));
        let mut paint: Vec<(&'static str, &dyn Display)> = vec![("fill", &fill), ("text-anchor", &anchor)];
        if label.font.is_bold {
            paint.push(BOLD);
        }
        if label.is_rotated {
            paint.push(("transform", &rotation));
        }
        self.drawing.svg.text(label.font.baseline(label.at), label.font.size, &label.text, &paint);
    }
}
