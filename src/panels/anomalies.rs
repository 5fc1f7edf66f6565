//! The matrix of anomalies against configurations. Each cell is computed by a run, and opens it.

use crate::store::{Store, View, ViewChange};
use crate::ui::elements::empty;
use crate::ui::hooks::{Watch, use_loaded, use_store};
use crate::ui::lazy::not_loaded;
use consistory_scene::{Arg, Text};
use consistory_session::anomaly_matrix::{self, AnomalyMatrix, Cell, Column, Occurrence, Row};
use consistory_session::scenario::slices::checkpoint;
use consistory_session::{SessionError, Topics};
use std::rc::Rc;
use yew::prelude::*;

/// The matrix of the current protocol.
#[component]
pub(crate) fn Anomalies() -> Html {
    let store = &use_store(Watch::topics(Topics::TIMELINE));
    let (protocol, parameters) = store.read(|session| (session.protocol(), session.parameters()));
    let (attempts, loader) = (use_state(|| 0_u32), store.loader());
    let computed = use_loaded((protocol, *attempts), move |_| async move {
        let matrix = anomaly_matrix::of(protocol)?;
        // The scenarios of the cells may need code that the current run does not.
        Some((matrix, loader.in_slices(|| compute(protocol, matrix), &|| true).await?.map(Rc::new)))
    });
    let (matrix, cells) = match computed.flatten() {
        Some((matrix, Ok(cells))) => (matrix, cells),
        Some((_, Err(_))) => return not_loaded(store, Callback::from(move |_| attempts.set(*attempts + 1))),
        None => return empty(store, "app.loading"),
    };
    let is_set = |setting: &str| {
        parameters.iter().any(|parameter| setting.split_once('=') == Some((parameter.name, &parameter.value)))
    };
    let current = |column: &Column| column.query.split('&').all(is_set).then_some("anomalies-current");
    let groups = || matrix.columns.chunk_by(|one, other| one.group == other.group);
    html! {
        <>
            <table class="anomalies">
                <caption>{ store.word("anomalies.caption") }</caption>
                <colgroup />
                for group in groups() {
                    <colgroup>for column in group { <col class={current(column)} /> }</colgroup>
                }
                <thead>
                    <tr>
                        <td rowspan="2" />
                        for group in groups() {
                            <th scope="colgroup" colspan={group.len().to_string()}>{ store.word(group[0].group) }</th>
                        }
                    </tr>
                    <tr>
                        for column in matrix.columns {
                            <th scope="col" title={store.word(column.name)}>{ column.abbreviation }</th>
                        }
                    </tr>
                </thead>
                <tbody>
                    for (row, cells) in matrix.rows.iter().zip(cells.iter()) {
                        <tr>
                            <th scope="row">{ store.word(row.name) }</th>
                            for (column, cell) in matrix.columns.iter().zip(cells) {
                                <td>{ button(store, matrix, (row, column), cell) }</td>
                            }
                        </tr>
                    }
                </tbody>
            </table>
            { legend(store, matrix) }
        </>
    }
}

async fn compute(protocol: &str, matrix: &AnomalyMatrix) -> Result<Vec<Vec<Cell>>, SessionError> {
    let mut rows = Vec::new();
    for row in matrix.rows {
        let cells = matrix.columns.iter().map(|column| anomaly_matrix::cell(protocol, row, column));
        rows.push(cells.collect::<Result<_, _>>()?);
        checkpoint().await;
    }
    Ok(rows)
}

/// Returns the symbol of a result, its class and its word key.
fn style(matrix: &AnomalyMatrix, occurrence: Occurrence) -> [&'static str; 3] {
    match occurrence {
        Occurrence::Prevented => ["✓", "tone-good", "anomalies.prevented"],
        Occurrence::Partly => ["!", "tone-warning", matrix.partly],
        Occurrence::Occurs => ["✗", "tone-bad", "anomalies.occurs"],
    }
}

fn button(store: &Store, matrix: &AnomalyMatrix, (row, column): (&Row, &Column), cell: &Cell) -> Html {
    let [symbol, class, result] = style(matrix, cell.occurrence);
    let words = [("anomaly", row.name), ("group", column.group), ("column", column.name), ("result", result)];
    let label =
        store.text(&Text { key: "anomalies.cell", args: words.map(|(name, key)| (name, Arg::Word(key))).into() });
    let address = cell.address.clone();
    let onclick = store.callback(move |store, _| {
        // On a phone, the sheet leaves no room for the run that it opens.
        if store.read_view(View::is_sheet_open) {
            store.update_view(ViewChange::SideOpen(false));
        }
        store.open(&address);
    });
    html! { <button type="button" {class} title={label.clone()} aria-label={label} {onclick}>{ symbol }</button> }
}

fn legend(store: &Store, matrix: &AnomalyMatrix) -> Html {
    let results = [Occurrence::Prevented, Occurrence::Occurs, Occurrence::Partly].map(|result| style(matrix, result));
    let mut entries: Vec<_> = results.iter().map(|[symbol, _, word]| (*symbol, *word)).collect();
    for column in matrix.columns {
        entries.retain(|(symbol, _)| *symbol != column.abbreviation);
        entries.push((column.abbreviation, column.name));
    }
    html! {
        <p class="note anomalies-legend">
            for (symbol, word) in entries {
                <span><b>{ symbol }</b>{ " " }{ store.word(word) }</span>
            }
        </p>
    }
}
