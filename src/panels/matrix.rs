//! The log matrix: a row per node, a column per index, and the leader's progress for each follower.

use super::board::board;
use crate::store::{Store, ViewChange};
use crate::ui::elements::{empty, row_button, scroll_region, tone_class};
use crate::ui::hooks::{Watch, use_store};
use crate::ui::lazy::{LazyId, lazy};
use consistory_kernel::Time;
use consistory_scene::{Arg, Cell, LogKind, Matrix, MatrixRow, Text, text};
use consistory_session::{Selection, Topics, anomaly_matrix};
use yew::prelude::*;

/// Returns the description of a cell. `commit` is the commit time, and whether the cell's node knows of the commit.
fn cell_title(store: &Store, kind: LogKind, cell: &Cell, commit: Option<(Time, bool)>) -> String {
    let (location, committed, uncommitted) = match kind {
        LogKind::Entries => ("matrix.cell", "matrix.committed", "matrix.uncommitted"),
        LogKind::Records => ("matrix.record", "matrix.stable", "matrix.volatile"),
    };
    let epoch = cell.label.parse().ok().and_then(|epoch| store.read(|session| session.epoch_text(epoch)));
    let location = text!(
        location,
        index = Arg::Number(i64::from(cell.index)),
        term = epoch.map_or_else(|| cell.label.clone(), |epoch| store.text(&epoch)),
        title = store.text(&cell.title)
    );
    let mut title = store.text(&location);
    let mut append = |text: Text| {
        title.push_str(", ");
        title.push_str(&store.text(&text));
    };
    append(match commit {
        Some((time, true)) => text!("matrix.committed-at", time = Arg::Time(time)),
        Some((time, false)) => text!("matrix.committed-elsewhere", time = Arg::Time(time)),
        None => Text::key(if cell.committed { committed } else { uncommitted }),
    });
    if cell.applied {
        append(Text::key("matrix.applied"));
    }
    title
}

pub(super) fn cell_classes(cell: &Cell) -> Classes {
    let state = if cell.committed { "cell-committed" } else { "cell-open" };
    classes!("cell", tone_class(cell.tone), state, cell.applied.then_some("cell-applied"))
}

/// Renders a log cell, or an empty slot for `None`.
pub(super) fn cell_html(store: &Store, kind: LogKind, cell: Option<&Cell>, commit: Option<(Time, bool)>) -> Html {
    let Some(cell) = cell else {
        return html! { <span class="cell cell-empty"><span class="sr-only">{ store.word("matrix.empty-cell") }</span></span> };
    };
    let title = cell_title(store, kind, cell, commit);
    html! {
        <span class={cell_classes(cell)} title={title.clone()}>
            <span aria-hidden="true">{ cell.label.clone() }</span>
            <span class="sr-only">{ title }</span>
        </span>
    }
}

/// Renders a cell as a button that selects the entry.
fn entry(store: &Store, matrix: &Matrix, row: &MatrixRow, index: u32) -> Html {
    let kind = matrix.kind;
    let Some(cell) = row.cells.iter().find(|cell| cell.index == index) else {
        return cell_html(store, kind, None, None);
    };
    let select = store.action(ViewChange::Select(Some(Selection::Entry(row.id, index))));
    let point = |to| store.action(ViewChange::Point(to));
    let here = Some(Selection::Entry(row.id, index));
    html! {
        <span onmouseenter={point(here)} onmouseleave={point(None)}>
            { row_button("cell-button", None, None, cell_html(store, kind, Some(cell), matrix.commit_of(cell)), select) }
        </span>
    }
}

fn row_html(store: &Store, matrix: &Matrix, row: &MatrixRow) -> Html {
    html! {
        <tr key={row.id.0}>
            <th scope="row" class={store.process_highlight(row.id)}>{ row.name.clone() }</th>
            for index in matrix.first..matrix.first + matrix.columns {
                <td key={index}>{ entry(store, matrix, row, index) }</td>
            }
            for (position, value) in row.extra.iter().enumerate() {
                <td key={position} class="matrix-extra">{ value.clone() }</td>
            }
        </tr>
    }
}

fn table(store: &Store, matrix: &Matrix) -> Html {
    html! {
        <table class="matrix">
            <thead>
                <tr>
                    <td class="matrix-corner"></td>
                    for index in matrix.first..matrix.first + matrix.columns {
                        <th key={index} scope="col">{ index }</th>
                    }
                    for (position, heading) in matrix.extra.iter().enumerate() {
                        <th key={position} scope="col" class="matrix-extra">{ store.text(heading) }</th>
                    }
                </tr>
            </thead>
            <tbody>for row in &matrix.rows { { row_html(store, matrix, row) } }</tbody>
        </table>
    }
}

/// Returns the CSS classes and the label key of each cell style.
pub(crate) fn legend(kind: LogKind) -> &'static [(&'static str, &'static str)] {
    match kind {
        LogKind::Entries => &[
            ("cell cell-open tone-neutral", "matrix.legend-uncommitted"),
            ("cell cell-committed tone-neutral", "matrix.legend-committed"),
            ("cell cell-committed cell-applied tone-neutral", "matrix.legend-applied"),
        ],
        LogKind::Records => &[
            ("cell cell-open tone-neutral", "matrix.legend-volatile"),
            ("cell cell-committed tone-neutral", "matrix.legend-stable"),
        ],
    }
}

/// The logs of all nodes side by side, followed by their other state.
#[component]
pub(crate) fn LogMatrix() -> Html {
    let store = &use_store(Watch::topics(Topics::FEED).and_view());
    let (matrix, board_data) = store.read(|session| (session.matrix(), session.board()));
    if matrix.is_none() && board_data.is_none() {
        return empty(store, "matrix.none");
    }
    matrix
        .iter()
        .map(|matrix| logs(store, matrix))
        .chain(store.read(|session| anomaly_matrix::of(session.protocol())).map(|_| lazy(LazyId::Anomalies)))
        .chain(board_data.iter().map(|board_data| board(store, board_data)))
        .collect()
}

fn logs(store: &Store, matrix: &Matrix) -> Html {
    if matrix.rows.iter().all(|row| row.cells.is_empty()) {
        return empty(store, "matrix.empty");
    }
    html! {
        <>
            { scroll_region(store, "matrix.caption", table(store, matrix)) }
            <ul class="legend">
                for (class, word) in legend(matrix.kind).iter().copied() {
                    <li key={word}><span {class} aria-hidden="true"></span>{ store.word(word) }</li>
                }
            </ul>
        </>
    }
}
