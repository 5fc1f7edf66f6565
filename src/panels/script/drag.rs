//! Drags a statement to another position or session, with a mouse, a pen or a finger.

use super::editor::Editor;
use std::rc::Rc;
use web_sys::Element;
use yew::prelude::*;

/// The distance from the edge of the list within which a drag scrolls it, and the most that one move scrolls, in pixels.
const SCROLL_MARGIN: f64 = 40.0;

#[derive(Clone, Copy, PartialEq)]
pub(super) struct Drag {
    /// The index of the statement.
    pub(super) from: usize,
    /// The index of the statement before which it would be dropped.
    pub(super) before: usize,
    /// The session in which it would be dropped.
    pub(super) session: u8,
    /// Where the pointer was pressed, relative to the list.
    start: (f64, f64),
    /// How far the pointer has moved since.
    pub(super) offset: (f64, f64),
}

impl Drag {
    /// Returns the index that the statement would have.
    pub(super) fn to(self) -> usize {
        if self.before > self.from { self.before - 1 } else { self.before }
    }

    fn moved(self, list: &Element, event: &PointerEvent) -> Self {
        let (x, y) = position(list, event);
        let pointer_y = f64::from(event.client_y());
        let rows = std::iter::successors(list.first_element_child(), Element::next_element_sibling);
        let rects = rows.map(|row| row.get_bounding_client_rect());
        let before = rects.filter(|rect| rect.top() + rect.height() / 2.0 < pointer_y).count();
        let offset = (x - self.start.0, y - self.start.1);
        // The grip is at a column's left edge, so the statement belongs to the column whose edge is nearest.
        let first_head = list.previous_element_sibling().and_then(|heads| heads.first_element_child());
        let heads = (1..).zip(std::iter::successors(first_head, Element::next_element_sibling));
        let columns = heads.map(|(session, head)| (session, head.get_bounding_client_rect()));
        let is_reached = |rect: &web_sys::DomRect| {
            rect.width() > 0.0 && rect.left() - rect.width() / 4.0 < f64::from(event.client_x())
        };
        // A phone has no columns.
        let session = columns.filter(|(_, rect)| is_reached(rect)).last().map_or(self.session, |(session, _)| session);
        Self { before, session, offset, ..self }
    }
}

/// The handlers of the grips in a list of statements.
#[derive(Clone)]
pub(super) struct Dragging {
    pub(super) state: UseStateHandle<Option<Drag>>,
    pub(super) list: NodeRef,
}

impl Dragging {
    pub(super) fn on_press(&self, from: usize, session: u8) -> Callback<PointerEvent> {
        let Self { state, list } = self.clone();
        Callback::from(move |event: PointerEvent| {
            let (Some(list), Some(grip)) = (list.cast::<Element>(), event.target_dyn_into::<Element>()) else { return };
            if event.button() == 0 && grip.set_pointer_capture(event.pointer_id()).is_ok() {
                let start = position(&list, &event);
                state.set(Some(Drag { from, before: from, session, start, offset: (0.0, 0.0) }));
            }
        })
    }

    pub(super) fn on_move(&self) -> Callback<PointerEvent> {
        let Self { state, list } = self.clone();
        Callback::from(move |event: PointerEvent| {
            if let (Some(drag), Some(list)) = (*state, list.cast::<Element>()) {
                scroll_towards(&list, f64::from(event.client_y()));
                state.set(Some(drag.moved(&list, &event)));
            }
        })
    }

    pub(super) fn on_release(&self, editor: &Rc<Editor>) -> Callback<PointerEvent> {
        let Self { state, list } = self.clone();
        editor.on(move |editor, event: PointerEvent| {
            if let (Some(drag), Some(list)) = (*state, list.cast::<Element>()) {
                let drag = drag.moved(&list, &event);
                state.set(None);
                editor.change(|worksheet| worksheet.move_line(drag.from, drag.to(), drag.session));
                editor.focus(super::statements::grip_id(drag.to()));
            }
        })
    }
}

fn position(list: &Element, event: &PointerEvent) -> (f64, f64) {
    let rect = list.get_bounding_client_rect();
    (f64::from(event.client_x()) - rect.left(), f64::from(event.client_y()) - rect.top())
}

fn scroll_towards(list: &Element, y: f64) -> Option<()> {
    let scroller = list.closest(".script-body").ok()??;
    let rect = scroller.get_bounding_client_rect();
    let beyond = (y - rect.top() - SCROLL_MARGIN).min(0.0) + (y - rect.bottom() + SCROLL_MARGIN).max(0.0);
    scroller.scroll_by_with_x_and_y(0.0, beyond.clamp(-SCROLL_MARGIN, SCROLL_MARGIN) / 2.0);
    Some(())
}
