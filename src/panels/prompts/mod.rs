//! The SQL prompts. The diagram has a column for each client, and reserves a box for the client's prompt below it.

mod field;
mod submit;

use crate::cluster::EditorBoxes;
use crate::store::Panel;
use crate::ui::elements::{style_of, symbol_button, text_button};
use crate::ui::hooks::{Watch, use_store};
use crate::ui::icons::shape;
use consistory_kernel::ProcessId;
use consistory_scene::{Rect, text};
use consistory_session::Topics;
use field::{Field, Status};
use std::sync::Once;
pub(crate) use submit::submit;
use yew::prelude::*;

/// The greatest number of lines that a prompt shows at once.
const LINES_MAX: usize = 8;
/// The width that a prompt needs for typing, in pixels. A narrower prompt expands while it contains any text.
const TYPING_WIDTH: f64 = 240.0;

/// The least width at which the script button shows its name instead of an icon.
const LABELLED_WIDTH: f64 = 340.0;

// The icons, as SVG paths.
const SCRIPT_ICON: &str = "M3 4h6M7 8h6M3 12h6";
const PREVIOUS_ICON: &str = "M8 13V3M4 7l4-4 4 4";
const RUN_ICON: &str = "M13 3v6H3M6 6 3 9l3 3";

/// The prompts of all clients that the diagram has a column for.
#[component]
pub(crate) fn Prompts() -> Html {
    static INSTALL: Once = Once::new();
    crate::ui::install(&INSTALL, &[consistory_sql::WORDS], include_str!("../../../styles/prompts.css"));
    let EditorBoxes(boxes) = use_context().expect("the cluster view provides the boxes of its editors");
    // The prompts stand side by side in a row. `row` is the bounding box of all prompts.
    let row = boxes.iter().map(|(_, rect)| *rect).reduce(Rect::union).unwrap_or_default();
    let last_client = boxes.last().map(|(client, _)| *client);
    let prompt = |&(client, rect): &(ProcessId, Rect)| {
        html! { <Prompt key={client.0} {client} {rect} {row} opens_script={Some(client) == last_client} /> }
    };
    boxes.iter().map(prompt).collect()
}

#[derive(PartialEq, Properties)]
struct PromptProps {
    client: ProcessId,
    rect: Rect,
    /// The bounding box of all prompts. A prompt expands to the width of this box while its text or message needs the
    /// room.
    row: Rect,
    /// Whether this prompt has the button that opens the script editor.
    opens_script: bool,
}

#[component]
fn Prompt(&PromptProps { client, rect, row, opens_script }: &PromptProps) -> Html {
    let store = &use_store(Watch::topics(Topics::PARAMETERS));
    let redraw = use_force_update();
    let field = use_memo(store.clone(), |store| Field::new(store.clone(), client, redraw));
    let restored = field.clone();
    use_effect_with((), move |()| restored.restore_input());
    let client_text = |key| store.text(&text!(key, client));
    let text = field.text();
    let line_count = text.split('\n').count().min(LINES_MAX);
    let has_room_for_typing = rect.width >= TYPING_WIDTH;
    let text_needs_room = !has_room_for_typing && !text.is_empty();
    let is_expanded = line_count > 1 || text_needs_room;
    let status = field.status();
    let is_refused = matches!(status, Status::Refused(_));
    // A message with the class `sr-only` is invisible, but screen readers announce it.
    let (class, message) = match status {
        Status::Idle => ("sr-only", String::new()),
        Status::Loading => ("prompt-message", store.word("app.loading")),
        Status::Done(report) if report.is_queued => ("prompt-message", client_text("sql.prompt.queued")),
        Status::Done(report) if !report.notes.is_empty() => ("prompt-message", report.notes),
        Status::Done(report) => ("sr-only", report.results),
        Status::Refused(problem) => ("prompt-message prompt-error", store.problem_text(&problem)),
    };
    let button =
        |title, icon, onclick| symbol_button(store, "prompt-button", title, None, shape("icon", icon), onclick);
    let opens_script = opens_script && store.has_script_editor();
    let open_script = store.callback(|store, _| store.show_panel(Panel::Script));
    let style =
        format!("{};--row-left:{:.0}px;--row-width:{:.0}px", style_of(rect), row.left() - rect.left(), row.width);
    html! {
        <div class={classes!("prompt", is_expanded.then_some("prompt-wide"))} ~{style} role="group" aria-label={store.process_name(client)}>
            <p {class} aria-live="polite">{ message }</p>
            <div class="prompt-field" onmousedown={field.on(|field, event| field.keep_focus(&event))}>
                <span aria-hidden="true">{ store.process_name(client) }{ ">" }</span>
                <textarea
                    ref={&field.node}
                    rows={line_count.to_string()}
                    aria-label={client_text("sql.prompt.label")}
                    aria-invalid={is_refused.then_some("true")}
                    placeholder={if has_room_for_typing { store.word("sql.prompt.placeholder") } else { "SQL".to_owned() }}
                    title={store.word("sql.prompt.help")}
                    wrap="off"
                    spellcheck="false"
                    autocomplete="off"
                    autocorrect="off"
                    autocapitalize="off"
                    enterkeyhint="send"
                    onfocus={field.on(|field, _| field.prepare())}
                    oninput={field.on(|field, event| field.input(&event))}
                    onkeydown={field.on(|field, event| field.press(&event))}
                />
                { button("sql.prompt.previous", PREVIOUS_ICON, field.on(|field, _| field.recall_previous())) }
                if !text.is_empty() {
                    { button("sql.prompt.run", RUN_ICON, field.on(|field, _| field.run())) }
                } else if opens_script && rect.width >= LABELLED_WIDTH {
                    { text_button("prompt-script", "script", store.word("panel.script"), open_script) }
                } else if opens_script {
                    { symbol_button(store, "prompt-script", "panel.script", None, shape("icon", SCRIPT_ICON), open_script) }
                }
            </div>
        </div>
    }
}
