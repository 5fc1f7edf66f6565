//! The form that asks when a violation became inevitable.

use super::form::Form;
use crate::store::loader::in_short_tasks;
use crate::store::{Panel, Store, ViewChange};
use crate::ui::elements::button;
use crate::ui::form::is_checked;
use consistory_lab::experiments::{Address, Subject};
use consistory_session::Opened;
use wasm_bindgen_futures::spawn_local;
use yew::prelude::*;

pub(super) fn fields(form: &Form<'_>, subject: &Subject) -> Html {
    let onchange = form.on(|address, event| address.with("inject", (!is_checked(&event)).then_some("off")));
    let address = form.address.clone();
    html! {
        <>
            { form.list("lab.field.property", "property", &[("", subject.violations())]) }
            { form.text("lab.field.futures", "futures", None) }
            <label class="switch">
                <input type="checkbox" role="switch" checked={address.get("inject") != "off"} {onchange} />
                { form.store.word("lab.field.inject") }
            </label>
            { button(form.store, "button", "lab.above-timeline", form.store.callback(move |store, _| spawn_local(plot(store.clone(), address.clone())))) }
        </>
    }
}

/// Shows the experiment's run, with the curve above its timeline.
async fn plot(store: Store, address: Address) {
    let is_open = store.link().as_deref() == Some(address.get("run")) && store.course().is_none();
    if !is_open && let Some(Ok(Subject { run, .. })) = in_short_tasks(Box::pin(Subject::open(&address)), &|| true).await
    {
        store.show_run(Opened::new(run).boxed());
    }
    store.update_view(ViewChange::CloseDialog);
    store.update_view(ViewChange::Futures(Some(address.to_string())));
}

/// Tells how to get a run with a violation.
pub(super) fn without_violation(store: &Store) -> Html {
    let show_rules = store.callback(|store, _| {
        store.update_view(ViewChange::CloseDialog);
        store.show_panel(Panel::Rules);
    });
    html! {
        <>
            <p>{ store.word("problem.lab.no-violation") }</p>
            <div class="actions">
                { button(store, "button button-primary", "lab.example", store.action(super::show(&Address::example_of_causes()))) }
                { button(store, "button", "rules.title", show_rules) }
            </div>
        </>
    }
}
