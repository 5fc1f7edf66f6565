//! Buttons that act on a node or a client. The calling component must watch the scene.

use crate::store::{Dialog, Store};
use crate::ui::byzantine::behaviour_buttons;
use crate::ui::elements::{button, dialog_button, row};
use crate::ui::form::{choices, input_value};
use consistory_grading::Kind;
use consistory_kernel::{DiskOutcome, Edit, ProcessId, ProcessStatus};
use consistory_scene::{Text, sort, text};
use consistory_session::EditCommand;
use yew::prelude::*;

/// Returns the key of a status's name.
pub(crate) fn status_word(status: ProcessStatus) -> &'static str {
    match status {
        ProcessStatus::Up => "status.up",
        ProcessStatus::Crashed => "status.crashed",
        ProcessStatus::Paused => "status.paused",
        ProcessStatus::Absent => "kernel.status.absent",
    }
}

/// Renders the button for an edit, if the page offers it.
pub(crate) fn edit_button(store: &Store, title: &'static str, edit: EditCommand) -> Html {
    if store.offers_edit(&edit) { button(store, "button", title, store.action(edit)) } else { Html::default() }
}

/// Renders the actions that a node's status permits, or those of a client.
pub(crate) fn process_actions(store: &Store, id: ProcessId) -> Html {
    let edit = |title, edit| edit_button(store, title, edit);
    let crash = || edit("action.crash", Edit::Crash(id, DiskOutcome::Kept).into());
    let crash_lose_disk = || edit("action.crash-lose-disk", Edit::Crash(id, DiskOutcome::Lost).into());
    let join = || edit("action.join", Edit::Join(id).into());
    let leave = || edit("action.leave", Edit::Leave(id).into());
    let scene = store.read(|session| session.scene());
    let mut buttons = match scene.status(id) {
        Some(ProcessStatus::Absent) => return row(vec![join()]),
        Some(ProcessStatus::Up) => vec![
            crash(),
            crash_lose_disk(),
            edit("action.pause", Edit::Pause(id).into()),
            edit("action.time-out", Edit::Rearm(id, 0).into()),
        ],
        Some(ProcessStatus::Paused) => vec![edit("action.resume", Edit::Resume(id).into()), crash(), crash_lose_disk()],
        Some(ProcessStatus::Crashed) => vec![edit("action.restart", Edit::Restart(id).into())],
        None if scene.clients.iter().any(|client| client.id == id && client.is_absent) => return row(vec![join()]),
        None => {
            let request = || dialog_button(store, "button", "action.request", Dialog::Request);
            return row(store.offers(&[Kind::Client]).then(request).into_iter().chain([leave()]).collect());
        }
    };
    buttons.extend(scene.is_open.then(leave));
    html! { <>{ row(buttons) }{ behaviour_buttons(store, id) }</> }
}

/// The selectable clock skews, in parts per million.
const RATES_PPM: [i32; 7] = [-200_000, -100_000, -20_000, 0, 20_000, 100_000, 200_000];
const PPM_PER_PERCENT: f64 = 10_000.0;

fn rate_text(ppm: i32) -> Text {
    let key = match ppm.signum() {
        0 => return Text::key("faults.clock-exact"),
        1 => "faults.clock-fast",
        _ => "faults.clock-slow",
    };
    text!(key, percent = (f64::from(ppm.unsigned_abs()) / PPM_PER_PERCENT).to_string())
}

/// Renders the selector of a node's clock rate, or nothing for a client, whose clock is never read. `id_prefix` makes
/// the element id unique.
pub(crate) fn clock_rate(store: &Store, id: ProcessId, id_prefix: &'static str) -> Html {
    if !store.offers(&[Kind::Clock]) {
        return Html::default();
    }
    let Some(current) = store.read(|session| session.scene().card(id).map(|card| card.health.skew_ppm)) else {
        return Html::default();
    };
    let mut rates = RATES_PPM.to_vec();
    if !rates.contains(&current) {
        rates.push(current);
        sort::ascending(&mut rates);
    }
    let onchange = store.callback(move |store, event: Event| {
        if let Ok(ppm) = input_value(&event).parse() {
            store.edit(Edit::Skew(id, ppm));
        }
    });
    let field = format!("{id_prefix}-clock-{}", id.0);
    let label = store.text(&text!("faults.clock-of", node = id));
    let list = rates.into_iter().map(|ppm| (ppm.to_string(), store.text(&rate_text(ppm)))).collect();
    html! {
        <span class="clock-rate">
            <label for={field.clone()} title={label.clone()}>{ store.word("faults.clock") }</label>
            { choices(Some(field), Some(label), list, &current.to_string(), onchange) }
        </span>
    }
}
