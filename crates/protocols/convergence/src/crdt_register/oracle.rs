//! The specification of the registers, for the end-to-end oracle.

use super::Kind;
use crate::crdt::AcceptedUpdate;
use consistory_protocol_api::blocks::kv::Key;
use consistory_protocol_api::blocks::register::{Op, Reply};

/// Returns whether a read may return `reply`. The candidates are the writes that no other write has observed: a
/// multi-value register returns all of them, and a last-writer-wins register one.
pub(super) fn allows(kind: Kind, updates: &[AcceptedUpdate<'_, Op>], key: Key, reply: &Reply) -> bool {
    let writes = || updates.iter().filter(|update| update.op.key() == key);
    let unobserved = writes().filter(|write| !writes().any(|other| other.has_observed(write)));
    let written = |op: &Op| if let Op::Write(_, value) = *op { Some(value) } else { None };
    let mut candidates: Vec<i64> = unobserved.filter_map(|write| written(write.op)).collect();
    if kind == Kind::LastWriter && !candidates.is_empty() {
        return matches!(reply.values(), [value] if candidates.contains(value));
    }
    if let Reply::Siblings(last_two, count @ 3..) = reply {
        return usize::from(*count) == candidates.len() && last_two.iter().all(|value| candidates.contains(value));
    }
    let mut values = reply.values().to_vec();
    values.sort_unstable();
    candidates.sort_unstable();
    values == candidates
}
