//! The diagram: the aligned logs with each node's state, and below them what the primary or a candidate waits for.

use super::message::{FenceAnswer, Message, Outcome};
use super::node::{Node, Role};
use super::view::entry_title;
use super::{PrimaryBackup, properties};
use crate::api::spec::Render;
use crate::blocks::log_diagram::{self, entries_alert, pair_text};
use crate::blocks::replicated_log::leader;
use crate::blocks::why::{alive, local_time, names, node_text, nodes, number};
use consistory_kernel::{ProcessId, Time, Violation, World};
use consistory_scene::diagram::{Alert, Block, Diagram};
use consistory_scene::{Arg, Text, Tone};

pub(super) fn diagram(world: &World<PrimaryBackup>) -> Option<Diagram> {
    let (matrix, primary) = (PrimaryBackup::matrix(world)?, leader(world));
    let state = |id| {
        let node = world.node(id);
        let is_stale = node.zip(primary).is_some_and(|(node, (_, primary))| node.applied < primary.acknowledged);
        log_diagram::store_summary(node.map(|node| &node.store)).tone(if is_stale {
            Tone::Warning
        } else {
            Tone::Neutral
        })
    };
    let columns = [
        log_diagram::extra_column(&matrix, 1, "primary-backup.diagram.last_ack"),
        ("primary-backup.diagram.state", nodes(world).map(state).collect()),
    ];
    let highlighted = primary.map(|(id, node)| (id, Tone::epoch(node.epoch().round.into())));
    let table = log_diagram::table(&matrix, &columns, highlighted, "diagram.log.commit", log_diagram::epoch_label);
    let (note, tone) = note(world);
    Some(log_diagram::diagram(world, table, "primary-backup.diagram.key", details(world)).toned_note(note, tone))
}

/// Returns the primary or candidate with the highest epoch.
fn contender(world: &World<PrimaryBackup>) -> Option<(ProcessId, &Node)> {
    alive(world).filter(|(_, node)| !node.is_backup()).max_by_key(|(_, node)| node.epoch())
}

/// Returns the backups that have confirmed the primary's last entry or the nodes that a candidate has fenced, followed
/// by the leases.
fn details(world: &World<PrimaryBackup>) -> Block {
    let (config, count) = (world.config(), world.node_count());
    let acks = config.acks_needed(count);
    let mode = match acks {
        0 => "primary-backup.diagram.asynchronous",
        _ if acks + 1 == count => "primary-backup.diagram.synchronous",
        _ => "primary-backup.diagram.semi_synchronous",
    };
    let mode = Text::key(mode).with("count", number(acks)).with("total", number(count - 1));
    let backups = Text::key("primary-backup.diagram.backups");
    let (title, tally) = match contender(world).map(|(id, node)| (id, node, &node.role)) {
        Some((id, node, Role::Candidate { answers })) => {
            let is_fenced = |other: ProcessId| other == id || answers.get(other.index()).is_some_and(Option::is_some);
            let members = nodes(world).map(|other| (other, is_fenced(other)));
            let needed = Some(config.fence_quorum(count).into());
            (
                node_text("primary-backup.diagram.failover", id).with("epoch", number(node.epoch().round)),
                log_diagram::tally(Text::key("primary-backup.role.fenced"), members, needed),
            )
        }
        Some((id, node, Role::Primary { peers, .. })) => {
            let last = node.durable.log.last_index();
            let members = nodes(world).zip(peers).filter(|(other, _)| *other != id);
            let members = members.map(|(other, peer)| (other, last > 0 && peer.stored >= last));
            let confirmed = Text::key("primary-backup.diagram.confirmed").with("index", number(last));
            let (heading, needed) = if last == 0 { (backups, None) } else { (confirmed, Some(acks.into())) };
            (mode, log_diagram::tally(heading, members, needed))
        }
        _ => (mode, log_diagram::tally(backups, alive(world).map(|(id, _)| (id, false)), None)),
    };
    let has_leases = config.lease_length() > 0;
    let holders = || alive(world).filter(move |_| has_leases).map(|(id, node)| (id, node, local_time(world, id)));
    let lease = |(id, node, now): (ProcessId, &Node, Time)| {
        let Role::Primary { peers, .. } = &node.role else { return None };
        let grantors = || log_diagram::grantors(peers.iter().map(|peer| peer.granted), now);
        Some((id, (now < node.lease_until(config)?).then(grantors)))
    };
    let leases = log_diagram::leases(
        world,
        holders().filter_map(lease),
        holders().filter(|(_, node, now)| !node.is_primary() && *now < node.promised_until).map(|(id, ..)| id),
    );
    log_diagram::details(title, [tally, leases])
}

fn note(world: &World<PrimaryBackup>) -> (Text, Tone) {
    let (config, count) = (world.config(), world.node_count());
    let Some((id, node)) = leader(world) else {
        let is_missing = |(index, digest): &(u32, u64)| {
            alive(world).all(|(_, node)| node.durable.log.prefix_digest(*index) != *digest)
        };
        if let Some((index, _)) = world.monitor().last_acknowledged().filter(is_missing) {
            return (Text::key("primary-backup.diagram.unavailable").with("index", number(index)), Tone::Warning);
        }
        let key = if config.fencing { "primary-backup.diagram.no_primary" } else { "primary-backup.diagram.unfenced" };
        return (Text::key(key).with("quorum", number(config.fence_quorum(count))), Tone::Neutral);
    };
    if let Some((old, _)) = alive(world).find(|(other, node)| *other != id && node.is_primary()) {
        let text = pair_text("primary-backup.diagram.two_primaries", id, old);
        return (text.with("epoch", number(node.epoch().round)), Tone::Warning);
    }
    let (last, lost_writes) = (node.durable.log.last_index(), world.monitor().writes.lost());
    let digest = node.durable.log.prefix_digest(last);
    let stores = |other: &ProcessId| world.disk(*other).is_some_and(|disk| disk.log.prefix_digest(last) == digest);
    let holders: Vec<_> = nodes(world).filter(stores).collect();
    let (key, tone) = match (last > node.acknowledged, node.acknowledged) {
        (true, 0) => ("primary-backup.diagram.first_pending", Tone::Neutral),
        (true, _) => ("primary-backup.diagram.pending", Tone::Neutral),
        _ if lost_writes > 0 => ("primary-backup.diagram.lost", Tone::Bad),
        (false, 0) => ("primary-backup.diagram.empty", Tone::Neutral),
        _ if holders.len() == 1 => ("primary-backup.diagram.only_copy", Tone::Warning),
        _ => ("primary-backup.diagram.acknowledged", Tone::Neutral),
    };
    let text = node_text(key, id).with("index", number(last)).with("acknowledged", number(node.acknowledged));
    (text.with("nodes", names(world, &holders)).with("lost", number(lost_writes)), tone)
}

pub(super) fn message_label(message: &Message) -> Text {
    let with_index = |key, index: u32| Text::key(key).with("index", number(index));
    match message {
        Message::Replicate(shipped) => {
            let first = shipped.previous.index as usize + 1;
            match shipped.entries.len() {
                0 => Text::key("primary-backup.diagram.heartbeat"),
                1 => Text::plain(format!("Replicate({first})")),
                count => Text::plain(format!("Replicate({first}–{})", first + count - 1)),
            }
        }
        Message::Stored { outcome: Outcome::Stored { last }, .. } => with_index("primary-backup.diagram.stored", *last),
        Message::Stored { outcome: Outcome::Mismatch { previous, .. }, .. } => {
            with_index("primary-backup.diagram.mismatch", *previous)
        }
        Message::Fence { epoch, .. } => Text::key("primary-backup.diagram.fence").with("epoch", number(epoch.round)),
        Message::Fenced { answer: FenceAnswer::Promised { last, .. }, .. } => {
            with_index("primary-backup.diagram.fenced", last.index)
        }
        Message::Stored { outcome: Outcome::Refused, .. } | Message::Fenced { answer: FenceAnswer::Refused, .. } => {
            Text::key("primary-backup.diagram.stale")
        }
    }
}

pub(super) fn violation(world: &World<PrimaryBackup>, violation: &Violation) -> Option<Alert> {
    let digest = |id: ProcessId, index: u32| world.disk(id).map(|disk| disk.log.prefix_digest(index));
    Some(match (violation.property, &violation.nodes[..]) {
        (properties::ONE_PRIMARY_PER_EPOCH, &[one, other]) => {
            Alert::new(pair_text("primary-backup.diagram.same_epoch", one, other))
        }
        (properties::ACKNOWLEDGED_WRITES_SURVIVE | properties::PREFIX, &[id]) => {
            let (index, chain) = world.monitor().first_lacking(&world.disk(id)?.log)?;
            let holders = || nodes(world).filter(|other| digest(*other, index) == Some(chain));
            // The entry can be described only while some log has it.
            let described = holders().find_map(|holder| {
                let log = &world.disk(holder)?.log;
                let sentence = pair_text("primary-backup.diagram.lacks_command", id, log.epoch(index)?.node);
                Some(sentence.with("command", Arg::Text(Box::new(entry_title(log, index)))))
            });
            let sentence = described.unwrap_or_else(|| node_text("primary-backup.diagram.lacks", id));
            Alert::new(sentence.with("index", number(index)))
                .marking(holders().chain([id]).map(|id| log_diagram::entry_key(id, index)))
        }
        (properties::PREFIX, &[one, other]) => {
            let last = world.disk(one)?.log.last_index().max(world.disk(other)?.log.last_index());
            let index = (1..=last).find(|index| digest(one, *index) != digest(other, *index))?;
            entries_alert("primary-backup.diagram.logs_differ", one, other, index)
        }
        (properties::FRESH_READS, &[id]) => {
            log_diagram::stale_read_alert(world, id, world.node(id)?.applied, world.monitor().missed.0?)
        }
        _ => return None,
    })
}
