//! Steps that are waiting for a slow disk. They are invisible to other processes, and a crash undoes them.
//!
//! A node goes on handling events meanwhile, but the step's messages leave only when the writes complete.
//! Until then the monitor sees the node's previous state. It checks the new state in a separate step,
//! [`StepKind::Disk`], which precedes all other events at that time.

use super::AnyWorld;
use crate::journal::{Journal, StepKind};
use crate::machines::UnsyncedStep;
use crate::queue::EventKind;
use crate::{ProcessId, StepRecord};
use core::any::Any;
use std::rc::Rc;

impl AnyWorld {
    /// Returns a snapshot of a node's state before a step, if its disk is slow.
    #[inline]
    pub(super) fn snapshot_if_slow_disk(&self, id: ProcessId) -> Option<Rc<dyn Any>> {
        let is_slow = self.core.processes[id].disk_delay > 0;
        if is_slow { self.machines.node(id) } else { None }
    }

    /// Checks the properties once a step's writes are complete, which is now unless the disk is slow.
    pub(super) fn check_when_durable(&mut self, id: ProcessId, before: Option<Rc<dyn Any>>, journal: &mut Journal) {
        let done = self.core.processes[id].writes_until;
        if done <= self.core.time {
            self.check_properties(id, journal);
            return;
        }
        self.core.queue.push_disk(done, id);
        let (cause, made_at, config) = (self.core.current(), self.core.time, self.machines.config());
        self.unsynced.push(UnsyncedStep { node: id, done, cause, made_at, config, before });
    }

    /// Completes the writes of a step on a slow disk.
    pub(super) fn complete_writes(&mut self, id: ProcessId, journal: &mut Journal) {
        let Some(position) = self.unsynced.iter().position(|step| step.node == id) else { return };
        let late = self.unsynced.remove(position);
        // This is neither a choice nor an effect, so the digest and a moment's ties do not count it.
        self.core.count();
        let (time, cause, kind) = (self.core.time, late.cause, StepKind::Disk);
        journal.begin(StepRecord { time, cause, kind, detail: 0, actor: id, peer: id, item: 0, has_notes: false });
        self.run_monitor(id, Some(&late), None, journal);
    }

    /// Checks all waiting steps as if their writes were complete.
    pub(super) fn complete_all_writes(&mut self, journal: &mut Journal) {
        while let Some(step) = self.unsynced.first() {
            self.complete_writes(step.node, journal);
        }
    }

    /// Returns whether the next event is a disk completion, which precedes all other events at its time.
    pub(super) fn is_disk_next(&self) -> bool {
        self.core.queue.peek().is_some_and(|next| matches!(next.kind, EventKind::Written(_)))
    }
}
