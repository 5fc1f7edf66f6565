//! The [`Spec`] implementation: metadata, default setup, metrics, scenario conditions and the oracle.

use super::leader::Leader;
use super::message::{Message, Packet};
use super::server::{Node, Role, Server};
use super::worker::{Step, Worker};
use super::{Config, Mutant, Zab, properties};
use consistory_checks::Model;
use consistory_kernel::{ProcessId, Recipients, Setup, World};
use consistory_protocol_api::blocks::oracle::require_ending_in;
use consistory_protocol_api::blocks::replicated_log::minority_from;
use consistory_protocol_api::blocks::why::alive;
use consistory_protocol_api::blocks::{kv, register};
use consistory_protocol_api::capabilities::Testing;
use consistory_protocol_api::key_settings::KeySetting;
use consistory_protocol_api::metrics::LiveMetric;
use consistory_protocol_api::oracle::{FinalState, OracleError, require};
use consistory_protocol_api::settings::SettingNotes;
use consistory_protocol_api::{Group, MutantInfo, Names, Property, Spec, default_setup, folder, names_of};

const WORKER_PREFIX: &str = "w";

impl Spec for Zab {
    folder!("zab");
    const PROPERTIES: &'static [Property] = properties::ROWS;
    const MUTANTS: &'static [MutantInfo] = Mutant::ROWS;
    const KEY_SETTINGS: &'static [KeySetting] = &[
        KeySetting::new("nodes").values(&["3", "5", "7"]),
        KeySetting::new("peer_timeout").values(&["250ms", "400ms", "600ms", "1s"]),
    ];
    const NODES_MAX: u16 = 9;
    const ORDERS: &'static [(&'static str, &'static str)] =
        &[("lock w1", "zab.order.lock"), ("unlock w1", "zab.order.unlock")];
    const TESTING: Testing<Self> = Testing {
        random_commands: &["lock w1", "lock w2", "lock w3", "unlock ?", "client c1 sync", "client c1 via ? read x"],
        dispensable,
        ..Testing::DEFAULT
    };
    const FIGURES: &'static [LiveMetric<Self>] = &[
        ("transactions", "zab.metric.transactions", |world| Some(world.monitor().tree.count.into())),
        ("stale_reads", "zab.metric.stale_reads", |world| Some(world.monitor().statistics.0.stale_reads)),
        ("epoch", "zab.metric.epoch", |world| Some(world.monitor().statistics.0.epoch.into())),
    ];

    fn defaults() -> Setup<Self> {
        default_setup(3, Config::default())
    }

    fn setting_notes(node_count: u16, config: &Config, notes: &mut SettingNotes) {
        let servers = config.server_count(node_count);
        notes.ignore_clock_jumps();
        notes.ignore_if(node_count == 1, &["workers"], "nodes");
        notes.limit("workers", config.workers as u32, (node_count - servers).into(), "nodes");
        notes.ignore_if(servers == node_count, &["session_timeout"], "workers");
        notes.ignore_if(servers == 1, &["diff_limit"], "nodes");
        if servers == node_count {
            notes.ignore(&["lock", "unlock"], "zab.setting.no_workers");
        }
        if servers == 2 {
            notes.adjust("diff_limit", "zab.setting.two_servers");
        }
    }

    fn names(nodes: u16, config: &Config) -> Names {
        let servers = config.server_count(nodes);
        if servers >= nodes {
            return Names::plain(nodes);
        }
        Names::from_groups(&[Group::numbered("n", servers), Group::numbered(WORKER_PREFIX, nodes - servers)])
    }

    /// Supports `leader`, `leader n3`, `looking n1`, `serving n1`, `serving all`, `logged n1 1.2`, `delivered n1 1.2`,
    /// `leaders 2`, `logs equal`, `holder w1` and `watching w2`.
    fn condition(world: &World<Self>, words: &[&str]) -> Option<bool> {
        let node = |name| Some(world.node(names_of(world).parse(0, name)?));
        let server =
            |name, holds: &dyn Fn(&Server) -> bool| Some(node(name)?.and_then(Node::server).is_some_and(holds));
        let step = |name| Some(node(name)?.and_then(Node::worker).map(|worker| worker.step));
        let is_zxid = |word: &str| {
            word.split_once('.')
                .is_some_and(|(epoch, counter)| [epoch, counter].iter().all(|part| part.parse::<u32>().is_ok()))
        };
        match *words {
            ["leader"] => Some(established(world).is_some()),
            ["leader", name] => server(name, &|server| server.leader().is_some() && server.is_serving()),
            ["leaders", count] => {
                Some(leaders(world).filter(|(_, server, _)| server.is_serving()).count() >= count.parse().ok()?)
            }
            ["looking", name] => server(name, &|server| matches!(server.role, Role::Looking)),
            ["serving", "all"] => Some(servers(world).all(|(_, server)| server.is_serving())),
            ["serving", name] => server(name, &Server::is_serving),
            ["logged", name, zxid] if is_zxid(zxid) => {
                server(name, &|server| server.replica.disk.last_zxid().to_string() == zxid)
            }
            ["delivered", name, zxid] if is_zxid(zxid) => {
                server(name, &|server| server.replica.tree.zxid.to_string() == zxid)
            }
            ["logs", "equal"] => {
                let ends =
                    || servers(world).map(|(_, server)| (server.replica.disk.count(), server.replica.disk.last_zxid()));
                Some(ends().min() == ends().max())
            }
            ["holder", name] => Some(step(name)? == Some(Step::Holding)),
            ["watching", name] => Some(matches!(step(name)?, Some(Step::Watching(_)))),
            _ => None,
        }
    }

    fn order(words: &[&str], names: Names) -> Option<(Recipients, Message)> {
        let [keyword @ ("lock" | "unlock"), name] = *words else { return None };
        let recipients = match names.parse(0, name) {
            Some(worker) if name.starts_with(WORKER_PREFIX) => Recipients::Node(worker),
            // A run without workers accepts the statement, so that its note can say how to add them.
            None if matches!(name, "w1" | "w2" | "w3") && names.parse(0, "w1").is_none() => Recipients::Any(0),
            _ => return None,
        };
        Some((recipients, Message { header: None, packet: Packet::Command { wants_lock: keyword == "lock" } }))
    }

    fn eventually(world: &World<Self>, _: usize) -> bool {
        let Some((_, leader, _)) = established(world) else { return false };
        let last = leader.replica.disk.last_zxid();
        let has_caught_up = servers(world).all(|(_, server)| server.is_serving() && server.replica.tree.zxid == last);
        let is_held = workers(world).any(|worker| worker.step == Step::Holding);
        has_caught_up && is_held == workers(world).any(|worker| worker.wants_lock)
    }

    fn lost_writes(world: &World<Self>) -> Option<u64> {
        Some(world.monitor().statistics.0.lost_writes)
    }

    /// Requires equal trees, one holder of the lock, linearizable writes and sequentially consistent operations.
    fn oracle(state: &FinalState<'_, Self>) -> Result<(), OracleError> {
        let trees: Vec<_> = state.nodes().filter_map(|(_, node)| Some(&node.server()?.replica.tree)).collect();
        require(trees.windows(2).all(|pair| pair[0] == pair[1]), "convergence of the replicas")?;
        let holders = state.nodes().filter_map(|(_, node)| node.worker()).filter(|worker| worker.step == Step::Holding);
        require(holders.count() <= 1, "mutual exclusion")?;
        let mut store = kv::Store::default();
        for (key, value) in trees.iter().take(1).flat_map(|tree| tree.values.iter()) {
            store.execute(kv::Op::Write(*key, *value));
        }
        let keys = state.operations().into_iter().filter_map(|operation| Some(operation.op.access?.key()));
        require_ending_in(state.record(|op| op.access.is_some_and(register::Op::is_write)), keys, &store)?;
        state.require_model(Model::Sequential)
    }
}

fn dispensable(world: &World<Zab>) -> Vec<ProcessId> {
    let Some((leader, ..)) = established(world) else { return Vec::new() };
    minority_from(leader, world.config().server_count(world.node_count()))
}

/// Returns the servers that are up.
pub(super) fn servers(world: &World<Zab>) -> impl Iterator<Item = (ProcessId, &Server)> {
    alive(world).filter_map(|(id, node)| Some((id, node.server()?)))
}

/// Returns the workers that are up.
pub(super) fn workers(world: &World<Zab>) -> impl Iterator<Item = &Worker> {
    alive(world).filter_map(|(_, node)| node.worker())
}

/// Returns the servers that lead or try to.
pub(super) fn leaders(world: &World<Zab>) -> impl Iterator<Item = (ProcessId, &Server, &Leader)> {
    servers(world).filter_map(|(id, server)| Some((id, server, server.leader()?)))
}

/// Returns the leader that broadcasts in the highest epoch.
pub(super) fn established(world: &World<Zab>) -> Option<(ProcessId, &Server, &Leader)> {
    leaders(world).filter(|(_, server, _)| server.is_serving()).max_by_key(|(.., leader)| leader.epoch)
}
