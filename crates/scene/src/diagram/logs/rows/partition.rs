//! The sides of a partition among the rows: their areas, their titles and their commit lines.

use super::{Rows, SIDE_DETOUR};
use crate::Rect;
use crate::diagram::canvas::Canvas;
use crate::diagram::logs::Slots;
use crate::diagram::logs::sides::Side;
use crate::diagram::routing::Division;
use crate::graphics::scale::space;
use crate::layout::Point;

impl Rows<'_> {
    /// Gives the sides their areas. The lines between them also cross the detours around the rows.
    pub(super) fn divide(&self, canvas: &mut Canvas<'_>, area: Rect, sides: &[Rect]) {
        let margin = (self.divider() / 2.0 - space::L).min(canvas.view().right() - area.right());
        let areas = sides.iter().map(|own| own.expanded(margin)).collect();
        let across = area.with_left(area.left() - self.margin).expanded(SIDE_DETOUR + space::L).clipped(canvas.view());
        // The messages of clients that reach every side go around the end of the line.
        let is_open = canvas.sizing.scene.clients.iter().all(|client| self.sides.open.contains(&client.id));
        let across = if is_open { across.with_right(area.right()) } else { across };
        let line = |pair: &[Rect]| Rect {
            centre: Point { y: pair[0].bottom().midpoint(pair[1].top()), ..across.centre },
            height: 0.0,
            ..across
        };
        // The messages of a controller travel between the headings.
        let has_free_headings = canvas.sizing.scene.cards.len() == self.logs.logs.len();
        let division = Division::new(canvas.sizing.scene, areas, self.sides.largest());
        canvas.reserved.division =
            Some(Division { lines: sides.windows(2).map(line).collect(), has_free_headings, ..division });
    }

    /// Draws the title and the boundary of a side, which has the area `own`. The labels of the boundary follow the title
    /// unless they have a line `below`. Returns the box of the boundary.
    pub(super) fn paint_boundary(
        &self,
        canvas: &mut Canvas<'_>,
        side: &Side<'_>,
        slots: &Slots,
        own: Rect,
        mut title: Rect,
        below: Option<Rect>,
    ) -> Option<Rect> {
        if self.sides.is_divided() {
            title = title.with_left(side.paint_title(canvas, self.logs, title, self.font_size()) + space::XL);
        }
        let boundaries = self.logs.shown_boundaries();
        let boundary = boundaries.iter().find(|boundary| side.logs.iter().any(|log| log.id == boundary.owner))?;
        let extent = match below {
            Some(below) => below.with_top(title.bottom() - space::M),
            None => own.with_top(title.top()).with_bottom(own.bottom() + space::S),
        };
        boundary.paint(canvas, slots, self.logs.first_index, extent, below.unwrap_or(title), self.font_size())
    }
}
