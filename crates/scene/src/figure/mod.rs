//! Lays out a scene and its diagram for a viewport. The page, SVG exports and print all draw the result.
//!
//! A [`Figure`] is a pure function of its inputs. It has a [`Layout`], which holds a box per process and the routes of
//! messages, and a [`Drawing`], which holds the diagram as keyed vector shapes. Texts are measured from a table, so the
//! result is the same on every target and overlaps are found by native tests.

mod areas;
pub(crate) mod canvas;
mod card_content;
mod cards_only;
mod compact;
pub(crate) mod drawing;
mod font;
mod heading;
mod layout;
mod message_labels;
pub(crate) mod messages;
mod network;
mod partition;
mod plan;
pub(crate) mod router;
pub(crate) mod sizing;
#[cfg(test)]
mod tests;
mod variant;

pub use card_content::{CardContent, FaultLabel, StripContent};
pub use drawing::{Align, Drawing, Ink, Item, LaneControl, Shape, TextLine};
pub use font::Font;
pub use heading::{BadgePlace, CardHeading};
pub use layout::{HINT_HEIGHT_MIN, Layout, MARGIN_TOP};
pub use message_labels::{LABELLED_MESSAGES_MAX, MESSAGE_LABEL_HEIGHT, place_message_label};
pub use messages::{Glyph, MessageContext, MessageLabel, MessageLayer, Track};
pub use network::LinkKind;
pub use partition::{Partition, PartitionLine, partition_lines};
pub use router::ROUTE_LENGTH_MIN;
pub use variant::{CellMetrics, Variant};

use crate::diagram::Diagram;
use crate::{Rect, Scene, Text};
use canvas::{Canvas, Sizing};
use plan::Plan;

/// A viewport below this height shows only the cards if the diagram does not fit.
const SCROLLING_HEIGHT_MIN: f64 = 270.0;
/// The size of a view in which every diagram has its largest cards and text.
const ROOMY: (f64, f64) = (1_100.0, 700.0);

/// The space available for a figure.
#[derive(Clone, Copy, Debug, PartialEq)]
#[non_exhaustive]
pub struct Viewport {
    /// The width in CSS pixels.
    pub width: f64,
    /// The height in CSS pixels. A diagram that needs more is taller, and scrolls.
    pub height: f64,
    /// The user's font size relative to the default. All lengths scale with it.
    pub scale: f64,
    /// Whether a diagram that is too tall may scroll, instead of giving way to the cards alone.
    pub may_scroll: bool,
    /// Whether the view is one of several, and so has no buttons above its diagram.
    is_shared: bool,
    has_note: bool,
}

impl Viewport {
    /// Creates a viewport with the default font size.
    pub const fn new(width: f64, height: f64) -> Self {
        Self { width, height, scale: 1.0, may_scroll: true, is_shared: false, has_note: true }
    }

    /// Sets the font scale.
    #[must_use]
    pub const fn scaled(self, scale: f64) -> Self {
        Self { scale, ..self }
    }

    /// Returns the factor by which a view this large enlarges its whole figure, cards included. The figure is then laid
    /// out for a view that is smaller by that factor.
    pub fn magnification(self) -> f64 {
        ((self.width / ROOMY.0).min(self.height / ROOMY.1) / self.scale).max(1.0)
    }

    /// Sets whether a diagram may scroll.
    #[must_use]
    pub const fn scrolling(self, may_scroll: bool) -> Self {
        Self { may_scroll, ..self }
    }
}

/// A laid out scene.
#[derive(Clone, Debug, PartialEq)]
#[non_exhaustive]
pub struct Figure {
    /// Where the processes are.
    pub layout: Layout,
    /// What is drawn below the cards.
    pub drawing: Drawing,
}

impl Figure {
    /// Lays out a scene with its diagram, if it has one, in the largest sizes that fit.
    ///
    /// The processes and chips that `caption` names are highlighted.
    pub fn new(
        scene: &Scene,
        diagram: Option<&Diagram>,
        viewport: Viewport,
        caption: &str,
        translate: &dyn Fn(&Text) -> String,
    ) -> Self {
        let plan = diagram.map(|diagram| (diagram, Plan::best(scene, diagram, viewport)));
        let may_scroll = viewport.may_scroll && viewport.height >= SCROLLING_HEIGHT_MIN * viewport.scale;
        if let Some((diagram, plan)) = plan.filter(|(_, plan)| plan.fits || may_scroll) {
            return plan.draw(diagram, viewport.scale, caption, translate);
        }
        Self::of_cards(scene, diagram, Layout::cards_only(scene, viewport), caption, translate)
    }

    /// Returns a figure that has only the diagram's marks and callouts, and its note if the layout has room for one.
    fn of_cards(
        scene: &Scene,
        diagram: Option<&Diagram>,
        layout: Layout,
        caption: &str,
        translate: &dyn Fn(&Text) -> String,
    ) -> Self {
        let sizing = Sizing::new(scene, layout.variant, 1.0);
        let bounds = Rect::from_top_left(0.0, 0.0, layout.width, layout.height).scaled(1.0 / layout.scale);
        let mut canvas = Canvas::new(sizing, bounds, caption, translate);
        canvas.traffic = Some(layout.ring.scaled(1.0 / layout.scale));
        layout.boxes().for_each(|(id, rect)| canvas.place(*id, rect.scaled(1.0 / layout.scale)));
        let area = Rect::from_top_left(0.0, 0.0, bounds.width, layout.note_top / layout.scale);
        if let Some(diagram) = diagram.filter(|_| layout.note_top < layout.height) {
            plan::write_note(
                &mut canvas,
                diagram,
                Rect::from_top_left(0.0, area.height, area.width, bounds.height - area.height)
                    .expanded(-compact::GAP / 2.0),
            );
        }
        let (drawing, _) = canvas.finish(diagram, area, layout.scale);
        Self { layout, drawing }
    }

    /// Lists what is wrong with the figure: texts that are truncated, omitted or overlap, and boxes that overlap or leave
    /// the view.
    pub fn defects(&self) -> Vec<String> {
        let Self { layout, drawing } = self;
        let processes = layout.boxes().map(|(id, rect)| (format!("process {}", id.0), *rect));
        let texts = drawing.items.iter().flat_map(|item| item.texts.iter().map(move |line| (item, line)));
        let texts = texts.map(|(item, line)| {
            (format!("“{}” of {}", line.text, item.key), line.bounds().translated(item.origin).scaled(drawing.scale))
        });
        let boxes: Vec<(String, Rect)> = processes.chain(texts).collect();
        let view = Rect::from_top_left(0.0, 0.0, layout.width, layout.height).expanded(0.5);
        let mut defects = drawing.omissions.clone();
        for (index, (name, rect)) in boxes.iter().enumerate() {
            defects.extend((!view.encloses(*rect)).then(|| format!("{name} leaves the view")));
            let overlapped = boxes[..index].iter().filter(|(_, other)| rect.gap(*other) < -0.5);
            defects.extend(overlapped.map(|(other, _)| format!("{name} overlaps {other}")));
        }
        defects
    }
}
