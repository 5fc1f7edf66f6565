//! The chart beside a large cluster.

use super::select;
use crate::i18n::number;
use crate::store::Store;
use crate::ui::elements::tone_class;
use consistory_scene::{Bar, BarChart};
use yew::prelude::*;

/// In a chart with at most this many bars, each bar shows its index, its node's name and its value. In a larger
/// chart, only the first bar shows its value.
const LABELLED_MAX: usize = 16;
/// The maximum number of bars that are drawn. A chart with more shows an evenly spaced sample.
const DRAWN_MAX: usize = 200;

/// Renders the chart. A click on a bar selects its node.
pub(super) fn bar_chart(store: &Store, chart: &BarChart) -> Html {
    let is_labelled = chart.bars.len() <= LABELLED_MAX;
    let render_bar = |(index, bar): (usize, &Bar)| {
        let name = store.process_name(bar.node);
        let value = number(i64::from(bar.value));
        // `chart.scale` is the value of a bar of full height.
        let height = format!("height:{:.1}%", 100.0 * f64::from(bar.value) / f64::from(chart.scale));
        let node = bar.node;
        let onclick = store.callback(move |store, _| select(store, Some(node)));
        html! {
            <li class={tone_class(bar.tone)} title={format!("{name}: {value}")} ~style={height} {onclick}>
                if is_labelled {
                    <span class="crowd-bar-name"><b>{ index }</b>{ " " }<span>{ name }</span></span>
                }
                if is_labelled || index == 0 {
                    <span class="crowd-bar-value">{ value }</span>
                }
            </li>
        }
    };
    // Draw every `stride`-th bar. The stride is at least 1 even for an empty chart, because `step_by(0)` panics.
    let stride = chart.bars.len().div_ceil(DRAWN_MAX).max(1);
    let bars = chart.bars.iter().step_by(stride);
    html! {
        <figure class={classes!("crowd-chart", is_labelled.then_some("crowd-chart-labelled"))}>
            <figcaption>{ store.text(&chart.title) }</figcaption>
            <ol>{ for bars.enumerate().map(render_bar) }</ol>
            <p>{ store.text(&chart.axis) }</p>
        </figure>
    }
}
