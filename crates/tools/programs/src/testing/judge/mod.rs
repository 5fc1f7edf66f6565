//! Decides whether a run passes, and says why not.

mod failure;
mod goals;
mod halt;
mod logs;
mod overload;
mod progress;
mod raft;
mod replicas;
mod transactions;
mod unanswered;

use super::figures::rounded;
use super::history::{Call, history};
use super::{Execution, Figures};
use crate::contract::{Op, Workload};
use crate::host::{Config, Host, last_logs, logs_around};
use consistory_checks::{
    Budget, Case, Divergence, Model, Reason, Value, Verdict, check_model, find_divergence, first_unexplained,
};
use consistory_kernel::Outcome;
use consistory_protocol_api::ClientOp;
use consistory_scene::{Text, text};
use consistory_session::words::args::{nested, plain};
pub use failure::Failure;
pub(super) use failure::{Focus, Missing};
use failure::{error_meaning, shown};
pub(super) use halt::failure_from_halt;
use overload::{allow_for_lag, goals_despite_lag};
pub(super) use raft::with_raft;
use std::collections::{BTreeMap, BTreeSet};

/// The checker's budget for one key, in steps.
const CHECK_STEPS: u64 = 1_000_000;
/// The number of a node's log lines that accompany its error.
pub(super) const LOGS_MAX: usize = 20;
/// An anomaly may involve operations that have no result. The report gives a reason, such as a timeout, for at most
/// this many of those operations.
const REASONS_MAX: usize = 2;

/// Judges a run that has ended. Returns its failure, with the relevant log lines attached, or `None` if the run passes.
pub(super) fn failure_of_run(run: &Execution, calls: &[Call], figures: &Figures) -> Option<Failure> {
    let world = run.world.typed::<Host>();
    if let Some(failure) = failure_from_halt(world, &run.journal) {
        return Some(allow_for_lag(&run.config, failure));
    }
    let wrong_response = failure_in_results(&run.config, calls).map(|failure| allow_for_lag(&run.config, failure));
    let missed_goal =
        || goals_despite_lag(run, calls, figures).or_else(|| transactions::require_writes_and_reads(calls));
    let mut failure = wrong_response.or_else(missed_goal)?;
    if failure.anomaly.is_some() {
        let is_involved = |call: &Call| failure.involved_call_times.contains(&call.invoked_at);
        let failed = calls.iter().filter(|call| call.result().is_none() && is_involved(call));
        let reasons = failed.take(REASONS_MAX).filter_map(|call| unanswered::unanswered(run, calls, call));
        failure.details.extend(reasons.map(|reason| reason.text));
    }
    if let Some(focus) = &failure.focus {
        failure.logs = logs_around(world, focus.node, focus.time);
    } else if let Some(focus) = calls.iter().find(|call| failure.is_shown_by(call)).and_then(Focus::of_call) {
        failure.logs = last_logs(world, Some(focus.node), focus.time, LOGS_MAX);
        failure.focus = Some(focus);
    }
    Some(failure)
}

/// Checks the results of the calls against the workload's consistency model, and returns the first failure.
pub(super) fn failure_in_results(config: &Config, calls: &[Call]) -> Option<Failure> {
    let workload = config.options.workload;
    let mut calls: Vec<&Call> = calls.iter().filter(|call| call.op.belongs_to(workload)).collect();
    // Group the calls by key, and order each key's calls by the step in which they ended.
    calls.sort_by_cached_key(|call| (key_of(call), call.end.as_ref().map(|end| end.step)));
    match workload {
        Workload::Echo => calls.into_iter().find_map(|call| {
            let payload = Value::text(&call.op.payload()?);
            let (_, echoed) = call.result()?;
            if *echoed == payload {
                return None;
            }
            Failure::of_response(config, call, text!("program.wrong.echo", value = shown(&payload)), None)
        }),
        Workload::UniqueIds => {
            let mut calls_by_id = BTreeMap::new();
            calls.into_iter().find_map(|call| {
                let (_, id) = call.result()?;
                // `insert` returns the earlier call that got the same id, if there was one.
                let first = calls_by_id.insert(id, call)?;
                let reason = describe_earlier_response(config, "program.wrong.id", first);
                Failure::of_response(config, call, reason, [first])
            })
        }
        Workload::Broadcast | Workload::GSet => {
            check(config, &calls, check_convergence).or_else(|| find_vanished_element(config, &calls))
        }
        Workload::GCounter | Workload::PnCounter => check(config, &calls, check_convergence),
        Workload::Kafka => logs::check(config, &calls),
        Workload::TxnRwRegister | Workload::TxnListAppend => {
            let failures = transactions::check(config, &calls).into_iter().chain(replicas::check(config, &calls));
            // A definite failure takes precedence over an undecided one.
            failures.min_by_key(|failure| failure.is_undecided)
        }
        Workload::LinKv => {
            let keys = calls.chunk_by(|one, other| key_of(one) == key_of(other));
            let check_key = |calls| {
                let failure = check(config, calls, check_linearizability)?;
                Some(with_hint_about_refused_write(config, calls, failure))
            };
            // Report the earliest definite failure, or else the earliest undecided one.
            keys.filter_map(check_key).min_by_key(|failure| (failure.is_undecided, failure.at))
        }
    }
}

fn key_of(call: &Call) -> Value {
    let (key, _) = call.op.call();
    key
}

/// Returns a sentence about an earlier response: its node, its client, and the time at which it arrived.
fn describe_earlier_response(config: &Config, sentence_key: &'static str, call: &Call) -> Text {
    let (node, time) = call.end.as_ref().map_or((call.client, call.invoked_at), |end| (end.from, end.time));
    let name = |id| plain(config.names().name(id));
    text!(sentence_key, node = name(node), client = name(call.client), time = rounded(time))
}

/// A function that checks a history. Its last argument lists the calls in the order of the history's operations, so
/// that the index of an operation is also the index of its call.
type Checker = fn(&Config, Case<'_>, &[&Call]) -> Option<Failure>;

/// Checks the calls on one object, such as a set or a register. If the checker cannot decide, the result is an
/// undecided failure rather than a pass.
fn check(config: &Config, calls: &[&Call], checker: Checker) -> Option<Failure> {
    let object = config.options.workload.object();
    // These models do not depend on sessions, so each call gets a process of its own, numbered by the call's index.
    let history = history(calls, 0..).expect("each process has one operation");
    let call_indices = history.operations().iter().map(|operation| usize::try_from(operation.process).unwrap_or(0));
    let ordered: Vec<&Call> = call_indices.map(|index| calls[index]).collect();
    checker(config, Case { history: &history, object, initial: &object.initial() }, &ordered)
}

fn check_linearizability(config: &Config, case: Case<'_>, calls: &[&Call]) -> Option<Failure> {
    let verdict = check_model(case, Model::Linearizable, &mut Budget::new(CHECK_STEPS));
    let conflict = match &verdict {
        Verdict::Valid { .. } | Verdict::Undecided { reason: Reason::Empty } => return None,
        Verdict::Undecided { .. } => return Some(Failure::undecided()),
        Verdict::Invalid { conflict } => conflict.iter().map(|index| calls[*index]),
    };
    let first = first_unexplained(case, Model::Linearizable, &verdict, &mut Budget::new(CHECK_STEPS));
    let Some(first) = first else { return Some(Failure::new(Text::key("program.wrong.history"))) };
    let values: Vec<String> = first.could_return.iter().map(Op::reply_text).collect();
    let reason = text!("program.wrong.order", values = plain(values.join(", ")));
    // Some results, such as "the key is missing", are sent as errors. Maelstrom does not check whether those errors are
    // true, so the report warns that Maelstrom may accept this run.
    let involves_error = conflict.clone().any(|call| error_meaning(call).is_some());
    let strictness_key = involves_error.then_some("program.stricter.errors");
    let failure = Failure::of_response(config, calls[first.operation], reason, conflict);
    Some(failure.map_or_else(Failure::undecided, |failure| Failure { strictness_key, ..failure }))
}

/// Adds a hint for a common bug: a node reports a write as failed, but applies the write anyway. The hint is added if
/// the wrong response has observed a value that only this failed write can have stored.
fn with_hint_about_refused_write(config: &Config, calls: &[&Call], mut failure: Failure) -> Failure {
    let Some(wrong) = calls.iter().find(|call| failure.is_shown_by(call)) else { return failure };
    let Some((end, result)) = wrong.result() else { return failure };
    let observed = match wrong.op {
        // A successful `cas` has observed the value that it expected.
        Op::Cas { from, .. } if *result == Value::Bool(true) => Value::Number(from.into()),
        _ => result.clone(),
    };
    let stores_observed_value = |call: &Call| match call.op {
        Op::Write { value, .. } | Op::Cas { to: value, .. } => Value::Number(value.into()) == observed,
        _ => false,
    };
    let writes: Vec<&Call> =
        calls.iter().copied().filter(|call| stores_observed_value(call) && call.invoked_at < end.time).collect();
    let is_refused = |call: &Call| call.end.as_ref().is_some_and(|end| end.outcome == Outcome::Failed);
    if let [write] = writes[..]
        && is_refused(write)
    {
        let hint = describe_earlier_response(config, "program.wrong.refused", write);
        failure.details.push(hint.with("operation", plain(&write.op)));
        failure.involved_call_times.push(write.invoked_at);
    }
    failure
}

/// Checks that the reads of a set or a counter return only what was written, and that the final reads return all of it.
fn check_convergence(config: &Config, case: Case<'_>, calls: &[&Call]) -> Option<Failure> {
    let with_value = |key, value: &Value| text!(key, value = shown(value));
    let divergence = find_divergence(case, &mut Budget::new(CHECK_STEPS))?;
    let missing = missing_update(config, &divergence, calls);
    let strictness_key = why_maelstrom_may_accept(config, &divergence, calls);
    // A missing update might still have arrived, so the failure records how long the nodes had to recover.
    let time_allowed = missing.is_some().then_some(config.options.recovery);
    let (read, reason, write_index) = match divergence {
        // There are no final reads to check. The module `goals` reports that.
        Divergence::Unread { .. }
        | Divergence::NotFinal
        | Divergence::InFlight
        | Divergence::Unchecked { reason: Reason::Empty } => return None,
        Divergence::Unwritten { read, value } => (read, with_value("program.wrong.unwritten", &value), None),
        Divergence::Duplicate { read, element } => (read, with_value("program.wrong.duplicate", &element), None),
        Divergence::Lost { read, write: Some(write), element } => {
            let reason = describe_earlier_response(config, "program.wrong.lost", calls[write]);
            (read, reason.with("value", shown(&element)), Some(write))
        }
        Divergence::WrongSum { read, acknowledged, unknown } => {
            // A remark mentions the additions with an unknown outcome, if there are any.
            //
            // Do not use a different translation key for the sentence with the remark. The key serves as the failure's
            // `cause_id`, and shrinking rejects a smaller run whose `cause_id` differs. Shrinking could then never
            // remove all of those additions.
            let remark = text!("program.wrong.unknown", unknown = plain(unknown));
            let remark = if unknown == 0 { plain("") } else { nested(remark) };
            (read, with_value("program.wrong.sum", &acknowledged.into()).with("more", remark), None)
        }
        _ => return Some(Failure::undecided()),
    };
    let failure = Failure::of_response(config, calls[read], reason, write_index.map(|index| calls[index]));
    let focus = write_index.and_then(|index| Focus::of_call(calls[index]));
    let failure = failure.map(|failure| Failure { time_allowed, focus, missing, strictness_key, ..failure });
    Some(failure.unwrap_or_else(Failure::undecided))
}

/// Finds an element that has vanished: an earlier read returned it, but a final read does not. Like Jepsen's `set-full`
/// checker, this counts the element as lost even if its addition was never acknowledged.
fn find_vanished_element(config: &Config, calls: &[&Call]) -> Option<Failure> {
    let mut first_readers: BTreeMap<&Value, &Call> = BTreeMap::new();
    for call in calls.iter().filter(|call| matches!(call.op, Op::Read { .. })) {
        let Some((_, elements)) = call.result() else { continue };
        if !call.op.is_final() {
            for element in elements.members() {
                first_readers.entry(element).or_insert(call);
            }
            continue;
        }
        let present: BTreeSet<&Value> = elements.members().collect();
        let precedes = |reader: &Call| reader.result().is_some_and(|(end, _)| end.time < call.invoked_at);
        let lost = first_readers.iter().find(|(element, reader)| !present.contains(*element) && precedes(reader));
        if let Some((element, reader)) = lost {
            let reason =
                describe_earlier_response(config, "program.wrong.vanished", reader).with("value", shown(element));
            let failure = Failure::of_response(config, call, reason, [*reader])?;
            return Some(Failure { time_allowed: Some(config.options.recovery), ..failure });
        }
    }
    None
}

/// Returns the update that a final read lacks, if the divergence is of that kind.
fn missing_update(config: &Config, divergence: &Divergence, calls: &[&Call]) -> Option<Missing> {
    if let Divergence::Lost { read, write, .. } = *divergence {
        return Some(Missing::Element { update: calls[write?].id(), read: calls[read].id() });
    }
    let Divergence::WrongSum { read, acknowledged, .. } = *divergence else { return None };
    let (_, sum) = calls[read].result()?;
    // If the counter also has subtractions, a lost update can make the sum too high as well as too low.
    let may_lack_update = *sum < acknowledged.into() || config.options.workload == Workload::PnCounter;
    may_lack_update.then_some(Missing::Addition { read: calls[read].id() })
}

/// Maelstrom checks sets and counters less strictly than this module. If Maelstrom may overlook the divergence, returns
/// the translation key of a text that says why.
fn why_maelstrom_may_accept(config: &Config, divergence: &Divergence, calls: &[&Call]) -> Option<&'static str> {
    let is_set = matches!(config.options.workload, Workload::Broadcast | Workload::GSet);
    match *divergence {
        Divergence::Duplicate { .. } => Some("program.stricter.duplicate"),
        Divergence::Unwritten { .. } if is_set => Some("program.stricter.unwritten"),
        Divergence::Unwritten { read, .. } if !calls[read].op.is_final() => Some("program.stricter.early-read"),
        Divergence::Unwritten { .. } | Divergence::WrongSum { .. } => {
            let mut additions = calls.iter().filter(|call| matches!(call.op, Op::Add(_) | Op::Subtract(_)));
            let has_refused = additions.any(|call| call.end.as_ref().is_some_and(|end| end.outcome == Outcome::Failed));
            has_refused.then_some("program.stricter.refused")
        }
        _ => None,
    }
}
