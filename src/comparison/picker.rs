//! Chooses the one system whose cluster view a narrow comparison shows.

use crate::store::Store;
use crate::ui::elements::aria_bool;
use consistory_session::comparison::Measurement;
use yew::prelude::*;

/// Renders a button for each system. Above results in columns, the buttons are also their headings.
pub(super) fn picker(store: &Store, systems: &[Measurement], shown: usize, on_pick: &Callback<usize>) -> Html {
    html! {
        <div class="versus-picker" role="group" aria-label={store.word("versus.system")}>
            for (index, system) in systems.iter().enumerate() {
                <button type="button" class="button" aria-pressed={aria_bool(index == shown)} onclick={on_pick.reform(move |_| index)}>
                    { store.text(&system.name) }
                </button>
            }
        </div>
    }
}
