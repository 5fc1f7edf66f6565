//! Anti-entropy: two owners compare Merkle trees of their shared keys, and exchange only what differs (Dynamo, §4.7).
//!
//! The leaves are equal segments of the ring. For each received hash that differs from its own, a node responds with
//! the hashes of the children or, at a leaf, with its versions.

use super::message::Message;
use super::node::Node;
use super::version::VersionSet;
use super::{Cx, Timer, ring, tombstones, why};
use consistory_kernel::{Digest, Fact, ProcessId, trace};
use consistory_protocol_api::blocks::kv::Key;
use core::hash::{Hash, Hasher};
use std::rc::Rc;

/// The numbers of the leaves. The root is 1, and the children of tree node n are 2n and 2n + 1.
const LEAVES: core::ops::Range<u32> = 16..32;

/// A key and its versions.
pub(crate) type KeyVersions = (Key, Rc<VersionSet>);

impl Node {
    /// Arms the timer of the next anti-entropy round.
    pub(super) fn schedule_anti_entropy(cx: &mut Cx<'_>) {
        let every = cx.config().anti_entropy;
        if ring::owner_count(cx.config().replicas, cx.node_count()) > 1 {
            cx.set_timer_after(Timer::Compare, every);
        }
    }

    /// Starts an anti-entropy round with the next peer, in round-robin order.
    pub(super) fn compare(&mut self, cx: &mut Cx<'_>) {
        let peers = cx.node_count() - 1;
        let peer = ProcessId((cx.me().0 + 1 + self.anti_entropy_rounds % peers) % cx.node_count());
        self.anti_entropy_rounds = self.anti_entropy_rounds.wrapping_add(1);
        let root = self.branch_hash(cx, peer, 1);
        trace!(cx, "send-root", peer);
        cx.send(peer, Message::Compare { hashes: vec![(1, root)] });
        Self::schedule_anti_entropy(cx);
    }

    /// Compares a peer's hashes with the local ones, and descends into the subtrees that differ.
    pub(super) fn on_hashes(&mut self, cx: &mut Cx<'_>, from: ProcessId, hashes: &[(u32, u64)]) {
        let differ = |(branch, hash): &&(u32, u64)| self.branch_hash(cx, from, *branch) != *hash;
        let differing: Vec<u32> = hashes.iter().filter(differ).map(|(branch, _)| *branch).collect();
        let (leaves, inner): (Vec<u32>, Vec<u32>) = differing.into_iter().partition(|branch| LEAVES.contains(branch));
        trace!(cx, "on-hashes", from);
        trace!(cx, "inner-differ", inner.len());
        if !inner.is_empty() {
            trace!(cx, "send-children");
            let below = inner.iter().flat_map(|branch| [2 * branch, 2 * branch + 1]);
            let hashes = below.map(|branch| (branch, self.branch_hash(cx, from, branch))).collect();
            cx.send(from, Message::Compare { hashes });
        }
        trace!(cx, "leaves-differ", leaves.len());
        if !leaves.is_empty() {
            trace!(cx, "send-leaves");
            let entries = self.entries_in(cx, from, &leaves);
            cx.note("quorum-store.differs", &[("from", Fact::Process(from))]);
            cx.send(from, Message::Exchange { leaves, entries, is_answer: false });
        }
    }

    /// Merges a peer's versions of some ring segments, and sends the local ones in return unless this is the response.
    pub(super) fn on_exchange(
        &mut self,
        cx: &mut Cx<'_>,
        from: ProcessId,
        leaves: Vec<u32>,
        entries: &[KeyVersions],
        is_answer: bool,
    ) {
        trace!(cx, "on-exchange", from, entries.len());
        for (key, version_set) in entries {
            // Nodes purge at different times, and would otherwise keep restoring each other's expired tombstones.
            if self.durable.copies.contains_key(key) || !tombstones::is_expired(cx, version_set) {
                self.store(cx, *key, version_set, (why::COMPARED, from));
            }
        }
        if !is_answer {
            trace!(cx, "send-back");
            let entries = self.entries_in(cx, from, &leaves);
            cx.send(from, Message::Exchange { leaves, entries, is_answer: true });
        }
    }

    fn entries_in(&self, cx: &Cx<'_>, peer: ProcessId, leaves: &[u32]) -> Vec<KeyVersions> {
        self.shared(cx, peer).filter(|(key, _)| leaves.contains(&leaf(*key))).collect()
    }

    /// Returns the local copies of the keys that `peer` also stores: those that it owns, and those whose version vector
    /// shows that it has numbered a write.
    fn shared(&self, cx: &Cx<'_>, peer: ProcessId) -> impl Iterator<Item = KeyVersions> {
        let (replicas, nodes) = (cx.config().replicas, cx.node_count());
        let entries = self.durable.copies.iter().map(|(key, version_set)| (*key, Rc::clone(version_set)));
        entries.filter(move |(key, version_set)| {
            ring::owners(*key, replicas, nodes).any(|owner| owner == peer)
                || version_set.seen.iter().any(|(actor, _)| actor.process == peer)
        })
    }

    /// Returns the hash of a tree node: of its entries if it is a leaf, otherwise of its children's hashes.
    fn branch_hash(&self, cx: &Cx<'_>, peer: ProcessId, branch: u32) -> u64 {
        let mut digest = Digest::default();
        if branch < LEAVES.start {
            for below in [2 * branch, 2 * branch + 1] {
                digest.word(self.branch_hash(cx, peer, below));
            }
        } else {
            self.entries_in(cx, peer, &[branch]).hash(&mut digest);
        }
        digest.finish()
    }
}

/// Returns the leaf that contains a key.
fn leaf(key: Key) -> u32 {
    LEAVES.start + u32::from(ring::segment(key, 16))
}
