//! Failure detection, elections, leases, chain replication and computations.

use super::run;
use consistory_kernel::{MS, Time};
use consistory_session::analysis::summary::RunSummary;
use consistory_session::comparison::{ComparisonRun, find};
use consistory_session::scenario::slices::complete;
use consistory_session::{Command, Session};

fn metric(session: &dyn Session, id: &str) -> Option<u64> {
    RunSummary::from_session(session).own.iter().find(|metric| metric.id == id).expect("the metric exists").value
}

/// Returns a metric of heartbeats, SWIM and Lifeguard at one time of their comparison.
fn detector_metrics(id: &str, at: Time) -> [u64; 3] {
    let (_, text) = find("detectors").expect("the comparison exists");
    let mut comparison = complete(ComparisonRun::from_text(text)).expect("the comparison is valid");
    comparison.apply(Command::Seek { to: at }).expect("the time is in the run");
    [0, 1, 2].map(|index| metric(&**comparison.entries()[index].session.borrow(), id).expect("the metric has a value"))
}

#[test]
fn false_positives_in_the_detector_comparison_come_from_the_late_node() {
    assert_eq!(detector_metrics("false_alarms", 500 * MS), [0, 0, 0], "booting causes none");
    let (early, late) = (detector_metrics("false_alarms", 2_000 * MS), detector_metrics("false_alarms", 5_000 * MS));
    assert!(late[0] > early[0] && late[1] > early[1], "they continue while the node is late: {early:?} {late:?}");
    let [heartbeats, swim, lifeguard] = late;
    assert!(2 * lifeguard < heartbeats.min(swim), "{late:?}");
}

#[test]
fn a_fixed_timeout_has_no_phi() {
    assert_eq!(metric(&*run("protocol heartbeats\ncrash n2\nrun 1s"), "phi_milli"), None);
    assert!(metric(&*run("protocol heartbeats\nset detector=phi\ncrash n2\nrun 1s"), "phi_milli").is_some());
}

#[test]
fn a_fast_clock_does_not_make_a_correct_election_a_violation() {
    run("protocol election
        set latency=const:15ms heartbeat=50ms
        at 30ms jump n4 +1s
        at 40ms crash n5
        at 245ms restart n5
        run 10ms
        expect leader n4
        expect highest-wins holds");
}

#[test]
fn a_slow_clock_does_not_hide_a_wrong_election() {
    run("protocol election
        set latency=const:15ms heartbeat=50ms
        at 800ms crash n5
        at 810ms restart n5
        at 1s jump n4 -900ms
        partition {n5}
        await leader n4 within 1s
        expect highest-wins violated");
}

#[test]
fn a_cut_link_blocks_the_chain_until_it_heals() {
    run("protocol chain-replication
        set clients=1
        at 0ms cut n1 -- n2
        at 10ms client c1 via n1 write x 1
        run 5s
        expect operations ok 0
        expect chain n1 n2 n3
        heal
        client c1 via n1 write x 2
        await operations ok 1 within 1s");
}

#[test]
fn a_later_write_does_not_make_up_for_a_lost_one() {
    run("protocol chain-replication
        set latency=const:10ms heartbeat=40ms
        mutant head-replies
        at 0ms client c1 via n1 write x 1
        at 12ms crash n1
        drop n1 -> n2 Update
        await chain n2 n3 within 1s
        expect lost_updates 1
        at 300ms client c2 via n2 write y 2
        run 100ms
        expect operations ok 2
        expect lost_updates 1
        restart n1
        await whole within 1s
        expect lost_updates 1");
}

#[test]
fn a_write_acknowledged_from_a_shorter_divergent_history_is_a_violation() {
    run("protocol chain-replication
        set latency=const:10ms heartbeat=40ms
        mutant head-replies
        at 0ms partition {n1 c1} {m n2 n3 c2}
        at 300ms client c2 via n2 write x 1
        at 400ms client c2 via n2 write x 2
        at 500ms client c1 via n1 write y 3
        expect strong-consistency holds
        await operations ok 3 within 1s
        expect strong-consistency violated
        expect lost_updates 1");
}
