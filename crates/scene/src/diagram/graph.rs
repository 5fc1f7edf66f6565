//! [`Graph`]: chips on a grid with arrows between them, such as a state machine.

use super::block::{Element, into_block};
use super::chip::Chip;
use super::overlay::Arrow;
use crate::Rect;
use crate::figure::canvas::{CHARACTER, CHIP_HEIGHT, Canvas, Sizing};
use crate::figure::drawing::Align;
use crate::layout::Point;

/// The least and the greatest distance between rows.
const LEVEL: (f64, f64) = (40.0, 76.0);
/// The gap between two columns.
const GAP: f64 = 6.0;

/// Chips at fixed places of a grid. Their size does not depend on which chips are present.
#[derive(Clone, Debug, PartialEq)]
pub struct Graph {
    size: (u16, u16),
    characters: u16,
    nodes: Vec<(String, Chip, (f32, u16))>,
    arrows: Vec<Arrow>,
}

impl Graph {
    /// Creates an empty grid whose columns are `characters` digits wide.
    pub fn new(columns: u16, rows: u16, characters: u16) -> Self {
        Self { size: (columns.max(1), rows.max(1)), characters, nodes: Vec::new(), arrows: Vec::new() }
    }

    /// Adds a chip, with a key that is unique in the diagram. Column 0.5 is between the first two columns.
    pub fn node(&mut self, key: impl Into<String>, chip: Chip, (column, row): (f32, u16)) {
        self.nodes.push((key.into(), chip, (column, row)));
    }

    /// Adds an arrow between two of the chips.
    pub fn arrow(&mut self, arrow: Arrow) {
        self.arrows.push(arrow);
    }
}

impl Element for Graph {
    fn width(&self, _: &Sizing<'_>) -> f64 {
        f64::from(self.size.0) * (f64::from(self.characters) * CHARACTER + GAP) - GAP
    }

    fn height(&self, _: &Sizing<'_>, _: f64) -> f64 {
        CHIP_HEIGHT + f64::from(self.size.1 - 1) * LEVEL.0
    }

    fn is_flexible(&self) -> bool {
        self.size.1 > 1
    }

    fn paint(&self, canvas: &mut Canvas<'_>, rect: Rect) {
        let (columns, levels) = (f64::from(self.size.0), f64::from(self.size.1 - 1));
        let across = (rect.width + GAP) / columns;
        let down = ((rect.height - CHIP_HEIGHT) / levels.max(1.0)).min(LEVEL.1);
        for (key, chip, (column, row)) in &self.nodes {
            let x = rect.centre.x + (f64::from(*column) - (columns - 1.0) / 2.0) * across;
            let centre = Point { x, y: rect.centre.y + (f64::from(*row) - levels / 2.0) * down };
            let is_alone = self.nodes.iter().filter(|(.., (_, other))| other == row).count() == 1;
            let room = if is_alone { rect.width - 2.0 * (x - rect.centre.x).abs() } else { across - GAP };
            chip.paint(canvas, key, chip.rect_at(canvas, centre, room), Align::Middle);
        }
        let described: Vec<String> = self.nodes.iter().map(|(_, chip, _)| chip.describe(canvas)).collect();
        canvas.describe(described.join(", "));
        self.arrows.iter().for_each(|arrow| arrow.paint(canvas));
    }
}

into_block!(Graph);
