//! The loading of the page's fonts.

use js_sys::{Promise, Reflect};
use wasm_bindgen::{JsCast, JsValue};
use wasm_bindgen_futures::JsFuture;

/// Waits until no font of the document is loading any more. Returns `None` if the browser cannot tell.
pub(crate) async fn loaded() -> Option<()> {
    let fonts = Reflect::get(&gloo::utils::document(), &JsValue::from_str("fonts")).ok()?;
    let ready: Promise = Reflect::get(&fonts, &JsValue::from_str("ready")).ok()?.dyn_into().ok()?;
    JsFuture::from(ready).await.ok()?;
    Some(())
}
