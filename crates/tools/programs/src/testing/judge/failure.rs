//! [`Failure`]: why a run did not pass.
//!
//! A failed run is shrunk: it is repeated with fewer requests and faults for as long as it fails in the same way.

use crate::contract::{AsJson, Op};
use crate::host::{Config, Log};
use crate::testing::Clue;
use crate::testing::figures::rounded;
use crate::testing::history::{Call, CallId};
use consistory_checks::Value;
use consistory_kernel::{Outcome, ProcessId, StepId, Time};
use consistory_protocol_api::blocks::labels::shortened;
use consistory_scene::{Arg, Text, text};
use consistory_session::words::args::{nested, plain};
use std::ops::RangeInclusive;

/// The number of characters of an operation's result that are shown in the details of an anomaly.
const RESULT_MAX: usize = 300;
/// The number of characters of a value that a sentence shows.
const VALUE_MAX: usize = 200;

/// Why a run did not pass.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Failure {
    /// What went wrong.
    pub text: Text,
    /// Jepsen's name for the anomaly, or the id of the broken rule of Raft. Other failures have `None`.
    pub anomaly: Option<&'static str>,
    /// Descriptions of the few operations that make up the anomaly, in order.
    pub details: Vec<Text>,
    /// The step that shows the failure, and its time. It is `None` if the failure concerns the whole run, for example
    /// because a latency limit was exceeded.
    pub at: Option<(StepId, Time)>,
    /// The line of the script that caused an error.
    pub line: Option<u32>,
    /// What the node logged. For an error or a wrong response, these are the preceding lines. For a failed request or a
    /// missing update, these are the lines around that time.
    pub logs: Vec<Log>,
    /// Whether no verdict was reached, because the machine or the checker was too slow. The program may be correct.
    pub is_undecided: bool,
    /// The time that the nodes were given. It is set only if more time could have prevented the failure.
    pub(in crate::testing) time_allowed: Option<Time>,
    /// An id for the cause of the failure, such as an anomaly's name. Shrinking accepts a smaller run only if it fails
    /// with the same id. `None` means that the run is not worth shrinking.
    pub(in crate::testing) cause_id: Option<&'static str>,
    /// The invocation times of the operations that are involved.
    pub(in crate::testing) involved_call_times: Vec<Time>,
    /// If a request went unanswered, the report may quote a message as the reason, such as a response that came too
    /// late. This is the time at which that message was sent. A shrunk run must last until then, even if the client has
    /// timed out earlier.
    pub(in crate::testing) explaining_message_at: Option<Time>,
    pub(in crate::testing) focus: Option<Focus>,
    pub(in crate::testing) missing: Option<Missing>,
    /// The translation key of the reason why Maelstrom, whose checks are less strict, might accept the run.
    pub(in crate::testing) strictness_key: Option<&'static str>,
    pub(in crate::testing) raft_steps: Vec<Clue>,
    pub(in crate::testing) raft_states: Vec<Text>,
}

/// Where to look for the cause of a failure.
#[derive(Clone, Debug, PartialEq)]
pub(in crate::testing) struct Focus {
    pub(in crate::testing) node: ProcessId,
    /// The time around which the node's logs matter.
    pub(in crate::testing) time: Time,
    /// The period in which faults matter.
    pub(in crate::testing) period: RangeInclusive<Time>,
}

impl Focus {
    pub(in crate::testing) fn at(node: ProcessId, time: Time) -> Self {
        Self { node, time, period: time..=time }
    }

    /// Returns the focus on the node that has responded to a call, or `None` if the call has no result.
    pub(super) fn of_call(call: &Call) -> Option<Self> {
        let (end, _) = call.result()?;
        Some(Self { node: end.from, time: end.time, period: call.invoked_at..=end.time })
    }
}

/// An acknowledged update that the final reads lack.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(in crate::testing) enum Missing {
    /// A read of a set lacks the element that an update has added.
    Element { update: CallId, read: CallId },
    /// A counter's read lacks an addition. The sum does not reveal which one.
    Addition { read: CallId },
    /// A record of `kafka` that no node's poll has returned.
    Record { send: CallId },
}

impl Failure {
    /// Says why Maelstrom might accept the run. Returns `None` unless the failed check is stricter than Maelstrom's.
    pub fn strictness(&self) -> Option<Text> {
        Some(text!("program.stricter", reason = Text::key(self.strictness_key?)))
    }

    pub(super) fn new(text: Text) -> Self {
        Self { text, ..Self::default() }
    }

    pub(super) fn undecided() -> Self {
        Self { is_undecided: true, ..Self::new(Text::key("program.undecided")) }
    }

    /// Returns an undecided failure whose text says why the run could not be checked.
    pub(in crate::testing) fn unchecked(text: Text) -> Self {
        Self { text, ..Self::undecided() }
    }

    /// Describes an anomaly among `calls`. The anomaly becomes certain when the call `last` ends.
    pub(super) fn of_anomaly(config: &Config, name: &'static str, reason: Text, calls: &[&Call], last: &Call) -> Self {
        let at = last.end.as_ref().map(|end| (end.step, end.time));
        let time = at.map_or(last.invoked_at, |(_, time)| time);
        let text = text!("program.anomaly", time = rounded(time), name = plain(name));
        let mut calls = calls.to_vec();
        calls.sort_by_key(|call| (call.invoked_at, call.client));
        calls.dedup_by_key(|call| call.id());
        Self {
            anomaly: Some(name),
            details: calls.iter().map(|call| describe(config, call)).collect(),
            at,
            cause_id: Some(name),
            involved_call_times: calls.iter().map(|call| call.invoked_at).collect(),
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
        let (end, value) = call.result()?;
        let names = config.names();
        let cause_id = reason.key;
        let json = shortened(&call.op.result_json(value).to_string(), VALUE_MAX);
        let value = error_meaning(call).map_or(plain(json), nested);
        let [client, node] = [call.client, end.from].map(|id| plain(names.name(id)));
        let text =
            text!("program.wrong", time = rounded(end.time), client, node, operation = plain(&call.op), value, reason);
        let involved_call_times = others.into_iter().chain([call]).map(|call| call.invoked_at).collect();
        Some(Self { at: Some((end.step, end.time)), cause_id: Some(cause_id), involved_call_times, ..Self::new(text) })
    }

    /// Returns whether the failure is about the response to this call.
    pub(super) fn is_shown_by(&self, call: &Call) -> bool {
        call.end.as_ref().is_some_and(|end| self.at == Some((end.step, end.time)))
    }
}

/// Describes an operation and its outcome.
fn describe(config: &Config, call: &Call) -> Text {
    let names = config.names();
    let sentence = |key| text!(key, time = rounded(call.invoked_at), client = plain(names.name(call.client)));
    let Some(end) = call.end.as_ref().filter(|end| end.outcome != Outcome::Unknown) else {
        return sentence("program.call.unknown").with("operation", plain(&call.op));
    };
    let text = match call.result() {
        Some((_, result)) => sentence("program.call").with("operation", plain(call.op.with_result(result, RESULT_MAX))),
        None => sentence("program.call.failed").with("operation", plain(&call.op)),
    };
    text.with("end", rounded(end.time)).with("node", plain(names.name(end.from)))
}

/// Formats a value for a sentence, as JSON of limited length.
pub(super) fn shown(value: &Value) -> Arg {
    plain(shortened(&AsJson(value).to_string(), VALUE_MAX))
}

/// Programs report two ordinary results with an error message: that a key is missing, and that a `cas` was refused.
/// Describes these two results in words, and returns `None` for all others.
pub(super) fn error_meaning(call: &Call) -> Option<Text> {
    let (_, result) = call.result()?;
    match (&call.op, result) {
        (Op::Read { key: Some(_), .. }, Value::Nil) => Some(Text::key("program.value.missing")),
        (Op::Cas { .. }, Value::Bool(false)) => Some(Text::key("program.value.refused")),
        _ => None,
    }
}
