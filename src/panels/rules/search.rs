//! The counterexample search. It runs in slices of a few milliseconds, so that the page stays responsive.

use crate::store::{NoticeKind, Panel, Store, ViewChange};
use crate::ui::elements::button;
use crate::ui::hooks::{Watch, use_store};
use consistory_lab::{Hunter, Progress};
use consistory_scene::{Arg, Text};
use consistory_session::{Command, Direction, Problem, Rule, RuleState, learned};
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
const RUNS: u64 = 3_000;

/// The status of the search.
#[derive(Clone, Debug, PartialEq, Eq)]
enum Status {
    /// No search is running.
    Idle,
    /// A search is running.
    On(Progress),
    /// The search gave up after this many runs.
    Nothing(u64),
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

    let told = |key, count: u64| {
        let count = Arg::Number(i64::try_from(count).unwrap_or(i64::MAX));
        store.text(&Text::key(key).with("count", count))
    };

    let sentence = match &*status {
        Status::Idle | Status::On(Progress::Caught(_)) => String::new(),
        Status::On(Progress::Searching(runs)) => told("rules.searching", *runs),
        Status::On(Progress::Shrinking(edits)) => told("rules.shrinking", *edits as u64),
        Status::Nothing(runs) => told("rules.nothing", *runs),
    };
    let is_on = matches!(*status, Status::On(_));
    let about = if has_rules_off { "rules.hunt-off" } else { "rules.hunt-all" };
    let press = store.callback(move |store, _: MouseEvent| {
        let number = current.get() + 1;
        current.set(number);
        // Read the current state, because the last change may not have been rendered yet.
        let is_on = matches!(*status, Status::On(_));
        let rules = store.read(|session| session.rules());
        match learned(protocol).ok().filter(|_| !is_on).map(|spec| Hunter::new(spec, &off(&rules))) {
            Some(hunter) => {
                status.set(Status::On(Progress::Searching(0)));
                go_on(store.clone(), status.setter(), (Rc::downgrade(&current), number), hunter);
            }
            None => status.set(Status::Idle),
        }
    });
    html! {
        <>
            <p class="note">{ store.word(about) }</p>
            { button(store, "button", if is_on { "rules.cancel" } else { "rules.find" }, press) }
            // A live region with a constantly changing count would monopolise a screen reader.
            <p role={(!is_on).then_some("status")}>{ sentence }</p>
        </>
    }
}

/// Returns the ids of the disabled rules.
fn off(rules: &[Rule]) -> Vec<&'static str> {
    rules.iter().filter(|rule| rule.now == RuleState::Off).map(|rule| rule.id).collect()
}

/// Schedules the next time slice, which does nothing if the search has been cancelled by then.
fn go_on(store: Store, status: UseStateSetter<Status>, (present, number): (Weak<Cell<u32>>, u32), mut hunter: Hunter) {
    let slice = move || {
        if present.upgrade().is_none_or(|present| present.get() != number) {
            return;
        }
        let end = Date::now() + SLICE_MS;
        let progress = loop {
            let progress = hunter.go_on();
            if matches!(progress, Progress::Caught(_)) || Date::now() >= end {
                break progress;
            }
        };
        match progress {
            Progress::Caught(text) => {
                status.set(Status::Idle);
                show(&store, &text);
            }
            Progress::Searching(runs) if runs >= RUNS => status.set(Status::Nothing(runs)),
            Progress::Searching(_) | Progress::Shrinking(_) => {
                status.set(Status::On(progress));
                go_on(store, status, (present, number), hunter);
            }
        }
    };
    Timeout::new(PAUSE_MS, slice).forget();
}

/// Opens a counterexample just before the violating event, and names the property in a notice.
fn show(store: &Store, text: &str) {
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
        store.update_view(ViewChange::Notice(NoticeKind::Info, Problem::new(text)));
    }
    store.update_view(ViewChange::Panel(Panel::Story));
}
