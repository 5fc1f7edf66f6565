//! Turns what a diagram has painted into the drawings and faces of a figure.
//!
//! A *face* is everything that is drawn on the box of a node or a client. A *slot* is the place of one process in the
//! diagram, with whatever the diagram has drawn on it. If the diagram has drawn nothing there, the process gets the
//! *standard face*, which shows its name and its state.

use super::face::{Boxed, Face};
use super::{Drawing, Figure, Layout, Step, Target};
use crate::diagram::canvas::{Painted, Slot};
use crate::diagram::sizing::Sizing;
use crate::diagram::{Anchor, Diagram};
use crate::graphics::pill;
use crate::{Card, Text};

/// Performs the last step of drawing a diagram: it gives each process a face, and scales everything to CSS pixels.
pub(super) struct Finisher<'a> {
    pub(super) sizing: Sizing<'a>,
    /// The size of the diagram's unit in CSS pixels.
    pub(super) scale: f64,
    /// Whether cards show their badges, such as a term.
    pub(super) has_badges: bool,
    pub(super) translate: &'a dyn Fn(&Text) -> String,
}

impl Finisher<'_> {
    pub(super) fn finish(
        &self,
        mut painted: Painted,
        layout: Layout,
        diagram: Option<&Diagram>,
        step: &Step,
    ) -> Figure {
        let scale = self.scale;
        let faces = painted.placed.slots.iter_mut().map(|slot| self.face(slot)).collect();
        for control in &mut painted.controls {
            control.area = control.area.scaled(scale);
        }
        let drawing = Drawing {
            items: painted.below,
            scale,
            description: painted.description,
            covered: painted.covered.into_iter().map(|rect| rect.scaled(scale)).collect(),
            controls: painted.controls,
            inputs: painted.inputs.into_iter().map(|(id, rect)| (id, rect.scaled(scale))).collect(),
            omissions: painted.omissions,
            routing: painted.routing,
        };
        let overlay = Drawing { items: painted.above, scale, ..Drawing::default() };
        let alert = diagram.and_then(Diagram::recent_alert);
        let target = |anchor| match anchor {
            Anchor::Process(id) => Target::Process(id),
            Anchor::Key(key) => Target::Item(key),
        };
        let violated = alert.iter().flat_map(|alert| alert.evidence()).map(target).collect();
        Figure { layout, drawing, faces, overlay, vocabulary: painted.vocabulary, step: step.clone(), violated }
    }

    /// Returns the face of the process in a slot.
    fn face(&self, slot: &mut Slot) -> Face {
        let Sizing { scene, variant, zoom, .. } = self.sizing;
        let zoomed_box = slot.card.scaled(zoom);
        let scale = self.scale;
        // `zoom` enlarges the whole diagram, but the text on a standard face must keep its size. The face is therefore
        // laid out in a box that is already enlarged by `zoom`, and `zoom` is taken out of the face's scale.
        let standard_scale = scale / zoom;
        // The tone in which a violation marks the process, if any.
        let mark = slot.tone;
        let client = scene.clients.iter().find(|client| client.id == slot.id);
        let card = slot.content.as_ref().or(scene.card(slot.id));
        let mut face = match (card, client) {
            // A node on whose card the diagram has drawn nothing gets the standard face.
            (Some(card), _) if slot.face.is_empty() => {
                let card = if self.has_badges { card } else { &Card { badge: Text::plain(""), ..card.clone() } };
                Boxed { card, rect: zoomed_box, outline: slot.frame.scaled(zoom), variant, mark }
                    .face(standard_scale, self.translate)
            }
            // A client always gets the standard face. The diagram's items are added to it as small labels.
            (_, Some(client)) => {
                let mut items = vec![pill::draw(client, zoomed_box, mark, self.translate)];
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
}
