//! The counterexample search. It runs in slices of a few milliseconds, so that the page stays responsive.

use crate::store::{NoticeKind, Panel, Store, ViewChange};
use crate::ui::elements::button;
use crate::ui::hooks::{Watch, use_store};
use consistory_lab::{IncrementalSearch, Progress};
use consistory_scene::{Arg, Text};
use consistory_session::{Command, Direction, Rule, RuleState, SessionError, loaded_spec};
use gloo::timers::callback::Timeout;
use js_sys::Date;
use std::cell::Cell;
use std::rc::{Rc, Weak};
use yew::prelude::*;

/// The length of a time slice, in milliseconds.
const SLICE_MS: f64 = 6.0;
/// The pause between time slices, in milliseconds.
const PAUSE_MS: u32 = 4;
/// The number of runs after which the search gives up.
const MAX_RUNS: u64 = 3_000;

/// The status of the search.
#[derive(Clone, Debug, PartialEq, Eq)]
enum Status {
    /// No search is running.
    Idle,
    /// A search is running.
    Running(Progress),
    /// The search gave up after this many runs.
    NotFound(u64),
}

#[derive(PartialEq, Properties)]
pub(super) struct SearchProps {
    pub(super) protocol: &'static str,
    pub(super) has_rules_off: bool,
}

/// Starts and cancels the counterexample search, and shows its progress. Unmounting cancels the search.
#[component]
pub(super) fn Search(&SearchProps { protocol, has_rules_off }: &SearchProps) -> Html {
    let store = &use_store(Watch::SETTINGS);
    let status = use_state_eq(|| Status::Idle);
    // The number of the current search. Incrementing it cancels the previous one.
    let current = use_ref(|| Cell::new(0_u32));

    let with_count = |key, count: u64| {
        let count = Arg::Number(i64::try_from(count).unwrap_or(i64::MAX));
        store.text(&Text::key(key).with("count", count))
    };

    let sentence = match &*status {
        Status::Idle | Status::Running(Progress::Caught(_)) => String::new(),
        Status::Running(Progress::Searching(runs)) => with_count("rules.searching", *runs),
        Status::Running(Progress::Shrinking(edits)) => with_count("rules.shrinking", *edits as u64),
        Status::NotFound(runs) => with_count("rules.nothing", *runs),
    };
    let is_running = matches!(*status, Status::Running(_));
    let about = if has_rules_off { "rules.hunt-off" } else { "rules.hunt-all" };
    let onclick = store.callback(move |store, _: MouseEvent| {
        let number = current.get() + 1;
        current.set(number);
        // Read the current state, because the last change may not have been rendered yet.
        let is_running = matches!(*status, Status::Running(_));
        let rules = store.read(|session| session.rules());
        match loaded_spec(protocol)
            .ok()
            .filter(|_| !is_running)
            .map(|spec| IncrementalSearch::new(spec, &disabled_rules(&rules)))
        {
            Some(hunter) => {
                status.set(Status::Running(Progress::Searching(0)));
                schedule_slice(store.clone(), status.setter(), (Rc::downgrade(&current), number), hunter);
            }
            None => status.set(Status::Idle),
        }
    });
    html! {
        <>
            <p class="note">{ store.word(about) }</p>
            { button(store, "button", if is_running { "rules.cancel" } else { "rules.find" }, onclick) }
            // A live region with a constantly changing count would monopolise a screen reader.
            <p role={(!is_running).then_some("status")}>{ sentence }</p>
        </>
    }
}

/// Returns the ids of the disabled rules.
fn disabled_rules(rules: &[Rule]) -> Vec<&'static str> {
    rules.iter().filter(|rule| rule.now == RuleState::Off).map(|rule| rule.id).collect()
}

/// Schedules the next time slice, which does nothing if the search has been cancelled by then.
fn schedule_slice(
    store: Store,
    status: UseStateSetter<Status>,
    (current, number): (Weak<Cell<u32>>, u32),
    mut hunter: IncrementalSearch,
) {
    let slice = move || {
        if current.upgrade().is_none_or(|current| current.get() != number) {
            return;
        }
        let end = Date::now() + SLICE_MS;
        let progress = loop {
            let progress = hunter.step();
            if matches!(progress, Progress::Caught(_)) || Date::now() >= end {
                break progress;
            }
        };
        match progress {
            Progress::Caught(text) => {
                status.set(Status::Idle);
                open_counterexample(&store, &text);
            }
            Progress::Searching(runs) if runs >= MAX_RUNS => status.set(Status::NotFound(runs)),
            Progress::Searching(_) | Progress::Shrinking(_) => {
                status.set(Status::Running(progress));
                schedule_slice(store, status, (current, number), hunter);
            }
        }
    };
    Timeout::new(PAUSE_MS, slice).forget();
}

/// Opens a counterexample just before the violating event, and names the property in a notice.
fn open_counterexample(store: &Store, text: &str) {
    if let Err(problem) = store.try_scenario(text) {
        store.show_problem(problem);
        return;
    }
    let found = store.read(|session| {
        let finding = session.findings().into_iter().next()?;
        let check = session.checks().into_iter().find(|check| check.id == finding.property)?;
        Some((finding.step, check.name))
    });
    if let Some((step, property)) = found {
        store.navigate(Command::SeekStep { step });
        store.navigate(Command::Step(Direction::Back));
        let text = Text::key("rules.caught").with("property", Arg::Text(Box::new(property)));
        store.update_view(ViewChange::Notice(NoticeKind::Info, SessionError::new(text)));
    }
    store.update_view(ViewChange::Panel(Panel::Story));
}
