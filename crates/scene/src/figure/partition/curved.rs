//! Divides a figure whose cards stay in place: smooth lines run midway between the groups.

use super::contour::Field;
use super::{Partition, PartitionLine, corridors, outside, straight};
use crate::Rect;
use crate::figure::layout::{Layout, MARGIN_TOP};
use crate::figure::network::PARTITION_WIDTH;
use crate::graphics::scale::space;
use crate::layout::Point;
use consistory_kernel::ProcessId;

/// The greatest distance of the line from the smaller of two sides, in unscaled CSS pixels.
const REACH: f64 = 44.0;

pub(super) fn partition(layout: &Layout, groups: &[Vec<ProcessId>]) -> Partition {
    let area = area(layout).expanded(-1.0);
    if let Some(partition) = straight_partition(layout, groups) {
        return partition;
    }
    let open = open_clients(layout, groups);
    let (groups, lines) = divide(layout, groups);
    let members = groups.iter().flatten().copied().reduce(Rect::union).unwrap_or(area);
    let area = straight::without(area, members, &open);
    let side = |(index, own): (usize, &Vec<Rect>)| {
        let foreign = corridors::others(&groups, index);
        let reach = reach(layout, &groups, index);
        let depth = |point| lead(own, &foreign, point, reach).min(-area.gap(Rect::square(point, 0.0)));
        Field::new(layout, &depth).contours(&|_| true)
    };
    Partition { sides: groups.iter().enumerate().map(side).collect(), lines, open, ..Partition::default() }
}

/// Returns the partition by one straight line, if there are two sides and room for it.
fn straight_partition(layout: &Layout, groups: &[Vec<ProcessId>]) -> Option<Partition> {
    let content = &layout.reserved.content;
    let [mut first, mut second] = <[Vec<Rect>; 2]>::try_from(boxes_with_parts(layout, groups)).ok()?;
    // A frame that holds or is headed by the members of only one side belongs to that.
    let is_on = |member: Rect, frame: Rect| {
        member.gap(frame) < space::L * layout.scale && (frame.left()..frame.right()).contains(&member.centre.x)
    };
    for frame in content {
        match [&first, &second].map(|side| side.iter().any(|member| is_on(*member, *frame))) {
            [true, false] => first.push(*frame),
            [false, true] => second.push(*frame),
            _ => {}
        }
    }
    let open = open_clients(layout, groups);
    let members = boxes(layout, groups).concat().into_iter().reduce(Rect::union)?;
    let divide =
        |area| straight::partition([&first, &second], &open, straight::without(area, members, &open), layout.scale);
    let near = area(layout).expanded(-1.0);
    let partition = divide(near)?;
    // A level line also passes what is drawn beside the cards.
    let ends = Rect::around_points(&partition.lines.first()?.points);
    let whole = Rect::from_edges(space::M, near.top(), layout.width - space::M, near.bottom());
    if ends.height < 1.0 { divide(whole.union(near)) } else { Some(partition) }
}

/// Returns the lines between groups of cards and clients.
///
/// A node in no group forms its own. A client in no group can reach every node, so no line is drawn where such a client
/// is nearest. A line is interrupted where it would enter a diagram's frame, table or other content. If that would hide
/// most of it, it goes around the content instead.
pub fn partition_lines(layout: &Layout, groups: &[Vec<ProcessId>]) -> Vec<PartitionLine> {
    divide(layout, groups).1
}

fn open_clients(layout: &Layout, groups: &[Vec<ProcessId>]) -> Vec<Rect> {
    let is_open = |(id, _): &&(ProcessId, Rect)| !groups.iter().any(|group| group.contains(id));
    layout.clients.iter().filter(is_open).map(|(_, rect)| *rect).collect()
}

/// Returns the boxes that belong to each side, the side with the most processes first.
fn boxes_with_parts(layout: &Layout, groups: &[Vec<ProcessId>]) -> Vec<Vec<Rect>> {
    let mut groups = boxes(layout, groups);
    // Of two equal sides, one of clients alone is the one without a tint.
    let has_node = |group: &[Rect]| {
        layout.cards.iter().filter_map(|(id, _)| layout.outline(*id)).any(|card| group.contains(&card))
    };
    groups.sort_by_key(|group| (core::cmp::Reverse(group.len()), has_node(group)));
    for (id, part) in &layout.reserved.parts {
        if let Some(group) = layout.outline(*id).and_then(|card| groups.iter_mut().find(|group| group.contains(&card)))
        {
            group.push(*part);
        }
    }
    groups
}

/// Returns the boxes that belong to each side, and the lines between the sides.
fn divide(layout: &Layout, groups: &[Vec<ProcessId>]) -> (Vec<Vec<Rect>>, Vec<PartitionLine>) {
    let open = open_clients(layout, groups);
    let mut groups = boxes_with_parts(layout, groups);
    corridors::connect(layout, area(layout).expanded(-space::XXS), &mut groups);
    let (direct, content) = (boundaries(layout, &groups, &open), &layout.reserved.content);
    let mut visible = outside(content, 1.0, layout, &direct);
    let length = |lines: &[PartitionLine]| lines.iter().map(|line| line.points.len()).sum::<usize>();
    if !content.is_empty() && 2 * length(&visible) < length(&direct) {
        add_content(layout, &mut groups);
        visible = outside(content, 1.0, layout, &boundaries(layout, &groups, &open));
    }
    (groups, visible)
}

/// Returns the area that is divided. In a diagram, it keeps clear of the top margin and of the note.
fn area(layout: &Layout) -> Rect {
    let near = layout.network_area();
    let touching = layout.reserved.content.iter().filter(|rect| rect.gap(near) < 0.0);
    let view = Rect::from_top_left(0.0, 0.0, layout.width, layout.height);
    let area = touching.map(|rect| rect.expanded(space::M).clipped(view)).fold(near, Rect::union);
    let half = PARTITION_WIDTH / 2.0 * layout.scale;
    if layout.note_top >= layout.height {
        return area;
    }
    let highest = layout.boxes().map(|(_, rect)| rect.top()).fold(MARGIN_TOP * layout.scale, f64::min);
    let (top, bottom) = (area.top().max(highest - half), area.bottom().min(layout.note_top - half));
    Rect::from_top_left(area.left(), top, area.width, bottom - top)
}

/// Returns the lines between all pairs of groups.
fn boundaries(layout: &Layout, groups: &[Vec<Rect>], open: &[Rect]) -> Vec<PartitionLine> {
    let mut lines = Vec::new();
    for first in 0..groups.len() {
        for second in first + 1..groups.len() {
            lines.extend(between(layout, groups, open, first, second));
        }
    }
    lines
}

/// Adds each outermost piece of a diagram's content to the group that is nearest to it.
fn add_content(layout: &Layout, groups: &mut [Vec<Rect>]) {
    let (content, processes) = (&layout.reserved.content, groups.to_vec());
    let is_nested = |rect: Rect| content.iter().any(|other| *other != rect && other.encloses(rect));
    for rect in content.iter().copied().filter(|rect| !is_nested(*rect)) {
        let gap = |group: &[Rect]| group.iter().map(|process| process.gap(rect)).fold(f64::INFINITY, f64::min);
        let nearest = groups.iter_mut().zip(&processes).min_by(|(_, one), (_, other)| gap(one).total_cmp(&gap(other)));
        if let Some((group, _)) = nearest {
            group.push(rect);
        }
    }
}

fn boxes(layout: &Layout, groups: &[Vec<ProcessId>]) -> Vec<Vec<Rect>> {
    let mut boxes: Vec<Vec<Rect>> = Vec::new();
    for group in groups {
        boxes.push(group.iter().filter_map(|id| layout.outline(*id)).collect());
    }
    for (id, rect) in &layout.cards {
        if !groups.iter().any(|group| group.contains(id)) {
            boxes.push(vec![layout.outline(*id).unwrap_or(*rect)]);
        }
    }
    boxes.retain(|group| !group.is_empty());
    boxes
}

/// Returns how far a side extends around its members. The smaller of two keeps out of the way of the other's messages, unless
/// it would then fall apart.
fn reach(layout: &Layout, sides: &[Vec<Rect>], side: usize) -> f64 {
    let ([_, smaller], 1) = (sides, side) else { return f64::INFINITY };
    let reach = REACH * layout.scale;
    let mut apart = smaller.clone();
    let mut joined: Vec<Rect> = apart.pop().into_iter().collect();
    while let Some(member) = joined.pop() {
        joined.extend(apart.extract_if(.., |other| other.gap(member) < reach));
    }
    if apart.is_empty() { reach } else { f64::INFINITY }
}

/// Returns how deep a point is in the region of a side, which is negative outside it.
fn lead(own: &[Rect], foreign: &[Rect], point: Point, reach: f64) -> f64 {
    let away = distance(own, point);
    (distance(foreign, point) - away).min(2.0 * (reach - away))
}

pub(super) fn distance(group: &[Rect], point: Point) -> f64 {
    group.iter().map(|rect| rect.distance(point)).fold(f64::INFINITY, f64::min)
}

/// Traces the boundary between two groups by marching squares over the difference of their distances, wherever no third
/// group is nearer.
fn between(layout: &Layout, groups: &[Vec<Rect>], open: &[Rect], first: usize, second: usize) -> Vec<PartitionLine> {
    let reach = reach(layout, groups, second);
    let field = Field::new(layout, &|point| -lead(&groups[second], &groups[first], point, reach));
    let area = area(layout).expanded(0.5);
    let is_boundary = |point: Point| {
        let nearest = distance(&groups[first], point).min(distance(&groups[second], point));
        let is_open = distance(open, point) < nearest;
        !is_open
            && area.contains(point)
            && groups
                .iter()
                .enumerate()
                .all(|(index, group)| index == first || index == second || distance(group, point) >= nearest)
    };
    field.contours(&is_boundary).into_iter().map(|points| PartitionLine { points }).collect()
}
