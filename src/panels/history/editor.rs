//! A small history whose operations the reader can move and change.

use crate::browser::url;
use crate::ui::hooks::{Watch, use_store};
use consistory_history_editor::{Editor, Host};
use consistory_session::analysis::small_history::SmallHistory;
use std::rc::Rc;
use yew::prelude::*;

#[derive(PartialEq, Properties)]
pub(crate) struct EditorProps {
    /// The history before the reader's changes.
    pub(crate) history: Rc<SmallHistory>,
    #[prop_or_default]
    pub(crate) on_change: Callback<SmallHistory>,
}

/// A history with its verdicts. The editor owns the element's content, which Yew leaves alone.
#[component]
pub(crate) fn HistoryEditor(props: &EditorProps) -> Html {
    let store = &use_store(Watch::SETTINGS);
    let root = use_node_ref();
    // The reader's changes outlast a change of the language.
    let edited = use_memo(props.history.clone(), |history| std::cell::RefCell::new(SmallHistory::clone(history)));
    let on_change = use_mut_ref(Callback::noop);
    on_change.replace(props.on_change.clone());
    use_effect_with((props.history.clone(), store.language()), {
        let (store, root) = (store.clone(), root.clone());
        move |_| {
            let history = edited.borrow().clone();
            let on_change = Box::new(move |history: &SmallHistory| {
                edited.replace(history.clone());
                let callback = on_change.borrow().clone();
                callback.emit(history.clone());
            });
            let translate = Box::new(move |text: &_| store.text(text));
            let host = Host { simulator: url::full_page(""), translate, on_change };
            let editor = root.cast().and_then(|root| Editor::new(&root, history, host));
            move || drop(editor)
        }
    });
    html! { <div ref={root} class="history-editor"></div> }
}
