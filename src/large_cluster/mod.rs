//! The view of a large cluster: thousands of nodes as symbols, the count of each state, and the path by which a message
//! reached the selected node.

mod lattice;
mod layers;
mod paint;
mod sidebar;

use crate::browser::media::on_colour_scheme_change;
use crate::cluster::mouse_place;
use crate::cluster::palette::Palette;
use crate::store::view::{SPEED_DEFAULT, SPEED_LONG};
use crate::store::{Store, ViewChange};
use crate::ui::elements::{aria_bool, button};
use crate::ui::hooks::{Watch, use_font_scale, use_size, use_store};
use consistory_kernel::ProcessId;
use consistory_scene::layout::Point;
use consistory_scene::{Arg, Crowd, Text};
use consistory_session::compare::Instant;
use consistory_session::{Selection, Topics};
use lattice::{Lattice, Lens};
use paint::Painter;
use sidebar::{aspects, clients, find, legend};
use std::cell::{Cell, RefCell};
use std::rc::Rc;
use web_sys::{HtmlCanvasElement, HtmlElement, WheelEvent};
use yew::prelude::*;

/// The zoom factor of one wheel step or key press.
const NEARER: f64 = 1.5;
/// The zoom factor of the zoom button.
const MUCH_NEARER: f64 = 4.0;
/// The distance after which a press becomes a drag, in CSS pixels.
const DRAGS: f64 = 5.0;
/// The side length at which the overview is painted, in pixels. It is displayed smaller.
const OVERVIEW: f64 = 320.0;
/// The maximum number of hops that are drawn of a path.
const STATIONS: usize = 40;

/// Zooms, pans and selects in the grid.
struct Viewport {
    square: NodeRef,
    /// The visible part of the grid; `None` shows all of it.
    lens: UseStateHandle<Option<Lens>>,
    /// The geometry of the latest render, for event handlers and frames.
    lattice: Rc<Cell<Option<Lattice>>>,
    /// The pointers that are down.
    fingers: Rc<RefCell<Vec<ActivePointer>>>,
}

/// What the symbols show: the nodes' states, or an aspect that the user has chosen.
#[derive(Clone)]
struct Colouring {
    /// The index of the aspect plus one, or 0 for the nodes' states.
    aspect: UseStateHandle<usize>,
    cache: Rc<RefCell<Option<CachedAspect>>>,
}

/// The cluster as an aspect shows it.
struct CachedAspect {
    /// The run, the instant and the index of the aspect.
    key: (u32, Instant, usize),
    crowd: Option<Crowd>,
}

impl Colouring {
    /// Calls `read` with the cluster in the current colouring.
    fn with<T>(&self, store: &Store, then: impl FnOnce(&Crowd) -> T) -> Option<T> {
        let Some(aspect) = self.aspect.checked_sub(1) else {
            let scene = store.read(|session| session.scene());
            return scene.crowd.as_ref().map(then);
        };
        let key = (store.run_id(), store.read(|session| session.here()), aspect);
        let mut cache = self.cache.borrow_mut();
        cache.take_if(|cached| cached.key != key);
        let cached =
            cache.get_or_insert_with(|| CachedAspect { key, crowd: store.read(|session| session.crowd_by(aspect)) });
        cached.crowd.as_ref().map(then)
    }
}

/// A pointer that is down, with its first and latest positions.
struct ActivePointer {
    pointer: i32,
    start: Point,
    last: Point,
}

impl Viewport {
    /// Returns the pointer handlers: a click selects a node, a drag pans and a pinch zooms.
    fn on_pointer(&self, store: &Store) -> [Callback<PointerEvent>; 4] {
        let place = {
            let square = self.square.clone();
            move |event: &PointerEvent| square.cast::<HtmlElement>().map(|square| mouse_place(&square, event))
        };
        let down = {
            let (fingers, place) = (self.fingers.clone(), place.clone());
            Callback::from(move |event: PointerEvent| {
                if let Some(at) = place(&event) {
                    let pointer = event.pointer_id();
                    fingers.borrow_mut().push(ActivePointer { pointer, start: at, last: at });
                }
            })
        };
        let moves = {
            let (fingers, place) = (self.fingers.clone(), place.clone());
            let (lattice, lens) = (self.lattice.clone(), self.lens.clone());
            Callback::from(move |event: PointerEvent| {
                let (Some(now), Some(lattice)) = (place(&event), lattice.get()) else { return };
                let mut fingers = fingers.borrow_mut();
                let Some(moved) = fingers.iter().position(|finger| finger.pointer == event.pointer_id()) else {
                    return;
                };
                let (start, last) = (fingers[moved].start, fingers[moved].last);
                let other = fingers.iter().find(|finger| finger.pointer != event.pointer_id()).map(|other| other.last);
                if let Some(other) = other {
                    let apart = |at: Point| (at.x - other.x).hypot(at.y - other.y).max(1.0);
                    lens.set(lattice.zoomed(apart(now) / apart(last), other.toward(now, 0.5)));
                } else if away(start, now) >= DRAGS && !lattice.is_whole() {
                    lens.set(lattice.moved(Point { x: now.x - last.x, y: now.y - last.y }));
                }
                fingers[moved].last = now;
            })
        };
        let up = {
            let (fingers, lattice) = (self.fingers.clone(), self.lattice.clone());
            store.callback(move |store, event: PointerEvent| {
                let held = std::mem::take(&mut *fingers.borrow_mut());
                if let ([finger], Some(now), Some(lattice)) = (&held[..], place(&event), lattice.get())
                    && away(finger.start, now) < DRAGS
                {
                    select(store, lattice.node_at(finger.start));
                }
            })
        };
        let cancel = {
            let fingers = self.fingers.clone();
            Callback::from(move |_| fingers.borrow_mut().clear())
        };
        [down, moves, up, cancel]
    }

    fn on_wheel(&self) -> Callback<WheelEvent> {
        let (lattice, lens, square) = (self.lattice.clone(), self.lens.clone(), self.square.clone());
        Callback::from(move |event: WheelEvent| {
            let (Some(of), Some(square)) = (lattice.get(), square.cast::<HtmlElement>()) else { return };
            event.prevent_default();
            let at = mouse_place(&square, &event);
            let factor = if event.delta_y() < 0.0 { NEARER } else { 1.0 / NEARER };
            lens.set(of.zoomed(factor, at));
        })
    }

    fn come_nearer(&self, store: &Store) -> Callback<MouseEvent> {
        let (lattice, lens) = (self.lattice.clone(), self.lens.clone());
        store.callback(move |store, _| {
            if let Some(of) = lattice.get() {
                lens.set(of.zoomed_to(MUCH_NEARER, selected(store)));
            }
        })
    }

    fn show_all(&self) -> Callback<MouseEvent> {
        let lens = self.lens.clone();
        Callback::from(move |_| lens.set(None))
    }

    /// Returns the key handler: arrow keys move the selection, and plus and minus zoom.
    fn on_key(&self, store: &Store, nodes: usize) -> Callback<KeyboardEvent> {
        let (lattice, lens) = (self.lattice.clone(), self.lens.clone());
        store.callback(move |store, event: KeyboardEvent| {
            let Some(of) = lattice.get() else { return };
            let row = i32::try_from(of.row()).unwrap_or(1);
            let last = i32::try_from(nodes).unwrap_or(1) - 1;
            let now = selected(store).map(|id| i32::from(id.0));
            let next = match event.key().as_str() {
                "ArrowRight" => now.map_or(0, |now| now + 1),
                "ArrowLeft" => now.map_or(0, |now| now - 1),
                "ArrowDown" => now.map_or(0, |now| now + row),
                "ArrowUp" => now.map_or(0, |now| now - row),
                "Home" => 0,
                "End" => last,
                key @ ("+" | "=" | "-") => {
                    lens.set(of.zoomed_to(if key == "-" { 1.0 / NEARER } else { NEARER }, selected(store)));
                    event.prevent_default();
                    return;
                }
                _ => return,
            };
            event.prevent_default();
            event.stop_propagation();
            let id = ProcessId(u16::try_from(next.min(last).max(0)).unwrap_or(0));
            select(store, Some(id));
        })
    }
}

/// A large cluster as a grid of symbols that can be zoomed and panned.
#[component]
pub(crate) fn LargeClusterView() -> Html {
    let store = &use_store(Watch::topics(Topics::SCENE).and_view());
    let room = use_node_ref();
    let size = use_size(&room);
    let scale = use_font_scale(size);
    let flows = use_state_eq(|| false);
    let shown = Colouring { aspect: use_state_eq(|| 0), cache: use_mut_ref(|| None) };
    let viewport = Viewport {
        square: use_node_ref(),
        lens: use_state_eq(|| None),
        lattice: use_ref(Cell::default),
        fingers: use_mut_ref(Vec::new),
    };

    // Another run starts zoomed out, and at a speed that suits its length.
    use_effect_with(store.run_id(), {
        let (store, lens, aspect) = (store.clone(), viewport.lens.setter(), shown.aspect.setter());
        move |_| {
            lens.set(None);
            aspect.set(0);
            if store.read_view(|view| view.speed == SPEED_DEFAULT) {
                store.update_view(ViewChange::Speed(SPEED_LONG));
            }
        }
    });
    // Pan to a newly selected node.
    use_effect_with(selected(store), {
        let (lens, lattice) = (viewport.lens.clone(), viewport.lattice.clone());
        move |selected| {
            if lens.is_some()
                && let (Some(id), Some(lattice)) = (*selected, lattice.get())
                && id.index() < lattice.nodes()
            {
                lens.set(lattice.showing(id));
            }
        }
    });
    let [signs, overview] = use_painting(store, &shown, &viewport.lattice);

    let scene = store.read(|session| session.scene());
    let Some(crowd) = &scene.crowd else { return Html::default() };
    let room_length = f64::from(size.0.min(size.1));
    let lattice = (room_length > 0.0).then(|| Lattice::new(crowd.nodes.len(), room_length, *viewport.lens));
    viewport.lattice.set(lattice);
    let [down, moves, up, cancel] = viewport.on_pointer(store);
    let length = lattice.map_or(0.0, |lattice| lattice.length);
    let side = format!("width:{length:.1}px;height:{length:.1}px");
    let now = selected(store);
    let count = i64::try_from(crowd.nodes.len()).unwrap_or(i64::MAX);
    let is_near = lattice.is_some_and(|lattice| !lattice.is_whole());

    let cards = lattice.and_then(|lattice| layers::cards(store, &lattice, scale));
    let has_cards = cards.is_some();
    let shows_flows = *flows;
    let switch = Callback::from(move |_| flows.set(!shows_flows));
    html! {
        <div class="crowd">
            <div class="crowd-room" ref={&room}>
                <div
                    ref={&viewport.square}
                    class={classes!("crowd-square", is_near.then_some("crowd-near"))}
                    ~style={side}
                    role="slider"
                    tabindex="0"
                    aria-label={store.word("crowd.walk")}
                    aria-valuemin="1"
                    aria-valuemax={count.to_string()}
                    aria-valuenow={now.map_or(1, |id| u32::from(id.0) + 1).to_string()}
                    aria-valuetext={shown.with(store, |crowd| describe(store, crowd, now))}
                    onpointerdown={down}
                    onpointermove={moves}
                    onpointerup={up}
                    onpointercancel={cancel}
                    onwheel={viewport.on_wheel()}
                    onkeydown={viewport.on_key(store, crowd.nodes.len())}
                >
                    <canvas ref={signs} class="crowd-canvas" hidden={has_cards} aria-hidden="true"></canvas>
                    if let Some(lattice) = &lattice {
                        <svg class="crowd-marks" aria-hidden="true" focusable="false">
                            if shows_flows {
                                { layers::flows(&scene.traffic, lattice) }
                            }
                            if !has_cards {
                                { marks(store, lattice) }
                            }
                        </svg>
                    }
                    <div class="crowd-cards" aria-hidden="true">{ cards.unwrap_or_default() }</div>
                    <div class="crowd-overview" hidden={!is_near} aria-hidden="true">
                        <canvas ref={overview} class="crowd-canvas"></canvas>
                        <span ~style={lattice.as_ref().map(layers::frame).unwrap_or_default()}></span>
                    </div>
                </div>
            </div>
            <div class="crowd-side">
                { aspects(store, &shown.aspect) }
                { shown.with(store, |crowd| legend(store, crowd)).unwrap_or_default() }
                { find(store, crowd.nodes.len()) }
                <div class="crowd-zoom">
                    { button(store, "button button-small", "crowd.nearer", viewport.come_nearer(store)) }
                    if is_near {
                        { button(store, "button button-small", "crowd.all", viewport.show_all()) }
                    }
                    <button type="button" class="button button-small" aria-pressed={aria_bool(shows_flows)} onclick={switch}>
                        { store.word("crowd.flows") }
                    </button>
                </div>
                if shows_flows {
                    <p class="note">{ store.text(&layers::flows_say(&scene.traffic)) }</p>
                }
                { clients(store, &scene) }
            </div>
        </div>
    }
}

/// Paints the grid and its overview in every animation frame. Returns the refs for their canvases.
#[hook]
fn use_painting(store: &Store, shown: &Colouring, lattice: &Rc<Cell<Option<Lattice>>>) -> [NodeRef; 2] {
    let canvases = use_ref(<[CanvasLayer; 2]>::default);
    use_effect_with(store.clone(), {
        let (canvases, shown, lattice) = (canvases.clone(), shown.clone(), lattice.clone());
        move |store| {
            let media = on_colour_scheme_change({
                let (store, canvases) = (store.clone(), canvases.clone());
                move || {
                    canvases.iter().for_each(CanvasLayer::recolour);
                    store.request_frame();
                }
            });
            let painted = store.clone();
            let frames = store.clock().subscribe_frames(move |_| {
                let (Some(lattice), [signs, overview]) = (lattice.get(), &*canvases) else { return };
                shown.with(&painted, |crowd| {
                    signs.paint(crowd, &lattice);
                    if !lattice.is_whole() {
                        overview.paint(crowd, &Lattice::new(crowd.nodes.len(), OVERVIEW, None));
                    }
                });
            });
            move || drop((media, frames))
        }
    });
    use_effect_with(store.settings().theme, {
        let canvases = canvases.clone();
        move |_| canvases.iter().for_each(CanvasLayer::recolour)
    });
    use_effect({
        let (store, canvases) = (store.clone(), canvases.clone());
        move || {
            if canvases[0].painter.borrow().is_none() {
                canvases.iter().for_each(CanvasLayer::recolour);
            }
            store.request_frame();
        }
    });
    canvases.each_ref().map(|layer| layer.canvas.clone())
}

/// A canvas and its painter, which is created once the canvas is mounted.
#[derive(Default)]
struct CanvasLayer {
    canvas: NodeRef,
    painter: RefCell<Option<Painter>>,
}

impl CanvasLayer {
    /// Gives the painter the current colours, and creates it if necessary.
    fn recolour(&self) {
        if let Some(canvas) = self.canvas.cast::<HtmlCanvasElement>()
            && let Some(window) = web_sys::window()
        {
            let palette = Palette::read(&window, &canvas);
            match &mut *self.painter.borrow_mut() {
                Some(painter) => painter.recolour(palette),
                none => *none = Painter::new(canvas, palette),
            }
        }
    }

    fn paint(&self, crowd: &Crowd, lattice: &Lattice) {
        if let Some(painter) = self.painter.borrow_mut().as_mut() {
            painter.paint(crowd, lattice, web_sys::window().map_or(1.0, |window| window.device_pixel_ratio()));
        }
    }
}

fn away(one: Point, other: Point) -> f64 {
    (one.x - other.x).hypot(one.y - other.y)
}

fn selected(store: &Store) -> Option<ProcessId> {
    match store.read_view(|view| view.selection) {
        Some(Selection::Process(id)) => Some(id),
        Some(Selection::Message(_) | Selection::Step(_) | Selection::Entry(..)) | None => None,
    }
}

fn select(store: &Store, id: Option<ProcessId>) {
    store.update_view(ViewChange::Select(id.map(Selection::Process)));
}

/// Describes the selected node for screen readers.
fn describe(store: &Store, crowd: &Crowd, id: Option<ProcessId>) -> String {
    let look = |id: ProcessId| crowd.looks.get(usize::from(*crowd.nodes.get(id.index())?));
    let said = id.and_then(|id| Some((id, look(id)?)));
    said.map_or_else(
        || store.word("crowd.nobody"),
        |(id, look)| {
            let text = Text::key("crowd.node").with("node", Arg::Process(id));
            store.text(&text.with("what", Arg::Word(look.says)))
        },
    )
}

fn station_mark(id: ProcessId, Point { x, y }: Point) -> Html {
    html! { <circle key={id.0} class="crowd-station" cx={format!("{x:.1}")} cy={format!("{y:.1}")} r="3.5" /> }
}

/// Renders a ring around the selected node, and the path by which a message reached it.
fn marks(store: &Store, lattice: &Lattice) -> Html {
    let Some(id) = selected(store) else { return Html::default() };
    let half = lattice.cell() / 2.0;
    let middle = |id| lattice.middle_of(id);
    let thread = store.read(|session| session.thread(id));
    let thread = &thread[thread.len().saturating_sub(STATIONS)..];
    let points: Vec<String> = thread
        .iter()
        .map(|(id, _)| {
            let Point { x, y } = middle(*id);
            format!("{x:.1},{y:.1}")
        })
        .collect();
    let Point { x, y } = middle(id);
    let radius = half.max(6.0) + 3.0;
    html! {
        <>
            if points.len() > 1 {
                <polyline class="crowd-thread" points={points.join(" ")} />
            }
            for (station, _) in thread {
                { station_mark(*station, middle(*station)) }
            }
            <circle class="crowd-selected" cx={format!("{x:.1}")} cy={format!("{y:.1}")} r={format!("{radius:.1}")} />
        </>
    }
}
