//! Tombstone expiry: a node forgets a deleted key once the retention time has passed, as Cassandra does after
//! `gc_grace_seconds`. A node that missed the deletion can then spread the old value again.

use super::node::{Node, Write};
use super::version::VersionSet;
use super::{Cx, why};
use consistory_protocol_api::decisions::because;
use std::rc::Rc;

/// How long a tombstone is kept, in anti-entropy intervals. In that time, a node of the largest cluster compares its
/// keys with every peer.
const RETENTION_INTERVALS: u64 = 10;

impl Node {
    /// Removes the keys whose tombstones have expired.
    pub(super) fn purge(&mut self, cx: &mut Cx<'_>) {
        let expired = self.durable.copies.iter().filter(|(_, version_set)| is_expired(cx, version_set));
        let expired: Vec<_> = expired.map(|(key, version_set)| (*key, version_set.seen.last(self.actor(cx)))).collect();
        for (key, counter) in expired {
            cx.note("quorum-store.purged", &[("key", key.fact())]);
            because(cx, || why::purges(cx, key));
            // Other nodes may still have the tombstone, which would hide a write that reused one of its counters.
            if counter > self.counter_floor(cx) {
                self.persist_numbering(cx, self.epoch(), counter);
            }
            self.last.stored.push(key);
            self.persist(cx, Write::Copy { key, kept: Rc::default() });
        }
    }
}

/// Returns whether a key has only tombstones, and may be forgotten.
///
/// The retention counts from the tombstone's timestamp. If it counted from its arrival, replicas would keep restoring
/// each other's tombstones.
pub(super) fn is_expired(cx: &Cx<'_>, version_set: &VersionSet) -> bool {
    let retention = RETENTION_INTERVALS * cx.config().anti_entropy;
    let tombstone = version_set.newest().filter(|_| version_set.is_deleted());
    tombstone.is_some_and(|tombstone| tombstone.at.saturating_add(retention) <= cx.now())
}
