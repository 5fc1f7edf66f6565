//! The figure for a run with one server and no clients.
//!
//! In an "exchange", the server asks the time master for the time. That yields four timestamps as in NTP: t1 and t4 at
//! the server, t2 and t3 at the master. The figure shows either the last exchange, or the sawtooth of the clock's
//! uncertainty ε, which grows between exchanges.

use super::clock::reading;
use super::diagram::{CLOCK, label_interval};
use super::message::Message;
use super::statistics::Synchronisation;
use super::view::{stamp, true_time};
use super::{MASTER, Spanner};
use consistory_kernel::{MS, ProcessId, Time, World};
use consistory_protocol_api::blocks::applied_log::Unhashed;
use consistory_protocol_api::blocks::labels::named_text;
use consistory_protocol_api::blocks::why::{local_time, node_text, number};
use consistory_protocol_api::diagram::DiagramContext;
use consistory_protocol_api::internal::axes;
use consistory_protocol_api::internal::timeline_diagram::{History, TimeAxis, duration, minor_messages};
use consistory_scene::diagram::{Block, CardDetail, Chart, Chip, Diagram, Lanes, Stroke};
use consistory_scene::{Text, Tone, text};

const SERVER: ProcessId = ProcessId(1);

/// The least time that the figure of an exchange shows.
const WINDOW_MIN: Time = 45 * MS;
/// If exchanges are at least this far apart, the figure shows the sawtooth instead of the last exchange. The sawtooth's
/// time axis is also at least this long.
const LONG_POLL: Time = 10_000 * MS;
/// The least uncertainty that the sawtooth's vertical axis has room for.
const UNCERTAINTY_SHOWN_MIN: Time = 8 * MS;

pub(super) fn diagram(cx: &DiagramContext<'_, Spanner>) -> Diagram {
    let world = cx.world;
    let now = cx.now();
    let Unhashed(statistics) = &world.monitor().statistics;
    let exchanges: Vec<_> = statistics.exchanges.get(&SERVER).into_iter().flatten().copied().collect();
    let history = History::new(cx);
    let figure = if world.config().poll < LONG_POLL {
        Block::of(exchange_lanes(world, &history, exchanges.last()))
    } else {
        Block::column([Block::processes([SERVER, MASTER]), sawtooth(world, now, &exchanges).into()])
    };
    let note = note(world, now, exchanges.last());
    // A message that has arrived or was lost shrinks to a dot. The messages in flight stay large, whatever their kind.
    let is_minor_kind = |_: &Message| false;
    let shrunk_messages = minor_messages(cx, &is_minor_kind);
    Diagram::new(figure).cards(CardDetail::Name).receding(shrunk_messages).note(note)
}

fn note(world: &World<Spanner>, now: Time, last: Option<&Synchronisation>) -> Text {
    let Some((last, interval)) = last.zip(true_time(world, SERVER, now)) else {
        return node_text("spanner.why.unsynchronised", SERVER);
    };
    let exchange = last.clock.exchange;
    let estimate = interval.earliest.midpoint(interval.latest);
    text!(
        "spanner.diagram.exchange",
        delay = rounded(exchange.delay()),
        sign = if exchange.offset() < 0 { "−" } else { "" }.to_owned(),
        offset = rounded(exchange.offset().unsigned_abs()),
        epsilon = rounded(interval.uncertainty()),
        error = rounded(estimate.abs_diff(now))
    )
}

/// Returns the timestamps that an unfinished exchange has so far.
fn pending_timestamps(world: &World<Spanner>) -> Option<Vec<Time>> {
    let in_flight = world.flights().find_map(|flight| match flight.body.message()?.get() {
        Message::GetTime(t1) => Some(vec![*t1]),
        Message::Time(times) => Some(times.to_vec()),
        _ => None,
    });
    // If no message is in flight, the master may be holding the request.
    in_flight.or_else(|| Some(world.node(MASTER)?.time_requests.get(&SERVER)?.to_vec()))
}

/// Draws the exchange that is under way. If there is none, draws the last exchange and the uncertainty interval that
/// the server computed from it.
fn exchange_lanes(world: &World<Spanner>, history: &History<'_>, last: Option<&Synchronisation>) -> Lanes {
    let pending = pending_timestamps(world);
    let finished = if pending.is_some() { None } else { last };
    let finished_timestamps = finished.map(|last| last.clock.exchange.0);
    let timestamps = pending.or(finished_timestamps.map(Vec::from)).unwrap_or_default();
    let end = finished.map_or(world.time(), |last| last.time);
    // The server's clock at the true time `end`.
    let local_end = match finished_timestamps {
        Some([.., t4]) => t4,
        None => reading(world.config(), SERVER, local_time(world, SERVER)),
    };
    // The true time at which the exchange started.
    let start = match timestamps.first() {
        // The duration is measured on the server's clock, which ignores the drift during the exchange.
        Some(t1) => end.saturating_sub(local_end.saturating_sub(*t1)),
        // There has been no exchange yet, so put the present in the middle of the axis.
        None => end.saturating_sub(WINDOW_MIN / 2),
    };
    // The exchange fills at most half of the axis, which leaves room for the uncertainty interval after it.
    let duration_shown = (2 * (end - start)).max(WINDOW_MIN);
    // Each lane starts with a process's card instead of a text heading, so no width is reserved for headings.
    let heading_width = 0;
    let mut axis = TimeAxis::new("exchange", start..start + duration_shown, heading_width);
    let [master, server] = [MASTER, SERVER].map(|id| axis.lanes.card_lane(id));
    for (number, time) in (1..).zip(timestamps) {
        let label = Chip::plain(format!("t{number} = {}", stamp(time))).solid();
        // The master's clock shows true time, so t2 and t3 need no conversion.
        let at = match number {
            1 => (server, start),
            4 => (server, end),
            _ => (master, time),
        };
        axis.lanes.event(at, Tone::Neutral, Some(label));
    }
    if let Some(last) = finished {
        let interval = last.clock.interval;
        let chip = Chip::new(named_text("2ε =", rounded(2 * interval.uncertainty())));
        axis.lanes.bar(server, interval.earliest..interval.latest, chip.tone(CLOCK).solid());
        label_interval(&mut axis.lanes, server, interval, CLOCK);
    }
    // Draw the path of each past message, labelled with its delay.
    axis.add_trails(history, &|_| Some(Stroke::thick(Tone::Neutral)));
    for step in history.steps.iter().filter(|step| step.record.time >= start && step.delivered().is_some()) {
        if let Some(sent) = history.cause_of(step) {
            axis.label_trail(history, step, Chip::new(duration(step.record.time - sent.record.time)));
        }
    }
    axis.finish(history, world)
}

/// Formats a time to the nearest tenth of a millisecond.
fn rounded(time: Time) -> Text {
    // `duration` rounds down to its resolution. Adding half of the resolution makes it round to the nearest value.
    let resolution = MS / 10;
    duration(time + resolution / 2)
}

fn seconds(time: Time) -> Text {
    text!("spanner.diagram.seconds", count = number(time / (1_000 * MS)))
}

fn sawtooth(world: &World<Spanner>, now: Time, exchanges: &[Synchronisation]) -> Chart {
    // At each exchange, the uncertainty drops from its old value to its new one.
    let mut points = Vec::new();
    for exchange in exchanges {
        points.extend(exchange.before.map(|before| (exchange.time, before.uncertainty())));
        points.push((exchange.time, exchange.clock.interval.uncertainty()));
    }
    points.extend(true_time(world, SERVER, now).map(|interval| (now, interval.uncertainty())));
    let highest = points.iter().map(|(_, uncertainty)| *uncertainty).fold(UNCERTAINTY_SHOWN_MIN, Time::max);
    let headroom = highest / 5;
    // Both axes end at a round number.
    let ends = (axes::end(now.max(LONG_POLL)), axes::end(highest + headroom));
    let tick_formats = [seconds, duration];
    let mut chart = Chart::new("sawtooth", Text::key("spanner.diagram.sawtooth"), ends, tick_formats);
    if let Some(&(time, uncertainty)) = points.last() {
        chart.dot(CLOCK, (time, uncertainty));
        chart.label((time, uncertainty), Chip::from(named_text("ε =", rounded(uncertainty))).tone(CLOCK).strong());
    }
    chart.line(Stroke::thick(CLOCK), points);
    chart
}
