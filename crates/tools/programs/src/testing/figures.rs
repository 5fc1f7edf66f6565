//! [`Figures`]: the operations, messages and latencies of runs.

use super::history::Call;
use super::plan::operation;
use super::unserved::unserved;
use crate::challenge::Challenge;
use crate::contract::{Op, Workload};
use crate::host::{Host, Lags};
use crate::options::{Options, SECOND};
use crate::raft::Coverage;
use consistory_checks::Value;
use consistory_kernel::{Edit, MS, Moment, Time, World};
use consistory_scene::{Arg, Text, text};
use consistory_session::words::args::plain;
use std::collections::BTreeMap;

/// A lag from this length on is worth a warning.
const NOTABLE_LAG: Time = 100 * MS;
/// A rate below this percentage of the requested one is worth a warning.
const LOW_RATE_PERCENT: u64 = 80;
/// A low rate gets no warning unless this many requests are missing, since chance explains fewer.
const MISSING_REQUESTS_MIN: u64 = 20;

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
    /// The longest time by which a run of processes was behind the real time.
    pub lag: Time,
    load: Load,
    latencies: Vec<Time>,
    stable_latencies: Vec<Time>,
    /// For each type of request, the number of runs in which it never succeeded but was excused.
    excused: BTreeMap<&'static str, usize>,
    runs: usize,
    raft: Coverage,
    /// The number of runs whose scripted faults were not completed.
    pub(super) given_up: usize,
    /// The rules that the runs have kept, in one line each. It is empty unless a whole stage has passed.
    pub checked: Vec<Text>,
}

/// The requests that count towards the rate: those within the time limit, except follow-ups such as commits of offsets.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
struct Load {
    sent: u64,
    /// How many the rate calls for.
    expected: u64,
    duration: Time,
}

impl Load {
    fn of(world: &World<Host>, edits: &[(Moment, Edit)]) -> Self {
        let options = &world.config().options;
        let requests = edits.iter().filter(|(_, edit)| operation(edit).is_some_and(|op| !op.is_final()));
        let duration =
            requests.clone().next().map_or(0, |(first, _)| options.time_limit.min(world.time() - first.time));
        // Scripted faults make their own requests, whatever the rate.
        let gap = options.gap.filter(|_| options.schedule().is_none());
        Self { sent: requests.count() as u64, expected: gap.map_or(0, |gap| duration / gap), duration }
    }

    fn per_second(self, requests: u64) -> Arg {
        let tenths = 10 * SECOND * requests / self.duration.max(1);
        plain(format!("{}.{}", tenths / 10, tenths % 10))
    }
}

impl Figures {
    pub(super) fn of(world: &World<Host>, calls: &[Call], edits: &[(Moment, Edit)]) -> Self {
        let counters = world.counters();
        let excused = unserved(world, calls, edits).into_iter().filter(|request_type| request_type.is_excused);
        Self {
            ok: counters.operations_ok,
            failed: counters.operations_failed,
            unknown: calls.len() as u64 - counters.operations_ok - counters.operations_failed,
            messages: counters.messages,
            events: world.steps().0.into(),
            lag: world.config().lags().map_or(0, |lags| lags.longest()),
            load: Load::of(world, edits),
            latencies: calls.iter().filter_map(|call| Some(call.succeeded_at()? - call.invoked_at)).collect(),
            stable_latencies: stable_latencies(calls, &Lags::default()),
            excused: excused.map(|request_type| (request_type.first.op.name(), 1)).collect(),
            runs: 1,
            raft: world.monitor().raft.monitor.coverage,
            ..Self::default()
        }
    }

    /// Returns the best figures that the run could have had without its lags. `unaffected` are the calls that the lags
    /// cannot have made fail. All other calls are assumed to succeed.
    pub(super) fn without_lag(&self, unaffected: &[Call], lags: &Lags) -> Self {
        let unknown = unaffected.iter().filter(|call| call.result().is_none()).count() as u64;
        let start = unaffected.first().map_or(0, |call| call.invoked_at);
        Self {
            ok: self.operations() - unknown,
            failed: 0,
            unknown,
            // Under heavy lag, nodes resend messages and clients make fewer operations, so the count says nothing.
            messages: if lags.dominate(&(start..start + self.load.duration)) { 0 } else { self.messages },
            stable_latencies: stable_latencies(unaffected, lags),
            ..self.clone()
        }
    }

    /// Adds the figures of another run.
    pub fn add(&mut self, other: &Self) {
        self.runs += other.runs;
        self.raft.add(other.raft);
        self.given_up += other.given_up;
        self.ok += other.ok;
        self.failed += other.failed;
        self.unknown += other.unknown;
        self.messages += other.messages;
        self.events += other.events;
        self.lag = self.lag.max(other.lag);
        self.load.sent += other.load.sent;
        self.load.expected += other.load.expected;
        self.load.duration += other.load.duration;
        self.latencies.extend(&other.latencies);
        self.stable_latencies.extend(&other.stable_latencies);
        for (name, runs) in &other.excused {
            *self.excused.entry(name).or_default() += runs;
        }
    }

    /// Returns each type of request that went unchecked in some runs because no such request succeeded, with the number
    /// of those runs.
    pub fn excused(&self) -> impl Iterator<Item = (&'static str, usize)> {
        self.excused.iter().map(|(name, runs)| (*name, *runs))
    }

    /// Given the totals of a stage, says what all of its runs have left unchecked, if that is serious enough to
    /// withhold the verdict.
    pub(super) fn omission(&self, options: &Options) -> Option<Text> {
        let is_challenge = Challenge::has_stage(options);
        // Raft is safe with any latency, but makes progress only while that is well below its timeouts.
        let is_safety_stage = is_challenge && options.workload == Workload::LinKv && options.is_given("latency");
        if self.ok == 0 && !is_safety_stage {
            return Some(Text::key("program.no-success"));
        }
        // The remaining omissions are acceptable in a challenge. Its other stages cover them, and it must accept a
        // correct program that its scripted faults cannot steer.
        if is_challenge {
            return None;
        }
        if self.given_up == self.runs {
            return Some(Text::key("program.never-completed"));
        }
        // An excuse withholds the verdict only with an availability of 0, which excuses any number of failed requests.
        // Otherwise only a few requests are excused, which faults may have prevented by chance.
        let is_waived = options.availability == Some(0);
        let (name, _) = self.excused().find(|(_, runs)| is_waived && *runs == self.runs)?;
        Some(Text::key("program.never-served").with("type", plain(name)))
    }

    /// Says which of Raft's rules were not checked in some stages, and why. It is empty if no Raft state was reported.
    pub fn unchecked_raft_rules(stages: &[Self]) -> Vec<Text> {
        let mut coverage = Coverage::default();
        for stage in stages {
            coverage.add(stage.raft);
        }
        coverage.omissions()
    }

    /// Returns the number of operations.
    pub fn operations(&self) -> u64 {
        self.ok + self.failed + self.unknown
    }

    /// Returns the number of requests that count towards the rate. Final reads and commits of offsets do not.
    pub fn requests(&self) -> u64 {
        self.load.sent
    }

    /// Says which rate the clients have achieved, if that is well below the requested one.
    pub fn low_rate(&self) -> Option<Text> {
        let Load { sent, expected, .. } = self.load;
        let is_low = 100 * sent < LOW_RATE_PERCENT * expected && sent + MISSING_REQUESTS_MIN <= expected;
        let text = text!("program.figures.rate", rate = self.load.per_second(sent));
        is_low.then(|| text.with("goal", self.load.per_second(expected)))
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

    /// Describes the figures, in one line each.
    pub fn lines(&self) -> Vec<Text> {
        let operations = text!("program.figures.operations", ok = plain(self.ok), failed = plain(self.failed));
        let messages = text!("program.figures.messages", count = plain(self.messages));
        let mut lines = vec![
            operations.with("unknown", plain(self.unknown)),
            messages.with("each", plain(self.messages_per_operation())),
        ];
        for (key, times) in
            [("program.figures.latency", self.latency()), ("program.figures.stable", self.stable_latency())]
        {
            lines.extend(times.map(|[median, max]| text!(key, median = rounded(median), max = rounded(max))));
        }
        lines.extend_from_slice(&self.checked);
        for (name, runs) in self.excused() {
            lines.push(Text::key("program.figures.excused").with("type", plain(name)).with("runs", plain(runs)));
        }
        if self.given_up > 0 {
            lines.push(text!("program.figures.incomplete", runs = plain(self.given_up)));
        }
        if self.lag >= NOTABLE_LAG {
            lines.push(text!("program.figures.lag", lag = rounded(self.lag)));
        }
        lines
    }
}

/// Returns a time for a sentence, rounded as the page shows it.
pub(crate) fn rounded(time: Time) -> Arg {
    Arg::Time(time.saturating_add(50) / 100 * 100)
}

fn median_and_max(times: &[Time]) -> Option<[Time; 2]> {
    let max = *times.iter().max()?;
    let mut times = times.to_vec();
    let middle = times.len() / 2;
    let (_, median, _) = times.select_nth_unstable(middle);
    Some([*median, max])
}

/// Returns the stable latency of each acknowledged broadcast: the time from its acknowledgement to the last read that
/// lacks it, minus the lags in that period.
fn stable_latencies(calls: &[Call], lags: &Lags) -> Vec<Time> {
    let acknowledged = |call: &Call| match call.op {
        Op::Broadcast(message) | Op::AddElement(message) => Some((Value::Number(message.into()), call.succeeded_at()?)),
        _ => None,
    };
    let mut unmissed: BTreeMap<Value, Time> = calls.iter().filter_map(acknowledged).collect();
    let count = unmissed.len();
    let mut latencies = Vec::new();
    // Going backwards, the first read that lacks a message is the last such read.
    for call in calls.iter().rev() {
        if let Some((_, Value::Set(seen))) = call.result() {
            let missed = unmissed.extract_if(.., |message, _| !seen.contains(message));
            let periods = missed.map(|(_, time)| time..call.invoked_at.max(time));
            latencies.extend(periods.map(|period| period.end - period.start - lags.within(&period)));
        }
    }
    // A message that no read lacks has a latency of 0.
    latencies.resize(count, 0);
    latencies
}
