//! The anti-entropy exchange: finding, sending and merging the entries that differ between two peers.

use super::node::{Message, MonitorEvent, Node, Purpose, Selection};
use super::table::{TableEntry, Write};
use super::wire::{self, Batch};
use super::{Cx, Direction, Method, Mutant, notes, why};
use crate::identity::Record;
use crate::tracing;
use consistory_kernel::{ChoiceEnum, Fact, ProcessId, trace};
use consistory_protocol_api::decisions::{Decision, because};
use consistory_scene::text;
use std::rc::Rc;

impl Node {
    pub(super) fn start_exchange(&mut self, cx: &mut Cx<'_>, peer: ProcessId) {
        because(cx, || why::syncs(cx, peer));
        // The peer would not push again what was acknowledged before the loss.
        if cx.config().method == Method::Delta && self.table.identity.has_lost_disk() {
            cx.send(peer, Message::Ack(self.received_up_to[peer.index()]));
        }
        let selections = match cx.config().method {
            Method::Full => {
                trace!(cx, "sync-full", peer);
                [Selection::All, Selection::All]
            }
            Method::Delta => {
                let acked = self.acked_up_to[peer.index()];
                let received = self.received_up_to[peer.index()];
                trace!(cx, "sync-delta", peer);
                trace!(cx, "since", acked, received);
                [acked, received].map(Selection::Since)
            }
            Method::Tree => {
                trace!(cx, "sync-tree", peer);
                let root = self.table.hash_of(1, cx.config().entries.next_power_of_two());
                return cx.send(peer, Message::Hashes(vec![(1, root)], cx.me()));
            }
        };
        self.exchange(cx, peer, cx.me(), selections);
    }

    /// Requests and sends entries. The configured direction is relative to `initiator`.
    fn exchange(&mut self, cx: &mut Cx<'_>, peer: ProcessId, initiator: ProcessId, [local, remote]: [Selection; 2]) {
        let (inward, outward) =
            if initiator == peer { (Direction::Push, Direction::Pull) } else { (Direction::Pull, Direction::Push) };
        trace!(cx, "exchange", peer);
        trace!(cx, "flows-in", cx.config().direction.choice().name);
        if cx.config().direction != outward {
            trace!(cx, "request-entries");
            cx.send(peer, Message::Request(remote));
        }
        trace!(cx, "flows-out", cx.config().direction.choice().name);
        if cx.config().direction != inward {
            trace!(cx, "offer-entries");
            self.send_entries(cx, peer, local);
        }
    }

    /// Descends the Merkle tree by one level: responds to each mismatching tree node with the hashes of its children.
    pub(super) fn on_hashes(&mut self, cx: &mut Cx<'_>, from: ProcessId, hashes: &[(u32, u64)], initiator: ProcessId) {
        let leaves = cx.config().entries.next_power_of_two();
        let with_hash = |branch| (branch, self.table.hash_of(branch, leaves));
        let mut compared = Vec::new();
        let mut children = Vec::new();
        let mut indices = Vec::new();
        for &(branch, remote) in hashes {
            let differs = self.table.hash_of(branch, leaves) != remote;
            compared.push((branch, differs));
            match branch.checked_sub(leaves) {
                _ if !differs => {}
                Some(index) => indices.push(index),
                None => children.extend([2 * branch, 2 * branch + 1].map(with_hash)),
            }
        }
        let differing = indices.len() + children.len() / 2;
        trace!(cx, "hashes", from, hashes.len());
        trace!(cx, "skip-equal", hashes.len() - differing);
        because(cx, || why::compares(cx, from, [differing, hashes.len()], &indices));
        if differing > 0 {
            let (count, total) = (Fact::count(differing), Fact::count(hashes.len()));
            cx.note(notes::COMPARES, &[("from", Fact::Process(from)), ("count", count), ("total", total)]);
        }
        let responder = if initiator == from { cx.me() } else { from };
        self.monitor_events.0.push(MonitorEvent::Compared([initiator, responder], compared));
        trace!(cx, "inner-differ", children.len() / 2);
        if !children.is_empty() {
            trace!(cx, "descend");
            cx.send(from, Message::Hashes(children, initiator));
        }
        trace!(cx, "leaves-differ", indices.len());
        if !indices.is_empty() {
            trace!(cx, "exchange-leaves");
            self.exchange(cx, from, initiator, [indices.clone(), indices].map(Selection::Indices));
        }
    }

    pub(super) fn send_entries(&mut self, cx: &mut Cx<'_>, to: ProcessId, selection: Selection) {
        let table = &self.table;
        let is_found_by_tree = matches!(selection, Selection::Indices(_));
        let (indices, mut purpose): (Vec<u32>, _) = match selection {
            Selection::All => ((0..cx.config().entries).collect(), Purpose::Copy),
            Selection::Indices(indices) => {
                (indices.into_iter().filter(|index| table.entries.contains_key(index)).collect(), Purpose::Copy)
            }
            Selection::Repair(index, change) => (vec![index], Purpose::Repair(index, change)),
            Selection::Since(after) => {
                // The sequence numbers restart on a new disk, so `after` may refer to a change from before the loss.
                let after = if table.identity.has_lost_disk() { 0 } else { after };
                let mut log: Vec<_> = table.entries.iter().map(|(index, (change, _))| (*change, *index)).collect();
                log.retain(|(change, _)| *change > after);
                log.sort_unstable();
                (log.iter().map(|(_, index)| *index).collect(), Purpose::Changes(after, after))
            }
        };
        trace!(cx, "send-entries", indices.len());
        for batch in indices.chunks(cx.config().batch as usize) {
            if let (Purpose::Changes(_, before), Some(last)) = (purpose, batch.last()) {
                purpose = Purpose::Changes(before, table.entries[last].0);
            }
            let mut entries: Vec<TableEntry> = batch.iter().map(|index| table.entry(*index)).collect();
            for entry in entries.iter_mut().filter(|entry| !entry.versions.0.is_empty()) {
                if cx.random_bool(cx.config().noise) {
                    cx.note("data-sync.garbled", &[("entry", Fact::count(entry.index)), ("to", Fact::Process(to))]);
                    entry.corrupt();
                }
            }
            let encoded = Batch::encode(&entries);
            let message = Message::Entries(if cx.config().compression { encoded.deflated() } else { encoded }, purpose);
            if is_found_by_tree {
                self.monitor_events.0.push(MonitorEvent::SentDifferences { to, bytes: message.size() });
            }
            trace!(cx, "send-batch");
            cx.send(to, message);
        }
        self.monitor_events.0.push(MonitorEvent::Sent(indices.len()));
    }

    pub(super) fn on_entries(&mut self, cx: &mut Cx<'_>, from: ProcessId, encoded: &Batch, purpose: Purpose) {
        trace!(cx, "entries", from);
        let before = self.table.changes;
        let mut is_complete = true;
        for entry in encoded.entries().into_iter().filter(|entry| !entry.versions.0.is_empty()) {
            trace!(cx, "is-corrupt", entry.index, wire::checksum(entry.index, &entry.versions), entry.checksum);
            if entry.is_intact() || cx.has_mutant(Mutant::NoChecksum) {
                trace!(cx, "merge-entry");
                self.merge_entry(cx, from, purpose, entry);
            } else {
                trace!(cx, "reject-entry");
                because(cx, || Decision::step(text!("data-sync.refuses", entry = entry.index, from)));
                cx.note("data-sync.refuses", &[("entry", Fact::count(entry.index)), ("from", Fact::Process(from))]);
                self.monitor_events.0.push(MonitorEvent::Rejected);
                is_complete = false;
            }
        }
        let count = self.table.changes - before;
        if count > 0 {
            cx.note("data-sync.takes", &[("from", Fact::Process(from)), ("count", Fact::count(count))]);
        }
        if count > 1 {
            let decision = || Decision::cause(text!("data-sync.why.takes_many", count, from)).on_card();
            because(cx, || why::after_comparison(cx, from, purpose, decision()));
        }
        trace!(cx, "is-acknowledged");
        match purpose {
            // A batch with a corrupt entry is not acknowledged, so it is sent again.
            _ if !is_complete => {}
            Purpose::Copy => {}
            Purpose::Changes(after, last) => {
                let received_up_to = &mut self.received_up_to[from.index()];
                if after <= *received_up_to {
                    *received_up_to = last.max(*received_up_to);
                }
                trace!(cx, "acknowledge", *received_up_to);
                cx.send(from, Message::Ack(*received_up_to));
            }
            Purpose::Repair(index, change) => {
                if self.table.pending_repairs.get(&index).is_some_and(|(since, _)| *since == change) {
                    trace!(cx, "repaired", index);
                    cx.apply_and_persist(&mut self.table, Record::Data(Write::Restored(index, from)));
                    because(cx, || why::repairs(cx, &self.table, index));
                }
            }
        }
    }

    fn merge_entry(&mut self, cx: &mut Cx<'_>, from: ProcessId, purpose: Purpose, remote: TableEntry) {
        let local = self.table.entry(remote.index).versions;
        let mut merged = local.clone();
        for version in &remote.versions.0 {
            tracing::insert_version(cx, &merged, version, cx.has_mutant(Mutant::NoVersions));
            if cx.has_mutant(Mutant::NoVersions) {
                merged.overwrite(version);
            } else {
                merged.insert(version);
            }
        }
        if remote.versions != local {
            because(cx, || why::after_comparison(cx, from, purpose, why::merges(cx, from, &remote, [&local, &merged])));
        }
        if merged != local {
            let entry = Rc::new(TableEntry::new(remote.index, merged));
            cx.apply_and_persist(&mut self.table, Record::Data(Write::Merged(entry)));
        }
        self.monitor_events.0.push(MonitorEvent::Merged(remote));
    }
}
