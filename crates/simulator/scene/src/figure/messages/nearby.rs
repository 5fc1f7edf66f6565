//! Finds places for a message's label or dot in a picture that is not animated. A message is drawn as a *dot* at its
//! current position, but the dot may be moved to avoid obstacles.
//!
//! A *track* is a message with its path. A position on that path is given as a *fraction* of the way, from 0 to 1.

use super::Track;
use crate::layout::{Point, on_circle};
use crate::{Delivery, Rect};
use consistory_kernel::Time;

/// The number of places that are tried along a route, or around a circle.
const PLACES: u32 = 40;
/// The greatest distance of a dot from its exact position, as a multiple of the dot's radius.
const DOT_OFFSET_MAX: u32 = 30;
/// If a message will be lost, its label is at this fraction of the way to the cross that marks the loss.
const LOST_LABEL_FRACTION: f64 = 0.45;
/// A search distance that includes every position on a route. The distance is a fraction of the route.
pub(super) const WHOLE_ROUTE: f64 = 1.0;
/// The least gap between a dot and an obstacle.
const DOT_GAP: f64 = 0.5;

/// Returns the points on a track's arrow at which its label may be placed. See [`nearby_fractions`] for their order.
pub(super) fn nearby(track: &Track, time: Time, reach: f64) -> impl Iterator<Item = Point> + use<> {
    let path = track.motion.path;
    nearby_fractions(track, time, reach).map(move |fraction| path.at(fraction))
}

/// Returns the fractions of a track's path at which its label may be placed.
///
/// The ideal position comes first. The others follow on alternating sides, up to the distance `reach`, which is also a
/// fraction of the path.
pub(super) fn nearby_fractions(track: &Track, time: Time, reach: f64) -> impl Iterator<Item = f64> + use<> {
    let motion = track.motion;
    let lost_at = track.lost_at;
    let best = match (motion.slowest_at, lost_at) {
        // Some messages slow down at one position, so that they can be read. The label belongs there.
        (Some(slowest_at), _) => slowest_at,
        // A message that has arrived or been lost has its label in the middle.
        _ if track.message.delivery != Delivery::Pending => 0.5,
        // The label of a message that will be lost leaves both its sender and its cross visible.
        (None, Some(lost_at)) => LOST_LABEL_FRACTION * lost_at,
        (None, None) => motion.fraction_at(track.message.flight.progress(time)),
    };
    let end = lost_at.unwrap_or(motion.arrow.end);
    let shifts = (0..=PLACES).map(|step| f64::from(step) / f64::from(PLACES)).take_while(move |shift| *shift <= reach);
    let fractions = shifts.flat_map(move |shift| [best - shift, best + shift]);
    fractions.filter(move |fraction| (motion.arrow.start..=end).contains(fraction))
}

/// Returns the nearest place at which a dot covers no obstacle: on its route if there is room, and otherwise on ever
/// wider circles around its exact position.
pub(super) fn dot_place(track: &Track, time: Time, obstacles: &[Rect]) -> Point {
    let radius = track.radius();
    let exact = track.position(track.message.flight.progress(time));
    // Returns evenly spaced points on a circle around the exact position.
    let circle = |distance_in_radii: u32| {
        let bounds = Rect::square(exact, f64::from(distance_in_radii) * radius);
        (0..PLACES).map(move |step| bounds.on_ring(on_circle(f64::from(step) / f64::from(PLACES)), 1.0))
    };
    let mut places = nearby(track, time, WHOLE_ROUTE).chain((1..=DOT_OFFSET_MAX).flat_map(circle));
    places.find(|place| Rect::square(*place, radius).is_clear_of(obstacles, DOT_GAP)).unwrap_or(exact)
}
