//! Sweeps that reproduce the partial quorum results of Bailis et al. 2012.

use consistory_lab::{Sweep, sample};
use consistory_session::{Overrides, Source};

/// The paper's fit for `LinkedIn`'s Voldemort on SSDs, used for all four latencies.
const LNKD_SSD: &str = "0.9122*pareto:0.235ms,10+0.0878*exp:0.602ms";
/// The paper's fits for Yammer's Riak: one for writes, and one for the other three latencies.
const YMMR_WRITES: &str = "0.939*pareto:3ms,3.35+0.061*exp:357.143ms";
const YMMR_OTHERS: &str = "0.982*pareto:1.5ms,3.8+0.018*exp:46.083ms";

/// Returns the fraction of reads that see a write acknowledged just before they began. Client latency is zero.
fn fresh(settings: &str, [write, others]: [&str; 2], runs: u32) -> f64 {
    let text = format!(
        "protocol quorum-store\n\
         set latency=const:0ms hinted_handoff=off read_repair=off patience=60s {settings}\n\
         set write_latency={write} ack_latency={others} request_latency={others} response_latency={others}\n\
         at 1ms client c1 via n1 write x 1\nawait operations ok 1 within 60s\n\
         client c1 via n1 read x\nawait operations ok 2 within 60s\n"
    );
    let metrics = ["stale_reads".to_owned()];
    let mut sweep = Sweep::new(&metrics);
    for seed in 1..=u64::from(runs) {
        sweep.add(&sample(Source::Text(&text), &Overrides::default(), seed, &metrics).expect("valid scenario"));
    }
    1.0 - sweep.pools[0].1.summary().expect("every run defines it").mean
}

fn check(settings: &str, latencies: [&str; 2], published: f64, near: f64) {
    let share = fresh(settings, latencies, 20_000);
    assert!((share - published).abs() <= near, "{share} of the reads are fresh, published {published}");
}

#[test]
fn reads_are_as_fresh_as_published() {
    let one = "replicas=3 read_quorum=1 write_quorum=1";
    check(one, [LNKD_SSD, LNKD_SSD], 0.974, 0.003);
    // The rounded fit that the paper prints gives 0.887.
    check(one, [YMMR_WRITES, YMMR_OTHERS], 0.893, 0.008);
    // Writes travel four times as fast as the rest.
    check(one, ["exp:0.25ms", "exp:1ms"], 0.94, 0.004);
    check("replicas=3 read_quorum=2 write_quorum=2", [YMMR_WRITES, YMMR_OTHERS], 1.0, 0.0);
}

/// A read is at least k writes behind with probability (C(N−W, R) / C(N, R))^k, if only a quorum of replicas is
/// contacted and there is no repair.
#[test]
fn reads_are_as_far_behind_as_the_closed_form_says() {
    const RUNS: u32 = 6_000;
    let metrics = ["versions_behind".to_owned()];
    for (settings, missed) in [
        ("replicas=3 read_quorum=1 write_quorum=1", 2.0 / 3.0),
        ("replicas=5 read_quorum=1 write_quorum=2", 3.0 / 5.0),
        ("replicas=3 read_quorum=2 write_quorum=1", 1.0 / 3.0),
    ] {
        let write = |value| format!("client c1 via n1 write x {value}\nawait operations ok {value} within 1s\n");
        let writes = (1..=6).map(write).collect::<Vec<_>>().concat();
        let text = format!(
            "protocol quorum-store\nset {settings} asks=quorum hinted_handoff=off read_repair=off anti_entropy=1000s\n\
             {writes}client c1 via n2 read x\nawait operations ok 7 within 1s\n"
        );
        let mut behind = [0_u32; 7];
        for seed in 1..=u64::from(RUNS) {
            let sample = sample(Source::Text(&text), &Overrides::default(), seed, &metrics).expect("valid scenario");
            let index = (0_u32..7).find(|index| sample.values[0] == [f64::from(*index)]).expect("one read");
            behind[index as usize] += 1;
        }
        for (k, expected) in [(1, missed), (2, missed * missed), (3, missed * missed * missed)] {
            let share = f64::from(behind[k..].iter().sum::<u32>()) / f64::from(RUNS);
            let error = (expected * (1.0 - expected) / f64::from(RUNS)).sqrt();
            assert!((share - expected).abs() < 3.5 * error, "{settings}: {share} are {k} behind, not {expected}");
        }
    }
}
