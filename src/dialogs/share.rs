//! Shares the run as a link or as scenario text, and opens a shared one.

use super::clipboard::CopyField;
use super::download::Downloads;
use crate::browser::files::download;
use crate::browser::url::{CODE, COURSE, EDITOR_FROM_RUN, page_url};
use crate::i18n::count;
use crate::store::action::Action;
use crate::store::{Dialog, Panel, Store, View, ViewChange};
use crate::ui::draft::use_draft;
use crate::ui::elements::{button, dialog_button};
use crate::ui::form::label;
use crate::ui::hooks::{Watch, use_store};
use consistory_scene::{Arg, Text, text};
use consistory_session::{Session, SessionError, extract_fragment, is_script};
use yew::prelude::*;

/// Opens a pasted link or scenario, and passes the result to `done`.
fn open(store: &Store, text: &str, done: impl FnOnce(&Store, Result<(), SessionError>) + 'static) {
    if text.trim().is_empty() {
        return done(store, Err(SessionError::new(Text::key("share.open-empty"))));
    }
    let course = text.find(COURSE).or(text.find(CODE)).and_then(|start| text[start..].split_whitespace().next());
    let course = if is_script(text) { None } else { course };
    match course.map(str::to_owned).or_else(|| extract_fragment(text)) {
        Some(fragment) => store.open_address(&fragment, done),
        None => store.open_text(text.to_owned(), done),
    }
}

fn length(store: &Store, link: &str) -> String {
    store.text(&text!("share.length", count = count(link.chars().count())))
}

/// Describes the branch that a link contains, or returns `None` if the run has only one.
fn branch_of(session: &dyn Session) -> Option<Text> {
    let branches = session.timeline_outline().branches;
    if branches.len() <= 1 {
        return None;
    }
    let current = branches.iter().position(|branch| branch.current)?;
    let text = text!("share.branch", number = count(current + 1));
    Some(text.with("count", count(branches.len())).with("label", Arg::Text(Box::new(branches[current].label.clone()))))
}

/// A field for pasting a link or a scenario. A problem is shown below it, and the text stays.
#[component]
fn OpenForm() -> Html {
    let store = &use_store(Watch::SETTINGS);
    let draft = use_draft(store, "scenario");
    let pasted = use_node_ref();
    let problem = use_state_eq(|| None);
    let onclick = {
        let draft = draft.clone();
        let pasted = pasted.clone();
        let problem = problem.clone();
        store.callback(move |store, _| {
            let text = draft.read_field(&pasted);
            let draft = draft.clone();
            let problem = problem.clone();
            open(store, &text, move |store, opened| {
                if let Err(error) = opened {
                    return problem.set(Some(error));
                }
                draft.update(|draft| draft.start_from(""));
                if store.read_view(|view| view.dialog != Some(Dialog::Lab)) {
                    store.update_view(ViewChange::CloseDialog);
                }
            });
        })
    };
    let error = problem.as_ref().map(|problem| store.problem_text(problem));
    html! {
        <section class="dialog-section" aria-labelledby="open-title">
            <h3 id="open-title" class="panel-subtitle">{ store.word("share.open-title") }</h3>
            { label(store, "copy-label", "open-text", "share.open-label") }
            <div class="copy-block">
                <textarea
                    ref={pasted}
                    id="open-text"
                    class="input copy-field"
                    rows="4"
                    spellcheck="false"
                    autocapitalize="off"
                    aria-invalid={error.is_some().then_some("true")}
                    aria-describedby="open-problem"
                    value={draft.text()}
                    oninput={draft.on_input()}
                />
                <div class="draft-actions">{ button(store, "button", "share.open", onclick) }{ draft.controls(store) }</div>
            </div>
            <p id="open-problem" class="field-problem" role="alert">{ error }</p>
        </section>
    }
}

/// Renders the link in both its forms. `branch` says which branch it contains.
fn link_fields(store: &Store, fragment: &str, branch: Option<&Text>) -> Html {
    let base = page_url();
    let link = format!("{base}{fragment}");
    let chat = chat_link(&base, fragment);
    let link_note = length(store, &link);
    let chat_note = format!("{} {}", store.word("share.short-why"), length(store, &chat));
    html! {
        <>
            <p>{ store.word("share.intro") }</p>
            if let Some(branch) = branch {
                <p class="note">{ store.text(branch) }</p>
            }
            if store.read_view(View::open_panel) == Some(Panel::Outcomes) && store.is_full_page() && store.viewer().is_none() {
                <p class="note">{ store.word("what-if.shared") }</p>
            }
            <CopyField id="share-link" label="share.link" primary=true note={link_note} value={link} />
            <details class="share-chat">
                <summary>{ store.word("share.truncated") }</summary>
                <CopyField id="share-chat" label="share.short" button="share.copy-short"
                    note={chat_note} value={chat} />
            </details>
        </>
    }
}

/// Renders the button that opens the course's editor with the run as the start of a challenge.
fn challenge_offer(store: &Store) -> Html {
    if store.read(|session| session.as_contest().is_some()) {
        return Html::default();
    }
    html! {
        <section class="dialog-section" aria-labelledby="challenge-title">
            <h3 id="challenge-title" class="panel-subtitle">{ store.word("share.challenge-title") }</h3>
            <p class="note">{ store.word("share.challenge-why") }</p>
            { button(store, "button", "share.challenge", store.action(Action::Open(EDITOR_FROM_RUN.to_owned()))) }
        </section>
    }
}

/// The share dialog. It shares the moment at which it was opened.
#[component]
pub(crate) fn Share() -> Html {
    let store = &use_store(Watch::SETTINGS);
    let fragment = use_memo((), |()| checked_link(store));
    // In a node's view, only links are offered, which open that view. The rest would show what the node does not know.
    let shows_cluster = !store.hides_cluster();
    let branch = use_memo((), |()| store.read(|session| branch_of(session)).filter(|_| shows_cluster));
    let scenario = use_memo((), |()| store.read(|session| session.scenario_text()));
    let links = match &*fragment {
        Ok(fragment) => link_fields(store, fragment, Option::as_ref(&branch)),
        Err(problem) => scenario_instead(store, problem),
    };
    html! {
        <>
            { links }
            <div class="actions share-more">
                { dialog_button(store, "button", "embed.title", Dialog::Embed) }
                if store.is_full_page() && shows_cluster {
                    { dialog_button(store, "button", "header.captions", Dialog::Caption) }
                    { button(store, "button", "share.exam-figure", store.callback(|store, _| {
                        store.update_view(ViewChange::CloseDialog);
                        store.show_panel(Panel::Sequence);
                        store.edit_view(|view| view.wants_exam_figure = true);
                    })) }
                }
            </div>
            if shows_cluster {
                <CopyField id="share-scenario" label="share.scenario" button="share.copy-scenario" rows=5
                    note={store.word("share.scenario-why")} value={scenario.to_string()} />
            }
            <Downloads />
            if shows_cluster {
                { challenge_offer(store) }
            }
            <OpenForm />
        </>
    }
}

/// Returns a link with the fragment moved into the query, for chat applications that truncate URLs at `#`.
fn chat_link(base: &str, fragment: &str) -> String {
    let payload = fragment.strip_prefix("#/s/").or_else(|| fragment.strip_prefix("#/")).unwrap_or(fragment);
    // A gallery link has its own query, whose delimiters must be escaped.
    let escapes = [("%", "%25"), ("?", "%3F"), ("&", "%26"), ("=", "%3D"), ("#", "%23"), ("+", "%2B")];
    let payload = escapes.iter().fold(payload.to_owned(), |text, (delimiter, code)| text.replace(delimiter, code));
    format!("{base}?s={payload}")
}

/// Returns the fragment of the run's link, or the reason why no link could open the run.
pub(super) fn checked_link(store: &Store) -> Result<String, SessionError> {
    store.checked_link().transpose().map(|link| link.map(|link| store.with_question(link)).unwrap_or_default())
}

/// Renders why a run has no link, and a button that downloads the scenario file instead.
pub(super) fn scenario_instead(store: &Store, problem: &SessionError) -> Html {
    let onclick = store.callback(|store, _| {
        let (text, is_comparison) = store.read(|session| (session.scenario_text(), session.as_contest().is_some()));
        // A download that the browser refuses is ignored.
        let _ = download(if is_comparison { "consistory.vs" } else { "consistory.scn" }, text.as_bytes(), "text/plain");
    });
    html! {
        <>
            <p role="alert">{ store.problem_text(problem) }</p>
            <div class="actions">{ button(store, "button button-primary", "share.download-scenario", onclick) }</div>
        </>
    }
}

#[cfg(test)]
mod tests {
    use super::chat_link;

    #[test]
    fn a_chat_link_has_no_fragment() {
        assert_eq!(chat_link("https://x.example/c/", "#/s/1abc"), "https://x.example/c/?s=1abc");
        let seeded = chat_link("https://x.example/", "#/p/raft/split-vote?seed=7");
        assert_eq!(seeded, "https://x.example/?s=p/raft/split-vote%3Fseed%3D7");
    }
}
