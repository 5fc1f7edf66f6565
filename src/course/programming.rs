//! The list of the programming challenges.

use super::markup::link_to;
use super::progress;
use crate::browser::url::CODE;
use crate::store::Store;
use consistory_programs::{CHALLENGES, Challenge};
use yew::prelude::*;

/// Returns the key of a challenge's record in the progress.
pub(crate) fn progress_key(challenge: &Challenge) -> String {
    format!("code/challenge/{}", challenge.id)
}

/// Renders a link to each challenge, and marks the solved ones.
pub(crate) fn track(store: &Store) -> Html {
    let progress = progress::read(store);
    let chip = |(number, challenge): (u32, &Challenge)| {
        let content = html! {
            <>
                if progress.challenges.get(&progress_key(challenge)).is_some_and(|record| record.best.is_some()) {
                    <span class="course-mark tone-good" role="img" aria-label={store.word("course.solved")}>{ "✓" }</span>
                }
                <span>{ format!("{number}. {}", store.word(challenge.title)) }</span>
            </>
        };
        html! { <li>{ link_to(store, "course-chip", challenge.address(), content) }</li> }
    };
    html! {
        <ul class="course-chips" aria-label={store.word("course.programming")}>
            { for (1..).zip(CHALLENGES).map(chip) }
            <li>{ link_to(store, "course-chip", CODE.to_owned(), store.word("header.code").into()) }</li>
        </ul>
    }
}
