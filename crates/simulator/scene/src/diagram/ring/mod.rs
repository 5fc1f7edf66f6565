//! [`Ring`]: an identifier circle with nodes, keys, owned arcs and lookups.
//!
//! A *position* is an identifier on the circle. Usually each node's card is drawn on the circle, as a disc. If there
//! are too many nodes for that, they are drawn as dots. A [`Tie`] is a line between two nodes.

mod circle;

use super::block::{Block, Element, into_block};
use super::chip::Chip;
use super::label::Label;
use super::overlay::Stroke;
use super::overlay_network::{Peer, Tie};
use crate::diagram::canvas::{Canvas, Layer, ROW};
use crate::diagram::sizing::Sizing;
use crate::graphics::scale::{height, line, space, symbol};
use crate::graphics::{Font, Ink, Item, Shape, as_length};
use crate::layout::{self, Point};
use crate::{Rect, Text, Tone};
use circle::{Circle, SEPARATION};
use consistory_kernel::ProcessId;
use core::f64::consts::TAU;

/// The least radius of a ring of dots: in the regular diagram, and in the abridged one for small views.
const RADIUS_MIN: (f64, f64) = (92.0, 68.0);
/// A ring of dots never shrinks below this radius, however little room it has.
const CRAMPED_RADIUS: f64 = 24.0;
/// The least diameter of a node.
const DIAMETER_MIN: f64 = 26.0;
/// The greatest diameter of a node.
const DIAMETER_MAX: f64 = 42.0;
/// With more nodes than this, the nodes are drawn as dots, and their cards are placed below the diagram.
const DISCS_MAX: usize = 24;
/// The preferred width and height of a ring of discs: in the regular diagram, and in the abridged one.
const SQUARE_SIDE: (f64, f64) = (400.0, 220.0);
/// The horizontal and vertical margin around a ring of dots, which holds the dots' labels.
const DOT_LABEL_MARGIN: Point = Point { x: 30.0, y: height::ROW };
/// Labels go outside the circle if the block's width exceeds its height by at least this much.
const LABELS_WIDTH: f64 = 70.0;
/// The greatest number of ticks on the circle.
const TICKS_MAX: u32 = 128;
/// A ring of discs is large enough for at least this many nodes.
const CAPACITY_MIN: usize = 12;
/// The discs are sized as if the circle had to hold this many more nodes, which leaves room between them.
const SPARE_PLACES: usize = 6;
/// An arc is this many times as thick as a line with the same stroke.
const ARC_THICKENING: f64 = space::M;
/// The radius of a dot with a label, which is larger than a plain dot.
const LABELLED_DOT_RADIUS: f64 = symbol::ARROWHEAD;
/// The width of the text in the centre, relative to the radius.
const CENTRE_TEXT_WIDTH: f64 = 0.8;

/// A circle of 2³² positions, clockwise from 12 o'clock, with the nodes as discs on it. Where discs would overlap, that
/// part of the circle is stretched, so all positions stay in the right order.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Ring {
    ticks: u32,
    /// The nodes, in ascending order of position.
    nodes: Vec<Node>,
    ties: Vec<Tie>,
    tags: Vec<Tag>,
    dots: Vec<Dot>,
    keys: Vec<Key>,
    arcs: Vec<Arc>,
    centre: Option<Text>,
}

#[derive(Clone, Debug, PartialEq)]
struct Node {
    position: u32,
    peer: Peer,
}

#[derive(Clone, Debug, PartialEq)]
struct Tag {
    node: ProcessId,
    label: Chip,
}

#[derive(Clone, Debug, PartialEq)]
struct Dot {
    position: u32,
    tone: Tone,
    label: Option<Chip>,
}

#[derive(Clone, Debug, PartialEq)]
struct Key {
    position: u32,
    chip: Chip,
}

#[derive(Clone, Debug, PartialEq)]
struct Arc {
    from: u32,
    to: u32,
    stroke: Stroke,
}

impl Ring {
    /// Creates an empty ring with evenly spaced ticks, such as one per identifier.
    pub fn new(ticks: u32) -> Self {
        Self { ticks: ticks.min(TICKS_MAX), ..Self::default() }
    }

    /// Adds a node like [`Self::node`], but `peer` defines how the node looks.
    pub fn peer(&mut self, position: u32, peer: Peer) {
        self.nodes.insert(self.nodes.partition_point(|other| other.position <= position), Node { position, peer });
    }

    /// Adds lines between nodes.
    pub fn ties(&mut self, ties: impl IntoIterator<Item = Tie>) {
        self.ties.extend(ties);
    }

    /// Adds a label beside a node, which is shown if there is room.
    pub fn tag(&mut self, id: ProcessId, label: Chip) {
        self.tags.push(Tag { node: id, label });
    }

    /// Returns a block with the ring in the middle, and the small block `side` at the top left. In a narrow view,
    /// `side` is above the ring.
    pub fn beside(self, side: Block) -> Block {
        const SIDE_CHARACTERS: u16 = 22;
        const LINES_BELOW: u16 = 8;
        let ring = Block::of(self);
        // The empty spaces push `side` to the top, and the ring toward the middle. A weight of 0 keeps a block from
        // growing.
        let corner = Block::column([side.clone().weight(0), Block::space(0, LINES_BELOW)]).or_abridged(side.clone());
        let corner = corner.width(SIDE_CHARACTERS).weight(0);
        let wide = Block::row([corner, ring.clone(), Block::space(SIDE_CHARACTERS / 2, 0)]);
        Block::either(wide, Block::column([side, ring]))
    }

    /// Adds a dot without a card, such as a virtual node. Its label is shown if there is room.
    pub fn dot(&mut self, position: u32, tone: Tone, label: Option<Chip>) {
        self.dots.push(Dot { position, tone, label });
    }

    /// Adds a key. Its chip is shown if there is room; earlier keys take precedence.
    pub fn key(&mut self, position: u32, chip: Chip) {
        self.keys.push(Key { position, chip });
    }

    /// Colours the arc from one position clockwise to another. Equal positions give the whole circle.
    pub fn arc(&mut self, from: u32, to: u32, stroke: Stroke) {
        self.arcs.push(Arc { from, to, stroke });
    }

    /// Sets a text of up to three short lines in the centre.
    pub fn centre(&mut self, text: Text) {
        self.centre = Some(text);
    }

    fn has_discs(&self) -> bool {
        (1..=DISCS_MAX).contains(&self.nodes.len())
    }

    /// Returns the least radius at which the nodes fit.
    fn least_radius(&self) -> f64 {
        if self.has_discs() {
            // Each disc needs `SEPARATION` times its diameter of the circumference.
            let circumference = as_length(self.nodes.len().max(CAPACITY_MIN)) * SEPARATION * DIAMETER_MIN;
            (circumference / TAU).ceil()
        } else {
            CRAMPED_RADIUS
        }
    }

    fn circle(&self, rect: Rect) -> Circle {
        let is_wide = self.has_discs() && rect.width >= rect.height + LABELS_WIDTH;
        let label_margin = if is_wide { ROW / 2.0 } else { 0.0 };
        let outer_radius = (rect.width / 2.0).min(rect.height / 2.0 - label_margin);
        // The discs are as large as the circumference allows. Each disc needs `SEPARATION` times its diameter.
        let circumference = TAU * outer_radius;
        let diameters_needed = as_length(self.nodes.len() + SPARE_PLACES) * SEPARATION;
        let diameter = (circumference / diameters_needed).clamp(DIAMETER_MIN, DIAMETER_MAX);
        let radius = if self.has_discs() {
            outer_radius - diameter / 2.0
        } else {
            (rect.width / 2.0 - DOT_LABEL_MARGIN.x).min(outer_radius - DOT_LABEL_MARGIN.y)
        };
        let radius = radius.max(self.least_radius());
        let mut circle =
            Circle { centre: rect.centre, radius, diameter: 2.0 * symbol::DOT, is_wide, discs: Vec::new() };
        if self.has_discs() {
            circle.diameter = diameter;
            circle.separate(self.nodes.iter().map(|node| node.position));
        }
        circle
    }

    fn paint_circle(&self, canvas: &mut Canvas<'_>, circle: &Circle) {
        let mut item = Item::new("ring", circle.bounds());
        item.shapes.push(circle.arc(0.0, 1.0).stroked(Ink::LineStrong, line::THIN));
        // A tick is a short line across the circle. The ticks divide the positions evenly.
        let tick = |index: u32| {
            let position = index * (u32::MAX / self.ticks);
            [-space::XS, space::XS].map(|outward| circle.at(position, outward))
        };
        item.shapes.push(Shape::segments((0..self.ticks).map(tick)).stroked(Ink::LineStrong, line::THIN));
        for Arc { from, to, stroke } in &self.arcs {
            // Angles are measured in turns, so 1 is the full circle.
            let start = circle.turn(*from);
            let span = if from == to { 1.0 } else { (circle.turn(*to) - start).rem_euclid(1.0) };
            item.shapes.push(stroke.apply(circle.arc(start, span)).thickened(ARC_THICKENING));
        }
        canvas.add(Layer::Lines, item);
    }

    fn paint_nodes(&self, canvas: &mut Canvas<'_>, circle: &Circle) {
        for (index, Node { position, peer }) in self.nodes.iter().enumerate() {
            let disc = circle.node(index, *position);
            if self.has_discs() {
                peer.paint(canvas, disc);
            } else {
                canvas.set_port(peer.id, disc.centre);
                paint_dot(canvas, circle, *position, peer.tone.unwrap_or(Tone::Muted), Some(&peer.id.into()));
            }
            for Tag { label: tag, .. } in self.tags.iter().filter(|tag| tag.node == peer.id) {
                let tag_box = tag.rect_at(canvas, disc.centre, f64::MAX);
                let clearance = disc.width / 2.0 + space::XXS;
                let places = circle.places(*position, tag_box, clearance);
                canvas.describe(tag.describe(canvas));
                canvas.float_with_leader(&format!("ring/tag/{}", peer.id.0), tag.clone(), places, disc.centre);
            }
        }
        for Dot { position, tone, label } in &self.dots {
            paint_dot(canvas, circle, *position, *tone, label.as_ref());
        }
    }

    fn paint_keys(&self, canvas: &mut Canvas<'_>, circle: &Circle) {
        for (index, Key { position, chip }) in self.keys.iter().enumerate() {
            let at = circle.at(*position, 0.0);
            let key = format!("ring/key/{index}");
            let mut item = Item::new(&format!("{key}/dot"), Rect::square(at, symbol::DOT));
            // A key is drawn as a diamond. Its corners are four evenly spaced points on a small circle.
            let bounds = Rect::square(at, space::M);
            let directions = [0, 1, 2, 3].map(|corner| layout::ring(corner, 4));
            let corners = directions.map(|direction| bounds.on_ring(direction, 1.0));
            item.shapes.push(Shape::polygon(&corners).filled(Ink::Card).stroked(Ink::Tone(chip.tone), line::REGULAR));
            item.title = Some(chip.describe(canvas));
            canvas.add(Layer::Content, item);
            let places = circle.places(*position, chip.rect_at(canvas, at, f64::MAX), space::XL);
            canvas.float_with_leader(&key, chip.clone(), places, at);
        }
        canvas.describe(canvas.list(self.keys.iter().map(|key| &key.chip)));
    }

    fn paint_lines(&self, canvas: &mut Canvas<'_>, circle: &Circle) {
        let node = |id| {
            let index = self.nodes.iter().position(|node| node.peer.id == id)?;
            Some(circle.node(index, self.nodes[index].position))
        };
        for tie in self.ties.iter().filter(|tie| tie.from != tie.to) {
            if let (Some(from), Some(to)) = (node(tie.from), node(tie.to)) {
                // Two ties in opposite directions bend apart.
                let aside = if tie.is_opposed(&self.ties) { height::CHIP } else { 0.0 };
                tie.paint_along(canvas, circle.chord(from, to, aside));
            }
        }
    }
}

fn paint_dot(canvas: &mut Canvas<'_>, circle: &Circle, position: u32, tone: Tone, label: Option<&Chip>) {
    let at = circle.at(position, 0.0);
    let key = format!("ring/dot/{position}");
    let radius = if label.is_some() { LABELLED_DOT_RADIUS } else { symbol::DOT };
    let mut item = Item::new(&key, Rect::square(at, symbol::DOT));
    item.shapes.push(Shape::circle(at, radius).filled(Ink::Tone(tone)).stroked(Ink::Paper, line::THIN));
    canvas.add(Layer::Content, item);
    if let Some(label) = label {
        // The label is tried at these distances outside the circle, and then inside it.
        let distances = [height::LINE, height::ROW, height::TWO_LINES, -height::ROW, -height::TWO_LINES];
        let centres = distances.map(|outward| circle.at(position, outward)).into();
        canvas.float(&format!("{key}/label"), label.clone(), centres);
    }
}

impl Element for Ring {
    fn width(&self, sizing: &Sizing<'_>) -> f64 {
        let (regular_size, _) = SQUARE_SIDE;
        if self.has_discs() { regular_size } else { 2.0 * (sizing.abridge(RADIUS_MIN) + DOT_LABEL_MARGIN.x) }
    }

    fn height(&self, sizing: &Sizing<'_>, width: f64) -> f64 {
        if self.has_discs() {
            let height_min = 2.0 * self.least_radius() + DIAMETER_MIN;
            return sizing.abridge(SQUARE_SIDE).min(width).max(height_min);
        }
        let radius = sizing.abridge(RADIUS_MIN).min(width / 2.0 - DOT_LABEL_MARGIN.x).max(CRAMPED_RADIUS);
        2.0 * (radius + DOT_LABEL_MARGIN.y)
    }

    fn is_flexible(&self) -> bool {
        true
    }

    fn processes(&self, _: &Sizing<'_>, placed: &mut Vec<ProcessId>) {
        if self.has_discs() {
            placed.extend(self.nodes.iter().map(|node| node.peer.id));
        }
    }

    fn paint(&self, canvas: &mut Canvas<'_>, rect: Rect) {
        canvas.reserved.has_meaningful_places = true;
        let circle = self.circle(rect);
        // Messages travel inside the circle.
        canvas.traffic = Some(circle.bounds());
        if self.has_discs() {
            canvas.routing.label_height = Some(height::CHIP + space::XXS);
        }
        self.paint_circle(canvas, &circle);
        if let Some(text) = &self.centre {
            let height = 3.0 * Font::REGULAR.line_height();
            let room = Rect { centre: circle.centre, width: CENTRE_TEXT_WIDTH * circle.radius, height };
            Label::large(text.clone()).write(canvas, "ring/centre", room);
        }
        self.paint_keys(canvas, &circle);
        self.paint_nodes(canvas, &circle);
        self.paint_lines(canvas, &circle);
    }
}

into_block!(Ring);
