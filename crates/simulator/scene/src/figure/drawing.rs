//! [`Drawing`]: a layer of a figure, which back ends only have to copy.

use crate::Rect;
use crate::diagram::process_lines::{DrawnPast, LaneControl};
use crate::diagram::routing::Routing;
use crate::graphics::Item;
use consistory_kernel::ProcessId;

/// The drawn part of a figure.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Drawing {
    /// The items, the topmost last.
    pub items: Vec<Item>,
    /// The size of the drawing's unit in CSS pixels.
    pub scale: f64,
    /// The text alternative, line by line.
    pub description: Vec<String>,
    /// The boxes of all texts and chips in CSS pixels, which the labels of messages avoid if they can.
    pub covered: Vec<Rect>,
    /// The lanes that respond to gestures.
    pub controls: Vec<LaneControl>,
    /// The boxes in CSS pixels that are reserved for the editors of nodes.
    pub inputs: Vec<(ProcessId, Rect)>,
    /// Descriptions of what was truncated or left out for lack of room.
    pub(crate) omissions: Vec<String>,
    /// What the diagram has decided about the routes of messages.
    pub(crate) routing: Routing,
}

impl Drawing {
    /// Returns the trails and the partitions on its time axis, so that tests can compare them with the run.
    pub fn past(&self) -> &DrawnPast {
        &self.routing.past
    }
}
