//! The SVG of a figure: the layer that shows a protocol's diagram, with its text alternative, and the faces, which are
//! the pictures on the nodes' cards and on the clients.

use crate::store::{Store, ViewChange};
use crate::ui::hooks::{Watch, use_store};
use consistory_kernel::ProcessId;
use consistory_scene::figure::{Drawing, Face, Figure, Focus, Ink, Item, Shape, TextLine};
use consistory_scene::{Rect, Subject};
use consistory_session::Selection;
use std::rc::Rc;
use yew::prelude::*;

#[derive(Properties)]
pub(crate) struct DiagramLayerProps {
    pub(crate) figure: Rc<Figure>,
    pub(crate) focus: Rc<Focus>,
    /// Whether this is the part of the diagram that lies above the cards.
    #[prop_or_default]
    pub(crate) is_overlay: bool,
}

impl PartialEq for DiagramLayerProps {
    /// The cluster view renders at every step, but most steps leave the diagram as it is.
    fn eq(&self, other: &Self) -> bool {
        let is_same = || self.size() == other.size() && self.drawing() == other.drawing();
        self.focus == other.focus && (Rc::ptr_eq(&self.figure, &other.figure) || is_same())
    }
}

impl DiagramLayerProps {
    fn drawing(&self) -> &Drawing {
        if self.is_overlay { &self.figure.overlay } else { &self.figure.drawing }
    }

    fn size(&self) -> (f64, f64) {
        (self.figure.layout.width, self.figure.layout.height)
    }
}

/// The shapes and texts of a diagram. Style sheets animate the items that move or appear.
#[component]
pub(crate) fn DiagramLayer(props: &DiagramLayerProps) -> Html {
    let store = &use_store(Watch::SETTINGS);
    let layout = &props.figure.layout;
    let drawing = props.drawing();
    let view_box = format!("0 0 {:.1} {:.1}", layout.width / drawing.scale, layout.height / drawing.scale);
    let class = classes!(
        if props.is_overlay { "drawing-overlay" } else { "drawing" },
        store.clock().skips_animations(store).then_some("drawing-still")
    );
    html! {
        <>
            // The key replaces the element when its size changes, so that the items are not animated to their new
            // places.
            <svg key={view_box.clone()} {class} viewBox={view_box} aria-hidden="true" focusable="false">
                { items(store, drawing, &props.focus) }
            </svg>
            if !props.is_overlay {
                <p key="text" class="sr-only drawing-text">{ drawing.description.join("\n") }</p>
            }
        </>
    }
}

/// Renders a copy of a scrolling diagram's note that stays in view. Scrolled to the end, the copy covers the original.
pub(super) fn pinned_note(Figure { layout, drawing, .. }: &Figure, zoom: f64) -> Option<Html> {
    let sentence = drawing.items.iter().find(|item| item.key == "note")?;
    let height = layout.height - layout.note_top;
    let [top, width, extent] = [layout.note_top, layout.width, height].map(|length| length / drawing.scale);
    Some(html! {
        <svg class="stage-note" viewBox={format!("0 {top:.1} {width:.1} {extent:.1}")} height={format!("{:.0}", height * zoom)} aria-hidden="true" focusable="false">
            { sentence.texts.iter().map(text).collect::<Html>() }
        </svg>
    })
}

#[derive(Properties)]
pub(super) struct FaceProps {
    pub(super) figure: Rc<Figure>,
    pub(super) focus: Rc<Focus>,
    pub(super) id: ProcessId,
}

impl PartialEq for FaceProps {
    /// Compares only this process's face. An event changes few faces, and comparing costs much less than rendering.
    fn eq(&self, other: &Self) -> bool {
        if self.focus != other.focus || self.id != other.id {
            return false;
        }
        Rc::ptr_eq(&self.figure, &other.figure) || self.figure.face(self.id) == other.figure.face(other.id)
    }
}

/// The face of the process `id`. The face fills its parent element, which has the size of the process's box.
#[component]
pub(super) fn FaceView(FaceProps { figure, focus, id }: &FaceProps) -> Html {
    match (figure.face(*id), figure.layout.rect(*id)) {
        (Some(picture), Some(rect)) => face(picture, rect, focus),
        _ => Html::default(),
    }
}

/// Renders a face whose box is `rect`.
pub(crate) fn face(face: &Face, rect: Rect, focus: &Focus) -> Html {
    // The SVG's view box is in the units of the drawing, so undo the drawing's scale.
    let rect = rect.scaled(1.0 / face.drawing.scale);
    let view_box = format!("{:.1} {:.1} {:.1} {:.1}", rect.left(), rect.top(), rect.width, rect.height);
    html! {
        <svg class="face" viewBox={view_box} aria-hidden="true" focusable="false">
            { face.drawing.items.iter().map(|each| item(each, focus.dims_item(each), None)).collect::<Html>() }
        </svg>
    }
}

/// Renders the items of a drawing, in its own units.
pub(super) fn items(store: &Store, drawing: &Drawing, focus: &Focus) -> Html {
    let onclick = |each: &Item| selection_of(each).map(|selection| store.action(ViewChange::Select(Some(selection))));
    drawing.items.iter().map(|each| item(each, focus.dims_item(each), onclick(each))).collect()
}

/// Returns what a click on an item selects.
pub(super) fn selection_of(item: &Item) -> Option<Selection> {
    let Subject::Entry(id, index) = item.subject?;
    Some(Selection::Entry(id, index.try_into().ok()?))
}

/// Renders an item as an SVG group.
pub(crate) fn item(item: &Item, is_dimmed: bool, onclick: Option<Callback<MouseEvent>>) -> Html {
    let role = if onclick.is_some() {
        Some("drawing-control")
    } else if item.title.is_some() {
        Some("drawing-described")
    } else {
        None
    };
    let class = classes!(role, is_dimmed.then_some("dimmed"));
    let style = format!("transform:translate({:.1}px,{:.1}px)", item.origin.x, item.origin.y);
    html! {
        <g key={item.key.as_str()} {class} ~style={style} {onclick}>
            if let Some(title) = &item.title {
                <title>{ title }</title>
            }
            { item.shapes.iter().map(shape).collect::<Html>() }
            { item.texts.iter().map(text).collect::<Html>() }
        </g>
    }
}

fn colour(ink: Ink) -> String {
    format!("var(--{})", ink.token())
}

/// Renders a shape as an SVG path.
pub(crate) fn shape(shape: &Shape) -> Html {
    let (fill, opacity) = shape.fill.unzip();
    let (stroke, width) = shape.stroke.unzip();
    html! {
        <path
            class={shape.is_border.then_some("border")}
            d={shape.path.clone()}
            fill={fill.map(colour)}
            fill-opacity={opacity.filter(|opacity| *opacity < 1.0).map(|opacity| format!("{opacity:.2}"))}
            stroke={stroke.map(colour)}
            stroke-width={width.map(|width| format!("{width:.1}"))}
            stroke-opacity={(shape.stroke_opacity < 1.0).then(|| format!("{:.2}", shape.stroke_opacity))}
            stroke-dasharray={shape.dashes}
        />
    }
}

fn text(line: &TextLine) -> Html {
    html! {
        <text
            class={line.has_halo.then_some("drawing-halo")}
            x={format!("{:.1}", line.baseline.x)}
            y={format!("{:.1}", line.baseline.y)}
            fill={colour(line.ink)}
            font-size={format!("{:.1}", line.font.size)}
            font-weight={line.font.is_bold.then_some("600")}
            text-anchor={line.align.anchor()}
            transform={line.is_upward.then(|| format!("rotate(-90 {:.1} {:.1})", line.baseline.x, line.baseline.y))}
        >
            { &line.text }
        </text>
    }
}
