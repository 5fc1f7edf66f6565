//! Checks that the final reads of a transactional workload agree and contain all acknowledged writes. Weak consistency
//! models alone would accept nodes that never replicate anything.

use super::failure::shown;
use super::{Failure, Focus};
use crate::contract::{Access, Op};
use crate::host::Config;
use crate::testing::history::{Call, End};
use consistory_checks::Value;
use consistory_scene::{Text, text};
use consistory_session::words::args::plain;
use std::collections::BTreeMap;

/// What a transaction has written or appended to a key.
struct Update<'a> {
    call: &'a Call,
    value: Value,
    is_append: bool,
    /// The value that the transaction had last read from the key before this update.
    read: Option<&'a Value>,
}

/// A node's final read, with the value of each key.
struct FinalRead<'a> {
    call: &'a Call,
    end: &'a End,
    values: BTreeMap<u32, &'a Value>,
}

/// Returns a failure for the first final read that lacks an acknowledged write, or that differs from another node's
/// final read. `calls` must be sorted by the step at which they ended.
pub(super) fn check(config: &Config, calls: &[&Call]) -> Option<Failure> {
    let reads: Vec<FinalRead<'_>> = calls.iter().filter_map(|call| FinalRead::of(call)).collect();
    let first_read = reads.first()?;
    let updates = updates(calls);
    let check_key = |read: &FinalRead<'_>, key: u32| {
        let updates = updates.get(&key)?;
        // On the web page, a user can send a write while the final reads are under way. The reads may then differ
        // legitimately, so the key is not checked.
        let overlaps = |Update { call, .. }: &Update<'_>| {
            let has_begun_before_read_ends = call.invoked_at <= read.end.time;
            let ends_after_first_read_begins =
                call.end.as_ref().is_none_or(|end| end.time > first_read.call.invoked_at);
            has_begun_before_read_ends && ends_after_first_read_begins
        };
        if updates.iter().any(overlaps) {
            return None;
        }
        read.lost_write(config, key, updates).or_else(|| read.divergence(config, key, updates, first_read))
    };
    let failure = reads.iter().find_map(|read| read.values.keys().find_map(|key| check_key(read, *key)))?;
    Some(Failure { time_allowed: Some(config.options.recovery), ..failure })
}

/// Returns the updates of all transactions, grouped by key.
fn updates<'a>(calls: &[&'a Call]) -> BTreeMap<u32, Vec<Update<'a>>> {
    let mut updates: BTreeMap<u32, Vec<Update<'a>>> = BTreeMap::new();
    for call in calls {
        let Op::Txn(transaction) = &call.op else { continue };
        // A transaction's result has one value for each of its reads. Without a result, there are no values.
        let mut read_values = call.result().into_iter().flat_map(|(_, values)| values.members());
        let mut last_read = BTreeMap::new();
        for access in transaction.accesses() {
            match *access {
                Access::Read { key } => last_read.extend(read_values.next().map(|value| (key, value))),
                Access::Write { key, value } | Access::Append { key, value } => {
                    let (is_append, read) = (matches!(access, Access::Append { .. }), last_read.get(&key).copied());
                    let update = Update { call, value: Value::Number(value.into()), is_append, read };
                    updates.entry(key).or_default().push(update);
                }
            }
        }
    }
    updates
}

impl Update<'_> {
    /// Returns whether this update is known to be later than `other`, and so must overwrite it. There are two ways to
    /// know: this update's transaction has read the value of `other`, or the same node had acknowledged `other` before
    /// this update was invoked.
    fn follows(&self, other: &Self) -> bool {
        if self.read == Some(&other.value) {
            return true;
        }
        let (Some((end, _)), Some((other_end, _))) = (self.call.result(), other.call.result()) else { return false };
        end.from == other_end.from && other_end.time < self.call.invoked_at
    }
}

impl<'a> FinalRead<'a> {
    fn of(call: &'a Call) -> Option<Self> {
        let Op::Txn(transaction) = &call.op else { return None };
        let (end, results) = call.result()?;
        let keys = transaction.accesses().iter().map(|access| access.key());
        call.op.is_final().then(|| Self { call, end, values: keys.zip(results.members()).collect() })
    }

    /// Reports an acknowledged update of a key that this read lacks.
    ///
    /// An append is missing if its element is not in the list. A write is missing if the read has returned a value that
    /// nobody wrote, or a value that the write should have overwritten.
    fn lost_write(&self, config: &Config, key: u32, updates: &[Update<'_>]) -> Option<Failure> {
        let seen = self.values[&key];
        // The write whose value this read has returned.
        let source = updates.iter().find(|update| update.value == *seen);
        let is_missing = |update: &&Update<'_>| {
            if update.is_append {
                return seen.members().all(|element| *element != update.value);
            }
            source.is_none_or(|source| update.follows(source))
        };
        let is_acknowledged =
            |update: &&Update<'_>| update.call.result().is_some_and(|(end, _)| end.step < self.end.step);
        let lost = updates.iter().filter(is_acknowledged).find(is_missing)?;
        let text_key = if source.is_some() { "program.txn.overwritten" } else { "program.txn.lost" };
        let reason = self.sentence(config, text_key, key).with("written", shown(&lost.value));
        let writers: Vec<&Call> = source.into_iter().chain([lost]).map(|update| update.call).collect();
        let failure = Failure::of_anomaly(config, "lost-write", reason, &writers, self.call);
        Some(Failure { focus: Focus::of_call(lost.call), ..failure })
    }

    /// Reports a key whose value differs between this read and another node's.
    fn divergence(&self, config: &Config, key: u32, updates: &[Update<'_>], other: &FinalRead<'_>) -> Option<Failure> {
        let own_value = self.values[&key];
        let other_value = *other.values.get(&key)?;
        let is_empty = |value: &Value| *value == Value::Nil || *value == Value::list([]);
        if own_value == other_value || (is_empty(own_value) && is_empty(other_value)) {
            return None;
        }
        let reason = self
            .sentence(config, "program.txn.diverged", key)
            .with("other", plain(config.names().name(other.end.from)))
            .with("expected", shown(other_value));
        // The report lists the transactions that wrote the two values. If the values are lists, it lists those that
        // appended the first elements that differ.
        let first_difference = own_value.members().zip(other_value.members()).find(|(left, right)| left != right);
        let (own_part, other_part) = first_difference.unwrap_or((own_value, other_value));
        let is_disputed = |value: &Value| value == own_part || value == other_part;
        let writers = updates.iter().filter(|update| is_disputed(&update.value)).map(|update| update.call);
        Some(Failure::of_anomaly(config, "divergence", reason, &writers.collect::<Vec<_>>(), self.call))
    }

    fn sentence(&self, config: &Config, text_key: &'static str, key: u32) -> Text {
        let node = plain(config.names().name(self.end.from));
        text!(text_key, node, key = plain(key), value = shown(self.values[&key]))
    }
}
