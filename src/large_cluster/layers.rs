//! The overlays of a large cluster: cards when zoomed in, message flows, the overview's frame, the route that the
//! protocol features, and the one that reached the selected node.

use super::grid::Grid;
use super::selected;
use crate::cluster::static_card;
use crate::i18n::number;
use crate::store::Store;
use consistory_kernel::ProcessId;
use consistory_scene::figure::{Shape, Variant};
use consistory_scene::layout::Point;
use consistory_scene::{Arg, FeaturedPath, Rect, Route, Text, Traffic, text};
use yew::prelude::*;

/// The gap between two cards, in unscaled CSS pixels.
const CARD_GAP: f64 = 6.0;
/// The radius of the counter in the centre of a region.
const HUB_RADIUS: f64 = 17.0;
/// The stroke width of the largest flow.
const FLOW_WIDTH_MAX: f64 = 3.0;
/// The maximum number of hops that are drawn of the selected node's path.
const HOPS_MAX: usize = 40;
/// The radius of a hop's number, in unscaled CSS pixels.
const NUMBER_RADIUS: f64 = 9.0;

/// Renders the cards of the visible nodes at a font scale. Returns `None` if the cells are too small for cards.
pub(super) fn cards(store: &Store, grid: &Grid, scale: f64) -> Option<Html> {
    let variant = Variant::ALL.into_iter().find(|variant| (variant.card_size().0 + CARD_GAP) * scale <= grid.cell())?;
    let (width, height) = variant.card_size();
    let card = |id: ProcessId| {
        let card = store.read(|session| session.card(id))?;
        let rect = Rect { centre: grid.centre_of(id), width: width * scale, height: height * scale };
        Some(static_card(store, &card, rect, variant, scale, selected(store) == Some(id)))
    };
    Some(grid.in_view().filter_map(card).collect())
}

/// Returns the source, destination and message count of each flow between different regions.
fn cross_region_flows(traffic: &Traffic) -> impl Iterator<Item = (u16, u16, u32)> {
    let all =
        (0..).zip(traffic.flows).flat_map(|(from, row)| (0..).zip(row).map(move |(to, messages)| (from, to, messages)));
    all.filter(|(from, to, messages)| from != to && *messages > 0)
}

fn largest_flow(traffic: &Traffic) -> u32 {
    cross_region_flows(traffic).map(|(.., messages)| messages).max().unwrap_or(0)
}

/// Renders an arrow per flow, with a width proportional to its message count, and each region's count of internal
/// messages.
pub(super) fn flows(traffic: &Traffic, grid: &Grid, scale: f64) -> Html {
    let (bounds, largest_flow) = (grid.bounds(), f64::from(largest_flow(traffic)));
    let hub = |region: u16| {
        let at = |third: u16| (f64::from(third) + 0.5) * bounds.width / 3.0;
        Rect::from_top_left(bounds.left() + at(region % 3), bounds.top() + at(region / 3), 0.0, 0.0)
            .expanded(HUB_RADIUS * scale)
    };
    let hubs: Vec<(ProcessId, Rect)> = (0..9).map(|region| (ProcessId(region), hub(region))).collect();
    let flow = |(from, to, messages): (u16, u16, u32)| {
        let route = Route::between(bounds, &hubs.iter(), (ProcessId(from), ProcessId(to)), 2.0)?;
        let line = Shape::route(&route, 1.0).path + &Shape::arrowhead(route.at(0.45), route.at(0.5), 9.0).path;
        let width = (FLOW_WIDTH_MAX * f64::from(messages) / largest_flow).max(0.5) * scale;
        Some(html! { <path class="crowd-flow" d={line} stroke-width={format!("{width:.1}")} /> })
    };
    let figure = |value: f64| format!("{value:.1}");
    html! {
        <g>
            { for cross_region_flows(traffic).filter_map(flow) }
            for (region, Rect { centre, .. }) in &hubs {
                <circle class="crowd-hub" cx={figure(centre.x)} cy={figure(centre.y)} r={figure(HUB_RADIUS * scale)} />
                <text class="crowd-hub-count" x={figure(centre.x)} y={figure(centre.y)}>
                    { number(i64::from(traffic.flows[region.index()][region.index()])) }
                </text>
            }
        </g>
    }
}

pub(super) fn flows_caption(traffic: &Traffic) -> Text {
    let [count, largest_flow] =
        [traffic.total(), largest_flow(traffic)].map(|messages| Arg::Number(i64::from(messages)));
    text!("crowd.flows-say", count, most = largest_flow)
}

/// Returns the style of the frame that marks the visible region in the overview.
pub(super) fn frame(grid: &Grid) -> String {
    let bounds = grid.bounds();
    let [left, top, side] = [-bounds.left(), -bounds.top(), grid.length].map(|part| 100.0 * part / bounds.width);
    format!("left:{left:.1}%;top:{top:.1}%;width:{side:.1}%;height:{side:.1}%")
}

/// Returns the route that the protocol features, unless the selected node has one of its own.
pub(super) fn featured_route(store: &Store) -> Option<FeaturedPath> {
    let id = selected(store);
    store.read(|session| {
        let path = session.featured_path()?;
        let has_own_route = id.is_some_and(|id| !session.propagation_path(id).is_empty());
        if has_own_route { None } else { Some(path) }
    })
}

/// Renders the number of each hop of a route. No line joins them, because a
/// node's place in the grid says nothing about its distance from another.
pub(super) fn numbered_route(path: &FeaturedPath, grid: &Grid, scale: f64) -> Html {
    let stop = |(hop, id): (usize, &ProcessId)| {
        let Point { x, y } = grid.centre_of(*id);
        html! {
            <g transform={format!("translate({x:.1} {y:.1})")}>
                <circle r={format!("{:.1}", NUMBER_RADIUS * scale)} />
                <text text-anchor="middle">{ hop }</text>
            </g>
        }
    };
    html! {
        <g class="crowd-route">
            { for path.nodes.iter().enumerate().map(stop) }
        </g>
    }
}

/// Renders a ring around the selected node, and the path by which a message reached it.
pub(super) fn selection_route(store: &Store, grid: &Grid) -> Html {
    let Some(id) = selected(store) else { return Html::default() };
    let path = store.read(|session| session.propagation_path(id));
    let hops = path[path.len().saturating_sub(HOPS_MAX)..].iter().map(|(hop, _)| grid.centre_of(*hop));
    let points: Vec<String> = hops.clone().map(|Point { x, y }| format!("{x:.1},{y:.1}")).collect();
    let Point { x, y } = grid.centre_of(id);
    let radius = (grid.cell() / 2.0).max(6.0) + 3.0;
    html! {
        <>
            if points.len() > 1 {
                <polyline class="crowd-thread" points={points.join(" ")} />
            }
            for hop in hops {
                <circle class="crowd-station" cx={format!("{:.1}", hop.x)} cy={format!("{:.1}", hop.y)} r="3.5" />
            }
            <circle class="crowd-selected" cx={format!("{x:.1}")} cy={format!("{y:.1}")} r={format!("{radius:.1}")} />
        </>
    }
}
