//! Joins the members of a partition's group that other groups separate, so that each side is one region.

use super::contour::Field;
use super::distance;
use crate::Rect;
use crate::figure::Layout;
use crate::figure::canvas::whole;
use std::cmp::Reverse;
use std::collections::BinaryHeap;

/// The least distance of a corridor from other groups, in unscaled CSS pixels.
const CLEARANCE: f64 = 14.0;
/// The cost of a step, of a step at the least distance from another group, and of one that is nearer to it than to its own.
const STEP_COST: f64 = 10.0;
const NEAR_COST: f64 = 60.0;
const FOREIGN_COST: f64 = 100.0;

/// Adds points to the groups that join their members within `area`, as far as there is room. Groups whose sides are
/// connected anyway stay as they are.
pub(super) fn connect(layout: &Layout, area: Rect, groups: &mut Vec<Vec<Rect>>) {
    let (mut joined, mut is_needed) = (groups.clone(), false);
    for index in (0..groups.len()).filter(|index| groups[*index].len() > 1) {
        let points = corridors(layout, area, &groups[index], &others(&joined, index));
        let foreign = others(groups, index);
        is_needed |=
            points.iter().any(|point| distance(&foreign, point.centre) < distance(&groups[index], point.centre));
        joined[index].extend(points);
    }
    if is_needed {
        *groups = joined;
    }
}

/// Returns the boxes of all groups but one.
pub(super) fn others(groups: &[Vec<Rect>], own: usize) -> Vec<Rect> {
    [groups[..own].concat(), groups[own + 1..].concat()].concat()
}

/// Returns the grid points on the cheapest paths from a group's first member to the others, by Dijkstra's algorithm.
fn corridors(layout: &Layout, area: Rect, own: &[Rect], foreign: &[Rect]) -> Vec<Rect> {
    let costs = Field::new(layout, &|point| {
        let (near, least) = (distance(foreign, point), CLEARANCE * layout.scale);
        if near < least || !area.contains(point) {
            return f64::INFINITY;
        }
        STEP_COST + NEAR_COST * least / near + if near < distance(own, point) { FOREIGN_COST } else { 0.0 }
    });
    let start = costs.index_of(own[0].centre);
    let (mut previous, mut queue) = (vec![None; costs.values.len()], BinaryHeap::from([Reverse((0, start))]));
    // A step's cost depends only on where it ends, so the first path to a point is the cheapest.
    while let Some(Reverse((cost, at))) = queue.pop() {
        for next in costs.neighbours(at).filter(|next| *next != start && costs.values[*next].is_finite()) {
            if previous[next].is_none() {
                previous[next] = Some(at);
                queue.push(Reverse((cost + whole(costs.values[next]), next)));
            }
        }
    }
    let mut points = Vec::new();
    for mut at in own.iter().map(|member| costs.index_of(member.centre)) {
        while let Some(before) = previous[at].take() {
            points.extend(Some(costs.point_of(at)).filter(|point| distance(own, *point) > 0.0));
            at = before;
        }
    }
    points.into_iter().map(|point| Rect::square(point, 0.0)).collect()
}
