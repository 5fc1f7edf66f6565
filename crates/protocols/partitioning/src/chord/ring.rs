//! Ring maintenance: Zave's join, stabilise (from the successor and from its predecessor), and rectify operations.

use super::lookup::Purpose;
use super::node::{Message, MonitorEvent, Node, Timer};
use super::{Cx, Mutant, why};
use consistory_kernel::{Fact, MarkKind, ProcessId, trace};
use consistory_protocol_api::blocks::applied_log::Unhashed;
use consistory_protocol_api::decisions::{Decision, because};
use consistory_scene::text;

impl Node {
    /// Initialises the successors, predecessor, fingers and keys as they would be in a stable ring.
    pub(super) fn init_stable(&mut self, cx: &mut Cx<'_>) {
        let (config, me) = (cx.config(), cx.me());
        let (circle, own) = (&config.ids.circle, config.position(me));
        let from = |position| config.initial_members_from(position);
        self.set_successors(cx, &from(own.wrapping_add(1)).take(config.replication_factor()).collect::<Vec<_>>());
        let (before, after) = circle.points.split_at(circle.points.partition_point(|(position, _)| *position < own));
        self.predecessor = after.iter().chain(before).map(|(_, id)| *id).rfind(|id| config.is_initial_member(*id));
        why::report_range(cx, self);
        for (bit, finger) in self.fingers.iter_mut().enumerate() {
            *finger = from(own.wrapping_add(1 << bit)).next().unwrap_or(me);
        }
        for (key, item) in &config.initial_keys[me.index()] {
            self.store_replica(*key, *item);
            self.monitor_events.0.push(MonitorEvent::Acknowledged(*key, *item));
        }
    }

    /// Sets the successor list, truncating it where it would wrap past this node.
    fn set_successors(&mut self, cx: &Cx<'_>, list: &[ProcessId]) {
        let (config, me) = (cx.config(), cx.me());
        let length = if cx.has_mutant(Mutant::NoSuccessorList) { 1 } else { config.replication_factor() };
        let mut successors: Vec<ProcessId> = Vec::with_capacity(length);
        for next in list.iter().take(length) {
            let continues = config.is_between(successors.last().copied().unwrap_or(me), *next, me);
            successors.push(if continues { *next } else { me });
            if !continues {
                break;
            }
        }
        if successors != self.successors {
            self.successors = successors;
            self.on_neighbours_changed(cx);
        }
    }

    fn on_neighbours_changed(&mut self, cx: &Cx<'_>) {
        self.neighbours_changed_at = Unhashed(cx.now());
        self.monitor_events.0.push(MonitorEvent::Changed);
    }

    /// Completes a join by copying the predecessor's successor list, which may still name this node's previous
    /// incarnation.
    pub(super) fn join(&mut self, cx: &mut Cx<'_>, predecessor: ProcessId, list: &[ProcessId]) {
        let mut list: Vec<ProcessId> = list.iter().copied().filter(|id| *id != cx.me()).collect();
        if list.is_empty() {
            return cx.set_timer_after(Timer::Join, cx.config().stabilise);
        }
        trace!(cx, "joined", predecessor);
        if cx.has_mutant(Mutant::Original) {
            list.truncate(1);
        } else {
            self.predecessor = Some(predecessor);
        }
        self.set_successors(cx, &list);
        cx.note("chord.joins", &[("next", Fact::Process(list[0]))]);
        (self.next_bootstrap_id, self.next_finger) = (0, 31);
        self.fix_finger(cx, true);
        self.stabilise(cx);
        let key = if cx.has_mutant(Mutant::Original) { "chord.why.joins_with_one" } else { "chord.why.joins" };
        let joins = || text!(key, own = cx.config().shown_id(cx.me()), predecessor, next = list[0]);
        because(cx, || Decision::step(joins()).on_card());
    }

    /// Creates a new ring that contains only this node.
    pub(super) fn create(&mut self, cx: &mut Cx<'_>) {
        self.monitor_events.0.push(MonitorEvent::Isolated);
        self.set_successors(cx, &[cx.me()]);
        because(cx, || Decision::step(text!("chord.why.creates")).on_card());
        cx.mark(MarkKind::Milestone, "chord.creates", &[]);
    }

    pub(super) fn stabilise(&mut self, cx: &mut Cx<'_>) {
        trace!(cx, "may-stabilise");
        if self.awaited_successor.is_none() && !cx.has_mutant(Mutant::NoStabilise) {
            trace!(cx, "stabilise", self.successors[0]);
            self.request_neighbours(cx, self.successors[0]);
        }
    }

    fn request_neighbours(&mut self, cx: &mut Cx<'_>, peer: ProcessId) {
        self.awaited_successor = Some(peer);
        cx.set_timer_after(Timer::Successor, cx.config().timeout);
        self.send_or_handle(cx, peer, Message::GetNeighbours);
    }

    pub(super) fn on_neighbours(
        &mut self,
        cx: &mut Cx<'_>,
        from: ProcessId,
        predecessor: Option<ProcessId>,
        successors: &[ProcessId],
    ) {
        trace!(cx, "neighbours", from);
        if self.predecessor == Some(from) && self.candidate_predecessor.take().is_some() {
            cx.cancel_timer(Timer::Predecessor);
        }
        if self.awaited_successor.take_if(|awaited_successor| *awaited_successor == from).is_none() {
            return;
        }
        cx.cancel_timer(Timer::Successor);
        trace!(cx, "take-successor");
        if from != self.successors[0] {
            why::report_adoption(cx, self, from);
            cx.note("chord.adopts", &[("next", Fact::Process(from))]);
        }
        self.set_successors(cx, &[&[from], successors].concat());
        let shown = |id| cx.config().shown_id(id);
        trace!(cx, "is-closer", predecessor.map(shown), shown(cx.me()), shown(from));
        if let Some(closer) = predecessor.filter(|closer| cx.config().is_between(cx.me(), *closer, from)) {
            trace!(cx, "closer", closer);
            if !cx.has_mutant(Mutant::Original) {
                return self.request_neighbours(cx, closer);
            }
            why::report_adoption(cx, self, closer);
            self.set_successors(cx, &[&[closer], &self.successors[1..]].concat());
        }
        trace!(cx, "notify", self.successors[0]);
        self.send_or_handle(cx, self.successors[0], Message::Notify);
    }

    pub(super) fn on_successor_timeout(&mut self, cx: &mut Cx<'_>) {
        let Some(unresponsive) = self.awaited_successor.take() else { return };
        if unresponsive != self.successors[0] {
            trace!(cx, "closer-timeout");
            trace!(cx, "keep-successor");
            return self.send_or_handle(cx, self.successors[0], Message::Notify);
        }
        trace!(cx, "successor-timeout", unresponsive);
        let is_last = self.successors.len() == 1;
        if is_last {
            trace!(cx, "fall-back");
            self.monitor_events.0.push(MonitorEvent::Isolated);
            if cx.has_mutant(Mutant::Original) {
                // The published protocol has no rule for this case, so the node keeps trying its failed successor.
                let keeps = || Decision::step(text!("chord.why.keeps", old = unresponsive));
                return because(cx, || keeps().missing([unresponsive]).on_card());
            }
        } else {
            trace!(cx, "next-successor", self.successors.get(1).copied());
        }
        cx.note("chord.drops", &[("next", Fact::Process(unresponsive))]);
        self.successors.remove(0);
        self.drop_fingers(cx.me(), &[unresponsive]);
        if !self.is_member() {
            // The guarantees no longer hold. Fall back to any known node: its predecessors may still lead to the right
            // successor.
            let mut known = self.fingers.into_iter().chain(self.predecessor);
            self.successors.extend(known.find(|id| ![cx.me(), unresponsive].contains(id)));
        }
        because(cx, || why::drops(self, unresponsive, is_last));
        self.on_neighbours_changed(cx);
        if self.is_member() {
            return self.stabilise(cx);
        }
        cx.mark(MarkKind::Milestone, "chord.stranded", &[]);
        (self.predecessor, self.candidate_predecessor) = (None, None);
        self.start_lookup(cx, Purpose::Join);
    }

    /// Handles a notification. The sender becomes the predecessor if it is closer than the current one, or if that one
    /// has failed.
    pub(super) fn rectify(&mut self, cx: &mut Cx<'_>, from: ProcessId) {
        trace!(cx, "notified", from);
        let shown = |id| cx.config().shown_id(id);
        trace!(cx, "rectify", shown(from), self.predecessor.map(shown), shown(cx.me()));
        match self.predecessor {
            Some(present) if present == from => trace!(cx, "is-other"),
            Some(present) if !cx.config().is_between(present, from, cx.me()) => {
                trace!(cx, "is-other");
                trace!(cx, "probe", present);
                if self.candidate_predecessor.replace(from).is_none() {
                    cx.set_timer_after(Timer::Predecessor, cx.config().timeout);
                    cx.send(present, Message::GetNeighbours);
                }
            }
            _ => {
                trace!(cx, "accept");
                self.set_predecessor(cx, from);
            }
        }
    }

    pub(super) fn set_predecessor(&mut self, cx: &mut Cx<'_>, predecessor: ProcessId) {
        trace!(cx, "set-predecessor", predecessor);
        (self.predecessor, self.candidate_predecessor) = (Some(predecessor), None);
        self.on_neighbours_changed(cx);
        why::report_range(cx, self);
        self.hand_over(cx, predecessor);
    }

    /// Leaves gracefully: hands over all keys and introduces the two neighbours to each other.
    pub(super) fn leave(&mut self, cx: &mut Cx<'_>) {
        trace!(cx, "leave");
        self.monitor_events.0.push(MonitorEvent::Leaving);
        self.hand_over_all(cx);
        let Some(next) = self.successors.first().copied() else { return };
        for neighbour in [next].into_iter().chain(self.predecessor.filter(|other| *other != next)) {
            cx.send(neighbour, Message::Goodbye { predecessor: self.predecessor, successors: self.successors.clone() });
        }
    }

    pub(super) fn on_goodbye(
        &mut self,
        cx: &mut Cx<'_>,
        from: ProcessId,
        predecessor: Option<ProcessId>,
        successors: &[ProcessId],
    ) {
        trace!(cx, "on-leave", from);
        trace!(cx, "splice");
        if self.predecessor == Some(from) {
            self.predecessor = predecessor;
            why::report_range(cx, self);
            self.on_neighbours_changed(cx);
        }
        if self.successors[0] == from && cx.config().is_within(from, cx.config().position(successors[0]), cx.me()) {
            because(cx, || Decision::step(text!("chord.why.splices", old = from, other = successors[0])).on_card());
            self.set_successors(cx, successors);
        }
    }
}
