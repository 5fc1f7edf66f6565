//! The space-time diagram: time runs downward, with a column per process and a line per message. Hovering over an event
//! highlights its causal past and future.

mod paint;
mod plot;
mod stamps;

use crate::cluster::palette::Palette;
use crate::i18n::{count, milliseconds};
use crate::store::listeners::Subscription;
use crate::store::{Dialog, Store, ViewChange};
use crate::ui::elements::{aria_bool, button, row, symbol_button};
use crate::ui::hooks::{Watch, use_size, use_store};
use consistory_kernel::{ProcessId, StepId, Time};
use consistory_scene::Text;
use consistory_session::{Command, Selection, Topics};
use gloo::events::{EventListener, EventListenerOptions};
use paint::{Overlay, Painter};
use plot::{Axis, Filter, Plot};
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
struct Surface {
    plot: RefCell<Plot>,
    painter: RefCell<Option<Painter>>,
    names: RefCell<Vec<String>>,
    /// The run id, the branch and the number of events that the plot holds.
    synced: Cell<(u32, u32, usize)>,
    /// During a drag, the pointer's last y coordinate and the total distance moved.
    drag: Cell<Option<(f64, f64)>>,
}

impl Surface {
    fn new() -> Self {
        Self {
            plot: RefCell::new(Plot::new()),
            painter: RefCell::default(),
            names: RefCell::default(),
            synced: Cell::new((u32::MAX, 0, 0)),
            drag: Cell::new(None),
        }
    }

    fn paint(&self, store: &Store) {
        let painter = self.painter.borrow();
        let Some(painter) = &*painter else { return };
        let pixel_ratio = web_sys::window().map_or(1.0, |window| window.device_pixel_ratio());
        let cone = store.cone();
        let (steps, now) = store.read(|session| (session.step(), session.now()));
        let language = store.settings().language;
        let time = move |time: Time| milliseconds(language, time);
        let names = self.names.borrow();
        let overlay = Overlay { cone: cone.as_deref(), steps, now, time: &time, names: &names };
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
        self.plot.borrow().near(f64::from(event.offset_x()), f64::from(event.offset_y()), HIT_RADIUS)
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
    let text = Text::key("crowd.sampled").with("shown", count(shown)).with("total", count(nodes));
    html! { <p class="note">{ store.text(&text) }</p> }
}

/// Renders the axis, filter and zoom buttons.
fn controls(
    store: &Store,
    surface: &Rc<Surface>,
    filter_state: &UseStateHandle<Filter>,
    axis_state: &UseStateHandle<Axis>,
    is_large: bool,
) -> Html {
    let filter = **filter_state;
    let switch = |title: &'static str, on: bool, changed: Filter| {
        let state = filter_state.setter();
        let onclick = Callback::from(move |_: MouseEvent| state.set(changed));
        html! {
            <button key={title} type="button" class="button button-small" aria-pressed={aria_bool(on)} {onclick}>
                { store.word(title) }
            </button>
        }
    };
    let axis = **axis_state;
    let toggle_axis = {
        let state = axis_state.setter();
        let next = if axis == Axis::Order { Axis::Time } else { Axis::Order };
        Callback::from(move |_: MouseEvent| state.set(next))
    };
    let zoom = |amount: f64| {
        let surface = surface.clone();
        store.callback(move |store, _: MouseEvent| {
            let middle = surface.plot.borrow().size.1 / 2.0;
            surface.plot.borrow_mut().zoom(amount, middle);
            surface.paint(store);
        })
    };
    let symbol = |title, symbol: &'static str, onclick| {
        symbol_button(store, "button button-small", title, None, html! { { symbol } }, onclick)
    };
    let mut buttons = vec![
        html! {
            <button key="axis" type="button" class="button button-small" aria-pressed={aria_bool(axis == Axis::Time)} onclick={toggle_axis}>
                { store.word("diagram.true-time") }
            </button>
        },
        switch("diagram.local", filter.local, Filter { local: !filter.local, ..filter }),
        switch("diagram.messages", filter.messages, Filter { messages: !filter.messages, ..filter }),
        switch("diagram.clients", filter.clients, Filter { clients: !filter.clients, ..filter }),
        symbol("diagram.nearer", "+", zoom(1.5)),
        symbol("diagram.farther", "−", zoom(1.0 / 1.5)),
    ];
    if !is_large {
        buttons.push(button(
            store,
            "button button-small",
            "diagram.enlarge",
            store.action(ViewChange::Open(Dialog::Diagram)),
        ));
    }
    html! { <div class="actions diagram-controls">{ row(buttons) }</div> }
}

/// Renders a toggle for each process's column.
fn columns(store: &Store, filter_state: &UseStateHandle<Filter>) -> Html {
    let filter = **filter_state;
    let toggle = |id: ProcessId| {
        let state = filter_state.setter();
        let changed = Filter { hidden: filter.hidden ^ 1 << id.0, ..filter };
        let onclick = Callback::from(move |_: MouseEvent| state.set(changed));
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

fn pointer_handlers(store: &Store, surface: &Rc<Surface>) -> [Callback<PointerEvent>; 4] {
    let handler = |handle: fn(&Surface, &Store, &PointerEvent)| {
        let surface = surface.clone();
        store.callback(move |store, event: PointerEvent| handle(&surface, store, &event))
    };
    [
        handler(|surface, _, event| {
            surface.drag.set(Some((f64::from(event.client_y()), 0.0)));
            if let Some(canvas) = event.target_dyn_into::<HtmlElement>() {
                // Without pointer capture, the drag merely ends at the edge of the canvas.
                let _ = canvas.set_pointer_capture(event.pointer_id());
            }
        }),
        handler(|surface, store, event| {
            if let Some((last, distance)) = surface.drag.get() {
                let y = f64::from(event.client_y());
                surface.drag.set(Some((y, distance + (y - last).abs())));
                surface.plot.borrow_mut().pan(last - y);
                surface.paint(store);
            } else {
                store.update_view(ViewChange::Point(surface.near(event).map(Selection::Step)));
            }
        }),
        handler(|surface, store, event| {
            let dragged = surface.drag.take().is_some_and(|(_, distance)| distance > 4.0);
            if !dragged {
                store.update_view(ViewChange::Select(surface.near(event).map(Selection::Step)));
            }
        }),
        handler(|surface, store, _| {
            surface.drag.set(None);
            store.update_view(ViewChange::Point(None));
        }),
    ]
}

/// Returns the keyboard handler. Arrow keys move between events, and Enter moves the cursor to the selected one.
fn on_key(store: &Store, surface: &Rc<Surface>) -> Callback<KeyboardEvent> {
    let surface = surface.clone();
    store.callback(move |store, event: KeyboardEvent| {
        let selected = selected_step(store);
        let go = |amount: isize| {
            let next = surface.plot.borrow().neighbour(selected, amount);
            if let Some(step) = next {
                store.update_view(ViewChange::Select(Some(Selection::Step(step))));
            }
        };
        match event.key().as_str() {
            "ArrowDown" | "ArrowRight" => go(1),
            "ArrowUp" | "ArrowLeft" => go(-1),
            "PageDown" => surface.plot.borrow_mut().pan(PAGE_PX),
            "PageUp" => surface.plot.borrow_mut().pan(-PAGE_PX),
            "+" => surface.plot.borrow_mut().zoom(1.5, PAGE_PX),
            "-" => surface.plot.borrow_mut().zoom(1.0 / 1.5, PAGE_PX),
            "Enter" => {
                if let Some(step) = selected {
                    store.navigate(Command::SeekStep { step });
                }
            }
            _ => return,
        }
        surface.paint(store);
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
fn attach(store: &Store, surface: &Rc<Surface>, canvas: &HtmlCanvasElement) -> (EventListener, Subscription) {
    surface.painter.replace(Painter::new(canvas.clone()));
    let wheel = {
        let (surface, store) = (surface.clone(), store.clone());
        EventListener::new_with_options(canvas, "wheel", EventListenerOptions::enable_prevent_default(), move |event| {
            let Some(event) = event.dyn_ref::<WheelEvent>() else { return };
            event.prevent_default();
            if event.ctrl_key() || event.meta_key() {
                let amount = (-event.delta_y() / 240.0).exp();
                surface.plot.borrow_mut().zoom(amount, f64::from(event.offset_y()));
            } else {
                surface.plot.borrow_mut().pan(event.delta_y());
            }
            surface.paint(&store);
        })
    };
    let (surface, tick_store) = (surface.clone(), store.clone());
    (wheel, store.clock().subscribe_ticks(move |_| surface.paint(&tick_store)))
}

/// Keeps the plot up to date, and paints it after every render and every tick of the clock.
#[hook]
fn use_painting(store: &Store, surface: &Rc<Surface>, canvas: &NodeRef, filter: Filter, axis: Axis) {
    let (width, height) = use_size(canvas);
    let is_measured = height > 0;
    let handles = || (store.clone(), surface.clone());

    use_effect_with(canvas.clone(), {
        let (store, surface) = handles();
        move |canvas| {
            let listeners = canvas.cast().map(|canvas| attach(&store, &surface, &canvas));
            move || drop(listeners)
        }
    });
    use_effect_with((store.settings().theme, canvas.clone()), {
        let surface = surface.clone();
        move |(_, canvas)| {
            let (Some(window), Some(probe)) = (web_sys::window(), canvas.cast::<HtmlElement>()) else { return };
            if let Some(painter) = &mut *surface.painter.borrow_mut() {
                painter.set_palette(Palette::read(&window, &probe));
            }
        }
    });
    use_effect({
        let (store, surface) = handles();
        move || {
            let processes = processes(&store);
            let shown = processes.iter().filter(|id| filter.has(**id));
            surface.names.replace(shown.map(|id| store.process_name(*id)).collect());
            surface.refresh(&store);
            let mut plot = surface.plot.borrow_mut();
            plot.size = (f64::from(width), f64::from(height));
            plot.set(filter, axis, &processes);
        }
    });
    // Scroll to the selection and to the cursor when they move.
    use_effect_with(selected_step(store).filter(|_| is_measured), {
        let surface = surface.clone();
        move |selected| {
            if let Some(step) = *selected {
                surface.plot.borrow_mut().reveal(step);
            }
        }
    });
    use_effect_with(is_measured.then(|| store.read(|session| session.step())), {
        let surface = surface.clone();
        move |cursor| {
            if let Some(step) = cursor.filter(|_| surface.drag.get().is_none()) {
                surface.plot.borrow_mut().reveal(step);
            }
        }
    });
    let (store, surface) = handles();
    use_effect(move || surface.paint(&store));
}

/// The properties of [`Diagram`].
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
    let surface = use_ref(Surface::new);
    let filter = use_state_eq(|| Filter::ALL);
    let axis = use_state_eq(|| Axis::Order);
    let canvas = use_node_ref();
    use_painting(store, &surface, &canvas, *filter, *axis);

    let [down, hover, up, leave] = pointer_handlers(store, &surface);
    html! {
        <div class={if is_large { "diagram diagram-large" } else { "diagram" }}>
            { controls(store, &surface, &filter, &axis, is_large) }
            { columns(store, &filter) }
            <div class="diagram-frame" tabindex="0" role="application" aria-label={store.word("diagram.label")} aria-describedby="diagram-told" onkeydown={on_key(store, &surface)}>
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
