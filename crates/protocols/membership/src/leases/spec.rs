//! The [`Spec`] implementation: metadata, default setup and scenario conditions.

use super::node::STORE;
use super::{Config, Leases, Mutant, oracle, properties};
use consistory_kernel::{Setup, World};
use consistory_protocol_api::blocks::why::alive;
use consistory_protocol_api::capabilities::{SettingResults, Testing};
use consistory_protocol_api::key_settings::KeySetting;
use consistory_protocol_api::metrics::LiveMetric;
use consistory_protocol_api::{Group, MutantInfo, Names, Property, Spec, default_setup, folder, forward, names_of};

impl Spec for Leases {
    folder!("leases");
    const PROPERTIES: &'static [Property] = properties::ROWS;
    const MUTANTS: &'static [MutantInfo] = Mutant::ROWS;
    const KEY_SETTINGS: &'static [KeySetting] =
        &[KeySetting::new("fencing"), KeySetting::new("lease").values(&["100ms", "200ms", "300ms", "600ms", "1s"])];
    const SETTING_RESULTS: SettingResults<Self> = SettingResults::metrics(&["lost_updates", "refused"]);
    const SPEED_STEPS: u8 = 2;
    const NODES_MAX: u16 = 11;
    const TESTING: Testing<Self> = Testing { least_nodes: 2, ..Testing::DEFAULT };
    const CONTROL_NODES: u16 = 2;
    const FIGURES: &'static [LiveMetric<Self>] = &[
        ("holders", "leases.says.holders", |world| Some(world.monitor().holders.count().into())),
        ("counter", "leases.says.counter", |world| Some(world.disk(STORE)?.counter.into())),
        ("lost_updates", "leases.says.lost_updates", Self::lost_writes),
        ("refused", "leases.says.refused", |world| Some(world.monitor().rejected)),
    ];

    fn defaults() -> Setup<Self> {
        default_setup(4, Config::default())
    }

    fn promises(setup: &Setup<Self>) -> bool {
        setup.config.fencing
    }

    fn names(count: u16, _: &Config) -> Names {
        Names::from_groups(&[Group::single("lock"), Group::single("store"), Group::numbered("n", count - 2)])
    }

    /// Supports `holder n1`.
    fn condition(world: &World<Self>, words: &[&str]) -> Option<bool> {
        let ["holder", name] = words else { return None };
        Some(world.monitor().holders.contains(names_of(world).parse(0, name)?))
    }

    fn eventually(world: &World<Self>, _: usize) -> bool {
        let tokens = alive(world).filter_map(|(_, node)| Some(node.current_update?.0));
        tokens.eq(world.disk(STORE).map(|durable| durable.token))
    }

    fn lost_writes(world: &World<Self>) -> Option<u64> {
        Some(world.monitor().writes.saturating_sub(world.disk(STORE)?.counter.into()))
    }

    forward!(oracle => oracle::check);
}
