//! The [`Spec`] implementation: metadata, default setup, metrics and scenario conditions.

use super::broker::Broker;
use super::message::Message;
use super::{Acks, BROKERS_MAX, CONTROLLER, Config, Kafka, Mutant, oracle, properties};
use consistory_kernel::{NodeSet, ProcessId, Recipients, Setup, World};
use consistory_protocol_api::blocks::why::alive;
use consistory_protocol_api::capabilities::Testing;
use consistory_protocol_api::key_settings::KeySetting;
use consistory_protocol_api::metrics::LiveMetric;
use consistory_protocol_api::settings::SettingNotes;
use consistory_protocol_api::{Group, MutantInfo, Names, Property, Spec, default_setup, folder, forward, names_of};

impl Spec for Kafka {
    folder!("kafka");
    const PROPERTIES: &'static [Property] = properties::ROWS;
    const MUTANTS: &'static [MutantInfo] = Mutant::ROWS;
    const KEY_SETTINGS: &'static [KeySetting] = &[
        KeySetting::new("acks").label("kafka.key.acks"),
        KeySetting::new("min_insync_replicas").label("kafka.key.min_insync_replicas").values(&["1", "2", "3"]),
        KeySetting::new("unclean_leader_election").label("kafka.key.unclean_leader_election"),
    ];
    const TESTING: Testing<Self> = Testing {
        // The defect before KIP-320 needs an earlier leader to return while a follower misses the elections.
        random_commands: &[
            "elect ?",
            "elect ?",
            "elect n1",
            "elect n1",
            "elect n2",
            "elect n2",
            "cut ctl -> n3",
            "drop n1 -> n2 FetchResponse",
        ],
        appended_parameters: &["eligible_leader_replicas"],
        ..Testing::DEFAULT
    };
    const CONTROL_NODES: u16 = 1;
    const NODES_MAX: u16 = 1 + BROKERS_MAX;
    const ORDERS: &'static [(&'static str, &'static str)] = &[("elect n2", "kafka.order.elect")];
    const FIGURES: &'static [LiveMetric<Self>] = &[
        ("high_watermark", "kafka.metric.high_watermark", |world| Some(leader(world)?.1.replica.high_watermark.into())),
        ("isr_size", "kafka.metric.isr_size", |world| Some(world.monitor().metadata.isr.count().into())),
        ("leader_epoch", "kafka.metric.leader_epoch", |world| Some(world.monitor().metadata.leader_epoch.into())),
        ("duplicates", "kafka.metric.duplicates", |world| Some(world.monitor().duplicates)),
    ];

    fn defaults() -> Setup<Self> {
        default_setup(4, Config::default())
    }

    fn promises(setup: &Setup<Self>) -> bool {
        setup.config.is_idempotent() && !setup.config.unclean_leader_election
    }

    fn promises_property(setup: &Setup<Self>, property: u8) -> bool {
        let config = &setup.config;
        match property {
            properties::ACKNOWLEDGED_WRITES_SURVIVE => config.acks == Acks::All && !config.unclean_leader_election,
            properties::COMPLETE_ISR | properties::LOG_MATCHING => !config.unclean_leader_election,
            properties::NO_DUPLICATES => config.is_idempotent(),
            _ => true,
        }
    }

    fn setting_notes(node_count: u16, config: &Config, notes: &mut SettingNotes) {
        notes.ignore_clock_jumps();
        notes.ignore_if(config.acks != Acks::All, &["enable_idempotence"], "acks");
        notes.ignore_if(config.acks != Acks::All && !config.eligible_leader_replicas, &["min_insync_replicas"], "acks");
        let need_followers = &["unclean_leader_election", "replica_lag_time_max", "replica_fetch_wait_max"];
        notes.ignore_if(node_count <= 2, need_followers, "nodes");
        if config.acks == Acks::All && config.minimum_isr(node_count) >= node_count.into() {
            notes.adjust("min_insync_replicas", "kafka.setting.too_few_brokers");
        }
    }

    fn names(nodes: u16, _: &Config) -> Names {
        Names::from_groups(&[Group::single("ctl"), Group::numbered("n", nodes.saturating_sub(1))])
    }

    /// Supports `leader`, `leader n1`, `leaders 2`, `isr n1 n2`, `eligible n3`, `leo n1 3`, `hw n1 3` and `logs equal`.
    fn condition(world: &World<Self>, words: &[&str]) -> Option<bool> {
        let id = |name| names_of(world).parse(0, name);
        let replica = |name| Some(broker(world, id(name)?).map(|broker| &broker.replica));
        Some(match *words {
            ["leader"] => leader(world).is_some(),
            ["leader", name] => broker(world, id(name)?).and_then(Broker::leader).is_some(),
            ["leaders", count] => leaders(world).count() >= count.parse().ok()?,
            ["isr", _, ..] => {
                words[1..].iter().copied().map(id).collect::<Option<NodeSet>>()? == world.monitor().metadata.isr
            }
            ["eligible", name] => world.monitor().metadata.eligibility.replicas.contains(id(name)?),
            ["leo", name, end] => replica(name)?.map(|replica| replica.log().end()) == Some(end.parse().ok()?),
            ["hw", name, end] => replica(name)?.map(|replica| replica.high_watermark) == Some(end.parse().ok()?),
            ["logs", "equal"] => {
                let logs = || brokers(world).map(|(_, broker)| broker.replica.log());
                logs().zip(logs().skip(1)).all(|(one, other)| one.common_end(other) == one.end().max(other.end()))
            }
            _ => return None,
        })
    }

    fn order(words: &[&str], names: Names) -> Option<(Recipients, Message)> {
        let ["elect", name] = words else { return None };
        Some((Recipients::Node(CONTROLLER), Message::ElectLeader(names.parse(0, name).filter(|id| *id != CONTROLLER)?)))
    }

    fn eventually(world: &World<Self>, _: usize) -> bool {
        let Some((_, leader)) = leader(world) else { return false };
        let isr = world.monitor().metadata.isr;
        let end = leader.replica.log().end();
        brokers(world).all(|(id, broker)| isr.contains(id) && broker.replica.high_watermark == end)
    }

    fn lost_writes(world: &World<Self>) -> Option<u64> {
        Some(world.monitor().lost_writes)
    }

    forward!(oracle => oracle::check);
}

pub(super) fn broker(world: &World<Kafka>, id: ProcessId) -> Option<&Broker> {
    world.node(id)?.broker()
}

pub(super) fn brokers(world: &World<Kafka>) -> impl Iterator<Item = (ProcessId, &Broker)> {
    alive(world).filter_map(|(id, node)| Some((id, node.broker()?)))
}

pub(super) fn leaders(world: &World<Kafka>) -> impl Iterator<Item = (ProcessId, &Broker)> {
    brokers(world).filter(|(_, broker)| broker.leader().is_some())
}

/// Returns the running leader with the highest epoch.
pub(super) fn leader(world: &World<Kafka>) -> Option<(ProcessId, &Broker)> {
    leaders(world).max_by_key(|(_, broker)| broker.replica.metadata.leader_epoch)
}
