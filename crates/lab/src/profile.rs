//! Fault profiles: the cluster under test, the mix of faults, their frequency and their targeting.
//!
//! Each profile omits most kinds of faults (swarm testing), because many faults of a few kinds reach states that a
//! uniform mix does not.

use crate::rng::Dice;
use consistory_kernel::{ClientPolicy, Latency, MS, ParameterKind, Setting, Time};
use consistory_protocols::{AnySetup, AnySpec, Bears};

/// An action of the fault injector.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Act {
    Invoke,
    Crash,
    Restart,
    /// A crash and a restart at the same instant.
    Bounce,
    /// Every node crashes, and all but at most one restart.
    Blackout,
    Pause,
    Resume,
    TimeOut,
    /// Two nodes time out at the same instant.
    Rivals,
    /// The leader crashes or is isolated, and earlier leaders restart.
    Depose,
    Cut,
    Mend,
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

const ACTS: [Act; 25] = [
    Act::Invoke,
    Act::Crash,
    Act::Restart,
    Act::Bounce,
    Act::Blackout,
    Act::Pause,
    Act::Resume,
    Act::TimeOut,
    Act::Rivals,
    Act::Depose,
    Act::Cut,
    Act::Mend,
    Act::Partition,
    Act::Heal,
    Act::Skew,
    Act::Loss,
    Act::Duplication,
    Act::Latency,
    Act::SlowLink,
    Act::Message,
    Act::Slow,
    Act::SlowDisk,
    Act::Jump,
    Act::Flap,
    Act::Reordering,
];

/// The strategy of a fault profile.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Style {
    /// A random subset of the kinds of faults.
    Swarm,
    /// Leaders fail soon after they are elected.
    Succession,
    /// Elections overlap with each other and with restarts.
    Rivalry,
    /// Messages are reordered while clients write.
    Disorder,
}

/// The randomly drawn settings of one fault injection run.
#[derive(Clone, Debug)]
pub(crate) struct Temper {
    pub(crate) style: Style,
    weights: [u64; ACTS.len()],
    /// The number of actions.
    pub(crate) acts: u64,
    /// The maximum time between two actions, in microseconds.
    pub(crate) gap: Time,
    /// The probability of targeting the last leader, in percent.
    pub(crate) aim: u64,
    /// The probability of waiting for a new leader before an action, in percent.
    pub(crate) patience: u64,
    /// Whether a majority of the nodes stays up.
    pub(crate) spares_majority: bool,
}

impl Temper {
    pub(crate) fn draw(dice: &mut Dice) -> Self {
        let styles = [Style::Swarm, Style::Swarm, Style::Swarm, Style::Succession, Style::Rivalry, Style::Disorder];
        let style = dice.pick(&styles);
        let acts = dice.pick(&[8, 20, 20, 50, 50, 120]);
        let mut temper = Self {
            style,
            weights: [0; ACTS.len()],
            acts,
            gap: dice.pick(&[10, 40, 40, 120, 300]) * MS,
            aim: dice.pick(&[0, 50, 90]),
            patience: dice.pick(&[0, 25, 60]),
            spares_majority: dice.percent(50),
        };
        match style {
            Style::Swarm => temper.swarm(dice),
            Style::Succession => {
                temper.weigh(&[(Act::Depose, 6), (Act::Invoke, 2), (Act::TimeOut, 1), (Act::Restart, 1)]);
                (temper.aim, temper.patience, temper.spares_majority) = (90, 80, false);
            }
            Style::Rivalry => {
                temper.weigh(&[(Act::Rivals, 2), (Act::Bounce, 8), (Act::Invoke, 1)]);
                (temper.aim, temper.patience, temper.gap) = (0, 0, dice.pick(&[10, 20]) * MS);
            }
            Style::Disorder => {
                temper.weigh(&[(Act::Invoke, 8), (Act::Message, 4), (Act::Depose, 1), (Act::Cut, 1), (Act::Heal, 1)]);
                (temper.patience, temper.gap, temper.acts) = (0, dice.pick(&[10, 40]) * MS, 120);
            }
        }
        temper
    }

    /// Draws swarm-testing weights, which omit about half of the actions.
    fn swarm(&mut self, dice: &mut Dice) {
        for weight in &mut self.weights {
            *weight = dice.pick(&[0, 0, 0, 1, 2, 5]);
        }
        // Faults must also end sometimes, or the run soon stops making progress.
        let (invoke, restart, resume) = (dice.pick(&[1, 3, 8]), dice.pick(&[1, 3, 6]), dice.pick(&[1, 3]));
        let (mend, heal) = (dice.pick(&[0, 1]), dice.pick(&[1, 2]));
        self.weigh(&[
            (Act::Invoke, invoke),
            (Act::Restart, restart),
            (Act::Resume, resume),
            (Act::Mend, mend),
            (Act::Heal, heal),
        ]);
    }

    fn weigh(&mut self, weights: &[(Act, u64)]) {
        for (act, weight) in weights {
            if let Some(place) = ACTS.iter().position(|known| known == act) {
                self.weights[place] = *weight;
            }
        }
    }

    pub(crate) fn act(&self, dice: &mut Dice) -> Act {
        ACTS[dice.weighted(&self.weights)]
    }
}

/// Draws the setup of the cluster under test.
pub(crate) fn cluster(spec: &'static AnySpec, seed: u64, mutants: u32, style: Style, dice: &mut Dice) -> AnySetup {
    let mut setup = spec.defaults();
    setup.seed = seed;
    setup.mutants = mutants;
    setup.nodes = (spec.staff + dice.pick(&[3, 3, 3, 3, 5, 5, 5, 4, 2, 7])).min(spec.nodes_max);
    setup.clients = if spec.has_clients() { dice.pick(&[1, 2, 3]) } else { 0 };
    setup.policy =
        ClientPolicy { retry_after: dice.pick(&[50, 100, 250]) * MS, give_up_after: dice.pick(&[500, 2_000]) * MS };
    if dice.percent(50) {
        setup.network.latency = latency(dice);
        setup.network.loss = dice.pick(&[0, 0, 10_000, 100_000, 300_000]);
        setup.network.duplicate = dice.pick(&[0, 0, 10_000, 200_000]);
    }
    if style == Style::Disorder {
        setup.network.latency = dice.pick(&[Latency::Uniform(MS, 60 * MS), Latency::Exponential(15 * MS)]);
        setup.network.duplicate = dice.pick(&[0, 200_000]);
        setup.network.loss = 0;
    }
    if spec.bears != Bears::Everything {
        setup.network = spec.defaults().network;
        setup.policy = spec.defaults().policy;
        // A protocol that lists statements to try is also tested with other parameters, within those that it supports.
        if spec.tried.is_empty() {
            return setup;
        }
    }
    if !spec.promises(&setup) {
        setup.policy.retry_after = spec.defaults().policy.retry_after;
    }
    let scale = dice.pick(&[100, 100, 100, 50, 25, 200]);
    for parameter in spec.parameters() {
        let scale = if dice.percent(12) { dice.pick(&[10, 50, 300]) } else { scale };
        let setting = parameter.get(&setup.config);
        let drawn = drawn_setting(dice, parameter.kind, &setting, scale);
        if parameter.set(&mut setup.config, &drawn) && !spec.promises(&setup) {
            parameter.set(&mut setup.config, &setting);
        }
    }
    setup
}

/// Draws a value near the default. Durations are scaled to `percent` of it, and numbers tend to be small.
fn drawn_setting(dice: &mut Dice, kind: ParameterKind, default: &Setting, percent: u64) -> Setting {
    match (kind, default) {
        (ParameterKind::Number(least, _), Setting::Number(number)) => {
            Setting::Number(dice.pick(&[*number, *number, least, least + 1]))
        }
        (ParameterKind::Choice(choices), Setting::Number(place)) => {
            // Keep the default half of the time, and otherwise pick any option.
            let all = 0..u32::try_from(choices.len()).unwrap_or(0);
            let options: Vec<u32> = all.clone().map(|_| *place).chain(all).collect();
            Setting::Number(dice.pick(&options))
        }
        (ParameterKind::Ratio(most), Setting::Ratio(ratio)) => {
            Setting::Ratio(dice.pick(&[*ratio, most / 20, most / 3]))
        }
        (_, Setting::Duration(time)) => Setting::Duration(time * percent / 100),
        (_, Setting::Range(low, high)) => Setting::Range(low * percent / 100, high * percent / 100),
        (_, other) => other.clone(),
    }
}

/// Draws a latency distribution: fast, slow, or long-tailed enough to reorder messages.
pub(crate) fn latency(dice: &mut Dice) -> Latency {
    dice.pick(&[
        Latency::Constant(10 * MS),
        Latency::Uniform(MS, 10 * MS),
        Latency::Uniform(10 * MS, 20 * MS),
        Latency::Uniform(MS, 100 * MS),
        Latency::Exponential(15 * MS),
    ])
}
