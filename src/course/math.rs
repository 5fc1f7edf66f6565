//! Loads the typesetter for documents that have formulas. Without it, they are shown as TeX.

use crate::store::Store;
use crate::store::loader::Typeset;
use std::cell::Cell;
use wasm_bindgen_futures::spawn_local;
use yew::prelude::*;

thread_local! {
    static TYPESET: Cell<Option<Typeset>> = const { Cell::new(None) };
}

/// Returns markup with its formulas typeset.
pub(super) fn typeset(markup: String) -> String {
    TYPESET.get().map(|typeset| typeset(&markup)).unwrap_or(markup)
}

pub(super) async fn load(store: &Store) {
    TYPESET.set((store.loader().math_typesetter)().await);
}

/// Downloads the typesetter if it `is_needed`. Returns whether that is under way.
#[hook]
pub(super) fn use_typesetter(store: &Store, is_needed: bool) -> bool {
    let has_tried = use_state_eq(|| TYPESET.get().is_some());
    let (store, is_waiting) = (store.clone(), is_needed && !*has_tried);
    use_effect_with(is_waiting, move |is_waiting| {
        if *is_waiting {
            spawn_local(async move {
                load(&store).await;
                has_tried.set(true);
            });
        }
    });
    is_waiting
}
