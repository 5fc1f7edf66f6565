//! Passes the markers of the counter's own lines of pseudocode.

use super::{Counter, Effect, Registered};
use crate::tracing::{actor, changed_last};
use consistory_kernel::{ChoiceEnum, Cx, ProcessId, Set, trace};
use consistory_protocol_api::blocks::counter::Op;

pub(super) fn request(cx: &Cx<'_, Registered>, counter: &Counter, op: Op, effect: Option<&Effect>) {
    let Op::Add(amount) = op else {
        let increments: i64 = counter.shares().map(|(_, share)| share.max(0)).sum();
        trace!(cx, "read");
        trace!(cx, "sum", increments, increments - counter.sum());
        return;
    };
    trace!(cx, "add", amount);
    trace!(cx, "is-refused", amount, cx.config().kind.choice().name);
    if effect.is_some() {
        trace!(cx, "accept");
    } else {
        trace!(cx, "reject");
    }
}

pub(super) fn apply(cx: &Cx<'_, Registered>, counter: &Counter, &Effect { source, amount, is_total }: &Effect) {
    trace!(cx, "apply", actor(source), amount);
    if is_total {
        return;
    }
    trace!(cx, "is-increment", amount);
    if amount >= 0 {
        trace!(cx, "increment", counter.count((source, false)), amount);
    } else {
        trace!(cx, "decrement", counter.count((source, true)), -amount);
    }
}

pub(super) fn join(cx: &Cx<'_, Registered>, local: &Counter, remote: &Counter) {
    trace!(cx, "merge");
    let owners: Set<ProcessId> = remote.0.keys().map(|(owner, _)| *owner).collect();
    let grows = |owner, subtracts| remote.count((owner, subtracts)) > local.count((owner, subtracts));
    for owner in changed_last(owners.into_iter(), |owner| grows(*owner, false) || grows(*owner, true)) {
        trace!(cx, "each-replica", actor(owner));
        trace!(cx, "max-increments", local.count((owner, false)), remote.count((owner, false)));
        trace!(cx, "max-decrements", local.count((owner, true)), remote.count((owner, true)));
    }
}
