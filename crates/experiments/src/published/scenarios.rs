//! The scenarios of the published experiments. Each function takes the name of a row.

/// Splits a name such as `1 · 15ms`.
fn parts<const N: usize>(row: &str) -> [&str; N] {
    row.split(" · ").collect::<Vec<_>>().try_into().expect("a row names each of its values")
}

fn number(text: &str) -> usize {
    text.parse().expect("the row names a number")
}

/// Concatenates the statements for 1 to `count`.
fn repeat(count: usize, statement: impl Fn(usize) -> String) -> String {
    (1..=count).map(statement).collect()
}

fn raft(settings: &str, down: &str, duration: &str) -> String {
    let crashes = repeat(number(down), |index| format!("at 0ms crash n{}\n", 6 - index));
    format!("protocol raft\nset clients=0 {settings}\n{crashes}run {duration}")
}

pub(super) fn election(down: &str) -> String {
    raft("latency=30ms..40ms election_timeout=300ms..600ms heartbeat=150ms", down, "10s")
}

pub(super) fn split_vote(row: &str) -> String {
    let [down, latency] = parts(row);
    raft(&format!("latency=const:{latency} election_timeout=150ms..300ms"), down, "640ms")
}

pub(super) fn commit(row: &str, begin: &str) -> String {
    let [name, participants] = parts(row);
    let (protocol, settings, other_nodes) = match name {
        "2PC" => ("two-phase-commit", format!(" begin={begin}"), usize::from(begin != "together")),
        "3PC" => ("three-phase-commit", String::new(), 1),
        _ => ("paxos-commit", format!(" begin={begin} layout=leader"), 3),
    };
    let (nodes, first) = (number(participants) + other_nodes, if begin == "coordinator" { "tm" } else { "rm1" });
    let writes = ["x", "y", "z", "u", "v", "w"].map(|key| format!("write {key} 1"))[..number(participants)].join(", ");
    format!(
        "protocol {protocol}\nset nodes={nodes}{settings} latency=const:10ms\nat 20ms client c1 via {first} txn {writes}\nrun 1s"
    )
}

pub(super) fn fresh_read(row: &str) -> String {
    let [write, others] = match row {
        "LinkedIn" => ["0.9122*pareto:0.235ms,10+0.0878*exp:0.602ms"; 2],
        "Yammer" => ["0.939*pareto:3ms,3.35+0.061*exp:357.143ms", "0.982*pareto:1.5ms,3.8+0.018*exp:46.083ms"],
        _ => ["exp:0.25ms", "exp:1ms"],
    };
    format!(
        "protocol quorum-store\n\
         set replicas=3 read_quorum=1 write_quorum=1 latency=const:0ms hinted_handoff=off read_repair=off patience=60s\n\
         set write_latency={write} ack_latency={others}\nset request_latency={others} response_latency={others}\n\
         at 1ms client c1 via n1 write x 1\nawait operations ok 1 within 60s\n\
         client c1 via n1 read x\nawait operations ok 2 within 60s"
    )
}

pub(super) fn versions_behind(row: &str) -> String {
    let [replicas, read, write] = parts(row);
    let writes =
        repeat(6, |value| format!("client c1 via n1 write x {value}\nawait operations ok {value} within 1s\n"));
    format!(
        "protocol quorum-store\nset replicas={replicas} read_quorum={read} write_quorum={write}\n\
         set asks=quorum hinted_handoff=off read_repair=off anti_entropy=1000s\n\
         {writes}client c1 via n2 read x\nawait operations ok 7 within 1s"
    )
}

pub(super) fn chain(updates: &str) -> String {
    let queries = 100 - number(updates);
    let workloads = repeat(25, |client| format!("workload c{client} read={queries} write={updates} think=0ms\n"));
    format!(
        "protocol chain-replication\nset nodes=4 clients=25 latency=const:1ms client_retry=10s client_give_up=10s\n\
         set query_time=5ms update_time=50ms apply_time=20ms\n{workloads}run 100s"
    )
}

pub(super) fn epidemic(settings: &str, end: &str) -> String {
    format!(
        "protocol epidemics\nset clients=1 {settings}\nat 10ms client c1 via n1 write x 1\nrun 200ms\nawait {end} within 60s"
    )
}

pub(super) fn chord_failures(down: &str) -> String {
    let crashes = repeat(number(down), |node| format!("crash n{node}\n"));
    format!(
        "protocol chord\nset nodes=1000 successors=20 shortcuts=on keys=0 stabilise=600s fix_fingers=600s\n\
         {crashes}lookups 10000\nawait lookups 10000 within 20s"
    )
}

pub(super) fn supermarket(row: &str) -> String {
    let [choices, utilisation] = parts(row);
    format!(
        "protocol load-balancing\n\
         set servers=200 policy=choices choices={choices} utilisation={utilisation} service=exp:10ms\nrun 30s"
    )
}

pub(super) fn first_probe(rounds: &str) -> String {
    format!(
        "protocol swim\nset nodes=64 targets=random rounds={rounds}\ncrash n3\nawait first_ping_milli 0.. within 5s"
    )
}

pub(super) fn phi(silence: &str) -> String {
    format!("protocol heartbeats\nset nodes=2 detector=phi interval=1s deviation=100ms\ncrash n2\nrun {silence}")
}
