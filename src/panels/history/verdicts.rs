//! The verdict for each consistency model, strongest first. Clicking one marks its operations in the figure.

use crate::store::Store;
use crate::store::loader::in_short_tasks;
use consistory_scene::Text;
use consistory_session::analysis::figure;
use consistory_session::analysis::verdicts::{IncrementalChecker, ModelVerdict, Verdicts};
use consistory_session::scenario::slices::checkpoint;
use consistory_session::views::history::ClientHistory;
use gloo_timers::future::TimeoutFuture;
use std::cell::Cell;
use std::rc::Rc;
use wasm_bindgen_futures::spawn_local;
use web_sys::Element;
use yew::prelude::*;

/// A client history and the checker's verdicts on it.
#[derive(Clone, PartialEq)]
pub(crate) struct CheckedHistory {
    pub(crate) history: Rc<ClientHistory>,
    pub(crate) verdicts: Rc<Verdicts>,
}

impl CheckedHistory {
    async fn of(history: Rc<ClientHistory>) -> Self {
        let mut checker = IncrementalChecker::default();
        while checker.step(&history) {
            checkpoint().await;
        }
        Self { verdicts: Rc::new(checker.verdicts()), history }
    }
}

/// Returns whether a history has yet to be checked. Its pending operations do not matter.
pub(crate) fn is_stale(history: &ClientHistory, known: Option<&CheckedHistory>) -> bool {
    !history.operations.is_empty() && known.is_none_or(|known| known.history.history != history.history)
}

/// Returns the latest verdicts on each history, which may lag behind it. Checks one at a time, in slices, after a pause.
#[hook]
pub(crate) fn use_latest(
    store: &Store,
    histories: Vec<Rc<ClientHistory>>,
    pause_ms: u32,
) -> Vec<Option<CheckedHistory>> {
    let run = store.run_id();
    let checked = use_state(|| (run, Vec::new()));
    let is_scheduled = use_ref(|| Cell::new(false));
    // The histories take turns: during playback, the first one is always new.
    let next = use_ref(|| Cell::new(0));
    let mut known: Vec<Option<CheckedHistory>> = if checked.0 == run { checked.1.clone() } else { Vec::new() };
    known.resize(histories.len(), None);
    let (store, mut updated) = (store.clone(), known.clone());
    use_effect(move || {
        let mut in_turn = histories.iter().cloned().enumerate().cycle().skip(next.get()).take(histories.len());
        let stale = in_turn.find(|(index, history)| is_stale(history, updated[*index].as_ref()));
        let Some((index, history)) = stale.filter(|_| !is_scheduled.replace(true)) else { return };
        next.set(index + 1);
        spawn_local(async move {
            TimeoutFuture::new(pause_ms).await;
            updated[index] = in_short_tasks(CheckedHistory::of(history), &|| store.run_id() == run).await;
            is_scheduled.set(false);
            checked.set((run, updated));
        });
    });
    known
}

/// Returns the verdicts on each history once they are known.
#[hook]
pub(crate) fn use_verdicts(store: &Store, histories: Vec<Rc<ClientHistory>>) -> Vec<Option<Rc<Verdicts>>> {
    let latest = use_latest(store, histories.clone(), 0).into_iter().zip(histories);
    latest
        .map(|(known, history)| Some(known.filter(|known| known.history.history == history.history)?.verdicts))
        .collect()
}

/// Joins the names of models or properties with the language's separator.
pub(crate) fn join_names(store: &Store, names: &[Text]) -> String {
    if names.is_empty() {
        return store.word("compare.none");
    }
    let names: Vec<String> = names.iter().map(|name| store.text(name)).collect();
    names.join(&store.word("verdict.and"))
}

/// Returns an attribute of the clicked element, or of the nearest one around it that has it.
pub(super) fn clicked(event: &MouseEvent, attribute: &str) -> Option<String> {
    event.target_dyn_into::<Element>()?.closest(&format!("[{attribute}]")).ok()??.get_attribute(attribute)
}

#[derive(PartialEq, Properties)]
struct ListProps {
    markup: AttrValue,
    on_choose: Callback<String>,
}

/// Yew replaces all of the markup when it changes, so this gives the focus back to the verdict that was clicked.
#[component]
fn VerdictList(ListProps { markup, on_choose }: &ListProps) -> Html {
    let node = use_node_ref();
    let is_clicked = use_mut_ref(|| false);
    use_effect_with(markup.clone(), {
        let (node, is_clicked) = (node.clone(), is_clicked.clone());
        move |_| {
            if let Some(list) = node.cast::<Element>().filter(|_| is_clicked.take()) {
                crate::browser::focus::set(list.query_selector("[aria-pressed=true]").ok().flatten());
            }
        }
    });
    let onclick = on_choose.filter_reform(move |event: MouseEvent| {
        let model = clicked(&event, "data-model");
        is_clicked.replace(model.is_some() && clicked(&event, "aria-pressed").is_some_and(|state| state != "true"));
        model
    });
    let onclick = Callback::from(move |event| _ = onclick.emit(event));
    html! { <div ref={node} {onclick}>{ Html::from_html_unchecked(markup.clone()) }</div> }
}

/// Renders the verdicts, or a placeholder while there are none yet. `on_choose` gets the id of a model.
pub(super) fn list(
    store: &Store,
    history: &ClientHistory,
    (verdicts, chosen): (&[ModelVerdict], Option<&ModelVerdict>),
    translate: &dyn Fn(&Text) -> String,
    on_choose: Callback<String>,
) -> Html {
    if verdicts.is_empty() {
        return html! { <p class="empty">{ store.word("verdict.judging") }</p> };
    }
    html! {
        <section class="verdicts" aria-label={store.word("verdict.title")}>
            <VerdictList markup={figure::verdicts(history, verdicts, chosen, translate)} {on_choose} />
        </section>
    }
}
