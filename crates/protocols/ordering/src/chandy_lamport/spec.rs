//! The [`Spec`] implementation: metadata, default setup and scenario conditions.

use super::node::{Command, Message};
use super::topology::Topology;
use super::{ChandyLamport, Config, Mutant, oracle, properties};
use consistory_kernel::{ProcessId, Recipients, Setup, World};
use consistory_protocol_api::capabilities::{Lists, Testing};
use consistory_protocol_api::key_settings::KeySetting;
use consistory_protocol_api::lists::ListParameter;
use consistory_protocol_api::settings::SettingNotes;
use consistory_protocol_api::{MutantInfo, Names, Property, Spec, folder, forward, names_of, sticky_setup};

/// The greatest amount in a statement.
const AMOUNT_MAX: i64 = 1_000_000;

impl Spec for ChandyLamport {
    folder!("chandy-lamport");
    const PROPERTIES: &'static [Property] = properties::ROWS;
    const MUTANTS: &'static [MutantInfo] = Mutant::ROWS;
    const KEY_SETTINGS: &'static [KeySetting] = &[
        KeySetting::new("no-fifo").label("chandy-lamport.key.no-fifo"),
        KeySetting::new("ignore-channels").label("chandy-lamport.key.ignore-channels"),
    ];
    const ORDERS: &'static [(&'static str, &'static str)] = &[
        ("deposit n1 100", "chandy-lamport.order.deposit"),
        ("send n1 n2 30", "chandy-lamport.order.send"),
        ("snapshot n1", "chandy-lamport.order.snapshot"),
    ];
    const LISTS: Lists<Self> = Lists {
        parameters: &[ListParameter::new(
            "channels",
            "chandy-lamport.parameter.channels",
            "chandy-lamport.hint.channels",
            "all",
        )],
        get: |config, _| config.channels.entries(),
        set: |config, _, entries| Topology::parse(entries).map(|channels| config.channels = channels),
        check_nodes: |count, config| config.channels.check(count),
        ..Lists::DEFAULT
    };
    const NODES_MAX: u16 = 9;
    const TESTING: Testing<Self> = Testing { least_nodes: 2, ..Testing::DEFAULT };

    fn defaults() -> Setup<Self> {
        sticky_setup(3, Config::default())
    }

    /// A deposit counts once only if its client does not retry it at another branch. Scripted channels do not
    /// retransmit lost messages.
    fn promises(setup: &Setup<Self>) -> bool {
        setup.policy.retry_after > setup.policy.give_up_after && !setup.config.scripted
    }

    fn setting_notes(node_count: u16, config: &Config, notes: &mut SettingNotes) {
        notes.ignore_clock_jumps();
        notes.ignore_if(node_count < 2, &["every", "retry"], "nodes");
        notes.ignore_if(config.scripted, &["every", "retry", "skew"], "scripted");
    }

    fn links(world: &World<Self>) -> Vec<(ProcessId, ProcessId)> {
        world.config().channels.links().collect()
    }

    fn order(words: &[&str], names: Names) -> Option<(Recipients, Message)> {
        let node = names.parse(0, words.get(1)?)?;
        let amount = |word: &str| word.parse().ok().filter(|amount| (1..=AMOUNT_MAX).contains(amount));
        let command = match words {
            ["deposit", _, sum] => Command::Deposit(amount(sum)?),
            ["send", _, peer, sum] => Command::Send(names.parse(0, peer).filter(|peer| *peer != node)?, amount(sum)?),
            ["snapshot", _] => Command::Snapshot,
            _ => return None,
        };
        Some((Recipients::Node(node), Message::Command(command)))
    }

    /// Supports `recording n1`, and `counted 100` for the total of the last snapshot.
    fn condition(world: &World<Self>, words: &[&str]) -> Option<bool> {
        Some(match words {
            ["recording", name] => !world.disk(names_of(world).parse(0, name)?)?.records.is_empty(),
            ["counted", sum] => world.monitor().last.0.as_ref().map(|last| last.2) == Some(sum.parse().ok()?),
            _ => return None,
        })
    }

    fn eventually(world: &World<Self>, _: usize) -> bool {
        world.monitor().open.is_empty()
    }

    forward!(oracle => oracle::check);
}
