//! The dialogs: native dialogs, one at a time.

mod caption;
pub(crate) mod clipboard;
mod command_form;
mod comparison;
mod download;
mod embed;
mod faults;
mod guide;
mod help;
mod lecture;
mod legend;
mod links;
mod modal;
mod new_client;
mod partition;
mod range_fields;
mod request;
mod shapes;
mod share;
mod slowness;
mod statement;
mod workload;

pub(crate) use download::{ComparisonDownloads, dialog_colour, download_button, theme_colours};
pub(crate) use embed::iframe;
pub(crate) use guide::Guide;
pub(crate) use lecture::LectureExports;
pub(crate) use modal::SiteHeader;
pub(crate) use shapes::partition_statement;

use crate::panels::widgets::widget;
use crate::store::{Dialog, Store, ViewChange};
use crate::ui::hooks::{Watch, use_store};
use crate::ui::lazy::{LazyId, lazy};
use crate::ui::tabs::{TabRow, tabs};
use caption::CaptionForm;
use comparison::ComparisonEditor;
use consistory_grading::Kind;
use consistory_scene::Widget;
use consistory_session::loaded_spec;
use embed::Embed;
use faults::Faults;
use help::Help;
use legend::Legend;
use modal::Modal;
use request::Request;
use share::Share;
use statement::StatementForm;
use workload::WorkloadForm;
use yew::prelude::*;

/// The open dialog, if there is one. Its state is reset every time it opens.
#[component]
pub(crate) fn Dialogs() -> Html {
    let store = &use_store(Watch::VIEW);
    let Some(dialog) = store.read_view(|view| view.dialog) else { return Html::default() };
    let (title, class, content) = match dialog {
        Dialog::Share => ("share.title", None, html! { <Share /> }),
        Dialog::Embed => ("embed.title", Some("dialog-wide"), html! { <Embed /> }),
        Dialog::Caption => ("header.captions", Some("dialog-beside"), html! { <CaptionForm /> }),
        Dialog::Export => ("share.export-run", None, html! { <download::Downloads /> }),
        Dialog::Help => ("help.title", None, html! { <Help /> }),
        Dialog::Legend => ("legend.title", Some("dialog-beside"), html! { <Legend /> }),
        Dialog::Faults => ("faults.title", Some("dialog-beside"), html! { <Faults /> }),
        Dialog::Diagram => ("panel.diagram", Some("dialog-wide"), lazy(LazyId::LargeDiagram)),
        Dialog::Comparison => ("versus.open-title", Some("dialog-wide"), html! { <ComparisonEditor /> }),
        Dialog::Atlas => ("atlas.title", Some("dialog-wide"), lazy(LazyId::Atlas)),
        Dialog::Guide => ("header.guide", Some("dialog-wide"), lazy(LazyId::Guide)),
        Dialog::Catalog => ("header.catalog", None, lazy(LazyId::Catalog)),
        Dialog::Lab => ("header.lab", None, lazy(LazyId::Lab)),
        Dialog::Checker => ("own.page", None, lazy(LazyId::Checker)),
        Dialog::Request => (request_title(store), Some("dialog-beside dialog-narrow"), html! { <ClientTabs /> }),
    };
    html! { <Modal key={title} {title} {dialog} class={classes!(class)}>{ content }</Modal> }
}

fn request_title(store: &Store) -> &'static str {
    if statement::examples(store).is_empty() { "request.title" } else { "request.title-statements" }
}

/// Tabs for sending a single request, for starting a workload, and for the protocol's own statements if it has any.
#[component]
fn ClientTabs() -> Html {
    let store = &use_store(Watch::SETTINGS);
    let has_statements = !statement::examples(store).is_empty();
    // Without clients, only statements are of use.
    let has_clients = store.offers(&[Kind::Client]) && !store.read(|session| session.scene().clients.is_empty());
    let tab = use_state_eq(|| if has_statements && !has_clients { 2 } else { 0 });
    if store.read(|session| {
        session.as_contest().is_none() && loaded_spec(session.protocol()).is_ok_and(|spec| !spec.has_clients())
    }) {
        return without_clients(store, has_statements);
    }
    // The requests of a user's program come from its test.
    if store.read(|session| session.protocol() == consistory_programs::PROTOCOL_ID) {
        return html! { <Request /> };
    }
    let selected = *tab;
    let titles =
        ["request.by-hand", "request.by-themselves"].into_iter().chain(has_statements.then_some("request.statement"));
    let titles = titles.map(|title| store.word(title)).collect();
    let row = TabRow { id: "asking", label: store.word(request_title(store)), titles, selected };
    let on_select = Callback::from(move |index| tab.set(index));
    let content = match selected {
        0 => html! { <Request /> },
        1 => html! { <WorkloadForm /> },
        _ => html! { <StatementForm /> },
    };
    tabs(&row, &on_select, content)
}

/// Renders the actions that a protocol without clients offers instead of requests.
fn without_clients(store: &Store, has_statements: bool) -> Html {
    let widgets = store.read(|session| session.board()).map(|board| board.exhibits).unwrap_or_default();
    html! {
        <>
            <p>{ store.word("request.clientless") }</p>
            for offers in widgets.iter().filter(|widget| matches!(widget, Widget::Offers(_))) {
                <div onclick={store.action(ViewChange::CloseDialog)}>{ widget(store, offers) }</div>
            }
            if has_statements {
                <div class="order"><StatementForm /></div>
            }
        </>
    }
}
