//! The overlays of a large cluster: cards when zoomed in, message flows and the overview's frame.

use super::lattice::Lattice;
use super::selected;
use crate::cluster::{Variant, arrow, path, sketch};
use crate::i18n::number;
use crate::store::Store;
use consistory_kernel::ProcessId;
use consistory_scene::{Arg, Rect, Route, Text, Traffic};
use yew::prelude::*;

/// The gap between two cards, in unscaled CSS pixels.
const CARD_GAP: f64 = 6.0;
/// The radius of the counter in the centre of a region.
const HUB: f64 = 17.0;
/// The stroke width of the largest flow.
const WIDEST: f64 = 3.0;

/// Renders the cards of the visible nodes at a font scale. Returns `None` if the cells are too small for cards.
pub(super) fn cards(store: &Store, lattice: &Lattice, scale: f64) -> Option<Html> {
    let variant =
        Variant::ALL.into_iter().find(|variant| (variant.card_size().0 + CARD_GAP) * scale <= lattice.cell())?;
    let (width, height) = variant.card_size();
    let card = |id: ProcessId| {
        let card = store.read(|session| session.card(id))?;
        let rect = Rect { centre: lattice.middle_of(id), width: width * scale, height: height * scale };
        Some(sketch(store, &card, (rect, variant), (selected(store) == Some(id)).then_some("card-selected")))
    };
    Some(lattice.in_view().filter_map(card).collect())
}

/// Returns the source, destination and message count of each flow between different regions.
fn between(traffic: &Traffic) -> impl Iterator<Item = (u16, u16, u32)> {
    let all = (0..).zip(traffic.flows).flat_map(|(from, row)| (0..).zip(row).map(move |(to, many)| (from, to, many)));
    all.filter(|(from, to, many)| from != to && *many > 0)
}

fn most(traffic: &Traffic) -> u32 {
    between(traffic).map(|(.., many)| many).max().unwrap_or(0)
}

/// Renders an arrow per flow, with a width proportional to its message count, and each region's count of internal
/// messages.
pub(super) fn flows(traffic: &Traffic, lattice: &Lattice) -> Html {
    let (whole, most) = (lattice.whole(), f64::from(most(traffic)));
    let hub = |region: u16| {
        let at = |third: u16| (f64::from(third) + 0.5) * whole.width / 3.0;
        Rect::of(whole.left() + at(region % 3), whole.top() + at(region / 3), 0.0, 0.0).grown(HUB)
    };
    let hubs: Vec<(ProcessId, Rect)> = (0..9).map(|region| (ProcessId(region), hub(region))).collect();
    let flow = |(from, to, many): (u16, u16, u32)| {
        let route = Route::between(whole, &hubs.iter(), (ProcessId(from), ProcessId(to)), 2.0)?;
        let line = path(&route) + &arrow(route.at(0.45), route.at(0.5));
        let width = (WIDEST * f64::from(many) / most).max(0.5);
        Some(html! { <path class="crowd-flow" d={line} stroke-width={format!("{width:.1}")} /> })
    };
    let figure = |value: f64| format!("{value:.1}");
    html! {
        <g>
            { for between(traffic).filter_map(flow) }
            for (region, Rect { centre, .. }) in &hubs {
                <circle class="ring-node" cx={figure(centre.x)} cy={figure(centre.y)} r={figure(HUB)} />
                <text class="ring-key" x={figure(centre.x)} y={figure(centre.y)}>
                    { number(i64::from(traffic.flows[region.index()][region.index()])) }
                </text>
            }
        </g>
    }
}

/// Returns the caption of the flows.
pub(super) fn flows_say(traffic: &Traffic) -> Text {
    let [count, most] = [traffic.total(), most(traffic)].map(|many| Arg::Number(i64::from(many)));
    Text::key("crowd.flows-say").with("count", count).with("most", most)
}

/// Returns the style of the frame that marks the visible region in the overview.
pub(super) fn frame(lattice: &Lattice) -> String {
    let whole = lattice.whole();
    let [left, top, side] = [-whole.left(), -whole.top(), lattice.length].map(|part| 100.0 * part / whole.width);
    format!("left:{left:.1}%;top:{top:.1}%;width:{side:.1}%;height:{side:.1}%")
}
