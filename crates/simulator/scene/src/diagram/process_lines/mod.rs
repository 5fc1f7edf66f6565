//! [`ProcessLines`]: the parts that [`super::Lanes`] and [`super::SpaceTime`] share. Each process has a *lane*, a line
//! along which time runs. This module draws the lanes, the partitions between them and the trails of past messages. It
//! also lets the user issue requests by gestures on a lane.
//!
//! "Along" is the direction of time, and "across" is the direction from lane to lane.

mod partitions;
mod trails;

pub use partitions::{DrawnPartition, LanePartition};
pub use trails::{DrawnPast, DrawnTrail};

use super::Chip;
use super::canvas::{Canvas, Layer};
use crate::graphics::scale::line;
use crate::graphics::{Ink, Item, LaneGrid, Shape};
use crate::layout::Point;
use crate::{Rect, Text};
use consistory_kernel::ProcessId;

/// The width of the area around a lane in which a gesture starts.
const CONTROL_WIDTH: f64 = 36.0;

/// The statements that gestures on the lanes of a space-time diagram issue. In them, `{from}` stands for the process at
/// whose lane the gesture starts, and `{to}` for the one at whose lane a drag ends.
#[derive(Clone, Debug, PartialEq)]
pub struct Gestures {
    drag: &'static str,
    click: Option<&'static str>,
    hint: Text,
}

/// A process's lane in a space-time diagram, with the scenario statements that gestures on it issue.
#[derive(Clone, Debug, PartialEq)]
pub struct LaneControl {
    /// Where a gesture on the lane starts, in CSS pixels. The lane runs along its middle.
    pub area: Rect,
    /// The statement of a click.
    pub click: Option<String>,
    /// The statement of a drag to each of [the lanes](crate::figure::Drawing::controls), or `None` for this lane
    /// itself.
    pub drags: Vec<Option<String>>,
    /// The sentence that explains the gestures.
    pub hint: Text,
}

impl Gestures {
    /// Declares the statement of a drag, such as `send {from} {to}`. `hint` tells the user about the gestures.
    pub fn new(drag: &'static str, hint: Text) -> Self {
        Self { drag, click: None, hint }
    }

    /// Declares the statement of a click, such as `event {from}`.
    #[must_use]
    pub fn click(self, statement: &'static str) -> Self {
        Self { click: Some(statement), ..self }
    }

    /// Adds a control for each process, given the area of its lane.
    fn add_controls(&self, canvas: &mut Canvas<'_>, lanes: &[(ProcessId, Rect)]) {
        let names: Vec<String> = lanes.iter().map(|(id, _)| canvas.name(*id)).collect();
        for ((_, area), from) in lanes.iter().zip(&names) {
            let drag = |to: &String| (to != from).then(|| self.drag.replace("{from}", from).replace("{to}", to));
            canvas.drawing.controls.push(LaneControl {
                area: *area,
                click: self.click.map(|click| click.replace("{from}", from)),
                drags: names.iter().map(drag).collect(),
                hint: self.hint.clone(),
            });
        }
    }
}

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
    pub(super) partitions: Vec<LanePartition>,
}

impl ProcessLines {
    /// Returns the index and the process of each lane that starts with a card.
    pub(super) fn cards(&self) -> impl Iterator<Item = (usize, ProcessId)> {
        let card = |(lane, head): (usize, &Head)| if let Head::Card(id) = head { Some((lane, *id)) } else { None };
        self.heads.iter().enumerate().filter_map(card)
    }

    /// Returns the process of a lane, or `None` if the lane starts with a label instead of a card.
    pub(super) fn process(&self, lane: usize) -> Option<ProcessId> {
        if let Head::Card(id) = self.heads.get(lane)? { Some(*id) } else { None }
    }

    pub(super) fn processes(&self) -> impl Iterator<Item = ProcessId> {
        self.cards().map(|(_, id)| id)
    }

    /// Adds the line of each lane to `item` and draws the item. Also lets the lanes respond to gestures. `start`
    /// returns the point at which a lane's line starts.
    pub(super) fn paint(&self, canvas: &mut Canvas<'_>, grid: &LaneGrid, item: Item, start: &dyn Fn(usize) -> Point) {
        let lines = (0..self.heads.len()).map(|lane| [start(lane), grid.at(lane, grid.along.end)]);
        canvas.add(Layer::Frames, item.with(Shape::segments(lines).stroked(Ink::Line, line::REGULAR)));
        canvas.routing.past.lanes.extend(self.processes());
        if let Some(gestures) = &self.gestures {
            let area = |lane| grid.strip(grid.across(lane), grid.along.clone(), CONTROL_WIDTH);
            let areas: Vec<_> = self.cards().map(|(lane, id)| (id, area(lane))).collect();
            gestures.add_controls(canvas, &areas);
        }
    }

    /// Adds a lane to the figure's description for screen readers. `entries` describe what happens on the lane.
    pub(super) fn describe(&self, canvas: &mut Canvas<'_>, lane: usize, mut entries: Vec<String>) {
        let name = match &self.heads[lane] {
            Head::Card(id) => canvas.name(*id),
            Head::Label(label) => label.describe(canvas),
        };
        entries.retain(|entry| !entry.is_empty());
        canvas.describe(format!("{name}: {}", entries.join(", ")));
    }
}
