//! Log replication (§3.5), pipelined (§10.2.2), and commitment by the quorums of the latest configuration.

use super::message::{AppendArgs, EchoContext, Message};
use super::node::{Node, ProgressState, Role};
use super::properties::MonitorEvent;
use super::storage::{Content, Write};
use super::{Cx, Mutant, RaftProduction, Timer, clients, why};
use crate::raft::why::{each, follows, receives, role};
use consistory_kernel::{Fact, NodeSet, ProcessId, Response, trace};
use consistory_protocol_api::blocks::acknowledged_writes::Effect;
use consistory_protocol_api::blocks::kv::Op;
use consistory_protocol_api::blocks::raft::log::{Command, Log, Position, RaftEntry};
use consistory_protocol_api::blocks::raft::rules;
use consistory_protocol_api::blocks::raft::rules::AppendResult;
use consistory_protocol_api::blocks::raft::rules::{AppendRequest, Commit, Follower, mark_commit, note_append, number};
use consistory_protocol_api::decisions::{Decision, because};
use consistory_scene::text;
use std::rc::Rc;

impl Node {
    pub(super) fn append_as_leader(&mut self, cx: &mut Cx<'_>, content: Content) {
        let term = self.term();
        cx.apply_and_persist(&mut self.durable, Write::Append(Rc::new(RaftEntry { term, command: content })));
        if let Content::Command(command) = content {
            note_append(cx, RaftEntry { term, command }, self.durable.log.last_index());
        }
        self.replicate(cx);
        if let Content::Command(_) = content {
            each(cx, || self.copies().appended());
        }
    }

    pub(super) fn on_heartbeat(&mut self, cx: &mut Cx<'_>) {
        trace!(cx, "heartbeat");
        trace!(cx, "send-heartbeats");
        self.broadcast(cx);
        cx.set_timer_after(Timer::Heartbeat, cx.config().heartbeat);
    }

    /// Sends `AppendEntries` to every peer, even if it is up to date.
    pub(super) fn broadcast(&mut self, cx: &mut Cx<'_>) {
        for peer in self.recipients().without(cx.me()).nodes() {
            self.send_entries(cx, peer);
        }
    }

    /// Returns the servers that receive the log. A removed server is included until its removal is committed, so that
    /// it usually learns of the removal.
    fn recipients(&self) -> NodeSet {
        self.members().all() | self.previous_members().all()
    }

    /// Advances the commit index, and sends each peer any new entries or new commit index.
    fn replicate(&mut self, cx: &mut Cx<'_>) {
        let recipients = self.recipients().without(cx.me());
        self.maybe_advance_commit(cx);
        for peer in recipients.nodes() {
            let Some(replica) = self.leader_state().map(|state| state.progress[peer.index()]) else { return };
            if replica.flow != ProgressState::ProbeSent
                && (replica.next <= self.durable.log.last_index() || replica.sent_commit < self.commit)
            {
                self.send_entries(cx, peer);
            }
        }
    }

    fn send_entries(&mut self, cx: &mut Cx<'_>, peer: ProcessId) {
        let Role::Leader(state) = &mut self.role else { return };
        let log = &self.durable.log;
        let replica = &mut state.progress[peer.index()];
        let append = AppendArgs {
            previous: Position { index: replica.next - 1, term: log.term(replica.next - 1).unwrap_or(0) },
            entries: log.entries_from(replica.next, cx.config().batch),
            commit: self.commit,
            context: EchoContext { round: state.round, until: clients::lease_expiry(cx) },
        };
        trace!(cx, "send-entries", peer, replica.next, append.entries.len());
        replica.sent_commit = self.commit;
        if replica.flow == ProgressState::Replicate {
            replica.next += append.count();
        } else {
            replica.flow = ProgressState::ProbeSent;
        }
        cx.send(peer, Message::AppendEntries(self.durable.term, append));
    }

    pub(super) fn on_append_entries(&mut self, cx: &mut Cx<'_>, from: ProcessId, term: u32, append: &AppendArgs) {
        let facts = [("leader", Fact::Process(from)), ("term", number(term))];
        trace!(cx, "append-entries", from);
        trace!(cx, "append-term", term, self.term());
        if term < self.term() {
            trace!(cx, "append-stale");
            because(cx, || Decision::cause(text!("raft.append.stale", leader = from, term)));
            cx.note("raft.append.stale", &facts);
            return cx.send(from, Message::Appended(self.term(), AppendResult::Stale, append.context));
        }
        if let Role::Candidate { .. } = self.role {
            cx.note("raft.recognised", &facts);
        }
        trace!(cx, "follow");
        if self.leader != Some(from) {
            role(cx, || why::if_voter(self, cx.me(), follows(from, term)));
        }
        self.become_follower(cx);
        self.leader = Some(from);
        self.requested_change = None;
        self.start_stickiness(cx);
        Self::reset_election_timer(cx);
        let AppendArgs { previous, ref entries, commit: leader_commit, .. } = *append;
        let request = AppendRequest { leader: from, previous, entries, leader_commit };
        each(cx, || receives(cx.me(), &self.durable.log, self.commit, request));
        let outcome = rules::append_entries(cx, self, request);
        cx.send(from, Message::Appended(term, outcome, append.context));
    }

    pub(super) fn on_appended(
        &mut self,
        cx: &mut Cx<'_>,
        from: ProcessId,
        outcome: AppendResult,
        context: EchoContext,
    ) {
        let Role::Leader(state) = &mut self.role else { return };
        let replica = &mut state.progress[from.index()];
        let known = replica.matched;
        match outcome {
            // This responds to a request from an earlier term, whose read rounds do not apply to the current one.
            AppendResult::Stale => return,
            AppendResult::Accepted { matched } => {
                replica.matched = replica.matched.max(matched);
                if matched + 1 >= replica.next {
                    replica.next = matched + 1;
                    replica.flow = ProgressState::Replicate;
                }
            }
            AppendResult::Rejected { previous, conflict, first } => {
                if previous + 1 == replica.next
                    || (replica.flow == ProgressState::Replicate && previous > replica.matched)
                {
                    replica.next = rules::backtrack(&self.durable.log, previous, conflict, first);
                    replica.flow = ProgressState::Probe;
                    cx.note("raft.backed_up", &[("follower", Fact::Process(from)), ("next", number(replica.next))]);
                }
            }
        }
        replica.context.round = replica.context.round.max(context.round);
        replica.context.until = replica.context.until.max(context.until);
        trace!(cx, "appended", from, replica.matched);
        state.heard.insert(from);
        state.available.insert(from);
        self.events.0.push(MonitorEvent::ResponseReceived(from));
        self.replicate(cx);
        if let AppendResult::Accepted { matched } = outcome
            && matched > known
        {
            each(cx, || self.copies().uncommitted(matched, &|holders| self.members().is_quorum(holders)));
        }
        self.maybe_send_timeout_now(cx, from);
    }

    /// Advances the commit index as far as a quorum allows. A leader that is not a voter does not count itself
    /// (§4.2.2).
    fn maybe_advance_commit(&mut self, cx: &mut Cx<'_>) {
        let members = self.members();
        let term = self.term();
        let log = &self.durable.log;
        let Role::Leader(state) = &mut self.role else { return };
        state.progress[cx.me().index()].matched = log.last_index();
        let is_on_quorum = |index: u32| {
            let holders = state.nodes_where(&|replica| replica.matched >= index);
            members.is_quorum(holders)
                || cx.has_mutant(Mutant::CountLearners)
                    && (holders & members.all()).count() > members.voting().count() / 2
        };
        let Commit::Advance(entry) = rules::next_commit(log, self.commit, term, is_on_quorum) else { return };
        trace!(cx, "commit", entry.index);
        mark_commit(cx, entry);
        each(cx, || self.copies().commits(entry.index));
        self.events.0.push(MonitorEvent::Committed(entry.index));
        self.commit_up_to(cx, entry.index);
    }
}

impl Follower<RaftProduction> for Node {
    type Command = Content;

    fn log(&self) -> &Log<Content> {
        &self.durable.log
    }

    fn truncate_from(&mut self, cx: &mut Cx<'_>, index: u32) {
        cx.apply_and_persist(&mut self.durable, Write::Truncate(index));
        // Committed entries are truncated only under a mutant or after a disk is lost.
        self.commit = self.commit.min(index - 1);
    }

    fn append(&mut self, cx: &mut Cx<'_>, entry: Rc<RaftEntry<Content>>) {
        if let Content::Members(members) = entry.command {
            role(cx, || Decision::cause(text!("raft-production.why.uses", configuration = why::described(members))));
        }
        cx.apply_and_persist(&mut self.durable, Write::Append(entry));
    }

    fn commit_up_to(&mut self, cx: &mut Cx<'_>, index: u32) {
        while self.commit < index {
            self.commit += 1;
            let content = self.durable.log.entry(self.commit).map(|entry| entry.command);
            if let Some(Content::Command(Command::Client { client, serial, op })) = content
                && let Some(reply) = self.store.apply(client, serial, op)
                && self.leader_state().is_some()
            {
                if !matches!(op, Op::Read(_)) {
                    let effect = Effect::of(&self.store, client, serial, op);
                    self.events.0.push(MonitorEvent::WriteAcknowledged(self.commit, effect));
                }
                cx.reply(client, serial, Response::Done(reply));
            }
        }
    }
}
