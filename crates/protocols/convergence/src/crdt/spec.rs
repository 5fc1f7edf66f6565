//! The [`Spec`] implementation: metadata, default setup and scenario conditions.

use super::{Config, Crdt, Datatype, oracle, preview, properties};
use consistory_kernel::{Setup, World};
use consistory_protocol_api::blocks::why::alive;
use consistory_protocol_api::capabilities::{SettingResults, Testing};
use consistory_protocol_api::key_settings::KeySetting;
use consistory_protocol_api::settings::SettingNotes;
use consistory_protocol_api::{MutantInfo, Property, Spec, Words, forward, names_of, sticky_setup};

impl<D: Datatype> Spec for Crdt<D> {
    const ID: &'static str = D::ID;
    const TITLE: &'static str = D::TITLE;
    const SUMMARY: &'static str = D::SUMMARY;
    const SCENARIOS: &'static [&'static str] = D::SCENARIOS;
    const SCENARIO_FILES: &'static [consistory_protocol_api::ScenarioFile] = D::SCENARIO_FILES;
    const WORDS: &'static [Words] = D::WORDS;
    const PROPERTIES: &'static [Property] = D::PROPERTIES;
    const MUTANTS: &'static [MutantInfo] = D::MUTANTS;
    const KEY_SETTINGS: &'static [KeySetting] = D::KEY_SETTINGS;
    const SETTING_RESULTS: SettingResults<Self> = SettingResults::metrics(&["bytes"]);
    const NODES_MAX: u16 = 9;
    const TESTING: Testing<Self> = Testing { least_nodes: 2, ..Testing::DEFAULT };

    fn defaults() -> Setup<Self> {
        sticky_setup(3, Config::default())
    }

    fn setting_notes(node_count: u16, _: &Self::Config, notes: &mut SettingNotes) {
        notes.ignore_if(node_count == 1, &["ship", "every"], "nodes");
        if !D::READS_TIME {
            notes.ignore_clock_jumps();
        }
    }

    /// Supports `agreed`, and `shows n1 12` or `shows all "milk"` for the displayed value. `will-show n1 12` is about the
    /// value after the messages in flight.
    fn condition(world: &World<Self>, words: &[&str]) -> Option<bool> {
        match words {
            ["agreed"] => Some(Self::eventually(world, usize::from(properties::AGREEMENT))),
            ["shows", name, value @ ..] if !value.is_empty() => {
                let target = if *name == "all" { None } else { Some(names_of(world).parse(0, name)?) };
                let mut selected = alive(world).filter(|(id, _)| target.is_none_or(|target| target == *id)).peekable();
                Some(selected.peek().is_some() && selected.all(|(_, node)| node.data().value() == value.join(" ")))
            }
            ["will-show", name, value @ ..] if !value.is_empty() => {
                let next = preview::next_state(world, names_of(world).parse(0, name)?);
                Some(next.is_some_and(|state| state.data.value() == value.join(" ")))
            }
            _ => None,
        }
    }

    fn eventually(world: &World<Self>, _: usize) -> bool {
        let pairs = || alive(world).zip(alive(world).skip(1)).map(|((_, one), (_, other))| (one, other));
        pairs().all(|(one, other)| one.clock() == other.clock())
            && pairs().all(|(one, other)| one.data().value() == other.data().value())
    }

    forward!(oracle => oracle::check);
}
