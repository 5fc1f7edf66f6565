//! A client outside the ring, with its last operations.

use super::geometry::{Plan, style_of};
use super::variant::Variant;
use crate::part::{Page, class, when};
use crate::store::{Dialog, ViewChange};
use crate::words::{letters, milliseconds, process_name};
use consistory_kernel::Time;
use consistory_scene::{Arg, Client, ClientOperation, OperationState, Rect, Text};
use consistory_session::{EditCommand, Selection};
use yew::prelude::*;

/// A chip lower than that shows the name and how its last operation stands, in CSS pixels of usual letters.
const SMALL: f64 = 50.0;

/// A chip narrower than that has less of a margin, in the same unit.
const NARROW: f64 = 130.0;
/// In the same unit: the width of a letter, and what is around an operation, with its mark, on narrow chips and on others.
const LETTER: f64 = 6.2;
const AROUND: (f64, f64) = (24.0, 32.0);

/// A client, what it waits for and whom it asks, and who has answered.
pub(crate) fn client_chip(page: &Page, client: &Client, rect: Rect, plan: &Plan, selected: bool) -> Html {
    let (variant, now) = (plan.variant, page.read(|session| session.now()));
    let small = rect.height < SMALL * plan.scale;
    let rows = match variant {
        Variant::Full | Variant::Medium => 2,
        Variant::Compact | Variant::Mini | Variant::Tiny => 1,
    };
    let width = rect.width / plan.scale;
    let narrow = width < NARROW;
    let room = (width - if narrow { AROUND.0 } else { AROUND.1 }) / LETTER;
    let id = client.id;
    let select = page.does(ViewChange::Select((!selected).then_some(Selection::Process(id))));
    let request = {
        let (store, is_absent) = (page.store().clone(), client.is_absent);
        Callback::from(move |_: MouseEvent| {
            store.change(ViewChange::Select(Some(Selection::Process(id))));
            if is_absent {
                store.edit(EditCommand::Join(id));
            } else {
                store.change(ViewChange::Open(Dialog::Request));
            }
        })
    };
    let skipped = client.operations.len().saturating_sub(rows);
    let does = if client.is_absent { "stage.client-joins" } else { "stage.request" };
    let sends = page.text(&Text::key(does).with("client", Arg::Plain(client.name.clone())));
    html! {
        <section key={id.0} class={class(&["client", when(selected, "client-selected"), when(client.is_absent, "client-absent"), when(small, "client-small"), when(narrow, "client-narrow")])} ~style={style_of(rect)} aria-label={summary(page, client)}>
            <div class="client-head">
                <button type="button" class="client-name" onclick={select} aria-pressed={selected.to_string()}>{ client.name.clone() }</button>
                if small {
                    if let Some(last) = client.operations.last() {
                        <span class={class(&["operation", state_class(last.state)])} title={page.text(&last.label)}>{ mark(last.state) }{ " " }{ last.server.map(|server| process_name(page, server)) }</span>
                    }
                }
                <button type="button" class="client-request" onclick={request} aria-label={sends.clone()} title={sends}>{ "+" }</button>
            </div>
            if !small {
            <ul class="client-operations">
                for (index, operation) in client.operations.iter().enumerate().skip(skipped) {
                    <li key={index} class={class(&["operation", state_class(operation.state)])}>{ line(page, operation, now, variant, room) }</li>
                }
                if client.operations.is_empty() {
                    <li key="none" class="operation operation-none">{ page.word(if client.is_absent { "kernel.status.absent" } else { "stage.no-operation" }) }</li>
                }
            </ul>
            }
        </section>
    }
}

/// The client with its last operation, and whom it asks or who has answered.
fn summary(page: &Page, client: &Client) -> String {
    if client.is_absent {
        return [client.name.as_str(), &page.word("kernel.status.absent")].join(", ");
    }
    let Some(last) = client.operations.last() else { return client.name.clone() };
    let summary = Text::key("stage.client")
        .with("client", Arg::Plain(client.name.clone()))
        .with("operation", Arg::Text(Box::new(last.label.clone())))
        .with("state", Arg::Plain(standing(page, last)));
    page.text(&summary)
}

/// How an operation stands, in words.
fn standing(page: &Page, operation: &ClientOperation) -> String {
    let with = |key| {
        let server = operation.server.map(|server| Arg::Plain(process_name(page, server)));
        server.map_or_else(String::new, |server| page.text(&Text::key(key).with("server", server)))
    };
    match operation.state {
        OperationState::Pending => with("stage.asks"),
        OperationState::Unknown => page.word("stage.unknown"),
        OperationState::Failed => page.word("stage.failed"),
        OperationState::Ok => with("stage.answered"),
    }
}

fn line(page: &Page, operation: &ClientOperation, now: Time, variant: Variant, room: f64) -> Html {
    let (label, said) = (page.text(&operation.label), standing(page, operation));
    let title = format!("{label} · {said}");
    let is_roomy = matches!(variant, Variant::Full | Variant::Medium);
    let server = operation.server.map(|server| format!("· {}", process_name(page, server)));
    let waited = || {
        let waited = milliseconds(page.language(), now.saturating_sub(operation.invoked_at));
        page.text(&Text::key("stage.waiting").with("asks", Arg::Plain(said.clone())).with("time", Arg::Plain(waited)))
    };
    // What stands beside it: as much as leaves room for the operation itself.
    let beside = match operation.state {
        OperationState::Pending => [is_roomy.then(waited), Some(said.clone())],
        OperationState::Unknown | OperationState::Failed => [is_roomy.then(|| said.clone()), server],
        OperationState::Ok => [server, None],
    };
    let fits = |words: &String| f64::from(letters(&label) + letters(words) + 2) <= room;
    let beside = beside.into_iter().flatten().find(fits);
    html! {
        <>
            <span class="operation-mark" aria-hidden="true">{ mark(operation.state) }</span>
            <span class="operation-label" {title}>{ whole_parts(&label, room) }</span>
            if let Some(beside) = beside {
                <span class="operation-state">{ beside }</span>
            }
        </>
    }
}

/// A list that has no room for all of its letters ends with its last part that has.
fn whole_parts(label: &str, room: f64) -> String {
    let fits = |part: &str| f64::from(letters(part) + 1) <= room;
    if f64::from(letters(label)) <= room {
        return label.to_owned();
    }
    let ends = label.match_indices(", ").map(|(end, _)| &label[..end + 2]);
    let part = ends.take_while(|part| fits(part)).last();
    part.map_or_else(|| label.to_owned(), |part| [part, "…"].concat())
}

/// The sign of how an operation stands.
pub(crate) fn mark(state: OperationState) -> &'static str {
    match state {
        OperationState::Pending => "…",
        OperationState::Ok => "✓",
        OperationState::Failed => "✗",
        OperationState::Unknown => "?",
    }
}

/// The class that gives that sign its colour.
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
    use super::whole_parts;

    #[test]
    fn a_long_list_ends_with_a_whole_part() {
        assert_eq!(whole_parts("x ← 1, y ← 12", 20.0), "x ← 1, y ← 12");
        assert_eq!(whole_parts("x ← 1, y ← 12", 12.0), "x ← 1, …");
        assert_eq!(whole_parts("x ← 1", 2.0), "x ← 1");
    }
}
