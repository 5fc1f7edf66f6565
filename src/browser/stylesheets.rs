//! The style sheets of lazily loaded components, which are downloaded with their code.

use js_sys::{Array, Function, Reflect};
use wasm_bindgen::{JsCast, JsValue};

/// The sheets of captions, actions and whatever else a tour and free play show. They apply after the page's own one.
pub(crate) const TOOLS: &str = concat!(
    include_str!("../../styles/later.css"),
    include_str!("../../styles/settings.css"),
    include_str!("../../styles/actions.css"),
    include_str!("../../styles/by-hand.css"),
);
/// The sheets that the other components share. They apply after [`TOOLS`].
pub(crate) const PANELS: &str = concat!(
    include_str!("../../styles/versus.css"),
    include_str!("../../styles/exhibits.css"),
    include_str!("../../styles/history.css"),
    include_str!("../../styles/algorithm.css"),
    include_str!("../../styles/catalog.css"),
    include_str!("../../styles/print.css"),
);

/// Adds a style sheet to the page.
pub(crate) fn install(text: &str) {
    // Fails only in a worker, and in browsers that are too old to start the page.
    let _ = adopt(text);
}

/// Adds an adopted style sheet, because a strict content security policy forbids `<style>` elements.
fn adopt(text: &str) -> Option<()> {
    let window = web_sys::window()?;
    let document = window.document()?;
    let constructor: Function = Reflect::get(&window, &JsValue::from_str("CSSStyleSheet")).ok()?.dyn_into().ok()?;
    let adopted: Array = Reflect::get(&document, &JsValue::from_str("adoptedStyleSheets")).ok()?.unchecked_into();
    let sheet = Reflect::construct(&constructor, &Array::new()).ok()?;
    let replace_sync: Function = Reflect::get(&sheet, &JsValue::from_str("replaceSync")).ok()?.dyn_into().ok()?;
    replace_sync.call1(&sheet, &JsValue::from_str(text)).ok()?;
    adopted.push(&sheet);
    Some(())
}
