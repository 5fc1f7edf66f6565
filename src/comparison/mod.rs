//! A comparison: several runs side by side on one clock, with their metrics and a shared script.
//!
//! The page's store holds the comparison as a single session that drives all of its runs, so playback, the timeline,
//! shortcuts, links and the embedding API need no special case. Each cluster view has its own store, which shares its
//! run with the comparison and follows the page's clock.

mod cap;
mod command_form;
mod metrics;
mod sides;

use crate::i18n::milliseconds;
use crate::panels::story::Story;
use crate::store::action::Action;
use crate::store::view::{SPEED_DEFAULT, SPEED_LONG};
use crate::store::{Dialog, Store, ViewChange};
use crate::ui::elements::{button, row_button, subtitle};
use crate::ui::hooks::{Watch, use_store};
use command_form::CommandForm;
use consistory_kernel::Time;
use consistory_scene::Text;
use consistory_session::comparison::SharedSession;
use consistory_session::{Command, Topics};
use metrics::MetricsTable;
use sides::Side;
use std::rc::Rc;
use yew::prelude::*;

/// A participant's name and session, and the number of scripted commands that it skips.
struct EntryInfo {
    name: Text,
    session: SharedSession,
    left_out: usize,
}

fn entry_infos(store: &Store) -> Vec<EntryInfo> {
    store.read(|session| {
        let Some(comparison) = session.as_contest() else { return Vec::new() };
        let infos = comparison.entries().iter().map(|entry| EntryInfo {
            name: entry.name.clone(),
            session: Rc::clone(&entry.session),
            left_out: entry.left_out,
        });
        infos.collect()
    })
}

/// The runs of a comparison, side by side.
#[component]
pub(crate) fn ComparisonView() -> Html {
    // Opening a run or editing it notifies every topic.
    let store = &use_store(Watch::topics(Topics::PARAMETERS));
    let entries = entry_infos(store);
    let sides = use_memo(store.run_id(), |_| {
        let side =
            |(index, entry): (usize, &EntryInfo)| Side::new(store, index, entry.name.clone(), entry.session.clone());
        entries.iter().enumerate().map(side).collect::<Vec<_>>()
    });

    // Comparisons last longer than single runs, so they play faster by default.
    use_effect_with((store.clone(), store.run_id()), |(store, _)| {
        if store.read_view(|view| view.speed == SPEED_DEFAULT) {
            store.update_view(ViewChange::Speed(SPEED_LONG));
        }
    });

    let stages = html! {
        <div class={classes!("versus-stages", (entries.len() > 4).then_some("versus-many"))}>
            for (index, (side, entry)) in sides.iter().zip(&entries).enumerate() {
                { side.view(store, index, entry.left_out) }
            }
        </div>
    };
    // Escape clears the selection in every run.
    let onkeydown = {
        let sides = sides.clone();
        Callback::from(move |event: KeyboardEvent| {
            if event.key() == "Escape" {
                for side in sides.iter() {
                    side.store().update_view(ViewChange::Select(None));
                }
            }
        })
    };
    if sides.is_empty() {
        return Html::default();
    }
    if store.settings().embedded {
        return html! { <div class="versus" {onkeydown}>{ stages }</div> };
    }
    html! {
        <div class="versus" {onkeydown}>
            { head(store) }
            { stages }
            <div class="versus-below">
                <MetricsTable />
                <section class="versus-script" aria-label={store.word("versus.script")}>
                    <CommandForm />
                    { script(store) }
                </section>
            </div>
        </div>
    }
}

fn head(store: &Store) -> Html {
    let narration = store.read(|session| session.story());
    let title = narration.title.map_or_else(|| store.word("versus.untitled"), |title| store.text(&title));
    html! {
        <div class="versus-head">
            <div>
                if narration.lines.is_empty() {
                    <h1 class="versus-title">{ title }</h1>
                    if let Some(summary) = narration.summary {
                        <p class="versus-summary">{ store.text(&summary) }</p>
                    }
                } else {
                    <Story />
                }
                <p class="note">{ store.word("versus.hint") }</p>
            </div>
            { button(store, "button button-small", "versus.open", store.action(ViewChange::Open(Dialog::Comparison))) }
            { button(store, "button button-small", "versus.back", store.action(Action::Open(String::new()))) }
        </div>
    }
}

/// Renders the shared script. Clicking a command moves the cursor to its time.
fn script(store: &Store) -> Html {
    let commands: Vec<(Time, String)> = store.read(|session| {
        let Some(comparison) = session.as_contest() else { return Vec::new() };
        // The narration is already shown above.
        let scripted = comparison.comparison().script.iter().filter(|command| !command.statement.starts_with("say "));
        scripted.map(|command| (command.at, command.statement.clone())).collect()
    });
    let line = |(at, statement): &(Time, String)| {
        let content = html! {
            <>
                <span class="event-time">{ milliseconds(store.language(), *at) }</span>
                <code class="versus-statement">{ statement.clone() }</code>
            </>
        };
        let go = store.action(Action::Navigate(Command::Seek { to: *at }));
        row_button("line-button event-button", Some(store.word("feed.go")), None, content, go)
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
