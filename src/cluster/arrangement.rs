//! A diagram of replicated logs can arrange its nodes in a ring or in rows. This is the switch between the two.

use super::figure::shown_diagram;
use crate::store::Store;
use crate::ui::elements::aria_bool;
use crate::ui::hooks::{Watch, use_store};
use consistory_scene::diagram::Arrangement;
use consistory_session::{LiveRun, Topics};
use yew::prelude::*;

/// Two buttons, for the ring and the rows. There are none if the diagram has only one arrangement.
#[component]
pub(crate) fn ArrangementSwitch() -> Html {
    let store = &use_store(Watch::topics(Topics::PARAMETERS).and_view());
    let Some(default_arrangement) = shown_diagram(store).and_then(|diagram| diagram.arrangement()) else {
        return Html::default();
    };
    let current = store.read_view(|view| view.arrangement).unwrap_or(default_arrangement);
    html! {
        <div class="choice toolbar-arrangement" role="group" aria-label={store.word("stage.arrangement")}>
            for (arrangement, key) in [(Arrangement::Ring, "stage.ring"), (Arrangement::Rows, "stage.rows")] {
                <button {key} type="button" aria-pressed={aria_bool(arrangement == current)} onclick={store.callback(move |store, _| arrange(store, arrangement))}>
                    { store.word(key) }
                </button>
            }
        </div>
    }
}

/// Switches the arrangement. If the user has written captions for the run, the arrangement is also stored in the
/// run's link, so that readers see the picture that the captions describe.
fn arrange(store: &Store, arrangement: Arrangement) {
    store.edit_view(|view| view.arrangement = Some(arrangement));
    let has_user_captions = || store.read_run(LiveRun::has_own_steps) == Some(true);
    if store.is_full_page() && has_user_captions() {
        store.write_run(|run| run.keep_arrangement(arrangement));
        store.announce_change();
    }
}
