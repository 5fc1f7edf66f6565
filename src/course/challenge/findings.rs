//! Explains an unmet goal of a challenge: says what happened instead, with a button that seeks to that moment.

use crate::course::markup::{inline, out_of, prose};
use crate::store::{Store, ViewChange};
use crate::ui::elements::text_button;
use consistory_course::{Challenge, Feedback, Finding};
use consistory_kernel::StepId;
use consistory_scene::{Arg, FeedLine, text};
use consistory_session::Command;
use yew::prelude::*;

/// Renders a finding about the run that is shown.
pub(super) fn finding(store: &Store, challenge: &Challenge, finding: &Finding) -> Html {
    let event = finding.event.as_ref().map(|event| {
        let lead = store.word(if finding.was_met { "course.finding.lost" } else { "course.finding.event" });
        html! { <p>{ lead }{ store.text(&event.text) }{ " " }{ event_button(store, event) }</p> }
    });
    html! {
        <div class="course-finding">
            <p><strong>{ store.word("course.finding.missing") }{ challenge.goals.get(finding.goal).map(|goal| inline(&goal.label)) }</strong></p>
            <p>{ store.text(&finding.summary) }</p>
            { event }
            { finding.state.as_ref().map(|state| html! { <p>{ store.text(state) }</p> }) }
        </div>
    }
}

/// Renders the author's feedback on the run that is shown.
pub(super) fn diagnosis(store: &Store, feedback: &Feedback) -> Html {
    html! {
        <div class="course-diagnosis">
            { prose(&feedback.text) }
            { feedback.event.as_ref().map(|event| event_button(store, event)) }
        </div>
    }
}

fn event_button(store: &Store, event: &FeedLine) -> Html {
    let title = store.text(&text!("course.finding.show", time = Arg::Time(event.time)));
    let step = event.step;
    text_button("button button-small", "moment", title, store.callback(move |store, _| show(store, step)))
}

/// Pauses the run just after a step.
pub(super) fn show(store: &Store, step: StepId) {
    store.update_view(ViewChange::Play(false));
    store.navigate(Command::SeekStep { step });
}

/// Renders the partial credit of an unsolved attempt that meets some goals.
pub(super) fn credit(store: &Store, earned: usize, results: &[bool]) -> Html {
    if !results.contains(&true) {
        return Html::default();
    }
    let text = match earned {
        0 => store.word("course.credit.none"),
        _ => out_of(store, "course.credit", earned, results.len()),
    };
    html! { <p>{ text }</p> }
}
