//! The answers to a lesson's question, and their explanations.

use super::markup::{feedback, inline, option, prose};
use crate::store::Store;
use consistory_course::Question;
use yew::prelude::*;

/// Renders the answers as buttons. `chosen` is the index of the learner's answer. `explained` is the index of the
/// answer whose explanation is open.
///
/// While an explanation is open, up to three answers are marked as right or wrong: the learner's answer, the answer
/// that is being explained, and the correct answer.
pub(super) fn options(
    store: &Store,
    question: &Question,
    chosen: Option<usize>,
    explained: Option<usize>,
    on_choose: &Callback<usize>,
) -> Html {
    let buttons = question.answers.iter().enumerate().map(|(index, answer)| {
        let is_chosen = chosen == Some(index);
        let is_explained = explained == Some(index);
        let is_marked = explained.is_some() && (answer.is_correct || is_chosen || is_explained);
        let verdict = is_marked.then_some(answer.is_correct);
        option(store, inline(&answer.label), is_chosen, verdict, on_choose.reform(move |_| index))
    });
    html! { <div class="course-options">{ for buttons }</div> }
}

/// Renders the explanation of the answer with the index `explained`. If that answer is wrong, the right answer and its
/// explanation follow.
pub(super) fn explanation(store: &Store, question: &Question, chosen: Option<usize>, explained: Option<usize>) -> Html {
    let Some(explained) = explained else { return Html::default() };
    let answer = &question.answers[explained];
    let is_chosen = chosen == Some(explained);
    // The learner's own answer gets a direct verdict. Any other answer is called "the right" or "a wrong" answer.
    let verdict = match (is_chosen, answer.is_correct) {
        (true, true) => "course.verdict.right",
        (true, false) => "course.verdict.wrong",
        (false, true) => "course.verdict.the-right",
        (false, false) => "course.verdict.a-wrong",
    };
    let right = if answer.is_correct { None } else { question.answers.iter().find(|other| other.is_correct) };
    html! {
        <>
            { feedback(answer.is_correct, store.word(verdict), prose(&answer.explanation)) }
            if let Some(right) = right {
                { feedback(right.is_correct, store.word("course.verdict.the-right"), html! { <><p>{ inline(&right.label) }</p>{ prose(&right.explanation) }</> }) }
            }
        </>
    }
}
