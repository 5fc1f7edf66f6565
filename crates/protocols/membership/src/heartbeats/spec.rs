//! The [`Spec`] implementation: metadata, default setup and scenario conditions.

use super::node::Node;
use super::properties::Monitor;
use super::{Config, Heartbeats, Method, Mutant, oracle, properties, view};
use crate::detection;
use crate::detection::{DetectionStats, Detector, Status};
use consistory_kernel::{ProcessId, Setup, World};
use consistory_protocol_api::capabilities::{SettingResults, Testing};
use consistory_protocol_api::key_settings::KeySetting;
use consistory_protocol_api::metrics::LiveMetric;
use consistory_protocol_api::settings::SettingNotes;
use consistory_protocol_api::{MutantInfo, Property, Spec, default_setup, folder, forward};

impl Spec for Heartbeats {
    folder!("heartbeats" and detection);
    const PROPERTIES: &'static [Property] = properties::ROWS;
    const MUTANTS: &'static [MutantInfo] = Mutant::ROWS;
    const KEY_SETTINGS: &'static [KeySetting] = &[
        KeySetting::new("detector").label("heartbeats.key.detector"),
        KeySetting::new("timeout").values(&["110ms", "150ms", "250ms", "400ms", "800ms"]),
    ];
    const SETTING_RESULTS: SettingResults<Self> = SettingResults::metrics(&["detection_ms", "false_alarms"]);
    const SPEED_STEPS: u8 = 2;
    const NODES_MAX: u16 = 64;
    const TESTING: Testing<Self> = Testing { least_nodes: 2, ..Testing::DEFAULT };
    const FIGURES: &'static [LiveMetric<Self>] = &[
        Self::COMPLETENESS,
        Self::ACCURACY,
        Self::TIME,
        Self::ALARMS,
        ("phi_milli", "heartbeats.says.phi_milli", |world| {
            let (_, _, state, silence) = view::longest_silence(world)?;
            (world.config().detector == Method::Phi).then(|| state.arrivals.phi(world.config(), silence))
        }),
    ];

    fn defaults() -> Setup<Self> {
        default_setup(4, Config::default())
    }

    fn setting_notes(count: u16, config: &Config, notes: &mut SettingNotes) {
        notes.ignore_if(count == 1, &["detector", "timeout", "threshold", "window", "deviation"], "nodes");
        notes.ignore_if(config.detector == Method::Phi, &["timeout"], "detector");
        notes.ignore_if(config.detector == Method::Timeout, &["threshold", "window", "deviation"], "detector");
        if config.detector == Method::Timeout {
            notes.adjust("jump", "heartbeats.setting.jump");
        }
    }

    fn condition(world: &World<Self>, words: &[&str]) -> Option<bool> {
        detection::condition(world, words)
    }

    fn eventually(world: &World<Self>, _: usize) -> bool {
        detection::is_exact(world)
    }

    forward!(oracle => oracle::check);
}

impl Detector for Heartbeats {
    fn doubts(node: &Node) -> impl Iterator<Item = (ProcessId, Status)> {
        node.peers.iter().filter(|(_, state)| state.is_dead).map(|(id, _)| (*id, Status::Dead))
    }

    fn score(monitor: &Monitor) -> &DetectionStats {
        &monitor.score
    }
}
