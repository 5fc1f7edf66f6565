//! Fits a diagram to its viewport: chooses the sizes, what collapses, and how much room messages get.
//!
//! A *room for messages* is an empty band that a diagram leaves for arrows. A *conflict* is the pair of contradicting
//! facts that is shown above the diagram at a violation.

use super::{Figure, HINT_HEIGHT_MIN, Layout, MARGIN_TOP, Step, Verdicts, Viewport};
use crate::diagram::canvas::{CHARACTER, Canvas};
use crate::diagram::conflict::ConflictForm;
use crate::diagram::sizing::Sizing;
use crate::diagram::{AlertAge, Block, CardDetail, Conflict, Diagram, Label, Priority, Role};
use crate::graphics::scale::{breakpoint, font_size};
use crate::graphics::{Font, Variant};
use crate::{Rect, Scene, Tone, Translate};

/// The regular and the tight margin at the sides and the bottom of a diagram. With the tight one, three cards fit side
/// by side on a phone of 360 px.
const MARGIN: (f64, f64) = (8.0, 3.0);
/// The greatest width of a diagram of blocks, in unscaled CSS pixels. A wider one would only stretch its frames.
const WIDTH_MAX: f64 = 1_320.0;
/// The total length of the lines that are reserved for a diagram's note.
const NOTE_LENGTH: f64 = 1_000.0;
/// The font of a diagram's note.
const NOTE_FONT: Font = Font::sized(font_size::BODY);
/// The greatest number of nodes for which cards keep their role.
const HEADINGS_MAX: usize = 12;
/// The greatest extra height of a room for messages, beyond its minimum.
const MESSAGE_ROOM_MAX: f64 = 150.0;
/// The extra height that a room for messages keeps until the cards become too small to show their roles.
const CROWDED_ROOM: f64 = 12.0;
/// The spare height that a diagram of fixed size takes for its gaps. The rest goes above it and below its note.
const GAPS_MAX: f64 = 48.0;

/// The factors by which a figure grows into a view that has room, with its cards and messages.
const ENLARGEMENTS: [f64; 5] = [1.5, 1.4, 1.3, 1.2, 1.1];

/// A choice of sizes for a diagram, in the diagram's own units.
pub(super) struct Plan<'a> {
    pub(super) sizing: Sizing<'a>,
    /// The diagram's root, followed by the processes that it does not place.
    root: Block,
    view: Rect,
    /// The place of a violation's conflict, below the buttons or the margin. It has no height if there is none.
    conflict: Rect,
    content: Rect,
    note: Rect,
    /// The height that the viewport has beyond what is needed.
    spare: f64,
    /// Whether the diagram needs no scrolling.
    pub(super) fits: bool,
    /// Whether a row of blocks is too wide, and wraps.
    wraps: bool,
    viewport: Viewport,
}

impl<'a> Plan<'a> {
    /// Returns the plan that shows the most and fits, or else the one with the least height. A conflict shrinks last.
    pub(super) fn best(scene: &'a Scene, diagram: &Diagram, viewport: Viewport) -> Self {
        let plan = Self::largest(scene, diagram, viewport);
        if plan.fits || plan.conflict.height == 0.0 {
            return plan;
        }
        Self::largest(scene, diagram, Viewport { conflict: ConflictForm::OneLine, ..viewport })
    }

    fn largest(scene: &'a Scene, diagram: &Diagram, viewport: Viewport) -> Self {
        if let Some(default_arrangement) = diagram.arrangement() {
            let arrangement = viewport.arrangement.unwrap_or(default_arrangement);
            let is_tight = viewport.width < breakpoint::ROOMY * viewport.scale;
            let sizing = Sizing { is_tight, arrangement, ..Sizing::new(scene, Variant::Heading, 1.0) };
            return Self::new(sizing, diagram, viewport);
        }
        if !viewport.is_shared
            && let Some(plan) = Self::enlarged(scene, diagram, viewport)
        {
            return plan;
        }
        let mut plan = Self::complete(scene, diagram, viewport);
        let detailed = Sizing { shown: Priority::Detail, ..plan.sizing };
        let essential = Sizing { shown: Priority::Essential, ..detailed };
        let abridged = Sizing { is_abridged: true, ..essential };
        // Messages give up their room last. Full cards form a ring, which has room for messages in its middle anyway.
        let crowded =
            Sizing { message_room: if diagram.cards == CardDetail::Full { 0.0 } else { CROWDED_ROOM }, ..abridged };
        // A view that cannot scroll falls back to the cards alone, which are better than a diagram without room for
        // messages.
        let least_room = if viewport.is_shared || !viewport.may_scroll { abridged.message_room } else { 0.0 };
        for sizing in [
            detailed,
            essential,
            abridged,
            crowded,
            essential.slim(diagram.cards),
            Sizing { message_room: least_room, ..abridged.slim(diagram.cards) },
        ] {
            if !plan.fits {
                plan = Self::new(sizing, diagram, viewport);
            }
        }
        plan.with_more_message_room(diagram, viewport)
    }

    /// Returns the largest enlarged plan that shows everything without wrapping, if there is one.
    fn enlarged(scene: &'a Scene, diagram: &Diagram, viewport: Viewport) -> Option<Self> {
        let variant = match diagram.cards {
            CardDetail::Full => return None,
            CardDetail::Heading => Variant::Heading,
            CardDetail::Name => Variant::Name,
        };
        ENLARGEMENTS.into_iter().find_map(|enlargement| {
            let viewport = Viewport { scale: viewport.scale * enlargement, enlargement, ..viewport };
            let plan = Self::new(Sizing::new(scene, variant, 1.0), diagram, viewport);
            // A violation's rule needs the room between its facts.
            let keeps_rule = diagram.conflict().is_none_or(|conflict| conflict.has_room_for_rule(plan.content.width));
            let is_roomy = keeps_rule && plan.fits && !plan.wraps && !is_slim(diagram, viewport);
            is_roomy.then(|| plan.with_more_message_room(diagram, viewport))
        })
    }

    /// Gives spare height to the rooms for messages: all of it, or half if other blocks can use it too.
    fn with_more_message_room(self, diagram: &Diagram, viewport: Viewport) -> Self {
        let height = |message_room| self.root.least_height(&Sizing { message_room, ..self.sizing }, self.content.width);
        let current_room = self.sizing.message_room;
        let usable_height = height(MESSAGE_ROOM_MAX) - height(current_room);
        if usable_height <= 0.0 || self.spare < 1.0 {
            return self;
        }
        let share = if self.root.is_flexible() && !self.sizing.is_tight { self.spare / 2.0 } else { self.spare - 0.5 };
        let message_room = current_room + (MESSAGE_ROOM_MAX - current_room) * (share / usable_height).min(1.0);
        let roomier = Self::new(Sizing { message_room, ..self.sizing }, diagram, viewport);
        if roomier.fits { roomier } else { self }
    }

    /// Of the plans that show everything, returns the largest that fits without wrapping, or else with wrapping, or
    /// else the one with the least height.
    fn complete(scene: &'a Scene, diagram: &Diagram, viewport: Viewport) -> Self {
        use Variant::{Compact, Full, Heading, Medium, Name};
        if is_slim(diagram, viewport) {
            return Self::new(Sizing::new(scene, Name, 1.0).slim(diagram.cards), diagram, viewport);
        }
        // Pairs of a zoom and a variant of the cards, the largest first.
        let sizes: &[(f64, Variant)] = match diagram.cards {
            CardDetail::Full => {
                &[(1.2, Full), (1.1, Full), (1.1, Medium), (1.0, Medium), (1.0, Compact), (1.0, Heading)]
            }
            CardDetail::Heading => &[(1.0, Heading)],
            CardDetail::Name => &[(1.0, Name)],
        };
        let names_only: &[(f64, Variant)] = if scene.cards.len() > HEADINGS_MAX { &[(1.0, Name)] } else { &[] };
        let sizes = sizes.iter().chain(names_only).copied();
        let sizings = sizes.map(|(zoom, variant)| Sizing::new(scene, variant, zoom));
        let tightest = sizings.clone().next_back().map(|least| Sizing { is_tight: true, ..least });
        // Wrapping is better than cards that show less than the protocol asks for.
        let is_reduced =
            |plan: &Self| diagram.cards == CardDetail::Full && matches!(plan.sizing.variant, Heading | Name);
        let mut plans = Vec::new();
        for plan in sizings.chain(tightest).map(|sizing| Self::new(sizing, diagram, viewport)) {
            if plan.fits && !plan.wraps && !is_reduced(&plan) {
                return plan;
            }
            plans.push(plan);
        }
        // A diagram is not zoomed if that makes it wrap.
        let first_fitting = plans.iter().position(|plan| plan.fits && (plan.sizing.zoom <= 1.0 || !plan.wraps));
        plans.swap_remove(first_fitting.unwrap_or(plans.len() - 1))
    }

    fn new(sizing: Sizing<'a>, diagram: &Diagram, viewport: Viewport) -> Self {
        let unit = sizing.zoom * viewport.scale;
        let width = viewport.width / unit;
        let height = viewport.height / unit;
        let margin = sizing.spacing(MARGIN);
        let has_hint_line =
            !diagram.root.fills_view() && viewport.height >= HINT_HEIGHT_MIN * viewport.scale / viewport.enlargement;
        let has_bar = !viewport.is_shared && (viewport.has_buttons || has_hint_line);
        let top_margin = if has_bar { MARGIN_TOP / viewport.enlargement } else { margin };
        let bar = top_margin / sizing.zoom;
        let width_max =
            if diagram.root.fills_view() { f64::INFINITY } else { WIDTH_MAX / sizing.zoom / viewport.enlargement };
        let inner_width = (width - 2.0 * margin).min(width_max);
        // A view of a comparison is too small for a conflict.
        let conflict_height = match diagram.conflict() {
            Some(conflict) if !viewport.is_shared => match viewport.conflict {
                ConflictForm::Whole => conflict.height(&sizing, viewport.unscaled(), inner_width),
                ConflictForm::OneLine => Conflict::LINE,
            },
            _ => 0.0,
        };
        // The gap above the note, and that below it.
        let note_gap = if viewport.conflict == ConflictForm::OneLine { 0.0 } else { margin };
        let top = bar + conflict_height;
        let left = (width - inner_width) / 2.0;
        let root = with_remaining_processes(&diagram.root, &sizing);
        let note = if viewport.has_note { note_height(inner_width) } else { 0.0 };
        let needed = top + root.least_height(&sizing, inner_width) + note + 2.0 * note_gap;
        let spare = height - needed;
        let height = height.max(needed);
        let unused = if root.is_flexible() || viewport.is_shared { 0.0 } else { (spare - GAPS_MAX).max(0.0) };
        let mut content =
            Rect::from_top_left(left, top + unused / 2.0, inner_width, height - top - note - 2.0 * note_gap - unused);
        let note = Rect::from_top_left(left, content.bottom() + note_gap, inner_width, note);
        let mut conflict = Rect::from_top_left(left, bar, inner_width, conflict_height);
        if diagram.ends_with_conflict() {
            content.centre.y -= conflict_height;
            conflict.centre.y += content.height + note_gap;
        }
        Self {
            view: Rect::from_top_left(0.0, 0.0, width, height),
            note,
            conflict,
            content,
            spare,
            fits: spare >= 0.0,
            wraps: root.preferred_width(&sizing) > inner_width,
            viewport,
            sizing,
            root,
        }
    }

    pub(super) fn draw(&self, diagram: &Diagram, step: &Step, translate: Translate<'_>) -> Figure {
        let sizing = Sizing { verdicts: self.viewport.verdicts, ..self.sizing };
        let mut canvas = Canvas::new(sizing, self.view, Some(diagram), translate);
        canvas.step = step.clone();
        canvas.routing.receding.clone_from(&diagram.receding);
        canvas.routing.unrelated.clone_from(&diagram.unrelated);
        let age = diagram.alert.as_ref().map(|alert| alert.age);
        canvas.routing.is_at_violation = matches!(age, Some(AlertAge::Current | AlertAge::Superseded));
        let scene = self.sizing.scene;
        let processes = scene.node_ids().chain(scene.client_ids());
        canvas.routing.violators = processes.filter(|id| canvas.mark(*id).is_some()).collect();
        if self.conflict.height > 0.0
            && let Some(conflict) = diagram.conflict()
        {
            match self.viewport.conflict {
                ConflictForm::Whole => conflict.paint(&mut canvas, self.conflict, self.viewport.unscaled()),
                ConflictForm::OneLine => conflict.paint_line(&mut canvas, self.conflict),
            }
        }
        self.root.paint(&mut canvas, self.content);
        if self.viewport.note == Verdicts::Shown || canvas.alert().is_some() {
            write_note(&mut canvas, diagram, self.note);
        }
        for arrow in &diagram.arrows {
            arrow.paint(&mut canvas);
        }
        let with_box = |role: &Role| Some((role.clone(), canvas.find(&role.key.as_str().into())?));
        canvas.routing.roles = diagram.roles.iter().filter_map(with_box).collect();
        let unit = self.sizing.zoom * self.viewport.scale;
        let top = if diagram.ends_with_conflict() { self.content.top() } else { self.conflict.bottom() };
        let area = self.view.with_top(top).with_bottom(self.note.top());
        canvas.finish(area);
        let mut layout = Layout::of_diagram(&canvas, area, unit);
        layout.enlargement = self.viewport.enlargement;
        Figure::of_canvas(canvas, layout, unit, step)
    }
}

/// Returns whether the viewport is so narrow that the diagram must use its slim form.
fn is_slim(diagram: &Diagram, viewport: Viewport) -> bool {
    viewport.width < f64::from(diagram.slim_width) * CHARACTER * viewport.scale
}

/// Returns the height that is reserved for a note.
pub(super) fn note_height(width: f64) -> f64 {
    (NOTE_LENGTH / width.max(100.0)).ceil() * NOTE_FONT.line_height()
}

/// Writes the sentence of a diagram's alert or else its note, unless `rect` is empty.
pub(super) fn write_note(canvas: &mut Canvas<'_>, diagram: &Diagram, rect: Rect) {
    let alert = canvas.alert().map(|alert| (alert.sentence.clone(), Tone::Bad));
    if rect.height > 0.0
        && let Some((sentence, tone)) = alert.or_else(|| diagram.note.clone())
    {
        Label::new(sentence).tone(tone).with_font(NOTE_FONT).write(canvas, "note", rect);
    }
}

/// Returns a block followed by the nodes and clients that it does not place.
fn with_remaining_processes(root: &Block, sizing: &Sizing<'_>) -> Block {
    if root.fills_view() {
        return root.clone();
    }
    let mut placed = Vec::new();
    root.list_processes(sizing, &mut placed);
    let nodes = sizing.scene.node_ids().filter(|id| !placed.contains(id));
    let clients = sizing.scene.client_ids().filter(|id| !placed.contains(id));
    Block::column([root.clone(), Block::processes(nodes), Block::processes(clients)])
}
