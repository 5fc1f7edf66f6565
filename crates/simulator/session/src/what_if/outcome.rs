//! [`WhatIfOutcome`]: what went wrong in a replay, and the replay's costs, such as latency and messages.

use super::Replayed;
use super::controls::milliseconds;
use crate::analysis::summary::{RunSummary, SuccessfulOperations};
use crate::api::Session;
use crate::live::LiveRun;
use crate::registry;
use crate::scenario::SettingNotice;
use crate::views::history::Stage;
use consistory_kernel::{Edit, MS, Moment, StepId, StepKind, Time};
use consistory_scene::{Check, CheckState, Expectation, Severity, Text, sort, text};
use std::collections::BTreeMap;

/// How many of the latest faults [`checks_as_drawn`] examines. Each costs two replays from a keyframe.
const SAMPLED_FAULTS: usize = 16;

/// The result of a run at its end.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct WhatIfOutcome {
    /// What was lost, stale, violated or blocked, the worst first.
    pub findings: Vec<Finding>,
    /// The protocol's key metrics, the latency and the number of messages.
    pub costs: Vec<Cost>,
    /// The names of the liveness properties that do not hold at the end. They may only need more time.
    pub unreached: Vec<Text>,
    /// Whether every action applied. Otherwise a good result may only mean that the fault is missing.
    pub has_all_actions: bool,
    /// The settings that did not take effect as written.
    pub notices: Vec<SettingNotice>,
    /// The time at which it was measured.
    pub end: Time,
}

/// A measurement of a run, such as its latency or its number of messages.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Cost {
    /// Its name.
    pub name: Text,
    /// Its value, with the unit.
    pub value: Text,
}

/// Something that went wrong.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Finding {
    /// What it is.
    pub text: Text,
    /// Whether a result was wrong, or only late or missing.
    pub severity: Severity,
    /// The name of the sweep metric that counts the runs with this finding, if there is such a metric.
    pub metric: Option<String>,
}

impl WhatIfOutcome {
    /// Returns whether another run has the same findings, costs and unreached properties.
    pub fn is_same_result(&self, other: &Self) -> bool {
        self.findings == other.findings && self.costs == other.costs && self.unreached == other.unreached
    }
}

impl Replayed {
    /// Moves the cursor to the end of the run, and measures its outcome.
    pub fn outcome(&mut self) -> WhatIfOutcome {
        let end = self.run.timeline().tip().time();
        self.run.seek(Moment::after(end));
        let summary = RunSummary::from_session(&self.run);
        let counts = [
            ("outcome.lost", summary.lost_writes.unwrap_or(0) + undelivered_writes(&self.run), Severity::Damage),
            ("outcome.failed", summary.operations.failed, Severity::Setback),
            ("outcome.unknown", summary.operations.unknown, Severity::Setback),
            ("outcome.pending", summary.operations.pending, Severity::Setback),
            ("outcome.skipped", self.skipped.len() as u64, Severity::Setback),
        ];
        let occurred = counts.into_iter().filter(|(_, number, _)| *number > 0);
        let from_counts =
            occurred.map(|(key, number, severity)| Finding { text: count_badge(key, number), severity, metric: None });
        let from_checks = checks_as_drawn(&self.run).into_iter().filter_map(finding);
        let mut findings: Vec<Finding> = from_counts.chain(from_checks).collect();
        // Damage comes first, since `false` sorts before `true`.
        sort::by_key(&mut findings, |finding| finding.severity != Severity::Damage);
        let is_unreached =
            |check: &Check| check.state == CheckState::NotYet && check.expectation == Expectation::Eventually;
        let unreached = self.run.checks().into_iter().filter(is_unreached).map(|check| check.name).collect();
        let (notices, costs) = (self.run.setting_notices(), costs(&self.run, &summary));
        WhatIfOutcome { findings, unreached, has_all_actions: self.skipped.is_empty(), notices, costs, end }
    }
}

/// Returns the run's checks, made consistent with its diagram.
///
/// Some checks report that a harmful state, such as a blocked participant, has been reached. The nodes may notice the
/// state only after a timeout. The diagram shows the state at once, as a *situation* with the same id as the check.
/// This function therefore marks a check as reached if its situation holds at the cursor, or held just before or after
/// one of the latest faults.
fn checks_as_drawn(run: &LiveRun) -> Vec<Check> {
    let mut checks = run.checks();
    let is_unreached_harm = |check: &Check| check.harm.is_some() && check.state == CheckState::NotYet;
    let Some(inspector) = registry::answers(run.protocol()) else { return checks };
    if !checks.iter().any(is_unreached_harm) {
        return checks;
    }
    let timeline = run.timeline();
    let faults = timeline.edits().filter(|(.., edit)| !matches!(edit, Edit::Invoke { .. }));
    // Each fault contributes two steps: the step before the fault, and the fault itself.
    let steps: Vec<StepId> = faults.flat_map(|(step, ..)| [StepId(step.0.saturating_sub(1)), step]).collect();
    let steps_of_latest_faults = steps.iter().rev().take(2 * SAMPLED_FAULTS);
    let earlier_worlds = steps_of_latest_faults.filter_map(|step| timeline.world_after(*step));
    let earlier_situations = earlier_worlds.filter_map(|world| inspector.situation(&world));
    for situation in earlier_situations.chain(inspector.situation(timeline.world())) {
        if let Some(check) = checks.iter_mut().find(|check| is_unreached_harm(check) && check.id == situation.id) {
            check.state = CheckState::Reached;
        }
    }
    checks
}

/// Counts the fire-and-forget writes that never reached a node. The client of such a write assumes success without a
/// response. No monitor can report the write as lost, because no node has seen it.
fn undelivered_writes(run: &LiveRun) -> u64 {
    // First count the fire-and-forget writes of each step. They are the operations that are invoked and completed in
    // the same step.
    let mut writes_by_step: BTreeMap<StepId, u64> = BTreeMap::new();
    for pair in run.operation_events().windows(2) {
        let [event, next] = pair else { continue };
        if event.step == next.step && event.stage == Stage::Invoked && matches!(next.stage, Stage::Ok(_)) {
            *writes_by_step.entry(event.step).or_default() += 1;
        }
    }
    if writes_by_step.is_empty() {
        return 0;
    }
    // Then subtract each message that has arrived or is still in flight, from the count of the step that sent it. That
    // step is the message's `cause`. The writes that remain were not delivered.
    let timeline = run.timeline();
    let records = (0..run.step().0).filter_map(|step| timeline.record(StepId(step)));
    let sent_and_delivered = records.filter(|record| record.kind == StepKind::Deliver).map(|record| record.cause);
    let sent_and_in_flight = timeline.world().flights().map(|flight| flight.cause);
    for sending_step in sent_and_delivered.chain(sent_and_in_flight) {
        writes_by_step.entry(sending_step).and_modify(|count| *count = count.saturating_sub(1));
    }
    writes_by_step.values().sum()
}

fn finding(check: Check) -> Option<Finding> {
    let metric = |prefix| Some(format!("{prefix}:{}", check.id));
    Some(match check.state {
        // This check is violated when the run reaches a limit of the simulator.
        CheckState::Violated { .. } if check.id == "limit" => {
            Finding { text: Text::key("outcome.halted"), severity: Severity::Setback, metric: None }
        }
        CheckState::Violated { .. } => {
            let text = text!("outcome.violated", property = check.name);
            Finding { text, severity: Severity::Damage, metric: metric("violated") }
        }
        CheckState::Reached => {
            // A state that has been reached is a finding only if it is harmful.
            let severity = check.harm?;
            Finding { severity, metric: metric("reached"), text: check.name }
        }
        CheckState::NotYet | CheckState::Holds | CheckState::NotPromised => return None,
    })
}

fn costs(run: &LiveRun, summary: &RunSummary) -> Vec<Cost> {
    let inspector = registry::answers(run.protocol());
    let key_metrics = inspector.map_or(&[][..], |inspector| inspector.key_metrics());
    let mut costs = Vec::new();
    let mut add = |name, value| costs.push(Cost { name: Text::key(name), value });
    if let Some((name, state)) = inspector.and_then(|inspector| inspector.final_state(run.timeline().world())) {
        add(name, state);
    }
    let protocol_metrics = summary.own.iter();
    for metric in protocol_metrics.filter(|metric| key_metrics.contains(&metric.id) && metric.value.is_some()) {
        add(metric.name, metric.formatted());
    }
    let latencies = SuccessfulOperations::from_events(&run.operation_events()).latencies;
    if let Some((least, most)) = latencies.iter().min().zip(latencies.iter().max()) {
        add("outcome.latency", milliseconds(&[rounded(*least), rounded(*most)]));
    }
    if run.setup().nodes > 1 {
        add("outcome.messages", Text::plain(summary.messages.to_string()));
    }
    if key_metrics.contains(&"bytes") {
        add("outcome.bytes", Text::plain(summary.bytes.to_string()));
    }
    costs
}

/// Rounds a duration to the nearest millisecond. A duration below one millisecond is left as it is.
fn rounded(duration: Time) -> Time {
    if duration < MS { duration } else { (duration + MS / 2) / MS * MS }
}

fn count_badge(key: &'static str, number: u64) -> Text {
    text!(key, count = usize::try_from(number).unwrap_or(usize::MAX))
}
