//! Renders a face: the picture on a node's card or on a client.

use super::diagram::item;
use consistory_kernel::ProcessId;
use consistory_scene::Rect;
use consistory_scene::figure::{Face, Figure, Focus};
use std::rc::Rc;
use yew::prelude::*;

/// The properties of [`FaceView`].
#[derive(Properties)]
pub(super) struct FaceProps {
    pub(super) figure: Rc<Figure>,
    pub(super) focus: Rc<Focus>,
    pub(super) id: ProcessId,
}

impl PartialEq for FaceProps {
    /// Compares only this process's face. An event changes few faces, and comparing costs much less than rendering.
    fn eq(&self, other: &Self) -> bool {
        if self.focus != other.focus || self.id != other.id {
            return false;
        }
        Rc::ptr_eq(&self.figure, &other.figure) || self.figure.face(self.id) == other.figure.face(other.id)
    }
}

/// The face of the process `id`. The face fills its parent element, which has the size of the process's box.
#[component]
pub(super) fn FaceView(FaceProps { figure, focus, id }: &FaceProps) -> Html {
    match (figure.face(*id), figure.layout.rect(*id)) {
        (Some(picture), Some(rect)) => face(picture, rect, focus),
        _ => Html::default(),
    }
}

/// Renders a face whose box is `rect`.
pub(crate) fn face(face: &Face, rect: Rect, focus: &Focus) -> Html {
    // The SVG's view box is in the units of the drawing, so undo the drawing's scale.
    let rect = rect.scaled(1.0 / face.drawing.scale);
    let view_box = format!("{:.1} {:.1} {:.1} {:.1}", rect.left(), rect.top(), rect.width, rect.height);
    let render_item = |drawn_item| {
        let is_dimmed = focus.dims_item(drawn_item);
        let onclick = None;
        item(drawn_item, is_dimmed, onclick)
    };
    html! {
        <svg class="face" viewBox={view_box} aria-hidden="true" focusable="false">
            { face.drawing.items.iter().map(render_item).collect::<Html>() }
        </svg>
    }
}
