//! The list of pasted statements that are not yet assigned. One click or key puts a statement at the end of the script.

use super::editor::Editor;
use super::{Shown, session_name, session_tone};
use crate::i18n::count;
use crate::ui::elements::button;
use crate::ui::hooks::state_setter;
use consistory_scene::text;
use consistory_sql::document::{Document, Line};
use consistory_sql::editor::Target;
use std::ops::RangeInclusive;
use yew::prelude::*;

pub(super) fn row_id(index: usize) -> String {
    format!("script-unassigned-{index}")
}

/// Renders the first `rows` of the list. `pointed` holds the statements that the button under the pointer would place.
pub(super) fn list(
    shown: &Shown,
    rows: usize,
    pointed: &UseStateHandle<Option<RangeInclusive<usize>>>,
) -> Option<Html> {
    let Shown { editor, worksheet, .. } = shown;
    let store = &editor.store;
    let lines = &worksheet.document.unassigned;
    let last = lines.len().checked_sub(1)?;
    let all = |target| editor.on(move |editor, _| place(editor, 0..=last, target));
    let help = if worksheet.lacks_only_order() { "sql.editor.unassigned.order" } else { "sql.editor.unassigned.help" };
    let row = |(index, line): (usize, &Line)| {
        let run = worksheet.run_ending_at(index);
        let size = run.clone().count();
        let onkeydown = editor.on({
            let run = run.clone();
            move |editor, event| press(editor, &event, run.clone())
        });
        let is_pointed = pointed.as_ref().is_some_and(|pointed| pointed.contains(&index));
        let point = |run: Option<RangeInclusive<usize>>| state_setter(pointed, move |_: PointerEvent| run.clone());
        let down_to_here = store.text(&text!("sql.editor.down_to_here", count = count(size)));
        html! {
            <li key={index} id={row_id(index)} class={classes!(is_pointed.then_some("script-pointed"))} tabindex="0" {onkeydown}>
                <p class="script-context">{ &line.context }</p>
                <div class="script-pasted">
                    <pre>{ &line.text }</pre>
                    <pre class="script-printed">{ &line.printed }</pre>
                </div>
                <div class="script-targets" role="group" aria-label={store.word("sql.editor.this_one")}>
                    { targets(shown, line, &(index..=index)) }
                </div>
                if size > 1 {
                    <div
                        class="script-targets script-run"
                        role="group"
                        aria-label={down_to_here.clone()}
                        onpointerover={point(Some(run.clone()))}
                        onpointerout={point(None)}
                        onpointerup={point(None)}
                    >
                        <span aria-hidden="true">{ down_to_here }</span>
                        { targets(shown, line, &run) }
                    </div>
                }
            </li>
        }
    };
    Some(html! {
        <section class="script-unassigned" aria-labelledby="script-unassigned">
            <div class="script-unassigned-head">
                <h2 id="script-unassigned">{ store.text(&text!("sql.editor.unassigned", count = count(lines.len()))) }</h2>
                if worksheet.lacks_only_order() {
                    { button(store, "button button-small button-primary", "sql.editor.place_all", all(Target::OwnSession)) }
                }
                { button(store, "button button-small", "sql.editor.dismiss_all", all(Target::Dismissed)) }
                <p class="note">{ store.word(help) }</p>
            </div>
            <ol>{ for lines.iter().enumerate().take(rows).map(row) }</ol>
            <p class="note script-keys">{ store.word("sql.editor.unassigned.keys") }</p>
        </section>
    })
}

/// Renders the buttons that place some statements, the last of which is `line`.
fn targets(Shown { editor, .. }: &Shown, line: &Line, indices: &RangeInclusive<usize>) -> Html {
    let target = |class: Classes, label: String, target| {
        let indices = indices.clone();
        let onclick = editor.on(move |editor, _| place(editor, indices.clone(), target));
        html! { <button type="button" class={classes!("button", "button-small", class)} tabindex="-1" {onclick}>{ label }</button> }
    };
    let session_target = |session| {
        let own = (line.session == Some(session)).then_some("script-own");
        target(classes!("script-session", session_tone(session), own), session_name(session), Target::Session(session))
    };
    html! {
        <>
            { for (1..=Document::SESSIONS_MAX).map(session_target) }
            { target(Classes::new(), editor.store.word("sql.editor.to_tables"), Target::Tables) }
            { target(Classes::new(), editor.store.word("sql.editor.dismiss"), Target::Dismissed) }
        </>
    }
}

/// Places statements, and moves the focus to the one that takes their place.
fn place(editor: &Editor, indices: RangeInclusive<usize>, target: Target) {
    let first = *indices.start();
    let mut left = 0;
    editor.change(|worksheet| {
        worksheet.assign(indices, target);
        left = worksheet.document.unassigned.len();
    });
    editor.focus(left.checked_sub(1).map_or_else(|| super::BODY_ID.to_owned(), |last| row_id(first.min(last))));
}

/// Handles a key on the last statement of `run`.
fn press(editor: &Editor, event: &KeyboardEvent, run: RangeInclusive<usize>) {
    if event.ctrl_key() || event.meta_key() || event.alt_key() {
        return;
    }
    let index = *run.end();
    let indices = if event.shift_key() { run } else { index..=index };
    // With Shift, only the key's code tells its digit.
    let digit = event.key().parse().ok().or_else(|| event.code().strip_prefix("Digit")?.parse().ok());
    match (event.key().as_str(), digit) {
        (_, Some(session)) => place(editor, indices, Target::Session(session)),
        ("Enter", _) => place(editor, indices, Target::OwnSession),
        ("t" | "T", _) => place(editor, indices, Target::Tables),
        ("x" | "X" | "Delete" | "Backspace", _) => place(editor, indices, Target::Dismissed),
        ("ArrowUp", _) => editor.focus(row_id(index.saturating_sub(1))),
        ("ArrowDown", _) => editor.focus(row_id(index + 1)),
        _ => return,
    }
    event.prevent_default();
}
