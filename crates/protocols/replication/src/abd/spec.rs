//! Describes ABD to the registry: defaults, conditions and directives.

use super::message::{Tag, Version};
use super::node::Node;
use super::{Abd, Config, Directive, Mutant, Writers, properties};
use consistory_checks::Model;
use consistory_kernel::{ClientPolicy, MS, Setup, World};
use consistory_protocol_api::blocks::kv::Key;
use consistory_protocol_api::blocks::why::alive;
use consistory_protocol_api::capabilities::Directives;
use consistory_protocol_api::key_settings::KeySetting;
use consistory_protocol_api::oracle::{FinalState, OracleError, require};
use consistory_protocol_api::settings::SettingNotes;
use consistory_protocol_api::{MutantInfo, Names, Property, Spec, default_setup, folder, parse_process, process_name};

/// The maximum tag number of an initial copy, which leaves writers room to continue.
const NUMBER_MAX: u32 = 1_000_000;

impl Spec for Abd {
    folder!("abd");
    const PROPERTIES: &'static [Property] = properties::ROWS;
    const MUTANTS: &'static [MutantInfo] = Mutant::ROWS;
    const KEY_SETTINGS: &'static [KeySetting] = &[
        KeySetting::new("skip-write-back").label("abd.key.skip-write-back"),
        KeySetting::new("nodes").values(&["3", "5", "7"]),
    ];
    const DIRECTIVES: Directives<Self> =
        Directives { keywords: &["register"], parse: parse_directive, text: directive_text, ..Directives::DEFAULT };
    const NODES_MAX: u16 = 9;

    fn defaults() -> Setup<Self> {
        Setup {
            // A client gives up before it would retry at another replica, which would execute the write again with its
            // own tag.
            policy: ClientPolicy { retry_after: 10_000 * MS, give_up_after: 2_000 * MS },
            ..default_setup(5, Config::default())
        }
    }

    fn setting_notes(node_count: u16, _: &Config, notes: &mut SettingNotes) {
        notes.ignore_clock_jumps();
        notes.ignore_if(node_count == 1, &["retry"], "nodes");
    }

    /// Atomicity requires a single writer, or clients that give up before they retry at a second replica.
    fn promises(setup: &Setup<Self>) -> bool {
        setup.config.writers == Writers::One || setup.policy.give_up_after <= setup.policy.retry_after
    }

    /// Evaluates a condition on the replicas that are up: `quiet`, `querying n1`, `updating n1`, `stores n1 x 1`,
    /// `stores all x 1`, `tag x 3`.
    fn condition(world: &World<Self>, words: &[&str]) -> Option<bool> {
        let replica = |name: &str| parse_process(world.node_count(), 0, name);
        let holds = match words {
            ["quiet"] => is_quiet(world),
            ["querying", name] => world.node(replica(name)?).is_some_and(Node::is_querying),
            ["updating", name] => world.node(replica(name)?).is_some_and(Node::is_updating),
            ["stores", place, key, value] => {
                let (key, value) = (Key::parse(key)?, value.parse::<i64>().ok()?);
                let stores = |node: &Node| node.durable.version(key).value == Some(value);
                if *place == "all" {
                    alive(world).all(|(_, node)| stores(node))
                } else {
                    world.node(replica(place)?).is_some_and(stores)
                }
            }
            ["tag", key, number] => {
                let key = Key::parse(key)?;
                let number = number.parse::<u32>().ok()?;
                alive(world).any(|(_, node)| node.durable.version(key).tag.number >= number)
            }
            _ => return None,
        };
        Some(holds)
    }

    fn eventually(world: &World<Self>, property: usize) -> bool {
        property == usize::from(properties::PROGRESS) && is_quiet(world)
    }

    /// Requires that the history is linearizable, and that two replicas with the same tag have the same value. Replicas
    /// need not converge, because an operation ends once a majority has responded.
    fn oracle(state: &FinalState<'_, Self>) -> Result<(), OracleError> {
        for (_, node) in state.nodes() {
            for (key, version) in &node.durable.registers {
                let mut copies = state.nodes().map(|(_, other)| other.durable.version(*key));
                require(
                    copies.all(|copy| copy.tag != version.tag || copy.value == version.value),
                    "uniqueness of tags",
                )?;
            }
        }
        state.require_model(Model::Linearizable)
    }
}

/// Parses `register n1 x 5 3 n2`: n1 starts with x = 5 and the tag (3, n2).
fn parse_directive(keyword: &str, arguments: &[&str], names: Names) -> Option<Directive> {
    let ("register", [key, value, number, writer]) = (keyword, arguments) else { return None };
    let number = number.parse::<u32>().ok().filter(|number| (1..=NUMBER_MAX).contains(number))?;
    let tag = Tag { number, writer: names.parse(0, writer)? };
    Some(Directive { key: Key::parse(key)?, version: Version { tag, value: Some(value.parse().ok()?) } })
}

fn directive_text(directive: &Directive) -> (&'static str, String) {
    let Directive { key, version } = directive;
    let writer = process_name(Abd::NODES_MAX, version.tag.writer);
    ("register", format!("{key} {} {} {writer}", version.value.unwrap_or(0), version.tag.number))
}

/// Returns whether no running replica coordinates an operation.
fn is_quiet(world: &World<Abd>) -> bool {
    alive(world).all(|(_, node)| node.running.is_empty())
}
