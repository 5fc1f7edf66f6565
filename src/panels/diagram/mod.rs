//! The space-time diagram: time runs downward, with a column per process and a line per message. Hovering over an event
//! highlights its causal past and future.

mod paint;
mod stamps;

use crate::cluster::palette::Palette;
use crate::i18n::{count, milliseconds};
use crate::store::listeners::Subscription;
use crate::store::{Dialog, Store, ViewChange};
use crate::ui::elements::{aria_bool, dialog_button, symbol_button, toggle_button};
use crate::ui::hooks::{Watch, state_setter, state_updater, use_size, use_store};
use consistory_kernel::{ProcessId, StepId, Time};
use consistory_scene::layout::Point;
use consistory_scene::text;
use consistory_session::views::plot::{Axis, Filter, Overlay, Plot};
use consistory_session::{Command, Selection, Topics};
use gloo::events::{EventListener, EventListenerOptions};
use gloo::utils::window;
use paint::Painter;
use stamps::TimestampTable;
use std::cell::{Cell, RefCell};
use std::rc::Rc;
use wasm_bindgen::JsCast;
use web_sys::{HtmlCanvasElement, HtmlElement, WheelEvent};
use yew::prelude::*;

/// The maximum distance at which the pointer hits an event, in CSS pixels.
const HIT_RADIUS: f64 = 14.0;
/// The distance that Page Up and Page Down scroll, in CSS pixels.
const PAGE_PX: f64 = 240.0;

/// The plot and its painter, shared between the component and its listeners.
#[derive(Default)]
struct Chart {
    plot: RefCell<Plot>,
    painter: RefCell<Option<Painter>>,
    /// The run id, the branch and the number of events that the plot holds.
    synced: Cell<(u32, u32, usize)>,
    /// During a drag, the pointer's last y coordinate and the total distance moved.
    drag: Cell<Option<(f64, f64)>>,
}

impl Chart {
    fn paint(&self, store: &Store) {
        let mut painter = self.painter.borrow_mut();
        let Some(painter) = &mut *painter else { return };
        let pixel_ratio = window().device_pixel_ratio();
        let cone = store.cone();
        let language = store.settings().language;
        let time = move |time: Time| milliseconds(language, time);
        let mut overlay = Overlay::new(&time);
        overlay.cone = cone.as_deref();
        overlay.cursor = Some(store.read(|session| (session.step(), session.now())));
        painter.paint(&self.plot.borrow(), &overlay, pixel_ratio);
    }

    /// Adds new events to the plot, or replaces all of them if the run or the branch has changed.
    fn refresh(&self, store: &Store) {
        let processes = processes(store);
        store.with_spots(|spots| {
            let (run, branch, synced_len) = self.synced.get();
            let same = (run, branch) == (store.run_id(), spots.branch) && synced_len <= spots.list.len();
            let from = if same { synced_len } else { 0 };
            self.plot.borrow_mut().replace_from(from, &spots.list[from..], &processes);
            self.synced.set((store.run_id(), spots.branch, spots.list.len()));
        });
    }

    fn near(&self, event: &PointerEvent) -> Option<StepId> {
        self.plot.borrow().near(Point { x: event.offset_x().into(), y: event.offset_y().into() }, HIT_RADIUS)
    }
}

/// Returns the processes whose events are shown. In a large cluster, these are only the clients, the nodes that they
/// contact, and the nodes on the causal path to the selected node. Otherwise all are shown.
fn processes(store: &Store) -> Vec<ProcessId> {
    let selected = store.read_view(|view| view.selection);
    store.read(|session| {
        let scene = session.scene();
        let mut shown: Vec<ProcessId> = scene.cards.iter().map(|card| card.id).collect();
        if let (Some(Selection::Process(id)), Some(_)) = (selected, &scene.crowd) {
            shown.extend(session.propagation_path(id).into_iter().map(|(id, _)| id));
        }
        shown.extend(scene.clients.iter().map(|client| client.id));
        shown.sort_unstable();
        shown.dedup();
        shown
    })
}

/// In a large cluster, renders a note on how many nodes are shown.
fn sampling_note(store: &Store) -> Html {
    let Some(nodes) = store.read(|session| Some(session.scene().crowd.as_ref()?.nodes.len())) else {
        return Html::default();
    };
    let shown = processes(store).into_iter().filter(|id| id.index() < nodes).count();
    let text = text!("crowd.sampled", shown = count(shown), total = count(nodes));
    html! { <p class="note">{ store.text(&text) }</p> }
}

/// Renders the axis, filter and zoom buttons.
fn controls(
    store: &Store,
    chart: &Rc<Chart>,
    filter_state: &UseStateHandle<Filter>,
    axis_state: &UseStateHandle<Axis>,
    is_large: bool,
) -> Html {
    let filter = **filter_state;
    let switch = |title, field: fn(&mut Filter) -> &mut bool| {
        let mut changed = filter;
        let on = *field(&mut changed);
        *field(&mut changed) = !on;
        toggle_button("button button-small", store.word(title), on, state_setter(filter_state, move |_| changed))
    };
    let is_true_time = **axis_state == Axis::Time;
    let toggle_axis = state_setter(axis_state, move |_| if is_true_time { Axis::Order } else { Axis::Time });
    let zoom = |amount: f64| {
        let chart = chart.clone();
        store.callback(move |store, _: MouseEvent| {
            let middle = chart.plot.borrow().size().1 / 2.0;
            chart.plot.borrow_mut().zoom(amount, middle);
            chart.paint(store);
        })
    };
    let symbol = |title, symbol: &'static str, onclick| {
        symbol_button(store, "button button-small", title, None, html! { { symbol } }, onclick)
    };
    html! {
        <div class="actions diagram-controls">
            { toggle_button("button button-small", store.word("diagram.true-time"), is_true_time, toggle_axis) }
            { switch("diagram.local", |filter| &mut filter.local) }
            { switch("diagram.messages", |filter| &mut filter.messages) }
            { switch("diagram.clients", |filter| &mut filter.clients) }
            { symbol("diagram.nearer", "+", zoom(1.5)) }
            { symbol("diagram.farther", "−", zoom(1.0 / 1.5)) }
            if !is_large {
                { dialog_button(store, "button button-small", "diagram.enlarge", Dialog::Diagram) }
            }
        </div>
    }
}

/// Renders a toggle for each process's column.
fn columns(store: &Store, filter_state: &UseStateHandle<Filter>) -> Html {
    let filter = **filter_state;
    let toggle = |id: ProcessId| {
        let onclick = state_updater(filter_state, move |filter, _: MouseEvent| filter.hidden ^= 1 << id.0);
        html! {
            <button key={id.0} type="button" class="button button-small" aria-pressed={aria_bool(filter.has(id))} {onclick}>
                { store.process_name(id) }
            </button>
        }
    };
    html! {
        <div class="actions diagram-controls" role="group" aria-label={store.word("diagram.columns")}>
            { for processes(store).into_iter().filter(|id| id.0 < Filter::MAX_HIDEABLE).map(toggle) }
        </div>
    }
}

fn pointer_handlers(store: &Store, chart: &Rc<Chart>) -> [Callback<PointerEvent>; 4] {
    let handler = |handle: fn(&Chart, &Store, &PointerEvent)| {
        let chart = chart.clone();
        store.callback(move |store, event: PointerEvent| handle(&chart, store, &event))
    };
    [
        handler(|chart, _, event| {
            chart.drag.set(Some((f64::from(event.client_y()), 0.0)));
            if let Some(canvas) = event.target_dyn_into::<HtmlElement>() {
                // Without pointer capture, the drag merely ends at the edge of the canvas.
                let _ = canvas.set_pointer_capture(event.pointer_id());
            }
        }),
        handler(|chart, store, event| {
            if let Some((last, distance)) = chart.drag.get() {
                let y = f64::from(event.client_y());
                chart.drag.set(Some((y, distance + (y - last).abs())));
                chart.plot.borrow_mut().pan(last - y);
                chart.paint(store);
            } else {
                store.update_view(ViewChange::Point(chart.near(event).map(Selection::Step)));
            }
        }),
        handler(|chart, store, event| {
            let dragged = chart.drag.take().is_some_and(|(_, distance)| distance > 4.0);
            if !dragged {
                store.update_view(ViewChange::Select(chart.near(event).map(Selection::Step)));
            }
        }),
        handler(|chart, store, _| {
            chart.drag.set(None);
            store.update_view(ViewChange::Point(None));
        }),
    ]
}

/// Returns the keyboard handler. Arrow keys move between events, and Enter moves the cursor to the selected one.
fn on_key(store: &Store, chart: &Rc<Chart>) -> Callback<KeyboardEvent> {
    let chart = chart.clone();
    store.callback(move |store, event: KeyboardEvent| {
        let selected = selected_step(store);
        let go = |amount: isize| {
            let next = chart.plot.borrow().neighbour(selected, amount);
            if let Some(step) = next {
                store.update_view(ViewChange::Select(Some(Selection::Step(step))));
            }
        };
        match event.key().as_str() {
            "ArrowDown" | "ArrowRight" => go(1),
            "ArrowUp" | "ArrowLeft" => go(-1),
            "PageDown" => chart.plot.borrow_mut().pan(PAGE_PX),
            "PageUp" => chart.plot.borrow_mut().pan(-PAGE_PX),
            "+" => chart.plot.borrow_mut().zoom(1.5, PAGE_PX),
            "-" => chart.plot.borrow_mut().zoom(1.0 / 1.5, PAGE_PX),
            "Enter" => {
                if let Some(step) = selected {
                    store.navigate(Command::SeekStep { step });
                }
            }
            _ => return,
        }
        chart.paint(store);
        event.prevent_default();
        event.stop_propagation();
    })
}

/// Describes the hovered or selected event.
fn describe_event(store: &Store) -> String {
    let step = store.read_view(|view| view.hovered.or(view.selection));
    let step = step.and_then(|selection| store.read(|session| session.step_of(selection)));
    let inspection = step.and_then(|step| store.read(|session| session.inspect(Selection::Step(step))));
    let Some(inspection) = inspection else { return store.word("diagram.hint") };
    // The first field is the event's time.
    match inspection.fields.into_iter().next() {
        Some(time) => [store.text(&inspection.title), store.text(&time.value)].join(", "),
        None => store.text(&inspection.title),
    }
}

fn selected_step(store: &Store) -> Option<StepId> {
    match store.read_view(|view| view.selection) {
        Some(Selection::Step(step)) => Some(step),
        Some(Selection::Process(_) | Selection::Message(_) | Selection::Entry(..)) | None => None,
    }
}

/// Starts to paint on `canvas`. Returns the listeners for the wheel and the clock.
fn attach(store: &Store, chart: &Rc<Chart>, canvas: &HtmlCanvasElement) -> (EventListener, Subscription) {
    chart.painter.replace(Painter::new(canvas.clone()));
    let wheel = {
        let (chart, store) = (chart.clone(), store.clone());
        EventListener::new_with_options(canvas, "wheel", EventListenerOptions::enable_prevent_default(), move |event| {
            let Some(event) = event.dyn_ref::<WheelEvent>() else { return };
            event.prevent_default();
            if event.ctrl_key() || event.meta_key() {
                let amount = (-event.delta_y() / 240.0).exp();
                chart.plot.borrow_mut().zoom(amount, f64::from(event.offset_y()));
            } else {
                chart.plot.borrow_mut().pan(event.delta_y());
            }
            chart.paint(&store);
        })
    };
    let (chart, tick_store, canvas) = (chart.clone(), store.clone(), canvas.clone());
    let on_tick = move |_| {
        if canvas.closest("[hidden]").ok().flatten().is_none() {
            chart.paint(&tick_store);
        }
    };
    (wheel, store.clock().ticks.subscribe(on_tick))
}

/// Keeps the plot up to date, and paints it after every render and every tick of the clock.
#[hook]
fn use_painting(store: &Store, chart: &Rc<Chart>, canvas: &NodeRef, filter: Filter, axis: Axis) {
    let (width, height) = use_size(canvas);
    let is_measured = height > 0;
    let handles = || (store.clone(), chart.clone());

    use_effect_with(canvas.clone(), {
        let (store, chart) = handles();
        move |canvas| {
            let listeners = canvas.cast().map(|canvas| attach(&store, &chart, &canvas));
            move || drop(listeners)
        }
    });
    use_effect_with((store.settings().theme, canvas.clone()), {
        let chart = chart.clone();
        move |(_, canvas)| {
            let Some(probe) = canvas.cast::<HtmlElement>() else { return };
            if let Some(painter) = &mut *chart.painter.borrow_mut() {
                painter.palette = Palette::read(&window(), &probe);
            }
        }
    });
    use_effect({
        let (store, chart) = handles();
        move || {
            chart.refresh(&store);
            let mut plot = chart.plot.borrow_mut();
            plot.set(filter, axis, &processes(&store));
            let time = |time| milliseconds(store.language(), time);
            plot.arrange((width.into(), height.into()), &|id| store.process_name(id), &time);
        }
    });
    // Scroll to the selection and to the cursor when they move.
    use_effect_with(selected_step(store).filter(|_| is_measured), {
        let chart = chart.clone();
        move |selected| {
            if let Some(step) = *selected {
                chart.plot.borrow_mut().reveal(step);
            }
        }
    });
    use_effect_with(is_measured.then(|| store.read(|session| session.step())), {
        let chart = chart.clone();
        move |cursor| {
            if let Some(step) = cursor.filter(|_| chart.drag.get().is_none()) {
                chart.plot.borrow_mut().reveal(step);
            }
        }
    });
    let (store, chart) = handles();
    use_effect(move || chart.paint(&store));
}

#[derive(PartialEq, Properties)]
pub(crate) struct DiagramProps {
    /// Whether the diagram fills a dialog instead of a panel.
    #[prop_or_default]
    pub(crate) is_large: bool,
}

/// The space-time diagram.
#[component]
pub(crate) fn Diagram(&DiagramProps { is_large }: &DiagramProps) -> Html {
    let store = &use_store(Watch::topics(Topics::SCENE.and(Topics::TIMELINE)).and_view());
    let chart = use_ref(Chart::default);
    let filter = use_state_eq(|| Filter::ALL);
    let axis = use_state_eq(|| Axis::Order);
    let canvas = use_node_ref();
    use_painting(store, &chart, &canvas, *filter, *axis);

    let [down, hover, up, leave] = pointer_handlers(store, &chart);
    html! {
        <div class={if is_large { "diagram diagram-large" } else { "diagram" }}>
            { controls(store, &chart, &filter, &axis, is_large) }
            { columns(store, &filter) }
            <div class="diagram-frame" tabindex="0" role="application" aria-label={store.word("diagram.label")} aria-describedby="diagram-told" onkeydown={on_key(store, &chart)}>
                <canvas
                    ref={&canvas}
                    class="diagram-canvas"
                    aria-hidden="true"
                    onpointerdown={down}
                    onpointermove={hover}
                    onpointerup={up}
                    onpointerleave={leave.clone()}
                    onpointercancel={leave}
                ></canvas>
            </div>
            <p id="diagram-told" class="note diagram-told" aria-live="polite">{ describe_event(store) }</p>
            <TimestampTable />
            { sampling_note(store) }
        </div>
    }
}
