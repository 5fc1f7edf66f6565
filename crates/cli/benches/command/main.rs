//! Measures the overhead of `consistory test` under the loads of Fly.io's Gossip Glomers challenges. With the argument
//! `node`, this executable acts as the node under test. The processor time comes from Linux's `/proc`.

mod node;

use serde_json::Value;
use std::error::Error;
use std::process::{Command, Stdio};
use std::time::Duration;

type Result<T> = std::result::Result<T, Box<dyn Error>>;

const TIME_LIMIT: Duration = Duration::from_secs(20);
const MICROSECONDS_PER_SECOND: f64 = 1e6;
/// The unit of the times in `/proc/PID/stat`.
const TICK: Duration = Duration::from_millis(10);
/// Each challenge's name on Fly.io, and the options that produce its load. `2n` means two clients per node.
const CHALLENGES: [(&str, &str); 3] = [
    ("3d", "-w broadcast --node-count 25 --rate 100 --latency 100"),
    ("5a", "-w kafka --node-count 1 --concurrency 2n --rate 1000"),
    ("5b", "-w kafka --node-count 2 --concurrency 2n --rate 1000"),
];

fn main() -> Result<()> {
    if std::env::args().nth(1).as_deref() == Some("node") {
        return node::serve();
    }
    println!("challenge  requests/s  messages/s  cores  check (s)  longest lag (s)");
    CHALLENGES.into_iter().try_for_each(|(name, options)| measure(name, options))
}

fn measure(name: &str, options: &str) -> Result<()> {
    let mut command = Command::new(env!("CARGO_BIN_EXE_consistory"));
    command.args(["test", "--json", "--time-limit", &TIME_LIMIT.as_secs().to_string()]).args(options.split(' '));
    let mut child = command.arg("--bin").arg(std::env::current_exe()?).arg("node").stdout(Stdio::piped()).spawn()?;
    let report: Value = serde_json::from_reader(child.stdout.take().ok_or("no output")?)?;
    // This must precede `wait`, which removes the process from `/proc`.
    let processor_time = processor_time(child.id());
    if !child.wait()?.success() {
        return Err(format!("{name} did not pass: {report}").into());
    }
    let number = |value: &Value| value.as_f64().ok_or("the report lacks a figure");
    let first_stage = &report["stages"][0];
    // The average number of busy cores. The figure is slightly too high, because the processor time also includes the
    // work before and after the load: starting the nodes, their recovery, and checking the history.
    let cores = processor_time.map_or("-".to_owned(), |time| format!("{:.2}", time.div_duration_f64(TIME_LIMIT)));
    println!(
        "{name:9}  {:10.0}  {:10.0}  {cores:>5}  {:9.2}  {:15.3}",
        number(&first_stage["requests"])? / TIME_LIMIT.as_secs_f64(),
        number(&first_stage["messages"])? / TIME_LIMIT.as_secs_f64(),
        number(&report["check_us"])? / MICROSECONDS_PER_SECOND,
        number(&first_stage["lag_us"])? / MICROSECONDS_PER_SECOND,
    );
    Ok(())
}

/// Returns the user and system time of all threads of a process, without its children.
fn processor_time(id: u32) -> Option<Duration> {
    // `stat` has the process's name in parentheses, then 11 other fields, and then the user time (`utime`) and the
    // system time (`stime`).
    const FIELDS_FROM_NAME_TO_UTIME: usize = 11;
    let stat = std::fs::read_to_string(format!("/proc/{id}/stat")).ok()?;
    let (_, fields) = stat.rsplit_once(") ")?;
    let user_and_system_ticks = fields.split(' ').skip(FIELDS_FROM_NAME_TO_UTIME).take(2);
    let mut time = Duration::ZERO;
    for ticks in user_and_system_ticks {
        time += TICK * ticks.parse::<u32>().ok()?;
    }
    Some(time)
}
