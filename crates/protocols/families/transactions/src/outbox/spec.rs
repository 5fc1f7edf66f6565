//! The [`Spec`] implementation: metadata, default setup, metrics and scenario conditions.

use super::properties::Findings;
use super::{BROKER, CONSUMER, Config, DATABASE, Mutant, Outbox, SERVICE, oracle, properties};
use consistory_kernel::{Setup, World};
use consistory_protocol_api::blocks::kv::Key;
use consistory_protocol_api::key_settings::KeySetting;
use consistory_protocol_api::metrics::LiveMetric;
use consistory_protocol_api::settings::SettingNotes;
use consistory_protocol_api::{Group, MutantInfo, Names, Property, Spec, folder, forward, names_of, sticky_setup};
use consistory_scene::Placement;

pub(super) fn findings(world: &World<Outbox>) -> &Findings {
    &world.monitor().findings.0
}

impl Spec for Outbox {
    folder!("outbox");
    const PROPERTIES: &'static [Property] = properties::ROWS;
    const MUTANTS: &'static [MutantInfo] = Mutant::ROWS;
    const KEY_SETTINGS: &'static [KeySetting] = &[
        KeySetting::new("strategy"),
        KeySetting::new("delete-early").label("outbox.key.delete-early").lesson_only(),
        KeySetting::new("ignore-key").label("outbox.key.ignore-key").lesson_only(),
    ];
    const KEY_METRICS: &'static [&'static str] = &["commits", "applied"];
    /// The number of nodes other than the service. That equals the service's id, which is the greatest.
    const CONTROL_NODES: u16 = SERVICE.0;
    const NODES_MAX: u16 = SERVICE.0 + 1;
    const EXPLORED_OPERATIONS: &'static [&'static str] = &["write x #"];
    const FIGURES: &'static [LiveMetric<Self>] = &[
        ("outbox.metric.commits", |world| Some(world.disk(DATABASE)?.history.len() as u64)),
        ("outbox.metric.backlog", |world| Some(world.disk(DATABASE)?.outbox.len() as u64)),
        ("outbox.metric.published", |world| Some(world.disk(BROKER)?.published() as u64)),
        ("outbox.metric.applied", |world| Some(world.disk(CONSUMER)?.history.len() as u64)),
        ("outbox.metric.lost", |world| Some(findings(world).lost)),
        ("outbox.metric.phantoms", |world| Some(findings(world).phantoms)),
        ("outbox.metric.republished", |world| Some(findings(world).republished)),
        ("outbox.metric.reapplied", |world| Some(findings(world).reapplied)),
        ("outbox.metric.longest_delay_ms", |world| findings(world).longest_delay),
    ];

    /// Clients do not retry, because a retry would hide the problem by completing some of the dual writes that a crash
    /// has interrupted.
    fn defaults() -> Setup<Self> {
        sticky_setup(Self::NODES_MAX, Config::default())
    }

    /// Only the outbox with an idempotent consumer guarantees all properties.
    fn promises(setup: &Setup<Self>) -> bool {
        setup.config.is_idempotent()
    }

    fn setting_notes(_: u16, _: &Config, notes: &mut SettingNotes) {
        notes.ignore_clock_jumps();
    }

    fn names(_: u16, _: &Config) -> Names {
        Names::from_groups(&["db", "relay", "broker", "consumer", "service"].map(Group::single))
    }

    fn place(world: &World<Self>) -> Placement {
        Placement::Rows(vec![world.node_count()])
    }

    /// Supports `stores db x` (the node has a row `x`) and `stores consumer x 1` (that row has the value 1). They look
    /// at the disk, so they also work while the node is down.
    fn condition(world: &World<Self>, words: &[&str]) -> Option<bool> {
        // Gives `None` if the node or the key is invalid, and `Some(None)` if the node has no such row.
        let stored = |node, key| {
            // Only the name of a node is accepted.
            let client_count = 0;
            let rows = &world.disk(names_of(world).parse(client_count, node)?)?.rows;
            Some(rows.get(&Key::parse(key)?).map(|row| row.value))
        };
        match *words {
            ["stores", node, key] => Some(stored(node, key)?.is_some()),
            ["stores", node, key, value] => Some(stored(node, key)? == Some(value.parse().ok()?)),
            _ => None,
        }
    }

    /// Checks the only liveness property, `ALL_APPLIED`.
    fn eventually(world: &World<Self>, _: usize) -> bool {
        findings(world).unapplied == 0
    }

    forward!(oracle => oracle::check);
}
