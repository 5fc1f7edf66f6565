//! Offers to send a request from a new client, if the selected client is busy or the network is partitioned.

use crate::store::Store;
use consistory_kernel::{ProcessId, ProcessStatus};
use consistory_scene::{Emphasis, Scene, Text, text};
use consistory_session::words::args::list;
use consistory_session::{EditCommand, SessionError};
use yew::prelude::*;

/// The maximum number of nodes that are listed to identify a side of the partition.
const NAMED_MAX: usize = 5;

/// The nodes on one side of the partition. An empty side stands for the whole cluster, when there is no partition.
pub(super) type Side = Vec<ProcessId>;

/// Lists the names of a side's first nodes. Returns `None` for an empty side.
pub(super) fn side_names(store: &Store, side: &[ProcessId]) -> Option<Text> {
    let names = side.iter().take(NAMED_MAX).map(|id| Text::plain(store.process_name(*id)));
    let ellipsis = (side.len() > NAMED_MAX).then(|| Text::plain("…"));
    list(names.chain(ellipsis))
}

/// Returns whether a client is waiting for a response, so that a further request is queued.
pub(super) fn is_busy(store: &Store, client: ProcessId) -> bool {
    let has_pending_request =
        store.read_run(|run| run.timeline().world().client(client).is_some_and(|state| state.pending.is_some()));
    has_pending_request == Some(true)
}

/// Renders a "send from a new client" button for each side of the partition. Without a partition, there is one button
/// if `client` is busy, and otherwise none.
pub(super) fn offer(store: &Store, scene: &Scene, client: ProcessId, send: &Callback<Side>) -> Html {
    let mut sides = scene.sides();
    // Only nodes have cards, so this removes the clients.
    for side in &mut sides {
        side.retain(|id| scene.card(*id).is_some());
    }
    sides.retain(|side| !side.is_empty());
    if sides.is_empty() && is_busy(store, client) {
        sides.push(Side::new());
    }
    if sides.is_empty() || !store.is_full_page() {
        return Html::default();
    }
    let button = |side: Side| {
        let label = match side_names(store, &side) {
            Some(nodes) => text!("request.new-client-beside", nodes),
            None => Text::key("request.new-client"),
        };
        html! { <button type="button" class="button" onclick={send.reform(move |_| side.clone())}>{ store.text(&label) }</button> }
    };
    html! { <div class="new-clients">{ for sides.into_iter().map(button) }</div> }
}

/// Replays the run with one more client on `side`, and sends an operation from that client.
///
/// The operation goes to `target` if that node is on `side`. Otherwise it goes to a running node on `side`,
/// preferably the leader.
pub(super) fn send(
    store: &Store,
    side: &Side,
    operation: String,
    target: Option<ProcessId>,
) -> Result<(), SessionError> {
    let scene = store.read(|session| session.scene());
    let is_on_side = |id: &ProcessId| side.is_empty() || side.contains(id);
    // The new client is placed beside this node, which puts the client on `side`.
    let neighbour = side.first().copied();
    let replayed = store.read_run(|run| run.with_new_client(neighbour)).flatten();
    let (new_run, client) = replayed.ok_or_else(|| SessionError::new(Text::key("request.no-new-client")))?;
    let usual_target = new_run.timeline().world().client(client).map(|state| state.target);
    let running = scene.cards.iter().filter(|card| is_on_side(&card.id) && card.status == ProcessStatus::Up);
    // Prefer the leader, and then the node that the client would contact anyway.
    let preferred_node = running.max_by_key(|card| {
        let is_leader = card.emphasis == Emphasis::Strong;
        let is_usual_target = Some(card.id) == usual_target;
        (is_leader, is_usual_target)
    });
    let target = target.filter(is_on_side).or(preferred_node.map(|card| card.id));
    store.act_in(new_run, EditCommand::Invoke { client, operation, target })
}
