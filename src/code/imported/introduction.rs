//! The page that is shown before any log is open. It explains how to open a log, and how to make a Raft
//! implementation print its state.

use super::Files;
use crate::code::with_code;
use crate::dialogs::clipboard::CopyField;
use crate::ui::draft::use_draft;
use crate::ui::elements::button;
use crate::ui::form::label;
use crate::ui::hooks::{Watch, use_store};
use crate::ui::tabs::{TabRow, tabs};
use consistory_programs::LogFile;
use yew::prelude::*;

const EXAMPLE: &str = include_str!("../../../starters/raft-report/example.txt");
/// An example of the line with which a node prints its state.
const STATE_LINE: &str = r#"{"raft": 1, "members": 3, "seq": 7, "ms": 912.5, "role": "leader", "term": 2, "vote": 1, "from": 3, "entries": [[2, "x = 5"]], "commit": 2}"#;
/// For each programming language, its name and the code that prints a node's state.
const SNIPPETS: [(&str, &str); 4] = [
    ("Go", include_str!("../../../starters/raft-report/report.go")),
    ("Java", include_str!("../../../starters/raft-report/Reporter.java")),
    ("Python", include_str!("../../../starters/raft-report/report.py")),
    ("Rust", include_str!("../../../starters/raft-report/report.rs")),
];

#[derive(PartialEq, Properties)]
pub(super) struct IntroductionProps {
    pub(super) open_button: Html,
    pub(super) on_read: Callback<Files>,
}

#[component]
pub(super) fn Introduction(IntroductionProps { open_button, on_read }: &IntroductionProps) -> Html {
    let store = &use_store(Watch::SETTINGS);
    let draft = use_draft(store, "log");
    let paste_field = use_node_ref();
    let snippet_index = use_state_eq(|| 0);
    let open_example = on_read.reform(|_| Ok(vec![LogFile::new("example.txt", EXAMPLE.into())?]));
    let open_pasted = on_read.reform({
        let draft = draft.clone();
        let paste_field = paste_field.clone();
        let name = store.word("log-page.pasted");
        move |_| Ok(vec![LogFile::new(&name, draft.read_field(&paste_field).as_bytes().to_vec())?])
    });
    let (_, code) = SNIPPETS[*snippet_index];
    let snippet =
        html! { <CopyField id="log-snippet" label="log-page.snippet" button="workspace.copy" rows=14 value={code} /> };
    let titles = SNIPPETS.iter().map(|(name, _)| (*name).to_owned()).collect();
    let row = TabRow { id: "snippet", label: store.word("log-page.snippet"), titles, selected: *snippet_index };
    html! {
        <main class="log-introduction">
            <section>
                <h1>{ store.word("imported.title") }</h1>
                <p>{ store.word("log-page.intro") }</p>
                <div class="log-drop">
                    <p>{ store.word("log-page.drop") }</p>
                    <div class="actions">
                        { open_button.clone() }
                        { button(store, "button button-primary", "log-page.example", open_example) }
                    </div>
                </div>
                { label(store, "copy-label", "log-pasted", "log-page.paste") }
                <textarea ref={paste_field} id="log-pasted" class="input copy-field" rows="5" wrap="off" spellcheck="false"
                    value={draft.text()} oninput={draft.on_input()} />
                <div class="draft-actions">{ button(store, "button", "log-page.check", open_pasted) }{ draft.controls(store) }</div>
                <h2>{ "etcd" }</h2>
                <p>{ store.word("log-page.etcd") }</p>
            </section>
            <section>
                <h2>{ store.word("log-page.own-title") }</h2>
                <p>{ store.word("log-page.own") }</p>
                <p><samp translate="no">{ STATE_LINE }</samp></p>
                <p>{ with_code(&store.word("log-page.fields")) }</p>
                { tabs(&row, &Callback::from(move |index| snippet_index.set(index)), snippet) }
            </section>
        </main>
    }
}
