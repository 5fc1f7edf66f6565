//! The properties of the paper's Figure 3, checked after every step, and the counters behind the metrics.
//!
//! Each log entry carries a digest of its prefix, so each property costs a few comparisons per step.

use super::Raft;
use super::node::{Node, Role};
use consistory_kernel::{Chunks, Map, MonitorReport, NodeSet, Observation, Observer, ProcessId, Time};
use consistory_protocol_api::blocks::acknowledged_writes::{AcknowledgedWrites, Effect};
use consistory_protocol_api::blocks::applied_log::{AppliedLog, ReceivedRequest, RequestLog, Unhashed};
use consistory_protocol_api::blocks::kv::{Op, Store};
use consistory_protocol_api::blocks::raft::log::Command;
use consistory_protocol_api::{ConsensusProperty, properties};
use consistory_scene::Severity;

properties! { "raft.property." {
    /// "At most one leader can be elected in a given term" (§5.2).
    ELECTION_SAFETY = always "election-safety" from "§5.2";
    /// "A leader never overwrites or deletes entries in its log; it only appends new entries" (§5.3).
    LEADER_APPEND_ONLY = always "leader-append-only" from "§5.3";
    /// "If two logs contain an entry with the same index and term, then the logs are identical in all entries up
    /// through the given index" (§5.3).
    LOG_MATCHING = always "log-matching" from "§5.3";
    /// "If a log entry is committed in a given term, then that entry will be present in the logs of the leaders for all
    /// higher-numbered terms" (§5.4).
    ///
    /// An entry counts as committed once a majority has stored it or a later entry while being in that entry's term,
    /// whether or not the leader knows yet. It also counts once a leader considers it committed, rightly or not.
    LEADER_COMPLETENESS = always "leader-completeness" from "§5.4";
    /// "If a server has applied a log entry at a given index, no other server will ever apply a different log entry for
    /// the same index" (§5.4.3).
    STATE_MACHINE_SAFETY = always "state-machine-safety" from "§5.4.3", with_part(ConsensusProperty::Agreement);
    /// A leader is elected.
    LEADER_ELECTED = sometimes "leader-elected" from "§5.2";
    /// An entry counts as committed, in the same sense as for [`LEADER_COMPLETENESS`].
    ENTRY_COMMITTED = sometimes "entry-committed" from "§5.3";
    /// An election ends without a winner, because several candidates split the vote (§5.2).
    VOTE_SPLIT = sometimes "vote-split" from "§5.2", harmful(Severity::Setback);
    /// A server deletes an uncommitted entry that conflicts with its leader's (§5.3).
    ENTRY_OVERWRITTEN = sometimes "entry-overwritten" from "§5.3";
    /// One leader, known to a majority, whose commit index has reached the end of its log.
    PROGRESS = eventually "progress" from "§5.6", with_part(ConsensusProperty::Termination);
    /// Servers apply only no-ops and operations that a client requested, with the client's serial number.
    VALIDITY = always "validity" from "Cachin, Guerraoui, Rodrigues 2011, UC2", with_part(ConsensusProperty::Validity);
    /// No server ever applies two different entries at one index, not even after a restart.
    INTEGRITY = always "integrity" from "Cachin, Guerraoui, Rodrigues 2011, UC3", with_part(ConsensusProperty::Integrity);
    /// A snapshot equals the state that applying the compacted entries would produce (§7).
    FAITHFUL_SNAPSHOTS = always "faithful-snapshots" from "§7";
} }

/// Checks the properties during a run, and collects the metrics.
#[derive(Clone, Debug, Default, Hash)]
pub struct Monitor {
    states: Vec<ServerState>,
    leaders: Map<u32, ProcessId>,
    /// By index: the term and prefix digest of the first entry ever seen there, and when it appeared.
    entries: Chunks<KnownEntry>,
    /// By index and term: the prefix digests of entries whose term differs from the one in `entries`.
    others: Map<(u32, u32), u64>,
    committed: Chunks<Committed>,
    /// By term and server: the highest index of that term that the server stored while it was in that term.
    stored: Map<(u32, ProcessId), u32>,
    pub(super) applied: AppliedLog,
    /// The index of the first entry that a leader was seen to delete from its own log.
    pub(super) deleted: Unhashed<Option<u32>>,
    /// The index of the first applied command that no client requested.
    pub(super) unrequested: Unhashed<Option<u32>>,
    /// The writes that leaders acknowledged, and how many of them were lost.
    pub writes: AcknowledgedWrites,
    requests: RequestLog,
    /// For each server, the index of its last snapshot and the state that replaying the log up to there produces.
    replayed: Vec<(u32, Store)>,
    election: Election,
    /// Number of elections started.
    pub elections: u64,
    /// Number of terms that had several candidates and ended without a leader.
    pub split_votes: u64,
    /// For each entry, the time from its first append to its commitment, in microseconds.
    pub commit_latencies: Chunks<Time>,
    /// For each server, when it last became leader.
    pub won_at: Map<ProcessId, Time>,
    /// When the first leader was elected.
    pub(super) first_won_at: Unhashed<Option<Time>>,
}

/// A server's state after its last step.
#[derive(Clone, Copy, Debug, Default, Hash)]
struct ServerState {
    up: bool,
    term: u32,
    role_kind: RoleKind,
    length: u32,
    chain: u64,
    commit: u32,
    applied: u32,
}

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
enum RoleKind {
    #[default]
    Follower,
    Candidate,
    Leader,
}

#[derive(Clone, Copy, Debug, Hash)]
struct KnownEntry {
    term: u32,
    chain: u64,
    appeared: Time,
}

#[derive(Clone, Copy, Debug, Hash)]
struct Committed {
    chain: u64,
    /// The term of the leader that committed it.
    in_term: u32,
}

/// The latest term that had a candidate.
#[derive(Clone, Copy, Debug, Default, Hash)]
struct Election {
    term: u32,
    candidates: u16,
    won: bool,
}

impl Observer<Raft> for Monitor {
    /// Checks the server that has just taken a step.
    fn observe(&mut self, world: &Observation<'_, Raft>, report: &mut MonitorReport) {
        self.states.resize(world.nodes.len(), ServerState::default());
        self.replayed.resize_with(world.nodes.len(), Default::default);
        let me = world.changed;
        let before = self.states[me.index()];
        let Some(node) = world.node() else {
            self.states[me.index()] = ServerState::default();
            return;
        };
        if let Some(last_request) = &node.last_request.0 {
            self.requests.record(last_request);
        }
        let log = &node.durable.log;
        let now = ServerState {
            up: true,
            term: node.term(),
            role_kind: role_kind(node),
            length: log.last_index(),
            chain: log.chain(log.last_index()),
            commit: node.commit,
            applied: node.applied,
        };
        self.states[me.index()] = now;
        if (now.length, now.chain) != (before.length, before.chain) {
            self.on_log_change(world, node, before, now, report);
            self.on_store(world, node, report);
        }
        if now.role_kind == RoleKind::Candidate && (before.role_kind, before.term) != (now.role_kind, now.term) {
            self.on_candidate(now.term, report);
        }
        if now.role_kind == RoleKind::Leader && (before.role_kind != RoleKind::Leader || before.term != now.term) {
            self.on_leader(world, node, before.term, report);
        }
        if now.commit > before.commit && now.role_kind == RoleKind::Leader {
            self.on_commit(world, node, report);
        }
        if log.base != self.replayed[me.index()].0 {
            self.on_snapshot(me, node, report);
        }
        if now.applied > before.applied {
            self.on_apply(world, node, before.applied, report);
        }
    }
}

impl Monitor {
    /// Returns the index and the prefix digest of each entry that counts as committed.
    pub(super) fn committed_entries(&self) -> impl Iterator<Item = (u32, u64)> {
        (0..self.committed.len()).filter_map(|slot| Some((index_of(slot), self.committed.get(slot)?.chain)))
    }

    /// Returns the term of the entry at `index` whose prefix has the digest `chain`.
    pub(super) fn term_of(&self, index: u32, chain: u64) -> Option<u32> {
        let first = self.entries.get(index as usize - 1).filter(|known| known.chain == chain);
        let mut others = self.others.iter().filter(|((other, _), known)| *other == index && **known == chain);
        first.map(|known| known.term).or_else(|| others.next().map(|((_, term), _)| *term))
    }

    /// Checks Log Matching and Leader Append-Only.
    fn on_log_change(
        &mut self,
        world: &Observation<'_, Raft>,
        node: &Node,
        before: ServerState,
        now: ServerState,
        report: &mut MonitorReport,
    ) {
        let me = world.changed;
        let log = &node.durable.log;
        let is_extension = now.length >= before.length && log.chain(before.length) == before.chain;
        // A candidate that won in this step already counts as the leader of its term.
        if now.role_kind == RoleKind::Leader && now.term == before.term && before.role_kind != RoleKind::Follower {
            report.check(LEADER_APPEND_ONLY, is_extension, &[me]);
            self.deleted.0 = self.deleted.0.or((!is_extension).then_some(before.length));
        }
        if before.up && !is_extension {
            report.reach(ENTRY_OVERWRITTEN);
        }
        let registered = (1..=now.length).rev().find(|index| {
            let term = log.term(*index).unwrap_or(0);
            self.known_chain(*index, term) == Some(log.chain(*index))
        });
        if registered == Some(now.length) {
            // The last entry was first seen in another log, and had the same prefix there.
            report.evaluate(LOG_MATCHING);
        }
        for index in registered.unwrap_or(0) + 1..=now.length {
            let term = log.term(index).unwrap_or(0);
            let chain = log.chain(index);
            if self.known_chain(index, term).is_some_and(|known| known != chain) {
                let other = world.up().find(|(id, other)| {
                    let log = &other.durable.log;
                    *id != me && log.term(index) == Some(term) && log.chain(index) != chain
                });
                if let Some((other, _)) = other {
                    report.violate(LOG_MATCHING, &[me.min(other), me.max(other)]);
                }
            }
            self.register(index, KnownEntry { term, chain, appeared: world.time });
        }
    }

    fn on_snapshot(&mut self, me: ProcessId, node: &Node, report: &mut MonitorReport) {
        let log = &node.durable.log;
        let (last, store) = &mut self.replayed[me.index()];
        if log.base < *last {
            (*last, *store) = Default::default();
        }
        for entry in (*last + 1..=log.base).filter_map(|index| log.entry(index)) {
            if let Command::Client { client, serial, op } = entry.command {
                store.apply(client, serial, op);
            }
        }
        *last = log.base;
        report.check(FAITHFUL_SNAPSHOTS, *store == *node.durable.snapshot, &[me]);
    }

    fn known_chain(&self, index: u32, term: u32) -> Option<u64> {
        let known = self.entries.get(index as usize - 1)?;
        if known.term == term { Some(known.chain) } else { self.others.get(&(index, term)).copied() }
    }

    fn register(&mut self, index: u32, entry: KnownEntry) {
        match self.entries.get_mut(index as usize - 1) {
            None => self.entries.push(entry),
            Some(known) if known.term == entry.term => known.chain = entry.chain,
            Some(_) => {
                self.others.insert((index, entry.term), entry.chain);
            }
        }
    }

    /// Counts an election. A term with several candidates and no winner counts as a split vote once the next one
    /// starts.
    fn on_candidate(&mut self, term: u32, report: &mut MonitorReport) {
        self.elections += 1;
        if term > self.election.term {
            if self.election.candidates > 1 && !self.election.won {
                self.split_votes += 1;
                report.reach(VOTE_SPLIT);
            }
            self.election = Election { term, candidates: 0, won: false };
        }
        if term == self.election.term {
            self.election.candidates += 1;
        }
    }

    /// Checks Election Safety, and Leader Completeness for the new leader.
    fn on_leader(&mut self, world: &Observation<'_, Raft>, node: &Node, term_before: u32, report: &mut MonitorReport) {
        let (me, term) = (world.changed, node.term());
        if term_before < term {
            // In a single-server cluster, the election starts and ends in one step.
            self.on_candidate(term, report);
        }
        report.reach(LEADER_ELECTED);
        self.first_won_at.0.get_or_insert(world.time);
        self.won_at.insert(me, world.time);
        if term == self.election.term {
            self.election.won = true;
        }
        let is_first_leader = self.leaders.is_empty();
        let first = *self.leaders.entry(term).or_insert(me);
        if !is_first_leader {
            report.check(ELECTION_SAFETY, first == me, &[first.min(me), first.max(me)]);
        }
        self.writes.compare(|index| node.durable.log.chain(index), report);
        let earlier = (0..self.committed.len()).rev().find_map(|slot| {
            let committed = self.committed.get(slot)?;
            (committed.in_term < term).then_some((slot, committed.chain))
        });
        if let Some((slot, chain)) = earlier {
            report.check(LEADER_COMPLETENESS, node.durable.log.chain(index_of(slot)) == chain, &[me]);
        }
    }

    /// Records as committed the last entry that a majority has stored in that entry's term, and all before it (§5.4.2).
    fn on_store(&mut self, world: &Observation<'_, Raft>, node: &Node, report: &mut MonitorReport) {
        let last = node.durable.log.last();
        if last.term != node.term() {
            return;
        }
        let own = self.stored.entry((last.term, world.changed)).or_default();
        *own = last.index.max(*own);
        let stored_by = |(id, _)| self.stored.get(&(last.term, ProcessId(id))).copied().unwrap_or(0);
        let mut stored: Vec<u32> = (0..).zip(world.nodes).map(stored_by).collect();
        stored.sort_unstable();
        // A majority has stored at least the median index.
        let index = stored[(stored.len() - 1) / 2].min(last.index);
        if node.durable.log.term(index) == Some(last.term) {
            self.commit(world, node, index, report);
        }
    }

    /// Records the entries that a leader considers committed, and their commit latencies.
    fn on_commit(&mut self, world: &Observation<'_, Raft>, node: &Node, report: &mut MonitorReport) {
        for slot in self.commit_latencies.len()..node.commit as usize {
            let appeared = self.entries.get(slot).map_or(world.time, |entry| entry.appeared);
            self.commit_latencies.push(world.time - appeared);
        }
        self.commit(world, node, node.commit, report);
    }

    /// Records the entries up to `index` as committed in `node`'s term, and checks that leaders of higher terms have
    /// them.
    fn commit(&mut self, world: &Observation<'_, Raft>, node: &Node, index: u32, report: &mut MonitorReport) {
        let log = &node.durable.log;
        let known = self.committed.len();
        for slot in known..index as usize {
            self.committed.push(Committed { chain: log.chain(index_of(slot)), in_term: node.term() });
        }
        if self.committed.len() == known {
            return;
        }
        report.reach(ENTRY_COMMITTED);
        let chain = log.chain(index);
        for (id, other) in world.up() {
            if other.is_leader() && other.term() > node.term() {
                report.check(LEADER_COMPLETENESS, other.durable.log.chain(index) == chain, &[id]);
            }
        }
    }

    /// Checks State Machine Safety, Validity and Integrity, treating each index as one consensus instance.
    fn on_apply(&mut self, world: &Observation<'_, Raft>, node: &Node, from: u32, report: &mut MonitorReport) {
        let log = &node.durable.log;
        if self.applied.contains(from + 1) {
            report.evaluate(STATE_MACHINE_SAFETY);
        }
        if self.applied.was_applied_by(world.changed, from + 1) {
            report.evaluate(INTEGRITY);
        }
        for index in from + 1..=node.applied {
            let command = log.entry(index).map(|entry| entry.command);
            if let Some(Command::Client { client, serial, op }) = command {
                let is_requested = self.requests.has(&ReceivedRequest { client, serial, op });
                report.check(VALIDITY, is_requested, &[world.changed]);
                self.unrequested.0 = self.unrequested.0.or((!is_requested).then_some(index));
                if node.is_leader() && !matches!(op, Op::Read(_)) {
                    let effect = Effect::of(&node.store, client, serial, op);
                    self.writes.record(index, log.chain(index), effect, report);
                }
            }
            let difference = self.applied.apply(world.changed, index, log.chain(index));
            if difference.from_itself {
                report.violate(INTEGRITY, &[world.changed]);
            }
            if let Some(first) = difference.from_first {
                let holder = world.up().find(|(_, node)| node.durable.log.chain(index) == first);
                let nodes: NodeSet = holder.map(|(id, _)| id).into_iter().collect();
                report.violate(STATE_MACHINE_SAFETY, &nodes.with(world.changed).to_vec());
            }
        }
    }
}

fn role_kind(node: &Node) -> RoleKind {
    match node.role {
        Role::Follower => RoleKind::Follower,
        Role::Candidate { .. } => RoleKind::Candidate,
        Role::Leader { .. } => RoleKind::Leader,
    }
}

fn index_of(slot: usize) -> u32 {
    u32::try_from(slot).unwrap_or(u32::MAX - 1) + 1
}
