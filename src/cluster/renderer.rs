//! The painting state that the cluster view's components share outside Yew: the layout, the painter and the dragged
//! card.

use super::painter::{Highlights, Painter};
use super::palette::Palette;
use crate::store::Store;
use consistory_kernel::{MessageId, ProcessId, Time};
use consistory_scene::figure::{Figure, Layout, MessageContext, MessageLayer, PartitionLine};
use consistory_scene::layout::Point;
use consistory_scene::{Rect, Scene, Text};
use consistory_session::Selection;
use consistory_session::words::Language;
use std::cell::RefCell;
use std::rc::Rc;
use web_sys::{HtmlCanvasElement, HtmlElement, MouseEvent, PointerEvent};

/// A shared handle to the painting state.
#[derive(Clone, Default)]
pub(crate) struct Renderer(Rc<RefCell<Inner>>);

#[derive(Default)]
struct Inner {
    /// The figure, and its layout with the routes found so far.
    placed: Option<(Rc<Figure>, Rc<Layout>)>,
    /// The scene, the language and the time of the pause for which the painter's messages are laid out.
    laid_out: Option<(Rc<Scene>, Language, Option<Time>)>,
    painter: Option<Painter>,
    /// The time that the canvas shows, unless anything but the time has changed since.
    painted_at: Option<Time>,
    dragged: Option<(ProcessId, Point)>,
    partition_lines: Vec<PartitionLine>,
    partition_label: Option<Rect>,
    magnification: f64,
}

impl PartialEq for Renderer {
    fn eq(&self, other: &Self) -> bool {
        Rc::ptr_eq(&self.0, &other.0)
    }
}

impl Renderer {
    /// Attaches the canvas to paint on.
    pub(crate) fn mount(&self, canvas: HtmlCanvasElement) {
        self.0.borrow_mut().painter = Painter::new(canvas);
    }

    /// Reads the colours that apply to `probe`.
    pub(crate) fn recolour(&self, probe: &HtmlElement) {
        let Some(window) = web_sys::window() else { return };
        let palette = Palette::read(&window, probe);
        let mut inner = self.0.borrow_mut();
        inner.laid_out = None;
        if let Some(painter) = &mut inner.painter {
            painter.recolour(palette);
        }
    }

    /// Updates the layout, the offset of the dragged card, and the partition's lines and label.
    pub(crate) fn set_layout(
        &self,
        figure: Rc<Figure>,
        layout: Rc<Layout>,
        dragged: Option<(ProcessId, Point)>,
        partition: (Vec<PartitionLine>, Option<Rect>),
    ) {
        let mut inner = self.0.borrow_mut();
        inner.placed = Some((figure, layout));
        inner.dragged = dragged;
        (inner.partition_lines, inner.partition_label) = partition;
        inner.laid_out = None;
        inner.painted_at = None;
    }

    /// Sets the factor by which the view is enlarged, so that the canvas stays sharp.
    pub(crate) fn magnify(&self, factor: f64) {
        self.0.borrow_mut().magnification = factor;
    }

    /// Paints a frame.
    pub(crate) fn paint(&self, store: &Store, time: Time) {
        let pixel_ratio = web_sys::window().map_or(1.0, |window| window.device_pixel_ratio());
        let scene = store.read(|session| session.scene());
        let selection = store.read_view(|view| view.selection);
        let cone = store.cached_cone();
        let mut inner = self.0.borrow_mut();
        let inner = &mut *inner;
        let (Some(painter), Some((figure, layout))) = (&mut inner.painter, &inner.placed) else {
            return;
        };
        let (language, is_playing) = (store.language(), store.clock().is_playing(store));
        let paused_at = (!is_playing).then_some(time);
        if !inner
            .laid_out
            .as_ref()
            .is_some_and(|(last, of, at)| Rc::ptr_eq(last, &scene) && (*of, *at) == (language, paused_at))
        {
            let (messages, step) = store.read(|session| (session.messages(!is_playing), session.current_step()));
            let translate = |text: &Text| store.text(text);
            let caption = step.as_ref().map(translate).unwrap_or_default();
            let mut cx = MessageContext::new(layout, &figure.drawing, &translate);
            (cx.caption, cx.paused_at, cx.overlay, cx.previous) =
                (&caption, paused_at, inner.partition_label, &painter.layer().labels);
            cx.partition = &inner.partition_lines;
            painter.set_layer(MessageLayer::new(&messages, &cx));
            inner.laid_out = Some((scene.clone(), language, paused_at));
            inner.painted_at = None;
        }
        // Without a GPU, repainting the canvas is most of a frame's work.
        if is_playing && inner.painted_at.is_some_and(|since| !has_moved(&scene, layout, since, time)) {
            return;
        }
        inner.painted_at = Some(time);
        let highlights = Highlights {
            message: match selection {
                Some(Selection::Message(id)) => Some(id),
                Some(Selection::Process(_) | Selection::Step(_) | Selection::Entry(..)) | None => None,
            },
            dragged: inner.dragged,
            reduced_motion: store.settings().reduced_motion,
            cone: cone.as_deref(),
        };
        painter.paint(&scene, layout, time, highlights, pixel_ratio * inner.magnification);
    }

    /// Returns the message nearest to a point, if it is within `reach`.
    pub(crate) fn hit(&self, point: Point, reach: f64) -> Option<MessageId> {
        self.0.borrow().painter.as_ref()?.hit(point, reach)
    }

    /// Returns the position of a message in the latest frame, and the layout that it is in.
    pub(crate) fn place(&self, id: MessageId) -> Option<(Point, Rc<Layout>)> {
        let inner = self.0.borrow();
        let (_, layout) = inner.placed.as_ref()?;
        Some((inner.painter.as_ref()?.place(id)?, layout.clone()))
    }
}

/// Returns whether anything on the canvas moves visibly between two times: a message, or the end of a timer's arc.
fn has_moved(scene: &Scene, layout: &Layout, from: Time, to: Time) -> bool {
    /// The least movement that is worth painting, in CSS pixels.
    const VISIBLE: f64 = 0.5;
    let circumference = core::f64::consts::TAU * layout.arc().1;
    let mut timers = scene.cards.iter().filter_map(|card| card.timer.as_ref());
    !scene.flights.is_empty()
        || timers.any(|timer| (timer.remaining(from) - timer.remaining(to)).abs() * circumference >= VISIBLE)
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

/// Returns the hit radius for messages in CSS pixels, which is larger for a finger or pen than for a mouse.
pub(crate) fn hit_radius(event: &PointerEvent) -> f64 {
    const MOUSE: f64 = 12.0;
    const FINGER: f64 = 24.0;
    if event.pointer_type() == "mouse" { MOUSE } else { FINGER }
}
