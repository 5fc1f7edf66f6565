//! Copies a laid out figure into an SVG document: its shapes and texts, the faces of its processes, and its messages.
//!
//! A *face* is the card of a node, or the symbol of a client. A *track* is a message with its path. A *mark* is a
//! message's position at an instant. A *token* is a message's drawn label.

use super::colours::Colours;
use super::writer::{Attributes, Drawing, PathPoint, Svg, Tenths};
use crate::export::wording::Wording;
use consistory_kernel::{ProcessStatus, Time};
use consistory_scene::chart::Rendering;
use consistory_scene::figure::schematic::Schematic;
use consistory_scene::figure::{
    self, Face, Focus, Ink, Item, Layout, Mark, MessageLayer, Shape, Sprite, TextLine, Track,
};
use consistory_scene::{Card, Fate, Flight, Scene, Tone, sort, text};
use std::fmt::Display;

/// A dummy translator, for pictures whose texts are already translated.
const TRANSLATED: Wording<'_> = Wording { sentence: &|_| String::new(), name: &|_| String::new() };
/// The value of `is_dimmed` that draws an item in full colour.
const UNDIMMED: bool = false;

/// Renders a schematic as a document with an accessible title.
pub fn schematic(schematic: &Schematic, title: &str, colours: &Colours) -> String {
    let description = schematic.drawing.description.join("\n");
    let mut drawing = Drawing::new((schematic.width, schematic.height), title, &description, &TRANSLATED, colours);
    draw_layer(&mut drawing, "diagram", &schematic.drawing, &Focus::default());
    drawing.svg.finish()
}

/// Renders a schematic for use inside HTML. It has no title, so the enclosing element must provide a text alternative.
pub fn inline_schematic(schematic: &Schematic, colours: &Colours) -> String {
    let svg = Svg::untitled(schematic.width, schematic.height);
    let mut drawing = Drawing { svg, wording: &TRANSLATED, colours };
    draw_layer(&mut drawing, "diagram", &schematic.drawing, &Focus::default());
    drawing.svg.finish()
}

/// Renders a chart as a document that can also be used inside HTML.
pub fn chart(chart: &Rendering, colours: &Colours) -> String {
    let svg = Svg::untitled(chart.bounds.width, chart.bounds.height);
    let mut drawing = Drawing { svg, wording: &TRANSLATED, colours };
    drawing.svg.rect(chart.bounds, 0.0, &[("fill", &colours.paper)]);
    drawing.svg.open("g", &[("shape-rendering", &"crispEdges")]);
    draw_item(&mut drawing, &chart.axes, UNDIMMED);
    for bar in &chart.bars {
        let opacity = format!("{:.3}", bar.opacity);
        drawing.svg.rect(bar.rect, 0.0, &[("fill", &colours.ink(bar.ink)), ("fill-opacity", &opacity)]);
    }
    drawing.svg.close();
    draw_item(&mut drawing, &chart.marks, UNDIMMED);
    drawing.svg.finish()
}

/// Draws a layer of the figure as a group of the given class.
pub(super) fn draw_layer(drawing: &mut Drawing<'_>, class: &str, layer: &figure::Drawing, focus: &Focus) {
    if layer.items.is_empty() {
        return;
    }
    let transform = format!("scale({:.3})", layer.scale);
    drawing.svg.open("g", &[("class", &class), ("transform", &transform), ("stroke-linejoin", &"round")]);
    for item in &layer.items {
        drawing.svg.open("g", &[("transform", &format_args!("translate({})", PathPoint(item.origin)))]);
        if let Some(title) = &item.title {
            drawing.svg.text_element("title", &[], title);
        }
        draw_item(drawing, item, focus.dims_item(item));
        drawing.svg.close();
    }
    drawing.svg.close();
}

/// Draws a sprite of a transition. `number` makes the id of its clip path unique in the document.
pub(super) fn draw_sprite(drawing: &mut Drawing<'_>, sprite: Sprite<'_>, number: usize) {
    let transform = format!("translate({}) scale({:.3})", PathPoint(sprite.origin), sprite.scale);
    let opacity = format!("{:.2}", sprite.opacity);
    drawing.svg.open("g", &[("class", &"transition"), ("transform", &transform), ("opacity", &opacity)]);
    drawing.svg.open("clipPath", &[("id", &format_args!("sprite-{number}"))]);
    drawing.svg.rect(sprite.visible, 0.0, &[]);
    drawing.svg.close();
    drawing.svg.open("g", &[("clip-path", &format_args!("url(#sprite-{number})"))]);
    draw_item(drawing, sprite.item, UNDIMMED);
    drawing.svg.close();
    drawing.svg.close();
}

fn draw_item(drawing: &mut Drawing<'_>, item: &Item, is_dimmed: bool) {
    for shape in &item.shapes {
        draw_shape(drawing, shape, is_dimmed);
    }
    for line in &item.texts {
        draw_text(drawing, line, if is_dimmed { Ink::Faint } else { line.ink });
    }
}

/// Draws a shape in the coordinate system of the enclosing SVG group.
fn draw_shape(drawing: &mut Drawing<'_>, shape: &Shape, is_dimmed: bool) {
    let colours = drawing.colours;
    // The factor by which dimming reduces the opacity of the shape's inside.
    let dimming = if is_dimmed { Focus::DIMMED_OPACITY } else { 1.0 };
    // A shape that is filled with a colour has its outline dimmed like its inside. A background colour does not count.
    // All other lines are dimmed by `DIMMED_LINE_OPACITY`.
    let has_coloured_fill = shape.fill.is_some_and(|(ink, _)| !ink.is_surface());
    let line_dimming = if is_dimmed && !has_coloured_fill { Focus::DIMMED_LINE_OPACITY } else { dimming };
    let fill = shape.fill.map_or("none", |(ink, _)| colours.ink(ink));
    let fill_opacity =
        shape.fill.map_or(1.0, |(ink, opacity)| if ink.is_surface() { opacity } else { opacity * dimming });
    let stroke = shape.stroke.map(|(ink, width)| (colours.ink(ink), Tenths(width)));
    let stroke_opacity = if shape.stroke.is_some() { shape.stroke_opacity * line_dimming } else { 1.0 };
    // Full opacity is the default, and needs no attribute.
    let attribute_value = |opacity: f64| (opacity < 1.0).then(|| format!("{opacity:.2}"));
    let optional = [
        ("fill-opacity", attribute_value(fill_opacity)),
        ("stroke-opacity", attribute_value(stroke_opacity)),
        ("stroke-dasharray", shape.dashes.map(str::to_owned)),
    ];
    let mut paint: Vec<(&'static str, &dyn Display)> = vec![("fill", &fill)];
    if let Some((colour, width)) = &stroke {
        paint.extend([("stroke", colour as &dyn Display), ("stroke-width", width)]);
    }
    paint.extend(optional.iter().filter_map(|(name, value)| Some((*name, value.as_ref()? as &dyn Display))));
    drawing.svg.path(&shape.path, &paint);
}

fn draw_text(drawing: &mut Drawing<'_>, line: &TextLine, ink: Ink) {
    let fill = drawing.colours.ink(ink);
    let halo = drawing.colours.ink(Ink::Paper);
    let anchor = line.align.anchor();
    let weight = if line.font.is_bold { "600" } else { "400" };
    let rotation = format!("rotate(-90 {})", PathPoint(line.baseline));
    let mut paint: Vec<(&'static str, &dyn Display)> =
        vec![("fill", &fill), ("text-anchor", &anchor), ("font-weight", &weight)];
    if line.has_halo {
        paint.extend([("stroke", &halo as &dyn Display), ("stroke-width", &"4"), ("paint-order", &"stroke")]);
    }
    if line.is_upward {
        paint.push(("transform", &rotation));
    }
    drawing.svg.text(line.baseline, line.font.size, &line.text, &paint);
}

/// Describes a node in one line: its name, role and badge.
pub(super) fn summary(card: &Card, wording: &Wording<'_>) -> String {
    let translate = wording.sentence;
    let badge = translate(&card.badge);
    // `picture.card-down` is the wording without a badge. It is named for the case of a node that is down.
    let key = if badge.is_empty() { "picture.card-down" } else { "picture.card" };
    let summary = text!(key, node = card.name.clone(), role = card.shown_role(), badge);
    translate(&summary)
}

/// Draws a process, with what remains of its timer at `now`.
pub(super) fn draw_face(drawing: &mut Drawing<'_>, face: &Face, scene: &Scene, now: Time, focus: &Focus) {
    let card = scene.card(face.id);
    let class = match card.map(|card| card.status) {
        Some(ProcessStatus::Up) => "card",
        Some(ProcessStatus::Crashed) => "card crashed",
        Some(ProcessStatus::Paused) => "card paused",
        Some(ProcessStatus::Absent) => "card absent",
        None => "client",
    };
    let title = card.map_or_else(|| (drawing.wording.name)(face.id), |card| summary(card, drawing.wording));
    drawing.svg.open_group(class, &title);
    draw_layer(drawing, "face", &face.drawing, focus);
    if let Some(mark) = face.timer
        && let Some(card) = card
        && let Some(timer) = &card.timer
    {
        let name = drawing.translate(&timer.name);
        drawing.svg.open_group("timer", &name);
        draw_shape(drawing, &mark.shape(timer.remaining(now)), focus.dims(face.id));
        drawing.svg.close();
    }
    drawing.svg.close();
}

/// Draws each message at `now`: an arrow, and on it a label or a dot. If the layer is empty because there are too many
/// messages, `flights` are drawn as dots.
pub(super) fn draw_messages(
    drawing: &mut Drawing<'_>,
    layer: &MessageLayer,
    flights: &[Flight],
    layout: &Layout,
    now: Time,
) {
    draw_layer(drawing, "arrows", &layer.drawing, &Focus::default());
    let mut marks = Vec::new();
    if layer.tracks.is_empty() {
        MessageLayer::dots(flights, layout, |flight| flight.progress(now), &mut marks);
    } else {
        layer.marks(|flight| flight.progress(now), &mut marks);
    }
    // Dots are drawn first, so that they do not cover labels.
    sort::by_key(&mut marks, |mark| std::cmp::Reverse(mark.is_dot));
    for mark in marks {
        // `mark.track` is an index into the tracks, or into `flights` if there are no tracks.
        let track = layer.tracks.get(mark.track);
        let flight = track.map_or_else(|| &flights[mark.track], |track| &track.message.flight);
        let is_pending = flights.iter().any(|pending| pending.id == flight.id);
        open_group(drawing, flight, is_pending);
        let token = if mark.is_dot { None } else { track.and_then(|track| track.token()) };
        match token {
            Some(token) => {
                drawing.svg.open("g", &[("transform", &format_args!("translate({})", PathPoint(mark.position)))]);
                draw_layer(drawing, "label", token, &Focus::default());
                drawing.svg.close();
            }
            None => draw_dot(drawing, mark, track.map_or(flight.tone, Track::tone), flight.filled, layout.scale),
        }
        drawing.svg.close();
    }
}

/// Opens the SVG group of a message. The tooltip names the message, its sender and its receiver.
fn open_group(drawing: &mut Drawing<'_>, flight: &Flight, is_pending: bool) {
    let class = match flight.fate {
        // A message that has arrived or been lost leaves only a trail.
        _ if !is_pending => "trail",
        Fate::Travelling => "flight",
        Fate::Held { .. } => "flight held",
        Fate::Doomed { .. } => "flight dying",
    };
    let title = text!("picture.message", name = flight.name.clone(), from = flight.from, to = flight.to);
    let title = drawing.translate(&title);
    drawing.svg.open_group(class, &title);
}

fn draw_dot(drawing: &mut Drawing<'_>, mark: Mark, tone: Tone, is_filled: bool, scale: f64) {
    let colours = drawing.colours;
    let stroke = colours.fill(tone);
    let fill = if is_filled { stroke } else { &colours.card };
    let outline = Mark::DOT_OUTLINE * scale;
    let paint: &Attributes<'_> = &[("fill", &fill), ("stroke", &stroke), ("stroke-width", &Tenths(outline))];
    drawing.svg.circle(mark.position, (mark.rect.width - outline) / 2.0, paint);
}
