//! The link from an embedded run, or a figure of an essay, to the full page.

use crate::browser::url;
use crate::store::{NoticeKind, Store, ViewChange};
use consistory_scene::text;
use consistory_session::SessionError;
use wasm_bindgen::JsValue;
use web_sys::Element;
use yew::prelude::*;

/// Renders the link, which opens the run in its current state.
pub(crate) fn full_page_link(store: &Store, label: &'static str) -> Html {
    // Keeping the URL up to date would encode the run at every step, so it is set when the link is about to be used.
    let anchor = NodeRef::default();
    let update = store.callback({
        let anchor = anchor.clone();
        move |store, ()| {
            if let Some((anchor, address)) = anchor.cast::<Element>().zip(current_url(store).ok()) {
                // Cannot fail: `href` accepts any string.
                let _ = anchor.set_attribute("href", &address);
            }
        }
    });
    let onclick = store.callback(|store, event: MouseEvent| {
        if !(event.ctrl_key() || event.meta_key() || event.shift_key() || event.alt_key()) {
            event.prevent_default();
            open_tab(store);
        }
    });
    let onpointerdown = update.reform(|_| ());
    let onfocus = update.reform(|_| ());
    html! {
        <a
            ref={anchor}
            class="full-page"
            href={url::full_page(&url::fragment())}
            target="_blank"
            rel="noopener"
            aria-label={store.word("app.full-page")}
            {onclick}
            {onpointerdown}
            {onfocus}
        >
            <span class="full-page-word">{ store.word(label) }</span>
            { " ↗" }
        </a>
    }
}

/// Opens the run in a new tab. A sandbox may forbid that without a sign to the user, so a notice then gives the URL.
fn open_tab(store: &Store) {
    let address = match current_url(store) {
        Ok(address) => address,
        Err(problem) => return store.show_problem(problem),
    };
    if let Ok(Some(tab)) = gloo::utils::window().open_with_url_and_target(&address, "_blank") {
        // This fails for a tab of another origin, which cannot reach this page's content anyway.
        let _ = tab.set_opener(&JsValue::NULL);
    } else {
        let text = text!("app.full-page-blocked", address);
        store.update_view(ViewChange::Notice(NoticeKind::Info, SessionError::new(text)));
    }
}

fn current_url(store: &Store) -> Result<String, SessionError> {
    Ok(url::full_page(&store.checked_link().transpose()?.unwrap_or_else(url::fragment)))
}
