//! Tests runs in which something could not be checked, such as a type of request that never succeeded. Such a run fails
//! or is undecided, unless faults excuse it.

use crate::{assert_verdict, complete, english, options, verdict};

/// Maelstrom's error `temporarily-unavailable`, which a fault can cause.
const UNAVAILABLE: u8 = 11;
/// Maelstrom's errors `not-supported` and `malformed-request`, which no fault causes.
const PERMANENT_ERRORS: [u8; 2] = [10, 12];

/// Returns a program that forwards reads and writes to the built-in service `lin-kv`, and answers every `cas` with an
/// error of this code.
fn without_cas(code: u8) -> String {
    format!(
        "for (const type of ['read', 'write']) node.on(type, async (r) => node.reply(r, await node.rpc('lin-kv', r.body)));
         node.on('cas', (r) => node.reply(r, {{ type: 'error', code: {code} }}));"
    )
}

/// If only a few requests of a type are sent, all after a fault, the run passes even if none of them succeeds.
#[test]
fn faults_excuse_a_few_temporary_errors_but_not_an_unsupported_operation() {
    let settings = |seed| {
        format!("workload=lin-kv node-count=3 rate=5 time-limit=3 nemesis=partition nemesis-interval=0.3 seed={seed}")
    };
    let is_excused = |seed: &u32| {
        let test = complete(&without_cas(UNAVAILABLE), &[options(&settings(*seed))]);
        let lines: Vec<String> = test.figures()[0].lines().iter().map(english).collect();
        verdict(&test) == "passed" && lines.iter().any(|line| line.starts_with("Not checked: cas"))
    };
    let seed = (1..20).find(is_excused).expect("a seed whose few cas requests follow a fault");
    for code in PERMANENT_ERRORS {
        assert_verdict(&without_cas(code), &settings(seed), "No request of this type succeeded: cas");
    }
}

#[test]
fn a_store_that_aborts_every_write_is_undecided() {
    // This program serves read-only transactions, and aborts all others (error 30).
    let source = "node.on('txn', (r) => node.reply(r, r.body.txn.every(([kind]) => kind === 'r')
        ? { type: 'txn_ok', txn: r.body.txn } : { type: 'error', code: 30 }));";
    for workload in ["txn-rw-register", "txn-list-append"] {
        let test = complete(source, &[options(&format!("workload={workload} rate=40 max-writes-per-key=10000000"))]);
        assert!(verdict(&test).contains("nothing to check"), "{}", verdict(&test));
        assert!(test.failed().unwrap().failure.as_ref().unwrap().is_undecided);
    }
}

#[test]
fn an_element_that_was_read_must_stay_although_its_addition_timed_out() {
    // This program stores the second element that is added, but never acknowledges it. One second later, the
    // program executes `delayed_code`.
    let source = |delayed_code: &str| {
        format!(
            "const all = new Set();
             let hasWithheldReply = false;
             node.on('add', (r) => {{
               all.add(r.body.element);
               if (all.size !== 2 || hasWithheldReply) return node.reply(r, {{ type: 'add_ok' }});
               hasWithheldReply = true;
               setTimeout(() => {{ {delayed_code} }}, 1000);
             }});
             node.on('read', (r) => node.reply(r, {{ type: 'read_ok', value: [...all] }}));"
        )
    };
    let settings = "workload=g-set node-count=1 concurrency=3";
    assert_verdict(&source(""), settings, "passed");
    assert_verdict(&source("all.delete(r.body.element);"), settings, "had read from");
}

#[test]
fn a_stage_without_any_success_is_undecided() {
    // The first program never answers. The second program is correct, but gets no requests.
    for (source, settings) in
        [("node.on('echo', () => {});", "availability=0 test-count=2"), (crate::solution("echo").as_str(), "rate=0")]
    {
        let test = complete(source, &[options(settings)]);
        assert!(verdict(&test).contains("nothing to check"), "{}", verdict(&test));
        assert!(test.failed().unwrap().failure.as_ref().unwrap().is_undecided);
    }
}

#[test]
fn a_test_is_undecided_if_none_of_its_runs_could_check_something() {
    // This program aborts every transaction that has a read.
    let aborts_reads = "node.on('txn', (r) => node.reply(r, r.body.txn.some(([kind]) => kind === 'r')
        ? { type: 'error', code: 30 } : { type: 'txn_ok', txn: r.body.txn }));";
    let never_answers_reads =
        "node.on('write', (r) => node.reply(r, { type: 'write_ok' })); node.on('read', () => {});";
    for (source, settings, expected) in [
        (aborts_reads, "workload=txn-rw-register rate=40", "No transaction with a read"),
        (&without_cas(UNAVAILABLE), "workload=lin-kv rate=40 availability=0 test-count=2", "was not checked: cas"),
        (never_answers_reads, "workload=lin-kv node-count=3 nemesis=figure-8 availability=0", "were not completed"),
    ] {
        let test = complete(source, &[options(settings)]);
        assert!(verdict(&test).contains(expected), "{}", verdict(&test));
        assert!(test.failed().unwrap().failure.as_ref().unwrap().is_undecided);
    }
}
