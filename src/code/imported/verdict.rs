//! Shows the verdict on a run that was read from log files. Below the verdict are a list of the run's leaders, and
//! notes on what the logs do not show.

use crate::code::evidence::moment_button;
use crate::code::results::list;
use crate::store::Store;
use crate::ui::elements::button;
use crate::ui::hooks::{Watch, use_store};
use consistory_kernel::{ProcessId, Time};
use consistory_programs::{LoggedRun, LoggedViolation, Tenure};
use consistory_scene::Text;
use consistory_session::Command;
use consistory_session::words::args::{count, plain};
use yew::prelude::*;

/// How many tenures are listed at first, and how many each click on "more" adds. A tenure is a period in which one node
/// was the leader.
const TENURES_PER_PAGE: usize = 10;

#[derive(PartialEq, Properties)]
pub(super) struct VerdictProps {
    pub(super) run: LoggedRun,
    /// Notes on how the lines of all files were read.
    pub(super) line_notes: Vec<Text>,
}

#[component]
pub(super) fn Verdict(VerdictProps { run, line_notes }: &VerdictProps) -> Html {
    let store = &use_store(Watch::SETTINGS);
    let listed_count = use_state(|| TENURES_PER_PAGE);
    let alias_note = |id| {
        // A node's alias is the name that it has in the log files.
        let alias = run.alias(id)?;
        Some(Text::key("log-page.alias").with("node", plain(run.names().name(id))).with("alias", plain(alias)))
    };
    let alias_notes: Vec<Text> = (0..run.names().nodes()).map(ProcessId).filter_map(alias_note).collect();
    html! {
        // The tab stop lets keyboard users scroll this section.
        <section class="program-text log-verdict" tabindex="0" aria-label={store.word("workspace.result")}>
            { heading(store, run) }
            { run.violation().map(|first| violation(store, first)) }
            <h3>{ store.word(if run.tenures().is_empty() { "log-page.no-leaders" } else { "log-page.leaders" }) }</h3>
            <ol class="program-events">{ for run.tenures().iter().take(*listed_count).map(|tenure| tenure_item(store, run, tenure)) }</ol>
            if run.tenures().len() > *listed_count {
                { button(store, "button button-small", "log-page.more", Callback::from(move |_| listed_count.set(*listed_count + TENURES_PER_PAGE))) }
            }
            <h3>{ store.word("log-page.notes") }</h3>
            { list(store, &[run.notes(), alias_notes, line_notes.clone()].concat()) }
        </section>
    }
}

/// Returns the symbol of a run's verdict: violated, undecided because no rule could be checked, or valid.
pub(super) fn symbol(run: &LoggedRun) -> char {
    match run.violation() {
        Some(_) => '✕',
        None if run.checked_rules().is_empty() => '?',
        None => '✓',
    }
}

fn heading(store: &Store, run: &LoggedRun) -> Html {
    let checked = run.checked_rules().len();
    let (key, tone) = match run.violation() {
        Some(_) => ("log-page.invalid", "tone-bad"),
        None if checked == 0 => ("log-page.undecided", "tone-warning"),
        None => ("log-page.valid", "tone-good"),
    };
    html! { <h2 class={classes!("program-verdict", tone)}>{ store.text(&Text::key(key).with("count", count(checked))) }</h2> }
}

fn violation(store: &Store, violation: &LoggedViolation) -> Html {
    html! {
        <>
            <p role="status">{ store.text(&violation.text) }</p>
            <p class="note">{ store.text(&violation.rule_text) }</p>
            <h3>{ store.word("workspace.raft-steps") }</h3>
            <ol class="program-events">
                { for violation.steps.iter().map(|step| event(store, step.time, &step.text, Some(step.line.place()))) }
            </ol>
        </>
    }
}

fn tenure_item(store: &Store, run: &LoggedRun, tenure: &Tenure) -> Html {
    let timestamp_in_log = tenure.clock.clone();
    event(store, tenure.time, &tenure.text(run.names()), timestamp_in_log)
}

/// Renders an event with a button that seeks to it. `source` says where the event is in the logs.
fn event(store: &Store, time: Time, text: &Text, source: Option<String>) -> Html {
    let onclick = store.callback(move |store, _| {
        store.navigate(Command::Seek { to: time });
        show_run();
    });
    html! {
        <li>
            { moment_button(store, time, onclick) }
            <span>{ store.text(text) }{ " " }<small translate="no">{ source }</small></span>
        </li>
    }
}

/// Scrolls to the top of the page, because the narrow layout shows the run there.
fn show_run() {
    if let Some(page) = web_sys::window().and_then(|window| window.document()?.query_selector(".log-page").ok()?) {
        page.set_scroll_top(0);
    }
}
