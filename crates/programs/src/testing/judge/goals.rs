//! The goals of a run besides consistency: availability, and the budgets.

use super::Failure;
use crate::contract::Op;
use crate::host::Config;
use crate::testing::figures::{Figures, rounded};
use crate::testing::history::Call;
use consistory_kernel::{MS, PPM, Time};
use consistory_scene::Text;
use consistory_session::words::args::plain;

/// Returns the first goal that a finished run has missed. A program that never responds is consistent, but fails here.
pub(in crate::testing) fn goals(config: &Config, calls: &[Call], figures: &Figures) -> Option<Failure> {
    let options = &config.options;
    let unanswered = |call: &Call, key| {
        let end = call.end.as_ref()?;
        let text =
            Text::key(key).with("client", plain(config.names().name(call.client))).with("operation", plain(&call.op));
        Some(Failure { at: Some((end.step, end.time)), ..Failure::new(text.with("time", rounded(call.invoked_at))) })
    };
    let unsuccessful = calls.iter().filter(|call| call.result().is_none());
    let succeeded: std::collections::BTreeSet<_> =
        calls.iter().filter(|call| call.result().is_some()).map(|call| call.op.name()).collect();
    if options.availability == Some(PPM.into())
        && let Some(call) = unsuccessful.clone().next()
    {
        let failure = unanswered(call, "program.missed.total")?;
        return Some(Failure { cause: Some(failure.text.key), evidence: vec![call.invoked_at], ..failure });
    }
    // Faults may prevent all progress in a short run. An availability of 0 waives this rule of Maelstrom.
    if options.availability != Some(0)
        && let Some(call) = unsuccessful.clone().find(|call| !succeeded.contains(call.op.name()))
    {
        return unanswered(call, "program.missed.kind");
    }
    // A final poll is repeated if it fails.
    let mut ending = calls.iter().skip_while(|call| !call.op.is_final() || matches!(call.op, Op::Log(_)));
    if let Some(call) = ending.find(|call| call.result().is_none()) {
        return unanswered(call, "program.missed.final");
    }
    let missed = |key, value, goal| Some(Failure::new(Text::key(key).with("value", value).with("goal", goal)));
    if let Some(goal) = options.availability.filter(|goal| figures.ok * u64::from(PPM) < goal * figures.operations()) {
        let percent = |percent: u64| plain(format!("{percent}%"));
        return missed(
            "program.missed.availability",
            percent(100 * figures.ok / figures.operations()),
            percent(goal / 10_000),
        );
    }
    if let Some(max) = options.messages_max.filter(|max| figures.messages > u64::from(*max) * figures.operations()) {
        return missed("program.missed.messages", plain(figures.messages_per_operation()), plain(max));
    }
    let [median, slowest] = figures.stable_latency()?;
    let exceeds = |key, value: Time, milliseconds: Option<u32>| {
        let max = Time::from(milliseconds?) * MS;
        if value > max { missed(key, rounded(value), rounded(max)) } else { None }
    };
    exceeds("program.missed.latency", slowest, options.spread_max)
        .or_else(|| exceeds("program.missed.median", median, options.median_spread_max))
}
