//! Draws *cuts*: lines across the lanes, such as a snapshot's cut or a recovery line. Each point of a cut is a lane
//! and a time.

use super::Lanes;
use super::geometry::Geometry;
use crate::Rect;
use crate::diagram::canvas::{Canvas, Layer};
use crate::graphics::scale::space;
use crate::graphics::{Item, Shape};
use crate::layout::Point;

impl Lanes {
    pub(super) fn paint_cuts(&self, canvas: &mut Canvas<'_>, geometry: &Geometry, rect: Rect) {
        for (index, (points, stroke, label)) in self.cuts.iter().enumerate() {
            if !points.iter().any(|(_, time)| geometry.shows(*time)) {
                continue;
            }
            let mut line: Vec<Point> = points.iter().map(|point| geometry.at(*point)).collect();
            // The line reaches a little beyond the first and the last lane.
            let key = format!("{}/cut/{index}", self.key);
            let first = line[0].moved(0.0, -geometry.thickness / 2.0 - space::S);
            let last = line[line.len() - 1].moved(0.0, geometry.thickness / 2.0 + space::S);
            line.insert(0, first);
            line.push(last);
            let item = Item::around(&key, &line).with(stroke.apply(Shape::polyline(&line)));
            canvas.routing.obstacles.add(&line);
            // A line at one instant, such as the present, is drawn behind the intervals and their texts.
            let (_, first_time) = points[0];
            let is_instant = points.iter().all(|(_, time)| *time == first_time);
            canvas.add(if is_instant { Layer::Lines } else { Layer::Labels }, item);
            if let Some(label) = label {
                // The label is placed near an end of the line or near the middle of a segment. Each of those points
                // offers four positions: right, left, above and below.
                let sideways = label.natural_width(canvas) / 2.0 + space::S;
                let midpoints = line.windows(2).map(|pair| pair[0].toward(pair[1], 0.5));
                let offsets = [(sideways, 0.0), (-sideways, 0.0), (0.0, -space::XL), (0.0, space::XL)];
                let around = |at: Point| offsets.map(|(x, y)| Point { x: at.x + x, y: at.y + y });
                let centres = [first, last].into_iter().chain(midpoints).flat_map(around);
                // Places above the lanes are tried last, because the page's buttons may cover them.
                let (above, within): (Vec<Point>, Vec<Point>) = centres.partition(|centre| centre.y < rect.top());
                canvas.float_required(&format!("{key}/label"), label.clone(), [within, above].concat());
            }
        }
    }
}
