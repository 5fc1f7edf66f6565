//! The stage of a crowd: thousands of nodes as signs, how many there are of each, and the way on which something has come to
//! one of them.

mod beside;
mod curve;
mod lattice;
mod layers;
mod paint;

pub(crate) use curve::{CurveAbove, counted};

use crate::clock;
use crate::listeners::Subscription;
use crate::measure::{Measure, magnification};
use crate::panels::button;
use crate::part::{Kept, Page, Part, Reads, Seen, State, class, truth, when};
use crate::settings::Theme;
use crate::stage::palette::Palette;
use crate::stage::{Tenths, mouse_place, on_media_changes};
use crate::store::{Store, ViewChange};
use crate::view::{SPEED_DEFAULT, SPEED_LONG};
use beside::{aspects, clients, find, legend};
use consistory_kernel::ProcessId;
use consistory_scene::layout::Point;
use consistory_scene::{Arg, Crowd, Text};
use consistory_session::compare::Instant;
use consistory_session::{Selection, Topics};
use gloo::events::EventListener;
use lattice::{Lattice, Lens};
use paint::Painter;
use std::cell::{Cell, RefCell};
use std::rc::Rc;
use web_sys::{HtmlCanvasElement, HtmlElement, WheelEvent};
use yew::prelude::*;

/// How much nearer one turn of the wheel or one press of a key brings what is in view.
const NEARER: f64 = 1.5;
/// The same of the button.
const MUCH_NEARER: f64 = 4.0;
/// A pointer that has moved so many pixels drags.
const DRAGS: f64 = 5.0;
/// The side on which the overview is painted, in pixels; it is shown smaller.
const OVERVIEW: f64 = 320.0;
/// Of a long way so many stations are drawn.
const STATIONS: usize = 40;

/// The stage of a crowd.
pub(crate) struct CrowdStage {
    room: NodeRef,
    square: NodeRef,
    /// Of the signs, and of the overview.
    easels: [Easel; 2],
    shows_flows: State<bool>,
    scale: Kept<(i32, i32), f64>,
    /// The selection that was brought into view.
    followed: Seen<Option<ProcessId>>,
    size: State<(i32, i32)>,
    lens: State<Option<Lens>>,
    shown: Shown,
    lattice: Rc<Cell<Option<Lattice>>>,
    /// The pointers that are down.
    fingers: Rc<RefCell<Vec<Finger>>>,
    coloured: Seen<Theme>,
    /// The run that it was set up for.
    runs: Option<u32>,
    mounted: Option<(Option<Measure>, Subscription, Vec<EventListener>)>,
}

/// What the signs tell of the nodes: how they stand, or an aspect that the reader has chosen.
#[derive(Clone)]
struct Shown {
    /// The place of the aspect, from 1; 0 for how they stand.
    aspect: State<usize>,
    kept: Rc<RefCell<Kept<Told, Option<Crowd>>>>,
}

/// The number of the run, an instant of it, and the place of an aspect.
type Told = (u32, Instant, usize);

impl Shown {
    /// Does something with the crowd as it is shown now.
    fn with<T>(&self, store: &Store, then: impl FnOnce(&Crowd) -> T) -> Option<T> {
        let Some(aspect) = self.aspect.get().checked_sub(1) else {
            let scene = store.read(|session| session.scene());
            return scene.crowd.as_ref().map(then);
        };
        let now = (store.runs(), store.read(|session| session.here()), aspect);
        let crowd = self.kept.borrow_mut().get(now, |_| store.read(|session| session.crowd_by(aspect)));
        Option::as_ref(&crowd).map(then)
    }
}

/// A pointer that is down: where it went down, and where it was last.
struct Finger {
    pointer: i32,
    start: Point,
    last: Point,
}

impl CrowdStage {
    /// A stage that was not drawn yet.
    pub(crate) fn new(page: &Page) -> Self {
        Self {
            room: NodeRef::default(),
            square: NodeRef::default(),
            easels: Default::default(),
            shows_flows: page.state(false),
            scale: Kept::default(),
            followed: Seen::default(),
            size: page.state((0, 0)),
            lens: page.state(None),
            shown: Shown { aspect: page.state(0), kept: Rc::default() },
            lattice: Rc::default(),
            fingers: Rc::default(),
            coloured: Seen::default(),
            runs: None,
            mounted: None,
        }
    }

    fn mount(&self, page: &Page) -> (Option<Measure>, Subscription, Vec<EventListener>) {
        let recolour = {
            let (store, easels) = (page.store().clone(), self.easels.clone());
            move || {
                easels.iter().for_each(Easel::recolour);
                store.clock().moved(&store);
            }
        };
        let (store, [signs, overview], lattice) = (page.store().clone(), self.easels.clone(), self.lattice.clone());
        let shown = self.shown.clone();
        let paint = move |_| {
            let Some(lattice) = lattice.get() else { return };
            shown.with(&store, |crowd| {
                signs.paint(crowd, &lattice);
                if !lattice.is_whole() {
                    overview.paint(crowd, &Lattice::new(crowd.nodes.len(), OVERVIEW, None));
                }
            });
        };
        let frames = clock::subscribe(page, Rc::new(paint));
        (Measure::of(&self.room, &self.size), frames, on_media_changes(&Rc::new(recolour)))
    }

    /// The square that fits, with what is in view of it.
    fn lattice(&self, crowd: &Crowd) -> Option<Lattice> {
        let (width, height) = self.size.get();
        let length = f64::from(width.min(height));
        (length > 0.0).then(|| Lattice::new(crowd.nodes.len(), length, self.lens.get()))
    }

    /// The way on which something has come to the node that is selected, and a frame around that node.
    fn marks(page: &Page, lattice: &Lattice) -> Html {
        let Some(id) = selected(page) else { return Html::default() };
        let half = lattice.cell() / 2.0;
        let middle = |id| lattice.middle_of(id);
        let thread = page.read(|session| session.thread(id));
        let thread = &thread[thread.len().saturating_sub(STATIONS)..];
        let points: Vec<String> = thread
            .iter()
            .map(|(id, _)| {
                let Point { x, y } = middle(*id);
                format!("{},{}", Tenths(x), Tenths(y))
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
                <circle class="crowd-selected" cx={Tenths(x).to_string()} cy={Tenths(y).to_string()} r={Tenths(radius).to_string()} />
            </>
        }
    }

    /// A press selects a node. When only a part is in view, a pointer that drags moves it; two fingers bring it nearer.
    fn on_pointer(&self, page: &Page) -> [Callback<PointerEvent>; 4] {
        let place = {
            let square = self.square.clone();
            move |event: &PointerEvent| square.cast::<HtmlElement>().map(|square| mouse_place(&square, event))
        };
        let down = {
            let (fingers, place) = (self.fingers.clone(), place.clone());
            Callback::from(move |event: PointerEvent| {
                if let Some(at) = place(&event) {
                    let pointer = event.pointer_id();
                    fingers.borrow_mut().push(Finger { pointer, start: at, last: at });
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
            let (fingers, lattice, store) = (self.fingers.clone(), self.lattice.clone(), page.store().clone());
            Callback::from(move |event: PointerEvent| {
                let held = std::mem::take(&mut *fingers.borrow_mut());
                if let ([finger], Some(now), Some(lattice)) = (&held[..], place(&event), lattice.get())
                    && away(finger.start, now) < DRAGS
                {
                    select(&store, lattice.node_at(finger.start));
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

    fn come_nearer(&self, page: &Page) -> Callback<MouseEvent> {
        let (store, lattice, lens) = (page.store().clone(), self.lattice.clone(), self.lens.clone());
        Callback::from(move |_| {
            if let Some(of) = lattice.get() {
                lens.set(of.zoomed_to(MUCH_NEARER, selected(&store)));
            }
        })
    }

    fn show_all(&self) -> Callback<MouseEvent> {
        let lens = self.lens.clone();
        Callback::from(move |_| lens.set(None))
    }

    /// Arrows walk from node to node; plus and minus come nearer and go farther.
    fn on_key(&self, page: &Page, nodes: usize) -> Callback<KeyboardEvent> {
        let (store, lattice, lens) = (page.store().clone(), self.lattice.clone(), self.lens.clone());
        Callback::from(move |event: KeyboardEvent| {
            let Some(of) = lattice.get() else { return };
            let row = i32::try_from(of.row()).unwrap_or(1);
            let last = i32::try_from(nodes).unwrap_or(1) - 1;
            let now = selected(&store).map(|id| i32::from(id.0));
            let next = match event.key().as_str() {
                "ArrowRight" => now.map_or(0, |now| now + 1),
                "ArrowLeft" => now.map_or(0, |now| now - 1),
                "ArrowDown" => now.map_or(0, |now| now + row),
                "ArrowUp" => now.map_or(0, |now| now - row),
                "Home" => 0,
                "End" => last,
                key @ ("+" | "=" | "-") => {
                    lens.set(of.zoomed_to(if key == "-" { 1.0 / NEARER } else { NEARER }, selected(&store)));
                    event.prevent_default();
                    return;
                }
                _ => return,
            };
            event.prevent_default();
            event.stop_propagation();
            let id = ProcessId(u16::try_from(next.min(last).max(0)).unwrap_or(0));
            select(&store, Some(id));
        })
    }
}

impl Part for CrowdStage {
    fn reads(&self) -> Reads {
        Reads::topics(Topics::SCENE).and_view()
    }

    fn draw(&mut self, page: &Page) -> Html {
        let scene = page.read(|session| session.scene());
        let Some(crowd) = &scene.crowd else { return Html::default() };
        let lattice = self.lattice(crowd);
        self.lattice.set(lattice);
        let [down, moves, up, cancel] = self.on_pointer(page);
        let length = lattice.map_or(0.0, |lattice| lattice.length);
        let side = format!("width:{0}px;height:{0}px", Tenths(length));
        let now = selected(page);
        let count = i64::try_from(crowd.nodes.len()).unwrap_or(i64::MAX);
        let is_near = lattice.is_some_and(|lattice| !lattice.is_whole());
        let scale = *self.scale.get(self.size.get(), |_| magnification());
        let cards = lattice.and_then(|lattice| layers::cards(page, &lattice, scale));
        let has_cards = cards.is_some();
        let (flows, shows_flows) = (self.shows_flows.clone(), self.shows_flows.get());
        let switch = Callback::from(move |_| flows.set(!flows.get()));
        html! {
            <div class="crowd">
                <div class="crowd-room" ref={&self.room}>
                    <div
                        ref={&self.square}
                        class={class(&["crowd-square", when(is_near, "crowd-near")])}
                        ~style={side}
                        role="slider"
                        tabindex="0"
                        aria-label={page.word("crowd.walk")}
                        aria-valuemin="1"
                        aria-valuemax={count.to_string()}
                        aria-valuenow={now.map_or(1, |id| u32::from(id.0) + 1).to_string()}
                        aria-valuetext={self.shown.with(page, |crowd| describe(page, crowd, now))}
                        onpointerdown={down}
                        onpointermove={moves}
                        onpointerup={up}
                        onpointercancel={cancel}
                        onwheel={self.on_wheel()}
                        onkeydown={self.on_key(page, crowd.nodes.len())}
                    >
                        <canvas ref={&self.easels[0].canvas} class="crowd-canvas" hidden={has_cards} aria-hidden="true"></canvas>
                        if let Some(lattice) = &lattice {
                            <svg class="crowd-marks" aria-hidden="true" focusable="false">
                                if shows_flows {
                                    { layers::flows(&scene.traffic, lattice) }
                                }
                                if !has_cards {
                                    { Self::marks(page, lattice) }
                                }
                            </svg>
                        }
                        <div class="crowd-cards" aria-hidden="true">{ cards.unwrap_or_default() }</div>
                        <div class="crowd-overview" hidden={!is_near} aria-hidden="true">
                            <canvas ref={&self.easels[1].canvas} class="crowd-canvas"></canvas>
                            <span ~style={lattice.as_ref().map(layers::frame).unwrap_or_default()}></span>
                        </div>
                    </div>
                </div>
                <div class="crowd-side">
                    { aspects(page, &self.shown.aspect) }
                    { self.shown.with(page, |crowd| legend(page, crowd)).unwrap_or_default() }
                    { find(page, crowd.nodes.len()) }
                    <div class="crowd-zoom">
                        { button(page, "button button-small", "crowd.nearer", self.come_nearer(page)) }
                        if is_near {
                            { button(page, "button button-small", "crowd.all", self.show_all()) }
                        }
                        <button type="button" class="button button-small" aria-pressed={truth(shows_flows)} onclick={switch}>
                            { page.word("crowd.flows") }
                        </button>
                    </div>
                    if shows_flows {
                        <p class="note">{ page.text(&layers::flows_say(&scene.traffic)) }</p>
                    }
                    { clients(page, &scene) }
                </div>
            </div>
        }
    }

    fn drawn(&mut self, page: &Page) {
        if self.runs != Some(page.runs()) {
            self.runs = Some(page.runs());
            self.lens.set(None);
            self.shown.aspect.set(0);
            if page.look(|view| view.speed == SPEED_DEFAULT) {
                page.change(ViewChange::Speed(SPEED_LONG));
            }
        }
        if self.mounted.is_none() {
            self.mounted = Some(self.mount(page));
        }
        if self.coloured.is_new(page.settings().theme) || self.easels[0].painter.borrow().is_none() {
            self.easels.iter().for_each(Easel::recolour);
        }
        if self.followed.is_new(selected(page))
            && self.lens.get().is_some()
            && let (Some(id), Some(lattice)) = (selected(page), self.lattice.get())
            && id.index() < lattice.nodes()
        {
            self.lens.set(lattice.showing(id));
        }
        page.clock().moved(page);
    }
}

/// A canvas, and its painter once it is there. Clones are the same.
#[derive(Clone, Default)]
struct Easel {
    canvas: NodeRef,
    painter: Rc<RefCell<Option<Painter>>>,
}

impl Easel {
    /// Gives the painter the colours of the page as it is now; at first there is none.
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
    match store.look(|view| view.selection) {
        Some(Selection::Process(id)) => Some(id),
        Some(Selection::Message(_) | Selection::Step(_) | Selection::Entry(..)) | None => None,
    }
}

fn select(store: &Store, id: Option<ProcessId>) {
    store.change(ViewChange::Select(id.map(Selection::Process)));
}

/// What is said of the node that is selected.
fn describe(page: &Page, crowd: &Crowd, id: Option<ProcessId>) -> String {
    let look = |id: ProcessId| crowd.looks.get(usize::from(*crowd.nodes.get(id.index())?));
    let said = id.and_then(|id| Some((id, look(id)?)));
    said.map_or_else(
        || page.word("crowd.nobody"),
        |(id, look)| {
            let text = Text::key("crowd.node").with("node", Arg::Process(id));
            page.text(&text.with("what", Arg::Word(look.says)))
        },
    )
}

fn station_mark(id: ProcessId, Point { x, y }: Point) -> Html {
    html! { <circle key={id.0} class="crowd-station" cx={Tenths(x).to_string()} cy={Tenths(y).to_string()} r="3.5" /> }
}
