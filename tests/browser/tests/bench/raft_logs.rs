//! Benchmarks of importing the logs of a Raft implementation, in the page and in the CLI.

use crate::laboratory::{command, wait_for};
use crate::print;
use crate::programs::TIME_KEY;
use consistory_browser_tests::{Browser, Engine, Page, peak_megabytes, sites};
use serde_json::json;
use std::io::{Read, Write};
use std::process::{Command, Stdio};
use std::time::Instant;

const NODES: usize = 5;
const ROUNDS_PER_TERM: usize = 50;

/// Makes a log file of a text. This is not timed, because receiving the text from the driver blocks the page.
pub(crate) const MAKE_FILE: &str = "window.logFile = new File([arguments[0]], 'test.log');";

/// Drops that file on the page. Returns the milliseconds until the run's figure and caption are painted.
pub(crate) const TIME_DROP: &str = "const [done] = arguments, dataTransfer = new DataTransfer();
    dataTransfer.items.add(logFile);
    const start = performance.now();
    document.querySelector('.log-drop').dispatchEvent(new DragEvent('drop', { bubbles: true, cancelable: true, dataTransfer }));
    const isShown = () => document.querySelector('.log-page .card') && document.querySelector('.step-next');
    const check = () => (isShown() ? setTimeout(() => done(performance.now() - start)) : requestAnimationFrame(check));
    check();";

/// Returns the records of a correct cluster, whose nodes lead in turn. In each round, every node prints one record,
/// the leader first. The first round of a term is its election, and each later round appends one entry.
pub(crate) fn log(records: usize) -> String {
    let line = |number: usize| {
        let round = number / NODES;
        let term = round / ROUNDS_PER_TERM + 1;
        let leader = term % NODES;
        let position_in_round = number % NODES;
        let node = (leader + position_in_round) % NODES;
        let is_election = round.is_multiple_of(ROUNDS_PER_TERM);
        let role = match (node == leader, is_election) {
            (false, _) => "follower",
            (true, true) => "candidate",
            (true, false) => "leader",
        };
        // Every earlier round has appended one entry, except for the elections.
        let earlier_elections = if is_election { term - 1 } else { term };
        let earlier_entries = round - earlier_elections;
        // In a record, `from` is the log index at which `entries` start. Log indices start at 1.
        let from = earlier_entries + 1;
        let entries = if is_election { String::new() } else { format!(r#"[{term},"x = {from}"]"#) };
        let commit = earlier_entries;
        // One record is printed in each millisecond.
        let ms = number;
        let state = format!(r#""role":"{role}","term":{term},"vote":{leader},"commit":{commit}"#);
        format!(
            r#"{{"raft":{node},"members":{NODES},"seq":{round},"ms":{ms},{state},"from":{from},"entries":[{entries}]}}"#
        ) + "\n"
    };
    (0..records).map(line).collect()
}

/// Measures how long the page takes to open a large log, and to seek in it.
pub(crate) fn in_page() {
    let site = sites::strict();
    let browser = Browser::start(Engine::Chromium);
    Page::open(&browser, &format!("{}?lang=en#/code/logs", site.address()));
    wait_for(&browser, ".log-drop");
    // Wait until the service worker has stored the page's offline copy. Before that, the browser's start-up keeps
    // another CPU core busy, which would distort the times.
    browser.execute_async("const done = arguments[0]; navigator.serviceWorker.ready.then(() => done());", &[]);
    browser.execute(MAKE_FILE, &[json!(log(100_000))]);
    let opening = browser.execute_async(TIME_DROP, &[]).as_f64().expect("milliseconds");
    wait_for(&browser, ".program-verdict.tone-good");
    print("logs_open_ms", opening, "ms for 100,000 records");
    // These keys move the timeline's cursor: first across the whole run, and then in smaller jumps.
    let keys = ["End", "Home", "End"].into_iter().chain(["PageDown"; 8]).chain(["PageUp"; 5]);
    let seeks = keys.filter_map(|key| browser.execute_async(TIME_KEY, &[json!(key)]).as_f64());
    print("logs_seek_ms", seeks.fold(0.0, f64::max), "ms at most");
}

/// Measures the time and the memory that `consistory check-logs` needs for logs of several sizes.
pub(crate) fn in_command() {
    let program = command();
    for records in [250_000, 500_000, 1_000_000] {
        let text = log(records);
        let start = Instant::now();
        let mut child = Command::new(&program)
            .args(["check-logs", "--json", "-"])
            .stdin(Stdio::piped())
            .stdout(Stdio::piped())
            .spawn()
            .expect("the command starts");
        child.stdin.take().expect("stdin is piped").write_all(text.as_bytes()).expect("the command reads the log");
        // Wait for the report's first byte, and then measure the memory. The process is still alive at that point,
        // because the rest of the report does not fit into the pipe's buffer.
        let mut report = child.stdout.take().expect("stdout is piped");
        let mut first_byte = [0];
        report.read_exact(&mut first_byte).expect("the command prints a report");
        let peak = peak_megabytes(child.id());
        std::io::copy(&mut report, &mut std::io::sink()).expect("the report ends");
        assert!(child.wait().expect("the command exits").success());
        let memory = peak.map_or(String::new(), |megabytes| format!(", {megabytes:.0} MB"));
        print(&format!("logs_command_{records}"), start.elapsed().as_secs_f64(), &format!("s{memory}"));
    }
}
