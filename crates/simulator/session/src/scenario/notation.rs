//! Parses and formats the `name=value` options of workloads, client timeouts and fault injection.

use consistory_kernel::{
    ClientPolicy, DiskOutcome, Latency, MS, Pace, ProcessId, RandomFaults, Target, Time, Workload,
};
use consistory_protocol_api::Names;
use consistory_protocol_api::notation::{
    NEVER, duration_text, latency_text, parse_duration, parse_latency, parse_range, percent_text,
};

/// The names of the weights, in the order of [`Workload::weights`].
pub(crate) const WEIGHT_NAMES: [&str; 4] = ["read", "write", "cas", "append"];

const KEYS: &str = "keys";
const THINK: &str = "think";
const EVERY: &str = "every";
const COUNT: &str = "count";
const ASK: &str = "ask";
/// The options of a workload, besides its weights.
pub(super) const WORKLOAD_OPTIONS: [&str; 5] = [KEYS, THINK, EVERY, COUNT, ASK];

const FAULTS: &str = "faults";
const LASTING: &str = "lasting";
const SPARE: &str = "spare";
/// The options of random fault injection.
pub(super) const FAULT_INJECTION_OPTIONS: [&str; 4] = [FAULTS, EVERY, LASTING, SPARE];

const RETRY: &str = "retry";
const GIVE_UP: &str = "give_up";
/// The timeouts of a client.
pub(super) const TIMEOUT_OPTIONS: [&str; 2] = [RETRY, GIVE_UP];

/// Returns the workload that a `workload` statement starts from.
pub(crate) fn default_workload() -> Workload {
    Workload {
        weights: [0; 4],
        keys: 1,
        pace: Pace::Think(Latency::Uniform(20 * MS, 60 * MS)),
        target: Target::Last,
        operations: None,
    }
}

/// Sets one option of a workload. Returns `None` if the name or the value is invalid.
pub(crate) fn set_workload(workload: &mut Workload, names: Names, name: &str, value: &str) -> Option<()> {
    match name {
        KEYS => workload.keys = value.parse().ok().filter(|keys| (1..=Workload::KEYS_MAX).contains(keys))?,
        THINK => workload.pace = Pace::Think(parse_latency(value)?),
        EVERY => workload.pace = Pace::Every(parse_latency(value)?),
        COUNT => workload.operations = Some(value.parse().ok()?),
        ASK => {
            workload.target = match value {
                "last" => Target::Last,
                "any" => Target::Any,
                node => Target::Node(names.parse(0, node)?),
            }
        }
        _ => {
            let index = WEIGHT_NAMES.iter().position(|candidate| *candidate == name)?;
            workload.weights[index] = value.parse().ok().filter(|weight| *weight <= 100)?;
        }
    }
    Some(())
}

/// Formats a workload, omitting defaults.
pub(crate) fn workload_text(workload: &Workload, names: Names) -> String {
    let plain = default_workload();
    let mut parts = Vec::new();
    for (name, weight) in WEIGHT_NAMES.iter().zip(workload.weights).filter(|(_, weight)| *weight > 0) {
        parts.push(format!("{name}={weight}"));
    }
    if workload.keys != plain.keys {
        parts.push(format!("keys={}", workload.keys));
    }
    parts.push(match &workload.pace {
        Pace::Think(gap) => format!("think={}", latency_text(gap)),
        Pace::Every(gap) => format!("every={}", latency_text(gap)),
    });
    match workload.target {
        Target::Last => {}
        Target::Any => parts.push("ask=any".to_owned()),
        Target::Node(node) => parts.push(format!("ask={}", names.name(node))),
    }
    if let Some(count) = workload.operations {
        parts.push(format!("count={count}"));
    }
    parts.join(" ")
}

/// Sets one option of random fault injection. Returns `None` if the name or the value is invalid.
pub(crate) fn set_fault_injection(options: &mut RandomFaults, name: &str, value: &str) -> Option<()> {
    match (name, value) {
        (FAULTS, count) => options.faults = count.parse().ok()?,
        (EVERY, range) => options.every = parse_range(range)?,
        (LASTING, range) => options.lasting = parse_range(range)?,
        (SPARE, "majority") => options.spares_majority = true,
        (SPARE, "none" | "nobody") => options.spares_majority = false,
        _ => return None,
    }
    Some(())
}

/// Formats the options of random fault injection.
pub(crate) fn fault_injection_text(options: &RandomFaults) -> String {
    let range = |(low, high): (Time, Time)| format!("{}..{}", duration_text(low), duration_text(high));
    let spare = if options.spares_majority { "majority" } else { "none" };
    let (every, lasting) = (range(options.every), range(options.lasting));
    format!("faults={} every={every} lasting={lasting} spare={spare}", options.faults)
}

/// Sets one of a client's timeouts. Returns `None` if the name or the value is invalid.
pub(crate) fn set_timeout(policy: &mut ClientPolicy, name: &str, value: &str) -> Option<()> {
    let time =
        if value == "never" { NEVER } else { parse_duration(value).filter(|time| (1..=NEVER).contains(time))? };
    match name {
        RETRY => policy.retry_after = time,
        GIVE_UP => policy.give_up_after = time,
        _ => return None,
    }
    Some(())
}

/// Formats a client's timeouts.
pub(crate) fn timeouts_text(policy: ClientPolicy) -> String {
    let time = |time: Time| if time == NEVER { "never".to_owned() } else { duration_text(time) };
    format!("retry={} give_up={}", time(policy.retry_after), time(policy.give_up_after))
}

/// Returns the suffix of a `crash` statement that says what happens to the disk.
pub(crate) fn disk_text(disk: DiskOutcome) -> String {
    match disk {
        DiskOutcome::Kept => String::new(),
        DiskOutcome::Lost => " lose-disk".to_owned(),
        DiskOutcome::Torn(writes) => format!(" tear-disk {writes}"),
    }
}

/// Formats a signed duration given in microseconds.
pub(crate) fn signed_text(by: i64) -> String {
    format!("{}{}", if by < 0 { '-' } else { '+' }, duration_text(by.unsigned_abs()))
}

/// Formats a clock skew given in parts per million.
pub(crate) fn skew_text(ppm: i32) -> String {
    format!("{}{}", if ppm < 0 { '-' } else { '+' }, percent_text(ppm.unsigned_abs()))
}

/// Formats the groups of a partition as `{n1 n2} {n3}`.
pub(crate) fn groups_text(groups: &[Vec<ProcessId>], names: Names) -> String {
    let members = |group: &[ProcessId]| group.iter().map(|id| names.name(*id)).collect::<Vec<_>>().join(" ");
    groups.iter().map(|group| format!("{{{}}}", members(group))).collect::<Vec<_>>().join(" ")
}
