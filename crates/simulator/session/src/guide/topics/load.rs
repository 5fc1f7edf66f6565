//! Load balancing. The conditions of all selected requirements hold throughout the run.

use crate::guide::measure::{Check, Measure, Threshold};
use crate::guide::trial::{Topic, Trial};

const DURATION_MS: u64 = 6_000;

/// 25 requests are one second of work for a server.
const QUEUE: Check = Check::new("guide.queue", Measure::Own("longest_queue"), Threshold::AtMost(25));
const AFFINITY: Check =
    Check::new("guide.affinity_permille", Measure::Own("affinity_permille"), Threshold::AtLeast(250));

const fn response_time(threshold: Threshold) -> Check {
    Check::new("guide.response_ms", Measure::Own("mean_ms"), threshold)
}

pub(super) const TOPIC: Topic = Topic {
    id: "load",
    name: "guide.load.name",
    settings: "servers=12 service=exp:40ms utilisation=60% latency=const:1ms",
    replication: None,
    candidates: &[
        ("guide.load.turn", "load-balancing policy=round-robin"),
        ("guide.load.least", "load-balancing policy=least-connections"),
        ("guide.load.two", "load-balancing policy=choices"),
        ("guide.load.hash", "load-balancing policy=consistent-hash"),
        ("guide.load.bounded", "load-balancing policy=bounded-loads"),
    ],
    caveats: &[],
    trials: &[
        Trial::new("price", "guide.load.price", response_time(Threshold::None)).running(DURATION_MS, &[]),
        Trial::new("slow", "guide.load.slow", QUEUE).running(DURATION_MS, &[(0, "speed n1 25%")]),
        Trial::new("stale", "guide.load.stale", response_time(Threshold::AtMost(200_000)))
            .running(DURATION_MS, &[])
            .with_settings("stale=500ms"),
        // The threshold is three times an even share among twelve servers.
        Trial::new("sticky", "guide.load.sticky", AFFINITY).running(DURATION_MS, &[]).with_settings("hot=4%"),
        Trial::new("hot", "guide.load.hot", QUEUE).running(DURATION_MS, &[]).with_settings("hot=20%"),
    ],
    conflicts: &[],
    results: include_str!("results/load.txt"),
};
