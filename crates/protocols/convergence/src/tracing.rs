//! Helpers for the markers of the pseudocode, shared by the CRDTs and data synchronisation.

use consistory_kernel::{Cx, Fact, ProcessId, Protocol, trace};
use consistory_protocol_api::blocks::versions::{Version, Versions};
use consistory_protocol_api::internal::actors;

/// Returns an actor id as the value of a marker.
pub(super) fn actor(id: ProcessId) -> Fact {
    let mut name = [0; 8];
    name.iter_mut().zip(actors::name(id).bytes()).for_each(|(slot, byte)| *slot = byte);
    Fact::Name(name)
}

/// Moves the items that a merge changes to the end, because a line shows the values of its last execution. The order
/// does not affect a merge.
pub(super) fn changed_last<T>(
    items: impl Iterator<Item = T>,
    is_changed: impl Fn(&T) -> bool,
) -> impl Iterator<Item = T> {
    let (changed, unchanged): (Vec<T>, Vec<T>) = items.partition(is_changed);
    unchanged.into_iter().chain(changed)
}

/// Passes the markers for inserting `new` into `stored`, or for overwriting the versions of its key with it.
pub(super) fn insert_version<P: Protocol>(cx: &Cx<'_, P>, stored: &Versions, new: &Version, overwrites: bool) {
    if !cx.is_tracing() {
        return;
    }
    let (rivals, is_stored) = (|| stored.for_key(new.key), overwrites || !stored.covers(new));
    if new.seen.total() == 0 {
        let old = rivals().next();
        trace!(cx, "apply-lww", new.key.fact(), new.value);
        let (old_time, old_writer) = old.map(|old| (Fact::Time(old.time), actor(old.writer))).unzip();
        trace!(cx, "is-later", Fact::Time(new.time), actor(new.writer), old_time, old_writer);
        if is_stored {
            trace!(cx, "replace-version");
        }
        return;
    }
    let seen = rivals().map(|old| old.seen.get(new.writer)).max().unwrap_or(0);
    trace!(cx, "apply-mv", new.key.fact(), new.value);
    trace!(cx, "is-unseen", actor(new.writer), new.number, seen);
    if is_stored {
        let replaced = rivals().filter(|old| new.replaces(old)).count();
        trace!(cx, "drop-versions", replaced);
        trace!(cx, "keep-siblings", if overwrites { 0 } else { rivals().count() - replaced });
    }
}
