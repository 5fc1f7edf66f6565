//! `consistory bench`: measures the simulator's performance on this machine, as medians of several rounds.

use crate::arguments::Bench as Arguments;
use crate::output::{CliError, Status, describe_problem, number, plain, print, print_json};
use consistory_checks::{self as checks, Budget, Call, Case, History, Model, Object, Recorder, check_model};
use consistory_kernel::{Chooser, DiskOutcome, Edit, MS, Moment, ProcessId, Purpose, Time, Timeline};
use consistory_lab::workload;
use consistory_session::{Command, EditCommand, SessionError, ViewState, codec, gallery, open};
use serde_json::{Map, Value, json};
use std::time::Instant;

/// Number of events in the run that is recorded and scrubbed.
const EVENTS: u32 = 200_000;

/// Number of events in the large-cluster run, close to the limit for a run.
const LARGE_CLUSTER_EVENTS: u32 = 1_900_000;

/// Number of rounds that the median is taken over.
const ROUNDS: usize = 7;

/// Number of random seeks.
const SEEKS: usize = 1_000;

/// Measurements that are taken together.
struct Group {
    /// The name and the unit of each.
    names: &'static [(&'static str, &'static str)],
    /// Returns their values in that order. It omits the last ones if this machine cannot measure them.
    measure: fn() -> Result<Vec<Value>, SessionError>,
}

/// Memory is measured first, because memory freed by other benchmarks would hide the run's allocations.
const GROUPS: [Group; 8] = [
    Group {
        names: &[("timeline_bytes", "bytes"), ("timeline_bytes_per_event", "bytes")],
        measure: || Ok(timeline_bytes()),
    },
    Group {
        names: &[("kernel_events_per_second", "events/s")],
        measure: || Ok(events_per_second(|| workload::raft_under_load(EVENTS).tip().steps().0)),
    },
    Group { names: &[("seek_ms", "ms at worst"), ("seek_ms_median", "ms")], measure: || Ok(seek_ms()) },
    Group {
        names: &[("link_characters_gallery", "characters"), ("link_characters_40_edits", "characters")],
        measure: link_characters,
    },
    Group {
        names: &[("linearizable_200_ms", "ms"), ("linearizable_200_ms_max", "ms at worst")],
        measure: || Ok(linearizable_ms()),
    },
    Group {
        names: &[("crowd_events_per_second", "events/s"), ("crowd_seek_ms", "ms at worst"), ("crowd_bytes", "bytes")],
        measure: || Ok(large_cluster()),
    },
    Group {
        names: &[("chord_events_per_second", "events/s")],
        measure: || Ok(events_per_second(workload::chord_lookups)),
    },
    Group { names: &[("digest_check", "digest")], measure: || Ok(digest_check()) },
];

pub(crate) fn execute(arguments: &Arguments) -> Result<Status, CliError> {
    let wanted = arguments.name.as_deref().unwrap_or_default();
    let known = || GROUPS.iter().flat_map(|group| group.names).map(|(name, _)| *name);
    let names: Vec<&str> = known().filter(|name| name.starts_with(wanted)).collect();
    if names.is_empty() {
        return Err(CliError::unknown(&format!("NAME {wanted}"), "benchmark", known()));
    }
    if arguments.list {
        print(&(names.join("\n") + "\n"))?;
        return Ok(Status::Success);
    }
    let mut measurements = Map::new();
    for group in GROUPS.iter().filter(|group| group.names.iter().any(|(name, _)| names.contains(name))) {
        let values = (group.measure)().map_err(|problem| CliError::new(describe_problem(&problem)))?;
        for (&(name, unit), value) in group.names.iter().zip(values) {
            if names.contains(&name) {
                measurements.insert(name.to_owned(), json!({"value": value, "unit": unit}));
            }
        }
    }
    if arguments.json {
        print_json(&Value::Object(measurements))?;
    } else {
        let line = |(name, measurement): (&String, &Value)| {
            format!("{name:<28} {:>14} {}\n", measurement["value"].to_string(), plain(&measurement["unit"]))
        };
        print(&measurements.iter().map(line).collect::<String>())?;
    }
    Ok(Status::Success)
}

/// Generates a register history of 200 operations by 10 concurrent clients, with few distinct values.
fn overlapping(seed: u64) -> History {
    const CLIENTS: u64 = 10;
    const OPERATIONS: u64 = 200;
    let mut chooser = Chooser::seeded(seed);
    let mut draw = |low, high| chooser.range(Purpose::Timers, low, high);
    // Each operation as (linearization point, client, invocation, completion, value if it writes).
    let mut operations: Vec<(Time, u64, Time, Time, Option<u64>)> = Vec::new();
    for client in 0..CLIENTS {
        let mut free = 0;
        for _ in 0..OPERATIONS / CLIENTS {
            let invoked = free + 1 + draw(0, 2 * MS);
            let ended = invoked + draw(MS, 9 * MS);
            let effect = draw(invoked, ended);
            let writes = draw(0, 1) == 0;
            operations.push((effect, client, invoked, ended, writes.then(|| draw(0, 3))));
            free = ended;
        }
    }
    operations.sort_unstable();
    let value = |number: u64| checks::Value::from(i64::try_from(number).unwrap_or(0));
    let mut current = checks::Value::Nil;
    let mut events: Vec<(Time, u64, Result<Call, checks::Value>)> = Vec::new();
    for (_, client, invoked, ended, writes) in operations {
        let (call, returned) = match writes {
            Some(new) => {
                current = value(new);
                (Call::Write(current.clone()), checks::Value::Nil)
            }
            None => (Call::Read, current.clone()),
        };
        events.push((invoked, client, Ok(call)));
        events.push((ended, client, Err(returned)));
    }
    events.sort_by_key(|(time, client, _)| (*time, *client));
    let mut recorder = Recorder::default();
    for (time, client, event) in events {
        let result = match event {
            Ok(call) => recorder.invoke(client, checks::Value::Nil, call, time),
            Err(returned) => recorder.succeed(client, returned, time),
        };
        assert!(result.is_ok(), "a client does one thing at a time");
    }
    recorder.history()
}

/// Measures how long the linearizability check of such a history takes.
fn linearizable_ms() -> Vec<Value> {
    let mut times: Vec<f64> = (1..=9)
        .map(|seed| {
            let history = overlapping(seed);
            let case = Case { history: &history, object: Object::Register, initial: &checks::Value::Nil };
            let start = Instant::now();
            let verdict = check_model(case, Model::Linearizable, &mut Budget::default());
            assert_eq!(verdict.is_valid(), Some(true), "each operation has an instant at which it took effect");
            start.elapsed().as_secs_f64() * 1_000.0
        })
        .collect();
    vec![rounded(median(&mut times)), rounded(times[times.len() - 1])]
}

fn events_per_second(run: fn() -> u32) -> Vec<Value> {
    let mut rates = Vec::new();
    for _ in 0..ROUNDS {
        let started = Instant::now();
        let events = run();
        let seconds = started.elapsed().as_secs_f64();
        rates.push(f64::from(events) / seconds);
    }
    vec![number(median(&mut rates).round())]
}

fn seek_ms() -> Vec<Value> {
    let (median, worst) = seek_times(&mut workload::raft_under_load(EVENTS), SEEKS);
    vec![rounded(worst), rounded(median)]
}

/// Returns the median and maximum time, in milliseconds, of `seeks` seeks to random moments.
fn seek_times(timeline: &mut Timeline, seeks: usize) -> (f64, f64) {
    let until = timeline.tip().time();
    let mut rng = Chooser::seeded(1);
    let mut times = Vec::new();
    for _ in 0..seeks {
        let to: Time = rng.range(Purpose::Faults, 0, until);
        let started = Instant::now();
        timeline.seek(Moment::after(to));
        times.push(started.elapsed().as_secs_f64() * 1_000.0);
    }
    let median = median(&mut times);
    (median, times.last().copied().unwrap_or_default())
}

/// Measures event rate, seek time and memory for a cluster of 10,000 nodes.
fn large_cluster() -> Vec<Value> {
    let before = resident_bytes();
    let started = Instant::now();
    let mut timeline = workload::large_cluster(LARGE_CLUSTER_EVENTS);
    let rate = f64::from(timeline.tip().steps().0) / started.elapsed().as_secs_f64();
    let bytes = before.and_then(|before| Some(resident_bytes()?.saturating_sub(before)));
    let (_, worst) = seek_times(&mut timeline, 200);
    [number(rate.round()), rounded(worst)].into_iter().chain(bytes.map(Value::from)).collect()
}

/// Measures the growth of resident memory while recording a run. Available only on Linux.
fn timeline_bytes() -> Vec<Value> {
    let Some(before) = resident_bytes() else { return Vec::new() };
    let timeline = workload::raft_under_load(EVENTS);
    let bytes = resident_bytes().unwrap_or(before).saturating_sub(before);
    vec![json!(bytes), json!(bytes / u64::from(timeline.tip().steps().0.max(1)))]
}

fn resident_bytes() -> Option<u64> {
    let status = std::fs::read_to_string("/proc/self/status").ok()?;
    let line = status.lines().find_map(|line| line.strip_prefix("VmRSS:"))?;
    let kibibytes: u64 = line.trim().strip_suffix("kB")?.trim().parse().ok()?;
    Some(kibibytes * 1_024)
}

fn link_characters() -> Result<Vec<Value>, SessionError> {
    let mut longest = 0;
    for item in gallery() {
        longest = longest.max(open(&format!("#/p/{}", item.id))?.session.link(ViewState::default(), codec()).len());
    }
    let mut session = open("")?.session;
    for number in 0..40_u16 {
        let to = session.now() + 50 * MS;
        session.apply(Command::Advance { to })?;
        let node = ProcessId(number / 4 % 5);
        let other = ProcessId((node.0 + 1) % 5);
        let action = match number % 4 {
            0 => Edit::Crash(node, DiskOutcome::Kept).into(),
            1 => EditCommand::Invoke {
                client: ProcessId(5),
                operation: format!("write x {number}"),
                target: Some(other),
            },
            2 => Edit::Restart(node).into(),
            _ => Edit::Cut(node, other).into(),
        };
        session.apply(Command::Edit(action))?;
    }
    Ok(vec![json!(longest), json!(session.link(ViewState::default(), codec()).len())])
}

/// Returns the digest of one run, for comparison across machines and targets. Asserts that seeking does not change it.
fn digest_check() -> Vec<Value> {
    let mut timeline = workload::raft_under_load(EVENTS);
    let (digest, until) = (timeline.tip().digest(), timeline.tip().time());
    timeline.seek(Moment::after(until / 2));
    timeline.seek(Moment::after(until));
    assert_eq!(timeline.world().digest(), digest, "a seek changed the run");
    vec![json!(format!("{digest:016x}"))]
}

/// Sorts `values` and returns the median.
fn median(values: &mut [f64]) -> f64 {
    values.sort_by(f64::total_cmp);
    values.get(values.len() / 2).copied().unwrap_or_default()
}

fn rounded(value: f64) -> Value {
    json!((value * 1_000.0).round() / 1_000.0)
}
