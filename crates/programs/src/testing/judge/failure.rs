//! [`Failure`]: why a run did not pass.

use crate::contract::Op;
use crate::host::{Config, Log};
use crate::testing::figures::rounded;
use crate::testing::history::Call;
use consistory_checks::Value;
use consistory_kernel::{Outcome, StepId, Time};
use consistory_protocols::ClientOp;
use consistory_scene::{Arg, Text};
use consistory_session::words::args::{nested, plain};

/// The number of characters of a result that an anomaly shows.
const RESULT_MAX: usize = 300;

/// Why a run did not pass.
#[derive(Clone, Debug, PartialEq)]
pub struct Failure {
    /// What went wrong.
    pub text: Text,
    /// The name of its anomaly in Jepsen, if it has one.
    pub anomaly: Option<&'static str>,
    /// What makes the anomaly: a few operations, in order.
    pub details: Vec<Text>,
    /// The step that shows it, and its time. A missed goal has none.
    pub at: Option<(StepId, Time)>,
    /// The line of the script that caused an error.
    pub line: Option<u32>,
    /// The last lines that the node logged before an error or a wrong response.
    pub logs: Vec<Log>,
    /// Whether the run may be correct all the same: the machine or the checker was too slow.
    pub is_undecided: bool,
    /// If more time could have prevented it, how long the nodes had.
    pub(in crate::testing) time_allowed: Option<Time>,
    /// What a smaller run must share with it, or `None` if it is not worth shrinking.
    pub(in crate::testing) cause: Option<&'static str>,
    /// When the operations that it is about were invoked.
    pub(in crate::testing) evidence: Vec<Time>,
    /// If a final read lacks an update, the earliest time at which that can have been sent on.
    pub(in crate::testing) missing_since: Option<Time>,
}

impl Failure {
    pub(super) fn new(text: Text) -> Self {
        Self {
            text,
            anomaly: None,
            details: Vec::new(),
            at: None,
            line: None,
            logs: Vec::new(),
            is_undecided: false,
            time_allowed: None,
            cause: None,
            evidence: Vec::new(),
            missing_since: None,
        }
    }

    pub(super) fn undecided() -> Self {
        Self { is_undecided: true, ..Self::new(Text::key("program.undecided")) }
    }

    /// Describes an anomaly among `calls`, which is certain once `last` has ended.
    pub(super) fn of_anomaly(config: &Config, name: &'static str, reason: Text, calls: &[&Call], last: &Call) -> Self {
        let at = last.end.as_ref().map(|end| (end.step, end.time));
        let time = at.map_or(last.invoked_at, |(_, time)| time);
        let text = Text::key("program.anomaly").with("time", rounded(time)).with("name", plain(name));
        let mut calls = calls.to_vec();
        calls.sort_by_key(|call| (call.invoked_at, call.client));
        calls.dedup_by(|one, other| std::ptr::eq(*one, *other));
        Self {
            anomaly: Some(name),
            details: calls.iter().map(|call| describe(config, call)).collect(),
            at,
            cause: Some(name),
            evidence: calls.iter().map(|call| call.invoked_at).collect(),
            ..Self::new(text.with("reason", nested(reason)))
        }
    }

    /// Describes the response to `call`, which `others` contradict.
    pub(super) fn of_response<'a>(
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
            .with("operation", plain(&call.op))
            .with("value", explained(&call.op, value))
            .with("reason", nested(reason));
        let evidence = others.into_iter().chain([call]).map(|call| call.invoked_at).collect();
        Some(Self { at: Some((end.step, end.time)), cause: Some(cause), evidence, ..Self::new(text) })
    }
}

/// Describes an operation and its outcome.
fn describe(config: &Config, call: &Call) -> Text {
    let names = config.names();
    let start =
        |key| Text::key(key).with("time", rounded(call.invoked_at)).with("client", plain(names.name(call.client)));
    let Some(end) = call.end.as_ref().filter(|end| end.outcome != Outcome::Unknown) else {
        return start("program.call.unknown").with("operation", plain(&call.op));
    };
    let text = match call.result() {
        Some((_, result)) => start("program.call").with("operation", plain(call.op.with_result(result, RESULT_MAX))),
        None => start("program.call.failed").with("operation", plain(&call.op)),
    };
    text.with("end", rounded(end.time)).with("node", plain(names.name(end.from)))
}

pub(super) fn shown(value: &Value) -> Arg {
    plain(Op::reply_text(value))
}

/// Adds what a result means, if the program has sent it as an error.
fn explained(op: &Op, result: &Value) -> Arg {
    match (op, result) {
        (Op::Read { key: Some(_), .. }, Value::Nil) => nested(Text::key("program.value.missing")),
        (Op::Cas { .. }, Value::Bool(false)) => nested(Text::key("program.value.refused")),
        _ => shown(result),
    }
}
