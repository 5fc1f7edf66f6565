//! Replicated data. The requirements share one partition, and each has its own key.

use crate::guide::measure::{Check, Measure, Threshold};
use crate::guide::trial::{Step, Topic, Trial};
use consistory_checks::Model;

const LINEARIZABLE: Check = Check::new("guide.linearizable", Measure::Explained(Model::Linearizable), Threshold::Yes);
const LOW_LATENCY: Check = Check::new("guide.latency_ms", Measure::Latency, Threshold::AtMost(30_000));

const PARTITION: Step = (2_200, "partition {n1 c1} {n2 n3 c2}");
/// Lets c1 move on to its next operation when the minority side does not respond.
const SHORT_TIMEOUT: Step = (2_200, "client-timeouts c1 retry=250ms give_up=400ms");

pub(super) const TOPIC: Topic = Topic {
    id: "consistency",
    name: "guide.consistency.name",
    settings: "clients=2",
    replication: Some(("nodes", 3)),
    candidates: &[
        ("guide.consistency.raft", "raft"),
        ("guide.consistency.abd", "abd"),
        ("guide.consistency.backup", "primary-backup acks=0"),
        ("guide.consistency.quorum", "quorum-store read_quorum=1 write_quorum=1"),
        ("guide.consistency.crdt", "crdt-register"),
    ],
    caveats: &[
        ("guide.consistency.quorum", "guide.caveat.last-writer"),
        ("guide.consistency.crdt", "guide.caveat.last-writer"),
    ],
    trials: &[
        Trial::new("price", "guide.consistency.price", Check::MESSAGES)
            .running(2_400, &[(400, "workload c1 read=1 write=1 every=100ms")]),
        Trial::new("fresh", "guide.consistency.fresh", LINEARIZABLE.on_key("x").provided("idle")).running(
            5_500,
            &[
                (1_200, "client c1 via n1 write x 1"),
                PARTITION,
                SHORT_TIMEOUT,
                (2_210, "client c1 via n1 write x 2"),
                (3_800, "client c2 via n2 read x"),
            ],
        ),
        Trial::new("cut", "guide.consistency.cut", Check::ALL_ANSWERED.on_key("y").at(3_600)).running(
            3_600,
            &[PARTITION, SHORT_TIMEOUT, (3_000, "client c1 via n1 write y 1"), (3_000, "client c2 via n2 write y 2")],
        ),
        Trial::new("durable", "guide.consistency.durable", LINEARIZABLE.on_key("d").provided("idle")).running(
            5_500,
            &[
                (1_200, "client c1 via n1 write d 1"),
                PARTITION,
                SHORT_TIMEOUT,
                (2_210, "client c1 via n1 write d 2"),
                (3_700, "crash n1 lose-disk"),
                (3_800, "client c2 via n2 read d"),
            ],
        ),
        Trial::new("local", "guide.consistency.local", LOW_LATENCY.on_key("w").at(1_200))
            .running(
                1_200,
                &[
                    (0, "latency n1 -> n1 1ms"),
                    (0, "latency c1 -> n1 1ms"),
                    (0, "latency n1 -> c1 1ms"),
                    (0, "latency n2 -> n2 1ms"),
                    (0, "latency c2 -> n2 1ms"),
                    (0, "latency n2 -> c2 1ms"),
                    (700, "client c1 via n1 write w 1"),
                    (700, "client c2 via n2 write w 2"),
                ],
            )
            .with_settings("latency=30ms..50ms"),
        Trial::new("seat", "guide.consistency.seat", LINEARIZABLE.on_key("s").provided("idle")).running(
            5_500,
            &[
                (1_200, "client c1 via n1 write s 1"),
                PARTITION,
                SHORT_TIMEOUT,
                (2_210, "client c1 via n1 cas s 1 2"),
                (3_800, "client c2 via n2 cas s 1 3"),
            ],
        ),
    ],
    conflicts: &[
        (["fresh", "cut"], "guide.impossible.cap"),
        (["seat", "cut"], "guide.impossible.cap"),
        (["fresh", "local"], "guide.impossible.latency"),
        (["seat", "local"], "guide.impossible.latency"),
        (["durable", "cut"], "guide.impossible.one-replica"),
        (["durable", "local"], "guide.impossible.one-replica"),
    ],
    results: include_str!("results/consistency.txt"),
};
