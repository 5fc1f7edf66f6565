//! The [`Spec`] implementation: metadata, default setup and scenario conditions.

use super::{Checkpoints, Config, Mutant, oracle, properties, view};
use consistory_kernel::{Setup, World};
use consistory_protocol_api::blocks::why::nodes;
use consistory_protocol_api::capabilities::{SettingResults, Testing};
use consistory_protocol_api::key_settings::KeySetting;
use consistory_protocol_api::metrics::LiveMetric;
use consistory_protocol_api::settings::SettingNotes;
use consistory_protocol_api::{MutantInfo, Property, Spec, default_setup, folder, forward, names_of};

impl Spec for Checkpoints {
    folder!("checkpoints");
    const PROPERTIES: &'static [Property] = properties::ROWS;
    const MUTANTS: &'static [MutantInfo] = Mutant::ROWS;
    const KEY_SETTINGS: &'static [KeySetting] = &[
        KeySetting::new("every").values(&["1", "2", "4", "8"]),
        KeySetting::new("cost").label("checkpoints.key.cost").values(&["20ms", "50ms", "150ms", "300ms", "600ms"]),
    ];
    const SETTING_RESULTS: SettingResults<Self> = SettingResults::metrics(&["steps", "lost_steps"]);
    const SPEED_STEPS: u8 = 2;
    const NODES_MAX: u16 = 33;
    const TESTING: Testing<Self> = Testing { least_nodes: 2, ..Testing::commands(&["set every=1", "set every=4"]) };
    const FIGURES: &'static [LiveMetric<Self>] = &[
        ("steps", "checkpoints.says.steps", |world| Some(world.monitor().step.into())),
        ("lost_steps", "checkpoints.says.lost_steps", |world| Some(world.monitor().lost)),
        ("recovery_ms", "checkpoints.says.recovery_ms", |world| world.monitor().recovery),
        ("useful_permille", "checkpoints.says.useful_permille", view::useful_fraction),
        ("young", "checkpoints.says.young", view::young_interval),
    ];
    const CONTROL_NODES: u16 = 1;

    fn defaults() -> Setup<Self> {
        default_setup(4, Config::default())
    }

    fn setting_notes(_: u16, _: &Config, notes: &mut SettingNotes) {
        notes.ignore_clock_jumps();
    }

    /// Supports `saved n1 3` (the worker has the checkpoint of step 3) and `saved m 3` (that checkpoint is complete).
    fn condition(world: &World<Self>, words: &[&str]) -> Option<bool> {
        let ["saved", name, step] = words else { return None };
        Some(world.disk(names_of(world).parse(0, name)?)?.states.contains_key(&step.parse::<u32>().ok()?))
    }

    fn eventually(world: &World<Self>, _: usize) -> bool {
        let state = |id| world.node(id).and_then(|node| node.state);
        nodes(world).all(|id| state(id).is_some_and(|(step, _)| step >= world.monitor().highest))
    }

    forward!(oracle => oracle::check);
}
