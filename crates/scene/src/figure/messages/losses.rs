//! Finds where on its way a lost message ends: at the partition's line, at its receiver, or in between.

use super::MessageContext;
use super::tracks::{Motion, Span};
use crate::diagram::routing::ROUTE_LENGTH_MIN;
use crate::figure::PartitionLine;
use crate::graphics::Path;
use crate::graphics::scale::symbol;
use crate::layout::Point;
use crate::{Fate, Loss, Message, Rect, Route};
use consistory_kernel::{ProcessId, Time};

/// The number of pieces in which a path is tested against a partition line.
const SAMPLES: u32 = 80;

/// Returns the part of its path at which a message is lost. On a time axis, only its own partition stops it.
pub(super) fn part(message: &Message, motion: Motion, is_timed: bool, cx: &MessageContext<'_>) -> f64 {
    let flight = &message.flight;
    let on_the_way = if motion.rest.is_some() { motion.stop } else { motion.part(flight.progress(Time::MAX)).max(0.5) };
    let is_dropped = matches!(flight.fate, Fate::Doomed { .. }) && message.loss != Some(Loss::Receiver);
    let own = if is_dropped { on_the_way } else { motion.stop };
    let is_separated = cx.diagram.routing.separates(flight.from, flight.to);
    if !is_at_partition(message, cx) && (is_timed || !is_separated) {
        return own;
    }
    let line = crossing(&motion.path, cx.partition).or_else(|| nearest(&motion.path, cx.partition));
    // A message that is lost for another reason does not get beyond the line either.
    line.map_or(own, |line| if is_at_partition(message, cx) { line } else { own.min(line / 2.0) })
}

/// Returns a straight way to the partition's line for a stopped message whose own way goes around the end of that line,
/// or through a gap in it.
pub(super) fn diverted(message: &Message, motion: Motion, cx: &MessageContext<'_>) -> Option<Motion> {
    if !is_at_partition(message, cx) || crossing(&motion.path, cx.partition).is_some() {
        return None;
    }
    let start = motion.path.at(motion.arrow.start);
    let nearest = motion.path.at(nearest(&motion.path, cx.partition)?);
    let is_clear = |end: Point| {
        let mut cards = cx.layout.boxes().map(|(_, card)| card.expanded(-1.0));
        cards.all(|card| parts().step_by(4).all(|part| !card.contains(start.toward(end, part))))
    };
    // The arrow needs room for its label.
    let cost = |end: &Point| end.distance(nearest) + 2.0 * (ROUTE_LENGTH_MIN - end.distance(start)).max(0.0);
    let inner = cx.partition.iter().flat_map(|line| line.points.windows(3)).map(|points| points[1]);
    let mut ends: Vec<Point> = inner.collect();
    ends.sort_by(|one, other| cost(one).total_cmp(&cost(other)));
    let end = ends.iter().find(|end| is_clear(**end)).or(ends.first())?;
    let reach = (ROUTE_LENGTH_MIN / start.distance(*end).max(1.0)).max(2.0);
    let path = Path::Curve(Route::straight(start, start.toward(*end, reach)));
    Some(Motion { path, arrow: Span::WHOLE, travel: Span::WHOLE, stop: 1.0, rest: None })
}

/// Returns whether a message ends at the line of the current partition. Without a known cause, any lost message does.
fn is_at_partition(message: &Message, cx: &MessageContext<'_>) -> bool {
    let flight = &message.flight;
    match message.loss {
        Some(loss) => loss == Loss::Partition && cx.diagram.routing.separates(flight.from, flight.to),
        None => matches!(flight.fate, Fate::Doomed { .. }),
    }
}

/// Returns evenly spaced parts of a path, from 0 to 1.
pub(super) fn parts() -> impl Iterator<Item = f64> {
    (0..=SAMPLES).map(|step| f64::from(step) / f64::from(SAMPLES))
}

/// Returns the part at which the segment from `start` to `end` crosses a line, if it does.
pub(super) fn crosses(start: Point, end: Point, lines: &[PartitionLine]) -> Option<f64> {
    let side = |from: Point, to: Point, point: Point| {
        (to.x - from.x) * (point.y - from.y) - (to.y - from.y) * (point.x - from.x)
    };
    lines.iter().flat_map(|line| line.points.windows(2)).find_map(|piece| {
        let [before, after] = [start, end].map(|point| side(piece[0], piece[1], point));
        let is_between =
            (before > 0.0) != (after > 0.0) && side(start, end, piece[0]) * side(start, end, piece[1]) <= 0.0;
        is_between.then(|| before / (before - after))
    })
}

/// Returns the first part at which a path crosses a line.
pub(super) fn crossing(path: &Path, lines: &[PartitionLine]) -> Option<f64> {
    let step = 1.0 / f64::from(SAMPLES);
    parts().skip(1).find_map(|part| Some(part - step + step * crosses(path.at(part - step), path.at(part), lines)?))
}

/// Returns the part of a path that is nearest to a line, for a path that passes through a gap in it.
fn nearest(path: &Path, lines: &[PartitionLine]) -> Option<f64> {
    let distance = |part: f64| {
        let at = path.at(part);
        lines.iter().flat_map(|line| &line.points).map(|point| point.distance(at)).reduce(f64::min)
    };
    let distances = parts().filter_map(|part| Some((part, distance(part)?)));
    distances.min_by(|(_, one), (_, other)| one.total_cmp(other)).map(|(part, _)| part)
}

/// Returns the straight route of a message that a partition line stops before it meets a card. It need not go around those
/// behind the line.
pub(super) fn toward_partition(message: &Message, cx: &MessageContext<'_>) -> Option<Route> {
    let flight = &message.flight;
    if !is_at_partition(message, cx) || cx.layout.reserved.division.is_none() {
        return None;
    }
    let from = cx.layout.rect(flight.from)?.expanded(symbol::DOT);
    let to = cx.layout.rect(flight.to)?.centre;
    // A receiver that is behind another would get the same line.
    let is_hidden = |(id, card): &(ProcessId, Rect)| {
        *id != flight.to
            && *id != flight.from
            && (1..SAMPLES).any(|step| card.contains(from.centre.toward(to, f64::from(step) / f64::from(SAMPLES))))
    };
    let turn = if cx.layout.boxes().any(is_hidden) { 0.16 } else { 0.0 };
    let to = Point { x: to.x - turn * (to.y - from.centre.y), y: to.y + turn * (to.x - from.centre.x) };
    let route = Route::straight(from.edge_toward(to), to);
    let end = crossing(&Path::Curve(route), cx.partition)?;
    let mut points = (1..=SAMPLES).map(|step| route.at(end * f64::from(step) / f64::from(SAMPLES)));
    points.all(|point| cx.layout.boxes().all(|(_, card)| !card.contains(point))).then_some(route)
}
