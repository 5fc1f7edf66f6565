//! Draws the arrows of messages as in a sequence diagram: solid for a request, dashed for a response.

use super::tracks::Span;
use super::{MessageContext, Track, losses};
use crate::figure::PartitionLine;
use crate::graphics::card_parts::circled_cross;
use crate::graphics::scale::{dashes, line, opacity, space, symbol};
use crate::graphics::{Ink, Item, Path, Shape, as_length, floor_count};
use crate::layout::Point;
use crate::{Rect, Route, Tone};

/// The distance between the points at which an arrow is tested against texts, in CSS pixels.
const SAMPLE_DISTANCE: f64 = 4.0;
/// With more prominent arrows than this, all are thin.
const THICK_MAX: usize = 12;

/// Draws the arrows that the diagram has not drawn itself. Messages with the same route share the arrow of the most
/// prominent one. An arrow is faint where it passes one of `texts`.
pub(super) fn draw(tracks: &[Track], texts: &[Rect], cx: &MessageContext<'_>) -> Item {
    let is_busy = tracks.iter().filter(|track| !track.is_background).count() > THICK_MAX;
    let mut item = Item::new("arrows", Rect::default());
    let scale = cx.layout.scale;
    if cx.paused_at.is_some() {
        add_partition_gaps(&mut item.shapes, tracks, texts, cx);
    }
    let mut crosses: Vec<Rect> = Vec::new();
    // The tracks are sorted by prominence, so in reverse the most prominent is drawn on top.
    for (index, track) in tracks.iter().enumerate().rev().filter(|(_, track)| !track.is_carried()) {
        // During playback, a message that the diagram lets recede is only a moving dot. In a still picture it keeps its
        // arrow, because a dot that stands still means nothing without one.
        let is_only_a_dot = track.is_background
            && cx.paused_at.is_none()
            && cx.diagram.routing.receding.contains(&track.message.flight.id);
        if is_only_a_dot || track.is_hidden || tracks[..index].iter().any(|other| other.route == track.route) {
            continue;
        }
        let is_thick = track.is_pending() && !track.is_background && !is_busy;
        for path in paths(track, cx) {
            crosses.extend(add_arrow(&mut item.shapes, track, &path, texts, is_thick, cx));
        }
        if is_thick
            && track.lost_at.is_none()
            && let Some(columns) = &cx.diagram.routing.columns
        {
            item.shapes.extend(columns.extent(&track.message, cx.layout));
        }
    }
    // The diagram leaves the trails of stopped messages to this layer, which knows where the partition's line is.
    for curve in &cx.diagram.routing.stopped {
        let path = Path::Curve(Route::along(*curve).scaled(cx.diagram.scale));
        item.bounds = item.bounds.union(path.bounds());
        let end = losses::crossing(&path, cx.partition).unwrap_or(0.5);
        let line = path.shape(0.0, end).stroked(Ink::Tone(Tone::Bad), line::THICK * cx.layout.scale);
        add(&mut item.shapes, line.faded(opacity::HALF));
        crosses.insert(0, Rect::square(path.at(end), symbol::ARROWHEAD * scale));
    }
    // Of crosses that would overlap, only the most prominent is drawn, which is the last in the list.
    while let Some(cross) = crosses.pop() {
        crosses.retain(|other| other.centre.distance(cross.centre) > 0.75 * cross.width);
        for shape in circled_cross(cross.centre, cross.width / 2.0, scale) {
            add(&mut item.shapes, shape);
        }
    }
    item
}

/// Paints a gap into the line of a partition wherever a prominent message passes it without being lost.
fn add_partition_gaps(shapes: &mut Vec<Shape>, tracks: &[Track], texts: &[Rect], cx: &MessageContext<'_>) {
    let radius = space::L * cx.layout.scale;
    for track in tracks.iter().filter(|track| track.lost_at.is_none() && !track.is_background) {
        let path = &track.motion.path;
        let is_near = |line: &PartitionLine| Rect::around_points(&line.points).gap(path.bounds()) <= 0.0;
        if cx.partition.iter().any(is_near)
            && let Some(fraction) = losses::crossing(path, cx.partition)
            && Rect::square(path.at(fraction), radius).is_clear_of(texts, 0.0)
        {
            add(shapes, Shape::circle(path.at(fraction), radius).filled(Ink::Paper));
        }
    }
}

/// Returns the path of a message. Between the rows of logs, each further entry that it carries adds a parallel path.
fn paths(track: &Track, cx: &MessageContext<'_>) -> Vec<Path> {
    let path = track.motion.path;
    let Some((columns, content)) = cx.diagram.routing.columns.as_ref().zip(track.message.content.as_ref()) else {
        return vec![path];
    };
    let end = content.entries.last().map_or(0, |last| last.index + 1);
    let visible_indices = content.index.max(columns.slots.indices.start)..end.min(columns.slots.indices.end);
    let parallel = |index: u32| {
        let x = columns.slots.middle(index) * cx.layout.scale;
        Path::Curve(Route::straight(Point { x, ..path.at(0.0) }, Point { x, ..path.at(1.0) }))
    };
    [path].into_iter().chain(visible_indices.skip(1).map(parallel)).collect()
}

/// Draws an arrow. Returns the box of its cross, if it has one instead of a head.
fn add_arrow(
    shapes: &mut Vec<Shape>,
    track: &Track,
    path: &Path,
    texts: &[Rect],
    is_thick: bool,
    cx: &MessageContext<'_>,
) -> Option<Rect> {
    let scale = cx.layout.scale;
    let is_request = !track.message.flight.is_response();
    // The red dashes of a refusal would look like the line of a partition.
    let keeps_own_tone = track.is_pending() && !is_request && !cx.partition.is_empty();
    let ink = Ink::Tone(if keeps_own_tone { track.message.flight.tone } else { track.tone() });
    let width = scale * if is_thick { line::REGULAR } else { line::THIN };
    let head = scale * if is_thick { symbol::LARGE_ARROWHEAD } else { symbol::ARROWHEAD };
    let arrow = track.motion.arrow;
    // The neck is where the line ends and the arrowhead begins.
    let neck = (path.fraction_before_end(head) - (1.0 - arrow.end)).max(arrow.start);
    let drawn = Span { end: track.lost_at.unwrap_or(neck), ..arrow };
    let mut add_line = |from: f64, to: f64, is_faint: bool| {
        let stroke = path.shape(from, to).stroked(ink, width);
        let stroke_opacity = if is_faint { opacity::PALE } else { opacity::STRONG };
        add(shapes, Shape { stroke_opacity, dashes: (!is_request).then_some(dashes::LONG), ..stroke });
    };
    if track.is_background {
        add_line(drawn.start, drawn.end, true);
    } else {
        for_each_piece(path, drawn, texts, &mut add_line);
    }
    if let Some(lost_at) = track.lost_at {
        let radius = head + if track.is_background { -scale } else { scale };
        return Some(Rect::square(path.at(lost_at), radius));
    }
    let opacity = if track.is_background { opacity::PALE } else { opacity::STRONG };
    let tip = Shape::arrowhead(path.at(neck), path.at(arrow.end), head);
    add(shapes, Shape { fill: Some((ink, opacity)), ..tip });
    None
}

/// Divides a span of a path into pieces that are alternately clear of `texts` and over one. Calls `piece` with the
/// start and the end of each, and whether it is over a text. A box in which the path starts or ends is ignored.
fn for_each_piece(path: &Path, span: Span, texts: &[Rect], piece: &mut dyn FnMut(f64, f64, bool)) {
    let bounds = path.bounds();
    let is_passed =
        |text: &Rect| text.gap(bounds) < 1.0 && !text.contains(path.at(0.0)) && !text.contains(path.at(1.0));
    let near: Vec<Rect> = texts.iter().copied().filter(is_passed).collect();
    let samples = if near.is_empty() { 0 } else { floor_count(path.length() / SAMPLE_DISTANCE) };
    let mut start = span.start;
    let mut was_over_text = false;
    for sample in 1..samples {
        let fraction = span.start + (span.end - span.start) * as_length(sample) / as_length(samples);
        let is_over_text = !Rect::square(path.at(fraction), 0.0).is_clear_of(&near, 2.0);
        if is_over_text != was_over_text {
            piece(start, fraction, was_over_text);
            start = fraction;
            was_over_text = is_over_text;
        }
    }
    piece(start, span.end, was_over_text);
}

/// Adds a shape. If an earlier shape is painted alike, their paths are joined, so that a frame takes few calls to
/// paint.
fn add(shapes: &mut Vec<Shape>, shape: Shape) {
    let paint = |shape: &Shape| (shape.fill, shape.stroke, shape.stroke_opacity, shape.dashes);
    match shapes.iter_mut().find(|other| paint(other) == paint(&shape)) {
        Some(alike) => alike.path += &shape.path,
        None => shapes.push(shape),
    }
}
