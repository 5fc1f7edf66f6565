//! The messages and timers that wait in a run that is played by hand, as buttons over the figure.

use super::Shared;
use crate::browser::focus;
use crate::i18n::count;
use crate::store::{Layout, Panel, Store, ViewChange};
use crate::ui::elements::{aria_bool, style_of, tone_class};
use crate::ui::hooks::{Watch, use_store};
use consistory_kernel::{Edit, MessageAction, ProcessId};
use consistory_scene::figure::{Buttons, Figure, Font, MessageContext, MessageLayer};
use consistory_scene::layout::Point;
use consistory_scene::{Rect, Sign, Text, Tone, text};
use consistory_session::sandbox::{Choice, Choices, Stack};
use consistory_session::{LiveRun, Selection, Topics};
use std::rc::Rc;
use web_sys::Element;
use yew::prelude::*;

/// The sizes of the style sheet, in unscaled CSS pixels: a row with its gap, the heading of a stack of messages, the
/// room around a label, and the button beside it.
const ROW_HEIGHT: f64 = 27.0;
const HEADING_HEIGHT: f64 = 15.0;
const LABEL_PADDING: f64 = 20.0;
const SIDE_BUTTON_WIDTH: f64 = 26.0;
const LABEL_WIDTH_MAX: f64 = 170.0;
const FONT: Font = Font::bold(13.0);
/// A stack shows this many messages until it is expanded. If the stacks would cover more than [`COVERED_MAX`] of the
/// figure, it shows one.
const ROWS_MAX: usize = 3;
const COVERED_MAX: f64 = 0.2;
/// With more stacks of messages than this, lines alone no longer tell their ends, and each gets a heading.
const UNNAMED_MAX: usize = 6;

/// The ends of a stack, which identify it.
type Ends = (ProcessId, Option<ProcessId>);

/// Returns the choices at the cursor.
#[hook]
pub(crate) fn use_choices(store: &Store) -> Rc<Choices> {
    let position = (store.version(), store.read(|session| session.step()));
    use_memo(position, |_| store.read_run(LiveRun::choices).unwrap_or_default())
}

#[derive(PartialEq, Properties)]
pub(crate) struct ChoiceButtonsProps {
    pub(crate) figure: Shared<Figure>,
}

/// How the stacks are drawn.
#[derive(Clone, Copy)]
struct Look {
    rows: usize,
    has_headings: bool,
    scale: f64,
}

/// A stack of buttons for each link with waiting messages, and for each process with timers.
#[component]
pub(crate) fn ChoiceButtons(ChoiceButtonsProps { figure: Shared(figure) }: &ChoiceButtonsProps) -> Html {
    let store = &use_store(Watch::topics(Topics::SCENE));
    let choices = use_choices(store);
    let expanded = use_state_eq(|| None::<Ends>);
    let layout = &figure.layout;
    let has_headings = choices.stacks.iter().filter(|stack| stack.to.is_some()).count() > UNNAMED_MAX;
    let translate = |text: &Text| store.text(text);
    let ways = MessageLayer::new(&choices.first_messages, &MessageContext::new(layout, &figure.drawing, &translate));
    if is_listed(store) {
        let line = |stack: &Stack| {
            let track = ways.track(stack.choices[0].flight.as_ref()?.id)?;
            line(stack, track.position(0.5), [0.0, 1.0].map(|part| Some(track.position(part))))
        };
        return html! { <svg class="choice-lines" aria-hidden="true">{ for choices.stacks.iter().filter_map(line) }</svg> };
    }
    let sizes = |look: Look| -> Vec<Buttons<'_>> {
        choices.stacks.iter().map(|stack| look.measure(store, stack, &ways)).collect()
    };
    let mut look = Look { rows: ROWS_MAX, has_headings, scale: layout.font_scale() };
    let area: f64 = sizes(look).iter().map(|Buttons { size: (width, height), .. }| width * height).sum();
    if area > COVERED_MAX * layout.width * layout.height {
        look.rows = 1;
    }
    let groups = sizes(look);
    let places = figure.place_buttons(&groups);
    let placed = choices.stacks.iter().zip(&groups).zip(&places);
    let placed = placed.filter_map(|((stack, group), rect)| Some((stack, group, (*rect)?)));
    html! {
        <div class="choices" role="group" aria-label={store.word("hand.choices")}>
            <svg class="choice-lines" aria-hidden="true">{ for placed.clone().filter_map(|(stack, group, rect)| line(stack, rect.centre, figure.ends_of_buttons(group, rect))) }</svg>
            for (stack, _, rect) in placed {
                { look.stack(store, stack, rect, &expanded) }
            }
        </div>
    }
}

/// Returns whether the choices are a list below the figure. On a phone they would cover it.
fn is_listed(store: &Store) -> bool {
    store.read_view(|view| view.layout) == Layout::Phone
}

/// The choices on a phone, each with its sender and receiver.
#[component]
pub(crate) fn ChoiceList() -> Html {
    let store = &use_store(Watch::topics(Topics::SCENE).and_view());
    let choices = use_choices(store);
    if !is_listed(store) {
        return Html::default();
    }
    html! {
        <div class="choice-list" role="group" aria-label={store.word("hand.choices")}>
            for stack in &choices.stacks {
                for choice in &stack.choices {
                    <div class="choice-stack">{ heading(store, stack) }{ row(store, stack, choice) }</div>
                }
            }
        </div>
    }
}

/// Renders the names of a stack's ends.
fn heading(store: &Store, &Stack { from, to, .. }: &Stack) -> Html {
    let ends = to.map_or_else(|| store.process_name(from), |to| store.text(&text!("stage.direction", from, to)));
    html! { <span class="choice-heading" aria-hidden="true">{ ends }</span> }
}

/// Returns the text of a choice's button.
fn label(store: &Store, choice: &Choice) -> String {
    let sign = match choice.flight.as_ref().map(|flight| flight.sign) {
        Some(Sign::Plus) => "✓ ",
        Some(Sign::Minus) => "✗ ",
        Some(Sign::None) | None => "",
    };
    let label = store.text(&choice.label);
    // A label may show only the content, as `x = 1` does. Its sender's next message may have the same.
    let between_nodes = choice.flight.as_ref().filter(|flight| !flight.is_response() && flight.tone != Tone::Client);
    match between_nodes.map(|flight| store.text(&flight.name)).filter(|name| !label.contains(name)) {
        Some(name) if label.contains(['=', '←']) => format!("{name} {label}"),
        _ => [sign, &label].concat(),
    }
}

/// Draws the way from a stack's sender through the stack to its receiver, or from a process to its timers.
fn line(stack: &Stack, start: Point, [from, to]: [Option<Point>; 2]) -> Option<Html> {
    let path = |[start, end]: [Point; 2]| format!("M{:.1} {:.1}L{:.1} {:.1}", start.x, start.y, end.x, end.y);
    let mut data = path([from?, start]);
    if let Some(tip) = to {
        let angle = (start.y - tip.y).atan2(start.x - tip.x);
        let barb =
            |turn: f64| [tip, Point { x: tip.x + 9.0 * (angle + turn).cos(), y: tip.y + 9.0 * (angle + turn).sin() }];
        data += &[[start, tip], barb(0.45), barb(-0.45)].map(path).concat();
    }
    let tone = stack.choices[0].flight.as_ref().map_or("tone-muted", |flight| tone_class(flight.tone));
    Some(html! { <path class={tone} d={data} /> })
}

impl Look {
    /// Returns how many choices a stack shows until it is expanded.
    fn rows_of(self, stack: &Stack) -> usize {
        if stack.to.is_some() { self.rows } else { 1 }
    }

    fn measure<'a>(self, store: &Store, stack: &Stack, ways: &'a MessageLayer) -> Buttons<'a> {
        let shown = &stack.choices[..stack.choices.len().min(self.rows_of(stack))];
        let widest = shown.iter().map(|choice| FONT.width(&label(store, choice))).fold(0.0, f64::max);
        // A message has its button for dropping, and a timer its symbol.
        let side_buttons = if shown.len() < stack.choices.len() { 2.0 } else { 1.0 };
        let width = widest.min(LABEL_WIDTH_MAX) + LABEL_PADDING + side_buttons * SIDE_BUTTON_WIDTH;
        let heading = if self.has_headings && stack.to.is_some() { HEADING_HEIGHT } else { 0.0 };
        let height = shown.iter().map(|_| ROW_HEIGHT).sum::<f64>() + heading;
        let track = stack.choices[0].flight.as_ref().and_then(|flight| ways.track(flight.id));
        Buttons { from: stack.from, to: stack.to, track, size: (width * self.scale, height * self.scale) }
    }

    fn stack(self, store: &Store, stack: &Stack, rect: Rect, expanded: &UseStateHandle<Option<Ends>>) -> Html {
        let ends = (stack.from, stack.to);
        let hidden_count = stack.choices.len().saturating_sub(self.rows_of(stack));
        let is_expanded = hidden_count > 0 && **expanded == Some(ends);
        let shown = stack.choices.iter().take(if is_expanded { usize::MAX } else { self.rows_of(stack) });
        let setter = expanded.setter();
        let toggle = Callback::from(move |_| setter.set((!is_expanded).then_some(ends)));
        html! {
            <div key={format!("{}-{}", stack.from.0, stack.to.map_or(u16::MAX, |to| to.0))} class={classes!("choice-stack", is_expanded.then_some("choice-expanded"))} ~style={style_of(rect)}>
                <div class="choice-rows">
                    if self.has_headings && stack.to.is_some() {
                        { heading(store, stack) }
                    }
                    { for shown.map(|choice| row(store, stack, choice)) }
                </div>
                if hidden_count > 0 {
                    <button type="button" class="choice-more" aria-expanded={aria_bool(is_expanded)} onclick={toggle}
                        aria-label={store.text(&text!("actions.more", count = count(hidden_count)))}>
                        { if is_expanded { "−".to_owned() } else { format!("+{hidden_count}") } }
                    </button>
                }
            </div>
        }
    }
}

/// Returns the handler of a decision. Its button then disappears, so the focus moves to the figure's next button.
fn decide(store: &Store, edit: Edit) -> Callback<MouseEvent> {
    store.callback(move |store, event: MouseEvent| {
        let group =
            event.target_dyn_into::<Element>().and_then(|button| button.closest(".choices, .choice-list").ok()?);
        store.edit(edit.clone());
        let is_by_keyboard = event.detail() == 0;
        if let Some(group) = group.filter(|_| is_by_keyboard) {
            gloo::timers::callback::Timeout::new(0, move || focus::set(group.query_selector("button").ok().flatten()))
                .forget();
        }
    })
}

fn row(store: &Store, stack: &Stack, choice: &Choice) -> Html {
    let (shown, onclick) = (label(store, choice), decide(store, choice.edit.clone()));
    let Some(flight) = &choice.flight else {
        let name = store.text(&text!("hand.fire", node = stack.from, timer = choice.label.clone()));
        return html! {
            <div class="choice-row">
                <button type="button" class="choice-timer" aria-label={name.clone()} title={name} {onclick}><span>{ shown }</span></button>
            </div>
        };
    };
    let id = flight.id;
    let name = |key| store.text(&text!(key, message = choice.label.clone(), from = flight.from, to = flight.to));
    // The details have the message's contents, its causes and its other actions.
    let oncontextmenu = store.callback(move |store, event: MouseEvent| {
        event.prevent_default();
        store.update_view(ViewChange::Select(Some(Selection::Message(id))));
        if store.is_full_page() {
            store.show_panel(Panel::Inspector);
        }
    });
    html! {
        <div class={classes!("choice-row", tone_class(flight.tone))}>
            <button type="button" class={classes!("choice-message", flight.is_response().then_some("choice-response"))}
                aria-label={name("hand.deliver")} title={name("hand.deliver")} {onclick} {oncontextmenu}>
                <span>{ shown }</span>
            </button>
            <button type="button" class="choice-drop" aria-label={name("hand.drop")} title={name("hand.drop")}
                onclick={decide(store, Edit::Message(id, MessageAction::Drop))}>
                { "✕" }
            </button>
        </div>
    }
}
