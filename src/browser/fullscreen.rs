//! Full-screen mode, which shows only the cluster view and its controls.

use js_sys::{Function, Promise, Reflect};
use wasm_bindgen::{JsCast, JsValue};
use wasm_bindgen_futures::{JsFuture, spawn_local};
use web_sys::Document;

/// Returns the document if it may enter full screen. It may not on an iPhone, or in an iframe without permission.
fn document() -> Option<Document> {
    Some(gloo::utils::document()).filter(Document::fullscreen_enabled)
}

/// Exits full screen. Returns `None` if the page is not in full screen.
pub(crate) fn exit() -> Option<()> {
    let document = document()?;
    document.fullscreen_element()?;
    document.exit_fullscreen();
    Some(())
}

/// Enters or exits full screen. Returns `None` if full screen is unavailable.
pub(crate) fn toggle() -> Option<()> {
    exit().or_else(enter)
}

fn enter() -> Option<()> {
    let root = document()?.document_element()?;
    let request: Function = Reflect::get(&root, &JsValue::from_str("requestFullscreen")).ok()?.dyn_into().ok()?;
    let promise = Promise::resolve(&request.call0(&root).ok()?);
    spawn_local(async move {
        // If the browser refuses, nothing changes.
        let _ = JsFuture::from(promise).await;
    });
    Some(())
}

/// Returns whether the page may enter full screen.
pub(crate) fn is_available() -> bool {
    document().is_some()
}

/// Returns whether the page is in full screen.
pub(crate) fn is_active() -> bool {
    document().and_then(|document| document.fullscreen_element()).is_some()
}
