//! What a node keeps on disk: the two epochs, and the history as a snapshot and a log.

use super::tree::{Transaction, Tree, Zxid};
use consistory_kernel::{Chunks, Never, Storage};
use consistory_protocol_api::blocks::numbers::{partition_point, saturating_u32};
use std::rc::Rc;

#[derive(Clone, Debug, Default, Hash)]
pub(crate) struct Disk {
    /// Counts a server's starts and a worker's sessions, so that no connection or session id is used twice.
    pub(super) incarnation: u32,
    /// The last epoch that it has promised to follow: the paper's f.p.
    pub(super) accepted_epoch: u32,
    /// The last epoch whose history it has taken over: the paper's f.a.
    pub(super) current_epoch: u32,
    pub(super) snapshot: Rc<Tree>,
    log: Chunks<Transaction>,
}

/// A write to a disk.
#[derive(Clone, Debug, Hash)]
pub(crate) enum Write {
    Incarnation,
    AcceptedEpoch(u32),
    CurrentEpoch(u32),
    Append(Vec<Transaction>),
    /// Removes the transactions after a zxid.
    Truncate(Zxid),
    /// Replaces the history.
    Snapshot(Rc<Tree>),
}

impl Disk {
    /// Returns the length of the history.
    pub(super) fn count(&self) -> u32 {
        self.snapshot.count + saturating_u32(self.log.len())
    }

    pub(super) fn last_zxid(&self) -> Zxid {
        self.zxid_at(self.count())
    }

    /// Returns the transaction at a position, counted from 1, unless the snapshot covers it.
    pub(super) fn get(&self, position: u32) -> Option<Transaction> {
        self.log.get(position.checked_sub(self.snapshot.count + 1)? as usize).copied()
    }

    pub(super) fn zxid_at(&self, position: u32) -> Zxid {
        self.get(position).map_or(self.snapshot.zxid, |transaction| transaction.zxid)
    }

    /// Returns the number of transactions up to a zxid, and at least that of the snapshot.
    pub(super) fn count_up_to(&self, zxid: Zxid) -> u32 {
        partition_point(self.count(), |index| self.get(index + 1).is_none_or(|transaction| transaction.zxid <= zxid))
    }
}

impl Storage for Disk {
    type Write = Write;
    type Directive = Never;

    fn write(&mut self, write: &Write) {
        match write {
            Write::Incarnation => self.incarnation += 1,
            Write::AcceptedEpoch(epoch) => self.accepted_epoch = *epoch,
            Write::CurrentEpoch(epoch) => self.current_epoch = *epoch,
            Write::Append(transactions) => transactions.iter().for_each(|transaction| self.log.push(*transaction)),
            Write::Truncate(zxid) => self.log.truncate((self.count_up_to(*zxid) - self.snapshot.count) as usize),
            Write::Snapshot(tree) => (self.snapshot, self.log) = (Rc::clone(tree), Chunks::default()),
        }
    }
}
