//! Detects a history whose registers seem to have the initial value 0. The checker assumes nil, so the user gets a
//! hint.

use consistory_checks::{Call, History, Operation, Value};
use std::collections::BTreeMap;

/// The key of the note that suggests an initial value of 0.
pub(crate) const PERHAPS_ZERO: &str = "note.perhaps-zero";

/// Returns whether a read returns 0 before any write of 0 to its key has begun, and no read returns nil.
pub(super) fn reads_unwritten_zero(history: &History) -> bool {
    let zero = Value::Number(0);
    // For each key, the time at which the first write of 0 was invoked.
    let mut first_zero_writes = BTreeMap::new();
    for operation in history.operations() {
        if matches!(&operation.call, Call::Write(value) | Call::CompareAndSet(_, value) if *value == zero) {
            first_zero_writes.entry(&operation.key).or_insert(operation.invoked);
        }
    }
    let reads = || history.operations().iter().filter(|operation| operation.call == Call::Read);
    let precedes_zero_writes = |read: &Operation| match first_zero_writes.get(&read.key) {
        Some(write_invoked) => read.ended < *write_invoked,
        None => true,
    };
    let has_unwritten_zero = reads().filter(|read| read.returned() == Some(&zero)).any(precedes_zero_writes);
    has_unwritten_zero && reads().all(|read| read.returned() != Some(&Value::Nil))
}
