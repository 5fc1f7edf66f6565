//! A message in flight ends where the run will end it, and the description lists it.

use super::{Defects, Frame};
use consistory_kernel::{Fate, ProcessStatus};
use consistory_scene::figure::{Partition, Track};
use consistory_scene::layout::Point;
use consistory_scene::{Delivery, separates};
use consistory_session::LiveRun;
use consistory_session::export::Wording;

/// The greatest distance in CSS pixels between a cross and the nearest point of the line that it is on.
const ON_LINE: f64 = 8.0;
/// The number of messages up to which the description lists them all.
const LISTED_MAX: usize = 24;

pub(super) fn defects(run: &LiveRun, frame: &Frame, wording: &Wording<'_>) -> Defects {
    let world = run.timeline().world();
    let sides = frame.scene.sides();
    let partition = Partition::new(&frame.figure.layout, &frame.scene.groups);
    let line: Vec<Point> = partition.lines.into_iter().flat_map(|line| line.points).collect();
    let is_on_line = |cross: Point| line.iter().any(|point| distance(*point, cross) <= ON_LINE);
    let lanes = &frame.figure.drawing.past().lanes;
    let mut found = Defects::new();
    for track in &frame.layer.tracks {
        let flight = &track.message.flight;
        let ends = format!("{} → {}", (wording.name)(flight.from), (wording.name)(flight.to));
        let is_separated = separates(&sides, flight.from, flight.to);
        let Some(own) = world.flights().find(|own| own.id == flight.id) else {
            if is_separated && track.message.delivery == Delivery::Arrived {
                found.insert("a delivered message passes the partition", ends);
            }
            continue;
        };
        if frame.scene.flights.len() <= LISTED_MAX && !frame.description.contains(&ends) {
            found.insert("the description lacks a message", ends.clone());
        }
        let is_down = world.process(flight.to).is_some_and(|receiver| receiver.status == ProcessStatus::Crashed);
        // A message between processes of which one has no lane is not on the time axis.
        let has_line =
            !line.is_empty() && [flight.from, flight.to].iter().all(|id| lanes.is_empty() || lanes.contains(id));
        let ends_elsewhere = matches!(own.fate, Fate::Held { .. } | Fate::Doomed { wall: false, .. });
        let defect = match (own.fate, track.cross()) {
            (Fate::Doomed { .. }, None) => "a message that will be lost has no cross",
            (Fate::Travelling, None) if is_separated => "a message passes the partition",
            (_, Some(cross)) if !ends_elsewhere && is_separated && has_line && !is_on_line(cross) => {
                "a stopped message misses the line"
            }
            (Fate::Travelling, Some(_)) if !is_down && world.network().can_reach(flight.from, flight.to) => {
                "a message that will arrive has a cross"
            }
            (Fate::Travelling, Some(cross)) if !is_separated && is_down && is_near_sender(track, cross) => {
                "a message to a crashed node ends near its sender"
            }
            _ => continue,
        };
        found.insert(defect, ends);
    }
    for side in &sides {
        let names: Vec<String> = side.iter().map(|id| (wording.name)(*id)).collect();
        if !frame.description.contains(&names.join(", ")) {
            found.insert("the description lacks a side of the partition", names.join(", "));
        }
    }
    found
}

fn is_near_sender(track: &Track, cross: Point) -> bool {
    distance(track.route.at(0.0), cross) < distance(track.route.at(1.0), cross) / 2.0
}

fn distance(one: Point, other: Point) -> f64 {
    (one.x - other.x).hypot(one.y - other.y)
}
