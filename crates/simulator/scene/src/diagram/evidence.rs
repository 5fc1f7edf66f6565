//! Draws the evidence of a violation in a diagram.
//!
//! An [`Alert`] "marks" processes and elements, which get an outline. Its "conflict" consists of two contradicting
//! facts, in boxes above the diagram. Each fact has a number, which is repeated at the places that show it.
//!
//! Some diagrams have a time axis. Each process then has a card at the start of the axis, followed by "intervals":
//! boxes for periods of time, such as an operation.

use super::canvas::{Canvas, Layer};
use super::note::{NUMBER_RADIUS, number};
use super::{Alert, Anchor, ConflictFact, SkippedRule};
use crate::graphics::scale::{line, radius, space};
use crate::graphics::{Font, Ink, Item, Shape};
use crate::layout::Point;
use crate::{Rect, Tone};

/// The greatest number of places at which one fact's number is repeated.
const PLACES_MAX: usize = 4;

/// Draws the outlines and the numbers of an alert.
pub(super) fn paint(canvas: &mut Canvas<'_>, alert: &Alert) {
    for (index, (anchor, tone)) in alert.marked.iter().enumerate() {
        // A process needs no outline, because its own border takes the colour.
        if matches!(anchor, Anchor::Process(_)) {
            continue;
        }
        let Some(rect) = find(canvas, anchor) else { continue };
        let thickness = if *tone == Tone::Bad { line::HEAVY } else { line::THICK };
        let bounds = rect.expanded(line::HEAVY).clipped(canvas.view().expanded(-thickness / 2.0));
        let outline = Shape::rounded(bounds, radius::CARD).stroked(Ink::Tone(*tone), thickness);
        // Labels need not avoid an outline, so it does not go through `Canvas::add`.
        canvas.items.push((Layer::Above, Item::new(&format!("violation/{index}"), bounds).with(outline)));
    }
    // After the instant of the violation, the same places may show other values.
    if !canvas.routing.is_at_violation || !alert.is_numbered || !alert.shown.is_empty() {
        return;
    }
    let Some(conflict) = &alert.conflict else { return };
    let [left_fact, right_fact] = &conflict.facts;
    let actual = places(canvas, alert, right_fact, Tone::Bad);
    let mut expected = places(canvas, alert, left_fact, Tone::Good);
    // If both facts name the same place, that place now shows the actual value. Only the right fact points to it.
    expected.retain(|place| !actual.contains(place));
    let rule = conflict.rule.as_ref().map(|rule| ("rule", Vec::from_iter(rule_place(canvas, rule))));
    let parts = [("conflict/0", expected)].into_iter().chain(rule).chain([("conflict/1", actual)]);
    // A number leads from a box to its places, so a box without any has none.
    let parts = parts.filter(|(_, places)| (1..=PLACES_MAX).contains(&places.len()));
    let drawn: Vec<_> = parts.filter_map(|(key, places)| Some((canvas.find(&key.into())?, places))).collect();
    for (index, (rect, places)) in (1..).zip(drawn) {
        let corner = canvas.view().expanded(-NUMBER_RADIUS).nearest(rect.corner().moved(space::XXS, space::XXS));
        canvas.add(Layer::Above, number("conflict-number", index, corner));
        for place in places {
            // The place has an outline too, so it can do without a number.
            let Some(centre) = number_place(canvas, place) else { continue };
            canvas.add(Layer::Above, number(&format!("evidence/{index}"), index, centre));
        }
    }
}

/// Returns the place at which a rule would have acted: the end of its message on a time axis, or else its process.
fn rule_place(canvas: &Canvas<'_>, rule: &SkippedRule) -> Option<Rect> {
    let trail = canvas.routing.past.trails.iter().find(|trail| rule.message.is_some() && trail.message == rule.message);
    trail.map(|trail| Rect::square(trail.ends[1], space::S)).or_else(|| canvas.find(&rule.process.into()))
}

/// Returns a point at or near the edge of a box at which a number covers no text and no other number, if there is one.
fn number_place(canvas: &Canvas<'_>, place: Rect) -> Option<Point> {
    let inside = canvas.view().expanded(-NUMBER_RADIUS);
    let points = [0.5, 1.0, 1.5].into_iter().flat_map(|distance| {
        let around = place.expanded(distance * NUMBER_RADIUS);
        let along_top = [0.0, 2.0, 4.0].map(|radii| around.corner().moved(radii * NUMBER_RADIUS, 0.0));
        let on_top = along_top.into_iter().filter(move |point| point.x <= around.right());
        on_top.chain(around.corners()).chain([around.left_middle(), around.right_middle()])
    });
    let digit = |centre| Rect { centre, width: NUMBER_RADIUS, height: Font::BOLD.size };
    points.map(|point| inside.nearest(point)).find(|point| digit(*point).is_clear_of(&canvas.drawing.covered, 0.0))
}

/// Returns the box of an anchor. A text that does not fit into its element may be drawn as a label beside the element.
/// The box then includes the label.
fn find(canvas: &Canvas<'_>, anchor: &Anchor) -> Option<Rect> {
    let rect = canvas.find(anchor)?;
    let Anchor::Key(key) = anchor else { return Some(rect) };
    let is_on_same_line = |label: &Rect| (label.centre.y - rect.centre.y).abs() < 1.0;
    match canvas.find(&format!("{key}/label").into()) {
        // A negative inset widens the box.
        Some(label) if is_on_same_line(&label) => Some(rect.union(label).inset(-space::XS, 0.0)),
        _ => Some(rect),
    }
}

/// Returns the boxes that show a fact. A fact can name these places in its `evidence`. For a fact without evidence, the
/// places that the alert marks in `tone` are used. Elements are more precise than processes, so processes are returned
/// only if there is no element.
fn places(canvas: &Canvas<'_>, alert: &Alert, fact: &ConflictFact, tone: Tone) -> Vec<Rect> {
    let uses_marks = fact.evidence.is_empty();
    let marks = if uses_marks { &alert.marked[..] } else { &[] };
    let marked_anchors = marks.iter().filter(|(_, mark_tone)| *mark_tone == tone).map(|(anchor, _)| anchor);
    let mut elements = Vec::new();
    let mut processes = Vec::new();
    for anchor in fact.evidence.iter().chain(marked_anchors) {
        let boxes = match anchor {
            Anchor::Key(_) => &mut elements,
            // Skip a process on a time axis. Its card is at the start of the axis, far from the time of the fact.
            Anchor::Process(id) if canvas.routing.past.lanes.contains(id) => continue,
            Anchor::Process(_) => &mut processes,
        };
        if let Some(rect) = find(canvas, anchor)
            && !boxes.contains(&rect)
        {
            boxes.push(rect);
        }
    }
    let boxes = if elements.is_empty() { processes } else { elements };
    // If several things are marked as wrong, some of them may show the other fact.
    let is_ambiguous = uses_marks && tone == Tone::Bad && boxes.len() > 1;
    if is_ambiguous { Vec::new() } else { boxes }
}
