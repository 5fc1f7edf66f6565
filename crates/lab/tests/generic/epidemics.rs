//! Sweeps that reproduce Tables 1 to 3 of Demers et al. 1987, for 1,000 sites.

use consistory_lab::{Sweep, sample};
use consistory_session::{Overrides, Source};

/// Returns the mean residue, updates sent per site, and round in which the last site was infected.
fn epidemic(settings: &str, runs: u32) -> [f64; 3] {
    let text = format!(
        "protocol epidemics\nset nodes=1000 clients=1 rounds=synchronous every=100ms {settings}\n\
         at 10ms client c1 via n1 write x 1\nrun 200ms\nawait quiet within 60s\n"
    );
    let metrics = ["susceptible", "updates", "last_round"].map(str::to_owned);
    let mut sweep = Sweep::new(&metrics);
    for seed in 1..=u64::from(runs) {
        sweep.add(&sample(Source::Text(&text), &Overrides::default(), seed, &metrics).expect("valid scenario"));
    }
    let mean = |index: usize| sweep.pools[index].1.summary().expect("every run defines it").mean;
    [mean(0) / 1000.0, mean(1) / 1000.0, mean(2)]
}

fn check(settings: &str, [residue, traffic, last]: [f64; 3], [near, about]: [f64; 2], runs: u32) {
    let [missed, sent, round] = epidemic(settings, runs);
    assert!((missed / residue - 1.0).abs() < near, "{settings}: residue {missed}, published {residue}");
    assert!((sent / traffic - 1.0).abs() < about, "{settings}: traffic {sent}, published {traffic}");
    assert!((round - last).abs() < 0.06 * last, "{settings}: last in round {round}, published {last}");
}

/// Table 1: push, feedback and counter.
#[test]
fn feedback_counter_push_matches_table_1() {
    for (k, published) in [(1, [0.18, 1.7, 16.8]), (2, [0.037, 3.3, 16.9]), (3, [0.011, 4.5, 17.4])] {
        check(&format!("direction=push feedback=on stop=counter k={k}"), published, [0.15, 0.05], 24);
    }
}

/// Table 2: push, blind and coin. With k = 1 a rumour dies at once.
#[test]
fn blind_coin_push_matches_table_2() {
    for (k, published) in [(2, [0.20, 1.6, 33.0]), (3, [0.060, 2.8, 32.0])] {
        check(&format!("direction=push feedback=off stop=coin k={k}"), published, [0.15, 0.08], 30);
    }
}

/// Table 3: pull, feedback and counter.
#[test]
fn feedback_counter_pull_matches_table_3() {
    check("direction=pull feedback=on stop=counter k=1", [0.031, 2.7, 17.6], [0.15, 0.05], 16);
}

/// In this run, the root of a tree loses interest before one leaf has heard. The other leaf has a slow clock, and still
/// spreads the rumour when the run ends.
#[test]
fn a_rumour_that_cannot_reach_a_node_has_died_out() {
    let spec = crate::specs().into_iter().find(|spec| spec.id == "epidemics").expect("a protocol");
    assert!(consistory_lab::soak(spec, 9_100_978, 0).is_ok());
}
