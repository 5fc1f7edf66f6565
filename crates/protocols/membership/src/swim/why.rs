//! The decisions that explain a run.

use super::Swim;
use super::members::{MemberState, Update};
use super::node::{MonitorEvent, Node};
use crate::detection::{self, Status};
use consistory_kernel::{Cx, ProcessId, Time};
use consistory_protocol_api::decisions::{Decision, because};
use consistory_scene::{Arg, text};

/// Makes a decision the source of this node's entry for a member, and of the updates that it originates.
pub(super) fn entry(cx: &Cx<'_, Swim>, decision: Decision, member: ProcessId, state: MemberState) -> Decision {
    detection::verdict(decision, cx.me(), member).sets((cx.me(), member, state))
}

/// Explains the verdict after a probe without an Ack.
pub(super) fn probe_fails(cx: &Cx<'_, Swim>, other: ProcessId, state: MemberState, was_indirect: bool) -> Decision {
    let key = match state.1 {
        Status::Dead => "swim.why.declares_at_once",
        _ if was_indirect => "swim.why.suspects",
        _ => "swim.why.suspects_directly",
    };
    let decision = entry(cx, Decision::step(text!(key, other)).suspecting(other), other, state);
    if was_indirect { decision.uses(cx.me()) } else { decision }
}

/// Explains the verdict on a member that has been suspected for as long as `timeout`.
pub(super) fn declares(cx: &Cx<'_, Swim>, other: ProcessId, incarnation: u32, timeout: Time) -> Decision {
    let decision = Decision::step(text!("swim.why.declares", other, time = Arg::Time(timeout)));
    entry(cx, decision.suspecting(other).uses((cx.me(), other)), other, (incarnation, Status::Dead))
}

/// Explains a new incarnation that answers an update about this node.
pub(super) fn refutes(cx: &Cx<'_, Swim>, Update { subject, state, source }: Update) -> Decision {
    let text = text!("swim.why.refutes", source, old = state.0, new = state.0 + 1);
    entry(cx, Decision::step(text), subject, (state.0 + 1, Status::Alive)).uses((source, subject, state))
}

/// Explains what the updates on a message from `from` have changed.
pub(super) fn report_gossip(cx: &Cx<'_, Swim>, node: &Node, from: ProcessId) {
    let mut has_cleared = false;
    for event in &node.monitor_events.0 {
        has_cleared |= matches!(event, MonitorEvent::Refuted);
        let MonitorEvent::Applied { before, update: Update { subject: other, state, source } } = *event else {
            continue;
        };
        let decision = match state.1 {
            _ if state < before => Decision::cause(text!("swim.why.hears_outdated", other, from)),
            Status::Alive if before.1 == Status::Alive => continue,
            Status::Alive => Decision::cause(text!("swim.why.hears_alive", other, old = before.0, new = state.0)),
            Status::Suspect => Decision::cause(text!("swim.why.hears_suspect", other, from)),
            Status::Dead => Decision::cause(text!("swim.why.hears_dead", other, from)),
        };
        has_cleared |= state.1 == Status::Alive;
        because(cx, || entry(cx, decision, other, state).uses((source, other, state)));
    }
    if has_cleared {
        detection::recall_verdicts(cx, node);
    }
}
