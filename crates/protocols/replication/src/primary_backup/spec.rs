//! Describes primary-backup replication to the registry: defaults, conditions, directives and metrics.

use super::node::Node;
use super::{Config, Directive, Mutant, PrimaryBackup, oracle, properties};
use consistory_kernel::{ProcessId, Setup, World};
use consistory_protocol_api::blocks::replicated_log;
use consistory_protocol_api::blocks::replicated_log::{ReplicatedLog, log_text, parse_log};
use consistory_protocol_api::blocks::why::alive;
use consistory_protocol_api::capabilities::Directives;
use consistory_protocol_api::key_settings::KeySetting;
use consistory_protocol_api::metrics::SampledMetric;
use consistory_protocol_api::settings::SettingNotes;
use consistory_protocol_api::{MutantInfo, Names, Property, Spec, default_setup, folder, forward, parse_process};

impl Spec for PrimaryBackup {
    folder!("primary-backup");
    const PROPERTIES: &'static [Property] = properties::ROWS;
    const MUTANTS: &'static [MutantInfo] = Mutant::ROWS;
    const KEY_SETTINGS: &'static [KeySetting] = &[
        KeySetting::new("acks").label("primary-backup.key.acks").values(&["0", "1", "2"]),
        KeySetting::new("reads").label("primary-backup.key.reads"),
        KeySetting::new("fencing"),
    ];
    const DIRECTIVES: Directives<Self> =
        Directives { keywords: &["log"], parse: parse_directive, text: directive_text, ..Directives::DEFAULT };
    const NODES_MAX: u16 = 7;
    const METRICS: &'static [SampledMetric<Self>] = &[
        ("failovers", |world| vec![world.monitor().failovers]),
        ("rollbacks", |world| vec![world.monitor().rollbacks]),
        ("stale_reads", |world| vec![world.monitor().stale_reads]),
    ];

    fn defaults() -> Setup<Self> {
        default_setup(3, Config::default())
    }

    fn promises_property(setup: &Setup<Self>, property: u8) -> bool {
        let config = &setup.config;
        let keeps_writes = config.fencing && config.acks_needed(setup.nodes) > 0;
        match property {
            properties::ACKNOWLEDGED_WRITES_SURVIVE | properties::PREFIX => keeps_writes,
            properties::FRESH_READS => keeps_writes && config.lease > 0 && !config.reads_anywhere,
            _ => true,
        }
    }

    fn setting_notes(node_count: u16, config: &Config, notes: &mut SettingNotes) {
        notes.limit("acks", config.acks, config.acks_needed(node_count).into(), "nodes");
        notes.ignore_if(node_count == 1, &["reads", "fencing", "failover", "suspect_after", "lease", "jump"], "nodes");
        notes.ignore_if(!config.fencing, &["lease"], "fencing");
        notes.ignore_if(!config.automatic, &["suspect_after"], "failover");
        if config.lease_length() == 0 {
            notes.adjust("jump", "primary-backup.setting.no_lease");
        }
    }

    /// Evaluates a condition on the nodes that are up: `primary`, `primary n2`, `backup n1`, `epoch 2`, `acknowledged
    /// 4`, `applied 3 n2`, `logs equal`.
    fn condition(world: &World<Self>, words: &[&str]) -> Option<bool> {
        let node = |name: &str| parse_process(world.node_count(), 0, name).map(|id| world.node(id));
        match words {
            ["backup", name] => Some(node(name)?.is_some_and(Node::is_backup)),
            ["applied", index, name] => {
                let index = index.parse::<u32>().ok()?;
                Some(node(name)?.is_some_and(|node| node.applied >= index))
            }
            [Self::LEADER, ..] | [Self::EPOCH | Self::COMMITTED, _] | ["logs", "equal"] => {
                replicated_log::condition(world, words)
            }
            _ => None,
        }
    }

    fn eventually(world: &World<Self>, property: usize) -> bool {
        property == usize::from(properties::PROGRESS) && makes_progress(world)
    }

    forward!(oracle => oracle::check);

    fn lost_writes(world: &World<Self>) -> Option<u64> {
        Some(world.monitor().writes.lost())
    }
}

fn parse_directive(keyword: &str, arguments: &[&str], _: Names) -> Option<Directive> {
    if keyword == "log" { parse_log(arguments).map(Directive::Log) } else { None }
}

fn directive_text(directive: &Directive) -> (&'static str, String) {
    let Directive::Log(rounds) = directive;
    ("log", log_text(rounds))
}

impl ReplicatedLog for PrimaryBackup {
    const LEADER: &'static str = "primary";
    const EPOCH: &'static str = "epoch";
    const COMMITTED: &'static str = "acknowledged";

    fn is_leader(node: &Node) -> bool {
        node.is_primary()
    }

    fn epoch(node: &Node) -> (u32, ProcessId) {
        (node.epoch().round, node.epoch().node)
    }

    fn committed(node: &Node) -> u32 {
        node.acknowledged
    }

    fn digest(node: &Node) -> (u32, u64) {
        let log = &node.durable.log;
        (log.last_index(), log.prefix_digest(log.last_index()))
    }
}

/// Returns whether there is one primary, and every node is up with its epoch and its fully acknowledged log.
fn makes_progress(world: &World<PrimaryBackup>) -> bool {
    let mut primaries = alive(world).filter(|(_, node)| node.is_primary());
    let (Some((_, primary)), None) = (primaries.next(), primaries.next()) else { return false };
    let same = alive(world).filter(|(_, node)| {
        node.epoch() == primary.epoch() && PrimaryBackup::digest(node) == PrimaryBackup::digest(primary)
    });
    same.count() == usize::from(world.node_count()) && primary.acknowledged == primary.durable.log.last_index()
}
