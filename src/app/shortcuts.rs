//! Global keyboard shortcuts, which are disabled while the user is typing.

use crate::browser::{focus, fullscreen};
use crate::store::{Dialog, SPEEDS, Store, View, ViewChange};
use consistory_kernel::{DiskOutcome, Edit};
use consistory_scene::Emphasis;
use consistory_session::{Command, Direction, EditCommand, Selection};
use gloo::events::{EventListener, EventListenerOptions};
use gloo::utils::document;
use wasm_bindgen::JsCast;
use web_sys::{Element, HtmlInputElement, KeyboardEvent};
use yew::TargetCast;

const FILLED_TEXT_FIELD: &str =
    ":is(textarea, input):not([type=range], [type=checkbox], [type=radio], :placeholder-shown)";

/// Handles shortcuts until the returned listener is dropped.
pub(crate) fn listen(store: &Store) -> EventListener {
    let store = store.clone();
    let options = EventListenerOptions::enable_prevent_default();
    EventListener::new_with_options(&document(), "keydown", options, move |event| {
        let Some(event) = event.dyn_ref::<KeyboardEvent>() else { return };
        if event.default_prevented() {
            return;
        }
        if let Some(typed) = search_text(&store, event) {
            store.update_view(ViewChange::Search(typed));
            event.prevent_default();
        } else if undo(&store, event).is_some() || (is_shortcut_candidate(&store, event) && handle_key(&store, event)) {
            event.prevent_default();
        }
    })
}

/// Undoes on Ctrl+Z, and redoes on Ctrl+Shift+Z or Ctrl+Y. Returns `None` if the key press was not handled, for example
/// because it belongs to a field with text in it.
fn undo(store: &Store, event: &KeyboardEvent) -> Option<()> {
    let direction = match event.key().as_str() {
        _ if !(event.ctrl_key() || event.meta_key()) || event.alt_key() => return None,
        "z" | "Z" if !event.shift_key() => Direction::Back,
        "z" | "Z" | "y" => Direction::Forward,
        _ => return None,
    };
    let field = event.target_dyn_into::<Element>().and_then(|target| target.closest(FILLED_TEXT_FIELD).ok()?);
    if field.is_some() || !store.offers_undo() || store.read_view(View::has_modal_dialog) {
        return None;
    }
    store.library().map(|library| (library.undo)(store, direction))
}

/// Returns the text to search for, if a key press starts a search or continues one whose field is still being downloaded.
fn search_text(store: &Store, event: &KeyboardEvent) -> Option<String> {
    let key = event.key();
    let is_command = event.ctrl_key() || event.meta_key();
    let (dialog, typed) = store.read_view(|view| (view.dialog, view.typed_query.clone()));
    let starts_search = match key.as_str() {
        "k" | "K" if is_command => {
            dialog.is_none_or(|dialog| dialog == Dialog::Catalog || !dialog.is_modal()) && !event.shift_key()
        }
        "/" if dialog == Some(Dialog::Catalog) => {
            typed.is_none() && event.target_dyn_into::<HtmlInputElement>().is_none()
        }
        "/" => store.settings().single_keys && is_shortcut_candidate(store, event),
        _ => false,
    };
    if starts_search {
        return (!store.settings().embedded).then(String::new);
    }
    let is_named_key = key.chars().nth(1).is_some();
    if is_command || is_named_key {
        return None;
    }
    typed.map(|typed| typed + &key)
}

/// Returns whether a key press may be a shortcut, that is, not meant for the browser, a text field, a dialog or a
/// control.
pub(crate) fn is_shortcut_candidate(store: &Store, event: &KeyboardEvent) -> bool {
    if event.ctrl_key() || event.meta_key() || event.alt_key() || event.is_composing() {
        return false;
    }
    if store.read_view(View::has_modal_dialog) {
        return false;
    }
    // Some pages of the course show no run.
    if store.course().is_some() && document().get_element_by_id("stage").is_none() {
        return false;
    }
    let Some(target) = event.target_dyn_into::<Element>() else { return true };
    let within = |selector: &str| target.closest(selector).ok().flatten().is_some();
    if within("input, textarea, select, [contenteditable], dialog, [popover]") {
        return false;
    }
    match event.key().as_str() {
        " " | "Enter" => !within("button, a, summary, [role=button], [role=tab], [role=slider]"),
        "ArrowLeft" | "ArrowRight" => {
            !within("[role=slider], [role=tablist], [role=toolbar], [role=menu]")
                && !within("[role=group]:not(.side-panel, .step, .transport)")
        }
        _ => true,
    }
}

/// Runs the shortcut for a key. Returns false if there is none.
fn handle_key(store: &Store, event: &KeyboardEvent) -> bool {
    let step_or_jump = if event.shift_key() { Command::Jump } else { Command::Step };
    match event.key().as_str() {
        " " => store.update_view(ViewChange::Play(!store.read_view(|view| view.playing))),
        "ArrowLeft" => store.navigate(step_or_jump(Direction::Back)),
        "ArrowRight" => store.navigate(step_or_jump(Direction::Forward)),
        // Most browsers leave full screen on Escape by themselves.
        "Escape" if fullscreen::exit().is_some() => {}
        "Escape" => store.update_view(ViewChange::Select(None)),
        "ArrowUp" | "ArrowDown" | "Home" | "End" => return move_in_list(event).is_some(),
        letter => return store.settings().single_keys && letter_command(store, letter),
    }
    true
}

/// Moves the focus to another row of the same list, since a long list has a single tab stop.
fn move_in_list(event: &KeyboardEvent) -> Option<()> {
    let row = event.target()?.dyn_into::<Element>().ok()?.closest("ol > li").ok()??;
    let other = match event.key().as_str() {
        "ArrowUp" => row.previous_element_sibling(),
        "ArrowDown" => row.next_element_sibling(),
        "Home" => row.parent_element()?.first_element_child(),
        _ => row.parent_element()?.last_element_child(),
    };
    focus::set(other.and_then(|other| other.query_selector("button").ok().flatten()));
    Some(())
}

fn letter_command(store: &Store, letter: &str) -> bool {
    let speed = store.read_view(|view| view.speed);
    match letter {
        "[" => store.update_view(ViewChange::Speed(speed.saturating_sub(1))),
        "]" => store.update_view(ViewChange::Speed((speed + 1).min(SPEEDS.len() - 1))),
        "f" | "F" => return fullscreen::toggle().is_some(),
        "?" => store.update_view(ViewChange::Open(Dialog::Help)),
        // The other keys act on the whole cluster.
        _ if store.hides_cluster() => return false,
        "c" | "C" => store.update_view(ViewChange::Open(Dialog::Request)),
        "r" | "R" => restart_leader(store),
        "t" | "T" => store.edit(EditCommand::Statement("spread".to_owned())),
        "a" | "A" => store.edit(EditCommand::Statement("align".to_owned())),
        _ => return false,
    }
    true
}

/// Crashes and restarts the leader, which is the quickest way to trigger an election.
fn restart_leader(store: &Store) {
    let scene = store.read(|session| session.scene());
    let leader = scene.cards.iter().find(|card| card.emphasis == Emphasis::Strong);
    if let Some(leader) = leader {
        store.edit_together([Edit::Crash(leader.id, DiskOutcome::Kept), Edit::Restart(leader.id)]);
        store.update_view(ViewChange::Select(Some(Selection::Process(leader.id))));
    }
}
