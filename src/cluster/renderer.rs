//! The painting state that the cluster view's components share outside Yew: the figure, the painter and the dragged
//! card.

use super::painter::{Frame, Painter};
use super::palette::Palette;
use crate::store::Store;
use consistory_kernel::{MessageId, ProcessId, Time};
use consistory_scene::figure::{
    Annotations, Figure, Focus, Layout, MessageContext, MessageLayer, PartitionLine, Step, Transition,
};
use consistory_scene::layout::Point;
use consistory_scene::{Message, Rect, Scene, Text};
use consistory_session::Selection;
use gloo::utils::window;
use std::cell::RefCell;
use std::rc::Rc;
use web_sys::{HtmlCanvasElement, HtmlElement, MouseEvent, PointerEvent};

/// A shared handle to the painting state.
#[derive(Clone, Default)]
pub(crate) struct Renderer(Rc<RefCell<Inner>>);

/// The moment of the run that the cards show.
///
/// On a slow machine the cards are rendered less often than the canvas is painted. The canvas keeps to their moment, so that
/// no response is seen before its sender's card has changed.
pub(super) struct Moment {
    pub(super) scene: Rc<Scene>,
    pub(super) messages: Vec<Message>,
    /// What the paused figure shows of the subject of the caption or the answer.
    pub(super) annotations: Option<Rc<Annotations>>,
    /// The time, unless the run is playing.
    pub(super) paused_at: Option<Time>,
}

impl Moment {
    /// Calls `action` with the context in which this moment's messages are laid out: the figure, the partition and the
    /// step.
    pub(super) fn with_message_context<T>(
        &self,
        store: &Store,
        figure: &Figure,
        layout: &Layout,
        partition: &[PartitionLine],
        action: impl FnOnce(MessageContext<'_>) -> T,
    ) -> T {
        let translate = |text: &Text| store.text(text);
        let step = store.read(|session| session.current_step());
        let step = step.map(|step| Step::of(&step, &translate)).unwrap_or_default();
        let mut cx = MessageContext::new(layout, &figure.drawing, &translate).at_step(&step);
        cx.paused_at = self.paused_at;
        cx.partition = partition;
        cx.annotations = self.annotations.as_deref();
        action(cx)
    }
}

/// What Yew has rendered below the canvas.
pub(super) struct Backdrop {
    pub(super) moment: Rc<Moment>,
    pub(super) figure: Rc<Figure>,
    /// The figure's layout, with the routes found so far.
    pub(super) layout: Rc<Layout>,
    pub(super) focus: Rc<Focus>,
    /// The dragged card and its offset.
    pub(super) dragged: Option<(ProcessId, Point)>,
    pub(super) partition_lines: Vec<PartitionLine>,
    pub(super) partition_label: Option<Rect>,
}

#[derive(Default)]
struct Inner {
    backdrop: Option<Backdrop>,
    /// Whether the painter has the messages of the backdrop.
    is_laid_out: bool,
    painter: Option<Painter>,
    /// The virtual time of the last painted frame, or `None` if anything other than the time has changed since.
    painted_at: Option<Time>,
    /// Whether the run was playing in the latest frame.
    was_playing: bool,
    /// The latest time that playback has reached. A figure of any other time was reached by a jump.
    played_to: Option<Time>,
    magnification: f64,
}

crate::ui::eq_by_address!(Renderer, 0);

impl Renderer {
    /// Attaches the canvas to paint on.
    pub(crate) fn mount(&self, canvas: HtmlCanvasElement) {
        self.0.borrow_mut().painter = Painter::new(canvas);
    }

    /// Reads the colours that apply to `probe`.
    pub(crate) fn recolour(&self, probe: &HtmlElement) {
        let palette = Palette::read(&window(), probe);
        let mut inner = self.0.borrow_mut();
        inner.is_laid_out = false;
        if let Some(painter) = &mut inner.painter {
            painter.recolour(palette);
        }
    }

    /// Replaces the backdrop. If playback has changed the figure, the change is shown as a transition.
    pub(super) fn set_backdrop(&self, store: &Store, backdrop: Backdrop) {
        let inner = &mut *self.0.borrow_mut();
        if let (Some(painter), Some(old)) = (&mut inner.painter, &inner.backdrop) {
            let is_played = inner.played_to == Some(store.read(|session| session.now()));
            if !is_played || store.settings().reduced_motion || old.layout.cards != backdrop.layout.cards {
                painter.finish_transitions();
            } else if !Rc::ptr_eq(&old.figure, &backdrop.figure) {
                painter.start(Transition::between(&old.figure, &backdrop.figure), real_ms());
            }
        }
        inner.backdrop = Some(backdrop);
        inner.is_laid_out = false;
    }

    /// Sets the factor by which the view is enlarged, so that the canvas stays sharp.
    pub(crate) fn magnify(&self, factor: f64) {
        self.0.borrow_mut().magnification = factor;
    }

    /// Paints a frame.
    pub(crate) fn paint(&self, store: &Store, time: Time) {
        let is_playing = store.clock().is_playing(store);
        let inner = &mut *self.0.borrow_mut();
        let was_playing = core::mem::replace(&mut inner.was_playing, is_playing);
        if is_playing || was_playing {
            inner.played_to = Some(time);
        } else if inner.played_to != Some(time) {
            inner.played_to = None;
        }
        let (Some(painter), Some(backdrop)) = (&mut inner.painter, &inner.backdrop) else { return };
        if !inner.is_laid_out {
            inner.is_laid_out = true;
            painter.set_layer(lay_out(store, backdrop));
            inner.painted_at = None;
        }
        let scene = &backdrop.moment.scene;
        // Without a GPU, repainting the canvas is most of a frame's work.
        let is_still = inner.painted_at.is_some_and(|since| !has_moved(scene, &backdrop.figure, since, time));
        if is_playing && is_still && !painter.has_transitions() {
            return;
        }
        inner.painted_at = Some(time);
        painter.paint(&Frame {
            scene,
            layout: &backdrop.layout,
            faces: &backdrop.figure.faces,
            time,
            real_ms: if painter.has_transitions() { real_ms() } else { 0.0 },
            pixel_ratio: inner.magnification * window().device_pixel_ratio(),
            selected: match store.read_view(|view| view.selection) {
                Some(Selection::Message(id)) => Some(id),
                Some(Selection::Process(_) | Selection::Step(_) | Selection::Entry(..)) | None => None,
            },
            dragged: backdrop.dragged,
            reduced_motion: store.settings().reduced_motion,
            focus: &backdrop.focus,
        });
        if painter.has_transitions() {
            store.request_frame();
        }
    }

    /// Returns the message nearest to a point, if it is within `reach`.
    pub(crate) fn hit(&self, point: Point, reach: f64) -> Option<MessageId> {
        self.0.borrow().painter.as_ref()?.hit(point, reach)
    }

    /// Returns the box of a message in the latest frame, and the layout that it is in.
    pub(crate) fn place(&self, id: MessageId) -> Option<(Rect, Rc<Layout>)> {
        let inner = self.0.borrow();
        Some((inner.painter.as_ref()?.place(id)?, inner.backdrop.as_ref()?.layout.clone()))
    }
}

fn lay_out(store: &Store, backdrop: &Backdrop) -> MessageLayer {
    let Backdrop { moment, figure, layout, partition_lines, .. } = backdrop;
    moment.with_message_context(store, figure, layout, partition_lines, |mut cx| {
        cx.overlay = backdrop.partition_label;
        MessageLayer::new(&moment.messages, &cx)
    })
}

fn real_ms() -> f64 {
    window().performance().map_or(0.0, |clock| clock.now())
}

/// Returns whether anything on the canvas moves visibly between two times: a message, or the end of a timer.
fn has_moved(scene: &Scene, figure: &Figure, from: Time, to: Time) -> bool {
    /// The least movement that is worth painting, in CSS pixels.
    const VISIBLE: f64 = 0.5;
    let mut timers = figure.faces.iter().filter_map(|face| face.timer.zip(scene.card(face.id)?.timer.as_ref()));
    !scene.flights.is_empty()
        || timers.any(|(mark, timer)| (timer.remaining(from) - timer.remaining(to)).abs() * mark.length() >= VISIBLE)
}

/// Returns the pointer's position in the element's own pixels, even if a host page scales it.
pub(crate) fn pointer_position(view: &HtmlElement, event: &MouseEvent) -> Point {
    let bounds = view.get_bounding_client_rect();
    let scale = |length: f64, layout_length: i32| if length > 0.0 { f64::from(layout_length) / length } else { 1.0 };
    Point {
        x: (f64::from(event.client_x()) - bounds.left()) * scale(bounds.width(), view.offset_width()),
        y: (f64::from(event.client_y()) - bounds.top()) * scale(bounds.height(), view.offset_height()),
    }
}

/// Returns how far from a message a press still selects it, in CSS pixels. That is further for a finger or pen than for a mouse.
pub(crate) fn hit_radius(event: &PointerEvent) -> f64 {
    const MOUSE: f64 = 8.0;
    const FINGER: f64 = 20.0;
    if event.pointer_type() == "mouse" { MOUSE } else { FINGER }
}
