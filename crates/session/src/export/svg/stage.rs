//! Draws the cluster view at an instant: nodes on their ring, clients beside it, partitions, cut links and messages.

use super::card::{draw_card, draw_client, summary};
use super::colours::Colours;
use super::drawing::Drawing;
use super::layout::{BOTTOM, Layout, MARGIN, SIZE, path_of, routes};
use super::writer::{Attributes, BOLD, MIDDLE, NO_FILL, PathPoint, arrow_head, cross, truncate, width};
use crate::export::wording::Wording;
use consistory_kernel::{ProcessId, Time};
use consistory_scene::layout::{Point, ring};
use consistory_scene::{Arg, Fate, Flight, Rect, Route, Scene, Shape, Sign, Text, Tone};
use std::collections::{BTreeMap, BTreeSet};
use std::fmt::Write;

/// The labels of a partition's groups. Messages never use Greek letters.
const GROUPS: [&str; 12] = ["α", "β", "γ", "δ", "ε", "ζ", "η", "θ", "κ", "λ", "μ", "π"];

/// Renders the cluster view, 960 by 720 units, at a time between the scene's step and the next one.
///
/// Each message is drawn where the page shows it at that time, with its letter and shape: filled for a request, hollow
/// for a reply, red and crossed when about to be lost, and in a dashed ring when held.
pub fn stage(scene: &Scene, now: Time, wording: &Wording<'_>, colours: &Colours) -> String {
    let layout = Layout::new(scene);
    let routes = routes(scene, &layout);
    let title = (wording.sentence)(&Text::key("picture.stage").with("time", Arg::Time(now)));
    let mut drawing = Drawing::new(SIZE, &title, &description(scene, wording), wording, colours);
    let max_width = draw_rules_off(&mut drawing, scene);
    draw_ring(&mut drawing, scene, &layout, max_width);
    draw_keys(&mut drawing, scene, &layout);
    draw_cuts(&mut drawing, scene, &routes);
    for link in scene.flights.iter().map(|flight| (flight.from, flight.to)).collect::<BTreeSet<_>>() {
        if let Some(route) = routes.get(&link) {
            drawing.svg.path(&path_of(route), &[NO_FILL, ("stroke", &colours.line_strong), ("stroke-width", &"1")]);
        }
    }
    for card in &scene.cards {
        if let Some(rect) = layout.rect(card.id) {
            draw_card(&mut drawing, card, now, rect, layout.cards);
            draw_groups_of(&mut drawing, scene, card.id, rect);
        }
    }
    for client in &scene.clients {
        if let Some(rect) = layout.rect(client.id) {
            draw_client(&mut drawing, client, now, rect, layout.clients);
            draw_groups_of(&mut drawing, scene, client.id, rect);
        }
    }
    for flight in &scene.flights {
        if let Some(route) = routes.get(&(flight.from, flight.to)) {
            draw_flight(&mut drawing, flight, route.at(flight.progress(now)), layout.glyph(), now);
        }
    }
    draw_legend(&mut drawing, scene, now);
    drawing.svg.finish()
}

/// Returns the picture's accessible description.
fn description(scene: &Scene, wording: &Wording<'_>) -> String {
    let mut lines: Vec<String> = scene.cards.iter().map(|card| summary(card, wording)).collect();
    let flights = Arg::Number(i64::try_from(scene.flights.len()).unwrap_or(i64::MAX));
    lines.push((wording.sentence)(&Text::key("picture.flights").with("count", flights)));
    lines.extend((scene.rules_off > 0).then(|| (wording.sentence)(&rules_off(scene))));
    lines.join("; ")
}

/// Returns a text that gives the number of disabled rules.
fn rules_off(scene: &Scene) -> Text {
    Text::key("stage.rules-off").with("count", Arg::Number(i64::try_from(scene.rules_off).unwrap_or(i64::MAX)))
}

/// Draws the number of disabled rules at the top right. Returns the remaining width of the header.
fn draw_rules_off(drawing: &mut Drawing<'_>, scene: &Scene) -> f64 {
    const FONT_SIZE: f64 = 13.0;
    let max_width = SIZE.0 - 2.0 * MARGIN;
    if scene.rules_off == 0 {
        return max_width;
    }
    let caption = drawing.translate(&rules_off(scene));
    let box_width = width(&caption, FONT_SIZE) + 16.0;
    let colours = drawing.colours;
    let bad = &colours.tone(Tone::Bad).fill;
    let pill = Rect::from_top_left(SIZE.0 - MARGIN - box_width, 9.0, box_width, 21.0);
    drawing.svg.open("g", &[("class", &"rules-off")]);
    drawing.svg.rect(pill, 10.5, &[("fill", &colours.card), ("stroke", bad)]);
    drawing.svg.text(Point { x: pill.centre.x, y: 24.0 }, FONT_SIZE, &caption, &[("fill", bad), MIDDLE]);
    drawing.svg.close();
    max_width - box_width - 12.0
}

/// Draws the hash ring: the keys, and a mark for each node with a line to its card.
fn draw_keys(drawing: &mut Drawing<'_>, scene: &Scene, layout: &Layout) {
    let figure = scene.key_ring.as_ref().and_then(|ring| ring.geometry(layout.ring, layout.rect(ProcessId(0))?));
    let (Some(figure), colours) = (figure, drawing.colours) else { return };
    drawing.svg.ellipse(figure.circle, &[NO_FILL, ("stroke", &colours.line_strong)]);
    for (id, mark) in figure.nodes {
        drawing.svg.line(mark, layout.rect(id).map_or(mark, |rect| rect.centre), &[("stroke", &colours.line)]);
        drawing.svg.circle(mark, 4.0, &[("fill", &colours.card), ("stroke", &colours.line_strong)]);
    }
    for mark in figure.keys {
        drawing.svg.circle(mark, 3.0, &[("fill", &colours.ink_soft)]);
    }
    for (Point { x, y }, name) in figure.names {
        drawing.svg.text(Point { x, y: y + 4.0 }, 12.0, name, &[("fill", &colours.ink_soft), MIDDLE]);
    }
}

/// Draws the ring or the links between neighbours, and the partition.
///
/// The partition line passes through the centre and crosses the ring between neighbours that share no group. The groups
/// are listed in the header, within `max_width`.
fn draw_ring(drawing: &mut Drawing<'_>, scene: &Scene, layout: &Layout, max_width: f64) {
    let colours = drawing.colours;
    let node_count = scene.cards.len();
    for (one, other) in &scene.links {
        if let (Some(one), Some(other)) = (layout.rect(*one), layout.rect(*other)) {
            drawing.svg.line(one.centre, other.centre, &[("stroke", &colours.line_strong)]);
        }
    }
    if node_count > 2 && scene.is_ring() && scene.links.is_empty() && scene.key_ring.is_none() {
        drawing.svg.ellipse(layout.ring, &[NO_FILL, ("stroke", &colours.line)]);
    }
    if scene.groups.is_empty() {
        return;
    }
    let is_together = |one: ProcessId, other: ProcessId| {
        scene.groups.iter().any(|group| group.contains(&one) && group.contains(&other))
    };
    let next = scene.cards.iter().cycle().skip(1);
    let neighbours = scene.cards.iter().zip(next).enumerate();
    let separated =
        neighbours.filter(|(_, (card, next))| scene.is_ring() && card.id != next.id && !is_together(card.id, next.id));
    let ends: Vec<Point> =
        separated.map(|(position, _)| layout.ring.on_ring(ring(2 * position + 1, 2 * node_count), 1.14)).collect();
    let middle = PathPoint(layout.ring.centre);
    let mut path = String::new();
    // Writing to a string cannot fail, here and below.
    if let [start, end] = ends[..] {
        let _ = write!(path, "M{}Q{middle} {}", PathPoint(start), PathPoint(end));
    } else {
        for end in ends {
            let _ = write!(path, "M{}L{middle}", PathPoint(end));
        }
    }
    let bad = &colours.tone(Tone::Bad).fill;
    let broad: &Attributes<'_> = &[NO_FILL, ("stroke", bad), ("stroke-width", &"12"), ("stroke-opacity", &"0.14")];
    let thin: &Attributes<'_> = &[NO_FILL, ("stroke", bad), ("stroke-width", &"2"), ("stroke-dasharray", &"7 5")];
    drawing.svg.open("g", &[("class", &"wall")]);
    if !path.is_empty() {
        drawing.svg.path(&path, broad);
        drawing.svg.path(&path, thin);
    }
    let groups: Vec<String> =
        scene.groups.iter().enumerate().map(|(position, group)| group_text(drawing.wording, position, group)).collect();
    let caption = Text::key("picture.partition").with("groups", Arg::Plain(groups.join(" | ")));
    let caption = truncate(&drawing.translate(&caption), max_width, 13.0);
    drawing.svg.text(Point { x: MARGIN, y: 24.0 }, 13.0, &caption, &[("fill", bad)]);
    drawing.svg.close();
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

/// Draws cut links: grey, with a cross in the middle, and with an arrow if only one direction is cut.
fn draw_cuts(drawing: &mut Drawing<'_>, scene: &Scene, routes: &BTreeMap<(ProcessId, ProcessId), Route>) {
    let colours = drawing.colours;
    for (from, to) in scene.cuts.iter().copied() {
        let Some(route) = routes.get(&(from, to)) else { continue };
        let bad = &colours.tone(Tone::Bad).fill;
        let grey: &Attributes<'_> = &[NO_FILL, ("stroke", &colours.ink_faint), ("stroke-width", &"1.5")];
        drawing.svg.open("g", &[("class", &"cut")]);
        drawing.svg.path(&path_of(route), &[NO_FILL, ("stroke", &colours.line_strong), ("stroke-dasharray", &"3 5")]);
        drawing.svg.path(&cross(route.at(0.5), 5.0), &[NO_FILL, ("stroke", bad), ("stroke-width", &"2")]);
        if !scene.cuts.contains(&(to, from)) {
            drawing.svg.path(&arrow_head(route.at(0.9), route.at(1.0)), grey);
        }
        drawing.svg.close();
    }
}

/// Draws a message in flight, marked if it is held or about to be lost.
fn draw_flight(drawing: &mut Drawing<'_>, flight: &Flight, position: Point, radius: f64, now: Time) {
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
    let sign = match flight.sign {
        Sign::None => "",
        Sign::Plus => "+",
        Sign::Minus => "−",
    };
    draw_glyph(drawing, flight, tone, position, radius, sign);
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

/// Draws a message's glyph: a shape that contains its letter followed by `sign`.
fn draw_glyph(drawing: &mut Drawing<'_>, flight: &Flight, tone: Tone, position: Point, radius: f64, sign: &str) {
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
            let _ = write!(path, "{verb}{}", PathPoint(corner));
        }
        path.push('Z');
        drawing.svg.path(&path, outline);
    }
    // A triangle has room for a letter below its middle only.
    let lower = match flight.shape {
        Shape::Triangle => radius * 0.56,
        Shape::Circle | Shape::Square | Shape::Diamond | Shape::Hexagon => radius * 0.37,
    };
    let baseline = Point { x: position.x, y: position.y + lower };
    let letter = format!("{}{sign}", flight.letter);
    drawing.svg.text(baseline, radius * 1.02, &letter, &[("fill", foreground), MIDDLE, BOLD]);
}

/// Draws the time, and a legend of the message kinds in flight.
fn draw_legend(drawing: &mut Drawing<'_>, scene: &Scene, now: Time) {
    const BASELINE: f64 = 706.0;
    const RADIUS: f64 = 9.0;
    let colours = drawing.colours;
    let (start, end) = (Point { x: MARGIN, y: BOTTOM + 22.0 }, Point { x: SIZE.0 - MARGIN, y: BOTTOM + 22.0 });
    drawing.svg.line(start, end, &[("stroke", &colours.line)]);
    let time = drawing.translate(&Text::key("picture.time").with("time", Arg::Time(now)));
    drawing.svg.text(Point { x: MARGIN, y: BASELINE }, 13.0, &time, &[("fill", &colours.ink), BOLD]);
    let mut left = MARGIN + width(&time, 13.0) + 28.0;
    let mut kinds = Vec::new();
    for flight in &scene.flights {
        let kind = (flight.letter, flight.shape, flight.filled, drawing.translate(&flight.name));
        if kinds.contains(&kind) {
            continue;
        }
        let box_width = 2.0 * RADIUS + 6.0 + width(&kind.3, 12.0);
        if left + box_width > SIZE.0 - MARGIN {
            break;
        }
        draw_glyph(drawing, flight, flight.tone, Point { x: left + RADIUS, y: BASELINE - 4.5 }, RADIUS, "");
        let position = Point { x: left + 2.0 * RADIUS + 6.0, y: BASELINE };
        drawing.svg.text(position, 12.0, &kind.3, &[("fill", &colours.ink_soft)]);
        left += box_width + 20.0;
        kinds.push(kind);
    }
}
