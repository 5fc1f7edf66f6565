//! Log replication (§5.3) and commitment (§5.4.2).

use super::election::number;
use super::log::{Command, Entry, Log, Position};
use super::message::{Message, Outcome};
use super::mutants::Mutant;
use super::node::{Node, Progress, Role, Write};
use super::{Raft, Timer};
use crate::blocks::kv::Op;
use consistory_kernel::{Answer, Cx, Fact, MarkKind, ProcessId, Protocol};
use core::hash::Hash;
use std::rc::Rc;

/// Maximum number of responses without progress that trigger another send. Without a limit, each heartbeat would start
/// one more endless exchange with a server that is never fully up to date.
const REPEATED_MAX: u8 = 64;

impl Node {
    /// "If command received from client: append entry to local log, respond after entry applied to state machine."
    pub(super) fn append_as_leader(&mut self, cx: &mut Cx<'_, Raft>, command: Command) {
        let entry = Entry { term: self.durable.term, command };
        self.write_log(cx, Write::Append(Rc::new(entry)));
        note_append(cx, entry, self.durable.log.last_index());
        self.maybe_advance_commit(cx);
        for peer in cx.peers() {
            self.send_entries(cx, peer, Sending::UnlessAwaiting);
        }
    }

    /// Sends `AppendEntries` to every peer, with any entries it lacks: "send heartbeats during idle periods".
    pub(super) fn on_heartbeat(&mut self, cx: &mut Cx<'_, Raft>) {
        for peer in cx.peers() {
            self.send_entries(cx, peer, Sending::Always);
        }
        let heartbeat = cx.config().heartbeat;
        cx.set_timer(Timer::Heartbeat, heartbeat..=heartbeat);
    }

    /// Sends `AppendEntries` "with log entries starting at nextIndex".
    fn send_entries(&mut self, cx: &mut Cx<'_, Raft>, peer: ProcessId, sending: Sending) {
        let Role::Leader { progress } = &mut self.role else { return };
        let Progress { next, awaiting, .. } = &mut progress[peer.index()];
        if *awaiting && sending == Sending::UnlessAwaiting {
            return;
        }
        let log = &self.durable.log;
        if *next <= log.base {
            *awaiting = true;
            let next = *next;
            return self.send_chunk(cx, peer, next);
        }
        let previous = Position { index: *next - 1, term: log.term(*next - 1).unwrap_or(0) };
        let entries = log.entries_from(*next, cx.config().batch);
        *awaiting = !entries.is_empty();
        cx.send(peer, Message::AppendEntries { term: self.durable.term, previous, entries, commit: self.commit });
    }

    /// Handles an `AppendEntries` request.
    pub(super) fn on_append_entries(
        &mut self,
        cx: &mut Cx<'_, Raft>,
        from: ProcessId,
        term: u32,
        previous: Position,
        entries: &[Rc<Entry>],
        commit: u32,
    ) {
        if term < self.durable.term {
            cx.note("raft.append.stale", &[("leader", Fact::Process(from)), ("term", number(term))]);
            cx.send(from, Message::Appended { term: self.durable.term, outcome: Outcome::Stale });
            return;
        }
        self.recognise(cx, from, term);
        let outcome = self.accept(cx, from, previous, entries, commit);
        cx.send(from, Message::Appended { term, outcome });
    }

    /// Accepts `from` as the leader of the current term, and resets the election timer.
    pub(super) fn recognise(&mut self, cx: &mut Cx<'_, Raft>, from: ProcessId, term: u32) {
        if let Role::Candidate { .. } = self.role {
            cx.cancel_timer(Timer::VoteRetry);
            cx.note("raft.recognised", &[("leader", Fact::Process(from)), ("term", number(term))]);
        }
        self.role = Role::Follower;
        self.leader = Some(from);
        Self::reset_election_timer(cx);
    }

    /// Runs steps 2 to 5 of the `AppendEntries` receiver implementation.
    fn accept(
        &mut self,
        cx: &mut Cx<'_, Raft>,
        from: ProcessId,
        previous: Position,
        entries: &[Rc<Entry>],
        commit: u32,
    ) -> Outcome {
        // What a snapshot has replaced is committed, and so the same as the leader's.
        let base = self.durable.log.base;
        let found = if previous.index < base { Some(previous.term) } else { self.durable.log.term(previous.index) };
        // Where its log ends before that entry there is nothing to check, and no place for what follows.
        let is_unchecked = found.is_some() && cx.is_off(Mutant::SkipConsistencyCheck);
        if found != Some(previous.term) && !is_unchecked {
            return reject(cx, &self.durable.log, from, previous, found);
        }
        if cx.is_off(Mutant::TruncateAlways) && self.durable.log.last_index() > previous.index {
            self.write_log(cx, Write::Truncate { from: previous.index + 1 });
        }
        for (index, entry) in (previous.index + 1..).zip(entries).filter(|(index, _)| *index > base) {
            match self.durable.log.term(index) {
                Some(term) if term == entry.term => continue,
                Some(term) => {
                    let facts = [("index", number(index)), ("old", number(term)), ("new", number(entry.term))];
                    cx.note("raft.append.conflict", &facts);
                    self.write_log(cx, Write::Truncate { from: index });
                    if cx.is_off(Mutant::TrustLogOnRestart) {
                        self.commit = self.commit.min(index - 1);
                        self.applied = self.applied.min(index - 1);
                    }
                }
                None => {}
            }
            self.write_log(cx, Write::Append(Rc::clone(entry)));
        }
        let matched = previous.index + u32::try_from(entries.len()).unwrap_or(u32::MAX);
        if let Some(last) = entries.last() {
            let facts = [("index", number(matched)), ("term", number(last.term)), ("leader", Fact::Process(from))];
            cx.note("raft.append.accepted", &facts);
        }
        self.commit = self.commit.max(commit.min(matched)).min(self.durable.log.last_index());
        self.apply_committed(cx);
        if cx.is_off(Mutant::ApplyUncommitted) {
            self.apply_up_to(cx, matched);
        }
        Outcome::Accepted { matched }
    }

    /// Handles an `AppendEntries` response: updates nextIndex and matchIndex, or decrements nextIndex and retries.
    pub(super) fn on_appended(&mut self, cx: &mut Cx<'_, Raft>, from: ProcessId, term: u32, outcome: Outcome) {
        let log = &self.durable.log;
        let Role::Leader { progress } = &mut self.role else { return };
        if term != self.durable.term {
            return;
        }
        let about = &mut progress[from.index()];
        match outcome {
            Outcome::Accepted { matched } => {
                let grows = matched > about.matched;
                about.matched = about.matched.max(matched);
                about.next = about.next.max(about.matched + 1);
                let more = log.last_index() >= about.next;
                about.repeated.0 = if more { about.repeated.0.saturating_add(u8::from(!grows)) } else { 0 };
                if !grows && about.repeated.0 > REPEATED_MAX {
                    return;
                }
                about.awaiting = false;
                if grows {
                    self.maybe_advance_commit(cx);
                }
                if more {
                    self.send_entries(cx, from, Sending::Always);
                }
            }
            Outcome::Rejected { previous, conflict, first } => {
                // A response to an older request says nothing about the current nextIndex.
                if previous + 1 != about.next {
                    return;
                }
                let known = conflict.and_then(|term| log.last_of_term(term, previous));
                about.next = known.map_or(first, |last| last + 1).clamp(1, previous.max(1));
                let facts = [("follower", Fact::Process(from)), ("next", number(about.next))];
                cx.note("raft.backed_up", &facts);
                self.send_entries(cx, from, Sending::Always);
            }
            Outcome::Stale => {}
        }
    }

    /// Advances the leader's `commitIndex` as far as a quorum allows, and applies the newly committed entries.
    pub(super) fn maybe_advance_commit(&mut self, cx: &mut Cx<'_, Raft>) {
        let Role::Leader { progress } = &mut self.role else { return };
        let log = &self.durable.log;
        progress[cx.me().index()].matched = log.last_index();
        let quorum = Self::quorum(cx);
        let replicated = |index: u32| progress.iter().filter(|about| about.matched >= index).count() >= quorum;
        let highest = (self.commit + 1..=log.last_index()).take_while(|index| replicated(*index)).last();
        let Some(highest) = highest else { return };
        let term = log.term(highest).unwrap_or(0);
        if term != self.durable.term && !cx.is_off(Mutant::CountOldTerms) {
            let facts = [("index", number(highest)), ("term", number(term)), ("current", number(self.durable.term))];
            cx.note("raft.commit.old_term", &facts);
            return;
        }
        self.commit = highest;
        cx.mark(MarkKind::Commit, "raft.committed", &[("index", number(highest)), ("term", number(term))]);
        self.apply_committed(cx);
    }

    /// "If commitIndex > lastApplied: increment lastApplied, apply log[lastApplied] to state machine." The leader also
    /// responds to the client.
    pub(super) fn apply_committed(&mut self, cx: &mut Cx<'_, Raft>) {
        self.apply_up_to(cx, self.commit);
    }

    fn apply_up_to(&mut self, cx: &mut Cx<'_, Raft>, index: u32) {
        while self.applied < index {
            self.applied += 1;
            let Some(entry) = self.durable.log.entry(self.applied) else { return };
            let Command::Client { client, serial, op } = entry.command else { continue };
            let reply = self.store.apply(client, serial, op);
            if let (Some(reply), true) = (reply, self.is_leader()) {
                cx.reply(client, serial, Answer::Done(reply));
            }
        }
    }
}

/// Whether to send while earlier entries are still unacknowledged.
#[derive(Clone, Copy, PartialEq, Eq, Hash)]
enum Sending {
    Always,
    UnlessAwaiting,
}

pub(crate) fn note_append<P: Protocol>(cx: &mut Cx<'_, P>, entry: Entry, index: u32) {
    let place = [("index", number(index)), ("term", number(entry.term))];
    let [index, term] = place;
    match entry.command {
        Command::NoOp => cx.note("raft.appends.no_op", &place),
        Command::Client { op, .. } => match op {
            Op::Read(key) => cx.note("raft.appends.read", &[index, term, ("key", key.fact())]),
            Op::Write(key, value) => {
                cx.note("raft.appends.write", &[index, term, ("key", key.fact()), ("value", Fact::Number(value))]);
            }
            Op::CompareAndSet(key, old, new) => {
                let (old, new) = (("old", Fact::Number(old)), ("new", Fact::Number(new)));
                cx.note("raft.appends.cas", &[index, term, ("key", key.fact()), old, new]);
            }
            Op::Append(key, value) => {
                cx.note("raft.appends.append", &[index, term, ("key", key.fact()), ("value", Fact::Number(value))]);
            }
        },
    }
}

/// No entry at `prevLogIndex` with `prevLogTerm`: tell the leader how far to back up.
pub(crate) fn reject<P: Protocol, C: Copy + Hash>(
    cx: &mut Cx<'_, P>,
    log: &Log<C>,
    from: ProcessId,
    previous: Position,
    found: Option<u32>,
) -> Outcome {
    let mut facts = [
        ("leader", Fact::Process(from)),
        ("index", number(previous.index)),
        ("term", number(previous.term)),
        ("found", number(found.unwrap_or(0))),
    ];
    let first = if found.is_some() {
        cx.note("raft.append.rejected.conflict", &facts);
        log.first_of_term_at(previous.index)
    } else {
        facts[3] = ("last", number(log.last_index()));
        cx.note("raft.append.rejected.short", &facts);
        log.last_index() + 1
    };
    Outcome::Rejected { previous: previous.index, conflict: found, first }
}
