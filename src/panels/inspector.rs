//! The inspector, which shows the fields, actions and causes of the selected node, message or event.

use super::action::{clock_rate, process_actions};
use super::feed::{event_line, keyed};
use crate::cluster::answer_html;
use crate::cluster::toolbar::message_actions;
use crate::store::{Store, ViewChange};
use crate::ui::elements::{button, empty, subtitle};
use crate::ui::hooks::{Watch, use_store};
use crate::ui::icons::{Icon, icon_button};
use consistory_scene::{Field, Inspection};
use consistory_session::{Command, Selection, Topics};
use yew::prelude::*;

fn actions(store: &Store, selection: Selection) -> Html {
    match selection {
        Selection::Process(id) => html! { <>{ process_actions(store, id) }{ clock_rate(store, id, "inspector") }</> },
        Selection::Message(id) => message_actions(store, id, "button button-small"),
        Selection::Step(step) => button(store, "button", "action.go", store.action(Command::SeekStep { step })),
        Selection::Entry(id, _) => process_actions(store, id),
    }
}

fn missing_key(selection: Selection) -> &'static str {
    match selection {
        Selection::Process(_) => "inspector.gone-process",
        Selection::Message(_) => "inspector.gone-message",
        Selection::Step(_) => "inspector.gone-step",
        Selection::Entry(..) => "inspector.gone-entry",
    }
}

pub(super) fn fields(store: &Store, fields: &[Field]) -> Html {
    html! {
        <dl class="fields">
            for (position, field) in fields.iter().enumerate() {
                <div key={position} class="field">
                    <dt>{ store.text(&field.name) }</dt>
                    <dd>{ store.text(&field.value) }</dd>
                </div>
            }
        </dl>
    }
}

fn causes(store: &Store, inspection: &Inspection, selection: Selection) -> Html {
    if inspection.causes.is_empty() {
        // A process or log entry has no single cause, so an empty list needs no notice.
        return match selection {
            Selection::Process(_) | Selection::Entry(..) => Html::default(),
            Selection::Message(_) | Selection::Step(_) => empty(store, "inspector.no-cause"),
        };
    }
    let is_process = matches!(selection, Selection::Process(_));
    html! {
        <>
            { subtitle(store, if is_process { "inspector.last" } else { "inspector.why" }) }
            <ol class="events causes">
                for (position, (key, _, line)) in keyed(&inspection.causes).enumerate() {
                    { event_line(store, key, line, false, false, position == 0) }
                }
            </ol>
        </>
    }
}

fn title_html(title: String) -> Html {
    html! { <h2 id="inspector-title" class="panel-title">{ title }</h2> }
}

fn selected(store: &Store, selection: Selection) -> Html {
    let inspected = store.read(|session| session.inspect(selection));
    let title =
        inspected.as_ref().map_or_else(|| store.word("inspector.title"), |inspected| store.text(&inspected.title));
    html! {
        <>
            <div class="panel-head">
                { title_html(title) }
                { icon_button(store, Icon::Close, "inspector.clear", store.action(ViewChange::Select(None))) }
            </div>
            if let Some(inspection) = &inspected {
                { fields(store, &inspection.fields) }
                <div class="actions" role="group" aria-label={store.word("inspector.actions")}>{ actions(store, selection) }</div>
                if let Some(answer) = store.answer() {
                    { subtitle(store, "inspector.why-so") }{ answer_html(store, &answer) }
                }
                { causes(store, inspection, selection) }
            } else {
                { empty(store, missing_key(selection)) }
            }
        </>
    }
}

/// The details of the selection.
#[component]
pub(crate) fn Inspector() -> Html {
    let store = &use_store(Watch::topics(Topics::FEED).and_view());
    html! {
        <section class="inspector" aria-labelledby="inspector-title">
            if let Some(selection) = store.read_view(|view| view.selection) {
                { selected(store, selection) }
            } else {
                { title_html(store.word("inspector.title")) }
                { empty(store, "inspector.empty") }
            }
        </section>
    }
}
