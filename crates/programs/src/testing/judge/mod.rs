//! Decides whether a run passes, and says why not.

use super::figures::{Figures, rounded};
use super::history::{Call, history};
use crate::contract::{Op, Workload};
use crate::host::{Config, Host, Log, fault, last_logs};
use consistory_checks::{
    Budget, Case, Divergence, Model, Reason, Value, Verdict, check_model, find_divergence, first_unexplained,
};
use consistory_kernel::{Journal, Limit, MS, PPM, StepId, Time, World};
use consistory_protocols::ClientOp;
use consistory_scene::{Arg, Text};
use consistory_session::views::halt::Halt;
use consistory_session::words::args::{nested, plain};
use std::collections::BTreeMap;

/// The checker's budget for one key, in steps.
const CHECK_STEPS: u64 = 1_000_000;
/// The number of a node's log lines that accompany its error.
pub(super) const LOGS_MAX: usize = 20;

/// Each repetition of these would block the page for up to seconds, so their runs are not shrunk.
const SLOW_ERRORS: [&str; 5] =
    ["program.error.flood", "program.error.time", "program.error.work", "program.error.memory", "program.error.volume"];

/// Why a run did not pass.
#[derive(Clone, Debug, PartialEq)]
pub struct Failure {
    /// What went wrong.
    pub text: Text,
    /// The step that shows it, and its time. A missed goal has none.
    pub at: Option<(StepId, Time)>,
    /// The line of the script that caused an error.
    pub line: Option<u32>,
    /// The last lines that the node logged before an error or a wrong response.
    pub logs: Vec<Log>,
    /// Whether the run may be correct all the same: the machine or the checker was too slow.
    pub is_undecided: bool,
    /// What a smaller run must share with it, or `None` if it is not worth shrinking.
    pub(super) cause: Option<&'static str>,
    /// When the operations that it is about were invoked.
    pub(super) evidence: Vec<Time>,
    /// If a final read lacks an update, the earliest time at which that can have been sent on.
    pub(super) missing_since: Option<Time>,
}

impl Failure {
    fn new(text: Text) -> Self {
        Self {
            text,
            at: None,
            line: None,
            logs: Vec::new(),
            is_undecided: false,
            cause: None,
            evidence: Vec::new(),
            missing_since: None,
        }
    }

    fn undecided() -> Self {
        Self { is_undecided: true, ..Self::new(Text::key("program.undecided")) }
    }

    /// Describes the response to `call`, which `others` contradict.
    fn of_response<'a>(
        config: &Config,
        call: &'a Call,
        reason: Text,
        others: impl IntoIterator<Item = &'a Call>,
    ) -> Option<Self> {
        let ((end, value), names, cause) = (call.result()?, config.names(), reason.key);
        let text = Text::key("program.wrong")
            .with("time", rounded(end.time))
            .with("client", plain(names.name(call.client)))
            .with("node", plain(names.name(end.from)))
            .with("operation", plain(call.op))
            .with("value", explained(call.op, value))
            .with("reason", nested(reason));
        let evidence = others.into_iter().chain([call]).map(|call| call.invoked_at).collect();
        Some(Self { at: Some((end.step, end.time)), cause: Some(cause), evidence, ..Self::new(text) })
    }
}

fn shown(value: &Value) -> Arg {
    plain(Op::reply_text(value))
}

/// Adds what a result means, if the program has sent it as an error.
fn explained(op: Op, result: &Value) -> Arg {
    match (op, result) {
        (Op::Read { key: Some(_), .. }, Value::Nil) => nested(Text::key("program.value.missing")),
        (Op::Cas { .. }, Value::Bool(false)) => nested(Text::key("program.value.refused")),
        _ => shown(result),
    }
}

/// Returns the error or the limit that has halted a run. `journal` has its last step.
pub(super) fn halt(world: &World<Host>, journal: &Journal) -> Option<Failure> {
    let halt = Halt::recorded(world, journal)?;
    let Some((node, fault)) = fault(world) else {
        let is_undecided = world.halted() == Some(Limit::Steps);
        let text =
            Text::key(if is_undecided { "program.too-long" } else { "program.limit" }).with("time", rounded(halt.time));
        return Some(Failure { is_undecided, ..Failure::new(text.with("reason", nested(halt.reason()))) });
    };
    let text = fault
        .line
        .map_or(Text::key("program.failed"), |line| Text::key("program.failed.line").with("line", plain(line)));
    let text = text.with("node", plain(world.config().names().name(node))).with("time", rounded(halt.time));
    Some(Failure {
        at: Some((halt.step, halt.time)).filter(|_| !fault.is_late),
        line: fault.line,
        logs: last_logs(world, Some(node), halt.time, LOGS_MAX),
        is_undecided: fault.is_late,
        cause: Some(fault.text.key).filter(|key| !SLOW_ERRORS.contains(key)),
        ..Failure::new(text.with("error", nested(fault.text.clone())))
    })
}

/// Returns the first response that cannot be explained.
pub(super) fn results(config: &Config, calls: &[Call]) -> Option<Failure> {
    let workload = config.options.workload;
    let mut calls: Vec<&Call> = calls.iter().filter(|call| call.op.belongs_to(workload)).collect();
    calls.sort_by_key(|call| (call.op.call().0, call.end.as_ref().map(|end| end.step)));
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
        Workload::Broadcast | Workload::GCounter => check(config, &calls, convergence),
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
    Some(failure.map_or_else(Failure::undecided, |failure| Failure { missing_since, ..failure }))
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

/// Returns the first goal that a finished run has missed. A program that never responds is consistent, but fails here.
pub(super) fn goals(config: &Config, calls: &[Call], figures: &Figures) -> Option<Failure> {
    let options = &config.options;
    let unanswered = |call: &Call, key| {
        let end = call.end.as_ref()?;
        let text =
            Text::key(key).with("client", plain(config.names().name(call.client))).with("operation", plain(call.op));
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
    let mut ending = calls.iter().skip_while(|call| !call.op.is_final());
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
    let ([_, slowest], max) = (figures.stable_latency()?, Time::from(options.spread_max?) * MS);
    missed("program.missed.latency", rounded(slowest), rounded(max)).filter(|_| slowest > max)
}
