//! The main view: a protocol's diagram with the node cards in it, the messages between them, partitions, clients and drag
//! gestures.
//!
//! There are three layers: SVG for the diagram and the topology, HTML for cards and clients, and a canvas on top for
//! everything that moves. Yew renders the first two. The logic is in [`consistory_scene::figure`] and [`gesture`]; the
//! components only render and forward events.

pub(crate) mod canvas;
mod card;
mod client;
mod diagram;
mod edges;
mod editors;
mod gesture;
mod hint;
mod label;
mod lanes;
mod lasso;
mod menu;
mod message_list;
mod painter;
pub(crate) mod palette;
mod partition_button;
mod pointer;
mod renderer;
mod roving;
#[cfg(test)]
mod tests;
mod toolbar;

pub(crate) use card::{cell, gauge, quorum, static_card, status_classes};
pub(crate) use client::{mark, state_class};
pub(crate) use diagram::shape;
pub(crate) use editors::EditorBoxes;
pub(crate) use hint::rules_off;
pub(crate) use message_list::MessageList;
pub(crate) use painter::sample::Sample;
pub(crate) use renderer::pointer_position;

use crate::browser::media::on_colour_scheme_change;
use crate::store::view::Detail;
use crate::store::{Store, View};
use crate::ui::hooks::{Watch, use_font_scale, use_size, use_store};
use crate::ui::lazy::{LazyId, lazy};
use card::node_card;
use client::client_chip;
use consistory_grading::Kind;
use consistory_kernel::ProcessId;
use consistory_scene::diagram::Diagram;
use consistory_scene::figure::{Drawing, Figure, Layout, Partition, Viewport};
use consistory_scene::layout::Point;
use consistory_scene::{Rect, Scene, Text};
use consistory_session::{Selection, Topics};
use edges::PartitionOverlay;
use edges::edges;
use editors::{editors, use_size_while_typing};
use gesture::{Gesture, Outcome};
use lanes::LaneGesture;
use lasso::Lasso;
use menu::{MenuTarget, NodeMenu};
use partition_button::PartitionButton;
use renderer::Renderer;
use std::cell::Cell;
use std::rc::Rc;
use toolbar::MessageToolbar;
use web_sys::{Element, HtmlCanvasElement, HtmlElement};
use yew::prelude::*;

/// Renders the view that suits the run: cards, or the lazily loaded view of a large cluster.
pub(crate) fn cluster_view(store: &Store) -> Html {
    if store.read(|session| session.scene().crowd.is_some()) {
        lazy(LazyId::LargeCluster)
    } else {
        html! { <ClusterView /> }
    }
}

/// A function that lays out a scene, such as [`Figure::new`].
pub(crate) type Arrange = fn(&Scene, Option<&Diagram>, Viewport, &str, &dyn Fn(&Text) -> String) -> Figure;

/// The properties of [`ClusterView`].
#[derive(Properties)]
pub(crate) struct ClusterViewProps {
    /// Lays out the view. A comparison passes its own function, whose code is downloaded with it.
    #[prop_or(Figure::new as Arrange)]
    pub(crate) arrange: Arrange,
}

impl PartialEq for ClusterViewProps {
    fn eq(&self, other: &Self) -> bool {
        std::ptr::fn_addr_eq(self.arrange, other.arrange)
    }
}

/// The nodes as cards, with their clients, links, partitions and messages.
#[component]
pub(crate) fn ClusterView(props: &ClusterViewProps) -> Html {
    let store = &use_store(Watch::topics(Topics::SCENE).and_view().and_clock());
    let root = use_node_ref();
    let canvas = use_node_ref();
    let renderer = use_ref(Renderer::default);
    let gesture_state = use_state_eq(Gesture::default);
    let lasso = use_mut_ref(Lasso::default);
    let long_press = use_mut_ref(|| None);
    let is_drawing = use_state_eq(|| false);
    // The card in the tab order.
    let tab_stop = use_state_eq(|| None);
    let menu = use_state_eq(|| None);

    let scene = store.read(|session| session.scene());
    let selection = store.read_view(|view| view.selection);
    let gesture = *gesture_state;
    let viewport = use_node_ref();
    let size = use_viewport(store, &viewport);
    let kept_size = use_size_while_typing(size);
    let (figure, layout, zoom) = use_figure(store, &scene, kept_size, props.arrange);
    renderer.magnify(zoom);
    // A gesture on a lane draws no partition, unless the partition button is on.
    let on_lane =
        LaneGesture::of(&figure.drawing.controls, gesture).filter(|lane| lane.arrow.is_some() && !*is_drawing);
    let gesture = if on_lane.is_some() { Gesture::None } else { gesture };
    let partition = use_partition_overlay(&layout, &scene, gesture, &lasso.borrow());
    let (label, label_rect) = use_partition_label(store, &scene, &layout, &figure.drawing.covered, &partition).unzip();

    use_painting(store, &renderer, &canvas, (&figure, &layout), gesture, (&partition, label_rect));
    use_effect_with(root.clone(), {
        let gesture = gesture_state.clone();
        move |root| {
            let listeners = root.cast().map(|root| pointer::prevent_scrolling(&root, &gesture));
            move || drop(listeners)
        }
    });

    let (down, moved, up, cancel) = pointer::callbacks(&Rc::new(pointer::Pointer {
        store: store.clone(),
        renderer: (*renderer).clone(),
        layout: layout.clone(),
        figure: figure.clone(),
        root: root.clone(),
        gesture: gesture_state,
        is_drawing: is_drawing.clone(),
        lasso,
        long_press,
        menu: menu.clone(),
    }));
    let processes = Processes {
        store,
        scene: &scene,
        layout: &layout,
        selection,
        dragged: gesture.dragged(),
        tab_stop: tab_stop.or_else(|| scene.cards.first().map(|card| card.id)),
    };
    // Nothing is placed until the view has been measured: moving it afterwards would be a layout shift.
    let is_measured = layout.width > 0.0;
    let scrolls = layout.height * zoom > f64::from(size.1) + 1.0;
    let selected_message = match selection {
        Some(Selection::Message(id)) if is_measured && store.offers(&[Kind::Message]) && scene.flight(id).is_some() => {
            Some(id)
        }
        _ => None,
    };
    html! {
        <div class="stage-viewport">
            // The scrollbar is inside the measured element, so that its appearance does not change the layout again.
            <div ref={&viewport} class="stage-room">
                <div class={scrolls.then_some("stage-scrolls")}>
                    <div
                        ref={&root}
                        class={classes!("stage", gesture.is_drag().then_some("stage-dragging"), is_drawing.then_some("stage-divides"))}
                        ~style={stage_style(&layout, zoom)}
                        role="region"
                        aria-label={store.word("stage.title")}
                        onpointerdown={down}
                        onpointermove={moved}
                        onpointerup={up}
                        onpointercancel={cancel}
                        onkeydown={roving::on_key(store, &layout, &root)}
                        onfocusin={roving::on_focus(tab_stop.setter())}
                    >
                        { edges(store, (&figure, &layout), &scene, &partition, gesture) }
                        { label.unwrap_or_default() }
                        <div key="clients" class="clients">{ if is_measured { processes.clients() } else { Html::default() } }</div>
                        <div key="cards" class="cards" role="group" aria-label={store.word("stage.nodes")}>{ if is_measured { processes.cards(&menu) } else { Html::default() } }</div>
                        { editors(store, &figure) }
                        <canvas key="canvas" ref={&canvas} class="canvas" aria-hidden="true"></canvas>
                        if let Some(id) = selected_message {
                            <MessageToolbar {id} renderer={(*renderer).clone()} />
                        }
                        { on_lane.as_ref().map(LaneGesture::preview) }
                        { hint::hint(store, &figure, gesture) }
                        if store.offers(&[Kind::Network]) {
                            <PartitionButton layout={layout.clone()} {is_drawing} />
                        }
                        <NodeMenu target={menu.clone()} />
                    </div>
                </div>
                // Above a phone's keyboard there is room only for the editor.
                { (scrolls && kept_size == size).then(|| diagram::pinned_note(&figure, zoom)).flatten().unwrap_or_default() }
            </div>
            { rules_off(store) }
        </div>
    }
}

fn stage_style(layout: &Layout, zoom: f64) -> String {
    let size = format!("width:{:.0}px;height:{:.0}px", layout.width, layout.height);
    if zoom > 1.0 { format!("{size};transform:scale({zoom:.4});transform-origin:0 0") } else { size }
}

/// Returns the protocol's diagram, unless the view leaves it out.
fn shown_diagram(store: &Store) -> Option<Rc<consistory_scene::diagram::Diagram>> {
    let (detail, selected) = store.read_view(|view| (view.detail, view.selected_process()));
    let Detail::Diagram(featured) = detail else { return None };
    store.read(|session| session.diagram(selected.or(featured)))
}

/// Returns the size of the view. A diagram that scrolls starts at its top, and goes to a violation's sentence when that
/// appears or the view is resized.
#[hook]
fn use_viewport(store: &Store, viewport: &NodeRef) -> (i32, i32) {
    let size = use_size(viewport);
    let diagram = shown_diagram(store);
    // In a comparison or the course, the text beside the diagram tells of a violation.
    let is_alone = !store.is_follower() && store.read_view(|view| view.course.is_none());
    let has_alert = size.0 > 0 && is_alone && diagram.is_some_and(|diagram| diagram.alert_sentence().is_some());
    use_effect_with((has_alert.then_some(size), store.run_id(), viewport.clone()), |(alert, _, viewport)| {
        let scroller = viewport.cast().and_then(|viewport: Element| viewport.first_element_child());
        if let Some(scroller) = scroller {
            scroller.set_scroll_top(if alert.is_some() { scroller.scroll_height() } else { 0 });
        }
    });
    size
}

/// Returns the figure, which is recomputed only when its inputs change, and its layout, which stays the same `Rc` for as
/// long as the processes stay in place, and so keeps its routes. The third value is its magnification.
#[hook]
fn use_figure(store: &Store, scene: &Scene, size: (i32, i32), arrange: Arrange) -> (Rc<Figure>, Rc<Layout>, f64) {
    let scale = use_font_scale(size);
    let (width, height) = (f64::from(size.0), f64::from(size.1));
    let zoom = Viewport::new(width, height).scaled(scale).magnification();
    let diagram = shown_diagram(store).filter(|_| size.0 > 0);
    let step = store.read(|session| session.current_step());
    let cards: Vec<_> = scene.cards.iter().map(|card| (card.id, card.status)).collect();
    let clients: Vec<ProcessId> = scene.clients.iter().map(|client| client.id).collect();
    let inputs = (diagram.clone().map(Shared), step.clone(), cards, clients, scene.positions(), size, store.language());
    let may_scroll = may_scroll(store, height / scale);
    let figure = use_memo((inputs, store.run_id(), may_scroll), |_| {
        let viewport = Viewport::new(width / zoom, height / zoom).scaled(scale).scrolling(may_scroll);
        let caption = step.map(|step| store.text(&step)).unwrap_or_default();
        arrange(scene, diagram.as_deref(), viewport, &caption, &|text| store.text(text))
    });
    let latest = use_mut_ref(|| Rc::new(figure.layout.clone()));
    if **latest.borrow() != figure.layout {
        latest.replace(Rc::new(figure.layout.clone()));
    }
    let layout = latest.borrow().clone();
    (figure, layout, zoom)
}

/// Returns whether a diagram that is too tall scrolls, instead of giving way to the cards alone.
///
/// Above a phone's open sheet every node must stay in sight, and a short embed must not catch the host page's swipes.
fn may_scroll(store: &Store, height: f64) -> bool {
    const EMBED_HEIGHT_MIN: f64 = 390.0;
    let is_covered = store.read_view(View::is_sheet_open);
    !is_covered && (!store.settings().embedded || height >= EMBED_HEIGHT_MIN)
}

/// An `Rc` that is compared by address, as a cheap dependency of a hook.
struct Shared<T>(Rc<T>);

impl<T> PartialEq for Shared<T> {
    fn eq(&self, other: &Self) -> bool {
        Rc::ptr_eq(&self.0, &other.0)
    }
}

/// Returns the current partition, or a preview of the one that ending the gesture would create.
#[hook]
fn use_partition_overlay(layout: &Rc<Layout>, scene: &Scene, gesture: Gesture, lasso: &Lasso) -> PartitionOverlay {
    let lasso = matches!(gesture, Gesture::Line { .. }).then_some(lasso);
    let intended = match lasso.and_then(|lasso| lasso.outcome(layout)).unwrap_or_else(|| gesture.outcome(layout, scene))
    {
        Outcome::Partition(groups) => Some(groups),
        Outcome::Nothing | Outcome::Click(_) | Outcome::Select(_) | Outcome::Link(..) => None,
    };
    let preview = intended.is_some();
    let groups = intended.unwrap_or_else(|| scene.groups.clone());
    let placed = use_memo((layout.clone(), groups.clone()), |(layout, groups)| {
        let partition = Partition::new(layout, groups);
        let sides = Drawing::of_sides(&partition, layout);
        (partition, sides)
    });
    PartitionOverlay { placed, groups, preview, drawn: lasso.map(Lasso::points) }
}

/// Returns the label of the current partition and its bounding box, if there is room for it. It stays in place
/// until the diagram draws a text there.
#[hook]
fn use_partition_label(
    store: &Store,
    scene: &Scene,
    layout: &Rc<Layout>,
    covered: &[Rect],
    partition: &PartitionOverlay,
) -> Option<(Html, Rect)> {
    let labels = (!partition.groups.is_empty() && !partition.preview).then(|| label::labels(store, scene));
    let (last, moves) = &*use_ref(<(Cell<Option<Rect>>, Cell<u32>)>::default);
    if last.take().is_some_and(|label| covered.iter().any(|text| label.gap(*text) < 0.0)) {
        moves.set(moves.get().wrapping_add(1));
    }
    let placed = use_memo(
        (Shared(partition.placed.clone()), layout.clone(), labels, moves.get()),
        |(Shared(placed), layout, labels, _)| {
            let labels = labels.as_ref()?;
            let (index, centre) = label::place(layout, covered, &placed.0.lines, labels)?;
            Some((labels.get(index)?.clone(), centre))
        },
    );
    let (text, centre) = Option::as_ref(&placed)?;
    let (width, height) = label::size(text, layout);
    let style = format!("transform:translate({:.1}px,{:.1}px) translate(-50%,-50%)", centre.x, centre.y);
    let label = html! { <div key="wall-label" class="wall-label" ~style={style}>{ text }</div> };
    last.set(Some(Rect { centre: *centre, width, height }));
    Some((label, last.get()?))
}

/// Paints the canvas in every animation frame, and keeps the painter's colours and layout up to date.
#[hook]
fn use_painting(
    store: &Store,
    renderer: &Renderer,
    canvas: &NodeRef,
    placed: (&Rc<Figure>, &Rc<Layout>),
    gesture: Gesture,
    overlay: (&PartitionOverlay, Option<Rect>),
) {
    let (partition, partition_label) = overlay;
    let handles = || (store.clone(), renderer.clone(), canvas.clone());
    use_effect_with((), {
        let (store, renderer, canvas) = handles();
        move |()| {
            if let Some(canvas) = canvas.cast::<HtmlCanvasElement>() {
                renderer.mount(canvas);
            }
            let frames = store.clock().subscribe_frames({
                let (store, renderer) = (store.clone(), renderer.clone());
                move |time| renderer.paint(&store, time)
            });
            let media = on_colour_scheme_change(move || recolour(&renderer, &canvas, &store));
            move || drop((frames, media))
        }
    });
    use_effect_with(store.settings().theme, {
        let (store, renderer, canvas) = handles();
        move |_| recolour(&renderer, &canvas, &store)
    });
    use_effect_with(
        (
            Shared(placed.0.clone()),
            Shared(placed.1.clone()),
            gesture.dragged(),
            Shared(partition.placed.clone()),
            partition_label,
        ),
        {
            let (store, renderer) = (store.clone(), renderer.clone());
            move |(figure, layout, dragged, Shared(partition), label)| {
                renderer.set_layout(figure.0.clone(), layout.0.clone(), *dragged, (partition.0.lines.clone(), *label));
                store.request_frame();
            }
        },
    );
}

/// Reads the current colours and paints again.
fn recolour(renderer: &Renderer, canvas: &NodeRef, store: &Store) {
    if let Some(canvas) = canvas.cast::<HtmlElement>() {
        renderer.recolour(&canvas);
        store.request_frame();
    }
}

/// The nodes and clients to render.
struct Processes<'a> {
    store: &'a Store,
    scene: &'a Scene,
    layout: &'a Layout,
    selection: Option<Selection>,
    dragged: Option<(ProcessId, Point)>,
    /// The card in the Tab order.
    tab_stop: Option<ProcessId>,
}

impl Processes<'_> {
    fn is_selected(&self, id: ProcessId) -> bool {
        self.selection == Some(Selection::Process(id))
    }

    fn clients(&self) -> Html {
        html! {
            for (client, (_, rect)) in self.scene.clients.iter().zip(&self.layout.clients) {
                { client_chip(self.store, client, *rect, self.layout, self.is_selected(client.id)) }
            }
        }
    }

    fn cards(&self, menu: &UseStateHandle<Option<MenuTarget>>) -> Html {
        let menu = menu.clone();
        let on_more = Callback::from(move |(node, button): (ProcessId, Element)| {
            let bounds = button.get_bounding_client_rect();
            let place = Point { x: bounds.left(), y: bounds.bottom() + 4.0 };
            menu.set(Some(MenuTarget { node, other: None, place }));
        });
        let by = |id: ProcessId| self.dragged.filter(|(dragged, _)| *dragged == id).map(|(_, by)| by);
        html! {
            for (card, (_, rect)) in self.scene.cards.iter().zip(&self.layout.cards) {
                { node_card(self.store, card, &card::CardState {
                    rect: by(card.id).map_or(*rect, |by| rect.translated(by)),
                    variant: self.layout.variant,
                    selected: self.is_selected(card.id),
                    dragged: by(card.id).is_some(),
                    tab_stop: self.tab_stop == Some(card.id),
                    view_width: self.layout.width,
                    scale: self.layout.scale,
                }, &on_more) }
            }
        }
    }
}
