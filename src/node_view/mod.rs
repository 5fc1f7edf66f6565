//! The run as one node sees it: its figure, toolbar, caption and timeline.
//! [`consistory_session::node_view`] decides what the node knows.

mod figure;
mod timeline;
mod toolbar;

pub(crate) use timeline::NodeTimeline;

use crate::cluster::ClusterView;
use crate::store::Store;
use crate::ui::hooks::{Watch, use_font_scale, use_size, use_store};
use crate::ui::lazy::Framed;
use consistory_session::Topics;
use figure::{ComparedViews, OwnView};
use std::sync::Once;
use yew::prelude::*;

const WORDS: consistory_words::Words = include!(concat!(env!("OUT_DIR"), "/node_view_words.rs"));

/// The least width that has room for the node's view and the whole cluster side by side. It is in CSS pixels at the
/// default font size.
const BESIDE_WIDTH_MIN: f64 = 1_000.0;

pub(crate) fn install() {
    static INSTALL: Once = Once::new();
    let words = [consistory_session::node_view::WORDS, WORDS];
    crate::ui::install(&INSTALL, &words, include_str!("../../styles/node-view.css"));
}

/// The toolbar, and the figure of what the chosen node knows. If the user reveals the whole cluster, the cluster is
/// shown beside the figure, or instead of it in a narrow window.
#[component]
pub(crate) fn NodeStage() -> Html {
    let store: &Store = &use_store(Watch::topics(Topics::PARAMETERS).and_view());
    let fixed_viewport = use_context::<Framed>().and_then(|Framed(viewport)| viewport);
    let root = use_node_ref();
    let size @ (width, _) = use_size(&root);
    let has_room_for_both = f64::from(width) / use_font_scale(size) >= BESIDE_WIDTH_MIN;
    let Some(viewer) = store.viewer() else { return Html::default() };
    let node = viewer.node;
    let is_comparison = store.read(|session| session.as_contest().is_some());
    html! {
        <div ref={root} class="node-stage">
            { toolbar::toolbar(store, viewer) }
            if is_comparison {
                <ComparedViews {node} />
            } else {
                <div class="node-panes">
                    if !viewer.is_revealed || has_room_for_both {
                        <OwnView {node} />
                    }
                    if viewer.is_revealed {
                        <div class="node-truth"><ClusterView frame={fixed_viewport} /></div>
                    }
                </div>
            }
        </div>
    }
}
