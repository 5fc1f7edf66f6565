//! Passes the markers of the text's own lines of pseudocode.

use super::{Effect, Element, Op, Registered, Rga};
use crate::tracing::actor;
use consistory_kernel::{Cx, trace};

pub(super) fn request(cx: &Cx<'_, Registered>, text: &Rga, op: &Op, effect: Option<&Effect>) {
    let elements = effect.map(|effect| &effect.elements[..]);
    match op {
        Op::Read => trace!(cx, "read"),
        Op::Erase(position, count) => {
            trace!(cx, "erase", *position, *count);
            trace!(cx, "erase-ids", elements.map(<[Element]>::len));
        }
        Op::Type(position, string) => {
            trace!(cx, "type", *position);
            trace!(cx, "is-full", text.elements().count() + string.chars().count(), super::CHARS_MAX);
            if let Some(elements) = elements {
                let first = elements.first();
                trace!(cx, "new-ids", first.map(|first| first.id.time), first.map(|first| actor(first.writer())));
            } else {
                trace!(cx, "reject");
            }
        }
    }
}

/// Passes the markers of the merge that has turned `before` into `after`. A chain's place in the result tells what its
/// insertion has skipped: everything between it and its predecessor.
pub(super) fn merge(cx: &Cx<'_, Registered>, before: &Rga, after: &Rga) {
    trace!(cx, "merge");
    let elements: Vec<&Element> = after.elements().collect();
    let (mut known, mut is_in_chain, mut deleted) = (before.elements().peekable(), false, 0_usize);
    for (index, element) in elements.iter().enumerate() {
        let old = known.next_if(|old| old.id == element.id);
        deleted += usize::from(element.is_removed && !old.is_some_and(|old| old.is_removed));
        if old.is_none() {
            let skipped = elements[..index].iter().rev().take_while(|earlier| !element.follows(earlier)).count();
            if skipped > 0 || !is_in_chain {
                let predecessor = elements[..index - skipped].last();
                trace!(cx, "each-chain", element.id.time, actor(element.writer()));
                let time = predecessor.map_or(0, |found| found.id.time);
                trace!(cx, "find-predecessor", time, predecessor.map(|found| actor(found.writer())));
                trace!(cx, "skip-newer", skipped);
            }
        }
        is_in_chain = old.is_none();
    }
    if deleted > 0 {
        trace!(cx, "mark-deleted", deleted);
    }
}
