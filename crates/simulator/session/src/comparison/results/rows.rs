//! Computes and rates one result of all systems.

use super::{Measurement, ResultCell, ResultRow};
use crate::analysis::summary::{Better, ROWS, Unit};
use crate::analysis::verdicts::Verdicts;
use consistory_checks::Model;
use consistory_scene::{Arg, Metric, Text, Tone, text};

/// The word keys of the labels of [`ROWS`]. Only the web page has their texts, and those of the other results.
pub const SUMMARY_LABELS: [&str; ROWS.len()] = [
    "compare.ok",
    "compare.failed",
    "compare.unknown",
    "compare.pending",
    "versus.lost-writes",
    "compare.unavailable",
    "versus.latency",
    "versus.delays-median",
    "versus.delays-most",
    "compare.messages",
    "compare.bytes",
    "compare.forced-writes",
];

/// The protocols' own metrics that are better in one direction, the most telling first.
pub(super) const PROTOCOL_METRICS: [(&str, Better); 14] = [
    ("blocked_ms", Better::Less),
    ("false_alarms", Better::Less),
    ("detection_ms", Better::Less),
    ("p99_ms", Better::Less),
    ("answered", Better::More),
    ("failed", Better::Less),
    ("p50_ms", Better::Less),
    ("longest_queue", Better::Less),
    ("repeated", Better::Less),
    ("stale_ms", Better::Less),
    ("stale_hits", Better::Less),
    ("peak_queries", Better::Less),
    ("cycles", Better::Less),
    ("aborts", Better::Less),
];

/// The word keys that say what a quantity measures, where its name does not.
const MEANINGS: &[(&str, &str)] = &[
    ("p99_ms", "versus.meaning.p99"),
    ("p50_ms", "versus.meaning.p50"),
    ("latency_median_ms", "versus.meaning.latency-median"),
    ("messages", "versus.meaning.total"),
    ("bytes", "versus.meaning.total"),
    ("forced_writes", "versus.meaning.forced-writes"),
    ("false_alarms", "versus.meaning.false-alarms"),
    ("detection_ms", "versus.meaning.detection"),
    ("longest_queue", "versus.meaning.longest-queue"),
];

/// The metrics that together count the requests made so far, in a protocol that generates its own.
const REQUESTS: [&str; 3] = ["answered", "failed", "unanswered"];

/// Returns the result with this id, or `None` if no system has it.
pub(super) fn row(id: &'static str, measurements: &[Measurement]) -> Option<ResultRow> {
    let each = |cell: fn(&Measurement) -> Option<ResultCell>| {
        measurements.iter().map(|measurement| cell(measurement).unwrap_or_else(undefined)).collect()
    };
    let (label, cells) = match id {
        "availability" => ("versus.result.availability", each(availability)),
        "linearizable" => ("versus.result.linearizable", each(linearizable)),
        "strongest" => ("versus.result.strongest", each(strongest)),
        "lost_writes" => ("versus.result.durability", each(durability)),
        "outcomes" => ("versus.result.outcomes", each(outcomes)),
        "violations" => ("compare.violated", each(violations)),
        _ => summary_metric(id, measurements).or_else(|| protocol_metric(id, measurements))?,
    };
    let explained = |(_, meaning): &(&str, &'static str)| {
        text!("versus.result.explained", name = Arg::Word(label), meaning = Arg::Word(meaning))
    };
    let label = MEANINGS.iter().find(|(other, _)| *other == id).map_or_else(|| Text::key(label), explained);
    Some(ResultRow { id, label, is_discussed: false, cells })
}

fn number(value: u64) -> Arg {
    Arg::Number(i64::try_from(value).unwrap_or(i64::MAX))
}

fn formatted(value: Arg) -> Text {
    text!("plain", text = value)
}

fn unrated(value: Text) -> ResultCell {
    ResultCell { value, rating: None, share: None }
}

fn undefined() -> ResultCell {
    unrated(Text::key("compare.none"))
}

fn rating(is_kept: bool, otherwise: &'static str) -> (Text, Tone) {
    if is_kept { (Text::key("versus.result.kept"), Tone::Good) } else { (Text::key(otherwise), Tone::Bad) }
}

/// Returns the cell of a guarantee, which the run has kept so far or has given up, unless that is undecided.
fn guarantee(value: Text, is_kept: Option<bool>) -> ResultCell {
    let rating = is_kept.map(|is_kept| rating(is_kept, "versus.result.given-up"));
    ResultCell { rating, ..unrated(value) }
}

fn joined(texts: impl IntoIterator<Item = Text>) -> Option<Text> {
    let join = |first, second| text!("system.list", first, second);
    texts.into_iter().reduce(join)
}

fn availability(measurement: &Measurement) -> Option<ResultCell> {
    let availability = measurement.availability.as_ref()?;
    let asked = availability.answered + availability.unanswered;
    let value = text!("versus.result.of", part = number(availability.answered), total = number(asked));
    let is_available = availability.is_available();
    if is_available.is_none() && availability.undecided > 0 {
        let waiting = text!("versus.result.pending", count = number(availability.undecided));
        if asked == 0 {
            return Some(unrated(waiting));
        }
        return Some(ResultCell { rating: Some((waiting, Tone::Warning)), ..unrated(value) });
    }
    (asked > 0).then(|| guarantee(value, is_available))
}

/// Returns the verdicts, unless there is nothing that they could be about.
fn verdicts(measurement: &Measurement) -> Option<&Verdicts> {
    if measurement.history.operations.is_empty() { None } else { measurement.verdicts.as_deref() }
}

fn linearizable(measurement: &Measurement) -> Option<ResultCell> {
    let holds = verdicts(measurement)?.models.iter().find(|model| model.id == Model::Linearizable.id())?.holds;
    let value = match holds {
        Some(true) => "versus.result.yes",
        Some(false) => "versus.result.no",
        None => "verdict.undecided",
    };
    Some(guarantee(Text::key(value), holds))
}

/// Of several incomparable models, names the first in the hierarchy. The table of all metrics has the others.
fn strongest(measurement: &Measurement) -> Option<ResultCell> {
    let verdicts = verdicts(measurement)?;
    let rating = verdicts.models.first()?.holds.map(|holds| rating(holds, "versus.result.weakened"));
    Some(ResultCell { rating, ..unrated(verdicts.strongest.first()?.clone()) })
}

fn durability(measurement: &Measurement) -> Option<ResultCell> {
    let lost = measurement.summary.lost_writes?;
    Some(guarantee(formatted(number(lost)), (measurement.summary.operations.ok > 0).then_some(lost == 0)))
}

fn outcomes(measurement: &Measurement) -> Option<ResultCell> {
    let operations = &measurement.summary.operations;
    let counts = [
        ("versus.result.succeeded", operations.ok),
        ("versus.result.failed", operations.failed),
        ("versus.result.unknown", operations.unknown),
        ("versus.result.pending", operations.pending),
    ];
    let occurred = counts.into_iter().filter(|(_, count)| *count > 0);
    joined(occurred.map(|(key, count)| text!(key, count = number(count)))).map(unrated)
}

fn violations(measurement: &Measurement) -> Option<ResultCell> {
    let value = joined(measurement.summary.violated.iter().cloned())?;
    Some(ResultCell { rating: Some((Text::key("versus.result.violated"), Tone::Bad)), ..unrated(value) })
}

fn summary_metric(id: &str, measurements: &[Measurement]) -> Option<(&'static str, Vec<ResultCell>)> {
    let (metric, label) = ROWS.iter().zip(SUMMARY_LABELS).find(|(metric, _)| metric.id == id)?;
    let values: Vec<Option<u64>> =
        measurements.iter().map(|measurement| (metric.value)(&measurement.summary)).collect();
    let format = |value| formatted(if metric.unit == Unit::Time { Arg::Time(value) } else { number(value) });
    Some((label, quantities(&values, Some(metric.better), format)))
}

fn protocol_metric(id: &str, measurements: &[Measurement]) -> Option<(&'static str, Vec<ResultCell>)> {
    let find = |one: &Measurement| one.summary.own.iter().find(|metric| metric.id == id).copied();
    let name = measurements.iter().find_map(find)?.name;
    let values: Vec<Option<u64>> = measurements.iter().map(|measurement| find(measurement)?.value).collect();
    let better = PROTOCOL_METRICS.iter().find(|(other, _)| *other == id).map(|(_, better)| *better);
    let mut cells = quantities(&values, better, |value| Metric::format(id, Some(value)));
    for ((cell, value), measurement) in cells.iter_mut().zip(values).zip(measurements) {
        if let Some(relative) = value.and_then(|count| relative_to_requests(id, count, measurement)) {
            cell.value = relative;
        }
    }
    Some((name, cells))
}

/// Returns a count together with the number of requests, if it is a part of them or grows with them.
fn relative_to_requests(id: &str, count: u64, measurement: &Measurement) -> Option<Text> {
    let text = match id {
        "repeated" => text!("versus.result.for-requests", count = number(count)),
        _ if REQUESTS.contains(&id) => text!("versus.result.of", part = number(count)),
        _ => return None,
    };
    let value = |id| measurement.summary.own.iter().find(|metric| metric.id == id)?.value;
    Some(text.with("total", number(REQUESTS.into_iter().map(value).sum::<Option<u64>>()?)))
}

/// Returns the cells of a quantity, of which the lowest and the highest are marked if they differ.
fn quantities(values: &[Option<u64>], better: Option<Better>, format: impl Fn(u64) -> Text) -> Vec<ResultCell> {
    let defined = || values.iter().flatten().copied();
    let lowest = defined().min().unwrap_or(0);
    let highest = defined().max().unwrap_or(0);
    let [low_tone, high_tone] = match better {
        Some(Better::Less | Better::Cheaper) => [Tone::Good, Tone::Bad],
        Some(Better::More) => [Tone::Bad, Tone::Good],
        None => [Tone::Muted; 2],
    };
    let cell = |value: u64| {
        let rating = match (value == lowest, value == highest) {
            (true, false) => Some((Text::key("versus.result.lowest"), low_tone)),
            (false, true) => Some((Text::key("versus.result.highest"), high_tone)),
            _ => None,
        };
        let share = (u128::from(value) * 1_000).checked_div(u128::from(highest)).unwrap_or(0);
        ResultCell { value: format(value), rating, share: u16::try_from(share).ok() }
    };
    values.iter().map(|value| value.map_or_else(undefined, cell)).collect()
}
