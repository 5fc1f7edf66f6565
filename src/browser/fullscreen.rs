//! The whole screen for the run: stage and controls alone, as on a slide.

use js_sys::{Function, Promise, Reflect};
use wasm_bindgen::{JsCast, JsValue};
use wasm_bindgen_futures::{JsFuture, spawn_local};
use web_sys::Document;

/// The document, where it may have the whole screen: not on an iPhone, nor in a frame that its host does not allow it.
fn document() -> Option<Document> {
    web_sys::window()?.document().filter(Document::fullscreen_enabled)
}

/// Gives the whole screen back; `None` where the page does not have it.
pub(crate) fn leave() -> Option<()> {
    let document = document()?;
    document.fullscreen_element()?;
    document.exit_fullscreen();
    Some(())
}

/// Takes the whole screen, or gives it back; `None` where that cannot be.
pub(crate) fn toggle() -> Option<()> {
    leave().or_else(take)
}

fn take() -> Option<()> {
    let root = document()?.document_element()?;
    let ask: Function = Reflect::get(&root, &JsValue::from_str("requestFullscreen")).ok()?.dyn_into().ok()?;
    let asked = Promise::resolve(&ask.call0(&root).ok()?);
    spawn_local(async move {
        // Where the browser refuses, the page stays as it is.
        let _ = JsFuture::from(asked).await;
    });
    Some(())
}

/// Returns whether the page may enter full screen.
pub(crate) fn is_available() -> bool {
    document().is_some()
}
