//! The goals of a run besides consistency: availability, and the budgets for messages and latency.

use super::Failure;
use super::unanswered::unanswered;
use crate::contract::Op;
use crate::testing::Execution;
use crate::testing::figures::{Figures, rounded};
use crate::testing::history::Call;
use crate::testing::unserved::{Unserved, unserved};
use consistory_kernel::{MS, PPM, Time};
use consistory_scene::Text;
use consistory_session::words::args::{nested, plain};

/// Returns the first goal that a finished run has missed. A program that never responds is consistent, but fails here.
pub(super) fn goals(run: &Execution, calls: &[Call], figures: &Figures) -> Option<Failure> {
    let options = &run.config.options;
    // Builds a failure from the sentence about a goal, and quotes a request that has missed it.
    let with_request = |goal: Text, call| {
        let failure = unanswered(run, calls, call).unwrap_or_else(|| Failure::new(Text::plain("")));
        Failure { text: goal.with("request", nested(failure.text)), ..failure }
    };
    // The same for a goal of the whole run. Its failure gets no `cause_id`, which prevents shrinking: a smaller run
    // would miss the goal for other reasons.
    let of_whole_run = |goal, call| Failure { cause_id: None, ..with_request(goal, call) };
    let unsuccessful = calls.iter().filter(|call| call.result().is_none());
    // The availability is given in parts per million.
    let requires_total_availability = options.availability == Some(PPM.into());
    if requires_total_availability && let Some(call) = unsuccessful.clone().next() {
        return Some(with_request(Text::key("program.missed.total"), call));
    }
    // A type of request is unserved if no request of that type has succeeded. Faults or the options may excuse that.
    let unserved = unserved(run.world.typed(), calls, &run.applied);
    if let Some(Unserved { first: call, .. }) = unserved.into_iter().find(|request_type| !request_type.is_excused) {
        return Some(of_whole_run(Text::key("program.missed.kind").with("type", plain(call.op.name())), call));
    }
    // Every request from the first final read on must succeed. The final polls of `kafka` are exempt, because they are
    // repeated if they fail.
    let is_final_read = |call: &Call| call.op.is_final() && !matches!(call.op, Op::Log(_));
    let mut calls_from_final_reads = calls.iter().skip_while(|call| !is_final_read(call));
    if let Some(call) = calls_from_final_reads.find(|call| call.result().is_none()) {
        // Maelstrom may accept a run whose final reads fail.
        let strictness_key = options.workload.is_eventual().then_some("program.stricter.final");
        return Some(Failure { strictness_key, ..of_whole_run(Text::key("program.missed.final"), call) });
    }
    let missed = |key, value, goal| Some(Failure::new(Text::key(key).with("value", value).with("goal", goal)));
    // Compare `ok / operations` with `goal / PPM` without dividing.
    let is_availability_below = |goal: &u64| figures.ok * u64::from(PPM) < goal * figures.operations();
    if let Some(goal) = options.availability.filter(is_availability_below) {
        let percent = |percent: u64| plain(format!("{percent}%"));
        let text = Text::key("program.missed.availability")
            .with("value", percent(100 * figures.ok / figures.operations()))
            .with("goal", percent(100 * goal / u64::from(PPM)));
        // Quote the last failed request. The first ones often fail only because the cluster is starting.
        let last_failed = unsuccessful.clone().next_back()?;
        return Some(Failure { at: None, ..of_whole_run(text, last_failed) });
    }
    if let Some(max) = options.messages_max.filter(|max| figures.messages > u64::from(*max) * figures.operations()) {
        return missed("program.missed.messages", plain(figures.messages_per_operation()), plain(max));
    }
    // The stable latency of a broadcast message is the time until every node returns it. The options call this time the
    // message's spread.
    let [median, slowest] = figures.stable_latency()?;
    let exceeds = |key, value: Time, milliseconds: Option<u32>| {
        let max = Time::from(milliseconds?) * MS;
        if value > max { missed(key, rounded(value), rounded(max)) } else { None }
    };
    exceeds("program.missed.latency", slowest, options.spread_max)
        .or_else(|| exceeds("program.missed.median", median, options.median_spread_max))
}
