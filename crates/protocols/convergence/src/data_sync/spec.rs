//! The [`Spec`] implementation: metadata, default setup and scenario conditions.

use super::table::index_of;
use super::{Config, DataSync, Mutant, oracle, properties};
use consistory_kernel::{Setup, World};
use consistory_protocol_api::blocks::kv::Key;
use consistory_protocol_api::blocks::why::alive;
use consistory_protocol_api::capabilities::{Directives, SettingResults, Testing};
use consistory_protocol_api::key_settings::KeySetting;
use consistory_protocol_api::metrics::SampledMetric;
use consistory_protocol_api::settings::SettingNotes;
use consistory_protocol_api::{MutantInfo, Names, Property, Spec, folder, forward, names_of, sticky_setup};

/// A node's outgoing bandwidth in bytes per second. It is limited so that transfer size is visible as time.
const BANDWIDTH: u64 = 250_000;

impl Spec for DataSync {
    folder!("data-sync");
    const PROPERTIES: &'static [Property] = properties::ROWS;
    const MUTANTS: &'static [MutantInfo] = Mutant::ROWS;
    const KEY_SETTINGS: &'static [KeySetting] =
        &[KeySetting::new("method").label("data-sync.key.method"), KeySetting::new("direction")];
    const SETTING_RESULTS: SettingResults<Self> = SettingResults::metrics(&["bytes"]);
    const NODES_MAX: u16 = 9;
    const TESTING: Testing<Self> = Testing { least_nodes: 2, ..Testing::DEFAULT };
    const DIRECTIVES: Directives<Self> = Directives {
        keywords: &["scattered"],
        parse: parse_directive,
        text: |count| ("scattered", count.to_string()),
        ..Directives::DEFAULT
    };
    const METRICS: &'static [SampledMetric<Self>] =
        &[("hashes", |world| vec![world.monitor().hashes.0]), ("entries", |world| vec![world.monitor().entries.0])];

    fn defaults() -> Setup<Self> {
        let mut setup = sticky_setup(3, Config::default());
        setup.network.bandwidth = BANDWIDTH;
        setup
    }

    fn setting_notes(node_count: u16, _: &Config, notes: &mut SettingNotes) {
        notes.ignore_if(node_count == 1, &["method", "direction", "compression", "batch", "noise"], "nodes");
    }

    /// Supports `agreed`; `stores n1 x 1` or `stores n1 x 1 2` for a key's stored values; and `hashes 21` and `entries
    /// 1` for the numbers of hashes compared and entries sent.
    fn condition(world: &World<Self>, words: &[&str]) -> Option<bool> {
        Some(match words {
            ["agreed"] => Self::eventually(world, usize::from(properties::AGREEMENT)),
            ["hashes", count] => world.monitor().hashes.0 == count.parse().ok()?,
            ["entries", count] => world.monitor().entries.0 == count.parse().ok()?,
            ["stores", name, key, values @ ..] => {
                let key = Key::parse(key)?;
                let entry = world.disk(names_of(world).parse(0, name)?)?.entry(index_of(key, world.config().entries));
                entry.versions.for_key(key).map(|version| version.value.to_string()).eq(values.iter().copied())
            }
            _ => return None,
        })
    }

    fn eventually(world: &World<Self>, _: usize) -> bool {
        let tables = || alive(world).map(|(_, node)| &node.table);
        tables().zip(tables().skip(1)).all(|(one, other)| one.non_empty().eq(other.non_empty()))
    }

    forward!(oracle => oracle::check);
}

fn parse_directive(_: &str, arguments: &[&str], _: Names) -> Option<u32> {
    let [count] = arguments else { return None };
    count.parse().ok()
}
