//! Cards, messages and the matrix of histories.

use super::history::Disk;
use super::message::{Message, Method, Packet, RequestOutcome};
use super::server::{Node, Role, Server, Timer};
use super::spec::{leaders, servers, workers};
use super::tree::{Change, Transaction, Zxid};
use super::worker::Step;
use super::{Zab, diagram};
use crate::raft::data::{Applied, values};
use consistory_kernel::{ProcessId, World};
use consistory_protocol_api::blocks::cards::{
    arc, data_field, field, first_entries, or_dash, plain_card, process_text, text_field,
};
use consistory_protocol_api::blocks::labels::key_value;
use consistory_protocol_api::blocks::log_view::{self, LogView};
use consistory_protocol_api::blocks::register;
use consistory_protocol_api::blocks::situations::stale_among;
use consistory_protocol_api::blocks::why::{node_text, nodes};
use consistory_protocol_api::capabilities::Narration;
use consistory_protocol_api::message_style::StyledMessage;
use consistory_protocol_api::steps::{Quorum, Situation};
use consistory_protocol_api::{ClientOp, EpochName, Glyph, Render, Spec, forward, in_words, process_name};
use consistory_scene::{Card, Cell, Emphasis, Field, Matrix, Sign, Strip, Text, Tone, text};

pub(super) const EPOCH: EpochName = EpochName { word: "zab.epoch", number: "epoch" };

impl Render for Zab {
    const NARRATION: Narration<Self> = Narration {
        data,
        situation,
        needed_quorum: |world| Some(Quorum::majority(world.config().servers(world.node_count()))),
        ..Narration::DECISIONS
    };
    const EPOCHS: Option<EpochName> = Some(EPOCH);

    fn card(world: &World<Self>, id: ProcessId, node: &Node) -> Card {
        match node {
            Node::Server(server) => server_card(world, id, server),
            Node::Worker(worker) if worker.step == Step::Holding => {
                let is_stale = world.monitor().tree.has_expired(worker.session);
                let (role, tone) =
                    if is_stale { ("zab.role.stale_holder", Tone::Bad) } else { ("zab.role.holder", Tone::Good) };
                Card { tone, ..plain_card(world, id, role, Emphasis::Strong) }
            }
            Node::Worker(worker) if worker.wants_lock => plain_card(world, id, "zab.role.waiting", Emphasis::Tentative),
            Node::Worker(_) => plain_card(world, id, "zab.role.worker", Emphasis::Plain),
        }
    }

    fn timer_name(timer: Timer) -> Option<Text> {
        Some(match timer {
            Timer::Tick => Text::key("kernel.timer.periodic"),
            Timer::Finalize => Text::key("zab.timer.finalize"),
            Timer::Init => Text::key("kernel.timer.timeout"),
            Timer::Session(_) => Text::key("zab.timer.session"),
            Timer::Peer(node) => text!("kernel.timer.timeout_for", node),
        })
    }

    fn stored(disk: &Disk) -> Option<Strip> {
        Some(cells(disk, disk.snapshot.count).strip())
    }

    fn glyph(message: &Message) -> Glyph {
        let tone_of = |zxid: Zxid| Tone::nth(zxid.epoch.into());
        let tone = match message.packet {
            Packet::Proposal(transaction) => tone_of(transaction.zxid),
            Packet::Ack(zxid) | Packet::Commit(zxid) | Packet::UpToDate(zxid) => tone_of(zxid),
            Packet::LeaderInfo { epoch } | Packet::NewLeader { epoch } => Tone::nth(epoch.into()),
            Packet::Trunc(_) => Tone::Bad,
            Packet::AckEpoch { history, .. } => tone_of(history.last_zxid),
            Packet::Diff(ref transactions) => transactions.last().map_or(Tone::Neutral, |last| tone_of(last.zxid)),
            Packet::Request(_) | Packet::Call(_) | Packet::Result(..) | Packet::WatchEvent(..) => Tone::Client,
            _ => Tone::Neutral,
        };
        message.look().glyph(Sign::None, tone)
    }

    forward!(diagram::{diagram, log_content, violation});

    fn message_label(_: &World<Self>, message: &Message) -> Option<Text> {
        Some(match &message.packet {
            Packet::Notification(notification) => node_text("zab.diagram.vote", notification.vote.leader),
            Packet::Trunc(zxid) => text!("zab.diagram.trunc", zxid),
            Packet::AckEpoch { history, .. } => text!("zab.diagram.ack_epoch", zxid = history.last_zxid),
            Packet::Request(change) => text!("zab.diagram.forward", change = in_words(change_text(*change))),
            packet @ (Packet::Call(_) | Packet::Result(..)) => Text::plain(contents(packet)?),
            packet => Text::plain(format!("{} {}", message.look().name, contents(packet)?)),
        })
    }

    fn message_fields(message: &Message) -> Vec<Field> {
        let mut fields =
            Vec::from_iter(contents(&message.packet).map(|contents| field("zab.field.contents", contents)));
        match message.packet {
            Packet::Notification(notification) => fields.extend([
                field("zab.field.round", notification.round),
                field("zab.field.current_epoch", notification.vote.history.current_epoch),
                field("zab.field.last_zxid", notification.vote.history.last_zxid),
            ]),
            Packet::Request(change) | Packet::Proposal(Transaction { change, .. }) => {
                fields.push(text_field("zab.field.change", change_text(change)));
            }
            _ => {}
        }
        fields.extend(message.header.and_then(|header| header.number).map(|number| field("zab.field.number", number)));
        fields
    }

    fn node_fields(world: &World<Self>, id: ProcessId, node: &Node) -> Vec<Field> {
        let own = match node {
            Node::Server(server) => vec![
                field("zab.field.accepted_epoch", server.replica.disk.accepted_epoch),
                field("zab.field.current_epoch", server.replica.disk.current_epoch),
                field("zab.field.last_zxid", server.replica.disk.last_zxid()),
                field("zab.field.delivered", server.replica.tree.zxid),
                field("zab.field.round", server.election.round),
                text_field("zab.field.vote", process_text(server.election.vote.leader)),
            ],
            Node::Worker(worker) => vec![
                field("zab.field.session", or_dash((worker.step != Step::NoSession).then_some(worker.session.number))),
                text_field("zab.field.server", process_text(worker.server)),
            ],
        };
        [own, Self::card(world, id, node).fields].concat()
    }

    fn matrix(world: &World<Self>) -> Option<Matrix> {
        let lengths = nodes(world).filter_map(|id| world.disk(id)).map(Disk::count);
        let row = |id| {
            let disk = world.disk(id);
            let delivered = world.node(id).and_then(Node::server).map(|server| server.replica.tree.count);
            let log = disk.map(|disk| cells(disk, delivered.unwrap_or(disk.snapshot.count)));
            (log, [disk.map(|disk| disk.accepted_epoch), disk.map(|disk| disk.current_epoch)].map(or_dash))
        };
        let mut matrix = log_view::matrix(world, lengths, ["zab.field.accepted_epoch", "zab.field.current_epoch"], row);
        matrix.rows.truncate(world.config().server_count(world.node_count()).into());
        Some(matrix)
    }
}

/// Names the servers' values, and the owner of the lock.
fn data(world: &World<Zab>) -> Option<Text> {
    let applied = |(server, state): (ProcessId, &Server)| {
        let tree = &state.replica.tree;
        let values = tree.values.iter().map(|(key, value)| key_value(key, Some(value))).collect();
        Applied { server, count: tree.count, values }
    };
    let states: Vec<_> = servers(world).map(applied).collect();
    let values = values(&states, world.config().server_count(world.node_count()));
    let tree = &world.monitor().tree;
    let owner = tree.children.values().next().map(|session| text!("zab.why.data.lock", owner = session.worker));
    let stale = workers(world).find(|worker| worker.step == Step::Holding && tree.has_expired(worker.session));
    let stale = stale.map(|worker| text!("zab.why.data.stale", worker = worker.session.worker));
    [values, owner, stale].into_iter().flatten().reduce(|one, other| text!("raft.why.data.both", one, other))
}

fn situation(world: &World<Zab>) -> Option<Situation> {
    let serving = leaders(world).filter(|(_, server, _)| server.is_serving());
    stale_among(serving.map(|(id, _, leader)| (id, leader.epoch)), "step.stale_leader")
}

fn server_card(world: &World<Zab>, id: ProcessId, server: &Server) -> Card {
    let (role, emphasis) = match (&server.role, server.is_serving()) {
        (Role::Looking, _) => ("zab.role.looking", Emphasis::Tentative),
        (Role::Following(_), false) => ("zab.role.joining", Emphasis::Tentative),
        (Role::Following(_), true) => ("zab.role.follower", Emphasis::Plain),
        (Role::Leading(_), false) => ("zab.role.elected", Emphasis::Tentative),
        (Role::Leading(_), true) => ("zab.role.leader", Emphasis::Strong),
    };
    let arcs = world.timers(id).iter().filter_map(|armed| match armed.timer {
        Timer::Finalize => Some(arc("zab.timer.finalize", armed)),
        Timer::Init | Timer::Peer(_) => Some(arc("zab.timer.peer", armed)),
        Timer::Session(_) => Some(arc("zab.timer.session", armed)),
        Timer::Tick => None,
    });
    let disk = &server.replica.disk;
    let tree = &server.replica.tree;
    Card {
        tone: Tone::nth(disk.current_epoch.into()),
        badge: EPOCH.of(disk.current_epoch.into()),
        timer: arcs.min_by_key(|arc| arc.fires_at),
        strip: Some(cells(disk, tree.count).strip()),
        fields: tree.values.iter().map(|(key, value)| data_field(key, value)).collect(),
        ..plain_card(world, id, role, emphasis)
    }
}

pub(super) fn child_name(number: u32) -> String {
    format!("lock-{number}")
}

fn contents(packet: &Packet) -> Option<String> {
    Some(match packet {
        Packet::Notification(notification) => process_name(Zab::NODES_MAX, notification.vote.leader),
        Packet::FollowerInfo { accepted_epoch: epoch } | Packet::LeaderInfo { epoch } | Packet::NewLeader { epoch } => {
            epoch.to_string()
        }
        Packet::AckEpoch { history, .. } => history.last_zxid.to_string(),
        Packet::Diff(transactions) => match &transactions[..] {
            [first, .., last] => format!("{}–{}", first.zxid, last.zxid),
            _ => transactions.first()?.zxid.to_string(),
        },
        Packet::Snap(tree) => tree.zxid.to_string(),
        Packet::Proposal(Transaction { zxid, .. })
        | Packet::Trunc(zxid)
        | Packet::UpToDate(zxid)
        | Packet::Ack(zxid)
        | Packet::Commit(zxid) => zxid.to_string(),
        Packet::Call(call) => match call.method {
            Method::Connect => "connect".to_owned(),
            Method::Ping(_) => "ping".to_owned(),
            Method::Create => "create".to_owned(),
            Method::GetChildren => "getChildren".to_owned(),
            Method::Exists(child) => format!("exists({})", child_name(child)),
            Method::Delete => "delete".to_owned(),
        },
        Packet::Result(_, _, outcome) => match outcome {
            RequestOutcome::Done => "ok".to_owned(),
            RequestOutcome::Children(children) => first_entries(children.keys().copied().map(child_name)),
            RequestOutcome::NoNode => "NoNode".to_owned(),
            RequestOutcome::SessionExpired => "SessionExpired".to_owned(),
        },
        Packet::WatchEvent(_, child) => child_name(*child),
        _ => return None,
    })
}

pub(super) fn change_text(change: Change) -> Text {
    match change {
        Change::Write { key, value, .. } => register::Op::Write(key, value).label(),
        Change::CreateSession(session) => node_text("zab.change.open", session.worker),
        Change::CloseSession(session) => node_text("zab.change.close", session.worker),
        Change::Create(session, _) => node_text("zab.change.create", session.worker),
        Change::Delete(session, _) => node_text("zab.change.delete", session.worker),
    }
}

fn cells(disk: &Disk, delivered: u32) -> LogView<impl Fn(u32) -> Cell> {
    let cell = move |index: u32| {
        let cell = match disk.get(index) {
            Some(Transaction { zxid, change }) => {
                Cell::new(zxid.to_string(), Tone::nth(zxid.epoch.into()), change_text(change))
            }
            None => Cell::new("S".to_owned(), Tone::Muted, Text::key("zab.cell.snapshot")),
        };
        Cell { index, committed: index <= delivered, applied: index <= delivered, ..cell }
    };
    LogView { last: disk.count(), cell }
}
