//! The row above a node's view: the choice of the node, the button that reveals the cluster, and the button that leaves
//! the view.

use crate::store::viewer::Viewer;
use crate::store::{Dialog, RunRequest, Store};
use crate::ui::elements::{button, dialog_button, symbol_button, text_button, toggle_button};
use crate::ui::form::{choices, input_value};
use crate::ui::icons::{Icon, icon};
use consistory_course::OwnGame;
use consistory_course::exercise::Topic;
use consistory_kernel::BranchId;
use consistory_scene::text;
use consistory_session::comparison::ComparisonRun;
use consistory_session::{Command, LiveRun, Opened, SessionError, ViewState, codec, open_saved};
use yew::prelude::*;

/// Renders the toolbar. The calling component must re-render when the store's view changes.
pub(super) fn toolbar(store: &Store, viewer: Viewer) -> Html {
    // The toolbar is empty while a question is open, because a look at the other nodes would give the answer away.
    let is_question_open = store.read_view(|view| view.question.is_some());
    let is_comparison = store.read(|session| session.as_contest().is_some());
    let toggled_viewer = Viewer { is_revealed: !viewer.is_revealed, ..viewer };
    let shows_action_buttons = viewer.is_revealed && store.is_full_page();
    let toggle = store.callback(move |store, _| store.set_viewer(Some(toggled_viewer)));
    let leave = |store: &Store, _| store.view_as(None);
    html! {
        <div class="node-toolbar">
            if !is_question_open {
                <label>{ store.word("node-view.view-as") }{ node_choices(store, viewer) }</label>
                if !is_comparison {
                    { toggle_button("button", store.word("node-view.reveal"), viewer.is_revealed, toggle) }
                }
                if !is_comparison && store.is_full_page() {
                    { play_button(store, viewer) }
                }
                if shows_action_buttons {
                    <div class="node-actions">
                        { dialog_button(store, "button", "header.request", Dialog::Request) }
                        { dialog_button(store, "button", "header.faults", Dialog::Faults) }
                        if store.read_run(parent_branch).flatten().is_some() {
                            { button(store, "button", "node-view.beside", store.callback(|store, _| compare_with_parent(store))) }
                        }
                    </div>
                }
                { symbol_button(store, "button button-icon button-quiet node-leave", "node-view.leave", None, icon(Icon::Close), store.callback(leave)) }
            }
        </div>
    }
}

/// Renders the button that starts a game on this run. In the game, the user makes the viewed node's decisions. Renders
/// nothing if the protocol has no such game.
fn play_button(store: &Store, viewer: Viewer) -> Html {
    let protocol = store.read(|session| session.protocol());
    let node = store.process_name(viewer.node);
    let title = store.text(&text!("node-view.play-as", node = viewer.node));
    let play = store.callback(move |store, _| {
        let link = store.read(|session| session.checked_link(ViewState::default(), codec()));
        let is_new_history_entry = true;
        match link.map(|link| OwnGame::new(protocol, &node, &link)) {
            Ok(Some(game)) => store.open_course(&game.address(), is_new_history_entry),
            Ok(None) => {}
            Err(problem) => store.show_problem(problem),
        }
    });
    html! {
        if Topic::game_of(protocol).is_some() {
            { text_button("button", "play", title, play) }
        }
    }
}

fn node_choices(store: &Store, viewer: Viewer) -> Html {
    let scene = store.read(|session| session.scene());
    let mut cards: Vec<_> = scene.cards.iter().collect();
    cards.sort_by_key(|card| card.id);
    // A node's name is both the value and the label of its option.
    let names = cards.iter().map(|card| (card.name.clone(), card.name.clone())).collect();
    let onchange = store.callback(move |store, event: Event| {
        let node = store.read(|session| session.scene()).viewer_named(&input_value(&event));
        store.set_viewer(node.map(|node| Viewer { node, ..viewer }));
    });
    choices(None, Some(store.word("node-view.view-as")), names, &store.process_name(viewer.node), onchange)
}

/// Returns the parent of the current branch. A branch is created by an action of the user, so the parent shows how the
/// run goes without that action.
fn parent_branch(run: &LiveRun) -> Option<BranchId> {
    run.timeline().branches().find(|branch| branch.id == run.timeline().current())?.parent
}

/// Opens a comparison of the current branch with its parent. Both are shown as the viewed node sees them.
fn compare_with_parent(store: &Store) {
    let Some(text) = store.snapshot() else { return };
    let show = |store: &Store, opened, _: &str| {
        let node = store.viewer().map(|viewer| viewer.node);
        store.show_run(opened);
        store.view_as(node);
    };
    let request = RunRequest { text, start: |saved, _| Box::pin(comparison_of_branches(saved.to_owned())), show };
    store.open_run(request, Box::new(|store, opened| opened.unwrap_or_else(|problem| store.show_problem(problem))));
}

/// Opens the comparison of the current branch of a saved run with its parent.
async fn comparison_of_branches(saved: String) -> Result<Opened, SessionError> {
    let mut session = open_saved(&saved).await?.session;
    let current = session.checked_link(ViewState::default(), codec())?;
    let BranchId(branch) = session.as_run().and_then(parent_branch).expect("the saved run has the same branches");
    session.apply(Command::SwitchBranch { branch })?;
    let parent = session.checked_link(ViewState::default(), codec())?;
    Ok(Opened::new(ComparisonRun::from_links(&[&parent, &current]).await?).boxed())
}
