//! The view of a large cluster: thousands of nodes as symbols, the count of each state, and a chart.

mod bar_chart;
mod grid;
mod layers;
mod paint;
mod sidebar;

use crate::browser::media::on_colour_scheme_change;
use crate::cluster::palette::Palette;
use crate::cluster::{distance, pointer_position, rules_off};
use crate::store::view::{SPEED_DEFAULT, SPEED_FOR_LONG_RUNS};
use crate::store::{Store, View, ViewChange};
use crate::ui::elements::{button, toggle_button};
use crate::ui::hooks::{Watch, use_font_scale, use_size, use_store};
use consistory_kernel::ProcessId;
use consistory_scene::layout::Point;
use consistory_scene::{Arg, LargeCluster, text};
use consistory_session::views::diff::Instant;
use consistory_session::{Selection, Topics};
use gloo::utils::window;
use grid::{Grid, Region};
use paint::Painter;
use sidebar::{aspects, clients, find, legend};
use std::cell::{Cell, RefCell};
use std::rc::Rc;
use web_sys::{HtmlCanvasElement, HtmlElement, WheelEvent};
use yew::prelude::*;

/// The zoom factor of one wheel step or key press.
const ZOOM_STEP: f64 = 1.5;
/// The zoom factor of the zoom button.
const BUTTON_ZOOM_STEP: f64 = 4.0;
/// The distance after which a press becomes a drag, in CSS pixels.
const DRAG_THRESHOLD: f64 = 5.0;
/// The side length at which the overview is painted, in pixels. It is displayed smaller.
const OVERVIEW_SIZE: f64 = 320.0;

/// Zooms, pans and selects in the grid.
struct Viewport {
    square: NodeRef,
    /// The visible part of the grid; `None` shows all of it.
    region: UseStateHandle<Option<Region>>,
    /// The geometry of the latest render, for event handlers and frames.
    grid: Rc<Cell<Option<Grid>>>,
    /// The pointers that are down.
    pointers: Rc<RefCell<Vec<ActivePointer>>>,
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
    cluster: Option<LargeCluster>,
}

impl Colouring {
    /// Calls `read` with the cluster in the current colouring.
    fn with<T>(&self, store: &Store, read: impl FnOnce(&LargeCluster) -> T) -> Option<T> {
        let Some(aspect) = self.aspect.checked_sub(1) else {
            let scene = store.read(|session| session.scene());
            return scene.crowd.as_ref().map(read);
        };
        let key = (store.run_id(), store.read(|session| session.here()), aspect);
        let mut cache = self.cache.borrow_mut();
        cache.take_if(|cached| cached.key != key);
        let compute = || CachedAspect { key, cluster: store.read(|session| session.large_cluster_by(aspect)) };
        cache.get_or_insert_with(compute).cluster.as_ref().map(read)
    }
}

/// A pointer that is down, with its first and latest positions.
struct ActivePointer {
    pointer: i32,
    start: Point,
    last: Point,
}

impl Viewport {
    fn handler<E: 'static>(self: &Rc<Self>, store: &Store, handle: fn(&Self, &Store, &E)) -> Callback<E> {
        let viewport = self.clone();
        store.callback(move |store, event| handle(&viewport, store, &event))
    }

    fn position(&self, event: &MouseEvent) -> Option<Point> {
        self.square.cast::<HtmlElement>().map(|square| pointer_position(&square, event))
    }

    fn on_down(&self, _: &Store, event: &PointerEvent) {
        if let Some(at) = self.position(event) {
            self.pointers.borrow_mut().push(ActivePointer { pointer: event.pointer_id(), start: at, last: at });
        }
    }

    /// A drag pans, and a pinch zooms.
    fn on_move(&self, _: &Store, event: &PointerEvent) {
        let (Some(now), Some(grid)) = (self.position(event), self.grid.get()) else { return };
        let mut pointers = self.pointers.borrow_mut();
        let Some(moved) = pointers.iter().position(|active| active.pointer == event.pointer_id()) else { return };
        let ActivePointer { start, last, pointer } = pointers[moved];
        if let Some(other) = pointers.iter().find(|active| active.pointer != pointer).map(|other| other.last) {
            let apart = |at: Point| distance(at, other).max(1.0);
            self.region.set(grid.zoomed(apart(now) / apart(last), other.toward(now, 0.5)));
        } else if distance(start, now) >= DRAG_THRESHOLD && !grid.shows_all() {
            self.region.set(grid.panned(Point { x: now.x - last.x, y: now.y - last.y }));
        }
        pointers[moved].last = now;
    }

    /// A click selects a node.
    fn on_up(&self, store: &Store, event: &PointerEvent) {
        if let ([active], Some(now), Some(grid)) = (&self.pointers.take()[..], self.position(event), self.grid.get())
            && distance(active.start, now) < DRAG_THRESHOLD
        {
            select(store, grid.node_at(active.start));
        }
    }

    fn on_wheel(&self, _: &Store, event: &WheelEvent) {
        let (Some(grid), Some(square)) = (self.grid.get(), self.square.cast::<HtmlElement>()) else { return };
        // Within a text, the wheel scrolls. A pinch on a touchpad arrives with the control key.
        if !event.ctrl_key() && matches!(square.closest("article"), Ok(Some(_))) {
            return;
        }
        event.prevent_default();
        let factor = if event.delta_y() < 0.0 { ZOOM_STEP } else { 1.0 / ZOOM_STEP };
        self.region.set(grid.zoomed(factor, pointer_position(&square, event)));
    }

    fn zoom_at_selection(&self, store: &Store, factor: f64) {
        if let Some(grid) = self.grid.get() {
            self.region.set(grid.zoomed_at_node(factor, selected(store)));
        }
    }

    /// Arrow keys move the selection, and plus and minus zoom.
    fn on_key(&self, store: &Store, event: &KeyboardEvent) {
        let Some(grid) = self.grid.get() else { return };
        let row = i32::try_from(grid.side).unwrap_or(1);
        let last = i32::try_from(grid.nodes).unwrap_or(1) - 1;
        let now = selected(store).map(|id| i32::from(id.0));
        let next = match event.key().as_str() {
            "ArrowRight" => now.map_or(0, |now| now + 1),
            "ArrowLeft" => now.map_or(0, |now| now - 1),
            "ArrowDown" => now.map_or(0, |now| now + row),
            "ArrowUp" => now.map_or(0, |now| now - row),
            "Home" => 0,
            "End" => last,
            key @ ("+" | "=" | "-") => {
                self.zoom_at_selection(store, if key == "-" { 1.0 / ZOOM_STEP } else { ZOOM_STEP });
                event.prevent_default();
                return;
            }
            _ => return,
        };
        event.prevent_default();
        event.stop_propagation();
        let id = ProcessId(u16::try_from(next.min(last).max(0)).unwrap_or(0));
        select(store, Some(id));
    }
}

/// A large cluster as a grid of symbols that can be zoomed and panned.
#[component]
pub(crate) fn LargeClusterView() -> Html {
    let store = &use_store(Watch::topics(Topics::SCENE).and_view());
    let container = use_node_ref();
    let size = use_size(&container);
    let scale = use_font_scale(size);
    let flows = use_state_eq(|| false);
    let colouring = Colouring { aspect: use_state_eq(|| 0), cache: use_mut_ref(|| None) };
    let viewport = Rc::new(Viewport {
        square: use_node_ref(),
        region: use_state_eq(|| None),
        grid: use_ref(Cell::default),
        pointers: use_mut_ref(Vec::new),
    });

    // Another run starts zoomed out, and at a speed that suits its length.
    use_effect_with(store.run_id(), {
        let store = store.clone();
        let region = viewport.region.setter();
        let aspect = colouring.aspect.setter();
        move |_| {
            region.set(None);
            aspect.set(0);
            if store.read_view(|view| view.speed == SPEED_DEFAULT) {
                store.update_view(ViewChange::Speed(SPEED_FOR_LONG_RUNS));
            }
        }
    });
    // Pan to a newly selected node.
    use_effect_with(selected(store), {
        let region = viewport.region.clone();
        let grid = viewport.grid.clone();
        move |selected| {
            if region.is_some()
                && let (Some(id), Some(grid)) = (*selected, grid.get())
                && u32::from(id.0) < grid.nodes
            {
                region.set(grid.revealing(id));
            }
        }
    });
    let [symbols, overview] = use_painting(store, &colouring, &viewport.grid);

    let scene = store.read(|session| session.scene());
    let Some(cluster) = &scene.crowd else { return Html::default() };
    let side_length = f64::from(size.0.min(size.1));
    let grid = (side_length > 0.0).then(|| Grid::new(cluster.nodes.len(), side_length, *viewport.region));
    viewport.grid.set(grid);
    let zoom_in = viewport.handler(store, |viewport, store, _| viewport.zoom_at_selection(store, BUTTON_ZOOM_STEP));
    let show_all = viewport.handler(store, |viewport, _, _| viewport.region.set(None));
    let length = grid.map_or(0.0, |grid| grid.length);
    let side = format!("width:{length:.1}px;height:{length:.1}px");
    let now = selected(store);
    let count = i64::try_from(cluster.nodes.len()).unwrap_or(i64::MAX);
    let is_zoomed = grid.is_some_and(|grid| !grid.shows_all());

    let cards = grid.and_then(|grid| layers::cards(store, &grid, scale));
    let has_cards = cards.is_some();
    let featured = layers::featured_route(store);
    let chart = store.read(|session| session.bar_chart());
    let shows_flows = *flows;
    let switch = Callback::from(move |_| flows.set(!shows_flows));
    html! {
        <div class="crowd">
            <div class={classes!("crowd-figures", chart.is_some().then_some("crowd-charted"))}>
                { chart.as_ref().map(|chart| bar_chart::bar_chart(store, chart)) }
                <div class="crowd-room" ref={&container}>
                    <div
                        ref={&viewport.square}
                        class={classes!("crowd-square", is_zoomed.then_some("crowd-near"))}
                        ~style={side}
                        role="slider"
                        tabindex="0"
                        aria-label={store.word("crowd.walk")}
                        aria-valuemin="1"
                        aria-valuemax={count.to_string()}
                        aria-valuenow={now.map_or(1, |id| u32::from(id.0) + 1).to_string()}
                        aria-valuetext={colouring.with(store, |cluster| describe(store, cluster, now))}
                        onpointerdown={viewport.handler(store, Viewport::on_down)}
                        onpointermove={viewport.handler(store, Viewport::on_move)}
                        onpointerup={viewport.handler(store, Viewport::on_up)}
                        onpointercancel={viewport.handler(store, |viewport, _, _: &PointerEvent| viewport.pointers.borrow_mut().clear())}
                        onwheel={viewport.handler(store, Viewport::on_wheel)}
                        onkeydown={viewport.handler(store, Viewport::on_key)}
                    >
                        <canvas ref={symbols} class="crowd-canvas" hidden={has_cards} aria-hidden="true"></canvas>
                        if let Some(grid) = &grid {
                            <svg class="crowd-marks" aria-hidden="true" focusable="false">
                                if shows_flows {
                                    { layers::flows(&scene.traffic, grid, scale) }
                                }
                                if !has_cards {
                                    { featured.as_ref().map(|path| layers::numbered_route(path, grid, scale)) }
                                    { layers::selection_route(store, grid) }
                                }
                            </svg>
                        }
                        <div class="crowd-cards" aria-hidden="true">{ cards.unwrap_or_default() }</div>
                        <div class="crowd-overview" hidden={!is_zoomed} aria-hidden="true">
                            <canvas ref={overview} class="crowd-canvas"></canvas>
                            <span ~style={grid.as_ref().map(layers::frame).unwrap_or_default()}></span>
                        </div>
                    </div>
                </div>
            </div>
            <div class="crowd-side">
                { rules_off(store) }
                { featured.map(|path| html! { <p class="crowd-note">{ store.text(&path.note) }</p> }) }
                { aspects(store, &colouring.aspect) }
                { colouring.with(store, |cluster| legend(store, cluster)).unwrap_or_default() }
                { find(store) }
                <div class="crowd-zoom">
                    { button(store, "button button-small", "crowd.nearer", zoom_in) }
                    if is_zoomed {
                        { button(store, "button button-small", "crowd.all", show_all) }
                    }
                    { toggle_button("button button-small", store.word("crowd.flows"), shows_flows, switch) }
                </div>
                if shows_flows {
                    <p class="note">{ store.text(&layers::flows_caption(&scene.traffic)) }</p>
                }
                { clients(store, &scene) }
            </div>
        </div>
    }
}

/// Paints the grid and its overview after every render. Nothing on them moves in between, and building the scene takes
/// too long to do it in every frame. Returns the refs for their canvases.
#[hook]
fn use_painting(store: &Store, colouring: &Colouring, grid: &Rc<Cell<Option<Grid>>>) -> [NodeRef; 2] {
    let canvases = use_ref(<[CanvasLayer; 2]>::default);
    let update = use_force_update();
    use_effect_with((), {
        let canvases = canvases.clone();
        move |()| {
            let media = on_colour_scheme_change(move || {
                canvases.iter().for_each(CanvasLayer::recolour);
                update.force_update();
            });
            move || drop(media)
        }
    });
    use_effect_with(store.settings().theme, {
        let canvases = canvases.clone();
        move |_| canvases.iter().for_each(CanvasLayer::recolour)
    });
    use_effect({
        let store = store.clone();
        let canvases = canvases.clone();
        let colouring = colouring.clone();
        let grid = grid.clone();
        move || {
            if canvases[0].painter.borrow().is_none() {
                canvases.iter().for_each(CanvasLayer::recolour);
            }
            let (Some(grid), [symbols, overview]) = (grid.get(), &*canvases) else { return };
            let names = store.read(|session| session.names());
            let name = |id| names.name(id);
            colouring.with(&store, |cluster| {
                symbols.paint(cluster, &grid, &name);
                if !grid.shows_all() {
                    overview.paint(cluster, &Grid::new(cluster.nodes.len(), OVERVIEW_SIZE, None), &name);
                }
            });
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
        if let Some(canvas) = self.canvas.cast::<HtmlCanvasElement>() {
            let palette = Palette::read(&window(), &canvas);
            match &mut *self.painter.borrow_mut() {
                Some(painter) => painter.recolour(palette),
                none => *none = Painter::new(canvas, palette),
            }
        }
    }

    fn paint(&self, cluster: &LargeCluster, grid: &Grid, name: &dyn Fn(ProcessId) -> String) {
        if let Some(painter) = self.painter.borrow_mut().as_mut() {
            painter.paint(cluster, grid, window().device_pixel_ratio(), name);
        }
    }
}

fn selected(store: &Store) -> Option<ProcessId> {
    store.read_view(View::selected_process)
}

fn select(store: &Store, id: Option<ProcessId>) {
    store.update_view(ViewChange::Select(id.map(Selection::Process)));
}

/// Describes the selected node for screen readers.
fn describe(store: &Store, cluster: &LargeCluster, id: Option<ProcessId>) -> String {
    let look = |id: ProcessId| cluster.looks.get(usize::from(*cluster.nodes.get(id.index())?));
    let Some((id, look)) = id.and_then(|id| Some((id, look(id)?))) else { return store.word("crowd.nobody") };
    store.text(&text!("crowd.node", node = id, what = Arg::Word(look.says)))
}
