//! The schedules in which a client notices that one of Raft's rules is missing. Sections and figures are those of
//! Ongaro and Ousterhout, "In Search of an Understandable Consensus Algorithm" (extended version).

use super::Schedule;
use super::cluster::{Cluster, Link};
use crate::contract::Op;
use consistory_kernel::{DiskOutcome, Edit, MessageAction, ProcessId, Time};
use std::collections::BTreeSet;

const NODES: [ProcessId; Schedule::NODES as usize] = [ProcessId(0), ProcessId(1), ProcessId(2)];
/// The key whose write shows that there is a leader.
const FIRST_KEY: u32 = 0;
/// The key whose write a faulty program loses.
const LOST_KEY: u32 = 1;
const OTHER_KEY: u32 = 2;
/// The number of old entries in Figure 8. A leader that sends at most so many at once sends them without its no-op.
const OLD_ENTRIES: u32 = 4;
/// The number of election timeouts in which the only node that can win an election usually does.
const ELECTION_ROUNDS: Time = 5;

/// What happens to the voter between the requests of two candidates.
#[derive(Clone, Copy, PartialEq)]
pub(super) enum Voter {
    StaysUp,
    Restarts,
}

/// Both followers ask the old leader for its vote in the same term (§5.2). If both get it, each commits another entry
/// with the same index and term.
pub(super) async fn two_candidates(cluster: &Cluster, between: Voter) {
    let voter = find_leader(cluster).await;
    let [one, other] = peers(voter);
    for (from, to) in [(one, other), (other, one), (voter, one), (voter, other)] {
        cluster.apply(Edit::Cut(from, to));
    }
    cluster.settle().await;

    // The first follower to send anything is a candidate.
    let first = cluster.departure(|link| link.to == voter).await.from;
    let second = third(voter, first);
    cluster.apply(Edit::Mend(voter, first));
    cluster.delivery(|link| link == Link { from: first, to: voter }).await;
    cluster.apply(Edit::Mend(voter, second));
    // An entry of the winner would put the second candidate's log behind the voter's.
    cluster.apply(Edit::Cut(first, voter));
    cluster.delivery(|link| link.to == first).await;
    if between == Voter::Restarts {
        cluster.apply(Edit::Crash(voter, DiskOutcome::Kept));
        cluster.apply(Edit::Restart(voter));
    }

    cluster.delivery(|link| link.to == second).await;
    cluster.settle().await;
    cluster.retry(&[second, voter], write(LOST_KEY)).await;
    cluster.isolate(second);
    cluster.apply(Edit::Mend(first, voter));
    cluster.retry(&[first, voter], read(LOST_KEY)).await;
}

/// A follower gets an `AppendEntries` after a later one (§5.3), and then the leader is isolated. If the follower has
/// truncated its log without a conflict, no remaining node has the last committed entry.
pub(super) async fn late_append(cluster: &Cluster) {
    let leader = find_leader(cluster).await;
    let [follower, outsider] = peers(leader);
    let appends = Link { from: leader, to: follower };
    cluster.isolate(outsider);
    // Just after a heartbeat, the next message has the new entry.
    cluster.delivery(|link| link == appends).await;
    cluster.intercept(appends, MessageAction::Hold);
    cluster.attempt(leader, write(OTHER_KEY)).await;
    cluster.retry(&[leader, follower], write(LOST_KEY)).await;

    cluster.intercept(appends, MessageAction::Release);
    cluster.intercept(appends, MessageAction::Deliver);
    cluster.delivery(|link| link == appends).await;
    cluster.isolate(leader);
    cluster.retry(&[follower, outsider], read(LOST_KEY)).await;
}

/// Figure 8 on three nodes (§5.4.2): entries of an old term reach a majority, and are overwritten all the same.
pub(super) async fn figure_8(cluster: &Cluster) {
    // (a) The leader appends entries that no other node gets.
    let old = find_leader(cluster).await;
    let isolated_at = cluster.now();
    cluster.isolate(old);
    let writer = cluster.request(old, write(LOST_KEY)).await;
    for _ in 1..OLD_ENTRIES {
        cluster.request(old, read(FIRST_KEY)).await;
    }

    // (b) So does its successor.
    let Link { from: rival, to: voter } = cluster.delivery(|link| link.from != old && link.to != old).await;
    let election_timeout = cluster.now() - isolated_at;
    cluster.delivery(|link| link.to == rival).await;
    cluster.isolate(rival);
    cluster.settle().await;
    cluster.request(rival, write(OTHER_KEY)).await;

    // (c) The old leader has a longer log than the voter, is elected again, and replicates its entries.
    cluster.success(writer, ELECTION_ROUNDS * election_timeout).await;

    // (d) The rival's last entry has a later term than those, so it is elected again and replaces them.
    cluster.isolate(old);
    cluster.sleep(election_timeout).await;
    cluster.retry(&[rival, voter], read(LOST_KEY)).await;

    // A node that has applied the old entries skips the rival's, even if no client was told of them.
    cluster.retry(&[rival, voter], read(OTHER_KEY)).await;
    for _ in 0..OLD_ENTRIES {
        cluster.attempt(rival, read(FIRST_KEY)).await;
    }
    cluster.isolate(rival);
    cluster.sleep(2 * election_timeout).await;
    cluster.retry(&[voter, old], read(OTHER_KEY)).await;
}

/// Waits until the cluster serves requests, and returns the node that then sends to both others.
async fn find_leader(cluster: &Cluster) -> ProcessId {
    cluster.retry(&NODES, write(FIRST_KEY)).await;
    // One request of each type must succeed, even if the time limit ends the run during the faults.
    cluster.retry(&NODES, read(FIRST_KEY)).await;
    cluster.settle().await;
    let mut used = BTreeSet::new();
    let completes_broadcast = |link: Link| {
        used.insert(link);
        used.contains(&Link { to: third(link.from, link.to), ..link })
    };
    cluster.delivery(completes_broadcast).await.from
}

fn peers(node: ProcessId) -> [ProcessId; 2] {
    [1, 2].map(|offset| ProcessId((node.0 + offset) % Schedule::NODES))
}

fn third(one: ProcessId, other: ProcessId) -> ProcessId {
    let [next, last] = peers(one);
    if next == other { last } else { next }
}

fn write(key: u32) -> Op {
    Op::Write { key, value: 1 }
}

fn read(key: u32) -> Op {
    Op::Read { key: Some(key), is_final: false }
}
