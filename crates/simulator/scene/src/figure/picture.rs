//! Turns what a diagram has painted into the drawings and faces of a figure.
//!
//! A *face* is everything that is drawn on the box of a node or a client. A *slot* is the place of one process in the
//! diagram, with whatever the diagram has drawn on it. If the diagram has drawn nothing there, the process gets the
//! *standard face*, which shows its name and its state.

use super::face::{Boxed, Face};
use super::{Drawing, Figure, Layout, Step, Target};
use crate::diagram::canvas::{Canvas, Layer, Slot};
use crate::diagram::sizing::Sizing;
use crate::diagram::{Anchor, Diagram};
use crate::graphics::pill;
use crate::{Card, Text, sort};

impl Figure {
    /// Performs the last step of drawing a diagram: it gives each process a face, and scales everything to CSS pixels.
    /// `scale` is the size of the diagram's unit in CSS pixels.
    pub(super) fn of_canvas(mut canvas: Canvas<'_>, layout: Layout, scale: f64, step: &Step) -> Self {
        let has_badges = !layout.is_diagram || canvas.diagram.is_none_or(|diagram| diagram.has_badges);
        let mut slots = core::mem::take(&mut canvas.slots);
        let faces = slots.iter_mut().map(|slot| face(&canvas, slot, scale, has_badges)).collect();
        let mut drawing = Drawing { scale, routing: canvas.routing, ..canvas.drawing };
        let controls = drawing.controls.iter_mut().map(|control| &mut control.area);
        let inputs = drawing.inputs.iter_mut().map(|(_, rect)| rect);
        for rect in drawing.covered.iter_mut().chain(controls).chain(inputs) {
            *rect = rect.scaled(scale);
        }
        let mut overlay = Drawing { scale, ..Drawing::default() };
        sort::by_key(&mut canvas.items, |(layer, _)| *layer);
        for (layer, item) in canvas.items {
            let items = if layer == Layer::Above { &mut overlay.items } else { &mut drawing.items };
            items.push(item);
        }
        let alert = canvas.diagram.and_then(Diagram::recent_alert);
        let target = |anchor| match anchor {
            Anchor::Process(id) => Target::Process(id),
            Anchor::Key(key) => Target::Item(key),
        };
        let violated = alert.iter().flat_map(|alert| alert.evidence()).map(target).collect();
        Self { layout, drawing, faces, overlay, vocabulary: canvas.vocabulary, step: step.clone(), violated }
    }
}

/// Returns the face of the process in a slot. `has_badges` says whether cards show their badges, such as a term.
fn face(canvas: &Canvas<'_>, slot: &mut Slot, scale: f64, has_badges: bool) -> Face {
    let Sizing { scene, variant, zoom, .. } = canvas.sizing;
    let zoomed_box = slot.card.scaled(zoom);
    // `zoom` enlarges the whole diagram, but the text on a standard face must keep its size. The face is therefore
    // laid out in a box that is already enlarged by `zoom`, and `zoom` is taken out of the face's scale.
    let standard_scale = scale / zoom;
    // The tone in which a violation marks the process, if any.
    let mark = canvas.mark(slot.id).or(slot.tone);
    let client = scene.clients.iter().find(|client| client.id == slot.id);
    let card = slot.content.as_ref().or(scene.card(slot.id));
    let mut face = match (card, client) {
        // A node on whose card the diagram has drawn nothing gets the standard face.
        (Some(card), _) if slot.face.is_empty() => {
            let card = if has_badges { card } else { &Card { badge: Text::plain(""), ..card.clone() } };
            Boxed { card, rect: zoomed_box, outline: slot.frame.scaled(zoom), variant, mark }
                .face(standard_scale, canvas.translator())
        }
        // A client always gets the standard face. The diagram's items are added to it as small labels.
        (_, Some(client)) => {
            let mut items = vec![pill::draw(client, zoomed_box, mark, canvas.translator())];
            // The diagram's items keep their size, and move to the corresponding places in the larger box.
            items.extend(slot.face.drain(..).map(|item| item.moved_to(item.bounds.scaled(zoom).centre)));
            Face::new(slot.id, items, None, standard_scale)
        }
        // Any other node shows exactly what the diagram has drawn, in the diagram's units.
        (_, None) => Face::new(slot.id, core::mem::take(&mut slot.face), slot.timer, scale),
    };
    for item in &mut face.drawing.items {
        item.owner = Some(slot.id);
    }
    face
}
