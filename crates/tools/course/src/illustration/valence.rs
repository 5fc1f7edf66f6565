//! Draws the configurations of a small Paxos model ([`super::duel`]) as a tree, to illustrate the FLP impossibility
//! proof.
//!
//! The valence of a configuration is the set of values that can still be decided. The adversary delivers messages so
//! that both values always remain possible. Its path runs down the middle of the tree. Every other delivery leads
//! to a leaf beside that path.

use super::duel::{Configuration, Delivery, Request, adversary_path};
use super::{NARROW_WIDTH, Translate, VALUE_TONES};
use consistory_scene::figure::schematic::{Label, Schematic, Style};
use consistory_scene::layout::Point;
use consistory_scene::{Rect, Text, Tone, text};
use consistory_session::words::args::plain;

const WIDE_WIDTH: f64 = 520.0;
const MARGIN: f64 = 4.0;
/// The distance between two levels of the tree.
const LEVEL_HEIGHT: f64 = 78.0;
/// The horizontal distance of a leaf from the path, as a fraction of the figure's width.
const LEAF_OFFSET: f64 = 0.33;
const NODE_WIDTH: f64 = 108.0;
const LEAF_WIDTH: f64 = 92.0;
const NODE_HEIGHT: f64 = 36.0;
const NODE_FONT: f64 = 14.0;
const EDGE_FONT: f64 = 12.0;
/// The vertical distance from the centre of a node to the labels of its outgoing edges.
const LABEL_DROP: f64 = 35.0;
const PATH_THICKNESS: f64 = 3.0;
const EDGE_THICKNESS: f64 = 1.5;

struct Tree<'a> {
    schematic: Schematic,
    path: &'a [Delivery],
    translate: Translate<'a>,
}

pub(super) fn draw(width: f64, translate: Translate<'_>) -> Schematic {
    let path = adversary_path();
    let width = if width < WIDE_WIDTH { NARROW_WIDTH } else { WIDE_WIDTH };
    let height = top_of(path.len()) + NODE_HEIGHT + MARGIN;
    let mut tree = Tree { schematic: Schematic::new(width, height), path: &path, translate };
    for (level, step) in path.iter().enumerate() {
        let parent = tree.box_at(level);
        tree.draw_node(parent, step.before);
        for delivery in step.before.deliveries() {
            if delivery.proposer == step.proposer {
                tree.draw_path_edge(parent, delivery);
            } else {
                tree.draw_leaf(parent, delivery);
            }
        }
    }
    tree.schematic
}

/// Returns the y coordinate of the top of the nodes at a level of the tree.
fn top_of(level: usize) -> f64 {
    MARGIN + LEVEL_HEIGHT * f64::from(u8::try_from(level).unwrap_or(u8::MAX))
}

fn message(delivery: Delivery) -> Text {
    let key = match delivery.request() {
        Request::Prepare => "course.valence.prepare",
        Request::Accept => "course.valence.accept",
    };
    text!(key, number = plain(delivery.proposer))
}

fn message_with_result(delivery: Delivery) -> Text {
    if delivery.is_rejected() {
        return text!("course.valence.rejected-message", message = message(delivery));
    }
    message(delivery)
}

impl Tree<'_> {
    /// Returns the box of a configuration on the path.
    fn box_at(&self, level: usize) -> Rect {
        Rect::from_top_left((self.schematic.width - NODE_WIDTH) / 2.0, top_of(level), NODE_WIDTH, NODE_HEIGHT)
    }

    fn level_of(&self, configuration: Configuration) -> Option<usize> {
        self.path.iter().position(|step| step.before == configuration)
    }

    /// Names a configuration: by its value if only one can still be decided, and otherwise by its level on the path.
    fn name(&self, configuration: Configuration) -> Text {
        match configuration.valence()[..] {
            [value] => text!("course.valence.univalent", value = plain(value)),
            _ => text!("course.valence.bivalent", number = plain(self.level_of(configuration).unwrap_or(0))),
        }
    }

    fn label(&self, text: &Text, size: f64, style: Style) -> Label {
        Label::new((self.translate)(text), size, style)
    }

    fn translate_key(&self, key: &'static str) -> String {
        (self.translate)(&Text::key(key))
    }

    fn draw_node(&mut self, rect: Rect, configuration: Configuration) {
        let state = match (configuration.decided, configuration.promised) {
            (Some(value), _) => text!("course.valence.decided", value = plain(value)),
            (None, Some(proposer)) => text!("course.valence.promised", number = plain(proposer)),
            (None, None) => Text::key("course.valence.initial"),
        };
        let style = match configuration.valence()[..] {
            [value] => Style::Solid(VALUE_TONES[value]),
            _ => Style::Outlined(Tone::Neutral),
        };
        let label = self.label(&self.name(configuration), NODE_FONT, style);
        self.schematic.node(rect, label.with_note((self.translate)(&state)));
    }

    /// Draws a step of the adversary.
    fn draw_path_edge(&mut self, parent: Rect, delivery: Delivery) {
        let Some(level) = self.level_of(delivery.after()) else { return };
        let child = self.box_at(level);
        self.describe("course.valence.taken", delivery);
        let leads_back_up = child.top() <= parent.top();
        if leads_back_up {
            return self.draw_back_edge(parent, child, delivery);
        }
        let x = parent.centre.x;
        let ends = [Point { x, y: parent.bottom() }, Point { x, y: child.top() }];
        self.schematic.arrow(&ends, Tone::Bad, PATH_THICKNESS);
        let label = self.label(&message_with_result(delivery), EDGE_FONT, Style::Bare(Tone::Bad));
        self.schematic.label(Point { x, y: parent.centre.y + LABEL_DROP }, label);
    }

    /// Draws the adversary's last step, which returns to an earlier configuration and so forms a cycle. The arrow goes
    /// around the leaves on the left.
    fn draw_back_edge(&mut self, parent: Rect, child: Rect, delivery: Delivery) {
        let start = Point { x: parent.left(), ..parent.centre };
        let end = Point { x: child.left(), ..child.centre };
        let lower_corner = Point { x: MARGIN, y: start.y };
        let upper_corner = Point { x: MARGIN, y: end.y };
        self.schematic.arrow(&[start, lower_corner, upper_corner, end], Tone::Bad, PATH_THICKNESS);
        let middle = start.toward(lower_corner, 0.5);
        let result = if delivery.is_rejected() { self.translate_key("course.valence.rejected") } else { String::new() };
        let label = self.label(&message(delivery), EDGE_FONT, Style::Bare(Tone::Bad));
        self.schematic.label(middle, label.with_note(result));
        let title = self.label(&Text::key("course.valence.adversary"), NODE_FONT, Style::Bare(Tone::Bad));
        let title = title.with_note(self.translate_key("course.valence.forever"));
        // The title goes above the arrow's upper segment.
        self.schematic.label(Point { y: end.y - NODE_HEIGHT / 2.0 - MARGIN, ..middle }, title);
    }

    /// Draws a step that leaves the path: to the left for proposer 0, and to the right for proposer 1.
    fn draw_leaf(&mut self, parent: Rect, delivery: Delivery) {
        let after = delivery.after();
        let side = if delivery.proposer == 0 { -1.0 } else { 1.0 };
        let offset = Point { x: side * LEAF_OFFSET * self.schematic.width, y: LEVEL_HEIGHT };
        let leaf = Rect { width: LEAF_WIDTH, ..parent.translated(offset) };
        // The arrow starts near a bottom corner of the parent. It bends above the leaf, and then points straight down.
        let start = Point { x: parent.centre.x + side * (NODE_WIDTH / 2.0 - 2.0 * MARGIN), y: parent.bottom() };
        let bend = Point { y: parent.centre.y + LABEL_DROP, ..leaf.centre };
        let tone = after.decided.map_or(Tone::Neutral, |value| VALUE_TONES[value]);
        self.schematic.arrow(&[start, bend, Point { y: leaf.top(), ..bend }], tone, EDGE_THICKNESS);
        self.schematic.label(bend, self.label(&message_with_result(delivery), EDGE_FONT, Style::Bare(tone)));
        self.describe("course.valence.avoided", delivery);
        let is_already_on_path = self.level_of(after).is_some();
        if is_already_on_path {
            let label = self.label(&self.name(after), NODE_FONT, Style::Dashed);
            self.schematic.node(leaf, label.with_note(self.translate_key("course.valence.repeated")));
        } else {
            self.draw_node(leaf, after);
        }
    }

    /// Adds a sentence about a delivery to the figure's text alternative.
    fn describe(&mut self, key: &'static str, delivery: Delivery) {
        let (before, after) = (self.name(delivery.before), self.name(delivery.after()));
        let line = text!(key, before, message = message_with_result(delivery), after);
        self.schematic.drawing.description.push((self.translate)(&line));
    }
}
