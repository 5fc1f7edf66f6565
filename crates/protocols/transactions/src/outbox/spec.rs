//! The [`Spec`] implementation: metadata, default setup, metrics and scenario conditions.

use super::event::Event;
use super::properties::Findings;
use super::{BROKER, CONSUMER, Config, DATABASE, Mutant, Outbox, SERVICE, oracle, properties};
use consistory_kernel::{Map, Setup, World};
use consistory_protocol_api::blocks::kv::Key;
use consistory_protocol_api::capabilities::{SettingResults, Testing};
use consistory_protocol_api::key_settings::KeySetting;
use consistory_protocol_api::metrics::LiveMetric;
use consistory_protocol_api::settings::SettingNotes;
use consistory_protocol_api::{Group, MutantInfo, Names, Property, Spec, folder, forward, names_of, sticky_setup};
use consistory_scene::Placement;

pub(super) fn findings(world: &World<Outbox>) -> &Findings {
    &world.monitor().findings.0
}

/// Returns the rows that a node has stored, or `None` if no node has this name.
fn rows_on_disk<'a>(world: &'a World<Outbox>, node_name: &str) -> Option<&'a Map<Key, Event>> {
    // With a count of zero, the parser rejects the names of clients.
    let node = names_of(world).parse(0, node_name)?;
    Some(&world.disk(node)?.rows)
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
    const SETTING_RESULTS: SettingResults<Self> = SettingResults::metrics(&["commits", "applied"]);
    /// All nodes except the service. Their ids run from 0 up to the service's id, so that id is also their count.
    const CONTROL_NODES: u16 = SERVICE.0;
    const NODES_MAX: u16 = SERVICE.0 + 1;
    const TESTING: Testing<Self> = Testing {
        // The operations that the model checker tries. `#` stands for a value that is unique in the run.
        explored_operations: &["write x #"],
        ..Testing::DEFAULT
    };
    const FIGURES: &'static [LiveMetric<Self>] = &[
        ("commits", "outbox.metric.commits", |world| Some(world.disk(DATABASE)?.history.len() as u64)),
        ("backlog", "outbox.metric.backlog", |world| Some(world.disk(DATABASE)?.outbox.len() as u64)),
        ("published", "outbox.metric.published", |world| Some(world.disk(BROKER)?.published() as u64)),
        ("applied", "outbox.metric.applied", |world| Some(world.disk(CONSUMER)?.history.len() as u64)),
        ("lost", "outbox.metric.lost", |world| Some(findings(world).lost)),
        ("phantoms", "outbox.metric.phantoms", |world| Some(findings(world).phantoms)),
        ("republished", "outbox.metric.republished", |world| Some(findings(world).republished)),
        ("reapplied", "outbox.metric.reapplied", |world| Some(findings(world).reapplied)),
        ("longest_delay_ms", "outbox.metric.longest_delay_ms", |world| findings(world).longest_delay),
    ];

    /// With `sticky_setup`, clients do not retry. A retry could complete a dual write that a crash has interrupted, and
    /// would thus hide the problem.
    fn defaults() -> Setup<Self> {
        sticky_setup(Self::NODES_MAX, Config::default())
    }

    /// Only the outbox with an idempotent consumer guarantees all properties.
    fn promises(setup: &Setup<Self>) -> bool {
        setup.config.is_idempotent()
    }

    fn promises_property(setup: &Setup<Self>, property: u8) -> bool {
        let config = &setup.config;
        match property {
            properties::NO_LOST_EVENT | properties::NO_PHANTOM_EVENT => config.has_outbox(),
            properties::APPLIED_ONCE | properties::ORDER_PER_KEY => config.is_idempotent(),
            _ => true,
        }
    }

    fn setting_notes(_: u16, _: &Config, notes: &mut SettingNotes) {
        // The nodes never read the time, so a jump of a clock has no effect.
        notes.ignore_clock_jumps();
    }

    fn names(_: u16, _: &Config) -> Names {
        Names::from_groups(&["db", "relay", "broker", "consumer", "service"].map(Group::single))
    }

    fn place(world: &World<Self>) -> Placement {
        // A single row with all nodes is drawn as a ring.
        Placement::Rows(vec![world.node_count()])
    }

    /// Supports `stores db x` (the node has a row `x`) and `stores consumer x 1` (that row has the value 1). Both
    /// conditions look at the disk, so they also work while the node is down.
    fn condition(world: &World<Self>, words: &[&str]) -> Option<bool> {
        match *words {
            ["stores", node, key] => Some(rows_on_disk(world, node)?.contains_key(&Key::parse(key)?)),
            ["stores", node, key, value] => {
                let row = rows_on_disk(world, node)?.get(&Key::parse(key)?);
                let expected: i64 = value.parse().ok()?;
                Some(row.is_some_and(|row| row.value == expected))
            }
            _ => None,
        }
    }

    /// Checks the only liveness property, `ALL_APPLIED`.
    fn eventually(world: &World<Self>, _: usize) -> bool {
        findings(world).unapplied == 0
    }

    forward!(oracle => oracle::check);
}
