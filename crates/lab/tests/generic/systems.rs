//! Sweeps that reproduce published results on placement, load balancing, failure detection, elections and checkpoints.

use consistory_kernel::{DiskOutcome, Edit, Journal, MS, Moment, ProcessId};
use consistory_lab::{DiskFaults, FaultInjector, sample, soak};
use consistory_protocols::partitioning::chord;
use consistory_protocols::spec_of;
use consistory_session::{Overrides, Source};

/// Returns the values of a metric over `runs` runs of a script whose lines are separated by `; `.
fn values(script: &str, metric: &str, runs: u64) -> Vec<f64> {
    let text = format!("protocol {}", script.replace("; ", "\n"));
    (1..=runs)
        .flat_map(|seed| {
            sample(Source::Text(&text), &Overrides::default(), seed, &[metric.to_owned()])
                .expect(script)
                .values
                .remove(0)
        })
        .collect()
}

fn mean(values: &[f64]) -> f64 {
    values.iter().sum::<f64>() / values.iter().map(|_| 1.0).sum::<f64>()
}

/// Returns statements that crash the first `down` nodes.
fn crashes(down: u16) -> String {
    (1..=down).map(|node| format!("crash n{node}; ")).collect::<Vec<_>>().concat()
}

#[track_caller]
fn near(script: &str, metric: &str, runs: u64, published: f64, share: f64) {
    let measured = mean(&values(script, metric, runs));
    assert!((measured - published).abs() <= share * published, "{script}: {metric} is {measured}, not {published}");
}

#[test]
fn chord_takes_half_a_hop_for_each_bit() {
    for (nodes, hops) in [(256, 3.84), (1024, 4.89)] {
        near(&format!("chord; set nodes={nodes} stable=on; lookups 2000; run 400ms"), "hops", 4, hops, 0.02);
    }
}

/// Stoica et al. 2003, Table II: before any stabilisation, every lookup finds the closest living successor.
#[test]
fn chord_lookups_succeed_when_half_the_nodes_have_failed() {
    for (down, hops) in [(0, 3.84), (200, 4.22), (500, 5.09)] {
        let set = "nodes=1000 successors=20 shortcuts=on keys=0 stabilise=600s fix_fingers=600s";
        let script = format!("chord; set {set}; {}lookups 2000; await lookups 2000 within 20s", crashes(down));
        near(&script, "hops", 2, hops, 0.04);
        near(&script, "missed", 1, 0.0, 0.0);
    }
}

#[test]
fn a_ring_that_builds_itself_is_as_good() {
    let script = "chord; set nodes=256 stable=off fix_fingers=1s; run 25s; lookups 2000; run 1s";
    near(script, "hops", 1, 3.84, 0.04);
    for metric in ["missed", "lost"] {
        near(script, metric, 1, 0.0, 0.0);
    }
}

#[test]
fn a_ring_that_was_not_overwhelmed_becomes_ideal() {
    let (spec, mut checked) = (spec_of("chord").expect("it is registered"), 0);
    for seed in 1..=2_000 {
        let mut injector = FaultInjector::new(spec, seed, 0, DiskFaults::Kept);
        injector.inject(&|_| false);
        injector.heal();
        if injector.world().reached() >> chord::properties::OVERWHELMED & 1 == 0 {
            checked += 1;
            assert!(
                injector.run_until(20_000 * MS, |world| spec.eventually(world, chord::properties::IDEAL.into())),
                "seed {seed}"
            );
            // Healing restarts every node; this one stays down.
            let (mut world, mut journal) = (injector.world().clone(), Journal::disabled());
            if world.apply(&Edit::Crash(ProcessId(0), DiskOutcome::Kept), &mut journal).is_ok() {
                world.run_to(Moment::after(world.time() + 20_000 * MS), &mut journal);
                let is_overwhelmed = world.reached() >> chord::properties::OVERWHELMED & 1 == 1;
                assert!(
                    is_overwhelmed || spec.eventually(&world, chord::properties::IDEAL.into()),
                    "seed {seed}, without n1"
                );
            }
        }
    }
    assert!(checked > 150, "only {checked}");
}

/// In these seeds a node creates a second ring, because the last member joined after that node had tried to reach it.
#[test]
fn a_second_chord_ring_beyond_the_failure_bound_is_excused() {
    for seed in [91_065, 101_334] {
        let report = soak(spec_of("chord").expect("it is registered"), seed, 0);
        assert_eq!(report.err().map(|failure| failure.trouble), None, "seed {seed}");
    }
}

#[test]
fn load_variance_follows_the_number_of_virtual_nodes() {
    for (points, runs) in [(1, 300), (10, 100), (100, 40)] {
        let loads = values(&format!("placement; set servers=5 points={points} keys=10000; run 1ms"), "keys_held", runs);
        let measured = mean(&loads.iter().map(|load| (load / 2_000.0 - 1.0).powi(2)).collect::<Vec<_>>()).sqrt();
        assert!((measured / (4.0 / f64::from(5 * points + 1)).sqrt() - 1.0).abs() < 0.1, "{points} points: {measured}");
    }
}

#[test]
fn the_first_key_jumps_at_the_published_sizes() {
    for (servers, bucket) in [(1, 0.0), (6, 0.0), (7, 6.0), (17, 6.0), (18, 17.0), (19, 17.0)] {
        near(
            &format!("placement; set servers={servers} scheme=jump keys=1 hashed=off; run 1ms"),
            "bucket",
            1,
            bucket,
            0.0,
        );
    }
}

#[test]
fn a_sixth_server_moves_a_sixth_of_the_keys_except_with_modulo_hashing() {
    for (scheme, moved) in
        [("modulo", 1_000.0), ("ring", 200.0), ("rendezvous", 200.0), ("jump", 200.0), ("maglev", 200.0)]
    {
        near(
            &format!("placement; set servers=6 spare=1 keys=1200 points=100 scheme={scheme}; join n6; run 400ms"),
            "moved",
            10,
            moved,
            0.08,
        );
    }
    near("placement; set servers=10 keys=1000 points=1 scheme=bounded-loads; run 1ms", "fullest", 5, 125.0, 0.0);
}

#[test]
fn the_supermarket_has_its_published_times() {
    for (choices, load, time, seconds) in
        [(1, 50, 2_000.0, 3), (1, 70, 3_333.0, 8), (2, 50, 1_265.7, 2), (2, 70, 1_614.5, 2), (2, 90, 2_614.1, 8)]
    {
        let set = format!(
            "load-balancing; set servers=200 policy=choices choices={choices} utilisation={load}% service=exp:10ms"
        );
        near(&format!("{set}; run {seconds}s"), "service_times_permille", 1, time, 0.04);
        near(&set, "theory_ms", 1, time / 100.0, 0.001);
    }
}

/// M/M/2 by Erlang's formula, and M/D/1 by that of Pollaczek and Khinchine.
#[test]
fn single_queues_have_the_times_of_the_textbooks() {
    for (set, time) in [("capacity=2 service=exp:10ms", 1_333.0), ("service=const:10ms", 1_500.0)] {
        near(
            &format!("load-balancing; set servers=1 utilisation=50% {set}; run 300s"),
            "service_times_permille",
            1,
            time,
            0.03,
        );
    }
}

#[test]
fn weighted_and_load_aware_policies_spare_a_slow_server() {
    let script = |policy| {
        // The other policies must notice the slow server by themselves.
        let weight = if policy == "weighted" { 25 } else { 100 };
        format!(
            "load-balancing; set policy={policy} utilisation=50% service=const:10ms; speed n1 25%; weight n1 {weight}%; run 10s"
        )
    };
    let longest = |policy| mean(&values(&script(policy), "longest_queue", 1));
    assert!(longest("round-robin") > 200.0);
    for policy in ["weighted", "least-connections", "least-latency", "choices", "idle-queue", "bounded-loads"] {
        assert!(longest(policy) < 15.0, "{policy}");
    }
    near(&script("weighted"), "imbalance_milli", 1, 1_000.0, 0.02);
}

#[test]
fn a_retry_storm_outlasts_its_cause_unless_something_breaks_it() {
    let waiting = |cure| {
        mean(&values(
            &format!(
                "load-balancing; set servers=3 service=const:20ms utilisation=60% timeout=120ms retries=2 {cure}; burst 60; run 10s"
            ),
            "waiting",
            3,
        ))
    };
    assert!(waiting("") > 500.0);
    for cure in ["budget=10%", "breaker=5", "queue=3", "eject_after=3"] {
        assert!(waiting(cure) < 60.0, "{cure}");
    }
}

#[test]
fn phi_has_its_published_values() {
    for (silence, phi) in [(1_000, 301.0), (1_200, 1_643.0), (1_400, 4_499.0)] {
        near(
            &format!("heartbeats; set nodes=2 detector=phi interval=1s deviation=100ms; crash n2; run {silence}ms"),
            "phi_milli",
            1,
            phi,
            0.0,
        );
    }
}

/// Two latencies of ±30 ms give intervals of 100 ± 24.5 ms, and φ is 3 at 3.09 standard deviations.
#[test]
fn phi_learns_the_heartbeat_intervals() {
    let script = "heartbeats; set nodes=2 detector=phi latency=0ms..60ms; at 20.05s crash n2; run 1s";
    // The last heartbeat left 25 ms before the crash, and travelled for 30.
    near(script, "detection_ms", 100, 5.0 + 100.0 + 3.09 * 24.5, 0.04);
}

#[test]
fn swim_detection_time_is_as_published() {
    for (rounds, periods) in [("synchronous", 1_582.0), ("continuous", 1_000.0)] {
        near(
            &format!(
                "swim; set nodes=64 targets=random rounds={rounds}; crash n3; await first_ping_milli 0.. within 5s"
            ),
            "first_ping_milli",
            1_500,
            periods,
            0.06,
        );
    }
}

#[test]
fn swim_false_positive_rate_is_as_published() {
    for (helpers, down) in [(0, 0), (1, 0), (3, 0), (1, 10)] {
        let crashes = crashes(down);
        let published =
            1e6 * (1.0 - 0.8_f64.powi(2)) * (1.0 - f64::from(20 - down) / 20.0 * 0.8_f64.powi(4)).powi(helpers);
        near(
            &format!("swim; set nodes=22 loss=20% helpers={helpers} suspicion=10000; {crashes}run 200s"),
            "failed_probes_ppm",
            1,
            published,
            0.06,
        );
    }
}

#[test]
fn lifeguard_reduces_false_positives_from_a_slow_node() {
    let late = [1, 2, 4, 5].map(|node| format!("latency n{node} -> n3 500ms; ")).concat();
    let [off, on] = ["off", "on"].map(|switch| {
        mean(&values(&format!("swim; set nodes=5 suspicion=1 lifeguard={switch}; {late}run 10s"), "false_alarms", 10))
    });
    assert!(on < off / 2.0, "{on} and {off}");
}

#[test]
fn elections_take_their_published_messages() {
    for (set, runs, messages, share) in [
        ("bully", 1, 399.0, 0.0),
        ("ring order=rising", 1, 59.0, 0.0),
        ("ring order=falling", 1, 230.0, 0.0),
        ("ring", 200, 92.0, 0.02),
    ] {
        for metric in ["election_messages", "theory_messages"] {
            near(
                &format!("election; set nodes=20 latency=const:10ms algorithm={set}; run 500ms"),
                metric,
                runs,
                messages,
                share,
            );
        }
    }
}

#[test]
fn youngs_checkpoint_interval_is_optimal() {
    let script = |every| {
        format!("checkpoints; set servers=2 work=20ms cost=20ms mtbf=2s latency=const:1us every={every}; run 200s")
    };
    near(&script(10), "young", 1, 10.0, 0.0);
    let [often, young, seldom] = [4, 10, 25].map(|every| mean(&values(&script(every), "useful_permille", 2)));
    assert!(young > often + 20.0 && young > seldom + 20.0, "{often} {young} {seldom}");
}

#[test]
fn repair_takes_as_long_as_its_bandwidth_says() {
    // The fourth server has three quarters of 200 chunks.
    near(
        "chunk-store; set servers=4 racks=4 chunks=200 bandwidth=10 repairs=1 latency=const:1us; crash n4 lose-disk; run 20s",
        "recovery_ms",
        8,
        15_240.0,
        0.04,
    );
}
