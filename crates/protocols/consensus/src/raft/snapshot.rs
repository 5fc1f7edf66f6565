//! Log compaction (§7), and the `InstallSnapshot` RPC of Figure 13.

use super::message::Message;
use super::node::{Node, Write};
use super::{Mutant, Raft};
use consistory_kernel::{Cx, MarkKind, Meter, ProcessId, trace};
use consistory_protocol_api::blocks::applied_log::Unhashed;
use consistory_protocol_api::blocks::kv::Store;
use consistory_protocol_api::blocks::raft::log::{Log, Position};
use consistory_protocol_api::blocks::raft::rules::{AppendResult, number};
use consistory_protocol_api::decisions::{Decision, because};
use consistory_scene::text;
use std::rc::Rc;

/// One chunk of a snapshot.
#[derive(Clone, Debug, Hash)]
pub struct Chunk {
    /// `lastIncludedIndex` and `lastIncludedTerm`.
    pub last: Position,
    /// `offset`, in keys.
    pub offset: u32,
    /// `data[]`.
    pub data: Store,
    /// `done`.
    pub done: bool,
    /// The entries that the snapshot replaces, for the monitor.
    pub(super) replaced: Unhashed<Rc<Log>>,
}

impl Chunk {
    /// Counts the memory of a chunk in flight.
    pub(super) fn measure(&self, meter: &mut Meter) {
        self.data.measure_shared(meter);
        meter.add_shared(&self.replaced.0);
    }
}

/// A snapshot that is being sent to a follower. The leader keeps it even after taking newer snapshots; otherwise a busy
/// leader would restart the transfer forever.
#[derive(Clone, Debug, Hash)]
pub(super) struct Transfer {
    to: ProcessId,
    last: Position,
    store: Rc<Store>,
    offset: u32,
    /// See [`Chunk::replaced`]. All chunks of the transfer share it.
    pub(super) replaced: Unhashed<Rc<Log>>,
}

impl Node {
    /// "Each server takes snapshots independently, covering just the committed entries in its log."
    pub(super) fn maybe_compact(&mut self, cx: &mut Cx<'_, Raft>) {
        let every = cx.config().snapshot_every;
        if every > 0 && (self.durable.log.base + every..=self.durable.log.last_index()).contains(&self.applied) {
            trace!(cx, "snapshot", self.applied);
            let mut store = self.store.clone();
            if cx.has_mutant(Mutant::SnapshotWithoutSessions) {
                store.forget_sessions();
            }
            self.write_log(cx, Write::Snapshot(self.applied, Rc::new(store), None));
            cx.note("raft.snapshot.taken", &[("index", number(self.applied))]);
        }
    }

    /// Sends a snapshot chunk when "the leader has already discarded the next log entry that it needs to send to a
    /// follower".
    pub(super) fn send_chunk(&mut self, cx: &mut Cx<'_, Raft>, to: ProcessId, next: u32) {
        let in_progress = self.take_transfer(to).filter(|transfer| transfer.last.index >= next);
        let log = &self.durable.log;
        let transfer = in_progress.unwrap_or_else(|| {
            let last = Position { index: log.base, term: log.term(log.base).unwrap_or(0) };
            let mut replaced = log.clone();
            replaced.truncate_from(last.index + 1);
            let (store, replaced) = (Rc::clone(&self.durable.snapshot), Unhashed(Rc::new(replaced)));
            Transfer { to, last, store, offset: 0, replaced }
        });
        self.send_next(cx, transfer);
    }

    fn take_transfer(&mut self, to: ProcessId) -> Option<Transfer> {
        let index = self.outgoing.iter().position(|transfer| transfer.to == to)?;
        Some(self.outgoing.swap_remove(index))
    }

    fn send_next(&mut self, cx: &mut Cx<'_, Raft>, transfer: Transfer) {
        let Transfer { to, last, offset, .. } = transfer;
        let (data, done) = transfer.store.chunk(offset, cx.config().batch);
        let chunk = Rc::new(Chunk { last, offset, data, done, replaced: transfer.replaced.clone() });
        cx.send(to, Message::InstallSnapshot { term: self.term(), chunk });
        self.outgoing.push(transfer);
    }

    /// Handles an `InstallSnapshot` request.
    pub(super) fn on_install_snapshot(&mut self, cx: &mut Cx<'_, Raft>, from: ProcessId, term: u32, chunk: Rc<Chunk>) {
        trace!(cx, "install-snapshot", from);
        let (index, mut wanted) = (chunk.last.index, Some(0));
        if term == self.term() {
            self.follow(cx, from, term);
            wanted = self.receive(cx, chunk);
        }
        trace!(cx, "snapshot-response");
        cx.send(from, Message::Installed { term: self.term(), index, wanted });
    }

    /// Runs steps 2 to 8 of the receiver implementation, and returns the offset needed next. Snapshots with the same
    /// last index are identical, so their chunks may come from different leaders.
    fn receive(&mut self, cx: &mut Cx<'_, Raft>, chunk: Rc<Chunk>) -> Option<u32> {
        let Position { index, term } = chunk.last;
        if index <= self.durable.log.base {
            return None;
        }
        let (_, mut store) = self.incoming.take().filter(|(last, _)| *last == index).unwrap_or_default();
        let is_next_chunk = store.keys() == chunk.offset;
        if is_next_chunk {
            store.extend(&chunk.data);
        }
        if !(is_next_chunk && chunk.done) {
            if is_next_chunk {
                cx.note("raft.snapshot.part", &[]);
            }
            return Some(self.incoming.insert((index, store)).1.keys());
        }
        let keeps_log = self.durable.log.term(index) == Some(term);
        trace!(cx, "installed", index);
        because(cx, || Decision::step(text!("raft.why.installs", index)).on_entry(index.into()));
        if !keeps_log || self.applied < index {
            (self.store, self.commit, self.applied) = (store.clone(), index, index);
        }
        self.write_log(cx, Write::Snapshot(index, Rc::new(store), (!keeps_log).then_some(chunk)));
        cx.mark(MarkKind::Milestone, "raft.snapshot.installed", &[("index", number(index))]);
        None
    }

    /// Handles an `InstallSnapshot` response: sends the next chunk, or the entries after the snapshot.
    pub(super) fn on_installed(
        &mut self,
        cx: &mut Cx<'_, Raft>,
        from: ProcessId,
        term: u32,
        index: u32,
        wanted: Option<u32>,
    ) {
        let Some(offset) = wanted else {
            return self.on_appended(cx, from, term, AppendResult::Accepted { matched: index });
        };
        trace!(cx, "on-offset", from);
        let has_new_offset =
            |transfer: &Transfer| (transfer.to, transfer.last.index) == (from, index) && transfer.offset != offset;
        if term == self.term()
            && self.outgoing.iter().any(has_new_offset)
            && let Some(transfer) = self.take_transfer(from)
        {
            trace!(cx, "next-chunk");
            self.send_next(cx, Transfer { offset, ..transfer });
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use consistory_kernel::{Fingerprint, Payload};
    use consistory_protocol_api::blocks::raft::log::{Command, RaftEntry};

    /// With a rule disabled, logs that end with the same entry can differ before it.
    #[test]
    fn snapshots_of_different_logs_have_different_fingerprints() {
        let fingerprint = |terms: [u32; 2]| {
            let mut log = Log::default();
            for term in terms {
                log.append(Rc::new(RaftEntry { term, command: Command::NoOp }));
            }
            let (last, replaced) = (log.last(), Unhashed(Rc::new(log)));
            let chunk = Rc::new(Chunk { last, offset: 0, data: Store::default(), done: true, replaced });
            let mut fingerprint = Fingerprint::default();
            Message::InstallSnapshot { term: 3, chunk }.fingerprint(&mut fingerprint);
            fingerprint
        };
        assert_eq!(fingerprint([1, 3]), fingerprint([1, 3]));
        assert_ne!(fingerprint([1, 3]), fingerprint([2, 3]));
    }
}
