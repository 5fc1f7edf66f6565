//! The walkthrough panel: the scenario's summary, its narration and a suggestion of what to try.

use crate::i18n::milliseconds;
use crate::store::settings::SettingChange;
use crate::store::{Layout, Store};
use crate::timeline::narration::continue_button;
use crate::ui::elements::{empty, roving_row_button, text_button};
use crate::ui::hooks::{Watch, use_store};
use consistory_kernel::Time;
use consistory_scene::{Arg, Text};
use consistory_session::{Command, Topics, WalkthroughLine};
use web_sys::Element;
use yew::prelude::*;

fn with_time(store: &Store, key: &'static str, time: Time) -> String {
    store.text(&Text::key(key).with("time", Arg::Time(time)))
}

/// Renders one line of narration. Clicking it moves the cursor to its time.
fn line_html(store: &Store, position: usize, line: &WalkthroughLine, current: bool) -> Html {
    let time = line.time;
    let content = html! {
        <span>
            <span class="story-text">{ store.text(&line.text) }</span>
            <span class="story-time">{ milliseconds(store.language(), time) }</span>
        </span>
    };
    let go = Some(with_time(store, "story.go", time));
    html! {
        <li
            key={position}
            class={classes!("story-line", current.then_some("story-current"))}
            aria-current={current.then_some("step")}
        >
            { roving_row_button("line-button", go, None, current, content, store.action(Command::Seek { to: time })) }
        </li>
    }
}

/// Renders a button that moves the cursor to the next line of narration.
fn next_line_button(store: &Store, time: Time) -> Html {
    let sentence = with_time(store, "story.next", time);
    text_button("button button-small story-next", "next", sentence, store.action(Command::Seek { to: time }))
}

/// Renders the switch that pauses playback at each line.
fn pause_switch(store: &Store) -> Html {
    let on = store.settings().pauses_at_lines;
    let toggle = store.callback(move |store, _: Event| store.update_settings(SettingChange::PausesAtLines(!on)));
    html! {
        <label class="switch">
            <input type="checkbox" role="switch" checked={on} onchange={toggle} />
            <span>{ store.word("story.stops") }</span>
        </label>
    }
}

/// Scrolls to the latest line. The scrolling element is the section itself, or the sheet's tab panel on a phone.
fn scroll_to_end(node: &NodeRef) {
    let Some(story) = node.cast::<Element>() else { return };
    story.set_scroll_top(story.scroll_height());
    if let Ok(Some(panel)) = story.closest(".tab-panel") {
        panel.set_scroll_top(panel.scroll_height());
    }
}

/// The scenario's narration. It is shown only up to the cursor, so that it gives nothing away.
#[component]
pub(crate) fn Story() -> Html {
    let store = &use_store(Watch::topics(Topics::FEED.and(Topics::TIMELINE)).and_view());
    let node = use_node_ref();
    let (story, now) = store.read(|session| (session.story(), session.now()));
    let lines = story.merged_lines();
    let reached = lines.iter().take_while(|line| line.time <= now).count();

    // A closed drawer cannot scroll, so opening it scrolls again.
    use_effect_with((reached, store.read_view(|view| view.drawer)), {
        let node = node.clone();
        move |(reached, _)| {
            if *reached > 0 {
                scroll_to_end(&node);
            }
        }
    });

    let next = lines.get(reached).map(|line| line.time);
    let title = story.title.as_ref().map_or_else(|| store.word("story.untitled"), |title| store.text(title));
    let is_empty = story.summary.is_none() && story.hint.is_none() && lines.is_empty();
    html! {
        <section class="story" aria-labelledby="story-title" ref={node}>
            <h1 id="story-title" class="story-title">{ title }</h1>
            if let Some(summary) = &story.summary {
                <p class="story-summary">{ store.text(summary) }</p>
            }
            if let Some(hint) = &story.hint {
                <div class="story-hint">
                    <h2 class="story-try">{ store.word("story.try") }</h2>
                    <p>{ store.text(hint) }</p>
                </div>
            }
            if is_empty {
                { empty(store, "story.empty") }
            }
            if reached > 0 {
                <ol class="story-lines" aria-label={store.word("story.lines")}>
                    for (position, line) in lines.iter().take(reached).enumerate() {
                        { line_html(store, position, line, position + 1 == reached) }
                    }
                </ol>
            }
            // The other layouts have this button above the timeline.
            if story.is_narrated && store.settings().pauses_at_lines && store.read_view(|view| view.layout == Layout::Phone) {
                { continue_button(store) }
            }
            if let Some(next) = next {
                { next_line_button(store, next) }
            }
            if story.is_narrated {
                { pause_switch(store) }
            }
        </section>
    }
}
