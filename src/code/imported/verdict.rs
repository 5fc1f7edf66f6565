//! Shows the verdict on a run that was read from log files. Below the verdict are the run's elections, and
//! notes on what the logs do not show.

use crate::code::evidence::moment_button;
use crate::code::results::list;
use crate::store::Store;
use crate::ui::elements::button;
use crate::ui::hooks::{Watch, use_store};
use consistory_kernel::ProcessId;
use consistory_programs::{LogVerdict, LoggedRun, LoggedStep, LoggedViolation};
use consistory_scene::{Text, text};
use consistory_session::Command;
use consistory_session::words::args::plain;
use yew::prelude::*;

/// How many of the latest events are listed at first, and how many earlier ones each click adds.
const EVENTS_PER_PAGE: usize = 10;

#[derive(PartialEq, Properties)]
pub(super) struct VerdictProps {
    pub(super) run: LoggedRun,
    /// Says how the lines of all files were read.
    pub(super) line_note: Text,
}

#[component]
pub(super) fn Verdict(VerdictProps { run, line_note }: &VerdictProps) -> Html {
    let store = &use_store(Watch::SETTINGS);
    let listed_count = use_state(|| EVENTS_PER_PAGE);
    let history = use_memo(run.clone(), LoggedRun::history);
    let (earlier, listed) = history.split_at(history.len().saturating_sub(*listed_count));
    let ending = run.ending();
    let doubts = run.doubts();
    let alias_note = |id| {
        // A node's alias is the name that it has in the log files.
        let alias = run.alias(id)?;
        Some(text!("log-page.alias", node = plain(run.names().name(id)), alias = plain(alias)))
    };
    let alias_notes: Vec<Text> = (0..run.names().nodes()).map(ProcessId).filter_map(alias_note).collect();
    html! {
        // The tab stop lets keyboard users scroll this section.
        <section class="program-text log-verdict" tabindex="0" aria-label={store.word("workspace.result")}>
            { heading(store, run) }
            { run.violation().map(|first| violation(store, first)) }
            if !doubts.is_empty() {
                { list(store, &doubts) }
            }
            <p class="note">{ store.text(&run.checked_text()) }</p>
            if let [first, others @ ..] = &ending[..] {
                <h3>{ store.word("log-page.ending") }</h3>
                <p class={classes!(run.ends_leaderless().then_some("log-outage"))}>{ store.text(first) }</p>
                for sentence in others {
                    <p>{ store.text(sentence) }</p>
                }
            }
            <h3>{ store.word(if history.is_empty() { "log-page.no-leaders" } else { "log-page.leaders" }) }</h3>
            if !earlier.is_empty() {
                { button(store, "button button-small", "log-page.more", Callback::from(move |_| listed_count.set(*listed_count + EVENTS_PER_PAGE))) }
            }
            <ol class="program-events">{ for listed.iter().map(|step| event(store, step, step.clock.clone())) }</ol>
            <h3>{ store.word("log-page.notes") }</h3>
            { list(store, &[run.notes(), alias_notes, vec![line_note.clone()]].concat()) }
        </section>
    }
}

pub(super) fn symbol(run: &LoggedRun) -> char {
    match run.verdict() {
        LogVerdict::Invalid => '✕',
        LogVerdict::Undecided => '?',
        LogVerdict::Valid => '✓',
    }
}

fn heading(store: &Store, run: &LoggedRun) -> Html {
    let (key, tone) = match run.verdict() {
        LogVerdict::Invalid => ("log-page.invalid", "tone-bad"),
        LogVerdict::Undecided if run.checked_rules().is_empty() => ("log-page.unchecked", "tone-warning"),
        LogVerdict::Undecided => ("log-page.undecided", "tone-warning"),
        LogVerdict::Valid => ("log-page.valid", "tone-good"),
    };
    html! { <h2 class={classes!("program-verdict", tone)}>{ store.word(key) }</h2> }
}

fn violation(store: &Store, violation: &LoggedViolation) -> Html {
    html! {
        <>
            <p role="status">{ store.text(&violation.text) }</p>
            <p class="note">{ store.text(&violation.rule_text) }</p>
            <h3>{ store.word("workspace.raft-steps") }</h3>
            <ol class="program-events">
                { for violation.steps.iter().map(|step| event(store, step, Some(step.line.place()))) }
            </ol>
        </>
    }
}

/// Renders an event with a button that seeks to it. `source` says where the event is in the logs.
fn event(store: &Store, step: &LoggedStep, source: Option<String>) -> Html {
    let time = step.time;
    let onclick = store.callback(move |store, _| {
        store.navigate(Command::Seek { to: time });
        show_run();
    });
    html! {
        <li>
            { moment_button(store, time, onclick) }
            <span>{ store.text(&step.text) }{ " " }<small translate="no">{ source }</small></span>
        </li>
    }
}

/// Scrolls to the top of the page, because the narrow layout shows the run there.
fn show_run() {
    if let Ok(Some(page)) = gloo::utils::document().query_selector(".log-page") {
        page.set_scroll_top(0);
    }
}
