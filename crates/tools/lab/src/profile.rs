//! Fault profiles: the cluster under test, the mix of faults, their frequency and their targeting.
//!
//! Each profile omits most kinds of faults (swarm testing), because many faults of a few kinds reach states that a
//! uniform mix does not.

use crate::rng::Rng;
use Strategy::{ContestedElections, LeaderChurn, Reordering, Swarm};
use consistory_kernel::{ClientPolicy, Fault, Latency, MS, ParameterKind, Setting, Time};
use consistory_protocol_api::{AnySetup, AnySpec, FailureModel};

/// An action of the fault injector.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Action {
    Invoke,
    Crash,
    Restart,
    /// A crash and a restart at the same instant.
    CrashRestart,
    /// Every node crashes, and all but at most one restart.
    CrashAll,
    Pause,
    Resume,
    TimeOut,
    /// Two nodes time out at the same instant.
    SimultaneousTimeouts,
    /// The leader crashes or is isolated, and earlier leaders restart.
    FailLeader,
    Cut,
    Restore,
    Partition,
    Heal,
    Skew,
    Loss,
    Duplication,
    Latency,
    SlowLink,
    Message,
    Slow,
    SlowDisk,
    Jump,
    Flap,
    Reordering,
}

/// The actions in the order of their declaration.
const ACTIONS: [Action; 25] = [
    Action::Invoke,
    Action::Crash,
    Action::Restart,
    Action::CrashRestart,
    Action::CrashAll,
    Action::Pause,
    Action::Resume,
    Action::TimeOut,
    Action::SimultaneousTimeouts,
    Action::FailLeader,
    Action::Cut,
    Action::Restore,
    Action::Partition,
    Action::Heal,
    Action::Skew,
    Action::Loss,
    Action::Duplication,
    Action::Latency,
    Action::SlowLink,
    Action::Message,
    Action::Slow,
    Action::SlowDisk,
    Action::Jump,
    Action::Flap,
    Action::Reordering,
];

/// The strategy of a fault profile.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Strategy {
    /// A random subset of the kinds of faults.
    Swarm,
    /// Leaders fail soon after they are elected.
    LeaderChurn,
    /// Elections overlap with each other and with restarts.
    ContestedElections,
    /// Messages are reordered while clients write.
    Reordering,
}

/// The randomly drawn settings of one fault injection run.
#[derive(Clone, Debug)]
pub(crate) struct FaultProfile {
    pub(crate) strategy: Strategy,
    weights: [u64; ACTIONS.len()],
    /// The number of actions.
    pub(crate) actions: u64,
    /// The maximum time between two actions, in microseconds.
    pub(crate) gap: Time,
    /// The probability of targeting the last leader, in percent.
    pub(crate) leader_target_percent: u64,
    /// The probability of waiting for a new leader before an action, in percent.
    pub(crate) leader_wait_percent: u64,
    /// Whether a majority of the nodes stays up.
    pub(crate) spares_majority: bool,
}

impl FaultProfile {
    pub(crate) fn draw(rng: &mut Rng) -> Self {
        use Action::{CrashRestart, Cut, FailLeader, Heal, Invoke, Message, Restart, SimultaneousTimeouts, TimeOut};

        let strategy = rng.pick(&[Swarm, Swarm, Swarm, LeaderChurn, ContestedElections, Reordering]);
        let actions = rng.pick(&[8, 20, 20, 50, 50, 120]);
        let mut profile = Self {
            strategy,
            weights: [0; ACTIONS.len()],
            actions,
            gap: rng.pick(&[10, 40, 40, 120, 300]) * MS,
            leader_target_percent: rng.pick(&[0, 50, 90]),
            leader_wait_percent: rng.pick(&[0, 25, 60]),
            spares_majority: rng.percent(50),
        };
        match strategy {
            Swarm => profile.swarm(rng),
            LeaderChurn => {
                profile.set_weights(&[(FailLeader, 6), (Invoke, 2), (TimeOut, 1), (Restart, 1)]);
                profile.leader_target_percent = 90;
                profile.leader_wait_percent = 80;
                profile.spares_majority = false;
            }
            ContestedElections => {
                profile.set_weights(&[(SimultaneousTimeouts, 2), (CrashRestart, 8), (Invoke, 1)]);
                profile.leader_target_percent = 0;
                profile.leader_wait_percent = 0;
                profile.gap = rng.pick(&[10, 20]) * MS;
            }
            Reordering => {
                profile.set_weights(&[(Invoke, 8), (Message, 4), (FailLeader, 1), (Cut, 1), (Heal, 1)]);
                profile.leader_wait_percent = 0;
                profile.gap = rng.pick(&[10, 40]) * MS;
                profile.actions = 120;
            }
        }
        profile
    }

    /// Draws swarm-testing weights, which omit about half of the actions.
    fn swarm(&mut self, rng: &mut Rng) {
        for weight in &mut self.weights {
            *weight = rng.pick(&[0, 0, 0, 1, 2, 5]);
        }
        // Faults must also end sometimes, or the run soon stops making progress.
        self.set_weights(&[
            (Action::Invoke, rng.pick(&[1, 3, 8])),
            (Action::Restart, rng.pick(&[1, 3, 6])),
            (Action::Resume, rng.pick(&[1, 3])),
            (Action::Restore, rng.pick(&[0, 1])),
            (Action::Heal, rng.pick(&[1, 2])),
        ]);
    }

    fn set_weights(&mut self, weights: &[(Action, u64)]) {
        for (act, weight) in weights {
            self.weights[*act as usize] = *weight;
        }
    }

    pub(crate) fn act(&self, rng: &mut Rng) -> Action {
        ACTIONS[rng.weighted(&self.weights)]
    }
}

/// Draws the setup of the cluster under test.
pub(crate) fn cluster(spec: &'static AnySpec, seed: u64, mutants: u32, strategy: Strategy, rng: &mut Rng) -> AnySetup {
    let mut setup = spec.defaults();
    setup.seed = seed;
    setup.mutants = mutants;
    // One Byzantine node takes four, where one crash takes three.
    let sizes =
        if spec.tolerates(Fault::Byzantine) { [4, 4, 4, 4, 4, 4, 5, 6, 3, 7] } else { [3, 3, 3, 3, 5, 5, 5, 4, 2, 7] };
    setup.nodes = (spec.control_nodes + rng.pick(&sizes)).min(spec.nodes_max);
    setup.clients = if spec.has_clients() { rng.pick(&[1, 2, 3]) } else { 0 };
    setup.policy =
        ClientPolicy { retry_after: rng.pick(&[50, 100, 250]) * MS, give_up_after: rng.pick(&[500, 2_000]) * MS };
    if rng.percent(50) {
        setup.network.latency = latency(rng);
        setup.network.loss = rng.pick(&[0, 0, 10_000, 100_000, 300_000]);
        setup.network.duplicate = rng.pick(&[0, 0, 10_000, 200_000]);
    }
    if strategy == Strategy::Reordering {
        setup.network.latency = rng.pick(&[Latency::Uniform(MS, 60 * MS), Latency::Exponential(15 * MS)]);
        setup.network.duplicate = rng.pick(&[0, 200_000]);
        setup.network.loss = 0;
    }
    if spec.failure_model != FailureModel::Everything {
        setup.network = spec.defaults().network;
        setup.policy = spec.defaults().policy;
        // A protocol that lists statements to try is also tested with other parameters, within those that it supports.
        if spec.random_commands.is_empty() {
            return setup;
        }
    }
    if !spec.promises(&setup) {
        setup.policy.retry_after = spec.defaults().policy.retry_after;
    }
    let scale = rng.pick(&[100, 100, 100, 50, 25, 200]);
    // Appended parameters draw from a generator of their own, so that the other parameters keep their values.
    let mut appended = Rng::new(!seed);
    for parameter in spec.parameters() {
        let rng = if spec.appended_parameters().contains(&parameter.name) { &mut appended } else { &mut *rng };
        let scale = if rng.percent(12) { rng.pick(&[10, 50, 300]) } else { scale };
        let setting = parameter.get(&setup.config);
        let drawn = draw_setting(rng, parameter.kind, &setting, scale);
        if parameter.set(&mut setup.config, &drawn) && !spec.promises(&setup) {
            parameter.set(&mut setup.config, &setting);
        }
    }
    setup
}

/// Draws a value near the default. Durations are scaled to `percent` of it, and numbers tend to be small.
fn draw_setting(rng: &mut Rng, kind: ParameterKind, default: &Setting, percent: u64) -> Setting {
    match (kind, default) {
        (ParameterKind::Number(min, _), Setting::Number(number)) => {
            Setting::Number(rng.pick(&[*number, *number, min, min + 1]))
        }
        (ParameterKind::Choice(choices), Setting::Number(index)) => {
            // Keep the default half of the time, and otherwise pick any option.
            let all = 0..u32::try_from(choices.len()).unwrap_or(0);
            let options: Vec<u32> = all.clone().map(|_| *index).chain(all).collect();
            Setting::Number(rng.pick(&options))
        }
        (ParameterKind::Ratio(max), Setting::Ratio(ratio)) => Setting::Ratio(rng.pick(&[*ratio, max / 20, max / 3])),
        (_, Setting::Duration(time)) => Setting::Duration(time * percent / 100),
        (_, Setting::Range(low, high)) => Setting::Range(low * percent / 100, high * percent / 100),
        (_, other) => other.clone(),
    }
}

/// Draws a latency distribution: fast, slow, or long-tailed enough to reorder messages.
pub(crate) fn latency(rng: &mut Rng) -> Latency {
    rng.pick(&[
        Latency::Constant(10 * MS),
        Latency::Uniform(MS, 10 * MS),
        Latency::Uniform(10 * MS, 20 * MS),
        Latency::Uniform(MS, 100 * MS),
        Latency::Exponential(15 * MS),
    ])
}
