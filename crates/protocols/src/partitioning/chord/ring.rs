//! Ring maintenance: Zave's join, stabilise (from the successor and from its predecessor), and rectify operations.

use super::lookup::Goal;
use super::node::{Deed, Message, Node, Timer};
use super::{Chord, Mutant};
use consistory_kernel::{Cx, Fact, MarkKind, ProcessId};

impl Node {
    /// Initialises the successors, predecessor, fingers and keys as they would be in a stable ring.
    pub(super) fn take_place(&mut self, cx: &mut Cx<'_, Chord>) {
        let (config, me) = (cx.config(), cx.me());
        let (circle, own) = (&config.ids.circle, config.place(me));
        let from = |place| circle.from(place).filter(|id| config.is_founder(*id));
        self.adopt(cx, &from(own.wrapping_add(1)).take(config.copies()).collect::<Vec<_>>());
        let (before, after) = circle.points.split_at(circle.points.partition_point(|(place, _)| *place < own));
        self.predecessor = after.iter().chain(before).map(|(_, id)| *id).rfind(|id| config.is_founder(*id));
        for (bit, finger) in self.fingers.iter_mut().enumerate() {
            *finger = from(own.wrapping_add(1 << bit)).next().unwrap_or(me);
        }
        for (key, item) in &config.given[me.index()] {
            self.keep(*key, *item);
            self.deeds.0.push(Deed::Acknowledged(*key, *item));
        }
    }

    /// Sets the successor list, truncating it where it would wrap past this node.
    fn adopt(&mut self, cx: &Cx<'_, Chord>, list: &[ProcessId]) {
        let (config, me) = (cx.config(), cx.me());
        let length = if cx.is_off(Mutant::NoSuccessorList) { 1 } else { config.copies() };
        let mut successors: Vec<ProcessId> = Vec::with_capacity(length);
        for next in list.iter().take(length) {
            let goes_on = config.is_between(successors.last().copied().unwrap_or(me), *next, me);
            successors.push(if goes_on { *next } else { me });
            if !goes_on {
                break;
            }
        }
        if successors != self.successors {
            self.successors = successors;
            self.deeds.0.push(Deed::Changed);
        }
    }

    /// Completes a join by copying the predecessor's successor list, which may still name this node's previous
    /// incarnation.
    pub(super) fn join(&mut self, cx: &mut Cx<'_, Chord>, predecessor: ProcessId, list: &[ProcessId]) {
        let mut list: Vec<ProcessId> = list.iter().copied().filter(|id| *id != cx.me()).collect();
        if list.is_empty() {
            return cx.wake_in(Timer::Join, cx.config().stabilise);
        }
        if cx.is_off(Mutant::Original) {
            list.truncate(1);
        } else {
            self.predecessor = Some(predecessor);
        }
        self.adopt(cx, &list);
        cx.note("chord.joins", &[("next", Fact::Process(list[0]))]);
        (self.contacts, self.next_finger) = (0, 31);
        self.fix_finger(cx, true);
        self.stabilise(cx);
    }

    /// Creates a new ring that contains only this node.
    pub(super) fn create(&mut self, cx: &mut Cx<'_, Chord>) {
        self.adopt(cx, &[cx.me()]);
        cx.mark(MarkKind::Milestone, "chord.creates", &[]);
    }

    pub(super) fn stabilise(&mut self, cx: &mut Cx<'_, Chord>) {
        if self.asked.is_none() && !cx.is_off(Mutant::NoStabilise) {
            self.ask(cx, self.successors[0]);
        }
    }

    fn ask(&mut self, cx: &mut Cx<'_, Chord>, whom: ProcessId) {
        self.asked = Some(whom);
        cx.wake_in(Timer::Successor, cx.config().timeout);
        self.tell(cx, whom, Message::Ask);
    }

    pub(super) fn on_state(
        &mut self,
        cx: &mut Cx<'_, Chord>,
        from: ProcessId,
        predecessor: Option<ProcessId>,
        successors: &[ProcessId],
    ) {
        if self.predecessor == Some(from) && self.claimant.take().is_some() {
            cx.cancel_timer(Timer::Predecessor);
        }
        if self.asked.take_if(|asked| *asked == from).is_none() {
            return;
        }
        cx.cancel_timer(Timer::Successor);
        if from != self.successors[0] {
            cx.note("chord.adopts", &[("next", Fact::Process(from))]);
        }
        self.adopt(cx, &[&[from], successors].concat());
        if let Some(closer) = predecessor.filter(|closer| cx.config().is_between(cx.me(), *closer, from)) {
            if !cx.is_off(Mutant::Original) {
                return self.ask(cx, closer);
            }
            self.adopt(cx, &[&[closer], &self.successors[1..]].concat());
        }
        self.tell(cx, self.successors[0], Message::Notify);
    }

    pub(super) fn on_silent_successor(&mut self, cx: &mut Cx<'_, Chord>) {
        let Some(silent) = self.asked.take() else { return };
        if silent != self.successors[0] {
            return self.tell(cx, self.successors[0], Message::Notify);
        }
        cx.note("chord.drops", &[("next", Fact::Process(silent))]);
        self.successors.remove(0);
        self.drop_fingers(cx.me(), &[silent]);
        if !self.is_member() {
            // The guarantees no longer hold. Fall back to any known node: its predecessors may still lead to the right
            // successor.
            self.successors
                .extend(self.fingers.into_iter().chain(self.predecessor).find(|id| ![cx.me(), silent].contains(id)));
        }
        self.deeds.0.push(Deed::Changed);
        if self.is_member() {
            return self.stabilise(cx);
        }
        cx.mark(MarkKind::Milestone, "chord.stranded", &[]);
        (self.predecessor, self.claimant) = (None, None);
        self.search(cx, Goal::Join);
    }

    /// Handles a notification. The sender becomes the predecessor if it is closer than the current one, or if that one
    /// has failed.
    pub(super) fn rectify(&mut self, cx: &mut Cx<'_, Chord>, from: ProcessId) {
        match self.predecessor {
            Some(present) if present == from => {}
            Some(present) if !cx.config().is_between(present, from, cx.me()) => {
                if self.claimant.replace(from).is_none() {
                    cx.wake_in(Timer::Predecessor, cx.config().timeout);
                    cx.send(present, Message::Ask);
                }
            }
            _ => self.follow(cx, from),
        }
    }

    pub(super) fn follow(&mut self, cx: &mut Cx<'_, Chord>, predecessor: ProcessId) {
        (self.predecessor, self.claimant) = (Some(predecessor), None);
        self.deeds.0.push(Deed::Changed);
        self.hand_over(cx, predecessor);
    }

    /// Leaves gracefully: transfers all keys to the successor and introduces the two neighbours to each other.
    pub(super) fn leave(&mut self, cx: &mut Cx<'_, Chord>) {
        let Some(next) = self.successors.first().copied() else { return };
        self.send_keys(cx, next, |_| true);
        for neighbour in [next].into_iter().chain(self.predecessor.filter(|other| *other != next)) {
            cx.send(neighbour, Message::Goodbye { predecessor: self.predecessor, successors: self.successors.clone() });
        }
    }

    pub(super) fn on_goodbye(
        &mut self,
        cx: &mut Cx<'_, Chord>,
        from: ProcessId,
        predecessor: Option<ProcessId>,
        successors: &[ProcessId],
    ) {
        if self.predecessor == Some(from) {
            self.predecessor = predecessor;
            self.deeds.0.push(Deed::Changed);
        }
        if self.successors[0] == from && cx.config().is_within(from, cx.config().place(successors[0]), cx.me()) {
            self.adopt(cx, successors);
        }
    }
}
