//! Tests how programs that run as external processes are judged in three situations: the machine lags, the program is
//! slow, or a size limit is exceeded.
//!
//! A lag is a period in which the machine was too busy to keep up. A failure that lag can explain is "undecided".

use crate::{english, options};
use consistory_kernel::{MS, ProcessId, Time};
use consistory_programs::{Bridge, Instruction, Output, Trial, replay};
use consistory_session::scenario::slices;
use serde_json::{Value, json};
use std::ops::Range;

/// Runs nodes that respond at once. `serve` gets the time in milliseconds and a request's body, and returns the fields
/// of the response, or `None` for no response.
fn run(mut bridge: Bridge, mut serve: impl FnMut(Time, &Value) -> Option<Value>) -> Trial {
    while let Some(now) = bridge.next_time() {
        for (node, instruction) in bridge.advance(now) {
            let Instruction::Write(line) = instruction else { continue };
            let request: Value = serde_json::from_str(&line).unwrap();
            let Some(mut body) = serve(now / MS, &request["body"]) else { continue };
            body["type"] = format!("{}_ok", request["body"]["type"].as_str().unwrap()).into();
            body["in_reply_to"] = request["body"]["msg_id"].clone();
            let response = json!({ "src": request["dest"], "dest": request["src"], "body": body });
            bridge.receive(now, node, Output::Stdout(response.to_string()));
        }
    }
    bridge.judge()
}

/// Prepares a run in which the machine lags throughout `period`, as a series of lags that each last `length`. `period`
/// and `length` are in milliseconds.
fn lagging(settings: &str, period: Range<Time>, length: Time) -> Bridge {
    let mut bridge = Bridge::new(&options(settings));
    for start in period.step_by(length.try_into().unwrap()) {
        let end = start + length;
        bridge.note_lag(end * MS, length * MS);
    }
    bridge
}

/// Returns the verdict, and asserts that replaying the run's recording gives the same result.
fn verdict(trial: &Trial) -> &'static str {
    let replayed = slices::complete(replay(trial.recording().unwrap().as_bytes())).unwrap();
    let summary = |trial: &Trial| (trial.figures.lines(), trial.failure.as_ref().map(|failure| english(&failure.text)));
    assert_eq!(summary(&trial.clone().concluded()), summary(&replayed));
    trial.failure.as_ref().map_or("passed", |failure| if failure.is_undecided { "undecided" } else { "failed" })
}

/// Returns a server that echoes each request, except during `silence`, which is in milliseconds.
fn echo_except(silence: Range<Time>) -> impl FnMut(Time, &Value) -> Option<Value> {
    move |now, body| (!silence.contains(&now)).then(|| body.clone())
}

/// Returns a server that echoes every request.
fn echo() -> impl FnMut(Time, &Value) -> Option<Value> {
    |_, body| Some(body.clone())
}

/// Returns a server for `broadcast` whose reads lack each message for `delay` milliseconds.
fn slow_broadcast(delay: Time) -> impl FnMut(Time, &Value) -> Option<Value> {
    let mut added = Vec::new();
    move |now, body| {
        if let Some(message) = body["message"].as_u64() {
            added.push((now, message));
        }
        let visible = added.iter().filter(|(time, _)| time + delay <= now).map(|(_, message)| *message);
        Some(json!({ "messages": visible.collect::<Vec<_>>() }))
    }
}

#[test]
fn lag_must_explain_every_timeout() {
    for availability in ["total", "0.99"] {
        let settings = format!("time-limit=8 client-timeout=1 availability={availability}");
        // The nodes are silent from 2 s to 5 s, so the requests of that time run into timeouts.
        let with_lags = |period, length| verdict(&run(lagging(&settings, period, length), echo_except(2_000..5_000)));
        assert_eq!(with_lags(2_000..6_000, 500), "undecided");
        let lag_ends_too_early = with_lags(2_000..3_500, 500);
        let lag_begins_too_late = with_lags(6_000..8_000, 2_000);
        let lags_are_too_short = with_lags(0..8_000, 8);
        assert_eq!([lag_ends_too_early, lag_begins_too_late, lags_are_too_short], ["failed"; 3]);
    }
}

#[test]
fn lag_explains_a_missed_deadline_if_it_takes_most_of_the_time() {
    // The nodes have ten seconds to meet each deadline.
    for (period, length, expected) in [
        (2_000..9_000, 7_000, "undecided"),
        (0..12_000, 200, "undecided"),
        // The lag takes less than half of that time.
        (0..4_000, 4_000, "failed"),
        // Each lag is too short to matter.
        (0..12_000, 50, "failed"),
    ] {
        let bridge = |settings| lagging(settings, period.clone(), length);
        // The nodes never respond, not even to `init`.
        assert_eq!(verdict(&run(bridge(""), |_, _| None)), expected, "init");
        assert_eq!(verdict(&run(bridge("workload=broadcast"), slow_broadcast(60_000))), expected, "broadcast");
        // This `kafka` server acknowledges every send, but its polls never return a message.
        let empty_log = |_, body: &Value| Some(json!({ "offset": body["msg"], "msgs": {}, "offsets": {} }));
        // The repeated final polls double the time that a node has, so the lags are doubled too.
        let doubled = lagging("workload=kafka", 2 * period.start..2 * period.end, 2 * length);
        assert_eq!(verdict(&run(doubled, empty_log)), expected, "kafka");
    }
}

#[test]
fn lag_is_subtracted_from_stable_latencies() {
    for name in ["max-stable-latency", "max-median-stable-latency"] {
        let check = |budget, period| {
            let settings = format!("workload=broadcast rate=100 {name}={budget}");
            verdict(&run(lagging(&settings, period, 20), slow_broadcast(300)))
        };
        // Each message takes 300 ms to appear. The budget is in milliseconds too.
        let within_budget = check(300, 0..0);
        let over_budget_with_brief_lag = check(200, 0..100);
        let over_budget_with_constant_lag = check(200, 0..2_000);
        assert_eq!(
            [within_budget, over_budget_with_brief_lag, over_budget_with_constant_lag],
            ["passed", "failed", "undecided"]
        );
    }
}

#[test]
fn lag_never_explains_a_wrong_or_malformed_response() {
    // The nodes answer every request with the same fields, which is wrong in each of these workloads.
    for (workload, body) in [
        ("echo", json!({})),
        ("unique-ids", json!({ "id": 1 })),
        ("broadcast", json!({ "messages": [-1] })),
        ("g-set", json!({ "value": [-1] })),
        ("pn-counter", json!({ "value": 1_000 })),
        ("kafka", json!({ "offset": 1, "msgs": {}, "offsets": {} })),
    ] {
        let bridge = lagging(&format!("workload={workload}"), 0..20_000, 20_000);
        assert_eq!(verdict(&run(bridge, |_, _| Some(body.clone()))), "failed", "{workload}");
    }
}

#[test]
fn transactions_are_replayed() {
    for workload in ["txn-rw-register", "txn-list-append"] {
        let bridge = Bridge::new(&options(&format!("workload={workload} rate=30 key-count=2")));
        // Echoing a transaction leaves its reads empty, which is an anomaly. `verdict` checks the replay.
        assert_eq!(verdict(&run(bridge, echo())), "failed", "{workload}");
    }
}

#[test]
fn requests_wait_for_a_client_and_a_low_rate_is_reported() {
    let figures = |silence| run(Bridge::new(&options("node-count=1 rate=500")), echo_except(silence)).figures;
    // At 500 requests per second, a request is often due while the only client is still busy. The request then waits
    // for the client instead of being skipped. So more than 880 of the 1,000 planned requests are sent.
    let fast = figures(0..0);
    assert!(fast.requests() > 880 && fast.low_rate().is_none(), "{}", fast.requests());
    // If the node stops responding, the client is blocked and the actual rate falls.
    assert!(english(&figures(1_000..2_000).low_rate().unwrap()).contains("instead of 500.0"));
}

/// Returns a run in which n0 has written the same output `copies` times.
fn flooded(output: &Output, copies: usize) -> Bridge {
    let mut bridge = Bridge::new(&options("availability=total"));
    for _ in 0..copies {
        bridge.receive(0, ProcessId(0), output.clone());
    }
    bridge
}

#[test]
fn a_run_continues_after_its_recording_has_grown_too_large() {
    // The client ignores these responses, but they are recorded. At 1 MiB each, 161 copies make the recording too
    // large.
    let late_response = json!({ "src": "n0", "dest": "c1", "body": { "in_reply_to": 0, "text": "x".repeat(1 << 20) } });
    let trial = run(flooded(&Output::Stdout(late_response.to_string()), 161), echo());
    assert!(trial.failure.is_none() && trial.figures.ok > 10 && trial.recording().is_none());
}

#[test]
fn the_last_logs_before_an_exit_survive_the_limit() {
    // Each character takes four bytes. These 9,000 lines of 8 kB exceed the limit on logs, so some lines are dropped.
    let mut bridge = flooded(&Output::Stderr("𝄞".repeat(2_000)), 9_000);
    bridge.receive(0, ProcessId(0), Output::Stderr("Traceback".to_owned()));
    bridge.receive(0, ProcessId(0), Output::Exit("exit status: 1".to_owned()));
    let trial = bridge.judge();
    // A dropped line causes no simulated event, so the run has fewer than two events per written line.
    assert!(trial.figures.events < 2 * 9_000);
    assert_eq!(&*trial.failure.unwrap().logs.last().unwrap().text, "Traceback");
}
