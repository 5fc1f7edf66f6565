//! Moves among the runs of a chart or a table with the arrow keys.
//!
//! A mark is a point or a bar of a chart. A [`Target`] is a mark that opens a run.

use crate::experiments::{Picture, Table, Target};

/// A sideways offset is multiplied by this weight, so that an arrow key prefers marks that lie straight ahead.
const SIDEWAYS_WEIGHT: i32 = 4;

/// The direction of an arrow key.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Arrow {
    /// 1 for right, -1 for left, and otherwise 0.
    right: i8,
    /// 1 for down, -1 for up, and otherwise 0.
    down: i8,
}

impl Arrow {
    /// Reads the `key` of a keyboard event.
    pub fn of_key(key: &str) -> Option<Self> {
        Some(match key {
            "ArrowLeft" => Self { right: -1, down: 0 },
            "ArrowRight" => Self { right: 1, down: 0 },
            "ArrowUp" => Self { right: 0, down: -1 },
            "ArrowDown" => Self { right: 0, down: 1 },
            _ => return None,
        })
    }
}

impl Picture {
    /// Moves from the target `from` to the nearest target in the arrow's direction. Targets are given by their indices.
    pub fn neighbour(&self, from: usize, arrow: Arrow) -> Option<usize> {
        // Distances are measured between bottom left corners, because vertical bars are aligned at the bottom, and
        // horizontal bars on the left.
        let anchor = |target: &Target| {
            let [(left, _top), (_right, bottom)] = target.corners;
            (left, bottom)
        };
        let (x, y) = anchor(self.targets.get(from)?);
        let right = i32::from(arrow.right);
        let down = i32::from(arrow.down);
        let distances = self.targets.iter().map(anchor).enumerate().filter_map(|(index, (other_x, other_y))| {
            // Split the offset into a part in the arrow's direction and a sideways part. For the left arrow, `right` is
            // -1 and `down` is 0, so `ahead` is `x - other_x`, and `sideways` is the vertical offset.
            let ahead = (other_x - x) * right + (other_y - y) * down;
            let sideways = (other_x - x) * down + (other_y - y) * right;
            (ahead > 0).then_some((ahead + SIDEWAYS_WEIGHT * sideways.abs(), index))
        });
        distances.min().map(|(_, index)| index)
    }
}

impl Table {
    /// Moves in the arrow's direction to the nearest cell that opens a run, and returns that cell's row and column.
    /// Moving up or down may also change the column.
    pub fn neighbour(&self, [row, column]: [usize; 2], arrow: Arrow) -> Option<[usize; 2]> {
        let is_ahead = |[other_row, other_column]: &[usize; 2]| {
            // An ordering converts to -1, 0 or 1.
            let (down, right) = (other_row.cmp(&row) as i8, other_column.cmp(&column) as i8);
            down == arrow.down && (arrow.right == 0 || right == arrow.right)
        };
        let distance =
            |[other_row, other_column]: &[usize; 2]| (other_row.abs_diff(row), other_column.abs_diff(column));
        self.cells_with_runs().filter(is_ahead).min_by_key(distance)
    }

    /// Iterates over the row and column of each cell that opens a run.
    pub fn cells_with_runs(&self) -> impl Iterator<Item = [usize; 2]> {
        self.rows.iter().enumerate().flat_map(|(row, cells)| {
            cells.iter().enumerate().filter(|(_, cell)| cell.run.is_some()).map(move |(column, _)| [row, column])
        })
    }
}
