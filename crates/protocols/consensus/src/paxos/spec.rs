//! The registry entry of Paxos: defaults, conditions and metrics.

use super::proposer::Phase;
use super::roles::{Quorums, Roles};
use super::{Backoff, Config, Mutant, Paxos, Placement, properties};
use crate::oracle::require_decision;
use consistory_kernel::{ClientPolicy, MS, NodeSet, Setup, World};
use consistory_protocol_api::blocks::why::alive;
use consistory_protocol_api::key_settings::KeySetting;
use consistory_protocol_api::metrics::SampledMetric;
use consistory_protocol_api::oracle::{FinalState, OracleError, require};
use consistory_protocol_api::settings::SettingNotes;
use consistory_protocol_api::{MutantInfo, Names, Property, Spec, default_setup, folder, names_of};

impl Spec for Paxos {
    folder!("paxos");
    const PROPERTIES: &'static [Property] = properties::ROWS;
    const MUTANTS: &'static [MutantInfo] = Mutant::ROWS;
    const BY_HAND_SETTINGS: &'static str = "nodes=6 placement=apart proposers=2 learners=1 latency=const:10ms";
    const KEY_SETTINGS: &'static [KeySetting] = &[
        KeySetting::new("ignore-accepted").label("paxos.key.ignore-accepted"),
        KeySetting::new("backoff"),
        KeySetting::new("nodes").values(&["3", "5", "7"]),
    ];
    const NODES_MAX: u16 = 9;
    const METRICS: &'static [SampledMetric<Self>] = &[
        ("time_to_chosen_ms", |world| {
            let monitor = world.monitor();
            let times = monitor.consensus.first_proposed_at().zip(monitor.chosen);
            times.map(|(proposed_at, chosen)| chosen.at.saturating_sub(proposed_at)).into_iter().collect()
        }),
        ("ballots", |world| vec![world.monitor().ballots]),
        ("message_delays", |world| world.monitor().delays.iter().copied().collect()),
    ];

    fn defaults() -> Setup<Self> {
        Setup {
            // A client that retries at another proposer proposes the same value there, which is harmless.
            policy: ClientPolicy { retry_after: 1_000 * MS, give_up_after: 4_000 * MS },
            ..default_setup(5, Config::default())
        }
    }

    fn setting_notes(node_count: u16, config: &Config, notes: &mut SettingNotes) {
        let roles = Roles::new(node_count, config);
        notes.ignore_if(config.placement == Placement::Together, &["proposers", "learners"], "placement");
        notes.ignore_if(node_count < 3, &["placement", "proposers", "learners"], "nodes");
        let proposers = roles.proposers().collect::<NodeSet>();
        let learners = roles.learners().collect::<NodeSet>();
        notes.limit("proposers", config.proposers, proposers.count().into(), "nodes");
        notes.limit("learners", config.learners, learners.count().into(), "nodes");
        for (name, size) in [("phase1_quorum", config.phase1_quorum), ("phase2_quorum", config.phase2_quorum)] {
            notes.limit(name, size, size.min(roles.acceptor_count().into()), "nodes");
        }
        notes.ignore_if(!config.distinguished, &["heartbeat", "suspect_after", "jump"], "distinguished");
        let cause = if roles.are_colocated() || config.proposers > 1 { "nodes" } else { "proposers" };
        notes.ignore_if(proposers.count() == 1, &["suspect_after", "jump"], cause);
        let (shortest, longest) = config.retry;
        notes.ignore_if(shortest == longest, &["backoff"], "retry");
        if shortest < longest && config.backoff == Backoff::Fixed {
            notes.adjust("retry", "paxos.setting.fixed_backoff");
        }
    }

    /// The guarantees hold only if the quorums intersect.
    fn promises(setup: &Setup<Self>) -> bool {
        let roles = Roles::new(setup.nodes, &setup.config);
        Quorums::new(roles, &setup.config).intersect(roles)
    }

    fn names(nodes: u16, config: &Config) -> Names {
        Roles::new(nodes, config).names()
    }

    /// Supports `chosen`, `chosen 7`, `decided any`, `decided n1`, `decided all`, `preparing n1`, `accepting n1`,
    /// `preempted n1`, `promised n1 2` (a round), `accepted n1 7` and `round 3`. All but `chosen` consider only running
    /// nodes.
    fn condition(world: &World<Self>, words: &[&str]) -> Option<bool> {
        let names = names_of(world);
        let node = |name: &str| names.parse(0, name).map(|id| world.node(id));
        let phase = |name: &str, predicate: fn(Phase) -> bool| {
            let attempt = node(name)?.and_then(|node| node.proposer.attempt);
            Some(attempt.is_some_and(|attempt| predicate(attempt.phase)))
        };
        let mut informed = alive(world).filter(|(id, node)| node.roles.is_informed(*id)).map(|(_, node)| node);
        let holds = match words {
            ["chosen"] => world.monitor().chosen.is_some(),
            ["chosen", value] => {
                let value = value.parse::<i64>().ok()?;
                world.monitor().chosen.is_some_and(|chosen| chosen.value.value == value)
            }
            ["decided", "any"] => informed.any(|node| node.learner.decided.is_some()),
            ["decided", "all"] => informed.all(|node| node.learner.decided.is_some()),
            ["decided", name] => node(name)?.is_some_and(|node| node.learner.decided.is_some()),
            ["preparing", name] => phase(name, |phase| matches!(phase, Phase::Prepare { .. }))?,
            ["accepting", name] => phase(name, |phase| matches!(phase, Phase::Accept { .. }))?,
            ["preempted", name] => phase(name, |phase| matches!(phase, Phase::Preempted { .. }))?,
            ["promised", name, round] => {
                let round = round.parse::<u32>().ok()?;
                node(name)?.is_some_and(|node| node.durable.promised.round >= round)
            }
            ["accepted", name, value] => {
                let value = value.parse::<i64>().ok()?;
                node(name)?.is_some_and(|node| node.durable.accepted.is_some_and(|vote| vote.value.value == value))
            }
            ["round", round] => {
                let round = round.parse::<u32>().ok()?;
                alive(world).any(|(_, node)| node.durable.round >= round)
            }
            _ => return None,
        };
        Some(holds)
    }

    fn eventually(world: &World<Self>, property: usize) -> bool {
        let informed = alive(world).filter(|(id, node)| node.roles.is_informed(*id));
        let decided = informed.map(|(_, node)| node.learner.decided.is_some());
        property == usize::from(properties::TERMINATION) && world.monitor().consensus.has_terminated(decided)
    }

    /// Requires that every proposer and learner has learned the value of the highest accepted ballot.
    fn oracle(state: &FinalState<'_, Self>) -> Result<(), OracleError> {
        let highest = state.nodes().filter_map(|(_, node)| node.durable.accepted).max_by_key(|vote| vote.ballot);
        require(highest.is_some(), "termination")?;
        let informed = state.nodes().filter(|(id, node)| node.roles.is_informed(*id));
        let decisions = informed.map(|(_, node)| node.learner.decided.map(|proposal| proposal.value));
        require_decision(state, highest.map(|vote| vote.value.value), decisions)
    }
}
