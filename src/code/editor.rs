//! The source editor. It marks the line that sent the selected message, or else the line of an error.

use super::bundle::Bundle;
use super::state::Event;
use super::status::has_violation;
use super::workspace::Workspace;
use crate::course::progress;
use crate::ui::hooks::{Watch, use_store};
use consistory_session::Topics;
use gloo::events::EventListener;
use std::rc::Rc;
use web_sys::Element;
use yew::prelude::*;

#[derive(PartialEq, Properties)]
pub(super) struct SourceProps {
    pub(super) workspace: Rc<Workspace>,
    pub(super) bundle: Bundle,
    /// Whether the run is that of the editor's text, so that its line numbers apply.
    pub(super) is_current: bool,
}

#[component]
pub(super) fn Source(SourceProps { workspace, bundle, is_current }: &SourceProps) -> Html {
    let store = &use_store(Watch::topics(Topics::FEED).and_view());
    let is_hosted = workspace.assigned.as_ref().is_some_and(|assigned| assigned.is_hosted);
    let host = use_node_ref();
    use_effect_with((bundle.clone(), host.clone()), {
        let workspace = workspace.clone();
        move |(bundle, host)| {
            let host: Element = host.cast().expect("the host is rendered");
            let editor = bundle.create_editor(&host, &workspace.draft.text());
            workspace.editor.set(Some(editor.clone()));
            let changed = editor.clone();
            let on_change = workspace.action(move |workspace| workspace.edited(&changed.text()));
            let listeners = [
                EventListener::new(&host, "source-change", move |_| on_change.emit(())),
                EventListener::new(&host, "source-run", move |_| workspace.dispatch(Event::RunRequested)),
            ];
            move || {
                drop(listeners);
                editor.destroy();
            }
        }
    });
    let editor = &*workspace.editor;
    let texts = [store.word("workspace.editor"), store.word("workspace.phrases")];
    use_effect_with((editor.clone(), texts), |(editor, [label, phrases])| {
        if let Some(editor) = editor {
            editor.translate(label, phrases);
        }
    });

    let branch = store.read(|session| session.here().branch);
    let has_failed = has_violation(store);
    let run_key = (store.run_id(), branch, *is_current);
    let error_line = *use_memo((run_key, has_failed), |_| {
        if *is_current && has_failed { workspace.inspect(|run| run.failure()?.line) } else { None }
    });
    let selection = if *is_current { store.read_view(|view| view.selection) } else { None };
    let sender_line = *use_memo((run_key, selection), |_| workspace.inspect(|run| run.line(selection?)));
    let mark = match sender_line {
        Some(line) => (line, "sender"),
        // Lines count from 1, so line 0 marks nothing.
        None => (error_line.unwrap_or(0), "error"),
    };
    use_effect_with((editor.clone(), mark), |(editor, (line, class))| {
        if let Some(editor) = editor {
            editor.mark(*line, class);
        }
    });
    html! {
        <>
            <div key="editor" ref={host} class="program-editor" translate="no"></div>
            <div key="problems" role="alert">
                if progress::warning().is_some() && !is_hosted {
                    <p class="program-failure">{ store.word("workspace.unstored") }</p>
                }
            </div>
        </>
    }
}
