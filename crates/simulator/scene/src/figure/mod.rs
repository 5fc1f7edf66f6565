//! Lays out a scene and its diagram for a viewport. The page, SVG exports and print all draw the result.
//!
//! A [`Figure`] is a pure function of its inputs. It has a [`Layout`], which holds a box per process and the routes of
//! messages, and [`Drawing`]s, which hold the diagram and the cards as keyed vector shapes. Texts are measured from a
//! table, so the result is the same on every target and overlaps are found by native tests.

mod areas;
mod buttons;
mod card_content;
mod cards_only;
mod compact;
mod drawing;
mod face;
mod focus;
mod heading;
mod layers;
mod layout;
mod messages;
mod network;
mod partition;
mod picture;
mod plan;
mod router;
pub mod schematic;
#[cfg(test)]
mod tests;
mod transition;

pub use crate::diagram::process_lines::LaneControl;
pub use crate::diagram::routing::ROUTE_LENGTH_MIN;
pub use crate::graphics::LaneGrid;
pub use crate::graphics::{Align, Font, Ink, Item, Link, Shape, Target, TextLine, TimerMark, Variant, Vocabulary};
pub use crate::step::Step;
pub use buttons::Buttons;
pub use card_content::FaultLabel;
pub use drawing::Drawing;
pub use face::Face;
pub use focus::Focus;
pub use heading::{BadgePlace, CardHeading};
pub use layers::Layer;
pub(crate) use layout::MARGIN_TOP;
pub use layout::{HINT_HEIGHT_MIN, Layout};
pub use messages::{Annotations, Mark, MessageContext, MessageLabel, MessageLayer, Place, Track};
pub use network::LinkKind;
pub use partition::{Partition, PartitionLine};
pub use transition::{Sprite, Transition};

use crate::diagram::canvas::Canvas;
use crate::diagram::conflict::ConflictForm;
use crate::diagram::sizing::{Sizing, Verdicts};
use crate::diagram::{Arrangement, Diagram};
use crate::layout::Point;
use crate::{Rect, Scene, Translate};
use plan::Plan;

/// A viewport below this height shows only the cards if the diagram does not fit.
const SCROLLING_HEIGHT_MIN: f64 = 270.0;
/// The size of a view in which every diagram has its largest cards and text.
const ROOMY_WIDTH: f64 = 1_100.0;
const ROOMY_HEIGHT: f64 = 700.0;

/// The space available for a figure.
#[derive(Clone, Copy, Debug, PartialEq)]
#[expect(clippy::struct_excessive_bools, reason = "they are independent options")]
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
    /// Whether room is reserved for the diagram's note, the sentence below it.
    has_note: bool,
    /// Whether buttons lie over the top of the view.
    has_buttons: bool,
    /// Whether majorities and lost writes are pointed out.
    verdicts: Verdicts,
    /// Whether the note is written, or its room is left blank.
    note: Verdicts,
    arrangement: Option<Arrangement>,
    /// The part of the scale that applies only to the figure, and not to the buttons.
    enlargement: f64,
    /// How much room the two conflicting facts of a violation get.
    conflict: ConflictForm,
}

impl Viewport {
    /// Creates a viewport with the default font size.
    pub const fn new(width: f64, height: f64) -> Self {
        Self {
            width,
            height,
            scale: 1.0,
            may_scroll: true,
            is_shared: false,
            has_note: true,
            has_buttons: true,
            verdicts: Verdicts::Shown,
            note: Verdicts::Shown,
            arrangement: None,
            enlargement: 1.0,
            conflict: ConflictForm::Whole,
        }
    }

    /// Sets the font scale.
    #[must_use]
    pub const fn scaled(self, scale: f64) -> Self {
        Self { scale, ..self }
    }

    /// Returns the factor by which a view this large enlarges its whole figure, cards included. The figure is then laid
    /// out for a view that is smaller by that factor.
    pub fn magnification(self) -> f64 {
        ((self.width / ROOMY_WIDTH).min(self.height / ROOMY_HEIGHT) / self.scale).max(1.0)
    }

    /// Leaves out the diagram's note, because a caption beside the view shows it.
    #[must_use]
    pub const fn without_note(self) -> Self {
        Self { has_note: false, ..self }
    }

    /// Lets a diagram use the top of the view, because no buttons lie over it.
    #[must_use]
    pub const fn without_buttons(self) -> Self {
        Self { has_buttons: false, ..self }
    }

    /// Leaves out what the reader may be asked to work out: which side of a partition has a majority, and lost writes.
    #[must_use]
    pub const fn without_verdicts(self) -> Self {
        Self { verdicts: Verdicts::Hidden, ..self }
    }

    /// Leaves the place of the diagram's note empty, because that sentence may answer a question about the figure.
    #[must_use]
    pub const fn with_blank_note(self) -> Self {
        Self { note: Verdicts::Hidden, ..self }
    }

    /// Asks for an arrangement, or with `None` for the one that suits the run.
    #[must_use]
    pub const fn arranged(self, arrangement: Option<Arrangement>) -> Self {
        Self { arrangement, ..self }
    }

    /// Makes the view one of several, as in a comparison. [`Figure::compact`] lays out such a view.
    #[must_use]
    pub const fn shared(self) -> Self {
        Self { is_shared: true, ..self }
    }

    /// Returns whether the view is one of several.
    pub const fn is_shared(self) -> bool {
        self.is_shared
    }

    /// Returns its box in unscaled CSS pixels, before any enlargement.
    fn unscaled(self) -> Rect {
        Rect::from_top_left(0.0, 0.0, self.width, self.height).scaled(self.enlargement / self.scale)
    }

    /// Sets whether a diagram may scroll.
    #[must_use]
    pub const fn scrolling(self, may_scroll: bool) -> Self {
        Self { may_scroll, ..self }
    }
}

/// A laid out scene.
#[derive(Clone, Debug, PartialEq)]
pub struct Figure {
    /// Where the processes are.
    pub layout: Layout,
    /// What is drawn below the cards.
    pub drawing: Drawing,
    /// The cards and the clients.
    pub faces: Vec<Face>,
    /// What is drawn above them.
    pub overlay: Drawing,
    /// The words by which a caption can refer to all of these.
    pub vocabulary: Vocabulary,
    step: Step,
    /// What a violation marks, unless it is outdated.
    violated: Vec<Target>,
}

impl Figure {
    /// Lays out a scene with its diagram, if it has one, in the largest sizes that fit.
    pub fn new(
        scene: &Scene,
        diagram: Option<&Diagram>,
        viewport: Viewport,
        step: &Step,
        translate: Translate<'_>,
    ) -> Self {
        let plan = diagram.map(|diagram| (diagram, Plan::best(scene, diagram, viewport)));
        let may_scroll = viewport.may_scroll && viewport.height >= SCROLLING_HEIGHT_MIN * viewport.scale;
        if let Some((diagram, plan)) = plan.filter(|(_, plan)| plan.fits || may_scroll) {
            return plan.draw(diagram, step, translate);
        }
        Self::of_cards(scene, diagram, Layout::cards_only(scene, viewport), step, translate)
    }

    /// Returns whether a viewport is so low that the diagram's blocks take their short forms.
    pub fn is_abridged(scene: &Scene, diagram: &Diagram, viewport: Viewport) -> bool {
        Plan::best(scene, diagram, viewport).sizing.is_abridged
    }

    /// Returns a figure that has only the diagram's marks and callouts, and its note if the layout has room for one.
    fn of_cards(
        scene: &Scene,
        diagram: Option<&Diagram>,
        layout: Layout,
        step: &Step,
        translate: Translate<'_>,
    ) -> Self {
        let sizing = Sizing::new(scene, layout.variant, 1.0);
        let bounds = Rect::from_top_left(0.0, 0.0, layout.width, layout.height).scaled(1.0 / layout.scale);
        let mut canvas = Canvas::new(sizing, bounds, diagram, translate);
        canvas.traffic = Some(layout.ring.scaled(1.0 / layout.scale));
        for (id, rect) in layout.boxes() {
            canvas.place(*id, rect.scaled(1.0 / layout.scale));
        }
        let area = Rect::from_top_left(0.0, 0.0, bounds.width, layout.note_top / layout.scale);
        if layout.note_top < layout.height
            && let Some(diagram) = diagram
        {
            let below_area = Rect::from_top_left(0.0, area.height, area.width, bounds.height - area.height);
            plan::write_note(&mut canvas, diagram, below_area.expanded(-compact::GAP / 2.0));
        }
        canvas.finish(area);
        let scale = layout.scale;
        Self::of_canvas(canvas, layout, scale, step)
    }

    /// Returns its drawings, the topmost last.
    pub fn drawings(&self) -> impl Iterator<Item = &Drawing> {
        [&self.drawing].into_iter().chain(self.faces.iter().map(|face| &face.drawing)).chain([&self.overlay])
    }

    /// Returns the items of all its drawings.
    pub fn items(&self) -> impl Iterator<Item = &Item> {
        self.drawings().flat_map(|drawing| &drawing.items)
    }

    /// Returns whether it states the disabled rule that would have prevented its violation.
    pub fn states_rule(&self) -> bool {
        self.items().any(|item| item.key == "rule" || item.key.starts_with("sequence/note/"))
    }

    /// Returns the items at a point in CSS pixels, the topmost last.
    pub fn items_at(&self, point: Point) -> impl Iterator<Item = &Item> {
        self.drawings().flat_map(move |drawing| {
            drawing.items.iter().filter(move |item| item.bounds.scaled(drawing.scale).contains(point))
        })
    }

    /// Returns the picture of a process.
    pub fn face(&self, id: consistory_kernel::ProcessId) -> Option<&Face> {
        self.faces.iter().find(|face| face.id == id)
    }

    /// Lists what is wrong with the figure: texts that are truncated, omitted or overlap, and boxes that overlap or
    /// leave the view.
    pub fn defects(&self) -> Vec<String> {
        let layout = &self.layout;
        let view = Rect::from_top_left(0.0, 0.0, layout.width, layout.height);
        let processes = layout.boxes().map(|(id, rect)| (format!("process {}", id.0), *rect));
        // A violation's numbers are on the edges of cards.
        let (numbers, texts_of_diagram): (Vec<_>, Vec<_>) =
            texts(&self.drawing).chain(texts(&self.overlay)).partition(|(name, _)| name.contains(" of evidence/"));
        let boxes: Vec<_> = processes.chain(texts_of_diagram.iter().cloned()).collect();
        let mut defects = [self.drawing.omissions.clone(), collisions(&boxes, view, "the view")].concat();
        if !numbers.is_empty() {
            defects.extend(collisions(&[texts_of_diagram, numbers].concat(), view, "the view"));
        }
        if layout.is_diagram && layout.is_ring && layout.cards.len() > 2 && !layout.ring_fits() {
            defects.push("the ring leaves the diagram".to_owned());
        }
        for (id, card) in layout.boxes() {
            let Some(face) = self.face(*id) else { continue };
            // Texts on or beyond the top and bottom edge are meant to stick out, and so is the tag of a client's queue.
            let is_at_card_height =
                |text: &Rect| card.expanded(-1.0).contains(Point { x: card.centre.x, ..text.centre });
            let on_card: Vec<_> = texts(&face.drawing)
                .filter(|(name, text)| !name.contains(" of queue/") && is_at_card_height(text))
                .collect();
            defects.extend(collisions(&on_card, *card, "its card"));
        }
        defects
    }
}

/// Returns the name and the box in CSS pixels of each text of a drawing.
fn texts(drawing: &Drawing) -> impl Iterator<Item = (String, Rect)> {
    let lines = drawing.items.iter().flat_map(|item| item.texts.iter().map(move |line| (item, line)));
    lines.map(|(item, line)| {
        (format!("“{}” of {}", line.text, item.key), line.bounds().translated(item.origin).scaled(drawing.scale))
    })
}

/// Lists the boxes that leave an area or overlap each other.
fn collisions(boxes: &[(String, Rect)], area: Rect, area_name: &str) -> Vec<String> {
    let mut defects = Vec::new();
    for (index, (name, rect)) in boxes.iter().enumerate() {
        if !area.expanded(0.5).encloses(*rect) {
            defects.push(format!("{name} leaves {area_name}"));
        }
        let overlapped = boxes[..index].iter().filter(|(_, other)| rect.gap(*other) < -0.5);
        defects.extend(overlapped.map(|(other, _)| format!("{name} overlaps {other}")));
    }
    defects
}

/// With more messages in flight than this, a label for each is unreadable.
pub const LABELLED_MESSAGES_MAX: usize = 10;
