//! [`ProcessLines`]: what [`super::Lanes`] and [`super::SpaceTime`] share: a line for each process, its gestures and its
//! description, and the trails of messages.

use super::canvas::{Canvas, Layer};
use super::{Chip, Gestures, Stroke};
use crate::graphics::card_parts::cross;
use crate::graphics::scale::line;
use crate::graphics::{Ink, Item, LaneGrid, Shape};
use crate::layout::Point;
use crate::{Rect, Tone};
use consistory_kernel::ProcessId;

/// The width of the area around a lane in which a gesture starts.
const CONTROL_WIDTH: f64 = 36.0;

/// What is at the start of a lane.
#[derive(Clone, Debug, PartialEq)]
pub(super) enum Head {
    Card(ProcessId),
    Label(Box<Chip>),
}

/// The lanes of a diagram, without what happens on them.
#[derive(Clone, Debug, Default, PartialEq)]
pub(super) struct ProcessLines {
    pub(super) heads: Vec<Head>,
    pub(super) gestures: Option<Gestures>,
}

impl ProcessLines {
    /// Returns the lanes that are headed by cards.
    pub(super) fn cards(&self) -> impl Iterator<Item = (usize, ProcessId)> {
        let card = |(lane, head): (usize, &Head)| if let Head::Card(id) = head { Some((lane, *id)) } else { None };
        self.heads.iter().enumerate().filter_map(card)
    }

    pub(super) fn processes(&self) -> impl Iterator<Item = ProcessId> {
        self.cards().map(|(_, id)| id)
    }

    /// Draws the lines as one item, and lets them respond to gestures. `start` returns where the line of a lane starts.
    pub(super) fn paint(&self, canvas: &mut Canvas<'_>, grid: &LaneGrid, item: Item, start: &dyn Fn(usize) -> Point) {
        let lines = (0..self.heads.len()).map(|lane| [start(lane), grid.at(lane, grid.along.end)]);
        canvas.add(Layer::Frames, item.with(Shape::segments(lines).stroked(Ink::Line, line::REGULAR)));
        if let Some(gestures) = &self.gestures {
            let area = |lane| grid.strip(grid.across(lane), grid.along.clone(), CONTROL_WIDTH);
            gestures.add_controls(canvas, &self.cards().map(|(lane, id)| (id, area(lane))).collect::<Vec<_>>());
        }
    }

    /// Adds a lane to the text alternative, with what happens on it.
    pub(super) fn describe(&self, canvas: &mut Canvas<'_>, lane: usize, mut entries: Vec<String>) {
        let name = match &self.heads[lane] {
            Head::Card(id) => canvas.name_of(&(*id).into()),
            Head::Label(label) => label.describe(canvas),
        };
        entries.retain(|entry| !entry.is_empty());
        canvas.describe(format!("{name}: {}", entries.join(", ")));
    }
}

/// Draws the trail of a lost message, which ends in a cross.
pub(super) fn lost_trail(key: &str, start: Point, end: Point) -> Item {
    let line = Stroke::thin(Tone::Bad).apply(Shape::polyline(&[start, end]));
    Item::new(key, Rect::around_points(&[start, end])).with(line).with(cross(end))
}
