//! Steps whose slow disk has not done their writes yet: nobody else knows of them, and a crash undoes them.
//!
//! A node that waits for its disk does nothing else, and what its step sends leaves when the writes are done. So that
//! step has happened for others only then: the properties see the node as it was before, and judge what it has become in
//! a step of its own, [`StepKind::Disk`], which comes before everything else of its time.

use super::AnyWorld;
use crate::ProcessId;
use crate::journal::{Begin, Journal, StepKind};
use crate::machines::Writing;
use crate::queue::What;
use core::any::Any;
use std::rc::Rc;

impl AnyWorld {
    /// A node's state before a step, to be kept if its disk is slow.
    #[inline]
    pub(super) fn before_writing(&self, id: ProcessId) -> Option<Rc<dyn Any>> {
        let is_slow = self.core.processes[id].disk_delay > 0;
        if is_slow { self.machines.node(id) } else { None }
    }

    /// Judges a step once its writes are done: now, unless the disk is slow.
    pub(super) fn judge_when_written(&mut self, id: ProcessId, before: Option<Rc<dyn Any>>, journal: &mut Journal) {
        let done = self.core.processes[id].writes_until;
        if done <= self.core.time {
            self.judge(id, journal);
            return;
        }
        self.core.queue.push_disk(done, id);
        let (cause, made_at, config) = (self.core.current(), self.core.time, self.machines.config());
        self.writing.push(Writing { node: id, done, cause, made_at, config, before });
    }

    /// A slow disk has done the writes of a step.
    pub(super) fn end_writing(&mut self, id: ProcessId, journal: &mut Journal) {
        let Some(position) = self.writing.iter().position(|writing| writing.node == id) else { return };
        let late = self.writing.remove(position);
        // Neither a choice nor an effect: the digest and the ties of a moment do not count it.
        self.core.count();
        let (time, cause) = (self.core.time, late.cause);
        journal.begin(Begin { time, cause, kind: StepKind::Disk, detail: 0, actor: id, peer: id, item: 0 });
        self.judge_step(id, Some(&late), journal);
    }

    /// Judges what is being written as if it were done.
    pub(super) fn end_all_writing(&mut self, journal: &mut Journal) {
        while let Some(writing) = self.writing.first() {
            self.end_writing(writing.node, journal);
        }
    }

    /// Whether the next event is a disk's: it comes before whatever else happens at that time.
    pub(super) fn is_disk_next(&self) -> bool {
        self.core.queue.peek().is_some_and(|next| matches!(next.what, What::Written(_)))
    }
}
