//! Draws the sides of a network partition in a diagram whose logs are rows.
//!
//! Each side has an area and a title. A side may also have a *boundary*: the vertical line that shows where the
//! committed entries end.

use super::{Rows, SIDE_DETOUR};
use crate::Rect;
use crate::diagram::canvas::Canvas;
use crate::diagram::logs::Slots;
use crate::diagram::logs::sides::Side;
use crate::diagram::routing::Division;
use crate::graphics::scale::space;
use crate::layout::Point;

impl Rows<'_> {
    /// Reserves an area for each side, and a partition line between adjacent sides. The lines extend beyond the rows,
    /// so that they also cross the routes that lead around the rows.
    pub(super) fn divide(&self, canvas: &mut Canvas<'_>, area: Rect, side_boxes: &[Rect]) {
        // Each area extends almost to the partition line, but not beyond the right edge of the view.
        let padding = (self.divider_height() / 2.0 - space::L).min(canvas.view().right() - area.right());
        let areas = side_boxes.iter().map(|side| side.expanded(padding)).collect();
        let line_span =
            area.with_left(area.left() - self.margin).expanded(SIDE_DETOUR + space::L).clipped(canvas.view());
        // A client that belongs to no side can reach every node. If that holds for all clients, the line stops at the
        // right end of the rows, so that the clients' messages can pass it.
        let clients_reach_all =
            canvas.sizing.scene.clients.iter().all(|client| self.sides.neutral.contains(&client.id));
        let line_span = if clients_reach_all { line_span.with_right(area.right()) } else { line_span };
        let level_line = |y: f64| Rect { centre: Point { y, ..line_span.centre }, height: 0.0, ..line_span };
        let lines = side_boxes.windows(2).map(|pair| level_line(pair[0].bottom().midpoint(pair[1].top()))).collect();
        // A node without a log, such as a controller, sends its messages through the gaps between the rows' headings.
        // Without such a node, those gaps are free for the label of the partition line.
        let has_free_headings = canvas.sizing.scene.cards.len() == self.logs.logs.len();
        let division = Division::new(canvas.sizing.scene, areas, self.sides.largest());
        canvas.reserved.division = Some(Division { has_free_headings, lines, ..division });
    }

    /// Draws the title and the boundary of a side, and returns the box of the boundary if there is one. The boundary's
    /// labels go into `label_line`, which is below the rows. If `label_line` is `None`, the labels follow the title.
    pub(super) fn paint_boundary(
        &self,
        canvas: &mut Canvas<'_>,
        side: &Side<'_>,
        slots: &Slots,
        side_area: Rect,
        mut title: Rect,
        label_line: Option<Rect>,
    ) -> Option<Rect> {
        if self.sides.is_divided() {
            let title_end = side.paint_title(canvas, self.logs, title, self.font_size());
            title = title.with_left(title_end + space::XL);
        }
        let boundaries = self.logs.shown_boundaries();
        let boundary = boundaries.iter().find(|boundary| side.logs.iter().any(|log| log.id == boundary.owner))?;
        // The boundary's line runs from the top to the bottom of `extent`.
        let extent = match label_line {
            Some(line) => line.with_top(title.bottom() - space::M),
            None => side_area.with_top(title.top()).with_bottom(side_area.bottom() + space::S),
        };
        boundary.paint(canvas, slots, self.logs.first_index, extent, label_line.unwrap_or(title), self.font_size())
    }
}
