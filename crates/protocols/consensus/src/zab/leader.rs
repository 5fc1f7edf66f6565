//! The leader's steps in discovery and synchronisation (§IV, phases 1 and 2), also for followers that join later.

use super::connection::Connection;
use super::history::Write;
use super::message::Packet;
use super::server::{Stop, Timer, close};
use super::service::{Effect, Replica};
use super::tree::{Session, Zxid};
use super::{Cx, Mutant, quorum, why};
use crate::raft::why::{each, role};
use consistory_kernel::{Fact, Map, MarkKind, NodeSet, ProcessId, trace};
use consistory_protocol_api::decisions::{Decision, because};
use consistory_scene::text;
use std::rc::Rc;

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(super) enum Phase {
    /// The first half of discovery, until the leader has chosen its epoch.
    Connecting,
    Discovery,
    Synchronisation,
    Broadcast,
}

/// The last packet of the handshake that the leader has sent to a follower or received from it.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(super) enum Stage {
    FollowerInfo,
    LeaderInfo,
    /// It had accepted this epoch before, possibly from another leader, so it does not count towards the quorum.
    RepeatedAckEpoch,
    AckEpoch,
    NewLeader,
    AckNewLeader,
    UpToDate,
}

/// What the leader knows of a follower.
#[derive(Clone, Debug, Hash)]
pub(super) struct Learner {
    pub(super) connection: Connection,
    pub(super) stage: Stage,
    /// The end of its history, or of the one that it was sent.
    pub(super) last_zxid: Zxid,
}

#[derive(Clone, Debug, Hash)]
pub(super) struct Leader {
    pub(super) phase: Phase,
    /// Its epoch. Until that is chosen, the highest that a follower has accepted.
    pub(super) epoch: u32,
    pub(super) learners: Map<ProcessId, Learner>,
    /// By server and client: the serial number of a `sync`, and the proposal that it waits for.
    pub(super) syncs: Map<(ProcessId, ProcessId), (u32, Zxid)>,
    /// The open sessions, and whether each one's timer is still running.
    pub(super) sessions: Map<Session, bool>,
}

impl Leader {
    pub(super) fn new(cx: &mut Cx<'_>) -> Self {
        trace!(cx, "lead");
        cx.note("zab.wins", &[("node", Fact::Process(cx.me()))]);
        cx.set_timer_after(Timer::Init, cx.config().init_timeout());
        Self { phase: Phase::Connecting, epoch: 0, learners: Map::new(), syncs: Map::new(), sessions: Map::new() }
    }

    pub(super) fn stop(self, cx: &mut Cx<'_>) {
        cx.cancel_timer(Timer::Init);
        self.learners.values().for_each(|learner| close(cx, &learner.connection));
        self.sessions.keys().for_each(|session| cx.cancel_timer(Timer::Session(*session)));
    }

    /// Returns the connection to a follower. One that was just `opened` replaces the previous one.
    pub(super) fn connection(&mut self, id: ProcessId, opened: Option<Connection>) -> Option<&mut Connection> {
        if let Some(connection) = opened {
            self.learners.insert(id, Learner { connection, stage: Stage::FollowerInfo, last_zxid: Zxid::default() });
        }
        self.learners.get_mut(&id).map(|learner| &mut learner.connection)
    }

    pub(super) fn drop_follower(&mut self, cx: &mut Cx<'_>, id: ProcessId) {
        trace!(cx, "disconnect");
        trace!(cx, "drop-follower", id);
        if let Some(learner) = self.learners.remove(&id) {
            close(cx, &learner.connection);
        }
    }

    pub(super) fn tick(&mut self, cx: &mut Cx<'_>) {
        for Learner { connection, .. } in self.learners.values_mut() {
            connection.tick(cx);
            connection.send_once(cx, Packet::Ping);
        }
        let lagging = self.learners.iter().filter(|(_, learner)| learner.connection.is_lagging(cx));
        for id in lagging.map(|(id, _)| *id).collect::<Vec<_>>() {
            self.drop_follower(cx, id);
        }
    }

    pub(super) fn on_packet(
        &mut self,
        cx: &mut Cx<'_>,
        replica: &mut Replica,
        from: ProcessId,
        packet: &Packet,
    ) -> Result<(), Stop> {
        let Some(learner) = self.learners.get_mut(&from) else { return Ok(()) };
        match *packet {
            Packet::FollowerInfo { accepted_epoch } => {
                trace!(cx, "follower-info", from, accepted_epoch);
                trace!(cx, "epoch-outdated");
                if self.phase > Phase::Connecting && accepted_epoch > self.epoch {
                    trace!(cx, "abandon-epoch");
                    let text = || text!("zab.why.later_epoch", follower = from, accepted_epoch, epoch = self.epoch);
                    because(cx, || Decision::step(text()));
                    return Err(Stop("zab.stops.later_epoch"));
                }
                self.epoch = self.epoch.max(accepted_epoch);
            }
            Packet::AckEpoch { history, is_new } => {
                trace!(cx, "ack-epoch", from, history.last_zxid.epoch, history.last_zxid.counter);
                trace!(cx, "is-ahead");
                if self.phase == Phase::Discovery && history > replica.summary() && !cx.has_mutant(Mutant::AnyHistory) {
                    trace!(cx, "abandon-history");
                    because(cx, || why::is_behind(from, history, replica.summary()));
                    return Err(Stop("zab.stops.later_history"));
                }
                learner.stage = if is_new { Stage::AckEpoch } else { Stage::RepeatedAckEpoch };
                learner.last_zxid = history.last_zxid;
            }
            Packet::AckNewLeader | Packet::Ack(_) => {
                trace!(cx, "ack", from);
                trace!(cx, "record-ack");
                if let Packet::Ack(zxid) = *packet {
                    learner.last_zxid = learner.last_zxid.max(zxid);
                    each(cx, || why::acknowledged(cx, self, replica, zxid));
                } else {
                    learner.stage = Stage::AckNewLeader;
                }
            }
            Packet::PingReply(ref sessions) => {
                trace!(cx, "ping-reply", from);
                trace!(cx, "renew", sessions.len());
                self.renew(cx, sessions.iter().copied());
            }
            Packet::Close => self.drop_follower(cx, from),
            _ => self.on_request(cx, replica, from, packet),
        }
        Ok(())
    }

    /// Returns the servers that count towards the quorum of the current phase.
    pub(super) fn supporters(&self, me: ProcessId) -> NodeSet {
        let needed = match self.phase {
            Phase::Connecting => Stage::FollowerInfo,
            Phase::Discovery => Stage::AckEpoch,
            Phase::Synchronisation | Phase::Broadcast => Stage::AckNewLeader,
        };
        self.learners.iter().filter(|(_, learner)| learner.stage >= needed).map(|(id, _)| *id).chain([me]).collect()
    }

    /// Does what has become possible after any event.
    pub(super) fn update(&mut self, cx: &mut Cx<'_>, replica: &mut Replica) -> Result<(), Stop> {
        let has_quorum = |leader: &Self, cx: &Cx<'_>| usize::from(leader.supporters(cx.me()).count()) >= quorum(cx);
        while self.phase < Phase::Broadcast && has_quorum(self, cx) {
            self.next_phase(cx, replica);
        }
        for learner in self.learners.values_mut() {
            learner.continue_handshake(cx, replica, self.phase, self.epoch);
        }
        if self.phase == Phase::Broadcast {
            if !has_quorum(self, cx) {
                trace!(cx, "no-quorum");
                because(cx, || why::lacks_quorum(cx, self));
                return Err(Stop("zab.stops.no_quorum"));
            }
            self.commit(cx, replica);
        }
        Ok(())
    }

    fn next_phase(&mut self, cx: &mut Cx<'_>, replica: &mut Replica) {
        let facts = |cx: &Cx<'_>, epoch: u32| [("node", Fact::Process(cx.me())), ("epoch", Fact::count(epoch))];
        role(cx, || why::advances(cx, self, replica));
        self.phase = match self.phase {
            Phase::Connecting => {
                self.epoch = self.epoch.max(replica.disk.accepted_epoch) + 1;
                trace!(cx, "choose-epoch", self.epoch);
                cx.note("zab.new_epoch", &facts(cx, self.epoch));
                cx.apply_and_persist(&mut replica.disk, Write::AcceptedEpoch(self.epoch));
                Phase::Discovery
            }
            Phase::Discovery => {
                trace!(cx, "end-discovery");
                cx.apply_and_persist(&mut replica.disk, Write::CurrentEpoch(self.epoch));
                Phase::Synchronisation
            }
            Phase::Synchronisation | Phase::Broadcast => {
                trace!(cx, "establish");
                cx.mark(MarkKind::Leader, "zab.leader", &facts(cx, self.epoch));
                cx.report_epoch(self.epoch.into());
                cx.cancel_timer(Timer::Init);
                each(cx, || why::inherits(replica));
                replica.deliver(cx, replica.disk.last_zxid());
                replica.effects.0.push(Effect::Established(self.epoch));
                Phase::Broadcast
            }
        };
    }
}

impl Learner {
    fn continue_handshake(&mut self, cx: &mut Cx<'_>, replica: &Replica, phase: Phase, epoch: u32) {
        let (stage, packet) = match self.stage {
            Stage::FollowerInfo if phase >= Phase::Discovery => {
                trace!(cx, "send-epoch", self.connection.peer);
                (Stage::LeaderInfo, Packet::LeaderInfo { epoch })
            }
            Stage::RepeatedAckEpoch | Stage::AckEpoch if phase >= Phase::Synchronisation => {
                self.send_history(cx, replica);
                (Stage::NewLeader, Packet::NewLeader { epoch })
            }
            Stage::AckNewLeader if phase == Phase::Broadcast => {
                trace!(cx, "send-up-to-date", self.connection.peer);
                (Stage::UpToDate, Packet::UpToDate(replica.tree.zxid))
            }
            _ => return,
        };
        self.stage = stage;
        self.connection.send(cx, packet);
    }

    /// Sends what turns the follower's history into the leader's, including the open proposals.
    fn send_history(&mut self, cx: &mut Cx<'_>, replica: &Replica) {
        let Replica { disk, tree, .. } = replica;
        trace!(cx, "synchronise", self.connection.peer, self.last_zxid.epoch, self.last_zxid.counter);
        let mut shared = disk.count_up_to(self.last_zxid);
        let mode = if self.last_zxid < disk.snapshot.zxid || tree.count.saturating_sub(shared) > cx.config().diff_limit
        {
            trace!(cx, "snap");
            because(cx, || why::snap(cx, self.connection.peer, self.last_zxid, shared, replica));
            self.connection.send(cx, Packet::Snap(Rc::new(tree.clone())));
            shared = tree.count;
            "zab.sends.snap"
        } else {
            trace!(cx, "diverged");
            if disk.zxid_at(shared) < self.last_zxid {
                trace!(cx, "trunc");
                self.connection.send(cx, Packet::Trunc(disk.zxid_at(shared)));
                "zab.sends.trunc"
            } else {
                "zab.sends.diff"
            }
        };
        cx.note(mode, &[("node", Fact::Process(cx.me())), ("follower", Fact::Process(self.connection.peer))]);
        let missing: Vec<_> = (shared + 1..).map_while(|position| disk.get(position)).collect();
        trace!(cx, "diff", missing.len());
        if !missing.is_empty() {
            self.connection.send(cx, Packet::Diff(missing));
        }
        self.last_zxid = disk.last_zxid();
    }
}
