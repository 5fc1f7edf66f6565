//! Log replication (§3.5), pipelined (§10.2.2), and commitment by the quorums of the latest configuration.

use super::disk::{Content, Write};
use super::message::{Append, Beat, Message};
use super::node::{Flow, Node, Role};
use super::properties::Deed;
use super::{Mutant, RaftProduction, Timer, clients};
use crate::blocks::kv::Op;
use crate::consensus::raft::election::number;
use crate::consensus::raft::log::{Command, Entry, Position};
use crate::consensus::raft::message::Outcome;
use crate::consensus::raft::replication::{note_append, reject};
use consistory_kernel::{Answer, Cx, Fact, MarkKind, NodeSet, ProcessId};
use std::rc::Rc;

impl Node {
    pub(super) fn append_as_leader(&mut self, cx: &mut Cx<'_, RaftProduction>, content: Content) {
        let term = self.term();
        cx.store(&mut self.durable, Write::Append(Rc::new(Entry { term, command: content })));
        if let Content::Command(command) = content {
            note_append(cx, Entry { term, command }, self.durable.log.last_index());
        }
        self.replicate(cx);
    }

    pub(super) fn on_heartbeat(&mut self, cx: &mut Cx<'_, RaftProduction>) {
        self.broadcast(cx);
        cx.wake_in(Timer::Heartbeat, cx.config().heartbeat);
    }

    /// Sends `AppendEntries` to every peer, even if it is up to date.
    pub(super) fn broadcast(&mut self, cx: &mut Cx<'_, RaftProduction>) {
        for peer in self.audience().without(cx.me()).nodes() {
            self.send_entries(cx, peer);
        }
    }

    /// Returns the servers that receive the log. A removed server is included until its removal is committed, so that
    /// it usually learns of the removal.
    fn audience(&self) -> NodeSet {
        self.members().all() | self.former().all()
    }

    /// Advances the commit index, and sends each peer any new entries or new commit index.
    fn replicate(&mut self, cx: &mut Cx<'_, RaftProduction>) {
        let audience = self.audience().without(cx.me());
        self.maybe_advance_commit(cx);
        for peer in audience.nodes() {
            let Some(about) = self.office().map(|office| office.progress[peer.index()]) else { return };
            if about.flow != Flow::Wait && (about.next <= self.durable.log.last_index() || about.told < self.commit) {
                self.send_entries(cx, peer);
            }
        }
    }

    fn send_entries(&mut self, cx: &mut Cx<'_, RaftProduction>, peer: ProcessId) {
        let Role::Leader(office) = &mut self.role else { return };
        let (log, about) = (&self.durable.log, &mut office.progress[peer.index()]);
        let append = Append {
            previous: Position { index: about.next - 1, term: log.term(about.next - 1).unwrap_or(0) },
            entries: log.entries_from(about.next, cx.config().batch),
            commit: self.commit,
            beat: Beat { round: office.round, until: clients::lease_end(cx) },
        };
        about.told = self.commit;
        if about.flow == Flow::Stream {
            about.next += append.count();
        } else {
            about.flow = Flow::Wait;
        }
        cx.send(peer, Message::AppendEntries(self.durable.term, append));
    }

    pub(super) fn on_append_entries(
        &mut self,
        cx: &mut Cx<'_, RaftProduction>,
        from: ProcessId,
        term: u32,
        append: &Append,
    ) {
        let facts = [("leader", Fact::Process(from)), ("term", number(term))];
        if term < self.term() {
            cx.note("raft.append.stale", &facts);
            return cx.send(from, Message::Appended(self.term(), Outcome::Stale, append.beat));
        }
        if let Role::Candidate { .. } = self.role {
            cx.note("raft.recognised", &facts);
        }
        self.become_follower(cx);
        (self.leader, self.wanted) = (Some(from), None);
        self.pledge(cx);
        Self::reset_election_timer(cx);
        let outcome = self.accept(cx, from, append);
        cx.send(from, Message::Appended(term, outcome, append.beat));
    }

    fn accept(&mut self, cx: &mut Cx<'_, RaftProduction>, from: ProcessId, append: &Append) -> Outcome {
        let previous = append.previous;
        let found = self.durable.log.term(previous.index);
        if found != Some(previous.term) {
            return reject(cx, &self.durable.log, from, previous, found);
        }
        for (index, entry) in (previous.index + 1..).zip(&append.entries) {
            match self.durable.log.term(index) {
                Some(term) if term == entry.term => continue,
                Some(term) => {
                    cx.note(
                        "raft.append.conflict",
                        &[("index", number(index)), ("old", number(term)), ("new", number(entry.term))],
                    );
                    cx.store(&mut self.durable, Write::Truncate(index));
                    // Committed entries are truncated only under a mutant or after a disk is lost.
                    self.commit = self.commit.min(index - 1);
                }
                None => {}
            }
            cx.store(&mut self.durable, Write::Append(Rc::clone(entry)));
        }
        let matched = previous.index + append.count();
        if let Some(last) = append.entries.last() {
            cx.note(
                "raft.append.accepted",
                &[("index", number(matched)), ("term", number(last.term)), ("leader", Fact::Process(from))],
            );
        }
        self.commit_up_to(cx, append.commit.min(matched));
        Outcome::Accepted { matched }
    }

    pub(super) fn on_appended(
        &mut self,
        cx: &mut Cx<'_, RaftProduction>,
        from: ProcessId,
        outcome: Outcome,
        beat: Beat,
    ) {
        let Role::Leader(office) = &mut self.role else { return };
        let about = &mut office.progress[from.index()];
        match outcome {
            // This responds to a request from an earlier term, whose read rounds do not apply to the current one.
            Outcome::Stale => return,
            Outcome::Accepted { matched } => {
                about.matched = about.matched.max(matched);
                if matched + 1 >= about.next {
                    (about.next, about.flow) = (matched + 1, Flow::Stream);
                }
            }
            Outcome::Rejected { previous, conflict, first } => {
                if previous + 1 == about.next || about.flow == Flow::Stream && previous > about.matched {
                    let known = conflict.and_then(|term| self.durable.log.last_of_term(term, previous));
                    about.next = known.map_or(first, |last| last + 1).clamp(1, previous.max(1));
                    about.flow = Flow::Probe;
                    cx.note("raft.backed_up", &[("follower", Fact::Process(from)), ("next", number(about.next))]);
                }
            }
        }
        about.beat = Beat { round: about.beat.round.max(beat.round), until: about.beat.until.max(beat.until) };
        office.heard.insert(from);
        self.deeds.0.push(Deed::Hears(from));
        self.replicate(cx);
        self.maybe_hand_over(cx, from);
    }

    /// Advances the commit index as far as a quorum allows. A leader that is not a voter does not count itself
    /// (§4.2.2).
    fn maybe_advance_commit(&mut self, cx: &mut Cx<'_, RaftProduction>) {
        let (members, term, log) = (self.members(), self.term(), &self.durable.log);
        let Role::Leader(office) = &mut self.role else { return };
        office.progress[cx.me().index()].matched = log.last_index();
        let is_stored = |index: &u32| {
            let holders = office.those(&|about| about.matched >= *index);
            members.is_quorum(holders)
                || cx.is_off(Mutant::CountLearners) && (holders & members.all()).count() > members.voting().count() / 2
        };
        let highest = (self.commit + 1..=log.last_index()).take_while(is_stored).last();
        let Some(index) = highest.filter(|index| log.term(*index) == Some(term)) else { return };
        cx.mark(MarkKind::Commit, "raft.committed", &[("index", number(index)), ("term", number(term))]);
        self.deeds.0.push(Deed::Commits(index));
        self.commit_up_to(cx, index);
    }

    fn commit_up_to(&mut self, cx: &mut Cx<'_, RaftProduction>, index: u32) {
        while self.commit < index {
            self.commit += 1;
            let content = self.durable.log.entry(self.commit).map(|entry| entry.command);
            if let Some(Content::Command(Command::Client { client, serial, op })) = content
                && let Some(reply) = self.store.apply(client, serial, op)
                && self.office().is_some()
            {
                if !matches!(op, Op::Read(_)) {
                    self.deeds.0.push(Deed::Acknowledges(self.commit));
                }
                cx.reply(client, serial, Answer::Done(reply));
            }
        }
    }
}
