//! The statements of a script in their order, with a column for each session. On a phone they are one list.

use super::drag::Dragging;
use super::editor::Editor;
use super::fields::{Input, SqlField, is_enter, on_pasted_script};
use super::{ERROR_ID, Shown, results, session_name, session_tone};
use crate::i18n::count;
use crate::ui::elements::symbol_button;
use crate::ui::form::{choices, input_value};
use crate::ui::hooks::{Watch, state_setter, use_store};
use crate::ui::icons::shape;
use consistory_scene::text;
use consistory_session::words::args::plain;
use consistory_sql::Engine;
use consistory_sql::document::{Document, Line, Place};
use consistory_sql::editor::{LineOutcome, has_several_sessions};
use std::rc::Rc;
use yew::prelude::*;

// The icons, as SVG paths.
const GRIP_ICON: &str = "M6 4h.01M10 4h.01M6 8h.01M10 8h.01M6 12h.01M10 12h.01";
const ADD_ICON: &str = "M8 3v10M3 8h10";
const UP_ICON: &str = "M8 13V3M4 7l4-4 4 4";
const DOWN_ICON: &str = "M8 3v10M4 9l4 4 4-4";
const REMOVE_ICON: &str = "M4 4l8 8M12 4l-8 8";

pub(super) fn grip_id(index: usize) -> String {
    format!("script-grip-{index}")
}

fn text_id(index: usize) -> String {
    format!("script-line-{index}")
}

/// Renders the first `rows` statements. `columns` may include sessions without statements, which `add_column` adds.
pub(super) fn grid(
    shown: &Rc<Shown>,
    rows: usize,
    dragging: &Dragging,
    columns: u8,
    add_column: Option<Callback<MouseEvent>>,
) -> Html {
    let (editor, store) = (&shown.editor, &shown.editor.store);
    let input = |session: u8| {
        let label = store.text(&text!("sql.editor.new", session = plain(session_name(session))));
        let (placeholder, title) = (store.word("sql.editor.new_hint"), store.word("sql.editor.new_help"));
        html! {
            <label key={session} class={classes!("script-input", session_tone(session))}>
                <span aria-hidden="true">{ session_name(session) }{ ">" }</span>
                <Input editor={editor.clone()} session={Some(session)} {label} {placeholder} {title} />
            </label>
        }
    };
    html! {
        <div class="script-grid" ~style={format!("--columns:{columns}")}>
            if let Some(onclick) = add_column {
                { symbol_button(store, "script-tool script-add", "sql.editor.add_session", None, shape("icon", ADD_ICON), onclick) }
            }
            <div class="script-heads" aria-hidden="true">
                for session in 1..=columns {
                    <span class={session_tone(session)}>{ session_name(session) }</span>
                }
            </div>
            <ol
                ref={&dragging.list}
                class="script-lines"
                aria-label={store.word("sql.editor.statements")}
                onpointermove={dragging.on_move()}
                onpointerup={dragging.on_release(editor)}
                onpointercancel={state_setter(&dragging.state, |_: PointerEvent| None)}
            >
                for index in 0..rows {
                    <Statement key={index} shown={shown.clone()} {index} dragging={dragging.clone()} is_dragging={dragging.state.is_some()} {columns} />
                }
            </ol>
            <div class="script-inputs">{ for (1..=columns).map(input) }</div>
        </div>
    }
}

#[derive(Properties)]
struct StatementProps {
    shown: Rc<Shown>,
    index: usize,
    dragging: Dragging,
    is_dragging: bool,
    columns: u8,
}

impl StatementProps {
    /// Returns all that the row shows. Returns `None` for the rare rows that depend on more.
    fn content(&self) -> Option<(&Line, Option<&LineOutcome>, Engine, u8)> {
        let Self { shown, index, is_dragging, columns, .. } = self;
        let has_fault = shown.outcome.script.as_ref().is_err_and(|fault| fault.place == Place::Line(*index));
        let is_plain = !has_fault && !is_dragging && shown.offers.plans.iter().all(|(line, _)| line != index);
        let line = &shown.worksheet.document.lines[*index];
        is_plain.then(|| (line, shown.outcome.lines.get(*index), shown.worksheet.engine, *columns))
    }
}

/// A long script renders only the rows that have changed.
impl PartialEq for StatementProps {
    fn eq(&self, other: &Self) -> bool {
        self.content().is_some_and(|content| Some(content) == other.content())
    }
}

#[component]
fn Statement(&StatementProps { ref shown, index, ref dragging, columns, .. }: &StatementProps) -> Html {
    use_store(Watch::SETTINGS);
    let line = &shown.worksheet.document.lines[index];
    Row { shown, index, line, session: line.session.unwrap_or(1) }.render(dragging, columns)
}

struct Row<'a> {
    shown: &'a Shown,
    index: usize,
    line: &'a Line,
    session: u8,
}

impl Row<'_> {
    fn render(&self, dragging: &Dragging, columns: u8) -> Html {
        let &Self { shown, index, session, .. } = self;
        let editor = &shown.editor;
        let fault = results::fault(shown, &Place::Line(index));
        let drag = dragging.state.filter(|drag| drag.offset != (0.0, 0.0));
        let offset = drag.filter(|drag| drag.from == index).map(|drag| drag.offset);
        let (x, y) = offset.unwrap_or_default();
        let count = shown.worksheet.document.lines.len();
        let drop_class = drag.and_then(|drag| match drag.before {
            before if before == index => Some("script-drop-above"),
            before => (before == count && index + 1 == count).then_some("script-drop-below"),
        });
        let class = classes!(
            "script-line",
            session_tone(session),
            drop_class,
            fault.as_ref().map(|_| "script-faulty"),
            offset.map(|_| "script-dragged"),
            (session == columns).then_some("script-last-column"),
        );
        let style =
            format!("--session:{session};--drop:{};--x:{x:.0}px;--y:{y:.0}px", drag.map_or(0, |drag| drag.session));
        html! {
            <li {class} ~{style}>
                <span class="script-number" aria-hidden="true">{ index + 1 }</span>
                <div class="script-cell">
                    <button
                        id={grip_id(index)}
                        type="button"
                        class="script-tool script-grip"
                        aria-label={self.label("sql.editor.grip")}
                        title={editor.store.word("sql.editor.grip_help")}
                        onpointerdown={dragging.on_press(index, session)}
                        onkeydown={editor.on(move |editor, event| press_on_grip(editor, &event, index, session))}
                    >
                        { shape("icon", GRIP_ICON) }
                    </button>
                    { self.session_list() }
                    <div class="script-statement">
                        { self.text(fault.is_some()) }
                        if let Some(line) = shown.outcome.lines.get(index).filter(|_| !self.line.text.is_empty()) {
                            { results::responses(&editor.store, line) }
                        }
                        { self.values() }
                    </div>
                </div>
                <>{ for (1..=columns).filter(|other| *other != session).map(|other| self.move_button(other)) }</>
                { self.tools() }
                <div class="script-remarks">{ fault }{ results::remarks(shown, index) }</div>
            </li>
        }
    }

    fn label(&self, key: &'static str) -> String {
        let text = text!(key, number = count(self.index + 1));
        self.shown.editor.store.text(&text.with("session", plain(session_name(self.session))))
    }

    fn text(&self, has_error: bool) -> Html {
        let &Self { shown: Shown { editor, worksheet, .. }, index, session, .. } = self;
        let engine = worksheet.engine;
        let field = SqlField {
            id: text_id(index),
            label: self.label("sql.editor.statement"),
            text: self.line.text.clone(),
            error: has_error.then_some(ERROR_ID),
            on_text: editor.on(move |editor, text| {
                editor.type_in(text_id(index), |worksheet| worksheet.edit(index, |line| line.text = text));
            }),
            onkeydown: Some(editor.on(move |editor, event| press_in_text(editor, &event, index, session))),
            onpaste: Some(on_pasted_script(editor, move |text| has_several_sessions(text, engine))),
            ..SqlField::default()
        };
        field.render()
    }

    /// Renders a field for the value of each placeholder.
    fn values(&self) -> Html {
        let &Self { shown: Shown { editor, worksheet, .. }, index, line, .. } = self;
        let field = |(position, name): (usize, String)| {
            let label = text!("sql.editor.value", name = plain(&name), number = count(index + 1));
            let oninput = editor.on(move |editor, event: InputEvent| {
                let field = format!("{}-{position}", text_id(index));
                editor.type_in(field, |worksheet| worksheet.set_value(index, position, input_value(&event)));
            });
            html! {
                <label class="script-value">
                    { name }{ " =" }
                    <input
                        class="input"
                        aria-label={editor.store.text(&label)}
                        placeholder={editor.store.word("sql.editor.value_hint")}
                        spellcheck="false"
                        autocapitalize="off"
                        value={line.values.get(position).cloned().unwrap_or_default()}
                        {oninput}
                    />
                </label>
            }
        };
        html! { <div class="script-values">{ for line.placeholders(worksheet.engine).into_iter().enumerate().map(field) }</div> }
    }

    /// Renders the choice of the session, which a phone shows instead of columns.
    fn session_list(&self) -> Html {
        let &Self { shown: Shown { editor, .. }, index, session, .. } = self;
        let sessions =
            (1..=Document::SESSIONS_MAX.max(session)).map(|session| (session.to_string(), session_name(session)));
        let onchange = editor.on(move |editor, event: Event| {
            editor
                .change(|worksheet| worksheet.move_line(index, index, input_value(&event).parse().unwrap_or(session)));
        });
        choices(None, Some(self.label("sql.editor.session")), sessions.collect(), &session.to_string(), onchange)
    }

    /// Renders the empty cell of another session, which moves the statement there.
    fn move_button(&self, session: u8) -> Html {
        let (editor, index) = (&self.shown.editor, self.index);
        let label = text!("sql.editor.move_to", session = plain(session_name(session)));
        let onclick = editor.on(move |editor, _| move_line(editor, index, index, session, grip_id));
        html! {
            <button type="button" class="script-move" tabindex="-1" ~style={format!("--other:{session}")} {onclick}>
                { editor.store.text(&label) }
            </button>
        }
    }

    /// Renders the buttons that do what the keys on the grip do.
    fn tools(&self) -> Html {
        let &Self { shown: Shown { editor, .. }, index, session, .. } = self;
        let tool = |key, icon, onclick: Callback<MouseEvent>| {
            html! {
                <button type="button" class="script-tool" tabindex="-1" aria-label={self.label(key)} title={self.label(key)} {onclick}>
                    { shape("icon", icon) }
                </button>
            }
        };
        html! {
            // Safari does not focus a pressed button, so the row would lose the focus and hide its buttons.
            <div class="script-tools" onmousedown={|event: MouseEvent| event.prevent_default()}>
                { tool("sql.editor.insert", ADD_ICON, editor.on(move |editor, _| insert(editor, index, session))) }
                { tool("sql.editor.earlier", UP_ICON, editor.on(move |editor, _| move_line(editor, index, index.saturating_sub(1), session, grip_id))) }
                { tool("sql.editor.later", DOWN_ICON, editor.on(move |editor, _| move_line(editor, index, index + 1, session, grip_id))) }
                { tool("sql.editor.remove", REMOVE_ICON, editor.on(move |editor, _| editor.change(|worksheet| worksheet.remove(index)))) }
            </div>
        }
    }
}

/// Moves a statement, and the focus to the part of it whose id `focused` gives.
fn move_line(editor: &Editor, from: usize, to: usize, session: u8, focused: fn(usize) -> String) {
    editor.change(|worksheet| worksheet.move_line(from, to, session));
    editor.focus(focused(to));
}

fn insert(editor: &Editor, index: usize, session: u8) {
    editor.change(|worksheet| worksheet.insert(index, session, ""));
    editor.focus(text_id(index));
}

fn press_on_grip(editor: &Editor, event: &KeyboardEvent, index: usize, session: u8) {
    if event.ctrl_key() || event.meta_key() {
        return;
    }
    match event.key().as_str() {
        "ArrowUp" => move_line(editor, index, index.saturating_sub(1), session, grip_id),
        "ArrowDown" => move_line(editor, index, index + 1, session, grip_id),
        "ArrowLeft" => move_line(editor, index, index, session - 1, grip_id),
        "ArrowRight" => move_line(editor, index, index, session.saturating_add(1), grip_id),
        "Delete" | "Backspace" => editor.change(|worksheet| worksheet.remove(index)),
        "+" => insert(editor, index, session),
        "Enter" => editor.focus(text_id(index)),
        key => match key.parse() {
            Ok(session) => move_line(editor, index, index, session, grip_id),
            Err(_) => return,
        },
    }
    event.prevent_default();
}

fn press_in_text(editor: &Rc<Editor>, event: &KeyboardEvent, index: usize, session: u8) {
    match event.key().as_str() {
        _ if event.is_composing() => return,
        _ if is_enter(event) => editor.run_typed(),
        "ArrowUp" if event.alt_key() => move_line(editor, index, index.saturating_sub(1), session, text_id),
        "ArrowDown" if event.alt_key() => move_line(editor, index, index + 1, session, text_id),
        "Escape" => editor.focus(grip_id(index)),
        _ => return,
    }
    event.prevent_default();
}
