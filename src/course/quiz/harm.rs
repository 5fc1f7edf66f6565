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

#[derive(PartialEq)]
struct StartedSearch {
    mistake: Mistake,
    /// The result, or `None` while the search is running.
    harm: Option<Harm>,
}

/// Returns the search for a mistake. It starts when the learner asks for it.
#[hook]
pub(super) fn use_harm_search(mistake: Option<Mistake>) -> HarmSearch {
    // The state is cleared whenever the mistake changes.
    let latest = use_state_eq(|| None);
    use_effect_with((mistake.clone(), latest.setter()), |(_, latest)| latest.set(None));
    HarmSearch { mistake, latest }
}

impl HarmSearch {
    /// Returns the search for the current mistake, once the learner has started it.
    fn started(&self) -> Option<&StartedSearch> {
        // The effect that clears an outdated search runs only after the component has rendered.
        self.latest.as_ref().filter(|search| Some(&search.mistake) == self.mistake.as_ref())
    }

    /// Returns the run in which the mistake does harm, once it has been found.
    pub(super) fn clip(&self) -> Option<&Clip> {
        self.started()?.harm.as_ref()?.clip.as_ref()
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
        let status = match self.started() {
            None => String::new(),
            Some(StartedSearch { harm: None, .. }) => store.word("course.game.searching"),
            Some(StartedSearch { harm: Some(harm), .. }) => store.text(&harm.summary),
        };
        html! {
            <div class="course-harm">
                if self.started().is_none() {
                    { button(store, "button", "course.game.harm", start) }
                }
                <p role="status">{ status }</p>
            </div>
        }
    }
}
