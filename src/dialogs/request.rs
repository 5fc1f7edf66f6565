//! The form for a client request: the client, the operation and the node to contact first.

use super::command_form::{command_input, example_button};
use super::new_client::{self, Side};
use crate::store::{Store, View, ViewChange};
use crate::ui::elements::empty;
use crate::ui::form::{Choice, input_value, label, labelled_choices, primary_button};
use crate::ui::hooks::{Watch, state_updater, use_store};
use consistory_kernel::{ProcessId, ProcessStatus};
use consistory_scene::{Scene, text};
use consistory_session::sandbox::first_update;
use consistory_session::scenario::spelling::{standard_operation, with_suggestion};
use consistory_session::{Command, EditCommand, LiveRun, SessionError, check_operation};
use yew::prelude::*;

/// The values of the form.
#[derive(Clone, PartialEq)]
struct Draft {
    client: ProcessId,
    operation: String,
    target: Option<ProcessId>,
}

impl Draft {
    fn new(store: &Store, scene: &Scene) -> Option<Self> {
        let chosen = store.read_view(View::selected_process);
        let client = scene.clients.iter().find(|client| Some(client.id) == chosen).or(scene.clients.first())?;
        let target = chosen.filter(|id| scene.card(*id).is_some_and(|card| card.status != ProcessStatus::Crashed));
        let operation = first_update(store.read(|session| session.forms()))?;
        // Only the full page suggests a fresh value, because the tasks of a lesson name the values to use.
        let distinct = if store.is_full_page() { store.read_run(LiveRun::next_operation).flatten() } else { None };
        Some(Self { client: client.id, operation: distinct.unwrap_or_else(|| operation.to_owned()), target })
    }

    /// Sends the request from the chosen client, or from a new one on a side of the partition.
    fn send(&self, store: &Store, new_client_side: Option<Side>) -> Result<(), SessionError> {
        let &Self { client, target, .. } = self;
        let operation = standard_operation(&self.operation);
        match new_client_side {
            Some(side) => new_client::send(store, &side, operation, target),
            None => store.try_apply(Command::Edit(EditCommand::Invoke { client, operation, target })),
        }
    }
}

fn choice(id: ProcessId, name: &str) -> Choice {
    (id.0.to_string(), name.to_owned())
}

/// A form for one client request. It proposes the selected client, or the selected node as the target.
///
/// It is not a `<form>` element, because sandboxed frames forbid those.
#[component]
pub(crate) fn Request() -> Html {
    let store = &use_store(Watch::SETTINGS);
    // `None` if the run has no clients.
    let state = use_state_eq(|| Draft::new(store, &store.read(|session| session.scene())));
    let error = use_state_eq(|| None::<SessionError>);
    let Some(Draft { client, operation, target }) = (*state).clone() else { return empty(store, "request.no-clients") };
    let (scene, protocol) = store.read(|session| (session.scene(), session.protocol()));
    let malformed = check_operation(protocol, &standard_operation(&operation)).err();
    let can_send = malformed.is_none();
    let message = (*error).clone().or(malformed).map(|problem| store.text(&with_suggestion(problem, protocol).text));
    let clients = scene.clients.iter().map(|client| choice(client.id, &client.name)).collect();
    let any = (String::new(), store.word("request.any"));
    let nodes = scene.cards.iter().map(|card| choice(card.id, &card.name));
    let nodes = std::iter::once(any).chain(nodes).collect();
    let selector = |names, list, chosen: Option<ProcessId>, change: fn(&mut Draft, Option<ProcessId>)| {
        let onchange = state_updater(&state, move |draft, event| {
            if let Some(draft) = draft {
                change(draft, input_value(&event).parse().ok().map(ProcessId));
            }
        });
        labelled_choices(store, names, list, &chosen.map(|id| id.0.to_string()).unwrap_or_default(), onchange)
    };
    let (written, cleared) = (state.clone(), error.setter());
    let write = Callback::from(move |operation| {
        cleared.set(None);
        written.set((*written).clone().map(|current| Draft { operation, ..current }));
    });
    let sent = state.clone();
    let send = store.callback(move |store, side| match (*sent).clone().map(|draft| draft.send(store, side)) {
        Some(Err(problem)) => error.set(Some(problem)),
        Some(Ok(())) => store.update_view(ViewChange::CloseDialog),
        None => {}
    });
    let set_client = |draft: &mut Draft, id: Option<ProcessId>| draft.client = id.unwrap_or(draft.client);
    let submit = send.reform(|()| None);
    let onclick = send.reform(|_| None);
    html! {
        <div class="form">
            { selector(["request-client", "request.client"], clients, Some(client), set_client) }
            { label(store, "", "request-operation", "request.operation") }
            <div>
                { command_input(["request-operation", "request-problem"], operation, message, &write, submit) }
                <div class="actions" role="group" aria-label={store.word("request.examples")}>
                    for example in store.read(|session| session.forms()) { { example_button(example, &write) } }
                </div>
            </div>
            if scene.cards.len() > 1 {
                { selector(["request-target", "request.target"], nodes, target, |draft, id| draft.target = id) }
            }
            if new_client::is_busy(store, client) {
                <p class="note request-queued" role="status">{ store.text(&text!("request.queued", client)) }</p>
            }
            <div class="form-foot">{ primary_button(store, "request.send", can_send, None, onclick) }</div>
            { new_client::offer(store, &scene, client, &send.reform(Some)) }
        </div>
    }
}
