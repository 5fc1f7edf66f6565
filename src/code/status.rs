//! The status line above the cluster. It reports a failure of the run up to the current time, or says why the run does
//! not match the editor's text.

use crate::store::{NoticeKind, Store};
use crate::ui::hooks::{Watch, use_store};
use consistory_programs::Inspection;
use consistory_session::Topics;
use yew::prelude::*;

#[derive(PartialEq, Properties)]
pub(super) struct StatusProps {
    /// The word key of the reason why the run is not that of the editor's text.
    pub(super) note: Option<&'static str>,
}

#[component]
pub(super) fn Status(&StatusProps { note }: &StatusProps) -> Html {
    let store = &use_store(Watch::topics(Topics::FEED));
    // The history is checked again only when an operation has ended, or the run has halted or broken a rule.
    let progress = store.read(|session| {
        let counters = session.counters();
        let ended = counters.operations_ok + counters.operations_failed + counters.operations_unknown;
        (session.here().branch, ended, session.halts())
    });
    let failure = use_memo((store.run_id(), progress, has_violation(store), note), |_| {
        if note.is_some() { None } else { store.read(|session| Inspection::of(session)?.failure()) }
    });
    use_effect_with((store.clone(), failure.clone()), |(store, failure)| {
        // The page's general notice about a halted run says less than this line, and covers the toolbar.
        if failure.is_some() {
            store.dismiss_notice(NoticeKind::Halted);
        }
    });
    let is_raft = store.read(|session| Inspection::of(session).is_some_and(|run| run.is_raft()));
    use_effect_with((store.clone(), is_raft.then(|| store.run_id())), |(store, run)| {
        if let Some(run) = run {
            store.edit_view(|view| view.narrated_run = Some(*run));
        }
    });
    // A broken rule of Raft is not repeated here: the caption reports it, and the editor marks its line.
    let failure = Option::as_ref(&failure).filter(|failure| !is_raft || failure.anomaly.is_none());
    let warning = store.read(|session| Inspection::of(session)?.warning());
    html! {
        <div role="status">
            if let Some(failure) = failure {
                <p class="program-failure">{ store.text(&failure.text) }</p>
            } else if let Some(key) = note {
                <p class="note">{ store.word(key) }</p>
            } else if let Some(warning) = warning {
                <p class="program-failure">{ store.text(&warning) }</p>
            }
        </div>
    }
}

/// Returns whether the program has had an error, or has broken a rule of Raft, before the cursor.
pub(super) fn has_violation(store: &Store) -> bool {
    store.read_run(|run| !run.timeline().world().violations().is_empty()) == Some(true)
}
