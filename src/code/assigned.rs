//! A programming challenge as homework: reports the results to the assignment, and lets the student hand in the
//! program.

use super::workspace::Workspace;
use crate::browser::url::page_url;
use crate::course::markup::{collapsed, link_to, submission_field};
use consistory_course::program_link;
use consistory_programs::CHALLENGES;
use consistory_scene::{Arg, text};
use gloo::timers::callback::Timeout;
use yew::prelude::*;

/// How long typing must pause before the program is reported to the embedding learning platform, in milliseconds. Each
/// report costs a request to the platform's server.
const PAUSE_MS: u32 = 600;

/// Reports the program and its results to the course, if the editor is shown inside the course. Returns the bar that
/// names the assignment.
#[hook]
pub(super) fn use_assignment(workspace: &Workspace) -> Html {
    let assigned = &workspace.assigned;
    // Outside an assignment, `on_change` is a callback that does nothing.
    let on_change = assigned.as_ref().map(|assigned| assigned.on_change.clone()).unwrap_or_default();
    let record = assigned.as_ref().map(|_| workspace.record.clone());
    // When the best result changes, report it at once.
    use_effect_with(record.as_ref().map(|record| record.checked().map(|(_, score)| score)), {
        let on_change = on_change.clone();
        move |_| on_change.emit(())
    });
    // Report any change of the record, such as an edit of the program, once typing has paused.
    use_effect_with(record, move |_| {
        let pause = Timeout::new(PAUSE_MS, move || on_change.emit(()));
        move || drop(pause)
    });
    assigned.as_ref().map(|assigned| assigned.bar.clone()).unwrap_or_default()
}

/// Renders the link that a student follows after solving a challenge. In an assignment, the assignment supplies the
/// link. Otherwise it leads to the next challenge.
pub(super) fn onward(workspace: &Workspace) -> Html {
    let store = &workspace.store;
    let next = CHALLENGES.iter().skip_while(|challenge| Some(*challenge) != workspace.challenge()).nth(1);
    html! {
        if let Some(assigned) = &workspace.assigned {
            <p>{ assigned.onward.clone() }</p>
        } else if let Some(next) = next {
            <p>{ link_to(store, "button", next.address(), store.word("workspace.next").into()) }</p>
        }
    }
}

/// Renders a collapsed section with the link that the student copies to hand in the program, unless it is handed in
/// with a whole assignment.
pub(super) fn hand_in(workspace: &Workspace) -> Html {
    let store = &workspace.store;
    let is_in_assignment = workspace.assigned.as_ref().is_some_and(|assigned| assigned.is_in_assignment);
    let (Some(challenge), false) = (workspace.challenge(), is_in_assignment) else { return Html::default() };
    let field = match program_link(challenge, &workspace.source) {
        Some(link) => submission_field("program-submission", store.word("workspace.hand-in.note"), page_url() + &link),
        None => html! { <p>{ store.text(&text!("course.program.too-long", title = Arg::Word(challenge.title))) }</p> },
    };
    collapsed(store, "workspace.hand-in", field)
}
