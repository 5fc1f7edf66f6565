//! The panel that compares the current instant with a pinned one, or two branches of the run.

mod branches;
mod differences;
mod instants;

use crate::ui::form::{choices, input_value};
use crate::ui::hooks::{Watch, state_setter, use_store};
use branches::Branches;
use consistory_session::Topics;
use instants::Instants;
use yew::prelude::*;

/// The keys of the names of what the panel can compare, which are also the values of their options.
const INSTANTS: &str = "compare.instants";
const BRANCHES: &str = "compare.branches";

/// Compares two instants, or two branches if the run has several.
#[component]
pub(crate) fn Compare() -> Html {
    let store = &use_store(Watch::topics(Topics::TIMELINE));
    let wants_branches = use_state_eq(|| false);
    let has_branches = store.read(|session| session.timeline_outline().branches.len() > 1);
    let list = [INSTANTS, BRANCHES].map(|key| (key.to_owned(), store.word(key))).into();
    let chosen = if *wants_branches { BRANCHES } else { INSTANTS };
    let onchange = state_setter(&wants_branches, |event| input_value(&event) == BRANCHES);
    html! {
        <div class="comparison">
            if has_branches {
                { choices(None, Some(store.word("compare.sides")), list, chosen, onchange) }
            }
            if has_branches && *wants_branches { <Branches /> } else { <Instants /> }
            if !has_branches {
                <p class="note">{ store.word("compare.one-branch") }</p>
            }
        </div>
    }
}
