//! The state that a diagram's elements share while they are drawn.
//!
//! - A *card* is the box of a process. The card's *face* is what is drawn on it.
//! - A *frame* is a larger box that extends a card.
//! - An *anchor* is something that arrows can refer to: a process, or an item with a certain key.
//! - A *chip* is a small label.
//! - A *leader* is a line from a label to the point that the label describes.
//! - An *omission* is a text that was truncated or left out.

mod floating;

use super::routing::{Port, Reserved, Routing};
use super::sizing::Sizing;
use super::{Alert, Anchor, Chip, Diagram, evidence, open_clients};
use crate::figure::Drawing;
use crate::graphics::scale::{height, line, radius};
use crate::graphics::{Align, Font, Ink, Item, Shape, TimerMark, Variant, Vocabulary, card_parts};
use crate::layout::Point;
use crate::step::Step;
use crate::{Card, Fate, Rect, Text, Tone, Translate};
use consistory_kernel::{MessageId, ProcessId, ProcessStatus};
use floating::Floating;
use std::collections::BTreeMap;

/// The width of one character of text, taken to be the width of a digit.
pub(crate) const CHARACTER: f64 = 7.7;
pub(crate) const CHIP_HEIGHT: f64 = height::CHIP;
/// The distance from one row of chips to the next.
pub(crate) const ROW: f64 = height::ROW;

/// The stacking order of items.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Layer {
    Regions,
    Frames,
    Lines,
    Content,
    Labels,
    /// Above the cards.
    Above,
}

/// Where a process is drawn, and how.
pub(crate) struct Slot {
    pub(crate) id: ProcessId,
    pub(crate) card: Rect,
    /// Where the process's messages start and end.
    pub(crate) port: Port,
    /// The box around which the process's border is drawn.
    pub(crate) frame: Rect,
    /// The colour of the border, or `None` for the colour of the process's role.
    pub(crate) tone: Option<Tone>,
    /// Replaces the data on the standard face. With `None`, the face shows the process's [`Card`] from the scene.
    pub(crate) content: Option<Card>,
    /// The items that an element has drawn on the card in place of the standard face.
    pub(crate) face: Vec<Item>,
    pub(crate) timer: Option<TimerMark>,
}

/// A drawing under construction, in the diagram's units.
pub(crate) struct Canvas<'a> {
    pub(crate) sizing: Sizing<'a>,
    /// The box around the centres of the cards. It is only set if the cards are in the scene's standard ring or rows.
    pub(crate) cluster: Option<Rect>,
    /// The ellipse within which messages travel, if the nodes are on a ring.
    pub(crate) traffic: Option<Rect>,
    /// The boxes of all cards and frames.
    pub(crate) boxes: Vec<Rect>,
    pub(crate) reserved: Reserved,
    /// Whether a part of the diagram has switched to its narrow layout, because its wide layout did not fit.
    pub(crate) is_narrow: bool,
    /// Collects the text alternative, the covered areas, the controls, the inputs and the omissions.
    pub(crate) drawing: Drawing,
    pub(crate) routing: Routing,
    pub(crate) vocabulary: Vocabulary,
    /// The process whose frame is being drawn.
    pub(crate) owner: Option<ProcessId>,
    /// The step of the walkthrough that the figure illustrates.
    pub(crate) step: Step,
    pub(crate) diagram: Option<&'a Diagram>,
    pub(crate) slots: Vec<Slot>,
    pub(crate) items: Vec<(Layer, Item)>,
    view: Rect,
    translate: Translate<'a>,
    /// The points that were set with [`Self::set_port`].
    ports: Vec<(ProcessId, Point)>,
    /// The box of each anchor, and the number of items that were added with the anchor's key. [`Self::add`] uses this
    /// count to make repeated keys unique.
    anchors: BTreeMap<Anchor, (Rect, u32)>,
    floating: Vec<Floating>,
}

impl<'a> Canvas<'a> {
    pub(crate) fn new(sizing: Sizing<'a>, view: Rect, diagram: Option<&'a Diagram>, translate: Translate<'a>) -> Self {
        let mut vocabulary = Vocabulary::default();
        vocabulary.add_scene(sizing.scene, translate);
        Self {
            sizing,
            cluster: None,
            traffic: None,
            boxes: Vec::new(),
            reserved: Reserved::default(),
            is_narrow: false,
            drawing: Drawing::default(),
            routing: Routing::of(sizing.scene),
            vocabulary,
            owner: None,
            step: Step::default(),
            view,
            diagram,
            translate,
            slots: Vec::new(),
            ports: Vec::new(),
            anchors: BTreeMap::new(),
            items: Vec::new(),
            floating: Vec::new(),
        }
    }

    pub(crate) fn view(&self) -> Rect {
        self.view
    }

    /// Returns whether a message is in flight, but is lost, held, cut off by a partition, or addressed to a node that
    /// is down.
    pub(crate) fn is_stopped(&self, id: MessageId) -> bool {
        self.sizing.scene.flight(id).is_some_and(|flight| {
            flight.fate != Fate::Travelling || self.routing.separates(flight.from, flight.to) || self.is_down(flight.to)
        })
    }

    pub(crate) fn translator(&self) -> Translate<'a> {
        self.translate
    }

    pub(crate) fn translate(&self, text: &Text) -> String {
        (self.translate)(text)
    }

    /// Returns a text truncated to a width, and records an omission if the text did not fit.
    pub(crate) fn fitted(&mut self, text: &str, font: Font, width: f64) -> String {
        let fitted = font.truncate(text, width);
        if fitted != text {
            self.drawing.omissions.push(format!("“{text}” is truncated to “{fitted}”"));
        }
        fitted
    }

    /// Adds an item. Arrows can refer to the first item with each key.
    pub(crate) fn add(&mut self, layer: Layer, mut item: Item) {
        let (_, uses) = self.anchors.entry(Anchor::Key(item.key.clone())).or_insert((item.bounds, 0));
        *uses += 1;
        // Keys must be unique, so a repeated one gets a suffix.
        if *uses > 1 {
            item.key = format!("{}#{uses}", item.key);
        }
        item.shapes.retain(|shape| !shape.path.is_empty());
        item.owner = item.owner.or(self.owner);
        // Labels must avoid the whole of an item that is like a chip, but only the texts of any other item.
        let is_like_chip = layer >= Layer::Content && !item.shapes.is_empty() && item.bounds.height <= CHIP_HEIGHT;
        if is_like_chip {
            self.drawing.covered.push(item.bounds);
        } else {
            self.drawing.covered.extend(item.texts.iter().map(|line| line.bounds().translated(item.origin)));
        }
        if !item.shapes.is_empty() || !item.texts.is_empty() {
            self.items.push((layer, item));
        }
    }

    /// Draws an item on a process's card, instead of the standard face. Its shapes must be relative to its origin.
    pub(crate) fn add_to_face(&mut self, id: ProcessId, item: Item) {
        self.anchor(&item.key, item.bounds);
        if let Some(slot) = self.slots.iter_mut().rfind(|slot| slot.id == id) {
            slot.face.push(item);
        }
    }

    /// Returns the background of the frame that extends a node's card. The border is drawn with the card's face.
    pub(crate) fn frame_background(&self, id: ProcessId, rect: Rect) -> Item {
        let ink = if self.is_down(id) { Ink::Panel } else { Ink::Card };
        // Stay half a pixel inside, so that the background does not show beyond the border.
        let inside = rect.expanded(-0.5);
        Item::new(&format!("frame/{}", id.0), rect).with(Shape::rounded(inside, radius::CARD).filled(ink))
    }

    /// Returns whether a node has crashed or is not a member of the cluster.
    pub(crate) fn is_down(&self, id: ProcessId) -> bool {
        self.sizing.scene.card(id).is_some_and(Card::is_down)
    }

    /// Sets the place of the timer on a face that was drawn with [`Self::add_to_face`].
    pub(crate) fn set_timer(&mut self, id: ProcessId, timer: TimerMark) {
        if let Some(slot) = self.slots.iter_mut().rfind(|slot| slot.id == id) {
            slot.timer = Some(timer);
        }
    }

    /// Returns the alert about a violation that the diagram shows. Normally, only a recent alert is shown. During a
    /// walkthrough an older alert is shown too, because the caption may refer to it.
    pub(crate) fn alert(&self) -> Option<&'a Alert> {
        let diagram = self.diagram?;
        if self.step.caption().is_empty() { diagram.recent_alert() } else { diagram.alert.as_ref() }
    }

    /// Returns the tone in which the alert marks a process or an element.
    pub(crate) fn mark(&self, anchor: impl Into<Anchor>) -> Option<Tone> {
        let marked = &self.alert()?.marked;
        let anchor = anchor.into();
        marked.iter().find(|(marked_anchor, _)| *marked_anchor == anchor).map(|(_, tone)| *tone)
    }

    /// Keeps labels off an area.
    pub(crate) fn cover(&mut self, rect: Rect) {
        self.drawing.covered.push(rect);
    }

    /// Lets arrows refer to an area that is not an item.
    pub(crate) fn anchor(&mut self, key: &str, rect: Rect) {
        self.anchors.entry(key.into()).or_insert((rect, 0));
    }

    pub(crate) fn find(&self, anchor: &Anchor) -> Option<Rect> {
        self.anchors.get(anchor).map(|(rect, _)| *rect)
    }

    pub(crate) fn name(&self, id: ProcessId) -> String {
        self.sizing.scene.name(id).cloned().unwrap_or_default()
    }

    /// Returns the name of a process, or the first text of an item.
    pub(crate) fn name_of(&self, anchor: &Anchor) -> String {
        let item = match anchor {
            Anchor::Process(id) => return self.name(*id),
            Anchor::Key(key) => self.items.iter().find(|(_, item)| item.key == *key),
        };
        item.and_then(|(_, item)| item.texts.first()).map(|line| line.text.clone()).unwrap_or_default()
    }

    /// Returns the box of a process without its frame.
    pub(crate) fn card(&self, id: ProcessId) -> Option<Rect> {
        self.slots.iter().find(|slot| slot.id == id).map(|slot| slot.card)
    }

    /// Places a node's card or a client.
    pub(crate) fn place(&mut self, id: ProcessId, card: Rect) {
        self.place_framed(id, card, card, None);
    }

    /// Places a node's card or a client in its usual size, and returns its box.
    pub(crate) fn place_at(&mut self, id: ProcessId, centre: Point) -> Rect {
        let rect = Rect { centre, ..self.sizing.size_of(id) };
        self.place(id, rect);
        rect
    }

    /// Places a node's `card` in a `frame`, which has the node's border and at which its messages and arrows end.
    pub(crate) fn place_framed(&mut self, id: ProcessId, card: Rect, frame: Rect, tone: Option<Tone>) {
        let port = frame.into();
        self.slots.push(Slot { id, card, port, frame, tone, content: None, face: Vec::new(), timer: None });
        self.anchors.insert(id.into(), (frame, 0));
        self.boxes.push(card);
    }

    /// Makes the messages of the most recently placed process start and end at one side of its box. `side` is a
    /// direction: for example, an upward direction selects the top edge.
    pub(crate) fn set_port_side(&mut self, side: Point) {
        if let Some(slot) = self.slots.last_mut() {
            slot.port.side = Some(side);
        }
    }

    /// Replaces the data on the face of the most recently placed node.
    pub(crate) fn set_content(&mut self, content: Card) {
        if let Some(slot) = self.slots.last_mut() {
            slot.content = Some(content);
        }
    }

    /// Makes a process's messages start and end at a point instead of its card.
    pub(crate) fn set_port(&mut self, id: ProcessId, port: Point) {
        self.ports.push((id, port));
    }

    /// Reserves a box for a process's text input, and keeps labels off it.
    pub(crate) fn reserve_input(&mut self, id: ProcessId, rect: Rect) {
        self.drawing.inputs.push((id, rect));
        self.drawing.covered.push(rect);
    }

    /// Adds a line to the text alternative.
    pub(crate) fn describe(&mut self, line: String) {
        if !line.is_empty() {
            self.drawing.description.push(line);
        }
    }

    /// Gives an item a tooltip, which is also a line of the text alternative.
    pub(crate) fn set_title(&mut self, item: &mut Item, title: String) {
        item.title = Some(title.clone());
        self.describe(title);
    }

    /// Returns the text alternatives of chips as one list.
    pub(crate) fn list<'c>(&self, chips: impl IntoIterator<Item = &'c Chip>) -> String {
        chips.into_iter().map(|chip| chip.describe(self)).collect::<Vec<_>>().join(", ")
    }

    /// Returns whether a box is inside the view, and covers no text and no card.
    pub(crate) fn is_free(&self, rect: Rect) -> bool {
        self.is_free_except(rect, None)
    }

    /// Like [`Self::is_free`], but the box may overlap the card of the process `id`.
    pub(crate) fn is_free_except(&self, rect: Rect, id: Option<ProcessId>) -> bool {
        let cards = self.slots.iter().filter(|slot| Some(slot.id) != id).map(|slot| &slot.card);
        let mut others = self.drawing.covered.iter().chain(cards);
        let gap_min = 1.0;
        self.view.encloses(rect) && others.all(|other| rect.gap(*other) >= gap_min)
    }

    /// Records that a label was left out.
    pub(crate) fn omit(&mut self, key: &str) {
        self.drawing.omissions.push(format!("{key} has no room"));
    }

    /// Draws a chip in the layer of labels. If there is a `leader`, a line joins the chip to that point.
    pub(crate) fn paint_label(&mut self, key: &str, chip: &Chip, rect: Rect, leader: Option<Point>) {
        if let Some(point) = leader {
            let line = Shape::line(&[point, rect.edge_toward(point)], Ink::Tone(chip.tone), line::THIN);
            self.add(Layer::Lines, Item::new(&format!("{key}/leader"), rect).with(line));
        }
        // Paint the chip, and then lift the items that it has added to the layer of labels.
        let before = self.items.len();
        chip.paint(self, key, rect, Align::Middle);
        for (layer, item) in self.items[before..].iter_mut().filter(|(layer, _)| *layer == Layer::Content) {
            *layer = Layer::Labels;
            item.texts.iter_mut().for_each(|line| line.has_halo = chip.is_bare());
        }
    }

    /// Returns the boxes in which the standard faces will name their nodes' faults.
    fn fault_tags(&self) -> Vec<Rect> {
        let mut boxes = Vec::new();
        for slot in self.slots.iter().filter(|slot| slot.face.is_empty()) {
            let Some(card) = self.sizing.scene.card(slot.id) else { continue };
            let start = card_parts::fault_tags_start(slot.card, slot.frame, self.sizing.variant);
            boxes.extend(card_parts::fault_tags(card, start, self.translate).iter().map(|tag| tag.bounds));
        }
        boxes
    }

    /// Returns whether a node has stopped, and only a symbol says so. A time axis has the word on the node's lane.
    fn is_wordless(&self, slot: &Slot) -> bool {
        let Some(card) = self.sizing.scene.card(slot.id).filter(|card| card.status != ProcessStatus::Up) else {
            return false;
        };
        let role = self.translate(&card.role);
        let has_role = slot.face.iter().flat_map(|item| &item.texts).any(|line| line.text == role);
        let is_standard = slot.face.is_empty() && self.sizing.variant != Variant::Name;
        !has_role && !is_standard && self.reserved.timelines.is_empty()
    }

    /// Completes the drawing. This adds everything that must fit around the elements: the clients' queues, the floating
    /// labels, the callouts and the evidence of a violation. Callouts stay within `area`.
    pub(crate) fn finish(&mut self, area: Rect) {
        for queue in self.diagram.into_iter().flat_map(|diagram| &diagram.queues) {
            queue.paint(self);
        }
        // Label the clients that are on no side of a network partition.
        open_clients::explain(self);
        self.drawing.covered.extend(self.fault_tags());
        self.place_floating_labels();
        for callout in self.diagram.into_iter().flat_map(|diagram| &diagram.callouts) {
            callout.paint(self, area);
        }
        if let Some(alert) = self.alert() {
            evidence::paint(self, alert);
        }
        let sides = self.sizing.scene.describe_sides();
        // Insert the sides of a partition at the start of the text alternative.
        self.drawing.description.splice(..0, sides.iter().map(self.translate));
        // Apply the points from `set_port`. A port is a box, so each point becomes a box of size zero.
        for (id, centre) in &self.ports {
            if let Some(slot) = self.slots.iter_mut().find(|slot| slot.id == *id) {
                slot.port = Rect::square(*centre, 0.0).into();
            }
        }
        self.routing.wordless = self.slots.iter().filter(|slot| self.is_wordless(slot)).map(|slot| slot.id).collect();
    }
}
