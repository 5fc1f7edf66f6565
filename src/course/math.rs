//! Loads the typesetter for documents that have formulas. Without it, they are shown as TeX.

use crate::store::Store;
use crate::store::loader::Typeset;
use crate::ui::hooks::use_loaded;
use std::cell::Cell;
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
    let (store, is_missing) = (store.clone(), is_needed && TYPESET.get().is_none());
    use_loaded(is_missing, |is_missing| async move {
        if is_missing {
            load(&store).await;
        }
    })
    .is_none()
}
