//! The counterexample search.

use crate::i18n::{self, count};
use crate::store::Store;
use crate::store::listeners::Subscription;
use crate::ui::hooks::{Watch, use_store};
use crate::workers::{self, Job};
use consistory_lab::experiments::{RunId, Work};
use consistory_scene::{Text, text};
use consistory_session::words::Language;
use consistory_session::{RuleState, Session};
use std::cell::{OnceCell, RefCell};
use std::rc::{Rc, Weak};
use wasm_bindgen_futures::spawn_local;
use yew::prelude::*;

/// Holds the one search that may run. Dropping this cancels it.
#[derive(Clone, Default)]
pub(in crate::panels) struct Turn(Rc<RefCell<Option<Rc<Attempt>>>>);

crate::ui::eq_by_address!(Turn, 0);

/// What a search shows.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
struct Status {
    /// The id of the run that it belongs to.
    run: u32,
    is_running: bool,
    text: Option<Text>,
}

#[derive(PartialEq, Properties)]
pub(in crate::panels) struct SearchProps {
    /// The id of the open run. A search and its status end when the user opens another.
    pub(in crate::panels) run: u32,
    pub(in crate::panels) turn: Turn,
    /// The mutant of the only rule to disable. Without one, the rules are as they are set at the cursor.
    #[prop_or_default]
    pub(in crate::panels) mutant: Option<&'static str>,
}

/// A button that starts and cancels a counterexample search, and a line with its progress or result.
#[component]
pub(in crate::panels) fn Search(props: &SearchProps) -> Html {
    let store = &use_store(Watch::SETTINGS);
    let state = use_state_eq(Status::default);
    let Status { is_running, text, .. } =
        if state.run == props.run { Status::clone(&state) } else { Status::default() };
    let turn = props.turn.clone();
    let mutant = props.mutant;
    let report = state.setter();
    let onclick = store.callback(move |store, _: MouseEvent| {
        if let Some(previous) = turn.0.take() {
            previous.show(false, None);
        }
        if !is_running {
            let run = store.run_id();
            let attempt = Rc::new(Attempt { store: store.clone(), run, report: report.clone(), job: OnceCell::new() });
            attempt.show(true, None);
            spawn_local(start(store.clone(), Rc::downgrade(&attempt), store.read(|session| work(session, mutant))));
            turn.0.replace(Some(attempt));
        }
    });
    let (class, title) = match mutant {
        Some(_) => ("rule-search", "rules.find-short"),
        None => ("button", "rules.find"),
    };
    html! {
        <>
            <button type="button" {class} {onclick}>{ store.word(if is_running { "rules.cancel" } else { title }) }</button>
            // A live region with a constantly changing count would monopolise a screen reader.
            <p class="search-status" role="status" aria-live={is_running.then_some("off")}>
                { text.map(|text| store.text(&text)) }
            </p>
        </>
    }
}

/// Returns a search with one mutant, or else with the rules that are disabled at the cursor.
fn work(session: &dyn Session, mutant: Option<&'static str>) -> Work {
    let disabled =
        || session.rules().iter().filter(|rule| rule.now == RuleState::Off).map(|rule| rule.id.into()).collect();
    let mutants = mutant.map_or_else(disabled, |id| vec![id.into()]);
    Work::Counterexample { protocol: session.protocol().into(), mutants }
}

/// A search that the user has asked for.
struct Attempt {
    store: Store,
    run: u32,
    report: UseStateSetter<Status>,
    job: OnceCell<(Rc<Job>, Subscription)>,
}

/// Loads and starts a search, unless it is cancelled first.
async fn start(store: Store, handle: Weak<Attempt>, work: Work) {
    let loaded = Job::load(store.loader(), work).await;
    // The run is explained in both languages, because its link may be shared. If this fails, English is used.
    store.loader().load_language(Language::Chinese).await;
    let Some(attempt) = handle.upgrade() else { return };
    let job = match loaded {
        Ok(job) => job,
        Err(problem) => {
            store.show_problem(problem);
            return attempt.show(false, None);
        }
    };
    let subscription = job.subscribe(move || {
        if let Some(attempt) = handle.upgrade() {
            attempt.update();
        }
    });
    attempt.job.get_or_init(|| (job, subscription)).0.start();
}

impl Attempt {
    fn show(&self, is_running: bool, text: Option<Text>) {
        self.report.set(Status { run: self.store.run_id(), is_running, text });
    }

    fn update(&self) {
        let Some((job, _)) = self.job.get() else { return };
        if self.store.run_id() != self.run {
            return job.stop();
        }
        let runs = count(job.schedule().added() as usize);
        let shrinking = job.schedule().shrinking();
        let limit = count(job.experiment().planned() as usize);
        let found = job.experiment().found();
        let text = match (job.status(), found, shrinking) {
            (workers::Status::Failed(problem), ..) => Some(problem.text),
            (_, Some(run), _) => open_counterexample(&self.store, job, run).map(|title| text!("rules.caught", title)),
            (workers::Status::Finished, ..) => Some(text!("rules.nothing", count = runs)),
            (.., Some(edits)) => Some(text!("rules.shrinking", count = count(edits))),
            _ => Some(text!("rules.searching", count = runs, limit)),
        };
        self.show(job.status() == workers::Status::Running, text);
    }
}

/// Opens a counterexample just before its violation, and returns its title.
fn open_counterexample(store: &Store, job: &Job, run: RunId) -> Option<Text> {
    let opened = job.experiment().open_explained(run.into(), &|language, text| i18n::text(language, &[], text));
    if let Err(problem) = opened.and_then(|opened| store.show_variant(opened.boxed())) {
        store.show_problem(problem);
        return None;
    }
    store.uncover_diagram();
    store.read(|session| session.story().title)
}
