//! A part of an exercise: the form in which it is answered, and its correction.

use crate::browser::focus;
use crate::course::markup::{feedback, option, text_list};
use crate::store::{Store, View, ViewChange};
use crate::ui::elements::button;
use crate::ui::form::{input_value, is_checked, on_enter};
use crate::ui::hooks::{Watch, state_updater, use_store};
use consistory_course::exercise::{Choice, Field, Input, Part, Response};
use consistory_scene::text;
use consistory_session::Topics;
use std::collections::BTreeSet;
use web_sys::Element;
use yew::prelude::*;

#[derive(PartialEq, Properties)]
pub(super) struct QuestionProps {
    pub(super) part: Part,
    /// Whether the learner has just answered the part before it, so that it takes over the focus.
    pub(super) is_fresh: bool,
    pub(super) on_response: Callback<Response>,
}

/// A part that has not been answered yet.
#[component]
pub(super) fn Question(QuestionProps { part, is_fresh, on_response }: &QuestionProps) -> Html {
    // The texts name the nodes of the run, which is opened after the first render.
    let store = &use_store(Watch::topics(Topics::PARAMETERS));
    let heading = use_node_ref();
    let choose = on_response.reform(|index| Response::Chosen(BTreeSet::from([index])));
    use_effect_with((), {
        let store = store.clone();
        let input = part.input.clone();
        let choose = choose.clone();
        let heading = heading.clone();
        let is_fresh = *is_fresh;
        move |()| {
            if is_fresh {
                focus::set_in_place(heading.cast());
            }
            let clicks = if let Input::Node(nodes) = input {
                let source = store.clone();
                // A node that was selected before the question is no answer.
                store.update_view(ViewChange::Select(None));
                Some(source.subscribe_view(move || {
                    let selected = store.read_view(View::selected_process);
                    if let Some(index) = nodes.iter().position(|(node, _)| Some(*node) == selected) {
                        store.update_view(ViewChange::Select(None));
                        choose.emit(index);
                    }
                }))
            } else {
                None
            };
            move || drop(clicks)
        }
    });
    let form = match &part.input {
        Input::Several(choices) => html! { <Several choices={choices.clone()} on_response={on_response.clone()} /> },
        Input::Numbers(fields) => html! { <Numbers fields={fields.clone()} on_response={on_response.clone()} /> },
        input => {
            let is_node = matches!(input, Input::Node(_));
            let options = input.choices().into_iter().enumerate().map(|(index, choice)| {
                // An option can appear below the pointer in the middle of a double click on "Next question".
                let onclick = choose.filter_reform(move |event: MouseEvent| (event.detail() < 2).then_some(index));
                let onclick = Callback::from(move |event| _ = onclick.emit(event));
                option(store, store.text(&choice.label).into(), false, None, onclick)
            });
            html! {
                <>
                    if is_node {
                        <p class="note">{ store.word("course.part.click") }</p>
                    }
                    <div class="course-options">{ for options }</div>
                </>
            }
        }
    };
    html! {
        <div role="group" aria-labelledby="course-question">
            <h3 id="course-question" ref={heading} tabindex="-1">{ store.text(&part.question) }</h3>
            { notes(store, part) }
            { form }
        </div>
    }
}

/// Renders the sentences that complete a question.
fn notes(store: &Store, part: &Part) -> Html {
    let notes = part.setting.iter().flat_map(|setting| &setting.notes);
    notes.map(|note| html! { <p class="course-question-note">{ store.text(note) }</p> }).collect()
}

#[derive(PartialEq, Properties)]
struct SeveralProps {
    choices: Vec<Choice>,
    on_response: Callback<Response>,
}

#[component]
fn Several(SeveralProps { choices, on_response }: &SeveralProps) -> Html {
    let store = &use_store(Watch::topics(Topics::PARAMETERS));
    let chosen = use_state_eq(BTreeSet::new);
    let checkbox = |(index, choice): (usize, &Choice)| {
        let checked = chosen.contains(&index);
        let onchange = state_updater(&chosen, move |chosen, event: Event| {
            _ = if is_checked(&event) { chosen.insert(index) } else { chosen.remove(&index) };
        });
        html! { <label class="course-option"><input type="checkbox" {checked} {onchange} /><span>{ store.text(&choice.label) }</span></label> }
    };
    let response = Response::Chosen((*chosen).clone());
    html! {
        <>
            <p class="note">{ store.word("course.part.several") }</p>
            <div class="course-options">
                { for choices.iter().enumerate().map(checkbox) }
                { button(store, "button button-primary", "course.part.check", on_response.reform(move |_| response.clone())) }
            </div>
        </>
    }
}

#[derive(PartialEq, Properties)]
struct NumbersProps {
    fields: Vec<Field>,
    on_response: Callback<Response>,
}

/// It is not a `<form>` element, because sandboxed frames forbid those.
#[component]
fn Numbers(NumbersProps { fields, on_response }: &NumbersProps) -> Html {
    let store = &use_store(Watch::topics(Topics::PARAMETERS));
    let texts = use_mut_ref(|| vec![String::new(); fields.len()]);
    let invalid = use_state_eq(|| None);
    let group = use_node_ref();
    let submit = Callback::from({
        let texts = texts.clone();
        let invalid = invalid.setter();
        let on_response = on_response.clone();
        let group = group.clone();
        move |()| {
            let response = Response::from_fields(&texts.borrow());
            match response {
                Ok(response) => on_response.emit(response),
                Err(index) => {
                    invalid.set(Some(index));
                    let selector = format!("label:nth-child({}) input", index + 1);
                    focus::set(group.cast().and_then(|group: Element| group.query_selector(&selector).ok()?));
                }
            }
        }
    });
    let field = |(index, field): (usize, &Field)| {
        let value = texts.borrow()[index].clone();
        let texts = texts.clone();
        let oninput = move |event: InputEvent| texts.borrow_mut()[index] = input_value(&event);
        let onkeydown = on_enter(submit.clone());
        html! {
            <label>
                <span>{ store.text(&field.label) }</span>
                <input
                    class="input"
                    inputmode="numeric"
                    autocomplete="off"
                    aria-invalid={(*invalid == Some(index)).then_some("true")}
                    {value}
                    {oninput}
                    {onkeydown}
                />
            </label>
        }
    };
    html! {
        <>
            <div ref={group} class="course-numbers">
                { for fields.iter().enumerate().map(field) }
                { button(store, "button button-primary", "course.part.check", submit.reform(|_| ())) }
            </div>
            <p class="field-problem" role="alert">{ invalid.map(|_| store.word("course.part.number")) }</p>
        </>
    }
}

#[derive(PartialEq, Properties)]
pub(super) struct AnsweredProps {
    pub(super) part: Part,
    pub(super) response: Response,
    /// Whether the learner has just responded, so that the correction takes over the focus.
    pub(super) is_fresh: bool,
}

/// A part with the learner's response and its correction.
#[component]
pub(super) fn Answered(AnsweredProps { part, response, is_fresh }: &AnsweredProps) -> Html {
    let store = &use_store(Watch::topics(Topics::PARAMETERS));
    let group = use_node_ref();
    use_effect_with((group.clone(), *is_fresh), |(group, is_fresh)| {
        focus::set_in_place(if *is_fresh { group.cast() } else { None });
    });
    let answer = part.input.answer();
    let is_right = *response == answer;
    let sentence = |key, response| store.text(&text!(key, answer = part.input.describe(response)));
    let explanation = html! {
        <>
            { text_list(store, "course-goals", &part.mistakes(response)) }
            if !is_right {
                <p><strong>{ sentence("course.part.answer", &answer) }</strong></p>
            }
            <p>{ store.text(&part.explanation) }</p>
        </>
    };
    let verdict = sentence(if is_right { "course.part.right" } else { "course.part.wrong" }, response);
    html! { <div ref={group} class="course-answered" tabindex="-1"><h3>{ store.text(&part.question) }</h3>{ notes(store, part) }{ feedback(is_right, verdict, explanation) }</div> }
}
