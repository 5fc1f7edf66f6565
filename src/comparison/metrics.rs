//! The metrics of all runs, with a column for each. The best value in a row has a star and a label for screen readers.
//! Verdicts are computed outside of rendering, so that they delay no frame.

use crate::i18n::{milliseconds, number};
use crate::panels::history::verdicts::{CheckedHistory, is_stale, join_names, use_latest};
use crate::store::Store;
use crate::ui::elements::{scrolling_table, subtitle};
use consistory_kernel::ProcessId;
use consistory_scene::{Arg, Text, text};
use consistory_session::analysis::cap::{CapOutcome, PartitionStats};
use consistory_session::analysis::summary::{ROWS, Row, RunSummary, Unit, best, protocol_rows};
use consistory_session::comparison::{Measurement, SUMMARY_LABELS};
use consistory_session::views::history::ClientHistory;
use yew::prelude::*;

/// The delay before a check during playback, when the history changes constantly, in milliseconds.
const PAUSE_MS: u32 = 400;

fn figure(store: &Store, row: &Row, figures: &RunSummary) -> String {
    let language = store.language();
    match ((row.value)(figures), row.unit) {
        (None, _) => store.word("compare.none"),
        (Some(value), Unit::Count) => number(i64::try_from(value).unwrap_or(i64::MAX)),
        (Some(value), Unit::Time) => milliseconds(language, value),
    }
}

fn row(store: &Store, name: &'static str, cells: Vec<Html>) -> Html {
    html! { <tr key={name}><th scope="row">{ store.word(name) }</th>{ for cells }</tr> }
}

fn number_row(store: &Store, (metric, name): (&Row, &'static str), figures: &[RunSummary]) -> Html {
    let cell = |(index, (run_figures, is_best)): (usize, (&RunSummary, bool))| {
        html! {
            <td key={index} class={classes!("versus-number", is_best.then_some("versus-best"))}>
                { figure(store, metric, run_figures) }
                if is_best {
                    <span class="versus-star" aria-hidden="true">{ "★" }</span>
                    <span class="sr-only">{ ", " }{ store.word("versus.best") }</span>
                }
            </td>
        }
    };
    row(store, name, figures.iter().zip(best(metric, figures)).enumerate().map(cell).collect())
}

fn text_row(store: &Store, name: &'static str, text: Vec<String>) -> Html {
    let cell = |(index, text): (usize, String)| html! { <td key={index}>{ text }</td> };
    row(store, name, text.into_iter().enumerate().map(cell).collect())
}

/// Measures every run, and adds its latest verdicts. Also returns the histories that those are about.
#[hook]
pub(super) fn use_measurements(store: &Store) -> (Vec<Measurement>, Vec<Option<CheckedHistory>>) {
    let mut measurements: Vec<_> = store.read(|session| super::entries(session).iter().map(Measurement::of).collect());
    let pause_ms = if store.read_view(|view| view.playing) { PAUSE_MS } else { 0 };
    let checked = use_latest(store, measurements.iter().map(|one| one.history.clone()).collect(), pause_ms);
    for (measurement, result) in measurements.iter_mut().zip(&checked) {
        measurement.verdicts = result.as_ref().map(|result| result.verdicts.clone());
    }
    (measurements, checked)
}

/// Returns whether the verdicts on any run lag behind its history.
pub(super) fn is_checking(measurements: &[Measurement], checked: &[Option<CheckedHistory>]) -> bool {
    measurements.iter().zip(checked).any(|(measurement, known)| is_stale(&measurement.history, known.as_ref()))
}

fn strongest(store: &Store, result: Option<&CheckedHistory>, history: &ClientHistory) -> String {
    match result {
        _ if history.operations.is_empty() => store.word("compare.none"),
        Some(result) => join_names(store, &result.verdicts.strongest),
        None => store.word("compare.judging"),
    }
}

/// Describes which CAP guarantees a run kept during a partition.
fn cap_summary(store: &Store, column: &Measurement, result: Option<&CheckedHistory>) -> String {
    match column.availability.as_ref().zip(result) {
        Some((availability, result)) => store.text(&CapOutcome::describe(availability, &result.verdicts)),
        None => store.word("compare.none"),
    }
}

/// Renders all metrics of all runs, one column each.
pub(super) fn metrics_table(store: &Store, columns: &[Measurement], checked: &[Option<CheckedHistory>]) -> Html {
    let figures: Vec<RunSummary> = columns.iter().map(|column| column.summary.clone()).collect();
    let runs = || columns.iter().zip(checked.iter().map(Option::as_ref));
    let strongest = runs().map(|(column, result)| strongest(store, result, &column.history)).collect();
    let cap_summary = runs().map(|(column, result)| cap_summary(store, column, result)).collect();
    let measured = runs().filter_map(|(Measurement { name, clients, availability, .. }, result)| {
        let CheckedHistory { history, verdicts } = result?;
        let availability = availability.as_ref()?;
        let cap = CapOutcome::classify(availability, verdicts)?;
        let sides = PartitionStats { clients: availability.clients.clone(), ..PartitionStats::from_history(history)? };
        Some(CapMeasurement { name, clients, cap, sides })
    });
    let has_clients = columns.iter().any(|column| !column.clients.is_empty());
    let violated = figures.iter().map(|run_figures| join_names(store, &run_figures.violated)).collect();
    let given_up = figures.iter().map(|run_figures| join_names(store, &run_figures.given_up)).collect();
    let is_shown = |(row, _): &(&Row, _)| has_clients || ["messages", "bytes"].contains(&row.id);
    let body = html! {
        <tbody>
            for row in protocol_rows(&figures) {
                { text_row(store, row[0].name, row.iter().map(|figure| store.text(&figure.formatted())).collect()) }
            }
            for pair in ROWS.iter().zip(SUMMARY_LABELS).filter(is_shown) { { number_row(store, pair, &figures) } }
            if has_clients {
                { text_row(store, "compare.strongest", strongest) }
                { text_row(store, "versus.divided", cap_summary) }
            }
            { text_row(store, "compare.violated", violated) }
            { text_row(store, "versus.given-up", given_up) }
        </tbody>
    };
    let names = columns.iter().map(|column| store.text(&column.name));
    let headings = [store.word("compare.figure")].into_iter().chain(names).collect();
    html! {
        <section class="versus-figures">
            { quadrants(store, &measured.collect::<Vec<_>>()) }
            { subtitle(store, "versus.figures") }
            { scrolling_table(store, "compare-table versus-table", "versus.figures", headings, body) }
            <p class="note">{ store.word("versus.star") }</p>
        </section>
    }
}

/// The measurements of a run whose network was partitioned.
struct CapMeasurement<'a> {
    name: &'a Text,
    /// The names of its clients.
    clients: &'a [(ProcessId, String)],
    cap: CapOutcome,
    sides: PartitionStats,
}

const QUADRANTS: [(&str, &str); 4] = [
    ("consistent", "versus.cap.consistent"),
    ("both", "versus.cap.both"),
    ("neither", "versus.cap.neither"),
    ("available", "versus.cap.available"),
];

/// Places each run in the CAP quadrant that its measurements support. Renders nothing until one has been classified.
fn quadrants(store: &Store, runs: &[CapMeasurement<'_>]) -> Html {
    if runs.iter().all(|run| run.cap.asked == 0) {
        return Html::default();
    }
    html! {
        <>
            { subtitle(store, "versus.cap.title") }
            <div class="cap">
                for (id, name) in QUADRANTS {
                    <div class="cap-corner" role="group" aria-label={store.word(name)}>
                        <p class="cap-name">{ store.word(name) }</p>
                        { for runs.iter().filter(|run| run.cap.id() == id).map(|run| cap_line(store, run)) }
                    </div>
                }
            </div>
            <p class="note">{ store.word("versus.cap.terms") }</p>
        </>
    }
}

fn cap_line(store: &Store, run: &CapMeasurement<'_>) -> Html {
    let side = |(id, name): &(ProcessId, String)| {
        run.sides.clients.get(id).map(|[responses, requests]| format!("{name} {responses}/{requests}"))
    };
    let sides = Arg::Plain(run.clients.iter().filter_map(side).collect::<Vec<_>>().join(" · "));
    let [connected, partitioned] = run
        .sides
        .latencies
        .map(|time| Arg::Plain(time.map_or_else(|| "–".to_owned(), |time| milliseconds(store.language(), time))));
    let figures = text!("versus.cap.figures", sides, calm = connected, divided = partitioned);
    html! { <p class="cap-run"><strong>{ store.text(run.name) }</strong><br />{ store.text(&figures) }</p> }
}
