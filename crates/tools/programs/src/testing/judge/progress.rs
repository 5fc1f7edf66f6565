//! Finds nodes that stop serving requests for good, although no fault keeps them from it.
//!
//! A correct program may lose a few requests without a fault, as during an election. Only what lasts until the end of the
//! run counts, and only a long time of it fails the run.

use super::Failure;
use super::goals::{failure_quoting, without_shrinking};
use crate::contract::Workload;
use crate::host::unsuccessful;
use crate::options::SECOND;
use crate::testing::Execution;
use crate::testing::history::Call;
use crate::testing::outages::outages;
use crate::testing::unserved::UNLUCKY_REQUESTS_MAX;
use consistory_kernel::{Edit, ProcessId, Time};
use consistory_scene::{Text, text};
use consistory_session::words::args::plain;
use std::collections::BTreeMap;

/// Requests that go unserved for this long fail the run. It is the default timeout of a client.
const STALL_TIME: Time = 5 * SECOND;
/// A node that is silent for this long leaves the run undecided, even if it never had the whole time to recover.
const DOUBTFUL_TIME: Time = 20 * SECOND;

/// Returns the failure of a run in which a node has stopped responding, or a type of request has stopped succeeding.
pub(super) fn stalled(run: &Execution, calls: &[Call]) -> Option<Failure> {
    let options = &run.config.options;
    if !options.checks_progress() {
        return None;
    }
    let is_echo = options.workload == Workload::Echo;
    let mut outages = outages(&run.config, &run.applied);
    // An echo needs no other node.
    outages.retain(|outage| !is_echo || matches!(outage.edit, Edit::Crash(..)));
    let has_no_fault = |call: &Call, recovery: Time| {
        let period = call.invoked_at.saturating_sub(recovery)..=end_of(call);
        !outages.iter().any(|outage| outage.overlaps(&period))
    };
    let is_unexcused = |call: &&Call| has_no_fault(call, options.recovery);
    let failure = |call, text| without_shrinking(failure_quoting(run, calls, call, text));
    let stricter = |failure| Failure { strictness_key: Some("program.stricter.progress"), ..failure };
    // The final reads have rules of their own.
    let failed = || calls.iter().filter(|call| call.result().is_none() && !call.op.is_final());
    if is_echo && let Some(call) = failed().find(is_unexcused) {
        return Some(failure(call, Text::key("program.missed.echo")));
    }

    let last_successes: BTreeMap<&str, Time> =
        calls.iter().filter_map(|call| Some((call.op.name(), call.succeeded_at()?))).collect();
    let mut doubt = None;
    for (node, (last_response, silent)) in silences(run, calls, failed()) {
        let text = text!("program.missed.silent", node = plain(run.config.names().name(node)));
        let unexcused: Vec<&Call> = silent.iter().copied().filter(is_unexcused).collect();
        if duration(&unexcused) >= STALL_TIME {
            return Some(stricter(failure(unexcused[0], text)));
        }
        let has_stopped = outages.is_empty() && last_response.is_some();
        if has_stopped || duration(&silent) >= DOUBTFUL_TIME {
            doubt = doubt.or(silent.into_iter().find(|call| has_no_fault(call, 0)).map(|call| (call, text)));
        }
    }
    for (name, last_success) in last_successes {
        let is_later = |call: &&Call| call.op.name() == name && call.invoked_at >= last_success;
        let unexcused: Vec<&Call> = failed().filter(is_later).filter(is_unexcused).collect();
        if unexcused.len() > UNLUCKY_REQUESTS_MAX && duration(&unexcused) >= STALL_TIME {
            let text = Text::key("program.missed.stalled").with("type", plain(name));
            return Some(stricter(failure(unexcused[0], text)));
        }
    }
    let (call, text) = doubt?;
    let failure = failure(call, text);
    let text = text!("program.missed.unclear", failure = failure.text);
    Some(Failure { text, is_undecided: true, ..failure })
}

/// Returns each node's last response of any kind, and those of the `failed` requests that it has got since then.
fn silences<'a>(
    run: &Execution,
    calls: &[Call],
    failed: impl Iterator<Item = &'a Call>,
) -> BTreeMap<ProcessId, (Option<Time>, Vec<&'a Call>)> {
    let mut last_responses = BTreeMap::<ProcessId, Time>::new();
    let results = calls.iter().filter_map(|call| call.result().map(|(end, _)| (end.from, end.time)));
    let others = unsuccessful(run.world.typed()).map(|message| (message.node, message.time));
    for (node, time) in results.chain(others) {
        let last = last_responses.entry(node).or_default();
        *last = time.max(*last);
    }
    let mut silences = BTreeMap::<_, (_, Vec<_>)>::new();
    for call in failed {
        let Some(arrival) = call.arrival(&run.journal).and_then(|step| run.journal.step(step)) else { continue };
        let last_response = last_responses.get(&arrival.actor).copied();
        let has_timed_out = call.end.as_ref().is_some_and(|end| end.from == call.client);
        if has_timed_out && last_response.is_none_or(|time| time <= call.invoked_at) {
            let (_, silent) = silences.entry(arrival.actor).or_insert((last_response, Vec::new()));
            silent.push(call);
        }
    }
    silences
}

fn end_of(call: &Call) -> Time {
    call.end.as_ref().map_or(call.invoked_at, |end| end.time)
}

/// Returns the time from the first of some requests to the end of the last.
fn duration(calls: &[&Call]) -> Time {
    calls.first().zip(calls.last()).map_or(0, |(first, last)| end_of(last) - first.invoked_at)
}
