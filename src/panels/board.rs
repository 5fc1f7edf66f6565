//! A protocol's board: a table of the data that each process holds.

use super::matrix::cell_classes;
use super::widgets::widget;
use crate::i18n::count;
use crate::store::Store;
use crate::ui::elements::scroll_region;
use consistory_scene::{Board, Strip, text};
use yew::prelude::*;

/// Renders the widgets, the table and a note that explains the table and counts the omitted rows and columns.
pub(super) fn board(store: &Store, board: &Board) -> Html {
    let omitted = ["board.more-rows", "board.more-columns"].into_iter().zip(board.left_out);
    html! {
        <>
            for (index, item) in board.exhibits.iter().enumerate() {
                <div key={index}>{ widget(store, item) }</div>
            }
            if board.columns.is_empty() {
                if !board.rows.is_empty() { <p class="empty">{ store.word("board.empty") }</p> }
            } else {
                { scroll_region(store, "board.caption", table(store, board)) }
            }
            <p class="note">
                { store.word(board.says) }
                for (key, more) in omitted.filter(|(_, more)| *more > 0) {
                    { " " }{ store.text(&text!(key, count = count(more))) }
                }
            </p>
        </>
    }
}

fn table(store: &Store, board: &Board) -> Html {
    html! {
        <table class="matrix board">
            <thead>
                <tr>
                    <td class="matrix-corner"></td>
                    for heading in &board.columns {
                        <th scope="col">{ store.text(heading) }</th>
                    }
                </tr>
            </thead>
            <tbody>
                for (id, strips) in &board.rows {
                    <tr key={id.0}>
                        <th scope="row" class={store.process_highlight(*id)}>{ store.process_name(*id) }</th>
                        for strip in strips {
                            <td>{ cells(store, strip) }</td>
                        }
                    </tr>
                }
            </tbody>
        </table>
    }
}

fn cells(store: &Store, strip: &Strip) -> Html {
    html! {
        <div class="card-strip">
            if strip.hidden > 0 {
                <span class="cells-hidden">{ format!("+{}", strip.hidden) }</span>
            }
            for cell in &strip.cells {
                <span key={cell.index} class={cell_classes(cell)} title={format!("{}: {}", cell.index, store.text(&cell.title))}>
                    { cell.label.clone() }
                </span>
            }
            if strip.cells.is_empty() {
                <span class="strip-empty">{ "–" }</span>
            }
        </div>
    }
}
