//! The frame of every dialog.

use crate::browser::focus;
use crate::store::{Dialog, Store, ViewChange};
use crate::ui::hooks::{Watch, use_store};
use crate::ui::icons::{Icon, icon};
use gloo::events::EventListener;
use wasm_bindgen::JsCast;
use web_sys::HtmlDialogElement;
use yew::prelude::*;

/// The context that renders the site's header, for a dialog that covers the whole page.
#[derive(Clone, Copy)]
pub(crate) struct SiteHeader(pub(crate) fn() -> Html);

impl PartialEq for SiteHeader {
    fn eq(&self, other: &Self) -> bool {
        std::ptr::fn_addr_eq(self.0, other.0)
    }
}

#[derive(PartialEq, Properties)]
pub(super) struct ModalProps {
    /// The key of the title.
    pub(super) title: &'static str,
    #[prop_or_default]
    pub(super) class: Classes,
    pub(super) dialog: Dialog,
    pub(super) children: Html,
}

/// A native dialog that is open while it is mounted. Escape, the close button and a click on a modal one's backdrop
/// close it, and the browser then restores the focus.
#[component]
pub(super) fn Modal(props: &ModalProps) -> Html {
    let store = &use_store(Watch::SETTINGS);
    let node = use_node_ref();
    let header = use_context::<SiteHeader>();

    let kind = props.dialog;

    use_effect_with((store.clone(), node.clone()), move |(store, node)| {
        let listeners = node.cast::<HtmlDialogElement>().map(|dialog| {
            // A menu closes with the click on its item, so the focus has to return to the menu's button.
            let menu = || dialog.owner_document()?.active_element()?.closest(".menu-anchor").ok()?;
            if let Some(menu) = menu() {
                focus::set(menu.first_element_child());
            }
            if kind.is_modal() {
                // This fails only if the dialog is already open or has been removed.
                let _ = dialog.show_modal();
            } else {
                dialog.show();
            }
            // Escape fires `cancel` at once. Browsers may skip it, so `close` is the fallback.
            ["cancel", "close"].map(|name| {
                let store = store.clone();
                let target = dialog.clone();
                EventListener::new(&dialog, name, move |_| {
                    // `close` may arrive after the next dialog was requested and before Yew has unmounted this one.
                    if store.read_view(|view| view.dialog) == Some(kind) {
                        close_dialog(&store, &target);
                    }
                })
            })
        });
        let escape = if kind.is_modal() { None } else { node.cast().map(|dialog| close_on_escape(store, dialog)) };
        move || drop((listeners, escape))
    });

    let on_close = store.callback({
        let node = node.clone();
        move |store, _| {
            if let Some(dialog) = node.cast() {
                close_dialog(store, &dialog);
            }
        }
    });
    let onclick = store.callback(|store, event: MouseEvent| {
        // The box covers the whole dialog, so only a click on the backdrop targets the dialog itself.
        if let Some(dialog) = event.target_dyn_into() {
            close_dialog(store, &dialog);
        }
    });
    let class = classes!("dialog", kind.is_page().then_some("dialog-page"), props.class.clone());
    let close = store.word("dialog.close");
    html! {
        <dialog ref={node} {class} aria-labelledby="dialog-title" {onclick}>
            if kind.is_page() {
                { header.map(|SiteHeader(render)| render()) }
            }
            <div class="dialog-box">
                <div class="dialog-head">
                    <h2 id="dialog-title" class="dialog-title">{ store.word(props.title) }</h2>
                    <button
                        type="button"
                        class="button button-icon button-quiet"
                        aria-label={close.clone()}
                        title={close}
                        // The header's links come first, but the focus starts at the dialog's own content.
                        autofocus={kind.is_page()}
                        onclick={on_close}
                    >
                        { icon(Icon::Close) }
                    </button>
                </div>
                <div class="dialog-body">{ props.children.clone() }</div>
            </div>
        </dialog>
    }
}

/// Closes a dialog on Escape, which the browser does only for a modal one.
fn close_on_escape(store: &Store, dialog: HtmlDialogElement) -> EventListener {
    let store = store.clone();
    EventListener::new(&gloo::utils::window(), "keydown", move |event| {
        if event.dyn_ref::<KeyboardEvent>().is_some_and(|event| event.key() == "Escape" && !event.is_composing()) {
            close_dialog(&store, &dialog);
        }
    })
}

/// Closes the dialog and updates the view in the same task.
///
/// The browser fires `close` in a later task. Waiting for it would drop keys typed in between: shortcuts are off while
/// the view has a dialog, and the focus may remain in the closed element until it is removed.
fn close_dialog(store: &Store, dialog: &HtmlDialogElement) {
    dialog.close();
    store.update_view(ViewChange::CloseDialog);
}
