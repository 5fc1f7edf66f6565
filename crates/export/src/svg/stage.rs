//! Draws the main view at an instant: the diagram with its cards and clients, partitions, cut links and messages.

use super::card::{draw_card, draw_client, summary};
use super::colours::Colours;
use super::drawing::Drawing;
use super::figure::draw_layer;
use super::writer::{Attributes, BOLD, MIDDLE, NO_FILL, PathPoint, Svg, cross, truncate, width};
use crate::wording::Wording;
use consistory_kernel::{ProcessId, Time};
use consistory_runs::Session;
use consistory_scenario::rules::Rule;
use consistory_scene::diagram::Diagram;
use consistory_scene::figure::{self, Figure, Font, Glyph, Layout, MessageContext, MessageLayer, Partition, Viewport};
use consistory_scene::layout::Point;
use consistory_scene::{Arg, Delivery, Fate, Flight, Message, Rect, Scene, Shape, Text, Tone};
use std::fmt::Write;
use std::rc::Rc;

/// The left and right margin of the header and the legend.
const MARGIN: f64 = 18.0;
/// The height of the legend.
pub(super) const LEGEND_HEIGHT: f64 = 34.0;

/// The labels of a partition's groups. Messages never use Greek letters.
const GROUPS: [&str; 12] = ["α", "β", "γ", "δ", "ε", "ζ", "η", "θ", "κ", "λ", "μ", "π"];

/// Renders a scene's cards and messages without its diagram, 960 by 720 units, at a time between the scene's step and the
/// next one. [`Snapshot`] includes the diagram.
pub fn stage(scene: &Scene, now: Time, wording: &Wording<'_>, colours: &Colours) -> String {
    // A scene has only the number of disabled rules.
    let count = Arg::Number(i64::try_from(scene.rules_off).unwrap_or(i64::MAX));
    let rules_off = (scene.rules_off > 0).then(|| Text::key("stage.rules-off").with("count", count));
    let messages = scene.flights.iter().cloned().map(Message::new).collect();
    let scene = Rc::new(scene.clone());
    let snapshot =
        Snapshot { scene, diagram: None, messages, selected: None, step: None, rules_off, now, is_moving: false };
    snapshot.svg(Snapshot::VIEWPORT, wording, colours)
}

/// What the main view shows of a run at its cursor.
#[derive(Clone, Debug)]
pub struct Snapshot {
    scene: Rc<Scene>,
    diagram: Option<Rc<Diagram>>,
    messages: Vec<Message>,
    selected: Option<ProcessId>,
    /// The current step of the walkthrough, whose subjects are highlighted.
    step: Option<Text>,
    /// The warning about disabled rules.
    rules_off: Option<Text>,
    now: Time,
    /// Whether it is a frame of an animation, in which glyphs do not move aside.
    is_moving: bool,
}

impl Snapshot {
    /// The viewport that gives a picture of 960 by 720 units.
    pub const VIEWPORT: Viewport = Viewport::new(960.0, 720.0 - LEGEND_HEIGHT);

    /// Takes a snapshot, with the details of the `selected` node.
    pub fn of(session: &dyn Session, selected: Option<ProcessId>) -> Self {
        let (now, step) = (session.now(), session.current_step());
        let disabled = session.disabled_rules();
        Self {
            scene: session.scene(),
            diagram: session.diagram(selected),
            messages: session.messages(true),
            selected,
            step,
            rules_off: (!disabled.is_empty()).then(|| Rule::list_disabled(&disabled)),
            now,
            is_moving: false,
        }
    }

    /// Leaves out the protocol's diagram, so that only the cards and the messages are drawn.
    #[must_use]
    pub fn without_diagram(self) -> Self {
        Self { diagram: None, ..self }
    }

    /// Highlights the subjects of another step.
    pub(super) fn with_step(self, step: Option<Text>) -> Self {
        Self { step, ..self }
    }

    /// Shows the messages as the page does during playback.
    pub(super) fn moving(mut self) -> Self {
        self.messages.retain(|message| message.delivery == Delivery::Pending);
        Self { is_moving: true, ..self }
    }

    /// Returns the accessible description of the snapshot's picture.
    pub(super) fn description(&self, figure: &Figure, wording: &Wording<'_>) -> String {
        let mut lines: Vec<String> = self.scene.cards.iter().map(|card| summary(card, wording)).collect();
        lines.extend(figure.drawing.description.iter().cloned());
        let flights = Arg::Number(i64::try_from(self.scene.flights.len()).unwrap_or(i64::MAX));
        lines.push((wording.sentence)(&Text::key("picture.flights").with("count", flights)));
        lines.extend(self.rules_off.as_ref().map(wording.sentence));
        lines.join("; ")
    }

    /// Lays out the snapshot exactly as the page does in a view of this size.
    pub fn figure(&self, viewport: Viewport, wording: &Wording<'_>) -> Figure {
        let caption = self.step.as_ref().map(wording.sentence).unwrap_or_default();
        Figure::new(&self.scene, self.diagram.as_deref(), viewport, &caption, wording.sentence)
    }

    /// Lays out the messages over the snapshot's figure, as the page does while it is paused.
    pub fn messages(&self, figure: &Figure, wording: &Wording<'_>) -> MessageLayer {
        self.messages_across(&Partition::new(&figure.layout, &self.scene.groups), figure, wording)
    }

    fn messages_across(&self, partition: &Partition, figure: &Figure, wording: &Wording<'_>) -> MessageLayer {
        let caption = self.step.as_ref().map(wording.sentence).unwrap_or_default();
        let mut cx = MessageContext::new(&figure.layout, &figure.drawing, wording.sentence);
        (cx.caption, cx.paused_at) = (&caption, (!self.is_moving).then_some(self.now));
        cx.partition = &partition.lines;
        MessageLayer::new(&self.messages, &cx)
    }

    /// Renders the snapshot, with a legend below the viewport.
    ///
    /// Each message is drawn where the page shows it, with its letter and shape: filled for a request, hollow for a
    /// reply, red and crossed when about to be lost, and in a dashed ring when held.
    pub fn svg(&self, viewport: Viewport, wording: &Wording<'_>, colours: &Colours) -> String {
        let (now, figure) = (self.now, self.figure(viewport, wording));
        let layout = &figure.layout;
        let title = (wording.sentence)(&Text::key("picture.stage").with("time", Arg::Time(now)));
        let size = (layout.width, layout.height + LEGEND_HEIGHT);
        self.finish(Drawing::new(size, &title, &self.description(&figure, wording), wording, colours), &figure)
    }

    /// Renders the snapshot as a decorative `<svg>` element for use inside HTML, without background, legend or tooltips.
    pub fn thumbnail(&self, viewport: Viewport, wording: &Wording<'_>, colours: &Colours) -> String {
        let figure = self.clone().with_step(None).figure(viewport, wording);
        let mut drawing = Drawing { svg: Svg::decorative(figure.layout.width, figure.layout.height), wording, colours };
        self.draw(&mut drawing, &figure);
        drawing.svg.finish()
    }

    /// Adds the figure and its legend to a document, and returns the document.
    pub(super) fn finish(&self, mut drawing: Drawing<'_>, figure: &Figure) -> String {
        self.draw(&mut drawing, figure);
        draw_legend(&mut drawing, &self.scene, &figure.layout, self.now);
        drawing.svg.finish()
    }

    /// Draws the snapshot into a part of another picture, without its diagram if that needs more than the viewport.
    pub(super) fn draw_within(&self, drawing: &mut Drawing<'_>, viewport: Viewport) {
        let figure = self.figure(viewport.scrolling(false), drawing.wording);
        self.draw(drawing, &figure);
    }

    fn draw(&self, drawing: &mut Drawing<'_>, figure: &Figure) {
        let (scene, now, layout) = (&*self.scene, self.now, &figure.layout);
        let max_width = draw_rules_off(drawing, self.rules_off.as_ref(), layout);
        let partition = Partition::new(layout, &scene.groups);
        drawing.svg.open("g", &[("fill-rule", &"evenodd")]);
        draw_layer(drawing, "sides", &figure::Drawing::of_sides(&partition, layout));
        drawing.svg.close();
        draw_layer(drawing, "topology", &figure::Drawing::of_topology(scene, layout, self.selected));
        draw_layer(drawing, "diagram", &figure.drawing);
        let lines = partition.lines_between(&figure.drawing.covered, layout);
        draw_layer(drawing, "wall", &figure::Drawing::of_partition(&lines, layout));
        list_groups(drawing, scene, max_width);
        draw_layer(drawing, "cut", &figure::Drawing::of_link_faults(scene, layout));
        for (card, (id, rect)) in scene.cards.iter().zip(&layout.cards) {
            draw_card(drawing, card, now, *rect, layout.variant);
            draw_groups_of(drawing, scene, *id, *rect);
        }
        for (client, (id, rect)) in scene.clients.iter().zip(&layout.clients) {
            draw_client(drawing, client, now, *rect);
            draw_groups_of(drawing, scene, *id, *rect);
        }
        self.draw_messages(drawing, figure, &partition);
    }

    fn draw_messages(&self, drawing: &mut Drawing<'_>, figure: &Figure, partition: &Partition) {
        let (layer, layout) = (self.messages_across(partition, figure, drawing.wording), &figure.layout);
        draw_layer(drawing, "arrows", &layer.drawing);
        for flight in &self.scene.flights {
            if let Some(glyph) = layer.glyph(flight, flight.progress(self.now), layout) {
                draw_flight(drawing, flight, glyph, self.now);
            }
        }
    }
}

/// Draws the warning about disabled rules at the top right. Returns the remaining width of the header.
fn draw_rules_off(drawing: &mut Drawing<'_>, warning: Option<&Text>, layout: &Layout) -> f64 {
    const FONT_SIZE: f64 = 13.0;
    let max_width = layout.width - 2.0 * MARGIN;
    let Some(warning) = warning else { return max_width };
    // The rest is for the groups of a partition.
    let caption = truncate(&drawing.translate(warning), max_width * 2.0 / 3.0, FONT_SIZE);
    let box_width = width(&caption, FONT_SIZE) + 16.0;
    let colours = drawing.colours;
    let bad = &colours.tone(Tone::Bad).fill;
    let pill = Rect::from_top_left(layout.width - MARGIN - box_width, 9.0, box_width, 21.0);
    drawing.svg.open("g", &[("class", &"rules-off")]);
    drawing.svg.rect(pill, 10.5, &[("fill", &colours.card), ("stroke", bad)]);
    drawing.svg.text(Point { x: pill.centre.x, y: 24.0 }, FONT_SIZE, &caption, &[("fill", bad), MIDDLE]);
    drawing.svg.close();
    max_width - box_width - 12.0
}

/// Lists the partition's groups in the header, within `max_width`.
fn list_groups(drawing: &mut Drawing<'_>, scene: &Scene, max_width: f64) {
    if scene.groups.is_empty() {
        return;
    }
    let bad = &drawing.colours.tone(Tone::Bad).fill;
    let groups: Vec<String> =
        scene.groups.iter().enumerate().map(|(position, group)| group_text(drawing.wording, position, group)).collect();
    let caption = Text::key("picture.partition").with("groups", Arg::Plain(groups.join(" | ")));
    let caption = truncate(&drawing.translate(&caption), max_width, 13.0);
    drawing.svg.text(Point { x: MARGIN, y: 24.0 }, 13.0, &caption, &[("fill", bad)]);
}

fn group_text(wording: &Wording<'_>, position: usize, group: &[ProcessId]) -> String {
    let names: Vec<String> = group.iter().map(|id| (wording.name)(*id)).collect();
    format!("{} {{{}}}", group_label(position), names.join(" "))
}

fn group_label(group: usize) -> String {
    GROUPS.get(group).map_or_else(|| (group + 1).to_string(), |sign| (*sign).to_owned())
}

/// Draws the labels of a process's partition groups at the corner of its box.
fn draw_groups_of(drawing: &mut Drawing<'_>, scene: &Scene, id: ProcessId, rect: Rect) {
    if scene.groups.is_empty() {
        return;
    }
    let of_process = scene.groups.iter().enumerate().filter(|(_, group)| group.contains(&id));
    let labels: String = of_process.map(|(position, _)| group_label(position)).collect();
    let labels = if labels.is_empty() { "–" } else { labels.as_str() };
    let colours = drawing.colours;
    let bad = &colours.tone(Tone::Bad).fill;
    let corner = rect.corner();
    let box_width = width(labels, 12.0) + 10.0;
    let pill = Rect::from_top_left(corner.x - 8.0, corner.y - 9.0, box_width, 17.0);
    drawing.svg.rect(pill, 8.5, &[("fill", &colours.card), ("stroke", bad)]);
    let middle = Point { x: pill.centre.x, y: pill.centre.y + 4.3 };
    drawing.svg.text(middle, 12.0, labels, &[("fill", bad), MIDDLE]);
}

/// Draws a message in flight, marked if it is held or about to be lost.
fn draw_flight(drawing: &mut Drawing<'_>, flight: &Flight, glyph: Glyph, now: Time) {
    let (position, radius) = (glyph.centre, glyph.radius);
    let colours = drawing.colours;
    let is_about_to_be_lost = is_about_to_be_lost(flight, now);
    let is_held = matches!(flight.fate, Fate::Held { .. });
    let class = match (is_held, is_about_to_be_lost) {
        (true, _) => "flight held",
        (false, true) => "flight dying",
        (false, false) => "flight",
    };
    let title = Text::key("picture.message")
        .with("name", Arg::Text(Box::new(flight.name.clone())))
        .with("from", Arg::Process(flight.from))
        .with("to", Arg::Process(flight.to));
    let title = drawing.translate(&title);
    drawing.svg.open_group(class, &title);
    let tone = if is_about_to_be_lost { Tone::Bad } else { flight.tone };
    let stroke = &colours.tone(tone).fill;
    if is_about_to_be_lost {
        // The glyph hides the middle of the cross, and its ends stick out.
        drawing.svg.path(&cross(position, radius * 1.25), &[NO_FILL, ("stroke", stroke), ("stroke-width", &"2")]);
    }
    draw_glyph(drawing, flight, tone, position, radius, glyph.symbol);
    if is_held {
        let dashed: &Attributes<'_> =
            &[NO_FILL, ("stroke", stroke), ("stroke-width", &"1.5"), ("stroke-dasharray", &"3 3")];
        drawing.svg.circle(position, radius + 3.5, dashed);
    }
    drawing.svg.close();
}

/// Returns whether a message will be lost and is in the last part of its flight, where the page turns it red.
fn is_about_to_be_lost(flight: &Flight, now: Time) -> bool {
    match flight.fate {
        Fate::Doomed { at } => {
            let (life, left) = (at.saturating_sub(flight.sent_at).max(1), at.saturating_sub(now));
            left.saturating_mul(10) < life.saturating_mul(3)
        }
        Fate::Travelling | Fate::Held { .. } => false,
    }
}

/// Draws a message's glyph: a shape that contains `symbol`.
fn draw_glyph(
    drawing: &mut Drawing<'_>,
    flight: &Flight,
    tone: Tone,
    position: Point,
    radius: f64,
    symbol: Option<char>,
) {
    let colours = drawing.colours;
    let shade = colours.tone(tone);
    let (background, foreground) =
        if flight.filled { (&shade.fill, &shade.on_fill) } else { (&colours.paper, &shade.fill) };
    let outline: &Attributes<'_> = &[("fill", background), ("stroke", &shade.fill), ("stroke-width", &"2")];
    let corners = flight.shape.corners();
    if corners.is_empty() {
        drawing.svg.circle(position, radius - 1.0, outline);
    } else {
        let mut path = String::new();
        for (right, down) in corners {
            let verb = if path.is_empty() { 'M' } else { 'L' };
            let corner = Point { x: position.x + right * radius, y: position.y + down * radius };
            // Writing to a string cannot fail.
            let _ = write!(path, "{verb}{}", PathPoint(corner));
        }
        path.push('Z');
        drawing.svg.path(&path, outline);
    }
    let Some(symbol) = symbol else { return };
    // A triangle has room for a letter below its middle only.
    let lower = if flight.shape == Shape::Triangle { 2.0 } else { 0.0 };
    let baseline = Font::REGULAR.baseline(Point { y: position.y + lower, ..position });
    drawing.svg.text(baseline, Font::REGULAR.size, &symbol.to_string(), &[("fill", foreground), MIDDLE, BOLD]);
}

/// Draws the time, and a legend of the message kinds in flight.
fn draw_legend(drawing: &mut Drawing<'_>, scene: &Scene, layout: &Layout, now: Time) {
    const RADIUS: f64 = 9.0;
    let colours = drawing.colours;
    let baseline = layout.height + 20.0;
    let (start, end) = (Point { x: MARGIN, y: layout.height }, Point { x: layout.width - MARGIN, y: layout.height });
    drawing.svg.line(start, end, &[("stroke", &colours.line)]);
    let time = drawing.translate(&Text::key("picture.time").with("time", Arg::Time(now)));
    drawing.svg.text(Point { x: MARGIN, y: baseline }, 13.0, &time, &[("fill", &colours.ink), BOLD]);
    let mut left = MARGIN + width(&time, 13.0) + 28.0;
    let mut kinds = Vec::new();
    for flight in &scene.flights {
        let kind = (flight.letter, flight.shape, flight.filled, drawing.translate(&flight.name));
        if kinds.contains(&kind) {
            continue;
        }
        let box_width = 2.0 * RADIUS + 6.0 + width(&kind.3, 12.0);
        if left + box_width > layout.width - MARGIN {
            break;
        }
        draw_glyph(
            drawing,
            flight,
            flight.tone,
            Point { x: left + RADIUS, y: baseline - 4.5 },
            RADIUS,
            Some(flight.letter),
        );
        let position = Point { x: left + 2.0 * RADIUS + 6.0, y: baseline };
        drawing.svg.text(position, 12.0, &kind.3, &[("fill", &colours.ink_soft)]);
        left += box_width + 20.0;
        kinds.push(kind);
    }
}
