//! The panel that compares the current instant with a pinned one, or two branches of the run.

mod branches;
mod differences;
mod instants;

use crate::store::Store;
use crate::ui::form::{choices, entered};
use crate::ui::hooks::{Watch, use_store};
use branches::Branches;
use consistory_session::Topics;
use instants::Instants;
use yew::prelude::*;

/// What the panel compares.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Sides {
    /// A pinned instant and the current one.
    Instants,
    /// Two branches.
    Branches,
}

impl Sides {
    const ALL: [Self; 2] = [Self::Instants, Self::Branches];

    /// Returns the key of the label, which is also the value of the `<option>`.
    fn word(self) -> &'static str {
        match self {
            Self::Instants => "compare.instants",
            Self::Branches => "compare.branches",
        }
    }
}

fn chooser(store: &Store, sides: UseStateSetter<Sides>, chosen: Sides) -> Html {
    let onchange = Callback::from(move |event: Event| {
        let value = entered(&event);
        if let Some(chosen) = Sides::ALL.into_iter().find(|candidate| candidate.word() == value) {
            sides.set(chosen);
        }
    });
    let choice = |sides: Sides| (sides.word().to_owned(), store.word(sides.word()));
    let list = Sides::ALL.into_iter().map(choice).collect();
    choices(None, Some(store.word("compare.sides")), list, chosen.word(), onchange)
}

/// Compares two instants, or two branches if the run has several.
#[component]
pub(crate) fn Compare() -> Html {
    let store = &use_store(Watch::topics(Topics::TIMELINE));
    let chosen = use_state_eq(|| Sides::Instants);
    let has_branches = store.read(|session| session.timeline().branches.len() > 1);
    let sides = if has_branches { *chosen } else { Sides::Instants };
    let content = match sides {
        Sides::Instants => html! { <Instants /> },
        Sides::Branches => html! { <Branches /> },
    };
    html! {
        <div class="comparison">
            if has_branches {
                { chooser(store, chosen.setter(), sides) }
            }
            { content }
            if !has_branches {
                <p class="note">{ store.word("compare.one-branch") }</p>
            }
        </div>
    }
}
