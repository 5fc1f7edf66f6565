//! The statements of a script in their order, each with its database session and the buttons that move it.

use crate::store::Store;
use crate::ui::elements::{button, tone_class};
use crate::ui::form::{choices, input_value};
use crate::ui::icons::shape;
use consistory_scene::{Text, Tone};
use consistory_session::words::args::count;
use consistory_sql::reading::{Line, Reading};
use std::rc::Rc;
use web_sys::HtmlTextAreaElement;
use yew::prelude::*;

// The icons, as SVG paths.
const UP_ICON: &str = "M8 13V3M4 7l4-4 4 4";
const DOWN_ICON: &str = "M8 3v10M4 9l4 4 4-4";
const REMOVE_ICON: &str = "M4 4l8 8M12 4l-8 8";

/// The session of a newly added statement.
const FIRST_SESSION: u8 = 1;

/// Turns events into changes of a script's statements. A `Reading` is the script split into its setup and statements.
struct Editor {
    reading: Reading,
    on_change: Callback<Reading>,
}

impl Editor {
    /// Returns a callback that applies `change` to a copy of the statements, and emits the changed reading.
    fn callback<E: 'static>(self: &Rc<Self>, change: impl Fn(&mut Vec<Line>, E) + 'static) -> Callback<E> {
        let editor = self.clone();
        self.on_change.reform(move |event| {
            let mut next = editor.reading.clone();
            change(&mut next.lines, event);
            next
        })
    }
}

/// Renders the list. `faulty` is the index of the statement that has an error, if any.
pub(super) fn list(store: &Store, reading: &Reading, faulty: Option<usize>, on_change: &Callback<Reading>) -> Html {
    let editor = Rc::new(Editor { reading: reading.clone(), on_change: on_change.clone() });
    // `Line::new` needs the existing lines to choose an unused id.
    let add = editor.callback(|lines, _| lines.push(Line::new(lines, FIRST_SESSION, "BEGIN".to_owned())));
    html! {
        <>
            <p id="script-statements">{ store.word("sql.script.statements") }</p>
            <ol class="script-lines" aria-labelledby="script-statements">
                for index in 0..reading.lines.len() {
                    { line(store, &editor, index, faulty == Some(index)) }
                }
            </ol>
            { button(store, "button button-small script-add", "sql.script.add", add) }
        </>
    }
}

/// Renders one statement: the choice of its session, its text, and the buttons that move or remove it.
fn line(store: &Store, editor: &Rc<Editor>, index: usize, is_faulty: bool) -> Html {
    let lines = &editor.reading.lines;
    let Line { id, session, text, .. } = &lines[index];
    let numbered_label = |key| store.text(&Text::key(key).with("number", count(index + 1)));
    // The list of choices always includes the statement's own session, even if its number is above the limit.
    let last_session = Reading::SESSIONS_MAX.max(*session);
    let sessions = (1..=last_session).map(|number| (number.to_string(), format!("T{number}"))).collect();
    let on_session = editor.callback(move |lines, event: Event| {
        lines[index].session = input_value(&event).parse().unwrap_or(FIRST_SESSION);
    });
    let oninput = editor.callback(move |lines, event: InputEvent| {
        lines[index].text = event.target_unchecked_into::<HtmlTextAreaElement>().value();
    });
    // The sessions T1 to T4 are indented by 0 to 3 steps. Any later session is indented like T4.
    let indent = session.saturating_sub(1).min(3);
    let control = |key, icon, is_enabled: bool, onclick: Callback<MouseEvent>| {
        let onclick = is_enabled.then_some(onclick);
        let disabled = (!is_enabled).then_some("true");
        html! {
            <button type="button" class="prompt-button" aria-label={numbered_label(key)} title={numbered_label(key)} aria-disabled={disabled} {onclick}>
                { shape("icon", icon) }
            </button>
        }
    };
    // `Tone::epoch` picks a colour by number.
    let session_colour = tone_class(Tone::epoch((*session).into()));
    let is_removable = true;
    html! {
        <li key={*id} class={classes!("script-line", session_colour)} ~style={format!("--session:{indent}")}>
            { choices(None, Some(numbered_label("sql.script.session")), sessions, &session.to_string(), on_session) }
            <textarea
                class="input script-sql"
                rows="1"
                aria-label={numbered_label("sql.script.statement")}
                aria-invalid={is_faulty.then_some("true")}
                spellcheck="false"
                autocapitalize="off"
                value={text.clone()}
                {oninput}
            />
            { control("sql.script.earlier", UP_ICON, index > 0, editor.callback(move |lines, _| lines.swap(index - 1, index))) }
            { control("sql.script.later", DOWN_ICON, index + 1 < lines.len(), editor.callback(move |lines, _| lines.swap(index, index + 1))) }
            { control("sql.script.remove", REMOVE_ICON, is_removable, editor.callback(move |lines, _| drop(lines.remove(index)))) }
        </li>
    }
}
