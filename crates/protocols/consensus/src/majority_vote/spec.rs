//! The majority vote's registry entry: defaults, conditions and metrics.

use super::node::majority;
use super::{Config, MajorityVote, Mutant, properties};
use crate::oracle::require_decision;
use consistory_kernel::{Body, ClientPolicy, MS, Setup, World};
use consistory_protocol_api::blocks::why::alive;
use consistory_protocol_api::capabilities::Testing;
use consistory_protocol_api::key_settings::KeySetting;
use consistory_protocol_api::metrics::SampledMetric;
use consistory_protocol_api::oracle::{FinalState, OracleError, require};
use consistory_protocol_api::settings::SettingNotes;
use consistory_protocol_api::{MutantInfo, Property, Spec, default_setup, folder, parse_process};

impl Spec for MajorityVote {
    folder!("majority-vote");
    const PROPERTIES: &'static [Property] = properties::ROWS;
    const MUTANTS: &'static [MutantInfo] = Mutant::ROWS;
    const KEY_SETTINGS: &'static [KeySetting] = &[
        KeySetting::new("durable").label("majority-vote.key.durable"),
        KeySetting::new("nodes").values(&["3", "4", "5"]),
    ];
    const NODES_MAX: u16 = 9;
    const METRICS: &'static [SampledMetric<Self>] = &[
        ("time_to_decision_ms", |world| {
            let monitor = world.monitor();
            let times = monitor.consensus.first_proposed_at().zip(monitor.decided_at);
            times.map(|(proposed_at, decided_at)| decided_at.saturating_sub(proposed_at)).into_iter().collect()
        }),
        ("message_delays", |world| world.monitor().delays.iter().copied().collect()),
    ];
    const TESTING: Testing<Self> = Testing { liveness_excuse, ..Testing::DEFAULT };

    fn defaults() -> Setup<Self> {
        Setup {
            // A client that retries at another process proposes the same value there, which is harmless.
            policy: ClientPolicy { retry_after: 1_000 * MS, give_up_after: 4_000 * MS },
            ..default_setup(5, Config::default())
        }
    }

    fn setting_notes(_: u16, config: &Config, notes: &mut SettingNotes) {
        notes.ignore_clock_jumps();
        notes.ignore_if(!config.durable, &["slow-disk"], "durable");
    }

    fn promises(setup: &Setup<Self>) -> bool {
        setup.config.durable
    }

    /// Supports `voted n1`, `voted n1 7`, `voted all`, `decided any`, `decided n1` and `decided all`, over the running
    /// processes.
    fn condition(world: &World<Self>, words: &[&str]) -> Option<bool> {
        let process = |name: &str| parse_process(world.node_count(), 0, name);
        let holds = match words {
            ["voted", "all"] => alive(world).all(|(_, node)| node.vote.is_some()),
            ["voted", name] => world.node(process(name)?).is_some_and(|node| node.vote.is_some()),
            ["voted", name, value] => {
                let value = value.parse::<i64>().ok()?;
                world.node(process(name)?).is_some_and(|node| node.vote.is_some_and(|vote| vote.value == value))
            }
            ["decided", "any"] => alive(world).any(|(_, node)| node.decision.is_some()),
            ["decided", "all"] => alive(world).all(|(_, node)| node.decision.is_some()),
            ["decided", name] => world.node(process(name)?).is_some_and(|node| node.decision.is_some()),
            _ => return None,
        };
        Some(holds)
    }

    fn eventually(world: &World<Self>, property: usize) -> bool {
        let decided = alive(world).map(|(_, node)| node.decision.is_some());
        property == usize::from(properties::TERMINATION) && world.monitor().consensus.has_terminated(decided)
    }

    /// Requires that every process has voted, and that all have decided on the value with a majority, or none has if
    /// there is no such value.
    fn oracle(state: &FinalState<'_, Self>) -> Result<(), OracleError> {
        let votes: Vec<i64> = state.nodes().filter_map(|(_, node)| Some(node.vote?.value)).collect();
        require(votes.len() == usize::from(state.node_count()), "participation of every process")?;
        let winner = votes.iter().find(|value| 2 * votes.iter().filter(|vote| vote == value).count() > votes.len());
        let decisions = state.nodes().map(|(_, node)| node.decision.map(|decision| decision.value));
        require_decision(state, winner.copied(), decisions)
    }
}

/// The processes must decide once a value has a majority, or if the next proposal will be the only one.
fn liveness_excuse(world: &World<MajorityVote>, _: usize) -> Option<&'static str> {
    let votes: Vec<i64> = alive(world).filter_map(|(_, node)| Some(node.vote?.value)).collect();
    let support = |value: &i64| votes.iter().filter(|vote| *vote == value).count();
    let has_majority = votes.iter().any(|value| support(value) >= usize::from(majority(world.node_count())));
    let has_begun = !votes.is_empty() || world.flights().any(|flight| matches!(flight.body, Body::Request { .. }));
    (has_begun && !has_majority).then_some("no value has a majority of the votes")
}
