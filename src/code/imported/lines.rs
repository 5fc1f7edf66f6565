//! The tabs below the verdict on imported logs. The first tab shows the log lines that lead up to the run's current
//! time.

use crate::ui::elements::empty;
use crate::ui::hooks::{Watch, use_store};
use crate::ui::lazy::{LazyId, lazy};
use crate::ui::tabs::{TabRow, tabs};
use consistory_programs::{LoggedRun, SourceLine};
use consistory_session::Topics;
use yew::prelude::*;

/// The number of lines that are shown. The user rewinds the run to see earlier ones.
const LINES_MAX: usize = 12;
/// The key of each tab's title, and its lazily loaded panel. The tab without a panel shows [`Lines`].
const TABS: [(&str, Option<LazyId>); 4] = [
    ("log-page.lines", None),
    ("panel.inspector", Some(LazyId::Inspector)),
    ("panel.events", Some(LazyId::Feed)),
    ("panel.diagram", Some(LazyId::Diagram)),
];

#[derive(PartialEq, Properties)]
pub(super) struct RunProps {
    pub(super) run: LoggedRun,
}

#[component]
pub(super) fn Panels(RunProps { run }: &RunProps) -> Html {
    let store = &use_store(Watch::SETTINGS);
    let selected = use_state_eq(|| 0);
    let (_, panel) = TABS[*selected];
    let content = panel.map_or_else(|| html! { <Lines run={run.clone()} /> }, lazy);
    let titles = TABS.iter().map(|(title, _)| store.word(title)).collect();
    let row = TabRow { id: "log", label: store.word("panel.tabs"), titles, selected: *selected };
    tabs(&row, &Callback::from(move |index| selected.set(index)), content)
}

/// Shows the log line of the latest event up to the run's current time. The earlier lines of the same file follow it,
/// newest first.
#[component]
fn Lines(RunProps { run }: &RunProps) -> Html {
    let store = &use_store(Watch::topics(Topics::FEED));
    let lines: Vec<SourceLine> = run.lines_at(store.read(|session| session.now())).take(LINES_MAX).collect();
    let Some(latest) = lines.first() else { return empty(store, "log-page.no-lines") };
    html! {
        <>
            <p class="note"><b translate="no">{ latest.file.clone() }</b>{ store.word("log-page.newest-first") }</p>
            <ol class="log-lines" translate="no">
                for line in &lines {
                    <li><span>{ line.number }</span><samp>{ line.text.clone() }</samp></li>
                }
            </ol>
        </>
    }
}
