//! The chip that shows a client and its latest operations.

use crate::i18n::{milliseconds, text_width};
use crate::store::{Dialog, Store, ViewChange};
use crate::ui::elements::style_of;
use consistory_grading::Kind;
use consistory_kernel::Time;
use consistory_scene::figure::{Font, Layout, Variant};
use consistory_scene::{Arg, Client, ClientOperation, OperationState, Rect, Text};
use consistory_session::{EditCommand, Selection};
use yew::prelude::*;

/// A chip below this height has one line, for the name and the last operation. In unscaled CSS pixels.
const SMALL_HEIGHT: f64 = 50.0;

/// A chip below this width has less padding. In unscaled CSS pixels.
const NARROW_WIDTH: f64 = 130.0;
/// The width of a character, and the space that padding and the state symbol take on narrow and on regular chips. In
/// unscaled CSS pixels.
const CHARACTER_WIDTH: f64 = 6.2;
const PADDING: (f64, f64) = (24.0, 32.0);
/// The width of the name and the button on a chip of one line, in characters.
const HEAD_CHARACTERS: f64 = 9.0;

/// Renders a client with its latest operations and the servers that handle them.
pub(crate) fn client_chip(store: &Store, client: &Client, rect: Rect, layout: &Layout, selected: bool) -> Html {
    let (variant, now) = (layout.variant, store.read(|session| session.now()));
    let small = rect.height < SMALL_HEIGHT * layout.scale;
    let rows = if variant.is_roomy() { 2 } else { 1 };
    let width = rect.width / layout.scale;
    let narrow = width < NARROW_WIDTH;
    let max_width = (width - if narrow { PADDING.0 } else { PADDING.1 }) / CHARACTER_WIDTH;
    let fits_one_line = |operation: &ClientOperation| {
        let room = max_width - HEAD_CHARACTERS;
        Font::REGULAR.width(&truncate_list(&store.text(&operation.label), room)) <= room * CHARACTER_WIDTH
    };
    let id = client.id;
    let select = store.action(ViewChange::Select((!selected).then_some(Selection::Process(id))));
    let request = {
        let is_absent = client.is_absent;
        store.callback(move |store, _: MouseEvent| {
            store.update_view(ViewChange::Select(Some(Selection::Process(id))));
            if is_absent {
                store.edit(EditCommand::Join(id));
            } else {
                store.update_view(ViewChange::Open(Dialog::Request));
            }
        })
    };
    let skipped = client.operations.len().saturating_sub(rows);
    let request_key = if client.is_absent { "stage.client-joins" } else { "stage.request" };
    let request_label = store.text(&Text::key(request_key).with("client", Arg::Plain(client.name.clone())));
    html! {
        <section key={id.0} class={classes!("client", selected.then_some("client-selected"), client.is_absent.then_some("client-absent"), small.then_some("client-small"), narrow.then_some("client-narrow"))} ~style={style_of(rect)} aria-label={summary(store, client)}>
            <div class="client-head">
                <button type="button" class="client-name" onclick={select} aria-pressed={selected.to_string()}>{ client.name.clone() }</button>
                if small {
                    if let Some(last) = client.operations.last() {
                        <span class={classes!("operation", state_class(last.state))} title={store.text(&last.label)}>
                            if fits_one_line(last) {
                                { line(store, last, now, variant, max_width - HEAD_CHARACTERS) }
                            } else {
                                { mark(last.state) }{ " " }{ Some(state_text(store, last)).filter(|state| Font::REGULAR.width(state) <= (max_width - HEAD_CHARACTERS) * CHARACTER_WIDTH).unwrap_or_default() }
                            }
                        </span>
                    }
                }
                if store.offers(if client.is_absent { &[Kind::Membership] } else { &[Kind::Client, Kind::Protocol] }) {
                    <button type="button" class="client-request" onclick={request} aria-label={request_label.clone()} title={request_label}>{ "+" }</button>
                }
            </div>
            if !small {
            <ul class="client-operations">
                for (index, operation) in client.operations.iter().enumerate().skip(skipped) {
                    <li key={index} class={classes!("operation", state_class(operation.state))}>{ line(store, operation, now, variant, max_width) }</li>
                }
                if client.operations.is_empty() {
                    <li key="none" class="operation operation-none">{ store.word(if client.is_absent { "kernel.status.absent" } else { "stage.no-operation" }) }</li>
                }
            </ul>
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
    let summary = Text::key("stage.client")
        .with("client", Arg::Plain(client.name.clone()))
        .with("operation", Arg::Text(Box::new(last.label.clone())))
        .with("state", Arg::Plain(state_text(store, last)));
    store.text(&summary)
}

/// Describes the state of an operation.
fn state_text(store: &Store, operation: &ClientOperation) -> String {
    let with = |key| {
        let server = operation.server.map(|server| Arg::Plain(store.process_name(server)));
        server.map_or_else(String::new, |server| store.text(&Text::key(key).with("server", server)))
    };
    match operation.state {
        OperationState::Pending => with("stage.asks"),
        OperationState::Unknown => store.word("stage.unknown"),
        OperationState::Failed => store.word("stage.failed"),
        OperationState::Ok => with("stage.answered"),
    }
}

fn line(store: &Store, operation: &ClientOperation, now: Time, variant: Variant, max_width: f64) -> Html {
    let (label, state) = (store.text(&operation.label), state_text(store, operation));
    let title = format!("{label} · {state}");
    let is_roomy = variant.is_roomy();
    let server = operation.server.map(|server| format!("· {}", store.process_name(server)));
    let waited = || {
        let waited = milliseconds(store.language(), now.saturating_sub(operation.invoked_at));
        store.text(&Text::key("stage.waiting").with("asks", Arg::Plain(state.clone())).with("time", Arg::Plain(waited)))
    };
    // Show the longest detail that leaves room for the operation's label.
    let detail = match operation.state {
        OperationState::Pending => [is_roomy.then(waited), Some(state.clone())],
        OperationState::Unknown | OperationState::Failed => [is_roomy.then(|| state.clone()), server],
        OperationState::Ok => [server, None],
    };
    let fits = |text: &String| f64::from(text_width(&label) + text_width(text) + 2) <= max_width;
    let detail = detail.into_iter().flatten().find(fits);
    html! {
        <>
            <span class="operation-mark" aria-hidden="true">{ mark(operation.state) }</span>
            <span class="operation-label" {title}>{ truncate_list(&label, max_width) }</span>
            if let Some(detail) = detail {
                <span class="operation-state">{ detail }</span>
            }
        </>
    }
}

/// Truncates a comma-separated label after the last item that fits into `max_width` characters.
fn truncate_list(label: &str, max_width: f64) -> String {
    let fits = |part: &str| f64::from(text_width(part) + 1) <= max_width;
    if f64::from(text_width(label)) <= max_width {
        return label.to_owned();
    }
    let ends = label.match_indices(", ").map(|(end, _)| &label[..end + 2]);
    let part = ends.take_while(|part| fits(part)).last();
    part.map_or_else(|| label.to_owned(), |part| [part, "…"].concat())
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

/// Returns the CSS class for an operation's state.
pub(crate) fn state_class(state: OperationState) -> &'static str {
    match state {
        OperationState::Pending => "operation-pending",
        OperationState::Ok => "operation-ok",
        OperationState::Failed => "operation-failed",
        OperationState::Unknown => "operation-unknown",
    }
}

#[cfg(test)]
mod tests {
    use super::truncate_list;

    #[test]
    fn a_long_list_is_truncated_after_an_item() {
        assert_eq!(truncate_list("x ← 1, y ← 12", 20.0), "x ← 1, y ← 12");
        assert_eq!(truncate_list("x ← 1, y ← 12", 12.0), "x ← 1, …");
        assert_eq!(truncate_list("x ← 1", 2.0), "x ← 1");
    }
}
