//! The goals of a run besides consistency: availability, and the budgets for messages and latency.

use super::Failure;
use super::progress::stalled;
use super::unanswered::unanswered;
use crate::contract::Op;
use crate::testing::Execution;
use crate::testing::figures::{Figures, rounded};
use crate::testing::history::Call;
use crate::testing::unserved::{Unserved, unserved};
use consistory_kernel::{MS, PPM, Time};
use consistory_scene::{Text, text};
use consistory_session::words::args::{nested, plain};

/// Returns the failure for the first goal that a finished run has missed. For example, a program that never responds is
/// consistent, but misses the goal of availability.
pub(super) fn first_missed_goal(run: &Execution, calls: &[Call], figures: &Figures) -> Option<Failure> {
    first_missed_bound(run, calls, figures).or_else(|| stalled(run, calls))
}

fn first_missed_bound(run: &Execution, calls: &[Call], figures: &Figures) -> Option<Failure> {
    let options = &run.config.options;
    let unsuccessful = calls.iter().filter(|call| call.result().is_none());
    // The availability is given in parts per million.
    let requires_total_availability = options.availability == Some(PPM.into());
    if requires_total_availability && let Some(call) = unsuccessful.clone().next() {
        return Some(failure_quoting(run, calls, call, Text::key("program.missed.total")));
    }
    // A type of request is unserved if no request of that type has succeeded. Faults or the options may excuse that.
    let unserved = unserved(run.world.typed(), calls, &run.applied);
    if let Some(Unserved { first: call, .. }) = unserved.into_iter().find(|request_type| !request_type.is_excused) {
        let text = Text::key("program.missed.kind").with("type", plain(call.op.name()));
        return Some(without_shrinking(failure_quoting(run, calls, call, text)));
    }
    // Every request from the first final read on must succeed. The final polls of `kafka` are exempt, because they are
    // repeated if they fail.
    let is_final_read = |call: &Call| call.op.is_final() && !matches!(call.op, Op::Log(_));
    let mut calls_from_final_reads = calls.iter().skip_while(|call| !is_final_read(call));
    if let Some(call) = calls_from_final_reads.find(|call| call.result().is_none()) {
        // Maelstrom may accept a run whose final reads fail. `strictness_key` adds a sentence that says so.
        let strictness_key = options.workload.is_eventual().then_some("program.stricter.final");
        let failure = failure_quoting(run, calls, call, Text::key("program.missed.final"));
        return Some(Failure { strictness_key, ..without_shrinking(failure) });
    }
    // Compare `ok / operations` with `goal / PPM` without dividing.
    let is_availability_below = |goal: &u64| figures.ok * u64::from(PPM) < goal * figures.operations();
    if let Some(goal) = options.availability.filter(is_availability_below) {
        let percent = |percent: u64| plain(format!("{percent}%"));
        let value = percent(100 * figures.ok / figures.operations());
        let text = text!("program.missed.availability", value, goal = percent(100 * goal / u64::from(PPM)));
        // Quote the last failed request. The first ones often fail only because the cluster is starting.
        let last_failed = unsuccessful.clone().next_back()?;
        let failure = without_shrinking(failure_quoting(run, calls, last_failed, text));
        // Availability is a property of the whole run, so the failure points to no particular step.
        return Some(Failure { at: None, ..failure });
    }
    if let Some(max_per_operation) = options.messages_max
        && figures.messages > u64::from(max_per_operation) * figures.operations()
    {
        let measured = plain(figures.messages_per_operation());
        return Some(Failure::new(text!("program.missed.messages", value = measured, goal = plain(max_per_operation))));
    }
    // The stable latency of a broadcast message is the time until every node returns the message. The options
    // `spread_max` and `median_spread_max` limit that time.
    let [median, slowest] = figures.stable_latency()?;
    check_latency("program.missed.latency", slowest, options.spread_max)
        .or_else(|| check_latency("program.missed.median", median, options.median_spread_max))
}

/// Returns a failure that states a missed `goal`, and explains why the request `call` has no result.
pub(super) fn failure_quoting(run: &Execution, calls: &[Call], call: &Call, goal: Text) -> Failure {
    // A request that is still pending has no explanation.
    let explanation = unanswered(run, calls, call).unwrap_or_else(|| Failure::new(Text::plain("")));
    Failure { text: goal.with("request", nested(explanation.text)), ..explanation }
}

/// Prevents the search for a smaller failing run, by removing the failure's `cause_id`. This is for goals that concern
/// the whole run. A smaller run would miss these goals for other reasons.
pub(super) fn without_shrinking(failure: Failure) -> Failure {
    Failure { cause_id: None, ..failure }
}

/// Returns a failure if the latency has a budget and exceeds it.
fn check_latency(key: &'static str, latency: Time, budget_ms: Option<u32>) -> Option<Failure> {
    let budget = Time::from(budget_ms?) * MS;
    (latency > budget).then(|| Failure::new(text!(key, value = rounded(latency), goal = rounded(budget))))
}
