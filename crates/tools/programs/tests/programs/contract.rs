//! Maelstrom's messages, error codes, topologies and services.

use crate::{assert_verdict, complete, logs, options, pairs, run, script, seek};
use consistory_programs::Options;
use consistory_session::scenario::slices;
use std::collections::{BTreeMap, BTreeSet};

/// Returns a program that responds to every request with a body.
fn responding(body: &str) -> String {
    format!(
        r#"let n = 0; for (const type of ["echo", "generate", "broadcast", "add", "read", "write", "cas",
        "send", "poll", "list_committed_offsets", "txn"])
        node.on(type, async (request) => node.reply(request, {body}));"#
    )
}

#[test]
fn only_the_documented_error_codes_are_definite() {
    for code in [0, 1, 2, 10, 11, 12, 13, 14, 20, 21, 22, 30, 1000] {
        let test = complete(&responding(&format!("{{ type: 'error', code: {code} }}")), &[options("availability=0")]);
        let figures = &test.figures()[0];
        let is_definite = ![0, 2, 13, 1000].contains(&code);
        assert_eq!((figures.failed > 0, figures.unknown > 0), (is_definite, !is_definite), "{code}");
    }
}

#[test]
fn a_write_after_a_definite_error_must_not_be_seen() {
    let lying = |code| {
        responding(&format!(
            "await node.rpc('lin-kv', request.body).then((body) => type === 'write' ? {{ type: 'error', code: {code} }} : body)"
        ))
    };
    assert_verdict(&lying(14), "workload=lin-kv availability=0", "not linearizable");
    assert_verdict(&lying(13), "workload=lin-kv availability=0", "was not checked: write");
}

#[test]
fn malformed_responses_are_quoted() {
    for (workload, body, expected) in [
        ("echo", "{ type: 'echo_ok' }", r#"needs the field “echo”: {"src":"n"#),
        ("echo", "{ type: 'error' }", "an error without a code"),
        ("g-counter", "{ type: type + '_ok', value: '1' }", "an integer as “value”"),
        ("broadcast", "{ type: type + '_ok', messages: new Set() }", "an array as “messages”"),
        ("broadcast", "{ type: type + '_ok', messages: ['1'] }", "cannot produce \"1\""),
        ("echo", "(node.send('n2', { type }), { type })", "is no node, client or service"),
        ("echo", "await node.rpc('seq' + '-kv', { type })", "write its whole name"),
    ] {
        assert_verdict(&responding(body), &format!("workload={workload}"), expected);
    }
}

#[test]
fn ids_are_compared_as_json_values() {
    for (id, expected) in [
        ("n++ % 2 ? { a: n >> 9, b: 1 } : { b: 1, a: 0 }", "same id"),
        ("n++ % 2 ? n >> 1 : String(n >> 1)", "passed"),
        ("n++ / 7", "passed"),
    ] {
        assert_verdict(
            &responding(&format!("{{ type: 'generate_ok', id: {id} }}")),
            "workload=unique-ids node-count=1",
            expected,
        );
    }
}

#[test]
fn a_high_rate_and_a_rare_fault_take_effect() {
    let generating = |id| responding(&format!("{{ type: 'generate_ok', id: node.id + {id} }}"));
    assert_verdict(&generating("Date.now()"), "workload=unique-ids rate=1000", "same id");
    assert_verdict(
        &generating("n++"),
        "workload=unique-ids nemesis=kill nemesis-interval=600 client-timeout=0.1",
        "same id",
    );
}

#[test]
fn silence_does_not_pass() {
    for workload in consistory_programs::Workload::ALL {
        assert_verdict(
            &responding("await new Promise(() => {})"),
            &format!("workload={}", workload.id()),
            "No request of this type succeeded",
        );
    }
    assert_verdict("node.on('init', () => new Promise(() => {}))", "time-limit=11", "did not send init_ok");
}

#[test]
fn a_request_is_sent_once_and_only_after_init() {
    let source = "node.on('init', () => new Promise((done) => setTimeout(done, 300)));
        node.on('echo', ({ body }) => console.log(performance.now(), body));";
    let expected = r#"300 {"type":"echo","msg_id":1,"echo":"Please echo 1"}"#;
    assert_eq!(logs(run(source, "node-count=1 rate=0.01", 20_000).as_ref()), [expected]);
}

#[test]
fn values_are_distinct_unordered_and_include_zero() {
    let source = "for (const type of ['broadcast', 'read', 'write', 'cas']) node.on(type, (request) => {
        const { key, message, value, to } = request.body;
        if (type !== 'read') console.log(key ?? 'all', message ?? value ?? to);
        node.reply(request, { type: 'error', code: 11 });
    });";
    for workload in ["broadcast", "lin-kv"] {
        let settings = format!("workload={workload} node-count=1 concurrency=4 rate=50");
        let mut by_key: BTreeMap<String, Vec<u32>> = BTreeMap::new();
        for line in logs(run(source, &settings, 2_000).as_ref()) {
            let (key, value) = line.split_once(' ').unwrap();
            by_key.entry(key.to_owned()).or_default().push(value.parse().unwrap());
        }
        let is_unordered = |values: &Vec<u32>| !values.is_sorted() && !values.iter().rev().is_sorted();
        assert!(
            by_key.values().all(|values| values.iter().collect::<BTreeSet<_>>().len() == values.len()),
            "{by_key:?}"
        );
        assert!(by_key.values().any(|values| is_unordered(values) && values.contains(&0)), "{by_key:?}");
    }
}

#[test]
fn nodes_are_named_as_in_maelstrom() {
    for (settings, expected) in [
        ("nodes=n1", "n1"),
        ("nodes=n0,n1", "n0 n1"),
        ("nodes=n1,n2,n3", "n1 n2 n3"),
        ("nodes=n1 node-count=2", "n0 n1"),
    ] {
        let mut session =
            slices::complete(script("console.log(...node.ids)").open(&Options::parse(pairs(settings)).unwrap()))
                .unwrap()
                .session;
        seek(session.as_mut(), 1);
        assert_eq!(logs(session.as_ref())[0], expected);
    }
}

#[test]
fn topologies_are_those_of_maelstrom() {
    let source =
        "node.on('topology', ({ body }) => console.log(Object.values(body.topology).join(' ').replaceAll('n', '')))";
    for (name, expected) in [("grid", "1,3 0,2,4 1 0,4 1,3"), ("line", "1 0,2 1,3 2,4 3"), ("tree3", "1,2,3 0,4 0 0 1")]
    {
        assert_eq!(
            logs(run(source, &format!("workload=broadcast node-count=5 topology={name}"), 1).as_ref())[0],
            expected
        );
    }
}

#[test]
fn only_lin_kv_is_linearizable() {
    for (service, nodes, expected) in
        [("lin", 3, "passed"), ("seq", 3, "not linearizable"), ("seq", 1, "passed"), ("lww", 1, "not linearizable")]
    {
        let proxy = responding(&format!("await node.rpc('{service}-kv', request.body)"));
        let faults = "nemesis=partition nemesis-interval=0.3 availability=total";
        assert_verdict(&proxy, &format!("workload=lin-kv node-count={nodes} time-limit=9 {faults}"), expected);
    }
}

#[test]
fn services_create_keys_converge_and_count() {
    let source = "node.on('init', async () => {
        const log = async (...call) => { const { type, code, value, ts } = await node.rpc(...call); console.log(code ?? value ?? ts ?? type); };
        const cas = { type: 'cas', key: ['k'], from: 1, to: { a: 2 } }, read = { type: 'read', key: ['k'] };
        for (const body of [read, cas, { ...cas, create_if_not_exists: true }, cas, read, { type: 'read' }, { type: 'ts' }]) await log('seq-kv', body);
        for (const _ of [1, 2]) await log('lin-tso', { type: 'ts' });
        await node.rpc('lww-kv', { ...read, type: 'write', value: 7 });
        for (let i = 0; i < 104; i++) await (i < 100 ? node.rpc : log)('lww-kv', read);
    });";
    assert_eq!(
        logs(run(source, "node-count=1 rate=0", 5_000).as_ref()).join(" "),
        r#"20 20 cas_ok 22 {"a":2} 20 10 0 1 7 7 7 7"#
    );
}
