//! The last lines of an answer to "why?": what happens in a replay without each fault that it blames.

use crate::browser::cancellation::{CancelOnDrop, CancellationToken};
use crate::cluster::Shared;
use crate::store::Store;
use crate::ui::elements::button;
use crate::ui::hooks::{Watch, use_store};
use consistory_scene::Text;
use consistory_session::causes::{Answer, Counterfactual};
use std::rc::Rc;
use wasm_bindgen_futures::spawn_local;
use yew::prelude::*;

/// The variations of a run that have been replayed, each with what became of the subject.
type Finished = Vec<(Rc<Counterfactual>, Text)>;

/// Replays the run in the background, and shows each result with a button that opens that run.
#[component]
pub(crate) fn Replays() -> Html {
    let store = &use_store(Watch::SETTINGS.and_view());
    let answer = store.answer().filter(|_| !store.read_view(|view| view.playing));
    // The results so far, and whether more will follow.
    let progress = use_state(|| (Finished::new(), false));
    use_effect_with(answer.map(Shared), {
        let (store, progress) = (store.clone(), progress.setter());
        move |answer| {
            let task = CancelOnDrop::default();
            match answer {
                Some(Shared(answer)) => spawn_local(replay_all(store, answer.clone(), progress, task.token())),
                None => progress.set((Finished::new(), false)),
            }
            move || drop(task)
        }
    });
    let (finished, is_busy) = &*progress;
    let line = |(variation, text): &(Rc<Counterfactual>, Text)| {
        let variation = variation.clone();
        let show = store.callback(move |store, _| store.show_counterfactual(variation.clone()));
        html! { <p>{ store.text(text) }{ " " }{ button(store, "action-link", "reason.show", show) }</p> }
    };
    html! {
        <div class="answer-replays" aria-busy={is_busy.then_some("true")}>
            { for finished.iter().map(line) }
            if *is_busy {
                <p>{ store.word("reason.replaying") }</p>
            }
        </div>
    }
}

async fn replay_all(
    store: Store,
    answer: Rc<Answer>,
    progress: UseStateSetter<(Finished, bool)>,
    task: CancellationToken,
) {
    let mut finished = Finished::new();
    for variation in store.read_run(|run| answer.counterfactuals(run)).unwrap_or_default() {
        progress.set((finished.clone(), true));
        let Some(result) = store.loader().in_slices(|| variation.replay(), &|| !task.is_cancelled()).await else {
            return;
        };
        match result {
            Ok(replay) => finished.extend(replay.map(|replay| (Rc::new(variation), replay.text))),
            Err(problem) => store.show_problem(problem),
        }
    }
    progress.set((finished, false));
}
