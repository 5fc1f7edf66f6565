//! The metrics of all runs, with a column for each. The best value in a row has a star and a label for screen readers.
//! Verdicts are computed outside of rendering, so that they delay no frame.

use super::cap::{Measured, corners};
use crate::i18n::{milliseconds, number};
use crate::store::Store;
use crate::ui::elements::subtitle;
use crate::ui::hooks::{Watch, use_store};
use consistory_kernel::ProcessId;
use consistory_scene::Text;
use consistory_session::Topics;
use consistory_session::cap::{Cap, Sides};
use consistory_session::contest::Entry;
use consistory_session::figures::{Figures, ROWS, Row, Unit, best, own_rows};
use consistory_session::history::ClientHistory;
use consistory_session::verdicts::{Verdicts, judge_clients};
use gloo::timers::callback::Timeout;
use std::cell::Cell;
use std::rc::Rc;
use yew::prelude::*;

/// The label keys of [`ROWS`].
const NAMES: [&str; ROWS.len()] = [
    "compare.ok",
    "compare.failed",
    "compare.unknown",
    "compare.pending",
    "versus.lost-writes",
    "compare.unavailable",
    "versus.latency",
    "versus.delays-median",
    "versus.delays-most",
    "compare.messages",
    "compare.bytes",
    "compare.forced-writes",
];

/// The delay before a check during playback, when the history changes constantly, in milliseconds.
const PAUSE_MS: u32 = 400;

/// A client history and the checker's verdicts on it.
#[derive(Clone, PartialEq)]
struct CheckedHistory {
    seen: Rc<ClientHistory>,
    verdicts: Rc<Verdicts>,
}

/// A column of the table.
struct Column {
    name: Text,
    figures: Figures,
    clients: Vec<(ProcessId, String)>,
    seen: Rc<ClientHistory>,
}

fn columns(store: &Store) -> Vec<Column> {
    store.read(|session| {
        let Some(contest) = session.as_contest() else { return Vec::new() };
        let column = |entry: &Entry| {
            let run = entry.session.borrow();
            let seen = ClientHistory::of(run.turns(), run.object(), &run.fault_turns());
            let clients = run.scene().clients.iter().map(|client| (client.id, client.name.clone())).collect();
            Column { clients, name: entry.name.clone(), figures: Figures::of(&**run), seen: Rc::new(seen) }
        };
        contest.entries().iter().map(column).collect()
    })
}

fn figure(store: &Store, row: &Row, figures: &Figures) -> String {
    let language = store.language();
    match ((row.value)(figures), row.unit) {
        (None, _) => store.word("compare.none"),
        (Some(value), Unit::Count) => number(i64::try_from(value).unwrap_or(i64::MAX)),
        (Some(value), Unit::Time) => milliseconds(language, value),
    }
}

/// Joins names with the language's separator.
fn joined(store: &Store, names: &[Text]) -> String {
    if names.is_empty() {
        return store.word("compare.none");
    }
    let names: Vec<String> = names.iter().map(|name| store.text(name)).collect();
    names.join(&store.word("verdict.and"))
}

fn row(store: &Store, name: &'static str, cells: Vec<Html>) -> Html {
    html! {
        <tr key={name}>
            <th scope="row">{ store.word(name) }</th>
            { for cells }
        </tr>
    }
}

fn numbers(store: &Store, (row_of, name): (&Row, &'static str), figures: &[Figures]) -> Html {
    let cell = |(place, (of, is_best)): (usize, (&Figures, bool))| {
        html! {
            <td key={place} class={classes!("versus-number", is_best.then_some("versus-best"))}>
                { figure(store, row_of, of) }
                if is_best {
                    <span class="versus-star" aria-hidden="true">{ "★" }</span>
                    <span class="sr-only">{ ", " }{ store.word("versus.best") }</span>
                }
            </td>
        }
    };
    row(store, name, figures.iter().zip(best(row_of, figures)).enumerate().map(cell).collect())
}

fn words(store: &Store, name: &'static str, said: Vec<String>) -> Html {
    let cell = |(place, said): (usize, String)| html! { <td key={place}>{ said }</td> };
    row(store, name, said.into_iter().enumerate().map(cell).collect())
}

/// Returns the latest verdicts on each run, which may lag behind its history. Checks one history at a time, each in a task
/// of its own.
#[hook]
fn use_verdicts(store: &Store, histories: Vec<Rc<ClientHistory>>) -> Vec<Option<CheckedHistory>> {
    let run = store.run_id();
    let checked = use_state(|| (run, Vec::new()));
    let is_checking = use_ref(|| Cell::new(false));
    // The runs take turns: during playback, the first one always has a new history.
    let next = use_ref(|| Cell::new(0));
    let mut known: Vec<Option<CheckedHistory>> = if checked.0 == run { checked.1.clone() } else { Vec::new() };
    known.resize(histories.len(), None);

    use_effect({
        let (store, mut known) = (store.clone(), known.clone());
        move || {
            let is_stale = |(index, seen): &(usize, &Rc<ClientHistory>)| {
                !seen.operations.is_empty() && known[*index].as_ref().is_none_or(|known| known.seen != **seen)
            };
            let stale = histories.iter().enumerate().cycle().skip(next.get()).take(histories.len()).find(is_stale);
            let Some((index, seen)) = stale.map(|(index, seen)| (index, seen.clone())) else { return };
            if is_checking.replace(true) {
                return;
            }
            next.set(index + 1);
            let pause = if store.read_view(|view| view.playing) { PAUSE_MS } else { 0 };
            let check = move || {
                is_checking.set(false);
                // Another comparison may have been opened in the meantime.
                if store.run_id() == run {
                    known[index] = Some(CheckedHistory { verdicts: Rc::new(judge_clients(&seen)), seen });
                }
                checked.set((run, known));
            };
            Timeout::new(pause, check).forget();
        }
    });
    known
}

fn strongest(store: &Store, judged: Option<&CheckedHistory>, seen: &ClientHistory) -> String {
    match judged {
        _ if seen.operations.is_empty() => store.word("compare.none"),
        Some(judged) => joined(store, &judged.verdicts.strongest),
        None => store.word("compare.judging"),
    }
}

/// Describes which CAP guarantees a run kept during a partition.
fn divided(store: &Store, judged: Option<&CheckedHistory>) -> String {
    let cap = judged.and_then(|CheckedHistory { seen, verdicts }| Cap::of(seen, verdicts));
    cap.map_or_else(|| store.word("compare.none"), |cap| store.text(&cap.text()))
}

/// The metrics of all runs, one column each.
#[component]
pub(super) fn MetricsTable() -> Html {
    // This topic is notified whenever a run advances, at most ten times a second.
    let store = &use_store(Watch::topics(Topics::FEED));
    let columns = columns(store);
    let figures: Vec<Figures> = columns.iter().map(|column| column.figures.clone()).collect();
    let checked = use_verdicts(store, columns.iter().map(|column| column.seen.clone()).collect());
    let strongest =
        columns.iter().zip(&checked).map(|(column, judged)| strongest(store, judged.as_ref(), &column.seen)).collect();
    let divided = checked.iter().map(|judged| divided(store, judged.as_ref())).collect();
    let measured = columns.iter().zip(&checked).filter_map(|(Column { name, clients, .. }, judged)| {
        let CheckedHistory { seen, verdicts } = judged.as_ref()?;
        Some(Measured { name, clients, cap: Cap::of(seen, verdicts)?, sides: Sides::of(seen)? })
    });
    let has_clients = columns.iter().any(|column| !column.clients.is_empty());
    let violated = figures.iter().map(|of| joined(store, &of.violated)).collect();
    let given_up = figures.iter().map(|of| joined(store, &of.given_up)).collect();
    html! {
        <section class="versus-figures">
            { corners(store, &measured.collect::<Vec<_>>()) }
            { subtitle(store, "versus.figures") }
            <div class="scroll-x" tabindex="0" role="region" aria-label={store.word("versus.figures")}>
                <table class="compare-table versus-table">
                    <thead>
                        <tr>
                            <th scope="col">{ store.word("compare.figure") }</th>
                            for (place, column) in columns.iter().enumerate() {
                                <th key={place} scope="col">{ store.text(&column.name) }</th>
                            }
                        </tr>
                    </thead>
                    <tbody>
                        for row in own_rows(&figures) {
                            { words(store, row[0].name, row.iter().map(|figure| store.text(&figure.shown())).collect()) }
                        }
                        for pair in ROWS.iter().zip(NAMES).filter(|(row, _)| has_clients || ["messages", "bytes"].contains(&row.id)) {
                            { numbers(store, pair, &figures) }
                        }
                        if has_clients {
                            { words(store, "compare.strongest", strongest) }
                            { words(store, "versus.divided", divided) }
                        }
                        { words(store, "compare.violated", violated) }
                        { words(store, "versus.given-up", given_up) }
                    </tbody>
                </table>
            </div>
            <p class="note">{ store.word("versus.star") }</p>
        </section>
    }
}
