//! Compares the current instant with a pinned one.

use super::differences::differences;
use crate::store::{Store, ViewChange};
use crate::ui::elements::{button, empty};
use crate::ui::hooks::{Watch, use_store};
use consistory_scene::{Arg, text};
use consistory_session::Topics;
use consistory_session::views::diff::{Instant, diff};
use yew::prelude::*;

/// Describes the pinned instant, and names its branch if that is not `branch`.
fn describe_pin(store: &Store, pinned: Instant, branch: u32) -> String {
    let key = if pinned.branch == branch { "compare.pinned-at" } else { "compare.pinned-on" };
    let number = Arg::Number(i64::from(pinned.branch) + 1);
    store.text(&text!(key, time = Arg::Time(pinned.moment.time), number))
}

/// The changes since the pinned instant.
#[component]
pub(super) fn Instants() -> Html {
    let store = &use_store(Watch::topics(Topics::FEED).and_view());
    let pinned_at = store.read_view(|view| view.pinned);
    // The past of a run never changes.
    let pinned =
        use_memo((store.run_id(), pinned_at), |(_, at)| at.and_then(|at| store.read(|session| session.states(at))));
    let on_pin =
        store.callback(|store, _| store.update_view(ViewChange::Pin(Some(store.read(|session| session.here())))));
    let pin = button(store, "button button-small", "compare.pin", on_pin);
    let Some(at) = pinned_at else {
        return html! {
            <>
                { empty(store, "compare.unpinned") }
                <div class="actions">{ pin }</div>
            </>
        };
    };

    let here = store.read(|session| session.here());
    let now = store.read(|session| session.states(here));
    let content = match (&*pinned, &now) {
        (Some(before), Some(now)) => {
            let headings = ["compare.pinned", "compare.now"].map(|heading| store.word(heading));
            differences(store, &diff(before, now), headings)
        }
        (_, _) => empty(store, "compare.gone"),
    };
    let unpin = button(store, "button button-small", "compare.unpin", store.action(ViewChange::Pin(None)));
    html! {
        <>
            <p class="note">{ describe_pin(store, at, here.branch) }</p>
            <div class="actions">{ pin }{ unpin }</div>
            { content }
        </>
    }
}
