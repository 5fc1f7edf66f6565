//! Zab's diagram: each server's history as a row, the current phase with its quorum, the children of `/lock`, and the
//! evidence of violations. [`Seats`] draw a quorum as a row of places that fill as servers respond.

use super::history::{Disk, Write};
use super::leader::{Leader, Phase};
use super::message::{Message, Packet};
use super::server::{Node, Role, Server};
use super::spec::{established, leaders, servers, workers};
use super::tree::{Change, Transaction, Zxid};
use super::view::{change_text, child_name};
use super::worker::Step;
use super::{Zab, properties};
use consistory_kernel::{NodeSet, ProcessId, Violation, World};
use consistory_protocol_api::blocks::conflict::{Contradiction, stated, worded};
use consistory_protocol_api::blocks::log_diagram::{self, LogSource, detail, pair_text};
use consistory_protocol_api::blocks::why::{node_text, nodes};
use consistory_protocol_api::diagram::DiagramContext;
use consistory_scene::diagram::{Alert, Boundary, Diagram, DrawnEntry, EntryLabel, Log, Logs, Remark, Seats};
use consistory_scene::{Arg, LogContent, Text, Tone, text};

/// The greatest number of children of `/lock` that are listed.
const CHILDREN_MAX: usize = 3;

/// Tells the shared log diagram how to read the servers' histories.
const SOURCE: LogSource<Zab> = LogSource {
    index_word: "zab.diagram.position",
    epoch_word: "diagram.log.epoch",
    indices: |world, id| 1..1 + world.disk(id).map_or(0, Disk::count),
    entry: |world, id, position| {
        let Some(transaction) = world.disk(id)?.get(position) else { return Some(log_diagram::compacted(position)) };
        let mut entry = entry(position, transaction).committed(position <= delivered(world, id));
        entry.is_lost = staged_truncation(world, id).is_some_and(|last| transaction.zxid > last);
        Some(entry)
    },
};

pub(super) fn diagram(cx: &DiagramContext<'_, Zab>) -> Diagram {
    let world = cx.world;
    let count = world.node_count();
    let config = world.config();
    // Every node that is not a server is a worker. Workers compete for the lock.
    let has_workers = config.server_count(count) < count;
    let situation = situation(world);
    let mut logs = SOURCE.logs(cx, config.servers(count));
    logs.label = EntryLabel::Epoch;
    logs.voters = config.servers(count).collect();
    // Reserve room on each card for seats and for facts, which are short remarks such as `x = 1`.
    logs.has_facts = true;
    // The clients are placed so that their messages to the run's last leader cross no other rows.
    let last_leader = established(cx.end()).map(|(id, ..)| id);
    log_diagram::place_clients(&mut logs, last_leader);
    // After a read, each server shows the value that it would return.
    let has_read = log_diagram::has_recent_read(cx, |op| op.access.is_some_and(|access| !access.is_write()));
    // The server that is gathering a quorum, called the collector, shows that quorum on its card.
    let collector_log = logs.logs.iter().find(|log| situation.collector == Some(log.id));
    let mut collector_seats = collector_log.and_then(|log| seats(world, &logs, log, &situation));
    for log in &mut logs.logs {
        if has_read {
            log.facts.extend(first_value(world, log.id));
        }
        if situation.collector == Some(log.id) {
            log.seats.extend(collector_seats.take());
        }
    }
    let leader = established(world).map(|(id, ..)| id);
    if let Some(id) = leader {
        let boundary = Boundary::new(id, delivered(world, id) + 1, node_text("zab.diagram.committed", id));
        logs.boundaries.push(boundary.mentioned_as(Text::key("zab.diagram.commit_words")));
    }
    logs.status = Some(if has_workers { children(world) } else { phases(world, situation.phase) });
    let lock = if leader.is_some() { lock_note(world) } else { None };
    let (note, tone) = lock.unwrap_or((situation.sentence, Tone::Neutral));
    Diagram::new(logs).toned_note(note, tone)
}

/// Returns the number of transactions that a server has delivered.
fn delivered(world: &World<Zab>, id: ProcessId) -> u32 {
    world.node(id).and_then(Node::server).map_or(0, |server| server.replica.tree.count)
}

/// A follower may have to truncate its history in order to adopt the leader's history. If such a truncation is pending,
/// returns the last zxid that the follower will keep.
fn staged_truncation(world: &World<Zab>, id: ProcessId) -> Option<Zxid> {
    let Role::Following(follower) = &world.node(id)?.server()?.role else { return None };
    follower.staged.iter().find_map(|write| if let Write::Truncate(zxid) = write { Some(*zxid) } else { None })
}

fn entry(position: u32, Transaction { zxid, change }: Transaction) -> DrawnEntry {
    let tone = Tone::nth(zxid.epoch.into());
    let entry = match change {
        Change::Write { .. } => log_diagram::requested(position, change_text(change), tone),
        _ => DrawnEntry::new(position, change_text(change), tone),
    };
    entry.epoch(Text::plain(zxid.to_string()))
}

/// Returns the seats of the quorum that `log`'s server is gathering: votes during an election, followers during
/// discovery and synchronisation, and acknowledgements during broadcast.
///
/// The acknowledgements are for the first uncommitted proposal. If all proposals are committed, the acknowledgements
/// of the last proposal stay visible until a follower learns of the commit.
fn seats(world: &World<Zab>, logs: &Logs, log: &Log, situation: &Situation) -> Option<Seats> {
    let quorum = world.config().quorum(world.node_count());
    let members = situation.supporters.nodes();
    let tone = Tone::nth(world.disk(log.id)?.current_epoch.into());
    let key = match situation.phase {
        // A crashed candidate counts no votes.
        None if world.node(log.id).is_none() => return None,
        None => "zab.diagram.votes",
        Some(Phase::Connecting | Phase::Discovery) => "zab.diagram.joined",
        Some(Phase::Synchronisation) => "zab.diagram.synchronised",
        Some(Phase::Broadcast) => {
            // Unlike in Raft, the leader waits for a quorum for every entry, whatever its epoch.
            let needs_quorum = |_index| true;
            let entry = log_diagram::awaited(logs, log, needs_quorum)?;
            let zxid = Text::plain(world.disk(log.id)?.zxid_at(entry.index).to_string());
            // Two entries are the same transaction if they have the same index and epoch. Each epoch is drawn in its
            // own tone, so the tones are compared here.
            let is_same = |other: &DrawnEntry| other.index == entry.index && other.tone == entry.tone;
            let holders = logs.logs.iter().filter(|other| other.entries.iter().any(is_same));
            let members: Vec<_> =
                if entry.is_committed { holders.map(|other| other.id).collect() } else { members.collect() };
            return Some(log_diagram::confirmations(log.id, members.into_iter(), quorum, entry, zxid));
        }
    };
    Some(log_diagram::seats(log.id, members, quorum, tone, Text::key(key)))
}

/// Returns a remark with a server's value for one key, such as `x = 1`. The key is the lowest that has been written.
fn first_value(world: &World<Zab>, id: ProcessId) -> Option<Remark> {
    let key = world.monitor().tree.values.keys().next()?;
    let values = &world.node(id)?.server()?.replica.tree.values;
    let value = values.get(key)?;
    let more = if values.len() > 1 { ", …" } else { "" };
    Some(detail(text!("diagram.log.state", values = format!("{key} = {value}{more}"))))
}

/// Returns the names of the phases, with the current one in bold. `phase` is the leader's, or `None` during an
/// election. A follower may join while the leader is already broadcasting. The follower's phase is then in bold.
fn phases(world: &World<Zab>, phase: Option<Phase>) -> Vec<Remark> {
    // The indices of the phases in `keys` below.
    const ELECTION: usize = 0;
    const DISCOVERY: usize = 1;
    const SYNCHRONISATION: usize = 2;
    const BROADCAST: usize = 3;
    let is_joining = |server: &Server| matches!(server.role, Role::Following(_)) && !server.is_serving();
    let is_discovery = |Message { packet, .. }: &Message| {
        matches!(packet, Packet::FollowerInfo { .. } | Packet::LeaderInfo { .. } | Packet::AckEpoch { .. })
    };
    let current = match phase {
        None => ELECTION,
        Some(Phase::Connecting | Phase::Discovery) => DISCOVERY,
        Some(Phase::Synchronisation) => SYNCHRONISATION,
        Some(Phase::Broadcast) if log_diagram::in_flight(world).any(|(_, message)| is_discovery(message)) => DISCOVERY,
        Some(Phase::Broadcast) if servers(world).any(|(_, server)| is_joining(server)) => SYNCHRONISATION,
        Some(Phase::Broadcast) => BROADCAST,
    };
    let keys = ["zab.phase.election", "zab.phase.discovery", "zab.phase.synchronisation", "zab.phase.broadcast"];
    log_diagram::phases(&keys, Some(current))
}

/// Lists the first children of `/lock`. The worker that owns the first child holds the lock.
fn children(world: &World<Zab>) -> Vec<Remark> {
    let children = &world.monitor().tree.children;
    let listed = children.iter().take(CHILDREN_MAX).enumerate().map(|(rank, (number, owner))| {
        let text = node_text("zab.diagram.child", owner.worker).with("child", Arg::Plain(child_name(*number)));
        if rank == 0 { Remark::new(text, Tone::Good).strong() } else { Remark::new(text, Tone::Neutral) }
    });
    let heading = Text::key(if children.is_empty() { "zab.diagram.no_lock" } else { "zab.diagram.lock" });
    let more = (children.len() > CHILDREN_MAX).then(|| detail(Text::plain("…")));
    [detail(heading)].into_iter().chain(listed).chain(more).collect()
}

/// Returns the place in the leader's history that a message is about, with the transactions that it carries.
pub(super) fn log_content(world: &World<Zab>, [from, to]: [ProcessId; 2], message: &Message) -> Option<LogContent> {
    let position = |leader, zxid| Some(world.disk(leader)?.count_up_to(zxid));
    let content_of = |transactions: &[Transaction]| {
        let first = position(from, transactions.first()?.zxid)?;
        LogContent::of((first..).zip(transactions), |(position, transaction)| entry(position, *transaction))
    };
    match &message.packet {
        Packet::Proposal(transaction) => content_of(&[*transaction]),
        Packet::Diff(transactions) => content_of(transactions),
        Packet::Commit(zxid) => position(from, *zxid).map(LogContent::at),
        Packet::Trunc(zxid) => position(from, *zxid).map(LogContent::truncating_after),
        Packet::Snap(tree) => Some(LogContent::at(tree.count)),
        Packet::Ack(zxid) => position(to, *zxid).map(LogContent::at),
        Packet::AckEpoch { history, .. } => {
            position(from, history.last_zxid).filter(|position| *position > 0).map(LogContent::at)
        }
        _ => None,
    }
}

/// Says which worker holds the lock. If a worker still acts as the holder after its session has expired, the note is
/// about that worker instead.
fn lock_note(world: &World<Zab>) -> Option<(Text, Tone)> {
    let tree = &world.monitor().tree;
    if let Some(stale) = workers(world).find(|worker| worker.step == Step::Holding && tree.has_expired(worker.session))
    {
        return Some((node_text("zab.state.expired", stale.session.worker), Tone::Bad));
    }
    Some((node_text("zab.state.lock", tree.children.values().next()?.worker), Tone::Neutral))
}

pub(super) fn violation(world: &World<Zab>, violation: &Violation) -> Option<Alert> {
    const DELIVERED: &str = "zab.conflict.delivered";
    const DELIVERS: &str = "zab.conflict.delivers";
    if let (properties::LOCK_ORDER, &[holder, first]) = (violation.property, &violation.nodes[..]) {
        return Some(Alert::new(pair_text("zab.violation.lock", holder, first)).between(
            "zab.conflict.lock",
            stated("zab.conflict.first_child", "other"),
            stated("zab.conflict.holder", "node"),
        ));
    }
    // The translation keys of the alert's sentence, of its title, and of the headings of its two facts.
    let [sentence_key, title, expected_heading, actual_heading] = match violation.property {
        properties::TOTAL_ORDER => ["zab.violation.total_order", "zab.conflict.total_order", DELIVERED, DELIVERS],
        properties::PRIMARY_ORDER => {
            ["zab.violation.primary_order", "zab.conflict.primary_order", "zab.conflict.next", DELIVERS]
        }
        properties::PRIMARY_INTEGRITY => {
            ["zab.violation.integrity", "zab.conflict.integrity", DELIVERED, "zab.conflict.last"]
        }
        properties::NO_DUPLICATES => {
            ["zab.violation.duplicate", "zab.conflict.duplicate", "zab.conflict.requested", "zab.conflict.applied"]
        }
        // The remaining property is `MONOTONIC_READS`.
        _ => ["zab.violation.read", "zab.conflict.read", "zab.conflict.seen", "zab.conflict.served"],
    };
    let id = *violation.nodes.first()?;
    let &properties::Evidence { position, actual, expected } = world.monitor().evidence.0.get(&violation.property)?;
    let has_expected = |server: ProcessId, index: u32| {
        let stored = world.disk(server).and_then(|disk| disk.get(index));
        stored.is_some_and(|transaction| transaction.zxid == expected)
    };
    let holders = nodes(world).filter(|other| *other != id && has_expected(*other, position));
    // If a request was applied twice, `original` is the entry that applied it the first time.
    let original = (1..position).rfind(|index| has_expected(id, *index)).map(|index| log_diagram::entry_key(id, index));
    let [actual, expected] = [actual, expected].map(|zxid| Arg::Plain(zxid.to_string()));
    let alert = SOURCE.alert(text!(sentence_key, actual, expected), id, position);
    let alert = alert.contrasting(holders.map(|holder| log_diagram::entry_key(holder, position)));
    if violation.property == properties::NO_DUPLICATES {
        let once = worded(expected_heading, "conflict.once");
        return Some(alert.marking(original).between(title, once, worded(actual_heading, "conflict.twice")));
    }
    Some(alert.between(title, stated(expected_heading, "expected"), stated(actual_heading, "actual")))
}

/// What a candidate or leader needs a quorum for, and who is in it so far.
struct Situation {
    /// `None` during the election.
    phase: Option<Phase>,
    /// The server that is gathering a quorum: the leader, or else the best candidate.
    collector: Option<ProcessId>,
    /// The servers that the collector counts toward its quorum.
    supporters: NodeSet,
    sentence: Text,
}

/// Returns the situation of the latest leader, or else of the best candidate.
fn situation(world: &World<Zab>) -> Situation {
    if let Some((id, server, leader)) = leaders(world).max_by_key(|(.., leader)| (leader.epoch, leader.phase)) {
        return leading(id, server, leader);
    }
    let electing = || servers(world).filter(|(_, server)| !server.is_serving());
    let votes = || electing().map(|(id, server)| (id, (server.election.round, server.election.vote)));
    let best = votes().map(|(_, vote)| vote).max();
    let sentence =
        best.map_or(Text::key("zab.state.leaderless"), |(_, vote)| node_text("zab.state.election", vote.leader));
    let supporters = votes().filter(|(_, vote)| Some(*vote) == best).map(|(id, _)| id).collect();
    Situation { phase: None, collector: best.map(|(_, vote)| vote.leader), supporters, sentence }
}

fn leading(id: ProcessId, server: &Server, leader: &Leader) -> Situation {
    let replica = &server.replica;
    let open =
        replica.disk.get(replica.tree.count + 1).filter(|_| leader.phase == Phase::Broadcast).map(|next| next.zxid);
    let key = match leader.phase {
        Phase::Connecting => "zab.state.connecting",
        Phase::Discovery => "zab.state.discovery",
        Phase::Synchronisation => "zab.state.synchronisation",
        Phase::Broadcast if open.is_some() => "zab.state.proposed",
        Phase::Broadcast => "zab.state.broadcast",
    };
    let sentence = text!(key, node = id, epoch = leader.epoch, zxid = open.unwrap_or_default());
    let supporters = open.map_or(leader.supporters(id), |zxid| leader.acknowledgements(id, zxid));
    Situation { phase: Some(leader.phase), collector: Some(id), supporters, sentence }
}
