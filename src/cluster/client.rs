//! A client, with the buttons that select it and send a request.

use crate::store::{Dialog, Store, ViewChange};
use crate::ui::elements::{aria_bool, style_of};
use consistory_grading::Kind;
use consistory_kernel::Edit;
use consistory_scene::{Arg, Client, ClientOperation, OperationState, Rect, text};
use consistory_session::Selection;
use yew::prelude::*;

/// Renders a client.
pub(crate) fn client_chip(store: &Store, client: &Client, rect: Rect, face: Html, selected: bool) -> Html {
    let id = client.id;
    let is_absent = client.is_absent;
    let select = store.action(ViewChange::Select((!selected).then_some(Selection::Process(id))));
    let request = store.callback(move |store, _: MouseEvent| {
        store.update_view(ViewChange::Select(Some(Selection::Process(id))));
        if is_absent {
            store.edit(Edit::Join(id));
        } else {
            store.update_view(ViewChange::Open(Dialog::Request));
        }
    });
    let request_key = if is_absent { "stage.client-joins" } else { "stage.request" };
    let request_label = store.text(&text!(request_key, client = client.name.clone()));
    let class = classes!("client", selected.then_some("client-selected"), is_absent.then_some("client-absent"));
    let summary = summary(store, client);
    html! {
        <section key={id.0} {class} ~style={style_of(rect)} aria-label={summary.clone()}>
            { face }
            <button type="button" class="client-name" onclick={select} aria-pressed={aria_bool(selected)} aria-label={client.name.clone()} title={summary}></button>
            if store.offers(if is_absent { &[Kind::Membership] } else { &[Kind::Client, Kind::Protocol] }) {
                <button type="button" class="client-request" onclick={request} aria-label={request_label.clone()} title={request_label}>{ "+" }</button>
            }
        </section>
    }
}

/// Returns the accessible name: the client, its last operation and that operation's state.
fn summary(store: &Store, client: &Client) -> String {
    if client.is_absent {
        return [client.name.as_str(), &store.word("kernel.status.absent")].join(", ");
    }
    let Some(last) = client.operations.last() else { return client.name.clone() };
    let state = state_text(store, last);
    store.text(&text!("stage.client", client = client.name.clone(), operation = last.label.clone(), state))
}

/// Describes the state of an operation.
fn state_text(store: &Store, operation: &ClientOperation) -> String {
    let with = |key| {
        let server = operation.server.map(|server| Arg::Plain(store.process_name(server)));
        server.map_or_else(String::new, |server| store.text(&text!(key, server)))
    };
    match operation.state {
        OperationState::Pending => with("stage.asks"),
        OperationState::Unknown => store.word("stage.unknown"),
        OperationState::Failed => store.word("stage.failed"),
        OperationState::Ok => with("stage.answered"),
    }
}

/// Returns the symbol for an operation's state.
pub(crate) fn mark(state: OperationState) -> &'static str {
    match state {
        OperationState::Pending => "…",
        OperationState::Ok => "✓",
        OperationState::Failed => "✗",
        OperationState::Unknown => "?",
    }
}
