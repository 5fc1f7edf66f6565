//! Decides whether a run passes, and says why not.

mod failure;
mod goals;
mod halt;
mod logs;
mod overload;
mod replicas;
mod transactions;

pub use failure::Failure;
use goals::goals;
pub(super) use halt::halt;
pub(super) use overload::{allow_for_lag, goals_despite_lag};

use super::figures::rounded;
use super::history::{Call, history};
use crate::contract::{Op, Workload};
use crate::host::Config;
use consistory_checks::{
    Budget, Case, Divergence, Model, Reason, Value, Verdict, check_model, find_divergence, first_unexplained,
};
use consistory_kernel::Time;
use consistory_protocols::ClientOp;
use consistory_scene::Text;
use consistory_session::words::args::{nested, plain};
use failure::shown;
use std::collections::BTreeMap;

/// The checker's budget for one key, in steps.
const CHECK_STEPS: u64 = 1_000_000;
/// The number of a node's log lines that accompany its error.
pub(super) const LOGS_MAX: usize = 20;

/// Returns the first response that cannot be explained.
pub(super) fn results(config: &Config, calls: &[Call]) -> Option<Failure> {
    let workload = config.options.workload;
    let mut calls: Vec<&Call> = calls.iter().filter(|call| call.op.belongs_to(workload)).collect();
    calls.sort_by_cached_key(|call| (call.op.call().0, call.end.as_ref().map(|end| end.step)));
    match workload {
        Workload::Echo => calls.into_iter().find_map(|call| {
            let payload = Value::text(&call.op.payload()?);
            call.result().filter(|(_, value)| **value != payload)?;
            Failure::of_response(config, call, Text::key("program.wrong.echo").with("value", shown(&payload)), None)
        }),
        Workload::UniqueIds => {
            let mut owners = BTreeMap::new();
            calls.into_iter().find_map(|call| {
                let first = owners.insert(call.result()?.1, call)?;
                Failure::of_response(config, call, earlier(config, "program.wrong.id", first), [first])
            })
        }
        Workload::Broadcast | Workload::GSet | Workload::GCounter | Workload::PnCounter => {
            check(config, &calls, convergence)
        }
        Workload::Kafka => logs::check(config, &calls),
        Workload::TxnRwRegister | Workload::TxnListAppend => {
            transactions::check(config, &calls).or_else(|| replicas::check(config, &calls))
        }
        Workload::LinKv => {
            let keys = calls.chunk_by(|one, other| one.op.call().0 == other.op.call().0);
            keys.filter_map(|calls| check(config, calls, linearizability))
                .min_by_key(|failure| (failure.is_undecided, failure.at))
        }
    }
}

/// Returns a sentence about an earlier response: its node, its client, and the time at which it arrived.
fn earlier(config: &Config, key: &'static str, call: &Call) -> Text {
    let (node, time) = call.end.as_ref().map_or((call.client, call.invoked_at), |end| (end.from, end.time));
    let name = |id| plain(config.names().name(id));
    Text::key(key).with("node", name(node)).with("client", name(call.client)).with("time", rounded(time))
}

/// Takes a history, and the calls in the order of its operations.
type Checker = fn(&Config, Case<'_>, &[&Call]) -> Option<Failure>;

/// Checks one object. A history that is not shown to be correct never passes.
fn check(config: &Config, calls: &[&Call], checker: Checker) -> Option<Failure> {
    let (object, history) = (config.options.workload.object(), history(calls).expect("each process has one operation"));
    let ordered: Vec<&Call> =
        history.operations().iter().map(|operation| calls[usize::try_from(operation.process).unwrap_or(0)]).collect();
    checker(config, Case { history: &history, object, initial: &object.initial() }, &ordered)
}

fn linearizability(config: &Config, case: Case<'_>, calls: &[&Call]) -> Option<Failure> {
    let verdict = check_model(case, Model::Linearizable, &mut Budget::new(CHECK_STEPS));
    let conflict = match &verdict {
        Verdict::Valid { .. } | Verdict::Undecided { reason: Reason::Empty } => return None,
        Verdict::Undecided { .. } => return Some(Failure::undecided()),
        Verdict::Invalid { conflict } => conflict.iter().map(|index| calls[*index]),
    };
    let first = first_unexplained(case, Model::Linearizable, &verdict, &mut Budget::new(CHECK_STEPS));
    let Some(first) = first else { return Some(Failure::new(Text::key("program.wrong.history"))) };
    let values: Vec<String> = first.could_return.iter().map(Op::reply_text).collect();
    let reason = Text::key("program.wrong.order").with("values", plain(values.join(", ")));
    Some(Failure::of_response(config, calls[first.operation], reason, conflict).unwrap_or_else(Failure::undecided))
}

fn convergence(config: &Config, case: Case<'_>, calls: &[&Call]) -> Option<Failure> {
    let about = |key, value: &Value| Text::key(key).with("value", shown(value));
    let divergence = find_divergence(case, &mut Budget::new(CHECK_STEPS));
    let missing_since = divergence.as_ref().and_then(|divergence| missing_since(divergence, calls));
    // A sum that lacks a subtraction is too large.
    let may_lack_update = missing_since.is_some()
        || (config.options.workload == Workload::PnCounter && matches!(divergence, Some(Divergence::WrongSum { .. })));
    let time_allowed = may_lack_update.then_some(config.options.recovery);
    let (read, reason, other) = match divergence {
        // The goals require the final reads.
        None
        | Some(
            Divergence::Unread { .. }
            | Divergence::NotFinal
            | Divergence::InFlight
            | Divergence::Unchecked { reason: Reason::Empty },
        ) => return None,
        Some(Divergence::Unwritten { read, value }) => (read, about("program.wrong.unwritten", &value), None),
        Some(Divergence::Duplicate { read, element }) => (read, about("program.wrong.duplicate", &element), None),
        Some(Divergence::Lost { read, write: Some(write), element }) => {
            (read, earlier(config, "program.wrong.lost", calls[write]).with("value", shown(&element)), Some(write))
        }
        Some(Divergence::WrongSum { read, acknowledged, unknown }) => {
            // One key for both, because the shrinker keeps the key.
            let more = Text::key("program.wrong.unknown").with("unknown", plain(unknown));
            let more = if unknown == 0 { plain("") } else { nested(more) };
            (read, about("program.wrong.sum", &acknowledged.into()).with("more", more), None)
        }
        Some(_) => return Some(Failure::undecided()),
    };
    let failure = Failure::of_response(config, calls[read], reason, other.map(|index| calls[index]));
    Some(failure.map_or_else(Failure::undecided, |failure| Failure { time_allowed, missing_since, ..failure }))
}

fn missing_since(divergence: &Divergence, calls: &[&Call]) -> Option<Time> {
    if let Divergence::Lost { write, .. } = *divergence {
        return Some(calls[write?].invoked_at);
    }
    let Divergence::WrongSum { read, acknowledged, .. } = *divergence else { return None };
    let (_, sum) = calls[read].result()?;
    // A sum does not tell which addition it lacks.
    (*sum < acknowledged.into()).then_some(0)
}
