//! Pieces of markup that the pages of the course share.

use super::layout::reveal;
use crate::browser::{focus, url};
use crate::dialogs::clipboard::CopyField;
use crate::glossary::LinkedText;
use crate::i18n::count;
use crate::panels::history::Operations;
use crate::store::Store;
use crate::ui::elements::{button, page_link};
use crate::ui::form::{Choice, labelled_choices};
use crate::ui::lazy::{LazyId, lazy};
use consistory_course::{Address, Panel, Staging};
use consistory_scene::{Text, text};
use consistory_session::SessionError;
use consistory_session::words::args::nested;
use wasm_bindgen::JsCast;
use yew::prelude::*;

/// The maximum number of problems in a list.
const PROBLEMS_MAX: usize = 20;

/// Renders a link to a page of the course. It also works in an embed, which has no history of its own.
pub(super) fn link(store: &Store, class: &'static str, address: &Address, content: Html) -> Html {
    link_to(store, class, address.to_string(), content)
}

/// Like [`link`], but labelled with the string of `title`.
pub(super) fn word_link(store: &Store, class: &'static str, address: &Address, title: &'static str) -> Html {
    link(store, class, address, store.word(title).into())
}

/// Like [`link`], but takes a URL fragment.
pub(crate) fn link_to(store: &Store, class: &'static str, href: String, content: Html) -> Html {
    let open = store.callback({
        let href = href.clone();
        move |store, _| store.open_course(&href, true)
    });
    page_link(class, href, false, content, open)
}

/// Renders the link to a challenge or an exercise as an item of a list, with a mark if it is solved.
pub(super) fn chip(store: &Store, href: String, is_solved: bool, label: Html) -> Html {
    let content = html! {
        <>
            if is_solved {
                <span class="course-mark tone-good" role="img" aria-label={store.word("course.solved")}>{ "✓" }</span>
            }
            { label }
        </>
    };
    html! { <li>{ link_to(store, "course-chip", href, content) }</li> }
}

/// Renders a document's markup, which its parser has made safe.
pub(super) fn inline(markup: &consistory_course::Html) -> Html {
    safe_html(&markup.with_links_to(&url::href("")))
}

fn safe_html(markup: &str) -> Html {
    // Following a link to another site must not replace the lesson, or the host page's frame.
    let markup = markup.replace("<a href=\"http", "<a target=\"_blank\" rel=\"noopener noreferrer\" href=\"http");
    Html::from_html_unchecked(super::math::typeset(markup).into())
}

/// Renders a document's paragraphs. The first mention of a glossary term shows its definition, and the first mention of
/// something in the cluster view is linked to it.
pub(super) fn prose(markup: &consistory_course::Html) -> Html {
    if markup.is_empty() {
        return Html::default();
    }
    html! { <LinkedText html={markup.with_links_to(&url::href(""))} block_class="prose" render={safe_html as fn(&str) -> Html} /> }
}

/// Renders a mark that does not depend on colour, with its meaning for screen readers.
pub(super) fn mark(store: &Store, is_good: bool, meanings: [&'static str; 2]) -> Html {
    let (class, symbol) = if is_good { ("course-mark tone-good", "✓") } else { ("course-mark tone-bad", "✗") };
    html! { <span {class} role="img" aria-label={store.word(meanings[usize::from(!is_good)])}>{ symbol }</span> }
}

/// Renders an option that is chosen with one click. `state` tells whether it is right, once that is shown.
pub(super) fn option(
    store: &Store,
    label: Html,
    is_chosen: bool,
    state: Option<bool>,
    onclick: Callback<MouseEvent>,
) -> Html {
    let tone = state.map(|is_right| if is_right { "tone-good" } else { "tone-bad" });
    html! {
        <button type="button" class={classes!("course-option", tone)} aria-current={is_chosen.then_some("true")} {onclick}>
            <span>{ label }</span>
            { state.map(|is_right| mark(store, is_right, ["course.right", "course.wrong"])) }
        </button>
    }
}

/// Renders a verdict with its explanation.
pub(super) fn feedback(is_good: bool, verdict: String, explanation: Html) -> Html {
    html! {
        <div class={if is_good { "course-feedback tone-good" } else { "course-feedback tone-bad" }}>
            <p class="course-verdict">{ verdict }</p>
            { explanation }
        </div>
    }
}

/// Renders a sentence with the buttons that respond to it.
pub(super) fn banner(role: Option<&'static str>, text: String, buttons: Html) -> Html {
    html! { <div class="course-banner" {role}><span>{ text }</span>{ buttons }</div> }
}

/// Renders content that is hidden until the user expands its title.
pub(crate) fn collapsed(store: &Store, title: &'static str, content: Html) -> Html {
    html! { <details class="course-details"><summary>{ store.word(title) }</summary>{ content }</details> }
}

/// Renders the link that a student hands in, with the button that copies it.
pub(crate) fn submission_field(id: &'static str, note: String, value: String) -> Html {
    html! { <CopyField {id} label="course.submission" rows=2 {note} {value} /> }
}

/// Renders a `<select>` with its label, as a field of a form.
pub(super) fn choice_field(
    store: &Store,
    id_and_title: [&'static str; 2],
    list: Vec<Choice>,
    chosen: &str,
    onchange: Callback<Event>,
) -> Html {
    html! { <div class="course-field">{ labelled_choices(store, id_and_title, list, chosen, onchange) }</div> }
}

/// Renders a problem that screen readers announce.
pub(super) fn problem_alert(store: &Store, problem: &SessionError) -> Html {
    html! { <div role="alert">{ problem_list(store, std::slice::from_ref(problem), None) }</div> }
}

/// Renders problems with their lines. With `on_line`, each of those is a button.
pub(super) fn problem_list(store: &Store, problems: &[SessionError], on_line: Option<&Callback<u32>>) -> Html {
    let item = |problem: &SessionError| {
        let placed = |line| text!("course.at-line", line = count(line as usize));
        let text = problem
            .line
            .map_or_else(|| problem.text.clone(), |line| placed(line).with("problem", nested(problem.text.clone())));
        match problem.line.zip(on_line) {
            Some((line, on_line)) => {
                html! { <li><button type="button" onclick={on_line.reform(move |_| line)}>{ store.text(&text) }</button></li> }
            }
            None => html! { <li>{ store.text(&text) }</li> },
        }
    };
    let more = problems.len().saturating_sub(PROBLEMS_MAX);
    html! {
        <ul class="course-problems">
            { for problems.iter().take(PROBLEMS_MAX).map(item) }
            if more > 0 {
                <li>{ store.text(&text!("course.more-problems", count = count(more))) }</li>
            }
        </ul>
    }
}

/// Renders the second view of the run that a step asks for, unless the protocol's own diagram is that view.
pub(super) fn second_view(staging: &Staging) -> Html {
    let view = match staging.panel {
        Some(Panel::History) => html! { <Operations /> },
        Some(Panel::SpaceTime) => lazy(LazyId::Diagram),
        _ => return Html::default(),
    };
    html! { <div class="course-view">{ view }</div> }
}

/// Renders the button that scrolls to the question and focuses it. A small screen has no room for it below the text.
pub(super) fn question_button(store: &Store) -> Html {
    let onclick = Callback::from(|_| {
        if let Some(question) = gloo::utils::document().get_element_by_id("course-question") {
            reveal(&question);
            focus::set_in_place(question.dyn_into().ok());
        }
    });
    button(store, "button course-next", "course.to-question", onclick)
}

/// Formats a text with a number and a total, such as "Step 2 of 9".
pub(super) fn out_of(store: &Store, key: &'static str, number: usize, total: usize) -> String {
    store.text(&text!(key, number = count(number), total = count(total)))
}

/// Renders a row of numbered buttons, one for each step or exercise. Each has its name and, once it is done, whether
/// it was right.
pub(super) fn stepper(
    store: &Store,
    items: Vec<(String, Option<bool>)>,
    current: usize,
    on_select: &Callback<usize>,
) -> Html {
    let item = |(index, (name, result)): (usize, (String, Option<bool>))| {
        let (key, class) = match result {
            Some(true) => ("course.numbered-done", Some("course-done")),
            Some(false) => ("course.numbered-wrong", Some("course-missed")),
            None => ("course.numbered", None),
        };
        let name = text!(key, number = count(index + 1), name = consistory_scene::Arg::Plain(name));
        let name = store.text(&name);
        html! {
            <button
                type="button"
                {class}
                aria-label={name.clone()}
                title={name}
                aria-current={(index == current).then_some("step")}
                onclick={on_select.reform(move |_| index)}
            >
                { index + 1 }
            </button>
        }
    };
    html! {
        <nav class="course-stepper" aria-label={store.word("course.contents")}>{ for items.into_iter().enumerate().map(item) }</nav>
    }
}

pub(crate) fn text_list(store: &Store, class: &'static str, texts: &[Text]) -> Html {
    html! { <ul {class}>for text in texts { <li>{ store.text(text) }</li> }</ul> }
}
