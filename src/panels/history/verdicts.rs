//! The verdict for each consistency model, strongest first. Clicking one marks its operations in the figure.

use crate::store::Store;
use consistory_scene::Text;
use consistory_session::analysis::figure;
use consistory_session::analysis::verdicts::{ModelVerdict, Verdicts, check_history};
use consistory_session::views::history::ClientHistory;
use gloo::timers::callback::Timeout;
use std::cell::Cell;
use std::rc::Rc;
use web_sys::Element;
use yew::prelude::*;

/// A client history and the checker's verdicts on it.
#[derive(Clone, PartialEq)]
pub(crate) struct CheckedHistory {
    pub(crate) history: Rc<ClientHistory>,
    pub(crate) verdicts: Rc<Verdicts>,
}

impl CheckedHistory {
    pub(crate) fn of(history: Rc<ClientHistory>) -> Self {
        Self { verdicts: Rc::new(check_history(&history)), history }
    }
}

/// Returns the verdicts on each history once they are known, and caches those on the last `cache_size` histories. Each
/// check runs in a task of its own, so that no frame waits.
#[hook]
pub(crate) fn use_verdicts(histories: Vec<Rc<ClientHistory>>, cache_size: usize) -> Vec<Option<Rc<Verdicts>>> {
    let cache = use_state(Vec::<CheckedHistory>::new);
    let is_checking = use_ref(|| Cell::new(false));
    // Pending operations are not part of `history`, so they do not invalidate the verdicts.
    let cached = |wanted: &ClientHistory| cache.iter().find(|checked| checked.history.history == wanted.history);
    let verdicts: Vec<_> = histories.iter().map(|history| Some(cached(history)?.verdicts.clone())).collect();
    let needs_check = |history: &Rc<ClientHistory>| !history.operations.is_empty() && cached(history).is_none();
    let unchecked = histories.into_iter().find(needs_check);
    use_effect(move || {
        let Some(history) = unchecked else { return };
        if is_checking.replace(true) {
            return;
        }
        let check = move || {
            let kept = &cache[cache.len().saturating_sub(cache_size - 1)..];
            let updated = [kept, &[CheckedHistory::of(history)]].concat();
            is_checking.set(false);
            cache.set(updated);
        };
        Timeout::new(0, check).forget();
    });
    verdicts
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
