//! The metrics that a protocol reports while it runs ([`Spec::FIGURES`]) and for sweeps ([`Spec::METRICS`]).

use crate::spec::Spec;
use consistory_kernel::{MS, World};
use consistory_scene::{Board, Field, Metric, Text, Widget};

/// The id and the translation key of a [`Metric`], and the function that reads its value from a run.
pub type LiveMetric<P> = (&'static str, &'static str, fn(&World<P>) -> Option<u64>);

/// The name of a metric for sweeps, including its unit, and the function that returns a run's samples of it.
pub type SampledMetric<P> = (&'static str, fn(&World<P>) -> Vec<u64>);

/// Returns the current value of every live metric.
pub fn collect<P: Spec>(world: &World<P>) -> Vec<Metric> {
    P::FIGURES.iter().map(|(id, name, read)| Metric { id, name, value: read(world) }).collect()
}

/// Returns a widget with the metrics that currently have a value.
pub fn widget<P: Spec>(world: &World<P>) -> Widget {
    let known = collect(world).into_iter().filter(|metric| metric.value.is_some());
    Widget::Figures(known.map(|metric| Field { name: Text::key(metric.name), value: metric.formatted() }).collect())
}

/// Evaluates a scenario condition on a metric: `moved 167`, `moved 150..200` or `moved 150..`. Ranges are inclusive,
/// and times are in whole milliseconds.
pub fn condition<P: Spec>(world: &World<P>, words: &[&str]) -> Option<bool> {
    if P::FIGURES.is_empty() {
        return None;
    }
    let [id, range] = words else { return None };
    let (.., read) = P::FIGURES.iter().find(|(other, ..)| other == id)?;
    let range = parse_counts(range)?;
    let unit = if id.ends_with("_ms") { MS } else { 1 };
    Some(read(world).is_some_and(|value| range.contains(&(value / unit))))
}

/// Parses `167`, `150..200` or `150..`.
pub fn parse_counts(text: &str) -> Option<core::ops::RangeInclusive<u64>> {
    let (low, high) = text.split_once("..").unwrap_or((text, text));
    let low = low.parse().ok()?;
    let high = if high.is_empty() { u64::MAX } else { high.parse().ok()? };
    Some(low..=high)
}

/// Returns a board that holds only widgets. `says` is the translation key of its caption.
pub fn board(says: &'static str, widgets: Vec<Widget>) -> Board {
    Board { says, exhibits: widgets, columns: Vec::new(), rows: Vec::new(), left_out: [0; 2] }
}
