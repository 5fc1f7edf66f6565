//! The SVG layers below the cards: the topology, the diagram, the network's faults and the line that the user is drawing.

use super::diagram::{DiagramLayer, items};
use super::gesture::{Gesture, Groups};
use super::partition_button::fingertip;
use crate::store::{Store, View};
use consistory_scene::Scene;
use consistory_scene::figure::{Drawing, Figure, Layout, Partition};
use std::rc::Rc;
use yew::prelude::*;

/// The current partition, or a preview of the one that the gesture would create.
pub(crate) struct PartitionOverlay {
    /// The sides and lines, with the drawing of the sides.
    pub(crate) placed: Rc<(Partition, Drawing)>,
    pub(crate) groups: Groups,
    /// Whether this is only a preview.
    pub(crate) preview: bool,
    /// The points of the line that the user is drawing.
    pub(crate) drawn: Option<String>,
}

/// Renders the layers below the cards.
pub(crate) fn edges(
    store: &Store,
    (figure, layout): (&Rc<Figure>, &Layout),
    scene: &Scene,
    partition: &PartitionOverlay,
    gesture: Gesture,
) -> Html {
    let layer = |drawing: &Drawing, class: Option<&'static str>| {
        html! { <g {class} transform={format!("scale({:.4})", drawing.scale)}>{ items(store, drawing) }</g> }
    };
    let view_box = format!("0 0 {:.1} {:.1}", layout.width, layout.height);
    html! {
        <>
            <svg class="edges" viewBox={view_box.clone()} aria-hidden="true" focusable="false">
                { layer(&partition.placed.1, Some("partition-sides")) }
                { layer(&Drawing::of_topology(scene, layout, store.read_view(View::selected_process)), None) }
            </svg>
            <DiagramLayer figure={figure.clone()} />
            <svg class="edges" viewBox={view_box} aria-hidden="true" focusable="false">
                { layer(&Drawing::of_link_faults(scene, layout), None) }
                { layer(&Drawing::of_partition(&partition.placed.0.lines_between(&figure.drawing.covered, layout), layout), partition.preview.then_some("wall-preview")) }
                if let Some(points) = &partition.drawn {
                    <polyline class="drawn-line" points={points.clone()} />
                }
                { fingertip(gesture) }
            </svg>
        </>
    }
}
