//! [`Ring`]: an identifier circle with nodes, keys, owned arcs and lookups.

use super::block::{Element, into_block};
use super::chip::Chip;
use super::label::Label;
use super::overlay::{Stroke, label_curve};
use crate::figure::canvas::{Canvas, Layer, Sizing, as_length};
use crate::figure::drawing::{Ink, Item, Shape};
use crate::figure::messages::{Carried, Carrier};
use crate::layout::{Point, on_circle};
use crate::route::{on_curve, quadratic};
use crate::{Rect, Subject, Text, Tone, length};
use consistory_kernel::ProcessId;

/// The least radius of a ring with few nodes, regular and abridged.
const RADIUS_MIN: (f64, f64) = (92.0, 68.0);
/// The radius in a block that is too small for the ring.
const RADIUS_LEAST: f64 = 24.0;
/// The distance below which two positions count as close.
const NEAR: f64 = 72.0;
/// The gap between the circle and the cards.
const CARD_GAP: f64 = 11.0;
/// With more nodes than this, the cards are placed below the diagram: they would not fit around a ring on a phone.
const CARDS_MAX: usize = 16;

/// A circle of 2³² positions, clockwise from 12 o'clock. Cards are outside it, and messages travel between their dots.
///
/// It suits [`super::CardDetail::Name`].
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Ring {
    ticks: u32,
    nodes: Vec<(ProcessId, u32, Tone)>,
    dots: Vec<(u32, Tone, Option<Chip>)>,
    keys: Vec<(u32, Chip)>,
    arcs: Vec<(u32, u32, Stroke)>,
    chords: Vec<(u32, u32, Stroke, Option<Chip>)>,
    centre: Option<Text>,
}

impl Ring {
    /// Creates an empty ring with evenly spaced ticks, such as one per identifier.
    pub fn new(ticks: u32) -> Self {
        Self { ticks: ticks.min(128), ..Self::default() }
    }

    /// Adds a node's dot and card. A node that has not joined should be added too, so that the other cards stay in place.
    pub fn node(&mut self, id: ProcessId, position: u32, tone: Tone) {
        self.nodes.push((id, position, tone));
    }

    /// Adds a dot without a card, such as a virtual node. Its label is shown if there is room.
    pub fn dot(&mut self, position: u32, tone: Tone, label: Option<Chip>) {
        self.dots.push((position, tone, label));
    }

    /// Adds a key. Its chip is shown inside the circle if there is room; earlier keys take precedence.
    pub fn key(&mut self, position: u32, chip: Chip) {
        self.keys.push((position, chip));
    }

    /// Colours the arc from one position clockwise to another. Equal positions give the whole circle.
    pub fn arc(&mut self, from: u32, to: u32, stroke: Stroke) {
        self.arcs.push((from, to, stroke));
    }

    /// Adds an arrow through the circle, such as a finger or a hop. Unless it is faint, the messages between the nodes at
    /// its ends travel on it.
    pub fn chord(&mut self, from: u32, to: u32, stroke: Stroke, label: Option<Chip>) {
        self.chords.push((from, to, stroke, label));
    }

    /// Sets a text of up to three short lines in the centre.
    pub fn centre(&mut self, text: Text) {
        self.centre = Some(text);
    }

    fn has_cards(&self) -> bool {
        (1..=CARDS_MAX).contains(&self.nodes.len())
    }

    /// Returns the horizontal and vertical space that the cards take on each side of the circle.
    fn border(&self, sizing: &Sizing<'_>) -> (f64, f64) {
        let (width, height) = sizing.card();
        if self.has_cards() { (width + CARD_GAP, height + CARD_GAP) } else { (30.0, 25.0) }
    }

    fn least_radius(&self, sizing: &Sizing<'_>) -> f64 {
        let cards = if self.has_cards() { as_length(self.nodes.len()) } else { 0.0 };
        sizing.abridge(RADIUS_MIN).max(cards * (sizing.card().1 + 4.0) / 5.0)
    }

    /// Returns the cards' boxes in the order of `nodes`: each at its node's angle, pushed along the circle until none
    /// overlap.
    fn card_boxes(&self, circle: Circle, (width, height): (f64, f64)) -> Vec<Rect> {
        const STEP: f64 = 0.002;
        let rect = |turn: f64| {
            let (direction, at) = (on_circle(turn), circle.at_turn(turn, CARD_GAP));
            let outward = |component: f64, size: f64| (component * 1.6).clamp(-1.0, 1.0) * size / 2.0;
            let centre = Point { x: at.x + outward(direction.x, width), y: at.y + outward(direction.y, height) };
            Rect { centre, width, height }
        };
        let mut order: Vec<usize> = (0..self.nodes.len()).collect();
        order.sort_by_key(|index| self.nodes[*index].1);
        let mut turns: Vec<f64> = self.nodes.iter().map(|node| turn(node.1)).collect();
        for _ in 0..2_000 {
            let mut is_settled = true;
            for (one, next) in order.iter().zip(order.iter().cycle().skip(1)).filter(|(one, next)| one != next) {
                // Cards must not pass each other, and the two ends of a tight group must not push each other inward.
                let ahead = turns[*next] - turns[*one] + if *next == order[0] { 1.0 } else { 0.0 };
                if ahead < 0.0 || ahead < 0.5 && rect(turns[*one]).gap(rect(turns[*next])) < 4.0 {
                    turns[*one] -= STEP;
                    turns[*next] += STEP;
                    is_settled = false;
                }
            }
            if is_settled {
                break;
            }
        }
        turns.into_iter().map(rect).collect()
    }

    fn paint_circle(&self, canvas: &mut Canvas<'_>, circle: Circle) {
        let mut item = Item::new("ring", circle.bounds());
        item.shapes.push(Shape::circle(circle.centre, circle.radius).stroked(Ink::Faint, 1.0));
        let tick = |index: u32| [-3.0, 3.0].map(|out| circle.at_turn(f64::from(index) / f64::from(self.ticks), out));
        item.shapes.push(Shape::segments((0..self.ticks).map(tick)).stroked(Ink::LineStrong, 1.0));
        for (from, to, stroke) in &self.arcs {
            let span = if from == to { 1.0 } else { turn(to.wrapping_sub(*from)) };
            let points = [0.0, 0.5, 1.0].map(|part| circle.at_turn(turn(*from) + span * part, 0.0));
            item.shapes.push(stroke.apply(Shape::arc(points, circle.radius)).thickened(3.0));
        }
        canvas.add(Layer::Lines, item);
    }

    fn paint_nodes(&self, canvas: &mut Canvas<'_>, circle: Circle) {
        let cards = if self.has_cards() { self.card_boxes(circle, canvas.sizing.card()) } else { Vec::new() };
        for (index, (id, position, tone)) in self.nodes.iter().enumerate() {
            let (at, key) = (circle.at(*position, 0.0), format!("ring/node/{}", id.0));
            let mut item = Item::new(&key, Rect { centre: at, width: 12.0, height: 12.0 });
            item.subject = Some(Subject::Node(*id));
            canvas.set_port(*id, at);
            if let Some(card) = cards.get(index) {
                item.shapes.push(Shape::line(&[at, card.edge_toward(at)], Ink::LineStrong, 1.0));
                canvas.place(*id, *card);
            } else {
                let centres = [18.0, -18.0].map(|out| circle.at(*position, out)).into();
                canvas.float(&format!("{key}/label"), (*id).into(), centres, false);
            }
            item.shapes.push(Shape::circle(at, 5.5).filled(Ink::Tone(*tone)).stroked(Ink::Paper, 1.5));
            canvas.add(Layer::Content, item);
        }
        for (index, (position, tone, label)) in self.dots.iter().enumerate() {
            let (at, key) = (circle.at(*position, 0.0), format!("ring/dot/{index}"));
            let mut item = Item::new(&key, Rect { centre: at, width: 9.0, height: 9.0 });
            item.shapes.push(Shape::circle(at, 4.5).filled(Ink::Tone(*tone)).stroked(Ink::Paper, 1.0));
            canvas.add(Layer::Content, item);
            if let Some(label) = label {
                let centres = [19.0, 28.0, 40.0, -28.0, -40.0].map(|out| circle.at(*position, out)).into();
                canvas.float(&format!("{key}/label"), label.clone(), centres, false);
            }
        }
    }

    fn paint_keys(&self, canvas: &mut Canvas<'_>, circle: Circle) {
        // A single key leaves room for an arrow between the nodes around it.
        let clearance = if self.keys.len() == 1 && !self.chords.is_empty() { 26.0 } else { 10.0 };
        let paths = self.chords.iter().filter(|(.., stroke, _)| stroke.tone != Tone::Muted);
        let paths: Vec<[Point; 4]> = paths.map(|(from, to, ..)| circle.chord(*from, *to)).collect();
        let is_crossed = |label: Rect| {
            paths.iter().any(|path| (0..=40).any(|part| label.contains(on_curve(*path, f64::from(part) / 40.0))))
        };
        for (index, (position, chip)) in self.keys.iter().enumerate() {
            let (at, key) = (circle.at(*position, 0.0), format!("ring/key/{index}"));
            let mut item = Item::new(&format!("{key}/dot"), Rect { centre: at, width: 8.0, height: 8.0 });
            let corners = [(0.0, -4.5), (4.5, 0.0), (0.0, 4.5), (-4.5, 0.0)];
            let diamond = Shape::polygon(&corners.map(|(x, y)| Point { x: at.x + x, y: at.y + y }));
            item.shapes.push(diamond.filled(Ink::Card).stroked(Ink::Tone(chip.tone), 1.5));
            item.title = Some(chip.describe(canvas));
            canvas.add(Layer::Content, item);
            let (size, direction) = (chip.rect_at(canvas, at, f64::MAX), on_circle(turn(*position)));
            let depth = (direction.x * size.width).abs() / 2.0 + (direction.y * size.height).abs() / 2.0 + clearance;
            let shifts = [(0.0, 0.0), (0.0, 14.0), (0.0, -14.0), (25.0, 0.0), (0.0, 28.0), (0.0, -28.0), (50.0, 0.0)];
            let centre = |(inward, along): (f64, f64)| {
                circle.at_turn(turn(*position) + along / circle.radius / core::f64::consts::TAU, -depth - inward)
            };
            let centres = shifts.map(centre);
            let farther = [(25.0, 28.0), (25.0, -28.0), (75.0, 0.0)].map(centre);
            let all = centres.into_iter().chain(farther).filter(|_| !paths.is_empty());
            let clear = all.filter(|centre| !is_crossed(Rect { centre: *centre, ..size }.expanded(3.0)));
            canvas.float_with_leader(&key, chip.clone(), clear.chain(centres).collect(), at);
        }
        let keys: Vec<String> = self.keys.iter().map(|(_, chip)| chip.describe(canvas)).collect();
        canvas.describe(keys.join(", "));
    }

    fn paint_chords(&self, canvas: &mut Canvas<'_>, circle: Circle) {
        for (from, to, stroke, label) in self.chords.iter().filter(|(from, to, ..)| from != to) {
            let (curve, key) = (circle.chord(*from, *to), format!("ring/chord/{from}/{to}"));
            let mut item = Item::new(&key, Rect::around_points(&curve));
            stroke.draw(&mut item, curve, true);
            let node = |position: u32| self.nodes.iter().find(|node| node.1 == position).map(|node| node.0);
            if let Some((from, to)) = node(*from).zip(node(*to)).filter(|_| stroke.tone != Tone::Muted) {
                canvas.paths.carriers.push(Carrier { carries: Carried::Link(from, to), curve, is_labelled: false });
            }
            canvas.add(Layer::Lines, item);
            if let Some(label) = label {
                canvas.describe(label.describe(canvas));
                label_curve(canvas, &key, curve, label);
            }
        }
    }
}

fn turn(position: u32) -> f64 {
    f64::from(position) / 4_294_967_296.0
}

#[derive(Clone, Copy)]
struct Circle {
    centre: Point,
    radius: f64,
}

impl Circle {
    /// Returns the point at a fraction of a turn, `outward` from the circle.
    fn at_turn(self, turn: f64, outward: f64) -> Point {
        let (direction, radius) = (on_circle(turn), self.radius + outward);
        Point { x: self.centre.x + direction.x * radius, y: self.centre.y + direction.y * radius }
    }

    fn at(self, position: u32, outward: f64) -> Point {
        self.at_turn(turn(position), outward)
    }

    /// Returns the curve between two positions, which bends toward the centre and stops short of their dots.
    fn chord(self, from: u32, to: u32) -> [Point; 4] {
        let (start, end) = (self.at(from, 0.0), self.at(to, 0.0));
        let span = length(end.x - start.x, end.y - start.y);
        // Between close nodes the curve bends further, so that a message on it can be followed.
        let depth = (0.5 * span).max(NEAR - 0.5 * span);
        let control =
            start.toward(end, 0.5).toward(self.centre, (depth / self.radius).min(if span < NEAR { 0.9 } else { 0.45 }));
        let clear =
            |point: Point| point.toward(control, 7.0 / length(control.x - point.x, control.y - point.y).max(7.0));
        quadratic(clear(start), control, clear(end))
    }

    fn bounds(self) -> Rect {
        Rect { centre: self.centre, width: 2.0 * self.radius, height: 2.0 * self.radius }
    }
}

impl Element for Ring {
    fn width(&self, sizing: &Sizing<'_>) -> f64 {
        2.0 * (self.least_radius(sizing) + self.border(sizing).0)
    }

    fn height(&self, sizing: &Sizing<'_>, width: f64) -> f64 {
        let (across, down) = self.border(sizing);
        2.0 * (self.least_radius(sizing).min(width / 2.0 - across).max(RADIUS_LEAST) + down)
    }

    fn is_flexible(&self) -> bool {
        true
    }

    fn processes(&self, _: &Sizing<'_>, placed: &mut Vec<ProcessId>) {
        if self.has_cards() {
            placed.extend(self.nodes.iter().map(|node| node.0));
        }
    }

    fn paint(&self, canvas: &mut Canvas<'_>, rect: Rect) {
        let border = self.border(&canvas.sizing);
        let radius = (rect.width / 2.0 - border.0).min(rect.height / 2.0 - border.1).max(RADIUS_LEAST);
        let circle = Circle { centre: rect.centre, radius };
        canvas.traffic = Some(circle.bounds());
        self.paint_circle(canvas, circle);
        if let Some(text) = &self.centre {
            let room = Rect { centre: circle.centre, width: 1.2 * radius, height: 51.0 };
            Label::new(text.clone()).write(canvas, "ring/centre", room, true);
        }
        self.paint_keys(canvas, circle);
        self.paint_chords(canvas, circle);
        self.paint_nodes(canvas, circle);
    }
}

into_block!(Ring);
