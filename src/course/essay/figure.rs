//! The figures of an essay's section. A live figure shows a run, which plays while the reader looks at it. A figure
//! that is far from the view is an empty placeholder of the same size.
//!
//! A figure's "stage" is the element with its diagram, and its "clip" is the period of the run that it plays.

use super::section::SectionProps;
use super::state::{ClipChoice, FigureState, QuestionState, Reset};
use super::transport::Transport;
use super::zone::{Zone, scroll_down_to, use_zone};
use crate::app::full_page_link::full_page_link;
use crate::app::notices::Notices;
use crate::cluster::{framed_cluster_view, item};
use crate::course::controls::{self, use_task_checks};
use crate::course::markup::{problem_alert, second_view};
use crate::course::player::{Phase, use_player};
use crate::store::view::SPEED_FOR_LONG_RUNS;
use crate::store::{Dialog, Store, ViewChange};
use crate::timeline::speed_selector;
use crate::ui::elements::{aria_bool, button, dialog_button, empty};
use crate::ui::hooks::{Watch, use_store};
use crate::ui::lazy::{LazyId, chosen_settings, lazy};
use consistory_course::essay::{Column, Part};
use consistory_course::{Illustration, Panel, Step};
use consistory_kernel::Edit;
use consistory_scene::figure::Viewport;
use consistory_scene::figure::schematic::Schematic;
use consistory_session::{Command, Topics};
use std::cell::Cell;
use web_sys::{Element, ScrollBehavior};
use yew::prelude::*;

#[derive(PartialEq, Properties)]
pub(super) struct FigureProps {
    pub(super) section: SectionProps,
    /// The viewport for which the diagram is laid out.
    pub(super) frame: Viewport,
    pub(super) part: Part,
    pub(super) question: QuestionState,
    pub(super) on_skip: Callback<()>,
}

/// The contents of a figure's rows. The rows have the same heights whatever they contain.
#[derive(Default)]
struct Rows {
    stage: Html,
    second_view: Html,
    controls: Html,
    settings: Option<Html>,
    slider: Option<Html>,
    /// While the figure is blurred to hide an outcome, this button lies over the rows and reveals them.
    cover: Option<Html>,
}

impl Rows {
    fn render(self, store: &Store, step: &Step, part: Part, frame: Viewport, stage: &NodeRef) -> Html {
        // The class `app-phone` selects the narrow styles. A static essay has no ancestor with that class, so the
        // figure sets the class itself.
        let is_narrow = frame.width <= Column::Narrow.viewport().width;
        let outcome = (part == Part::Outcome).then_some("essay-outcome");
        let class = classes!("essay-figure", is_narrow.then_some("app-phone"), outcome);
        let style = format!("aspect-ratio:{}/{}", frame.width, frame.height);
        html! {
            <figure {class} aria-label={store.text(&part.title(step))}>
                <div inert={self.cover.is_some()}>
                    <div ref={stage} class="essay-stage" ~style={style}>{ self.stage }</div>
                    if let Some(panel) = step.staging.panel {
                        <div class={classes!("essay-second-view", (panel == Panel::SpaceTime).then_some("essay-space-time"))}>{ self.second_view }</div>
                    }
                    <div class="essay-controls">{ self.controls }</div>
                    if part.has_controls() {
                        if step.staging.settings.is_some() {
                            <div class="essay-settings">{ self.settings }</div>
                        }
                        { self.slider }
                    }
                </div>
                // `if let` keeps the number of children constant. With an `Option` as a child, Yew would recreate the
                // stage element, and the visibility observer would keep watching the old element.
                if let Some(cover) = self.cover {
                    { cover }
                }
            </figure>
        }
    }
}

/// Renders an empty figure that reserves the space of a live one.
pub(super) fn placeholder(store: &Store, step: &Step, part: Part, frame: Viewport) -> Html {
    let rows = Rows { slider: controls::slider(step, None, None), ..Rows::default() };
    rows.render(store, step, part, frame, &NodeRef::default())
}

/// Renders a built-in figure.
pub(super) fn illustration(store: &Store, illustration: Illustration, column: Column) -> Html {
    let schematic = illustration.draw(column.viewport().width, &|text| store.text(text));
    html! { <figure class="essay-figure" aria-label={store.text(&illustration.title())}>{ picture(&schematic) }</figure> }
}

pub(super) fn sequence(store: &Store, schematic: &Schematic, is_blurred: bool) -> Html {
    html! {
        <figure class={classes!("essay-figure", "essay-sequence", is_blurred.then_some("essay-blurred"))}>
            <figcaption>{ store.word("course.sequence") }</figcaption>
            { picture(schematic) }
        </figure>
    }
}

fn picture(schematic: &Schematic) -> Html {
    let view_box = format!("0 0 {:.1} {:.1}", schematic.width, schematic.height);
    let description = Some(schematic.drawing.description.join("\n")).filter(|text| !text.is_empty());
    let is_dimmed = false;
    html! {
        <div class="essay-stage" role={description.as_ref().map(|_| "img")} aria-label={description}>
            <svg viewBox={view_box} fill="none" aria-hidden="true">
                { schematic.drawing.items.iter().map(|part| item(part, is_dimmed, None)).collect::<Html>() }
            </svg>
        </div>
    }
}

/// A figure that plays one part of a step's run. It uses the store that its section provides as a context.
#[component]
pub(super) fn LiveFigure(props: &FigureProps) -> Html {
    let store = &use_store(Watch::topics(Topics::PARAMETERS).and_view());
    let &FigureProps { ref section, frame, part, question, ref on_skip } = props;
    let step = section.step();
    let is_question_open = question == QuestionState::Open;
    let state_handle = use_state_eq(|| FigureState::new(part, question));
    let state = *state_handle;
    // Whether this figure shows the outcome of a question that the reader has just answered.
    let is_new_outcome = state.follows_new_answer(question);
    // `start_mode` says whether the clip is played slowly, played quickly, or shown at its end.
    let (clip_choice, start_mode) = state.clip(question);
    let clip = match clip_choice {
        ClipChoice::Own => part.clip(step),
        ClipChoice::BeforeQuestion => step.clip.clone(),
        ClipChoice::WithSlider(position) => step.whole_clip(Some(position)),
    };
    let player = use_player(store, section.index, &clip, &step.staging, start_mode, is_question_open);
    // A step may set tasks for the reader, such as "make sure that no server leads". Only a figure with controls checks
    // the tasks, and only from the end of its clip onwards.
    let checks_tasks = !is_question_open && part.has_controls();
    let task_checks_start = if checks_tasks { player.span.as_ref().map(|span| span.end) } else { None };
    use_task_checks(store, step, &section.record, task_checks_start);
    let stage = use_node_ref();
    // A new outcome plays as soon as it is visible. Any other figure plays only in the middle of the view.
    let playback_zone = if is_new_outcome { Zone::Visible } else { Zone::Middle };
    use_playback_in_view(store, &stage, playback_zone);
    use_scrolling_into_view(store, &stage, is_new_outcome);

    // The scrubber covers the clip. If the clip is a single instant, the scrubber covers the run from time 0 up to that
    // instant.
    let span = player.span.clone().map(|span| if span.is_empty() { 0..span.end } else { span }).unwrap_or_default();
    // The phase is `Free` once the reader has changed the run, or has played beyond the clip's end.
    let is_changed = player.phase == Phase::Free;
    use_effect_with((is_changed, store.clone()), |(is_changed, store)| {
        if *is_changed {
            // When the reader causes a fault, the nodes react only after a timeout. At a low speed, the reader would
            // wait a long time for that reaction.
            store.update_view(ViewChange::Speed(store.read_view(|view| view.speed).max(SPEED_FOR_LONG_RUNS)));
        }
    });
    use_playback_after_healing(store, is_changed);
    let start = span.start;
    let on_replay = store.callback(move |store, _| {
        store.apply(Command::Seek { to: start });
        store.update_view(ViewChange::Play(true));
    });
    // Moving the slider has two effects. The closure stores the slider's new position, and `reform` then calls
    // `on_skip`, which skips the question.
    let on_move = on_skip.reform(move |position| state_handle.set(state.with_slider(position)));
    let on_skip = on_skip.reform(|_| ());
    let initial_slider = step.slider.as_ref().map(|slider| slider.initial);
    let on_reset = state.reset(initial_slider, is_changed).map(|reset| match reset {
        Reset::Slider(position) => on_move.reform(move |_| position),
        // Opening the clip again discards the reader's changes.
        Reset::Run => player.reopen_at_end,
    });
    let rows = Rows {
        stage: match &player.phase {
            Phase::Failed(problem) => problem_alert(store, problem),
            _ => framed_cluster_view(store, Some(frame)),
        },
        second_view: second_view(&step.staging),
        controls: html! {
            <>
                <Transport {span} {on_replay} />
                { actions(store, part, is_question_open.then(|| on_skip.clone()), on_reset) }
            </>
        },
        settings: if is_question_open {
            Some(empty(store, "course.essay.answer-first"))
        } else {
            step.staging.settings.clone().map(chosen_settings)
        },
        slider: controls::slider(step, state.slider, Some(on_move)),
        cover: state.is_covered(question).then(|| button(store, "button", "course.essay.show-outcome", on_skip)),
    };
    html! {
        <>
            { rows.render(store, step, part, frame, &stage) }
            { lazy(LazyId::Dialogs) }
            if store.read_view(|view| !view.notices.is_empty()) {
                <Notices />
            }
        </>
    }
}

/// Scrolls the diagram into view when `is_wanted` becomes true.
#[hook]
fn use_scrolling_into_view(store: &Store, stage: &NodeRef, is_wanted: bool) {
    let behavior = if store.settings().reduced_motion { ScrollBehavior::Instant } else { ScrollBehavior::Smooth };
    let stage = stage.clone();
    use_effect_with(is_wanted, move |is_wanted| {
        if *is_wanted && let Some(stage) = stage.cast::<Element>() {
            scroll_down_to(&stage, behavior);
        }
    });
}

/// Starts playback when the reader heals the network, because healing has no visible effect while the run is paused.
#[hook]
fn use_playback_after_healing(store: &Store, is_changed: bool) {
    // If the run's last edit is the reader's healing, this is the number of that event.
    let heal_event = store.read_run(|run| {
        let (event_number, _, edit) = run.timeline().edits().last()?;
        (is_changed && matches!(edit, Edit::Heal)).then_some(event_number)
    });
    let store = store.clone();
    use_effect_with(heal_event.flatten(), move |heal_event| {
        if heal_event.is_some() && store.has_unplayed_edit() && !store.settings().reduced_motion {
            store.update_view(ViewChange::Play(true));
        }
    });
}

/// Renders the buttons that change the run. While the question is open, `on_skip` is given, and a Skip button replaces
/// those buttons. `on_reset` is `None` if there is nothing to reset.
fn actions(
    store: &Store,
    part: Part,
    on_skip: Option<Callback<MouseEvent>>,
    on_reset: Option<Callback<MouseEvent>>,
) -> Html {
    let is_unchanged = on_reset.is_none();
    html! {
        <div class="essay-actions">
            { speed_selector(store) }
            if let Some(on_skip) = on_skip {
                // If the step has a separate figure for the outcome, no button is needed here. The outcome's figure is
                // covered by a button that skips the question.
                if part == Part::Whole {
                    { button(store, "button", "course.essay.skip", on_skip) }
                }
            } else {
                { dialog_button(store, "button", "header.faults", Dialog::Faults) }
                { dialog_button(store, "button", "header.request", Dialog::Request) }
                <button key="reset" type="button" class="button" aria-disabled={aria_bool(is_unchanged)} onclick={on_reset}>
                    { store.word("course.essay.reset") }
                </button>
            }
            { full_page_link(store, "course.essay.open") }
        </div>
    }
}

/// Suspends playback while the diagram is outside `zone`. Leaving the zone also closes the figure's dialog and notices.
#[hook]
fn use_playback_in_view(store: &Store, stage: &NodeRef, zone: Zone) {
    let is_suspended = use_ref(|| Cell::new(false));
    let store = store.clone();
    let is_in_zone = use_zone(stage, zone) == Some(true);
    use_effect_with(is_in_zone, move |is_in_zone| {
        if !*is_in_zone {
            store.update_view(ViewChange::CloseDialog);
            store.dismiss_notices();
            is_suspended.set(store.read_view(|view| view.playing));
            store.update_view(ViewChange::Play(false));
            return;
        }
        // Resume only if playback will stop again by itself, for example at the end of the clip.
        let was_suspended = is_suspended.take();
        if was_suspended && store.clock().pace().next_pause(&store).is_some() {
            store.update_view(ViewChange::Play(true));
        }
    });
}
