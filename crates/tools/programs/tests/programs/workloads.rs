//! Tests the details of Maelstrom's workloads and services that existing programs rely on.

use crate::{assert_verdict, logs, run, script, seek, solution};
use consistory_programs::{Address, Workload};
use consistory_session::scenario::slices;
use consistory_session::words::Language;

#[test]
fn a_link_has_the_operations_of_every_workload() {
    consistory_programs::register();
    for workload in Workload::ALL {
        let script = script(&workload.starter(Language::English));
        let mut session = slices::complete(script.open(&workload.page_options())).unwrap().session;
        seek(session.as_mut(), 20_000);
        let link = Address::of_run(session.as_ref()).unwrap().to_string();
        let Ok(Address::Shared { options, run: Some(run), .. }) = Address::parse(&link) else { panic!("{link}") };
        assert_eq!(
            slices::complete(script.open_shared(&options, &run)).unwrap().session.digest(),
            session.digest(),
            "{workload:?}"
        );
    }
}

#[test]
fn a_set_must_converge() {
    // Turn the `broadcast` program into a `g-set` program, by renaming its messages and fields. The first pattern has
    // no closing quote, so that it also matches "broadcast_ok".
    let source = solution("broadcast")
        .replace(r#""broadcast"#, r#""add"#)
        .replace("messages", "value")
        .replace("message", "element");
    let settings = "workload=g-set nemesis=partition test-count=3";
    assert_verdict(&source, settings, "passed");
    // Without its retry loop, the program loses elements in a partition.
    assert_verdict(&source.replace("for (;;)", "if (true)"), settings, "This final read lacks");
}

#[test]
fn a_grow_only_counter_fails_the_workload_with_subtractions() {
    // The program merges the nodes' totals by taking the maximum, which loses subtractions. A single node never merges.
    assert_verdict(&solution("counter"), "workload=pn-counter node-count=1", "passed");
    assert_verdict(&solution("counter"), "workload=pn-counter", "additions sum to");
}

#[test]
fn messages_have_distinct_ids() {
    // Maelstrom gives every message an `id` beside its `body`. This program returns that `id` as its unique id.
    let source = "node.on('generate', (request) => node.reply(request, { type: 'generate_ok', id: request.id }))";
    assert_verdict(source, "workload=unique-ids node-count=3", "passed");
}

#[test]
fn services_behave_as_they_did_in_the_version_of_a_link() {
    // Sends four requests to the service `lin-kv`, of which the first two lack fields. Logs each response, and then
    // whether all of that took less than 10 ms.
    let source = "node.on('init', async () => {
        const bodies = [{ type: 'write' }, { type: 'cas', to: 'a' }, { type: 'write', value: 'b' }, { type: 'cas', from: 1, to: 2 }];
        for (const body of bodies) {
            const { type, text } = await node.rpc('lin-kv', { ...body, key: 0 });
            console.log(text ?? type);
        }
        console.log(performance.now() < 10 ? 'fast' : 'slow');
    });";
    let milliseconds = 100;
    let session = run(source, "node-count=1 rate=0", milliseconds);
    assert_eq!(logs(session.as_ref()), ["write_ok", "cas_ok", "write_ok", r#"current value "b" is not 1"#, "fast"]);
    let logs_with_latency = logs(run(source, "node-count=1 rate=0 latency=10", milliseconds).as_ref());
    let line_after_responses = &logs_with_latency[4];
    assert_eq!(line_after_responses, "slow");

    // In a link of version 2, the service rejects incomplete requests, has other error texts, and responds more slowly.
    let link = Address::of_run(session.as_ref()).unwrap().to_string().replace("version=5", "version=2");
    let Ok(Address::Shared { options, .. }) = Address::parse(&link) else { panic!("{link}") };
    let mut earlier = slices::complete(script(source).open(&options)).unwrap().session;
    seek(earlier.as_mut(), milliseconds);
    assert_eq!(
        logs(earlier.as_ref()),
        ["a field is missing", "a field is missing", "write_ok", "the value differs", "slow"]
    );
}

#[test]
fn operations_overlap_without_latency() {
    // This counter reads and then writes without `cas`, so it loses an update only if two additions overlap.
    let loses_updates = "for (const type of ['add', 'read']) node.on(type, async (request) => {
        const { value = 0 } = await node.rpc('lin-kv', { type: 'read', key: 0 });
        if (type === 'add') await node.rpc('lin-kv', { type: 'write', key: 0, value: value + request.body.delta });
        node.reply(request, { type: type + '_ok', value });
    });";
    assert_verdict(loses_updates, "workload=g-counter node-count=3 rate=500 latency=0", "additions sum to");
}

#[test]
fn faults_excuse_a_request_type_that_always_fails_only_if_it_is_rare() {
    // This program responds to every `cas` with an error.
    let refuses_cas = "for (const type of ['read', 'write', 'cas']) node.on(type, async (request) =>
        node.reply(request, type === 'cas' ? { type: 'error', code: 11 } : await node.rpc('lin-kv', request.body)));";
    // `concurrency=2n` means two clients per node.
    let check = |extra_settings, verdict| {
        assert_verdict(
            refuses_cas,
            &format!("workload=lin-kv node-count=3 concurrency=2n rate=1 time-limit=30 {extra_settings}"),
            verdict,
        );
    };
    // The few failed `cas` requests may all be due to the faults.
    check("nemesis=partition", "passed");
    // In this longer run, too many `cas` requests fail for the faults to explain.
    check("nemesis=partition nemesis-interval=0.1 time-limit=100", "No request of this type");
    // There is no fault to blame.
    check("", "No request of this type");
}

#[test]
fn a_client_stays_with_its_node_unless_it_may_roam() {
    // This program fails if node n0 gets a request from any client but c1, n1 from any but c2, and so on.
    let source = "node.on('echo', (r) => {
        if (r.src !== 'c' + (node.ids.indexOf(node.id) + 1)) throw new Error('a client of another node');
        node.reply(r, { type: 'echo_ok', echo: r.body.echo });
    });";
    assert_verdict(source, "node-count=5 concurrency=2", "passed");
    assert_verdict(source, "node-count=5 concurrency=2 roaming=on", "another node");
}
