//! The place of the lazily loaded editors and prompts in a diagram.

use crate::store::Store;
use crate::ui::lazy::{LazyId, lazy};
use consistory_grading::Kind;
use consistory_kernel::ProcessId;
use consistory_scene::Rect;
use consistory_scene::figure::Figure;
use std::cell::Cell;
use yew::prelude::*;

/// The context that holds the box which the diagram reserves for each node's editor or client's prompt.
#[derive(Clone, PartialEq)]
pub(crate) struct EditorBoxes(pub(crate) Vec<(ProcessId, Rect)>);

/// Renders the editors, if the diagram has any. A comparison has none, because each keystroke would replay all its runs.
pub(super) fn editors(store: &Store, figure: &Figure) -> Html {
    let boxes = &figure.drawing.inputs;
    let are_prompts = boxes.iter().any(|(id, _)| store.read(|session| session.scene().card(*id).is_none()));
    let is_offered = !store.is_run_in_comparison() && (!are_prompts || store.offers(&[Kind::Client]));
    html! {
        <div key="editors">
            if !boxes.is_empty() && is_offered {
                <ContextProvider<EditorBoxes> context={EditorBoxes(boxes.clone())}>
                    { lazy(if are_prompts { LazyId::Prompts } else { LazyId::Editors }) }
                </ContextProvider<EditorBoxes>>
            }
        </div>
    }
}

/// Returns the size to lay out for. It does not get lower while the user types: an on-screen keyboard may shrink the
/// view so much that the diagram, with the focused editor, would be replaced by plain cards.
#[hook]
pub(super) fn use_size_while_typing(size: (i32, i32)) -> (i32, i32) {
    let layout_size = use_ref(|| Cell::new(size));
    let is_typing = || {
        let focused = gloo::utils::document().active_element();
        focused.is_some_and(|element| element.matches(".editor input, .prompt textarea").unwrap_or(false))
    };
    let (width, height) = size;
    let (old_width, old_height) = layout_size.get();
    let has_only_lost_height = width == old_width && height < old_height;
    if !(has_only_lost_height && is_typing()) {
        layout_size.set(size);
    }
    layout_size.get()
}
