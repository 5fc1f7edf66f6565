//! The hunt for a run in which something goes wrong: a few milliseconds at a time, so that the page goes on.

use crate::panels::pieces::button;
use crate::part::{Page, State};
use crate::store::{NoticeKind, Panel, Store, ViewChange};
use consistory_lab::{Hunter, Progress};
use consistory_scene::{Arg, Text};
use consistory_session::learned;
use consistory_session::{Command, Direction, Problem, Rule, RuleState};
use gloo::timers::callback::Timeout;
use js_sys::Date;
use std::cell::Cell;
use std::rc::{Rc, Weak};
use yew::prelude::*;

/// How long the hunt works at a time, in milliseconds.
const SLICE_MS: f64 = 6.0;
/// How long it then leaves the page alone, in milliseconds.
const PAUSE_MS: u32 = 4;
/// So many runs are tried before it gives up.
const RUNS: u64 = 3_000;

/// What is known of a hunt.
#[derive(Clone, Debug, PartialEq, Eq)]
enum Stage {
    /// Nobody has asked for one.
    Idle,
    /// It goes on.
    On(Progress),
    /// It has found nothing in so many runs.
    Nothing(u64),
}

/// The hunt. It ends with the panel.
#[derive(Clone)]
pub(super) struct Hunt {
    stage: State<Stage>,
    /// The number of the present one: those before it were cancelled.
    present: Rc<Cell<u32>>,
}

impl Hunt {
    /// None goes on.
    pub(super) fn new(page: &Page) -> Self {
        Self { stage: page.state(Stage::Idle), present: Rc::default() }
    }

    /// The button that begins it, or how far it is.
    pub(super) fn draw(&self, page: &Page, protocol: &'static str, rules: &[Rule]) -> Html {
        let told = |key, count: u64| {
            let count = Arg::Number(i64::try_from(count).unwrap_or(i64::MAX));
            page.text(&Text::key(key).with("count", count))
        };
        let stage = self.stage.get();
        let sentence = match &stage {
            Stage::Idle | Stage::On(Progress::Caught(_)) => String::new(),
            Stage::On(Progress::Searching(runs)) => told("rules.searching", *runs),
            Stage::On(Progress::Shrinking(edits)) => told("rules.shrinking", *edits as u64),
            Stage::Nothing(runs) => told("rules.nothing", *runs),
        };
        let is_on = matches!(stage, Stage::On(_));
        let about = if off(rules).is_empty() { "rules.hunt-all" } else { "rules.hunt-off" };
        let (hunt, store) = (self.clone(), page.store().clone());
        let press = Callback::from(move |_: MouseEvent| {
            let number = hunt.present.get() + 1;
            hunt.present.set(number);
            // As things are now: the panel may not have drawn the last change yet.
            let is_on = matches!(hunt.stage.get(), Stage::On(_));
            let rules = store.read(|session| session.rules());
            match learned(protocol).ok().filter(|_| !is_on).map(|spec| Hunter::new(spec, &off(&rules))) {
                Some(hunter) => {
                    hunt.stage.set(Stage::On(Progress::Searching(0)));
                    go_on(store.clone(), hunt.stage.clone(), (Rc::downgrade(&hunt.present), number), hunter);
                }
                None => hunt.stage.set(Stage::Idle),
            }
        });
        html! {
            <>
                <p class="note">{ page.word(about) }</p>
                { button(page, "button", if is_on { "rules.cancel" } else { "rules.find" }, press) }
                // A count that changes all the time would keep a screen reader from everything else.
                <p role={(!is_on).then_some("status")}>{ sentence }</p>
            </>
        }
    }
}

/// The rules that are off, by their ids.
fn off(rules: &[Rule]) -> Vec<&'static str> {
    rules.iter().filter(|rule| rule.now == RuleState::Off).map(|rule| rule.id).collect()
}

/// Works for a while, and goes on later; not for a hunt that was cancelled.
fn go_on(store: Store, stage: State<Stage>, (present, number): (Weak<Cell<u32>>, u32), mut hunter: Hunter) {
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
                stage.set(Stage::Idle);
                show(&store, &text);
            }
            Progress::Searching(runs) if runs >= RUNS => stage.set(Stage::Nothing(runs)),
            Progress::Searching(_) | Progress::Shrinking(_) => {
                stage.set(Stage::On(progress));
                go_on(store, stage, (present, number), hunter);
            }
        }
    };
    Timeout::new(PAUSE_MS, slice).forget();
}

/// Opens the run that was found, just before the event that breaks something, and says what that is.
fn show(store: &Store, text: &str) {
    if let Err(problem) = store.try_scenario(text) {
        store.tell_problem(problem);
        return;
    }
    let found = store.read(|session| {
        let finding = session.findings().into_iter().next()?;
        let check = session.checks().into_iter().find(|check| check.id == finding.property)?;
        Some((finding.step, check.name))
    });
    if let Some((step, property)) = found {
        store.travel(Command::SeekStep { step });
        store.travel(Command::Step(Direction::Back));
        let text = Text::key("rules.caught").with("property", Arg::Text(Box::new(property)));
        store.change(ViewChange::Notice(NoticeKind::Info, Problem::new(text)));
    }
    store.change(ViewChange::Panel(Panel::Story));
}
