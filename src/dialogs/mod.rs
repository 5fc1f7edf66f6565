//! The dialogs: native modal dialogs, one at a time.

mod address;
mod clipboard;
mod command_form;
mod comparison;
mod download;
mod embed;
mod fault_injection;
mod faults;
mod guide;
mod help;
mod legend;
mod links;
mod modal;
mod partition;
mod request;
mod shapes;
mod share;
mod slowness;
mod workload;

pub(crate) use address::page_url;
pub(crate) use download::theme_colours;
pub(crate) use guide::Guide;

use crate::panels::widgets::widget;
use crate::store::{Dialog, Store, ViewChange};
use crate::ui::hooks::{Watch, use_store};
use crate::ui::lazy::{LazyId, lazy};
use crate::ui::tabs::{TabRow, tabs};
use comparison::ComparisonEditor;
use consistory_scene::Widget;
use consistory_session::loaded_spec;
use embed::Embed;
use faults::Faults;
use help::Help;
use legend::Legend;
use modal::Modal;
use request::Request;
use share::Share;
use workload::WorkloadForm;
use yew::prelude::*;

/// The open dialog, if there is one. Its state is reset every time it opens.
#[component]
pub(crate) fn Dialogs() -> Html {
    let store = &use_store(Watch::VIEW);
    let Some(dialog) = store.read_view(|view| view.dialog) else { return Html::default() };
    let (title, class, content) = match dialog {
        Dialog::Share => ("share.title", None, html! { <Share /> }),
        Dialog::Embed => ("embed.title", None, html! { <Embed /> }),
        Dialog::Help => ("help.title", None, html! { <Help /> }),
        Dialog::Legend => ("legend.title", Some("dialog-beside"), html! { <Legend /> }),
        Dialog::Faults => ("faults.title", Some("dialog-beside"), html! { <Faults /> }),
        Dialog::Diagram => ("panel.diagram", Some("dialog-wide"), lazy(LazyId::LargeDiagram)),
        Dialog::Comparison => ("versus.open-title", Some("dialog-wide"), html! { <ComparisonEditor /> }),
        Dialog::Atlas => ("atlas.title", Some("dialog-wide"), lazy(LazyId::Atlas)),
        Dialog::Guide => ("header.guide", Some("dialog-wide"), lazy(LazyId::Guide)),
        Dialog::Request => ("request.title", Some("dialog-narrow"), html! { <ClientTabs /> }),
    };
    html! { <Modal key={title} {title} class={classes!(class)}>{ content }</Modal> }
}

/// Tabs for sending a single request and for starting a workload.
#[component]
fn ClientTabs() -> Html {
    let store = &use_store(Watch::SETTINGS);
    let tab = use_state_eq(|| 0);
    if store.read(|session| {
        session.as_contest().is_none() && loaded_spec(session.protocol()).is_ok_and(|spec| !spec.has_clients())
    }) {
        return without_clients(store);
    }
    let selected = *tab;
    let titles = ["request.by-hand", "request.by-themselves"].map(|title| store.word(title)).to_vec();
    let row = TabRow { id: "asking", label: store.word("request.title"), titles, selected };
    let on_select = Callback::from(move |index| tab.set(index));
    let content = match selected {
        0 => html! { <Request /> },
        _ => html! { <WorkloadForm /> },
    };
    tabs(&row, &on_select, content)
}

/// Renders the actions that a protocol without clients offers instead of requests.
fn without_clients(store: &Store) -> Html {
    let widgets = store.read(|session| session.board()).map(|board| board.exhibits).unwrap_or_default();
    html! {
        <>
            <p>{ store.word("request.clientless") }</p>
            for offers in widgets.iter().filter(|widget| matches!(widget, Widget::Offers(_))) {
                <div onclick={store.action(ViewChange::CloseDialog)}>{ widget(store, offers) }</div>
            }
        </>
    }
}
