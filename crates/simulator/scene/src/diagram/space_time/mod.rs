//! [`SpaceTime`]: events as boxes on the lanes of their processes, with the messages between them.
//!
//! A *position* is an event's number in the order of time. A lane's *head* is the card or label at its start. "Along"
//! is the direction of time, and "across" is the direction from lane to lane.
//!
//! A diagram that shows a single operation may divide it into named *phases*. The first phase runs from position 0 to
//! position 1, the second from 1 to 2, and so on.

mod areas;
mod event;
mod grid;
mod messages;

use super::block::{Element, into_block};
use super::process_lines::{Head, LanePartition, ProcessLines};
use super::{Chip, Gestures, LanePoint};
use crate::diagram::canvas::Canvas;
use crate::diagram::sizing::Sizing;
use crate::graphics::scale::{breakpoint, space, symbol};
use crate::graphics::{Align, Ink, Item, Shape, as_length};
use crate::{Card, Emphasis, Rect, Text, Tone};
pub use areas::Cut;
use areas::{Phase, Wait};
use consistory_kernel::ProcessId;
use core::ops::Range;
pub use event::LaneEvent;
use grid::Grid;
pub use messages::LaneMessage;

/// The least distance between lanes that run downward.
const COLUMN_MIN: f64 = 54.0;
/// The least distance between lanes that run to the right: in the regular diagram, and in the abridged one.
const ROW_MIN: (f64, f64) = (58.0, 30.0);
/// The least length of lanes that run downward.
const LENGTH_MIN: f64 = 200.0;
/// The height of a message's label.
const LABEL_HEIGHT: f64 = 20.0;
/// With more messages than this, equal messages share a label. More labels would hide the arrows.
const LABELS_MAX: usize = 3;

/// A space-time diagram that fills its block. Time runs to the right, or downward in a narrow view.
///
/// Unlike [`super::Lanes`] it has no time scale: positions only order the events.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct SpaceTime {
    lines: ProcessLines,
    present: u64,
    last: u64,
    events: Vec<LaneEvent>,
    planned: Vec<LanePoint>,
    messages: Vec<LaneMessage>,
    waits: Vec<Wait>,
    cut: Option<Cut>,
    phases: Vec<Phase>,
}

impl SpaceTime {
    /// Creates a lane for each process, with room for the positions `0..=last`. If not all positions fit, the view
    /// scrolls so that it includes the position after `present`.
    pub fn new(processes: impl IntoIterator<Item = ProcessId>, present: u64, last: u64) -> Self {
        let lines = ProcessLines { heads: processes.into_iter().map(Head::Card).collect(), ..ProcessLines::default() };
        Self { lines, present, last, ..Self::default() }
    }

    /// Inserts a lane with the index 0, which has a label instead of a card.
    pub fn prepend_lane(&mut self, label: Chip) {
        self.lines.heads.insert(0, Head::Label(Box::new(label)));
    }

    /// Adds an event.
    pub fn event(&mut self, event: LaneEvent) {
        self.events.push(event);
    }

    /// Announces where later events will appear. Arrows avoid these places from the start, so no arrow has to move when
    /// such an event is added.
    pub fn reserve(&mut self, places: impl IntoIterator<Item = LanePoint>) {
        self.planned.extend(places);
    }

    /// Adds a message. A message in flight that is not added here is drawn as a dot. The dot travels between the lanes
    /// at the present, or at the start of the lanes if the diagram has phases.
    pub fn message(&mut self, message: LaneMessage) {
        self.messages.push(message);
    }

    /// Shades the part of a lane during which its process waits, in the tone of the label.
    pub fn wait(&mut self, lane: usize, during: Range<u64>, label: Chip) {
        self.waits.push(Wait { lane, during, label });
    }

    /// Sets a cut, which divides every lane into a past and a future. The past is shaded.
    pub fn cut(&mut self, cut: Cut) {
        self.cut = Some(cut);
    }

    /// Appends a phase, which lasts from one position to the next. The phases divide the length of the lanes in
    /// proportion to their weights. The phase that starts at the present is emphasised.
    pub fn phase(&mut self, name: Text, weight: u8) {
        self.phases.push(Phase { name, weight });
    }

    /// Adds a partition, which starts and ends just before the events at its positions. If the scene's current
    /// partition is not added, it is drawn from the present on.
    pub fn partition(&mut self, partition: LanePartition) {
        // The current partition may have started after the last event. The axis then needs one more position, so that
        // there is room to draw the partition.
        if partition.end.is_none() && self.phases.is_empty() {
            self.last = self.last.max(self.present + 1);
        }
        self.lines.partitions.push(partition);
    }

    /// Lets the user issue statements with gestures on the lanes.
    pub fn accept(&mut self, gestures: Gestures) {
        self.lines.gestures = Some(gestures);
    }

    fn is_downward(&self, width: f64) -> bool {
        let columns_fit = width >= as_length(self.lines.heads.len()) * COLUMN_MIN;
        columns_fit && width < breakpoint::WIDE
    }

    fn paint_partitions(&self, canvas: &mut Canvas<'_>, grid: &Grid) {
        if self.phases.is_empty() {
            return self.lines.paint_partitions(canvas, grid, &|position| grid.before(position), self.present + 1);
        }
        let first = self.first_partitioned_phase(canvas);
        // A partition that starts with the first phase is drawn from the very start of the lanes.
        let place = |position| if position == 0 { grid.along.start } else { grid.place(position) };
        self.lines.paint_partitions(canvas, grid, &place, first);
        canvas.routing.past.has_phases = true;
        // The partition line also runs between the cards, because the messages that belong to no phase travel there.
        let start_of_cards = grid.along_of(grid.head(0).corner());
        let along_cards = start_of_cards..grid.along.start + space::XXL;
        let borders = self.lines.borders(grid, &canvas.routing.sides);
        if let Some(division) = &mut canvas.reserved.division {
            let lines_between_cards =
                borders.into_iter().map(|(_, across)| grid.strip(across, along_cards.clone(), 0.0));
            // The new lines are inserted at the front of the list.
            division.lines.splice(..0, lines_between_cards);
        }
    }

    fn paint_lanes(&self, canvas: &mut Canvas<'_>, grid: &Grid) {
        let mut item = Item::new("lanes", grid.plot);
        // A message that was not added to the diagram starts and ends at this coordinate along the lanes.
        let port_along = if self.phases.is_empty() { grid.before(self.present + 1) } else { grid.along.start };
        for (lane, head) in self.lines.heads.iter().enumerate() {
            let [start, end] = grid.line(lane);
            item.shapes.push(Shape::arrowhead(start, end, symbol::ARROWHEAD).filled(Ink::LineStrong));
            match head {
                Head::Card(id) => {
                    place_head(canvas, *id, grid.head(lane));
                    // Without phases the card is plain, because the shaded waits on its lane already show the node's
                    // state.
                    if self.phases.is_empty()
                        && let Some(card) = canvas.sizing.scene.card(*id)
                    {
                        let badge = Text::plain("");
                        canvas.set_content(Card { emphasis: Emphasis::Plain, badge, strip: None, ..card.clone() });
                    }
                    canvas.set_port(*id, grid.at(lane, port_along));
                }
                Head::Label(label) => label.paint(canvas, "lanes/head", grid.head(lane), Align::Middle),
            }
            let events = self.events.iter().filter(|event| event.lane() == lane && grid.shows(event.at));
            let waits = self.waits.iter().filter(|wait| wait.lane == lane && wait.during.end > self.present);
            let mut entries: Vec<String> = events.map(|event| event.describe(canvas)).collect();
            entries.extend(waits.map(|wait| wait.label.describe(canvas)));
            self.lines.describe(canvas, lane, entries);
        }
        self.lines.paint(canvas, grid, item, &|lane| grid.at(lane, grid.along.start));
    }
}

/// Places a process at the head of its lane. A faulty node gets a red border, whatever its role. If a client's box is
/// narrow, it shrinks further, so that it shows only the client's name.
fn place_head(canvas: &mut Canvas<'_>, id: ProcessId, rect: Rect) {
    let card = canvas.sizing.scene.card(id);
    let is_narrow_client = card.is_none() && rect.width < grid::CARD_WIDTH_MAX;
    let rect = if is_narrow_client { Rect { width: rect.width.min(COLUMN_MIN), ..rect } } else { rect };
    let is_faulty = card.is_some_and(|card| card.tone == Tone::Bad);
    canvas.place_framed(id, rect, rect, is_faulty.then_some(Tone::Bad));
}

impl Element for SpaceTime {
    fn width(&self, _: &Sizing<'_>) -> f64 {
        breakpoint::WIDE
    }

    fn height(&self, sizing: &Sizing<'_>, width: f64) -> f64 {
        let card_height = sizing.card().height;
        if self.is_downward(width) {
            return card_height + LENGTH_MIN;
        }
        as_length(self.lines.heads.len()) * sizing.abridge(ROW_MIN).max(card_height + space::XXS)
            + grid::HEADINGS_HEIGHT
    }

    fn is_flexible(&self) -> bool {
        true
    }

    fn processes(&self, _: &Sizing<'_>, placed: &mut Vec<ProcessId>) {
        placed.extend(self.lines.processes());
    }

    fn paint(&self, canvas: &mut Canvas<'_>, rect: Rect) {
        let mut grid = Grid::new(self, canvas, rect);
        let scene = canvas.sizing.scene;
        // Tells the message layer which processes have lanes, because this diagram draws their messages itself.
        canvas.routing.lanes.extend(scene.node_ids().chain(scene.client_ids()));
        canvas.routing.label_height = Some(LABEL_HEIGHT * grid.zoom);
        canvas.routing.labels_max = Some(LABELS_MAX);
        self.paint_lanes(canvas, &grid);
        let events: Vec<_> = self.events.iter().filter(|event| grid.shows(event.at)).collect();
        for event in &events {
            grid.boxes.insert(event.at, event.paint(canvas, &grid, self.present));
        }
        self.paint_partitions(canvas, &grid);
        self.paint_messages(canvas, &mut grid);
        self.paint_phases(canvas, &grid);
        for wait in self.waits.iter().rev() {
            wait.paint(canvas, &grid);
        }
        for event in events.iter().rev() {
            event.paint_remark(canvas, &grid);
        }
        if let Some(cut) = &self.cut {
            cut.paint(canvas, &grid);
        }
        if self.phases.is_empty() {
            // The word "time" labels the axis. It goes at the far end of the first lane, on the side that faces away
            // from the other lanes.
            let label = Chip::from(Text::key("figure.time")).tone(Tone::Muted);
            let label_box = label.rect_at(canvas, rect.centre, rect.width);
            let distance_from_lane = if grid.is_downward { label_box.width } else { label_box.height / 2.0 };
            let centre =
                grid.point(grid.along.end - grid.length_of(label_box) / 2.0, grid.across(0) - distance_from_lane);
            canvas.float("lanes/time", label, vec![centre]);
        }
    }
}

into_block!(SpaceTime);
