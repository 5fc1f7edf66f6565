//! Failure detection. A node crashes after the other requirements' faults have taken effect.

use crate::guide::measure::{Check, Measure, Threshold};
use crate::guide::trial::{Topic, Trial};

const MESSAGE_RATE: Check = Check::new("guide.message-rate", Measure::Messages, Threshold::AtMost(1_000));

const fn detection_time(threshold: Threshold) -> Check {
    Check::new("guide.detection_ms", Measure::Own("detection_ms"), threshold)
}

const fn false_positives(max: u64) -> Check {
    Check::new("guide.false-positives", Measure::Own("false_alarms"), Threshold::AtMost(max))
}

pub(super) const TOPIC: Topic = Topic {
    id: "members",
    name: "guide.members.name",
    settings: "nodes=5",
    replication: None,
    candidates: &[
        ("guide.members.timeout", "heartbeats"),
        ("guide.members.phi", "heartbeats detector=phi threshold=8"),
        ("guide.members.swim", "swim"),
    ],
    caveats: &[],
    trials: &[
        Trial::new("price", "guide.members.price", detection_time(Threshold::None))
            .running(2_300, &[(300, "crash n2")]),
        Trial::new("quick", "guide.members.quick", detection_time(Threshold::AtMost(300_000)))
            .running(5_000, &[(3_200, "crash n2")]),
        Trial::new("jitter", "guide.members.jitter", false_positives(15))
            .running(
                5_000,
                &[
                    (1_000, "set latency=5ms..60ms"),
                    (2_000, "set latency=5ms..80ms"),
                    (3_000, "set latency=5ms..100ms"),
                ],
            )
            .with_settings("latency=5ms..45ms"),
        Trial::new("link", "guide.members.link", false_positives(0)).running(2_000, &[(100, "cut n1 -- n4")]),
        Trial::new("many", "guide.members.many", MESSAGE_RATE.at(1_000)).running(1_000, &[]).with_settings("nodes=20"),
    ],
    conflicts: &[],
    results: include_str!("results/members.txt"),
};
