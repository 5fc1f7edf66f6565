//! The [`Spec`] implementation: metadata, default setup and scenario conditions.

use super::job::{CHARS_MAX, Job};
use super::node::{Message, Node};
use super::worker::Worker;
use super::{Config, MapReduce, Mutant, oracle, properties};
use consistory_kernel::{Recipients, Setup, World};
use consistory_protocol_api::blocks::control_nodes;
use consistory_protocol_api::blocks::control_nodes::MASTER;
use consistory_protocol_api::capabilities::{SettingResults, Testing};
use consistory_protocol_api::key_settings::KeySetting;
use consistory_protocol_api::metrics::LiveMetric;
use consistory_protocol_api::notation::unquoted;
use consistory_protocol_api::settings::SettingNotes;
use consistory_protocol_api::{MutantInfo, Names, Property, Spec, default_setup, folder, forward, names_of};
use std::rc::Rc;

impl Spec for MapReduce {
    folder!("map-reduce");
    const PROPERTIES: &'static [Property] = properties::ROWS;
    const MUTANTS: &'static [MutantInfo] = Mutant::ROWS;
    const KEY_SETTINGS: &'static [KeySetting] =
        &[KeySetting::new("backups"), KeySetting::new("servers").values(&["2", "3", "4", "6"])];
    const SETTING_RESULTS: SettingResults<Self> = SettingResults::metrics(&["job_ms", "executions"]);
    const SPEED_STEPS: u8 = 2;
    const NODES_MAX: u16 = 64;
    const ORDERS: &'static [(&'static str, &'static str)] =
        &[("job \"to be or not to be\"", "map-reduce.order.job"), ("speed n1 25%", "map-reduce.order.speed")];
    const TESTING: Testing<Self> = Testing {
        least_nodes: 2,
        random_commands: &[
            "job \"to be or not to be\"",
            "job \"a b a\"",
            "speed ? 25%",
            "speed ? 100%",
            "speed ? 300%",
            "set backups=on",
        ],
        liveness_excuse: |world, _| world.disk(MASTER)?.job.words.is_empty().then_some(oracle::NO_JOB),
        ..Testing::DEFAULT
    };
    const FIGURES: &'static [LiveMetric<Self>] = &[
        ("job_ms", "map-reduce.says.job_ms", |world| world.monitor().took),
        ("executions", "map-reduce.says.executions", |world| Some(world.monitor().spans.len() as u64)),
        ("twice", "map-reduce.says.twice", |world| Some(world.monitor().duplicates)),
    ];
    const CONTROL_NODES: u16 = 1;

    fn defaults() -> Setup<Self> {
        default_setup(4, Config::default())
    }

    fn setting_notes(count: u16, _: &Config, notes: &mut SettingNotes) {
        notes.ignore_if(count - Self::CONTROL_NODES == 1, &["backups"], "nodes");
        notes.ignore_clock_jumps();
    }

    fn order(words: &[&str], all: Names) -> Option<(Recipients, Message)> {
        match *words {
            ["job", text] => {
                let job = Job::tokenise(&unquoted(text).filter(|text| text.chars().count() <= CHARS_MAX)?);
                (!job.words.is_empty()).then(|| (Recipients::Node(MASTER), Message::Submit(Rc::new(job))))
            }
            ["speed", name, percent] => control_nodes::parse_server_percent(all, 1, name, percent)
                .map(|(id, speed)| (Recipients::Node(id), Message::Speed(speed))),
            _ => None,
        }
    }

    /// Supports `finished`, `done 5` for the number of completed tasks, `count be 2` for a word's count, and
    /// `runs n1 m1`.
    fn condition(world: &World<Self>, words: &[&str]) -> Option<bool> {
        Some(match *words {
            ["finished"] => world.monitor().took.is_some(),
            ["done", count] => {
                world.monitor().curve.points().last().map_or(0, |last| last.1) == count.parse::<u32>().ok()?
            }
            ["count", wanted, count] => {
                world.disk(MASTER)?.output.values().find_map(|counts| counts.get(wanted)) == Some(&count.parse().ok()?)
            }
            ["runs", name, task] => {
                let worker = world.node(names_of(world).parse(0, name)?).and_then(Node::worker);
                let attempt = worker.and_then(Worker::current_attempt);
                attempt.is_some_and(|attempt| world.config().name(attempt.task).to_string().eq_ignore_ascii_case(task))
            }
            _ => return None,
        })
    }

    fn eventually(world: &World<Self>, _: usize) -> bool {
        world.node(MASTER).and_then(Node::master).is_some_and(|master| master.is_finished(world.config()))
    }

    forward!(oracle => oracle::check);
}
