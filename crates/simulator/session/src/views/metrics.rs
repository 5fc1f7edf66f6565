//! A run's metrics, under the stable names that the command line uses.

use super::halt::Halt;
use consistory_kernel::{AnyWorld, MS, OperationStage, Outcome, ProcessId, StepId, Time};
use consistory_protocol_api::{AnyInspector, Recording};
use consistory_scene::to_f64;
use std::collections::BTreeMap;

/// The metrics that every protocol has, in display order.
pub const COMMON: [&str; 9] = [
    "messages",
    "bytes",
    "dropped",
    "forced_writes",
    "operations_ok",
    "operations_failed",
    "operations_unknown",
    "unavailable_ms",
    "latency_ms",
];

/// An operation is overdue, and counts as unavailability, once it has waited this long, in microseconds.
const OVERDUE_AFTER: Time = 100 * MS;

/// A metric's values in one run: usually one, none if the run does not define it, or many for a pooled metric.
#[derive(Clone, Debug, PartialEq)]
pub struct Measurement {
    /// The name, with its unit.
    pub name: &'static str,
    /// The values.
    pub values: Vec<f64>,
}

/// Returns every metric of the run, up to the tip of the current branch, or up to its halt at a limit.
pub fn measure(timeline: &Recording) -> Vec<Measurement> {
    measure_with(timeline, timeline.spec.inspector())
}

/// Returns the same as [`measure`], without linking the code of every protocol. The run's protocol must be loaded.
pub fn measure_loaded(timeline: &Recording) -> Option<Vec<Measurement>> {
    Some(measure_with(timeline, crate::registry::answers(timeline.spec.id)?))
}

/// Returns the same as [`measure_loaded`], without the steps after the cursor.
pub(crate) fn measure_to_cursor(timeline: &Recording) -> Option<Vec<Measurement>> {
    if timeline.world().steps() == timeline.tip().steps() {
        return measure_loaded(timeline);
    }
    Some(measure_world(timeline, crate::registry::answers(timeline.spec.id)?, timeline.world()))
}

/// Returns the same as [`measure_loaded`], right after a step of the current branch.
pub fn measure_after(timeline: &Recording, step: StepId) -> Option<Vec<Measurement>> {
    let inspector = crate::registry::answers(timeline.spec.id)?;
    Some(measure_world(timeline, inspector, &timeline.world_after(step)?))
}

fn measure_with(timeline: &Recording, inspector: &'static AnyInspector) -> Vec<Measurement> {
    let measure_world = |world: &AnyWorld| measure_world(timeline, inspector, world);
    let cursor = timeline.world();
    let tip = timeline.tip();
    // The clock at the tip of a halted run includes time that was not simulated.
    match Halt::of(timeline).filter(|halt| halt.time < tip.time()) {
        None => measure_world(tip),
        Some(halt) if (cursor.steps(), cursor.time()) == (tip.steps(), halt.time) => measure_world(cursor),
        Some(halt) => measure_world(timeline.world_after(halt.step).as_ref().unwrap_or(tip)),
    }
}

/// Measures `world`, which is a state of the current branch.
fn measure_world(timeline: &Recording, inspector: &'static AnyInspector, world: &AnyWorld) -> Vec<Measurement> {
    let counters = world.counters();
    let one = |name, value: u64| Measurement { name, values: vec![to_f64(value)] };
    let operations = operations(timeline, world);
    let waits = operations.iter().map(|span| (span.from, span.to));
    let unavailable = (!operations.is_empty()).then(|| milliseconds(unavailable(waits, world.time())));
    let successful = operations.iter().filter(|span| span.ok);
    let latencies = successful.filter_map(|span| Some(milliseconds(span.to? - span.from)));
    let mut measurements = vec![
        one("messages", counters.messages),
        one("bytes", counters.bytes),
        one("dropped", counters.dropped),
        one("forced_writes", counters.forced_writes),
        one("operations_ok", counters.operations_ok),
        one("operations_failed", counters.operations_failed),
        one("operations_unknown", counters.operations_unknown),
        Measurement { name: "unavailable_ms", values: Vec::from_iter(unavailable) },
        Measurement { name: "latency_ms", values: latencies.collect() },
    ];
    measurements.extend(protocol_metrics(inspector, world));
    measurements
}

fn protocol_metrics(inspector: &'static AnyInspector, world: &AnyWorld) -> impl Iterator<Item = Measurement> {
    let metrics = inspector.metric_names().into_iter().enumerate();
    let metrics = metrics.map(|(index, name)| (name, inspector.metric(world, index)));
    let figures = inspector.figures(world).into_iter().map(|figure| (figure.id, Vec::from_iter(figure.value)));
    metrics.chain(figures).map(|(name, values)| {
        let unit = if name.ends_with("_ms") { milliseconds } else { to_f64 };
        Measurement { name, values: values.into_iter().map(unit).collect() }
    })
}

struct Span {
    from: Time,
    to: Option<Time>,
    ok: bool,
}

fn operations(timeline: &Recording, world: &AnyWorld) -> Vec<Span> {
    let mut open: BTreeMap<(ProcessId, u32), usize> = BTreeMap::new();
    let mut spans: Vec<Span> = Vec::new();
    for event in timeline.operations_on(timeline.current(), world.steps()) {
        let id = (event.client, event.serial);
        match &event.stage {
            OperationStage::Invoked(_) => {
                open.insert(id, spans.len());
                spans.push(Span { from: event.time, to: None, ok: false });
            }
            OperationStage::Ended(outcome) => {
                if let Some(span) = open.remove(&id).and_then(|index| spans.get_mut(index)) {
                    span.to = Some(event.time);
                    span.ok = matches!(outcome, Outcome::Ok(_));
                }
            }
        }
    }
    spans
}

/// Returns the total time during which at least one operation was overdue. `operations` yields each invocation time
/// and, unless the operation is pending, its completion time, in order of invocation.
pub(crate) fn unavailable(operations: impl Iterator<Item = (Time, Option<Time>)>, now: Time) -> Time {
    let mut reached = 0;
    let mut total = 0;
    // Merge overlapping intervals in one pass.
    for (invoked_at, ended_at) in operations {
        let from = (invoked_at + OVERDUE_AFTER).max(reached);
        let to = ended_at.unwrap_or(now);
        total += to.saturating_sub(from);
        reached = reached.max(to);
    }
    total
}

fn milliseconds(time: Time) -> f64 {
    to_f64(time) / 1_000.0
}
