//! The SVG layers below and above the cards: the topology, the diagram, the network's faults and the line that the user is
//! drawing.

use super::diagram::{DiagramLayer, items};
use super::gesture::Gesture;
use super::partition::PartitionOverlay;
use super::partition_button::fingertip;
use crate::store::{Store, View};
use consistory_scene::Scene;
use consistory_scene::figure::{Drawing, Figure, Focus, Layout};
use std::rc::Rc;
use yew::prelude::*;

/// What the layers show.
pub(super) struct Layers<'a> {
    pub(super) store: &'a Store,
    pub(super) scene: &'a Scene,
    pub(super) figure: &'a Rc<Figure>,
    /// The figure's layout, with the routes found so far.
    pub(super) layout: &'a Layout,
    pub(super) focus: &'a Rc<Focus>,
    pub(super) partition: &'a PartitionOverlay,
}

impl Layers<'_> {
    /// Renders the layers below the cards.
    pub(super) fn below(&self) -> Html {
        let Self { store, scene, figure, layout, focus, partition } = *self;
        let lines = partition.placed.partition.lines_between(&figure.drawing.covered, layout);
        let divider = Drawing::of_partition(&lines, layout);
        html! {
            <>
                <svg class="edges" viewBox={self.view_box()} aria-hidden="true" focusable="false">
                    { self.layer(&partition.placed.sides, Some("partition-sides")) }
                    { self.layer(&Drawing::of_topology(scene, layout, store.read_view(View::selected_process)), None) }
                </svg>
                <DiagramLayer figure={figure.clone()} focus={focus.clone()} />
                <svg class="edges" viewBox={self.view_box()} aria-hidden="true" focusable="false">
                    { self.layer(&divider, Some(if partition.preview { "wall wall-preview" } else { "wall" })) }
                    { partition.healing_line(store, &divider) }
                </svg>
            </>
        }
    }

    /// Renders the layers above the cards.
    pub(super) fn above(&self, gesture: Gesture) -> Html {
        html! {
            <div key="above" class="above">
                <DiagramLayer figure={self.figure.clone()} focus={self.focus.clone()} is_overlay=true />
                <svg class="edges" viewBox={self.view_box()} aria-hidden="true" focusable="false">
                    { self.layer(&Drawing::of_link_faults(self.scene, self.layout), None) }
                    if let Some(points) = &self.partition.drawn_points {
                        <polyline class="drawn-line" points={points.clone()} />
                    }
                    { fingertip(gesture) }
                </svg>
            </div>
        }
    }

    fn view_box(&self) -> String {
        format!("0 0 {:.1} {:.1}", self.layout.width, self.layout.height)
    }

    fn layer(&self, drawing: &Drawing, class: Option<&'static str>) -> Html {
        html! { <g {class} transform={format!("scale({:.4})", drawing.scale)}>{ items(self.store, drawing, self.focus) }</g> }
    }
}
