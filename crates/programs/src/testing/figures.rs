//! [`Figures`]: the operations, messages and latencies of runs.

use super::history::Call;
use crate::contract::Op;
use consistory_checks::Value;
use consistory_kernel::{AnyWorld, Time};
use consistory_scene::{Arg, Text};
use consistory_session::words::args::plain;
use std::collections::BTreeMap;

/// The totals of one or several runs.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Figures {
    /// The number of operations that succeeded.
    pub ok: u64,
    /// The number of operations with a definite error.
    pub failed: u64,
    /// The number of the other operations.
    pub unknown: u64,
    /// The number of messages between nodes and services.
    pub messages: u64,
    /// The number of simulated events.
    pub events: u64,
    latencies: Vec<Time>,
    stable_latencies: Vec<Time>,
}

impl Figures {
    pub(super) fn of(world: &AnyWorld, calls: &[Call]) -> Self {
        let counters = world.counters();
        Self {
            ok: counters.operations_ok,
            failed: counters.operations_failed,
            unknown: calls.len() as u64 - counters.operations_ok - counters.operations_failed,
            messages: counters.messages,
            events: world.steps().0.into(),
            latencies: calls.iter().filter_map(|call| Some(call.result()?.0.time - call.invoked_at)).collect(),
            stable_latencies: stable_latencies(calls),
        }
    }

    /// Adds those of another run.
    pub fn add(&mut self, other: &Self) {
        self.ok += other.ok;
        self.failed += other.failed;
        self.unknown += other.unknown;
        self.messages += other.messages;
        self.events += other.events;
        self.latencies.extend(&other.latencies);
        self.stable_latencies.extend(&other.stable_latencies);
    }

    /// Returns the number of operations.
    pub fn operations(&self) -> u64 {
        self.ok + self.failed + self.unknown
    }

    /// Returns the median and the maximum time of a successful operation.
    pub fn latency(&self) -> Option<[Time; 2]> {
        median_and_max(&self.latencies)
    }

    /// Returns the median and the maximum time from a broadcast's acknowledgement to the last read that lacks it.
    pub fn stable_latency(&self) -> Option<[Time; 2]> {
        median_and_max(&self.stable_latencies)
    }

    pub(super) fn messages_per_operation(&self) -> String {
        let tenths = (10 * self.messages).div_ceil(self.operations().max(1));
        format!("{}.{}", tenths / 10, tenths % 10)
    }

    /// Describes them, in one line each.
    pub fn lines(&self) -> Vec<Text> {
        let operations =
            Text::key("program.figures.operations").with("ok", plain(self.ok)).with("failed", plain(self.failed));
        let messages = Text::key("program.figures.messages").with("count", plain(self.messages));
        let mut lines = vec![
            operations.with("unknown", plain(self.unknown)),
            messages.with("each", plain(self.messages_per_operation())),
        ];
        for (key, times) in
            [("program.figures.latency", self.latency()), ("program.figures.stable", self.stable_latency())]
        {
            lines.extend(
                times.map(|[median, max]| Text::key(key).with("median", rounded(median)).with("max", rounded(max))),
            );
        }
        lines
    }
}

/// Returns a time for a sentence, rounded as the page shows it.
pub(super) fn rounded(time: Time) -> Arg {
    Arg::Time((time + 50) / 100 * 100)
}

fn median_and_max(times: &[Time]) -> Option<[Time; 2]> {
    let max = *times.iter().max()?;
    Some([*times.to_vec().select_nth_unstable(times.len() / 2).1, max])
}

fn stable_latencies(calls: &[Call]) -> Vec<Time> {
    let acknowledged = |call: &Call| match call.op {
        Op::Broadcast(message) | Op::AddElement(message) => {
            Some((Value::Number(message.into()), call.result()?.0.time))
        }
        _ => None,
    };
    let mut unmissed: BTreeMap<Value, Time> = calls.iter().filter_map(acknowledged).collect();
    let (count, mut latencies) = (unmissed.len(), Vec::new());
    for call in calls.iter().rev() {
        if let Some((_, Value::Set(seen))) = call.result() {
            let missed = unmissed.extract_if(.., |message, _| !seen.contains(message));
            latencies.extend(missed.map(|(_, time)| call.invoked_at.saturating_sub(time)));
        }
    }
    latencies.resize(count, 0);
    latencies
}
