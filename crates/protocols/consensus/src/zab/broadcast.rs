//! The leader's steps in the broadcast (§IV, phase 3), and what it adds for `ZooKeeper`: `sync` and the expiry of sessions.

use super::history::Write;
use super::leader::{Leader, Learner, Stage};
use super::message::Packet;
use super::server::Timer;
use super::service::{Replica, at_zxid};
use super::tree::{Change, Session, Transaction, Zxid};
use super::{Cx, Mutant, quorum, why};
use crate::raft::why::each;
use consistory_kernel::{Fact, MarkKind, NodeSet, ProcessId, trace};
use consistory_protocol_api::decisions::{Decision, because};
use consistory_scene::{Arg, text};

/// Returns the number of acknowledgements that commit a proposal.
pub(super) fn needed_acknowledgements(cx: &Cx<'_>) -> usize {
    if cx.has_mutant(Mutant::CommitAlone) { 1 } else { quorum(cx) }
}

impl Leader {
    pub(super) fn on_request(&mut self, cx: &mut Cx<'_>, replica: &mut Replica, server: ProcessId, packet: &Packet) {
        match *packet {
            Packet::Request(change) => self.propose(cx, replica, change),
            Packet::Sync(client, serial) => {
                trace!(cx, "sync", server);
                trace!(cx, "sync-wait");
                let waiting = self.syncs.entry((server, client)).or_default();
                *waiting = (serial, replica.disk.last_zxid()).max(*waiting);
            }
            _ => {}
        }
    }

    fn propose(&mut self, cx: &mut Cx<'_>, replica: &mut Replica, change: Change) {
        let last = replica.disk.last_zxid();
        let zxid = Zxid { epoch: self.epoch, counter: if last.epoch == self.epoch { last.counter + 1 } else { 1 } };
        trace!(cx, "propose", zxid.epoch, zxid.counter);
        cx.note("zab.proposes", &at_zxid(cx, zxid));
        let transaction = Transaction { zxid, change };
        cx.apply_and_persist(&mut replica.disk, Write::Append(vec![transaction]));
        each(cx, || why::acknowledged(cx, self, replica, zxid));
        let stage = if cx.has_mutant(Mutant::ForwardLate) { Stage::AckNewLeader } else { Stage::NewLeader };
        self.send_from(cx, stage, &Packet::Proposal(transaction));
    }

    /// Sends a packet to the followers that have reached a stage.
    fn send_from(&mut self, cx: &mut Cx<'_>, stage: Stage, packet: &Packet) {
        for learner in self.learners.values_mut().filter(|learner| learner.stage >= stage) {
            learner.connection.send(cx, packet.clone());
        }
    }

    /// Returns the servers that have acknowledged a proposal.
    pub(super) fn acknowledgements(&self, me: ProcessId, zxid: Zxid) -> NodeSet {
        let has_stored = |learner: &Learner| learner.stage >= Stage::AckNewLeader && learner.last_zxid >= zxid;
        self.learners.iter().filter(|(_, learner)| has_stored(learner)).map(|(id, _)| *id).chain([me]).collect()
    }

    pub(super) fn commit(&mut self, cx: &mut Cx<'_>, replica: &mut Replica) {
        let needed = needed_acknowledgements(cx);
        while let Some(transaction @ Transaction { zxid, .. }) = replica.disk.get(replica.tree.count + 1)
            && usize::from(self.acknowledgements(cx.me(), zxid).count()) >= needed
        {
            trace!(cx, "commit", zxid.epoch, zxid.counter);
            because(cx, || why::commits(cx, self, replica.tree.count + 1, transaction));
            cx.mark(MarkKind::Commit, "zab.commits", &at_zxid(cx, zxid));
            self.send_from(cx, Stage::UpToDate, &Packet::Commit(zxid));
            replica.deliver(cx, zxid);
        }
        self.complete_syncs(cx, replica);
        self.sessions.retain(|session, _| replica.tree.sessions.contains_key(session));
        for session in replica.tree.sessions.keys() {
            if !self.sessions.contains_key(session) {
                self.sessions.insert(*session, true);
                self.renew(cx, [*session]);
            }
        }
    }

    /// Responds without asking a quorum, so a leader that has been replaced responds too.
    fn complete_syncs(&mut self, cx: &mut Cx<'_>, replica: &Replica) {
        self.syncs.retain(|&(server, client), &mut (serial, zxid)| {
            let is_waiting = replica.tree.zxid < zxid;
            match self.learners.get_mut(&server) {
                _ if is_waiting => {}
                Some(learner) if learner.stage == Stage::UpToDate => {
                    learner.connection.send(cx, Packet::Synced(client, serial));
                }
                None if server == cx.me() => replica.complete_sync(cx, client, serial),
                _ => {}
            }
            is_waiting
        });
    }

    pub(super) fn renew(&self, cx: &mut Cx<'_>, sessions: impl IntoIterator<Item = Session>) {
        for session in sessions.into_iter().filter(|session| self.sessions.get(session) == Some(&true)) {
            cx.set_timer_after(Timer::Session(session), cx.config().session_timeout);
        }
    }

    pub(super) fn expire(&mut self, cx: &mut Cx<'_>, replica: &mut Replica, session: Session) {
        trace!(cx, "expire", session.worker);
        trace!(cx, "close-session");
        let (worker, timeout) = (session.worker, Arg::Time(cx.config().session_timeout));
        because(cx, || Decision::step(text!("zab.why.expires", worker, timeout)).suspecting(worker));
        cx.mark(MarkKind::Milestone, "zab.expires", &[("worker", Fact::Process(session.worker))]);
        self.sessions.insert(session, false);
        self.propose(cx, replica, Change::CloseSession(session));
    }
}
