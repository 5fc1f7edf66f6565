//! The page of a quiz without a seed: a lecturer chooses its topics there, and a student enters a seed.

use super::game::protocol_name;
use super::{QuizProps, practice, title};
use crate::course::assignment::Membership;
use crate::course::layout::Page;
use crate::course::markup::{choice_field, word_link};
use crate::course::{assign, current_assignment, move_to, progress};
use crate::i18n::count;
use crate::store::Store;
use crate::ui::form::{input_value, is_checked, label, primary_button};
use crate::ui::hooks::{Watch, state_setter, state_updater, use_store};
use consistory_course::exercise::Topic;
use consistory_course::{Address, Quiz, host_state};
use consistory_scene::{Text, text};
use consistory_session::words::args::list;
use yew::prelude::*;

#[component]
pub(super) fn QuizForm(QuizProps { quiz }: &QuizProps) -> Html {
    let store = &use_store(Watch::SETTINGS);
    let topics = use_state_eq(|| Topic::ALL.to_vec());
    let length = use_state_eq(|| None);
    let membership = use_context::<Membership>();
    let is_item = current_assignment(store).is_some();
    let has_fixed_topics = is_item || *quiz != Quiz::default();
    // The field starts with the seed of earlier answers, because that seed may have been random.
    let seed = use_state_eq(|| {
        let progress = progress::read(store);
        let seed = match &membership {
            Some(membership) => membership.seed(&progress, quiz),
            None if has_fixed_topics || store.settings().embedded => host_state::entered_seed(&progress, quiz, 0),
            None => None,
        };
        seed.unwrap_or_default()
    });
    let quiz = if has_fixed_topics { quiz.clone() } else { Quiz::new(&topics, *length) };
    let plan = quiz.plan().unwrap_or_default();
    let is_ready = has_fixed_topics || !topics.is_empty();
    let start = store.callback({
        let quiz = quiz.clone();
        let seed = seed.trim().to_owned();
        move |store, ()| {
            let instance = if seed.is_empty() { practice(&quiz) } else { quiz.with_seed(&seed) };
            move_to(store, Address::Quiz(instance), true);
        }
    });
    let lengths = (1..=Quiz::COUNT_MAX).map(|length| (length.to_string(), length.to_string())).collect();
    let on_length = state_setter(&length, |event| input_value(&event).parse().ok());
    let oninput = state_setter(&seed, |event: InputEvent| input_value(&event));
    let onkeydown = start.filter_reform(move |event: KeyboardEvent| {
        (is_ready && event.key() == "Enter" && !event.is_composing()).then_some(())
    });
    html! {
        <Page title={if has_fixed_topics { title(store, &quiz) } else { store.word("course.quiz.make") }}>
            if has_fixed_topics {
                <p class="course-lead">{ store.text(&summary(&plan)) }</p>
            } else {
                <p class="course-lead">{ store.word("course.quiz.make-says") }</p>
                { topic_choices(store, &topics) }
                { choice_field(store, ["course-count", "course.quiz.count"], lengths, &plan.len().to_string(), on_length) }
            }
            <div class="copy">
                { label(store, "copy-label", "course-seed", "course.quiz.seed") }
                <div class="copy-line">
                    <input
                        id="course-seed"
                        class="input"
                        maxlength="60"
                        autocomplete="off"
                        aria-describedby="course-seed-note"
                        value={(*seed).clone()}
                        {oninput}
                        onkeydown={move |event| _ = onkeydown.emit(event)}
                    />
                    { primary_button(store, "course.quiz.start", is_ready, None, start.reform(|_| ())) }
                </div>
                <p id="course-seed-note" class="note">{ store.word("course.quiz.seed-note") }</p>
            </div>
            if !has_fixed_topics && is_ready {
                <h2>{ store.word("course.quiz.for-class") }</h2>
                <p>{ store.word("course.quiz.for-class-says") }</p>
                { assign::fields(store, &title(store, &quiz), &Address::Quiz(quiz.clone()), bank_link(store, &quiz)) }
            } else if has_fixed_topics && !is_item && !store.settings().embedded {
                <p>{ word_link(store, "", &Address::Quiz(Quiz::default()), "course.quiz.make") }</p>
            }
        </Page>
    }
}

fn bank_link(store: &Store, quiz: &Quiz) -> Html {
    word_link(store, "button", &Address::Bank(Quiz::new(&quiz.plan().unwrap_or_default(), None)), "course.bank")
}

/// Describes the exercises of a quiz.
pub(in crate::course) fn summary(plan: &[Topic]) -> Text {
    let topics = Topic::with_games().filter(|topic| plan.contains(topic)).map(Topic::title);
    let topics = list(topics).unwrap_or_else(|| Text::plain(""));
    text!("course.quiz.summary", count = count(plan.len()), topics)
}

/// Renders a checkbox for each kind of exercise. The checkboxes for games are collapsed unless a game is chosen.
pub(in crate::course) fn topic_choices(store: &Store, topics: &UseStateHandle<Vec<Topic>>) -> Html {
    let checkbox = |topic: Topic| {
        let checked = topics.contains(&topic);
        let onchange = state_updater(topics, move |topics, event: Event| {
            let is_kept = |other: &Topic| if *other == topic { is_checked(&event) } else { topics.contains(other) };
            *topics = Topic::with_games().filter(is_kept).collect();
        });
        let title = if topic.is_game() { protocol_name(store, topic) } else { store.text(&topic.title()) };
        html! { <label class="course-option"><input type="checkbox" {checked} {onchange} /><span>{ title }</span></label> }
    };
    html! {
        <>
            <fieldset class="course-topics">
                <legend class="copy-label">{ store.word("course.quiz.topics") }</legend>
                { for Topic::ALL.iter().copied().map(checkbox) }
            </fieldset>
            <details class="course-details" open={topics.iter().any(|topic| topic.is_game())}>
                <summary>{ store.word("course.games") }</summary>
                <fieldset class="course-topics">
                    <legend class="sr-only">{ store.word("course.games") }</legend>
                    { for Topic::games().map(checkbox) }
                </fieldset>
            </details>
            <p class="field-problem" role="alert">{ topics.is_empty().then(|| store.word("course.quiz.no-topics")) }</p>
        </>
    }
}
