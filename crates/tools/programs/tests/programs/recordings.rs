//! A recording replays the run of its processes.

use crate::{english, logs, options, seek};
use consistory_kernel::ProcessId;
use consistory_programs::{Bridge, Instruction, Output, Trial, is_recording, replay};
use consistory_session::scenario::slices;
use serde_json::{Value, json};

/// Records nodes that forward each request unchanged to n0, which responds. The response with the number `wrong`,
/// counted from 1, is wrong. Returns the trial, its recording, and the number of requests that the nodes have read.
fn record(settings: &str, wrong: u32) -> (Trial, String, u64) {
    let mut bridge = Bridge::new(&options(settings));
    let mut responses = 0;
    let mut requests = 0;
    while let Some(now) = bridge.next_time() {
        for (node, instruction) in bridge.advance(now) {
            let Instruction::Write(line) = instruction else { continue };
            let mut message: Value = serde_json::from_str(&line).unwrap();
            let body = &message["body"];
            requests += u64::from(body["type"] != "init");
            if body["type"] == "init" || node == ProcessId(0) {
                responses += 1;
                let echo = if responses == wrong { &Value::Null } else { &body["echo"] };
                let body = json!({ "type": format!("{}_ok", body["type"].as_str().unwrap()), "in_reply_to": body["msg_id"], "echo": echo });
                message = json!({ "src": message["dest"], "dest": message["src"], "body": body });
            } else {
                message["dest"] = "n0".into();
            }
            bridge.receive(now, node, Output::Stderr(format!("response {responses}")));
            bridge.receive(now, node, Output::Stdout(message.to_string()));
        }
    }
    let (trial, recording) = crate::judge_and_record(bridge);
    (trial, recording, requests)
}

#[test]
fn a_replay_has_the_same_deliveries_operations_and_latencies() {
    for network in ["latency=0", "latency=1", "latency-dist=exponential"] {
        // These nodes forward to n0, so a partition makes their requests fail.
        let faults = "nemesis=partition,kill nemesis-interval=0.1 client-timeout=0.1 availability=0";
        let (live, recording, requests) = record(&format!("node-count=3 rate=500 {faults} {network}"), 0);
        let mut replayed = slices::complete(replay(recording.as_bytes())).unwrap();
        assert!(live.figures.ok > 100 && live.figures.unknown > 5, "{:?}", live.figures.lines());
        // The figures follow from the recorded output alone, so also check that the replay delivers the same messages.
        let mut session = slices::complete(replayed.open()).unwrap().session;
        seek(session.as_mut(), 10_000);
        assert_eq!(session.counters().delivered, requests + live.figures.ok, "{network}");
        replayed.figures.events = live.figures.events;
        assert_eq!((replayed.figures, replayed.failure), (live.concluded().figures, None), "{network}");
    }
}

/// Each node answers from an empty store, and sends a message to its peers now and then.
#[test]
fn a_replay_has_the_same_scripted_faults() {
    for (nemesis, last_fault) in [("voter-restart", "restore"), ("late-append", "deliver")] {
        let mut bridge = Bridge::new(&options(&format!("workload=lin-kv node-count=3 services=off nemesis={nemesis}")));
        for now in (0..2_000_000).step_by(5_000) {
            for (node, instruction) in bridge.advance(now) {
                let Instruction::Write(line) = instruction else { continue };
                let request: Value = serde_json::from_str(&line).unwrap();
                let Some(name) = request["body"]["type"].as_str() else { continue };
                let body =
                    json!({ "type": format!("{name}_ok"), "in_reply_to": request["body"]["msg_id"], "value": null });
                let response = json!({ "src": request["dest"], "dest": request["src"], "body": body });
                bridge.receive(now, node, Output::Stdout(response.to_string()));
            }
            // The nodes take turns to send, and alternate between their two peers.
            let turn = u16::try_from(now / 5_000).unwrap();
            let from = turn % 3;
            let to = (from + 1 + turn % 2) % 3;
            let message = json!({ "src": format!("n{from}"), "dest": format!("n{to}"), "body": {} });
            bridge.receive(now, ProcessId(from), Output::Stdout(message.to_string()));
        }
        let (live, recording) = crate::judge_and_record(bridge);
        let replayed = slices::complete(replay(recording.as_bytes())).unwrap();
        assert!(recording.contains(last_fault) && !live.story().is_empty(), "{recording}");
        assert_eq!(replayed.story(), live.story());
        assert_eq!(replayed.failure.unwrap().text, live.failure.unwrap().text);
    }
}

#[test]
fn a_replay_opens_at_the_failure_in_any_encoding() {
    let (live, recording, _) = record("", 7);
    let windows = format!("\u{FEFF}{}", recording.replace('\n', "\r\n"));
    for bytes in
        [recording.into_bytes(), windows.encode_utf16().flat_map(u16::to_le_bytes).collect(), windows.into_bytes()]
    {
        assert!(is_recording(&bytes));
        let replayed = slices::complete(replay(&bytes)).unwrap();
        assert_eq!(logs(slices::complete(replayed.open()).unwrap().session.as_ref()).last().unwrap(), "response 7");
        assert_eq!(replayed.failure.unwrap().text, live.failure.as_ref().unwrap().text);
    }
}

#[test]
fn a_damaged_recording_is_refused() {
    let (_, recording, _) = record("", 0);
    let first_lines: String = recording.split_inclusive('\n').take(5).collect();
    for (text, expected) in [
        (format!("{first_lines}[0,\"end\"]"), "line 6"),
        (format!("{first_lines}[{},\"end\"]", u64::MAX), "line 6"),
        (first_lines, "line 5"),
        (recording.replace("[\"n0\"", "[\"c1\""), "line 2"),
        (recording.replace("\"version\":3", "\"version\":4"), "newer version"),
        (recording.replace("\"rate\"", "\"bin\""), "no option “bin”"),
    ] {
        let error = english(&slices::complete(replay(text.as_bytes())).err().unwrap().text);
        assert!(error.contains(expected), "{error}");
    }
}

#[test]
fn a_silent_process_gets_the_messages_of_other_nodes_late() {
    let delivery_time = |ready_at: u64| {
        let line =
            |src, dest, body: Value| Output::Stdout(json!({ "src": src, "dest": dest, "body": body }).to_string());
        let is_greeting = |(_, instruction): &(ProcessId, Instruction)| matches!(instruction, Instruction::Write(line) if line.contains("hello"));
        let mut bridge = Bridge::new(&options("latency=0"));
        bridge.advance(0);
        bridge.receive(1, ProcessId(0), line("n0", "n1", json!({ "type": "hello" })));
        (1..10).find(|second| {
            let now = second * 1_000_000;
            if *second == ready_at {
                bridge.receive(now, ProcessId(1), line("n1", "c0", json!({ "type": "init_ok", "in_reply_to": 1 })));
            }
            bridge.advance(now).iter().any(is_greeting)
        })
    };
    assert_eq!([2, 9].map(delivery_time), [Some(2), Some(3)]);
}
