//! Draws the arrows of messages as in a sequence diagram: solid for a request, dashed with a hollow head for a response.

use super::Track;
use crate::figure::canvas::{as_length, whole};
use crate::figure::{Ink, Item, Shape};
use crate::layout::Point;
use crate::{Rect, Route, Tone};

/// The distance between the points at which an arrow is tested against texts, in CSS pixels.
const SAMPLE_DISTANCE: f64 = 4.0;
/// The opacity of a background message's arrow, and of any arrow where it passes a card or a text.
const FAINT: f64 = 0.22;
/// With more prominent arrows than this, all are thin.
const THICK_MAX: usize = 12;

/// Draws the arrows that the diagram does not. Messages that look alike and share a route share an arrow.
pub(super) fn draw(tracks: &[Track], texts: &[Rect], scale: f64) -> Item {
    let is_busy = tracks.iter().filter(|track| !track.is_background).count() > THICK_MAX;
    let mut item = Item::new("arrows", Rect::default());
    for (index, track) in tracks.iter().enumerate().rev().filter(|(_, track)| !track.is_carried()) {
        if tracks[..index].iter().all(|other| other.route != track.route) {
            let is_thick = track.is_pending() && !track.is_background && !is_busy;
            add_arrow(&mut item.shapes, track, texts, is_thick, scale);
        }
    }
    item
}

fn add_arrow(shapes: &mut Vec<Shape>, track: &Track, texts: &[Rect], is_thick: bool, scale: f64) {
    let (flight, ink) = (&track.message.flight, Ink::Tone(track.tone()));
    let (width, head) = if is_thick { (1.7 * scale, 10.0 * scale) } else { (scale, 8.0 * scale) };
    let is_lost = track.loss.is_some();
    let (route, length) = (&track.route, track.route.length().max(1.0));
    let neck = route.part_before_end(head);
    let end = track.loss.map_or(neck, |loss| loss.min(neck));
    let mut line = |from: f64, to: f64, is_faint: bool| {
        let (dashes, stroke_opacity) = ((!flight.filled).then_some("6 4"), if is_faint { FAINT } else { 1.0 });
        add(shapes, Shape { stroke_opacity, dashes, ..Shape::curve(route.piece(from, to)).stroked(ink, width) });
    };
    if track.is_background {
        line(0.0, end, true);
    } else {
        for_each_piece(route, length, end, texts, &mut line);
    }
    if is_lost {
        line(end, neck, true);
        let at = route.at(end);
        let diagonal = |slope: f64| [-head, head].map(|by| Point { x: at.x + by / 2.0, y: at.y + slope * by / 2.0 });
        add(shapes, Shape::segments([1.0, -1.0].into_iter().map(diagonal)).stroked(Ink::Tone(Tone::Bad), 1.4 * width));
    }
    let opacity = if track.is_background || is_lost { FAINT } else { 1.0 };
    let tip = Shape::arrowhead(route.at(neck), route.at(1.0), head).stroked(ink, width.min(1.3 * scale));
    add(
        shapes,
        Shape { fill: Some((if flight.filled { ink } else { Ink::Paper }, opacity)), stroke_opacity: opacity, ..tip },
    );
}

/// Divides a route up to `end` into pieces that alternately pass a text and do not.
fn for_each_piece(route: &Route, length: f64, end: f64, texts: &[Rect], piece: &mut dyn FnMut(f64, f64, bool)) {
    let bounds = Rect::around_points(&route.piece(0.0, end));
    let near: Vec<Rect> = texts.iter().copied().filter(|text| text.gap(bounds) < 1.0).collect();
    let samples = if near.is_empty() { 0 } else { whole(length / SAMPLE_DISTANCE) };
    let (mut start, mut was_hidden) = (0.0, false);
    for part in (1..samples).map(|sample| end * as_length(sample) / as_length(samples)) {
        if Rect::square(route.at(part), 0.0).is_clear_of(&near, 2.0) == was_hidden {
            piece(start, part, was_hidden);
            (start, was_hidden) = (part, !was_hidden);
        }
    }
    piece(start, end, was_hidden);
}

/// Adds a shape to the path of one that is painted alike, so that a frame takes few calls to paint.
fn add(shapes: &mut Vec<Shape>, shape: Shape) {
    let paint = |shape: &Shape| (shape.fill, shape.stroke, shape.stroke_opacity, shape.dashes);
    match shapes.iter_mut().find(|other| paint(other) == paint(&shape)) {
        Some(alike) => alike.path += &shape.path,
        None => shapes.push(shape),
    }
}
