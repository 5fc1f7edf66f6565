//! Shows what a wrong answer in a game can lead to.

use crate::store::Store;
use crate::ui::elements::button;
use consistory_course::Clip;
use consistory_course::exercise::{Harm, Mistake};
use gloo_timers::callback::Timeout;
use yew::prelude::*;

/// The delay before the search, in milliseconds. The search blocks the browser, so the status "searching" must be
/// painted first.
const PAINT_MS: u32 = 30;

/// The search for a run in which the learner's current mistake does harm, such as violating a safety property.
pub(super) struct HarmSearch {
    mistake: Option<Mistake>,
    latest: UseStateHandle<Option<StartedSearch>>,
}

/// A search that the learner has started.
#[derive(PartialEq)]
struct StartedSearch {
    mistake: Mistake,
    /// The result, or `None` while the search is running.
    harm: Option<Harm>,
}

/// How far a search has come.
enum Progress<'a> {
    NotStarted,
    Searching,
    Done(&'a Harm),
}

/// Returns the search for a mistake. It starts when the learner asks for it.
#[hook]
pub(super) fn use_harm_search(mistake: Option<Mistake>) -> HarmSearch {
    // The state is cleared whenever the mistake changes.
    let latest = use_state_eq(|| None);
    use_effect_with(mistake.clone(), {
        let latest = latest.setter();
        move |_| latest.set(None)
    });
    HarmSearch { mistake, latest }
}

impl HarmSearch {
    fn progress(&self) -> Progress<'_> {
        let Some(search) = self.latest.as_ref() else { return Progress::NotStarted };
        // The effect that clears an outdated search runs only after the component has rendered.
        let is_for_current_mistake = Some(&search.mistake) == self.mistake.as_ref();
        if !is_for_current_mistake {
            return Progress::NotStarted;
        }
        search.harm.as_ref().map_or(Progress::Searching, Progress::Done)
    }

    /// Returns the run in which the mistake does harm, once it has been found.
    pub(super) fn clip(&self) -> Option<&Clip> {
        let Progress::Done(harm) = self.progress() else { return None };
        harm.clip.as_ref()
    }

    /// Renders the button that starts the search, or its result.
    pub(super) fn render(&self, store: &Store) -> Html {
        let Some(mistake) = self.mistake.clone() else { return Html::default() };
        let latest = self.latest.setter();
        let start = store.callback(move |store, _| {
            latest.set(Some(StartedSearch { mistake: mistake.clone(), harm: None }));
            let store = store.clone();
            let mistake = mistake.clone();
            let latest = latest.clone();
            let search = move || match mistake.harm() {
                Ok(harm) => latest.set(Some(StartedSearch { mistake, harm: Some(harm) })),
                Err(problem) => {
                    latest.set(None);
                    store.show_problem(problem);
                }
            };
            Timeout::new(PAINT_MS, search).forget();
        });
        let status = match self.progress() {
            Progress::NotStarted => String::new(),
            Progress::Searching => store.word("course.game.searching"),
            Progress::Done(harm) => store.text(&harm.summary),
        };
        html! {
            <div class="course-harm">
                if matches!(self.progress(), Progress::NotStarted) {
                    { button(store, "button", "course.game.harm", start) }
                }
                <p role="status">{ status }</p>
            </div>
        }
    }
}
