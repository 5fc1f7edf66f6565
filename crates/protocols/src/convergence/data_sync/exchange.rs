//! The anti-entropy exchange: finding, sending and merging the entries that differ between two peers.

use super::node::{Cause, Deed, Message, Node, Wish};
use super::table::{Entry, Write};
use super::wire::Parcel;
use super::{DataSync, Direction, Method, Mutant};
use consistory_kernel::{Cx, Fact, Map, ProcessId};
use std::rc::Rc;

impl Node {
    pub(super) fn call(&mut self, cx: &mut Cx<'_, DataSync>, peer: ProcessId) {
        let [mine, theirs] = match cx.config().method {
            Method::Full => [Wish::All, Wish::All],
            Method::Delta => [self.told[peer.index()], self.heard[peer.index()]].map(Wish::Since),
            Method::Tree => {
                let root = self.table.hash_of(1, cx.config().entries.next_power_of_two());
                return cx.send(peer, Message::Hashes(vec![(1, root)], cx.me()));
            }
        };
        self.trade(cx, peer, cx.me(), mine, theirs);
    }

    /// Requests and sends entries. The configured direction is relative to `initiator`.
    fn trade(&mut self, cx: &mut Cx<'_, DataSync>, peer: ProcessId, caller: ProcessId, mine: Wish, theirs: Wish) {
        let (inward, outward) =
            if caller == peer { (Direction::Push, Direction::Pull) } else { (Direction::Pull, Direction::Push) };
        if cx.config().direction != outward {
            cx.send(peer, Message::Ask(theirs));
        }
        if cx.config().direction != inward {
            self.give(cx, peer, mine);
        }
    }

    /// Descends the Merkle tree by one level: responds to each mismatching tree node with the hashes of its children.
    pub(super) fn on_hashes(
        &mut self,
        cx: &mut Cx<'_, DataSync>,
        from: ProcessId,
        hashes: &[(u32, u64)],
        caller: ProcessId,
    ) {
        let leaves = cx.config().entries.next_power_of_two();
        let (mut compared, mut halves, mut places) = (Vec::new(), Vec::new(), Vec::new());
        for &(branch, theirs) in hashes {
            let differs = self.table.hash_of(branch, leaves) != theirs;
            compared.push((branch, differs));
            match branch.checked_sub(leaves) {
                _ if !differs => {}
                Some(place) => places.push(place),
                None => {
                    halves.extend([2 * branch, 2 * branch + 1].map(|half| (half, self.table.hash_of(half, leaves))));
                }
            }
        }
        let differing = places.len() + halves.len() / 2;
        if differing > 0 {
            cx.note(
                "data-sync.compares",
                &[
                    ("from", Fact::Process(from)),
                    ("count", Fact::count(differing)),
                    ("total", Fact::count(hashes.len())),
                ],
            );
        }
        self.deeds.0.push(Deed::Compared([caller, if caller == from { cx.me() } else { from }], compared));
        if !halves.is_empty() {
            cx.send(from, Message::Hashes(halves, caller));
        }
        if !places.is_empty() {
            self.trade(cx, from, caller, Wish::These(places.clone()), Wish::These(places));
        }
    }

    pub(super) fn give(&mut self, cx: &mut Cx<'_, DataSync>, to: ProcessId, wish: Wish) {
        let table = &self.table;
        let (places, mut cause): (Vec<u32>, _) = match wish {
            Wish::All => ((0..cx.config().entries).collect(), Cause::Copy),
            Wish::These(places) => {
                (places.into_iter().filter(|place| table.entries.contains_key(place)).collect(), Cause::Copy)
            }
            Wish::Repair(place, change) => (vec![place], Cause::Repair(place, change)),
            Wish::Since(after) => {
                let log: Map<u32, u32> = table.entries.iter().map(|(place, (change, _))| (*change, *place)).collect();
                (log.range(after + 1..).map(|(_, place)| *place).collect(), Cause::Changes(after, after))
            }
        };
        for batch in places.chunks(cx.config().batch as usize) {
            if let (Cause::Changes(_, before), Some(last)) = (cause, batch.last()) {
                cause = Cause::Changes(before, table.entries[last].0);
            }
            let mut entries: Vec<Entry> = batch.iter().map(|place| table.entry(*place)).collect();
            for entry in entries.iter_mut().filter(|entry| !entry.versions.0.is_empty()) {
                if cx.happens(cx.config().noise) {
                    cx.note("data-sync.garbled", &[("entry", Fact::count(entry.place)), ("to", Fact::Process(to))]);
                    entry.damage();
                }
            }
            let parcel = Parcel::of(&entries);
            cx.send(to, Message::Entries(if cx.config().compression { parcel.deflated() } else { parcel }, cause));
        }
        self.deeds.0.push(Deed::Sent(places.len()));
    }

    pub(super) fn on_entries(&mut self, cx: &mut Cx<'_, DataSync>, from: ProcessId, parcel: &Parcel, cause: Cause) {
        let (before, mut is_whole) = (self.table.changes, true);
        for entry in parcel.entries().into_iter().filter(|entry| !entry.versions.0.is_empty()) {
            if entry.is_sound() || cx.is_off(Mutant::NoChecksum) {
                self.take(cx, entry);
            } else {
                cx.note("data-sync.refuses", &[("entry", Fact::count(entry.place)), ("from", Fact::Process(from))]);
                self.deeds.0.push(Deed::Refused);
                is_whole = false;
            }
        }
        if self.table.changes > before {
            cx.note(
                "data-sync.takes",
                &[("from", Fact::Process(from)), ("count", Fact::count(self.table.changes - before))],
            );
        }
        match cause {
            // A batch with a corrupt entry is not acknowledged, so it is sent again.
            _ if !is_whole => {}
            Cause::Copy => {}
            Cause::Changes(after, last) => {
                let heard = &mut self.heard[from.index()];
                if after <= *heard {
                    *heard = last.max(*heard);
                }
                cx.send(from, Message::Got(*heard));
            }
            Cause::Repair(place, change) => {
                if self.table.wanted.get(&place).is_some_and(|(since, _)| *since == change) {
                    cx.store(&mut self.table, Write::Restored(place, from));
                }
            }
        }
    }

    fn take(&mut self, cx: &mut Cx<'_, DataSync>, theirs: Entry) {
        let mine = self.table.entry(theirs.place).versions;
        let mut merged = mine.clone();
        for version in &theirs.versions.0 {
            if cx.is_off(Mutant::NoVersions) {
                merged.overwrite(version);
            } else {
                merged.keep(version);
            }
        }
        if merged != mine {
            cx.store(&mut self.table, Write::Taken(Rc::new(Entry::new(theirs.place, merged))));
        }
        self.deeds.0.push(Deed::Took(theirs));
    }
}
