//! Draws a [`Plot`] on a [`Surface`], with one pen for all marks that look alike.

use super::surface::{Label, Part, Pen, Surface};
use super::{Mark, Plot, TIME_LABEL_GAP};
use crate::views::spacetime::{CausalCone, EventPointKind, Relation};
use consistory_kernel::{StepId, Time};
use consistory_scene::figure::{Align, Font, Ink, Shape};
use consistory_scene::layout::Point;
use consistory_scene::{Rect, Tone, as_length, length};

/// The radii of ordinary and notable events, and of the ring around the selected one.
const EVENT_RADIUS: f64 = 2.8;
const NOTABLE_RADIUS: f64 = 4.5;
const SELECTED_RADIUS: f64 = 8.0;
/// The length of an arrowhead, and half the side of a cross.
const TIP: f64 = 7.0;
const CROSS: f64 = 4.0;
/// The maximum distance of the control point of a message to self from its column.
const LOOP_WIDTH: f64 = 28.0;
/// The distance between the lines of an event's caption, and from a text to what it names.
const CAPTION_LINE: f64 = 14.0;
const CAPTION_INSET: f64 = 9.0;

/// What is drawn besides the events.
pub struct Overlay<'o> {
    /// Formats a time.
    pub time: &'o dyn Fn(Time) -> String,
    /// The causal cone to highlight.
    pub cone: Option<&'o CausalCone>,
    /// The number of steps before the cursor, and its time.
    pub cursor: Option<(StepId, Time)>,
    /// The texts of the events, whose steps count from 1.
    texts: &'o [EventTexts],
}

/// What is written at an event.
pub(crate) struct EventTexts {
    /// The label of the message that it ends, or else nothing.
    pub(crate) label: String,
    /// The lines of its caption.
    pub(crate) caption: Vec<String>,
}

impl EventTexts {
    /// Returns the room that they need above and below the event.
    pub(crate) fn rooms(&self) -> [f64; 2] {
        [usize::from(!self.label.is_empty()), self.caption.len().saturating_sub(1)]
            .map(|lines| as_length(lines) * CAPTION_LINE)
    }
}

impl<'o> Overlay<'o> {
    /// Creates an overlay that only labels the time axis.
    pub fn new(time: &'o dyn Fn(Time) -> String) -> Self {
        Self { time, cone: None, cursor: None, texts: &[] }
    }

    /// Adds the labels of the messages and the captions of the events.
    #[must_use]
    pub(crate) fn with_texts(self, texts: &'o [EventTexts]) -> Self {
        Self { texts, ..self }
    }
}

/// Returns the pen of messages with a relation to the highlighted event. Past and future also differ in their dashes.
fn pen_of(relation: Option<Relation>) -> Pen {
    match relation {
        None => Pen::line(Ink::Tone(Tone::Neutral), 1.0).faded(0.75),
        Some(Relation::Concurrent) => Pen::line(Ink::Tone(Tone::Muted), 1.0).faded(0.35),
        Some(Relation::Before) => Pen::line(Ink::Tone(Tone::Client), 2.0),
        Some(Relation::After) => Pen::line(Ink::Tone(Tone::Warning), 2.0).dashed(),
        Some(Relation::Same) => Pen::line(Ink::Focus, 3.0),
    }
}

impl Plot {
    /// Draws the part of the diagram that is in the viewport.
    pub fn draw(&self, surface: &mut dyn Surface, overlay: &Overlay<'_>) {
        use Relation::{After, Before, Concurrent, Same};
        let relation_of = |mark: &Mark<'_>| overlay.cone.map(|cone| cone.relation(mark.event.step, mark.event.process));
        let marks: Vec<_> = self.visible().map(|mark| (relation_of(&mark), mark)).collect();
        let with = |relation| marks.iter().filter(move |(other, _)| *other == relation).map(|(_, mark)| mark);
        let layers: &[_] =
            if overlay.cone.is_some() { &[Some(Concurrent), Some(Before), Some(After), Some(Same)] } else { &[None] };
        let times = self.time_labels(overlay);
        self.draw_grid(surface, &times);
        for relation in layers.iter().copied() {
            let pen = pen_of(relation);
            let lost = if relation.is_none() { Pen::line(Ink::Tone(Tone::Bad), 1.3) } else { pen };
            self.draw_messages(surface, pen, &mut with(relation).filter(|mark| !mark.is_lost()));
            self.draw_messages(surface, lost, &mut with(relation).filter(|mark| mark.is_lost()));
        }
        for relation in layers.iter().copied() {
            let Pen { ink, opacity, .. } = pen_of(relation);
            draw_events(surface, Pen::fill(ink).faded((opacity + 0.25).min(1.0)), &mut with(relation));
        }
        for mark in with(Some(Same)) {
            surface.set_pen(Pen::line(Ink::Focus, 2.0));
            surface.circle(mark.at, SELECTED_RADIUS);
        }
        for (_, mark) in &marks {
            if let Some(texts) = (mark.event.step.0 as usize).checked_sub(1).and_then(|index| overlay.texts.get(index))
            {
                draw_texts(surface, mark, texts, self.size.0);
            }
        }
        if let Some(y) = overlay.cursor.map(|(steps, now)| self.cursor(steps, now)) {
            surface.set_pen(Pen::line(Ink::Focus, 1.5));
            surface.polyline(&[Point { x: self.gutter, y }, Point { x: self.size.0, y }]);
        }
        self.draw_header(surface);
        for label in &times {
            surface.text(label);
        }
    }

    /// Returns the labels of the time axis that are entirely in view.
    fn time_labels(&self, overlay: &Overlay<'_>) -> Vec<Label> {
        let label = |(y, time): (f64, Time)| {
            let at = Point { x: self.gutter - TIME_LABEL_GAP, y };
            Label::new((overlay.time)(time), at, Align::End, Font::REGULAR, Ink::Soft)
        };
        let area = Rect::from_top_left(0.0, self.header.height, self.gutter, self.size.1 - self.header.height);
        self.ticks().into_iter().map(label).filter(|label| area.encloses(label.bounds())).collect()
    }

    /// Draws a line for each time label and each process.
    fn draw_grid(&self, surface: &mut dyn Surface, times: &[Label]) {
        surface.set_pen(Pen::line(Ink::LineStrong, 1.0).faded(0.35));
        for Point { y, .. } in times.iter().map(|label| label.at) {
            surface.polyline(&[Point { x: self.gutter, y }, Point { x: self.size.0, y }]);
        }
        surface.set_pen(Pen::line(Ink::LineStrong, 1.0));
        for column in 0..self.columns.len() {
            surface.polyline(&self.grid().line(column));
        }
    }

    /// Draws each message as an arrow, or as a line that ends in a cross if it was lost.
    fn draw_messages(&self, surface: &mut dyn Surface, pen: Pen, marks: &mut dyn Iterator<Item = &Mark<'_>>) {
        surface.set_pen(pen);
        let mut last = None;
        for mark in marks {
            let (Some(sent), at) = (mark.sent, mark.at) else { continue };
            // Thousands of messages may coincide, and one is enough.
            let here = Some((sent.x, at.x, (at.y * 2.0).round()));
            if core::mem::replace(&mut last, here) == here {
                continue;
            }
            surface.start_part(Part::Message(mark.event.step));
            let mut before = sent;
            if mark.event.from == mark.event.process {
                before = Point { x: sent.x + LOOP_WIDTH.min(self.spacing()), y: f64::midpoint(sent.y, at.y) };
                let on_curve = |part: f64| sent.toward(before, part).toward(before.toward(at, part), part);
                surface.polyline(&[0.0, 0.15, 0.3, 0.4, 0.5, 0.6, 0.7, 0.85, 1.0].map(on_curve));
            } else {
                surface.polyline(&[sent, at]);
            }
            if mark.is_lost() {
                let [a, b, c, d] = corners(Rect { centre: at, ..Rect::default() }.expanded(CROSS));
                surface.polyline(&[a, c]);
                surface.polyline(&[b, d]);
            } else {
                surface.polyline(&arrowhead(before, at, mark.radius()));
            }
        }
    }

    /// Draws the names of the columns over the events that have scrolled below them.
    fn draw_header(&self, surface: &mut dyn Surface) {
        let bottom = self.header.height;
        surface.set_pen(Pen::fill(Ink::Paper));
        surface.polyline(&corners(Rect::from_top_left(0.0, 0.0, self.size.0, bottom)));
        surface.set_pen(Pen::line(Ink::LineStrong, 1.0));
        for (x, name) in &self.header.names {
            surface.polyline(&[Point { x: *x, y: name.bounds().bottom() + 2.0 }, Point { x: *x, y: bottom }]);
        }
        for (_, name) in &self.header.names {
            surface.text(name);
        }
    }
}

impl Mark<'_> {
    fn radius(&self) -> f64 {
        if self.event.is_notable { NOTABLE_RADIUS } else { EVENT_RADIUS }
    }
}

/// Draws each event as a dot, or as a square if it is a fault.
fn draw_events(surface: &mut dyn Surface, pen: Pen, marks: &mut dyn Iterator<Item = &Mark<'_>>) {
    surface.set_pen(pen);
    let mut last = None;
    for mark in marks.filter(|mark| !mark.is_lost()) {
        let here = Some((mark.at.x, mark.at.y.round()));
        if core::mem::replace(&mut last, here) == here {
            continue;
        }
        surface.start_part(Part::Event(mark.event.step));
        if mark.event.kind == EventPointKind::Fault {
            surface.polyline(&corners(Rect { centre: mark.at, ..Rect::default() }.expanded(mark.radius())));
        } else {
            surface.circle(mark.at, mark.radius());
        }
    }
}

/// Returns the corners of a rectangle, clockwise from the top left.
fn corners(rect: Rect) -> [Point; 4] {
    let left = rect.left();
    let right = rect.right();
    let top = rect.top();
    let bottom = rect.bottom();
    [(left, top), (right, top), (right, bottom), (left, bottom)].map(|(x, y)| Point { x, y })
}

/// Returns the head of an arrow that comes from `before` and touches a dot of `radius` at `end`.
fn arrowhead(before: Point, end: Point, radius: f64) -> [Point; 3] {
    let distance = length(end.x - before.x, end.y - before.y).max(1.0);
    Shape::arrowhead_corners(before, end.toward(before, radius / distance), TIP)
}

/// Writes a message's label above the end of its arrow, and an event's caption from `caption_x` on.
fn draw_texts(surface: &mut dyn Surface, mark: &Mark<'_>, texts: &EventTexts, caption_x: f64) {
    let is_from_left = mark.sent.is_some_and(|sent| sent.x < mark.at.x);
    let (x, align) = if is_from_left { (-CAPTION_INSET, Align::End) } else { (CAPTION_INSET, Align::Start) };
    let ink = if mark.is_lost() { Ink::Tone(Tone::Bad) } else { Ink::Text };
    let label = Label::new(texts.label.clone(), mark.at.moved(x, -CAPTION_LINE), align, Font::BOLD, ink);
    let line = |(index, line): (usize, &String)| {
        let at = Point { x: caption_x + CAPTION_INSET, y: mark.at.y + as_length(index) * CAPTION_LINE };
        Label::new(line.clone(), at, Align::Start, Font::REGULAR, Ink::Text)
    };
    for label in texts.caption.iter().enumerate().map(line).chain([label]).filter(|label| !label.text.is_empty()) {
        // A background keeps the text readable over arrows.
        surface.set_pen(Pen::fill(Ink::Paper).faded(0.85));
        surface.polyline(&corners(label.bounds().expanded(1.0)));
        surface.text(&label);
    }
}
