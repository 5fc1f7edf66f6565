//! The event feed, which lists events and their reasons, newest first.

use crate::i18n::{count, milliseconds};
use crate::store::{Store, ViewChange};
use crate::ui::elements::{aria_bool, button, empty, roving_row_button, row_button};
use crate::ui::form::switch;
use crate::ui::hooks::{Watch, state_setter, use_store};
use consistory_kernel::Time;
use consistory_scene::{FeedLine, text};
use consistory_session::views::repeats::{group_repeats, is_loss};
use consistory_session::{Command, Selection, Topics};
use yew::prelude::*;

/// The number of lines shown initially, and added by "Show earlier events".
const PAGE_SIZE: usize = 60;

/// Yields each line with a key that is stable as newer lines arrive, and with whether it is the last line of its step.
/// A step may have several lines.
pub(crate) fn keyed(lines: &[FeedLine]) -> impl Iterator<Item = (String, bool, &FeedLine)> {
    lines.iter().enumerate().map(|(position, line)| {
        let before = lines[..position].iter().rev().take_while(|other| other.step == line.step).count();
        let is_last = lines.get(position + 1).is_none_or(|next| next.step != line.step);
        (format!("{}-{before}", line.step.0), is_last, line)
    })
}

/// Renders an event's time and its description as a button that goes there.
pub(crate) fn event_button(store: &Store, time: Time, description: Html, go: Callback<MouseEvent>) -> Html {
    let content =
        html! { <><span class="event-time">{ milliseconds(store.language(), time) }</span>{ description }</> };
    row_button("line-button event-button", Some(store.word("feed.go")), None, content, go)
}

/// Renders one line of the feed. Selecting it explains the step and, if `has_go_button`, shows a button that goes
/// there. It is in the tab order if it is selected or `is_tab_stop`.
pub(crate) fn event_line(
    store: &Store,
    key: String,
    line: &FeedLine,
    selected: bool,
    has_go_button: bool,
    is_tab_stop: bool,
) -> Html {
    let step = line.step;
    let highlight = store.step_highlight(step);
    let class =
        classes!("event", line.notable.then_some("event-notable"), selected.then_some("event-selected"), highlight);
    let point = |to| store.action(ViewChange::Point(to));
    let content = html! {
        <>
            <span class="event-time">{ milliseconds(store.language(), line.time) }</span>
            <span class="event-text">
                if line.notable {
                    <span class="sr-only">{ store.word("feed.notable") }{ " " }</span>
                }
                { store.text(&line.text) }
            </span>
        </>
    };
    let select = store.action(ViewChange::Select((!selected).then_some(Selection::Step(step))));
    html! {
        <li {key} {class} onmouseenter={point(Some(Selection::Step(step)))} onmouseleave={point(None)}>
            { roving_row_button("line-button event-button", None, Some(selected), is_tab_stop || selected, content, select) }
            if selected && has_go_button {
                { button(store, "button button-small event-go", "feed.go", store.action(Command::SeekStep { step })) }
            }
        </li>
    }
}

/// Lines are fetched until they form this many groups, or number [`MAX_FETCH_FACTOR`] times the limit.
const MIN_GROUPS: usize = 20;
const MAX_FETCH_FACTOR: usize = 16;

/// Returns the latest lines, their indices grouped by repetition, and whether there are earlier lines.
fn read(store: &Store, limit: usize, details: bool) -> (Vec<FeedLine>, Vec<Vec<usize>>, bool) {
    let mut requested = limit;
    loop {
        // The extra line shows whether there are earlier ones.
        let mut lines = store.read(|session| session.feed(requested + 1, details));
        let earlier = lines.len() > requested;
        lines.truncate(requested);
        let mut groups = group_repeats(&lines);
        if !earlier || groups.len() >= MIN_GROUPS.min(limit) || requested >= limit * MAX_FETCH_FACTOR {
            let has_more = earlier || groups.len() > limit;
            groups.truncate(limit);
            return (lines, groups, has_more);
        }
        requested *= 4;
    }
}

/// Renders repeated events as one line with their count, which expands to the individual events.
fn repeats(
    store: &Store,
    key: String,
    lines: &[(&FeedLine, String, bool)],
    open: &UseStateHandle<Option<String>>,
    is_tab_stop: bool,
) -> Html {
    let newest = lines[0].0;
    let is_open = open.as_ref() == Some(&key);
    let is_same = lines.iter().all(|(line, ..)| line.text == newest.text);
    let text = if is_same || !is_loss(newest) { store.text(&newest.text) } else { store.word("feed.lost") };
    let times = store.text(&text!("feed.times", count = count(lines.len())));
    let toggled = (!is_open).then(|| key.clone());
    let toggle = state_setter(open, move |_: MouseEvent| toggled.clone());
    let selection = store.read_view(|view| view.selection);
    html! {
        <li {key} class="event">
            <button type="button" class="line-button event-button" tabindex={(!is_tab_stop).then_some("-1")} aria-expanded={aria_bool(is_open)} onclick={toggle}>
                <span class="event-time">{ milliseconds(store.language(), newest.time) }</span>
                <span class="event-text">{ text }{ " " }<span class="event-times">{ times }</span></span>
            </button>
            if is_open {
                <ol class="events">
                    for (line, key, is_last) in lines {
                        { event_line(store, key.clone(), line, selection == Some(Selection::Step(line.step)), *is_last, false) }
                    }
                </ol>
            }
        </li>
    }
}

/// The event feed, with a switch that includes minor events.
#[component]
pub(crate) fn Feed() -> Html {
    let store = &use_store(Watch::topics(Topics::FEED).and_view());
    let shows_details = use_state_eq(|| false);
    let line_limit = use_state_eq(|| PAGE_SIZE);
    // The key of the group of repeated events that is expanded.
    let expanded = use_state_eq(|| None);
    let (details, limit) = (*shows_details, *line_limit);
    let selection = store.read_view(|view| view.selection);
    let (lines, groups, earlier) = read(store, limit, details);
    let keyed_lines: Vec<_> = keyed(&lines).map(|(key, is_last, line)| (line, key, is_last)).collect();
    let more = Callback::from(move |_: MouseEvent| line_limit.set(limit + PAGE_SIZE));
    let is_selected = |line: &FeedLine| selection == Some(Selection::Step(line.step));
    let empty_key = if details { "feed.empty-start" } else { "feed.empty-notable" };
    html! {
        <section class="feed" aria-labelledby="feed-title">
            <div class="panel-head">
                <h2 id="feed-title" class="sr-only">{ store.word("feed.title") }</h2>
                { switch(store, "feed.details", &shows_details) }
            </div>
            if lines.is_empty() {
                { empty(store, empty_key) }
            }
            <ol class={if details { "events events-all" } else { "events" }}>
                for (position, group) in groups.iter().enumerate() {
                    { match group.as_slice() {
                        [only] => {
                            let (line, key, is_last) = &keyed_lines[*only];
                            event_line(store, key.clone(), line, is_selected(line), *is_last, position == 0)
                        }
                        repeated => {
                            let repeated: Vec<_> = repeated.iter().map(|index| keyed_lines[*index].clone()).collect();
                            // The key is the number of newer groups of this kind, so it is stable as the group grows.
                            let kind = |index: usize| lines[index].text.key;
                            let newer = groups[..position].iter().filter(|other| other.len() > 1);
                            let newer = newer.filter(|other| kind(other[0]) == kind(group[0])).count();
                            repeats(store, format!("{}-{newer}", kind(group[0])), &repeated, &expanded, position == 0)
                        }
                    } }
                }
            </ol>
            if earlier {
                { button(store, "button button-small", "feed.more", more) }
            }
        </section>
    }
}
