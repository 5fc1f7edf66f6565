//! Checks the sends and polls of `kafka`, and describes the first anomaly.
//!
//! A run ends with final polls, which come in scans of all keys. Every acknowledged message must have appeared by the
//! last scan.

use super::{Failure, Focus, Missing, shown};
use crate::contract::{LogOp, Op, records};
use crate::host::Config;
use crate::testing::history::{Call, End};
use consistory_checks::Value;
use consistory_checks::logs::{Access, Anomaly, Kind, Logs, Operation, Record};
use consistory_kernel::Outcome;
use consistory_scene::{Text, text};
use consistory_session::words::args::plain;
use std::collections::BTreeMap;

/// If a poll has more keys than this, a failure's details show only the key of the anomaly.
const SHOWN_KEYS_MAX: usize = 3;
/// The `previous` offset in a [`Kind::Skip`] if the poll has skipped the very beginning of the log.
const BEFORE_FIRST_OFFSET: i64 = -1;

/// Returns the first anomaly. `calls` must be sorted by the time at which they ended.
pub(super) fn check(config: &Config, calls: &[&Call]) -> Option<Failure> {
    let is_strict = config.options.has_strict_offsets;
    let operations: Vec<Operation> = calls.iter().map(|call| operation(call, is_strict)).collect();
    match Logs::check(&operations) {
        Ok(logs) => unpolled(config, &logs, calls)
            .or_else(|| uncommitted(config, calls).filter(|_| config.options.checks_listed_offsets())),
        Err(anomaly) => Some(describe(config, &anomaly, calls, calls[anomaly.last])),
    }
}

/// Converts a call for the checker. Unless `is_strict` is set, a poll from offset 0 may begin at any offset, as in
/// Maelstrom, so the checker is not told where it starts.
fn operation(call: &Call, is_strict: bool) -> Operation {
    let number = |number: u32| Value::Number(number.into());
    let result = call.result().map(|(_, result)| result);
    let access = match &call.op {
        Op::Log(LogOp::Send { key, message }) => {
            let offset = if let Some(Value::Number(offset)) = result { Some(*offset) } else { None };
            Some(Access::send(number(*key), number(*message), offset))
        }
        Op::Log(LogOp::Poll(start, _)) => {
            let start = start.iter().filter(|(_, offset)| is_strict || **offset > 0);
            // A poll without a result has no records.
            let polled = result.into_iter().flat_map(records);
            let polled = polled.map(|record| Record::new(number(record.key), record.offset, record.message.clone()));
            Some(Access::poll(start.map(|(key, offset)| (number(*key), *offset)).collect(), polled.collect()))
        }
        _ => None,
    };
    // The checker requires each producer's offsets to increase. A client that switches to another node is exempt from
    // this rule, so each pair of client and node counts as a separate producer. The producer's id has the client in its
    // upper bits, and the node in its lower 16 bits.
    let node = call.end.as_ref().map_or(0, |end| end.from.0);
    let producer = (u64::from(call.client.0) << u16::BITS) | u64::from(node);
    let operation = Operation::new(producer, call.position as u64, access.into_iter().collect());
    match &call.end {
        Some(End { outcome: Outcome::Ok(_), position, .. }) => operation.succeeded(*position as u64),
        Some(End { outcome: Outcome::Failed, position, .. }) => operation.failed(*position as u64),
        _ => operation,
    }
}

/// Once the final polls have ended, reports a message that no poll has returned.
fn unpolled(config: &Config, logs: &Logs<'_>, calls: &[&Call]) -> Option<Failure> {
    if calls.iter().any(|call| call.op.is_final() && call.end.is_none()) {
        return None;
    }
    let is_in_last_scan =
        |index: &usize| matches!(&calls[*index].op, Op::Log(LogOp::Poll(_, Some(scan))) if scan.is_last);
    // Polls are identified by their indices in `calls`.
    let last_scan_polls: Vec<usize> = (0..calls.len()).filter(is_in_last_scan).collect();
    let scan_start = last_scan_polls.iter().map(|poll| calls[*poll].position).min()?;
    let last_poll = calls[*last_scan_polls.last()?];
    let anomaly = logs.unpolled(scan_start as u64).find_map(|mut anomaly| {
        if anomaly.kind == Kind::Unseen {
            // Add the poll that should have returned the message. If there is no such poll, skip this anomaly.
            let poll = responsible_poll(calls, &last_scan_polls, key_of(&anomaly))?;
            anomaly.operations.push(poll);
        }
        Some(anomaly)
    })?;
    // The first operation of such an anomaly is the send.
    let send = calls[anomaly.operations[0]];
    let first_poll_time = calls.iter().filter(|call| call.op.is_final()).map(|call| call.invoked_at).min()?;
    // The nodes had the recovery period before the first final poll, plus the time until the very last poll.
    let waited = config.options.recovery + last_poll.invoked_at - first_poll_time;
    Some(Failure {
        // An unseen message may yet appear, if the nodes get more time.
        time_allowed: (anomaly.kind == Kind::Unseen).then_some(waited),
        missing: Some(Missing::Record { send: send.id() }),
        focus: Focus::of_call(send),
        ..describe(config, &anomaly, calls, last_poll)
    })
}

/// Returns the poll of the last scan that should have returned the messages of `key`. The result and the elements of
/// `last_scan_polls` are indices in `calls`.
///
/// Returns `None` if the scan does not cover the key. This happens if a user has sent to the key by hand, in the page.
fn responsible_poll(calls: &[&Call], last_scan_polls: &[usize], key: u32) -> Option<usize> {
    let has_key = |poll: &usize| matches!(&calls[*poll].op, Op::Log(LogOp::Poll(keys, _)) if keys.contains_key(&key));
    if let Some(poll) = last_scan_polls.iter().copied().rfind(has_key) {
        return Some(poll);
    }
    // If the scan has failed before it reached the key, the failed poll is responsible.
    let last_poll = *last_scan_polls.last()?;
    let has_failed = calls[last_poll].result().is_none();
    has_failed.then_some(last_poll)
}

/// Finds a response to `list_committed_offsets` with an offset higher than any that clients have committed. Offset 0 is
/// always allowed, because many programs list it for a key without commits.
fn uncommitted(config: &Config, calls: &[&Call]) -> Option<Failure> {
    // Order the calls by their positions in the history, in the way that favours the program: a commit counts from the
    // moment it is invoked, and a listing is checked at the moment its response arrives.
    let mut events = BTreeMap::new();
    for call in calls {
        let position = match (&call.op, call.result()) {
            (Op::Log(LogOp::Commit(_)), _) => call.position,
            (Op::Log(LogOp::ListCommitted(_)), Some((end, _))) => end.position,
            _ => continue,
        };
        events.insert(position, call);
    }
    let mut highest_commits: BTreeMap<u32, i64> = BTreeMap::new();
    for call in events.into_values() {
        if let Op::Log(LogOp::Commit(offsets)) = &call.op {
            for (key, offset) in offsets {
                let highest = highest_commits.entry(*key).or_default();
                *highest = (*highest).max(*offset);
            }
            continue;
        }
        let Some((_, listing)) = call.result() else { continue };
        // A listing has the same form as the result of a poll, so `records` yields its keys and offsets.
        for listed in records(listing) {
            let highest_commit = highest_commits.get(&listed.key).copied().unwrap_or(0);
            if listed.offset > highest_commit {
                let text = text!("program.log.uncommitted", key = plain(listed.key), offset = plain(listed.offset));
                let failure = Failure::of_anomaly(config, "uncommitted-offset", text, &[call], call);
                return Some(Failure { strictness_key: Some("program.stricter.offsets"), ..failure });
            }
        }
    }
    None
}

/// Describes an anomaly that is certain once `last` has ended.
fn describe(config: &Config, anomaly: &Anomaly, calls: &[&Call], last: &Call) -> Failure {
    let key = key_of(anomaly);
    let involved = || anomaly.operations.iter().map(|index| calls[*index]);
    let narrowed_calls: Vec<Call> = involved().map(|call| narrowed(call, key)).collect();
    let omits_keys = narrowed_calls.iter().zip(involved()).any(|(narrowed, original)| narrowed.op != original.op);
    let narrowed_calls: Vec<&Call> = narrowed_calls.iter().collect();
    let mut failure = Failure::of_anomaly(config, anomaly.kind.name(), reason(anomaly), &narrowed_calls, last);
    if omits_keys {
        failure.details.push(text!("program.log.narrowed", key = plain(key)));
    }
    failure
}

fn reason(Anomaly { kind, record, .. }: &Anomaly) -> Text {
    let sentence = |key| {
        let text = text!(key, key = shown(&record.key), offset = plain(record.offset));
        text.with("message", shown(&record.message))
    };
    match kind {
        Kind::InconsistentOffsets(other) => sentence("program.log.conflict").with("other", shown(other)),
        Kind::Duplicate(other) => sentence("program.log.duplicate").with("other", plain(other)),
        Kind::Skip { previous: BEFORE_FIRST_OFFSET, next, .. } => {
            sentence("program.log.late-start").with("next", plain(next))
        }
        Kind::Skip { previous, next, .. } => {
            sentence("program.log.skip").with("previous", plain(previous)).with("next", plain(next))
        }
        Kind::NonmonotonicPoll { previous, .. } => sentence("program.log.poll-back").with("previous", plain(previous)),
        Kind::NonmonotonicSend(previous) => sentence("program.log.send-back").with("previous", plain(previous)),
        Kind::AbortedRead => sentence("program.log.aborted"),
        Kind::GarbageRead => sentence("program.log.unsent"),
        Kind::LostWrite => sentence("program.log.lost"),
        Kind::Unseen => sentence("program.log.unseen"),
    }
}

fn key_of(anomaly: &Anomaly) -> u32 {
    let Value::Number(key) = anomaly.record.key else { unreachable!("`operation` makes every key a number") };
    key.try_into().expect("it was a `u32`")
}

/// Returns a copy of a call. If the call is a poll of many keys, the copy has only `key`.
fn narrowed(call: &Call, key: u32) -> Call {
    let mut call = call.clone();
    if let Op::Log(LogOp::Poll(offsets, _)) = &mut call.op
        && offsets.len() > SHOWN_KEYS_MAX
        && let Some(End { outcome: Outcome::Ok(result), .. }) = &mut call.end
    {
        offsets.retain(|other, _| *other == key);
        *result = Value::list(records(result).filter(|record| record.key == key).map(|record| record.to_value()));
    }
    call
}
