//! The [`Spec`] implementation: metadata, default setup and scenario conditions.

use super::balancer::Backend;
use super::node::{BALANCER, Command, FIRST_SERVER, Message, Node, USERS};
use super::{Config, LoadBalancing, Mutant, Policy, oracle, properties, theory, view};
use consistory_kernel::{Latency, Recipients, Setup, World};
use consistory_protocol_api::blocks::control_nodes;
use consistory_protocol_api::blocks::numbers::permille;
use consistory_protocol_api::blocks::why::alive;
use consistory_protocol_api::capabilities::{SettingResults, Testing};
use consistory_protocol_api::key_settings::KeySetting;
use consistory_protocol_api::metrics::{LiveMetric, SampledMetric, parse_counts};
use consistory_protocol_api::settings::SettingNotes;
use consistory_protocol_api::{Group, MutantInfo, Names, Property, Spec, default_setup, folder, forward, names_of};

impl Spec for LoadBalancing {
    folder!("load-balancing");
    const PROPERTIES: &'static [Property] = properties::ROWS;
    const MUTANTS: &'static [MutantInfo] = Mutant::ROWS;
    const KEY_SETTINGS: &'static [KeySetting] =
        &[KeySetting::new("policy"), KeySetting::new("utilisation").values(&["30%", "50%", "60%", "70%", "90%"])];
    const SETTING_RESULTS: SettingResults<Self> = SettingResults::metrics(&["p99_ms", "longest_queue"]);
    const SPEED_STEPS: u8 = 2;
    const NODES_MAX: u16 = 10_000 + FIRST_SERVER;
    const CONTROL_NODES: u16 = FIRST_SERVER;
    const ORDERS: &'static [(&'static str, &'static str)] = &[
        ("burst 50", "load-balancing.order.burst"),
        ("speed n1 50%", "load-balancing.order.speed"),
        ("weight n1 50%", "load-balancing.order.weight"),
    ];
    const TESTING: Testing<Self> = Testing::commands(&[
        "burst 8",
        "speed ? 50%",
        "speed ? 200%",
        "weight ? 30%",
        "set timeout=80ms",
        "set timeout=30ms retries=2",
        "set hedge=20ms",
        "set checks=100ms",
        "set checks=0ms stale=100ms",
        "set slow_start=300ms warm_up=300ms",
        "set policy=bounded-loads",
        "set utilisation=50%",
    ]);
    const METRICS: &'static [SampledMetric<Self>] =
        &[("service_times_permille", |world| world.monitor().services.values())];
    const FIGURES: &'static [LiveMetric<Self>] = &[
        ("mean_ms", "load-balancing.says.mean_ms", |world| world.monitor().times.mean(1)),
        ("theory_ms", "load-balancing.says.theory_ms", theory::expected),
        ("p50_ms", "load-balancing.says.p50_ms", |world| world.monitor().times.percentile(50)),
        ("p99_ms", "load-balancing.says.p99_ms", |world| world.monitor().times.percentile(99)),
        ("answered", "load-balancing.says.answered", |world| Some(world.monitor().times.count())),
        ("failed", "load-balancing.says.failed", |world| Some(world.monitor().failed)),
        ("unanswered", "load-balancing.says.unanswered", |world| Some(world.monitor().open.len() as u64)),
        ("busy_permille", "load-balancing.says.busy_permille", |world| {
            permille(world.monitor().work(), world.time() * server_count(world) * u64::from(world.config().capacity))
        }),
        ("imbalance_milli", "load-balancing.says.imbalance_milli", |world| {
            let busiest = world.monitor().loads.iter().map(|(_, work)| work).max()?;
            permille(busiest * server_count(world), world.monitor().work())
        }),
        ("longest_queue", "load-balancing.says.longest_queue", |world| Some(world.monitor().longest.into())),
        ("waiting", "load-balancing.says.waiting", |world| Some(world.monitor().waiting.into())),
        ("affinity_permille", "load-balancing.says.affinity_permille", |world| {
            permille(*world.monitor().hot.values().max()?, world.monitor().hot.values().sum())
        }),
        ("repeated", "load-balancing.says.repeated", |world| Some(world.monitor().repeated)),
    ];

    /// Network latency is negligible by default, as in queueing theory.
    fn defaults() -> Setup<Self> {
        let mut setup = default_setup(FIRST_SERVER + 4, Config::default());
        setup.network.latency = Latency::Constant(1);
        setup.limits.steps = 8_000_000;
        setup
    }

    fn setting_notes(count: u16, config: &Config, notes: &mut SettingNotes) {
        let policy = config.policy;
        let servers = u32::from(count.saturating_sub(FIRST_SERVER));
        notes.ignore_if(servers == 1, &["choices", "slow_start", "weight"], "nodes");
        notes.ignore_if(!matches!(policy, Policy::Choices | Policy::LeastLatency), &["choices"], "policy");
        if policy == Policy::LeastLatency {
            notes.limit("choices", config.choices, config.choices.min(servers), "nodes");
        }
        notes.ignore_if(matches!(policy, Policy::RoundRobin | Policy::IdleQueue), &["weight"], "policy");
        if !matches!(policy, Policy::ConsistentHash | Policy::BoundedLoads) {
            notes.adjust("hot", "load-balancing.setting.hot");
        }
        if !matches!(policy, Policy::LeastConnections | Policy::LeastLatency | Policy::Choices | Policy::BoundedLoads) {
            notes.adjust("stale", "load-balancing.setting.stale");
        }
        notes.adjust("slow-disk", "load-balancing.setting.disk");
        let requests_fail = config.timeout > 0 || config.queue > 0;
        if !requests_fail {
            notes.ignore(&["eject_after"], "load-balancing.setting.eject_after");
        }
        let ejects = requests_fail && config.eject_after > 0;
        if config.checks == 0 && !ejects {
            notes.ignore(&["panic"], "load-balancing.setting.panic");
        }
        if config.breaker == 0 && !ejects {
            notes.ignore(&["rest"], "load-balancing.setting.rest");
        }
        let times_out_first = (1..=config.hedge).contains(&config.timeout);
        notes.ignore_if(times_out_first, &["hedge"], "timeout");
        if config.retries == 0 && (config.hedge == 0 || times_out_first) {
            notes.ignore(&["budget"], "load-balancing.setting.budget");
        }
    }

    fn names(count: u16, _: &Config) -> Names {
        Names::from_groups(&[Group::single("users"), Group::single("lb"), Group::numbered("n", count - FIRST_SERVER)])
    }

    fn order(words: &[&str], all: Names) -> Option<(Recipients, Message)> {
        let (recipient, change) = match *words {
            ["burst", count] => {
                (USERS, Command::Burst(count.parse().ok().filter(|count| (1..=10_000).contains(count))?))
            }
            ["speed", name, percent] => control_nodes::parse_server_percent(all, FIRST_SERVER, name, percent)
                .map(|(id, speed)| (id, Command::Speed(speed)))?,
            ["weight", name, percent] => control_nodes::parse_server_percent(all, FIRST_SERVER, name, percent)
                .map(|(id, weight)| (BALANCER, Command::Weight(id, weight)))?,
            _ => return None,
        };
        Some((Recipients::Node(recipient), Message::Order(change)))
    }

    /// Supports `out n1`, `queue n1 14` and `sent n1 50`.
    fn condition(world: &World<Self>, words: &[&str]) -> Option<bool> {
        let id = names_of(world).parse(0, words.get(1)?)?;
        let backend = view::backend(world, id);
        let last = world.node(BALANCER).and_then(|node| node.balancer()?.decision.0.as_ref());
        let decision = last.filter(|decision| decision.server == id);
        Some(match *words {
            ["out", _] => backend.is_some_and(Backend::is_out_of_service),
            ["sent", _, count] => backend.map(|backend| backend.sent) == Some(count.parse().ok()?),
            ["queue", _, counts] => parse_counts(counts)?.contains(&world.monitor().loads[id.index()].0.into()),
            ["picked", _] => decision.is_some(),
            ["picked", _, "lowest"] => decision.is_some_and(|decision| {
                let lowest = decision.compared.iter().map(|(_, value)| *value).min();
                lowest.is_some_and(|lowest| decision.compared.contains(&(id, lowest)))
            }),
            _ => return None,
        })
    }

    fn eventually(world: &World<Self>, _: usize) -> bool {
        alive(world).all(|(id, node)| match node {
            Node::Users(users) => users.breaker.is_closed(),
            Node::Balancer(_) | Node::Server(_) => {
                view::backend(world, id).is_some_and(|backend| !backend.is_out_of_service())
            }
        })
    }

    forward!(oracle => oracle::check);
}

fn server_count(world: &World<LoadBalancing>) -> u64 {
    u64::from(world.node_count() - FIRST_SERVER)
}
