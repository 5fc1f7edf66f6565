//! A comparison: several runs side by side on one clock, with their results, their metrics and a shared script.
//!
//! The page's store holds the comparison as a single session that drives all of its runs, so playback, the timeline,
//! shortcuts, links and the embedding API need no special case. Each cluster view has its own store, which shares its
//! run with the comparison and follows the page's clock.

mod command_form;
mod metrics;
mod results;
mod sides;

use crate::app::autosave::decode;
use crate::panels::feed::event_button;
use crate::store::RunRequest;
use crate::store::action::Action;
use crate::store::loader::Opening;
use crate::store::pace::shows_steps;
use crate::store::view::{SPEED_DEFAULT, SPEED_FOR_LONG_RUNS};
use crate::store::{Dialog, Store, ViewChange};
use crate::ui::elements::{aria_bool, button, dialog_button, subtitle, toggle_button};
use crate::ui::hooks::{Watch, state_setter, use_font_scale, use_size, use_store};
use crate::ui::lazy::{LazyId, lazy};
use command_form::CommandForm;
use consistory_kernel::Time;
use consistory_scene::Text;
use consistory_session::comparison::{ComparedRun, ComparisonRun, Measurement, ResultRow};
use consistory_session::{Command, Session, Topics};
use metrics::{is_checking, metrics_table, use_measurements};
use sides::Side;
use web_sys::Storage;
use yew::prelude::*;

/// The least width of a system's column, and the least height of the view, for cluster views above the results. In
/// unscaled CSS pixels.
const COLUMN_WIDTH_MIN: f64 = 184.0;
const COLUMNS_HEIGHT_MIN: f64 = 380.0;
/// The width of the page's margins, in unscaled CSS pixels.
const MARGINS: f64 = 28.0;
/// The width of each column's border and gap, in unscaled CSS pixels.
const COLUMN_BORDER: f64 = 6.0;
/// A column below this width is too narrow for a card's buttons in one line. In unscaled CSS pixels.
const NARROW_WIDTH: f64 = 256.0;
/// A view below this width shows one system at a time. In unscaled CSS pixels.
const SINGLE_WIDTH: f64 = 550.0;
/// The most systems whose results have a column each in such a view.
const SINGLE_COLUMNS_MAX: usize = 4;
/// The most systems whose rows in the table of results have room for their trade-offs.
const TABLE_TRADE_OFFS_MAX: usize = 3;

/// The runs of a comparison, side by side.
#[component]
pub(crate) fn ComparisonView() -> Html {
    // The feed is notified whenever a run advances, at most ten times a second.
    let store = &use_store(Watch::topics(Topics::PARAMETERS.and(Topics::FEED).and(Topics::TIMELINE)).and_view());
    let root = use_node_ref();
    let size @ (width, height) = use_size(&root);
    let scale = use_font_scale(size);
    let is_expanded = use_state(|| false);
    let (shown, on_pick) = use_shown_system(store);
    let (measurements, checked) = use_measurements(store);
    // The number of scripted commands that each run skips.
    let left_out: Vec<usize> = store.read(|session| entries(session).iter().map(|entry| entry.left_out).collect());
    let sides = use_memo(store.run_id(), |_| {
        let side = |(index, entry): (usize, &ComparedRun)| Side::new(store, index, entry);
        store.read(|session| entries(session).iter().enumerate().map(side).collect::<Vec<_>>())
    });
    let diagram_width = *use_memo(store.run_id(), |_| sides.iter().map(Side::least_width).fold(0.0, f64::max));

    // Comparisons last longer than single runs, so they play faster by default.
    use_effect_with((store.clone(), store.run_id()), |(store, _)| {
        if store.read_view(|view| view.speed == SPEED_DEFAULT) {
            store.update_view(ViewChange::Speed(SPEED_FOR_LONG_RUNS));
        }
        if let Some(name) = store.read(|session| session.as_contest()?.viewer())
            && store.viewer().is_none()
        {
            store.view_as_named(name);
        }
    });

    use_effect_with(store.clone(), keep_earlier_run);

    // Escape clears the selection in every run.
    let selectable = sides.clone();
    let onkeydown = Callback::from(move |event: KeyboardEvent| {
        if event.key() == "Escape" {
            selectable.iter().for_each(|side| side.store.update_view(ViewChange::Select(None)));
        }
    });
    let results = store.read(|session| {
        let comparison = session.as_contest();
        comparison.map(|comparison| comparison.results(&measurements, &|text| store.text(text))).unwrap_or_default()
    });
    let is_busy = is_checking(&measurements, &checked);
    let is_embedded = store.settings().embedded;
    let systems = u32::try_from(sides.len()).unwrap_or(u32::MAX).max(1);
    let column_width = f64::from(width) / scale / f64::from(systems);
    // The full page scrolls, so it is never too low.
    let is_high = !is_embedded || f64::from(height) >= COLUMNS_HEIGHT_MIN * scale;
    // An embed does not scroll, so it prefers columns of cards to rows of diagrams.
    let is_wide = is_embedded || column_width >= diagram_width + COLUMN_BORDER + MARGINS / f64::from(systems);
    let has_columns = column_width >= COLUMN_WIDTH_MIN && is_wide && is_high;
    let trade_offs = store.read(|session| session.as_contest().map(ComparisonRun::trade_offs).unwrap_or_default());
    let (in_table, in_heads): (&[_], &[_]) =
        if has_columns || trade_offs.len() > TABLE_TRADE_OFFS_MAX { (&[], trade_offs) } else { (trade_offs, &[]) };
    let stages = || {
        html! {
            <div class={classes!("versus-stages", (has_columns && column_width < NARROW_WIDTH).then_some("versus-narrow"))}>
                for (index, (side, left_out)) in sides.iter().zip(&left_out).enumerate() {
                    { side.view(store, *left_out, in_heads.get(index), false) }
                }
            </div>
        }
    };
    let head = if is_embedded { embedded_head(store, (!has_columns).then_some(&is_expanded)) } else { head(store) };
    let is_single = f64::from(width) < SINGLE_WIDTH * scale && is_high;
    let has_viewer = store.viewer().is_some();
    let overview = if has_viewer {
        html! { <div class="versus-viewed">{ lazy(LazyId::NodeView) }{ stages() }</div> }
    } else if is_single && let Some(side) = sides.get(shown) {
        let run = side.view(store, left_out[shown], trade_offs.get(shown), true);
        single(store, [run, picker(store, &measurements, shown, &on_pick)], &measurements, &results, is_busy)
    } else if has_columns {
        html! { <div class="versus-columns">{ head }{ stages() }{ results::in_columns(store, &measurements, &results, is_busy) }</div> }
    } else {
        let stages = if is_embedded && !*is_expanded { Html::default() } else { stages() };
        html! { <div class="versus-rows">{ head }{ results::in_rows(store, &measurements, in_table, &results, is_busy) }{ stages }</div> }
    };
    html! {
        // The scrollbar is inside the measured element, so that its appearance does not change the arrangement.
        <div ref={&root} class="versus-viewport">
            <div class={classes!("versus", (is_single && !has_viewer).then_some("versus-one"))} {onkeydown}>
                if width > 0 && !sides.is_empty() {
                    { overview }
                    if !is_embedded && !has_viewer {
                        <p class="note">{ store.word("versus.hint") }</p>
                        <div class={classes!("versus-below", (systems > 4).then_some("versus-many"))}>
                            { metrics_table(store, &measurements, &checked) }
                            <section class="versus-script" aria-label={store.word("versus.script")}>
                                <CommandForm />
                                <Script />
                            </section>
                        </div>
                    }
                }
            </div>
        </div>
    }
}

/// Returns the runs of a comparison. A single run has none.
fn entries(session: &dyn Session) -> &[ComparedRun] {
    session.as_contest().map_or(&[], ComparisonRun::entries)
}

/// Renders one system's cluster view and the buttons that choose it, above the results of all.
fn single(store: &Store, [run, picker]: [Html; 2], systems: &[Measurement], rows: &[ResultRow], is_busy: bool) -> Html {
    let discussed = rows.iter().filter(|row| row.is_discussed).count().max(1);
    let has_columns = systems.len() <= SINGLE_COLUMNS_MAX;
    let results = if has_columns {
        results::in_columns(store, systems, rows, is_busy)
    } else {
        results::in_rows(store, systems, &[], rows, is_busy)
    };
    let head = if store.settings().embedded { embedded_head(store, None) } else { head(store) };
    html! {
        <div class={classes!("versus-single", (!has_columns).then_some("versus-single-many"))} ~style={format!("--discussed:{discussed}")}>
            { head }
            <div class="versus-stages">{ run }</div>
            { picker }
            { results }
        </div>
    }
}

fn title(store: &Store) -> String {
    let title = store.read(|session| session.story().title);
    title.map_or_else(|| store.word("versus.untitled"), |title| store.text(&title))
}

fn head(store: &Store) -> Html {
    html! {
        <div class="versus-head">
            <h1 class="versus-title">{ title(store) }</h1>
            { dialog_button(store, "button button-small", "header.request", Dialog::Request) }
            { dialog_button(store, "button button-small", "versus.open", Dialog::Comparison) }
            { button(store, "button button-small", "versus.back", store.callback(|store, _| exit(store))) }
            // Where playback pauses at each step, the summary and the current step are above the timeline.
            <p class="versus-summary">{ for introduction(store).map(|text| store.text(&text)) }</p>
        </div>
    }
}

/// Returns the current step of the walkthrough or else the summary, unless they are shown elsewhere.
fn introduction(store: &Store) -> Option<Text> {
    let (walkthrough, step) = store.read(|session| (session.story(), session.current_step()));
    if walkthrough.is_narrated && shows_steps(store) { None } else { step.or(walkthrough.summary) }
}

/// Renders the title of an embedded comparison. If there is no room for the cluster views beside the results, a button
/// toggles them.
fn embedded_head(store: &Store, is_expanded: Option<&UseStateHandle<bool>>) -> Html {
    let toggle = is_expanded.map(|is_expanded| {
        let is_on = **is_expanded;
        let onclick = state_setter(is_expanded, move |_: MouseEvent| !is_on);
        html! {
            <button type="button" class="button button-small" aria-expanded={aria_bool(is_on)} {onclick}>
                { store.word("versus.views") }
            </button>
        }
    });
    html! { <div class="versus-head"><p class="versus-title">{ title(store) }</p>{ for toggle }</div> }
}

/// The shared script. Clicking a command moves the cursor to its time.
#[component]
fn Script() -> Html {
    // Opening a run or editing it notifies every topic.
    let store = &use_store(Watch::topics(Topics::PARAMETERS));
    let commands: Vec<(Time, String)> = store.read(|session| {
        let Some(comparison) = session.as_contest() else { return Vec::new() };
        // The narration is shown step by step.
        let scripted = comparison.comparison().script.iter().filter(|command| !command.statement.starts_with("say "));
        scripted.map(|command| (command.at, command.statement.clone())).collect()
    });
    let line = |(at, statement): &(Time, String)| {
        let content = html! { <code class="versus-statement">{ statement }</code> };
        event_button(store, *at, content, store.action(Action::Navigate(Command::Seek { to: *at })))
    };
    html! {
        <>
            { subtitle(store, "versus.script") }
            <ol class="events">
                for (position, command) in commands.iter().enumerate() {
                    <li key={position} class="event">{ line(command) }</li>
                }
            </ol>
            if commands.is_empty() {
                <p class="empty">{ store.word("versus.script-empty") }</p>
            }
        </>
    }
}

/// The key in the tab's session storage of the run from before the comparison. Unlike Undo, it survives a reload.
const STORAGE_KEY: &str = "consistory.before-comparison";

fn storage() -> Option<Storage> {
    gloo::utils::window().session_storage().ok()?
}

/// Keeps the run from before the comparison for the case of a reload.
fn keep_earlier_run(store: &Store) {
    if let Some((text, storage)) = store.run_before_comparison().zip(storage()) {
        // If storage is full, the browser's Back button still leads to the run.
        let _ = storage.set_item(STORAGE_KEY, &text);
    }
}

/// Returns to the run from before the comparison. If there was none, opens the protocol of the first system.
fn exit(store: &Store) {
    if store.undo_comparison() {
        return;
    }
    let kept = storage().and_then(|storage| storage.get_item(STORAGE_KEY).ok()?);
    let text = kept.unwrap_or_else(|| format!("#/p/{}", store.read(|session| session.protocol())));
    let start = |text: &str, _| -> Opening {
        let text = text.to_owned();
        Box::pin(async move { decode(&text).await })
    };
    let request = RunRequest { text, start, show: |store, opened, _| store.show_run(opened) };
    store.open_run(request, Box::new(|store, opened| opened.unwrap_or_else(|problem| store.show_problem(problem))));
}

/// Returns the index of the system to show, and a callback that picks another until the walkthrough's next step.
#[hook]
fn use_shown_system(store: &Store) -> (usize, Callback<usize>) {
    let shown = use_state_eq(|| 0);
    let step = store.read(|session| session.current_step());
    let discussed = store.read(|session| session.as_contest()?.discussed_system(&|text| store.text(text)));
    use_effect_with((store.run_id(), shown.setter()), |(_, shown)| shown.set(0));
    use_effect_with((store.run_id(), step, shown.setter()), move |(.., shown)| {
        if let Some(discussed) = discussed {
            shown.set(discussed);
        }
    });
    (*shown, Callback::from(move |index| shown.set(index)))
}

/// Renders a button for each system. Above results in columns, the buttons are also their headings.
fn picker(store: &Store, systems: &[Measurement], shown: usize, on_pick: &Callback<usize>) -> Html {
    html! {
        <div class="versus-picker" role="group" aria-label={store.word("versus.system")}>
            for (index, system) in systems.iter().enumerate() {
                { toggle_button("button", store.text(&system.name), index == shown, on_pick.reform(move |_| index)) }
            }
        </div>
    }
}
