//! Tests the reports of failed runs. A report says why a request has failed, and where Maelstrom is less strict. It
//! also traces a missing update: it says which messages carried the update, and where they were lost.

use crate::{assert_verdict, complete, english, options, run, solution};
use consistory_programs::{Bridge, Inspection, Instruction, Output, Trial, Workload, replay};
use consistory_session::scenario::slices;
use consistory_session::words::Language;
use serde_json::{Value, json};

const PARTITIONS: &str = "nemesis=partition nemesis-interval=0.5";
const CRASHES: &str = "nemesis=kill nemesis-interval=0.3 client-timeout=0.1";

/// Returns all texts about a trial's failure, one per line.
fn report(trial: &Trial) -> String {
    let failure = trial.failure.as_ref().expect("the run fails");
    let explanation = trial.explanation();
    let mut lines = vec![english(&failure.text)];
    lines.extend(failure.details.iter().map(english));
    lines.extend(explanation.findings.iter().map(english));
    lines.extend(explanation.clues.iter().map(|clue| english(&clue.text)));
    lines.extend(explanation.faults.iter().map(english));
    if let Some(strictness) = failure.strictness() {
        lines.push(english(&strictness));
    }
    lines.extend(explanation.logs.iter().map(|log| format!("log: {}", log.text)));
    lines.join("\n")
}

/// Asserts that a report contains all parts, and that it mentions Maelstrom only if one of the parts does.
#[track_caller]
fn assert_parts(report: &str, parts: &[&str]) {
    assert!(parts.iter().all(|part| report.contains(part)), "{parts:?}\n{report}");
    let mentions_maelstrom = parts.iter().any(|part| part.contains("Maelstrom"));
    assert_eq!(report.contains("Maelstrom"), mentions_maelstrom, "{report}");
}

/// Asserts that a program fails with a report that contains all parts.
#[track_caller]
fn check(source: &str, settings: &str, parts: &[&str]) {
    let test = complete(source, &[options(&format!("recovery-time=1 {settings}"))]);
    assert_parts(&report(test.failed().expect(source)), parts);
}

/// Returns a program for `broadcast`, with two pieces of JavaScript inserted.
///
/// - `send` runs when a client broadcasts `message`. It can call `tell(fields)`, which sends gossip to all peers.
/// - `receive` runs when gossip arrives. The gossip's fields are in `body`.
fn gossiping(send: &str, receive: &str) -> String {
    format!(
        "const seen = new Set();
        const tell = (fields, peers = node.peers) => peers.forEach((to) => node.send(to, {{ type: 'gossip', ...fields }}));
        node.on('broadcast', (request) => {{
            const {{ message }} = request.body;
            seen.add(message);
            console.log('sending');
            {send};
            node.reply(request, {{ type: 'broadcast_ok' }});
        }});
        node.on('gossip', ({{ body }}) => {{ {receive} }});
        node.on('read', (request) => node.reply(request, {{ type: 'read_ok', messages: [...seen] }}));"
    )
}

/// Runs processes that answer each message with the lines that `handle` returns. They also log the message's field
/// `message`, as in "got 12.". Returns the trial and its recording.
fn processes(settings: &str, mut handle: impl FnMut(&Value) -> Vec<String>) -> (Trial, String) {
    let mut bridge = Bridge::new(&options(settings));
    while let Some(now) = bridge.next_time() {
        for (node, instruction) in bridge.advance(now) {
            let Instruction::Write(line) = instruction else { continue };
            let message: Value = serde_json::from_str(&line).unwrap();
            bridge.receive(now, node, Output::Stderr(format!("got {}.", message["body"]["message"])));
            for line in handle(&message) {
                bridge.receive(now, node, Output::Stdout(line));
            }
        }
    }
    crate::judge_and_record(bridge)
}

fn response(request: &Value, mut body: Value) -> String {
    body["type"] = format!("{}_ok", request["body"]["type"].as_str().unwrap()).into();
    body["in_reply_to"] = request["body"]["msg_id"].clone();
    json!({ "src": request["dest"], "dest": request["src"], "body": body }).to_string()
}

/// Implements `broadcast` for two nodes, and returns the lines that the receiver of `request` prints. A node passes
/// each broadcast on to its peer once, in a message of the type `copy` with the extra field `tag`. `seen` has the
/// elements that each node knows.
fn copy_once(seen: &mut [Vec<Value>; 2], request: &Value, tag: &Value) -> Vec<String> {
    let (index, peer) = if request["dest"] == "n1" { (1, "n0") } else { (0, "n1") };
    let message = request["body"].get("message");
    if let Some(message) = message {
        seen[index].push(message.clone());
    }
    if request["body"]["type"] == "copy" {
        return Vec::new();
    }
    let body = json!({ "type": "copy", "message": message, "tag": tag });
    let copy = json!({ "src": request["dest"], "dest": peer, "body": body });
    let mut lines = vec![response(request, json!({ "messages": seen[index] }))];
    if message.is_some() {
        lines.push(copy.to_string());
    }
    lines
}

#[test]
fn a_failed_request_has_its_reason_and_logs() {
    for (statement, expected) in [
        (
            "node.reply(request, { type: 'error', code: 13, text: 'KeyError' })",
            "n0 responded in line 1 with error 13: \"KeyError\"",
        ),
        // A long error text is shortened, but keeps its end.
        ("node.reply(request, { type: 'error', code: 13, text: '栈'.repeat(999) + 'End' })", "栈End\""),
        ("", "no response came within 200ms"),
        // The reported time includes the network's latency.
        ("setTimeout(() => node.reply(request, ok), 300)", "after 305ms, but a client waits only 200ms"),
        ("node.send(request.src, ok)", "ignored what n0 sent in line 1"),
        ("node.send(request.src, { type: 'other' })", "ignored what n0 sent in line 1"),
        (
            "node.send(request.src, { ...ok, in_reply_to: request.body.msg_id - 1 })",
            "in_reply_to 0, but the request's msg_id was 1",
        ),
    ] {
        let source = format!(
            "const ok = {{ type: 'echo_ok' }}; node.on('echo', (request) => {{ console.log(request.body.echo + '.'); {statement} }})"
        );
        for goal in ["", "availability=total"] {
            let settings = format!("node-count=1 client-timeout=0.2 {goal}");
            check(&source, &settings, &["c1 sent echo(1) to n0", expected, "log: Please echo 1."]);
        }
    }
}

#[test]
fn a_timeout_names_the_crash() {
    check(
        &solution("echo"),
        &format!("{CRASHES} rate=50 availability=0.999"),
        &["down when the request arrived", "was down."],
    );
    check("node.on('echo', () => {})", "node-count=1 nemesis=kill", &["before it had responded", "n0 was down."]);
}

#[test]
fn a_stray_message_to_a_client_is_ignored() {
    let source = gossiping("tell({ message }, [request.src, 'c0', ...node.peers])", "seen.add(body.message)");
    assert_verdict(&source, "workload=broadcast", "passed");
    let warns =
        |source: &str, settings| Inspection::of(run(source, settings, 100).as_ref()).unwrap().warning().is_some();
    // There is a warning only if the stray message looks like a response, because its type ends in `_ok`.
    assert!(!warns(&source, "workload=broadcast"));
    assert!(warns("node.on('echo', ({ src }) => node.send(src, { type: 'echo_ok' }))", ""));
}

#[test]
fn a_lost_element_is_recognised_in_usual_formats() {
    for (send, receive) in [
        ("tell({ message })", "seen.add(body.message)"),
        ("tell({ all: { [message]: true } })", "for (const key in body.all) seen.add(+key)"),
        ("tell({ pairs: [[-1, String(message)]] })", "seen.add(+body.pairs[0][1])"),
        // This program also sends unrelated messages every 400 ms, which arrive once the partition heals. Their fields
        // `round` and `msg_id` can equal the element by coincidence. The trace must not take them for copies of the
        // element.
        (
            "tell({ message }); setInterval(() => { \
                tell({ round: message, msg_id: message }); \
                tell({ round: -1, msg_id: message }); \
            }, 400)",
            "if ('message' in body) seen.add(body.message)",
        ),
    ] {
        // Line 2 of the program is `tell`. The sides of the partition are listed as in "{n0 n1}".
        let parts = ["in one message to", "A partition drops", "in line 2", "was partitioned: {n", "log: sending"];
        check(&gossiping(send, receive), &format!("workload=broadcast {PARTITIONS}"), &parts);
    }
}

#[test]
fn a_trace_says_where_an_element_stopped() {
    let store = "seen.add(body.message)";
    let single_crashing_node = format!("node-count=1 {CRASHES}");
    // The first two columns are the arguments of `gossiping`. Where one is empty, the nodes do nothing at that point.
    for (send, receive, settings, expected) in [
        ("", "", "", "sent no message to any node"),
        ("tell({ message })", "", "", "which did not crash afterwards"),
        ("tell({ message })", store, single_crashing_node.as_str(), "n0 then crashed"),
        ("tell({ message }, [node.peers[0]])", store, "node-count=3", "in no message to n1"),
        ("tell({ message }); tell({ message })", store, PARTITIONS, "in 2 messages"),
        ("tell({ message })", store, "latency=5000", "still on its way"),
        ("tell({ text: 'x' + message })", "", "", "or did so in a form that cannot be recognised"),
        ("tell({ text: 'x' + message })", "seen.add(+body.text.slice(1))", PARTITIONS, "cannot have learned of"),
    ] {
        check(&gossiping(send, receive), &format!("workload=broadcast {settings}"), &[expected]);
    }
}

#[test]
fn a_constant_field_is_not_mistaken_for_a_copy_of_the_element() {
    // The first element is never passed on. But the `tag` of every later copy happens to equal that element.
    let mut first = None;
    let mut seen = [Vec::new(), Vec::new()];
    let (trial, _) = processes("workload=broadcast", |request| {
        let message = request["body"].get("message");
        if first.is_none() {
            first = message.cloned();
        }
        let mut lines = copy_once(&mut seen, request, &json!(first));
        let is_first_element = message == first.as_ref();
        if is_first_element {
            lines.retain(|line| !line.contains("copy"));
        }
        lines
    });
    assert_parts(&report(&trial), &["It appears in no message:"]);
}

#[test]
fn a_counter_is_traced_only_by_the_order_of_messages() {
    // Replaces the timer with which the correct program repeats its gossip.
    let with_timer = |timer| solution("counter").replace("setInterval(gossip, 300);", timer);
    let settings = format!("workload=g-counter {PARTITIONS} test-count=20");
    check(&with_timer(""), &settings, &["cannot have learned of add(", "A partition drops “merge"]);
    // Unrelated messages connect the nodes, so the order of messages no longer proves that an addition was lost.
    let pings = "node.on('ping', () => {}); setInterval(() => node.send(node.peers[0], { type: 'ping' }), 400);";
    check(&with_timer(pings), &settings, &["does not tell which addition", "may also be unrelated"]);
}

#[test]
fn an_unseen_record_names_its_node_and_the_error_of_the_polls() {
    let source = Workload::Kafka.starter(Language::English).replace("type: \"poll_ok\"", "type: 'error', code: 13");
    check(&source, "workload=kafka node-count=1", &["unseen", "n0 acknowledged send(", "with error 13"]);
}

#[test]
fn a_long_run_of_processes_is_traced_like_its_recording() {
    let mut seen = [Vec::new(), Vec::new()];
    let (live, recording) = processes(&format!("workload=broadcast rate=100 {PARTITIONS}"), |request| {
        // The tag is a counter, so it sometimes equals an element by coincidence.
        let tag = json!(seen[0].len());
        copy_once(&mut seen, request, &tag)
    });
    let text = report(&live);
    // Extract the lost element from the sentence "This final read lacks 12, for which …".
    let (_, after_lacks) = text.split_once("lacks ").unwrap();
    let value = after_lacks.split(',').next().unwrap();
    assert_parts(&text, &["in one message to", "was partitioned", &format!("log: got {value}.")]);
    // The run is too long to list its requests, and the explanation names only the faults that matter.
    assert!(live.story().is_empty() && live.faults().len() > live.explanation().faults.len());
    assert_eq!(report(&slices::complete(replay(recording.as_bytes())).unwrap()), text);
}

#[test]
fn a_bad_envelope_names_its_field() {
    for (line, expected) in [
        (r#"{"src":"n0","dst":"c0","body":{}}"#, "needs the field “dest”"),
        (r#"{"Src":"n0","Dest":"c0","Body":{}}"#, "needs the field “src”"),
        (r#"{"src": null,"dest":"c0","body":{}}"#, "a string as “src”"),
        (r#"{"src": "n0","dest":"c0","body":"{}"}"#, "an object as “body”"),
        ("{'src': 'n0'}", "key must be a string"),
        (r#"{"level":"info"}"#, "logs go to standard error"),
        (r#"{"src":"lin-kv","dest":"c0","body":{"type":"init_ok"}}"#, "init_ok with in_reply_to 1"),
    ] {
        let (trial, _) = processes("", |_| vec![line.to_owned()]);
        assert_parts(&report(&trial), &[expected, line]);
    }
}

#[test]
fn values_are_printed_as_json() {
    for id in ["1.0", "1180591620717411303425", "{}", "[]", r#"{"a":[1e3,null,"\u0001"],"b":{}}"#, r#"[["a",1]]"#] {
        // Insert the id as raw text, so that no JSON library normalises it.
        let respond = |request: &Value| vec![response(request, json!({ "id": "ID" })).replace("\"ID\"", id)];
        let (trial, _) = processes("workload=unique-ids", respond);
        assert_parts(&report(&trial), &[&format!("got {id} from")]);
    }
}

#[test]
fn a_failure_that_maelstrom_would_accept_says_so() {
    // `read` is the JavaScript for the fields of a read's response. `all` lists the added elements.
    for (workload, read, expected) in [
        ("g-set", "value: [...all, ...all]", "overlooks duplicates"),
        ("g-set", "value: ['1']", "ignores elements"),
        // After 2.5 s, the spread turns the response into an error. This affects only the final read.
        ("g-set", "value: all, ...(performance.now() > 2500 && { type: 'error', code: 11 })", "skips a final read"),
        ("g-set", "", "logs a malformed response"),
        ("g-counter", "value: performance.now() < 1000 ? -1 : 0", "checks only the final reads"),
        ("lin-kv", "type: 'error', code: 20", "does not check whether errors 20"),
    ] {
        // The program acknowledges `add` and `write`, and refuses `cas` with error 11.
        let source = format!(
            "const all = [];
            for (const type of ['add', 'write', 'cas']) node.on(type, (request) => {{
                all.push(request.body.element);
                node.reply(request, {{ type: type === 'cas' ? 'error' : type + '_ok', code: 11 }});
            }});
            node.on('read', (request) => node.reply(request, {{ type: 'read_ok', {read} }}));"
        );
        check(&source, &format!("workload={workload} node-count=1"), &[&format!("Maelstrom, which {expected}")]);
    }
}
