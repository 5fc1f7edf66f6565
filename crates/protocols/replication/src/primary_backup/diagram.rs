//! The diagram of primary-backup replication: the nodes' logs, aligned by index, with each node's state. The diagram
//! also shows what the primary or a candidate waits for.
//!
//! A quorum is drawn as a row of [`Seats`], which fill as nodes respond. A node's `facts` are the short remarks on its
//! card. A candidate fences a node by making the node reject the messages of earlier epochs.

use super::log::{self, Position};
use super::message::{FenceAnswer, Message, ReplicationOutcome};
use super::node::Role;
use super::view::{EPOCH, entry_title};
use super::{Mutant, PrimaryBackup, properties};
use consistory_kernel::{ProcessId, Violation, World};
use consistory_protocol_api::ClientOp;
use consistory_protocol_api::blocks::applied_log::Unhashed;
use consistory_protocol_api::blocks::command_log::batch_label;
use consistory_protocol_api::blocks::log_diagram::{self, LogSource, detail, pair_text};
use consistory_protocol_api::blocks::replicated_log::leader;
use consistory_protocol_api::blocks::why::{alive, has_mutant, local_time, names, node_text, nodes, number};
use consistory_protocol_api::blocks::{kv, log_evidence};
use consistory_protocol_api::diagram::DiagramContext;
use consistory_scene::diagram::{Alert, Boundary, Diagram, DrawnEntry, Log, Logs, Remark, Seats};
use consistory_scene::{Arg, LogContent, Text, Tone, text};

/// The id of a part of the diagram that the user can hide: the primary's lease and the backups' promises.
pub(super) const LEASES: &str = "leases";

/// Tells the shared log diagram how to read the nodes' logs.
const SOURCE: LogSource<PrimaryBackup> = LogSource {
    index_word: "diagram.log.index",
    epoch_word: "diagram.log.epoch",
    indices: |world, id| 1..1 + world.disk(id).map_or(0, |disk| disk.log.last_index()),
    entry: |world, id, index| {
        let stored = world.disk(id)?.log.entry(index)?;
        Some(entry(index, stored).committed(world.node(id).is_some_and(|node| index <= node.acknowledged)))
    },
};

pub(super) fn diagram(cx: &DiagramContext<'_, PrimaryBackup>) -> Diagram {
    let world = cx.world;
    let mut logs = SOURCE.logs(cx, nodes(world));
    let has_read = log_diagram::has_recent_read(cx, |op| matches!(op, kv::Op::Read(_)));
    let facts = |id| {
        let mut facts = Vec::new();
        if has_read && let Some(node) = world.node(id) {
            facts.extend(log_diagram::store_summary(&node.store).map(detail));
        }
        if let Some(remark) = fencing_remark(world, id) {
            facts.push(remark);
        } else if !cx.hides(LEASES) {
            facts.extend(lease_remark(world, id));
        }
        facts
    };
    log_diagram::annotate(&mut logs, |logs, log| seats(world, logs, log), facts);
    // Each primary gets a boundary, which is a line after its last acknowledged entry. Each side of a partition shows
    // only its first boundary, so the newest primary goes first.
    let mut primaries: Vec<_> = alive(world).filter(|(_, node)| node.is_primary()).collect();
    primaries.sort_by_key(|(_, node)| core::cmp::Reverse(node.epoch()));
    let mut acknowledged_up_to: Vec<_> = primaries.into_iter().map(|(id, node)| (id, node.acknowledged)).collect();
    // Without a primary, it is possible that no running node knows which entries were acknowledged. The diagram then
    // takes the acknowledged entries from the monitor. `forgotten` holds entries that are acknowledged although no
    // running node knows it.
    if acknowledged_up_to.is_empty()
        && let Some((holder, last)) = last_acknowledged(world)
    {
        logs.forgotten =
            logs.logs[holder.index()].entries.iter().filter(|entry| entry.index <= last).cloned().collect();
        acknowledged_up_to.push((holder, last));
    }
    for (id, last) in acknowledged_up_to {
        let boundary = Boundary::new(id, last + 1, Text::key("primary-backup.diagram.boundary"));
        logs.boundaries.push(boundary.mentioned_as(Text::key("primary-backup.diagram.boundary_words")));
    }
    logs.status = Some(vec![detail(replication_mode(world))]);
    let (note, tone) = note(world);
    Diagram::new(logs).toned_note(note, tone)
}

/// Returns a node that stores the last acknowledged entry, and that entry's index.
fn last_acknowledged(world: &World<PrimaryBackup>) -> Option<(ProcessId, u32)> {
    let (index, digest) = world.monitor().last_acknowledged()?;
    let holder = nodes(world).find(|id| world.disk(*id).is_some_and(|disk| disk.log.prefix_digest(index) == digest))?;
    Some((holder, index))
}

/// Says that a backup has been fenced by a node that is still a candidate.
fn fencing_remark(world: &World<PrimaryBackup>, id: ProcessId) -> Option<Remark> {
    let epoch = world.node(id)?.epoch();
    // An epoch consists of a round and the node that claims the round.
    let candidate = world.node(epoch.node)?;
    let is_fenced = epoch.node != id && matches!(candidate.role, Role::Candidate { .. }) && candidate.epoch() == epoch;
    if !is_fenced {
        return None;
    }
    let text = text!("primary-backup.diagram.rejects", epoch = number(epoch.round));
    Some(Remark::new(text, Tone::nth(epoch.round.into())))
}

fn entry(index: u32, stored: log::LogEntry) -> DrawnEntry {
    log_diagram::entry(index, stored.command.op().map(|op| op.label()), stored.epoch.round, EPOCH)
}

/// Says for how many backups a write waits.
fn replication_mode(world: &World<PrimaryBackup>) -> Text {
    let count = world.node_count();
    let acks = world.config().acks_needed(count);
    let key = match acks {
        0 => "primary-backup.diagram.asynchronous",
        _ if has_mutant(world, Mutant::AcknowledgeEarly) => "primary-backup.diagram.does_not_wait",
        _ if acks == count - 1 => "primary-backup.diagram.synchronous",
        _ => "primary-backup.diagram.semi_synchronous",
    };
    text!(key, count = number(acks), total = number(count - 1))
}

/// Returns the quorum that a node is collecting. A candidate collects the nodes that it has fenced. A primary collects
/// the backups that have confirmed its pending entry.
fn seats(world: &World<PrimaryBackup>, logs: &Logs, log: &Log) -> Option<Seats> {
    let id = log.id;
    let node = world.node(id)?;
    match &node.role {
        Role::Backup => None,
        Role::Primary { .. } if has_mutant(world, Mutant::AcknowledgeEarly) => None,
        Role::Candidate { answers } => {
            let has_answered = |other: &ProcessId| matches!(answers.get(other.index()), Some(Some(_answer)));
            let is_fenced = |other: &ProcessId| *other == id || has_answered(other);
            let needed = world.config().fence_quorum(world.node_count()).into();
            let label = text!("primary-backup.diagram.fenced_seats", epoch = number(node.epoch().round));
            let tone = Tone::nth(node.epoch().round.into());
            Some(log_diagram::seats(id, nodes(world).filter(is_fenced), needed, tone, label))
        }
        Role::Primary { peers, .. } => {
            let needed = usize::from(world.config().acks_needed(world.node_count()));
            // Show the first unacknowledged entry of the primary's own epoch, or else the primary's last entry.
            let is_of_own_epoch = |index| node.durable.log.epoch(index) == Some(node.epoch());
            let entry = log_diagram::awaited(logs, log, is_of_own_epoch)?;
            let confirmed = nodes(world).zip(peers).filter(|(other, peer)| *other != id && peer.stored >= entry.index);
            let key = match (entry.is_committed, needed) {
                (true, _) => "primary-backup.diagram.is_acknowledged",
                (false, 1) => "primary-backup.diagram.needs_one",
                (false, _) => "primary-backup.diagram.needs",
            };
            let label = text!(key, entry = log_diagram::entry_name(entry.index));
            // With asynchronous replication, the primary waits for no backup, so there are no seats.
            (needed > 0).then(|| log_diagram::entry_seats(id, confirmed.map(|(other, _)| other), needed, entry, label))
        }
    }
}

/// Returns a remark that shows a primary's lease. A backup gets a remark only while there is no primary. That remark
/// says that the backup's promise to the previous primary has not expired yet.
fn lease_remark(world: &World<PrimaryBackup>, id: ProcessId) -> Option<Remark> {
    let node = world.node(id)?;
    let config = world.config();
    let now = local_time(world, id);
    if config.lease_length() == 0 {
        return None;
    }
    if node.is_primary() {
        let until = node.lease_until(config)?;
        return Some(log_diagram::lease_bar(world, id, (now < until).then_some(until), config.lease_length()));
    }
    (now < node.promised_until && leader(world).is_none()).then(|| detail(Text::key("diagram.log.promised")))
}

pub(super) fn log_content(message: &Message) -> Option<LogContent> {
    let entries_after = |previous: &Position, entries: &[log::LogEntry]| {
        LogContent::of((previous.index + 1..).zip(entries), |(index, sent)| entry(index, *sent))
    };
    match message {
        Message::Replicate(shipped) => entries_after(&shipped.previous, &shipped.entries),
        Message::Fenced { answer: FenceAnswer::Promised { previous, entries, .. }, .. } => {
            entries_after(previous, entries)
        }
        Message::Stored {
            outcome: ReplicationOutcome::Stored { last: index } | ReplicationOutcome::Mismatch { previous: index, .. },
            ..
        } => Some(LogContent::at(*index)),
        Message::Stored { .. } | Message::Fence { .. } | Message::Fenced { .. } => None,
    }
}

fn note(world: &World<PrimaryBackup>) -> (Text, Tone) {
    let config = world.config();
    let count = world.node_count();
    let Some((id, node)) = leader(world) else {
        let is_missing = |(index, digest): &(u32, u64)| {
            alive(world).all(|(_, node)| node.durable.log.prefix_digest(*index) != *digest)
        };
        if let Some((index, _)) = world.monitor().last_acknowledged().filter(is_missing) {
            return (text!("primary-backup.diagram.unavailable", index = number(index)), Tone::Warning);
        }
        let key = if config.fencing { "primary-backup.diagram.no_primary" } else { "primary-backup.diagram.unfenced" };
        return (text!(key, quorum = number(config.fence_quorum(count))), Tone::Neutral);
    };
    if let Some((old, _)) = alive(world).find(|(other, node)| *other != id && node.is_primary()) {
        let text = pair_text("primary-backup.diagram.two_primaries", id, old);
        return (text.with("epoch", number(node.epoch().round)), Tone::Warning);
    }
    let last = node.durable.log.last_index();
    let lost_writes = world.monitor().writes.lost();
    let digest = node.durable.log.prefix_digest(last);
    let stores = |other: &ProcessId| world.disk(*other).is_some_and(|disk| disk.log.prefix_digest(last) == digest);
    let holders: Vec<_> = nodes(world).filter(stores).collect();
    let is_pending = last > node.acknowledged;
    let has_acknowledged_any = node.acknowledged > 0;
    let (key, tone) = if is_pending && has_acknowledged_any {
        ("primary-backup.diagram.pending", Tone::Neutral)
    } else if is_pending {
        ("primary-backup.diagram.first_pending", Tone::Neutral)
    } else if lost_writes > 0 {
        ("primary-backup.diagram.lost", Tone::Bad)
    } else if !has_acknowledged_any {
        ("primary-backup.diagram.empty", Tone::Neutral)
    } else if holders.len() == 1 {
        ("primary-backup.diagram.only_copy", Tone::Warning)
    } else {
        ("primary-backup.diagram.acknowledged", Tone::Neutral)
    };
    let text = node_text(key, id).with("index", number(last)).with("acknowledged", number(node.acknowledged));
    (text.with("nodes", names(world, &holders)).with("lost", number(lost_writes)), tone)
}

pub(super) fn message_label(message: &Message) -> Text {
    let with_index = |key, index: u32| text!(key, index = number(index));
    match message {
        Message::Replicate(shipped) => batch_label("Replicate", shipped.previous.index, shipped.entries.len())
            .unwrap_or_else(|| Text::key("primary-backup.diagram.heartbeat")),
        Message::Stored { outcome, .. } => match *outcome {
            ReplicationOutcome::Stored { last } => with_index("primary-backup.diagram.stored", last),
            ReplicationOutcome::Mismatch { previous, .. } => with_index("primary-backup.diagram.mismatch", previous),
            ReplicationOutcome::Refused => Text::key("primary-backup.diagram.stale"),
        },
        Message::Fence { epoch, .. } => text!("primary-backup.diagram.fence", epoch = number(epoch.round)),
        Message::Fenced { answer, .. } => match answer {
            FenceAnswer::Promised { last, .. } => with_index("primary-backup.diagram.fenced", last.index),
            FenceAnswer::Refused => Text::key("primary-backup.diagram.stale"),
        },
    }
}

pub(super) fn violation(world: &World<PrimaryBackup>, violation: &Violation) -> Option<Alert> {
    let digest = |id: ProcessId, index: u32| world.disk(id).map(|disk| disk.log.prefix_digest(index));
    Some(match (violation.property, &violation.nodes[..]) {
        (properties::ONE_PRIMARY_PER_EPOCH, &[one, other]) => {
            // If one of the nodes has since moved to a later epoch, the alert names the earlier epoch.
            let epoch = world.disk(one)?.epoch.round.min(world.disk(other)?.epoch.round);
            log_evidence::two_leaders("primary-backup.diagram.same_epoch", [one, other], EPOCH.of(epoch.into()))
        }
        (properties::ACKNOWLEDGED_WRITES_SURVIVE | properties::PREFIX, &[id]) => {
            let (index, acknowledged_digest) = world.monitor().first_lacking(&world.disk(id)?.log)?;
            let holders: Vec<_> =
                nodes(world).filter(|other| digest(*other, index) == Some(acknowledged_digest)).collect();
            // The entry can be described only while some log has it.
            let described = holders.iter().find_map(|holder| {
                let log = &world.disk(*holder)?.log;
                let sentence = pair_text("primary-backup.diagram.lacks_command", id, log.epoch(index)?.node);
                Some(sentence.with("command", Arg::Text(Box::new(entry_title(log, index)))))
            });
            let sentence = described.unwrap_or_else(|| node_text("primary-backup.diagram.lacks", id));
            // The alert says that node `id` lacks the acknowledged entry, and points to the nodes that have the entry.
            SOURCE.lacking(world, sentence, log_evidence::ACKNOWLEDGED, (id, index), &holders)
        }
        (properties::PREFIX, &[one, other]) => {
            let last = world.disk(one)?.log.last_index().max(world.disk(other)?.log.last_index());
            let index = (1..=last).find(|index| digest(one, *index) != digest(other, *index))?;
            SOURCE.differing(world, "primary-backup.diagram.logs_differ", [one, other], index)
        }
        (properties::FRESH_READS, &[id]) => {
            let Unhashed(Some(missed_write_index)) = world.monitor().missed else { return None };
            log_evidence::stale_read(world, id, world.node(id)?.applied, missed_write_index)
        }
        _ => return None,
    })
}
